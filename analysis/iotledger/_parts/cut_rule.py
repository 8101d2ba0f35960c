# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a block-cutting rule sees, and what it may answer."""

from __future__ import annotations

import numbers
import re
from dataclasses import dataclass
from typing import Any, Callable, NamedTuple, Sequence

from .values import seconds

RECENT_BLOCKS = 100  # as PendingBatch::RECENT_BLOCKS
REASON = re.compile(r"[^\W\d_][\w -]{0,39}")
LONGEST_TIMER = 1e9  # [s] the simulator takes no longer times


class Envelope:
    """A transaction that waits for its block."""

    __slots__ = ("size", "arrived", "_rule")

    def __init__(self, size: int, rule: CutRule):
        self.size = size
        """Its payload and signature [B]."""
        self.arrived = rule.now
        """When the leading orderer took it into the batch [s]."""
        self._rule = rule

    @property
    def age(self) -> float:
        """The time since it arrived [s]."""
        return self._rule.now - self.arrived

    def __repr__(self) -> str:
        return f"Envelope(size={self.size}, arrived={self.arrived})"


class CutBlock(NamedTuple):
    """A block that the orderer has cut."""

    transactions: int
    bytes: int
    """Sum of the sizes of its envelopes [B]."""
    cut: float
    """When it was cut [s]."""
    reason: str


class Batch(NamedTuple):
    """The pending transactions of a leading orderer, as passed to its block-cutting rule.

    The rule returns a `Cut`, or a time after which the timer is to expire, or None to change
    nothing.
    """

    now: float
    """The simulated time [s]."""
    envelopes: Sequence[Envelope]
    """The pending transactions, oldest first, each with `size` [B], `arrived` [s] and `age` [s].
    There is at least one."""
    bytes: int
    """Sum of their sizes [B]."""
    expired: bool
    """Whether the rule is called because the timer has expired."""
    blocks: Sequence[CutBlock]
    """Up to 100 blocks that this orderer has cut last, oldest first, each with `transactions`,
    `bytes`, `cut` [s] and `reason`."""
    max_message_count: int
    """The channel's MaxMessageCount. It limits a block only if the rule applies it."""
    preferred_max_bytes: int
    """The channel's PreferredMaxBytes [B], likewise."""
    batch_timeout: float
    """The channel's BatchTimeout [s], which applies unless the rule sets the timer."""


@dataclass(frozen=True)
class Cut:
    """The answer of a block-cutting rule that cuts a block now: `return il.Cut("full")`."""

    reason: str = "rule"
    """For the column `reason` of blocks.csv: a letter, and up to 39 letters, digits, spaces,
    hyphens and underscores. `config` is reserved."""
    count: int | None = None
    """How many of the oldest envelopes the block takes; None: all."""

    def __post_init__(self) -> None:
        is_word = isinstance(self.reason, str) and REASON.fullmatch(self.reason)
        if not is_word or self.reason == "config":
            raise ValueError(
                "expected a reason of a letter and up to 39 letters, digits, spaces, hyphens and "
                f"underscores, other than 'config', got {self.reason!r}"
            )
        if self.count is not None and not (
            isinstance(self.count, numbers.Integral) and self.count > 0
        ):
            raise ValueError(f"expected a whole number above 0 as count, got {self.count!r}")


class CutRule:
    """Keeps the batch of one orderer and channel, of which the simulator reports the changes."""

    def __init__(self, rule: Callable[[Batch], Any]):
        self.now = 0.0
        self._rule = rule
        self._envelopes: list[Envelope] = []
        self._blocks: tuple[CutBlock, ...] = ()

    def decide(
        self,
        now: float,
        arrived_size: int | None,
        expired: bool,
        count: int,
        size: int,
        new_blocks: list[tuple[int, int, float, str]],
        *limits: Any,
    ) -> tuple[str, int] | float | None:
        """Return the reason and count of a cut, or the time of the timer [s], or None.

        @param arrived_size [B] of the envelope that has just arrived, if one has
        @param count, size of the envelopes that are pending now, which are the latest ones
        @param limits the last three fields of `Batch`
        """
        self.now = now
        if arrived_size is not None:
            self._envelopes.append(Envelope(arrived_size, self))
        del self._envelopes[:-count]
        if new_blocks:
            self._blocks = (*self._blocks, *map(CutBlock._make, new_blocks))[-RECENT_BLOCKS:]
        answer = self._rule(
            Batch(now, tuple(self._envelopes), size, expired, self._blocks, *limits)
        )
        if answer is None:
            return None
        if isinstance(answer, Cut):
            return answer.reason, min(int(answer.count or count), count)
        return _timer_of(answer)


def _timer_of(answer: Any) -> float:
    """Return the time [s] that a rule has returned. @throws TypeError, ValueError"""
    if isinstance(answer, bool) or answer is Cut:
        raise TypeError(f"expected il.Cut(reason), a time or None, got {answer!r}")
    try:
        time = seconds(answer)
    except (TypeError, ValueError) as error:
        raise type(error)(f"expected il.Cut(reason), a time or None, got {answer!r}") from None
    if not time <= LONGEST_TIMER:
        raise ValueError(f"expected a time up to 1e9 s, got {answer!r}")
    return max(time, 0.0)
