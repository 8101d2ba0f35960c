# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Trace sources by name, for callbacks in Python."""

from __future__ import annotations

import difflib
import inspect
from types import SimpleNamespace
from typing import Any, Callable, Iterable

from .. import _core
from .tasks import Stage


class Trace(SimpleNamespace):
    """One event of a trace source. It has `time`, `node`, and the fields that `trace_sources` lists
    for the source.
    """

    time: float
    """Simulated time [s]."""
    node: str
    """Name of the node at which the event happened."""


def trace_sources() -> dict[str, list[str]]:
    """Returns the trace sources that `Simulation.on` accepts, each with the names of its fields."""
    _core.load_component("python")
    return {name: fields.split() for name, fields in _core.trace_sources()}


def listen(
    stage: Stage, source: str, callback: Callable[[Trace], Any], nodes: str | Iterable[str]
) -> None:
    """Connects a callback to a source. @throws ValueError if no node has it"""
    sources = trace_sources()
    if source not in sources:
        matches = difflib.get_close_matches(source, sources, 1)
        hint = f" (did you mean {matches[0]!r}?)" if matches else ""
        raise ValueError(f"expected one of iotledger.trace_sources(), got {source!r}{hint}")
    if not callable(callback) or inspect.iscoroutinefunction(callback):
        raise TypeError(f"{source}: expected a plain function as callback, got {callback!r}")
    fields = sources[source]

    def tell(node: str, values: list[Any]) -> None:
        try:
            callback(Trace(time=stage.run.now(), node=node, **dict(zip(fields, values))))
        except BaseException as error:
            stage.fail(error, f"the callback for {source} of {node}")

    globs = [nodes] if isinstance(nodes, str) else list(nodes)
    if not stage.run.listen(source, globs, tell):
        raise ValueError(
            f"{source}: expected nodes that have this trace source, "
            f"got none among {', '.join(globs)}"
        )
