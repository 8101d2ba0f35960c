# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A small picture of a network as SVG: groups of nodes on both sides of their switch. report.css
has its colors.
"""

from __future__ import annotations

from typing import Iterable, Iterator, NamedTuple, Sequence

from markupsafe import Markup

WIDTH, BOX_WIDTH, BOX_HEIGHT, ROW, MARGIN = 400, 158, 46, 57, 8  # [px]
LEFT, RIGHT = 2, WIDTH - BOX_WIDTH - 8  # [px] where the boxes of each side begin
SITE = 16  # [px] above the nodes of a site, for its name
SLIM_HEIGHT, SLIM_ROW = 19, 24  # [px] of boxes with one line, where the full ones do not fit
MOST_HEIGHT = 320  # [px] that the first screen has room for
MOST_ROWS = (MOST_HEIGHT - MARGIN) // SLIM_ROW
NAME_LETTER, LETTER = 7.3, 5.7  # [px] mean widths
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
    organization: str = ""


def fits(groups: Sequence[Group], row: int = SLIM_ROW) -> bool:
    """Whether the first screen has room for the picture of some groups.

    @param row its height [px]
    """
    return (
        MARGIN
        + sum(
            SITE * bool(site) + row * max(map(len, _sides(own)))
            for site, own in _by_site(groups).items()
        )
        <= MOST_HEIGHT
    )


def first_rows(groups: Sequence[Group]) -> list[Group]:
    """As many groups without a site as fit."""
    return [group for side in _sides(groups) for group in side[:MOST_ROWS]]


def draw(groups: Sequence[Group]) -> Markup:
    """A switch for each site. Devices are on its left and servers on its right."""
    row, box_height, box = (
        (ROW, BOX_HEIGHT, _full) if fits(groups, ROW) else (SLIM_ROW, SLIM_HEIGHT, _slim)
    )
    links, boxes, middles, top = [], [], [], float(MARGIN)
    for site, own in _by_site(groups).items():
        sides = _sides(own)
        if site:
            boxes.append(
                Markup("<text class=site x={} y={:g}>{}</text>").format(
                    LEFT if sides[0] else RIGHT, top + SITE - 5, _fit(site, NAME_LETTERS)
                )
            )
            top += SITE
        height = row * max(map(len, sides))
        middles.append(top + (height - row + box_height) / 2)
        for side, left, edge in zip(sides, (LEFT, RIGHT), (LEFT + BOX_WIDTH, RIGHT)):
            for place, group in enumerate(side):
                y = top + (height - row * len(side)) / 2 + row * place
                links.append(
                    Markup("<path class='link{}' d='M{:g},{:g} L{:g},{:g}'/>").format(
                        " radio" * group.has_radio,
                        edge,
                        y + box_height / 2,
                        WIDTH / 2 - 2,
                        middles[-1],
                    )
                )
                boxes.extend(_box(group, left, y, box_height, box(group)))
        top += height
    if len(middles) > 1:
        links.append(
            Markup("<path class='link trunk' d='M{:g},{:g} V{:g}'/>").format(
                WIDTH / 2 - 2, middles[0], middles[-1]
            )
        )
    switches = [
        Markup(
            "<g class=hub transform='translate({:g} {:g})'><title>switch</title><circle r=14 />"
            "<path d='{}'/></g>"
        ).format(WIDTH / 2 - 2, middle, ARROWS)
        for middle in middles
    ]
    return Markup("<svg viewBox='0 0 {} {:g}' role=img aria-label='{}'>{}</svg>").format(
        WIDTH,
        top,
        ", ".join(group.name for group in groups),
        Markup().join([*links, *boxes, *switches]),
    )


def _by_site(groups: Sequence[Group]) -> dict[str, list[Group]]:
    sites: dict[str, list[Group]] = {}
    for group in groups:
        sites.setdefault(group.site, []).append(group)
    return sites


def _sides(groups: Sequence[Group]) -> tuple[list[Group], list[Group]]:
    return [own for own in groups if not own.is_server], [own for own in groups if own.is_server]


def _box(
    group: Group, x: float, y: float, height: int, texts: Iterable[Markup]
) -> Iterator[Markup]:
    kind = ("server" if group.is_server else "device") + " faulty" * group.has_fault
    yield Markup(
        "<g class='node {}' transform='translate({:g} {:g})'><title>{}: {}</title>"
    ).format(
        kind,
        x,
        y,
        group.name + f" of {group.organization}" * bool(group.organization),
        " ".join(group.link),
    )
    for shift in (4 if height == BOX_HEIGHT else 2, 0) if group.is_several else (0,):
        yield Markup("<rect x={0} y={0} width={1} height={2} rx=6 />").format(
            shift, BOX_WIDTH, height
        )
    yield from texts
    if group.has_fault:
        yield Markup(
            "<g class=bolt transform='translate({} 2)'><circle r=9 /><path d='{}'/></g>"
        ).format(BOX_WIDTH - 3, BOLT)
    yield Markup("</g>")


def _full(group: Group) -> Iterator[Markup]:
    first = 15 if len(group.link) > 1 else 20
    yield _headline(group, first, [group.organization])
    for place, line in enumerate(group.link[:2], 1):
        yield Markup("<text x=8 y={}>{}</text>").format(
            first + place * (13 if len(group.link) > 1 else 16),
            _fit(line + " …" * (place == 2 < len(group.link)), LINK_LETTERS),
        )


def _slim(group: Group) -> Iterator[Markup]:
    yield _headline(group, 14, [group.organization, *" ".join(group.link).split(", ")])


def _headline(group: Group, y: int, details: Sequence[str]) -> Markup:
    """The name, and at the right edge as many of the details as fit."""
    name = _fit(group.name, NAME_LETTERS)
    room = (BOX_WIDTH - 20 - NAME_LETTER * len(name)) / LETTER
    shown = [own for own in details if own and len(own) <= room]
    while len(", ".join(shown)) > room and shown:
        shown.pop()
    text = Markup("<text class=name x=8 y={}>{}</text>").format(y, name)
    if shown:
        text += Markup("<text text-anchor=end x={} y={}>{}</text>").format(
            BOX_WIDTH - 6, y, ", ".join(shown)
        )
    return text


def _fit(text: str, letters: int) -> str:
    return text if len(text) <= letters else f"{text[:letters - 1]}…"
