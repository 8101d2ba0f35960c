# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What limits: why the first value beyond the limit fails, and what would help."""

from __future__ import annotations

import re
from collections import Counter
from typing import Callable, NamedTuple, Sequence

from .. import _core
from .._base import causes
from .._base.definitions import BATTERY, UTILIZATIONS
from .._base.described import CAUSES
from .._base.described import Cause as Code
from .._base.text import clipped, human, percent
from .._results.conditions import Clause
from .._results.evaluator import among
from .._results.outcome import SENT, Outcome
from .._subjects import offline, wifi
from .._subjects.blocks import of_workload
from .._subjects.load import FAMILIES, FULL, Use
from .._subjects.outcomes import other_reasons, reasons_of
from .._subjects.transactions import error_messages
from . import limit_battery, limit_rate

REMEDIES = {
    "cpu": "twice the CPU speed of the {role} hosts",
    "thread": "twice the core speed of {node}",
    "disk": "twice the disk speed of the {role} hosts",
    "sending": "twice the link rate of {node}",
    "receiving": "twice the link rate of {node}",
    "trunk": "twice network.trunk.rate",
    "channel": "a second channel for half of the stations of {node}",
    "outbox": "twice mqtt.maxInflightMessages",
    "commit": "twice the core speed of the peer hosts",
    "consensus": "twice fabric.BatchSize.MaxMessageCount",
}
KEYS = {
    "core": r"hosts\..*\.speed",
    "link": r"network\..*\.rate",
    "disk": r"hosts\..*Bandwidth",
}  # that these change
QUEUE = CAUSES[Code.MESSAGE_DROPPED]["key"]
PLAIN_KINDS = ("outage", "refusal")  # of the causes in balance.csv; a timeout has a cause in turn
TIMEOUTS = ("timeout", "DEADLINE_EXCEEDED")  # among outcomes and result codes
# The kind of cause that an event implies, as `causes.kind_of` names it.
EVENT_KINDS = {
    **dict.fromkeys(("censorship-suspected", "nat-timeout"), "timeout"),
    **dict.fromkeys(
        ("backlog-overflow", "message-dropped", "pool-full", "rate-limited"), "overload"
    ),
}
BLOCK, POOL = "fabric.BatchSize.MaxMessageCount", "fabric.SmartBFT.RequestPoolSize"
# The share of the time that saturated BFT orderers spend from cuts to decisions; the rest is for
# writing.
DECIDING = 0.8
NO_PARTS = ("latency", "cpu_time")  # among the times in a summary


class Cause(NamedTuple):
    """What limits."""

    kind: str  # core, link, disk, queue, time-out, failure, clients, battery or latency
    text: str
    remedy: str = ""  # that doubles what it can take
    use: Use | None = None


def find(
    over: Outcome,
    under: Outcome | None,
    broken: Sequence[Clause],
    probe: Callable[[], Cause | None],
    key: str,
    ledger: _core.LedgerOutline | None,
) -> Cause:
    """@param over the trial just beyond the limit
    @param under that just within it
    @param broken clauses, in `over`
    @param probe finds by further runs what holds a sender back
    @param key that is searched
    @param ledger that of the scenario of `over`, if it has one
    """
    for clause in broken:
        if clause.quantity in UTILIZATIONS and clause.is_upper:
            for use in among(over.uses, clause.quantity, clause.subject.lower()):
                return _of_use(use)
    if broken and all(clause.quantity == BATTERY for clause in broken):
        return Cause("battery", limit_battery.tell_cause(broken[0], over))
    failure = _of_failures(over)
    fails_more = over.answered < (under.answered if under else 1.0) - 0.005
    if over.uses and over.uses[0].busy >= FULL and over.uses[0].kind != "consensus":
        cause = _of_use(over.uses[0])
        is_sudden = under and all(
            use.busy < FULL * 0.8 for use in under.uses
        )  # those that gave up come back
        if failure and fails_more and is_sudden and failure.kind == "time-out":
            return cause._replace(
                kind="time-out", text=f"{failure.text}; they wait for {cause.text}"
            )
        return cause
    latency = max((flow.rows["latency_s"].max() for flow in over.main), default=0.0)
    outbox = next(
        (use for use in over.uses if use.kind == "outbox" and use.wait > latency / 4), None
    )
    is_loss = fails_more or any(clause.quantity in ("loss", "success") for clause in broken)
    if exceeded := limit_rate.find(over, latency, is_loss):
        return Cause("queue", exceeded.text, f"twice {exceeded.key}")
    if len(cells := over.tables.wifi) and (
        radio := (wifi.tell_out_of_range(cells) if is_loss else "") or wifi.tell_retry_drops(cells)
    ):
        return Cause("link", radio)
    if under and (cut_off := _of_offline(over, under)):
        return cut_off
    if is_loss and (lost := _of_balance(over, under, broken)):
        # A queue also overflows behind a full window, or under a load that grows it: then that is
        # the cause.
        if key == QUEUE or not (over.growth or (outbox and lost.kind == "queue")):
            return lost
    if ledger and ledger.consensus == "BFT" and (ordering := _of_bft(over)):
        return ordering
    if held_back := probe():
        return held_back
    if outbox:
        return of_outbox(outbox)
    if cut_off := _of_offline(over, None):
        return cut_off
    if failure and is_loss:
        return failure
    if over.sent < SENT:
        return Cause(
            "clients",
            f"the clients, which send only {percent(over.sent)} of the target rate",
            "twice workload.workers",
        )
    slowest = max(over.uses, key=lambda use: use.wait, default=None)
    if (
        slowest and slowest.wait > latency / 4 and not over.growth
    ):  # full for a while only, as by a burst
        same = [use for use in over.uses if (use.kind, use.role) == ("cpu", slowest.role)]
        use = same[0] if slowest.kind == "inbox" and same else slowest
        return _of_use(use)._replace(
            text=f"{use.name}, with a queueing delay of up to {human(slowest.wait, 's')}"
        )
    if over.uses and over.uses[0].busy >= 0.5 and not over.growth:
        return _of_use(over.uses[0])
    for use in over.uses if not over.growth else ():
        if (
            use.peak >= FULL and use.kind in FAMILIES["link"]
        ):  # a large message waits at its sender, not at the link
            return _of_use(use)._replace(
                text=f"{use.name}, which is saturated intermittently "
                f"(mean utilization {percent(use.busy)})"
            )
    return _of_parts(over, {clause.subject.lower() for clause in broken}, ledger)


def of_outbox(use: Use) -> Cause:
    """A broker's in-flight window towards a subscriber."""
    return Cause(
        "queue",
        f"{use.name}, where messages wait up to {human(use.wait, 's')} for a subscriber to "
        "acknowledge earlier ones: the in-flight window is full",
        REMEDIES["outbox"],
        use,
    )


def _of_use(use: Use) -> Cause:
    kind = next((family for family, kinds in FAMILIES.items() if use.kind in kinds), "queue")
    return Cause(
        kind,
        f"{use.name}, which is busy {percent(use.busy)} of the time",
        REMEDIES.get(use.kind, "").format(role=use.role, node=use.node),
        use,
    )


def _of_offline(over: Outcome, under: Outcome | None) -> Cause | None:
    """A NAT or a device's own timeout that ends connections in `over`, but not in `under`."""
    for tell in (offline.tell_nat, offline.tell_timeouts):
        if (text := tell(over.tables)) and not (under and tell(under.tables)):
            return Cause("time-out", text)
    return None


def _of_bft(outcome: Outcome) -> Cause | None:
    """SmartBFT decides one block at a time, so it can be saturated while all hosts and links are
    idle.
    """
    for _, blocks in (
        of_workload(outcome.tables).dropna(subset=["cut_s", "agreed_s"]).groupby("channel")
    ):
        deciding = blocks["agreed_s"] - blocks["cut_s"]
        busy = deciding.sum() / (blocks["agreed_s"].max() - blocks["cut_s"].min())
        if busy >= DECIDING and (blocks["reason"] == "count").mean() > 0.5:
            return Cause(
                "queue",
                f"BFT ordering, which decides one block at a time: most blocks are full "
                f"({BLOCK}), and a decision takes {human(deciding.mean(), 's')}",
                f"twice {BLOCK}",
            )
    if (outcome.tables.events["event"] == "pool-full").any():
        return Cause("queue", f"the orderers' request pools, which are full ({POOL})")
    return None


def _of_balance(over: Outcome, under: Outcome | None, broken: Sequence[Clause]) -> Cause | None:
    """The cause in the message balance whose share has risen most, if it needs no further
    explanation.
    """

    def shares(outcome: Outcome) -> dict[str, float]:
        rows = outcome.tables.balance[outcome.tables.balance["group"] != "attacker"]
        return {
            str(cause): of_cause["count"].sum() / rows["count"].sum()
            for cause, of_cause in rows.groupby("cause")
            if cause
        }

    before, after = shares(under) if under else {}, shares(over)
    cause = max(after, key=lambda name: after[name] - before.get(name, 0.0), default="")
    code = causes.CODES.get(cause, "")
    is_of_telemetry = {clause.subject.lower() for clause in broken} == {
        "telemetry"
    }  # other failures do not matter
    if (
        (code != Code.MESSAGE_DROPPED and causes.kind_of(code) not in PLAIN_KINDS)
        or after[cause] <= before.get(cause, 0.0)
        or any(
            not (is_of_telemetry or flow.activity.are_messages or flow.rows["good"].all())
            for flow in over.main
        )
    ):
        return None
    rows = over.tables.balance[over.tables.balance["cause"] == cause]
    node, count = rows.groupby("node")["count"].sum().idxmax(), f"{rows['count'].sum():,}"
    if code == Code.MESSAGE_DROPPED:
        return Cause(
            "queue",
            f"a broker's queue for {node or 'a subscriber'}, which overflows ({QUEUE}); messages "
            f"{cause}: {count}",
        )  # no estimate: a burst need not grow in proportion to the load
    return Cause(
        "failure",
        f"failed messages with the cause '{cause}': {count}{node and f', most of them at {node}'}",
    )


def _of_failures(outcome: Outcome) -> Cause | None:
    """The most frequent bad end, with what events.csv says of it."""
    ends: Counter[str] = Counter()
    for flow in outcome.main:
        column = next(word for word in flow.activity.words if word != flow.activity.group)
        ends.update(flow.rows.loc[~flow.rows["good"], column].astype(str).value_counts().to_dict())
    if not ends:
        return None
    end, count = ends.most_common(1)[0]
    events = outcome.tables.events
    reasons = error_messages(events[events["code"] == end]) + other_reasons(events)
    reason, kind = "", ""
    if reasons:
        text = reasons.most_common(1)[0][0]
        event = events[(events["cause"] == text) | (reasons_of(events) == text)].iloc[0]
        reason = clipped(" ".join(text.split()))
        kind = EVENT_KINDS.get(event["event"]) or causes.kind_of(event["cause_code"])
    is_late = end in TIMEOUTS or kind == "timeout"
    share = count / sum(len(flow.rows) for flow in outcome.main)
    if is_late:
        limit_kind = "time-out"
    elif kind == "overload":
        limit_kind = "queue"
    else:
        limit_kind = "failure"
    return Cause(
        limit_kind,
        f"{'timeouts: ' if is_late else ''}{percent(share)} end as {end}"
        f"{reason and f' ({reason})'}",
    )


def _of_parts(outcome: Outcome, named: set[str], ledger: _core.LedgerOutline | None) -> Cause:
    """Nothing is full: the step that takes longest.

    @param named flows that broken clauses are of
    """
    rows = outcome.summary
    flows = [flow for flow in outcome.flows if flow.name.lower() in named] or outcome.main
    names = tuple(f"{flow.name}." for flow in flows)
    times = rows[rows["unit"] == "s"]
    parts = times.loc[
        [name for name in times.index if name.startswith(names) and not name.endswith(NO_PARTS)]
    ]
    parts = parts.drop(
        [name.removesuffix("cut") + "commit" for name in parts.index if name.endswith(".cut")],
        errors="ignore",
    )  # the sum of three stages
    if parts.empty and outcome.growth:
        return Cause("queue", "no host or link is saturated, but a queue grows")
    if parts.empty:
        return Cause(
            "latency",
            "nothing is saturated: the latency comes from the links' rates, delays and losses",
        )
    part = parts["mean"].idxmax()
    text = f"{part} takes {human(parts['mean'].max(), 's')} on average"
    if outcome.growth:
        return Cause("queue", f"no host or link is saturated, but a queue grows: {text}")
    blocks = outcome.tables.blocks
    if (
        ledger
        and re.search(r"\.cut$|commit|order", part)
        and len(blocks)
        and (blocks["reason"] == "timeout").mean() > 0.5
    ):
        return Cause(
            "time-out",
            f"the batch timeout ({ledger.batch_timer_key}), for which blocks wait: {text}",
        )
    return Cause("latency", f"nothing is saturated: {text}")


def changes_key(cause: Cause, key: str) -> bool:
    """Whether the remedy is to change the very key that is searched."""
    if key in cause.remedy.split() or (key.endswith(".duty") and "duty" in cause.remedy):
        return True
    return bool(
        cause.use
        and cause.use.kind in FAMILIES.get(cause.kind, ())
        and re.fullmatch(KEYS[cause.kind], key)
    )


def next_full(cause: Cause, under: Outcome) -> tuple[float, str]:
    """By how much the remedy raises the load that can be taken, and what is full then, if anything
    is.

    The use of each thing grows as the load does: the utilisation law.
    """

    def is_same(use: Use) -> bool:
        bottleneck = cause.use
        return bool(
            bottleneck
            and use.role == bottleneck.role
            and any({use.kind, bottleneck.kind} <= set(kinds) for kinds in FAMILIES.values())
        )

    full = max((use.busy for use in under.uses if is_same(use)), default=1.0)
    for use in under.uses:
        if not is_same(use) and 2 * use.busy > full:
            return max(full / use.busy, 1.0), use.name
    return 2.0, ""
