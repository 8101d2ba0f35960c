# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`calibrate --fabric` with simulated and real networks, and the keys that it fits."""

import shutil
from pathlib import Path
from unittest.mock import ANY

import numpy as np
import pandas as pd
import pytest
import yaml

import iotledger as il
from iotledger import cli
from iotledger._base.places import PROFILES
from iotledger._calibrate import fabric_trials
from iotledger._calibrate.fabric_calibration import Calibration
from iotledger._calibrate.fabric_costs import COSTS
from iotledger._calibrate.fabric_fit import Fit
from iotledger._calibrate.fabric_inputs import read_load
from iotledger._calibrate.fabric_profile import Profile
from iotledger._measured.peer_log import read_peer_log
from iotledger.reproduce import validation

EXAMPLE = Path(__file__).resolve().parents[2] / "examples" / "calibrate"
OF_PEER = ("validation", "commit", "endorsement", "chaincode")
NETWORK = """
name: mine
network:
  fidelity: message
  transport: tls
  topology: { type: star }
  link: { rate: 1Gbps, delay: 1ms }
fabric: { organizations: 2, orderers: 1, BatchTimeout: 200ms, costs: none }
workload:
  clients: 2
  rounds:
    - { label: create, operation: CreateAsset, txNumber: 150,
        rateControl: { type: poisson, opts: { tps: 30 } } }
"""
HEAD = "Name,Succ,Fail,Avg Latency (s),Throughput (TPS)\n"


def run(settings, out=None):
    scenario = il.Scenario.parse(NETWORK)
    for key, value in settings.items():
        scenario.set(key, value)
    return il.run(scenario, out=out)


@pytest.fixture(name="folder")
def folder_fixture(tmp_path, monkeypatch):
    """The current folder, with mine.yaml."""
    monkeypatch.chdir(tmp_path)
    Path("mine.yaml").write_text(NETWORK)
    return tmp_path


@pytest.fixture(name="quick")
def quick_fixture(monkeypatch):
    monkeypatch.setattr(fabric_trials, "BUDGET", 0.7)
    monkeypatch.setattr(fabric_trials, "PROBE_BUDGET", 0.4)


@pytest.mark.parametrize("costs", ["none", "epyc-2-core"])
@pytest.mark.parametrize(
    "host, factors", [("peer", OF_PEER), ("orderer", ["ordering"]), ("client", ["client"])]
)
def test_doubled_factors_equal_cores_of_half_the_speed(host, factors, costs):
    def latencies(changes):
        settings = {"fabric.costs": costs, "create.txNumber": 20, "network.transport": "tcp"}
        return run({**settings, **changes}).transactions["latency_s"].tolist()

    slow = latencies({f"hosts.{host}.speed": 0.5})
    scaled = latencies({f"fabric.costFactors.{name}": 2 for name in factors})

    assert scaled == pytest.approx(slow, rel=1e-4)


def test_a_profile_scales_the_disk_and_lengthens_the_links(folder):
    Path("costs.yaml").write_text(
        "name: a\ndescription: b\nlibrary: c\nfactors: { Disk: 5 }\n"
        "network: { AddedDelay: -600us }\n"
    )

    # The profile leaves the orderer's disk alone.
    found = run(
        {
            "fabric.costs": str(folder / "costs.yaml"),
            "fabric.costFactors.disk": 2,
            "hosts.orderer.disk.syncLatency": "3ms",
        }
    ).transactions
    wanted = run(
        {
            "network.link.delay": "400us",
            "hosts.peer.disk.syncLatency": "4400us",  # ten times the default
            "hosts.orderer.disk.syncLatency": "6ms",
        }
    ).transactions

    pd.testing.assert_frame_equal(found, wanted)


@pytest.mark.parametrize("has_couchdb, ratio", [(False, 1), (True, 3)])
def test_a_fitted_commit_scales_couchdb_only_if_the_measured_network_had_it(
    has_couchdb, ratio, folder
):
    changes = np.log([3 if cost.name == "commit" else 1 for cost in COSTS])
    Path("costs.yaml").write_text(Profile(None, has_couchdb).to_text(changes))

    plain, fitted = (
        run({"fabric.stateDatabase": "CouchDB", "fabric.costs": costs, "create.txNumber": 20})
        .resources.query("role == 'couchdb'")["process_cpu_s"]
        .sum()
        for costs in ("none", "./costs.yaml")
    )

    assert fitted / plain == pytest.approx(ratio, rel=0.15)


def test_a_simulated_log_has_the_durations_of_the_tables_rounded_down():
    result = run({"results.peerLogs": True, "fabric.organizations": 1})
    blocks = result.blocks.set_index("number")

    log = read_peer_log(result.folder / "peer-logs" / "peer1.org1.log").application()

    logged = log.blocks.set_index("number")
    assert (
        logged["transactions"].sum()
        == len(log.chaincode)
        == sum(log.calls["method"] == "Endorse")
        == 150
    )
    for column in ("validation_s", "commit_s"):
        assert (
            (blocks.loc[logged.index, column] - logged[column])
            .between(0, 0.001, inclusive="left")
            .all()
        )
    # The client's Endorse also takes a round trip of 4 ms, and its own signature.
    endorse = (result.transactions["endorsed_s"] - result.transactions["submit_s"]).median()
    assert (
        0.004
        < endorse - log.calls.loc[log.calls["method"] == "Endorse", "duration_s"].median()
        < 0.0055
    )


@pytest.mark.long
@pytest.mark.usefixtures("quick")
def test_the_costs_of_peers_with_half_the_speed_are_recovered_from_their_log(folder, capsys):
    run({"hosts.peer.speed": 0.5, "results.peerLogs": True, "seed": 7}, folder / "real")

    files = ["mine.yaml", "real/peer-logs/peer1.org1.log", "real/caliper.csv"]
    assert cli.main(["calibrate", "--fabric", *files]) == 0

    profile = yaml.safe_load(Path("mine-costs.yaml").read_text())
    assert profile["format"] == 1
    assert profile["factors"] == pytest.approx(
        {**{name.title(): 2 for name in OF_PEER}, "Disk": 1, "Ordering": 1, "Client": 1}, rel=0.1
    )
    errors = pd.read_csv("results/calibrate-mine-costs/errors.csv").query("use == 'held out'")
    assert errors["error_before"].abs().median() > 0.3
    assert errors["error_after"].abs().median() < 0.1
    assert profile["measured"]["error"]["median"] == pytest.approx(
        errors["error_after"].abs().median(), abs=0.001
    )
    assert "client" in profile["measured"]["note"]
    assert "validation" not in profile["measured"]["note"]
    assert profile["measured"]["range"]["tps"] == pytest.approx(30, rel=0.15)
    assert Path("results/calibrate-mine-costs/errors.png").stat().st_size > 10_000
    assert "To determine client, add a Caliper round" in capsys.readouterr().out
    costs = str(folder / "mine-costs.yaml")
    slow, fitted = (  # the mean latency of one run varies by several percent
        [run({**settings, "seed": seed}) for seed in range(7, 11)]
        for settings in ({"hosts.peer.speed": 0.5}, {"fabric.costs": costs})
    )
    assert sum(result.transactions["latency_s"].mean() for result in fitted) == pytest.approx(
        sum(result.transactions["latency_s"].mean() for result in slow), rel=0.02
    )
    assert "the network of peer1.org1.log" in " ".join(str(fitted[0].answer.trust).split())


@pytest.mark.long
@pytest.mark.parametrize("name, error", [("peer1.org1.log", 0), ("peer.log", -0.25)])
def test_a_log_is_compared_with_the_peer_of_its_name_if_peers_differ(name, error, folder):
    settings = {"hosts.slow": {"nodes": "peer1.org1", "speed": 0.5}, "results.peerLogs": True}
    result = run(settings, folder / "real")
    shutil.copy("real/peer-logs/peer1.org1.log", name)
    notes = []

    load, _ = read_load(
        "mine",
        il.Scenario.parse(NETWORK).set("hosts.slow", settings["hosts.slow"]),
        [Path(name)],
        None,
        notes,
    )

    figure = next(figure for figure in load.figures if figure.name == "validation per block, mean")
    assert load.measure(result.folder, False)[figure.key] / figure.value - 1 == pytest.approx(
        error, abs=0.05
    )
    assert ["different hosts" in note for note in notes] == ([True] if error else [])
    assert "different hosts" in il.compare(result, name).warnings[-1]


@pytest.mark.long
def test_a_fit_to_one_real_load_predicts_another(folder):
    names = ("network.yaml", "peer-10tps.log.gz", "report-10tps.csv")
    files = [str(EXAMPLE / name) for name in names]
    assert cli.main(["calibrate", "--fabric", *files]) == 0

    result = il.sweep(
        il.Scenario.load(EXAMPLE / "higher-load.yaml").set(
            "fabric.costs", str(folder / "network-costs.yaml")
        )
    )

    errors = pd.concat(
        il.compare(result, EXAMPLE / name).table
        for name in ("peer-80tps.log.gz", "report-80tps.csv")
    ).set_index("quantity")["error"]
    assert abs(errors["avg_latency"]) < 0.1
    assert errors[["validation", "commit"]].abs().max() < 0.2  # means of only 19 blocks


@pytest.mark.long
@pytest.mark.usefixtures("quick", "folder")
def test_a_report_of_another_load_is_warned_of_and_its_labels_stay_text(capsys):
    Path("mine.yaml").write_text(
        NETWORK.replace("label: create", "label: 'a$b$'")
        .replace("mine", "'1'")
        .replace("txNumber: 150", "txNumber: 30")
    )
    Path("report.csv").write_text(f"{HEAD}a$b$,1500,0,0.17,29.5\n")

    assert cli.main(["calibrate", "--fabric", "mine.yaml", "report.csv"]) == 0

    printed = capsys.readouterr()
    assert "a$b$: transactions is 1,500 measured and 30 simulated" in printed.err
    assert "the error of the profile is not known" in " ".join(printed.out.split())
    assert "error" not in yaml.safe_load(Path("mine-costs.yaml").read_text())["measured"]


@pytest.mark.parametrize(
    "error, deviation, wanted",
    [
        (
            0.02,
            0.1,
            {
                "error": {
                    "of": "held-out stage times",
                    "values": 1,
                    "median": 0.03,
                    "within15": 1,
                    "largest": 0.03,
                    "ratios": [1.03, 1.03],
                }
            },
        ),
        (0.02, 1.0, {"estimated": True}),
        (-0.97, 0.1, {"error": {"of": ANY, "values": 1, "fitted": True, "largest": 0.97}}),
    ],
)
def test_a_profile_claims_a_small_error_only_if_the_fit_has_matched_and_determined_something(
    error, deviation, wanted
):
    figures = pd.DataFrame(
        {
            "figure": ["validation", "commit"],
            "use": ["fitted", "held out"],
            "uncertainty": 0.05,
            "before": 1,
            "after": 1,
            "error_after": [error, 0.03],
        }
    )
    fit = Fit(np.zeros(len(COSTS) + 1), np.zeros(len(COSTS)), np.full(len(COSTS), deviation))

    text = Calibration(Profile(None), fit, figures, {}, []).to_profile(Path("a.yaml"), "a network")

    assert yaml.safe_load(text)["measured"] == {
        "setup": "a network",
        "note": ANY,
        "range": {},
        **wanted,
    }


def test_a_fitted_profile_gives_a_range_only_for_what_was_held_out(tmp_path):
    figures = pd.DataFrame(
        {
            "figure": ["a: mean latency", "b: mean latency", "b: throughput"],
            "use": "held out",
            "uncertainty": 0.05,
            "before": 1,
            "after": 1,
            "error_after": [-0.2, 0.25, 0.0],
        }
    )
    fit = Fit(np.zeros(len(COSTS) + 1), np.zeros(len(COSTS)), np.full(len(COSTS), 0.1))
    path = tmp_path / "a.yaml"
    path.write_text(Calibration(Profile(None), fit, figures, {}, []).to_profile(path, "a network"))
    scenario = {
        "network": {"fidelity": "message", "link": {"delay": "100us"}},
        "fabric": {"costs": str(path), "BatchSize": {"MaxMessageCount": 1}},
        "workload.rounds": [
            {
                "label": "a",
                "operation": "CreateAsset",
                "txNumber": 20,
                "rateControl": {"type": "fixed-rate"},
            }
        ],
    }

    latency = il.run({**scenario, "answer": "mean latency"})
    throughput = il.run({**scenario, "answer": "throughput"})

    mean = 1e3 * latency.transactions["latency_s"].mean()
    assert f"may be {mean / 1.25:.1f} to {mean / 0.8:.1f} ms" in latency.answer.trust.text
    assert "may be" not in throughput.answer.trust.text


@pytest.mark.usefixtures("folder")
@pytest.mark.parametrize(
    "arguments, message",
    [
        ("--fabric mine.yaml", "expected a scenario, followed by a peer's log or a Caliper report"),
        ("--fabric quickstart report.csv", "expected a scenario with the section fabric"),
        ("--fabric report.csv mine.yaml", "expected the scenario first"),
        ("--fabric mine.yaml missing.log", "missing.log"),
        ("--fabric mine.yaml mine.yaml", "mine.yaml: expected"),
        (
            "--fabric mine.yaml failed.csv",
            "failed.csv: expected a round with successful transactions",
        ),
        (
            "--fabric mine.yaml report.csv failed.csv",
            "expected one Caliper report for each --fabric",
        ),
        (
            "--fabric mine.yaml report.csv -o mine.yaml",
            "expected a new file or a cost profile to replace",
        ),
        ("--fabric mine.yaml report.csv -o costs.txt", "expected a name that ends in .yaml"),
        ("--fabric mine.yaml report.csv --hold-out read", "--hold-out: expected none or a round"),
        ("--fabric mine.yaml report.csv --hold-out create", "got only held-out ones"),
        (
            "--fabric mine.yaml report.csv --fabric fabric-validation report.csv",
            "expected the same profile",
        ),
        (
            "--fabric mine.yaml report.csv --broker mosquitto",
            "--broker: expected no --fabric with it",
        ),
        ("--hold-out create", "--hold-out: expected --fabric with it"),
        ("--fabric .", "summary.csv"),
    ],
)
def test_bad_input_is_refused_in_one_line(arguments, message, capsys):
    Path("report.csv").write_text(f"{HEAD}create,150,0,0.2,30\n")
    Path("failed.csv").write_text(f"{HEAD}create,0,150,-,30\n")

    assert cli.main(["calibrate", *arguments.split()]) == 2

    lines = capsys.readouterr().err.splitlines()
    (line,) = (line for line in lines if not line.startswith("warning:"))
    assert message in line and Path("mine.yaml").read_text() == NETWORK


def test_a_shipped_profile_states_the_error_that_reproduce_validation_finds():
    rows = pd.concat(
        pd.read_csv(path) for path in EXAMPLE.parents[1].glob("doc/data/fabric-validation*.csv")
    )
    rows = rows[
        (rows["condition"] == "check")
        & rows["item"].isin(["throughput", "latency, mean", "latency, p95"])
    ]
    errors = rows["error_percent"].abs() / 100

    error = yaml.safe_load((PROFILES / "fabric" / "epyc-2-core.yaml").read_text(encoding="utf-8"))[
        "measured"
    ]["error"]

    assert [error[key] for key in ("values", "median", "within15", "largest")] == pytest.approx(
        [len(errors), errors.median(), (errors <= 0.15).mean(), errors.max()], abs=0.001
    )


@pytest.mark.long
@pytest.mark.usefixtures("quick", "folder")
def test_a_folder_of_runs_is_fitted_on_the_runs_marked_fit():
    rows = pd.read_csv(validation.MEASURED / "summary.csv", comment="#").set_index("config")
    rows.loc[["e-get-k1", "e-getall10-k1"]].assign(
        use=["fit", "check"],
        n=100,
        cpu_client=None,
        **{column: None for column in rows if column.startswith(("cpu_peer", "cpu_cc"))},
        tps=lambda table: table["tps"] / 2,
        lat_mean=lambda table: table["lat_mean"] * 2,
        lat_p95=lambda table: table["lat_p95"] * 2,
    ).to_csv("summary.csv")

    assert cli.main(["calibrate", "--fabric", ".", "-o", "slow.yaml"]) == 0

    errors = pd.read_csv("results/calibrate-slow/errors.csv")
    assert set(errors.loc[errors["use"] == "held out", "load"].str.rpartition("/")[2]) == {
        "e-getall10-k1"
    }
    assert (
        errors.query("use == 'fitted'")["error_after"].abs().max()
        < 0.15
        < errors["error_before"].abs().min()
    )


def test_the_papers_testbed_starts_from_the_measured_costs_but_for_one_multiple_of_the_client():
    measured, paper = (
        yaml.safe_load((PROFILES / "fabric" / f"{name}.yaml").read_text(encoding="utf-8"))
        for name in ("epyc-2-core", "paper-fabric-testbed")
    )

    assert all(
        paper[key] == measured[key] for key in ("host", "disk", "peer", "orderer", "chaincode")
    )
    assert [
        float(paper["client"][call].removesuffix("us")) / float(cost.removesuffix("us"))
        for call, cost in measured["client"].items()
        if call != "Byte"
    ] == [pytest.approx(12.75, abs=0.01)] * 5
