# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""advice.json of the releases up to 1.3.0, which has no format number."""

from __future__ import annotations

from typing import Any, Mapping

from ..._base import machine

OF_MEASUREMENT = {"doubtful": False}
OF_EXPERIMENT: dict[str, Any] = {**OF_MEASUREMENT, "improves": False, "warning": None}


def upgrade(fields: Mapping[str, Any]) -> dict[str, Any] | None:
    """Return the fields of format 2, or None if the advice has to be made again.

    Releases up to 1.2.0 also stored a failure of the machine, which is no outcome of a run.
    """
    experiments = [{**OF_EXPERIMENT, **experiment} for experiment in fields["experiments"]]
    if any(machine.has_caused(experiment["error"] or "") for experiment in experiments):
        return None
    baseline = {**OF_MEASUREMENT, **fields["baseline"]}
    return {"swept": [], **fields, "baseline": baseline, "experiments": experiments}
