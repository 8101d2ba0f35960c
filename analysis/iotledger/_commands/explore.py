# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`explore`: searches for the faults that break a design."""

from __future__ import annotations

import argparse
import math
import sys
import time
from pathlib import Path
from typing import Any

from . import caliper_options
from .arguments import Commands, add_scenario, to_count, to_executor, to_path
from .common import add_json, add_requirement, load_scenario, read_requirement, with_json
from .errors import BAD_INPUT, DONE, FAILED, BadInput, one_line, printable, refuse, unwritable, warn


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    explore = commands.add_parser(
        "explore",
        description="Search for faults that break the scenario's check or requirement, and shrink "
        "each failure to a scenario that replays it.",
        epilog="Exit code: 0 no failure was found; 1 a failure was found, or the search was "
        "interrupted; 2 bad usage, bad input, or an error of the search without a failure.",
    )
    add_scenario(explore, has_seed=False)
    add_requirement(explore)
    explore.add_argument(
        "--worst",
        metavar="QUANTITY",
        default="",
        help="search for the schedule that makes a quantity worst, such as loss or 'p95 latency'",
    )
    explore.add_argument(
        "--schedules",
        metavar="N",
        type=to_count,
        help="number of fault schedules to try (default: 200, and if none fails, more for about a "
        "minute of CPU time; no limit with --seconds)",
    )
    explore.add_argument(
        "--seconds",
        metavar="S",
        type=_to_seconds,
        help="real time after which no further schedule begins; shrinking follows",
    )
    explore.add_argument(
        "--seed",
        metavar="N",
        type=int,
        default=1,
        dest="search_seed",
        help="seed of the search (default: 1); --set seed=N changes that of the scenario",
    )
    explore.add_argument(
        "--executor",
        metavar="WHERE",
        type=to_executor,
        help="simulate on other machines, which must see the scenario's files under the same "
        "paths; WHERE is dask://HOST:PORT for a Dask cluster, or mpi if mpiexec started this "
        "command",
    )
    explore.add_argument(
        "--out",
        metavar="DIR",
        type=to_path,
        help="folder for the scenarios that were found, and the report (default: "
        "results/<scenario name>-explore)",
    )
    add_json(explore)
    caliper_options.add(explore)
    explore.set_defaults(command=with_json(execute), pcap=[], seed=None)


def execute(options: argparse.Namespace, fields: dict[str, Any]) -> int:
    """Executes the command. @param fields gets those of --json @return the exit code"""
    from .._base import progress
    from .._base.points import file_name

    began = time.monotonic()
    if options.jobs and options.executor:
        raise BadInput("--jobs: expected without --executor, whose workers decide that")
    core = load_scenario(options, more=read_requirement(options))
    from .._explore.search import Search
    from .._runs.executors import ExecutorError
    from .._runs.scenario import Scenario

    out = options.out or Path("results") / file_name(f"{core.name}-explore")
    try:
        search = Search(Scenario(core), options.scenario, options.search_seed, options.worst)
        warn(core.warnings)
        exploration = search.run(
            out,
            options.schedules,
            options.seconds,
            options.jobs,
            options.executor,
            progress.Steps(sys.stderr),
        )
    except ExecutorError as error:
        raise BadInput(f"--{error}") from None
    except OSError as error:
        raise BadInput(one_line(unwritable(error, out))) from None  # exit code 1 would be a verdict
    except (Exception, SystemExit) as error:
        return refuse(error)
    print(exploration)
    print(f"report:  {out / 'report.html'}")
    print(f"took:    {progress.human_time(time.monotonic() - began)}")
    if exploration.is_interrupted:
        print(f"interrupted: what was found is kept in {out}", file=sys.stderr)
    fields.update(scenario=core.name, **exploration.to_dict(), results=str(out))
    if exploration.errors and not exploration.has_failed:
        print(printable(f"iot-ledger: explore: {exploration.errors[0].text}"), file=sys.stderr)
        return BAD_INPUT
    return DONE if exploration.passed else FAILED


def _to_seconds(text: str) -> float:
    try:
        seconds = float(text)
    except ValueError:
        seconds = math.nan
    if not 0 < seconds < math.inf:
        raise argparse.ArgumentTypeError(f"expected a number of seconds above 0, got '{text}'")
    return seconds
