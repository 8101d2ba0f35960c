# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Times the answer for many groups of subscribers, for `./iot-ledger bench commands`:
`many_groups.py GROUPS FILE`.

Each group has its own publisher. The file gets the CPU time [s] of `Result.answer`, which includes
loading its libraries.
"""

from __future__ import annotations

import sys
import time
from pathlib import Path

import iotledger as il


def simulate(groups: int) -> il.Result:
    """Return the result of ten messages to each group."""
    topics = [f"line{number}" for number in range(groups)]
    traffic = {
        "duration": "10s",
        "publishers": [{"count": 1, "topic": f"{topic}/x", "interval": "1s"} for topic in topics],
        "subscribers": [{"topics": [f"{topic}/#"]} for topic in topics],
    }
    return il.run(
        {
            "network": {"fidelity": "message"},
            "crypto": {"execution": "modelled"},
            "require": "loss < 1% and p95 latency < 10s",
            "traffic": traffic,
        }
    )


if __name__ == "__main__":
    result = simulate(int(sys.argv[1]))
    began = time.process_time()
    print(result.answer)
    Path(sys.argv[2]).write_text(str(time.process_time() - began), encoding="utf-8")
