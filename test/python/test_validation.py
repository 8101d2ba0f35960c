# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The comparison with runs of a real Fabric network."""

import dataclasses
import functools
import io
import math
import shutil

import iotledger as il
import pandas as pd
import pytest
from iotledger import cli
from iotledger.reproduce import validation, validation_runs
from iotledger.reproduce.validation_runs import RunsError, make_scenario, read_runs

pytestmark = pytest.mark.long

ROOT = validation_runs.SCENARIO.parents[1]
QUICK = ("a-unloaded-2s", "e-getall10-k1")  # runs of few transactions


@pytest.fixture(name="folder")
def folder_fixture(tmp_path):
    """A folder with the measured runs QUICK."""
    shutil.copytree(validation_runs.MEASURED, tmp_path / "runs")
    path = tmp_path / "runs" / "summary.csv"
    rows = pd.read_csv(path, comment="#")
    rows[rows["config"].isin(QUICK)].to_csv(path, index=False)
    return path.parent


@functools.cache
def shipped(folder="fabric-runs"):
    """The runs in a folder of the project's own copy."""
    return read_runs(validation_runs.MEASURED.with_name(folder))


def measured(name):
    """A run of the project's own copy."""
    return next(run for run in shipped() if run.name == name)


def test_the_shipped_runs_are_the_measured_ones():
    runs = shipped()

    assert len(runs) == 18
    assert {run.use for run in runs} == {"fit", "check"}


def test_a_run_is_simulated_as_its_row_says():
    scenario = make_scenario(measured("c-pref-256KB"))

    assert scenario.get("fabric.BatchTimeout") == "2s"
    assert scenario.get("fabric.BatchSize.PreferredMaxBytes") == "256KB"
    assert scenario.get("fabric.BatchSize.MaxMessageCount") == 100_000
    assert scenario.get("workload.clients") == 10


def test_the_wide_area_delays_every_link():
    scenario = make_scenario(measured("g-wan-unloaded-2s"))

    assert scenario.get("network.link.delay") == "8ms"  # a message passes two
    assert scenario.get("network.mtu") in (1500, "1500B")


def test_each_testbed_has_its_own_overheads(folder):
    second = next(run for run in shipped("fabric-runs-again") if run.row["mode"] == "wan")
    assert make_scenario(second).get("network.link.delayCost") == "26us"
    assert make_scenario(measured("b-timeout-1s")).get("workload.niceness") == 5

    (folder / "testbed.yaml").write_text("all: { hosts.testbed.cores: 8 }\nruns: { e-*: { workload.niceness: 3 } }\n")
    assert [run.settings for run in read_runs(folder)] == [{"hosts.testbed.cores": 8, "workload.niceness": 3},
                                                           {"hosts.testbed.cores": 8}]

    (folder / "testbed.yaml").write_text("all: {}\nwan: { network.link.delay: soon }\n")
    with pytest.raises(RunsError, match=r"testbed.yaml:2: network.link.delay: expected"):
        read_runs(folder)


@pytest.mark.parametrize("name, count, most", [("b-timeout-1s", 300, 3.6e-3), ("e-get-k100", 2000, 0.11e-3)])
def test_the_first_testbeds_delay_program_takes_no_more_than_was_measured(name, count, most):
    def get_other_cpu(settings):
        """Per transaction [s], outside the processes of Fabric."""
        run = measured(name)
        result = il.run(make_scenario(dataclasses.replace(run, row={**run.row, "n": count}, settings=settings)))
        samples = result.resources.groupby("time_s").agg({"cpu_util": "first", "process_cpu_s": "sum"})
        others = 2 * samples["cpu_util"] * samples.index.to_series().diff() - samples["process_cpu_s"]
        return others[others.index > result.transactions.query("round == 'measured'")["submit_s"].min()].sum() / count

    wan = measured("g-wan-unloaded-2s").settings

    used = get_other_cpu(wan) - get_other_cpu({**wan, "network.link.delayCost": "0s"})
    assert most / 3 < used <= most


def speed(run):
    """How fast the cores of a run's machine are."""
    return make_scenario(run).get("hosts.testbed.speed")


def test_another_machine_is_as_fast_as_its_row_says(folder):
    assert speed(measured("d-count-10")) == 1

    path = folder / "summary.csv"
    rows = pd.read_csv(path)
    rows.assign(core_speed=0.85).to_csv(path, index=False)
    assert speed(read_runs(folder)[0]) == 0.85

    rows.assign(core_speed=0).to_csv(path, index=False)
    with pytest.raises(RunsError, match="core_speed: expected a number above 0"):
        read_runs(folder)


def test_the_network_that_was_set_up_again_can_be_simulated():
    runs = shipped("fabric-runs-again")  # which makes the scenario of each

    assert {run.row["mode"] for run in runs} == {"lan", "wan"}
    assert {run.row["core_speed"] for run in runs} == {speed(runs[0]), speed(runs[-1])} == {0.85}


def test_clients_are_nice_where_they_were():
    assert make_scenario(measured("b-timeout-2s")).get("workload.niceness") == 5
    assert make_scenario(measured("d-count-100")).get("workload.niceness") == 5
    assert make_scenario(measured("d-count-10")).get("workload.niceness") == 0


def test_rows_need_say_only_what_was_run_and_may_repeat(folder):
    path = folder / "summary.csv"
    rows = pd.read_csv(path)[list(validation_runs.COLUMNS)]
    rows.to_csv(path, index=False)
    assert [(run.name, run.use) for run in read_runs(folder)] == [("row-2", "check"),
                                                                  ("row-3", "check")]

    rows["config"] = "again"
    rows.to_csv(path, index=False)
    assert [run.name for run in read_runs(folder)] == ["again", "again-2"]


def test_an_orderer_without_cpu_was_killed():
    assert measured("h-follower-kill-fixed").dead_orderers == 1
    assert "crash" in make_scenario(measured("h-follower-kill-fixed")).core.to_yaml()
    assert measured("b-timeout-1s").dead_orderers == 0


@pytest.mark.parametrize("column, value, expected", [
    ("op", "fly", "op: expected one of registerDevice"), ("mode", "moon", "mode: expected one of"),
    ("n", 0, "n: expected a whole number from 1"), ("conns", 1.5, "conns: expected a whole"),
])
def test_a_row_that_cannot_be_simulated_is_refused(folder, column, value, expected):
    path = folder / "summary.csv"
    pd.read_csv(path).assign(**{column: value}).to_csv(path, index=False)

    with pytest.raises(RunsError, match=expected):
        read_runs(folder)


def test_a_folder_without_runs_is_refused_with_one_line(tmp_path, capsys):
    assert cli.main(["reproduce", "validation", "--runs", str(tmp_path)]) == 2

    error = capsys.readouterr().err
    assert "summary.csv: expected a table of runs" in error
    assert error.count("\n") == 1


def test_runs_go_with_the_validation_alone(capsys):
    assert cli.main(["reproduce", "mqtt", "--runs", "x"]) == 2
    assert "--runs" in capsys.readouterr().err


def test_core_time_is_taken_between_begin_and_end():
    resources = pd.DataFrame({"time_s": [1, 1, 2, 2, 3, 3], "role": ["peer"] * 6,
                              "process_cpu_s": [1.0, 1.0, 0.5, 0.5, 2.0, 2.0]})
    for role in ("client", "orderer", "chaincode"):
        resources = pd.concat([resources, resources[:2].assign(role=role)])

    assert validation.measure_cpu(resources, 1.5, 3.0)["cpu_peers"] == pytest.approx(4.5)


def test_blocks_are_those_of_the_measured_transactions():
    blocks = pd.DataFrame({"number": [1, 2, 3], "transactions": [9, 4, 2], "bytes": [9, 40, 20]})
    transactions = pd.DataFrame({"block": [2, 3, math.nan]})

    assert validation.measure_blocks(blocks, transactions) == {
        "blocks": 2, "tx_per_block": 3, "largest_block": 4, "block_bytes_mean": 30}


def test_check_runs_alone_are_judged():
    runs = [measured("b-timeout-1s"), measured("b-timeout-2s")]
    found = [dict(validation.published(run), tps=run.row["tps"] * 1.2) for run in runs]

    rows = validation.compare(runs, found)
    stream = io.StringIO()
    validation.print_results(rows, stream)

    missed = [(row.source, row.item) for row in rows if row.is_judged and not row.holds]
    assert missed == [("b-timeout-1s", "throughput")]
    assert "out of tolerance: b-timeout-1s, throughput" in stream.getvalue()
    assert "3 of 4 rates, latencies and block sizes of check runs within 10 %" in stream.getvalue()


def test_the_table_in_the_doc_is_what_the_command_finds(folder, tmp_path, capsys):
    out = tmp_path / "out"

    assert cli.main(["reproduce", "validation", "--runs", str(folder), "--out", str(out)]) == 0

    assert "a-unloaded-2s" in capsys.readouterr().out
    doc = pd.read_csv(ROOT / "doc" / "data" / "fabric-validation.csv")
    found = pd.read_csv(out / "validation" / "comparison.csv")
    assert list(found.columns) == list(doc.columns)
    pd.testing.assert_frame_equal(
        found, doc[doc["source"].isin(QUICK)].reset_index(drop=True), check_dtype=False)
