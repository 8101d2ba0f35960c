# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the entries of `answer` and `best` that a scenario cannot have, before any run.

The rules know which sections, nodes and power figures a quantity needs. Whether a run then measures
it is noted in the answer. Like `conditions`, this module loads no large library.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Sequence

from .._base import definitions
from .._base.definition import Definition
from .._base.definitions import (
    ATTACKS,
    CAPACITY,
    CAUSE,
    LATENCY,
    MEMORY,
    OF_FLOWS,
    STAGE,
    UTILIZATIONS,
)
from .._base.heading import read_heading
from .._base.refusals import Mismatch
from .._base.text import listed
from . import conditions, loads, planned_nodes
from .conditions import Term

if TYPE_CHECKING:
    from .. import _core

SECTIONS = {"disk": "fabric", ATTACKS: "keyVerification"}  # that a quantity needs
# The section that a flow needs, where the declarations of its quantities do not tell.
FLOW_SECTIONS = {
    **dict.fromkeys(definitions.OPERATION_LABELS.values(), "keyVerification"),
    "anchor": "fabric",
    "viewing": "platform",
}
FLOW_ROLES = ("publisher", "subscriber", "device", "gateway", "provider", "application")
NODE_COLUMNS = ("role", "names", "host", "cell")  # of nodes.csv, with which a term can name nodes
# The roles in load.csv and resources.csv that nodes.csv lacks, and the section that each needs.
OTHER_ROLES = {"switch": "", "system": "", "chaincode": "fabric", "couchdb": "fabric"}


def find_warnings(scenario: _core.Scenario) -> list[_core.Diagnostic]:
    """Return a warning for each entry that no point of a scenario's sweep can have."""
    from .._core import Code

    # A clause that no point can meet is an error, unless a program may record its capacity.
    entries = [
        (key, term)
        for key, term in conditions.list_asked(read_heading(scenario.to_yaml()))
        if key != "require" or term.quantity == CAPACITY
    ]
    lacks: dict[tuple[str, Term], Mismatch] = {}  # at the first point
    for point in planned_nodes.list_points(scenario) if entries else ():
        found = {entry: lack for entry in entries if (lack := find_lack(entry[1], point))}
        lacks = {entry: lacks.get(entry, lack) for entry, lack in found.items()}
        if not (entries := list(lacks)):
            break
    warnings = []
    for (key, _), lack in lacks.items():
        file, line = scenario.place(key)
        located = replace(lack, file=file, line=line, key=key)
        warnings.append(located.to_diagnostic(Code.UNAVAILABLE_METRIC))
    return warnings


def find_lack(term: Term, scenario: _core.Scenario) -> Mismatch | None:
    """Return what a scenario without swept keys lacks for a term; None if a run may have it."""
    if term.quantity in (STAGE, CAUSE):  # they are of a flow, as a latency is
        term = term._replace(quantity=LATENCY)
    if term.quantity == CAPACITY:
        return _lacks_rate(term, scenario)
    if conditions.is_of_balance(term, scenario):
        return None
    if lack := conditions.not_applicable(term, scenario):
        return lack
    if _may_be_named_by_program(term, scenario):
        return None
    if term.quantity in OF_FLOWS:
        return _lacks_flow(term, scenario)
    if term.quantity in SECTIONS and not scenario.has(SECTIONS[term.quantity]):
        return _lacks_sections(term, [SECTIONS[term.quantity]], scenario)
    if term.quantity in (*UTILIZATIONS, MEMORY):
        return _lacks_nodes(term, term.subject, scenario)
    if term.quantity in (*definitions.GENERAL, ATTACKS, conditions.OF_EVENTS):
        return None
    name = f"{term.subject}.{term.quantity}".lstrip(".")
    declared = definitions.ending_with(name)
    if not declared:
        return Mismatch("a quantity, or a value that a group of devices records", name)
    lacks = [
        _lacks_sections(term, family.sections, scenario)
        or _lacks_nodes(term, definition.find_role(name), scenario)
        or _lacks_power(term, definition, name, scenario)
        for family, definition in declared
    ]
    return lacks[0] if all(lacks) else None


def _lacks_rate(term: Term, scenario: _core.Scenario) -> Mismatch | None:
    """Return what is wrong if some of the loads that a capacity stands for cannot be raised."""
    may_be_recorded = loads.may_be_recorded(term.subject, scenario)
    if may_be_recorded and term.subject and not conditions.OF_LOAD.fullmatch(term.text):
        return None  # it names the group of the recorded value
    lack = loads.find_lack(term.subject, term.text, scenario)
    lack = lack or loads.find_left_out(term.subject, term.text, scenario)
    if lack and may_be_recorded:
        name = f"{term.subject or 'GROUP'}.{CAPACITY}"
        return replace(lack, hint=f"{lack.hint}; for a value that a program records, write {name}")
    return lack


def _lacks_power(
    term: Term, definition: Definition, name: str, scenario: _core.Scenario
) -> Mismatch | None:
    """Return what is wrong if a name is that of an energy, and its nodes have no power figures."""
    if not definition.name.startswith("energy."):
        return None
    role = definition.find_role(name)
    rows = planned_nodes.read_table(scenario)
    rows = [row for row in rows if row["role"].lower() == role.lower()] or rows
    hosts = planned_nodes.list_hosts_with_power(scenario)
    is_of_radio = term.quantity in ("radio", "added-radio")
    if any(row["host"] in hosts or (is_of_radio and row["radio_energy"] == "1") for row in rows):
        return None
    host = rows[0]["host"] if role else "NAME"
    remedy = f"set hosts.{host}.profile to esp32 or raspberry-pi-4, or set hosts.{host}.power"
    if is_of_radio:
        remedy = "set network.link.profile to that of a radio, such as 802.15.4"
    expected = f"a {'link' if is_of_radio else 'host'} with power figures"
    return Mismatch(expected, None, term.text, remedy)


def _may_be_named_by_program(term: Term, scenario: _core.Scenario) -> bool:
    """Return whether a term may be a value that a program records, or one of its operations."""
    if not scenario.has("devices"):
        return False
    if term.quantity in (*OF_FLOWS, "offered"):
        return True
    groups = [name.lower() for name in scenario.outline.device_groups]
    return term.subject.lower().removesuffix("record").rstrip(".") in ("", *groups)


def _lacks_flow(term: Term, scenario: _core.Scenario) -> Mismatch | None:
    """Return what a scenario lacks for a flow that other scenarios have."""
    subject = conditions.split_variants(term.subject.lower(), term.quantity)[0]
    if subject in (load.label.lower() for load in scenario.outline.rounds):
        return None
    word = conditions.split_subscribers(subject)[0].partition(".")[0]
    if word in FLOW_SECTIONS:
        return _lacks_sections(term, [FLOW_SECTIONS[word]], scenario)
    if word in FLOW_ROLES and not scenario.has("serve"):  # a real program chooses its own name
        return _lacks_nodes(term, word, scenario)
    for section, names in conditions.FLOWS.items():
        if word in (section.lower(), *names):
            return _lacks_sections(term, [section], scenario)
    for family in definitions.FAMILIES:
        if any(definition.names[0].startswith(f"{word}.") for definition in family.definitions):
            return _lacks_sections(term, family.sections, scenario)
    return None


def _lacks_sections(
    term: Term, sections: Sequence[str], scenario: _core.Scenario
) -> Mismatch | None:
    if not sections or any(map(scenario.has, sections)):
        return None
    names = listed(list(dict.fromkeys(sections)), "or")
    return Mismatch(f"a scenario with the section {names}", None, term.text)


def _lacks_nodes(term: Term, name: str, scenario: _core.Scenario) -> Mismatch | None:
    """Return what is wrong if no role, node or host has the word with which a name begins."""
    word = planned_nodes.find_stem(name)
    if not word:
        return None
    if word in OTHER_ROLES:
        return _lacks_sections(term, OTHER_ROLES[word].split(), scenario)
    rows = planned_nodes.read_table(scenario)
    if any(word in row[column].lower() for row in rows for column in NODE_COLUMNS):
        return None
    roles = listed(list(dict.fromkeys(row["role"] for row in rows)), "or")
    return Mismatch(f"a node, or the role {roles}", name, term.text)
