# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""clang accepts all sources with libc++, which macOS has. Nothing is linked, because Debian's ns-3
needs libstdc++. The units are the small ones, which machines with few cores never compile.
"""

import json
import os
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
OPTIONS = [
    "-DCMAKE_CXX_COMPILER=clang++-22",
    "-DCMAKE_CXX_FLAGS=-stdlib=libc++",
    "-DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON",
    "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON",
    "-DIOT_LEDGER_SMALL_UNITS=ON",
]


def find_errors(unit):
    command = f"{unit['command']} -fsyntax-only"
    done = subprocess.run(
        command, shell=True, cwd=unit["directory"], capture_output=True, text=True
    )
    return f"{unit['file']}:\n{done.stderr}" if done.returncode else ""


def test_every_source_compiles_with_libcxx(tmp_path):
    subprocess.run(["cmake", "-G", "Ninja", "-S", ROOT, "-B", tmp_path, *OPTIONS], check=True)
    subprocess.run(["ninja", "-C", tmp_path, "iot-ledger-protos"], check=True)
    units = json.loads((tmp_path / "compile_commands.json").read_text())
    # An ns-3 tree does not build the benchmarks, and one of them needs SimGrid.
    units = [unit for unit in units if Path(unit["file"]).parent != ROOT / "bench"]

    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        errors = "".join(pool.map(find_errors, units))

    assert any("unity_core_2" in unit["file"] for unit in units)
    assert not errors, errors
