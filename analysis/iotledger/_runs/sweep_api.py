# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`il.sweep`."""

from __future__ import annotations

import os
import tempfile
from functools import partial
from pathlib import Path
from typing import Any, Iterable, Mapping

from .._base.caller import brief_errors, warn_caller
from .._base.progress import for_caller
from .._base.traces import Traces
from .._results.result import Result
from .._subjects import failures
from . import run_warnings, speedups
from .adviser import Adviser
from .capacity_step import CapacityStep
from .fork_server import SERVERS
from .output_cache import OutputCache
from .precision import execute
from .scenario import Scenario, ScenarioLike
from .settling import Settler
from .sweeps import make_plan


@brief_errors
def sweep(
    scenario: ScenarioLike,
    axes: Mapping[str, Iterable[Any]] | None = None,
    repetitions: int | None = None,
    jobs: int | None = None,
    executor: Any = None,
    out: str | os.PathLike[str] | None = None,
    pcap: bool | str | Iterable[str] = False,
    netanim: bool = False,
    messages: bool = False,
    export_blocks: bool = False,
    replace: bool = False,
    keep: bool = False,
    *,
    devices: Mapping[str, Any] | None = None,
    progress: bool = False,
    cores: int | None = None,
    precision: float | str | None = None,
    advice: bool = False,
) -> Result:
    """Runs a scenario with every combination of values, and returns the merged `Result`.

        study = il.sweep("telemetry", {"network.link.loss": [0, 0.01, 0.05]}, repetitions=5)
        study.plot("latency", "p95").savefig("loss.pdf")

    Each run has its own process, and Ctrl-C stops them all. With `out`, a repeated call executes
    only the missing runs, unless your code has changed. Warnings are issued as `ScenarioWarning`.
    If `answer`, `require` or `best` names a `capacity`, further runs measure it.

    Args:
        scenario: A `Scenario`, a file, or a dict with the structure of a scenario file.
        axes: Values by key, such as `{"write.tps": range(50, 201, 50)}`. Keys and values are those
            of `Scenario.set`. Default: the scenario's own sweep.
        repetitions: Number of runs per point. Default: the scenario's value.
        jobs: Number of parallel processes on this machine. Default: one per core.
        executor: Where to execute the runs instead: `dask://HOST:PORT`, `mpi`, or a
            `concurrent.futures` executor whose workers can import iotledger. All workers must see
            `out` under the same path.
        out: Folder for the results. Without it, the files are temporary, and are deleted with the
            `Result`.
        pcap, netanim, messages, devices: As in `run`.
        export_blocks: As in `run`, for the first run of each point.
        replace: Whether to delete results in `out` that belong to another scenario. Runs that match
            this scenario are kept.
        keep: Whether to keep finished runs from another build of the simulator. Otherwise they are
            repeated, with a warning.
        progress: Whether to show the progress of the sweep, as the command does. This also works in
            a notebook.
        cores: Number of CPU cores per run. The run's sites or bridged brokers are then simulated in
            parallel. The results are the same for any number. A warning says beforehand if this
            will probably not be faster.
        precision: Such as "5%" or 0.05. Each point then gets the runs that it needs to decide the
            scenario's condition, or else to make the figures of its answer this precise. Default:
            the scenario's value.
        advice: Whether to repeat one point with up to four keys relieved, one at a time, for
            `answer.advice`: the first point that fails or is overloaded, or else the slowest.
            Points with a doubtful verdict are then also repeated until it is settled.

    Raises:
        ScenarioError: A point of the sweep is invalid, or cannot be partitioned for `cores`. No run
            has started.
        FileExistsError: `out` contains other results.
        SweepError: Some runs failed. It includes the traceback if an exception in your code ended a
            run.
    """
    if cores is not None and cores < 1:
        raise ValueError(f"cores: expected a whole number from 1, got '{cores}'")
    scenario = Scenario._to_run(scenario, devices)
    if axes is not None:
        lists = {key: _listed(values) for key, values in axes.items()}
        scenario.set("sweep", {**lists, "repetitions": scenario.repetitions})
    if repetitions is not None:
        scenario.set("sweep.repetitions", repetitions)
    if precision is not None:
        scenario.set("precision", precision)
    scenario.core.refuse_unhonored()
    temporary = tempfile.TemporaryDirectory(prefix="iot-ledger-") if out is None else None
    folder = Path(temporary.name if temporary else out or "")
    traces = Traces.chosen(scenario.core, pcap, netanim, messages, export_blocks)
    planner = partial(
        make_plan,
        scenario.core,
        traces=traces,
        keep=keep,
        objects=scenario.objects,
        cores=cores or 0,
    )
    plan = planner(folder)
    warn_caller(plan.warnings)
    advise = partial(speedups.advise, scenario.core, plan.points, traces)
    shown = for_caller if progress else None
    adviser = Adviser(scenario.core, plan, advice, jobs, executor, shown, objects=scenario.objects)
    settler = Settler(scenario, plan, advice, jobs, executor, shown)
    step = CapacityStep.from_plan(scenario, plan, shown)
    cache = OutputCache(plan, (jobs, replace), is_enabled=not (temporary or advice or executor))

    def make_further_runs(*merged: Any) -> None:
        settler(*merged)
        if not settler.interruption:
            adviser(*merged)

    complaints = cache.load()
    if complaints is None:
        with SERVERS.kept():
            tables = execute(
                scenario.core,
                plan,
                planner,
                jobs,
                executor,
                lambda: for_caller(advise) if progress else speedups.WarnIfSlow(advise),
                replace,
                make_further_runs,
                step,
            )
        if interruption := settler.interruption or adviser.interruption:
            raise interruption
        broken = failures.find_with_errors(tables) if len(plan.points) > 1 else {}
        complaints = run_warnings.of_broken_points(tables, broken)
        complaints += step.describe_errors()
        if not step.errors and not settler.is_incomplete:
            cache.store(complaints)
    run_warnings.refuse_uncharged_costs(scenario.core, folder)
    warn_caller(run_warnings.of_result(folder, plan.warnings, traces.pcap))
    warn_caller(complaints)
    result = Result(folder)
    result.temporary_folder = temporary
    return result


def _listed(values: Any) -> Any:
    """Return the values of an axis as a list. Anything else is left for the scenario to refuse."""
    return list(values) if isinstance(values, Iterable) and not isinstance(values, str) else values
