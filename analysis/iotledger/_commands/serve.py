# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`serve`: runs a scenario in real time for real programs, and shows its summary."""

from __future__ import annotations

import argparse
import contextlib
import shlex
import sys
from typing import Any

from .._base.blame import is_blamed
from .arguments import Commands, add_pcap, add_scenario, to_path
from .common import Printer, add_all, load_scenario, simulator
from .errors import DONE, FAILED, BadInput, one_line, refuse, require_linux, unwritable, warn


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    serve = commands.add_parser(
        "serve",
        description="Run a scenario in real time, with ports for real MQTT clients and Fabric "
        "SDKs.",
        epilog="By default, the command opens the standard port for MQTT, for a Fabric peer, or "
        "both, depending on the scenario. Ctrl-C ends the run and writes its results. Exit code: 0 "
        "success; 1 the run failed, or does not meet the scenario's requirement; 2 bad usage or "
        "bad input.",
    )
    add_scenario(serve, has_jobs=False)
    for protocol, server, listener in (
        ("mqtt", "broker", "entry of serve.mqtt"),
        ("fabric", "peers", "entry of serve.fabric"),
        ("orderer", "orderers", "orderer"),
        ("ca", "certificate authorities", "organization"),
    ):
        serve.add_argument(
            f"--{protocol}",
            metavar="PORT",
            action="extend",
            default=[],
            type=lambda text: [_address(address) for address in text.split(",")],
            help=f"PORT or HOST:PORT at which real programs reach the {server}; 0 picks a free "
            f"port; a comma-separated list gives one port per {listener}",
        )
    serve.add_argument(
        "--test-network",
        action="store_true",
        help="use TLS and the ports of the fabric-samples test network: 7051 and 9051 for peers, "
        "7050 for an orderer, 7054 and 8054 for certificate authorities; without BFT, "
        "fabric.version defaults to 2.5",
    )
    serve.add_argument(
        "--broker",
        metavar="HOST:PORT",
        type=_address,
        help="connect the simulated clients to this real broker",
    )
    serve.add_argument(
        "--speed",
        metavar="FACTOR",
        type=_speed,
        default=1.0,
        help="simulated seconds per real second (default: 1)",
    )
    serve.add_argument(
        "--duration",
        metavar="TIME",
        help="end after this simulated time, such as 60s (sets serve.duration)",
    )
    serve.add_argument(
        "--allow-remote",
        action="store_true",
        help="allow network addresses other than loopback (localhost)",
    )
    serve.add_argument(
        "--out",
        metavar="DIR",
        type=to_path,
        help="results folder (default: results/<scenario name>-served, or -served-2 …)",
    )
    serve.add_argument(
        "--replace",
        action="store_true",
        help="delete existing results in the results folder, including the recorded input of real "
        "programs",
    )
    add_pcap(serve)
    add_all(serve)
    serve.set_defaults(command=execute)


def execute(options: argparse.Namespace) -> int:
    """Executes the command. @return the exit code"""
    require_linux("serve")  # epoll
    core = simulator()
    from .._base.heading import read_heading
    from .._base.traces import Traces
    from .._evaluation import availability, conditions
    from .._serve import serve
    from .._store import folders

    wishes = serve.Wishes(
        options.mqtt,
        options.fabric,
        options.broker,
        options.speed,
        options.allow_remote,
        options.orderer,
        options.ca,
        options.test_network,
    )
    out = options.out
    printer = Printer(options.prints_all)
    try:
        wishes.check()
        more = []
        if options.duration:
            more.append(core.Override("serve.duration", options.duration, "--duration"))
        scenario = load_scenario(options, wishes.section(), more)
        point = serve.choose_point(scenario, wishes)
        out = out or serve.choose_folder(point.name)
        if (out / "scenario.yaml").exists() and (out / "scenario.yaml").samefile(options.scenario):
            raise BadInput(
                f"{out}: expected an output folder without the scenario itself; choose another "
                "with --out"
            )
        clauses = conditions.parse_requirement(read_heading(point.to_yaml()).requirement)
        hint = "serve measures no capacity, so add --set require=none, or use iot-ledger run"
        conditions.refuse_trials([clause.term for clause in clauses], point, "require", hint)
        issued = [*point.warnings, *map(str, availability.find_warnings(point))]
        warn(issued)
        facts = serve.serve(
            point, wishes, out, options.replace, Traces(tuple(options.pcap)), printer
        )
    except folders.OtherResults as error:
        raise BadInput(
            f"{one_line(error)}; choose another folder with --out, or add --replace"
        ) from None
    except core.RunError as error:
        if error.log:  # of a real chaincode
            print(f"{error.log}\n", file=sys.stderr)
        print(f"failed: {error.diagnostic}", file=sys.stderr)
        return FAILED
    except (Exception, SystemExit) as error:
        if isinstance(error, OSError) and not is_blamed(error):
            raise unwritable(error, out) from None
        return refuse(error)
    warn(line for line in facts["warnings"] if line not in issued)
    print(f"results: {out}/\nreport:  {out / 'report.html'}")
    scenario_file = shlex.quote(str(out / "scenario.yaml"))
    replay_out = shlex.quote(f"{out}-replayed")
    print(f"replay:  iot-ledger run {scenario_file} --out {replay_out}")
    return FAILED if printer.has_failed else DONE


def _address(text: str) -> Any:
    from .._serve.serve_address import Address

    try:
        return Address.parse(text)
    except ValueError as error:
        raise argparse.ArgumentTypeError(str(error)) from None


def _speed(text: str) -> float:
    with contextlib.suppress(ValueError):
        if 0.001 <= float(text) <= 1000:
            return float(text)
    raise argparse.ArgumentTypeError(f"expected a number from 0.001 to 1000, got '{text}'")
