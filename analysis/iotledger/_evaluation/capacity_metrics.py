# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The capacities of a result's loads, as its table `capacities` has them."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import partial

from .._base.definition import HIGHER
from .._base.definitions import CAPACITY
from .._store.capacity_table import OVER, TABLE
from .._subjects import capacities
from .._subjects.subject import Tables
from . import loads
from .samples import Samples
from .value import Metric, Value

UNFINISHED = "its trials have not finished; repeat the command"


@dataclass(frozen=True)
class _Load:
    """Implements `loads.Load`."""

    name: str
    section: str
    is_tried: bool  # whether trials were made for it at any point


class CapacityMetrics:
    """Makes the metrics of capacities."""

    def __init__(self, tables: Tables, samples: Samples):
        self._tables, self._samples = tables, samples
        rows = tables.capacities
        tried = capacities.list_tried(tables)
        sections = dict(zip(rows["load"], rows["section"]))
        self._loads = [_Load(name, section, name in tried) for name, section in sections.items()]

    def find(self, subject: str, statistic: str) -> list[Metric]:
        """Return a metric for each load that a subject stands for, and that has had trials."""
        named = loads.select(subject, self._loads)
        return [self.from_load(load.name, statistic) for load in named if load.is_tried]

    def from_load(self, load: str, statistic: str) -> Metric:
        """Return a statistic of a load's capacities in the repetitions; by default the mean."""
        statistic = statistic or "mean"
        measure = CAPACITY if statistic == "mean" else f"{statistic} {CAPACITY}"
        rows = self._tables.capacities
        spoken = capacities.speak(rows[rows["load"] == load])
        return Metric(
            partial(self._evaluate, load, statistic),
            f"{measure} of {spoken}" if len(self._loads) > 1 else measure,
            statistic,
            "1/s",
            better=HIGHER,
            row=capacities.name_row(load),
            measure=measure,
            subject=spoken,
            is_capacity=True,
        )

    def explain_missing(self, subject: str) -> str:
        """Say why `find` finds nothing for a subject, and what to do."""
        named = loads.select(subject, self._loads)
        if self._loads and not named:
            return f"expected the capacity of {' or '.join(load.name for load in self._loads)}"
        rows = self._tables.capacities
        if reason := capacities.explain(rows[rows["load"].isin([load.name for load in named])]):
            return reason
        if self._tables.unfinished:
            return UNFINISHED
        if self._tables.has_devices:
            return f"no program recorded it, and no trials measured it; {loads.USE_FIND}"
        return "no trials measured it; ask iot-ledger run for it, with answer, require or best"

    def _evaluate(self, load: str, statistic: str, point: int, run: int | None) -> Value:
        rows = capacities.by_load(self._tables).get((point, load))
        if (point, load) not in capacities.measured(self._tables):
            if rows is None and point in set(self._tables.capacities["point"]):
                return Value()  # this point has other loads
            reason = "" if rows is None else capacities.explain(rows)
            return Value(missing=reason or UNFINISHED)
        assert rows is not None
        row = self._samples.by_table[TABLE, capacities.name_row(load)]
        value = self._samples.evaluate(row, statistic, point, run)
        if run is not None:
            rows = rows[rows["run"] == run]
        is_over = bool((rows["outcome"] == OVER).any())
        return replace(value, is_lower_bound=is_over, full=capacities.name_full(rows))
