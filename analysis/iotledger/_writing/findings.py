# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""All errors and warnings of a scenario file.

The simulator stops at the first error. To find the others, that one is repaired in a draft, and the
simulator reads the draft again. So the errors are exactly those that `run` reports, and no rule is
stated twice.
"""

from __future__ import annotations

import re
import traceback
from dataclasses import dataclass, field
from typing import Callable, Iterable, Iterator, Sequence

from .. import _core
from .._base.blame import OURS, is_blamed
from .._base.points import Point, expand
from .._parts import own_code
from .._parts.script_objects import Objects
from .._results import conditions, merge
from .._runs import key_places
from .._store import profile_facts, relocation
from .draft import Draft, untagged
from .repairs import Repairs

MOST_REPAIRS = 300  # each takes another reading of the scenario


@dataclass
class Findings:
    """What a check has found. Each error and warning is one line."""

    errors: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    is_complete: bool = True  # otherwise, some keys can be checked only after the errors are fixed
    scenario: _core.Scenario | None = None  # if there is no error
    points: list[Point] = field(default_factory=list)


def check(
    path: str,
    settings: Sequence[str] = (),
    compose: Callable[[], _core.Scenario | None] = lambda: None,
) -> Findings:
    """Checks a file as `run` does, and simulates nothing.

    @param settings KEY=VALUE, as --set has them
    @param compose makes the scenario, unless it is the file alone. Such a one has no draft to find
        further errors in
    """
    is_file = False
    try:
        composed = compose()
        is_file = composed is None
        scenario = relocation.load(_core, path) if composed is None else composed
        refusals = _apply(scenario, settings)
        points = expand(scenario)
    except ValueError as error:
        first = _one_line(error)
        found = (
            _check_draft(path, settings, first) if is_file else Findings([first], is_complete=False)
        )
    else:
        errors = [*refusals, *_check_in_python(scenario, points)]
        found = Findings(
            errors, list(scenario.warnings), True, None if errors else scenario, points
        )
        found.warnings += [] if errors else conditions.warnings_of(scenario)
    found.errors, found.warnings = _in_order(found.errors, path), _in_order(found.warnings, path)
    return found


def _check_draft(path: str, settings: Sequence[str], first: str) -> Findings:
    """@param first the error at which `run` stops"""
    found = Findings([first], is_complete=False)
    try:
        draft = Draft(path)
    except ValueError:
        return found
    repairs = Repairs(draft)
    withheld = []

    def users_mistakes(messages: Iterable[str]) -> Iterator[str]:
        for message in messages:
            if not repairs.follows(problem := repairs.read(message)):
                yield untagged(message)
            elif problem.value and not problem.value.is_stand_in and not problem.missing:
                withheld.append(problem)

    for _ in range(MOST_REPAIRS):
        try:
            scenario = draft.scenario()
            refusals = _apply(scenario, settings)
            points = expand(scenario)
        except ValueError as error:
            found.errors += users_mistakes([_one_line(error)])
            if not repairs.repair(repairs.read(_one_line(error))):
                break
        else:
            found.errors += users_mistakes([*refusals, *_check_in_python(scenario, points)])
            found.is_complete = not withheld and not repairs.hide_keys
            found.warnings += users_mistakes(scenario.warnings)
            break
    return found


def _apply(scenario: _core.Scenario, settings: Sequence[str]) -> list[str]:
    """Sets the keys that can be set. @return the errors of the others"""
    errors = []
    for setting in settings:
        key, equals, value = setting.partition("=")
        try:
            if not equals or not key:
                raise ValueError(f"--set: expected KEY=VALUE, got '{setting}'")
            key_places.set_key(scenario, key.strip(), value, "--set")
        except ValueError as error:
            errors.append(_one_line(error))
    return errors


def _check_in_python(scenario: _core.Scenario, points: Sequence[Point]) -> list[str]:
    """The errors that the simulator cannot know of."""
    errors = list(
        _check_plug_ins([own_code.Use(*row) for point in points for row in point.own_parts])
    )
    errors += conditions.check(scenario)
    errors += profile_facts.check(scenario.to_yaml())
    try:
        merge.wants_parquet(scenario.to_yaml())
    except ValueError as error:
        errors.append(_one_line(error))
    return errors


def _check_plug_ins(uses: Sequence[own_code.Use]) -> Iterator[str]:
    """Imports them, and calls none. A module that raises an exception is reported once."""
    left = list({(use.key, use.name, *(use.parameters or ())): use for use in uses}.values())
    code = own_code.OwnCode(left, Objects({}))
    broken = set()
    errors = []
    with code.active():
        for use in left:
            module = use.name.rpartition(":")[0]
            try:
                if module not in broken:
                    code.load(use)
            except (Exception, SystemExit) as error:
                if is_blamed(error):
                    broken.add(module)
                    errors.append(
                        f"{use.place}: {use.key}: expected a module that can be imported, got "
                        f"'{module.rpartition('/')[2]}' ({_describe(error)})"
                    )
                elif isinstance(error, ValueError):
                    errors.append(_one_line(error))
                else:
                    raise
    yield from errors


def _describe(error: BaseException) -> str:
    """An exception of the user's code, with the line at which that code has raised it."""
    if isinstance(error, SyntaxError):
        return f"{error.filename}:{error.lineno}: {type(error).__name__}: {error.msg}"
    frames = [
        frame
        for frame in traceback.extract_tb(error.__traceback__)
        if not frame.filename.startswith(OURS)
    ]
    place = f"{frames[0].filename}:{frames[0].lineno}: " if frames else ""
    return f"{place}{type(error).__name__}: {_one_line(error)}"


def _one_line(error: BaseException) -> str:
    return " ".join(str(error).split())


def _in_order(messages: Iterable[str], path: str) -> list[str]:
    """Each once: first those of the file itself by their lines, then those of other files."""

    def place(message: str) -> tuple[bool, str, int]:
        found = re.match(r"(.*?)(?::(\d+))?: ", message)
        return (found[1] != path, found[1], int(found[2] or 0)) if found else (True, "", 0)

    return sorted(dict.fromkeys(messages), key=place)
