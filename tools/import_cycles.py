# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Prints a cycle among the imports of a Python package, and then exits with code 1.

    /usr/bin/python3 tools/import_cycles.py analysis/iotledger

Imports inside functions and under `if TYPE_CHECKING` count too; pylint's check omits the latter.
"""

import ast
import graphlib
import importlib.util
import sys
from pathlib import Path
from typing import Collection, Iterator


def find_modules(package: Path) -> dict[str, Path]:
    """Return the file of each module by its full name. A stub stands for a compiled module."""
    modules = {}
    for path in sorted([*package.rglob("*.pyi"), *package.rglob("*.py")]):
        name = ".".join(path.relative_to(package.parent).with_suffix("").parts)
        modules[name.removesuffix(".__init__")] = path
    return modules


def imported_by(module: str, path: Path, modules: Collection[str]) -> Iterator[str]:
    """Yield the name of each module that a module imports."""
    package = module if path.stem == "__init__" else module.rpartition(".")[0]
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            source = importlib.util.resolve_name("." * node.level + (node.module or ""), package)
            for alias in node.names:
                submodule = f"{source}.{alias.name}"
                yield submodule if submodule in modules else source


def find_cycle(package: Path) -> list[str]:
    """Return modules of which each imports the next and the last is the first, or an empty list."""
    modules = find_modules(package)
    imports = {name: sorted(imported_by(name, path, modules)) for name, path in modules.items()}
    try:
        graphlib.TopologicalSorter(imports).prepare()
    except graphlib.CycleError as error:
        return list(reversed(error.args[1]))
    return []


if __name__ == "__main__":
    cycle = find_cycle(Path(sys.argv[1]))
    if cycle:
        sys.exit("import cycle: " + " -> ".join(cycle))
