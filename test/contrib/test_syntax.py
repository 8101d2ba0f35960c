# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The compiler accepts all sources with the headers and flags of an ns-3 tree (the current folder),
which has been configured but not built. A warning fails too, because ns-3 removes what it has
deprecated.
"""

import json
import os
import re
import shlex
import subprocess
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BUILD = Path.cwd() / "cmake-cache"
FOLDERS = ("bench", "bindings", "examples", "helper", "model", "test", "utils")
LEFT_OUT = (
    ROOT / "bench" / "simgrid-round.cc",  # needs SimGrid
    *ROOT.glob("test/fuzz/*.cc"),  # need the headers of clang's libFuzzer
)


@dataclass(frozen=True)
class Unit:
    """A file that the compiler is called for."""

    file: Path
    command: tuple[str, ...]  # without the file
    directory: str

    def list_sources(self):
        """Return the file, and the sources that it joins."""
        joined = re.findall(r'#include "(/.*\.cc)"', self.file.read_text(encoding="utf-8"))
        return {Path(name).resolve() for name in (self.file, *joined)}

    def check(self):
        """Return the compiler's messages."""
        command = [*self.command, "-fsyntax-only", "-fdiagnostics-color=never", self.file]
        done = subprocess.run(command, cwd=self.directory, capture_output=True, text=True)
        return f"{self.file}:\n{done.stderr}" if done.returncode or done.stderr else ""


def read_units():
    """Return the units of the module, as the tree would compile them."""
    units = []
    for entry in json.loads((BUILD / "compile_commands.json").read_text(encoding="utf-8")):
        if " -o contrib/iot-ledger/" in entry["command"]:
            # A tree compiles the bindings without warnings.
            words = [word for word in shlex.split(entry["command"]) if word != "-w"]
            words.remove(entry["file"])
            units.append(Unit(Path(entry["file"]), tuple(words), entry["directory"]))
    return units


def add_other_sources(units):
    """Add what a tree does not build, such as the benchmarks, with the flags of the tests."""
    suite = ROOT / "test" / "iot-ledger-test-suite.cc"
    (of_tests,) = [unit for unit in units if suite in unit.list_sources()]
    sources = {path for folder in FOLDERS for path in (ROOT / folder).rglob("*.cc")}
    others = sources.difference(LEFT_OUT, *(unit.list_sources() for unit in units))
    return [*units, *(replace(of_tests, file=path) for path in sorted(others))]


def test_every_source_compiles_without_a_warning():
    units = add_other_sources(read_units())

    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        messages = "".join(pool.map(Unit.check, units))

    assert not messages, messages
