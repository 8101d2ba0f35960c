# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A sweep that is extended keeps its runs, and ends with the files of a fresh one."""

import shutil

import pytest

import iotledger as il
from fake_sweep import digests
from iotledger._runs import sweeps
from iotledger._store import growth

pytestmark = pytest.mark.long

DELAY = "network.link.delay"
SCENARIO = {
    "name": "growing",
    "answer": ["mean latency"],
    "network": {"fidelity": "message", "links": [{"nodes": "publisher*", "rate": "100kbps"}]},
    "traffic": {
        "duration": "5s",
        "publishers": {"interval": "250ms", "arrivals": "poisson", "payload": "1KB"},
    },
}
FIRST = {DELAY: ["5ms", "9ms"]}
LONGER = {DELAY: ["1ms", "5ms", "9ms"]}


def sweep(out, axes, **keys):
    return il.sweep({**SCENARIO, **keys, "sweep": axes}, out=out)


def identify_runs(folder):
    """Return what tells a run from its repetition, wherever it is moved or linked."""
    paths = folder.glob("**/run*/manifest.json")
    return {(path.stat().st_ino, path.stat().st_mtime_ns) for path in paths}


@pytest.mark.parametrize(
    "axes, added",
    [
        (LONGER, 1),
        ({DELAY: ["9ms", "7ms", "5ms"]}, 1),
        ({**FIRST, "repetitions": 2}, 2),
        ({**FIRST, "traffic.duration": ["3s", "5s"]}, 2),
    ],
)
def test_only_the_missing_runs_are_simulated(tmp_path, axes, added):
    out = tmp_path / "out"
    sweep(out, FIRST)
    before = identify_runs(out)

    sweep(out, axes)

    assert before <= identify_runs(out) and len(identify_runs(out)) == len(before) + added
    sweep(tmp_path / "fresh", axes)
    assert digests(out) == digests(tmp_path / "fresh")


def test_the_merged_rows_of_a_deleted_point_are_not_given_up(quick, tmp_path):
    sweep(tmp_path, FIRST)
    shutil.rmtree(tmp_path / "0002-delay=9ms")

    with pytest.raises(FileExistsError, match="another scenario"):
        sweep(tmp_path, {DELAY: ["5ms", "7ms"]})


@pytest.mark.parametrize(
    "module, step", [(growth, "rename"), (sweeps, "prepare"), (sweeps, "make_runs")]
)
def test_an_interrupted_extension_loses_no_run(quick, tmp_path, monkeypatch, module, step):
    def interrupt(*_):
        raise KeyboardInterrupt

    out = tmp_path / "out"
    sweep(out, FIRST)
    before = identify_runs(out)
    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(module, step, interrupt)
        sweep(out, LONGER)

    sweep(out, LONGER)

    assert before < identify_runs(out)
    sweep(tmp_path / "fresh", LONGER)
    assert digests(out) == digests(tmp_path / "fresh")


def test_a_study_with_precision_keeps_the_runs_of_its_stages(tmp_path):
    study = {"precision": "1%", "budget": "2.4s"}
    sweep(tmp_path / "out", {DELAY: ["5ms"]}, **study)
    before = identify_runs(tmp_path / "out")

    grown = sweep(tmp_path / "out", {DELAY: ["1ms", "5ms"]}, **study)

    fresh = sweep(tmp_path / "fresh", {DELAY: ["1ms", "5ms"]}, **study)
    assert len(list((tmp_path / "out" / "stages").glob("0002-*"))) > 1
    assert before < identify_runs(tmp_path / "out")
    assert len(identify_runs(tmp_path / "out")) == len(identify_runs(tmp_path / "fresh"))
    assert grown.summary.equals(fresh.summary) and grown.telemetry.equals(fresh.telemetry)


def test_a_swept_file_can_be_put_first(tmp_path):
    paths = [tmp_path / "first.csv", tmp_path / "second.csv"]
    paths[0].write_text("0.5\n1\n", encoding="utf-8")
    paths[1].write_text("1\n2\n", encoding="utf-8")

    def sweep_files(out, files):
        axes = {"traffic.publishers[0].times": list(map(str, files))}
        return sweep(tmp_path / out, axes, traffic={"duration": "3s", "publishers": [{"count": 1}]})

    sweep_files("out", paths[1:])
    before = identify_runs(tmp_path / "out")

    assert sweep_files("out", paths).telemetry.equals(sweep_files("fresh", paths).telemetry)
    assert before < identify_runs(tmp_path / "out")
