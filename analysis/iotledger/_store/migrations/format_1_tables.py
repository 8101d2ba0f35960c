# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the tables of format 1 need for format 2. A column that is not named here stays empty."""

from __future__ import annotations

import io
import re
from functools import cache, partial
from pathlib import Path
from typing import Any, Callable, Mapping, Sequence

import pandas as pd

from . import description, sentences
from .changes import Change, DerivedColumns, Reading, Source, Stored, SuppliedRows
from .entry import Release, locate
from .scenarios import parse_scenario

RUN = ["point", "run"]
DESCRIPTIONS = (
    "nodes",
    "network",
    "parameters",
    "profiles",
    "properties",
    "work",
    "scheme_steps",
    "scheme_operations",
)
# Of the types of messages.csv; the others verify a key.
OPERATIONS = {
    "data": "datasend",
    **dict.fromkeys(("register", "keys"), "register"),
    **dict.fromkeys(("topic-register", "topic-list", "topic-keys"), "topic-register"),
    **dict.fromkeys(("topic-subscribe", "topic-private"), "topic-subscribe"),
}
# The stages of an anchor that took no time before 1.1.0, each with the column of its start.
ANCHOR_STAGES = {
    "verified_s": "sent_s",
    "published_s": "sent_s",
    "decrypted_s": "received_s",
    "submitted_s": "received_s",
}

Cells = Mapping[str, Any]  # by column
Derive = Callable[[pd.DataFrame, Reading], Cells]
Runs = list[tuple[int, int]]  # points and runs


def list_changes(stored: Stored) -> Sequence[Change]:
    """Return the changes that the releases of a folder's runs need."""
    # Each with the first release that wrote the columns.
    derivations: list[tuple[Release, str, Sequence[str], Sequence[str], Derive]] = [
        (Release.WITH_FIELDS, "events", sentences.FIELDS, ["event", "detail"], _fields),
        (Release.WITH_FIELDS, "resources", ["measured_s"], ["node", "role", "time_s"], _measured),
        (Release.WITH_FIELDS, "transactions", ["attempts", "attempt_s"], ["submit_s"], _attempts),
        (Release.WITH_FIELDS, "transactions", ["channel"], [], _channel),
        (Release.DESCRIBED, "operations", ["queue_s"], ["keygen_s"], _queue),
        (Release.DESCRIBED, "messages", ["operation"], ["message", "detail"], _operation),
        (
            Release.DESCRIBED,
            "load",
            ["since_s", "top_node", "top_busy_s"],
            ["begin_s", "time_s", "kind", "role", "node", "busy"],
            _top_nodes,
        ),
        (Release.VERSIONED, "anchors", ["role", *ANCHOR_STAGES], ["sent_s", "received_s"], _anchor),
    ]
    changes: list[Change] = [
        DerivedColumns(table, gives, needs, derive, partial(_is_before, stored, release))
        for release, table, gives, needs, derive in derivations
        if stored.releases.oldest < release
    ]
    if stored.releases.oldest < Release.DESCRIBED:
        runs = _Undescribed(stored)
        changes.append(SuppliedRows(["causes", "faults"], runs.explain_events))
        changes.append(SuppliedRows(DESCRIPTIONS, runs.describe))
    return changes


def _is_before(stored: Stored, release: Release, point: int, run: int) -> bool:
    return stored.releases.of_run(point, run) < release


def _fields(events: pd.DataFrame, _: Reading) -> Cells:
    return dict(sentences.read_fields(events).items())


def _measured(samples: pd.DataFrame, reading: Reading) -> Cells:
    """All the time since a node's previous row was measured."""
    lengths = []
    nodes = samples[[*RUN, "node", "role"]].itertuples(index=False, name=None)
    for node, time in zip(nodes, map(float, samples["time_s"])):
        lengths.append(repr(time - reading.memory.get(node, 0.0)))
        reading.memory[node] = time
    return {"measured_s": lengths}


def _attempts(transactions: pd.DataFrame, _: Reading) -> Cells:
    return {"attempts": "1", "attempt_s": transactions["submit_s"]}


def _channel(transactions: pd.DataFrame, reading: Reading) -> Cells:
    """The channel is known only at a point that has a single one."""
    if "only" not in reading.memory:
        blocks = _read_whole(reading.source, "blocks", ["channel"])
        channels = blocks.drop_duplicates(["point", "channel"]).drop_duplicates("point", keep=False)
        reading.memory["only"] = dict(zip(channels["point"], channels["channel"]))
    return {"channel": [reading.memory["only"].get(point, "") for point in transactions["point"]]}


def _queue(operations: pd.DataFrame, _: Reading) -> Cells:
    """Senders had no queue. An operation without the other stages lacks this one too."""
    return {"queue_s": operations["keygen_s"].where(operations["keygen_s"] == "", "0.0")}


def _operation(messages: pd.DataFrame, _: Reading) -> Cells:
    operations = messages["message"].map(OPERATIONS).fillna("pubcheck")
    is_for_topic = messages["detail"].str.startswith("for topic")
    return {"operation": operations.mask(is_for_topic, "topic-send")}


def _top_nodes(samples: pd.DataFrame, reading: Reading) -> Cells:
    """Only the busiest node of each sample was recorded. Its sum is an upper bound."""
    busy, begins, ends = (_numbers(samples[name]) for name in ("busy", "begin_s", "time_s"))
    sums = []
    resources = samples[[*RUN, "kind", "role"]].itertuples(index=False, name=None)
    for resource, seconds in zip(resources, (busy * (ends - begins)).tolist()):
        if pd.isna(seconds):
            sums.append("")
        else:
            reading.memory[resource] = reading.memory.get(resource, 0.0) + seconds
            sums.append(repr(reading.memory[resource]))
    return {"since_s": "0.0", "top_node": samples["node"], "top_busy_s": sums}


def _anchor(anchors: pd.DataFrame, _: Reading) -> Cells:
    return {"role": "publisher", **{end: anchors[start] for end, start in ANCHOR_STAGES.items()}}


def _numbers(cells: pd.Series[str]) -> pd.Series[float]:
    return cells.where(cells != "", "nan").astype(float)


def _read_whole(source: Source, name: str, columns: Sequence[str]) -> pd.DataFrame:
    return pd.concat(source.read(name, columns))


def _as_text(rows: pd.DataFrame) -> pd.DataFrame:
    return rows.astype(str).where(rows.notna(), "")


class _Undescribed:
    """The runs that have neither a description, nor causes.csv and faults.csv."""

    def __init__(self, stored: Stored):
        self._stored = stored
        self._folders = {
            point["point"]: locate(stored.folder, point) for point in stored.facts.get("points", ())
        }
        self._scenario: Callable[[int], Mapping[str, Any]] = cache(self._read_scenario)

    def explain_events(self, source: Source) -> dict[str, pd.DataFrame]:
        """Return their rows of causes.csv and faults.csv."""
        described = self._list_runs(source, "nodes")
        events = _read_whole(source, "events", ["time_s", "node", "event", "cause"])
        causes: list[tuple[Any, ...]] = []
        faults: list[tuple[Any, ...]] = []
        for (point, run), rows in events.groupby(RUN, sort=False):
            if (int(point), int(run)) not in described:
                causes += [(point, run, *row) for row in sentences.list_causes(rows)]
                planned = self._scenario(int(point)).get("faults") or ()
                timed = rows.assign(time_s=_numbers(rows["time_s"]))
                faults += [(point, run, *row) for row in sentences.list_faults(timed, planned)]
        tables = {
            "causes": pd.DataFrame(causes, columns=[*RUN, *sentences.OF_CAUSE]),
            "faults": pd.DataFrame(faults, columns=[*RUN, *sentences.OF_FAULT]),
        }
        return {name: _as_text(rows) for name, rows in tables.items() if len(rows)}

    def describe(self, source: Source) -> dict[str, pd.DataFrame]:
        """Return their rows of the tables of the description."""
        pieces = source.read("resources", ["node", "role"])
        nodes = pd.concat(rows.drop_duplicates() for rows in pieces)
        runs = {*self._list_runs(source, "events"), *_runs_in(nodes)}
        with_rows = {point for point, _ in runs}
        for point in set(self._folders or [1]) - with_rows:
            runs.add((point, self._stored.facts.get("run", 1)))
        runs.difference_update(self._list_runs(source, "nodes"))
        parts: dict[str, list[pd.DataFrame]] = {}
        for point in sorted({point for point, _ in runs}):
            at_point = nodes[nodes["point"] == str(point)]
            texts = description.describe(self._scenario(point), self._locate(point), at_point)
            for name, text in texts.items():
                rows = pd.read_csv(io.StringIO(text), dtype=str, na_filter=False)
                parts.setdefault(name, []).extend(
                    rows.assign(point=str(point), run=str(run)) for at, run in runs if at == point
                )
        return {name: pd.concat(frames).fillna("") for name, frames in parts.items()}

    @staticmethod
    def _list_runs(source: Source, name: str) -> set[tuple[int, int]]:
        return {run for rows in source.read(name, ()) for run in _runs_in(rows)}

    def _locate(self, point: int) -> Path:
        """Return the folder from which a point's scenario names its files."""
        if point in self._folders:
            return self._folders[point]
        run = self._stored.folder.absolute()
        return run.parent if re.fullmatch("run[0-9]+", run.name) else run

    def _read_scenario(self, point: int) -> Mapping[str, Any]:
        if not self._folders:
            scenario: Mapping[str, Any] = self._stored.facts["scenario"]
            return scenario
        path = self._locate(point) / "scenario.yaml"
        return parse_scenario(path.read_text(encoding="utf-8"), path) if path.is_file() else {}


def _runs_in(rows: pd.DataFrame) -> Runs:
    return [(int(point), int(run)) for point, run in rows[RUN].drop_duplicates().to_numpy()]
