# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a report is made of, and the page that templates/report.html makes of it."""

from __future__ import annotations

import json
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any, Mapping, NamedTuple, Sequence

from markupsafe import Markup

from .._base.text import noun

PLOTLY = Path(__file__).with_name("plotly") / "plotly-basic.min.js"
MAX_ROWS = 2000  # of the table of all quantities; the rest is in summary.csv


class Card(NamedTuple):
    """A number in a box at the top of the page."""

    label: str  # of many, as "points"
    number: Any
    is_bad: bool = False  # whether the number is bad news

    @property
    def caption(self) -> str:
        """What the number is of."""
        return noun(self.number, self.label)


@dataclass(frozen=True)
class Table:
    """A table, the first columns of which are text and the others numbers."""

    head: Sequence[str]
    rows: Sequence[Sequence[Any]]
    text_columns: int = 0
    heading: str = ""
    is_folded: bool = False  # away, below its heading


@dataclass(frozen=True)
class Section:
    """A part of the page: plots beside each other, or a chart, and tables."""

    heading: str = ""
    note: str = ""
    plots: Mapping[str, dict[str, Any]] | None = None  # names to figures of plotly.js
    legend: Sequence[tuple[str, str]] = ()  # labels and colours of what a press hides or shows
    has_switch: bool = False  # between shares and seconds
    is_wide: bool = False  # one plot below the other
    chart: str = ""  # SVG
    tables: Sequence[Table] = ()


def write(out: Path, **page: Any) -> None:
    """Writes report.html whole or not at all. @param page what the template names"""
    temporary = out / "report.html.part"
    temporary.write_text(render(**page), encoding="utf-8")
    temporary.replace(out / "report.html")


def render(shares: str = "", state: str = "", **page: Any) -> str:
    """The page as HTML. @param shares what `Tables.tell_shares` says @param state of a sweep that has not ended"""
    return _template().render(plotly=Markup(plotly()), shares=shares, state=state, **page)


@lru_cache(maxsize=1)
def _template() -> Any:
    from jinja2 import Environment, FileSystemLoader, StrictUndefined  # the terminal does not wait for it

    environment = Environment(
        loader=FileSystemLoader(Path(__file__).with_name("templates")), autoescape=True,
        undefined=StrictUndefined, trim_blocks=True, lstrip_blocks=True)
    environment.filters["script"] = _in_script
    return environment.get_template("report.html")


def _in_script(value: Any) -> Markup:
    """JSON that does not end the script it stands in."""
    return Markup(json.dumps(value, sort_keys=True).replace("</", "<\\/").replace("<!--", "\\u003c!--"))


@lru_cache(maxsize=1)
def plotly() -> str:
    """plotly.js, embedded so that the report needs no network."""
    return PLOTLY.read_text(encoding="utf-8").replace("</script", "<\\/script")


def sentence(title: str) -> str:
    """A title of the terminal as a sentence."""
    return f"{title[:1].upper()}{title[1:]}."
