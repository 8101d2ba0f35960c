# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`explore`: searches for the fault schedules that break a design, and shrinks them."""
