# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the user has written, and no run would simulate, is refused before any run."""

from pathlib import Path

import pytest

import iotledger as il
from in_process import call

SCENARIOS = Path(__file__).resolve().parents[2] / "scenarios"
TRAFFIC = "traffic: { duration: 5min, publishers: { count: 2, interval: 10s } }\n"
FABRIC = """\
fabric: { BatchTimeout: 500ms }
workload:
  rounds:
    - { label: create, operation: CreateAsset, txNumber: 50,
        rateControl: { type: fixed-rate, opts: { tps: 10 } } }
"""
SCHEME = """\
authentication:
  parties: { sensor: 10, server: 1 }
  duration: 20s
  schemes:
    ours:
      - { from: sensor, compute: { ec-p256-multiply: 3 }, to: server, size: 96B }
      - { from: server, compute: { ec-p256-multiply: 3 }, to: sensor, size: 96B }
"""
COST = "hosts: { sensor: { operations: { ec-p256-mult: 22ms } } }\n"
TRUNK = "network: { fidelity: message, trunk: { delay: 100ms } }\n"
CRASH = "faults: [{ type: crash, node: broker, at: 10min, until: 12min }]\n"
LOSS = "network: { fidelity: message }\nrequire: loss < 1%\n"

# The first line has the value.
REFUSED = [
    (COST + SCHEME, "hosts.sensor.operations.ec-p256-mult", "did you mean 'ec-p256-multiply'?"),
    ("crypto: { operations: { modexp: 1ms } }\n" + FABRIC, "crypto.operations.modexp", "compute"),
    (
        "crypto: { operations: { rsa-keygen: 9s } }\n"
        "keyVerification: { devices: 3, registration: provisioned }\n",
        "crypto.operations.rsa-keygen",
        "compute",
    ),
    (
        "crypto: { operations: { tls-client-resumed: 9ms } }\nnetwork: { transport: tls }\n"
        + TRAFFIC,
        "crypto.operations.tls-client-resumed",
        "charged",
    ),
    (TRUNK + FABRIC, "network.trunk.delay", "type: sites"),
    ("sweep: { trunk.delay: [1ms, 9ms] }\n" + FABRIC, "sweep.network.trunk.delay", "type: sites"),
    (
        "network: { links: [{ nodes: publisher7, delay: 1s }] }\n" + TRAFFIC,
        "network.links[].nodes",
        "there is no publisher7",
    ),
    ("mqtt: { qos: 1 }\n" + SCHEME, "mqtt.qos", "transport: mqtt"),
    ("mqtt: { bridge: { threshold: 3 } }\n" + TRAFFIC, "mqtt.bridge.threshold", "bridgedBrokers"),
    ("network: { transport: tls }\n" + SCHEME, "network.transport", "scheme: tls"),
    ("network: { tls: { mutual: true } }\n" + TRAFFIC, "network.tls.mutual", "transport: tls"),
    (CRASH + TRAFFIC, "faults[].at", "extend traffic.duration"),
    (CRASH + "timeLimit: 8min\n" + TRAFFIC.replace("5min", "1h"), "faults[].at", "raise timeLimit"),
    (CRASH + "sweep: { traffic.duration: [1min, 2min] }\n" + TRAFFIC, "faults[].at", "extend"),
    (CRASH.replace("broker", "orderer1") + FABRIC, "faults[].at", "extend workload.rounds"),
]


def list_errors(scenario):
    return [error.key for error in scenario.core.find_unhonored()]


@pytest.mark.parametrize("text, key, remedy", REFUSED)
def test_the_command_and_python_give_the_same_error(text, key, remedy, tmp_path):
    path = tmp_path / "s.yaml"
    path.write_text(text)

    with pytest.raises(il.ScenarioError) as refusal:
        il.run(path)

    (error,) = refusal.value.diagnostics
    assert (error.file, error.line, error.key) == (str(path), 1, key) and remedy in error.message
    for command in (("check",), ("run", "--out", "out")):
        _, said, code = call(*command, str(path), cwd=tmp_path)
        assert code == 2 and str(error) in said and said.count(key) == 1
    assert not (tmp_path / "out").exists()


@pytest.mark.parametrize(
    "start",
    [
        il.sweep,
        il.Simulation,
        il.explore,
        il.sensitivity,
        lambda scenario: il.find(scenario, "publishers.count", "loss < 1%"),
    ],
)
def test_every_study_refuses(start):
    with pytest.raises(il.ScenarioError, match="the run ends before this fault"):
        start(il.Scenario.parse(CRASH + TRAFFIC))


def test_the_corrected_cost_is_charged():
    text = COST.replace("mult", "multiply") + SCHEME + "network: { link: { delay: 5ms } }"

    latency = il.run(il.Scenario.parse(text)).authentications["latency_s"]

    assert latency.median() == pytest.approx(2 * 0.005 + 3 * 0.022, rel=0.02)


@pytest.mark.parametrize(
    "text",
    [
        "network: { trunk: { delay: 0s } }\n" + FABRIC,  # the default
        "network: { link: { delay: 9ms }, links: [{ nodes: publisher*, delay: 2ms }] }\n" + TRAFFIC,
        "crypto: { operations: { ec-p256-multiply: 1ms } }\n"
        "hosts: { sensor: &own { operations: { ec-p256-multiply: 2ms } }, server: *own }\n"
        + SCHEME,
        "network: { links: [{ nodes: [publisher1, publisher7], delay: 1s }] }\n" + TRAFFIC,
        "mqtt: { autosaveInterval: 9s }\n" + TRAFFIC,  # mosquitto ignores it too
        "mqtt: { qos: 1 }\nsweep: { authentication.transport: [udp, mqtt] }\n" + SCHEME,
        "network: { tls: { mutual: true } }\nsweep: { network.transport: [tcp, tls] }\n" + TRAFFIC,
        CRASH + "sweep: { traffic.duration: [1min, 20min, 2min] }\n" + TRAFFIC,
    ],
)
def test_a_default_an_overridden_value_and_one_that_some_point_takes_are_not_refused(text):
    scenario = il.Scenario.parse(text)
    first = scenario.at_point({key: values[0] for key, values in scenario.axes.items()})

    assert list_errors(scenario) == list_errors(first) == []


@pytest.mark.parametrize(
    "text",
    [
        *(text for text, _, _ in REFUSED),
        TRAFFIC + "sweep: { payload: [16,384B] }",
        SCHEME.replace("ec-p256-multiply", "sha-256(1056)"),
    ],
)
def test_an_included_or_stored_value_is_not_refused(text, tmp_path):
    (tmp_path / "base.yaml").write_text(text)
    (tmp_path / "s.yaml").write_text("include: base.yaml")

    including = il.Scenario.load(tmp_path / "s.yaml")
    stored = il.Scenario.parse(including.to_yaml())

    assert list_errors(including) == list_errors(stored) == []


def test_an_override_of_a_stored_scenario_is_the_users_own():
    stored = il.Scenario.parse(il.Scenario.parse(FABRIC).to_yaml())

    assert list_errors(stored.set("trunk.delay", "9ms")) == ["network.trunk.delay"]


def test_a_later_key_can_give_a_value_its_use():
    scenario = il.Scenario.parse(TRAFFIC).set("network.tls.mutual", True)
    assert list_errors(scenario) == ["network.tls.mutual"]

    assert list_errors(scenario.set("network.transport", "tls")) == []


def test_an_override_may_leave_a_value_of_the_file_unused():
    text = "mqtt: { qos: 1 }\nsweep: { authentication.transport: [udp, mqtt] }\n" + SCHEME

    assert list_errors(il.Scenario.parse(text).set("authentication.transport", "udp")) == []


@pytest.mark.parametrize(
    "limit, last",
    [
        ({"deliveries": 0.05, "action": "delay"}, 60 / 0.05),
        ({"publishes": 0.05, "action": "delay"}, 30 / 0.05),
        ({"bytesOut": "50B"}, 60 * 1000 / 50),
        ({"bytesIn": "50B"}, 30 * 1000 / 50),
        ({"deliveries": 0.05, "action": "drop"}, 300),
    ],
)
def test_a_fault_may_come_while_a_rate_limit_holds_messages_back(limit, last):
    """Each of two publishers sends 30 messages. @param last when the last of them passes [s]"""
    publishers = {"count": 2, "interval": "10s", "payload": "1000B"}
    plant = {"mqtt.rateLimit": limit, "traffic": {"duration": "5min", "publishers": publishers}}

    def check(at):
        crash = {"type": "crash", "node": "broker", "at": f"{at}s"}
        return list_errors(il.Scenario.of({**plant, "faults": [crash]}))

    assert check(0.9 * last) == [] and check(1.1 * last) == ["faults[].at"]


def test_an_override_must_not_cut_a_fault_of_the_users_file_off():
    scenario = il.Scenario.parse(CRASH + TRAFFIC.replace("5min", "15min"))

    assert list_errors(scenario) == []
    assert list_errors(scenario.set("traffic.duration", "1min")) == ["faults[].at"]


def test_a_shipped_scenario_may_be_shortened():
    assert list_errors(il.Scenario.load("broker-crash", {"traffic.duration": "2s"})) == []


@pytest.mark.long
@pytest.mark.parametrize("path", sorted(SCENARIOS.glob("*.yaml")), ids=lambda path: path.stem)
def test_no_shipped_scenario_is_refused_even_at_one_point(path):
    scenario = il.Scenario.load(path)
    assert list_errors(scenario) == []

    scenario.update({key: values[0] for key, values in scenario.axes.items()})
    assert {error.file for error in scenario.core.find_unhonored()} <= {"Scenario.set"}


def test_a_run_that_misses_a_fault_does_not_pass(tmp_path):
    (tmp_path / "base.yaml").write_text(CRASH + TRAFFIC + LOSS)
    (tmp_path / "s.yaml").write_text("include: base.yaml")

    printed, _, code = call("run", "s.yaml", "--no-advice", cwd=tmp_path)

    assert code == 1 and "ended before the fault crash of broker" in " ".join(printed.split())


def test_a_workload_that_ends_before_its_fault_does_not_pass():
    text = FABRIC.replace("fixed-rate, opts: { tps: 10 }", "fixed-load") + LOSS
    scenario = il.Scenario.parse(text + CRASH.replace("broker", "orderer1"))

    with pytest.warns(il.ScenarioWarning, match="no crash at 600s"):
        answer = il.run(scenario).answer

    assert answer.passed == {1: False}
    assert "No: run 1 ended before the fault crash" in answer.sentences[0]


def test_a_run_that_ends_during_an_outage_is_judged():
    crash = "faults: [{ type: crash, node: publisher1, at: 4min, until: 2h }]\ntimeLimit: 6min\n"

    result = il.run(il.Scenario.parse(crash + TRAFFIC + "require: median latency < 1s"))

    assert result.answer.passed == {1: True}


@pytest.mark.parametrize("name, hint", [("ec-p256-multi", "did you mean '"), ("point", "compute ")])
def test_an_uncharged_cost_of_a_device_program_is_refused_after_the_run(name, hint):
    async def signer(node):
        await node.compute({"ec-p256-multiply": 1})

    scenario = {
        "hosts": {"signer": {"operations": {name: "2ms"}}},
        "devices": {"duration": "2s", "signer": {"program": signer}},
    }
    with pytest.raises(il.ScenarioError, match=f"{hint}ec-p256-multiply") as refusal:
        il.run(scenario)

    assert refusal.value.key == f"hosts.signer.operations.{name}"


@pytest.mark.parametrize("bound", ["100 KBps", "1 MBPS", "100 Mb"])
def test_a_condition_refuses_the_units_that_a_key_refuses(bound):
    with pytest.raises(il.ScenarioError):
        il.Scenario.parse(TRAFFIC).set("link.rate", bound)
    with pytest.raises(il.ScenarioError, match=f"got '{bound}'"):
        il.run(il.Scenario.parse(TRAFFIC).set("require", f"stream.rate > {bound}"))


@pytest.mark.parametrize("bound", ["1,500s", "2,226 ms"])
def test_a_condition_refuses_a_comma_with_two_readings_as_a_key_does(bound):
    with pytest.raises(il.ScenarioError):
        il.Scenario.parse(TRAFFIC).set("link.delay", bound)
    with pytest.raises(il.ScenarioError, match=f"got '{bound}'"):
        il.run(il.Scenario.parse(TRAFFIC).set("require", f"p95 latency < {bound}"))


def test_a_fault_long_after_a_load_of_verifications_is_refused():
    keys = {"devices": 3, "registration": "provisioned", "rate": 1, "duration": "30s"}
    faults = [{"type": "crash", "node": "broker", "at": "2min"}]

    with pytest.raises(il.ScenarioError, match="its load ends within about 31s"):
        il.run({"keyVerification": keys, "faults": faults})


@pytest.mark.parametrize(
    "bound, rate", [("100 KB/s", 102_400), ("100 KB per second", 102_400), ("100 kbps", 12_500)]
)
def test_a_condition_reads_a_rate_as_a_key_does(bound, rate):
    from iotledger._evaluation import conditions

    (clause,) = conditions.parse(f"stream.rate > {bound}")

    assert (clause.bound, clause.unit) == (rate, "B/s")
