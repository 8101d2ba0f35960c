# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Every MQTT message is accounted for: the balance against what the programs themselves sent and
received.
"""

import json
import re

import pandas
import pytest

import iotledger as il
from iotledger import cli
from iotledger._evaluation import conditions, evaluator
from iotledger._judging import gate
from iotledger._results import merge
from iotledger._subjects import failures
from iotledger._subjects.balance import Balance
from iotledger._subjects.tables import Tables
from random_scenarios import balance, trial

PARTS = """
async def sensor(node):
    await node.sleep(2)
    for _ in range(300):
        await node.publish("readings", 1, qos=1)

async def reader(node):
    await node.subscribe("readings", qos=1)
    while await node.receive():
        node.record(got=1)
"""
FULL_QUEUE = """
network: { fidelity: message }
mqtt: { maxQueuedMessages: 100 }
devices:
  duration: 3min
  sensor: { program: "parts:sensor" }
  reader: { program: "parts:reader" }
faults: [{ type: link-down, node: reader1, at: 2s, until: 40s }]
"""
HANDSHAKES = """
network: { fidelity: message, transport: tls, link: { delay: 100ms } }
results: { handshakes: true }
traffic: { duration: 1s, publishers: { interval: 1s } }
"""


def plant(duration="60s", fidelity="message", **sections):
    return {
        "network": {"fidelity": fidelity, "link": {"delay": "20ms"}},
        "devices": {"duration": duration, "startSpread": "0s"},
        **sections,
    }


def counts(result, *columns):
    return (
        result.balance.fillna("")
        .groupby(list(columns) if columns[1:] else columns[0])["count"]
        .sum()
        .to_dict()
    )


def sensor_of(qos, count=40, topic="t", **options):
    async def sensor(node):
        for number in range(count):
            await node.sleep(1)
            node.publish(topic, number, qos, **options)

    return sensor


def reader_of(qos, *filters):
    async def reader(node):
        for topic_filter in filters or ["t"]:
            await node.subscribe(topic_filter, qos)
        while message := await node.receive():
            node.record(number=message.payload.hex())

    return reader


@pytest.mark.parametrize("retain", [False, True])
@pytest.mark.parametrize(
    "begin, end, expected", [(0, 15, {"lost": 1}), (25, 30, {"no-subscriber": 1})]
)
def test_a_loss_between_brokers_counts_for_those_who_subscribed_at_that_time(
    begin, end, expected, retain
):
    async def sensor(node):
        await node.sleep(6)
        node.publish("t", 1, 0, retain=retain)

    async def reader(node):
        await node.sleep(begin)
        await node.subscribe("t")
        await node.sleep(end - begin)
        node.unsubscribe("t")
        await node.sleep(5)

    scenario = plant(
        "40s",
        mqtt={"bridgedBrokers": 2},
        faults=[{"type": "crash", "node": "broker", "at": "4s", "until": "10s"}],
    )
    result = il.run(scenario, devices={"sensor": sensor, "reader": reader})

    if retain and begin > 0:  # the bridges have forwarded it again when they reconnected
        expected = {**expected, "ok": 1}
    assert counts(result, "outcome") == expected


def test_a_restarted_device_no_longer_counts_for_filters_that_it_does_not_subscribe_to_again():
    async def reader(node):
        await reader_of(0, "a", "t" if node.now < 5 else "other")(node)

    scenario = plant(
        "30s", faults=[{"type": "crash", "node": "reader1", "at": "5.5s", "until": "7.5s"}]
    )
    result = il.run(scenario, devices={"sensor": sensor_of(0, 20), "reader": reader})

    assert counts(result, "outcome") == {"ok": 5, "lost": 2, "no-subscriber": 13}  # one a second


@pytest.mark.long
def test_terminal_report_summary_and_find_tell_what_a_full_queue_dropped(tmp_path, capfd):
    (tmp_path / "parts.py").write_text(PARTS)
    path, out = tmp_path / "scenario.yaml", tmp_path / "out"
    path.write_text(FULL_QUEUE)

    assert cli.main(["run", str(path), "--out", str(out), "--jobs", "1"]) == 0

    # Of the 300 messages, 20 are in flight, and mosquitto adds the window to the queue of 100.
    assert len(pandas.read_csv(out / "devices.csv")) == 140
    assert (
        "160 messages from group sensor: dropped by the broker (mqtt.maxQueuedMessages)"
        in capfd.readouterr().out
    )
    assert re.search(
        r"dropped by the broker</td>\s*<td[^>]*>reader1</td>\s*<td[^>]*>160<",
        (out / "report.html").read_text(),
    )
    means = pandas.read_csv(out / "summary.csv").set_index("quantity")["mean"]
    quantities = [
        "balance.delivered",
        "balance.lost",
        "balance.lost.dropped-by-the-broker",
        "balance.sensor.loss",
        "sensor.message.delivery",
    ]
    assert means[quantities].tolist() == pytest.approx([140, 160, 160, 160 / 300, 140 / 300])
    for condition, told in (
        ("loss < 1%", "loss 53.3 %"),
        ("loss < 70% and p50 latency < 1s", r"p50 latency \d\d.\d s"),
    ):
        cli.main(
            [
                "find",
                str(path),
                "sensor.count",
                "--while",
                condition,
                "--tries",
                "1",
                "--out",
                str(tmp_path / str(len(condition))),
            ]
        )
        said = "".join(capfd.readouterr())
        assert re.search(f"fails.*{told}", said), said


@pytest.mark.parametrize("fidelity", ["packet", "message"])
def test_latency_runs_from_publish_to_receipt_though_all_payloads_are_equal(fidelity):
    sent, received = [], []

    async def sensor(node):
        await node.sleep(1)
        for _ in range(50):  # more than the window of 20
            sent.append(node.now)
            node.publish("t", "the same", 1)
            await node.sleep("1ms")

    async def reader(node):
        await node.subscribe("t", 1)
        while await node.receive():
            received.append(node.now)

    result = il.run(plant("5s", fidelity), devices={"sensor": sensor, "reader": reader})

    expected = [end - begin for begin, end in zip(sent, received)]
    assert list(result.deliveries.sort_values("sent_s")["latency_s"]) == pytest.approx(
        expected, abs=1e-8
    )
    assert len(expected) == 50 and min(expected) > 0.04
    assert result.summary.set_index("quantity").loc[
        "sensor.message.latency", "max"
    ] == pytest.approx(max(expected))


@pytest.mark.parametrize("qos", [0, 1, 2])
@pytest.mark.parametrize("bridged", [0, 2])
@pytest.mark.parametrize(
    "kind, node, cause",
    [
        ("crash", "broker", "broker down"),
        ("crash", "reader1", "subscriber down"),
        ("link-down", "reader1", "link down"),
        ("link-down", "sensor1", "link down"),
        ("link-down", "broker", "link down"),
    ],
)
def test_each_message_is_delivered_or_has_a_cause(kind, node, cause, bridged, qos):
    scenario = plant(
        "200s",
        mqtt={"bridgedBrokers": bridged, "keepAlive": "3s"},
        faults=[{"type": kind, "node": node, "at": "10.05s", "until": "25s"}],
    )

    result = il.run(scenario, devices={"sensor": sensor_of(qos), "reader": reader_of(qos)})

    got = result.devices["number"].nunique()
    outcomes = counts(result, "subscriber", "outcome")
    assert (outcomes.pop(("reader1", "ok")), outcomes.pop(("reader1", "lost"), 0), outcomes) == (
        got,
        40 - got,
        {},
    )
    # A bridge's keep-alive is 60 s.
    is_delayed = bridged and (kind, node) == ("link-down", "broker")
    assert qos > 0 or is_delayed or counts(result, "cause")[cause] >= 14
    assert "connection lost" not in counts(result, "cause")


def test_messages_at_the_end_are_in_flight_and_count_as_failed_only_behind_an_outage():
    devices = {
        "sensor": sensor_of(1, 10),
        "reader": {"program": reader_of(1), "lastingSession": True},
    }

    cut = il.run(plant("10.09s"), devices=devices)
    blocked = il.run(
        plant("20s", faults=[{"type": "crash", "node": "reader1", "at": "4.5s"}]), devices=devices
    )

    assert counts(cut, "outcome", "cause") == {("ok", ""): 9, ("in-flight", ""): 1}
    assert counts(blocked, "outcome", "cause") == {
        ("ok", ""): 4,
        ("in-flight", "subscriber down"): 6,
    }
    for result, loss in ((cut, 0), (blocked, 0.6)):
        means = result.summary.set_index("quantity")["mean"]
        assert (means["balance.sensor.loss"], means["sensor.message.delivery"]) == (loss, 1 - loss)


def test_a_subscriber_that_never_gets_through_misses_its_messages():
    scenario = plant(faults=[{"type": "link-down", "node": "reader1", "at": "0s"}])

    result = il.run(scenario, devices={"sensor": sensor_of(0), "reader": reader_of(0)})

    # Its program begins when the first attempt to connect has timed out, after 5 s.
    assert counts(result, "outcome", "cause") == {
        ("no-subscriber", ""): 4,
        ("lost", "link down"): 36,
    }


def test_retained_overlapping_and_ended_subscriptions_count_what_is_owed():
    async def reader(node):
        await node.sleep(3.5)
        await node.subscribe("t")  # gets the third message, which is retained
        await node.sleep(2)
        await node.subscribe("#")  # gets the fifth again, and two copies of the later ones
        await node.sleep(2)
        node.unsubscribe("t")
        node.unsubscribe("#")
        await node.sleep(10)

    result = il.run(
        plant(mqtt={"protocolVersion": 5}),
        devices={"sensor": sensor_of(0, 10, retain=True), "reader": reader},
    )

    assert counts(result, "outcome") == {"no-subscriber": 3 + 3, "ok": 2 + 4}


@pytest.mark.parametrize("again", [False, True])
def test_a_shared_subscription_is_owed_each_message_once(again):
    scenario = plant(
        "100s",
        mqtt={"redispatchShared": again, "keepAlive": "3s"},
        faults=[{"type": "link-down", "node": "reader1", "at": "10s"}],
    )

    result = il.run(
        scenario,
        devices={
            "sensor": sensor_of(1),
            "reader": {"program": reader_of(1, "$share/g/t"), "count": 2},
        },
    )

    assert counts(result, "outcome")["ok"] == len(result.devices)
    assert result.balance["count"].sum() == 40
    assert (len(result.devices) == 40) == again


@pytest.mark.parametrize("version", [4, 5])
def test_the_broker_refuses_reserved_topics_and_large_packets(version):
    devices = {
        "sys": sensor_of(0, 3, "$SYS/mine"),
        "large": sensor_of(0, 1, size="2KB"),
        "reader": reader_of(0),
    }

    result = il.run(
        plant("10s", mqtt={"maxPacketSize": "1KB", "protocolVersion": version}), devices=devices
    )

    assert counts(result, "group", "subscriber", "cause") == {
        ("sys", "", "refused by the broker"): 3,
        ("large", "reader1", "refused by the broker"): 1,
    }


def test_devices_and_telemetry_hear_each_other():
    scenario = plant(
        "30s",
        traffic={"duration": "20s", "publishers": {"interval": "1s", "topic": "plant"}},
        faults=[{"type": "crash", "node": "reader1", "at": "10s", "until": "15s"}],
    )

    result = il.run(scenario, devices={"sensor": sensor_of(0, 7), "reader": reader_of(0, "plant")})

    found = counts(result, "group", "subscriber", "outcome")
    assert found["publisher", "subscriber1", "ok"] == 20
    assert found["sensor", "subscriber1", "ok"] == 7
    assert found["publisher", "reader1", "ok"] == len(result.devices)
    assert found["publisher", "reader1", "lost"] == 5


def test_key_verification_is_accounted_for():
    received = []

    result = il.run(
        {
            "keyVerification": {"devices": 4, "rounds": 3, "payload": "1KB"},
            "faults": [{"type": "crash", "node": "device4", "at": "0.5s"}],
        },
        on={"MqttClient.Received": received.append},
    )

    delivered = result.balance.query("outcome == 'ok'").groupby("subscriber")["count"].sum()
    assert (
        delivered.to_dict()
        == pandas.Series([trace.node for trace in received]).value_counts().to_dict()
    )


@pytest.mark.parametrize("fidelity", ["packet", "message"])
def test_telemetry_that_the_time_limit_cuts_off_is_in_flight(fidelity):
    result = il.run(
        {
            "timeLimit": "10s",
            "network": {"fidelity": fidelity, "link": {"delay": "500ms"}},
            "mqtt": {"noDelay": True},
            "traffic": {"duration": "20s", "publishers": {"interval": "100ms"}},
        }
    )

    assert counts(result, "outcome") == result.telemetry["outcome"].value_counts().to_dict()
    assert counts(result, "outcome")["in-flight"] == 5  # half a second's
    assert result.summary.set_index("quantity").loc["telemetry.delivery", "mean"] == 1


@pytest.mark.parametrize("fidelity", ["packet", "message"])
def test_telemetry_has_its_causes_without_any_fault(fidelity):
    dropped = []

    result = il.run(
        {
            "network": {
                "fidelity": fidelity,
                "links": [{"nodes": "subscriber1", "delay": "200ms"}],
            },
            "mqtt": {"qos": 1, "maxQueuedMessages": 5, "mosquitto": "2.0.22"},
            "traffic": {"duration": "2s", "publishers": {"interval": "5ms"}},
        },
        on={"MqttBroker.Dropped": dropped.append},
    )

    assert counts(result, "cause") == {
        "": 400 - len(dropped),
        "dropped by the broker": len(dropped),
    }


def test_random_scenarios_see_a_balance_that_does_not_add_up():
    row = {
        "group": "device",
        "subscriber": "device1",
        "outcome": "ok",
        "cause": "",
        "node": "",
        "count": "3",
        "duplicates": "0",
    }
    seen = {
        "nodes": {"device1": "device1"},
        "filters": [],
        "received": {"device1": (3, 3)},
        "sent": {"device1": (3, 3)},
    }

    def faults(**changes):
        return " ".join(balance.find_faults({"balance": [row]}, {**seen, **changes}, True))

    assert faults() == ""
    assert "not what a client received" in faults(received={"device1": (2, 2)})
    assert "less than a broker sent" in faults(sent={"device1": (4, 4)})
    text = """
devices:
  duration: 20s
  talker:
    program: "random_programs:talker"
    parameters: {topic: alarm, qos: 1, interval: 1, burst: 3, retain: false, is_numbered: true}
  listener: {program: "random_programs:listener", parameters: {topics: [alarm], qos: 1}}
faults: [{type: restart, node: broker, at: 10s}]"""
    assert trial.find_fault(text, thorough=False) == ""


def handshake_table(tmp_path, capfd, *settings):
    (tmp_path / "scenario.yaml").write_text(HANDSHAKES)
    cli.main(
        [
            "run",
            str(tmp_path / "scenario.yaml"),
            "--out",
            str(tmp_path / "out"),
            "--jobs",
            "1",
            "--all",
            *(word for setting in settings for word in ("--set", setting)),
        ]
    )
    lines = capfd.readouterr().out.partition("TLS handshakes")[2].partition("└")[0].splitlines()
    rows = [re.split(r"\s*│\s*", line)[1:-1] for line in lines if "│" in line]
    means = pandas.read_csv(tmp_path / "out/summary.csv").set_index("quantity")["mean"]
    return {row[0]: row[1:] for row in rows}, means


def test_the_handshakes_of_devices_are_not_mixed_with_those_of_the_subscriber(tmp_path, capfd):
    rows, means = handshake_table(tmp_path, capfd)

    # TCP's round trip, and one and a half of TLS 1.3.
    assert (
        means["handshake.first"]
        == means["handshake.publisher.first"]
        == pytest.approx(0.5, abs=0.01)
    )
    assert means["handshake.subscriber.first"] < 0.01
    assert re.fullmatch(r"50\d ms", rows["publisher"][1])
    assert set(rows) == {"publisher", "subscriber"}


def test_a_device_that_never_gets_through_is_shown_as_such(tmp_path, capfd):
    rows, means = handshake_table(
        tmp_path, capfd, "faults=[{type: link-down, node: publisher1, at: 0s}]"
    )

    assert means["handshake.first"] == float("inf") and means["handshake.success"] == 0
    assert rows["publisher"][:2] == ["", "never"] and rows["publisher"][-1] == "1 of 1"
    assert rows["subscriber"][-1] == "0 of 1"


def test_reconnects_have_a_row_for_each_role():
    result = il.run(
        {
            "network": {"fidelity": "message", "link": {"delay": "100ms"}},
            "traffic": {"duration": "20s", "publishers": {"interval": "1s", "count": 2}},
            "faults": [{"type": "crash", "node": "broker", "at": "5s", "until": "5.5s"}],
        }
    )

    means = result.summary.set_index("quantity")["mean"]
    assert (means["reconnect.publisher.clients"], means["reconnect.subscriber.clients"]) == (2, 1)
    # The reset takes one way to them; TCP's handshake and CONNECT take two round trips.
    assert means["reconnect.publisher.wait"] - means["reconnect.subscriber.wait"] == pytest.approx(
        0.5, abs=0.01
    )


def test_a_kept_run_without_a_balance_hides_no_loss(quick, tmp_path):
    (tmp_path / "parts.py").write_text(PARTS)
    (tmp_path / "plant.yaml").write_text(
        FULL_QUEUE.replace("faults: [", "faults: [{ type: crash, node: publisher1, at: 5s }, ")
        + "traffic: { duration: 10s, publishers: { count: 1, interval: 1s } }"
    )
    out = tmp_path / "out"
    whole = il.sweep(tmp_path / "plant.yaml", repetitions=2, jobs=1, out=out)
    failed = whole.balance.dropna(subset="cause").groupby(["run", "group"])["count"].sum()
    older = out / "0001/run1"
    facts = json.loads((older / "manifest.json").read_text())
    for name in ("balance.csv", "deliveries.csv", "load.csv"):
        del facts["files"][name]
        (older / name).unlink()
        (out / name).unlink()
    (older / "manifest.json").write_text(json.dumps(facts))

    with pytest.warns(UserWarning, match="1 of 2 runs has no message balance"):
        tables = merge.rebuild(out)

    assert (
        set(tables.balance["run"])
        == set(tables.deliveries["run"])
        == set(tables.load["run"])
        == {2}
    )
    told = pandas.DataFrame(failures.rows_of(tables, 100)).astype({3: int}).groupby(0)[3].sum()
    assert told.to_dict() == {
        "messages": failed[1, "publisher"],
        "messages from group publisher": failed[2, "publisher"],
        "messages from group sensor": failed[2, "sensor"],
    }


def alarm_at(time, size=0):
    async def alarm(node):
        await node.sleep(time - node.now)
        await node.publish("t", size=size)
        await node.sleep(60)

    return alarm


def holds(result, condition):
    checks = gate.judge(evaluator.of(Tables(result.folder)), conditions.parse(condition))
    return all(check.passed for check in checks[1])


@pytest.mark.parametrize(
    "others, sections",
    [
        ({"sensor": sensor_of(0)}, {}),
        ({}, {"traffic": {"duration": "5s", "publishers": {"count": 1, "interval": "1s"}}}),
    ],
)
def test_a_group_whose_only_message_has_just_left_has_no_loss_figure(others, sections):
    result = il.run(
        plant("10s", **sections),
        devices={"alarm": alarm_at(9.99), "reader": reader_of(0), **others},
    )

    waiting = counts(result, "group", "outcome", "cause")["alarm", "in-flight", ""]
    assert "balance.alarm.loss" not in set(result.summary["quantity"])
    section = next(Balance().show(Tables(result.folder), None))
    assert section.tables[0].rows[0] == ["alarm", "0", "0", str(waiting), "0", "–"]
    assert holds(result, "loss < 1%")
    assert holds(result, "p95 latency < 1s")
    assert not holds(result, "alarm loss < 1%")


@pytest.mark.parametrize(
    "others", [{}, {"sensor": sensor_of(0, topic="u"), "other": reader_of(0, "u")}]
)
def test_a_search_does_not_accept_a_group_whose_messages_are_all_overdue(others):
    scenario = plant("10s")
    scenario["network"]["link"]["rate"] = "100kbps"
    result = il.run(
        scenario, devices={"alarm": alarm_at(2, 200_000), "reader": reader_of(0), **others}
    )

    assert counts(result, "group", "outcome", "cause")["alarm", "in-flight", ""] == 1
    assert not holds(result, "loss < 1%")
