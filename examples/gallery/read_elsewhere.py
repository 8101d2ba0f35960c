# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Where does the time of an operation go? SQL answers from the CSV files alone.

`./iot-ledger run quickstart` writes them. An argument names another folder of results.
"""

import csv
import sqlite3
import sys
from pathlib import Path

import matplotlib.pyplot as plt

folder = Path(sys.argv[1] if len(sys.argv) > 1 else "results/quickstart")
header, *rows = csv.reader((folder / "operations.csv").read_text(encoding="utf-8").splitlines())
database = sqlite3.connect(":memory:")
database.execute(f"create table operations {tuple(header)}")
database.executemany(f"insert into operations values ({', '.join('?' * len(header))})", rows)

QUERY = """
    select operation,
           100 * sum(keygen_s + crypto_s) / sum(latency_s),
           100 * sum(network_s) / sum(latency_s),
           1000 * avg(latency_s)
    from operations where outcome = 'ok' group by operation
"""

figure, axes = plt.subplots(figsize=(5, 2.8), layout="constrained")
for operation, keys, network, mean in database.execute(QUERY):
    print(
        f"{operation}: {mean:.0f} ms, of which {keys:.0f}% cryptography and {network:.0f}% network"
    )
    bars = axes.barh(
        operation,
        [keys, network, 100 - keys - network],
        left=[0, keys, keys + network],
        color=["C0", "C1", "C2"],
    )
axes.set(xlabel="share of the latency [%]", xlim=(0, 100))
axes.legend(
    bars, ["cryptography", "network", "programs"], loc="lower right", bbox_to_anchor=(1, 1), ncols=3
)
figure.savefig("read_elsewhere.png")
