# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""PNG files have the quantities that were asked for and all labels. A design has one color."""

import colorsys
import json
import re

import pytest
from PIL import Image, ImageColor

import iotledger as il
from fake_results import published, write_sweep
from iotledger._figures import plots, png
from iotledger._wording import report
from test_png import summary_of

long = pytest.mark.long


@pytest.fixture(name="pictures")
def fixture_pictures(monkeypatch):
    """What is drawn into each PNG file, by its name."""
    found, write = {}, png.write

    def record(picture, path):
        found[path.name] = picture
        write(picture, path)

    monkeypatch.setattr(png, "write", record)
    return found


def lossy_sweep(folder, keys):
    """Of 20 messages, as many are lost as there are devices."""

    def of_run(lost, _):
        return {"publishes": published(["lost"] * int(lost) + [0.02] * (20 - int(lost)))}

    _, tables = write_sweep(folder, {"keyVerification.devices": ["2", "4", "10"]}, 1, of_run)
    report.build(folder, tables.points, 1, keys)
    return tables


def test_the_picture_has_the_required_and_the_asked_quantities(tmp_path, pictures):
    tables = lossy_sweep(tmp_path, "answer: [p95 latency, loss]\nrequire: loss < 25%\n")

    loss, latency = pictures["answer.png"].rows[0]
    bound, curve = (mark for mark in loss.marks if isinstance(mark, png.Line))
    assert (loss.title, loss.y.title, latency.title) == ("loss", "percent", "p95 latency")
    assert (curve.x, curve.y) == ([2, 4, 10], pytest.approx([10, 20, 50]))
    assert bound.y == pytest.approx((25, 25)) and "loss < 25 %" in pictures["answer.png"].legend
    assert (tmp_path / "answer.png").is_file()

    report.build(tmp_path, tables.points, 1, "name: nothing is asked\n")
    assert not (tmp_path / "answer.png").exists()


@long
@pytest.mark.parametrize("axes", [{}, {"scheme": ["a", "b"]}])
def test_causes_and_single_points_are_drawn_as_bars(tmp_path, pictures, axes):
    rows = {"publishes": published(["lost", "failed", "lost", 0.02] * 5)}
    _, tables = write_sweep(tmp_path, axes, 1, lambda *_: rows)

    report.build(tmp_path, tables.points, 1, "answer: [loss, cause of loss]\n")

    panels = [panel for row in pictures["answer.png"].rows for panel in row]
    heights = {
        round(mark.y[1]) for panel in panels for mark in panel.marks if isinstance(mark, png.Box)
    }
    assert heights == {75, 67, 33}


@pytest.mark.parametrize("count", [7, pytest.param(70, marks=long)])
def test_every_bar_has_its_label(tmp_path, monkeypatch, count):
    names = [f"rival-{2000 + number}" for number in range(count)]
    means = range(1, count + 1)
    summary = summary_of(names, {"send.latency": means, "send.network": means})
    written, write = [], png._write

    def record(image, at, text, *more, **named):
        written.append(text)
        write(image, at, text, *more, **named)

    monkeypatch.setattr(png, "_write", record)

    plots.draw(summary, ["key"], {"send": None}, "", tmp_path)

    assert [text for text in written if text in names] == 2 * names  # in both files
    assert Image.open(tmp_path / "latency.png").width > count * png.LINE_HEIGHT


@long
def test_a_design_has_one_hue_in_all_plots_of_a_report(tmp_path):
    def steps(time):
        return [{"from": "sensor", "time": time, "to": "server", "size": "64B"}]

    schemes = {"proposed": steps("1ms"), "baseline": steps("9ms")}
    section = {"parties": {"sensor": 2, "server": 1}, "duration": "20s", "schemes": schemes}
    axes = {"authentication.scheme": list(schemes), "authentication.parties.sensor": [2, 20]}

    il.sweep({"network.fidelity": "message", "authentication": section}, axes, out=tmp_path)

    page = (tmp_path / "report.html").read_text(encoding="utf-8")
    hues = {name: {} for name in schemes}  # by plot
    for plot in map(json.loads, re.findall(r"<script>plots.push\((.*)\);</script>", page)):
        for trace in plot["data"]:
            colour = trace.get("line", {}).get("color")
            for name in (name for name in schemes if colour and name in trace.get("name", "")):
                hue = colorsys.rgb_to_hsv(*ImageColor.getrgb(colour))[0]
                hues[name].setdefault(plot["id"], []).append(hue)
    proposed, baseline = (sum(by_plot.values(), []) for by_plot in hues.values())
    assert len(hues["proposed"]) > 4
    assert max(proposed) - min(proposed) < 0.01 and max(baseline) - min(baseline) < 0.01
    assert abs(proposed[0] - baseline[0]) > 0.1
