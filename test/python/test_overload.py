# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A point is overloaded if more work keeps arriving than is served, and for no other reason."""

import asyncio
import contextlib

import pytest

import iotledger as il
from iotledger.reproduce import known_capacities, overload

MESSAGES = {"network.fidelity": "message", "crypto.execution": "modelled"}
PROGRAMS = known_capacities.__name__


def overload_of(scenario):
    return il.run({**MESSAGES, **scenario}).answer.judgments[1].overload


def traffic(rate, **publishers):
    group = {"count": 1, "interval": f"{1000 / rate:.3f}ms", **publishers}
    return {"traffic.duration": "20s", "traffic.publishers": group}


def window(rate, queue=10, **publishers):
    """The subscriber acknowledges one message in each round trip: 20 per second."""
    return {
        **traffic(rate, **publishers),
        "network.links": [{"nodes": "subscriber1", "delay": "25ms"}],
        "mqtt": {"qos": 1, "maxInflightMessages": 1, "maxQueuedMessages": queue},
        "mqtt.mosquitto": "2.0.13",
    }


def ledger(rate, control="fixed-rate", seconds=5, **keys):
    write = {"label": "write", "operation": "CreateAsset", "txDuration": seconds}
    rounds = [{**write, "rateControl": {"type": control, "opts": {"tps": rate}}}]
    return {"fabric.organizations": 1, "fabric.orderers": 1, "workload.rounds": rounds, **keys}


def programs(rate, cores=2):
    """The server handles 50 requests per second."""
    sensor = {"program": f"{PROGRAMS}:sensor", "count": 4}
    server = {"program": f"{PROGRAMS}:server"}
    return {
        "hosts.server.cores": cores,
        "devices.duration": "12s",
        "devices.sensor": {**sensor, "parameters": {"interval": 4 / rate, "is_random": True}},
        "devices.server": {**server, "parameters": {"service": 0.02, "work": "compute"}},
    }


@pytest.mark.parametrize("devices", [3, 30])
def test_a_few_large_operations_overload_a_link(devices):
    """Each device receives 2 Mbps over a link of 1 Mbps, in only about 20 operations."""
    keys = {"registration": "provisioned", "payload": "128KB", "rate": 2, "duration": "10s"}

    found = overload_of(
        {"network.link.rate": "1Mbps", "keyVerification": {**keys, "devices": devices}}
    )

    assert found.growth > 0


def test_a_link_is_overloaded_if_the_run_ends_before_it_has_carried_more_than_two_messages():
    """The link takes 11.6 s for a message of 1,100 B with its headers, and gets 10 per second."""
    slow = {"network.link.rate": "758bps", "timeLimit": "30s"}

    with pytest.warns(UserWarning, match="timeLimit"):
        found = overload_of({**traffic(10, payload="1KB"), "traffic.duration": "30s", **slow})

    assert found.excess == pytest.approx(10 * 11.6 - 1, rel=0.3)


def test_a_program_also_offers_what_has_not_reached_the_broker():
    """The link takes 1.1 s for a message, which has no subscriber, and gets 10 per second."""

    async def sensor(node):
        while True:
            node.publish("r", 1, qos=1, size=1024)
            await node.sleep(0.1)

    devices = {"duration": "30s", "sensor": {"program": sensor}}

    found = overload_of({"network.link.rate": "8kbps", "devices": devices})

    assert found.excess == pytest.approx(10 * 1.1 - 1, rel=0.3)


def test_messages_that_time_out_behind_a_slow_link_are_overload():
    slow = {"network.links": [{"nodes": "subscriber1", "rate": "20kbps"}], "traffic.patience": "5s"}
    slow.update(traffic(10, payload="1000B"), **{"traffic.duration": "60s"})
    harmless = {"type": "degrade", "node": "publisher1", "delay": "1us", "at": "1s"}

    assert overload_of(slow)
    assert overload_of({**slow, "faults": [{**harmless, "duration": "1ms"}]})


@pytest.mark.parametrize("cores", [1, 2])
def test_the_inbox_of_a_program_is_a_queue(cores):
    assert overload_of(programs(100, cores)).growth > 0
    assert not overload_of(programs(20, cores))


async def flood(node):
    while True:
        node.publish("frame", size=100, qos=1)
        await node.sleep(0.025)


async def plod(node):
    await node.subscribe("frame", qos=1)
    while await node.receive():
        await node.compute("100ms")


@pytest.mark.long
@pytest.mark.parametrize("duration", ["1min", "2min"])
def test_a_full_queue_is_overload_if_the_run_ends_before_its_last_messages_arrive(duration):
    """The broker's queue holds 100 s of the consumer's work, which is a quarter of the load."""
    devices = {"duration": duration, "camera": {"program": flood}, "edge": {"program": plod}}

    assert overload_of({"devices": devices})


def test_an_inbox_that_an_outage_has_filled_is_no_overload():
    fault = {"type": "link-down", "node": "server1", "at": "1.5s", "duration": "6s"}

    result = il.run({**MESSAGES, **programs(35), "faults": [fault]})

    assert result.load.query("kind == 'unread'")["wait_s"].max() > 2
    assert not result.answer.judgments[1].overload


@pytest.mark.parametrize("rate, share", [(22, 2 / 22), (40, 1 / 2)])
def test_a_full_queue_sheds_what_exceeds_the_capacity(rate, share):
    found = overload_of(window(rate, queue=5))

    assert found.growth == 0 and found.flows == ("telemetry",)
    assert float(found.reason.split()[-2]) == pytest.approx(100 * share, abs=1.5)


@pytest.mark.parametrize("queue", [100, 110])
def test_the_share_that_is_shed_leaves_out_the_time_in_which_the_queue_fills(queue):
    found = overload_of({**window(40, queue), "traffic.duration": "10s"})

    assert float(found.reason.split()[-2]) == pytest.approx(50, abs=1.5)


@pytest.mark.parametrize("queue", [5, 1000])
def test_the_answer_says_how_much_more_was_offered_than_served(queue):
    """The window serves 20 of 30 per second, whether its queue sheds or grows."""
    answer = il.run({**MESSAGES, **window(30, queue)}).answer

    excess = answer.to_dict()["points"][0]["overload"]["excess"]
    assert excess == pytest.approx(0.5, abs=0.01)
    assert f"as {100 * excess:.3g} % more is offered than served" in answer.sentences[0]


def test_one_slow_subscriber_is_not_diluted_by_the_others():
    scenario = {**window(30, 1000), "traffic.subscribers.count": 20, "traffic.duration": "5s"}
    scenario["network.link.delay"] = "1ms"

    found = overload_of(scenario)

    assert found.excess == pytest.approx(0.5, abs=0.1) and "at subscriber1 " in found.reason


@pytest.mark.parametrize("keep_alive", ["10s", "15s", "20s"])
def test_a_backlog_that_keeps_breaking_its_connection_is_overload(keep_alive):
    """The link carries 11.5 of 23 messages per second, and pings wait behind them."""
    slow = {"network.links": [{"nodes": "publisher1", "rate": "100kbps"}]}
    scenario = {**MESSAGES, **traffic(23, payload="1000B"), **slow, "traffic.duration": "4min"}

    result = il.run({**scenario, "mqtt.keepAlive": keep_alive})

    found = result.answer.judgments[1].overload
    assert (result.events["event"] == "connection-lost").sum() > 3
    assert found.excess == pytest.approx(1, abs=0.3)
    assert not found.is_unbounded  # each new connection begins without a backlog


@pytest.mark.long
def test_short_timeouts_at_a_resource_that_is_never_idle_are_overload():
    """The broker allows about 54 verifications per second."""
    keys = {"devices": 300, "registration": "provisioned", "rate": 70, "duration": "5s"}
    keys.update(payload="1KB", verificationTimeout="200ms")
    scenario = {"hosts.device.profile": "raspberry-pi-4", "network.link.delay": "10ms"}

    assert overload_of({**scenario, "keyVerification": keys})


def test_the_busiest_of_many_links_is_not_overloaded_by_chance():
    """Each link takes about 1 s for a message, and gets one in 1.43 s on average."""
    group = {"count": 300, "interval": "1.43s", "arrivals": "poisson", "payload": "1150B"}
    links = {"link.rate": "10kbps", "links": [{"nodes": "subscriber1", "rate": "1Gbps"}]}
    scenario = {"traffic": {"duration": "20s", "publishers": group}}

    assert not overload_of({**scenario, **{f"network.{key}": links[key] for key in links}})


async def dispatcher(node):
    queue = node.queue(20)

    async def work():
        while True:
            await queue.get()
            await node.sleep(0.02)

    node.spawn(work())
    await node.subscribe("request")
    while await node.receive():
        with contextlib.suppress(asyncio.QueueFull):
            queue.put_nowait(1)


def test_a_queue_inside_a_program_sheds_what_exceeds_its_capacity():
    def dispatching(rate):
        return {**programs(rate), "devices.server": {"program": dispatcher}}

    found = overload_of(dispatching(100))

    assert found.excess == pytest.approx(1, abs=0.2) and not found.growth
    assert not overload_of(dispatching(35))


def test_a_short_queue_that_overflows_by_chance_is_no_overload():
    scenario = {**window(14, queue=2, arrivals="poisson"), "traffic.duration": "100s"}

    judgment = il.run({**MESSAGES, **scenario}).answer.judgments[1]

    assert judgment.failures > 25 and not judgment.overload


@pytest.mark.parametrize("kind", ["crash", "freeze", "link-down"])
def test_a_queue_behind_a_fault_is_no_overload(kind):
    fault = {"type": kind, "node": "subscriber1", "at": "8s"}

    judgment = il.run({**MESSAGES, **window(10), "faults": [fault]}).answer.judgments[1]

    assert judgment.failures > 100 and not judgment.overload


def test_overload_shows_before_and_after_a_fault():
    for start in ("1s", "17s"):
        fault = {"type": "freeze", "node": "subscriber1", "at": start, "duration": "1s"}

        assert overload_of({**window(40), "faults": [fault]})


def test_a_lasting_fault_that_lowers_the_capacity_can_overload():
    """A round trip then takes 150 ms, which allows 6.7 messages per second."""
    fault = {"type": "degrade", "node": "subscriber1", "delay": "50ms", "at": "1s"}

    assert overload_of({**window(10, queue=1000), "faults": [fault]}).growth > 0
    assert not overload_of({**window(4, queue=1000), "faults": [fault]})


def test_timeouts_while_a_peer_catches_up_after_a_fault_are_no_overload():
    """The peer commits 20 transactions per second and gets 14, so its backlog lasts 12 s."""
    keys = {
        "fabric.BatchSize.MaxMessageCount": 5,
        "hosts.peer.disk.syncLatency": "62.5ms",
        "workload.timeouts.commitStatus": "1500ms",
        "faults": [{"type": "freeze", "node": "orderer1", "at": "1s", "duration": "5s"}],
    }

    judgment = il.run({**MESSAGES, **ledger(14, seconds=12, **keys)}).answer.judgments[1]

    assert judgment.failures > 120 and not judgment.overload


def test_a_timeout_that_is_shorter_than_a_block_is_no_overload():
    keys = {"fabric.BatchTimeout": "1s", "workload.timeouts.commitStatus": "500ms"}

    judgment = il.run({**MESSAGES, **ledger(10, seconds=8, **keys)}).answer.judgments[1]

    assert judgment.failures > 30 and not judgment.overload


@pytest.mark.parametrize("seed", [4, 6])
def test_a_timeout_that_a_few_transactions_meet_by_chance_is_no_overload(seed):
    """Only a transaction that arrives just before its block is cut gets its answer in time."""
    keys = {"fabric.BatchTimeout": "1s", "workload.timeouts.commitStatus": "100ms", "seed": seed}

    judgment = il.run({**MESSAGES, **ledger(5, "poisson", 10, **keys)}).answer.judgments[1]

    assert 0.9 * judgment.ended < judgment.failures < judgment.ended
    assert not judgment.overload


@pytest.mark.long
@pytest.mark.parametrize("control", ["fixed-rate", "poisson"])
def test_a_short_round_overloads_a_peer_that_endorses_before_it_commits(control):
    """The peer serves about 50 per second. Its latency is flat: commits speed up after the load."""
    keys = {"hosts.peer": {"cores": 1, "speed": 0.4}, "fabric.stateDatabase": "CouchDB"}

    found = overload_of(ledger(150, control, seconds=3, **keys))

    assert "the CPU of peer" in found.reason and found.growth > 1


@pytest.mark.parametrize("count", [1, 9, 40])
def test_a_short_round_that_waits_for_its_block_is_no_overload(count):
    """It follows a round that has kept the peer busy, within the same sample of the load."""
    scenario = ledger(100, **{"hosts.peer.cores": 1, "fabric.BatchSize.MaxMessageCount": 50})
    (write,) = scenario["workload.rounds"]
    del write["txDuration"]
    stock = {**write, "label": "stock", "txNumber": 150, "report": False}
    scenario["workload.rounds"] = [stock, {**write, "txNumber": count}]

    assert not overload_of(scenario)


def test_one_client_beyond_its_rate_limit_is_overload_among_many_within_it():
    publishers = [{"count": 30, "interval": "500ms"}, {"name": "camera", "interval": "100ms"}]
    scenario = {"traffic": {"duration": "10s", "publishers": publishers}}

    assert "rate limit" in overload_of({**scenario, "mqtt.rateLimit.publishes": 5}).reason
    assert not overload_of({**scenario, "mqtt.rateLimit.publishes": 15})


def test_what_a_rate_limit_drops_is_not_called_a_queue():
    scenario = {"traffic": {"duration": "10s", "publishers": {"count": 10, "interval": "100ms"}}}
    limit = {"deliveries": 50, "action": "drop"}

    assert "rate limit" in overload_of({**scenario, "mqtt.rateLimit": limit}).reason


def test_messages_without_a_subscriber_overload_a_broker():
    def without_subscriber(rate):
        return {**traffic(rate), "traffic.subscribers.topics": ["other"], "mqtt.packetCost": "50ms"}

    assert overload_of(without_subscriber(40)).growth > 0
    assert not overload_of(without_subscriber(10))


def test_only_the_overloaded_round_is_named():
    scenario = ledger(5, **{"fabric.BatchTimeout": "500ms", "fabric.limits.gatewayService": 10})
    heavy = ledger(50)["workload.rounds"][0]
    scenario["workload.rounds"].append({**heavy, "label": "heavy"})

    assert overload_of(scenario).flows == ("heavy",)


@pytest.mark.long
def test_a_queue_that_sheds_has_long_run_figures(tmp_path):
    scenario = {**MESSAGES, **window(40), "precision": "20%", "require": "loss < 90%"}

    judgment = il.sweep(scenario, out=tmp_path, jobs=1).answer.judgments[1]

    assert judgment.overload and judgment.verdict.value == "passes"


@pytest.mark.long
def test_find_stops_where_a_queue_begins_to_shed():
    scenario = {**MESSAGES, **window(2)}

    limit = il.find(scenario, "traffic.publishers.count", "p95 latency < 2s", jobs=1)

    assert limit.value in (9, 10)


@pytest.mark.long
def test_the_mark_is_right_in_scenarios_of_known_capacity(tmp_path):
    rows = overload.run(tmp_path, None, range(1, 3))

    wrong = rows[rows["is_wrong"]]
    assert (wrong["load"] > 1).all() and len(wrong) <= (rows["load"] > 1).sum() / 30


def throughput_of(scenario):
    return il.run({**MESSAGES, "answer": ["throughput"], **scenario}).answer


def test_a_short_run_of_an_idle_ledger_keeps_up():
    found = throughput_of(ledger(20, answer=["throughput", "steady throughput"]))

    figures = found.to_dict()["points"][0]["figures"]
    assert [figure["offered"] for figure in figures] == [20, 20] and figures[0]["value"] < 17
    assert "transactions per second (20.0 offered)" in found.sentences[0]
    assert "The ledger keeps up" in " ".join(found.warnings)


@pytest.mark.parametrize(
    "scenario",
    [
        window(24, queue=1000),
        {**traffic(10), "faults": [{"type": "crash", "node": "broker", "at": "9s"}]},
    ],
    ids=["growth", "loss"],
)
def test_what_falls_behind_or_fails_does_not_keep_up(scenario):
    found = throughput_of(scenario)

    assert "keeps up" not in str(found)


def test_data_does_not_keep_up_if_its_verifications_time_out():
    keys = {"devices": 10, "registration": "provisioned", "rate": 80, "duration": "2s"}
    keys.update(payload="1KB", verificationTimeout="30ms")

    found = throughput_of({"hosts.device.profile": "raspberry-pi-4", "keyVerification": keys})

    assert found.judgments[1].failures > 30 and "keeps up" not in str(found)


def burst(transactions, tps):
    control = {"type": "fixed-rate", "opts": {"tps": tps}}
    write = {"operation": "CreateAsset", "txNumber": transactions, "rateControl": control}
    return {**MESSAGES, "fabric": {}, "workload.rounds": [{"label": "write", **write}]}


@pytest.mark.long
def test_one_block_at_a_rate_beyond_the_capacity_does_not_keep_up():
    assert "keeps up" not in str(throughput_of(burst(100, 500)))


@pytest.mark.long
def test_a_burst_is_judged_by_its_figures(quick):
    asked = {**burst(40, 1000), "require": "max latency < 10s", "budget": "1s"}

    found = il.sweep(asked, {}, precision="5%").answer

    assert not found.failed and not found.checks[1][0].overload


def test_the_offered_rate_counts_each_subscriber_and_what_is_lost():
    scenario = {**traffic(10), "traffic.subscribers.count": 3, "mqtt.rateLimit.publishes": 5}

    found = throughput_of({**scenario, "require": "telemetry.offered > 29"})

    assert found.figures[0].offered(1) == pytest.approx(30) and found.is_met


def test_a_closed_loop_has_no_offered_rate():
    scenario = ledger(1, **{"fabric.BatchTimeout": "500ms"})
    scenario["workload.rounds"][0]["rateControl"] = {"type": "closed-loop", "opts": {"slots": 2}}

    found = throughput_of(scenario)

    assert found.figures[0].offered(1) is None and "offered" not in str(found)


def test_a_grid_has_the_offered_rate_beside_each_throughput(tmp_path):
    sweep = {"traffic.publishers.count": [1, 2, 4], "traffic.publishers.payload": ["10B", "20B"]}
    scenario = {**MESSAGES, **window(8, queue=1000), "answer": ["throughput"], "sweep": sweep}

    found = il.sweep(scenario, out=tmp_path, jobs=1).answer

    text = str(found)
    assert "throughput [1/s] of offered:" in text and max(map(len, text.splitlines())) <= 100
    assert text.count("of 8.00") == text.count("of 32.0 overloaded") == 2
    assert "of 32.0" in (tmp_path / "report.html").read_text()


def test_a_shared_queue_that_sheds_is_not_blamed_on_one_sender():
    """20 messages in flight take 80 ms, so the broker serves 250 of 300 per second."""
    scenario = {
        "network": {"fidelity": "message", "links": [{"nodes": "subscriber*", "delay": "40ms"}]},
        "mqtt": {"qos": 1, "maxQueuedMessages": 200, "noDelay": True},
        "traffic": {"duration": "20s", "publishers": {"count": 60, "interval": "200ms"}},
    }

    overload = il.run(scenario).answer.judgments[1].overload

    assert "publisher" not in overload.reason
    assert overload.excess == pytest.approx(300 / 250 - 1, abs=0.03)
