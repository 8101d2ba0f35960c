# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What iot-ledger-run and RunScenario write is a result, the same as that of `iot-ledger run`."""

import json
import pickle
import shutil
import subprocess
from pathlib import Path

import pytest
from pandas.testing import assert_frame_equal

import iotledger as il
from iotledger import cli

PROGRAM = Path(__file__).resolve().parents[2] / "build" / "bin" / "iot-ledger-run"
SWEEP = """\
name: plant
question: 'Is "0.1 s" enough? \\ ü'
require: p95 latency < 50ms
network: { fidelity: message, link: { jitter: 1ms } }
crypto: { profile: board.yaml }
traffic: { duration: 10s, publishers: { count: 2, interval: 1s } }
include: late.yaml
sweep:
  network.link.delay: [5ms, 80ms]
  mqtt.qos: [1]
  repetitions: 2
"""
LATE_FAULT = "faults: [{ type: crash, node: broker, at: 1h }]"  # a warning, in an included file
ONE_POINT = ("network.link.delay=80ms", "mqtt.qos=1")


def simulate(scenario, out, *arguments):
    subprocess.run([PROGRAM, scenario, f"--out={out}", *arguments], check=True, capture_output=True)
    return out


def contents(folder):
    files = filter(Path.is_file, folder.rglob("*"))
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in files}


def runs_in(result):
    return sorted(set(zip(result.telemetry["point"], result.telemetry["run"])))


@pytest.fixture(scope="module")
def study(tmp_path_factory):
    """A scenario with the results of both programs; to be read only."""
    folder = tmp_path_factory.mktemp("study")
    shutil.copy(PROGRAM.parents[2] / "profiles" / "raspberry-pi-4.yaml", folder / "board.yaml")
    (folder / "late.yaml").write_text(LATE_FAULT, encoding="utf-8")
    (folder / "plant.yaml").write_text(SWEEP, encoding="utf-8")
    simulate(folder / "plant.yaml", folder / "cpp")
    il.sweep(folder / "plant.yaml", out=folder / "python", jobs=1)
    return folder


@pytest.fixture
def out(study, tmp_path):
    """A copy of the C++ program's results."""
    return Path(shutil.copytree(study / "cpp", tmp_path / "cpp"))


def test_a_sweep_has_the_tables_summary_answer_and_trust_of_the_command_run(study):
    before = contents(study / "cpp")

    cpp, python = il.Result(study / "cpp"), il.Result(study / "python")

    tables = [name for name in python.manifest["files"] if name.endswith(".csv")]
    assert {*cpp.manifest["files"], "summary.csv"} == set(tables)
    for name in ("telemetry", "events", "resources", "nodes", "summary"):
        assert_frame_equal(getattr(cpp, name), getattr(python, name))
    copy = f"../{next(iter(python.manifest['origins']))}"  # C++ names the original profile
    said = json.dumps(cpp.answer.to_dict()).replace(str(study / "board.yaml"), copy)
    assert json.loads(said) == json.loads(json.dumps(python.answer.to_dict()))
    assert str(cpp.answer) == str(python.answer) and cpp.answer.trust.costs
    assert cpp.manifest["warnings"] == python.manifest["warnings"] != []
    assert cpp.diagnostics == python.diagnostics
    assert cpp.manifest["diagnostics"] == python.manifest["diagnostics"]
    assert cpp.folder == study / "cpp" and contents(study / "cpp") == before


def test_one_point_and_one_run_are_results(study):
    scenario = il.Scenario.load(study / "plant.yaml")
    point = scenario.at_point({"network.link.delay": "80ms", "mqtt.qos": 1})
    expected = il.run(point, run=2)

    run = il.Result(study / "cpp" / "0002" / "run2")
    repetitions = il.Result(study / "cpp" / "0002")

    assert_frame_equal(run.telemetry, expected.telemetry)
    assert_frame_equal(run.summary, expected.summary)
    assert str(run.answer) == str(expected.answer)
    assert runs_in(repetitions) == [(1, 1), (1, 2)]
    assert_frame_equal(pickle.loads(pickle.dumps(run)).telemetry, expected.telemetry)


def test_report_writes_the_files_of_the_command_run_and_can_be_repeated(study, out, capsys):
    before = contents(out)

    assert cli.main(["report", str(out)]) == cli.main(["report", str(out)]) == 0

    after = contents(out)
    assert f"report:  {out / 'report.html'}\n" in capsys.readouterr().out
    assert {name: after[name] for name in before} == before
    for name in ("telemetry.csv", "summary.csv", "latency.png"):
        assert after[name] == (study / "python" / name).read_bytes()
    listed = json.loads(after["manifest.json"])["files"]
    assert after.keys() - before.keys() == {"manifest.json", *listed}


@pytest.mark.parametrize(
    "place, name", [("", "events.csv"), ("0001", "manifest.json"), ("0001/run1", "summary.csv")]
)
def test_report_loses_no_file_of_the_users(out, place, name):
    folder = out / place
    (folder / name).write_text("mine")
    before = contents(out)

    assert cli.main(["report", str(folder)]) == 0

    assert before.items() <= contents(out).items()
    assert (folder / "iot-ledger-report" / "report.html").is_file()
    assert len(il.Result(folder).telemetry) > 0


def test_a_run_keeps_its_tables_and_ignores_those_of_another_scenario(out):
    folder = Path(shutil.move(out / "0001" / "run2", out / "of RunScenario"))
    (folder / "blocks.csv").write_text("run,block\n1,1\n")
    before = contents(folder)

    assert cli.main(["report", str(folder)]) == 0

    assert before.items() <= contents(folder).items() and (folder / "report.html").is_file()
    with pytest.raises(FileNotFoundError, match="no blocks.csv"):
        il.Result(folder).blocks


def test_an_interrupted_sweep_has_its_finished_runs(out):
    (out / "0002" / "run2").rename(out / "0002" / "run2.part")

    result = il.Result(out)

    assert runs_in(result) == [(1, 1), (1, 2), (2, 1)]
    assert "3 of 4 runs had finished" in str(result.answer)
    for point in ("0001", "0002"):
        shutil.rmtree(out / point)
    with pytest.raises(ValueError, match="finished none of its 4"):
        il.Result(out)


def test_only_the_runs_of_the_last_sweep_count_with_any_first_run(study, out):
    assert cli.main(["report", str(out)]) == 0
    arguments = (*ONE_POINT, "sweep.repetitions=1")

    simulate(study / "plant.yaml", out, *arguments)
    assert runs_in(il.Result(out)) == runs_in(il.Result(out / "0001")) == [(1, 1)]

    simulate(study / "plant.yaml", out, *arguments, "--RngRun=7")
    result = il.Result(out)
    assert runs_in(result) == [(1, 1), (1, 7)]
    assert result.telemetry["latency_s"].min() > 0.07  # the link has 80 ms, with 1 ms of jitter
    assert result.answer.passed == {1: False} and "had finished" not in str(result.answer)
    assert cli.main(["report", str(out)]) == 0
    assert (out / "telemetry.csv").read_text().count("\n") == len(result.telemetry) + 1


def test_a_damaged_table_or_record_is_named(out):
    (out / "0001" / "run1" / "telemetry.csv").write_text("run\n")
    with pytest.raises(ValueError, match=f"^{out}/0001/run1/telemetry.csv: expected the"):
        il.Result(out)

    (out / "0002" / "run1" / "iot-ledger-run.json").write_text("{")
    with pytest.raises(ValueError, match="0002/run1/iot-ledger-run.json: expected a record"):
        il.Result(out)


def test_compare_and_trace_take_them(study, out):
    comparison = il.compare(out, study / "python")
    assert set(comparison.table["ratio"].dropna()) == {1.0}

    assert cli.main(["trace", str(out), "--id", "telemetry:45"]) == 0
    assert_frame_equal(
        il.trace(out, "telemetry:45").spans, il.trace(study / "python", "telemetry:45").spans
    )
    assert cli.main(["report", str(out)]) == 0
    assert len(list((out / "traces").iterdir())) == 3


def test_trace_says_when_it_cannot_repeat_a_run(out):
    path = out / "0001" / "run1" / "iot-ledger-run.json"
    path.write_bytes(path.read_bytes().replace(b"board.yaml", b"gone.yaml"))

    with pytest.raises(ValueError, match="cannot repeat this run of a C[+][+] program.*gone.yaml"):
        il.trace(path.parent)


def test_the_command_run_replaces_them_only_with_the_same_scenario(study, out):
    scenario = il.Scenario.load(study / "plant.yaml")
    with pytest.raises(FileExistsError, match="another scenario"):
        il.sweep(scenario.copy().set("seed", 2), out=out)

    result = il.sweep(scenario, out=out, jobs=1)

    assert "wallSeconds" in result.manifest and len(runs_in(result)) == 4


def test_a_point_of_an_earlier_release_opens_and_its_sweep_says_why_not(study, out):
    newer = {"iot-ledger-run.json", "iot-ledger-sweep.json", "nodes.csv"}
    for path in list(out.rglob("*")):
        if path.name in newer:
            path.unlink()

    point = il.Result(out / "0002")

    assert_frame_equal(point.summary, il.Result(study / "cpp" / "0002").summary)
    assert set(il.Result(out / "0002" / "run2").telemetry["run"]) == {2}
    with pytest.raises(ValueError, match="an earlier release of iot-ledger-run.*0001"):
        il.Result(out)
    shutil.rmtree(out / "0002")
    assert cli.main(["report", str(out)]) == cli.main(["report", str(out)]) == 0
    (out / "0001" / "scenario.yaml").unlink()
    with pytest.raises(FileNotFoundError, match="RunScenario.*earlier release"):
        il.Result(out / "0001" / "run1")


@pytest.mark.parametrize(
    "axis",
    [
        "mqtt.users: [[{ name: ann, password: s3same, nodes: '*' }]]",
        "mqtt.credentials: [[{ nodes: publisher1, user: ann, password: s3same }]]",
    ],
)
def test_the_progress_lines_show_no_password_of_a_sweep(axis, tmp_path):
    scenario = tmp_path / "s.yaml"
    scenario.write_text(
        "traffic: { duration: 1s, publishers: { count: 1 } }\n"
        "mqtt: { users: [{ name: ann, password: s3same, nodes: '*' }] }\n"
        f"sweep: {{ {axis}, mqtt.qos: [1] }}\n"
    )

    run = subprocess.run(
        [PROGRAM, scenario, f"--out={tmp_path / 'out'}"], check=True, capture_output=True, text=True
    )

    assert f"{axis.partition(':')[0]}=(hidden)" in run.stdout and "mqtt.qos=1" in run.stdout
    assert "s3same" not in run.stdout + run.stderr


def test_the_program_says_how_many_runs_it_replaces(tmp_path):
    scenario = tmp_path / "twice.yaml"
    text = "traffic: {duration: 1s, publishers: {count: 1}}\nsweep: {repetitions: 2}\n"
    scenario.write_text(text, encoding="utf-8")
    command = [PROGRAM, scenario, f"--out={tmp_path / 'out'}"]

    first, second = (subprocess.run(command, check=True, capture_output=True) for _ in range(2))

    assert b"replaced" not in first.stderr and b": 2 finished runs are replaced" in second.stderr
