# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How many transactions conflict if meters count under one key for all, and with a key for each?"""

import iotledger as il


class Counters:
    def add(self, state: il.State, key: str) -> None:
        state[key] = int(state.get(key, "0")) + 1


async def meter(node: il.Node, key: str) -> None:
    for _ in range(10):
        done = await node.submit("add", node.name if key == "own" else "total")
        node.record(valid=done.ok)


ledger = {
    "network": {"fidelity": "message"},
    "fabric": {"chaincode": Counters, "BatchTimeout": "2s"},
    "devices": {"meter": {"program": meter}},
}
study = il.sweep(
    ledger, {"devices.meter.count": [1, 2, 4, 8], "devices.meter.parameters.key": ["shared", "own"]}
)

for key, rows in study.devices.groupby("devices.meter.parameters.key"):
    valid = rows.groupby("devices.meter.count")["valid"].mean()
    shares = [f"{share:.1%} valid with {meters}" for meters, share in valid.items()]
    print(f"{key} key:", ", ".join(shares))
study.plot("devices.success", by="key").savefig("own_chaincode.png", dpi=150)
