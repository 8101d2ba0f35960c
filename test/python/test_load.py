# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""load.csv has the use of cores, links and queues that formulas give, and the report names the
fullest.
"""

import pandas as pd
import pytest

import iotledger as il
from in_process import call
from iotledger._subjects import load
from iotledger._subjects.tables import Tables
from random_scenarios.results import find_faults

FIDELITIES = pytest.mark.parametrize("fidelity", ["packet", "message"])


def plant(count=20, **more):
    return {
        "mqtt.packetCost": "3ms",
        "mqtt.deliveryCost": "2ms",
        **more,
        "traffic": {
            "duration": "20s",
            "publishers": {"count": count, "interval": "1s", "payload": "1KB"},
        },
    }


def uses(scenario):
    result = il.run(scenario)
    return {(use.kind, use.role): use for use in load.of_points(Tables(result.folder))[1]}


@FIDELITIES
def test_use_is_the_rate_times_the_work(fidelity):
    """The utilisation law. A message of 1,024 B has about 21 B of MQTT, and 54 B of TCP, IP and
    PPP.
    """
    found = uses(
        plant(
            **{
                "network.fidelity": fidelity,
                "network.trunk.rate": "2Mbps",
                "network.topology.fanOut": 10,
                "network.links": [
                    {"nodes": ["subscriber1"], "rate": "1Mbps"},
                    {"nodes": ["publisher7"], "rate": "100kbps"},
                ],
            }
        )
    )

    assert found["cpu", "broker"].busy == pytest.approx(20 * 0.005, rel=0.05)
    assert found["receiving", "subscriber"].busy == pytest.approx(20 * 8 * 1099 / 1e6, rel=0.05)
    assert found["sending", "publisher"].busy == pytest.approx(8 * 1099 / 1e5, rel=0.05)
    assert found["sending", "publisher"].name == "the link from publisher7"
    assert 9 * 8 * 1099 / 2e6 < found["trunk", "switch"].busy < 21 * 8 * 1099 / 2e6


@pytest.mark.long
@FIDELITIES
def test_one_thread_is_full_on_a_machine_that_has_room_and_its_queue_grows_by_the_excess(fidelity):
    found = uses(plant(250, **{"network.fidelity": fidelity, "hosts.broker.cores": 4}))

    assert found["thread", "broker"].busy > 0.97
    assert found["cpu", "broker"].busy == pytest.approx(0.25, abs=0.01)
    assert found["inbox", "broker"].wait == pytest.approx(20 * (250 * 0.005 - 1), rel=0.25)


def test_a_disk_is_busy_for_its_syncs():
    found = uses(
        {
            "network.fidelity": "message",
            "hosts.orderer.disk.syncLatency": "40ms",
            "fabric": {"orderers": 1, "BatchSize": {"MaxMessageCount": 1}},
            "workload": {
                "rounds": [
                    {
                        "label": "a",
                        "operation": "CreateAsset",
                        "txNumber": 50,
                        "rateControl": {"type": "fixed-rate", "opts": {"tps": 5}},
                    }
                ]
            },
        }
    )

    syncs = found["disk", "orderer"].busy / (5 * 0.04)  # of each block
    assert round(syncs) >= 1 and syncs == pytest.approx(round(syncs), rel=0.07)


def test_samples_become_rare_in_a_long_run():
    rows = il.run(
        {
            "network.fidelity": "message",
            "traffic": {"duration": "4h", "publishers": {"count": 100, "interval": "10min"}},
        }
    ).load

    assert rows.groupby(["kind", "role"]).size().max() < 2000
    assert (rows["role"] == "publisher").sum() < 3 * 150


def test_terminal_and_report_name_the_bottleneck_of_each_point(tmp_path):
    (tmp_path / "plant.yaml").write_text(
        il.Scenario.of(
            plant(
                name="plant",
                **{"network.fidelity": "message", "sweep": {"traffic.publishers.count": [20, 220]}},
            )
        ).to_yaml()
    )

    printed, _, _ = call("run", "plant.yaml", cwd=tmp_path)

    printed = " ".join(printed.split())
    assert printed.count("bottleneck:") == 1 and "resource is the CPU of broker" in printed
    assert "with 220 publishers" in printed
    page = (tmp_path / "results" / "plant" / "report.html").read_text(encoding="utf-8")
    for words in (
        "Bottlenecks",
        ">none<",
        "the CPU of broker",
        "inbox of broker",
        "Busiest core",
        "Busiest link",
        "Longest queue",
        "Resources",
    ):
        assert words in page


def test_utilization_does_not_depend_on_the_wait_for_what_fails():
    """The orderer stops after 4 s, and the transactions after that wait for their timeout."""

    def busy(timeout):
        return uses(
            {
                "network.fidelity": "message",
                "fabric": {"orderers": 1, "BatchTimeout": "100ms"},
                "faults": [{"type": "link-down", "node": "orderer1", "at": "4s"}],
                "workload": {
                    "timeouts": {"submit": timeout, "commitStatus": timeout},
                    "rounds": [
                        {
                            "label": "a",
                            "operation": "CreateAsset",
                            "txNumber": 45,
                            "rateControl": {"type": "fixed-rate", "opts": {"tps": 10}},
                        }
                    ],
                },
            }
        )["cpu", "peer"].busy

    assert busy("2s") == pytest.approx(busy("25s"), rel=0.02)


@pytest.mark.parametrize("end", [10.5, 11.0, 60.0])
def test_the_last_sample_counts_the_same_however_long_it_is(end):
    """A core is busy half of the time until 10.5 s."""
    rows = pd.DataFrame(
        {
            "point": 1,
            "run": 1,
            "kind": "cpu",
            "role": "broker",
            "node": "broker",
            "queue": "",
            "wait_s": 0.0,
            "begin_s": [0.0, 10.0],
            "time_s": [10.0, end],
            "busy": [0.5, 0.25 / (end - 10)],
            "since_s": 0.0,
            "top_node": "broker",
            "top_busy_s": [5.0, 5.25],
        }
    )
    spans = pd.DataFrame(
        [{"point": 1, "run": 1, "flow": "", "begin": 0, "end": 10.5, "idle": 10.5}]
    )

    (use,) = load.uses(rows, spans)[1]

    assert (use.busy, use.peak) == pytest.approx((0.5, 0.5))


def test_the_wait_at_a_core_is_the_work_ahead_and_may_end_after_the_run():
    """The provider's first request takes its core for 1,000 s, and the next ones wait for that."""
    scenario = il.Scenario.of(
        {
            "network.fidelity": "message",
            "timeLimit": "60s",
            "platform": {
                "duration": "1s",
                "providers": [{"services": ["lock"], "computeTime": "1000s"}],
                "gateways": {"count": 1, "topics": [{"topic": "telemetry/#", "service": "lock"}]},
            },
            "traffic": {"duration": "1s", "publishers": {"interval": "100ms"}},
        }
    )

    result = il.run(scenario)

    assert 1000 - 60 < result.load["wait_s"].max()
    assert not [
        fault
        for fault in find_faults(result.folder, scenario, 60.0)
        if fault.startswith("load.csv")
    ]


def test_many_groups_that_work_at_once_are_examined_in_one_span(tmp_path):
    from iotledger._subjects import steady

    async def meter(node):
        for _ in range(3):
            await node.sleep(1)
            await node.publish("readings", 1)

    groups = {f"meter{letter}": meter for letter in "abcdefghijklmnopqrstuvwxyz"}
    scenario = il.Scenario.of(
        {"network.fidelity": "message", "devices.duration": "10s"}, devices=groups
    )
    result = il.run(scenario, out=tmp_path)

    (span,) = steady.spans(result._tables()).to_dict("records")

    assert span["end"] == result.publishes["start_s"].max()
