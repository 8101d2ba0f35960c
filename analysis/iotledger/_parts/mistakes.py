# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Recognizes common mistakes with coroutines in simulated time, and says how to fix them."""

from __future__ import annotations

import contextlib
import dis
import inspect
import os
import sys
import threading
import time
import traceback
import warnings
from functools import lru_cache, partial
from types import CodeType, FrameType, TracebackType
from typing import Any, Callable, Iterable, Iterator

import opcode

from .. import _core
from .._base.blame import OURS, PACKAGE

STANDARD_LIBRARY = os.path.join(os.path.dirname(os.__file__), "")
ASYNCIO = os.path.join(STANDARD_LIBRARY, "asyncio", "")
NO_ASYNCIO = (
    "expected to await a method of the node; asyncio does not run in simulated time: "
    "use node.sleep to wait, node.spawn for a task, node.queue and node.first between tasks, "
    "and node.receive(timeout) for messages"
)
# What these call is no part of the simulated world: a trace callback, or a module that is being
# imported.
OUTSIDE = tuple(
    os.path.join(os.path.dirname(__file__), name) for name in ("listeners.py", "own_code.py")
)

_real_sleep = time.sleep
# Its attribute `fail` is the function that ends this thread's run, while plug-ins may be called.
_simulating = threading.local()


def is_discarding(frame: FrameType) -> bool:
    """Whether a frame is throwing away the value of a call that is a statement of its own."""
    return frame.f_code.co_code[frame.f_lasti] == opcode.opmap["POP_TOP"]


def raised_in(frame: FrameType, error: BaseException) -> BaseException:
    """Return the error, unraised, with a traceback to the user's line that led to a frame."""
    frame = _users_frame(frame)
    return error.with_traceback(TracebackType(None, frame, frame.f_lasti, frame.f_lineno))


def _users_frame(frame: FrameType) -> FrameType:
    for caller, _ in traceback.walk_stack(frame):
        if not caller.f_code.co_filename.startswith(OURS):
            return caller
    return frame


def missing_await(frame: FrameType, call: str) -> BaseException:
    """The error for a call whose result a frame has discarded."""
    code = frame.f_code
    also = "" if code.co_flags & inspect.CO_COROUTINE else f", and 'async def {code.co_name}'"
    text = f"'await' is missing, so the call does nothing: write 'await {call}(…)'{also}"
    return raised_in(frame, RuntimeError(text))


def not_async(program: Any, returned: object) -> TypeError:
    """The error for a device's program that has returned no coroutine."""
    name, place = _definition(program)
    return TypeError(
        f"{place}expected 'async def {name}', got a plain function that returned {returned!r}"
    )


def check_form(function: Any, may_await: bool, may_yield: bool) -> None:
    """Raise TypeError for a generator or a coroutine that would never be run.

    The message is worded to follow "expected".
    """
    name, place = _definition(function)
    yields = inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function)
    if yields and may_await:
        raise TypeError(f"'async def' with 'await' (no 'yield'): {place}{name} is a generator")
    if yields and not may_yield:
        raise TypeError(
            f"a function that returns its result (no 'yield'): {place}{name} is a generator"
        )
    is_async = inspect.iscoroutinefunction(function) or inspect.isasyncgenfunction(function)
    if is_async and not may_await:
        raise TypeError(
            f"a plain 'def' (this kind of plug-in cannot await): {place}{name} is 'async def'"
        )


def _definition(function: Any) -> tuple[str, str]:
    """The name of a function, and `FILE:LINE: ` if it is written in Python."""
    while isinstance(function, partial):
        function = function.func
    code = getattr(function, "__code__", None)
    if not code:
        return "run", ""
    return code.co_name, f"{code.co_filename}:{code.co_firstlineno}: "


def check_truth_test(frame: FrameType, makers: Iterable[type]) -> None:
    """Report that a frame tests whether a Future is true.

    A Future that does not come straight from a call gets only a warning, as the program may just
    ask whether a variable or an entry is None.

    @throws TypeError if it comes straight from a method of @p makers
    """
    if frame.f_code.co_filename.startswith(OURS):
        return
    advice = "a Future is always true, whatever its result: write 'if await …'"
    method = _called_method(frame.f_code, frame.f_lasti)
    if any(hasattr(maker, method) for maker in makers):
        raise TypeError(f"'await' is missing: {advice}")
    warnings.warn(
        f"'await' may be missing: {advice}, or compare with None", RuntimeWarning, stacklevel=3
    )


@lru_cache(maxsize=256)
def _called_method(code: CodeType, offset: int) -> str:
    """Return the name of the method whose result the instruction at an offset takes, if any."""
    *earlier, call = [step for step in dis.get_instructions(code) if step.offset < offset]

    def start(step: dis.Instruction) -> object:
        return step.positions and (step.positions.lineno, step.positions.col_offset)

    names = [
        step.argval
        for step in earlier
        if step.opname in ("LOAD_METHOD", "LOAD_ATTR") and start(step) == start(call)
    ]
    return str(names[-1]) if names and call.opname.startswith("CALL") else ""


def warn_of_loop(frame: FrameType, calls: int) -> None:
    """Names the user's line that has made many calls at one simulated time."""
    caller = _users_frame(frame)
    text = (
        f"{calls:,} calls so far at one simulated time; an endless loop needs 'await' with "
        "something that takes time, such as 'await node.sleep(1)'"
    )
    warnings.warn_explicit(
        text,
        RuntimeWarning,
        caller.f_code.co_filename,
        caller.f_lineno,
        registry=caller.f_globals.setdefault("__warningregistry__", {}),
    )


def explained(error: BaseException) -> BaseException:
    """Return a user's exception, with advice if asyncio or a missing `await` has caused it."""
    if isinstance(error, AttributeError) and isinstance(error.obj, _core.Future):
        error.args = (
            f"'await' is missing: a Future has no attribute {error.name!r}, "
            "but its result may have",
        )
    elif isinstance(error, (RuntimeError, AttributeError, TypeError, ValueError)):
        files = [frame.f_code.co_filename for frame, _ in traceback.walk_tb(error.__traceback__)]
        is_from_asyncio = files and files[-1].startswith(ASYNCIO)
        if is_from_asyncio or error.args == ("no running event loop",):
            return TypeError(NO_ASYNCIO).with_traceback(_before_asyncio(error.__traceback__))
    return error


def _before_asyncio(trace: TracebackType | None) -> TracebackType | None:
    if trace is None or trace.tb_frame.f_code.co_filename.startswith(ASYNCIO):
        return None
    return TracebackType(
        _before_asyncio(trace.tb_next), trace.tb_frame, trace.tb_lasti, trace.tb_lineno
    )


@contextlib.contextmanager
def watched(parts: Iterable[Any], fail: Callable[[BaseException], None]) -> Iterator[None]:
    """Makes it an error if a part calls `time.sleep`, or discards a coroutine. Python has no hook
    for either.

    Args:
        parts: Functions, classes or objects, whose modules may have run `from time import sleep`
            already.
        fail: Ends the run with an error that cannot be raised.
    """
    namespaces = {id(namespace): namespace for namespace in (vars(time), *_globals_of(parts))}
    bindings = []  # where `time.sleep` is bound to a name
    for namespace in namespaces.values():
        for name, value in list(namespace.items()):
            if value is _real_sleep:
                bindings.append((namespace, name))
    warn = vars(warnings)["_warn_unawaited_coroutine"]  # the interpreter calls it by this name

    def drop(coroutine: Any) -> None:
        frame = sys._getframe().f_back
        if frame and _is_of_part(frame) and is_discarding(frame):
            _simulating.fail(missing_await(frame, coroutine.__name__))
        else:
            warn(coroutine)

    try:
        _simulating.fail = fail
        vars(warnings)["_warn_unawaited_coroutine"] = drop
        for namespace, name in bindings:
            # Like a built-in, it must not become a method if a class keeps it.
            namespace[name] = staticmethod(_sleep)
        yield
    finally:
        _simulating.fail = None
        vars(warnings)["_warn_unawaited_coroutine"] = warn
        for namespace, name in bindings:
            namespace[name] = _real_sleep


def members_of(part: Any) -> list[Any]:
    """Return a plug-in's function, or the members of its class."""
    while isinstance(part, partial):
        part = part.func
    if inspect.isroutine(part):
        return [part]
    owner = part if inspect.isclass(part) else type(part)
    return list(vars(owner).values())


def _globals_of(parts: Iterable[Any]) -> Iterator[dict[str, Any]]:
    for part in parts:
        for member in members_of(part):
            function = member.__func__ if inspect.ismethod(member) else member
            if inspect.isfunction(function):
                yield function.__globals__


def _sleep(seconds: float, /) -> None:
    """Stands in for `time.sleep`. Other threads, libraries and trace callbacks do sleep."""
    frame = sys._getframe().f_back
    if frame and _is_of_part(frame):
        error = RuntimeError(
            "time.sleep lets no simulated time pass: write 'await node.sleep(…)' in an 'async def'"
        )
        _simulating.fail(raised_in(frame, error))
        raise GeneratorExit  # which `except Exception` does not catch
    _real_sleep(seconds)


def _is_of_part(frame: FrameType) -> bool:
    """Whether a frame runs the user's own code for a node of this thread's run."""
    if not getattr(_simulating, "fail", None):
        return False
    path = frame.f_code.co_filename
    if path.startswith((STANDARD_LIBRARY, *OURS)) or "-packages/" in path:
        return False
    for caller, _ in traceback.walk_stack(frame):
        file = caller.f_code.co_filename
        if file.startswith(PACKAGE + os.sep):
            return file not in OUTSIDE
    return False
