# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""manifest.json: what a run was made from and what it cost the machine.

It is written last, when the files it lists are on disk, so a folder without it is no result, and
neither is one whose files are not as it lists them. Its digest says which input and which program
made it, so that a re-run can tell a finished run from one that has to be made again. It is the only
result file that holds facts of the machine or of the wall clock.

The fork server imports this module. So what only other processes need, such as PyYAML, is imported where it is used.
"""

from __future__ import annotations

import errno
import hashlib
import json
import os
import platform
import re
import resource
import time
from collections import Counter
from functools import lru_cache
from pathlib import Path, PurePath
from typing import TYPE_CHECKING, Any, Callable, Iterable, Mapping, Sequence

from .._base.files import replacing
from .._base.formats import RESULT_FORMAT, NewerFormat
from .._base.places import VERSION, find_commit

if TYPE_CHECKING:
    from .._base.traces import Traces
    from .._core import Diagnostic

NAME = "manifest.json"
FORMAT = RESULT_FORMAT  # of a manifest and of the files that it lists; `migrations.chain` has a step from each lower one
STORED_FORMAT = "storedFormat"  # in a manifest that `load` has migrated: the format that its folder has
SUCCESSOR = "successor"  # in the entry of a file that is being replaced: the entry of the file that takes its place
NOT_SIMULATED = "not-simulated"  # the code of an omission's warning
SCENARIO_WARNINGS = "scenarioWarnings"  # of a run: how many of its first warnings came from reading the whole sweep
TOTALS: dict[str, Callable[..., Any]] = {  # of a sweep's runs
    "wallSeconds": sum, "cpuSeconds": sum, "peakRssBytes": max, "eventsExecuted": sum, "simulatedSeconds": sum}


class ResultError(ValueError):
    """A results folder that cannot be used; one line that names the file."""


def file_digest(path: str | Path) -> str:
    """Hexadecimal SHA-256 of a file."""
    with open(path, "rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


@lru_cache(maxsize=None)
def program_digest(components: frozenset[str] = frozenset()) -> str:
    """SHA-256 over the compiled parts of the program that decide the outcome of a run.

    @param components that the run may call, as its scenario lists them
    """
    try:
        from .. import _core
    except ImportError:
        return "none"
    binary = getattr(_core, "__file__", None)
    if not binary:
        return str(getattr(_core, "__version__", "none"))
    digest = hashlib.sha256()
    for path in (Path(binary).resolve(), *_libraries(components)):
        digest.update(file_digest(path).encode())
    return digest.hexdigest()


# In a source directory, installed, or in an ns-3 tree, which adds its version and its build profile.
MAIN_LIBRARY = re.compile(r"/.*/(libiot-ledger-base|libns3[^/]*-iot-ledger(?!-fabric|-wifi)[^/]*)\.so$", re.MULTILINE)


def _libraries(components: frozenset[str]) -> list[Path]:
    """Our main library, and those that have the components. One that is missing is built."""
    try:
        maps = Path("/proc/self/maps").read_text(encoding="utf-8")
    except OSError:
        return []
    found = MAIN_LIBRARY.search(maps)
    if not found:
        return []
    from .. import _core

    files = {main := Path(found[0])}
    for component in components:
        if name := _core.component_library(component):
            files.add(file := main.with_name(name))
            if not file.is_file():
                _core.load_component(component)
    return sorted(file for file in files if file.is_file())


def versions(components: Iterable[str] = ()) -> dict[str, str]:
    """Versions of the program with some of its components, and of what it stands on."""
    found = {"iot-ledger": VERSION, "python": platform.python_version(),
             "program": program_digest(frozenset(components))}
    try:
        from .. import _core
    except ImportError:
        return found
    if hasattr(_core, "versions"):
        found.update(_core.versions())
    return found


def run_digest(scenario_yaml: str, run: int, objects: str = "", is_cut: bool = False,
               components: Iterable[str] = ()) -> str:
    """What identifies one run: its resolved scenario (with the seed), its number, the program.

    @param objects digest of the objects of a script that the scenario names, if it names any
    @param is_cut whether it is simulated in partitions, on however many cores
    @param components of the program that the scenario needs
    """
    text = json.dumps([scenario_yaml, run, program_digest(frozenset(components)),
                       *filter(None, [objects, is_cut])])
    return hashlib.sha256(text.encode()).hexdigest()


def identify(facts: Mapping[str, Any]) -> str:
    """What the manifests of two runs have in common only if the same happened in both."""
    names = ("digest", "profileDigests", "codeDigests", "objectsDigest", "eventsExecuted", "simulatedSeconds")
    return hashlib.sha256(json.dumps([facts.get(name) for name in names], sort_keys=True).encode()).hexdigest()[:16]


def clocks() -> tuple[float, float]:
    """The wall clock, and the CPU time of this process [s]."""
    return time.monotonic(), time.process_time()


def peak_rss_bytes() -> int:
    """The most memory this process had resident [B].

    Linux lets getrusage's figure be inherited from the process that started this one, hence VmHWM.
    """
    try:
        for line in Path("/proc/self/status").read_text().splitlines():
            if line.startswith("VmHWM:"):
                return int(line.split()[1]) * 1024
    except OSError:
        pass
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * 1024


def of_scenario(scenario_yaml: str, folder: Path) -> dict[str, Any]:
    """The part of a run's manifest that is known before the run. @param folder as `of_run` has it"""
    from .._base.heading import Heading
    from .._base.points import yaml_value
    from . import profile_facts

    scenario = yaml_value(scenario_yaml) or {}
    profiles = list(profile_facts.named_in(scenario_yaml, folder))
    return {"seed": Heading.of(scenario).seed, "scenario": scenario, "commit": find_commit(),
            profile_facts.FIELD: profile_facts.of_run(profiles),
            "shippedProfiles": [[profile.key, profile.value] for profile in profiles if profile.place.is_shipped]}


def of_run(scenario_yaml: str, run: int, statistics: Mapping[str, Any], began: tuple[float, float],
           digest: str, traces: Mapping[str, Any] | None = None,
           warnings: Sequence[Diagnostic] = (), written: Iterable[str] | None = None,
           origins: Mapping[str, str] | None = None, folder: Path = Path(),
           known: Mapping[str, Any] | None = None, components: Iterable[str] = ()) -> dict[str, Any]:
    """The manifest of one run, made in the process that ran it.

    @param statistics what `_core.run` returned: events, simulated_seconds, profile_digests, warnings, diagnostics;
           with code of the user's also code_digests and objects_digest; of a run that is cut, partitions
    @param began what `clocks` said when the run began
    @param traces what was written beside the rows, as `Traces.arguments` has it
    @param warnings what reading the scenario gave, which its resolved text no longer tells
    @param written keys of the scenario that somebody wrote: others have their values by default
    @param origins as `Inputs.origins` has them @param folder from which the scenario names its files
    @param known what `of_scenario` returns, if another process has already called it
    @param components as `run_digest` has them
    """
    known = known or of_scenario(scenario_yaml, folder)
    recording = _recording_in(known["scenario"])
    # A link profile of the user's is called by its path; two may have the same file name.
    profiles = {f"links/{digest[:12]}/{os.path.basename(name)}" if origins and os.path.isabs(name) else name: digest
                for name, digest in statistics.get("profile_digests", {}).items()}
    shipped = _shipped_digests(known) if origins else set()
    copied = [name for name, digest in profiles.items() if digest not in shipped]
    wall_seconds, cpu_seconds = (now - then for now, then in zip(clocks(), began))
    partitions = statistics.get("partitions", [])
    return {
        "digest": digest,
        "run": run,
        **known,
        "versions": versions(components),
        "profileDigests": {**profiles, **({recording: file_digest(folder / recording)} if recording else {})},
        **({"origins": dict(origins), "copiedProfiles": copied} if origins else {}),
        **({"codeDigests": statistics["code_digests"], "objectsDigest": statistics.get("objects_digest", "")}
           if "code_digests" in statistics else {}),
        "wallSeconds": wall_seconds,
        "cpuSeconds": cpu_seconds + sum(own["cpuSeconds"] for own in partitions),
        "peakRssBytes": peak_rss_bytes() + sum(own["peakRssBytes"] for own in partitions),
        **({"partitions": partitions} if partitions else {}),
        "traces": dict(traces or {}),
        **_join_warnings(warnings, statistics.get("warnings", ()), statistics.get("diagnostics", ())),
        **({} if written is None else {"written": sorted(written)}),
        "eventsExecuted": statistics.get("events", 0),
        "simulatedSeconds": statistics.get("simulated_seconds", 0.0),
        "host": {"name": platform.node(), "machine": platform.machine(),
                 "system": f"{platform.system()} {platform.release()}"},  # platform() would start a program
    }


def _recording_in(scenario: Mapping[str, Any]) -> str | None:
    return (scenario.get("serve") or {}).get("recording")


def of_sweep(scenario_yaml: str, points: Sequence[Any], repetitions: int,
             runs: Sequence[Mapping[str, Any]], scenario: Mapping[str, Any] | None = None) -> dict[str, Any]:
    """The merged manifest of a finished sweep, from its runs' manifests in order.

    @param scenario what the text says in today's format, if that is a stored one
    @throws ResultError if they were made with different versions of a module of the user's
    """
    from .._base.heading import Heading
    from .._base.points import yaml_value

    scenario = scenario or yaml_value(scenario_yaml) or {}
    profiles: dict[str, str] = {}
    code: dict[tuple[frozenset[str], str], str] = {}  # by the folders of a run's named modules, and name
    origins = {name: origin for run in runs for name, origin in run.get("origins", {}).items()}
    for run in runs:
        roots = frozenset(os.path.dirname(name) for name in run.get("origins", ()) if ".py:" in name)
        for path, digest in run.get("codeDigests", {}).items():
            if code.setdefault((roots, path), digest) != digest:
                raise ResultError(f"{path}: expected the same code in all runs, but it was changed between them; "
                                  "running the scenario again repeats the older runs")
        profiles.update((name.removeprefix("../"), digest) for name, digest in run["profileDigests"].items())
    return {
        "seed": Heading.of(scenario).seed,
        "scenario": scenario,
        "versions": runs[0]["versions"] if runs else versions(),
        "commit": ", ".join(dict.fromkeys(filter(None, (run.get("commit") for run in runs)))),
        "profileDigests": profiles,
        **({"codeDigests": {path: digest for (_, path), digest in code.items()}} if code else {}),
        **({"origins": origins} if origins else {}),
        **_merge_warnings(runs),
        **({"written": runs[0]["written"]} if runs and "written" in runs[0] else {}),
        # The record of a C++ program's run has no facts of the machine.
        **{key: join(run.get(key, 0) for run in runs) for key, join in TOTALS.items()
           if any(key in run for run in runs)},
        "repetitions": repetitions,
        "points": [{"point": point.number, "folder": point.folder, "values": dict(point.values),
                    **({"runs": point.runs, "stretch": point.stretch} if point.runs else {}),
                    **({} if point.steady_loads is None else {"steadyLoads": list(point.steady_loads)})}
                   for point in points],
        "runs": [summarize_run(run) for run in runs],
    }


def summarize_run(facts: Mapping[str, Any]) -> dict[str, Any]:
    """What a sweep's manifest keeps of a run's, so that the run's folder may be deleted."""
    names = ("run", "digest", "wallSeconds", "peakRssBytes", "eventsExecuted", "simulatedSeconds")
    summary = {name: facts[name] for name in names if name in facts}
    summary["format"] = facts.get(STORED_FORMAT, FORMAT)
    if version := facts.get("versions", {}).get("iot-ledger"):
        summary["version"] = version
    if "partitions" in facts:
        summary["cores"] = len(facts["partitions"])
    return summary


def _merge_warnings(runs: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """The fields `warnings` and `diagnostics`, with an entry for each line.

    A cost that one run has charged is in use, whatever the other runs say.
    """
    by_line: dict[str, Any] = {}
    uncharged: Counter[str] = Counter()  # runs, by the key of a cost
    for run in runs:
        diagnostics = run.get("diagnostics", ())
        by_line.update(zip(run.get("warnings", ()), diagnostics))
        uncharged.update({warning["key"] for warning in diagnostics if warning["code"] == "unused-cost"})
    kept = {line: warning for line, warning in by_line.items()
            if warning["code"] != "unused-cost" or uncharged[warning["key"]] == len(runs)}
    return {"warnings": list(kept), "diagnostics": list(kept.values())}


def files_in(folder: str | Path) -> list[str]:
    """Names of all files below a folder, relative to it."""
    return [path.relative_to(folder).as_posix() for path in Path(folder).rglob("*")
            if path.is_file()]


def write(folder: str | Path, facts: Mapping[str, Any], names: Iterable[str],
          secured: Mapping[str, Mapping[str, Any]] | None = None) -> None:
    """Writes a manifest, whole or not at all, when the files it lists are on disk.

    @param facts of today's format, unless they name another; a migrated manifest is changed by `set_files`
    @param names of the result's files, relative to the folder
    @param secured what `secure` has already returned for some of them
    """
    assert STORED_FORMAT not in facts, "its files do not have the format of these facts"
    folder = Path(folder)
    files = {name: (secured or {}).get(name) or secure(folder / name) for name in names}
    for place in {place for name in files for place in PurePath(name).parents}:
        _sync(folder / place)
    _store(folder, {"format": FORMAT, **facts, "files": files})


def set_files(folder: Path, names: Iterable[str]) -> None:
    """Has the manifest of a finished result list other files. All else stays as it is stored, also the format."""
    facts = read_stored(folder)
    write(folder, facts, names, facts["files"])


def _store(folder: Path, facts: Mapping[str, Any]) -> None:
    with (replacing(folder / NAME) as draft,
          open(draft, "w", encoding="utf-8", errors="backslashreplace") as file):  # as JSON escapes
        json.dump(facts, file, indent=2, sort_keys=True, ensure_ascii=False)
        file.write("\n")
        file.flush()
        os.fsync(file.fileno())


def update_warnings(folder: Path, warnings: Sequence[Diagnostic]) -> None:
    """Gives a finished run the warnings of the sweep that reuses it, in place of those of the sweep that made it."""
    facts = read_stored(folder)
    if (count := facts.get(SCENARIO_WARNINGS)) is None:  # they cannot be told from the run's own
        return
    joined = _join_warnings(warnings, facts["warnings"][count:], facts["diagnostics"][count:])
    if joined["warnings"] != facts["warnings"]:
        _store(folder, {**facts, **joined, SCENARIO_WARNINGS: len(warnings)})


def _join_warnings(of_scenario: Sequence[Diagnostic], lines: Sequence[str],
                   diagnostics: Sequence[Mapping[str, Any]]) -> dict[str, list[Any]]:
    """The fields `warnings` and `diagnostics`: the scenario's, then the run's, but each omission only once."""
    stated = [warning.to_dict() for warning in of_scenario]
    omitted = {warning["reason"] for warning in stated if warning["code"] == NOT_SIMULATED}
    own = [(line, warning) for line, warning in zip(lines, diagnostics) if warning["reason"] not in omitted]
    return {"warnings": [*map(str, of_scenario), *(line for line, _ in own)],
            "diagnostics": [*stated, *(warning for _, warning in own)]}


def link_files(folder: Path, source: Path, files: Mapping[str, Mapping[str, Any]]) -> None:
    """Replaces files of a result by hard links to those of the same names in another folder, if that is possible.

    The result is valid at every moment: while the files are exchanged, its manifest describes both versions.
    A result of another format than today's keeps its files.

    @param files what the other folder's manifest says of them
    """
    facts = read_stored(folder)
    if facts["format"] != FORMAT:
        return
    files = {name: new for name, new in files.items() if facts["files"][name] != new}
    parts = {name: folder / f"{name}.part" for name in files}
    try:
        if not files or not all(link(source / name, part) for name, part in parts.items()):
            return
        both = {name: {**facts["files"][name], SUCCESSOR: new} for name, new in files.items()}
        _store(folder, {**facts, "files": facts["files"] | both})
        _sync(folder)
        for name, part in parts.items():
            os.replace(part, folder / name)
        _sync(folder)
        _store(folder, {**facts, "files": facts["files"] | files})
    finally:
        for part in filter(Path.exists, parts.values()):
            part.unlink()


def link(source: Path, target: Path) -> bool:
    """Makes a hard link, in place of any file of that name. @return whether the file system allows it"""
    try:
        target.unlink(missing_ok=True)
        os.link(source, target)
    except OSError:
        return False
    return True


def secure(path: Path) -> dict[str, Any]:
    """Has a file on disk. @return what the manifest says of it"""
    with open(path, "rb") as file:
        digest = hashlib.file_digest(file, "sha256").hexdigest()
        os.fsync(file.fileno())
        return {"bytes": file.tell(), "sha256": digest}


def _sync(folder: Path) -> None:
    """Has the names in a folder on disk, where the file system can do that."""
    handle = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(handle)
    except OSError as error:
        if error.errno != errno.EINVAL:  # fsync(2): not for such a file, as on some network drives
            raise
    finally:
        os.close(handle)


def load(folder: str | Path) -> dict[str, Any]:
    """The manifest in a folder, in today's format. @throws ResultError if there is none that this version can read"""
    return migrate(read_stored(folder), Path(folder))


def migrate(facts: dict[str, Any], folder: Path) -> dict[str, Any]:
    """A manifest in today's format. @param facts as `read_stored` returns them @param folder where they lie"""
    if facts["format"] == FORMAT:
        return facts
    from .migrations import chain

    return {**chain.upgrade(facts, folder).facts, STORED_FORMAT: facts["format"]}


def refuse_newer(path: Path, facts: Any) -> None:
    """@throws NewerFormat if the JSON value in a file has a higher `format` than today's"""
    if isinstance(facts, dict) and isinstance(number := facts.get("format"), int) and number > FORMAT:
        raise NewerFormat(f"{path}: format: expected at most {FORMAT}, got {number}; update iot-ledger to open "
                          "this result")


def read_stored(folder: str | Path) -> dict[str, Any]:
    """The manifest in a folder, in the format that it is stored in. @throws as `load` does"""
    path = Path(folder) / NAME
    again = "running the scenario again recreates the results"
    try:
        facts = json.loads(path.read_bytes())
    except (FileNotFoundError, NotADirectoryError):
        raise ResultError(f"{folder}: expected a folder of finished results, found no "
                          f"{NAME}") from None
    except (OSError, ValueError, RecursionError) as error:
        reason = getattr(error, "strerror", None) or "no JSON"
        raise ResultError(f"{path}: expected a manifest, got {reason}; {again}") from None
    if isinstance(facts, dict) and "format" not in facts:
        from .migrations import entry

        facts = entry.with_format(facts, Path(folder))
    refuse_newer(path, facts)
    if (not isinstance(facts, dict) or type(facts.get("format")) is not int or facts["format"] < 0
            or not isinstance(facts.get("files"), dict) or not isinstance(facts.get("scenario"), dict)
            or any(name.startswith("/") or ".." in PurePath(name).parts for name in facts["files"])):
        raise ResultError(f"{path}: expected a manifest as iot-ledger writes it; {again}")
    return facts


def check(folder: str | Path, facts: Mapping[str, Any], traces: Traces | None = None,
          contents: bool = True) -> None:
    """Compares a result's files with what its manifest says of them.

    @param traces of a run, what is to be there beside the tables; by default, none
    @param contents whether they are read, too; their sizes alone are a matter of microseconds
    @throws ResultError that names the first file that is not as it was written
    """
    from .._base.traces import Traces

    traces = traces or Traces()
    for name, written in facts["files"].items():
        if traces.include(name):
            check_file(Path(folder) / name, written, contents)


def is_untouched(folder: Path, facts: Mapping[str, Any]) -> bool:
    """Whether the file system says that no file of a result has changed since its manifest was written."""
    try:
        written = (folder / NAME).stat().st_mtime_ns
        return all((folder / name).stat().st_mtime_ns <= written for name in facts["files"])
    except OSError:
        return False


def check_file(path: Path, written: Mapping[str, Any], contents: bool = True) -> None:
    """Does the same for one file. @param written what the manifest says of it"""
    try:
        size = path.stat().st_size
        if SUCCESSOR in written and size == written[SUCCESSOR]["bytes"]:
            written = written[SUCCESSOR]
        if size != written["bytes"]:
            found = f"{size:,}"
        elif contents and "sha256" in written and file_digest(path) != written["sha256"]:
            found = "others"
        else:
            return
    except OSError as error:
        found = f"none ({error.strerror})"
    raise ResultError(f"{path}: expected the {written['bytes']:,} bytes that were written, got "
                      f"{found}; running the scenario again recreates the file")


def list_runs(facts: Mapping[str, Any]) -> list[tuple[int, Path]]:
    """Return the point of each run that a sweep has merged, and its folder within the sweep's."""
    runs = []
    for point in facts.get("points", ()):
        for run in range(1, point.get("runs", facts["repetitions"]) + 1):
            runs.append((point["point"], Path(point["folder"], f"run{run}")))
    return runs


def is_finished(folder: str | Path, digest: str, traces: Traces | None = None,
                contents: bool = True, folders: Sequence[str] = ()) -> bool:
    """Whether a folder holds the run that @p digest names, whole and made with today's profiles and code.

    @param traces, contents as `check` has them @param folders as `has_code` has them
    """
    try:
        facts = load(folder)
        if (facts.get("digest") != digest or (traces and not traces.are_among(facts["traces"]))
                or not _has_profiles(facts, Path(folder).parent) or not has_code(facts.get("codeDigests", {}), folders)):
            return False
        check(folder, facts, traces, contents)
    except ResultError:
        return False
    return True


def has_code(digests: Mapping[str, str], folders: Sequence[str]) -> bool:
    """Whether modules are as a run read them. @param digests its codeDigests @param folders to look for them in"""
    from . import modules

    return all((path := modules.find(name, folders or ["/"])) and file_digest(path) == digest
               for name, digest in digests.items())


def _has_profiles(facts: Mapping[str, Any], point: Path) -> bool:
    """Whether the shipped profiles and the recording are as a run had them. Its digest covers copies of profiles."""
    recording = _recording_in(facts["scenario"])
    today = _shipped_digests(facts)
    if recording and (point / recording).is_file():
        today.add(file_digest(point / recording))
    return all(digest in today for name, digest in facts["profileDigests"].items()
               if name not in facts.get("copiedProfiles", ()))


def _shipped_digests(facts: Mapping[str, Any]) -> set[str]:
    """Today's digests of the shipped profiles that a run's scenario names. @param facts as `of_scenario` has them"""
    if not facts.get("shippedProfiles"):
        return set()
    from .. import _core

    places = (_core.find_profile(key, name) for key, name in facts["shippedProfiles"])
    return {place.digest for place in places if place}
