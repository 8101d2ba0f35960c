# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Telemetry has the same fates with and without a MessageTracker: `python3 -m` this with a NUMBER.

It prints what is wrong, and then has the exit code 1.
"""

from __future__ import annotations

import random
import sys
import warnings
from typing import Any

import pandas as pd

import iotledger as il

from .draw import Settings, to_yaml

# Any fault has a run use the tracker. This one never happens, so it changes nothing else.
LATE_FAULT = {
    "type": "degrade",
    "node": "publisher1",
    "delay": "1us",
    "at": "9h",
    "duration": "1ms",
}


def draw(number: int) -> Settings:
    """Return a scenario without faults whose links, timeouts and queues tend to lose messages."""
    source = random.Random(number)
    publishers: dict[str, Any] = {
        "count": source.randint(1, 3),
        "interval": source.choice(("100ms", "300ms", "2s")),
        "payload": source.choice(("50B", "1000B", "5KB")),
        "qos": source.choice((0, 0, 1, 2)),
    }
    if source.random() < 0.3:
        publishers["sleep"] = True
        publishers["batch"] = source.choice((1, 4))
        publishers["awakeTimeout"] = source.choice(("300ms", "2s", "30s"))
    subscribers: dict[str, Any] = {
        "count": source.randint(1, 2),
        "qos": source.choice((0, 0, 1, 2)),
    }
    if source.random() < 0.2:
        subscribers["topics"] = ["$share/all/#"]
    link = {
        "nodes": source.choice(("publisher1", "subscriber1", "publisher*", "subscriber*")),
        "rate": source.choice(("4kbps", "20kbps", "100kbps", "10Mbps")),
        "delay": source.choice(("1ms", "100ms")),
        "loss": source.choice((0, 0, 0.05, 0.3)),
    }
    settings: Settings = {
        "seed": number + 1,
        "timeLimit": source.choice(("25s", "10min", "10min", "10min")),
        "network.fidelity": "message",
        "network.links": [link],
        "mqtt.keepAlive": source.choice(("2s", "5s", "60s")),
        "mqtt.maxQueuedMessages": source.choice((10, 1000)),
        "traffic.duration": "30s",
        "traffic.patience": source.choice(("500ms", "5s", "30s")),
        "traffic.publishers": publishers,
        "traffic.subscribers": subscribers,
    }
    if source.random() < 0.2:
        settings["mqtt.bridgedBrokers"] = 2
    if source.random() < 0.15:
        settings["traffic.startTime"] = "0s"
    return settings


def find_faults(number: int) -> list[str]:
    """Return what is wrong with the scenario of a number, followed by that scenario."""
    settings = draw(number)
    fast, tracked = _run(settings), _run({**settings, "faults": [LATE_FAULT]})
    times = ["sent_s", "received_s"]
    if not fast[times].equals(tracked[times]):
        return ["causes: a fault that never happens changes the times", to_yaml(settings)]
    fates = pd.DataFrame({"fast": _name_fates(fast), "tracked": _name_fates(tracked)})
    differs = fates["fast"] != fates["tracked"]
    if settings["traffic.publishers"]["qos"] == 2:
        # Only a tracker sees the PUBREL, and so whether a message waited for it, or was routed.
        is_vague = (
            fast["cause"].isin(("cause not observed", "timeout")) & fast["to_broker_s"].notna()
        )
        differs &= ~(is_vague & (tracked["outcome"] == "lost"))
    counts = fates[differs].value_counts()
    faults = [
        f"causes: {count} of {len(fates)} messages are '{found}', but '{expected}' with a tracker"
        for (found, expected), count in counts.items()
    ]
    return [*faults, to_yaml(settings)] if faults else []


def _run(settings: Settings) -> pd.DataFrame:
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        stored = il.Scenario.of(settings).to_yaml()  # which may have a late fault
        return il.run(il.Scenario.parse(stored)).telemetry


def _name_fates(rows: pd.DataFrame) -> pd.Series[str]:
    """Return the cause of each lost message, and the outcome of the others.

    If a run ends in a handshake, only one end may count a message in flight as blocked.
    """
    return rows["cause"].astype(str).where(rows["outcome"] == "lost", rows["outcome"].astype(str))


if __name__ == "__main__":
    lines = find_faults(int(sys.argv[1]))
    print(*lines, sep="\n")
    sys.exit(bool(lines))
