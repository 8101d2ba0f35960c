# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`trace` and what it returns."""

from __future__ import annotations

import os
from pathlib import Path

import pandas as pd

from .._base.caller import brief_errors
from .._results.result import Result
from .._runs.scenario import Scenario, ScenarioLike
from .._store import manifest, stored_code, trace_files
from .._subjects.tables import Tables
from . import faults, page, picture, repeat, rows, spans, terminal, trace_events
from .story import Story


class CriticalPath:
    """The critical path of a transaction, message or operation. `print` shows a waterfall chart; a
    notebook draws it.

    Attributes:
        id: The row's id, such as `transactions:17`.
        latency_s: The total latency, which is the sum of the spans' durations.
        spans: A data frame with one row per span (a step of the path), in time order. Its columns
            are `start_s` (from the start of the run), `duration_s`, `kind` (computation, disk,
            transmission, propagation, queue, retransmission or timer), `name`, `node` and
            `subject`. Network spans also have `peer` (the receiver), `link` (the link's owner) and
            `bytes`. `timer` is the code of a timer, such as `batch-timeout`.
        faults: A data frame of the faults and leader elections during the operation, with the
            columns `name`, `node`, `start_s` and `end_s`. `end_s` is missing if the fault did not
            end.
    """

    def __init__(self, story: Story, run: str):
        """`trace` makes it. @param run as `manifest.identify` names it"""
        self._story = story
        self._run = run
        self.id: str = story.row.id
        self.latency_s: float = story.latency / 1e9
        self.spans: pd.DataFrame = pd.DataFrame(
            [
                (
                    span.begin / 1e9,
                    span.duration / 1e9,
                    span.kind.value,
                    span.name,
                    span.node,
                    span.subject,
                    span.peer,
                    span.link,
                    span.size,
                    span.timer,
                )
                for span in story.spans
            ],
            columns=[
                "start_s",
                "duration_s",
                "kind",
                "name",
                "node",
                "subject",
                "peer",
                "link",
                "bytes",
                "timer",
            ],
        )
        self.faults: pd.DataFrame = pd.DataFrame(
            [
                (
                    fault.name,
                    fault.node,
                    fault.begin / 1e9,
                    float("nan") if fault.end is None else fault.end / 1e9,
                )
                for fault in story.faults
            ],
            columns=["name", "node", "start_s", "end_s"],
        )

    def write(self, folder: str | os.PathLike[str]) -> list[Path]:
        """Writes an HTML page, an SVG and a Perfetto JSON trace into a folder. Returns their paths
        in this order.
        """
        stem = self.id.replace(":", "-")
        seal = f"<!-- {trace_files.BLANK} -->\n"
        texts = {
            "html": page.page_of(self._story, stem) + seal,
            "svg": picture.svg_of(self._story) + seal,
            "json": trace_events.json_of(self._story),
        }
        Path(folder).mkdir(parents=True, exist_ok=True)
        paths = [Path(folder, f"{stem}.{ending}") for ending in texts]
        for path, text in zip(paths, texts.values()):
            trace_files.write(path, text, self._run)
        return paths

    def __str__(self) -> str:
        return terminal.text_of(self._story)

    def __repr__(self) -> str:
        return f"<iotledger.CriticalPath {self.id!r}>"

    def _repr_svg_(self) -> str:
        return picture.svg_of(self._story)


@brief_errors
def trace(
    result: Result | str | os.PathLike[str],
    id: str | None = None,
    *,
    table: str | None = None,
    point: int | None = None,
    run: int | None = None,
    scenario: ScenarioLike | None = None,
    allow_code: bool = False,
) -> CriticalPath:
    """Repeats one run of a result, and returns the critical path of one transaction, message or
    operation.

        path = il.trace("results/fabric-quickstart")
        print(path.spans.groupby("kind")["duration_s"].sum())

    Args:
        result: A `Result` or its folder, which is not modified.
        id: The row as TABLE:NUMBER; `transactions:17` is `result.transactions.loc[17]`. By default
            it is the slowest row that succeeded.
        table: Take the slowest row of this result table only. Default: all tables.
        point: Take the slowest row of this sweep point only.
        run: Take the slowest row of this repetition only.
        scenario: The scenario that was run. Pass it only if it contains functions or classes
            defined in your script, because these are not saved with the result.
        allow_code: Whether to execute the code that came with someone else's result.

    Raises:
        FileNotFoundError: The folder has no result.
        ScenarioError: The result has code that is not yours, and `allow_code` is not set.
        ValueError: There is no such row, the row has no latency, the repeated run does not
            reproduce it, or too many simulation events occur during the operation to trace it.
    """
    result = result if isinstance(result, Result) else Result(result)
    tables, row, folder, repeated = select(result, id, table, point, run, scenario)
    if not allow_code:
        stored_code.refuse_foreign(repeated.core, "pass allow_code=True", result.folder)
    return follow(tables, row, folder, repeated)


def select(
    result: Result,
    id: str | None,
    table: str | None,
    point: int | None,
    run: int | None,
    scenario: ScenarioLike | None = None,
) -> tuple[Tables, rows.Row, Path, Scenario]:
    """Return the tables, the row to trace, and its run's folder and scenario. No code runs yet.

    The folder may be a temporary one, which lasts only as long as the result does.
    """
    if id is not None and (table, point, run) != (None, None, None):
        raise ValueError(
            "expected either the id of a row, or a table, point or run from which to take the "
            "slowest row"
        )
    tables = result._tables()
    row = rows.slowest(tables, table, point, run) if id is None else rows.by_id(tables, id)
    folder, repeated = repeat.run_of(result, row, scenario)
    return tables, row, folder, repeated


def follow(tables: Tables, row: rows.Row, folder: Path, repeated: Scenario) -> CriticalPath:
    """Repeat the run that `select` has returned, and return the row's critical path."""
    path = spans.of_steps(repeat.steps_of(row, folder, repeated), row.source)
    values = [f"{name} {value}" for name, value in zip(tables.names, tables.values[row.point])]
    setting = ", ".join([repeated.name, *values, f"run {row.run}"])
    nodes = {node for span in path for node in (span.node, span.peer)}
    story = Story(row, setting, path, faults.met_by(tables, row, nodes))
    return CriticalPath(story, manifest.identify(manifest.load(folder)))
