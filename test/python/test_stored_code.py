# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Commands name the code of a result before they execute it, and others never execute it."""

import contextlib
import io
import json
import os
import pickle
import pty
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

import iotledger as il
from iotledger import cli
from iotledger._runs import sweeps

pytestmark = pytest.mark.long

PLANT = """\
check: "plant:check"
network: { fidelity: message }
devices: { duration: 5s, meter: { program: "plant:meter" } }
"""
PROGRAM = """\
import os
open(os.environ.get("MARK", os.devnull), "w").close()

async def meter(node):
    await node.sleep("2s")
    await node.publish("meter", 1, qos=1)

def check(result):
    return None
"""
LEDGER = """\
network: { fidelity: message }
fabric: { organizations: 1, orderers: 1, chaincode: ./contract }
workload:
  workspace: bench
  rounds: [{ label: a, module: load.js, txNumber: 1, rateControl: { type: fixed-rate } }]
"""
NOTE = "note: this command executes code from a result:\n"
COPY = "r/inputs/code/plant.py"
QUESTION = "[y/N]"
MARK = Path("mark")


class Terminal(io.TextIOWrapper):
    def isatty(self):
        return True


def call(*arguments, typed="n\n", stream=Terminal):
    """Return the exit code and the standard error of a command."""
    said = stream(io.BytesIO(), write_through=True)
    with pytest.MonkeyPatch.context() as patch, contextlib.redirect_stderr(said):
        patch.setattr(sys, "stdin", stream(io.BytesIO(typed.encode())))
        code = cli.main(arguments)
    return code, said.buffer.getvalue().decode()


def decline(*arguments, typed="n\n"):
    code, said = call(*arguments, typed=typed)
    assert (code, said.count(QUESTION), MARK.exists()) == (2, 1, False), said
    return said


def edit(pattern, old, new):
    files = [file for file in Path().glob(pattern) if old in file.read_text()]
    assert files
    for file in files:
        file.write_text(file.read_text().replace(old, new))


def write_sources():
    Path("plant.yaml").write_text(PLANT)
    Path("plant.py").write_text(PROGRAM)


@pytest.fixture(scope="module")
def study(tmp_path_factory):
    folder = tmp_path_factory.mktemp("study")
    with contextlib.chdir(folder):
        write_sources()
        il.sweep("plant.yaml", out="r")
        il.run("plant.yaml", out="single")
    return folder


@pytest.fixture(autouse=True)
def received(study, tmp_path, monkeypatch):
    """The results, without the sources from which they were made."""
    for name in ("r", "single"):
        shutil.copytree(study / name, tmp_path / name)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("MARK", str(MARK.absolute()))


@pytest.mark.parametrize(
    "arguments",
    [
        ["trace", "r"],
        ["trace", "r/0001/run1"],
        ["trace", "single"],
        ["run", "r/scenario.yaml"],
        ["run", "r/scenario.yaml", "--out", "r"],
        ["run", "r/scenario.yaml", "--set", "sweep.devices.meter.count=[1, 2]"],
        ["run", "r/0001/scenario.yaml"],
        ["run", "includes.yaml"],
        ["check", "r/scenario.yaml"],
        ["check", "r/scenario.yaml", "--set", "network.link.delay=wrong"],
        ["find", "r/scenario.yaml", "devices.meter.count", "--while=loss < 1%"],
        ["explore", "r/scenario.yaml"],
        ["sensitivity", "r/scenario.yaml"],
        ["serve", "r/scenario.yaml", "--duration", "1s"],
        ["calibrate", "--fabric", "r/scenario.yaml", "peer.log"],
    ],
    ids=" ".join,
)
def test_a_command_names_the_code_and_a_no_or_a_missing_terminal_executes_nothing(arguments):
    Path("includes.yaml").write_text("include: r/scenario.yaml\n")

    said = decline(*arguments)
    code, without_terminal = call(*arguments, typed="y\n", stream=io.TextIOWrapper)

    assert said.startswith(NOTE) and "/inputs/code/plant.py\n" in said
    assert (code, MARK.exists()) == (2, False) and "--allow-code" in without_terminal


@pytest.mark.parametrize("typed", ["", "\n", "perhaps\n"])
def test_the_default_is_no(typed):
    decline("trace", "r", typed=typed)


def test_a_yes_on_a_real_terminal_executes_the_code():
    ours, theirs = pty.openpty()
    with open(ours, "r+b", buffering=0) as screen, open(theirs, "rb") as terminal:
        screen.write(b"y\n")
        environment = {**os.environ, "PYTHONPATH": str(Path(il.__file__).parents[1])}
        command = [sys.executable, "-m", "iotledger", "trace", "r"]
        subprocess.run(command, stdin=terminal, stderr=terminal, env=environment, check=True)

        assert QUESTION in screen.read(4096).decode() and MARK.exists()


def test_the_option_stands_for_a_yes():
    code, said = call("trace", "r", "--allow-code", stream=io.TextIOWrapper)

    assert (code, said, MARK.exists()) == (0, f"{NOTE}  {COPY}\n", True)


@pytest.mark.parametrize(
    "simulate",
    [
        lambda: il.trace("r"),
        lambda: il.trace("single"),
        lambda: il.run("r/scenario.yaml"),
        lambda: il.run({"include": "r/scenario.yaml"}),
        lambda: il.run(il.Scenario.load("r/scenario.yaml").at_point({}).copy().set("seed", 2)),
        lambda: il.run(pickle.loads(pickle.dumps(il.Scenario.load("r/scenario.yaml")))),
        lambda: il.Simulation("r/0001/scenario.yaml"),
        lambda: il.sweep("r/scenario.yaml"),
        lambda: il.find("r/scenario.yaml", "devices.meter.count", "loss < 1%"),
        lambda: il.explore("r/scenario.yaml"),
        lambda: il.sensitivity("r/scenario.yaml"),
    ],
)
def test_python_refuses_the_code(simulate):
    with pytest.raises(il.ScenarioError, match="inputs/code/plant.py.*allow_code"):
        simulate()

    assert not MARK.exists()


def test_python_executes_the_code_once_it_is_allowed():
    il.trace("r", allow_code=True)
    MARK.unlink()

    il.run(il.Scenario.load("r/scenario.yaml").allow_code())

    assert MARK.exists()


@pytest.mark.parametrize("simulate", [il.run, il.sweep])
def test_a_result_is_the_users_own_until_it_is_changed_or_moved(simulate):
    write_sources()
    simulate("plant.yaml", out="mine")
    Path("plant.py").unlink()

    assert call("trace", "mine", stream=io.TextIOWrapper)[0] == 0
    il.trace("mine")

    Path("mine").rename("moved")
    MARK.unlink()
    decline("trace", "moved")
    Path("moved").rename("mine")
    Path("mine/inputs/code/added.py").touch()
    decline("trace", "mine")


def test_sources_next_to_the_users_results_are_the_users_own():
    write_sources()

    for _ in range(2):
        il.run("plant.yaml", out=".")


def test_an_installed_function_that_the_users_result_names_is_not_asked_about():
    Path("own.yaml").write_text(
        "check: 'builtins:print'\ntraffic: { duration: 2s, publishers: { count: 1 } }\n"
    )
    il.sweep("own.yaml", out="mine")

    assert call("check", "mine/scenario.yaml", stream=io.TextIOWrapper)[0] == 0


@pytest.mark.parametrize("result", ["r", "single"])
def test_code_that_equals_the_users_own_is_only_named(result):
    write_sources()

    code, said = call("trace", result)

    assert code == 0 and said.endswith("plant.py (matches your own files)\n")


@pytest.mark.parametrize("result", ["r", "single"])
@pytest.mark.parametrize("name", ["plant.py", "added.py"])
def test_any_difference_from_the_users_files_is_asked_about(result, name):
    write_sources()
    Path(name if name == "plant.py" else f"{result}/inputs/code/{name}").write_text("# other\n")

    assert f"{result}/inputs/code/{name}\n" in decline("trace", result)


@pytest.mark.parametrize("result", ["r", "single"])
@pytest.mark.parametrize("origin", ["inputs/code", "mine", "../link"])
def test_an_original_inside_the_result_is_not_the_users_own(result, origin):
    shutil.copytree(f"{result}/inputs/code", f"{result}/mine")
    Path("link").symlink_to(f"{result}/mine")
    edit(f"{result}/**/manifest.json", '"../plant.py"', f'"{origin}/plant.py"')

    decline("trace", result)


@pytest.mark.parametrize("file", ["r/scenario.yaml", "includes.yaml"])
def test_an_installed_function_that_a_result_names_is_asked_about(file):
    write_sources()
    Path("includes.yaml").write_text("include: r/scenario.yaml\n")
    edit("r/scenario.yaml", "inputs/code/plant.py:check", "pprint:pprint")

    assert "  pprint:pprint\n" in decline("run", file)


def test_a_finding_is_part_of_a_result():
    Path("found").mkdir()
    with contextlib.chdir("found"):
        write_sources()
        Path("explore.json").touch()
        Path("report.html").touch()

    assert "  found/plant.py\n" in decline("run", "found/plant.yaml")


def test_a_folder_that_is_traced_is_a_result_without_any_manifest():
    recorded = Path("r/0001/run1/nodes.csv")  # earlier C++ programs wrote neither
    for file in (*Path("r").rglob("*.json"), recorded):
        file.unlink()
    edit("r/0001/scenario.yaml", "../inputs", str(Path("r/inputs").absolute()))

    assert f"  {COPY}\n" in decline("trace", "r")


def test_file_names_cannot_control_the_terminal():
    Path("r/inputs/code/a\x1b[2K\r\n\x9b\u202e.py").touch()

    assert r"code/a\x1b[2K\r\n\x9b\u202e.py" in decline("trace", "r")


def test_a_sweep_that_is_resumed_with_the_users_scenario_executes_no_copy(quick):
    write_sources()
    Path(COPY).write_text("raise SystemExit('the copy')")

    code, said = call("run", "plant.yaml", "--out", "r", "--set", "sweep.repetitions=2")

    assert code == 0 and NOTE not in said


def test_a_sweep_that_continues_with_its_stored_scenario_is_asked_about():
    write_sources()
    facts = json.loads(Path("r/manifest.json").read_text())
    facts["scenario"]["network"]["link"]["delay"] = "77ms"  # as if the default had changed
    Path("r/manifest.json").write_text(json.dumps(facts))
    shutil.copy(COPY, "r/inputs/code/other.py")
    edit("r/scenario.yaml", "plant.py:check", "other.py:check")

    assert "  r/inputs/code/other.py\n" in decline("run", "plant.yaml", "--out", "r", "--keep")


def test_chaincode_and_caliper_modules_are_code_too():
    Path("ledger.yaml").write_text(LEDGER)
    Path("contract").write_text('#!/bin/sh\ntouch "$MARK"\n')
    Path("contract").chmod(0o755)
    Path("bench").mkdir()
    Path("bench/load.js").write_text("require('fs').writeFileSync(process.env.MARK, '');\n")
    Path("begun").mkdir()
    sweeps.begin(sweeps.make_plan(il.Scenario.load("ledger.yaml").core, "begun"), replace=False)
    Path("contract").unlink()

    with_workspace = decline("run", "begun/scenario.yaml")
    shutil.rmtree("bench")
    alone = decline("run", "begun/scenario.yaml")

    assert "/load.js (matches your own files)\n" in with_workspace
    assert "/contract\n" in alone and "/load.js\n" in alone
    assert call("check", "begun/scenario.yaml")[0] == 0 and not MARK.exists()


@pytest.mark.parametrize("removed", [None, "**/nodes.csv", "r/manifest.json"])
def test_the_commands_that_read_a_result_execute_nothing(removed):
    for file in list(Path().glob(removed)) if removed else ():
        file.unlink()
    for file in Path().rglob("manifest.json"):
        facts = json.loads(file.read_text())
        files = facts["files"]
        facts["files"] = {name: files[name] for name in files if (file.parent / name).exists()}
        if removed == "**/nodes.csv":  # as in the releases whose nodes follow from the scenario
            facts |= {"format": 1, "versions": {"iot-ledger": "1.0.0"}}
        file.write_text(json.dumps(facts))

    for line in ("report r", "compare r/0001/run1 single", "init a --from r/scenario.yaml"):
        code, said = call(*line.split())
        assert code == 0 and NOTE not in said, said
    with contextlib.chdir("r/inputs/code"):
        assert call("list")[0] == call("explain", "check")[0] == 0
    result = il.Result("single")
    assert str(result) and len(result.nodes) and len(il.Scenario.load("r/scenario.yaml").nodes)
    assert str(il.compare(result, "r/0001/run1"))

    assert not MARK.exists()
