# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Events of earlier releases, which have no fields, give the summary that today's events give."""

import csv

import pandas
import pytest

import iotledger as il
from fake_results import backdate
from iotledger._base.points import Point
from iotledger._evaluation import summary
from iotledger._results import merge
from iotledger._subjects import attacks
from iotledger._subjects.tables import Tables

STORM = {
    "network.fidelity": "message",
    "mqtt": {"listenBacklog": 2, "acceptCost": "50ms"},
    "traffic": {"duration": "40s", "publishers": {"count": 20, "interval": "1s"}},
    "faults": [{"type": "crash", "node": "broker", "at": "10s", "until": "15s"}],
}
FAILOVER = {
    "network.fidelity": "message",
    "fabric": {},
    "workload": {
        "rounds": [
            {
                "label": "two words",
                "operation": "CreateAsset",
                "txNumber": 60,
                "rateControl": {"type": "fixed-rate", "opts": {"tps": 4}},
            }
        ]
    },
    "faults": [
        {"type": "crash", "node": "leader", "at": "3s"},
        {"type": "expire", "node": "client1", "at": "12s"},
    ],
}


def with_events(result, change):
    """The tables of a result of the first releases after each row of its events.csv was changed."""
    path = result.folder / "events.csv"
    rows = [change(row) for row in csv.reader(path.read_text(encoding="utf-8").splitlines())]
    with open(path, "w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(rows)
    backdate(result.folder)
    return Tables(result.folder)


@pytest.mark.long
@pytest.mark.newest
@pytest.mark.parametrize(
    "scenario, quantities",
    [
        (STORM, ["outage.lost", "outage.heard", "reconnect.wait", "reconnect.dropped"]),
        (FAILOVER, ["failover.election", "failover.resume"]),
    ],
    ids=["storm", "failover"],
)
@pytest.mark.parametrize(
    "change",
    [lambda row: row[:5], lambda row: row if row[0] == "run" else [*row[:4], "reworded", *row[5:]]],
    ids=["no-fields", "no-sentence"],
)
def test_either_the_fields_or_the_sentence_tell_all(scenario, quantities, change):
    result = il.run(scenario)
    tables = Tables(result.folder)
    today = summary.summarise(tables)
    counts = [row[-2] for row in attacks.rows_of(tables) if row[2] == "failed"]

    changed = with_events(result, change)

    assert (today.set_index("quantity").loc[quantities, "mean"] > 0).all()
    assert bool(counts) == ("fabric" in scenario)
    assert summary.summarise(changed).equals(today)
    assert [row[-2] for row in attacks.rows_of(changed) if row[2] == "failed"] == counts


def test_a_long_line_of_an_earlier_run_is_merged_with_newer_runs(tmp_path):
    point, text = Point(1, {}, "0001", ""), "x" * 200_000
    for run, table in (("run1", f"run,detail\n1,{text}\n"), ("run2", "run,detail,count\n2,y,3\n")):
        (tmp_path / run).mkdir()
        (tmp_path / run / "events.csv").write_text(table)

    merge.merge_tables(tmp_path, [(point, tmp_path / "run1"), (point, tmp_path / "run2")])

    rows = pandas.read_csv(tmp_path / "events.csv", dtype=str, na_filter=False)
    assert rows[["run", "detail", "count"]].values.tolist() == [["1", text, ""], ["2", "y", "3"]]
