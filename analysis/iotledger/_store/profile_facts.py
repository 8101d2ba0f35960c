# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What the profiles of a run say about their own accuracy.

A run's manifest keeps these facts, so they outlive the files. Manifests of earlier releases have
only digests: their facts come from a file that still has the digest.
"""

from __future__ import annotations

import hashlib
import os
import re
from functools import cache, lru_cache
from pathlib import Path
from typing import Any, Collection, Iterator, Mapping

from .._base.places import OWN_PROFILES, PROFILES
from . import accuracy, mentions
from .accuracy import entries, text_of

FIELD = "profileFacts"  # of a run's manifest
BUILT_IN = PROFILES / "built-in" / "accuracy.yaml"  # of the costs that no profile has
# ProfileFile's subfolders, by the beginning of the key; the first that fits counts. Host profiles
# have none.
FOLDERS = {
    "mqtt.rateLimit": "rate-limits",
    "mqtt": "brokers",
    "fabric": "fabric",
    "network": "links",
}
# The path of a copy in a stored scenario, with the start of its digest.
COPY = re.compile(r"(?:\.\./)?inputs/([0-9a-f]{12})/[^/]+")

Facts = Mapping[str, Any]  # see `_parse`


def folder_of(key: str) -> str:
    """The subfolder with the profiles that a scenario key can name."""
    return next((name for start, name in FOLDERS.items() if key.startswith(start)), "")


def name_in_manifest(key: str, value: str) -> str:
    """Under which name `of_run` has the profile that a scenario key names."""
    return f"{folder_of(key) or 'hosts'}:{value}"


def of_run(
    scenario: Mapping[str, Any], folder: Path, digests: Collection[str] | None = None
) -> dict[str, Facts]:
    """Return the facts of each profile in a stored scenario, unless it is gone or has changed.

    @param folder from which the scenario names its files
    @param digests of the profiles that a run of an earlier release used; None right after a run
    """
    found = {}
    for key, value in dict.fromkeys(_named(scenario)):
        path = find_file(key, value, folder)
        try:
            content = path.read_bytes() if path.is_file() else b""
        except OSError:
            continue
        if content and (digests is None or _is_same(content, value, digests)):
            found[name_in_manifest(key, value)] = _parse(content, path.name)
    return found


def check(scenario_yaml: str) -> list[str]:
    """One line for each profile of the user's whose key `measured` is malformed.

    @param scenario_yaml resolved
    """
    profiles = [
        (mention.key, mention.value)
        for mention in mentions.find(scenario_yaml)
        if mention.kind is mentions.Kind.PROFILE
    ]
    errors = []
    for key, value in dict.fromkeys(profiles):
        path = find_file(key, value, Path())
        if (os.path.isabs(value) or not path.is_relative_to(PROFILES)) and path.is_file():
            try:
                accuracy.check_file(path)
            except ValueError as error:
                errors.append(str(error))
    return list(dict.fromkeys(errors))


def refuse_errors(scenario_yaml: str) -> None:
    """Raises the first error that `check` finds, as a ScenarioError."""
    for error in check(scenario_yaml):
        from .._core import ScenarioError

        raise ScenarioError(error)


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


def _named(scenario: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """The keys of a point's scenario that name a profile, and their values."""
    network = scenario.get("network") or {}
    mqtt = scenario.get("mqtt") or {}
    hosts = (scenario.get("hosts") or {}).values()
    links = (network.get("link") or {}, *(network.get("links") or ()))
    profiles = {
        "hosts": [host.get("profile") for host in hosts],
        "network": [link.get("profile") for link in links],
        "mqtt": [mqtt.get("profile")],
        "mqtt.rateLimit": [(mqtt.get("rateLimit") or {}).get("profile")],
        "fabric": [(scenario.get("fabric") or {}).get("costs")],
    }
    for key, values in profiles.items():
        for value in values:
            if value not in (None, "none"):
                yield key, str(value)


def find_file(key: str, value: str, folder: Path) -> Path:
    """The file that the simulator reads for a name or a path (ProfileFile)."""
    if "/" in value or value.endswith(".yaml"):
        return Path(os.path.normpath(folder / value))
    name = Path(folder_of(key), f"{value}.yaml")
    preferred = Path(os.environ.get(OWN_PROFILES) or PROFILES, name)
    return preferred if preferred.is_file() else Path(PROFILES, name)


def _is_same(content: bytes, value: str, digests: Collection[str]) -> bool:
    """Whether a run used these costs: the file may since have got the key `measured` at its end."""
    whole = hashlib.sha256(content).hexdigest()
    before = hashlib.sha256(content.split(b"\nmeasured:")[0] + b"\n").hexdigest()
    copy = COPY.fullmatch(value)
    return whole in digests or before in digests or bool(copy and whole.startswith(copy[1]))


@lru_cache(maxsize=64)
def _parse(content: bytes, file: str) -> Facts:
    """The facts in a profile. Each key is there only if it has something to say.

    `measured`; `problem`, if that is malformed; `machine`, if `calibrate` measured the costs;
    `hasCouchDb`. Of a host also `isBoard`, `estimated` (operations and power figures),
    `partlyEstimated`, `rsaBits` and `lender`.
    """
    facts: dict[str, Any] = {}
    top = {}
    try:
        top = accuracy.compose(content, file)
        facts["measured"] = accuracy.read(top[accuracy.KEY], file) if accuracy.KEY in top else None
    except ValueError as error:
        facts["problem"] = str(error)
    rows = {}
    for name, operation in entries(top.get("operations")).items():
        sizes = entries(operation) if name.startswith("rsa-") else {"": operation}
        rows.update({f"{name} {bits}".strip(): entries(row) for bits, row in sizes.items()})
    is_calibrated = any("samples" in row for row in rows.values())
    for name, row in entries(top.get("energy")).items():
        if name in ("idle", "busy") and "operations" in top:
            rows[f"{name} power"] = entries(row)
    marks = {name: text_of(row.get("estimated")).lower() for name, row in rows.items()}
    facts.update(
        machine=text_of(top.get("description") if is_calibrated else top.get("machine")),
        hasCouchDb="couchdb" in top,
        isBoard="energy" in top and "operations" in top,
        estimated=[name for name, mark in marks.items() if mark == "true"],
        partlyEstimated=[name for name, mark in marks.items() if mark == "intercept"],
        rsaBits=[name.partition(" ")[2] for name in rows if name.startswith("rsa-keygen ")],
        lender=text_of(top.get("operations")),
    )
    return {key: value for key, value in facts.items() if value}
