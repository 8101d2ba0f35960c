# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Private data on a real network, compared with the simulator's (doc/private-data.rst).

Source: an unmodified Hyperledger Fabric v3.1.4, as native processes on one virtual machine with two
cores of an AMD EPYC, over loopback. The network had two organizations with two peers each, Raft,
LevelDB, TLS, identities from cryptogen and the endorsement policy MAJORITY. The chaincode `basic`
was written in Go on the plain shim; `key-value` has its functions. Its collections are in
fabric-private-collections.json.

fabric-private-calls.csv has calls in their order, made once, with one orderer. `named` has the
organizations that the client chose; such a query went straight to a peer, and its status 500 is
written as Unknown. The row `setup` stands for a write whose outcome was not recorded. Other work
shared the machine, so these calls have no times.

fabric-private-runs.csv has runs that write 1,000 B per transaction, with four orderers and nothing
else on the machine. Its speed varied by a quarter from minute to minute, so only the ratios of the
runs that alternated every few seconds are judged. `cpu_peer_s` is the mean of the four peers. Bytes
are TCP payload, summed over all connections.
"""

from __future__ import annotations

import csv
import math
import re
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pandas as pd

from .._base.text import print_table
from .._runs import single
from .comparison import Finding, write_csv
from .validation import measure_cpu

if TYPE_CHECKING:
    from .._parts.node import Node

CALLS = Path(__file__).with_name("fabric-private-calls.csv")
RUNS = Path(__file__).with_name("fabric-private-runs.csv")
COLLECTIONS = Path(__file__).with_name("fabric-private-collections.json")
NETWORK = {"fidelity": "message", "transport": "tls", "link": {"delay": "15us"}}
SOURCE = "Fabric 3.1.4, private data"
STEP = 0.5  # [s] between calls, so that each is committed before the next
ENVELOPE_PERCENT = 0.5  # certificates and signatures vary by a few bytes
TIMER_SECONDS = 1.5  # attempts to pull are 1 s apart
RATIO_PERCENT = 15.0
PEERS = 4
# Measured once each: how long two blocks waited for private data whose only holder was killed, on a
# network with one peer per organization.
FIRST_WAIT = 61.05  # [s]
SECOND_WAIT = 60.05  # [s]
# Measured once: how long Endorse took with requiredPeerCount 1 and the only other member frozen.
FROZEN_ENDORSE = 33.03  # [s]


def read_calls() -> list[dict[str, str]]:
    """The measured calls."""
    with open(CALLS, encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def make_scenario(fabric: dict[str, Any], **sections: Any) -> dict[str, Any]:
    """The measured network, with further keys of the section fabric, and further sections."""
    return {
        "name": "private-data",
        "network": NETWORK,
        "crypto": {"profile": "x86-server"},  # the clients ran on the network's server
        **sections,
        "fabric": {
            "version": "3.1",
            "orderers": 1,
            "BatchTimeout": "200ms",
            "chaincode": "key-value",
            "chaincodeName": "basic",
            "collections": str(COLLECTIONS),
            **fabric,
        },
    }


def generalize(text: str) -> str:
    """A message without what differs between networks: transaction IDs and block numbers."""
    return re.sub(r"BlockNum: \d+", "BlockNum: <n>", re.sub("[0-9a-f]{64}", "<id>", text))


def compare_calls() -> list[Finding]:
    """Replays the calls.

    @return findings on the outcome of each, and on the size of its envelope
    """
    calls = read_calls()
    outcomes: dict[int, Any] = {}
    begins: list[float] = []

    async def client(node: Node, msp: str) -> None:
        begins.append(node.now + 1)  # devices start at different times
        for index, call in enumerate(calls):
            if call["client"] == msp:
                await node.sleep(begins[0] + index * STEP - node.now)
                transient = {}
                if call["transient_bytes"]:
                    transient["v"] = "x" * int(call["transient_bytes"])
                outcomes[index] = await getattr(node, call["call"])(
                    call["function"],
                    *call["arguments"].split(),
                    transient=transient,
                    endorsers=call["named"].split(),
                )

    devices = {
        group: {"program": client, "organization": name, "parameters": {"msp": f"{name}MSP"}}
        for group, name in (("first", "Org1"), ("second", "Org2"))
    }
    transactions = single.run(make_scenario({}, devices=devices)).transactions
    sizes = transactions.sort_values("submit_s")["envelope_bytes"]
    findings = []
    for index, (call, size) in enumerate(zip(calls, sizes, strict=True)):
        if call["case"] == "setup":
            continue
        outcome = outcomes[index]
        label = f"{call['case']}: {call['function']} {call['arguments']}"
        # Go spells gRPC's codes in camel case.
        code = re.sub("(?<=[a-z])(?=[A-Z])", "_", call["code"]).upper()
        holds = (
            outcome.code == code
            and outcome.value == call["result"].replace("<the value>", "x" * 100)
            and all(
                generalize(call[part]) in generalize(outcome.error) for part in ("error", "detail")
            )
        )
        findings.append(
            Finding(
                SOURCE,
                label,
                "outcome",
                "",
                f"{code} {call['result']}{call['error']} {call['detail']}",
                f"{outcome.code} {outcome.value}{outcome.error}",
                math.nan,
                holds,
            )
        )
        if call["envelope_bytes"]:
            error = 100 * (size / int(call["envelope_bytes"]) - 1)
            findings.append(
                Finding(
                    SOURCE,
                    label,
                    "envelope",
                    "B",
                    call["envelope_bytes"],
                    str(size),
                    error,
                    abs(error) <= ENVELOPE_PERCENT,
                )
            )
    return findings


def compare_timers() -> list[Finding]:
    """Kills the only holder of two blocks' private data, and freezes a peer that has to acknowledge
    a push.
    """

    async def write(node: Node, collection: str, count: int) -> None:
        begin = node.now
        await node.submit("Put", "first", "1")  # opens the gateway's connections
        # This opens its connection to the other peer of its organization, which it tries after an
        # error.
        await node.submit("Unknown")
        await node.sleep(begin + 3 - node.now)
        sent = [
            node.submit("PutPrivate", collection, key, transient={"v": "x"}) for key in range(count)
        ]
        for transaction in sent:
            await transaction
        await node.sleep(count * 65)

    unpushed = {
        "name": "nopush",
        "policy": "OR('Org1MSP.member','Org2MSP.member')",
        "maxPeerCount": 0,
        "endorsementPolicy": {"signaturePolicy": "OR('Org1MSP.peer')"},
    }
    # The slow link lets the holder die after the orderer has the transactions, but before their
    # blocks arrive.
    crashed_holder = make_scenario(
        {"organizations": 2, "BatchSize": {"MaxMessageCount": 1}, "collections": [unpushed]},
        network={**NETWORK, "links": [{"nodes": "orderer1", "delay": "200ms"}]},
        devices={"d": {"program": write, "parameters": {"collection": "nopush", "count": 2}}},
        faults=[{"type": "crash", "node": "peer1.org1", "at": "3.4s"}],
        workload={"patience": "1s"},
    )
    events = single.run(crashed_holder).events
    first, second = events.loc[events["event"] == "private-data-missing", "seconds"]
    frozen_member = make_scenario(
        {},
        devices={"d": {"program": write, "parameters": {"collection": "one1", "count": 1}}},
        faults=[{"type": "link-down", "node": "peer2.org1", "at": "2.9s", "until": "40s"}],
        workload={"timeouts": {"endorse": "60s"}},
    )
    frozen = single.run(frozen_member).transactions["latency_s"].iloc[-1]
    return [
        Finding(
            SOURCE,
            label,
            "timer",
            "s",
            f"{real:.1f}",
            f"{found:.1f}",
            100 * (found / real - 1),
            abs(found - real) <= TIMER_SECONDS,
        )
        for label, real, found in (
            ("wait of the first block without a holder", FIRST_WAIT, first),
            ("wait of the second block", SECOND_WAIT, second),
            ("failed Endorse with a frozen member", FROZEN_ENDORSE, frozen),
        )
    ]


def simulate_runs(runs: pd.DataFrame) -> dict[str, float]:
    """Simulates one of some measured runs that have the same settings."""
    first = runs.iloc[0]
    arguments = [*first["collection"].split(), "k${index}"]
    operation = {
        "function": "PutPrivate" if first["collection"] else "PutT",
        "arguments": arguments,
        "transient": {"v": "${bytes:1000}"},
        "endorsers": first["named"].split(),
    }
    measured_round = {
        "label": "measured",
        "operation": "write",
        "txNumber": int(min(runs["n"].min(), 500)),
        "rateControl": {"type": "closed-loop", "opts": {"slots": int(first["in_flight"])}},
    }
    scenario = make_scenario(
        {
            "orderers": 4,
            "BatchTimeout": first["BatchTimeout"],
            "costs": "epyc-2-core",
            "BatchSize": {"MaxMessageCount": int(first["MaxMessageCount"])},
        },
        network={
            "transport": "tls",
            "link": {"rate": "20Gbps", "delay": "15us"},
            "mtu": 65535,
            "tcp": {"sendBuffer": "4MB", "receiveBuffer": "4MB"},
        },
        crypto={"profile": "epyc-go-1.19"},
        hosts={"testbed": {"nodes": "*", "shared": True, "cores": 2}},
        results={"interval": "250ms"},
        workload={
            "clients": 2,
            "gateways": ["peer1.org1", "peer1.org2"],
            "operations": {"write": operation},
            "rounds": [measured_round],
        },
    )
    result = single.run(scenario)
    rows, resources = result.transactions, result.resources
    begin, end = rows["submit_s"].min(), rows["end_s"].max()
    traffic = resources[resources["time_s"] > begin].groupby("role")[["tx_bytes", "rx_bytes"]].sum()
    return {
        "tps": len(rows) / (end - begin),
        "endorse": 1e3 * (rows["endorsed_s"] - rows["submit_s"]).mean(),
        "cpu": 1e3 * measure_cpu(resources, begin, end)["cpu_peers"] / PEERS / len(rows),
        "bytes": (traffic["tx_bytes"]["peer"] - traffic["rx_bytes"]["client"]) / len(rows),
    }


def compare_costs(setting: str) -> list[Finding]:
    """Public and private writes in the runs of one setting, and the ratio of both."""
    runs = pd.read_csv(RUNS, keep_default_na=False).query("setting == @setting")
    real, found = [], []
    for _, group in runs.groupby("collection"):  # the public runs first
        sent = group["bytes_among_peers"] + group["bytes_peers_to_orderers"]
        real.append(
            {
                "tps": group["tps"].mean(),
                "endorse": group["endorse_ms"].mean(),
                "cpu": 1e3 * (group["cpu_peer_s"] / group["n"]).mean(),
                "bytes": (sent / group["n"]).mean(),
            }
        )
        found.append(simulate_runs(group))
    if setting == "lone":
        quantities = [("endorse", "Endorse", "ms")]
    else:
        quantities = [
            ("tps", "throughput", "1/s"),
            ("cpu", "a peer's CPU time per transaction", "ms"),
            ("bytes", "sent by peers to other servers per transaction", "B"),
        ]
    findings = []
    for key, label, unit in quantities:
        for kind, measured, simulated in (
            ("public", real[0][key], found[0][key]),
            ("private", real[1][key], found[1][key]),
            ("private / public", real[1][key] / real[0][key], found[1][key] / found[0][key]),
        ):
            error = 100 * (simulated / measured - 1)
            is_ratio = "/" in kind
            if is_ratio:
                digits = 2
            else:
                digits = 1 if measured < 100 else 0
            findings.append(
                Finding(
                    SOURCE,
                    f"{label}, {kind}",
                    setting,
                    "1" if is_ratio else unit,
                    f"{measured:.{digits}f}",
                    f"{simulated:.{digits}f}",
                    error,
                    abs(error) <= RATIO_PERCENT,
                    is_ratio and setting == "alternating",
                )
            )
    return findings


def run(out: Path) -> list[Finding]:
    """Simulates all of it, prints the comparison and writes comparison.csv into a folder."""
    calls = compare_calls()
    figures = compare_timers()
    for setting in ("lone", "saturated", "alternating"):
        figures += compare_costs(setting)
    out.mkdir(parents=True, exist_ok=True)
    write_csv([*calls, *figures], out / "comparison.csv")
    print_table(
        SOURCE,
        ["runs", "quantity", "unit", "real", "simulated", "error"],
        [
            [row.condition, row.item, row.unit, row.published, row.simulated, row.error]
            for row in figures
        ],
        texts=("runs", "quantity", "unit"),
    )
    outcomes = [row.holds for row in calls if row.condition == "outcome"]
    sizes = [row.holds for row in calls if row.condition == "envelope"]
    print(f"{sum(outcomes)} of {len(outcomes)} calls have the measured code, result and error")
    print(
        f"{sum(sizes)} of {len(sizes)} envelopes are within {ENVELOPE_PERCENT:g} % of the "
        "measured size"
    )
    for row in (*calls, *figures):
        if row.is_judged and not row.holds:
            print(f"missed: {row.item}: measured {row.published}, simulated {row.simulated}")
    print(f"results: {out / 'comparison.csv'}")
    return [*calls, *figures]
