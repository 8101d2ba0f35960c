# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether the tables of `results.ledgerContents` agree with the transactions."""

from __future__ import annotations

import csv
from pathlib import Path
from typing import Iterator

CALL = ("round", "id", "client", "channel", "code")  # in responses.csv and transactions.csv


def find_faults(folder: Path) -> Iterator[str]:
    """A line for each disagreement. A table may be missing, by the key or by its limit."""
    if not (folder / "responses.csv").is_file():
        return
    responses, transactions = _read(folder, "responses"), _read(folder, "transactions")
    calls = [[[row[name] for name in CALL] for row in rows] for rows in (responses, transactions)]
    if calls[0] != calls[1]:
        yield "responses.csv: not the calls of transactions.csv"
    queries = {row["transaction"] for row in responses if row["code"] == "OK"}
    conflicts = {row["transaction"] for row in responses if row["code"].endswith("_READ_CONFLICT")}
    for table in ("state", "chaincode_events"):
        if {row["transaction"] for row in _read(folder, table)} & (queries | conflicts):
            yield f"{table}.csv: has a row of a query or of an invalid transaction"


def _read(folder: Path, table: str) -> list[dict[str, str]]:
    path = folder / f"{table}.csv"
    if not path.is_file():
        return []
    with path.open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))
