# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The figures of a variant, in each of its runs and over all of them, read as `run` reads them."""

from __future__ import annotations

import math
import tempfile
from collections import Counter
from dataclasses import replace
from pathlib import Path
from typing import Iterator, NamedTuple, Sequence

from .._base.points import Point, yaml_value
from .._results import answer, answer_sentences, conditions, gate, merge, summary
from .._results.answer_figures import Figure, Reader
from .._runs.sweeps import Plan
from .._subjects import failures
from .._subjects.tables import Tables

# The answer of these is a name, which no factor moves up or down.
NAMING = (conditions.STAGE, conditions.CAUSE)
LOSS = "loss"  # is always watched, because a latency covers only what succeeded
# The size of the tables that are read together: too few rows for `Tables` to take a sample.
BATCH_BYTES = 20 << 20


class Reading(NamedTuple):
    """One figure of one variant."""

    value: float  # over all repetitions; NaN if there is none
    runs: Sequence[float] = ()  # likewise, of each
    missing: str = ""  # why there is no value


class _Runs(NamedTuple):
    """Runs of one scenario whose rows count together."""

    point: Point
    folders: tuple[Path, ...]


def choose(plan: Plan, entries: Sequence[str]) -> list[Figure]:
    """Return the figures of a study, the main one first.

    @param plan of the baseline, whose runs are finished
    @param entries that a user names; none: those of the scenario's answer
    @throws ValueError if it has no such figure
    """
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        tables = _merged([_whole(plan)], Path(folder))
        numbers = summary.summarise(tables)
        scenario = yaml_value(plan.scenario_yaml)
        reader = Reader(gate.Runs(tables), numbers)
        found: list[Figure] = []
        for text in entries:
            found += reader.read(conditions.parse_term(text))
        if not entries:
            answered = answer.of(tables, numbers, scenario).figures
            found += [figure for figure in answered if _quantity_of(figure) not in NAMING]
        found_entries = {figure.entry for figure in found}
        for text in entries:
            if text not in found_entries:
                message = f"figure: expected a figure that the scenario has, got '{text}'"
                why = failures.find(tables).get(1, "")
                raise ValueError(f"{message}; {why}" if why else message)
        if not any(_quantity_of(figure) in (LOSS, "success") for figure in found):
            found += reader.read(conditions.parse_term(LOSS))
    found = list({figure.label: figure for figure in found if figure.values}.values())
    if not found:
        raise ValueError(
            "figure: expected a scenario whose answer has a numeric value; name another figure"
        )
    main = answer_sentences.lead([figure for figure in found if figure.entry == found[0].entry])
    return sorted(found, key=lambda figure: figure is not main)


def of_plans(plans: Sequence[Plan], figures: Sequence[Figure]) -> list[list[Reading]]:
    """Return, for each finished plan, a reading of each figure."""
    wholes = [_whole(plan) for plan in plans]
    distinct = {whole.folders: whole for whole in wholes}
    for whole in wholes:
        for run in whole.folders:
            distinct[(run,)] = _Runs(whole.point, (run,))

    read: dict[tuple[Path, ...], list[Reading]] = {}
    for batch in _batches(list(distinct.values())):
        with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
            tables = _merged(batch, Path(folder))
            for runs, readings in zip(batch, _read(tables, figures)):
                read[runs.folders] = readings

    by_plan = []
    for whole in wholes:
        readings = []
        for place, reading in enumerate(read[whole.folders]):
            values = [read[(run,)][place].value for run in whole.folders]
            readings.append(reading._replace(runs=values))
        by_plan.append(readings)
    return by_plan


def _quantity_of(figure: Figure) -> str:
    return conditions.parse_term(figure.entry).quantity


def _whole(plan: Plan) -> _Runs:
    return _Runs(plan.points[0], tuple(Path(task.folder) for task in plan.tasks))


def _batches(groups: Sequence[_Runs]) -> Iterator[list[_Runs]]:
    """Yield batches of runs that have the same tables.

    A batch is read as the points of one sweep, which is several times faster.
    """
    batches: dict[frozenset[str], list[_Runs]] = {}
    sizes: Counter[frozenset[str]] = Counter()
    for runs in groups:
        paths = [path for folder in runs.folders for path in folder.glob("*.csv")]
        names = frozenset(path.name for path in paths)
        size = sum(path.stat().st_size for path in paths)
        if names in batches and sizes[names] + size > BATCH_BYTES:
            yield batches.pop(names)
            del sizes[names]
        batches.setdefault(names, []).append(runs)
        sizes[names] += size
    yield from batches.values()


def _merged(batch: Sequence[_Runs], folder: Path) -> Tables:
    points = [replace(runs.point, number=number) for number, runs in enumerate(batch, 1)]
    merge.merge_tables(
        folder, [(point, run) for point, runs in zip(points, batch) for run in runs.folders]
    )
    return Tables(folder, points)


def _read(tables: Tables, figures: Sequence[Figure]) -> Iterator[list[Reading]]:
    """Yield, for each point, a reading of each figure."""
    reader = Reader(gate.Runs(tables), summary.summarise(tables))
    entries = {figure.entry for figure in figures}
    read = {entry: reader.read(conditions.parse_term(entry)) for entry in entries}
    found = [_counterpart(figure, read[figure.entry]) for figure in figures]
    has_gaps = any(len(figure.values) < len(tables.points) for figure in found)
    broken = failures.find(tables) if has_gaps else {}
    for point in tables.points:
        readings = []
        for figure in found:
            if point.number in figure.values:
                readings.append(Reading(figure.values[point.number]))
            else:
                reasons = {**broken, **figure.unended}
                why = reasons.get(point.number, "not measured")
                readings.append(Reading(math.nan, missing=why))
        yield readings


def _counterpart(figure: Figure, candidates: Sequence[Figure]) -> Figure:
    """Return the candidate that is the same figure of other runs, or else one without values."""
    for candidate in candidates:
        if candidate.quantity and figure.quantity:
            if candidate.quantity == figure.quantity:
                return candidate
        elif candidate.subject == figure.subject:
            return candidate
    return replace(figure, values={}, unended={})
