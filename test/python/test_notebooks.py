# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Python as a notebook uses it: values, warnings, errors, plots, and how results show."""

import datetime
import pickle
import re
import shlex
import traceback
import warnings
from xml.etree import ElementTree

import numpy as np
import pandas as pd
import pytest
import yaml

import iotledger as il
from in_process import call
from iotledger._base.key_values import Amount
from iotledger._base.points import expand
from iotledger._find.limit_key import Key
from iotledger._runs import speedups
from test_doc import ROOT
from test_sweep_keys import LEDGER

BASE = {
    "network": {"fidelity": "message"},
    "keyVerification": {"payload": "1KB", "registration": "provisioned", "rounds": 5},
}
TRAFFIC = {
    "network": {"fidelity": "message"},
    "traffic": {"duration": "20s", "publishers": {"count": 2, "interval": "1s"}},
}
DELAY, DEVICES = "network.link.delay", "keyVerification.devices"
QUESTION = "Is <script>x</script> & $SYS fast?"


def shown(value):
    """The text and the table rows of what Jupyter shows."""
    tree = ElementTree.fromstring(value._repr_html_())
    return " ".join(tree.itertext()), [[cell.text or "" for cell in row] for row in tree.iter("tr")]


@pytest.mark.parametrize(
    "key, values, texts",
    [
        (DEVICES, range(3, 5), ["3", "4"]),
        (DEVICES, np.arange(3, 5), ["3", "4"]),
        (DEVICES, np.linspace(10, 20, 2), ["10", "20"]),
        (DELAY, [datetime.timedelta(milliseconds=5), datetime.timedelta()], ["5ms", "0s"]),
        (DELAY, np.array([5, 1000], "timedelta64[ms]"), ["5ms", "1s"]),
        (DELAY, pd.to_timedelta([7, 2 * 10**9], unit="ns"), ["7ns", "2s"]),
    ],
)
def test_an_axis_takes_the_values_of_python(key, values, texts):
    core = il.Scenario.of(BASE).set(f"sweep.{key}", values).core

    assert [core.at_point(point.values).get(key) for point in expand(core)] == texts


def test_a_plug_in_still_gets_a_timedelta():
    period = datetime.timedelta(seconds=2)

    scenario = il.Scenario.of({"devices": {"a": {"program": "a:b", "parameters": {"p": period}}}})

    assert list(scenario.objects.values()) == [period]


@pytest.mark.parametrize(
    "key, number, text",
    [(DELAY, 0.05, "50ms"), ("network.link.rate", 2e6, "2Mbps"), (DEVICES, 137.4, 137)],
)
def test_a_number_of_a_search_knows_its_unit(key, number, text):
    scenario = il.Scenario.of(BASE)

    value = pickle.loads(pickle.dumps(Key.of(scenario, key).amount(number)))

    assert value == number and scenario.set(key, value).get(key) == text


@pytest.mark.parametrize(
    "function", [il.run, il.sweep, il.Simulation, il.Scenario.of, il.explore, il.sensitivity]
)
def test_a_mistake_has_a_short_traceback(function):
    with pytest.raises(il.ScenarioError, match="did you mean 'devices'") as refusal:
        function({"keyVerification": {"devcies": 3}})

    assert {frame.filename for frame in traceback.extract_tb(refusal.tb)} == {__file__}


@pytest.mark.parametrize("function", [il.run, pytest.param(il.sweep, marks=pytest.mark.long)])
def test_python_issues_the_warnings_of_the_command_once(function, tmp_path, quick):
    (tmp_path / "mosquitto.conf").write_text(
        "listener 1883\nallow_anonymous true\nset_tcp_nodelay true\nmax_queued_messages 10,240\n"
    )
    (tmp_path / "a.yaml").write_text(
        "network: { fidelity: message }\nmqtt: { config: mosquitto.conf, qos: 1 }\n"
        "traffic: { duration: 2s, publishers: { interval: 100ms, payload: 20000B } }\n"
        "sweep: { repetitions: 2 }\n"
    )
    said = call("check", tmp_path / "a.yaml", cwd=tmp_path)[1]

    with warnings.catch_warnings(record=True) as issued:
        warnings.simplefilter("ignore")
        warnings.simplefilter("always", il.ScenarioWarning)
        function(tmp_path / "a.yaml")

    assert "max_queued_messages" in said
    assert [f"warning: {warning.message}" for warning in issued] == said.splitlines()
    assert {warning.filename for warning in issued} == {__file__}


@pytest.mark.long
def test_a_slow_run_names_settings_that_make_it_fast(tmp_path):
    text = LEDGER.replace("message", "packet").replace("txDuration: 2", "txDuration: 600")
    (tmp_path / "a.yaml").write_text(text + "sweep: { write.tps: [100, 500], repetitions: 5 }")

    before = call("check", "a.yaml", "--jobs=1", cwd=tmp_path)[0]
    settings = shlex.split(" ".join(re.findall(r"--set [^ ;\n]+", before)))
    after = call("check", "a.yaml", "--jobs=1", *settings, cwd=tmp_path)[0]

    assert re.search(r"about \d+ h on", before) and re.search(r"about \d+ s on", after)
    assert "tps: 100, 500" in after and "--set" not in after


@pytest.mark.filterwarnings("error::iotledger.ScenarioWarning")
@pytest.mark.parametrize("function", [il.run, pytest.param(il.sweep, marks=pytest.mark.long)])
def test_python_warns_before_a_slow_run(function, monkeypatch):
    monkeypatch.setattr(speedups, "SLOW_SECONDS", 0.1)

    with pytest.raises(il.ScenarioWarning, match="network.fidelity=message"):
        function({"keyVerification": {"devices": 100}})


@pytest.fixture(scope="module")
def study():
    axes = {DEVICES: [3, 30], DELAY: ["1ms", "20ms"]}
    return il.sweep({**BASE, "question": QUESTION}, axes, repetitions=2, jobs=1)


@pytest.mark.long
def test_a_result_shows_its_answer(study):
    answer = study.answer

    text, rows = shown(study)

    assert shown(answer) == (text, rows) and shown(answer.table)[1] == rows
    assert all(sentence in text for sentence in [QUESTION, *answer.sentences])
    assert rows == [list(row) for row in [answer.table.head, *answer.table.rows]]


@pytest.mark.long
@pytest.mark.parametrize("words, share", [("p95 latency", 0.95), ("median latency", 0.5)])
def test_a_plot_takes_the_words_of_conditions(study, words, share):
    rows = study.operations.query("operation == 'pubcheck'")
    expected = rows.groupby("point")["latency_s"].quantile(share)

    axes = study.plot(words, x="devices").axes[0]

    drawn = [value for line in axes.lines for value in line.get_ydata()]
    assert sorted(drawn) == pytest.approx(sorted(expected * 1e3), rel=0.01)
    assert "latency [ms]" in axes.get_ylabel()
    with pytest.raises(ValueError, match="quantity: expected one of"):
        study.plot("p95 latnecy")


@pytest.mark.long
def test_a_result_writes_its_report(study, tmp_path):
    single = il.run(TRAFFIC)

    assert study.write_report(tmp_path).read_bytes() == (study.folder / "report.html").read_bytes()
    assert "publisher" in single.write_report(tmp_path / "a" / "b.html").read_text()
    assert len(single.plot(["p99 latency", "latency", "broker cpu"]).axes) == 2


@pytest.mark.long
def test_comparisons_show_their_tables(tmp_path):
    near, far = (il.run(il.Scenario.parse(LEDGER).set(DELAY, delay)) for delay in ("1ms", "9ms"))

    two, measured = il.compare(near, far), il.compare(near, far.folder / "caliper.csv")

    assert [DELAY, "1ms", "9ms"] in shown(two)[1]
    for comparison in (two, measured):
        text, rows = shown(comparison)
        assert comparison.answer().question in text and rows[-1][0].startswith("write")


@pytest.mark.long
def test_a_limit_shows_its_tries_and_its_values_can_be_swept():
    scenario = {**TRAFFIC, "require": "mean latency < 50ms"}

    limit = il.find(TRAFFIC, DELAY, scenario["require"], start="20ms", tries=4, jobs=1)
    around = il.sweep(scenario, {limit.key: [limit.value, limit.beyond]}, jobs=1)

    assert around.answer.passed == {1: True, 2: False}
    text, rows = shown(limit)
    assert limit.text.splitlines()[0] in text
    assert [row[1] for row in rows[1:]] == list(limit.tries[DELAY])


@pytest.mark.long
def test_an_exploration_shows_its_findings():
    found = il.explore({**TRAFFIC, "require": "loss = 0"}, 5, jobs=1)

    text, rows = shown(found)

    assert rows[1][1] == found.failures[0].tell_faults() and "tried:" in text


@pytest.mark.long
def test_the_shipped_notebook_shows_answers_and_plots(tmp_path, monkeypatch):
    import nbformat
    from nbclient.client import execute

    monkeypatch.setenv("PYTHONPATH", str(ROOT / "analysis"))
    source = nbformat.read(ROOT / "examples" / "studies.ipynb", as_version=4)

    cells = execute(source, cwd=str(tmp_path)).cells

    outputs = [output for cell in cells for output in cell.get("outputs", [])]
    assert [output.text for output in outputs if output.get("name") == "stderr"] == []
    values = [output.data for output in outputs if "data" in output]
    assert sum("image/png" in value for value in values) == 2
    tables = [value for value in values if "<table" in value.get("text/html", "")]
    assert len(tables) == 3 and tables[0]["text/plain"].startswith("How does key verification")
    assert "write.tps" in tables[1]["text/html"]
    assert (tmp_path / "batching.html").is_file()


def test_a_value_with_a_unit_is_stored_as_a_plain_number():
    value = Amount.of(0.05, "50ms")

    assert yaml.safe_dump([value]) == yaml.dump([value]) == "- 0.05\n"
