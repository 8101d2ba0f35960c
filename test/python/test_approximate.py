# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A scenario with which a real system is known to give another result runs only on request."""

import pytest
import yaml

import iotledger as il
from in_process import call
from test_omissions import LEDGER, QUEUE, TRAFFIC, fault, round_with

pytestmark = pytest.mark.filterwarnings("ignore")

LOAD_AVERAGES = {
    "traffic": {"publishers": {"count": 1}, "subscribers": {"topics": ["$SYS/broker/load/#"]}}
}
LARGE_RECORDS = {"service": "map", "data": "queue", "payload": "500KB", "interval": "1s"}
REMOVED = [fault("orderer3", 1, 30), fault("orderer3", 5, type="remove-consenter")]
CASES = {
    "2.0.16": {**TRAFFIC, "mqtt.mosquitto": "2.0.16", "mqtt.maxQueuedMessages": 0},
    "load averages": LOAD_AVERAGES,
    "takes over": {**TRAFFIC, "mqtt.bridgedBrokers": 1, "mqtt.bridge.localClientId": "publisher1"},
    "prevents an attack": {
        "keyVerification": {"devices": 3, "duration": "1min"},
        "faults": [{"type": "flood", "at": "20s"}, fault("attacker1")],
    },
    "first call": {**LEDGER, "faults": [fault("orderer2", 0, type="link-down")]},
    "eviction": {**LEDGER, "faults": REMOVED},
    "within 9 s": {**QUEUE, "faults": [fault("queue1", 10, 11)]},
    "leadership back": {**QUEUE, "platform.duration": "10min", "faults": [fault("queue1", 10, 30)]},
    "its coordinator": {
        **QUEUE,
        "storage.queue.readers": 1,
        "faults": [fault("queue1", type="stop")],
    },
    "buffer.memory": {
        **QUEUE,
        "storage.queue.replicas": 1,
        "platform.applications": LARGE_RECORDS,
        "faults": [fault("queue1")],
    },
}


@pytest.mark.parametrize("word", CASES)
def test_a_known_difference_is_refused_unless_it_is_accepted(word):
    with pytest.raises(il.ScenarioError, match="approximate: true") as refusal:
        il.run(il.Scenario.of(CASES[word]))
    assert refusal.value.code is il.Code.NOT_SIMULATED and word in str(refusal.value)

    accepted = il.Scenario.of({**CASES[word], "approximate": True})
    assert not accepted.core.find_unhonored()
    assert any(word in line for line in accepted.warnings)


def test_the_command_refuses_only_the_users_own_file(tmp_path):
    (tmp_path / "own.yaml").write_text(yaml.safe_dump(LOAD_AVERAGES))
    (tmp_path / "including.yaml").write_text("include: own.yaml\n")
    (tmp_path / "stored.yaml").write_text(yaml.safe_dump({"format": 1, **LOAD_AVERAGES}))

    _, said, code = call("run", "own.yaml", cwd=tmp_path)

    assert code == 2 and said.startswith("own.yaml:") and not (tmp_path / "results").exists()
    assert call("check", "own.yaml", "--set", "approximate=true", cwd=tmp_path)[2] == 0
    assert call("check", "including.yaml", cwd=tmp_path)[2] == 0
    assert call("check", "stored.yaml", cwd=tmp_path)[2] == 0


def test_a_stored_feedback_rate_keeps_the_controller_that_it_ran_with():
    feedback = {"type": "fixed-feedback-rate"}
    composite = {"weights": [1], "rateControllers": [feedback]}
    (plain,) = round_with()["workload.rounds"]
    rounds = [
        {**plain, "label": "alone", "rateControl": feedback},
        {**plain, "label": "within", "rateControl": {"type": "composite-rate", "opts": composite}},
    ]
    written = {"fabric": {"orderers": 1}, "workload": {"rounds": rounds}}

    today = il.Scenario.parse(yaml.safe_dump(written)).to_yaml()
    stored = il.Scenario.parse(yaml.safe_dump({"format": 1, **written})).to_yaml()

    assert today.count("fixed-feedback-rate") == stored.count("documented-feedback-rate") == 2
    assert "fixed-feedback-rate" not in stored


def test_a_stored_warning_whose_code_is_gone_still_opens():
    fields = il.Diagnostic(il.Code.NO_EFFECT, reason="a broker at another site").to_dict()

    warning = il.Diagnostic.from_dict({**fields, "code": "remote-broker"})

    assert warning.code is il.Code.OTHER and "another site" in str(warning)
