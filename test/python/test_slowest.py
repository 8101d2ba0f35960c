# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The slowest 1 % beside the rest, and the parts of the latency of telemetry."""

import pytest

import iotledger as il
from fake_results import HEADS
from iotledger._base.points import Point
from iotledger._evaluation import summary
from iotledger._subjects.requests import REQUEST_STEPS
from iotledger._subjects.tables import Tables
from iotledger._wording import report

POINTS = [Point(1, {"a.b": "x"}, "0001", ""), Point(2, {"a.b": "y"}, "0002", "")]
PARTS = ["to_broker_s", "in_broker_s", "to_subscriber_s"]


def told(folder, points=POINTS[:1], **tables):
    """The rows of the report's table of the slowest 1 %, by the heads of its columns.

    @param tables lines of each
    """
    for name, lines in tables.items():
        (folder / f"{name}.csv").write_text("\n".join([*lines, ""]), encoding="utf-8")
    found = Tables(folder, points)
    page = report.page(found, summary.summarise(found), 1, "name: x")
    sections = [section for _, chapter in page["chapters"] for section in chapter]
    (section,) = [section for section in sections if "Tail latency" in section.heading]
    return [dict(zip(section.tables[0].head, row, strict=True)) for row in section.tables[0].rows]


def cells(rows, *heads):
    return [[row[head] for head in heads] for row in rows]


def test_each_point_has_its_own_slowest_and_their_own_cause(tmp_path):
    def line(point, network, broker, outcome="ok"):
        return (
            f"{point},1,pubcheck,a,b,0,{network + broker},{network + broker},{outcome},"
            f"0,0,{network},{broker},0,1"
        )

    rows = told(
        tmp_path,
        POINTS,
        operations=[
            "point,run,operation,source,target,start_s,end_s,latency_s,outcome,"
            "keygen_s,crypto_s,network_s,broker_s,device_s,bytes",
            line(1, 6, 1),
            *[line(1, 2, 1)] * 198,
            line(1, 4, 3),
            line(1, 60, 0, "timeout"),
            *[line(2, 20, 10)] * 100,
            line(2, 20, 50),
        ],
    )

    assert cells(
        rows, "b", "group", "operations", "mean latency", "network", "broker", "main cause"
    ) == [
        [
            "x",
            "slowest 1 %",
            "2",
            "7.00 s",
            "5.00 s",
            "2.00 s",
            "network (75 % of the extra latency)",
        ],
        ["x", "other 99 %", "198", "3.00 s", "2.00 s", "1.00 s", ""],
        [
            "y",
            "slowest 1 %",
            "2",
            "50.0 s",
            "20.0 s",
            "30.0 s",
            "broker (100 % of the extra latency)",
        ],
        ["y", "other 99 %", "99", "30.0 s", "20.0 s", "10.0 s", ""],
    ]


@pytest.mark.parametrize(
    "channels, parts", [(["one"], ["4.00 s", "2.00 s", "1.00 s"]), (["one", "two"], ["7.00 s"])]
)
def test_the_commit_of_a_transaction_is_divided_by_its_block(tmp_path, channels, parts):
    (slowest, rest) = told(
        tmp_path,
        caliper=["run,Name,Succ,Fail", "1,load,2,0"],
        transactions=[
            HEADS["transactions"],
            "1,load,0,c,o,write,0,1,3,10,10,10,5,VALID,9,9,9",
            "1,load,1,c,o,read,0,,,,2,2,,OK,0,9,9",
            "1,prepare,0,c,o,write,0,1,3,10,10,10,5,VALID,9,9,9",
        ],
        blocks=[HEADS["blocks"], *(f"1,{channel},5,timeout,1,9,7,9,10,10" for channel in channels)],
    )

    del slowest["main cause"]
    assert list(slowest.values())[4:-1] == ["10.0 s", "1.00 s", "2.00 s", *parts]
    assert (rest["evaluate"], rest["endorse"], slowest["evaluate"]) == ("2.00 s", "", "")


def test_requests_have_their_steps(tmp_path):
    def line(act):
        act_place = list(REQUEST_STEPS).index("act")
        ends = [
            (act if place >= act_place else 0) + place + 1 for place in range(len(REQUEST_STEPS))
        ]
        return f"1,0,{','.join(map(str, ends))},{ends[-1]},ok"

    rows = told(
        tmp_path,
        requests=[
            f"run,start_s,{','.join(REQUEST_STEPS.values())},latency_s,outcome",
            line(0),
            line(8),
            line(2),
        ],
    )

    assert cells(rows, "requests", "act", "fetch the response", "main cause") == [
        ["1", "9.00 s", "1.00 s", "act (100 % of the extra latency)"],
        ["2", "2.00 s", "1.00 s", ""],
    ]


def test_telemetry_of_an_earlier_release_has_latencies_without_parts(tmp_path):
    rows = told(
        tmp_path, telemetry=[HEADS["telemetry"], "1,a,b,t,0,9,1,3,2,ok", "1,a,b,t,0,9,1,,,lost"]
    )

    assert rows == [{"b": "x", "group": "slowest 1 %", "messages": "1", "mean latency": "2.00 s"}]


def plant(fidelity="message", subscribers=None, publishers=None, **more):
    """Publishers 30 ms from the broker's switch, subscribers 70 ms."""
    return {
        "network": {
            "fidelity": fidelity,
            "links": [
                {"nodes": "publisher*", "delay": "30ms"},
                {"nodes": "subscriber*", "delay": "70ms"},
            ],
        },
        "traffic": {
            "duration": "20s",
            "publishers": {"count": 2, "interval": "1s", **(publishers or {})},
            "subscribers": subscribers or {"count": 2},
        },
        **more,
    }


@pytest.mark.parametrize(
    "scenario",
    [
        plant("packet"),
        plant(),
        plant(mqtt={"qos": 1}),
        plant(mqtt={"bridgedBrokers": 3}),
        plant(subscribers={"count": 2, "topics": ["$share/group/#"]}),
    ],
    ids=["packet", "message", "qos", "bridges", "share"],
)
def test_the_ways_of_telemetry_are_those_of_its_links(scenario):
    rows = il.run({**scenario, "mqtt.noDelay": True}).telemetry

    assert len(rows) >= 40
    assert list(rows[PARTS].sum(axis=1, skipna=False)) == pytest.approx(list(rows["latency_s"]))
    assert rows["to_broker_s"].between(0.030, 0.031).all()
    assert rows["to_subscriber_s"].between(0.070, 0.071).all()


def test_a_queue_in_the_broker_is_time_in_the_broker(tmp_path):
    """With one message in flight, one leaves each round trip of 140 ms. As one comes each 100 ms,
    the queue grows.
    """
    scenario = plant(
        subscribers={"count": 1},
        publishers={"count": 1, "interval": "100ms"},
        mqtt={"qos": 1, "maxInflightMessages": 1, "noDelay": True},
    )
    rows = il.run(scenario, out=tmp_path).telemetry

    assert list(rows["in_broker_s"].diff()[1:]) == pytest.approx([0.040] * 199, abs=0.001)
    assert told(tmp_path)[0]["main cause"].startswith("in the broker")


def test_a_message_that_waits_for_its_subscriber_is_in_the_broker_and_a_lost_one_tells_how_far_it_came():  # noqa: E501
    faults = [{"type": "crash", "node": "subscriber1", "at": "5s", "until": "15s"}]
    kept, lost = (
        il.run(plant(subscribers={"count": 1}, mqtt={"qos": qos}, faults=faults)).telemetry
        for qos in (1, 0)
    )

    late = kept.query("latency_s > 1")
    assert len(late) > 10 and (late["latency_s"] - late["in_broker_s"] < 0.5).all()
    lost = lost.query("outcome == 'lost'")
    assert len(lost) > 10
    assert lost["to_broker_s"].notna().all()
    assert lost["to_subscriber_s"].isna().all()
