# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A partition separates two groups that each stay connected, by packets and by messages."""

import pytest

import iotledger as il

pytestmark = pytest.mark.filterwarnings("ignore")
both = pytest.mark.parametrize("fidelity", ["packet", "message"])

PLANT = """
network:
  topology:
    type: sites
    delays: 5ms
    sites: [{ name: field, nodes: [publisher1, publisher2] }, { name: office, nodes: "*" }]
mqtt: { keepAlive: 10s }
traffic: { duration: 60s, publishers: { count: 3, interval: 1s } }
"""


def run(fidelity, *faults):
    return il.run(
        il.Scenario.parse(PLANT).set("network.fidelity", fidelity).set("faults", list(faults))
    )


def cut(node, at=10, until=40, **fields):
    return {"type": "partition", "node": node, "at": f"{at}s", "until": f"{until}s", **fields}


def others(result):
    """The events that follow from the faults."""
    events = result.events
    return events[
        ~events["event"].str.match("partition|link-down|telemetry-heard") & (events["time_s"] > 10)
    ]


def story(result):
    return list(
        others(result)[["time_s", "node", "event"]].round(1).itertuples(index=False, name=None)
    )


@both
def test_a_group_of_one_fares_as_with_its_link_down(fidelity):
    expected = story(run(fidelity, {**cut("publisher1"), "type": "link-down"}))

    assert expected
    assert story(run(fidelity, cut("publisher1"))) == expected


@both
def test_a_group_stays_connected_within_itself(fidelity):
    assert story(run(fidelity, cut(["broker", "subscriber*", "publisher[23]"]))) == story(
        run(fidelity, cut("publisher1"))
    )


@both
def test_nodes_that_do_not_talk_to_each_other_notice_nothing(fidelity):
    assert story(run(fidelity, cut("publisher1", **{"from": "publisher3"}))) == story(run(fidelity))


@both
def test_overlapping_partitions_last_until_the_last_one_ends(fidelity):
    overlapping = run(
        fidelity, cut("publisher1", 10, 20), cut("broker", 15, 40, **{"from": ["publisher1"]})
    )

    assert story(overlapping) == story(run(fidelity, cut("publisher1")))


def losses_of_connection(result):
    return result.events[result.events["event"] == "connection-lost"].set_index("node")["time_s"]


@both
def test_a_broker_that_hears_nothing_waits_for_one_and_a_half_keep_alives(fidelity):
    lost = losses_of_connection(run(fidelity, cut("publisher1", oneWay=True)))

    # A PINGREQ is sent within one keep-alive, and the answer may take one more.
    assert 10 + 10 <= lost["publisher1"] <= 10 + 2 * 10
    # MQTT 5.0, 3.1.2.10. The last packet came within 1 s of the cut, and mosquitto looks every 6 s.
    assert 10 - 1 + 1.5 * 10 <= lost["broker"] <= 10 + 1.5 * 10 + 6


@both
def test_the_end_of_a_connection_passes_in_the_open_direction(fidelity):
    lost = losses_of_connection(run(fidelity, cut("broker", oneWay=True, **{"from": "publisher1"})))

    # The delays of the publisher's link and between the sites.
    assert lost["broker"] - lost["publisher1"] == pytest.approx(0.005 + 0.005, abs=1e-4)


@both
def test_the_balance_gives_the_partition_as_the_cause_of_losses(fidelity):
    balance = run(fidelity, cut("field")).balance

    assert "link down" in set(balance["cause"])
    assert balance.equals(run(fidelity, {**cut("field"), "type": "link-down"}).balance)


@pytest.mark.parametrize("kind", ["partition", "crash", "link-down"])
def test_a_site_stands_for_the_nodes_that_no_earlier_site_has(kind):
    events = run("message", {**cut("office"), "type": kind}).events

    assert set(events.loc[events["event"] == kind, "node"]) == {
        "broker",
        "subscriber1",
        "publisher3",
    }


def test_an_unknown_other_side_is_refused():
    with pytest.raises(il.ScenarioError, match=r"faults\[\]\.from: expected a node or a site"):
        run("message", cut("field", **{"from": "moon"}))


@pytest.mark.parametrize(
    "fault",
    [
        'type: partition, node: "*"',
        "type: partition, node: broker, from: broker",
        "type: partition, node: [field, office]",
        "type: partition, node: publisher, from: field, oneWay: true",
    ],
)
def test_a_partition_that_separates_nothing_is_warned_of_with_its_line(tmp_path, fault):
    path = tmp_path / "plant.yaml"
    path.write_text(f"{PLANT}faults:\n  - {{ {fault}, at: 1s }}\n", encoding="utf-8")
    (warning,) = il.Scenario.load(path).warnings

    assert (
        f"plant.yaml:{PLANT.count(chr(10)) + 2}: faults[].node: the partition has no effect"
        in warning
    )


@pytest.mark.parametrize("fault", [cut("publisher", **{"from": ["field", "broker"]}), cut("field")])
def test_a_partition_that_separates_something_gets_no_warning(fault):
    assert not il.Scenario.parse(PLANT).set("faults", [fault]).warnings


def test_a_sweep_warns_of_each_partition_that_separates_nothing():
    faults = ["field", '"*"', "[field, office]"]
    text = (
        PLANT
        + "sweep:\n  faults:\n"
        + "".join(f"    - [{{ type: partition, node: {nodes}, at: 1s }}]\n" for nodes in faults)
    )
    last = text.count("\n")

    assert [line.split(":")[1] for line in il.Scenario.parse(text).warnings] == [
        str(last - 1),
        str(last),
    ]


def test_degrading_the_only_site_is_warned_of():
    alone = il.Scenario.parse(PLANT).set("network.topology.sites", [{"name": "all", "nodes": "*"}])
    degraded = alone.set("faults", [{**cut("all"), "type": "degrade", "loss": 0.1}])
    of_fault, of_delays = degraded.warnings

    assert "the degradation has no effect" in of_fault
    assert "network.topology.delays: no effect, because all nodes are at one site" in of_delays


def test_a_leader_that_is_cut_off_from_itself_is_warned_of_by_the_run(tmp_path):
    rounds = [
        {
            "label": "a",
            "operation": "CreateAsset",
            "txNumber": 2,
            "rateControl": {"type": "fixed-rate", "opts": {"tps": 1}},
        }
    ]
    result = il.run(
        {
            "network": {"fidelity": "message"},
            "fabric": {"orderers": 1},
            "workload": {"rounds": rounds},
            "faults": [cut("leader", 0, **{"from": "orderer1"})],
        },
        out=tmp_path,
    )

    assert "partition-missed" in set(result.events["event"])
    assert "the partition has no effect" in (tmp_path / "manifest.json").read_text(encoding="utf-8")


def test_a_script_that_separates_nothing_is_warned_of():
    with il.Simulation(il.Scenario.parse(PLANT).set("network.fidelity", "message")) as simulation:
        simulation.partition("*", "1s")
        result = simulation.finish()

    assert "the partition has no effect" in (result.folder / "manifest.json").read_text(
        encoding="utf-8"
    )


def test_a_stepped_run_cuts_off_a_site():
    with il.Simulation(il.Scenario.parse(PLANT).set("network.fidelity", "message")) as simulation:
        simulation.run_until("10s")
        simulation.partition("field", "30s")
        result = simulation.finish()

    assert story(result) == story(run("message", cut("field")))


def test_a_schedule_cuts_one_direction_between_two_groups():
    async def schedule(world):
        await world.sleep(10)
        world.partition("broker", 30, others=["field"], one_way=True)

    result = il.run(
        il.Scenario.parse(PLANT).set("network.fidelity", "message").set("faultSchedule", schedule)
    )

    assert story(result) == story(run("message", cut("broker", oneWay=True, **{"from": "field"})))


@pytest.mark.long
@both
def test_a_leader_without_a_majority_steps_down(fidelity):
    result = il.run(
        il.Scenario.parse(
            """
    fabric: { orderers: 3, BatchTimeout: 500ms }
    workload:
      rounds:
        - { label: a, operation: CreateAsset, txDuration: 30,
            rateControl: { type: fixed-rate, opts: { tps: 3 } } }
    """
        )
        .set("network.fidelity", fidelity)
        .set("faults", [cut("leader", 3, 1000, **{"from": "orderer*"})])
    )
    began = result.events.loc[result.events["event"] == "partition", "time_s"].item()
    rows = result.transactions
    lost = rows.loc[rows["code"] == "DEADLINE_EXCEEDED", "submit_s"] - began

    # Peers still reach it. It accepts transactions until CheckQuorum fails, within two election
    # timeouts of 5 s.
    assert len(lost) and lost.max() < 2 * 5
    # From then on it refuses them, and the majority orders the others.
    assert set(rows.loc[rows["submit_s"] > began + 20, "code"]) == {"ABORTED", "VALID"}
