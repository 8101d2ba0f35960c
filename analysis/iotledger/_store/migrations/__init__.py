# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""All that the package knows of earlier releases. It gives their stored data today's format.

Nothing here changes a file. `chain` has the steps from each format to the next, and only the
loaders in `_store` import this folder.
"""
