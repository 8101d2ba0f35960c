# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`explore` says "No" only if a plain run of a saved scenario shows the design's own failure."""

import errno
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import textwrap
import time
import uuid
from pathlib import Path

import pytest

import iotledger as il
from iotledger import cli
from iotledger._explore import judging
from iotledger._explore.runner import Runner
from test_explore import ROOT, TRAFFIC, designs  # noqa: F401

FIXED = "devices.service.parameters.fixed=true"


@pytest.fixture
def write_design(tmp_path, monkeypatch):
    """Return a function that writes design.py, and design.yaml with some keys."""
    monkeypatch.chdir(tmp_path)

    def write(code, **keys):
        Path("design.py").write_text(textwrap.dedent(code))
        scenario = {"check": "design:check", "network": {"fidelity": "message"}, **keys}
        Path("design.yaml").write_text(json.dumps(scenario))

    return write


def search(capsys, *options, file="design.yaml"):
    """Return the exit code of the command, and its JSON object."""
    code = cli.main(["explore", file, "--json", "--jobs", "1", *options])
    return code, json.loads(capsys.readouterr().out)


@pytest.mark.parametrize(
    "error",
    [OSError(errno.ENOSPC, os.strerror(errno.ENOSPC)), MemoryError(), KeyError("of the simulator")],
)
def test_a_shortage_or_an_error_of_the_simulator_is_not_the_designs(error):
    outcome = judging.of_error(error)

    assert outcome.error and not outcome.violations


@pytest.mark.long
@pytest.mark.parametrize("call", [1, 3, 6])
def test_a_run_whose_process_was_killed_is_repeated(write_design, capsys, call):
    code = f"""
        import os, signal

        def check(result):
            with open("calls", "a") as calls:
                calls.write(".")
            if os.path.getsize("calls") == {call}:
                os.kill(os.getpid(), signal.SIGKILL)
    """
    write_design(code, **TRAFFIC)

    exit_code, found = search(capsys, "--schedules", "5")

    assert (exit_code, found["passed"], found["errors"]) == (0, True, [])
    assert any("second attempt" in note and "SIGKILL" in note for note in found["notes"])
    assert not any("without forks" in note for note in found["notes"])


@pytest.mark.long
@pytest.mark.parametrize("room", ["4k", "40k"])
def test_a_full_disk_gives_no_verdict(designs, room):  # noqa: F811
    if not shutil.which("unshare") or subprocess.run(["unshare", "-rm", "true"]).returncode:
        pytest.skip("needs a mount namespace")
    Path("small").mkdir()
    script = (
        f"mount -t tmpfs -o size={room} none small && TMPDIR=$PWD/small "
        f"{sys.executable} -m iotledger explore billing.yaml --schedules 3 --set {FIXED}"
    )
    environment = {**os.environ, "PYTHONPATH": str(ROOT / "analysis")}
    ended = subprocess.run(
        ["unshare", "-rm", "sh", "-c", script], env=environment, capture_output=True, text=True
    )

    assert ended.returncode == 2 and "No space left on device" in ended.stderr.splitlines()[-1]
    assert "No:" not in ended.stdout
    summary = json.loads(Path("results/billing-explore/explore.json").read_text())
    assert not summary["failures"] and not summary["without_faults"] and summary["errors"]


@pytest.mark.long
def test_an_exception_in_the_check_is_an_error_with_a_scenario_that_shows_it(write_design, capsys):
    code = """
        async def lamp(node):
            node.disk["restarts"] = node.restarts
            await node.sleep(60)

        def check(result):
            assert {0: True}[result.disks["lamp1"]["restarts"]]
    """
    write_design(code, devices={"duration": "60s", "lamp": {"program": "design:lamp"}})

    exit_code, found = search(capsys, "--schedules", "6")

    (error,) = found["errors"]
    assert (exit_code, found["passed"], found["failures"]) == (2, False, [])
    assert error["text"].startswith("the check raised KeyError in design.py, line 7")
    assert not any(sentence.startswith("No:") for sentence in found["answer"])
    with pytest.raises(KeyError):
        il.run(error["file"])
    with pytest.raises(RuntimeError, match="Error of the search") as raised:
        il.explore("design.yaml", 6)
    assert raised.value.exploration.errors[0].schedule == error["schedule"]


@pytest.mark.long
def test_an_exception_in_a_program_is_a_failure_and_a_dying_process_is_an_error():
    async def fragile(node):
        if node.restarts:
            os._exit(7) if node.number == 1 else {}["setting"]
        while True:
            await node.sleep(1)
            node.publish("t")

    scenario = {
        "check": lambda result: None,
        "network": {"fidelity": "message"},
        "devices": {"duration": "30s", "fragile": {"program": fragile, "count": 2}},
        "explore": {"types": "crash", "faults": 1, "nodes": "fragile"},
    }
    exploration = il.explore(scenario, 8)

    (raising,), (dying,) = exploration.failures, exploration.errors
    assert raising.text.startswith("KeyError in test_explore_blame.py, line") and raising.replays
    assert dying.text == "the simulation's process died: exit code 7"
    assert (raising.faults[0].node, dying.faults[0].node) == ("fragile2", "fragile1")


SPOOLS = {  # each is new and empty in a plain run, but forks would share it
    "open file": 'FILE = tempfile.NamedTemporaryFile("a"); PATH = FILE.name',
    "folder": 'PATH = tempfile.mkdtemp(dir=".") + "/spool"',
}


@pytest.mark.long
@pytest.mark.parametrize("verdict", ['"spooled twice"', "None"])
@pytest.mark.parametrize("spool", SPOOLS)
def test_a_file_that_forks_share_ends_the_forks(write_design, capsys, spool, verdict):
    code = f"""
        import tempfile
        {SPOOLS[spool]}

        async def meter(node):
            with open(PATH, "a+") as spool:
                for number in range(12):
                    await node.sleep("5s")
                    if node.is_connected:
                        node.publish("readings", number, qos=1)
                    else:
                        print(number, file=spool, flush=True)
                spool.seek(0)
                node.disk["spooled"] = spool.read().split()

        def check(result):
            spooled = result.disks["meter1"]["spooled"]
            return {verdict} if len(spooled) > len(set(spooled)) else None
    """
    devices = {"duration": "3min", "meter": {"program": "design:meter"}}
    write_design(code, devices=devices, explore={"nodes": "broker", "types": "stop"})

    exit_code, found = search(capsys, "--schedules", "12")

    assert exit_code == 0 and any("without forks" in note for note in found["notes"])
    assert not list(Path("results/design-explore").glob("*.yaml"))


@pytest.mark.long
def test_code_with_a_thread_is_not_forked(designs, capsys):  # noqa: F811
    program = Path("billing.py")
    pool = "from concurrent.futures import ThreadPoolExecutor\nPOOL = ThreadPoolExecutor(1)\n"
    wait = "POOL.submit(int).result()"
    used = program.read_text().replace('sleep("5s")', f'sleep("5s"); {wait}')
    program.write_text(f"{used}{pool}{wait}\n")

    exit_code, found = search(capsys, "--schedules", "4", "--set", FIXED, file="billing.yaml")

    assert exit_code == 0 and found["notes"][0].startswith("your code starts a thread")


@pytest.mark.long
def test_runs_that_differ_without_faults_are_named_first_and_no_effect_is_counted():
    async def meter(node):
        while node.now < 10:
            await node.sleep(1)
            node.disk["id"] = str(uuid.uuid4())

    devices = {"duration": "30s", "meter": {"program": meter}}
    exploration = il.explore({"check": lambda result: None, "devices": devices}, 3)

    assert exploration.passed and not exploration.is_repeatable
    assert str(exploration).startswith("Two runs without added faults differ")
    assert "effect:" not in str(exploration) and exploration.coverage.effective_schedules is None


@pytest.mark.long
@pytest.mark.parametrize("call, message", [(1, "only one of two runs"), (3, "not happen again")])
def test_a_failure_that_happens_once_is_no_verdict(write_design, capsys, call, message):
    code = f"""
        import os, uuid

        async def idle(node):
            node.disk["id"] = str(uuid.uuid4())
            await node.sleep(30)

        def check(result):
            with open("calls", "a") as calls:
                calls.write(".")
            return os.path.getsize("calls") != {call}
    """
    write_design(code, devices={"duration": "30s", "idle": {"program": "design:idle"}})

    exit_code, found = search(capsys, "--schedules", "2")

    assert (exit_code, found["failures"], found["without_faults"]) == (2, [], [])
    assert message in found["errors"][0]["text"]


@pytest.mark.long
def test_all_printed_replay_commands_run_one_after_the_other(designs, capsys):  # noqa: F811
    options = ["--set", "explore.nodes=[broker, logger]", "--schedules", "30"]
    cli.main(["explore", "logger.yaml", *options])
    files = re.findall(r"replay: \S+ run (\S+)", capsys.readouterr().out)

    assert len(files) > 1 and sorted(files) == sorted(map(str, Path().glob("results/*/*.yaml")))
    for file in files:
        assert cli.main(["run", file]) == 1
        assert "never stored" in capsys.readouterr().out


@pytest.mark.long
def test_a_finding_is_on_disk_even_if_the_search_is_killed(designs):  # noqa: F811
    command = [sys.executable, "-m", "iotledger", "explore", "logger.yaml", "--seconds", "600"]
    environment = {**os.environ, "PYTHONPATH": str(ROOT / "analysis")}
    saved = Path("results/logger-explore/never-stored.yaml")
    with subprocess.Popen(command, env=environment) as process:
        while process.poll() is None and not saved.exists():
            time.sleep(0.1)
        process.kill()

    assert process.returncode == -signal.SIGKILL and not il.run(saved).answer.is_met


GLITCH = """
    import os, threading
    {thread}

    async def lamp(node):
        node.disk["restarts"] = node.restarts
        await node.sleep(60)

    def check(result):
        if result.disks["lamp1"]["restarts"]:
            with open("calls", "a") as calls:
                calls.write(".")
            return os.path.getsize("calls") > 2
"""
LAMP = {"duration": "60s", "lamp": {"program": "design:lamp"}}


@pytest.mark.long
@pytest.mark.parametrize("thread", ["", "threading.Timer(9, int).start()"])
def test_a_failure_that_later_plain_runs_refute_is_withdrawn(write_design, capsys, thread):
    write_design(GLITCH.format(thread=thread), devices=LAMP)

    exit_code, found = search(capsys, "--schedules", "1")

    assert (exit_code, found["failures"]) == (2, [])
    assert "did not happen again" in found["errors"][0]["text"]
    assert not list(Path("results/design-explore").glob("*.yaml"))


@pytest.mark.long
def test_an_interrupted_replay_refutes_nothing(write_design, capsys, monkeypatch):
    def interrupt(runner, file):
        raise KeyboardInterrupt

    write_design(GLITCH.format(thread=""), devices=LAMP)
    monkeypatch.setattr(Runner, "replay", interrupt)

    exit_code, found = search(capsys, "--schedules", "1")

    assert (exit_code, found["interrupted"], found["errors"]) == (1, True, [])
    assert found["notes"][0].startswith("1 kind of failure had no replay")


@pytest.mark.long
def test_without_forks_an_import_in_a_branch_does_not_make_workers_matter(write_design):
    code = """
        import tempfile
        FILE = tempfile.TemporaryFile()

        async def lamp(node):
            if node.restarts:
                import mailbox, xml.dom.minidom
                await node.receive("7s")
            await node.sleep(60)

        def check(result):
            return None
    """
    write_design(code, devices=LAMP)

    assert il.explore("design.yaml", 14, jobs=1) == il.explore("design.yaml", 14, jobs=3)


@pytest.mark.long
def test_a_failure_that_earlier_runs_have_left_in_a_file_is_not_the_designs(write_design, capsys):
    code = """
        import os

        async def lamp(node):
            with open("boots", "a") as boots:
                boots.write("." * node.restarts)
            await node.sleep(60)

        def check(result):
            return os.path.getsize("boots") < 10
    """
    write_design(code, devices=LAMP, explore={"faults": 1, "types": "crash"})

    exit_code, found = search(capsys, "--schedules", "12")

    assert (exit_code, found["failures"]) == (2, [])
    assert "without faults too" in found["errors"][0]["text"]
