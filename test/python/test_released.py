# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What releases stored opens whole, reports and resumes: see test/released/README.md."""

import json
import re
import shutil
import tarfile
from pathlib import Path

import iotledger as il
import numpy
import pandas
import pytest
import yaml
from iotledger import cli
from iotledger._base.described import TABLES
from iotledger._calibrate.fabric_costs import COSTS
from iotledger._calibrate.fabric_profile import Profile
from iotledger._runs import sweeps
from iotledger._store import manifest, table_files

RELEASED = Path(__file__).resolve().parents[1] / "released"
RELEASES = sorted(path.parent.name for path in RELEASED.glob("*/stored.tar.xz"))


def marked(releases):
    """The releases as parameters. Those that left much the same as c84d85d5 are in the long suite."""
    return [pytest.param(name, marks=[pytest.mark.long] * (name in ("d1a68f24", "700f59d2", "1502613c", "59126cc1")))
            for name in releases]


@pytest.fixture(params=marked(RELEASES))
def stored(request, tmp_path):
    """What a release left, unpacked."""
    with tarfile.open(RELEASED / request.param / "stored.tar.xz") as archive:
        archive.extractall(tmp_path)
    shutil.copy(RELEASED / request.param / "sweep.yaml", tmp_path)
    return tmp_path


def tables_in(folder):
    """The tables in a folder, by name."""
    return {path.stem: pandas.read_csv(path) for path in folder.glob("*.csv")}


def as_documented(path):
    """A table with the types that it has in Python, where read_csv would guess others."""
    converters = {
        "state": {"collection": str, "policy": str, "key": lambda cell: cell.replace("\\x00", "\0"),
                  "attributes": lambda cell: tuple(json.loads(cell))},
        "responses": {"payload": str, "error": str, "arguments": lambda cell: tuple(json.loads(cell))}}
    rows = pandas.read_csv(path, dtype={"link_entries": str, "unit": str}, converters=converters.get(path.stem))
    return rows.astype({name: float for name in rows if rows[name].isna().all()})  # an empty column has no type


def list_results():
    """Each release with each of its finished sweeps. Only `result` is in the default suite."""
    for release in marked(RELEASES):
        with tarfile.open(RELEASED / release.values[0] / "stored.tar.xz") as archive:
            paths = [Path(name) for name in archive.getnames()]
        names = {str(path.parent) for path in paths if path.name in (manifest.NAME, "iot-ledger-sweep.json")
                 and not re.fullmatch(r"run\d+", path.parent.name)}
        for name in sorted(names):
            yield pytest.param(*release.values, name, marks=release.marks if name == "result" else pytest.mark.long)


EACH_RESULT = pytest.mark.parametrize("stored, name", list(list_results()), indirect=["stored"])


def files_in(folder):
    """The content of each file below a folder."""
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def assert_has_values(result, path, point=None, run=None):
    """Asserts that a result has a stored table with today's columns. @param point, run of the table, if it is a run's"""
    table, opened = as_documented(path), getattr(result, path.stem)
    if path.stem in TABLES:
        columns = list(TABLES[path.stem]["columns"])
        own = list(opened.columns[list(opened.columns).index("run"):])
        assert (own[:len(columns)] if path.stem == "devices" else own) == columns
    if point:
        opened = opened[(opened["point"] == point) & (opened["run"] == run)].reset_index(drop=True)
    if path.stem == "state":
        opened = opened.astype({"key": table["key"].dtype})  # composite keys are categories
    if point and table.empty:
        assert opened.empty
        return
    # Without rows, read_csv cannot tell text. The other runs of a merged table may give a column another type.
    pandas.testing.assert_frame_equal(opened[table.columns], table, check_exact=False,
                                      check_dtype=len(table) > 0 and not point, check_index_type=False)


def table_paths(folder):
    """The tables in a folder. Those of costs are for readers; scheme_steps and scheme_operations have their figures."""
    return [path for path in sorted(folder.glob("*.csv")) if not path.stem.endswith("-costs")]


@EACH_RESULT
def test_a_result_and_its_runs_open_with_todays_columns_and_their_own_values(stored, name):
    before = files_in(stored)

    result = il.Result(stored / name)

    for path in table_paths(stored / name):
        assert_has_values(result, path)
    run = sorted((stored / name).glob("0*/run*"))[-1]
    single = il.Result(run)
    for path in table_paths(run):
        assert_has_values(single, path)
        assert_has_values(result, path, int(run.parent.name[:4]), int(run.name.removeprefix("run")))
    assert len(result.nodes) >= len(single.nodes) > 0 and len(result.summary) > 0
    assert result.manifest["format"] == single.manifest["format"] == manifest.FORMAT
    assert files_in(stored) == before


@EACH_RESULT
def test_a_result_is_reported_in_todays_format_and_its_runs_stay(stored, name):
    folder = stored / name
    result = il.Result(folder)
    before = {table: getattr(result, table) for table in TABLES if table in result._tables()}
    runs = [files_in(run) for run in sorted(folder.glob("0*/run*"))]

    assert cli.main(["report", str(folder)]) == 0

    reported = il.Result(folder)
    for table, rows in before.items():
        pandas.testing.assert_frame_equal(getattr(reported, table), rows, check_exact=True)
        assert list(pandas.read_csv(folder / f"{table}.csv", nrows=0).columns) == list(rows.columns)
    facts = manifest.read_stored(folder)
    assert facts["format"] == manifest.FORMAT > max(run["format"] for run in facts["runs"])
    assert (folder / "report.html").is_file() and [files_in(run) for run in sorted(folder.glob("0*/run*"))] == runs


@pytest.mark.parametrize("stored", ["4475637", "b5a53e74"], indirect=True)
def test_tables_are_migrated_alike_in_any_pieces_and_without_the_runs(stored, monkeypatch):
    result = il.Result(stored / "result")
    names = [name for name in ("events", "load", "messages", "nodes", "resources", "transactions")
             if name in result._tables()]
    whole = [getattr(result, name) for name in names]
    for run in (stored / "result").glob("0*/run*"):
        shutil.rmtree(run)
    monkeypatch.setattr(table_files, "CHUNK", 7)

    in_pieces = il.Result(stored / "result")

    for name, rows in zip(names, whole):
        pandas.testing.assert_frame_equal(getattr(in_pieces, name), rows, check_exact=True)
    assert in_pieces.resources["measured_s"].notna().all() and (in_pieces.transactions["attempts"] >= 1).all()


@pytest.mark.parametrize("stored", ["10c2fa7", "c84d85d5"], indirect=True)
def test_a_further_file_leaves_the_format_and_the_fields_of_a_kept_run(stored):
    run = next((stored / "result").glob("0*/run1"))
    then = manifest.read_stored(run)
    (run / "capacities.csv").write_text("run\n")

    manifest.set_files(run, [*then["files"], "capacities.csv"])

    today = manifest.read_stored(run)
    assert today["files"].pop("capacities.csv") and today == then and then["format"] < manifest.FORMAT


@pytest.mark.parametrize("stored", ["c84d85d5"], indirect=True)
def test_a_higher_format_is_refused_in_one_line_and_nothing_is_lost(stored, capfd):
    paths = [stored / "qos" / manifest.NAME, stored / "cpp" / "iot-ledger-sweep.json"]
    for path in paths:
        path.write_text(json.dumps({**json.loads(path.read_text()), "format": manifest.FORMAT + 1}))
    before = files_in(stored)

    for path in paths:
        assert cli.main(["report", str(path.parent)]) == 2
        assert capfd.readouterr().err == (f"{path}: format: expected at most {manifest.FORMAT}, got "
                                          f"{manifest.FORMAT + 1}; update iot-ledger to open this result\n")
    with pytest.raises(ValueError, match="update iot-ledger"):
        il.sweep(stored / "qos.yaml", out=stored / "qos", keep=True)
    assert files_in(stored) == before


def test_each_lower_format_has_its_step():
    from iotledger._store.migrations import chain

    assert len(chain.STEPS) == manifest.FORMAT


RESUMED = ("result", "qos", "grown", "advice", "capacity", "doubt")  # the studies have tests of their own, below


@pytest.mark.filterwarnings("ignore::UserWarning")
@pytest.mark.parametrize("stored, name", [case for case in EACH_RESULT.args[1] if case.values[1] in RESUMED],
                         indirect=["stored"])
def test_a_sweep_resumes_as_a_mixture_of_releases_that_outlives_its_runs(stored, name, quick):
    out = stored / name
    missing, *kept = sorted(out.glob("0*/run*"))
    before = [files_in(run) for run in kept]
    formats = [manifest.read_stored(run)["format"] for run in kept]
    left = tables_in(missing)
    shutil.rmtree(missing)
    (out / "manifest.json").unlink()  # it was interrupted
    scenario = il.Scenario.load(stored / ("sweep.yaml" if name == "result" else f"{name}.yaml"))

    il.sweep(scenario, out=out, messages="messages" in left, keep=True)

    assert [files_in(run) for run in kept] == before
    made = tables_in(missing)
    for table in left:
        assert set(left[table].columns) <= set(made[table].columns)
    moved = [(shutil.move(run, stored / f"{run.parent.name}-{run.name}"), run) for run in (missing, *kept)]
    result = il.Result(out)
    assert [run["format"] for run in result.manifest["runs"]] == [manifest.FORMAT, *formats]
    for folder, run in moved:
        for path in table_paths(folder):
            assert_has_values(result, path, int(run.parent.name[:4]), int(run.name.removeprefix("run")))
    assert result.nodes.groupby(["point", "run"]).ngroups == len(moved)


@pytest.mark.parametrize("stored", marked(["10c2fa7", "4475637", "b5a53e74", "d7b8fd1f", "d1a68f24", "700f59d2"]),
                         indirect=True)
def test_a_stored_sweep_resumes_with_the_broker_that_it_began_with(stored):
    """These releases had mosquitto 2.0.11, the first two without a key for it."""
    scenario = il.Scenario.load(stored / "sweep.yaml")

    with pytest.warns(UserWarning, match="mqtt.mosquitto: 2.0.11 there, 2.0.22 here"):
        plan = sweeps.make_plan(scenario.core, stored / "result", keep=True)

    assert {yaml.safe_load(point.yaml)["mqtt"]["mosquitto"] for point in plan.points} == {"2.0.11"}


@pytest.mark.parametrize("stored", ["10c2fa7", "4475637"], indirect=True)
def test_a_stored_scenario_that_is_older_than_the_key_has_the_broker_of_its_time(stored):
    assert "mosquitto: 2" not in (stored / "result" / "scenario.yaml").read_text()
    assert il.Scenario.load(stored / "result" / "scenario.yaml").get("mqtt.mosquitto") == "2.0.11"


def test_a_stored_sweep_does_not_resume_with_another_named_broker(stored):
    scenario = il.Scenario.load(stored / "sweep.yaml").set("mqtt.mosquitto", "2.0.15")

    with pytest.raises(FileExistsError, match="mqtt.mosquitto"):
        sweeps.begin(sweeps.make_plan(scenario.core, stored / "result", keep=True), replace=False)


def test_an_earlier_result_has_an_answer_and_can_be_judged(stored):
    result = il.Result(stored / "result")
    result.manifest["scenario"]["require"] = "min latency > 1h"

    assert result.answer.figures and set(result.answer.passed.values()) == {False}
    assert all(0 <= check.value < 3600 for (check,) in result.answer.checks.values())


@pytest.mark.filterwarnings("ignore:.*continues with its original defaults")
def test_a_question_and_a_requirement_keep_the_runs_of_an_earlier_release(stored):
    scenario = il.Scenario.load(stored / "sweep.yaml")
    asked = {"question": "Why?", "answer": ["loss"], "require": "loss < 1%", "best": "lowest loss"}
    for key, value in asked.items():
        scenario.set(key, value)

    plan = sweeps.make_plan(scenario.core, stored / "result", keep=True)

    assert sweeps.begin(plan, replace=False) == [] and '\nquestion: "Why?"\n' in plan.scenario_yaml


@pytest.mark.long
def test_resolved_scenarios_run(stored):
    folder = stored / "scenarios"
    shutil.copy(stored / "result" / "manifest.json", folder)  # each in turn is the scenario of a result
    for path in sorted(folder.glob("*.yaml")):
        scenario = il.Scenario.load(shutil.copy(path, folder / "scenario.yaml"))
        assert il.Scenario.parse(scenario.to_yaml()).to_yaml() == scenario.to_yaml()


def test_profiles_and_recordings_are_read(stored):
    scenario = il.Scenario.load(stored / "sweep.yaml").set("sweep", None)
    for server in {"broker", "ca", "orderer", "peer"} & set(yaml.safe_load(scenario.to_yaml())["hosts"]):
        scenario.set(f"hosts.{server}.profile", "x86-server")  # it cannot be a microcontroller
    scenario.set("network.trunk.delay", "0s")  # the links of a scheme's answering parties
    for key, files in (("crypto.profile", "*.yaml"), ("mqtt.profile", "brokers/*.yaml"), ("fabric.costs", "fabric/*.yaml"),
                       ("network.link.profile", "links/*.yaml")):
        for path in (stored / "profiles").glob(files):
            assert scenario.set(key, str(path)).get(key) == str(path)
    for path in next(stored.glob("result/*/run1")).glob("recordings/*"):
        options = {"pathTemplate": str(path), "inputFormat": {"big": "BIN_BE", "little": "BIN_LE"}.get(path.name, "TEXT")}
        scenario.set("workload.rounds", [{"label": "again", "operation": "getAllServices", "txNumber": 4,
                                          "rateControl": {"type": "replay-rate", "opts": options}}])


@pytest.mark.long
@pytest.mark.filterwarnings("ignore::UserWarning")
@pytest.mark.parametrize("stored", ["59126cc1"], indirect=True)
@pytest.mark.parametrize("name", ["result", "qos", "advice", "doubt", "precision"])
def test_a_point_of_the_last_release_reruns_with_the_same_rows(stored, name):
    point = sorted((stored / name).glob("0*"))[-1]
    then = il.Result(point / "run1")

    again = il.run(il.Scenario.load(point / "scenario.yaml").allow_code())

    tables = {"telemetry", "operations", "authentications", "device_operations", "transactions", "blocks", "requests"}
    for path in (path for path in table_paths(point / "run1") if path.stem in tables):
        pandas.testing.assert_frame_equal(getattr(again, path.stem), getattr(then, path.stem), obj=path.stem)


WITH_FILES = pytest.mark.parametrize("stored", ["b5a53e74"], indirect=True)  # its results name files by absolute paths


@WITH_FILES
@pytest.mark.parametrize("edited", ["readings.py", "profiles/x86-server.yaml"])
def test_runs_of_a_moved_sweep_are_kept_only_with_the_same_files(stored, edited):
    def missing():
        plan = sweeps.make_plan(il.Scenario.load(stored / "sweep.yaml").core, stored / "result", keep=True)
        return len(sweeps.begin(plan, replace=False))

    assert missing() == 0
    with open(stored / edited, "a", encoding="utf-8") as file:
        file.write("# edited\n")
    assert missing() == 2


@WITH_FILES
def test_a_moved_result_names_the_code_that_it_keeps(stored):
    path = stored / "result" / "scenario.yaml"
    path.write_text(re.sub(r"/tmp/study/(?!plant)", f"{stored}/", path.read_text()))  # it has no copy of the others

    program = il.Scenario.load(path).get("devices.meter.program")

    assert program == f"{stored}/result/0001-delay=1ms/run1/code/plant.py:meter"


@WITH_FILES
@pytest.mark.parametrize("name", ["scenario.yaml", "0001/scenario.yaml"])
def test_a_served_result_replays_its_own_recording_whatever_lies_at_its_old_place(stored, name):
    other = stored / "old-place" / "recording.bin"
    other.parent.mkdir()
    other.touch()
    served = il.Result(stored / "served").guests
    path = stored / "served" / name
    path.write_text(path.read_text().replace("/tmp/study/served/recording.bin", str(other)))

    again = il.run(path).guests

    assert list(again["from_program_bytes"]) == list(served["from_program_bytes"]) == [29]


WITH_STUDIES = pytest.mark.parametrize("stored", marked(["d7b8fd1f", "d1a68f24", "700f59d2", "c84d85d5", "59126cc1"]),
                                       indirect=True)  # traces, sensitivity, --json


def fields_in(value, path=""):
    """The dotted names of all fields of a JSON value; the entries of a list share theirs."""
    if isinstance(value, list):
        return {path}.union(*(fields_in(entry, path) for entry in value))
    if isinstance(value, dict):
        return {path}.union(*(fields_in(inner, f"{path}.{name}") for name, inner in value.items()))
    return {path}


@WITH_STUDIES
@pytest.mark.parametrize("command", [
    ["run", "sweep.yaml", "--messages", "--keep", "--out", "result", "--require", "p95 telemetry latency < 1min"],
    ["sensitivity", "small.yaml", "--vary", "link.delay", "--repetitions", "2", "--out", "sensitivity"],
    ["compare", "sensitivity/baseline", "sensitivity/baseline"],
    ["find", "small.yaml", "link.delay", "--while", "p95 latency < 50ms"]], ids=lambda command: command[0])
def test_commands_go_on_in_stored_folders_and_print_the_same_json_fields(stored, command, monkeypatch, capfd):
    monkeypatch.chdir(stored)
    then = json.loads((stored / "json" / f"{command[0]}.json").read_text(encoding="utf-8"))
    if then.get("advice"):
        monkeypatch.delenv("IOT_LEDGER_NO_ADVICE")

    assert cli.main([*command, "--json"]) == 0

    today = json.loads(capfd.readouterr().out)
    assert today["format"] == then["format"] and fields_in(then) - fields_in(today) == set()
    assert len(list((stored / "result" / "traces").iterdir())) == 3


@WITH_STUDIES
def test_the_trust_of_a_stored_result_names_the_same_costs(stored):
    then = json.loads((stored / "json" / "run.json").read_text(encoding="utf-8"))["trust"]

    today = il.Result(stored / "result").answer.trust

    titles = {cost["title"].replace("default Fabric", "built-in Fabric") for cost in then["costs"]}
    assert {cost.title for cost in today.costs} == titles


WITH_RECORDS = pytest.mark.parametrize("stored", marked(["d1a68f24", "700f59d2", "c84d85d5"]),
                                       indirect=True)  # iot-ledger-run, explore


@WITH_RECORDS
def test_a_sweep_of_the_cpp_program_opens(stored):
    runs = sorted((stored / "cpp").glob("*/run1"))
    assert [json.loads((run / "iot-ledger-run.json").read_text())["format"] for run in runs] == [1, 1]

    rows = il.Result(stored / "cpp").telemetry

    for point, run in enumerate(runs, 1):
        written = pandas.read_csv(run / "telemetry.csv")["latency_s"]
        assert len(written) == 10 and list(rows[rows["point"] == point]["latency_s"]) == pytest.approx(list(written))


@pytest.mark.long
@WITH_RECORDS
def test_a_stored_failure_replays_and_explore_goes_on_in_its_folder(stored, monkeypatch):
    monkeypatch.chdir(stored)
    summary = stored / "explore" / "explore.json"
    then = json.loads(summary.read_text())
    assert then["failures"]

    for failure in then["failures"]:
        assert il.run(failure["file"]).answer.violations == {1: failure["text"]}
    assert cli.main(["explore", "billing.yaml", "--set", "mqtt.mosquitto=2.0.11", "--out", "explore"]) == 1

    today = json.loads(summary.read_text())
    assert then.get("format", 1) == today["format"] == 1
    assert fields_in(then) - fields_in(today) <= {".failures.faults.delay"}  # which only a `degrade` has


# The fields of a trace depend on what happened to its message, so the run gets the settings of that time.
FORMER = ["--set=mixSeed=false", "--set=mqtt.noDelay=true", "--set=mqtt.ackFirst=true", "--set=mqtt.listenBacklog=0",
          "--set=mqtt.reconnectJitter=0s", "--set=network.tcp.quickAck=false", "--set=crypto.profile=x86-server"]


@pytest.mark.long
@WITH_RECORDS
def test_a_trace_is_written_again_with_the_same_fields_and_a_format(stored):
    (path,) = (stored / "result" / "traces").glob("*.json")
    then = json.loads(path.read_text())
    # A trace repeats a run, and the costs of the broker have changed.
    assert cli.main(["run", str(stored / "sweep.yaml"), "--messages", *FORMER, "--replace", "--out", str(stored / "result")]) == 0

    assert cli.main(["trace", str(stored / "result"), "--id", path.stem.replace("-", ":")]) == 0

    today = json.loads(path.read_text())
    assert then["otherData"].get("format", 1) == today["otherData"]["format"] == 1
    assert fields_in(then) <= fields_in(today)


@WITH_STUDIES
def test_a_fitted_profile_with_or_without_a_format_is_the_start_of_another_fit(stored):
    path = stored / "profiles" / "fabric" / "fitted.yaml"
    then = yaml.safe_load(path.read_text())

    path.write_text(Profile(path).to_text(numpy.zeros(len(COSTS)), path))

    today = yaml.safe_load(path.read_text())
    assert then.get("format", 1) == today["format"] == 1 and today["factors"] == then["factors"]
    assert il.Scenario.load(stored / "sweep.yaml").set("fabric.costs", str(path)).get("fabric.costs") == str(path)


WITH_STAGES = pytest.mark.parametrize("stored", marked(["700f59d2", "c84d85d5", "59126cc1"]),
                                      indirect=True)  # --precision, and two more sweeps
PRECISION = ["run", "queue.yaml", "--precision", "1%", "--budget", "1.7s"]  # the command that made them


def runs_in(folder):
    """The manifest of each finished run below a folder, by its path."""
    return {path: path.read_bytes() for path in folder.glob("**/run*/manifest.json")}


@pytest.mark.long
@WITH_STAGES
@pytest.mark.parametrize("name, runs", [("precision", 10), ("qos", 2), ("half-done", 2)])
def test_a_stored_study_is_reported_with_the_rows_of_its_runs(stored, name, runs):
    tables = sorted((stored / name).glob("0*/run*/telemetry.csv"))
    latencies = pandas.concat(map(pandas.read_csv, tables))["latency_s"].dropna()

    assert cli.main(["report", str(stored / name)]) == 0

    (report,) = (stored / name).glob("**/report.html")
    rows = pandas.read_csv(report.with_name("telemetry.csv"))
    assert rows.groupby(["point", "run"]).ngroups == len(tables) == runs
    assert sorted(rows["latency_s"].dropna()) == pytest.approx(sorted(latencies))


@WITH_STAGES
def test_a_stored_study_with_precision_has_its_lengthened_runs(stored):
    rows = il.Result(stored / "precision").telemetry

    sent = rows.groupby("run")["sent_s"]
    assert len(sent) == 10 and (sent.max() - sent.min()).between(15, 20).all()  # 5 s as written


@pytest.mark.long
@WITH_STAGES
@pytest.mark.parametrize("name", ["precision", "precision-interrupted"])
def test_a_stored_study_with_precision_resumes(stored, name, monkeypatch):
    monkeypatch.chdir(stored)
    staged = runs_in(stored / name / "stages")

    assert cli.main([*PRECISION, "--keep", "--out", name]) == 0

    assert len(staged) > 10 and staged.items() <= runs_in(stored / name).items()
    assert il.Result(name).telemetry["run"].nunique() >= 10


@WITH_STAGES
@pytest.mark.parametrize("name, runs", [("half-done", 4), ("qos", 2)])
def test_a_stored_sweep_resumes_with_its_finished_runs(stored, name, runs, quick):
    finished = runs_in(stored / name)

    result = il.sweep(il.Scenario.load(stored / f"{name}.yaml"), out=stored / name, keep=True)

    assert len(finished) == 2 and finished.items() <= runs_in(stored / name).items()
    assert result.telemetry.groupby(["point", "run"]).ngroups == runs


@pytest.mark.parametrize("stored", ["700f59d2"], indirect=True)  # it stored defaults that depend on a swept key
def test_a_stored_sweep_that_had_fixed_defaults_keeps_its_own_runs(stored):
    folder = stored / "qos"
    finished = runs_in(folder)

    plan = sweeps.make_plan(il.Scenario.load(folder / "scenario.yaml").core, folder, keep=True)

    assert sweeps.begin(plan, replace=False) == []
    assert runs_in(folder) == finished


@WITH_STAGES
def test_a_stored_sweep_over_qos_loses_messages_only_at_qos_0(stored):
    rows = il.Result(stored / "qos").telemetry

    loss = (rows["outcome"] != "ok").groupby(rows["qos"]).mean()

    assert loss.to_dict() == {0: 5 / 20, 1: 0}  # the subscriber is down for 5 of 20 s


WITH_ADVICE = pytest.mark.parametrize("stored", ["c84d85d5"], indirect=True)  # advice.json, a grown sweep, schemes


@WITH_ADVICE
def test_stored_advice_is_read_whole(stored):
    then = json.loads((stored / "advice" / "advice.json").read_text(encoding="utf-8"))

    answer = il.Result(stored / "advice").answer

    assert answer.advice.key == "network.links[0].rate" and "doubling network.links[0].rate" in answer.bottleneck
    today = answer.advice.to_dict()
    assert fields_in(then) <= fields_in(today) and len(today["experiments"]) == 4
    for old, new in zip([then["baseline"], *then["experiments"]], [today["baseline"], *today["experiments"]]):
        assert old.items() <= new.items()


@pytest.mark.long
@WITH_ADVICE
def test_a_run_with_stored_advice_prints_the_same_json_fields(stored, monkeypatch, capfd):
    monkeypatch.chdir(stored)
    then = json.loads((stored / "json" / "advice.json").read_text(encoding="utf-8"))
    finished = runs_in(stored / "advice")

    assert cli.main(["run", "advice.yaml", "--advice", "--keep", "--out", "advice", "--json"]) == 0

    today = json.loads(capfd.readouterr().out)
    assert fields_in(then) <= fields_in(today) and today["advice"]["key"] == then["advice"]["key"]
    assert finished.items() <= runs_in(stored / "advice").items()


@WITH_ADVICE
def test_a_grown_sweep_has_each_run_at_its_delay(stored):
    rows = il.Result(stored / "grown").telemetry

    latencies = rows.groupby(["network.link.delay_s", "run"])["latency_s"].mean()

    assert list(latencies) == pytest.approx([0.001, 0.001, 0.005, 0.005, 0.009, 0.009], abs=1e-4)


@pytest.mark.long
@WITH_ADVICE
@pytest.mark.parametrize("delays", [["1ms", "5ms", "9ms"], ["1ms", "3ms", "5ms", "9ms"]], ids=["resumes", "grows"])
def test_a_grown_sweep_keeps_its_runs(stored, delays):
    finished = set(runs_in(stored / "grown").values())
    scenario = il.Scenario.load(stored / "grown.yaml", {"sweep.network.link.delay": delays})

    rows = il.sweep(scenario, out=stored / "grown", keep=True).telemetry

    assert len(finished) == 6 and finished <= set(runs_in(stored / "grown").values())
    assert rows.groupby(["point", "run"]).ngroups == 2 * len(delays)
    assert list(rows["latency_s"]) == pytest.approx(list(rows["network.link.delay_s"]), abs=1e-4)


@pytest.mark.long
@WITH_ADVICE
def test_the_cost_tables_of_stored_schemes_are_written_again(stored):
    paths = sorted((stored / "result").glob("*-costs.csv"))
    then = [path.read_text(encoding="utf-8") for path in paths]

    assert cli.main(["report", str(stored / "result")]) == 0

    assert len(then) == 2 and [path.read_text(encoding="utf-8") for path in paths] == then
    # LaTeX has another layout than then, with the same totals.
    assert "& 1.12 " in (stored / "result" / "computation-costs.tex").read_text(encoding="utf-8")
    assert "& 1,696 & 268 " in (stored / "result" / "communication-costs.tex").read_text(encoding="utf-8")


WITH_TRIALS = pytest.mark.parametrize("stored", marked(["1502613c", "59126cc1"]), indirect=True)  # a capacity, and doubt.json


@WITH_TRIALS
def test_a_stored_capacity_is_that_of_its_link(stored):
    (figure,) = il.Result(stored / "capacity").answer.figures

    assert figure.values[1] == pytest.approx(100e3 / 8 / 1024, rel=0.1)  # messages of 1 KB, without headers


@WITH_TRIALS
def test_stored_further_runs_still_settle_their_doubt(stored):
    answer = il.Result(stored / "doubt").answer

    (check,) = answer.checks[1]
    assert (check.further.passed, check.further.runs) == (True, 10) and "unreliable" not in str(answer)


@WITH_TRIALS
@pytest.mark.parametrize("name", ["capacity", "doubt"])
def test_a_run_keeps_its_stored_further_runs_and_prints_the_same_json_fields(stored, name, monkeypatch, capfd):
    monkeypatch.chdir(stored)
    monkeypatch.delenv("IOT_LEDGER_NO_ADVICE")
    then = json.loads((stored / "json" / f"{name}.json").read_text(encoding="utf-8"))
    finished = runs_in(stored / name)

    assert cli.main(["run", f"{name}.yaml", "--keep", "--out", name, "--json"]) == 0

    assert fields_in(then) <= fields_in(json.loads(capfd.readouterr().out))
    assert len(finished) > 1 and finished.items() <= runs_in(stored / name).items()
