# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The answer of a comparison, with which the terminal, the report and --json begin."""

from __future__ import annotations

import math
from typing import Any, Mapping, NamedTuple, Sequence

from .._base.points import short_names
from .._base.text import listed, noun
from .comparison_text import name_of, tell_ratio, tell_value

SIGNIFICANT = ("higher", "lower")
COUNTED = {
    "higher": "significantly higher in B",
    "lower": "significantly lower in B",
    "same": "equal",
    "unclear": "not significantly different",
    "untested": "different but untested",
    "only A": "only in A",
    "only B": "only in B",
}
LEADING = (
    "latency",
    "throughput",
    "capacity",
    "loss",
    "success",
    "delivery",
    "caught",
    "refused",
    "life",
)  # ends of names

Row = Mapping[str, Any]


class Answer(NamedTuple):
    """What some rows of a comparison's table say."""

    question: str
    verdict: str
    sentences: Sequence[str]

    @property
    def said(self) -> list[str]:
        """The verdict as a sentence, and the others."""
        return [f"{self.verdict.capitalize()}.", *self.sentences]


def of(
    a: str,
    b: str,
    rows: Sequence[Row],
    keys: Sequence[str],
    losses: Sequence[str] = (),
    marks: Sequence[str] = (),
) -> Answer:
    """Return the answer for some rows.

    @param a, b the names of the results
    @param keys that are swept
    @param losses the sentences about failures, which come first
    @param marks those about overload, which come last
    """
    sentences = list(losses)
    if losses and any(row["quantity"].endswith(".latency") for row in rows):
        sentences.append("Latencies cover only what succeeded.")
    sentences += [*_sentences(rows, keys), *marks]
    return Answer(f"How does {b} (B) differ from {a} (A)?", _verdict(rows), sentences)


def ranked(rows: Sequence[Row]) -> list[Row]:
    """The rows that have a ratio: significant differences first, and equal figures last. Within
    these, latency, throughput and loss come first and the balance's counts last, each by the
    distance of its ratio from 1.
    """

    def rank(row: Row) -> tuple[bool, bool, int, float]:
        name, distance = row["quantity"], _distance(row["ratio"])
        # One stray message makes an infinite ratio of a count.
        kind = (
            0
            if name.rpartition(".")[2] in LEADING
            else 3
            if name.startswith("balance.")
            else 2
            if math.isinf(distance)
            else 1
        )
        return row["verdict"] not in SIGNIFICANT, row["verdict"] == "same", kind, -distance

    return sorted((row for row in rows if not math.isnan(row["ratio"])), key=rank)


def _distance(ratio: float) -> float:
    """How far a ratio is from 1, the same for half as for twice."""
    return abs(math.log(ratio)) if ratio > 0 else math.inf


def place_of(row: Row, keys: Sequence[str]) -> str:
    return ", ".join(f"{name} {row[key]}" for key, name in short_names(keys).items())


def _verdict(rows: Sequence[Row]) -> str:
    verdicts = {row["verdict"] for row in rows}
    return (
        "significant difference"
        if verdicts & set(SIGNIFICANT)
        else "untested"
        if "untested" in verdicts
        else "no difference"
        if verdicts == {"same"}
        else "no significant difference"
    )


def _sentences(rows: Sequence[Row], keys: Sequence[str]) -> list[str]:
    """The difference that ranks first, and how many figures have each verdict."""
    counts = {
        words: count
        for verdict, words in COUNTED.items()
        if (count := sum(row["verdict"] == verdict for row in rows))
    }
    tally = f"Of {len(rows)} {noun(len(rows), 'figures')}, " + listed(
        [f"{count} {'is' if count == 1 else 'are'} {words}" for words, count in counts.items()]
    )
    tally += (
        ": a single run has no confidence interval."
        if COUNTED["untested"] == list(counts or [""])[-1]
        else "."
    )
    if not (order := ranked(rows)) or (row := order[0])["verdict"] == "same":
        return [tally]
    place = place_of(row, keys)
    interval = (
        ""
        if math.isnan(row["low"])
        else f", 95 % CI {tell_ratio(row['low'])} to {tell_ratio(row['high'])}"
    )
    largest = "largest significant" if row["verdict"] in SIGNIFICANT else "largest"
    return [
        f"The {largest} difference is in {name_of(row)}{place and f' with {place}'}: "
        f"{tell_value(row, 'b')} in B and {tell_value(row, 'a')} in A "
        f"(ratio {tell_ratio(row['ratio'])}{interval}).",
        tally,
    ]
