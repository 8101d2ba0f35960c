# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The spans of a critical path, named for people, from the steps that bindings/python-causes.cc
returns.
"""

from __future__ import annotations

import re
from collections import Counter
from typing import Any, Iterator, NamedTuple, Sequence

# In the order of CauseObserver::Kind. The marks take no time.
KINDS = ("computation", "disk", "transmission", "propagation", "queue", "retransmission", "timer")
MARKS = ("departure", "arrival", "begin", "end", "subject", "join")
UNNAMED = {
    "computation": "computation",
    "disk": "disk I/O",
    "transmission": "transmission",
    "propagation": "propagation",
    "queue": "wait for other work",
    "timer": "timer",
}
# What the timers of a class are for.
TIMERS = {
    "BftChain": "SmartBFT timer",
    "BftSynchronizer": "wait for missing blocks",
    "ChainSupport": "consensus timer",
    "BlockPuller": "retry delay",
    "DeviceNode": "sleep",
    "DirectTransaction": "commit timeout",
    "FabricClient": "client timer",
    "FaultSchedule": "duration of a fault",
    "GrpcClient": "gRPC reconnect delay",
    "GrpcConnection": "gRPC timer",
    "LedgerSubmitter": "retry delay",
    "LinuxTcpSocket": "TCP timer",
    "MtpRegistry": "announce interval",
    "PlatformGateway": "gateway batch timeout",
    "PointToPointNetDevice": "link",
    "RaftChain": "timeout of forwarding to the leader",
    "RaftLoop": "Raft tick",
    "TcpSocketBase": "TCP timer",
    "TelemetryPublisher": "publish interval",
    "TimedAction": "duration of the action",
    "TimedBlockCutter": "BatchTimeout",
}
NO_OWNERS = ("Lifeline", "Ptr")  # in the type of an event

Step = tuple[
    int, int, int, str, str, int, Sequence[Any]
]  # begin, end, kind, label, node, bytes, behind


class Span(NamedTuple):
    """A part of an operation's latency. Times are nanoseconds of the run."""

    begin: int
    end: int
    kind: str  # one of KINDS
    name: str
    node: str  # on a network, the sender
    peer: str = ""  # on a network, the receiver
    subject: str = ""  # what is worked on, as `Endorse request` or `block 7`
    link: str = ""  # on a network, whose link it is
    size: int = 0  # on a network, of the packet or train [B]
    behind: Sequence[
        tuple[str, int]
    ] = ()  # of a wait: what the work that ended it did meanwhile, and how long

    @property
    def duration(self) -> int:
        """[ns]"""
        return self.end - self.begin

    @property
    def place(self) -> str:
        """`peer1`, or `peer1 → orderer2`."""
        return f"{self.node} → {self.peer}" if self.peer else self.node


def of_steps(steps: Sequence[Step], source: str) -> list[Span]:
    """The spans that take time. @param source the node at which the first begins"""
    spans: list[Span] = []
    node, subject, size = source, "", 0
    passage: list[Span] | None = None  # since a departure
    is_leaving = False  # whether the subject is a message that has yet to leave
    is_message = False  # whether it is a message at all
    for begin, end, number, label, at, carried, behind in steps:
        kind = (*KINDS, *MARKS)[number]
        if kind == "arrival":
            spans += _on_links(passage or [], at, size)
            passage, node = None, at
        elif kind == "departure":
            spans += passage or []
            passage, node, size = [], at or node, carried
            if not is_leaving:  # another message leaves, which has no name
                subject = ""
                _unname_sending(spans)
            is_leaving = False
        elif passage is None:
            node = at or node
        if kind in ("subject", "begin", "end"):
            subject = label if kind == "subject" else ""
            is_leaving = is_message = kind == "subject" and carried > 0
        elif (
            end > begin
            and passage is None
            and not is_leaving
            and (kind == "timer" and is_message or kind == "queue" and not label)
        ):
            subject = ""  # what follows a timer, or a wait for other work, is another matter
        elif (
            kind == "join" and spans
        ):  # the wait for a batch is no part of the request that brought it
            spans[-1] = spans[-1]._replace(subject="")
        if kind in MARKS and end == begin:
            continue
        kind, label = (kind, label) if kind in KINDS else ("queue", "")
        span = Span(
            begin,
            end,
            kind,
            _name(kind, label),
            node,
            subject="" if kind == "timer" else subject,
            behind=_add_up(behind),
        )
        (spans if passage is None else passage).append(span)
    return [span for span in [*spans, *(passage or [])] if span.duration]


def _unname_sending(spans: list[Span]) -> None:
    """Takes the subject from the last spans, in which a message has waited to leave its node."""
    for place in reversed(range(len(spans))):
        span = spans[place]
        if span.peer or span.duration and span.kind in ("computation", "disk"):
            break
        spans[place] = span._replace(subject="")


def _on_links(passage: Sequence[Span], receiver: str, size: int) -> Iterator[Span]:
    """The spans between two nodes. The propagation is the last on each link."""
    links, passed = sum(span.kind == "propagation" for span in passage), 0
    for span in passage:
        link = (
            ""
            if links < 2 or span.kind == "retransmission"
            else span.node
            if passed == 0
            else receiver
            if passed == links - 1
            else "switches"
        )
        yield span._replace(peer=receiver, link=link, size=size)
        passed += span.kind == "propagation"


def _name(kind: str, label: str) -> str:
    """A label as it is, unless it is the mangled type of an event: that names the class whose timer
    it is.
    """
    if kind != "timer" or "3ns3" not in label:
        return label or UNNAMED[kind]
    known = [(label.find(f"{len(owner)}{owner}"), name) for owner, name in TIMERS.items()]
    owners = (
        label[found.end() :][: int(found[1])]
        for found in re.finditer(r"(?:iotledger|S\w?_)(\d+)(?=[A-Z])", label)
    )
    other = next((f"timer of {owner}" for owner in owners if owner not in NO_OWNERS), "timer")
    return min((own for own in known if own[0] >= 0), default=(0, other))[1]


def _add_up(behind: Sequence[Step]) -> list[tuple[str, int]]:
    sums: Counter[str] = Counter()
    for begin, end, number, label, node, _, _ in behind:
        kind = KINDS[number]
        is_local = node and kind not in ("transmission", "propagation")
        sums[_name(kind, label) + (f" at {node}" if is_local else "")] += end - begin
    return sums.most_common()
