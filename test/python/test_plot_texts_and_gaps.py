# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Plots show users' text as it was written, and draw nothing where nothing was recorded."""

import json
import re

import numpy as np
import pandas as pd
import pytest
from PIL import ImageDraw

import fake_ledger
import fake_results
from fake_results import published, write_sweep
from iotledger._base.quantities import Quantity
from iotledger._figures import png, report_figures
from iotledger._subjects import devices, load

LABELS = ["pay_$5_or_$10", "_a\\$b$^$"]


@pytest.fixture(autouse=True)
def rounds(monkeypatch):
    monkeypatch.setitem(fake_results.HEADS, "caliper", fake_ledger.CALIPER)


def caliper(label):
    return label + ",3" * (fake_ledger.CALIPER.count(",") - 1)


def transactions(label):
    return [
        f"{label},{number},client1,CreateAsset,write,{number},{number}.1,{number}.2,"
        f"{number}.5,{number}.5,0.5,1,VALID,100,10,10"
        for number in range(3)
    ]


@pytest.mark.long
@pytest.mark.newest
@pytest.mark.parametrize("axes", [{}, {"a.topic": ["$x$", "$_$"], "b.$k$": ["$^$", "_$^$"]}])
def test_pictures_have_labels_and_swept_values_as_written(tmp_path, monkeypatch, axes):
    drawn, write = [], png.write
    monkeypatch.setattr(
        png, "write", lambda picture, path: (drawn.append(set()), write(picture, path))
    )
    monkeypatch.setattr(ImageDraw.ImageDraw, "text", lambda _, at, text, *__: drawn[-1].add(text))
    write_sweep(
        tmp_path,
        axes,
        1,
        lambda *_: {
            "transactions": [row for label in LABELS for row in transactions(label)],
            "blocks": [],
            "caliper": map(caliper, LABELS),
        },
    )

    latency, parts = drawn
    assert {*LABELS, *axes.get("a.topic", ())} <= latency
    assert all(any(label in text for text in parts) for label in LABELS)


def test_the_report_has_no_markup_of_users(tmp_path):
    write_sweep(
        tmp_path,
        {"a.topic": ["<i>x", "&amp;"], "b.topic": ["<!--<script>", "%{y}"]},
        1,
        lambda *_: {
            "transactions": transactions("<s>round"),
            "blocks": ["mychannel,1,timeout,3,100,1,1,1,1"],
            "publishes": published([0.1, 0.2]),
            "caliper": [caliper("<s>round")],
        },
    )
    scripts = re.findall(
        r"<script>plots.push\((.*)\);</script>", (tmp_path / "report.html").read_text("utf-8")
    )
    assert scripts and not any("<!--" in script for script in scripts)

    def without_names(fields):
        return {
            key: value for key, value in fields.items() if key not in ("name", "legendgroup", "id")
        }

    shown = [json.loads(script, object_hook=without_names) for script in scripts]
    assert "&lt;s&gt;round" in str(shown) and "&amp;amp;" in str(shown)
    assert not re.search("<i>|<s>|<script>|topic %{y}", str(shown))
    figure = report_figures.distributions([("%{y}", [1.0], [1.0])], "", "")
    assert "of &#37;{y} within" in figure["data"][0]["hovertemplate"]


def lines_of(times):
    """The first and last time of each piece of the line, and of the band, that show records at some
    times.
    """
    values = pd.Series(np.arange(len(times)), dtype=float)
    figure = devices._figure(
        "a.b", Quantity(1, "a.b", values, None, "1"), pd.Series(times, dtype=float), [(5, "x")]
    )
    found = []
    for trace in figure["data"]:
        assert [x is None for x in trace["x"]] == [y is None for y in trace["y"]]
        x = pd.Series(trace["x"], dtype=float)
        pieces = x.groupby(x.isna().cumsum())
        found.append([(round(piece.min()), round(piece.max())) for _, piece in pieces])
    assert found[0] == found[1]
    return found[0]


@pytest.mark.parametrize(
    "times, lines",
    [
        ([*range(10), *range(100, 110)], [(0, 9), (100, 109)]),
        ([*np.arange(0, 40, 0.01), *np.arange(45, 60, 0.01)], [(0, 40), (45, 60)]),
        (range(0, 600, 60), [(0, 540)]),
        ([0, 1, 100], [(0, 1), (100, 100)]),
        ([7], [(7, 7)]),
    ],
)
def test_a_line_of_records_has_a_gap_where_there_are_none(times, lines):
    assert lines_of(list(times)) == lines


def test_the_load_of_two_bursts_is_not_drawn_across_the_time_between():
    begins = np.array([*range(301), *range(1000, 1300)], dtype=float)
    rows = pd.DataFrame(
        {"begin": begins, "end": begins + 1, "busy": 0.9, "kind": "cpu", "node": "broker"}
    )
    curve = load._curve(rows, rows, "busy", "node", "run 1", "red")

    assert len(curve["x"]) <= report_figures.MAX_POINTS
    assert np.dot(np.diff(curve["x"]), curve["y"][1:]) == pytest.approx(0.9 * 601)
