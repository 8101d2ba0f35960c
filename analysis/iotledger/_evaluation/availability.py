# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the entries of `answer` and `best` that a scenario cannot have, before any run.

The rules know which sections and nodes a quantity needs. Whether a run then measures it is noted in
the answer. Like `conditions`, this module loads no large library.
"""

from __future__ import annotations

import contextlib
import csv
import io
import itertools
import re
from dataclasses import replace
from typing import TYPE_CHECKING, Iterator, Sequence

from .._base import definitions
from .._base.definitions import ATTACKS, CAUSE, LATENCY, MEMORY, OF_FLOWS, STAGE, UTILIZATIONS
from .._base.heading import read_heading
from .._base.refusals import Mismatch
from .._base.text import listed
from . import conditions
from .conditions import Term

if TYPE_CHECKING:
    from .. import _core

# The sections of which a scenario needs one, by the quantity.
SECTIONS = {"disk": ("fabric",), ATTACKS: ("keyVerification", "mqtt")}
NODE_COLUMNS = ("role", "names", "host", "cell")  # of nodes.csv, with which a term can name nodes
SWITCHES = ("trunk", "switch")  # they have links, but no row in nodes.csv


def find_warnings(scenario: _core.Scenario) -> list[_core.Diagnostic]:
    """Return a warning for each entry that no point of a scenario's sweep can have."""
    from .._core import Code

    warnings = []
    for key, term in _read_entries(scenario):
        lack = find_lack(term, scenario)
        if lack and all(find_lack(term, point) for point in _list_points(scenario)):
            file, line = scenario.place(key)
            located = replace(lack, file=file, line=line, key=key)
            warnings.append(located.to_diagnostic(Code.UNAVAILABLE_METRIC))
    return warnings


def _read_entries(scenario: _core.Scenario) -> Iterator[tuple[str, Term]]:
    """Yield each entry with its key. One that cannot be parsed is an error, and is left out."""
    heading = read_heading(scenario.to_yaml())
    for text in heading.terms:
        with contextlib.suppress(Mismatch):
            yield "answer", conditions.parse_term(text)
    with contextlib.suppress(Mismatch):
        yield "best", conditions.parse_choice(heading.choice).term


def _list_points(scenario: _core.Scenario) -> Iterator[_core.Scenario]:
    keys = [axis.key for axis in scenario.axes]
    for values in itertools.product(*(axis.values for axis in scenario.axes)) if keys else ():
        yield scenario.at_point(dict(zip(keys, values)))


def find_lack(term: Term, scenario: _core.Scenario) -> Mismatch | None:
    """Return what a scenario lacks for a term; None if a run may have it."""
    if term.quantity in (STAGE, CAUSE):  # they are of a flow, as a latency is
        term = term._replace(quantity=LATENCY)
    if lack := conditions.not_applicable(term, scenario):
        return lack
    if _may_be_named_by_program(term, scenario):
        return None
    if term.quantity in OF_FLOWS:
        return _lacks_sections(term, _find_sections_of_flow(term, scenario), scenario)
    if lack := _lacks_sections(term, SECTIONS.get(term.quantity, ()), scenario):
        return lack
    if term.quantity in (*UTILIZATIONS, MEMORY):
        return _lacks_nodes(term, term.subject, scenario)
    if term.quantity in (*definitions.GENERAL, ATTACKS, conditions.OF_EVENTS):
        return None
    name = f"{term.subject}.{term.quantity}".lstrip(".")
    declared = definitions.ending_with(name)
    if not declared:
        return Mismatch("a quantity, or a value that a group of devices records", name)
    if all(family.sections for family, _ in declared):
        sections = [section for family, _ in declared for section in family.sections]
        return _lacks_sections(term, sections, scenario)
    return None


def _may_be_named_by_program(term: Term, scenario: _core.Scenario) -> bool:
    """Return whether a term may be a value that a program records, or one of its operations."""
    if not scenario.has("devices"):
        return False
    if term.quantity in (*OF_FLOWS, "offered"):
        return True
    groups = [name.lower() for name in scenario.outline.device_groups]
    return term.subject.lower().removesuffix("record").rstrip(".") in ("", *groups)


def _find_sections_of_flow(term: Term, scenario: _core.Scenario) -> list[str]:
    """Return the sections that have the flow of a term; none if it may be of any."""
    subject = conditions.split_variants(term.subject.lower(), term.quantity)[0]
    if subject in (load.label.lower() for load in scenario.outline.rounds):
        return []
    word = conditions.split_subscribers(subject)[0].partition(".")[0]
    sections = [section for section, names in conditions.FLOWS.items() if word in (section, *names)]
    if word in definitions.OPERATION_LABELS.values():
        sections.append("keyVerification")
    for family in definitions.FAMILIES:
        stems = {definition.names[0].partition(".")[0] for definition in family.definitions}
        if not sections and word in (family.table, *stems):
            return list(family.sections)
    return sections


def _lacks_sections(
    term: Term, sections: Sequence[str], scenario: _core.Scenario
) -> Mismatch | None:
    if not sections or any(map(scenario.has, sections)):
        return None
    names = listed(list(dict.fromkeys(sections)), "or")
    return Mismatch(f"a scenario with the section {names}", None, term.text)


def _lacks_nodes(term: Term, name: str, scenario: _core.Scenario) -> Mismatch | None:
    """Return what is wrong if no role, node or host has the word with which a name begins."""
    from .. import _core

    word = re.split(r"[\d. ]", name.lower())[0].removesuffix("s")
    if not word or (term.quantity == "link" and word in SWITCHES):
        return None
    table = _core.describe(scenario)["nodes"]
    csv.field_size_limit(max(csv.field_size_limit(), len(table)))  # a list of names may be long
    rows = list(csv.DictReader(io.StringIO(table)))
    if any(word in row[column].lower() for row in rows for column in NODE_COLUMNS):
        return None
    roles = listed(list(dict.fromkeys(row["role"] for row in rows)), "or")
    return Mismatch(f"a node, or the role {roles}", name, term.text)
