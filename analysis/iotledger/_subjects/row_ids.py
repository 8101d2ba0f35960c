# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The id of a row: `transactions:17` is row 17, counted from 0, of the table `transactions`."""

from __future__ import annotations

import shlex


def of(table: str, index: int) -> str:
    """The id of a row. @param index its place in the whole table"""
    return f"{table}:{index}"


def parse(text: str) -> tuple[str, int]:
    """The table and the index that an id names. @throws ValueError"""
    table, _, index = text.partition(":")
    if not table or not (index.isascii() and index.isdecimal()) or len(index) > 18:
        raise ValueError(
            f"expected the id of a row as TABLE:NUMBER, such as transactions:17, got '{text}'"
        )
    return table, int(index)


def command(table: str, index: int) -> str:
    """The command that traces a row, in the folder of its result."""
    return shlex.join(["iot-ledger", "trace", ".", "--id", of(table, index)])
