# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""From a result to a paper: figures at one column's width, the methods, and single figures."""

import itertools
import shutil
import subprocess

import pytest
import yaml

import iotledger as il
from in_process import call
from iotledger._wording import methods
from iotledger.reproduce import fabric_rules, fabric_runs, mqtt
from test_doc import ROOT

BASE = {
    "network": {"fidelity": "message"},
    "crypto": {"execution": "modelled"},
    "keyVerification": {"rounds": 1, "payload": "1KB", "registration": "provisioned"},
}


@pytest.fixture(scope="module")
def load_study(tmp_path_factory):
    scenario = il.Scenario.of(
        {**BASE, "seed": 7, "hosts": {"device": {"profile": "raspberry-pi-4"}}}
    )
    scenario.set("keyVerification.rounds", 20).set("keyVerification.duration", "2s")
    scenario.set("mqtt.noDelay", True)  # keeps the waits below a second
    axes = {"keyVerification.rate": [10, 100, 200], "keyVerification.devices": [3, 6]}
    scenario.set("sweep.repetitions", 2)
    return il.sweep(scenario, axes, out=tmp_path_factory.mktemp("load") / "study", jobs=1)


def tick_boxes(figure):
    figure.draw_without_rendering()
    axes = figure.axes[-1]
    low, high = axes.get_xlim()
    return {
        label.get_text(): label.get_window_extent()
        for place, label in zip(axes.get_xticks(), axes.get_xticklabels())
        if low <= place <= high
    }


@pytest.mark.parametrize(
    ("key", "values", "last"),
    [
        ("keyVerification.devices", [3, 10, 30, 100, 300, 1000, 2000], "2k"),
        ("keyVerification.payload", ["100B", "1KB", "10KB", "100KB", "1MB"], "1MB"),
        ("seed", [123456781 + step for step in range(8)], "123456788"),
    ],
)
def test_no_ticks_overlap_at_the_width_of_a_column(key, values, last):
    figure = il.sweep(BASE, {key: values}, jobs=1).plot("pubcheck.latency")

    boxes = tick_boxes(figure)

    assert figure.get_figwidth() == pytest.approx(3.4)
    assert list(boxes)[0] == str(values[0]) and list(boxes)[-1] == last
    assert all(left.x1 < right.x0 for left, right in itertools.pairwise(boxes.values()))
    assert figure.axes[0].get_title() == "key verification"


def test_a_figure_has_the_reports_words_units_and_lines_that_differ_in_grey(load_study):
    figure = load_study.plot(["pubcheck.throughput", "pubcheck.queue", "broker.cpu"])

    labels = [(axes.get_title(), axes.get_ylabel().replace("\n", " ")) for axes in figure.axes]
    assert labels == [
        ("key verification", "throughput [1/s]"),
        ("key verification: wait in the sender's queue", "mean time [ms]"),
        ("broker", "mean CPU utilization [%]"),
    ]
    assert figure.axes[-1].get_xlabel() == "rate [1/s]"
    assert figure.legends[0].get_title().get_text() == "number of devices"
    first, second = figure.axes[0].get_lines()[:2]
    assert first.get_linestyle() != second.get_linestyle()
    assert first.get_marker() != second.get_marker()


def test_the_methods_say_how_the_result_was_made(load_study):
    text = load_study.methods

    versions = load_study.manifest["versions"]
    for words in (
        f"iot-ledger {il.__version__}",
        f"ns-{versions['ns3']}",
        "at message level",
        "Each of the 6 configurations was run 2 times, with seed 7 and the run numbers 1 to 2",
        "Student's t",
        "host profile raspberry-pi-4",
    ):
        assert words in text
    assert call("report", str(load_study.folder), "--methods", cwd=ROOT) == (f"{text}\n", "", 0)


def test_the_citation_is_that_of_the_citation_file(load_study):
    cited = yaml.safe_load((ROOT / "CITATION.cff").read_text(encoding="utf-8"))

    authors = ", ".join(author["name"] for author in cited["authors"])
    assert load_study.methods.endswith(f"{authors}. {cited['title']}, version {cited['version']}.")


@pytest.mark.skipif(not (ROOT / ".git").exists() or not shutil.which("git"), reason="no repository")
def test_the_manifest_and_the_methods_have_the_commit(load_study):
    head = subprocess.check_output(["git", "-C", ROOT, "rev-parse", "HEAD"], text=True).strip()

    for result in (load_study, il.run(BASE)):
        assert result.manifest["commit"].removesuffix("-dirty") == head
        assert f"(commit {head[:methods.COMMIT_DIGITS]}" in result.methods


def test_a_single_run_claims_no_interval():
    text = il.run(BASE).methods

    assert "was run once" in text and "no confidence interval" in text and "Student" not in text


def test_the_methods_of_a_missing_result_are_a_line_of_error(tmp_path):
    printed, said, code = call("report", ".", "--methods", cwd=tmp_path)

    assert (printed, code) == ("", 2)
    assert said == ".: expected a finished result, found no manifest.json\n"


@pytest.mark.parametrize("figure", range(9, 21))
def test_a_figure_runs_only_its_own_axis_with_all_published_points(figure):
    needed = set()
    for condition in fabric_rules.read_published(figure)["condition"]:
        values = fabric_rules.CONDITIONS[condition]
        lists = [value if isinstance(value, list) else [value] for value in values.values()]
        needed |= set(itertools.product(*lists))

    points = fabric_runs.make_points(figure)

    made = {tuple(map(fabric_runs.to_number, point.values.values())) for point in points}
    not_published = {(0.25, 2, 10), (0.5, 2, 10)} if figure == 10 else set()  # but in its curves
    assert made == needed | not_published


@pytest.mark.parametrize("arguments", [("fabric", "--figure", "8"), ("mqtt", "--figure", "9")])
def test_another_figure_is_refused(arguments, tmp_path):
    _, said, code = call("reproduce", *arguments, cwd=tmp_path)

    assert code == 2 and "--figure" in said


def test_a_published_value_that_the_fit_leaves_out_is_not_called_fitted():
    rows = mqtt.compare(mqtt.read_published(), il.sweep(BASE, {mqtt.DEVICES: [3]}).operations)

    roles = [row.role for row in rows if row.item == "L_TopicSubscribe"]
    assert roles == ["not fitted", "predicted", "not fitted"]
    assert sum(row.role == "fitted" for row in rows) == 10
