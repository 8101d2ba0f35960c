# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Varies a random default factor as a user does, and compares the baseline with the plain run."""

from __future__ import annotations

import json
import math
import random
import subprocess
import sys
from pathlib import Path

import iotledger as il
from iotledger._sensitivity.catalog import Catalog

SHARE = 0.25  # of the scenarios, as a study takes two more runs


def find_fault(folder: Path) -> str:
    """Return what is wrong with a study of a scenario, as `trial.Ending.fault` has it.

    @param folder with scenario.yaml and its results
    """
    result = il.Result(folder / "results")
    draw = random.Random(result.manifest["eventsExecuted"])
    try:
        scenario = il.Scenario.load(folder / "scenario.yaml").at_point({})
        factors = Catalog(scenario).defaults(with_energy=True)
        for factor in factors:
            if factor.scaled:  # a flag has no multiple
                factor.change(factor.scaled(0.5))
    except Exception as error:  # any is a fault, for which the scenario is then made smaller
        return f"a scenario has no factors: {error!r}"
    if draw.random() >= SHARE:
        return ""
    factor = draw.choice([factor for factor in factors if factor.scaled])
    done = subprocess.run(
        [
            sys.executable,
            "-m",
            "iotledger",
            "sensitivity",
            str(folder / "scenario.yaml"),
            "--vary",
            f"{factor.name}={factor.scaled(0.5)}",
            "--repetitions",
            "1",
            "--as-written",
            "--jobs",
            "1",
            "--json",
            "--out",
            str(folder / "study"),
        ],
        check=False,
        capture_output=True,
        text=True,
    )
    if done.returncode:
        if "figure: expected" in done.stderr:
            return ""
        return f"sensitivity fails: {factor.name}: {done.stderr}"
    values = {figure.label: figure.values.get(1, math.nan) for figure in result.answer.figures}
    for row in json.loads(done.stdout)["rows"]:
        expected = values.get(row["figure"], row["baseline"])
        if not math.isclose(row["baseline"], expected, rel_tol=1e-6):
            return f"the baseline of a study is not the scenario's run: {row}"
    return ""
