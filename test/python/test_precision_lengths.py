# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`precision` lengthens only loads that stay the same experiment, and all points alike."""

import json

import pytest

import iotledger as il
from in_process import call
from iotledger import _core
from iotledger._runs import stretching
from iotledger._runs.stages import Need, Study

MESSAGE_LEVEL = {"network": {"fidelity": "message"}}
QUEUE = {**MESSAGE_LEVEL, "traffic": {"duration": "5s", "publishers": {"arrivals": "poisson"}}}
FIELDS = ["blue", "1", "${client}", "0"]
OPERATIONS = {
    "enroll": {"function": "CreateAsset", "arguments": ["${client}", *FIELDS]},
    "item": {"function": "CreateAsset", "arguments": ["item${index}", *FIELDS]},
    "again": {"function": "CreateAsset", "arguments": ["asset${index}", *FIELDS]},
    "pick": {"function": "ReadAsset", "arguments": ["asset${random:10}"], "readOnly": True},
}
VERIFICATION = {
    "network": {"fidelity": "message", "link": {"delay": "10ms"}},
    "hosts": {"device": {"profile": "raspberry-pi-4", "cores": 4}},
    "keyVerification": {
        "devices": 10,
        "registration": "provisioned",
        "rate": 20,
        "arrivals": "poisson",
        "duration": "5s",
    },
}


def ledger(*operations, count=20):
    control = {"type": "fixed-rate", "opts": {"tps": 10}}
    rounds = [
        {"label": f"r{place}", "operation": operation, "txNumber": count, "rateControl": control}
        for place, operation in enumerate(operations)
    ]
    return {
        **MESSAGE_LEVEL,
        "fabric": {"organizations": 1, "orderers": 1, "BatchTimeout": "200ms"},
        "workload": {"clients": 5, "operations": OPERATIONS, "rounds": rounds},
    }


def core(scenario):
    return il.Scenario.of(scenario).at_point({}).core


def steady(*scenarios):
    return stretching.find_steady_loads([core(scenario) for scenario in scenarios])


WORKLOADS = [
    (["CreateAsset", "CreateAsset"], ("r0", "r1")),
    (["enroll"], ()),
    (["enroll", "CreateAsset"], ("r1",)),
    (["item", "CreateAsset"], ("r0", "r1")),
    (["item", "item"], ()),
    (["again", "CreateAsset"], ()),
    (["InitLedger", "CreateAsset"], ()),
    (["CreateAsset", "ReadAsset"], ()),
    (["CreateAsset", "pick"], ("r1",)),
    (["CreateAsset", "GetAllAssets", "item"], ("r1", "r2")),
    (["CreateAsset", "UpdateAsset", "DeleteAsset"], ()),
]


@pytest.mark.parametrize("operations, labels", WORKLOADS)
def test_a_round_is_steady_if_its_length_changes_nothing_that_is_read(operations, labels):
    assert steady(ledger(*operations)) == labels


@pytest.mark.long
@pytest.mark.parametrize("operations, labels", [entry for entry in WORKLOADS if entry[1]])
def test_lengthened_rounds_fail_as_often_as_the_written_ones(operations, labels):
    written = core(ledger(*operations))
    longer = stretching.stretch(written, labels, 4)

    before, after = (
        il.run(il.Scenario.parse(scenario.to_yaml())).transactions.groupby("round")
        for scenario in (written, longer)
    )

    for label, count in before.size().items():
        assert after.size()[label] == (4 if label in labels else 1) * count
        assert set(after.get_group(label)["code"]) == set(before.get_group(label)["code"])


def test_loads_with_a_cache_or_with_other_lengths_are_not_steady():
    def strategy(name):
        return {**VERIFICATION, "keyVerification.verification": name}

    platform = {"providers": {"services": "lock"}, "applications": {"service": "lock"}}
    anchored = {**ledger("pick"), **QUEUE, "traffic.subscribers.anchorEvery": 1}

    assert steady(strategy("broadcast"), strategy("quorum")) == ("keyVerification",)
    assert steady({"platform": platform}) == ("platform",)
    assert steady({**ledger("item"), **QUEUE}) == ("traffic", "r0")
    for scenarios in (
        [strategy("cached")],
        [strategy("digest")],
        [strategy("broadcast"), strategy("cached")],
        [QUEUE, {**QUEUE, "traffic.duration": "6s"}],
        [{"platform": platform, "platform.applications.refreshInterval": "1min"}],
        [{"platform": platform, "platform.providers.leavesAfter": "1min"}],
        [{**ledger("enroll", "item"), **QUEUE}],
        [anchored],
    ):
        assert steady(*scenarios) == ()


def test_a_load_with_a_start_of_its_own_is_not_steady():
    steps = [{"from": "sensor", "to": "server", "size": "60B"}]
    keys = {"parties": {"sensor": 3, "server": 1}, "schemes": {"ours": steps}}

    assert steady({"authentication": keys}) == ("authentication",)
    assert steady({"authentication": {**keys, "startSpread": "0s"}}) == ()
    assert steady({**QUEUE, "traffic.startTime": "0s"}) == ()


def test_a_limit_on_the_rounds_prevents_lengthening_only_some():
    capped = core({**ledger("item"), "workload.maxTxNumber": 50})

    assert stretching.stretch(capped, ["r0"], 4) is None


def test_all_points_get_the_length_that_one_needs():
    study = Study({1: core(QUEUE), 2: core(QUEUE)}, 1, 0)

    assert study.advance({1: Need.EITHER, 2: Need.NOTHING}) == [1]
    assert study.advance({1: Need.NOTHING, 2: Need.LENGTH}) == [1, 2]
    assert [study.stage(1), study.stage(2)] == [(20, 4), (10, 4)]
    assert [course.scenario.outline.durations_s for course in study.courses.values()] == [
        {"traffic": 20}
    ] * 2


@pytest.mark.parametrize("points", [1, 3, 1200])
def test_no_budget_takes_a_study_beyond_the_runs_of_a_sweep(monkeypatch, points):
    monkeypatch.setattr(stretching, "find_steady_loads", lambda scenarios: ())
    study = Study(dict.fromkeys(range(points), core(QUEUE)), 1, 1e9)

    while study.advance(dict.fromkeys(range(min(points, 60)), Need.REPETITIONS)):
        pass

    assert 5000 < sum(course.runs for course in study.courses.values()) <= 10_000


@pytest.mark.long
def test_the_answer_names_the_limit_of_runs_instead_of_the_budget(monkeypatch):
    monkeypatch.setattr(_core, "MOST_RUNS_OF_SWEEP", 30)
    traffic = {"duration": "5s", "publishers": {"count": 2, "interval": "1s"}}
    periodic = {**MESSAGE_LEVEL, "traffic": traffic, "budget": "1h"}

    answer = il.run({**periodic, "require": "loss < 1%"}, precision="5%").answer

    assert answer.runs == {1: 20}
    assert answer.sentences[0].endswith("a sweep may have only 30 runs.")


@pytest.mark.long
def test_a_round_that_registers_each_client_once_is_only_repeated():
    scenario = ledger("enroll", "CreateAsset")
    scenario["workload"]["rounds"][0]["txNumber"] = 5

    result = il.run({**scenario, "require": "loss < 12%", "answer": ["loss"]}, precision="5%")

    enrolled = result.transactions.query("round == 'r0'")
    assert set(enrolled.groupby("run").size()) == {5} and set(enrolled["code"]) == {"VALID"}
    assert result.answer.is_met


@pytest.mark.long
def test_the_last_block_of_a_round_that_stays_short_does_not_fail_other_rounds():
    """Six of the 18 transactions wait 4 s for their block, which is no growing queue."""
    scenario = ledger("CreateAsset", "pick", count=18)
    scenario["fabric"] |= {"BatchTimeout": "4s", "BatchSize": {"MaxMessageCount": 12}}
    scenario["workload"]["rounds"][0]["rateControl"] = {"type": "fixed-rate", "opts": {"tps": 50}}

    answer = il.run({**scenario, "require": "r1 loss < 10%"}, precision="5%").answer

    assert answer.is_met and not answer.judgments[1].overload


def run_sweep(folder, scenario):
    (folder / "s.yaml").write_text(json.dumps(scenario))
    options = ["--precision", "5%", "--budget", "1.7s", "--out", "out"]
    printed, _, _ = call("run", "s.yaml", *options, cwd=folder)
    return " ".join(printed.split()), il.Result(folder / "out")


@pytest.mark.long
def test_strategies_with_a_cache_are_compared_at_the_written_length(tmp_path):
    sweep = {"keyVerification.verification.type": ["broadcast", "cached", "digest"]}

    printed, result = run_sweep(tmp_path, {**VERIFICATION, "sweep": sweep})

    assert set(result.nodes["duration_s"].dropna()) == {5}
    assert "with type digest" in result.answer.sentences[0]
    for runs in result.operations.groupby("point")["run"].nunique():
        assert f"{runs} runs of 5 s" in printed


@pytest.mark.long
def test_the_output_of_a_grid_has_the_length_and_says_what_was_lengthened(tmp_path):
    sweep = {"traffic.publishers.interval": ["1s", "2s"], "network.link.delay": ["1ms", "5ms"]}

    printed, result = run_sweep(tmp_path, {**QUEUE, "answer": ["throughput"], "sweep": sweep})

    (seconds,) = set(result.nodes["duration_s"].dropna())
    assert seconds > 5
    assert f"each, with traffic {seconds / 5:.0f} times as long as written" in printed
    assert " ".join(str(result.answer).split()) in printed


@pytest.mark.long
@pytest.mark.parametrize(
    "scenario, words",
    [
        (ledger("enroll", "item", count=4), "2 runs of 8 transactions"),
        (
            {**QUEUE, "sweep": {"traffic.duration": ["600ms", "1.4s"]}},
            "2 runs of 0.6 s to 1.4 s each",
        ),
    ],
)
def test_the_answer_and_the_methods_have_the_written_lengths(scenario, words):
    result = il.sweep({**scenario, "budget": "1ms"}, precision="1%")

    assert result.answer.stage == words
    assert words in " ".join(result.methods.split()) and "lengthened" not in result.methods


@pytest.mark.long
def test_the_note_names_the_least_precise_figure_and_all_its_points():
    asked = {"answer": ["mean latency", "throughput"], "traffic.publishers.interval": "100ms"}
    asked["mqtt.noDelay"] = True  # so that the latency hardly varies
    sweep = {"traffic.duration": ["2s", "1min"]}

    answer = il.sweep({**QUEUE, **asked, "budget": "1ms"}, sweep, precision="1%").answer

    note = "At every point: The throughput is not within 1 %; a higher --budget may help."
    assert note in answer.warnings
