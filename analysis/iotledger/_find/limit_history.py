# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The values that a search has tried, and their table limit.csv."""

from __future__ import annotations

import csv
import io
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple, Sequence

from .._base.points import ENDINGS
from .._evaluation.conditions import Clause
from .._subjects import load
from .limit_key import Key
from .limit_scenario import Variant
from .limit_trial import Trial

TABLE = "limit.csv"


class Verdict(NamedTuple):
    """What is known of a value."""

    trial: Trial  # that decides: one that failed, or the longest
    checks: Sequence[
        Variant
    ] = ()  # the runs that have checked it; none: it had only its quick trial

    @property
    def is_as_written(self) -> bool:
        """Whether the scenario as written was run with it."""
        return any(variant.is_as_written for variant in (self.trial.variant, *self.checks))


@dataclass
class History:
    """What a search asks, and what the values that it has tried have shown."""

    key: Key
    condition: str
    clauses: Sequence[Clause]
    is_least: bool  # whether it looks for a minimum
    precision: float  # the scenario's key; 0: none
    repetitions: int  # of the scenario as written
    quick: dict[float, Trial] = field(default_factory=dict)  # by value
    # By value, in the order in which they were first tried.
    verdicts: dict[float, Verdict] = field(default_factory=dict)
    refusal: str = ""  # of the last value that the scenario did not take
    stated_warnings: frozenset[str] = frozenset()  # the reasons of the scenario's own

    def load(self, value: float) -> float:
        """The load of a value, and the value of a load."""
        return 1 / value if self.is_least else value

    @property
    def trials(self) -> list[Trial]:
        """The deciding trial of each value, in ascending order of the values."""
        return [self.verdicts[value].trial for value in sorted(self.verdicts)]

    def find_worst(self) -> Trial:
        """Return the trial that breaks most clauses, and of those the one with the worst values."""

        def badness(trial: Trial) -> tuple[int, bool, list[tuple[bool, float]]]:
            values = [
                (clause in trial.broken, value if clause.is_upper else -value)
                for clause, value in zip(self.clauses, trial.measured)
            ]
            values.sort(key=lambda entry: not entry[0])
            return len(trial.broken), not trial.holds, values

        return max(self.trials, key=badness)

    def find_range(
        self, best: Trial | None, over: Trial | None
    ) -> tuple[float | None, float | None]:
        """Return the values nearest to the limit that pass and that fail beyond doubt."""
        passing, failing = [], []
        for trial in self.trials:
            load = self.load(trial.value)
            if not trial.is_sure or trial.outcome.tables.is_staged != bool(self.precision):
                continue
            if best and trial.holds and load <= self.load(best.value):
                passing.append(trial.value)
            elif over and not trial.holds and load >= self.load(over.value):
                failing.append(trial.value)
        last_passing = max(passing, key=self.load, default=None)
        first_failing = min(failing, key=self.load, default=None)
        return last_passing, first_failing

    def can_scale(self, value: float, factor: float) -> bool:
        """Whether the key has a value beyond this one, towards some times its load."""
        return self.key.near(self.load(self.load(value) * factor)) != value

    def format_table(self, out: Path) -> str:
        rows = []
        for number, verdict in enumerate(self.verdicts.values(), 1):
            trial = verdict.trial
            row: dict[str, Any] = {"try": number, self.key.name: self.key.write(trial.value)}
            if self.key.unit:
                row[
                    f"{self.key.name}_{ENDINGS.get(self.key.unit, self.key.unit.lower())}"
                ] = f"{trial.value:.12g}"
            row["holds"] = int(trial.holds)
            for clause, value in zip(self.clauses, trial.measured):
                ending = f"_{ENDINGS[clause.unit]}" if clause.unit in ENDINGS else ""
                row["_".join(clause.text.split()) + ending] = f"{value:.6g}"
            row["growth"] = f"{trial.outcome.growth:.3g}"
            for family in load.FAMILIES:
                use = load.fullest(trial.outcome.uses, family)
                row.update(
                    {
                        f"fullest_{family}": use and use.node,
                        f"{family}_busy": use and f"{use.busy:.4g}",
                    }
                )
            rows.append(
                {
                    **row,
                    "folder": trial.plan.out.relative_to(out),
                    "as_written": int(verdict.is_as_written),
                }
            )
            if self.key.weights:
                rows[-1].update(
                    {
                        name: self.key.write(part)
                        for name, part in self.key.by_group(trial.value).items()
                    }
                )
        text = io.StringIO()
        writer = csv.DictWriter(text, list(rows[0]), lineterminator="\n")
        writer.writeheader()
        writer.writerows(rows)
        return text.getvalue()
