# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Advice is the result of further runs: following it gives what it says, and it is stored."""

import json
import math
from pathlib import Path

import pytest
import yaml

import iotledger as il
from in_process import call
from iotledger._evaluation import conditions
from iotledger._judging import candidates, experiments
from iotledger._judging.advice import Advice, Experiment, Measurement
from iotledger._judging.outcome import Outcome
from iotledger._runs import advising, sweeps, variants
from iotledger._subjects.tables import Tables
from iotledger._wording import bottleneck

pytestmark = pytest.mark.usefixtures("advice", "one_fork_server")

ROOT = Path(__file__).resolve().parents[2]
# The broker takes 10 ms for each of 120 messages per second.
PLANT = {
    "name": "plant",
    "network": {"fidelity": "message"},
    "mqtt": {"packetCost": "10ms"},
    "traffic": {"duration": "8s", "publishers": {"count": 12, "interval": "100ms"}},
}
COUNT = "traffic.publishers.count"
SPEED = "hosts.broker.speed"
PACED = {"label": "add", "rateControl": {"type": "fixed-rate"}}


def ledger(rate, length, **more):
    control = {"type": "fixed-rate", "opts": {"tps": rate}}
    only = {"label": "write", "operation": "CreateAsset", **length, "rateControl": control}
    return {"network.fidelity": "message", "workload": {"rounds": [only]}, **more}


def run(folder, scenario, *options):
    """Return the JSON of the command, and what it has printed."""
    (folder / "scenario.yaml").write_text(yaml.safe_dump(scenario), encoding="utf-8")
    printed, said, _ = call("run", "scenario.yaml", "--out", "out", "--json", *options, cwd=folder)
    assert printed, said
    return json.loads(printed), " ".join(said.split())


def forbid_runs(monkeypatch):
    def make_runs(plan, waiting, *_, **__):
        assert not waiting

    monkeypatch.setattr(sweeps, "make_runs", make_runs)


def test_following_the_advice_gives_its_figure_and_nothing_is_repeated(tmp_path, monkeypatch):
    fields, said = run(tmp_path, PLANT)

    advice = fields["advice"]
    best = advice["experiments"][0]
    followed = il.run(il.Scenario.of(PLANT).update(best["settings"]))
    assert advice["key"] == SPEED
    assert best["value"] == pytest.approx(followed.telemetry["latency_s"].mean())
    assert advice["baseline"]["value"] == fields["points"][0]["figures"][0]["value"]
    assert advice["baseline"]["overloaded"] and not best["overloaded"]
    assert f"bottleneck: doubling {SPEED} " in said and ", without overload" in said
    assert len(advice["experiments"]) <= 4

    forbid_runs(monkeypatch)
    assert run(tmp_path, PLANT)[0] == fields
    assert fields["bottleneck"] in " ".join(call("report", "out", cwd=tmp_path)[0].split())
    assert il.Result(tmp_path / "out").answer.advice.to_dict() == advice


@pytest.mark.long
def test_the_flag_and_the_budget_leave_only_facts(tmp_path, monkeypatch):
    off, _ = run(tmp_path, PLANT, "--no-advice")
    monkeypatch.setattr(advising, "LEAST_BUDGET", 0.01)
    beyond, _ = run(tmp_path, PLANT)

    assert off == beyond and off["advice"] is None and not (tmp_path / "out" / "advice").exists()
    assert "the CPU of broker" in off["bottleneck"] and off["bottleneck"].endswith("run --advice")
    assert run(tmp_path, PLANT, "--advice")[0]["advice"]["key"] == SPEED


@pytest.mark.long
def test_advice_goes_with_the_runs_that_it_was_for(tmp_path):
    run(tmp_path, PLANT)
    (tmp_path / "out" / "advice" / "notes.txt").write_text("mine", encoding="utf-8")

    fields, _ = run(tmp_path, PLANT, "--set", f"{COUNT}=2", "--replace")

    assert fields["advice"] is None
    assert [path.name for path in (tmp_path / "out" / "advice").iterdir()] == ["notes.txt"]


@pytest.mark.long
def test_ctrl_c_during_the_further_runs_loses_nothing(tmp_path, monkeypatch):
    make_runs = variants.make_runs

    def interrupt_after_one(plans, *arguments):
        make_runs(plans[:1], *arguments)
        raise sweeps.SweepInterrupted(1, len(plans))

    with monkeypatch.context() as patch:
        patch.setattr(variants, "make_runs", interrupt_after_one)
        fields, said = run(tmp_path, PLANT)
    made = {path: path.stat().st_mtime_ns for path in tmp_path.glob("**/run1/telemetry.csv")}

    assert "interrupted: " in said and fields["advice"] is None and len(made) == 2
    assert len(il.Result(tmp_path / "out").telemetry)
    assert run(tmp_path, PLANT)[0]["advice"]["key"] == SPEED
    assert made == {path: path.stat().st_mtime_ns for path in made}


@pytest.mark.long
@pytest.mark.parametrize("options", [(), ("--precision", "20%")])
def test_a_sweep_compares_the_same_run_of_its_first_failing_point(tmp_path, options):
    scenario = {**PLANT, "traffic.publishers.arrivals": "poisson", "require": "p95 latency < 60ms"}
    scenario["sweep"] = {COUNT: [2, 11], "repetitions": 2}

    advice = run(tmp_path, scenario, *options)[0]["advice"]

    (number,) = advice["runs"]
    (folder,) = (tmp_path / "out").glob("0002-*")
    before = il.Result(folder / f"run{number}").telemetry
    relieved = il.Scenario.load(folder / "scenario.yaml").set(SPEED, 2)
    after = il.run(relieved, run=number).telemetry
    assert (advice["point"], advice["key"]) == (2, SPEED)
    assert advice["baseline"]["value"] == pytest.approx(before["latency_s"].quantile(0.95))
    assert advice["experiments"][0]["value"] == pytest.approx(after["latency_s"].quantile(0.95))
    assert advice["experiments"][0]["passed"] and advice["baseline"]["passed"] is False


@pytest.mark.long
@pytest.mark.parametrize(
    "qos, require, best",
    [
        (0, "loss < 35%", ["mqtt.qos", "mqtt.maxReconnectDelay"]),
        (1, "max latency < 21s", ["mqtt.maxReconnectDelay"]),
    ],
)
def test_the_timers_of_a_reconnection_are_tried(tmp_path, qos, require, best):
    """The broker is down for 16 s. Clients retry after 15 and 23 s, or with half the cap 19 s."""
    scenario = {
        "network.fidelity": "message",
        "mqtt": {"qos": qos, "maxReconnectDelay": "8s"},
        "traffic": {"duration": "60s", "publishers": {"count": 3, "interval": "500ms"}},
        "faults": [{"type": "crash", "node": "broker", "at": "5s", "duration": "16s"}],
        "require": require,
    }

    advice = run(tmp_path, scenario)[0]["advice"]

    assert "mqtt.reconnectDelay" in [tried["key"] for tried in advice["experiments"]]
    passing = [tried["key"] for tried in advice["experiments"] if tried["passed"]]
    assert passing[: len(best)] == best


@pytest.mark.long
@pytest.mark.parametrize(
    "consensus, key",
    [
        ("etcdraft", "fabric.EtcdRaft.TickInterval"),
        ("BFT", "fabric.SmartBFT.RequestComplainTimeout"),
    ],
)
def test_the_timer_of_an_election_is_a_candidate_only_if_a_leader_was_replaced(
    tmp_path, consensus, key
):
    def rank(name, faults):
        fabric = {"OrdererType": consensus, "organizations": 1, "orderers": 4}
        il.run(ledger(2, {"txDuration": 15}, fabric=fabric, faults=faults), out=tmp_path / name)
        outcome = Outcome(Tables(tmp_path / name))
        return [found.key for found in candidates.rank(outcome, conditions.parse_term("loss"), [])]

    crash = {"type": "crash", "node": "leader", "at": "2s"}
    assert key in rank("crashed", [crash])[: advising.MOST_KEYS]
    assert key not in rank("intact", [])


def test_python_makes_further_runs_only_on_request(monkeypatch):
    monkeypatch.delattr(advising.Experimenter, "try_keys")

    assert il.run(PLANT).answer.advice is None and il.sweep(PLANT).answer.advice is None


@pytest.mark.parametrize(
    "scenario",
    [
        {"serve": {}, "mqtt": {}},
        {
            "fabric": {"chaincode": str(ROOT / "examples/chaincode/meters")},
            "workload": {
                "operations": {"add": {"function": "Register"}},
                "rounds": [{"operation": "add", "txNumber": 1, **PACED}],
            },
        },
    ],
    ids=["serve", "chaincode"],
)
def test_real_programs_are_never_run_again(tmp_path, scenario):
    baseline = advising.Baseline(il.Scenario.of(scenario), (), None, None, None, {})

    assert advising.Experimenter(tmp_path).try_keys(baseline, math.inf) is None


@pytest.mark.parametrize("text", ["", "[]", '{"point": 1}', '{"point": "x", "runs": 3}'])
def test_a_damaged_file_of_advice_is_no_advice(tmp_path, text):
    (tmp_path / "advice.json").write_text(text, encoding="utf-8")

    assert advising.advice_file.load(tmp_path) is None


def test_a_key_does_not_help_by_losing_work_or_by_overload():
    goal = experiments.Goal(None, "mean latency", "s", False, is_lower_better=True)
    before = Measurement(1.0)

    assert experiments.is_help(goal, before, Measurement(0.5))
    assert not experiments.is_help(goal, before, Measurement(0.99))
    assert not experiments.is_help(goal, before, Measurement(0.5, loss=0.4))
    assert not experiments.is_help(goal, before, Measurement(0.5, is_overloaded=True))


@pytest.mark.long
def test_faster_peers_are_advised_although_an_orderer_is_the_busiest(tmp_path):
    keys = {"network.link.delay": "1ms", "hosts.peer.cores": 2, "crypto.execution": "modelled"}
    fabric = {"organizations": 2, "BatchSize": {"MaxMessageCount": 1}}

    fields, _ = run(tmp_path, ledger(150, {"txDuration": "10s"}, fabric=fabric, **keys))

    tried = {experiment["key"]: experiment for experiment in fields["advice"]["experiments"]}
    assert fields["bottleneck"].startswith(
        "doubling hosts.peer.speed (to relieve the commit pipeline of"
    )
    assert tried["hosts.peer.speed"]["value"] < fields["advice"]["baseline"]["value"] / 5
    assert tried["hosts.orderer.speed"]["overloaded"]


@pytest.mark.long
@pytest.mark.parametrize(
    "rate, count, timeout, keys",
    [
        (100, 1000, "4s", {"network.link.delay": "50us", "fabric.BatchSize.MaxMessageCount": 1000}),
        (200, 600, "500ms", {"hosts.peer.cores": 4}),
    ],
)
def test_a_few_dropped_packets_are_no_bottleneck(rate, count, timeout, keys):
    scenario = ledger(rate, {"txNumber": count}, **{"fabric.BatchTimeout": timeout}, **keys)
    scenario["fabric.BatchSize.PreferredMaxBytes"] = "4MB"
    scenario["crypto.execution"] = "modelled"
    scenario["network.link.queue"] = 60

    plain = il.run(scenario)
    failing = il.run({**scenario, "require": "mean latency < 100ms"}, advice=True)

    assert plain.waits["drops"].sum() > 0 and "packet" not in plain.answer.bottleneck
    assert "queue" not in plain.answer.bottleneck
    assert failing.answer.advice.key == "fabric.BatchTimeout"


@pytest.mark.long
def test_a_sweep_shows_the_stage_in_which_its_slowest_point_waits():
    """Raft waits up to 2 s for a block, and BFT up to 50 ms."""
    scenario = ledger(20, {"txNumber": 60}, fabric={"version": "3.1", "orderers": 4})

    answer = il.sweep(scenario, {"fabric.OrdererType": ["etcdraft", "BFT"]}).answer

    assert answer.bottleneck.startswith("with OrdererType etcdraft, ")
    assert "of the latency is in the stage 'wait for the block cut'" in answer.bottleneck


async def ask(node):
    await node.subscribe(f"reply/{node.number}")
    node.spawn(listen(node))
    await node.sleep(1)
    while True:
        await node.sleep(node.random.exponential(0.1))
        node.publish("request", [node.number, node.now])


async def listen(node):
    while reply := await node.receive():
        node.record(login_s=node.now - reply.json()[1])


async def serve(node):
    await node.subscribe("request")
    while request := await node.receive():
        await node.compute("20ms")
        node.publish(f"reply/{request.json()[0]}", request.payload)


@pytest.mark.long
def test_a_program_that_cannot_keep_up_is_named():
    """The server answers 50 of the 80 requests per second."""
    devices = {"duration": "20s", "sensor": {"program": ask}, "server": {"program": serve}}
    scenario = {"answer": ["sensor.login"], "network.fidelity": "message", "devices": devices}
    scenario["hosts.server.cores"] = 2

    answer = il.sweep(scenario, {"devices.sensor.count": [2, 8]}, advice=True).answer

    assert (answer.advice.point, answer.advice.key) == (2, "hosts.server.speed")
    assert "program of server1" in answer.bottleneck and ", without overload" in answer.bottleneck


@pytest.mark.long
@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_find_names_a_duty_cycle_and_not_the_idle_link(fidelity):
    """A duty cycle of 1 % of 1 Mbps carries about 7 messages of 175 B per second."""
    scenario = {
        "network": {"fidelity": fidelity, "link": {"rate": "1Mbps", "duty": 0.01}},
        "network.links": [{"nodes": "subscriber1", "duty": 1}],
        "mqtt.keepAlive": "0s",
        "traffic": {"duration": "20s", "publishers": {"interval": "100ms", "payload": "100B"}},
    }

    limit = il.find(scenario, "interval", "p95 latency < 1s", tries=1)

    assert limit.kind == "link" and limit.cause.endswith("; see network.link.duty")
    assert (
        "duty cycle of publisher1" in limit.cause and "advice: with 100ms, doubling" in limit.text
    )


def test_a_further_run_that_failed_is_no_key_that_does_not_help():
    crashed = Experiment(
        "hosts.peer.speed",
        "double",
        {"hosts.peer.speed": "2"},
        Measurement(None),
        False,
        error="killed",
    )
    same = Experiment(
        "network.link.rate", "double", {"network.link.rate": "2Mbps"}, Measurement(1.0), False
    )
    advice = Advice(1, [1], "mean latency", "s", False, Measurement(1.0), [same, crashed])

    text = bottleneck.describe_advice(advice)

    assert text.endswith(
        "Tried: network.link.rate. After doubling hosts.peer.speed, the run failed: killed"
    )


async def report(node):
    while True:
        node.publish("reading", b"1")
        await node.sleep(0.1)


async def dawdle(node):
    await node.subscribe("reading")
    while await node.receive():
        await node.sleep(0.04)


@pytest.mark.long
def test_a_key_that_leaves_a_queue_growing_does_not_help():
    """Half the delay halves the latency, but the worker still reads 25 of 40 messages a second."""
    devices = {"duration": "15s", "sensor": {"program": report}, "worker": {"program": dawdle}}
    scenario = {"network.fidelity": "message", "devices": devices}

    answer = il.sweep(scenario, {"devices.sensor.count": [1, 4]}, advice=True).answer

    tried = {experiment.key: experiment for experiment in answer.advice.experiments}
    assert tried["network.link.delay"].measured.value < 0.6 * answer.advice.baseline.value
    assert answer.advice.key is None
    assert answer.bottleneck.startswith(
        "with 4 sensor nodes, no key that was tried ends the overload; halving network.link.delay"
    )
    assert "The wait for the program of worker1 grows" in answer.bottleneck


@pytest.mark.long
def test_a_battery_gets_the_keys_that_save_energy():
    publishers = {"interval": "10min", "qos": 1, "sleep": True}
    scenario = {
        "require": "battery life > 5 years",
        "network": {"fidelity": "message", "link": {"profile": "nb-iot", "psm": True}},
        "hosts": {"publisher": {"profile": "nrf9160", "battery": "2400mAh"}},
        "traffic": {"duration": "5h", "publishers": publishers},
    }

    advice = il.run(scenario, advice=True).answer.advice

    best, second, *_ = advice.experiments
    # The radio takes nearly all energy, and now wakes half as often.
    assert best.key == "traffic.publishers[].batch"
    assert best.measured.value / advice.baseline.value == pytest.approx(1.9, abs=0.15)
    assert (second.key, second.change, second.helps) == ("network.link.sleepAfter", "halve", True)
