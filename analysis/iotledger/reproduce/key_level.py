# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Replays calls with key-level endorsement policies that were made on a real network
(doc/key-level-endorsement.rst).

fabric-key-level.csv has the calls in their order, with the validation code and the size of each.
The calls of a step were in one block. `named` has the organizations that the client chose as
endorsers; if it is empty, the gateway chose.

Source: one run of an unmodified Hyperledger Fabric v3.1.4, as native processes on one virtual
machine with two cores. The network had two organizations with one peer each, one Raft orderer,
LevelDB, TLS, identities from cryptogen and the endorsement policy MAJORITY. The chaincode `basic`
was written in Go on the plain shim; `key-value` has its functions. Other work shared the machine,
so no times are compared.
"""

from __future__ import annotations

import csv
import math
from pathlib import Path
from typing import IO, TYPE_CHECKING, Any, Sequence

from .._runs import single
from .comparison import Finding, write_csv

if TYPE_CHECKING:
    from .._parts.node import Node

MEASURED = Path(__file__).with_name("fabric-key-level.csv")
SOURCE = "Fabric 3.1.4, key-level endorsement"
STEP = 2.0  # [s] between steps: the batch timeout, and time to commit
GAP = 0.05  # [s] between the calls of a step, which keeps their order
# Certificates and signatures vary by a few bytes. A further endorsement adds about 900 B, or 30 %.
ENVELOPE_PERCENT = 0.5


def read_calls() -> list[dict[str, str]]:
    """The measured transactions."""
    with open(MEASURED, encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


async def client(node: Node, msp: str) -> None:
    """Makes the calls of one organization's client, each at its time."""
    begin = node.now
    sent = []
    steps = [call["step"] for call in read_calls()]
    for index, call in enumerate(read_calls()):
        if call["client"] == msp:
            place_in_step = index - steps.index(call["step"])
            due = begin + int(call["step"]) * STEP + place_in_step * GAP
            await node.sleep(due - node.now)
            arguments = call["arguments"].split()
            sent.append(node.submit(call["function"], *arguments, endorsers=call["named"].split()))
    for transaction in sent:
        await transaction


def make_scenario() -> dict[str, Any]:
    """The measured network, with a client in each organization."""
    return {
        "name": "key-level",
        "network": {"fidelity": "message", "transport": "tls"},
        "crypto": {"profile": "x86-server"},  # the clients ran on the network's server
        "fabric": {
            "version": "3.1",
            "organizations": 2,
            "orderers": 1,
            "BatchTimeout": "1s",
            "BatchSize": {"MaxMessageCount": 10},
            "chaincode": "key-value",
            "chaincodeName": "basic",
        },
        "devices": {
            group: {
                "program": f"{__name__}:client",
                "organization": name,
                "parameters": {"msp": f"{name}MSP"},
            }
            for group, name in (("first", "Org1"), ("second", "Org2"))
        },
    }


def compare(transactions: Sequence[dict[str, Any]]) -> list[Finding]:
    """The code and the size of each call. @param transactions rows of transactions.csv"""
    findings = []
    rows = sorted(transactions, key=lambda row: float(row["submit_s"]))
    for call, row in zip(read_calls(), rows, strict=True):
        label = f"step {call['step']}, {call['case']}: {call['function']} {call['arguments']}"
        endorsers = ("named " if call["named"] else "the gateway chose ") + call["endorsers"]
        error = 100 * (row["envelope_bytes"] / int(call["envelope_bytes"]) - 1)
        findings += [
            Finding(
                SOURCE,
                label,
                endorsers,
                "",
                call["code"],
                row["code"],
                math.nan,
                row["code"] == call["code"],
            ),
            Finding(
                SOURCE,
                label,
                endorsers,
                "B",
                call["envelope_bytes"],
                str(row["envelope_bytes"]),
                error,
                abs(error) <= ENVELOPE_PERCENT,
            ),
        ]
    return findings


def run(out: Path, stream: IO[str] | None = None) -> list[Finding]:
    """Replays the calls, prints the comparison and writes comparison.csv into a folder."""
    findings = compare(single.run(make_scenario()).transactions.to_dict("records"))
    out.mkdir(parents=True, exist_ok=True)
    write_csv(findings, out / "comparison.csv")
    codes, sizes = findings[::2], findings[1::2]
    worst = max(abs(size.error_percent) for size in sizes)
    lines = [
        f"{SOURCE}:",
        f"{sum(code.holds for code in codes)} of {len(codes)} transactions have the measured "
        "validation code",
        f"{sum(size.holds for size in sizes)} of {len(sizes)} envelopes are within "
        f"{ENVELOPE_PERCENT:g} % of the measured size (at most {worst:.2f} % off), so they have as "
        "many endorsements",
    ]
    for row in findings:
        if not row.holds:
            lines.append(f"missed: {row.item}: measured {row.published}, simulated {row.simulated}")
    lines.append(f"results: {out / 'comparison.csv'}")
    print("\n".join(lines), file=stream)
    return findings
