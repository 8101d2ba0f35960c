# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`init`: writes a scenario to start from."""

from __future__ import annotations

import argparse
import shlex

from .arguments import Commands, to_path, to_scenario
from .errors import DONE, FAULTS, BadInput, one_line


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    command = commands.add_parser(
        "init",
        description="Write a short commented scenario to start from.",
    )
    command.add_argument(
        "name",
        metavar="NAME",
        type=to_path,
        help="name of the new scenario, which is written to NAME.yaml; an existing file is never "
        "overwritten",
    )
    command.add_argument(
        "--from",
        metavar="SCENARIO",
        type=to_scenario,
        dest="source",
        help="start from a copy of this file or shipped scenario ('iot-ledger list' shows the "
        "shipped scenarios)",
    )
    command.set_defaults(command=execute)


def execute(options: argparse.Namespace) -> int:
    """Executes the command. @return the exit code"""
    from .._writing import new_scenario

    target = options.name
    if not target.name or target.name.startswith("."):
        raise BadInput(f"NAME: expected a name that does not begin with a dot, got '{target}'")
    if target.suffix not in (".yaml", ".yml"):
        target = target.with_name(f"{target.name}.yaml")
    try:
        written = new_scenario.create(target, options.source)
    except (OSError, ValueError) as error:
        if getattr(error, "errno", None) in FAULTS:
            raise
        raise BadInput(one_line(error)) from None
    file = shlex.quote(f"./{target}" if str(target).startswith("-") else str(target))
    print(
        f"wrote: {', '.join(map(str, written))}\nEdit it, and then:\n"
        f"  iot-ledger check {file}\n  iot-ledger run {file}"
    )
    return DONE
