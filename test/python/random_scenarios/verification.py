# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Random scenarios of devices that verify keys and send data."""

from __future__ import annotations

import random
from typing import Any

from . import values
from .draw import Draw


class VerificationDraw(Draw):
    """Devices of MTP or, with topics, of SSCP."""

    def __init__(self, source: random.Random):
        rows = values.rows()
        base = {key: values.draw(rows[key], source) for key in
                (f"keyVerification.{name}" for name in ("devices", "payload", "rounds"))}
        self.devices = list(range(1, int(base["keyVerification.devices"]) + 1))
        self.topics: list[str] = []
        if source.random() < 0.35:
            self.topics = [f"T{number}" for number in range(1, source.randint(1, 4) + 1)]
            base["keyVerification.protocol"] = "sscp"
            base["keyVerification.topics"] = self._topics(source)
        if source.random() < 0.5:
            base |= self._load(source)
        super().__init__(source, base)
        nodes = ["broker", *(f"device{number}" for number in self.devices)]
        self.set_some({**self.structures(["broker", "device"], nodes),
                       "keyVerification.pairs": self._pairs, "faults": self._faults})

    def _load(self, source: random.Random) -> dict[str, Any]:
        """Up to about 150 operations, from a trickle to an overload."""
        duration = source.choice((0.2, 2, 20))
        rate = source.uniform(2, 150) / duration
        pace = ({"rate": round(rate, 2)} if source.random() < 0.5 else
                {"rate": 0, "interval": f"{max(1, round(1000 * len(self.devices) / rate))}ms"})
        load = {"duration": f"{duration}s", **pace, "queueLimit": source.choice((0, 1, 3, 100)),
                "arrivals": source.choice(("periodic", "poisson"))}
        if not pace["rate"] and source.random() < 0.3:
            load |= {"arrivals": "bursts", "burstLength": f"{duration / 4}s", "pause": f"{duration / 4}s"}
        return {f"keyVerification.{name}": value for name, value in load.items()}

    def _topics(self, source: random.Random) -> Any:
        if source.random() < 0.5:
            return [{"name": name, "subscribers":
                     source.sample(self.devices, source.randint(0, len(self.devices)))}
                    for name in self.topics]
        return {"count": len(self.topics),
                "subscribersPerTopic": source.choice(("all", source.choice(self.devices)))}

    def _pairs(self) -> list[list[Any]]:
        if self.topics:
            return [[self.source.choice(self.devices), self.source.choice(self.topics)]
                    for _ in range(self.source.randint(1, 3))]
        return [self.source.sample(self.devices, 2) for _ in range(self.source.randint(1, 3))]

    def _faults(self) -> list[dict[str, Any]]:
        outages = self.outages(["broker", "device1", "device*"]) if self.chance(0.5) else []
        return [self._fault() for _ in range(self.source.randint(1, 3))] + outages

    def _fault(self) -> dict[str, Any]:
        at = values.draw(self.rows["faults[].at"], self.source)
        kind = self.source.choice(("key", "topic", "devices", "broker", "attack"))
        if kind == "attack":
            return {"at": at, **self._attack()}
        if kind == "topic" and self.topics:
            return {"type": "tamper-key", "at": at, "device": self.source.choice(self.devices),
                    "topic": self.source.choice(self.topics)}
        if kind == "devices":
            share = self.source.choice((1, "30%", "100%"))
            return {"type": "compromise", "at": at, "devices": share}
        if kind == "broker":
            fault = {"type": "compromise", "at": at, "broker": True,
                     "forgeAnswers": self.chance(0.5)}
            if self.chance(0.5):
                fault["target"] = self.source.choice(self.devices)
            if self.chance(0.5):
                fault["victims"] = self.some(self.devices)
            return fault
        device, target = self.source.sample(self.devices, 2)
        return {"type": "tamper-key", "at": at, "device": device, "target": target,
                "replacement": self.source.choice(("none", "attacker"))}

    def _attack(self) -> dict[str, Any]:
        return self.source.choice((
            {"type": "replay", "message": self.source.choice(("data", "answer", "register")),
             "after": values.draw(self.rows["faults[].after"], self.source)},
            {"type": "sybil", "devices": self.source.choice((1, 9, "50%")),
             "answer": self.source.choice(("check", "error"))},
            {"type": "flood", "message": self.source.choice(("data", "connect")), "rate": 1},
            {"type": "revoked-certificate"}))
