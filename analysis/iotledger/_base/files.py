# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes files whole or not at all."""

from __future__ import annotations

import contextlib
import os
from pathlib import Path
from typing import Iterator


@contextlib.contextmanager
def replacing(path: Path, draft: Path | None = None) -> Iterator[Path]:
    """Yield a path to write to, whose file then takes the place of `path`.

    If the body fails, `path` stays as it was, the draft is removed, and an OSError about the draft
    or about no file names `path`.

    @param draft in the same folder; by default, the same name with the ending .part
    """
    draft = draft or path.with_name(f"{path.name}.part")
    try:
        draft.unlink(missing_ok=True)  # a killed process may have left a link to another file
        yield draft
        os.replace(draft, path)
    except OSError as error:
        if error.filename in (None, str(draft)):
            error.filename = str(path)
            error.filename2 = None
        raise
    finally:
        with contextlib.suppress(OSError):
            draft.unlink()


def write_bytes(path: Path, content: bytes) -> None:
    """Write a file whole or not at all."""
    with replacing(path) as draft:
        draft.write_bytes(content)
