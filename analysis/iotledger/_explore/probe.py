# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Follows the user's programs step by step: the branches that they take, and their timers.

A step is what a program does between two of its `await`s, or one call of a plain plug-in. It takes
no simulated time. As in AFL, a branch is a pair of consecutive lines with a coarse count. The line
at which its step began is part of it, so it is new if an `await` before it has not had to wait.
"""

from __future__ import annotations

import contextlib
import functools
import itertools
import os
import sys
from collections import Counter
from types import FrameType
from typing import Any, Callable, Hashable

from .._parts.node import Node
from .._parts.tasks import Participant
from .._parts.values import seconds
from .._parts.waiting import Queue
from .._store.modules import LIBRARIES
from .recording import Timer, keep_longest

# The methods that start a timer, and their argument that says for how long.
TIMER_ARGUMENTS = {
    Participant.sleep.__code__: "duration",
    Node.deep_sleep.__code__: "duration",
    Node.connect.__code__: "timeout",
    Node.disconnect.__code__: "timeout",
    Node.publish.__code__: "timeout",
    Node.receive.__code__: "timeout",
    Queue.get.__code__: "timeout",
}
MANY = 3  # greater counts, such as of a branch or of tasks, are not told apart
MOST_DISK_KEYS = 8  # the first ones of a device, whose flags and counters are part of its state
MOST_LINES = 1000  # of the user's in one step, after which a long computation runs at full speed

Line = tuple[str, int]  # a file, and a line's number
StepListener = Callable[[Participant, frozenset[Hashable]], None]


class Step:
    """Collects what Python's tracing says of one step."""

    def __init__(self) -> None:
        self.branches: Counter[Hashable] = Counter()
        self.timers: list[Timer] = []
        self.has_race = False  # whether it calls `first`, which makes a sleep a timeout
        self._first: Line | None = None
        self._latest: Line | None = None
        self._lines = 0

    def enter(self, frame: FrameType, event: str, argument: Any) -> Any:
        """Take note of a call, as `sys.settrace` asks. @return what follows its lines, if any"""
        code = frame.f_code
        if is_followed(code.co_filename):
            self._take_line(frame, event, argument)
            return self._take_line
        if code in TIMER_ARGUMENTS:
            self._take_timer(frame, TIMER_ARGUMENTS[code])
        elif code is Node.first.__code__:
            self.has_race = True
        return None

    def _take_line(self, frame: FrameType, event: str, argument: Any) -> Any:
        if event in ("call", "line"):
            self._lines += 1
            if self._lines == MOST_LINES:
                sys.settrace(None)
            line = (frame.f_code.co_filename, frame.f_lineno)
            self._first = self._first or line
            self.branches[self._first, self._latest, line] += 1
            self._latest = line
        return self._take_line

    def _take_timer(self, frame: FrameType, parameter: str) -> None:
        caller = frame.f_back
        duration = frame.f_locals[parameter]
        if caller is None or duration is None:
            return
        is_timeout = parameter == "timeout"
        what = f"timeout of {frame.f_code.co_name}" if is_timeout else frame.f_code.co_name
        place = f"{os.path.basename(caller.f_code.co_filename)}, line {caller.f_lineno}"
        with contextlib.suppress(TypeError, ValueError):  # the method itself refuses it
            self.timers.append(Timer(f"the {what} in {place}", seconds(duration), is_timeout))


class Probe:
    """Makes the steps of a run's plug-ins, as `Stage.make_step`, and follows some of them."""

    def __init__(self, listener: StepListener):
        """@param listener gets the features of each step that was followed"""
        self.quotas: dict[str, int] = {}  # how many more steps are followed, by node
        self.timers: list[Timer] = []  # the longest of each line
        self._listener = listener
        self._restarts: dict[str, int] = {}  # of each device, at its latest step

    def make_step(
        self, participant: Participant, function: Callable[..., Any], *values: Any
    ) -> Any:
        """Return what a function of a participant's returns."""
        if not self.quotas.get(participant.name):
            return function(*values)
        self.quotas[participant.name] -= 1
        step = Step()
        outer = sys.gettrace()  # one step may resume another task
        sys.settrace(step.enter)
        try:
            return function(*values)
        finally:
            sys.settrace(None)
            self._finish(participant, step)
            sys.settrace(outer)

    def _finish(self, participant: Participant, step: Step) -> None:
        if step.has_race:
            step.timers = [timer._replace(is_timeout=True) for timer in step.timers]
        if step.timers:
            self.timers = keep_longest([*self.timers, *step.timers])
        counts: dict[Hashable, int] = {**step.branches, "tasks": len(participant._tasks)}
        if isinstance(participant, Node):
            counts |= self._describe_state(participant)
        features = frozenset((name, min(count, MANY)) for name, count in counts.items())
        self._listener(participant, features)

    def _describe_state(self, node: Node) -> dict[Hashable, int]:
        """Return the numbers that tell a device's states apart, with the counters on its disk."""
        counts: dict[Hashable, int] = {
            "waiting messages": len(node._inbox or ()),
            "connected": node.is_connected,
        }
        if self._restarts.get(node.name, 0) != node.restarts:
            self._restarts[node.name] = node.restarts
            counts["restart"] = 1
        disk = node.disk if isinstance(node.disk, dict) else {}  # a program may replace it
        for key, value in itertools.islice(disk.items(), MOST_DISK_KEYS):
            if isinstance(key, str) and isinstance(value, int):
                counts["disk", key] = max(value, -1)
        return counts


@functools.cache
def is_followed(file: str) -> bool:
    """Return whether a file has the user's code, and not that of a library."""
    return not file.startswith((*LIBRARIES, "<frozen ", "<string>")) and "-packages/" not in file
