# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The results that a program gets from the simulation. A result is truthy if its `ok` is true."""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from .values import to_text

ACKS = ("ok", "refused", "lost")  # by the numbers of Publication::Outcome
VERDICTS = ("ok", "mismatch", "timeout", "undeliverable")  # by those of VerificationOutcome


class Ack(NamedTuple):
    """The outcome of `Node.publish`. It is truthy if the outcome is ok."""

    outcome: str
    """ok (the broker acknowledged the message; at QoS 0, the connection accepted it), refused, lost
    or timeout.
    """
    latency: float
    """Time from the call of `publish` until the outcome was known [s]."""

    @property
    def ok(self) -> bool:
        """Whether the outcome is ok."""
        return self.outcome == "ok"

    def __bool__(self) -> bool:
        return self.ok


@dataclass(frozen=True)
class Message:
    """A message that a device has received."""

    topic: str
    """The MQTT topic. Empty for data that another node sent with `send`."""
    payload: bytes
    time: float
    """When the device received the message [s], which may be before `receive` returns it."""
    qos: int = 0
    retain: bool = False
    sender: str = ""
    """Name of the node that sent the data with `send`. Empty for MQTT messages, which do not name
    their publisher.
    """
    mid: int = 0
    """The packet identifier, for `Node.ack`. It is 0 at QoS 0."""
    dup: bool = False
    """Whether the broker has marked it as sent again. A duplicate need not have this flag."""

    @property
    def text(self) -> str:
        """The payload as a string, without the zero padding that `size` added."""
        return to_text(self.payload.rstrip(b"\0"))

    def json(self) -> Any:
        """Parses the payload as JSON, and returns the value, such as a number, a list or a dict."""
        return json.loads(self.text)


class Verdict(NamedTuple):
    """The outcome of a key verification, or of asking devices to confirm a key. It is truthy if the
    outcome is ok.
    """

    outcome: str
    """ok, mismatch, timeout (an answer is missing) or undeliverable (the device has no such
    key).
    """
    replies: int = 0
    """Number of answers received."""
    errors: tuple[str, ...] = ()
    """The witnesses that have a different key."""
    missing: tuple[str, ...] = ()
    """The witnesses that did not answer."""
    finding: str = ""
    """The strategy's description of the problem."""

    @property
    def ok(self) -> bool:
        """Whether the outcome is ok."""
        return self.outcome == "ok"

    def __bool__(self) -> bool:
        return self.ok


def make_verdict(
    outcome: int, replies: int, errors: list[int], missing: list[int], finding: str
) -> Verdict:
    """Return the Verdict for the outcome number and the device numbers that the simulator gives."""
    return Verdict(
        VERDICTS[outcome],
        replies,
        tuple(f"device{number}" for number in errors),
        tuple(f"device{number}" for number in missing),
        finding,
    )


@dataclass(frozen=True)
class Prepared:
    """What is needed to submit an endorsed transaction."""

    arguments: tuple[bytes, ...] = field(repr=False)
    chaincode: str = field(repr=False)
    payload: bytes = field(repr=False)


@dataclass(frozen=True)
class Transaction:
    """The outcome of `Node.submit`, `endorse` or `evaluate`. It is truthy if `ok` is true."""

    ok: bool
    """Whether it was committed as valid, or endorsed or evaluated without an error."""
    code: str
    """As in transactions.csv: VALID, OK, MVCC_READ_CONFLICT, or the gRPC status that ended it."""
    value: str
    """The chaincode's return value."""
    error: str
    """The gateway's error message, including the message of the chaincode's `Refused`."""
    id: str
    block: int
    """Number of the block that contains the transaction, or 0 if there is none."""
    latency: float
    """Time from the call until the transaction ended [s]."""
    prepared: Prepared | None = None
    """None unless it was endorsed. Only then can `Node.submit` take the transaction."""

    def __bool__(self) -> bool:
        return self.ok


class Reply(NamedTuple):
    """The outcome of a service request made with `Node.call`. It is truthy if the outcome is ok."""

    outcome: str
    """As in requests.csv: ok, refused, unavailable, timeout or failed."""
    code: str
    """The provider's status, or Fabric's code for a failed transaction."""
    value: str
    """The provider's return value."""
    latency: float
    """Time from the call until the request ended [s]."""

    @property
    def ok(self) -> bool:
        """Whether the outcome is ok."""
        return self.outcome == "ok"

    def __bool__(self) -> bool:
        return self.ok


class Refused(Exception):
    """Raise this in a chaincode or a service handler to return an error response, or in a
    `node.operation` block to end it as a failure. The run continues.
    """

    def __init__(self, message: str = "refused", status: int = 1):
        """`status` is the status code of a service's response, from 1.

        A chaincode responds with `status` if it is at least 400, and otherwise with 500.
        """
        super().__init__(message)
        if not 0 < abs(status) < 2**31:
            raise ValueError(f"status: expected a code of 32 bits other than 0, got {status}")
        self.status = status
