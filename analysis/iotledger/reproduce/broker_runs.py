# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The runs of a real mosquitto with which the simulated broker is compared, and their file."""

from __future__ import annotations

import csv
import io
import json
from dataclasses import asdict, fields, replace
from pathlib import Path

from .._calibrate import broker_calibration, load_generator
from .._calibrate.broker_calibration import Measurement, Progress
from .._calibrate.broker_memory import Memory
from .._calibrate.broker_workloads import KB, Load, Pattern, Workload
from .._calibrate.load_generator import Sample

RECORDED = Path(__file__).with_name("broker-mosquitto.csv")
DEVICES = (3, 10, 30, 100, 300, 1000, 2000)
UTILIZATION = 0.4  # of the broker, by verifications that do not saturate it
# None of these is a workload of the calibration.
VERIFICATIONS = tuple(Workload(Pattern.VERIFICATION, devices) for devices in DEVICES)
OTHERS = (
    Workload(Pattern.VERIFICATION, 100, qos=1),
    Workload(Pattern.VERIFICATION, 30, tls=True),
    Workload(Pattern.VERIFICATION, 100, 100 * KB),
    *(Workload(Pattern.FAN_IN, 100, 64, qos) for qos in (0, 1, 2)),
    Workload(Pattern.FAN_IN, 2000, 64, qos=1),
    Workload(Pattern.FAN_IN, 30, 64, qos=1, tls=True),
    Workload(Pattern.FAN_IN, 100, 4 * KB),
    Workload(Pattern.FAN_IN, 100, 256 * KB, qos=1),
    Workload(Pattern.FAN_IN, 100, 1024 * KB),
    Workload(Pattern.FAN_OUT, 10, 64),
    Workload(Pattern.FAN_OUT, 100, 64, qos=2),
    Workload(Pattern.FAN_OUT, 1000, 64, qos=1),
    Workload(Pattern.FAN_OUT, 100, 32 * KB),
    Workload(Pattern.FAN_OUT, 30, 4 * KB, tls=True),
    Workload(Pattern.FAN_OUT, 30, 256 * KB, qos=2, tls=True),
    Workload(Pattern.PAIRS, 100, 64, qos=1),
    *(Workload(Pattern.FAN_OUT, count, 64, load=Load.SERIAL) for count in (10, 100, 2000)),
)


def measure(progress: Progress) -> Measurement:
    """Measure the workloads of the calibration and of the comparison, interleaved."""
    workloads = [*broker_calibration.WORKLOADS, *VERIFICATIONS, *OTHERS]
    progress("choosing the rates", 0.0)
    for saturated in VERIFICATIONS:
        pilot = load_generator.run(saturated)
        rate = float(f"{UTILIZATION * pilot.completions / pilot.duration:.2g}")
        for load in (Load.SERIAL, Load.POISSON):
            workloads.append(replace(saturated, load=load, rate=rate))
    return broker_calibration.measure(workloads, broker_calibration.REPEATS, progress)


def to_csv(measurement: Measurement) -> str:
    """Return two comments, with the machine and its memory figures, and a row for each run."""
    text = io.StringIO()
    print("#", json.dumps(measurement.about), file=text)
    print("#", json.dumps(asdict(measurement.memory)), file=text)
    names = [field.name for field in (*fields(Workload), *fields(Sample))]
    table = csv.DictWriter(text, names, lineterminator="\n")
    table.writeheader()
    for workload, samples in measurement.runs.items():
        words = {"pattern": workload.pattern.value, "load": workload.load.value}
        for sample in samples:
            numbers = {name: round(value, 9) for name, value in asdict(sample).items()}
            table.writerow({**asdict(workload), **words, **numbers})
    return text.getvalue()


def from_csv(text: str) -> Measurement:
    """Return the measurement that `to_csv` has written."""
    about, memory, *lines = text.splitlines()
    runs: dict[Workload, list[Sample]] = {}
    for row in csv.DictReader(lines):
        workload = Workload(
            pattern=Pattern(row["pattern"]),
            clients=int(row["clients"]),
            payload=int(row["payload"]),
            qos=int(row["qos"]),
            tls=row["tls"] == "True",
            load=Load(row["load"]),
            rate=float(row["rate"]),
        )
        sample = Sample(*(json.loads(row[field.name]) for field in fields(Sample)))
        runs.setdefault(workload, []).append(sample)
    return Measurement(json.loads(about[1:]), Memory(**json.loads(memory[1:])), runs)
