# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The answer of a run whose contract fails leads with the failures, and names their causes."""

import iotledger as il
import pytest
from iotledger import cli


class Fleet:
    def count(self, state):
        state["fleet"] = int(state.get("fleet", 0)) + 1

    def search(self, state):
        state.query({"selector": {"truck": 1}})

    def store(self, state, key):
        state[key] = 1


def run(tmp_path, *functions, **keys):
    rate = {"type": "fixed-rate", "opts": {"tps": 100}}
    return il.run({
        "network": {"fidelity": "message"}, "fabric": {"chaincode": Fleet, "BatchTimeout": "200ms"}, **keys,
        "workload": {
            "clients": 2,
            "operations": {name: {"function": name, "arguments": ["${index}"] * (name == "store")}
                           for name in functions},
            "rounds": [{"label": name, "operation": name, "txNumber": 10, "rateControl": rate} for name in functions]},
    }, out=tmp_path / "out")


def test_the_default_answer_has_the_failure_rate_the_hot_key_and_the_error(tmp_path):
    result = run(tmp_path, "store", "count", "search")

    answer = result.answer
    conflicts = (result.transactions["code"] == "MVCC_READ_CONFLICT").sum()
    rates = {own.subject: own.values[1] for own in answer.figures if own.measure == "failure rate"}
    assert answer.figures[0].measure == "failure rate" and conflicts >= 5
    assert rates == pytest.approx({"store": 0, "count": conflicts / 10, "search": 1})
    assert f'{conflicts} of the {conflicts} read conflicts of count are on "fleet"' in answer.warnings
    assert any("calls of search" in own and "ExecuteQuery not supported for leveldb" in own
               and own.endswith("CouchDB") for own in answer.warnings)


def test_a_throughput_that_counts_failures_says_so(tmp_path):
    assert any("counts failed transactions" in own
               for own in run(tmp_path, "count", answer=["throughput"]).answer.warnings)


def test_a_sound_contract_gets_no_note(tmp_path):
    answer = run(tmp_path, "store").answer

    assert [own.measure for own in answer.figures[:2]] == ["mean latency", "throughput"] and not answer.warnings


def test_keys_can_be_abbreviated_in_a_scenario_with_collections():
    assert cli.main(["check", "fabric-private-data", "--set", "stateDatabase=CouchDB"]) == 0
