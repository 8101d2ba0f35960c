# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the clients observed in a run, in a form that does not depend on timing."""

from __future__ import annotations

import itertools
import re
from dataclasses import dataclass
from typing import Iterable

from .case import LABEL, Case, Step

# For the time of a step and a client: what that client observed until the next step.
Outcome = dict[tuple[float, str], str]
FAILURE = (0.0, "run")  # the only key in the outcome of a run that failed
WINDOW = 20  # the default of max_inflight_messages


@dataclass(frozen=True)
class Event:
    """A message that a client received or, without a topic, a notice such as `refused 0x87`."""

    time: float  # [s]
    client: str
    text: str
    topic: str = ""
    qos: int = 0
    retain: bool = False


def summarize(case: Case, events: Iterable[Event]) -> Outcome:
    """Return the outcome of a run with these events."""
    groups: dict[tuple[Step, str], list[Event]] = {}
    for event in events:
        earlier = [step for step in case.steps if step.time <= event.time + 1e-6]
        groups.setdefault((earlier[-1], event.client), []).append(event)
    return {
        (step.time, client): _describe(_normalize(case, step, group))
        for (step, client), group in groups.items()
    }


def find_differences(first: Outcome, second: Outcome) -> list[tuple[float, str]]:
    """Return the steps and clients at which two outcomes differ, earliest first."""
    if FAILURE in first or FAILURE in second:
        return [FAILURE]
    return sorted(key for key in {*first, *second} if first.get(key) != second.get(key))


def _normalize(case: Case, step: Step, events: list[Event]) -> list[Event]:
    """Return one client's events of one step, in a fixed order wherever a race decides it."""
    if len(case.values("connection")) > 1:
        # Two bridges race with each other, and a queue preserves the result. Each topic keeps its
        # order, unless both bridges carry it.
        if _has_parallel_routes(case):
            events = sorted(events, key=lambda event: (len(event.text), event.text))
        return sorted(events, key=lambda event: (event.topic, event.qos, event.retain))
    if step.actor != events[0].client:
        if len(events) > WINDOW:
            # QoS 0 overtakes the messages that wait for acknowledgments to open the window.
            return sorted(events, key=lambda event: event.qos)
        # A QoS 2 message is delivered at its PUBREL, which races with further arrivals.
        return sorted(events, key=lambda event: event.qos == 2)
    return events


def _has_parallel_routes(case: Case) -> bool:
    owners: dict[str, str] = {}
    connection = ""
    for line in case.bridges:
        option, value = line.split(maxsplit=1)
        if option == "connection":
            connection = value
        elif option == "topic" and owners.setdefault(value.split("/")[0], connection) != connection:
            return True
    return False


def _describe(events: list[Event]) -> str:
    """Return a line such as `connected; up/a q1 retained m3; up/b q0 m4..m9`."""
    parts = []
    for heading, group in itertools.groupby(events, _heading):
        texts = [event.text.rstrip(".") or "(empty)" for event in group]
        if heading:
            parts.append(f"{heading} {_abbreviate(texts)}")
        else:
            parts += texts
    return "; ".join(parts)


def _heading(event: Event) -> str:
    if not event.topic:
        return ""
    parent, _, level = event.topic.rpartition("/")
    topic = f"{parent}/{LABEL}" if level == event.text.rstrip(".") else event.topic
    return f"{topic} q{event.qos}" + (" retained" if event.retain else "")


def _abbreviate(payloads: list[str]) -> str:
    """Return `m1..m2*2 m3` for m1, m1, m2, m2 and m3."""
    words: list[str] = []
    first = ""
    successor = None
    for payload, group in itertools.groupby(payloads):
        copies = len(list(group))
        suffix = f"*{copies}" if copies > 1 else ""
        if (payload, copies) == successor:
            words[-1] = f"{first}..{payload}{suffix}"
        else:
            first = payload
            words.append(payload + suffix)
        is_numbered = re.fullmatch(r"m\d+", payload)
        successor = (f"m{int(payload[1:]) + 1}", copies) if is_numbered else None
    return " ".join(words)
