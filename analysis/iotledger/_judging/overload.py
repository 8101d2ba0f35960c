# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether a point is overloaded: under a sustained load, a queue grows, or stays full and sheds.

This is the only definition: single runs, sweeps, `precision` and `find` all use it.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from typing import Iterator

from .._base import causes
from .._base.text import human, percent
from .._evaluation import batches, evaluator, stability
from .._subjects import flows, load, restrictions
from .._subjects.flows import Flow
from .._subjects.subject import Tables, once

SENT = 0.97  # of the rate that was asked for: clients that send less fall behind. Our choice.
FEWEST = 40  # transactions of a round that tell its send rate


@dataclass(frozen=True)
class Overload:
    """What shows that a point is overloaded. An `Answer` keeps it, so it holds only plain data."""

    reason: str
    """Such as `a queue of create grows by 50 ms per second`."""
    growth: float = 0.0
    """By how much the wait in a queue grows [s/s]; 0 if work is shed instead."""
    flows: tuple[str, ...] = ()
    """The names of all flows that show overload; empty if none of them does by itself."""
    is_of_clients: bool = False
    """Whether the sign is that a round's clients fall behind their rate."""
    is_unbounded: bool = False
    """Whether a queue grows under a load that may go on, so that there are no long-run figures. A
    round that `precision` only repeats has an end, and clients that fall behind just send less.
    """


@once
def find_overload(tables: Tables, point: int) -> Overload | None:
    """Return the fastest growth at a point, or else what sheds work, if there is either."""
    signs = []
    for flow in flows.of(tables):
        # A ramp or a recording is no sustained load.
        if not flows.patterns(tables, flow, point) & {flows.CHANGING, flows.RECORDED}:
            if sign := next(_find_signs(tables, flow, point), None):
                place = (tables, flow, point)
                has_end = flows.round_of(*place) and not batches.has_steady_load(*place)
                is_unbounded = sign.growth > 0 and not has_end and not sign.is_of_clients
                signs.append(replace(sign, flows=(flow.name,), is_unbounded=is_unbounded))
    limit = _find_exceeded_limit(tables, point) or _find_saturating_gossip(tables, point)
    if signs:
        names = tuple(name for sign in signs for name in sign.flows)
        worst = max(signs, key=lambda sign: (sign.is_unbounded, sign.growth))
        return replace(limit if limit and not worst.growth else worst, flows=names)
    if not any(len(flows.operations(tables, flow, point)) for flow in flows.of(tables)):
        if queue := stability.find_sampled_growth(tables, None, point):
            return replace(_growing(f"the wait for {queue.name}", queue.growth), is_unbounded=True)
    return limit


def keeps_up(tables: Tables, flow: Flow, point: int, shortfall: float) -> bool:
    """Return whether a point's runs show that all of an open-loop flow is served in time.

    @param shortfall the offered rate over the throughput. By the utilization law, a throughput that
        reaches the offered rate multiplies each utilization by this.
    """
    uses = load.of_points(tables).get(point, [])
    busiest = max((use.busy for use in uses if use.kind != "throttle"), default=0.0)
    patterns = flows.patterns(tables, flow, point)
    return (
        bool(patterns)
        and patterns <= flows.OPEN_PATTERNS
        and bool(flows.operations(tables, flow, point).is_good.all())
        and not find_overload(tables, point)
        and busiest * max(shortfall, 1.0) < load.FULL
        and stability.has_emptied(tables, flow, point)
    )


def _find_signs(tables: Tables, flow: Flow, point: int) -> Iterator[Overload]:
    place = (tables, flow, point)
    if flow in evaluator.of(tables).flows.main:
        if growth := stability.growth_of(*place):
            yield _growing(f"a queue of {flow.spoken}", growth)
        if queue := stability.find_sampled_growth(*place) or stability.find_excess_demand(*place):
            yield _growing(f"the wait for {queue.name}", queue.growth)
        if (sent := _share_sent(*place)) < 1:
            reason = f"the clients of {flow.spoken} send only {percent(sent)} of their rate"
            yield Overload(reason, 1 / sent - 1, is_of_clients=True)
    elif flow.is_preparing or flows.round_of(*place):
        return
    # This also covers the transactions that a platform or a subscriber makes for a main flow.
    if share := stability.shedding_of(*place):
        yield Overload(f"a queue of {flow.spoken} stays full, and then sheds {percent(share)}")


def _growing(subject: str, growth: float) -> Overload:
    return Overload(f"{subject} grows by {human(growth, 's')} per second", growth)


def _share_sent(tables: Tables, flow: Flow, point: int) -> float:
    """Return the share of its rate that a round's clients sent if they fell behind, and else 1."""
    patterns = flows.patterns(tables, flow, point)
    if not flows.round_of(tables, flow, point) or not patterns <= flows.OPEN_PATTERNS:
        return 1.0
    if stability.is_disturbed(tables, point):
        return 1.0
    rows = tables.caliper
    rows = rows[(rows["point"] == point) & (rows["Name"] == flow.group)]
    counts = rows["Succ"] + rows["Fail"]
    if not counts.mean() >= FEWEST:
        return 1.0
    share = float((rows["Send Rate (TPS)"] / rows["Asked Rate (TPS)"]).mean())
    chance = stability.Z_995 / math.sqrt(counts.sum()) if flows.RANDOM in patterns else 0.0
    return share if 0 < share < SENT - chance else 1.0


def _find_exceeded_limit(tables: Tables, point: int) -> Overload | None:
    """Return a broker's rate limit, if one connection uses all of it and loses packets to it.

    That client may be one among many, or send messages that have no subscriber and so no flow.
    """
    uses = load.of_points(tables).get(point, [])
    for use in uses:
        if use.kind == "throttle" and use.busy >= stability.SATURATED:
            events = tables.events[tables.events["point"] == point]
            codes = events.loc[events["event"] == restrictions.RATE_LIMITED, "cause_code"]
            if (codes.map(causes.kind_of) == "overload").any():
                return Overload(f"{use.name} stays exhausted, and drops messages")
    return None


def _find_saturating_gossip(tables: Tables, point: int) -> Overload | None:
    """Return a peer's resource, if membership gossip alone saturates it.

    Its backlog need not grow steadily, because peers that lag pass fewer messages on.
    """
    for use in load.of_points(tables).get(point, []):
        if (share := use.busy * use.gossip) >= load.FULL:
            name = load.NAMES[use.kind].format(use.node)
            return Overload(f"membership gossip alone takes {percent(share)} of {name}")
    return None
