# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The points of a sweep: every combination of the swept values, numbered from 1.

A scenario here is anything with `name`, `seed`, `axes`, `repetitions`, `get`, `set`, `at_point`, `to_yaml`, `work`,
`own_parts` and `components`, as `iotledger._core.Scenario` has them.
"""

from __future__ import annotations

import copy
import itertools
import math
import os
import re
from dataclasses import dataclass, field
from functools import lru_cache
from typing import TYPE_CHECKING, Any, Collection, Iterable, Iterator, Mapping, Sequence

import yaml

from . import fault_labels
from .effort import expected_seconds

if TYPE_CHECKING:
    from .. import _core

MAX_SHOWN = 24  # characters of a swept list or map that is shown as it was written
MAX_LABEL = 120  # bytes of a folder name; file systems allow 255

DAY, YEAR = 86400.0, 365.25 * 86400  # [s]

PLAIN_BASES = ("", "s", "bit/s", "B")  # base units of the keys that are a number, a time, a rate or a size
ENDINGS = {"s": "s", "bit/s": "bps", "B": "bytes", "d": "d"}  # of columns, by base unit
FRACTION = "fraction"  # ends the column that has 0.05 for 5%
NULLS = ("~", "null", "Null", "NULL")  # YAML 1.2, 10.3.2
ASKING = ("question", "answer", "require", "best", "explore", "precision", "budget")  # keys that say what is asked of the results
ASKING_LINES = re.compile(rf"^(?:{'|'.join(ASKING)}):.*\n(?:[ -].*\n)*", re.MULTILINE)  # in a resolved scenario


@dataclass(frozen=True)
class Point:
    """One combination of swept values."""

    number: int
    values: Mapping[str, str]  # swept key to YAML text
    folder: str
    yaml: str = field(repr=False)  # the resolved scenario of this point
    cost: float = 1.0  # CPU time that a run is expected to take [s]
    own_parts: Sequence[Any] = field(default=(), repr=False, compare=False)  # as `_core.Scenario` lists them
    components: tuple[str, ...] = field(default=(), repr=False, compare=False)  # of the program, that its runs need
    is_open_ended: bool = False  # whether its load is not known before a run, so that `cost` is a guess
    runs: int = 0  # that `precision` has chosen; 0: the sweep's repetitions
    stretch: int = 1  # the factor by which it has lengthened their load
    steady_loads: tuple[str, ...] | None = None  # the sections and rounds that it may lengthen; None: not known

    @classmethod
    def of(cls, number: int, values: Mapping[str, str], folder: str, scenario: Any) -> Point:
        """The point that a scenario without a sweep is."""
        return cls(number, values, folder, ASKING_LINES.sub("", scenario.to_yaml()), expected_seconds(scenario),
                   scenario.own_parts, tuple(sorted(scenario.components)), bool(scenario.work.open_ended))


def split_quantity(text: str) -> _core.Quantity | None:
    """The number and the unit of a text such as `5 mA`, as the simulator reads them. None if it is no quantity."""
    from .. import _core  # not at the top: `list`, `init` and `explain` work without it

    return _core.quantity(text.strip())


def explain_notation(text: str) -> str:
    """How to write a quantity that the simulator does not read, such as `100 KBps`. Empty if it cannot tell."""
    from .. import _core

    return _core.explain_notation(text)


def find_unit(symbol: str) -> _core.Unit | None:
    """The unit that a symbol such as `ms` or `KiB` stands for. None if there is none."""
    from .. import _core

    return _core.find_unit(symbol)


def parse_quantity(text: str, bases: Collection[str] = PLAIN_BASES) -> tuple[float, str] | None:
    """Reads `5ms` as (0.005, "s"), `10` as (10.0, ""). None if it is no quantity with one of these base units."""
    quantity = split_quantity(str(text).strip().strip("'\""))
    unit = quantity.unit if quantity else None
    if not quantity or not unit or unit.is_alias or unit.base not in bases:
        return None
    value = quantity.number * unit.factor
    return (value, unit.base) if math.isfinite(value) else None


def as_text_cell(cell: str) -> str:
    """Keeps a spreadsheet from taking a user's text for a formula."""
    is_formula = cell.lstrip().startswith(tuple("=+-@")) and (cell != cell.strip() or not split_quantity(cell))
    return f"'{cell}" if is_formula else cell


def unquoted(text: str) -> str:
    """A swept value without YAML's quotes: `5%` or `[12]`, which a list in YAML has as `"5%"` and `"[12]"`.

    A text keeps its quotes if a reader could not see all of it without them, or if it would read as no value.
    """
    if not text.startswith('"'):
        return text
    try:
        inner = yaml_texts(text)
    except yaml.YAMLError:
        return text
    is_clear = inner.isprintable() and inner == inner.strip() and inner[:1] not in ("", '"', "'")
    return inner if is_clear and inner not in NULLS else text


def swept_cell(text: str) -> str:
    """A swept value in a CSV file: without quotes, unless a spreadsheet would then take it for a formula."""
    inner = unquoted(text)
    return inner if as_text_cell(inner) == inner else text


def _numeric_ending(texts: Sequence[str]) -> str | None:
    """The ending of the column with the numbers of a swept key; None unless they are quantities of one kind.

    A bare number is in the base unit of the others.
    """
    quantities = [parse_quantity(text) for text in texts]
    if not all(quantities):
        return None
    units = {unit for _, unit in filter(None, quantities) if unit}
    if not units:
        return FRACTION if any("%" in text for text in texts) else None
    return ENDINGS.get(units.pop()) if len(units) == 1 else None


def cells(points: Sequence[Point]) -> dict[int, dict[str, str]]:
    """The swept values of each point as tables have them, by column.

    A quantity stands as it was written and, beside it, as a number of its base unit: `network.link.delay`
    is 5ms, and `network.link.delay_s` 0.005.
    """
    found: dict[int, dict[str, str]] = {point.number: {} for point in points}
    for key in points[0].values if points else ():
        ending = _numeric_ending([point.values[key] for point in points])
        for point in points:
            found[point.number][key] = swept_cell(point.values[key])
            if ending:
                found[point.number][f"{key}_{ending}"] = f"{parse_quantity(point.values[key])[0]:.12g}"
    return found


def yaml_value(text: str) -> Any:
    """What a text in YAML says. A date stays a text, as in a scenario and in JSON."""
    return copy.deepcopy(_read_yaml(text))


@lru_cache(maxsize=4)  # a command reads its scenario many times, and a large one takes seconds
def _read_yaml(text: str) -> Any:
    return yaml.load(text, _Loader)


def yaml_texts(text: str) -> Any:
    """The same, with each single value as its text."""
    return yaml.load(text, getattr(yaml, "CBaseLoader", yaml.BaseLoader))


# PyYAML's loader in C, where it has one, is ten times faster.
_Loader: Any = type("_Loader", (getattr(yaml, "CSafeLoader", yaml.SafeLoader),), {})
_Loader.add_constructor("tag:yaml.org,2002:timestamp", _Loader.construct_yaml_str)


def yaml_text(value: Any) -> str:
    """YAML of @p value on one line, in the order of its keys; numpy's numbers count as Python's."""
    text = yaml.dump(value, Dumper=_Dumper, default_flow_style=True, width=math.inf,
                     sort_keys=False, allow_unicode=True)
    return text.removesuffix("...\n").strip()


class _Dumper(yaml.SafeDumper):
    """Knows everything that has `tolist`."""

    def represent_undefined(self, data: Any) -> yaml.Node:
        """Called for what plain YAML does not know."""
        if hasattr(data, "tolist"):
            return self.represent_data(data.tolist())
        return super().represent_undefined(data)


_Dumper.add_representer(None, _Dumper.represent_undefined)


def short_names(keys: Sequence[str]) -> dict[str, str]:
    """The shortest ends of dotted keys that still tell them apart, of what there is a count, and which list entry."""
    names = {}
    of_entries = [_name_by_entry(key) for key in keys]
    for key, of_entry in zip(keys, of_entries):
        if of_entry:
            names[key] = of_entry if of_entries.count(of_entry) == 1 else key
            continue
        parts = key.split(".")
        least = 2 if parts[-1] == "count" else 1
        for length in range(least, len(parts) + 1):
            name = ".".join(parts[-length:])
            if not any(other != key and f".{other}".endswith(f".{name}") for other in keys):
                break
        names[key] = name
    return names


def _name_by_entry(key: str) -> str:
    """The key of one list entry's field as `write.tps` or `faults[1].at`; empty for any other key."""
    found = re.search(r"\w+\[(?:\d+|([^]]+))\]", key)
    if not found:
        return ""
    last_step = re.sub(r".*\.", ".", key[found.end():])
    return (found[1] or found[0]) + last_step


def short_label(text: str) -> str:
    """A swept value as tables and plots show it: a long list by its length, a long map by its name or type."""
    if len(text) <= MAX_SHOWN or not text.startswith(("[", "{")):
        return unquoted(text)
    value = yaml.load(text, yaml.BaseLoader)
    if isinstance(value, list) and len(value) == 1 and isinstance(value[0], dict):
        value = value[0]
    if isinstance(value, list):
        return f"{len(value)} {'entry' if len(value) == 1 else 'entries'}"
    name = next((value[key] for key in ("name", "label", "type", "profile") if isinstance(value.get(key), str)), "")
    return name[:MAX_SHOWN] or f"{len(value)} {'key' if len(value) == 1 else 'keys'}"


def short_labels(texts: Iterable[str]) -> dict[str, str]:
    """Distinct short labels for all values of one swept key.

    Where `short_label` gives equal ones, the labels name the fields that differ, or else are numbered. Those of
    faults always name the fields that differ.
    """
    labels = {text: short_label(text) for text in texts}
    if all(text.startswith("[{") or text == "[]" for text in labels):
        lists = [yaml.load(text, yaml.BaseLoader) for text in labels]
        if any(lists) and all(map(fault_labels.are_faults, lists)):
            return dict(zip(labels, fault_labels.label(lists, _seconds)))
    if len(set(labels.values())) == len(labels):
        return _without_common_start(labels)
    fields = {text: dict(_leaves(yaml.load(text, yaml.BaseLoader))) for text in labels}
    chosen: list[tuple[str, ...]] = []

    def count(paths: Sequence[tuple[str, ...]]) -> int:
        return len({tuple(own.get(path) for path in paths) for own in fields.values()})

    for path in sorted(dict.fromkeys(path for own in fields.values() for path in own), key=lambda own: -count([own])):
        if count([*chosen, path]) > count(chosen):
            chosen.append(path)
    named = {text: ", ".join(" ".join([*path[-1:], own[path]]) for path in chosen if path in own) or labels[text]
             for text, own in fields.items()}
    if len(set(named.values())) == len(named) and max(map(len, named.values())) <= 1.5 * MAX_SHOWN:
        return named
    return {text: f"#{number}: {label}" for number, (text, label) in enumerate(labels.items(), 1)}


def _seconds(text: str) -> float:
    """A time in seconds; NaN if the text is none."""
    quantity = parse_quantity(text)
    return quantity[0] if quantity else math.nan


def _without_common_start(labels: dict[str, str]) -> dict[str, str]:
    """The labels from the word in which they begin to differ, if a sentence would cut that word off."""
    if len({label[:fault_labels.MOST_LETTERS - 1] for label in labels.values()}) == len(labels):
        return labels
    common = os.path.commonprefix(list(labels.values()))
    start = len(re.sub(r"[\w.]{0,20}$", "", common[:min(map(len, labels.values())) - 1]))
    return {text: f"…{label[start:]}" if start else label for text, label in labels.items()}


def _leaves(value: Any, path: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], str]]:
    """The scalars in a tree of YAML, each with its path, whose last part is its name."""
    if isinstance(value, dict):
        for key, item in value.items():
            yield from _leaves(item, (*path, key))
    elif isinstance(value, list):
        for number, item in enumerate(value, 1):
            yield from _leaves(item, (*path, str(number), path[-1] if path else "entry"))
    else:
        yield path, str(value)


def expand(scenario: Any) -> list[Point]:
    """Every combination of the values of a scenario's axes, the last axis fastest.

    @throws ScenarioError if a value does not fit the scenario.
    """
    scenario = copy.copy(scenario)
    scenario.set("results.format", "csv")  # as runs are written; another of the merged tables changes no run
    keys = [axis.key for axis in scenario.axes]
    names = short_names(keys)
    points = []
    for number, values in enumerate(itertools.product(*(axis.values for axis in scenario.axes)), 1):
        chosen = dict(zip(keys, values))
        label = ",".join(f"{names[key]}={value}" for key, value in chosen.items())
        folder = f"{number:04d}-{file_name(label)}" if label else f"{number:04d}"
        points.append(Point.of(number, chosen, folder, scenario.at_point(chosen)))
    return points


def file_name(label: str) -> str:
    """A label as a file name that needs no quoting in a shell."""
    plain = re.sub(r"[^\w.,=+-]+", "_", label).encode()
    return plain[:MAX_LABEL].decode(errors="ignore")
