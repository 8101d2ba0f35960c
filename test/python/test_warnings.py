# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Warnings have fields, and `check` warns of mistakes that would silently change a result."""

import json
import pickle

import pytest

import iotledger as il
from iotledger import _core
from iotledger._base.places import SCENARIOS
from iotledger._core import Code
from iotledger._store import manifest

TRAFFIC = "traffic: { duration: 30s, publishers: { count: 2 } }\n"
LEDGER = (
    "fabric: { orderers: 1 }\n"
    "workload: { rounds: [{ label: a, operation: CreateAsset, txNumber: 100, rateControl: %s }] }\n"
)
FIXED_RATE = "{ type: fixed-rate, opts: { tps: 5 } }"
CLOSED_LOOP = "{ type: closed-loop, opts: { slots: 1 } }"


def parse(text):
    return il.Scenario.parse(text, "f.yaml")


def codes_and_keys(text):
    return [(warning.code, warning.key) for warning in parse(text).diagnostics]


def crash(at, until=None, node="broker"):
    end = f", until: {until}" if until else ""
    return f"{{ type: crash, node: {node}, at: {at}{end} }}"


def test_a_warning_has_its_fields_and_its_line():
    scenario = parse(TRAFFIC + "network:\n  links: [{ nodes: publisher3, loss: 0.5 }]\n")
    (warning,) = scenario.diagnostics
    assert (warning.code, warning.file, warning.line) == (Code.UNKNOWN_NODE, "f.yaml", 3)
    assert (warning.key, warning.value) == ("network.links[].nodes", "publisher3")
    assert scenario.warnings == [
        "f.yaml:3: network.links[].nodes: there is no publisher3, no effect"
    ]
    assert str(warning) == scenario.warnings[0]


def test_a_sweep_reports_a_doubt_about_one_point_once():
    sweep = TRAFFIC + "sweep: { timeLimit: [1h, 10s, 20s] }\n"
    assert codes_and_keys(sweep) == [(Code.CUT_OFF, "traffic.duration")]


def test_a_warning_of_a_sweep_has_no_value_if_the_points_differ():
    scenario = parse(TRAFFIC + "timeLimit: 5s\nsweep: { traffic.duration: [10s, 20s] }\n")
    assert [warning.value for warning in scenario.diagnostics] == [None]


@pytest.mark.parametrize(
    "text, key",
    [
        ("network: { tls: { version: 1.3 } }", "network.tls.version"),
        ("network: { transport: tcp, tls: { mutual: false } }", "network.tls.mutual"),
        ("network: { tls: {} }", "network.tls"),
        ("network: { topology: { type: star, fanOut: 48 } }", "network.topology.fanOut"),
        ("mqtt: { autosaveInterval: 30min }", "mqtt.autosaveInterval"),
        ("mqtt: { passwordCost: 70us }", "mqtt.passwordCost"),
    ],
)
def test_a_key_without_effect_gets_a_warning_even_at_its_default(text, key):
    assert codes_and_keys(TRAFFIC + text) == [(Code.NO_EFFECT, key)]
    assert parse(parse(TRAFFIC + text).to_yaml()).warnings == []


def test_a_default_that_is_set_on_a_resolved_scenario_gets_a_warning(tmp_path):
    (tmp_path / "resolved.yaml").write_text(parse(TRAFFIC).to_yaml())
    (tmp_path / "mine.yaml").write_text(
        "include: resolved.yaml\nnetwork: { tls: { version: 1.3 } }"
    )
    changed = il.Scenario.load(tmp_path / "resolved.yaml").set("network.tls.version", 1.3)
    for scenario in (changed, il.Scenario.load(tmp_path / "mine.yaml")):
        (warning,) = scenario.diagnostics
        assert warning.key == "network.tls.version"
        assert "network.transport: tls" in warning.reason


def test_shipped_scenarios_have_none_of_these_mistakes():
    mistakes = (Code.NO_EFFECT, Code.LOWER_QOS)
    found = [
        str(warning)
        for path in sorted(SCENARIOS.glob("*.yaml"))
        for warning in il.Scenario.load(path).diagnostics
        if warning.code in mistakes
    ]
    assert found == []


@pytest.mark.parametrize(
    "subscribers, rest, hint",
    [
        ("[]", "", None),
        ("{ topics: [alarms] }", "", "set mqtt.qos to 2"),
        ("{ topics: [alarms] }", "mqtt: { qos: 1 }", "set mqtt.qos to 2"),
        ("{ topics: [alarms] }", "mqtt: { bridgedBrokers: 2 }", "set mqtt.qos to 2"),
        ("{ topics: [alarms] }", "sweep: { mqtt.qos: [2, 0] }", "set mqtt.qos to 2"),
        ("[{ count: 3, qos: 2 }, { topics: [$share/all/alarms] }]", "", "set mqtt.qos to 2"),
        ("{ qos: 0 }", f"faults: [{crash('1s')}]", "set traffic.subscribers[].qos to 2"),
        ("{ qos: 0 }", "", None),
        ("{ topics: [readings] }", "", None),
        ("[]", "mqtt: { qos: 2 }", None),
    ],
)
def test_subscribers_with_a_lower_qos_get_a_warning(subscribers, rest, hint):
    scenario = parse(
        "traffic:\n"
        "  publishers: [{ topic: readings, qos: 0 }, { topic: alarms, qos: 2 }]\n"
        f"  subscribers: {subscribers}\n{rest}"
    )
    hints = [warning.hint for warning in scenario.diagnostics if warning.code is Code.LOWER_QOS]
    assert hints == ([hint] if hint else [])


def test_the_hint_for_a_lower_qos_prevents_the_loss(tmp_path):
    scenario = parse(
        "network: { fidelity: message }\n"
        "traffic: { duration: 1min, publishers: { interval: 5s, qos: 1 },\n"
        "           subscribers: { topics: ['#'] } }\n"
        f"faults: [{crash('10s', '40s', 'subscriber1')}]\n"
    )
    (warning,) = scenario.diagnostics
    assert "subscriber1 subscribes at QoS 0 with a clean session" in warning.reason
    assert "lost" in set(il.run(scenario, out=tmp_path / "lower").telemetry["outcome"])
    scenario.set("mqtt.qos", 1)
    assert scenario.diagnostics == []
    assert set(il.run(scenario, out=tmp_path / "same").telemetry["outcome"]) == {"ok"}


@pytest.mark.parametrize(
    "text, late",
    [
        (TRAFFIC + f"faults: [{crash('29s')}]", []),
        (TRAFFIC + f"faults: [{crash('40s')}]", ["40s"]),
        (TRAFFIC + f"faults: [{crash('2min')}, {crash('5s', '10s')}]", ["120s"]),
        # The run waits for the broker to come back.
        (TRAFFIC + f"faults: [{crash('0s', '1min')}, {crash('70s')}]", []),
        (TRAFFIC + f"timeLimit: 20s\nfaults: [{crash('25s')}]", ["25s"]),
        (LEDGER % FIXED_RATE + f"faults: [{crash('15s', node='orderer1')}]", []),
        (LEDGER % FIXED_RATE + f"faults: [{crash('1min', node='orderer1')}]", ["60s"]),
        (LEDGER % CLOSED_LOOP + f"faults: [{crash('5s', node='orderer1')}]", []),
        (f"keyVerification: {{ devices: 3, rounds: 2 }}\nfaults: [{crash('1h')}]", ["3600s"]),
    ],
)
def test_a_fault_is_refused_exactly_if_the_run_ends_before_it(text, late, tmp_path):
    scenario = parse(text).set("network.fidelity", "message")
    result = il.run(il.Scenario.parse(scenario.to_yaml()), out=tmp_path)  # stored, so it runs

    assert [error.value for error in scenario.core.find_unhonored()] == late
    assert [one.value for one in result.diagnostics if one.code is Code.MISSED_FAULT] == late


def test_a_sweep_stores_the_warnings_of_its_scenario_and_of_its_runs(tmp_path):
    (tmp_path / "late.yaml").write_text(TRAFFIC + f"faults: [{crash('1h')}]")
    (tmp_path / "s.yaml").write_text(
        "include: late.yaml\nmqtt: { autosaveInterval: 9s }\nsweep: { repetitions: 2 }"
    )
    scenario = il.Scenario.load(tmp_path / "s.yaml")
    result = il.sweep(scenario, out=tmp_path / "out")
    facts = json.loads((tmp_path / "out" / "manifest.json").read_text())
    assert [warning["code"] for warning in facts["diagnostics"]] == ["no-effect", "missed-fault"]
    assert [str(warning) for warning in result.diagnostics] == facts["warnings"]
    assert result.diagnostics[0] == scenario.diagnostics[0]


def test_the_warnings_of_an_earlier_release_get_codes(tmp_path):
    lines = ["chaincode basic: unhandled promise rejection", "f.yaml:3: trim: not read, no effect"]
    stored = manifest.migrate({"format": 1, "scenario": {}, "warnings": lines}, tmp_path)
    warnings = [_core.Diagnostic.from_dict(warning) for warning in stored["diagnostics"]]
    assert [warning.code for warning in warnings] == [Code.CHAINCODE, Code.OTHER]
    assert [str(warning) for warning in warnings] == lines


def test_a_failed_run_has_a_code(tmp_path):
    with pytest.raises(il.RunError) as failure:
        il.run(parse(LEDGER % FIXED_RATE + "timeLimit: 1s"), out=tmp_path)
    for error in (failure.value, pickle.loads(pickle.dumps(failure.value))):
        assert error.diagnostic.code is Code.LEDGER_NOT_STARTED
        assert (str(error.diagnostic), error.log) == (str(error), "")
