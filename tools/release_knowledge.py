# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Prints where the product knows of its own earlier releases, and then exits with code 1.

    /usr/bin/python3 tools/release_knowledge.py

Run it in the repository's root. Only the migrations may name a release, and only the loaders may
import them. To speak of a release of other software, name it in that sentence or the last.
"""

import ast
import importlib.util
import re
import sys
from pathlib import Path
from typing import Iterator

PACKAGE = Path("analysis/iotledger")
CHECKED = (PACKAGE, Path("model"), Path("helper"), Path("bindings"))
MIGRATIONS = (
    PACKAGE / "_store/migrations",
    Path("helper/scenario-migration.cc"),
    Path("helper/scenario-migration.h"),
)
SUFFIXES = (".py", ".pyi", ".h", ".cc")
LOADERS = {
    PACKAGE / "_store" / f"{name}.py"
    for name in ("advice_file", "cpp_results", "manifest", "profile_facts", "table_files")
    + ("folders", "former_defaults", "relocation")  # these read scenarios
}
MODULE = "iotledger._store.migrations"

OTHER_SOFTWARE = re.compile(
    r"(?i)bitswap|caliper|couchdb|\bfabric\b|grpc|ipfs|kubo|mosquitto(?!\.conf)|nghttp2|node\.js"
    r"|\bns-3|openssl|pandas|smartbft"
)
# Within so many characters before a version number, a name says whose version it is.
NAME_DISTANCE = 40
PHRASE = re.compile(
    r"(?i)\b(?:earlier|older|old|former|previous|past) +(?:releases?|versions?)\b"
    r"|\bcommit +[0-9a-f]{7,40}\b"
)
DEPRECATION = re.compile(r"\[\[\s*deprecated|DeprecationWarning|[@\\]deprecated\b")
# A line break in a comment or between the parts of a string.
LINE_BREAK = re.compile(r"\"?\n[ \t]*(?:///?|#|\*|f?\")?")
SENTENCE_END = re.compile(r"\.\s|\.\"|\n\s*\n")

Finding = tuple[int, str]  # the line, and what is wrong


def compile_release_names() -> re.Pattern[str]:
    """Return a pattern for the versions in the changelog and the commits in test/released."""
    changelog = Path("CHANGELOG.md").read_text(encoding="utf-8")
    versions = {"1.0.0", *re.findall(r"(?m)^## (\d+\.\d+\.\d+)", changelog)}
    commits = [path.parent.name[:7] for path in Path("test/released").glob("*/stored.tar.xz")]
    names = [rf"{re.escape(version)}(?!\.?\d)" for version in sorted(versions)]
    names += [rf"{commit}[0-9a-f]*\b" for commit in commits]
    return re.compile(rf"(?<![\w.])v?(?:{'|'.join(names)})")


def find_in_text(text: str, release_names: re.Pattern[str]) -> Iterator[Finding]:
    """Yield the release names, the phrases about releases and the deprecations in a source."""

    def line_of(found: re.Match[str]) -> int:
        return text.count("\n", 0, found.start()) + 1

    for found in DEPRECATION.finditer(text):
        yield line_of(found), f"'{found[0]}' keeps a name only for old programs"
    for found in release_names.finditer(text):
        before = text[max(found.start() - NAME_DISTANCE, 0) : found.start()]
        # A package.json that the product writes has a version of its own.
        if not OTHER_SOFTWARE.search(before) and not before.endswith('"version": "'):
            yield line_of(found), f"'{found[0]}' names a release"
    # This has the length of the text, so that a position means the same in both.
    joined = LINE_BREAK.sub(lambda line_break: " " * len(line_break[0]), text)
    for found in PHRASE.finditer(joined):
        if not OTHER_SOFTWARE.search(_sentence_around(text, found.start())):
            yield line_of(found), f"'{' '.join(found[0].split())}' speaks of a release"


def _sentence_around(text: str, position: int) -> str:
    """Return the sentence at a position and the one before it, as far as three lines have them."""
    before = "\n".join(text[:position].split("\n")[-2:])
    after = "\n".join(text[position:].split("\n", 2)[:2])
    return " ".join(SENTENCE_END.split(before)[-2:]) + SENTENCE_END.split(after)[0]


def find_imports(path: Path, text: str) -> Iterator[Finding]:
    """Yield the imports of the migrations in a module of the package."""
    if "migrations" not in text:
        return
    package = ".".join(path.parent.relative_to(PACKAGE.parent).parts)
    for node in ast.walk(ast.parse(text)):
        if isinstance(node, ast.Import):
            names = [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            source = importlib.util.resolve_name("." * node.level + (node.module or ""), package)
            names = [f"{source}.{alias.name}" for alias in node.names]
        else:
            continue
        if any(f"{name}.".startswith(f"{MODULE}.") for name in names):
            yield node.lineno, "only the loaders in _store import the migrations"


def list_findings() -> list[str]:
    """Return a line for each finding, with its file and line number."""
    release_names = compile_release_names()
    lines = []
    for path in sorted(path for folder in CHECKED for path in folder.rglob("*")):
        if path.suffix not in SUFFIXES or any(map(path.is_relative_to, MIGRATIONS)):
            continue
        text = path.read_text(encoding="utf-8")
        findings = list(find_in_text(text, release_names))
        if path.suffix == ".py" and path.is_relative_to(PACKAGE) and path not in LOADERS:
            findings += find_imports(path, text)
        lines += [f"{path}:{line}: {reason}" for line, reason in sorted(findings)]
    return lines


if __name__ == "__main__":
    if found_lines := list_findings():
        sys.exit("\n".join(found_lines))
