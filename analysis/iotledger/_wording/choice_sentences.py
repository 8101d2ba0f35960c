# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The sentence and the notes about the choice that the key `best` asks for."""

from __future__ import annotations

from itertools import takewhile
from typing import Iterator, Sequence

from .._base.text import listed, percent, tell_interval
from .._evaluation.answer_figures import Figure
from .._judging.axes import Axis, group_by
from .._judging.ranking import Chosen, Contest, Exclusion
from .answer_marks import TRY_BUDGET, TRY_PRECISION
from .answer_sentences import MOST_NAMED, describe_with_failures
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
    is_open = [_is_open(chosen, contest) for contest in contests]
    opening = f"these runs cannot choose the {subject}" if all(is_open) else subject
    if is_open == [True]:
        return f"{opening}: {_describe_inseparable(chosen, contests[0], regions, 'they')}"
    if is_open == [False]:
        return f"{opening}: {_describe_winners(chosen, contests[0], regions)}"
    alike: dict[tuple[str, bool], list[Contest]] = {}  # by the words for their winners
    for contest, lacks_winner in zip(contests, is_open):
        name = _name_winners(chosen, contest, regions)
        alike.setdefault((name, lacks_winner), []).append(contest)
    given = listed([regions.places.name_key(axis.place) for axis in chosen.given])
    runs = "they" if all(is_open) else "these runs"
    if len(alike) == 1:
        ((name, lacks_winner),) = alike
        failures = _describe_failures(chosen.figure, contests)
        if lacks_winner:
            return f"{opening}: they do not separate {name} for any value of {given}{failures}"
        return f"{opening}: {name}, for every value of {given}{failures}"
    parts = []
    for (name, lacks_winner), (first, *others) in alike.items():
        region = regions.name([point for contest in (first, *others) for point in contest.rivals])
        if not region or len(alike) > MOST_NAMED:
            return _describe_many(subject, given, is_open)
        if lacks_winner and not others:
            part = f"{region}, {_describe_inseparable(chosen, first, regions, runs)}"
        elif first.winners and not others:
            part = f"{name} {region}, at {_describe_values(chosen.figure, first)}"
        else:
            part = f"{name} {region}"
            if lacks_winner:
                part = f"{region}, {runs} do not separate {name}"
            part += _describe_failures(chosen.figure, [first, *others])
        parts.append(part)
    return f"{opening}: {'; '.join(parts)}"


def _is_open(chosen: Chosen, contest: Contest) -> bool:
    """Return whether points with different figures are inseparable, and no key's value has won."""
    figures = {describe_with_failures(chosen.figure, point) for point in contest.inseparable}
    return len(figures) > 1 and not _find_deciding(chosen, contest)


def _find_deciding(chosen: Chosen, contest: Contest) -> Axis | None:
    """Return the key that has one value at exactly the inseparable points, if there is one."""
    points = sorted(contest.inseparable)
    return next((axis for axis in chosen.among if points in group_by(contest.rivals, [axis])), None)


def _describe_values(figure: Figure, contest: Contest) -> str:
    """Return the value of the inseparable points, or the range of their values."""
    best, last = (describe_with_failures(figure, contest.inseparable[end]) for end in (0, -1))
    return tell_interval(best, last) or best


def _describe_many(subject: str, given: str, is_open: Sequence[bool]) -> str:
    """Return the clause for more contests than a sentence can name."""
    if all(is_open):
        return f"these runs cannot choose the {subject} for any value of {given}"
    text = f"the {subject} depends on {given}; the table marks it with {BEST}"
    if any(is_open):
        text += f", but in {sum(is_open)} of {len(is_open)} cases these runs cannot choose"
    return text


def _describe_failures(figure: Figure, contests: Sequence[Contest]) -> str:
    """Return the highest share of failures that the figure omits at a winner; nothing if none."""
    winners = [point for contest in contests for point in contest.inseparable]
    shares = [figure.evaluated[point].failed for point in winners if point in figure.evaluated]
    return f" (but up to {percent(max(shares))} fail)" if any(shares) else ""


def _name_winners(chosen: Chosen, contest: Contest, regions: Regions) -> str:
    """Return the chosen keys' values at the best points of one of several contests."""
    points = sorted(contest.inseparable)
    among = [axis.place for axis in chosen.among]
    names = [regions.places.one(point, among) for point in points]
    if _is_open(chosen, contest):
        return listed(names) if len(points) <= MOST_NAMED else f"{len(points)} designs"
    if len(points) == len(contest.rivals):
        return "a tie"
    if not points:
        return "none"
    if axis := _find_deciding(chosen, contest):
        return regions.places.one(points[0], [axis.place])
    if len(points) > 2:
        return f"a tie of {len(points)} designs"
    return (", or " if len(among) > 1 else " or ").join(names)


def _describe_inseparable(chosen: Chosen, contest: Contest, regions: Regions, runs: str) -> str:
    """Return which points the runs cannot separate, each with its own value."""
    among = [axis.place for axis in chosen.among]
    first, *others = (
        f"{describe_with_failures(chosen.figure, point)} with {regions.places.one(point, among)}"
        for point in contest.inseparable
    )
    if len(others) < MOST_NAMED:
        return f"{runs} do not separate {first} from {listed(others, 'or')}"
    return f"{runs} do not separate {len(others) + 1} points, from {first} to {others[-1]}"


def write_notes(request: str, chosen: Chosen | None) -> Iterator[str]:
    """Yield a note if there is no choice, or if `*` marks a point only for its value."""
    if not chosen:
        yield f"best: this result lacks the quantity or the swept keys of '{request}'"
    elif any(contest.inseparable != contest.winners for contest in chosen.contests):
        remedy = TRY_BUDGET if chosen.figure.is_staged else TRY_PRECISION
        yield (
            f"The runs have too few values for a confidence interval, so {BEST} rests on the "
            f"values alone; {remedy}."
        )


def _describe_winners(chosen: Chosen, contest: Contest, regions: Regions) -> str:
    """Return the values and the names of the winners."""
    places, winners = regions.places, contest.inseparable
    value = _describe_values(chosen.figure, contest)
    if len(winners) == len(contest.rivals):
        return f"{value}, in a tie" if regions.is_flat else f"{value}, at every point"
    if name := places.some(winners):
        return f"{value}, with {name}"
    if len(winners) > 2:
        return f"{value}, at the {len(winners)} points with {BEST}"
    return f"{value}, with {', or with '.join(map(places.one, winners))}"


def _describe_exclusions(contests: Sequence[Contest]) -> list[str]:
    """Return the rules by which points with better values than the winner's have not won."""
    rules: set[Exclusion] = set()
    for contest in contests:
        better = takewhile(contest.excluded.__contains__, contest.ranked)
        rules.update(contest.excluded[point] for point in better)
    if Exclusion.UNDECIDED in rules:
        rules.discard(Exclusion.FAILS)
    return [words for rule, words in RULES.items() if rule in rules]
