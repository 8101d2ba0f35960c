# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measures authentications on this machine with utils/authentication-load, and records them.

A recording is a folder with runs.csv, and with the profile that `calibrate` wrote in each round.
"""

from __future__ import annotations

import datetime
import json
import platform
import random
import statistics
import tempfile
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any, Callable, Sequence

import pandas as pd

from .._base import places
from .._calibrate import load_generator
from .._results.merge import write_text
from .authentication_points import Load, Point, Tls

RECORDED = Path(__file__).with_name("authentication-runs")
PROGRAM = places.DRIVER.parent / "build" / "bin" / "authentication-load"
ROUNDS = 3  # the speed of a virtual machine varies by about 30 % from one minute to the next
WINDOW = 64  # unfinished clients under heavy load. Their datagrams fit into the receive buffer.
OPENSSL_GROUPS = {"x25519": "X25519", "p-256": "P-256"}


@dataclass(frozen=True)
class Figures:
    """What a run of a point gave."""

    cpu_s: float  # of the server, for each success
    mean_latency_s: float  # of the successes
    failed: float  # the share of the clients
    spread_s: float  # from the first client's start to the last one's


def name_profile(folder: Path, number: int) -> Path:
    """Return the profile of a round of a recording."""
    return folder / f"round-{number}.yaml"


def read_recording(folder: Path) -> pd.DataFrame:
    """Return a row for each round and point, with the fields of `Figures`."""
    return pd.read_csv(folder / "runs.csv", comment="#")


def record(points: Sequence[Point], folder: Path, report: Callable[[str, float], None]) -> None:
    """Calibrate, then measure each point, and repeat both in each round.

    @throws RuntimeError if a measurement fails
    """
    from .. import _core

    measure(points[0], 0)  # a machine that cannot measure shall not calibrate first
    folder.mkdir(parents=True, exist_ok=True)
    rows: list[dict[str, object]] = []
    for number in range(1, ROUNDS + 1):
        step = f"round {number} of {ROUNDS}"
        report(f"{step}: calibrating", len(rows) / (ROUNDS * len(points)))
        _core.calibrate(str(name_profile(folder, number)), lambda *_: None)
        for point in points:
            report(f"{step}: measuring", len(rows) / (ROUNDS * len(points)))
            place = {"round": number, "load": point.load.value, "point": str(point)}
            rows.append({**place, **asdict(measure(point, number))})
    title = (
        f"# Linux {platform.release()}, {datetime.date.today()}; the profiles name the machine\n"
    )
    table = pd.DataFrame(rows).to_csv(index=False, float_format="%.5g", lineterminator="\n")
    write_text(folder / "runs.csv", title + table)


def measure(point: Point, seed: int) -> Figures:
    """Run a point once on real sockets. @throws RuntimeError"""
    load_generator.allow_files(2000)
    server_processor, client_processor = load_generator.choose_processors()
    draws = random.Random(seed)
    request: dict[str, Any] = {
        "transport": point.transport,
        "starts": sorted(draws.uniform(0, point.spread) for _ in range(point.clients)),
        "window": WINDOW if point.load is Load.HEAVY else point.clients,
        "delay": point.delay,
        "loss": point.loss,
        "seed": seed,
        "receive_buffer": point.receive_buffer,
        "server_processor": server_processor,
        "client_processor": client_processor,
    }
    with tempfile.TemporaryDirectory(prefix="authentication-load-") as folder:
        if isinstance(point.system, Tls):
            request["tls"] = _prepare_tls(point.system, Path(folder))
        else:
            request["round_trips"] = [asdict(trip) for trip in point.system.round_trips]
        result = json.loads(load_generator.execute([str(PROGRAM)], json.dumps(request), str(point)))
    latencies = result["latencies"]
    if not latencies:
        raise RuntimeError(f"{point}: no authentication succeeded")
    return Figures(
        cpu_s=result["cpu"] / len(latencies),
        mean_latency_s=statistics.fmean(latencies),
        failed=1 - len(latencies) / point.clients,
        spread_s=result["spread"],
    )


def _prepare_tls(tls: Tls, folder: Path) -> dict[str, Any]:
    """Write a root and the chains of both ends. Return the program's options."""
    issuer = _issue(folder, "root", tls.certificate, None, is_authority=True)
    intermediates = ""
    for number in range(1, tls.chain):
        issuer = _issue(
            folder, f"intermediate-{number}", tls.certificate, issuer, is_authority=True
        )
        intermediates = issuer.read_text(encoding="ascii") + intermediates
    for end in ("server", "client"):
        leaf = _issue(folder, end, tls.certificate, issuer, is_authority=False)
        certificate = leaf.read_text(encoding="ascii")
        key = leaf.with_suffix(".key").read_text(encoding="ascii")
        leaf.write_text(certificate + intermediates + key, encoding="ascii")
    return {
        "folder": str(folder),
        "group": OPENSSL_GROUPS[tls.group],
        "version": tls.version,
        "mutual": tls.mutual,
        "resumed": tls.resumption,
    }


def _issue(folder: Path, name: str, key: str, issuer: Path | None, is_authority: bool) -> Path:
    """Write a new key and its certificate, and return the latter. @param issuer None: itself"""
    certificate = folder / f"{name}.pem"
    command = [
        "openssl",
        "req",
        "-x509",
        "-nodes",
        "-subj",
        f"/CN={name}",
        "-out",
        str(certificate),
    ]
    command += ["-keyout", str(certificate.with_suffix(".key"))]
    command += ["-addext", f"basicConstraints=critical,CA:{str(is_authority).upper()}"]
    if key == "ecdsa-p256":
        command += ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256"]
    else:
        command += ["-newkey", key.replace("-", ":")]
    if issuer:
        command += ["-CA", str(issuer), "-CAkey", str(issuer.with_suffix(".key"))]
    load_generator.execute(command, "", f"the certificate of {name}")
    return certificate
