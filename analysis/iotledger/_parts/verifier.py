# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A device that verifies keys, as a strategy in Python sees it."""

from __future__ import annotations

import numbers
from typing import Any, Callable, Iterable

from .. import _core
from .answers import VERDICTS, Verdict, make_verdict
from .tasks import Crashed, Future, Participant, Stage
from .values import to_line


class Verifier(Participant):
    """The device on which a key verification strategy runs. The strategy receives it as its
    parameter `node`:

        class Majority:
            async def verify(self, owner: str, key: bytes, node: il.Verifier) -> bool:
                answers = await node.ask(5)
                return len(answers.errors) < answers.replies / 2

    `verify` returns True to accept the key, and False or a description of the problem to reject it.
    It can also return the result of `ask`.
    """

    def __init__(self, stage: Stage, name: str, number: int, device: _core.Verifier):
        """Only the simulation creates a Verifier."""
        super().__init__(stage, "strategy", name, number, device)
        self._device = device
        self._asking: Future[Verdict] | None = None
        self._has_heard_errors = False

    @property
    def others(self) -> list[str]:
        """The names of the other devices whose public keys this device has stored."""
        return [f"device{number}" for number in self._device.others()]

    def ask(self, witnesses: int | Iterable[str] | None = None) -> Future[Verdict]:
        """Asks other devices (witnesses) to confirm the key, and waits for their answers or
        `verificationTimeout`.

        `witnesses` is a list of names from `others`, or the number of witnesses to choose at
        random. Each witness gets its own message, as in the built-in strategy `quorum`. Without
        `witnesses`, one message asks all devices, as in the strategy `broadcast`.
        """
        if self._asking and not self._asking.done:
            raise RuntimeError("expected one question at a time: await the last one first")
        future = self._asking = Future[Verdict]()
        chosen = None if witnesses is None else self._choose(witnesses)

        def take(*values: Any) -> None:
            verdict = make_verdict(*values)
            self._has_heard_errors |= bool(verdict.errors)
            future._finish(verdict)

        if chosen == []:
            future._finish(Verdict("ok"))
        else:
            self._device.ask(chosen, take)
        return future

    def _choose(self, witnesses: int | Iterable[str]) -> list[int]:
        others = self._device.others()
        if isinstance(witnesses, (int, numbers.Integral)):
            chosen = self.random.choice(others, min(witnesses, len(others)), replace=False)
            return [int(number) for number in chosen]
        known = {f"device{number}": number for number in others}
        names = [witnesses] if isinstance(witnesses, str) else list(dict.fromkeys(witnesses))
        for name in names:
            if name not in known:
                raise ValueError(f"expected names of node.others, such as device2, got {name!r}")
        return [known[name] for name in names]


class Strategy:
    """Runs a strategy on a device. The simulator calls it as a VerificationStrategy."""

    def __init__(self, node: Verifier, make: Callable[[], Callable[[str, bytes], Any]]):
        """@param make returns the function that verifies, anew after each crash"""
        self.node = node
        self.make = make
        self.function: Callable[[str, bytes], Any] | None = None

    def verify(self, owner: str, key: bytes) -> None:
        """Begins a verification."""
        self.node._asking = None
        self.node._has_heard_errors = False
        self.node._perform(self._call, owner, key, then=self._end)

    def cancel(self) -> None:
        """Abandon the verification that is in progress."""
        self.node._stop(GeneratorExit)

    def forget(self) -> None:
        """Stop the strategy and discard its state, because the device has crashed."""
        self.node._stop(Crashed)
        self.function = None

    def _call(self, owner: str, key: bytes) -> Any:
        self.function = self.function or self.make()
        return self.function(owner, key)

    def _end(self, answer: Any) -> None:
        if isinstance(answer, Verdict):
            outcome, finding = answer.outcome, answer.finding
        elif isinstance(answer, str):
            outcome, finding = "mismatch", answer or "the strategy refuses it"
        elif answer in (True, False):
            outcome = "ok" if answer else "mismatch"
            finding = "" if answer or self.node._has_heard_errors else "the strategy refuses it"
        else:
            raise TypeError(
                "expected verify to return True, False, a string or the result of node.ask, got "
                f"{answer!r}"
            )
        self.node._device.end(VERDICTS.index(outcome), to_line(finding))
