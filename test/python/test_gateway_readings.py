# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Readings that gateways forward are followed from the sensor to the commit."""

import csv
import hashlib

import pytest

import iotledger as il
from in_process import call
from random_scenarios import anchors
from test_anchors import ends, scenario
from test_doc import ROOT

COMMON = {
    "network": {"fidelity": "message", "link": {"delay": "50ms"}},
    "crypto.execution": "modelled",
    "fabric": {"organizations": 2, "orderers": 1, "BatchTimeout": "500ms"},
}
KEYS = {"devices": 3, "payload": "200B", "registration": "provisioned"}
SECURED = {
    **COMMON,
    "hosts": {"device": {"profile": "esp32"}},
    "keyVerification": {**KEYS, "duration": "30s", "interval": "5s"},
    "platform.gateways.topics": {"topic": "mtp/data"},
}
PLAIN = {
    **COMMON,
    "mqtt.qos": 1,
    "traffic": {"duration": "30s", "publishers": {"count": 3, "interval": "5s"}},
    "platform.gateways.topics": {"topic": "telemetry/#"},
}
SSCP = {
    "keyVerification__protocol": "sscp",
    "keyVerification__topics": [{"name": "readings"}],
    "platform__gateways__topics": {"topic": "sscp/data/readings"},
}
SERVICE = {
    "platform__duration": "1s",
    "platform__providers": {"services": "archive"},
    "platform__gateways__topics__service": "archive",
}
BATCHES = {"platform__gateways__batchSize": 3, "platform__gateways__batchTimeout": "1min"}
READINGS = 3 * 6
SHIPPED = ROOT / "scenarios" / "sensor-to-ledger.yaml"


def run(base, **settings):
    result = il.run(scenario(base, **settings))
    tables = [
        list(csv.DictReader((result.folder / f"{name}.csv").read_text().splitlines()))
        for name in ("anchors", "transactions")
    ]
    assert not list(anchors.find_faults(*tables))
    return result


@pytest.fixture(scope="module")
def secured():
    return run(SECURED, require="max latency < 1s and loss = 0")


def test_the_stages_of_a_reading_are_its_verification_its_send_and_its_transaction(secured):
    readings = secured.anchors
    operations = dict(list(secured.operations.sort_values("start_s").groupby("operation")))

    assert ends(secured) == {("ok", ""): READINGS}
    assert list(readings["sent_s"]) == list(operations["pubcheck"]["start_s"])
    assert list(readings["verified_s"]) == list(operations["pubcheck"]["end_s"])
    assert sorted(readings["decrypted_s"]) == sorted(operations["datasend"]["end_s"])
    assert list(readings["submitted_s"]) == list(readings["decrypted_s"]), "the gateway is ready"
    means = secured.summary.set_index("quantity")["mean"].filter(like="anchor.")
    stages = means.drop(["anchor.latency", "anchor.success", "anchor.throughput"])
    assert len(stages) == 9
    assert stages.sum() == pytest.approx(readings["latency_s"].mean())


def test_the_readings_lead_the_answer_and_an_unnamed_condition_covers_them(secured):
    answer = secured.answer

    assert secured.operations["latency_s"].max() < 1
    assert answer.figures[0].quantity == "anchor.latency"
    assert answer.sentences[1].startswith("The mean latency of anchors is")
    assert answer.passed == {1: False}
    assert answer.checks[1][0].value == pytest.approx(secured.anchors["latency_s"].max())


def test_an_operation_gets_a_batch_of_any_payloads_from_a_python_device():
    stored = {}

    class Notary:
        def note(self, state, key, batch, digest):
            state[key] = digest
            stored[key] = (batch, digest)

    async def sensor(node):
        for text in "aabc":
            await node.publish("plant/a", text)
            await node.sleep(0.1)

    arguments = ["${index}", "${argument:batch}", "${argument:digest}"]
    result = il.run(
        {
            **COMMON,
            "fabric": {**COMMON["fabric"], "chaincode": Notary},
            "mqtt.noDelay": True,
            "workload.operations": {"note": {"function": "note", "arguments": arguments}},
            "devices": {"duration": "5s", "sensor": {"program": sensor}},
            "platform.gateways": {
                "batchSize": 3,
                "batchTimeout": "250ms",
                "topics": {"topic": "plant/#", "operation": "note"},
            },
        }
    )

    assert stored == {
        "0": ("a\na\nb\n", hashlib.sha256(b"aab").hexdigest()),
        "1": ("c\n", hashlib.sha256(b"c").hexdigest()),
    }
    waits = result.anchors["submitted_s"] - result.anchors["received_s"]
    assert list(waits) == pytest.approx([0.2, 0.1, 0, 0.25], abs=1e-3)
    assert list(result.anchors["transaction"]) == [0, 0, 0, 1]


@pytest.mark.long
@pytest.mark.parametrize("base", [SECURED, PLAIN], ids=["mtp", "plain"])
@pytest.mark.parametrize(
    "settings, transactions",
    [
        ({"network__fidelity": "packet"}, READINGS),
        ({"platform__gateways__count": 2, "mqtt__bridgedBrokers": 2}, READINGS),
        ({"platform__gateways__broker": "broker2", "mqtt__bridgedBrokers": 2}, READINGS),
        ({**BATCHES, "mqtt__bridgedBrokers": 1}, READINGS / 3),
        ({**BATCHES, **SERVICE}, READINGS / 3),
    ],
)
def test_each_reading_is_committed_once_and_can_be_traced(base, settings, transactions):
    result = run(base, **settings)

    assert ends(result) == {("ok", ""): READINGS}
    assert result.anchors["transaction"].nunique() == transactions
    reading = result.anchors.iloc[3]
    spans = il.trace(result, "anchors:3").spans
    assert spans["duration_s"].sum() == pytest.approx(reading["latency_s"])
    assert spans["node"].iloc[0] == reading["publisher"]
    assert {reading["subscriber"], "orderer1"} <= set(spans["node"])
    assert spans["node"].str.startswith("broker").any()


def outage(node, kind="crash", **times):
    return {"faults": [{"type": kind, "node": node, **times}]}


LONG_BATCH = {**BATCHES, "platform__gateways__batchSize": 100}
NO_ROUTE = {"mqtt__bridgedBrokers": 1, "mqtt__bridge__topics": ["other/# out 1"]}
UNVERIFIED = {"keyVerification__verification__type": "none"}


@pytest.mark.long
@pytest.mark.parametrize(
    "base, settings, end, count",
    [
        (SECURED, SSCP, ("ok", ""), READINGS),
        (PLAIN, outage("publisher1", at="10s", until="20s"), ("lost", "publisher down"), 2),
        (
            SECURED,
            {**UNVERIFIED, **outage("device1", at="10s", until="20s")},
            ("lost", "publisher down"),
            2,
        ),
        (
            PLAIN,
            {**LONG_BATCH, "platform__enroll": False, **outage("gateway1", at="0s", until="40s")},
            ("ok", ""),
            READINGS,
        ),
        (PLAIN, outage("gateway1", at="0s"), ("lost", "subscriber down"), READINGS),
        (PLAIN, outage("gateway1", "link-down", at="0s"), ("lost", "link down"), READINGS),
        (SECURED, outage("gateway1", at="0s"), ("unverified", "timeout"), READINGS),
        (
            PLAIN,
            {**LONG_BATCH, **outage("gateway1", at="45s")},
            ("lost", "in the crashed subscriber"),
            READINGS,
        ),
        (
            SECURED,
            {**LONG_BATCH, **SERVICE, **outage("gateway1", at="45s")},
            ("lost", "in the crashed subscriber"),
            READINGS,
        ),
        (PLAIN, {**LONG_BATCH, "timeLimit": "55s"}, ("in-flight", ""), READINGS),
        (
            SECURED,
            {
                "faults": [
                    {
                        "type": "tamper-key",
                        "device": 1,
                        "target": 4,
                        "at": "0s",
                        "replacement": "attacker",
                    }
                ]
            },
            ("unverified", "mismatch"),
            READINGS,
        ),
        (
            PLAIN,
            {"mqtt__bridgedBrokers": 2, "mqtt__bridge__topics": ["# out 1"]},
            ("ok", ""),
            READINGS,
        ),
        (
            PLAIN,
            {**NO_ROUTE, "mqtt__bridge__topics": ["+/publisher1 out 1"]},
            ("lost", "no route"),
            12,
        ),
        (PLAIN, NO_ROUTE, ("lost", "no route"), READINGS),
        (SECURED, {**UNVERIFIED, **NO_ROUTE}, ("lost", "no route"), READINGS),
        (PLAIN, outage("ca*", at="0s"), ("unsubmitted", ""), READINGS),
        (PLAIN, outage("orderer1", at="0s"), ("failed", "UNAVAILABLE"), READINGS),
    ],
)
def test_every_reading_has_an_outcome_and_a_cause(base, settings, end, count):
    result = run(base, require="loss = 0", **settings)

    assert len(result.anchors) == READINGS
    assert ends(result).get(end) == count, ends(result)
    assert result.answer.passed == {1: end[0] == "ok"}


@pytest.mark.long
def test_no_condition_passes_on_the_telemetry_alone_if_no_rule_matches():
    result = run(
        PLAIN,
        platform__gateways__topics__topic="telemetri/#",
        traffic__subscribers={"count": 1},
        require="loss = 0",
    )

    assert result.answer.passed == {1: False}
    assert "no reading matches platform.gateways.topics" in result.answer.checks[1][0].error


@pytest.mark.long
def test_the_loss_of_the_gateways_has_the_readings_that_none_of_them_received():
    down = outage("publisher1", at="10s", until="20s")

    result = run(PLAIN, platform__gateways__count=2, require="anchor loss to gateway = 0", **down)

    assert result.answer.checks[1][0].value == pytest.approx(2 / READINGS)
    assert result.balance.groupby("outcome")["count"].sum().to_dict() == {"ok": 16, "lost": 2}


@pytest.mark.long
@pytest.mark.parametrize(
    "node, settings",
    [
        ("gateway1", {}),
        ("gateway1", SERVICE),
        ("subscriber1", {"traffic__subscribers": {"anchorEvery": 1}}),
    ],
)
def test_a_node_that_is_frozen_for_good_does_not_keep_the_run_going(node, settings):
    busy = {"fabric__BatchTimeout": "8s", "timeLimit": "1h", "require": "loss = 0"}

    result = run(PLAIN, **settings, **busy, **outage(node, "freeze", at="25s"))

    assert ("in-flight", "") in ends(result)
    assert result.manifest["simulatedSeconds"] < 900
    assert result.answer.passed == {1: False}


@pytest.mark.long
def test_a_wildcard_makes_no_readings_of_the_key_protocol():
    with pytest.warns(il.ScenarioWarning, match="which are no readings"):
        result = run(
            SECURED, platform__gateways__topics=[{"topic": "+/data"}, {"topic": "mtp/data"}]
        )

    assert ends(result) == {("ok", ""): READINGS}
    assert "No reading matches platform.gateways.topics: +/data." in result.answer.warnings


@pytest.mark.long
def test_readings_from_before_the_gateway_is_ready_wait_in_it():
    result = run(SECURED, keyVerification__startTime="2s")

    readings = result.anchors
    assert "calls" not in set(result.waits["kind"]), "no limit on calls holds them"
    assert 2 <= readings["sent_s"].min() < 7
    assert readings["submitted_s"].min() > 10, "the ledger's startup has two pauses of 5 s"
    assert list(readings["outcome"]) == ["ok"] * READINGS


@pytest.mark.long
def test_find_gives_the_batch_timeout_that_the_latency_from_the_sensor_allows():
    lone = scenario(SECURED, keyVerification__rate=0.1, fabric__costs="none")
    rest = il.run(lone).anchors["latency_s"].max() - 0.5

    limit = il.find(lone, "fabric.BatchTimeout", "max latency < 3s")

    assert limit.value == pytest.approx(3 - rest, rel=0.2)


@pytest.mark.long
def test_the_shipped_design_is_short_and_a_lone_reading_waits_the_batch_timeout(tmp_path):
    printed, said, code = call(
        "run",
        SHIPPED.stem,
        "--sweep",
        "keyVerification.devices=3",
        "--set",
        "fabric.costs=none",
        cwd=tmp_path,
    )

    assert len(SHIPPED.read_text(encoding="utf-8").splitlines()) <= 20
    assert code == 0 and "anchors" in printed, said
    readings = il.Result(tmp_path / "results" / SHIPPED.stem).anchors
    slowest = readings.groupby("point")["latency_s"].max()
    assert list(slowest - slowest.iloc[0]) == pytest.approx([0, 0.25, 1.75], abs=0.05)


@pytest.mark.parametrize(
    "settings, message",
    [
        ({"platform__gateways__count": 0}, "count: expected at least 1 without"),
        ({"platform__gateways__broker": "broker1"}, "broker: expected the name of a broker"),
        ({"platform__gateways__topics__service": "log"}, "platform.providers, which is missing"),
        ({"fabric__chaincode": "iot-service-platform"}, "key-value have a default operation"),
    ],
)
def test_wrong_keys_are_refused(settings, message):
    with pytest.raises(il.ScenarioError, match=message):
        il.run(scenario(PLAIN, **settings))


@pytest.mark.parametrize("more", [{}, {"traffic__startTime": "5s"}, {"mqtt__bridgedBrokers": 1}])
def test_a_gateway_alone_records_the_readings_of_a_sleeping_sensor(more):
    sleeping = {
        "traffic": {"duration": "30s", "publishers": {"sleep": True, "interval": "10s"}},
        "platform.gateways.topics": {"topic": "telemetry/#"},
    }
    result = run(sleeping, **more)

    assert ends(result) == {("ok", ""): 30 // 10}
    assert "subscriber" not in set(result.nodes["role"])
    assert il.Code.GAVE_UP not in {warning.code for warning in result.diagnostics}
