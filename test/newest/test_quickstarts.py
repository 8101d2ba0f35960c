# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The quickstarts with conda-forge's libraries. `./iot-ledger test newest` runs this with that
Python.
"""

import os
import subprocess
import sys
from pathlib import Path

import pandas as pd
import pytest

import iotledger as il

ROOT = Path(__file__).resolve().parents[2]


def test_the_simulator_has_loaded_the_libraries_of_this_environment():
    il.Scenario.load("fabric-quickstart")
    loaded = {line.split()[-1] for line in Path("/proc/self/maps").read_text().splitlines()}

    for name in ("libnghttp2", "libcrypto", "libstdc++"):
        assert {Path(path).parent for path in loaded if f"/{name}.so" in path} == {
            Path(sys.prefix, "lib").resolve()
        }


@pytest.mark.parametrize("execution", ["modelled", "real"])
@pytest.mark.parametrize("name", ["quickstart", "fabric-quickstart"])
def test_a_quickstart_gives_the_summary_that_debians_libraries_give(name, execution, tmp_path):
    command = ["-m", "iotledger", "run", name, "--set", f"crypto.execution={execution}"]
    debian = {key: value for key, value in os.environ.items() if key != "LD_LIBRARY_PATH"}
    for out, python, environment in (
        ("newest", [sys.executable, "-W", "default"], None),
        ("debian", ["/usr/bin/python3"], debian),
    ):
        done = subprocess.run(
            [*python, *command, "--out", out],
            cwd=tmp_path,
            env=environment,
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, done.stderr
        assert "deprecated" not in done.stderr.lower() and "future version" not in done.stderr
        assert (tmp_path / out / "report.html").is_file()

    newest, debian = (
        il.Result(tmp_path / out).summary[["quantity", "count", "mean"]]
        for out in ("newest", "debian")
    )
    if execution == "modelled":
        pd.testing.assert_frame_equal(newest, debian, rtol=1e-9)
        return
    # With real cryptography, another OpenSSL leads to other signatures, which may be a byte longer
    # or shorter. That moves a short stage or a nearly idle CPU by more than a whole operation.
    pd.testing.assert_frame_equal(newest[["quantity", "count"]], debian[["quantity", "count"]])
    is_whole = newest["quantity"].str.endswith((".latency", ".throughput", ".success"))
    assert is_whole.any()
    pd.testing.assert_frame_equal(newest[is_whole], debian[is_whole], rtol=1e-3)
