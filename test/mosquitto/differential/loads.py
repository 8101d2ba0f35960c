# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Makes cases whose load fills a broker's window, its queue or a client's socket."""

from __future__ import annotations

from dataclasses import replace
from random import Random
from typing import Any

from .case import CLIENTS, EDGE, LABEL, MAIN, PLUG, SLOW_RATE, Case, Client, Step

PAUSE = 0.25  # [s] after a step
MESSAGE_TIME = 0.002  # [s] more for each message of the step
LONG_DELAY = 0.75  # [s] one way
BURST_GAPS = (0.6, 0.8, 0.8, 0.6)  # in delays, after each burst; their sums differ modulo 1
OVERHEAD = 30  # [B] of a PUBLISH besides its payload, at most
WINDOW, QUEUE = 20, 1000  # the defaults of max_inflight_messages and max_queued_messages


class Script:
    """A case that is being written, with random limits of the window and the queue."""

    def __init__(self, seed: int):
        self.random = Random(seed)
        self.window = self.random.choice([WINDOW, WINDOW, 2, 5])
        self.queue = self.random.choice([QUEUE, 5, 12, 40])
        self.now = 0.5  # [s]
        self.published = 0
        self._seed = seed
        self._clients: list[Client] = []
        self._steps: list[Step] = []

    def add(self, actor: str, action: str, pause: float = PAUSE, **details: Any) -> None:
        """Add a step, and a pause after it."""
        self._steps.append(Step(round(self.now, 2), actor, action, **details))
        self.now += pause

    def connect(self, name: str, broker: str = MAIN, **details: Any) -> None:
        """Add a client, and let it connect."""
        self._clients.append(Client(name, broker, **details))
        self.add(name, "connect")

    def publish(self, count: int, topic: str = "up/a", **details: Any) -> None:
        """Let the client pub1 publish the next messages at once."""
        details.setdefault("pause", PAUSE + count * MESSAGE_TIME)
        self.add("pub1", "publish", topic=topic, first=self.published + 1, count=count, **details)
        self.published += count

    def wait_for_slow_client(self) -> None:
        """Leave time to read the plug and all other messages, twice over."""
        self.now += 2 * (PLUG + self.published * OVERHEAD) / SLOW_RATE

    def finish(self) -> Case:
        """Return the case."""
        options = ["allow_anonymous true", "set_tcp_nodelay true"]
        if self.window != WINDOW:
            options.append(f"max_inflight_messages {self.window}")
        if self.queue != QUEUE:
            options.append(f"max_queued_messages {self.queue}")
        return Case(
            self._seed,
            round(self.now + self.published * MESSAGE_TIME, 2),
            version=self.random.choice([4, 5]),
            fidelity=self.random.choice(["packet", "message"]),
            options=tuple(options),
            clients=tuple(self._clients),
            steps=tuple(self._steps),
        )


def load_late_acknowledgments(script: Script) -> Case:
    """Publish for many round trips of a subscriber, at a rate that its window may not carry."""
    random = script.random
    qos = random.choice([1, 1, 2])
    rounds = random.randint(8, 14)
    overflowing = script.window + 2 * script.queue // rounds + 1  # messages in a round trip
    most = random.choice([script.window + 2, overflowing, 2 * overflowing])
    script.connect("sub1")
    script.add("sub1", "subscribe", topic="#", qos=qos)
    script.connect("pub1")
    script.add(CLIENTS, "hold", 0.05)
    for _ in range(rounds):
        script.publish(random.randint(most // 2, most), qos=qos)
        script.add(CLIENTS, "acknowledge", PAUSE + most * MESSAGE_TIME)
    script.add(CLIENTS, "release")
    return script.finish()


def load_delayed_link(script: Script) -> Case:
    """Publish for several round trips of a bridge, more than its window carries.

    Packets reach a broker whole multiples of the delay after the burst that has started their
    exchange. Each burst has its own phase within the delay, and the marks have a further one, so no
    step races with such a packet.
    """
    random = script.random
    qos = random.choice([1, 1, 2])
    script.now += 5 * LONG_DELAY  # for the bridge to connect
    script.connect("sub1")
    script.add("sub1", "subscribe", topic="up/#", qos=0)
    script.connect("pub1", EDGE)
    for gap in BURST_GAPS:
        pause = (random.randint(0, 1) + gap) * LONG_DELAY
        script.publish(random.randint(script.window, 2 * script.window), qos=qos, pause=pause)
    for _ in range(min(script.published, script.queue + 2 * script.window) // script.window + 1):
        script.add(CLIENTS, "mark", 2 * qos * LONG_DELAY)
    bridge = ("connection first", "restart_timeout 600 600", f"topic up/# out {qos}")
    return replace(script.finish(), delay=LONG_DELAY, bridges=bridge)


def load_slow_reader(script: Script) -> Case:
    """Publish while a large message blocks the socket of a slow subscriber, and afterwards."""
    random = script.random
    script.window = random.choice([script.window, script.window, 0])
    script.connect("sub1", slow=True, persistent=True)
    script.add("sub1", "subscribe", topic="#", qos=1)
    script.connect("pub1")
    script.publish(1, size=PLUG)
    for qos in random.sample([0, 0, 1], 3):
        most = 2 * script.queue if qos == 0 else 30
        script.publish(random.randint(most // 8 + 1, most // 2), qos=qos, pause=0.4)
    script.wait_for_slow_client()
    script.publish(3, qos=random.randint(0, 1))
    script.add("sub1", "disconnect")
    script.add("sub1", "connect", 2 * PAUSE)
    return script.finish()


def load_retained(script: Script) -> Case:
    """Subscribe to about as many retained messages as the window and the queue hold, or more."""
    random = script.random
    is_slow = random.random() < 0.5
    script.connect("pub1")
    if is_slow:
        script.publish(1, f"up/{LABEL}", size=PLUG, retain=True)
    room = script.queue + 2 * script.window
    script.publish(
        random.randint(3 * room // 4, 3 * room // 2),
        f"up/{LABEL}",
        qos=random.choice([0, 0, 1, 2] if is_slow else [0, 1, 1, 2]),
        retain=True,
    )
    script.connect("sub1", slow=is_slow)
    script.add("sub1", "subscribe", topic="up/#", qos=random.choice([0, 1, 2]))
    if is_slow:
        script.wait_for_slow_client()
    return script.finish()


KINDS = (load_late_acknowledgments, load_delayed_link, load_slow_reader, load_retained)
