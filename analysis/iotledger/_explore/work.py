# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measures the work of a schedule by counting, since a clock would depend on the machine.

`_base.effort` predicts a run from its scenario, and so sees neither faults nor the user's code.
"""

from __future__ import annotations

import contextlib
import inspect
import json
import sys
from dataclasses import dataclass
from pathlib import Path
from types import FrameType
from typing import Any, Callable, Iterator

from .. import _core
from .._parts.tasks import Participant
from .._subjects import chaincode_times
from .probe import is_followed

# The CPU time [s] of each thing that is counted, fitted to searches on one core of an AMD EPYC.
SCHEDULE = 13e-3
SETUP = 0.1  # of a run that is not forked
CHAINCODE_START = 1.0
CHAINCODE_CALL = 1e-3
NODE = 20e-6
EVENT = 0.3e-6
LEDGER_EVENT = 1.8e-6  # instead, in a scenario with a ledger
PACKET_EVENT = 1.8e-6  # in addition, at packet level
CRYPTO_EVENT = 2.5e-6  # in addition, with real cryptography
TABLE_BYTE = 10e-9
MOMENT = 15e-6
STEP = 1.5e-6
LINE = 0.1e-6
PANDAS_CALL = 90e-6

NUMPY_WRAPPERS = "<__array_function__ internals>"  # the file name of code that NumPy 1 generates


@dataclass
class Work:
    """What a run has done."""

    nodes: int = 0
    events: int = 0  # of the simulator
    event_seconds: float = EVENT  # of each
    table_bytes: int = 0
    chaincode_calls: int = 0  # of real chaincodes
    steps: int = 0  # of plug-ins
    lines: int = 0  # of the user's Python code, with the check
    pandas_calls: int = 0  # by that code, or to read and evaluate tables

    @classmethod
    def from_scenario(cls, scenario: _core.Scenario) -> Work:
        """Return the work of a run that has not begun."""
        event_seconds = LEDGER_EVENT if scenario.work.servers else EVENT
        if scenario.get("network.fidelity") == "packet":
            event_seconds += PACKET_EVENT
        if scenario.outline.has_real_crypto:
            event_seconds += CRYPTO_EVENT
        return cls(nodes=len(scenario.nodes), event_seconds=event_seconds)

    def estimate_seconds(self, moments: int, is_forked: bool, starts_chaincode: bool) -> float:
        """Return the CPU time that this run takes in a search, on the machine of the weights.

        @param moments how many the search has heard in it
        """
        seconds = (
            SCHEDULE
            + NODE * self.nodes
            + self.event_seconds * self.events
            + TABLE_BYTE * self.table_bytes
            + CHAINCODE_CALL * self.chaincode_calls
            + MOMENT * moments
            + STEP * self.steps
            + LINE * self.lines
            + PANDAS_CALL * self.pandas_calls
        )
        if not is_forked:
            seconds += SETUP
        if starts_chaincode:
            seconds += CHAINCODE_START
        return seconds

    def count_step(
        self, participant: Participant, function: Callable[..., Any], *values: Any
    ) -> Any:
        """Make a step of a plug-in, as `Stage.make_step`."""
        self.steps += 1
        return function(*values)

    def count_results(self, folder: Path) -> None:
        """Count what the files of a finished run show."""
        self.table_bytes = sum(table.stat().st_size for table in folder.glob("*.csv"))
        times = folder / chaincode_times.FILE
        if times.exists():
            functions = json.loads(times.read_bytes())
            self.chaincode_calls = sum(function["calls"] for function in functions)

    @contextlib.contextmanager
    def counting_python(self) -> Iterator[None]:
        """Count lines and calls, but nothing inside a library: that varies with its version."""
        outer = sys.gettrace()
        sys.settrace(self._count_call)
        try:
            yield
        finally:
            sys.settrace(outer)

    def _count_call(self, frame: FrameType, event: str, argument: Any) -> Any:
        if _is_users(frame):
            return self._count_line
        caller = frame.f_back
        is_generator = frame.f_code.co_flags & inspect.CO_GENERATOR  # it has a call for each item
        if caller and not is_generator and _get_package(frame) == "pandas":
            if _get_package(caller) == "iotledger" or _is_users(caller):
                self.pandas_calls += 1
        return None

    def _count_line(self, frame: FrameType, event: str, argument: Any) -> Any:
        if event == "line":
            self.lines += 1
        return self._count_line


def _is_users(frame: FrameType) -> bool:
    file = frame.f_code.co_filename
    return is_followed(file) and file != NUMPY_WRAPPERS


def _get_package(frame: FrameType) -> str:
    return str(frame.f_globals.get("__name__")).partition(".")[0]
