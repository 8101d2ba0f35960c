# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Values as people type them: units in lists, texts in --sweep, and a budget by itself."""

import csv

import pytest

import iotledger as il
from in_process import call
from iotledger._base.places import SCENARIOS
from iotledger._base.points import Point, cells, expand, short_labels
from iotledger._commands.arguments import to_axis
from iotledger._sensitivity.study import Study

SENSORS = """\
network: { fidelity: message }
traffic: { duration: 2s, publishers: { count: 2, interval: 1s } }
"""
VERIFIERS = """\
keyVerification: { devices: 40 }
faults: [{ type: compromise, devices: 1 }]
"""
TOPIC = "traffic.publishers.topic"


@pytest.fixture
def folder(tmp_path):
    (tmp_path / "s.yaml").write_text(SENSORS)
    return tmp_path


def with_axis(option, text=SENSORS):
    """Return the scenario with the axis of one --sweep."""
    key, values = to_axis(option)
    scenario = il.Scenario.parse(text)
    scenario.core.set_all([il._core.Override(f"sweep.{key}", values, "--sweep")])
    return scenario


def refuse_axis(option, text=SENSORS):
    with pytest.raises(il.ScenarioError) as refusal:
        with_axis(option, text)
    (error,) = refusal.value.diagnostics
    return error


@pytest.mark.parametrize(
    "option, correction",
    [
        ("payload=10,50,100KB", "10KB,50KB,100KB"),
        ("link.loss=0,1,5%", "0,1%,5%"),
        ("link.loss=0.07,1 %", "0.07%,1%"),
        ("payload=10KB,50,100", "10KB,50KB,100KB"),
        ("payload=9,10,20KB,8,9MB", "9KB,10KB,20KB,8MB,9MB"),
        ("payload=1MB,50,10KB", "1MB,50KB,10KB"),
        ("payload=512,1KB", "512KB,1KB"),
        ("payload=10,50,100B", "10B,50B,100B"),
    ],
)
def test_a_bare_number_among_units_is_refused_with_a_correction(option, correction):
    assert refuse_axis(option).hint == f"give each value its unit, as in {correction}"
    assert with_axis(f"{option.partition('=')[0]}={correction}").warnings == []


@pytest.mark.parametrize(
    "option, hint",
    [
        ("payload=16,384B", "write 16384B, or give each value its unit"),
        ("payload=1KB,16,384B", "write 16384B, or give each value its unit"),
        ("payload=512B,1,024B", "write 1024B"),
        ("payload=1,024", "write 1024 or 1.024"),
    ],
)
def test_a_comma_that_may_separate_thousands_is_refused(option, hint):
    assert refuse_axis(option).hint == hint


@pytest.mark.parametrize(
    "option",
    [
        "link.loss=0,1%,5%",
        "link.loss=0.0,1%",
        "link.loss=0.01,0.05",
        "link.delay=0,5ms",
        "payload=10,50,100",
        "payload=16B,384B",
    ],
)
def test_a_list_with_one_reading_is_taken(option):
    assert with_axis(option).warnings == []


@pytest.mark.parametrize("option", ["payload=256,512,1KB", "payload=10,1000,1MB"])
def test_a_correction_that_would_break_the_order_is_not_offered(option):
    assert refuse_axis(option).hint == "give each value its unit"


def test_a_key_that_takes_a_count_or_a_percentage_gets_the_correction():
    assert refuse_axis("faults[0].devices=10,20,30%", VERIFIERS).hint.endswith("10%,20%,30%")


def test_the_correction_shows_no_password():
    users = SENSORS + "mqtt: { users: [{ name: ann, password: x }] }"

    scenario = with_axis("mqtt.users[0].password=1234,56KB", users)

    assert "1234" not in " ".join(scenario.warnings)


@pytest.mark.long
def test_no_shipped_scenario_has_a_doubtful_sweep():
    paths = [path for path in SCENARIOS.glob("*.yaml") if "\nsweep:" in path.read_text()]
    codes = {found.code for path in paths for found in il.Scenario.load(path).diagnostics}

    assert paths and il.Code.MISSING_UNIT not in codes


def test_check_refuses_the_option_and_the_line_in_a_file(folder):
    (folder / "s.yaml").write_text(SENSORS + "sweep:\n  link.loss: [0, 1, 5%]\n")

    _, said, code = call("check", "s.yaml", "--sweep", "payload=8,9,10KB", cwd=folder)

    assert code == 2
    assert "s.yaml:4: sweep.network.link.loss: 1 has no unit" in said
    assert "--sweep: sweep.traffic.publishers.payload: 8 has no unit" in said


def test_python_refuses_such_a_list():
    with pytest.raises(il.ScenarioError, match="as in 10KB,50KB,100KB"):
        il.sweep(il.Scenario.parse(SENSORS), {"payload": [10, 50, "100KB"]})


@pytest.mark.parametrize(
    "key, values, correction",
    [("payload", ["10", "20KB"], "10KB,20KB"), ("link.loss", ["0.5", "5%"], "0.5%,5%")],
)
def test_the_range_of_a_sensitivity_study_gets_the_correction(key, values, correction):
    with pytest.raises(ValueError, match=f"vary: .*as in {correction}"):
        Study(il.Scenario.parse(SENSORS), [], {key: values})


@pytest.mark.parametrize(
    "values",
    [
        ["a/{node}", "b/{node}"],
        ["a/{node}"],
        ["a/{node}/x", "plain", "'{node}/b'"],
        ["a[1]", "b[2]"],
        ["a?b", "it's/{node}", "it's"],
        ['"a,b"', "'c'',d'", r'"e\",f"', "g/{node}"],
        ["a[", "b/{node}"],
    ],
)
def test_an_axis_takes_each_value_that_set_takes(values):
    expected = []
    for value in values:
        scenario = il.Scenario.parse(SENSORS)
        scenario.core.set_all([il._core.Override.parse(f"publishers.topic={value}")])
        expected.append(expand(scenario.core)[0].yaml)

    for written in (",".join(values), ", ".join(values) + ","):
        scenario = with_axis(f"publishers.topic={written}")
        assert [point.yaml for point in expand(scenario.core)] == expected


@pytest.mark.parametrize(
    "option, values",
    [
        ("publishers.topic=[a/{node}, b/{node}]", ["a/{node}", "b/{node}"]),
        ("publishers.topic=[a,b]", ["a", "b"]),
        ("publishers.topic='a/{node}','b,c'", ["a/{node}", "b,c"]),
        ("traffic.subscribers.topics=[a,b],[c]", [["a", "b"], ["c"]]),
        ("publishers.topic=a[1,2],b/{node}", ["a[1,2]", "b/{node}"]),
        ("network.link={delay: 2ms, loss: 1%},wifi", [{"delay": "2ms", "loss": "1%"}, "wifi"]),
    ],
)
def test_brackets_braces_and_quotes_group_the_values_of_an_axis(option, values):
    scenario = with_axis(option, SENSORS.replace("1s }", "1s }, subscribers: { count: 1 }"))

    assert list(scenario.axes.values()) == [values]


@pytest.mark.parametrize(
    "option", ["link.loss=0,05", "publishers.topic='a,b/{node}", "publishers.topic=a/{node},[b"]
)
def test_a_list_that_cannot_be_read_is_refused_in_one_line(option, folder):
    _, said, code = call("run", "s.yaml", "--sweep", option, cwd=folder)

    assert code == 2 and said.count("\n") == 1 and "--sweep: " in said


def test_a_percentage_has_no_quotes_and_its_fraction_beside_it(quick, tmp_path):
    il.sweep(with_axis("link.loss=0,1%,5%"), jobs=1, out=tmp_path)

    with open(tmp_path / "telemetry.csv", newline="") as file:
        head, *rows = [tuple(row[1:3]) for row in csv.reader(file)]
    assert head == ("network.link.loss", "network.link.loss_fraction")
    assert sorted(set(rows)) == [("0", "0"), ("1%", "0.01"), ("5%", "0.05")]
    # Release 1.1.0 has stored this point so. Its sweeps resume only while that stays.
    last = il.Result(tmp_path).manifest["points"][-1]
    assert (last["folder"], last["values"]) == ("0003-loss=_5_", {"network.link.loss": '"5%"'})


@pytest.mark.parametrize(
    "written, shown",
    [
        ('"a/{node}"', "a/{node}"),
        ('"meter:run"', "meter:run"),
        ('"-3"', "-3"),
        ('"off"', "off"),
        ('"[a]"', "[a]"),
        ('"a: b"', "a: b"),
        *((text, text) for text in ('"null"', '" a"', '""', '"\'a"')),
        (r'"a\x1b"', r'"a\x1b"'),
    ],
)
def test_a_text_keeps_only_the_quotes_that_it_needs(written, shown):
    assert cells([Point(1, {TOPIC: written}, "", "")]) == {1: {TOPIC: shown}}
    assert short_labels([written]) == {written: shown}


@pytest.mark.parametrize("text", ["=1+1", "+/a"])
def test_a_formula_keeps_its_quotes_only_in_a_csv_file(text):
    written = f'"{text}"'

    assert cells([Point(1, {TOPIC: written}, "", "")]) == {1: {TOPIC: written}}
    assert short_labels([written]) == {written: text}


def test_a_bare_zero_has_its_number_beside_it():
    points = expand(with_axis("link.delay=0,5ms").core)

    assert [row["network.link.delay_s"] for row in cells(points).values()] == ["0", "0.005"]


@pytest.mark.long
def test_no_output_has_a_percentage_in_quotes(folder):
    printed, _, code = call(
        "run", "s.yaml", "--sweep=link.loss=0,1%,5%", "--out=a", "--all", cwd=folder
    )
    assert code == 0
    compared, _, code = call("compare", "a", "a", "--out=c", cwd=folder)
    assert code == 0

    tables = [(folder / name).read_text() for name in ("a/summary.csv", "c/comparison.csv")]
    for text in (printed, compared, *tables):
        assert "5%" in text and '"5%"' not in text


@pytest.mark.parametrize(
    "options, is_warned",
    [
        (["--set=budget=10min"], True),
        (["--set=budget=60s", "--sweep=mqtt.qos=0,1"], True),
        (["--set=budget=10min", "--set=precision=0"], True),
        (["--set=budget=10min", "--set=precision=5%"], False),
        ([], False),
    ],
)
def test_check_warns_of_a_budget_without_precision(options, is_warned, folder):
    _, said, code = call("check", "s.yaml", *options, cwd=folder)

    assert code == 0 and said.count("budget: no effect without precision") == is_warned


@pytest.mark.long
@pytest.mark.parametrize(
    "command",
    [["run", "s.yaml"], ["find", "s.yaml", "publishers.count", "--while=loss < 1%", "--tries=1"]],
)
def test_the_option_budget_names_the_option_that_it_needs(command, folder):
    _, said, code = call(*command, "--budget", "10min", cwd=folder)

    assert code == 0
    assert "warning: --budget: budget: no effect without precision; add --precision" in said


def test_python_warns_of_a_budget_only_without_precision():
    scenario = il.Scenario.parse(SENSORS + "budget: 10min")

    with pytest.warns(il.ScenarioWarning, match="text:3: budget: no effect without precision"):
        il.run(scenario)
    assert scenario.set("precision", "5%").warnings == []
