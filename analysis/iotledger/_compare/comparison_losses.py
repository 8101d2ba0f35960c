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
from .pairing import Pair


def tell(a: Evaluator, b: Evaluator, pairs: Sequence[Pair]) -> list[str]:
    """Return a sentence about the failure rate that differs most; none if nothing fails."""
    term = conditions.parse_term(LOSS)
    of_b = {(metric.operations, metric.subject): metric for metric in b.find(term)}
    found = []
    for metric in a.find(term):
        other = of_b.get((metric.operations, metric.subject))
        if other is None:
            continue
        for pair in pairs:
            first, second = (
                metric.evaluate(pair.a, None).number,
                other.evaluate(pair.b, None).number,
            )
            if not math.isnan(first + second) and first + second > 0:
                found.append((abs(second - first), second, first, metric.label, pair))
    if not found:
        return []
    _, second, first, label, pair = max(found, key=lambda entry: entry[:2])
    place = ", ".join(
        f"{name} {short_labels(other.values[key] for other in pairs)[pair.values[key]]}"
        for key, name in short_names(list(pair.values)).items()
    )
    in_b, in_a = (amount(share, "1", is_share=True) for share in (second, first))
    shares = f"{in_b} in both" if in_a == in_b else f"{in_b} in B and {in_a} in A"
    return [f"The {label}{place and f' with {place}'} is {shares}."]
