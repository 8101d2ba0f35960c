# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Recognises common mistakes with coroutines in simulated time, and words an error that says how to
fix each.
"""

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
    "expected to await a method of the node; asyncio does not run in simulated time: use node.sleep to wait, "
    "node.spawn for a task, node.queue and node.first between tasks, "
    "and node.receive(timeout) for messages"
)
# What these call is no part of the simulated world: a trace callback, or a module that is being
# imported.
OUTSIDE = tuple(
    os.path.join(os.path.dirname(__file__), name) for name in ("listeners.py", "own_code.py")
)

_real_sleep = time.sleep
_simulating = (
    threading.local()
)  # `fail`: what ends this thread's run, while its parts may be called


def is_discarding(frame: FrameType) -> bool:
    """Whether a frame is throwing away the value of a call that is a statement of its own."""
    return frame.f_code.co_code[frame.f_lasti] == opcode.opmap["POP_TOP"]


def raised_in(frame: FrameType, error: BaseException) -> BaseException:
    """Gives an error the traceback of the user's line that has led to a frame, without raising it
    there.
    """
    frame = _users_frame(frame)
    return error.with_traceback(TracebackType(None, frame, frame.f_lasti, frame.f_lineno))


def _users_frame(frame: FrameType) -> FrameType:
    return next(
        (
            own
            for own, _ in traceback.walk_stack(frame)
            if not own.f_code.co_filename.startswith(OURS)
        ),
        frame,
    )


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
    """Raises TypeError, in words that follow "expected", for a generator or a coroutine that would
    never be run.
    """
    name, place = _definition(function)
    yields = inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function)
    if yields and may_await:
        raise TypeError(f"'async def' with 'await' (no 'yield'): {place}{name} is a generator")
    if yields and not may_yield:
        raise TypeError(
            f"a function that returns its result (no 'yield'): {place}{name} is a generator"
        )
    if not may_await and (
        inspect.iscoroutinefunction(function) or inspect.isasyncgenfunction(function)
    ):
        raise TypeError(
            f"a plain 'def' (this kind of plug-in cannot await): {place}{name} is 'async def'"
        )


def _definition(function: Any) -> tuple[str, str]:
    """The name of a function, and `FILE:LINE: ` if it is written in Python."""
    while isinstance(function, partial):
        function = function.func
    code = getattr(function, "__code__", None)
    return (code.co_name, f"{code.co_filename}:{code.co_firstlineno}: ") if code else ("run", "")


def check_truth_test(frame: FrameType, makers: Iterable[type]) -> None:
    """Somebody asks whether a Future is true. @throws TypeError if it comes straight from a method
    of @p makers

    Any other gets a warning only, as the program may just ask whether a variable or an entry is
    None.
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
    """The name of the method whose result the instruction at an offset takes; empty if it takes
    something else.
    """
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
    own = _users_frame(frame)
    text = (
        f"{calls:,} calls so far at one simulated time; an endless loop needs 'await' with something that takes "
        "time, such as 'await node.sleep(1)'"
    )
    warnings.warn_explicit(
        text,
        RuntimeWarning,
        own.f_code.co_filename,
        own.f_lineno,
        registry=own.f_globals.setdefault("__warningregistry__", {}),
    )


def explained(error: BaseException) -> BaseException:
    """An exception of the user's code, with the fix if it comes of asyncio or of a future that was
    not awaited.
    """
    if isinstance(error, AttributeError) and isinstance(error.obj, _core.Future):
        error.args = (
            f"'await' is missing: a Future has no attribute {error.name!r}, but its result may have",
        )
    elif isinstance(error, (RuntimeError, AttributeError, TypeError, ValueError)):
        files = [frame.f_code.co_filename for frame, _ in traceback.walk_tb(error.__traceback__)]
        if files and files[-1].startswith(ASYNCIO) or error.args == ("no running event loop",):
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
        parts: Functions, classes or objects, whose modules may have run `from time import sleep` already.
        fail: Ends the run with an error that cannot be raised.
    """
    modules = {id(own): own for own in (vars(time), *_globals_of(parts))}
    names = [
        (own, name)
        for own in modules.values()
        for name, value in list(own.items())
        if value is _real_sleep
    ]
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
        for own, name in names:
            own[name] = staticmethod(_sleep)  # like a built-in, no method if a class keeps it
        yield
    finally:
        _simulating.fail = None
        vars(warnings)["_warn_unawaited_coroutine"] = warn
        for own, name in names:
            own[name] = _real_sleep


def _globals_of(parts: Iterable[Any]) -> Iterator[dict[str, Any]]:
    for part in parts:
        while isinstance(part, partial):
            part = part.func
        members = (
            [part]
            if inspect.isroutine(part)
            else vars(part if inspect.isclass(part) else type(part)).values()
        )
        functions = (member.__func__ if inspect.ismethod(member) else member for member in members)
        yield from (function.__globals__ for function in functions if inspect.isfunction(function))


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
    path = frame.f_code.co_filename
    if (
        not getattr(_simulating, "fail", None)
        or path.startswith((STANDARD_LIBRARY, *OURS))
        or "-packages/" in path
    ):
        return False
    callers = (caller.f_code.co_filename for caller, _ in traceback.walk_stack(frame))
    return (
        next((file for file in callers if file.startswith(PACKAGE + os.sep)), OUTSIDE[0])
        not in OUTSIDE
    )
