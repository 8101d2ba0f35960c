# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The command `bench`: its arguments, and which benchmarks they select."""

from __future__ import annotations

import argparse
import sys
from pathlib import Path
from typing import Sequence

from iotledger import cli
from iotledger._base import places
from iotledger._commands.arguments import Parser, to_count, to_path
from iotledger._commands.errors import DONE, FAILED, BadInput, one_line, require_linux


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the command with the arguments that follow `bench`, and return its exit code."""
    return cli.main(arguments, parser=make_parser())


def make_parser() -> Parser:
    """Return the parser of the arguments that follow `bench`."""
    bench = Parser(
        prog="iot-ledger bench",
        description="Benchmark the simulator's run time and memory use.",
    )
    bench.add_argument(
        "what",
        nargs="?",
        default="all",
        choices=(
            "answer",
            "verification",
            "ledger",
            "scale",
            "python",
            "chaincode",
            "bft",
            "explore",
            "commands",
            "build",
            "units",
            "peers",
            "growth",
            "capacity",
            "all",
        ),
        help="which benchmark to run. answer: the overhead that 'iot-ledger run' adds to a "
        "simulation; verification: a key verification round, compared with plain ns-3; ledger: the "
        "simulator's cost per Fabric transaction, and with 20 to 2,000 peers; scale: large "
        "simulations; python: device "
        "programs in Python, compared with C++; chaincode: a call of a real chaincode; bft: BFT "
        "ordering, compared with Raft; explore: a fault schedule, compared with a whole run, and "
        "how soon the search finds known bugs; "
        "commands: whole commands, compared with a model in SimPy, "
        "which this benchmark installs; build: the compile time of a first run; units: the same "
        "for 2 to 16 cores, computed from the times of the compilation units; peers: the "
        "benchmark 'commands', and a comparison with the simulator SimGrid, which this benchmark "
        "installs; growth: 'check' and 'run' with ten times as many nodes, links, faults and so "
        "on; capacity: the quantity 'capacity', compared with 'find', and the README's study; "
        "all (the default): every benchmark except 'commands', 'build', 'units', 'peers', "
        "'growth', 'capacity' and the searches of 'explore'",
    )
    bench.add_argument(
        "--repetitions",
        metavar="N",
        type=to_count,
        default=3,
        help="number of runs per measurement (default: 3)",
    )
    bench.add_argument(
        "--out",
        metavar="DIR",
        type=to_path,
        default=Path("results/bench"),
        help="results folder (default: results/bench)",
    )
    bench.add_argument(
        "--baseline",
        metavar="DIR",
        type=to_path,
        help="Git clone of another iot-ledger release, for the benchmarks 'ledger', 'commands', "
        "'build', 'peers' and 'explore' to measure too",
    )
    bench.add_argument(
        "--only",
        metavar="NAME",
        action="append",
        default=[],
        help="for the benchmark 'growth': multiply only this, such as faults or network.links; for "
        "'explore': search only this design; can be repeated",
    )
    bench.set_defaults(command=execute)
    return bench


def execute(options: argparse.Namespace) -> int:
    """Executes the command. @return the exit code"""
    from . import (
        bench,
        bench_answer,
        bench_bft,
        bench_build,
        bench_capacity,
        bench_chaincode,
        bench_commands,
        bench_explore,
        bench_growth,
        bench_ledger,
        bench_many_peers,
        bench_peers,
        bench_python,
        bench_scale,
        bench_search,
    )
    from .bench_goals import BenchError

    require_linux("bench")  # /proc
    baseline = options.baseline.absolute() if options.baseline else None
    if baseline and options.what not in ("ledger", "commands", "build", "peers", "explore"):
        raise BadInput(
            "--baseline: expected with the benchmark ledger, commands, build, peers or explore, "
            f"got {options.what}"
        )
    if baseline and not (baseline / places.DRIVER.name).is_file():
        raise BadInput(
            f"--baseline: expected a folder with the script {places.DRIVER.name}, got "
            f"'{options.baseline}'"
        )
    if options.only and options.what not in ("growth", "explore"):
        raise BadInput(f"--only: expected with the benchmark growth or explore, got {options.what}")
    try:
        for name, part in (
            ("answer", bench_answer),
            ("verification", bench),
            ("ledger", bench_ledger),
            ("scale", bench_scale),
            ("python", bench_python),
            ("chaincode", bench_chaincode),
            ("bft", bench_bft),
        ):
            if options.what in (name, "all"):
                part.run(options.out, options.repetitions)
        if options.what in ("explore", "all") and not options.only:
            bench_explore.run(options.out, options.repetitions, baseline)
        if options.what == "explore":
            bench_search.run(options.out, options.repetitions, baseline, options.only)
        elif options.what in ("ledger", "all"):
            bench_many_peers.run(options.out, options.repetitions, baseline)
        elif options.what == "commands":
            bench_commands.run(options.out, options.repetitions, baseline)
        elif options.what == "build":
            bench_build.run(options.out, baseline)
        elif options.what == "units":
            bench_build.run_units(options.out)
        elif options.what == "peers":
            bench_peers.run(options.out, options.repetitions, baseline=baseline)
        elif options.what == "growth":
            bench_growth.run(options.out, options.repetitions, options.only)
        elif options.what == "capacity":
            bench_capacity.run(options.out, options.repetitions)
    except BenchError as error:
        print(f"bench: {one_line(error)}", file=sys.stderr)
        return FAILED
    except OSError as error:
        raise BadInput(f"{error.filename or options.out}: {error.strerror or error}") from None
    return DONE
