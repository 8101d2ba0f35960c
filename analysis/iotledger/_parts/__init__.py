# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Plug-ins in Python: device programs, chaincodes, strategies and fault schedules."""
