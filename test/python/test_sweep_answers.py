# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

"""What a sweep prints and plots. `pytest --rewrite` updates the texts in the folder `expected`."""

import numpy as np
import pytest

import iotledger as il
from fake_results import published, write_sweep
from iotledger._evaluation import conditions, summary
from iotledger._evaluation.answer_figures import Reader
from iotledger._figures import figures
from iotledger._wording import answer, answer_maps, answer_panels, answer_sentences, terminal
from iotledger.reproduce import known_answers
from test_own_code import python

long = pytest.mark.long
DEVICES, DELAY = "keyVerification.devices", "network.link.delay"
SIZE, TIMEOUT = "fabric.BatchSize.MaxMessageCount", "fabric.BatchTimeout"
GROWING = np.linspace(1, 40, 80).tolist()
FAST = {"require": "mean latency < 500ms"}
LOWEST = {"best": "lowest mean latency"}
BITS = "crypto.rsaBits"


def runs(*means):
    return [[mean] * 20 for mean in means]


BATCHES = (
    {SIZE: ["1", "10", "50"], TIMEOUT: ["50ms", "2s"]},
    [
        [GROWING] * 3,
        [GROWING] * 3,
        runs(0.25, 0.26, 0.27),
        runs(0.28, 0.25, 0.27),
        runs(0.37, 0.38, 0.39),
        runs(0.66, 0.67, 0.68),
    ],
    {**FAST, **LOWEST},
)
SIZES = (
    {"design": ["a", "b"], DEVICES: ["3", "30", "300"]},
    [runs(0.1), runs(0.4), runs(0.9), runs(0.2), runs(0.3), runs(0.8)],
)
BOTH_FAIL = ({"design": ["a", "b"]}, [[[0.251, "lost"] * 100], [([0.257] * 19 + ["lost"]) * 10]])
# Each has its axes, the latencies of each run of each point, and further keys.
SWEEPS = {
    "best-design": BATCHES,
    "best-for-each-size": (*SIZES, {**FAST, "best": "lowest mean latency among design"}),
    "best-of-two-keys": (*SIZES, LOWEST),
    "no-choice": (*SIZES, {}),
    "choice-matters-when-small": (
        {"design": ["a", "b"], DEVICES: ["3", "30"]},
        [runs(0.1), runs(0.4), runs(0.3), runs(0.4)],
        {"best": "lowest mean latency among design"},
    ),
    "how-far-each-passes": (
        {"board": ["slow", "fast", "none"], BITS: ["1024", "2048", "3072", "4096"]},
        [runs(cost * size) for cost in (0.2, 0.15, 1) for size in (1, 2, 3, 4)],
        FAST,
    ),
    "both-fail": (*BOTH_FAIL, {}),
    "fewer-failures-win": (*BOTH_FAIL, LOWEST),
    "all-overloaded": ({DEVICES: ["1", "2"]}, [[GROWING], [[2 * at for at in GROWING]]], LOWEST),
    "two-best": ({"design": ["a", "b", "c"]}, [runs(0.2), runs(0.1), runs(0.1)], LOWEST),
    "rising": ({DEVICES: ["10", "2", "30"]}, [runs(1), runs(0.4), runs(4)], FAST),
    "falling": ({DEVICES: ["1", "2", "3"]}, [runs(3), runs(2), runs(2)], {}),
    "valley": ({DEVICES: ["1", "2", "3"]}, [runs(2), runs(1), runs(3)], {}),
    "overload": ({DEVICES: ["1", "2", "3", "4"]}, [runs(0.1), runs(0.2), [GROWING], [GROWING]], {}),
    "constant": ({"design": ["a", "b"]}, [runs(2), runs(2.001)], {}),
    "no-difference": ({"design": ["a", "b"]}, [runs(4, 5, 6), runs(6.5, 4.5, 5.5)], LOWEST),
    "too-few-values": (
        {"design": ["a", "b"]},
        [runs(0.07), runs(0.4)],
        {"answer": ["p99 latency"], "best": "lowest p99 latency"},
    ),
    "too-few-values-at-each-size": (
        {"design": ["a", "b", "c"], DEVICES: ["3", "30"]},
        [runs(0.6), runs(0.35), runs(0.5), runs(0.45), runs(0.55), runs(0.7)],
        {"answer": ["p99 latency"], "best": "lowest p99 latency among design"},
    ),
    "tie-with-other-values": (
        {"design": ["a", "b", "c"], DEVICES: ["3", "30"]},
        [
            runs(0.19, 0.2, 0.21),
            runs(0.3, 0.38, 0.46),
            runs(0.8, 0.8, 0.8),
            runs(0.37, 0.33, 0.29),
            runs(0.9, 0.9, 0.9),
            runs(0.9, 0.9, 0.9),
        ],
        {"best": "lowest mean latency among design"},
    ),
    "wide-but-different": ({"design": ["a", "b"]}, [runs(1, 4, 7), runs(13, 47, 85)], LOWEST),
    "fast-but-lossy": ({"design": ["a", "b"]}, [[[0.1, "lost"] * 10], runs(0.3)], LOWEST),
    "fastest-fails": (
        {"design": ["a", "b"]},
        [[[0.1, "lost"] * 10], runs(0.3)],
        {**FAST, **LOWEST},
    ),
    "one-run-fails": ({"design": ["a", "b"]}, [runs(0.1, 0.1), runs(0.1, 0.5001)], FAST),
    "one-point-lost": ({DEVICES: ["1", "2"]}, [runs(2), runs("lost")], {}),
    "all-lost": ({"design": ["a", "b"]}, [runs("lost"), runs("lost")], FAST),
    "other-quantity-required": (
        {DELAY: ["1ms", "2ms"]},
        [runs(0.1), [[0.1, 0.3] * 10]],
        {"require": "max latency < 200ms"},
    ),
    "many-points": (
        {DEVICES: list(map(str, range(1, 25)))},
        [runs(devices / 100) for devices in range(1, 25)],
        {},
    ),
    "two-figures": (
        {DEVICES: list("123456"), DELAY: ["1ms", "2ms", "3ms"]},
        [runs(point / 100) for point in range(1, 19)],
        {"answer": ["latency", "throughput"]},
    ),
}


def answer_of(folder, axes, latencies, keys):
    waiting = iter(run for point in latencies for run in point)
    _, tables = write_sweep(
        folder, axes, len(latencies[0]), lambda *_: {"publishes": published(next(waiting))}
    )
    return answer.of(tables, None, {"answer": ["latency"], **keys}), tables


def first_plot(found, tables):
    panels = answer_panels.draw(found, tables, tables.labelled(summary.summarise(tables)))
    return panels[0].plots[""]


@pytest.mark.parametrize("name", SWEEPS)
def test_the_text_of_a_sweep(tmp_path, expect, name):
    found, _ = answer_of(tmp_path, *SWEEPS[name])

    expect(f"sweep-{name}", found)
    assert len(found.sentences) <= 3 and len(str(found).splitlines()) <= 22
    assert bool(found.chosen) == ("*" in str(found)) and (found.choice or not found.chosen)


@long
def test_the_stopping_rule_and_what_it_imports_do_not_word():
    program = (
        "import sys, iotledger._runs.stages; "
        "print([name for name in sys.modules if name.startswith('iotledger._wording')])"
    )

    assert python("-c", program, cwd=".").communicate() == ("[]\n", "")


def test_without_a_request_no_point_is_the_best(tmp_path):
    found, _ = answer_of(tmp_path, *SWEEPS["no-choice"])

    fields = found.to_dict()
    assert not any("*" in marks for marks in found.marks.values())
    assert not found.chosen and fields["choice"] is fields["points"][0]["chosen"] is None


def test_the_chosen_point_has_the_mark(tmp_path):
    found, _ = answer_of(tmp_path, *SIZES, {"best": "highest mean latency"})

    points = found.to_dict()["points"]
    assert [point for point, marks in found.marks.items() if "*" in marks] == found.chosen == [3]
    assert [point["point"] for point in points if point["chosen"]] == [3]
    assert [point["point"] for point in points if "*" in point["marks"]] == [3]


@pytest.mark.parametrize(
    "keys, chosen",
    [
        (LOWEST, [2]),
        ({**LOWEST, "require": "loss < 60%"}, [1]),
        ({"best": "lowest loss"}, [2]),
        ({"best": "lowest mean latency among another"}, []),
    ],
)
def test_a_design_wins_with_more_failures_only_if_the_condition_allows_them(tmp_path, keys, chosen):
    assert answer_of(tmp_path, *BOTH_FAIL, keys)[0].chosen == chosen


@long
def test_the_worst_flow_of_each_point_decides(quick):
    def load(label, tps):
        control = {"type": "fixed-rate", "opts": {"tps": tps}}
        return {"label": label, "operation": "CreateAsset", "txNumber": 20, "rateControl": control}

    asked = {**LOWEST, "network.fidelity": "message", "fabric": {}, SIZE: 10}
    asked["workload.rounds"] = [load("a", 1), load("b", 6)]

    result = il.sweep(asked, {"a.tps": [1, 100], "b.tps": [6, 100]})

    means = result.transactions.groupby(["point", "round"])["latency_s"].mean()
    worst = means.groupby("point").max()
    assert result.answer.main.values == pytest.approx(worst.to_dict())
    assert result.answer.chosen == [worst.idxmin()] == [4]
    assert "mean latency of the worst flow [" in result.answer.table.head[2]


@pytest.mark.parametrize(
    "text, error",
    [
        ("lowest latency among qos", ""),
        ("lowest latency among maxQueuedMessages", ""),  # as after --set
        ("lowest latency among qso", "expected a swept key (mqtt.qos), got 'qso'"),
        ("lowest latncy", "did you mean 'latency'?"),
        ("fastest", "expected 'lowest' or 'highest' and a quantity"),
        ("lowest slowest stage", "expected a quantity that is a number"),
    ],
)
def test_a_wrong_request_is_refused_before_the_runs(text, error):
    scenario = il.Scenario.of(
        {"traffic.publishers.count": 1, "best": text, "sweep": {"mqtt.qos": [0, 1]}}
    )

    errors = answer.check(scenario)

    assert len(errors) == bool(error) and error in "".join(errors)


def test_the_failures_of_a_winner_are_stated_and_not_lent_to_others(tmp_path):
    axes = {"design": ["a", "b"], DEVICES: ["1", "2"]}
    latencies = [[[0.1] * 20], [[0.1, "lost"] * 10], [[0.2] * 20], [[0.3, "lost"] * 10]]

    asked, _ = answer_of(tmp_path / "a", axes, latencies, {"best": "lowest latency among design"})
    plain, _ = answer_of(tmp_path / "b", axes, latencies, {})

    assert asked.sentences[0].endswith("for every value of devices (but up to 50 % fail).")
    assert "from 100 ms with design a and 1 device to" in plain.sentences[1]


def test_a_wide_interval_does_not_tie_a_loss_with_none(tmp_path):
    latencies = [[[0.1] * 380 + ["lost"] * 20], [[0.1] * 400]]

    found, _ = answer_of(tmp_path, {"design": ["a", "b"]}, latencies, {"best": "lowest loss"})

    assert found.chosen == [2]


def test_one_failure_that_chance_explains_does_not_decide(tmp_path):
    latencies = [[[0.1] * 199 + ["lost"]], [[0.3] * 200]]

    assert answer_of(tmp_path, {"design": ["a", "b"]}, latencies, LOWEST)[0].chosen == [1]


def test_the_report_marks_the_best_and_the_failing_points(tmp_path):
    found, tables = answer_of(tmp_path, *BATCHES)

    (section,) = answer_maps.show(found, tables)
    (cells,) = section.plots["heat-map-0"]["data"]
    texts = dict(zip(zip(cells["y"], cells["x"]), cells["text"]))
    assert found.chosen == [3, 4] and found.failed == [1, 2, 6]
    assert (texts["10", "50ms"], texts["50", "2s"]) == ("260 ms ★", "670 ms ✕")
    assert [line["marker"]["symbol"] for line in first_plot(found, tables)["data"]] == [
        ["star", "circle"],
        ["star", "x"],
        ["triangle-up"],
        ["triangle-up"],
    ]


def test_no_error_bar_is_cut_on_a_logarithmic_axis(tmp_path):
    latencies = [runs(0.005, 0.005, 0.005), runs(0.45, 0.69, 0.93)]

    plot = first_plot(*answer_of(tmp_path, {DEVICES: ["3", "2000"]}, latencies, FAST))

    half_width = 4.303 * 240 / 3**0.5  # Student's t for three runs [ms]
    assert plot["data"][0]["error_y"]["arrayminus"][1] == pytest.approx(half_width, rel=1e-3)
    assert plot["layout"]["yaxis"]["type"] == "log"
    assert 10 ** plot["layout"]["yaxis"]["range"][1] > 690 + half_width
    assert figures.lows_on([1, 100], [0.1, 90]) == [0.1, 90]


@long
def test_further_runs_go_to_the_points_that_can_still_win(quick):
    queue = next(known for known in known_answers.all_known() if known.name == "md1-70").scenario
    asked = {**queue, "require": "mean latency < 10s", "budget": "5s", **LOWEST}

    result = il.sweep(asked, {"mqtt.packetCost": ["20ms", "20.1ms", "24ms"]}, precision="5%")

    messages = result.telemetry.groupby("point").size()
    assert result.answer.chosen == [1, 2]
    assert min(messages[1], messages[2]) > 3 * messages[3]


@long
def test_a_point_with_a_wide_interval_does_not_hide_the_best(quick):
    control = {"type": "poisson", "opts": {"tps": 140}}
    write = {"label": "write", "operation": "CreateAsset", "txDuration": 8, "rateControl": control}
    asked = {
        "require": "p95 latency < 600ms",
        "network.fidelity": "message",
        "fabric": {"organizations": 2, "orderers": 3, "BatchTimeout": "250ms"},
        "hosts.peer.cores": 2,
        "workload.rounds": [write],
        "best": "lowest p95 latency",
    }

    result = il.sweep(asked, {SIZE: [1, 10, 50]}, repetitions=3)

    lowest = result.transactions.groupby("point")["latency_s"].quantile(0.95).idxmin()
    assert result.answer.chosen == [lowest] == [2] and result.answer.failed == [1]


@long
def test_trust_names_the_saturated_broker_first_and_no_key_generation(quick):
    asked = il.Scenario.load("mtp-load").set("keyVerification.duration", "2s")
    asked.set("answer", ["pubcheck latency"])

    trust = il.sweep(asked, {DEVICES: [3, 2000], "keyVerification.rate": [20]}).answer.trust

    assert trust.text.startswith("On other servers, the broker was 0.54 to 2.2 times as fast")
    assert "keygen" not in trust.text and len(terminal.trust_lines(trust)) <= 2


@long
def test_the_flow_that_a_sweep_changes_leads_and_keeps_its_column(quick):
    keys = {"devices": 20, "registration": "provisioned", "rate": 5, "duration": "3s"}
    asked = {"network.fidelity": "message", "keyVerification": keys, "require": "p50 latency < 9s"}

    found = il.sweep(asked, {"keyVerification.verification": ["broadcast", "digest"]}).answer

    assert found.main.subject == "key verification" and found.main.values[2] < found.main.values[1]
    assert "p50" in str(found).partition("\n\n")[2].partition("─")[0]


def test_a_share_of_few_operations_has_its_count(tmp_path):
    def tables(value, _):
        return {"publishes": published([0.1, "failed", 0.1, 0.1] * int(value))}

    _, found = write_sweep(tmp_path, {"mqtt.maxQueuedMessages": ["1", "50"]}, 1, tables)

    (loss,) = Reader(found).read(conditions.parse_term("loss"))
    assert [answer_sentences.tell(loss, point) for point in (1, 2)] == ["25.0 % (1 of 4)", "25.0 %"]
