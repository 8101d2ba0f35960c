# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Chooses which of the tried schedules to report, and shrinks one for each cause of a failure."""

from __future__ import annotations

import contextlib
import itertools
import math
from dataclasses import dataclass
from typing import Iterator, NamedTuple, Sequence

from . import shrinking
from .requests import Measure, Outcome
from .runner import Runner
from .schedules import Schedule
from .space import Space

MOST_KINDS = 10  # of failures that are shrunk and saved
MOST_CAUSES = 3  # of one kind
MOST_EXAMPLES = 5  # of one kind that are tried as a scenario, until one fails there too
TOLERANCE = 0.01  # by which a simpler schedule may be less bad than the worst


class Trial(NamedTuple):
    """A schedule that has been simulated."""

    schedule: Schedule
    outcome: Outcome


@dataclass
class Lead:
    """A finding while it is shrunk."""

    label: str
    examples: list[Trial]  # the simplest first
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


def rank(tried: Sequence[Trial]) -> list[int]:
    """Return the places of the schedules that have the quantity, the worst first."""
    ranks = {
        place: (-outcome.measure.badness, len(schedule))
        for place, (schedule, outcome) in enumerate(tried)
        if outcome.measure
    }
    return sorted(ranks, key=ranks.__getitem__)


def group_failures(tried: Sequence[Trial], base: Outcome) -> dict[str, list[int]]:
    """Return the places of the schedules with each failure that needs a fault, by label."""
    places_by_label: dict[str, list[int]] = {}
    for place, (_, outcome) in enumerate(tried):
        for violation in outcome.violations:
            if not base.find(violation.label):
                places_by_label.setdefault(violation.label, []).append(place)
    return places_by_label


def list_leads(tried: Sequence[Trial], base: Outcome) -> list[Lead]:
    """Return the worst schedule, if it is worse than none, and the first kinds of failure."""
    leads = []
    for place in rank(tried)[:1]:
        worst = tried[place].outcome.measure
        if worst and (not base.measure or worst.badness > base.measure.badness):
            leads.append(Lead(worst.label, [tried[place]], [place], worst))
    for label, failing in itertools.islice(group_failures(tried, base).items(), MOST_KINDS):
        leads.append(_make_lead(tried, label, failing))
    return leads


def shrink_all(
    leads: list[Lead], tried: Sequence[Trial], space: Space, runner: Runner
) -> Iterator[float]:
    """Shrink each lead, and add one for the schedules that its faults cannot explain.

    A frequent cause, such as the crash of a broker without persistence, would hide the others.
    Yields the share that is done, from 0 to 1, before each lead.
    """

    def list_roles(schedule: Schedule) -> set[str]:
        return {space.roles.get(fault.node, fault.node) for fault in schedule}

    for place, lead in enumerate(leads):  # which grow meanwhile
        yield place / len(leads)
        _shrink(lead, space, runner)
        needed = list_roles(lead.examples[0].schedule)
        others = [at for at in lead.places if not needed <= list_roles(tried[at].schedule)]
        causes = sum(other.label == lead.label for other in leads)
        if others and not lead.worst:
            lead.places = sorted(set(lead.places) - set(others))
            if causes < MOST_CAUSES:
                leads.insert(place + 1, _make_lead(tried, lead.label, others))


def _make_lead(tried: Sequence[Trial], label: str, failing: list[int]) -> Lead:
    examples = [tried[place] for place in failing]
    examples.sort(key=lambda example: len(example.schedule))
    return Lead(label, examples[:MOST_EXAMPLES], failing)


def _shrink(lead: Lead, space: Space, runner: Runner) -> None:
    """Put ever simpler schedules first among a lead's examples."""

    def choose(candidates: Sequence[Schedule]) -> Schedule | None:
        with contextlib.closing(runner.run_plainly(list(candidates))) as outcomes:
            for candidate, outcome in zip(candidates, outcomes):
                if lead.holds(outcome):
                    lead.examples = [Trial(candidate, outcome)]
                    return candidate
        return None

    distinct = dict.fromkeys(example.schedule for example in lead.examples)
    if start := choose(list(distinct)):
        shrinking.shrink(start, space, choose)
