# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Draws the options of a case, from the list in mosquitto.conf(5)."""

from __future__ import annotations

from dataclasses import dataclass, field
from random import Random

from .case import EDGE, MAIN, PASSWORD

BOOLEAN = ("true", "false")
MOSTLY_TRUE = ("true", "true", "true", "false")
MOSTLY_FALSE = ("false", "false", "false", "true")
BROKER_OPTIONS = {
    "max_inflight_messages": ("0", "1", "2", "5"),
    "max_inflight_bytes": ("30", "100", "400"),
    "max_queued_messages": ("0", "1", "3", "6"),
    "max_queued_bytes": ("30", "100", "400"),
    "queue_qos0_messages": MOSTLY_TRUE,
    "upgrade_outgoing_qos": MOSTLY_TRUE,
    "allow_duplicate_messages": BOOLEAN,
    "message_size_limit": ("40", "100"),
    "max_packet_size": ("150", "250"),
    "max_qos": ("0", "1"),
    "retain_available": MOSTLY_FALSE,
    "check_retain_source": BOOLEAN,
    "max_keepalive": ("10",),
    "max_connections": ("3", "4", "5"),
    "persistence": MOSTLY_TRUE,
    "autosave_interval": ("0", "1", "4", "10"),
    "autosave_on_changes": MOSTLY_TRUE,
    "password_file": ("passwords",),
    "acl_file": ("acl",),
    "per_listener_settings": MOSTLY_TRUE,
    "clientid_prefixes": ("my",),
    "use_username_as_clientid": MOSTLY_TRUE,
    "mount_point": ("mount/",),
    "set_tcp_nodelay": BOOLEAN,
}
# Options that have an effect only together with others.
COMPANIONS = {
    "autosave_interval": ("persistence",),
    "autosave_on_changes": ("persistence", "autosave_interval"),
    "check_retain_source": ("persistence", "acl_file"),
    "per_listener_settings": ("acl_file",),
}
BRIDGE_OPTIONS = {
    "cleansession": MOSTLY_TRUE,
    "local_cleansession": BOOLEAN,
    "bridge_protocol_version": ("mqttv31", "mqttv311", "mqttv50", "mqttv50", "mqttv50"),
    "try_private": MOSTLY_FALSE,
    "notifications": MOSTLY_FALSE,
    "notification_topic": ("state/{name}",),
    "notifications_local_only": MOSTLY_TRUE,
    "remote_clientid": ("my-{name}",),
    "remote_username": ("{name}", "{name}", "stranger-{name}"),
    "start_type": ("automatic", "lazy", "lazy", "once"),
    "keepalive_interval": ("10", "30"),
    "bridge_outgoing_retain": MOSTLY_FALSE,
    "bridge_max_packet_size": ("150", "250"),
    "bridge_attempt_unsubscribe": MOSTLY_FALSE,
}
WINDOW_LIMITS = ("max_inflight_messages", "max_inflight_bytes")
QUEUE_LIMITS = (*WINDOW_LIMITS, "max_queued_messages", "max_queued_bytes")
ADMISSION = ("password_file", "clientid_prefixes", "use_username_as_clientid", "max_connections")
# Each family of topics has one direction, and only one bridge has `sync`, so nothing loops.
DIRECTIONS = {"up": "out", "down": "in", "sync": "both"}
USERS = ("ann", "bob", "cy", "di", "ed", "flo")


@dataclass
class Bridge:
    """A `connection`."""

    name: str
    options: dict[str, str]
    rules: list[str] = field(default_factory=list)

    def lines(self) -> list[str]:
        """Return its lines of mosquitto.conf."""
        options = [f"{option} {value}" for option, value in self.options.items()]
        return [f"connection {self.name}", *options, *(f"topic {rule}" for rule in self.rules)]


class Settings:
    """A random configuration of one broker, or of an edge broker with bridges."""

    def __init__(self, random: Random):
        self._random = random
        is_bridged = random.random() < 0.6
        self.options = self._draw_options(random.randint(0, 2) + (0 if is_bridged else 2))
        self.shared = is_bridged and random.random() < 0.25
        self.bridges: list[Bridge] = []
        # What is worth publishing at each broker.
        self.topics = {MAIN: ["up/a", "up/b", "down/a"]}
        if is_bridged:
            self._draw_bridges()
        self.users: list[str] = []
        if self.has("password_file") and random.random() < 0.85:
            self.users = [*USERS, *(bridge.name for bridge in self.bridges)]
        self.acl = self._draw_acl() if self.has("acl_file") else []

    def has(self, *options: str) -> bool:
        """Return whether the broker has any of these options."""
        return any(option in self.options for option in options)

    def bridge_has(self, option: str, value: str) -> bool:
        """Return whether any bridge has this value of an option."""
        return any(bridge.options.get(option) == value for bridge in self.bridges)

    def set_for_bridges(self, option: str, value: object) -> None:
        """Set an option of all bridges."""
        for bridge in self.bridges:
            bridge.options[option] = str(value)

    def set_restart_timeout(self, seconds: int) -> None:
        """Give all bridges a constant reconnect delay: a back-off whose cap is its base."""
        self.set_for_bridges("restart_timeout", f"{seconds} {seconds}")

    def may_drop_bridge(self) -> bool:
        """Return whether a broker may refuse a bridge, or disconnect it because of a packet."""
        if self.has("max_packet_size") or self.options.get("retain_available") == "false":
            return True
        is_open = self.options.get("allow_anonymous") == "true"
        return self.shared and (not is_open or self.has("max_qos", *ADMISSION))

    def _draw_options(self, count: int) -> dict[str, str]:
        random = self._random
        names = random.sample(list(BROKER_OPTIONS), count)
        for usual in (random.choice(QUEUE_LIMITS), "persistence"):
            if random.random() < 0.2:
                names.append(usual)
        names += [companion for name in names for companion in COMPANIONS.get(name, ())]
        # mosquitto wants this option before the other security options.
        names.sort(key=lambda name: name != "per_listener_settings")
        options = {name: random.choice(BROKER_OPTIONS[name]) for name in names}
        if random.random() < (0.3 if "password_file" in options else 0.97):
            options["allow_anonymous"] = "true"
        elif random.random() < 0.5:
            options["allow_anonymous"] = "false"
        return options

    def _draw_bridges(self) -> None:
        random = self._random
        self.topics = {EDGE: [], MAIN: []}
        first = self._add_bridge("first")
        if random.random() < 0.12:
            first.rules.append(f"# {random.choice(['out', 'in', 'both'])} {random.randint(0, 2)}")
            self.topics = {EDGE: ["up/a", "sync/a"], MAIN: ["down/a", "sync/a"]}
            return
        for family in random.sample(list(DIRECTIONS), random.randint(1, 3)):
            self._add_rules(first, family)
        # Two bridges would race for the last place in a queue, at a listener or in an autosave.
        is_limited = self.has(*QUEUE_LIMITS, "max_connections", "autosave_on_changes")
        counts_changes = self.options.get("autosave_on_changes") == "true"
        if random.random() < 0.3 and not counts_changes and not (is_limited and self.shared):
            family = "up" if is_limited else random.choice(["up", "down"])
            second = self._add_bridge("second")
            rules = [rule for rule in first.rules if rule.startswith(family)]
            if rules:
                # At different QoS levels, a race would decide which copy stays retained.
                first.rules = [rule for rule in first.rules if rule not in rules[1:]]
                second.rules = rules[:1]
            else:
                self._add_rules(second, family)
            if is_limited:
                second.options["notifications"] = "false"
        for topics in self.topics.values():
            if not topics:
                topics += ["up/a", "down/a"]

    def _add_bridge(self, name: str) -> Bridge:
        random = self._random
        names = random.sample(list(BRIDGE_OPTIONS), random.randint(0, 4))
        for usual in ("cleansession", "bridge_protocol_version"):
            if random.random() < 0.15:
                names.append(usual)
        if self.shared and self.has("acl_file", *ADMISSION) and random.random() < 0.8:
            names += ["remote_username", "remote_clientid"]
        options = {key: random.choice(BRIDGE_OPTIONS[key]).format(name=name) for key in names}
        if "remote_username" in options:
            options["remote_password"] = PASSWORD
        if options.get("start_type") == "lazy" and self.may_drop_bridge():
            del options["start_type"]  # it could retry several times per second, without end
        if options.get("start_type") == "lazy":
            options["threshold"] = str(random.randint(1, 4))
            options.pop("keepalive_interval", None)
        self.bridges.append(Bridge(name, options))
        return self.bridges[-1]

    def _add_rules(self, bridge: Bridge, family: str) -> None:
        random = self._random
        direction = DIRECTIONS[family]
        local = random.choice(["", "", "", "edge/"])
        remote = random.choice(["", "", "site/"])
        mounted = self.options.get("mount_point", "") + local
        prefixes = [mounted or '""', remote or '""'] if mounted or remote else []
        levels = [random.choice("##+")]
        if random.random() < 0.25:
            levels.insert(random.randint(0, 1), "a")
        for level in levels:
            words = [f"{family}/{level}", direction, random.choice("011122"), *prefixes]
            bridge.rules.append(" ".join(words).removesuffix(" 0").removesuffix(" out"))
        if direction != "in":
            self.topics[EDGE] += [f"{local}{family}/{level}" for level in "ab"]
        if direction != "out":
            self.topics[MAIN] += [f"{remote}{family}/{level}" for level in "ab"]

    def _draw_acl(self) -> list[str]:
        random = self._random
        topics = [topic for topics in self.topics.values() for topic in topics]
        lines = []
        for user in ("", *USERS[:2], *(bridge.name for bridge in self.bridges)):
            if user:
                lines.append(f"user {user}")
            lines.append("topic " + random.choice(["#", "#", "readwrite #", "read #", "write #"]))
            if random.random() < 0.6:
                access = random.choice(["read", "write", "deny", "deny"])
                lines.append(f"topic {access} {random.choice(topics)}")
        if random.random() < 0.5:
            lines.append("pattern " + random.choice(["read #", "+/a", "up/%u", "write up/%c"]))
        return lines
