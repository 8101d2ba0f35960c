# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A comparison opens with the size of the difference, and then says whether it is certain."""

import pytest

import iotledger as il
from fake_results import published, write_sweep

long = pytest.mark.long


def compare(folder, of_a, of_b):
    """Return a comparison and its answer in JSON. Each side has the latencies of its runs."""
    for name, runs in (("a", of_a), ("b", of_b)):
        rows = [{"publishes": published(latencies)} for latencies in runs]
        write_sweep(folder / name, {}, len(runs), lambda number, rows=rows: rows[number - 1])
    found = il.compare(folder / "a", folder / "b")
    return found, found.answer("latency", "mean")


def opening_of(comparison, capsys):
    comparison.print("latency", "mean")
    return " ".join(capsys.readouterr().out.partition("(A)?")[2].partition("\n\n")[0].split())


def steady(*latencies):
    return [[latency] * 20 for latency in latencies]


def test_a_comparison_opens_with_a_large_difference_that_is_not_certain(tmp_path, capsys):
    found, fields = compare(tmp_path, steady(0.5, 0.5, 0.5), steady(0.55, 0.7, 0.85))

    # Student's t with 2 degrees of freedom: 200 ms ± 4.303 × 150 ms / √3, of 500 ms.
    size, _, doubt = opening_of(found, capsys).partition(" in A. ")
    assert size.endswith("is 40 % higher (95 % CI -35 % to +115 %): 700 ms, against 500 ms")
    assert "3 repetitions do not decide it" in doubt and "sweep.repetitions=6" in doubt
    assert fields.verdict == "no significant difference"
    assert fields.said[0] == "No significant difference." and "700 ms in B" in fields.said[1]


def test_a_comparison_opens_with_the_size_of_a_small_certain_difference(tmp_path, capsys):
    found, fields = compare(tmp_path, steady(0.5, 0.5, 0.5), steady(0.5019, 0.502, 0.5021))

    size, _, certainty = opening_of(found, capsys).partition(" in A. ")
    assert "is 0.40 % higher (95 % CI +0.35 % to +0.45 %)" in size
    assert "is statistically significant" in certainty
    assert fields.said[0] == "Significant difference." and "ratio 1.004" in fields.said[1]


@long
@pytest.mark.parametrize(
    "of_a, of_b, start",
    [
        ([0.1, "lost"] * 10, [0.3, "lost"] * 10, "In B, "),
        ([0.3] * 20, [0.1, "lost"] * 10, "The loss is 50.0 % in B and 0 % in A. "),
    ],
)
def test_only_different_losses_come_before_the_difference(tmp_path, capsys, of_a, of_b, start):
    text = opening_of(compare(tmp_path, [of_a], [of_b])[0], capsys)

    assert text.startswith(start) and "Latencies cover only what succeeded" in text
    assert "untested, as a single run has no confidence interval" in text
