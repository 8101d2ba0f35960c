# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The examples with helpers print the right results, and Python opens the tables they write."""

import os
import re
import subprocess
from pathlib import Path

import pytest

import iotledger as il
from iotledger import cli
from test_examples import printed, run

ROOT = Path(__file__).parents[2]


def test_the_first_example_takes_the_time_of_its_link():
    count, mean = printed("first-mqtt")["telemetry"]

    on_link = 2 + (1024 + 17 + 52 + 2) * 8 / 5e3  # [ms] with the headers of MQTT, TCP/IP and PPP
    assert count == 5
    assert on_link < mean < on_link + 0.1


def test_every_message_over_lte_arrives_after_the_delay_of_the_backbone():
    count, mean = printed("mqtt-over-lte")["telemetry"]

    assert count == 3 * 3
    assert mean > 10


def test_the_indexed_tcp_gives_the_results_of_the_usual_one():
    command = ("mqtt-many-sensors", "--sensors=51", "--messages=2")

    found = printed(*command)

    assert found["telemetry"][0] == 51 * 2
    assert found == printed(*command, "--tcp=ns3::TcpL4Protocol")


def test_ns_log_prints_with_the_prefixes_of_ns3():
    logged = subprocess.run(
        [ROOT / "build" / "examples" / "first-mqtt"],
        env={**os.environ, "NS_LOG": "MqttBroker=info|prefix_all"},
        capture_output=True,
        text=True,
        check=True,
    ).stderr

    assert logged.startswith("+1.000000000s 1 MqttBroker:Listen(): [INFO ] listening on port 1883")


@pytest.mark.parametrize("protocol, sending", [("mtp", "datasend"), ("sscp", "topic-send")])
def test_moving_devices_verify_every_key_and_send(protocol, sending):
    found = printed("keys-over-wifi", f"--protocol={protocol}")

    assert found["register"][0] == 5
    assert found[sending][0] == 5 * 10


def test_moving_drones_authenticate_unless_they_leave_the_range(tmp_path):
    count, milliseconds = printed("authentication-ad-hoc")["authentication"]
    assert count == 10 * 10 and milliseconds < 10  # so none has waited for a retransmission

    run("authentication-ad-hoc", "--reach=300", f"--results={tmp_path}")
    assert set(il.Result(tmp_path).authentications["outcome"]) >= {"ok", "no answer"}


def test_cars_reach_the_nearest_unit_at_each_handover():
    count, milliseconds = printed("authentication-roadside")["authentication"]
    assert count == 12 * 4 and 30 < milliseconds < 60  # the authority waits for 30 ms

    # A car that keeps one unit is in its range at two of four handovers at most.
    assert printed("authentication-roadside", "--nearest=0")["authentication"][0] <= 12 * 2


def test_flow_monitor_sees_each_transaction_go_to_the_orderers(tmp_path):
    output = run("fabric-on-csma", f"--results={tmp_path}")

    rows = il.Result(tmp_path).transactions
    assert rows["code"].tolist() == ["VALID"] * 100
    # The leader sends each envelope on to two followers.
    received = int(re.search(r"received (\d+) B", output)[1])
    assert 3 * rows["envelope_bytes"].sum() < received < 6 * rows["envelope_bytes"].sum()


@pytest.mark.parametrize(
    "example, flow",
    [
        ("first-mqtt", "telemetry"),
        ("keys-over-wifi", "pubcheck"),
        ("authentication-ad-hoc", "authentication"),
        ("fabric-on-csma", "CreateAsset"),
    ],
)
def test_the_report_has_the_latency_that_the_program_printed(example, flow, tmp_path):
    count, mean = printed(example, f"--results={tmp_path}")[flow]

    assert cli.main(["report", str(tmp_path)]) == 0
    assert "changed or is gone" not in (tmp_path / "report.html").read_text(encoding="utf-8")
    row = il.Result(tmp_path).summary.set_index("quantity").loc[f"{flow}.latency"]
    assert (row["count"], 1000 * row["mean"]) == (count, pytest.approx(mean, rel=1e-5))


def test_the_report_names_the_forged_key_that_the_program_printed(tmp_path, capsys):
    output = run("mtp-four-devices", "--tamper", f"--results={tmp_path}")

    assert cli.main(["report", str(tmp_path)]) == 0
    assert "pubcheck: 0 succeeded, 1 found a forged key (mismatch)" in output
    assert "1 key verification reported a forged key (mismatch)" in capsys.readouterr().out


def test_the_report_names_the_clients_that_the_program_printed_as_waiting(tmp_path, capsys):
    output = run("first-mqtt", "--ns3::iotledger::MqttBroker::Port=1884", f"--results={tmp_path}")

    assert cli.main(["report", str(tmp_path)]) == 0
    waiting = "waiting for a connection to the broker (connection refused): publisher0, subscriber1"
    assert waiting in output
    assert waiting in " ".join(capsys.readouterr().err.split())


def test_runs_in_numbered_folders_are_repetitions_that_compare_accepts(tmp_path):
    for number in (1, 2):
        run("first-mqtt", f"--RngRun={number}", f"--results={tmp_path}/two/run{number}")
    run("first-mqtt", f"--results={tmp_path}/one")

    assert il.Result(tmp_path / "two").telemetry["run"].tolist() == [1] * 5 + [2] * 5
    assert cli.main(["compare", str(tmp_path / "one"), str(tmp_path / "two")]) == 0


def test_trace_refuses_results_without_a_scenario(tmp_path, capsys):
    run("first-mqtt", f"--results={tmp_path}")

    assert cli.main(["trace", str(tmp_path)]) == 2
    assert "has no scenario" in capsys.readouterr().err


@pytest.mark.parametrize(
    "page, example, first_line",
    [
        ("ns-3", "first-mqtt", "ApplicationContainer apps"),
        ("ns-3", "keys-over-wifi", "HostProfileHelper("),
        ("ns-3", "authentication-ad-hoc", 'HostProfileHelper("esp32")'),
        ("ns-3", "fabric-on-csma", "FabricHelper fabric"),
    ],
)
def test_the_manual_quotes_the_examples(page, example, first_line):
    text = (ROOT / "doc" / f"{page}.rst").read_text(encoding="utf-8")
    quoted = re.search(rf"   {re.escape(first_line)}.*?\n\n(?=\S)", text, re.DOTALL)[0]

    source = (ROOT / "examples" / f"{example}.cc").read_text(encoding="utf-8")
    assert " ".join(quoted.split()) in " ".join(source.split())
    assert len(quoted.split("\n\n")[0].splitlines()) <= 12
