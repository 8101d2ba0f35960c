# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the profiles of a run say about their own accuracy.

A run's manifest keeps these facts, so they outlive the files. The record of a C++ program and the
manifest of a sweep have only digests: their facts come from a file that still has the digest.
"""

from __future__ import annotations

import contextlib
import hashlib
import re
from functools import cache, lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, Any, Collection, Iterator, Mapping, NamedTuple

from .._base.places import PROFILES
from .._base.refusals import Mismatch
from .._base.scenario_error import ScenarioError
from . import accuracy, mentions
from .accuracy import entries, text_of
from .migrations.profiles import list_former_contents

if TYPE_CHECKING:
    import yaml

    from .._core import Diagnostic, ProfilePlace

FIELD = "profileFacts"  # of a run's manifest, by PREFIX:VALUE
PREFIXES = {
    "host": "hosts",
    "link": "links",
    "broker": "brokers",
    "rate limit": "rate-limits",
    "Fabric": "fabric",
}
BUILT_IN = PROFILES / "built-in" / "accuracy.yaml"  # of the costs that no profile has
# The path of a copy in a stored scenario, with the start of its digest.
COPY = re.compile(r"(?:\.\./)?inputs/([0-9a-f]{12})/[^/]+")
BY_KEY_SIZE = ("rsa-", "modexp")  # the start of the operations that have a row for each key size
ASSUMED_BOARD = "raspberry-pi-4"  # which a scenario without crypto.profile can use unnamed

Facts = Mapping[str, Any]  # see `_parse`


class NamedProfile(NamedTuple):
    """A profile that a scenario names."""

    key: str
    value: str
    place: ProfilePlace


class RunFacts:
    """The facts of one run's profiles, by the cells of a row of profiles.csv."""

    def __init__(self, stored: Mapping[str, Facts]):
        """@param stored as `of_run` returns them"""
        self._by_name: dict[tuple[str, str, str], tuple[str, Facts]] = {}
        for name, facts in stored.items():
            prefix, _, value = name.partition(":")
            stem = re.sub(r"(?s).*/|\.ya?ml$", "", value)
            copy = COPY.fullmatch(value)
            if copy:
                self._by_name[prefix, stem, copy[1]] = (value, facts)
                self._by_name.setdefault((prefix, stem, ""), (value, facts))
            else:
                self._by_name[prefix, stem, ""] = (value, facts)

    def find(self, kind: str, profile: str, digest: str) -> tuple[str, Facts | None]:
        """Return a profile as the stored scenario names it, and its facts if they are known."""
        name = (PREFIXES[kind], profile)
        found = self._by_name.get((*name, digest[:12])) or self._by_name.get((*name, ""))
        return found or (profile, None)


def named_in(scenario_yaml: str, folder: Path = Path()) -> Iterator[NamedProfile]:
    """Yield each profile of a scenario and of its sweep once, if the simulator finds it.

    @param folder from which the scenario names its files
    """
    named: dict[tuple[str, str], None] = {}
    for mention in mentions.find(scenario_yaml):
        if mention.kind is mentions.Kind.PROFILE and mention.value != "none":
            named[mention.key, mention.value] = None
    if not any(key == "crypto.profile" for key, _ in named):
        named["crypto.profile", ASSUMED_BOARD] = None
    from .. import _core

    found = set()
    for key, value in named:
        place = _core.find_profile(key, value, str(folder))
        if place and (place.kind, value) not in found:
            found.add((place.kind, value))
            yield NamedProfile(key, value, place)


def of_run(
    profiles: Collection[NamedProfile], digests: Collection[str] | None = None
) -> dict[str, Facts]:
    """Return the facts of each profile of a stored scenario, unless it has changed.

    @param digests of the profiles that a finished run used; None right after a run
    """
    found = {}
    for _, value, place in profiles:
        with contextlib.suppress(OSError):
            path = Path(place.path)
            content = path.read_bytes()
            if digests is None or place.digest in digests or _is_same(content, value, digests):
                found[f"{PREFIXES[place.kind]}:{value}"] = _parse(content, path.name)
    return found


def of_manifest(facts: Mapping[str, Any], scenario: Mapping[str, Any], folder: Path) -> RunFacts:
    """Return the facts that a manifest keeps, or else those of the profiles that are unchanged.

    @param scenario of the run
    @param folder from which it names its files
    """
    if FIELD in facts:
        return RunFacts(facts[FIELD])
    # A C++ program's helpers have no scenario, and list their profiles under the keys of one.
    texts = [mentions.json_text(dict(scenario))]
    for key, value in facts.get("profilesByKey", {}).items():
        for name in reversed(key.split(".")):
            value = {name: value}
        texts.append(mentions.json_text(value))
    profiles = [profile for text in texts for profile in named_in(text, folder)]
    return RunFacts(of_run(profiles, set(facts.get("profileDigests", {}).values())))


def have_changed(scenario_yaml: str, digests: Mapping[str, str]) -> bool:
    """Return whether a scenario's shipped profiles have other costs than in a finished run.

    @param digests of the profiles that the run used, by names such as fabric/epyc-2-core
    """
    used = {Path(name).name for name in digests}
    return any(
        not of_run([profile], digests.values())
        for profile in named_in(scenario_yaml)
        if profile.place.is_shipped and profile.value in used
    )


def check(scenario_yaml: str) -> list[Diagnostic]:
    """Return an error for each profile of the user's whose key `measured` is malformed.

    @param scenario_yaml resolved
    """
    errors = []
    for profile in named_in(scenario_yaml):
        if not profile.place.is_shipped:
            try:
                accuracy.check_file(profile.place.path)
            except Mismatch as error:
                errors.append(error.to_diagnostic())
    return list(dict.fromkeys(errors))


def refuse_errors(scenario_yaml: str) -> None:
    """Raises the errors that `check` finds, as a ScenarioError."""
    if errors := check(scenario_yaml):
        raise ScenarioError(*errors)


@cache
def built_in() -> dict[str, Facts]:
    """The facts of the costs that no profile has, by name: `title` and `measured`."""
    return {
        name: {
            "title": text_of(entries(node)["title"]),
            "measured": accuracy.read(entries(node)[accuracy.KEY], str(BUILT_IN)),
        }
        for name, node in accuracy.compose(BUILT_IN.read_bytes(), str(BUILT_IN)).items()
    }


def _is_same(content: bytes, value: str, digests: Collection[str]) -> bool:
    """Return whether a run used the costs of a file, which may since have got further lines."""
    texts = [content, *list_former_contents(content)]
    whole, *former = (hashlib.sha256(text).hexdigest() for text in texts)
    copy = COPY.fullmatch(value)
    is_copy = bool(copy and whole.startswith(copy[1]))
    return is_copy or any(digest in digests for digest in (whole, *former))


def _compose_base(top: Mapping[str, yaml.Node]) -> dict[str, yaml.Node]:
    """Return the entries of the shipped profile that a profile extends, if there is one."""
    path = PROFILES / f"{text_of(top.get('extends'))}.yaml"
    if not path.is_file():
        return {}
    extended = accuracy.compose(path.read_bytes(), path.name)
    base = _compose_base(extended)
    if "operations" in base and "operations" in extended:
        extended["operations"].value[:0] = base["operations"].value  # later entries override these
    return {**base, **extended}


@lru_cache(maxsize=64)
def _parse(content: bytes, file: str) -> Facts:
    """The facts in a profile. Each key is there only if it has something to say.

    `measured`; `problem`, if that is malformed; `machine`, if `calibrate` measured the costs.
    Of a host also `isBoard`, `estimated` (operations and power figures),
    `partlyEstimated`, `rsaBits`, `modexpBits` and `lender`.
    """
    facts: dict[str, Any] = {}
    top: dict[str, yaml.Node] = {}
    base: dict[str, yaml.Node] = {}
    try:
        top = accuracy.compose(content, file)
        base = _compose_base(top)
        top = {**base, **top}
        facts["measured"] = accuracy.read(top[accuracy.KEY], file) if accuracy.KEY in top else None
    except ValueError as error:
        facts["problem"] = str(error)
    rows = {}
    operations = {**entries(base.get("operations")), **entries(top.get("operations"))}
    for name, operation in operations.items():
        sizes = entries(operation) if name.startswith(BY_KEY_SIZE) else {"": operation}
        rows.update({f"{name} {bits}".strip(): entries(row) for bits, row in sizes.items()})
    is_calibrated = any("samples" in row for row in rows.values())
    for name, row in entries(top.get("energy")).items():
        if name in ("idle", "busy") and "operations" in top:
            rows[f"{name} power"] = entries(row)
    marks = {name: text_of(row.get("estimated")).lower() for name, row in rows.items()}
    facts.update(
        machine=text_of(top.get("description") if is_calibrated else top.get("machine")),
        isBoard="energy" in top and "operations" in top,
        estimated=[name for name, mark in marks.items() if mark == "true"],
        partlyEstimated=[name for name, mark in marks.items() if mark == "intercept"],
        rsaBits=[name.partition(" ")[2] for name in rows if name.startswith("rsa-keygen ")],
        modexpBits=[name.partition(" ")[2] for name in rows if name.startswith("modexp ")],
        lender=text_of(top.get("operations")),
    )
    return {key: value for key, value in facts.items() if value}
