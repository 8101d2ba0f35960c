# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The text form of cases, outcomes and differences. README.md has the grammar."""

from __future__ import annotations

import dataclasses
from pathlib import Path
from typing import Any, Callable

from .case import Case, Client, Step
from .outcome import Outcome, find_differences

RECORDED = Path(__file__).with_name("recorded.txt")
LISTS = {"option": "options", "bridge": "bridges", "user": "users", "acl": "acl"}
TYPES: dict[str, Callable[[str], Any]] = {"int": int, "float": float, "str": str, "bool": bool}


def format_case(case: Case, outcome: Outcome) -> str:
    """Return a case as text, with each step's outcome below it."""
    lines = [f"case {_format_fields(case)}"]
    for keyword, field in LISTS.items():
        lines += [f"{keyword} {line}" for line in getattr(case, field)]
    lines += [f"client {_format_fields(client)}" for client in case.clients]
    timed = [(step.time, f"at {_format_fields(step)}") for step in case.steps]
    timed += [(time, f"    {client}: {text}") for (time, client), text in sorted(outcome.items())]
    lines += [line for _, line in sorted(timed, key=lambda entry: entry[0])]
    return "\n".join(lines) + "\n"


def format_differences(case: Case, real: Outcome, other: Outcome, limit: int | None = None) -> str:
    """Return the first `limit` differences, with `-` for mosquitto and `+` for the other run."""
    steps = {step.time: _format_fields(step) for step in case.steps}
    differences = find_differences(real, other)
    lines = []
    for time, client in differences[:limit]:
        lines.append(f"  at {steps.get(time, time)}")
        lines.append(f"    - {client}: {real.get((time, client), '(nothing)')}")
        lines.append(f"    + {client}: {other.get((time, client), '(nothing)')}")
    if limit is not None and len(differences) > limit:
        lines.append(f"  and {len(differences) - limit} more")
    return "\n".join(lines)


def read(path: Path) -> list[tuple[Case, Outcome]]:
    """Return the cases of a file, each with its outcome."""
    blocks = path.read_text(encoding="utf-8").split("\n\n")
    return [parse_case(block) for block in blocks if block.strip() and not block.startswith("#")]


def parse_case(text: str) -> tuple[Case, Outcome]:
    """Return what `format_case` was given."""
    heading, *lines = text.strip().splitlines()
    if not heading.startswith("case "):
        raise ValueError("expected a line that starts with 'case'")
    lists: dict[str, list[Any]] = {field: [] for field in (*LISTS.values(), "clients", "steps")}
    outcome: Outcome = {}
    for line in lines:
        keyword, rest = line.split(maxsplit=1)
        if keyword in LISTS:
            lists[LISTS[keyword]].append(rest)
        elif keyword == "client":
            lists["clients"].append(Client(**_parse_fields(Client, rest)))
        elif keyword == "at":
            lists["steps"].append(Step(**_parse_fields(Step, rest)))
        elif keyword.endswith(":"):
            time = lists["steps"][-1].time if lists["steps"] else 0.0
            outcome[time, keyword[:-1]] = rest
        else:
            raise ValueError(f"unknown line '{line}'")
    fields = _parse_fields(Case, heading.removeprefix("case "))
    fields.update({field: tuple(values) for field, values in lists.items()})
    return Case(**fields), outcome


def _format_fields(record: Case | Client | Step) -> str:
    words = []
    for field in dataclasses.fields(record):
        value = getattr(record, field.name)
        if field.default is dataclasses.MISSING:
            words.append(str(value))
        elif value is True:
            words.append(field.name)
        elif value != field.default and not isinstance(value, tuple):
            words.append(f"{field.name}={value}")
    return " ".join(words)


def _parse_fields(kind: type, text: str) -> dict[str, Any]:
    fields = {field.name: field for field in dataclasses.fields(kind)}
    required = [name for name, field in fields.items() if field.default is dataclasses.MISSING]
    words = text.split()
    values = dict(zip(required, words))
    for word in words[len(required) :]:
        name, _, value = word.partition("=")
        values[name] = value or "true"
    if not set(required) <= set(values) <= set(fields):
        raise ValueError(f"expected the fields of a {kind.__name__.lower()}, got '{text}'")
    return {name: TYPES[str(fields[name].type)](value) for name, value in values.items()}
