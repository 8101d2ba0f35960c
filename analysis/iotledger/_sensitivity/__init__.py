# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`sensitivity`: which uncertain costs and which settings move the answer of a scenario."""
