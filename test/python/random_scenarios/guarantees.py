# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Searches for faults that break a guarantee of MQTT or of Fabric, in a random configuration.

    python3 -m random_scenarios.guarantees NUMBER FOLDER

Exit codes: 0 none was found; 1 the failures are printed, and saved in the folder.
"""

import random
import sys
from pathlib import Path

import iotledger as il

from . import guarantee_designs as designs

SCHEDULES = 30


def _name(member):
    return f"{Path(designs.__file__).resolve()}:{member}"


def draw_mqtt(source):
    group = {"count": 2, "lastingSession": True}
    return {
        "check": _name("check_mqtt"),
        "network": {
            "transport": source.choice(["tcp", "tcp", "tls"]),
            "link": {"delay": source.choice(["2ms", "40ms", "150ms"])},
        },
        "mqtt": {
            "protocolVersion": source.choice([4, 5]),
            "keepAlive": source.choice(["5s", "20s"]),
            "maxReconnectDelay": "8s",
            "maxInflightMessages": source.choice([1, 3, 20]),
            "persistence": True,
        },
        "devices": {
            "duration": f"{designs.MQTT_LAST_WORD + 10}s",
            "source": {"program": _name("publisher"), **group},
            "sink": {"program": _name("subscriber"), **group},
        },
        "explore": {"between": ["4s", f"{designs.MQTT_LOAD_END}s"]},
    }


def draw_fabric(source):
    ordering = source.choice([{"orderers": 3}, {"orderers": 4, "OrdererType": "BFT"}])
    timeouts = dict.fromkeys(("endorse", "submit", "commitStatus"), "15s")
    return {
        "check": _name("check_fabric"),
        "network": {"link": {"delay": source.choice(["2ms", "20ms"])}},
        "fabric": {
            "chaincode": _name("Register"),
            "organizations": [{"name": "Org1", "peers": 2}, {"name": "Org2", "peers": 2}],
            "BatchTimeout": source.choice(["100ms", "500ms", "2s"]),
            **ordering,
        },
        "workload": {"clients": 2, "timeouts": timeouts},
        "devices": {"duration": "600s", "till": {"program": _name("client"), "count": 4}},
        "explore": {"between": ["1s", "20s"], "nodes": ["peer", "orderer", "leader", "till1"]},
    }


def draw(number):
    """The scenario of a number: MQTT if it is even, and Fabric otherwise."""
    source = random.Random(number)
    settings = draw_fabric(source) if number % 2 else draw_mqtt(source)
    settings["seed"] = source.randint(1, 1000)
    settings["network"]["fidelity"] = source.choice(["message", "message", "message", "packet"])
    settings["explore"].update(faults=4, longest="25s")
    return settings


def main():
    number, folder = int(sys.argv[1]), Path(sys.argv[2])
    exploration = il.explore(draw(number), SCHEDULES, seed=number, jobs=1, out=folder)
    print(exploration)
    return int(not exploration.passed)


if __name__ == "__main__":
    sys.exit(main())
