# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""iot-ledger simulates secured IoT messaging and ledgers. Start with `Scenario`, `run`, `sweep` and `find`.

    import iotledger as il

    scenario = il.Scenario.load("scenarios/quickstart.yaml").set("keyVerification.devices", 50)
    result = il.run(scenario)
    print(result.operations.groupby("operation")["latency_s"].mean())

`Simulation` runs a scenario in steps. To write a plug-in, see `Node` (device programs), `State` (chaincodes),
`Verifier` (strategies), `Batch` (block-cutting rules) and `World` (fault schedules).
"""

from __future__ import annotations

import importlib
from typing import TYPE_CHECKING, Any

from ._base import machine as _machine
from ._base.places import DATA, VERSION

__version__ = VERSION

_machine.check_python()

# The build puts the compiled part, _core, there; installed, it is beside this file.
_BUILT = DATA / "build" / "python" / "iotledger"
if _BUILT.is_dir():
    __path__.append(str(_BUILT))

__all__ = [
    "Ack", "Batch", "ChaincodeEvent", "ChaincodeEvents", "ChaincodeResponse", "Checkpointer", "ClientIdentity", "Code",
    "Collection", "Comparison", "Crashed", "CriticalPath", "Cut", "Diagnostic", "Exploration", "Fault", "Finding",
    "Future",
    "KeyModification", "Limit", "Load", "Message", "Node", "Operation", "Page", "Participant", "Queue", "Refused",
    "Reply", "Request", "Result", "RunError", "Scenario", "ScenarioError", "ScenarioWarning",
    "Sensitivity", "Simulation", "State", "SweepError",
    "Task", "Trace", "Transaction", "Verdict", "Verifier", "World", "compare", "explore", "find", "run", "schema",
    "sensitivity", "sweep", "trace", "trace_sources",
]

if TYPE_CHECKING:
    from . import sequence as sequence
    from ._base.caller import ScenarioWarning
    from ._compare.comparison import Comparison, compare
    from ._core import Code, Diagnostic, RunError, ScenarioError, schema
    from ._explore.exploration import Exploration, Finding
    from ._explore.schedules import Fault
    from ._explore.search import explore
    from ._find.limits import Limit, find
    from ._parts.answers import Ack, Message, Refused, Reply, Transaction, Verdict
    from ._parts.chaincode import ChaincodeResponse, ClientIdentity, Collection, KeyModification, Page, State
    from ._parts.chaincode_events import ChaincodeEvent, ChaincodeEvents, Checkpointer
    from ._parts.cut_rule import Batch, Cut
    from ._parts.listeners import Trace, trace_sources
    from ._parts.node import Node
    from ._parts.operation import Operation
    from ._parts.parts import Load, Request
    from ._parts.tasks import Crashed, Future, Participant, Task
    from ._parts.verifier import Verifier
    from ._parts.waiting import Queue
    from ._parts.world import World
    from ._results.result import Result
    from ._runs.scenario import Scenario
    from ._runs.single import Simulation, run
    from ._runs.sweep_api import sweep
    from ._runs.sweeps import SweepError
    from ._sensitivity.study import Sensitivity, sensitivity
    from ._trace.critical_path import CriticalPath, trace
else:
    # Loaded when first used: a worker process needs none of the frames, a report no simulator.
    _PUBLIC = {name: module for module, names in {
        "_base.caller": "ScenarioWarning",
        "_core": "Code Diagnostic RunError ScenarioError schema",
        "_parts.answers": "Ack Message Refused Reply Transaction Verdict",
        "_parts.chaincode": "ChaincodeResponse ClientIdentity Collection KeyModification Page State",
        "_parts.chaincode_events": "ChaincodeEvent ChaincodeEvents Checkpointer",
        "_parts.cut_rule": "Batch Cut",
        "_compare.comparison": "Comparison compare",
        "_explore.exploration": "Exploration Finding",
        "_explore.schedules": "Fault",
        "_explore.search": "explore",
        "_find.limits": "Limit find",
        "_parts.listeners": "Trace trace_sources",
        "_parts.node": "Node",
        "_parts.operation": "Operation",
        "_parts.parts": "Load Request",
        "_results.result": "Result",
        "_runs.scenario": "Scenario",
        "_runs.single": "Simulation run",
        "_runs.sweep_api": "sweep",
        "_runs.sweeps": "SweepError",
        "_sensitivity.study": "Sensitivity sensitivity",
        "_parts.tasks": "Crashed Future Participant Task",
        "_parts.verifier": "Verifier",
        "_parts.waiting": "Queue",
        "_parts.world": "World",
        "_trace.critical_path": "CriticalPath trace",
    }.items() for name in names.split()}

    def __getattr__(name: str) -> Any:
        if name == "sequence":
            return importlib.import_module(".sequence", __name__)
        if name not in _PUBLIC:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        try:
            value = getattr(importlib.import_module(f".{_PUBLIC[name]}", __name__), name)
        except ImportError as error:
            raise _machine.explain_import_error(error) from None
        globals()[name] = value
        return value


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__, "sequence"})
