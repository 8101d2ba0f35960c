# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Searches for a battery life: how long their trials last, when they are hopeless, and what uses
the energy.

A periodic node draws a constant power plus an energy per cycle, so 1 / life is a straight line over
1 / interval.
"""

from __future__ import annotations

import math
import re
from dataclasses import replace
from typing import TYPE_CHECKING, Iterable, Sequence

from .._base.points import DAY
from .._results import conditions
from .._results.conditions import Clause
from .._results.outcome import Outcome
from .._subjects import battery, offline
from .._subjects.failures import groups_of
from .limit_key import Key
from .limit_length import Tree, number

if TYPE_CHECKING:
    from .limit_trial import Trial

INTERVAL = re.compile(r"(traffic|platform|devices)\..*\.(interval|period)")
# Keys of which more uses less energy.
SAVING = re.compile(r"mqtt\.keepAlive|traffic\.publishers.*\.batch|wifi\..*\.dtim")
LONGEST = 7 * DAY  # interval that is tried
AT_REST = 3600.0  # [s] an interval that is longer than any radio stays awake
GROUPS = {
    "traffic": ("publishers", "publisher"),
    "platform": ("applications", "application"),
}  # key and role


def is_asked(clauses: Iterable[Clause]) -> bool:
    """Whether a condition asks for a minimum battery life."""
    return any(own.quantity == conditions.BATTERY and not own.is_upper for own in clauses)


def adapt(key: Key) -> Key:
    """The key of such a search: times are written in minutes and hours, and an interval stays
    within a week.
    """
    greatest = max(LONGEST, key.value) if INTERVAL.fullmatch(key.name) else math.inf
    return replace(key, is_long=key.unit == "s", greatest=min(key.greatest, greatest))


def durations(tree: Tree, key: Key, value: float) -> dict[str, float]:
    """For how long each section has to run to tell the life of its nodes' batteries [s]. It follows
    BatteryRecorder.
    """
    hosts = {name: own for name, own in tree["hosts"].items() if "battery" in own}
    keep_alive = number(tree.get("mqtt", {}).get("keepAlive"))
    found = {}
    for section, (name, role) in GROUPS.items():
        if role in hosts or any("nodes" in own for own in hosts.values()):
            found[section] = max(
                (
                    _of_group(own, keep_alive * (section == "traffic"))
                    for own in groups_of(tree, section, name)
                    if number(own["count"])
                ),
                default=0.0,
            )
    if "subscriber" in hosts:
        found["traffic"] = max(
            found.get("traffic", 0.0), battery.needed_duration(0.0, "", keep_alive)
        )
    if key.name.startswith("devices.") and INTERVAL.fullmatch(
        key.name
    ):  # only the key tells a program's cycle
        found["devices"] = battery.needed_duration(value, "irregular", 0.0) + number(
            tree["devices"]["startSpread"]
        )
    return {section: math.ceil(seconds) for section, seconds in found.items() if seconds}


def _of_group(group: Tree, keep_alive: float) -> float:
    sleeps, arrivals = group.get("sleep") == "true", group["arrivals"]
    cycle = number(group.get("interval")) * (number(group["batch"]) if sleeps else 1)
    if sleeps or (arrivals == "periodic" and number(group.get("qos"))):
        keep_alive = 0.0
    if arrivals == "periodic":
        return battery.needed_duration(
            cycle, "irregular" if number(group["jitter"]) else "periodic", keep_alive
        )
    if arrivals == "bursts":
        cycle = number(group["burstLength"]) + number(group["pause"])
    return (
        battery.needed_duration(cycle, "random", keep_alive)
        if arrivals in ("poisson", "bursts")
        else 0.0
    )


def drain(clauses: Sequence[Clause], trial: Trial) -> float:
    """A trial's power as a share of what the condition allows; 0 if it asks for no battery life."""
    return max(
        (
            clause.bound / life
            for clause, life in zip(clauses, trial.measured)
            if is_asked([clause]) and life
        ),
        default=0.0,
    )


def tell_hopeless(key: Key, clauses: Sequence[Clause], trials: Iterable[Trial]) -> str:
    """Why no interval can meet the condition, if the two longest show that; else nothing."""
    last, *others = sorted(trials, key=lambda own: -own.value)
    if not INTERVAL.fullmatch(key.name) or not others or others[0].value < AT_REST:
        return ""
    for clause, before, after in zip(clauses, others[0].measured, last.measured):
        if is_asked([clause]) and not clause.holds(after) and not clause.holds(before):
            # The line through both, at an infinite interval. Chance may have the longer one use a
            # little more.
            rest = min(
                (last.value / after - others[0].value / before) / (last.value - others[0].value),
                1 / after,
            )
            if rest * clause.bound >= 1:
                return (
                    f"no interval can meet it: even without messages, the battery would last only about "
                    f"{battery.tell_life(1 / rest)}"
                )
    return ""


def tell_loss(clauses: Sequence[Clause], best: Trial) -> list[str]:
    """A line if the life at the limit comes with a loss that the condition does not bound."""
    tables = best.outcome.tables
    if not is_asked(clauses) or any(own.quantity in ("loss", "success") for own in clauses):
        return []
    if not (loss := battery.tell_loss(tables)):
        return []
    why = offline.tell_timeouts(tables) or offline.tell_nat(tables)
    return [
        f"note: this battery life comes with loss: {loss}{why and f' ({why})'}. To exclude that, add "
        "'and loss = 0' to the condition"
    ]


def tell_cause(clause: Clause, outcome: Outcome) -> str:
    """The batteries that fail a clause first, and what uses their energy."""
    rows = conditions.batteries_of(clause, outcome)
    host = rows.loc[rows["life_d"].fillna(math.inf).idxmin(), "host"]
    own = rows[rows["host"] == host]
    if not clause.statistic:
        own = own.nsmallest(1, "life_d")
    name = own["node"].iloc[0] if len(own) == 1 else host
    return f"the battery of {name}, which lasts {battery.tell_life(own['life_d'].mean())}: {battery.tell_uses(own)}"
