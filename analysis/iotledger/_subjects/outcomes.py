# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`Activity`: a table of things that begin, and succeed or fail, such as messages, requests or transactions."""

from __future__ import annotations

from collections import Counter
from functools import partial
from typing import TYPE_CHECKING, Iterator, Mapping, Sequence

import numpy as np
import pandas as pd

from .._base import causes
from .._base.described import Cause
from .._base.frames import groups, selected
from .._base.points import Point
from .._base.quantities import Quantity, has_intervals
from .._base.text import print_table
from .._figures import figures, report_figures
from .._figures.report_page import Card, Section, Table
from .._store.measures import IN_FLIGHT, OK, is_pending, of_ends
from . import periods
from .subject import Subject, by_quantity, latency_cells, latency_head, once, points_in

if TYPE_CHECKING:
    from .subject import Tables

# Events that explain no failure of others; `failed` is of a ledger's transactions.
NO_REASONS = ("leader-elected", "commits-resumed", "connection-restored", "telemetry-heard", "failed", "log",
              "private-data-reconciled", "leader-stepped-down")
DROPPED = "dropped"  # the outcome of an operation for which its sender's queue had no room
DROP_CAUSES = [text for text, code in causes.CODES.items() if causes.kind_of(code) == "overload"]
TIMEOUT_CAUSES = causes.texts_of(Cause.MESSAGE_EXPIRED, Cause.MESSAGE_TIMEOUT)


def other_reasons(events: pd.DataFrame) -> Counter[str]:
    """How often each event occurred that may explain a failure."""
    return Counter(reasons_of(events[~events["event"].isin(NO_REASONS)]))


def reasons_of(events: pd.DataFrame) -> pd.Series:
    """Each event in words."""
    return events["event"] + ": " + events["detail"]


class Activity(Subject):
    """A table whose rows have a `latency_s` and an outcome. Failures, energy and `find` count them."""

    categorical = ("outcome", "cause", "code", "kind", "group", "operation", "round")
    is_sampled = True
    nouns: str  # what its rows are called
    group = ""  # the column that divides them into flows, if any
    prefix: str  # in front of the quantities of a flow, whose name replaces {}
    begin = "start_s"  # the column that says when each began
    words: Sequence[str] = ("outcome",)  # the columns that say what it was and how it ended
    whom: str  # the column of the node that is affected if it fails
    subscriber = ""  # the column of the subscriber that it is for, if any
    sender = ""  # the column of the node that began it, if that is not `whom`

    ratio = "success"  # the quantity that is 1 for a success, else 0
    good, bad = "succeeded", "failed"  # as heads of columns and cards
    succeeded = ""  # as in "none of 7 messages arrived"; empty: another table tells of the same failures
    none_began = ""  # what is reported if `wanted` has no rows
    title = heading = note = ""  # of a flow's table in the terminal, and of its section; {} as in `prefix`

    work = ""  # what energy is stated for; empty: for nothing
    workers: Sequence[str] = ()  # the roles that work for it

    are_messages = False  # whether the message balance has the causes of their failures
    preparing: Sequence[str] = ()  # flows that only prepare the others
    is_end_to_end = False  # whether its flows contain those of other tables, and so lead an answer

    def ended(self, rows: pd.DataFrame) -> pd.Series:
        """When each ended [s]; no number for what takes no time or is in flight."""
        return rows["end_s"].mask(is_pending(rows))

    def is_good(self, rows: pd.DataFrame) -> pd.Series:
        """Whether each succeeded."""
        return rows["outcome"] == OK

    def is_answered(self, rows: pd.DataFrame) -> pd.Series:
        """Whether each has a latency, even if it failed."""
        return self.is_good(rows)

    def is_dropped(self, tables: Tables, rows: pd.DataFrame) -> pd.Series:
        """Whether a full queue or a limit turned each away."""
        return rows["cause"].isin(DROP_CAUSES) if "cause" in rows else rows["outcome"] == DROPPED

    def is_timed_out(self, tables: Tables, rows: pd.DataFrame) -> pd.Series:
        """Whether each was given up because it took too long."""
        return rows["cause"].isin(TIMEOUT_CAUSES) if "cause" in rows else rows["outcome"] == "timeout"

    def senders(self, tables: Tables, flow: str) -> tuple[str, ...]:
        """The roles of the nodes that send a flow. @param flow its value of `group`"""
        return (self.workers[0] if self.workers else flow,)

    def is_sequential(self, tables: Tables, point: int, flow: str) -> bool:
        """Whether each operation of a flow begins when the one before it has ended, so that no queue can grow."""
        return False

    def stopped_at(self, tables: Tables) -> dict[tuple[int, int], float]:
        """Until when what is in flight could have ended [s], by point and run."""
        return periods.run_ends(tables)

    def periods(self, tables: Tables) -> pd.DataFrame:
        """When each flow of each run was under load, as `periods.of_table` has it."""
        return _periods(tables, self)

    def groups(self, tables: Tables) -> list[str]:
        """The values of `group` whose rows can succeed or fail; without such a column, "" if there are rows."""
        ends = tables.whole(self.name).ends
        if not self.group:
            return [""] if len(ends) else []
        return list(map(str, self.counted(ends)[self.group].unique()))

    def throughputs(self, tables: Tables) -> Iterator[Quantity]:
        """The successes per second of each flow, with a value for each run."""
        rows = self.periods(tables)
        rows = rows[rows["flow"].isin(self.groups(tables))]
        rates = (rows["successes"] / rows["length"].where(rows["length"] > 0)).mask(rows["successes"] == 0, 0.0)
        for (point, flow), of_flow in groups(rows.assign(rate=rates), "point", "flow"):
            yield Quantity(point, f"{self.prefix.format(flow)}.throughput", of_flow["rate"], of_flow)

    def counted(self, rows: pd.DataFrame) -> pd.DataFrame:
        """The rows, or the `ends`, that can succeed or fail."""
        return rows

    def has_failed(self, ends: pd.DataFrame) -> pd.Series:
        """Whether each of the `ends` belongs in the list of failures."""
        return ~ends["is_good"] & ~is_pending(ends)

    def wanted(self, tables: Tables, point: Point, ends: pd.DataFrame) -> pd.DataFrame | None:
        """Those of a point's `ends` of which at least one must succeed; None if the point needs none."""
        return ends if len(ends) else None

    def reasons(self, events: pd.DataFrame) -> Counter[str]:
        """How often each possible explanation of a failure occurred."""
        return other_reasons(events)

    def explain(self, tables: Tables, point: int, flow: str, how: str) -> str:
        """A few words on why rows of a flow failed in some way, if its name does not tell."""
        return ""

    def is_listed(self, tables: Tables, flow: str) -> bool:
        """Whether the list of failures has those of a flow, which it has not if another table repeats them."""
        return True

    def tell_end(self, outcome: str, code: str) -> str:
        """How a row ended, as the list of failures says it. @param code its value of the last of `words`, if any"""
        return code if code and outcome == "failed" else f"{outcome} {code}".strip()

    def label(self, flow: str) -> str:
        """What the rows of a flow are called in the list of failures."""
        return f"{self.nouns} of {flow}" if self.group else self.nouns

    def flow_name(self, tables: Tables, flow: str) -> str:
        """What a condition calls a flow."""
        return flow if self.group else self.prefix

    def spoken(self, flow: str) -> str:
        """What the answer calls a flow. @param flow as a condition calls it"""
        return flow

    def spoken_names(self, tables: Tables) -> dict[str, str]:
        """What the answer calls each flow, by what stands in front of its quantities."""
        return {self.prefix.format(flow): self.spoken(self.flow_name(tables, flow)) for flow in self.groups(tables)}

    def draw_distribution(self, tables: Tables, latencies: Mapping[str, pd.Series]
                          ) -> tuple[report_figures.Figure, list[tuple[str, str]]]:
        """The distribution of some of `latencies` at the only point, and its legend."""
        names = self.spoken_names(tables)
        point = tables.points[0].number
        marks = {name: tables.marks.by_flow().at(point, f"{name}.latency", "s") for name in latencies}
        labels = {name: mark.label(names.get(name, name)) for name, mark in marks.items()}
        figure = report_figures.distribution({labels[name]: values for name, values in latencies.items()}, self.nouns,
                                             [labels[name] for name, mark in marks.items() if mark.is_withheld])
        has_legend = self.group or any(mark.outcome for mark in marks.values())
        return figure, list(zip(labels.values(), figures.CURVE_COLOURS)) if has_legend else []

    def balance_group(self, flow: str) -> str:
        """The group of the message balance that has the messages of a flow, if any."""
        return flow if self.are_messages else ""

    def stages(self, rows: pd.DataFrame) -> Mapping[str, pd.Series]:
        """What each latency is made of [s], by the names of STAGE_LABELS; no number where the result does not tell."""
        return {}

    def flows(self, rows: pd.DataFrame) -> list[tuple[str, pd.DataFrame]]:
        """The rows by the value of `group`."""
        return [(str(name), own) for (name,), own in groups(rows, self.group)] if self.group else [("", rows)]

    def count_work(self, tables: Tables) -> pd.Series:
        """How much of `work` each run has, however it ended, by point and run."""
        return self.counted(tables.whole(self.name).ends).groupby(["point", "run"])["count"].sum()

    def work_of(self, tables: Tables, roles: set[str]) -> dict[str, pd.Series]:
        """The same for each of some roles that works for it."""
        workers = [role for role in self.workers if role in roles]
        return dict.fromkeys(workers, self.count_work(tables)) if workers else {}

    def energy_notes(self, tables: Tables) -> Iterator[str]:
        """What a reader of the energy table has to know."""
        return iter(())

    def measure(self, tables: Tables, rows: pd.DataFrame) -> Iterator[Quantity]:
        for flow, own in self.flows(rows):
            yield from of_ends(own, self.prefix.format(flow), self.ratio)

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        yield from self.measure(tables, tables.rows(self))
        yield from self.throughputs(tables)

    def latencies(self, tables: Tables) -> dict[str, pd.Series]:
        """The latencies [s] of the successes, of each flow that has any."""
        return _latencies(tables, self)

    def cards(self, tables: Tables) -> Iterator[Card]:
        ends = tables.whole(self.name).ends
        bad = ends.loc[~ends["is_good"] & (ends["outcome"] != IN_FLIGHT), "count"].sum()
        yield Card(self.nouns, f"{ends['count'].sum():,}")
        yield Card(self.bad, f"{bad:,}", bad > 0)

    def table(self, tables: Tables, flow: str, rows: pd.DataFrame, summary: pd.DataFrame) -> Table:
        """A row for each point: the swept values, how many, the share, the latency, and any messages in flight."""
        name, cells = self.prefix.format(flow), []
        found = by_quantity(summary[summary["quantity"].isin([f"{name}.{self.ratio}", f"{name}.latency"])])
        waiting = rows.loc[is_pending(rows), "point"].value_counts()
        share, has_interval = tables.shares.get(self.name, 1.0), has_intervals(summary)
        for point in points_in(rows):
            ratio, latency = found.get((point, f"{name}.{self.ratio}")), found.get((point, f"{name}.latency"))
            cells.append([*tables.values[point],
                          *([f"{ratio['count']:,}", f"{100 * ratio['mean']:.4g} %"] if ratio else ["0", ""]),
                          *latency_cells(latency, has_interval)])
            if len(waiting):
                cells[-1].append(f"{'about ' * (share < 1)}{waiting.get(point, 0) / share:,.0f}")
        head = [*tables.names, self.nouns, self.good, *latency_head(has_interval),
                *(["still in flight"] if len(waiting) else [])]
        return Table(head, cells, len(tables.keys))

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        for flow, rows in self.flows(tables.rows(self)):
            if (table := self.table(tables, flow, rows, summary)).rows:
                print_table(self.title.format(flow), table.head, table.rows)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The same table for each flow, with a curve over the main swept key or the distribution of latency."""
        frame, latencies = figures.layout(summary, tables.keys, tables.marks), self.latencies(tables)
        for flow, rows in self.flows(tables.rows(self)):
            name = self.prefix.format(flow)
            if name not in latencies:
                figure, legend = None, []
            elif frame.x_key is None:
                figure, legend = self.draw_distribution(tables, {name: latencies[name]})
            else:
                figure = report_figures.latency(summary, frame, name, self.nouns, self.spoken_names(tables)[name])
                legend = report_figures.curve_legend(summary, frame)
            yield Section(self.heading.format(flow), self.note, figure and {name: figure}, legend,
                          tables=[self.table(tables, flow, rows, summary)])


def activities_of(tables: Tables) -> list[Activity]:
    """Return the activities whose tables the result has, in the order of the report."""
    return [subject for subject in tables.subjects if isinstance(subject, Activity)]


@once
def _periods(tables: Tables, activity: Activity) -> pd.DataFrame:
    return periods.of_table(tables, activity.name, partial(activity.senders, tables),
                            partial(activity.is_sequential, tables))


@once
def _latencies(tables: Tables, activity: Activity) -> dict[str, pd.Series]:
    """In ascending order, which each of several plots would otherwise have to establish."""
    return {activity.prefix.format(flow): pd.Series(np.sort(found))
            for flow, own in activity.flows(tables.rows(activity))
            if len(found := selected(own["latency_s"], activity.is_good(own)))}
