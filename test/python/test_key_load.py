# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Key verification under load, against sequential rounds and the formulas of queueing theory."""

import pytest

import iotledger as il
from in_process import call

STRATEGIES = ("broadcast", "quorum", "cached", "digest", "ledger", "none")
SSCP = {"protocol": "sscp", "topics": {"count": 2, "subscribersPerTopic": 3}}


def scenario(others=None, **keys):
    base = {"devices": 5, "payload": "1KB", "registration": "provisioned"}
    return {
        "network": {"fidelity": "message"},
        # The formulas assume that an operation waits neither for an ACK nor for a device's CPU.
        "crypto": {"execution": "modelled", "profile": "x86-server"},
        "mqtt.noDelay": True,
        "keyVerification": base | keys,
        **(others or {}),
    }


def rows_of(result, operation="pubcheck"):
    return result.operations[result.operations["operation"] == operation]


def busy_time(result, node):
    samples = result.resources[result.resources["node"] == node]
    return (samples["cpu_util"] * samples["time_s"].diff().fillna(samples["time_s"])).sum()


def mean(result, quantity):
    return result.summary.set_index("quantity").at[quantity, "mean"]


@pytest.mark.parametrize("protocol", [{}, SSCP], ids=["mtp", "sscp"])
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_at_a_low_rate_the_latency_is_that_of_sequential_rounds(strategy, protocol):
    keys = {"verification": {"type": strategy}, **protocol}
    if strategy == "cached":
        keys["verification"]["timeToLive"] = "1ms"  # so that all miss, as the rounds are closer

    in_rounds = il.run(scenario(rounds=20, **keys))
    loaded = il.run(scenario(duration="40s", rate=0.5, **keys))

    assert list(rows_of(loaded)["outcome"]) == ["ok"] * 20
    assert rows_of(loaded)["queue_s"].max() == 0
    for operation in ("pubcheck", "topic-send" if protocol else "datasend"):
        expected = rows_of(in_rounds, operation)["latency_s"].median()
        assert rows_of(loaded, operation)["latency_s"].median() == pytest.approx(expected, rel=0.02)
    assert mean(loaded, "pubcheck.throughput") == pytest.approx(0.5)


def test_a_sender_waits_as_in_an_m_d_1_queue():
    """Pollaczek-Khinchine: the mean wait is rho * S / (2 * (1 - rho))."""
    result = il.run(
        scenario(devices=3, pairs=[[1, 2]], duration="600s", rate=25, arrivals="poisson")
    )

    checks = rows_of(result)
    service = (checks["latency_s"] - checks["queue_s"]).mean()
    utilization = len(checks) / 600 * service
    assert set(checks["source"]) == {"device1"} and 0.45 < utilization < 0.6
    expected = utilization * service / (2 * (1 - utilization))
    assert mean(result, "pubcheck.queue") == pytest.approx(expected, rel=0.1)
    stages = ["queue_s", "keygen_s", "crypto_s", "network_s", "broker_s", "device_s"]
    assert list(checks[stages].sum(axis=1)) == pytest.approx(list(checks["latency_s"]))


def test_few_devices_saturate_at_one_verification_each_per_latency():
    fast = {"hosts.device.speed": 1000}  # so that no answer waits for a decryption
    latency = rows_of(il.run(scenario(fast, devices=3)))["latency_s"].mean()

    result = il.run(scenario(fast, devices=3, duration="20s", rate=400))

    assert mean(result, "pubcheck.throughput") == pytest.approx(3 / latency, rel=0.01)
    assert "a queue of key verification stays full" in result.answer.sentences[0]


@pytest.mark.parametrize("protocol", [{}, SSCP], ids=["mtp", "sscp"])
@pytest.mark.parametrize("strategy", ["broadcast", "quorum", "digest"])
def test_a_saturated_broker_allows_one_operation_per_its_cpu_time(strategy, protocol):
    hosts = {"hosts": {"broker": {"cores": 1, "speed": 0.02}}}
    keys = {"devices": 40, "verification": strategy, **protocol}

    def cpu_time(rounds):
        return busy_time(il.run(scenario(hosts, rounds=rounds, **keys)), "broker")

    cost = (cpu_time(60) - cpu_time(10)) / 50
    duration = f"{1000 * cost:.3f}s"

    result = il.run(scenario(hosts, duration=duration, rate=1.5 / cost, queueLimit=3, **keys))

    assert mean(result, "pubcheck.throughput") == pytest.approx(1 / cost, rel=0.05)
    assert "the CPU of broker" in str(result.answer)


@pytest.mark.parametrize("strategy", ["broadcast", "digest", "none"])
def test_mtp_saturates_at_the_time_in_which_a_device_tries_to_decrypt(strategy):
    """The busiest device is the one that sends nothing, and so has to try all data."""
    hosts = {"hosts": {"device": {"profile": "raspberry-pi-4", "cores": 1}}}
    keys = {"devices": 10, "verification": strategy, "pairs": [[n, 10] for n in range(1, 10)]}

    def cpu_time(rounds):
        return busy_time(il.run(scenario(hosts, rounds=rounds, **keys)), "device10")

    cost = (cpu_time(60) - cpu_time(10)) / 50

    result = il.run(scenario(hosts, duration="10s", rate=1.5 / cost, **keys))

    assert mean(result, "datasend.throughput") == pytest.approx(1 / cost, rel=0.05)


@pytest.mark.parametrize("protocol", [{}, SSCP], ids=["mtp", "sscp"])
def test_the_throughput_of_a_burst_is_one_operation_per_cpu_time_of_the_broker(protocol):
    """All verifications come first and all data last, but the broker has to do both."""
    hosts = {"hosts": {"broker": {"cores": 1, "speed": 0.02}}}
    keys = {"devices": 40, **protocol}
    preparation = busy_time(il.run(scenario(hosts, rounds=0, **keys)), "broker")

    result = il.run(scenario(hosts, duration="20ms", rate=2000, **keys))

    cost = (busy_time(result, "broker") - preparation) / len(rows_of(result))
    for operation in ("pubcheck", "topic-send" if protocol else "datasend"):
        assert mean(result, f"{operation}.throughput") == pytest.approx(1 / cost, rel=0.03)


def test_all_strategies_get_the_same_arrivals():
    first, *others = (
        rows_of(il.run(scenario(duration="3s", rate=20, arrivals="poisson", verification=strategy)))
        for strategy in ("broadcast", "quorum", "digest")
    )

    for checks in others:
        assert sorted(checks["start_s"]) == pytest.approx(sorted(first["start_s"]))


def test_the_warm_up_of_the_data_does_not_grow_with_the_queues():
    keys = scenario(devices=3, duration="1s", rate=600, queueLimit=1000)
    result = il.run({**keys, "answer": ["steady datasend loss"]})

    sends = rows_of(result, "datasend")
    assert sends["start_s"].max() - sends["start_s"].min() > 3
    steady = (sends["start_s"] >= sends["start_s"].min() + 0.2).sum()
    assert result.answer.figures[0].evaluated[1].count == steady


def test_a_timeout_blocks_the_queue_and_its_wait_names_it():
    fault = {"faults": [{"type": "crash", "node": "device2", "at": "3s", "duration": "1s"}]}
    keys = {"duration": "10s", "rate": 20}

    blocked, brief = (
        il.run(scenario(fault, verificationTimeout=timeout, **keys)) for timeout in ("30s", "100ms")
    )

    waits = blocked.waits.query("kind == 'verification'")
    assert waits["waited_s"].sum() == pytest.approx(rows_of(blocked)["queue_s"].sum())
    assert "keyVerification.verificationTimeout" in set(waits["key"])
    assert rows_of(brief)["queue_s"].max() < 0.2 and rows_of(blocked)["queue_s"].max() > 29


@pytest.mark.parametrize("limit", [0, 4])
def test_a_full_queue_drops_and_the_balance_counts_each_drop_for_each_subscriber(limit):
    keys = {"devices": 3, "pairs": [[1, 2]], "duration": "1s", "interval": "1ms"}

    result = il.run(scenario(queueLimit=limit, **keys))

    checks = rows_of(result)
    dropped, done = checks.query("outcome == 'dropped'"), checks.query("outcome == 'ok'")
    assert len(dropped) + len(done) == 1000 and dropped["latency_s"].max() == 0
    service = (done["latency_s"] - done["queue_s"]).max()
    assert limit * service - 0.002 <= done["queue_s"].max() <= limit * service * 1.02
    lost = result.balance.query("outcome == 'lost'")
    assert set(lost["cause"]) == {"dropped by the sender"} and set(lost["node"]) == {"device1"}
    assert lost.groupby("subscriber")["count"].sum().to_dict() == {
        f"device{number}": len(dropped) for number in (1, 2, 3)
    }
    assert mean(result, "pubcheck.success") == len(done) / 1000


def test_a_crash_loses_the_queue_and_what_is_due_while_the_device_is_down():
    fault = {"faults": [{"type": "crash", "node": "device1", "at": "3s", "duration": "2s"}]}
    keys = {"devices": 3, "pairs": [[1, 2]], "duration": "10s", "interval": "10ms"}

    result = il.run(scenario(fault, queueLimit=10, verificationTimeout="1s", **keys))

    lost = rows_of(result).query("outcome == 'sender-down'")
    assert (lost["start_s"] < 3).sum() in (9, 10) and (lost["start_s"] >= 3).sum() == 200
    causes = result.balance.query("subscriber == 'device2'").groupby("cause")["count"].sum()
    assert causes["publisher down"] == 200 and causes["in the crashed publisher"] >= 9
    assert (rows_of(result).query("start_s > 9")["outcome"] == "ok").any()


def test_operations_become_due_while_their_device_is_frozen():
    fault = {"faults": [{"type": "freeze", "node": "device1", "at": "3s", "duration": "2s"}]}

    result = il.run(scenario(fault, pairs=[[1, 2]], duration="10s", interval="200ms"))

    checks = rows_of(result)
    assert list(checks["outcome"]) == ["ok"] * 50
    assert list(checks["start_s"].sort_values().diff()[1:]) == pytest.approx([0.2] * 49)
    assert 1.8 < checks["latency_s"].max() < 2.1


def test_a_pause_longer_than_the_inactivity_timeout_is_no_stall():
    result = il.run(scenario(devices=2, duration="60s", interval="30s", operationTimeout="2s"))

    assert list(rows_of(result)["outcome"]) == ["ok"] * 4
    assert result.manifest["warnings"] == []


def test_what_a_time_limit_cuts_off_is_in_flight_and_the_throughput_stays():
    keys = {"devices": 3, "duration": "10s", "rate": 200}
    saturated = mean(il.run(scenario(**keys)), "pubcheck.throughput")

    result = il.run(scenario({"timeLimit": "3s"}, **keys))

    checks = rows_of(result)
    assert sorted(result.operations["id"]) == list(range(1, len(result.operations) + 1))
    assert set(checks["outcome"]) == {"ok", "in-flight"}
    assert len(checks.query("outcome == 'in-flight' and queue_s == latency_s")) > 100
    assert mean(result, "pubcheck.success") == 1
    assert mean(result, "pubcheck.throughput") == pytest.approx(saturated, rel=0.02)
    assert "fail" not in str(result.answer)


def test_recorded_times_and_a_plug_in_give_the_arrivals(tmp_path):
    (tmp_path / "times.txt").write_text("0.5\n2\n2.25\n")

    def doubling(first):
        yield from (first, 2 * first, 4 * first)

    for keys, gaps in (
        ({"times": str(tmp_path / "times.txt")}, [1.5, 0.25]),
        ({"arrivals": doubling, "parameters": {"first": 0.5}}, [1, 2]),
    ):
        checks = rows_of(il.run(scenario(pairs=[[2, 1]], duration="5s", **keys)))
        assert list(checks["start_s"].diff()[1:]) == pytest.approx(gaps)


def test_a_strategy_plug_in_and_python_devices_work_under_load():
    async def ask_owner(owner, key, node):
        return (await node.ask([owner])).ok

    async def lock(node):
        await node.sleep("1s")
        node.record(ok=(await node.verify("device1")).ok)

    devices = {"devices": {"duration": "5s", "lock": {"program": lock}}}

    result = il.run(scenario(devices, duration="5s", rate=20, verification={"type": ask_owner}))

    checks = rows_of(result)
    assert set(checks["outcome"]) == {"ok"} and set(checks["replies"]) == {1}
    assert len(checks) == 101 and list(result.devices["ok"]) == [1]


def test_both_fidelities_give_the_same_saturation_throughput():
    rates = [
        mean(
            il.run(scenario({"network": {"fidelity": fidelity}}, duration="2s", rate=500)),
            "pubcheck.throughput",
        )
        for fidelity in ("packet", "message")
    ]

    assert rates[0] == pytest.approx(rates[1], rel=0.02)


def test_find_gives_the_highest_rate_and_compare_names_the_losses():
    base = il.Scenario.of(scenario(devices=3, duration="10s", rate=10))
    latency = rows_of(il.run(base))["latency_s"].median()

    limit = il.find(base, "keyVerification.rate", "p95 latency < 100ms")

    assert 0.9 * 3 / latency < limit.value < 1.01 * 3 / latency
    comparison = il.compare(il.run(base), il.run(base.copy().set("keyVerification.rate", 400)))
    assert "fail" in str(comparison.answer()).partition("latency")[0]


def test_a_requirement_fails_on_drops_although_the_latency_is_low(tmp_path):
    keys = scenario(devices=3, duration="5s", rate=400, queueLimit=0)
    (tmp_path / "load.yaml").write_text(il.Scenario.of(keys).to_yaml())

    printed, _, code = call("run", "load.yaml", "--require", "p95 latency < 1s", cwd=tmp_path)

    assert code == 1 and "dropped by the sender" in printed


def test_a_trace_shows_the_wait_in_the_senders_queue():
    result = il.run(scenario(devices=3, duration="1s", rate=300))
    slowest = rows_of(result)["latency_s"].idxmax()

    spans = il.trace(result, f"operations:{slowest}").spans

    row = result.operations.loc[slowest]
    assert spans["duration_s"].sum() == pytest.approx(row["latency_s"])
    assert spans.iloc[0]["name"] == "wait in the sender's queue"
    assert spans.iloc[0]["duration_s"] == pytest.approx(row["queue_s"])


@pytest.mark.parametrize(
    ("keys", "key"),
    [
        ({"rate": -1}, "rate"),
        ({"rate": 1e9}, "rate"),
        ({"rate": 5, "arrivals": "bursts"}, "rate"),
        ({"rate": 10, "jitter": "1s"}, "jitter"),
        ({"arrivals": "recorded"}, "times"),
        ({"devices": 2000, "rate": 1e6}, "duration"),
    ],
)
def test_a_load_that_cannot_be_is_refused(keys, key):
    with pytest.raises(il.ScenarioError) as refusal:
        il.Scenario.of(scenario(duration="1000s", **keys))

    assert refusal.value.key == f"keyVerification.{key}"


@pytest.mark.parametrize(
    ("keys", "key", "reason"),
    [
        ({"rate": 5}, "rate", "no effect with keyVerification.duration: 0s"),
        ({"duration": "5s", "rate": 5, "rounds": 3}, "rounds", "with keyVerification.duration: 5s"),
        (
            {"duration": "5s", "rate": 5, "interval": "1s"},
            "interval",
            "with keyVerification.rate: 5",
        ),
        ({"duration": "1s"}, "duration", "less than one operation"),
    ],
)
def test_keys_of_a_load_that_do_not_fit_each_other_are_warned_of(keys, key, reason):
    (warning,) = il.Scenario.of(scenario(**keys)).diagnostics

    assert warning.key == f"keyVerification.{key}" and reason in warning.reason
