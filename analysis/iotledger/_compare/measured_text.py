# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The verdict on a simulation that is compared with a measurement, and its figures as text."""

from __future__ import annotations

import math
from typing import Sequence

from .._base.text import amount, interval, noun, percent, rounded, scale_for
from .measured_rows import DIFFERENT, KINDS, TOLERANCE, Match, Row

HEAD = ("quantity", "measured", "simulated", "error", "simulated is")
COARSE = 0.05  # the resolution, as a share of the value, above which an error is given as a range


def deciding(rows: Sequence[Row]) -> list[Row]:
    """The rows on which the verdict depends."""
    return [
        row for row in rows if KINDS[row.quantity].decides and not row.verdict.startswith("only")
    ]


def least_error(row: Row) -> float:
    """The error, or the smallest that a coarse rounding of the measured value allows."""
    if not _is_coarse(row):
        return row.error
    return row.error_low if row.error_low > 0 else min(row.error_high, 0.0)


def log_error(row: Row) -> float:
    """The size by which errors are ranked: half the measured value is as far off as twice."""
    ratio = 1 + least_error(row)
    return abs(math.log(ratio)) if ratio > 0 else math.inf


def mean_error(match: Match) -> float:
    """The geometric mean of the factors by which the deciding rows are off, minus 1; infinite if
    there are none.
    """
    rows = deciding(match.rows)
    return math.expm1(math.fsum(map(log_error, rows)) / len(rows)) if rows else math.inf


def distance(match: Match) -> tuple[bool, float, float]:
    """Orders the points of a sweep: by whether the load differs, by the mean error, and then by the
    other figures.
    """
    sizes = [log_error(row) for row in match.rows if not math.isnan(row.error_low)]
    # A count of 0 on one side, as of failures, must not hide the other figures.
    return (
        not match.is_same_load,
        mean_error(match),
        math.fsum(-math.expm1(-size) for size in sizes),
    )


def verdict_of(match: Match) -> str:
    """`different load`, `differs`, `agrees` or `unclear`."""
    rows = deciding(match.rows)
    if not match.is_same_load:
        return "different load"
    if _failures(match) or any(row.verdict in DIFFERENT for row in rows):
        return "differs"
    # Below saturation, a throughput merely repeats the send rate.
    return (
        "agrees" if any(row.verdict == "close" and row.unit == "s" for row in rows) else "unclear"
    )


def _failures(match: Match) -> list[Row]:
    return [row for row in match.rows if row.quantity == "fail" and row.verdict in DIFFERENT]


def sentence_of(match: Match) -> str:
    """How many figures are close, and which is least so."""
    rows = deciding(match.rows)
    parts = []
    if rows:
        kinds = " and ".join(dict.fromkeys(KINDS[row.quantity].words for row in rows))
        close, unclear = (
            sum(row.verdict == verdict for row in rows) for verdict in ("close", "unclear")
        )
        tally = (
            f"Of {len(rows)} {noun(len(rows), 'figures')} for {kinds}, "
            f"{close} {'is' if close == 1 else 'are'} "
            f"within {percent(TOLERANCE)} of the measurement"
        )
        if unclear:
            verb = "is" if unclear == 1 else "are"
            tally += f", and {unclear} {verb} rounded too coarsely to tell"
        parts.append(tally)
        if log_error(worst := max(rows, key=log_error)) > 0:
            ratio = 1 + least_error(worst)
            factor = f" ({1 / ratio:,.3g} times too low)" if 1e-3 < ratio <= 0.5 else ""
            parts.append(
                f"the largest error is {tell_error(worst)}{factor}, "
                f"in the {KINDS[worst.quantity].words} "
                f"of {worst.name} ({amount(worst.simulated, worst.unit)} simulated, "
                f"{tell_measured(worst).replace('TPS', 'per second')} measured)"
            )
    else:
        parts.append("No latency, throughput or time per block is known on both sides")
    for row in _failures(match)[:1]:
        parts.append(
            f"the failure rate of {row.name} is {row.verdict} in the simulation "
            f"({row.simulated:,.0f} failed, against {row.measured:,.0f} measured)"
        )
    return f"{'; '.join(parts)}."


def cells_of(row: Row) -> list[str]:
    """The name of the round or channel, and the cells below HEAD."""
    is_count = row.unit == "1" and not row.ci95 > 0 and not math.isnan(row.simulated)
    return [
        row.name,
        KINDS[row.quantity].words,
        tell_measured(row),
        amount(row.simulated, "1")
        if is_count
        else interval(row.simulated, row.ci95 or math.nan, row.unit),
        tell_error(row),
        row.verdict,
    ]


def tell_measured(row: Row) -> str:
    """A measured value, or what it may have been if its rounding is coarse: `5 to 15 ms`."""
    if math.isnan(row.measured):
        return ""
    if row.unit == "1":
        return amount(row.measured, "1")
    factor, name = scale_for(row.measured + row.resolution / 2, row.unit)
    if not _is_coarse(row):
        return f"{rounded(row.measured / factor)} {name}"
    low, high = max(row.measured - row.resolution / 2, 0), row.measured + row.resolution / 2
    return f"{low / factor:.4g} to {high / factor:.4g} {name}"


def tell_error(row: Row) -> str:
    """`+3.1 %`; if the rounding is coarse, `within rounding` or `+20 % or more`."""
    if math.isnan(row.error_low):
        return ""
    if not _is_coarse(row):
        return _signed(row.error)
    if not least_error(row):
        return "within rounding"
    return f"{_signed(least_error(row))} or more"


def _is_coarse(row: Row) -> bool:
    return row.resolution > COARSE * row.measured


def _signed(share: float) -> str:
    if math.isinf(share):
        return "+∞"
    decimals = 1 if abs(share) < 0.995 else 0
    return f"{100 * share:+,.{decimals}f} %" if round(share, 3) else "0 %"
