# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Sets each key of the schema in small scenarios, and finds out what that changes."""
