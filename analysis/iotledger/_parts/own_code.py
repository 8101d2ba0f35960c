# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the Python code that a scenario names, and tells whether results were made with the same.

A module of the user's is read anew from its source for each run, and Python's own caches are left
out: they miss a change within the same second, and all changes of a module that is imported
already.
"""

from __future__ import annotations

import contextlib
import hashlib
import importlib
import linecache
import os
import sys
import threading
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from types import CodeType, ModuleType
from typing import Any, Iterator, Mapping, NamedTuple, Sequence

from .. import _core
from .._base.blame import blame
from .._store.modules import FOLDER, is_users, locate, name_of
from .mistakes import members_of
from .parts import Recipe
from .script_objects import Objects

_ACTIVE = threading.RLock()  # a process has one `sys.modules`


class Use(NamedTuple):
    """Where a scenario names a part, as `_core.Scenario.own_parts` has it."""

    kind: str
    name: str
    key: str
    place: tuple[str, int]  # file and line
    parameters: Any

    def diagnose(self, expected: str, value: str | None, hint: str) -> _core.Diagnostic:
        """Return the error for a plug-in that does not fit this place."""
        code = _core.Code.INVALID_PLUG_IN
        return _core.Diagnostic(code, *self.place, self.key, expected, value, hint=hint)


def uses_of(scenario: _core.Scenario) -> list[Use]:
    """Return the places where a scenario without a sweep names a plug-in."""
    return [Use(*row) for row in scenario.own_parts]


class _Loader(SourceFileLoader):
    """Compiles a module from its source, and keeps that."""

    sources: dict[str, bytes]

    def get_code(self, fullname: str) -> CodeType:
        source = self.sources[self.path] = self.get_data(self.path)
        linecache.checkcache(self.path)
        code: CodeType = compile(source, self.path, "exec", dont_inherit=True)
        return code


class OwnCode:
    """The user's modules of one run. They are in `sys.modules` only within `active`."""

    importer: int | None = None  # the thread that is importing a module of the user's

    def __init__(self, uses: Sequence[Use], objects: Objects):
        """@param objects of a script, which the scenario names"""
        self.sources: dict[str, bytes] = {}  # of the modules that were read, by path
        self._objects = objects
        self._files = {
            use.name: locate(use.name) for use in uses if use.name and use.name not in objects
        }
        located = {name: file for name, file in self._files.items() if file}
        self._roots = list(dict.fromkeys(str(file.root) for file in located.values()))
        # The current folder does not come first in `sys.path` merely because a named module was
        # found there.
        first = [
            str(file.root)
            for name, file in located.items()
            if file.root != Path.cwd() or locate(name, sys.path)
        ]
        self._first = list(dict.fromkeys(first))
        self._tops = {file.module.partition(".")[0]: [str(file.root)] for file in located.values()}
        self._modules: dict[str, ModuleType] = {}
        self._names = self._find_imported()  # of the modules that are ours, or are to be
        self._used: list[Any] = []  # of the objects

    def _find_imported(self) -> list[str]:
        """Return the names of the modules in `sys.modules` that this run has to read again."""
        roots = tuple(os.path.join(root, "") for root in self._roots)
        if not roots:
            return []
        names = []
        for name, module in list(sys.modules.items()):
            if name == "__main__":
                continue
            path = vars(module).get("__file__") if isinstance(module, ModuleType) else None
            is_named = name.partition(".")[0] in self._tops
            if is_named or (path and path.startswith(roots) and is_users(path)):
                names.append(name)
        return names

    @contextlib.contextmanager
    def active(self) -> Iterator[None]:
        """Has `import` find the user's modules as this run has read them, and then no more.

        The current folder is searched only here, and last: a file in it must not replace a module
        of a library, unless the scenario names it.
        """
        with _ACTIVE:
            current = os.getcwd()
            sys.path.append(current)
            try:
                yield from self._activate()
            finally:
                sys.path[:] = [folder for folder in sys.path if folder is not current]

    def _activate(self) -> Iterator[None]:
        others = {name: sys.modules.pop(name) for name in self._names if name in sys.modules}
        sys.modules.update(self._modules)
        sys.path[:0] = self._first
        sys.meta_path.insert(sys.meta_path.index(PathFinder), self)
        try:
            yield
        finally:
            sys.meta_path.remove(self)
            for root in self._first:
                with contextlib.suppress(ValueError):
                    sys.path.remove(root)
            self._modules = {
                name: sys.modules.pop(name) for name in self._names if name in sys.modules
            }
            sys.modules.update(others)

    def find_spec(
        self, name: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """Find a module for `import`. A module of the user's is compiled from its source."""
        spec = PathFinder.find_spec(name, self._tops.get(name, path), target)
        if spec and spec.origin and is_users(spec.origin):
            loader = spec.loader = _Loader(name, spec.origin)
            loader.sources = self.sources
            self._names.append(name)
        return spec

    def load(self, use: Use) -> Recipe:
        """The part that a scenario names. Call it within `active`.

        @throws ScenarioError if there is none that fits; whatever its module raises
        """
        if not use.name:
            raise _refusal(use, "MODULE:NAME of a program, or a script that gives one")
        if use.name in self._objects:
            part = self._objects[use.name]
            self._used.append(part)
        else:
            part = self._import(use)
        recipe = Recipe(use.kind, part)
        try:
            recipe.check(use.parameters or {})
        except TypeError as error:
            expected, _, why = str(error).partition("): ")
            raise _refusal(use, f"{expected})" if why else expected, hint=why) from None
        return recipe

    def _import(self, use: Use) -> Any:
        name, _, attribute = use.name.rpartition(":")
        found = self._files[use.name]
        if name == "python":
            raise _refusal(
                use,
                "MODULE:NAME",
                hint="this name refers to an object that exists only in its script",
            )
        outer, OwnCode.importer = OwnCode.importer, threading.get_ident()
        try:
            importlib.invalidate_caches()
            part: Any = importlib.import_module(found.module if found else name)
        except BaseException as error:
            missing = error.name if isinstance(error, ModuleNotFoundError) else None
            is_file = name.endswith(".py")
            is_missing = missing and f"{name}.".startswith(f"{missing}.")
            if not found and (is_file or is_missing):
                file = name if is_file else name + ".py"
                raise _refusal(
                    use,
                    "a module next to the scenario or on Python's path",
                    hint=f"there is no {file}",
                ) from None
            if not isinstance(error, KeyboardInterrupt):
                blame(error, f"while {use.name} was loaded for {use.key}")
            raise
        finally:
            OwnCode.importer = outer
        path = getattr(part, "__file__", None)
        if found and path and not os.path.samefile(path, found.path):
            raise _refusal(use, "modules of different names", hint=f"{path} has this name, too")
        if path and path.endswith(".py") and path not in self.sources:  # it is installed
            self.sources[path] = Path(path).read_bytes()
        for step in attribute.split("."):
            if not hasattr(part, step):
                known = [
                    member
                    for member, value in vars(part).items()
                    if not member.startswith("_")
                    and getattr(value, "__module__", None) == getattr(part, "__name__", "")
                ]
                raise _refusal(
                    use,
                    "a function or class of that module",
                    hint=f"it has {', '.join(known) or 'none'}",
                )
            part = getattr(part, step)
        return part

    def modules(self) -> dict[str, bytes]:
        """The sources of the modules that were read, by `name_of`."""
        return {name_of(path, self._roots): source for path, source in self.sources.items()}

    def keep(self, folder: Path) -> dict[str, str]:
        """Writes the sources into a run's results.

        @return SHA-256 of the modules that were read, by `name_of`
        """
        scripts = {}
        for part in self._used:
            for path, text in sources_of(part).items():
                scripts[name_of(path, self._roots)] = text.encode()
        modules = self.modules()
        for name, source in {**scripts, **modules}.items():
            target = folder / FOLDER / name
            target.parent.mkdir(parents=True, exist_ok=True)
            target.write_bytes(source)
        return {name: hashlib.sha256(source).hexdigest() for name, source in modules.items()}


def _refusal(use: Use, expected: str, hint: str = "") -> _core.ScenarioError:
    name = use.name.rpartition("/")[2].replace(".py:", ":")
    return _core.ScenarioError(use.diagnose(expected, name or None, hint))


def with_script(uses: Sequence[Use], objects: Objects) -> Objects:
    """Return the objects, together with the plug-ins that a scenario names in the running script.

    Importing that script would run it again.

    @throws RuntimeError within the import of a module that a scenario names
    """
    if OwnCode.importer == threading.get_ident():
        raise RuntimeError(
            "a module that a scenario names starts a run when it is imported; "
            "move that call under 'if __name__ == \"__main__\":'"
        )
    script = sys.modules["__main__"]
    path = os.path.realpath(getattr(script, "__file__", None) or "")
    found = Objects(objects)
    for use in uses:
        name, _, attribute = use.name.rpartition(":")
        if use.name not in found and hasattr(script, attribute):
            module = locate(use.name)
            if name == "__main__" or (module and os.path.realpath(module.path) == path):
                found[use.name] = getattr(script, attribute)
    return found


def sources_of(part: Any) -> Mapping[str, str]:
    """Return the text of the script or notebook cell that defines an object, by file name."""
    paths = dict.fromkeys(
        member.__code__.co_filename for member in members_of(part) if hasattr(member, "__code__")
    )
    sources = {}
    for path in paths:
        linecache.checkcache(path)
        text = "".join(linecache.getlines(path))
        if text:
            sources[path] = text
    return sources


def check(uses: Sequence[Use], objects: Objects) -> dict[str, bytes]:
    """Load the plug-ins, so that a sweep is refused before its runs fail on them.

    @return as `OwnCode.modules`
    @throws as `OwnCode.load`
    """
    code = OwnCode(uses, objects)
    with code.active():
        distinct = {(use.kind, use.name, *(use.parameters or ())): use for use in uses}
        for use in distinct.values():
            code.load(use)
    return code.modules()
