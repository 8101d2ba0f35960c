# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes analysis/iotledger/_core.pyi, the types of the compiled part, by mypy's stubgen. A test
checks that file.

    PYTHONPATH=analysis /usr/bin/python3 tools/stubs.py
"""

import re
import subprocess
import sys
import tempfile
from pathlib import Path

from iotledger import _core

STUBS = Path(__file__).resolve().parents[1] / "analysis" / "iotledger" / "_core.pyi"
HEAD = """# The types of the compiled part. tools/stubs.py writes this file.
from typing import Any, Callable, ClassVar, Dict, List, Optional, Set, Tuple, Union

class ScenarioError(ValueError):  # _base/scenario_error.py implements it
    partial: Optional[PartialScenario]
    diagnostics: List[Diagnostic]
    code: Code
    file: str
    line: int
    key: str
    expected: str
    value: Optional[str]
    reason: str
    hint: str
    def __init__(self, *errors: Union[Diagnostic, str]) -> None: ...
"""
# What stubgen takes from pybind11's signatures, and a type checker cannot use.
VAGUE = {
    "def take(self) -> list": "def take(self) -> List[Tuple[int, int, bytes]]",
    "-> dict": "-> Dict[str, Any]",
    "[dict]": "[Dict[str, Any]]",
    ": dict": ": Dict[str, Any]",
    "-> list": "-> List[Dict[str, Any]]",
    ": function": ": Callable[..., Any]",
    "*args, **kwargs": "*args: Any, **kwargs: Any",
    "Scenario = ...": "Optional[Scenario] = ...",
    ": tuple)": ": Tuple[Any, ...])",
    "-> tuple": "-> Tuple[Any, ...]",
}


def make() -> str:
    """Returns the text of the file."""
    with tempfile.TemporaryDirectory() as folder:
        program = (
            "from iotledger import _core; _core.load_component('python'); "
            "from mypy.stubgen import main; main()"
        )
        options = ["--quiet", "--include-private", "--module", _core.__name__, "--output", folder]
        subprocess.run([sys.executable, "-c", program, *options], check=True)
        text = Path(folder, "iotledger", "_core.pyi").read_text(encoding="utf-8").partition("\n")[2]
    text = re.sub(r"(?m)^class ScenarioError\b.*\n(    .*\n)*\n?", "", text)  # it is in Python
    for name, member in [*vars(_core.Scenario).items(), *vars(_core.Diagnostic).items()]:
        if isinstance(member, staticmethod):  # stubgen takes it for a method without types
            signature = str(member.__func__.__doc__).strip().replace(f"{_core.__name__}.", "")
            signature = re.sub(r" = '.*?'", " = ...", signature)
            text = re.sub(
                rf"def {name}\(self, \*args.*", f"@staticmethod\n    def {signature}: ...", text
            )
    for vague, exact in VAGUE.items():
        text = text.replace(vague, exact)
    return HEAD + re.sub(r"(arg\d+: [^:]*)\) ->", r"\1, /) ->", text)


if __name__ == "__main__":
    STUBS.write_text(make(), encoding="utf-8")
