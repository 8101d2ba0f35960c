# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""An unchanged sweep is not evaluated again, and any change gives the output of a fresh one."""

import json
import os
import shutil
import sys
from pathlib import Path
from unittest import mock

import pytest

import iotledger as il
from fake_sweep import digests
from iotledger import cli
from iotledger._runs import output_cache
from iotledger._wording import report

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("one_fork_server")]

SCENARIO = """
name: repeated
network: { fidelity: message }
traffic: { duration: 3s, publishers: { count: 1, times: times.csv } }
devices: { duration: 3s, meter: { program: "repeated_meter:meter" } }
sweep: { network.link.delay: [5ms, 50ms] }
"""
METER = """
async def meter(node):
    import repeated_size

    await node.publish("meter", "x" * repeated_size.SIZE, qos=1)
"""
RUN = "out/0001-delay=5ms/run1"


@pytest.fixture
def build(tmp_path, monkeypatch):
    """Counts the evaluations, in a folder with the scenario and a stand-in for the program."""
    monkeypatch.chdir(tmp_path)
    for name, text in (
        ("study.yaml", SCENARIO),
        ("times.csv", "1\n2\n"),
        ("repeated_meter.py", METER),
        ("repeated_size.py", "SIZE = 100"),
        ("package/answer.py", "1"),
        ("profiles/accuracy.yaml", "1"),
    ):
        Path(name).parent.mkdir(exist_ok=True)
        Path(name).write_text(text, encoding="utf-8")
    monkeypatch.setattr(output_cache, "PACKAGE", tmp_path / "package")
    monkeypatch.setattr(output_cache, "PROFILES", tmp_path / "profiles")
    monkeypatch.setattr(report, "build", mock.Mock(wraps=report.build))
    return report.build


@pytest.fixture
def run(build, capfd):
    """Returns the command's exit code, and its output without the folder and the time."""

    def call(*options, out="out"):
        code = cli.main(["run", "study.yaml", "--jobs", "1", "--out", out, *options])
        return code, capfd.readouterr().out.partition("results: ")[0]

    return call


def edit(name, old, new):
    """Edit a file, and set its modification time back."""
    status, content = os.stat(name), Path(name).read_bytes()
    assert old.encode() in content
    Path(name).write_bytes(content.replace(old.encode(), new.encode()))
    os.utime(name, ns=(status.st_atime_ns, status.st_mtime_ns))


@pytest.mark.parametrize(
    "options, code",
    [
        (["--all"], 0),
        (["--json", "--require", "p95 latency < 50ms"], 1),
        (["--precision", "5%", "--budget", "1ms"], 0),
    ],
)
def test_a_repeated_command_prints_the_same_without_evaluating(run, build, options, code):
    first, files = run(*options), digests("out")

    assert run(*options) == first and first[0] == code
    assert build.call_count == 1 and digests("out") == files


@pytest.mark.parametrize(
    "options", [["--all"], ["--require", "p95 latency < 50ms"], ["--best", "lowest p95 latency"]]
)
def test_other_options_give_the_output_of_a_fresh_sweep(run, options):
    assert run() != run(*options) == run(*options, out="fresh")


@pytest.mark.parametrize(
    "name, old, new",
    [
        ("study.yaml", "name: repeated", "require: p95 latency < 1ms"),
        ("repeated_meter.py", "qos=1", "qos=2"),
        ("repeated_size.py", "100", "9000"),  # only the runs import it
        ("times.csv", "1", "0"),
    ],
)
def test_edited_inputs_give_the_result_of_a_fresh_sweep(run, name, old, new):
    run("--replace")
    before = digests("out")

    edit(name, old, new)

    assert run("--replace") == run(out="fresh")
    assert before != digests("out") == digests("fresh")


def test_a_damaged_result_or_another_program_is_evaluated_again(run, build):
    first, files = run(), digests("out")
    for change, *arguments in (
        (os.remove, "out/report.html"),
        (shutil.rmtree, RUN),
        (shutil.rmtree, "out/inputs"),
        (edit, "out/summary.csv", "1", "2"),
        (edit, f"{RUN}/telemetry.csv", "ok", "no"),
        (edit, "out/0001-delay=5ms/scenario.yaml", "5ms", "6ms"),
        (edit, "out/manifest.json", 'exit_code\\": 0', 'exit_code\\": 1'),
        (edit, "out/manifest.json", '"json"', '"none"'),
        (edit, "package/answer.py", "1", "2"),
        (edit, "profiles/accuracy.yaml", "1", "2"),
    ):
        build.reset_mock()
        change(*arguments)

        assert (run(), digests("out"), build.call_count) == (first, files, 1), arguments


def test_a_full_standard_output_is_not_blamed_on_the_result(build, capfd, monkeypatch):
    for _ in range(2):
        with open("/dev/full", "w", encoding="utf-8") as full, monkeypatch.context() as patch:
            patch.setattr(sys, "stdout", full)
            assert cli.main(["run", "study.yaml", "--jobs", "1", "--out", "out"]) == 1

        assert capfd.readouterr().err.endswith("iot-ledger: No space left on device\n")
    assert build.call_count == 1


def test_tables_follow_the_width_of_the_terminal(run, monkeypatch):
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setenv("COLUMNS", "200")
    wide = run("--all")

    monkeypatch.setenv("COLUMNS", "60")

    assert run("--all") != wide and "\x1b[1m" in wide[1]


def test_advice_is_added_once_the_environment_allows_it(run, monkeypatch):
    options = ["--json", "--require", "p95 latency < 50ms"]
    assert not json.loads(run(*options)[1])["advice"]

    monkeypatch.delenv("IOT_LEDGER_NO_ADVICE")

    assert json.loads(run(*options)[1])["advice"]


def test_a_repeated_call_in_python_is_not_evaluated_again(build):
    first = il.sweep("study.yaml", out="out").summary

    assert il.sweep("study.yaml", out="out").summary.equals(first) and build.call_count == 1
