# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The HTML with which results show themselves in Jupyter. All texts are escaped here."""

from __future__ import annotations

from html import escape
from typing import Any, Iterable, Sequence

MOST_ROWS = 200


def paragraph(text: str, label: str = "") -> str:
    """Return a paragraph, or nothing for an empty text."""
    front = f"<b>{escape(label)}:</b> " if label else ""
    return f"<p>{front}{escape(text)}</p>" if text else ""


def heading(text: str) -> str:
    """Return a bold line."""
    return f"<p><b>{escape(text)}</b></p>" if text else ""


def table(head: Sequence[str], rows: Sequence[Sequence[Any]], text_columns: int = 0) -> str:
    """Return a table whose first columns are text, or nothing if it has no rows."""

    def line(tag: str, cells: Iterable[Any]) -> str:
        written = []
        for place, cell in enumerate(cells):
            side = "left" if place < text_columns else "right"
            written.append(f'<{tag} style="text-align: {side}">{escape(str(cell))}</{tag}>')
        return f"<tr>{''.join(written)}</tr>"

    if not rows:
        return ""
    body = "".join(line("td", row) for row in rows[:MOST_ROWS])
    rest = f"The first {MOST_ROWS} of {len(rows):,} rows." if len(rows) > MOST_ROWS else ""
    return f"<table><thead>{line('th', head)}</thead><tbody>{body}</tbody></table>{paragraph(rest)}"


def output(*blocks: str) -> str:
    """Join paragraphs and tables. The classes keep MathJax from reading $SYS/# as a formula."""
    return f'<div class="tex2jax_ignore mathjax_ignore">{"".join(blocks)}</div>'


def of_answer(answer: Any, legend: str) -> str:
    """Return an `Answer` with what the terminal shows of it."""
    figures = answer.table._repr_html_() if answer.figures or answer.is_sweep else ""
    verdicts = answer.verdicts._repr_html_() if answer.verdicts and not answer.is_sweep else ""
    asked = ": ".join(filter(None, [answer.verdict, answer.requirement]))
    return output(
        heading(answer.question if answer.is_asked else ""),
        paragraph(" ".join(answer.sentences)),
        figures,
        paragraph(legend),
        *(paragraph(line, "failed") for line in answer.failures),
        *(paragraph(line, "capacity") for line in answer.full),
        paragraph(answer.bottleneck if answer.is_near_limit else "", "bottleneck"),
        paragraph(answer.trust.text, "trust"),
        *(paragraph(line, "note") for line in answer.warnings),
        verdicts,
        paragraph("" if answer.is_sweep else asked, "require" if answer.requirement else "check"),
    )


def of_limit(limit: Any) -> str:
    """Return a `Limit` with the values that were tried."""
    tries = limit.tries.iloc[:, : list(limit.tries).index("growth")]  # up to the measured values
    return output(
        *map(paragraph, limit.text.splitlines()),
        table(list(tries), list(tries.itertuples(index=False))),
        paragraph(limit.trust.text, "trust"),
    )


def of_exploration(exploration: Any) -> str:
    """Return an `Exploration` with a row for each finding."""
    rows = []
    for finding in (*exploration.findings, *exploration.errors):
        opening, *faults = exploration.tell(finding)
        rows.append([opening, " ".join(faults), finding.file or ""])
    return output(
        *map(paragraph, exploration.tell_verdict()),
        table(["finding", "faults", "scenario"], rows, text_columns=3),
        *(paragraph(text, label) for label, text in exploration.tell_coverage()),
    )
