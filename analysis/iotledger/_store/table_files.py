# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Opens the tables in a folder with today's columns, whatever format their files have."""

from __future__ import annotations

import contextlib
import csv
import io
from functools import cached_property
from pathlib import Path
from typing import IO, TYPE_CHECKING, Any, Collection, Generator, Iterator, Sequence

from .._base import interrupts
from .._base.described import TABLES
from .._base.points import Point, cells
from . import manifest

if TYPE_CHECKING:
    import pandas as pd

    from .migrations.table_reader import TableReader

CHUNK = 100_000  # rows that are rewritten at a time
POINT, RUN = "point", "run"
OPEN_ENDED = "devices"  # the table to which programs add columns
SUMMARY = "summary"  # it has `quantity` in the place of `run`


class TableFiles:
    """The tables of a run, or the merged ones of a sweep. Their files never change.

    A table that is stored as it is asked for is read directly. Any other is rewritten in memory,
    piece by piece: the migrations make their changes, and a column that is still absent is empty.
    """

    def __init__(self, folder: Path, points: Sequence[Point] = (), has_manifest: bool = True):
        """Opens nothing yet.

        Args:
            folder: Has the files.
            points: Those of the sweep, if the tables are merged.
            has_manifest: Whether a manifest in the folder is that of these tables.
        """
        self.folder = folder
        self._points = points
        self._has_manifest = has_manifest
        self._files = _Files(folder)
        self._headers: dict[str, list[str]] = {}

    @cached_property
    def _migration(self) -> TableReader | None:
        facts = None
        if self._has_manifest and (self.folder / manifest.NAME).is_file():
            facts = manifest.read_stored(self.folder)
        elif "nodes" not in self._files:  # every run writes it
            from .migrations import entry

            facts = entry.without_manifest(self.folder)
        if not facts or facts["format"] == manifest.FORMAT:
            return None
        from .migrations import chain, table_reader

        return table_reader.TableReader(self._files, chain.upgrade(facts, self.folder))

    def is_current(self, name: str, header: list[str] | None = None) -> bool:
        """Return whether a table's file needs no migration, whatever its format.

        Args:
            name: Of the table.
            header: The columns of its file, if the caller has read them.
        """
        if not self._migration:
            return True
        if header is not None:
            self._headers[name] = header
        columns = self.list_columns(name)
        return columns == self._read_header(name) and not self._is_altered(name, columns)

    def __contains__(self, name: str) -> bool:
        return name in (self._migration.tables if self._migration else self._files)

    def path(self, name: str) -> Path:
        """Return the path of a table's CSV file, or of the Parquet file in its place."""
        return self._files.path(name)

    def size(self, name: str) -> int:
        """Return the size of a table's file [B]; 0 if only a migration has the table."""
        return self.path(name).stat().st_size if name in self._files else 0

    @contextlib.contextmanager
    def open(self, name: str, columns: Collection[str] | None = None) -> Iterator[IO[bytes]]:
        """Open a table as CSV.

        Args:
            name: Of the table.
            columns: Those that are read, in addition to `point` and `run`; by default all. The
                text may have further ones.

        Raises:
            FileNotFoundError: If the folder has no such table.
        """
        if columns is not None:
            opened = self._open_columns(name, columns)
        elif self._migration:
            opened = self.open_as(name, self.list_columns(name))
        else:
            opened = self._files.open(name)
        with opened as file:
            yield file

    @contextlib.contextmanager
    def _open_columns(self, name: str, columns: Collection[str]) -> Iterator[IO[bytes]]:
        layout = list(dict.fromkeys([RUN, *(column for column in columns if column != POINT)]))
        if not self._is_altered(name, layout):
            with self._files.open(name) as file:
                header = self._headers[name] = read_header(file)
                if set(layout) <= set(header):
                    file.seek(0)
                    yield file
                    return
        is_merged = POINT in self._read_header(name)
        with self.open_as(name, [POINT, *layout] if is_merged else layout) as file:
            yield file

    @contextlib.contextmanager
    def open_as(self, name: str, layout: list[str]) -> Iterator[IO[bytes]]:
        """Open a table as CSV with exactly these columns."""
        if layout == self._read_header(name) and not self._is_altered(name, layout):
            with self._files.open(name) as file:
                yield file
        else:
            with contextlib.closing(self._rewrite(name, layout)) as pieces:
                yield io.BufferedReader(_Stream(pieces))

    def _is_altered(self, name: str, columns: Collection[str]) -> bool:
        return self._migration is not None and self._migration.alters(name, columns)

    def _read_header(self, name: str) -> list[str]:
        """Return a table's stored columns. One without a file begins as the other tables do."""
        if name not in self._headers:
            if name in self._files or name not in self:
                with self._files.open(name) as file:
                    self._headers[name] = read_header(file)
            else:
                stored = next(filter(self._files.__contains__, TABLES), None)
                header = self._read_header(stored) if stored else [RUN]
                self._headers[name] = header[: header.index(RUN) + 1]
        return self._headers[name]

    @cached_property
    def _swept(self) -> dict[int, dict[str, str]]:
        return cells(self._points)

    def list_columns(self, name: str) -> list[str]:
        """Return today's columns of a table, in their order."""
        header = self._read_header(name)
        if not self._migration:
            return header
        first = "quantity" if name == SUMMARY else RUN
        start = header.index(first) if first in header else 0
        front, stored = header[:start], header[start:]
        if front and self._points:
            front = [POINT, *self._swept[self._points[0].number], *front]
        described = TABLES[name]["columns"] if name in TABLES else stored
        return list(dict.fromkeys([*front, *described, *(stored if name == OPEN_ENDED else ())]))

    def _rewrite(self, name: str, layout: list[str]) -> Generator[bytes, None, None]:
        source = self._migration.tables if self._migration else self._files
        swept = self._swept[self._points[0].number] if self._points and POINT in layout else {}
        for number, rows in enumerate(source.read(name, layout)):
            for column in set(layout).intersection(swept):
                by_point = {str(point): values[column] for point, values in self._swept.items()}
                rows[column] = rows[column].mask(rows[column] == "", rows[POINT].map(by_point))
            text = rows[layout].to_csv(index=False, header=number == 0, lineterminator="\n")
            yield text.encode(errors="surrogateescape")


def read_header(file: IO[bytes]) -> list[str]:
    """Return the columns of a CSV file, and leave it at its first row."""
    lines = (line.decode(errors="surrogateescape") for line in iter(file.readline, b""))
    return next(csv.reader(lines), [])


class _Files:
    """The tables of a folder as they are stored."""

    def __init__(self, folder: Path):
        self._folder = folder

    def __contains__(self, name: str) -> bool:
        return self.path(name).is_file()

    def path(self, name: str) -> Path:
        path = self._folder / f"{name}.csv"
        return path if path.is_file() else path.with_suffix(".parquet")

    @contextlib.contextmanager
    def open(self, name: str) -> Iterator[IO[bytes]]:
        path = self.path(name)
        with interrupts.undisguised():
            if path.suffix == ".csv":
                with open(path, "rb") as file:
                    yield file
            else:
                from . import parquet

                with parquet.as_csv(path) as text:
                    yield text

    def read(self, name: str, columns: Sequence[str]) -> Iterator[pd.DataFrame]:
        """See `migrations.changes.Source`."""
        import pandas as pd

        names = list(dict.fromkeys([POINT, RUN, *columns]))
        if name not in self:
            yield pd.DataFrame(columns=names, dtype=object)
            return
        with self.open(name) as file, pd.read_csv(
            file,
            usecols=names.__contains__,
            dtype=str,
            na_filter=False,
            encoding_errors="surrogateescape",
            chunksize=CHUNK,
        ) as pieces:
            for rows in pieces:
                absent = {column: "" for column in names if column not in rows}
                yield rows.assign(**{**absent, POINT: rows.get(POINT, "1")})


class _Stream(io.RawIOBase):
    """A file whose content is made while it is read."""

    def __init__(self, pieces: Iterator[bytes]):
        self._pieces = pieces
        self._rest = memoryview(b"")

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        if not self._rest:
            self._rest = memoryview(next(filter(None, self._pieces), b""))
        count = min(len(buffer), len(self._rest))
        buffer[:count] = self._rest[:count]
        self._rest = self._rest[count:]
        return count
