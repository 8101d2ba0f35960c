# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A small picture of a network as SVG: groups of nodes on both sides of their switch. report.css has its colors."""

from __future__ import annotations

from typing import Iterator, NamedTuple, Sequence

from markupsafe import Markup

WIDTH, BOX_WIDTH, BOX_HEIGHT, ROW, MARGIN = 400, 158, 46, 57, 8  # [px]
LEFT, RIGHT = 2, WIDTH - BOX_WIDTH - 8  # [px] where the boxes of each side begin
SITE = 16  # [px] above the nodes of a site, for its name
MOST_ROWS = 5  # of boxes that the first screen has room for
NAME_LETTERS, LINK_LETTERS = 21, 28  # that fit into a box
BOLT = "M1.5,-6 L-3.5,1 H-0.5 L-1.5,6 L3.5,-1 H0.5 Z"
ARROWS = "M-7,-3 H7 M4,-6 L7,-3 L4,0 M7,3 H-7 M-4,0 L-7,3 L-4,6"


class Group(NamedTuple):
    """Nodes of one role."""

    name: str  # with their number: `200 publishers`
    link: Sequence[str]  # lines, of which the box shows two
    is_server: bool = False
    is_several: bool = False
    has_radio: bool = False
    has_fault: bool = False
    site: str = ""


def count_rows(groups: Sequence[Group]) -> int:
    """How many rows of boxes the picture of some groups has."""
    return sum(max(map(len, _sides(own))) for own in _by_site(groups).values())


def draw(groups: Sequence[Group]) -> Markup:
    """A switch for each site. Devices are on its left and servers on its right, as far as both sides stay even."""
    links, boxes, middles, top = [], [], [], float(MARGIN)
    for site, own in _by_site(groups).items():
        sides = _sides(own)
        if site:
            boxes.append(Markup("<text class=site x={} y={:g}>{}</text>").format(
                LEFT if sides[0] else RIGHT, top + SITE - 5, _fit(site, NAME_LETTERS)))
            top += SITE
        height = ROW * max(map(len, sides))
        middles.append(top + (height - ROW + BOX_HEIGHT) / 2)
        for side, left, edge in zip(sides, (LEFT, RIGHT), (LEFT + BOX_WIDTH, RIGHT)):
            for place, group in enumerate(side):
                y = top + (height - ROW * len(side)) / 2 + ROW * place
                links.append(Markup("<path class='link{}' d='M{:g},{:g} L{:g},{:g}'/>").format(
                    " radio" * group.has_radio, edge, y + BOX_HEIGHT / 2, WIDTH / 2 - 2, middles[-1]))
                boxes.extend(_box(group, left, y))
        top += height
    if len(middles) > 1:
        links.append(Markup("<path class='link trunk' d='M{:g},{:g} V{:g}'/>").format(
            WIDTH / 2 - 2, middles[0], middles[-1]))
    switches = [Markup("<g class=hub transform='translate({:g} {:g})'><title>switch</title><circle r=14 />"
                       "<path d='{}'/></g>").format(WIDTH / 2 - 2, middle, ARROWS) for middle in middles]
    return Markup("<svg viewBox='0 0 {} {:g}' role=img aria-label='{}'>{}</svg>").format(
        WIDTH, top, ", ".join(group.name for group in groups), Markup().join([*links, *boxes, *switches]))


def _by_site(groups: Sequence[Group]) -> dict[str, list[Group]]:
    sites: dict[str, list[Group]] = {}
    for group in groups:
        sites.setdefault(group.site, []).append(group)
    return sites


def _sides(groups: Sequence[Group]) -> tuple[list[Group], list[Group]]:
    ordered, devices = sorted(groups, key=lambda group: group.is_server), sum(not own.is_server for own in groups)
    left = min(max(devices, len(groups) // 2), (len(groups) + 1) // 2)
    return ordered[:left], ordered[left:]


def _box(group: Group, x: float, y: float) -> Iterator[Markup]:
    kind = ("server" if group.is_server else "device") + " faulty" * group.has_fault
    yield Markup("<g class='node {}' transform='translate({:g} {:g})'><title>{}: {}</title>").format(
        kind, x, y, group.name, " ".join(group.link))
    for shift in (4, 0) if group.is_several else (0,):
        yield Markup("<rect x={0} y={0} width={1} height={2} rx=6 />").format(shift, BOX_WIDTH, BOX_HEIGHT)
    first = 15 if len(group.link) > 1 else 20
    yield Markup("<text class=name x=8 y={}>{}</text>").format(first, _fit(group.name, NAME_LETTERS))
    for place, line in enumerate(group.link[:2], 1):
        yield Markup("<text x=8 y={}>{}</text>").format(
            first + place * (13 if len(group.link) > 1 else 16),
            _fit(line + " …" * (place == 2 < len(group.link)), LINK_LETTERS))
    if group.has_fault:
        yield Markup("<g class=bolt transform='translate({} 2)'><circle r=9 /><path d='{}'/></g>").format(
            BOX_WIDTH - 3, BOLT)
    yield Markup("</g>")


def _fit(text: str, letters: int) -> str:
    return text if len(text) <= letters else f"{text[:letters - 1]}…"
