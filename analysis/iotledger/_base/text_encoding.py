# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The encodings of the text files that users give to Python. The simulator has `ToUtf8`."""

from __future__ import annotations

import codecs
import re


def encoding_of(data: bytes, is_whole: bool = False) -> str:
    """Return the name of the codec that reads a file which begins with these bytes."""
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return "utf-16"  # as Windows PowerShell redirects output
    for name, pattern in (("utf-16-le", rb"(?:[^\0]\0){8}"), ("utf-16-be", rb"(?:\0[^\0]){8}")):
        if re.match(pattern, data):
            return name
    try:
        codecs.getincrementaldecoder("utf-8")().decode(data, is_whole)
    except UnicodeDecodeError:
        return "cp1252"  # as spreadsheets on Windows save it
    return "utf-8-sig"


def decode(data: bytes) -> str:
    """Return the text of a whole file. Bytes that are no characters become U+FFFD."""
    return data.decode(encoding_of(data, is_whole=True), errors="replace")
