# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Counts the tests in XML reports.

Usage: tally.py REPORT.xml...   (prints "PASSED FAILED", then the name of each failed test on a line
of its own; skipped tests are neither)

Reads JUnit's format as GoogleTest and pytest write it, and that of ns-3's test.py, where the innermost
Test elements are the test cases.
"""

import sys
from xml.etree import ElementTree


def junit(root):
    """The number of passed tests in a JUnit report, and the names of the failed ones."""
    passed, failed = 0, []
    for case in root.iter("testcase"):
        if case.find("failure") is not None or case.find("error") is not None:
            failed.append(f"{case.get('classname', '')} {case.get('name')}".strip())
        elif case.find("skipped") is None and case.get("status", "run") == "run":
            passed += 1
    return passed, failed


def ns3(root):
    """The same of a report of ns-3's test.py."""
    cases = [test for test in root.iter("Test") if test.find("Test") is None]
    passed = sum(case.findtext("Result") == "PASS" for case in cases)
    return passed, [case.findtext("Name") for case in cases if case.findtext("Result") not in ("PASS", "SKIP")]


def main():
    """Prints the counts of the reports named on the command line, taken together."""
    try:
        roots = [ElementTree.parse(path).getroot() for path in sys.argv[1:]]
    except (OSError, ElementTree.ParseError) as error:
        sys.exit(f"tally.py: no report: {error}")
    results = [(ns3 if root.tag == "Results" else junit)(root) for root in roots]
    failed = [name for _, names in results for name in names]
    print(sum(passed for passed, _ in results), len(failed))
    for name in failed:
        print(name)


if __name__ == "__main__":
    main()
