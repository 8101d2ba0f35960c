# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The simulator against published Caliper reports of another machine."""

import re
from pathlib import Path

import pandas as pd
import pytest

from iotledger.reproduce import fabric_reports

ROOT = Path(__file__).parents[2]
RECORDED = ROOT / "doc" / "data" / "fabric-reports.csv"


@pytest.mark.long
def test_calibrated_costs_predict_other_organizations_and_batch_settings(tmp_path):
    names = ["240tps4org(1)", "fab160tps1bt", "fab160tpshalfbl"]

    figures = fabric_reports.compare(tmp_path, 2, names)

    assert list(figures["use"]) == ["held out"] * 6
    assert list(figures["after"]) == pytest.approx(list(figures["measured"]), rel=0.15)
    recorded = pd.read_csv(RECORDED).query("report in @names")
    for stage in ("before", "after"):
        assert list(figures[stage]) == pytest.approx(list(recorded[stage]), rel=0.1)


def test_the_manual_states_the_recorded_errors(capsys):
    figures = pd.read_csv(RECORDED)
    page = (ROOT / "doc" / "fabric-validation.rst").read_text(encoding="utf-8")

    fabric_reports.print_errors(figures)

    rows = [line for line in capsys.readouterr().out.splitlines() if " of 45 " in line]
    assert len(rows) == 4
    for row in rows:
        assert re.sub(r"[│| ]", "", row) in page.replace(" ", "")
    latencies = figures.query("use == 'held out' and quantity == 'mean latency'")
    assert (latencies["error_after"].abs() <= 0.15).mean() >= 0.85
    errors = 100 * latencies["error_before"]
    assert f"up to {errors.max():,.0f} % too high" in page
    overloaded = latencies.loc[latencies["tps"] >= fabric_reports.OVERLOAD, "error_after"]
    assert f"{(1 + overloaded).between(1 / 1.5, 1.5).sum()} of the 6 calibrated latencies" in page


def test_an_overloaded_round_may_be_off_by_the_same_factor_in_both_directions(capsys):
    figures = pd.read_csv(RECORDED)
    overloaded = figures.query("tps >= 680 and quantity == 'mean latency'").index
    figures.loc[overloaded, "error_after"] = [-0.4, -0.3, 0, 0.4, 0.45, 0.6]

    fabric_reports.print_errors(figures)

    assert re.search(r"mean latency\W+after\W+4 of 6 ", capsys.readouterr().out)
