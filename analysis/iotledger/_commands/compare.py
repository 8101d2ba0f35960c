# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`compare`: prints, tabulates and plots two results, or a result and a measurement."""

from __future__ import annotations

import argparse
from pathlib import Path
from typing import Any

from .arguments import Commands, to_path
from .common import add_json, with_json
from .errors import DONE, BadInput, one_line, unwritable


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    compare = commands.add_parser(
        "compare",
        description="Compare two results, or a result with a Caliper report or a peer's log of a "
        "real network.",
    )
    compare.add_argument("a", metavar="A", type=to_path, help="folder of the baseline result")
    compare.add_argument(
        "b",
        metavar="B",
        type=to_path,
        help="what to compare with A: either another result folder (ratios are then B / A), or a "
        "measurement in Caliper's report.html or table, or in a Fabric peer's log (see "
        "doc/compare.rst)",
    )
    compare.add_argument(
        "--quantity",
        metavar="NAME",
        action="append",
        default=[],
        help="show this quantity of summary.csv, or all quantities whose names end in NAME, such "
        "as cpu (default: latencies, throughput, losses and success rates); with a measurement, a "
        "quantity such as avg_latency or commit",
    )
    compare.add_argument(
        "--statistic",
        metavar="NAME",
        action="append",
        default=[],
        help="statistic to show: mean, p50, p95, p99 or max (default: mean, and for latencies also "
        "p95)",
    )
    compare.add_argument(
        "--out",
        metavar="DIR",
        type=to_path,
        help="folder for comparison.csv, .png and .html (default: results/A-vs-B)",
    )
    add_json(compare)
    compare.set_defaults(command=with_json(execute))


def execute(options: argparse.Namespace, fields: dict[str, Any]) -> int:
    """Executes the command. @param fields gets those of --json @return the exit code"""
    from .._compare.comparison import compare
    from .._compare.measured import MeasuredComparison

    try:
        found = compare(options.a, options.b)
        found.print(options.quantity, options.statistic)
    except (ValueError, FileNotFoundError, PermissionError) as error:
        raise BadInput(one_line(error)) from None
    out = options.out or Path("results") / found.name
    try:
        table, plot = found.write(out, options.quantity, options.statistic)
        page = found.write_report(out, options.quantity, options.statistic)
    except OSError as error:
        raise unwritable(error, out) from None
    print(f"table:   {table}\nplot:    {plot}\nreport:  {page}")
    answer = found.answer(options.quantity, options.statistic)
    fields.update(
        question=answer.question,
        verdict=answer.verdict,
        answer=answer.said,
        a=str(options.a),
        b=str(options.b),
        notes=list(found.notes),
        results=str(out),
        differences={key: {"a": a, "b": b} for key, (a, b) in found.differences.items()},
        rows=found.select(options.quantity, options.statistic).to_dict("records"),
        trust={side: trust.to_dict() for side, trust in zip("ab", found.trust)},
    )
    if isinstance(found, MeasuredComparison):
        fields.update(simulated=str(found.a.folder), measured=str(found.path), point=found.point)
    fields.update(warnings=found.warnings if isinstance(found, MeasuredComparison) else [])
    return DONE
