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
    (folder / "tools").mkdir(exist_ok=True)
    shutil.copy(ROOT / "tools" / "suites.sh", folder / "tools")
    (folder / "iot-ledger").write_text(FAKE_DRIVER.format(broken=broken))
    (folder / "iot-ledger").chmod(0o755)
    git = ["git", "-C", folder, "-c", "user.name=test", "-c", "user.email=test@example.org"]
    subprocess.run([*git, "init", "--quiet"], check=True)
    subprocess.run([*git, "commit", "--quiet", "--allow-empty", "--message=empty"], check=True)
    return subprocess.run([folder / ".ci" / "run"], capture_output=True, text=True)


def ask_shell(script):
    """Return the words that a script prints with the variables and functions of the tests."""
    command = ["bash", "-c", f"root=$PWD; source tools/test.sh; {script}"]
    return subprocess.check_output(command, cwd=ROOT, text=True).split()


def test_successive_commits_run_all_groups(tmp_path):
    numbers = ask_shell('echo "${!groups[@]}"')
    groups = set()
    for _ in numbers:
        done = run_ci(tmp_path)
        default, lint, group = re.findall(r"called: (.*)", done.stdout)
        groups.add(group)

        assert (default, lint) == ("test", "test lint")
        assert (done.returncode, done.stdout.splitlines()[-1]) == (0, "15 passed, 0 failed")

    assert groups == {f"test group {number}" for number in numbers}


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
    parts = ask_shell('echo "${groups[@]}"')
    whole = [part for part in parts if not part.startswith("long-")]

    assert sorted(whole) == "contrib docs fuzz libcxx mosquitto newest sanitize serve".split()
    assert sorted(ask_shell('echo "${slow_suites[@]}"')) == sorted([*whole, "long"])


def test_each_long_test_is_in_one_group():
    shares = [part for part in ask_shell('echo "${groups[@]}"') if part.startswith("long-")]
    patterns = ask_shell("list_long_patterns")

    picked = [ask_shell(f"list_long_patterns | pick_share {share}") for share in shares]

    assert all(picked) and sorted(sum(picked, [])) == sorted(patterns)
    assert ask_shell("list_long_patterns | pick_share long") == patterns


@pytest.mark.parametrize("arguments", [[], ["0"], ["10"], ["one"], ["1", "2"]], ids=str)
def test_a_wrong_group_is_refused_in_one_line(arguments):
    command = [ROOT / "iot-ledger", "test", "group", *arguments]
    done = subprocess.run(command, capture_output=True, text=True)

    assert done.returncode == 2
    assert re.fullmatch(r"iot-ledger: 'test group' takes .*\n", done.stderr)
