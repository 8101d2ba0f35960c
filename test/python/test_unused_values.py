# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A written value that no node takes gets a warning, and is not in parameters.csv."""

from pathlib import Path

import pytest
import yaml

import iotledger as il
from iotledger._store import description
from key_effects import scenarios

ROOT = Path(__file__).resolve().parents[2]
TRAFFIC = "traffic: { duration: 2s, publishers: { count: 2, interval: 1s } }\n"
OWN_QOS = "traffic: { duration: 2s, publishers: { qos: 1 }, subscribers: { qos: 1 } }\n"
LEDGER = """\
workload:
  rounds:
    - { label: a, operation: CreateAsset, txNumber: 2, rateControl: { type: fixed-rate } }
"""
FABRIC = "fabric: { organizations: 3 }\n" + LEDGER
SCHEME = """\
authentication:
  parties: { user: 2, server: 1 }
  duration: 2s
  schemes:
    ours:
      - { from: user, compute: { modexp: 1, ec-p256-multiply: 1 }, to: server, size: 80B }
      - { from: server, compute: { sha-256: 1 }, to: user, size: 80B }
"""


def warnings_of(text):
    return il.Scenario.parse(text, "f.yaml").diagnostics


# The first line has the value.
UNUSED = [
    ("network: { trunk: { delay: 9ms } }\n" + FABRIC, "network.trunk.delay", "type: sites"),
    ("sweep: { trunk.delay: [1ms, 9ms] }\n" + FABRIC, "sweep.network.trunk.delay", "type: sites"),
    ("network: { topology: { delays: 9ms } }\n" + FABRIC, "network.topology.delays", "type: sites"),
    (
        "network: { topology: { type: sites, delays: 9ms, sites: [{ name: a, nodes: '*' }, "
        "{ name: b, nodes: broker }] } }\n" + TRAFFIC,
        "network.topology.delays",
        "the first site that lists it",
    ),
    ("network: { tls: { mutual: true } }\n" + SCHEME, "network.tls.mutual", "scheme: tls"),
    (
        "wifi: { a: { nodes: publisher*, enabled: false, rtsCts: true } }\n" + TRAFFIC,
        "wifi.a.rtsCts",
        "enabled",
    ),
    (
        "wifi: { a: { nodes: publisher*, radius: 5, positions: [{ nodes: publisher*, x: 1 }] } }\n"
        + TRAFFIC,
        "wifi.a.radius",
        "places every station",
    ),
    (
        "mqtt: { bridgedBrokers: 1, bridge: { threshold: 3 } }\n" + TRAFFIC,
        "mqtt.bridge.threshold",
        "lazy",
    ),
    (
        "mqtt: { persistence: true, autosaveChanges: 5, autosaveInterval: 9s }\n" + TRAFFIC,
        "mqtt.autosaveInterval",
        "mqtt.autosaveChanges",
    ),
    (
        "sweep: { hosts.user.profile: [esp32, x86-server] }\n"
        "crypto: { operations: { modexp: 1ms, ec-p256-multiply: 1ms } }\n" + SCHEME,
        "sweep.hosts.user.profile",
        "hosts.NAME.speed",
    ),
    ("mqtt: { qos: 2 }\n" + OWN_QOS, "mqtt.qos", "the qos of the groups"),
    ("sweep: { mqtt.qos: [0, 1, 2] }\n" + OWN_QOS, "sweep.mqtt.qos", "the qos of the groups"),
    ("sweep: { mqtt.qos: [0, 1, 2] }\nmqtt: {}\n" + SCHEME, "sweep.mqtt.qos", "transport: mqtt"),
    ("mqtt: { packetCost: 2ms }\n" + SCHEME, "mqtt.packetCost", "transport: mqtt"),
    ("mqtt: { maxQueuedMessages: 5 }\n" + SCHEME, "mqtt.maxQueuedMessages", "transport: mqtt"),
    (
        "hosts: { broker: { speed: 2 } }\nmqtt: {}\n" + SCHEME,
        "hosts.broker.speed",
        "transport: mqtt",
    ),
    (
        "network: { tcp: { minRto: 1s } }\n" + SCHEME,
        "network.tcp.minRto",
        "authentication.transport",
    ),
    (
        "network: { link: { delay: 9ms }, links: [{ nodes: publisher*, delay: 2ms }] }\n" + TRAFFIC,
        "network.link.delay",
        "network.links overrides it",
    ),
    (
        "network: { links: [{ nodes: publisher1, loss: 1% }, { nodes: '*', profile: none }] }\n"
        + TRAFFIC,
        "network.links[].loss",
        "later entries override it",
    ),
    (
        "network: { fidelity: message, links: [{ nodes: publisher*, fidelity: packet }] }\n"
        + TRAFFIC,
        "network.links[].fidelity",
        "such as the broker",
    ),
    (
        "crypto: { profile: esp32 }\n"
        "hosts: { user: { profile: x86-server }, server: { profile: x86-server } }\n" + SCHEME,
        "crypto.profile",
        "hosts.NAME.profile",
    ),
    (
        "hosts: { broker: { cores: 2 }, edge: { nodes: broker } }\n" + TRAFFIC,
        "hosts.broker.cores",
        "other entries of hosts",
    ),
    (
        "hosts: { publisher: { wakeTime: 1s } }\n" + TRAFFIC,
        "hosts.publisher.wakeTime",
        "sleep: true",
    ),
    ("fabric: { indexes: [owner] }\n" + LEDGER, "fabric.indexes", "stateDatabase: CouchDB"),
    (
        "authentication.parties.spare: 3\n" + SCHEME,
        "authentication.parties.spare",
        "no step names this party",
    ),
    (
        "crypto: { operations: { ec-p256-mult: 17ms } }\n" + SCHEME,
        "crypto.operations.ec-p256-mult",
        "did you mean 'ec-p256-multiply'?",
    ),
    (
        "hosts: { server: { operations: { modexp: 17ms } } }\n" + SCHEME,
        "hosts.server.operations.modexp",
        "the host of the nodes that compute it",
    ),
    (
        "crypto: { operations: { modexp: 1ms } }\n"
        "hosts: { user: { operations: { modexp(2048): 2ms } } }\n" + SCHEME,
        "crypto.operations.modexp",
        "another entry overrides it",
    ),
    (
        "crypto: { operations: { sha-256: 1ms } }\nkeyVerification: { devices: 3 }\n",
        "crypto.operations.sha-256",
        "the nodes compute",
    ),
]


@pytest.mark.parametrize("text, key, remedy", UNUSED)
def test_a_value_that_no_node_takes_is_warned_of_with_its_line_and_a_remedy(text, key, remedy):
    (warning,) = warnings_of(text)

    assert (warning.file, warning.line, warning.key) == ("f.yaml", 1, key)
    assert "no effect" in warning.reason and remedy in warning.message


@pytest.mark.parametrize(
    "text",
    [
        "network: { trunk: { delay: 9ms }, topology: { fanOut: 2 } }\n" + FABRIC,
        "network: { trunk: { delay: 9ms } }\nsweep: { fanOut: [2, 48] }\n" + FABRIC,
        "mqtt: { qos: 1 }\nsweep: { authentication.transport: [udp, mqtt] }\n" + SCHEME,
        "network: { tls: { mutual: true } }\nsweep: { scheme: [ours, tls] }\n" + SCHEME,
        "sweep: { scheme: [ours, tls], network.tls.mutual: [false, true] }\n" + SCHEME,
        "sweep: { hosts.user.profile: [esp32, x86-server] }\n" + SCHEME,
        "mqtt: { qos: 1 }\ndevices: { meter: { program: 'plant:meter' } }\n",
        "crypto: { operations: { modexp(2048): 19ms } }\n" + SCHEME,
        "mqtt: { maxQueuedMessages: 5000, connectTimeout: 1h }\n" + TRAFFIC,  # not reached
        "network: { fidelity: message, links: [{ nodes: [publisher1, broker], "
        "fidelity: packet }] }\n" + TRAFFIC,
    ],
)
def test_a_value_that_a_node_takes_at_some_point_gets_no_warning(text):
    assert not warnings_of(text)


def test_one_combination_in_the_middle_of_a_sweep_is_enough_to_take_a_value():
    text = """
network: { trunk: { delay: 9ms } }
fabric: { organizations: 2, orderers: 1 }
sweep: { workload.clients: [2, 9, 3], fanOut: [48, 8, 40] }
"""
    assert not warnings_of(text + LEDGER)
    assert len(warnings_of(text.replace("9, 3", "4, 3") + LEDGER)) == 1


def test_many_values_with_one_reason_take_a_few_lines():
    keys = ("threads", "maxConnections", "sendMaximum", "maxTopicAlias", "maxQueuedMessages")
    mqtt = {**dict.fromkeys(keys, 7), "keepAlive": "7s", "connectTimeout": "7s"}

    warnings = warnings_of(yaml.safe_dump({"mqtt": mqtt}) + SCHEME)

    assert [warning.more for warning in warnings] == [0, 0, 0, 0, 2]


@pytest.mark.parametrize("text, key, _", [case for case in UNUSED if "sweep" not in case[0]])
def test_parameters_csv_leaves_out_what_is_warned_of(text, key, _):
    rows = description.of_scenario(il.Scenario.parse(text).core, "parameters")

    assert len(rows) > 0 and key.replace("[]", "[0]") not in set(rows["key"])


@pytest.mark.parametrize("name", scenarios.SCENARIOS)
def test_a_stored_scenario_has_no_warning_that_its_source_lacks(name):
    source = scenarios.make(name)

    stored = il.Scenario.parse(source.to_yaml())

    assert {w.key for w in stored.diagnostics} <= {w.key for w in source.diagnostics}


@pytest.mark.long
@pytest.mark.parametrize("path", sorted((ROOT / "scenarios").glob("*.yaml")), ids=lambda p: p.stem)
def test_no_shipped_scenario_or_its_stored_form_has_an_unused_value(path):
    shipped = il.Scenario.load(path)
    first = shipped.at_point({key: values[0] for key, values in shipped.axes.items()})
    taken = {warning.key for warning in first.diagnostics}  # one point need not take every value

    for scenario in (shipped, il.Scenario.parse(shipped.to_yaml())):
        assert not [str(w) for w in scenario.diagnostics if "no effect" in w.reason]
    assert {w.key for w in il.Scenario.parse(first.to_yaml()).diagnostics} <= taken


def test_a_value_that_is_edited_in_a_stored_scenario_is_warned_of():
    stored = yaml.safe_load(il.Scenario.parse(FABRIC).to_yaml())
    stored["network"]["trunk"]["delay"] = "9ms"

    assert [warning.key for warning in warnings_of(yaml.safe_dump(stored))] == [
        "network.trunk.delay"
    ]


@pytest.mark.long
def test_only_a_cost_that_a_program_computes_at_no_point_is_refused(quick):
    async def signer(node, operation):
        await node.compute({operation: 1})

    with pytest.raises(il.ScenarioError) as raised:
        il.sweep(
            {
                "crypto": {"operations": {"puf": "1ms", "extract": "2ms", "spare": "3ms"}},
                "devices": {"duration": "2s", "signer": {"program": signer}},
                "sweep": {"devices.signer.parameters.operation": ["puf", "extract"]},
            }
        )

    assert {error.key for error in raised.value.diagnostics} == {"crypto.operations.spare"}
