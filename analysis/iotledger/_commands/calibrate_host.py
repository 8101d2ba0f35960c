# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`calibrate` for a host: from this machine's OpenSSL, or from the output of `openssl speed`."""

from __future__ import annotations

import shlex
import textwrap
import time
from pathlib import Path
from typing import Any, Callable

from .._base.files import replacing
from .._base.places import PROFILES
from .._base.refusals import without_place
from .._base.text import WIDTH, human, print_table
from .._calibrate import speed_output
from .._calibrate.host_costs import (
    MAIN_FIGURES,
    HostCosts,
    Operation,
    find_host_profile,
    list_operations,
)
from .._calibrate.speed_profile import SpeedProfile
from .arguments import check_replace
from .common import simulator
from .errors import BadInput, one_line, printable, unwritable, warn


def measure(path: str, progress: Callable[[str, float], None], **options: Any) -> None:
    """Write this machine's profile. A step of the progress is a tenth of the time."""
    started: float | None = None
    step = "measuring OpenSSL"
    tenths = 0

    def report(_operation: str, share: float) -> None:
        nonlocal started, step, tenths
        started = started or time.monotonic()  # not before the simulator is built
        if int(10 * share) > tenths:
            tenths = int(10 * share)
            total = (time.monotonic() - started) / share
            step = f"measuring OpenSSL: {share * total:.0f} of about {total:.0f} s"
        progress(step, share)

    simulator().calibrate(path, report, **options)


def convert(file: Path, output: Path, base: str, may_replace: bool) -> None:
    """Write the profile for an output of `openssl speed`, and describe it.

    @param base the name or path of the profile that supplies unknown costs
    @param may_replace whether the command has --replace
    """
    simulator()
    try:
        base_costs = HostCosts(find_host_profile(base))
    except (OSError, ValueError) as error:
        raise BadInput(f"--base: {one_line(error)}") from None
    try:
        speed = speed_output.read_file(file)
    except (OSError, ValueError) as error:
        raise BadInput(one_line(error)) from None
    if output.exists() and output.samefile(file):
        raise BadInput(f"{output}: expected another file than that of --speed")
    if output.exists() and output.samefile(base_costs.path):
        raise BadInput(f"{output}: expected another file than that of --base")
    profile = SpeedProfile(speed, base_costs)
    try:
        with replacing(output) as draft:
            draft.write_text(profile.to_yaml(output.stem, file.name), encoding="utf-8")
            HostCosts(draft).mean(Operation("sha-256"))  # the simulator checks the whole file
            check_replace(may_replace, output)
    except ValueError as error:
        raise BadInput(f"{file}: {without_place(error)}") from None
    except OSError as error:
        raise unwritable(error, output) from None
    warn(speed.warnings)
    warn(profile.describe_ignored(file))
    describe(output, profile.command_for_rest(file if file.is_file() else Path("speed.txt")))


def describe(output: Path, command_for_rest: str = "", is_extended: bool = False) -> None:
    """Print where a profile's costs come from, its main figures, and how to use it."""
    host = HostCosts(output)
    server = HostCosts(PROFILES / "x86-server.yaml")
    warn(f"{text}; a longer --duration narrows this" for text in host.describe_uncertain())
    warn(host.describe_unknown())
    if is_extended and Operation("ml-kem-768-decaps") not in host.rows:
        warn(["ML-KEM and ML-DSA are still missing; they need --openssl with OpenSSL 3.5 or later"])
    origins = {row: host.describe_origin(row) for row in host.rows}
    for origin in ("measured", "scaled", "estimated", "unknown"):
        if names := list_operations(row for row in origins if origins[row] == origin):
            text = f"{origin}: {names}"
            print(textwrap.fill(text, WIDTH, subsequent_indent="  ", break_on_hyphens=False))
    if command_for_rest:
        print("to measure more, run this on that machine, and calibrate again with --replace:")
        print(printable(f"  {command_for_rest}"))
    print()
    for row, fields in host.rows.items():
        if fields.get("estimated") == "intercept":
            origins[row] = "from one block size"
    rows = [
        [title, human(host.mean(row), "s"), human(server.mean(row), "s"), origins[row]]
        for title, row in MAIN_FIGURES.items()
        if row in origins
    ]
    head = ["operation", "this host", "x86-server", "origin"]
    print_table("mean CPU time", head, rows, texts=("operation", "origin"))
    path = output if output.suffix == ".yaml" else output.absolute()  # otherwise it is a name
    setting = shlex.quote(f"hosts.device.profile={path}")
    print(printable(f"profile: {output}"))
    print(printable(f"use it with: iot-ledger run quickstart --set {setting}"))
    print("  (or another role, such as publisher; crypto.profile sets the default of all hosts)")
