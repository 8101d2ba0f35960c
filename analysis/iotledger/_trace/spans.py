# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The named spans of a critical path, from the steps that bindings/python-causes.cc returns."""

from __future__ import annotations

import enum
from collections import Counter
from typing import Any, Iterator, NamedTuple, Sequence


class Kind(enum.Enum):
    """What the time of a span is spent on."""

    COMPUTATION = "computation"
    DISK = "disk"
    TRANSMISSION = "transmission"
    PROPAGATION = "propagation"
    QUEUE = "queue"
    RETRANSMISSION = "retransmission"
    TIMER = "timer"


class Mark(enum.Enum):
    """A step that takes no time."""

    DEPARTURE = "departure"
    ARRIVAL = "arrival"
    BEGIN = "begin"
    END = "end"
    SUBJECT = "subject"
    JOIN = "join"


KINDS: dict[str, Kind | Mark] = {kind.value: kind for kind in (*Kind, *Mark)}
ON_NETWORK = (Kind.TRANSMISSION, Kind.PROPAGATION)
UNNAMED = {
    Kind.COMPUTATION: "computation",
    Kind.DISK: "disk I/O",
    Kind.TRANSMISSION: "transmission",
    Kind.PROPAGATION: "propagation",
    Kind.QUEUE: "wait for other work",
}

# begin, end, kind, label, node, bytes, behind, code of a timer
Step = tuple[int, int, str, str, str, int, Sequence[Any], str]


class Span(NamedTuple):
    """A part of an operation's latency. Times are nanoseconds of the run."""

    begin: int
    end: int
    kind: Kind
    name: str
    node: str  # on a network, the sender
    peer: str = ""  # on a network, the receiver
    subject: str = ""  # what is worked on, as `Endorse request` or `block 7`
    link: str = ""  # on a network, whose link it is
    size: int = 0  # on a network, of the packet or train [B]
    # Of a wait: what the work that ended it did meanwhile, and for how long.
    behind: Sequence[tuple[str, int]] = ()
    timer: str = ""  # its code

    @property
    def duration(self) -> int:
        """The length of the span [ns]."""
        return self.end - self.begin

    @property
    def place(self) -> str:
        """`peer1`, or `peer1 → orderer2`."""
        return f"{self.node} → {self.peer}" if self.peer else self.node


def of_steps(steps: Sequence[Step], source: str) -> list[Span]:
    """The spans that take time. @param source the node at which the first begins"""
    spans: list[Span] = []
    node = source
    subject = ""
    size = 0
    passage: list[Span] | None = None  # since a departure
    is_leaving = False  # whether the subject is a message that has yet to leave
    is_message = False  # whether it is a message at all
    for begin, end, name, label, at, carried, behind, timer in steps:
        kind = KINDS[name]
        if kind is Mark.ARRIVAL:
            spans += _on_links(passage or [], at, size)
            passage = None
            node = at
        elif kind is Mark.DEPARTURE:
            spans += passage or []
            passage = []
            node = at or node
            size = carried
            if not is_leaving:  # another message leaves, which has no name
                subject = ""
                _unname_sending(spans)
            is_leaving = False
        elif passage is None:
            node = at or node

        if kind is Mark.SUBJECT:
            subject = label
            is_leaving = is_message = carried > 0
        elif kind is Mark.BEGIN or kind is Mark.END:
            subject = ""
            is_leaving = is_message = False
        elif kind is Mark.JOIN and spans:
            # The wait for a batch is no part of the request that brought it.
            spans[-1] = spans[-1]._replace(subject="")
        elif end > begin and passage is None and not is_leaving:
            # What follows a timer, or a wait for other work, is another matter.
            if (kind is Kind.TIMER and is_message) or (kind is Kind.QUEUE and not label):
                subject = ""

        if isinstance(kind, Mark):
            if end == begin:
                continue
            kind = Kind.QUEUE
            label = ""
        span = Span(
            begin,
            end,
            kind,
            label or UNNAMED[kind],
            node,
            subject="" if kind is Kind.TIMER else subject,
            behind=_add_up(behind),
            timer=timer,
        )
        if passage is None:
            spans.append(span)
        else:
            passage.append(span)
    return [span for span in [*spans, *(passage or [])] if span.duration]


def _unname_sending(spans: list[Span]) -> None:
    """Takes the subject from the last spans, in which a message has waited to leave its node."""
    for place in reversed(range(len(spans))):
        span = spans[place]
        if span.peer or (span.duration and span.kind in (Kind.COMPUTATION, Kind.DISK)):
            break
        spans[place] = span._replace(subject="")


def _on_links(passage: Sequence[Span], receiver: str, size: int) -> Iterator[Span]:
    """The spans between two nodes. The propagation is the last on each link."""
    links = sum(span.kind is Kind.PROPAGATION for span in passage)
    passed = 0
    for span in passage:
        if links < 2 or span.kind is Kind.RETRANSMISSION:
            link = ""
        elif passed == 0:
            link = span.node
        elif passed == links - 1:
            link = receiver
        else:
            link = "switches"
        yield span._replace(peer=receiver, link=link, size=size)
        if span.kind is Kind.PROPAGATION:
            passed += 1


def _add_up(behind: Sequence[Step]) -> list[tuple[str, int]]:
    sums: Counter[str] = Counter()
    for begin, end, kind_name, label, node, *_ in behind:
        kind = Kind(kind_name)
        name = label or UNNAMED[kind]
        if node and kind not in ON_NETWORK:
            name += f" at {node}"
        sums[name] += end - begin
    return sums.most_common()
