# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Rewords an error of the simulator for a caller that names the error's place itself."""

from __future__ import annotations


def without_place(error: Exception, source: str | None = None) -> str:
    """Return the key and the message of a ScenarioError, and the text of any other error.

    @param source the only place that is left out, such as "Scenario.set"; None: any place
    """
    diagnostics = getattr(error, "diagnostics", ())
    if not diagnostics or source not in (None, diagnostics[0].file):
        return str(error)
    first = diagnostics[0]
    return f"{first.key}: {first.message}" if first.key else str(first.message)
