# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The tornado plot, for print and for the page: a bar from the baseline's value to that of each
variant.
"""

from __future__ import annotations

import math
from typing import Any, Iterator, NamedTuple, Sequence

from .._base.text import scale_of, shortened
from .._figures import panels, report_figures
from .._figures.figures import plain
from .._figures.report_figures import AXIS, literal
from .effects import MATTERS, Effect, Finding, Tornado
from .variants import HIGH, LOW
from .wording import KINDS, MOST_LETTERS, tell_change, tell_value

COLOURS = {LOW: "#0072B2", HIGH: "#D55E00"}
LEGEND = [(f"{side} value", colour) for side, colour in COLOURS.items()]
PALE, GRAY = (
    0.35,
    "#7F7F7F",
)  # the opacity of a bar that is not shown to matter, and the color of guides
OFFSETS = {LOW: -0.2, HIGH: 0.2}  # from the middle of a row
BAR = 0.38  # of a row's height
WIDE = 20.0  # the ratio of the largest value to the smallest, from which the axis is logarithmic
ROOM = 0.3  # for the labels of bars, on each side, as a share of the values' span
WIDTH, ROW, MARGINS = (
    7.0,
    0.27,
    0.55,
)  # [in]: of the figure, of a row, and of what stands around each panel
NOTE = "Pale bars are negligible or within chance. Changes inside the gray band are below the threshold."


class _Bar(NamedTuple):
    effect: Effect
    place: float
    end: float  # in the unit of the axis, as the next two
    low: float
    high: float
    label: str


class _Axis:
    """The horizontal axis, which the costs and the settings share."""

    def __init__(self, tornado: Tornado):
        self._tornado, figure = tornado, tornado.figure
        values = [
            tornado.value,
            *(
                own.value
                for finding in tornado.findings
                for own in finding.effects
                if not math.isnan(own.value)
            ),
        ]
        self._factor, unit = scale_of(tornado.value or max(values), figure.unit, figure.is_share)
        self.title = figure.label + f" [{unit}]" * bool(unit)
        self.is_log = 0 < WIDE * min(values) < max(values)
        self.middle = tornado.value / self._factor
        self.band = [(tornado.value + sign * tornado.least) / self._factor for sign in (-1, 1)]
        shown = [own / self._factor for own in values] + [
            own for own in self.band if own > 0 or not self.is_log
        ]
        least, most = min(shown), max(shown)
        if self.is_log:
            self.ends = [least / (most / least) ** ROOM, most * (most / least) ** ROOM]
        else:
            span = (most - least) or abs(most) or 1.0
            self.ends = [least - ROOM * span, most + ROOM * span]

    def bars(self, findings: Sequence[Finding]) -> Iterator[_Bar]:
        """An interval is cut off where the labels begin."""
        first, last = self.ends
        inset = (last / first) ** (ROOM / 2) if self.is_log else (last - first) * ROOM / 2
        first, last = (
            (first * inset, last / inset) if self.is_log else (first + inset, last - inset)
        )
        for row, finding in enumerate(findings):
            for own in finding.effects:
                value, place = (
                    shortened(own.variant.value, MOST_LETTERS),
                    row + OFFSETS[own.variant.side],
                )
                if math.isnan(own.value):
                    yield _Bar(
                        own, place, self.middle, self.middle, self.middle, f"{value}: {own.verdict}"
                    )
                else:
                    end, half = (
                        own.value / self._factor,
                        own.ci95 / self._factor if own.ci95 > 0 else 0.0,
                    )
                    yield _Bar(
                        own,
                        place,
                        end,
                        min(max(end - half, first), end),
                        max(min(end + half, last), end),
                        value
                        + f": {tell_change(self._tornado, own, False)}" * (own.verdict == MATTERS),
                    )


def draw(tornado: Tornado) -> Any:
    """A matplotlib figure, with a panel for the costs and one for the settings."""
    import matplotlib
    from matplotlib import patches, ticker

    from .._figures import chart_drawing

    axis, kinds = _Axis(tornado), {kind: own for kind in KINDS if (own := tornado.of_kind(kind))}
    with matplotlib.rc_context(chart_drawing.STYLE):
        figure = chart_drawing.blank(
            WIDTH, MARGINS * (len(kinds) + 1) + ROW * len(tornado.findings)
        )
        every = figure.subplots(
            len(kinds),
            squeeze=False,
            sharex=True,
            gridspec_kw={"height_ratios": [len(own) for own in kinds.values()]},
        )[:, 0]
        for axes, (kind, findings) in zip(every, kinds.items()):
            for bar in axis.bars(findings):
                axes.barh(
                    bar.place,
                    bar.end - axis.middle,
                    BAR,
                    left=axis.middle,
                    lw=0,
                    color=COLOURS[bar.effect.variant.side],
                    alpha=_opacity(bar),
                )
                axes.hlines(bar.place, bar.low, bar.high, color="#222222", lw=0.7)
                is_left = bar.end < axis.middle
                axes.annotate(
                    plain(bar.label),
                    (bar.low if is_left else bar.high, bar.place),
                    (3 - 6 * is_left, 0),
                    textcoords="offset points",
                    ha="right" if is_left else "left",
                    va="center",
                    fontsize=6.5,
                    color=COLOURS[bar.effect.variant.side],
                    annotation_clip=False,
                )
            axes.axvspan(*axis.band, color="#eeeeee", lw=0, zorder=0)
            axes.axvline(axis.middle, color="#222222", lw=0.8)
            axes.set_yticks(range(len(findings)), [plain(_name(own)) for own in findings])
            axes.set(
                ylim=(len(findings) - 0.5, -0.5),
                xscale="log" if axis.is_log else "linear",
                xlim=axis.ends,
            )
            axes.set_title(KINDS[kind].capitalize(), loc="left")
            axes.yaxis.grid(False)
        is_count = axis.middle >= 0 and all(own.end >= 0 for own in axis.bars(tornado.findings))
        every[-1].xaxis.set_major_formatter(
            ticker.FuncFormatter(  # the room for labels has no impossible ticks
                lambda value, _: ""
                if (value < 0 and is_count) or (tornado.figure.is_share and value > 100)
                else f"{value:,.6g}"
            )
        )
        every[-1].xaxis.set_minor_formatter(ticker.NullFormatter())
        every[-1].set_xlabel(
            plain(f"{axis.title}; the baseline has {tell_value(tornado, tornado.value)}")
        )
        every[0].legend(
            handles=[
                *(patches.Patch(color=colour, label=label) for label, colour in LEGEND),
                patches.Patch(color=GRAY, alpha=PALE, lw=0, label="negligible or unclear"),
            ],
            loc="lower right",
            bbox_to_anchor=(1, 1),
            ncol=3,
            frameon=False,
            borderpad=0,
            fontsize=7,
            handlelength=1,
            columnspacing=1,
        )
    return figure


def for_page(
    tornado: Tornado, findings: Sequence[Finding], heading: str = ""
) -> report_figures.Figure:
    """Some factors as the JSON that plotly.js takes. Without a heading, it is small, and its labels
    are short.
    """
    axis, data = _Axis(tornado), []
    for (name, colour), side in zip(LEGEND, COLOURS):
        bars = [own for own in axis.bars(findings) if own.effect.variant.side == side]
        places = [own.place for own in bars]
        labels = [
            own.label
            if heading or math.isnan(own.effect.value)
            else shortened(own.effect.variant.value, MOST_LETTERS)
            for own in bars
        ]
        data.append(
            {
                "type": "bar",
                "orientation": "h",
                "legendgroup": name,
                "y": places,
                "width": BAR,
                "base": axis.middle,
                "x": [own.end - axis.middle for own in bars],
                "marker": {"color": colour, "opacity": [_opacity(own) for own in bars]},
                "hoverinfo": "skip",
            }
        )
        data.append(
            {
                "type": "scatter",
                "mode": "lines",
                "legendgroup": name,
                "hoverinfo": "skip",
                "x": [end for own in bars for end in (own.low, own.high, None)],
                "y": [place for place in places for _ in range(3)],
                "line": {"color": GRAY, "width": 1.2},
            }
        )
        data.append(
            {
                "type": "scatter",
                "mode": "text",
                "legendgroup": name,
                "y": places,
                "cliponaxis": False,
                "x": [own.low if own.end < axis.middle else own.high for own in bars],
                "text": [f" {literal(own)} " for own in labels],
                "textfont": {"size": 11},
                "textposition": [
                    "middle left" if own.end < axis.middle else "middle right" for own in bars
                ],
                "hovertext": [
                    literal(
                        f"{own.effect.variant.factor.name} {own.effect.variant.value}: "
                        f"{tell_change(tornado, own.effect)}"
                    )
                    for own in bars
                ],
                "hoverinfo": "text",
            }
        )
    line = {"yref": "paper", "y0": 0, "y1": 1}
    scale = (
        {**panels.plain_scale(axis.ends), "range": [math.log10(own) for own in axis.ends]}
        if axis.is_log
        else {"range": axis.ends}
    )
    return {
        "data": data,
        "layout": {
            **report_figures.layout(heading),
            "barmode": "overlay",
            "height": 130 + 34 * len(findings),
            "shapes": [
                {
                    **line,
                    "type": "rect",
                    "x0": max(axis.band[0], axis.ends[0]),
                    "x1": axis.band[1],
                    "layer": "below",
                    "fillcolor": GRAY,
                    "opacity": 0.15,
                    "line": {"width": 0},
                },
                {
                    **line,
                    "type": "line",
                    "x0": axis.middle,
                    "x1": axis.middle,
                    "line": {"color": GRAY, "width": 1},
                },
            ],
            "xaxis": {**AXIS, **scale, "title": report_figures.title(axis.title)},
            "yaxis": {
                **AXIS,
                "tickmode": "array",
                "tickvals": list(range(len(findings))),
                "showgrid": False,
                "ticktext": [literal(_name(own)) for own in findings],
                "tickfont": {"size": 11},
                "range": [len(findings) - 0.5, -0.5],
            },
        },
    }


def _name(finding: Finding) -> str:
    factor = finding.range.factor
    return shortened(
        factor.name, 2 * MOST_LETTERS
    ) + f" ({shortened(factor.value, MOST_LETTERS)})" * bool(factor.value)


def _opacity(bar: _Bar) -> float:
    return 1.0 if bar.effect.verdict == MATTERS else PALE
