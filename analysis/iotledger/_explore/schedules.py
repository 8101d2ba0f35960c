# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Fault schedules: as entries of a scenario, in a running simulation, and in words."""

from __future__ import annotations

from typing import Any, Iterable, NamedTuple

from .._base.text import listed, percent

DIGITS = 6  # of times [s]
TICK = 1e-9  # [s] A scenario's fault precedes the other events of its instant, and so must ours.


class Fault(NamedTuple):
    """A fault that `explore` adds to a scenario. Its times count as those of the key `faults`."""

    at: float
    """Start [s]."""
    duration: float
    """[s]."""
    type: str
    node: str
    others: tuple[str, ...] = ()
    """The other side of a partition; empty: all other nodes."""
    one_way: bool = False
    """Whether a partition drops only what `node` sends."""
    loss: float = 0.0
    """The share of packets that a degraded link drops."""
    delay: float = 0.0
    """What a degraded link adds [s]."""

    @property
    def end(self) -> float:
        """When the fault ends [s]."""
        return self.at + self.duration

    def to_dict(self) -> dict[str, Any]:
        """Returns the fault as an entry of the key `faults`."""
        entry: dict[str, Any] = {
            "type": self.type,
            "node": self.node,
            "at": f"{write_seconds(self.at)}s",
            "duration": f"{write_seconds(self.duration)}s",
        }
        optional = {
            "from": list(self.others),
            "oneWay": self.one_way,
            "loss": self.loss,
            "delay": self.delay and f"{write_seconds(self.delay)}s",
        }
        entry.update({name: value for name, value in optional.items() if value})
        return entry

    def __str__(self) -> str:
        others = listed(self.others) if self.others else "all other nodes"
        harm = f"loses {percent(self.loss)}" if self.loss else f"adds {self.delay:g} s of delay"
        what = {
            "crash": f"{self.node} crashes at",
            "stop": f"{self.node} is stopped at",
            "freeze": f"{self.node} freezes at",
            "link-down": f"the link of {self.node} is down from",
            "degrade": f"the link of {self.node} {harm} from",
            "partition": f"{self.node} {'cannot send to' if self.one_way else 'is cut off from'} "
            f"{others} from",
        }[self.type]
        return f"{what} {write_seconds(self.at)} s for {write_seconds(self.duration)} s"


Schedule = tuple[Fault, ...]  # in the order of their starts


def make_schedule(faults: Iterable[Fault]) -> Schedule:
    """Return faults in order, with their times as a file has them."""
    return tuple(
        sorted(
            fault._replace(at=round(fault.at, DIGITS), duration=round(fault.duration, DIGITS))
            for fault in faults
        )
    )


def replace_fault(schedule: Schedule, place: int, *faults: Fault) -> Schedule:
    """Return a schedule with other faults, or none, in the place of one."""
    return make_schedule([*schedule[:place], *faults, *schedule[place + 1 :]])


def write_seconds(time: float) -> str:
    """Return a time [s] without an exponent or trailing zeros."""
    return f"{time:.{DIGITS}f}".rstrip("0").rstrip(".")
