# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes a broker profile; model/mqtt/mqtt-broker-profile.h has the format."""

from __future__ import annotations

import json

from .._base.formats import PROFILE_FORMAT
from .._store import accuracy
from .broker_calibration import Measurement
from .broker_fit import Fit

MEANINGS = {
    "read": "each packet read",
    "write": "each packet written",
    "readByte": "each byte read",
    "writeByte": "each byte written",
    "largeByte": "each byte read of a packet above 64 KB, in addition",
    "recipient": "each delivery to an MQTT 3.1.1 client, for each earlier one of its message",
    "tlsRecord": "each TLS record",
    "tlsByte": "each byte encrypted or decrypted",
    "connect": "a connection, from its acceptance to its end",
    "subscribe": "a SUBSCRIBE, in addition to its packets",
}


def show_time(seconds: float) -> str:
    """Return a time with its unit, and three decimals."""
    if seconds >= 1e-7:
        return f"{seconds * 1e6:.3f}us"
    return f"{seconds * 1e9:.3f}ns"


def write_profile(name: str, measurement: Measurement, fit: Fit) -> str:
    """Return the text of a profile."""
    about, memory = measurement.about, measurement.memory
    lines = [f"format: {PROFILE_FORMAT}"]
    for key, text in {"name": name, **about}.items():
        lines.append(f"{key}: {json.dumps(text, ensure_ascii=False)}")
    lines.append("cpu: # of the saturated broker's process, including system calls and TCP")
    for term, seconds in fit.costs.items():
        lines.append(f"  {term}: {show_time(seconds)} # {MEANINGS[term]}")

    setup = f"{about['broker'].partition(' (')[0]} on {about['machine'].partition(',')[0]}"
    error = {**accuracy.error_of(fit.errors.values(), "CPU times"), "fitted": True}
    payloads = [workload.payload for workload in fit.errors]
    lines += [
        "memory: # resident [B]",
        f"  connection: {memory.connection:.0f}",
        f"  retained: {_show_memory(memory.retained_message, memory.retained_byte)}",
        f"  queued: {_show_memory(memory.queued_message, memory.queued_byte)}",
        "measured:",
        f"  setup: {json.dumps(setup, ensure_ascii=False)}",
        *(f"  note: {json.dumps(f'{warning}.')}" for warning in measurement.warnings),
        "  source: doc/broker-profile.rst",
        "  error:",
        *(f"    {key}: {json.dumps(value)}" for key, value in error.items()),
        "  range:",
        f"    clients: [1, {max(workload.clients for workload in fit.errors)}]",
        f"    payloadBytes: [{min(payloads)}, {max(payloads)}]",
        "    threads: 1",
    ]
    return "\n".join(lines) + "\n"


def _show_memory(message: float, byte: float) -> str:
    return f"{{ message: {message:.0f}, byte: {byte:.3g} }}"
