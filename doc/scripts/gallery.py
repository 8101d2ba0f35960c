# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Draws doc/gallery/*.png by running the programs of examples/gallery, and shows what they print.

Run after `./iot-ledger build`: PYTHONPATH=analysis /usr/bin/python3 doc/scripts/gallery.py
The notebook needs python3-nbclient and python3-ipykernel, and tune_batches.py needs python3-optuna.
"""

import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import nbformat
from nbclient.client import execute
from PIL import Image

ROOT = Path(__file__).resolve().parents[2]


def run(program: Path, folder: str) -> str:
    """What a script or a notebook prints when it runs in a folder."""
    if program.suffix == ".py":
        return subprocess.check_output([sys.executable, program], cwd=folder, text=True)
    source = nbformat.read(program, as_version=4)  # type: ignore[no-untyped-call]
    notebook = execute(source, cwd=folder)
    shown = "".join(
        output.get("text", "") for cell in notebook.cells for output in cell.get("outputs", [])
    )
    return re.sub(r"(?m)^.*\r.*\n", "", shown)  # without the progress bar


def main() -> None:
    os.environ["PYTHONPATH"] = str(ROOT / "analysis")
    with tempfile.TemporaryDirectory() as folder:
        subprocess.check_output(
            [sys.executable, "-m", "iotledger", "run", "quickstart"], cwd=folder
        )
        for program in sorted((ROOT / "examples" / "gallery").glob("[a-z]*.*")):
            print(program.name, run(program, folder), sep="\n")
            picture = Image.open(Path(folder, program.stem + ".png"))
            picture.convert("RGB").quantize(128).save(
                ROOT / "doc" / "gallery" / f"{program.stem}.png", optimize=True
            )


if __name__ == "__main__":
    main()
