# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""load.csv: which cores, links, disks and queues were fullest."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator, NamedTuple, Sequence

import numpy as np
import pandas as pd

from .._base.text import human, percent
from .._figures import figures
from .._figures.report_figures import Figure, over_time, shortened, step_edges, title
from .._figures.report_page import Section, Table
from . import events, steady
from .subject import Subject, once

if TYPE_CHECKING:
    from .tables import Tables

# What the kinds of load.csv are called, and to which family they belong.
NAMES = {
    "cpu": "the CPU of {}",
    "thread": "a thread of {}",
    "disk": "the disk of {}",
    "sending": "the link from {}",
    "receiving": "the link to {}",
    "trunk": "the link from {}",
    "inbox": "the inbox of {}",
    "outbox": "the outbox of {}",
    "commit": "the commit of blocks to CouchDB at {}",
    "throttle": "the rate limit of {}",
    "channel": "the Wi-Fi channel of {}",
}
FAMILIES = {
    "core": ("cpu", "thread"),
    "link": ("sending", "receiving", "trunk", "channel"),
    "disk": ("disk",),
}
FULL = 0.9  # of the time busy; a wait grows as 1 / (1 - busy), so it is ten times the work there
MOST_LINES = 5  # in the terminal
ONE_NODE = 0.2  # of a role's busy time; a node that has less of it does not stand for the role


class Load(Subject):
    """Samples of the busiest cores, links, disks and queues."""

    name = "load"

    def print_summary(self, tables: Tables, summary: pd.DataFrame) -> None:
        """Names what was full, where anything was."""
        full = [
            (point, found[0])
            for point, found in of_points(tables).items()
            if found and found[0].busy >= FULL
        ]
        for point, use in full[:MOST_LINES]:
            place = ", ".join(
                f"{name} {value}" for name, value in zip(tables.names, tables.values[point])
            )
            print(
                f"bottleneck: {use.name} is busy {percent(use.busy)} of the time{place and f' ({place})'}"
            )
        if len(full) > MOST_LINES:
            print(f"bottleneck: see the report for {len(full) - MOST_LINES} more points")

    def show(self, tables: Tables, summary: pd.DataFrame) -> Iterator[Section]:
        """The fullest core, link, disk and queue of each point, and the same over time."""
        found = {point: own for point, own in of_points(tables).items() if own}
        if not found:
            return
        families = [
            family for family in FAMILIES if any(fullest(own, family) for own in found.values())
        ]
        head = [
            *tables.names,
            "bottleneck",
            *(f"busiest {family}" for family in families),
            "longest queue",
        ]
        cells = [
            [
                *tables.values[point],
                own[0].name if own[0].busy >= FULL else "none",
                *(_tell(fullest(own, family)) for family in families),
                _tell_queue(own),
            ]
            for point, own in found.items()
        ]
        drawn = sorted(
            sorted(found, key=lambda point: -found[point][0].busy)[: len(figures.CURVE_COLOURS)]
        )
        labels = {
            point: tables.labels(pd.DataFrame({"point": drawn}))[point] or "run 1"
            for point in drawn
        }
        which = (
            " of each sweep point" if len(drawn) == len(found) else " of the busiest sweep points"
        )
        yield Section(
            "Bottlenecks",
            "Utilization of the busiest core, link and disk, and the longest queueing delay. The table averages "
            "utilization separately during each kind of traffic, such as one workload round, and shows the "
            "highest mean. Warm-up and pauses between rounds are excluded. A resource whose highest mean is "
            f"at least {percent(FULL)} is a bottleneck. The table covers all repetitions, and the plots show the "
            f"first repetition{which * (len(found) != 1)}. {tables.tell_clock()}".strip(),
            dict(_over_time(tables, labels)),
            list(zip(labels.values(), figures.CURVE_COLOURS)) if len(drawn) > 1 else [],
            tables=[Table(head, cells, len(head))],
        )


class Use(NamedTuple):
    """How full the things of one kind and role were in some time, such as the cores of the peers.
    """

    kind: str
    role: str
    node: str  # that was the fullest for longest
    busy: float  # mean share of the time, of the fullest in each sample
    peak: float  # the greatest share in a sample
    queue: str  # the node with the longest wait
    wait: float  # [s]
    is_spread: bool = False  # whether many nodes took turns at being the busiest, so that none was as busy as `busy`
    couchdb: float = 0.0  # the share of a CPU's busy time that CouchDB takes

    @property
    def name(self) -> str:
        """`the CPU of peer1.org1`."""
        return NAMES[self.kind].format(
            f"the momentarily busiest {self.role} node"
            if self.is_spread
            else self.node or self.queue
        ) + (f" ({percent(self.couchdb)} of its load is CouchDB)" if self.couchdb else "")


def uses(rows: pd.DataFrame, spans: pd.DataFrame) -> dict[int, list[Use]]:
    """What was used at each point, the fullest first. `busy` is of the flow that used it most, over
    all repetitions.

    @param spans as `steady.spans` has them. The sample in which the work ends counts only until
        `idle`, however long
           the run has waited afterwards
    """
    found: dict[int, dict[tuple[str, str], Use]] = {
        int(point): {} for point in rows["point"].unique()
    }
    keys = ["point", "kind", "role"]
    rows = rows.assign(
        group=rows.groupby(keys).ngroup(), member=rows.groupby([*keys, "node"]).ngroup()
    )
    for _, of_flow in spans.groupby("flow", sort=False):
        for point, use in _uses_in(rows, of_flow):
            both = found[point].get((use.kind, use.role), use), use
            longest = max(both, key=lambda own: own.wait)
            found[point][use.kind, use.role] = max(
                both, key=lambda own: (own.busy, own.wait)
            )._replace(peak=max(own.peak for own in both), queue=longest.queue, wait=longest.wait)
    for own in found.values():
        _add_couchdb(own)
    # A thread that waits for a core counts as busy: where the cores are full, they are the cause.
    return {
        point: sorted(
            (
                use
                for use in own.values()
                if use.kind != "thread"
                or own.get(("cpu", use.role), use._replace(busy=0.0)).busy < FULL
            ),
            key=lambda use: -use.busy,
        )
        for point, own in found.items()
    }


def _add_couchdb(found: dict[tuple[str, str], Use]) -> None:
    """Makes CouchDB's load a share of the CPU that it runs on. Where that is full, the commit only
    waits for it.
    """
    couchdb = found.pop(("couchdb", "peer"), None)
    cpus = [key for key, use in found.items() if use.kind == "cpu" and use.busy > 0]
    if couchdb is None or not (
        cpus := [key for key in cpus if found[key].node == couchdb.node]
        or [key for key in cpus if key == ("cpu", "peer")]
    ):
        return
    cpu = found[cpus[0]]
    found[cpus[0]] = cpu._replace(couchdb=min(couchdb.busy / cpu.busy, 1.0))
    if cpu.busy >= FULL:
        found.pop(("commit", "peer"), None)


def _uses_in(rows: pd.DataFrame, spans: pd.DataFrame) -> Iterator[tuple[int, Use]]:
    """@param rows with the numbers `group` and `member` @param spans one for each run at most"""
    own = {name: column.to_numpy() for name, column in rows.merge(spans, on=steady.RUN).items()}
    own["weight"] = np.minimum(own["time_s"], own["end"]) - np.maximum(own["begin_s"], own["begin"])
    overlaps = own["weight"] > 0
    own = {name: column[overlaps] for name, column in own.items()}
    if not len(groups := own["group"]):
        return
    with np.errstate(all="ignore"):  # the last sample may be of an instant
        stretch = (own["time_s"] - own["begin_s"]) / (
            np.minimum(own["time_s"], own["idle"]) - own["begin_s"]
        )
        busy = np.minimum(own["busy"] * stretch, 1.0)
    times, peaks = pd.Series(busy * own["weight"]), np.where(own["time_s"] < own["idle"], busy, 0.0)
    of_node = times.groupby(own["member"]).transform("sum").to_numpy()
    firsts = np.unique(np.sort(groups), return_index=True)[1]
    # The row of each group with the busiest node, with the highest peak, and with the longest wait.
    tops = (
        np.lexsort((*order, groups))[firsts]
        for order in ((own["member"], -of_node), (-peaks,), (-own["wait_s"],))
    )
    lengths = (spans["end"] - spans["begin"]).groupby(spans["point"]).sum().to_dict()
    for time, busiest, highest, longest in zip(times.groupby(groups).sum().tolist(), *tops):
        point, kind, role, node = (own[name][busiest] for name in ("point", "kind", "role", "node"))
        mean = time / lengths[point]
        yield int(point), Use(
            kind,
            role,
            node,
            mean,
            max(mean, float(peaks[highest])),
            own["queue"][longest],
            float(own["wait_s"][longest]),
            bool(of_node[busiest] < ONE_NODE * time),
        )


def fullest(found: Sequence[Use], family: str) -> Use | None:
    """The fullest of a family of FAMILIES, if any was busy."""
    return next((use for use in found if use.kind in FAMILIES[family] and use.busy > 0), None)


@once
def of_points(tables: Tables) -> dict[int, list[Use]]:
    """What was used at each point under steady load. Answers, conditions and the report all read
    this.
    """
    return uses(tables.load, steady.spans(tables)) if len(tables.load) else {}


def _tell(use: Use | None) -> str:
    return (
        f"{use.name.removeprefix('the ')}: mean {percent(use.busy)}, peak {percent(use.peak)}"
        if use
        else ""
    )


def _tell_queue(found: Sequence[Use]) -> str:
    use = max(found, key=lambda own: own.wait)
    return (
        f"{NAMES[use.kind].format(use.queue).removeprefix('the ')}: {human(use.wait, 's')}"
        if use.wait
        else ""
    )


def _over_time(tables: Tables, labels: dict[int, str]) -> Iterator[tuple[str, Figure]]:
    first = tables.load[tables.load["run"] == tables.load.groupby("point")["run"].transform("min")]
    first = first.assign(
        begin=tables.of_load(first, "begin_s"), end=tables.of_load(first, "time_s")
    )
    shares: Figure = {"tickformat": "~%", "title": title("utilization")}
    waits: Figure = {"title": title("wait [s]")}
    for name, kinds, column, node, vertical in (
        ("Busiest core", FAMILIES["core"], "busy", "node", shares),
        ("Busiest link", FAMILIES["link"], "busy", "node", shares),
        ("Longest queue", tuple(NAMES), "wait_s", "queue", waits),
    ):
        rows = first[first["kind"].isin(kinds) & (first[column] > 0)]
        data = [
            _curve(
                rows[rows["point"] == point],
                first[first["point"] == point],
                column,
                node,
                label,
                colour,
            )
            for (point, label), colour in zip(labels.items(), figures.CURVE_COLOURS)
        ]
        if len(rows):
            yield (
                f"load-{name.split()[1]}",
                over_time(
                    data,
                    name,
                    {**vertical, "rangemode": "tozero"},
                    events.faults(tables) if len(labels) == 1 else (),
                ),
            )


def _curve(
    rows: pd.DataFrame, run: pd.DataFrame, column: str, node: str, label: str, colour: str
) -> Figure:
    """The greatest value in each step of time.

    @param run all rows of the run, whose samples are the steps
    """
    edges = np.unique(run[["begin", "end"]].to_numpy())
    edges = edges[step_edges(edges)]
    values, names = np.zeros(len(edges)), np.full(len(edges), "", dtype=object)
    rows = rows.sort_values(column, kind="stable")
    firsts = np.searchsorted(edges, rows["begin"], "right")
    counts = np.maximum(
        np.searchsorted(edges, rows["end"], "left") + 1 - firsts, 0
    )  # of the steps that a row covers
    covered = np.repeat(firsts + counts - np.cumsum(counts), counts) + np.arange(counts.sum())
    greatest = np.full(len(edges), -1)
    np.maximum.at(greatest, covered, np.repeat(np.arange(len(rows)), counts))
    shown = rows.iloc[greatest[greatest >= 0]]
    values[greatest >= 0], names[greatest >= 0] = shown[column], shown["kind"] + " " + shown[node]
    values[0], names[0] = values[1], names[1]
    return {
        "type": "scatter",
        "mode": "lines",
        "x": shortened(edges),
        "y": shortened(values),
        "text": names.tolist(),
        "name": label,
        "legendgroup": label,
        "line": {"shape": "vh", "color": colour, "width": 1.6},
        "hovertemplate": "%{text}: %{y} at %{x}s<extra></extra>",
    }
