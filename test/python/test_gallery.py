# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The gallery's programs, and those in the pages on Python, run and do what the pages say."""

import re
import textwrap

import pytest

import iotledger as il
from in_process import call
from test_doc import ROOT, load
from test_own_code import python

PROGRAMS = sorted((ROOT / "examples" / "gallery").glob("[a-z]*.*"))


def blocks_in(page, language):
    text = (ROOT / "doc" / page).read_text(encoding="utf-8")
    found = re.findall(rf"^\.\. code-block:: {language}\n\n((?:   .*\n|\n)+)", text, re.MULTILINE)
    return [textwrap.dedent(block).rstrip("\n") + "\n" for block in found]


@pytest.mark.long
@pytest.mark.parametrize("program", PROGRAMS, ids=lambda program: program.stem)
def test_a_program_of_the_gallery_prints_what_the_page_says_and_draws(
    program, tmp_path, monkeypatch
):
    monkeypatch.setenv("PYTHONPATH", str(ROOT / "analysis"))
    if program.stem == "read_elsewhere":
        call("run", "quickstart", cwd=tmp_path)

    printed = load("gallery").run(program, str(tmp_path))

    section = (
        (ROOT / "doc" / "python.rst")
        .read_text(encoding="utf-8")
        .partition(f"/{program.name}>`_")[2]
    )
    assert printed == textwrap.dedent(re.search(r"::\n\n((?:    .*\n)+)", section)[1])
    assert (tmp_path / f"{program.stem}.png").stat().st_size > 5000
    assert f"gallery/{program.stem}.png" in section
    assert (ROOT / "doc" / "gallery" / f"{program.stem}.png").is_file()


@pytest.mark.long
def test_the_first_scenario_of_the_page_on_own_parts_runs(tmp_path):
    (tmp_path / "plant.py").write_text(blocks_in("plug-ins.rst", "python")[0])
    (tmp_path / "plant.yaml").write_text(blocks_in("plug-ins.rst", "yaml")[0])

    said = call("run", "plant.yaml", "--set", "network.fidelity=message", cwd=tmp_path)

    assert said[2] == 0, said
    rows = il.Result(tmp_path / "results" / "plant").devices
    assert rows["valid"].all()
    often, seldom = rows.groupby("devices.meter.parameters.period", sort=False).size()
    assert often > 4 * seldom > 0


@pytest.mark.long
def test_the_login_of_the_page_on_own_parts_meets_its_condition(tmp_path):
    (program,) = [block for block in blocks_in("plug-ins.rst", "python") if "welcome" in block]
    (tmp_path / "login.py").write_text(program)
    (tmp_path / "login.yaml").write_text(blocks_in("plug-ins.rst", "yaml")[1])

    printed, said, code = call("run", "login.yaml", cwd=tmp_path)

    assert code == 0 and "p95 latency of login" in printed, said
    assert len(il.Result(tmp_path / "results" / "login").device_operations) > 150


@pytest.mark.long
def test_the_programs_of_the_page_on_python_run(tmp_path):
    (tmp_path / "page.py").write_text("\n".join(blocks_in("python.rst", "python")))

    process = python("page.py", cwd=tmp_path)
    printed, said = process.communicate()

    assert process.returncode == 0, said
    assert "telemetry.latency" in printed and "\n90.0\n" in printed and " broker " in printed
    assert (tmp_path / "loss.pdf").stat().st_size > 5000


def test_trace_sources_keep_their_fields():
    assert {name: " ".join(fields) for name, fields in il.trace_sources().items()} == {
        "EventLog.Added": "event detail",
        "DeviceNode.Published": "topic qos bytes latency outcome",
        "FabricClient.TransactionEnded": "number id code latency block",
        "FabricOrderer.BlockAgreed": "channel block",
        "FabricOrderer.BlockCut": "channel block reason transactions bytes",
        "FabricOrderer.LeaderElected": "channel leader term",
        "FabricOrderer.MessagesLost": "channel transactions",
        "FabricPeer.BlockCommitted": "channel block transactions valid",
        "FabricPeer.BlockValidated": "channel block",
        "FabricPeer.Endorsed": "channel id duration",
        "FabricPeer.ProposalRefused": "channel id reason",
        "FabricPeer.TransactionRejected": "channel block id code",
        "MqttBroker.Connected": "client",
        "MqttBroker.Delivered": "client topic payload qos bytes",
        "MqttBroker.Disconnected": "client reason",
        "MqttBroker.Dropped": "client topic payload qos",
        "MqttBroker.Received": "client topic payload qos bytes arrived",
        "MqttBroker.Refused": "client reason",
        "MqttBroker.Subscribed": "client filter",
        "MqttClient.Connected": "client",
        "MqttClient.Dropped": "client reason",
        "MqttClient.Lost": "client reason",
        "MqttClient.Received": "topic payload qos bytes arrived",
        "MtpDevice.DataTried": "device sender operation decrypted payload",
        "MtpDevice.KeyGenerated": "device",
        "MtpSender.Started": "device operation owner",
        "MtpSender.Verified": "device operation outcome replies",
        "QueueBroker.Appended": "topic partition offset records bytes",
        "QueueBroker.Committed": "topic partition offset",
        "StreamServer.Published": "stream",
        "StreamServer.Refused": "stream reason",
    }


@pytest.mark.long
def test_the_rule_of_the_page_on_cutting_rules_lowers_the_latency(tmp_path):
    (tmp_path / "rules.py").write_text(blocks_in("ordering.rst", "python")[0])
    (tmp_path / "rules.yaml").write_text(blocks_in("ordering.rst", "yaml")[1])

    said = call("run", "rules.yaml", "--set", "sweep.repetitions=1", cwd=tmp_path)

    assert said[2] == 0, said
    study = il.Result(tmp_path / "results" / "rules")
    built_in, after_pause = study.transactions.groupby("point")["latency_s"].mean()
    assert after_pause < built_in / 2 and "pause" in set(study.blocks["reason"])


@pytest.mark.long
def test_the_load_of_the_page_on_the_protocols_saturates_and_is_plotted(tmp_path):
    (tmp_path / "load.yaml").write_text(blocks_in("key-verification.rst", "yaml")[0])
    (tmp_path / "page.py").write_text(blocks_in("key-verification.rst", "python")[0])

    said = call("run", "load.yaml", "--set", "sweep.repetitions=2", cwd=tmp_path)
    python("page.py", cwd=tmp_path).communicate()

    assert said[2] == 0, said
    summary = il.Result(tmp_path / "results" / "load").summary
    rates = summary.loc[summary["quantity"] == "pubcheck.throughput", "mean"]
    assert rates.iloc[0] == pytest.approx(25, rel=0.1) and rates.iloc[-1] < 130
    assert (tmp_path / "load.pdf").stat().st_size > 5000
