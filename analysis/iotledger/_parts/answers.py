# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a program hears back from the simulation. Each answer that has `ok` is true if that is."""

from __future__ import annotations

import json
from typing import Any, NamedTuple

from .values import to_text

ACKS = ("ok", "refused", "lost")  # by the numbers of Publication::Outcome
VERDICTS = ("ok", "mismatch", "timeout", "undeliverable")  # by those of VerificationOutcome


class Ack(NamedTuple):
    """What became of a published message."""

    outcome: str
    """ok (the broker has acknowledged it; at QoS 0, the connection has taken it), refused, lost or timeout."""
    latency: float
    """From the call of `publish` until the outcome was known [s]."""

    @property
    def ok(self) -> bool:
        """Whether the outcome is ok."""
        return self.outcome == "ok"

    def __bool__(self) -> bool:
        return self.ok


class Message(NamedTuple):
    """A message that a device has received."""

    topic: str
    """Empty for data that another node has sent by `send`."""
    payload: bytes
    time: float
    """When the device had read it [s], which may be before the program takes it."""
    qos: int = 0
    retain: bool = False
    sender: str = ""
    """Name of the node that has sent it by `send`. MQTT does not tell who has published."""

    @property
    def text(self) -> str:
        """The payload as text, without the zeros that `size` has added."""
        return to_text(self.payload.rstrip(b"\0"))

    def json(self) -> Any:
        """What the payload says in JSON: a number, a list or a dict."""
        return json.loads(self.text)


class Verdict(NamedTuple):
    """How the verification of a key has ended, or what its witnesses have answered."""

    outcome: str
    """ok, mismatch, timeout (an answer is missing) or undeliverable (the device holds no such key)."""
    replies: int = 0
    """How many answers came."""
    errors: tuple[str, ...] = ()
    """The witnesses that hold another key."""
    missing: tuple[str, ...] = ()
    """The witnesses that have not answered."""
    finding: str = ""
    """What the strategy says is wrong."""

    @property
    def ok(self) -> bool:
        """Whether the outcome is ok."""
        return self.outcome == "ok"

    def __bool__(self) -> bool:
        return self.ok


def make_verdict(outcome: int, replies: int, errors: list[int], missing: list[int], finding: str) -> Verdict:
    """A verdict of what the simulator says."""
    return Verdict(VERDICTS[outcome], replies, tuple(f"device{number}" for number in errors),
                   tuple(f"device{number}" for number in missing), finding)


class Transaction(NamedTuple):
    """What became of a call of the chaincode."""

    ok: bool
    """Whether it was committed as valid, or evaluated without an error."""
    code: str
    """As in transactions.csv: VALID, OK, MVCC_READ_CONFLICT, or the gRPC status that ended it."""
    value: str
    """What the chaincode has returned."""
    error: str
    """What the gateway says went wrong, with the text of the chaincode's `Refused`."""
    id: str
    block: int
    """Number of the block that has it; 0: none has."""
    latency: float
    """From the call until its end [s]."""

    def __bool__(self) -> bool:
        return self.ok


class Reply(NamedTuple):
    """What became of a request for a service of the platform."""

    outcome: str
    """As in requests.csv: ok, refused, unavailable, timeout or failed."""
    code: str
    """The provider's status, or what Fabric says of a transaction that failed."""
    value: str
    """What the provider has returned."""
    latency: float
    """From the call until its end [s]."""

    @property
    def ok(self) -> bool:
        """Whether the outcome is ok."""
        return self.outcome == "ok"

    def __bool__(self) -> bool:
        return self.ok


class Refused(Exception):
    """Raise it in a chaincode, or in the handler of a service, to answer with an error. The run goes on."""

    def __init__(self, message: str = "refused", status: int = 1):
        """`status` is the code that a service answers with, from 1; a chaincode's is always 500."""
        super().__init__(message)
        if not 0 < abs(status) < 2**31:
            raise ValueError(f"status: expected a code of 32 bits other than 0, got {status}")
        self.status = status
