# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`calibrate --broker mosquitto`: measures a saturated mosquitto on this machine."""

from __future__ import annotations

import datetime
import os
import platform
import random
from dataclasses import dataclass
from pathlib import Path
from typing import Callable, Sequence

from .._subjects.load import FULL
from . import broker_memory, load_generator
from .broker_fit import Runs, average
from .broker_memory import Memory
from .broker_workloads import KB, Load, Pattern, Workload
from .load_generator import Sample
from .mosquitto import package_version

REPEATS = 8
# Each term of the cost model makes up much of at least two workloads.
WORKLOADS = (
    *(Workload(Pattern.VERIFICATION, devices) for devices in (6, 50, 200, 1500)),
    Workload(Pattern.VERIFICATION, 20, 1024 * KB),
    Workload(Pattern.PAIRS, 50, 16),
    Workload(Pattern.PAIRS, 300, 16, qos=1),
    Workload(Pattern.PAIRS, 20, 16, qos=1, tls=True),
    Workload(Pattern.FAN_IN, 50, 16, qos=2),
    Workload(Pattern.FAN_IN, 50, 16 * KB, qos=1),
    Workload(Pattern.FAN_IN, 50, 96 * KB),
    Workload(Pattern.FAN_IN, 50, 512 * KB, qos=1),
    Workload(Pattern.FAN_IN, 20, 8 * KB, tls=True),
    Workload(Pattern.FAN_OUT, 20, 16, tls=True),
    Workload(Pattern.FAN_OUT, 200, 16, qos=1),
    Workload(Pattern.FAN_OUT, 2500, 16),
    Workload(Pattern.FAN_OUT, 50, 128 * KB),
    Workload(Pattern.FAN_OUT, 20, 128 * KB, qos=1, tls=True),
)

Progress = Callable[[str, float], None]  # is told the current step, and the share that is done


@dataclass(frozen=True)
class Measurement:
    """What was measured on one machine."""

    about: dict[str, str]  # machine, kernel, broker and date
    memory: Memory
    runs: Runs

    @property
    def warnings(self) -> list[str]:
        """What was wrong with the conditions of the measurement."""
        utilization = average(
            sample.cpu / sample.duration
            for workload, samples in self.runs.items()
            if workload.load is Load.SATURATED
            for sample in samples
        )
        if utilization >= FULL:
            return []
        return [
            f"mosquitto was only {100 * utilization:.0f} % busy, so these are not the costs of a "
            "saturated broker; measure with two idle processors, and without taskset"
        ]


def calibrate(progress: Progress) -> Measurement:
    """Measure the workloads of a profile. @throws RuntimeError"""
    return measure(WORKLOADS, REPEATS, progress)


def measure(workloads: Sequence[Workload], repeats: int, progress: Progress) -> Measurement:
    """Run all workloads in rounds of random order, so that a machine's drift affects all alike.

    @throws RuntimeError
    """
    about = describe_machine()
    runs: dict[Workload, list[Sample]] = {workload: [] for workload in workloads}
    for repeat in range(repeats):
        shuffled = random.Random(repeat).sample(workloads, len(workloads))
        for place, workload in enumerate(shuffled):
            progress(f"round {repeat + 1} of {repeats}", (repeat + place / len(shuffled)) / repeats)
            runs[workload].append(load_generator.run(workload))
    return Measurement(about, broker_memory.measure(), runs)


def describe_machine() -> dict[str, str]:
    """Return the processor, kernel, broker and date."""
    model = "unknown processor"
    for line in Path("/proc/cpuinfo").read_text(encoding="utf-8").splitlines():
        if line.startswith(("model name", "Model")):  # the latter on a Raspberry Pi
            model = line.split(":", 1)[1].strip()
            break
    return {
        "machine": f"{model}, {os.cpu_count()} processors, {platform.machine()}",
        "kernel": f"{platform.system()} {platform.release()}",
        "broker": f"mosquitto {package_version()}",
        "date": datetime.date.today().isoformat(),
    }
