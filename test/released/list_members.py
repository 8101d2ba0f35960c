# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes a use of every public and protected C++ member of a release, for members.py. It needs
python3-clang.

    /usr/bin/python3 test/released/list_members.py CHECKOUT test/released/RELEASE

The uses call functions with their argument types, override virtual methods, take references to
fields, initialise aggregates in order, convert classes to their bases, and construct, copy and move
them. Of templates they have the name.
"""

from __future__ import annotations

import lzma
import sys
import tempfile
from pathlib import Path
from typing import Iterator

from clang.cindex import (
    AccessSpecifier,
    AvailabilityKind,
    Cursor,
    CursorKind,
    Index,
    RefQualifierKind,
    Type,
)

import members

Use = tuple[str, str]  # name, C++
CLASSES = (CursorKind.CLASS_DECL, CursorKind.STRUCT_DECL)
ALIASES = (CursorKind.TYPE_ALIAS_DECL, CursorKind.TYPEDEF_DECL)
MEMBERS = (
    CursorKind.CXX_METHOD,
    CursorKind.CONVERSION_FUNCTION,
    CursorKind.CONSTRUCTOR,
    CursorKind.FIELD_DECL,
)
TEMPLATES = (
    CursorKind.CLASS_TEMPLATE,
    CursorKind.FUNCTION_TEMPLATE,
    CursorKind.TYPE_ALIAS_TEMPLATE_DECL,
)
TRAITS = (
    "default_constructible",
    "copy_constructible",
    "move_constructible",
    "copy_assignable",
    "move_assignable",
)


def spell(kind: Type) -> str:
    """A type without aliases, which may change their meaning."""
    text: str = kind.get_canonical().spelling
    return text.replace("ns3::iotledger::", "").replace("std::basic_string<char>", "std::string")


def run(statement: str) -> str:
    return f"void Use() {{ {statement} }}"


def derive(owner: str, body: str) -> str:
    return f"struct Derived : {owner} {{ {body} }};"


def argument_lists(function: Cursor) -> list[str]:
    """The arguments of a call: all of them, and those without a default."""
    arguments = list(function.get_arguments())
    values = [f"Given<{spell(argument.type)}>()" for argument in arguments]
    needed = sum(
        all(token.spelling != "=" for token in argument.get_tokens()) for argument in arguments
    )
    return list(dict.fromkeys([", ".join(values), ", ".join(values[:needed])]))


def calls(function: Cursor, callee: str) -> Iterator[str]:
    result = spell(function.result_type)
    for arguments in argument_lists(function):
        call = f"{callee}({arguments})"
        yield f"{call};" if result == "void" else f"Expect<{result}>({call});"


def override(method: Cursor) -> str:
    arguments = ", ".join(spell(argument.type) for argument in method.get_arguments())
    qualifier = " const" if method.is_const_method() else ""
    return (
        f"TypeOf<{spell(method.result_type)}> {method.spelling}({arguments}){qualifier} override;"
    )


def bases_of(record: Cursor) -> list[Cursor]:
    return [child for child in record.get_children() if child.kind == CursorKind.CXX_BASE_SPECIFIER]


def pure_methods(record: Cursor) -> set[str]:
    """What a class that derives from this one has to override."""
    methods = [child for child in record.get_children() if child.kind == CursorKind.CXX_METHOD]
    inherited = {
        text for base in bases_of(record) for text in pure_methods(base.type.get_declaration())
    }
    pure = {override(method) for method in methods if method.is_pure_virtual_method()}
    return (inherited - set(map(override, methods))) | pure


def of_member(member: Cursor, owner: str) -> Iterator[str]:
    """The uses of a method, a constructor or a field. Those of a protected one stand in a derived
    class.
    """
    is_public = member.access_specifier == AccessSpecifier.PUBLIC
    if member.kind == CursorKind.CXX_METHOD and member.is_virtual_method():
        yield derive(owner, override(member))
    if member.access_specifier == AccessSpecifier.PRIVATE:
        return
    if member.kind == CursorKind.CONSTRUCTOR:
        for arguments in argument_lists(member):
            if is_public and not member.semantic_parent.is_abstract_record():
                yield run(f"new {owner}({arguments});")
            else:
                yield derive(owner, f"Derived() : {owner}({arguments}) {{}}")
        return
    user = owner if is_public else "Derived"
    if member.kind == CursorKind.FIELD_DECL:
        statements = [f"Expect<TypeOf<{spell(member.type)}>&>(Given<{user}&>().{member.spelling});"]
    else:
        reference = "&&" if member.type.get_ref_qualifier() == RefQualifierKind.RVALUE else "&"
        qualifier = "const " if member.is_const_method() else ""
        this = f"Given<{qualifier}{user}{reference}>()."
        prefix = f"{user}::" if member.is_static_method() else this
        statements = list(calls(member, prefix + member.spelling))
    for statement in statements:
        yield run(statement) if is_public else derive(owner, run(statement))


def of_order(record: Cursor, name: str) -> Iterator[str]:
    """The fields of an aggregate keep their places. A new one between them moves the others, or
    gets a wrong value.
    """
    children = list(record.get_children())
    fields = [child for child in children if child.kind == CursorKind.FIELD_DECL]
    if not fields or any(field.access_specifier != AccessSpecifier.PUBLIC for field in fields):
        return
    constructors = [child for child in children if child.kind == CursorKind.CONSTRUCTOR]
    if not all(constructor.is_default_method() for constructor in constructors):
        return
    bases = [spell(base.type) for base in bases_of(record)]
    kinds = bases + [spell(field.type) for field in fields]
    values = ", ".join(f"Given<{kind}>()" for kind in kinds)
    copies = " ".join(f"decltype({name}::{field.spelling}) {field.spelling};" for field in fields)
    places = " && ".join(
        f"offsetof({name}, {field.spelling}) == offsetof(Then, {field.spelling})"
        for field in fields
    )
    inheritance = f" : {', '.join(bases)}" if bases else ""
    yield (
        f"struct Then{inheritance} {{ {copies} }}; "
        f'static_assert({places}, "a new field goes last"); {run(f"new {name}{{{values}}};")}'
    )


def of_class(record: Cursor, name: str) -> Iterator[Use]:
    for base in bases_of(record):
        if base.access_specifier == AccessSpecifier.PUBLIC:
            kind = spell(base.type)
            yield f"{name}: base {kind}", run(f"Expect<{kind}*>(Given<{name}*>());")
    if record.is_abstract_record():
        yield f"{name}: pure virtual methods", (
            derive(name, " ".join(sorted(pure_methods(record))))
            + " static_assert(!std::is_abstract_v<Derived>);"
        )
    else:
        yield from (
            (f"{name}: {trait}", f"static_assert(std::is_{trait}_v<{name}>);") for trait in TRAITS
        )
    yield from ((f"{name}: order of fields", code) for code in of_order(record, name))
    for member in record.get_children():
        if member.kind in MEMBERS and member.availability != AvailabilityKind.NOT_AVAILABLE:
            yield from ((f"{name}::{member.spelling}", code) for code in of_member(member, name))


def of_scope(scope: Cursor, prefix: str = "") -> Iterator[Use]:
    """The uses of what a namespace or a class declares."""
    is_class = scope.kind in CLASSES
    for child in scope.get_children():
        name = prefix + child.spelling
        if child.access_specifier in (AccessSpecifier.PRIVATE, AccessSpecifier.PROTECTED):
            continue
        if child.kind == CursorKind.NAMESPACE:
            yield from of_scope(child, f"{name}::")
        elif child.kind in CLASSES and child.is_definition() and child.spelling:
            yield from of_class(child, spell(child.type))
            yield from of_scope(child, f"{spell(child.type)}::")
        elif child.kind == CursorKind.ENUM_DECL:
            for value in child.get_children():
                if value.kind == CursorKind.ENUM_CONSTANT_DECL:
                    yield f"{name}::{value.spelling}", f"auto use = {name}::{value.spelling};"
        elif child.kind in ALIASES:
            yield name, f"using Use = {name};"
        elif child.kind == CursorKind.VAR_DECL:
            kind = spell(child.type)
            is_table = kind.startswith("const std::array<")  # it may get further rows
            statement = f"{name}.at(0);" if is_table else f"Expect<const TypeOf<{kind}>&>({name});"
            yield name, run(statement)
        elif child.kind == CursorKind.FUNCTION_DECL:
            yield from ((name, run(call)) for call in calls(child, name))
        elif child.kind in TEMPLATES and child.semantic_parent.kind == scope.kind:
            if is_class:
                yield name, derive(prefix[:-2], f"using {name};")
            else:
                yield name, f"using ns3::iotledger::{name};"


def list_uses(root: Path) -> dict[str, str]:
    """The uses that compile with the headers of a checkout. @return the name of each, by its C++"""
    with tempfile.TemporaryDirectory() as folder:
        members.install_headers(root, Path(folder))
        unit = Index.create().parse(
            f"{folder}/ns3/iot-ledger-module.h", ["-xc++", "-std=c++17", f"-I{folder}"]
        )
        errors = [
            str(diagnostic)
            for diagnostic in unit.diagnostics
            if diagnostic.severity >= diagnostic.Error
        ]
        if errors:
            raise RuntimeError("\n".join(errors))
        scopes = [
            inner
            for outer in unit.cursor.get_children()
            if outer.spelling == "ns3"
            for inner in outer.get_children()
            if inner.spelling == "iotledger"
        ]
        uses = {code: name for scope in scopes for name, code in of_scope(scope)}
    # The compiler knows what is copyable, or an aggregate.
    for code, error in members.find_broken(uses, root).items():
        name = uses.pop(code, "")
        if not name.endswith((*TRAITS, "order of fields")):
            print(f"left out: {name}: {error}", file=sys.stderr)
    return uses


if __name__ == "__main__":
    lines = sorted(f"{name}\t{code}\n" for code, name in list_uses(Path(sys.argv[1])).items())
    Path(sys.argv[2], members.FILE).write_bytes(lzma.compress("".join(lines).encode()))
    print(f"{len(lines)} uses")
