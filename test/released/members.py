# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Checks that every use of a public C++ class that compiled with a release compiles today. It needs
no build.

    /usr/bin/python3 test/released/members.py    # prints what broke; exit code 1 if anything did

RELEASE/members.txt.xz has one use on each line: its name, a tab, and C++. list_members.py writes
that file.
"""

from __future__ import annotations

import lzma
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Mapping, Sequence

RELEASED = Path(__file__).resolve().parent
ROOT = RELEASED.parents[1]
FILE = "members.txt.xz"
# An argument that has become narrower still compiles, but changes the caller's values.
COMPILE = (
    "g++",
    "-std=c++17",
    "-fsyntax-only",
    "-Werror=conversion",
    "-Werror=narrowing",
    "-Wno-invalid-offsetof",
    "-Wno-deprecated-declarations",
    "-fno-diagnostics-show-caret",
)
INCLUDE = re.compile(r"^#include .*\n", re.MULTILINE)
# These show the nine kinds of plug-ins, which must need no private header.
PROGRAMS = tuple(
    ROOT / "examples" / f"own-{name}.cc" for name in ("parts", "load", "consensus", "cut-rule")
)
PRELUDE = """\
#include "ns3/iot-ledger-module.h"
#include "ns3/ipv4-interface.h"
#include "ns3/ipv6-interface.h"
#include <cstddef>
using namespace ns3;
using namespace ns3::iotledger;
template <class T> T&& Given();
template <class T> using TypeOf = T;
template <class T> void Expect(TypeOf<T>);
"""


def public_headers(root: Path) -> list[Path]:
    """The headers that a checkout installs."""
    lists = (root / "cmake" / "sources.cmake").read_text(encoding="utf-8")
    listed = re.search(r"set\(iot_ledger_headers\n(.*?)\)", lists, re.DOTALL)
    return [root / name for name in listed[1].split()] if listed else []


def install_headers(root: Path, folder: Path) -> None:
    """Lays the public headers of a checkout out as they are installed, without the private ones."""
    headers = public_headers(root)
    (folder / "ns3").mkdir()
    for header in headers:
        (folder / "ns3" / header.name).write_bytes(header.read_bytes())
    (folder / "ns3" / "iot-ledger-module.h").write_text(
        "".join(f'#include "ns3/{header.name}"\n' for header in headers)
    )


def read(path: Path) -> dict[str, str]:
    """The uses in a file. @return the name of each, by its C++"""
    rows = (line.split("\t") for line in lzma.decompress(path.read_bytes()).decode().splitlines())
    return {code: name for name, code in rows}


def read_all() -> dict[str, str]:
    """The uses of all releases, each once."""
    return {
        code: f"{name} of {path.parent.name}"
        for path in sorted(RELEASED.glob(f"*/{FILE}"))
        for code, name in read(path).items()
    }


def _enclose(program: Path) -> str:
    text = program.read_text(encoding="utf-8")
    name = re.sub(r"\W", "_", program.stem)
    return f'{"".join(INCLUDE.findall(text))}namespace {name} {{\n#line 1 "{program}"\n{text}}}\n'


def find_broken(
    uses: Mapping[str, str], root: Path = ROOT, programs: Sequence[Path] = ()
) -> dict[str, str]:
    """Compiles uses with the public headers of a checkout.
    @return the compiler's first error, by the C++ of a use

    An error that the compiler ties to no use has the key "".

    @param programs are compiled in the same pass, each in a namespace: most of the time goes into
        reading the headers
    """
    codes = list(uses)
    with tempfile.TemporaryDirectory() as folder:
        install_headers(root, Path(folder))
        lines = "".join(
            f"namespace use{number} {{ {code} }}\n" for number, code in enumerate(codes)
        )
        source = f'{PRELUDE}{"".join(map(_enclose, programs))}#line 1 "USES"\n{lines}'
        done = subprocess.run(
            [*COMPILE, "-isystem", folder, "-x", "c++", "-"],
            input=source,
            capture_output=True,
            text=True,
            env={**os.environ, "LC_ALL": "C"},
        )
    broken: dict[str, str] = {}
    cause = origin = ""  # the use that has led the compiler into a template, or else the line
    for line in done.stderr.splitlines():
        place = re.match(r"USES:(\d+):", line)
        code = codes[int(place[1]) - 1] if place else ""
        if error := line.partition("error: ")[2]:
            broken.setdefault(
                code or cause,
                error if code or cause else f"{origin}{line}".replace(f"{folder}/", ""),
            )
        elif line.endswith("required from here"):
            cause, origin = code, f"{line}\n"
    if done.returncode and not broken:
        broken[""] = done.stderr
    return broken


def find_breaks() -> list[str]:
    """What no longer compiles, a line each, except what the upgrade steps explain."""
    uses = read_all()
    lines = (RELEASED / "changed-members.txt").read_text(encoding="utf-8").splitlines()
    explained = {line for line in lines if not line.startswith("#")}
    kept = {code: name for code, name in uses.items() if name not in explained}
    broken = find_broken(kept, programs=PROGRAMS)
    return [
        f"{kept.get(code, 'a header or example')}: {error}\n    {code}"
        for code, error in broken.items()
    ]


if __name__ == "__main__":
    breaks = find_breaks()
    print("\n".join(breaks) or "every use of the releases compiles")
    sys.exit(bool(breaks))
