# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The arguments that several commands take."""

from __future__ import annotations

import argparse
import os
import re
from pathlib import Path
from typing import Any, NoReturn, TypeAlias

from .._base import places
from .errors import BAD_INPUT, BadInput


class Parser(argparse.ArgumentParser):
    """Says what is wrong with the arguments in one line."""

    def error(self, message: str) -> NoReturn:
        self.exit(BAD_INPUT, f"{self.prog}: {message}\n")


Commands: TypeAlias = "argparse._SubParsersAction[Parser]"


def add_scenario(
    command: argparse.ArgumentParser,
    has_jobs: bool = True,
    is_optional: bool = False,
    has_seed: bool = True,
) -> None:
    """The arguments of commands that run a scenario."""
    count: dict[str, Any] = {"nargs": "?"} if is_optional else {}
    command.add_argument(
        "scenario",
        metavar="SCENARIO.yaml",
        type=to_scenario,
        **count,
        help="a scenario file, or the name of a shipped scenario, such as quickstart",
    )
    command.add_argument(
        "--set",
        metavar="KEY=VALUE",
        action="append",
        default=[],
        dest="settings",
        help="override a key of the scenario, such as keyVerification.devices=50 or "
        "traffic.publishers[1].payload=2KB",
    )
    if has_seed:
        command.add_argument("--seed", metavar="N", help="override the scenario's random seed")
    if has_jobs:
        command.add_argument(
            "--jobs",
            metavar="N",
            type=to_count,
            help="number of parallel runs (default: one per core)",
        )
    add_allow_code(command)


def add_allow_code(command: argparse.ArgumentParser) -> None:
    """Adds --allow-code."""
    command.add_argument(
        "--allow-code",
        action="store_true",
        help="execute the code that came with someone else's result, without asking",
    )


def check_replace(may_replace: bool, *outputs: Path) -> None:
    """Raises BadInput if one of the files to write exists, unless the command has --replace."""
    for output in outputs:
        if os.path.lexists(output) and not may_replace:
            raise BadInput(f"{output}: the file exists; choose another with -o, or add --replace")


def add_sweep(command: argparse.ArgumentParser) -> None:
    """Adds --sweep."""
    command.add_argument(
        "--sweep",
        metavar="KEY=A,B,...",
        type=to_axis,
        action="append",
        default=[],
        dest="axes",
        help="run with each of these values, such as write.tps=50,100,200; takes the keys of "
        "--set, and adds an axis to the scenario's sweep or replaces the one with this key",
    )


def to_axis(text: str) -> tuple[str, str]:
    """The type of --sweep: the key, and its list of values in YAML."""
    key, _, values = (part.strip() for part in text.partition("="))
    if not key or not values:
        raise argparse.ArgumentTypeError("expected KEY=A,B,..., such as mqtt.qos=0,1")
    is_one_list = re.fullmatch(r"\[[^][]*\]", values)
    return key, values if is_one_list or key == "repetitions" else f"[{values}]"


def add_pcap(command: argparse.ArgumentParser) -> None:
    """The arguments that record packets."""
    command.add_argument(
        "--pcap",
        action="store_const",
        const=["*"],
        default=[],
        help="capture every node's packets for Wireshark, in pcap/NODE.pcap of each run",
    )
    command.add_argument(
        "--pcap-nodes",
        metavar="NODES",
        dest="pcap",
        type=lambda text: text.split(","),
        help="capture the packets of only these nodes: names or wildcard patterns, such as "
        "broker,device1*",
    )


def to_path(text: str) -> Path:
    """The type of a file or folder."""
    if not text:
        raise argparse.ArgumentTypeError("expected a name, got nothing")
    return Path(text)


def to_scenario(text: str) -> Path:
    """The type of a scenario: a file, or the name of a shipped one."""
    path = places.find_scenario(to_path(text))
    if hint := places.explain_misspelled(path):
        raise argparse.ArgumentTypeError(f"there is no file '{path}' ({hint})")
    return path


def to_count(text: str) -> int:
    """The type of a positive integer."""
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"expected a whole number from 1, got '{text}'")
    return int(text)


def to_executor(text: str) -> str:
    """The type of --executor."""
    from .._runs import executors

    if text != executors.MPI and not executors.DASK.fullmatch(text):
        raise argparse.ArgumentTypeError(f"{executors.EXPECTED}, got '{text}'")
    return text
