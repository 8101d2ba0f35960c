# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a study says, in the terminal and on its page alike."""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Iterator, Mapping, Sequence

from .._base.text import amount, digits, listed, noun, percent, scale_of, shortened
from .._figures.report_page import Fact, Table
from .._results import terminal
from .effects import (
    FAILED,
    MATTERS,
    NEGLIGIBLE,
    NO_VALUE,
    REFUSED,
    UNCLEAR,
    Effect,
    Finding,
    Tornado,
)
from .factors import COST, SETTING
from .variants import GIVEN, LIMITED, Range

KINDS = {COST: "uncertain costs", SETTING: "settings"}
MOST_LETTERS = 24  # of a value
MOST_NOTE = 200  # letters of the reason why a variant has no value
INTERACTIONS = (
    "Each factor was varied alone, which misses interactions: a factor that is negligible here can matter "
    "once another one changes, or at a higher load."
)


@dataclass(frozen=True)
class Findings:
    """All that a study has found."""

    tornadoes: Sequence[Tornado]  # the main figure's first
    threshold: float
    repetitions: int
    point: Mapping[str, str]  # the values of the scenario's swept keys
    lossless: Sequence[str]  # keys of packet loss that are 0, and were not varied
    is_modelled: bool = False  # whether the study has replaced real cryptography
    broken: str = ""  # what went wrong, if no operation of the baseline succeeded

    @property
    def main(self) -> Tornado:
        """Of the main figure."""
        return self.tornadoes[0]

    @property
    def question(self) -> str:
        """That the study answers."""
        return f"What does the {self.main.figure.wording} depend on?"

    @property
    def sentences(self) -> list[str]:
        """The baseline's value, and the cost and the setting that move it most."""
        main, said = self.main, []
        for kind, nouns in KINDS.items():
            if matter := main.of_kind(kind, MATTERS):
                own = matter[0].largest
                said.append(
                    f"Of the {nouns}, {own.variant.factor.name} moves it most: with "
                    f"{_clip(own.variant.value)}, it "
                    + (
                        "has no value."
                        if own.verdict == NO_VALUE
                        else f"is {tell_value(main, own.value)}."
                    )
                )
            elif main.of_kind(kind):
                said.append(
                    f"The runs cannot tell whether any of the {nouns} moves it."
                    if main.of_kind(kind, UNCLEAR)
                    else f"None of the {nouns} moves it{self._by}."
                )
        return [
            *[f"Nothing succeeded in the baseline: {self.broken}."] * bool(self.broken),
            f"The {main.figure.label} is {tell_value(main, main.value)}.",
            *said,
        ]

    @property
    def _by(self) -> str:
        return f" by {percent(self.threshold)} or more" * bool(self.main.least)

    def elsewhere(self, kind: str) -> dict[str, tuple[Tornado, Effect]]:
        """The factors that matter only for other figures, each with the first of these."""
        found: dict[str, tuple[Tornado, Effect]] = {}
        for tornado in self.tornadoes:
            for own in tornado.of_kind(kind, MATTERS):
                found.setdefault(own.range.factor.name, (tornado, own.largest))
        return {name: own for name, own in found.items() if own[0] is not self.main}

    def names(self, kind: str, verdict: str) -> list[str]:
        """The factors with a verdict on the main figure, without those that matter only for other
        figures.
        """
        others = self.elsewhere(kind)
        return [
            name
            for own in self.main.of_kind(kind, verdict)
            if (name := own.range.factor.name) not in others
        ]

    def advice(self) -> Iterator[Fact]:
        """What to measure and what not, and which settings matter."""
        for kind, verb in ((COST, "measure"), (SETTING, "tune")):
            if not self.main.of_kind(kind):
                continue
            matter = [_tell_factor(self.main, own) for own in self.main.of_kind(kind, MATTERS)]
            others = [
                f"{name} ({tornado.figure.label}: {_tell_effect(tornado, own)})"
                for name, (tornado, own) in self.elsewhere(kind).items()
            ]
            yield Fact(
                verb.capitalize(),
                f"{listed(matter)}."
                if matter
                else f"No {kind} is shown to matter for the {self.main.figure.label}.",
            )
            if others:
                yield Fact(verb.capitalize(), f"For other figures: {listed(others)}.")
            if names := self.names(kind, NEGLIGIBLE):
                size = (
                    f"by less than {percent(self.threshold)}"
                    if self.main.least
                    else "in none of the runs"
                )
                yield Fact(
                    "Skip",
                    f"For this figure, you need not {verb} {listed(names, 'or')}. "
                    f"{'Each' if names[1:] else 'It'} changes the figure {size}.",
                )
        yield from self._doubts()
        for own in (
            effect for finding in self.main.findings for effect in finding.effects if effect.note
        ):
            label = own.verdict if own.verdict in (REFUSED, FAILED) else NO_VALUE
            yield Fact(
                label.capitalize(),
                f"{own.variant.factor.name} {_clip(own.variant.value)}: "
                f"{shortened(own.note, MOST_NOTE)}",
            )

    def _doubts(self) -> Iterator[Fact]:
        """The factors whose effect chance could hide or explain: on the main figure, and else on
        another one.
        """
        told = {
            name for kind in KINDS for name in (*self.names(kind, MATTERS), *self.elsewhere(kind))
        }
        main, *others = (
            [
                own.range.factor.name
                for own in tornado.findings
                if own.verdict == UNCLEAR and any(each.verdict == UNCLEAR for each in own.effects)
            ]
            for tornado in self.tornadoes
        )
        rest = list(
            dict.fromkeys(name for names in others for name in names if name not in (*main, *told))
        )
        if main or rest:
            yield Fact(
                "Unclear",
                " ".join(
                    [
                        *[f"{listed(main)}."] * bool(main),
                        *[f"For other figures: {listed(rest)}."] * bool(rest),
                        f"With {self.repetitions} {noun(self.repetitions, 'repetitions')}, chance could hide or explain a "
                        f"change that matters. Try --repetitions {4 * self.repetitions}.",
                    ]
                ),
            )

    def method(self) -> Iterator[Fact]:
        """The ranges and their reasons, and what the study leaves out."""
        yield Fact("Ranges", tell_ranges([own.range for own in self.main.findings]))
        if self.point:
            yield Fact("Sweep", tell_point(self.point))
        yield Fact(
            "Note",
            f"Each variant ran {self.repetitions} times, with the same random numbers as the baseline. "
            "± is the 95 % confidence interval of the change."
            if self.repetitions > 1
            else "Each variant ran once, so no change can be told from chance.",
        )
        yield Fact("Note", INTERACTIONS)
        if self.is_modelled:
            yield Fact(
                "Note",
                "The runs use crypto.execution=modelled, which is faster and takes the same simulated "
                "time. --as-written keeps real cryptography.",
            )
        if self.lossless:
            yield Fact(
                "Note",
                f"Packet loss is 0 and was not varied. To include it, add --with-defaults --vary "
                f"{self.lossless[0]}=1%.",
            )

    def lines(self) -> list[str]:
        """The text for the terminal."""
        lines = [
            *terminal.labeled("", self.question),
            *terminal.labeled("", " ".join(self.sentences)),
            "",
        ]
        for kind in KINDS:
            lines += (
                [*terminal.table_lines(table_of(self.main, kind)), ""]
                if self.main.of_kind(kind)
                else []
            )
        before = ""
        for label, text, _ in (*self.advice(), *self.method()):
            lines += terminal.labeled(
                " " if label == before != "Note" else f"{label.lower()}:", text
            )
            before = label
        return lines


def tell_point(point: Mapping[str, str]) -> str:
    """Which point of a sweep is the baseline."""
    values = listed([f"{key} {_clip(text)}" for key, text in point.items()])
    return f"The baseline is the sweep's first point, with {values}. --set {next(iter(point))}=VALUE selects another."


def tell_ranges(ranges: Sequence[Range]) -> str:
    """Why the factors have their values."""
    given = [own.factor.name for own in ranges if own.why == GIVEN]
    limited = [own.factor.name for own in ranges if own.why.endswith(LIMITED)]
    if len(given) == len(ranges):
        return "The values are those that you gave."
    return " ".join(
        [
            *[f"You gave the values of {listed(given)}."] * bool(given),
            f"Each {'other ' * bool(given)}factor is halved and doubled. That is a default, not a measured uncertainty.",
            *[f"For {listed(limited)}, the nearest allowed values are used."] * bool(limited),
            "--vary KEY=LOW,HIGH sets a range that you know.",
        ]
    )


def tell_value(tornado: Tornado, value: float) -> str:
    """A value of a figure, with its unit."""
    return amount(value, tornado.figure.unit, tornado.figure.is_share)


def tell_change(tornado: Tornado, effect: Effect, with_interval: bool = True) -> str:
    """`+12.3 ± 0.4 %`. A share changes by percentage points, and a figure of 0 by an amount."""
    if math.isnan(effect.change):
        return effect.verdict
    half = effect.ci95 if with_interval and effect.ci95 > 0 else 0.0
    if tornado.figure.is_share or not tornado.value:
        factor, unit = (
            (0.01, "points")
            if tornado.figure.is_share
            else scale_of(effect.change, tornado.figure.unit)
        )
        return f"{'+' * (effect.change > 0)}{digits(effect.change / factor, half / factor)} {unit}".strip()
    change, half = (round(100 * own / abs(tornado.value), 1) for own in (effect.change, half))
    places = int(abs(change) < 100)
    return (
        (f"{change:+,.{places}f}" if change else "0.0")
        + f" ± {half:,.{places}f}" * bool(round(half, places))
        + " %"
    )


def table_of(tornado: Tornado, kind: str, is_full: bool = False) -> Table:
    """A row for each variant of the costs or of the settings.

    @param is_full whether it has room for all reasons
    """
    rows = []
    for finding in tornado.of_kind(kind):
        factor = finding.range.factor
        for own in finding.effects:
            is_first, has_value = own is finding.effects[0], not math.isnan(own.value)
            texts = [
                factor.name,
                *[factor.meaning, finding.range.why] * is_full,
                _clip(factor.value),
            ]
            rows.append(
                [
                    *(text * is_first for text in texts),
                    _clip(own.variant.value),
                    own.verdict,
                    tell_value(tornado, own.value) if has_value else "",
                    tell_change(tornado, own) if has_value else "",
                ]
            )
    head = [
        KINDS[kind],
        *["meaning", "range"] * is_full,
        "from",
        "to",
        "verdict",
        tornado.figure.measure,
        "change",
    ]
    return Table(head, rows, len(head) - 2)


def _tell_factor(tornado: Tornado, finding: Finding) -> str:
    factor = finding.range.factor
    return f"{factor.name} ({factor.meaning and f'{factor.meaning}: '}{_tell_effect(tornado, finding.largest)})"


def _tell_effect(tornado: Tornado, effect: Effect) -> str:
    return f"{tell_change(tornado, effect, False)} with {_clip(effect.variant.value)}"


def _clip(text: str) -> str:
    return shortened(text, MOST_LETTERS)
