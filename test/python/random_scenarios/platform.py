# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Random scenarios of devices that offer services, of who asks for them, and of telemetry beside them."""

from __future__ import annotations

import random
from typing import Any

from . import values
from .draw import Draw

SERVICES = ("lock", "light", "archive")
MOST_MESSAGES = 30  # that each node sends


class PlatformDraw(Draw):
    """Providers and applications, perhaps gateways, and perhaps sensors that know nothing of them."""

    def __init__(self, source: random.Random):
        self.source, self.rows = source, values.rows()
        self.duration = source.choice((1, 10, 100, 1000))  # [s]
        providers = [self.group("platform.providers", services=source.sample(SERVICES, source.randint(1, 3)),
                                 storage="none")
                     for _ in range(source.randint(1, 3))]
        offered = sorted({service for group in providers for service in group["services"]})
        base: dict[str, Any] = {
            "timeLimit": "2000s",
            "platform.duration": f"{self.duration}s",
            "platform.providers": providers,
            "platform.applications": [self._sender("platform.applications", service=source.choice(offered))
                                      for _ in range(source.randint(0, 3))],
        }
        gateways = source.choice((0, 0, 1, 3))
        if gateways:
            base["platform.gateways.count"] = gateways
        else:  # who is behind one does not reach a store
            base["storage.objects.nodes"] = source.randint(1, 3)
            base["storage.queue.brokers"] = source.randint(1, 3)
            if "light" in offered:
                providers.append({"services": "speech", "asks": "light"})
            if source.random() < 0.3:
                providers.append({"services": "feed", "storage": "streaming"})
                base["platform.applications"].append(
                    self._sender("platform.applications", service="feed"))
                base["storage.streaming.cameras"] = [
                    self.group("storage.streaming.cameras",
                                frameRate=source.choice((0.1, 2)), bitRate="20kbps")]
        for group in base["platform.applications"]:
            if gateways or group["service"] == "feed":
                group.pop("data", None)
        if source.random() < 0.4:
            base["traffic.duration"] = f"{self.duration}s"
            base["traffic.publishers"] = [self._sender("traffic.publishers", topic="plant/{node}")]
            if gateways:
                base["platform.gateways.topics"] = [{"topic": "plant/#", "service": source.choice(offered)}]
        if gateways and source.random() < 0.3:  # that speak MTP
            base |= {"keyVerification.devices": 2, "keyVerification.rounds": 2,
                     "keyVerification.payload": "1KB", "platform.gateways.protocol": "mtp"}
        nodes = ["orderer1", "peer1.org1", "provider1"]
        if gateways and source.random() < 0.5:
            self._only_forward(gateways)
            return
        super().__init__(source, base)
        self.set_some({**self.structures(["orderer", "peer", "provider"], nodes),
                       "faults": lambda: self.outages([*nodes, "application1", "provider*"])})

    def _only_forward(self, gateways: int) -> None:
        """Sensors with and without keys, perhaps behind a bridge, whose readings gateways write to the ledger."""
        source = self.source
        super().__init__(source, {
            "timeLimit": "2000s", "traffic.duration": f"{self.duration}s",
            "traffic.publishers": [self._sender("traffic.publishers", topic="plant/{node}")],
            "keyVerification.devices": 3, "keyVerification.rounds": 5, "keyVerification.payload": "100B",
            "keyVerification.registration": "provisioned", "mqtt.bridgedBrokers": source.randint(0, 1),
            "platform.gateways.count": gateways, "platform.gateways.batchSize": source.choice((1, 4)),
            "platform.gateways.topics": [{"topic": "plant/#"}, {"topic": "mtp/data"}]})
        nodes = ["orderer1", "peer1.org1", "gateway1", "broker", "publisher1", "device1"]
        self.set_some({**self.structures(["orderer", "peer", "gateway"], nodes), "faults": lambda: self.outages(nodes)})

    def _sender(self, prefix: str, **fixed: Any) -> dict[str, Any]:
        return self.sender(prefix, self.duration, MOST_MESSAGES, **fixed)
