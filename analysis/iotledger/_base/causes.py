# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Looks up what C++ declares of the causes of losses and failures."""

from __future__ import annotations

from .described import CAUSES

# The column `cause` of balance.csv, and of the tables of messages, has the text of a code.
CODES = {cause["text"]: code for code, cause in CAUSES.items() if cause["text"]}


def texts_of(*codes: str) -> list[str]:
    """Return the cells that stand for some codes in balance.csv."""
    return [CAUSES[code]["text"] for code in codes]


def kind_of(code: str) -> str:
    """Return the kind of a cause, such as `timeout`; empty if the code is empty or unknown."""
    return str(CAUSES[code]["kind"]) if code in CAUSES else ""
