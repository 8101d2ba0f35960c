# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs `iot-ledger test mosquitto` with the iotledger on the Python path, and builds nothing."""

import sys

from differential.command import main

if __name__ == "__main__":
    sys.exit(main())
