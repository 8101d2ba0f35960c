# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The chaincode events that a device program receives, named as in Fabric's gateway API."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Callable, NamedTuple

from .values import to_text
from .waiting import Queue


class ChaincodeEvent(NamedTuple):
    """An event that a valid transaction has set."""

    event_name: str
    payload: bytes
    block_number: int
    transaction_id: str

    @property
    def text(self) -> str:
        """The payload as a string."""
        return to_text(self.payload)


@dataclass
class Checkpointer:
    """The position of the last event that a program has processed. Keep it in `node.disk`."""

    block_number: int | None = None
    """The block of that event. None until the first event is checkpointed."""
    transaction_id: str = ""
    """The transaction of that event."""

    def checkpoint_chaincode_event(self, event: ChaincodeEvent) -> None:
        """Notes that an event is processed, so that a new stream starts after it."""
        self.block_number = event.block_number
        self.transaction_id = event.transaction_id


class ChaincodeEvents:
    """A stream of events, in the order of the ledger: `async for event in events: ...`.

    The loop ends when the stream fails, for example with the gateway's peer. As in Fabric's SDKs,
    the stream does not reconnect.
    """

    error: str
    """Why the stream has ended. Empty while it is open, and after `close`."""

    def __init__(self, queue: Queue[ChaincodeEvent | None], listen: Callable[..., Any]):
        """Use `node.get_chaincode_events` to open a stream."""
        self.error = ""
        self._queue = queue  # None marks the end
        self._is_closed = False
        self._close = listen(self._take, self._end)

    def __aiter__(self) -> ChaincodeEvents:
        return self

    async def __anext__(self) -> ChaincodeEvent:
        event = await self._queue.get()
        if event is None or self._is_closed:
            self._queue.put_nowait(None)  # for the next reader
            raise StopAsyncIteration
        return event

    def close(self) -> None:
        """Ends the stream, and discards the events that have not been read."""
        self._is_closed = True
        self._close()
        self._queue.put_nowait(None)

    def _take(self, name: str, payload: bytes, block: int, transaction: str) -> None:
        self._queue.put_nowait(ChaincodeEvent(name, payload, block, transaction))

    def _end(self, error: str) -> None:
        if not self._is_closed:
            self.error = error or "the peer has ended the stream"
            self._queue.put_nowait(None)
