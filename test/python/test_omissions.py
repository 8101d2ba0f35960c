# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A scenario that depends on something that is left out gets a warning; its nearest neighbour gets
none.
"""

from pathlib import Path

import pytest
import yaml

import iotledger as il

ROOT = Path(__file__).resolve().parents[2]
TRAFFIC = {"traffic.publishers": {"interval": "1s"}}
WHOLE = {**TRAFFIC, "network.fidelity": "message"}
LARGE = {**WHOLE, "traffic.publishers": {"payload": "100KB"}}
ROUND = {
    "label": "a",
    "operation": "CreateAsset",
    "txDuration": 900,
    "rateControl": {"type": "fixed-rate", "opts": {"tps": 1}},
}
LEDGER = {
    "fabric.orderers": 3,
    "fabric.organizations": [{"name": "Org1", "peers": 2}],
    "workload.rounds": [ROUND],
}
PLATFORM = {
    "platform.duration": "100s",
    "platform.providers": {"services": "map"},
    "platform.applications": {"service": "map"},
}
QUEUE = {
    **PLATFORM,
    "storage.queue.brokers": 3,
    "storage.queue.replicas": 3,
    "platform.applications": {"service": "map", "data": "queue"},
}


def fault(node, at=10, until=0, type="crash"):
    return {"type": type, "node": node, "at": f"{at}s", **({"until": f"{until}s"} if until else {})}


# A word of the warning; a scenario that has it; and a change after which it has none.
RULES = [
    ("recovery from loss", {**LARGE, "network.link.loss": 0.01}, {"network.fidelity": "packet"}),
    (
        "acknowledgements occupy",
        {**WHOLE, "network.link.duty": 0.01},
        {"network.fidelity": "packet"},
    ),
    (
        "acknowledgements occupy",
        {**LARGE, "network.link.rate": "1Mbps", "network.link.downRate": "50kbps"},
        WHOLE,
    ),
    ("quick", {**TRAFFIC, "mqtt.noDelay": False}, {"mqtt.noDelay": True}),
    (
        "shared radio",
        {
            **WHOLE,
            "network.link.profile": "802.15.4",
            "traffic.publishers": {"count": 100, "payload": "100B", "interval": "1s"},
        },
        {"traffic.publishers.count": 10},
    ),
    (
        "paging",
        {**WHOLE, "network.links": [{"nodes": "subscriber1", "profile": "lte-m"}]},
        {"network.links": [{"nodes": "publisher1", "profile": "lte-m"}]},
    ),
    (
        "power depends",
        {**TRAFFIC, "hosts.publisher.profile": "esp32", "hosts.publisher.speed": 2},
        {"hosts.publisher.power.busy": "1W"},
    ),
    (
        "disks",
        {**TRAFFIC, **LEDGER, "mqtt.persistence": True, "hosts.broker.disk.syncLatency": "9ms"},
        {"mqtt.persistence": False},
    ),
    (
        "load averages",
        {**TRAFFIC, "traffic.subscribers": {"topics": ["$SYS/broker/load/#"]}},
        {"traffic.subscribers": {"topics": ["#"]}},
    ),
    (
        "ML-DSA",
        {"keyVerification.verification": "digest", "crypto.keyType": "ml-kem-768"},
        {"crypto.keyType": "rsa"},
    ),
    (
        "backlog",
        {"serve.mqtt": [{"node": "guest1"}], "mqtt.listenBacklog": 100},
        {"mqtt.listenBacklog": 0},
    ),
    ("own TCP", {"serve.mqtt": [{"node": "guest1"}], "faults": [fault("broker")]}, {"faults": []}),
    (
        "prevents an attack",
        {
            "keyVerification.devices": 3,
            "faults": [{"type": "flood", "at": "20s"}, fault("attacker1")],
        },
        {
            "faults": [
                {"type": "flood", "at": "20s"},
                fault("attacker1"),
                fault("attacker1", 15, type="restart"),
            ]
        },
    ),
    (
        "anti-entropy",
        {**LEDGER, "fabric.gossip.orgLeader": "first", "faults": [fault("peer1.org1")]},
        {"fabric.gossip.orgLeader": "every"},
    ),
    (
        "before its first call",
        {**LEDGER, "faults": [fault("orderer2", 0, type="link-down")]},
        {"faults": [fault("orderer2", 5, type="link-down")]},
    ),
    (
        "eviction",
        {
            **LEDGER,
            "faults": [fault("orderer3", 1, 30), fault("orderer3", 5, type="remove-consenter")],
        },
        {"workload.rounds": [{**ROUND, "txDuration": 600}]},
    ),
    (
        "controllers",
        {**QUEUE, "faults": [fault("queue-controller")]},
        {"faults": [fault("queue1")]},
    ),
    (
        "within 9 s",
        {**QUEUE, "faults": [fault("queue1", type="restart")]},
        {"storage.queue.replicas": 1},
    ),
    (
        "within 9 s",
        {**QUEUE, "faults": [fault("queue1", 10, 11)]},
        {"faults": [fault("queue1", 10, 11, "stop")]},
    ),
    (
        "its coordinator",
        {**QUEUE, "storage.queue.readers": 1, "faults": [fault("queue1", type="stop")]},
        {"storage.queue.readers": 0},
    ),
    (
        "leadership back",
        {**QUEUE, "platform.duration": "10min", "faults": [fault("queue1", 10, 30)]},
        {"platform.duration": "5min"},
    ),
    (
        "buffer.memory",
        {
            **QUEUE,
            "storage.queue.replicas": 1,
            "faults": [fault("queue1")],
            "platform.applications": {
                "service": "map",
                "data": "queue",
                "payload": "500KB",
                "interval": "1s",
            },
        },
        {"faults": [fault("queue1", 10, 30)]},
    ),
    (
        "adapts",
        {
            **PLATFORM,
            "platform.providers": {"services": "map", "storage": "streaming"},
            "storage.streaming.cameras": {"bitRate": "2Mbps"},
            "network.link.rate": "1Mbps",
        },
        {"network.links": [{"nodes": "camera*", "rate": "5Mbps"}]},
    ),
]


def omissions(scenario):
    return [line for line in scenario.warnings if ": not simulated: " in line]


def read(settings):
    tree = {}
    for key, value in settings.items():
        *sections, last = key.split(".")
        place = tree
        for section in sections:
            place[section] = place = dict(place.get(section, {}))
        place[last] = value
    return il.Scenario.parse(yaml.safe_dump(tree))


@pytest.mark.parametrize("word, settings, cure", RULES, ids=[rule[0] for rule in RULES])
def test_only_a_scenario_that_depends_on_an_omission_is_warned(word, settings, cure):
    (line,) = omissions(read(settings))
    assert word in line
    assert omissions(read({**settings, **cure})) == []


def test_a_sweep_is_warned_once_if_some_of_its_points_are(tmp_path):
    (tmp_path / "s.yaml").write_text(
        "traffic: { publishers: { payload: 100KB } }\nsweep:\n"
        "  network.fidelity: [packet, message]\n  network.link.loss: [0, 0.01, 0.1]\n"
    )
    (line,) = omissions(il.Scenario.load(tmp_path / "s.yaml"))
    assert "s.yaml:4: network.link.loss: not simulated: " in line


@pytest.mark.long
def test_only_the_shipped_scenario_with_a_shared_machine_is_warned():
    found = {
        path.name: omissions(il.Scenario.load(path))
        for path in sorted(ROOT.glob("scenarios/*.yaml"))
    }
    (warning,) = found.pop("one-network.yaml")
    assert "hosts.edge.shared: not simulated: a loopback interface" in warning
    assert len(found) > 40 and not any(found.values()), found
