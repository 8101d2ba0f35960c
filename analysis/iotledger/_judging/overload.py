# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Whether a point is overloaded: more work keeps arriving than is served.

This is the only definition: single runs, sweeps, `precision` and `find` all use it.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from typing import Iterator

from .._base.text import human, percent
from .._evaluation import backlogs, batches, evaluator
from .._evaluation.flow_balance import Balance
from .._subjects import flows, load
from .._subjects.flows import Flow
from .._subjects.subject import Tables, once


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
    excess: float = math.nan
    """How much more was offered than served, as a share of what was served; NaN for gossip."""


@once
def find_overload(tables: Tables, point: int) -> Overload | None:
    """Return the fastest growth at a point, or else what sheds work, if there is either."""
    signs = [sign for flow in flows.of(tables) for sign in _examine_flow(tables, flow, point)]
    if not any(len(flows.operations(tables, flow, point)) for flow in flows.of(tables)):
        signs = [_from_queue(*queue) for queue in backlogs.weigh_queues(tables, None, point)]
    if not signs:
        return _find_saturating_gossip(tables, point)
    worst = max(signs, key=lambda sign: (sign.is_unbounded, sign.growth))
    return replace(worst, flows=tuple(name for sign in signs for name in sign.flows))


def _examine_flow(tables: Tables, flow: Flow, point: int) -> Iterator[Overload]:
    """Yield the first sign of overload during a flow, if there is one."""
    place = (tables, flow, point)
    is_main = flow in evaluator.of(tables).flows.main
    # Besides the main flows, this covers the transactions that a platform or a subscriber makes.
    if not is_main and (flow.is_preparing or flows.round_of(*place)):
        return
    if backlogs.is_sustained(*place) and (sign := next(_find_signs(*place), None)):
        has_end = flows.round_of(*place) and not batches.has_steady_load(*place)
        yield replace(sign, flows=(flow.name,), is_unbounded=sign.is_unbounded and not has_end)


def _find_signs(tables: Tables, flow: Flow, point: int) -> Iterator[Overload]:
    place = (tables, flow, point)
    balance = backlogs.weigh_flow(*place)
    if balance and balance.growth:
        yield _from_balance(f"a queue of {flow.spoken}", balance)
    queues = [_from_queue(*queue) for queue in backlogs.weigh_queues(*place)]
    yield from sorted(queues, key=lambda queue: -queue.growth)
    if balance:
        yield _from_balance(f"a queue of {flow.spoken}", balance)
    yield from (_from_queue(*queue) for queue in backlogs.weigh_demand(*place))
    if clients := backlogs.weigh_clients(*place):
        sent = percent(clients.served / clients.offered)
        reason = f"the clients of {flow.spoken} send only {sent} of their rate"
        yield Overload(reason, clients.growth, is_of_clients=True, excess=clients.excess)


def _from_queue(name: str, balance: Balance) -> Overload:
    return _from_balance(f"the wait for {name}" if balance.growth else name, balance)


def _from_balance(queue: str, balance: Balance) -> Overload:
    reason = f"{queue} stays full, and then sheds {percent(balance.shed)}"
    if balance.growth:
        reason = f"{queue} grows by {human(balance.growth, 's')} per second"
    return Overload(reason, balance.growth, is_unbounded=balance.growth > 0, excess=balance.excess)


def _find_saturating_gossip(tables: Tables, point: int) -> Overload | None:
    """Return a peer's resource, if membership gossip alone saturates it.

    Gossip is a fluid without arrivals, and peers that lag pass fewer messages on.
    """
    for use in load.of_points(tables).get(point, []):
        if (share := use.busy * use.gossip) >= load.FULL:
            name = load.NAMES[use.kind].format(use.node)
            return Overload(f"membership gossip alone takes {percent(share)} of {name}")
    return None
