# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Result folders and their tables: how they are recognized, read and summed up piece by piece."""
