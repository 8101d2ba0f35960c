# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The simulator compared with a real Fabric 3.1.4: a quick part of `reproduce validation`."""

import io
import shutil

import pytest

import iotledger as il
from iotledger import cli
from iotledger.reproduce import fabric_3, fabric_3_faults, fabric_3_reads, fabric_3_runs

pytestmark = pytest.mark.long

HEADER = "run,ordering,orderers,BatchTimeout,MaxMessageCount,load,in_flight,n,tx_per_block\n"


def compare(out, *names):
    """Reads only the rows of these experiments, as reading checks the scenario of each row."""
    summary = shutil.copytree(fabric_3_runs.MEASURED, out / "measured") / "summary.csv"
    header, *rows = (
        line
        for line in summary.read_text(encoding="utf-8").splitlines()
        if not line.startswith("#")
    )
    rows = [row for row in rows if fabric_3_runs.REPEAT.sub("", row.partition(",")[0]) in names]
    summary.write_text("\n".join([header, *rows]), encoding="utf-8")
    experiments = fabric_3_runs.read_experiments(summary.parent)
    assert len(experiments) == len(names)
    return {
        (row.source, row.item): row for row in fabric_3.compare(experiments, out, 1, repetitions=1)
    }


def test_repeats_of_a_run_have_the_same_settings():
    experiments = {experiment.name: experiment for experiment in fabric_3_runs.read_experiments()}

    assert [run["run"] for run in experiments["raft4-k100"].runs] == ["raft4-k100", "raft4-r2-k100"]
    assert len(experiments["alt-bft4-full10"].runs) == 4
    # In the other two runs, the timer cut the first block.
    assert len(experiments["alt-bft4-full100"].runs) == 2
    assert set(fabric_3_runs.FITTED) <= set(experiments)
    for experiment in experiments.values():
        settings = (
            "ordering",
            "orderers",
            "load",
            "in_flight",
            "rate",
            *fabric_3_runs.KEYS.values(),
        )
        distinct = {tuple(str(run.get(column)) for column in settings) for run in experiment.runs}
        assert len(distinct) == 1, experiment.name
        assert len(experiment.arrivals) in (0, experiment.settings["n"])


def test_counts_and_sizes_of_raft_are_as_measured(tmp_path):
    rows = compare(tmp_path, "raft4-5tps", "raft4-d25-lone")

    exact = [row for row in rows.values() if row.limit_percent == fabric_3.EXACT_PERCENT]
    assert {row.item for row in exact} == {
        quantity.name
        for quantity in fabric_3.QUANTITIES.values()
        if quantity.limit == fabric_3.EXACT_PERCENT
    }
    assert [row for row in exact if not row.holds] == []
    assert rows["raft4-d25-lone", "latency beyond the batch timeout"].holds


def test_queries_that_were_not_fitted_are_within_a_quarter_of_the_measured_latency(tmp_path):
    names = [f"leveldb-read-10000-{name}" for name in ("get", "range10", "get-absent-k50")]
    runs = [run for run in fabric_3_reads.read_runs(fabric_3_runs.MEASURED) if run.name in names]

    rows = fabric_3.compare_reads(runs, tmp_path, 1, repetitions=1)

    latencies = [row for row in rows if row.item == fabric_3.QUANTITIES["lat_mean_ms"].name]
    assert len(latencies) == 3
    assert [row for row in latencies if abs(row.error_percent) > 25] == []


def test_bft_decides_blocks_of_ten_in_about_the_measured_time():
    """The run bft4-2s-10-20tps took 23 ms in the median."""
    load = {"type": "poisson", "opts": {"tps": 20}}
    rounds = [{"label": "load", "operation": "CreateAsset", "txNumber": 200, "rateControl": load}]
    machine = {"nodes": "*", "shared": True, "cores": 2, "profile": "epyc-go-1.19"}
    scenario = {
        "network": {"transport": "tls", "link": {"rate": "20Gbps", "delay": "15us"}, "mtu": 65535},
        "hosts": {"machine": machine},
        "fabric": {"organizations": 2, "OrdererType": "BFT", "BatchSize": {"MaxMessageCount": 10}},
        "fabric.SmartBFT.RequestBatchMaxInterval": "2s",
        "workload": {"workers": 1, "clients": 2, "rounds": rounds},
    }

    decisions = il.run(scenario).decisions

    durations = decisions["decided_s"] - decisions["proposed_s"]
    assert durations.median() == pytest.approx(0.023, rel=0.15)


def test_failover_of_raft_is_as_measured(tmp_path):
    rows = fabric_3_faults.compare(tmp_path, 1, ["f-raft4-kill-leader-b"])
    stream = io.StringIO()
    fabric_3_faults.print_results(rows, stream)

    assert "4 of 4 values are within their tolerance" in stream.getvalue()


def test_counts_and_sizes_of_bft_are_as_measured(tmp_path):
    rows = compare(
        tmp_path, "bft4-2s-10-5tps", "bft4-d25-lone", "bft7-lone", "t-bft4-abs40KB-burst"
    )

    assert [rows[name, "signatures"].simulated for name in ("bft4-d25-lone", "bft7-lone")] == [3, 5]
    items = (
        "metadata without validation codes",
        "envelope",
        "transactions per block",
        "largest block",
        "one-way delays of a decision",
        "bytes per transaction, peers to orderers",
    )
    exact = [row for row in rows.values() if row.item in items]
    assert {row.item for row in exact} == set(items)
    assert [row for row in exact if not row.holds] == []


def test_saturated_bft_has_the_measured_share_of_rafts_throughput(tmp_path):
    rows = compare(tmp_path, "alt-bft4-full10", "alt-raft4-full10")

    for quantity in ("throughput", "latency, mean", "CPU per transaction, peer"):
        assert rows["alt-raft4-full10", quantity].holds, quantity
    for quantity in (fabric_3.SHARE, "throughput"):
        assert rows["alt-bft4-full10", quantity].holds, quantity
    # A known deviation, which the manual states.
    assert abs(rows["alt-bft4-full10", "CPU per transaction, follower"].error_percent) < 25


def test_timers_of_bft_are_as_measured(tmp_path):
    """A new leader after 22 s if requests wait, and after 57 s if none does."""
    rows = fabric_3_faults.compare(
        tmp_path, 1, ["f-bft4-kill-leader-c", "f-bft4-kill-leader-idle-c"], repetitions=1
    )

    assert [row.limit_percent for row in rows] == [fabric_3.EXACT_PERCENT] * 5
    assert [row for row in rows if not row.holds] == []


def test_orderers_without_a_leader_find_a_restarted_one_after_grpcs_back_off(tmp_path):
    """Attempts after 1, 2.6, 5.2, 9.3, 15.8, 26.3 and 43.1 s, so the restart at 30 s is not noticed
    at once. Each interval varies by up to 20 %, so the mean is compared with the real network's.
    """
    rows = fabric_3_faults.compare(tmp_path, 1, ["f-raft4-kill-two-followers"], repetitions=5)

    (row,) = (row for row in rows if row.item == "new leader")
    assert row.simulated == pytest.approx(row.published, rel=0.1)


def test_own_runs_are_compared(tmp_path, capsys):
    (tmp_path / "summary.csv").write_text(
        HEADER + "mine,Raft,3,1s,5,closed,10,20,5\n", encoding="utf-8"
    )

    arguments = ["--runs", str(tmp_path), "--out", str(tmp_path / "out")]
    assert cli.main(["reproduce", "validation", *arguments]) == 0
    assert "1 of 1 values of runs that were not fitted" in capsys.readouterr().out


def test_runs_with_similar_names_are_repeats_only_if_their_settings_agree(tmp_path):
    sizes = {"size-4": 4, "size-7": 7, "same-1": 4, "same-2": 4, "same-3": 5}
    rows = "".join(
        f"{name},BFT,{orderers},1s,5,closed,10,20,5\n" for name, orderers in sizes.items()
    )
    (tmp_path / "summary.csv").write_text(HEADER + rows, encoding="utf-8")

    experiments = fabric_3_runs.read_experiments(tmp_path)
    assert {experiment.name: len(experiment.runs) for experiment in experiments} == {
        "size-4": 1,
        "size-7": 1,
        "same": 2,
        "same-3": 1,
    }


def test_tables_of_transactions_and_blocks_give_the_arrivals_and_the_timers_phase(tmp_path, capsys):
    """The first block is proposed 0.3 s after the first transaction, and the second 1 s after its
    decision.

    So the transactions wait 0.3, 0.1 and 0.92 s for their blocks, and each takes about 0.05 s more.
    """
    (tmp_path / "summary.csv").write_text(
        "run,ordering,orderers,state,BatchTimeout,MaxMessageCount,RequestBatchMaxInterval,"
        "load,rate,n,lat_mean_ms\n"
        "mine,BFT,5,LevelDB,2s,10,1s,poisson,5,3,490\n"
        "other,BFT,5,CouchDB,2s,10,1s,poisson,5,3,510\n",
        encoding="utf-8",
    )
    (tmp_path / "runs").mkdir()
    (tmp_path / "runs" / "mine.csv").write_text(
        "org,t_submit\n1,0.1\n2,0.3\n1,0.5\n", encoding="utf-8"
    )
    (tmp_path / "runs" / "mine.blocks.csv").write_text(
        "tx,t_proposed\n2,0.4\n1,1.42\n", encoding="utf-8"
    )

    arguments = ["--runs", str(tmp_path), "--out", str(tmp_path / "out")]
    assert cli.main(["reproduce", "validation", *arguments]) == 0
    printed = capsys.readouterr().out
    assert "1 of 1 values of runs that were not fitted" in printed
    assert "left out, as not CreateAsset with LevelDB and two peers: other" in printed


def test_unrecorded_pauses_give_the_measured_rate(tmp_path):
    (tmp_path / "summary.csv").write_text(
        "run,ordering,orderers,delay_ms,BatchTimeout,MaxMessageCount,"
        "load,in_flight,n,tps,lat_mean_ms\n"
        "mine,BFT,4,10,2s,10,closed with pauses,1,200,4,100\n",
        encoding="utf-8",
    )

    (experiment,) = fabric_3_runs.read_experiments(tmp_path)

    assert experiment.arrivals[-1] / 199 == pytest.approx(250, rel=0.05)
    assert experiment.settings["relay_delay_ms"] == 10


def test_a_decision_begins_after_the_leader_has_verified_the_block(tmp_path):
    """SmartBFT, internal/bft/view.go: "Processed proposal" is logged after verifyProposal and the
    log's sync.
    """
    work = {"txNumber": 40, "rateControl": {"type": "closed-loop", "opts": {"slots": 20}}}
    bft, raft = (
        il.run(fabric_3_runs.make_network("decisions", ordering, 4, work), out=tmp_path / ordering)
        for ordering in ("BFT", "Raft")
    )

    rows = bft.blocks.merge(bft.decisions, left_on="number", right_on="block")
    assert len(rows) == len(bft.blocks) and set(rows["leader"]) == {"orderer1"}
    assert (rows["proposed_s"] - rows["cut_s"] > 320e-6).all()  # the profile's SyncLatency
    assert (rows["proposed_s"] < rows["agreed_s"]).all()
    assert (rows["agreed_s"] <= rows["decided_s"]).all()
    assert len(raft.blocks) and not (raft.folder / "decisions.csv").exists()


@pytest.mark.parametrize(
    "row, message",
    [
        ("mine,Kafka,3,1s,5,closed,10,20,5", "row 2: ordering: expected one of Raft, BFT"),
        ("mine,Raft,3,1s,5,poisson,,20,5", "row 2: rate: expected a number above 0"),
        ("my run,Raft,3,1s,5,closed,10,20,5", "row 2: run: expected a name"),
        (
            "mine,Raft,3,1s,5,closed,10,20,5\n" * 2,
            "row 3: run: expected a name that no other row has",
        ),
        ("mine,Raft,3,soon,5,closed,10,20,5", "row 2: fabric.BatchTimeout: expected"),
    ],
)
def test_a_wrong_row_is_refused(row, message, tmp_path, capsys):
    (tmp_path / "summary.csv").write_text(HEADER + row + "\n", encoding="utf-8")

    arguments = ["--runs", str(tmp_path), "--out", str(tmp_path / "out")]
    assert cli.main(["reproduce", "validation", *arguments]) == 2
    assert message in capsys.readouterr().err


def test_each_follower_refuses_one_envelope_at_once_when_the_leader_has_died(tmp_path):
    """orderer/common/cluster/rpc.go: a broken stream reports EOF, one that cannot be opened reports
    nothing.

    In the real run f-raft4-kill-leader-b, the first Submit failed after 6 ms, and the following
    ones took 7.0 s.
    """
    scenario = fabric_3_runs.make_network(
        "failover",
        "Raft",
        4,
        {"txNumber": 45, "rateControl": {"type": "fixed-rate", "opts": {"tps": 5}}},
    )
    scenario.set("faults", [{"type": "crash", "node": "leader", "at": "7.1s"}]).set(
        "results.interval", "10s"
    )

    table = il.run(scenario, out=tmp_path / "out").transactions.sort_values("id")

    first, later = table.iloc[36], table.iloc[37:]
    assert (first["code"], first["latency_s"] < 0.05) == ("UNAVAILABLE", True)
    assert (later["code"] == "VALID").all()
    assert (later["ordered_s"] - later["endorsed_s"]).between(7, 7.1).all()
