# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Where the program's data are: in the folder of its sources, or where it was installed."""

from __future__ import annotations

import os
import re
from pathlib import Path

PACKAGE = Path(__file__).resolve().parents[1]
try:
    from ..installed import DATA, VERSION
except ImportError:
    DATA = PACKAGE.parents[1]
    VERSION = re.findall(
        "^version: (.+)$", (DATA / "CITATION.cff").read_text(encoding="utf-8"), re.MULTILINE
    )[0]

DRIVER = DATA / "iot-ledger"  # is there only in the folder of the sources
PROFILES = DATA / "profiles"
OWN_PROFILES = (
    "IOT_LEDGER_PROFILES"  # in the environment: a folder whose profiles are found by name
)
SCENARIOS = DATA / "scenarios"
SCHEMA = DATA / "schema" / "scenario.schema.json"


def find_scenario(given: Path) -> Path:
    """The scenario that a user names: a file, or else a shipped one by its name alone.

    @param given as the user wrote it, with or without .yaml
    """
    if os.path.isfile(given) or given.name != str(given):
        return given
    name = given.name if given.suffix == ".yaml" else f"{given.name}.yaml"
    return next((path for path in (Path(name), SCENARIOS / name) if os.path.isfile(path)), given)


def explain_misspelled(given: Path) -> str:
    """The error for a scenario that is not there, if one of a similar name is; otherwise nothing.
    """
    if os.path.exists(given) or not os.path.isdir(given.parent):
        return ""
    import difflib

    names = {
        path.stem.lower(): path.stem
        for path in SCENARIOS.glob("*.yaml")
        if given.name == str(given)
    }
    names |= {path.stem.lower(): str(path) for path in given.parent.glob("*.y*ml") if path != given}
    near = difflib.get_close_matches(re.sub(r"\.ya?ml$", "", given.name.lower()), names, 1, 0.8)
    return (
        f"expected a file that can be read, got '{given}' (did you mean '{names[near[0]]}'?)"
        if near
        else ""
    )
