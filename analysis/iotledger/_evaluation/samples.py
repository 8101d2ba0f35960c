# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The values of each quantity at each point of a result, and their statistics.

Every number that is reported of a row of summary.csv comes from its `Sample`.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Iterator

import numpy as np
from numpy.typing import NDArray

from .._base import definitions
from .._base.definition import Definition, Family
from .._base.quantities import (
    ROUNDING,
    Quantity,
    by_run,
    describe,
    half_width,
    percentile_interval,
    percentile_of,
)
from .._store.idle_samples import SAMPLES, Repeated
from .._store.records import INFIX
from .._store.whole import Moments
from .._subjects import devices, flows
from .._subjects.subject import Tables, once
from .intervals import Spread
from .value import NEVER_ENDED, Caveat, Value


def share_of(statistic: str) -> float | None:
    """Return the share of the values below a percentile such as p99.9; None for another word."""
    return float(statistic[1:]) / 100 if statistic[1:2].isdigit() else None


def statistic_of(values: NDArray[np.float64], statistic: str) -> float:
    """Return mean, min, max or a percentile of some values; NaN if there are none."""
    if not len(values):
        return math.nan
    share = share_of(statistic)
    if share is not None:
        return percentile_of(values, share)
    return float(getattr(values, statistic)())


@dataclass(frozen=True, eq=False)
class Sample:
    """The values of one quantity at one point."""

    values: NDArray[np.float64]  # of a long table, a random part
    runs: NDArray[np.int64]  # the repetition of each value
    whole: Moments | Repeated | None = None  # what all values tell, if these are not all
    weights: NDArray[np.float64] | None = None  # of each value in the mean
    caveat: str = ""  # why the values are unreliable
    quantity: Quantity | None = None  # that has the values, with their rows

    @property
    def is_lower_bound(self) -> bool:
        """Whether its statistics are only lower bounds."""
        return bool(self.quantity and self.quantity.is_lower_bound)

    @cached_property
    def statistics(self) -> dict[str, float]:
        """The columns of summary.csv."""
        if self.is_lower_bound:
            return {**describe(self.values, self.runs), "ci95": math.nan}
        if self.whole:
            return self.whole.describe(self.values)
        return describe(self.values, self.runs, self.weights)

    @cached_property
    def by_run(self) -> dict[int, Sample]:
        """The values of each repetition that has any."""
        if self.whole:
            parts = {}
            for run, whole in self.whole.by_run():
                in_run = self.runs == run
                parts[run] = Sample(self.values[in_run], self.runs[in_run], whole)
        elif self.runs.min() == self.runs.max():
            return {int(self.runs[0]): self}
        else:
            parts = {
                run: Sample(values, np.full(len(values), run))
                for run, values in by_run(self.values, self.runs).items()
            }
        return {run: replace(part, caveat=self.caveat) for run, part in parts.items()}

    @property
    def size(self) -> float:
        """The number of operations behind its mean."""
        return self.statistic("count") if self.weights is None else float(self.weights.sum())

    @property
    def is_of_attempts(self) -> bool:
        """Whether the mean of a share counts attempts, and is not one of time."""
        return self.weights is not None or bool(np.isin(self.values, (0, 1)).all())

    def statistic(self, name: str) -> float:
        """Return mean, min, max, or any percentile such as p99.9."""
        share = share_of(name)
        if share is None or name in self.statistics:
            return float(self.statistics[name])
        return percentile_of(self.values, share) if len(self.values) else math.nan

    def evaluate(self, statistic: str, run: int | None = None) -> Value:
        """Return a statistic of one run's values, or of those of all runs together."""
        if run is not None:
            return self.by_run[run].evaluate(statistic) if run in self.by_run else Value()
        number = self.statistic(statistic)
        runs = {run: part.statistic(statistic) for run, part in self.by_run.items()}
        sizes = [part.statistic("count") for part in self.by_run.values()]
        return Value(
            number,
            int(self.statistics["count"]),
            self._half_width(statistic, number, list(runs.values())),
            runs,
            unended=self._tell_unended() if math.isinf(number) else "",
            caveats=[Caveat(self.caveat)] if self.caveat else [],
            spread=Spread.of(number, statistic, list(runs.values()), sizes),
            is_lower_bound=self.is_lower_bound,
        )

    def _half_width(self, statistic: str, number: float, of_runs: list[float]) -> float:
        """Return half the width of a statistic's confidence interval, or NaN if it has none.

        The runs' percentiles vary less than that of all their values does, since a run has few
        values in the tail. So the interval is at least as wide as that of the values' ranks.
        """
        if statistic == "mean":
            return self.statistics["ci95"]
        share = share_of(statistic)
        if (
            share is None
            or self.is_lower_bound
            or len(of_runs) < 2
            or not all(map(math.isfinite, of_runs))
        ):
            return math.nan
        half = half_width(of_runs)
        if half <= ROUNDING * abs(number):  # nothing is random
            return 0.0
        low, high = percentile_interval(self.values, share)
        half = max(half, number - low, high - number)
        return half if math.isfinite(half) else math.nan

    def _tell_unended(self) -> str:
        unended = int(np.isinf(self.values).sum())
        if unended == len(self.values):
            return NEVER_ENDED
        nouns = "runs" if len(self.by_run) == len(self.values) else "cases"
        return f"{NEVER_ENDED} in {unended:,} of {len(self.values):,} {nouns}"


@dataclass(frozen=True)
class Row:
    """A quantity at the points at which it has values."""

    name: str
    unit: str
    family: Family
    definition: Definition
    samples: dict[int, Sample]  # by point

    def name_at(self, point: int) -> str:
        """Return its name in summary.csv, where a lower bound must not pass for a value."""
        return self.name + definitions.OVER if self.samples[point].is_lower_bound else self.name


class Samples:
    """All quantities of a result."""

    def __init__(self, tables: Tables):
        self._tables = tables
        self.rows: dict[str, Row] = {}
        """By name, with those that summary.csv does not list. Of equal names, it has the first."""
        self.by_table: dict[tuple[str, str], Row] = {}
        """By table and name: a round may have the name of something else, such as `block`."""
        self._zeros: dict[int, Sample] = {}  # by point
        self.listed: list[tuple[int, Row]] = []
        """The points and quantities of summary.csv, in its order."""
        listed_names = set()
        for name, family, definition, quantity in self._declared():
            if sample := self._sample(quantity, definition):
                unit = quantity.unit or definition.unit
                row = Row(name, unit, family, definition, {})
                row = self.by_table.setdefault((family.table, name), row)
                if quantity.is_listed and name not in listed_names:
                    self.rows.pop(name, None)
                    listed_names.add(name)
                self.rows.setdefault(name, row)
                row.samples[int(quantity.point)] = sample
                if quantity.is_listed:
                    self.listed.append((int(quantity.point), row))
        self.listed.sort(key=lambda entry: entry[0])

    def at(self, row: Row, point: int) -> Sample | None:
        """Return a quantity's values at a point. A count is 0 where nothing of it happened."""
        if point in row.samples:
            return row.samples[point]
        if not row.definition.is_count:
            return None
        if point not in self._zeros:
            runs = np.array(self._tables.runs[point])
            self._zeros[point] = Sample(np.zeros(len(runs)), runs)
        return self._zeros[point]

    def evaluate(self, row: Row, statistic: str, point: int, run: int | None = None) -> Value:
        """Return a statistic of a quantity at a point, of one run or of all."""
        sample = self.at(row, point)
        return sample.evaluate(statistic, run) if sample else Value()

    def find(self, name: str) -> Row | None:
        """Return the quantity with a full name, even if it is a count that is 0 everywhere."""
        if name in self.rows:
            return self.rows[name]
        for family, definition in definitions.ending_with(name):
            is_possible = (family.counted_with or family.table) in self._tables
            if definition.is_count and is_possible and definition.is_named(name):
                return Row(name, definition.unit, family, definition, {})
        return None

    def _declared(self) -> Iterator[tuple[str, Family, Definition, Quantity]]:
        """Yield each quantity with its name. What devices recorded comes last, and gives way."""
        taken = set()
        order = [family.table for family in definitions.FAMILIES]
        subjects = self._tables.subjects
        for subject in sorted(subjects, key=lambda found: (*order, found.name).index(found.name)):
            for quantity in subject.quantities(self._tables):
                if quantity.is_listed:
                    taken.add(quantity.name)
                yield quantity.name, *definitions.find(subject.name, quantity.name), quantity
        for table, quantity in flows.quantities(self._tables):
            yield quantity.name, *definitions.find(table, quantity.name), quantity
        for name, quantity in devices.named_quantities(self._tables, taken):
            yield name, definitions.RECORDS, definitions.RECORDED, quantity

    def _sample(self, quantity: Quantity, definition: Definition) -> Sample | None:
        values, runs = quantity.known()
        point = int(quantity.point)
        whole: Moments | Repeated | None = self._tables.moments.get((point, quantity.name))
        rows = quantity.rows
        is_known = ~np.isnan(quantity.values.to_numpy(dtype=float))
        if INFIX not in quantity.name and SAMPLES in rows and (rows[SAMPLES] > 1).any():
            whole = Repeated(values, rows[SAMPLES].to_numpy()[is_known], runs)
        if not len(values) and not whole:
            return None
        if definition.is_count:
            idle_runs = np.setdiff1d(self._tables.runs[point], runs)
            values = np.concatenate([values, np.zeros(len(idle_runs))])
            runs = np.concatenate([runs, idle_runs])
        weights = None if quantity.weights is None else quantity.weights.to_numpy(float)[is_known]
        return Sample(values, runs, whole, weights, quantity.caveat, quantity)


@once
def of(tables: Tables) -> Samples:
    """Return the quantities of a result. They are computed once."""
    return Samples(tables)
