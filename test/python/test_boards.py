# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Devices compute on a board, and the profile and given costs of a host hold for its programs."""

from pathlib import Path
from typing import Any

import pytest
import yaml

import iotledger as il
from iotledger._sensitivity.catalog import Catalog

PROFILES = Path(__file__).resolve().parents[2] / "profiles"
PI, SERVER = "raspberry-pi-4", "x86-server"
Keys = dict[str, Any]

TRAFFIC: Keys = {"traffic": {"duration": "2s", "publishers": {"count": 2, "interval": "500ms"}}}
KEYS: Keys = {"keyVerification": {"devices": 2, "payload": "1KB", "rounds": 2}}
SCHEME: Keys = {
    "authentication": {
        "parties": {"sensor": 5, "server": 1},
        "duration": "10s",
        "schemes": {
            "ours": [
                {
                    "from": "sensor",
                    "compute": {"ecdsa-p256-sign": 1},
                    "to": "server",
                    "size": "96B",
                },
                {"from": "server", "to": "sensor", "size": "32B"},
            ]
        },
    }
}
ROUND: Keys = {"label": "create", "operation": "CreateAsset", "txNumber": 5}
LEDGER: Keys = {
    "network.fidelity": "message",
    "fabric": {"BatchTimeout": "100ms"},
    "workload": {"rounds": [{**ROUND, "rateControl": {"type": "fixed-rate", "opts": {"tps": 2}}}]},
}
PLATFORM: Keys = {
    "network.fidelity": "message",
    "fabric": {"BatchTimeout": "100ms"},
    "platform": {
        "duration": "20s",
        "providers": {"services": "a"},
        "applications": {"service": "a"},
    },
}
TLS: Keys = {"network.transport": "tls"}


def find_profiles(scenario: Any) -> dict[str, str]:
    """Return the host profile of each role of a run."""
    nodes = il.run(scenario).nodes
    return dict(zip(nodes["role"], nodes["host_profile"]))


def sum_cpu_time(result: il.Result, role: str) -> float:
    """Return the CPU time of the nodes of a role, which have one core each [s]."""
    rows = result.resources
    return float(rows.eval("cpu_util * measured_s")[rows["role"] == role].sum())


@pytest.mark.parametrize(
    "scenario, boards",
    [
        (TRAFFIC, {"publisher"}),
        (KEYS, {"device"}),
        (SCHEME, {"sensor"}),
        (LEDGER, set()),
        ({**TRAFFIC, "hosts.publisher": {"cores": 2}}, {"publisher"}),
        ({**TRAFFIC, "hosts.publisher": {"shared": True}}, {"publisher"}),
        ({**TRAFFIC, "hosts.all": {"nodes": "*", "cores": 2}}, {"publisher"}),
        ({**TRAFFIC, "hosts.all": {"nodes": "*", "shared": True}}, set()),
        ({**TRAFFIC, "hosts.publisher": {"speed": 1}}, set()),
        ({**TRAFFIC, "hosts.publisher": {"profile": SERVER}}, set()),
        ({**TRAFFIC, "crypto.profile": SERVER}, set()),
    ],
)
def test_only_undescribed_devices_get_a_board(scenario: Keys, boards: set[str]) -> None:
    profiles = find_profiles(scenario)

    assert profiles == {role: PI if role in boards else SERVER for role in profiles}
    assert find_profiles(il.Scenario.parse(il.Scenario.of(scenario).to_yaml())) == profiles


def test_a_device_program_gets_a_board() -> None:
    async def meter(node: Any) -> None:
        await node.sleep(1)

    profiles = find_profiles({"devices": {"duration": "2s", "meter": {"program": meter}}})

    assert profiles["meter"] == PI


def test_an_assumed_board_has_the_times_of_its_profile_and_no_power() -> None:
    assumed = il.run(SCHEME)
    chosen = il.run({**SCHEME, "hosts.sensor.profile": PI})

    assert list(assumed.authentications["latency_s"]) == list(chosen.authentications["latency_s"])
    assert assumed.resources["idle_j"].isna().all()
    assert chosen.resources["idle_j"].notna().any()


@pytest.mark.parametrize(
    "scenario, is_named",
    [
        (SCHEME, True),
        ({**SCHEME, "authentication.scheme": "tls"}, True),
        ({**SCHEME, "hosts.sensor.profile": PI}, False),
        (KEYS, True),
        (TRAFFIC, False),
    ],
)
def test_trust_names_an_assumed_board_where_it_matters(scenario: Keys, is_named: bool) -> None:
    text = " ".join(il.run(scenario).answer.trust.text.split())

    assert (f"assumed to be a {PI}" in text or f"assumed ({PI})" in text) == is_named


def test_a_stored_scenario_keeps_its_hosts() -> None:
    stored = {
        "format": 1,
        "crypto": {"profile": SERVER},
        "hosts": {
            "broker": {"profile": "esp32"},
            "device": {"operations": {"rsa-oaep-decrypt": "900ms"}},
        },
        **KEYS,
    }

    result = il.run(il.Scenario.parse(yaml.safe_dump(stored)))

    assert set(result.nodes["host_profile"]) == {"esp32", SERVER}
    assert result.operations.query("operation == 'datasend'")["latency_s"].max() < 0.9


@pytest.mark.long
@pytest.mark.filterwarnings("ignore:.*the disk has the timings")
def test_peers_on_a_board_are_between_its_signatures_and_its_sockets() -> None:
    """Against x86-server, the profile takes 2.1 times as long to verify, and 4.2 times to write."""
    control = {"type": "fixed-load", "opts": {"transactionLoad": 200}}
    scenario = {
        "network.fidelity": "message",
        "fabric": {"BatchTimeout": "500ms", "BatchSize": {"MaxMessageCount": 20}},
        "workload": {"workers": 5, "rounds": [{**ROUND, "txNumber": 800, "rateControl": control}]},
    }

    def find_throughput(host: Keys) -> float:
        result = il.run({**scenario, "hosts.peer": host})
        return float(result.caliper["Throughput (TPS)"].iloc[0])

    board = find_throughput({"profile": PI})

    assert find_throughput({"speed": 1 / 4.2}) < board < find_throughput({"speed": 1 / 2.1})


@pytest.mark.filterwarnings("ignore:.*the disk has the timings")
@pytest.mark.parametrize("role", ["orderer", "client"])
def test_a_board_slows_the_other_programs_of_the_ledger(role: str) -> None:
    server = sum_cpu_time(il.run(LEDGER), role)
    board = sum_cpu_time(il.run({**LEDGER, f"hosts.{role}.profile": PI}), role)

    assert 2.1 < board / server < 4.3


def test_a_board_does_not_slow_the_time_that_a_provider_is_given() -> None:
    board = {**PLATFORM, "hosts.provider.profile": PI}
    idle = il.run(board).requests["latency_s"].mean()
    busy = il.run({**board, "platform.providers.computeTime": "1s"}).requests["latency_s"].mean()

    assert 0.5 < busy - idle < 2


@pytest.mark.parametrize(
    "scenario, key",
    [
        ({**TRAFFIC, "hosts.broker.profile": "esp32"}, "hosts.broker.profile"),
        ({**TRAFFIC, "hosts.broker.profile": "nrf9160"}, "hosts.broker.profile"),
        ({**TRAFFIC, "hosts.broker.profile": "esp32-libsodium"}, "hosts.broker.profile"),
        ({**TRAFFIC, "crypto.profile": "esp32"}, "crypto.profile"),
        (
            {
                **TRAFFIC,
                "mqtt.bridgedBrokers": 2,
                "hosts.e": {"nodes": "broker2", "profile": "esp32"},
            },
            "hosts.e.profile",
        ),
        ({**LEDGER, "hosts.peer.profile": "esp32"}, "hosts.peer.profile"),
        ({**LEDGER, "hosts.orderer.profile": "esp32"}, "hosts.orderer.profile"),
    ],
)
def test_a_server_on_a_microcontroller_is_refused(scenario: Keys, key: str) -> None:
    with pytest.raises(ValueError, match=f"{key}: expected .* not a microcontroller"):
        il.run(scenario)


def test_a_microcontroller_runs_a_broker_with_a_profile_of_its_own(tmp_path: Path) -> None:
    board, broker = tmp_path / "board.yaml", tmp_path / "broker.yaml"
    board.write_text("name: board\nextends: esp32\n")
    costs = yaml.safe_load((PROFILES / "brokers" / "mosquitto.yaml").read_text(encoding="utf-8"))
    costs["machine"] = "ESP32 at 240 MHz with AES"
    broker.write_text(yaml.safe_dump(costs))
    scenario = {**TRAFFIC, "hosts.broker.profile": str(board)}

    with pytest.raises(ValueError, match="not a microcontroller"):
        il.run(scenario)
    assert len(il.run({**scenario, "mqtt.profile": str(broker)}).telemetry) > 0


def test_key_verification_is_charged_a_given_cost() -> None:
    """The recipient decrypts once."""
    result = il.run({**KEYS, "hosts.device.operations": {"rsa-oaep-decrypt": "900ms"}})

    assert result.operations.query("operation == 'datasend'")["latency_s"].min() > 0.9
    assert not result.diagnostics


@pytest.mark.parametrize("operation", ["x25519-derive", "tls-client-full"])
def test_the_tls_of_mqtt_is_charged_a_given_cost(operation: str) -> None:
    """A client needs each of them once for a handshake."""
    times = []
    for cost in ("100ms", "300ms"):
        result = il.run(
            {
                **TRAFFIC,
                **TLS,
                "results.handshakes": True,
                "hosts.publisher.operations": {operation: cost},
            }
        )
        times.append(result.handshakes["latency_s"].max())

    assert times[1] - times[0] == pytest.approx(0.2, rel=0.01)


@pytest.mark.parametrize("profile", [SERVER, PI])
def test_a_client_of_the_ledger_is_charged_a_given_cost_once(profile: str) -> None:
    """It signs the proposal, the transaction, and the request for its status, and little else."""
    times = []
    for cost in ("1ms", "21ms"):
        host = {"profile": profile, "operations": {"ecdsa-p256-sign": cost}}
        result = il.run({**LEDGER, "hosts.client": host, "fabric.costs": "none"})
        times.append(sum_cpu_time(result, "client") / ROUND["txNumber"])

    assert 3 * 0.020 <= times[1] - times[0] < 4 * 0.020


@pytest.mark.long
@pytest.mark.parametrize(
    "scenario",
    [
        TRAFFIC,
        {**TRAFFIC, **TLS, "mqtt.bridgedBrokers": 1, "network.tls.group": "p-256"},
        {**TRAFFIC, **TLS, "network.tls": {"mutual": True, "certificate": "rsa-2048"}},
        {**KEYS, "keyVerification.verification": "digest"},
        {**KEYS, "keyVerification.verification": "ledger", "network.fidelity": "message"},
        {
            **KEYS,
            "keyVerification.protocol": "sscp",
            "keyVerification.topics": {"count": 1, "subscribersPerTopic": "all"},
            "crypto.topicRsaBits": 1024,
        },
        {**SCHEME, "authentication.scheme": "tls"},
        {**SCHEME, **TLS, "authentication.transport": "mqtt"},
        {**LEDGER, **TLS},
        {**PLATFORM, **TLS, "platform.enroll": True},
        {**PLATFORM, **TLS, "platform.gateways.count": 1},
        {**PLATFORM, **TLS, "storage.objects": {}, "platform.applications.data": "objects"},
        {**PLATFORM, **TLS, "storage.queue": {}, "platform.applications.data": "queue"},
    ],
)
def test_each_operation_that_a_run_charges_can_be_given(scenario: Keys) -> None:
    given: Keys = {}
    for row in il.run(scenario).charges.itertuples():
        given.setdefault(f"hosts.{row.host}.operations", {})[row.operation] = "10us"

    result = il.run({**scenario, **given})

    assert not [warning for warning in result.diagnostics if warning.code.label == "unused-cost"]
    assert result.charges.empty


def test_a_sensitivity_study_keeps_the_assumed_board_when_it_varies_its_speed() -> None:
    catalog = Catalog(il.Scenario.of(SCHEME))
    factor = catalog.named("hosts.sensor.speed", ["2"], catalog.defaults(False))

    assert factor.change("2").settings == {"hosts.sensor.profile": PI, "hosts.sensor.speed": "2"}
