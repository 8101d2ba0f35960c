# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What results, the summary, the report and the terminal tell of programmed devices, by hand-made
tables.
"""

import json
import math
import re

import pytest
from pandas.testing import assert_frame_equal

from fake_results import published, write_run, write_sweep
from iotledger._evaluation import summary
from iotledger._store import parquet
from iotledger._store.manifest import ResultError
from iotledger._subjects import failures, tables
from iotledger._wording import report

COLUMNS = "reading,wait_s,size_bytes,state,id,target,note_s"
RECORDS = [
    "1,sensor1,sensor,3,0.2,,open,007,5,soon",
    "2,sensor2,sensor,-1,0.4,2048,open,12,6,",
    "3,sensor1,sensor,inf,nan,,NA,,,",
    "4,valve1,valve,1e+300,,,<b>shut</b>,,7,",
]


def one(out, **run):
    """A sweep of one run. @return its result and its tables"""
    return write_sweep(out, {}, 1, lambda _: run)


def means(result):
    return result.summary.set_index("quantity")["mean"].to_dict()


def page(result):
    """The report without plotly.js."""
    return (result.folder / "report.html").read_text(encoding="utf-8").partition("<main>")[2]


def printed(found, capsys):
    report.print_summary(found)
    return capsys.readouterr().out


def test_unfinished_messages_count_neither_for_nor_against_success(tmp_path, capsys):
    result, found = one(
        tmp_path,
        publishes=[
            *published([0.01, 0.02, 0.06, "lost", "unfinished"]),
            *published(["refused"], "valve"),
            *published(["unfinished"], "late"),
        ],
    )
    assert means(result) == pytest.approx(
        {
            "sensor.publish.latency": 0.03,
            "sensor.publish.success": 0.75,
            "sensor.publish.throughput": 3 / 3,
            "valve.publish.success": 0,
            "valve.publish.throughput": 0,
        }
    )
    assert len(result.publishes) == 7
    said = printed(found, capsys)
    assert re.search(r" 4 .* 75 % .* 30\.0 ", said)
    assert "1 refused: valve1 (published messages of valve)" in said
    assert "<td>75 %</td>" in page(result) and failures.find(found) == {}


def test_nothing_worked_if_no_message_went_through_and_the_log_is_no_reason(tmp_path):
    _, found = one(
        tmp_path,
        publishes=published(["refused", "refused", "unfinished"]),
        events=["1,sensor1,log,hello"],
    )
    assert failures.find(found) == {1: "none of 2 published messages were accepted: 2 refused"}


def test_columns_of_numbers_are_quantities_over_their_finite_values(tmp_path, capsys):
    result, found = one(tmp_path, columns=COLUMNS, devices=RECORDS)
    assert means(result) == pytest.approx(
        {
            "sensor.reading": 1,
            "sensor.wait": 0.3,
            "sensor.size": 2048,
            "sensor.target": 5.5,
            "valve.target": 7,
        }
    )
    assert result.summary["unit"].tolist() == ["1", "s", "B", "1", "1"]
    assert re.search(r"sensor\.wait .* 2 .* 300 ms .* 200 ms", printed(found, capsys))
    plots = [json.loads(text) for text in re.findall(r"plots\.push\((.*)\);", page(result))]
    wait = next(
        plot for plot in plots if "sensor.wait" in plot["layout"].get("title", {}).get("text", "")
    )
    assert (wait["data"][1]["x"], wait["data"][1]["y"]) == ([1, 2], [200, 400])


@pytest.mark.long
@pytest.mark.newest
@pytest.mark.parametrize("stored_as", ["csv", "parquet"])
def test_text_stays_text_and_runs_may_have_other_columns(tmp_path, stored_as):
    if stored_as == "parquet":
        try:
            parquet.find_engine()
        except ResultError as error:
            pytest.skip(str(error))
    runs = [
        {"columns": COLUMNS, "devices": RECORDS},
        {"columns": "level,id", "devices": ["1,sensor1,sensor,4,8"]},
        {},
    ]
    result, _ = write_sweep(tmp_path, {}, 3, lambda run: runs[run - 1], stored_as)
    rows = result.devices
    assert (tmp_path / f"devices.{stored_as}").is_file()
    assert rows["id"].dropna().tolist() == ["007", "12", "8"] and rows["state"][2] == "NA"
    assert rows["note_s"][0] == "soon" and rows["target"].sum() == 18 and rows["level"].sum() == 4
    assert rows["reading"][2] == math.inf and rows["wait_s"].sum() == pytest.approx(0.6)
    assert list(result.plot("level").axes[0].containers[0].datavalues) == [4]
    assert "<td class=text>open</td><td>2</td>" in page(result)
    assert "&lt;b&gt;shut" in page(result) and "<b>shut" not in page(result)


def test_plain_numbers_are_printed_without_a_unit(tmp_path, capsys):
    _, found = one(tmp_path, columns="level", devices=["1,sensor1,sensor,-5"])
    assert re.search(r"sensor\.level │ +1 │ +-5 │", printed(found, capsys))


def test_a_recorded_name_that_is_taken_gives_way(tmp_path):
    result, _ = one(
        tmp_path,
        columns="cpu,sent,wait,wait_s,latency_s,time",
        devices=["1,client1,client,70,2,3,4,5,6", "1,telemetry1,telemetry,,,,,8,"],
        resources=["9,client1,client1,client,0.25,0,0,0,0,,"],
        telemetry=["a,b,t,0,1,1,1.5,0.5,ok"],
    )
    assert means(result) == {
        "telemetry.latency": 0.5,
        "telemetry.delivery": 1,
        "telemetry.throughput": 1 / 0.5,
        "client.cpu": 0.25,
        "client.record.cpu": 70,
        "client.record.sent": 2,
        "client.record.wait": 3,
        "client.record.wait_s": 4,
        "client.latency": 5,
        "client.time": 6,
        "telemetry.record.latency_s": 8,
    }
    assert "<td class=text>client</td><td>25 %</td></tr>" in page(result)
    assert ">client.record<" not in page(result)


@pytest.mark.long
@pytest.mark.newest
@pytest.mark.parametrize("ledger", [{}, {"transactions": [], "blocks": []}])
@pytest.mark.parametrize("axes", [{}, {"mqtt.qos": ["0", "1"]}])
def test_tables_without_rows_are_no_failure(tmp_path, capsys, ledger, axes):
    result, found = write_sweep(tmp_path, axes, 1, lambda *_: ledger)
    assert failures.find(found) == {} and printed(found, capsys) == ""
    assert result.summary.empty and result.devices.empty and result.publishes.empty
    assert write_run(tmp_path / "single", **ledger).summary.empty


@pytest.mark.long
@pytest.mark.newest
@pytest.mark.parametrize("role", ["device", "client", "peer", "gateway", "camera"])
def test_a_group_may_be_called_like_any_role(tmp_path, role):
    rows = [f"9,{role}{n},{role}{n},{role},0.{n},0,0,0,0,," for n in (1, 3)]
    result, _ = one(tmp_path, resources=rows, transactions=[], blocks=[])
    assert means(result) == pytest.approx({f"{role}.cpu": 0.2}) and "<td>20 %</td>" in page(result)


def test_transactions_of_devices_are_told_without_calipers_table(tmp_path, capsys):
    rows = [
        "devices,1,sensor1,Put,write,1,1.1,1.2,1.5,1.5,0.5,2,VALID,900,1,1",
        "devices,2,sensor1,Get,read,2,,,,2.1,0.1,,OK,0,1,1",
        "devices,3,sensor2,Put,write,3,3.1,3.2,3.5,3.5,0.5,3,MVCC_READ_CONFLICT,900,1,1",
    ]
    result, found = write_sweep(
        tmp_path,
        {"a": ["1", "2"]},
        1,
        lambda a, _: {"transactions": rows if a == "2" else [], "blocks": []},
    )
    assert means(result)["devices.latency"] == pytest.approx(0.3)
    assert re.search(r" 3 .* 66\.67 % .* 300 ", printed(found, capsys))
    assert "<td>66.67 %</td>" in page(result)
    assert "Throughput" not in page(result)
    assert failures.find(found) == {}


def test_of_a_long_log_the_report_has_both_ends_and_still_lists_faults(tmp_path):
    lines = [f"{n},sensor1,log,<i>line {n}." for n in range(5000)]
    shown = page(one(tmp_path, events=[*lines, "7,broker,crash,as planned"])[0])
    assert "5,000 lines" in shown and "&lt;i&gt;line 0." in shown and "line 4999." in shown
    assert "line 2500." not in shown and "as planned" in shown


def test_of_long_tables_all_rows_count(tmp_path, monkeypatch):
    monkeypatch.setattr(tables, "MOST_ROWS", 500)
    monkeypatch.setattr(tables, "CHUNK", 700)
    result, found = write_sweep(
        tmp_path,
        {},
        2,
        lambda run: {
            "publishes": published(
                [*(run * n for n in range(1500)), *["lost", "unfinished"] * 500]
            ),
            "columns": "n,state",
            "devices": [f"{n},sensor1,sensor,{n},on" for n in range(2000)],
        },
    )
    assert len(found.publishes) < 600 and len(found.devices) < 600
    assert means(result) == pytest.approx(
        {
            "sensor.publish.latency": 1.5 * 749.5,
            "sensor.publish.success": 0.75,
            "sensor.publish.throughput": (1500 / (2 * 1499) + 1500 / (3 * 1499)) / 2,
            "sensor.n": 999.5,
        }
    )
    assert "<td class=text>on</td><td>4,000</td>" in page(result)
    runs = summary.of_runs(found).query("quantity == 'sensor.publish.latency'")
    assert runs[["count", "mean", "max"]].values.tolist() == [
        [1500, 749.5, 1499],
        [1500, 1499, 2998],
    ]
    assert runs["p50"].tolist() == pytest.approx([749.5, 1499], rel=0.25)


@pytest.mark.long
@pytest.mark.newest
@pytest.mark.parametrize("name", ["quickstart", "fabric-quickstart"])
def test_a_single_run_has_the_summary_of_its_sweep_and_its_folder_stays(tmp_path, name):
    import iotledger as il

    scenario = il.Scenario.load(name)
    scenario.set("network.fidelity", "message")
    if scenario.has("workload"):
        scenario.set("workload.maxTxNumber", 30)
    single = il.run(scenario, out=tmp_path)
    files = sorted(tmp_path.rglob("*"))
    assert len(single.summary) > 10 and sorted(tmp_path.rglob("*")) == files
    assert_frame_equal(
        single.summary, il.sweep(scenario, {}, repetitions=1, jobs=1).summary, check_exact=True
    )
