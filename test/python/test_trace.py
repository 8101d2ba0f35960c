# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`trace`: the spans of a critical path against formulas, profiles and the result's own tables."""

import json
import os
import random
import re
import shlex
import shutil
import subprocess
import sys
import xml.etree.ElementTree as ElementTree
from pathlib import Path

import iotledger as il
import pytest
import yaml
from iotledger import cli
from iotledger._base.places import PROFILES

FIDELITIES = pytest.mark.parametrize("fidelity", ["message", "packet"])
NS = 1.5e-9
HEADERS = 2 + 20 + 20 + 12  # [B] of PPP, IPv4, TCP and its time stamps
UNKNOWN = "wait for other work"
METER = '''
async def meter(node):
    print("not for the terminal of trace")
    await node.connected()
    for _ in range(3):
        await node.publish("<b>&'", size=50, qos=1)

async def sink(node):
    await node.subscribe("#")
    while True:
        await node.receive()
'''


def telemetry(fidelity, link=(), publishers=(), **more):
    return {"network": {"fidelity": fidelity, "transport": "tcp", "topology": {"type": "star"},
                        "link": {"rate": "1Mbps", "delay": "10ms", **dict(link)},
                        "trunk": {"rate": "10Mbps", "delay": "2ms"}},
            "traffic": {"duration": "10s", "publishers": {"count": 1, "topic": "t", "payload": "100B",
                                                          "interval": "1s", **dict(publishers)}}, **more}


def ledger(fidelity, count, tps, fabric=(), **more):
    return {"network": {"fidelity": fidelity, "link": {"rate": "1Gbps", "delay": "1ms"}},
            "fabric": {"organizations": [{"name": "Org1", "peers": 1}, {"name": "Org2", "peers": 1}], "orderers": 3,
                       "chaincode": "asset-transfer-basic", "BatchTimeout": "700ms", **dict(fabric)},
            "workload": {"clients": 2, "rounds": [{"label": "create", "operation": "CreateAsset", "txNumber": count,
                                                   "rateControl": {"type": "fixed-rate", "opts": {"tps": tps}}}]},
            **more}


def total(path, **wanted):
    spans = path.spans
    for column, value in wanted.items():
        spans = spans[spans[column] == value]
    return spans["duration_s"].sum()


def check_whole(path, begin, latency):
    """The spans follow each other from the row's begin to its end, and all have a known cause."""
    spans = path.spans
    assert spans["start_s"].tolist() == pytest.approx(
        (begin + spans["duration_s"].cumsum() - spans["duration_s"]).tolist(), abs=NS, rel=0)
    assert spans["duration_s"].sum() == pytest.approx(latency, abs=NS)
    assert UNKNOWN not in set(spans["name"])


def ends(path):
    return (path.spans["start_s"] + path.spans["duration_s"]).to_numpy()


def passes(path, time):
    return abs(ends(path) - time).min() < NS


@FIDELITIES
def test_links_of_an_idle_network_take_their_delay_and_size_by_rate(fidelity):
    result = il.run(telemetry(fidelity, mqtt={"packetCost": "3ms", "deliveryCost": "4ms"}))

    path = il.trace(result, "telemetry:5")

    size = HEADERS + 2 + 2 + len("t") + 100  # a PUBLISH of QoS 0
    up = path.spans.query("node == 'publisher1' and peer == 'broker' and kind != 'queue'")
    assert list(zip(up["kind"], up["link"], up["bytes"])) == [
        (kind, link, size) for link in ("publisher1", "broker") for kind in ("transmission", "propagation")]
    assert up["duration_s"].tolist() == pytest.approx([8 * size / 1e6, 0.010, 8 * size / 10e6, 0.002], abs=NS)
    work = path.spans.query("node == 'broker' and kind == 'computation'")
    assert work["duration_s"].tolist() == pytest.approx([0.003, 0.004], abs=2e-5)  # the socket costs a little more
    assert work["duration_s"].sum() == pytest.approx(result.telemetry.loc[5, "in_broker_s"], abs=NS)
    check_whole(path, *result.telemetry.loc[5, ["sent_s", "latency_s"]])


def test_a_computation_takes_what_the_profile_says(tmp_path):
    profile = yaml.safe_load((PROFILES / "x86-server.yaml").read_text(encoding="utf-8"))
    keygen = profile["operations"]["rsa-keygen"][2048]
    keygen.update(cost="123ms", factors=[1] * len(keygen["factors"]))
    (tmp_path / "board.yaml").write_text(yaml.safe_dump(profile), encoding="utf-8")
    result = il.run({"crypto": {"rsaBits": 2048}, "keyVerification": {"devices": 3, "rounds": 1},
                     "hosts": {"device": {"profile": str(tmp_path / "board.yaml"), "speed": 0.5}}})

    for index, row in result.operations.iterrows():
        path = il.trace(result, f"operations:{index}")

        check_whole(path, row["start_s"], row["latency_s"])
        if row["operation"] == "register":
            first = path.spans.iloc[0]
            assert (first["kind"], first["node"]) == ("computation", row["source"])
            assert first["duration_s"] == pytest.approx(2 * 0.123, abs=NS)


@FIDELITIES
def test_each_transaction_waits_for_what_is_left_of_the_batch_timeout(fidelity):
    result = il.run(ledger(fidelity, 2, 5))
    rows = result.transactions.sort_values("ordered_s")
    assert rows["block"].nunique() == 1

    first, second = (il.trace(result, f"transactions:{index}") for index in rows.index)

    assert total(first, name="BatchTimeout", kind="timer") == pytest.approx(0.7, abs=NS)
    later = rows["ordered_s"].diff().iloc[1]
    assert total(second, name="BatchTimeout") == pytest.approx(0.7 - later, abs=0.005)
    assert [path.spans["node"].iloc[0] for path in (first, second)] == rows["client"].tolist()
    assert first.spans.query("kind == 'disk'")["duration_s"].min() >= 440e-6  # a sync, by default


@FIDELITIES
def test_under_load_a_transaction_passes_the_times_of_its_own_row_and_block(fidelity):
    result = il.run(ledger(fidelity, 120, 2000, {"BatchSize": {"MaxMessageCount": 7}}))
    blocks = result.blocks.set_index("number")

    for index in random.Random(1).sample(list(result.transactions.index), 3):
        row, path = result.transactions.loc[index], il.trace(result, f"transactions:{index}")

        check_whole(path, row["submit_s"], row["latency_s"])
        assert passes(path, row["endorsed_s"]) and passes(path, blocks.loc[row["block"], "cut_s"])
        assert set(re.findall(r"block (\d+)", " ".join(path.spans["subject"]))) == {str(row["block"])}


@FIDELITIES
def test_under_load_a_message_passes_the_times_of_its_own_row(fidelity):
    scenario = telemetry(fidelity, {"loss": 0.02}, {"count": 5, "interval": "10ms"},
                         mqtt={"qos": 1, "sendMaximum": 3, "packetCost": "1ms"})
    result = il.run(il.Scenario.of(scenario).set("traffic.duration", "1s").set("network.transport", "tls"))

    for index in random.Random(2).sample(list(result.telemetry.query("outcome == 'ok'").index), 6):
        row, path = result.telemetry.loc[index], il.trace(result, f"telemetry:{index}")

        check_whole(path, row["sent_s"], row["latency_s"])
        assert passes(path, row["sent_s"] + row["to_broker_s"] + row["in_broker_s"])
        assert passes(path, row["sent_s"] + row["to_broker_s"])
        assert set(path.spans["node"]) - {row["receiver"]} == {row["publisher"], "broker"}
        assert total(path, kind="propagation", peer="broker") == pytest.approx(0.012, abs=NS)  # one way, once


@FIDELITIES
def test_a_lost_segment_shows_as_a_retransmission(fidelity):
    result = il.run(il.Scenario.of(telemetry(fidelity, {"loss": 0.05})).set("traffic.duration", "100s"))

    path = il.trace(result)

    latencies = result.telemetry["latency_s"]
    assert path.latency_s == latencies.max() > 0.2  # TCP's minimum timeout
    assert total(path, kind="retransmission") == pytest.approx(latencies.max() - latencies.min(), abs=0.002)
    assert total(il.trace(result, f"telemetry:{latencies.idxmin()}"), kind="retransmission") == 0


def test_a_message_that_waits_out_a_crash_shows_the_fault_and_the_reconnect_delay():
    result = il.run(telemetry("message", mqtt={"qos": 1, "persistence": True},
                              faults=[{"type": "crash", "node": "broker", "at": "4s", "until": "6s"}]))

    path = il.trace(result)

    assert path.faults.values.tolist() == [["crash", "broker", 4.0, 6.0]]
    assert path.spans.loc[path.spans["duration_s"].idxmax(), "node"] == "publisher1"
    assert "reconnect delay at publisher1" in str(path)
    assert il.trace(result, "telemetry:0").faults.empty


def test_a_transaction_that_meets_the_crash_of_the_leader_shows_it():
    result = il.run(ledger("message", 24, 2, faults=[{"type": "crash", "node": "leader", "at": "2s"}]))
    (leader, time), = result.events.query("event == 'crash'")[["node", "time_s"]].values
    rows = result.transactions.query("submit_s < @time + 1 and end_s > @time")

    path = il.trace(result, f"transactions:{rows['latency_s'].idxmax()}")

    assert path.faults.query("name == 'crash'")[["node", "start_s"]].values.tolist() == [[leader, time]]
    assert f"crash of {leader}" in str(path)
    assert path.spans["duration_s"].sum() == pytest.approx(rows["latency_s"].max(), abs=NS)


def contents(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file() and path.parent.name != "traces"}


@pytest.fixture(scope="module", name="study")
def moved_study(tmp_path_factory):
    """A sweep with repetitions and Python devices, far from where it was made and from its code."""
    home = tmp_path_factory.mktemp("home")
    (home / "plant.py").write_text(METER, encoding="utf-8")
    (home / "plant.yaml").write_text(yaml.safe_dump({
        "name": "plant",
        "devices": {"duration": "5s", "meter": {"program": "plant.py:meter", "count": 2},
                    "sink": {"program": "plant.py:sink"}},
        "sweep": {"network.link.delay": ["5ms", "50ms"], "repetitions": 2}}), encoding="utf-8")
    il.sweep(home / "plant.yaml", out=home / "results", jobs=1)
    moved = Path(shutil.move(home / "results", tmp_path_factory.mktemp("it's elsewhere")))
    shutil.rmtree(home)
    return moved


def test_the_command_writes_three_files_and_leaves_the_result_as_it_is(study, capsys):
    before = contents(study)
    rows = il.Result(study).publishes.query("point == 2 and run == 2")
    index = rows["latency_s"].idxmax()

    assert cli.main(["trace", str(study), "--slowest", "--table", "publishes", "--point", "2", "--run", "2"]) == 0

    lines = capsys.readouterr().out.splitlines()
    assert f"publishes:{index} of plant, delay 50ms, run 2" in lines[1]
    assert len(lines) <= 25 and max(len(line) for line in lines[:-3]) <= 100
    assert contents(study) == before
    stem = study / "traces" / f"publishes-{index}"
    texts = [own.text for own in ElementTree.parse(stem.with_suffix(".svg")).iter("{http://www.w3.org/2000/svg}text")]
    assert texts[0].startswith(f"<b>&' from {rows.loc[index, 'node']}")
    assert "<b>" not in stem.with_suffix(".html").read_text(encoding="utf-8")
    events = json.loads(stem.with_suffix(".json").read_text(encoding="utf-8"))["traceEvents"]
    whole, *spans = [event for event in events if event["ph"] == "X"]
    assert sum(span["dur"] for span in spans) == pytest.approx(whole["dur"])
    assert whole["dur"] == pytest.approx(1e6 * rows["latency_s"].max())
    names = {event["pid"]: event["args"]["name"] for event in events if event["name"] == "process_name"}
    assert {names[span["pid"]] for span in spans} == {rows.loc[index, "node"], "broker"}


def test_seeded_rows_of_python_devices_add_up(study):
    rows = il.Result(study).deliveries.query("outcome == 'ok'")

    for index in random.Random(3).sample(list(rows.index), 3):
        check_whole(il.trace(study, f"deliveries:{index}"), *rows.loc[index, ["sent_s", "latency_s"]])


def test_a_program_of_a_script_is_passed_again():
    async def zebra(node):
        await node.publish("t", size=10, qos=2)

    scenario = {"devices": {"duration": "5s", "zebra": {"program": zebra}, "ant": {"program": zebra}}}
    result = il.run(scenario)

    with pytest.raises(ValueError, match="only its script has"):
        il.trace(result)
    assert il.trace(result, scenario=scenario).latency_s == result.publishes["latency_s"].max()


@pytest.mark.parametrize("arguments, said", [
    (["--id", "7"], "TABLE:NUMBER"), (["--id", "publishes:999"], "below 24"), (["--id", "blocks:1"], "deliveries"),
    (["--point", "3"], "in point 3"), (["--id", "publishes:1", "--run", "1"], "either")])
def test_a_wrong_row_is_refused_in_one_line(study, capsys, arguments, said):
    assert cli.main(["trace", str(study), *arguments]) == 2

    (line,) = capsys.readouterr().err.splitlines()
    assert said in line


def test_a_run_that_is_not_reproduced_is_refused(tmp_path):
    with il.Simulation(telemetry("message"), out=tmp_path) as simulation:
        simulation.run_until("5s")
        simulation.link_down("publisher1", "2s")
        result = simulation.finish()

    with pytest.raises(ValueError, match="expected the repeated run to reproduce telemetry:"):
        il.trace(result)


def test_a_lost_message_has_no_path():
    result = il.run(telemetry("message", faults=[{"type": "crash", "node": "broker", "at": "5s"}]))

    with pytest.raises(ValueError, match=r"expected a row with a latency, got one without \(lost"):
        il.trace(result, f"telemetry:{result.telemetry.index[-1]}")


def test_the_command_of_the_report_traces_its_slowest_row(tmp_path):
    scenario = telemetry("message", sweep={"network.link.delay": ["10ms", "30ms"]})
    (tmp_path / "s.yaml").write_text(yaml.safe_dump(scenario), encoding="utf-8")
    assert cli.main(["run", str(tmp_path / "s.yaml"), "--jobs", "1", "--out", str(tmp_path / "out")]) == 0
    command = re.search(r"iot-ledger trace \. [^<]*", (tmp_path / "out" / "report.html").read_text(encoding="utf-8"))[0]

    done = subprocess.run([sys.executable, "-m", "iotledger", *shlex.split(command)[1:]], cwd=tmp_path / "out",
                          env={**os.environ, "PYTHONPATH": str(Path(il.__file__).parents[1])},
                          check=True, capture_output=True, text=True)

    assert f"telemetry:{il.Result(tmp_path / 'out').telemetry['latency_s'].idxmax()} of s, delay 30ms" in done.stdout
