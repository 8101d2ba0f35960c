# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A frozen node's programs do nothing, while its kernel keeps their connections."""

import pytest

import iotledger as il

pytestmark = pytest.mark.filterwarnings("ignore")
both = pytest.mark.parametrize("fidelity", ["packet", "message"])

PLANT = """
mqtt: { keepAlive: 10s }
traffic: { duration: 60s, publishers: { count: 2, interval: 1s } }
"""
LEDGER = """
fabric: { orderers: 3, BatchTimeout: 500ms }
workload:
  workers: 2
  clients: 2
  rounds:
    - { label: a, operation: CreateAsset, txDuration: 25,
        rateControl: { type: fixed-rate, opts: { tps: 2 } } }
"""
PLATFORM = """
fabric: { BatchTimeout: 500ms }
storage: { objects: { nodes: 2 }, queue: { brokers: 2, replicas: 2 } }
platform:
  duration: 20s
  providers: [{ services: a }, { services: b }]
  applications:
    - { service: a, interval: 2s, data: objects }
    - { service: b, interval: 2s, data: queue }
"""
GATEWAYS = """
fabric: { BatchTimeout: 500ms }
platform:
  duration: 20s
  gateways: { count: 2 }
  providers: { count: 2, services: a }
  applications: { count: 2, service: a, interval: 2s }
"""
KEYS = (
    "keyVerification: { devices: 3, rounds: 400, payload: 1KB, "
    "verificationTimeout: 2s, operationTimeout: 5s }"
)


def scenario(fidelity, text=PLANT):
    return il.Scenario.parse(text).set("network.fidelity", fidelity)


def run(fidelity, *faults, text=PLANT):
    return il.run(scenario(fidelity, text).set("faults", list(faults)))


def run_stored(fidelity, *faults, text=PLANT):
    """Only a stored scenario may have a fault that is due after the run."""
    stored = scenario(fidelity, text).set("faults", list(faults)).to_yaml()
    return il.run(il.Scenario.parse(stored))


def freeze(node, at=10, until=40):
    return {"type": "freeze", "node": node, "at": f"{at}s", "until": f"{until}s"}


def times(result, event, node=None):
    rows = result.events[result.events["event"] == event]
    return list(rows.loc[rows["node"] == node, "time_s"] if node else rows["time_s"])


def story(result):
    return list(
        result.events[["time_s", "node", "event"]].round(2).itertuples(index=False, name=None)
    )


@both
def test_messages_wait_in_the_socket_of_a_frozen_broker(fidelity):
    result = run(fidelity, freeze("broker", 11, 14))
    rows = result.telemetry
    waiting = rows[rows["sent_s"].between(11, 14)]

    assert set(result.events["event"]) == {"freeze", "freeze-ended", "telemetry-heard"}
    assert len(waiting) == 2 * 3 and waiting["received_s"].between(14, 14.001).all()
    assert set(rows["outcome"]) == {"ok"}


@both
def test_clients_notice_a_frozen_broker_only_by_their_keep_alive(fidelity):
    result = run(fidelity, freeze("broker"))

    for node in ("publisher1", "publisher2", "subscriber1"):
        # The connection is lost after a PINGREQ that gets no answer.
        assert 10 + 10 <= times(result, "connection-lost", node)[0] <= 10 + 2 * 10
        # The connection is accepted from the backlog.
        assert times(result, "connection-restored", node)[0] == pytest.approx(40, abs=0.01)
    assert min(times(result, "connection-lost", "broker")) == 40  # its overdue timers
    assert "reconnect.wait" in set(result.summary["quantity"])


@both
def test_a_frozen_publisher_stops_alone_and_catches_up(fidelity):
    calm = run(fidelity).telemetry
    for node, other in (("publisher1", "publisher2"), ("publisher2", "publisher1")):
        rows = run(fidelity, freeze(node, 11, 14)).telemetry
        due = calm.loc[calm["publisher"] == node, "sent_s"]

        assert list(rows.loc[rows["publisher"] == node, "sent_s"]) == list(
            due.mask(due.between(11, 14), 14)
        )
        assert list(rows.loc[rows["publisher"] == other, "sent_s"]) == list(
            calm.loc[calm["publisher"] == other, "sent_s"]
        )


@both
def test_the_kernel_takes_data_until_its_receive_buffer_is_full(fidelity):
    text = """
    network: { tcp: { receiveBuffer: 64KB } }
    traffic: { duration: 20s, publishers: { interval: 100ms, payload: 2KB } }
    """
    result = run(fidelity, freeze("broker", 5, 15), text=text)
    rows = result.resources
    taken = rows.loc[(rows["node"] == "broker") & rows["time_s"].between(5.5, 15), "rx_bytes"].sum()

    assert taken == pytest.approx(64 * 1024, rel=0.1)  # of 200 KB, with headers
    assert set(result.telemetry["outcome"]) == {"ok"}


@pytest.mark.long
@both
def test_the_listen_backlog_limits_who_connects_to_a_frozen_broker(fidelity):
    text = "{ mqtt: { listenBacklog: 2 }, traffic: { startSpread: 2s, publishers: { count: 6 } } }"
    result = run(fidelity, freeze("broker", 0.001, 5), text=text)

    assert times(result, "backlog-overflow")
    assert not times(run(fidelity, text=text), "backlog-overflow")
    assert set(result.telemetry["outcome"]) == {"ok"}


@pytest.mark.parametrize("node", ["broker", "publisher1", "subscriber1"])
def test_the_fidelities_agree(node):
    assert story(run("packet", freeze(node))) == story(run("message", freeze(node)))


def test_overlapping_freezes_last_until_the_last_one_ends():
    overlapping = run(
        "message", freeze("broker", 10, 20), freeze("broker", 15, 40), freeze("broker", 16, 17)
    )

    assert story(overlapping) == story(run("message", freeze("broker")))


@both
def test_a_crash_ends_a_freeze(fidelity):
    result = run(
        fidelity,
        freeze("broker"),
        {"type": "crash", "node": "broker", "at": "12s", "until": "14s"},
        freeze("broker", 13, 50),
    )

    assert times(result, "freeze-ended") == [12] and times(result, "freeze-missed") == [13]
    assert times(result, "connection-lost", "publisher1") == pytest.approx([12.005], abs=1e-3)
    assert set(result.telemetry.loc[result.telemetry["sent_s"] > 20, "outcome"]) == {"ok"}


def test_a_run_ends_although_a_node_is_never_thawed():
    result = run("message", {"type": "freeze", "node": "publisher*", "at": "10s"})

    assert result.telemetry["sent_s"].max() < 10


@pytest.mark.long
@both
@pytest.mark.parametrize("kind", ["freeze", "partition"])
def test_raft_replaces_a_silent_leader_after_its_election_timeout(fidelity, kind):
    text = LEDGER.replace("txDuration: 25", "txDuration: 35") + "\nfabric.costs: none"
    # After a partition, the old leader refuses transactions until TCP has retransmitted to it.
    # Doubling from 0.2 s, the first retransmission after the 15 s comes at 25.4 s.
    recovered = 27 if kind == "partition" else 16
    result = run(fidelity, {**freeze("leader", 3, 18), "type": kind}, text=text)
    (began,) = times(result, kind)
    elected = [time for time in times(result, "leader-elected") if time > began]
    late = result.transactions[result.transactions["submit_s"] > began + recovered]

    # etcd: 10 to 19 ticks of 500 ms since the last heartbeat, which is at most one tick old.
    assert len(elected) == 1 and 4.5 <= elected[0] - began <= 9.6
    assert len(late) and set(late["code"]) == {"VALID"}


@pytest.mark.parametrize(
    "text, table, column, start, node, working",
    [
        (LEDGER, "transactions", "client", "submit_s", "peer1.org1", {"client1", "client2"}),
        (PLATFORM, "requests", "application", "start_s", "application2", {"application1"}),
        (
            PLATFORM,
            "requests",
            "application",
            "start_s",
            "provider*",
            {"application1", "application2"},
        ),
        (
            PLATFORM,
            "requests",
            "application",
            "start_s",
            ["store1", "queue1"],
            {"application1", "application2"},
        ),
        (
            GATEWAYS,
            "requests",
            "application",
            "start_s",
            "gateway*",
            {"application1", "application2"},
        ),
        (GATEWAYS, "requests", "application", "start_s", "application1", {"application2"}),
    ],
    ids=lambda value: value if isinstance(value, str) and "\n" not in value else "",
)
def test_only_the_frozen_node_stops_and_its_work_ends_later(
    text, table, column, start, node, working
):
    result = run("message", freeze(node, 5, 15), text=text)
    began, rows, use = times(result, "freeze")[0], getattr(result, table), result.resources
    frozen = use["node"].isin(result.events.loc[result.events["event"] == "freeze", "node"])

    assert set(rows.loc[rows[start].between(began + 7, began + 9.99), column]) == working
    assert use.loc[frozen & use["time_s"].between(began + 1.1, began + 10), "cpu_util"].sum() == 0
    assert set(rows["code" if table == "transactions" else "outcome"]) <= {"VALID", "ok"}


@pytest.mark.parametrize(
    "workers, node, at",
    [(1, "client1", 0), (1, "client2", 5), (2, "client1", 0), (2, "client2", 5)],
)
def test_a_frozen_client_holds_up_only_its_own_transactions(workers, node, at):
    made = scenario("message", LEDGER).set("workload.workers", workers)
    calm, result = il.run(made).transactions, il.run(made.set("faults", [freeze(node, at, 15)]))
    rows = result.transactions
    (began,) = times(result, "freeze")
    (ended,) = times(result, "freeze-ended")
    is_held = (rows["client"] == node) & rows["submit_s"].between(began, ended)

    # The submit times stay the same, so the wait counts as latency.
    assert sorted(rows["submit_s"]) == pytest.approx(sorted(calm["submit_s"]), abs=0.05)
    assert is_held.sum() >= 9 and rows.loc[is_held, "endorsed_s"].between(ended, ended + 1).all()
    assert rows.loc[rows["client"] != node, "latency_s"].max() < 1
    assert set(rows["code"]) == {"VALID"}


def test_key_verification_times_out_while_a_witness_is_frozen():
    rows = run("message", freeze("device2", 5, 15), text=KEYS).operations

    assert "ok" not in set(rows.loc[rows["start_s"].between(5, 12), "outcome"])
    assert set(rows.loc[rows["start_s"] > 16, "outcome"]) == {"ok"}


def test_a_python_device_sleeps_until_it_is_thawed():
    woken = {}

    async def meter(node):
        for _ in range(3):
            await node.sleep(4)
            woken.setdefault(node.name, []).append(node.now)

    il.run(
        {
            "devices": {"duration": "60s", "meter": {"count": 2, "program": meter}},
            "faults": [freeze("meter1", 6, 20)],
        }
    )

    assert woken["meter1"][1:] == [20, 24]
    assert woken["meter2"][2] == pytest.approx(woken["meter2"][0] + 8)


@both
def test_a_schedule_and_a_script_freeze_as_the_scenario_does(fidelity):
    async def schedule(world):
        await world.sleep(10)
        world.freeze("broker", 30)

    with il.Simulation(scenario(fidelity)) as simulation:
        simulation.run_until("10s")
        simulation.freeze("broker", "30s")
        stepped = simulation.finish()

    expected = story(run(fidelity, freeze("broker")))
    assert (
        story(stepped)
        == story(il.run(scenario(fidelity).set("faultSchedule", schedule)))
        == expected
    )


@pytest.mark.long
@both
@pytest.mark.parametrize(
    "text, table", [(PLANT, "telemetry"), (GATEWAYS, "requests")], ids=["mqtt", "platform"]
)
def test_a_freeze_that_never_comes_changes_nothing(fidelity, text, table):
    never = freeze("broker", 5000, 5001)
    armed = run_stored(fidelity, never, text=text)
    plain = run_stored(fidelity, {**never, "type": "link-down"}, text=text)

    assert getattr(armed, table).equals(getattr(plain, table))
    assert armed.resources.equals(plain.resources)


@both
@pytest.mark.parametrize(
    "text, client, server",
    [(PLANT, "publisher1", "broker"), (LEDGER, "client1", "peer1.org1")],
    ids=["mqtt", "ledger"],
)
def test_a_freeze_that_never_comes_leaves_a_closed_socket_retransmitting(
    fidelity, text, client, server
):
    faults = [
        {"type": "link-down", "node": client, "at": "5s", "until": "8s"},
        {"type": "crash", "node": server, "at": "6s", "until": "15s"},
    ]
    never = freeze(server, 5000, 5001)
    armed = run_stored(fidelity, *faults, never, text=text)
    plain = run_stored(fidelity, *faults, {**never, "type": "link-down"}, text=text)

    expected = times(plain, "connection-lost", client)
    assert expected
    assert times(armed, "connection-lost", client) == expected


def test_a_list_of_nodes_is_refused_by_name_in_python():
    scenario = {"traffic": {"duration": "10s", "publishers": {"count": 2}}}

    with il.Simulation(scenario) as simulation, pytest.raises(
        TypeError, match="expected one name, glob, role or site"
    ):
        simulation.freeze(["publisher1", "publisher2"], "1s")
