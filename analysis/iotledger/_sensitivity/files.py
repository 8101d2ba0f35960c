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

from .._base.points import as_text_cell
from .._base.text import noun, percent
from .._figures import panels, report_page
from .._figures.report_page import Fact, Opening, Section
from .._results import merge
from .._trust.trust import Trust
from . import tornado_plot, wording
from .effects import MARGIN, Tornado
from .wording import KINDS, Findings

TABLE, PLOT, PAGE = "sensitivity.csv", "sensitivity.png", "sensitivity.html"
RUNS, BASELINE = "runs", "baseline"  # the folders of the variants, and of the baseline
MOST_ON_TOP = 7  # factors of a kind that the first screen has room for
MOST_PLOTTED = 12  # figures; the others have only their tables


def table_of(findings: Findings) -> pd.DataFrame:
    """A row for each figure and variant, in the order of the plots."""
    return pd.DataFrame(
        [
            {
                "figure": tornado.figure.label,
                "unit": tornado.figure.unit,
                "kind": own.variant.factor.kind,
                "factor": own.variant.factor.name,
                "side": own.variant.side,
                "from": own.variant.factor.value,
                "to": own.variant.value,
                "baseline": tornado.value,
                "value": own.value,
                "change": own.change,
                "ci95": own.ci95,
                "relative_change": own.change / abs(tornado.value) if tornado.value else math.nan,
                "verdict": own.verdict,
                "factor_verdict": finding.verdict,
                "note": own.note,
                "repetitions": findings.repetitions,
                "range": finding.range.why,
                "settings": shlex.join(
                    f"{key}={text}" for key, text in own.variant.settings.items()
                ),
                "folder": f"{RUNS}/{own.variant.name}" if own.variant.scenario else "",
            }
            for tornado in findings.tornadoes
            for finding in tornado.findings
            for own in finding.effects
        ]
    )


def write(out: Path, findings: Findings, name: str, scenario_yaml: str, trust: Trust) -> None:
    """Writes each file whole or not at all. @param name, scenario_yaml of the baseline"""
    table = table_of(findings)
    table = table.assign(
        **{column: table[column].map(as_text_cell) for column in table.select_dtypes(object)}
    )
    merge.write_text(
        out / TABLE, table.to_csv(index=False, float_format="%.10g", lineterminator="\n")
    )
    tornado_plot.draw(findings.main).savefig(out / f"{PLOT}.part", format="png")
    (out / f"{PLOT}.part").replace(out / PLOT)
    main, *others = findings.tornadoes
    top = [
        panels.panel(
            nouns,
            tornado_plot.for_page(main, own[:MOST_ON_TOP]),
            tornado_plot.LEGEND,
            f"The first {MOST_ON_TOP} of {len(own)}." * (len(own) > MOST_ON_TOP),
        )
        for kind, nouns in KINDS.items()
        if (own := main.of_kind(kind))
    ]
    facts = [
        *findings.advice(),
        *findings.method(),
        Fact("Details", "Report of the baseline", quote(f"{BASELINE}/report.html")),
    ]
    rule = (
        f"A change matters if it is at least {percent(findings.threshold)}, and more than {MARGIN:g} times the ± "
        "of its 95 % confidence interval. It is negligible if its whole interval is below that threshold. "
        f"{tornado_plot.NOTE} {TABLE} has the same numbers."
    )
    sections = [
        _section(main, 0, rule),
        *(_section(own, place) for place, own in enumerate(others, 1)),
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
    """@param place among the figures. Only the tables of the first are open"""
    kinds = {kind: own for kind in KINDS if (own := tornado.of_kind(kind))}
    tables = [wording.table_of(tornado, kind, is_full=not place) for kind in kinds]
    plots = (
        {
            f"figure-{place}-{kind}": tornado_plot.for_page(tornado, own, KINDS[kind].capitalize())
            for kind, own in kinds.items()
        }
        if place < MOST_PLOTTED
        else None
    )
    return Section(
        f"{tornado.figure.label}: {wording.tell_value(tornado, tornado.value)}",
        note,
        plots,
        tornado_plot.LEGEND,
        is_wide=True,
        tables=[
            replace(own, heading=f"Table of the {own.head[0]}", is_folded=place > 0)
            for own in tables
        ],
    )
