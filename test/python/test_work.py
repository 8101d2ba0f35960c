# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The size of the work, compared with what runs do, and the time that `check` estimates from it."""

import json
from pathlib import Path

import pandas as pd
import pytest

import iotledger as il
from iotledger import cli
from iotledger._base import effort

ROOT = Path(__file__).resolve().parents[2]
CELL = """
wifi: {{ hall: {{ nodes: "publisher*" }} }}
traffic: {{ duration: {}, publishers: {{ count: {}, interval: {}, sleep: {} }} }}
"""


def check(text, tmp_path, capsys):
    path = tmp_path / "s.yaml"
    path.write_text(text)
    code = cli.main(["check", str(path), "--jobs", "1"])
    printed = capsys.readouterr()
    return code, printed.out + printed.err


@pytest.mark.usefixtures("quick")
def test_messages_and_payload_are_those_that_a_run_delivers():
    result = il.run(
        {
            "network": {"fidelity": "message"},
            "traffic": {
                "duration": "20s",
                "startSpread": "0s",
                "publishers": {"count": 3, "interval": "2s", "payload": "100B"},
                "subscribers": {"count": 2},
            },
        }
    )

    (work,) = result.work.to_dict("records")

    deliveries = len(result.telemetry)
    assert work["messages"] == pytest.approx(deliveries + deliveries / 2, rel=0.1)
    assert work["payload_bytes"] == 100 * work["messages"]
    assert work["nodes"] == result.resources["node"].nunique()


def test_queries_are_the_transactions_that_only_read():
    rounds = [
        {"label": "write", "operation": "CreateAsset", "txNumber": 30},
        {"label": "mix", "operations": {"CreateAsset": 1, "ReadAsset": 3}, "txNumber": 40},
    ]
    rounds = [{**fields, "rateControl": {"type": "fixed-rate"}} for fields in rounds]

    work = il.Scenario.of(
        {"fabric": {"organizations": 2}, "workload": {"rounds": rounds}}
    ).core.work

    assert (work.transactions, work.queries, work.open_ended) == (70, 30, 0)


@pytest.mark.usefixtures("quick")
@pytest.mark.parametrize("stations, interval", [(5, "1s"), (20, "5s")])
def test_frames_are_about_those_that_a_cell_carries(stations, interval):
    result = il.run(il.Scenario.parse(CELL.format("10s", stations, interval, "false")))

    (work,) = result.work.to_dict("records")

    assert work["beacons"] == round(10 / 0.1024)  # IEEE 802.11's default of 100 time units
    assert work["frames"] == pytest.approx(2 * result.wifi["packets"].sum(), rel=0.5)  # with ACKs
    assert work["receptions"] == pytest.approx(
        (work["frames"] + work["beacons"]) * (stations + 1), rel=0.01
    )
    # ns-3 executes a few events for each reception; the rest of the network adds little.
    assert 3 < result.manifest["eventsExecuted"] / work["receptions"] < 12


def test_the_estimate_of_a_cell_grows_with_the_square_of_its_stations():
    few, many = (
        effort.expected_seconds(il.Scenario.parse(CELL.format("10min", count, "5s", "false")).core)
        for count in (100, 1000)
    )

    assert 80 < many / few < 101


def test_a_long_run_in_a_cell_gets_the_advice_to_use_the_link_profile(tmp_path, capsys):
    code, long = check(CELL.format("10min", 300, "5s", "false"), tmp_path, capsys)
    _, short = check(CELL.format("10s", 3, "5s", "false"), tmp_path, capsys)

    assert code == 0 and " min on 1 core" in long
    assert "link profile wifi" in long and "link profile" not in short


def test_beacons_count_toward_the_estimate_and_the_limit_of_periodic_events(tmp_path, capsys):
    code, allowed = check(CELL.format("100d", 10, "1d", "true"), tmp_path, capsys)
    assert code == 0 and " h on 1 core" in allowed

    code, refused = check(CELL.format("400d", 10, "1d", "true"), tmp_path, capsys)
    assert code == 2 and f"got '{round(400 * 86400 / 0.1024) * 11}'" in refused


@pytest.mark.parametrize(
    "text",
    [
        "devices: { meter: { program: 'open_ended_plant:meter' } }",
        "fabric: {}\nworkload: { rounds: [{ label: a, operation: CreateAsset, txDuration: 10, "
        "rateControl: { type: fixed-load } }] }",
    ],
)
def test_check_says_that_it_cannot_tell_the_time_of_an_unknown_load(text, tmp_path, capsys):
    (tmp_path / "open_ended_plant.py").write_text("async def meter(node):\n    pass\n")

    code, printed = check(text, tmp_path, capsys)

    assert code == 0 and "time:  cannot tell" in printed


def test_a_cell_sends_beacons_for_as_long_as_the_payload_of_its_rounds_takes():
    scenario = {"keyVerification": {"devices": 20, "rounds": 200}, "wifi.hall.nodes": "device*"}

    work = il.Scenario.of(scenario).core.work

    assert work.beacons > work.payload_bytes * 8 / 54e6 / 0.1024  # 802.11g's highest rate


@pytest.mark.long
def test_the_estimate_is_within_a_factor_of_three_of_the_recorded_cpu_times():
    measured = pd.read_csv(ROOT / "test" / "effort" / "measured.csv")
    ratios = {}
    for name, points in measured.groupby("scenario"):
        [path] = [*ROOT.glob(f"scenarios/{name}.yaml"), *ROOT.glob(f"test/effort/{name}.yaml")]
        scenario = il.Scenario.load(path).core
        estimates = [
            effort.expected_seconds(scenario.at_point(json.loads(values)))
            for values in points["values"]
        ]
        ratios[name] = sum(estimates) / points["cpu_s"].sum()

    assert len(ratios) > 50
    assert {name: ratio for name, ratio in ratios.items() if not 1 / 3 <= ratio <= 3} == {}
