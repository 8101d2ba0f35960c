# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`Result.plot`, by hand-made tables whose statistics are known."""

import io
import math
import os
import subprocess
import sys
import tarfile
from pathlib import Path
from xml.etree import ElementTree

import matplotlib
import numpy as np
import pandas
import pytest
from matplotlib.backends.backend_pdf import PdfPages
from matplotlib.figure import Figure

from fake_results import published, write_run, write_sweep
from iotledger._results.result import Result
from iotledger._subjects.tables import Tables
from iotledger._wording import report

ROOT = Path(__file__).resolve().parents[2]
T_2 = 4.303  # Student's t, 0.975 quantile for two degrees of freedom


@pytest.fixture(autouse=True, scope="module")
def without_report():
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(report, "build", lambda out, points, *_: Tables(out, points))
        yield


@pytest.fixture(scope="module")
def study(without_report, tmp_path_factory):
    """A run has latencies of 0 to 100 ms times (run + qos), later by the delay: their p95 is 95 ms
    times that.
    """

    def of_run(delay, qos, run):
        latencies = [(n * (run + int(qos)) + int(delay[:-2])) / 1000 for n in range(101)]
        return {"publishes": [*published(latencies), *published([0.002, "lost"], "valve")]}

    axes = {"network.link.delay": ["20ms", "0ms", "10ms"], "mqtt.qos": ["0", "1"]}
    return write_sweep(tmp_path_factory.mktemp("study"), axes, 3, of_run)[0]


def over(out, key, values, latencies=lambda value, run: [0.1 * run], repetitions=2):
    return write_sweep(
        out, {key: values}, repetitions, lambda *at: {"publishes": published(latencies(*at))}
    )[0]


def saved(figure, kind):
    file = io.BytesIO()
    figure.savefig(file, format=kind)
    return file.getvalue()


def texts(figure):
    return [
        text.text for text in ElementTree.fromstring(saved(figure, "svg")).iterfind(".//{*}text")
    ]


def test_the_line_is_the_percentile_of_the_summary_and_the_band_is_of_the_runs(study):
    (axes,) = study.plot("sensor.publish.latency", "p95", by="qos").axes

    assert (axes.get_xlabel(), axes.get_ylabel()) == ("delay [ms]", "p95 latency [ms]")
    assert list(axes.lines[0].get_xdata()) == pytest.approx([0, 10, 20])
    pooled = [
        np.percentile([n * (run + qos) for n in range(101) for run in (1, 2, 3)], 95)
        for qos in (0, 1)
    ]
    assert [list(line.get_ydata()) for line in axes.lines] == [
        pytest.approx([p95, p95 + 10, p95 + 20]) for p95 in pooled
    ]
    band = sorted({y for x, y in axes.collections[0].get_paths()[0].vertices if x == 0})
    half = T_2 * 95 / math.sqrt(3)  # 95, 190 and 285 deviate by 95
    assert band == pytest.approx([pooled[0] - half, pooled[0] + half], abs=0.05)
    assert len({(line.get_marker(), line.get_linestyle()) for line in axes.lines}) == 2


def test_the_end_of_a_name_gives_panels_of_one_column_with_one_legend(study):
    figure = study.plot(["latency", "valve.publish.success"], x="qos")
    assert [axes.get_title() for axes in figure.axes] == ["sensor", "valve", ""]
    assert figure.axes[2].get_ylabel() == "delivery rate [%]"
    assert list(figure.axes[2].lines[0].get_ydata()) == [50, 50]
    assert [text for text in texts(figure) if text.endswith("0ms")] == ["0ms", "10ms", "20ms"]
    assert figure.get_figwidth() <= 3.5


def test_without_a_remaining_key_there_are_bars(study):
    (axes,) = study.plot("sensor.publish.latency", "min", by=["qos", "delay"]).axes
    assert [bar.get_height() for bar in axes.patches] == pytest.approx([0, 0, 10, 10, 20, 20])


def test_one_repetition_has_no_band_and_decades_a_logarithmic_axis(tmp_path):
    result = over(
        tmp_path, "devices.count", ["1", "10", "1000"], lambda count, _: [int(count) * 1e-6], 1
    )
    (axes,) = result.plot("latency").axes
    assert (axes.get_xscale(), axes.get_yscale(), axes.get_ylabel()) == (
        "log",
        "log",
        "mean latency [µs]",
    )
    assert list(axes.lines[0].get_ydata()) == pytest.approx([1, 10, 1000]) and not axes.collections


def test_a_run_without_values_is_a_gap_but_counts_as_none(tmp_path):
    result = over(
        tmp_path,
        "network.link.loss",
        ["0", "0.1", "0.2"],
        lambda loss, run: [0.1, 0.1] if loss == "0" or (loss, run) == ("0.1", 1) else ["lost"],
    )
    (axes,) = result.plot("latency").axes
    assert axes.get_xlabel() == "loss [%]"
    assert list(axes.lines[0].get_xdata()) == pytest.approx([0, 10, 20])
    assert list(axes.lines[0].get_ydata()) == pytest.approx([100, 100, math.nan], nan_ok=True)
    assert list(result.plot("latency", "count").axes[0].lines[0].get_ydata()) == [2, 1, 0]


def test_texts_are_bars_and_stay_as_users_wrote_them(tmp_path):
    values = ["quorum", "plant:FirstUse", "'python:FirstUse'", "plant:_Own", "$a_b$"]
    result = over(tmp_path, "verification.type", values)
    figure = result.plot("latency")
    assert texts(figure)[:5] == ["quorum", "plant:FirstUse", "python:FirstUse", "_Own", "$a_b$"]
    assert [bar.get_height() for bar in figure.axes[0].patches] == pytest.approx([150] * 5)
    low, high = figure.axes[0].collections[0].get_segments()[0][:, 1]
    # Student's t for one degree of freedom; the values are 100 and 200 ms.
    assert (low, high) == pytest.approx((0, 150 + 12.706 * 50), rel=1e-4)


def test_a_legend_keeps_users_texts(tmp_path):
    result, _ = write_sweep(
        tmp_path,
        {"type": ["m:_Own", "$x$"], "n": ["1", "2"]},
        1,
        lambda *_: {"publishes": published([0.1])},
    )
    assert texts(result.plot("latency"))[-3:] == ["type", "_Own", "$x$"]


def test_a_single_run_has_a_bar_for_each_quantity(tmp_path):
    result = write_run(
        tmp_path, 3, publishes=[*published([0.01, 0.03]), *published([0.05], "valve")]
    )
    figure = result.plot("latency", "max")
    assert [bar.get_height() for bar in figure.axes[0].patches] == pytest.approx([30, 50])
    assert texts(figure)[:2] == ["sensor", "valve"]


def test_text_is_text_in_files_also_of_the_callers_figure(study):
    before = dict(matplotlib.rcParams)
    callers_figure = Figure()
    assert study.plot("latency", ax=callers_figure.subplots(1, 2)) is callers_figure
    for figure in (callers_figure, study.plot("latency")):
        assert "delay [ms]" in texts(figure)
        assert b"/FontFile2" in saved(figure, "pdf") and b"/Type3" not in saved(figure, "pdf")
    assert dict(matplotlib.rcParams) == before


def test_pages_of_a_pdf_are_written_as_their_fonts_are_embedded(study):
    figure, files = study.plot("latency"), (io.BytesIO(), io.BytesIO())
    figure.set_layout_engine(None)
    for file, save in zip(
        files, (figure.savefig, lambda *to, **how: Figure.savefig(figure, *to, **how))
    ):
        with PdfPages(file, metadata={"CreationDate": None}) as pages:
            save(pages, format="pdf")
    assert files[0].getvalue() == files[1].getvalue()


def test_it_shows_in_a_notebook_and_neither_it_nor_a_report_needs_pyplot(study):
    code = (
        "import sys, iotledger as il, iotledger._figures.plots; "
        "print(il.Result(sys.argv[1]).plot('success')._repr_png_()[1:4], "
        "'matplotlib.pyplot' in sys.modules)"
    )
    said = subprocess.run(
        [sys.executable, "-c", code, study.folder],
        capture_output=True,
        text=True,
        env={**os.environ, "PYTHONPATH": str(ROOT / "analysis")},
    )
    assert (said.stdout, said.stderr) == ("b'PNG' False\n", "")


@pytest.mark.parametrize(
    "arguments, listed",
    [
        ({"quantity": "tency"}, "sensor.publish.latency, sensor.publish.success, valve"),
        ({"quantity": []}, "sensor.publish.latency"),
        ({"statistic": "p90"}, "p50, p95, p99"),
        ({"by": "loss"}, "network.link.delay, mqtt.qos"),
        ({"x": "link"}, "network.link.delay, mqtt.qos"),
        ({"x": "qos", "by": "mqtt.qos"}, "`by` does not name"),
        ({"ax": Figure().subplots()}, "2 panels"),
    ],
)
def test_a_wrong_name_is_told_in_one_line(study, arguments, listed):
    with pytest.raises(ValueError, match=listed) as error:
        study.plot(**{"quantity": "latency", **arguments})
    assert "\n" not in str(error.value)


def test_an_end_that_two_keys_have_is_refused(tmp_path):
    result, _ = write_sweep(
        tmp_path,
        {"a.qos": ["0", "1"], "b.qos": ["0"]},
        1,
        lambda *_: {"publishes": published([0.1])},
    )
    with pytest.raises(ValueError, match="a.qos, b.qos"):
        result.plot("latency", by="qos")


@pytest.mark.long
@pytest.mark.newest
@pytest.mark.parametrize(
    "archive", sorted(ROOT.glob("test/released/*/stored.tar.xz")), ids=lambda at: at.parent.name
)
def test_results_of_releases_are_drawn(archive, tmp_path):
    with tarfile.open(archive) as stored:
        stored.extractall(tmp_path)
    rows = pandas.read_csv(tmp_path / "result" / "operations.csv").query("operation == 'pubcheck'")
    (axes,) = Result(tmp_path / "result").plot("pubcheck.bytes", "count").axes
    drawn = [bar.get_height() for bar in axes.patches] or [
        y for line in axes.lines if line.get_linestyle() != "None" for y in line.get_ydata()
    ]
    assert sorted(drawn) == sorted(rows.groupby(["point", "run"]).size().groupby("point").mean())
