# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs a scenario, in a process of its own, which may crash, and judges it."""

from __future__ import annotations

import filecmp
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

import iotledger as il
from iotledger._base import effort
from iotledger._base.formats import RESULT_FORMAT
from iotledger._runs.workers import tuned_environment

from . import advice, answers, capacities, devices, grown, measured, relieved, results, swept, traced, varied, worker

CPU_SECONDS = 20  # half of what a scenario may take; most take one
HOPELESS_SECONDS = 3600  # of expected CPU time; such a load may fill the memory, or seem to be stuck
# glibc fills memory that is freed, and new memory otherwise (mallopt(3), M_PERTURB): what uses one
# after, or the other before it has a value, crashes or comes to other results.
PERTURBED = {"MALLOC_PERTURB_": "165", "GLIBC_TUNABLES": "glibc.malloc.tcache_count=0",
             "LD_PRELOAD": ""}


@dataclass(frozen=True)
class Ending:
    """How a run ended."""

    code: int  # the worker's exit code; negative: a signal
    text: str  # what it wrote to standard error

    @property
    def fault(self) -> str:
        """What is wrong with it: a few words that are the same for the same fault, a colon and
        details; empty: nothing."""
        if self.code < 0:
            return f"ended by {signal.Signals(-self.code).name}: {self.text}"
        if self.code == worker.ENDLESS:
            return f"does not end: {self.text}"
        if self.code == worker.NO_MEMORY:
            return f"takes too much memory: {self.text}"
        if self.code not in (worker.DONE, worker.NO_RESULT, worker.TOO_LARGE) or self.text.count("\n") > 1:
            return f"no clear message: {self.text}"
        return ""


def _find_new_warning(scenario: il.Scenario) -> str:
    """A key that only the resolved scenario calls ineffective, though nobody wrote it; empty: there is none."""
    known = {warning.key for warning in scenario.diagnostics}
    for warning in il.Scenario.parse(scenario.to_yaml()).diagnostics:
        if warning.code.label in ("no-effect", "unused-value", "unused-cost") and warning.key not in known:
            return f"a warning of the resolved scenario only: {warning}"
    return ""


def find_fault(text: str, thorough: bool, quick: bool = False) -> str:
    """Runs the scenario of a text once, or twice to be @p thorough, as the second run must come to the same.

    @param quick whether a run that lasts is given up sooner
    @return what is wrong, as Ending.fault has it; empty: nothing
    """
    try:
        scenario = il.Scenario.parse(text)
    except il.ScenarioError:
        return ""  # one that has been made smaller, and says too little now
    if fault := _find_new_warning(scenario) or (thorough and swept.find_fault(scenario)):
        return fault
    if thorough and (fault := relieved.find_fault(scenario)):
        return fault
    if (expected := effort.expected_seconds(scenario.core)) > HOPELESS_SECONDS:
        if not quick:
            print(f"a scenario is too large to be judged: it needs about {expected:.0f} s of CPU time", flush=True)
        return ""
    if scenario.core.find_unhonored():  # a stored scenario may have them, and must run too
        text = f"format: {RESULT_FORMAT}\n{text}"
    seconds = CPU_SECONDS / 4 if quick else CPU_SECONDS
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as name:
        folder = Path(name)
        (folder / "scenario.yaml").write_text(text, encoding="utf-8")
        shutil.copy(devices.PROGRAMS, folder)
        ending = run(folder / "scenario.yaml", folder / "first", seconds)
        if ending.code == worker.TOO_LARGE and not quick:
            print(f"a scenario is too large to be judged: not finished {ending.text}", end="", flush=True)
        if ending.fault or ending.code != worker.DONE:
            return ending.fault
        facts = json.loads((folder / "first" / worker.FACTS).read_text(encoding="utf-8"))
        fault = next(results.find_faults(folder / "first", scenario, facts["simulated_seconds"], facts["seen"]), "")
        fault = fault or next(answers.find_faults(folder / "first", scenario), "")
        if fault or not thorough:
            return fault
        ending = run(folder / "scenario.yaml", folder / "again", 4 * seconds, recorded=True)
        if ending.code == worker.TOO_LARGE:
            return ""
        return (ending.fault or _compare(folder / "first", folder / "again") or
                _find_fault_of_command(folder))


def run(scenario: Path, out: Path, seconds: float, recorded: bool = False) -> Ending:
    """Runs a scenario file.

    @param recorded whether all is recorded that can be, with memory as a user's run has it; else
           with memory that shows wrong uses
    """
    out.mkdir()
    environment = {**tuned_environment(), **({} if recorded else PERTURBED)}
    with tempfile.TemporaryFile() as errors:
        process = subprocess.Popen(
            [sys.executable, worker.__file__, str(scenario), str(out), str(seconds),
             str(int(recorded))], env=environment, stdin=subprocess.DEVNULL, stdout=errors, stderr=errors)
        process.wait()
        errors.seek(0)
        text = errors.read().decode("utf-8", errors="replace")
    return Ending(process.returncode, text)


def _find_fault_of_command(folder: Path) -> str:
    """Checks and runs the scenario of a folder as a user does, with the report, traces a row and varies a key."""
    checked = subprocess.run([sys.executable, "-m", "iotledger", "check", str(folder / "scenario.yaml")], check=False,
                             capture_output=True, text=True)
    if checked.returncode != 0:
        return f"check refuses a scenario that runs: {checked.stderr}"
    command = [sys.executable, "-m", "iotledger", "run", str(folder / "scenario.yaml"), "--jobs", "1",
               "--out", str(folder / "results")]
    environment = {**os.environ, "IOT_LEDGER_NO_ADVICE": ""}
    done = subprocess.run(command, check=False, capture_output=True, text=True, env=environment)
    has_run = done.returncode == 0 or "require:    FAILED" in done.stdout or "no operation succeeded" in done.stderr
    if "the doubt is not settled" in done.stderr:
        return f"a repetition fails: {done.stderr}"
    if has_run and (folder / "results" / "report.html").is_file():
        return (measured.find_fault(folder / "results") or traced.find_fault(folder / "results")
                or varied.find_fault(folder)
                or advice.find_fault(folder, lambda file, out: run(file, out, CPU_SECONDS).code == worker.DONE)
                or capacities.find_fault(folder) or grown.find_fault(folder))
    return f"the command fails: {done.stderr}"


def find_fault_of_changes(number: int, module: str = "invariance") -> str:
    """Runs the scenario of a number and its variations, as a module does. @return as `find_fault`"""
    command = [sys.executable, "-m", f"{__package__}.{module}", str(number)]
    done = subprocess.run(command, check=False, capture_output=True, text=True)
    if done.returncode == 0:
        return ""
    return f"{done.stdout}{done.stderr}repeat: PYTHONPATH=analysis:test/python {' '.join(command)}"


def find_broken_guarantee(number: int, out: Path) -> str:
    """Searches as `guarantees` does. @param out keeps the failures @return as `find_fault`"""
    folder = out / f"guarantees-{number}"
    command = [sys.executable, "-m", f"{__package__}.guarantees", str(number), str(folder)]
    done = subprocess.run(command, check=False, capture_output=True, text=True)
    if done.returncode == 0:
        shutil.rmtree(folder)
        return ""
    return f"{done.stdout}{done.stderr}repeat: PYTHONPATH=analysis:test/python {' '.join(command)}"


def _compare(first: Path, again: Path) -> str:
    for table in sorted(first.glob("*.csv")):
        if not filecmp.cmp(table, again / table.name, shallow=False):
            return f"{table.name}: not the same when the run is repeated and recorded"
    return ""
