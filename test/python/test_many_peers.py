# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Ledgers with many peers: membership gossip as a load, and the confirmation latency."""

import math

import pytest

import iotledger as il
from benchmarks import bench_many_peers
from iotledger import cli

MEMBERSHIP = "fabric.gossip.membership"
MODES = ("messages", "load")


def ledger(peers, membership=None, transactions=20, tps=10, gossip=(), **sections):
    """Return a scenario whose organizations have these numbers of peers."""
    chosen = {"membership": membership} if membership else {}
    return {
        "network": {"fidelity": "message"},
        "fabric": {
            "organizations": [
                {"name": f"Org{n + 1}", "peers": count} for n, count in enumerate(peers)
            ],
            "gossip": {**chosen, **dict(gossip)},
        },
        "workload": {
            "rounds": [
                {
                    "label": "write",
                    "operation": "CreateAsset",
                    "txNumber": transactions,
                    "rateControl": {"type": "fixed-rate", "opts": {"tps": tps}},
                }
            ]
        },
        **sections,
    }


def mean_of(result, quantity):
    return result.summary.set_index("quantity").loc[quantity, "mean"]


def measure(result):
    """Return the figures of a run from its raw tables. Rates are those of a peer under load."""
    rows = result.transactions
    good = rows[rows["code"] == "VALID"]
    begin, end = rows["submit_s"].min(), rows["end_s"].max()
    peers = result.resources[result.resources["role"] == "peer"]
    starts = peers.groupby("node")["time_s"].shift().fillna(0)
    overlap = (peers["time_s"].clip(upper=end) - starts.clip(lower=begin)).clip(lower=0)
    shares = overlap / (peers["time_s"] - starts) / peers["node"].nunique() / (end - begin)
    return {
        "latency": good["latency_s"].mean(),
        "throughput": len(good) / (end - begin),
        "cpu": (peers["process_cpu_s"] * shares).sum(),
        "sent": (peers["tx_bytes"] * shares).sum(),
        "received": (peers["rx_bytes"] * shares).sum(),
    }


@pytest.mark.long
@pytest.mark.parametrize("is_crashed", [False, True])
@pytest.mark.parametrize("peers", [4, 20, 100])
def test_the_load_agrees_with_the_messages_within_five_percent(peers, is_crashed):
    faults = [{"type": "crash", "node": "peer2.org2", "at": "3s", "until": "12s"}] * is_crashed
    transactions = 600 if peers == 100 else 1800  # few peers average out less
    exact, charged = (
        measure(il.run(ledger([peers // 2] * 2, mode, transactions, 30, faults=faults)))
        for mode in MODES
    )

    print({name: f"{charged[name] / exact[name] - 1:+.1%}" for name in exact})
    assert charged == pytest.approx(exact, rel=0.05)


@pytest.mark.long
@pytest.mark.parametrize(
    "host",
    [{"cores": 1}, {"cores": 4}, {"cores": 12, "shared": True}],
    ids=["one core", "four cores", "shared"],
)
def test_the_load_agrees_where_no_batch_timeout_hides_the_peers_work(host):
    gossip = {"aliveTimeInterval": "1s", "publishStateInfoInterval": "1s"}
    figures = {}
    for mode in MODES:
        scenario = ledger([6, 6, 6], mode, 900, 12, gossip, hosts={"peer": host})
        scenario["fabric"]["BatchTimeout"] = "80ms"
        figures[mode] = measure(il.run(scenario))

    print(figures)
    assert figures["load"] == pytest.approx(figures["messages"], rel=0.05)


@pytest.mark.long
def test_on_a_busy_shared_host_the_load_takes_up_to_a_tenth_more_cpu_time():
    hosts = {"peer": {"cores": 7, "speed": 2.4, "shared": True}}

    exact, charged = (measure(il.run(ledger([60], mode, 450, 30, hosts=hosts))) for mode in MODES)

    print({name: f"{charged[name] / exact[name] - 1:+.1%}" for name in exact})
    assert charged.pop("cpu") == pytest.approx(exact.pop("cpu"), rel=0.1)
    assert charged == pytest.approx(exact, rel=0.05)


# The last alive message is up to 5 s older than the fault, and expires after 25 s, which a peer
# checks every 5 s. From then on, the gateway knows that no peer of Org2 can endorse.
@pytest.mark.filterwarnings("ignore:waited for peer1.org2")
@pytest.mark.parametrize(
    "mode, fault",
    [
        ("load", "partition"),
        pytest.param("load", "freeze", marks=pytest.mark.long),
        pytest.param("load", "crash", marks=pytest.mark.long),
        pytest.param("messages", "partition", marks=pytest.mark.long),
        pytest.param("messages", "crash", marks=pytest.mark.long),
    ],
)
def test_a_lost_peer_expires_after_the_timeout(mode, fault):
    scenario = ledger(
        [2, 1], mode, 45, 1, faults=[{"type": fault, "node": "peer1.org2", "at": "3s"}]
    )
    scenario["workload"].update(clients=1, workers=1)

    result = il.run(scenario)

    rows = result.transactions
    lost = result.events.loc[result.events["event"] == fault, "time_s"].min()
    at_once = rows[rows["code"] == "FAILED_PRECONDITION"]
    assert 25 - 5 <= at_once["submit_s"].min() - lost <= 25 + 5 + 1


@pytest.mark.long
@pytest.mark.parametrize(
    "interval, speed, is_named", [("10ms", 1, True), ("5s", 1, False), ("5s", 0.02, False)]
)
def test_the_answer_names_gossip_only_where_it_saturates_a_peer(interval, speed, is_named):
    gossip, hosts = {"aliveTimeInterval": interval}, {"peer": {"speed": speed}}

    result = il.run(ledger([5, 5] if speed < 1 else [10, 10], "load", 100, 10, gossip, hosts=hosts))

    assert ("membership gossip saturates" in str(result.answer)) == is_named


@pytest.mark.long
def test_gossip_takes_the_same_share_of_both_directions_of_a_link():
    load = il.run(ledger([5, 5], "load", gossip={"aliveTimeInterval": "100ms"})).load

    busy = load.groupby("kind")["top_busy_s"].max()
    assert busy["gossip-receiving"] == busy["gossip-sending"] > 0


@pytest.mark.long
@pytest.mark.parametrize("peers", [100, 101])
def test_more_than_100_peers_are_called_extrapolated_also_with_a_fault(peers):
    faults = [{"type": "crash", "node": "peer3.org1", "at": "1s", "until": "2s"}]

    answer = il.run(ledger([peers], "load", faults=faults)).answer

    assert ("100 peers are extrapolated" in " ".join(str(answer).split())) == (peers > 100)


@pytest.mark.parametrize(
    "scenario, warning",
    [
        (ledger([2000]), "fabric.gossip.membership: load by default"),
        (ledger([2000], "load"), None),
        (ledger([2], gossip={"aliveTimeInterval": "25s"}), "peers will expire"),
    ],
)
def test_surprising_gossip_has_a_warning(scenario, warning):
    warnings = il.Scenario.of(scenario).warnings

    assert [warning in text for text in warnings] == ([True] if warning else [])


@pytest.mark.parametrize("peers, mode", [(997, "messages"), (998, "load"), (2000, "load")])
def test_the_load_is_the_default_only_beyond_1000_servers(peers, mode):
    assert il.Scenario.of(ledger([peers])).core.at_point({}).get(MEMBERSHIP) == mode


@pytest.mark.parametrize(
    "peers, mode, expected",
    [([2000], "messages", "expected load"), ([3000, 3000], None, "at most 5000 peers")],
)
def test_too_many_peers_are_refused(peers, mode, expected):
    with pytest.raises(il.ScenarioError, match=expected):
        il.Scenario.of(ledger(peers, mode))


@pytest.mark.parametrize(
    "peers, mode, is_suggested", [(100, None, True), (100, "load", False), (4, None, False)]
)
def test_check_suggests_the_load_where_it_pays(peers, mode, is_suggested, tmp_path, capsys):
    path = tmp_path / "s.yaml"
    path.write_text(il.Scenario.of(ledger([peers], mode, 600, 30)).to_yaml())

    assert cli.main(["check", str(path)]) == 0

    assert (f"--set {MEMBERSHIP}=load" in capsys.readouterr().out) == is_suggested


@pytest.mark.parametrize(
    "threshold, column",
    [("100%", "last_commit_s"), pytest.param(0.25, "first_commit_s", marks=pytest.mark.long)],
)
def test_confirmation_is_the_commit_of_that_share_of_the_peers(threshold, column):
    result = il.run(ledger([2, 2], results={"networkThreshold": threshold}))

    rows = result.transactions.merge(result.blocks, left_on="block", right_on="number")
    assert len(rows) == 20
    expected = (rows[column] - rows["submit_s"]).mean()
    assert mean_of(result, "write.confirmation") == pytest.approx(expected)


@pytest.mark.long
@pytest.mark.parametrize("threshold, is_confirmed", [(0.75, True), (0.76, False)])
def test_a_peer_that_is_down_counts_among_the_peers(threshold, is_confirmed):
    faults = [{"type": "crash", "node": "peer2.org2", "at": "0s"}]
    scenario = ledger([2, 2], results={"networkThreshold": threshold}, faults=faults)
    scenario["workload"].update(clients=1, workers=1)

    assert math.isfinite(mean_of(il.run(scenario), "write.confirmation")) == is_confirmed


@pytest.mark.parametrize("threshold", [0, 1.5, "most"])
def test_the_threshold_is_a_share(threshold):
    with pytest.raises(il.ScenarioError, match="results.networkThreshold"):
        il.Scenario.of(ledger([2], results={"networkThreshold": threshold}))


def test_the_benchmark_misses_a_step_of_more_than_12_times():
    small, medium, large = bench_many_peers.STEPS
    rows = {
        small: {"cpu_s": 1, "rss_bytes": 2**27},
        medium: {"cpu_s": 12, "rss_bytes": 2**28},
        large: {"cpu_s": 145, "rss_bytes": 2**30},
    }
    rows.update(zip(bench_many_peers.COMMITTING, (rows[small], rows[medium])))

    missed = [goal.text for goal in bench_many_peers.goals(rows) if not goal.holds]

    assert missed == [f"{large.name}: CPU relative to a tenth of the peers, at most"]
