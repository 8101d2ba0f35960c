# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Sweeps: points, processes, resuming, merging."""

import csv
import io
import os
import shutil
import warnings
from concurrent.futures import ThreadPoolExecutor

import pandas
import pytest
from fake_sweep import RUN_POINT, TWO_AXES, digests, fake, load, swept_once  # noqa: F401
from fake_sweep import make_older, run_sweep, stamps
from iotledger._base import points, progress
from iotledger._base.places import PROFILES
from iotledger._base.progress import TimeLeft
from iotledger._results import merge
from iotledger._results.result import Result
from iotledger._runs import sweeps
from iotledger._store import manifest

pytestmark = pytest.mark.usefixtures("one_fork_server")


def test_every_combination_is_a_point_the_last_axis_fastest(tmp_path):
    plan = sweeps.make_plan(load(tmp_path, TWO_AXES), tmp_path / "out")
    assert [point.folder for point in plan.points] == [
        "0001-devices=3,delay=0ms", "0002-devices=3,delay=5ms",
        "0003-devices=10,delay=0ms", "0004-devices=10,delay=5ms"]
    assert plan.points[3].values == {"keyVerification.devices": "10", "network.link.delay": "5ms"}
    assert "devices: 10" in plan.points[3].yaml
    assert len(plan.tasks) == 8


@pytest.mark.parametrize("devices, order", [
    ("[3, 100, 10]", [3, 3, 4, 4, 5, 5, 6, 6, 1, 1, 2, 2]),         # a long run that came last would leave cores idle
    ("[3, 500000, 10]", [1, 1, 2, 2, 5, 5, 6, 6, 3, 3, 4, 4])])     # what is over at once comes first
def test_runs_go_in_an_order_that_shows_something_soon_and_ends_early(tmp_path, devices, order):
    plan = sweeps.make_plan(load(tmp_path, TWO_AXES.replace("[3, 10]", devices)), tmp_path / "out")
    assert [task.point for task in plan.tasks] == order


def test_names_of_keys_are_as_short_as_they_can_be():
    keys = ["network.link.delay", "network.trunk.delay", "keyVerification.devices"]
    assert list(points.short_names(keys).values()) == ["link.delay", "trunk.delay", "devices"]
    assert points.short_names(["platform.gateways.count"]) == {"platform.gateways.count": "gateways.count"}


@pytest.mark.parametrize("text, value, unit", [
    ("5ms", 0.005, "s"), ("10", 10, ""), ("1Gbps", 1e9, "bit/s"), ("2MB", 2097152, "B"),
    ("0.5", 0.5, ""), ("2min", 120, "s")])
def test_quantities_are_read_in_their_base_unit(text, value, unit):
    assert points.parse_quantity(text) == (pytest.approx(value), unit)


@pytest.mark.parametrize("text", ["aes-256-gcm", "5 parsecs", "", "[1, 3]", "true"])
def test_what_is_no_quantity_is_not_taken_for_one(text):
    assert points.parse_quantity(text) is None


def test_folder_names_need_no_quoting(tmp_path):
    text = "sweep: {name: ['a b/../c', 'd$(e)']}\n"
    plan = sweeps.make_plan(load(tmp_path, text), tmp_path / "out")
    assert [point.folder for point in plan.points] == ["0001-name=a_b_.._c_".rstrip("_"),
                                                       "0002-name=d_e_"]


def test_merged_rows_carry_their_point_in_front(quick, tmp_path):
    out = run_sweep(tmp_path, TWO_AXES)
    merged = pandas.read_csv(out / "operations.csv")
    assert list(merged.columns[:5]) == ["point", "keyVerification.devices", "network.link.delay",
                                        "network.link.delay_s", "run"]
    # Each of two repetitions: a register per device, three rounds of a check and a send.
    assert merged.groupby("point").size().tolist() == [18, 18, 32, 32]
    fourth = merged[(merged["point"] == 4) & (merged["run"] == 2)].iloc[:, 4:]
    alone = pandas.read_csv(out / "0004-devices=10,delay=5ms/run2/operations.csv")
    pandas.testing.assert_frame_equal(fourth.reset_index(drop=True), alone)


def test_swept_quantities_are_numbers_too_in_every_table(quick, tmp_path):
    out = run_sweep(tmp_path, "sweep: {network.link.delay: [100ms, 1s, 10ms], name: [a, 10B]}\n")
    for table in ("operations.csv", "events.csv", "resources.csv"):
        columns = list(pandas.read_csv(out / table, nrows=1).columns)
        assert columns[1:5] == ["network.link.delay", "network.link.delay_s", "name", "run"]
    merged = pandas.read_csv(out / "operations.csv").sort_values("network.link.delay_s")
    assert list(merged["network.link.delay"].unique()) == ["10ms", "100ms", "1s"]


@pytest.mark.parametrize("values, column, numbers", [
    (["3min", "500us"], "key_s", ["180", "0.0005"]), (["1.5Mbps", "64kbps"], "key_bps", ["1500000", "64000"]),
    (["1KB", "2MB"], "key_bytes", ["1024", "2097152"]), (["3", "10"], None, None), (["none", "5ms"], None, None)])
def test_numbers_of_swept_quantities_are_of_the_base_unit(values, column, numbers):
    found = points.cells([points.Point(place, {"key": value}, "", "") for place, value in enumerate(values)])
    assert [row.pop("key") for row in found.values()] == values
    assert list(found.values()) == ([{column: number} for number in numbers] if column else [{}, {}])


@pytest.mark.parametrize("block", [1, merge.BLOCK])
def test_cells_with_line_ends_survive_the_merge(tmp_path, monkeypatch, block):
    monkeypatch.setattr(merge, "BLOCK", block)
    folder = tmp_path / "0001" / "run1"
    folder.mkdir(parents=True)
    rows = [["run", "detail"], ["1", 'a "quoted"\nline, and'], ["1", "plain"]]
    with open(folder / "events.csv", "w", newline="", encoding="utf-8") as file:
        csv.writer(file, lineterminator="\n").writerows(rows)
    (folder / "nodes.csv").write_text("run\n")
    point = points.Point(7, {"key": "x, y"}, "0001", "")
    merge.merge_tables(tmp_path, [(point, folder)])
    with open(tmp_path / "events.csv", newline="", encoding="utf-8") as file:
        assert list(csv.reader(file)) == [["point", "key", *rows[0]], ["7", "x, y", *rows[1]],
                                          ["7", "x, y", *rows[2]]]


@pytest.mark.long
def test_files_are_the_same_whatever_the_number_of_jobs(swept_once, tmp_path):
    one = digests(run_sweep(tmp_path, TWO_AXES, jobs=1, out="one"))
    two = digests(swept_once)  # with two jobs
    assert one == two
    assert {"operations.csv", "events.csv", "resources.csv", "summary.csv", "report.html",
            "scenario.yaml", "latency.png", "parts.png"} <= set(one)


def test_repetitions_differ_and_the_seed_decides(quick, tmp_path):
    first = digests(run_sweep(tmp_path, TWO_AXES, out="one"))
    other = digests(run_sweep(tmp_path, f"seed: 2{TWO_AXES}", out="two"))
    name = "0001-devices=3,delay=0ms/run{}/operations.csv"
    assert len({first[name.format(1)], first[name.format(2)], other[name.format(1)]}) == 3


def test_a_second_run_makes_nothing_anew(quick, tmp_path):
    out = run_sweep(tmp_path, TWO_AXES)
    before, files = stamps(out), digests(out)
    run_sweep(tmp_path, TWO_AXES)
    assert stamps(out) == before
    assert digests(out) == files


def test_only_what_is_missing_or_incomplete_is_made(quick, tmp_path):
    out = run_sweep(tmp_path, TWO_AXES)
    before, files = stamps(out), digests(out)
    shutil.rmtree(out / "0002-devices=3,delay=5ms/run1")
    (out / "0003-devices=10,delay=0ms/run2/manifest.json").unlink()
    run_sweep(tmp_path, TWO_AXES)
    changed = {name for name, stamp in stamps(out).items() if before[name] != stamp}
    assert changed == {"0002-devices=3,delay=5ms/run1/manifest.json",
                       "0003-devices=10,delay=0ms/run2/manifest.json"}
    assert digests(out) == files


def cut_short(path):
    """Leaves the first half of a file."""
    os.truncate(path, path.stat().st_size // 2)


def alter(path):
    """Changes the last byte of a file."""
    data = path.read_bytes()
    path.write_bytes(data[:-1] + bytes([data[-1] ^ 1]))


@pytest.mark.parametrize("damage", [os.unlink, cut_short, alter])
def test_a_run_with_a_damaged_table_is_made_anew(quick, tmp_path, damage):
    out = run_sweep(tmp_path, TWO_AXES)
    before, files = stamps(out), digests(out)
    name = "0003-devices=10,delay=0ms/run2"
    damage(out / name / "operations.csv")
    run_sweep(tmp_path, TWO_AXES)
    assert {path for path, stamp in stamps(out).items() if before[path] != stamp} == {
        f"{name}/manifest.json"}
    assert digests(out) == files


@pytest.mark.parametrize("damage", [os.unlink, cut_short, alter])
def test_a_damaged_file_is_named(swept_once, quick, tmp_path, damage):
    out = shutil.copytree(swept_once, tmp_path / "out")
    damage(out / "operations.csv")
    with pytest.raises(manifest.ResultError, match=r"out/operations.csv: expected the [\d,]+ bytes"):
        Result(out).operations
    merge.rebuild(out)
    assert len(Result(out).operations) == 100
    damage(out / "0002-devices=3,delay=5ms/run1/operations.csv")
    with pytest.raises(manifest.ResultError, match="0002-devices=3,delay=5ms/run1/operations.csv"):
        merge.rebuild(out)


def test_a_manifest_lists_what_is_there(swept_once):
    for folder in (swept_once, *swept_once.glob("*/run*")):
        assert set(manifest.load(folder)["files"]) == {
            path.name for path in folder.iterdir() if path.is_file()} - {manifest.NAME}


@pytest.mark.parametrize("text", ["", "{", "[]", "{}", "\xff", 100_000 * "[", '{"format": 0}',
                                  '{"format": 1}'])
def test_a_manifest_that_cannot_be_read_is_named(tmp_path, text):
    (tmp_path / manifest.NAME).write_text(text, encoding="latin-1")
    with pytest.raises(manifest.ResultError, match=f"^{tmp_path}/manifest.json: expected a manifest"):
        Result(tmp_path)
    assert not manifest.is_finished(tmp_path, "abc")


@pytest.mark.parametrize("change", [("seed", "9"), ("keyVerification.rounds", "5")])
def test_another_scenario_makes_every_run_anew(quick, tmp_path, change):
    out = run_sweep(tmp_path, TWO_AXES)
    before = stamps(out)
    scenario = load(tmp_path, TWO_AXES)
    scenario.set(*change)
    sweeps.execute(sweeps.make_plan(scenario, out, run_point=RUN_POINT), 2, replace=True)
    assert all(stamp != before[name] for name, stamp in stamps(out).items())


def test_another_program_or_profile_makes_a_run_anew(tmp_path, monkeypatch):
    today = manifest.file_digest(PROFILES / "links" / "wifi.yaml")
    for then, is_same in ((today, True), ("0" * 64, False)):
        statistics = {"events": 1, "simulated_seconds": 1.0, "profile_digests": {"links/wifi": then}}
        facts = manifest.of_run("network: {link: {profile: wifi}}", 1, statistics, manifest.clocks(), "abc")
        manifest.write(tmp_path, facts, [])
        assert manifest.is_finished(tmp_path, "abc") == is_same
        assert not manifest.is_finished(tmp_path, "abd")
    digest = manifest.run_digest("seed: 1", 1)
    monkeypatch.setattr(manifest, "program_digest", lambda *libraries: "another program")
    assert manifest.run_digest("seed: 1", 1) != digest


def test_a_longer_axis_keeps_the_runs_that_are_there(quick, tmp_path):
    out = run_sweep(tmp_path, TWO_AXES)
    before = stamps(out)
    run_sweep(tmp_path, TWO_AXES.replace("[3, 10]", "[2, 3, 10]"))
    after = stamps(out)
    assert (after["0006-devices=10,delay=5ms/run2/manifest.json"]
            == before["0004-devices=10,delay=5ms/run2/manifest.json"])
    assert len(after) == 12


OTHERS = [TWO_AXES.replace("[3, 10]", "[10]"), TWO_AXES.replace("[3, 10]", "[3, 100]"),
          TWO_AXES.replace("repetitions: 2", "repetitions: 1"), "seed: 2\n" + TWO_AXES,
          "name: fake-sweep\n"]


@pytest.mark.long
@pytest.mark.parametrize("other", OTHERS)
def test_results_of_another_scenario_stay_unless_they_may_go(quick, tmp_path, other):
    out = run_sweep(tmp_path, TWO_AXES)
    before = digests(out, leave_out=())
    with pytest.raises(FileExistsError, match="has the results of another scenario"):
        run_sweep(tmp_path, other)
    assert digests(out, leave_out=()) == before
    run_sweep(tmp_path, other, replace=True)
    # Nothing is left that would not be there in an empty folder.
    assert digests(out) == digests(run_sweep(tmp_path, other, out="empty"))
    assert {path.name for path in out.iterdir()} == {path.name for path in (tmp_path / "empty").iterdir()}


ONE = "keyVerification: {rounds: 1}\nsweep: {keyVerification.devices: [3]}\n"


@pytest.mark.parametrize("is_finished", [True, False])
def test_a_sweep_goes_on_though_a_key_is_newer(quick, tmp_path, is_finished):
    out = run_sweep(tmp_path, ONE)
    make_older(out, lambda scenario: scenario["keyVerification"].pop("protocol"))
    if not is_finished:
        (out / manifest.NAME).unlink()
    before = stamps(out)
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        run_sweep(tmp_path, ONE, keep=True)
    assert stamps(out) == before and Result(out).operations["protocol"].eq("mtp").all()
    with pytest.warns(UserWarning, match="1 finished run of another build of the program is repeated; --keep"):
        run_sweep(tmp_path, ONE)
    assert stamps(out) != before


def test_a_sweep_goes_on_though_a_default_has_changed(quick, tmp_path):
    out = run_sweep(tmp_path, ONE)
    make_older(out, lambda scenario: scenario["keyVerification"].update(protocol="older"))
    before = stamps(out)
    change = r"\(keyVerification.protocol: older there, mtp here\)"
    with pytest.warns(UserWarning, match=f"continues with its original defaults {change}"):
        run_sweep(tmp_path, ONE, keep=True)
    assert stamps(out) == before
    with pytest.raises(FileExistsError, match="protocol: older there, sscp here"):  # somebody wants another one
        run_sweep(tmp_path, ONE.replace("rounds: 1", "rounds: 1, protocol: sscp"))
    with pytest.warns(UserWarning, match=f"repeated; defaults have changed since {change}"):
        run_sweep(tmp_path, ONE)
    assert stamps(out) != before
    assert "protocol: mtp" in (out / "scenario.yaml").read_text(encoding="utf-8")


def test_an_interrupted_sweep_is_one_of_its_scenario_too(quick, tmp_path):
    out = run_sweep(tmp_path, TWO_AXES)
    (out / manifest.NAME).unlink()
    shutil.rmtree(out / "0002-devices=3,delay=5ms/run1")
    with pytest.raises(FileExistsError, match=r"\(seed: 1 there, 2 here\)"):
        run_sweep(tmp_path, OTHERS[3])
    run_sweep(tmp_path, TWO_AXES)
    shutil.rmtree(out)
    with pytest.raises(sweeps.SweepError):  # no run is finished: there is nothing to lose
        run_sweep(tmp_path, "test: {crash: error}\n")
    run_sweep(tmp_path, TWO_AXES)
    assert len(stamps(out)) == 8


def test_files_of_others_stay_when_results_go(quick, tmp_path):
    out = run_sweep(tmp_path, TWO_AXES)
    notes = [out / "notes.txt", out / "0001-devices=3,delay=0ms" / "notes.txt"]
    for path in notes:
        path.write_text("mine", encoding="utf-8")
    run_sweep(tmp_path, OTHERS[-1], replace=True)
    assert all(path.read_text(encoding="utf-8") == "mine" for path in notes)
    assert len(stamps(out)) == 1


def test_a_crash_fails_its_run_alone_and_there_is_no_summary(swept_once, tmp_path):
    out = shutil.copytree(swept_once, tmp_path / "out")
    broken = TWO_AXES + "test: {crash: abort, only: 2}\n"
    with pytest.raises(sweeps.SweepError) as caught:
        run_sweep(tmp_path, broken, replace=True)
    assert len(caught.value.failures) == 4
    assert all("SIGABRT: terminate called: the fake is tired" in outcome.error
               for outcome in caught.value.failures)
    # Repetition 1 is new and whole, repetition 2 still that of the first sweep, which is no result.
    plan = sweeps.make_plan(load(tmp_path, broken), out, run_point=RUN_POINT)
    finished = [task.run for task in plan.tasks
                if manifest.is_finished(task.folder, task.digest)]
    assert finished == [1, 1, 1, 1]
    for name in ("manifest.json", "summary.csv", "report.html", "operations.csv", "parts.png"):
        assert not (out / name).exists()
    assert not list(out.glob("*/.*.part"))


def test_an_error_of_a_run_is_told_in_its_own_words(tmp_path):
    with pytest.raises(sweeps.SweepError) as caught:
        run_sweep(tmp_path, "test: {crash: error}\n")
    assert caught.value.failures[0].error.endswith(
        "scenario.yaml:3: test.crash: expected no, got 'error'")


def test_leftovers_of_a_killed_sweep_are_removed(quick, tmp_path):
    part = tmp_path / "out" / "0001" / ".run1.123.part"
    part.mkdir(parents=True)
    (part / "operations.csv").write_text("half", encoding="utf-8")
    out = run_sweep(tmp_path, "seed: 3\n")
    assert not part.exists()
    assert (out / "0001" / "run1" / "manifest.json").exists()


def test_any_executor_may_hand_out_the_runs(quick, tmp_path):
    own = digests(run_sweep(tmp_path, TWO_AXES, out="own"))
    with ThreadPoolExecutor(3) as executor:
        foreign = digests(run_sweep(tmp_path, TWO_AXES, out="foreign", executor=executor))
    assert own == foreign


def test_one_sweep_at_a_time_writes_into_a_folder(tmp_path):
    with sweeps.locked(tmp_path / "out"):
        with pytest.raises(BlockingIOError, match="another run is writing here"):
            run_sweep(tmp_path, TWO_AXES)


def test_peak_memory_is_that_of_the_run_and_not_of_its_parent(quick, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)  # so a new fork server starts, from this process with its ballast
    ballast = bytearray(os.urandom(1)) * 400_000_000
    out = run_sweep(tmp_path, "seed: 1\n")
    assert len(ballast) == 400_000_000
    facts = manifest.load(out)
    assert 5_000_000 < facts["peakRssBytes"] < 300_000_000
    assert facts["eventsExecuted"] == 30 and facts["simulatedSeconds"] == 1.5


@pytest.mark.long
def test_progress_tells_how_much_time_a_long_run_has_simulated(quick, tmp_path, monkeypatch):
    monkeypatch.setattr(progress, "QUIET_SECONDS", 0.0)
    said = io.StringIO()
    run_sweep(tmp_path, "test: {sleep: 2}\n", progress=progress.PlainLines(said))
    assert "0 of 1 run finished, at 12.3 s of simulated time\n" in said.getvalue()


def test_time_left_follows_measured_runs_before_the_guess():
    class Run:
        def __init__(self, point):
            self.point = point

    first, again, small = Run("big"), Run("big"), Run("small")
    left = TimeLeft({first: 90.0, again: 90.0, small: 10.0}, jobs=1)
    assert left.seconds({}) is None
    left.finish(first, 18.0)
    assert left.seconds({}) == pytest.approx(18 + 2)
    assert left.seconds({again: 8.0}) == pytest.approx(10 + 2)
    assert left.share_done({again: 9.0}) == pytest.approx(27 / 38)
    left.finish(again, 20.0)
    left.finish(small, 1.0)
    assert left.seconds({}) == 0.0
