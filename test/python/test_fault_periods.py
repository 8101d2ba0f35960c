# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which nodes a fault selects, how long it lasts if others overlap it, and what many cost."""

import subprocess
import sys

import pandas as pd
import pytest

import iotledger as il
from iotledger._store.migrations import sentences

TRAFFIC = {"duration": "50s", "publishers": {"count": 2, "interval": "1s"}}
NESTED = [(10, 40), (15, 17)]
SPANS = [NESTED, [(10, 20), (15, 40)], [(10, 20), (20, 40)], [(10, 40), (10, 40)]]


def fault(kind, node, at, until=None, **fields):
    ending = {"until": f"{until}s"} if until else {}
    return {"type": kind, "node": node, "at": f"{at}s", **ending, **fields}


def telemetry(faults, fidelity="message"):
    return {"network.fidelity": fidelity, "traffic": TRAFFIC, "faults": faults}


def ledger(faults, count=20, tps=2, **fabric):
    load = {"label": "load", "operation": "CreateAsset", "txNumber": count}
    load["rateControl"] = {"type": "fixed-rate", "opts": {"tps": tps}}
    return {
        "network.fidelity": "message",
        "fabric": {"organizations": 1, "orderers": 1, "BatchTimeout": "200ms", **fabric},
        "workload": {"clients": 1, "rounds": [load]},
        "faults": faults,
    }


def events_of(result, kind):
    """Return the name and the time of a fault's events, counted as the times of faults are."""
    events = result.events
    origin = events.loc[events["event"] == "load-began", "time_s"].sum()
    rows = events[events["event"].isin((kind, f"{kind}-ended"))]
    return list(zip(rows["event"], (rows["time_s"] - origin).round(6)))


@pytest.mark.parametrize("kind", ["crash", "stop"])
@pytest.mark.parametrize("pattern, spared", [("*", ()), ("p*", ("broker", "client", "o", "s"))])
def test_a_pattern_selects_all_its_matches_also_beside_a_ledger(kind, pattern, spared):
    result = il.run({**ledger([fault(kind, pattern, 2, 4)], 10), "traffic": TRAFFIC})

    nodes = {"broker", "client1", "orderer1", "publisher1", "publisher2", "subscriber1"}
    nodes |= set(result.resources.query("role == 'peer'")["node"])
    assert set(result.faults["node"]) == {node for node in nodes if not node.startswith(spared)}
    assert (result.telemetry["outcome"] == "lost").any()


@pytest.mark.parametrize("spans", SPANS)
@pytest.mark.parametrize("kind", ["link-down", "partition", "freeze"])
def test_overlapping_outages_have_one_pair_of_events_and_a_row_each(kind, spans):
    result = il.run(telemetry([fault(kind, "broker", *span) for span in spans]))

    assert events_of(result, kind) == [(kind, 10), (f"{kind}-ended", 40)]
    assert not result.telemetry["received_s"].between(10.1, 40).any()
    assert list(zip(result.faults["begin_s"], result.faults["end_s"])) == spans


@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_a_partition_from_another_side_ends_by_itself(fidelity):
    cuts = [
        fault("partition", "broker", *span, **{"from": f"publisher{number}"})
        for number, span in enumerate(NESTED, 1)
    ]

    result = il.run(telemetry(cuts, fidelity))

    ends = result.events.query("event == 'partition-ended'")
    assert list(ends["time_s"]) == [17, 40]
    assert list(ends["detail"].notna()) == [True, False]
    assert set(result.telemetry.query("10.1 < received_s < 40")["publisher"]) == {"publisher2"}


def test_a_server_that_is_cut_off_from_its_clients_one_by_one_loses_only_those():
    cuts = [fault("partition", "broker", 10, **{"from": f"publisher{i}"}) for i in range(1, 6)]
    scenario = {**telemetry(cuts), "traffic.publishers.count": 7}

    rows = il.run(scenario).telemetry.query("sent_s > 10")

    assert set(rows.query("outcome == 'ok'")["publisher"]) == {"publisher6", "publisher7"}
    assert set(rows["cause"].dropna()) == {"link down"}


@pytest.mark.parametrize("inner, begins", [("results", [2]), ("omission", [2, 3, 4])])
def test_a_short_attack_does_not_end_a_longer_one(inner, begins):
    kind = "forge-endorsement"
    faults = [
        fault(kind, "client1", 2, 8, forgery="results"),
        fault(kind, "client1", 3, 4, forgery=inner),
    ]

    result = il.run(ledger(faults))

    assert events_of(result, kind) == [*((kind, time) for time in begins), (f"{kind}-ended", 8)]
    begin, end = result.faults.loc[0, ["begin_s", "end_s"]]
    rows = result.transactions
    assert list(rows["code"] != "VALID") == list(rows["endorsed_s"].between(begin, end))


def test_a_crash_ends_freezes_and_a_restart_ends_a_crash():
    faults = [
        fault("freeze", "broker", 5, 30),
        fault("freeze", "broker", 6, 7),
        fault("crash", "broker", 10),
        fault("restart", "broker", 20),
        fault("link-down", "publisher1", 49),
    ]

    assert il.run(telemetry(faults)).faults.fillna(-1).values.tolist() == [
        [1, "freeze", "broker", 5, 10],
        [1, "freeze", "broker", 6, 7],
        [1, "crash", "broker", 10, 20],
        [1, "link-down", "publisher1", 49, -1],
    ]


def test_a_script_s_faults_overlap_in_the_same_way():
    with il.Simulation(telemetry([])) as simulation:
        for at, until in NESTED:
            simulation.run_until(at)
            simulation.link_down("broker", until - at)
        result = simulation.finish()

    assert events_of(result, "link-down") == [("link-down", 10), ("link-down-ended", 40)]


@pytest.mark.parametrize(
    "spans, active", [([(10, 30), (20, 48)], [(20, 48)]), ([(10, 48), (20, 30)], [(10, 48)])]
)
def test_a_trace_lists_the_one_of_two_faults_that_still_lasts(spans, active):
    result = il.run(telemetry([fault("degrade", "broker", *at, delay="100ms") for at in spans]))
    rows = result.telemetry

    def faults_at(time):
        faults = il.trace(result, f"telemetry:{(rows['sent_s'] - time).abs().idxmin()}").faults
        return list(zip(faults["start_s"], faults["end_s"]))

    assert faults_at(42) == active
    assert faults_at(25) == spans


@pytest.mark.filterwarnings("ignore")
@pytest.mark.parametrize("kind, lasts", [("crash", 1), ("stop", 1), ("freeze", 1), ("freeze", 0)])
def test_each_block_of_a_peer_is_reported_once_whenever_its_commit_is_interrupted(kind, lasts):
    organizations = [{"name": "Org1", "peers": 1}]
    plain = il.run(ledger([], 3, 0.5, organizations=organizations))
    origin = plain.events.loc[plain.events["event"] == "load-began", "time_s"].sum()
    block = plain.blocks.iloc[-2]
    interrupted = 0
    for share in (0.1, 0.3, 0.5, 0.9):  # of the commit, that is left
        at = round(block["first_commit_s"] - share * block["commit_s"] - origin, 7)
        faults = [fault(kind, "peer1.org1", at, lasts and at + lasts)]
        reported = []

        result = il.run(
            ledger(faults, 3, 0.5, organizations=organizations),
            on={"FabricPeer.BlockCommitted": lambda trace: reported.append(trace.block)},
        )

        assert reported == list(range(1, len(reported) + 1))
        blocks = result.blocks.set_index("number")
        assert (blocks.loc[reported, "bytes"] > 0).all()
        assert set(result.unconfirmed["block"].dropna()) <= set(reported)
        interrupted += block["number"] in reported
    assert interrupted


COST = """
import resource, sys
import iotledger as il

kind, count = sys.argv[1], int(sys.argv[2])
faults = []
for i in range(1, count + 1):
    at = 5 + 30 * i / count
    fault = {"type": kind, "node": f"publisher{i}", "at": f"{at:.4f}s", "until": f"{at + 9:.4f}s"}
    if kind == "from":
        fault.update({"type": "partition", "node": "broker", "from": f"publisher{i}"})
    faults.append({**fault, "delay": "1ms"} if kind == "degrade" else fault)
traffic = {"duration": "50s", "publishers": {"count": count, "interval": "5s"}}
scenario = il.Scenario.of({"network.fidelity": "message", "traffic": traffic, "faults": faults})
il.run(scenario)
print(resource.getrusage(resource.RUSAGE_SELF).ru_maxrss)
"""


@pytest.mark.long
@pytest.mark.parametrize("kind", ["partition", "from", "crash", "link-down", "freeze", "degrade"])
def test_a_further_node_with_its_fault_takes_less_than_40_kilobytes(kind):
    def kilobytes(count):
        output = subprocess.check_output([sys.executable, "-c", COST, kind, str(count)], text=True)
        return int(output)

    # A copy of all names for each fault takes more.
    assert (kilobytes(4000) - kilobytes(400)) / (4000 - 400) < 40


BOTH_SIDES = """
import resource, sys
import iotledger as il

names = [f"publisher{number}" for number in range(1, 2 * int(sys.argv[1]) + 1)]
fault = {"type": "partition", "node": names[::2], "from": names[1::2]}
il.Scenario.of({"traffic.publishers.count": len(names), "faults": [fault]})
print(resource.getrusage(resource.RUSAGE_SELF).ru_maxrss)
"""


@pytest.mark.long
def test_a_further_name_on_each_side_of_a_partition_takes_less_than_20_kilobytes():
    def kilobytes(count):
        return int(subprocess.check_output([sys.executable, "-c", BOTH_SIDES, str(count)]))

    # A copy of the other side for each node takes 60 KB.
    assert (kilobytes(4000) - kilobytes(400)) / (4000 - 400) < 20


def test_an_attack_that_never_began_is_no_fault_of_a_run(monkeypatch):
    monkeypatch.setattr(sentences, "list_faults", None)  # only for earlier releases
    verification = {"devices": 2, "rounds": 1, "payload": "1B"}

    result = il.run(
        {"keyVerification": verification, "faults": [{"type": "flood", "at": "100.5s"}]}
    )

    assert result._tables().faults.empty


def test_the_attacks_of_an_earlier_release_may_begin_at_a_fraction_of_a_second():
    events = pd.DataFrame({"point": [1], "run": 1, "time_s": 0.0, "node": "broker", "event": "log"})
    scenario = {"faults": [{"type": "flood", "at": "500ms", "until": "1500ms"}]}

    faults = sentences.list_faults(events, scenario["faults"])

    assert faults == [["flood", "attacker1", 0.5, 1.5]]
