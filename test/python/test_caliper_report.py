# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Caliper's table in the forms in which people have it, and a simulation compared with it or with a
peer's log.
"""

import gzip
import html
import json
import math
from dataclasses import astuple
from pathlib import Path

import pandas as pd
import pytest

import iotledger as il
from fake_results import HEADS, write_run, write_sweep
from iotledger import cli
from iotledger._measured.files import MeasurementError, read_measurement
from iotledger._subjects.tables import Tables
from iotledger._wording import report
from test_peer_log import block, chaincode, docker, map_lines

HEAD = [
    "Name",
    "Succ",
    "Fail",
    "Send Rate (TPS)",
    "Max Latency (s)",
    "Min Latency (s)",
    "Avg Latency (s)",
    "Throughput (TPS)",
]
ROWS = [
    ["open #1 <a|b>", "1000", "2", "50.1", "2.05", "0.10", "0.30", "49.5"],
    ["get", "500", "0", "100.2", "0.02", "0.00", "0.01", "100.0"],
    ["get", "500", "0", "100.2", "0.02", "0.00", "0.01", "100.0"],
    ["#lost", "0", "10", "5.0", "-", "-", "-", "4.9"],
]
RESOURCES = [
    ["Name", "CPU%(max)", "CPU%(avg)", "Memory(max) [MB]"],
    ["/peer0", "12.5", "8.1", "120"],
]
STAMP = "2026.01.01-10:00:00.000 \x1b[32minfo \x1b[39m [caliper] [report-builder] \t"


def framed(rows):
    rule = "+".join(["", *["------"] * len(rows[0]), "\n"])
    return rule + rule.replace("+", "|").join(f"| {' | '.join(row)} |\n" for row in rows) + rule


def console(rows=ROWS, has_summary=True):
    text = "".join(
        f"{STAMP}[{row[0]} Round 0 Transaction Info] - Submitted: 9 Succ: 9 Fail:0 Unfinished:0\n"
        f"{STAMP}### Test result ###\n{STAMP}\n{framed([HEAD, row])}\n"
        f"{STAMP}### docker resource stats ###'\n{STAMP}\n{framed(RESOURCES)}\n"
        for row in rows
    )
    if has_summary:
        text += f"{STAMP}### All test results ###\n{STAMP}\n{framed([HEAD, *rows])}\n"
    return text


def table(rows):
    return (
        "<table>\n"
        + "".join(
            "<tr>\n" + "".join(f" <{tag}>{html.escape(cell)}</{tag}>" for cell in row) + "\n</tr>\n"
            for tag, row in zip(["th", *["td"] * len(rows)], rows)
        )
        + "</table>\n"
    )


def page(rows=ROWS):
    """Has the structure of Caliper's template, with the title inside the summary and nested tables
    of resources.
    """
    return (
        "<!doctype html>\n<script>let a = '<td>1</td>';</script>"
        "<html><title>Hyperledger Caliper Report</title>"
        + table([HEAD, *rows]).replace("<table>", "<table><h3>Summary of performance metrics</h3>")
        + "".join(
            "<h2>Benchmark round</h2><pre>tps: 5</pre><h3>Performance metrics for x</h3>"
            f"{table([HEAD, row])}"
            f"<h3>Resource utilization</h3><table><tr>{table(RESOURCES)}</tr></table>"
            for row in rows
        )
    )


def separated(separator, rows=(HEAD, *ROWS)):
    return "".join(separator.join(row) + "\n" for row in rows)


@pytest.fixture
def read(tmp_path):
    def of(content):
        (tmp_path / "report").write_bytes(
            content if isinstance(content, bytes) else content.encode()
        )
        return read_measurement(tmp_path / "report")

    return of


FORMS = {
    "report.html": page(),
    "on one line": page().replace("\n", ""),
    "gzip": gzip.compress(page().encode()),
    "a page without titles": page().replace("erformance metrics", ""),
    "console": console(),
    "interrupted": console(has_summary=False),
    "PowerShell": console().encode("utf-16"),
    "compose": map_lines("caliper  | 2026-01-01T10:00:00Z {}".format, console()),
    "json-file": map_lines(docker, console()),
    "JSON log": json.dumps({"label": "caliper", "message": "\t\n" + framed([HEAD, *ROWS])}) + "\n",
    "the frame alone": framed([HEAD, *ROWS]),
    "Markdown": separated(" | ", [HEAD, [":--"] * 8, *ROWS]).replace("a|b", r"a\|b"),
    "pasted": separated("\t"),
    "no-break spaces": console().replace(" ", "\N{NO-BREAK SPACE}"),
    "line breaks in cells": separated(
        ",", [[f'"{cell}"'.replace(" ", "\n") for cell in row] for row in (HEAD, *ROWS)]
    ),
    "a quote that is not closed": '"My benchmark\n' + separated(","),
    "a title between the rows": separated(
        ",", [HEAD, ROWS[0], ["Performance metrics for queries"], *ROWS[1:]]
    ),
    "pasted with spaces": separated(" "),
    "the whole page pasted": "Caliper report\nSummary of performance metrics\n"
    + separated("\t")
    + "".join(
        "Benchmark round\ntps: 5\nPerformance metrics for x\n"
        + separated("\t", [HEAD, row, *RESOURCES])
        for row in ROWS
    ),
    "spreadsheet": (
        "Mai 2026;;;\r\n"
        + separated(";").replace(".", ",").replace(",30;", ",3;")
        + "Total;2000;12;;;;;\n"
    ).encode("utf-8-sig"),
    "Caliper 0.1": framed(
        [
            [
                "Test",
                "Name",
                "Succ",
                "Fail",
                "Send Rate",
                "Max Latency",
                "Min Latency",
                "Avg Latency",
                "75%ile Latency",
                "Throughput",
            ],
            *(
                [
                    "1",
                    *row[:3],
                    f"{row[3]} tps",
                    *(cell if cell == "-" else f"{cell} s" for cell in (*row[4:7], row[4])),
                    f"{row[7]} tps",
                ]
                for row in ROWS
            ),
        ]
    ),
    "Caliper 0.4": page([*ROWS[:3], [*ROWS[3][:4], "0.00", "9007199254740.99", *ROWS[3][6:]]]),
}


@pytest.mark.parametrize("form", FORMS)
def test_each_form_has_each_round_once(read, form):
    rounds = read(FORMS[form]).rounds

    assert [round_.name for round_ in rounds] == [row[0] for row in ROWS]
    for round_, row in zip(rounds, ROWS):
        assert astuple(round_)[1:] == pytest.approx(
            [*(float(cell.replace("-", "nan")) for cell in row[1:]), 0.01], nan_ok=True
        )


def test_one_round_is_not_counted_twice_and_the_last_benchmark_of_a_log_counts(read):
    assert len(read(page(ROWS[:1])).rounds) == len(read(framed([HEAD, ROWS[0]]) * 2).rounds) == 1
    appended = read(console() + console(ROWS[1:2]))
    assert len(appended.rounds) == 1 and "2 benchmarks" in appended.notes[0]


def test_units_resolution_and_missing_columns(read):
    found = read(
        "Name,Succ,Send Rate,AVG LATENCY (MS),Max Latency,Min Latency\nget,1,Infinity,6.5\n"
    )

    [round_] = found.rounds
    assert found.notes == ["The table has no column Fail or Throughput."]
    assert (round_.avg_latency, round_.latency_step) == pytest.approx((0.0065, 0.0001))
    assert all(map(math.isnan, (round_.fail, round_.send_rate, round_.throughput)))


def test_units_may_have_a_row_of_their_own(read):
    text = "Name,Succ,Send Rate,Avg Latency\n,-,1/s,[ms]\nget,1,2,6.5\n"

    assert [round_.avg_latency for round_ in read(text).rounds] == pytest.approx([0.0065])


def test_a_cut_row_is_ignored_with_a_note(read):
    found = read(framed([HEAD, *ROWS[:2]]).partition("0.01")[0] + "0.0")

    assert (len(found.rounds), found.notes) == (1, ["Ignored line 6: the row is incomplete."])


FIRST = ["first", "20", "0", "10.5", "0.32", "0.08", "0.21", "9.2"]
THIRD = ["third", "25", "1", "10.5", "9.00", "3.00", "6.00", "2.5"]
LAYOUTS = {
    "CSV": lambda rows: separated(",", rows),
    "tabs": lambda rows: separated("\t", rows),
    "frame": framed,
    "page": lambda rows: "<html>" + table(rows),
}


def latencies(found):
    return {round_.name: round_.avg_latency for round_ in found.rounds if round_.avg_latency >= 0}


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize(
    "row, note",
    [
        (["second", *["n/a"] * 7], "no numbers for the round second"),
        (["second", *["ERROR"] * 7], "no numbers for the round second"),
        (["second", *[""] * 7], "expected a round with numbers"),
        (["second", "failed", "see the log", *[""] * 5], "expected a round with numbers"),
    ],
    ids=str,
)
def test_a_row_without_numbers_is_noted_and_does_not_end_the_table(read, layout, row, note):
    found = read(LAYOUTS[layout]([HEAD, FIRST, row, THIRD]))

    assert latencies(found) == {"first": 0.21, "third": 6}
    assert [note in text for text in found.notes] == [True]
    # A round that failed keeps its position.
    assert len(found.rounds) == 2 + ("second" in note)


@pytest.mark.parametrize(
    "text, notes",
    [
        (separated(",", [HEAD, FIRST, [], ["# a comment", "of two cells"], *RESOURCES]), []),
        (separated(" ", [HEAD, FIRST, RESOURCES[0], ["/peer0", *"12345678"]]), []),
        (
            separated(",", [HEAD, FIRST, ["Host", "Cores", "RAM"], *[["vm", "2", "8"]] * 2]),
            [
                "Ignored line 3: expected a round with numbers.",
                "Ignored lines 4 and 5: line 3 seems to begin another table.",
            ],
        ),
        (
            separated(",", [HEAD, FIRST]) + separated("\t", [THIRD]),
            ["Ignored line 3: the cells do not match the header."],
        ),
        (
            separated(" ", [HEAD, FIRST, [*THIRD[:7], "ERROR"]]),
            ["Ignored line 3: the cells do not match the header."],
        ),
    ],
    ids=["resources", "resources with spaces", "another table", "another separator", "spaces"],
)
def test_only_comments_and_resources_are_ignored_without_a_note(read, text, notes):
    found = read(text)

    assert ([round_.name for round_ in found.rounds], found.notes) == (["first"], notes)


@pytest.mark.parametrize("layout", [*LAYOUTS.values(), lambda rows: separated(" ", rows)])
@pytest.mark.parametrize("heading", ["Round", "Test", "Funktion"])
def test_the_only_column_of_text_has_the_labels(read, layout, heading):
    found = read(layout([[heading, *HEAD[1:]], THIRD, FIRST]))

    assert (latencies(found), found.notes) == ({"third": 6, "first": 0.21}, [])


@pytest.mark.parametrize(
    "heading, label, notes",
    [("Round", "first", []), ("Funktion", "round 1", ["The table has no column Name."])],
)
def test_of_two_columns_of_text_the_heading_decides(read, heading, label, notes):
    found = read(separated(",", [["Host", heading, *HEAD[1:]], ["vm", *FIRST]]))

    assert (list(latencies(found)), found.notes) == ([label], notes)


@pytest.mark.parametrize(
    "row",
    [
        "Average,22.5,0.5,10.5,4.66,1.54,3.105,5.85",
        "Summe,45,1,21,9.32,3.08,6.21,11.7",
        "Total:,45,1,,9.00,0.08,3.4267,",
        "Max,25,1,10.5,9,3,6,9.2",
    ],
)
def test_a_summary_row_changes_nothing(read, row):
    clean = separated(",", [HEAD, FIRST, THIRD])

    found = read(clean + row)

    assert found.rounds == read(clean).rounds
    assert [row.split(",")[0] in note for note in found.notes] == [True]


def test_a_round_may_be_called_average(read):
    found = read(separated(",", [HEAD, FIRST, ["average", *FIRST[1:6], "0.25", "9.2"]]))

    assert (latencies(found), found.notes) == ({"first": 0.21, "average": 0.25}, [])


def test_the_simulators_table_is_averaged_over_runs_but_not_over_points(read):
    text = (
        "point,run,Name,Succ,Fail,Avg Latency (s)\n"
        "1,1,a,10,0,0.25\n1,1,b,5,0,1\n1,2,a,20,0,0.75\n1,2,b,0,5,\n"
    )

    assert [(round_.name, round_.succ, round_.avg_latency) for round_ in read(text).rounds] == [
        ("a", 15, 0.5),
        ("b", 2.5, 1),
    ]
    with pytest.raises(MeasurementError, match="a sweep of 2 points"):
        read(text.replace("\n1,2", "\n2,1"))


@pytest.mark.parametrize(
    "content, cause",
    [
        (page([]), "no finished round"),
        (f"{STAMP}Started round 1\n", "when a round has finished"),
        (page().replace("0.30", "slow"), "row 7: avg_latency: expected a time"),
        (
            separated(",").replace("50.1", "-50.1"),
            "row 2: send_rate: expected a value of 0 or more",
        ),
        (separated(";").replace("1000", "1,000").replace(".", ",", 1), "it may mean"),
    ],
    ids=lambda argument: argument[:20],
)
def test_a_wrong_table_is_refused_with_its_cause(read, content, cause):
    with pytest.raises(MeasurementError, match=cause):
        read(content)


@pytest.fixture
def simulated(monkeypatch, tmp_path):
    """Makes a sweep over `delay`, by a function of the delay and the run that gives the rows of
    caliper.csv.
    """
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(report, "build", lambda out, points, *_: Tables(out, points))
    monkeypatch.setitem(
        HEADS, "caliper", ",".join(["run", *HEAD[:3], "Asked Rate (TPS)", *HEAD[3:]])
    )

    def make(rounds, delays=(), repetitions=1):
        if not delays:
            return write_run(Path("mine"), caliper=rounds)
        return write_sweep(
            Path("mine"),
            {"delay": list(delays)},
            repetitions,
            lambda *place: {"caliper": rounds(*place)},
        )[0]

    return make


def measure(*rows):
    Path("report.html").write_text(page([row.split(",") for row in rows]), encoding="utf-8")
    return "report.html"


@pytest.mark.parametrize(
    "written, latency, verdict, error",
    [
        ("0.30", 0.315, "close", "+5.0 %"),
        ("0.30", 0.36, "higher", "+20.0 %"),
        ("0.30", 0.24, "lower", "-20.0 %"),
        ("0.01", 0.006, "unclear", "within rounding"),
        ("0.01", 0.03, "higher", "+100 % or more"),
        ("0.00", 0.004, "unclear", "within rounding"),
        ("0.0060", 0.0061, "close", "+1.7 %"),
    ],
)
def test_an_error_respects_the_rounding(simulated, capsys, written, latency, verdict, error):
    result = simulated([f"a,100,0,50,50,1,0,{latency},49"])
    found = il.compare(result, measure(f"a,100,0,50.0,1.00,0.00,{written},49.0"))

    found.print("avg_latency")

    assert list(found.select("avg_latency")["verdict"]) == [verdict]
    assert error in capsys.readouterr().out
    assert found.answer().verdict == {"close": "agrees", "unclear": "unclear"}.get(
        verdict, "differs"
    )


def test_rounds_are_matched_by_label_or_else_by_position(simulated):
    result = simulated(
        [
            f"{name},100,0,50,50,1,0.1,{latency},49"
            for name, latency in (("get", 1), ("put", 2), ("get-2", 3))
        ]
    )

    def matched(*names):
        found = il.compare(
            result,
            measure(
                *(
                    f"{name},100,0,50.0,1.00,0.10,{place}.50,49.0"
                    for place, name in enumerate(names)
                )
            ),
        )
        return (
            found.select("avg_latency")[["round", "measured", "simulated"]].to_numpy().tolist(),
            found.notes,
        )

    assert matched("scan", "get", "get") == (
        [["get", 1.5, 1], ["get-2", 2.5, 3]],
        ["Only the report has the round scan.", "Only the simulation has the round put."],
    )
    assert matched("Put", "\N{FULLWIDTH LATIN SMALL LETTER G}et")[0] == [
        ["put", 0.5, 2],
        ["get", 1.5, 1],
    ]
    rows, notes = matched("x", "y")
    assert rows == [["get", 0.5, 1], ["put", 1.5, 2]]
    assert "by position: x (measured) with get and y" in notes[0]


@pytest.mark.parametrize(
    "cells, verdict, warning",
    [
        (
            "100,0,25,25",
            "different load",
            "send rate of a is 25.0 per second in the simulation and 50.0",
        ),
        ("100,0,,25", "agrees", "send rate"),
        ("200,0,50,50", "agrees", "200 transactions in the simulation and 100"),
        ("80,20,50,50", "differs", ""),
    ],
)
def test_other_loads_and_failures_are_named(simulated, cells, verdict, warning):
    found = il.compare(
        simulated([f"a,{cells},1,0.1,0.5,49"]), measure("a,100,0,50.0,1.00,0.10,0.50,49.0")
    )

    assert found.answer().verdict == verdict
    assert [warning in line for line in found.warnings] == ([True] if warning else [])
    assert ("failure rate of a is higher" in found.answer().sentences[0]) == (not warning)


def test_the_command_names_the_closest_point_and_keeps_text_as_text(simulated, capsys):
    name = "=$a^$ [b]<i>"
    simulated(
        lambda delay, run: [f"{name},100,0,50,50,1,0.1,{int(delay) / 10 + run / 100},49"],
        ("1", "5", "9"),
        2,
    )

    assert (
        cli.main(["compare", measure(f"{name},100,0,50.0,1.00,0.10,0.50,49.0"), "mine", "--json"])
        == 0
    )

    printed = capsys.readouterr()
    fields, out = json.loads(printed.out), Path("results", "mine-vs-report")
    assert (fields["verdict"], fields["point"], fields["answer"][1]) == (
        "agrees",
        2,
        "Of 3 points, the closest has delay 5.",
    )
    rows = pd.read_csv(out / "comparison.csv").query("quantity == 'avg_latency'")
    assert list(rows["error"]) == pytest.approx([-0.77, 0.03, 0.83])
    assert set(rows["round"]) == {f"round {name}"}
    # The factor is Student's t for two runs.
    assert list(rows["ci95"]) == pytest.approx([12.706 * 0.005] * 3, rel=1e-3)
    assert name in printed.err and (out / "comparison.png").stat().st_size > 0
    assert f">{html.escape(name)}<" in (out / "comparison.html").read_text(encoding="utf-8")


@pytest.mark.parametrize(
    "arguments, cause",
    [
        (["mine", "none.html"], "none.html: No such file"),
        (["report.html", "report.html"], "got two files"),
        (["other", "report.html"], "other has no Fabric network"),
        (["mine", "report.html", "--statistic", "p95"], "expected mean"),
        (["mine", "report.html", "--quantity", "cpu"], "expected one of succ, fail"),
    ],
)
def test_the_command_refuses_in_one_line(simulated, capsys, arguments, cause):
    simulated(["a,100,0,50,50,1,0.1,0.5,49"])
    write_run(Path("other"))
    measure("a,100,0,50.0,1.00,0.10,0.50,49.0")

    assert cli.main(["compare", *arguments]) == 2

    error = capsys.readouterr().err
    assert cause in error and error.count("\n") == 1 and not Path("results").exists()


@pytest.mark.parametrize("has_columns", [True, False])
def test_a_log_is_compared_with_the_blocks(simulated, monkeypatch, has_columns):
    if has_columns:
        monkeypatch.setitem(HEADS, "blocks", HEADS["blocks"] + ",validation_s,commit_s")
    blocks = []
    for n, time, validation in ((1, 5, 0.9), (2, 11, 0.003), (3, 12, 0.004), (4, 13, 0.005)):
        row = f"a,{n},timeout,1,1,{time},{time},{time},{time}"
        if has_columns:
            row += f",{validation},0.007"
        blocks.append(row)
    result = write_run(
        Path("mine"),
        transactions=["r,1,c,op,write,10,10,10,14,14,4,1,VALID,1,1,1"],
        blocks=blocks,
    )
    Path("peer.log").write_text(
        block(1, 1, validation=900)
        + chaincode(2, "basic")
        + "".join(block(n + 1, n, validation=time) for n, time in ((2, 3), (3, 4), (4, 3), (5, 4))),
        encoding="utf-8",
    )

    found = il.compare(result, "peer.log")

    rows = found.table.set_index("quantity")
    assert list(rows["measured"]) == pytest.approx([0.004, 0.0035, 1, 1]) and not found.warnings
    assert list(rows["error"]) == pytest.approx(
        [0, 1, 0, 0] if has_columns else [math.nan] * 2 + [0, 0], nan_ok=True
    )
    assert any("no validation and commit times" in note for note in found.notes) != has_columns
    assert found.answer().verdict == ("differs" if has_columns else "unclear")


@pytest.mark.parametrize("prefix", ["[{:>16}] ", "{} | ", "unknown {} ", ""])
def test_the_commit_rate_is_that_of_one_peer_whatever_the_prefix(simulated, prefix):
    blocks = [f"a,{n},timeout,1,1,{10 + n},{10 + n},{10 + n},{10 + n}" for n in (1, 2, 3)]
    result = write_run(
        Path("mine"), transactions=["r,1,c,op,write,10,10,10,14,14,4,1,VALID,1,1,1"], blocks=blocks
    )
    Path("peers.log").write_text(
        "".join(
            map_lines(lambda line: prefix.format(peer) + line, block(number + lag, number))
            for number in range(1, 6)
            for peer, lag in (("org1peer", 0), ("org2peer", 0.002))
        ),
        encoding="utf-8",
    )

    rows = il.compare(result, "peers.log").select("commit_rate")

    assert list(rows["measured"]) == pytest.approx([1])


def test_a_simulation_agrees_with_its_own_log_and_table(tmp_path):
    rounds = [
        {
            "label": "put",
            "operation": "CreateAsset",
            "txNumber": 60,
            "rateControl": {"type": "fixed-rate", "opts": {"tps": 50}},
        }
    ]
    result = il.run(
        {
            "fabric": {"BatchTimeout": "100ms", "costs": "none"},  # alike on all peers
            "crypto": {"execution": "modelled"},
            "results": {"peerLogs": True},
            "workload": {"rounds": rounds},
        },
        out=tmp_path / "mine",
    )

    log, caliper = (
        il.compare(result, next(result.folder.glob(name)))
        for name in ("peer-logs/*.log", "caliper.csv")
    )

    assert len(log.notes) == 1 and not log.warnings + caliper.warnings + caliper.notes
    times = log.select(["validation", "commit"])
    assert list(times["measured"]) == pytest.approx(list(times["simulated"]), abs=0.0005, rel=0.1)
    assert (caliper.table["error"] == 0).all() and caliper.answer().verdict == "agrees"
