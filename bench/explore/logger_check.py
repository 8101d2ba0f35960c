# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The check of examples/explore/logger.py, for a search that may also hit the broker."""

import iotledger as il


def check(result: il.Result) -> str | None:
    """Each accepted alarm is stored, unless the broker has crashed.

    Even with persistence, its crash loses the messages that were in flight to the logger.
    """
    events = result.events
    if ((events["node"] == "broker") & (events["event"] == "crash")).any():
        return None
    accepted = {int(number) for number in result.devices.get("accepted", [])}
    if missing := accepted - set(map(int, result.disks["logger1"])):
        return f"never stored: the alarms {sorted(missing)}"
    return None
