# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Makes a case from a seed.

mosquitto's timers count whole seconds, so each fires somewhere within a span of time. A script has
no step in such a span. Source: mosquitto 2.0.11, src/bridge.c, src/keepalive.c and src/loop.c.
"""

from __future__ import annotations

import math
from dataclasses import replace
from random import Random

from . import loads
from .case import CLIENTS, EDGE, LINK, MAIN, Case
from .settings import ADMISSION, QUEUE_LIMITS, WINDOW_LIMITS, Settings
from .traffic import Traffic

TICK = 1.2  # [s] by which a timer can exceed its setting
MARGIN = 0.5  # [s] between a step and a span in which a timer can fire
START_TIME = 0.6  # [s] for a broker to start or exit
KEEP_ALIVE = 5  # [s] the minimum for a bridge
KEEP_ALIVE_CHECK = 6  # [s] between a broker's checks of its clients
NEVER = 600  # [s] longer than any case
SLOW_DELAY = 0.3  # [s] long enough to tell round trips apart
LOAD_EVERY = 5  # seeds; these have a load that fills the broker's window or queues


def generate(seed: int, release: str = Case.release) -> Case:
    """Return the case of a seed, for a release of mosquitto."""
    if seed % LOAD_EVERY == 0:
        write = loads.KINDS[seed // LOAD_EVERY % len(loads.KINDS)]
        return replace(write(loads.Script(seed)), release=release)
    return _Generator(seed, release).generate()


class _Generator:
    def __init__(self, seed: int, release: str):
        self._seed = seed
        self._release = release
        self._random = Random(seed)
        self._settings = Settings(self._random)
        self._brokers = list(self._settings.topics)  # the configured one first
        self._is_lazy = self._settings.bridge_has("start_type", "lazy")
        self._delay = self._draw_delay()
        self._traffic = Traffic(self._random, self._settings, self._delay)

    def generate(self) -> Case:
        settings, traffic = self._settings, self._traffic
        # A bridge reconnects only where the script has left time for it.
        settings.set_restart_timeout(NEVER)
        traffic.now = MARGIN + traffic.settling_time()
        for broker in self._brokers:
            traffic.add_subscriber(broker, self._random.random() < 0.7)
        if self._delay == SLOW_DELAY:
            self._count_round_trips()
        else:
            self._write_script()
        return Case(
            self._seed,
            round(traffic.now, 2),
            version=self._random.choice([4, 5]),
            fidelity=self._random.choice(["packet", "message"]),
            delay=self._delay,
            shared=settings.shared,
            options=tuple(f"{option} {value}" for option, value in settings.options.items()),
            bridges=tuple(line for bridge in settings.bridges for line in bridge.lines()),
            users=tuple(settings.users),
            acl=tuple(settings.acl),
            clients=tuple(traffic.clients),
            steps=tuple(traffic.steps),
            release=self._release,
        )

    def _draw_delay(self) -> float:
        settings = self._settings
        if not settings.bridges:
            return 0.0
        if settings.has(*WINDOW_LIMITS) and not self._is_lazy and self._random.random() < 0.2:
            return SLOW_DELAY
        # A burst must be over before the other broker's acknowledgments or echoes arrive.
        if settings.has(*QUEUE_LIMITS) or settings.bridge_has("try_private", "false"):
            return 0.05
        return self._random.choice([0.005, 0.02])

    def _write_script(self) -> None:
        random, settings, traffic = self._random, self._settings, self._traffic
        if not settings.bridges:
            traffic.add_subscriber(MAIN, random.random() < 0.5)
        for broker in self._brokers:
            traffic.add_publisher(broker)
        self._publish(self._brokers, 5 if self._is_lazy else 3)
        if not settings.bridges or random.random() < 0.3:
            self._go_offline()
        if random.random() < 0.35:
            client = traffic.add_client_with_will(random.choice(self._brokers))
            if random.random() < 0.6:
                traffic.add(client.name, "crash", traffic.settling_time())
        self._add_outage()
        if random.random() < 0.1:
            traffic.add(random.choice(traffic.subscribers).name, "unsubscribe", topic="#")
        self._publish(self._brokers, 2)
        limits = ("max_qos", "retain_available", "max_packet_size", "message_size_limit")
        if settings.has("acl_file", *limits, *ADMISSION):
            for _ in range(2):
                traffic.add_guest(self._brokers[0])
        traffic.add_subscriber(random.choice(self._brokers), False)  # for the retained messages
        if settings.has("max_keepalive") and traffic.now < 30:
            client = traffic.add_client_with_will(self._brokers[0])
            timeout = _silence_limit(int(settings.options["max_keepalive"]))
            traffic.add(client.name, "freeze", timeout + traffic.settling_time())

    def _publish(self, brokers: list[str], steps: int) -> None:
        for index in range(steps):
            self._traffic.publish(brokers[index % len(brokers)], self._random.random() < 0.5)

    def _go_offline(self) -> None:
        traffic = self._traffic
        client = self._random.choice(traffic.subscribers)
        with traffic.holding():
            self._publish(self._brokers, 1)
            traffic.add(client.name, "disconnect")
            self._publish(self._brokers, 3)
            traffic.add(client.name, "connect", MARGIN)
        if not client.persistent:
            traffic.subscribe(client, "#")

    def _add_outage(self) -> None:
        settings = self._settings
        outages = [self._restart_configured_broker]
        if settings.bridges and not (settings.has("persistence") and self._random.random() < 0.6):
            if not self._is_lazy:
                outages.append(self._partition_briefly)
            if not self._is_lazy and not settings.may_drop_bridge():
                if not (settings.shared and settings.has("autosave_interval")):
                    outages += [self._restart_remote_broker] * 2
                outages += [self._partition_until_timeout] * 3
        if settings.bridges or settings.has("persistence") or self._random.random() < 0.3:
            self._random.choice(outages)()

    def _restart_configured_broker(self) -> None:
        options, traffic = self._settings.options, self._traffic
        broker = self._brokers[0]
        if self._random.random() < 0.7:
            traffic.add(traffic.subscribers[0].name, "disconnect")
            self._publish(self._brokers, 2)
        is_timed = options.get("autosave_on_changes") != "true"
        if is_timed and options.get("autosave_interval", "0") != "0":
            # Exactly one autosave, and one message after it.
            interval = math.ceil(traffic.now + MARGIN)
            options["autosave_interval"] = str(interval)
            traffic.now = interval + TICK + MARGIN
            traffic.publish(broker)
        with traffic.holding():
            ending = self._random.choice(["crash", "stop"])
            traffic.add(broker, ending, START_TIME + traffic.settling_time())
            published = traffic.published
            if broker == EDGE:
                traffic.is_link_up = False
                self._publish([MAIN], 2)
            traffic.add(broker, "restart", START_TIME)
            if broker == EDGE:
                self._await_bridges(traffic.now, published)
        self._reconnect_clients(broker)

    def _restart_remote_broker(self) -> None:
        """Let exactly none or one of a bridge's attempts fail."""
        traffic = self._traffic
        attempts = self._random.choice([1, 2])
        timeout = self._random.choice([5, 6])
        self._settings.set_restart_timeout(timeout)
        if attempts == 1 and self._random.random() < 0.4:
            # The default back-off starts at 5 s, and is random only after a failed attempt.
            # Before 2.0.15, mosquitto keeps it even if restart_timeout has a single value.
            timeout = 5
            for bridge in self._settings.bridges:
                del bridge.options["restart_timeout"]
            if self._random.random() < 0.4:
                ignored = self._random.choice([2, 5, 30])
                single = ignored if self._release < "2.0.15" else timeout
                self._settings.set_for_bridges("restart_timeout", single)
        with traffic.holding():
            lost, published = traffic.now, traffic.published
            traffic.add(MAIN, self._random.choice(["crash", "stop"]), START_TIME)
            traffic.is_link_up = False
            self._publish([EDGE], 3)
            if attempts == 2:
                traffic.now = lost + timeout + TICK + MARGIN
                traffic.publish(EDGE)
            traffic.add(MAIN, "restart", START_TIME)
            self._reconnect_clients(MAIN)
            traffic.publish(MAIN)
            self._await_bridges(lost + attempts * (timeout + TICK), published)

    def _partition_briefly(self) -> None:
        """Stall the connections. Only one side publishes, as either may retransmit first."""
        traffic = self._traffic
        with traffic.holding():
            began, published = traffic.now, traffic.published
            traffic.add(LINK, "partition")
            traffic.is_link_up = False
            self._publish([self._random.choice(self._brokers)], 3)
            traffic.add(LINK, "heal")
            # With exponential back-off, TCP's next retransmission can take as long as the outage.
            self._await_bridges(2 * traffic.now - began + MARGIN, published)

    def _partition_until_timeout(self) -> None:
        """Publish before either broker can notice and after both have, and heal before a retry."""
        traffic = self._traffic
        with traffic.holding():
            began, published = traffic.now, traffic.published
            traffic.add(LINK, "partition")
            traffic.is_link_up = False
            self._publish(self._brokers, self._random.randint(0, 3))
            traffic.add(CLIENTS, "mark")
            traffic.now = began + _silence_limit(KEEP_ALIVE)
            self._publish(self._brokers, 4)
            traffic.add(LINK, "heal")
            # A bridge notices the silence after one to two keep-alive intervals.
            timeout = math.ceil(traffic.now - (began + KEEP_ALIVE - TICK))
            self._settings.set_for_bridges("keepalive_interval", KEEP_ALIVE)
            self._settings.set_restart_timeout(timeout)
            self._await_bridges(began + 2 * KEEP_ALIVE + timeout + TICK, published)

    def _await_bridges(self, connected: float, published_before: int) -> None:
        """Wait until the bridges have connected, and have sent queued and retained messages."""
        traffic = self._traffic
        traffic.is_link_up = True
        retained = sum(step.retain for step in traffic.steps)
        backlog = traffic.published - published_before + 3 * retained
        traffic.now = max(traffic.now, connected) + MARGIN + traffic.settling_time(backlog)

    def _reconnect_clients(self, broker: str) -> None:
        traffic = self._traffic
        for client in traffic.subscribers:
            if client.broker == broker:
                traffic.add(client.name, "connect", MARGIN)
                may_resume = client.persistent and self._settings.has("persistence")
                if not may_resume or self._random.random() < 0.6:
                    traffic.subscribe(client, "#")
        traffic.add_publisher(broker)

    def _count_round_trips(self) -> None:
        """Observe in which round trip each message of a burst crosses a slow link."""
        traffic = self._traffic
        # The proxy's kernel acknowledges at once, which hides Nagle's algorithm and slow start.
        self._settings.options["set_tcp_nodelay"] = "true"
        count = self._random.randint(4, 8)
        publisher = traffic.add_publisher(EDGE)
        with traffic.holding():
            sent = traffic.now
            topic = self._settings.topics[EDGE][0]
            traffic.send(publisher, count, topic=topic, qos=1, size=40)
            traffic.now = sent + 1.6 * SLOW_DELAY
            for _ in range(count):
                traffic.add(CLIENTS, "mark", 2 * SLOW_DELAY)
            traffic.now += traffic.settling_time(count)


def _silence_limit(keep_alive: int) -> float:
    """Return the seconds after which a broker has certainly dropped a silent client."""
    return 1.5 * keep_alive + KEEP_ALIVE_CHECK + TICK + MARGIN
