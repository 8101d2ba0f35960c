# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A mypy plug-in that refuses a sequence multiplied by a Boolean. `pyproject.toml` loads it."""

from typing import Callable

from mypy.plugin import MethodContext, Plugin
from mypy.types import Instance, Type, get_proper_type

REPETITIONS = {
    f"builtins.{sequence}.{method}"
    for sequence in ("bytes", "list", "str", "tuple")
    for method in ("__mul__", "__rmul__", "__imul__")
}


def refuse_boolean(call: MethodContext) -> Type:
    """Report a repetition whose count is a Boolean, and return the type of its result."""
    count = get_proper_type(call.arg_types[0][0])
    if isinstance(count, Instance) and count.type.fullname == "builtins.bool":
        call.api.fail("write the condition with 'if', not as a factor", call.context)
    return call.default_return_type


class Rules(Plugin):
    """The checks that mypy applies in addition to its own."""

    def get_method_hook(self, fullname: str) -> Callable[[MethodContext], Type] | None:
        return refuse_boolean if fullname in REPETITIONS else None


def plugin(version: str) -> type[Plugin]:
    """Return the plug-in's class; mypy calls this."""
    return Rules
