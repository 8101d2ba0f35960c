# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""events.csv: faults, attacks and what was detected."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

import pandas as pd

from .._base.described import ATTACKS, FAULTS
from .._base.quantities import Quantity
from .._base.text import clipped, noun
from .._figures.report_page import MAX_ROWS, Section, Table
from .._store.measures import ATTACKED
from . import reconnects, restrictions
from .subject import Subject, once

if TYPE_CHECKING:
    from .subject import Tables

MAX_EVENTS = 30  # listed one by one; of more, how many of each kind there are
REFUSED = "refused"  # an event that a ledger can have very many of
LOG = "log"  # a line that the program of a device logged
MAX_LINES = 200  # of the log that are listed
LOAD_BEGAN = "load-began"  # the event from which a ledger's faults count


class Causes(Subject):
    """The codes of the causes of events."""

    name = "causes"


class Faults(Subject):
    """When each fault began and ended."""

    name = "faults"


def _with_codes(events: pd.DataFrame, causes: pd.DataFrame) -> pd.DataFrame:
    key = ["point", "run", "event", "cause"]
    coded = dict(zip(causes[key].itertuples(index=False, name=None), zip(causes["cause_code"], causes["message"])))
    with_cause = events.loc[events["cause"] != "", key]
    found = pd.DataFrame([coded.get(row, ("", "")) for row in with_cause.itertuples(index=False, name=None)],
                         with_cause.index, ["cause_code", "message"], dtype=object)
    return events.assign(**found.reindex(events.index, fill_value=""))


class Events(Subject):
    """Faults, attacks and what was detected."""

    name = "events"

    def read(self, tables: Tables) -> pd.DataFrame:
        """Adds `time` [s], which counts from when the load began, and `cause_code` and `message` of causes.csv."""
        rows = tables.all_events[tables.all_events["event"] != LOAD_BEGAN].astype({"count": float, "seconds": float})
        return _with_codes(rows, tables.causes).assign(time=tables.of_load(rows, "time_s"))

    def quantities(self, tables: Tables) -> Iterator[Quantity]:
        yield from reconnects.quantities(tables)
        yield from restrictions.quantities(tables)

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        reconnects.print_reconnects(tables, summary)
        restrictions.print_restrictions(tables)

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        yield from reconnects.show(tables, summary)
        yield from restrictions.show(tables)


@once
def faults(tables: Tables, point: int = 0) -> list[tuple[float, str]]:
    """When faults began and ended in the first run [s], and their names. @param point 0: that of `first_run`"""
    events = tables.of_first_run(tables.events, "time_s", point)
    # An attack that has no event of its own began with its first answer.
    answers = [f"{attack}-{answer}" for attack in set(ATTACKS) - set(events["event"]) for answer in ATTACKED]
    events = events[events["event"].str.removesuffix("-ended").isin(FAULTS)
                    | events["event"].isin(answers) & ~events.duplicated("event")]
    return [(time, f"{event} {nodes.iloc[0]}" if len(nodes) == 1 else f"{event} of {len(nodes)} nodes")
            for (time, event), nodes in events.groupby(["time", "event"])["node"]]


def show_all(tables: Tables) -> Iterator[Section]:
    """A few events with all that is known of them; of many, how many of each kind there were.

    What a ledger's peers and clients refused is only counted. What devices logged is `show_log`'s.
    """
    events = tables.events[tables.events["event"] != LOG]
    if events.empty:
        return
    notable = events[events["event"] != REFUSED] if "transactions" in tables else events
    shown, note = [], tables.tell_clock()
    if 0 < len(notable) <= MAX_EVENTS:
        shown.append(_listed(tables, notable))
    if len(notable) < len(events) or len(notable) > MAX_EVENTS:
        shown.append(_counted(tables, events))
        note = f"The column 'count' counts rows of events.csv; one row can report many messages. {note}".strip()
    yield Section("Events", note, tables=shown)


def show_log(tables: Tables) -> Iterator[Section]:
    """How much devices logged, and the beginning and the end of the first run that has a log."""
    lines = tables.events[tables.events["event"] == LOG]
    if lines.empty:
        return
    point, run = lines["point"].iloc[0], lines["run"].iloc[0]
    own = lines[(lines["point"] == point) & (lines["run"] == run)]
    half = MAX_LINES // 2
    parts = {"Lines": own} if len(own) <= MAX_LINES else {f"The first {half} lines": own[:half],
                                                          f"The last {half} lines": own[-half:]}
    place = ", ".join(f"{name} {value}" for name, value in zip(tables.names, tables.values[point]))
    yield Section("Log", f"Devices logged {len(lines):,} {noun(len(lines), 'lines')}; events.csv contains all of them. "
                  f"{tables.tell_clock()}".strip(), tables=[
                      Table(["time [s]", "node", "text"],
                            [[f"{time:.3f}", node, clipped(text)]
                             for time, node, text in zip(rows["time"], rows["node"], rows["detail"])],
                            3, f"{heading} of run {run}{place and f' with {place}'}", len(own) > MAX_EVENTS)
                      for heading, rows in parts.items()])


def _listed(tables: Tables, events: pd.DataFrame) -> Table:
    columns = ["point", "run", "time", "node", "event", "detail"]
    rows = [[*tables.values[point], run, f"{round(time, 3):g}", *cells]
            for point, run, time, *cells in events[columns].itertuples(index=False, name=None)]
    head = [*tables.names, "run", "time [s]", "node", "event", "detail"]
    return Table(head, rows, text_columns=len(head))


def _counted(tables: Tables, events: pd.DataFrame) -> Table:
    """The most frequent kinds at each point, over its repetitions."""
    rows = []
    for point, own in events.groupby("point"):
        counts = own["event"].value_counts().sort_index().sort_values(ascending=False, kind="stable")
        rows += [[*tables.values[point], kind, f"{count:,}"] for kind, count in counts.head(MAX_EVENTS).items()]
    is_long = len(rows) > MAX_EVENTS
    return Table([*tables.names, "event", "count"], rows[:MAX_ROWS], len(tables.keys) + 1, "Counts" * is_long, is_long)
