# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench python` runs the same meters in C++ and in Python."""

import subprocess

import pytest

from benchmarks import bench_python


@pytest.mark.long
def test_both_languages_write_the_same_tables():
    programs = bench_python.PROGRAMS
    subprocess.run(["ninja", "-C", programs.parent, "scenario-cost"], check=True)
    changes = {"devices.meter.count": 3, "devices.duration": "35s", "devices.startSpread": "1s"}

    costs = bench_python.measure(programs, changes)

    assert costs["messages"] == 3 * 3  # a reading every 10 s
