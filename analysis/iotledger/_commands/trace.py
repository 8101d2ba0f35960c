# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`trace`: shows what one transaction, message or operation of a result waited for."""

from __future__ import annotations

import argparse

from .arguments import Commands, add_allow_code, to_count, to_path
from .common import simulator
from .errors import DONE, BadInput, one_line, refuse, unwritable


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    trace = commands.add_parser(
        "trace",
        description="Repeat a finished run, and show what one transaction, message or operation "
        "waited for.",
        epilog="Repeating the run executes the result's plug-ins, chaincode and Caliper modules. "
        "This command names them first. Unless they are your own, it needs a yes or --allow-code. "
        "'report' and 'compare' never execute a result's code (see doc/results.rst).",
    )
    trace.add_argument(
        "folder", metavar="RESULTS", type=to_path, help="the folder of a finished result"
    )
    which = trace.add_mutually_exclusive_group()
    which.add_argument(
        "--slowest",
        action="store_true",
        help="trace the slowest successful transaction, message or operation (the default)",
    )
    which.add_argument(
        "--id",
        metavar="TABLE:NUMBER",
        help="trace the transaction, message or operation in this row of a result table, such as "
        "transactions:17; rows are counted from 0",
    )
    trace.add_argument(
        "--table",
        metavar="NAME",
        help="trace the slowest successful row of this result table, such as telemetry",
    )
    trace.add_argument(
        "--point",
        metavar="N",
        type=to_count,
        help="trace the slowest successful row of sweep point N",
    )
    trace.add_argument(
        "--run", metavar="N", type=to_count, help="trace the slowest successful row of repetition N"
    )
    trace.add_argument(
        "--out",
        metavar="DIR",
        type=to_path,
        help="folder for the trace's HTML, SVG and JSON files (default: RESULTS/traces)",
    )
    add_allow_code(trace)
    trace.set_defaults(command=execute)


def execute(options: argparse.Namespace) -> int:
    """Executes the command. @return the exit code"""
    simulator()
    from .._base.blame import is_blamed
    from .._results.result import Result
    from .._store.trace_files import FOLDER
    from .._trace.critical_path import follow, select
    from .consent import confirm

    try:
        result = Result(options.folder)
        tables, row, folder, scenario = select(
            result, options.id, options.table, options.point, options.run
        )
        confirm(scenario.core, options.folder, options.allow_code)
        path = follow(tables, row, folder, scenario)
    except Exception as error:  # also whatever a plug-in raises
        if isinstance(error, FileNotFoundError) and not is_blamed(error):
            raise BadInput(one_line(error)) from None
        return refuse(error)
    print(path)
    out = options.out or options.folder / FOLDER
    try:
        files = path.write(out)
    except OSError as error:
        raise unwritable(error, out) from None
    print()
    for label, file in zip(("page:", "picture:", "Perfetto:"), files):
        print(f"{label:10}{file}")
    return DONE
