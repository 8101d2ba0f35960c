# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Draws clients and their steps. After each step, it leaves time for all packets to arrive."""

from __future__ import annotations

import contextlib
import string
from random import Random
from typing import Any, Iterator

from .case import CLIENTS, EDGE, Client, Step
from .settings import QUEUE_LIMITS, USERS, WINDOW_LIMITS, Settings

PAUSE = 0.25  # [s] after a step that involves one broker
DELAYED_ACK = 0.04  # [s] for which Nagle's algorithm can hold a packet back
SIZES = (8, 8, 20, 40, 41, 100)  # [B] within each packet size limit
LARGE_SIZES = (101, 140, 240, 300, 2000)  # [B]


class Traffic:
    """A script that is being written."""

    def __init__(self, random: Random, settings: Settings, delay: float):
        self.now = 0.0  # [s]
        self.clients: list[Client] = []
        self.steps: list[Step] = []
        self.subscribers: list[Client] = []
        self.is_link_up = bool(settings.bridges)
        self.published = 0
        self._random = random
        self._settings = settings
        self._delay = delay
        self._publishers: dict[str, Client] = {}
        self._is_holding = False

    def add(self, actor: str, action: str, pause: float = PAUSE, **details: Any) -> None:
        """Add a step, and a pause after it."""
        self.steps.append(Step(round(self.now, 2), actor, action, **details))
        self.now += pause

    def settling_time(self, messages: int = 1) -> float:
        """Return the seconds within which so many messages have reached all subscribers."""
        if not self.is_link_up:
            return PAUSE
        windows = messages if self._settings.has(*WINDOW_LIMITS) else 1 + messages // 10
        # QoS 2 takes two round trips. An echo and Nagle's algorithm can take as long again.
        time = PAUSE + (windows + 2) * (4 * self._delay + DELAYED_ACK)
        if self._settings.bridge_has("start_type", "lazy"):
            time += 0.6
        return time

    @contextlib.contextmanager
    def holding(self) -> Iterator[None]:
        """Keep the subscribers' acknowledgments from racing with arrivals at a limited queue."""
        if self._is_holding or not self._settings.has(*QUEUE_LIMITS, "autosave_on_changes"):
            yield
            return
        self._is_holding = True
        self.add(CLIENTS, "hold", 0.05)
        yield
        self.add(CLIENTS, "release", 2 * PAUSE)
        self._is_holding = False

    def add_subscriber(self, broker: str, persistent: bool) -> None:
        """Connect a new subscriber, whose filters may overlap."""
        client = self._connect("mySub", broker, persistent=persistent)
        self.subscribers.append(client)
        self.subscribe(client, "#")
        if self._settings.has("allow_duplicate_messages") or self._random.random() < 0.2:
            topic = self._random.choice(self._settings.topics[broker])
            self.subscribe(client, self._random.choice([topic, "+/a", topic[:-1] + "#"]))
        if self._settings.bridges and self._random.random() < 0.35:
            self.subscribe(client, "$SYS/broker/connection/#")

    def subscribe(self, client: Client, topic: str) -> None:
        """Subscribe at a random QoS."""
        self.add(client.name, "subscribe", topic=topic, qos=self._random.choice([0, 1, 1, 2, 2]))

    def add_publisher(self, broker: str) -> Client:
        """Connect a new publisher, which takes over from the broker's previous one."""
        self._publishers[broker] = self._connect("myPub", broker)
        return self._publishers[broker]

    def add_client_with_will(self, broker: str) -> Client:
        """Connect a client that only has a will."""
        return self._connect(
            "myWill",
            broker,
            will=self._random.choice(self._settings.topics[broker]),
            will_qos=self._random.randint(0, 2),
            will_retain=self._random.random() < 0.4,
        )

    def add_guest(self, broker: str) -> None:
        """Connect a client that respects no limit, and let it publish."""
        random = self._random
        user = random.choice(["", "stranger", *USERS[:2]])
        guest = self._connect(random.choice(["guest", "myGuest"]), broker, user=user)
        for sizes in (SIZES, LARGE_SIZES):
            topics = self._settings.topics[broker]
            if self._settings.acl:
                topics = [*topics, f"up/{guest.name}", f"up/{user or 'nobody'}"]
            self.send(
                guest,
                topic=random.choice(topics),
                qos=random.randint(0, 2),
                retain=random.random() < 0.5,
                size=random.choice(sizes),
            )

    def publish(self, broker: str, is_burst: bool = False) -> None:
        """Publish what does not cost the broker's publisher its connection."""
        random = self._random
        settings = self._settings
        is_configured = broker == EDGE or settings.shared or not settings.bridges
        options = settings.options if is_configured else {}
        qos = min(random.choice([0, 1, 1, 2]), int(options.get("max_qos", 2)))
        retain = random.random() < 0.3 and options.get("retain_available") != "false"
        count = self._draw_burst() if is_burst else 1
        if count > 1 and self.is_link_up and settings.has(*QUEUE_LIMITS):
            qos = min(qos, 1)  # the PUBRELs would race with the other broker's acknowledgments
        size = random.choice(SIZES)
        if count == 1 and "max_packet_size" not in options and random.random() < 0.3:
            size = random.choice(LARGE_SIZES)
        elif count == 1 and retain and random.random() < 0.2:
            size = 0
        topic = random.choice(settings.topics[broker])
        with self.holding() if count > 1 else contextlib.nullcontext():
            self.send(
                self._publishers[broker], count, topic=topic, qos=qos, retain=retain, size=size
            )

    def send(self, client: Client, count: int = 1, **details: Any) -> None:
        """Publish the next `count` messages at once."""
        pause = self.settling_time(count)
        self.add(client.name, "publish", pause, first=self.published + 1, count=count, **details)
        self.published += count

    def _draw_burst(self) -> int:
        if self._settings.bridge_has("start_type", "lazy"):
            return 1  # the rest of a burst would race with the connection that it triggers
        if self._settings.options.get("autosave_on_changes") == "true":
            return 1  # a race would decide how much of a burst is saved
        if self._settings.has(*WINDOW_LIMITS):
            return self._random.randint(3, 9)
        return self._random.choice([3, 5, 8, 12, 30])

    def _connect(self, role: str, broker: str, **details: Any) -> Client:
        number = len(self.clients)
        if self._settings.has("use_username_as_clientid"):
            details.setdefault("user", USERS[number % len(USERS)])
        elif self._settings.has("password_file"):
            details.setdefault("user", self._random.choice(USERS[:2]))
        elif self._settings.has("acl_file"):
            details.setdefault("user", self._random.choice(["", *USERS[:2]]))
        # The simulator numbers the devices of a group from 1.
        client = Client(f"{role}{string.ascii_uppercase[number]}1", broker, **details)
        self.clients.append(client)
        # A takeover publishes the will of the earlier connection.
        may_take_over = self._settings.has("use_username_as_clientid")
        self.add(client.name, "connect", self.settling_time() if may_take_over else PAUSE)
        return client
