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
