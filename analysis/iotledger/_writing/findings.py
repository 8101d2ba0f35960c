# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""All errors and warnings of a scenario.

The simulator finds most of them while it reads the scenario. This module adds those that need
Python: of plug-ins, of conditions, and of what a profile says about its accuracy.
"""

from __future__ import annotations

import traceback
from dataclasses import dataclass, field
from typing import Any, Callable, Iterable, Sequence

from .. import _core
from .._base.blame import OURS, is_blamed
from .._base.points import Point, expand
from .._core import Code, Diagnostic
from .._evaluation import availability, conditions
from .._parts import own_code
from .._parts.script_objects import Objects
from .._results import merge
from .._store import profile_facts, relocation


@dataclass
class Findings:
    """What a check has found: first in the file itself by line, then in other files."""

    error_diagnostics: list[Diagnostic]
    warning_diagnostics: list[Diagnostic]
    is_complete: bool = True  # otherwise, some keys can be checked only after the errors are fixed
    scenario: _core.Scenario | None = None  # if there is no error
    points: list[Point] = field(default_factory=list)

    @property
    def errors(self) -> list[str]:
        """A line for each error, or for many that are alike."""
        return [str(error) for error in self.error_diagnostics]

    @property
    def warnings(self) -> list[str]:
        """A line for each warning."""
        return [str(warning) for warning in self.warning_diagnostics]

    @property
    def error_count(self) -> int:
        """The number of errors, with those that are not listed."""
        return sum(
            int(error.value or 0) if error.code is Code.MORE_ERRORS else 1
            for error in self.error_diagnostics
        )


def check(path: str, read: Callable[[], _core.Scenario] | None = None) -> Findings:
    """Checks a scenario as `run` does, and simulates nothing.

    @param read returns the scenario with its overrides; by default, it is the file alone
    """
    try:
        scenario = read() if read else relocation.load(_core, path)
        points = expand(scenario)
    except _core.ScenarioError as error:
        partial = error.partial
        if partial is None:
            return Findings(error.diagnostics, [], is_complete=False)
        errors = [*error.diagnostics, *_check_in_python(partial, partial.own_parts)]
        return Findings(
            _in_order(errors, path), _in_order(partial.diagnostics, path), partial.is_complete
        )
    except ValueError as error:  # the options name no scenario
        return Findings(_core.ScenarioError(_one_line(error)).diagnostics, [], is_complete=False)
    errors = scenario.find_unhonored()
    refused = {(error.key, error.reason) for error in errors}
    errors += _check_in_python(scenario, [row for point in points for row in point.own_parts])
    if errors:
        others = [
            found for found in scenario.diagnostics if (found.key, found.reason) not in refused
        ]
        return Findings(_in_order(errors, path), _in_order(others, path))
    warnings = [*scenario.diagnostics, *conditions.warnings_of(scenario)]
    warnings += availability.find_warnings(scenario)
    return Findings([], _in_order(warnings, path), True, scenario, points)


def _check_in_python(
    scenario: _core.Scenario | _core.PartialScenario, own_parts: Sequence[Any]
) -> list[Diagnostic]:
    """Return the errors that the simulator cannot know of."""
    resolved = scenario.to_yaml()
    errors = _check_plug_ins([own_code.Use(*row) for row in own_parts])
    errors += conditions.find_errors(scenario)
    errors += profile_facts.check(resolved)
    try:
        merge.wants_parquet(resolved)
    except ValueError as error:
        file, line = scenario.place("results.format")
        errors.append(Diagnostic(Code.INVALID_VALUE, file, line, reason=_one_line(error)))
    return errors


def _check_plug_ins(uses: Sequence[own_code.Use]) -> list[Diagnostic]:
    """Imports them, and calls none. A module that raises an exception is reported once."""
    left = list({(use.key, use.name, *(use.parameters or ())): use for use in uses}.values())
    left.sort(key=lambda use: use.place)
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
                    name = module.rpartition("/")[2]
                    hint = _describe(error)
                    errors.append(use.diagnose("a module that can be imported", name, hint))
                elif isinstance(error, _core.ScenarioError):
                    errors += error.diagnostics
                else:
                    raise
    return errors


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


def _in_order(diagnostics: Iterable[Diagnostic], path: str) -> list[Diagnostic]:
    """Return each once: first those of the file itself by line, then those of other files."""
    return sorted(
        dict.fromkeys(diagnostics), key=lambda found: (found.file != path, found.file, found.line)
    )
