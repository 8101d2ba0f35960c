# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What `answer` and `require` can name: the general quantities, and the rows of summary.csv.

The rows are read from the docstring of _results/summary.py, which is their only description. That
module is not imported, because it loads pandas.
"""

from __future__ import annotations

import ast
import re
from functools import cache
from pathlib import Path
from typing import Iterator, NamedTuple

from .._base.described import TABLES
from .._results import conditions

EVENT_COUNT = f"NAME {conditions.OF_EVENTS}"
ONLY_IN_ANSWER = (conditions.STAGE, conditions.CAUSE, conditions.ATTACKS)
MEANINGS = {  # as in doc/results.rst and doc/limits.rst
    "latency": (
        "the mean (default), median, max or a percentile of the latency of successful operations"
    ),
    "loss": (
        "the failure rate; for MQTT, the share of messages that failed to reach their subscribers"
    ),
    "success": "the success rate, which is 1 minus the failure rate",
    "throughput": (
        "successes per second after the warm-up (the first fifth of the traffic); for a round of a "
        "workload, Caliper's throughput, which counts failed transactions too and has no warm-up; "
        "in a condition, only successes after the warm-up count, even for a workload round"
    ),
    **dict.fromkeys(
        conditions.USED, "the utilization of the busiest node, among all nodes or those of one role"
    ),
    "memory": "the peak memory of any node",
    conditions.BATTERY: "the shortest (default) or mean battery life of the nodes",
    EVENT_COUNT: "how many events of that name a run has",
    conditions.STAGE: "the stage with the largest mean share of the latency",
    conditions.CAUSE: "the most frequent cause of failures",
    conditions.ATTACKS: (
        "which of replay, sybil, flood and revoked-certificate the broker or a device accepted at "
        "least once, and tampered-send if a device sent with a wrong key"
    ),
}
PARTS = (
    "keygen",
    "crypto",
    "device",
    "broker",
    "network",
)  # of an operation's latency; its columns describe them

NAME = r"[\w<>.-]*[\w>]"
WITH_UNIT = re.compile(rf"((?:{NAME}(?:, | and ))*{NAME})(?: and its parts)? \[(\S+?)\]")


class Row(NamedTuple):
    """A row of summary.csv."""

    name: str  # in which <label>, <role> and the like stand for names of the scenario
    unit: str
    meaning: str
    family: str  # what it and its neighbors are about

    def matches(self, name: str) -> bool:
        """Whether it describes the row with this name in lower case."""
        return re.fullmatch(re.sub(r"<\w+>", "[^.]+", re.escape(self.name)), name) is not None


@cache
def rows() -> list[Row]:
    """Each paragraph `Rows of …:` is followed by a list, whose items give names with their units in
    brackets.
    """
    source = Path(conditions.__file__).with_name("summary.py").read_text(encoding="utf-8")
    paragraphs = (ast.get_docstring(ast.parse(source)) or "").split("\n\n")
    found: dict[str, Row] = {}
    for heading, items in zip(paragraphs, paragraphs[1:]):
        if not items.startswith("- "):
            continue
        family = " ".join(heading.replace("`", "").split()).removesuffix(":") + "."
        prefix = "".join(re.findall(r"(<\w+>\.)<quantity>", family)[:1])
        for item in re.split(r"(?m)^- ", items)[1:]:
            item = " ".join(item.split())
            endings = [
                (items.split()[1] + ending, "") for ending in re.findall(r" (\.[a-z]+)", item)
            ]  # of the first
            for name, unit in (*_names(item, prefix), *endings):
                found.setdefault(
                    name, Row(name, unit, item.replace("`", "").rstrip(";.") + ".", family)
                )
    columns = TABLES["operations"]["columns"]
    for part in PARTS:
        name = f"<operation>.{part}"
        found[name] = Row(
            name,
            "s",
            columns[f"{part}_s"][2],
            "A stage of the latency of a key verification operation.",
        )
    return [row for name, row in found.items() if not re.fullmatch(r"(<\w+>\.?)+", name)]


def _names(item: str, prefix: str) -> Iterator[tuple[str, str]]:
    """The rows that an item names, with their units. Its stages, in backquotes or after a colon,
    have the first's.
    """
    named = [
        (name, unit)
        for names, unit in WITH_UNIT.findall(item)
        for name in re.split(", | and ", names)
    ]
    named = [(prefix + name, unit) for name, unit in named if prefix or "." in name[1:]]
    yield from named
    for first, unit in named[:1]:
        steps = re.sub(r"\(.*?\)", "", item.partition("add up to it:")[2])
        for stage in [
            *re.findall(r"`(\w+)`", item),
            *re.findall(r"[\w-]+", steps.replace(" and ", " ")),
        ]:
            yield f"{first.rpartition('.')[0]}.{stage}", unit


def rows_for(name: str) -> list[Row]:
    """Describe a row of a result, such as `create.latency` or `reconnect.publisher.wait`."""
    steps = name.lower().split(".")
    wider = [steps]
    if (
        len(steps) > 2
    ):  # without the role or the unit of work before the last step, or without a cause at the end
        wider += [[*steps[:-2], steps[-1]], *(steps[:end] for end in range(len(steps) - 1, 1, -1))]
    names = [".".join(kept_steps) for kept_steps in wider]
    for is_literal, candidates in ((True, names), (False, names[:1])):
        for candidate in candidates:
            found = [
                row
                for row in rows()
                if row.name.startswith("<") != is_literal and row.matches(candidate)
            ]
            if steps[0] == "devices":  # the round of their transactions
                found = [row for row in found if row.name.startswith("<label>")]
            if found:
                return found
    return []


def terms(text: str) -> list[conditions.Term]:
    """What an entry of `answer`, or a condition, names; nothing if the text is neither."""
    try:
        if conditions.CLAUSE.fullmatch(text):
            return [
                conditions.Term(clause.text, clause.statistic, clause.subject, clause.quantity)
                for clause in conditions.parse(text)
            ]
        return [conditions.parse_term(text)]
    except ValueError:
        return []
