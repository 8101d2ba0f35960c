# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a comparison says about failures and overload, before any latency or throughput."""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Sequence

from .._base.definitions import LOSS
from .._base.points import short_labels, short_names
from .._base.text import amount
from .._evaluation import conditions
from .._evaluation.evaluator import Evaluator
from .._evaluation.value import Metric
from .._judging.overload import find_overload
from .._subjects.tables import Tables
from .._wording import answer_marks
from .._wording.answer_sentences import Places
from .pairing import Pair


@dataclass(frozen=True)
class Losses:
    """What a comparison says about the failure rate that differs most."""

    sentences: Sequence[str] = ()  # none if nothing fails
    are_different: bool = False


def compare(a: Evaluator, b: Evaluator, pairs: Sequence[Pair]) -> Losses:
    """Return the sentence about the failure rate that differs most."""
    term = conditions.parse_term(LOSS)
    of_a, of_b = (
        {(metric.operations, metric.subject): metric for metric in side.find(term)}
        for side in (a, b)
    )
    found = []
    for flow, metric in {**of_b, **of_a}.items():
        is_in_both = flow in of_a and flow in of_b
        label = metric.label if is_in_both else f"{metric.measure} of {metric.subject}"
        for pair in pairs:
            first, second = _loss(of_a.get(flow), pair.a), _loss(of_b.get(flow), pair.b)
            if first or second:
                difference = abs((second or 0.0) - (first or 0.0))
                found.append((difference, second or 0.0, label, pair, first, second))
    if not found:
        return Losses()
    _, _, label, pair, first, second = max(found, key=lambda entry: entry[:2])
    place = ", ".join(
        f"{name} {short_labels(other.values[key] for other in pairs)[pair.values[key]]}"
        for key, name in short_names(list(pair.values)).items()
    )
    in_b, in_a = (
        "not measured" if share is None else amount(share, "1", is_share=True)
        for share in (second, first)
    )
    shares = f"{in_b} in both" if in_a == in_b else f"{in_b} in B and {in_a} in A"
    return Losses([f"The {label}{place and f' with {place}'} is {shares}."], in_a != in_b)


def tell_lengths(a: Tables, b: Tables, pairs: Sequence[Pair]) -> list[str]:
    """Return a sentence about the first pair whose runs `precision` has lengthened differently."""
    stretches = [{point.number: point.stretch for point in tables.points} for tables in (a, b)]
    for pair in pairs:
        if stretches[0][pair.a] != stretches[1][pair.b]:
            runs_a, runs_b = answer_marks.tell_runs(a, pair.a), answer_marks.tell_runs(b, pair.b)
            place = Places(a).one(pair.a)
            return [
                f"The length of the runs may explain a difference{place and f' with {place}'}: "
                f"A has {runs_a}, and B has {runs_b}."
            ]
    return []


def tell_overloads(a: Tables, b: Tables, pairs: Sequence[Pair]) -> list[str]:
    """Return sentences about the points of each result whose figures would not last."""
    sentences = []
    sides = (("A", a, [pair.a for pair in pairs]), ("B", b, [pair.b for pair in pairs]))
    for letter, tables, points in sides:
        texts = {
            point: text for point in points if (text := answer_marks.tell_overload(tables, point))
        }
        overloaded = [point for point in texts if find_overload(tables, point)]
        if len(overloaded) > 1:  # each has another reason
            texts.update(dict.fromkeys(overloaded, "The design is overloaded"))
        for text, alike in answer_marks.group_by_text(texts).items():
            where = answer_marks.name_points(alike, tables, Places(tables))
            sentences.append(f"{text} ({letter}{where and f' {where}'}).")
    return sentences


def _loss(metric: Metric | None, point: int) -> float | None:
    """Return a failure rate, or None if the result does not have it at a point."""
    number = metric.evaluate(point, None).number if metric else math.nan
    return None if math.isnan(number) else number
