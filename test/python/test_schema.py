# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The JSON Schema of scenarios, judged by a standard validator and compared with the simulator."""

import json
from pathlib import Path

import jsonschema
import pytest
import yaml

import iotledger as il
from iotledger._base.places import SCHEMA
from iotledger._writing import json_schema, keys, new_scenario
from random_scenarios import scenarios
from random_scenarios.draw import to_yaml

ROOT = Path(__file__).resolve().parents[2]
FILES = [
    path
    for folder in ("scenarios", "examples/serve", "bench")
    for path in sorted((ROOT / folder).glob("*.yaml"))
    if path.name != "growth.yaml"  # it is no scenario
]
VALIDATOR = jsonschema.Draft7Validator(json.loads(SCHEMA.read_text(encoding="utf-8")))
ROUND = "{ label: a, operation: CreateAsset, txNumber: 5, rateControl: { type: fixed-rate } }"
SENSOR = "traffic: { publishers: { count: 1 } }\n"
LEDGER = f"workload: {{ rounds: [{ROUND}] }}\n"


def complaints(text):
    return [
        f"{list(error.absolute_path)}: {error.message[:200]}"
        for error in VALIDATOR.iter_errors(yaml.safe_load(text))
    ]


def test_the_schema_is_that_of_the_program():
    assert SCHEMA.read_text(encoding="utf-8") == json_schema.text_of(il.schema())
    jsonschema.Draft7Validator.check_schema(VALIDATOR.schema)


@pytest.mark.long
def test_every_shipped_scenario_and_example_is_valid():
    found = {
        path.name: complaints(path.read_text(encoding="utf-8"))
        for path in [*FILES, new_scenario.FIRST]
    }

    assert len(found) > 45
    assert {name: errors for name, errors in found.items() if errors} == {}


@pytest.mark.parametrize("number", range(15))
def test_a_random_scenario_is_valid(number):
    assert complaints(to_yaml(scenarios.draw(number).settings)) == []


@pytest.mark.parametrize(
    "text",
    [
        "keyVerification:",
        "traffic.publishers.count: 3",
        SENSOR + "network: { link.delay: 5 ms, topology: star }",
        "traffic: { publishers: [{ count: 2 }, { payload: 100 }] }\n"
        "network: { link: { loss: 1%, delay: 0 } }",
        SENSOR + "network: { link: wifi, tls: { version: 1.2 } }",
        SENSOR + "faults: [{ type: crash, node: [broker, publisher1] }]",
        SENSOR
        + "sweep: { hosts.broker.cores: [1, 2], traffic.publishers.count: [1, 2], repetitions: 2 }",
        "keyVerification: { protocol: sscp, topics: { count: 1, subscribersPerTopic: 2 }, "
        "verification: quorum }",
        "devices: { duration: 1s, meter: { program: 'a:b' } }\n"
        "sweep: { devices.meter.parameters.x: [1, 2] }",
        "devices.duration: 1s\ndevices.meter.program: 'a:b'",
        LEDGER + "fabric: { organizations: 16 }",
        LEDGER + "fabric: { organizations: [Farm, { name: Mill }] }",
        LEDGER + "fabric: {}\nsweep: { fabric.organizations: [2, 4] }",
        LEDGER + "fabric: {}\nsweep: { a.tps: [5, 40], fabric.MaxMessageCount: [1] }",
        SENSOR + "sweep: { 'traffic.publishers[0].qos': [0, 1], network.link: [wifi] }",
    ],
)
def test_it_accepts_the_short_forms_that_the_simulator_accepts(text):
    il.Scenario.parse(text)

    assert complaints(text) == []


@pytest.mark.parametrize(
    "text",
    [
        "trafic: {}",
        "traffic: { publishers: { cuont: 2 } }",
        "traffic: { publishers: [{ count: 0 }] }",
        "traffic: { publishers: { qos: 3 } }",
        "traffic: { duration: 60 }",
        "traffic: { duration: 5 moments }",
        "traffic: { publishers: { payload: 1Kb } }",
        "traffic: { publishers: { arrivals: random } }",
        SENSOR + "network: { transport: udp }",
        SENSOR + "network: { link: { rate: 1000 } }",
        SENSOR + "network: { link: { loss: 1.5 } }",
        SENSOR + "network: { links: [{ delay: 1ms }] }",
        SENSOR + "network.link.delay: soon",
        SENSOR + "hosts: { broker: { core: 2 } }",
        SENSOR + "faults: [{ type: fire }]",
        SENSOR + "faults: { type: crash }",
        SENSOR + "sweep: { mqtt.qos: 1 }",
        SENSOR + "sweep: { mqtt.qos: [1, 7] }",
        SENSOR + "sweep: { mqtt.qqs: [1] }",
        SENSOR + "sweep: { name: [a, b] }",
        "devices: { meter: { program: meter } }",
        LEDGER + "fabric: { organizations: 0 }",
        LEDGER + "fabric: { consensus: bft }",
        "fabric: {}\n" + LEDGER.replace("txNumber", "txNumbers"),
    ],
)
def test_it_refuses_what_the_simulator_refuses(text):
    with pytest.raises(il.ScenarioError):
        il.Scenario.parse(text)

    assert complaints(text)


def test_every_key_has_an_example_that_is_valid():
    for row in il.schema():
        definition = keys.definitions()[row["key"]]
        assert "examples" in definition, f"add {row['key']} to key_examples.py"
        assert VALIDATOR.evolve(schema=definition).is_valid(definition["examples"][0]), row["key"]
