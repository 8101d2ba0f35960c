# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""How far to trust a result: what its costs were measured on, their error, and where the scenario
leaves that range.
"""
