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
    VERSION = re.findall("^version: (.+)$", (DATA / "CITATION.cff").read_text(encoding="utf-8"), re.MULTILINE)[0]

DRIVER = DATA / "iot-ledger"  # is there only in the folder of the sources
PROFILES = DATA / "profiles"
SCENARIOS = DATA / "scenarios"


def find_scenario(given: Path) -> Path:
    """The scenario that a user names: a file, or else a shipped one by its name alone.

    @param given as the user wrote it, with or without .yaml
    """
    if os.path.isfile(given) or given.name != str(given):
        return given
    name = given.name if given.suffix == ".yaml" else f"{given.name}.yaml"
    return next((path for path in (Path(name), SCENARIOS / name) if os.path.isfile(path)), given)
