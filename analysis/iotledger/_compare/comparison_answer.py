# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The answer of a comparison: its verdict for programs, and its opening for readers."""

from __future__ import annotations

import math
from typing import Any, Callable, Mapping, NamedTuple, Sequence

from .._base.points import short_names
from .._base.text import digits, listed, noun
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
MULTIPLE = 2.0  # the ratio from which a factor reads better than a percentage
FEWEST_RUNS = 5  # that are suggested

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
    sentences = [*qualify_losses(losses, rows), *_sentences(rows, keys), *marks]
    return Answer(f"How does {b} (B) differ from {a} (A)?", _verdict(rows), sentences)


def qualify_losses(losses: Sequence[str], rows: Sequence[Row]) -> list[str]:
    """Return the sentences about failures, with what these mean for the latencies of some rows."""
    if losses and any(row["quantity"].endswith(".latency") for row in rows):
        return [*losses, "Latencies cover only what succeeded."]
    return list(losses)


def write_opening(
    rows: Sequence[Row], keys: Sequence[str], count_runs: Callable[[Row], int]
) -> list[str]:
    """Return the size of the largest difference, and then whether it is certain.

    @param count_runs gives the repetitions behind a row, of the side that has fewer
    """
    different = [row for row in ranked(rows) if row["verdict"] != "same"]
    if not different:
        return [_count_verdicts(rows)]
    largest = min(different, key=_rank_size)
    opening = f"In B, {_describe_difference(largest, keys)}."
    if largest["verdict"] in SIGNIFICANT:
        return [opening, "This largest difference is statistically significant."]
    sentences = [opening, _describe_doubt(largest, count_runs(largest))]
    if different[0]["verdict"] in SIGNIFICANT:
        sentences.append(f"It is significant that {_describe_difference(different[0], keys)}.")
    return sentences


def _describe_difference(row: Row, keys: Sequence[str]) -> str:
    """Return a clause such as `latency is 34 % higher (95 % CI +4 % to +71 %): 712 ms, …`."""
    place, ratio = place_of(row, keys), row["ratio"]
    size = "higher" if row["b"] > row["a"] else "lower"
    ends = [tell_ratio(row["low"]), tell_ratio(row["high"])]
    if 1 / MULTIPLE < ratio < MULTIPLE:
        size = f"{_format_percent(abs(ratio - 1))} {size}"
        ends = [_format_change(row["low"]), _format_change(row["high"])]
    elif 0 < ratio < math.inf:
        size = f"{tell_ratio(ratio)} times as high"
    if 0 < ratio < math.inf and not math.isnan(row["low"]):
        size += f" (95 % CI {' to '.join(ends)})"
    return (
        f"{name_of(row)}{place and f' with {place}'} is {size}: "
        f"{tell_value(row, 'b')}, against {tell_value(row, 'a')} in A"
    )


def _format_percent(share: float) -> str:
    return f"{digits(100 * share, most=2)} %"


def _format_change(ratio: float) -> str:
    if not math.isfinite(ratio):
        return tell_ratio(ratio)
    return f"{'+' if ratio > 1 else ''}{_format_percent(ratio - 1)}"


def _describe_doubt(row: Row, runs: int) -> str:
    """Return why a difference is not certain, and how to decide it."""
    subject = "This largest difference"
    remedy = f"Run both with --set sweep.repetitions={max(2 * runs, FEWEST_RUNS)}."
    if runs < 2:
        return f"{subject} is untested, as a single run has no confidence interval. {remedy}"
    if math.isnan(row["low"]):
        return f"{subject} is untested, as a run has no finite value."
    text = f"{subject} is not certain: {runs} repetitions do not decide it"
    if row["low"] > 1 or row["high"] < 1:
        text += ", as one of several intervals can miss by chance"
    return f"{text}. {remedy}"


def ranked(rows: Sequence[Row]) -> list[Row]:
    """The rows that have a ratio: significant differences first, and equal figures last. Within
    these, latency, throughput and loss come first and the balance's counts last, each by the
    distance of its ratio from 1.
    """

    def rank(row: Row) -> tuple[bool, bool, int, float]:
        return row["verdict"] not in SIGNIFICANT, row["verdict"] == "same", *_rank_size(row)

    return sorted((row for row in rows if not math.isnan(row["ratio"])), key=rank)


def _rank_size(row: Row) -> tuple[int, float]:
    name, distance = row["quantity"], _distance(row["ratio"])
    if name.rpartition(".")[2] in LEADING:
        return 0, -distance
    if name.startswith("balance."):  # one stray message makes an infinite ratio of a count
        return 3, -distance
    return 2 if math.isinf(distance) else 1, -distance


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


def _count_verdicts(rows: Sequence[Row]) -> str:
    """Return a sentence on how many figures have each verdict."""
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
    return tally


def _sentences(rows: Sequence[Row], keys: Sequence[str]) -> list[str]:
    """The difference that ranks first, and how many figures have each verdict."""
    tally = _count_verdicts(rows)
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
