# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The orderly stop of an MQTT broker, compared with a real mosquitto that gets SIGTERM."""

import os
import signal
import subprocess
from pathlib import Path

import pytest

import iotledger as il
from iotledger._calibrate.mosquitto import ADDRESS, Mosquitto

pytestmark = pytest.mark.filterwarnings("ignore")

SHIPPED = Path(__file__).resolve().parents[2] / "scenarios" / "broker-stop.yaml"


def kept_by_mosquitto(folder, number):
    """How many of 60 queued messages a subscriber gets after the broker has got this signal and
    started again.
    """
    folder.mkdir()
    with Mosquitto(
        ["allow_anonymous true", "persistence true", f"persistence_location {folder}/"]
    ) as broker:

        def client(program, *arguments, **options):
            return subprocess.Popen(
                [program, "-h", ADDRESS, "-p", str(broker.port), "-q", "1", "-t", "t", *arguments],
                stdout=subprocess.PIPE,
                text=True,
                **options,
            )

        assert client("mosquitto_sub", "-c", "-i", "away", "-E").wait(30) == 0
        client("mosquitto_pub", "-l", stdin=subprocess.PIPE).communicate(
            "reading\n" * 60, timeout=30
        )
        os.kill(broker.pid, number)
        os.waitid(os.P_PID, broker.pid, os.WEXITED | os.WNOWAIT)
        broker.restart()
        # This marker arrives after all that was kept, even if the session is lost.
        assert client("mosquitto_pub", "-r", "-m", "end").wait(30) == 0
        with client("mosquitto_sub", "-c", "-i", "away", "-W", "30") as subscriber:
            kept = len(list(iter(lambda: subscriber.stdout.readline().strip() == "reading", False)))
            subscriber.kill()
        return kept


def test_60_of_60_messages_survive_a_stop_and_none_a_crash_as_in_mosquitto(quick, tmp_path):
    real = [
        kept_by_mosquitto(tmp_path / number.name, number)
        for number in (signal.SIGKILL, signal.SIGTERM)
    ]

    rows = il.sweep(SHIPPED, out=tmp_path / "out").telemetry

    assert list(rows.groupby("point").size()) == [60, 60]
    assert list((rows["outcome"] == "ok").groupby(rows["point"]).sum()) == real == [0, 60]


def stop_with_queue(network, mqtt):
    """Ten messages wait for an absent subscriber when the broker is stopped. @return the result"""
    return il.run(
        {
            "network": {"fidelity": "message", **network},
            "mqtt": {"qos": 1, "persistence": True, **mqtt},
            "traffic": {
                "duration": "10s",
                "startSpread": "0s",
                "patience": "40s",
                "publishers": {"interval": "1s"},
            },
            "faults": [
                {"type": "crash", "node": "subscriber1", "at": "1ms", "until": "20s"},
                {"type": "stop", "node": "broker", "at": "12s", "until": "13s"},
            ],
        }
    )


@pytest.mark.parametrize(
    "network, mqtt, kept",
    [
        (
            {"fidelity": "packet", "transport": "tls"},
            {"qos": 2, "protocolVersion": 5, "webSocket": True},
            10,
        ),
        ({}, {"threads": 2, "rateLimit": {"deliveries": 2, "action": "delay"}}, 10),
        ({}, {"persistence": False}, 0),
    ],
)
def test_only_persistence_decides_what_a_stop_keeps(network, mqtt, kept):
    result = stop_with_queue(network, mqtt)

    assert list(result.telemetry["outcome"]).count("ok") == kept
    lost = result.events.query("event == 'connection-lost' and node == 'publisher1'")
    assert list(lost["cause"]) == ["closed by peer"]


@pytest.mark.parametrize("kind, kept", [("stop", 10), ("crash", 0)])
def test_a_stop_saves_what_the_bridge_has_queued(kind, kept):
    result = il.run(
        {
            "network": {"fidelity": "message"},
            "mqtt": {"qos": 1, "persistence": True, "bridgedBrokers": 2},
            "traffic": {
                "duration": "10s",
                "startSpread": "0s",
                "patience": "60s",
                "publishers": {"interval": "1s"},
            },
            "faults": [
                {"type": "stop", "node": "broker", "at": "1ms", "until": "15s"},
                {"type": kind, "node": "broker2", "at": "12s", "until": "50s"},
            ],
        }
    )

    assert list(result.telemetry["outcome"]).count("ok") == kept


@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_a_connection_that_closes_after_the_restart_does_not_end_a_new_one(fidelity):
    result = il.run(
        {
            "network": {"fidelity": fidelity},
            "traffic": {
                "duration": "20s",
                "startSpread": "0s",
                "publishers": {"count": 4, "interval": "1s"},
            },
            "faults": [
                {"type": "link-down", "node": "publisher3", "at": "2.5s", "until": "8s"},
                {"type": "stop", "node": "broker", "at": "3s", "until": "3.1s"},
            ],
        }
    )

    lost = result.events.query("event == 'connection-lost'")
    assert sorted(lost["node"]) == [
        *(f"publisher{number}" for number in (1, 2, 3, 4)),
        "subscriber1",
    ]
