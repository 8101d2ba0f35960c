# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The sentence and the notes about the choice that the key `best` asks for."""

from __future__ import annotations

from itertools import takewhile
from typing import Iterator, Sequence

from .._base.text import listed, percent
from .._evaluation.answer_figures import Figure
from .._judging import ranking
from .._judging.axes import group_by
from .._judging.ranking import Chosen, Contest, Exclusion
from .answer_marks import TRY_PRECISION
from .answer_sentences import MOST_NAMED, describe_with_failures, find_equals
from .answer_table import BEST
from .regions import Regions

RULES = {
    Exclusion.UNDECIDED: "that is known to pass",
    Exclusion.FAILS: "that passes",
    Exclusion.OVERLOADED: "without overload",
    Exclusion.MORE_FAILURES: "without significantly more failures",
}


def write(chosen: Chosen, regions: Regions) -> str:
    """Return a clause such as `lowest mean latency that passes: 260 ms, with design b`."""
    contests = chosen.contests
    subject = f"{'lowest' if chosen.choice.is_lowest else 'highest'} {chosen.figure.label}"
    rules = _describe_exclusions(contests)
    subject += f" {', '.join(rules)}" if rules else ""
    if not any(contest.winners for contest in contests):
        return f"{subject}: there is no such point"
    if len(contests) == 1:
        return f"{subject}: {_describe_winners(chosen, contests[0], regions)}"
    alike: dict[str, list[Contest]] = {}  # by the words for their winners
    for contest in contests:
        alike.setdefault(_name_winners(chosen, contest, regions), []).append(contest)
    given = listed([regions.places.name_key(axis.place) for axis in chosen.given])
    if len(alike) == 1:
        failures = _describe_failures(chosen.figure, contests)
        return f"{subject}: {next(iter(alike))}, for every value of {given}{failures}"
    parts = []
    for name, (first, *others) in alike.items():
        region = regions.name([point for contest in (first, *others) for point in contest.rivals])
        if not region or len(alike) > MOST_NAMED:
            return f"the {subject} depends on {given}; the table marks it with {BEST}"
        part = f"{name} {region}"
        if first.winners and not others:
            part += f", at {describe_with_failures(chosen.figure, first.winners[0])}"
        else:
            part += _describe_failures(chosen.figure, [first, *others])
        parts.append(part)
    return f"{subject}: {'; '.join(parts)}"


def _describe_failures(figure: Figure, contests: Sequence[Contest]) -> str:
    """Return the highest share of failures that the figure omits at a winner; nothing if none."""
    winners = [point for contest in contests for point in contest.winners]
    shares = [figure.evaluated[point].failed for point in winners if point in figure.evaluated]
    return f" (but up to {percent(max(shares))} fail)" if any(shares) else ""


def _name_winners(chosen: Chosen, contest: Contest, regions: Regions) -> str:
    """Return the chosen keys' values at the winners of one of several contests."""
    if len(contest.winners) == len(contest.rivals):
        return "a tie"
    if not contest.winners:
        return "none"
    for axis in chosen.among:
        if sorted(contest.winners) in group_by(contest.rivals, [axis]):
            return regions.places.one(contest.winners[0], [axis.place])
    if len(contest.winners) > 2:
        return f"a tie of {len(contest.winners)} designs"
    among = [axis.place for axis in chosen.among]
    return ", or ".join(regions.places.one(point, among) for point in contest.winners)


def write_notes(request: str, chosen: Chosen | None) -> Iterator[str]:
    """Yield a note if there is no choice, or if a point has won without a confidence interval."""
    if not chosen:
        yield f"best: this result lacks the quantity or the swept keys of '{request}'"
        return
    figure = chosen.figure
    if any(_lacks_interval(figure, contest) for contest in chosen.contests):
        yield (
            f"The runs have too few values for a confidence interval of the {figure.label}, so "
            f"the choice rests on the values alone; {TRY_PRECISION}."
        )


def _lacks_interval(figure: Figure, contest: Contest) -> bool:
    """Return whether a point has lost although the runs do not show that it differs."""
    for point in set(contest.admitted).difference(contest.winners):
        best = contest.winners[0]
        if not ranking.are_tied(figure, best, point) and not ranking.differ(figure, best, point):
            return True
    return False


def _describe_winners(chosen: Chosen, contest: Contest, regions: Regions) -> str:
    figure, places = chosen.figure, regions.places
    best = contest.winners[0]
    value = describe_with_failures(figure, best)
    equals = find_equals(figure, best, contest.winners)
    if len(equals) == len(contest.rivals):
        return f"{value}, in a tie" if regions.is_flat else f"{value}, at every point"
    name = places.some(equals)
    if not name:
        name, equals = places.one(best), [best]
    text = f"{value}, with {name}"
    others = [point for point in contest.winners if point not in equals]
    if not others:
        return text
    if len(others) == 1:
        rival = f"{describe_with_failures(figure, others[0])} with {places.one(others[0])}"
    else:
        rival = f"the {len(others)} other points with {BEST}"
    return f"{text}; these runs do not distinguish it from {rival}"


def _describe_exclusions(contests: Sequence[Contest]) -> list[str]:
    """Return the rules by which points with better values than the winner's have not won."""
    rules: set[Exclusion] = set()
    for contest in contests:
        better = takewhile(contest.excluded.__contains__, contest.ranked)
        rules.update(contest.excluded[point] for point in better)
    if Exclusion.UNDECIDED in rules:
        rules.discard(Exclusion.FAILS)
    return [words for rule, words in RULES.items() if rule in rules]
