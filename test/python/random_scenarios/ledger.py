# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Random scenarios of a ledger and its load."""

from __future__ import annotations

import random
import shutil
from pathlib import Path
from typing import Any

from . import values
from .draw import Draw

# Operations that come with each chaincode; each finds what those before it have written.
OPERATIONS = {
    "asset-transfer-basic": ("InitLedger", "CreateAsset", "ReadAsset", "UpdateAsset",
                             "TransferAsset", "AssetExists", "GetAllAssets", "DeleteAsset"),
    "iot-service-platform": ("registerDevice", "getDevice", "getAllDevices", "registerService",
                             "getService", "getAllServices", "request", "respond", "getRequest",
                             "getAllRequests", "removeRequest", "deregisterService",
                             "deregisterDevice"),
    "key-value": ("Noop", "Put", "PutT", "Put2", "CreateAsset", "Get", "GetPut", "Range", "Del"),
}
REAL_CHAINCODE = Path(__file__).resolve().parents[1] / "fake_chaincode.py"  # it has a function of every name
MOST_TRANSACTIONS = 60  # of a round
RECORDING = "first-<C>"  # of a round that is replayed, for each worker
WORKSPACE = Path(__file__).resolve().parents[3] / "examples" / "caliper"
MOST_PROCESSES = 4  # workers that run a workload module


class LedgerDraw(Draw):
    """Organisations, orderers, and rounds of transactions by every rate controller."""

    def __init__(self, source: random.Random):
        rows = values.rows()
        chaincode = source.choice(list(OPERATIONS))
        self.workers = int(values.draw(rows["workload.workers"], source) or 1)
        base: dict[str, Any] = {
            "timeLimit": "1000s",  # a ledger at rest costs CPU time too
            "fabric.chaincode": chaincode,
            "fabric.orderers": values.draw(rows["fabric.orderers"], source),
            "fabric.organizations": [
                {"name": f"Org{number}", "peers": source.choice((1, 1, 2, 3))}
                for number in range(1, source.choice((1, 2, 2, 2, 3, 3, 7)) + 1)],
            "workload.workers": self.workers,
            "workload.clients": self.workers + source.choice((0, 1, 5)),
        }
        self.source = source
        self.organizations = organizations = base["fabric.organizations"]
        if self.chance(0.3):  # by their number or their names, which gives each a peer
            self.organizations = [{**own, "peers": 1} for own in organizations]
            base["fabric.organizations"] = source.choice((len(organizations), [own["name"] for own in organizations]))
        base["workload.rounds"] = self._rounds(chaincode)
        if self.chance(0.25):
            self._add_chaincode(base)
        if chaincode == "key-value":
            self._add_key_policies(base)
        if "workload.operations" not in base and self.chance(0.15):
            base["fabric.chaincode"] = str(REAL_CHAINCODE)
            base["fabric.chaincodeProcess"] = source.choice(("per-peer", "per-organization", "shared"))
            if self.chance(0.5):
                base["fabric.chaincodeInit"] = ["put", "initial"]
                base["fabric.chaincodeClockSkew"] = source.choice(("0s", "25h"))
            base["workload.operations"] = {
                name: {"function": name, "arguments": ["key${number}"]} for name in self.known}
        elif "workload.operations" not in base and self.chance(0.2):
            base.update(self._private_data())
        last = base["workload.rounds"][-1]
        is_plain = base["fabric.chaincode"] == chaincode and last.get("operation") == "DeleteAsset"
        can_run_module = self.workers <= MOST_PROCESSES and "closed-loop" not in str(last["rateControl"])
        if is_plain and can_run_module and shutil.which("node"):
            for key in ("operation", "txPerTurn", "readOnly"):  # a workload module takes their place
                last.pop(key, None)
            last.update(module="workloads/transfer.js", arguments={"assets": 3})
            base["workload.workspace"] = str(WORKSPACE)
        if self.chance(0.25):
            base["fabric.cutRule"] = "random_programs:cutter"
            base["fabric.cutRuleParameters"] = {"most": source.choice((1, 4, 50))}
        if self.chance(0.1):
            base.update({"workload.sdk": "fabric-network", "workload.discover": False})
        super().__init__(source, base)
        if base["fabric.organizations"] is organizations and self.chance(0.3):
            limited = [{**organization, "endorsingPeers": source.choice((1, 1, 2))} for organization in organizations]
            self.set("fabric.organizations", limited)  # unless they have private data
        self.peers = [f"peer{peer}.{organization['name'].lower()}"
                      for organization in self.organizations
                      for peer in range(1, organization["peers"] + 1)]
        self.orderers = [f"orderer{number}" for number in
                         range(1, int(base["fabric.orderers"]) + 1)]
        self.clients = [f"client{number}" for number in range(1, base["workload.clients"] + 1)]
        self.set_some({
            **self.structures(["client", "orderer", "peer"],
                              self.peers + self.orderers + self.clients),
            "workload.gateways": lambda: self.some(self.peers), "faults": self._faults,
            "fabric.policy": self._policy})

    def _add_chaincode(self, base: dict[str, Any]) -> None:
        """A second chaincode with its own policy, and a round that sends it transient data, perhaps through a third."""
        policy = self.source.choice(("ANY", "ALL", "MAJORITY", self._policy()))
        base["fabric.chaincodes"] = {"store": {"chaincode": "key-value", "policy": policy},
                                     "front": {"chaincode": "key-value"}}
        call = self.source.choice(({"chaincode": "store", "function": "PutT", "arguments": ["k${random:9}"]},
                                   {"chaincode": "front", "function": "Call", "arguments": ["store", "PutT", "k"]}))
        endorsers = self.some([f"{own['name']}MSP" for own in self.organizations]) if self.chance(0.5) else []
        base["workload.operations"] = {"secret": {**call, "transient": {"v": "${uuid}"}, "endorsers": endorsers}}
        if self.chance(0.3):
            base["workload.operations"]["secret"]["organization"] = "Org1"
        base["workload.rounds"].append(self._round("secret"))

    def _add_key_policies(self, base: dict[str, Any]) -> None:
        """A round that writes a few keys and their endorsement policies, reads them and deletes them."""
        key, owners = "k${random:4}", ",".join(self.some([f"{own['name']}MSP" for own in self.organizations]))
        calls = {"PutEP": [key, "1", owners], "SetEP": [key, "${msp}"], "GetPut": [key, key, "2"], "Del": [key]}
        operations = {f"own{name}": {"function": name, "arguments": own} for name, own in calls.items()}
        base.setdefault("workload.operations", {}).update(operations)
        base["workload.rounds"].append({"label": "owned", "operations": dict.fromkeys(operations, 1), "txNumber": 20,
                                        "rateControl": self._control(False)})

    def _rounds(self, chaincode: str) -> list[dict[str, Any]]:
        known = self.known = OPERATIONS[chaincode]
        chosen = sorted(self.source.sample(range(len(known)), self.source.randint(1, 4)))
        rounds = [self._round(known[index]) for index in chosen]
        if self.source.random() < 0.2:  # the last one repeats the first
            rounds[0]["rateControl"] = {"type": "record-rate", "opts": {
                "rateController": self._control("txDuration" in rounds[0], True),
                "pathTemplate": RECORDING}}
            rounds[0].pop("workers", None)  # each needs a recording
            replay = {"type": "replay-rate", "opts": {"pathTemplate": RECORDING}}
            rounds.append({**self._round(known[-1]), "label": "again", "rateControl": replay})
        return rounds

    def _round(self, operation: str) -> dict[str, Any]:
        made: dict[str, Any] = {"label": operation, "operation": operation}
        if self.source.random() < 0.3:
            made["txDuration"] = self.source.choice((1, 2, 5))
            made["rateControl"] = self._control(True)
        else:
            made["txNumber"] = self.source.choice((1, 5, 20, MOST_TRANSACTIONS))
            made["rateControl"] = self._control(False)
        if self.source.random() < 0.2:
            made["txPerTurn"] = 3
        if self.source.random() < 0.2:
            name = self.source.choice(self.organizations[:self.workers])["name"]  # these have clients
            made["organization"] = self.source.choice((name, f"{name}MSP"))
        if self.source.random() < 0.2:
            made.update(benchmark=operation, workers=self.source.randint(1, self.workers))
        if self.source.random() < 0.2:
            made["readOnly"] = self.source.choice((True, False))
        if self.source.random() < 0.2:
            made["operations"] = {made.pop("operation"): 2, self.source.choice(self.known): 0.5}
        return made

    def _control(self, is_timed: bool, is_part: bool = False) -> dict[str, Any]:
        """A rate controller with its options; none sends more than MOST_TRANSACTIONS in a second."""
        source = self.source
        rate = source.choice((0.5, 1, 5, 20, MOST_TRANSACTIONS))
        load = self.workers * source.choice((1, 3, 10))
        # Caliper's own has no highest rate, so only a number of transactions limits it.
        feedback = "documented-feedback-rate" if is_timed else "fixed-feedback-rate"
        options: dict[str, dict[str, Any]] = {
            "fixed-rate": {"tps": rate},
            "fixed-load": {"transactionLoad": load, "startTps": max(1, rate)},
            feedback: {"tps": max(1, rate), "transactionLoad": load,
                       "sleepTime": source.choice((1, 100))},
            "linear-rate": {"startingTps": rate, "finishingTps": source.choice((1, 30))},
            "maximum-rate": {"tps": max(1, rate), "step": source.choice((1, 5)),
                             "sampleInterval": source.choice((1, 10))},
            "closed-loop": {"slots": load},
            "poisson": {"tps": rate},
        }
        kinds = list(options)
        if is_timed and is_part:
            kinds.append("zero-rate")
        if not is_part:
            kinds += ["composite-rate", "record-rate"]
        kind = source.choice(kinds)
        if kind == "zero-rate":
            return {"type": kind}
        if kind == "composite-rate":
            parts = [self._control(is_timed, True) for _ in range(source.randint(1, 3))]
            weights = [source.choice((1, 2, 5)) for _ in parts]
            return {"type": kind, "opts": {"weights": weights, "rateControllers": parts}}
        if kind == "record-rate":
            return {"type": kind, "opts": {"rateController": self._control(is_timed, True),
                                           "pathTemplate": "sent-<C>-<R>",
                                           "outputFormat": source.choice(("TEXT", "BIN_BE"))}}
        return {"type": kind, "opts": options[kind]}

    def _private_data(self) -> dict[str, Any]:
        """Settings that replace the chaincode and the rounds by calls to a private data collection."""
        source = self.source
        members = ", ".join(self.some([f"'{organization['name']}MSP.member'" for organization in self.organizations]))
        required = source.choice((0, 0, 1))
        collection = {"name": "c", "policy": f"OR({members})", "requiredPeerCount": required,
                      "maxPeerCount": required + source.choice((0, 1, 3)), "blockToLive": source.choice((0, 0, 2, 20)),
                      "memberOnlyRead": self.chance(0.5), "memberOnlyWrite": self.chance(0.5)}
        if self.chance(0.7):
            collection["endorsementPolicy"] = {"signaturePolicy": f"OR({members})"}
        self.known = ("PutPrivate", "GetPutPrivate", "GetPrivate", "DelPrivate", "PurgePrivate")
        operation = {"arguments": ["c", "k${random:5}"], "transient": {"v": "${bytes:100}"}}
        return {"fabric.chaincode": "key-value", "fabric.collections": [collection],
                "workload.operations": {name: {"function": name, **operation} for name in self.known},
                "workload.rounds": [self._round(name) for name in ("PutPrivate", source.choice(self.known[1:]))]}

    def _policy(self) -> str:
        """A signature policy over the organisations."""
        names = self.some([f"'{organization['name']}MSP.peer'"
                           for organization in self.organizations])
        least = self.source.randint(1, len(names))
        return f"OutOf({least}, {', '.join(names)})"

    def _faults(self) -> list[dict[str, Any]]:
        """Crashes and attacks."""
        orderers = ["leader", *self.orderers]
        kinds = (("crash", [*orderers, *self.peers], ""), ("compromise", orderers, "lie"),
                 ("forge-endorsement", self.clients, "forgery"), ("replay", self.clients, ""),
                 ("revoke", self.clients, ""), ("expire", self.clients, ""),
                 ("remove-consenter", orderers, ""))
        faults = []
        for _ in range(self.source.randint(1, 3)):
            at = self.source.choice((0, 1, 3, 10))
            kind, nodes, variant = self.source.choice(kinds)
            fault = {"type": kind, "at": f"{at}s", "node": self.victims(nodes)}
            if variant:
                fault[variant] = values.draw(self.rows[f"faults[].{variant}"], self.source)
            if kind == "expire" and any(other["type"] == kind for other in faults):
                continue  # a certificate expires once
            if kind not in ("revoke", "expire") and self.chance(0.6):
                fault["until"] = f"{at + self.source.choice((1, 5, 30))}s"
            faults.append(fault)
        return faults + (self.outages([*orderers, *self.peers, *self.clients]) if self.chance(0.5) else [])
