# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The runs of `precision` are kept, refused and replaced like those of any sweep."""

import json
import shutil
import warnings

import pytest

import iotledger as il
from in_process import call
from iotledger._runs import stages

pytestmark = pytest.mark.long

SCENARIO = {
    "name": "s",
    "answer": ["mean latency"],
    "network": {"fidelity": "message", "links": [{"nodes": "publisher*", "rate": "100kbps"}]},
    "traffic": {
        "duration": "5s",
        "publishers": {"interval": "250ms", "arrivals": "poisson", "payload": "1KB"},
    },
}
STUDY = {**SCENARIO, "precision": "1%", "budget": "2.4s"}


def manifests(folder):
    return {path: path.read_text() for path in folder.glob("**/run*/manifest.json")}


def seeds(folder):
    return {json.loads(text)["scenario"]["seed"] for text in manifests(folder).values()}


def interrupt_second_stage(folder, monkeypatch, **options):
    find_need, calls = stages.find_need, []

    def interrupt(*arguments):
        calls.append(arguments)
        if len(calls) == 2:
            raise KeyboardInterrupt
        return find_need(*arguments)

    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(stages, "find_need", interrupt)
        il.sweep({**STUDY, **options}, out=folder, replace=True)


def run(folder, *options):
    (folder / "s.yaml").write_text(json.dumps(SCENARIO))
    _, said, code = call("run", "s.yaml", "--out", "out", *options, cwd=folder)
    return said, code


@pytest.mark.parametrize("has_only_stages", [False, True], ids=["today", "1.1.0"])
@pytest.mark.parametrize("options", [[], ["--precision", "1%", "--budget", "0.2s"]])
def test_only_replace_deletes_an_interrupted_study(tmp_path, monkeypatch, options, has_only_stages):
    out = tmp_path / "out"
    interrupt_second_stage(out, monkeypatch)
    if has_only_stages:
        (out / "scenario.yaml").unlink()
        shutil.rmtree(out / "0001")
    before = manifests(out)

    said, code = run(tmp_path, "--seed", "7", *options)

    assert code == 2 and "has the results of another scenario (seed: 1 there, 7 here)" in said
    assert manifests(out) == before
    assert run(tmp_path, "--seed", "7", "--replace", *options)[1] == 0
    assert seeds(out) == {7}


def test_a_study_that_began_to_replace_another_is_the_one_that_resumes(tmp_path, monkeypatch):
    run(tmp_path)
    interrupt_second_stage(tmp_path / "out", monkeypatch, seed=7)
    before = manifests(tmp_path / "out" / "stages")

    assert run(tmp_path, "--precision", "1%", "--budget", "2.4s")[1] == 2
    assert run(tmp_path, "--precision", "1%", "--budget", "2.4s", "--seed", "7")[1] == 0
    assert before.items() <= manifests(tmp_path / "out").items()
    assert seeds(tmp_path / "out") == {7}


def mark_as_other_build(folder):
    for path, text in manifests(folder).items():
        path.unlink()  # it may be a hard link
        path.write_text(json.dumps({**json.loads(text), "digest": "0" * 64}))
    for path in folder.glob("**/0001/scenario.yaml"):  # a release adds keys, for example
        path.write_text(path.read_text() + "# of another release\n")


@pytest.mark.parametrize("first", [{**SCENARIO, "sweep.repetitions": 10}, STUDY])
@pytest.mark.parametrize("keep", [True, False])
def test_runs_of_another_build_are_kept_or_named(tmp_path, first, keep):
    il.sweep(first, out=tmp_path)
    mark_as_other_build(tmp_path)
    earlier = set(manifests(tmp_path).values())

    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        il.sweep(STUDY, out=tmp_path, keep=keep)

    now = set(manifests(tmp_path).values())
    said = [str(warning.message) for warning in caught if "another build" in str(warning.message)]
    assert (earlier <= now and not said) if keep else (earlier.isdisjoint(now) and said)


def test_an_edited_input_file_repeats_the_runs_of_a_study(tmp_path):
    times = tmp_path / "times.txt"
    traffic = {"duration": "5s", "publishers": {"arrivals": "recorded", "times": str(times)}}
    counts = []
    for text in ("1\n2\n", "1\n2\n3\n"):
        times.write_text(text)
        result = il.sweep({**STUDY, "budget": "0.2s", "traffic": traffic}, out=tmp_path / "out")
        counts.append(set(result.telemetry.groupby("run").size()))

    assert counts == [{2}, {3}]
