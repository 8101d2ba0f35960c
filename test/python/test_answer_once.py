# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The answer comes first, and says each thing once."""

import json
import re
import sys

import pytest
import yaml

import iotledger as il
from fake_results import published, write_sweep
from in_process import call
from iotledger._judging.advice import Advice, Experiment, Measurement
from iotledger._runs.advising import Experimenter
from iotledger._wording import answer, bottleneck

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("one_fork_server", "quick_files")

MESSAGES = {"network.fidelity": "message"}
LATENCIES = [0.1] * 19 + [0.7]  # [s]; the mean is 130 ms


@pytest.fixture(name="quick_files")
def fixture_quick_files(monkeypatch):
    """Leaves out the PNG files and the page."""
    monkeypatch.setattr("iotledger._figures.png.write", lambda *_: None)
    monkeypatch.setattr("iotledger._figures.report_page.write", lambda *_, **__: None)


def answer_of(folder, axes, latencies, repetitions=1, **keys):
    """@param latencies gives those of a run from its swept values and its number"""
    _, tables = write_sweep(
        folder, axes, repetitions, lambda *run: {"publishes": published(latencies(*run))}
    )
    return answer.of(tables, None, keys)


def run(folder, scenario, *options):
    (folder / "scenario.yaml").write_text(yaml.safe_dump(scenario), encoding="utf-8")
    return call("run", "scenario.yaml", "--out", "out", *options, cwd=folder)[0]


def flat(text):
    return " ".join(str(text).split())


@pytest.mark.parametrize("limit", ["1s", "50ms"])
def test_a_single_run_shows_the_figure_of_its_condition_once(tmp_path, limit):
    keys = {"answer": ["mean latency"], "require": f"mean latency < {limit}"}

    found = answer_of(tmp_path, {}, lambda _: LATENCIES, **keys)

    assert len(re.findall(r"130|0\.13", str(found))) == 1 and "─" not in str(found)
    assert f"\nrequire:    {'passed' if limit == '1s' else 'FAILED'}" in str(found)
    assert found.table.rows == [["130"]] and found.verdicts.rows


def test_tables_have_only_what_the_sentences_leave_out(tmp_path):
    keys = {"require": "mean latency < 50ms and max latency < 900ms"}
    keys["answer"] = ["mean latency", "median latency", "loss", "success", "max latency"]

    text = str(answer_of(tmp_path, {}, lambda _: LATENCIES, **keys))

    assert (text.count("130"), text.count("700")) == (1, 1)
    assert "max latency < 900 ms" in text


def test_the_table_of_several_runs_adds_their_interval(tmp_path):
    keys = {"answer": ["mean latency"], "require": "mean latency < 1s"}

    text = flat(answer_of(tmp_path, {}, lambda number: [0.1 + number / 100] * 20, 3, **keys))

    assert "130 ms in the worst of 3 runs" in text and text.count("130") == 1
    assert "120 ± 25" in text


@pytest.mark.parametrize("more", [{}, {"best": "lowest mean latency"}])
def test_a_sweep_first_says_where_it_passes(tmp_path, more):
    axes = {"keyVerification.devices": ["1", "2", "9"]}
    keys = {"answer": ["mean latency"], "require": "mean latency < 500ms", **more}

    found = answer_of(tmp_path, axes, lambda count, _: [int(count) / 10] * 20, **keys)

    assert found.sentences[0].endswith("it passes up to 2 devices.")
    assert "100 ms" in found.sentences[1]


@pytest.mark.parametrize("points, is_repeated", [(2, False), pytest.param(30, True, marks=long)])
def test_a_further_range_is_printed_only_if_the_table_lacks_values(tmp_path, points, is_repeated):
    axes = {"keyVerification.devices": [str(count) for count in range(1, points + 1)]}
    keys = {"answer": ["mean latency", "max latency"]}

    found = answer_of(tmp_path, axes, lambda count, _: [int(count) / 10] * 20, **keys)

    assert found.sentences[1].startswith("The max latency rises")
    assert (found.sentences[1] in flat(found)) == is_repeated and "max latency [" in str(found)


def test_keys_that_did_not_help_are_left_out_if_one_did():
    def tried(key, value, helps):
        return Experiment(key, "double", {key: "2"}, Measurement(value), helps)

    def describe(*experiments):
        advice = Advice(1, [1], "mean latency", "s", False, Measurement(1.0), experiments)
        return bottleneck.describe_advice(advice)

    best = tried("hosts.peer.speed", 0.5, True)
    assert "network.link.rate" not in describe(best, tried("network.link.rate", 1.0, False))
    assert "network.link.rate" in describe(best, tried("network.link.rate", 0.8, True))


def server(interval, **keys):
    """Ten sensors, and a server with one core that takes 10 ms for each authentication."""
    steps = [
        {"from": "sensor", "to": "server", "size": "32B"},
        {"from": "server", "time": "10ms", "to": "sensor", "size": "32B"},
    ]
    section = {"parties": {"sensor": 10, "server": 1}, "duration": "10s", "interval": interval}
    section["schemes"] = {"ours": steps}
    return {**MESSAGES, "hosts.server.cores": 1, "authentication": section, **keys}


@long
@pytest.mark.parametrize("interval, is_half_busy", [("250ms", False), ("167ms", True)])
def test_only_a_resource_that_is_half_busy_is_a_bottleneck(interval, is_half_busy):
    """By the utilization law, the server is 40 or 60 % busy."""
    found = il.run(server(interval, require="mean latency < 1ms")).answer

    assert ("bottleneck:" in str(found)) == is_half_busy
    assert "the CPU of server1" in found.to_dict()["bottleneck"]


@long
@pytest.mark.parametrize("has_advice", [False, True])
def test_lost_datagrams_are_not_blamed_on_an_idle_cpu(has_advice):
    keys = {"network.link.loss": 0.2, "authentication.udp.retransmissions": 0}

    found = il.run(server("1s", require="loss < 1%", **keys), advice=has_advice).answer

    assert found.failed and "busiest resource" not in flat(found)


@long
def test_the_answer_is_printed_before_the_runs_of_the_advice(tmp_path, monkeypatch, advice):
    early, try_keys = [], Experimenter.try_keys

    def watch(*arguments):
        early.append(sys.stdout.getvalue())
        return try_keys(*arguments)

    monkeypatch.setattr(Experimenter, "try_keys", watch)
    scenario = server("1s", sweep={"authentication.interval": ["1s", "80ms"]})

    printed = run(tmp_path, scenario)

    stored = il.Result(tmp_path / "out").answer
    assert stored.sentences[0] in flat(early[0]) and "─" in early[0]
    assert printed.removeprefix(early[0]).startswith("bottleneck: ") and stored.advice.key
    assert printed.startswith(f"{stored}\nresults: ")
    assert run(tmp_path, scenario).startswith(f"{stored}\nresults: ")
    assert json.loads(run(tmp_path, scenario, "--json"))["advice"]["key"] == stored.advice.key


@long
def test_a_run_prints_the_cost_tables_only_on_request(tmp_path):
    assert "costs" not in run(tmp_path, server("1s"))
    assert "Computation costs" in run(tmp_path, server("1s"), "--all")
    assert "Computation costs" in call("check", "scenario.yaml", cwd=tmp_path)[0]


def two_rounds(**keys):
    def a_round(label, count, rate):
        control = {"type": "fixed-rate", "opts": {"tps": rate}}
        return dict(label=label, operation="CreateAsset", txNumber=count, rateControl=control)

    rounds = [a_round("light", 20, 5), a_round("heavy", 600, 200)]
    return {**MESSAGES, "fabric.BatchSize.MaxMessageCount": 10, "workload.rounds": rounds, **keys}


@long
def test_the_stage_and_the_utilization_are_of_the_same_round():
    """The light round is the slower one, as it waits for its blocks to fill."""
    text = il.run(two_rounds()).answer.bottleneck

    assert "of the latency of heavy" in text and "light" not in text
    assert float(re.search(r"([\d.]+) % utilization", text)[1]) > 50


@long
def test_a_round_that_fails_is_not_given_the_load_of_another():
    result = il.run(two_rounds(require="mean light latency < 800ms"))

    found, load = result.answer, result.load
    light = result.transactions.query("round == 'light'")
    during = load[load["time_s"].between(light["submit_s"].min(), light["submit_s"].max())]
    assert found.failed and "bottleneck:" not in str(found)
    assert "of the latency of light" in found.bottleneck
    utilization = float(re.search(r"([\d.]+) % utilization", found.bottleneck)[1]) / 100
    assert utilization <= during["busy"].max() < 0.5


@long
def test_precision_shows_the_figure_of_its_condition_once(tmp_path):
    traffic = {"duration": "5s", "publishers": {"count": 20, "arrivals": "poisson"}}
    scenario = {**MESSAGES, "answer": ["mean latency"], "require": "mean latency < 1s"}

    found = il.run({**scenario, "traffic": traffic}, precision=0.05).answer

    assert found.sentences[0].startswith("Yes: the mean latency is") and "─" not in str(found)


def test_a_throughput_says_if_less_is_offered_than_required():
    traffic = {"duration": "20s", "publishers": {"count": 5, "interval": "1s"}}

    found = il.run({**MESSAGES, "traffic": traffic, "require": "throughput > 10"}).answer

    assert "(only 5.00 offered), against 10" in found.sentences[0]
