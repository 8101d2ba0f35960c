# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What shows an overload, and the note on a throughput below its offered rate without one."""

from __future__ import annotations

import math
from typing import Sequence

from .._base.text import digits, percent
from .._evaluation.answer_figures import Figure
from .._evaluation.value import NOTABLE
from .._judging.overload import Overload, find_overload, keeps_up
from .._subjects import flows
from .._subjects.tables import Tables
from .answer_sentences import as_sentence
from .regions import Regions

MULTIPLE = 2.0  # the excess from which a factor reads better than a percentage


def describe(overload: Overload) -> str:
    """Return where an overload shows, and how much more was offered than served."""
    if overload.is_of_clients or not math.isfinite(overload.excess):
        return overload.reason
    return f"{overload.reason}, as {_describe_excess(overload.excess)}"


def describe_worst(overloads: Sequence[Overload]) -> str:
    """Return the highest excess of some points, as the end of a clause about them."""
    known = [overload.excess for overload in overloads if math.isfinite(overload.excess)]
    if not known or len(known) < len(overloads):
        return ""
    return f" ({'up to ' if len(known) > 1 else ''}{_describe_excess(max(known))})"


def _describe_excess(excess: float) -> str:
    if excess < MULTIPLE:
        return f"{percent(excess)} more is offered than served"
    return f"{digits(1 + excess)} times as much is offered as served"


def write_notes(tables: Tables, figures: Sequence[Figure], regions: Regions) -> list[str]:
    """Return a note if a throughput falls short of the offered rate where its flow is served."""
    for flow in flows.of(tables):
        shown = [figure for figure in figures if figure.subject == flow.spoken]
        shortfalls = {point: _find_shortfall(shown, point) for point in tables.runs}
        short = {point for point, ratio in shortfalls.items() if ratio * (1 - NOTABLE) > 1}
        if not short:
            continue
        served = [
            point for point in tables.runs if keeps_up(tables, flow, point, shortfalls[point])
        ]
        if short.isdisjoint(served):
            continue
        subject = "ledger" if flow.activity.name == "transactions" else "system"
        claim = f"the {subject} keeps up"
        if len({figure.subject for figure in figures if figure.counted}) > 1:
            claim += f" with {flow.spoken}"
        others = set(tables.runs).difference(served)
        if others and all(find_overload(tables, point) for point in others):
            claim += " wherever it is not overloaded"
        elif len(tables.points) > 1:
            claim = f"{regions.where(served)}, {claim}"
        return [as_sentence(f"{claim}; its throughput is lower only because the run is short")]
    return []


def _find_shortfall(figures: Sequence[Figure], point: int) -> float:
    """Return the highest ratio of the offered rate to a throughput; 1 if there is none."""
    ratios = [1.0]
    for figure in figures:
        if (offered := figure.offered(point)) and figure.values[point] > 0:
            ratios.append(offered / figure.values[point])
    return max(ratios)
