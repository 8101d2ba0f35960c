# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What is made of a sweep's tables: merged files, the summary, the report and `Result`."""
