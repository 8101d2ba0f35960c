# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Random scenarios of sensors and of who listens to them, alone or beside other parts."""

from __future__ import annotations

import random
from pathlib import Path
from typing import Any

from . import values
from .draw import Draw

MOST_MESSAGES = 30  # that each sensor sends
TOPICS = ("plant/{node}", "plant/hall", "alarm")
FILTERS = ("#", "plant/#", "plant/+", "alarm", "$share/group/plant/#", "nobody/publishes/this")
BESIDE: tuple[dict[str, Any], ...] = (
    {"keyVerification.devices": 3, "keyVerification.rounds": 1, "keyVerification.payload": "1KB"},
    {"fabric.orderers": 1, "workload.clients": 2,
     "workload.rounds": [{"label": "write", "operation": "CreateAsset", "txNumber": 10,
                          "rateControl": {"type": "fixed-rate", "opts": {"tps": 2}}}]},
    {"platform.duration": "5s", "platform.providers": [{"services": "lock"}],
     "platform.applications": [{"service": "lock", "interval": "2s"}]},
)
RULES = ("# both 2", "plant/# out 1", "alarm in 2", "plant/# both", '# out 1 "" plant/', "# both 1 plant/ site/")
OPTIONS = ("mqtt.deviations", "mqtt.queueQos0Messages", "mqtt.upgradeOutgoingQos", "mqtt.maxInflightBytes",
           "mqtt.messageSizeLimit", "mqtt.allowDuplicateMessages", "mqtt.autosaveChanges", "mqtt.mountPoint",
           "mqtt.bridge.reconnectJitter")


def bridge(draw: Draw) -> list[str]:
    """Add bridged brokers with some rules, perhaps from a mosquitto.conf. @return all brokers"""
    count = draw.source.randint(1, 2)
    draw.set("mqtt.bridgedBrokers", count)
    brokers = ["broker", "broker1", "broker2"][: count + 1]
    for key, value in (("mqtt.bridge.topics", draw.some(list(RULES))), ("mqtt.bridge.cleanSession", True),
                       ("mqtt.configuredBrokers", draw.some(brokers)), ("mqtt.rateLimit.brokers", draw.some(brokers)),
                       ("mqtt.config", str(Path(__file__).with_name("mosquitto.conf")))):
        if draw.chance(0.35):
            draw.set(key, value)
    if draw.chance(0.5):  # each to its own broker, as two to the same one may form a loop
        remotes = range(draw.source.randint(1, 2))
        draw.set("mqtt.bridges", [draw.fields("mqtt.bridges[].", 0.2, remote=remote) for remote in remotes])
    for key in OPTIONS:
        if draw.chance(0.15):
            draw.set(key, values.draw(draw.rows[key], draw.source))
    return brokers


class TrafficDraw(Draw):
    """Publishers and subscribers, and perhaps devices that verify keys, a ledger or a platform."""

    def __init__(self, source: random.Random):
        self.source = source
        self.duration = source.choice((1, 10, 100, 1000))  # [s]
        base: dict[str, Any] = {"timeLimit": "2000s", "traffic.duration": f"{self.duration}s"}
        for part in BESIDE:
            if source.random() < 0.15:
                base |= part
        if "platform.duration" in base and "workload.rounds" in base:  # then the chaincode is the platform's
            base["workload.rounds"] = [{**base["workload.rounds"][0], "operation": "registerDevice"}]
        super().__init__(source, {**base, "traffic.publishers": [{"interval": f"{self.duration}s"}]})
        publishers = [self.sender("traffic.publishers", self.duration, MOST_MESSAGES,
                                  topic=source.choice(TOPICS)) for _ in range(source.randint(1, 3))]
        self.set("traffic.publishers", publishers)
        nodes = ["broker", "publisher1", "publisher*", "subscriber1"]
        self.set_some({**self.structures(["broker", "publisher", "subscriber"], nodes),
                       "traffic.subscribers": self._subscribers})
        if self.chance(0.3):
            brokers = bridge(self)
            for key in ("traffic.publishers", "traffic.subscribers"):
                self.set(key, [{**group, "broker": source.choice(brokers)} for group in self.settings.get(key, [{}])])
        if "workload.rounds" in base and self.chance(0.5):
            self.set("traffic.subscribers", [{**own, "anchorEvery": source.randint(1, 5)}
                                             for own in self.settings.get("traffic.subscribers", [{}])])

    def _subscribers(self) -> list[dict[str, Any]]:
        return [self.group("traffic.subscribers", topics=self.some(list(FILTERS)))
                for _ in range(self.source.randint(1, 3))]
