# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A flake8 plug-in with the project's rules that no existing checker has. `.flake8` loads it.

IOT1  a variable has a name that does not say what it holds
IOT2  a value is multiplied by a condition; mypy_rules.py finds those that only types reveal
IOT3  a conditional expression contains an assignment expression
"""

import ast
from typing import Iterator

FILLER_NAMES = {"own", "each"}
PREDICATES = {"all", "any", "bool", "isinstance", "startswith", "endswith"}

Finding = tuple[int, int, str, None]  # line, column, message; flake8 ignores the last


def bound_name(node: ast.AST) -> str | None:
    """Return the name of the variable, parameter or function that a node defines, or None."""
    if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
        return node.id
    if isinstance(node, ast.arg):
        return node.arg
    if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef, ast.ExceptHandler)):
        return node.name
    return None


def is_condition(node: ast.expr) -> bool:
    """Return whether the syntax alone shows that an expression is a Boolean."""
    if isinstance(node, ast.UnaryOp):
        return isinstance(node.op, ast.Not)
    if isinstance(node, ast.BoolOp):
        return is_condition(node.values[-1])
    if isinstance(node, ast.Call):
        return is_predicate(node.func)
    return isinstance(node, ast.Compare)


def is_predicate(function: ast.expr) -> bool:
    """Return whether a called function is one of Python's own that return a Boolean."""
    if isinstance(function, ast.Attribute):
        return function.attr in PREDICATES
    return isinstance(function, ast.Name) and function.id in PREDICATES


def multiplies_by_condition(node: ast.AST) -> bool:
    """Return whether a node is a product with a Boolean factor."""
    if isinstance(node, ast.BinOp) and isinstance(node.op, ast.Mult):
        return is_condition(node.left) or is_condition(node.right)
    if isinstance(node, ast.AugAssign) and isinstance(node.op, ast.Mult):
        return is_condition(node.value)
    return False


def assigns_in_conditional(node: ast.AST) -> bool:
    """Return whether a node is `a if b else c` with a `:=` in it."""
    if not isinstance(node, ast.IfExp):
        return False
    return any(isinstance(part, ast.NamedExpr) for part in ast.walk(node))


def check(tree: ast.AST) -> Iterator[Finding]:
    """Yield each violation in a module."""
    for node in ast.walk(tree):
        name = bound_name(node)
        if name in FILLER_NAMES:
            message = f"IOT1 name '{name}' for what it holds"
        elif multiplies_by_condition(node):
            message = "IOT2 write the condition with 'if', not as a factor"
        elif assigns_in_conditional(node):
            message = "IOT3 assign in a statement before the conditional expression"
        else:
            continue
        yield node.lineno, node.col_offset, message, None
