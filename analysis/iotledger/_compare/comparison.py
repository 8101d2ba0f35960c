# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`compare`, which compares a result with another result or with a measurement."""

from __future__ import annotations

import os
from pathlib import Path

from .._results.result import Result
from .two_results import Comparison

__all__ = ["Comparison", "compare"]

FILE_SUFFIXES = (".html", ".htm", ".log", ".gz", ".txt", ".md", ".csv", ".tsv", ".json")


def compare(a: Result | str | os.PathLike[str], b: Result | str | os.PathLike[str]) -> Comparison:
    """Compares two results, given as `Result` objects or folders. Ratios are b / a.

        found = il.compare("results/tcp", "results/tls")
        found.print()
        found.plot("latency", "p95").savefig("tls.pdf")

    One of the two may instead be the path of a Caliper report or of a peer's log, from a real
    network. The table then has the measured and the simulated values, and the errors:

        il.compare("results/mine", "report.html").print()

    Raises FileNotFoundError if a folder has no finished result, and ValueError if a result is
    damaged, if a file cannot be read, or if the two have no point or no quantity in common.
    """
    if files := [side for side in (a, b) if not isinstance(side, Result) and _is_file(Path(side))]:
        from .measured import MeasuredComparison  # two results do not need its readers and plots

        if len(files) > 1:
            raise ValueError(
                f"expected the folder of a result and a measured file, got two files: {a} and {b}"
            )
        result = b if files[0] is a else a
        return MeasuredComparison(
            result if isinstance(result, Result) else Result(result), files[0]
        )
    first, second = (side if isinstance(side, Result) else Result(side) for side in (a, b))
    return Comparison(first, first if first.folder.samefile(second.folder) else second)


def _is_file(path: Path) -> bool:
    """Whether a path means a file or a pipe rather than the folder of a result, even if it does not
    exist.
    """
    return not path.is_dir() if path.exists() else path.suffix in FILE_SUFFIXES
