# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Text, numbers, points of a sweep and what the sections describe: what all other packages use."""
