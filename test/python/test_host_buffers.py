# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The TCP buffers of a host: TCP moves at most one buffer per round trip."""

import math
from pathlib import Path

import pytest

import iotledger as il

PAYLOAD = 72_000  # [B]
ROUND_TRIP = 0.14  # [s]
LWIP = 5744  # [B] ESP-IDF, components/lwip/Kconfig
FIDELITIES = pytest.mark.parametrize("fidelity", ["packet", "message"])


def make_scenario(role, settings):
    scenario = il.Scenario.parse(
        f"""
        network: {{ link: wifi, links: [{{ nodes: "{role}*", delay: 70ms }}] }}
        hosts: {{ {role}: {{ profile: esp32 }} }}
        mqtt: {{ qos: 1 }}
        traffic: {{ duration: 10s, publishers: {{ count: 1, interval: 5s, payload: {PAYLOAD}B }} }}
        """
    )
    for key, value in settings.items():
        scenario = scenario.set(key, value)
    return scenario


def measure(role, settings):
    return il.run(make_scenario(role, settings)).telemetry["latency_s"].mean()


def transfer_time(buffer):
    return pytest.approx((math.ceil(PAYLOAD / buffer) - 0.5) * ROUND_TRIP, rel=0.1)


@FIDELITIES
@pytest.mark.parametrize("role", ["publisher", "subscriber"])
def test_an_esp32_moves_one_buffer_per_round_trip(role, fidelity):
    assert measure(role, {"network.fidelity": fidelity}) == transfer_time(LWIP)


@FIDELITIES
def test_the_host_overrides_the_network_which_overrides_the_profile(fidelity):
    settings = {"network.fidelity": fidelity, "network.tcp.sendBuffer": "8688B"}
    assert measure("publisher", settings) == transfer_time(8688)
    settings["hosts.publisher.tcp.sendBuffer"] = "11584B"
    assert measure("publisher", settings) == transfer_time(11584)


@pytest.mark.parametrize(
    "settings",
    [
        {"hosts.publisher.tcp.sendBuffer": "1MB"},
        {"hosts.publisher.profile": "x86-server", "hosts.subscriber.tcp.sendBuffer": "4KB"},
    ],
)
def test_without_a_small_buffer_only_slow_start_limits_a_host(settings):
    assert measure("publisher", settings) < 3 * ROUND_TRIP  # of 10, 20 and 40 segments


def test_a_wrong_size_in_a_profile_is_refused_with_its_line(tmp_path: Path):
    profile = tmp_path / "board.yaml"
    profile.write_text(
        "name: a\ndescription: b\nlibrary: c\ndate: 2026-01-01\noperations: esp32\n"
        "tcp: { sendBuffer: { value: 5ms, source: d } }\n"
    )
    with pytest.raises(ValueError, match="board.yaml:6: tcp.sendBuffer.value: expected a size"):
        make_scenario("publisher", {"hosts.publisher.profile": str(profile)})
