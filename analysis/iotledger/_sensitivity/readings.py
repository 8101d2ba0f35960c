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

NAMING = (
    conditions.STAGE,
    conditions.CAUSE,
)  # their answer is a name, which no factor moves up or down
LOSS = "loss"  # is always watched, because a latency covers only what succeeded
BATCH_BYTES = (
    20 << 20
)  # of tables that are read together: too few rows for `Tables` to take a sample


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
    """The figures of a study, the main one first.
    @param plan of the baseline, whose runs are finished
    @param entries that a user names; none: those of the scenario's answer @throws ValueError if it
        has no such figure
    """
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        tables = _merged([_whole(plan)], Path(folder))
        numbers, scenario = summary.summarise(tables), yaml_value(plan.scenario_yaml)
        reader = Reader(gate.Runs(tables, scenario), numbers)
        found = [own for text in entries for own in reader.read(conditions.parse_term(text))]
        known = [] if entries else answer.of(tables, numbers, scenario).figures
        found += [own for own in known if conditions.parse_term(own.entry).quantity not in NAMING]
        for text in (text for text in entries if text not in {own.entry for own in found}):
            why = failures.find(tables, scenario).get(1, "")
            raise ValueError(
                f"figure: expected a figure that the scenario has, got '{text}'{why and '; '}{why}"
            )
        if not any(conditions.parse_term(own.entry).quantity in (LOSS, "success") for own in found):
            found += reader.read(conditions.parse_term(LOSS))
    found = list({own.label: own for own in found if own.values}.values())
    if not found:
        raise ValueError(
            "figure: expected a scenario whose answer has a numeric value; name another figure"
        )
    main = answer_sentences.lead([own for own in found if own.entry == found[0].entry])
    return sorted(found, key=lambda own: own is not main)


def of_plans(plans: Sequence[Plan], figures: Sequence[Figure]) -> list[list[Reading]]:
    """Each figure of each finished plan."""
    wholes = [_whole(plan) for plan in plans]
    singles = [_Runs(own.point, (folder,)) for own in wholes for folder in own.folders]
    read: dict[tuple[Path, ...], list[Reading]] = {}
    for batch in _batches(list({own.folders: own for own in (*wholes, *singles)}.values())):
        with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
            read.update(
                zip((own.folders for own in batch), _read(_merged(batch, Path(folder)), figures))
            )
    return [
        [
            reading._replace(runs=[read[(folder,)][place].value for folder in own.folders])
            for place, reading in enumerate(read[own.folders])
        ]
        for own in wholes
    ]


def _whole(plan: Plan) -> _Runs:
    return _Runs(plan.points[0], tuple(Path(task.folder) for task in plan.tasks))


def _batches(every: Sequence[_Runs]) -> Iterator[list[_Runs]]:
    """Those that have the same tables are read together, as points of a sweep. That is several
    times faster.
    """
    batches: dict[frozenset[str], list[_Runs]] = {}
    sizes: Counter[frozenset[str]] = Counter()
    for own in every:
        paths = [path for folder in own.folders for path in folder.glob("*.csv")]
        names, size = frozenset(path.name for path in paths), sum(
            path.stat().st_size for path in paths
        )
        if names in batches and sizes[names] + size > BATCH_BYTES:
            yield batches.pop(names)
            del sizes[names]
        batches.setdefault(names, []).append(own)
        sizes[names] += size
    yield from batches.values()


def _merged(batch: Sequence[_Runs], folder: Path) -> Tables:
    points = [replace(own.point, number=number) for number, own in enumerate(batch, 1)]
    merge.merge_tables(
        folder, [(point, run) for point, own in zip(points, batch) for run in own.folders]
    )
    return Tables(folder, points)


def _read(tables: Tables, figures: Sequence[Figure]) -> Iterator[list[Reading]]:
    """The figures at each point."""
    reader = Reader(gate.Runs(tables, {}), summary.summarise(tables))
    read = {
        entry: reader.read(conditions.parse_term(entry)) for entry in {own.entry for own in figures}
    }
    found = [
        next(
            (
                own
                for own in read[figure.entry]
                if (
                    own.quantity == figure.quantity
                    if own.quantity and figure.quantity
                    else own.subject == figure.subject
                )
            ),
            replace(figure, values={}, unended={}),
        )
        for figure in figures
    ]
    broken = (
        failures.find(tables) if any(len(own.values) < len(tables.points) for own in found) else {}
    )
    for number in (point.number for point in tables.points):
        yield [
            Reading(own.values[number])
            if number in own.values
            else Reading(math.nan, missing={**broken, **own.unended}.get(number, "not measured"))
            for own in found
        ]
