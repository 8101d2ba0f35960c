# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""One run: `python3 worker.py SCENARIO.yaml FOLDER CPU-SECONDS RECORDED`.

It writes the result files and what the run says of itself, and gives up after that time.
"""

from __future__ import annotations

import json
import os
import resource
import sys
import threading
import time
from collections import Counter, defaultdict
from pathlib import Path
from typing import Any

from iotledger import _core
from iotledger._base.traces import Traces
from iotledger._parts.script_objects import Objects
from iotledger._runs.session import Session

DONE, NO_RESULT, ENDLESS, NO_MEMORY, TOO_LARGE = 0, 10, 11, 12, 13  # exit codes; 1 is an exception's
FACTS = "facts.json"
MEMORY = 1 << 20  # [KB] that none of the scenarios needs
LEAST_ADVANCE = 0.1  # [s] of simulated time
ADDRESSES = 8 << 30  # [B] of memory that it may ask for, so that the machine has some left


class Witness:
    """Counts MQTT messages by the trace sources of brokers and clients, of which the balance knows nothing."""

    def __init__(self, run: _core.Run):
        self._nodes: dict[str, str] = {}  # by client id
        self._filters: set[str] = set()
        self._received: defaultdict[str, Counter[int]] = defaultdict(Counter)  # by node and content
        self._sent: defaultdict[str, Counter[int]] = defaultdict(Counter)  # by client id and content
        _core.load_component("python")
        for source, listener in {
                "MqttClient.Connected": lambda node, said: self._nodes.update({said[0]: node}),
                "MqttClient.Received": lambda node, said: self._received[node].update([hash((said[0], said[1]))]),
                "MqttBroker.Subscribed": lambda _, said: self._filters.add(said[1]),
                "MqttBroker.Delivered": lambda _, said: self._sent[said[0]].update([hash((said[1], said[2]))])}.items():
            run.listen(source, ["*"], listener)

    def tell(self) -> dict[str, Any]:
        """What it has seen. Counts are pairs: of all messages, and of different ones."""
        return {"nodes": {client: node for client, node in self._nodes.items() if not node.startswith("broker")},
                "filters": sorted(self._filters),
                **{name: {whose: (own.total(), len(own)) for whose, own in counts.items()}
                   for name, counts in (("received", self._received), ("sent", self._sent))}}


def main() -> int:
    """Entry point."""
    path, out, seconds, recorded = sys.argv[1:]
    sys.path.append(sys.path.pop(0))  # this folder has a platform.py, which must not hide that of Python
    resource.setrlimit(resource.RLIMIT_AS, (ADDRESSES, ADDRESSES))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    done = threading.Event()
    threading.Thread(target=_watch, args=(float(seconds), done)).start()
    try:
        return _run(path, out, recorded == "1")
    finally:
        done.set()


def _run(path: str, out: str, recorded: bool) -> int:
    scenario = _core.Scenario.load(path)
    has_packets = scenario.get("network.fidelity") == "packet"
    has_all_packets = "fidelity: message" not in scenario.to_yaml()
    traces = {"pcap": ["*"] if has_packets else [], "netanim": has_all_packets, "messages": scenario.has("keyVerification"),
              "export_blocks": scenario.has("fabric")}
    try:
        chosen = {**Traces().arguments(), **(traces if recorded else {})}
        session = Session(scenario, 1, Path(out), chosen, Objects())
        session.start()
        witness = Witness(session.run)
        session.advance()
        facts = {**session.finish(), "seen": witness.tell()}
    except _core.RunError as error:  # such as a ledger that loses nearly all messages
        print(error, file=sys.stderr)
        return NO_RESULT
    except MemoryError:
        return NO_MEMORY
    if (peak := _peak()) > MEMORY:
        print(f"{peak >> 10} MB", file=sys.stderr)
        return NO_MEMORY
    Path(out, FACTS).write_text(json.dumps(facts), encoding="utf-8")
    return DONE


def _peak() -> int:
    """[KB] of memory that this process had at its peak. getrusage(2) would count its parent's, too."""
    status = Path("/proc/self/status").read_text(encoding="ascii")
    return int(status.partition("VmHWM:")[2].split()[0])


def _watch(seconds: float, done: threading.Event) -> None:
    """Ends the process after twice this CPU time.

    A run whose simulated time still advances in the second half would end at its timeLimit: it is only too large.
    """
    for turn in (1, 2):
        reached, latest = _core.simulated_seconds(), time.monotonic() + 20 * seconds  # however busy the machine is
        while time.process_time() < turn * seconds and time.monotonic() < latest:
            if done.wait(0.1):
                return
    print(f"in {2 * seconds:g} s of CPU time, at {_core.simulated_seconds():g} s", file=sys.stderr, flush=True)
    os._exit(TOO_LARGE if _core.simulated_seconds() >= reached + LEAST_ADVANCE else ENDLESS)


if __name__ == "__main__":
    sys.exit(main())
