# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Compares messages over slow links without loss with those of a real Linux (doc/tcp.rst).

transfers-linux.csv holds what tools/record_transfers.py measured. In the simulation, a message is
an MQTT packet of the same size, on its way to the broker or from it.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any, Mapping

import pandas as pd

from .._base.text import human, print_table
from .._results.merge import write_text
from . import both_levels

RECORDED = Path(__file__).with_name("transfers-linux.csv")
LIMIT_PERCENT = 10.0
HELD_OUT = 3  # every third point had no part in the design of the model
LEVELS = ("packet", "message")
TOPIC = "t"
STAGES = {"up": "to_broker_s", "down": "to_subscriber_s"}  # of telemetry.csv, by direction


def read_recorded() -> pd.DataFrame:
    """Return the measured points."""
    points = pd.read_csv(RECORDED, comment="#")
    return points.assign(held_out=points.index % HELD_OUT == HELD_OUT - 1)


def make_scenario(point: Mapping[str, Any]) -> dict[str, Any]:
    """Return the scenario of a row of the recording."""
    size, interval = point["size_bytes"], point["interval_ms"]
    header = 1 + (size.bit_length() + 6) // 7 + 2 + len(TOPIC)  # MQTT 3.1.1, section 3.3
    client, other = "publisher", "subscriber"
    if point["direction"] == "down":
        client, other = other, client
    delay = f"{500 * point['round_trip_ms']}us"
    return {
        "network.links": [
            {"nodes": client, "rate": f"{point['rate_mbps']}Mbps", "delay": delay},
            {"nodes": other, "rate": "10Gbps", "delay": "0s"},
        ],
        "crypto.profile": "x86-server",  # both ends ran on a server
        "mqtt": {"protocolVersion": 4, "keepAlive": "0s", "noDelay": True},
        "traffic.duration": f"{point['messages'] * interval}ms",
        "traffic.publishers": {
            "topic": TOPIC,
            "payload": f"{size - header}B",
            "interval": f"{interval}ms",
        },
    }


def compare(points: pd.DataFrame, jobs: int | None) -> pd.DataFrame:
    """Return rows of the recording with the simulated mean time and its error, at each level."""
    scenarios = [make_scenario(point) for point in points.to_dict("records")]
    means = both_levels.simulate(scenarios, _read_stages, jobs)
    rows = points.copy()
    for place, level in enumerate(LEVELS):
        stages = zip(means, points["direction"])
        rows[f"{level}_s"] = [pair[place][STAGES[direction]] for pair, direction in stages]
        rows[f"{level}_percent"] = 100 * (rows[f"{level}_s"] / rows["time_s"] - 1)
    return rows


def run(out: Path, jobs: int | None) -> None:
    """Prints how both levels agree with the recording, and writes transfers.csv."""
    rows = compare(read_recorded(), jobs)
    out.mkdir(parents=True, exist_ok=True)
    write_text(out / "transfers.csv", rows.to_csv(index=False, float_format="%.5g"))
    cells = []
    for name, points in (("all", rows), ("held out", rows[rows["held_out"]])):
        for level in LEVELS:
            errors = points[f"{level}_percent"].abs()
            agreeing = f"{(errors <= LIMIT_PERCENT).sum()} of {len(errors)}"
            cells.append(
                [name, level, agreeing, f"{errors.median():.1f} %", f"{errors.max():.1f} %"]
            )
    head = ("points", "level", f"within {LIMIT_PERCENT:g} %", "median error", "largest error")
    print_table("messages over links without loss, against Linux", head, cells, head[:2])
    for row in rows[rows["packet_percent"].abs() > LIMIT_PERCENT].itertuples():
        print(
            f"differs: {row.messages} × {row.size_bytes} B {row.direction}, {row.rate_mbps} Mbps, "
            f"round trip {row.round_trip_ms} ms: {human(row.packet_s, 's')} at packet level, "
            f"{human(row.time_s, 's')} on Linux"
        )
    print(f"results: {out / 'transfers.csv'}")


def _read_stages(folder: Path) -> pd.Series[float]:
    return pd.read_csv(folder / "telemetry.csv")[list(STAGES.values())].mean()
