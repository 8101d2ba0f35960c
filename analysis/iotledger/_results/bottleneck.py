# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Where work waits, and the key that changes this. `run`, its report and `find` all ask here."""

from __future__ import annotations

from typing import Collection, NamedTuple

import pandas as pd

from .._base import causes
from .._base.definitions import STAGE_LABELS
from .._base.described import CAUSES, Cause
from .._base.text import human, listed, noun, percent
from .._subjects import private_data, restrictions, transactions, wifi
from .._subjects.load import FAMILIES, FULL, NAMES, Use
from .._subjects.operations import DROPPED
from .._subjects.tables import Tables
from .answer_sentences import Places
from .outcome import Outcome

NEAR = 0.7  # utilization from which a resource is near its limit
SHARE_OF_LATENCY = 0.25  # of the highest latency, from which a wait explains it
FEWEST_SAMPLES = 3  # with a wait for a window; fewer may show only a burst
QUEUE = CAUSES[Cause.MESSAGE_DROPPED]["key"]
BLOCK, POOL = "fabric.BatchSize.MaxMessageCount", "fabric.SmartBFT.RequestPoolSize"
LINK = "network.links[].rate"  # which overrides the rate of any node's link
# By kind of load.csv: the key to change, and the change that doubles the capacity.
REMEDIES = {
    "cpu": ("hosts.{host}.speed", "twice the CPU speed of the {role} hosts"),
    "thread": ("hosts.{host}.speed", "twice the core speed of {node}"),
    "inbox": ("hosts.{host}.speed", ""),
    "commit": ("hosts.{host}.speed", "twice the core speed of the peer hosts"),
    "disk": ("hosts.{host}.disk", "twice the disk speed of the {role} hosts"),
    "sending": (LINK, "twice the link rate of {node}"),
    "receiving": (LINK, "twice the link rate of {node}"),
    "trunk": ("network.trunk.rate", "twice network.trunk.rate"),
    "channel": ("wifi.{node}.rate", "a second channel for half of the stations of {node}"),
    "throttle": ("mqtt.rateLimit", ""),
    "outbox": ("mqtt.maxInflightMessages", "twice mqtt.maxInflightMessages"),
    "window": ("mqtt.sendMaximum", ""),  # the broker's Receive Maximum may be lower
    "consensus": (BLOCK, f"twice {BLOCK}"),
    "verification": ("keyVerification.verification", ""),
    "private-data": ("fabric.gossip.pvtData.pullRetryThreshold", ""),
}


class Bottleneck(NamedTuple):
    """What limits a run."""

    kind: str  # core, link, disk, queue, time-out, failure, clients, battery or latency
    subject: str
    remedy: str = ""  # that doubles what it can take
    use: Use | None = None
    predicate: str = ""  # such as "is busy 100 % of the time"
    key: str = ""  # to change, unless the other words name it
    may_be_symptom: bool = False  # whether work would also wait here behind another bottleneck

    @property
    def text(self) -> str:
        """The bottleneck as a noun phrase, with its key."""
        return f"{self.subject}{self.predicate and ', which '}{self.predicate}{self._see}"

    def sentence(self, place: str) -> str:
        """Return the same as a sentence, which names the point of a sweep if `place` does."""
        if not self.predicate:
            return f"{self.subject}{place and f' (with {place})'}{self._see}"
        return f"{self.subject} {self.predicate}{place and f' with {place}'}{self._see}"

    @property
    def _see(self) -> str:
        return f"; see {self.key}" if self.key else ""


class Line(NamedTuple):
    """What an answer says about the bottlenecks of all its points."""

    text: str
    is_near_limit: bool  # whether it is worth a reader's attention


def find(outcome: Outcome, counts_losses: bool = True) -> Bottleneck | None:
    """Return where work waits in a run, or None. A run with a growing queue always has a place.

    @param counts_losses whether a limit counts that only drops or rejects work
    """
    if outcome.uses and outcome.uses[0].busy >= FULL:
        is_rate_limit = outcome.uses[0].kind == "throttle"
        exceeded = _of_rate_limit(outcome, counts_losses=True) if is_rate_limit else None
        return exceeded or of_use(outcome, outcome.uses[0])
    counts_losses = counts_losses or bool(outcome.growth)
    return (
        _of_rate_limit(outcome, counts_losses)
        or _of_wifi(outcome, counts_losses)
        or _of_ledger(outcome)
        or _of_window(outcome)
        or _of_senders(outcome, counts_losses)
        or (overflow(outcome) or _of_rejections(outcome) if counts_losses else None)
        or _of_growth(outcome)
    )


def tell(
    tables: Tables, places: Places, failing: Collection[int] = (), slow: Collection[int] = ()
) -> Line:
    """Return the bottleneck of the busiest point that has one, or else the busiest resource.

    @param failing the points that do not meet the requirement, which come first
    @param slow those of them that miss a latency or a throughput, which a timer may explain
    """
    outcomes = {point: Outcome(tables, point=point) for point in tables.runs}
    busy = {
        point: outcome.uses[0].busy if outcome.uses else 0.0 for point, outcome in outcomes.items()
    }
    found = {point: limit for point, outcome in outcomes.items() if (limit := find(outcome))}
    for point in slow:
        if point not in found and (timer := _of_batch_timeout(outcomes[point])):
            found[point] = timer
    candidates = [point for point in found if point in failing] or list(found or busy)
    point = max(candidates, key=busy.__getitem__)
    if found:
        text = found[point].sentence(places.one(point))
        if others := len(found) - 1:
            text += (
                f"; {others} more {noun(others, 'points')} {'have' if others > 1 else 'has'} one"
            )
        return Line(text, True)
    if not busy[point]:
        return Line("", False)
    name = outcomes[point].uses[0].name
    text = f"none; the busiest resource is {name} ({percent(busy[point])} utilization)"
    return Line(text, busy[point] >= NEAR)


def of_use(outcome: Outcome, use: Use) -> Bottleneck:
    """Return a resource or a queue of load.csv as a bottleneck."""
    node = use.node or use.queue
    key, remedy = REMEDIES.get(use.kind, ("", ""))
    if "{host}" in key:
        hosts = outcome.tables.of_nodes(
            pd.DataFrame({"point": [outcome.point], "node": [node]}), "host"
        )
        key = key.format(host=hosts.iloc[0] or use.role)
    if (use.kind, use.role) == ("thread", "broker"):
        key = f"mqtt.threads and {key}"
    wait = human(use.wait, "s")
    is_window = use.kind in ("outbox", "window")
    predicate = f"is busy {percent(use.busy)} of the time"
    if use.kind == "outbox":
        predicate = f"holds messages for up to {wait} because the in-flight window is full"
    elif use.kind == "window":
        predicate = f"is full, so that messages wait for up to {wait}"
    elif use.kind == "consensus":
        predicate += ", deciding one block at a time"
    elif use.kind == "private-data":
        events = outcome.events
        missing = int(events.loc[events["event"] == private_data.MISSING, "count"].sum())
        predicate = f"holds up a block for up to {wait}"
        predicate += f" ({missing:,} {noun(missing, 'write sets')} missing)" if missing else ""
    return Bottleneck(
        next((family for family, kinds in FAMILIES.items() if use.kind in kinds), "queue"),
        use.name,
        remedy.format(role=use.role, node=node),
        use,
        predicate,
        key.format(node=node),
        is_window,
    )


def overflow(outcome: Outcome) -> Bottleneck | None:
    """Return the broker's queue that dropped most messages, if any did."""
    rows = outcome.of_point(outcome.tables.balance)
    rows = rows[rows["cause"].isin(causes.texts_of(Cause.MESSAGE_DROPPED))]
    rows = rows[rows["group"] != "attacker"]
    if rows.empty:
        return None
    node, count = rows.groupby("node")["count"].sum().idxmax(), int(rows["count"].sum())
    # No remedy is estimated: a burst need not grow in proportion to the load.
    return Bottleneck(
        "queue",
        f"a broker's queue for {node or 'a subscriber'}",
        predicate=f"overflows and drops {count:,} {noun(count, 'messages')}",
        key=QUEUE,
        may_be_symptom=True,
    )


def _explains_latency(outcome: Outcome, wait: float) -> bool:
    return wait > SHARE_OF_LATENCY * outcome.highest_latency


def _of_rate_limit(outcome: Outcome, counts_losses: bool) -> Bottleneck | None:
    """Return the rate limit that affects most packets, unless its delays are negligible."""
    rows = outcome.events[outcome.events["event"] == restrictions.RATE_LIMITED]
    if rows.empty:
        return None
    wait = max((use.wait for use in outcome.uses if use.kind == "throttle"), default=0.0)
    is_delay = rows["cause_code"].map(causes.kind_of) == "delay"
    counts_delays = _explains_latency(outcome, wait) or bool(wait and outcome.growth)
    rows = rows[(is_delay & counts_delays) | (~is_delay & counts_losses)]
    if rows.empty:
        return None
    key, text = restrictions.tell_exceeded(rows, wait)
    return Bottleneck("queue", text, f"twice {key}")


def _of_wifi(outcome: Outcome, counts_losses: bool) -> Bottleneck | None:
    cells = outcome.of_point(outcome.tables.wifi)
    if cells.empty:
        return None
    text = (wifi.tell_out_of_range(cells) if counts_losses else "") or wifi.tell_retry_drops(cells)
    return Bottleneck("link", text, key="wifi.*.radius") if text else None


def _of_ledger(outcome: Outcome) -> Bottleneck | None:
    """Return BFT ordering or a wait for private data, which limit while all hosts are idle."""
    for use in outcome.uses:
        if use.kind == "consensus" and use.busy >= NEAR and outcome.growth:
            return of_use(outcome, use)
        if use.kind == "private-data" and (
            use.busy >= NEAR or _explains_latency(outcome, use.wait)
        ):
            return of_use(outcome, use)
    if (outcome.events["event"] == "pool-full").any():
        return Bottleneck("queue", "an orderer's request pool", predicate="is full", key=POOL)
    return None


def _of_batch_timeout(outcome: Outcome) -> Bottleneck | None:
    """Return Raft's batch timeout if it cuts most blocks, and that wait is the longest stage."""
    blocks = outcome.of_point(outcome.tables.blocks)
    by_timer = blocks["reason"] == "timeout"
    if not by_timer.mean() > 0.5 or any(use.kind == "consensus" for use in outcome.uses):
        return None
    for flow in outcome.main:
        stages = flow.activity.stages(flow.rows[flow.rows["good"]])
        means = pd.Series({stage: times.mean() for stage, times in stages.items()}, dtype=float)
        if means.notna().any() and means.idxmax() == "cut":
            size = blocks.loc[by_timer, "transactions"].mean()
            return Bottleneck(
                "time-out",
                "the batch timeout",
                predicate=f"cuts most blocks, with {size:.3g} transactions on average",
                key=f"fabric.BatchTimeout and {BLOCK}",
            )
    return None


def _of_window(outcome: Outcome) -> Bottleneck | None:
    """Return the in-flight window for which messages wait longest, if that is no passing wait."""
    windows = [use for use in outcome.uses if use.kind in ("outbox", "window")]
    use = max(windows, key=lambda window: window.wait, default=None)
    if not use or not _explains_latency(outcome, use.wait):
        return None
    rows = outcome.of_run(outcome.tables.load)
    waits = (rows["kind"] == use.kind) & (rows["role"] == use.role) & (rows["wait_s"] > 0)
    # A window also stays full while a fault keeps its acknowledgements away.
    is_passing = waits.sum() < FEWEST_SAMPLES or outcome.tables.scenario(outcome.point).get(
        "faults"
    )
    if is_passing and not outcome.growth:
        return None
    found = of_use(outcome, use)
    if overflow(outcome):
        predicate = f"{found.predicate}, and a broker's queue overflows"
        return found._replace(predicate=predicate, key=f"{found.key} and {QUEUE}")
    return found


def _of_senders(outcome: Outcome, counts_losses: bool) -> Bottleneck | None:
    """Return a sender's queue for key verification, if it overflows or explains the latency."""
    flow = next((flow for flow in outcome.main if flow.name == "pubcheck"), None)
    if not flow:
        return None
    rows = flow.rows
    waits = rows["queue_s"].fillna(0.0)
    dropped = rows.loc[rows["outcome"] == DROPPED, "source"]
    overflows = counts_losses and len(dropped) > 0
    if not overflows and not waits.sum() > SHARE_OF_LATENCY * rows["latency_s"].sum():
        return None
    if overflows:
        node, predicate = dropped.mode()[0], "overflows"
    else:
        node = rows["source"].iloc[waits.argmax()]
        predicate = f"holds operations for up to {human(waits.max(), 's')}"
    reason, key = "a device verifies one key at a time", "keyVerification.verification"
    of_node = rows[rows["source"] == node]
    verifying = of_node["latency_s"] - of_node["queue_s"]
    if verifying[of_node["outcome"] == "timeout"].sum() > SHARE_OF_LATENCY * verifying.sum():
        reason = "an unanswered verification blocks it until its timeout"
        key = "keyVerification.verificationTimeout"
    elif overflows:
        key += f" and {CAUSES[Cause.SENDER_QUEUE_FULL]['key']}"
    subject = NAMES["verification"].format(node)
    return Bottleneck("queue", subject, predicate=f"{predicate} ({reason})", key=key)


def _of_rejections(outcome: Outcome) -> Bottleneck | None:
    """Return the concurrency limit of a peer that rejects most transactions, if any does."""
    rows = outcome.events[outcome.events["event"] == "failed"]
    rows = rows[rows["cause_code"].map(causes.kind_of) == "overload"]
    if rows.empty:
        return None
    counts = rows.groupby("cause_code")["count"].sum()
    code = str(counts.idxmax())
    ends = outcome.of_point(outcome.tables.whole("transactions").ends)
    labels = rows.loc[rows["cause_code"] == code, "round"].unique()
    total = ends.loc[ends["round"].isin(labels), "count"].sum()
    share = counts.max() / max(total, counts.max())
    rounds = f" of {listed(list(labels))}" if total < ends["count"].sum() else ""
    return Bottleneck(
        "queue",
        transactions.name_limit(code, outcome.tables.scenario(outcome.point)),
        predicate=f"rejects {percent(share)} of the transactions{rounds}",
        key=CAUSES[code]["key"],
        may_be_symptom=True,
    )


def _of_growth(outcome: Outcome) -> Bottleneck | None:
    """Return the stage whose time rises most, for a queue of which load.csv has no row."""
    if not outcome.growth:
        return None
    rises = {"": 0.0}  # by the words for a stage
    for flow in outcome.main:
        rows = flow.rows[flow.rows["good"]]
        is_late = (rows["begin"] > rows["begin"].median()).to_numpy()
        for stage, times in flow.activity.stages(rows).items():
            if (rise := times[is_late].mean() - times[~is_late].mean()) > 0:
                rises[f" in the stage '{STAGE_LABELS[stage]}' of {flow.name}"] = rise
    predicate = f"grows by {human(outcome.growth, 's')} per second"
    if outcome.uses and outcome.uses[0].busy >= NEAR:
        predicate += f", while {of_use(outcome, outcome.uses[0]).sentence('')}"
    return Bottleneck(
        "queue",
        f"a queue{max(rises, key=rises.__getitem__)}",
        predicate=predicate,
        may_be_symptom=True,
    )
