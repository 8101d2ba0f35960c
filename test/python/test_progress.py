# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The progress that a sweep shows to Python code that asks for it."""

import io
import sys

from iotledger._base import progress


def show(shown):
    shown.begin(4, 1, 2)
    shown.update(1, 0, 200.0, 0.5, 12.0)
    shown.update(1, 0, 200.0, 0.5, 12.0)
    shown.update(2, 1, 0.0, 1.0)
    shown.end()


def test_a_notebook_has_one_line_that_is_written_over(monkeypatch):
    cell = type("OutStream", (io.StringIO,), {"__module__": "ipykernel.iostream"})()
    monkeypatch.setattr(sys, "stdout", cell)
    show(progress.for_caller())
    _, first, middle, last = cell.getvalue().split("\r")
    assert first == "░" * 20 + "   0 % 1 of 4 runs"
    assert (
        middle
        == "█" * 10 + "░" * 10 + "  50 % 2 of 4 runs, at 12.0 s of simulated time, 3 min 20 s left"
    )
    assert last == ("█" * 20 + " 100 % 3 of 4 runs, 1 failed").ljust(len(middle)) + "\n"


def test_elsewhere_it_is_that_of_the_command(capsys):
    show(progress.for_caller())
    assert capsys.readouterr() == (
        "",
        "4 runs, 1 of them finished before; 2 at a time\n" "3 of 4 runs finished, 1 failed\n",
    )
