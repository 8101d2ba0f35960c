# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`explain`: what a key, a section, a fault type, a table, a column or an event means."""

from __future__ import annotations

import argparse

from .arguments import Commands
from .errors import DONE, BadInput


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    command = commands.add_parser(
        "explain",
        description="Describe a key, fault type, table, column, event or quantity.",
    )
    command.add_argument(
        "name",
        metavar="NAME",
        nargs="?",
        default="",
        help="the name to explain, such as fabric.BatchTimeout, BatchTimeout, network.link, "
        "link-down, blocks.csv, latency_s or loss (default: list the sections of a scenario)",
    )
    command.set_defaults(command=execute)


def execute(options: argparse.Namespace) -> int:
    """Executes the command. @return the exit code"""
    from .._writing import explanations

    try:
        print(explanations.explain(options.name.strip()))
    except ValueError as error:
        raise BadInput(f"iot-ledger explain: {error}") from None
    return DONE
