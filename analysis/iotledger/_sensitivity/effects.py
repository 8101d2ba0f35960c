# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a variant does to a figure, and whether that is more than chance."""

from __future__ import annotations

import math
from typing import NamedTuple, Sequence

from .._base.quantities import half_width, mean_of
from .._compare import ratios
from .._results.answer_figures import Figure
from .readings import Reading
from .variants import Range, Variant

MATTERS, UNCLEAR, NEGLIGIBLE = "matters", "unclear", "negligible"
NO_VALUE, REFUSED, FAILED = "no value", "refused", "failed"
# Of twenty variants without any effect, one is outside its 95 % interval. So an effect has to be
# this many times the half width. With five repetitions, chance reaches that in 0.5 % of the
# variants (Student's t = 5.55).
MARGIN = 2.0


class Effect(NamedTuple):
    """A figure of a variant, compared with the baseline."""

    variant: Variant
    verdict: str
    value: float = math.nan
    change: float = math.nan  # from the baseline's value, in the figure's unit
    ci95: float = math.nan  # half the width of the change's interval
    note: str = ""


class Finding(NamedTuple):
    """What a factor does to a figure."""

    range: Range
    effects: Sequence[Effect]

    @property
    def verdict(self) -> str:
        """A value with which the figure ceases to exist matters. Nothing is known of one that could
        not be run.
        """
        verdicts = {own.verdict for own in self.effects}
        if verdicts & {MATTERS, NO_VALUE}:
            return MATTERS
        return NEGLIGIBLE if verdicts == {NEGLIGIBLE} else UNCLEAR

    @property
    def largest(self) -> Effect:
        """The effect that decides the verdict."""
        return max(
            self.effects,
            key=lambda own: (
                own.verdict == NO_VALUE,
                own.verdict == MATTERS,
                own.verdict != NEGLIGIBLE,
                _size(own),
            ),
        )


class Tornado(NamedTuple):
    """What all factors do to a figure."""

    figure: Figure
    value: float  # in the baseline
    ci95: float  # of that value
    least: float  # the smallest change that matters
    findings: Sequence[Finding]  # those that matter first, each by its largest change

    def of_kind(self, kind: str, verdict: str = "") -> list[Finding]:
        """The findings of the costs or of the settings."""
        return [
            own
            for own in self.findings
            if own.range.factor.kind == kind and verdict in ("", own.verdict)
        ]


def smallest_change(figure: Figure, value: float, threshold: float) -> float:
    """The smallest change that matters. That of a success rate is relative to its failures, as that
    of the loss is.
    """
    is_success = figure.is_share and figure.better == "higher"
    return threshold * abs(min(value, 1 - value) if is_success else value)


def judge(
    variant: Variant, baseline: Reading, reading: Reading, least: float, is_amount: bool
) -> Effect:
    """Compares the runs that have the same random numbers.

    @param least the smallest change that matters
    @param is_amount whether the figure changes in proportion, as a time does. Else it is a count or
        a share
    """
    if math.isnan(reading.value):
        return Effect(variant, NO_VALUE, note=reading.missing)
    tiny = ratios.ROUNDING * abs(baseline.value)
    pairs = [
        (base, own) for base, own in zip(baseline.runs, reading.runs) if not math.isnan(own - base)
    ]
    differences = [own - base for base, own in pairs]
    change = own if abs(own := reading.value - baseline.value) > tiny else 0.0
    half = half_width(differences)
    if (
        is_amount and len(pairs) > 1 and min(base for base, _ in pairs) > 0
    ):  # the interval of `compare`
        ratio = ratios.of_pairs(*zip(*pairs))
        if math.isfinite(ratio.high):
            half = max(ratio.high - ratio.ratio, ratio.ratio - ratio.low) * baseline.value
    half = 0.0 if half <= tiny else half
    # A percentile of all runs together need not change as those of the single runs do. Both have to
    # agree.
    paired = own if differences and abs(own := mean_of(differences)) > tiny else 0.0
    lacking = sum(map(math.isnan, reading.runs))
    if (
        change * paired > 0
        and abs(change) >= least
        and min(abs(change), abs(paired)) > MARGIN * half
    ):
        verdict = MATTERS
    elif max(abs(change), abs(paired)) + half <= least and lacking <= sum(
        map(math.isnan, baseline.runs)
    ):
        verdict = NEGLIGIBLE
    else:
        verdict = UNCLEAR
    return Effect(
        variant,
        verdict,
        reading.value,
        change,
        half,
        f"no value in {lacking} of {len(reading.runs)} runs" * bool(lacking),
    )


def rank(figure: Figure, baseline: Reading, least: float, effects: Sequence[Effect]) -> Tornado:
    """Joins the effects of each factor."""
    by_factor: dict[str, list[Effect]] = {}
    for own in effects:
        by_factor.setdefault(own.variant.factor.name, []).append(own)
    findings = sorted(
        (Finding(own[0].variant.range, own) for own in by_factor.values()),
        key=lambda own: (
            (MATTERS, UNCLEAR, NEGLIGIBLE).index(own.verdict),
            -max(map(_size, own.effects)),
        ),
    )
    return Tornado(
        figure,
        baseline.value,
        half_width([own for own in baseline.runs if not math.isnan(own)]),
        least,
        findings,
    )


def _size(effect: Effect) -> float:
    return (
        math.inf
        if effect.verdict == NO_VALUE
        else 0.0
        if math.isnan(effect.change)
        else abs(effect.change)
    )
