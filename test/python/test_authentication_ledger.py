# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Steps that wait or call the ledger, against a device program and the ledger's own workload."""

import json

import pytest

import iotledger as il
from iotledger import _core, cli
from test_authentication import FIDELITIES, FREE_SOCKETS

long = pytest.mark.long
DELAY = 0.02  # [s] of a sensor's link
STAGES = ["compute_s", "core_wait_s", "network_s", "ledger_s", "wait_s"]
SMALL = {"organizations": 2, "orderers": 1, "BatchTimeout": "500ms"}


def exchange(**step):
    return [
        {"from": "sensor", "to": "gateway", "size": "160B"},
        {"from": "gateway", "time": "2ms", **step, "to": "sensor", "size": "96B"},
    ]


def scenario(steps, sensors=3, keys=None, **section):
    return {
        "network": {"fidelity": "message", "link": {"rate": "1Gbps", "delay": "20ms"}},
        "crypto.operations": FREE_SOCKETS,
        "authentication": {
            "parties": {"sensor": sensors, "gateway": 1},
            "interval": "1s",
            "duration": "3s",
            "schemes": {"ours": steps},
            **section,
        },
        **(keys or {}),
    }


def run(*arguments, **named):
    return il.run(scenario(*arguments, **named))


def test_a_wait_takes_no_core_and_needs_no_ledger():
    result = run(exchange(wait="1.5s"), 100, udp={"retransmissionTimeout": "2s"})

    rows = result.authentications
    assert set(rows["outcome"]) == {"ok"} and not result.answer.overloaded
    assert set(rows["wait_s"]) == {1.5} and rows["compute_s"].max() == pytest.approx(0.002)
    # At a utilization of 0.2, the mean wait of M/D/1 is an eighth of the service time.
    assert rows["latency_s"].mean() == pytest.approx(1.5 + 0.002 + 2 * DELAY, abs=0.001)
    assert result.scheme_operations["time_s"].sum() == pytest.approx(0.002)
    assert "peer" not in set(result.nodes["role"])


@pytest.mark.parametrize(
    "step, waits",
    [({}, {"meter.wait": 7}), ({"wait": "0.5s"}, {"meter.wait": 7, "authentication.wait": 0.5})],
)
def test_the_end_of_a_name_selects_a_recorded_value_and_the_stage_if_there_is_one(step, waits):
    async def meter(node):
        node.record(wait_s=7)

    keys = {"devices": {"duration": "3s", "meter": {"program": meter}}, "answer": ["wait"]}

    figures = run(exchange(**step), keys=keys).answer.figures

    assert {figure.quantity: figure.values[1] for figure in figures} == pytest.approx(waits)


def test_what_is_in_flight_at_the_time_limit_has_not_failed():
    result = run(exchange(wait="2s"), 10, {"timeLimit": "3s"})

    assert set(result.authentications["outcome"]) == {"ok", "in-flight"}
    assert result.summary.set_index("quantity").at["authentication.success", "mean"] == 1


def test_a_wait_beyond_the_timeout_is_announced():
    with pytest.warns(il.ScenarioWarning, match="alone take 12002ms"):
        rows = run(exchange(wait="12s"), timeout="5s").authentications

    assert set(rows["outcome"]) == {"timeout"}


@pytest.mark.parametrize("fidelity", ["message", pytest.param("packet", marks=long)])
@pytest.mark.parametrize("operation, code", [("read", "OK"), ("write", "VALID")])
def test_the_default_ledger_is_called_once_despite_retransmissions(fidelity, operation, code):
    keys = {"fabric": {}, "network.fidelity": fidelity}

    result = run(exchange(ledger=operation), keys=keys, udp={"retransmissionTimeout": "30ms"})

    rows, calls = result.authentications, result.transactions
    assert list(rows["outcome"]) == ["ok"] * 9 and rows["retransmissions"].min() > 0
    assert (
        list(zip(calls["client"], calls["operation"], calls["code"]))
        == [("gateway1", operation, code)] * 9
    )
    assert sorted(rows["ledger_s"]) == pytest.approx(sorted(calls["latency_s"]))
    assert list(rows[STAGES].sum(axis="columns")) == pytest.approx(list(rows["latency_s"]))
    assert list(rows["network_s"]) == pytest.approx([2 * DELAY] * 9, abs=0.001)


def test_a_failed_transaction_fails_the_authentication_with_its_cause():
    result = run(exchange(ledger="ReadAsset"), keys={"fabric": SMALL})

    rows = result.authentications
    assert set(rows["outcome"]) == {"transaction failed"}
    assert list(rows["code"]) == list(result.transactions["code"]) == ["UNKNOWN"] * 9
    assert "asset0 does not exist" in " ".join(result.events["detail"].dropna())


def test_a_party_has_connected_before_its_first_call():
    keys = {"fabric": SMALL, "network.transport": "tls"}

    rows = run(exchange(ledger="read"), 1, keys).authentications

    # The peer's link is the only one with a delay, and a handshake would cross it four more times.
    assert 2 * DELAY < rows["ledger_s"].iloc[0] < 4 * DELAY


GET = {"function": "Get", "arguments": ["${argument:device}"]}


@pytest.mark.parametrize(
    "keys, words",
    [
        ({"network.link.loss": 0.05}, ["network.link.loss", "peers and orderers"]),
        ({"network.link.rate": "250kbps"}, ["network.link.rate", "rate: 250kbps }"]),
        ({"workload.operations": {"read": GET}}, ["readOnly: true"]),
        ({"workload.operations": {"Read": GET}}, ["nothing invokes an operation"]),
        ({"workload.gateways": ["peer2.org2"]}, ["workload.gateways", "no effect"]),
        ({"network.links": [{"nodes": "sensor*", "loss": 0.05}], "answer": ["steps.latency"]}, []),
    ],
)
def test_check_warns_of_what_a_step_would_not_do_as_written(keys, words, tmp_path, capsys):
    plant = scenario(exchange(ledger="read"), keys={"fabric.chaincode": "key-value", **keys})
    (tmp_path / "plant.json").write_text(json.dumps(plant))

    assert cli.main(["check", str(tmp_path / "plant.json")]) == 0

    printed = capsys.readouterr()
    assert printed.err.count("warning:") == (1 if words else 0), printed.err
    assert all(word in printed.err for word in words), printed.err


@long
def test_a_run_fails_if_no_authentication_succeeds_although_reads_do(tmp_path):
    steps = exchange(ledger="TransferAsset")
    steps.insert(1, {"from": "gateway", "ledger": "read"})
    (tmp_path / "plant.json").write_text(json.dumps(scenario(steps)))

    assert cli.main(["run", str(tmp_path / "plant.json"), "--out", str(tmp_path / "out")]) == 1


@long
def test_a_ledger_that_keeps_rejecting_calls_is_overloaded():
    keys = {"fabric": {**SMALL, "limits": {"gatewayService": 10}}}

    result = run(exchange(ledger="write"), 60, keys, duration="20s")

    assert (result.authentications["outcome"] == "transaction failed").mean() > 0.5
    assert result.answer.overloaded


@long
def test_a_sweep_mixes_schemes_with_and_without_the_ledger():
    plant = scenario(exchange(), keys={"fabric": SMALL})
    plant["authentication"]["schemes"]["logged"] = exchange(ledger="write")

    result = il.sweep(plant, {"scheme": ["ours", "logged", "tls"]})

    rows = result.authentications
    assert list(rows["outcome"]) == ["ok"] * 27 and len(result.transactions) == 9
    assert dict(rows.groupby("scheme")["ledger_s"].max() > 0) == {
        "ours": False,
        "logged": True,
        "tls": False,
    }


@pytest.mark.parametrize(
    "step, keys, words",
    [
        ({"ledger": "reed"}, {}, ["ours[1].ledger", "read", "workload.operations"]),
        ({"ledger": ["read"]}, {}, ["ours[1].ledger", "read, write"]),
        ({"ledger": "PutPrivate"}, {"fabric.chaincode": "key-value"}, ["${argument:"]),
        ({"wait": "12"}, {}, ["ours[1].wait", "unit"]),
        ({}, {"fabric": {}}, ["no load", "ledger: read"]),
    ],
)
def test_a_wrong_call_is_refused_with_its_step(step, keys, words):
    with pytest.raises(_core.ScenarioError) as refusal:
        run(exchange(**step), keys=keys)

    assert all(word in str(refusal.value) for word in words), refusal.value


@long
def test_each_device_has_one_key_beside_the_assets_of_a_workload():
    create = {"label": "create", "operation": "CreateAsset", "txNumber": 5}
    listing = {"label": "list", "operation": "GetAllAssets", "txNumber": 5}
    rounds = [{**one, "rateControl": {"type": "fixed-rate"}} for one in (create, listing)]
    keys = {"fabric": SMALL, "workload.rounds": rounds, "results.ledgerContents": True}

    result = run(exchange(ledger="write"), keys=keys, interval="100ms")

    assert set(result.authentications["outcome"]) == {"ok"}
    assert set(result.transactions["code"]) == {"VALID", "OK"}
    stored = set(result.state["key"])
    assert sum("sensor" in key for key in stored) == 3 and len(stored) == 3 + 5


@long
def test_own_operations_get_the_device_and_conflict_as_they_would():
    count = {"function": "GetPut", "arguments": ["${argument:device}"] * 2 + ["${index}"]}
    keys = {"fabric": {**SMALL, "chaincode": "key-value"}, "workload.operations": {"write": count}}

    result = run(exchange(ledger="write"), keys=keys, interval="100ms")

    rows = result.authentications
    codes = result.transactions["code"].value_counts().drop("VALID")
    assert dict(rows.loc[rows["outcome"] != "ok", "code"].value_counts()) == dict(codes)
    assert codes.idxmax() == "MVCC_READ_CONFLICT"
    assert (rows["outcome"] == "ok").sum() == (result.transactions["code"] == "VALID").sum()
    assert set(result.conflicts["key"]) == {"sensor1", "sensor2", "sensor3"}


@long
@pytest.mark.parametrize("operation, function", [("read", "Get"), ("write", "Put")])
def test_a_step_takes_as_long_as_the_ledgers_own_workload(operation, function):
    fabric = {"chaincode": "key-value", "BatchTimeout": "1s"}
    load = {"txDuration": 30, "rateControl": {"type": "fixed-rate", "opts": {"tps": 20}}}
    rounds = [
        {"label": name, "operation": name, **load} for name in dict.fromkeys(["Put", function])
    ]
    keys = {"fabric": fabric, "network.link.delay": "0s"}
    plant = scenario(exchange(ledger=operation), 1, keys, interval="50ms", duration="30s")

    steps = il.run(plant).authentications
    calls = il.run({"network": plant["network"], **keys, "workload.rounds": rounds}).transactions

    expected = calls.loc[calls["round"] == function, "latency_s"].median()
    assert steps["ledger_s"].median() == pytest.approx(expected, rel=0.1, abs=0.001)


@long
@pytest.mark.parametrize("operation", ["read", "write"])
def test_a_scheme_takes_as_long_as_the_same_protocol_as_a_device_program(operation):
    async def sensor(node):
        await node.subscribe(f"auth/{node.name}")
        await node.sleep(1)
        for _ in range(10):
            await node.sleep(2)
            with node.operation("login"):
                await node.publish("auth/gateway1", b"x" * 160)
                await node.receive()

    async def gateway(node):
        await node.subscribe("auth/gateway1")
        await node.submit("Put", "sensor1", "x" * 100)
        while True:
            await node.receive()
            await node.compute(0.002)
            if operation == "read":
                await node.evaluate("Get", "sensor1")
            else:
                await node.submit("Put", "sensor1", "x" * 100)
            await node.publish("auth/sensor1", b"x" * 96)

    common = {
        "fabric": {**SMALL, "chaincode": "key-value"},
        "mqtt.qos": 0,
        "crypto.profile": "x86-server",  # or the gateway's program would run on a board
        "network.links": [{"nodes": "gateway1", "delay": "1ms"}],
    }
    plant = scenario(exchange(ledger=operation), 1, common, transport="mqtt", interval="2s")
    plant["authentication"]["duration"] = "20s"
    devices = {
        "duration": "40s",
        "sensor": {"program": sensor, "ledger": False},
        "gateway": {"program": gateway},
    }

    steps = il.run(plant).authentications
    logins = il.run({"network": plant["network"], **common, "devices": devices}).device_operations

    assert len(logins) == len(steps) == 10
    expected = logins["latency_s"].median()
    assert steps["latency_s"].median() == pytest.approx(expected, rel=0.01, abs=0.001)


@long
@pytest.mark.parametrize("fidelity", FIDELITIES)
def test_a_trace_follows_the_transaction_and_the_wait(tmp_path, fidelity):
    keys = {"fabric": SMALL, "network.fidelity": fidelity}
    plant = scenario(exchange(ledger="write", wait="100ms"), 1, keys, interval="2s")

    result = il.sweep(plant, out=tmp_path)
    spans = il.trace(result).spans

    assert spans["duration_s"].sum() == pytest.approx(result.authentications["latency_s"].max())
    timers = spans[spans["kind"] == "timer"].groupby("name")["duration_s"].sum()
    assert timers["BatchTimeout"] == pytest.approx(0.5, abs=0.01)
    assert timers["wait of a step"] == pytest.approx(0.1)


@long
def test_advice_and_capacity_reach_the_ledger():
    keys = {"fabric": SMALL, "require": "mean latency < 300ms"}
    slow = {**keys, "hosts.peer.speed": 0.05, "answer": ["capacity"], "require": "none"}

    advice = il.run(scenario(exchange(ledger="write"), keys=keys), advice=True).answer.advice
    limited = il.sweep(scenario(exchange(ledger="read"), 20, slow, duration="10s"))

    assert advice.key.startswith("fabric.Batch")
    row = limited.capacities.iloc[0]
    assert row["node"].startswith("peer") and row["capacity"] < 1 / 0.002


@long
@pytest.mark.parametrize(
    "node, outcomes", [("peer*", "transaction failed"), ("gateway1", "no answer")]
)
def test_authentications_fail_during_a_crash_and_succeed_after_it(node, outcomes):
    fault = {"type": "crash", "node": node, "at": "5s", "until": "10s"}
    keys = {"fabric": SMALL, "faults": [fault]}

    result = run(exchange(ledger="read"), keys=keys, duration="60s", udp={"retransmissions": 0})

    rows = result.authentications
    assert set(rows["outcome"]) == {"ok", outcomes}
    assert set(rows["outcome"].iloc[:12]) == set(rows["outcome"].iloc[-30:]) == {"ok"}


@long
def test_measured_bytes_have_the_ledger_alike_at_both_fidelities():
    def measure(fidelity, **step):
        keys = {"network.fidelity": fidelity}
        rows = run(exchange(**step), keys=keys, duration="20s").authentication_bytes
        return rows["ip_bytes"][0] / rows["authentications"][0]

    sizes = [measure(fidelity, ledger="read") for fidelity in FIDELITIES]

    assert sizes[0] == pytest.approx(sizes[1], rel=0.1)
    assert sizes[0] > measure("message") + 1000  # a proposal has a certificate and a signature
