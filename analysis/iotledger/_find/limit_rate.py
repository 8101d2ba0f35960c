# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Tells whether a broker's rate limit (`mqtt.rateLimit`) is what made a trial fail."""

from __future__ import annotations

from typing import NamedTuple

from .. import _core
from .._base import causes
from .._results.outcome import Outcome
from .._subjects import restrictions
from .._subjects.restrictions import RATE_LIMITED

SECTION = "mqtt.rateLimit."


class Exceeded(NamedTuple):
    """A rate limit that clients exceed."""

    key: str
    text: str


def find(over: Outcome, latency: float, is_loss: bool) -> Exceeded | None:
    """The limit that affects most packets, if its drops or delays can explain the failure.

    @param latency [s] the highest in the trial
    @param is_loss whether the trial failed by its losses
    """
    rows = over.tables.events[over.tables.events["event"] == RATE_LIMITED]
    wait = max((use.wait for use in over.uses if use.kind == "throttle"), default=0.0)
    is_delay = rows["cause_code"].map(causes.kind_of) == "delay"
    rows = rows[
        is_delay & (wait > latency / 4 or bool(wait and over.growth))
        | ~is_delay & (is_loss or bool(over.growth))
    ]
    if rows.empty:
        return None
    return Exceeded(*restrictions.tell_exceeded(rows, wait))


def tell_of_burst(outline: _core.Outline) -> list[str]:
    """The caveat of a limit that a rate limit sets, as its token bucket is full at the start of
    each run.
    """
    if not outline.mqtt or not outline.mqtt.rate_burst_s:
        return []
    return [
        f"caveat: the burst allowance ({SECTION}burst) absorbs a small excess in a short run, so "
        "a sustained load reaches the rate limit earlier; a longer duration makes the result more "
        "exact"
    ]
