# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A lost message gets only a cause that was observed."""

import pytest

import iotledger as il
from random_scenarios import observed

pytestmark = pytest.mark.filterwarnings("ignore")


def slow_subscriber(**more):
    """80 kbps are offered to a link of 20 kbps."""
    publishers = {"count": 1, "interval": "100ms", "payload": "1000B"}
    return {
        "network": {"fidelity": "message", "links": [{"nodes": "subscriber1", "rate": "20kbps"}]},
        "traffic": {"duration": "60s", "patience": "5s", "publishers": publishers},
        **more,
    }


def causes_of(result):
    return set(result.telemetry.query("outcome == 'lost'")["cause"])


def test_messages_behind_a_slow_link_time_out():
    result = il.run(slow_subscriber(mqtt={"noDelay": True}))

    assert "connection-lost" not in set(result.events["event"])
    assert causes_of(result) == {"timeout"}


def test_an_outage_that_the_connection_has_survived_is_no_cause():
    fault = {"type": "link-down", "node": "subscriber1", "at": "1s", "duration": "1s"}

    result = il.run(slow_subscriber(faults=[fault]))

    assert result.telemetry["received_s"].max() > 30
    assert causes_of(result) == {"timeout"}


def test_a_lost_connection_is_a_cause_only_with_its_event():
    result = il.run(slow_subscriber(mqtt={"keepAlive": "2s"}))

    assert "connection-lost" in set(result.events["event"])
    assert "connection lost" in causes_of(result)


@pytest.mark.parametrize("number", range(4))
def test_runs_without_a_tracker_find_its_causes(number):
    assert observed.find_faults(number) == []


@pytest.mark.long
def test_further_runs_without_a_tracker_find_its_causes():
    assert [fault for number in range(4, 60) for fault in observed.find_faults(number)] == []
