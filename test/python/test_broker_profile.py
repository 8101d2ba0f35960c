# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The broker's cost model, its keys and its profiles."""

import pytest
import yaml

import iotledger as il
from iotledger._base.places import PROFILES
from iotledger._calibrate.broker_workloads import Pattern, Workload
from iotledger.reproduce.broker_simulation import simulate
from random_scenarios import cheaper

SHIPPED = PROFILES / "brokers" / "mosquitto.yaml"
TEXT = "keyVerification: { devices: 3, rounds: 1, payload: 1KB }\nmqtt: { profile: %s }\n"
VERIFICATION = {
    "network.fidelity": "message",
    "crypto.execution": "modelled",
    "mqtt.noDelay": True,
    "keyVerification.registration": "provisioned",
    "keyVerification.payload": "1KB",
}
BARE = {"network.link.delay": "0s", "hosts.device.speed": 1000}  # only the broker takes time
SATURATED = {
    **VERIFICATION,
    **BARE,
    "answer": "pubcheck throughput",
    "keyVerification.devices": 100,
    "keyVerification.rate": 1000,
    "keyVerification.duration": "80ms",
}


def verify(devices, settings):
    """Return the row of one key verification."""
    once = {"keyVerification.devices": devices, "keyVerification.rounds": 1}
    rows = il.run({**VERIFICATION, **once, **settings}).operations
    return rows[rows["operation"] == "pubcheck"].iloc[0]


def throughput_of(result):
    return result.answer.figures[0].values[1]


@pytest.mark.parametrize("profile", ["mosquitto", str(SHIPPED)], ids=["name", "file"])
def test_the_default_is_the_shipped_profile(profile):
    settings = {"mqtt.qos": 2, "network.transport": "tls"}

    assert verify(3, {**settings, "mqtt.profile": profile}).equals(verify(3, settings))


def test_a_nanosecond_changes_nothing_and_a_cheaper_delivery_raises_the_throughput():
    costs = ("10us", "12345ns", "12346ns", "16611ns", "16612ns", "16613ns")
    times = [verify(50, {**BARE, "mqtt.deliveryCost": cost})["latency_s"] for cost in costs]

    assert times == sorted(times) and times[0] < times[1]
    assert times[1] == pytest.approx(times[2], abs=101e-9)  # 100 deliveries
    assert times[3] == pytest.approx(times[5], abs=201e-9)


@pytest.mark.long
@pytest.mark.filterwarnings("ignore::iotledger.ScenarioWarning")
@pytest.mark.parametrize("cost", ["mqtt.packetCost", "mqtt.deliveryCost", "tlsRecord"])
def test_a_cheaper_cost_never_lowers_the_throughput(cost):
    assert cheaper.find_fault(list(cheaper.list_costs()).index(cost)) == ""


@pytest.mark.long
def test_the_search_for_cheaper_costs_finds_a_cliff_at_the_default(monkeypatch):
    def throughput(scenario, cost, value, run):
        return (37.4 if value == "16612ns" else 25.8) + run / 1000

    monkeypatch.setattr(cheaper, "find_throughput", throughput)

    assert cheaper.find_fault(list(cheaper.list_costs()).index("mqtt.deliveryCost"))


def test_each_qos_doubles_the_packets_and_tls_adds_to_each():
    """A real mosquitto delivered 42,100, 23,400 and 9,450 messages per second; with TLS 17,000."""
    rates = [simulate(Workload(Pattern.FAN_IN, 10, 64, qos), "mosquitto") for qos in range(3)]
    with_tls = simulate(Workload(Pattern.FAN_IN, 10, 64, qos=1, tls=True), "mosquitto")

    assert rates == pytest.approx([rates[0], rates[0] / 2, rates[0] / 4], rel=0.01)
    assert [*rates, with_tls] == pytest.approx([42_100, 23_400, 9_450, 17_000], rel=0.2)


def test_only_clients_of_3_1_1_are_compared_with_earlier_recipients():
    old, new = (verify(400, {**BARE, "mqtt.protocolVersion": level}) for level in (4, 5))

    assert old["latency_s"] - new["latency_s"] == pytest.approx(400 * 399 / 2 * 9.535e-9, rel=0.01)


def busy_time(settings):
    """Return the broker's CPU time [s] for ten messages at QoS 1 to 100 subscribers."""
    traffic = {
        "duration": "10us",
        "publishers": {"interval": "1us", "payload": "16B"},
        "subscribers": {"count": 100},
    }
    scenario = {"network.fidelity": "message", "mqtt.qos": 1, "traffic": traffic}
    rows = il.run({**scenario, **settings}).resources
    return rows.eval("cpu_util * measured_s")[rows["node"] == "broker"].sum()


@pytest.mark.parametrize("window", [1, 20])
def test_a_recipient_is_compared_even_if_its_message_is_queued(window):
    free = {"mqtt.packetCost": "0s", "mqtt.deliveryCost": "0s", "mqtt.maxInflightMessages": window}
    old, new = (busy_time({**free, "mqtt.protocolVersion": level}) for level in (4, 5))

    assert old - new == pytest.approx(10 * 100 * 99 / 2 * 9.535e-9, rel=0.02)


def test_the_keys_can_make_acknowledgments_cheaper():
    free = {**BARE, "mqtt.packetCost": "0s", "mqtt.deliveryCost": "0s", "mqtt.qos": 2}

    assert verify(3, free)["broker_s"] < 5.98e-6  # the default of a single read


def test_the_name_of_the_brokers_host_profile_does_not_matter(tmp_path):
    text = (PROFILES / "x86-server.yaml").read_text(encoding="utf-8")
    (tmp_path / "mine.yaml").write_text(text.replace("x86-server", "mine"), encoding="utf-8")

    assert verify(3, {"hosts.broker.profile": str(tmp_path / "mine.yaml")}).equals(verify(3, {}))


@pytest.mark.parametrize("qos, microseconds", [(0, 7 + 10), (1, 19 + 15), (2, 33 + 22)])
def test_a_profile_of_an_earlier_release_keeps_its_sums(qos, microseconds, tmp_path):
    costs = (
        "{ publish: [7us, 19us, 33us], delivery: [10us, 15us, 22us], readByte: 0ns, "
        "writeByte: 0ns, residual: { mean: 0, largest: 0 } }"
    )
    profile = yaml.safe_load(SHIPPED.read_bytes())
    profile["cpu"] = yaml.safe_load(
        f"{{ busy: {costs}, isolated: {costs}, connect: 1us, subscribe: 1us, ping: 1us }}"
    )
    (tmp_path / "old.yaml").write_text(yaml.safe_dump(profile), encoding="utf-8")

    rate = simulate(Workload(Pattern.PAIRS, 2, 16, qos), str(tmp_path / "old.yaml"))

    assert rate == pytest.approx(1e6 / microseconds, rel=0.001)


def test_a_throughput_that_the_broker_limits_has_a_range_for_other_servers():
    text = il.run(SATURATED).answer.trust.text

    assert "calibrate" in text
    low, _, high = text.partition("limit is ")[2].split()[:3]
    for end, speed in ((low, 0.54), (high, 2.2)):
        elsewhere = il.run({**SATURATED, "hosts.broker.speed": speed})
        assert float(end) == pytest.approx(throughput_of(elsewhere), rel=0.05)


def test_a_throughput_with_timeouts_is_not_scaled_to_other_servers():
    trust = il.run({**SATURATED, "keyVerification.verificationTimeout": "200ms"}).answer.trust

    assert "0.54 to 2.2 times as fast" in trust.text and "limit" not in trust.text


@pytest.mark.parametrize(
    "devices, settings, real",
    [(3, {}, 20.7), (100, {}, 33.9), (3, {"mqtt.noDelay": False}, 73.5)],
    ids=["few", "slow start", "nagle"],
)
def test_a_verification_takes_as_long_as_over_a_real_delay(devices, settings, real):
    """The times [ms] of mosquitto 2.0.11, with IP packets that were delayed by 5 ms."""
    recorded = {"hosts.device.profile": "raspberry-pi-4", "mqtt.mosquitto": "2.0.11"}

    row = verify(devices, {**recorded, **settings})

    assert 1000 * row["latency_s"] == pytest.approx(real, rel=0.1)


@pytest.mark.long
def test_at_qos_1_the_brokers_queue_drops_the_answers_of_over_1020_devices():
    """A real mosquitto 2.0.11 delivered all of 1,000 answers, and 1,020 to 1,028 of 1,100."""
    recorded = {"mqtt.qos": 1, "mqtt.mosquitto": "2.0.11", "mqtt.ackFirst": True}

    assert verify(1000, recorded)["outcome"] == "ok"
    assert 1020 <= verify(1100, recorded)["replies"] <= 1028


def test_the_manifest_names_the_profile():
    digests = il.run(il.Scenario.parse(TEXT % "mosquitto")).manifest["profileDigests"]

    assert set(digests) == {"x86-server", "raspberry-pi-4", "brokers/mosquitto"}


def test_an_unknown_broker_is_refused_in_one_line():
    with pytest.raises(ValueError) as refusal:
        il.Scenario.parse(TEXT % "mosqitto")

    assert "mqtt.profile: expected a broker profile that can be read" in str(refusal.value)
    assert "\n" not in str(refusal.value)


def test_a_cost_key_beside_a_profile_file_is_warned_of():
    (warning,) = il.Scenario.parse(TEXT % f"{SHIPPED}, connectCost: 1s").diagnostics

    assert "mqtt.connectCost: no effect without mqtt.profile: mosquitto" in str(warning)
