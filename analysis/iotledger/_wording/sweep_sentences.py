# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The sentences with which the answer of a sweep begins, and its notes on verdicts."""

from __future__ import annotations

from typing import Iterator, Mapping, Sequence

from .._base.text import listed
from .._evaluation import evaluator
from .._evaluation.answer_figures import Figure
from .._judging import ranking
from .._judging.axes import Axis
from .._judging.gate import Check
from .._judging.judgment import Judgment, Verdict, having
from .._subjects.tables import Tables
from . import overload_sentences, verdict
from .answer_marks import TRY_PRECISION, describe_remedy
from .answer_sentences import Places, describe_with_failures, find_equals, tell, tell_name
from .answer_table import UNRELIABLE
from .regions import Regions

FEWEST_SENTENCES = 2  # up to which further facts are added


def write(
    choice: str,
    loss: Figure | None,
    figures: Sequence[Figure],
    condition: str,
    judgments: Mapping[int, Judgment],
    regions: Regions,
) -> tuple[list[str], str]:
    """Return the clauses on the verdicts, the failures, the main figure and overload.

    If these are few, the range of a further figure may follow. Its label is then returned too.

    @param choice the clause on a requested choice, which replaces the range of the main figure
    @param loss the share of failures, if there are any and the main figure leaves them out
    @param figures the main one, and then the others
    @param condition that the points were judged by; empty if none
    """
    overloaded = [point for point in judgments if judgments[point].overload]
    saturated = [point for point in judgments if judgments[point].is_saturated]
    ranges = [describe_range(figure, overloaded, regions) for figure in figures]
    clauses = [describe_verdicts(condition, judgments, regions) if condition else "", choice]
    overloads = [judgment.overload for judgment in judgments.values() if judgment.overload]
    excess = overload_sentences.describe_worst(overloads)
    if len(overloaded) == len(judgments):
        clauses.append(regions.locate("it is overloaded", overloaded) + excess)
    if loss:
        clauses.append(describe_range(loss, overloaded, regions))
    if not choice:
        clauses += ranges[:1]
    if 0 < len(overloaded) < len(judgments):
        clauses.append(f"it is overloaded {regions.where(overloaded)}{excess}")
    clauses = list(filter(None, clauses))
    # Further runs were made for a capacity, so its range is stated whatever else there is to say.
    clauses += [text for figure, text in zip(figures[1:], ranges[1:]) if figure.is_capacity][:1]
    if saturated and len(clauses) < FEWEST_SENTENCES:
        clauses.append(regions.locate("a resource is saturated", saturated))
    if figures[1:] and len(clauses) < FEWEST_SENTENCES:
        return [*clauses, ranges[1]], figures[1].label
    return clauses, ""


def describe_flat(flat: Sequence[Axis]) -> str:
    """Return the sentence on the swept keys that changed nothing."""
    keys = listed([axis.key for axis in flat])
    whose = "its" if len(flat) == 1 else "their"
    return f"Sweeping {keys} changed nothing: the outcomes are identical for all {whose} values."


def explain_failure(
    judgments: Mapping[int, Judgment], main: Figure | None, places: Places, tables: Tables
) -> list[str]:
    """Return a sentence on the first point that fails although its figures do not show why."""
    failed = having(judgments, Verdict.FAILS)
    for point in failed:
        checks = judgments[point].checks
        if violation := judgments[point].violation:
            reason = verdict.tell_violation(violation)
        elif all(_is_hidden(check, main, tables, point) for check in checks if check.fails):
            reason = verdict.tell(verdict.told_checks(checks)[0], tables, point)
        else:
            continue
        opening = "For example, it" if len(failed) > 1 else "It"
        return [f"{opening} fails with {places.one(point)}: {reason}."]
    return []


def write_notes(judgments: Mapping[int, Judgment], tables: Tables) -> Iterator[str]:
    """Yield which verdicts are in doubt."""
    if any(judgment.doubt for judgment in judgments.values()):
        yield f"A verdict with {UNRELIABLE} is unreliable; {TRY_PRECISION}."
    undecided = having(judgments, Verdict.UNDECIDED)
    beyond = [
        point
        for point in undecided
        if any(check.is_beyond_trials for check in judgments[point].checks)
    ]
    if beyond:
        yield f"Where a capacity is only a lower bound, the verdict is undecided: {verdict.BEYOND}."
    if tables.is_staged and (others := [point for point in undecided if point not in beyond]):
        yield f"Where the verdict is undecided, {describe_remedy(tables, others[0])}."


def _is_hidden(check: Check, main: Figure | None, tables: Tables, point: int) -> bool:
    """Return whether a failing clause is met by the main figure, or by all runs together."""
    if check.error or check.overload or check.is_contradicted:
        return False
    metrics = evaluator.of(tables).find(check.clause.term)
    shown = [metric for metric in metrics if main and metric.label == main.label]
    values = [metric.evaluate(point, None) for metric in shown or metrics]
    return all(check.clause.holds(value.number) for value in values if value.count)


def describe_range(figure: Figure, overloaded: Sequence[int], regions: Regions) -> str:
    """Return the lowest and the highest value of a figure, each with its point.

    The times of overloaded points are left out, since they depend on the length of the run.
    """
    if figure.names:
        return _describe_names(figure, regions)
    points = ranking.in_order(figure, regions.points)
    stable = [point for point in points if point not in overloaded]
    scope = ""
    if figure.unit == "s" and len(stable) < len(points):
        scope = "without overload, " if stable else "under overload, "
        points = stable or points
    values = {point: ranking.rounded(figure, point) for point in points}
    low, high = points[0], points[-1]
    if values[low] == values[high]:
        value = "infinite" if low in figure.unended else tell(figure, *points)
        return regions.locate(f"{scope}the {figure.wording} is {value}", points)
    subject = f"{scope}the {figure.label}"

    def at(point: int, name: str = "") -> str:
        return f"{describe_with_failures(figure, point)} with {name or regions.places.one(point)}"

    axis, *other_axes = regions.axes
    is_tie = ranking.are_tied(figure, low, high)
    is_ordered = set(figure.lower_bounds) <= {
        point for point in points if values[point] == values[high]
    }
    if axis.is_numeric and not other_axes and not is_tie and is_ordered:
        along = sorted(points, key=axis.number)
        course = [values[point] for point in along]
        for verb, is_descending in (("rises", False), ("falls", True)):
            if course == sorted(course, reverse=is_descending):
                return f"{subject} {verb} from {at(along[0])} to {at(along[-1])}"
    ends = []
    for end in (low, high):
        equals = find_equals(figure, end, points)
        ends.append(at(end, regions.places.some(equals)))
    text = f"{subject} ranges from {ends[0]} to {ends[1]}"
    if is_tie and (figure.ci95 or figure.is_staged):
        text += ", with overlapping confidence intervals"
    return text


def _describe_names(figure: Figure, regions: Regions) -> str:
    """Return the stage, cause or attacks where the figure is highest, and where it is lowest."""
    groups: dict[str, list[int]] = {}
    for point in reversed(ranking.in_order(figure, regions.points)):
        groups.setdefault(figure.names[point], []).append(point)
    first, *others = groups.values()
    return "; ".join(
        regions.locate(tell_name(figure, points[0]), points) for points in (first, *others[-1:])
    )


def describe_verdicts(condition: str, judgments: Mapping[int, Judgment], regions: Regions) -> str:
    """Return how many points meet a condition, and how far each design passes."""
    passed, failed, undecided = (having(judgments, outcome) for outcome in Verdict)
    if not failed and not undecided:
        doubted = [point for point in passed if judgments[point].doubt]
        doubt = regions.locate(", but the verdict is unreliable", doubted) if doubted else ""
        return f"every point meets {condition}{doubt}"
    if not passed and not undecided:
        return f"no point meets {condition}"
    verb = "meets" if len(passed) == 1 else "meet"
    text = f"{len(passed)} of {len(judgments)} points {verb} {condition}"
    if not passed:
        text = f"no point is known to meet {condition}"
    if passed and (region := regions.name(passed, with_empty_designs=not undecided)):
        text += f": it passes {region}"
    elif failed and (region := regions.name(failed)):
        text += f": it fails {region}"
    if undecided:
        text += f"; it is undecided {regions.where(undecided)}"
    return text
