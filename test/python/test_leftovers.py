# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What stays, and what does not, after a full disk, an interrupt or a repeated run."""

import errno
import json
import os
import resource
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path
from types import SimpleNamespace

import pytest

import iotledger as il
from iotledger._base import files
from iotledger._commands import calibrate_fabric

ROOT = Path(__file__).resolve().parents[2]
SMALL = """\
name: small
network: { fidelity: message }
traffic: { duration: 10s, publishers: { count: 2, interval: 1s } }
"""
CALIPER = """\
network: { fidelity: message }
fabric: { organizations: 1, orderers: 1, BatchTimeout: 100ms }
workload:
  workspace: bench
  rounds:
    - label: a
      module: idle.js
      txNumber: 1
      rateControl: { type: fixed-rate, opts: { tps: 5 } }
"""
MODULE = """\
module.exports.createWorkloadModule = () => ({
    async initializeWorkloadModule(index, workers, round, settings, adapter) {
        require('hel' + 'per');
        this.adapter = adapter;
        while (require('fs').existsSync('sta' + 'll')) {}
    },
    submitTransaction() {
        return this.adapter.sendRequests({
            contractId: 'asset-transfer-basic', contractFunction: 'GetAllAssets', readOnly: true,
        });
    },
    async cleanupWorkloadModule() {},
});
"""
NEEDS_NODE = pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("small.yaml").write_text(SMALL)


def on_full_disk(*arguments, room=0):
    """Runs a command that can write no file of more than `room` bytes."""
    return subprocess.run(
        [sys.executable, "-B", "-m", "iotledger", *arguments],
        preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (room, room)),
        capture_output=True,
        text=True,
        check=False,
    )


def contents(folder):
    return {path: path.read_bytes() for path in Path(folder).rglob("*") if path.is_file()}


@pytest.mark.parametrize("arguments", [["new"], ["a/b/new", "--from", "caliper"]])
def test_init_on_a_full_disk_leaves_nothing_and_names_the_file(arguments):
    done = on_full_disk("init", *arguments)

    assert done.returncode == 1 and "new.yaml: File too large" in done.stderr
    assert os.listdir() == ["small.yaml"]


def test_a_finished_result_outlasts_its_command_on_a_full_disk():
    il.sweep("small.yaml", out="out", jobs=1)
    before = contents("out")

    done = on_full_disk("run", "small.yaml", "--out", "out", room=100)

    assert done.returncode == 1 and "File too large" in done.stderr
    assert contents("out") == before


def test_the_baseline_of_a_study_outlasts_a_larger_study_on_a_full_disk():
    il.sensitivity("small.yaml", vary=["link.delay"], out="S", jobs=1)
    before = contents("S/baseline")

    arguments = ["small.yaml", "--vary", "link.delay", "--vary", "payload", "--out", "S"]
    done = on_full_disk("sensitivity", *arguments, room=100)

    assert done.returncode == 1 and "File too large" in done.stderr
    assert contents("S/baseline") == before


def test_a_file_that_cannot_be_written_is_named_and_keeps_its_contents():
    Path("p.yaml").write_text("old")

    with pytest.raises(OSError) as caught, files.replacing(Path("p.yaml")) as draft:
        draft.symlink_to("/dev/full")
        draft.write_text("new")

    assert (caught.value.filename, caught.value.strerror) == ("p.yaml", "No space left on device")
    assert sorted(os.listdir()) == ["p.yaml", "small.yaml"] and Path("p.yaml").read_text() == "old"


def test_calibrate_names_the_profile_that_it_cannot_write(monkeypatch):
    def fill(path, _content):
        path.touch()
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(Path, "write_bytes", fill)
    calibration = SimpleNamespace(to_profile=lambda *_: "new")

    with pytest.raises(OSError) as caught:
        calibrate_fabric._write(calibration, Path("p.yaml"), "")

    assert caught.value.filename == "p.yaml" and os.listdir() == ["small.yaml"]


def write_workspace():
    Path("study/bench/node_modules").mkdir(parents=True)
    Path("study/bench/node_modules/helper.js").write_text("")
    Path("study/bench/idle.js").write_text(MODULE)
    Path("study/caliper.yaml").write_text(CALIPER)


@NEEDS_NODE
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
def test_an_interrupted_run_leaves_no_copy_of_its_workspace(tmp_path, number):
    write_workspace()
    Path("study/bench/stall").touch()
    temporary = tmp_path / "temporary"
    temporary.mkdir()
    command = [sys.executable, "-m", "iotledger", "run", "study/caliper.yaml"]
    with subprocess.Popen(command, env={**os.environ, "TMPDIR": str(temporary)}) as process:
        while process.poll() is None and not any(temporary.rglob("idle.js")):
            time.sleep(0.05)
        assert process.poll() is None
        process.send_signal(number)

    assert list(temporary.iterdir()) == []


@NEEDS_NODE
def test_the_copy_of_a_workspace_finds_its_original_in_a_moved_study(tmp_path):
    write_workspace()
    il.sweep("study/caliper.yaml", out="study/sweep", jobs=1)
    il.run("study/caliper.yaml", out="study/single")
    Path("study").rename("moved")

    again = il.sweep("moved/sweep/scenario.yaml", out="again", jobs=1)  # it needs node_modules

    assert again.caliper["Succ"].sum() == 1
    notes = list(tmp_path.rglob(".origin.json"))
    assert len(notes) == 3
    for note in notes:
        origin = json.loads(note.read_text())["origin"]
        assert not os.path.isabs(origin) and (note.parent / origin).samefile("moved/bench")


def test_traces_stay_as_long_as_their_run():
    def sweep(*delays, **settings):
        scenario = il.Scenario.load("small.yaml")
        for key, value in settings.items():
            scenario.set(key, value)
        il.sweep(scenario, {"network.link.delay": delays}, out="out", jobs=1, replace=True)

    def traced():
        return {path.stem for path in Path("out/traces").glob("*.json")}

    sweep("1ms", "2ms")
    first, second = (il.trace("out", point=point).write("out/traces")[0].stem for point in (1, 2))

    sweep("1ms", "2ms")
    assert traced() == {first, second}
    sweep("1ms", "2ms", "3ms", question="Why?")
    assert traced() == {first, second}
    sweep("1ms")
    assert traced() == {first}
    sweep("1ms", seed=2)
    assert not Path("out/traces").exists()


def test_the_same_single_run_keeps_its_traces():
    il.trace(il.run("small.yaml", out="out")).write("out/traces")

    il.run("small.yaml", out="out")

    assert len(os.listdir("out/traces")) == 3


FILLS_A_DISK = """\
mount -t tmpfs -o size=400k none disk || exit
touch mounted
"$@" 2>said
ls -i disk/s/0001/run*/manifest.json >before
mount -o remount,size=20m disk && "$@" && ls -i disk/s/0001/run*/manifest.json >after
"""


@pytest.mark.long
@pytest.mark.skipif(not shutil.which("unshare"), reason="needs a file system of its own")
def test_a_sweep_names_a_full_disk_and_resumes():
    Path("disk").mkdir()
    Path("sweep.yaml").write_text(
        "network: { fidelity: message }\ncrypto: { execution: modelled }\n"
        "keyVerification:\n"
        "  { devices: 5, payload: 1KB, registration: provisioned, duration: 10s, rate: 50 }\n"
        "sweep: { repetitions: 4 }\n"
    )
    run = [sys.executable, "-m", "iotledger", "run", "sweep.yaml", "--jobs=1", "--out=disk/s"]

    subprocess.run(["unshare", "-rm", "sh", "-c", FILLS_A_DISK, "-", *run], check=False)

    if not Path("mounted").exists():
        pytest.skip("cannot mount a file system")
    said, before, after = (Path(n).read_text().splitlines() for n in ("said", "before", "after"))
    failures = [line for line in said if line.startswith("failed: ")]
    assert before and failures and len(before) + len(failures) == len(after) == 4
    assert set(map(str.strip, before)) < set(map(str.strip, after))  # ls aligns the inodes
    for line in failures:
        assert "disk/s/0001/run" in line and line.endswith("No space left on device")
