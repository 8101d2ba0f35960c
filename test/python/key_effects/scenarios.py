# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Small scenarios of every section. Between them, they have an entry of every list."""

import copy
import re

import yaml

import iotledger as il


async def meter(node):
    """A device program that uses all that a key can give it."""
    await node.subscribe("prices")
    for _ in range(2):
        await node.compute({"sha-256": 2})
        await node.publish("prices", "x" * 3000)
        await node.sleep(0.5)
        await node.deep_sleep(0.5)
        await node.connect()


async def auditor(node):
    await node.compute({"sha-256": 2})
    await node.submit("CreateAsset", node.name, "red", "1", "me", "1")


TELEMETRY = """
traffic:
  duration: 2s
  publishers: [{ count: 2, interval: 500ms, payload: 20KB }]
  subscribers: [{ count: 1 }]
"""
SCHEME = """
authentication:
  parties: { sensor: 2, server: 1 }
  interval: 500ms
  duration: 2s
  schemes:
    ours:
      - { from: sensor, compute: { sha-256: 4 }, to: server, size: 20KB }
      - { from: server, compute: { sha-256: 4 }, to: sensor, size: 100B }
"""
LEDGER = """
network: { fidelity: message }
fabric: { organizations: [{ name: Org1 }, { name: Org2 }], orderers: 1, BatchTimeout: 100ms }
workload:
  clients: 2
  rounds:
    - label: a
      operation: CreateAsset
      txNumber: 4
      rateControl: { type: fixed-rate, opts: { tps: 20 } }
"""
QUERY = {"function": "Query", "arguments": ['{"selector": {"Color": "red"}}'], "readOnly": True}
# A radio by itself changes the order of simultaneous events, and so the times of a ledger.
IDLE_RADIO = {"duty": 1}
# On a board, the recipient of data is always the last device to finish.
SERVERS = {"hosts.device.profile": "x86-server"}
RADIO = {"sleepAfter": "100ms", "wakeTime": "20ms", "natTimeout": "90s"}
PLATFORM = """
network: { fidelity: message }
fabric: { organizations: 1, orderers: 1, BatchTimeout: 100ms }
workload: { patience: 20s }
platform:
  duration: 2s
  providers: [{ services: [lock] }]
  applications: [{ service: lock, interval: 500ms }]
"""

# Each has a text, and the keys that differ from it.
SCENARIOS = {
    "telemetry": (TELEMETRY, {}),
    "telemetry with own values": (
        TELEMETRY,
        {
            "network.fidelity": "message",
            "network.transport": "tls",
            "network.links": [
                {"nodes": "publisher1", "delay": "3ms"},
                {"nodes": "publisher*", "profile": "wifi"},
            ],
            "hosts": {
                role: {"profile": "raspberry-pi-4"}
                for role in ("publisher", "subscriber", "broker")
            },
            "traffic.publishers[0].qos": 1,
            "traffic.subscribers[0].qos": 1,
        },
    ),
    "sleeping sensors": (
        TELEMETRY,
        {
            "network": {"fidelity": "message", "link": "lte-m"},
            "hosts.publisher": {"profile": "nrf9160", "battery": "2400mAh"},
            "traffic.duration": "200s",
            "traffic.publishers[0]": {"count": 2, "interval": "60s", "sleep": True},
            "mqtt.qos": 1,
        },
    ),
    "bridged brokers": (
        TELEMETRY,
        {
            "network.fidelity": "message",
            "network.topology": {
                "type": "sites",
                "sites": [
                    {"name": "a", "nodes": ["publisher*", "broker1", "broker2"]},
                    {"name": "b", "nodes": "*"},
                ],
                "delays": "20ms",
            },
            "mqtt": {
                "qos": 1,
                "bridgedBrokers": 2,
                "bridges": [{"topics": ["# out 1"]}],
                "users": [{"name": "plant", "password": "word", "nodes": "*"}],
                "credentials": [{"nodes": "publisher1", "user": "plant"}],
                "acl": [{"topic": "#"}],
                "rateLimit": {"publishes": 100},
            },
            "traffic.publishers[0]": {"count": 2, "interval": "40ms", "broker": "broker1"},
            "traffic.subscribers[0].broker": "broker",
        },
    ),
    "faults": (
        TELEMETRY,
        {
            "mqtt": {"qos": 1, "persistence": True, "autosaveInterval": "500ms"},
            "faults": [
                {
                    "type": "degrade",
                    "node": "publisher1",
                    "at": "1s",
                    "duration": "1s",
                    "delay": "1ms",
                },
                {"type": "crash", "node": "broker", "at": "2s", "until": "3s"},
                {"type": "partition", "node": "publisher2", "at": "1s", "until": "1.6s"},
            ],
            "explore": {"faults": 1},
        },
    ),
    "wifi": (
        TELEMETRY,
        {
            "network.fidelity": "message",
            "hosts.publisher.profile": "esp32",
            "traffic.publishers[0].payload": "2KB",
            "wifi.hall": {
                "nodes": "publisher*",
                "positions": [{"nodes": "publisher1", "x": 5}],
                "powerSave": True,
                "background": {"stations": 1, "rate": "100kbps"},
            },
        },
    ),
    "radios with every partner": (
        TELEMETRY,
        {
            "network": {
                "fidelity": "message",
                "link": {**RADIO, "psm": True, "activeTimer": "1s"},
                "links": [{"nodes": "publisher2", "profile": "none", **RADIO}],
            },
            "hosts.publisher": {"power": {"idle": "2mA", "busy": "9mA", "voltage": "3V"}},
            "traffic.duration": "20s",
            "traffic.publishers[0]": {
                "count": 2,
                "arrivals": "bursts",
                "interval": "1s",
                "burstLength": "3s",
                "pause": "4s",
            },
            "mqtt.qos": 1,
        },
    ),
    "key verification": ("keyVerification: { devices: 4, rounds: 2, payload: 20KB }", SERVERS),
    "topics under load": (
        "network: { fidelity: message }",
        {
            "keyVerification": {
                "protocol": "sscp",
                "devices": 4,
                "duration": "3s",
                "interval": "1s",
                "topics": [{"name": "A", "subscribers": [1, 2]}],
                "verification": {"type": "cached", "underlying": "quorum", "witnesses": 2},
            }
        },
    ),
    "attacks": (
        "network: { fidelity: message }\nkeyVerification: { devices: 4, rounds: 6 }",
        {
            **SERVERS,
            "keyVerification.scheduling": {
                "delayProbability": 0.5,
                "handlingDelay": "1ms",
                "answerDelay": "1ms",
            },
            "faults": [
                {"type": "tamper-key", "device": 3, "target": 2},
                {"type": "compromise", "broker": True, "target": 2},
                {"type": "replay"},
                {"type": "sybil", "devices": 2},
                {"type": "flood", "until": "1s", "rate": 10},
            ],
        },
    ),
    "scheme over UDP": (SCHEME, {"mqtt": {}, "authentication.parties.spare": 1}),
    "scheme over TCP": (
        SCHEME,
        {"network.fidelity": "message", "authentication.transport": "tcp", "mqtt": {}},
    ),
    "scheme over MQTT": (
        SCHEME,
        {"network.fidelity": "message", "authentication.transport": "mqtt"},
    ),
    "TLS as a scheme": (
        SCHEME,
        {"network.fidelity": "message", "authentication.scheme": "tls", "mqtt": {}},
    ),
    "device program": (
        "network: { fidelity: message }",
        {"devices": {"duration": "4s", "meter": {"program": meter, "count": 2}}},
    ),
    "ledger": (LEDGER, {}),
    "ledger with BFT and CouchDB": (
        LEDGER,
        {
            "network.link": IDLE_RADIO,
            "fabric": {
                "organizations": [{"name": "Org1", "peers": 2}, {"name": "Org2"}],
                "version": "3.1",
                "OrdererType": "BFT",
                "stateDatabase": "CouchDB",
                "chaincode": "key-value",
                "chaincodes": {"store": {"chaincode": "key-value"}},
            },
            "workload.sdk": "fabric-network",
            "workload.operations": {
                "put": {"function": "CreateAsset", "arguments": ["${uuid}", "red", "1", "me", "1"]},
                "find": QUERY,
                "findInStore": {**QUERY, "chaincode": "store"},
            },
            "workload.rounds[0]": {
                "label": "a",
                "operations": {"put": 1, "find": 1, "findInStore": 1},
                "txNumber": 12,
                "rateControl": {"type": "fixed-rate", "opts": {"tps": 20}},
            },
        },
    ),
    "devices and readings on a ledger": (
        TELEMETRY + "network: { fidelity: message }",
        {
            "network.link": IDLE_RADIO,
            "fabric": {"organizations": 2, "orderers": 1, "BatchTimeout": "100ms"},
            "workload": {"patience": "20s"},
            "traffic.subscribers[0].anchorEvery": 4,
            "devices": {"duration": "3s", "auditor": {"program": auditor}},
        },
    ),
    "platform": (PLATFORM, {}),
    "platform with gateways": (
        PLATFORM + TELEMETRY,
        {
            "network.link": IDLE_RADIO,
            "platform.gateways": {
                "count": 1,
                "topics": [{"topic": "telemetry/publisher1", "service": "lock"}],
            },
            "traffic.publishers[0].payload": "100B",
        },
    ),
    "platform with storage": (
        PLATFORM,
        {
            "network.link": IDLE_RADIO,
            "platform.providers": [
                {"services": ["lock"]},
                {"services": ["video"], "storage": "streaming"},
            ],
            "platform.applications": [
                {"service": "lock", "interval": "1s", "data": "objects", "payload": "20KB"},
                {"service": "lock", "interval": "1s", "data": "queue"},
                {"service": "video", "interval": "1s"},
            ],
            "storage": {
                "objects": {},
                "queue": {"brokers": 2, "replicas": 2},
                "streaming": {"cameras": [{"bitRate": "100kbps"}], "watchTime": "2s"},
            },
        },
    ),
    "guests": (
        TELEMETRY + LEDGER,
        {"serve": {"duration": "1s", "mqtt": [{"node": "guest1"}], "fabric": [{"node": "guest2"}]}},
    ),
}
IDLE = {  # nodes whose own rows are no result
    "scheme over UDP": ("broker", "spare"),
    "scheme over TCP": ("broker",),
    "TLS as a scheme": ("broker",),
}


def make(name):
    text, keys = SCENARIOS[name]
    scenario = yaml.safe_load(text)
    for key, value in keys.items():
        *steps, last = (int(step) if step.isdigit() else step for step in re.findall(r"\w+", key))
        place = scenario
        for step in steps:
            place = place[step] if isinstance(step, int) else place.setdefault(step, {})
        place[last] = copy.deepcopy(value)
    return il.Scenario.of(scenario)
