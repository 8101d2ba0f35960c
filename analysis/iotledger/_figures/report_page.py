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

from .._base import files, notebook
from .._base import passwords
from .._base.text import noun

PLOTLY = Path(__file__).with_name("plotly") / "plotly-basic.min.js"
MAX_ROWS = 2000  # of the table of all quantities; the rest is in summary.csv


class Card(NamedTuple):
    """A total in a box."""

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
    figures: Sequence[Sequence[str]] = ()  # in an answer: the labels of the figures in each column

    def _repr_html_(self) -> str:
        return notebook.output(notebook.heading(self.heading), notebook.table(self.head, self.rows, self.text_columns))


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


class Network(NamedTuple):
    """The picture of a simulated network."""

    heading: str
    picture: Markup  # SVG
    caption: str
    faults: Sequence[str]


class Verdict(NamedTuple):
    """A few words in front of an answer."""

    text: str
    is_good: bool | None = None  # None: neither good nor bad


class Fact(NamedTuple):
    """A labeled line below the plots of a first screen."""

    label: str
    text: str
    link: str = ""  # relative URL


@dataclass(frozen=True)
class Opening:
    """The first screen of a page."""

    question: str  # empty: the page's name is the heading
    sentences: Sequence[str]
    verdict: Verdict | None
    panels: Sequence[Section]  # of one plot each
    networks: Sequence[Network]
    facts: Sequence[Fact]
    trust: Sequence[Table] = ()  # each in a box below it


def write(out: Path, file: str = "report.html", **page: Any) -> Path:
    """Writes a page whole or not at all. @param page what the template names @return its path"""
    files.write_bytes(out / file, render(**page).encode())
    return out / file


def render(state: str = "", opening: Opening | None = None, cards: Sequence[Card] = (),
           leading: Sequence[Section] = (), **page: Any) -> str:
    """The page as HTML. @param state of a sweep that has not ended @param leading sections before all chapters"""
    page["scenario"] = passwords.hide(page.get("scenario", ""))
    return template().render(plotly=Markup(plotly()), state=state, opening=opening, cards=cards, leading=leading,
                             **page)


@lru_cache(maxsize=1)
def template() -> Any:
    """The compiled template of the page."""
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


def caption(title: str) -> str:
    """A title of the terminal as a sentence, without the `topic: ` that a section's heading already says."""
    return sentence(title.partition(": ")[2])


def sentence(title: str) -> str:
    """A title of the terminal as a sentence."""
    return f"{title[:1].upper()}{title[1:]}."
