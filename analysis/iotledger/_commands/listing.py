# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`list`: the shipped scenarios, with their questions and estimated run times."""

from __future__ import annotations

import argparse

from .._base.machine import count_cores
from .arguments import Commands
from .errors import DONE

TRIALS = " + trials"  # after a time that leaves them out


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    command = commands.add_parser(
        "list",
        description="List the shipped scenarios with their questions and run times.",
    )
    command.add_argument(
        "word",
        metavar="WORD",
        nargs="?",
        default="",
        help="list only scenarios whose name or question contains this word",
    )
    command.set_defaults(command=execute)


def execute(options: argparse.Namespace) -> int:
    """Executes the command. @return the exit code"""
    from .._base.text import noun, print_table
    from .._writing import shipped

    cores = count_cores()
    rows = {}
    for name, question, effort in shipped.scenarios():
        if options.word.lower() in f"{name} {question}".lower():
            runs = str(effort.runs) if effort else ""
            duration = effort.duration(cores) if effort and not effort.is_guess else "unknown"
            if effort and effort.has_trials:
                duration += TRIALS
            rows[name] = (name, question, runs, duration)
    if not rows:
        print(f"No shipped scenario has '{options.word}' in its name or question.")
        return DONE
    head = ("scenario", "question", "runs", "time")
    for subject, names in shipped.by_subject().items():
        if of_subject := [rows[name] for name in names if name in rows]:
            print_table(subject, head, of_subject, head[:2])
    if any(row[-1].endswith(TRIALS) for row in rows.values()):
        print("Trials are further runs that measure a capacity. They take most of the time.")
    print(
        f"Times are rough estimates for {cores} {noun(cores, 'cores')}, not measurements.\n"
        "Run one with `iot-ledger run SCENARIO`, or copy it with `iot-ledger init NAME --from "
        "SCENARIO`."
    )
    return DONE
