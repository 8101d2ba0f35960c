# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What `./iot-ledger bench` starts."""

import sys

from .command import main

if __name__ == "__main__":
    sys.exit(main())
