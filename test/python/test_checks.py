# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The key `check`: a Python function that judges each run."""

import json
import textwrap

import pytest

import iotledger as il
from iotledger import cli

DEVICES = (
    "network: { fidelity: message }\ndevices: { duration: 5s, counter: { program: 'd:count' } }\n"
)
PROGRAM = """
async def count(node):
    node.disk["sent"] = 3
    node.record(drawn=node.random.random())
"""


@pytest.fixture
def run(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)

    def run(check, *options, more=""):
        body = textwrap.indent(check, "    ")
        (tmp_path / "d.py").write_text(f"{PROGRAM}\ndef check(result):\n{body}\n")
        (tmp_path / "s.yaml").write_text(f"check: 'd:check'\n{DEVICES}{more}")
        code = cli.main(["run", "s.yaml", "--out", "out", *options])
        return code, *capsys.readouterr()

    return run


@pytest.mark.parametrize(
    "check, violation",
    [
        ("return None", None),
        ("return len(result.devices) == 1", None),
        ("return f'sent: {result.disks[\"counter1\"]}'", "sent: {'sent': 3}"),
        ("assert False, 'too\\nfew, <b>'", "too few, <b>"),
        ("return result.devices['drawn'].max() > 1", "the check failed"),
    ],
)
def test_the_verdict_is_the_exit_code_the_answer_and_a_table(run, check, violation):
    code, out, _ = run(check, "--json")

    printed = json.loads(out)
    assert code == bool(violation)
    assert printed["passed"] == (not violation)
    assert printed["points"][0]["violation"] == violation
    assert printed["answer"][0] == (f"No: {violation}." if violation else "Yes: the check passes.")
    assert list(il.Result("out").checks["passed"]) == [int(not violation)]


def test_each_point_and_repetition_is_judged(run):
    check = (
        "if result.manifest['scenario']['seed'] == 2 and result.manifest['run'] == 3: return 'odd'"
    )
    code, out, _ = run(check, more="sweep: { seed: [1, 2], repetitions: 3 }")

    assert code == 1
    assert "It fails with seed 2: odd (run 3)." in out


def test_a_met_requirement_does_not_hide_a_failed_check(run):
    code, out, _ = run("return 'wrong'", "--require", "drawn < 2")

    assert code == 1
    assert out.startswith("No: wrong.") and "FAILED: drawn < 2, and the check" in out


def test_an_edited_check_is_evaluated_again_and_none_removes_it(run):
    assert run("return 'wrong'")[0] == 1
    assert run("return None")[0] == 0
    assert run("return 'wrong'", "--set", "check=none", "--replace")[0] == 0


@pytest.mark.parametrize(
    "check, error", [("return 1 / 0", "ZeroDivisionError"), ("return 5", "got int")]
)
def test_a_broken_check_fails_the_run(run, check, error):
    code, _, err = run(check)

    assert code == 1
    assert error in err and "in the scenario's check" in err


def test_a_check_reads_the_ledgers_state_without_a_further_key():
    async def write(node):
        await node.submit("put")

    def put(state, function):
        state["color"] = "red"

    def check(result):
        values = result.state["value"][result.state["key"] == "color"]
        return f"state: {sorted(set(values))}"

    result = il.run(
        {"check": check, "fabric": {"chaincode": put}, "devices": {"writer": {"program": write}}}
    )

    assert result.answer.violations == {1: "state: ['red']"}
    assert result.disks == {"writer1": {}}


def test_a_trace_does_not_show_the_check_its_shortened_run(tmp_path):
    (tmp_path / "whole.py").write_text("def check(result):\n    result.telemetry.iloc[9]\n")
    (tmp_path / "s.yaml").write_text(
        "check: whole:check\ntraffic: { duration: 10s, publishers: { count: 1, interval: 1s } }\n"
    )

    assert "publisher1" in str(il.trace(il.run(tmp_path / "s.yaml"), id="telemetry:1"))
