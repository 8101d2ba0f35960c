# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""An MQTT client for the real brokers, which makes the same choices as a simulated device."""

from __future__ import annotations

import asyncio
import itertools
import socket
from collections import deque
from typing import Callable

import packets

from .case import LABEL, PASSWORD, Client, Step
from .config_files import LOOPBACK
from .wire import SlowWire, Wire

KEEP_ALIVE = 60  # [s] the default of mqtt.keepAlive
SEND_MAXIMUM = 20  # the default of mqtt.sendMaximum
PUBACK, PUBREC, PUBREL, PUBCOMP = 4, 5, 6, 7
FIRST_ERROR = 0x80  # among reason codes
# The MQTT 5.0 reason code for each return code of an MQTT 3.1.1 CONNACK.
REASON_CODES = {1: 0x84, 2: 0x85, 3: 0x88, 4: 0x86, 5: 0x87}


class RealClient:
    """Performs one client's steps, and calls `report` with an event's fields from `text` on."""

    def __init__(self, client: Client, version: int, port: int, report: Callable[..., None]):
        self._client = client
        self._version = version
        self._port = port
        self._report = report
        self._wire: Wire | None = None
        self._is_connected = False
        self._unread = b""
        self._ping: asyncio.TimerHandle | None = None
        self._limits: dict[int, int] = {}  # the properties of CONNACK
        self._identifiers = itertools.count(1)
        self._waiting: deque[tuple[Step, str]] = deque()
        self._in_flight: dict[int, str] = {}
        self._unreleased: dict[int, tuple[str, str, int, bool]] = {}
        self._held: list[bytes] | None = None

    def perform(self, step: Step) -> None:
        """Perform a step, or skip it if it needs a connection and there is none."""
        if step.action == "hold":
            self._held = []
        elif step.action in ("release", "acknowledge"):
            self._send(b"".join(self._held or []))
            self._held = None if step.action == "release" else []
        elif not self._is_connected:
            if step.action == "connect":
                self._connect()
        elif step.action == "subscribe":
            subscription = (step.topic, step.qos)
            self._send(packets.subscribe(self._version, next(self._identifiers), subscription))
        elif step.action == "unsubscribe":
            self._send(packets.unsubscribe(self._version, next(self._identifiers), step.topic))
        elif step.action == "publish":
            self._waiting.extend((step, payload) for payload in step.payloads())
            self._send_waiting()
        elif step.action == "disconnect":
            self._send(packets.disconnect(self._version))
            self.close()
        elif step.action == "crash":
            self.close()
        elif step.action == "freeze" and self._ping:
            self._ping.cancel()
            self._report = lambda *_: None

    def close(self) -> None:
        """Close the connection without DISCONNECT."""
        if self._wire:
            self._wire.close()
        if self._ping:
            self._ping.cancel()
        if self._held:
            self._held.clear()
        self._is_connected = False
        self._unread = b""

    def _connect(self) -> None:
        try:
            if self._client.slow:
                self._wire = SlowWire(self._port, self._receive)
            else:
                self._wire = Wire(socket.create_connection((LOOPBACK, self._port)), self._receive)
        except ConnectionError:
            self._report("closed")
            return
        client = self._client
        will = (client.will, client.name, client.will_qos, client.will_retain)
        connect = packets.connect(
            self._version,
            client.name,
            clean=not client.persistent,
            keep_alive=KEEP_ALIVE,
            will=will if client.will else None,
            user=client.user or None,
            password=PASSWORD if client.user else None,
            props=(("session_expiry", 2**32 - 1),) if client.persistent else (),
        )
        self._send(connect)

    def _send(self, data: bytes) -> None:
        if self._wire and data:
            self._wire.send(data)

    def _limit(self, name: str, default: int) -> int:
        return self._limits.get(packets.PROPERTIES[name][0], default)

    def _send_waiting(self) -> None:
        """Send what the window allows, in one write so that the broker gets a burst at once."""
        window = min(SEND_MAXIMUM, self._limit("receive_maximum", SEND_MAXIMUM))
        burst = b""
        while self._waiting and len(self._in_flight) < window:
            step, payload = self._waiting.popleft()
            identifier = next(self._identifiers)
            packet = packets.publish(
                self._version,
                step.topic.replace(LABEL, payload.rstrip(".")),
                payload,
                qos=step.qos,
                packet_id=identifier,
                retain=step.retain,
            )
            if (
                step.qos <= self._limit("maximum_qos", 2)
                and step.retain <= self._limit("retain_available", 1)
                and len(packet) <= self._limit("maximum_packet", len(packet))
            ):
                burst += packet
                if step.qos:
                    self._in_flight[identifier] = payload
            elif step.qos:
                self._report(f"rejected {payload}".strip())
        self._send(burst)

    def _keep_alive(self, is_due: bool = False) -> None:
        if is_due:
            self._send(packets.PINGREQ)
        interval = self._limit("server_keep_alive", KEEP_ALIVE)
        self._ping = asyncio.get_running_loop().call_later(interval, self._keep_alive, True)

    def _end(self, notice: str) -> None:
        self._report(notice)
        self.close()

    def _receive(self, data: bytes) -> None:
        if not data:
            self._end("closed")
        self._unread += data
        while bounds := _find_body(self._unread):
            header, body = self._unread[0], self._unread[bounds]
            self._unread = self._unread[bounds.stop :]
            self._handle(header, body)

    def _handle(self, header: int, body: bytes) -> None:
        kind = packets.NAMES[header >> 4]
        identifier = int.from_bytes(body[:2], "big")
        is_error = len(body) > 2 and body[2] >= FIRST_ERROR
        if kind == "CONNACK":
            self._handle_connack(body)
        elif kind == "PUBLISH":
            self._handle_publish(header, body)
        elif kind == "PUBREL" and identifier in self._unreleased:
            self._report(*self._unreleased.pop(identifier))
            self._acknowledge(PUBCOMP, identifier)
        elif kind == "PUBREL":
            self._send(packets.acknowledge(PUBCOMP, identifier))
        elif kind == "PUBREC" and not is_error:
            self._send(packets.acknowledge(PUBREL, identifier))
        elif kind in ("PUBACK", "PUBREC", "PUBCOMP"):
            payload = self._in_flight.pop(identifier, "")
            if is_error and kind != "PUBCOMP":
                self._report(f"rejected {payload}".strip())
            self._send_waiting()
        elif kind == "SUBACK" and body[-1] >= FIRST_ERROR:
            self._report("subscription rejected")
        elif kind == "DISCONNECT":
            self._end(f"disconnected {body[0] if body else 0:#04x}")

    def _handle_connack(self, body: bytes) -> None:
        has_session, code = body[:2]
        if code:
            self._end(f"refused {REASON_CODES.get(code, code):#04x}")
            return
        if self._version == packets.V5:
            found, _ = packets.read_properties(body, 2)
            self._limits = {
                key: int.from_bytes(body[start:end], "big") for key, start, end in found
            }
        if not has_session:
            self._unreleased.clear()
        self._is_connected = True
        self._report("resumed" if has_session else "connected")
        self._keep_alive()

    def _handle_publish(self, header: int, body: bytes) -> None:
        qos = header >> 1 & 3
        offset = 2 + int.from_bytes(body[:2], "big")
        topic = body[2:offset].decode()
        identifier = int.from_bytes(body[offset : offset + 2], "big")
        if qos:
            offset += 2
        if self._version == packets.V5:
            _, offset = packets.read_properties(body, offset)
        message = (body[offset:].decode(), topic, qos, bool(header & 1))
        if qos == 2:
            self._unreleased[identifier] = message
            self._send(packets.acknowledge(PUBREC, identifier))
            return
        self._report(*message)
        if qos == 1:
            self._acknowledge(PUBACK, identifier)

    def _acknowledge(self, kind: int, identifier: int) -> None:
        if self._held is None:
            self._send(packets.acknowledge(kind, identifier))
        else:
            self._held.append(packets.acknowledge(kind, identifier))


def _find_body(stream: bytes) -> slice | None:
    """Return where the first packet's body is, or None if the packet is incomplete."""
    length = 0
    for index, byte in enumerate(stream[1:5]):
        length |= (byte & 0x7F) << 7 * index
        if not byte & 0x80:
            end = index + 2 + length
            return slice(index + 2, end) if end <= len(stream) else None
    return None
