# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""An entry of `answer` or `best` that a scenario cannot have is warned of before the runs."""

import pytest
import yaml

import iotledger as il
from in_process import call
from iotledger._base import definitions
from iotledger._base.places import SCENARIOS
from iotledger._evaluation import availability, conditions
from iotledger._evaluation.answer_figures import Reader
from iotledger._runs import sweeps
from test_flat_keys import AUTHENTICATION, FABRIC, PLATFORM, TELEMETRY, VERIFICATION

CODE = il.Code.UNAVAILABLE_METRIC


async def meter(node):
    with node.operation("telemetry"):
        await node.publish("meter", "1", qos=1)
    node.record(interval_s=1, disk=2, memory=3, lost=4)


DEVICES = {
    "network": {"fidelity": "message"},
    "devices": {"duration": "2s", "block": {"program": meter}},
}
OVER_MQTT = {**AUTHENTICATION, "authentication.transport": "mqtt"}
POWERED = {
    **TELEMETRY,
    "hosts.broker.profile": "raspberry-pi-4",
    "network.link.profile": "802.15.4",
}


def list_warned(scenario, **keys):
    found = il.Scenario.of({**scenario, **keys}).diagnostics
    return [warning.key for warning in found if warning.code == CODE]


@pytest.mark.parametrize(
    "scenario, entry",
    [
        (TELEMETRY, "block.interval"),
        (TELEMETRY, "p95 transaction latency"),
        (TELEMETRY, "pubcheck.latency"),
        (TELEMETRY, "orderer cpu"),
        (TELEMETRY, "peer.sent"),
        (TELEMETRY, "disk"),
        (TELEMETRY, "anchor latency"),
        (TELEMETRY, "provider loss"),
        (TELEMETRY, "chaincode.cpu_time"),
        (TELEMETRY, "battery life"),
        (TELEMETRY, "slowest stage of create"),
        (TELEMETRY, "energy.publisher.message"),
        (TELEMETRY, "energy.publisher.radio"),
        ({**TELEMETRY, "hosts.publisher.profile": "esp32"}, "energy.broker.power"),
        ({**TELEMETRY, "network.link.profile": "nb-iot"}, "energy.publisher"),
        (AUTHENTICATION, "telemetry loss"),
        (AUTHENTICATION, "broker cpu"),
        (AUTHENTICATION, "successful attacks"),
        (FABRIC, "authentication latency"),
        (FABRIC, "reconnect.success"),
        (DEVICES, "failover.election"),
        (DEVICES, "meter.reading"),
    ],
)
def test_an_entry_needs_its_section_or_its_nodes(scenario, entry):
    assert list_warned(scenario, answer=["loss", entry]) == ["answer"]


def test_an_entry_that_one_point_has_gets_no_warning():
    asked = {**AUTHENTICATION, "answer": ["broker cpu", "balance.lost"]}

    assert list_warned(asked, sweep={"authentication.transport": ["udp", "tcp"]})
    assert not list_warned(asked, sweep={"authentication.transport": ["udp", "mqtt"]})


@pytest.mark.parametrize(
    "remedy",
    [
        {"hosts.sensor.profile": "esp32"},
        {"hosts.sensor.power": {"idle": "1W", "busy": "2W"}},
        {"sweep": {"hosts.sensor.profile": ["x86-server", "raspberry-pi-4"]}},
    ],
)
def test_an_energy_needs_power_figures(remedy):
    asked = {**AUTHENTICATION, "best": "lowest energy.sensor.authentication"}

    (warning,) = il.Scenario.of(asked).diagnostics

    assert warning.code == CODE and "hosts.sensor.profile" in warning.hint
    assert not list_warned({**asked, **remedy})


def test_exactly_the_energies_that_a_run_lacks_are_warned_of():
    measured = set(il.run(POWERED).summary["quantity"])

    for role in ("publisher", "broker"):
        for name in (f"energy.{role}", f"energy.{role}.idle", f"energy.{role}.power"):
            assert bool(list_warned(POWERED, answer=[name])) == (name not in measured), name
    assert "energy.broker" in measured and "energy.publisher" not in measured
    assert "energy.publisher.radio" in measured
    assert not list_warned(POWERED, answer=["energy.publisher.radio"])


@pytest.mark.parametrize("scenario, role", [(OVER_MQTT, "sensor"), (VERIFICATION, "device")])
def test_a_condition_may_name_the_loss_of_any_mqtt_client(scenario, role):
    result = il.run({**scenario, "require": f"loss of {role} < 1%"})

    assert list(result.answer.passed.values()) == [True]
    assert conditions.find_errors(il.Scenario.of({**scenario, "require": "loss of sens < 1%"}))


def test_the_loss_of_a_party_needs_mqtt_at_some_point():
    asked = {**AUTHENTICATION, "require": "loss of sensor < 1%"}

    for transport, count in [("tcp", 1), ("mqtt", 0)]:
        swept = {**asked, "sweep": {"authentication.transport": ["udp", transport]}}
        assert len(conditions.find_errors(il.Scenario.of(swept))) == count


def test_check_run_and_python_warn_once_and_before_the_runs(tmp_path, monkeypatch, quick):
    scenario = {
        **TELEMETRY,
        "best": "lowest orderer cpu",
        "sweep": {"traffic.duration": ["1s", "2s"]},
    }
    path = tmp_path / "asked.yaml"
    path.write_text(yaml.safe_dump(scenario), encoding="utf-8")
    (line,) = il.Scenario.load(path).warnings
    assert line.startswith(f"{path}:1: best: orderer cpu: expected a node, or the role broker, ")

    assert call("check", path, cwd=tmp_path)[1:] == (f"warning: {line}\n", 0)
    with pytest.warns(il.ScenarioWarning) as caught:
        results = [il.run(path), il.sweep(path)]
    assert [str(warning.message) for warning in caught] == [line, line]
    assert all([warning.code for warning in result.diagnostics] == [CODE] for result in results)

    def interrupt(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr(sweeps, "make_runs", interrupt)
    assert call("run", path, cwd=tmp_path)[1] == f"warning: {line}\ninterrupted\n"


def list_entries(result):
    """Return the names of a result's quantities and their ends, and many other entries."""
    names = {name for name in result.summary["quantity"]}
    names |= {name.split(".", steps)[-1] for name in names for steps in (1, 2)}
    names |= {name for _, definition in definitions.declared() for name in definition.names}
    subjects = {"", *conditions.OTHER_FLOWS, *(name.partition(".")[0] for name in names)}
    subjects |= {
        *result.load["role"],
        *result.load["node"],
        *result.resources["node"],
        *result.resources["role"],
    }
    quantities = [*definitions.GENERAL, *definitions.NAMING]
    names |= {f"{quantity} of {subject}" for quantity in quantities for subject in subjects}
    return sorted(name.removesuffix(" of ") for name in names if "<" not in name)


@pytest.mark.long
@pytest.mark.parametrize(
    "scenario", [TELEMETRY, AUTHENTICATION, OVER_MQTT, VERIFICATION, FABRIC, PLATFORM, DEVICES]
)
def test_no_entry_that_a_run_has_is_warned_of(scenario):
    core = il.Scenario.of(scenario).core
    result = il.run(scenario)
    reader = Reader(result._tables())
    measured, warned = set(), set()

    for entry in list_entries(result):
        try:
            term = conditions.parse_term(entry)
        except ValueError:
            continue
        if reader.read(term):
            measured.add(entry)
        if availability.find_lack(term, core):
            warned.add(entry)

    assert len(measured) > 40 and len(warned) > 40
    assert measured & warned == set()


@pytest.mark.long
def test_no_shipped_scenario_is_warned_of():
    for path in sorted(SCENARIOS.glob("*.yaml")):
        assert not availability.find_warnings(il.Scenario.load(path).core), path
