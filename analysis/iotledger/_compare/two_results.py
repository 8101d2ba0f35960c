# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Two results side by side: the class `Comparison` and its table."""

from __future__ import annotations

import math
import os
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, Iterable, Sequence

import pandas as pd

from .._base import notebook
from .._base.definitions import CAPACITIES, CAPACITY
from .._base.files import replacing
from .._base.points import file_name, short_labels, swept_cell
from .._evaluation.samples import Samples
from .._evaluation.value import Value
from .._results.merge import write_text
from .._results.result import Result
from .._trust.trust import Trust
from .._wording import terminal, trust_focus
from . import comparison_answer, comparison_losses, comparison_text, pairing, ratios
from .ratios import Mean, Ratio

if TYPE_CHECKING:
    from matplotlib.figure import Figure

STATISTICS = ("mean", "p50", "p95", "p99", "max")
COLUMNS = (
    "quantity",
    "unit",
    "statistic",
    "a",
    "b",
    "ratio",
    "low",
    "high",
    "verdict",
    "basis",
    "p_value",
    "lower_bound",
)
# What is shown unless somebody chooses: ends of the names of quantities. Of the shares, only those
# that are not all 1.
MAIN = ("latency", "throughput", "lost", "heard", "resume", "pause", "life", "shortest-life")
SHARES = ("success", "delivery", "caught", "refused")


class Comparison:
    """The comparison of two results, as returned by `il.compare`.

    `table` has one row per pair of points, quantity and statistic. `a` and `b` are the statistic
    of all repetitions together, as in the summary. `ratio` is b / a, or 1 if both are equal.
    `low` and `high` are the bounds of its 95 % confidence interval. `verdict` says how b compares
    with a: same, higher, lower, unclear (the difference is not significant), untested (there is no
    interval), or `only A` or `only B` if the other result lacks the quantity. `basis` names the
    test behind the interval: `pairs` for paired runs, or `runs` for independent ones. A single run
    has no interval. `p_value` is that of the row by itself. `lower_bound` names the sides whose
    value is a capacity of "over N": `A`, `B` or `A and B`. Such a row has no ratio, and is higher
    or lower only if the other side's value is below that bound.

    `differences` lists the keys whose values differ between the scenarios. `notes` explains how
    points were matched.
    """

    def __init__(self, a: Result, b: Result) -> None:
        """Compares two results. See `il.compare`."""
        self.a, self.b = a, b
        sides = [
            pairing.Side(letter, result._swept, result.manifest)
            for letter, result in (("A", a), ("B", b))
        ]
        try:
            pairs, self.notes = pairing.match(*sides)
            self._pairs = pairs
            self._keys = list(pairs[0].values)
            self.table: pd.DataFrame = self._make_table(sides[0], sides[1], pairs)
        except ValueError as error:
            raise ValueError(f"{a.folder} (A) and {b.folder} (B): {error}") from None
        self.differences: dict[str, tuple[str, str]] = pairing.differences(
            sides[0], sides[1], pairs[0].values
        )

    def _make_table(
        self, side_a: pairing.Side, side_b: pairing.Side, pairs: Sequence[pairing.Pair]
    ) -> pd.DataFrame:
        first, second = self.a._evaluator.samples, self.b._evaluator.samples
        names_a, names_b = _names_by_point(first), _names_by_point(second)
        rows = []
        for pair in pairs:
            is_paired = side_a.seed(pair.a) == side_b.seed(pair.b)
            for name in {**names_a.get(pair.a, {}), **names_b.get(pair.b, {})}:
                for statistic in STATISTICS:
                    a = _evaluate(first, *name, statistic, pair.a)
                    b = _evaluate(second, *name, statistic, pair.b)
                    place = (pair.a, pair.b, *map(swept_cell, pair.values.values()))
                    rows.append((*place, *name, statistic, *_cells(a, b, is_paired)))
        table = pd.DataFrame(rows, columns=["point_a", "point_b", *self._keys, *COLUMNS])
        if table["ratio"].isna().all():
            found = []
            for column in "ab":
                names = comparison_text.some(table.loc[table[column].notna(), "quantity"])
                found.append(f"{names} in {column.upper()}")
            raise ValueError(f"expected a quantity that both have, got {' and '.join(found)}")
        return table

    @property
    def name(self) -> str:
        """The name of the comparison, built from the names of the two folders, such as
        `tcp-vs-tls`.
        """
        return file_name("-vs-".join(result.folder.resolve().name for result in (self.a, self.b)))

    @cached_property
    def _capacities(self) -> set[str]:
        """The names of the capacities that trials have measured in either result."""
        samples = (result._evaluator.samples for result in (self.a, self.b))
        return {row.name for side in samples for _, row in side.listed if row.family is CAPACITIES}

    @cached_property
    def trust(self) -> tuple[Trust, Trust]:
        """How far to trust the latencies and battery lives of each of the two results."""
        return trust_focus.of_terms(self.a._evaluated), trust_focus.of_terms(self.b._evaluated)

    def select(
        self, quantity: str | Iterable[str] = (), statistic: str | Iterable[str] = ()
    ) -> pd.DataFrame:
        """Returns the selected rows of `table`.

        `quantity` is a name from the summary (`pubcheck.latency`), a suffix of such names
        (`latency`), or a list of these. The default is latencies, throughput, losses, and success
        rates that are not 100 % everywhere. `statistic` is mean, p50, p95, p99, max, or a list. The
        default is the mean, and for latencies also p95. An unknown name raises a ValueError that
        lists the valid names.

        A difference is `unclear` here unless it is significant among all selected rows (Holm).
        """
        table = self.table
        names, statistics = _listed(quantity), _listed(statistic)
        for name in names:
            if not _ends_with(table, [name]).any():
                if name.rpartition(".")[2] == CAPACITY and not self._capacities:
                    raise ValueError(
                        f"quantity: expected results that have {name!r}; to measure it, repeat "
                        f"both runs with --set 'answer=[{CAPACITY}]'"
                    )
                known = ", ".join(table["quantity"].unique())
                raise ValueError(f"quantity: expected one of {known}, got {name!r}")
        for name in statistics:
            if name not in STATISTICS:
                raise ValueError(
                    f"statistic: expected one of {', '.join(STATISTICS)}, got {name!r}"
                )
        if names:
            rows = table[_ends_with(table, names)]
        else:
            short = (table["statistic"] == "mean") & ((table["a"] < 1) | (table["b"] < 1))
            is_share = _ends_with(table, SHARES) & table["quantity"].isin(
                table.loc[short, "quantity"]
            )
            is_idle = (table["quantity"] == "balance.lost") & ~((table["a"] > 0) | (table["b"] > 0))
            is_capacity = table["quantity"].isin(self._capacities)
            rows = table[_ends_with(table, MAIN) & ~is_idle | is_share | is_capacity]
            if rows["ratio"].isna().all():
                rows = table[table["ratio"].notna() | table.index.isin(rows.index)]
        if statistics:
            return _corrected(rows[rows["statistic"].isin(statistics)])
        is_tail = (rows["statistic"] == "p95") & _ends_with(rows, ["latency"])
        return _corrected(rows[(rows["statistic"] == "mean") | is_tail])

    def answer(
        self, quantity: str | Iterable[str] = (), statistic: str | Iterable[str] = ()
    ) -> comparison_answer.Answer:
        """Returns the `question`, `verdict` and `sentences` of `compare --json`, for the rows that
        `select` returns.
        """
        rows: list[Any] = self._labelled(self.select(quantity, statistic)).to_dict("records")
        return comparison_answer.of(
            self.a.folder.resolve().name,
            self.b.folder.resolve().name,
            rows,
            self._keys,
            self._losses.sentences,
            self._caveats,
        )

    @cached_property
    def _losses(self) -> comparison_losses.Losses:
        return comparison_losses.compare(self.a._evaluator, self.b._evaluator, self._pairs)

    @cached_property
    def _caveats(self) -> list[str]:
        sides = (self.a._evaluated, self.b._evaluated, self._pairs)
        return comparison_losses.tell_lengths(*sides) + comparison_losses.tell_overloads(*sides)

    def _write_opening(self, selected: pd.DataFrame) -> list[str]:
        """Return the sentences for a reader. Different losses come first, as they bias the rest."""
        rows: list[Any] = self._labelled(selected).to_dict("records")
        difference = comparison_answer.write_opening(rows, self._keys, self._count_runs)
        losses = comparison_answer.qualify_losses(self._losses.sentences, rows)
        if self._losses.are_different:
            return [*losses, *difference, *self._caveats]
        return [*difference, *losses, *self._caveats]

    def _count_runs(self, row: comparison_answer.Row) -> int:
        of_a, of_b = self.a._evaluated.runs[row["point_a"]], self.b._evaluated.runs[row["point_b"]]
        return min(len(of_a), len(of_b))

    def print(
        self, quantity: str | Iterable[str] = (), statistic: str | Iterable[str] = ()
    ) -> None:
        """Prints the answer, the differences between the scenarios, and the rows that `select`
        returns.
        """
        quantity, statistic = _listed(quantity), _listed(statistic)
        rows, answer = self.select(quantity, statistic), self.answer(quantity, statistic)
        for text in (answer.question, " ".join(self._write_opening(rows))):
            print("\n".join(terminal.wrap(text)))
        print(f"\nA: {self.a.folder}\nB: {self.b.folder}")
        comparison_text.print_differences(self.differences, self.notes)
        comparison_text.print_rows(self._labelled(rows), self._keys)
        first, second = self.trust
        labels = ["trust:"] if first.text == second.text else ["trust A:", "trust B:"]
        for label, trust in zip(labels, self.trust):
            for line in terminal.trust_lines(trust, label, len("trust A: ")):
                print(line)

    def plot(
        self, quantity: str | Iterable[str] = (), statistic: str | Iterable[str] = ()
    ) -> Figure:
        """Plots the ratios that `select` returns, with their confidence intervals. Returns a
        matplotlib Figure.

        Each row says if A or B is overloaded or fails. A latency under overload has no ratio.
        """
        from . import comparison_plot

        return comparison_plot.draw(
            self._marked(self._labelled(self.select(quantity, statistic))),
            self._keys,
            *(result.folder.resolve().name for result in (self.a, self.b)),
        )

    def write(
        self,
        out: str | os.PathLike[str],
        quantity: str | Iterable[str] = (),
        statistic: str | Iterable[str] = (),
    ) -> tuple[Path, Path]:
        """Writes all of `table` as comparison.csv into a folder, and `plot` as comparison.png.
        Returns their paths.
        """
        figure = self.plot(quantity, statistic)
        table, picture = Path(out, "comparison.csv"), Path(out, "comparison.png")
        table.parent.mkdir(parents=True, exist_ok=True)
        write_text(
            table, self._saved().to_csv(index=False, float_format="%.10g", lineterminator="\n")
        )
        with replacing(picture) as draft:
            figure.savefig(draft, format="png", metadata={"Software": None})
        return table, picture

    def write_report(
        self,
        out: str | os.PathLike[str],
        quantity: str | Iterable[str] = (),
        statistic: str | Iterable[str] = (),
    ) -> Path:
        """Writes comparison.html, with the answer, both networks and the rows of `select`. Returns
        its path.
        """
        from . import comparison_report

        quantity, statistic = _listed(quantity), _listed(statistic)
        selected = self.select(quantity, statistic)
        rows = self._marked(self._labelled(selected))
        Path(out).mkdir(parents=True, exist_ok=True)
        return comparison_report.write(
            Path(out),
            self.a,
            self.b,
            rows,
            self._keys,
            self.differences,
            self.notes,
            self.trust,
            self.answer(quantity, statistic).question,
            self._write_opening(selected),
        )

    def _saved(self) -> pd.DataFrame:
        """What comparison.csv holds."""
        return self.table

    def _labelled(self, rows: pd.DataFrame) -> pd.DataFrame:
        """With short labels for swept lists and maps."""
        return rows.assign(**{key: rows[key].map(self._label_cells(key)) for key in self._keys})

    def _label_cells(self, key: str) -> dict[str, str]:
        """Return the label of each cell in the column of a swept key."""
        labels = short_labels(pair.values[key] for pair in self._pairs)
        return {swept_cell(text): label for text, label in labels.items()}

    def _marked(self, rows: pd.DataFrame) -> pd.DataFrame:
        """With what plots need: `marks`, such as `B: overloaded`, and whether `is_withheld`."""
        texts, withheld = [], []
        for row in rows.to_dict("records"):
            a = self.a._marks.at(row["point_a"], row["quantity"], row["unit"])
            b = self.b._marks.at(row["point_b"], row["quantity"], row["unit"])
            sides = {"A and B": a} if a.outcome == b.outcome else {"A": a, "B": b}
            said = [f"{side}: {mark.outcome}" for side, mark in sides.items() if mark.outcome]
            texts.append("; ".join(said))
            withheld.append(a.is_withheld or b.is_withheld)
        return rows.assign(marks=texts, is_withheld=pd.Series(withheld, rows.index, dtype=bool))

    def _repr_html_(self) -> str:
        answer, rows = self.answer(), self._labelled(self.select())
        differences = [
            [key, *comparison_text.tell_apart(values)] for key, values in self.differences.items()
        ]
        return notebook.output(
            notebook.heading(answer.question),
            notebook.paragraph(" ".join(self._write_opening(self.select()))),
            notebook.table(["key", "A", "B"], differences, text_columns=3),
            *map(notebook.paragraph, self.notes),
            notebook.table(*comparison_text.table_of(rows, self._keys), len(self._keys) + 1),
            *(
                notebook.paragraph(text, "trust")
                for text in dict.fromkeys(trust.text for trust in self.trust)
            ),
        )

    def __repr__(self) -> str:
        return f"<iotledger.Comparison of {str(self.a.folder)!r} and {str(self.b.folder)!r}>"


def _corrected(rows: pd.DataFrame) -> pd.DataFrame:
    """Return some rows, with `unclear` for each difference that their number explains."""
    tested = rows.loc[rows["verdict"] != "same", "p_value"].dropna()
    is_explained = rows["p_value"] >= ratios.holm_limit(tested.tolist())
    is_different = rows["verdict"].isin(comparison_answer.SIGNIFICANT)
    return rows.assign(verdict=rows["verdict"].mask(is_different & is_explained, "unclear"))


def _listed(chosen: str | Iterable[str]) -> list[str]:
    return [chosen] if isinstance(chosen, str) else list(chosen)


def _ends_with(rows: pd.DataFrame, names: Iterable[str]) -> pd.Series:
    return ("." + rows["quantity"]).str.endswith(tuple(f".{name}" for name in names))


def _names_by_point(samples: Samples) -> dict[int, dict[tuple[str, str], None]]:
    """Return the name and the unit of each quantity in the summary, in order, by point."""
    found: dict[int, dict[tuple[str, str], None]] = {}
    for point, row in samples.listed:
        found.setdefault(point, {})[row.name, row.unit] = None
    return found


def _evaluate(samples: Samples, name: str, unit: str, statistic: str, point: int) -> Value:
    row = samples.find(name)
    return samples.evaluate(row, statistic, point) if row and row.unit == unit else Value()


def _cells(a: Value, b: Value, is_paired: bool) -> tuple[Any, ...]:
    """The COLUMNS from `a` on.

    @param is_paired whether runs of one number have the same random numbers
    """
    first, second = list(a.runs.values()), list(b.runs.values())
    if not a.count or not b.count:
        ratio, basis = Ratio(math.nan, math.nan, math.nan, "only A" if a.count else "only B"), ""
    elif a.is_lower_bound or b.is_lower_bound:
        ratio, basis = _compare_bounds(a, b), ""
    elif not all(map(math.isfinite, (*first, *second))):
        ratio, basis = ratios.of_unended(a.number, b.number, a.unended == b.unended), ""
    elif is_paired and len(first) > 1 and list(a.runs) == list(b.runs):
        ratio, basis = ratios.at(a.number, b.number, ratios.of_pairs(first, second)), "pairs"
    else:
        tested = ratios.of_means(Mean.of(first), Mean.of(second))
        ratio, basis = ratios.at(a.number, b.number, tested), "runs"
    basis = "" if math.isnan(ratio.low) else basis
    return (
        a.number,
        b.number,
        ratio.ratio,
        ratio.low,
        ratio.high,
        ratio.verdict,
        basis,
        ratio.p_value,
        " and ".join(side for side, value in (("A", a), ("B", b)) if value.is_lower_bound),
    )


def _compare_bounds(a: Value, b: Value) -> Ratio:
    """Return how two values compare if one or both are lower bounds. They have no ratio."""
    first, second = a.interval(), b.interval()
    verdict = "unclear"
    if first.high < second.low or second.high < first.low:
        verdict = "higher" if b.is_lower_bound else "lower"
        if min(len(a.runs), len(b.runs)) < 2:
            verdict = "untested"
    return Ratio(math.nan, math.nan, math.nan, verdict)
