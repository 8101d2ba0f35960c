# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Where the program's data are: in the folder of its sources, or where it was installed."""

from __future__ import annotations

import functools
import os
import re
from pathlib import Path

PACKAGE = Path(__file__).resolve().parents[1]
try:
    from ..installed import COMMIT, DATA
    from ..installed import VERSION as VERSION
except ImportError:
    COMMIT = None  # `find_commit` asks git
    DATA = PACKAGE.parents[1]
    _citation = (DATA / "CITATION.cff").read_text(encoding="utf-8")
    VERSION = re.findall("^version: (.+)$", _citation, re.MULTILINE)[0]

DRIVER = DATA / "iot-ledger"  # exists only in the source tree
PROFILES = DATA / "profiles"
# The environment variable that names a folder whose profiles are found by name.
OWN_PROFILES = "IOT_LEDGER_PROFILES"
SCENARIOS = DATA / "scenarios"
SCHEMA = DATA / "schema" / "scenario.schema.json"
DIRTY = "-dirty"  # ends the commit of sources that had uncommitted changes


@functools.cache
def find_commit() -> str:
    """Return the commit of the program's sources; empty if it is not known.

    It ends in `-dirty` if a tracked file has changes that are not committed.
    """
    if COMMIT is not None:
        return str(COMMIT)
    if not (DATA / ".git").exists():  # a surrounding repository, such as ns-3's, is another's
        return ""
    import subprocess

    arguments = ["status", "--porcelain=v2", "--branch", "--untracked-files=no"]
    try:
        status = subprocess.run(
            ["git", "--no-optional-locks", "-C", str(DATA), *arguments],
            capture_output=True,
            check=True,
        ).stdout
    except (OSError, subprocess.CalledProcessError):
        return ""
    commit = re.search(rb"^# branch\.oid ([0-9a-f]+)$", status, re.MULTILINE)
    if not commit:
        return ""
    is_dirty = re.search(rb"^[^#]", status.rstrip(), re.MULTILINE)
    return commit[1].decode() + (DIRTY if is_dirty else "")


def find_scenario(given: Path) -> Path:
    """Return the scenario that a user names: a file, or else a shipped one by its name alone.

    @param given as the user wrote it, with or without .yaml
    """
    if os.path.isfile(given) or given.name != str(given):
        return given
    name = given.name if given.suffix == ".yaml" else f"{given.name}.yaml"
    candidates: list[Path] = [Path(name), SCENARIOS / name]
    for path in candidates:
        if os.path.isfile(path):
            return path
    return given


def explain_misspelled(given: Path) -> str:
    """Return the hint for a missing scenario that resembles an existing one; otherwise empty."""
    if os.path.exists(given) or not os.path.isdir(given.parent):
        return ""
    import difflib

    names = {}
    if given.name == str(given):
        names = {path.stem.lower(): path.stem for path in SCENARIOS.glob("*.yaml")}
    names |= {path.stem.lower(): str(path) for path in given.parent.glob("*.y*ml") if path != given}
    stem = re.sub(r"\.ya?ml$", "", given.name.lower())
    near = difflib.get_close_matches(stem, names, n=1, cutoff=0.8)
    if not near:
        return ""
    return f"did you mean '{names[near[0]]}'?"
