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

import pytest
import yaml

import iotledger as il
from iotledger import cli
from iotledger._base.places import PROFILES
from iotledger._evaluation import summary
from iotledger._trace import repeat
from iotledger._wording import report

FIDELITIES = pytest.mark.parametrize("fidelity", ["message", "packet"])
NS = 1.5e-9
HEADERS = 2 + 20 + 20 + 12  # [B] of PPP, IPv4, TCP and its time stamps
UNKNOWN = "wait for other work"
METER = """
async def meter(node):
    print("not for the terminal of trace")
    await node.connected()
    for _ in range(3):
        await node.publish("<b>&'", size=50, qos=1)

async def sink(node):
    await node.subscribe("#")
    while True:
        await node.receive()
"""


def telemetry(fidelity, link=(), publishers=(), **more):
    return {
        "network": {
            "fidelity": fidelity,
            "transport": "tcp",
            "topology": {"type": "star"},
            "link": {"rate": "1Mbps", "delay": "10ms", **dict(link)},
            "trunk": {"rate": "10Mbps", "delay": "2ms"},
        },
        "traffic": {
            "duration": "10s",
            "publishers": {
                "count": 1,
                "topic": "t",
                "payload": "100B",
                "interval": "1s",
                **dict(publishers),
            },
        },
        **more,
    }


def ledger(fidelity, count, tps, fabric=(), **more):
    return {
        "network": {"fidelity": fidelity, "link": {"rate": "1Gbps", "delay": "1ms"}},
        "fabric": {
            "organizations": [{"name": "Org1", "peers": 1}, {"name": "Org2", "peers": 1}],
            "orderers": 3,
            "chaincode": "asset-transfer-basic",
            "BatchTimeout": "700ms",
            **dict(fabric),
        },
        "workload": {
            "clients": 2,
            "rounds": [
                {
                    "label": "create",
                    "operation": "CreateAsset",
                    "txNumber": count,
                    "rateControl": {"type": "fixed-rate", "opts": {"tps": tps}},
                }
            ],
        },
        **more,
    }


def total(path, **wanted):
    spans = path.spans
    for column, value in wanted.items():
        spans = spans[spans[column] == value]
    return spans["duration_s"].sum()


def check_whole(path, begin, latency):
    """The spans follow each other from the row's begin to its end, and all have a known cause."""
    spans = path.spans
    assert spans["start_s"].tolist() == pytest.approx(
        (begin + spans["duration_s"].cumsum() - spans["duration_s"]).tolist(), abs=NS, rel=0
    )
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
        (kind, link, size)
        for link in ("publisher1", "broker")
        for kind in ("transmission", "propagation")
    ]
    assert up["duration_s"].tolist() == pytest.approx(
        [8 * size / 1e6, 0.010, 8 * size / 10e6, 0.002], abs=NS
    )
    work = path.spans.query("node == 'broker' and kind == 'computation'")
    # The socket costs a little more.
    assert work["duration_s"].tolist() == pytest.approx([0.003, 0.004], abs=2e-5)
    assert work["duration_s"].sum() == pytest.approx(result.telemetry.loc[5, "in_broker_s"], abs=NS)
    check_whole(path, *result.telemetry.loc[5, ["sent_s", "latency_s"]])


def test_a_computation_takes_what_the_profile_says(tmp_path):
    profile = yaml.safe_load((PROFILES / "x86-server.yaml").read_text(encoding="utf-8"))
    keygen = profile["operations"]["rsa-keygen"][2048]
    keygen.update(cost="123ms", factors=[1] * len(keygen["factors"]))
    (tmp_path / "board.yaml").write_text(yaml.safe_dump(profile), encoding="utf-8")
    result = il.run(
        {
            "crypto": {"rsaBits": 2048},
            "keyVerification": {"devices": 3, "rounds": 1},
            "hosts": {"device": {"profile": str(tmp_path / "board.yaml"), "speed": 0.5}},
        }
    )

    for index, row in result.operations.iterrows():
        path = il.trace(result, f"operations:{index}")

        check_whole(path, row["start_s"], row["latency_s"])
        if row["operation"] == "register":
            first = path.spans.iloc[0]
            assert (first["kind"], first["node"]) == ("computation", row["source"])
            assert first["duration_s"] == pytest.approx(2 * 0.123, abs=NS)


@FIDELITIES
def test_each_transaction_waits_for_what_is_left_of_the_batch_timeout(fidelity):
    result = il.run(ledger(fidelity, 2, 5, {"costs": "none"}))
    rows = result.transactions.sort_values("ordered_s")
    assert rows["block"].nunique() == 1

    first, second = (il.trace(result, f"transactions:{index}") for index in rows.index)

    assert total(first, name="BatchTimeout", kind="timer") == pytest.approx(0.7, abs=NS)
    later = rows["ordered_s"].diff().iloc[1]
    assert total(second, name="BatchTimeout") == pytest.approx(0.7 - later, abs=0.005)
    assert [path.spans["node"].iloc[0] for path in (first, second)] == rows["client"].tolist()
    assert first.spans.query("kind == 'disk'")["duration_s"].min() >= 440e-6  # a built-in sync


@pytest.mark.long
@FIDELITIES
def test_under_load_a_transaction_passes_the_times_of_its_own_row_and_block(fidelity):
    result = il.run(ledger(fidelity, 120, 2000, {"BatchSize": {"MaxMessageCount": 7}}))
    blocks = result.blocks.set_index("number")

    for index in random.Random(1).sample(list(result.transactions.index), 3):
        row, path = result.transactions.loc[index], il.trace(result, f"transactions:{index}")

        check_whole(path, row["submit_s"], row["latency_s"])
        assert passes(path, row["endorsed_s"]) and passes(path, blocks.loc[row["block"], "cut_s"])
        assert set(re.findall(r"block (\d+)", " ".join(path.spans["subject"]))) == {
            str(row["block"])
        }


@pytest.mark.long
@FIDELITIES
def test_under_load_a_message_passes_the_times_of_its_own_row(fidelity):
    scenario = telemetry(
        fidelity,
        {"loss": 0.02},
        {"count": 5, "interval": "10ms"},
        mqtt={"qos": 1, "sendMaximum": 3, "packetCost": "1ms"},
    )
    scenario["network"]["autoPackets"] = False  # else this loss gets packets at both levels
    result = il.run(
        il.Scenario.of(scenario).set("traffic.duration", "1s").set("network.transport", "tls")
    )

    for index in random.Random(2).sample(list(result.telemetry.query("outcome == 'ok'").index), 6):
        row, path = result.telemetry.loc[index], il.trace(result, f"telemetry:{index}")

        check_whole(path, row["sent_s"], row["latency_s"])
        assert passes(path, row["sent_s"] + row["to_broker_s"] + row["in_broker_s"])
        assert passes(path, row["sent_s"] + row["to_broker_s"])
        assert set(path.spans["node"]) - {row["receiver"]} == {row["publisher"], "broker"}
        # One way, once.
        assert total(path, kind="propagation", peer="broker") == pytest.approx(0.012, abs=NS)


@FIDELITIES
def test_a_lost_segment_shows_as_a_retransmission(fidelity):
    result = il.run(
        il.Scenario.of(telemetry(fidelity, {"loss": 0.05})).set("traffic.duration", "100s")
    )

    path = il.trace(result)

    latencies = result.telemetry["latency_s"]
    assert path.latency_s == latencies.max() > 0.2  # TCP's minimum timeout
    assert total(path, kind="retransmission") == pytest.approx(
        latencies.max() - latencies.min(), abs=0.002
    )
    assert total(il.trace(result, f"telemetry:{latencies.idxmin()}"), kind="retransmission") == 0


def test_a_message_that_waits_out_a_crash_shows_the_fault_and_the_reconnect_delay():
    result = il.run(
        telemetry(
            "message",
            mqtt={"qos": 1, "persistence": True},
            faults=[{"type": "crash", "node": "broker", "at": "4s", "until": "6s"}],
        )
    )

    path = il.trace(result)

    assert path.faults.values.tolist() == [["crash", "broker", 4.0, 6.0]]
    assert path.spans.loc[path.spans["duration_s"].idxmax(), "node"] == "publisher1"
    assert "reconnect delay at publisher1" in str(path)
    assert il.trace(result, "telemetry:0").faults.empty


def test_a_transaction_that_meets_the_crash_of_the_leader_shows_it():
    result = il.run(
        ledger("message", 24, 2, faults=[{"type": "crash", "node": "leader", "at": "2s"}])
    )
    ((leader, time),) = result.events.query("event == 'crash'")[["node", "time_s"]].values
    rows = result.transactions.query("submit_s < @time + 1 and end_s > @time")

    path = il.trace(result, f"transactions:{rows['latency_s'].idxmax()}")

    assert path.faults.query("name == 'crash'")[["node", "start_s"]].values.tolist() == [
        [leader, time]
    ]
    assert f"crash of {leader}" in str(path)
    assert path.spans["duration_s"].sum() == pytest.approx(rows["latency_s"].max(), abs=NS)


@FIDELITIES
@pytest.mark.parametrize("size, transport", [(12_000, "tcp"), (100_000, "tcp"), (100_000, "tls")])
def test_a_large_message_on_an_idle_link_waits_for_its_own_transmission(fidelity, size, transport):
    scenario = telemetry(fidelity, {"delay": "1ms"}, {"payload": f"{size}B", "interval": "3s"})
    path = il.trace(
        il.run(il.Scenario.of(scenario).set("network.transport", transport)), "telemetry:1"
    )

    assert total(path, kind="transmission", node="publisher1") == pytest.approx(
        8 * size / 1e6, rel=0.08
    )
    assert total(path, kind="queue", node="publisher1") < 0.02 * path.latency_s
    assert "Largest part: transmission" in str(path)


def test_the_packets_of_an_earlier_message_are_a_queue():
    async def burst(node):
        await node.connected()
        for sent in [node.publish("t", size=size, qos=1) for size in (8000, 3000)]:
            await sent

    scenario = {
        "network": {**telemetry("packet")["network"]},
        "mqtt": {"noDelay": True},
        "devices": {"duration": "5s", "a": {"program": burst}},
    }
    path = il.trace(il.run(scenario), scenario=scenario)

    # The wait is for one packet.
    assert total(path, name="link queue", link="a1") == pytest.approx(8 * 8000 / 1e6, abs=0.012)
    assert total(path, kind="transmission", node="a1", link="a1") == pytest.approx(
        8 * 3000 / 1e6, abs=0.012
    )


@FIDELITIES
def test_the_first_call_waits_for_its_connection(fidelity):
    result = il.run(il.Scenario.of(ledger(fidelity, 1, 2)).set("workload.clients", 1))

    path = il.trace(result, "transactions:0")  # its gateway has not called this orderer yet

    # The handshakes of TCP and of HTTP/2.
    assert total(path, name="wait for a connection") == pytest.approx(2 * 0.004, abs=5e-4)
    assert total(path, name="gRPC send queue and flow control") < 0.001


@pytest.fixture(scope="module", name="requests")
def requests_through_a_queue():
    return il.run(
        {
            "network": {"fidelity": "message", "link": {"rate": "20Mbps", "delay": "5ms"}},
            "fabric": {"BatchTimeout": "100ms"},
            "storage": {"queue": {"brokers": 1, "replicas": 1}},
            "platform": {
                "duration": "6s",
                "providers": {"count": 1, "services": "map"},
                "applications": {
                    "count": 1,
                    "service": "map",
                    "interval": "5s",
                    "payload": "10KB",
                    "data": "queue",
                },
            },
        }
    )


def test_the_name_of_a_grpc_call_stays_off_other_traffic(requests):
    spans = il.trace(requests, table="requests").spans

    is_queued = spans["node"].str.match("queue|kafka") | spans["peer"].str.match("queue|kafka")
    assert is_queued.any() and set(spans.loc[is_queued, "subject"]) == {""}
    assert "Evaluate response" in set(spans.loc[spans["kind"] == "propagation", "subject"])


def test_attacks_without_an_event_at_their_begin_are_faults():
    result = il.run(
        {
            "format": 2,  # only a stored scenario can have the fault that never begins
            "network": {"fidelity": "message"},
            "crypto": {"execution": "modelled"},
            "keyVerification": {"devices": 3, "rounds": 1},
            "faults": [
                {"type": "flood", "message": "data", "rate": 10, "at": "1ms", "until": "1min"},
                {"type": "replay", "message": "data", "at": "1h"},
                {"type": "sybil", "devices": 1, "at": "2ms"},
                {"type": "replay", "message": "data", "at": "3ms", "until": "30s"},
            ],
        }
    )

    slowest = result.operations["latency_s"].where(lambda latency: latency < 30).idxmax()
    path = il.trace(result, f"operations:{slowest}")

    assert sorted(path.faults.fillna(-1).values.tolist()) == [
        ["flood", "attacker1", 0.001, 60],
        ["replay", "attacker4", 0.003, 30],
        ["sybil", "attacker3", 0.002, -1],
    ]


def test_an_operation_during_which_too_much_happens_is_refused(monkeypatch):
    result = il.run(
        telemetry(
            "message",
            publishers={"count": 20, "interval": "100ms"},
            faults=[{"type": "link-down", "node": "publisher1", "at": "3s", "until": "4s"}],
        )
    )
    monkeypatch.setattr(repeat, "MOST_STEPS", 1000)

    with pytest.raises(ValueError, match=r"^telemetry:\d+: expected at most 1,000 steps [^\n]*$"):
        il.trace(result)
    assert il.trace(result, "telemetry:0").latency_s == result.telemetry.loc[0, "latency_s"]


def test_a_run_on_several_cores_is_repeated_only_once(tmp_path, monkeypatch):
    il.run(telemetry("message"), out=tmp_path)
    facts = json.loads((tmp_path / "manifest.json").read_text(encoding="utf-8"))
    facts["scenario"]["network"]["link"]["delay"] = "11ms"  # so that its times differ
    (tmp_path / "manifest.json").write_text(
        json.dumps({**facts, "partitions": 2}), encoding="utf-8"
    )
    sessions, session = [], repeat.Session
    monkeypatch.setattr(repeat, "Session", lambda *given: sessions.append(given) or session(*given))

    with pytest.raises(ValueError, match="without --cores"):
        il.trace(tmp_path)
    assert len(sessions) == 1


def test_perfetto_reads_each_span_to_the_nanosecond(requests, tmp_path):
    """Its importer truncates microseconds times 1000, and drops a span that overlaps another of its
    thread.
    """
    path = il.trace(requests, table="requests")

    whole = json.loads(path.write(tmp_path)[2].read_text(encoding="utf-8"))

    events = whole["traceEvents"]
    assert "displayTimeUnit" not in whole  # some versions take it for the unit of `ts`
    spans = [
        (event["tid"], int(event["ts"] * 1000), int(event["dur"] * 1000))
        for event in events
        if event["ph"] == "X"
    ][1:]
    assert [length for _, _, length in spans] == [
        round(time * 1e9) for time in path.spans["duration_s"]
    ]
    assert [begin for _, begin, _ in spans[1:]] == [
        begin + length for _, begin, length in spans[:-1]
    ]
    named = [(event["tid"], event["pid"]) for event in events if event["name"] == "thread_name"]
    assert len(dict(named)) == len(named)
    assert set(named) == {(event["tid"], event["pid"]) for event in events}
    for flow in (event for event in events if event["ph"] in "sf"):
        assert any(
            tid == flow["tid"] and 0 <= int(flow["ts"] * 1000) - begin < length
            for tid, begin, length in spans
        )


@pytest.mark.parametrize("make", [il.run, il.sweep])
def test_a_new_result_removes_the_traces_of_the_old_one_but_not_the_users_files(
    quick, tmp_path, make
):
    more = {"jobs": 1} if make is il.sweep else {}
    make(telemetry("message"), out=tmp_path, **more)
    traces = tmp_path / "traces"
    il.trace(tmp_path, "telemetry:1").write(traces)
    page, picture, _ = il.trace(tmp_path, "telemetry:2").write(traces)
    picture.write_text(
        picture.read_text(encoding="utf-8").replace("broker", "Broker"), encoding="utf-8"
    )
    shutil.copy(page, traces / "telemetry-3.html")
    (traces / "telemetry-4.json").write_text("{}", encoding="utf-8")

    make(telemetry("message", {"delay": "30ms"}), out=tmp_path, replace=True, **more)

    assert sorted(os.listdir(traces)) == ["telemetry-2.svg", "telemetry-3.html", "telemetry-4.json"]


def check_commands_of_report(result, names):
    tables = result._tables()
    chapters = report.page(tables, summary.summarise(tables), 1, "")["chapters"]
    commands = [
        section.tables[0].rows[0][-1]
        for _, sections in chapters
        for section in sections
        if section.heading.startswith("Slowest ")
    ]
    for name in names:
        rows = getattr(result, name).query("outcome == 'ok'")
        assert f"iot-ledger trace . --id {name}:{rows['latency_s'].idxmax()}" in commands


@pytest.mark.long
def test_the_report_has_the_command_for_the_slowest_rows_of_each_table(study, requests):
    check_commands_of_report(il.Result(study), ["deliveries", "publishes"])
    check_commands_of_report(requests, ["requests"])


@pytest.mark.long
def test_the_commands_of_the_report_count_unfinished_messages(quick, tmp_path):
    (tmp_path / "endless.py").write_text(
        "async def meter(node):\n    while True:\n"
        "        await node.publish('t', size=50, qos=1)\n",
        encoding="utf-8",
    )
    (tmp_path / "plant.yaml").write_text(
        yaml.safe_dump(
            {
                "devices": {
                    "duration": "5s",
                    "startSpread": "0s",
                    "meter": {"program": "endless.py:meter"},
                },
                "sweep": {"network.link.delay": ["100ms", "200ms"]},
            }
        ),
        encoding="utf-8",
    )
    il.sweep(tmp_path / "plant.yaml", out=tmp_path / "results", jobs=1)
    result = il.Result(tmp_path / "results")
    assert "unfinished" in set(result.publishes.query("point == 1")["outcome"])

    check_commands_of_report(result, ["publishes"])


def contents(folder):
    return {
        path: path.read_bytes()
        for path in folder.rglob("*")
        if path.is_file() and path.parent.name != "traces"
    }


@pytest.fixture(scope="module", name="study")
def moved_study(tmp_path_factory):
    """A sweep with repetitions and Python devices, far from where it was made and from its code."""
    home = tmp_path_factory.mktemp("home")
    (home / "plant.py").write_text(METER, encoding="utf-8")
    (home / "plant.yaml").write_text(
        yaml.safe_dump(
            {
                "name": "plant",
                "devices": {
                    "duration": "5s",
                    "meter": {"program": "plant.py:meter", "count": 2},
                    "sink": {"program": "plant.py:sink"},
                },
                "sweep": {"network.link.delay": ["5ms", "50ms"], "repetitions": 2},
            }
        ),
        encoding="utf-8",
    )
    il.sweep(home / "plant.yaml", out=home / "results", jobs=1)
    moved = Path(shutil.move(home / "results", tmp_path_factory.mktemp("it's elsewhere")))
    shutil.rmtree(home)
    return moved


def test_the_command_writes_three_files_and_leaves_the_result_as_it_is(study, capsys):
    before = contents(study)
    rows = il.Result(study).publishes.query("point == 2 and run == 2")
    index = rows["latency_s"].idxmax()

    selection = ["--slowest", "--table", "publishes", "--point", "2", "--run", "2"]
    assert cli.main(["trace", str(study), *selection, "--allow-code"]) == 0

    lines = capsys.readouterr().out.splitlines()
    assert f"publishes:{index} of plant, delay 50ms, run 2" in lines[1]
    assert len(lines) <= 25 and max(len(line) for line in lines[:-3]) <= 100
    assert contents(study) == before
    stem = study / "traces" / f"publishes-{index}"
    drawing = ElementTree.parse(stem.with_suffix(".svg"))
    texts = [element.text for element in drawing.iter("{http://www.w3.org/2000/svg}text")]
    assert texts[0].startswith(f"<b>&' from {rows.loc[index, 'node']}")
    assert "<b>" not in stem.with_suffix(".html").read_text(encoding="utf-8")
    events = json.loads(stem.with_suffix(".json").read_text(encoding="utf-8"))["traceEvents"]
    whole, *spans = [event for event in events if event["ph"] == "X"]
    assert sum(span["dur"] for span in spans) == pytest.approx(whole["dur"])
    assert whole["dur"] == pytest.approx(1e6 * rows["latency_s"].max())
    names = {
        event["pid"]: event["args"]["name"] for event in events if event["name"] == "process_name"
    }
    assert {names[span["pid"]] for span in spans} == {rows.loc[index, "node"], "broker"}


def test_seeded_rows_of_python_devices_add_up(study):
    rows = il.Result(study).deliveries.query("outcome == 'ok'")

    for index in random.Random(3).sample(list(rows.index), 3):
        check_whole(
            il.trace(study, f"deliveries:{index}", allow_code=True),
            *rows.loc[index, ["sent_s", "latency_s"]],
        )


def test_a_program_of_a_script_is_passed_again():
    async def zebra(node):
        await node.publish("t", size=10, qos=2)

    scenario = {
        "devices": {"duration": "5s", "zebra": {"program": zebra}, "ant": {"program": zebra}}
    }
    result = il.run(scenario)

    with pytest.raises(ValueError, match="exists only in its script"):
        il.trace(result)
    assert il.trace(result, scenario=scenario).latency_s == result.publishes["latency_s"].max()


@pytest.mark.parametrize(
    "arguments, said",
    [
        (["--id", "7"], "TABLE:NUMBER"),
        (["--id", "publishes:999"], "below 24"),
        (["--id", "blocks:1"], "deliveries"),
        (["--point", "3"], "in point 3"),
        (["--id", "publishes:1", "--run", "1"], "either"),
    ],
)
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


@pytest.mark.long
@pytest.mark.newest
def test_the_command_of_the_report_traces_its_slowest_row(tmp_path):
    scenario = telemetry("message", sweep={"network.link.delay": ["10ms", "30ms"]})
    (tmp_path / "s.yaml").write_text(yaml.safe_dump(scenario), encoding="utf-8")
    assert (
        cli.main(["run", str(tmp_path / "s.yaml"), "--jobs", "1", "--out", str(tmp_path / "out")])
        == 0
    )
    command = re.search(
        r"iot-ledger trace \. [^<]*", (tmp_path / "out" / "report.html").read_text(encoding="utf-8")
    )[0]

    done = subprocess.run(
        [sys.executable, "-m", "iotledger", *shlex.split(command)[1:]],
        cwd=tmp_path / "out",
        env={**os.environ, "PYTHONPATH": str(Path(il.__file__).parents[1])},
        check=True,
        capture_output=True,
        text=True,
    )

    assert (
        f"telemetry:{il.Result(tmp_path / 'out').telemetry['latency_s'].idxmax()} of s, delay 30ms"
        in done.stdout
    )
