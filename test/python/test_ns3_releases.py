# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What differs between the releases of ns-3, apart from what `test contrib --ns3 DIR --syntax-only` checks."""

import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]


@pytest.mark.parametrize("arguments, error", [
    (["--syntax-only"], "--syntax-only needs --ns3 DIR"),
    (["--syntax-only", "--ns3", "doc"], "--ns3 takes the folder of an ns-3 source tree, got 'doc'"),
    (["--ns3", "doc", "--syntax-only"], "--ns3 takes the folder of an ns-3 source tree, got 'doc'")])
def test_the_check_of_the_syntax_needs_a_tree(arguments, error):
    done = subprocess.run([ROOT / "iot-ledger", "test", "contrib", *arguments], cwd=ROOT, capture_output=True, text=True)

    assert (done.returncode, done.stderr) == (2, f"iot-ledger: {error}\n")


@pytest.mark.parametrize("name", ["libiot-ledger-base.so", "libns3-iot-ledger.so", "libns3.37-iot-ledger-debug.so",
                                  "libns3-dev-iot-ledger-default.so", "libns3.48-iot-ledger.so"])
def test_the_digest_of_the_program_finds_its_library_wherever_it_was_built(name):
    from iotledger._store import manifest

    loaded = ["libns3.37-core-debug.so", "libns3-iot-ledger-fabric.so", "libns3-iot-ledger-wifi.so", name]

    assert manifest.MAIN_LIBRARY.search("".join(f"r-xp /lib/{file}\n" for file in loaded))[0] == f"/lib/{name}"
