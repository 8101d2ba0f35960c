# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Keys as `find` and `--set` take them. The simulator finds their places: see `_core.Places`."""

from __future__ import annotations

from .. import _core


def set_key(core: _core.Scenario, key: str, text: str, source: str) -> str:
    """Set a key, which may be abbreviated or name an entry of a list, and return its full name.

    @param text YAML
    @param source stands for the file in errors
    @throws ScenarioError; the scenario stays as it was
    """
    core.set(key, text, source)
    return core.overridden[0]
