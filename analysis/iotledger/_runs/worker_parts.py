# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A run with parts in Python, in a process of a sweep."""

from __future__ import annotations

import base64
import contextlib
import linecache
import sys
from collections import deque
from pathlib import Path
from typing import Any, Mapping

from .._base.blame import is_blamed, print_blamed
from .._parts.script_objects import Objects
from .session import Session
from .worker import load
from .workers import OWN_ERROR, PRINTED

LAST_LINES = 20  # of what was printed, that are shown before a traceback


def run_point(
    scenario_file: str,
    run: int,
    out_dir: str,
    traces: Mapping[str, Any],
    parcel: Mapping[str, Any],
    originals: Mapping[str, str] | None = None,
) -> Mapping[str, Any]:
    """Does what `worker.run_point` does. An exception of the user's code ends the process.

    @param parcel the fields of a `workers.Parcel`
    """
    sys.path[:] = dict.fromkeys([*parcel["path"], *sys.path])
    for name, text in parcel["sources"]:  # a notebook's cell is no file
        linecache.cache[name] = (len(text), None, text.splitlines(keepends=True), name)
    printed = Path(out_dir, PRINTED)
    try:
        with (
            open(printed, "w", encoding="utf-8", errors="replace") as file,
            contextlib.redirect_stdout(file),
        ):
            # The user's own modules replace their copies too, as they may open files next to them.
            scenario = load(scenario_file, {**dict(parcel["parts"]), **(originals or {})})
            objects = Objects(dict.fromkeys(parcel["names"]))
            session = Session(scenario, run, Path(out_dir), traces, objects)
            session.start(base64.b64decode(parcel["pickled"]))
            session.advance()
            statistics = session.finish()
    except BaseException as error:
        if not is_blamed(error):
            raise
        with open(printed, encoding="utf-8") as file:
            sys.stderr.writelines(deque(file, LAST_LINES))
        print_blamed(error)
        raise SystemExit(OWN_ERROR) from None
    if not printed.stat().st_size:
        printed.unlink()
    return {**statistics, "objects_digest": parcel["digest"]}
