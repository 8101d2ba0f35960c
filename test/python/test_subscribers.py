# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""No condition passes on nothing, and each group of subscribers has its own loss and latency."""

from unittest import mock

import pytest

import iotledger as il
from iotledger._evaluation import batches, conditions
from iotledger._judging import gate
from iotledger._subjects import subscribers

pytestmark = pytest.mark.filterwarnings("ignore")

CLOUD, HALL = "traffic.subscribers[0]", "traffic.subscribers[1]"
PLANT = {
    "require": "loss < 15%",
    "network.fidelity": "message",
    "mqtt": {"qos": 1, "bridgedBrokers": 1, "maxQueuedMessages": 50},
    "mqtt.bridge.topics": ["line/# out 1"],
    "traffic.duration": "6min",
    "traffic.publishers": {
        "count": 2,
        "topic": "line/{node}",
        "interval": "1s",
        "broker": "broker1",
    },
    "traffic.subscribers": [
        {"topics": ["line/#"], "broker": "broker"},
        {"count": 4, "topics": ["line/#"], "broker": "broker1"},
    ],
    "faults": [
        {"type": "partition", "node": ["broker", "subscriber1"], "at": "1min", "until": "4min"}
    ],
}
# The rule lacks /#. A real mosquitto 2.0.11 delivers none of the messages.
NO_ROUTE = {
    "answer": ["loss", "duplicates", "max latency"],
    "require": "loss = 0",
    "network": {"fidelity": "message", "topology": {"type": "star"}, "trunk": {"delay": "10ms"}},
    "mqtt": {"qos": 1, "bridgedBrokers": 1},
    "mqtt.bridge.topics": ['s/us out 2 c8y/ ""'],
    "traffic.duration": "2s",
    "traffic.publishers": {"topic": "c8y/s/us/child", "interval": "100ms", "broker": "broker1"},
    "traffic.subscribers": {"topics": ["s/us/#"], "broker": "broker"},
}
ON_NOTHING = ["loss < 100%", "success > 0", "successful max latency < 1h", "duplicates = 0"]


def make(*settings):
    first, *others = settings
    scenario = il.Scenario.of(first)
    for changes in others:
        scenario.update(changes)
    return scenario


def check(result, condition, point=1):
    return gate.judge(result._evaluator, conditions.parse(condition))[point][0]


def value(result, term):
    return check(result, f"{term} <= 0").value


def fates(result):
    rows = result.balance.fillna({"cause": ""})
    return rows.groupby(["outcome", "cause"])["count"].sum().to_dict()


def loss_of(rows):
    return pytest.approx((rows["outcome"] != "ok").mean())


@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_messages_without_a_route_are_lost(fidelity):
    scenario = make(NO_ROUTE, {"network.fidelity": fidelity})
    result = il.run(scenario)

    assert fates(result) == {("lost", "no route"): 20}
    assert str(result.answer).count("No: the loss is 100 %") == 1
    assert "mqtt.bridge.topics" in str(result.answer) and "<group>" not in str(result.answer)
    assert not any(check(result, condition).passed for condition in ON_NOTHING)
    (warning,) = scenario.warnings
    assert "no rule forwards c8y/s/us/child" in warning


@pytest.mark.long
def test_several_cores_find_the_same_missing_route():
    local = {"topics": ["c8y/#"], "broker": "broker1"}
    scenario = make(NO_ROUTE, {"traffic.subscribers": [NO_ROUTE["traffic.subscribers"], local]})

    assert fates(il.sweep(scenario, cores=2)) == {("lost", "no route"): 20, ("ok", ""): 20}


@pytest.mark.parametrize("kind", ["message", "packet", "devices"])
@pytest.mark.parametrize(
    "filters, of_raw",
    [(["#"], ("no-subscriber", "")), (["raw", "+/#", "alarm"], ("lost", "no route"))],
)
def test_rules_may_select_among_the_messages_of_a_filter(kind, filters, of_raw):
    async def sensor(node):
        await node.sleep(3)
        for topic in ("raw", "alarm") * 2:
            await node.publish(topic)

    async def cloud(node):
        for topic in filters:
            node.subscribe(topic)
        await node.sleep(10)

    scenario = {"mqtt": {"qos": 1, "bridgedBrokers": 1, "bridge": {"topics": ["alarm out 1"]}}}
    if kind == "devices":
        scenario["devices"] = {
            "sensor": {"program": sensor, "broker": "broker1"},
            "cloud": {"program": cloud, "broker": "broker"},
        }
    else:
        scenario["network.fidelity"] = kind
        scenario["traffic"] = {
            "duration": "2s",
            "publishers": [
                {"topic": topic, "interval": "1s", "broker": "broker1"}
                for topic in ("raw", "alarm")
            ],
            "subscribers": {"topics": filters, "broker": "broker"},
        }

    assert fates(il.run(scenario)) == {("ok", ""): 2, of_raw: 2}


def test_telemetry_that_nobody_subscribes_to_has_no_loss():
    publishers = {"topic": "a", "interval": "1s"}
    traffic = {"duration": "10s", "publishers": publishers, "subscribers": {"topics": ["b"]}}
    result = il.run({"traffic": traffic})

    assert "Nobody subscribes to 10 published messages" in str(result.answer)
    assert not [figure for figure in result.answer.figures if figure.measure == "loss"]
    assert not any(check(result, condition).passed for condition in ON_NOTHING)


@pytest.mark.parametrize("fidelity", ["message", "packet"])
@pytest.mark.parametrize("source, sink", [("broker1", "broker"), ("broker", "broker1")])
def test_a_bridge_that_is_not_connected_is_the_cause(fidelity, source, sink):
    """The traffic starts before the bridge has crossed its long link."""
    local = "publisher1" if source == "broker1" else "subscriber1"
    sites = [{"name": "edge", "nodes": ["broker1", local]}, {"name": "cloud", "nodes": "*"}]
    result = il.run(
        {
            "network.fidelity": fidelity,
            "network.topology": {"type": "sites", "delays": "450ms", "sites": sites},
            "mqtt": {"bridgedBrokers": 1, "bridge": {"topics": ["# both 0"]}},
            "traffic": {"duration": "5s", "startSpread": "0s", "startTime": "700ms"},
            "traffic.publishers": {"interval": "100ms", "broker": source},
            "traffic.subscribers": {"broker": sink},
        }
    )

    assert set(fates(result)) == {("ok", ""), ("lost", "bridge not connected")}
    assert "overflows" not in str(result.answer)


@pytest.fixture(scope="module")
def plant():
    return il.run(PLANT)


def test_healthy_subscribers_do_not_hide_the_loss_of_another_group(plant):
    rows = plant.telemetry
    (found,) = plant.answer.checks[1]

    assert (rows["outcome"] != "ok").mean() < 0.15 < 0.4 < found.value
    assert found.value == loss_of(rows[rows["receiver"] == "subscriber1"])
    assert f"No: the loss of telemetry to {CLOUD} is" in str(plant.answer)
    assert not check(plant, "telemetry success > 85%").passed
    assert check(plant, "balance.publisher.loss < 15%").passed


def test_fast_subscribers_do_not_hide_the_latency_of_another_group(plant):
    assert plant.telemetry["latency_s"].quantile(0.95) < 1
    assert not check(plant, "successful p95 latency < 1s").passed
    assert check(plant, f"p95 {HALL} latency < 1s").passed


def test_only_a_limit_on_its_own_loss_excuses_the_latency_of_a_group(plant):
    for limited, passes in (("", True), (CLOUD, True), (HALL, False)):
        assert check(plant, f"max {CLOUD} latency < 1h and {limited} loss < 50%").passed == passes


@pytest.mark.parametrize(
    "words",
    [
        "subscriber1 {}",
        f"{CLOUD} {{}}",
        "{} to subscriber1",
        f"{{}} of telemetry to {CLOUD}",
        "telemetry {} to subscriber1",
    ],
)
def test_a_condition_names_subscribers(plant, words):
    rows = plant.telemetry.query("receiver == 'subscriber1'")

    assert not conditions.check(make(PLANT, {"require": f"{words.format('loss')} < 1%"}))
    assert value(plant, words.format("loss")) == loss_of(rows)
    assert value(plant, words.format("latency")) == pytest.approx(rows["latency_s"].mean())
    assert value(plant, words.format("throughput")) == pytest.approx(
        rows["latency_s"].count() / 360
    )


def test_an_unknown_subscriber_is_refused(plant):
    assert conditions.check(make(PLANT, {"require": "loss to cloud < 1%"}))
    assert CLOUD in check(plant, "subscriber9 loss < 1%").error


def test_a_group_has_all_its_rows_of_a_long_table(plant, monkeypatch):
    monkeypatch.setattr("iotledger._subjects.tables.MOST_ROWS", 200)
    sampled = il.Result(plant.folder)
    rows = plant.telemetry.query("receiver == 'subscriber1'")

    for statistic in ("mean", "max"):
        expected = rows["latency_s"].agg(statistic)
        assert value(sampled, f"{statistic} {CLOUD} latency") == pytest.approx(expected)
    assert value(sampled, "loss") == loss_of(rows)
    assert sampled._evaluated.shares


def test_each_entry_of_publishers_is_judged_for_each_group():
    publishers = [
        {"topic": "line/a", "interval": "10s", "broker": "broker1"},
        {"topic": "other", "interval": "1s", "broker": "broker"},
    ]
    changes = {
        "traffic.publishers": publishers,
        f"{CLOUD}.topics": ["line/#", "other"],
        "mqtt.bridge.topics": ["alarm out 1"],
        "faults": [],
    }

    found = check(il.run(make(PLANT, changes)), "loss < 25%")

    assert (found.value, found.flow) == (1, f"traffic.publishers[0] to {CLOUD}")


def test_groups_of_devices_are_groups_of_subscribers():
    async def sensor(node):
        await node.sleep(2.5 - node.now)
        for _ in range(10):
            node.publish("t")
            await node.sleep(1)

    async def reader(node, topic="t"):
        await node.subscribe(topic)
        await node.sleep(15)

    store = {"program": reader, "count": 2, "parameters": {"topic": "$share/g/t"}}
    devices = {"sensor": {"program": sensor}, "store": store, "panel": {"program": reader}}
    faults = [{"type": "crash", "node": "store*", "at": "8s"}]
    result = il.run({"devices": {"duration": "15s", **devices}, "faults": faults})

    terms = ("loss", "store loss", "sensor loss to panel")
    assert [value(result, term) for term in terms] == [0.4, 0.4, 0]


def test_anchors_are_judged_for_each_group():
    pool = {"count": 2, "anchorEvery": 1, "topics": ["$share/pool/#"]}
    result = il.run(
        {
            "network.fidelity": "message",
            "crypto.execution": "modelled",
            "fabric": {"orderers": 1},
            "traffic": {"duration": "20s", "publishers": {"interval": "2s"}},
            "traffic.subscribers": [pool, {"anchorEvery": 1}],
            "faults": [{"type": "crash", "node": ["subscriber1", "subscriber2"], "at": "10s"}],
        }
    )
    rows = result.anchors.query("subscriber != 'subscriber3'")

    assert 0 < value(result, "anchor loss") == loss_of(rows)
    assert value(result, f"anchor latency to {CLOUD}") == pytest.approx(rows["latency_s"].mean())
    assert value(result, "anchor loss to subscriber3") == 0


@pytest.mark.long
def test_sweeps_and_find_do_not_depend_on_the_number_of_healthy_subscribers():
    swept = il.sweep(make(PLANT), {f"{HALL}.count": [1, 8]}, repetitions=2)
    limit = il.find(make(PLANT), "mqtt.maxQueuedMessages", "loss < 15%")

    assert not any(check(swept, "loss < 15%", point).passed for point in (1, 2))
    rows = limit.result.telemetry.query("receiver == 'subscriber1'")
    assert 0.1 < (rows["outcome"] != "ok").mean() < 0.15


@pytest.mark.parametrize("strategy", ["broadcast", "none"])
def test_a_forged_key_is_named_whatever_the_answer_is_about(strategy):
    result = il.run(
        {
            "answer": "cpu",
            "crypto.execution": "modelled",
            "keyVerification": {"devices": 4, "rounds": 3, "pairs": [[1, 3]], "payload": "1KB"},
            "keyVerification.verification.type": strategy,
            "faults": [{"type": "tamper-key", "at": "0s", "device": 1, "target": 3}],
        }
    )

    (note,) = (note for note in result.answer.warnings if "forged key" in note)
    mismatches = (result.operations["outcome"] == "mismatch").sum()
    assert ("3 sends" if strategy == "none" else f"{mismatches} key verification") in note
    assert "device1" in note


def test_the_broker_is_no_destination_if_the_subscribing_program_never_starts():
    async def sensor(node):
        await node.publish("a", qos=1)

    async def store(node):
        await node.subscribe("a")

    devices = {"duration": "5s", "sensor": {"program": sensor}, "store": {"program": store}}
    result = il.run(
        {"devices": devices, "faults": [{"type": "crash", "node": "store1", "at": "0s"}]}
    )

    assert "No program of the group store has started" in str(result.answer)
    assert not any(
        check(result, condition).passed for condition in [*ON_NOTHING, "sensor loss = 0"]
    )


@pytest.mark.long
@pytest.mark.parametrize("bound, passes, per_group", [("10s", True, 0), ("50ms", False, 1)])
def test_a_group_gets_an_interval_only_if_the_verdict_needs_it(bound, passes, per_group):
    """A pass is unreliable if any group leaves a doubt, and a failure only if all do."""

    def count_calls(groups):
        topics = [f"line{number}" for number in range(groups)]
        result = il.run(
            {
                "require": f"loss < 1% and p95 latency < {bound}",
                "network.fidelity": "message",
                "network.links": [{"nodes": "subscriber2", "delay": "100ms"}],
                "traffic.duration": "10s",
                "traffic.publishers": [{"count": 1, "topic": topic} for topic in topics],
                "traffic.subscribers": [{"topics": [topic]} for topic in topics],
            }
        )
        with (
            mock.patch.object(batches, "with_trials", wraps=batches.with_trials) as intervals,
            mock.patch.object(subscribers, "_find_groups", wraps=subscribers._find_groups) as finds,
        ):
            latency = result.answer.checks[1][1]
        slow = result.telemetry.query("receiver == 'subscriber2'")["latency_s"]
        assert (latency.passed, latency.value) == (passes, pytest.approx(slow.quantile(0.95)))
        return intervals.call_count, finds.call_count

    intervals, finds = count_calls(25)

    assert count_calls(30) == (intervals + 5 * per_group, finds)


def link_down(publishers, **traffic):
    """Return a scenario whose subscriber is cut off for 130 s of 180 s."""
    return il.Scenario.of(
        {
            "network": {"fidelity": "message"},
            "traffic": {"duration": "3min", "publishers": publishers, **traffic},
            "faults": [{"type": "link-down", "node": "subscriber1", "at": "20s", "until": "150s"}],
        }
    )


@pytest.mark.parametrize("levels", [[1], [0, 2, 1]])
def test_added_subscriber_takes_the_highest_qos_of_the_publishers(levels):
    scenario = link_down([{"count": 2, "interval": "1s", "qos": qos} for qos in levels])
    rows = il.run(scenario).telemetry

    assert not scenario.warnings
    assert set(rows["qos"]) == set(levels)
    assert set(rows.query("qos > 0")["outcome"]) == {"ok"}


def test_own_subscriber_keeps_its_qos():
    scenario = link_down({"interval": "1s", "qos": 1}, subscribers={"qos": 0})

    assert (il.run(scenario).telemetry["outcome"] != "ok").mean() > 0.7


@pytest.mark.long
def test_stored_sweep_of_the_publishers_qos_reruns_with_its_subscribers(tmp_path):
    scenario = link_down({"interval": "1s"}).set("sweep", {"traffic.publishers.qos": [0, 1]})
    first = il.sweep(scenario, out=tmp_path / "out").telemetry
    again = il.sweep(il.Scenario.load(tmp_path / "out" / "scenario.yaml")).telemetry

    assert set(first["qos"]) == {0, 1}
    assert again[["qos", "outcome"]].equals(first[["qos", "outcome"]])
