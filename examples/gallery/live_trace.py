# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How long does a ledger stand still when the orderer that leads it crashes?"""

import matplotlib.pyplot as plt

import iotledger as il

ledger = {
    "network": {"fidelity": "message"},
    "fabric": {"orderers": 3, "BatchTimeout": "500ms"},
    "workload": {
        "rounds": [
            {
                "label": "load",
                "operation": "CreateAsset",
                "txDuration": 60,
                "rateControl": {"type": "fixed-rate", "opts": {"tps": 10}},
            }
        ]
    },
}
leaders: list[il.Trace] = []
blocks: list[il.Trace] = []

with il.Simulation(ledger) as simulation:
    simulation.on("FabricOrderer.LeaderElected", leaders.append)
    simulation.on("FabricPeer.BlockCommitted", blocks.append, nodes="peer1.org1")
    simulation.run_until("20s")
    crashed = simulation.now
    victim = leaders[-1].node
    simulation.crash(victim)
    simulation.run_for("25s")

resumed = next(block.time for block in blocks if block.time > leaders[-1].time)
print(
    f"{victim} crashes; {leaders[-1].node} leads {leaders[-1].time - crashed:.1f} s later; "
    f"the next block comes after {resumed - crashed:.1f} s"
)

figure, axes = plt.subplots(figsize=(5, 2.8), layout="constrained")
axes.step([block.time for block in blocks], [block.block for block in blocks], where="post")
axes.axvspan(crashed, leaders[-1].time, color="0.85", label="no leader")
axes.set(xlabel="time [s]", ylabel="last block of a peer")
axes.legend()
figure.savefig("live_trace.png")
