# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`calibrate`: measures the crypto operations of this machine, or a broker on it."""

from __future__ import annotations

import argparse
import platform
import sys
from pathlib import Path
from typing import Callable

from .arguments import Commands, to_path
from .common import simulator
from .errors import DONE, FAILED, BadInput, one_line


def add_parser(commands: Commands) -> None:
    """Adds the command and its arguments."""
    calibrate = commands.add_parser("calibrate",
                                    help="measure the CPU times of OpenSSL or of an MQTT broker on this machine, and "
                                         "write them to a profile for scenarios")
    calibrate.add_argument("-o", "--output", metavar="FILE", type=to_path,
                           help="profile file to write (default: profile-<host>.yaml, or <broker>-<host>.yaml with "
                           "--broker)")
    calibrate.add_argument("--broker", choices=("mosquitto",),
                           help="measure this MQTT broker's processing costs instead of OpenSSL's")
    calibrate.add_argument("--openssl", metavar="DIR", type=to_path,
                           help="also measure ML-KEM and ML-DSA, with OpenSSL 3.5 or later installed in DIR")
    calibrate.add_argument("--extend", metavar="FILE", type=to_path,
                           help="measure only ML-KEM and ML-DSA, and copy all other values from this profile")
    calibrate.set_defaults(command=execute)


def execute(options: argparse.Namespace) -> int:
    """Executes the command. @return the exit code"""
    from .._base import progress

    kind = options.broker or "profile"
    output = options.output or Path(f"{kind}-{platform.node() or 'host'}.yaml")
    if output.is_dir() or not output.parent.is_dir():
        raise BadInput(f"{output}: expected a file in a folder that exists")
    more = {name: str(value) for name in ("openssl", "extend") if (value := getattr(options, name))}
    if more and options.broker:
        raise BadInput(f"--{next(iter(more))}: expected no --broker with it")
    measure: Callable[..., None] = _calibrate_broker if options.broker else simulator().calibrate
    shown = progress.Steps(sys.stderr)
    try:
        measure(str(output), shown.update, **more)
    except ValueError as error:
        if not more:
            raise
        raise BadInput(one_line(error)) from None
    except (OSError, RuntimeError) as error:
        print(f"calibrate: {one_line(error)}", file=sys.stderr)
        return FAILED
    finally:
        shown.end()
    print(f"profile: {output}")
    return DONE


def _calibrate_broker(path: str, progress: Callable[[str, float], None]) -> None:
    """Writes the profile of the broker, named as its file is."""
    from .._calibrate import broker_calibration, broker_profile

    output, draft = Path(path), Path(f"{path}.part")
    try:
        with open(draft, "w", encoding="utf-8") as file:  # can it be? Measuring takes minutes
            costs = broker_calibration.calibrate(progress)
            file.write(broker_profile.write_profile(output.stem, costs))
        draft.replace(output)
    finally:
        draft.unlink(missing_ok=True)
