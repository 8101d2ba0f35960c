# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The conda package, installed as doc/install.rst says. `./iot-ledger test conda` builds it."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

CHANNEL = Path(__file__).resolve().parents[2] / "build-conda"


@pytest.fixture(scope="module")
def prefix(tmp_path_factory):
    """A new conda environment with the package."""
    folder = tmp_path_factory.mktemp("conda") / "environment"
    channels = ["--override-channels", "--channel", CHANNEL, "--channel", "conda-forge"]
    subprocess.run(
        ["micromamba", "create", "--yes", "--quiet", "--prefix", folder, *channels, "iot-ledger"],
        check=True,
    )
    return folder


@pytest.mark.parametrize("name", ["quickstart", "fabric-quickstart", "wifi-storm"])
def test_a_scenario_gives_the_summary_that_the_checkout_gives(name, prefix, tmp_path):
    without_checkout = {key: value for key, value in os.environ.items() if key != "PYTHONPATH"}
    # Another OpenSSL makes other signatures, which may be a byte longer or shorter.
    openssl = f"{prefix}/lib/libcrypto.so.3 {prefix}/lib/libssl.so.3"
    same_openssl = {**os.environ, "LD_PRELOAD": openssl}
    installed = ["micromamba", "run", "--prefix", prefix, "iot-ledger"]
    checkout = [sys.executable, "-m", "iotledger"]
    subprocess.run(
        [*installed, "run", name, "--out", "conda"], cwd=tmp_path, env=without_checkout, check=True
    )
    subprocess.run(
        [*checkout, "run", name, "--out", "checkout"], cwd=tmp_path, env=same_openssl, check=True
    )

    assert (tmp_path / "conda" / "report.html").is_file()
    summary = (tmp_path / "conda" / "summary.csv").read_text()
    assert summary == (tmp_path / "checkout" / "summary.csv").read_text()
