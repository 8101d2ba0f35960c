# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Authentications under load, against a recording of Linux's sockets and OpenSSL."""

import shutil
import subprocess

import pandas as pd
import pytest

from iotledger.reproduce import authentication, authentication_runs
from iotledger.reproduce.authentication_points import HMAC, POINTS, SIGMA, Load, Point, Tls


def has_namespaces():
    if not shutil.which("unshare") or not shutil.which("ip"):
        return False
    probe = ["unshare", "--net", "ip", "tuntap", "add", "mode", "tun"]
    return subprocess.run(probe, capture_output=True, check=False).returncode == 0


needs_namespaces = pytest.mark.skipif("not has_namespaces()", reason="needs root and iproute2")


def test_the_recording_has_three_rounds_of_each_point():
    counts = authentication_runs.read_recording(authentication_runs.RECORDED).value_counts(
        ["load", "point"]
    )

    assert counts.to_dict() == {(point.load.value, str(point)): 3 for point in POINTS}


def test_an_order_counts_only_if_the_real_figures_are_clearly_apart():
    rows = pd.DataFrame({"figure": "cpu_s", "real": [1.0, 1.5, 4.0], "simulated": [3.0, 1.0, 2.0]})

    assert authentication.count_reversed(rows) == (1, 2)


@pytest.mark.long
def test_the_calibrated_simulator_agrees_with_the_recording(tmp_path):
    authentication.run(tmp_path)

    rows = pd.read_csv(tmp_path / "comparison.csv")
    shares = rows.groupby("figure")["holds"].mean()
    assert len(shares) == 3 and (shares >= 0.8).all(), rows.to_string()
    for _, of_load in rows.groupby("load"):
        reversed_pairs, pairs = authentication.count_reversed(of_load)
        assert reversed_pairs == 0 < pairs


@pytest.mark.long
@needs_namespaces
@pytest.mark.parametrize(
    "system, transport, delays",
    [
        (HMAC, "udp", 2),
        (SIGMA, "udp", 4),
        (SIGMA, "tcp", 6),
        (Tls(mutual=True), "tcp", 5),
        (Tls(resumption=True), "tcp", 5),
    ],
)
def test_a_real_authentication_takes_at_least_the_delays_of_its_flights(system, transport, delays):
    figures = authentication_runs.measure(Point(Load.BURST, system, transport, 5, 0.0, 0.05), 1)

    assert figures.failed == 0 and figures.cpu_s > 0
    assert figures.mean_latency_s > delays * 0.05
