# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A shop credits four payments to an account on a ledger, and repeats those that fail."""

import iotledger as il

PAYMENTS = 4


class Account:
    """A chaincode. Only the fixed version recognizes a payment that it has already credited."""

    def __init__(self, fixed: bool = False):
        self._fixed = fixed

    def credit(self, state: il.State, receipt: str) -> None:
        """Adds one to the balance."""
        if not self._fixed or state.get(f"receipt-{receipt}") is None:
            state[f"receipt-{receipt}"] = "credited"
            state["balance"] = int(state.get("balance", 0)) + 1


async def shop(node: il.Node) -> None:
    """A failed submit may still be committed, so its repetition can count twice."""
    for receipt in range(node.disk.get("done", 0), PAYMENTS):
        await node.sleep("5s")
        while not await node.submit("credit", receipt):
            await node.sleep("2s")
        node.disk["done"] = receipt + 1


def check(result: il.Result) -> str | None:
    """No peer has a higher balance than there were payments."""
    state = result.state
    balance = max(map(int, state["value"][state["key"] == "balance"]), default=0)
    if balance > PAYMENTS:
        return f"credited twice: the balance is {balance} after {PAYMENTS} payments"
    return None
