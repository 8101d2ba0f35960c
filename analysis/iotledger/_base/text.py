# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Numbers as people write them, and tables in the terminal."""

from __future__ import annotations

import math
import re
import textwrap
from typing import TYPE_CHECKING, Any, Container, Iterable, Sequence

if TYPE_CHECKING:
    from rich.text import Text

SCALES = {
    "s": ((1.0, "s"), (1e-3, "ms"), (1e-6, "µs"), (1e-9, "ns")),
    "d": ((1.0, "days"),),
    "1": ((1.0, ""),),
    "1/s": ((1.0, "TPS"),),
    "bit/s": ((1e9, "Gbps"), (1e6, "Mbps"), (1e3, "kbps"), (1.0, "bps")),
    "J": ((1e6, "MJ"), (1e3, "kJ"), (1.0, "J"), (1e-3, "mJ"), (1e-6, "µJ"), (1e-9, "nJ")),
    "W": ((1e3, "kW"), (1.0, "W"), (1e-3, "mW"), (1e-6, "µW")),
    "A": ((1.0, "A"), (1e-3, "mA"), (1e-6, "µA"), (1e-9, "nA")),
    "B": ((1024.0**3, "GB"), (1024.0**2, "MB"), (1024.0, "KB"), (1.0, "B")),
}
WIDTH = 100  # letters in a line of a table that is written to a file
INDENT = 12  # of the text behind a label in the terminal
FEWEST_LETTERS = 8  # in a line of a text that is folded, unless it is shorter
MOST_LETTERS = 200  # of a user's text in a cell
LEAST_SHARE = 1e-5  # that is told
PREFIXES = ((1e9, "G"), (1e6, "M"), (1e3, "k"), (1.0, ""), (1e-3, "m"), (1e-6, "µ"), (1e-9, "n"))


def scale_for(value: float, unit: str) -> tuple[float, str]:
    """The factor and name of the unit that suits a value."""
    scales = SCALES.get(unit, ((1.0, unit),))
    if value == 0:
        return next(scale for scale in scales if scale[0] == 1)
    return next((scale for scale in scales if abs(value) >= scale[0]), scales[-1])


def rounded(value: float, digits: int = 3) -> str:
    """A number with three significant digits, never in exponent form below a million."""
    if math.isnan(value):
        return ""
    if value == 0:
        return "0"
    places = max(digits - 1 - math.floor(math.log10(abs(value))), 0)
    return f"{value:.{places}f}"


def noun(count: Any, nouns: str) -> str:
    """`points` of two, `point` of one."""
    return nouns.removesuffix("s") if str(count) == "1" else nouns


def clipped(text: str) -> str:
    """As much of a user's text as a cell of a table holds."""
    return text if len(text) <= MOST_LETTERS else f"{text[:MOST_LETTERS]}…"


def human(value: float, unit: str) -> str:
    """`1.23 ms`, `4.5 MB`."""
    if math.isnan(value):
        return ""
    if math.isinf(value):
        return "infinite"
    if unit == "1" and value == round(value):
        return f"{value:.0f}"  # a count
    factor, name = scale_for(value, unit)
    return f"{rounded(value / factor)} {name}".strip()


def percent(share: float) -> str:
    """`12.5 %` of 0.125."""
    return "< 0.001 %" if 0 < share < LEAST_SHARE else f"{100 * share:.3g} %"


def digits(value: float, ci95: float = 0.0, most: int = 3, whole: float = math.nan) -> str:
    """`25.1`, `1,230` or `1.2 ± 0.3`: three significant digits, or fewer if the confidence interval is wider than that.

    @param whole a value that is written only if it is met exactly, as 100 of a percentage
    """
    if value in (0, whole) and not ci95:
        return f"{value:.0f}"
    if 0 < abs(value) < 1e-6 or abs(value) >= 1e15:
        return f"{value:.{most - 1}e}"
    places = max(most - 1 - math.floor(math.log10(abs(float(f"{value:.{most - 1}e}")) or 1)), 0)
    if ci95 > 0:
        places = min(places, max(1 - math.floor(math.log10(ci95)), 0))
    while round(value, places) == whole != value and places < 9:
        places += 1
    return f"{value:,.{places}f}" + (f" ± {ci95:,.{places}f}" if round(ci95, places) else "")


def scale_of(value: float, unit: str, is_share: bool = False) -> tuple[float, str]:
    """As `scale_for`, with shares in percent, and rates per second whatever they count."""
    return (0.01, "%") if is_share else (1.0, unit) if unit == "1/s" else scale_for(value, unit)


def amount(value: float, unit: str, is_share: bool = False) -> str:
    """`25.1 ms`, `99.98 %`, `40.0 per second`, `1,980`."""
    factor, name = scale_of(value, unit, is_share)
    if not name and float(value).is_integer():
        return f"{value:,.0f}"
    number = digits(value / factor, whole=100.0 if is_share else math.nan)
    return f"{number} {'per second' if name == '1/s' else name}".strip()


def tell_interval(low: str, high: str) -> str:
    """`288 to 325 ms` of two ends with their units, or `at least 288 ms`; nothing if they are written alike."""
    if low == high:
        return ""
    if high == "infinite":
        return f"at least {low}"
    number, _, unit = low.partition(" ")
    return f"{number if unit == high.partition(' ')[2] else low} to {high}"


def over(value: str) -> str:
    """Returns a lower bound as it is written everywhere: `over 500 per second`."""
    return f"over {value}"


def listed(words: Sequence[str], last: str = "and") -> str:
    """`a, b and c`."""
    return f" {last} ".join(filter(None, [", ".join(words[:-1]), *words[-1:]]))


def shortened(text: str, most: int) -> str:
    """A text of at most so many letters."""
    return text if len(text) <= most else f"{text[:most - 1]}…"


def wrapped(text: str, label: str = "", indent: int = INDENT) -> list[str]:
    """A text behind a label, in lines of WIDTH. A unit stays with its number."""
    kept = re.sub(r"(?<=\d) (?=(%|[mµn]?[sJW]|[KMG]?B)(\W|$))", "\0", text)
    return [line.replace("\0", " ") for line in textwrap.wrap(
        kept, WIDTH, initial_indent=label.ljust(indent), subsequent_indent=" " * indent, break_on_hyphens=False)]


def with_prefix(value: float) -> str:
    """`20m` of 0.02, `5k` of 5000: a number that a unit of the SI follows."""
    factor, prefix = next((entry for entry in PREFIXES if value >= entry[0]), PREFIXES[-1])
    return f"{value / factor:.6g}{prefix}"


def interval(mean: float, ci95: float, unit: str) -> str:
    """`1.23 ± 0.05 ms`; `1.50 (0 to 7.85) s` where the interval would reach below zero, as no time or size does."""
    if math.isnan(mean):
        return ""
    factor, name = scale_for(mean, unit)
    if math.isnan(ci95):
        return f"{rounded(mean / factor)} {name}".strip()
    if ci95 > mean >= 0:
        return f"{rounded(mean / factor)} (0 to {rounded((mean + ci95) / factor)}) {name}".strip()
    half = ci95 / factor if ci95 > 1e-9 * abs(mean) else 0.0  # less is the error of floating point
    if not half:
        return human(0.0, unit) if mean == 0 else f"{rounded(mean / factor)} ± 0 {name}".strip()
    needed = -math.floor(math.log10(half))  # for half's first digit
    if float(f"{half:.{max(needed, 0)}f}") >= 10**(1 - needed):  # 0.096 is 0.1
        needed -= 1
    places = len(rounded(mean / factor).partition(".")[2])
    if needed > places + 1:  # it would take five digits or more to show the interval
        return f"{rounded(mean / factor)} {name}".strip()
    places = max(places, needed)
    return f"{mean / factor:.{places}f} ± {half:.{places}f} {name}".strip()


def print_table(title: str, head: Sequence[str], rows: Iterable[Sequence[str | Text]],
                texts: Container[str] = ()) -> None:
    """Prints a table that loses no column, however narrow the terminal. In a file it is as a terminal of WIDTH has it.

    Where it is too wide, heads, texts and what stands in parentheses go on in a further line, numbers never.

    @param texts heads of the columns that are no numbers
    """
    from rich.cells import cell_len
    from rich.console import Console  # these take a while to load
    from rich.table import Table
    from rich.text import Text

    rows = [[Text(cell) if isinstance(cell, str) else cell for cell in cells] for cells in rows]
    is_text = [name in texts for name in head]
    console = Console(highlight=False, markup=False)
    width = console.width if console.is_terminal else WIDTH
    lines = 3 * len(head) + 1  # letters of a line that stand between the columns
    widths = _widths([_needs(name, [cells[place].plain for cells in rows], is_text[place])
                      for place, name in enumerate(head)], width - lines)
    table = Table(header_style="bold")
    for place, name in enumerate(head):
        if cell_len(name) > widths[place]:
            name = " ".join(_words(name))
        table.add_column(name, justify="left" if is_text[place] else "right", width=widths[place], overflow="fold")
    for cells in rows:
        table.add_row(*(cell if is_text[place] or cell.cell_len <= widths[place] else _fold(cell)
                        for place, cell in enumerate(cells)))
    console.width = max(width, sum(widths) + lines)
    console.print(title)
    console.print(table)


def _needs(name: str, cells: Sequence[str], is_text: bool) -> tuple[int, int]:
    """The least width and the width without any folding that a column of a table needs."""
    from rich.cells import cell_len

    whole = max(map(cell_len, [name, *cells]))
    words = _words(name)
    for cell in cells:
        words += cell.split() if is_text else [cell[:_end_of_number(cell)], cell[_end_of_number(cell):].strip()]
    least = max(map(cell_len, words), default=0)
    return max(least, min(whole, FEWEST_LETTERS) if is_text else 0), whole


def _words(name: str) -> list[str]:
    """The words of a column's head: Batch and Timeout of BatchTimeout."""
    return re.sub(r"(?<=[a-z])(?=[A-Z])", " ", name).split()


def _end_of_number(cell: str) -> int:
    """Where what stands in parentheses behind a number begins."""
    place = cell.rfind(" (")
    return place if place >= 0 else len(cell)


def _fold(cell: Text) -> Text:
    """The same with what stands in parentheses on a line of its own."""
    number, *more = cell.divide([_end_of_number(cell.plain)])
    for rest in more:
        number = number.append("\n").append_text(rest[1:])
    return number


def _widths(needs: Sequence[tuple[int, int]], room: int) -> list[int]:
    """The widths of a table's columns, each within its needs: together no more than there is room, if that can be."""
    widths = [whole for _, whole in needs]
    while sum(widths) > room:
        widest = max(((width, place) for place, (width, (least, _)) in enumerate(zip(widths, needs)) if width > least),
                     default=None)
        if widest is None:
            break
        widths[widest[1]] -= 1
    return widths


# Keys that are true or false, and whose names are nouns: "with resumption", "with no resumption".
FEATURES = ("gopCache", "persistence", "powerSave", "psm", "releaseAssistance", "resumption", "rtsCts", "sleep",
            "webSocket")


def setting(name: str, value: str) -> str:
    """A swept key with its value, as sentences and legends have it: `delay 5ms`, `no resumption`, `batches of 4`."""
    if name in FEATURES and value in ("true", "false"):
        return name if value == "true" else f"no {name}"
    return f"batches of {value}" if name == "batch" else f"{name} {value}"
