# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Fits what the MQTT paper does not say of its machine to the columns of 3 and 100 devices.

    PYTHONPATH=analysis /usr/bin/python3 tools/fit_mqtt.py

writes profiles/paper-mqtt-testbed.yaml and the scheduling of scenarios/paper-mqtt-testbed.yaml.

1. Without delays, four costs are fitted to the column of 3 devices: making a device's and a topic's key
   pair (L_Reg, L_TopicRegistration), a message (PubCheck), a byte of data (both DataSends).
2. With delays, for each probability of a delay: the mean delay of handling a message is fitted to what
   waits for the slowest of 100 devices, that of answering to PubCheck.
3. Nothing but the column of 3 devices tells the probability itself, and only that it is small: a typical
   run there meets no delay. The largest one is taken with which that column still holds.
"""

from __future__ import annotations

import os
import re
import statistics
import sys
import tempfile
from pathlib import Path

from iotledger._runs.scenario import Scenario
from iotledger._runs.sweep_api import sweep
from iotledger.reproduce import mqtt

import testbed_profile
from testbed_profile import Costs

COLUMN_3, COLUMN_100 = mqtt.FITTED
PROBABILITIES = (0.12, 0.14, 0.16, 0.18, 0.20)
SLOWEST = ("L_Reg", "L_DeviceToDevice (DataSend)", "L_TopicRegistration",
           "L_TopicTransmission (DataSend)")
SCHEDULING = "keyVerification.scheduling"
STEPS = 3


def main() -> None:
    """Fits, and writes the profile and the scenario."""
    published = read_columns()
    costs = fit_costs(published[COLUMN_3])
    print(f"costs: {costs}")
    chosen = None
    for probability in PROBABILITIES:
        delays = fit_delays(published[COLUMN_100], costs, probability)
        column = simulate(COLUMN_3, costs, probability, delays)
        worst = max(abs(column[name] / published[COLUMN_3][name] - 1) for name in column
                    if name != "L_TopicSubscribe")
        print(f"probability {probability}: handling {delays[0]:.3f} s, answer {delays[1]:.3f} s, "
              f"worst of 3 devices {100 * worst:.1f} %")
        if worst <= mqtt.LIMIT_PERCENT["fitted"] / 100:
            chosen = probability, delays
    if chosen is None:
        sys.exit("no probability leaves the column of 3 devices undelayed")
    testbed_profile.write(costs)
    write_scheduling(*chosen)
    print(f"written: {testbed_profile.PROFILE}, {mqtt.SCENARIO}")


def read_columns() -> dict[int, dict[str, float]]:
    """The published latencies [s] by number of devices and quantity."""
    table = mqtt.read_published()
    return {devices: dict(zip(rows["quantity"], rows["seconds"]))
            for devices, rows in table.groupby("devices")}


def simulate(devices: int, costs: Costs, probability: float,
             delays: tuple[float, float]) -> dict[str, float]:
    """Median latencies [s] by quantity. @param delays mean of handling and of answering [s]"""
    with tempfile.TemporaryDirectory() as folder:
        testbed_profile.write(costs, Path(folder) / testbed_profile.PROFILE.name)
        os.environ["IOT_LEDGER_PROFILES"] = folder  # for the workers too
        scenario = Scenario.load(mqtt.SCENARIO)
        scenario.set(f"{SCHEDULING}.delayProbability", probability)
        scenario.set(f"{SCHEDULING}.handlingDelay", f"{delays[0]}s")
        scenario.set(f"{SCHEDULING}.answerDelay", f"{delays[1]}s")
        result = sweep(scenario, {mqtt.PROTOCOL: ["mtp", "sscp"], mqtt.DEVICES: [devices]})
        medians = mqtt.medians(result.operations)
    return {name: medians[(*key, devices)] for name, key in mqtt.OPERATIONS.items()}


def fit_costs(column: dict[str, float]) -> Costs:
    """Costs with which 3 devices take the published times when nothing waits."""
    costs = Costs(column["L_Reg"], column["L_TopicRegistration"], 3e-4, 3e-8)
    for _ in range(STEPS):
        found = simulate(COLUMN_3, costs, 0, (0, 0))
        costs.device_keygen += column["L_Reg"] - found["L_Reg"]
        costs.topic_keygen += column["L_TopicRegistration"] - found["L_TopicRegistration"]
        costs.message *= (column["L_DeviceToDevice (PubCheck)"]
                          / found["L_DeviceToDevice (PubCheck)"])
        costs.data_byte *= statistics.mean(column[name] / found[name] for name in SLOWEST
                                           if name.endswith("(DataSend)"))
    return costs


def fit_delays(column: dict[str, float], costs: Costs, probability: float) -> tuple[float, float]:
    """Mean delays [s] with which 100 devices take the published times."""
    undelayed = simulate(COLUMN_100, costs, 0, (0, 0))
    handling, answer = 0.25, 1.0
    for _ in range(STEPS):
        found = simulate(COLUMN_100, costs, probability, (handling, answer))
        handling *= statistics.mean((column[name] - undelayed[name])
                                    / (found[name] - undelayed[name]) for name in SLOWEST)
        check = "L_DeviceToDevice (PubCheck)"
        answer *= (column[check] - undelayed[check]) / (found[check] - undelayed[check])
    return handling, answer


def write_scheduling(probability: float, delays: tuple[float, float]) -> None:
    """Puts the fitted scheduling in the scenario's lines."""
    text = mqtt.SCENARIO.read_text(encoding="utf-8")
    for key, value in (("delayProbability", f"{probability:g}"),
                       ("handlingDelay", f"{1e3 * delays[0]:.0f}ms"),
                       ("answerDelay", f"{1e3 * delays[1]:.0f}ms")):
        text, count = re.subn(rf"(?m)^( *{key}: ).*$", rf"\g<1>{value}", text)
        assert count == 1, key
    mqtt.SCENARIO.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
