# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench growth`: its scenarios, and the ratios that it prints."""

import json

import pytest

import iotledger as il
from benchmarks import bench_growth, command, growth_scenarios

MULTIPLIED = growth_scenarios.all_multiplied()
MEASURED = [multiplied for multiplied in MULTIPLIED.values() if not multiplied.bounded]


@pytest.mark.parametrize("multiplied", MEASURED, ids=lambda multiplied: multiplied.name)
def test_each_scenario_is_valid_and_changes_with_its_size(multiplied):
    if multiplied.is_refused:
        with pytest.raises(il.ScenarioError):
            il.Scenario.parse(multiplied.scenario(3))
        return

    small, large = (il.Scenario.parse(multiplied.scenario(size)).to_yaml() for size in (3, 4))

    assert small != large, "give the key an entry in bench/growth.yaml"


def test_a_new_list_of_the_schema_is_multiplied_by_itself(monkeypatch):
    plan = growth_scenarios._plan()
    listed = {name: fields for name, fields in plan["multiplied"].items() if name != "mqtt.users"}
    monkeypatch.setitem(plan, "multiplied", listed)

    users = growth_scenarios.all_multiplied.__wrapped__()["mqtt.users"]

    assert [user["name"] for user in users.entries(2)] == ["plant1", "plant2"]


def test_a_ratio_above_13_is_a_missed_goal_unless_the_protocol_is_quadratic(
    monkeypatch, tmp_path, capsys
):
    def measure(turn):
        cpu = turn.size**2 if turn.command == "run" else turn.size
        return {
            "case": (turn.multiplied.name, turn.command, turn.size),
            "cpu_s": cpu,
            "rss_bytes": 1,
        }

    monkeypatch.setattr(bench_growth, "_measure", measure)
    only = ["--only", "hosts", "--only", "wifi.*.nodes", "--only", "answer"]

    assert command.main(["growth", "--out", str(tmp_path), *only]) == 0

    report = json.loads((tmp_path / "growth.json").read_text())
    assert [row["ratios"]["check cpu_s"] for row in report["rows"]] == [10, 10]
    assert [(goal["goal"], goal["value"]) for goal in report["goals"] if not goal["holds"]] == [
        ("growth of the CPU time of run with hosts, at most", 100)
    ]
    printed = capsys.readouterr().out
    assert "each frame reaches each station" in printed and "Not measured: answer" in printed


def test_more_than_twice_the_time_of_a_baseline_is_a_missed_goal():
    multiplied = MULTIPLIED["authentications of four messages"]
    il.Scenario.parse(multiplied.baseline_scenario(3))
    raw = [
        {"case": (multiplied.name, command, size), "cpu_s": seconds, "rss_bytes": 1}
        for command, seconds in (("check", 1), ("run", 5), ("baseline", 2))
        for size in (multiplied.size, 10 * multiplied.size)
    ]

    goal = bench_growth.goals([multiplied], [bench_growth.summarize(multiplied, raw)])[-1]

    assert (goal.value, goal.holds) == (2.5, False)


def test_a_whole_command_is_measured():
    costs = bench_growth._measure(bench_growth.Turn(MULTIPLIED["errors"], "check", 3))

    assert costs["cpu_s"] > 0 and costs["rss_bytes"] > 10e6
