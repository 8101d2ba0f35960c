# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The TCP of a real machine over links that lose packets, beside the simulator's (doc/tcp.rst).

tcp-linux.csv holds what tools/record_tcp.py measured. The program publish-over-lossy-link simulates the same
clients. Where, say, 5 % of the packets are lost, the 95th percentile lies on a step between messages that
were delayed and those that were not. So a quantile is compared with the nearest value that was measured
within two percentage points of it.
"""

from __future__ import annotations

import io
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pandas as pd

from .._base.places import DATA
from .._runs.executors import default_jobs
from .comparison import Comparison, print_table, write_csv

PROGRAM = DATA / "build" / "examples" / "publish-over-lossy-link"
RECORDED = Path(__file__).with_name("tcp-linux.csv")
PERCENTILES = (50, 95)
NEIGHBOURS = 2  # percentage points
LIMIT_PERCENT = 20.0

# The clients that were recorded.
SPARSE_CLIENTS, SPARSE_SECONDS, SPARSE_INTERVAL = 40, 900, 10.0
BUSY_CLIENTS, BUSY_SECONDS, BUSY_WINDOW = 2, 120, 20  # mosquitto's clients send 20 ahead
LARGE_CLIENTS = 5
MESSAGE, LARGE_MESSAGE = 1024, 102400  # [B]

# Arguments of the program for each kind of client. More busy clients give a steadier estimate of what
# happens to each.
PATTERNS = {
    "sparse": [f"--clients={SPARSE_CLIENTS}", f"--size={MESSAGE}",
               f"--interval={SPARSE_INTERVAL}s", f"--duration={SPARSE_SECONDS}s"],
    "busy": [f"--clients={4 * BUSY_CLIENTS}", f"--size={MESSAGE}",
             "--interval=0s", f"--window={BUSY_WINDOW}", f"--duration={BUSY_SECONDS}s"],
    "large": [f"--clients={LARGE_CLIENTS}", f"--size={LARGE_MESSAGE}",
              f"--interval={SPARSE_INTERVAL}s", f"--duration={SPARSE_SECONDS}s"],
}


def run(out: Path, jobs: int | None, stream=None) -> None:
    """Simulates all clients, prints the comparison and writes comparison.csv."""
    recorded = read_recorded()
    out.mkdir(parents=True, exist_ok=True)
    with ThreadPoolExecutor(jobs or default_jobs()) as pool:
        rows = [row for rows in pool.map(lambda each: compare(recorded, *each),
                                         recorded.groupby(["pattern", "loss_percent"]).groups)
                for row in rows]
    write_csv(rows, out / "comparison.csv")
    print_table(rows, stream)
    print(f"results: {out / 'comparison.csv'}")


def read_recorded() -> pd.DataFrame:
    """The measured distributions."""
    return pd.read_csv(RECORDED, comment="#")


def simulate(pattern: str, loss_percent: float) -> pd.DataFrame:
    """@return a row per message: seconds to its delivery and to its acknowledgement."""
    program = subprocess.run([str(PROGRAM), f"--loss={loss_percent / 100}", *PATTERNS[pattern]],
                             capture_output=True, text=True, check=True)
    return pd.read_csv(io.StringIO(program.stdout))


def compare(recorded: pd.DataFrame, pattern: str, loss_percent: float) -> list[Comparison]:
    """Both quantiles of both times of one kind of client at one share of lost packets."""
    if pattern not in PATTERNS:
        return []
    simulated = simulate(pattern, loss_percent)
    measured = recorded[(recorded["pattern"] == pattern)
                        & (recorded["loss_percent"] == loss_percent)].set_index("quantity")
    rows = []
    for quantity in ("delivery", "acknowledgement"):
        for percentile in PERCENTILES:
            found = float(simulated[f"{quantity}_s"].quantile(percentile / 100))
            least, most = (float(measured.loc[quantity, f"p{percentile + side}"])
                           for side in (-NEIGHBOURS, NEIGHBOURS))
            rows.append(Comparison(pattern, f"{quantity} p{percentile}", f"{loss_percent:g} % lost",
                                   "s", min(max(found, least), most), found, LIMIT_PERCENT,
                                   "predicted"))
    return rows
