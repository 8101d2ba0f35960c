# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`calibrate`: measures this machine's crypto operations or a broker, or fits Fabric's costs."""

from __future__ import annotations

import argparse
import platform
import shlex
import sys
from pathlib import Path
from typing import Callable

from .._base.files import replacing
from .._base.places import PROFILES
from . import calibrate_fabric
from .arguments import Commands, add_allow_code, check_replace, to_count, to_path
from .errors import DONE, FAILED, BadInput, one_line, printable, require_linux, warn

BASE = "raspberry-pi-4"  # the default of --base


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    calibrate = commands.add_parser(
        "calibrate",
        description="Write a profile for scenarios: measure the CPU times of OpenSSL or of an "
        "MQTT broker on this machine, read another machine's from 'openssl speed', or fit Fabric's "
        "costs to a real network.",
    )
    calibrate.add_argument(
        "-o",
        "--output",
        metavar="FILE",
        type=to_path,
        help="profile file to write (default: profile-<host>.yaml; <broker>-<host>.yaml with "
        "--broker; <scenario>-costs.yaml with --fabric; profile-<FILE>.yaml with --speed)",
    )
    calibrate.add_argument(
        "--replace", action="store_true", help="overwrite the files to write if they exist"
    )
    calibrate.add_argument(
        "--speed",
        action="append",
        metavar="FILE",
        type=to_path,
        help="measure nothing, but read the output of 'openssl speed' on any machine from this "
        "file, which may contain other text (at most 4 MB)",
    )
    calibrate.add_argument(
        "--base",
        metavar="PROFILE",
        help="with --speed, the host profile that supplies the public-key, cipher or hash costs if "
        f"the output has none of them (default: {BASE})",
    )
    calibrate.add_argument(
        "--duration",
        metavar="TIME",
        type=_to_duration,
        help="how long to measure OpenSSL (default: 30s); from 4min, the generation of RSA keys "
        "is measured at all sizes",
    )
    calibrate.add_argument(
        "--broker",
        choices=("mosquitto",),
        help="measure this MQTT broker's processing costs instead of OpenSSL's",
    )
    calibrate.add_argument(
        "--openssl",
        metavar="DIR",
        type=to_path,
        help="also measure ML-KEM and ML-DSA, with OpenSSL 3.5 or later installed in DIR",
    )
    calibrate.add_argument(
        "--extend",
        metavar="FILE",
        type=to_path,
        help="copy this profile, and measure only the operations that it lacks, and ML-KEM and "
        "ML-DSA if OpenSSL has them",
    )
    fabric = calibrate.add_argument_group(
        "Fabric", "Fit the costs of Fabric to a real network (doc/calibrate.rst)."
    )
    fabric.add_argument(
        "--fabric",
        metavar=("SCENARIO", "FILE"),
        nargs="+",
        action="append",
        type=to_path,
        help="a scenario that describes the real network and its workload, followed by the peer "
        "logs and the Caliper report of that workload; repeat the option for each further workload",
    )
    fabric.add_argument(
        "--hold-out",
        metavar="ROUND",
        action="append",
        help="keep this round of the Caliper report out of the fit, to test the fit on it; 'none' "
        "keeps no round out (default: rounds 2, 5, 8 and so on, if there are at least three)",
    )
    fabric.add_argument(
        "--set",
        metavar="KEY=VALUE",
        action="append",
        default=[],
        dest="settings",
        help="override a key of the scenario, such as fabric.costs=epyc-2-core-3.1",
    )
    fabric.add_argument("--seed", metavar="N", help="override the scenario's random seed")
    fabric.add_argument(
        "--jobs", metavar="N", type=to_count, help="number of parallel runs (default: one per core)"
    )
    add_allow_code(calibrate)
    calibrate.set_defaults(command=execute)


def _to_duration(text: str) -> float:
    from .._base.points import parse_quantity

    seconds, unit = parse_quantity(text) or (0.0, "")
    if unit not in ("", "s") or not 0.001 <= seconds <= 3600:
        raise argparse.ArgumentTypeError(f"expected a time from 1ms to 1h, got '{text}'")
    return seconds


def _check_combination(options: argparse.Namespace) -> None:
    """Refuses the options that belong to another kind of calibration."""
    kinds = ("fabric", "broker", "speed")
    kind = next((name for name in kinds if getattr(options, name)), None)
    for name in (*kinds, "openssl", "extend", "duration"):
        if kind not in (None, name) and getattr(options, name):
            raise BadInput(f"--{name}: expected no --{kind} with it")
    if options.base is not None and kind != "speed":
        raise BadInput("--base: expected --speed with it")
    if len(options.speed or ()) > 1:
        raise BadInput("--speed: expected one file; join the outputs of a machine with cat")
    for name in ("hold_out", "settings", "seed", "jobs", "allow_code"):
        if kind != "fabric" and getattr(options, name):
            flag = name.replace("_", "-").replace("settings", "set")
            raise BadInput(f"--{flag}: expected --fabric with it")


def execute(options: argparse.Namespace) -> int:
    """Executes the command. @return the exit code"""
    from .._base import progress
    from . import calibrate_host

    _check_combination(options)
    if options.fabric:
        return calibrate_fabric.execute(options)
    if options.broker:
        require_linux("calibrate --broker")  # epoll and /proc
    kind = options.broker or "profile"
    machine = options.speed[0].stem if options.speed else platform.node() or "host"
    output = options.output or Path(f"{kind}-{machine}.yaml")
    if output.is_dir() or not output.parent.is_dir():
        raise BadInput(f"{output}: expected a file in a folder that exists")
    if options.speed:
        base = BASE if options.base is None else options.base
        calibrate_host.convert(options.speed[0], output, base, options.replace)
        return DONE
    check_replace(options.replace, output)
    paths = {"openssl": options.openssl, "extend": options.extend}
    keywords: dict[str, str | float] = {name: str(path) for name, path in paths.items() if path}
    if options.duration:
        keywords["duration_s"] = options.duration
    measure: Callable[..., None] = calibrate_host.measure
    if options.broker:
        measure = _calibrate_broker
    shown = progress.Steps(sys.stderr)
    try:
        measure(str(output), shown.update, **keywords)
    except ValueError as error:
        if not keywords:
            raise
        raise BadInput(one_line(error)) from None
    except (OSError, RuntimeError) as error:
        print(f"calibrate: {one_line(error)}", file=sys.stderr)
        return FAILED
    finally:
        shown.end()
    if options.broker:
        _describe_broker(output)
    else:
        calibrate_host.describe(output, is_extended=bool(options.extend))
    return DONE


def _calibrate_broker(path: str, progress: Callable[[str, float], None]) -> None:
    """Writes the profile of the broker, named as its file is."""
    from .._calibrate import broker_calibration, broker_fit, broker_profile

    output = Path(path)
    # Open the file first, to fail early: measuring takes a minute.
    with replacing(output) as draft, open(draft, "w", encoding="utf-8") as file:
        measurement = broker_calibration.calibrate(progress)
        fit = broker_fit.fit(measurement.runs)
        file.write(broker_profile.write_profile(output.stem, measurement, fit))
    warn(measurement.warnings)


def _describe_broker(path: Path) -> None:
    """Prints the main figures of a broker profile, and how to use it."""
    import yaml

    profile = yaml.safe_load(path.read_text(encoding="utf-8"))
    cpu, error = profile["cpu"], profile["measured"]["error"]
    default = yaml.safe_load((PROFILES / "brokers" / "mosquitto.yaml").read_bytes())["cpu"]
    print(
        f"mosquitto forwards {_to_capacity(cpu):,.0f} small messages per second at QoS 0; "
        f"the default profile has {_to_capacity(default):,.0f}."
    )
    print(
        f"The fit's median error is {100 * error['median']:.0f} % in {error['values']} workloads."
    )
    print(f"profile: {printable(str(path))}")
    name = str(path) if path.suffix == ".yaml" else str(path.absolute())
    setting = printable(shlex.quote(f"mqtt.profile={name}"))
    print(f"use it with: iot-ledger run telemetry --set {setting}")


def _to_capacity(cpu: dict[str, str]) -> float:
    """Returns the rate [1/s] of reading and writing a packet, with two significant digits."""
    from .._base.points import parse_quantity

    read, write = parse_quantity(cpu["read"]), parse_quantity(cpu["write"])
    assert read and write, "a written profile has both times"
    seconds = read[0] + write[0]
    return float(f"{1 / seconds:.2g}")
