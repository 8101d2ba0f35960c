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
# These read what other programs have written, although C++ reads or imitates the same text.
OTHERS_TEXT = (
    "_measured/",  # the logs of real peers
    "_bench/bench_peers.py",  # /proc/cpuinfo
    "_calibrate/broker_calibration.py",  # likewise
)

# Keys whose entries C++ assigns to nodes, by globs or in turn.
PLACEMENT_KEYS = {"links", "trunk", "hosts", "sites", "organizations", "gateways", "wifi"}
ROLES = set(
    "application attacker broker ca camera client device gateway orderer peer provider publisher "
    "queue reader store subscriber".split()
)
# Names of variables and functions that hold or return a scenario as nested dictionaries.
TREE_NAME = re.compile(r"(^|_)(scenario|tree|tree_of|groups_of|safe_load|yaml_(value|texts))$")
SEARCH_METHODS = set(
    "compile contains endswith extract find findall finditer fullmatch match partition "
    "removeprefix removesuffix rpartition search split startswith sub".split()
)
CONTAINERS = ("dict", "entries_of", "enumerate", "list", "next", "reversed", "sorted", "zip")
UNITS = ("ms", "us", "KB", "kbps", "mW", "mah")  # none is a base unit
# Names that Python gives, or takes from Caliper's table or a recording. C++ has the same words.
NOT_FROM_CPP = (
    "battery life",
    "failure rate",
    "fault schedule",
    "Max Latency",
    "mean latency",
    "Min Latency",
    "number of",
    "per second",
    "the value",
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
    # A dotted key is a question to C++: Scenario.get.
    return frozenset(step for step in steps(json.loads(text)) if "." not in step)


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
    match expression:
        case ast.Name(id=name):
            return name in variables or bool(TREE_NAME.search(name))
        case ast.Attribute(attr=name) if TREE_NAME.search(name):
            return True
        case ast.Subscript(slice=ast.Constant(value="scenario")):
            return True
        case ast.Call(func=function, args=arguments):
            called = getattr(function, "id", "") or getattr(function, "attr", "")
            if called in ("get", "items", "values") and isinstance(function, ast.Attribute):
                return "scenario" in map(text_of, arguments) or is_from_tree(
                    function.value, variables
                )
            return bool(TREE_NAME.search(called)) or (
                called in CONTAINERS and any(is_from_tree(given, variables) for given in arguments)
            )
        case ast.Attribute() | ast.Compare() | ast.JoinedStr():
            return False
    return any(is_from_tree(child, variables) for child in ast.iter_child_nodes(expression))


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
            case ast.BoolOp(values=[ast.Call(args=[ast.Name(id="OWN_PROFILES")]), *_]):
                yield node
            case ast.Assign(value=ast.Call(args=[ast.Name(id="OWN_PROFILES")])):
                yield node
            case ast.Call(func=ast.Attribute(value=ast.Name(id="yaml"), attr="serialize")):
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
            for phrase in re.findall(r"[A-Za-z][a-z,:]*(?: [A-Za-z']+[,:]?)+", text_of(node)):
                is_telling = len(phrase) >= SHORTEST_PHRASE and phrase not in NOT_FROM_CPP
                if is_telling and phrase in cpp_strings():
                    yield searched


def find_role_lists(module: ast.Module) -> Iterator[ast.AST]:
    """Yield the constants and the membership tests that consist mostly of roles."""
    constants = [line.value for line in module.body if isinstance(line, ast.Assign)]
    tests = [node.comparators[0] for node in ast.walk(module) if isinstance(node, ast.Compare)]
    for node in (*constants, *tests):
        items = getattr(node, "elts", None) or getattr(node, "keys", None) or ()
        roles = [item for item in items if text_of(item) in ROLES]
        if len(roles) >= 2 and 2 * len(roles) > len(items):
            yield node


def is_factor(node: ast.AST) -> bool:
    """Return whether an expression consists of numbers alone."""
    return not any(text_of(part) or isinstance(part, ast.Name) for part in ast.walk(node))


def find_unit_parsers(module: ast.Module) -> Iterator[ast.AST]:
    """Yield the tables of the factors of units, and the patterns of a number with its unit."""
    for node in ast.walk(module):
        match node:
            case ast.Dict(keys=keys, values=values):
                pairs = [(key, value) for key, value in zip(keys, values) if key]
            case ast.Tuple(elts=[key, value]):
                pairs = [(key, value)]
            case _:
                pairs = []
        if any(text_of(key) in UNITS and is_factor(value) for key, value in pairs):
            yield node
        if re.search(r"\\d.*\((\?P<\w+>)?\[(A-Za-z|a-zA-Z|\^\\d)", text_of(node)):
            yield node


def first_lines(pattern: str, texts: dict[Path, str]) -> list[Place]:
    """Return the first line that has a pattern, of each file that has one."""
    places = []
    for path, text in texts.items():
        if found := re.search(pattern, text):
            line = text.count("\n", 0, found.start()) + 1
            places.append(Place(path.relative_to(ROOT).as_posix(), line))
    return places


def list_quantity_parsers() -> list[Place]:
    """Return a place in each file that reads a number with its unit, in C++ or in Python."""
    units = "|".join(UNITS)
    # A file that calls the one parser has its table only to print or to restrict the units.
    sources = {path: text for path, text in cpp_sources().items() if "quantity::Parse(" not in text}
    in_cpp = first_lines(rf'\{{"({units})", *("[^"]*", *)?[0-9]', sources)
    return in_cpp + list({place.file: place for place in in_python(find_unit_parsers)}.values())


def list_decoders() -> list[Place]:
    """Return a place in each file that recognizes an encoding by its byte order mark."""
    texts = cpp_sources() | {path: path.read_text("utf-8") for path in modules()}
    return first_lines(r"(?i)BOM_UTF16|utf-8-sig|\\xff\\xfe", texts)


def in_python(finder: Finder, exempt: tuple[str, ...] = ()) -> list[Place]:
    """Return the lines of the package at which a finder yields something.

    @param exempt beginnings of paths within the package
    """
    return sorted(
        {
            Place(path.relative_to(ROOT).as_posix(), getattr(node, "lineno"))
            for path, module in modules().items()
            if not path.relative_to(PACKAGE).as_posix().startswith(exempt)
            for node in finder(module)
        }
    )


def signs() -> dict[str, list[Place]]:
    """Return the places of each sign."""
    return {
        "places where Python derives what C++ knows": in_python(find_derivations),
        "places where Python matches the text of C++": in_python(find_text_matches, OTHERS_TEXT),
        "Python lines that index the raw scenario tree": in_python(find_tree_lookups),
        "lists of roles in Python": in_python(find_role_lists),
        "parsers of quantities": list_quantity_parsers(),
        "parsers of encodings": list_decoders(),
    }


if __name__ == "__main__":
    for sign, places in signs().items():
        print(f"{sign}: {len(places)}")
        for file, line in places:
            source = (ROOT / file).read_text("utf-8").splitlines()[line - 1]
            print(f"  {file}:{line}: {source.strip()}")
