# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A comparison in the terminal."""

from __future__ import annotations

import contextlib
import math
from typing import Any, Mapping, Sequence

import pandas as pd
import yaml

from .._base import definitions
from .._base.points import short_labels, short_names
from .._base.text import over, percent, print_table, rounded, shortened
from .._evaluation.value import NEVER_ENDED
from .._figures.units import human

MOST_NAMES = 3  # of quantities in an error
MOST_DIFFERENCES = 12  # of the scenarios, that are printed
MOST_ROWS = 200
LONGEST = 60  # letters of a scenario's value
CLOSE = 0.01  # distance from 1 within which a ratio has a further digit


def some(names: pd.Series) -> str:
    """`a, b, c …`: the first of some names, each once."""
    found = list(names.unique())
    text = ", ".join(found[:MOST_NAMES])
    if len(found) > MOST_NAMES:
        text += " …"
    return text or "none"


def tell_apart(values: Sequence[str]) -> list[str]:
    """Return a key's values in A and B, or their labels if the part that differs is too far in."""
    if values[0][: LONGEST - 1] == values[1][: LONGEST - 1]:
        with contextlib.suppress(yaml.YAMLError):  # a value may have a remark after it
            labels = short_labels(values)
            values = [labels[value] for value in values]
    return [shortened(value, LONGEST) for value in values]


def print_differences(differences: Mapping[str, tuple[str, str]], notes: Sequence[str]) -> None:
    """Prints a line for each key that the scenarios say otherwise, and for each note."""
    for key, values in list(differences.items())[:MOST_DIFFERENCES]:
        first, second = tell_apart(values)
        print(f"  {key}: {first} in A, {second} in B")
    if len(differences) > MOST_DIFFERENCES:
        print(f"  and {len(differences) - MOST_DIFFERENCES} more differences between the scenarios")
    for note in notes:
        print(f"  {note}")


def name_of(row: Mapping[str, Any]) -> str:
    """`pubcheck.latency p95`; a mean goes by the name of its quantity."""
    return (
        str(row["quantity"])
        if row["statistic"] == "mean"
        else f"{row['quantity']} {row['statistic']}"
    )


def table_of(rows: pd.DataFrame, keys: Sequence[str]) -> tuple[list[str], list[list[str]]]:
    """The head and the cells of some rows of a comparison's table. @param keys that are swept"""
    cells = [
        [
            *(row[key] for key in keys),
            name_of(row),
            tell_value(row, "a"),
            tell_value(row, "b"),
            tell_ratio(row["ratio"]),
            ""
            if math.isnan(row["low"])
            else f"{tell_ratio(row['low'])} to {tell_ratio(row['high'])}",
            row["verdict"],
        ]
        for row in rows.to_dict("records")
    ]
    return [*short_names(keys).values(), "quantity", "A", "B", "B / A", "interval", "B is"], cells


def print_rows(rows: pd.DataFrame, keys: Sequence[str]) -> None:
    """Prints some rows of a comparison's table. @param keys that are swept"""
    print_table(
        "B compared with A: means unless a statistic is named, "
        "and the 95 % confidence interval of B / A",
        *table_of(rows.head(MOST_ROWS), keys),
        texts=("quantity", "B is"),
    )
    if len(rows) > MOST_ROWS:
        print(f"and {len(rows) - MOST_ROWS} more rows: select a quantity or a statistic")
    if ((rows["verdict"] == "unclear") & ((rows["low"] > 1) | (rows["high"] < 1))).any():
        print("unclear: among so many rows, an interval can miss 1 by chance (Holm's correction).")


def tell_value(row: Mapping[str, Any], side: str) -> str:
    """The value of one side, `a` or `b`, with its unit."""
    if math.isinf(row[side]):
        return NEVER_ENDED if row["unit"] == "s" else human(row[side], row["unit"])
    if side.upper() in row.get("lower_bound", "").split():
        return over(human(row[side], row["unit"]))
    declared = [definition for _, definition in definitions.ending_with(row["quantity"])]
    is_share = (
        row["unit"] == "1" and 0 <= row[side] <= 1 and any(found.is_share for found in declared)
    )
    return percent(row[side]) if is_share else human(row[side], row["unit"])


def tell_ratio(value: float) -> str:
    """A ratio, or an end of its interval."""
    if math.isinf(value):
        return "∞" if value > 0 else "-∞"
    if 0 < abs(value - 1) < CLOSE:
        return f"{value:.3f}"
    return f"{value:.2f}" if 0.1 <= abs(value) < 10 else rounded(value, 2 if abs(value) < 1 else 3)
