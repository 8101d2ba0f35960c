# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a study writes: sensitivity.csv, sensitivity.png and sensitivity.html."""

from __future__ import annotations

import math
import shlex
from dataclasses import replace
from pathlib import Path
from urllib.parse import quote

import pandas as pd

from .._base.files import replacing
from .._base.points import as_text_cell
from .._base.text import noun, percent
from .._figures import panels, report_page
from .._figures.report_page import Fact, Opening, Section
from .._results import merge
from .._trust.trust import Trust
from . import tornado_plot, wording
from .effects import MARGIN, Effect, Finding, Tornado
from .wording import KINDS, Findings

TABLE = "sensitivity.csv"
PLOT = "sensitivity.png"
PAGE = "sensitivity.html"
RUNS = "runs"  # the folder of the variants
BASELINE = "baseline"  # the folder of the baseline
MOST_ON_TOP = 7  # factors of a kind that the first screen has room for
MOST_PLOTTED = 12  # figures; the others have only their tables


def table_of(findings: Findings) -> pd.DataFrame:
    """Return a row for each figure and variant, in the order of the plots."""
    rows = []
    for tornado in findings.tornadoes:
        for finding in tornado.findings:
            for effect in finding.effects:
                rows.append(_row(tornado, finding, effect, findings.repetitions))
    return pd.DataFrame(rows)


def _row(tornado: Tornado, finding: Finding, effect: Effect, repetitions: int) -> dict[str, object]:
    variant = effect.variant
    return {
        "figure": tornado.figure.label,
        "unit": tornado.figure.unit,
        "kind": variant.factor.kind.value,
        "factor": variant.factor.name,
        "side": variant.side.value,
        "from": variant.factor.value,
        "to": variant.value,
        "baseline": tornado.value,
        "value": effect.value,
        "change": effect.change,
        "ci95": effect.ci95,
        "relative_change": effect.change / abs(tornado.value) if tornado.value else math.nan,
        "verdict": effect.verdict.value,
        "factor_verdict": finding.verdict.value,
        "note": effect.note,
        "repetitions": repetitions,
        "range": finding.range.why,
        "settings": shlex.join(f"{key}={text}" for key, text in variant.settings.items()),
        "folder": f"{RUNS}/{variant.name}" if variant.scenario else "",
    }


def write(out: Path, findings: Findings, name: str, scenario_yaml: str, trust: Trust) -> None:
    """Writes each file whole or not at all. @param name, scenario_yaml of the baseline"""
    table = table_of(findings)
    texts = [column for column in table if table[column].dtype.kind == "O"]
    table = table.assign(**{column: table[column].map(as_text_cell) for column in texts})
    merge.write_text(
        out / TABLE, table.to_csv(index=False, float_format="%.10g", lineterminator="\n")
    )
    with replacing(out / PLOT) as draft:
        tornado_plot.draw(findings.main).savefig(draft, format="png")
    main, *others = findings.tornadoes
    top = []
    for kind, ranked in main.by_kind().items():
        plot = tornado_plot.for_page(main, ranked[:MOST_ON_TOP])
        note = f"The first {MOST_ON_TOP} of {len(ranked)}." if len(ranked) > MOST_ON_TOP else ""
        top.append(panels.panel(KINDS[kind], plot, tornado_plot.LEGEND, note))
    facts = [
        *findings.advice(),
        *findings.method(),
        Fact("Details", "Report of the baseline", quote(f"{BASELINE}/report.html")),
    ]
    rule = (
        f"A change matters if it is at least {percent(findings.threshold)}, and more than "
        f"{MARGIN:g} times the ± of its 95 % confidence interval. It is negligible if its whole "
        f"interval is below that threshold. {tornado_plot.NOTE} {TABLE} has the same numbers."
    )
    sections = [
        _section(main, 0, rule),
        *(_section(tornado, place) for place, tornado in enumerate(others, 1)),
    ]
    count = len(main.findings)
    report_page.write(
        out,
        PAGE,
        name=name,
        swept=f"sensitivity to {count} {noun(count, 'factors')}",
        opening=Opening(
            findings.question,
            findings.sentences,
            None,
            top,
            [],
            facts,
            [trust.table] if trust.table else [],
        ),
        chapters=[("", sections)],
        scenario=scenario_yaml.strip(),
    )


def _section(tornado: Tornado, place: int, note: str = "") -> Section:
    """Return the plots and tables of one figure.

    @param place among the figures. Only the tables of the first are open
    """
    kinds = tornado.by_kind()
    tables = [wording.table_of(tornado, kind, is_full=not place) for kind in kinds]
    plots = None
    if place < MOST_PLOTTED:
        plots = {}
        for kind, findings in kinds.items():
            plot = tornado_plot.for_page(tornado, findings, KINDS[kind].capitalize())
            plots[f"figure-{place}-{kind.value}"] = plot
    return Section(
        f"{tornado.figure.label}: {wording.tell_value(tornado, tornado.value)}",
        note,
        plots,
        tornado_plot.LEGEND,
        is_wide=True,
        tables=[
            replace(table, heading=f"Table of the {table.head[0]}", is_folded=place > 0)
            for table in tables
        ],
    )
