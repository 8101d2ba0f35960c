# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How far `explore` goes if it is given neither a number of schedules nor a time."""

import json
from pathlib import Path

import pandas as pd
import pytest

import iotledger as il
from iotledger import cli
from iotledger._base.progress import Steps
from iotledger._explore import default_limit, search
from iotledger._explore.work import Work
from test_explore import TRAFFIC, designs  # noqa: F401

FIRST = 5
CORRECTED = ["explore", "billing.yaml", "--set", "devices.service.parameters.fixed=true"]


@pytest.fixture(autouse=True)
def short_limit(monkeypatch):
    monkeypatch.setattr(default_limit, "SCHEDULES", FIRST)
    monkeypatch.setattr(search, "SCHEDULES", FIRST)
    monkeypatch.setattr(default_limit, "FURTHER_SECONDS", 0.4)
    monkeypatch.setattr(search, "EXAMINED_SCHEDULES", 1)


def test_only_the_users_lines_and_direct_calls_of_pandas_are_counted():
    def check(column):
        json.dumps({"a library": "has lines too"}, indent=1)
        column.describe()
        column.sum()

    column = pd.Series([1, 2, 3])
    work = Work()
    with work.counting_python():
        check(column)

    assert (work.lines, work.pandas_calls) == (3, 2)


@pytest.mark.long
@pytest.mark.usefixtures("designs")
def test_a_pass_goes_on_equally_far_with_any_number_of_jobs_and_says_so(capsys):
    assert cli.main([*CORRECTED, "--jobs", "1", "--json"]) == 0
    alone = capsys.readouterr()
    assert cli.main([*CORRECTED, "--jobs", "3", "--json"]) == 0

    found = json.loads(alone.out)
    count = found["coverage"]["schedules"]
    assert found == json.loads(capsys.readouterr().out)
    assert count > FIRST
    assert f"no failure in {FIRST} schedules; trying up to {count}\n" in alone.err
    assert any("--schedules or --seconds" in note for note in found["notes"])


@pytest.mark.long
@pytest.mark.usefixtures("designs")
def test_a_late_failure_ends_the_search_as_that_number_of_schedules_would(monkeypatch):
    monkeypatch.setattr(default_limit, "FURTHER_SECONDS", 60)
    exploration = il.explore("billing.yaml", jobs=2)

    (failure,) = exploration.failures
    assert FIRST < failure.schedule == len(exploration.schedules)
    assert exploration == il.explore("billing.yaml", failure.schedule, jobs=1)


@pytest.mark.long
def test_an_early_failure_or_a_given_limit_adds_no_schedules():
    failing = il.explore({**TRAFFIC, "require": "loss = 0"}, jobs=1)
    passing = {**TRAFFIC, "check": lambda result: None}

    assert failing.failures and len(failing.schedules) == FIRST
    assert len(il.explore(passing, FIRST, jobs=1).schedules) == FIRST
    assert len(il.explore(passing, seconds=1e-9, jobs=1).schedules) == 1


@pytest.mark.long
def test_more_traffic_or_more_python_leaves_fewer_schedules():
    def count(**keys):
        scenario = {**TRAFFIC, "check": lambda result: None, **keys}
        return len(il.explore(scenario, jobs=1).schedules) - FIRST

    def compute(result):
        assert sum(number % 7 for number in range(1_000_000))

    light = count()
    traffic = {"duration": "30s", "publishers": {"count": 50, "interval": "100ms"}}
    assert count(traffic=traffic) < light / 3
    assert count(check=compute) < light / 3


@pytest.mark.long
@pytest.mark.usefixtures("designs")
def test_an_interruption_of_the_further_schedules_is_no_pass(monkeypatch, capsys):
    def interrupt(self, step, share):
        if step.startswith("no failure") and share > 0.5:
            raise KeyboardInterrupt

    monkeypatch.setattr(Steps, "update", interrupt)
    assert cli.main([*CORRECTED, "--jobs", "1"]) == 1

    summary = json.loads(Path("results/billing-explore/explore.json").read_text())
    assert summary["interrupted"] and not summary["passed"]
    assert summary["coverage"]["schedules"] > FIRST
    assert "minute" not in capsys.readouterr().out
