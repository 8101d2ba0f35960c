# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which tests belong to which suite, and which suites CI runs."""

import fnmatch
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
FAKE_DRIVER = """#!/bin/bash
echo "called: $*"
if [[ $* == "test lint" ]]; then :; {broken}
fi
echo "5 passed, 0 failed"
"""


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


def run_ci(folder, broken=""):
    """Add a commit to a repository whose driver only reports its arguments, and run .ci/run."""
    shutil.copytree(ROOT / ".ci", folder / ".ci", dirs_exist_ok=True)
    (folder / "iot-ledger").write_text(FAKE_DRIVER.format(broken=broken))
    (folder / "iot-ledger").chmod(0o755)
    git = ["git", "-C", folder, "-c", "user.name=test", "-c", "user.email=test@example.org"]
    subprocess.run([*git, "init", "--quiet"], check=True)
    subprocess.run([*git, "commit", "--quiet", "--allow-empty", "--message=empty"], check=True)
    return subprocess.run([folder / ".ci" / "run"], capture_output=True, text=True)


def test_three_successive_commits_run_the_three_groups(tmp_path):
    groups = set()
    for _ in range(3):
        done = run_ci(tmp_path)
        default, lint, group = re.findall(r"called: (.*)", done.stdout)
        groups.add(group)

        assert (default, lint) == ("test", "test lint")
        assert (done.returncode, done.stdout.splitlines()[-1]) == (0, "15 passed, 0 failed")

    assert groups == {"test group 1", "test group 2", "test group 3"}


@pytest.mark.parametrize(
    "broken, total",
    [
        ("echo '3 passed, 2 failed'; exit 1", "13 passed, 2 failed"),
        ("exit 1", "10 passed, 1 failed"),
    ],
    ids=["failed tests", "no count"],
)
def test_ci_continues_after_a_failed_step_and_fails(tmp_path, broken, total):
    done = run_ci(tmp_path, broken=broken)

    assert (done.returncode, done.stdout.splitlines()[-1]) == (1, total)


def test_ci_names_the_failed_tests_at_its_end(tmp_path):
    broken = "echo '== failed in lint: types'; echo '3 passed, 1 failed'; exit 1"

    assert run_ci(tmp_path, broken).stdout.splitlines()[-3] == "== failed in lint: types"


def test_the_tally_names_the_failed_tests(tmp_path):
    (tmp_path / "a.xml").write_text(
        '<testsuite><testcase name="good"/><testcase name="bad"><failure/></testcase></testsuite>'
    )
    (tmp_path / "b.xml").write_text(
        "<Results><Test><Name>worse</Name><Result>CRASH</Result></Test></Results>"
    )
    command = [sys.executable, ROOT / "tools" / "tally.py", "a.xml", "b.xml"]

    assert subprocess.check_output(command, cwd=tmp_path, text=True) == "1 2\nbad\nworse\n"


def test_each_slow_suite_is_in_one_group():
    script = 'root=$1; source "$root/tools/test.sh"; echo "${groups[@]}"'
    suites = subprocess.check_output(["bash", "-c", script, "-", ROOT], text=True).split()

    assert sorted(suites) == "contrib docs fuzz libcxx long mosquitto newest sanitize serve".split()


@pytest.mark.parametrize("arguments", [[], ["0"], ["4"], ["one"], ["1", "2"]], ids=str)
def test_a_wrong_group_is_refused_in_one_line(arguments):
    command = [ROOT / "iot-ledger", "test", "group", *arguments]
    done = subprocess.run(command, capture_output=True, text=True)

    assert done.returncode == 2
    assert re.fullmatch(r"iot-ledger: 'test group' takes .*\n", done.stderr)
