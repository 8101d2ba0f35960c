# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a shipped profile was before it got lines that change no cost of a stored run."""

from __future__ import annotations

import re

# The last operations of a shipped host profile, which no run of an earlier release could use.
ADDED_ROWS = re.compile(rb"(?m)^  ec-p256-multiply:.*\n(?: .*\n)*")
# The names of the libraries in a shipped host profile's rows.
ROW_LIBRARIES = re.compile(rb"(?m)^    +library: .*\n|(?<=\], )library: [^,]*, ")
# The mark of a microcontroller, which only refuses servers there.
MICROCONTROLLER = re.compile(rb"(?m)^microcontroller: true\n")


def list_former_contents(content: bytes) -> list[bytes]:
    """Return the contents that a profile's file may have had with the same costs."""
    unmarked = MICROCONTROLLER.sub(b"", content)
    without_libraries = ROW_LIBRARIES.sub(b"", unmarked)
    texts = [content, unmarked, without_libraries, ADDED_ROWS.sub(b"", without_libraries)]
    return texts[1:] + [text.split(b"\nmeasured:")[0] + b"\n" for text in texts]
