# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Further runs decide a doubtful verdict, and change no figure of the result."""

import json

import pytest
import yaml

import iotledger as il
from in_process import call
from iotledger._base import effort
from iotledger._runs import advising, counted_work, precision, sweeps, workers
from iotledger.reproduce import known_answers

MESSAGE_LEVEL = {"network": {"fidelity": "message"}}
# 100 phases do not show a loss below 1 %, which needs 530 trials with 99 % confidence.
IDLE = {
    **MESSAGE_LEVEL,
    "require": "mean latency < 1s and loss < 1%",
    "traffic": {"duration": "5s", "publishers": {"count": 100, "interval": "1s"}},
}
# Two messages collide with a probability of 0.8, and the mean latency is 29 ms. In the first run of
# this seed they do not, and it is 25 ms.
LUCKY = {
    **MESSAGE_LEVEL,
    **known_answers.SLOW_BROKER,
    "seed": 3,
    "mixSeed": False,
    "require": "mean latency < 25.5ms",
    "traffic": {"duration": "2s", "publishers": {"count": 2, "interval": "50ms"}},
}

pytestmark = pytest.mark.usefixtures("advice", "one_fork_server")


def run(scenario, folder, *options):
    """Return the exit code of the command, its JSON and its standard error."""
    path = folder / "asked.yaml"
    path.write_text(yaml.safe_dump(scenario))
    printed, said, code = call("run", path, "--out", "out", "--json", *options, cwd=folder)
    return code, json.loads(printed), said


def list_further_runs(folder):
    return sorted((folder / "out" / "doubt").glob("**/run*/manifest.json"))


def test_the_mark_stands_at_the_clause_in_doubt():
    condition = "mean latency < 1s and throughput > 10 and loss < 1%"

    (sentence, *_) = il.run({**IDLE, "require": condition}).answer.sentences

    latency, throughput, loss, _ = sentence.split("; ")
    assert "unreliable" not in latency + throughput
    assert loss.startswith("the loss is 0 %") and "(unreliable: it rests on only 100 phases" in loss


@pytest.mark.long
def test_the_mark_of_a_sweep_names_its_clause():
    answer = il.sweep(IDLE, {"traffic.publishers.count": [100, 400]}).answer

    assert [row[-1] for row in answer.table.rows] == ["passes (loss?)", "passes"]
    assert answer.marks[1][-1] == "?"


@pytest.mark.long
@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_runs_that_confirm_a_verdict_remove_only_its_mark(tmp_path, fidelity):
    scenario = {**IDLE, "network": {"fidelity": fidelity}}
    _, before, _ = run(scenario, tmp_path, "--no-advice")
    table = (tmp_path / "out" / "telemetry.csv").read_bytes()
    assert not list_further_runs(tmp_path)

    code, after, said = run(scenario, tmp_path)

    (first,), (second,) = before["points"], after["points"]
    assert "?" in first["marks"] and first["checks"][1]["unreliable"]
    assert "?" not in second["marks"] and not second["checks"][1]["unreliable"]
    further = {"passed": True, "value": 0.0, "runs": 10, "stretch": 1, "overload": None}
    assert second["checks"][1]["further"] == further and len(list_further_runs(tmp_path)) == 10
    assert code == 0 and second["figures"] == first["figures"] and second["runs"] == 1
    assert (tmp_path / "out" / "telemetry.csv").read_bytes() == table
    assert "repeating a doubtful point" in said and "unreliable" not in " ".join(after["answer"])
    assert "unreliable" not in str(il.Result(tmp_path / "out").answer)
    assert "unreliable" not in call("report", "out", cwd=tmp_path)[0]


@pytest.mark.long
@pytest.mark.parametrize("sign, is_met", [("<", False), (">", True)])
def test_runs_that_contradict_a_verdict_decide_it(tmp_path, sign, is_met):
    truth = known_answers.PATH + 0.02 * (1 + known_answers.periodic_wait(2, 2.5))
    scenario = {**LUCKY, "require": f"mean latency {sign} 25.5ms"}
    code, before, _ = run(scenario, tmp_path, "--no-advice")
    assert code == int(is_met) and "?" in before["points"][0]["marks"]

    code, fields, _ = run(scenario, tmp_path)

    (check,) = fields["points"][0]["checks"]
    opening = "Yes:" if is_met else "No:"
    assert fields["answer"][0].startswith(opening) and "in this run)" in fields["answer"][0]
    assert code == int(not is_met) and fields["passed"] is check["passed"] is is_met
    assert not check["unreliable"] and "?" not in fields["points"][0]["marks"]
    assert check["measured"] == pytest.approx(0.025, rel=0.01)
    assert check["value"] == check["further"]["value"] == pytest.approx(truth, rel=0.1)
    assert fields["advice"] is None  # the one run does not show what fails
    assert il.Result(tmp_path / "out").answer.is_met is is_met
    assert opening in call("report", "out", cwd=tmp_path)[0]


@pytest.mark.long
def test_a_loss_that_a_short_run_misses_fails_the_command(tmp_path):
    """Without retransmissions, 1 - 0.98 x 0.98 = 3.96 % of the authentications fail."""
    steps = [
        {"from": "sensor", "to": "server", "size": "96B"},
        {"from": "server", "to": "sensor", "size": "32B"},
    ]
    scenario = {
        "network": {"fidelity": "message", "link": {"loss": "2%"}},
        "authentication": {
            "parties": {"sensor": 2, "server": 1},
            "duration": "20s",
            "udp": {"retransmissions": 0},
            "schemes": {"ours": steps},
        },
        "require": "loss < 1%",
    }

    code, fields, _ = run(scenario, tmp_path)

    (check,) = fields["points"][0]["checks"]
    assert code == 1 and check["measured"] == 0 and check["value"] > 0.01


@pytest.mark.long
def test_a_point_that_further_runs_fail_is_not_the_best():
    scenario = {**LUCKY, "best": "highest mean latency"}
    costs = {"mqtt.packetCost": ["1ms", "19.98ms"]}
    assert list(il.sweep(scenario, costs).answer.chosen) == [2]

    answer = il.sweep(scenario, costs, advice=True).answer

    note = "Further runs decide the verdict with packetCost 19.98ms: the mean latency is "
    assert any(warning.startswith(note) for warning in answer.warnings)
    assert answer.passed == {1: True, 2: False} and list(answer.chosen) == [1]


@pytest.mark.long
def test_the_runs_end_with_the_budget_and_the_mark_stays(tmp_path, monkeypatch):
    run(IDLE, tmp_path, "--no-advice")
    cost = counted_work.estimate_run(tmp_path / "out" / "0001" / "run1", il.Scenario.of(IDLE).core)
    monkeypatch.setattr(advising, "LEAST_BUDGET", 25 * cost)

    _, fields, _ = run({**IDLE, "require": "loss < 0.01%"}, tmp_path)

    (check,) = fields["points"][0]["checks"]
    assert check["further"]["passed"] is None and check["unreliable"]
    assert len(list_further_runs(tmp_path)) == check["further"]["runs"] == 20


@pytest.mark.long
def test_findings_go_with_their_condition_and_runs_with_their_doubt(tmp_path):
    run(IDLE, tmp_path)
    stamps = [path.stat().st_mtime_ns for path in list_further_runs(tmp_path)]

    _, reused, said = run({**IDLE, "require": "loss < 2%"}, tmp_path)
    assert reused["points"][0]["checks"][0]["further"]["passed"] and "repeating" not in said
    assert [path.stat().st_mtime_ns for path in list_further_runs(tmp_path)] == stamps

    _, _, said = run({**IDLE, "seed": 2}, tmp_path, "--replace")
    assert "10 finished runs for an earlier doubt are deleted" in said and "repeating" in said

    _, clear, said = run({**IDLE, "seed": 2, "require": "loss < 50%"}, tmp_path)
    assert clear["points"][0]["checks"][0]["further"] is None
    assert "10 finished runs for an earlier doubt are deleted" in said
    assert not list((tmp_path / "out").glob("doubt*"))


@pytest.mark.long
def test_ctrl_c_in_the_further_runs_leaves_a_result_that_can_be_resumed(tmp_path, monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    with monkeypatch.context() as patch:
        patch.setattr(precision, "make_runs", interrupt)
        with pytest.raises(KeyboardInterrupt):
            il.sweep(IDLE, out=tmp_path, advice=True)

    assert il.Result(tmp_path).answer.judgments[1].doubt
    assert not il.sweep(IDLE, out=tmp_path, advice=True).answer.judgments[1].doubt


@pytest.mark.long
def test_python_settles_the_doubt_about_a_program_with_a_fault_only_on_request():
    async def meter(node):
        while True:
            await node.publish("meter", "1", qos=1)
            await node.sleep(1)

    scenario = {
        **MESSAGE_LEVEL,
        "require": "meter.publish loss < 5%",
        "devices": {"duration": "5s", "meter": {"program": meter, "count": 20}},
        "faults": [{"type": "freeze", "node": "broker", "at": "2s", "duration": "100ms"}],
    }

    plain, settled = (il.run(scenario, advice=is_wanted).answer for is_wanted in (False, True))

    assert plain.judgments[1].doubt and not plain.checks[1][0].further
    assert not settled.judgments[1].doubt and settled.checks[1][0].further.stretch == 1


def test_a_damaged_file_of_findings_leaves_the_mark(tmp_path):
    il.run(IDLE, out=tmp_path)
    (tmp_path / "doubt.json").write_text('{"1": {"loss < 0.01": {"passed": true}}}')

    assert il.Result(tmp_path).answer.judgments[1].doubt


@pytest.mark.long
def test_a_further_run_that_fails_leaves_the_mark_and_a_warning(monkeypatch):
    def fail(plans, *_):
        raise sweeps.SweepError([workers.Outcome(plans[0].tasks[1], 0.0, "out of memory")], 10)

    monkeypatch.setattr(precision, "make_runs", fail)

    with pytest.warns(UserWarning, match="the doubt is not settled.*out of memory"):
        answer = il.sweep(IDLE, advice=True).answer

    assert answer.judgments[1].doubt and answer.is_met


@pytest.mark.long
def test_the_transactions_of_a_program_cost_as_much_as_those_of_a_round():
    """Only the estimate of the round knows their number before the run."""

    async def writer(node):
        for number in range(600):
            node.submit("CreateAsset", f"asset{number}", "blue", "1", "me", "0")
            await node.sleep(0.02)

    ledger = {**MESSAGE_LEVEL, "fabric": {"organizations": 2}}
    control = {"type": "fixed-rate", "opts": {"tps": 50}}
    rounds = [{"label": "a", "operation": "CreateAsset", "txNumber": 600, "rateControl": control}]
    written = il.Scenario.of({**ledger, "workload": {"rounds": rounds}})
    devices = {"duration": "15s", "writer": {"program": writer, "ledger": True}}
    programmed = il.Scenario.of({**ledger, "devices": devices})

    result = il.run(programmed)

    seconds = counted_work.estimate_run(result.folder, programmed.core) - counted_work.PYTHON_START
    assert len(result.transactions) == 600
    assert seconds == pytest.approx(effort.expected_seconds(written.core), rel=0.4)


@pytest.mark.long
def test_runs_that_do_not_decide_are_named_with_their_figure(monkeypatch):
    """The budget pays for ten runs of 20 senders, which are too few trials for the loss."""
    monkeypatch.setattr("iotledger._runs.inquiry.find_budget", lambda _: 10.0)
    monkeypatch.setattr("iotledger._runs.inquiry.Inquiry.cost", 10.0)
    traffic = {"duration": "5s", "publishers": {"count": 20, "interval": "1s"}}

    answer = il.run({**IDLE, "traffic": traffic}, advice=True).answer

    assert "(unreliable: 10 runs give 0 %, but do not decide it)" in answer.sentences[0]
