# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Do a camera's pictures stay fresh if it backs off when its link is slow?"""

import matplotlib.pyplot as plt

import iotledger as il


async def steady(node: il.Node) -> None:
    while True:
        node.publish("pictures", size="10KB", qos=1)  # not awaited: the next one goes in any case
        await node.sleep(1)


async def polite(node: il.Node) -> None:
    pause = 1.0
    while True:
        ack = node.publish("pictures", size="10KB", qos=1)
        await node.sleep(pause)
        pause = max(1, pause - 0.1) if ack.done else 2 * pause


cameras = {
    "network": {"link": {"rate": "64kbps"}},  # too slow for 10 KB a second
    "devices": {"duration": "2min", "steady": {"program": steady}, "polite": {"program": polite}},
}
result = il.run(cameras)

figure, axes = plt.subplots(figsize=(5, 2.8), layout="constrained")
for group, sent in result.publishes.query("outcome == 'ok'").groupby("group"):
    slowest = sent["latency_s"].max()
    print(f"{group}: {len(sent)} pictures arrive, the slowest after {slowest:.1f} s")
    axes.plot(sent["start_s"], sent["latency_s"], ".", label=group)
axes.set(xlabel="picture taken at [s]", ylabel="latency [s]")
axes.legend()
figure.savefig("own_device.png")
