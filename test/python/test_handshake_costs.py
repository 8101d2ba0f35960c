# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a TLS handshake costs: its remainder, and the times that the user gives."""

from pathlib import Path
from typing import Any

import pandas as pd
import pytest
import yaml

import iotledger as il
from in_process import call

pytestmark = pytest.mark.long

SIGNED = [
    {
        "from": "sensor",
        "compute": {"x25519-keygen": 1, "ed25519-sign": 1},
        "to": "server",
        "size": "116B",
    },
    {
        "from": "server",
        "compute": {"ed25519-verify": 1, "x25519-keygen": 1, "x25519-derive": 1, "ed25519-sign": 1},
        "to": "sensor",
        "size": "96B",
    },
    {"from": "sensor", "compute": {"ed25519-verify": 1, "x25519-derive": 1}},
]
PARTS = ("server-full", "server-resumed", "client-full", "client-resumed", "ticket-certificate")


def make_scenario(settings: dict[str, Any]) -> il.Scenario:
    """Return a scenario in which one sensor authenticates twice with TLS, 10 s apart."""
    authentication = {
        "parties": {"sensor": 1, "server": 1},
        "interval": "10s",
        "startSpread": "0s",
        "duration": "19s",
        "scheme": "tls",
        "schemes": {"signed": SIGNED},
    }
    network = {"fidelity": "message", "link": {"rate": "1Gbps", "delay": "1us"}}
    content = {"answer": ["mean latency"], "network": network, "authentication": authentication}
    scenario = il.Scenario.parse(yaml.safe_dump(content))
    for key, value in settings.items():
        scenario.set(key, value)
    return scenario


def write_profile(folder: Path, times: dict[str, str]) -> str:
    """Return the path of a profile with x86-server's costs, except for some constant ones."""
    rows = {
        name: {"cost": time, "factors": [1] * 9, "source": "a test"} for name, time in times.items()
    }
    path = folder / f"own{len(list(folder.glob('own*')))}.yaml"
    path.write_text(yaml.safe_dump({"name": "own", "extends": "x86-server", "operations": rows}))
    return str(path)


def measure_cpu(result: il.Result, node: str) -> float:
    """Return the CPU time [s] that a node took in a whole run."""
    rows = result.resources[result.resources["node"] == node]
    return float((rows["cpu_util"] * rows["measured_s"]).sum())


def list_origins(result: il.Result, role: str) -> dict[str, str]:
    """Return the origin of each part of the remainder that a role was charged."""
    charges = result.charges
    rows = charges[(charges["role"] == role) & charges["operation"].str.startswith("tls-")]
    return dict(zip(rows["operation"], rows["origin"]))


# A full handshake of TLS 1.3 issues two tickets, and a resumed one accepts one and issues one. In
# TLS 1.2 the first issues one, and the second accepts it and has 32 % of the remainder.
@pytest.mark.parametrize(
    "tls, server_ms, client_ms",
    [
        ({}, 2 * 100, 2 * 30),
        ({"resumption": True}, 100 + 50, 30 + 20),
        ({"mutual": True}, 2 * (100 + 2 * 7), 2 * 30),
        ({"mutual": True, "resumption": True}, 100 + 50 + 4 * 7, 30 + 20),
        ({"mutual": True, "resumption": True, "version": "1.2"}, 100 + 16 + 2 * 7, 30 + 6.4),
    ],
)
def test_each_end_is_charged_its_remainder_once(
    tmp_path: Path, tls: dict[str, Any], server_ms: float, client_ms: float
) -> None:
    results = []
    for times in (["0ms"] * 5, ["100ms", "50ms", "30ms", "20ms", "7ms"]):
        profile = write_profile(tmp_path, {f"tls-{part}": time for part, time in zip(PARTS, times)})
        results.append(il.run(make_scenario({"crypto.profile": profile, "network.tls": tls})))
    without, charged = results

    for node, milliseconds in (("server1", server_ms), ("sensor1", client_ms)):
        added = measure_cpu(charged, node) - measure_cpu(without, node)
        assert added == pytest.approx(milliseconds / 1000, rel=0.01)
    assert charged.scheme_operations["time_s"].equals(without.scheme_operations["time_s"])


# With OpenSSL 3.0 and without sockets, a real server took 371 to 426 us for TLS, and 246 to 314 us
# for this scheme. TLS was 2.5 to 2.8 times its listed operations.
def test_tls_costs_a_server_more_than_a_signed_key_exchange() -> None:
    many = {"authentication.parties.sensor": 20, "authentication.transport": "tcp"}

    tls = il.run(make_scenario(many))
    signed = il.run(make_scenario({**many, "authentication.scheme": "signed"}))

    assert measure_cpu(tls, "server1") > measure_cpu(signed, "server1")
    assert list_origins(tls, "server") == {"tls-server-full": "estimated"}
    assert any("tls-server-full" in cost.estimated for cost in tls.answer.trust.costs)


def test_a_microcontroller_has_no_remainder_and_the_answer_says_so(tmp_path: Path) -> None:
    result = il.run(make_scenario({"hosts.sensor.profile": "esp32"}), out=tmp_path / "out")

    methods, _, _ = call("report", "out", "--methods", cwd=tmp_path)

    assert list_origins(result, "sensor") == {"tls-client-full": "missing"}
    assert "esp32" in result.answer.trust.text and "remainder" in result.answer.trust.text
    assert [cost.missing for cost in result.answer.trust.costs if cost.profile == "esp32"] == [
        ["tls-client-full"]
    ]
    methods = " ".join(methods.split())
    assert "On esp32, TLS handshakes took only the time of their operations" in methods
    assert "which was estimated for x86-server" in methods


def test_a_board_that_is_described_by_its_times_takes_them_for_tls() -> None:
    given = {
        "x25519-keygen": "200ms",
        "x25519-derive": "200ms",
        "ecdsa-p256-verify": "400ms",
        "x509-verify": "400ms",
    }
    scenario = make_scenario({"hosts.sensor.operations": given})

    result = il.run(scenario)

    expected = 0.2 + 0.2 + 2 * 0.4 + 0.4  # two certificates and the server's signature
    assert result.authentications["latency_s"].mean() == pytest.approx(expected, rel=0.005)
    rows = result.scheme_operations
    rows = rows[(rows["scheme"] == "tls") & (rows["party"] == "sensor")]
    assert rows["time_s"].sum() == pytest.approx(expected, rel=0.005)
    assert set(rows.loc[rows["origin"] == "given", "operation"]) == set(given)
    assert not result.diagnostics
    assert "remainder of raspberry-pi-4" in result.answer.trust.text


def test_a_secure_element_verifies_certificates_in_every_scheme() -> None:
    step = {"from": "sensor", "compute": {"x509-verify": 1}, "to": "server", "size": "4B"}
    settings = {
        "hosts.sensor": {"profile": "esp32", "operations": {"ecdsa-p256-verify": "38ms"}},
        "authentication.schemes": {"own": [step]},
    }

    result = il.run(make_scenario(settings))

    # The ESP32's X25519 takes 211 and 216 ms, and its hashes and records some more.
    latency = result.authentications["latency_s"].mean()
    assert latency == pytest.approx(0.211 + 0.216 + 3 * 0.038, rel=0.02)
    rows = result.scheme_operations
    rows = rows[rows["operation"] == "x509-verify"]
    assert list(rows["time_s"] / rows["count"]) == pytest.approx([0.038, 0.038])


@pytest.mark.parametrize(
    "name, is_used",
    [("x509-verify", True), ("hmac-sha-256", True), ("sha-256", True), ("ecdsa-p256-sign", False)],
)
def test_a_given_time_is_unused_only_if_it_changes_nothing(name: str, is_used: bool) -> None:
    scenario = make_scenario({"hosts.sensor.operations": {name: "20ms"}})
    if not is_used:
        with pytest.raises(il.ScenarioError, match=f"{name}: no effect"):
            il.run(scenario)
        scenario = il.Scenario.parse(scenario.to_yaml())  # a stored one is not refused

    result = il.run(scenario)

    assert (result.authentications["latency_s"].min() > 0.02) == is_used
    assert any(name in str(warning) for warning in result.diagnostics) != is_used


def test_a_given_time_stands_in_for_one_that_the_profile_lacks() -> None:
    settings = {
        "hosts.sensor": {"profile": "esp32", "operations": {"ml-dsa-87-sign": "2s"}},
        "network.tls": {"mutual": True, "certificate": "ml-dsa-87"},
    }

    result = il.run(make_scenario(settings))

    assert 2 < result.authentications["latency_s"].mean() < 3


def test_the_board_with_libsodium_differs_only_in_x25519() -> None:
    tables: list[pd.DataFrame] = []
    for profile in ("esp32", "esp32-libsodium"):
        result = il.run(make_scenario({"hosts.sensor.profile": profile}))
        tables.append(result.scheme_operations)
    before, after = tables

    changed = after[before["time_s"] != after["time_s"]]
    # ankushachwani/esp32-pqc-bench, results/summary.md
    assert dict(zip(changed["operation"], changed["time_s"])) == pytest.approx(
        {"x25519-keygen": 8.77e-3, "x25519-derive": 15.9e-3}
    )
    (board,) = [cost for cost in result.answer.trust.costs if cost.profile == "esp32-libsodium"]
    assert "x509-verify" in board.estimated and board.error is None


@pytest.mark.parametrize("base", ["esp33", "../profiles/esp32", "nrf9160", "[esp32]"])
def test_a_profile_extends_only_a_shipped_one_with_operations(tmp_path: Path, base: str) -> None:
    (tmp_path / "own.yaml").write_text(f"name: own\nextends: {base}\n")

    _, said, code = call("check", "quickstart", "--set", "crypto.profile=own.yaml", cwd=tmp_path)

    assert code == 2 and "own.yaml:2: extends: expected" in said and said.count("\n") == 1
