# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Scenarios in which messages travel as a whole come to what their packets come to."""

from pathlib import Path

import iotledger as il
import pytest
from iotledger import cli
from iotledger._base import progress
from iotledger.reproduce import fidelity

pytestmark = pytest.mark.long

SCENARIOS = Path(__file__).resolve().parents[2] / "scenarios"


@pytest.mark.parametrize("name", ["quickstart", "sscp-topics", "fabric-quickstart", "platform-data",
                                  "telemetry", "authentication-schemes"])
def test_messages_as_a_whole_agree_with_packets(name, tmp_path, monkeypatch):
    # The same times and sizes, without making RSA keys for each run.
    monkeypatch.setitem(fidelity.OWN_SMALL, "sscp-topics", {"crypto.execution": "modelled"})
    (found,) = fidelity.compare(tmp_path, 2, [name])
    assert found.holds, found
    assert found.operations >= 50


@pytest.mark.parametrize("devices, payload, rate, duration", [
    (20, "1KB", 30, "30s"),  # small messages fill a segment while they are held back
    (3, "2KB", 6, "60s"),  # an even and an odd number of segments
    (3, "3KB", 6, "60s")])
def test_nagles_algorithm_delays_messages_as_it_delays_packets(devices, payload, rate, duration):
    def mean_latencies(level):
        result = il.run({
            "network": {"fidelity": level, "link": {"rate": "100Mbps", "delay": "10ms"}},
            "mqtt": {"noDelay": False},
            "hosts": {"device": {"profile": "raspberry-pi-4", "cores": 4}},
            "keyVerification": {"devices": devices, "payload": payload, "rate": rate, "duration": duration,
                                "registration": "provisioned", "arrivals": "poisson", "dataSendEnds": "everyone"}})
        return result.operations.groupby("operation")["latency_s"].mean().to_dict()

    assert mean_latencies("message") == pytest.approx(mean_latencies("packet"), rel=0.05)


@pytest.mark.parametrize("level", ["packet", "message"])
def test_slow_start_goes_on_until_a_burst_of_replies_fits_the_window(level):
    """29 replies are more than the initial window, and the last segment of each operation is acknowledged late."""
    result = il.run({
        "network": {"fidelity": level, "link": {"delay": "5ms"}},
        "mqtt": {"noDelay": True},
        "crypto": {"execution": "modelled"},
        "keyVerification": {"devices": 30, "pairs": [[1, 2]], "payload": "1KB", "rate": 10, "duration": "2s",
                            "registration": "provisioned"}})
    latencies = result.operations.query("operation == 'pubcheck'")["latency_s"].tolist()

    # A request and its replies cross four links. Replies that wait for the window take a round trip more.
    assert 0.030 < latencies[0] < 0.035
    assert all(0.020 < latency < 0.025 for latency in latencies[5:])
    assert len(latencies) == 20


def test_a_scenario_of_devices_alone_is_compared_by_what_they_publish(tmp_path):
    (found,) = fidelity.compare(tmp_path, 2, ["sleeping-devices"])
    assert found.operations >= 50 and found.mean.certain <= fidelity.LATENCY_PERCENT


def test_a_few_devices_are_looked_at_in_packets_among_many_without(tmp_path):
    scenario = fidelity.make_small("quickstart").set("keyVerification.devices", 50)
    packets = il.run(scenario, out=tmp_path / "packets")
    scenario.set("network.links", [{"nodes": "device*", "fidelity": "message"},
                                   {"nodes": "device[12]", "fidelity": "packet"}])
    mixed = il.run(scenario, out=tmp_path / "mixed", pcap=True)

    assert [path.stem for path in mixed.pcap] == ["broker", "device1", "device2"]
    exact, found = (result.operations.groupby("operation")["latency_s"].mean()
                    for result in (packets, mixed))
    assert found.to_dict() == pytest.approx(exact.to_dict(), rel=0.05)
    for direction in ("rx_bytes", "tx_bytes"):
        exact, found = (result.resources.groupby("node")[direction].sum()
                        for result in (packets, mixed))
        for node in ("broker", "device1", "device3"):
            assert found[node] == pytest.approx(exact[node], rel=0.02)


@pytest.mark.parametrize("fidelity, traces", [
    ("network.fidelity=message", "--pcap"),
    ("network.links=[{nodes: device1, fidelity: message}]", "--netanim")])
def test_what_is_no_packet_cannot_be_recorded(fidelity, traces, tmp_path, capsys):
    assert cli.main(["run", str(SCENARIOS / "quickstart.yaml"), "--out", str(tmp_path / "out"), traces,
                     "--set", fidelity]) == 2
    assert "expected network.fidelity packet" in capsys.readouterr().err
    assert not (tmp_path / "out").exists()


@pytest.mark.parametrize("arguments, is_told", [
    ([], True), (["--set", "network.fidelity=message"], False), (["--pcap"], False)])
def test_before_a_long_run_by_packets_stands_the_faster_way(quick, arguments, is_told, tmp_path, capsys, monkeypatch):
    monkeypatch.setattr(progress, "LONG_SECONDS", 0.0)
    assert cli.main(["run", str(SCENARIOS / "quickstart.yaml"), "--out", str(tmp_path), "--set", "sweep={}",
                     *arguments]) == 0
    first = capsys.readouterr().err.splitlines()[1]
    assert first.startswith("this takes about ")
    assert ("times faster with --set network.fidelity=message" in first) == is_told
