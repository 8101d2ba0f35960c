# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The runs behind figures 9 to 20 of the IoT service platform's paper, and what is measured of them."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import Any, Iterator, Mapping, Sequence

import numpy as np
import pandas as pd
import yaml

from .._base.places import SCENARIOS
from .._base.points import Point, parse_quantity
from .._runs.scenario import Scenario

SCENARIO = SCENARIOS / "fabric-testbed.yaml"

# What the figures vary: column of the tables here, key of the scenario, and its values in the paper.
KEYS = {"batch": "fabric.BatchSize.PreferredMaxBytes", "timeout": "fabric.BatchTimeout",
        "connections": "workload.clients"}
BASE = {"batch": "2MB", "timeout": "2s", "connections": 10}
BATCHES = ("128KB", "256KB", "512KB", "1MB", "2MB", "4MB", "8MB")
TIMEOUTS = ("500ms", "1s", "2s", "4s", "8s")
MANY = 2000
# What each figure varies; None: it shows only the base.
VARIED = {9: "batch", 10: "batch", 11: None, 12: None, 13: "batch", 14: "batch",
          15: "timeout", 16: "timeout", 17: "timeout", 18: "timeout", 19: "connections", 20: "connections"}

SINGLE_READS = ("query device", "query service", "query request")
LONG_LISTS = ("query all services", "query all requests")  # of 200 entries
LISTS = ("query all devices", *LONG_LISTS)
READS = (*SINGLE_READS, *LISTS)
WRITES = ("register service", "request", "respond", "remove request", "deregister service")
ONCE = ("register device", "register first service", "deregister device")  # one for each connection

# What thousands of connections cost is shown by one write and one read, after what these need.
OF_MANY = (*ONCE[:2], "request", "query request")

# Column of a host's usage, and of resources.csv: bytes of which each row has those since the last.
BYTES = {"received": "rx_bytes", "sent": "tx_bytes", "written": "disk_write_bytes",
         "read": "disk_read_bytes"}


@dataclass(frozen=True)
class Measured:
    """What rounds came to at some points.

    Both tables have the columns of KEYS (batch in MB, timeout in s) and `round`.
    """

    rounds: pd.DataFrame  # throughput [1/s], latency [s], duration [s], in_flight
    hosts: pd.DataFrame  # host, role, cpu [%], memory [MB], and those of BYTES [MB]

    def select(self, values: Mapping[str, Any]) -> Measured:
        """What has these values, or one of a list, in the columns of these names."""
        lists = {name: value if isinstance(value, list) else [value]
                 for name, value in values.items()}
        return Measured(*(table[np.logical_and.reduce(
            [table[name].isin(found) for name, found in lists.items()])]
            for table in (self.rounds, self.hosts)))

    def of(self, names: Sequence[str]) -> Measured:
        """What belongs to the rounds of these names that all points have."""
        points = len(self.rounds[list(KEYS)].drop_duplicates())
        counts = self.rounds["round"].value_counts()
        return self.select({"round": [name for name in names if counts.get(name) == points]})


def make_points(figure: int | None = None) -> list[Point]:
    """Each combination that one figure or any shows, once, numbered as among all. @throws ScenarioError"""
    settings = [{**BASE, "batch": batch} for batch in BATCHES]
    settings += [{**BASE, "timeout": timeout} for timeout in TIMEOUTS if timeout != BASE["timeout"]]
    settings.append({**BASE, "connections": MANY})
    return [_make_point(number, values) for number, values in enumerate(settings, 1)
            if figure is None or all(values[name] == BASE[name] for name in KEYS if name != VARIED[figure])]


def _make_point(number: int, values: Mapping[str, Any]) -> Point:
    scenario = Scenario.load(SCENARIO)
    for name, value in values.items():
        scenario.set(KEYS[name], value)
    scenario.set("workload.rounds", list(_rounds(scenario, values)))
    label = ",".join(f"{name}={value}" for name, value in values.items())
    return Point.of(number, {name: str(value) for name, value in values.items()}, label, scenario.core)


def _rounds(scenario: Scenario, values: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Those of the testbed's rounds that a point is for, with a device for each connection.

    Long lists take half of a run's time. Like all reads they never meet an orderer, whose settings the
    sweeps vary, so that the base alone has them.
    """
    connections = values["connections"]
    for found in yaml.safe_load(scenario.to_yaml())["workload"]["rounds"]:
        name = found["label"]
        if name in OF_MANY if connections == MANY else values == BASE or name not in LONG_LISTS:
            yield {**found, "txNumber": connections} if name in ONCE else found


def read(folders: Mapping[Path, Mapping[str, str]]) -> Measured:
    """The tables of some runs. @param folders of the runs, and the values of each one's point"""
    rounds, hosts = [], []
    for folder, values in folders.items():
        place = {name: to_number(text) for name, text in values.items()}
        found = measure_rounds(pd.read_csv(folder / "transactions.csv"))
        rounds.append(found.assign(**place))
        hosts.append(measure_hosts(pd.read_csv(folder / "resources.csv"), found).assign(**place))
    return Measured(pd.concat(rounds, ignore_index=True), pd.concat(hosts, ignore_index=True))


def to_number(text: Any) -> float:
    """A value of a point as the tables have it."""
    value, unit = parse_quantity(text) or (np.nan, "")
    return value / 2**20 if unit == "B" else value


def measure_rounds(transactions: pd.DataFrame) -> pd.DataFrame:
    """What Caliper reports of each round of one run, and when it began and ended [s]."""
    groups = transactions.groupby("round", sort=False)
    begin, end = groups["submit_s"].min(), groups["end_s"].max()
    valid = transactions[transactions["code"].isin(["VALID", "OK"])]
    found = pd.DataFrame({"begin": begin, "end": end, "duration": end - begin,
                          "throughput": groups.size() / (end - begin),
                          "latency": valid.groupby("round")["latency_s"].mean()})
    return found.assign(in_flight=found["throughput"] * found["latency"]).reset_index()


def measure_hosts(resources: pd.DataFrame, rounds: pd.DataFrame) -> pd.DataFrame:
    """What the machines of orderers and peers used in each round of one run, all programs together.

    @param rounds with `begin` and `end` of each
    """
    tables = []
    for host, rows in resources[resources["role"] != "client"].groupby("host", sort=False):
        samples = rows.groupby("time_s")
        times = np.concatenate([[0.0], samples.size().index])
        seconds = _within(rounds, times, np.diff(times))
        tables.append(pd.DataFrame({
            "round": rounds["round"], "host": host, "role": rows["role"].iloc[0],
            "cpu": 100 * _within(rounds, times, samples["cpu_util"].first() * np.diff(times)) / seconds,
            "memory": _within(rounds, times, samples["memory_bytes"].sum() * np.diff(times))
                      / seconds / 1e6,
            **{name: _within(rounds, times, samples[column].sum()) / 1e6
               for name, column in BYTES.items()}}))
    return pd.concat(tables)


def _within(rounds: pd.DataFrame, times: np.ndarray, amounts: Any) -> np.ndarray:
    """What of some amounts, each since the time before, falls into each round."""
    total = np.concatenate([[0.0], np.cumsum(amounts)])
    return np.interp(rounds["end"], times, total) - np.interp(rounds["begin"], times, total)
