# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`find`: searches a limit, and says what sets it."""

from __future__ import annotations

import argparse
import sys
import time
from pathlib import Path
from typing import Any

from . import caliper_options
from .arguments import Commands, add_scenario, to_count, to_path
from .common import add_advice, add_json, add_precision, load_scenario, read_precision, with_json
from .errors import DONE, FAILED, UNDECIDED, BadInput, refuse, tell_failures, unwritable, warn


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    find = commands.add_parser(
        "find",
        description="Search for the maximum or minimum value of a scenario key at which the "
        "results meet a condition, and name the bottleneck.",
        epilog="Exit code: 0 at least one value meets the condition; 1 no value meets it, or a run "
        "failed; 2 bad usage or bad input; 3 no value meets it, but one is undecided.",
    )
    add_scenario(find)
    find.add_argument(
        "key",
        metavar="KEY",
        help="the scenario key to vary, such as traffic.publishers.count, or an unambiguous "
        "abbreviation of a key, such as create.tps; for the start of a fault, such as "
        "faults[0].at, find searches for the worst time",
    )
    find.add_argument(
        "--while",
        metavar="CONDITION",
        dest="condition",
        required=True,
        help="the condition that the results must meet, such as 'p95 latency < 1s and loss < 1%% "
        "and broker cpu < 70%%'; a condition can also use the quantities success, throughput, "
        "link, disk, memory, battery life, and any quantity of summary.csv",
    )
    find.add_argument(
        "--from",
        metavar="VALUE",
        dest="start",
        help="the first value to try (default: the key's value in the scenario)",
    )
    find.add_argument(
        "--least",
        action="store_const",
        const=True,
        help="search for the minimum value that meets the condition (the default for keys that set "
        "a capacity, such as link rates and cores)",
    )
    find.add_argument(
        "--greatest",
        action="store_const",
        const=False,
        dest="least",
        help="search for the maximum value that meets the condition",
    )
    find.add_argument(
        "--tries",
        metavar="N",
        type=to_count,
        default=10,
        help="maximum number of values to try (default: 10); if a value passes in a shortened "
        "trial run but fails with the full scenario, the search tries up to N more values with the "
        "full scenario",
    )
    find.add_argument(
        "--as-written",
        action="store_true",
        help="try each value with the full scenario, changing only the searched key; by default, "
        "trial runs may be shortened, and may simulate the network at message level rather than "
        "packet level",
    )
    find.add_argument(
        "--out",
        metavar="DIR",
        type=to_path,
        help="folder for limit.csv and the results of the trial runs (default: results/<scenario "
        "name>-limit)",
    )
    add_precision(
        find,
        "add and lengthen runs until the condition is decided for the values near the limit, in "
        "steps of this size, such as 5%%",
    )
    add_advice(
        find,
        "repeat the first failing value with up to four keys relieved, one at a time, to find the "
        "bottleneck (default: yes; see doc/answers.rst)",
    )
    add_json(find)
    caliper_options.add(find)
    find.set_defaults(command=with_json(execute), pcap=[])


def execute(options: argparse.Namespace, fields: dict[str, Any]) -> int:
    """Executes the command. @param fields gets those of --json @return the exit code"""
    from .._base import progress
    from .._base.points import file_name
    from .._runs import sweeps

    began = time.monotonic()
    core = load_scenario(options, more=read_precision(options))
    from .._find import limits
    from .._runs.adviser import apply_default
    from .._runs.scenario import Scenario
    from .._wording import terminal

    out = options.out or Path("results") / file_name(f"{core.name}-limit")
    fixed = None if options.as_written else options.set_keys
    gives_advice = apply_default(options.advice) is not False
    try:
        search = limits.Search(
            Scenario(core),
            options.key,
            options.condition,
            options.start,
            options.least,
            fixed,
            gives_advice,
        )
        warn(core.warnings)
        changes = ", ".join(f"{key} {value}" for key, value in search.changes.items())
        first = f", the first with {changes}" if changes else ""
        print(f"trials of {search.key.name}{first}:", flush=True)
        limit = search.run(
            out,
            options.tries,
            options.jobs,
            progress.for_stream,
            lambda line: print(line, flush=True),
        )
    except sweeps.SweepInterrupted:
        print(
            f"interrupted: the trials are kept in {out}; repeat the command to continue",
            file=sys.stderr,
        )
        return FAILED
    except sweeps.SweepError as error:
        return tell_failures(error, out)
    except OSError as error:
        if error.errno:
            raise unwritable(error, out) from None
        raise BadInput(f"{error}; choose another with --out") from None
    except (Exception, SystemExit) as error:
        return refuse(error)
    print(limit, *terminal.trust_lines(limit.trust, indent=len("trust: ")), sep="\n")
    print(f"trials:  {out / limits.TABLE}")
    print(f"report:  {out / 'report.html'}")
    print(f"took:    {progress.human_time(time.monotonic() - began)}")
    fields.update(
        scenario=core.name,
        key=limit.key,
        unit=search.key.unit or "1",
        condition=options.condition,
        answer=limit.text.splitlines(),
        value=limit.value,
        beyond=limit.beyond,
        confirmed=limit.confirmed,
        kind=limit.kind or None,
        cause=limit.cause or None,
        raised=limit.raised,
        trials=limit.tries.to_dict("records"),
        results=str(out),
        trust=limit.trust.to_dict(),
        worst=limit.worst,
        range=list(limit.range),
        not_simulated=list(limit.not_simulated),
        advice=limit.advice and limit.advice.to_dict(),
    )
    if limit.is_undecided:
        return UNDECIDED
    return FAILED if limit.value is None else DONE
