# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""operations.csv: how long verifying keys and sending took, and what became of attacks."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Iterable, Iterator, Sequence

import pandas as pd

from .._base.definitions import OPERATION_LABELS
from .._base.described import CAUSES, Cause
from .._base.frames import groups, selected
from .._base.points import Point, yaml_value
from .._base.quantities import Quantity, has_intervals
from .._base.text import human, noun, print_table, rounded
from .._figures import figures, report_figures
from .._figures.report_page import Card, Section, Table
from .._store.measures import ANSWERED, ATTACKED, IN_FLIGHT, is_pending
from . import course, failures, periods, sequence, slowest
from .outcomes import DROPPED, Activity
from .subject import by_quantity, confidence, latency_cells, latency_head, once, points_in

if TYPE_CHECKING:
    from .subject import Tables

CAUGHT, MISSED = "tampered-send-caught", "tampered-send-missed"  # events of wrong keys
MISMATCH = "mismatch"  # the outcome of a verification that finds a wrong key
MEANINGS = {  # of operations, below the terminal's table; doc/key-verification.rst has more
    "register": "a device generates a key pair, and the broker distributes the public key",
    "topic-register": "the broker generates a key pair for a topic, and distributes the public key",
    "topic-subscribe": "a device receives the private key of a topic",
    "pubcheck": "a device verifies its copy of a public key",
    "datasend": "a device encrypts data with a verified key, and sends it to another device",
    "topic-send": "a device encrypts data with a verified key, and sends it to a topic's subscribers",
}
# In the order in which tables show them, and the stages of their latency.
OPERATIONS = ("register", "topic-register", "topic-subscribe", "pubcheck", "datasend", "topic-send")
PARTS = ("queue", "keygen", "crypto", "network", "broker", "device")


class Operations(Activity):
    """Operations of key verification. That a key was found to be wrong is an answer, and attacks take no time."""

    name, chapter = "operations", "Key verification"
    columns = ("operation", "source", "target", "outcome", "start_s", "end_s", "latency_s", "bytes",
               *(f"{part}_s" for part in PARTS))
    nouns, group, prefix, words, whom = "operations", "operation", "{}", ("operation", "outcome"), "source"
    succeeded, none_began = "completed", "no verification began"
    preparing = ("register", "topic-register", "topic-subscribe")
    work, workers = "operation", ("device", "broker")

    def ended(self, rows: pd.DataFrame) -> pd.Series:
        return rows["end_s"].mask(rows["outcome"].isin((*ATTACKED, IN_FLIGHT)))

    def is_good(self, rows: pd.DataFrame) -> pd.Series:
        return rows["outcome"].isin(ANSWERED)

    def is_sequential(self, tables: Tables, point: int, flow: str) -> bool:
        return flow in self.preparing or not _has_load(tables, point)

    def periods(self, tables: Tables) -> pd.DataFrame:
        """Under load, a verification and its send are steps of one operation, so both count the time of both."""
        rows = super().periods(tables)
        steps = rows.loc[[not self.is_sequential(tables, *flow) for flow in zip(rows["point"], rows["flow"])]]
        steps = steps[steps["flow"].isin(self.groups(tables))]  # without attacks
        runs = steps.assign(end=steps[["last", "done"]].max(axis=1)).groupby(periods.RUN)
        busy = runs["end"].transform("max") - runs["first"].transform("min")
        offered = runs["offered"].transform("max").reindex(rows.index)  # data is sent only if its key was verified
        return rows.assign(length=rows["length"].clip(lower=busy.reindex(rows.index, fill_value=0.0)), offered=offered)

    def explain(self, tables: Tables, point: int, flow: str, how: str) -> str:
        return CAUSES[Cause.SENDER_QUEUE_FULL]["text"] if how == DROPPED else ""

    def counted(self, rows: pd.DataFrame) -> pd.DataFrame:
        return rows[~rows["outcome"].isin(ATTACKED)]

    def wanted(self, tables: Tables, point: Point, ends: pd.DataFrame) -> pd.DataFrame | None:
        meant = ends[~ends["operation"].isin(self.preparing)]
        if meant.empty and _rounds(tables, point) == 0 and not _has_load(tables, point.number):  # only preparing was wanted
            return None if ends.empty or ends["is_good"].any() else ends
        return meant

    def label(self, flow: str) -> str:
        return flow

    def spoken(self, flow: str) -> str:
        return OPERATION_LABELS.get(flow, flow)

    def stages(self, rows: pd.DataFrame) -> dict[str, pd.Series]:
        return {part: rows[f"{part}_s"] for part in PARTS}

    def measure(self, tables: Tables, rows: pd.DataFrame) -> Iterator[Quantity]:
        """Latency, its parts, size and success of each kind of operation; of an attack whether it was refused."""
        for (point,), own in groups(rows, "point"):
            flows = dict(self.flows(own))
            for name in in_order(flows):
                meant = flows[name]
                if meant["outcome"].isin(ATTACKED).all():
                    yield Quantity(point, f"{name}.refused", meant["outcome"] == "refused", meant)
                    continue
                answered = selected(meant, self.is_good(meant))
                stages = self.stages(answered)
                if name != "pubcheck" or not _has_load(tables, point):
                    del stages["queue"]
                for quantity, times in {"latency": answered["latency_s"], **stages}.items():
                    yield Quantity(point, f"{name}.{quantity}", times, answered)
                yield Quantity(point, f"{name}.bytes", meant["bytes"], meant)
                yield Quantity(point, f"{name}.success", self.is_good(meant).astype(float).mask(is_pending(meant)), meant)

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        wrong_sends = tables.events[tables.events["event"].isin((CAUGHT, MISSED))]
        for quantity in super().quantities(tables):
            yield quantity
            if quantity.name == "pubcheck.success":
                sends = wrong_sends[wrong_sends["point"] == quantity.point]
                yield Quantity(quantity.point, "pubcheck.caught", sends["event"] == CAUGHT, sends)

    def latencies(self, tables: Tables) -> dict[str, pd.Series]:
        """The latencies [s] of the operations that came to an answer, by kind."""
        found = super().latencies(tables)
        return {name: found[name] for name in in_order(found)}

    def warnings(self, tables: Tables) -> Iterator[str]:
        """Names the forged keys. Finding one is no failure, so no figure shows it."""
        ends = tables.whole(self.name).ends
        if len(found := ends[ends["outcome"] == MISMATCH]):
            point = found["point"].iloc[0]
            count = int(found.loc[found["point"] == point, "count"].sum())
            rows = pd.concat(rows[(rows["outcome"] == MISMATCH) & (rows["point"] == point)]
                             for rows in tables.all_rows(self))
            owners, holders = (failures.name_all(rows[column].unique(), {}) for column in ("target", "source"))
            yield (f"{count:,} key {noun(count, 'verifications')} reported a forged key (mismatch)"
                   f"{_tell_points(tables, found)}: that of {owners}, at {holders}.")
        if len(missed := tables.events[tables.events["event"] == MISSED]):
            senders = missed.loc[missed["point"] == missed["point"].iloc[0], "node"]
            yield (f"A forged key went undetected in {len(senders):,} {noun(len(senders), 'sends')} of "
                   f"{failures.name_all(senders.unique(), {})}{_tell_points(tables, missed)}.")

    def cards(self, tables: Tables) -> Iterator[Card]:
        """How many operations there were, and how many failed: that a key was found to be wrong is an answer."""
        ends = tables.whole("operations").ends
        failed = self.counted(ends[self.has_failed(ends)])["count"].sum()
        yield Card("operations", f"{ends['count'].sum():,}")
        yield Card("failed", f"{failed:,}", failed > 0)

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Prints a row for each point and operation: outcomes, mean latency and its 95 % confidence interval.

        Where keys were wrong, also the share of sends with them that were caught.
        """
        ends = tables.whole("operations").ends
        kinds, found, counts = in_order(ends["operation"]), by_quantity(summary), _outcome_counts(ends)
        has_interval, has_caught = has_intervals(summary), bool((summary["quantity"] == "pubcheck.caught").any())
        rows = []
        for point in points_in(summary):
            for kind in (kind for kind in kinds if (point, kind) in counts.index):
                row = found.get((point, f"{kind}.latency"))
                rows.append([*tables.values[point], kind, _outcomes_of(counts, point, kind),
                             human(row["mean"], "s") if row else "", *[confidence(row) if row else ""] * has_interval,
                             *[_caught_share(found, point) if kind == "pubcheck" else ""] * has_caught])
        print_table("key verification: latency by operation",
                    [*tables.names, "operation", "count", "mean latency", *["95 % CI"] * has_interval,
                     *["wrong keys caught"] * has_caught], rows, texts=("operation",))
        for kind in kinds:
            if kind in MEANINGS:
                print(f"{kind}: {MEANINGS[kind]}")

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        yield from _show_latency(self, tables, summary)
        yield from _show_throughput(tables, summary)
        yield from slowest.show(tables, self, tables.operations)
        yield from course.over_time(tables, self)
        yield from course.show_slowest(tables, self, ["operation", "source", "target"])
        yield from _show_numbers(tables, summary)
        yield from sequence.show(tables, summary)


@once
def _has_load(tables: Tables, point: int) -> bool:
    """Whether the devices of key verification send by a schedule at a point, and not in rounds."""
    devices = periods.senders(tables, point, ("device",))
    is_scheduled = devices["duration_s"].notna() | devices["interval_s"].notna()
    return bool((is_scheduled & (devices["section"] == "keyVerification")).any())


def _tell_points(tables: Tables, rows: pd.DataFrame) -> str:
    """The point of the first row, and how many other points have rows."""
    others = rows["point"].nunique() - 1
    return tables.tell_place(rows) + (f" (also at {others} more {noun(others, 'points')})" if others else "")


def _rounds(tables: Tables, point: Point) -> int | None:
    swept = point.values.get("keyVerification.rounds")
    return yaml_value(swept) if swept else tables.scenario(point.number).get("keyVerification", {}).get("rounds")


def _outcome_counts(ends: pd.DataFrame) -> pd.DataFrame:
    """How many operations of each kind ended how: rows point and operation, columns outcomes."""
    return ends.groupby(["point", "operation", "outcome"])["count"].sum().unstack(fill_value=0)


def _outcomes_of(counts: pd.DataFrame, point: int, operation: str) -> str:
    """`20`, or `18 ok, 2 timeout` when not all went well."""
    if (point, operation) not in counts.index:
        return ""
    row = counts.loc[(point, operation)]
    found = {name: int(row[name]) for name in row.index if row[name]}
    if set(found) == {"ok"}:
        return str(found["ok"])
    names = sorted(found, key=lambda name: (name != "ok", name))
    return ", ".join(f"{found[name]} {name}" for name in names)


def _caught_share(found: dict, point: int) -> str:
    """`25 % of 40`: how many of the sends with a wrong key were caught; empty if there were none."""
    row = found.get((point, "pubcheck.caught"))
    return f"{100 * row['mean']:.3g} % of {int(row['count'])}" if row else ""


def _show_latency(activity: Operations, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """Latencies and their parts: over the main swept key, or how they are distributed."""
    frame = figures.layout(summary, tables.keys, tables.marks)
    found, names = activity.latencies(tables), activity.spoken_names(tables)
    if not found:
        yield Section(note="No operation completed: there is no latency to show.")
        return
    bars = {name: figures.bars(summary, frame, name, names[name]) for name in found}
    every_bar = [bar for of_operation in bars.values() for bar in of_operation]
    if frame.x_key is None:
        figure, legend = activity.draw_distribution(tables, found)
        yield Section("Latency", "Cumulative distribution of the latency of completed operations.",
                      {"distribution": figure}, legend)
        parts = {"parts-all": report_figures.parts(every_bar, "Mean of each operation", frame.title)}
    else:
        yield Section("Latency", "Mean latency of the completed operations of all repetitions"
                      + ", with its 95 % confidence interval" * has_intervals(summary) + ".",
                      {f"latency-{name}": report_figures.latency(summary, frame, name, "operations", names[name])
                       for name in found},
                      report_figures.curve_legend(summary, frame))
        parts = {f"parts-{name}": report_figures.parts(of_operation, figures.title_of(names[name]), frame.title)
                 for name, of_operation in bars.items()}
    yield Section("Latency by stage",
                  "Mean time that completed operations spend in each stage. The stages add up to the mean latency, "
                  "shown above each bar.", parts,
                  report_figures.part_legend(every_bar), has_switch=True, is_wide=bool(frame.curve_keys))


def _show_throughput(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """The throughput and the success rate of the points that have a load."""
    found = by_quantity(summary)
    kinds = [kind for kind in OPERATIONS if kind not in Operations.preparing
             and (summary["quantity"] == f"{kind}.throughput").any()]
    rows = [[*tables.values[point], *(cell for kind in kinds for cell in _rates(found, point, kind))]
            for point in points_in(summary) if _has_load(tables, point)]
    if rows and kinds:
        head = [f"{measure} of {OPERATION_LABELS[kind]}" for kind in kinds
                for measure in ("throughput [1/s]", "success rate")]
        yield Section("Throughput", "Completed operations per second. Data is sent only after its key is verified, so "
                      "an operation that a sender drops counts only as a failed key verification.",
                      tables=[Table([*tables.names, *head], rows, len(tables.keys))])


def _rates(found: dict[tuple[int, str], dict[str, Any]], point: int, kind: str) -> list[str]:
    """Cells of throughput and success."""
    rate, success = (found.get((point, f"{kind}.{quantity}")) for quantity in ("throughput", "success"))
    return [rounded(rate["mean"]) if rate else "", f"{100 * success['mean']:.4g} %" if success else ""]


def _show_numbers(tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
    """A table of all attacks, and one of each operation."""
    ends = tables.whole("operations").ends
    counts, found = _outcome_counts(ends), by_quantity(summary)
    points = list(points_in(summary))
    kinds = in_order(ends["operation"])
    attacks = [kind for kind in kinds if ends.loc[ends["operation"] == kind, "outcome"].isin(ATTACKED).all()]
    shown = []
    if attacks:
        rows = [[*tables.values[point], *(_outcomes_of(counts, point, attack) for attack in attacks)]
                for point in points]
        shown.append(Table([*tables.names, *attacks], rows, len(tables.keys), heading="Attacks"))
    for kind in (kind for kind in kinds if kind not in attacks):
        head = [*tables.names, *latency_head(has_intervals(summary)), "bytes", "success rate", "operations"]
        rows = [[*tables.values[point], *_numbers(found, point, kind, has_intervals(summary)),
                 _outcomes_of(counts, point, kind)]
                for point in points]
        if kind == "pubcheck" and (summary["quantity"] == "pubcheck.caught").any():
            head.append("wrong keys caught")
            rows = [[*row, _caught_share(found, point)] for row, point in zip(rows, points)]
        shown.append(Table(head, rows, len(tables.keys), heading=figures.title_of(OPERATION_LABELS.get(kind, kind))))
    yield Section("Statistics by operation", "Latency statistics include only completed operations.", tables=shown)


def _numbers(found: dict[tuple[int, str], dict[str, Any]], point: int, kind: str, has_interval: bool) -> Sequence[str]:
    """Cells of latency, size and success."""
    latency, size, success = (found.get((point, f"{kind}.{quantity}"))
                              for quantity in ("latency", "bytes", "success"))
    return [*latency_cells(latency, has_interval),
            human(size["mean"], "B") if size else "",
            f"{100 * success['mean']:.4g} %" if success else ""]


def in_order(operations: Iterable[str]) -> list[str]:
    """Operations' names as tables show them: the known ones first, others by name."""
    names = set(operations)
    return ([name for name in OPERATIONS if name in names]
            + sorted(name for name in names if name not in OPERATIONS))
