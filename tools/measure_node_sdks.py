# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measures the CPU time of Fabric's SDKs for Node.js against `iot-ledger serve`.

    PYTHONPATH=analysis /usr/bin/python3 tools/measure_node_sdks.py

It prints the sections `fabric-gateway-node` and `fabric-network` of a cost profile. It needs the
packages that `./iot-ledger test serve` installs, Go 1.19, and a machine that does nothing else.

The times are scaled to the machine of profiles/epyc-go-1.19.yaml, by the time that Go takes to
verify a signature on both. They leave out that profile's cost of the signatures that a call makes.
"""

from __future__ import annotations

import json
import os
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import numpy as np
import yaml

from iotledger._base.places import PROFILES
from iotledger._base.points import parse_quantity

ROOT = Path(__file__).resolve().parents[1]
NODE = {
    **os.environ,
    "NODE_PATH": str(ROOT / "build" / "npm" / "node_modules"),
    "no_grpc_proxy": "127.0.0.1,localhost",
}
LEDGER = """\
network: { fidelity: message, transport: tls, link: { delay: 100us } }
crypto: { execution: modelled }
hosts: { peer: { cores: 16 }, orderer: { cores: 16 } }
fabric:
  organizations: 1
  orderers: 1
  chaincode: asset-transfer-basic
  chaincodeName: basic
  BatchTimeout: 150ms
  BatchSize: { MaxMessageCount: 100 }
"""
VERIFY_IN_GO = """\
package main

import ("crypto/ecdsa"; "crypto/elliptic"; "crypto/rand"; "fmt"; "syscall")

func cpu() float64 {
    var usage syscall.Rusage
    syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
    return float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1e9
}

func main() {
    const count = 5000
    key, _ := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
    digest := make([]byte, 32)
    signature, _ := ecdsa.SignASN1(rand.Reader, key, digest)
    before := cpu()
    for i := 0; i < count; i++ {
        ecdsa.VerifyASN1(&key.PublicKey, digest, signature)
    }
    fmt.Println((cpu() - before) / count)
}
"""
# [B] Estimated sizes of the messages. Their cost is subtracted, because the simulator adds it.
PROPOSAL_BYTES = 1200
RESPONSE_BYTES = 1300
ENVELOPE_BYTES = 3100
FILTERED_BYTES = 72  # [B] of a transaction in a filtered block

Costs = dict[str, float]  # [s], by attribute of FabricClientCosts


def read_reference(operation: str) -> float:
    """Return the cost [s] of an operation on the machine to which the times are scaled."""
    profile = yaml.safe_load((PROFILES / "epyc-go-1.19.yaml").read_text(encoding="utf-8"))
    seconds, _ = parse_quantity(profile["operations"][operation]["cost"]) or (0.0, "s")
    return float(seconds)


def time_verification(folder: Path) -> float:
    """Return the CPU time [s] in which Go verifies a signature here."""
    (folder / "verify.go").write_text(VERIFY_IN_GO, encoding="utf-8")
    return float(subprocess.check_output(["go", "run", "verify.go"], cwd=folder))


def measure(files: Path, sdk: str) -> dict[str, Any]:
    """Return what node-sdk-load.js prints. @param files the folder connect of a served ledger"""
    command = ["node", str(ROOT / "tools" / "node-sdk-load.js"), str(files), sdk]
    measured: dict[str, Any] = json.loads(subprocess.check_output(command, env=NODE))
    return measured


def split_events(blocks: dict[str, dict[str, float]]) -> Costs:
    """Return the costs per block and per byte that give the CPU times of both runs of blocks."""
    counts = [[run["blocks"], run["bytes"]] for run in blocks.values()]
    per_block, per_byte = np.linalg.solve(counts, [run["cpu"] for run in blocks.values()])
    return {"Event": per_block, "EventByte": max(per_byte, 0.0)}


def split_gateway(measured: dict[str, Any], sign: float) -> Costs:
    """Return the costs of fabric-gateway. @param sign [s] that the simulator adds for signing"""
    byte = measured["byte"]
    return {
        "Propose": measured["propose"],
        "Evaluate": measured["query"] - measured["propose"] - sign - byte * PROPOSAL_BYTES,
        "Endorse": measured["endorse"] - sign - byte * (PROPOSAL_BYTES + ENVELOPE_BYTES),
        "Submit": measured["submit"] - sign - byte * ENVELOPE_BYTES,
        "CommitStatus": measured["commitStatus"] - sign,
        "Byte": byte,
        **split_events(measured["blocks"]),
    }


def split_network(measured: dict[str, Any], sign: float, call: float) -> Costs:
    """Return the same of fabric-network, from a query and from a write with one endorser.

    @param call [s] of sending a proposal to one peer. Both SDKs do that with grpc-js, and only
        fabric-gateway allows measuring it by itself
    """
    byte = measured["byte"]
    events = split_events(measured["blocks"])
    of_bytes = byte * (PROPOSAL_BYTES + RESPONSE_BYTES)
    after_endorsement = measured["write"] - measured["query"]
    of_commit = events["EventByte"] * FILTERED_BYTES
    return {
        "Propose": measured["query"] - call - of_bytes - sign,
        "Evaluate": call,
        "Endorse": call,
        "Submit": after_endorsement - sign - byte * ENVELOPE_BYTES - of_commit,
        "Byte": byte,
        **events,
    }


def print_section(name: str, costs: Costs) -> None:
    print(f"{name}:")
    for attribute, seconds in costs.items():
        is_per_byte = attribute.endswith("Byte")
        time = f"{seconds * 1e9:.0f}ns" if is_per_byte else f"{seconds * 1e6:.0f}us"
        print(f"  {attribute}: {time}")


def main() -> None:
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as name:
        folder = Path(name)
        (folder / "ledger.yaml").write_text(LEDGER, encoding="utf-8")
        command = [sys.executable, "-m", "iotledger", "serve", str(folder / "ledger.yaml")]
        command += ["--fabric", "0", "--out", str(folder / "out")]
        verifications = [time_verification(folder)]
        measured = {}
        with subprocess.Popen(command, stdout=subprocess.PIPE) as run:
            try:
                assert run.stdout and run.stdout.readline(), "the ledger has not started"
                for sdk in ("fabric-gateway", "fabric-network"):
                    measured[sdk] = measure(folder / "out" / "connect", sdk)
                    verifications.append(time_verification(folder))
            finally:
                run.kill()
    scale = read_reference("ecdsa-p256-verify") / statistics.median(verifications)
    sign = read_reference("ecdsa-p256-sign") / scale
    print(f"# measured [s]: {json.dumps(measured)}")
    print(f"# Go verifies in {verifications} s, so the times are multiplied by {scale:.2f}")
    gateway = split_gateway(measured["fabric-gateway"], sign)
    sections = {
        "fabric-gateway-node": gateway,
        "fabric-network": split_network(measured["fabric-network"], sign, gateway["Evaluate"]),
    }
    for section, costs in sections.items():
        print_section(section, {attribute: scale * cost for attribute, cost in costs.items()})


if __name__ == "__main__":
    main()
