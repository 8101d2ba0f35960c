# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Message sequence charts of key verifications."""

from __future__ import annotations

import pandas as pd

from ._subjects import sequence

__all__ = ["draw"]


def draw(messages: pd.DataFrame, title: str) -> str:
    """Return the sequence chart of some messages as SVG.

    Args:
        messages: Rows of `Result.messages`, all of one run. `il.run(..., messages=True)` records
            them.
        title: The title of the image.

    Raises:
        ValueError: The rows have more than eight devices.
    """
    return sequence.draw(messages, title)
