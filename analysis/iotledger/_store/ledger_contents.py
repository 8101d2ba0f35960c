# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The tables of `results.ledgerContents`, with the bytes that the chaincodes wrote.

helper/fabric/cell-spelling.h says how the files escape those bytes.
"""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any, Callable, Mapping

import numpy as np
import pandas as pd

from . import columns

KEY = "results.ledgerContents"
LIMIT_KEY = "results.ledgerContentsLimit"
ESCAPE = re.compile(rb"\\x([0-9a-f]{2})")


def check_complete(folder: Path, name: str, manifest: Mapping[str, Any]) -> None:
    """Raise FileNotFoundError, with the key to set, unless every run has written the table."""
    for warning in manifest.get("diagnostics", ()):
        if (warning["code"], warning["key"], warning["value"]) == ("large-table", LIMIT_KEY, name):
            where = "in at least one run, " if len(manifest.get("runs", ())) > 1 else ""
            raise FileNotFoundError(
                f"{folder}: {LIMIT_KEY}: {where}{warning['reason']}; {warning['hint']}"
            )
    if not {f"{name}.csv", f"{name}.parquet"} & set(manifest["files"]):
        raise FileNotFoundError(
            f"{folder}: this result has no {name}.csv; run a Fabric scenario with {KEY}: true"
        )


def restore(rows: pd.DataFrame, name: str) -> pd.DataFrame:
    """Return the rows of a table without escapes, and with an empty string for no text."""
    restored: dict[str, Any] = {column: rows[column].to_numpy() for column in rows.columns}
    for column in columns.described_texts(name):
        read = READERS.get(column, str)
        cells = (read(cell if isinstance(cell, str) else "") for cell in restored[column])
        restored[column] = np.fromiter(cells, object, len(rows))
    if "key" in restored:
        restored["key"] = _categorize(restored["key"].tolist())
    return pd.DataFrame(restored, rows.index)


def _categorize(keys: list[str | bytes]) -> pd.Categorical:
    """Return the keys as categories, in the order of their bytes.

    In `groupby`, `unique` and `drop_duplicates`, pandas compares plain strings only up to their
    first NUL. It would take all composite keys for the same key.
    """
    names = sorted(set(keys), key=lambda key: key.encode() if isinstance(key, str) else key)
    codes = {name: code for code, name in enumerate(names)}
    return pd.Categorical.from_codes([codes[key] for key in keys], pd.Index(names, dtype=object))


def _read_text(cell: str) -> str | bytes:
    """Return what a cell stands for: as a string, or as bytes if it is not UTF-8."""
    if "\\" not in cell:
        return cell
    data = ESCAPE.sub(lambda escape: bytes([int(escape[1], 16)]), cell.encode())
    try:
        return data.decode()
    except UnicodeDecodeError:
        return data


def _read_data(cell: str) -> str | bytes:
    """Return the same, but as bytes also if it contains NUL, which marks binary data."""
    text = _read_text(cell)
    return text.encode() if isinstance(text, str) and "\0" in text else text


def _read_list(cell: str) -> tuple[str | bytes, ...]:
    return tuple(_read_data(item) for item in json.loads(cell))


READERS: dict[str, Callable[[str], Any]] = {  # of the columns that are escaped
    **dict.fromkeys(
        ("chaincode", "function", "key", "object_type", "policy", "event", "error"), _read_text
    ),
    **dict.fromkeys(("value", "payload"), _read_data),
    **dict.fromkeys(("arguments", "attributes"), _read_list),
}
