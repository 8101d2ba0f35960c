# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The command line: what users type, see and get as exit code."""

import contextlib
import errno
import json
import os
import re
import signal
import subprocess
import sys
import time
from pathlib import Path

import fake_core
import fake_ledger
import pandas
import pytest
from fake_sweep import ANALYSIS, HERE, RUN_POINT, TWO_AXES, digests, fake  # noqa: F401
from fake_sweep import make_older, stamps
from iotledger import cli
from iotledger._base.points import Point
from iotledger._results.result import Result
from iotledger._runs.fork_server import SERVERS
from iotledger._subjects.tables import Tables
from iotledger._subjects import failures

# The command line with the fake simulator, in a process of its own. It heeds interrupts, which a shell
# has ignored in what it starts in the background, and hangups, which nohup has.
PROGRAM = ("import signal; signal.signal(signal.SIGINT, signal.default_int_handler); "
           "signal.signal(signal.SIGHUP, signal.SIG_DFL); "
           "import sys, fake_core; fake_core.install(); "
           "from iotledger import cli; "
           f"sys.exit(cli.main(sys.argv[1:], run_point='{RUN_POINT}'))")


@pytest.fixture
def scenario(tmp_path, monkeypatch):
    """A scenario file, in the working directory."""
    monkeypatch.chdir(tmp_path)
    path = tmp_path / "two-axes.yaml"
    path.write_text(TWO_AXES, encoding="utf-8")
    return str(path)


def call(*arguments):
    """Runs a command. @return its exit code"""
    try:
        return cli.main([str(argument) for argument in arguments], run_point=RUN_POINT)
    except SystemExit as stop:
        return stop.code


def test_run_shows_a_summary_and_says_where_results_are(scenario, capfd):
    assert call("run", scenario, "--jobs", 2, "--all") == 0
    said = capfd.readouterr()
    assert "results/fake-sweep/report.html" in said.out
    assert re.fullmatch(r"took:    \d+ s", said.out.splitlines()[-1])
    rows = [line for line in said.out.splitlines() if line.startswith("│")]
    assert len(rows) == 4 * 3 and all("ms" in row and " to " in row for row in rows)
    assert "8 of 8 runs finished" in said.err
    assert len(said.err.splitlines()) <= 3
    merged = json.loads(Path("results/fake-sweep/manifest.json").read_text(encoding="utf-8"))
    assert len(merged["runs"]) == 8


def test_settings_and_seed_reach_the_run(quick, scenario):
    assert call("run", scenario, "--set", "keyVerification.rounds=7", "--seed", 5, "--out",
                "mine") == 0
    manifest = json.loads(Path("mine/0001-devices=3,delay=0ms/run1/manifest.json").read_text(
        encoding="utf-8"))
    assert manifest["seed"] == 5
    assert manifest["scenario"]["keyVerification"]["rounds"] == 7


@pytest.mark.parametrize("arguments, said", [
    (["run", "absent.yaml"], "absent.yaml:0: file: expected a scenario"),
    (["run", "two-axes.yaml", "--set", "keyVerification.device=3"],
     "--set: keyVerification.device: expected a known key, did you mean 'devices'?"),
    (["run", "two-axes.yaml", "--set", "keyVerification.devices=1"],
     "--set: keyVerification.devices: expected a number from 2, got '1'"),
    (["run", "two-axes.yaml", "--set", "devices"], "--set: expected KEY=VALUE, got 'devices'"),
    (["run", "two-axes.yaml", "--jobs", "0"], "--jobs: expected a whole number from 1, got '0'"),
    (["run", "two-axes.yaml", "--out", "two-axes.yaml/below"],
     "two-axes.yaml/below: cannot write results here: Not a directory"),
    (["run", "two-axes.yaml", "--out", "/proc/nowhere"],
     "/proc/nowhere: cannot write results here: No such file or directory"),
    (["run", "two-axes.yaml", "--pcap-nodes", "broker,server"],
     "--pcap-nodes: nodes: expected names or globs, got 'server'"),
    (["run", "two-axes.yaml", "--out", ""], "--out: expected a name, got nothing"),
    (["run", "two-axes.yaml", "--set", "seed=\udcff"], "expected arguments in UTF-8"),
    (["run"], "required: SCENARIO.yaml"),
    (["fly"], "invalid choice: 'fly'"),
    ([], "required: COMMAND"),
    (["report", "absent"], "absent: expected a folder of finished results"),
    (["calibrate", "-o", "absent/profile.yaml"], "expected a file in a folder that exists"),
])
def test_bad_input_is_one_line_and_exit_code_2(scenario, capfd, arguments, said):
    assert call(*arguments) == 2
    lines = capfd.readouterr().err.splitlines()
    assert len(lines) == 1
    assert said in lines[0]


def test_too_little_memory_is_one_line_and_exit_code_1(scenario, capfd, monkeypatch):
    def load(path, overrides):
        raise MemoryError("std::bad_alloc")

    monkeypatch.setattr("fake_core.Scenario.load", load)
    assert call("run", scenario) == 1
    assert len(capfd.readouterr().err.splitlines()) == 1


def test_warnings_are_said_once_and_kept_in_the_manifests(quick, scenario, capfd):
    assert call("run", scenario, "--set", "test.warnings=['b.yaml:3: trim: no effect']") == 0
    said = capfd.readouterr().err.splitlines()
    assert said.count("warning: b.yaml:3: trim: no effect") == 1
    for path in ("manifest.json", "0001-devices=3,delay=0ms/run1/manifest.json"):
        facts = json.loads(Path("results/fake-sweep", path).read_text(encoding="utf-8"))
        assert facts["warnings"] == ["b.yaml:3: trim: no effect"]


def test_what_runs_warn_of_is_said_once_after_them(quick, scenario, capfd):
    assert call("run", scenario, "--set", "test.missed=['faults: no crash at 9s']") == 0
    assert capfd.readouterr().err.splitlines()[-1] == "warning: faults: no crash at 9s"


def test_a_node_that_is_not_there_is_not_recorded_in_silence(quick, scenario, capfd):
    assert call("run", scenario, "--set", "sweep={}", "--pcap-nodes", "broker,device9") == 0
    assert ("warning: --pcap-nodes: no node with packets is called device9, so nothing is recorded for that name"
            in capfd.readouterr().err)


@pytest.mark.long
@SERVERS.kept()
def test_what_is_to_be_recorded_decides_which_runs_are_made_anew(quick, scenario):
    folder = Path("results/fake-sweep")
    command = ["run", scenario, "--set", "sweep.repetitions=1"]
    assert call(*command) == 0
    plain = stamps(folder)
    assert call(*command, "--pcap-nodes", "broker") == 0
    recorded = stamps(folder)
    assert len(list(folder.glob("*/run*/pcap/broker.pcap"))) == 4
    assert not set(plain.values()) & set(recorded.values())
    lost = next(folder.glob("*/run*/pcap/broker.pcap"))
    lost.unlink()
    assert call(*command) == 0  # a recording that nobody asks for does no harm, nor does its loss
    assert stamps(folder) == recorded
    assert call(*command, "--pcap-nodes", "broker") == 0
    assert lost.exists()
    again = stamps(folder)
    assert len(set(again.values()) - set(recorded.values())) == 1
    recorded = again
    assert call(*command, "--pcap") == 0
    both = stamps(folder)
    assert not set(recorded.values()) & set(both.values())
    assert call(*command, "--pcap", "--netanim") == 0
    assert len(list(folder.glob("*/run*/netanim.xml"))) == 4
    drawn = stamps(folder)
    assert not set(both.values()) & set(drawn.values())
    assert call(*command, "--messages") == 0
    assert not set(drawn.values()) & set(stamps(folder).values())
    rows = (folder / "messages.csv").read_text(encoding="utf-8").splitlines()
    assert len(rows) == 1 + 2 * (3 + 10)  # devices, at two delays


def test_a_bad_value_in_a_sweep_runs_nothing(scenario, capfd):
    Path(scenario).write_text(TWO_AXES.replace("[3, 10]", "[3, 0]"), encoding="utf-8")
    assert call("run", scenario) == 2
    assert "expected a number from 2, got '0'" in capfd.readouterr().err
    assert not Path("results").exists()


@pytest.mark.long
@SERVERS.kept()
def test_results_of_another_scenario_are_replaced_only_when_asked(scenario, capfd):
    command = ("run", scenario, "--set", "sweep={keyVerification.devices: [3]}")
    assert call(*command) == 0
    before = digests("results/fake-sweep")
    capfd.readouterr()
    other = (*command, "--set", "keyVerification.rounds=2")
    assert call(*other) == 2
    assert capfd.readouterr().err == (
        "results/fake-sweep: has the results of another scenario (keyVerification.rounds: 3 there, 2 here); "
        "choose another folder with --out, or add --replace\n")
    assert digests("results/fake-sweep") == before
    assert call(*other, "--out", "elsewhere") == 0
    assert call(*other, "--replace") == 0
    assert digests("results/fake-sweep") == digests("elsewhere")
    assert call(*other) == 0


def test_runs_of_another_build_are_named_and_stay_when_asked(quick, tmp_path, monkeypatch, capfd):
    monkeypatch.chdir(tmp_path)
    Path("one.yaml").write_text("name: one\n", encoding="utf-8")
    assert call("run", "one.yaml") == 0
    make_older(Path("results/one"), lambda scenario: None)
    before = stamps("results/one")
    assert call("run", "one.yaml", "--keep") == 0
    assert "warning" not in capfd.readouterr().err and stamps("results/one") == before
    assert call("run", "one.yaml") == 0
    assert capfd.readouterr().err.startswith(
        "warning: results/one: 1 finished run of another build of the program is repeated; --keep ")
    assert stamps("results/one") != before


def test_results_never_overwrite_their_scenario(tmp_path, monkeypatch, capfd):
    monkeypatch.chdir(tmp_path)
    Path("scenario.yaml").write_text(TWO_AXES, encoding="utf-8")
    assert call("run", "scenario.yaml", "--out", ".") == 2
    assert Path("scenario.yaml").read_text(encoding="utf-8") == TWO_AXES
    assert len(capfd.readouterr().err.splitlines()) == 1


def test_results_never_take_the_place_of_other_files(scenario, capfd):
    for name in ("summary.csv", "manifest.json", "scenario.yaml"):
        Path("mine").mkdir(exist_ok=True)
        Path("mine", name).write_text("{}", encoding="utf-8")
        assert call("run", scenario, "--out", "mine") == 2
        assert capfd.readouterr().err.startswith(f"mine/{name}: cannot write results here: ")
        assert Path("mine", name).read_text(encoding="utf-8") == "{}"
        Path("mine", name).unlink()
    assert not list(Path("mine").iterdir())


def test_a_full_disk_is_one_line_and_leaves_nothing_half_made(scenario, capfd, monkeypatch):
    def build(out, *_):
        (out / "summary.csv").touch()
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr("iotledger._wording.report.build", build)
    assert call("run", scenario) == 1
    assert capfd.readouterr().err.splitlines()[-1] == (
        "iot-ledger: results/fake-sweep: No space left on device")
    assert [path.name for path in Path("results/fake-sweep").iterdir() if path.is_file()] == [
        "scenario.yaml"]


def run_redirected(scenario, redirection):
    program = f'"$0" -c "$1" run {scenario} --set sweep={{}} {redirection}; exit ${{PIPESTATUS[0]}}'
    return subprocess.run(["bash", "-c", program, sys.executable, PROGRAM], text=True,
                          env={**os.environ, "PYTHONPATH": os.pathsep.join([HERE, ANALYSIS])},
                          capture_output=True, check=False)


@pytest.mark.long
@pytest.mark.parametrize("redirection, code", [
    ("2>&1 | true", 1), ("<&- >&-", 0), ("2>&-", 0), ("<&- >&- 2>&-", 0)])
def test_streams_that_take_nothing_are_no_riddle(scenario, redirection, code):
    ended = run_redirected(scenario, redirection)
    assert ended.returncode == code
    assert "Traceback" not in ended.stderr


@pytest.mark.long
@pytest.mark.parametrize("redirection, said", [
    ("| true", ""), ("--all | true", ""), (">/dev/full", "No space left on device")])
def test_an_answer_that_cannot_be_printed_loses_no_results(scenario, redirection, said):
    ended = run_redirected(scenario, redirection)

    assert ended.returncode == 1
    assert "Traceback" not in ended.stderr and said in ended.stderr
    assert {"manifest.json", "report.html", "summary.csv"} <= set(os.listdir("results/fake-sweep"))


@pytest.mark.long
def test_a_terminal_is_never_too_narrow_or_too_plain_for_the_summary(scenario):
    program = [sys.executable, "-c", PROGRAM, "run", scenario, "--all", "--set",
               "sweep={keyVerification.devices: [2]}"]
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join([HERE, ANALYSIS]),
                   "PYTHONIOENCODING": "ascii", "COLUMNS": "9", "FORCE_COLOR": "1"}
    ended = subprocess.run(program, env=environment, capture_output=True, text=True, check=True)
    assert all(text in ended.stdout for text in ("devices", "register", "datasend"))


def test_failed_runs_are_named_and_exit_code_is_1(scenario, capfd):
    assert call("run", scenario, "--set", "test.crash=abort", "--set", "test.only=2") == 1
    said = capfd.readouterr()
    failed = [line for line in said.err.splitlines() if line.startswith("failed: ")]
    assert failed == ["failed: 0001-devices=3,delay=0ms run2 and 3 more: ended by SIGABRT: terminate "
                      "called: the fake is tired"]
    assert "4 of 8 runs failed: no summary is written" in said.err
    assert said.out == ""


@pytest.mark.long
def test_a_run_in_which_nothing_worked_says_why_each_time(scenario, capfd):
    command = ["run", scenario, "--set", "sweep={}", "--set", "test.lose=3"]
    said = "failed: no operation succeeded"
    why = "Nothing succeeded: none of 3 operations completed: 3 timeout."
    assert call(*command) == 1
    printed = capfd.readouterr()
    assert printed.err.splitlines()[-1] == said and why in printed.out
    made = stamps("results/fake-sweep")
    assert call(*command) == 1
    printed = capfd.readouterr()
    assert printed.err == f"{said}\n" and why in printed.out
    assert len(made) == 1 and stamps("results/fake-sweep") == made


def test_points_at_which_nothing_worked_are_a_warning_if_others_did(scenario, capfd):
    assert call("run", scenario, "--set", "sweep={test.lose: [0, 2, 3]}") == 0
    assert capfd.readouterr().err.splitlines()[1:] == [
        "3 of 3 runs finished",
        "warning: no operation succeeded at 0003-lose=3: none of 3 operations completed: 3 timeout"]


def write_table(path, columns, rows):
    """A merged table with all the columns that runs write, of which few matter."""
    columns = ["point", *columns.split(",")]
    pandas.DataFrame(rows).assign(run=1).reindex(columns=columns).to_csv(path, index=False)


def test_a_ledger_that_took_nothing_says_why(tmp_path):
    codes = [*5 * ["MVCC_READ_CONFLICT"], "UNKNOWN", *3 * ["UNAVAILABLE"]]
    write_table(tmp_path / "transactions.csv", fake_ledger.TRANSACTIONS, [
        *({"point": 1, "code": code} for code in codes),
        {"point": 2, "code": "UNKNOWN"}, {"point": 2, "code": "VALID"}])
    write_table(tmp_path / "events.csv", fake_ledger.EVENTS, [
        {"point": 1, "event": event, "detail": detail} for event, detail in (
            ("failed", "a 5 MVCC_READ_CONFLICT"), ("crash", ""), ("failed", "b 2 1 UNKNOWN: odd"),
            ("failed", "b 2 3 UNAVAILABLE: connection refused"))])
    points = [Point(number, {}, f"{number:04}", "") for number in (1, 2, 3)]
    assert failures.find(Tables(tmp_path, points)) == {
        1: "none of 9 transactions succeeded: 5 MVCC_READ_CONFLICT, 3 UNAVAILABLE "
           "(connection refused), 1 odd",
        3: "no transaction was sent"}


@pytest.mark.parametrize("rounds, operations, line", [
    (2, {"register": "ok"}, "no verification began"),
    (2, {"register": "ok", "flood": "accepted"}, "no verification began"),
    (0, {"flood": "accepted"}, None), (0, {"register": "ok"}, None),
    (0, {"register": "timeout"}, "no operation completed: 1 timeout")])
def test_rounds_that_were_wanted_decide_whether_something_worked(tmp_path, rounds, operations, line):
    write_table(tmp_path / "operations.csv", fake_core.COLUMNS, [
        {"point": 1, "operation": operation, "outcome": outcome}
        for operation, outcome in operations.items()])
    point = Point(1, {}, "0001", f"keyVerification: {{rounds: {rounds}}}")
    assert failures.find(Tables(tmp_path, [point])) == ({1: line} if line else {})


def descendants(process):
    """Processes started by one, directly or not: of a sweep, the fork server and the runs."""
    children = []
    with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # it has just ended
        for task in Path(f"/proc/{process}/task").glob("*/children"):
            children += map(int, task.read_text().split())
    return [*children, *(own for child in children for own in descendants(child))]


@pytest.mark.long
def test_interrupt_stops_at_once_and_the_same_command_resumes(scenario, tmp_path, monkeypatch, capfd):
    folder = tmp_path / "out"
    command = [sys.executable, "-c", PROGRAM, "run", scenario, "--jobs", "2", "--out", folder]
    slow = ["--set", "test.sleep=600", "--set", "test.only=2"]  # repetition 1 is quick
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join([HERE, ANALYSIS])}
    process = subprocess.Popen([*command, *slow], env=environment, stderr=subprocess.PIPE,
                               text=True)
    deadline = time.monotonic() + 120
    # Longest first: both repetitions of a point start before the next point's.
    while len(stamps(folder)) < 1 or len(descendants(process.pid)) < 3:
        assert process.poll() is None and time.monotonic() < deadline
        time.sleep(0.05)
    workers = descendants(process.pid)
    process.send_signal(signal.SIGINT)
    said = process.communicate(timeout=60)[1]
    assert process.returncode == 1
    assert "of 8 runs finished, kept in" in said and "Traceback" not in said
    assert not any(Path(f"/proc/{worker}").exists() for worker in workers)
    assert not list(folder.glob("*/.*.part")) and not (folder / "summary.csv").exists()
    kept = stamps(folder)
    assert kept

    # The scenario is the same; only the fake does not sleep any more.
    monkeypatch.setenv("FAKE_AWAKE", "1")
    assert call(*command[3:], *slow) == 0
    assert f"{len(kept)} of them finished before" in capfd.readouterr().err
    assert {name: stamp for name, stamp in stamps(folder).items() if name in kept} == kept
    assert (folder / "report.html").exists()


def is_running(process):
    """Whether a process is there and no mere zombie."""
    try:
        return Path(f"/proc/{process}/stat").read_text(encoding="utf-8").rpartition(")")[2][1] != "Z"
    except OSError:
        return False


@pytest.mark.long
@pytest.mark.parametrize("signal_number, patience, runs", [  # with few runs left, a thread loads the report's libraries
    (signal.SIGKILL, 0, 5), (signal.SIGKILL, 1, 5), (signal.SIGTERM, 1, 2), (signal.SIGHUP, 1, 5)])
def test_workers_end_with_their_parent(quick, scenario, tmp_path, monkeypatch, signal_number, patience, runs):
    command = [sys.executable, "-c", PROGRAM, "run", scenario, "--jobs", "2", "--out",
               tmp_path / "out", "--set", "test.sleep=600", "--set", f"sweep={{repetitions: {runs}}}"]
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join([HERE, ANALYSIS])}
    process = subprocess.Popen(command, env=environment, stderr=subprocess.DEVNULL)
    while len(workers := descendants(process.pid)) < (3 if patience else 2):
        assert process.poll() is None
        time.sleep(0.001)
    time.sleep(patience)  # without any, they are not yet ready to run
    process.send_signal(signal_number)
    process.wait(timeout=60)
    deadline = time.monotonic() + 20
    while any(is_running(worker) for worker in workers):
        assert time.monotonic() < deadline
        time.sleep(0.05)
    monkeypatch.setenv("FAKE_AWAKE", "1")
    assert call(*command[3:]) == 0
    assert not list((tmp_path / "out").glob("*/.*"))


# An interrupt comes at any moment: also when the first of the futures that are to be awaited is locked.
UNFORTUNATE = '''
import os, signal
from concurrent.futures import _base

def enter(self):
    for future in self.futures:
        future._condition.acquire()
        if interrupts:
            os.kill(os.getpid(), interrupts.pop())

interrupts = [signal.SIGINT]
_base._AcquireFutures.__enter__ = enter
'''


def test_interrupt_stops_at_whatever_moment_it_comes(scenario, tmp_path):
    ended = subprocess.run([sys.executable, "-c", UNFORTUNATE + PROGRAM, "run", scenario, "--jobs",
                            "2", "--out", tmp_path / "out", "--set", "test.sleep=600"],
                           env={**os.environ, "PYTHONPATH": os.pathsep.join([HERE, ANALYSIS])},
                           stderr=subprocess.PIPE, text=True, timeout=60, check=False)
    assert ended.returncode == 1
    assert "0 of 8 runs finished, kept in" in ended.stderr and "Traceback" not in ended.stderr


@pytest.mark.long
def test_report_is_made_anew(scenario, capfd):
    assert call("run", scenario) == 0
    folder = Path("results/fake-sweep")
    before = digests(folder)
    (folder / "report.html").unlink()
    (folder / "operations.csv").unlink()
    assert call("report", folder) == 0
    assert digests(folder) == before


@pytest.mark.long
def test_a_report_is_made_of_what_has_finished(scenario, capfd):
    folder = Path("results/fake-sweep")
    assert call("run", scenario, "--set", "test.crash=error", "--set", "test.only=2") == 1  # the second run of each point
    capfd.readouterr()
    assert call("report", folder) == 0
    said = capfd.readouterr().out
    assert "sending data" in said and said.endswith("report:  results/fake-sweep/unfinished/report.html\n")
    assert "4 of 8 runs had finished" in (folder / "unfinished" / "report.html").read_text(encoding="utf-8")
    assert len(Result(folder / "unfinished").operations["run"].unique()) == 1
    assert not (folder / "manifest.json").exists()

    (folder / "scenario.yaml").rename("away.yaml")
    assert call("report", folder) == 2
    assert len(capfd.readouterr().err.splitlines()) == 1

    Path("away.yaml").rename(folder / "scenario.yaml")
    assert call("run", scenario, "--replace") == 0
    assert (folder / "report.html").exists() and not (folder / "unfinished").exists()
