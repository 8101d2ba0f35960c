# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A result begins with its answer: the sentences, the terminal, the requirement and --json."""

import json
import math
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import numpy as np
import pytest
import yaml

import iotledger as il
from fake_results import published, write_sweep
from iotledger import cli
from iotledger._base import text
from iotledger._base.heading import Heading
from iotledger._evaluation import conditions, summary
from iotledger._subjects import load
from iotledger._wording import answer, report

SHIPPED = sorted((Path(__file__).resolve().parents[2] / "scenarios").glob("*.yaml"))
# test_pcap.py checks the others.
LEDGERS = [path for path in SHIPPED if path.stem.startswith(("fabric-", "bft-"))]
PLANT = """name: plant
network: { fidelity: message }
traffic: { duration: 10s, publishers: { count: 4, interval: 1s } }
"""
SWEPT = PLANT + "sweep: { network.link.delay: [1ms, 100ms] }\n"


def check_shipped(results, lacking=()):
    """A shipped scenario is told in 25 lines, three of which are the command's, and has what its
    key answer names.

    @param results of its points, as many of which are read as it takes to find these quantities
    """
    named = set(lacking)
    for result in results:
        found, scenario = result.answer, result.manifest["scenario"]
        lines = str(found).splitlines()
        assert len(lines) <= 22 and max(map(len, lines)) <= 100
        assert lines[0] == scenario["question"]
        named |= {figure.entry for figure in found.figures}
        if named >= set(scenario["answer"]):
            break
    assert named >= set(scenario["answer"])


@pytest.fixture(autouse=True)
def without_report(monkeypatch, tmp_path):
    """The page and the plots take most of a small run's time."""
    monkeypatch.setattr("iotledger._figures.plots.draw", lambda *_, **__: None)
    monkeypatch.setattr(report, "page", lambda *_, **__: {})
    monkeypatch.setattr("iotledger._figures.report_page.write", lambda *_, **__: None)
    monkeypatch.chdir(tmp_path)


def answer_of(axes, latencies, repetitions=1, **keys):
    """@param latencies gives those of a run's messages [s], for its swept values and its number"""
    _, tables = write_sweep(
        Path(tempfile.mkdtemp(dir=".")),
        axes,
        repetitions,
        lambda *point: {"publishes": published(latencies(*point))},
    )
    return answer.of(tables, summary.summarise(tables), {"answer": ["latency"], **keys})


def of_tables(rows, **keys):
    """The answer of one run, and its tables. @param rows by table"""
    _, tables = write_sweep(Path(tempfile.mkdtemp(dir=".")), {"design": ["a"]}, 1, lambda *_: rows)
    return answer.of(tables, summary.summarise(tables), keys), tables


def operations(name, outcomes, begin=0, size=100):
    """Rows of operations.csv, one each second, each of which takes a second."""
    return [
        f"{name},device1,device2,{outcome},{start},{start + 1},1,{size}"
        for start, outcome in enumerate(outcomes, begin)
    ]


def run(scenario, *options):
    Path("plant.yaml").write_text(scenario, encoding="utf-8")
    return cli.main(["run", "plant.yaml", "--jobs", "1", *options])


def strict(printed):
    return json.loads(printed, parse_constant=lambda word: pytest.fail(word))


@pytest.mark.parametrize("entry", ["mean latency", "p95 latency"])
def test_what_lies_within_the_confidence_intervals_is_no_difference(entry):
    # Three runs, one apart, have an interval of 4.30 / sqrt(3) = 2.48.
    means = {"a": 5.0, "b": 5.5, "c": 50.0}

    close, far = (
        answer_of(
            {"design": designs},
            lambda design, run: [means[design] + (run - 2 if design == "a" else 2 - run)] * 50,
            3,
            answer=[entry],
            best=f"lowest {entry}",
        )
        for designs in (["a", "b"], ["a", "b", "c"])
    )

    assert close.figures[0].ci95 == pytest.approx({1: 2.484, 2: 2.484}, abs=0.001)
    assert close.chosen == far.chosen == [1, 2]


def test_designs_are_never_added_up():
    lost = {("0", "false"): 3, ("0", "true"): 3, ("1", "false"): 2, ("1", "true"): 0}

    found = answer_of(
        {"qos": ["0", "1"], "disk": ["false", "true"]},
        lambda qos, disk, run: ["lost"] * lost[qos, disk] + [1] * (10 - lost[qos, disk]),
        answer=["loss"],
    )

    assert found.figures[0].values == pytest.approx({1: 0.3, 2: 0.3, 3: 0.2, 4: 0})
    assert [line.split()[0] for line in found.failures] == ["3"]


def test_where_nothing_succeeded_the_answer_says_so():
    found = answer_of(
        {"design": ["a", "b"]}, lambda design, run: ["lost"] * 2, require="p95 latency < 1s"
    )

    assert found.sentences[1].startswith("Nothing succeeded at any point")
    assert found.passed == {1: False, 2: False}
    assert strict(json.dumps(found.to_dict()))["points"][0]["checks"][0]["value"] is None


def test_a_point_passes_only_if_each_of_its_runs_does():
    found = answer_of(
        {"design": ["a", "b"]},
        lambda design, run: [1.0001 if (design, run) == ("b", 2) else 0.1],
        3,
        require="mean latency < 1s",
    )

    assert found.figures[0].values[2] < 1 and found.passed == {1: True, 2: False}
    assert (found.checks[2][0].value, found.checks[2][0].run) == (1.0001, 2)
    assert "FAIL 1.0001 s" in found.verdicts.rows[1][-1] and "1.0001 s" in str(found)


def test_a_requirement_on_what_the_result_lacks_fails():
    found = answer_of({"design": ["a"]}, lambda design, run: [1], require="create latency < 5s")

    assert found.passed == {1: False}
    assert "not measured" in str(found)
    assert "got 'create'" in found.warnings[0]


def test_the_maximum_of_a_sampled_table_is_that_of_all_rows(monkeypatch):
    monkeypatch.setattr("iotledger._subjects.tables.MOST_ROWS", 20)

    found = answer_of(
        {"design": ["a"]},
        lambda design, run: [0.1] * 300 + [2] + [0.1] * 99,
        require="max latency < 1s",
    )

    assert found.checks[1][0].value == 2 and "of publishes.csv" in " ".join(str(found).split())


@pytest.mark.parametrize(
    "arguments, written",
    [
        ((25.05364, 0.00006), "25.1"),
        ((1.17, 1.19), "1.2 ± 1.2"),
        ((268.4, 14.2), "268 ± 14"),
        ((9.996,), "10.0"),
        ((12345.6,), "12,346"),
        ((99.9991, 0, 3, 100), "99.999"),
        ((100, 0, 3, 100), "100"),
    ],
)
def test_numbers_have_the_digits_that_mean_something(arguments, written):
    assert text.digits(*arguments) == written


def test_answer_gate_and_report_take_the_utilization_of_the_busiest_flow():
    """The CPU is busy 10 % of the first flow's time, idle in a pause, and busy 95 % of the second
    flow's.
    """
    found, tables = of_tables(
        {
            "publishes": [
                *published([0.1] * 11),
                *(f"valve1,valve,t,1,10,{start},0.1,ok" for start in range(30, 41)),
            ],
            "load": [
                f"{second},{second + 1},cpu,broker,broker,{0.1 if second < 10 else 0.95},broker,0"
                for second in (*range(10), *range(30, 40))
            ],
        },
        answer=["cpu"],
        require="cpu < 40%",
    )

    assert [found.figures[0].values[1], found.checks[1][0].value] == pytest.approx([0.95, 0.95])
    assert "the busiest resource is the CPU of broker (95" in found.bottleneck
    assert next(load.Load().show(tables, None)).tables[0].rows[0][1] == "the CPU of broker"


@pytest.mark.parametrize(
    "events, said, note",
    [
        ([], "Sybil is stopped.", ""),
        (["tamper-key", "tampered-send-caught"], "Sybil and tampered-send are stopped.", ""),
        (
            ["tamper-key", "tampered-send-caught", "tampered-send-missed"],
            "Tampered-send succeeds.",
            "A forged key went undetected in 1 send of device1.",
        ),
        (["compromise", "alter-data", "crash"], "Sybil is stopped.", "alter-data and compromise"),
    ],
)
def test_attacks_are_judged_by_name(events, said, note):
    found, _ = of_tables(
        {
            "operations": [*operations("sybil", ["refused"]), *operations("datasend", ["ok"])],
            "events": [f"0,device1,{event}," for event in events],
        },
        answer=["successful attacks"],
    )

    assert found.sentences == [said]
    assert [note in line for line in found.warnings] == ([True] if note else [])


@pytest.mark.parametrize(
    "clause",
    [
        "balance.delivered > 99%",
        "balance.lost.broker-down < 1%",
        "crash events < 1%",
        "stream.stalls < 1%",
    ],
)
def test_only_a_share_is_compared_with_a_percentage(clause):
    (error,) = answer.check(
        il.Scenario.parse(f"{PLANT}require: {clause} and pubcheck.caught > 99%\n")
    )

    assert "not a share" in error


def test_what_devices_record_is_a_share_only_from_0_to_1():
    found, _ = of_tables(
        {"columns": "charge,open", "devices": ["1,meter1,meter,5,1", "2,meter1,meter,7,0"]},
        require="meter.charge > 20% and meter.open > 20%",
    )

    assert [check.passed for check in found.checks[1]] == [False, True]
    assert "not a share" in found.warnings[0]


@pytest.mark.parametrize(
    "other, is_excused",
    [
        ("valve loss < 1%", False),
        ("sensor loss > 1%", False),
        ("sensor success < 99%", False),
        ("sensor loss < 60%", True),
        ("success > 40%", True),
    ],
)
def test_only_a_limit_on_its_own_loss_excuses_what_a_flow_lost(other, is_excused):
    found, _ = of_tables(
        {"publishes": [*published([0.1, "lost"] * 5), *published([0.1] * 5, "valve")]},
        require=f"sensor p95 latency < 1s and {other}",
    )

    assert found.checks[1][0].judged == (0.1 if is_excused else math.inf)
    assert (found.checks[1][0].value, found.checks[1][0].passed) == (0.1, is_excused)


def test_the_loss_in_a_sampled_table_is_that_of_all_rows_of_the_run(monkeypatch):
    monkeypatch.setattr("iotledger._subjects.tables.MOST_ROWS", 20)

    found = answer_of(
        {"design": ["a", "b"]},
        lambda design, run: [0.1] * 399 + ["lost" if (design, run) == ("b", 2) else 0.1],
        2,
        require="loss = 0",
    )
    rare, _ = of_tables(
        {
            "operations": [
                *operations("pubcheck", ["ok"] * 400),
                *operations("datasend", ["timeout"]),
            ]
        },
        require="loss < 1%",
    )
    entries, _ = of_tables(
        {
            "telemetry": [
                f"publisher1,subscriber1,t,0,1,{start},{start + 1},1,ok" for start in range(400)
            ]
            + ["publisher2,subscriber1,t,0,1,0,1,1,ok", "publisher2,subscriber1,t,0,1,1,,,lost"],
            "nodes": [
                "publisher,publisher1,1,traffic.publishers[0]",
                "publisher,publisher2,1,traffic.publishers[1]",
            ],
        },
        require="loss < 1%",
    )

    assert [checks[0].value for checks in found.checks.values()] == [0, 1 / 400]
    assert (rare.checks[1][0].value, entries.checks[1][0].value) == (1, 0.5)


def test_json_has_no_healthy_value_for_a_latency_that_fails_by_its_losses(capfd):
    Path("crash.yaml").write_text(
        "traffic: { duration: 5s, publishers: { count: 2, interval: 1s } }\n"
        "network: { fidelity: message }\n"
        "faults: [{ type: crash, node: broker, at: 1s, until: 4s }]\n"
    )

    assert cli.main(["run", "crash.yaml", "--require", "p95 latency < 1s", "--json"]) == 1

    printed = strict(capfd.readouterr().out)
    (check,) = printed["points"][0]["checks"]
    successes = il.Result(printed["results"]).telemetry.query("outcome == 'ok'")["latency_s"]
    assert (printed["format"], check["passed"], check["value"]) == (1, False, None)
    assert check["measured"] == pytest.approx(successes.quantile(0.95))


@pytest.mark.parametrize(
    "first, second, value",
    [
        (2.0, [0.1, 0.1, "lost", "lost", "lost"], None),
        (0.5, [0.1, 0.2, 0.9, "lost", "lost"], 0.9),
        (0.5, [0.1, 0.2, 0.7, 0.8, 0.9], 0.7),
    ],
)
def test_json_has_the_value_of_the_run_that_is_worst_with_its_losses(first, second, value):
    runs = {1: [first] * 5, 2: second}
    found = answer_of({"design": ["a"]}, lambda _, run: runs[run], 2, require="p50 latency < 1s")

    (check,) = found.to_dict()["points"][0]["checks"]

    delivered = [latency for latency in second if latency != "lost"]
    assert (check["value"], check["run"]) == (value, 2)
    assert check["measured"] == max(first, np.median(delivered))


def test_a_mean_is_infinite_only_if_over_5_percent_are_lost():
    found = answer_of(
        {"lost": ["4", "6"]},
        lambda lost, run: ["lost"] * int(lost) + [0.5] * (100 - int(lost)),
        require="mean latency < 1s",
    )

    assert [checks[0].judged for checks in found.checks.values()] == [0.5, math.inf]
    assert found.sentences[2].startswith("The mean latency of delivered messages is 500 ms")
    assert "the overall latency is infinite" in " ".join(str(found).split())


@pytest.mark.parametrize(
    "entries",
    [
        ["loss", "cause of loss", "p95 latency"],
        ["loss", "cause of loss", "mean latency", "max latency", "p95 latency"],
    ],
)
def test_a_table_of_causes_displaces_no_figure(entries):
    found, _ = of_tables({"publishes": published([0.25, 0.25, "lost", "refused"])}, answer=entries)

    assert "p95 latency" in " ".join(str(found).split()) and "250" in str(found)


def test_a_quantity_has_one_column_and_a_flow_one_row():
    found, _ = of_tables(
        {"operations": [*operations("pubcheck", ["ok"]), *operations("datasend", ["ok"], 1, 900)]},
        answer=["bytes", "min latency"],
    )

    assert found.table.head == ["", "mean bytes [B]", "min latency [s]"]
    assert [row[:2] for row in found.table.rows] == [
        ["key verification", "100"],
        ["sending data", "900"],
    ]


def test_the_round_of_devices_is_called_their_transactions():
    found, _ = of_tables(
        {
            "publishes": published([0.1]),
            "blocks": [],
            "transactions": ["devices,1,meter1,Put,write,0,1,1,2,2,2,1,VALID,1,1,1"],
        },
        answer=["devices latency"],
    )

    assert found.sentences == ["The mean latency of the devices' transactions is 2.00 s."]


@pytest.mark.long
def test_an_unfinished_sweep_has_not_passed(capfd):
    assert run(SWEPT + "require: loss = 0\n") == 0
    for path in (
        Path("results/plant/manifest.json"),
        *Path("results/plant").glob("0002*/run1/manifest.json"),
    ):
        path.unlink()
    capfd.readouterr()

    assert cli.main(["report", "results/plant"]) == 0

    printed, result = capfd.readouterr().out, il.Result("results/plant/unfinished")
    found, tables = result.answer, result._tables()
    assert "only 1 of 2 runs" in printed
    assert "pass" not in printed
    assert printed.startswith(str(found))
    assert not all(found.passed.values()) and found.to_dict()["passed"] is None
    verdict = report._opening(found, tables, summary.summarise(tables)).verdict
    assert verdict.is_good is None and "only 1 of 2 runs" in verdict.text


@pytest.mark.long
@pytest.mark.newest
def test_the_gate_and_its_json_agree_with_the_rows_and_rerun_nothing(capfd):
    assert run(SWEPT) == 0
    assert capfd.readouterr().out.startswith("The mean latency rises from ")
    assert il.Result("results/plant").answer.question == (
        "How do the mean latency and throughput depend on delay?"
    )
    runs = {
        path: path.stat().st_mtime_ns for path in Path("results/plant").glob("*/run1/telemetry.csv")
    }

    asked = (
        SWEPT
        + "question: Is it fast?\nanswer: [p95 latency, create throughput]\nrequire: loss = 0\n"
    )
    assert run(asked, "--require", "max latency < 50ms", "--require", "loss < 1%", "--json") == 1

    said, result = strict(capfd.readouterr().out), il.Result("results/plant")
    assert len(runs) == 2 and runs == {path: path.stat().st_mtime_ns for path in runs}
    assert (said["question"], said["passed"]) == ("Is it fast?", False)
    assert said["warnings"] == [
        "A verdict with ? is unreliable; try --precision 5%.",
        "answer: this result has no 'create throughput'",
    ]
    for point, (_, rows) in zip(said["points"], result.telemetry.groupby("point")):
        assert point["figures"][0]["value"] == pytest.approx(np.percentile(rows["latency_s"], 95))
        assert point["checks"][0]["value"] == rows["latency_s"].max()
    assert [point["passed"] for point in said["points"]] == [True, False]
    assert result.answer.to_dict().items() <= said.items()
    assert cli.main(["report", "results/plant"]) == 0
    assert capfd.readouterr().out.startswith(str(result.answer))
    assert run(asked) == 0 and "Every point meets loss = 0" in " ".join(
        capfd.readouterr().out.split()
    )


def test_a_stored_result_in_which_devices_only_register_is_no_failure():
    found = il.run({"keyVerification": {"devices": 2, "rounds": 0}}).answer

    assert found.sentences[0].startswith("The mean latency is ")


def test_what_is_in_flight_at_the_end_is_not_kept_back():
    found = il.run(
        il.Scenario.parse(PLANT).set("timeLimit", "8s").set("network.link.delay", "500ms")
    ).answer

    assert "still in flight" in " ".join(str(found).split())


@pytest.mark.long
def test_json_is_alone_on_standard_output_whatever_plug_ins_print():
    Path("noisy.py").write_text(
        "import os\nprint('loaded')\nos.system('echo child')\n"
        "async def meter(node):\n    print('ran')\n    node.record(level=3)\n"
    )
    Path("plant.yaml").write_text("devices: { duration: 1s, meter: { program: 'noisy:meter' } }")

    done = subprocess.run(
        [sys.executable, "-m", "iotledger", "run", "plant.yaml", "--json"],
        capture_output=True,
        text=True,
        check=True,
        env={**os.environ, "PYTHONPATH": str(Path(il.__file__).parents[1])},
    )

    assert strict(done.stdout)["answer"] == ["The mean meter.level is 3."]
    assert all(word in done.stderr for word in ("loaded", "child", "ran"))


def test_find_and_compare_print_json(capfd):
    for delay in ("1ms", "100ms"):
        il.run(il.Scenario.parse(PLANT).set("network.link.delay", delay), out=delay)
    Path("plant.yaml").write_text(PLANT)

    arguments = ["1ms", "100ms", "--json", "--statistic", "max", "--quantity", "latency"]
    assert cli.main(["compare", *arguments]) == 0
    printed = capfd.readouterr()
    said = strict(printed.out)
    (row,) = said["rows"]
    assert said["verdict"] == "untested"
    assert "difference is in telemetry.latency max" in said["answer"][1]
    assert said["answer"][0] == "Untested."
    assert " ".join(printed.err.split()).startswith(
        f"{said['question']} In B, telemetry.latency max is {row['ratio']:.3g} times as high"
    )
    options = ["--while", "p95 latency < 1us", "--tries", "1", "--json", "--as-written"]
    assert cli.main(["find", "plant.yaml", "link.delay", *options]) == 1
    limit = strict(capfd.readouterr().out)

    assert row["b"] == pytest.approx(il.Result("100ms").telemetry["latency_s"].max())
    assert row["low"] is None
    assert (limit["value"], limit["unit"], [trial["holds"] for trial in limit["trials"]]) == (
        None,
        "s",
        [0],
    )


@pytest.mark.parametrize(
    "line, said",
    [
        (
            "require: p95 latency < fast",
            "plant.yaml:4: require: p95 latency: expected a value such as 250ms, got 'fast'",
        ),
        ("require: p95 latncy < 1s", "did you mean 'latency'?"),
        ("answer: [loss, p95 latency < 1s]", "plant.yaml:4: answer: expected one quantity"),
        ("answer: crsh events", "did you mean 'crash'?"),
        ("sweep: { require: [loss = 0, cpu < 1%] }", "expected a key with a value of its own"),
    ],
)
def test_a_malformed_key_is_refused_before_anything_runs(line, said, capfd):
    assert run(f"{PLANT}{line}\n") == 2

    (error,) = capfd.readouterr().err.splitlines()
    assert said in error and not Path("results").exists()


def test_check_names_all_errors():
    errors = answer.check(
        il.Scenario.parse(PLANT + "answer: [p95 loss, cpu]\nrequire: loss\n", "a.yaml")
    )

    assert [error.partition(": expected")[0] for error in errors] == [
        "a.yaml:4: answer",
        "a.yaml:5: require",
    ]


@pytest.mark.parametrize(
    "clause, meant",
    [
        ("failover.lost < 5", ("failover", "lost")),
        ("latency of register device < 1s", ("register device", "latency")),
        ("forked events = 0", ("forked", "events")),
        ("sensor.lost < 1%", ("sensor", "loss")),
    ],
)
def test_counts_and_labels_with_spaces_can_be_named(clause, meant):
    assert [(parsed.subject, parsed.quantity) for parsed in conditions.parse(clause)] == [meant]


def test_an_including_file_inherits_the_requirement_but_not_the_question():
    Path("base.yaml").write_text(PLANT + "question: Why?\nanswer: loss\nrequire: loss = 0\n")
    Path("own.yaml").write_text("include: base.yaml\n")

    keys = yaml.safe_load(il.Scenario.load("own.yaml").to_yaml())

    assert {"question", "answer", "require"} & set(keys) == {"require"}
    assert Heading.of({"require": "none"}).requirement == ""


@pytest.mark.parametrize("path", SHIPPED, ids=lambda path: path.stem)
def test_every_shipped_scenario_states_a_short_question_and_its_answer(path):
    keys = yaml.safe_load(path.read_text(encoding="utf-8"))

    assert re.fullmatch(r"[^?]{10,99}\?", keys["question"])
    assert [conditions.parse_term(entry) for entry in keys["answer"]]


@pytest.mark.parametrize("path", LEDGERS, ids=lambda path: path.stem)
@pytest.mark.long
def test_a_shipped_ledger_has_the_quantities_that_it_names(path):
    scenario = il.Scenario.load(path)
    scenario = scenario.at_point({key: values[0] for key, values in scenario.axes.items()})
    for key, value in {
        "network.fidelity": "message",
        "crypto.execution": "modelled",
        "workload.maxTxNumber": 10,
        "workload.maxTxDuration": "3s",
    }.items():
        scenario.set(key, value)
    if path.stem == "fabric-raft-failover":
        scenario.set("workload.maxTxNumber", 1000)
        scenario.set("workload.maxTxDuration", "35s")  # until blocks resume
    if path.stem == "fabric-couchdb":
        scenario.set("fabric.stateDatabase", "CouchDB")  # LevelDB refuses rich queries

    check_shipped([il.run(scenario)])


def test_a_flow_that_the_scenario_cannot_have_is_an_error_in_require_and_a_warning_in_answer(
    capsys,
):
    Path("a.yaml").write_text(PLANT + "answer: [p95 commit latency]")
    expected = "p95 commit latency: expected the latency of telemetry, got 'commit'"

    assert cli.main(["check", "a.yaml"]) == 0
    assert f"a.yaml:4: answer: {expected}" in capsys.readouterr().err
    assert cli.main(["run", "a.yaml", "--require", "p95 commit latency < 1s"]) == 2
    assert expected in capsys.readouterr().err and not Path("results").exists()


def test_a_failed_clause_names_the_publishers_that_lose_most():
    result = il.run(
        il.Scenario.parse(
            """
network: { fidelity: message }
traffic: { duration: 20s, publishers: [{ count: 6, interval: 1s }, { count: 1, interval: 1s }] }
faults: [{ type: link-down, node: publisher7, at: 12s }]
answer: [loss, p95 message latency]
require: loss < 10%
"""
        )
    )
    rows, found = result.telemetry, result.answer
    [check] = found.checks[1]

    assert check.value == pytest.approx(
        (rows.loc[rows["publisher"] == "publisher7", "outcome"] != "ok").mean()
    )
    assert check.flow == "traffic.publishers[1]"
    assert check.flow in str(found)
    assert [figure.values[1] for figure in found.figures if figure.subject == check.flow] == [
        check.value
    ]


def test_each_point_of_a_sweep_has_its_own_groups_of_publishers(tmp_path):
    """The last publisher is down, and its number depends on the size of the first group."""
    far = {"name": "far", "interval": "1s"}
    groups = [[{"count": count, "interval": "1s"}, far] for count in (3, 8)]
    scenario = {
        "network": {"fidelity": "message"},
        "traffic": {"duration": "10s", "publishers": groups[0]},
        "faults": [{"type": "link-down", "node": "publisher*.far", "at": "2s"}],
        "require": "loss < 50%",
    }

    found = il.sweep(scenario, {"traffic.publishers": groups}, out=tmp_path / "out").answer

    assert [check.flow for (check,) in found.checks.values()] == ["traffic.publishers[1]"] * 2


def test_no_node_is_given_the_utilization_of_many_that_take_turns():
    found = il.run(
        il.Scenario.parse(
            """
network: { fidelity: message, link: { rate: 10kbps } }
results: { interval: 1s }
traffic: { duration: 60s, publishers: { count: 20, interval: 20s, payload: 500B } }
"""
        )
    ).answer

    # Each link carries about 570 B every 20 s, which is 2.3 % of its rate.
    share = re.search(r"the link from publisher\d+\D+([\d.]+)", found.bottleneck)
    assert share and float(share[1]) < 3.5


def test_failures_say_that_they_count_once_for_each_subscriber():
    result = il.run(
        il.Scenario.parse(
            """
network: { fidelity: message }
traffic: { duration: 10s, publishers: { count: 2, interval: 1s }, subscribers: { count: 3 } }
faults: [{ type: crash, node: broker, at: 5s }]
"""
        )
    )

    assert "once for each of its subscribers (up to 3)" in " ".join(result.answer.warnings)
