# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""summary.csv: the statistics of every quantity at every point of a sweep. doc/quantities.rst defines them."""

from __future__ import annotations

from pathlib import Path
from typing import IO

import pandas as pd

from .._base import files
from .._base.interrupts import undisguised
from .._base.points import cells
from .._base.quantities import COLUMNS
from .._subjects.tables import Tables
from . import samples


def summarise(tables: Tables) -> pd.DataFrame:
    """The summary of a sweep's tables."""
    swept = cells(tables.points)
    rows = [{"point": point, **swept[point], "quantity": row.name_at(point), "unit": row.unit,
             **row.samples[point].statistics} for point, row in samples.of(tables).listed]
    summary = pd.DataFrame(rows, columns=["point", *swept[tables.points[0].number], "quantity", "unit", *COLUMNS])
    return summary if rows else summary.astype(dict.fromkeys(COLUMNS, float))


def of_runs(tables: Tables) -> pd.DataFrame:
    """The same statistics of each run by itself: a row for each point, run and quantity that has values."""
    rows = [{"point": point, "run": run, "quantity": row.name, "unit": row.unit, **sample.statistics}
            for point, row in samples.of(tables).listed for run, sample in row.samples[point].by_run.items()]
    return pd.DataFrame(rows, columns=["point", "run", "quantity", "unit", *COLUMNS])


def write(summary: pd.DataFrame, path: Path | IO[str]) -> None:
    """Writes summary.csv, numbers to ten digits."""
    text = summary.to_csv(index=False, float_format="%.10g", lineterminator="\n")
    if isinstance(path, Path):
        files.write_bytes(path, text.encode())
    else:
        path.write(text)


@undisguised()
def read(tables: Tables) -> pd.DataFrame:
    """Reads the summary.csv beside some tables."""
    return pd.read_csv(tables.folder / "summary.csv", dtype=dict.fromkeys((*tables.keys, "quantity", "unit"), str),
                       keep_default_na=False, na_values={column: [""] for column in COLUMNS})
