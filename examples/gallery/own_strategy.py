# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Is it enough to ask a key's owner, when most other devices help an attacker?"""

import iotledger as il


async def ask_owner(owner: str, key: bytes, node: il.Verifier) -> bool:
    return (await node.ask([owner])).ok


attack = {
    "network": {"fidelity": "message"},
    "keyVerification": {
        "devices": 22,
        "registration": "provisioned",
        "rounds": 200,
        "pairs": [[1, 2], [3, 4]],
        "verification": {"witnesses": 3},  # of the quorum
    },
    "faults": [
        {"type": "tamper-key", "device": 1, "target": 2, "replacement": "attacker"},
        {"type": "compromise", "devices": 16},  # they confirm any key
    ],
}
strategy = "keyVerification.verification.type"
study = il.sweep(
    attack, {strategy: ["broadcast", "quorum", "cached", "digest", "ledger", ask_owner]}
)

for name, checks in study.operations.query("operation == 'pubcheck'").groupby(strategy, sort=False):
    accepted = (checks["outcome"] == "ok").groupby(checks["source"]).mean()
    print(
        name,
        f"accepts {accepted['device1']:.0%} of wrong keys and {accepted['device3']:.0%} of right "
        f"ones, with {checks['bytes'].mean():.0f} bytes",
    )
study.plot(["pubcheck.caught", "pubcheck.bytes"]).savefig("own_strategy.png", dpi=150)
