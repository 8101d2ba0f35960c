# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""balance.csv: what became of every MQTT message, once for each subscriber.

The terminal, the report, summary.csv and `find` all take their losses from here. A message has
*failed* if it has a cause: it was lost, or it is still in flight at the end and an outage blocks
its way.
"""

from __future__ import annotations

import math
from typing import Iterator

import pandas as pd

from .._base.definitions import DISORDER
from .._base.quantities import Quantity
from .._base.text import noun, percent, print_table
from .._figures.report_page import Card, Section, Table, caption
from .._store.measures import IN_FLIGHT, OK, is_pending
from .subject import Subject, Tables, once
from .subscribers import Subscribers

LOST = "lost"
TELEMETRY = "publisher"  # the group of the section `traffic`
NO_SUBSCRIBER = "no-subscriber"
# The column head of each outcome.
HEADS = {
    OK: "delivered",
    LOST: "lost",
    IN_FLIGHT: "in flight",
    NO_SUBSCRIBER: "no subscriber",
}
# The share of a group's messages in flight at the end above which a sentence points them out.
MANY = 0.01
TITLE = "message balance: outcomes of MQTT messages by publisher group, counted once per subscriber"
NOTE = (
    "The column 'loss' also counts in-flight messages that an outage still blocks when the run "
    "ends."
)


class Balance(Subject):
    """How many MQTT messages had which outcome."""

    name = "balance"

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        """Yield the counts and losses for summary.csv, with one value for each run."""
        for point, rows in tables.balance.groupby("point"):
            counts = rows["count"].to_numpy()
            outcomes = rows["outcome"].to_numpy()
            causes = rows["cause"].to_numpy()
            chosen = {head: outcomes == outcome for outcome, head in HEADS.items()}
            for cause in sorted(set(causes[outcomes == LOST])):
                chosen[f"lost.{cause}"] = (outcomes == LOST) & (causes == cause)
            counted = {name: counts * is_counted for name, is_counted in chosen.items()}
            totals = pd.DataFrame(counted).groupby(rows["run"].to_numpy()).sum()
            runs = totals.index.to_frame(name="run")
            for name in chosen:
                yield Quantity(point, f"balance.{name.replace(' ', '-')}", totals[name], runs)
            for group, of_group in rows.groupby("group"):
                by_run = [(run, *_count_ends(of_run)) for run, of_run in of_group.groupby("run")]
                ends = pd.DataFrame(by_run, columns=["run", "failed", "ended"])
                shares = ends["failed"] / ends["ended"]
                yield Quantity(point, f"balance.{group}.loss", shares, ends, weights=ends["ended"])
                prefix = prefix_of(str(group))
                for column, sums in _count_disorder(of_group).items():
                    yield Quantity(point, f"{prefix}.{column}", sums, sums.index.to_frame())

    def cards(self, tables: Tables) -> Iterator[Card]:
        """Yield the number of lost messages, unless telemetry's cards do, and of pending ones."""
        rows = tables.balance[tables.balance["outcome"] == LOST]
        is_told = (
            "telemetry" in tables and (rows["group"] == TELEMETRY).all() and not tables.has_devices
        )
        if len(rows) and not is_told:
            yield Card("lost messages", f"{rows['count'].sum():,}", True)
        if waiting := tables.balance.loc[is_pending(tables.balance), "count"].sum():
            are_many = waiting > MANY * tables.balance["count"].sum()
            yield Card("messages still in flight", f"{waiting:,}", are_many)

    def warnings(self, tables: Tables) -> Iterator[str]:
        yield from _unwanted(tables)
        yield from _unsubscribed(tables)
        yield from _in_flight(tables)
        yield from _disorder(tables)
        failed = tables.balance[tables.balance["cause"] != ""]
        if not len(failed):
            return
        most = failed.groupby(["point", "group"])["subscriber"].nunique().max()
        if most > 1:
            yield f"A failed message counts once for each of its subscribers (up to {most:,})."

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Prints the balance, unless every message has arrived."""
        if tables.balance["outcome"].isin((LOST, IN_FLIGHT)).any():
            table = _table(tables)
            print_table(TITLE, table.head, table.rows, texts=("group",))
            for line in _in_flight(tables):
                print(line)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The balance in the report."""
        if len(tables.balance):
            note = " ".join([caption(TITLE), NOTE, *_in_flight(tables), *_disorder(tables)])
            yield Section("Message balance", note, tables=[_table(tables)])


def prefix_of(group: str) -> str:
    """Return what stands in front of a group's duplicates and reordered messages in the summary."""
    return "telemetry" if group == TELEMETRY else f"{group}.message"


@once
def count_by_subscriber(tables: Tables, group: str) -> pd.DataFrame:
    """Return a group's rows that have a subscriber and have ended, with the count that `failed`."""
    rows = tables.balance
    rows = rows[(rows["group"] == group) & (rows["subscriber"] != "") & ~is_pending(rows)]
    return rows.assign(failed=rows["count"].where(rows["cause"] != "", 0))


def count_unrouted(tables: Tables, point: int, group: str) -> int:
    """Return how many of a group's messages were still on their way to the broker at the end."""
    rows = tables.balance[(tables.balance["point"] == point) & (tables.balance["group"] == group)]
    return int(rows.loc[(rows["subscriber"] == "") & is_pending(rows), "count"].sum())


def loss_of(rows: pd.DataFrame) -> float:
    """The share of one group's messages that failed; NaN if none has arrived or failed."""
    failed, ended = _count_ends(rows)
    return failed / ended if ended else math.nan


def _count_ends(rows: pd.DataFrame) -> tuple[int, int]:
    """Return how many of one group's messages failed, and how many arrived or failed.

    Messages that nobody subscribes to count only if there are no others; the broker is their
    destination then. Telemetry is always meant for subscribers.
    """
    is_wanted, outcomes = rows["subscriber"].to_numpy() != "", rows["outcome"].to_numpy()
    is_for_broker = not is_wanted.any() and not (rows["group"] == TELEMETRY).any()
    counts = rows["count"].to_numpy() * (is_wanted | is_for_broker)
    arrived = counts[(outcomes == OK) | (outcomes == NO_SUBSCRIBER)].sum()
    failed = counts[rows["cause"].to_numpy() != ""].sum()
    return int(failed), int(arrived + failed)


def _count_disorder(rows: pd.DataFrame) -> dict[str, pd.Series[float]]:
    """Return for each column of DISORDER its sum in each run; nothing if they were not counted."""
    if DISORDER[0] not in rows or rows[DISORDER[0]].isna().all():
        return {}
    return {column: rows.groupby("run")[column].sum().astype(float) for column in DISORDER}


def _disorder(tables: Tables) -> Iterator[str]:
    """Yield a sentence if messages arrived more than once or out of order."""
    counts = [int(sums.sum()) for sums in _count_disorder(tables.balance).values()]
    nouns = ("duplicates", "reordered messages")
    found = [f"{count:,} {noun(count, name)}" for count, name in zip(counts, nouns) if count]
    if found:
        runs = " in all runs together" if sum(map(len, tables.runs.values())) > 1 else ""
        yield f"Subscribers received {' and '.join(found)}{runs}."


def label(group: str) -> str:
    """What the messages of a group of publishers are called in the list of failures."""
    return f"messages from group {group}"


def failures(tables: Tables) -> Iterator[tuple[int, int, str, str, list[str]]]:
    """Yield for each cause the count of failed messages, point, label, cause and affected nodes."""
    rows = tables.balance[tables.balance["cause"] != ""]
    for (point, group, outcome, cause), failed in rows.groupby(
        ["point", "group", "outcome", "cause"]
    ):
        yield (
            int(failed["count"].sum()),
            int(point),
            label(str(group)),
            cause if outcome == LOST else f"in flight, {cause}",
            list(failed["node"].unique()),
        )


def _unwanted(tables: Tables) -> Iterator[str]:
    """Yield a sentence if telemetry was published that nobody subscribes to."""
    rows = tables.balance
    rows = rows[(rows["group"] == TELEMETRY) & (rows["subscriber"] == "")]
    if len(rows):
        count = int(rows.loc[rows["point"] == rows["point"].iloc[0], "count"].sum())
        brokers = tables.nodes[tables.nodes["role"] == "broker"]
        has_bridges = brokers["point"].duplicated().any()
        where = " at any broker that they reach" if has_bridges else ""
        yield (
            f"Nobody subscribes to {count:,} published {noun(count, 'messages')}{where}"
            f"{tables.tell_place(rows)}. The figures for delivery, latency and loss exclude such "
            "messages."
        )


def _unsubscribed(tables: Tables) -> Iterator[str]:
    """Yield a sentence for each group of programs of whose messages only some had a subscriber."""
    programs = tables.nodes.loc[tables.nodes["section"] == "devices", "role"]
    for group, rows in tables.balance[tables.balance["group"].isin(programs)].groupby("group"):
        for _, at_point in rows.groupby("point"):
            missed = at_point.loc[at_point["outcome"] == NO_SUBSCRIBER, "count"].sum()
            if missed and (at_point["subscriber"] != "").any():
                yield (
                    f"{missed:,} {noun(missed, 'messages')} from group {group} reached the broker "
                    f"while nobody had subscribed to the topic{tables.tell_place(at_point)}. The "
                    "loss counts such a message only if it is retained and a later subscription "
                    f"matches it. For the others, devices.{group}.startDelay lets programs "
                    "subscribe first."
                )
                break


def _in_flight(tables: Tables) -> Iterator[str]:
    """Yield a sentence for each group that has many pending messages at some sweep point."""
    if not is_pending(tables.balance).any():
        return
    for group, rows in tables.balance.groupby("group"):
        waiting = rows["count"].where(is_pending(rows), 0).groupby(rows["point"]).sum()
        counts = rows.groupby("point")["count"].sum()
        shares = waiting / counts
        if shares.max() > MANY:
            point = shares.idxmax()
            place = ", ".join(
                f"{name} {value}" for name, value in zip(tables.names, tables.values[point])
            )
            affected = (shares > MANY).sum()
            others = f", the worst of {affected} such points" if affected > 1 else ""
            where = f" ({place}{others})" if place else ""
            yield (
                f"{waiting[point]:,} of {counts[point]:,} messages from group {group} were still "
                f"in flight at the end{where}. The figures for delivery, latency and loss exclude "
                "these messages."
            )


def _table(tables: Tables) -> Table:
    """A row for each point and group, and for its groups of subscribers, over all repetitions."""
    cells = []
    for (point, group), of_group in tables.balance.groupby(["point", "group"]):
        wanted = of_group[of_group["subscriber"] != ""]
        subscribers = Subscribers.from_rows(tables, wanted)
        parts = {
            f"{group} to {name}": wanted.iloc[subscribers.select(name)]
            for name in subscribers.find("")
        }
        for name, rows in {group: of_group, **parts}.items():
            counts = rows.groupby("outcome")["count"].sum()
            loss = loss_of(rows)
            cells.append(
                [
                    *tables.values[point],
                    name,
                    *(f"{counts.get(outcome, 0):,}" for outcome in HEADS),
                    "–" if math.isnan(loss) else percent(loss),
                ]
            )
    return Table([*tables.names, "group", *HEADS.values(), "loss"], cells, len(tables.keys) + 1)
