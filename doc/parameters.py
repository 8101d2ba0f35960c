# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes doc/parameters.rst, the tables of all keys and faults, and analysis/iotledger/_base/described.py, from what the
sections of scenarios say of themselves.

Run after `./iot-ledger build`: PYTHONPATH=analysis /usr/bin/python3 doc/parameters.py
"""

import textwrap
from pathlib import Path

import iotledger as il
from iotledger import _core

TABLE = Path(__file__).with_name("parameters.rst")
MODULE = Path(__file__).parents[1] / "analysis" / "iotledger" / "_base" / "described.py"
HEAD = '''# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the sections of scenarios say of their faults, tables and files. doc/parameters.py writes this file."""
'''


def cell(text: str) -> str:
    """Returns text as reStructuredText takes it literally."""
    return text.replace("\\", "\\\\").replace("*", "\\*").replace("|", "\\|")


def table() -> str:
    """Returns the table of all keys, one row each, as reStructuredText."""
    lines = ["Parameters", "==========", "",
             "Every key of a scenario, with its default, its type or range, and its meaning. ``il.schema()`` gives them too.", "",
             ".. list-table::", "   :header-rows: 1", "", "   * - key", "     - default"]
    lines += ["     - type, range", "     - meaning"]
    for row in il.schema():
        kind = " | ".join(row["choices"]) or " ".join(filter(None, (row["type"], row["range"])))
        if row["own"]:
            kind = " | ".join([*row["choices"], f"your own {row['own']}"])
        default = f"``{row['default']}``" if row["default"] else ""
        lines.append(f"   * - ``{row['key']}``")
        lines += [f"     - {value}".rstrip() for value in (default, cell(kind), cell(row["help"]))]
    return "\n".join(lines + faults()) + "\n"


def faults() -> list[str]:
    """Returns the lines of the table of all faults."""
    lines = ["", "Faults", "------", "",
             "Every ``type`` of an entry of ``faults``, with the fields that it has besides ``at``. A scenario has the faults",
             "of its sections. `faults.rst <faults.rst>`_ says what each program keeps and loses.", "",
             ".. list-table::", "   :header-rows: 1", "", "   * - type"]
    lines += [f"     - {head}" for head in ("needs", "node", "fields", "what happens")]
    for row in _core.faults():
        needs = "" if row["section"] in ("network", "results") else f"``{row['section']}``"
        lines.append(f"   * - ``{row['type']}``")
        lines += [f"     - {value}".rstrip() for value in (needs, row["node"], ", ".join(row["fields"]), cell(row["help"]))]
    return lines


def module() -> str:
    """Returns the module by which Python knows faults and columns, also where the simulator is not built."""
    names = {"FAULTS": ("types of faults", {row["type"] for row in _core.faults()}),
             "ATTACKS": ("those that are attacks", {row["type"] for row in _core.faults() if row["attack"]}),
             "TEXTS": ("columns with what people name or say",
                       {column for columns in _core.tables().values() for column in columns}),
             "PROFILE_KEYS": ("keys that name a profile", {row["key"] for row in il.schema() if row["file"] == "profile"}),
             "FILE_KEYS": ("keys that name another file", {row["key"] for row in il.schema() if row["file"] == "file"}),
             "CODE_KEYS": ("keys that may name a plug-in", {row["key"] for row in il.schema() if row["own"]})}
    text = HEAD
    for name, (meaning, values) in names.items():
        items = textwrap.fill(" ".join(f'"{value}",' for value in sorted(values)), 116, break_on_hyphens=False)
        text += f"\n{name} = (  # {meaning}\n{textwrap.indent(items, '    ')}\n)\n"
    return text


if __name__ == "__main__":
    TABLE.write_text(table(), encoding="utf-8")
    MODULE.write_text(module(), encoding="utf-8")
