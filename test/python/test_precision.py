# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`precision` adds and lengthens runs until a condition is decided, as an ordinary result."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

import iotledger as il
from in_process import call
from iotledger._find import limit_range
from iotledger._runs import stages, stretching, sweeps
from iotledger.reproduce import known_answers, theory

KNOWN = {known.name: known for known in known_answers.all_known()}
long = pytest.mark.long


def scenario(name, **keys):
    return {**KNOWN[name].scenario, **keys}


def command(folder, settings, *options):
    (folder / "s.yaml").write_text(json.dumps(settings))
    return call("run", "s.yaml", "--out", "out", *options, cwd=folder)


async def meter(node):
    await node.sleep(node.random.exponential(1))
    node.record(drawn=node.random.random())


@long
@pytest.mark.parametrize(
    "name, condition, word, code",
    [
        ("md1-70", "mean latency < 60ms", "Yes", 0),
        ("md1-70", "mean latency < 48.353ms", "Undecided", 3),
        ("md1-70", "mean latency < 48.353ms and throughput > 40", "No", 1),
        ("md1-105", "mean latency < 1h", "No: a queue", 1),
        ("batcher", "mean latency < 950s", "No", 1),
        ("bursts", "throughput > 0.4", "Yes", 0),
        ("periodic-80", "mean latency < 40ms", "No", 1),
        ("rare-loss", "loss < 0.001%", "No", 1),
        ("outage", "loss < 6%", "No", 1),
        ("outage", "p99 latency < 1s", "No", 1),
    ],
)
def test_the_verdict_is_that_of_theory(tmp_path, name, condition, word, code):
    options = ["--require", condition, "--precision", "5%", "--budget", "4s", "--json"]

    printed, _, exit_code = command(tmp_path, scenario(name), *options)

    fields = json.loads(printed)
    assert fields["answer"][0].startswith(word)
    assert (exit_code, fields["passed"]) == (code, {0: True, 1: False, 3: None}[code])


@long
def test_a_short_round_is_lengthened_until_its_last_block_does_not_matter():
    result = il.run(scenario("fabric-size", answer=["throughput"]), precision="5%")
    comparison = il.compare(il.run(scenario("fabric-size")), result)

    assert "The length of the runs" in comparison.answer().sentences[-1]
    low, high = result.answer.figures[0].evaluated[1].interval()
    assert 18 < low < 20 < high < 22


@long
def test_each_point_gets_its_own_runs_and_other_commands_read_them(tmp_path):
    sweep = {"traffic.publishers.count": [1, 35]}
    asked = scenario("periodic-80", sweep=sweep, answer=["mean latency"], precision="8%")
    printed, _, _ = command(tmp_path, asked)
    result = il.Result(tmp_path / "out")

    runs = result.telemetry.groupby("point")["run"].nunique().to_dict()
    means = result.telemetry.groupby("point")["latency_s"].mean().to_dict()
    assert runs == result.answer.runs and runs[1] == 10 < runs[2]
    assert result.answer.figures[0].values == pytest.approx(means)
    assert str(result.answer) in printed
    assert str(result.answer) in call("report", "out", cwd=tmp_path)[0]
    assert f"{runs[2]} runs of" in result.methods
    assert il.compare(result, result).answer().verdict == "no difference"
    assert "publisher" in str(il.trace(result))


@long
def test_an_interrupted_result_resumes_and_equals_that_of_another_executor(tmp_path, monkeypatch):
    asked = scenario("md1-70", precision="0.1%", budget="4s")
    made = []
    run_in_process, find_need = sweeps.run_in_process, stages.find_need

    def interrupt(*arguments):
        if len(made) >= 10:
            raise KeyboardInterrupt
        return find_need(*arguments)

    monkeypatch.setattr(sweeps, "run_in_process", lambda t: made.append(t) or run_in_process(t))
    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(stages, "find_need", interrupt)
        il.sweep(asked, out=tmp_path, jobs=1)
    resumed = il.sweep(asked, out=tmp_path, jobs=1)

    assert len(made) == len(set(made)) and all("stages" in task.folder for task in made)
    assert "is not within 0.1" in " ".join(resumed.answer.warnings)
    with ThreadPoolExecutor(3) as executor:
        assert resumed.summary.equals(il.sweep(asked, executor=executor).summary)


@long
@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_programs_are_repeated_until_what_they_record_is_precise(fidelity):
    devices = {"duration": "20s", "meter": {"program": "test_precision:meter", "count": 5}}
    asked = {"network.fidelity": fidelity, "devices": devices, "answer": ["meter.drawn"]}

    result = il.run(asked, precision=0.2)

    low, high = result.answer.figures[0].evaluated[1].interval()
    assert low < 0.5 < high < low + 0.4 * result.devices["drawn"].mean()
    assert set(result.nodes["duration_s"].dropna()) == {20}


def test_only_steady_loads_are_stretched(tmp_path):
    (tmp_path / "times.txt").write_text("1\n2\n")
    recorded = {"arrivals": "recorded", "times": str(tmp_path / "times.txt")}
    ramp = {"type": "linear-rate", "opts": {"startingTps": 1, "finishingTps": 9}}

    def stretch(source):
        core = il.Scenario.of(source).at_point({}).core
        return stretching.stretch(core, stretching.find_steady_loads([core]), 4)

    assert stretch(scenario("md1-70")).outline.durations_s == {"traffic": 240}
    assert stretch(scenario("key-verification")).outline.durations_s == {"keyVerification": 480}
    assert stretch(scenario("fabric-size")).outline.rounds[0].duration_s == 40
    for fixed in (
        scenario("outage"),
        scenario("md1-70", timeLimit="2min"),
        {"traffic": {"publishers": recorded}},
        {"devices": {"duration": "5s", "meter": {"program": meter}}},
        il.Scenario.of(scenario("fabric-size")).set("workload.rounds[0].rateControl", ramp),
        "quickstart",
    ):
        assert stretch(fixed) is None


@pytest.mark.parametrize("option", ["--precision=5", "--precision=-1%", "--budget=soon"])
def test_a_wrong_option_is_refused_in_one_line(tmp_path, option):
    _, said, code = command(tmp_path, scenario("md1-30"), option)

    assert (code, said.count("\n")) == (2, 1)
    assert option.partition("=")[0] in said and not (tmp_path / "out").exists()


@pytest.mark.parametrize("start", [40, 100, 112, 300])
def test_the_search_encloses_the_undecided_values(start):
    verdicts = {}
    load = start
    while load:
        verdicts[load] = None if 100 < load < 120 else load <= 100
        load = limit_range.next_load(verdicts, 0.05, round)

    assert 92 < max(load for load in verdicts if verdicts[load]) <= 100
    assert 120 <= min(load for load in verdicts if verdicts[load] is False) < 130


@long
@pytest.mark.parametrize("precision", [0, "5%"])
def test_the_range_of_find_contains_the_limit_and_its_value_is_no_overload(precision):
    settings, key, truths = known_answers.known_limit()
    condition = "mean latency < 1.0s"
    settings = {**settings, "seed": 1197, "mixSeed": False, "budget": "4s"}

    limit = il.find(settings, key, condition, precision=precision)

    assert limit.range[0] <= limit.value <= truths[condition] == 197 < limit.range[1]


@long
def test_few_verdicts_about_known_figures_are_wrong(tmp_path):
    only = ["md1-30", "md1-70", "md1-105", "batcher", "outage", "fabric-timeout"]

    rows = theory.run(tmp_path, None, range(7, 8), only)

    verdicts = rows[~theory.is_far(rows)].dropna(subset="bound").groupby("method")
    wrong, doubted = verdicts["is_wrong"].mean(), verdicts["is_doubted"].mean()
    assert wrong[theory.PLAIN] <= 0.03 and wrong[theory.PRECISE] <= 0.01
    assert doubted[theory.PRECISE] <= 0.15


@long
def test_the_runs_of_a_plain_command_are_reused_and_kept(tmp_path):
    command(tmp_path, scenario("md1-30"), "--set", "sweep.repetitions=12")
    before = {path.read_text() for path in tmp_path.glob("out/0001/run*/manifest.json")}

    command(tmp_path, scenario("md1-30"), "--precision", "20%")

    assert len(before) == 12
    assert {path.read_text() for path in tmp_path.glob("out/**/run*/manifest.json")} == before
    (tmp_path / "out" / "manifest.json").unlink()  # as if the report had been interrupted
    assert "repeat its command" in call("report", "out", cwd=tmp_path)[1]
