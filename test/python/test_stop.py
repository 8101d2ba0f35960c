# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The fault `stop`, compared with `crash` and with the timers of the real programs."""

from pathlib import Path

import pytest

import iotledger as il
from iotledger._subjects import reconnects

pytestmark = pytest.mark.filterwarnings("ignore")

SHIPPED = Path(__file__).resolve().parents[2] / "scenarios" / "stop-or-crash.yaml"
TELEMETRY = """
network: { fidelity: message, links: [{ nodes: "*", delay: 15ms }] }
mqtt: { qos: 2 }
traffic: { duration: 8s, publishers: { interval: 20ms } }
"""
LEDGER = """
network: { fidelity: message, link: { rate: 1Gbps, delay: 1ms } }
crypto: { execution: modelled }
fabric: { organizations: [{ name: Org1 }, { name: Org2 }], orderers: 3, BatchTimeout: 2s }
workload:
  rounds:
    - { label: make, operation: CreateAsset, txDuration: 14,
        rateControl: { type: fixed-rate, opts: { tps: 2 } } }
"""
QUEUE = """
approximate: true # a stopped coordinator, and a restart within 9 s
network: { fidelity: message, link: { rate: 1Gbps, delay: 5ms } }
crypto: { execution: modelled }
fabric: { BatchTimeout: 500ms, costs: none }
storage: { queue: { brokers: 3, partitions: 3, replicas: 3, readers: 2, sessionTimeout: 10s } }
platform:
  duration: 24s
  providers: { services: map }
  applications: { service: map, interval: 2s, data: queue }
"""
ROUND_TRIP = 0.02  # [s] between two servers of QUEUE


def fault(kind, node, at, until=None):
    return {"type": kind, "node": node, "at": f"{at}s", **({"until": f"{until}s"} if until else {})}


def run(text, *faults, **fabric):
    scenario = il.Scenario.parse(text).set("faults", list(faults))
    for key, value in fabric.items():
        scenario.set(f"fabric.{key}", value)
    return il.run(scenario)


def events(result, *names):
    return result.events[result.events["event"].isin(names)]


def first(result, event, after=0):
    return events(result, event).query(f"time_s >= {after}")["time_s"].min()


@pytest.mark.parametrize("role, in_flight", [("publisher", 2), ("subscriber", 20)])
def test_a_client_without_a_handler_loses_what_a_crash_loses(role, in_flight):
    """With only two messages in flight, the publisher has a queue to lose."""
    text = TELEMETRY.replace("qos: 2", f"qos: 2, sendMaximum: {in_flight}")
    stopped, crashed = (run(text, fault(kind, f"{role}1", 3, 4)) for kind in ("stop", "crash"))

    assert stopped.telemetry.drop(columns="cause").equals(crashed.telemetry.drop(columns="cause"))
    causes = list(events(stopped, "telemetry-lost")["detail"])
    assert any(cause.endswith(f"in the stopped {role}") for cause in causes)
    assert causes == [
        cause.replace("crashed", "stopped") for cause in events(crashed, "telemetry-lost")["detail"]
    ]
    assert events(stopped, "stop", "stopped", "restart", "crash")[
        ["event", "time_s"]
    ].values.tolist() == [["stop", 3], ["stopped", 3], ["restart", 4]]


def test_the_stop_of_a_broker_is_an_outage_with_a_recovery():
    """Clients try again 1 and 3 s after they have lost the connection."""
    result = run(TELEMETRY, fault("stop", "broker", 2, 4))

    waits = reconnects.waits(result.events, {"broker": ""})
    assert list(waits["wait"]) == pytest.approx([1.3, 1.3], abs=0.3)
    assert 1 < events(result, "telemetry-heard")["seconds"].item() < 2.5


def test_a_script_stops_a_node_as_a_scenario_does():
    planned = run(TELEMETRY, fault("stop", "subscriber1", 3, 4))
    with il.Simulation(il.Scenario.parse(TELEMETRY)) as simulation:
        simulation.run_until("3s")
        simulation.shut_down("subscriber*", "1s")
        stepped = simulation.finish()

    assert stepped.telemetry.equals(planned.telemetry) and first(stepped, "stop") == 3


def test_a_stop_ends_a_freeze_and_misses_a_node_that_is_down():
    result = run(
        TELEMETRY,
        fault("freeze", "publisher1", 1),
        fault("stop", "publisher1", 2),
        fault("stop", "publisher1", 3, 4),
        fault("crash", "publisher1", 4),
        fault("restart", "publisher1", 5),
    )

    publisher_events = result.events.query("node == 'publisher1' and time_s <= 5")
    assert list(publisher_events["event"]) == [
        "freeze",
        "stop",
        "freeze-ended",
        "stopped",
        "stop-missed",
        "crash-missed",
        "restart",
    ]
    assert result.telemetry["outcome"].iloc[-1] == "ok"


@pytest.mark.long
@pytest.mark.parametrize(
    "node, fabric",
    [
        ("leader", {"OrdererType": "BFT", "orderers": 4}),
        ("peer1.org2", {}),
        ("orderer1", {"OrdererType": "solo", "orderers": 1}),
    ],
)
def test_fabric_ends_on_sigterm_as_in_a_crash(node, fabric):
    stopped, crashed = (
        run(LEDGER, fault(kind, node, 3, 6), **fabric) for kind in ("stop", "crash")
    )

    assert stopped.transactions.equals(crashed.transactions)
    assert events(stopped, "stopped")["seconds"].item() == 0


def test_a_stopped_raft_leader_keeps_its_role_until_the_election_timeout():
    """10 to 19 ticks of 0.5 s after its last heartbeat. Its pending batch is lost."""
    result = run(LEDGER, fault("stop", "leader", 3.2, 13))

    stop = first(result, "stop")
    election = first(result, "leader-elected", stop) - stop
    assert 4.5 <= election <= 9.6
    assert result.summary.set_index("quantity").loc["failover.election", "mean"] == pytest.approx(
        election, abs=1e-4
    )
    assert set(result.unconfirmed.query("outcome == 'lost'")["cause"]) == {"leader stopped"}
    assert "after the stop of orderer" in events(result, "commits-resumed")["detail"].item()


def test_a_restart_waits_until_a_queue_broker_has_exited():
    """Its third heartbeat is granted, which follows pauses of 50 ms and 2 s."""
    result = run(QUEUE, fault("stop", "queue1", 10, 10.001))

    stop = first(result, "stop")
    assert first(result, "partition-leader") - stop == pytest.approx(ROUND_TRIP / 2, abs=0.001)
    assert events(result, "stopped")["seconds"].item() == pytest.approx(
        3 * ROUND_TRIP + 2.05, abs=0.003
    )
    assert first(result, "restart") == first(result, "stopped") < first(result, "unfenced")
    assert events(result, "records-lost")["count"].item() == 0


def test_a_crash_kills_a_node_that_does_not_exit_in_time():
    result = run(
        QUEUE,
        fault("link-down", "queue-controller", 5, 13),
        fault("stop", "queue1", 8, 14),
        fault("crash", "queue1", 12),
    )

    assert events(result, "stopped")[["seconds", "detail"]].values.tolist() == [
        [4, "killed by a crash"]
    ]
    assert first(result, "restart") - first(result, "stop") == pytest.approx(6)


def test_a_stopped_reader_is_replaced_at_the_next_heartbeat_and_a_crashed_one_after_its_session():
    """Members send a heartbeat every 3 s, and the session lasts 10 s from the last one."""
    stopped, crashed = (run(QUEUE, fault(kind, "reader2", 8)) for kind in ("stop", "crash"))

    assert first(stopped, "rebalanced", first(stopped, "stop")) - first(stopped, "stop") < 3.3
    assert (
        7 < first(crashed, "rebalanced", first(crashed, "crash")) - first(crashed, "crash") < 13.3
    )
    assert "; 0 more than once" in events(stopped, "records-read")["detail"].item()


@pytest.mark.long
def test_the_shipped_scenario_gains_by_a_stop_only_in_the_queue(quick, tmp_path):
    result = il.sweep(il.Scenario.load(SHIPPED), out=tmp_path, jobs=1)

    slowest = result.requests.groupby("point")["latency_s"].max()
    crashed_queue, stopped_queue, crashed_leader, stopped_leader = slowest
    assert crashed_queue > 7 - 2  # fenced after 7 to 9 s; each application sends every 2 s
    assert stopped_queue < 2
    assert stopped_leader == crashed_leader
