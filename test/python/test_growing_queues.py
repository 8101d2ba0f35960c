# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A queue that keeps growing fails every clause but those on throughput or capacity."""

import json

import pytest
import yaml

import iotledger as il
from in_process import call

pytestmark = pytest.mark.long


def server(sensors, condition):
    """Each sensor takes 1 % of the server's core, so 110 make the wait grow by 0.1 s per second."""
    steps = [
        {"from": "sensor", "to": "server", "size": "96B"},
        {"from": "server", "time": "10ms", "to": "sensor", "size": "32B"},
    ]
    return {
        "network": {"fidelity": "message"},
        "hosts": {"server": {"cores": 1}},
        "authentication": {
            "parties": {"sensor": sensors, "server": 1},
            "interval": "1s",
            "duration": "20s",
            "transport": "tcp",
            "schemes": {"ours": steps},
        },
        "require": condition,
    }


def test_the_command_fails_although_the_run_ends_before_the_limit_is_reached(tmp_path):
    scenario = server(110, "p95 latency < 3s and loss < 1% and throughput > 90")
    (tmp_path / "s.yaml").write_text(yaml.safe_dump(scenario))

    printed, _, code = call("run", "s.yaml", "--json", "--no-advice", cwd=tmp_path)

    fields = json.loads(printed)
    latency, loss, throughput = fields["points"][0]["checks"]
    assert code == 1 and fields["passed"] is False and fields["answer"][0].startswith("No:")
    assert latency["measured"] == pytest.approx(0.95 * 20 * 0.1, rel=0.2)
    assert [check["passed"] for check in (latency, loss, throughput)] == [False, False, True]
    assert "grows" in latency["overload"] and not latency["unreliable"]


@pytest.mark.parametrize("precision", [None, "5%"])
@pytest.mark.parametrize(
    "condition, is_met",
    [
        ("mean latency < 1min", False),
        ("throughput > 90", True),
        ("authentication.throughput > 90", True),
        ("throughput > 105", False),
    ],
)
def test_precision_makes_no_difference(condition, is_met, precision, quick):
    scenario = {**server(110, condition), "budget": "3s", "authentication.duration": "10s"}

    answer = il.run(scenario, precision=precision).answer

    assert answer.overloaded and answer.is_met is is_met


def test_a_clause_that_its_value_breaks_is_told_by_that_value():
    answer = il.run(server(110, "loss < 1% and p95 latency < 1s")).answer

    assert answer.sentences[0].startswith("No: the p95 latency is ")
    assert answer.sentences[1].startswith("It is overloaded: ")


def test_a_sweep_fails_only_beyond_the_capacity():
    sweep = {"authentication.parties.sensor": [50, 110]}

    assert il.sweep(server(1, "p95 latency < 3s"), sweep).answer.passed == {1: True, 2: False}
