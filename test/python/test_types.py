# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Editors and type checkers understand the package."""

import importlib.util
import inspect
import pydoc
import re
from pathlib import Path

import jedi
import pytest

import iotledger as il
from test_own_code import python

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = """\
import iotledger as il

async def meter(node: il.Node) -> None:
    ack = await node.publish("meter", 7, qos=1)
    wait: float = ack.latency
    await node.sleep(wait)
    await node.slep("1s")
    text: str = await node.submit("report", node.name)

result = il.run({"devices": {"meter": {"program": meter}}})
result.plot("latency", "p95").savefig("a.pdf")
result.sumary
il.sweep("plant.yaml", {"mqtt.qos": [0, 1]}, repetitions="three")
message = il.Message("a", b"1", 0.0, mid=7)
message.dup = True
identifier: str = message.mid
"""
# Reading the libraries that the package imports would take most of the time.
ONLY_OURS = """\
[mypy]
cache_dir = /dev/null
follow_imports = skip
[mypy-iotledger.*]
follow_imports = normal
[mypy-numpy.*]
follow_imports_for_stubs = True
"""


def test_the_types_of_the_compiled_part_are_those_that_the_tool_makes():
    pytest.importorskip("mypy")  # the suite newest has none: other releases write other stubs
    spec = importlib.util.spec_from_file_location("stubs", ROOT / "tools" / "stubs.py")
    stubs = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(stubs)

    assert stubs.STUBS.read_text(encoding="utf-8") == stubs.make()


@pytest.mark.long
def test_mypy_finds_the_mistakes_of_a_program_and_nothing_else(tmp_path):
    """It looks on Python's path, where it takes only packages with the file py.typed."""
    (tmp_path / "plant.py").write_text(PROGRAM)

    (tmp_path / "mypy.ini").write_text(ONLY_OURS)
    printed, _ = python("-m", "mypy", "--strict", "plant.py", cwd=tmp_path).communicate()

    assert re.findall(r"^(.*?): error", printed, re.MULTILINE) == [
        f"plant.py:{line}" for line in (7, 8, 12, 13, 15, 16)
    ]


@pytest.mark.long
@pytest.mark.parametrize(
    "typed, names",
    [
        ("il.", {"run", "sweep", "Simulation", "Node", "Refused"}),
        ("il.run({}).", {"summary", "devices", "plot", "telemetry"}),
        ("il.Scenario.load('a').set('b', 1).", {"to_yaml", "get"}),
        (
            "async def meter(node: il.Node):\n    node.",
            {"publish", "sleep", "submit", "random", "now"},
        ),
    ],
)
def test_an_editor_completes_names(typed, names, tmp_path, monkeypatch):
    monkeypatch.setattr(jedi.settings, "cache_directory", str(tmp_path))
    project = jedi.Project(tmp_path, added_sys_path=[str(ROOT / "analysis")])
    script = jedi.Script(
        "import iotledger as il\n" + typed,
        project=project,
        environment=jedi.InterpreterEnvironment(),
    )

    assert names <= {completion.name for completion in script.complete()}


def test_help_describes_all_that_is_public():
    for name in il.__all__:
        public = getattr(il, name)
        members = []
        if inspect.isclass(public):
            members = [
                member
                for called, member in vars(public).items()
                if not called.startswith("_")
                and (inspect.isfunction(member) or isinstance(member, property))
            ]

        if name == "Code":  # pybind11 adds this property to an enumeration
            members.remove(public.value)

        assert name in dir(il)
        assert [member for member in (public, *members) if not inspect.getdoc(member)] == []
    for public in (il.run, il.sweep, il.Node, il.Simulation, il.Result, il.State):
        assert not re.search(r"@(param|throws|return)", pydoc.render_doc(public)), public
