# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The properties of a scenario that its costs depend on, and where they leave the range that was
measured.

`accuracy.PROPERTIES` lists them. A property that is not known is left out.
"""

from __future__ import annotations

import re
from collections import defaultdict
from dataclasses import dataclass, field
from typing import Any, Iterable, Iterator, Mapping, NamedTuple

from .._base.frames import records
from .._base.text import human, listed, shortened
from .._store.accuracy import PROPERTIES
from .._subjects import blocks
from .._subjects.subject import Tables, once

# A value leaves the range if it is so many times the maximum, or so many times smaller than the
# minimum. Both are our choice: repeated real runs differ by less, and a smaller system rarely meets
# a cost that a larger one has hidden.
ABOVE, BELOW = 1.5, 4.0
WEIGHT_BELOW = 1.4  # as `Property.weight`
MOST_LETTERS = 40  # of a name or a list of words
OPERATIONS, READS, WRITES = "operations", "reads", "writes"  # a property, and its values
SPOKEN = {
    ("sharedHost", "true"): "a shared host",
    ("sharedHost", "false"): "separate hosts",
    ("privateData", "true"): "private data",
    ("privateData", "false"): "no private data",
    ("ordering", "etcdraft"): "Raft",
    (OPERATIONS, READS): "reads and range queries",
}
FLAGS = {"true": True, "false": False}
LEDGER = "Fabric"  # kinds of costs in profiles.csv and properties.csv
BROKER = "broker"
RATE_LIMIT = "rate limit"

Properties = dict[str, Any]


class Departure(NamedTuple):
    """A property of a scenario that is outside the measured range."""

    key: str
    text: str  # such as `16 organizations (measured: 2)`
    weight: float  # about how many times too large it is


@dataclass
class Conditions:
    """What the accuracy of one kind of costs depends on at one sweep point."""

    properties: Properties = field(default_factory=dict)  # a list for each that is a word
    scales: dict[str, float] = field(default_factory=dict)  # by scenario key
    excluded_rounds: set[str] = field(default_factory=set)


# By point, kind of costs, and the host if the costs are those of a host profile.
AllConditions = defaultdict[tuple[int, str, str], Conditions]


@once
def conditions_of(tables: Tables) -> AllConditions:
    """Return what properties.csv says, together with the load that the runs had."""
    found: AllConditions = defaultdict(Conditions)
    for row in records(tables.described("properties")):
        conditions = found[row["point"], row["kind"], row["host"]]
        name = row["property"]
        text = row["value"]
        if row["use"] == "scale":
            conditions.scales[name] = float(text)
        elif row["use"] == "excluded":
            conditions.excluded_rounds.add(text)
        elif PROPERTIES[name].unit is None:
            conditions.properties.setdefault(name, []).append(FLAGS.get(text, text))
        else:
            conditions.properties[name] = int(text) if text.isdecimal() else float(text)
    if "transactions" in tables:
        _add_ledger_loads(tables, found)
    _add_publishes(tables, found)
    return found


def of_ledger(tables: Tables, point: int = 1) -> Properties:
    """The properties of a point's ledger, with its load."""
    return conditions_of(tables)[point, LEDGER, ""].properties


def _add_ledger_loads(tables: Tables, found: AllConditions) -> None:
    """Add the kinds of operation, the means of the busiest reported round, and those of blocks."""
    rows = tables.transactions
    excluded = {label for conditions in found.values() for label in conditions.excluded_rounds}
    is_reported = ~rows["round"].isin(excluded)
    for name, kind in ((READS, "read"), (WRITES, "write")):
        for number in rows.loc[is_reported & (rows["kind"] == kind), "point"].unique():
            found[int(number), LEDGER, ""].properties.setdefault(OPERATIONS, []).append(name)
    rows = rows.loc[
        is_reported & (rows["kind"] == "write") & rows["committed_s"].notna(),
        ["point", "run", "round", "submit_s", "committed_s", "envelope_bytes"],
    ]
    if rows.empty:
        return
    rounds = rows.groupby(["point", "run", rows["round"].astype(str)])
    seconds = rounds["committed_s"].max() - rounds["submit_s"].min()
    rates = rounds.size() / tables.shares.get("transactions", 1.0) / seconds[seconds > 0]
    for name, values in (
        ("tps", rates),
        ("envelopeBytes", rounds["envelope_bytes"].mean()),
        (
            "transactionsPerBlock",
            blocks.of_workload(tables).groupby(["point", "run"])["transactions"].mean(),
        ),
    ):
        most: Mapping[Any, float] = values.dropna().groupby("point").max().to_dict()
        for point, value in most.items():
            found[int(point), LEDGER, ""].properties[name] = float(f"{value:.3g}")


def _add_publishes(tables: Tables, found: AllConditions) -> None:
    """Add the sizes and QoS levels of what programmed devices published."""
    rows = tables.publishes[["point", "bytes", "qos"]].dropna()
    for _, of_point in rows.groupby("point"):
        properties = found[int(of_point["point"].iloc[0]), BROKER, ""].properties
        largest = float(of_point["bytes"].max())
        properties["payloadBytes"] = max(properties.get("payloadBytes", 0), largest)
        levels = {str(int(level)) for level in of_point["qos"].unique()}
        properties["qos"] = sorted(levels.union(properties.get("qos", ())))


def join(runs: Iterable[Mapping[str, Any]]) -> dict[str, Any]:
    """The `range` of a profile that covers some runs.

    @param runs the properties of each run, or an earlier range
    """
    values: dict[str, list[Any]] = {}
    for properties in runs:
        for name, value in properties.items():
            values.setdefault(name, []).extend(_entries_of(value))
    found: dict[str, Any] = {}
    for name in filter(values.__contains__, PROPERTIES):
        if PROPERTIES[name].unit is None:
            by_text = {str(word).lower(): word for word in values[name]}
            found[name] = [word for _, word in sorted(by_text.items())]
        else:
            ends = [
                int(number) if number.is_integer() else number
                for number in sorted(map(float, values[name]))
            ]
            found[name] = ends[0] if ends[0] == ends[-1] else [ends[0], ends[-1]]
    return found


def departures(properties: Properties, measured: Mapping[str, Any]) -> Iterator[Departure]:
    """Where some properties leave a range. @param measured the range as `accuracy.read` gives it"""
    for name, known in measured.items():
        if name not in properties or name not in PROPERTIES:
            continue
        definition, value = PROPERTIES[name], properties[name]
        if definition.unit is None:
            allowed = {word.lower() for word in known}
            if others := [
                word for word in map(str, _entries_of(value)) if word.lower() not in allowed
            ]:
                yield Departure(
                    name,
                    f"{definition.phrase.format(spoken(name, others))} (measured: "
                    f"{spoken(name, known, 'or')})",
                    definition.weight,
                )
            continue
        least, most, actual = (max(number, definition.floor) for number in (*known, value))
        if actual >= ABOVE * most or actual * BELOW <= least:
            span = " to ".join(dict.fromkeys(_amount(end, definition.unit) for end in known))
            phrase = re.sub(
                r"^(1 .*?)s\b", r"\1", definition.phrase.format(_amount(value, definition.unit))
            )
            yield Departure(
                name,
                f"{phrase} (measured: {span})",
                actual / most if actual > most else WEIGHT_BELOW,
            )


def _entries_of(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [value]


def _amount(value: float, unit: str) -> str:
    if unit:
        return re.sub(r"\.0+ ", " ", human(value, unit))
    return f"{value:,.0f}" if value >= 10 else f"{value:.2g}"


def spoken(name: str, words: Iterable[str], last: str = "and") -> str:
    """Return some values of a property as a sentence has them."""
    return shortened(
        listed([SPOKEN.get((name, word.lower()), word) for word in words], last), MOST_LETTERS
    )
