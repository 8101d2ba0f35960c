# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Measures how much `run` prints for the shipped scenarios, in this and in another source tree.

    /usr/bin/python3 tools/output_length.py results/length --baseline ../other-tree

Both trees must be built, from the same C++ sources. Each scenario is then simulated only once, and
both print its answer from the stored runs. Warnings count, and progress messages do not.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
PROGRESS = ("relieving ", "measuring ")  # which a repeated command prints too


def run(tree: Path, scenario: Path, folder: Path) -> str:
    """Return what a tree's command prints for a scenario whose runs are in a folder."""
    command = [sys.executable, "-P", "-m", "iotledger", "run", str(scenario)]
    environment = {**os.environ, "PYTHONPATH": str(tree.resolve() / "analysis"), "PYTHONUTF8": "1"}
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True)
    if "report.html" not in done.stdout:
        raise SystemExit(f"{scenario.stem}: {done.stderr}")
    said = done.stderr.splitlines(keepends=True)
    return "".join(line for line in said if not line.startswith(PROGRESS)) + done.stdout


def compare(before: str, after: str) -> str:
    """Return the lines and the characters of two texts."""
    sizes = {
        "lines": (len(before.splitlines()), len(after.splitlines())),
        "characters": (len(before), len(after)),
    }
    return "; ".join(
        f"{old:,} to {new:,} {noun} ({100 * (new / old - 1):+.1f} %)"
        for noun, (old, new) in sizes.items()
    )


def main() -> None:
    """Prints the lines and characters of each scenario, and their totals."""
    parser = argparse.ArgumentParser(description="Measure the output of the shipped scenarios.")
    parser.add_argument("out", type=Path, help="folder for the results and the printed texts")
    parser.add_argument("names", nargs="*", help="shipped scenarios (default: all, for hours)")
    parser.add_argument("--baseline", type=Path, required=True, help="the other source tree")
    options = parser.parse_intermixed_args()
    names = options.names or sorted(path.stem for path in (ROOT / "scenarios").glob("*.yaml"))
    options.out.mkdir(parents=True, exist_ok=True)
    before, after = [], []
    for name in names:
        scenario = ROOT / "scenarios" / f"{name}.yaml"
        stored = options.out / f"{name}.before.txt"
        if not stored.exists():
            run(options.baseline, scenario, options.out)  # this one also prints its progress
            stored.write_text(run(options.baseline, scenario, options.out), encoding="utf-8")
        before.append(stored.read_text(encoding="utf-8"))
        after.append(run(ROOT, scenario, options.out))
        (options.out / f"{name}.after.txt").write_text(after[-1], encoding="utf-8")
        print(f"{name}: {compare(before[-1], after[-1])}", flush=True)
    print(f"all {len(names)}: {compare(''.join(before), ''.join(after))}")


if __name__ == "__main__":
    main()
