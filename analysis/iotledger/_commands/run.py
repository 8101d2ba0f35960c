# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`run`: runs a scenario and shows its answer."""

from __future__ import annotations

import argparse
import itertools
import sys
import time
from dataclasses import asdict, dataclass
from functools import partial
from pathlib import Path
from typing import Any

from .._base.capture import describe_style
from . import caliper_options
from .arguments import Commands, add_pcap, add_scenario, add_sweep, to_count, to_executor, to_path
from .common import (
    Printer,
    add_advice,
    add_all,
    add_choice,
    add_json,
    add_precision,
    add_requirement,
    load_scenario,
    print_early,
    read_choice,
    read_precision,
    read_requirement,
    with_json,
)
from .errors import (
    DONE,
    FAILED,
    UNDECIDED,
    BadInput,
    one_line,
    refuse,
    tell_failures,
    unwritable,
    warn,
)

PRINTED_LINES = 10  # that are shown of what the user's code has printed


@dataclass(frozen=True)
class Output:
    """All that the command takes from the evaluation of a result."""

    text: str  # the answer and its tables
    fields: dict[str, Any]  # of the answer, with --json
    complaints: list[str]  # the last lines on standard error
    exit_code: int


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    run = commands.add_parser(
        "run",
        description="Run a scenario; with a parameter sweep, run every combination of values.",
        epilog="Exit code: 0 success; 1 the required condition (--require, or the scenario's key "
        "'require') is not met, the scenario's check fails, a run failed, or not a single "
        "operation succeeded; 2 bad usage or bad input; 3 undecided, with --precision or "
        "if a capacity is only a lower bound.",
    )
    add_scenario(run, is_optional=True)
    add_sweep(run)
    add_requirement(run)
    add_choice(run)
    add_precision(
        run,
        "add and lengthen runs until the required condition is decided or, without one, until each "
        "figure of the answer is this precise, such as 5%%",
    )
    add_advice(
        run,
        "repeat a run with up to four keys relieved, one at a time, to see which helps (default: "
        "for the first point that fails or is overloaded, within a budget; see doc/answers.rst); "
        "--no-advice also skips the runs that settle a doubtful verdict",
    )
    add_all(run)
    add_json(run)
    run.add_argument(
        "--cores",
        metavar="N",
        type=to_count,
        default=0,
        help="local CPU cores per run, to simulate its sites or bridged brokers in parallel; "
        "results do not depend on N, but can differ slightly from those without --cores",
    )
    run.add_argument(
        "--executor",
        metavar="WHERE",
        type=to_executor,
        help="execute the runs on other machines, which must see the results folder under the same "
        "path; WHERE is dask://HOST:PORT for a Dask cluster, or mpi if mpiexec started this "
        "command",
    )
    run.add_argument(
        "--out",
        metavar="DIR",
        type=to_path,
        help="results folder (default: results/<scenario name>)",
    )
    run.add_argument(
        "--replace",
        action="store_true",
        help="delete runs with another scenario or other settings from the results folder, instead "
        "of reporting an error; a warning says how many, and matching runs are reused",
    )
    run.add_argument(
        "--keep",
        action="store_true",
        help="reuse finished runs in the results folder even if another build of the simulator "
        "produced them, and continue with their defaults; by default such runs are repeated, with "
        "a warning",
    )
    add_pcap(run)
    run.add_argument(
        "--netanim",
        action="store_true",
        help="write each run's packets to netanim.xml, for the NetAnim viewer",
    )
    run.add_argument(
        "--messages",
        action="store_true",
        help="write every key verification message between a device and the broker to "
        "messages.csv, and draw a sequence chart of the first verification in the report",
    )
    run.add_argument(
        "--export-blocks",
        metavar="DIR",
        type=to_path,
        help="write the ledger's blocks to DIR as block_N.pb, which Fabric's own tools can read; "
        "the blocks are from the first run of each sweep point",
    )
    caliper_options.add(run, has_benchconfig=True)
    run.set_defaults(command=with_json(execute))


def execute(options: argparse.Namespace, fields: dict[str, Any]) -> int:
    """Executes the command. @param fields gets those of --json @return the exit code"""
    from .._base import progress
    from .._base.points import file_name
    from .._base.traces import Traces
    from .._runs import block_export, executors, precision, run_warnings, speedups, sweeps
    from .._runs.adviser import Adviser, apply_default
    from .._runs.capacity_step import CapacityStep
    from .._runs.fork_server import SERVERS
    from .._runs.output_cache import OutputCache
    from .._runs.scenario import Scenario
    from .._runs.settling import Settler
    from .._store import folders, former_defaults, manifest
    from .consent import confirm

    began = time.monotonic()
    if options.jobs and options.executor:
        raise BadInput(
            "--jobs: expected without --executor, whose workers decide how many runs execute in "
            "parallel"
        )
    asked = read_requirement(options) + read_choice(options) + read_precision(options)
    scenario = load_scenario(options, more=asked)
    out = options.out or Path("results") / file_name(scenario.name)
    printer = Printer(options.prints_all, options.is_benchmark)
    try:
        exports_blocks = options.export_blocks is not None
        traces = Traces(tuple(options.pcap), options.netanim, options.messages, exports_blocks)
        if options.keep:  # the sweep may then continue with the scenario that it has stored
            older, _ = former_defaults.apply(out, scenario)
            if older is not scenario:
                confirm(older, out, options.allow_code)
        planner = partial(
            sweeps.make_plan,
            scenario,
            run_point=options.run_point,
            traces=traces,
            keep=options.keep,
            cores=options.cores,
        )
        plan = planner(out)
        if options.export_blocks:
            block_export.prepare(options.export_blocks)
    except (Exception, SystemExit) as error:
        return refuse(error)
    _keep_source(options.scenario, plan)
    warn(plan.warnings)
    if advice := speedups.suggest_membership(scenario, plan.points):
        print(f"note: {advice}", file=sys.stderr)
    is_wanted = apply_default(options.advice)
    adviser = Adviser(
        scenario, plan, is_wanted, options.jobs, options.executor, progress.for_stream, _announce
    )
    settler = Settler(
        Scenario(scenario), plan, is_wanted, options.jobs, options.executor, progress.for_stream
    )
    settler.announce = _announce_doubt
    step = CapacityStep.from_plan(Scenario(scenario), plan, progress.for_stream, _announce_trials)

    given = {name: value for name, value in vars(options).items() if name != "command"}
    cache = OutputCache(
        plan, (given, is_wanted, describe_style()), is_enabled=not (is_wanted or options.executor)
    )

    def answer(*merged: Any) -> None:
        settler(*merged)
        printer.print_answer(*merged)
        if not settler.interruption:
            adviser(*merged)
        printer.print_rest(*merged)

    is_hint_due = not options.json

    def hint_once() -> str:
        """`precision` shows the progress of each stage, and one hint is enough."""
        nonlocal is_hint_due
        if not is_hint_due:
            return ""
        is_hint_due = False
        return speedups.suggest_message_level(scenario, plan.points, traces)

    try:
        shown = partial(
            progress.for_stream,
            advise=lambda: speedups.advise(scenario, plan.points, traces),
            hint=hint_once,
        )
        edited = plan.inputs.edited_programs(out)
        if cached := cache.load():
            output = Output(**cached)
            print_early(output.text)
        else:
            with SERVERS.kept():
                tables = precision.execute(
                    scenario,
                    plan,
                    planner,
                    options.jobs,
                    options.executor,
                    shown,
                    options.replace,
                    answer,
                    step,
                )
            output = _collect_output(printer, tables, options.json)
            if step.errors:
                complaints = [f"failed: {line}" for line in step.describe_errors()]
                output = Output(output.text, output.fields, output.complaints + complaints, FAILED)
            elif not adviser.is_incomplete and not settler.is_incomplete:
                cache.store(asdict(output))
        for path in edited:
            print(
                f"note: {path} had changed, so its earlier runs were replaced; another --out keeps "
                "both versions",
                file=sys.stderr,
            )
        if options.export_blocks:
            block_export.publish(out, plan.points, options.export_blocks)
    except sweeps.SweepInterrupted as stop:
        print(f"interrupted: {stop}, kept in {out}; repeat the command to resume", file=sys.stderr)
        return FAILED
    except sweeps.SweepError as error:
        return tell_failures(error, out)
    except manifest.ResultError as error:
        print(error, file=sys.stderr)
        return FAILED
    except executors.ExecutorError as error:
        raise BadInput(f"--{error}") from None
    except folders.OtherResults as error:
        raise BadInput(
            f"{one_line(error)}; choose another folder with --out, or add --replace"
        ) from None
    except OSError as error:
        raise unwritable(error, out) from None
    try:
        run_warnings.refuse_uncharged_costs(scenario, out)
    except ValueError as error:
        raise BadInput(error) from None
    warn(run_warnings.of_result(out, plan.warnings, options.pcap))
    _tell_printed(plan)
    if logs := sorted(out.glob("*/run*/caliper.log")):
        print(f"log:     {logs[0]}")
    print(f"results: {out}/\nreport:  {out / 'report.html'}")
    if options.export_blocks:
        print(f"blocks:  {options.export_blocks}/")
    print(f"took:    {progress.human_time(time.monotonic() - began)}")
    if options.json:
        fields.update(
            output.fields,
            scenario=scenario.name,
            results=str(out),
            report=str(out / "report.html"),
        )
    if adviser.interruption or settler.interruption:
        lacks = "the advice" if adviser.interruption else "its further runs"
        print(
            f"interrupted: the result lacks only {lacks}; repeat the command to resume",
            file=sys.stderr,
        )
        return FAILED
    sys.stdout.flush()  # the table comes first
    for line in output.complaints:
        print(line, file=sys.stderr)
    return output.exit_code


def _announce(keys: str) -> None:
    print(f"relieving {keys} (--no-advice skips this)", file=sys.stderr)


def _announce_doubt(points: int) -> None:
    what = "a doubtful point" if points == 1 else f"{points} doubtful points"
    print(f"repeating {what} (--no-advice skips this)", file=sys.stderr)


def _announce_trials() -> None:
    print("measuring the capacity with further runs, in several rounds", file=sys.stderr)


def _tell_printed(plan: Any) -> None:
    """Shows the first lines that the user's code printed, from the first run that has any."""
    from .._runs.workers import PRINTED

    paths = sorted(Path(task.folder, PRINTED) for task in plan.tasks if task.parcel)
    paths = [path for path in paths if path.is_file()]
    if not paths:
        return
    with open(paths[0], encoding="utf-8", errors="replace") as file:
        for line in itertools.islice(file, PRINTED_LINES):
            sys.stdout.write(f"  {line.rstrip()}\n")
    print(f"printed: {paths[0]}")


def _keep_source(source: Path | None, plan: Any) -> None:
    """Refuses to write over the scenario that is being run."""
    target = plan.out / "scenario.yaml"
    if not source or not target.exists() or not target.samefile(source):
        return
    if target.read_bytes() not in (plan.scenario_yaml.encode(), plan.inputs.scenario_yaml.encode()):
        raise BadInput(
            f"{plan.out}: expected an output folder without the scenario itself; "
            "choose another with --out"
        )


def _collect_output(printer: Printer, tables: Any, has_json: bool) -> Output:
    from .._runs import run_warnings
    from .._subjects import failures

    fields = printer.answer.to_dict() if has_json else {}
    broken = failures.find(tables)
    if len(broken) == len(tables.points):  # the answer begins with the reason
        return Output(printer.text, fields, ["failed: no operation succeeded"], FAILED)
    complaints = [f"warning: {line}" for line in run_warnings.of_broken_points(tables, broken)]
    exit_code = DONE
    if printer.has_failed:
        exit_code = FAILED if printer.answer.failed else UNDECIDED
    return Output(printer.text, fields, complaints, exit_code)
