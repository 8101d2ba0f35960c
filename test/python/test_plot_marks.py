# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Every plot marks overloaded and failing points, and draws no latency under overload."""

import json
import math
import re
from dataclasses import replace

import numpy as np
import pandas as pd
import pytest
from matplotlib.figure import Figure

import iotledger as il
from fake_results import published, write_sweep
from iotledger._figures import figures, png
from iotledger._wording import answer_maps, report

DEVICES = "keyVerification.devices"
GROWING = np.linspace(10, 40, 80).tolist()  # [s]
LATENCIES = {"1": [0.1] * 20, "2": [0.2] * 20, "3": GROWING, "4": [0.3] * 20, "5": [0.9] * 20}
REQUIRE = "mean latency < 500ms"


def sweep(out, latencies, key=DEVICES):
    """Return a result with these latencies for each value of a key, and its tables."""
    return write_sweep(
        out, {key: list(latencies)}, 1, lambda value, _: {"publishes": published(latencies[value])}
    )


def plots_of(page):
    scripts = re.findall(r"<script>plots.push\((.*)\);</script>", page.read_text("utf-8"))
    return {plot["id"]: plot for plot in map(json.loads, scripts)}


def legend_of(owner):
    legend = owner.legends[0] if isinstance(owner, Figure) else owner.get_legend()
    return [text.get_text() for text in legend.get_texts()]


@pytest.fixture(name="pictures")
def fixture_pictures(monkeypatch):
    """What is drawn into each PNG file, by its name."""
    found, write = {}, png.write

    def record(picture, path):
        found[path.name] = picture
        write(picture, path)

    monkeypatch.setattr(png, "write", record)
    return found


@pytest.fixture(name="judged")
def fixture_judged(tmp_path, pictures):
    """The third of five points is overloaded, and the last is too slow."""
    result, tables = sweep(tmp_path, LATENCIES)
    report.build(tmp_path, tables.points, 1, f"name: x\nrequire: {REQUIRE}\n")
    result.manifest["scenario"]["require"] = REQUIRE
    return result


def test_the_picture_and_the_report_break_their_lines_at_an_overloaded_point(judged, pictures):
    picture = pictures["latency.png"]
    (panel,) = picture.rows[0]
    lines = [mark for mark in panel.marks if isinstance(mark, png.Line) and mark.has_dots]
    glyphs = {mark.character: mark for mark in panel.marks if isinstance(mark, png.Glyph)}
    assert [list(line.x) for line in lines] == [[1, 2], [4, 5]]
    assert (glyphs["▲"].x, glyphs["✕"].x, glyphs["✕"].y) == ([3], [5], pytest.approx([0.9]))
    assert 0.9 < glyphs["▲"].y[0] < panel.y.high < 2
    assert list(picture.legend) == ["overloaded", "fails"]

    plots = plots_of(judged.folder / "report.html")
    for plot, highest in ((plots["answer-1"], 900), (plots["sensor.publish"], 0.9)):
        *lines, strip = (trace for trace in plot["data"] if "marker" in trace)
        assert [line["x"] for line in lines] == [[1, 2], [4, 5]]
        assert lines[1]["y"][1] == pytest.approx(highest)
        assert lines[1]["marker"]["symbol"] == ["circle", "x"]
        assert (strip["x"], strip["yaxis"], strip["marker"]["symbol"]) == (
            [3],
            "y2",
            ["triangle-up"],
        )
        assert plot["layout"]["yaxis2"]["ticktext"] == ["overloaded"]


def test_plot_withholds_a_latency_but_not_a_throughput(judged):
    figure = judged.plot(["sensor.publish.latency", "sensor.publish.throughput"])

    latency, throughput = figure.axes
    assert list(latency.lines[0].get_ydata()) == pytest.approx(
        [100, 200, math.nan, 300, 900], nan_ok=True
    )
    assert latency.get_ylim()[1] < 1000
    assert not np.isnan(throughput.lines[0].get_ydata()).any()
    for axes in figure.axes:
        assert [symbol.get_offsets()[0, 0] for symbol in axes.collections] == [3, 5]
    figure.draw_without_rendering()
    triangle = latency.collections[0]
    assert triangle.get_offset_transform().transform((3, 1))[1] > latency.bbox.y1
    assert legend_of(figure) == ["overloaded", "fails"]


def test_bars_mark_an_overloaded_design_and_one_that_loses_messages(tmp_path, pictures):
    latencies = {"a": [0.1] * 20, "b": GROWING, "c": [0.2, "lost"] * 10, "d": ["lost"] * 20}

    result, _ = sweep(tmp_path, latencies, "design")

    assert list(pictures["latency.png"].legend) == ["overloaded", "some operations fail"]
    (axes,) = result.plot("latency").axes
    heights = [bar.get_height() for bar in axes.patches]
    assert heights == pytest.approx([100, math.nan, 200, math.nan], nan_ok=True)
    plots = plots_of(tmp_path / "report.html").values()
    (bars,) = next(plot for plot in plots if "▲ overloaded" in str(plot["data"]))["data"]
    assert bars["text"][:3] == ["100 ms", "▲ overloaded", "200 ms ○"]
    assert bars["x"] == pytest.approx([100, 0, 200, 0])


def test_a_heat_map_has_no_latency_under_overload_and_a_star_only_on_request(tmp_path):
    latencies = {("1", "a"): [0.1] * 20, ("1", "b"): [0.2] * 20, ("2", "a"): [0.3] * 20}
    result, tables = write_sweep(
        tmp_path,
        {DEVICES: ["1", "2"], "design": ["a", "b"]},
        1,
        lambda *at: {"publishes": published(latencies.get(at[:2], GROWING))},
    )

    def draw(answer):
        (section,) = answer_maps.show(answer, tables)
        return section.plots["heat-map-0"]

    plot = draw(result.answer)
    assert plot["data"][0]["text"] == ["100 ms", "200 ms", "300 ms", "▲"]
    assert plot["layout"]["shapes"][2]["fillcolor"] == "rgb(8,81,156)"  # the darkest
    assert "★" not in (tmp_path / "report.html").read_text("utf-8").partition("<body")[2]
    assert draw(replace(result.answer, chosen=[2]))["data"][0]["text"][1] == "200 ms ★"


def test_a_comparison_has_no_ratio_of_an_overloaded_latency(tmp_path, quick):
    a, _ = sweep(tmp_path / "a", dict.fromkeys("123", [0.1] * 20))
    b, _ = sweep(tmp_path / "b", {"1": [0.2] * 20, "2": GROWING, "3": [2 * x for x in GROWING]})
    comparison = il.compare(a, b)

    (axes,) = comparison.plot("latency", "mean").axes
    page = comparison.write_report(tmp_path / "both", "latency", "mean")

    assert list(axes.lines[-1].get_xdata()) == pytest.approx([2]) and axes.get_xlim()[1] < 3
    assert [(text.get_position()[1], text.get_text()) for text in axes.texts] == [
        (1, "B: overloaded"),
        (2, "B: overloaded"),
    ]
    ratio, *marks = plots_of(page)["answer-1"]["data"]
    assert ratio["x"] == pytest.approx([2])
    assert [trace["text"] for trace in marks] == [[" B: overloaded"]] * 2
    assert comparison.answer().sentences[-1] == "The design is overloaded (B with devices 2 or 3)."


def test_a_second_plot_keeps_the_units_and_takes_a_new_color(tmp_path, quick):
    delay = "network.link.delay"
    tls, _ = sweep(tmp_path / "tls", {"1s": [1.39] * 20, "2s": [1.5] * 20}, delay)
    mine, _ = sweep(tmp_path / "mine", {"5ms": [0.013] * 20, "2s": [0.014] * 20}, delay)
    axes, beside = Figure().subplots(1, 2, sharey=True)

    tls.plot("latency", ax=axes)
    mine.plot("latency", ax=axes)
    mine.plot("latency", ax=beside)

    first, second = axes.lines
    assert (axes.get_xlabel(), axes.get_ylabel()) == ("delay [s]", "mean latency [s]")
    assert first.get_xydata() == pytest.approx(np.array([[1, 1.39], [2, 1.5]]))
    assert second.get_xydata() == pytest.approx(np.array([[0.005, 0.013], [2, 0.014]]))
    assert axes.get_xlim()[0] < 0.005 and axes.get_ylim()[0] < 0.013 < 1.5 < axes.get_ylim()[1]
    assert first.get_color() != second.get_color() and legend_of(axes) == ["tls", "mine"]
    assert list(beside.lines[0].get_ydata()) == pytest.approx([0.013, 0.014])

    axes.set_yscale("linear")
    axes.clear()
    beside.clear()
    mine.plot("latency", ax=axes)
    assert axes.get_ylabel() == "mean latency [ms]"


def test_further_bars_stand_beside_the_first_and_another_unit_is_refused(tmp_path, quick):
    designs, _ = sweep(tmp_path / "designs", {"a": [2.0] * 20, "b": [3.0] * 20}, "design")
    sizes, _ = sweep(tmp_path / "sizes", {"1": [0.1] * 20, "2": [0.1] * 20})
    axes = Figure().subplots()

    designs.plot("latency", ax=axes)
    designs.plot("latency", "p95", ax=axes)

    assert [bar.get_x() + bar.get_width() / 2 for bar in axes.patches] == pytest.approx(
        [0, 1, 2, 3]
    )
    assert legend_of(axes) == ["mean latency", "p95 latency"] and axes.get_ylabel() == "time [s]"
    with pytest.raises(ValueError, match=r"can show throughput, got .* mean latency \[s\]"):
        designs.plot("sensor.publish.throughput", ax=axes)
    with pytest.raises(ValueError, match="values like 1, 2, got one for a, b"):
        sizes.plot("latency", ax=axes)
    assert len(axes.patches) == 4 and not axes.lines


@pytest.mark.long
def test_no_plot_of_key_verification_reaches_the_latency_under_overload(tmp_path, pictures):
    """One verification at a time takes four delays, so 10 per second are too many with 40 ms."""
    keys = {"devices": 3, "registration": "provisioned", "pairs": [[1, 2]], "rate": 10}
    keys.update(payload="1KB", duration="5s")
    scenario = {"network.fidelity": "message", "mqtt.noDelay": True, "keyVerification": keys}
    scenario["crypto.profile"] = "x86-server"

    result = il.sweep(scenario, {"network.link.delay": ["5ms", "10ms", "40ms"]}, out=tmp_path)

    for name in ("latency.png", "parts.png"):
        titles = [panel.title for row in pictures[name].rows for panel in row]
        assert titles == ["Key verification", "Sending data"]
        assert "overloaded" in pictures[name].legend
    assert pictures["latency.png"].rows[0][0].y.high < 0.1
    assert [text for _, text in pictures["parts.png"].rows[0][0].notes][1:] == ["40.1 ms", "▲"]
    assert result.plot("pubcheck.latency").axes[0].get_ylim()[1] < 100
    plots = plots_of(tmp_path / "report.html")
    for name, plot in plots.items():
        is_of_one_run = name.startswith(("course", "resources"))
        assert is_of_one_run or re.search("triangle-up|overloaded", str(plot)), name
        assert "Pubcheck" not in str(plot)
        assert plot.get("seconds", {"axis": {"range": [0, 0]}})["axis"]["range"][1] < 0.1


@pytest.mark.long
def test_a_light_round_keeps_its_latency_beside_an_overloaded_one(tmp_path, pictures):
    """With one transaction in a block, these slow peers commit fewer than 40 per second."""
    rounds = [
        {
            "label": label,
            "operation": "CreateAsset",
            "txDuration": 4,
            "rateControl": {"type": "fixed-rate", "opts": {"tps": rate}},
        }
        for label, rate in (("light", 10), ("heavy", 80))
    ]
    scenario = {
        "network.fidelity": "message",
        "fabric": {"organizations": 2, "orderers": 3, "BatchSize": {"MaxMessageCount": 1}},
        "hosts.peer": {"cores": 2, "speed": 0.3},
        "workload.rounds": rounds,
    }

    result = il.sweep(scenario, {}, out=tmp_path)

    picture = pictures["latency.png"]
    assert list(picture.legend) == ["light", "heavy (overloaded)"]
    assert picture.rows[0][0].title == "Overloaded" and picture.rows[0][0].x.high < 1
    light = 1000 * result.transactions.query("round == 'light'")["latency_s"].mean()
    (axes,) = result.plot(["light.latency", "heavy.latency"]).axes
    heights = [bar.get_height() for bar in axes.patches]
    assert heights == pytest.approx([light, math.nan], nan_ok=True)


@pytest.mark.parametrize(
    "values, title, ticks",
    [
        (["200B", "5KB"], "payload [B]", ["200", "5120"]),
        (["512B", "4KB"], "payload [KB]", ["0.5", "4"]),
    ],
)
def test_an_axis_has_a_unit_in_which_its_values_are_short(values, title, ticks):
    frame = figures.layout(pd.DataFrame({"payload": values}), ["payload"])

    assert (frame.title, figures.tick_texts(frame)) == (title, ticks)


@pytest.mark.long
def test_a_tornado_marks_an_overloaded_variant():
    """The broker takes 10 ms for each of 70 messages per second."""
    traffic = {"duration": "8s", "publishers": {"count": 7, "interval": "100ms"}}
    scenario = {"network.fidelity": "message", "mqtt.packetCost": "10ms", "traffic": traffic}

    study = il.sensitivity(scenario, vary={"mqtt.packetCost": ["5ms", "20ms"]})

    labels = [text.get_text() for axes in study.plot().axes for text in axes.texts]
    assert [label for label in labels if "overloaded" in label] == ["20ms: ▲ overloaded"]
