# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How long does a reading take from a sensor to its subscriber, over a slow link?"""

import matplotlib.pyplot as plt

import iotledger as il

plant = {
    "network": {"link": {"rate": "64kbps", "delay": "20ms"}},
    "traffic": {
        "duration": "5min",
        "publishers": {"count": 10, "payload": "1KB", "arrivals": "poisson", "interval": "1s"},
    },
}
latency = 1000 * il.run(plant).telemetry["latency_s"]  # a row for each reading
print(
    f"{len(latency)} readings: fastest {latency.min():.0f} ms, mean {latency.mean():.0f} ms, "
    f"slowest {latency.max():.0f} ms"
)

figure, axes = plt.subplots(figsize=(5, 2.8), layout="constrained")
axes.hist(latency, bins=40, log=True)
axes.set(xlabel="latency [ms]", ylabel="readings")
figure.savefig("first_run.png")
