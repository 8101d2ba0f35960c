# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""An operation that the end of the run cuts off is in flight, and has not failed."""

import pytest

import iotledger as il

pytestmark = [pytest.mark.long, pytest.mark.filterwarnings("ignore::UserWarning")]

NETWORK = {"network": {"fidelity": "message", "link": {"delay": "50ms"}}}
LEDGER = {**NETWORK, "fabric": {"organizations": 1, "orderers": 1, "BatchTimeout": "500ms"}}
KEYS = {"registration": "provisioned", "devices": 3}
WRITE = {"label": "write", "operation": "CreateAsset", "txDuration": 10}
STEPS = [
    {"from": "sensor", "to": "server", "size": "96B"},
    {"from": "server", "to": "sensor", "size": "32B"},
]
PLATFORM = {
    "duration": "10s",
    "providers": {"services": "map"},
    "applications": {"count": 8, "service": "map", "interval": "1s"},
}
GATEWAY = {"gateways": {"count": 1}, "providers": {"services": "map", "useGateway": False}}

# By name: the scenario, its table, and the column of the start.
LOADS = {
    "traffic": (
        {**NETWORK, "traffic": {"duration": "10s", "publishers": {"count": 50}}},
        "telemetry",
        "sent_s",
    ),
    "rounds": ({**NETWORK, "keyVerification": {**KEYS, "rounds": 9}}, "operations", "start_s"),
    "key load": (
        {**NETWORK, "keyVerification": {**KEYS, "rate": 6, "duration": "10s"}},
        "operations",
        "start_s",
    ),
    "authentication": (
        {
            **NETWORK,
            "authentication": {
                "parties": {"sensor": 50, "server": 1},
                "interval": "1s",
                "duration": "10s",
                "schemes": {"ours": STEPS},
            },
        },
        "authentications",
        "start_s",
    ),
    "workload": (
        {
            **LEDGER,
            "workload.rounds": [
                {**WRITE, "rateControl": {"type": "fixed-rate", "opts": {"tps": 10}}}
            ],
        },
        "transactions",
        "submit_s",
    ),
    "platform": ({**LEDGER, "platform": PLATFORM}, "requests", "start_s"),
    "gateway": ({**LEDGER, "platform": {**PLATFORM, **GATEWAY}}, "requests", "start_s"),
}


def cut(scenario, time):
    return il.run(il.Scenario.of(scenario).set("timeLimit", f"{time:.6f}s"))


def assert_cut_off(result, table):
    rows = getattr(result, table)
    outcomes = rows["code" if table == "transactions" else "outcome"]
    assert set(outcomes) - {"ok", "VALID"} == {"in-flight"}
    assert not result.answer.failures and not result.answer.judgments[1].failures
    summary = result.summary
    assert set(summary.loc[summary["quantity"].str.endswith(".success"), "mean"]) <= {1}


@pytest.mark.parametrize("name", LOADS)
def test_the_time_limit_makes_nothing_fail_that_succeeds_without_it(name):
    scenario, table, start = LOADS[name]
    whole = il.run(scenario)
    assert not whole.answer.failures
    rows = getattr(whole, table).sort_values(start)
    middle = rows.iloc[len(rows) // 2]

    result = cut(scenario, middle[start] + middle["latency_s"] / 2)

    assert_cut_off(result, table)
    if name == "workload":
        succeeded = (result.transactions["code"] == "VALID").sum()
        assert result.caliper[["Succ", "Fail"]].values.tolist() == [[succeeded, 0]]


@pytest.mark.parametrize("step", ["token_s", "shown_s"])
def test_a_viewer_that_still_waits_for_its_first_frame_has_not_failed(step):
    platform = {
        "duration": "10s",
        "providers": {"services": "video", "storage": "streaming"},
        "applications": {"count": 2, "service": "video", "interval": "10s"},
    }
    streaming = {"cameras": {"count": 1, "bitRate": "80kbps"}, "watchTime": "5s"}
    scenario = {**LEDGER, "platform": platform, "storage.streaming": streaming}
    last = il.run(scenario).streams.sort_values("start_s").iloc[-1]

    assert_cut_off(cut(scenario, last[step] - 0.001), "streams")


def test_verifications_end_with_the_programs_that_asked_for_them():
    async def device(node):
        while True:
            with node.operation("check"):
                await node.verify("device1")

    devices = {"duration": "3s", "dev": {"program": device, "count": 4}}

    result = il.run({**NETWORK, "keyVerification": {**KEYS, "rounds": 0}, "devices": devices})

    assert_cut_off(result, "operations")
    assert (result.operations["outcome"] == "in-flight").sum() == 4  # one for each program


def test_a_condition_counts_a_transaction_that_is_overdue_as_lost():
    scenario, _, start = LOADS["workload"]
    first = il.run(scenario).transactions[start].min()
    fault = {"type": "freeze", "node": "orderer1", "at": "2s"}

    answer = cut({**scenario, "faults": [fault], "require": "loss < 1%"}, first + 9).answer

    assert answer.failed and "overdue" in answer.checks[1][0].left_out.reason
