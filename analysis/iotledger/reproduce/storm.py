# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The reconnect storm (doc/faults.rst): a real mosquitto beside the simulator, and what
each remedy brings.

storm-mosquitto.csv holds what tools/record_storm.py measured.
"""

from __future__ import annotations

import statistics
from pathlib import Path
from typing import IO, Any, Mapping

import pandas as pd

from .._base import text
from .._base.places import PROFILES, SCENARIOS
from .._base.points import Point
from .._base.progress import for_stream
from .._calibrate.host_costs import HostCosts, Operation
from .._results.merge import write_text
from .._runs import single, sweeps
from .._runs.scenario import Scenario
from .._subjects import outages, reconnects
from .comparison import Comparison, print_table, write_csv

RECORDED = Path(__file__).with_name("storm-mosquitto.csv")
CLIENTS = 500  # of a storm that was recorded
BROKERS = {"broker": ""}  # of the scenarios, as `reconnects.waits` takes them
CROWD = 100  # clients that mosquitto's listen backlog has room for
# On a shared machine, the slowest sample of a CPU time is about so far above the quickest.
LIMIT_PERCENT = 50.0

TICKETS = {"network.tls.resumption": True, "network.tls.lastingTicketKey": True}
# What each changes in scenarios/broker-restart.yaml, at the first point of its sweep.
REMEDIES: dict[str, dict[str, Any]] = {
    "none": {},
    "jitter of 10 s": {"mqtt.reconnectJitter": "10s"},
    "jitter of 30 s": {"mqtt.reconnectJitter": "30s"},
    "ECDSA instead of RSA": {"network.tls.certificate": "ecdsa-p256"},
    "tickets": {"network.tls.resumption": True},
    "tickets with a persistent key": TICKETS,
    "four bridged brokers": {
        "mqtt.bridgedBrokers": 4,
        "faults": [{"type": "crash", "node": "broker*", "at": "100s", "until": "130s"}],
    },
    "four threads": {"mqtt.threads": 4, "hosts.broker.cores": 4},
    "persistent sessions": {
        "mqtt.qos": 1,
        "mqtt.persistence": True,
        "mqtt.autosaveInterval": "10s",
    },
    "a listen backlog of 4096": {"mqtt.listenBacklog": 4096},
}

# The recording's setting. The clients are back 1 s after the restart, at RETURN.
LOOPBACK = (
    "\n"
    "name: loopback\n"
    "crypto: { profile: x86-server }\n"
    "network: { fidelity: message, link: { rate: 10Gbps, delay: 100us }, "
    "links: [{ nodes: subscriber1, delay: 100us }] }\n"
    "mqtt: { noDelay: true, reconnectJitter: 0s, keepAlive: 10min, mosquitto: 2.0.11 }\n"
    "traffic: { duration: 20s, startSpread: 5s, patience: 10s, publishers: { interval: 1000h } }\n"
)
RESTART = {"type": "restart", "node": "broker", "at": "10s"}
RETURN = 11.0  # [s]


def run(out: Path, jobs: int | None, stream: IO[str] | None = None) -> None:
    """Prints the comparison and the remedies, and writes comparison.csv and remedies.csv.

    @throws SweepError if a run failed, SweepInterrupted
    """
    remedies = try_remedies(out, jobs)
    write_text(out / "remedies.csv", remedies.to_csv(index=False, lineterminator="\n"))
    rows = compare()
    write_csv(rows, out / "comparison.csv")
    print_table(rows, stream)
    text.print_table(
        "remedies: the time from the broker's restart until its clients received their CONNACK",
        list(remedies.columns),
        remedies.to_numpy().tolist(),
        texts=("remedy",),
    )
    print(f"results: {out / 'comparison.csv'}, {out / 'remedies.csv'}")


def changed(scenario: Scenario, *settings: Mapping[str, Any]) -> Scenario:
    """A copy with other values of some keys."""
    scenario = scenario.copy()
    for changes in settings:
        for key, value in changes.items():
            scenario.set(key, value)
    return scenario


def try_remedies(
    out: Path, jobs: int | None, settings: Mapping[str, Any] | None = None
) -> pd.DataFrame:
    """Makes the runs that are not there yet.

    @param settings of all
    @return a row of texts for each remedy
    """
    shipped = Scenario.load(SCENARIOS / "broker-restart.yaml")
    first = shipped.at_point({key: values[0] for key, values in shipped.axes.items()})
    points = []
    for number, (name, remedy) in enumerate(REMEDIES.items(), 1):
        scenario = changed(first, settings or {}, remedy)
        folder = name.replace(" ", "-")
        points.append(Point.of(number, {}, folder, scenario.core))
    plan = sweeps.plan_points(points, 1, out)
    with sweeps.locked(out):
        sweeps.make_runs(plan, sweeps.prepare(plan), jobs, progress=for_stream())
    rows = []
    for name, point in zip(REMEDIES, points):
        events = pd.read_csv(
            out / point.folder / "run1" / "events.csv",
            keep_default_na=False,
            na_values={"count": [""]},
        )
        numbers = range(1, REMEDIES[name].get("mqtt.bridgedBrokers", 0) + 1)
        bridged = {f"broker{number}": "broker" for number in numbers}
        wait = reconnects.waits(events, {**BROKERS, **bridged})["wait"]
        times = [
            text.human(time, "s") if wait.notna().all() else "never"
            for time in (wait.median(), wait.max())
        ]
        lost = int(events.loc[events["event"] == outages.LOST, "count"].sum())
        rows.append([name, *times, f"{lost:,}"])
    return pd.DataFrame(rows, columns=["remedy", "p50", "last client", "readings lost"])


def read_recorded() -> pd.DataFrame:
    """The samples' `least`, `median` and `most`, by connection and quantity."""
    return pd.read_csv(RECORDED, comment="#", index_col=["connection", "quantity"])


def find_speed() -> float:
    """Return the speed of the recording's machine, relative to the default host profile.

    It follows from the recorded signatures, which are not among the compared figures.
    """
    server = HostCosts(PROFILES / "x86-server.yaml")
    measured = read_recorded()["median"]
    signatures = {
        "ecdsa-p256": Operation("ecdsa-p256-sign"),
        "rsa-2048": Operation("rsa-oaep-decrypt", 2048),
    }
    ratios = [server.mean(row) / measured[name, "sign"] for name, row in signatures.items()]
    return statistics.geometric_mean(ratios)


def compare() -> list[Comparison]:
    """The broker's CPU time for each kind of connection, and the course of its storms."""
    measured = read_recorded()["median"]
    machine = {"hosts.broker.speed": round(find_speed(), 2)}
    rows = []
    for connection in measured.index.unique(0):
        scenario = changed(on_loopback(connection), machine)
        found = {"cpu": simulate_cpu(scenario)}
        if (connection, "left") in measured:
            found["left"] = simulate_cpu(scenario, leaves=True)
        if (connection, "last") in measured:
            wait = simulate_storm(scenario)
            found.update(half=wait.median(), last=wait.max())
        rows += [
            Comparison(
                "mosquitto",
                quantity,
                connection,
                "s",
                measured[connection, quantity],
                value,
                LIMIT_PERCENT,
                "predicted",
            )
            for quantity, value in found.items()
        ]
    return sorted(rows, key=lambda row: row.item in ("half", "last"))


def on_loopback(connection: str) -> Scenario:
    """Return the scenario of the recording. @param connection as the recording names it"""
    certificate, _, tickets = connection.partition(" with ")
    tls = {
        "network.transport": "tls",
        "network.tls.group": "p-256",
        "network.tls.certificate": certificate,
    }
    return changed(
        Scenario.parse(LOOPBACK),
        {"faults": [RESTART]},
        {} if certificate == "tcp" else tls,
        TICKETS if tickets else {},
    )


def simulate_cpu(scenario: Scenario, leaves: bool = False) -> float:
    """Return the broker's CPU time for a client [s].

    @param leaves the clients crash after their ClientHello
    """
    scenario = changed(scenario, {"traffic.publishers.count": CROWD - 1})  # and the subscriber
    if leaves:  # The restart, SYN and its answer take 0.3 ms, a key share less than 0.2 ms.
        crashes = [
            {"type": "crash", "node": node, "at": f"{RETURN + 0.0005}s"}
            for node in ("publisher*", "subscriber1")
        ]
        scenario.set("faults", [RESTART, *crashes])
    rows = single.run(scenario).resources
    broker = rows[rows["node"] == "broker"]
    seconds = broker["cpu_util"] * broker["time_s"].diff()
    return float(seconds[broker["time_s"] > RETURN - 1].sum()) / CROWD


def simulate_storm(scenario: Scenario) -> pd.Series:
    """@return the time from their SYN until clients that share one core have their CONNACK [s]."""
    settings = {
        "traffic.publishers.count": CLIENTS - 1,
        "hosts.clients": {"nodes": ["publisher*"], "shared": True},
    }
    waits = reconnects.waits(single.run(changed(scenario, settings)).events, BROKERS)
    return waits["ended"] + waits["wait"] - RETURN
