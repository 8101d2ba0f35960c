# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the commands share that run a scenario: loading it, and printing its answer."""

from __future__ import annotations

import argparse
import contextlib
import json
import math
import os
import sys
from typing import Any, Callable, Sequence

from .._base import machine
from .._base.capture import Capture
from .._base.formats import JSON_FORMAT
from . import caliper_options
from .errors import FAILED, BadInput, one_line


def read_scenario(options: argparse.Namespace, defaults: str = "", more: Sequence[Any] = ()) -> Any:
    """Return the scenario with all overrides of the command line, validated once.

    @param defaults YAML with values for the keys that the file does not set
    @param more a `_core.Override` for each of the command's own options that sets a key
    @throws ScenarioError with the errors of the file and of all overrides
    """
    core = simulator()
    from .._store import relocation

    overrides = [core.Override.parse(setting) for setting in options.settings]
    for key, values in getattr(options, "axes", ()):
        overrides.append(core.Override(f"sweep.{key}", values, "--sweep"))
    if options.seed is not None:
        overrides.append(core.Override("seed", options.seed))
    overrides += more
    path = str(options.scenario)
    if defaults:
        return core.Scenario.load_with(path, defaults, "serve", overrides)
    return caliper_options.load(core, options, overrides) or relocation.load(core, path, overrides)


def load_scenario(options: argparse.Namespace, defaults: str = "", more: Sequence[Any] = ()) -> Any:
    """Return what `read_scenario` does, for a command that runs it.

    @throws BadInput also for wrong --pcap-nodes, and if the user declines a result's code
    """
    core = simulator()
    from .consent import confirm

    try:
        scenario = read_scenario(options, defaults, more)
        scenario.refuse_unhonored()
        options.set_keys = scenario.overridden  # by their full names
        if options.pcap:
            core.check_nodes(options.pcap, "--pcap-nodes", scenario)
        confirm(scenario, options.scenario, options.allow_code)
    except ImportError as error:
        raise _not_built(error) from None
    except ValueError as error:
        raise BadInput(error) from None
    return scenario


def add_requirement(command: argparse.ArgumentParser) -> None:
    """Adds --require."""
    command.add_argument(
        "--require",
        metavar="CONDITION",
        action="append",
        default=[],
        help="condition that every run must meet, such as 'p95 latency < 1s and loss < 0.1%%'; "
        "overrides the scenario's key require (see doc/ci.rst)",
    )


def read_requirement(options: argparse.Namespace) -> list[Any]:
    """Return the override that --require stands for, if it is given."""
    if not options.require:
        return []
    condition = json.dumps(" and ".join(options.require), ensure_ascii=False)
    return [simulator().Override("require", condition, "--require")]


def add_choice(command: argparse.ArgumentParser) -> None:
    """Adds --best."""
    command.add_argument(
        "--best",
        metavar="CHOICE",
        help="ask for the best point of a sweep, such as 'lowest p95 latency' or 'highest "
        "throughput among fabric.BatchTimeout'; overrides the scenario's key best",
    )


def read_choice(options: argparse.Namespace) -> list[Any]:
    """Return the override that --best stands for, if it is given."""
    if options.best is None:
        return []
    return [simulator().Override("best", json.dumps(options.best, ensure_ascii=False), "--best")]


def add_precision(command: argparse.ArgumentParser, meaning: str) -> None:
    """Adds --precision and --budget."""
    command.add_argument("--precision", metavar="PERCENT", help=f"{meaning} (doc/ci.rst)")
    command.add_argument(
        "--budget",
        metavar="TIME",
        help="estimated CPU time that --precision may spend on each point or value, such as 10min "
        "(default: 1min, or about 50 runs if that is more)",
    )


def read_precision(options: argparse.Namespace) -> list[Any]:
    """Return the overrides that --precision and --budget stand for."""
    return [
        simulator().Override(key, text, f"--{key}")
        for key, text in (("precision", options.precision), ("budget", options.budget))
        if text is not None
    ]


def simulator() -> Any:
    """The compiled simulator."""
    try:
        from .. import _core as core
    except ImportError as error:
        raise _not_built(error) from None
    return core


def _not_built(error: ImportError) -> SystemExit:
    error = machine.explain_import_error(error)
    reason = one_line(error)
    if not isinstance(error, machine.WrongPython):
        reason = f"the simulator is not built ({reason}); run ./iot-ledger build"
    print(f"iot-ledger: {reason}", file=sys.stderr)
    return SystemExit(FAILED)


def add_all(command: argparse.ArgumentParser) -> None:
    """Adds --all."""
    command.add_argument(
        "--all",
        action="store_true",
        dest="prints_all",
        help="print all summary tables, in addition to the short answer to the scenario's question",
    )


def add_advice(command: argparse.ArgumentParser, meaning: str) -> None:
    """Adds --advice and --no-advice."""
    command.add_argument("--advice", action=argparse.BooleanOptionalAction, help=meaning)


def add_json(command: argparse.ArgumentParser) -> None:
    """Adds --json."""
    command.add_argument(
        "--json",
        action="store_true",
        help="print the main results as JSON on standard output, and everything else on standard "
        "error (see doc/results.rst)",
    )


def print_early(text: str) -> None:
    """Print an answer at once, before the command has written all its files.

    If standard output is closed or full, these must still be written. The next output fails again.
    """
    with contextlib.suppress(OSError):
        print(text, end="", flush=True)


class Printer:
    """Prints the answer of a result as soon as its tables are summed up, and keeps it."""

    def __init__(self, prints_all: bool, prints_rounds: bool = False):
        """@param prints_rounds whether Caliper's table follows the answer in any case"""
        self._prints_all = prints_all
        self._prints_rounds = prints_rounds
        self.answer: Any = None
        self.text = ""  # all that it has printed
        self.has_failed = False  # whether a point does not meet the scenario's requirement

    def __call__(self, tables: Any, summary: Any, scenario: Any) -> None:
        self.print_answer(tables, summary, scenario)
        self.print_rest(tables, summary, scenario)

    def print_answer(self, tables: Any, summary: Any, scenario: Any) -> None:
        """Prints all of the answer that does not wait for the advice."""
        from .._wording import answer, answer_record

        self.answer = answer.of(tables, summary, scenario)
        self.has_failed = not all(self.answer.passed.values())
        self.text = "".join(f"{line}\n" for line in answer_record.format_findings(self.answer))
        print_early(self.text)

    def print_rest(self, tables: Any, summary: Any, scenario: Any) -> None:
        """Prints the bottleneck, with any advice that was stored since, and the further tables."""
        from .._wording import answer

        self.answer = answer.add_advice(tables)
        with contextlib.redirect_stdout(Capture()) as captured:
            self._print(tables, summary)
        self.text += captured.getvalue()
        print_early(captured.getvalue())

    def _print(self, tables: Any, summary: Any) -> None:
        from .._subjects import chaincode_times
        from .._wording import answer_record, report

        for line in answer_record.format_bottleneck(self.answer):
            print(line)
        if self._prints_all:
            print()
            report.print_summary(tables)
            chaincode_times.print_times(tables.folder)
        elif self._prints_rounds and not tables.caliper.empty:
            from .._subjects.rounds import Rounds

            print()
            Rounds().print_summary(tables, summary)


def with_json(
    command: Callable[[argparse.Namespace, dict[str, Any]], int]
) -> Callable[[argparse.Namespace], int]:
    """Gives a command its --json.

    Whatever is printed meanwhile goes to standard error, also by users' code and the programs that
    it starts.

    @param command puts the fields of its answer into a dict, and returns the exit code
    """

    def execute(options: argparse.Namespace) -> int:
        fields: dict[str, Any] = {}
        if not options.json:
            return command(options, fields)
        stream = sys.stdout
        stream.flush()
        kept = os.dup(1)
        try:
            os.dup2(2, 1)
            with contextlib.redirect_stdout(sys.stderr):
                code = command(options, fields)
        finally:
            stream.flush()
            os.dup2(kept, 1)
            os.close(kept)
        if fields:
            print(json.dumps(_finite({"format": JSON_FORMAT, **fields}), indent=2, allow_nan=False))
        return code

    return execute


def _finite(value: Any) -> Any:
    """Return a copy of a value with None for each number that JSON cannot represent."""
    if isinstance(value, dict):
        return {key: _finite(child) for key, child in value.items()}
    if isinstance(value, list):
        return [_finite(child) for child in value]
    return None if isinstance(value, float) and not math.isfinite(value) else value
