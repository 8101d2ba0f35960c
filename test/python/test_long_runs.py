# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Long runs and long sweeps: they are simulated in full, and cost what happens in them."""

import glob
import os
import re
import subprocess
import sys
import tracemalloc

import numpy as np
import pandas as pd
import pytest

import iotledger as il
from iotledger import _core
from iotledger._base import points
from iotledger._parts import values
from iotledger._subjects import resources
from iotledger._subjects.tables import Tables

DAY = 86400
LEDGER = "fabric: { orderers: 1 }\nresults: { interval: 1h }\n"
ROUND = (
    "{ label: %s, operation: CreateAsset, %s, "
    "rateControl: { type: fixed-rate, opts: { tps: 0.001 } } }"
)
THREE_DAYS = {
    "traffic.duration": "traffic: { duration: 3d, publishers: { interval: 1h } }",
    "devices.duration": "devices: { duration: 3d, meter: { program: 'plant:meter' } }",
    "serve.duration": "serve: { duration: 72h, mqtt: [{}] }",
    "platform.duration": LEDGER + "platform: { duration: 3d, providers: { services: a }, "
    "applications: { service: a, interval: 1h } }",
    "workload.rounds": LEDGER
    + "workload: { rounds: [%s, %s] }"
    % (ROUND % ("a", "txDuration: 1.5d"), ROUND % ("b", "txNumber: 130")),
}


def limit_of(scenario):
    return values.seconds(scenario.get("timeLimit"))


def test_days_are_a_unit():
    assert values.seconds("30d") == 30 * DAY and values.seconds("0.5 d") == DAY / 2
    assert points.parse_quantity("30d") == (30 * DAY, "s")


@pytest.mark.parametrize(
    "header, seconds", [("time_d", DAY), ("time [h]", 3600), ("time in minutes", 60)]
)
def test_recorded_times_have_the_unit_of_their_header(tmp_path, header, seconds):
    (tmp_path / "times.csv").write_text(f"{header}\n0\n0.25\n", encoding="utf-8")
    sent = il.run(
        {
            "network": {"fidelity": "message"},
            "mqtt": {"keepAlive": "0s"},
            "traffic": {"duration": "7h", "publishers": {"times": str(tmp_path / "times.csv")}},
        }
    ).telemetry["sent_s"]

    assert sent.diff().iloc[1] == pytest.approx(seconds / 4)


@pytest.mark.parametrize("key", THREE_DAYS)
def test_only_a_written_time_limit_cuts_a_duration_off_and_that_is_announced(key):
    free = _core.Scenario.parse(THREE_DAYS[key], "f.yaml")
    assert 4 * DAY <= limit_of(free) < 4.1 * DAY and not free.warnings
    assert _core.Scenario.parse(free.to_yaml(), "f.yaml").to_yaml() == free.to_yaml()

    (warning,) = _core.Scenario.parse(f"{THREE_DAYS[key]}\ntimeLimit: 24h", "f.yaml").warnings
    assert warning.endswith(f"{key}: the run ends earlier, at timeLimit: 86400s")


def test_a_replayed_recording_is_a_duration(tmp_path):
    (tmp_path / "times.txt").write_text(f"0\n{3 * DAY * 1000}", encoding="utf-8")
    scenario = _core.Scenario.parse(
        LEDGER + "workload: { rounds: [{ label: a, operation: CreateAsset, txNumber: 2, "
        "rateControl: { type: replay-rate, opts: { pathTemplate: %s } } }] }"
        % (tmp_path / "times.txt"),
        "f.yaml",
    )

    assert limit_of(scenario) > 3 * DAY


def test_each_point_of_a_sweep_has_its_time_also_when_the_sweep_is_read_back():
    text = "traffic: { publishers: { interval: 1h } }\nsweep: { traffic.duration: [1h, 3d] }\n"
    scenario = _core.Scenario.parse(text, "f.yaml")

    assert limit_of(scenario.at_point({"traffic.duration": "1h"})) == DAY
    for sweep in (scenario, _core.Scenario.parse(scenario.to_yaml(), "f.yaml")):
        assert limit_of(sweep.at_point({"traffic.duration": "3d"})) > 3 * DAY and not sweep.warnings
    assert _core.Scenario.parse(text + "timeLimit: 1d", "f.yaml").warnings == [
        "f.yaml:2: traffic.duration: the run ends earlier, at timeLimit: 86400s"
    ]


@pytest.mark.long
def test_a_month_of_daily_readings_is_simulated_in_full_into_a_small_table():
    result = il.run(
        {
            "network": {"fidelity": "message", "link": {"profile": "nb-iot"}},
            "mqtt": {"keepAlive": "0s"},
            "traffic": {"duration": "30d", "publishers": {"interval": "1d", "qos": 1}},
        }
    )

    assert result.telemetry["outcome"].tolist() == ["ok"] * 30
    assert result.resources["time_s"].max() > 30 * DAY and len(result.resources) < 3600 + 30 * 10
    assert "given-up" not in set(result.events["event"])


@pytest.mark.parametrize("fidelity", ["packet", "message"])
def test_idle_samples_that_share_a_row_lose_nothing(fidelity):
    result = il.run(
        {
            "network": {"fidelity": fidelity},
            "results": {"interval": "10ms"},
            "hosts": {"box": {"nodes": ["broker"], "profile": "raspberry-pi-4"}},
            "traffic": {"duration": "300s", "publishers": {"interval": "7s", "qos": 1}},
            "faults": [{"type": "crash", "node": "broker", "at": "100s", "until": "130s"}],
        }
    )
    rows = result.resources.query("node == 'broker'")
    lengths = np.diff([0, *rows["time_s"]])
    times = np.maximum(np.round(lengths / 0.01), 1).astype(int)

    assert result.resources["time_s"].is_monotonic_increasing
    assert len(rows) < 4000
    assert (times[:3600] == 1).all()
    assert not rows.loc[times > 1, ["cpu_util", "rx_bytes", "tx_bytes"]].to_numpy().any()
    assert (rows["memory_bytes"].diff()[times > 1] == 0).all()
    assert (rows["idle_j"] / lengths).tolist() == pytest.approx(
        [rows["idle_j"].iloc[0] / 0.01] * len(rows)
    )
    summary = result.summary.set_index("quantity")
    for name, column in (("broker.cpu", "cpu_util"), ("broker.memory", "memory_bytes")):
        repeats = np.where(rows["measured_s"] > 0, times, 0)
        samples = pd.Series(np.repeat(rows[column].to_numpy(), repeats))
        expected = [
            len(samples),
            samples.mean(),
            samples.std(),
            samples.median(),
            samples.quantile(0.99),
            samples.max(),
        ]
        found = summary.loc[name, ["count", "mean", "stddev", "p50", "p99", "max"]]
        assert found.tolist() == pytest.approx(expected, rel=1e-3)
    tables = Tables(result.folder)
    curve = resources._series(
        tables.of_first_run(tables.resources, "time_s"), "broker", "rx_bytes", True, "red"
    )
    assert np.dot(np.diff(curve["x"]), curve["y"][1:]) == pytest.approx(
        rows["rx_bytes"].sum(), rel=0.05
    )
    assert not any(
        rate
        for time, rate in zip(curve["x"], curve["y"])
        if 50 < time < 100 and time - max(earlier for earlier in curve["x"] if earlier < time) > 4
    )


@pytest.mark.parametrize(
    "text",
    [
        "traffic: { duration: 365d, publishers: { interval: 1d } }",
        "fabric: {}\nworkload: { rounds: [%s] }" % (ROUND % ("a", "txDuration: 7d")),
    ],
)
def test_servers_that_are_seldom_idle_for_long_get_a_warning_before_the_run(text):
    (warning,) = _core.Scenario.parse(text, "f.yaml").warnings

    assert re.fullmatch(
        r"f.yaml:\d: results.interval: resources.csv may get about \d{7} rows; .*", warning
    )
    assert not _core.Scenario.parse(text + "\nresults: { interval: 1h }", "f.yaml").warnings


@pytest.mark.long
def test_reading_a_sweep_allocates_in_proportion_to_its_longest_list():
    # This library is part of glibc.
    counters = glob.glob("/usr/lib/*/libmemusage.so") + glob.glob("/usr/lib*/libmemusage.so")
    if not counters or "LD_PRELOAD" in os.environ:
        pytest.skip("nothing here counts allocated bytes")
    program = """if True:
        import sys
        from iotledger import _core
        values = [f"{number + 1}ms" for number in range(int(sys.argv[1]))]
        text = "traffic: { publishers: {count: 1} }\\nsweep: { network.link.delay: [%s] }"
        # Each value has a copy of the file's name.
        scenario = _core.Scenario.parse(text % ", ".join(values), "f" * 4000)
        for value in values:
            scenario.at_point({"network.link.delay": value})"""

    def allocated(count):
        done = subprocess.run(
            [sys.executable, "-c", program, str(count)],
            capture_output=True,
            text=True,
            check=True,
            env={**os.environ, "LD_PRELOAD": counters[0]},
        )
        return int(re.search(r"heap total: (\d+)", done.stderr)[1])

    few, some, many = map(allocated, (1, 41, 81))
    assert many - some < 1.1 * (some - few)


@pytest.mark.parametrize("fidelity, boards", [("message", 100), ("packet", 8)])
def test_the_receivers_of_a_padded_message_share_its_zeros(fidelity, boards):
    kept = []

    async def server(node):
        await node.sleep(2)
        for version in ("1", "2"):
            await node.publish("firmware", version, size="512KB", qos=1)

    async def board(node):
        await node.subscribe("firmware", qos=1)
        await node.sleep(node.number % 2 * 20)  # messages wait for some
        kept.extend([await node.receive(), await node.receive()])

    il.run(
        {
            "network": {"fidelity": fidelity},
            "devices": {
                "server": {"program": server},
                "board": {"program": board, "count": boards},
            },
        }
    )

    assert len(kept) == 2 * boards and len({id(message.payload) for message in kept}) == 2
    assert {message.payload for message in kept} == {
        head.ljust(2**19, b"\0") for head in (b"1", b"2")
    }


def test_padded_messages_that_no_program_keeps_are_freed():
    peaks = []

    async def server(node):
        await node.sleep(2)
        tracemalloc.start()
        for number in range(50):
            await node.publish(f"firmware/{number + 1}", number, size="2MB", qos=1)
        await node.sleep(10)
        peaks.append(tracemalloc.get_traced_memory()[1])
        tracemalloc.stop()

    async def board(node):
        await node.subscribe(f"firmware/{node.number}", qos=1)
        await node.receive()
        await node.sleep(100)

    il.run(
        {
            "network": {"fidelity": "message"},
            "devices": {"server": {"program": server}, "board": {"program": board, "count": 50}},
        }
    )

    assert 2**21 < peaks[0] < 5 * 2**21
