# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How many readings are lost when the broker is down for 20 seconds?"""

import matplotlib.pyplot as plt

import iotledger as il

outage = {
    "traffic": {"duration": "90s", "publishers": {"count": 20, "interval": "1s"}},
    "faults": [{"type": "crash", "node": "broker", "at": "30s", "until": "50s"}],
}
readings = il.run(outage).telemetry
lost = readings[readings["outcome"] == "lost"]["sent_s"]
print(
    f"{len(lost)} of {len(readings)} readings are lost, "
    f"from {lost.min():.0f} s to {lost.max():.0f} s"
)

figure, axes = plt.subplots(figsize=(5, 2.8), layout="constrained")
axes.hist(
    [readings["sent_s"].drop(lost.index), lost],
    bins=range(2, 91),
    stacked=True,
    label=["arrived", "lost"],
)
axes.axvspan(30, 50, ymin=0.9, color="black", label="broker down")
axes.set(xlabel="time [s]", ylabel="readings per second", ylim=(0, 24))
axes.legend(loc="lower right", bbox_to_anchor=(1, 1), ncols=3)
figure.savefig("fault.png")
