# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A small picture of a network as SVG: groups of nodes on both sides of their switch. report.css
has its colors.
"""

from __future__ import annotations

from typing import Iterable, Iterator, NamedTuple, Sequence

from markupsafe import Markup

WIDTH = 400  # [px] of the picture
BOX_WIDTH = 158  # [px]
BOX_HEIGHT = 46  # [px]
ROW = 57  # [px] from the top of a box to the top of the next
MARGIN = 8  # [px] above the first row
LEFT = 2  # [px] where the boxes of devices begin
RIGHT = WIDTH - BOX_WIDTH - 8  # [px] where the boxes of servers begin
HUB = WIDTH / 2 - 2  # [px] the x coordinate of the switches
SITE = 16  # [px] above the nodes of a site, for its name
SLIM_HEIGHT = 19  # [px] of a box with one line, used where the full ones do not fit
SLIM_ROW = 24  # [px] from the top of such a box to the top of the next
MOST_HEIGHT = 320  # [px] that the first screen has room for
MOST_ROWS = (MOST_HEIGHT - MARGIN) // SLIM_ROW
NAME_LETTER = 7.3  # [px] mean width of a letter of a name
LETTER = 5.7  # [px] mean width of a letter of other text
NAME_LETTERS = 21  # of a name, that fit into a box
LINK_LETTERS = 28  # of a line about the link, that fit into a box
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
    organization: str = ""
    broker: str = ""  # that they connect to, if there are several

    @property
    def details(self) -> list[str]:
        """What is shown next to the name, as far as it fits. Some of the texts may be empty."""
        return [self.broker and f"→ {self.broker}", self.organization]


def fits(groups: Sequence[Group], row: int = SLIM_ROW) -> bool:
    """Return whether the first screen has room for the picture of some groups.

    @param row the height of a row [px]
    """
    height = MARGIN
    for site, members in _by_site(groups).items():
        if site:
            height += SITE
        height += row * max(map(len, _sides(members)))
    return height <= MOST_HEIGHT


def draw(groups: Sequence[Group]) -> Markup:
    """Return the picture: a switch for each site, with devices to its left and servers right."""
    if fits(groups, ROW):
        row, box_height, texts_of = ROW, BOX_HEIGHT, _full
    else:
        row, box_height, texts_of = SLIM_ROW, SLIM_HEIGHT, _slim
    links = []
    boxes = []
    middles = []  # the y coordinate of each switch
    top = float(MARGIN)
    for site, members in _by_site(groups).items():
        sides = _sides(members)
        if site:
            boxes.append(_site_name(site, LEFT if sides[0] else RIGHT, top + SITE - 5))
            top += SITE
        height = row * max(map(len, sides))
        middles.append(top + (height - row + box_height) / 2)
        for side, left, edge in zip(sides, (LEFT, RIGHT), (LEFT + BOX_WIDTH, RIGHT)):
            for place, group in enumerate(side):
                y = top + (height - row * len(side)) / 2 + row * place
                links.append(_link(group, edge, y + box_height / 2, middles[-1]))
                boxes.extend(_box(group, left, y, box_height, texts_of(group)))
        top += height
    if len(middles) > 1:
        trunk = Markup("<path class='link trunk' d='M{:g},{:g} V{:g}'/>")
        links.append(trunk.format(HUB, middles[0], middles[-1]))
    switches = [_switch(middle) for middle in middles]
    names = ", ".join(group.name for group in groups)
    content = Markup().join([*links, *boxes, *switches])
    picture = Markup("<svg viewBox='0 0 {} {:g}' role=img aria-label='{}'>{}</svg>")
    return picture.format(WIDTH, top, names, content)


def _site_name(site: str, x: int, y: float) -> Markup:
    text = Markup("<text class=site x={} y={:g}>{}</text>")
    return text.format(x, y, _fit(site, NAME_LETTERS))


def _link(group: Group, x: float, y: float, switch_y: float) -> Markup:
    """Return the line from a point on a group's box to its switch."""
    path = Markup("<path class='link{}' d='M{:g},{:g} L{:g},{:g}'/>")
    return path.format(" radio" if group.has_radio else "", x, y, HUB, switch_y)


def _switch(y: float) -> Markup:
    symbol = Markup(
        "<g class=hub transform='translate({:g} {:g})'><title>switch</title><circle r=14 />"
        "<path d='{}'/></g>"
    )
    return symbol.format(HUB, y, ARROWS)


def _by_site(groups: Sequence[Group]) -> dict[str, list[Group]]:
    sites: dict[str, list[Group]] = {}
    for group in groups:
        sites.setdefault(group.site, []).append(group)
    return sites


def _sides(groups: Sequence[Group]) -> tuple[list[Group], list[Group]]:
    devices = [group for group in groups if not group.is_server]
    servers = [group for group in groups if group.is_server]
    return devices, servers


def _box(
    group: Group, x: float, y: float, height: int, texts: Iterable[Markup]
) -> Iterator[Markup]:
    kind = "server" if group.is_server else "device"
    if group.has_fault:
        kind += " faulty"
    name = group.name
    if group.organization:
        name += f" of {group.organization}"
    if group.broker:
        name += f", connected to {group.broker}"
    opening = Markup("<g class='node {}' transform='translate({:g} {:g})'><title>{}: {}</title>")
    yield opening.format(kind, x, y, name, " ".join(group.link))
    rectangle = Markup("<rect x={0} y={0} width={1} height={2} rx=6 />")
    if group.is_several:  # a second box shows behind the first
        shift = 4 if height == BOX_HEIGHT else 2
        yield rectangle.format(shift, BOX_WIDTH, height)
    yield rectangle.format(0, BOX_WIDTH, height)
    yield from texts
    if group.has_fault:
        bolt = Markup("<g class=bolt transform='translate({} 2)'><circle r=9 /><path d='{}'/></g>")
        yield bolt.format(BOX_WIDTH - 3, BOLT)
    yield Markup("</g>")


def _full(group: Group) -> Iterator[Markup]:
    first = 15 if len(group.link) > 1 else 20
    spacing = 13 if len(group.link) > 1 else 16
    yield _headline(group, first, group.details)
    for place, line in enumerate(group.link[:2], 1):
        if place == 2 and len(group.link) > 2:
            line += " …"
        y = first + place * spacing
        yield Markup("<text x=8 y={}>{}</text>").format(y, _fit(line, LINK_LETTERS))


def _slim(group: Group) -> Iterator[Markup]:
    yield _headline(group, 14, [*group.details, *" ".join(group.link).split(", ")])


def _headline(group: Group, y: int, details: Sequence[str]) -> Markup:
    """Return the name, and at the right edge as many of the details as fit."""
    name = _fit(group.name, NAME_LETTERS)
    room = (BOX_WIDTH - 20 - NAME_LETTER * len(name)) / LETTER
    shown = [detail for detail in details if detail and len(detail) <= room]
    while len(", ".join(shown)) > room and shown:
        shown.pop()
    text = Markup("<text class=name x=8 y={}>{}</text>").format(y, name)
    if shown:
        right_aligned = Markup("<text text-anchor=end x={} y={}>{}</text>")
        text += right_aligned.format(BOX_WIDTH - 6, y, ", ".join(shown))
    return text


def _fit(text: str, letters: int) -> str:
    return text if len(text) <= letters else f"{text[:letters - 1]}…"
