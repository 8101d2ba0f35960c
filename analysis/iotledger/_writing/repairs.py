# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Removes the cause of an error from a draft, so that the simulator gets to the next one.

A misspelled key is renamed. A wrong value gives way to its default, or to an example. What the
simulator then says may be due to the repair alone; `Repairs.follows` recognizes that, so that users
see only their own mistakes.
"""

from __future__ import annotations

import difflib
import os
import re
from typing import NamedTuple

from .. import _core
from . import keys
from .draft import LIST, MAP, NOTHING, SCALAR, Draft, Value, untagged

ERROR = re.compile(
    r"(?P<file>.*?)(?::\d+)?: (?P<key>.*?): expected (?P<expected>.*?), got '?(?P<got>.*?)'?"
    r"(?: \((?P<hint>.*)\))?",
    re.DOTALL,
)  # as ScenarioError has it
WARNING = re.compile(
    r"(?P<file>.*?)(?::\d+)?: (?P<key>.*?): (?P<expected>(?:there is no (?P<got>\S+),)?.*)"
)
UNKNOWN = "a known key"
NO_SECTION = "this section"
NO_SITE = "no site for "
DELAYS = "network.topology.delays"
MAKE_NODES = {
    "count",
    "devices",
    "orderers",
    "peers",
    "organizations",
    "clients",
    "brokers",
    "bridgedBrokers",
    "readers",
    "enroll",
    "publishers",
    "subscribers",
    "providers",
    "applications",
    "cameras",
    "configtx",
}
NAME_NODES = {"node", "nodes", "gateways", "peer", "broker"}
NAME_DEVICES = {
    "device",
    "devices",
    "target",
    "victims",
    "subscribers",
    "pairs",
}  # by their numbers
NAME_ORGANIZATIONS = {
    "policy",
    "policies",
    "organization",
    "organizations",
    "channels",
    "identities",
}


class Problem(NamedTuple):
    """An error or a warning, and the value that it is about."""

    key: str
    expected: str
    got: str
    hint: str
    value: Value | None
    missing: list[str]  # the keys below that value, if the message is about one that is not written


class Repairs:
    """The changes that were made to a draft."""

    def __init__(self, draft: Draft):
        self._draft = draft
        self._changed: list[Value] = []  # dropped, replaced or added
        self._unknown: list[Value] = []  # dropped, as their keys are not known
        self._lost_texts: list[str] = []  # globs of the sites that were changed
        self._tried: set[tuple[Value, str]] = set()  # missing keys that have got a stand-in
        self._doubted: set[
            str
        ] = set()  # beginnings of the names of nodes that the user may have meant to be there

    @property
    def hide_keys(self) -> bool:
        """Whether a section or a group is gone whose keys the simulator may not have seen."""
        return any(
            changed.children
            and not changed.is_stand_in
            and (changed in self._unknown or (changed.key and len(changed.steps) <= 2))
            for changed in self._changed
        )

    def read(self, message: str) -> Problem:
        """Finds the value that a message of the simulator is about."""
        plain = untagged(message)
        parts = ERROR.fullmatch(plain) or WARNING.fullmatch(plain)
        said = {name: text or "" for name, text in parts.groupdict().items()} if parts else {}
        key, got = said.get("key", ""), said.get("got", "")
        value = self._draft.value_of(message) or self._naming(said.get("file", ""))
        missing: list[str] = []
        if value and value.kind != SCALAR:
            steps, above = key.replace("[]", "").split("."), value.steps
            missing = steps[len(above) :] if steps[: len(above)] == above else []
            while missing and (inner := value.child(missing[0])):
                value, missing = inner, missing[1:]
            if value.kind in (LIST, SCALAR):
                value, missing = (
                    next((child for child in value.children if got and child.text == got), value),
                    [],
                )
        return Problem(key, said.get("expected", ""), got, said.get("hint", ""), value, missing)

    def _naming(self, file: str) -> Value | None:
        """The value that names another file, such as Caliper's."""
        return next(
            (
                value
                for value in self._draft.root.walk()
                if value.text and os.path.basename(value.text) == os.path.basename(file)
            ),
            None,
        )

    def follows(self, problem: Problem) -> bool:
        """Whether the repairs so far may be the cause of a problem."""
        value = problem.value
        if not value or not self._changed:
            return False
        if value.is_stand_in or self._names_doubted_node(problem, value):
            return True
        if problem.got.startswith(NO_SITE):
            return self._may_have_had_site(_stem(problem.got.removeprefix(NO_SITE)))
        if problem.expected.startswith("a key that goes with"):
            return any(
                changed.parent is self._draft.root and changed.kind == MAP
                for changed in self._changed
            )
        if problem.expected == UNKNOWN and keys.fields_of(
            keys.name_of(value.steps[:-1]) or "?" * len(value.steps[1:])
        ):
            return False
        if problem.expected == keys.find(value.steps).get("x-expected") and value.kind == SCALAR:
            return False  # it is wrong by itself
        return any(self._may_cause(changed, problem, value) for changed in self._changed)

    def _may_have_had_site(self, stem: str) -> bool:
        """Whether a glob that was meant for some nodes is gone, or a repair has made or renamed
        them.
        """
        lost = [_stem(text) for text in self._lost_texts]
        if "" in lost or difflib.get_close_matches(stem, lost):
            return True
        if stem == "peer":
            return any(
                "organizations" in changed.steps[1:2]
                and changed.key in (None, "name", "organizations")
                for changed in self._changed
            )
        return any(
            changed.is_stand_in
            and changed.kind == MAP
            and (len(changed.steps) == 1 or f"{stem}s" == changed.key)
            for changed in self._changed
        )

    def _names_doubted_node(self, problem: Problem, value: Value) -> bool:
        steps = problem.key.replace("[]", "").split(".")
        if steps[-1] in NAME_NODES:
            name = problem.got or (value.key or "")  # a host without nodes has the name of a role
            return _stem(name).rstrip("s") in self._doubted
        if NAME_ORGANIZATIONS.intersection(steps[1:]) and re.search(
            "(?i)organi[sz]ation|MSP", problem.expected
        ):
            return any(
                "organizations" in changed.steps
                and changed.key != "peers"
                and value not in changed.lineage
                and value.steps[:2] != changed.steps[:2]
                for changed in self._changed
            )
        return steps[-1] in NAME_DEVICES and "device" in self._doubted

    def _may_cause(self, changed: Value, problem: Problem, value: Value) -> bool:
        if (
            changed.parent is value.parent
            and value.key is None
            and changed.kind == value.kind == SCALAR
        ):
            return False  # the names or numbers in a list are right or wrong each by itself
        name = changed.steps[-1]
        said = f"{problem.expected} {problem.hint}"
        if changed.parent in value.lineage and changed.parent and changed.parent.parent:
            lacks_type = (
                changed in self._unknown
                and changed.steps[0] == "faults"
                and not changed.parent.child("type")
            )
            if name in ("type", "operation") or lacks_type:
                return True  # it decides what the keys beside it may be
        if value in changed.lineage:
            if not problem.missing:
                return True
            # A key that is missing now, or that an unknown one may have stood for.
            return changed.parent is value and (
                changed in self._unknown
                or problem.missing[0] in (name, "NAME")
                or keys.find(changed.steps).get("default") == "none"
                or re.search(rf"\b{re.escape(name)}\b", said) is not None
            )
        if changed in self._unknown:
            return False
        if any(
            problem.key.endswith(f".{field}") and f"{field}s" in changed.steps
            for field in ("service", "topic")
        ):
            return True  # it may be gone from its list
        if problem.key.endswith((".operation", ".operations")) and {
            "chaincode",
            "operations",
        } & set(changed.steps[:2]):
            return True
        entry = next(
            (
                ancestor
                for ancestor in changed.lineage[:-1]
                if ancestor.key is None and ancestor.parent
            ),
            None,
        )
        is_near = (
            entry in value.lineage
            if entry
            else len(changed.steps) == 1 or changed.steps[0] == value.steps[0]
        )
        word = re.escape(
            name.removesuffix("s") if changed.kind != SCALAR or changed.key is None else name
        )
        return ".".join(changed.steps) in said or (
            is_near and re.search(rf"\b{word}s?\b", said) is not None
        )

    def repair(self, problem: Problem) -> bool:
        """Changes the draft so that the problem is gone, or else one step nearer to that.

        @return whether it could
        """
        value = problem.value
        if not value:
            return False
        if problem.got.startswith(NO_SITE) and self._give_site(
            value, problem.got.removeprefix(NO_SITE)
        ):
            return True
        if problem.key == DELAYS and (topology := self._draft.root.at(DELAYS.rpartition(".")[0])):
            delays = topology.child("delays") or topology.add(
                "delays", Value(NOTHING, topology.place)
            )
            if not delays.is_stand_in:
                self._note(delays.become("0s"))  # fits any number of sites
                return True
        if problem.expected.startswith(NO_SECTION) and self._add_stand_in(
            self._draft.root, [problem.key]
        ):
            # The error is at the section that needs this one, whose keys are still to be read.
            return True
        if (
            problem.key == "workload"
            and problem.expected.startswith(NO_SECTION)
            and self._add_stand_in(self._draft.root, ["serve"])
        ):
            # The example of a workload does not fit the chaincode, and a served ledger needs none.
            return True
        if problem.missing and self._add_stand_in(value, problem.missing):
            return True
        if not value.parent:
            return False
        if problem.expected == UNKNOWN and not problem.missing:
            if not self._rename(value, problem):
                self._unknown.append(value)
                self._drop(value)
        elif value.is_stand_in or (stand_in := self._stand_in(value, problem)) is None:
            self._drop(value)
        else:
            self._note(value)
            value.become(stand_in)
        return True

    def _give_site(self, sites: Value, node: str) -> bool:
        """Puts a node, with all others of its role, at the first site."""
        nodes = sites.children[0].child("nodes") if sites.children else None
        if not nodes or (sites, _stem(node)) in self._tried:
            return False
        self._tried.add((sites, _stem(node)))
        if nodes.kind == SCALAR:
            nodes.add(None, Value(SCALAR, nodes.place, nodes.text))
            nodes.text = ""
        nodes.add(None, Value(NOTHING, nodes.place).become(f"{_stem(node)}*"))
        return True

    def _add_stand_in(self, value: Value, missing: list[str]) -> bool:
        definition = keys.find([*value.steps, *missing])
        if (value, missing[0]) in self._tried or not definition:
            return False
        self._tried.add((value, missing[0]))
        example = definition.get("examples", [{}])[0]
        for step in reversed(missing[1:]):
            example = {step: example}
        self._note(value.add(missing[0], Value(NOTHING, value.place).become(example)))
        return True

    def _rename(self, value: Value, problem: Problem) -> bool:
        """Gives an unknown key the name, or the place, that the error suggests."""
        meant = re.fullmatch(r"did you mean '([^']+)'\?", problem.hint)
        if not meant or not value.parent or not value.key or (value, "") in self._tried:
            return False
        self._tried.add((value, ""))
        if "." in meant[1]:
            *sections, key = meant[1].split(".")
            if re.search(r"[*\[]", meant[1]) or value.lineage[1].key == "sweep":
                return False
            if value.kind == MAP and not keys.fields_of(meant[1]):
                return False
        else:
            sections, key = [], ".".join(
                meant[1] if step == problem.got else step for step in value.key.split(".")
            )
        parent = self._draft.root if sections else value.parent
        for step in sections:
            parent = parent.child(step) or parent.add(step, Value(NOTHING, value.place).become({}))
            if parent.kind not in (MAP, NOTHING):
                return False
        if parent.child(key):
            return False
        value.remove()
        parent.add(key, value)
        return True

    def _stand_in(self, value: Value, problem: Problem) -> object:
        """What to put in the place of a wrong value; None: nothing."""
        definition = keys.find(value.steps)
        if value.key is None:
            return None
        if value.kind == SCALAR and problem.expected.startswith("one of "):
            choices = {
                choice.lower(): choice
                for choice in re.split(", | or ", problem.expected.removeprefix("one of "))
            }
            if near := difflib.get_close_matches(value.text.lower(), choices, 1):
                return choices[near[0]]
        if ("default" in definition and value.key != "type") or value.lineage[1].key == "sweep":
            return None
        return definition.get("examples", [None])[0] if len(value.steps) > 1 else None

    def _drop(self, value: Value) -> None:
        self._note(value)
        value.remove()
        if value.key is None and value.parent and not value.parent.children:
            self._drop(value.parent)

    def _note(self, value: Value) -> None:
        """Remembers that a value changes, and which nodes there might have been without that."""
        self._changed.append(value)
        steps = value.steps
        if (
            "sites" in steps
            and value.key != "name"
            and not (value.is_stand_in and value.key is None)
        ):
            self._lost_texts += [
                inner.text for inner in value.walk() if inner.text and "nodes" in inner.steps
            ] or [""]
        words = {inner.key for inner in value.walk() if inner.key} | {steps[-1]}
        is_unknown = value in self._unknown
        is_group = steps[0] == "devices" and len(steps) == 2
        if not (
            words & MAKE_NODES
            or is_group
            or (len(steps) == 1 and value.kind != SCALAR)
            or (is_unknown and value.text.isdecimal())
            or steps[-2:] == ["organizations", "name"]
        ):
            return
        if steps == ["workload"] and value.is_stand_in:
            self._doubted.add("client")  # the other nodes of the ledger are as written
            return
        roles = _core.node_globs()
        top = {"workload": "fabric"}.get(steps[0], steps[0])
        if is_unknown and len(steps) == 1:  # it may stand for any section that is missing
            sections = [
                name for name in roles if not self._draft.root.child(name.partition(".")[0])
            ]
        else:
            sections = [name for name in roles if name.partition(".")[0] == top]
        stems = {_stem(glob) for name in sections for glob in roles[name]}
        named = {_stem(word).rstrip("s") for word in (*steps[1:], *words)}
        self._doubted |= named | (set() if named & stems and len(steps) > 1 else stems)


def _stem(name: str) -> str:
    """What the nodes of a role have in common: peer of peer1.org1, and of peer*."""
    return re.split(r"[0-9*?\[.]", name)[0]
