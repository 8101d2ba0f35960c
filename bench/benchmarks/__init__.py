# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The benchmarks of `./iot-ledger bench`, which measure what simulating costs."""
