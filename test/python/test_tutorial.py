# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The tutorial, typed as it stands: its files are saved, its commands run, and they print what it says."""

import re
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
BLOCK = re.compile(r"^\.\. code-block:: (\w+)\n\n((?:   .*\n|\n)+)", re.MULTILINE)
COMMAND = re.compile(r"^\$ (.+)\n", re.MULTILINE)


@pytest.mark.long
def test_the_tutorial_prints_what_it_says(tmp_path):
    text = (ROOT / "doc" / "tutorial.rst").read_text(encoding="utf-8")
    for name in ("iot-ledger", "analysis", "examples"):
        (tmp_path / name).symlink_to(ROOT / name)
    shell, expected = ["set -e"], []
    end = 0
    for block in BLOCK.finditer(text):
        code = re.sub("^   ", "", block[2], flags=re.MULTILINE).rstrip("\n") + "\n"
        named = re.findall(r"``([\w.]+)``:?\n*$", text[end:block.start()])
        end = block.end()
        if block[1] == "console":
            first, *rest = COMMAND.split(code)
            assert not first
            for command, printed in zip(rest[::2], rest[1::2]):
                shell.append(f"echo '$'; {command}")
                expected.append(printed)
        elif named:
            shell.append(f"cat >>{named[0]} <<'END'\n{code}END")
        else:
            assert code in (ROOT / "examples" / "own-verification.cc").read_text(encoding="utf-8")

    done = subprocess.run(["bash"], input="\n".join(shell), cwd=tmp_path, capture_output=True, text=True, check=False)

    assert done.returncode == 0, done.stderr[-3000:]
    assert len(expected) == 7
    for said, printed in zip(done.stdout.split("$\n")[1:], expected):
        assert said.startswith(printed.removesuffix("...\n"))
    assert (tmp_path / "figure.pdf").stat().st_size > 5000
