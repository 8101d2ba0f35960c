# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Keeps a run in step with the real clock while real programs talk to it, and within its memory."""

from __future__ import annotations

import ctypes
import math
import resource
import shutil
import time
from collections import defaultdict
from pathlib import Path
from typing import Callable, NamedTuple

from .. import _core
from .._base.text import human
from .serve_sockets import PIECE, Kind, Sockets

# Times of the real clock [s].
STEP = 0.002  # the most that is caught up before the sockets are looked at again
LEAST_SLEEP = 0.0002  # so that many events do not wake the process one by one
LOOK = 0.1  # between two looks at memory and signals
BEHIND = 0.01  # from which on programs that send much are read slowly
SLOW_PIECE = 2048  # [B] that are then read of each in a step


class Lag:
    """How late events happen by the real clock [s]."""

    _BASE = 1.1  # from one bucket to the next
    _LEAST = 1e-6

    def __init__(self) -> None:
        self.most = 0.0
        self._weights: defaultdict[int, float] = defaultdict(float)  # by bucket

    def add(self, lag: float, weight: float) -> None:
        """Counts a step of the simulation. @param weight how long it is"""
        self.most = max(self.most, lag)
        self._weights[math.ceil(math.log(max(lag / self._LEAST, 1.0), self._BASE))] += weight

    def quantile(self, share: float) -> float:
        """The lag that this share of the steps has at most, up to a tenth too high."""
        left = share * sum(self._weights.values())
        for bucket in sorted(self._weights):
            left -= self._weights[bucket]
            if left <= 0:
                return min(self._LEAST * self._BASE**bucket, self.most)
        return self.most

    def facts(self) -> dict[str, float]:
        """Return the median, the 99th percentile and the maximum for the manifest [s]."""
        return {"p50": self.quantile(0.5), "p99": self.quantile(0.99), "max": self.most}

    def __str__(self) -> str:
        median, late, most = (human(value, "s") for value in self.facts().values())
        return f"median {median}, p99 {late}, max {most}"


class Limits(NamedTuple):
    """What the scenario allows."""

    lag: float  # [s]
    memory: int  # [B] by which the process may grow


def _resident_bytes() -> int:
    return int(Path("/proc/self/statm").read_bytes().split()[1]) * resource.getpagesize()


def _is_disk_full(folder: Path) -> bool:
    try:
        disk = shutil.disk_usage(folder)
    except OSError:
        return False
    return bool(disk.total) and not disk.free


class Serving:
    """A run whose ports are open."""

    def __init__(
        self,
        run: _core.Run,
        ports: _core.Ports,
        sockets: Sockets,
        speed: float,
        limits: Limits,
        out: Path | None = None,
    ):
        """@param speed simulated seconds in a real one @param out folder of the results"""
        self.lag = Lag()
        self.is_stopping = False  # a signal handler may set it
        self.opened = run.now()  # simulated time [s]
        self.trouble = ""  # why the recording or the results cannot be written now, if so
        self._out = out
        self._run = run
        self._ports = ports
        self._sockets = sockets
        self._speed = speed
        self._limits = limits
        self._most_memory = _resident_bytes() + limits.memory
        self._began = time.monotonic()
        # What comes in waits until the simulation has caught up, so that no answer is early. Only a
        # run that is marked for its lag takes it sooner.
        sockets.clock = lambda: min(self._now(), run.now() + limits.lag * speed)

    def go(self, show: Callable[[float], None]) -> None:
        """Simulates until the run ends or is stopped.

        @param show gets the latest lag [s] now and then
        """
        run, ports, sockets = self._run, self._ports, self._sockets
        next_look = lag = highest = 0.0
        while not self.is_stopping:
            due = ports.next_time()
            wait = (due - self._now()) / self._speed
            if wait > 0:
                sockets.wait(min(max(wait, LEAST_SLEEP), LOOK))
            before = run.now()
            until = min(self._now(), due + STEP * self._speed)
            goes_on = run.advance(until)
            sockets.send()
            lag = (self._now() - due) / self._speed if due <= until else 0.0
            if lag > 0:
                self.lag.add(lag, min(until - before, STEP * self._speed))
                highest = max(highest, lag)
            if not goes_on:
                return
            if lag > self._limits.lag:
                sockets.warn(
                    "lag-exceeded",
                    f"the simulation fell more than {human(self._limits.lag, 's')} behind "
                    "wall-clock time (serve.maxLag), so real programs saw delays that differ "
                    "from the simulated ones",
                )
            sockets.receive(SLOW_PIECE if lag > BEHIND else PIECE)
            if time.monotonic() >= next_look:
                self._look()
                show(highest)
                next_look = time.monotonic() + LOOK
                highest = 0.0
        sockets.feed(Kind.STOP)
        run.advance(None)
        sockets.send()

    def _now(self) -> float:
        """The simulated time that the real clock shows [s]."""
        return self.opened + (time.monotonic() - self._began) * self._speed

    def _look(self) -> None:
        sockets = self._sockets
        sockets.end_lingering()
        self.trouble = self._find_trouble(self._ports.flush())
        if _resident_bytes() > self._most_memory:
            getattr(ctypes.CDLL(None), "malloc_trim", int)(0)  # glibc keeps what is free
        sockets.is_accepting = _resident_bytes() <= self._most_memory
        if not sockets.is_accepting:
            sockets.warn(
                "memory-limit",
                "real connections were aborted, because the simulator's memory grew by more than "
                f"{human(self._limits.memory, 'B')} (serve.maxMemory)",
            )
            sockets.break_heaviest()

    def _find_trouble(self, failure: str) -> str:
        """Return why the recording or the results cannot be written, or an empty string.

        @param failure why the recording has ended, if it has
        """
        if self._out and _is_disk_full(self._out):
            return (
                f"the disk of {self._out} is full: the recording ends when it cannot be written, "
                "and the results are lost unless there is free space when the run ends"
            )
        if failure:
            return f"the recording ends here, because {failure}; the run continues"
        return ""
