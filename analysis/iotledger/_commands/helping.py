# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`help` and `--version`, and the help of the commands that the script ./iot-ledger executes."""

from __future__ import annotations

import argparse
from pathlib import Path
from typing import Any

from .._base import places
from .arguments import Commands, Parser
from .errors import DONE, BadInput

OVERVIEW = Path(__file__).with_name("help.txt")  # the script prints it too, without Python

# The arguments and the description of each command of the script.
SCRIPT_COMMANDS = {
    "install": (
        "[--prefix DIR]",
        "Install the program, its libraries and its Python package in DIR (default: /usr/local, or "
        "~/.local if you are not root).",
    ),
    "package": (
        "[--quick | --conda]",
        "Build a Debian package. --quick skips recompiling with full optimization. --conda builds "
        "conda packages of the program and of ns-3 instead.",
    ),
    "docs": ("", "Build the manual as a site with search, in build/manual."),
    "setup": ("", "Check the versions of ns-3 and Python, and install the missing packages."),
    "build": (
        "[ledger | wifi | component NAME]",
        "Compile everything, or all that scenarios with a ledger or a Wi-Fi cell can need, or one "
        "component: mqtt, authentication, tools, python, ledger, ledger-extras, contracts, "
        "platform or wifi. "
        "Otherwise, a component is compiled when a scenario first needs it.",
    ),
    "test": (
        "[SUITE | all | group N] [--seconds N] [--ns3 DIR [--syntax-only]] [SCENARIO.yaml]...",
        "Run the suites unit, integration and python, or one SUITE: one of these, long, newest, "
        "serve, lint, libcxx, contrib, docs, sanitize, fuzz, random, mosquitto, conda or fresh. "
        "'group N' runs one of CI's groups of slow suites. fuzz, random and mosquitto take "
        "--seconds, contrib takes an ns-3 source tree, and random takes scenarios to check. "
        "With --syntax-only, contrib only checks that the sources compile in that tree. "
        "mosquitto compares the simulator with a real broker, and also takes --cases N, --seed S, "
        "--record FILE and --replay FILE. See doc/architecture.rst.",
    ),
    "bench": (
        "[WHAT]",
        "Benchmark the simulator's run time and memory use. In the source directory, "
        "'./iot-ledger bench --help' lists the benchmarks.",
    ),
}


class MainParser(Parser):
    """The parser of the whole command line, whose help is the overview of the commands."""

    def format_help(self) -> str:
        return OVERVIEW.read_text(encoding="utf-8")

    def parse_known_args(self, *given: Any, **named: Any) -> tuple[Any, list[str]]:
        """Parse the command line. Only the script knows the arguments of its own commands."""
        options, unknown = super().parse_known_args(*given, **named)
        return options, [] if options.command is _refuse else unknown


class PrintVersion(argparse.Action):
    """--version. Unlike argparse's own action, it asks Git only if the option is given."""

    def __call__(self, parser: argparse.ArgumentParser, *_: Any, **__: Any) -> None:
        text = f"iot-ledger {places.VERSION}"
        commit, dirty, _rest = places.find_commit().partition(places.DIRTY)
        if commit:
            text += f" (commit {commit[:8]}{dirty})"
        print(text)
        parser.exit()


def add_parser(commands: Commands) -> None:
    """Adds `help` and the commands of the script."""
    for name, (arguments, description) in SCRIPT_COMMANDS.items():
        usage = f"./iot-ledger {name} {arguments}"
        command = commands.add_parser(name, usage=usage, description=description)
        command.set_defaults(command=_refuse, name=name)
    command = commands.add_parser("help", description="List the commands, or describe one.")
    command.add_argument("name", metavar="COMMAND", nargs="?", choices=commands.choices)
    command.set_defaults(command=_print_help, parsers=commands.choices)


def _print_help(options: argparse.Namespace) -> int:
    parser = options.parsers[options.name] if options.name else MainParser()
    parser.print_help()
    return DONE


def _refuse(options: argparse.Namespace) -> int:
    raise BadInput(f"{options.name}: run it as ./iot-ledger in the source directory")
