# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""One run in a process of its own: `python3 -m iotledger._runs.worker` is the fork server that `workers` starts.

Each of its children gets a `WorkerTask`, runs it and writes the run's files and its manifest
into the task's folder. What goes wrong is said on standard error, with exit code 1, or with
`workers.OWN_ERROR` for an exception of the user's code, or a real chaincode that has left a log.
"""

from __future__ import annotations

import contextlib
import importlib
import os
import platform
import resource
import signal
import sys
import threading
import time
from functools import partial
from pathlib import Path
from typing import Any, Callable, Mapping, Sequence

from .._base.machine import NO_MEMORY
from .._store import manifest
from . import fork_server
from .worker_task import WorkerTask

REPORT_SECONDS = 0.5  # between two reports to the sweep

RunPoint = Callable[..., Mapping[str, Any]]  # with the arguments of `run_point`


def run_point(scenario_file: str, run: int, out_dir: str, traces: Mapping[str, Any],
              originals: Mapping[str, str] | None = None) -> Mapping[str, Any]:
    """Runs a scenario file without a sweep. @param originals as `load` has them @return the runner's statistics."""
    from .. import _core

    return _core.run(load(scenario_file, originals or {}), run, out_dir, **traces)


def load(path: str, originals: Mapping[str, str]) -> Any:
    """A stored scenario with the user's own code in place of its copies. @param originals by their stored values"""
    from .. import _core

    if not originals:
        return _core.Scenario.load(path)
    from .._store import mentions

    text = mentions.replace(Path(path).read_text(encoding="utf-8"), lambda own: originals.get(own.value))
    return _core.Scenario.parse(text, path)


def _find_programs(text: str, task: WorkerTask, warn: Callable[[str], None]) -> dict[str, str]:
    """The originals of a stored scenario's real chaincodes, as `load` takes them."""
    if not task.origins:
        return {}
    from .._store import inputs, mentions

    folder, origins = Path(task.scenario).absolute().parents[1], task.origins
    return {own.value: path for own in mentions.find(text)
            if (path := inputs.original_program(own, folder, origins, warn))}


def find(reference: str) -> RunPoint:
    """The function that `module:name` names."""
    module, name = reference.split(":")
    return getattr(importlib.import_module(module), name)


def _run_point_of(task: WorkerTask) -> RunPoint:
    parcel = task.parcel
    return partial(find("iotledger._runs.worker_parts:run_point"), parcel=parcel) if parcel else find(task.run_point)


def execute(task: WorkerTask, pipes: Sequence[int] = ()) -> None:
    """Runs one task. @param pipes to the other ranks, if it has a rank"""
    from .. import _core

    began = manifest.clocks()
    parcel = task.parcel
    run = _run_point_of(task)
    if task.traces["pcap"]:  # a file per node, all open at once
        most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    text = Path(task.scenario).read_text(encoding="utf-8")
    warnings = [_core.Diagnostic.from_dict(warning) for warning in task.warnings]

    def warn(line: str) -> None:
        warnings.append(_core.Diagnostic(_core.Code.CHANGED_INPUT, reason=line))
        print(line, file=sys.stderr)  # a run that fails has no manifest

    if programs := _find_programs(text, task, warn):
        run = partial(run, originals=programs)
    cores = task.cores
    if manifest.run_digest(text, task.run, parcel["digest"] if parcel else "", cores > 0, task.components) != task.digest:
        raise RuntimeError(f"{platform.node()}: expected the build of iot-ledger that began the sweep, got another")
    statistics = _run_cut(task, pipes) if cores else run(task.scenario, task.run, task.out, task.traces)
    if statistics is None:
        return  # the first rank writes the manifest
    facts = manifest.of_run(text, task.run, statistics, began, task.digest, task.traces,
                            warnings, task.written, task.origins,
                            Path(task.scenario).parent, task.known, task.components)
    facts[manifest.SCENARIO_WARNINGS] = len(task.warnings)
    manifest.write(task.out, facts, manifest.files_in(task.out))


def _run_cut(task: WorkerTask, pipes: Sequence[int]) -> Mapping[str, Any] | None:
    from . import partitions

    return partitions.run(task.scenario, task.run, Path(task.out), task.cores,
                          partitions.Ranks.over_pipe(*task.rank, *pipes) if task.rank else partitions.Ranks())


def _report(mark: Path) -> None:
    """Says in the run's mark how much time it has simulated and what else it does, and ends this process when its
    sweep has ended: the mark's folder is gone then."""
    while True:
        core = sys.modules.get("iotledger._runs.partitions") or sys.modules.get("iotledger._core")
        simulated = getattr(core, "simulated_seconds", float)()
        activity = getattr(sys.modules.get("iotledger._core"), "activity", str)()
        try:
            mark.write_text(f"{simulated:.9g} {activity}".rstrip(), encoding="utf-8")
        except FileNotFoundError:
            os._exit(1)
        except OSError:
            pass  # a full disk is no matter here
        time.sleep(REPORT_SECONDS)


def _prepare(request: bytes) -> None:
    """Loads what the first run needs in the fork server, so that all runs share it."""
    with contextlib.suppress(Exception):  # the run meets the same error, and reports it
        task = WorkerTask.decode(request)
        _run_point_of(task)
        manifest.versions(task.components)
        from .. import _core

        for component in task.components:  # a later build must not mix with these libraries
            _core.load_component(component)
        load(task.scenario, {})


def main() -> int:
    """Entry point."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # a run in C++ code could not stop otherwise
    request, pipes = fork_server.serve(_prepare)
    from .. import _core

    task = WorkerTask.decode(request)
    if task.temporary:
        os.environ["TMPDIR"] = task.temporary
    threading.Thread(target=_report, args=(Path(task.mark),), daemon=True).start()
    try:
        execute(task, pipes)
    except OSError as error:
        print(f"{error.filename or task.out}: {error.strerror}" if error.strerror else error, file=sys.stderr)
        return 1
    except (ValueError, RuntimeError) as error:
        if isinstance(error, _core.RunError) and error.log:  # of a real chaincode
            from .workers import OWN_ERROR

            print(f"{error.log}\n\n{error.diagnostic}", file=sys.stderr)
            return OWN_ERROR
        print(error, file=sys.stderr)
        return 1
    except MemoryError:
        print(NO_MEMORY, file=sys.stderr)
        return 1
    if not task.parcel:  # only the user's code may have left Python something to do at its exit
        os._exit(0)
    return 0


if __name__ == "__main__":
    sys.exit(main())
