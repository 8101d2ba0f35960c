# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Draws panels of lines, bands and bars into a PNG file.

Every run writes such files. It uses Pillow, because loading matplotlib and its layout take ten
times as long.
"""

from __future__ import annotations

import math
import struct
import zlib
from dataclasses import dataclass
from functools import cache
from importlib.util import find_spec
from pathlib import Path
from typing import Iterable, Mapping, NamedTuple, Sequence

from PIL import Image, ImageDraw, ImageFont

DPI = 150
# Lengths are in pixels.
MARGIN, GAP, TICK, LINE_HEIGHT = 18, 8, 7, 26
DOT = 5  # radius
KEY_WIDTH, KEY_GAP = 30, 26  # of a legend's symbol, and between two of its entries
SAMPLES = 3  # per pixel, in each direction, of lines and bands; Pillow has no antialiasing
MOST_LETTERS = 80  # of a text
LAST_LETTER = "\u04ff"  # of Unicode's blocks of Latin, Greek and Cyrillic
MOST_WIDTH = 1500  # to which a panel grows for its labels
OPACITY = 46  # of an area, where 255 is opaque
GRID, FRAME, PALE = "#e3e3e3", "#888888", "#444444"


class Font(NamedTuple):
    """A font that comes with matplotlib, unless its file has an absolute path."""

    size: int
    file: str = "DejaVuSans.ttf"


TEXT, SMALL, TITLE = Font(19), Font(15), Font(21, "DejaVuSans-Bold.ttf")


class Axis(NamedTuple):
    """The range of an axis, and what is written at it."""

    low: float
    high: float
    ticks: Mapping[float, str]
    title: str = ""
    is_log: bool = False
    has_grid: bool = True

    def share(self, value: float) -> float:
        """Where a value lies, from 0 at `low` to 1 at `high`."""
        if self.is_log:
            return math.log(value / self.low) / math.log(self.high / self.low)
        return (value - self.low) / (self.high - self.low)


class Line(NamedTuple):
    """A line through some points."""

    x: Sequence[float]
    y: Sequence[float]
    colour: str
    has_dots: bool = False
    width: int = 3


class Area(NamedTuple):
    """A translucent polygon."""

    x: Sequence[float]
    y: Sequence[float]
    colour: str


class Box(NamedTuple):
    """A bar, or a part of one, between two values of each axis."""

    x: Sequence[float]
    y: Sequence[float]
    colour: str


Mark = Line | Area | Box


@dataclass(frozen=True)
class Panel:
    """One pair of axes."""

    title: str
    x: Axis
    y: Axis
    marks: Sequence[Mark]
    notes: Sequence[tuple[float, str]] = ()  # above the panel, each at a value of x


@dataclass(frozen=True)
class Picture:
    """Rows of panels above a legend."""

    rows: Sequence[Sequence[Panel]]
    size: tuple[int, int]  # of the space between a panel's axes
    legend: Mapping[str, Mark]  # one mark of each label


class _Place(NamedTuple):
    """The space between a panel's axes."""

    left: int
    top: int
    width: int
    height: int


def write(picture: Picture, path: Path) -> None:
    """Writes a picture, without date or version, so that it repeats byte for byte."""
    places, width, height = _lay_out(picture)
    lines = _legend_lines(picture.legend, width - 2 * MARGIN)
    width = max([width, *(_legend_width(line) + 2 * MARGIN for line in lines)])
    image = Image.new(
        "RGB", (width, height + LINE_HEIGHT * len(lines) + GAP * bool(lines)), "white"
    )
    for panel, place in places:
        _draw_axes(image, panel, place)
        _draw_marks(image, panel, place)
    for number, line in enumerate(lines):
        left = (width - _legend_width(line)) // 2
        for label in line:
            _draw_key(
                image, label, picture.legend[label], left, height + LINE_HEIGHT * number + GAP
            )
            left += _legend_width([label]) + KEY_GAP
    path.write_bytes(_encode(image))


def _encode(image: Image.Image) -> bytes:
    """An RGB image as PNG. Pillow tries four filters on each row, which takes longer than all the
    drawing.
    """
    rows = image.tobytes(
        "raw", "RGB", 3 * image.width + 1
    )  # padded with a zero: the next row has no filter
    packer = zlib.compressobj(2)
    packed = packer.compress(b"\0") + packer.compress(memoryview(rows)[:-1]) + packer.flush()
    per_meter = round(DPI / 0.0254)
    chunks = (
        b"IHDR"
        + struct.pack(">IIBBBBB", *image.size, 8, 2, 0, 0, 0),  # 8 bits, RGB, no interlacing
        b"pHYs" + struct.pack(">IIB", per_meter, per_meter, 1),
        b"IDAT" + packed,
        b"IEND",
    )
    return b"\x89PNG\r\n\x1a\n" + b"".join(
        struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk))
        for chunk in chunks
    )


def _lay_out(picture: Picture) -> tuple[list[tuple[Panel, _Place]], int, int]:
    """@return each panel with its place, and the width and height that they take together"""
    panels = [panel for row in picture.rows for panel in row]
    width, height = max(picture.size[0], *map(_least_width, panels)), picture.size[1]
    lefts, right = [], 0
    for column in range(max(map(len, picture.rows))):
        axes = [row[column].y for row in picture.rows if column < len(row)]
        lefts.append(
            right
            + MARGIN
            + max((LINE_HEIGHT + GAP) * bool(y.title) + _widest(y.ticks.values()) for y in axes)
            + TICK
            + GAP
        )
        right = lefts[-1] + width
    places, bottom = [], 0
    for row in picture.rows:
        top = bottom + MARGIN + max(_heading_height(panel) for panel in row)
        places += [(panel, _Place(left, top, width, height)) for panel, left in zip(row, lefts)]
        bottom = (
            top
            + height
            + TICK
            + LINE_HEIGHT
            + (LINE_HEIGHT + GAP) * any(panel.x.title for panel in row)
        )
    overhang = max(
        _width(text) // 2 - round((1 - panel.x.share(value)) * width)
        for panel in panels
        for value, text in (*panel.x.ticks.items(), (panel.x.high, ""))
    )
    return places, right + overhang + MARGIN, bottom + MARGIN


def _least_width(panel: Panel) -> int:
    """What a panel needs for its titles, and for the label and the note of each bar."""
    each = (
        0
        if panel.x.has_grid
        else max(_widest(panel.x.ticks.values()), _widest((note for _, note in panel.notes), SMALL))
        + GAP
    )
    return max(
        _width(panel.title, TITLE),
        _width(panel.x.title),
        min(math.ceil(each * (panel.x.high - panel.x.low)), MOST_WIDTH),
    )


def _heading_height(panel: Panel) -> int:
    return (LINE_HEIGHT + GAP // 2) * bool(panel.title) + (SMALL.size + GAP) * bool(panel.notes)


def _draw_axes(image: Image.Image, panel: Panel, place: _Place) -> None:
    """Draws the grid, and all that is outside the axes."""
    draw = ImageDraw.Draw(image)
    left, top, right, bottom = (
        place.left,
        place.top,
        place.left + place.width,
        place.top + place.height,
    )

    def across(value: float) -> int:
        return left + round(panel.x.share(value) * place.width)

    for value, text in panel.y.ticks.items():
        y = bottom - round(panel.y.share(value) * place.height)
        draw.line((left, y, right, y), GRID)
        draw.line((left - TICK - 1, y, left - 1, y), PALE, 2)
        _write(image, (left - TICK - GAP, y), text, "rm", PALE)
    for x in map(across, panel.x.ticks):
        draw.line((x, top if panel.x.has_grid else bottom, x, bottom), GRID)
        draw.line((x, bottom, x, bottom + TICK), PALE, 2)
    draw.line((left - 2, top, left - 2, bottom + 1), FRAME, 2)
    draw.line((left - 2, bottom, right, bottom), FRAME, 2)
    _write_row(
        image,
        [(across(x), text) for x, text in panel.x.ticks.items()],
        bottom + TICK + LINE_HEIGHT - 3,
        TEXT,
    )
    _write_row(image, [(across(x), text) for x, text in panel.notes], top - GAP, SMALL)
    _write(
        image, ((left + right) // 2, top - _heading_height(panel)), panel.title, "ma", font=TITLE
    )
    _write(image, ((left + right) // 2, bottom + TICK + LINE_HEIGHT + GAP), panel.x.title, "ma")
    if panel.y.title:
        flat = Image.new("RGB", (_width(panel.y.title), LINE_HEIGHT), "white")
        _write(flat, (0, 0), panel.y.title, "la")
        image.paste(
            flat.rotate(90, expand=True),
            (
                left - TICK - 2 * GAP - _widest(panel.y.ticks.values()) - LINE_HEIGHT,
                (top + bottom - flat.width) // 2,
            ),
        )


def _draw_marks(image: Image.Image, panel: Panel, place: _Place) -> None:
    """Draws what is between the axes, and cuts off what reaches beyond them."""
    inside = image.crop((place.left, place.top, place.left + place.width, place.top + place.height))
    for mark in sorted(panel.marks, key=lambda mark: isinstance(mark, Line)):
        points = [
            (panel.x.share(x) * place.width, (1 - panel.y.share(y)) * place.height)
            for x, y in zip(mark.x, mark.y)
            if math.isfinite(x + y)
        ]
        if isinstance(mark, Box) and len(points) == 2:
            (left, bottom), (right, top) = points
            inside.paste(mark.colour, (round(left), round(top), round(right), round(bottom)))
        elif not isinstance(mark, Box) and points:
            inside.paste(mark.colour, *_mask(mark, points))
    image.paste(inside, (place.left, place.top))


def _mask(
    mark: Line | Area, points: Sequence[tuple[float, float]]
) -> tuple[tuple[int, int], Image.Image]:
    """@return the top left corner of a mark, and how much of each pixel from there it covers"""
    left, top = (math.floor(min(values)) - DOT for values in zip(*points))
    right, bottom = (math.ceil(max(values)) + DOT for values in zip(*points))
    mask = Image.new("L", ((right - left) * SAMPLES, (bottom - top) * SAMPLES))
    draw = ImageDraw.Draw(mask)
    fine = [(round((x - left) * SAMPLES), round((y - top) * SAMPLES)) for x, y in points]
    if isinstance(mark, Area):
        draw.polygon([*fine, fine[0]], OPACITY)
    else:
        draw.line(fine, 255, mark.width * SAMPLES)
        radius = (
            DOT * SAMPLES if mark.has_dots else mark.width * SAMPLES // 2
        )  # without dots, it rounds the corners
        for x, y in dict.fromkeys(fine):
            draw.ellipse((x - radius, y - radius, x + radius, y + radius), 255)
    return (left, top), mask.reduce(SAMPLES)


def _legend_lines(labels: Iterable[str], width: int) -> list[list[str]]:
    """The labels of a legend, folded into lines of a width."""
    lines: list[list[str]] = []
    for label in labels:
        if not lines or _legend_width([*lines[-1], label]) > width:
            lines.append([])
        lines[-1].append(label)
    return lines


def _legend_width(labels: Sequence[str]) -> int:
    return sum(KEY_WIDTH + GAP + _width(label) + KEY_GAP for label in labels) - KEY_GAP


def _draw_key(image: Image.Image, label: str, mark: Mark, left: int, middle: int) -> None:
    """Draws an entry of the legend."""
    half = 2 if isinstance(mark, Line) else 7
    image.paste(mark.colour, (left, middle - half, left + KEY_WIDTH, middle + half))
    _write(image, (left + KEY_WIDTH + GAP, middle), label, "lm")


def _write_row(
    image: Image.Image, texts: Iterable[tuple[int, str]], baseline: int, font: Font
) -> None:
    """Writes texts, each centered at its x, but none that would overlap the one before."""
    free = -math.inf
    for x, text in sorted(texts):
        half = _width(text, font) // 2
        if text and x - half >= free:
            _write(image, (x, baseline), text, "ms", PALE, font)
            free = x + half + GAP // 2


def _write(
    image: Image.Image,
    at: tuple[int, int],
    text: str,
    anchor: str,
    colour: str = "black",
    font: Font = TEXT,
) -> None:
    """@param anchor which point of the text is there, in Pillow's two letters"""
    if text:
        ImageDraw.Draw(image).text(at, _one_line(text), colour, _font_for(text, font), anchor)


def _width(text: str, font: Font = TEXT) -> int:
    return math.ceil(_font_for(text, font).getlength(_one_line(text)))


def _widest(texts: Iterable[str], font: Font = TEXT) -> int:
    return max((_width(text, font) for text in texts), default=0)


def _one_line(text: str) -> str:
    """A long text loses its middle, as the titles of panels differ at either end."""
    line, half = " ".join(text.split()), MOST_LETTERS // 2
    return line if len(line) <= MOST_LETTERS else f"{line[:half - 1]}…{line[-half:]}"


def _font_for(text: str, font: Font) -> ImageFont.FreeTypeFont:
    """For scripts that DejaVu may lack, this is the font that the user's matplotlibrc names."""
    if any(letter > LAST_LETTER and letter.isalpha() for letter in text):
        from matplotlib import font_manager

        weight = "bold" if font == TITLE else "normal"
        font = font._replace(file=font_manager.findfont(font_manager.FontProperties(weight=weight)))
    return _load(font)


@cache
def _load(font: Font) -> ImageFont.FreeTypeFont:
    return ImageFont.truetype(
        str(_matplotlib_data() / "fonts" / "ttf" / font.file),
        font.size,
        layout_engine=ImageFont.Layout.BASIC,
    )  # type: ignore[attr-defined]


def _matplotlib_data() -> Path:
    """matplotlib's folder of data, found without importing it where pip, conda or Debian have
    installed it.
    """
    spec = find_spec("matplotlib")
    for parent in (*(spec and spec.submodule_search_locations or ()), "/usr/share/matplotlib"):
        if Path(parent, "mpl-data", "fonts", "ttf", TEXT.file).is_file():
            return Path(parent, "mpl-data")
    import matplotlib

    return Path(matplotlib.get_data_path())
