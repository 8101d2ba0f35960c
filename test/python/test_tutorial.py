# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The tutorial, typed as it stands: its files are saved, its commands run, and they print what it
says.
"""

import re
import subprocess
from pathlib import Path

import pytest

import iotledger as il

pytestmark = pytest.mark.usefixtures("advice")

ROOT = Path(__file__).resolve().parents[2]
BLOCK = re.compile(r"^\.\. code-block:: (\w+)\n\n((?:   .*\n|\n)+)", re.MULTILINE)
COMMAND = re.compile(r"^\$ (.+)\n", re.MULTILINE)


def type_page(page, tmp_path):
    """Types a page of the manual in a folder, and compares what is printed. Returns the number of
    commands.
    """
    text = (ROOT / "doc" / page).read_text(encoding="utf-8")
    for name in ("iot-ledger", "analysis", "examples"):
        (tmp_path / name).symlink_to(ROOT / name)
    shell, expected = ["set -e"], []
    end = 0
    for block in BLOCK.finditer(text):
        code = re.sub("^   ", "", block[2], flags=re.MULTILINE).rstrip("\n") + "\n"
        named = re.findall(r"``([\w.]+)``:?\n*$", text[end : block.start()])
        end = block.end()
        if block[1] == "console":
            first, *rest = COMMAND.split(code)
            assert not first
            for command, printed in zip(rest[::2], rest[1::2]):
                shell.append(f"echo '$'; {command}")
                expected.append(printed)
        else:
            shell.append(f"cat >>{named[0]} <<'END'\n{code}END")

    done = subprocess.run(
        ["bash"], input="\n".join(shell), cwd=tmp_path, capture_output=True, text=True, check=False
    )

    assert done.returncode == 0, done.stderr[-3000:]
    for said, printed in zip(done.stdout.split("$\n")[1:], expected):
        assert said.startswith(printed.removesuffix("...\n"))
    return len(expected)


@pytest.mark.long
def test_the_tutorial_prints_what_it_says(tmp_path):
    assert type_page("tutorial.rst", tmp_path) == 5
    assert (tmp_path / "figure.pdf").stat().st_size > 5000


@pytest.mark.long
def test_the_steps_to_a_program_in_cpp_print_what_they_say(tmp_path):
    assert type_page("install.rst", tmp_path) == 4


@pytest.mark.long
def test_the_readme_prints_what_it_says(tmp_path):
    """Three dots stand for any lines. The search of a ledger's limit is the tutorial's, whose test
    runs it.
    """
    text = (ROOT / "README.md").read_text(encoding="utf-8")
    tutorial = re.sub("(?m)^   ", "", (ROOT / "doc" / "tutorial.rst").read_text(encoding="utf-8"))
    for name in ("iot-ledger", "analysis", "examples"):
        (tmp_path / name).symlink_to(ROOT / name)
    (tmp_path / "meter.py").write_text(
        re.search(r"(?s)```python\n(.*?)```", text)[1], encoding="utf-8"
    )
    _, *parts = COMMAND.split("".join(re.findall(r"(?s)```console\n(.*?)```", text)))
    shown = {command: printed for command, printed in zip(parts[::2], parts[1::2]) if printed}

    assert len(shown) == 5
    for command, printed in shown.items():
        said = (
            tutorial.partition(f"$ {command}\n")[2]
            if " find " in command
            else subprocess.run(
                command,
                shell=True,
                cwd=tmp_path,
                capture_output=True,
                text=True,
                check=" explore " not in command,
            ).stdout
        )
        assert re.match(".*".join(map(re.escape, printed.split("...\n"))), said, re.DOTALL), said
    for study in ("key-verification-scale", "fabric-batching"):
        answer = il.Result(tmp_path / "results" / study).answer
        stable = [point for point, marks in answer.marks.items() if "overloaded" not in marks]
        for figure in answer.figures:
            assert max(figure.ci95[point] / figure.values[point] for point in stable) < 0.1
