# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`calibrate --fabric`: fits the costs of Fabric to the logs and reports of a real network."""

from __future__ import annotations

import argparse
import dataclasses
import os
import sys
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING, Sequence

from .._base import places
from .._base.text import listed, shortened
from .arguments import check_replace
from .common import load_scenario, simulator
from .errors import DONE, FAILED, BadInput, refuse, unwritable, warn

if TYPE_CHECKING:
    from .._calibrate.fabric_calibration import Calibration
    from .._calibrate.fabric_loads import Load
    from .._calibrate.fabric_profile import Profile

MEASUREMENTS = (".html", ".htm", ".csv", ".log", ".gz")  # endings that no scenario has
MOST_LETTERS = 50  # of what the profile says it was measured on


def execute(options: argparse.Namespace) -> int:
    """Executes the command. @return the exit code"""
    simulator()
    from .._base import progress
    from .._calibrate import fabric_calibration, fabric_output
    from .._runs import sweeps

    shown = progress.Steps(sys.stderr)
    try:
        with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
            loads = _read_loads(options, Path(folder))
            start = _find_start(loads)
            output = _check_output(options)
            calibration = fabric_calibration.calibrate(loads, start, options.jobs, shown.update)
    except sweeps.SweepError as error:
        print(f"calibrate: a simulation failed: {error.failures[0].error}", file=sys.stderr)
        return FAILED
    except Exception as error:  # also that of a user's chaincode in Python
        return refuse(error)
    finally:
        shown.end()
    fabric_output.print_calibration(calibration)
    sys.stdout.flush()
    warn(calibration.warnings)
    first, *files = options.fabric[0]
    source = files[0] if files else first
    setup = shortened(f"the network of {source.resolve().name}", MOST_LETTERS)
    _write(calibration, output, setup)
    return DONE


def _read_loads(options: argparse.Namespace, inputs: Path) -> list[Load]:
    from .._calibrate.fabric_inputs import read_load
    from .._runs.scenario import Scenario
    from ..reproduce import calibration_loads

    overrides = [simulator().Override.parse(setting) for setting in options.settings]
    loads: list[Load] = []
    notes: list[str] = []
    labels: list[str] = []
    for first, *files in options.fabric:
        if first.is_dir() and not files:
            found = calibration_loads.read_loads(first, inputs)
            for load in found:
                load.scenario.core.set_all(overrides)
        elif files:
            path = places.find_scenario(first)
            if path.suffix.lower() in MEASUREMENTS:
                raise BadInput(
                    "--fabric: expected the scenario first, then the logs and the report, got "
                    f"'{first}'"
                )
            scenario_options = argparse.Namespace(**vars(options), scenario=path, pcap=[])
            scenario = Scenario(load_scenario(scenario_options))
            notes += scenario.warnings
            load, load_labels = read_load(str(first), scenario, files, options.hold_out, notes)
            found = [load]
            labels += load_labels
        else:
            raise BadInput(
                "--fabric: expected a scenario, followed by a peer's log or a Caliper report, got "
                f"only '{first}'"
            )
        for load in found:  # the same scenario may have been measured twice
            count = sum(earlier.name.partition(" #")[0] == load.name for earlier in loads)
            if count:
                load = dataclasses.replace(load, name=f"{load.name} #{count + 1}")
            loads.append(load)
    if unknown := [label for label in options.hold_out or () if label not in (*labels, "none")]:
        raise BadInput(
            f"--hold-out: expected none or a round of the Caliper report "
            f"({listed(labels) or 'there is no report'}), got '{unknown[0]}'"
        )
    warn(notes)
    return loads


def _find_start(loads: Sequence[Load]) -> Profile:
    from .. import _core
    from .._calibrate.fabric_profile import Profile

    ledgers = [ledger for load in loads if (ledger := load.scenario.core.outline.ledger)]
    names = list(dict.fromkeys(ledger.cost_profile for ledger in ledgers))
    if len(names) > 1:
        raise BadInput(
            f"fabric.costs: expected the same profile in all scenarios, got {listed(names)}"
        )
    name = names[0]
    place = None if name == "none" else _core.find_profile("fabric.costs", name)
    path = Path(place.path) if place else None
    has_couchdb = any(ledger.state_database == "CouchDB" for ledger in ledgers)
    return Profile(path, has_couchdb)


def _check_output(options: argparse.Namespace) -> Path:
    from .._calibrate.fabric_profile import is_profile

    output: Path = options.output or Path(f"{options.fabric[0][0].resolve().stem}-costs.yaml")
    if output.is_dir() or not output.parent.is_dir() or not os.access(output.parent, os.W_OK):
        raise BadInput(f"{output}: expected a file in a folder that exists and is writable")
    if output.suffix != ".yaml":
        raise BadInput(f"{output}: expected a name that ends in .yaml")
    if output.exists() and not is_profile(output):
        raise BadInput(
            f"{output}: expected a new file or a cost profile to replace, got another file"
        )
    check_replace(options.replace, output, *_name_error_files(output))
    return output


def _name_error_files(output: Path) -> tuple[Path, Path]:
    """Return the table and the plot of a profile's errors."""
    out = Path("results") / f"calibrate-{output.stem}"
    return out / "errors.csv", out / "errors.png"


def _write(calibration: Calibration, output: Path, setup: str) -> None:
    from .._calibrate import fabric_output
    from .._results.merge import write_text

    table, plot = _name_error_files(output)
    try:
        write_text(output, calibration.to_profile(output, setup))
        print(f"profile: {output}; to use it, set fabric.costs to this file")
        table.parent.mkdir(parents=True, exist_ok=True)
        write_text(table, fabric_output.to_csv(calibration))
        fabric_output.draw(calibration, plot)
    except OSError as error:
        raise unwritable(error, table.parent) from None
    print(f"table:   {table}\nplot:    {plot}")
