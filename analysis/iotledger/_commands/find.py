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

from .arguments import Commands, add_scenario, to_count, to_path
from .common import add_json, load_scenario, with_json
from .errors import DONE, FAILED, BadInput, refuse, tell_failures, unwritable, warn


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    find = commands.add_parser(
        "find", help="search the greatest value of a key with which a condition holds, and what limits it",
        epilog="Exit code: 0 it holds with some value; 1 with none, or a run failed; 2 bad usage or bad input.")
    add_scenario(find)
    find.add_argument("key", metavar="KEY", help="as traffic.publishers.count, or enough of it, as create.tps")
    find.add_argument("--while", metavar="CONDITION", dest="condition", required=True,
                      help="as 'p95 latency < 1s and loss < 1%% and broker cpu < 70%%'; also on success, throughput, "
                      "link, disk, memory, and any quantity of summary.csv")
    find.add_argument("--from", metavar="VALUE", dest="start", help="the first value to try (default: the scenario's)")
    find.add_argument("--least", action="store_const", const=True,
                      help="search the least value (default for keys of which more helps: rates of links, cores …)")
    find.add_argument("--greatest", action="store_const", const=False, dest="least", help="search the greatest")
    find.add_argument("--tries", metavar="N", type=to_count, default=10,
                      help="values to try at most; as many again if a check refutes the limit (default: 10)")
    find.add_argument("--as-written", action="store_true",
                      help="change nothing but the key; without it trials are at message level where that is right, "
                      "and last as long as the condition needs")
    find.add_argument("--out", metavar="DIR", type=to_path,
                      help="where limit.csv and the tries go (default: results/<name of the scenario>-limit)")
    add_json(find)
    find.set_defaults(command=with_json(execute), pcap=[])


def execute(options: argparse.Namespace, fields: dict[str, Any]) -> int:
    """Executes the command. @param fields gets those of --json @return the exit code"""
    from .._base import progress
    from .._base.points import file_name
    from .._runs import sweeps

    began = time.monotonic()
    core = load_scenario(options)
    from .._find import limits
    from .._runs.scenario import Scenario

    out = options.out or Path("results") / file_name(f"{core.name}-limit")
    fixed = None if options.as_written else options.set_keys
    try:
        search = limits.Search(Scenario(core), options.key, options.condition, options.start, options.least,
                               fixed)
        warn(core.warnings)
        changes = ", ".join(f"{key} {value}" for key, value in search.changes.items())
        print(f"tries of {search.key.name}{changes and f', the first with {changes}'}:", flush=True)
        limit = search.run(out, options.tries, options.jobs, progress.for_stream, lambda line: print(line, flush=True))
    except sweeps.SweepInterrupted:
        print(f"interrupted: the tries are kept in {out}; the same command goes on from there", file=sys.stderr)
        return FAILED
    except sweeps.SweepError as error:
        return tell_failures(error, out)
    except OSError as error:
        raise unwritable(error, out) if error.errno else BadInput(f"{error}; choose another with --out") from None
    except (Exception, SystemExit) as error:
        return refuse(error)
    print(f"{limit}\ntries:   {out / limits.TABLE}")
    print(f"report:  {out / 'report.html'}")
    print(f"took:    {progress.human_time(time.monotonic() - began)}")
    fields.update(scenario=core.name, key=limit.key, unit=search.key.unit or "1", condition=options.condition,
                  answer=limit.text.splitlines(), value=limit.value, beyond=limit.beyond, confirmed=limit.confirmed,
                  kind=limit.kind or None, cause=limit.cause or None, raised=limit.raised,
                  trials=limit.tries.to_dict("records"), results=str(out))
    return FAILED if limit.value is None else DONE
