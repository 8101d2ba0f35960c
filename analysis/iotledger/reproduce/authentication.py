# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`reproduce authentication`: schemes and TLS on real sockets against the calibrated simulator."""

from __future__ import annotations

import itertools
import sys
import warnings
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any, Callable, Sequence

import pandas as pd

from .._base import progress, text
from .._results.merge import write_text
from .._runs import single
from . import authentication_runs
from .authentication_points import POINTS, Load, Point, Scheme, Tls
from .authentication_runs import Figures

CLEARLY_APART = 2  # the ratio of two real figures above which their order has to be right
IN_TURN = 400  # authentications that give the CPU time. With resumption, only the first is full.
CLIENT_SPEED = 10_000  # the real clients compute nothing


@dataclass(frozen=True)
class Criterion:
    """A figure that is compared under some loads."""

    title: str
    figure: str  # a field of `Figures`
    loads: tuple[Load, ...]
    tolerance: int  # [%] of a time, or percentage points of a share

    @property
    def is_share(self) -> bool:
        """Whether the error is a difference, and not a ratio."""
        return self.figure == "failed"

    @property
    def error_unit(self) -> str:
        """The unit of errors and of the tolerance."""
        return "points" if self.is_share else "%"


CRITERIA = (
    Criterion("the server's CPU time under heavy load", "cpu_s", (Load.HEAVY,), 30),
    Criterion(
        "mean latency in bursts and with loss", "mean_latency_s", (Load.BURST, Load.LOSS), 25
    ),
    Criterion("failures in bursts", "failed", (Load.BURST,), 10),
)


def run(out: Path, measures: bool = False) -> None:
    """Print the comparison, and write comparison.csv.

    @param measures whether to measure this machine into @p out, instead of using the recording
    @throws RuntimeError if a measurement fails; OSError
    """
    out.mkdir(parents=True, exist_ok=True)
    recording = out.resolve() if measures else authentication_runs.RECORDED
    steps = progress.Steps(sys.stderr)
    try:
        if measures:
            authentication_runs.record(POINTS, recording, steps.update)
        rows = compare(POINTS, recording, steps.update)
    finally:
        steps.end()
    write_text(out / "comparison.csv", rows.to_csv(index=False, lineterminator="\n"))
    for criterion in CRITERIA:
        _print_figures(criterion, rows[rows["figure"] == criterion.figure])
    print(f"Pairs of times that really differ by over {CLEARLY_APART} times, in the wrong order:")
    for load, of_load in rows.groupby("load", sort=False):
        print("  {}: {} of {}".format(load, *count_reversed(of_load)))
    print("  all, also across these loads: {} of {}".format(*count_reversed(rows)))
    if not measures:
        print("These are recorded runs; add --measure to measure this machine.")
    print(f"results: {out / 'comparison.csv'}")


def compare(
    points: Sequence[Point], recording: Path, report: Callable[[str, float], None]
) -> pd.DataFrame:
    """Return a row for each criterion and point, with the medians of the rounds.

    Each round is simulated with its own profile, and with the time in which its clients started.
    """
    recorded = authentication_runs.read_recording(recording)
    rows = []
    for place, point in enumerate(points):
        report("simulating", place / len(points))
        real = recorded[(recorded["load"] == point.load.value) & (recorded["point"] == str(point))]
        runs = [
            simulate(point, authentication_runs.name_profile(recording, number), spread, number)
            for number, spread in zip(real["round"], real["spread_s"])
        ]
        simulated = pd.DataFrame(map(asdict, runs))
        for criterion in CRITERIA:
            if point.load in criterion.loads:
                figure = criterion.figure
                rows.append(_compare_figure(point, criterion, real[figure], simulated[figure]))
    return pd.DataFrame(rows)


def count_reversed(rows: pd.DataFrame) -> tuple[int, int]:
    """Return how many clearly different pairs of times are in the wrong order, and of how many."""
    is_reversed = []
    for criterion in CRITERIA:
        if criterion.is_share:
            continue
        ordered = rows[rows["figure"] == criterion.figure].sort_values("real")
        for low, high in itertools.combinations(ordered.to_dict("records"), 2):
            if high["real"] > CLEARLY_APART * low["real"]:
                is_reversed.append(high["simulated"] <= low["simulated"])
    return sum(is_reversed), len(is_reversed)


def simulate(point: Point, profile: Path, spread: float, number: int) -> Figures:
    """Simulate a point once. @param spread [s] within which the clients start"""
    load = {"interval": "1h", "duration": f"{spread + 1:.6f}s", "startSpread": f"{spread:.6f}s"}
    clients = point.clients
    if point.load is Load.HEAVY:  # the simulated CPU time does not depend on the load
        load, clients = {"interval": "20ms", "duration": f"{20 * IN_TURN}ms"}, 1
    scenario: dict[str, Any] = {
        "network.fidelity": "message",
        "network.link": {"rate": "10Gbps", "delay": f"{point.delay:g}s", "loss": point.loss},
        "crypto.profile": str(profile),
        "hosts.client.speed": CLIENT_SPEED,
        "authentication": {"parties": {"client": clients, "server": 1}, **load},
        "authentication.device": "client",
        **_describe_system(point.system, point.transport),
    }
    if point.receive_buffer:
        scenario["authentication.udp.receiveBuffer"] = f"{point.receive_buffer}B"
    with warnings.catch_warnings():  # the real server also gets its large messages in fragments
        warnings.filterwarnings("ignore", ".*authentication.udp.maxDatagramSize")
        result = single.run(scenario, run=number)
    is_good = result.authentications["outcome"] == "ok"
    server = result.resources[result.resources["node"] == "server1"]
    seconds = server["time_s"] - server["time_s"].shift(fill_value=0.0)
    return Figures(
        cpu_s=float((server["cpu_util"] * seconds).sum() / is_good.sum()),
        mean_latency_s=float(result.authentications.loc[is_good, "latency_s"].mean()),
        failed=float(1 - is_good.mean()),
        spread_s=spread,
    )


def _describe_system(system: Scheme | Tls, transport: str) -> dict[str, Any]:
    """Return the keys of a scenario that select a scheme or a handshake."""
    if isinstance(system, Tls):
        return {"authentication.scheme": "tls", "network.tls": asdict(system)}
    steps: list[dict[str, Any]] = []
    for trip in system.round_trips:
        steps.append({"from": "client", "to": "server", "size": f"{trip.request}B"})
        steps.append(
            {"from": "server", "compute": trip.compute, "to": "client", "size": f"{trip.reply}B"}
        )
    return {"authentication.transport": transport, "authentication.schemes": {system.name: steps}}


def _compare_figure(
    point: Point, criterion: Criterion, real: pd.Series[float], simulated: pd.Series[float]
) -> dict[str, Any]:
    error = 100 * (simulated.median() - real.median())
    if not criterion.is_share:
        error /= real.median()
    return {
        "figure": criterion.figure,
        "load": point.load.value,
        "point": str(point),
        "real": real.median(),
        "real_min": real.min(),
        "real_max": real.max(),
        "simulated": simulated.median(),
        "error": error,
        "error_unit": criterion.error_unit,
        "holds": abs(error) <= criterion.tolerance,
    }


def _print_figures(criterion: Criterion, rows: pd.DataFrame) -> None:
    def show(value: float) -> str:
        return f"{100 * value:.0f} %" if criterion.is_share else text.human(value, "s")

    unit = criterion.error_unit
    cells = []
    for row in rows.to_dict("records"):
        rounds = f"{show(row['real_min'])} to {show(row['real_max'])}"
        error = f"{round(row['error']):+d} {unit}"
        cells.append([row["point"], show(row["real"]), rounds, show(row["simulated"]), error])
    head = ["point", "real", "rounds", "simulated", "error"]
    text.print_table(criterion.title, head, cells, texts=("point",))
    errors = rows["error"]
    print(
        f"{rows['holds'].sum()} of {len(rows)} are within {criterion.tolerance} {unit}. The errors "
        f"range from {round(errors.min()):+d} to {round(errors.max()):+d} {unit}, and their median "
        f"size is {errors.abs().median():.0f} {unit}."
    )
