# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Tables 3 and 4 of the MQTT paper (see paper-mqtt-tables.csv), from paper-mqtt-testbed.yaml.

A table's value is compared with the median of the simulated latencies: the paper gives one value
and not how it was averaged, and only in a typical run do 3 devices meet no delay while the slowest
of 100 meets a long one.
"""

from __future__ import annotations

from pathlib import Path

import pandas as pd

from .._base.places import SCENARIOS
from .._base.progress import for_stream
from .._results.result import Result
from .._runs import sweeps
from .._runs.scenario import Scenario
from . import mqtt_plot
from .comparison import Comparison, print_table, write_csv

SCENARIO = SCENARIOS / "paper-mqtt-testbed.yaml"
PUBLISHED = Path(__file__).with_name("paper-mqtt-tables.csv")
DEVICES = "keyVerification.devices"
PROTOCOL = "keyVerification.protocol"
FITTED = (3, 100)  # devices; the other columns are predictions
LEFT_OUT = "L_TopicSubscribe"  # of the fit
NOT_FITTED = "not fitted"
LIMIT_PERCENT = {"fitted": 10.0, "predicted": 20.0, NOT_FITTED: 20.0}

# What the paper calls them, and the operation of which protocol they are here.
OPERATIONS = {
    "L_Reg": ("mtp", "register"),
    "L_DeviceToDevice (PubCheck)": ("mtp", "pubcheck"),
    "L_DeviceToDevice (DataSend)": ("mtp", "datasend"),
    "L_TopicRegistration": ("sscp", "topic-register"),
    "L_TopicSubscribe": ("sscp", "topic-subscribe"),
    "L_TopicTransmission (DataSend)": ("sscp", "topic-send"),
}


def run(out: Path, jobs: int | None, stream=None) -> None:
    """Simulates the testbed, prints the comparison, writes comparison.csv and a plot."""
    scenario = Scenario.load(SCENARIO)
    plan = sweeps.make_plan(scenario.core, out)
    sweeps.execute(plan, jobs, progress=for_stream(), replace=True)
    latencies = Result(out).operations
    rows = compare(read_published(), latencies)
    write_csv(rows, out / "comparison.csv")
    mqtt_plot.draw(rows, quartiles(latencies), out / "paper-mqtt-tables.png")
    print_table(rows, stream)
    print(f"{LEFT_OUT} is not fitted, because its published value is too short for a round trip to the broker; "
          "see 'Largest differences' in doc/paper-mqtt.rst", file=stream)
    print(f"results: {out / 'comparison.csv'}, {out / 'paper-mqtt-tables.png'}")


def read_published() -> pd.DataFrame:
    """The tables: columns table, quantity, devices, seconds."""
    return pd.read_csv(PUBLISHED, comment="#")


def medians(operations: pd.DataFrame) -> pd.Series:
    """Median latency [s] of the operations that went well, by protocol, operation and devices."""
    went_well = operations[operations["outcome"] == "ok"]
    return went_well.groupby(["protocol", "operation", DEVICES])["latency_s"].median()


def quartiles(operations: pd.DataFrame) -> dict[str, pd.DataFrame]:
    """For each quantity, the latency [s] by devices, in the columns 0.25, 0.5 and 0.75."""
    went_well = operations[operations["outcome"] == "ok"]
    return {name: went_well[(went_well["protocol"] == protocol) & (went_well["operation"] == operation)]
            .groupby(DEVICES)["latency_s"].quantile([0.25, 0.5, 0.75]).unstack()
            for name, (protocol, operation) in OPERATIONS.items()}


def compare(published: pd.DataFrame, operations: pd.DataFrame) -> list[Comparison]:
    """A comparison per cell of the tables; a cell without operations has NaN."""
    simulated = medians(operations)
    rows = []
    for cell in published.itertuples():
        role = "fitted" if cell.devices in FITTED else "predicted"
        if role == "fitted" and cell.quantity == LEFT_OUT:
            role = NOT_FITTED
        key = (*OPERATIONS[cell.quantity], cell.devices)
        rows.append(Comparison(f"table {cell.table}", cell.quantity, f"{cell.devices} devices", "s",
                               cell.seconds, float(simulated.get(key, float("nan"))),
                               LIMIT_PERCENT[role], role))
    return rows
