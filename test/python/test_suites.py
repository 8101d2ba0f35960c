# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The lists that move tests to another suite, or leave them out of one, name existing tests."""

import fnmatch
import re
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def list_cpp_tests():
    suite = ""
    for kind in ("unit", "integration"):
        program = ROOT / "build" / "bin" / f"iot-ledger-{kind}-tests"
        for line in subprocess.check_output(
            [program, "--gtest_list_tests", "--gtest_filter=*"]
        ).splitlines():
            name = line.split()[0].decode()
            if line.startswith(b" "):
                yield suite + name
            else:
                suite = name


def test_every_pattern_of_the_long_tests_matches_a_cpp_test():
    tests = list(list_cpp_tests())
    patterns = re.findall(
        r"^[^#\n].*", (ROOT / "test" / "long-tests.txt").read_text(), re.MULTILINE
    )

    assert [pattern for pattern in patterns if not fnmatch.filter(tests, pattern)] == []


def test_every_file_that_newest_leaves_out_exists():
    script = 'root=$1; source "$root/tools/test.sh"; echo "${not_newest[@]}"'
    names = subprocess.check_output(["bash", "-c", script, "-", ROOT], text=True).split()

    assert (
        names
        and [name for name in names if not (ROOT / f"test/python/test_{name}.py").exists()] == []
    )
