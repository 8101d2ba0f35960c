# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""One run on several cores, against the same run in one piece and against formulas."""

import json
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

import numpy as np
import pytest

import iotledger as il
from iotledger import cli
from test_executors import OPEN_MPI

MPI = ["mpiexec", "-n", "2", sys.executable]
TRAFFIC = """
traffic:
  duration: 10s
  publishers: { count: 30, topic: "plant/{node}", payload: 200B, interval: 1s }
  subscribers: { count: 2, topics: ["plant/#"] }
"""
SCENARIOS = {
    "sites": TRAFFIC
    + """
network:
  fidelity: message
  topology:
    type: sites
    sites:
      - { name: cloud, nodes: [broker*, subscriber1] }
      - { name: north, nodes: [publisher1*, subscriber2] }
      - { name: south, nodes: [publisher*] }
    delays: [[0s, 20ms, 30ms], [20ms, 0s, 45ms], [30ms, 45ms, 0s]]
""",
    "bridges": TRAFFIC
    + """
network: { fidelity: message, topology: { type: star }, trunk: { delay: 10ms } }
mqtt: { bridgedBrokers: 3 }
""",
}
ROUGH = {
    "network.autoPackets": False,  # partitions have no packet level
    "network.link.loss": 0.03,
    "network.trunk.loss": 0.01,
    "network.transport": "tls",
    "mqtt.qos": 1,
}
KEYS = ["publisher", "receiver", "sent_s"]
pytestmark = [
    pytest.mark.filterwarnings("ignore:this will probably be .* without --cores"),
    pytest.mark.usefixtures("one_fork_server"),
]
by_both = pytest.mark.parametrize("cut", SCENARIOS)


def scenario_of(cut, settings=None):
    scenario = il.Scenario.parse(SCENARIOS[cut])
    for key, value in (settings or {}).items():
        scenario.set(key, value)
    return scenario


def arguments(folder, scenario, *more):
    path = folder / "plant.yaml"
    path.write_text(scenario if isinstance(scenario, str) else scenario.to_yaml())
    return ["run", str(path), "--out", str(folder / "out"), *more]


def tables_in(folder):
    return {
        str(path.relative_to(folder)): path.read_bytes() for path in Path(folder).rglob("*.csv")
    }


def facts_in(folder):
    return json.loads(next(Path(folder).glob("*/run1/manifest.json")).read_text())


def in_order(result):
    return result.telemetry.sort_values(KEYS, ignore_index=True)


@pytest.mark.long
@by_both
def test_the_number_of_cores_changes_no_byte(quick, cut, tmp_path):
    for cores in (1, 2, 8):
        result = il.sweep(scenario_of(cut, ROUGH), cores=cores, out=tmp_path / str(cores))
    assert (result.telemetry["outcome"] == "ok").sum() == 600
    assert result.telemetry["latency_s"].max() > 0.3  # segments were lost
    assert tables_in(tmp_path / "1") == tables_in(tmp_path / "2") == tables_in(tmp_path / "8")


@pytest.mark.long
@pytest.mark.parametrize("cut, repetitions", [("sites", 2), ("bridges", 1)])
def test_two_ranks_of_mpi_write_the_same_bytes(cut, repetitions, tmp_path):
    scenario = scenario_of(cut, {**ROUGH, "traffic.duration": "4s"})
    command = [
        *MPI,
        "-m",
        "iotledger",
        *arguments(tmp_path, scenario, "--cores", "1", "--executor", "mpi"),
        "--set",
        f"sweep.repetitions={repetitions}",
    ]
    ended = subprocess.run(
        command, env={**os.environ, **OPEN_MPI}, capture_output=True, text=True, timeout=120
    )
    assert ended.returncode == 0, ended.stderr
    il.sweep(scenario, repetitions=repetitions, cores=2, out=tmp_path / "here")
    assert tables_in(tmp_path / "out") == tables_in(tmp_path / "here")


@pytest.mark.long
@by_both
@pytest.mark.parametrize(
    "settings",
    [
        {},
        {"mqtt.qos": 1},
        {"mqtt.qos": 2},
        {"mqtt.noDelay": True},
        {"network.transport": "tls", "network.tls.mutual": True},
        {"network.transport": "tls", "crypto.execution": "real"},
        {
            "traffic.publishers.payload": "200KB",
            "traffic.publishers.count": 3,
        },  # slow start, over several windows
        {"traffic.subscribers.topics": ["$share/all/plant/#"], "mqtt.bridgedBrokers": 1},
        {
            "mqtt.listenBacklog": 2,
            "mqtt.connectCost": "20ms",
            "traffic.startSpread": "0s",
        },  # SYNs are dropped
    ],
    ids=str,
)
def test_each_message_takes_as_long_as_in_one_piece(quick, cut, settings):
    scenario = scenario_of(cut, {"traffic.duration": "4s", **settings})
    whole, parted = il.run(scenario), il.sweep(scenario, cores=2)
    expected, got = in_order(whole), in_order(parted)
    assert len(got) == len(expected) > 0 and (got["outcome"] == "ok").all()
    # Messages are later by the window in which all partitions learn that all are ready.
    later = got["sent_s"] - expected["sent_s"]
    # Each partition draws for itself how late a retransmission is, within a timer step of 4 ms.
    slack = 4e-3 if "mqtt.listenBacklog" in settings else 1e-3
    assert later.max() - later.min() < 1e-6 and later.min() == pytest.approx(0.02, abs=slack)
    for column in ("latency_s", "to_broker_s", "in_broker_s", "to_subscriber_s"):
        assert np.abs(got[column] - expected[column]).quantile(0.9) < 1e-4, column
        assert got[column].mean() == pytest.approx(expected[column].mean(), rel=0.02), column
    used = [
        result.resources.groupby("node")[["rx_bytes", "tx_bytes"]].sum()
        for result in (parted, whole)
    ]
    assert used[0].to_numpy() == pytest.approx(used[1].to_numpy(), rel=0.03, abs=120)


def test_the_clients_of_bridged_brokers_may_have_radios(quick):
    scenario = scenario_of("bridges", {"network.link.profile": "lte-m"})
    whole, parted = il.run(scenario), il.sweep(scenario, cores=2)
    assert parted.telemetry["latency_s"].median() == pytest.approx(
        whole.telemetry["latency_s"].median(), rel=0.2
    )


def test_sites_share_the_link_to_their_broker(quick):
    """Each of two sites alone fills it to 70 %. What comes beyond its rate waits."""
    rate = 30 * (1000 + 54) * 8 / 1.4  # [bit/s]
    result = il.sweep(
        scenario_of(
            "sites",
            {
                "network.links": [{"nodes": "broker", "rate": f"{rate:.0f}bps"}],
                "traffic.duration": "20s",
                "network.topology.sites": [
                    {"name": "cloud", "nodes": ["broker", "subscriber*"]},
                    {"name": "odd", "nodes": [f"publisher*{digit}" for digit in "13579"]},
                    {"name": "even", "nodes": ["publisher*"]},
                ],
                "traffic.publishers.payload": "980B",
                "traffic.subscribers.count": 1,
            },
        ),
        cores=2,
    )
    rows = result.telemetry
    assert np.polyfit(rows["sent_s"], rows["to_broker_s"], 1)[0] == pytest.approx(0.4, abs=0.02)
    link = result.load.query("kind == 'receiving' and role == 'broker' and 5 < time_s < 20")
    assert (link["busy"] > 0.99).all() and len(link) > 10


@by_both
def test_load_has_one_row_for_a_kind_and_role_at_a_time(quick, cut):
    scenario = scenario_of(cut, {"traffic.publishers.count": 300})
    whole, parted = il.run(scenario), il.sweep(scenario, cores=2)
    for _, rows in parted.load.groupby(["kind", "role"]):
        assert (rows["begin_s"].to_numpy()[1:] >= rows["time_s"].to_numpy()[:-1]).all()
    busy = [
        result.load.query("kind == 'cpu' and role == 'broker' and 3 < time_s < 9")["busy"].mean()
        for result in (parted, whole)
    ]
    assert busy[0] == pytest.approx(busy[1], rel=0.05)


@by_both
def test_nodes_that_the_broker_refuses_are_awaited_nowhere(quick, cut):
    scenario = scenario_of(
        cut,
        {
            "mqtt.maxConnections": 8,
            "traffic.patience": "500s",
            "mqtt.reconnectDelay": "0s",
            "network.links": [{"nodes": "subscriber2", "delay": "2s"}],
        },
    )
    whole, parted = il.run(scenario), il.sweep(scenario, cores=2)
    given_up = [
        sorted(result.events.query("event == 'given-up'")["node"]) for result in (parted, whole)
    ]
    assert given_up[0] == given_up[1] and "subscriber2" in given_up[0]
    assert list(in_order(parted)["outcome"]) == list(in_order(whole)["outcome"])
    assert max(result.resources["time_s"].max() for result in (parted, whole)) < 100


def test_a_step_may_have_megabytes_of_remote_events(quick):
    crowd = {
        "traffic.publishers.count": 2000,
        "traffic.startSpread": "0s",
        "traffic.duration": "1s",
        "network.transport": "tls",
        "mqtt.listenBacklog": 0,
        "hosts.broker.speed": 100,
    }

    result = il.sweep(scenario_of("sites", crowd), cores=2)

    assert (result.telemetry["outcome"] == "ok").sum() == 2 * 2000


def test_a_message_between_partitions_takes_one_more_event(tmp_path, quick):
    """What the broker's partition reports back to the publisher's travels in bulk."""

    def events(cores, interval):
        out = tmp_path / f"{cores}-{interval}"
        il.sweep(
            scenario_of(
                "sites",
                {
                    "traffic.publishers.interval": interval,
                    "traffic.duration": "4s",
                    "traffic.publishers.count": 100,
                    "traffic.subscribers.count": 1,
                },
            ),
            cores=cores,
            out=out,
        )
        return facts_in(out)["eventsExecuted"]

    whole, parted = (events(cores, "100ms") - events(cores, "200ms") for cores in (None, 2))
    assert (parted - whole) / 2000 == pytest.approx(1, abs=0.2)


def test_the_time_limit_hides_no_delivery_of_more_than_a_lookahead_before(quick):
    result = il.sweep(
        scenario_of("sites", {"timeLimit": "3s", "traffic.publishers.interval": "20ms"}), cores=2
    )
    rows = result.telemetry.query("receiver == 'subscriber1'")
    assert rows["received_s"].max() == pytest.approx(3 - 0.02, abs=0.005)


def test_the_time_limit_ends_all_partitions(quick):
    result = il.sweep(scenario_of("sites", {"timeLimit": "5s"}), cores=2)
    assert result.resources["time_s"].max() == 5 and 4 < result.telemetry["sent_s"].max() < 5
    assert set(result.events["detail"]) == {
        "waited for telemetry to be published until timeLimit of 5s was over"
    }


@pytest.mark.long
def test_each_partition_holds_its_own_nodes_alone(quick, tmp_path):
    def grown(cores):
        peaks = []
        for count in (4, 8000):
            out = tmp_path / f"{cores}-{count}"
            il.sweep(
                scenario_of(
                    "bridges",
                    {
                        "mqtt.bridgedBrokers": 4,
                        "traffic.publishers.count": count,
                        "traffic.duration": "1s",
                        "network.transport": "tls",
                        "traffic.startSpread": "10s",
                    },
                ),
                cores=cores,
                out=out,
            )
            facts = facts_in(out)
            partitions = facts.get("partitions", [facts])
            peaks.append(max(partition["peakRssBytes"] for partition in partitions))
        return peaks[1] - peaks[0]

    assert grown(2) < 0.45 * grown(None)  # a quarter of the nodes, and names and links of all


def test_runs_are_kept_for_other_cores_but_not_for_none(quick, tmp_path):
    def made(cores):
        il.sweep(scenario_of("sites"), cores=cores, out=tmp_path, keep=True)
        return facts_in(tmp_path)

    first = made(1)
    assert [partition["name"] for partition in first["partitions"]] == ["cloud", "north", "south"]
    assert made(2) == first
    with pytest.warns(UserWarning, match="1 finished run with --cores is repeated without it"):
        assert "partitions" not in made(None)
    with pytest.warns(UserWarning, match="1 finished run without --cores is repeated with it"):
        assert "partitions" in made(2)


@pytest.mark.parametrize(
    "cut, setting, key, why",
    [
        ("sites", "network.fidelity=packet", "network.fidelity", "communicate at message level"),
        (
            "sites",
            "network.links=[{nodes: broker, fidelity: packet}]",
            "network.links",
            "communicate at message level",
        ),
        (
            "sites",
            "network.topology.delays=[[0s,0s,1s],[0s,0s,1s],[1s,1s,0s]]",
            "network.topology.delays",
            "between cloud and north",
        ),
        ("sites", "network.link.profile=lte-m", "network.link", "whether a radio"),
        (
            "sites",
            "faults=[{type: crash, node: broker, at: 2s}]",
            "faults",
            "the effects of an outage",
        ),
        ("sites", "hosts.publisher.shared=true", "hosts.publisher.shared", "share a machine"),
        ("bridges", "network.trunk.delay=0s", "network.trunk.delay", "a delay between the brokers"),
        ("bridges", "network.topology.type=tree", "network.topology.type", "share the trunks"),
        ("bridges", "mqtt.bridgedBrokers=0", "mqtt.bridgedBrokers", "or a topology of sites"),
        (
            "bridges",
            "sweep={mqtt.bridgedBrokers: [2, 0]}",
            "mqtt.bridgedBrokers",
            "or a topology of sites",
        ),
        (
            "bridges",
            "network.links=[{nodes: broker2, profile: lte-m}]",
            "network.links",
            "no radio at a broker",
        ),
        (
            "bridges",
            "keyVerification={devices: 3, registration: provisioned}",
            "keyVerification",
            "each operation over all nodes",
        ),
    ],
)
def test_a_scenario_that_cannot_be_cut_says_why(cut, setting, key, why, tmp_path, capsys):
    assert cli.main(arguments(tmp_path, SCENARIOS[cut], "--cores", "2", "--set", setting)) == 2
    (said,) = capsys.readouterr().err.splitlines()
    assert f" {key}: expected " in said and why in said
    assert not (tmp_path / "out").exists()


def descendants(process):
    lists = Path(f"/proc/{process}/task").glob("*/children")
    children = [int(pid) for path in lists for pid in path.read_text().split()]
    return [*children, *(pid for child in children for pid in descendants(child))]


@pytest.mark.long
@pytest.mark.parametrize("launcher", [[sys.executable], MPI], ids=["here", "mpi"])
def test_a_partition_that_dies_ends_the_run_and_the_others(launcher, tmp_path):
    scenario = scenario_of("sites", {"traffic.duration": "20h"})
    executor = ["--executor", "mpi"] if launcher is MPI else []
    command = [
        *launcher,
        "-m",
        "iotledger",
        *arguments(tmp_path, scenario, "--cores", "2", *executor),
    ]
    process = subprocess.Popen(
        command, env={**os.environ, **OPEN_MPI}, stderr=subprocess.PIPE, text=True
    )
    while len(list(tmp_path.glob("out/*/.run1*/.partition*"))) < 3:
        assert process.poll() is None
        time.sleep(0.05)
    family = descendants(process.pid)
    os.kill(max(family), signal.SIGKILL)
    said = process.communicate(timeout=60)[1]
    assert process.returncode == 1 and "the partition of " in said and "ended by SIGKILL" in said
    assert not [pid for pid in family if Path(f"/proc/{pid}/exe").exists()]
