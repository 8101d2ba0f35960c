# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Messages over links without loss: against a real Linux, and one fidelity against the other."""

import pytest

import iotledger as il
from iotledger._base.places import DRIVER
from iotledger.reproduce import generated, transfers

RECORDED = transfers.read_recorded()


def find_mean_latency(level, link, duration, publishers):
    scenario = {
        "network": {"fidelity": level, "link": link},
        "mqtt.qos": 1,
        "traffic": {"duration": duration, "publishers": publishers},
    }
    return il.run(scenario).telemetry["latency_s"].mean()


@pytest.mark.parametrize("level", transfers.LEVELS)
def test_slow_start_fills_a_long_path(level):
    """Linux takes 2.69 s, without MQTT."""
    link = {"rate": "10Mbps", "delay": "200ms"}

    assert (
        2.7 <= find_mean_latency(level, link, "10s", {"interval": "10s", "payload": "1MB"}) <= 2.9
    )


def test_a_pause_near_the_timeout_leaves_both_levels_the_same_window():
    link = {"rate": "100Mbps", "delay": "40ms"}
    publishers = {"interval": "300ms", "payload": "300KB"}
    packet, message = (
        find_mean_latency(level, link, "6s", publishers) for level in transfers.LEVELS
    )

    assert message == pytest.approx(packet, rel=0.05)


@pytest.mark.parametrize("level", transfers.LEVELS)
def test_a_small_message_fits_behind_a_large_one(level):
    """The queue holds 100 packets of any size. The large message has 42, which last 0.5 s."""
    link = {"nodes": "broker", "rate": "1Mbps"}
    large = {"name": "large", "interval": "2s", "payload": "60KB", "topic": "a/{id}"}
    small = {"name": "small", "interval": "100ms", "payload": "10B", "topic": "b/{id}"}
    result = il.run(
        {
            "network": {"fidelity": level, "link": {"queue": 100}, "links": [link]},
            "traffic": {"duration": "4s", "publishers": [large, small]},
        }
    )

    assert result.telemetry.query("bytes == 10")["to_broker_s"].max() > 0.1
    assert result.waits["drops"].sum() == 0


@pytest.mark.parametrize("level", transfers.LEVELS)
def test_a_link_that_is_slower_than_the_timeout_stays_in_use(level):
    """A segment takes 0.75 s, and the first timeout is 0.3 s."""
    link = {"rate": "16kbps", "delay": "20ms"}
    publishers = {"interval": "120s", "payload": "30KB"}
    transmission = 30 * 1024 * 1500 / 1448 * 8 / 16_000

    assert 1 <= find_mean_latency(level, link, "480s", publishers) / transmission <= 1.1


def test_the_recording_covers_the_range_that_the_manual_states():
    limits = RECORDED[["size_bytes", "round_trip_ms", "rate_mbps"]].agg(["min", "max"])

    assert limits.to_numpy().T.tolist() == [[100, 2_000_000], [2, 600], [1, 100]]
    assert (len(RECORDED), RECORDED["held_out"].sum()) == (90, 30)


@pytest.mark.long
def test_nine_in_ten_messages_take_as_long_as_on_linux():
    rows = transfers.compare(RECORDED, 2)

    for level in transfers.LEVELS:
        agrees = rows[f"{level}_percent"].abs() <= 10
        assert agrees.mean() >= 0.9
        assert agrees[rows["held_out"]].mean() >= 0.9


@pytest.fixture(scope="module", name="differences")
def fixture_differences():
    return generated.compare(generated.draw(generated.SEED), 2)["percent"].abs()


@pytest.mark.long
def test_the_levels_agree_on_generated_scenarios(differences):
    assert (differences <= 5).sum() >= 90
    assert (differences <= 20).sum() >= 99


@pytest.mark.long
@pytest.mark.xfail(strict=True, reason="1 of 100 differs by 25 % (doc/network.rst)")
def test_the_levels_are_never_far_apart_on_generated_scenarios(differences):
    assert (differences <= 20).all()


def test_the_manuals_large_transfer_takes_as_long_as_between_two_real_machines():
    result = il.sweep(il.Scenario.load(DRIVER.parent / "bench" / "large-transfer.yaml"), jobs=1)

    assert list(result.telemetry["to_broker_s"].between(0.98, 1.27)) == [True, True]
