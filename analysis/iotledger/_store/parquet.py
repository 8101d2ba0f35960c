# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A sweep's merged tables as Parquet: `results.format: parquet`.

Debian has nothing that reads or writes it. Pandas does where pyarrow or fastparquet is installed, and then holds a
whole table in memory; else the program duckdb does, which takes a table piece by piece.
"""

from __future__ import annotations

import contextlib
import csv
import errno
import os
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import IO, Iterable, Iterator

import pandas as pd
from pandas.io.parquet import get_engine

from .._base import interrupts
from .._base.described import TABLES
from .._base.files import replacing
from . import columns, records
from .manifest import ResultError

PANDAS = "pandas"
# The types that pandas finds in CSV files, by all rows of a column.
READ = ("read_csv('{name}', header=true, delim=',', quote='\"', escape='\"', sample_size=-1, types={{{types}}}, "
        "auto_type_candidates=['BOOLEAN', 'BIGINT', 'DOUBLE', 'VARCHAR'], max_line_size={line})")
LINE = 2_000_000  # [B] duckdb's default of max_line_size; a value of a ledger may be longer


def find_engine() -> str:
    """What reads and writes Parquet here: PANDAS, or the path of duckdb. @throws ResultError if nothing does"""
    try:
        get_engine("auto")
        return PANDAS
    except ImportError:
        if program := shutil.which("duckdb"):
            return program
    raise ResultError("results.format: expected csv, because nothing that reads and writes parquet is installed; "
                      "install the "
                      "program duckdb (https://duckdb.org, or conda-forge's duckdb-cli), or pyarrow for python3")


def convert(table: Path, texts: Iterable[str] = columns.TEXTS) -> None:
    """Puts a Parquet file in the place of a CSV file. Columns have the types that are described, also if they are
    empty; the numbers that devices record are floating-point numbers.

    @param texts columns that are text
    """
    with open(table, encoding="utf-8", newline="") as file:
        names = next(csv.reader(file))
    recorded = records.types_in(table) if table.stem == records.TABLE else {}
    texts = records.texts_with(recorded, columns.texts_in(table.stem, texts))
    kinds = {name: own[0] for name, own in TABLES.get(table.stem, {}).get("columns", {}).items()}
    kinds |= {"point": "integer", **dict.fromkeys(recorded, "real")}
    reals, integers = ([name for name in names if kinds.get(name) == kind and name not in texts]
                       for kind in ("real", "integer"))
    engine = find_engine()
    with replacing(table.with_suffix(".parquet")) as part:
        if engine == PANDAS:
            rows = columns.read(table, texts)
            rows.astype(dict.fromkeys(reals, float)).to_parquet(part, compression="zstd", index=False)
        else:
            types = {**dict.fromkeys(reals, "DOUBLE"), **dict.fromkeys(integers, "BIGINT"),
                     **{name: "VARCHAR" for name in texts if name in names}}
            with open(table, "rb") as lines:
                longest = max(map(len, lines))
            source = READ.format(name=table.name, line=LINE + longest,
                                 types=", ".join(f"'{name}': '{kind}'" for name, kind in types.items()))
            _ask(engine, table.parent, f"COPY (FROM {source}) TO '{part.name}' (FORMAT parquet, COMPRESSION zstd)")
    table.unlink()


def read(table: Path, texts: Iterable[str] = columns.TEXTS) -> pd.DataFrame:
    """The rows of a Parquet file. @param texts columns that are text @throws ResultError if nothing here reads it"""
    engine = find_engine()
    if engine == PANDAS:
        return pd.read_parquet(table)
    with as_csv(table) as text:
        return columns.read(text, texts)


@contextlib.contextmanager
def as_csv(table: Path) -> Iterator[IO[bytes]]:
    """A temporary CSV file with the rows of a Parquet file. @throws ResultError if nothing here reads it"""
    engine = find_engine()
    with tempfile.TemporaryFile() as text:
        if engine == PANDAS:
            pd.read_parquet(table).to_csv(text, index=False)
        else:
            _ask(engine, table.parent, f"COPY (FROM '{table.name}') TO '/dev/stdout' (FORMAT csv, HEADER)", text)
        text.seek(0)
        yield text


def recorded_types(table: Path) -> dict[str, bool]:
    """What `records.types_in` says, of devices.csv or of the Parquet file in its place."""
    if table.suffix != ".parquet":
        return records.types_in(table)
    types = _types_in(table)
    return {name: types[name] for name in records.recorded(types)}


@interrupts.undisguised()
def _types_in(table: Path) -> dict[str, bool]:
    """Whether each column of a Parquet file is text. @throws ResultError if nothing here reads it"""
    engine = find_engine()
    if engine == PANDAS:
        return {name: not pd.api.types.is_numeric_dtype(kind) for name, kind in pd.read_parquet(table).dtypes.items()}
    with tempfile.TemporaryFile("w+", encoding="utf-8", newline="") as text:
        _ask(engine, table.parent, f"COPY (FROM (DESCRIBE FROM '{table.name}')) TO '/dev/stdout' (FORMAT csv, HEADER)",
             text.buffer)
        text.seek(0)
        return {row["column_name"]: row["column_type"] == "VARCHAR" for row in csv.DictReader(text)}


def _ask(duckdb: str, folder: Path, query: str, output: int | IO[bytes] = subprocess.DEVNULL) -> None:
    """Has duckdb answer a query about files in a folder. @throws OSError"""
    done = subprocess.run([duckdb, "-init", os.devnull, "-c", query], cwd=folder, stdin=subprocess.DEVNULL,
                          stdout=output, stderr=subprocess.PIPE, text=True, check=False)
    if done.returncode:
        raise OSError(errno.EIO, f"duckdb: {' '.join(done.stderr.split())}", str(folder))
