# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Turns tried schedules into findings: it confirms and saves them at once, and shrinks them later.

A failure counts only if a plain run of its saved scenario, in a new process, shows it again,
and a run without added faults still does not.
"""

from __future__ import annotations

import contextlib
import math
from collections import Counter
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Iterator, Sequence

from . import shrinking
from .exploration import Finding
from .requests import Measure, Outcome, Trial, Violation
from .runner import Runner, ShortcutError
from .saving import Saver
from .schedules import Schedule
from .space import PLAIN_TYPES, Space

MOST_KINDS = 10  # of failures that are shrunk and saved, and of errors
MOST_CAUSES = 3  # of one kind
MOST_EXAMPLES = 5  # of one kind that are tried as a scenario, until one fails there too
NOT_AGAIN = "did not happen again in a plain run"
TOLERANCE = 0.01  # by which a simpler schedule may be less bad than the worst


@dataclass
class Lead:
    """A finding before it is confirmed, and while it is shrunk."""

    label: str
    trial: Trial  # the simplest so far
    places: list[int]  # of all its schedules among those that were tried
    worst: Measure | None = None  # which simpler schedules have to come close to

    def holds(self, outcome: Outcome) -> bool:
        """Return whether a run shows the same."""
        if not self.worst:
            return outcome.find(self.label) is not None
        least = self.worst.badness
        if math.isfinite(least):
            least -= TOLERANCE * abs(least)
        return outcome.measure is not None and outcome.measure.badness >= least


class Findings:
    """What the schedules of one search have shown so far.

    `add` and `shrink` throw ShortcutError if a plain run contradicts a faster one.
    """

    def __init__(self, base: Outcome, runner: Runner, saver: Saver, quantity: str):
        """@param base the run without added faults @param quantity empty: none"""
        self.tried: list[Trial] = []
        self._base = base
        self._runner = runner
        self._saver = saver
        self._quantity = quantity
        self._places: dict[str, list[int]] = {}  # of the schedules with a failure, by its label
        self._replays: Counter[str] = Counter()  # by label
        self._causes: dict[str, list[Finding]] = {}  # the confirmed failures, by label
        self._shrunk: set[str] = set()  # their labels
        self._refuted: dict[str, Finding] = {}  # the failures that a replay has not shown, by label
        self._errors: dict[str, Finding] = {}  # by label
        self._worst: Finding | None = None

    def restart(self) -> None:
        """Forget the schedules, but not the failures that plain runs have confirmed."""
        self.tried.clear()
        self._places.clear()
        self._replays.clear()
        self._errors.clear()

    def add(self, trial: Trial) -> None:
        """Take the next schedule. If it is the first with a failure or an error, save it."""
        place = len(self.tried)
        self.tried.append(trial)
        if trial.outcome.error:
            self._add_error(trial.outcome.error, place)
        for label, _ in trial.outcome.violations:
            if self._base.find(label):
                continue
            self._places.setdefault(label, []).append(place)
            has_room = len(self._causes) < MOST_KINDS and len(self._replays) < 2 * MOST_KINDS
            if has_room and label not in self._causes and self._replays[label] < MOST_EXAMPLES:
                self._replays[label] += 1
                self._add_failure(Lead(label, trial, [place]))

    def shrink(self, space: Space) -> Iterator[float]:
        """Shrink the worst schedule and each failure. Yields the share that is done."""
        if lead := self._find_worst():
            yield 0.0
            self._shrink(lead, space)
            worst = self._confirm(lead)
            if not worst.replays and self._runner.takes_shortcuts:
                self._saver.discard(worst.file)
                raise ShortcutError
            self._worst = worst
        labels = list(self._causes)
        for done, label in enumerate(labels):
            yield done / len(labels)
            self._shrink_causes(label, space)
            if label not in self._shrunk:
                self._reconsider(label)

    def list_failures(self) -> list[Finding]:
        """Return the confirmed failures, the simplest first."""
        failures = []
        for label, causes in self._causes.items():
            if label in self._shrunk:
                failures += causes
            else:
                count = max(len(self._places.get(label, ())), 1)
                failures.append(replace(causes[0], count=count))
        return sorted(failures, key=_measure_complexity)

    def list_errors(self) -> list[Finding]:
        """Return the errors, and the failures that no plain run has shown again."""
        refuted = [error for label, error in self._refuted.items() if label not in self._causes]
        return [*self._errors.values(), *refuted][:MOST_KINDS]

    def get_worst(self) -> Finding | None:
        """Return the worst schedule, if it is worse than none. Save it, if `shrink` has not."""
        lead = self._find_worst()
        if lead and not self._worst:
            finding = self._describe(lead)
            with self._saver.draft(self._name(lead), finding.text, finding.faults) as draft:
                self._worst = replace(finding, file=self._saver.keep(draft, self._name(lead)))
        return self._worst

    def count_hidden_kinds(self) -> int:
        """Return how many kinds of failure were neither confirmed nor refuted."""
        return len(self._places.keys() - self._causes.keys() - self._refuted.keys())

    def _add_error(self, error: Violation, place: int) -> None:
        if known := self._errors.get(error.label):
            self._errors[error.label] = replace(known, count=known.count + 1)
        elif len(self._errors) < MOST_KINDS:
            schedule = self.tried[place].schedule
            scenario = self._saver.add_faults(schedule)
            name = f"error {error.label}"
            with self._saver.draft(name, error.text, schedule) as draft:
                replays = self._runner.replay(draft).error is not None
                if not replays and self._runner.takes_shortcuts:
                    raise ShortcutError
                file = self._saver.keep(draft, name)
            self._errors[error.label] = Finding(
                error.label, error.text, schedule, place + 1, 1, scenario, file, replays=replays
            )

    def _add_failure(self, lead: Lead) -> None:
        finding = self._confirm(lead)
        if not finding.replays and self._runner.takes_shortcuts:
            raise ShortcutError
        if not finding.replays:
            self._refute(finding, NOT_AGAIN)
        elif self._runner.run_without_faults().find(lead.label):
            self._refute(finding, "now happens without faults too, so runs depend on earlier ones")
        else:
            self._causes[lead.label] = [finding]

    def _refute(self, finding: Finding, reason: str) -> None:
        """Turn a failure into an error of the search."""
        self._saver.discard(finding.file)
        text = f"'{finding.text}' {reason}"
        error = replace(finding, text=text, file=None, replays=False, timeline=None)
        self._refuted.setdefault(finding.label, error)

    def _confirm(self, lead: Lead, superseded: Path | None = None) -> Finding:
        """Replay a lead, and save it if that shows the same. The worst is saved in any case."""
        finding = self._describe(lead)
        with self._saver.draft(self._name(lead), finding.text, finding.faults) as draft:
            outcome = self._runner.replay(draft)
            finding = replace(finding, replays=lead.holds(outcome), timeline=outcome.timeline)
            if error := outcome.error:
                failed = replace(finding, label=error.label, text=error.text, count=1, value=None)
                self._errors.setdefault(error.label, failed)
            if finding.replays or lead.worst:
                return replace(finding, file=self._saver.keep(draft, self._name(lead), superseded))
        return finding

    def _reconsider(self, label: str) -> None:
        """Withdraw a failure that could not be shrunk, unless its saved scenario still shows it."""
        (finding,) = self._causes[label]
        assert finding.file
        outcome = self._runner.replay(finding.file)
        if not outcome.find(label) and not outcome.error:
            del self._causes[label]
            self._refute(finding, NOT_AGAIN)

    def _name(self, lead: Lead) -> str:
        return f"worst {self._quantity}" if lead.worst else lead.label

    def _describe(self, lead: Lead) -> Finding:
        schedule, outcome = lead.trial
        value = None
        if lead.worst and outcome.measure:
            value = outcome.measure.value
            text = f"the {outcome.measure.label} is {outcome.measure.text}"
        else:
            text = dict(outcome.violations)[lead.label]
        scenario = self._saver.add_faults(schedule)
        number, count = lead.places[0] + 1, len(lead.places)
        return Finding(lead.label, text, schedule, number, count, scenario, value=value)

    def _find_worst(self) -> Lead | None:
        for place in rank(self.tried)[:1]:
            worst = self.tried[place].outcome.measure
            if worst and (not self._base.measure or worst.badness > self._base.measure.badness):
                return Lead(worst.label, self.tried[place], [place], worst)
        return None

    def _shrink_causes(self, label: str, space: Space) -> None:
        """Shrink a failure, and then those of its schedules that its faults cannot explain.

        A frequent cause, such as the crash of a broker without persistence, would hide the others.
        """

        def list_roles(schedule: Schedule) -> set[str]:
            return {space.roles.get(fault.node, fault.node) for fault in schedule}

        causes = self._causes[label]
        places = self._places.get(label, [])
        for cause in range(MOST_CAUSES):
            if not places:
                return
            lead = Lead(label, self.tried[places[0]], places)
            self._shrink(lead, space)
            needed = list_roles(lead.trial.schedule)
            others = [at for at in places if not needed <= list_roles(self.tried[at].schedule)]
            lead.places = sorted(set(places) - set(others))
            finding = self._confirm(lead, None if cause else causes[0].file)
            if not finding.replays:
                return
            causes[cause:] = [finding]
            self._shrunk.add(label)
            places = others

    def _shrink(self, lead: Lead, space: Space) -> None:
        """Give a lead ever simpler schedules."""

        def choose(candidates: Sequence[Schedule]) -> Schedule | None:
            with contextlib.closing(self._runner.run_plainly(list(candidates))) as outcomes:
                for candidate, outcome in zip(candidates, outcomes):
                    if lead.holds(outcome):
                        lead.trial = Trial(candidate, outcome)
                        return candidate
            return None

        examples = sorted((self.tried[place].schedule for place in lead.places), key=len)
        if start := choose(list(dict.fromkeys(examples))[:MOST_EXAMPLES]):
            shrinking.shrink(start, space, choose)


def rank(tried: Sequence[Trial]) -> list[int]:
    """Return the places of the schedules that have the quantity, the worst first."""
    ranks = {
        place: (-outcome.measure.badness, len(schedule))
        for place, (schedule, outcome) in enumerate(tried)
        if outcome.measure
    }
    return sorted(ranks, key=ranks.__getitem__)


def _measure_complexity(failure: Finding) -> tuple[int, int, float, int]:
    """Return a key that puts few, plain and short faults first."""
    unusual = sum(fault.type not in PLAIN_TYPES for fault in failure.faults)
    duration = sum(fault.duration for fault in failure.faults)
    return len(failure.faults), unusual, duration, failure.schedule
