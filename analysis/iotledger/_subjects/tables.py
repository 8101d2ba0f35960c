# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The merged tables of a sweep, each read as its `Subject` says."""

from __future__ import annotations

import io
import itertools
import re
from collections import Counter
from functools import cached_property
from pathlib import Path
from typing import Any, Iterable, Iterator, Mapping, Sequence

import numpy as np
import pandas as pd

from .._base.described import FAULTS, TABLES
from .._base.frames import condensed, extended, joined, places, selected
from .._base.points import Point, parse_quantity, short_labels, short_names, yaml_value
from .._base.text import listed, setting
from .._figures.marks import Marks
from .._store import description, manifest, parquet, records, row_digests
from .._store.folders import parse_scenario
from .._store.table_files import TableFiles
from .._store.whole import Moments, Whole, measure
from . import SUBJECTS
from .events import LOAD_BEGAN
from .outcomes import Activity, activities_of
from .subject import Subject

BY_NAME = {subject.name: subject for subject in SUBJECTS}
WITHOUT_SWEEP = (Point(1, {}, "0001", ""),)
MOST_ROWS = 1_000_000  # of a sampled table that are kept: these take about 1 GB of memory
MOST_COURSES = 9  # points whose first run is shown over time, if there are faults
LIST_ENTRY = re.compile(r"\[.*?\]")  # in a key
CHUNK = 250_000  # rows that are read at a time


class Tables:
    """The tables in the folder of a sweep, or of one run as its point 1, each read when it is first asked for.

    `tables.blocks` has the rows of blocks.csv, if any, and `"blocks" in tables` tells whether it is there.
    Every row has its `point`, the swept values of which have short labels in `values`. Of a sampled table with over
    MOST_ROWS rows only a random part is kept, the same each time, for percentiles and distributions: `shares` says
    how large it is. What counts all rows is in `whole` and `moments`.
    """

    def __init__(self, folder: Path, points: Sequence[Point] = WITHOUT_SWEEP, has_manifest: bool = True):
        """@param has_manifest as `TableFiles` has it"""
        self.folder = folder
        self._files = TableFiles(folder, points, has_manifest)
        self.points = points
        self.keys = list(points[0].values)  # that are swept
        self.names = list(short_names(self.keys).values())  # heads of the keys' columns
        labels = {key: short_labels(point.values[key] for point in points) for key in self.keys}
        self.values = {point.number: [labels[key][value] for key, value in point.values.items()]
                       for point in points}
        self.unfinished = ""  # as in `4 of 8 runs had finished`, if the tables lack runs of their sweep
        self.marks = Marks()  # of the points in plots; the report sets them, as it has judged the points
        self.shares: dict[str, float] = {}  # of the rows of tables that were too long to be kept
        self.moments: dict[tuple[int, str], Moments] = {}  # of these tables' quantities, by point and name
        self.remembered: dict[tuple[Any, ...], Any] = {}  # by `once`
        self._rows: dict[str, pd.DataFrame] = {}
        self._columns: dict[str, tuple[Sequence[str], Sequence[str]]] = {}  # of the sampled tables: words, numbers
        self._wholes: dict[str, Whole] = {}
        self._scenarios: dict[int, Mapping[str, Any]] = {}
        self._described: dict[str, pd.DataFrame] = {}
        self._finders: dict[int, description.NodeFinder] = {}  # by point
        self._counts: dict[str, pd.DataFrame] = {}  # `count` of the rows, by the columns of `Subject.counted_by`
        self._texts: Counter[tuple[int, str, str, str]] = Counter()  # of devices.csv, if not all of it is kept

    def __contains__(self, name: str) -> bool:
        return name in self._files

    def size(self, name: str) -> int:
        """The size of a table's file [B]."""
        return self._files.size(name)

    def digest_runs(self, name: str) -> dict[tuple[int, int], bytes]:
        """A digest of all rows of a merged table, for each point and run that has any."""
        with self._files.open(name) as file:
            return row_digests.digest_runs(file)

    @cached_property
    def runs(self) -> dict[int, list[int]]:
        """The numbers of the runs of each point."""
        found: dict[int, set[int]] = {point.number: set() for point in self.points}
        for rows in (self.resources, self.all_events, *(self.whole(activity.name).ends for activity in self.activities)):
            for point, run in places(rows["point"], rows["run"]):
                found[point].add(int(run))
        return {point: sorted(runs) or [1] for point, runs in found.items()}

    @property
    def is_staged(self) -> bool:
        """Whether `precision` has chosen the runs."""
        return bool(self.points[0].runs)

    def scenario(self, number: int) -> Mapping[str, Any]:
        """The resolved scenario of a point; empty if the result does not have it."""
        if number not in self._scenarios:
            point = next(point for point in self.points if point.number == number)
            path = self._folder_of(point) / "scenario.yaml"
            text = point.yaml or (path.read_text(encoding="utf-8") if path.is_file() else "")
            is_run = not text and len(self.points) == 1 and (self.folder / "manifest.json").is_file()
            scenario = manifest.load(self.folder).get("scenario") if is_run else parse_scenario(text, path)
            self._scenarios[number] = scenario or {}
        return self._scenarios[number]

    def is_written(self, number: int, key: str) -> bool:
        """Whether the user has set or swept a key at a point, to whatever value. The entries of a list count as one."""
        point = next(point for point in self.points if point.number == number)
        folders = [path for path in (self._folder_of(point) / "run1", self.folder) if (path / manifest.NAME).is_file()]
        written = set(manifest.load(folders[0]).get("written") or ()) if folders else set()
        for swept, text in point.values.items():
            written.update(_keys_in(swept, yaml_value(text)))
        return LIST_ENTRY.sub("", key) in {LIST_ENTRY.sub("", name) for name in written}

    def _folder_of(self, point: Point) -> Path:
        """The folder of a point, or of the only run. The tables of an unfinished sweep are in a subfolder."""
        inside = self.folder / point.folder
        above = self.folder.parent / point.folder
        if point.values and above.is_dir() and not inside.is_dir():
            return above
        return inside

    def described(self, name: str) -> pd.DataFrame:
        """A table of the description of what was built, with the rows of one run of each point.

        An empty text is "", and an empty number NaN.
        """
        if name not in self._described:
            rows = description.read(name, io.StringIO("run"))
            if name in self:
                with self._files.open(name) as file:
                    stored = description.read(name, file)
                if len(stored):
                    rows = stored[stored["run"] == stored.groupby("point")["run"].transform("min")]
            self._described[name] = rows.sort_values("point", kind="stable", ignore_index=True)
        return self._described[name]

    @property
    def nodes(self) -> pd.DataFrame:
        """The groups of alike nodes at each point: `described("nodes")`."""
        return self.described("nodes")

    def find_nodes(self, rows: pd.DataFrame, node: str = "node") -> pd.Series[int]:
        """The index in `nodes` of the group that each row's node is in; -1 for a name that is not a node's.

        @param rows with `point` @param node their column that has the names
        """
        groups = np.full(len(rows), description.NOWHERE)
        for point, positions in rows.groupby("point").indices.items():
            if point not in self._finders:
                self._finders[point] = description.NodeFinder(self._names_by_point.get(point, {}).items())
            codes, names = pd.factorize(rows[node].iloc[positions].astype(str))
            groups[positions] = self._finders[point].find(list(names))[codes]
        return pd.Series(groups, rows.index)

    @cached_property
    def _names_by_point(self) -> dict[int, pd.Series[str]]:
        return dict(iter(self.nodes["names"].groupby(self.nodes["point"])))

    def of_nodes(self, rows: pd.DataFrame, column: str, node: str = "node") -> pd.Series[Any]:
        """A column of `nodes`, such as `role`, for the node of each row; empty for a name that is not a node's."""
        empty = "" if TABLES["nodes"]["columns"][column][0] == "text" else np.nan
        cells = self.nodes[column].reindex(self.find_nodes(rows, node), fill_value=empty)
        return pd.Series(cells.to_numpy(), rows.index)

    def tell_place(self, rows: pd.DataFrame) -> str:
        """` with interval 1h`: the point of the first row; nothing without a sweep."""
        values = self.values[int(rows["point"].iloc[0])]
        return f" with {listed(list(map(setting, self.names, values)))}" * (len(self.points) > 1)

    @property
    def has_devices(self) -> bool:
        """Whether users' programs ran on devices."""
        return "devices" in self or "publishes" in self

    def __getattr__(self, name: str) -> pd.DataFrame:
        if name not in BY_NAME:
            raise AttributeError(name)
        return self.rows(BY_NAME[name])

    def rows(self, subject: Subject) -> pd.DataFrame:
        """The rows of a table."""
        if subject.name not in self._rows:
            self._rows[subject.name] = subject.read(self)
        return self._rows[subject.name]

    @property
    def subjects(self) -> list[Subject]:
        """Those whose tables are there, in the order of the report."""
        return [subject for subject in SUBJECTS if subject.name in self]

    @property
    def activities(self) -> list[Activity]:
        """Those of them whose rows begin and end."""
        return activities_of(self)

    def whole(self, name: str) -> Whole:
        """What all rows of an `Activity` tell together."""
        rows = getattr(self, name)
        if name not in self._wholes:  # all were kept
            self._add_to_whole(BY_NAME[name], rows)
        return self._wholes[name]

    def _add_to_whole(self, activity: Activity, rows: pd.DataFrame) -> None:
        if activity.name not in self._wholes:
            self._wholes[activity.name] = Whole(activity, self._courses)
        self._wholes[activity.name].add(rows)

    @cached_property
    def _courses(self) -> dict[tuple[int, int], float]:
        """`first_run`, and with faults the same run at further points, each with when its load began [s]."""
        points = [self.first_run[0]]
        if len(self.points) > 1 and self.all_events["event"].isin(FAULTS).any():
            points += [point.number for point in self.points if point.number not in points][:MOST_COURSES - 1]
        return {(point, self.first_run[1]): self._load_began.get((point, self.first_run[1]), 0.0) for point in points}

    @cached_property
    def workload(self) -> pd.DataFrame:
        """When the transactions of each run were: `begin` and `end` [s] by point and run."""
        return self.whole("transactions").spans

    def recorded(self, texts: bool) -> list[str]:
        """The columns that programs named: those of text, or those of numbers."""
        return [name for name, is_text in self._recorded.items() if is_text == texts]

    @cached_property
    def _recorded(self) -> dict[str, bool]:
        return parquet.recorded_types(self._files.path("devices")) if "devices" in self else {}

    def count_texts(self) -> dict[tuple[int, str, str, str], int]:
        """How often each text was recorded in all rows, by point, group, column and text."""
        rows = self.devices
        return self._texts if "devices" in self.shares else records.count_texts(rows, self.recorded(texts=True))

    def pieces(self, name: str, words: Sequence[str], numbers: Sequence[str] = ()) -> Iterator[pd.DataFrame]:
        """These columns of all rows of a table, with `point` and `run`, piece by piece."""
        with self._files.open(name, [*words, *numbers]) as file, pd.read_csv(
                file, usecols=["point", "run", *words, *numbers].__contains__, dtype=dict.fromkeys(words, str),
                keep_default_na=False, na_values=dict.fromkeys(numbers, [""]), chunksize=CHUNK) as chunks:
            for rows in chunks:
                yield rows if "point" in rows else rows.assign(point=1)

    def count(self, name: str, by: Sequence[str] = ()) -> pd.Series:
        """The number of all rows of a table, by point, run and some columns."""
        keys = ["point", "run", *by]
        if name in self._counts and set(keys) <= set(self._counts[name]):
            return self._counts[name].groupby(keys)["count"].sum().rename(None)
        return pd.concat(rows.groupby(keys).size() for rows in self.pieces(name, by)).groupby(keys).sum()

    @property
    def has_workload(self) -> bool:
        """Whether any client has called a ledger."""
        return "transactions" in self and not self.transactions.empty

    @property
    def may_leave_ledger_idle(self) -> bool:
        """Whether there are clients that need not call the ledger: programs, parties, or subscribers that get no reading."""
        return self.has_devices or any(name in self for name in ("guests", "anchors", "authentications"))

    @cached_property
    def all_events(self) -> pd.DataFrame:
        """The rows of events.csv, with those that say when the load began."""
        return Subject.read(BY_NAME["events"], self)

    @cached_property
    def _load_began(self) -> dict[tuple[int, int], float]:
        """When the load of each point and run began [s]; of those without a ledger, as the run did."""
        rows = self.all_events[self.all_events["event"] == LOAD_BEGAN]
        return rows.groupby(["point", "run"])["time_s"].min().to_dict()

    def of_load(self, rows: pd.DataFrame, column: str) -> pd.Series:
        """Times of some rows, counted from when the load of their run began."""
        runs = condensed({"point": rows["point"], "run": rows["run"]})
        began = [float(self._load_began.get(run, 0.0)) for run in zip(runs["point"], runs["run"])]
        return rows[column] - np.repeat(began, runs["count"])

    def tell_clock(self) -> str:
        """Says what times count from, where that is not the begin of the run."""
        return "" if self.first_run not in self._load_began else "Time 0 is the start of the ledger's workload."

    @cached_property
    def first_run(self) -> tuple[int, int]:
        """The point and the number of the run that is shown over time: the first that has a workload, if any has."""
        if "transactions" in self:
            with self._files.open("transactions", ()) as file:
                first = pd.read_csv(file, nrows=1)
            if len(first):
                return first["point"].iloc[0] if "point" in first else 1, first["run"].iloc[0]
        return self.points[0].number, 1

    def tell_shares(self) -> str:
        """Says of which tables only a part was kept, and what that part tells; nothing if all were."""
        shares = " and ".join(f"{100 * share:.3g} % of {name}.csv" for name, share in self.shares.items())
        return shares and f"Percentiles and distributions use a random sample ({shares}). Other figures use all rows."

    def read(self, subject: Subject, words: Sequence[str], numbers: Sequence[str]) -> pd.DataFrame:
        """Reads these columns, of which only numbers can be missing, and each row's point and run."""
        if subject.name not in self:
            return subject.prepare(self, pd.DataFrame(columns=["point", "run", *words, *numbers]))
        chunks, kept = self._chunks(subject, words, numbers), []
        for rows in chunks:
            kept.append(rows)
            if subject.is_sampled and sum(map(len, kept)) > MOST_ROWS:
                chunks, kept = itertools.chain(iter(kept), chunks), []  # the first ones are freed once they are sampled
                kept = self._sample(subject, chunks)
                self._columns[subject.name] = words, numbers
                break
        rows = joined(kept)
        if isinstance(subject, Activity) and subject.name not in self.shares:
            # A row's id is its position in the file, even if `prepare` has left out earlier rows.
            rows.index = kept[0].index.append([part.index for part in kept[1:]])
        return rows

    def all_rows(self, subject: Subject) -> Iterable[pd.DataFrame]:
        """The same as `rows`, but all of them, piece by piece. A sampled table is read again."""
        rows = self.rows(subject)
        return self._chunks(subject, *self._columns[subject.name]) if subject.name in self._columns else [rows]

    def _chunks(self, subject: Subject, words: Sequence[str], numbers: Sequence[str]) -> Iterator[pd.DataFrame]:
        """The rows for `read`, prepared, piece by piece."""
        columns = ["point", "run", *words, *numbers]
        by, counts = subject.counted_by(self), []
        types = {**{word: "category" if word in subject.categorical else str for word in words},
                 **dict.fromkeys(numbers if subject.name == "devices" else (), float)}
        with self._files.open(subject.name, columns) as file, pd.read_csv(
                file, usecols=columns.__contains__, dtype=types, keep_default_na=False,
                na_values=dict.fromkeys(numbers, ["", "nan", "-nan"]), chunksize=CHUNK,
                float_precision="high" if subject.has_only_times else "round_trip") as chunks:
            for rows in chunks:
                if "point" not in rows:  # of one run
                    rows = extended(rows, point=1)
                if by:
                    keys = {key: rows[key] for key in ("point", "run", *by)}
                    counts.append(condensed(keys).groupby(list(keys), as_index=False, sort=False).sum())
                yield subject.prepare(self, rows.astype(dict.fromkeys(numbers, float)) if rows.empty else rows)
        if counts:
            self._counts[subject.name] = pd.concat(counts)

    def _sample(self, subject: Subject, chunks: Iterable[pd.DataFrame]) -> list[pd.DataFrame]:
        """The rows that a table needs, and a random part of the others: a half, a quarter … so that MOST_ROWS do."""
        draw, share, kept = np.random.default_rng(0), 1.0, []
        for rows in chunks:
            lots = np.where(subject.is_needed(rows), 0.0, draw.random(len(rows)))
            if share < 1:
                self._measure(subject, rows)
            kept += _below(share, [(rows, lots)])
            while sum(np.count_nonzero(lots) for _, lots in kept) > MOST_ROWS:
                if share == 1:  # what all rows tell has to be known from here on
                    for part, _ in kept:
                        self._measure(subject, part)
                share /= 2
                kept = _below(share, kept)
        if share < 1:
            self.shares[subject.name] = share
        return [rows for rows, _ in kept]

    def _measure(self, subject: Subject, rows: pd.DataFrame) -> None:
        """Takes what some rows tell, as not all of their table are kept."""
        measure(self.moments, subject.measure(self, rows))
        if isinstance(subject, Activity):
            self._add_to_whole(subject, rows)
        elif subject.name == records.TABLE:
            self._texts.update(records.count_texts(rows, self.recorded(texts=True)))

    def of_first_run(self, rows: pd.DataFrame, column: str, point: int = 0) -> pd.DataFrame:
        """The rows of `first_run`, or of that run at another point; `time` [s] is @p column, from the load's begin."""
        point, run = point or self.first_run[0], self.first_run[1]
        own = selected(rows, (rows["point"] == point) & (rows["run"] == run))
        return extended(own, time=self.of_load(own, column))

    def labelled(self, summary: pd.DataFrame) -> pd.DataFrame:
        """A summary with the short labels of `values` in its columns of swept keys."""
        return summary.assign(**{key: [self.values[point][place] for point in summary["point"]]
                                 for place, key in enumerate(self.keys)})

    def labels(self, rows: pd.DataFrame) -> dict[int, str]:
        """What tells the points of some rows from each other: the values of the swept keys."""
        return {int(point): self._label(int(point)) for point in rows["point"].unique()}

    def marked_labels(self, rows: pd.DataFrame) -> dict[int, str]:
        """The same for the legend of a plot, such as `40ms (overloaded)`."""
        return {point: self.marks.at(point).label(label) for point, label in self.labels(rows).items()}

    def _label(self, point: int) -> str:
        values = self.values[point]
        if len(values) == 1 and parse_quantity(values[0]):
            return values[0]
        return ", ".join(map(setting, self.names, values))


def _keys_in(key: str, value: Any) -> Iterator[str]:
    """The keys that a value of a key sets, without their places in lists."""
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from _keys_in(f"{key}.{name}", inner)
    elif isinstance(value, list):
        for entry in value:
            yield from _keys_in(key, entry)
    else:
        yield key


def _below(share: float, parts: Iterable[tuple[pd.DataFrame, np.ndarray]]) -> list[tuple[pd.DataFrame, np.ndarray]]:
    """The rows, and their lots, that were drawn."""
    return [(selected(rows, lots < share), selected(lots, lots < share)) for rows, lots in parts]
