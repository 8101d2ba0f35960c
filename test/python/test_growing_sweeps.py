# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A sweep that is extended keeps its runs, and ends with the files of a fresh one."""

import contextlib
import itertools
import os
import shutil
import signal

import pytest

import iotledger as il
from fake_sweep import digests
from iotledger._results import merge
from iotledger._runs import sweeps
from iotledger._store import growth

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("one_fork_server")]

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
STUDY = {"precision": "1%", "budget": "2.4s"}
CRASH = [{"type": "crash", "node": "broker", "at": "1s", "duration": "1s"}]
METER = """
async def meter(node):
    while True:
        await node.sleep("1s")
        await node.publish("meter", node.number, qos=1)
"""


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
        ({"faults": [CRASH, []], **FIRST}, 2),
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


def test_the_merged_rows_of_deleted_runs_are_not_given_up(quick, tmp_path):
    sweep(tmp_path, FIRST)
    before = read_tables(tmp_path)
    shutil.rmtree(tmp_path / "0002-delay=9ms" / "run1")

    with pytest.raises(FileExistsError, match="another scenario"):
        sweep(tmp_path, LONGER)

    assert read_tables(tmp_path) == before


@pytest.mark.filterwarnings("ignore")
@pytest.mark.parametrize("study", [{}, {"precision": "1%", "budget": "1ms"}])
def test_a_warning_that_no_longer_applies_is_gone(quick, tmp_path, study):
    def list_warned_keys(levels):
        axes = {"traffic.publishers.qos": levels}
        sweep(tmp_path, axes, mqtt={"maxInflightMessages": 5}, **study)
        merge.rebuild(tmp_path)
        return [warning.key for warning in il.Result(tmp_path).diagnostics]

    assert "mqtt.maxInflightMessages" in list_warned_keys([0])
    assert "mqtt.maxInflightMessages" not in list_warned_keys([0, 1])


@pytest.fixture(autouse=True)
def handled_ctrl_c():
    """A shell has its background jobs ignore the signal."""
    previous = signal.signal(signal.SIGINT, signal.default_int_handler)
    yield
    signal.signal(signal.SIGINT, previous)


def press_ctrl_c_after(patch, module, names, count=1):
    """Have the signal arrive when some functions have returned so often."""
    calls = itertools.count(1)

    def wrap(function):
        def call(*arguments, **options):
            result = function(*arguments, **options)
            if next(calls) == count:
                signal.raise_signal(signal.SIGINT)
            return result

        return call

    for name in names:
        patch.setattr(module, name, wrap(getattr(module, name)))


def read_runs(folder):
    """Return the runs' manifests, whose wall-clock times tell a run from its repetition."""
    return {path.read_bytes() for path in folder.glob("**/run*/manifest.json")}


def read_tables(folder):
    return {path.name: path.read_bytes() for path in folder.glob("*.csv")}


@pytest.fixture
def devices(tmp_path):
    (tmp_path / "growing_meter.py").write_text(METER, encoding="utf-8")
    return {"duration": "5s", "meter": {"program": f"{tmp_path}/growing_meter.py:meter"}}


@pytest.mark.parametrize("study, stride", [({}, 1), ({"precision": "1%", "budget": "1ms"}, 7)])
def test_ctrl_c_after_a_change_of_the_folder_loses_no_run(
    quick, tmp_path, monkeypatch, devices, study, stride
):
    keys = {"devices": devices, "faults": CRASH, **study}
    longer = {DELAY: ["1ms", "5ms"]}
    sweep(tmp_path / "first", {DELAY: ["5ms"]}, **keys)
    sweep(tmp_path / "fresh", longer, **keys)
    for count in itertools.count(1, stride):
        out = shutil.copytree(tmp_path / "first", tmp_path / str(count))
        with monkeypatch.context() as patch, contextlib.suppress(KeyboardInterrupt):
            press_ctrl_c_after(patch, os, ["rename", "replace", "unlink", "mkdir", "link"], count)
            sweep(out, longer, **keys)
            break
        finished = read_runs(tmp_path / "first") | read_runs(out)

        sweep(out, longer, **keys)

        assert finished <= read_runs(out), count
        assert digests(out) == digests(tmp_path / "fresh"), count
    assert count > 20


def test_the_report_of_an_interrupted_extension_has_the_right_values(quick, tmp_path, monkeypatch):
    sweep(tmp_path, FIRST)
    before = read_tables(tmp_path)
    press_ctrl_c_after(monkeypatch, growth, ["rename"])
    with pytest.raises(KeyboardInterrupt):
        sweep(tmp_path, LONGER)

    merge.rebuild(tmp_path)

    assert read_tables(tmp_path / "unfinished") == before


@pytest.mark.parametrize("mistake", [LONGER, {**FIRST, "repetitions": 100}])
def test_an_extension_without_finished_runs_can_be_taken_back(
    quick, tmp_path, monkeypatch, mistake
):
    sweep(tmp_path, FIRST)
    before = digests(tmp_path), identify_runs(tmp_path)
    press_ctrl_c_after(monkeypatch, sweeps, ["lay_out"])
    with pytest.raises(KeyboardInterrupt):
        sweep(tmp_path, mistake)

    sweep(tmp_path, FIRST)

    assert (digests(tmp_path), identify_runs(tmp_path)) == before


def test_a_folder_in_the_place_of_a_point_costs_no_run_and_no_file(quick, tmp_path):
    sweep(tmp_path, FIRST)
    before = identify_runs(tmp_path)
    (tmp_path / "0002-delay=5ms").mkdir()
    (tmp_path / "0002-delay=5ms" / "notes.txt").touch()

    sweep(tmp_path, LONGER)

    assert before < identify_runs(tmp_path) and any(tmp_path.glob("*/notes.txt"))


def test_a_sweep_with_a_program_of_the_script_keeps_its_runs(quick, tmp_path):
    async def meter(node):
        await node.publish("meter", node.number, qos=1)

    scenario = {**SCENARIO, "devices": {"duration": "5s", "meter": {"program": meter}}}
    il.sweep(scenario, FIRST, out=tmp_path / "out")
    before = identify_runs(tmp_path / "out")

    for name in ("out", "fresh"):
        il.sweep(scenario, LONGER, repetitions=2, out=tmp_path / name)

    assert before < identify_runs(tmp_path / "out")
    assert digests(tmp_path / "out") == digests(tmp_path / "fresh")


@pytest.mark.parametrize("first", [{}, STUDY])
def test_a_study_can_get_precision_values_and_repetitions_at_once(quick, tmp_path, first):
    sweep(tmp_path / "out", {DELAY: ["5ms"]}, **first)
    before = identify_runs(tmp_path / "out")

    for name in ("out", "fresh"):
        sweep(tmp_path / name, {DELAY: ["1ms", "5ms"], "repetitions": 11}, **STUDY)

    assert before < identify_runs(tmp_path / "out")
    assert read_tables(tmp_path / "out") == read_tables(tmp_path / "fresh")


def test_a_study_with_precision_keeps_the_runs_of_its_stages(tmp_path):
    sweep(tmp_path / "out", {DELAY: ["5ms"]}, **STUDY)
    before = identify_runs(tmp_path / "out")

    grown = sweep(tmp_path / "out", {DELAY: ["1ms", "5ms"]}, **STUDY)

    fresh = sweep(tmp_path / "fresh", {DELAY: ["1ms", "5ms"]}, **STUDY)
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
