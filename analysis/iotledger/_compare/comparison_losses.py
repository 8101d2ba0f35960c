# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a comparison says about failures, before any latency or throughput."""

from __future__ import annotations

import math
from typing import Sequence

from .._base.definitions import LOSS
from .._base.points import short_labels, short_names
from .._base.text import amount
from .._results import conditions
from .._results.evaluator import Evaluator
from .._results.value import Metric
from .pairing import Pair


def tell(a: Evaluator, b: Evaluator, pairs: Sequence[Pair]) -> list[str]:
    """Return a sentence about the failure rate that differs most, and any advice about it.

    There is none if nothing fails.
    """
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
                found.append((difference, second or 0.0, label, flow, pair, first, second))
    if not found:
        return []
    _, _, label, flow, pair, first, second = max(found, key=lambda entry: entry[:2])
    place = ", ".join(
        f"{name} {short_labels(other.values[key] for other in pairs)[pair.values[key]]}"
        for key, name in short_names(list(pair.values)).items()
    )
    in_b, in_a = (
        "not measured" if share is None else amount(share, "1", is_share=True)
        for share in (second, first)
    )
    shares = f"{in_b} in both" if in_a == in_b else f"{in_b} in B and {in_a} in A"
    sentences = [f"The {label}{place and f' with {place}'} is {shares}."]
    for letter, metrics, point in (("A", of_a, pair.a), ("B", of_b, pair.b)):
        if flow in metrics and (advice := metrics[flow].evaluate(point, None).advice):
            sentences.append(f"{advice} ({letter}).")
    return sentences


def _loss(metric: Metric | None, point: int) -> float | None:
    """Return a failure rate, or None if the result does not have it at a point."""
    number = metric.evaluate(point, None).number if metric else math.nan
    return None if math.isnan(number) else number
