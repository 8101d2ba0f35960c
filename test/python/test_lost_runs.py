# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finished runs are kept where they fit, and none goes without a warning before."""

import contextlib
import errno
import json
import os
import shutil
import tarfile
import warnings
from pathlib import Path

import pytest
import yaml

import iotledger as il
from in_process import call
from iotledger._runs import sweeps, workers
from iotledger._store import manifest
from test_flat_keys import AUTHENTICATION, DELAY, TELEMETRY

pytestmark = pytest.mark.usefixtures("one_fork_server")

RELEASED = Path(__file__).resolve().parents[1] / "released"
TWO = {DELAY: ["1ms", "2ms"]}
OTHER = {**TELEMETRY, "seed": 2}
STUDY = {"precision": "1%", "budget": "1ms"}
FAILING = {**TELEMETRY, DELAY: "20ms", "require": "mean latency < 15ms"}


def identify_runs(folder):
    """Return what tells a run from its repetition, wherever it is moved or linked."""
    facts = [json.loads(path.read_bytes()) for path in folder.rglob(manifest.NAME)]
    return {(run["digest"], run["wallSeconds"]) for run in facts if "points" not in run}


@contextlib.contextmanager
def announcing(folder, *reasons):
    """Check that the warnings count the runs that go, and come while these are still there."""
    before, said = identify_runs(folder), []

    def note(message, *_):
        if " finished run" in str(message):
            said.append((str(message).partition(": ")[2], identify_runs(folder)))

    with warnings.catch_warnings():
        warnings.simplefilter("always")
        warnings.showwarning = note
        yield
    lost = before - identify_runs(folder)
    assert len(said) == len(reasons), [line for line, _ in said]
    announced = 0
    for (line, present), reason in zip(said, reasons):
        assert reason in line and len(lost - present) <= announced
        announced += int(line.split()[0])
    assert announced == len(lost)


@pytest.fixture
def former(tmp_path):
    """Sweeps of release 1.1.0, whose default broker was another one."""
    with tarfile.open(RELEASED / "700f59d2" / "stored.tar.xz") as archive:
        archive.extractall(tmp_path)
    return tmp_path


def sweep_former(folder, axes, **options):
    return il.sweep(folder / "half-done.yaml", axes, out=folder / "half-done", **options)


@pytest.mark.long
@pytest.mark.parametrize("replace", [False, True])
@pytest.mark.parametrize(
    "axes",
    [
        {DELAY: ["1ms", "20ms", "50ms"]},
        {DELAY: ["20ms", "50000us", "1000us"]},
        {"traffic.publishers.count": [1, 2], DELAY: ["1ms", "50ms"]},
        {"mqtt.qos": [0, 1], DELAY: ["1ms", "50ms"]},
    ],
)
def test_with_keep_a_former_sweep_grows_with_its_own_defaults(former, quick, axes, replace):
    out = former / "half-done"
    with pytest.raises(FileExistsError, match="--keep"):
        sweep_former(former, axes)

    for _ in range(2):
        with announcing(out), pytest.warns(UserWarning, match="original defaults.*2.0.11 there"):
            before = identify_runs(out)
            result = sweep_former(former, axes, keep=True, replace=replace)
        assert len(before) >= 2 and before <= identify_runs(out)

    runs = [manifest.load(path.parent) for path in out.glob("*/run*/manifest.json")]
    assert len(runs) == len(result.telemetry.groupby(["point", "run"])) >= 6
    assert {run["scenario"]["mqtt"].get("mosquitto", "2.0.11") for run in runs} == {"2.0.11"}


@pytest.mark.long
def test_with_keep_another_scenario_gets_the_defaults_of_today(former, quick):
    with announcing(former / "half-done", "2 finished runs of another scenario are deleted"):
        result = sweep_former(former, {DELAY: ["7ms"]}, keep=True, replace=True)

    assert result.manifest["scenario"]["mqtt"]["mosquitto"] != "2.0.11"


@pytest.mark.long
def test_without_keep_the_changed_default_is_named(former, quick):
    with announcing(former / "half-done", "mqtt.mosquitto: 2.0.11 there"):
        sweep_former(former, {DELAY: ["1ms", "20ms", "50ms"]}, replace=True)


@pytest.mark.long
def test_with_keep_a_former_study_with_precision_gets_further_points(former, quick):
    out = former / "precision"
    scenario = il.Scenario.load(former / "queue.yaml", {"budget": "1.7s"})

    with announcing(out):
        il.sweep(scenario, {"seed": [2, 1]}, out=out, precision="1%", keep=True)


@pytest.mark.long
@pytest.mark.parametrize("study", [{}, STUDY])
@pytest.mark.parametrize(
    "scenario, options, reason",
    [
        (OTHER, {"axes": TWO}, "of another scenario are deleted (seed: 1 there, 2 here"),
        (TELEMETRY, {"axes": {DELAY: ["2ms"]}}, "of another scenario are deleted (sweep."),
        (TELEMETRY, {"axes": TWO, "pcap": True}, "without the requested traces"),
    ],
)
def test_a_sweep_says_which_runs_go(tmp_path, quick, study, scenario, options, reason):
    level = {"network": {"fidelity": "packet"}, **study}
    il.sweep({**TELEMETRY, **level}, TWO, repetitions=2, out=tmp_path)

    with announcing(tmp_path, reason):
        il.sweep({**scenario, **level}, repetitions=2, out=tmp_path, replace=True, **options)


@pytest.mark.long
def test_surplus_repetitions_and_single_runs_are_counted(tmp_path, quick):
    il.sweep(TELEMETRY, TWO, repetitions=3, out=tmp_path)

    with announcing(tmp_path):
        il.sweep(TELEMETRY, TWO, repetitions=3, out=tmp_path, replace=True)
    with announcing(tmp_path, "4 finished runs beyond the scenario's repetitions"):
        il.sweep(TELEMETRY, TWO, out=tmp_path, replace=True)
    with announcing(tmp_path, "2 finished runs of another scenario"):
        il.run(TELEMETRY, out=tmp_path, replace=True)
    with announcing(tmp_path, "1 finished run is replaced"):
        with il.Simulation(TELEMETRY, out=tmp_path) as simulation:
            simulation.crash("broker", "1s")
            simulation.finish()
    with announcing(tmp_path, "1 finished run of another scenario"):
        il.sweep(TELEMETRY, TWO, out=tmp_path, replace=True)


def test_an_exact_repetition_of_a_run_is_no_loss(tmp_path):
    il.run(TELEMETRY, out=tmp_path)

    with warnings.catch_warnings():
        warnings.simplefilter("error")
        il.run(TELEMETRY, out=tmp_path)
        with pytest.raises(UserWarning, match=r"1 finished run .* \(seed: 1 there, 2 here\)"):
            il.run(OTHER, out=tmp_path, replace=True)

    assert il.Result(tmp_path).manifest["seed"] == 1


@pytest.mark.long
def test_an_edited_program_is_the_reason(tmp_path, quick):
    def sweep(value):
        program = tmp_path / "lost_meter.py"
        program.write_text(f"async def meter(node):\n    node.record(value={value})\n")
        scenario = {"devices": {"duration": "1s", "meter": {"program": f"{program}:meter"}}}
        il.sweep(scenario, TWO, out=tmp_path / "out")

    sweep(1)
    with announcing(tmp_path / "out", "2 finished runs are repeated, because the scenario's code"):
        sweep(22)


@pytest.mark.long
def test_further_runs_are_counted_too(tmp_path):
    def study(scenario):
        il.sensitivity(scenario, vary=DELAY, repetitions=1, out=tmp_path / "study")

    def search(scenario):
        il.find(scenario, DELAY, "mean latency < 9ms", tries=1, out=tmp_path / "search")

    study(TELEMETRY)
    with announcing(tmp_path / "study", "1 finished run of another", "2 finished runs of another"):
        study(OTHER)
    search(TELEMETRY)
    with pytest.warns(UserWarning, match=r"of another scenario .* \(seed: 1 there, 2 here\)"):
        search(OTHER)
    il.sweep(FAILING, out=tmp_path / "advised", advice=True)
    with announcing(tmp_path / "advised", "of another scenario", "of earlier advice"):
        il.sweep(TELEMETRY, out=tmp_path / "advised", replace=True)


@pytest.mark.long
@pytest.mark.parametrize("key", ["crypto.operations.puf", "hosts.sensor.operations.puf"])
def test_a_respelled_cost_keeps_its_runs(tmp_path, quick, key):
    il.sweep(AUTHENTICATION, {key: ["1ms", "2ms"]}, out=tmp_path)
    before = identify_runs(tmp_path)

    il.sweep(AUTHENTICATION, {key: ["1000us", "0.002s"]}, out=tmp_path)

    assert identify_runs(tmp_path) == before


def with_step(**fields):
    steps = [{"from": "sensor", "to": "server", **fields}]
    section = {"parties": {"sensor": 1, "server": 1}, "duration": "2s", "schemes": {"a": steps}}
    return {"network": {"fidelity": "message"}, "authentication": section}


@pytest.mark.parametrize("size, bits", [("64 bytes", 512), ("8192bit", 8192), ("163 bits", 163)])
def test_a_step_is_stored_in_one_spelling(size, bits):
    one = il.Scenario.of(with_step(size=size, time="0.002 sec", compute="1000us"))
    other = il.Scenario.of(with_step(size=f"{bits / 1000}kbit", time="2ms", compute="0.001s"))
    larger = il.Scenario.of(with_step(size=f"{bits + 1}bit", time="2ms", compute="1ms"))

    assert one.to_yaml() == other.to_yaml() != larger.to_yaml()


def backdate(folder, replacements=()):
    """Make a result look like one of release 1.2.0, with other texts in its stored scenarios."""
    for path in [*folder.rglob("scenario.yaml"), *folder.rglob(manifest.NAME)]:
        text = path.read_text(encoding="utf-8")
        for old, new in replacements:
            text = text.replace(old, new)
        if path.name == manifest.NAME:
            facts = {**json.loads(text), "versions": {"iot-ledger": "1.2.0"}, "digest": "older"}
            text = json.dumps(facts)
        path.write_text(text, encoding="utf-8")


@pytest.mark.long
def test_a_respelled_step_keeps_its_runs(tmp_path, quick):
    il.sweep(with_step(size="64B", time="2ms"), TWO, out=tmp_path)
    before = identify_runs(tmp_path)

    il.sweep(with_step(size="512bit", time="0.002 sec"), TWO, out=tmp_path)
    assert identify_runs(tmp_path) == before

    backdate(tmp_path, [("64B", "512bit")])
    with announcing(tmp_path):
        longer = {DELAY: ["1ms", "2ms", "3ms"]}
        il.sweep(with_step(size="64 bytes", time="2ms"), longer, out=tmp_path, keep=True)


@pytest.mark.long
@pytest.mark.parametrize("study, runs", [({}, 1), (STUDY, 2)])
def test_keep_says_once_that_it_mixes_releases(tmp_path, quick, study, runs):
    def list_said(axes):
        with warnings.catch_warnings(record=True) as caught:
            warnings.simplefilter("always")
            il.sweep({**TELEMETRY, **study}, axes, repetitions=runs, out=tmp_path, keep=True)
        return [str(one.message) for one in caught if "CHANGELOG.md" in str(one.message)]

    assert not list_said(TWO)
    backdate(tmp_path)
    kept = len(list(tmp_path.glob("*/run*/manifest.json")))
    assert not list_said(TWO)
    (line,) = list_said({DELAY: ["1ms", "2ms", "3ms"]})

    assert f"adds {kept // 2} run" in line
    assert f"of release {il.__version__} to {kept} runs of release 1.2.0" in line


@pytest.mark.long
def test_a_key_that_is_no_longer_swept_is_the_reason(tmp_path, quick):
    il.sweep(TELEMETRY, {DELAY: ["1ms", "5ms"]}, out=tmp_path)

    with announcing(tmp_path, f"are deleted ({DELAY} is no longer swept)"):
        il.sweep({**TELEMETRY, DELAY: "2ms"}, out=tmp_path, replace=True)


def run_failing(folder):
    (folder / "failing.yaml").write_text(yaml.safe_dump(FAILING), encoding="utf-8")
    printed, said, code = call("run", "failing.yaml", "--out", "out", "--json", cwd=folder)
    assert code == 1
    return json.loads(printed)["advice"], said


def fail_further_runs(patch, error):
    def run(task):
        if "advice" in Path(task.folder).parts[-4:]:
            return workers.Outcome(task, 0.0, error)
        return workers.run_in_process(task)

    patch.setattr(sweeps, "run_in_process", run)


FULL_DISK = f"exit code 1: telemetry.csv: cannot write: {os.strerror(errno.ENOSPC)}"


@pytest.mark.long
@pytest.mark.parametrize("error", [FULL_DISK, "ended by SIGKILL"])
def test_a_failure_of_the_machine_is_not_the_outcome_of_the_advice(
    tmp_path, advice, monkeypatch, error
):
    with monkeypatch.context() as patch:
        fail_further_runs(patch, error)
        given, said = run_failing(tmp_path)

    assert given is None and not (tmp_path / "out" / "advice.json").exists()
    assert f"the advice is missing: a further run failed ({error}); repeat the command" in said
    given, said = run_failing(tmp_path)
    assert given["key"] == DELAY and given["experiments"][0]["passed"] and "warning" not in said


@pytest.mark.long
def test_a_failure_of_the_scenario_is_an_outcome(tmp_path, advice, monkeypatch):
    fail_further_runs(monkeypatch, "exit code 1: the rounds never ended")

    assert "never ended" in run_failing(tmp_path)[0]["experiments"][0]["error"]


@pytest.mark.long
def test_a_full_disk_that_an_earlier_release_stored_is_tried_again(tmp_path, advice):
    given, _ = run_failing(tmp_path)
    out = tmp_path / "out"
    failed = {**given["experiments"][0], "value": None, "helps": False, "error": FULL_DISK}
    (out / "advice.json").write_text(json.dumps({**given, "key": None, "experiments": [failed]}))
    facts = manifest.load(out)
    manifest.write(out, facts, facts["files"])
    shutil.rmtree(out / "advice")

    assert il.Result(out).answer.advice is None
    assert run_failing(tmp_path)[0] == given


def test_a_killed_command_is_to_be_repeated(tmp_path, quick):
    il.sweep(TELEMETRY, out=tmp_path)
    (tmp_path / manifest.NAME).unlink()  # it is written last

    with pytest.raises(FileNotFoundError, match="interrupted: repeat the command") as raised:
        il.Result(tmp_path)

    assert "RunScenario" not in str(raised.value)
