# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What users' words mean: the key that an abbreviation sets, and what a quantity's name selects.

With the package of a release, this writes RELEASE/meanings.json.xz:

    PYTHONPATH=analysis /usr/bin/python3 test/released/meanings.py test/released/RELEASE
"""

from __future__ import annotations

import copy
import itertools
import json
import lzma
import math
import re
import shutil
import sys
import tarfile
import tempfile
from pathlib import Path
from typing import Any, Iterable, Iterator

import yaml

import iotledger as il
from iotledger import _core
from iotledger._base import definitions
from iotledger._base.points import yaml_text
from iotledger._evaluation import conditions
from iotledger._evaluation.value import Metric

FILE = "meanings.json.xz"
RECORDED = 42.0  # the value that `select_recorded` records under every word
MOST_WORDS = 90  # in one run, as devices.csv has at most 100 columns


def read(release: Path) -> dict[str, Any]:
    """Return what a release has recorded."""
    recorded: dict[str, Any] = json.loads(lzma.decompress((release / FILE).read_bytes()))
    return recorded


def unpack(release: Path, folder: Path) -> None:
    """Put the stored files of a release and its scenario into a folder."""
    with tarfile.open(release / "stored.tar.xz") as archive:
        archive.extractall(folder)
    shutil.copy(release / "sweep.yaml", folder)


# Abbreviations


def read_scenarios(release: Path) -> dict[str, il.Scenario]:
    """Return the small scenarios of a release, by name."""
    written = yaml.safe_load((release / "sections.yaml").read_text(encoding="utf-8"))
    return {name: il.Scenario.parse(yaml.safe_dump(keys), name) for name, keys in written.items()}


def resolve(scenario: il.Scenario, key: str, text: str) -> str:
    """Return the full key that `--set KEY=TEXT` sets, or else the error."""
    core = copy.copy(scenario.core)
    try:
        core.set(key, text, "--set")
    except il.ScenarioError as error:
        return f"error: {error}"
    return core.overridden[0]


def _walk(value: Any, steps: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], Any]]:
    """Yield each single value with its steps. That of a list's entry is `[0]` or `[LABEL]`."""
    if isinstance(value, dict):
        for field, inner in value.items():
            yield from _walk(inner, (*steps, field))
    elif isinstance(value, list):
        for position, entry in enumerate(value):
            if isinstance(entry, dict):
                name = entry.get("label") or entry.get("name") or position
                yield from _walk(entry, (*steps, f"[{name}]"))
    else:
        yield steps, value


def _abbreviate(steps: tuple[str, ...]) -> Iterator[str]:
    """Yield the last step after each choice of the earlier ones, except all of them."""
    *earlier, last = steps
    for count in range(len(earlier)):
        for chosen in itertools.combinations(earlier, count):
            key = ".".join([*chosen, last])
            yield re.sub(r"[][]", "", key)
            if ".[" in key:
                yield key.replace(".[", "[")


def list_abbreviations(scenario: il.Scenario) -> dict[str, list[str]]:
    """Return the abbreviations that `--set` accepts, each with a valid value and the full key."""
    found: dict[str, list[str]] = {}
    for steps, value in _walk(yaml.safe_load(_core.Places(scenario.core).to_yaml())):
        text = yaml_text(value)
        for key in _abbreviate(steps):
            if key not in found and not (full := resolve(scenario, key, text)).startswith("error"):
                found[key] = [text, full]
    return found


# Quantities


def list_words() -> set[str]:
    """Return the words that conditions know, apart from the names in a scenario."""
    declared = [definition for _, definition in definitions.declared()]
    texts = [
        *(name for definition in declared for name in (*definition.names, definition.label)),
        *definitions.GENERAL,
        *definitions.NAMING,
        *definitions.VARIANTS,
        *conditions.SYNONYMS,
        *conditions.STATISTICS,
        *conditions.FILLERS,
    ]
    return {word for text in texts for word in re.findall(r"[a-z][\w-]*", text.lower())}


def list_names(result: il.Result) -> set[str]:
    """Return each end of a name in a result's summary, and general quantities of each subject."""
    names = set()
    subjects = {"", *result.nodes["role"]}
    for row in result.summary["quantity"].unique():
        steps = row.split(".")
        subjects.add(steps[0])
        names |= {".".join(steps[first:]) for first in range(len(steps))}
        names.add(" ".join(steps[-2:]))
        names |= {metric.label for metric in _find(result, row)}
    for subject, quantity in itertools.product(subjects, definitions.GENERAL):
        names |= {f"{front} {subject} {quantity}" for front in ("", "max", *definitions.VARIANTS)}
    return {" ".join(name.split()) for name in (*names, *conditions.SYNONYMS)}


def _find(result: il.Result, name: str) -> list[Metric]:
    try:
        return result._evaluator.find(conditions.parse_term(name))
    except ValueError:
        return []


def select(result: il.Result, name: str) -> dict[str, float | None]:
    """Return the quantities that a name selects, each with its value in the first run."""
    selected = {}
    for metric in _find(result, name):
        marks = {
            "recorded": metric.is_recorded,
            "steady": metric.is_steady,
            "delivered": metric.is_of_delivered,
        }
        words = [metric.statistic, metric.row or metric.subject, f"[{metric.unit}]", metric.to]
        words += [mark for mark, applies in marks.items() if applies]
        number = float(metric.evaluate(1, 1).number)
        selected[" ".join(filter(None, words))] = number if math.isfinite(number) else None
    return selected


def select_recorded(folder: Path, words: Iterable[str]) -> dict[str, dict[str, float | None]]:
    """Return what each word selects in the unpacked scenario, if a device records a value by it."""
    selected = {}
    ordered = sorted(words)
    for first in range(0, len(ordered), MOST_WORDS):
        some = ordered[first : first + MOST_WORDS]
        result = _run_recorder(folder, some)
        selected |= {word: select(result, word) for word in some}
    return selected


def _run_recorder(folder: Path, words: list[str]) -> il.Result:
    async def record(node: il.Node) -> None:
        for word in words:
            try:
                node.record(**{word: RECORDED})
            except ValueError:  # the name of a column of devices.csv
                pass

    overrides = {"sweep": None, "devices.meter.program": record}
    return il.run(il.Scenario.load(folder / "sweep.yaml", overrides))


def record_release(release: Path) -> dict[str, Any]:
    """Return the meanings that the imported package gives to words."""
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        unpack(release, folder)
        stored = il.Result(folder / "result")
        selected = {name: select(stored, name) for name in sorted(list_names(stored))}
        return {
            "abbreviations": {
                name: list_abbreviations(scenario)
                for name, scenario in read_scenarios(release).items()
            },
            "stored": {name: quantities for name, quantities in selected.items() if quantities},
            "recorded": select_recorded(folder, list_words()),
        }


if __name__ == "__main__":
    target = Path(sys.argv[1]).resolve()
    (target / FILE).write_bytes(
        lzma.compress(json.dumps(record_release(target), indent=0).encode())
    )
