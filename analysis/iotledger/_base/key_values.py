# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Values of Python that a scenario writes with a unit."""

from __future__ import annotations

import datetime
from typing import Any

from yaml import representer

NANOSECONDS = {
    "h": 3600 * 10**9,
    "min": 60 * 10**9,
    "s": 10**9,
    "ms": 10**6,
    "us": 1000,
    "ns": 1,
}


class Amount(float):
    """A number in a base unit that also knows its text in a scenario: 0.05 and `50ms`."""

    text: str

    @classmethod
    def of(cls, number: float, text: str) -> Amount:
        """Return a number with its text."""
        amount = cls(number)
        amount.text = text
        return amount


# PyYAML knows no subclass of float by itself, and users store the values that `find` returns.
representer.SafeRepresenter.add_representer(Amount, representer.SafeRepresenter.represent_float)
representer.Representer.add_representer(Amount, representer.Representer.represent_float)


def write_duration(value: Any) -> str | None:
    """Return a duration of Python, pandas or NumPy as `250ms`; None for any other value."""
    if isinstance(value, datetime.timedelta):
        whole = value // datetime.timedelta(microseconds=1)
        nanoseconds = 1000 * whole + getattr(value, "nanoseconds", 0)
    elif type(value).__name__ == "timedelta64":
        nanoseconds = int(value.astype("timedelta64[ns]").astype("int64"))
    else:
        return None
    unit = next(unit for unit, size in NANOSECONDS.items() if nanoseconds % size == 0)
    return f"{nanoseconds // NANOSECONDS[unit]}{unit}" if nanoseconds else "0s"
