# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Names the code of a result before a command executes it, and asks for permission."""

from __future__ import annotations

import os
import sys
from pathlib import Path
from typing import Any

from .._store import stored_code
from .._store.mentions import Kind
from .errors import BadInput, printable

MOST_COMPANIONS = 10  # files that are listed below one plug-in, chaincode or module


def confirm(
    scenario: Any, source: Path | None, is_allowed: bool, only_imports: bool = False
) -> None:
    """Return if the command may execute the scenario's code.

    @param scenario a `_core.Scenario`, or a `_core.PartialScenario`
    @param source the file that it was read from, or the folder of its result
    @param is_allowed whether the command has --allow-code
    @param only_imports whether the command imports Python plug-ins, but starts no run
    @throws BadInput unless the code is the user's own, or the user allows it; ScenarioError
    """
    found = stored_code.find(scenario, source)
    if only_imports:
        found = [code for code in found if code.kind is Kind.CODE]
    if not found:
        return
    print("note: this command executes code from a result:", file=sys.stderr)
    for code in found:
        print(*map(printable, _describe(code)), sep="\n", file=sys.stderr)
    if is_allowed or all(code.is_own for code in found):
        return
    if sys.stdin is None or not (sys.stdin.isatty() and sys.stderr.isatty()):
        raise BadInput(
            "the code was not executed, as there is no terminal to ask on; read it, and add "
            "--allow-code"
        )
    print("Execute it with your permissions? [y/N] ", end="", file=sys.stderr, flush=True)
    if sys.stdin.buffer.readline().strip().lower() not in (b"y", b"yes"):
        raise BadInput("cancelled: the code was not executed")


def _describe(code: stored_code.Code) -> list[str]:
    current = os.path.join(os.getcwd(), "")
    name = code.name.removeprefix(current)
    if code.is_own:
        return [f"  {name} (matches your own files)"]
    lines = [f"  {name}"]
    for file in code.companions[:MOST_COMPANIONS]:
        lines.append(f"    with {str(file).removeprefix(current)}")
    if len(code.companions) > MOST_COMPANIONS:
        lines.append(f"    and {len(code.companions) - MOST_COMPANIONS} more")
    return lines
