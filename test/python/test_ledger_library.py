# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The library of ledgers is loaded, and built, for the first scenario that has one."""

import hashlib
import os
import shutil
import subprocess
import sys
from pathlib import Path

from iotledger._store import manifest

LIBRARIES = Path(__file__).resolve().parents[2] / "build" / "lib"
READ = """
import shutil, sys
import iotledger as il
from iotledger import ledger_library, manifest

def is_loaded():
    return "libns3-iot-ledger-fabric" in open("/proc/self/maps").read()

il.Scenario.parse("keyVerification: { devices: 3 }")
assert not is_loaded()
others = manifest.run_digest("keyVerification: {}", 1)
"""
LEDGER = """
il.Scenario.parse("fabric: {}\\nworkload: { rounds: [{ label: a, operation: CreateAsset, txNumber: 1, "
                  "rateControl: { type: fixed-rate, opts: { tps: 1 } } }] }")
"""


def read(folder, code, *arguments):
    """Runs code where the first library, of two that belong together, is found in a folder."""
    shutil.copy(LIBRARIES / "libns3-iot-ledger.so", folder)
    return subprocess.run([sys.executable, "-c", READ + code, *map(str, arguments)],
                          env={**os.environ, "LD_LIBRARY_PATH": f"{folder}:{os.environ.get('LD_LIBRARY_PATH', folder)}"},
                          capture_output=True, text=True, check=False)


def test_a_ledger_is_built_and_loaded_when_a_scenario_has_one(tmp_path):
    done = read(tmp_path, "ledger_library.build = lambda: shutil.copy(sys.argv[1], sys.argv[2])\n"
                + LEDGER + "assert is_loaded()\n"
                "manifest.program_digest.cache_clear()\n"
                "assert manifest.run_digest('keyVerification: {}', 1) == others  # still good\n"
                "assert manifest.program_digest(True) != manifest.program_digest(False)",
                LIBRARIES / "libns3-iot-ledger-fabric.so", tmp_path)
    assert (done.returncode, done.stderr) == (0, "")


def test_a_ledger_that_cannot_be_built_is_told(tmp_path):
    done = read(tmp_path, "ledger_library.DRIVER = ledger_library.DRIVER.with_name('nowhere')\n" + LEDGER)
    assert done.stderr.splitlines()[-1] == "ImportError: the ledger library could not be built"


def test_a_library_is_known_by_its_build_id_or_else_by_its_digest(tmp_path):
    found = []
    for style in ("0x" + "ab" * 20, "none"):
        subprocess.run(["g++", "-shared", f"-Wl,--build-id={style}", "-o", tmp_path / "a.so", "-lc"], check=True)
        found.append(manifest.build_id(tmp_path / "a.so"))
    assert found == ["ab" * 20, hashlib.sha256((tmp_path / "a.so").read_bytes()).hexdigest()]
