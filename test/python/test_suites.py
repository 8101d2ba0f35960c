# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The lists by which tools/test.sh moves tests to another suite, or leaves them out of one, name existing tests."""

import fnmatch
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]


def read_list(name):
    script = f'root=$1; source "$root/tools/test.sh"; printf "%s\\n" "${{{name}[@]}}"'
    return subprocess.check_output(["bash", "-c", script, "-", ROOT], text=True).splitlines()


def list_cpp_tests():
    suite = ""
    for kind in ("unit", "integration"):
        program = ROOT / "build" / "bin" / f"iot-ledger-{kind}-tests"
        for line in subprocess.check_output([program, "--gtest_list_tests", "--gtest_filter=*"]).splitlines():
            name = line.split()[0].decode()
            if line.startswith(b" "):
                yield suite + name
            else:
                suite = name


@pytest.mark.parametrize("name", ["long_tests", "not_sanitized"])
def test_every_pattern_matches_a_cpp_test(name):
    tests = list(list_cpp_tests())

    assert [pattern for pattern in read_list(name) if not fnmatch.filter(tests, pattern)] == []


def test_every_file_that_newest_leaves_out_exists():
    assert [name for name in read_list("not_newest") if not (ROOT / f"test/python/test_{name}.py").exists()] == []
