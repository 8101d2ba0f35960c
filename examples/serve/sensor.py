# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A real MQTT client: it publishes a number each second, and says what becomes of it.

Usage: sensor.py [PORT]   It needs paho-mqtt (Debian: python3-paho-mqtt). Ctrl-C ends it.
"""

import itertools
import sys
import time
from typing import Any

import paho.mqtt.client as mqtt

BEGAN = time.monotonic()
published: dict[int, float] = {}  # when, by packet identifier


def say(text: str) -> None:
    print(f"{time.monotonic() - BEGAN:6.1f} s  {text}", flush=True)


def acknowledged(_client: Any, _data: Any, number: int) -> None:
    now = time.monotonic()
    waited = now - published.pop(number, now)
    say(f"reading {number} acknowledged after {waited:.2f} s")


client = mqtt.Client(client_id="sensor", clean_session=False)
client.on_connect = lambda *_: say("connected")
client.on_disconnect = lambda *_: say("connection lost")
client.on_publish = acknowledged
client.reconnect_delay_set(1, 2)
client.connect_async("127.0.0.1", int(sys.argv[1]) if len(sys.argv) > 1 else 1883, keepalive=5)
client.loop_start()
try:
    for reading in itertools.count(1):
        time.sleep(1)
        published[reading] = time.monotonic()  # paho numbers its packets from 1, too
        client.publish("field/sensor", str(reading), qos=1)
except KeyboardInterrupt:
    say(f"{len(published)} readings are not acknowledged")
