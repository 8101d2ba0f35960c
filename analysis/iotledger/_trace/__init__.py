# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`trace`: the critical path of one operation, found by repeating its run."""
