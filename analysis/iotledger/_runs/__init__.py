# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Scenarios, and the processes that run them: single runs, sweeps and partitions."""
