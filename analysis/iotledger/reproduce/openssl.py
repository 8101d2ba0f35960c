# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Compares `calibrate` with `openssl speed` on this machine. They alternate, as machines drift."""

from __future__ import annotations

import shutil
import statistics
import subprocess
import sys
from pathlib import Path

from .._base import progress
from .._base.text import human, print_table
from .._calibrate import speed_output
from .._calibrate.host_costs import TOLERANCE, HostCosts, Operation
from .._calibrate.speed_profile import to_arguments

ROUNDS = 12  # the speed of a virtual machine can halve from one second to the next
CALIBRATION_S = 1.0  # as long as the shortest measurement of `openssl speed`
BLOCK_BYTES = 131_072  # so large that the setup of the key, which only we time, does not count
# Not the RSA encryption or ECDH: only `calibrate` times OAEP and the check of the peer's key.
SAME_WORK = [
    Operation("rsa-oaep-decrypt", 2048),
    Operation("rsa-oaep-decrypt", 4096),
    Operation("ecdsa-p256-sign"),
    Operation("ecdsa-p256-verify"),
    Operation("x25519-derive"),
    Operation("aes-128-gcm-encrypt"),
    Operation("aes-256-cbc-encrypt"),
    Operation("sha-256"),
]


def run(out: Path) -> None:
    """Print the comparison, and keep each profile and each output in a folder."""
    from .. import _core

    if not shutil.which("openssl"):
        raise ValueError("reproduce openssl: expected the program openssl in PATH")
    out.mkdir(parents=True, exist_ok=True)
    ours: dict[Operation, list[float]] = {operation: [] for operation in SAME_WORK}
    theirs: dict[Operation, list[float]] = {operation: [] for operation in SAME_WORK}
    steps = list(dict.fromkeys(map(to_arguments, SAME_WORK))) * ROUNDS
    shown = progress.Steps(sys.stderr)
    try:
        for number, arguments in enumerate(steps):
            shown.update(f"calibrate, then openssl speed {arguments}", number / len(steps))
            profile = out / f"calibrate-{number + 1}.yaml"
            _core.calibrate(str(profile), lambda *_: None, duration_s=CALIBRATION_S)
            speed = _run_speed(arguments, out / f"speed-{number + 1}.txt")
            host = HostCosts(profile)
            for operation in SAME_WORK:
                ours[operation].append(host.mean(operation, BLOCK_BYTES))
                if operation in speed.timings:
                    theirs[operation].extend(speed.timings[operation].seconds.values())
    finally:
        shown.end()
    rows = []
    agreeing = 0
    for operation in SAME_WORK:
        means = [statistics.fmean(times[operation]) for times in (ours, theirs)]
        error = means[0] / means[1] - 1
        agreeing += abs(error) <= TOLERANCE
        span = (max(theirs[operation]) - min(theirs[operation])) / means[1]
        times = [human(mean, "s") for mean in means]
        rows.append([str(operation), *times, f"{100 * error:+.0f} %", f"{100 * span:.0f} %"])
    head = ["operation", "calibrate", "openssl speed", "difference", "span of openssl's runs"]
    title = f"mean CPU time in {ROUNDS} rounds; AES and SHA-256 for {BLOCK_BYTES >> 10} KB"
    print_table(title, head, rows, texts=("operation",))
    print(f"{agreeing} of {len(rows)} are within {100 * TOLERANCE:.0f} % of {speed.library}")
    print(f"results: {out}")


def _run_speed(arguments: str, path: Path) -> speed_output.SpeedOutput:
    command = ["openssl", "speed", "-seconds", "1", "-bytes", str(BLOCK_BYTES), *arguments.split()]
    with path.open("wb") as file:
        subprocess.run(command, stdout=file, stderr=subprocess.STDOUT, check=False)
    return speed_output.read_file(path)
