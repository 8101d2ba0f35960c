# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""advice.json, which has a format number of its own because `report` keeps the file as it is."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, Mapping

from .._base import files

NAME = "advice.json"
FORMAT = 2


def write(folder: Path, fields: Mapping[str, Any]) -> None:
    """Write the fields of an advice into the folder of its result."""
    text = json.dumps({"format": FORMAT, **fields}, indent=2)
    files.write_bytes(folder / NAME, f"{text}\n".encode())


def read(folder: Path) -> Mapping[str, Any] | None:
    """Return the fields of a result's advice in today's format; None if they are of no use."""
    fields: Mapping[str, Any] = json.loads((folder / NAME).read_bytes())
    if "format" not in fields:
        from .migrations import advice

        return advice.upgrade(fields)
    return fields if fields["format"] == FORMAT else None
