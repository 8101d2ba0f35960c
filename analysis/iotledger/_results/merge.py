# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The merged files at the top of a sweep's folder, made from its runs' folders.

A merged table may be a hard link to a run's table. So no table is ever opened for writing: a new file replaces it.
"""

from __future__ import annotations

import contextlib
import csv
import io
import threading
import warnings
from concurrent.futures import Future
from dataclasses import replace
from pathlib import Path
from typing import IO, TYPE_CHECKING, Any, Callable, Mapping, Sequence

from .._base import described, files
from .._base.heading import read_heading
from .._base.points import Point, cells, expand
from .._base.text import noun
from .._judging.advice import FILE as ADVICE
from .._judging.findings import FILE as FINDINGS
from .._store import chart_files, cpp_results, folders, growth, manifest, trace_files
from .._store.inputs import STAGES, UP, Inputs
from .._store.manifest import ResultError
from .._store.table_files import TableFiles, read_header

if TYPE_CHECKING:
    from .._subjects.tables import Tables

TABLES = tuple(f"{name}.csv" for name in described.TABLES)
# These are merged only if all runs have them.
OF_ALL_RUNS = ("operations", "telemetry", "requests", "streams", "transactions", "blocks", "resources", "events",
               "caliper", "messages")
BLOCK = 1 << 18  # bytes that are copied at a time
MOST_STORED_TWICE = 16_000_000  # bytes of the tables of a result with a single run
POINT = "point"  # the first column of a merged table
UNFINISHED = folders.UNFINISHED
AS_PARQUET = {name: name.replace(".csv", ".parquet") for name in TABLES if name != "caliper.csv"}  # if asked for
DERIVED = ("summary.csv", "report.html", "latency.png", "parts.png", "answer.png", ADVICE, FINDINGS,
           *AS_PARQUET.values(),
           "computation-costs.csv", "computation-costs.tex", "communication-costs.csv", "communication-costs.tex")


def list_derived(out: Path) -> tuple[str, ...]:
    """Return the names of DERIVED, and those of the charts that belong to the merged tables in a folder."""
    return (*DERIVED, *chart_files.list_files(out))


def publish(out: Path, points: Sequence[Point], repetitions: int, scenario_yaml: str,
            answer: Callable[..., None] | None = None) -> Tables:
    """Writes the merged tables, the summary, the report and the plots, and last the manifest.

    The runs must have been made or checked just before. If there is only one, and it is large, its tables are replaced
    by hard links to the merged ones.

    @param answer called with the tables, their summary and the scenario, before there are a report and plots
    @return the merged tables, as far as they were read
    """
    runs = runs_of(out, points, repetitions)
    tables = publish_runs(out, runs, repetitions, scenario_yaml, answer=answer, are_checked=True)
    if len(runs) == 1 and not points[0].values and not wants_parquet(scenario_yaml):
        merged = {name: written for name, written in manifest.load(out)["files"].items() if name in TABLES}
        if sum(written["bytes"] for written in merged.values()) > MOST_STORED_TWICE:
            manifest.link_files(runs[0][1], out, merged)
    return tables


def runs_of(out: Path, points: Sequence[Point], repetitions: int) -> list[tuple[Point, Path]]:
    """The point and the folder of each run of a sweep."""
    return [(point, out / point.folder / f"run{run}")
            for point in points for run in range(1, (point.runs or repetitions) + 1)]


def publish_runs(out: Path, runs: Sequence[tuple[Point, Path]], repetitions: int, scenario_yaml: str, state: str = "",
                 answer: Callable[..., None] | None = None, are_checked: bool = False,
                 scenario: Mapping[str, Any] | None = None) -> Tables:
    """Does so for some runs, which it does not change. The merged files have today's format, whatever the runs have.

    @param state of the sweep, for the report, if it has not ended @param are_checked as `_checked` has it
    @param scenario as `manifest.of_sweep` has it
    """
    from .._wording import report

    to_parquet = wants_parquet(scenario_yaml)
    points = list({point.number: point for point, _ in runs}.values())
    repetitions = max(point.runs or repetitions for point in points)
    manifests = [_checked(folder, are_checked) for _, folder in runs]
    merge_tables(out, runs)
    secured = _secure_meanwhile(out, [] if to_parquet else [name for name in TABLES if (out / name).is_file()])
    tables = report.build(out, points, repetitions, scenario_yaml, state, answer)
    derived = list_derived(out)
    if to_parquet:  # now that the report has read them
        from .._store import columns, parquet

        texts = columns.texts_of(point.values for point in points)
        for name in AS_PARQUET:
            if (out / name).is_file():
                parquet.convert(out / name, texts)
    made = [name for name in ("scenario.yaml", *TABLES, *derived) if (out / name).is_file()]
    facts = manifest.of_sweep(scenario_yaml, points, repetitions, manifests, scenario)
    manifest.write(out, {**facts, UNFINISHED: state} if state else facts, made, secured.result())
    return tables


def _secure_meanwhile(out: Path, names: Sequence[str]) -> Future[dict[str, Any]]:
    """Has another thread call `manifest.secure` for some files. Unlike an executor's, it does not delay Ctrl-C."""
    secured: Future[dict[str, Any]] = Future()

    def secure() -> None:
        try:
            secured.set_result({name: manifest.secure(out / name) for name in names})
        except Exception as error:
            secured.set_exception(error)

    threading.Thread(target=secure, daemon=True).start()
    return secured


def wants_parquet(scenario_yaml: str) -> bool:
    """Whether a resolved scenario asks for Parquet. @throws ResultError if nothing here writes that"""
    if not read_heading(scenario_yaml).is_parquet:
        return False
    from .._store import parquet

    return bool(parquet.find_engine())


def _checked(folder: Path, was_checked: bool) -> dict[str, Any]:
    """The manifest of a run whose tables are as they were written. @throws ResultError

    @param was_checked whether its checksums were just computed, so that only a changed run has to be read again
    """
    facts = manifest.load(folder)
    manifest.check(folder, facts, contents=not (was_checked and manifest.is_untouched(folder, facts)))
    return facts


def rebuild(out: Path, answer: Callable[..., None] | None = None) -> Tables:
    """Makes the merged files anew from a sweep's runs. @param answer as `publish` has it @throws ResultError"""
    if not (out / manifest.NAME).exists() and (out / STAGES).is_dir():
        raise ResultError(f"{out}: expected a finished result, got stages of --precision; repeat its command to resume")
    if not (out / manifest.NAME).exists() and any(out.glob(f"{folders.POINTS}/run*/{manifest.NAME}")):
        return _publish_unfinished(out, answer)
    if not (out / manifest.NAME).exists() and (reason := cpp_results.explain_missing(out)):
        raise ResultError(f"{out}: expected a folder of finished results, found no {manifest.NAME}{reason}")
    facts = manifest.load(out)
    if "points" not in facts:
        raise ResultError(f"{out}: expected the results of a scenario, got those of one run")
    try:
        repetitions, written = facts["repetitions"], facts["files"]["scenario.yaml"]
        manifest.check_file(out / "scenario.yaml", written)
        text = (out / "scenario.yaml").read_text(encoding="utf-8")
        points = points_of(facts, text)
    except (KeyError, TypeError):
        raise ResultError(f"{out / manifest.NAME}: expected the manifest of a sweep") from None
    return publish_runs(out, runs_of(out, points, repetitions), repetitions, text, answer=answer,
                        scenario=facts["scenario"])


def _publish_unfinished(out: Path, answer: Callable[..., None] | None) -> Tables:
    """Makes merged files in a folder of their own from the runs of a sweep that have finished; it may be going on."""
    from .. import _core
    from .._evaluation.conditions import asks_for_trials

    scenario = _core.Scenario.load(str(out / "scenario.yaml"))
    points = expand(scenario)
    text = scenario.to_yaml()
    there = _locate_points(out, points, text)
    runs = [(point, folder) for point in points if point.number in there for run in range(1, scenario.repetitions + 1)
            if ((folder := there[point.number] / f"run{run}") / manifest.NAME).is_file()]
    if not runs:
        raise ResultError(f"{out}: expected the runs of its scenario.yaml, found those of another")
    total = len(points) * scenario.repetitions
    state = f"{len(runs)} of {total} {noun(total, 'runs')} had finished" * (len(runs) < total)
    if not state and asks_for_trials(scenario):
        state = "the runs before the capacity trials had finished"
    withdraw_unfinished(out)
    (out / UNFINISHED).mkdir(exist_ok=True)
    return publish_runs(out / UNFINISHED, runs, scenario.repetitions, Inputs(text).stored(text), state, answer)


def _locate_points(out: Path, points: Sequence[Point], scenario_yaml: str) -> dict[int, Path]:
    """Return the folders of a stored sweep's points by number. An interrupted extension may have renamed them."""
    inputs = Inputs(scenario_yaml, [point.yaml for point in points])
    names = growth.match(out, [replace(point, yaml=inputs.stored(point.yaml, UP)) for point in points])
    # A point may be stored in other words. It keeps its number; a swept file changes its label.
    others = {path.name: path.name for path in out.glob(folders.POINTS)
              if path.name not in names and any(path.glob("run*"))}
    numbers = {new.partition("-")[0]: out / old for old, new in (others | names).items()}
    return {int(number): folder for number, folder in numbers.items() if number.isdecimal()}


def withdraw_unfinished(out: Path) -> None:
    """Removes what was merged while not all runs had finished."""
    trace_files.remove(out / UNFINISHED)
    folders.remove_listed(out / UNFINISHED)
    with contextlib.suppress(OSError):  # not there, or somebody else has files in it
        (out / UNFINISHED).rmdir()


def open_cpp_result(result: cpp_results.CppResult, top: Path) -> Path:
    """Lays a C++ program's result out in an empty folder: a run as it is, others with their merged tables.

    @return the folder with the manifest @throws ResultError
    """
    runs = result.link(top)
    if result.is_single:
        return runs[0][1]
    merge_tables(top, runs)
    write_text(top / "scenario.yaml", result.scenario_yaml)
    points = list({point.number: point for point, _ in runs}.values())
    facts = manifest.of_sweep(result.scenario_yaml, points, result.repetitions,
                              [manifest.load(folder) for _, folder in runs], result.read_scenario()["scenario"])
    sizes = {name: {"bytes": (top / name).stat().st_size} for name in TABLES if (top / name).is_file()}
    manifest.write(top, {**facts, UNFINISHED: result.unfinished} if result.unfinished else facts, sizes, sizes)
    return top


def points_of(facts: Mapping[str, Any], scenario_yaml: str) -> list[Point]:
    """The points that a sweep's manifest lists, their keys in the order of the scenario."""
    keys = read_heading(scenario_yaml).swept
    return [Point(entry["point"], {key: entry["values"][key] for key in keys if key in entry["values"]},
                  entry["folder"], "", runs=entry.get("runs", 0), stretch=entry.get("stretch", 1),
                  steady_loads=tuple(entry["steadyLoads"]) if "steadyLoads" in entry else None)
            for entry in facts["points"]]


def _lacks_balance(run: TableFiles) -> bool:
    """Whether a run has no message balance, although it may have had a broker."""
    if "balance" in run:
        return False
    if "nodes" not in run:
        return True
    with run.open("nodes", ["role"]) as file:
        return any(row["role"] == "broker" for row in csv.DictReader(map(bytes.decode, file)))


def merge_tables(out: Path, runs: Sequence[tuple[Point, Path]]) -> None:
    """Joins each kind of table that any run has (of OF_ALL_RUNS: all), with the point and its values in front."""
    swept = cells(list({point.number: point for point, _ in runs}.values()))
    opened = [(point, TableFiles(folder)) for point, folder in runs]
    for name in described.TABLES:
        parts = [(point, run) for point, run in opened if name in run]
        if len(parts) < (len(runs) if name in OF_ALL_RUNS else 1):
            continue
        if name == "balance" and (lacking := sum(_lacks_balance(run) for _, run in opened)):
            warnings.warn(f"{out}: {lacking} of {len(runs)} runs {'has' if lacking == 1 else 'have'} no message "
                          "balance; the balance and the deliveries cover only the other runs", stacklevel=2)
        with files.replacing(out / f"{name}.csv") as draft:
            if not (_is_merged(parts, name) and manifest.link(parts[0][1].path(name), draft)):
                with open(draft, "wb") as target:
                    _join(target, name, parts, swept)


def _is_merged(parts: Sequence[tuple[Point, TableFiles]], name: str) -> bool:
    """Whether these have just one table, which `publish` has replaced by what merging would give."""
    point, run = parts[0]
    if len(parts) > 1 or point.number != 1 or point.values or not run.is_current(name):
        return False
    return run.list_columns(name)[:1] == [POINT]


def _join(target: IO[bytes], name: str, parts: Sequence[tuple[Point, TableFiles]],
          swept: Mapping[int, Mapping[str, str]]) -> None:
    """Copies rows as text: a large sweep has millions. @param swept cells of each point, by column"""
    headers = [run.list_columns(name) for _, run in parts]
    owns = [header[header[:1] == [POINT]:] for header in headers]  # programs may record other columns in each run
    columns = list(dict.fromkeys(column for own in sorted(owns, key=len, reverse=True) for column in own))
    target.write(_cells([POINT, *swept[parts[0][0].number], *columns]) + b"\n")
    for (point, run), header, own in zip(parts, headers, owns):
        with run.open_as(name, [POINT] * (header != own) + columns) as source:
            read_header(source)
            _copy_rows(source, target, b"1," * (header != own),
                       _cells([str(point.number), *swept[point.number].values()]) + b",")


def _copy_rows(source: IO[bytes], target: IO[bytes], old: bytes, new: bytes) -> None:
    """@param old, new the cells in front of each row, before and after"""
    open_quote = False  # a quoted cell may hold line ends (RFC 4180)
    while block := source.read(BLOCK) + source.readline():
        if not open_quote and b'"' not in block:
            target.writelines((new, block[len(old):-1].replace(b"\n" + old, b"\n" + new), block[-1:]))
            continue
        for line in block.splitlines(keepends=True):
            target.write(line if open_quote else new + line[len(old):])
            open_quote ^= bool(line.count(b'"') % 2)


def _cells(cells: Sequence[str]) -> bytes:
    text = io.StringIO()
    csv.writer(text, lineterminator="").writerow(cells)
    return text.getvalue().encode()


def has_text(path: Path, text: str) -> bool:
    """Whether a file is there, with this text."""
    return path.is_file() and path.read_bytes() == text.encode()


def write_text(path: Path, text: str) -> None:
    """Writes a file whole or not at all; leaves one alone that is right already."""
    if not has_text(path, text):
        files.write_bytes(path, text.encode())
