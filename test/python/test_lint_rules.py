# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The project's own checks in `./iot-ledger test lint` find what they are for, and nothing else."""

import re
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
PYTHON = "/usr/bin/python3"  # has the linters


def lint(*arguments):
    return subprocess.run([PYTHON, *arguments], cwd=ROOT, capture_output=True, text=True)


def test_flake8_finds_filler_names_boolean_factors_and_packed_conditionals(tmp_path):
    codes = {
        "[own for own in rows]": "IOT1",
        "lambda each: 0": "IOT1",
        "tables += [table] * (not table.rows)": "IOT2",
        '"s" * (count > 1)': "IOT2",
        'bool(name) * ": "': "IOT2",
        "change if abs(change := a - b) > tiny else 0.0": "IOT3",
        '"-" * (width or 80)': None,
        "own_code = [0] * len(rows)": None,
    }
    (tmp_path / "sample.py").write_text("\n".join(codes) + "\n")

    printed = lint("-m", "flake8", "--select=IOT", tmp_path / "sample.py").stdout

    found = dict(re.findall(r":(\d+):\d+: (IOT\d)", printed))
    assert [found.get(str(number + 1)) for number in range(len(codes))] == list(codes.values())


@pytest.mark.long
def test_mypy_finds_a_factor_that_only_its_type_shows_to_be_boolean():
    program = "def f(many: bool, count: int):\n 's' * many\n [0] * many\n 's' * count"

    printed = lint("-m", "mypy", "--cache-dir=/dev/null", "--command", program).stdout

    assert re.findall(r":(\d+): error: write the condition", printed) == ["2", "3"]


@pytest.mark.parametrize(
    "second, has_cycle",
    [
        ("from . import first", True),
        ("def later():\n    from .first import name", True),
        ("if TYPE_CHECKING:\n    import package.first", True),
        ("import first", False),  # of another package
    ],
)
def test_an_import_cycle_is_found_wherever_the_import_stands(tmp_path, second, has_cycle):
    package = tmp_path / "package"
    package.mkdir()
    (package / "__init__.py").touch()
    (package / "first.py").write_text("from .second import name")
    (package / "second.py").write_text(second)

    done = lint("tools/import_cycles.py", package)

    assert done.returncode == int(has_cycle)
    assert ("package.first -> package.second" in done.stderr) == has_cycle
