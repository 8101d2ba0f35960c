# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A header is public if, and only if, a user page or an example needs it.

A page needs the headers that it names, and those that declare the C++ names in its literals and
its C++ code. An example needs those that declare the names in its code. Both also need whatever
these headers include. A TypeId or a log component is only a string, and needs no header.
"""

import functools
import re
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
CONTRIBUTORS_PAGES = {"architecture.rst", "updates.rst"}

# Words that mean something else on a page than the C++ name of the same spelling.
HOMONYMS = {
    "Block": "a message of Fabric's protocol",
    "ClientId": "an attribute",
    "ReceiveBuffer": "an attribute",
    "Simulation": "a Python class",
    "Write": "a method",
}

# A page cites these for what their comments explain, and not for a program to include.
CITED_HEADERS = {"tls-costs.h"}

COMMENT_OR_STRING = re.compile(
    r"""/\*.*?\*/|//[^\n]*|R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])'""", re.S
)
# At namespace scope, a declaration begins in the first column.
DECLARATION = re.compile(
    r"^(?:class|struct|enum class|enum) (\w+)[^;{]*\{"  # a type, but no forward declaration
    r"|^using (\w+) ="
    r"|^(?:[a-zA-Z\[][^\n(=;]*[ &*])?([A-Z]\w+)\("  # a function
    r"|^(?:inline|extern|constexpr) [^=({\n]* ([A-Z][A-Z0-9_]+) ?[={;]",  # a constant
    re.M,
)
# A name that is not a member of an object or of another class.
UNQUALIFIED_NAME = re.compile(r"(?<![\w.])(?<!->)(?<![A-Za-z0-9]::)(?:[a-z]\w*::)*([A-Z]\w+)")


def read(path: Path) -> str:
    """Return the text of a file."""
    return path.read_text(encoding="utf-8")


@functools.cache
def list_headers(variable: str) -> dict[str, Path]:
    """Return the headers in a list of cmake/sources.cmake, by their names."""
    listed = read(ROOT / "cmake" / "sources.cmake").partition(f"set({variable}\n")[2]
    return {Path(path).name: ROOT / path for path in listed.partition(")")[0].split()}


PUBLIC = list_headers("iot_ledger_headers")
PRIVATE = list_headers("iot_ledger_private_headers")
HEADERS = PUBLIC | PRIVATE
PAGES = [
    ROOT / "README.md",
    *sorted(page for page in ROOT.glob("doc/**/*.rst") if page.name not in CONTRIBUTORS_PAGES),
]
EXAMPLES = sorted(ROOT.glob("examples/*.cc"))


def find_declared(code: str) -> set[str]:
    """Return the names that C++ code declares at namespace scope."""
    return {"".join(groups) for groups in DECLARATION.findall(COMMENT_OR_STRING.sub("", code))}


@functools.cache
def index_declarations() -> dict[str, set[str]]:
    """Return the headers that declare each name."""
    headers = defaultdict(set)
    for header, path in HEADERS.items():
        for name in find_declared(read(path)):
            headers[name].add(header)
    return dict(headers)


def find_includes(code: str) -> set[str]:
    """Return the project's headers that C++ code includes itself."""
    return set(re.findall(r'^#include ["<](?:ns3/)?([\w-]+\.h)[">]', code, re.M)) & set(HEADERS)


def find_headers_of_names(code: str) -> set[str]:
    """Return the headers that declare the names which C++ code uses and does not declare."""
    names = set(UNQUALIFIED_NAME.findall(COMMENT_OR_STRING.sub("", code))) - find_declared(code)
    declarations = index_declarations()
    return {header for name in names - set(HOMONYMS) for header in declarations.get(name, ())}


def extract_code(page: Path) -> list[str]:
    """Return the literals and the C++ blocks of a page."""
    text = read(page)
    if page.suffix == ".md":
        blocks = re.findall(r"```cpp\n(.*?)```", text, re.S)
        return blocks + re.findall(r"`([^`]+)`", re.sub(r"```.*?```", "", text, flags=re.S))
    blocks = re.findall(r"code-block:: cpp\n((?:\n| +.*\n)+)", text)
    if page.name == "attributes.rst":  # its other literals are strings: attributes and defaults
        return re.findall(r"``(\w+::\w+Callback)``", text)
    text = re.sub(r"^subject +log components\n=.*?^=", "", text, flags=re.S | re.M)
    literals = re.findall(r"``(.+?)``", text, re.S)
    return blocks + [literal for literal in literals if not literal.startswith("ns3::iotledger::")]


def find_needs_of_page(page: Path) -> set[str]:
    """Return the headers that a page needs directly."""
    headers = set(re.findall(r"[\w-]+\.h\b", read(page))) & set(HEADERS) - CITED_HEADERS
    return headers.union(*map(find_headers_of_names, extract_code(page)))


def find_needs_of_example(example: Path) -> set[str]:
    """Return the headers that an example needs directly."""
    return find_includes(read(example)) | find_headers_of_names(read(example))


def add_included(headers: Iterable[str]) -> set[str]:
    """Return the headers together with all that they include, directly or not."""
    reached = set(headers)
    pending = list(reached)
    while pending:
        new = find_includes(read(HEADERS[pending.pop()])) - reached
        reached |= new
        pending += new
    return reached


def find_direct_needs() -> set[str]:
    """Return the headers that any page or example needs directly."""
    return set().union(*map(find_needs_of_page, PAGES), *map(find_needs_of_example, EXAMPLES))


def test_the_public_headers_are_those_that_pages_and_examples_need() -> None:
    needed = add_included(find_direct_needs())

    assert sorted(set(PUBLIC) - needed) == [], "make these private in cmake/sources.cmake"
    assert sorted(needed - set(PUBLIC)) == [], "make these public, or do without them"


def test_public_headers_include_only_public_ones() -> None:
    private = {name: find_includes(read(path)) - set(PUBLIC) for name, path in PUBLIC.items()}

    assert {name: included for name, included in private.items() if included} == {}


def test_the_manual_names_no_private_class_or_header() -> None:
    private = {page.name: find_needs_of_page(page) - set(PUBLIC) for page in PAGES}

    assert {page: headers for page, headers in private.items() if headers} == {}


@pytest.mark.parametrize(
    "text, expected",
    [
        ("Your own C++ ``SimulationPart`` adds nodes.", {"simulation-part.h"}),
        ("Connect a ``CouchDb::QueriedCallback``.", {"couch-db.h"}),
        ("See ``helper/run/simulation-part.h``.", {"simulation-part.h"}),
        (".. code-block:: cpp\n\n   OWN_DEVICES.Register(name, make);\n", {"own-parts.h"}),
        ("Set ``ns3::iotledger::CouchDb::Port``.", set()),
        ('.. code-block:: cpp\n\n   Set("ns3::iotledger::CouchDb::Port"); // a CouchDb\n', set()),
    ],
)
def test_a_page_needs_the_headers_of_its_names_but_not_of_its_strings(
    text: str, expected: set[str], tmp_path: Path
) -> None:
    page = tmp_path / "page.rst"
    page.write_text(text, encoding="utf-8")

    assert find_needs_of_page(page) == expected
