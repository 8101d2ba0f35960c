# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Every command of the manual passes the argument parser, and its scenario passes `check`. Nothing
is simulated.
"""

import re
import shlex
from itertools import takewhile
from pathlib import Path

import pytest

from benchmarks.command import make_parser as make_bench_parser
from iotledger import _core, cli
from iotledger._commands import caliper_options
from iotledger._serve.serve import Wishes
from iotledger._writing import findings

ROOT = Path(__file__).resolve().parents[2]
PAGES = [
    ROOT / "README.md",
    ROOT / "scenarios" / "README.md",
    *sorted((ROOT / "doc").glob("*.rst")),
]
# Python does not parse these commands.
OF_THE_SCRIPT = {"setup", "build", "install", "package", "docs", "test", "help", "--version"}
# These settings need the reader's own profile, or an optional program.
NOT_HERE = r"(profile|costs)=\S+\.yaml$|format=parquet$"
PARSER = cli.make_parser()
LAUNCHER = r"(?:(?:mpiexec|taskset|time) [^\n]*?)?"


def commands_in(text):
    """The arguments of each command that has a line of its own, or stands in a sentence with an
    argument.
    """
    text = text.replace("\\\n", " ")
    lines = re.findall(rf"(?m)^(?: *(?:\$ )?{LAUNCHER}\./| {{3,}}(?:\$ )?)iot-ledger (.+)$", text)
    inline = re.findall(rf"`{LAUNCHER}(?:\./)?iot-ledger ([^\s`]+\s[^`]+)`", text)
    return [
        list(
            takewhile(
                lambda word: word not in (">", "&", "&&", "|"), shlex.split(line, comments=True)
            )
        )
        for line in lines + inline
    ]


def mistakes_in(arguments):
    """What `check` says of a command's scenario, overrides and condition. None if the reader writes
    the scenario.
    """
    if arguments[0] == "bench":
        make_bench_parser().parse_args(arguments[1:])
        return None
    options = PARSER.parse_args(arguments)
    name = str(getattr(options, "scenario", ""))
    if not (Path(name).is_file() or Path("scenarios", f"{name}.yaml").is_file()):
        return None
    settings = [setting for setting in options.settings if not re.search(NOT_HERE, setting)]
    conditions = [
        condition
        for flag, condition in zip(arguments, arguments[1:])
        if flag in ("--require", "--while")
    ]
    settings += [f"require={condition}" for condition in conditions]
    overrides = [_core.Override.parse(setting) for setting in settings]
    if arguments[0] == "serve":  # real programs may be the only load
        section = Wishes(
            options.mqtt, options.fabric, is_test_network=options.test_network
        ).section()
        return findings.check(
            name, lambda: _core.Scenario.load_with(name, section, "serve", overrides)
        ).errors
    return findings.check(
        name,
        lambda: caliper_options.load(_core, options, overrides)
        or _core.Scenario.load(name, overrides),
    ).errors


def test_commands_are_found_in_blocks_and_sentences():
    assert commands_in(
        "iot-ledger simulates. Try ``./iot-ledger run a\n--all`` or ``./iot-ledger run``::\n\n"
        "    $ iot-ledger check 'b c'  # why\n"
        "    mpiexec -n 2 ./iot-ledger run d \\\n        --json > e\n"
    ) == [["check", "b c"], ["run", "d", "--json"], ["run", "a", "--all"]]


def test_a_wrong_flag_key_or_condition_is_found(monkeypatch):
    monkeypatch.chdir(ROOT)

    assert mistakes_in(["run", "telemetry", "--set", "mqtt.qoss=1"])
    assert mistakes_in(["run", "telemetry", "--require", "p95 latency"])
    with pytest.raises(SystemExit):
        mistakes_in(["run", "telemetry", "--sett"])


def test_every_command_of_the_manual_is_accepted(monkeypatch):
    monkeypatch.chdir(ROOT)
    commands = {
        tuple(arguments): page.name
        for page in PAGES
        for arguments in commands_in(page.read_text(encoding="utf-8"))
        if arguments[0] not in OF_THE_SCRIPT
    }

    found = {
        f"{page}: {shlex.join(arguments)}": mistakes_in(arguments)
        for arguments, page in commands.items()
    }

    assert sum(mistakes is not None for mistakes in found.values()) > 40
    assert {command: mistakes for command, mistakes in found.items() if mistakes} == {}
