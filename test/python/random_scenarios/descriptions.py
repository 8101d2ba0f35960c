# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether the tables of a run are as their sections describe them."""

from __future__ import annotations

import csv
import re
from pathlib import Path
from typing import Iterator

from iotledger import _core
from iotledger._base.described import TABLES

CELLS = {"integer": re.compile(r"\d*"), "real": re.compile(r"(-?\d+(\.\d+)?(e[-+]\d+)?)?")}
FIELDS = list(TABLES["events"]["columns"])[list(TABLES["events"]["columns"]).index("detail") + 1 :]


def find_faults(folder: Path) -> Iterator[str]:
    """A line for each header, column and event that differs from its description."""
    for path in sorted(folder.glob("*.csv")):
        with open(path, encoding="utf-8", newline="") as file:
            header, *rows = csv.reader(file)
        columns = TABLES[path.stem]["columns"]
        if (header[: len(columns)] if path.stem == "devices" else header) != list(columns):
            yield f"{path.name}: not the described columns: {header}"
        elif any(len(row) != len(header) for row in rows):
            yield f"{path.name}: a row has not a cell for each column"
        else:
            for (name, (kind, _, _)), cells in zip(columns.items(), zip(*rows)):
                if kind not in CELLS:
                    continue
                wrong = [cell for cell in cells if not CELLS[kind].fullmatch(cell)]
                if wrong:
                    yield f"{path.name}: not of the described type: {name} is {wrong[0]}"
            if path.stem == "events":
                yield from _check_events([dict(zip(header, row)) for row in rows])


def _check_events(rows: list[dict[str, str]]) -> Iterator[str]:
    """An event fills the fields that a section lists for it: all but those of which it says when
    they are empty.
    """
    listed = _core.events()
    for name, filled in sorted(
        {(row["event"], tuple(field for field in FIELDS if row[field])) for row in rows}
    ):
        kinds = [event["fields"] for event in listed if event["name"] == name]
        if not any(
            {field for field in fields if "Empty" not in fields[field]}
            <= set(filled)
            <= set(fields)
            for fields in kinds
        ):
            yield f"events.csv: no section lists this event with these fields: {name} {filled}"
