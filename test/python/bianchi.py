# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Bianchi's model of a saturated Wi-Fi cell. As a program, it prints the comparison of
doc/radio-and-energy.rst.

The model has no beacons and no capture. A collision lasts one frame and a DIFS, as in the reference
scripts of ns-3's example wifi-bianchi. The plain model repeats a frame for ever; with a retry
limit, a drop resets the window.
"""

import math
from typing import NamedTuple

import iotledger as il

PACKET = 1500  # [B]
ACK = 14  # [B]
CTS = 14  # [B]
RTS = 20  # [B]
LARGEST_WINDOW = 1024  # [slots]
ATTEMPTS = 7  # ns-3's retry limit
FIRST_SCAN = 0.12  # [s]


class Phy(NamedTuple):
    """IEEE 802.11's timing, in microseconds."""

    slot: int
    sifs: int
    window: int  # the first, in slots
    extension: int = 0  # silence after an OFDM frame at 2.4 GHz
    has_qos: bool = False


PHYS = {
    "802.11a": Phy(9, 16, 16),
    "802.11b": Phy(20, 10, 32),
    "802.11g": Phy(9, 10, 16, 6),
    "802.11n": Phy(9, 10, 16, 6, True),
}


def duration(standard, rate, size, is_data=False):
    """[us] of a frame of so many bytes at a rate in Mbit/s."""
    if standard == "802.11b":
        return 192 + math.ceil(8 * size / rate)
    preamble = 36 if is_data and standard == "802.11n" else 20
    return preamble + 4 * math.ceil((16 + 8 * size + 6) / (4 * rate)) + PHYS[standard].extension


def model(standard, rate, stations, rts_cts=False, attempts=ATTEMPTS):
    """The throughput in Mbit/s, and the probability that an attempt collides. attempts=None is the
    plain model.
    """
    phy = PHYS[standard]
    low, high = 0.0, 1.0
    for _ in range(50):  # the fixed point, by bisection
        collides = (low + high) / 2
        if attempts:
            sends = sum(collides**stage for stage in range(attempts)) / sum(
                collides**stage * (min(phy.window << stage, LARGEST_WINDOW) + 1) / 2
                for stage in range(attempts)
            )
        else:
            stages = range(round(math.log2(LARGEST_WINDOW / phy.window)))
            sends = 2 / (
                1
                + phy.window
                + collides * phy.window * sum((2 * collides) ** stage for stage in stages)
            )
        if 1 - (1 - sends) ** (stations - 1) > collides:
            low = collides
        else:
            high = collides
    idle = (1 - sends) ** stations
    success = stations * sends * (1 - sends) ** (stations - 1)
    difs = phy.sifs + (3 if phy.has_qos else 2) * phy.slot
    overhead = 8 + (30 if phy.has_qos else 28)  # [B] of LLC, MAC header and FCS
    data = duration(standard, rate, PACKET + overhead, is_data=True)
    basic_rates = (1, 2) if standard == "802.11b" else (6, 12, 24)
    ack_rate = max(basic_rate for basic_rate in basic_rates if basic_rate <= rate)
    exchange, first = data + phy.sifs + duration(standard, ack_rate, ACK), data
    if rts_cts:
        first = duration(standard, 6, RTS)
        exchange += first + duration(standard, 6, CTS) + 2 * phy.sifs
    slot = idle * phy.slot + success * (exchange + difs) + (1 - idle - success) * (first + difs)
    return success * 8 * PACKET / slot, collides


def simulate(standard, rate, stations, rts_cts=False, packets=1500):
    """The same from a run of about so many packets. All stations are at one place, so that no frame
    is stronger.
    """
    step = 0.005 if standard == "802.11n" else 0.003  # [s] between associations
    # The start of background traffic. The cell's one node sends next to nothing.
    start = FIRST_SCAN + (stations + 1) * step
    seconds = start + packets * 8 * PACKET / model(standard, rate, stations, rts_cts)[0] / 1e6
    rows = il.run(
        {
            "wifi": {
                "hall": {
                    "nodes": "publisher1",
                    "standard": standard,
                    "rate": f"{rate}Mbps",
                    "rtsCts": rts_cts,
                    "radius": 0,
                    "background": {"stations": stations, "packet": f"{PACKET}B"},
                }
            },
            "traffic": {
                "duration": f"{seconds:.3f}s",
                "startSpread": "0s",
                "publishers": {"count": 1, "interval": "1s"},
            },
        }
    ).wifi
    rows = rows[rows["kind"] == "background"]
    assert (
        rows["associated_s"] < start + step
    ).all(), "a station was late, so the cell was not saturated"
    saturated = rows["time_s"].max() - start
    failed = rows["retries"].sum() + rows["retry_drops"].sum()
    return 8 * rows["packet_bytes"].sum() / saturated / 1e6, failed / (
        failed + rows["packets"].sum()
    )


if __name__ == "__main__":
    print(
        "standard,rate,stations,RTS/CTS,simulated,model with retry limit,difference,"
        "plain model,difference"
    )
    for case in (
        ("802.11a", 54, 1, False),
        ("802.11a", 54, 5, False),
        ("802.11a", 54, 20, False),
        ("802.11a", 54, 50, False),
        ("802.11a", 54, 10, True),
        ("802.11b", 11, 10, False),
        ("802.11g", 6, 10, False),
        ("802.11g", 54, 10, False),
        ("802.11g", 54, 50, False),
        ("802.11n", 65, 10, False),
    ):
        found = simulate(*case, packets=10000)[0]
        expected = (model(*case, attempts=attempts)[0] for attempts in (ATTEMPTS, None))
        print(
            f"{case[0]},{case[1]}Mbps,{case[2]},{'yes' if case[3] else 'no'},{found:.2f}",
            *(f"{value:.2f},{100 * (found / value - 1):+.1f} %" for value in expected),
            sep=",",
            flush=True,
        )
