# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the places where Python repeats what C++ knows, instead of reading what C++ reports.

architecture.py counts these places. Run this script to list them. It recognizes a place by its
syntax, so each count is a minimum. The module that serves results of earlier releases is exempt.
"""

import ast
import functools
import json
import re
from pathlib import Path
from typing import Any, Callable, Iterator, NamedTuple

ROOT = Path(__file__).resolve().parents[2]
PACKAGE = ROOT / "analysis" / "iotledger"
EXEMPT = ("old_results.py", "described.py")  # the second is generated from C++

# Keys whose entries C++ assigns to nodes, by globs or in turn.
PLACEMENT_KEYS = {"links", "trunk", "hosts", "sites", "organizations", "gateways", "wifi"}
ROLES = set(
    "application attacker broker ca camera client device gateway orderer peer provider publisher "
    "queue reader store subscriber".split()
)
# Names of variables and functions that hold or return a scenario as nested dictionaries.
TREE_NAME = re.compile(r"(^|_)(scenario|tree|tree_of|groups_of|yaml_value|yaml_texts)$")
SEARCH_METHODS = set(
    "compile contains endswith extract find findall finditer fullmatch match partition "
    "removeprefix removesuffix rpartition search split startswith sub".split()
)
SHORTEST_PHRASE = 9  # characters; shorter ones occur in C++ by chance


class Place(NamedTuple):
    """A line of a source file."""

    file: str
    line: int


Finder = Callable[[ast.Module], Iterator[ast.AST]]


@functools.cache
def modules() -> dict[Path, ast.Module]:
    """Return the syntax tree of each module of the package."""
    paths = [path for path in sorted(PACKAGE.rglob("*.py")) if path.name not in EXEMPT]
    return {path: ast.parse(path.read_text("utf-8")) for path in paths}


@functools.cache
def cpp_sources() -> dict[Path, str]:
    """Return the text of each C++ file of the product."""
    return {
        path: path.read_text("utf-8")
        for folder in ("model", "helper", "compatibility", "bindings")
        for path in sorted((ROOT / folder).rglob("*"))
        if path.suffix in (".h", ".cc")
    }


@functools.cache
def cpp_strings() -> str:
    """Return the string literals of C++, one on each line. Help texts of keys are left out."""
    literals = []
    for path, text in cpp_sources().items():
        if not path.name.endswith("-keys.cc"):
            joined = re.sub(r'"\s*\n\s*"', "", text)
            literals += re.findall(r'"((?:[^"\\\n]|\\.)*)"', joined)
    return "\n".join(literals)


@functools.cache
def scenario_keys() -> frozenset[str]:
    """Return each step of each dotted scenario key."""

    def steps(schema: Any) -> Iterator[str]:
        if isinstance(schema, dict):
            yield from schema.get("properties", ())
            schema = list(schema.values())
        for child in schema if isinstance(schema, list) else ():
            yield from steps(child)

    text = (ROOT / "schema" / "scenario.schema.json").read_text("utf-8")
    return frozenset(steps(json.loads(text)))


def text_of(node: ast.AST) -> str:
    """Return a string literal's text, and an empty text for any other node."""
    return node.value if isinstance(node, ast.Constant) and isinstance(node.value, str) else ""


def as_lookup(node: ast.AST) -> tuple[ast.AST, str] | None:
    """Return the container and the key of `a["key"]`, `a.get("key")` or `"key" in a`."""
    match node:
        case ast.Subscript(value=container, slice=key):
            return container, text_of(key)
        case ast.Call(func=ast.Attribute(value=container, attr="get" | "pop"), args=[key, *_]):
            return container, text_of(key)
        case ast.Compare(left=key, ops=[ast.In() | ast.NotIn()], comparators=[container]):
            return container, text_of(key)
    return None


def is_from_tree(expression: ast.AST, variables: set[str]) -> bool:
    """Return whether an expression names a scenario tree, or a variable with a part of one."""
    for node in ast.walk(expression):
        name = getattr(node, "id", "") or getattr(node, "attr", "") or text_of(node)
        if TREE_NAME.search(name) or (isinstance(node, ast.Name) and name in variables):
            return True
    return False


def tree_variables(function: ast.AST) -> set[str]:
    """Return the variables of a function that are assigned a part of a scenario tree."""
    variables: set[str] = set()
    for node in ast.walk(function):
        match node:
            case ast.Assign(targets=[target], value=value) | ast.NamedExpr(target, value):
                pass
            case ast.For(target=target, iter=value) | ast.comprehension(target, value):
                pass
            case _:
                continue
        if is_from_tree(value, variables):
            variables |= {name.id for name in ast.walk(target) if isinstance(name, ast.Name)}
    return variables


def tree_lookups(module: ast.Module) -> Iterator[tuple[ast.AST, str]]:
    """Yield each lookup of a scenario key in a scenario tree, with that key."""
    for function in ast.walk(module):
        if isinstance(function, ast.FunctionDef):
            variables = tree_variables(function)
            for node in ast.walk(function):
                container, key = as_lookup(node) or (node, "")
                if key in scenario_keys() and is_from_tree(container, variables):
                    yield node, key


def find_tree_lookups(module: ast.Module) -> Iterator[ast.AST]:
    """Yield the expressions that index the raw scenario tree."""
    for node, _ in tree_lookups(module):
        yield node


def find_derivations(module: ast.Module) -> Iterator[ast.AST]:
    """Yield the code that places nodes, searches for a profile, edits YAML or scans a scenario."""
    for node, key in tree_lookups(module):
        if key in PLACEMENT_KEYS:
            yield node
    for node in ast.walk(module):
        match node:
            case ast.Name(id="OWN_PROFILES", ctx=ast.Load()):
                yield node
            case ast.Attribute(value=ast.Name(id="yaml"), attr="serialize"):
                yield node
            case ast.Constant(value=str(text)) if re.match(r"\^\(?(mqtt|fabric|wifi)\b", text):
                yield node
            case ast.Constant(value="x25519-derive" | "ecdsa-p256-verify" | "socket-read"):
                yield node


def searched_texts(module: ast.Module) -> Iterator[ast.AST]:
    """Yield the expressions that are searched for in a text, or compared with one."""
    for node in ast.walk(module):
        match node:
            case ast.Compare(left=left, comparators=comparators):
                yield from (left, *comparators)
            case ast.Call(func=ast.Attribute(attr=name), args=[first, *_]):
                if name in SEARCH_METHODS | {"isin", "eq"}:
                    yield first


def find_text_matches(module: ast.Module) -> Iterator[ast.AST]:
    """Yield the searches for a phrase that is part of a string in C++."""
    constants = {
        target.id: statement.value
        for statement in module.body
        if isinstance(statement, ast.Assign)
        for target in statement.targets
        if isinstance(target, ast.Name)
    }
    for searched in searched_texts(module):
        expression = constants.get(getattr(searched, "id", ""), searched)
        for node in ast.walk(expression):
            for phrase in re.findall(r"[A-Za-z][a-z,:]*(?: [A-Za-z]+[,:]?)+", text_of(node)):
                if len(phrase) >= SHORTEST_PHRASE and phrase in cpp_strings():
                    yield searched


def find_role_lists(module: ast.Module) -> Iterator[ast.AST]:
    """Yield the collections that consist mostly of roles."""
    for node in ast.walk(module):
        items = getattr(node, "elts", None) or getattr(node, "keys", None) or ()
        roles = [item for item in items if text_of(item) in ROLES]
        if len(roles) >= 2 and 2 * len(roles) > len(items):
            yield node


def in_python(finder: Finder) -> list[Place]:
    """Return the lines of the package at which a finder yields something."""
    return sorted(
        {
            Place(path.relative_to(ROOT).as_posix(), getattr(node, "lineno"))
            for path, module in modules().items()
            for node in finder(module)
        }
    )


def signs() -> dict[str, list[Place]]:
    """Return the places of each sign."""
    return {
        "places where Python derives what C++ knows": in_python(find_derivations),
        "places where Python matches the text of C++": in_python(find_text_matches),
        "Python lines that index the raw scenario tree": in_python(find_tree_lookups),
        "lists of roles in Python": in_python(find_role_lists),
    }


if __name__ == "__main__":
    for sign, places in signs().items():
        print(f"{sign}: {len(places)}")
        for file, line in places:
            source = (ROOT / file).read_text("utf-8").splitlines()[line - 1]
            print(f"  {file}:{line}: {source.strip()}")
