# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`report`: makes the merged files, the report and the plots again."""

from __future__ import annotations

import argparse

from .arguments import Commands, to_path
from .common import Printer, add_all
from .errors import DONE, BadInput, warn


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    report = commands.add_parser(
        "report",
        description="Rebuild the summary, report and plots; for a running or interrupted sweep, "
        "use the finished runs; also for the results of iot-ledger-run.",
    )
    report.add_argument("folder", metavar="DIR", type=to_path)
    add_all(report)
    report.add_argument(
        "--methods",
        action="store_true",
        help="print only a paragraph for the methods section of a paper: the versions, fidelity, "
        "seeds, confidence intervals, origin of the costs, the command that repeats the study, and "
        "citation",
    )
    report.set_defaults(command=execute)


def execute(options: argparse.Namespace) -> int:
    """Executes the command. @return the exit code"""
    from .._results import cpp_report, merge
    from .._store import cpp_results, manifest

    printer = Printer(options.prints_all)
    try:
        if options.methods:
            from .._results.result import Result

            print(Result(options.folder).methods)
            return DONE
        if result := cpp_results.find(options.folder):
            tables = cpp_report.publish(result, printer)
            warn(manifest.load(tables.folder)["warnings"])  # such as who still waits
        else:
            tables = merge.rebuild(options.folder, printer)
    except ValueError as error:  # of the results, or of the scenario of an unfinished sweep
        raise BadInput(error) from None
    except BrokenPipeError:
        raise
    except OSError as error:
        if options.methods and not error.strerror:  # its text names the folder
            raise BadInput(error) from None
        raise BadInput(f"{error.filename or options.folder}: {error.strerror or error}") from None
    print(f"report:  {tables.folder / 'report.html'}")
    return DONE
