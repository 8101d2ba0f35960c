# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The fast ways through long tables give what pandas and the standard library give, and copy no
rows.
"""

import math

import numpy as np
import pandas as pd
import pytest

from fake_results import write_run
from iotledger._base import frames, quantities
from iotledger._subjects import tables


def table(count, is_mixed):
    draw = np.random.default_rng(1)
    rows = pd.DataFrame(
        {
            "run": draw.integers(1, 4, count),
            "group": draw.choice(["z", "a", "m"], count),
            "value": np.where(draw.random(count) < 0.2, np.nan, draw.random(count)),
        }
    )
    return rows if is_mixed else rows.sort_values(["run", "group"], ascending=False)


@pytest.mark.parametrize("kind", [str, "category"])
@pytest.mark.parametrize("count, is_mixed", [(0, False), (1, False), (300, False), (300, True)])
def test_groups_and_stretches_are_those_of_pandas(count, is_mixed, kind):
    plain = table(count, is_mixed)
    rows, expected = plain.astype({"group": kind}), plain.groupby(["run", "group"], sort=False)

    found = list(frames.groups(rows, "run", "group"))
    short = frames.condensed(
        {"run": rows["run"], "group": rows["group"]}, least=(np.fmin, rows["value"])
    )

    assert [(key, list(group.index)) for key, group in found] == [
        (key, list(group.index)) for key, group in expected
    ]
    again = short.groupby(["run", "group"], sort=False)
    assert again["count"].sum().to_dict() == expected.size().to_dict()
    np.testing.assert_array_equal(again["least"].min(), expected["value"].min())


def test_rows_that_follow_each_other_are_not_copied():
    rows = table(300, False)
    names = list(rows)

    found = [
        frames.selected(rows, rows["run"] > 0),
        frames.extended(rows, more=1),
        *(group for _, group in frames.groups(rows, "run")),
    ]

    assert all(
        np.shares_memory(frame["value"].to_numpy(), rows["value"].to_numpy()) for frame in found
    )
    assert list(rows) == names


@pytest.mark.parametrize("scale", [1e-320, 1e-9, 1.0, 1e150, 1e302])
def test_sums_are_exactly_rounded(scale):
    draw = np.random.default_rng(2)
    wide = draw.normal(size=40_000) * 10.0 ** draw.integers(-30, 1, 40_000) * scale
    alike = (2 - draw.random(70_000) / 9) * scale
    for values in (wide, np.concatenate([wide, [scale * 1e-40], -wide]), alike, wide[:9]):
        assert quantities.sum_of(values) == math.fsum(values.tolist())
    assert quantities.sum_of(np.append(wide, math.inf)) == math.inf


@pytest.mark.parametrize("count", [1, 2, 101, 5000])
def test_percentiles_are_those_of_numpy(count):
    values = np.random.default_rng(3).random(count)
    assert list(quantities.percentiles(values).values()) == pytest.approx(
        np.percentile(values, [50, 95, 99]), 1e-14
    )


def test_outcomes_stay_categorical_if_each_piece_has_others(tmp_path, monkeypatch):
    monkeypatch.setattr(tables, "CHUNK", 2)
    outcomes = ["ok", "ok", "lost", "lost", "in-flight"]
    result = write_run(
        tmp_path,
        telemetry=[f"publisher1,subscriber1,t,0,1,1,2,1,{outcome}" for outcome in outcomes],
    )

    found = tables.Tables(tmp_path).telemetry["outcome"]

    assert (found.dtype, list(found)) == ("category", outcomes)
    assert result.telemetry["outcome"].dtype != "category"


@pytest.mark.parametrize("keys", [["run"], ["run", "value"], ["value", "run"], ["group", "value"]])
@pytest.mark.parametrize("order", [[], ["run"], ["run", "value"]])
def test_rows_are_labeled_in_order_of_first_appearance(keys, order):
    every = table(100, is_mixed=True).round(1).sort_values(order)
    for rows in (every, every.dropna(), every[:1], every[:0]):
        numbers = {}
        cells = rows[keys].fillna(-1).itertuples(index=False)
        expected = [numbers.setdefault(row, len(numbers)) for row in cells]

        assert frames.label_rows(*(rows[key] for key in keys)).tolist() == expected
