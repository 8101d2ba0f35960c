# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Compares `calibrate` with `openssl speed` on this machine.

Both run at once on one processor and count their CPU time, so they meet the same changes of speed.
"""

from __future__ import annotations

import contextlib
import os
import re
import shutil
import statistics
import subprocess
import sys
from collections import defaultdict
from dataclasses import dataclass, field
from pathlib import Path
from typing import Iterator, Sequence

from .._base import progress
from .._base.places import PROFILES
from .._base.text import human, print_table
from .._calibrate import speed_output
from .._calibrate.host_costs import FIELD_BYTES, TOLERANCE, HostCosts, Operation
from .._calibrate.speed_profile import to_arguments

ROUNDS = 8  # the speed of a virtual machine can halve from one second to the next
CALIBRATION_S = 1.0  # as long as the shortest measurement of `openssl speed`
BLOCK_BYTES = 131_072  # so large that the setup of an AES key, which only we time, does not count
OPTIONAL = ("ec-", "modexp", "hmac", "sha-1", "sha-512", "ed25519-")  # the start of their names
# With AVX-512 IFMA, OpenSSL computes both exponentiations of RSA at once, in the time of one.
WITHOUT_IFMA = {"OPENSSL_ia32cap": "~0:~0x200000"}


@dataclass(frozen=True)
class Work:
    """Something that both programs time."""

    operation: Operation
    data_bytes: int = 0  # 0: it has no data

    @property
    def counterpart(self) -> tuple[Operation, float]:
        """What `openssl speed` times, and the share of that time that this work takes."""
        if self.operation.name == "modexp":  # by the Chinese remainder theorem (RFC 8017, 5.1.2)
            return Operation("rsa-oaep-decrypt", 2 * self.operation.bits), 0.5
        return self.operation, 1.0

    @property
    def is_measured_alone(self) -> bool:
        """Whether a profile may lack the operation, so that `calibrate --extend` can add it."""
        return self.operation.name.startswith(OPTIONAL)

    def __str__(self) -> str:
        return f"{self.operation}({self.data_bytes}B)" if self.data_bytes else str(self.operation)


@dataclass
class Times:
    """The mean CPU times [s] of some work in each run."""

    ours: list[float] = field(default_factory=list)
    theirs: list[float] = field(default_factory=list)

    @property
    def error(self) -> float:
        """The relative difference of `calibrate` from `openssl speed`."""
        return statistics.fmean(self.ours) / statistics.fmean(self.theirs) - 1


# Not the RSA encryption or ECDH: only `calibrate` times OAEP and the check of the peer's key.
SAME_WORK = [
    Work(Operation("rsa-oaep-decrypt", 2048)),
    Work(Operation("rsa-oaep-decrypt", 4096)),
    Work(Operation("modexp", 1024)),
    Work(Operation("modexp", 2048)),
    Work(Operation("ecdsa-p256-sign")),
    Work(Operation("ecdsa-p256-verify")),
    Work(Operation("ec-p256-multiply")),
    Work(Operation("x25519-derive")),
    Work(Operation("ed25519-sign")),
    Work(Operation("ed25519-verify")),
    Work(Operation("aes-128-gcm-encrypt"), BLOCK_BYTES),
    Work(Operation("aes-256-cbc-encrypt"), BLOCK_BYTES),
    *(
        Work(Operation(name), data_bytes)
        for name in ("sha-1", "sha-256", "sha-512", "hmac-sha-256")
        for data_bytes in (FIELD_BYTES, BLOCK_BYTES)
    ),
]


def run(out: Path) -> None:
    """Print the comparison, and keep each profile and each output in a folder."""
    if not shutil.which("openssl"):
        raise ValueError("reproduce openssl: expected the program openssl in PATH")
    out.mkdir(parents=True, exist_ok=True)
    compared, library = compare(SAME_WORK, ROUNDS, out)
    rows = []
    for work, times in compared.items():
        ours, theirs = statistics.fmean(times.ours), statistics.fmean(times.theirs)
        span = (max(times.theirs) - min(times.theirs)) / theirs
        shares = [f"{100 * times.error:+.0f} %", f"{100 * span:.0f} %"]
        rows.append([str(work), human(ours, "s"), human(theirs, "s"), *shares])
    head = ["operation", "calibrate", "openssl speed", "difference", "span of openssl's runs"]
    print_table(f"mean CPU time in {ROUNDS} rounds", head, rows, texts=("operation",))
    agreeing = sum(abs(times.error) <= TOLERANCE for times in compared.values())
    print(f"{agreeing} of {len(rows)} are within {100 * TOLERANCE:.0f} % of {library}")
    print(f"results: {out}")


def compare(works: Sequence[Work], rounds: int, out: Path) -> tuple[dict[Work, Times], str]:
    """Return the times of both programs, and the version of `openssl`.

    A calibration of everything has only a few samples of each operation, so all of them count.
    """
    by_step: defaultdict[tuple[str, str], list[Work]] = defaultdict(list)
    for work in works:
        size = f"-bytes {work.data_bytes} " if work.data_bytes else ""
        alone = work.operation.name if work.is_measured_alone else ""
        by_step[size + to_arguments(work.counterpart[0]), alone].append(work)
    steps = list(by_step) * rounds
    compared = {work: Times() for work in works}
    together = [work for work in works if not work.is_measured_alone]
    shown = progress.Steps(sys.stderr)
    try:
        for number, (arguments, alone) in enumerate(steps):
            shown.update(f"calibrate and openssl speed {arguments}", number / len(steps))
            hosts, speed = _run_both(arguments, alone, out / f"step-{number + 1}")
            for work in by_step[arguments, alone]:
                operation, share = work.counterpart
                if operation not in speed.timings:
                    raise ValueError(f"openssl speed {arguments}: expected a time of {operation}")
                (seconds,) = speed.timings[operation].seconds.values()
                compared[work].theirs.append(share * seconds)
            for work in by_step[arguments, alone] if alone else together:
                means = [host.mean(work.operation, work.data_bytes) for host in hosts]
                compared[work].ours.append(statistics.fmean(means))
    finally:
        shown.end()
    return compared, speed.library


def _run_both(
    arguments: str, alone: str, stem: Path
) -> tuple[list[HostCosts], speed_output.SpeedOutput]:
    """Calibrate again and again while `openssl speed` runs.

    @param alone the only operation to measure; empty: all
    """
    from .. import _core

    lacking = stem.with_suffix(".yaml")
    if alone:
        server = (PROFILES / "x86-server.yaml").read_text(encoding="utf-8")
        lacking.write_text(re.sub(rf"(?m)^  {alone}:\n(    .*\n)+", "", server), encoding="utf-8")
    extend = str(lacking) if alone else ""
    profiles: list[Path] = []
    output = stem.with_suffix(".txt")
    command = ["openssl", "speed", "-seconds", "1", *arguments.split()]
    environment = {**os.environ, **WITHOUT_IFMA} if alone == "modexp" else None
    with _one_processor(), output.open("wb") as file:
        with subprocess.Popen(command, stdout=file, stderr=file, env=environment) as speed:
            while not profiles or speed.poll() is None:
                profiles.append(Path(f"{stem}-{len(profiles) + 1}.yaml"))
                _core.calibrate(
                    str(profiles[-1]), lambda *_: None, extend=extend, duration_s=CALIBRATION_S
                )
    return [HostCosts(profile) for profile in profiles], speed_output.read_file(output)


@contextlib.contextmanager
def _one_processor() -> Iterator[None]:
    """Keep this thread and its children on one processor, where the system can."""
    if not hasattr(os, "sched_setaffinity"):
        yield
        return
    allowed = os.sched_getaffinity(0)
    os.sched_setaffinity(0, {max(allowed)})
    try:
        yield
    finally:
        os.sched_setaffinity(0, allowed)
