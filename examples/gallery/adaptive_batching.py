# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Does a batch timeout that follows the load lower the latency, and how many blocks does it add?"""

import iotledger as il


def adaptive(
    batch: il.Batch, shortest: float = 0.02, per_transaction: float = 0.005
) -> il.Cut | float | None:
    """Wait briefly at a low rate, and longer when many transactions can share a block."""
    if len(batch.envelopes) >= batch.max_message_count:
        return il.Cut("count")
    if batch.expired:
        return il.Cut("adaptive")
    if len(batch.envelopes) > 1:
        return None  # the first transaction has set the timer
    rate = sum(block.transactions for block in batch.blocks if batch.now - block.cut < 1)  # [1/s]
    return min(shortest + per_transaction * rate, batch.batch_timeout)


RATES = (2, 20, 100)  # [1/s]
ledger = {
    "network": {"fidelity": "message"},
    "crypto": {"execution": "modelled"},
    "fabric": {"organizations": 2},
    "workload": {
        "rounds": [
            {
                "label": f"{tps} TPS",
                "operation": "CreateAsset",
                "txDuration": 10,
                "rateControl": {"type": "poisson", "opts": {"tps": tps}},
            }
            for tps in RATES
        ]
    },
}
study = il.sweep(ledger, {"fabric.cutRule": ["fabric", adaptive]}, repetitions=3)

for (rule, label), rows in study.transactions.groupby(["fabric.cutRule", "round"], sort=False):
    blocks = rows.groupby("run")["block"].nunique().mean()
    print(
        rule,
        f"at {label}: mean latency {1000 * rows['latency_s'].mean():.0f} ms, {blocks:.0f} blocks",
    )
study.plot("latency").savefig("adaptive_batching.png", dpi=150)
