# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`python3 -m iotledger`: the commands of the driver that Python does."""

import os
import sys

if __name__ == "__main__":
    # Without -P the current folder is searched first, and a user's platform.py would replace Python's.
    if not sys.flags.safe_path and sys.path[:1] and sys.path[0] in ("", os.getcwd()):
        del sys.path[0]
    from .cli import main

    sys.exit(main())
