# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A simulation compared with a Caliper report or a peer's log of a real network."""

from __future__ import annotations

import math
import os
import sys
import textwrap
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Iterable
from urllib.parse import quote

import pandas as pd

from .._base import notebook
from .._base.points import file_name, short_labels
from .._base.text import WIDTH, listed, noun, percent, print_table
from .._figures import report_page
from .._figures.report_page import MAX_ROWS, Fact, Opening, Section, Table, Verdict
from .._measured.files import read_measurement
from .._measured.peer_log import PeerLog
from .._results.result import Result
from .._subjects import blocks, network, peer_hosts
from .._subjects.tables import Tables
from .._trust.trust import Trust
from .._wording import terminal, trust_focus
from . import comparison_report, measured_figures, measured_rows, measured_text
from .comparison_answer import Answer
from .comparison_text import MOST_ROWS
from .measured_rows import TOLERANCE, Row
from .measured_text import HEAD, cells_of, mean_error, verdict_of
from .two_results import Comparison

if TYPE_CHECKING:
    from matplotlib.figure import Figure

IS_GOOD = {"agrees": True, "differs": False}
MOST_WARNINGS = 6


class MeasuredComparison(Comparison):
    """A result compared with a Caliper report or a peer's log, as returned by `il.compare`.

    `table` has one row per point, round (or channel) and quantity: `measured`, `simulated` (the
    mean over the repetitions), `error` (simulated / measured - 1) and `verdict`. `point` is the
    point of the sweep that is closest to the measurement; the answer, the plot and the `warnings`
    about different loads refer to it. `path` is the measured file, and both `a` and `b` are the
    result.
    """

    def __init__(self, result: Result, path: str | os.PathLike[str]) -> None:
        """Compares a result with a file. See `il.compare`."""
        self.a = self.b = result
        self.path, self.differences = Path(path), {}
        self._tables = tables = result._tables()
        if "caliper" not in tables and "blocks" not in tables:
            raise ValueError(
                f"{path}: expected a finished result, got a file; {result.folder} has no Fabric "
                "network, so it cannot be compared with a Caliper report or a peer's log"
            )
        found = read_measurement(path)
        self._is_log = isinstance(found, PeerLog)
        self.notes = list(found.notes)
        unequal: list[str] = []
        if isinstance(found, PeerLog):
            log = found.application()
            if log.blocks.empty:
                raise ValueError(
                    f"{path}: expected blocks of the benchmark, found no line 'Committed block' "
                    "after the first call of an application chaincode"
                )
            self.notes.append(_scope(log, len(found.blocks)))
            if _has_unequal_peers(tables):
                unequal = [
                    "the simulated peers have different hosts, but the simulated times are means "
                    "over all peers, so they can differ from the log of any one peer"
                ]
            self._matches = {
                point: measured_rows.of_blocks(log, point_blocks)
                for point, point_blocks in blocks.of_workload(tables).groupby("point")
            }
        else:
            self._matches = {
                point: measured_rows.of_rounds(found, point_rounds)
                for point, point_rounds in tables.caliper.groupby("point")
            }
        if not self._matches:
            needed = "blocks" if self._is_log else "rounds"
            raise ValueError(
                f"{result.folder}: expected a result with {needed} of a workload, "
                f"to compare it with {path}"
            )
        self.point = int(
            min(self._matches, key=lambda point: measured_text.distance(self._matches[point]))
        )
        self._match = self._matches[self.point]
        self.notes += self._match.notes
        more = len(self._match.warnings[MOST_WARNINGS:])
        self.warnings = self._match.warnings[:MOST_WARNINGS]
        if more:
            self.warnings.append(f"the load differs in {more} more figures")
        self.warnings += unequal
        self._keys = tables.keys if len(tables.points) > 1 else []
        self._subject = "channel" if self._is_log else "round"
        values = {
            point.number: [point.values[key] for key in self._keys] for point in tables.points
        }
        self.table = pd.DataFrame(
            [
                (point, *values[point], *row)
                for point, match in self._matches.items()
                for row in match.rows
            ],
            columns=["point", *self._keys, self._subject, *Row._fields[1:]],
        )

    @property
    def name(self) -> str:
        """The name of the comparison, built from the names of the folder and the file, such as
        `mine-vs-report`.
        """
        return file_name(
            f"{self.a.folder.resolve().name}-vs-{Path(self.path.name.removesuffix('.gz')).stem}"
        )

    @cached_property
    def trust(self) -> tuple[Trust, Trust]:
        """How far to trust the simulated figures that are compared, for `a` and for `b`."""
        terms = ["block.commit"] if self._is_log else ["mean latency", "throughput"]
        trust = trust_focus.of_terms(self._tables, terms, self.point)
        return trust, trust

    def select(
        self, quantity: str | Iterable[str] = (), statistic: str | Iterable[str] = ()
    ) -> pd.DataFrame:
        """Returns the rows of `table` for some quantities (`avg_latency`) or ends of their names
        (`latency`).

        The default is all rows. The only statistic is the mean. An unknown name raises a
        ValueError.
        """
        names, statistics = (
            [chosen] if isinstance(chosen, str) else list(chosen)
            for chosen in (quantity, statistic)
        )
        if wrong := [name for name in statistics if name != "mean"]:
            raise ValueError(
                f"statistic: expected mean in a comparison with a measurement, got {wrong[0]!r}"
            )
        quantities = "_" + self.table["quantity"]
        for name in names:
            if not quantities.str.endswith(f"_{name}").any():
                raise ValueError(
                    f"quantity: expected one of {', '.join(self.table['quantity'].unique())}, "
                    f"got {name!r}"
                )
        return self.table[quantities.str.endswith(tuple(f"_{name}" for name in names) or "")]

    def answer(
        self, quantity: str | Iterable[str] = (), statistic: str | Iterable[str] = ()
    ) -> Answer:
        """Returns the `question`, `verdict` and `sentences` for `point`. They do not depend on the
        selection.
        """
        sentences = []
        if self._keys:
            sentences.append(f"Of {len(self._matches)} points, the closest has {self._place()}.")
        sentences.append(measured_text.sentence_of(self._match))
        return Answer(
            f"How close is the simulation {self.a.folder.resolve().name} to the measurement "
            f"{self.path.name}?",
            verdict_of(self._match),
            sentences,
        )

    def print(
        self, quantity: str | Iterable[str] = (), statistic: str | Iterable[str] = ()
    ) -> None:
        """Prints the answer, the notes, and the selected rows of `point`. Warnings go to standard
        error.
        """
        rows, answer = self._rows(quantity, statistic), self.answer()
        for text in (answer.question, " ".join(answer.said)):
            print(textwrap.fill(text, WIDTH, break_long_words=False, break_on_hyphens=False))
        print(f"\nsimulated: {self.a.folder}\nmeasured:  {self.path}")
        for note in self.notes:
            print(
                textwrap.fill(
                    note, WIDTH, initial_indent="  ", subsequent_indent="  ", break_on_hyphens=False
                )
            )
        if self._keys:
            head, cells = self._overview()
            print_table("points of the sweep", head, cells[:MOST_ROWS], texts=("verdict",))
        print_table(
            self._title(),
            [self._subject, *HEAD],
            map(cells_of, rows[:MOST_ROWS]),
            texts=(self._subject, HEAD[0], HEAD[-1]),
        )
        if len(rows) > MOST_ROWS:
            print(f"and {len(rows) - MOST_ROWS} more rows: select a quantity")
        for line in terminal.trust_lines(self.trust[0], "trust:", len("report:  ")):
            print(line)
        sys.stdout.flush()
        for warning in self.warnings:
            print(f"warning: {warning}", file=sys.stderr)

    def plot(
        self, quantity: str | Iterable[str] = (), statistic: str | Iterable[str] = ()
    ) -> Figure:
        """Plots the measured and simulated values of `point` as bars.

        Returns a matplotlib Figure.
        """
        place = f" ({self._place()})" if self._keys else ""
        return measured_figures.draw(
            self._drawn(quantity, statistic),
            f"{self.a.folder.resolve().name}{place} and {self.path.name}",
        )

    def write_report(
        self,
        out: str | os.PathLike[str],
        quantity: str | Iterable[str] = (),
        statistic: str | Iterable[str] = (),
    ) -> Path:
        """Writes comparison.html, with the verdict, the network and the rows of `select`. Returns
        its path.
        """
        quantity, statistic = (
            [chosen] if isinstance(chosen, str) else list(chosen)
            for chosen in (quantity, statistic)
        )
        answer, report = self.answer(), self.a.folder / "report.html"
        facts = [
            *(Fact("Warning", report_page.sentence(warning)) for warning in self.warnings),
            *(Fact("Note", note) for note in self.notes),
        ]
        if report.is_file():
            facts.append(
                Fact(
                    "Details",
                    "Report of the simulation",
                    quote(Path(os.path.relpath(report, out)).as_posix()),
                )
            )
        picture = network.describe(self._tables, "The simulated network")
        box = self.trust[0].table
        opening = Opening(
            answer.question,
            answer.sentences,
            Verdict(answer.verdict, IS_GOOD.get(answer.verdict)),
            measured_figures.sections(self._drawn(quantity, statistic)),
            [picture] if picture else [],
            facts,
            [box] if box else [],
        )
        cells = [cells_of(row) for row in self._rows(quantity, statistic)[:MAX_ROWS]]
        sections = [
            Section(
                "Figures",
                f"{report_page.sentence(self._title())} A figure is close if its error is at "
                f"most {percent(TOLERANCE)}, and unclear if the rounding of the measurement "
                "leaves that open.",
                tables=[Table([self._subject, *HEAD], cells, 2)],
            )
        ]
        if self._keys:
            sections.append(
                Section(
                    "Points of the sweep",
                    "comparison.csv has the figures of all points.",
                    tables=[Table(*self._overview(), len(self._keys))],
                )
            )
        Path(out).mkdir(parents=True, exist_ok=True)
        return report_page.write(
            Path(out),
            comparison_report.NAME,
            swept="comparison",
            opening=opening,
            scenario="",
            name=f"{self.a.folder.resolve().name} and {self.path.name}",
            chapters=[("", sections)],
        )

    def _label_cells(self, key: str) -> dict[str, str]:
        return short_labels(self.table[key].unique())

    def _saved(self) -> pd.DataFrame:
        """A spreadsheet must not take the label of a round for a formula."""
        labels = self.table[self._subject]
        return self.table.assign(
            **{self._subject: labels.mask(labels.str.match(r"[=+\-@\s]"), "round " + labels)}
        )

    def _rows(self, quantity: str | Iterable[str], statistic: str | Iterable[str]) -> list[Row]:
        chosen = set(self.select(quantity, statistic)["quantity"])
        return [row for row in self._match.rows if row.quantity in chosen]

    def _drawn(self, quantity: str | Iterable[str], statistic: str | Iterable[str]) -> list[Row]:
        rows = self._rows(quantity, statistic)
        return [
            row for row in rows if not quantity and row.quantity in measured_figures.MAIN
        ] or rows

    def _place(self) -> str:
        return listed(
            [
                " ".join(setting)
                for setting in zip(self._tables.names, self._tables.values[self.point])
            ]
        )

    def _title(self) -> str:
        runs = int((self._tables.blocks if self._is_log else self._tables.caliper)["run"].nunique())
        title = f"measured and simulated {'means per block' if self._is_log else 'rounds'}"
        if self._keys:
            title += f", with {self._place()}"
        if runs > 1:
            title += f"; simulated values are means of {runs} runs ± 95 % confidence interval"
        return title

    def _overview(self) -> tuple[list[str], list[list[str]]]:
        rows = []
        for point, match in self._matches.items():
            error = mean_error(match)
            cell = f"{100 * error:.1f} %" if math.isfinite(error) else ""
            rows.append([*self._tables.values[point], cell, verdict_of(match)])
        return [*self._tables.names, "mean error", "verdict"], rows

    def _repr_html_(self) -> str:
        answer, rows = self.answer(), self._rows((), ())
        return notebook.output(
            notebook.heading(answer.question),
            notebook.paragraph(" ".join(answer.said)),
            *map(notebook.paragraph, self.notes),
            notebook.table([self._subject, *HEAD], list(map(cells_of, rows)), text_columns=2),
            notebook.paragraph(self.trust[0].text, "trust"),
            *(notebook.paragraph(warning, "warning") for warning in self.warnings),
        )

    def __repr__(self) -> str:
        return f"<iotledger.Comparison of {str(self.a.folder)!r} and {str(self.path)!r}>"


def _scope(log: PeerLog, logged: int) -> str:
    """Which blocks the means are of. @param logged the number of all blocks in the log"""
    count, peers = len(log.blocks), log.blocks["peer"].nunique()
    text = f"The measured means are of {count:,} {noun(count, 'blocks')}"
    if peers > 1:
        text += f", logged by {peers} peers"
    if logged > count:
        text += f" (without {logged - count:,} before the benchmark)"
    return (
        f"{text}. A peer rounds its times down to milliseconds, so 0.5 ms is added to their means."
    )


def _has_unequal_peers(tables: Tables) -> bool:
    parameters = dict(list(tables.described("parameters").groupby("point")))
    return any(
        peer_hosts.are_unequal(nodes, parameters[point])
        for point, nodes in tables.described("nodes").groupby("point")
    )
