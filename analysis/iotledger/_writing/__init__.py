# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Help with writing a scenario: a first file, all of its errors, what it simulates, and what its
keys mean.
"""
