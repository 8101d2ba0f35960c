# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The files that a scenario names, and their copies in a result folder.

A resolved scenario names files by absolute paths. A stored one names the copies, by relative paths:

    inputs/DIGEST/board.yaml    a profile, a file of times, or recorded rates; other contents have
                                another folder
    inputs/DIGEST/contract/     the sources of a real chaincode, or its executable
    inputs/code/plant.py        the modules of one root, with those that they import; further roots
                                are code2, code3
    inputs/DIGEST/workspace/    the files of a Caliper workspace that its modules use
    inputs/.copies.json         the files that were copied here, with their SHA-256; no others are
                                ever removed
    recording.bin               what `serve` has recorded

`include`, configtx and Caliper files need no copy: a resolved scenario has their contents. So it
has those of collections and indexes, unless their files are the values of a sweep.
"""

from __future__ import annotations

import contextlib
import errno
import fcntl
import glob
import hashlib
import json
import os
import re
import shutil
import uuid
import warnings
from pathlib import Path, PurePath
from typing import Callable, Iterable, Iterator, Mapping, NamedTuple, Sequence

import yaml

from .._base.files import replacing
from . import manifest, mentions, modules, own_files, programs, workspaces
from .mentions import MARK, Kind, Mention, Place

FOLDER = "inputs"
COPIES = f"{FOLDER}/.copies.json"
RECORDING = "recording.bin"
STAGES = "stages"  # the folder with all runs of `precision`: a sweep for each point and length
RECORDING_KEY = "serve.recording"
UP = "../"  # from the scenario of a point to the result folder
PART = re.compile(rf"{FOLDER}/(?:[0-9a-f]{{12}}|code[0-9]*)(?=/)")  # a folder of copies

# Each root of the user's modules, and the folder of their copies.
Roots = tuple[tuple[str, str], ...]


class Input(NamedTuple):
    """A file that a scenario names."""

    kind: Kind
    resolved: str  # the value in the resolved scenario
    stored: str  # and in the stored one
    source: Path  # of a pathTemplate, with its marks
    digest: str  # SHA-256
    copies: Mapping[str, Path]  # the sources of files in the result folder, by their names there
    workspace_files: Sequence[str] | None = None  # of a workspace: those that count

    def origin(self, folder: Path) -> str:
        """Return its path relative to a result folder, which survives moving the whole study."""
        return os.path.relpath(self.source, folder)


def path_in(mention: Mention) -> str:
    """Return the path in a value, relative to the result folder and without a plug-in's name."""
    path = mention.value.rpartition(":")[0] if mention.kind is Kind.CODE else mention.value
    return path.removeprefix(UP)


def files_of(kind: Kind, path: Path) -> dict[str, Path]:
    """The files that a path stands for, by their names below the last folder without a mark."""
    if kind is Kind.PROGRAM:
        return programs.files_of(path)
    if kind is Kind.CONTENTS and path.is_dir():  # of indexes, or of a chaincode that has them
        top = path / "META-INF" if (path / "META-INF").is_dir() else path
        files = sorted(file for file in top.rglob("*") if file.is_file())
        return {os.path.relpath(file, path.parent): file for file in files}
    if kind is not Kind.TEMPLATE or not MARK.search(str(path)):
        return {path.name: path} if path.is_file() else {}
    base = _base_of(path)
    pattern = mentions.pattern_of(str(path))
    found = sorted(glob.glob("*".join(map(glob.escape, MARK.split(str(path))))))
    return {
        os.path.relpath(file, base): Path(file)
        for file in found
        if pattern.fullmatch(file) and os.path.isfile(file)
    }


def _base_of(template: Path) -> Path:
    return next(folder for folder in template.parents if not MARK.search(str(folder)))


def digest_of(kind: Kind, path: Path) -> str:
    """SHA-256 of a file, or over all that a path stands for; empty if there is none."""
    digests = {name: manifest.file_digest(file) for name, file in files_of(kind, path).items()}
    if kind in (Kind.TEMPLATE, Kind.PROGRAM, Kind.CONTENTS) and digests:
        return hashlib.sha256(repr(digests).encode()).hexdigest()
    return "".join(digests.values())


def original_program(
    mention: Mention,
    folder: Path,
    origins: Mapping[str, str],
    warn: Callable[[str], None] = warnings.warn,
) -> str | None:
    """The path of a real chaincode in place of its copy, while the two are the same.

    Only the original has its node_modules, its vendor folder, and the files beside an executable.

    @param folder of the result @param origins as `Inputs.origins` has them
    @param warn is told if the original has been edited
    """
    stored = path_in(mention)
    if mention.kind is not Kind.PROGRAM or stored not in origins:
        return None
    original = Path(os.path.normpath(folder.absolute() / origins[stored]))
    digest = digest_of(Kind.PROGRAM, original)
    if digest[:12] == PurePath(stored).parts[1]:
        return str(original)
    if digest:
        warn(
            f"{original} has changed since this result was begun, so its copy in {FOLDER}/ runs "
            "instead. The copy has no hidden files, node_modules, vendor folder or files next to "
            "it; to use the original, run your own scenario again"
        )
    return None


class Inputs:
    """The files of one result: those that its scenario and the scenarios of its points name."""

    def __init__(
        self, scenario_yaml: str = "", points: Iterable[str] = (), is_single: bool = False
    ):
        """@param scenario_yaml, points resolved

        @param is_single whether the result is one of `il.run`
        """
        self.scenario_yaml = scenario_yaml
        self.modules: Mapping[str, bytes] = {}  # that the named ones import, by `modules.name_of`
        self._roots: dict[str, str] = {}  # the folder of copies, by root
        self._known: dict[tuple[str, str], Input | None] = {}  # by key and value
        self._has_recording = is_single  # whether the name RECORDING is taken
        self._texts = (scenario_yaml, *points)
        self._by_text = {text: self._find(text) for text in self._texts}

    def of(self, scenario_yaml: str) -> Mapping[Place, Input]:
        """The files of one of the resolved scenarios."""
        return self._by_text[scenario_yaml]

    def stored(self, scenario_yaml: str, prefix: str = "") -> str:
        """One of the resolved scenarios as the result has it.

        @param prefix from its place to the result folder
        """
        values = {place: prefix + file.stored for place, file in self.of(scenario_yaml).items()}
        if not values:
            return scenario_yaml
        return mentions.replace(scenario_yaml, lambda mention: values.get(mention.place))

    def origins(self, scenario_yaml: str, folder: Path) -> dict[str, str]:
        """Return the origins of a scenario's files by their stored values, for the manifest."""
        return {file.stored: file.origin(folder) for file in self.of(scenario_yaml).values()}

    def roots(self, folder: Path, scenario_yaml: str | None = None) -> Roots:
        """The roots of one scenario, or of all. @param folder of the result"""
        files = self._all() if scenario_yaml is None else self.of(scenario_yaml).values()
        used = {_part_of(file) for file in files}
        return tuple(
            (root, str(folder.absolute() / part))
            for root, part in self._roots.items()
            if part in used
        )

    def parts(self, scenario_yaml: str, prefix: str) -> tuple[tuple[str, str], ...]:
        """The stored and the resolved value of each plug-in of a scenario.

        @param prefix as `stored` has it
        """
        return tuple(
            (prefix + file.stored, file.resolved)
            for file in self.of(scenario_yaml).values()
            if file.kind is Kind.CODE
        )

    def write(self, folder: Path) -> None:
        """Makes the copies that a result folder lacks."""
        sources = {name: source for file in self._all() for name, source in file.copies.items()}
        copied = [name for name, source in sources.items() if _copy(source, folder / name)]
        copied += self.note_origins(folder, folder)
        _note_copies(folder, [name for name in copied if name != RECORDING])
        for name, text in self.modules.items():
            _add_module(name, text, self.roots(folder))

    def mark(self, folder: Path) -> None:
        """Marks the copies in a result folder as the user's own, once its runs have finished."""
        own_files.mark(*(folder / name for file in self._all() for name in file.copies))

    def note_origins(self, folder: Path, result: Path) -> list[str]:
        """Writes into each copy of a workspace where its original is, and returns these files.

        @param folder has the copies
        @param result the folder in which they will be read
        """
        names = []
        for file in self._all():
            if file.workspace_files is not None:
                copy = result / file.stored
                note = workspaces.describe_origin(file.source, file.workspace_files, copy)
                names.append(f"{file.stored}/{workspaces.ORIGIN}")
                _write(folder / names[-1], note)
                own_files.mark(folder / names[-1])
        return names

    def check_place(self, folder: Path) -> None:
        """Refuses a folder that has the user's own files where the copies would go.

        @throws FileExistsError
        """
        for root, part in self._roots.items():
            place = folder / part
            if (
                any(place.rglob("*.py"))
                and part not in _parts_in(folder)
                and not place.samefile(root)
            ):
                raise FileExistsError(
                    errno.EEXIST, "this folder does not belong to a result", str(place)
                )

    def would_replace_recording(self, folder: Path) -> bool:
        """Whether `write` would replace another recording, which nobody can make again."""
        return any(
            file.stored == RECORDING
            and digest_of(file.kind, folder / RECORDING) not in ("", file.digest)
            for file in self._all()
        )

    def edited_programs(self, folder: Path) -> list[Path]:
        """The real chaincodes of which a result folder has only a copy with other contents."""
        return [
            file.source
            for file in self._all()
            if file.kind is Kind.PROGRAM
            and not (folder / file.stored).exists()
            and any(folder.glob(f"{FOLDER}/*/{glob.escape(programs.name_of(file.source))}"))
        ]

    def remove_older(self, folder: Path) -> None:
        """Removes the copies that a folder has, unless they are needed or were edited.

        Modules are copied again.
        """
        if not (folder / COPIES).is_file():
            return
        sources = [file.source.resolve() for file in self._all()]
        needed = {_part_of(file) for file in self._all() if file.kind is not Kind.CODE}
        with _copies_in(folder) as copies:
            for name in list(copies):
                path = folder / name
                part = "/".join(PurePath(name).parts[:2])
                if part in needed or any(
                    source.is_relative_to((folder / part).resolve()) for source in sources
                ):
                    continue
                if copies.pop(name) == digest_of(Kind.CODE, path):
                    path.unlink(missing_ok=True)
                with contextlib.suppress(OSError):  # it has other files, or is not there
                    for parent in PurePath(name).parents[:-2]:
                        (folder / parent).rmdir()
        with contextlib.suppress(OSError):
            (folder / FOLDER).rmdir()

    def _all(self) -> list[Input]:
        return [file for file in self._known.values() if file]

    def _find(self, text: str) -> dict[Place, Input]:
        found = {}
        for mention in mentions.find(text):
            key = (mention.key, mention.value)
            if key not in self._known:
                read = self._read_code if mention.kind is Kind.CODE else self._read_data
                self._known[key] = read(mention)
            if file := self._known[key]:
                found[mention.place] = file
        return found

    def _read_code(self, mention: Mention) -> Input | None:
        module, _, attribute = mention.value.rpartition(":")
        found = None if module in ("", "python", "__main__") else modules.locate(mention.value)
        if not found:
            return None
        number = str(len(self._roots) + 1) if self._roots else ""
        part = self._roots.setdefault(str(found.root), f"{FOLDER}/code{number}")
        name = found.path.relative_to(found.root)
        names = [name, *(package / "__init__.py" for package in name.parents[:-1])]
        return Input(
            Kind.CODE,
            mention.value,
            f"{part}/{name}:{attribute}",
            found.path,
            digest_of(Kind.CODE, found.path),
            {f"{part}/{path}": found.root / path for path in names},
        )

    def _read_workspace(self, mention: Mention) -> Input:
        source = Path(mention.value)
        paths = workspaces.find_files(source, self._texts)
        files = {os.path.relpath(path, source): path for path in paths}
        digests = {name: manifest.file_digest(path) for name, path in files.items()}
        digest = hashlib.sha256(repr(digests).encode()).hexdigest()
        # The copy is nested deeply enough to make room for the files outside the workspace.
        depth = max([1, *(PurePath(name).parts.count("..") for name in files)])
        stored = f"{FOLDER}/{digest[:12]}{'/workspace' * depth}"
        return Input(
            mention.kind,
            mention.value,
            stored,
            source,
            digest,
            {os.path.normpath(f"{stored}/{name}"): path for name, path in files.items()},
            list(files),
        )

    def _read_data(self, mention: Mention) -> Input | None:
        source = Path(mention.value)
        if mention.kind is Kind.WORKSPACE and source.is_absolute():
            return self._read_workspace(mention)
        if not source.is_absolute():
            if mention.kind is not Kind.PROFILE or mention.value == "none":
                return None
            from .. import _core

            place = _core.find_profile(mention.key, mention.value)
            if not place or place.is_shipped:
                return None
            source = Path(place.path)
        if not (digest := digest_of(mention.kind, source)):
            return None
        if mention.key == RECORDING_KEY and not self._has_recording:
            self._has_recording = True
            return Input(
                mention.kind, mention.value, RECORDING, source, digest, {RECORDING: source}
            )
        part = f"{FOLDER}/{digest[:12]}"
        name = source.name
        if mention.kind is Kind.TEMPLATE:
            name = str(source.relative_to(_base_of(source)))
        elif mention.kind is Kind.PROGRAM:
            name = programs.name_of(source)
        return Input(
            mention.kind,
            mention.value,
            f"{part}/{name}",
            source,
            digest,
            {f"{part}/{below}": file for below, file in files_of(mention.kind, source).items()},
        )


def _part_of(file: Input) -> str:
    return "/".join(PurePath(file.stored).parts[:2])


def _parts_in(folder: Path) -> set[str]:
    """The folders of copies that the result in a folder names."""
    parts = set()
    for path in (folder / "scenario.yaml", folder / manifest.NAME):
        with contextlib.suppress(OSError, ValueError, yaml.YAMLError):  # it is missing, or damaged
            if path.name == manifest.NAME:
                text = mentions.json_text(manifest.load(folder)["scenario"])
            else:
                text = path.read_text(encoding="utf-8")
            for mention in mentions.find(text):
                if part := PART.match(mention.value):
                    parts.add(part[0])
    return parts


@contextlib.contextmanager
def _copies_in(folder: Path) -> Iterator[dict[str, str]]:
    """Yield the digests of the copies in a result folder by name, and save the changes to them.

    A lock admits one process at a time.
    """
    handle = os.open(folder / FOLDER, os.O_RDONLY)
    try:
        with contextlib.suppress(OSError):  # without locks a name may get lost, and its copy stays
            fcntl.flock(handle, fcntl.LOCK_EX)
        copies = {}
        with contextlib.suppress(FileNotFoundError, ValueError, AttributeError):
            copies = {
                name: digest
                for name, digest in json.loads((folder / COPIES).read_bytes()).items()
                if PART.match(name) and ".." not in PurePath(name).parts
            }
        yield copies
        if copies:
            _write(folder / COPIES, json.dumps(copies, indent=2, sort_keys=True).encode())
        else:
            (folder / COPIES).unlink(missing_ok=True)
    finally:
        os.close(handle)


def _note_copies(folder: Path, names: list[str]) -> None:
    if names:
        with _copies_in(folder) as copies:
            copies.update({name: manifest.file_digest(folder / name) for name in names})


def leave_out_present(part: Path, folder: Path) -> None:
    """Removes the copies among a single run's files that a folder already has as the user's own.

    The run's manifest then does not list them.

    @param part has the run's files
    @param folder where they go, without the files of an older result
    """
    (part / COPIES).unlink(missing_ok=True)
    for name in manifest.files_in(part / FOLDER):
        copy = part / FOLDER / name
        if digest_of(Kind.CODE, folder / FOLDER / name) == manifest.file_digest(copy):
            copy.unlink()


def add_modules(run: Path, roots: Roots) -> None:
    """Adds the modules that a finished run has read to the copies.

    Some of them are imported only while the run simulates.
    """
    if not roots:
        return
    folder = run / modules.FOLDER
    for path in folder.rglob("*.py"):
        _add_module(path.relative_to(folder).as_posix(), path.read_bytes(), roots)


def _add_module(name: str, text: bytes, roots: Roots) -> None:
    """Copies a module to the copies of its root, or of all roots if it is from elsewhere."""
    matching = [copies for root, copies in roots if os.path.isfile(os.path.join(root, name))]
    for copies in matching[:1] or [copies for _, copies in roots]:
        target = Path(copies, name)
        if not target.is_file() or target.read_bytes() != text:
            _write(target, text)
            _note_copies(Path(copies).parents[1], [f"{FOLDER}/{Path(copies).name}/{name}"])
        own_files.mark(target)


def _write(target: Path, text: bytes) -> None:
    if not target.is_file() or target.read_bytes() != text:
        with replacing(target, _temporary(target)) as draft:
            draft.write_bytes(text)


def _copy(source: Path, target: Path) -> bool:
    """Copies a file, and returns whether the target was missing or had other contents."""
    if target.is_file() and manifest.file_digest(target) == manifest.file_digest(source):
        return False
    with replacing(target, _temporary(target)) as draft:
        shutil.copyfile(source, draft)
        executable_bits = source.stat().st_mode & 0o111
        draft.chmod(draft.stat().st_mode | executable_bits)
    return True


def _temporary(target: Path) -> Path:
    """Return a unique path for writing a file atomically, even if several runs write it at once."""
    target.parent.mkdir(parents=True, exist_ok=True)
    return target.with_name(f".{uuid.uuid4().hex}.part")
