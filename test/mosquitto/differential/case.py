# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A case: the brokers' configuration, the clients, and a script of timed steps."""

from __future__ import annotations

from dataclasses import dataclass

MAIN = "broker"  # the only broker, or the remote one
EDGE = "broker1"  # the broker that has the bridges
LINK = "link"  # between the two brokers
CLIENTS = "clients"  # all clients of the brokers that have the options
PASSWORD = "example"  # of every user
LABEL = "*"  # in a topic, it stands for the label of each message, such as m3
SLOW_RATE = 250_000  # [B/s] at which a slow client reads
PLUG = 700_000  # [B] of a message that blocks its socket for over two seconds


@dataclass(frozen=True)
class Client:
    """An MQTT client. Its name is also its client identifier, and the payload of its will."""

    name: str
    broker: str
    persistent: bool = False
    user: str = ""
    will: str = ""  # the topic
    will_qos: int = 0
    will_retain: bool = False
    slow: bool = False  # whether it reads at SLOW_RATE


@dataclass(frozen=True)
class Step:
    """One action of the script.

    A client can `connect`, `disconnect`, `subscribe`, `unsubscribe` and `publish`, and finally
    `crash` or `freeze`. `CLIENTS` can `hold` their acknowledgments back until `release`, and
    `acknowledge` sends those held so far; `mark` only separates earlier events from later ones. A
    broker can `crash`, `stop` and `restart`, and the link can `partition` and `heal`.
    """

    time: float  # [s]
    actor: str
    action: str
    topic: str = ""
    qos: int = 0
    retain: bool = False
    first: int = 0  # the number of the first message
    count: int = 1
    size: int = 8  # [B] of each payload

    def payloads(self) -> list[str]:
        """Return the payloads to publish: each has its number, unless it is empty."""
        numbers = range(self.first, self.first + self.count)
        return [f"m{number}".ljust(self.size, ".")[: self.size] for number in numbers]


@dataclass(frozen=True)
class Case:
    """Everything that a run needs, on either side."""

    seed: int
    duration: float  # [s]
    version: int = 4  # the clients' protocol level
    fidelity: str = "packet"
    delay: float = 0.0  # [s] one way between the brokers
    shared: bool = False  # whether the remote broker has the options too
    options: tuple[str, ...] = ()  # lines of mosquitto.conf
    bridges: tuple[str, ...] = ()  # its lines from the first `connection` on, without addresses
    users: tuple[str, ...] = ()  # of the password file
    acl: tuple[str, ...] = ()  # lines of the ACL file
    clients: tuple[Client, ...] = ()
    steps: tuple[Step, ...] = ()
    release: str = "2.0.11"  # of the mosquitto that runs it

    def is_configured(self, broker: str) -> bool:
        """Return whether a broker has the options."""
        return broker == EDGE or self.shared or not self.bridges

    def is_actor(self, client: Client, step: Step) -> bool:
        """Return whether a client performs a step."""
        if step.actor == CLIENTS:
            return self.is_configured(client.broker)
        return step.actor == client.name

    def values(self, option: str) -> list[str]:
        """Return the value of each line that sets an option."""
        lines = [line.partition(" ") for line in self.options + self.bridges]
        return [value for name, _, value in lines if name == option]
