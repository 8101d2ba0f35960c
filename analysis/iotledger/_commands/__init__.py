# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A module for each command, with `add_parser` and `execute`.

They import slow modules only when they execute.
"""
