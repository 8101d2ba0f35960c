# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Random authentication schemes, and whether their tables hold together."""

import csv
import random
from collections import Counter
from decimal import Decimal

from .draw import Draw

PARTIES = ("tag", "reader", "cloud", "authority")
OPERATIONS = ("sha-256", "hmac-sha-256", "ec-p256-multiply", "ed25519-sign", "sha-256(1KB)", "puf")
SIZES = ("32bit", "161bit", "80B", "1500B", "20KB")
UDP_KEYS = {
    "receiveBuffer": ("1B", "4KB", "4MB"),
    "maxDatagramSize": ("64B", "1200B", "9000B"),
    "retransmissionJitter": ("1ms", "500ms"),
    "fragmentMemory": ("0B", "2KB", "64KB"),
}
STAGES = ("compute_s", "core_wait_s", "network_s", "ledger_s", "wait_s")
OUTCOMES = {"ok", "no answer", "timeout", "disconnected", "device down", "in-flight"}
OUTCOMES |= {"transaction failed"}


class AuthenticationDraw(Draw):
    """One or two schemes among up to four parties, perhaps together with telemetry."""

    def __init__(self, source: random.Random):
        self.source = source
        self.parties = PARTIES[: source.randint(2, len(PARTIES))]
        duration = source.choice((0.2, 2, 20))
        counts = {party: source.randint(1, 3) for party in self.parties}
        # These draws have a source of their own, so that a seed keeps its other choices.
        self.extras = random.Random(str(source.getstate()))
        self.has_ledger = self.extras.random() < 0.15
        self.sizes = {**counts, "tag": source.randint(1, 12)}
        base = {
            "timeLimit": "2000s",
            "crypto.operations": {"puf": "120us"},
            "authentication.parties": self.sizes,
            "authentication.schemes": {name: self._steps() for name in self.some(["one", "two"])},
            "authentication.duration": f"{duration}s",
            "authentication.interval": f"{round(1000 * duration / source.uniform(1, 20))}ms",
            "authentication.transport": source.choice(("udp", "udp", "tcp", "mqtt")),
        }
        for key, choices in UDP_KEYS.items():
            if base["authentication.transport"] == "udp" and self.chance(0.3):
                base[f"authentication.udp.{key}"] = source.choice(choices)
        if self.has_ledger:
            base["fabric"] = {"organizations": 2, "orderers": 1, "BatchTimeout": "200ms"}
        if self.chance(0.2):
            base["authentication.scheme"] = "tls"
        if self.chance(0.2):
            base["authentication.device"] = "reader"
        if self.chance(0.2):
            base["traffic"] = {"duration": "5s", "publishers": {"count": 2, "interval": "1s"}}
        super().__init__(source, base)
        roles = list(self.parties)
        if base["authentication.transport"] == "mqtt":
            roles.append("broker")
        nodes = ["tag*", *(role if role == "broker" else f"{role}1" for role in roles)]
        self.set_some(self.structures(roles, nodes))

    def _steps(self):
        """A chain through all parties, and then steps of any party that has a message to answer."""
        steps = [self._step(one, other) for one, other in zip(self.parties, self.parties[1:])]
        sender = self.parties[-1]
        for _ in range(self.source.randint(0, 5)):
            receiver = self.source.choice([party for party in self.parties if party != sender])
            steps.append(self._step(sender, receiver))
            if self.chance(0.8):  # otherwise, the sender also takes the next step
                sender = receiver
        if self.chance(0.5):
            steps.append({"from": steps[-1]["to"], "time": "1ms"})
        self._add_extras(steps)
        return steps

    def _add_extras(self, steps):
        """Adds waits, names and calls of the ledger, and perhaps makes the tags a group."""
        draw = self.extras
        if self.has_ledger:
            draw.choice(steps)["ledger"] = draw.choice(
                ("read", "write", "CreateAsset", "ReadAsset")
            )
        for step in steps:
            if draw.random() < 0.1:
                step["wait"] = draw.choice(("0s", "5ms", "1500ms"))
            if "to" in step and draw.random() < 0.2:
                step["name"] = draw.choice(("Hello", "M_1", "σ <&>"))
        if draw.random() < 0.4:
            step = draw.choice(steps)
            step["compute"] = {"sha-256": draw.choice(("1 per tag", "2 per tag - 1"))}
            step["time"] = "1ms + 10us per tag"
            steps[0]["size"] += " + 20B per tag"
        if self.sizes["tag"] >= self.sizes["reader"] and draw.random() < 0.3:
            steps[0]["from"] = "all tag"
            for step in steps:
                if step.get("to") == "tag":
                    step["to"] = "all tag"

    def _step(self, sender, receiver):
        step = {"from": sender, "to": receiver, "size": self.source.choice(SIZES)}
        if self.chance(0.7):
            names = self.some(list(OPERATIONS))[:3]
            step["compute"] = {name: self.source.randint(1, 4) for name in names}
        return step


def find_faults(folder):
    """Yield a line for each row of authentications.csv that contradicts itself or the steps."""
    steps = [row for row in read(folder, "scheme_steps") if row["simulated"] == "1"]
    computed = Counter()
    for row in read(folder, "scheme_operations"):
        computed[row["scheme"], row["step"]] += Decimal(row["time_s"])
    for step in steps:
        if abs(computed[step["scheme"], step["step"]] - Decimal(step["time_s"])) > Decimal("1e-6"):
            yield f"scheme_steps.csv: the time is not the sum of the operations: {step}"
    if any(step["ledger"] for step in steps):
        calls = sum(row["round"] == "steps" for row in read(folder, "transactions"))
        successes = sum(row["outcome"] == "ok" for row in read(folder, "authentications"))
        if calls < successes:
            yield f"transactions.csv: {calls} calls for {successes} authentications"
    for row in read(folder, "authentications"):
        if row["outcome"] not in OUTCOMES or row["scheme"] != steps[0]["scheme"]:
            yield f"authentications.csv: no such outcome, or another scheme: {row}"
        if (row["outcome"] == "transaction failed") != bool(row["code"]):
            yield f"authentications.csv: only a failed transaction has a code: {row}"
        if (row["outcome"] == "ok") != bool(row["latency_s"]):
            yield f"authentications.csv: only a success has a latency: {row}"
        elif row["latency_s"]:
            latency, stages = Decimal(row["latency_s"]), [Decimal(row[name]) for name in STAGES]
            if latency != Decimal(row["end_s"]) - Decimal(row["start_s"]):
                yield f"authentications.csv: latency is not end - start: {row}"
            if sum(stages) != latency or min(stages) < 0:
                yield f"authentications.csv: the stages of a latency do not add up: {row}"


def read(folder, table):
    with (folder / f"{table}.csv").open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))
