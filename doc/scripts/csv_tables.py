# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Fills in the tables that a page of the manual has as lines of CSV."""

import re
from pathlib import Path
from typing import Callable, Iterable, Sequence

Tables = Sequence[Callable[[], Iterable[str]]]  # for each table of a page, what makes its lines


def filled(page: Path, tables: Tables) -> str:
    """The text of a page, with its tables made anew."""
    made = (table() for table in tables)
    return re.sub(
        r"(^\.\. csv-table::\n   :header-rows: 1\n\n)(?:   .+\n)+",
        lambda found: found[1] + "".join(f"   {line}\n" for line in next(made)),
        page.read_text(encoding="utf-8"),
        flags=re.MULTILINE,
    )


def write(page: Path, tables: Tables) -> None:
    """Updates a page, and prints its tables."""
    page.write_text(filled(page, tables), encoding="utf-8")
    print("\n\n".join("\n".join(table()) for table in tables))
