# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs generated cases on a real mosquitto and in the simulator, and compares the outcomes."""
