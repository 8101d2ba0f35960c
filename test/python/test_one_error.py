# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""One bad value gives one error, which is about its key."""

import copy
import re
from pathlib import Path

import pytest
import yaml

import iotledger as il
from in_process import call

SCENARIOS = Path(__file__).resolve().parents[2] / "scenarios"
WRONG = [[["wrong"]]]  # a list that few keys take
ROUND = "{ label: a, operation: CreateAsset, txNumber: 5, rateControl: { type: fixed-rate } }"

# In these scenarios, the values depend on each other. Without one, others would be wrong.
SCHEMES = """
crypto: { operations: { Th: 2us } }
hosts:
  sensor: { profile: esp32, operations: { puf: 0.12ms } }
  vault: { nodes: [server1], profile: raspberry-pi-4, operations: { hsm: 1ms } }
authentication:
  parties: { sensor: 3, server: 1 }
  schemes:
    ours:
      - { from: sensor, compute: { puf: 2, Th: 1 }, to: server, size: 80B }
      - { from: server, compute: hsm, time: 1ms, to: sensor, size: 32B }
"""
DRAFTS = {
    "schemes": SCHEMES,
    "schemes over MQTT": SCHEMES + "  transport: mqtt\nmqtt: { qos: 1 }",
    "post-quantum TLS": """
        network: { transport: tls, tls: { version: 1.3, group: x25519-ml-kem-768 } }
        crypto: { profile: nrf9160 }
        hosts: { all: { nodes: [sensor*, server*], profile: x86-server } }
        authentication: { parties: { sensor: 2, server: 1 }, device: sensor, scheme: tls }""",
    "telemetry": """
        network:
          topology:
            type: sites
            sites: [{ name: farm, nodes: [publisher*, broker1] }, { name: town, nodes: ['*'] }]
            delays: [[0ms, 10ms], [10ms, 0ms]]
          links: [{ nodes: [publisher*], profile: nb-iot }]
        hosts: { publisher: { profile: nrf9160, battery: { capacity: 2400mAh } } }
        mqtt: { bridgedBrokers: 1, users: [{ name: plant, password: secret, nodes: '*' }] }
        traffic:
          publishers: [{ count: 2, broker: broker1, interval: 60s, jitter: 30s }]
          subscribers: [{ count: 1 }]
        faults:
          - { type: link-down, node: farm, at: 10s, until: 20s }
          - { type: crash, node: broker1, at: 30s, duration: 5s }""",
    "Wi-Fi": """
        wifi: { hall: { nodes: [publisher*] } }
        traffic: { publishers: [{ count: 2 }] }""",
    "anchoring": """
        fabric: { organizations: [{ name: Farm }, { name: Mill }] }
        traffic:
          publishers: [{ count: 2 }]
          subscribers: [{ count: 1, anchorEvery: 5, organization: Mill }]""",
    "key verification": """
        crypto: { rsaBits: 2048 }
        hosts: { device: { profile: esp32 } }
        keyVerification:
          protocol: sscp
          devices: 12
          topics: { count: 1, subscribersPerTopic: 10 }""",
    "keys on a ledger": """
        fabric: { organizations: 2 }
        keyVerification:
          protocol: sscp
          topics: { count: 1, subscribersPerTopic: 1 }
          verification: { type: ledger }""",
    "ledger": f"""
        hosts: {{ peer: {{ disk: {{ syncLatency: 1ms }} }} }}
        fabric:
          organizations: [{{ name: Farm, peers: 3 }}, {{ name: Mill }}]
          orderers: 5
          policy: AND('FarmMSP.peer', 'MillMSP.peer')
        workload: {{ gateways: [peer3.farm], rounds: [{ROUND}] }}
        faults: [{{ type: crash, node: orderer5, at: 1s }}]""",
    "platform": """
        platform:
          providers: [{ count: 2, services: [light] }, { services: [film], storage: streaming }]
          applications: [{ count: 1, service: light }]
        storage: { objects: {}, queue: {}, streaming: { cameras: [{ count: 1 }] } }""",
    "devices": """
        crypto: { operations: { puf: 1ms } }
        hosts: { meter: { profile: esp32 } }
        fabric: {}
        devices: { duration: 10s, meter: { program: 'plant:meter', count: 2 } }
        faults: [{ type: crash, node: meter2, at: 1s }]""",
    "serve": """
        fabric: {}
        serve: { mqtt: [{ node: guest1 }], fabric: [{ node: guest2 }] }""",
}


def read(text):
    return yaml.load(text, getattr(yaml, "CBaseLoader", yaml.BaseLoader))


def list_places(value, place=()):
    """Yield the place of each value in a tree. Of a long list, the first entries are enough."""
    inner = value.items() if isinstance(value, dict) else ()
    for step, item in enumerate(value[:2]) if isinstance(value, list) else inner:
        yield (*place, step)
        yield from list_places(item, (*place, step))


def find_places(value, steps, place=()):
    """Yield the places of a key of the schema. Maps are added for it, but no entries of lists."""
    if not steps:
        yield place
    elif steps[0] == "[]":
        if isinstance(value, list) and value:
            yield from find_places(value[0], steps[1:], (*place, 0))
    elif isinstance(value, dict):
        entries = [name for name, item in value.items() if isinstance(item, dict)]
        for name in entries if steps[0] == "*" else steps[:1]:
            yield from find_places(value.get(name, {}), steps[1:], (*place, name))


def describe_fault(tree, place, wrong):
    """Return the errors of a scenario with a wrong value, unless there is only the right one."""
    inner = changed = copy.deepcopy(tree)
    for step in place[:-1]:
        inner = inner.setdefault(step, {}) if isinstance(inner, dict) else inner[step]
    inner[place[-1]] = wrong
    try:
        il.Scenario.parse(yaml.dump(changed, Dumper=getattr(yaml, "CDumper", yaml.Dumper)))
    except il.ScenarioError as refusal:
        errors = refusal.diagnostics
        key = ".".join(step for step in place if isinstance(step, str)).removeprefix("sweep.")
        named = re.sub(r"^sweep\.|\[\d*\]", "", errors[0].key)
        is_about_key = key.startswith(named) or key.split(".")[-1] in str(errors[0])
        if len(errors) > 1 or not is_about_key:
            return [f"{key}: {wrong} gives {error}" for error in errors]
    return []


def check_written_values(tree, wrong_values):
    il.Scenario.parse(yaml.dump(tree))
    faults = []
    for place in list_places(tree):
        for wrong in wrong_values:
            faults += describe_fault(tree, place, wrong)
    assert not faults, "\n".join(faults)


def test_a_wrong_cost_is_not_blamed_on_another_host(tmp_path):
    (tmp_path / "s.yaml").write_text(SCHEMES)

    _, said, code = call("check", "s.yaml", "--sweep", "operations.puf=0.1,0.5ms", cwd=tmp_path)

    assert code == 2
    assert "hosts.sensor.operations.puf: expected a time" in said
    assert "authentication.schemes" not in said


def test_each_wrong_cost_has_its_error():
    with pytest.raises(il.ScenarioError) as refusal:
        il.Scenario.parse(SCHEMES.replace("Th: 2us", "Th: 2, Tm: 3"))

    keys = [error.key for error in refusal.value.diagnostics]
    assert keys == ["crypto.operations.Th", "crypto.operations.Tm"]


def test_a_wrong_value_that_an_alias_repeats_is_one_error():
    hosts = "hosts:\n  broker: &server { cores: many }\n  subscriber: *server"

    with pytest.raises(il.ScenarioError) as refusal:
        il.Scenario.parse("traffic.publishers.count: 1\n" + hosts)

    assert [error.line for error in refusal.value.diagnostics] == [3]


def test_a_wrong_section_is_one_error_although_a_sweep_sets_its_keys():
    with pytest.raises(il.ScenarioError) as refusal:
        il.Scenario.parse("keyVerification: on\nsweep: { keyVerification.protocol: [mtp, sscp] }")

    assert [error.key for error in refusal.value.diagnostics] == ["keyVerification"]


@pytest.mark.parametrize("files", ["[]", "[[a.yaml]]"])
def test_a_list_without_a_benchmark_file_is_one_error(files):
    with pytest.raises(il.ScenarioError) as refusal:
        il.Scenario.parse(f"fabric: {{}}\nworkload: {{ caliper: {files} }}")

    assert [error.key for error in refusal.value.diagnostics] == ["workload.caliper"]


def test_a_wrong_value_in_a_scheme_or_its_hosts_is_one_error():
    check_written_values(read(SCHEMES), ["wrong?"])


@pytest.mark.long
@pytest.mark.parametrize("name", DRAFTS)
def test_a_wrong_value_of_any_key_is_one_error(name):
    tree = read(DRAFTS[name])
    sections = {*read(il.Scenario.parse(DRAFTS[name]).to_yaml()), *tree}
    check_written_values(tree, [WRONG])
    faults = []
    for row in il.schema():
        steps = re.findall(r"\[\]|[^.[]+", row["key"])
        for place in find_places(tree, steps) if steps[0] in sections else ():
            faults += describe_fault(tree, place, WRONG)
            if row["type"] not in ("text", "structure") or row["file"]:
                faults += describe_fault(tree, place, "wrong?")

    assert not faults, "\n".join(faults)


@pytest.mark.long
@pytest.mark.parametrize("name", ["caliper", "cold-chain-fleet", "sensor-to-ledger", "attacks"])
def test_a_wrong_value_in_a_shipped_scenario_is_one_error(name, monkeypatch):
    monkeypatch.chdir(SCENARIOS)

    check_written_values(read(Path(f"{name}.yaml").read_text(encoding="utf-8")), [WRONG])
