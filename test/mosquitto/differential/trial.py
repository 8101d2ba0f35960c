# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Compares the two sides of a case, and saves the evidence."""

from __future__ import annotations

import shutil
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from . import known, recording
from .case import Case
from .outcome import Outcome, find_differences
from .real import RealRun, RealSide
from .simulated import SimulatedSide, write_scenario


class Verdict(Enum):
    """How a case ended. The values are the summary's words."""

    AGREES = "agree"
    DIFFERS = "differ"
    KNOWN = "differ for a known reason"
    UNSTABLE = "differ between two real runs"
    LATE = "could not run on time"


@dataclass(frozen=True)
class Trial:
    """A case with its outcomes."""

    case: Case
    verdict: Verdict
    real: RealRun
    other: Outcome  # the simulator's or, if the case is unstable, that of the second real run

    def describe(self, limit: int | None = None) -> str:
        """Return the configuration in one line, and the first `limit` differences."""
        heading = recording.format_case(self.case, {}).splitlines()[0]
        options = "; ".join(self.case.options + self.case.bridges)
        differences = recording.format_differences(self.case, self.real.outcome, self.other, limit)
        return f"{heading}: outcomes {self.verdict.value}\n  {options}\n{differences}"

    def save(self, folder: Path) -> None:
        """Replace a folder by the scenario, both outcomes and the real brokers' files."""
        shutil.rmtree(folder, ignore_errors=True)
        write_scenario(self.case, folder)
        other = "real-again.txt" if self.verdict is Verdict.UNSTABLE else "simulated.txt"
        files = {
            **self.real.files,
            "real.txt": recording.format_case(self.case, self.real.outcome).encode(),
            other: recording.format_case(self.case, self.other).encode(),
        }
        for name, content in files.items():
            (folder / name).parent.mkdir(exist_ok=True)
            (folder / name).write_bytes(content)


def judge(case: Case, real: RealRun, simulated: Outcome) -> Trial:
    """Return the verdict on a simulated outcome."""
    verdict = Verdict.AGREES
    if find_differences(real.outcome, simulated):
        verdict = Verdict.KNOWN if known.explain(case, real.outcome, simulated) else Verdict.DIFFERS
    return Trial(case, verdict, real, simulated)


@dataclass(frozen=True)
class Sides:
    """The real brokers and the simulator."""

    real: RealSide
    simulated: SimulatedSide

    async def compare(self, case: Case) -> Trial:
        """Return the verdict after one run on each side."""
        real = await self.real.run(case)
        if real is None:
            return Trial(case, Verdict.LATE, RealRun({}), {})
        return judge(case, real, await self.simulated.run(case))

    async def confirm(self, trial: Trial) -> Trial:
        """Return the same trial if a second real run has the same outcome, or else say why not."""
        if trial.verdict is Verdict.LATE:
            return trial
        again = await self.real.run(trial.case)
        if again is None:
            return Trial(trial.case, Verdict.LATE, trial.real, trial.other)
        if again.outcome != trial.real.outcome:
            return Trial(trial.case, Verdict.UNSTABLE, trial.real, again.outcome)
        return trial
