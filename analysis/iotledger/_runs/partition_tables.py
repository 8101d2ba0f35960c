# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Makes the tables of a run out of those of its partitions. Numbers stay the text that they are."""

from __future__ import annotations

import contextlib
import csv
import io
import shutil
from bisect import bisect_left
from collections import defaultdict
from pathlib import Path
from typing import BinaryIO, Callable, Iterator, Sequence

from .._base.described import TABLES

Row = dict[str, str]


def join(folders: Sequence[Path], out: Path) -> None:
    """Writes each table that a partition has. One without senders has no draws.csv.

    @param folders of the partitions, in their order
    """
    for name in sorted({table.name for folder in folders for table in folder.iterdir()}):
        paths = [folder / name for folder in folders if (folder / name).is_file()]
        with contextlib.ExitStack() as stack, open(out / name, "wb") as target:
            sources = [stack.enter_context(open(path, "rb")) for path in paths]
            header, *_ = [source.readline() for source in sources]
            target.write(header)
            join_rows = _JOINS[TABLES[Path(name).stem]["join"]]
            join_rows(header.decode().strip().split(","), sources, target)


def _append(_columns: list[str], sources: Sequence[BinaryIO], target: BinaryIO) -> None:
    for source in sources:
        shutil.copyfileobj(source, target, 1 << 20)


def _keep_distinct(_columns: list[str], sources: Sequence[BinaryIO], target: BinaryIO) -> None:
    rows = (tuple(row) for source in sources for row in csv.reader(map(bytes.decode, source)))
    text = io.StringIO()
    csv.writer(text, lineterminator="\n").writerows(dict.fromkeys(rows))
    target.write(text.getvalue().encode())


def _sort_by_time(columns: list[str], sources: Sequence[BinaryIO], target: BinaryIO) -> None:
    place = columns.index("time_s")
    lines = [line for source in sources for line in source]
    target.writelines(sorted(lines, key=lambda line: float(line.split(b",", place + 1)[place])))


def _add_counts(columns: list[str], sources: Sequence[BinaryIO], target: BinaryIO) -> None:
    """Join the rows with the same texts. The counts begin at `count`, or are the last column."""
    first = columns.index("count") if "count" in columns else -1
    groups: defaultdict[tuple[str, ...], list[list[str]]] = defaultdict(list)
    for source in sources:
        for row in csv.reader(map(bytes.decode, source)):
            groups[tuple(row[:first])].append(row[first:])
    text = io.StringIO()
    writer = csv.writer(text, lineterminator="\n")
    for texts, counts in sorted(groups.items()):
        writer.writerow([*texts, *map(_add_cells, zip(*counts))])
    target.write(text.getvalue().encode())


def _add_cells(cells: Sequence[str]) -> str:
    """Return the sum of some counts; empty if all cells are."""
    return str(sum(int(cell) for cell in cells if cell)) if any(cells) else ""


def _keep_busiest(columns: list[str], sources: Sequence[BinaryIO], target: BinaryIO) -> None:
    """Joins load.csv, which has one row for a kind and role at a time.

    Each partition has sampled only its own nodes.
    """
    groups: defaultdict[tuple[str, str], list[Row]] = defaultdict(list)
    for source in sources:
        for row in csv.DictReader(map(bytes.decode, source), columns):
            groups[row["kind"], row["role"]].append(row)
    rows = [row for key in sorted(groups) for row in _busiest(groups[key])]
    for row in sorted(rows, key=lambda row: float(row["time_s"])):
        target.write(",".join(row.values()).encode() + b"\n")  # names of nodes need no quotes


def _busiest(rows: Sequence[Row]) -> Iterator[Row]:
    """Yield the busiest node and the longest wait between any two samples of overlapping rows."""
    texts = {float(row[column]): row[column] for row in rows for column in ("begin_s", "time_s")}
    times = sorted(texts)
    covering: list[list[Row]] = [[] for _ in times]
    for row in rows:
        first = bisect_left(times, float(row["begin_s"]))
        stop = bisect_left(times, float(row["time_s"]))
        for span in range(first, stop):
            covering[span].append(row)
    tops: dict[str, Row] = {}  # by `since_s`: the row with the longest `top_busy_s` so far
    for span, found in enumerate(covering):
        if found:
            end = texts[times[span + 1]]
            since = found[0]["since_s"]
            top = tops[since] = max(
                [tops.get(since, {"top_node": "", "top_busy_s": "0"})]
                + [row for row in found if row["time_s"] == end],
                key=lambda row: float(row["top_busy_s"]),
            )
            longest = max(
                (row for row in found if row["time_s"] == end),
                key=lambda row: float(row["wait_s"]),
                default={"queue": "", "wait_s": "0"},
            )
            busiest = max(found, key=lambda row: float(row["busy"]))
            counted = longest if longest["queue"] else busiest
            yield {
                **busiest,
                "departures": counted["departures"],
                "drops": counted["drops"],
                "begin_s": texts[times[span]],
                "time_s": end,
                "queue": longest["queue"],
                "wait_s": longest["wait_s"],
                "top_node": top["top_node"],
                "top_busy_s": top["top_busy_s"],
            }


_JOINS: dict[str, Callable[[list[str], Sequence[BinaryIO], BinaryIO], None]] = {
    "append": _append,
    "by-time": _sort_by_time,
    "busiest": _keep_busiest,
    "add-counts": _add_counts,
    "distinct": _keep_distinct,
}
