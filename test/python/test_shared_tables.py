# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A large result of a single run stores its tables once: those in the run's folder are links to the
merged ones.
"""

import errno
import hashlib
import itertools
import json
import os
import shutil
import threading

import pandas as pd
import pytest

import fake_results
import iotledger as il
from fake_results import published
from iotledger._base.points import Point
from iotledger._results import merge
from iotledger._store import manifest
from iotledger._subjects.tables import Tables
from iotledger._wording import report

SCENARIO = {
    "network": {"fidelity": "message"},
    "traffic": {
        "duration": "10s",
        "publishers": {"count": 3, "interval": "1s"},
        "subscribers": {"count": 1},
    },
}
POINT = Point(1, {}, "0001", "")
RUN = "0001/run1"
ROWS = {"publishes": published([0.1, "timeout", 0.3]), "events": ['1,sensor1,log,"two\n1,lines"']}


@pytest.fixture(autouse=True)
def all_are_large(monkeypatch):
    monkeypatch.setattr(merge, "MOST_STORED_TWICE", 0)


@pytest.fixture
def no_report(monkeypatch):
    monkeypatch.setattr(report, "build", lambda out, points, *_: Tables(out, points))


def contents(folder):
    return {path.name: path.read_bytes() for path in folder.glob("*.csv")}


def write_run(*arguments, **tables):
    """Only a run of today's format shares its tables."""
    return fake_results.write_run(*arguments, stored_format=manifest.FORMAT, **tables)


def are_shared(out):
    return all(path.samefile(out / path.name) for path in (out / RUN).glob("*.csv")) and not any(
        out.rglob("*.part")
    )


def publish(out, repetitions=1):
    (out / "scenario.yaml").write_text("name: faked\n")
    merge.publish(out, [POINT], repetitions, "name: faked\n")
    return contents(out)


def test_a_shared_run_is_a_result_like_any_other(tmp_path, no_report):
    out, alone = tmp_path / "out", il.run(SCENARIO)
    il.sweep(SCENARIO, out=out)
    run, merged = il.Result(out / RUN), contents(out)

    assert are_shared(out)
    for name in ("telemetry", "resources", "events", "summary"):
        pd.testing.assert_frame_equal(getattr(run, name), getattr(alone, name))
    assert il.trace(run).latency_s == pytest.approx(alone.telemetry["latency_s"].max())

    il.sweep(SCENARIO, out=out)
    assert manifest.load(out / RUN) == run.manifest  # it was not repeated
    assert are_shared(out) and contents(out) == merged


def test_small_results_keep_their_own_tables(tmp_path, monkeypatch, no_report):
    monkeypatch.setattr(merge, "MOST_STORED_TWICE", 10_000)
    before = contents(write_run(tmp_path / RUN, **ROWS).folder)
    publish(tmp_path)
    assert contents(tmp_path / RUN) == before


def test_a_run_of_another_format_keeps_its_own_tables(tmp_path, no_report):
    before = contents(fake_results.write_run(tmp_path / RUN, **ROWS).folder)
    publish(tmp_path)
    assert contents(tmp_path / RUN) == before and not are_shared(tmp_path)


def test_a_shared_run_of_another_format_stays_shared_if_its_tables_need_no_change(tmp_path):
    il.sweep(SCENARIO, out=tmp_path)
    for path in tmp_path.rglob(manifest.NAME):
        facts = json.loads(path.read_text())
        path.write_text(json.dumps({**facts, "format": 1, "versions": {"iot-ledger": "1.3.0"}}))

    merge.rebuild(tmp_path)

    assert are_shared(tmp_path)


def test_a_file_system_without_links_has_two_files(tmp_path, monkeypatch, no_report):
    def refuse(*_):
        raise OSError(errno.EPERM, "no links")

    monkeypatch.setattr(os, "link", refuse)
    run = write_run(tmp_path / RUN, **ROWS)
    before = contents(run.folder)
    assert publish(tmp_path)["publishes.csv"].startswith(b"point,run,")
    assert contents(run.folder) == before and manifest.load(run.folder) == run.manifest


def test_a_copy_shares_its_tables_again_after_a_report(tmp_path, no_report):
    write_run(tmp_path / "out" / RUN, **ROWS)
    merged, copy = publish(tmp_path / "out"), shutil.copytree(tmp_path / "out", tmp_path / "copy")
    for _ in range(2):
        merge.rebuild(copy)
        assert are_shared(copy) and contents(copy) == merged


@pytest.mark.parametrize("columns", ["", "reading"])
def test_a_shared_run_is_merged_with_later_runs_as_if_it_were_not(tmp_path, no_report, columns):
    plain, shared = tmp_path / "plain", tmp_path / "shared"
    for out, run in itertools.product((plain, shared), (1, 2)):
        write_run(
            out / "0001" / f"run{run}",
            run,
            columns * (run - 1),
            devices=["1,sensor1,sensor"],
            **ROWS,
        )
    publish(shared)
    before = contents(shared / RUN)
    # A killed process may leave this link.
    os.link(shared / RUN / "events.csv", shared / "events.csv.part")

    assert publish(shared, 2) == publish(plain, 2)
    for out in (plain, shared):
        merge.merge_tables(out, [(Point(12, {"key": "x, y"}, "0001", ""), out / RUN)])
    assert contents(shared) == contents(plain)
    assert contents(shared / RUN) == before


def test_a_kill_at_any_moment_leaves_the_run_valid(tmp_path, monkeypatch, no_report):
    expected = write_run(tmp_path / "whole" / RUN, **ROWS).publishes
    replace, moments = os.replace, []

    def copy_and_replace(*paths):
        moments.append(shutil.copytree(tmp_path / "whole", tmp_path / str(len(moments))))
        replace(*paths)

    with monkeypatch.context() as patch:
        patch.setattr(os, "replace", copy_and_replace)
        merged = publish(tmp_path / "whole")

    assert any(
        len({content.startswith(b"point") for content in contents(out / RUN).values()}) == 2
        for out in moments
    )
    for out in moments:
        manifest.check(out / RUN, manifest.load(out / RUN))
        pd.testing.assert_frame_equal(il.Result(out / RUN).publishes, expected)
        assert publish(out) == merged and are_shared(out)
        assert manifest.load(out / RUN) == manifest.load(tmp_path / "whole" / RUN)


def test_a_new_run_is_read_for_its_checksums_again_only_if_it_has_changed(
    tmp_path, monkeypatch, no_report
):
    table = write_run(tmp_path / RUN, **ROWS).folder / "publishes.csv"
    with monkeypatch.context() as patch:
        patch.setattr(manifest, "file_digest", lambda path: pytest.fail(f"{path} was read"))
        patch.setattr(manifest, "versions", lambda _: {})
        publish(tmp_path)

    table.write_bytes(table.read_bytes().replace(b"0.3", b"0.4"))
    os.utime(table, (table.stat().st_mtime + 1,) * 2)
    with pytest.raises(manifest.ResultError, match="run1/publishes.csv: expected the"):
        publish(tmp_path)


def test_merged_tables_get_their_checksums_while_the_report_is_made(tmp_path, monkeypatch):
    write_run(tmp_path / RUN, **ROWS)
    secure, is_secured = manifest.secure, threading.Event()

    def secure_and_tell(path):
        found = secure(path)
        if path.name == "publishes.csv":
            assert not is_secured.is_set(), "it was read twice"
            is_secured.set()
        return found

    monkeypatch.setattr(manifest, "secure", secure_and_tell)
    monkeypatch.setattr(
        report, "build", lambda *_: is_secured.wait(60) or pytest.fail("it waits for the report")
    )
    merged = publish(tmp_path)["publishes.csv"]
    assert (
        manifest.load(tmp_path)["files"]["publishes.csv"]["sha256"]
        == hashlib.sha256(merged).hexdigest()
    )


def test_a_table_that_does_not_reach_the_disk_leaves_no_manifest(tmp_path, monkeypatch, no_report):
    write_run(tmp_path / RUN, **ROWS)
    errors = [OSError(errno.EIO, "lost")]  # the kernel reports it only once

    def sync(_handle):
        if errors:
            raise errors.pop()

    monkeypatch.setattr(os, "fsync", sync)
    with pytest.raises(OSError, match="lost"):
        publish(tmp_path)
    assert not (tmp_path / manifest.NAME).exists()
