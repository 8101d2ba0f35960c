# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What failed, how often, how and whom it hit; and the points of a sweep at which nothing worked.

Nothing worked where all that was wanted failed: of key verification, no verification and no send came to an answer,
though rounds of them were wanted (that a wrong key was found is an answer); no message arrived; no request of the
platform was done; no viewing of a live stream lasted; no transaction and no query of a ledger's workload succeeded;
no message that a programmed device published went through. Such devices need not publish or call the ledger at all.
What only prepares these, as registering does, is no success where they fail.
"""

from __future__ import annotations

import re
from collections import Counter
from typing import TYPE_CHECKING, Any, Iterator, Mapping

import pandas as pd

from .._base.causes import kind_of
from .._base.node_names import NodeNames
from .._base.text import noun
from .._figures.report_page import Section, Table, sentence
from . import balance, guests
from .outcomes import Activity, activities_of
from .subject import Subject, once

if TYPE_CHECKING:
    from .subject import Tables

LONGEST = 200  # characters of a reason
TITLE = "failures by cause, with the affected nodes"
COLUMNS = ("type", "cause", "affected nodes", "count")
MOST_ROWS = {"terminal": 10, "report": 100}  # of the table of failures; of more, those that occur most
MOST_NAMES = 3  # of those that were hit
NAME = re.compile(r"(.*?)(\d*)")


class Failures(Subject):
    """The failures of all tables, as a part of every report."""

    name = "summary"

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The same in the report."""
        if rows := rows_of(tables, MOST_ROWS["report"]):
            yield Section("Failures", sentence(TITLE), tables=[
                Table([*tables.names, *COLUMNS], rows, len(tables.keys) + len(COLUMNS) - 1)])


@once
def find(tables: Tables) -> dict[int, str]:
    """What went wrong at the points of a sweep at which nothing worked: a line for each.

    It does not quote a chaincode's errors, because an answer has a note for each of them.
    """
    is_quoted = tables.events["cause_code"].map(kind_of) == "chaincode"
    return _find(tables, tables.events[~is_quoted])


@once
def find_with_errors(tables: Tables) -> dict[int, str]:
    """The same with a chaincode's errors, for a line that stands without an answer."""
    return _find(tables, tables.events)


def _find(tables: Tables, all_events: pd.DataFrame) -> dict[int, str]:
    events = dict(iter(all_events.groupby("point")))
    found = {}
    for point in tables.points:
        lines = []
        for activity in (own for own in activities_of(tables) if own.succeeded):
            ends = activity.counted(tables.whole(activity.name).ends)
            if (wanted := activity.wanted(tables, point, ends[ends["point"] == point.number])) is not None:
                reasons = activity.reasons(events.get(point.number, tables.events[:0]))
                lines.append(_of_all(tables, point.number, activity, wanted, reasons))
        if lines and all(lines):
            found[point.number] = "; ".join(lines)
    return found


def _of_all(tables: Tables, point: int, told: Activity, ends: pd.DataFrame, reasons: Counter[str]) -> str:
    """A line if all of these failed, else nothing."""
    if ends["is_good"].any():
        return ""
    if ends.empty:
        return _tell(told.none_began, Counter(), reasons)
    count = int(ends["count"].sum())
    what = (f"none of {count:,} {told.nouns} {told.succeeded}" if count > 1 else
            f"no {noun(count, told.nouns)} {told.succeeded.replace('were', 'was')}")
    counts: Counter[str] = Counter()
    for cause, times in zip(_causes(tables, point, told, "", ends), ends["count"]):
        counts[cause] += int(times)
    return _tell(what, counts, reasons)


def _tell(what: str, counts: Counter[str], reasons: Counter[str]) -> str:
    """One line with the most frequent outcomes and the most frequent reason."""
    ends = ", ".join(f"{count:,} {how}" for how, count in counts.most_common(3))
    reason = " ".join(reasons.most_common(1)[0][0].split()).removesuffix(":") if reasons else ""
    if len(reason) > LONGEST:
        reason = reason[:LONGEST] + "…"
    line = f"{what}: {ends}" if ends else what
    if reason in ends:
        return line
    if len(reasons) > 1:
        reason = f"most often: {reason}"
    return f"{line} ({reason})"


def _causes(tables: Tables, point: int, activity: Activity, flow: str, ends: pd.DataFrame) -> list[str]:
    """Why things failed at a point, in words: their outcome and code, or the reason behind these."""
    outcome, *codes = (ends[word] for word in activity.words if word != activity.group)
    statuses = list(map(activity.tell_end, outcome, codes[0] if codes else [""] * len(ends)))
    causes = {status: explain(tables, point, activity, flow, status) or status for status in set(statuses)}
    return [causes[status] for status in statuses]


@once
def kinds_of(tables: Tables) -> list[tuple[int, int, str, str, Any]]:
    """Each kind of failure at each point, the most frequent first: count, point, what failed, how, affected nodes."""
    found = [*balance.failures(tables), *guests.failures(tables)]
    balanced = set(tables.balance[["point", "run", "group"]].itertuples(index=False, name=None))
    for told in (activity for activity in activities_of(tables) if activity.succeeded):
        ends = told.counted(tables.whole(told.name).ends)
        for flow, bad in told.flows(ends[told.has_failed(ends)]):
            if not told.is_listed(tables, flow):
                continue
            # A run may have no balance, as with a real broker.
            bad = bad.loc[[(*run, told.balance_group(flow)) not in balanced for run in zip(bad["point"], bad["run"])]]
            for point, rows in bad.groupby("point"):
                causes = pd.Series(_causes(tables, int(point), told, flow, rows), rows.index, dtype=object)
                for cause, own in rows.groupby(causes):
                    found.append((int(own["count"].sum()), int(point), told.label(flow), cause, own["whom"].unique()))
    return sorted(found, key=lambda row: (-row[0], *row[1:4]))


def explain(tables: Tables, point: int, activity: Activity, flow: str, how: str) -> str:
    """The reason that stands in place of a status such as UNKNOWN; empty if the status says enough.

    Requests and anchors end with the status of a transaction, so the transactions are asked too.
    """
    ledger = (other.explain(tables, point, "", how) for other in activities_of(tables)
              if other.name == "transactions" and other is not activity)
    return activity.explain(tables, point, flow, how) or next(ledger, "")


def rows_of(tables: Tables, most: int) -> list[list[str]]:
    """A row of cells for each kind of failure at each point: the swept values, what failed, how, whom it hit, how often.

    @param most rows, the most frequent first
    """
    organizations: dict[int, Mapping[str, str]] = {}
    rows = []
    for count, point, kind, how, whom in kinds_of(tables)[:most]:
        if point not in organizations:
            organizations[point] = organizations_of(tables, point)
        rows.append([*tables.values[point], kind, how, name_all(whom, organizations[point]), f"{count:,}"])
    return rows


def name_all(names: Any, organizations: Mapping[str, str]) -> str:
    """`application3, 6, 9 … of Org3`: some of those that were hit. @param organizations that some nodes are of"""
    found = sorted((match[1], int(match[2] or 0), match[0]) for name in names if (match := NAME.fullmatch(name)))
    said, last = [], None
    for stem, _, name in found[:MOST_NAMES]:
        said.append(name.removeprefix(stem) if stem == last and stem != name else name)
        last = stem
    own = {organizations.get(name) for name in names}
    return (", ".join(said) + (" …" if len(found) > MOST_NAMES else "")
            + (f" of {own.pop()}" if len(own) == 1 and None not in own and len(set(organizations.values())) > 1 else ""))


def organizations_of(tables: Tables, number: int) -> dict[str, str]:
    """The organization of each client of the ledger at a point."""
    nodes = tables.nodes
    clients = nodes[(nodes["point"] == number) & (nodes["organization"] != "") & (nodes["section"] != "fabric")]
    return {name: organizations.replace(" ", " and ")
            for names, organizations in zip(clients["names"], clients["organization"]) for name in NodeNames.parse(names)}


def print_failures(tables: Tables) -> None:
    """Prints a line for each kind of failure, as `109 UNAVAILABLE: application3, 6, 9 … of Org3 (requests)`."""
    rows = rows_of(tables, MOST_ROWS["terminal"])
    if rows:
        print(f"{TITLE}:")
    for *values, kind, how, whom, times in rows:
        place = "".join(f", {name} {value}" for name, value in zip(tables.names, values))
        print(f"  {times} {how}: {whom or 'no particular node'} ({kind}{place})")
