# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`pip install .`: compiles the program and puts all that it needs into its Python package."""

import re
import subprocess
import sys
from pathlib import Path

from setuptools import Distribution, setup
from setuptools.command.build_py import build_py

ROOT = Path(__file__).resolve().parent
PYTHON = "/usr/bin/python3"  # that the driver compiles for


class Build(build_py):
    """Has the driver build and install the package, including its Python files."""

    def run(self) -> None:
        """Called by setuptools."""
        version = subprocess.run(
            [PYTHON, "-c", "import sys; print(*sys.version_info[:2])"],
            capture_output=True,
            text=True,
            check=True,
        ).stdout.split()
        if version != [str(part) for part in sys.version_info[:2]]:
            raise SystemExit(
                f"iot-ledger is compiled for {PYTHON}, which is Python {'.'.join(version)}; "
                "use its pip, or that of a virtual environment made with it"
            )
        if self.editable_mode:
            subprocess.run([ROOT / "iot-ledger", "build"], check=True)
            super().run()
        else:
            folder = Path(self.build_lib).resolve()
            subprocess.run([ROOT / "iot-ledger", "install", "--into-python", folder], check=True)


class Compiled(Distribution):
    """A distribution for one platform and one version of Python."""

    def has_ext_modules(self) -> bool:
        """Tell setuptools that the package contains compiled code."""
        return True


citation = (ROOT / "CITATION.cff").read_text(encoding="utf-8")
setup(
    version=re.findall("^version: (.+)$", citation, re.MULTILINE)[0],
    packages=["iotledger"],
    package_dir={"": "analysis"},
    cmdclass={"build_py": Build},
    distclass=Compiled,
)
