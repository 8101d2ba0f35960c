# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Reads the cost profile that a fit starts from, and writes the fitted one
(helper/fabric/fabric-cost-profile.h).
"""

from __future__ import annotations

import itertools
import math
from pathlib import Path
from typing import Any, Mapping

import numpy as np
import yaml

from .._base.formats import PROFILE_FORMAT
from .._base.points import parse_quantity, yaml_text, yaml_value
from .._base.text_encoding import decode
from .fabric_costs import COMMIT, COSTS, DELAY, WAKING, Vector

LEAST, MOST = 0.01, 100.0  # of a factor in a profile
OF_WAKING = ("WakeUpCost", "SleepCost", "ColdCost")  # in the section process
UNDETERMINED = "Costs that the measurements did not determine:"  # a note up to here is the user's
HEAD = (
    "# CPU and disk times of a Hyperledger Fabric network, written by "
    "`iot-ledger calibrate --fabric`. The sections `factors`\n"
    "# and `network` were fitted, as were the costs of waking up in `process`; "
    "`measured` gives the error of the fit.\n"
    "# All other values are {origin}.\n"
)


class Profile:
    """A cost profile, or the built-in costs."""

    def __init__(self, path: Path | None, has_couchdb: bool = False):
        """@param path of a profile that the simulator has accepted; None: the built-in costs
        @param has_couchdb whether the measured network has it, so that its costs change with those
            of the commit
        """
        self.path = path
        self._has_couchdb = has_couchdb
        text = decode(path.read_bytes()) if path else "{}"
        self._head = "".join(
            itertools.takewhile(lambda line: line.startswith("#"), text.splitlines(keepends=True))
        )
        try:
            self._keys: dict[str, Any] = yaml_value(text)
        except yaml.YAMLError as error:  # the simulator's parser is more lenient
            raise ValueError(
                f"{path}: expected valid YAML, got {' '.join(str(error).split())}"
            ) from None
        factors = self._keys.get("factors") or {}
        self._factors = np.array(
            [_to_number(factors.get(cost.name.title(), 1)) for cost in COSTS[:WAKING]]
        )
        self._couchdb = _to_number(factors.get("CouchDb", 1))
        self.delay = _to_number((self._keys.get("network") or {}).get("AddedDelay", 0))  # [s]

    @property
    def title(self) -> str:
        """The profile's name as it appears in a sentence."""
        return f"the profile {self._keys['name']}" if self.path else "the built-in costs"

    def list_clipped(self, changes: Vector) -> list[str]:
        """The costs whose factors would be outside the range that a profile allows."""
        factors = self._factors * np.exp(changes[:WAKING])
        return [cost.title for cost, factor in zip(COSTS, factors) if not LEAST <= factor <= MOST]

    def to_text(
        self,
        changes: Vector,
        output: Path | None = None,
        setup: str = "a real network",
        measured: Mapping[str, Any] | None = None,
        caveats: str = "",
    ) -> str:
        """The profile with these changes.

        @param output its file. If that is the starting profile, its comment, name and descriptions
            stay
        @param setup what was measured
        @param measured the keys `error`, `estimated` and `range` of that section
        @param caveats sentences for its `note`, of which the first lists the costs that were not
            determined
        """
        keys: dict[str, Any] = {"format": PROFILE_FORMAT, **self._keys}
        head = self._head
        if not (output and self.path and output.resolve() == self.path.resolve()):
            head = HEAD.format(
                origin="those of the starting profile" if self.path else "the built-in defaults"
            )
            keys = {
                **{key: "" for key in ("format", "name", "description", "library")},
                **keys,
                "name": output.stem if output else "trial",
                "description": setup,
                "library": f"fitted, starting from {self.title}",
                "measured": {},
            }
        texts = {
            key: value
            for key, value in (keys.pop("measured", None) or {}).items()
            if key not in ("error", "estimated", "range", "largeMachines")
        }
        if changes[WAKING] and "process" in keys:
            keys["process"] = {
                name: _scale(value, math.exp(changes[WAKING])) if name in OF_WAKING else value
                for name, value in keys["process"].items()
            }
        factors = np.clip(self._factors * np.exp(changes[:WAKING]), LEAST, MOST)
        keys["factors"] = {
            cost.name.title(): float(f"{factor:.3g}") for cost, factor in zip(COSTS, factors)
        }
        couchdb = self._couchdb * (math.exp(changes[COMMIT]) if self._has_couchdb else 1)
        if couchdb != 1:
            keys["factors"]["CouchDb"] = float(f"{np.clip(couchdb, LEAST, MOST):.3g}")
        keys["network"] = {"AddedDelay": f"{round(1e6 * self.delay + 1e3 * changes[DELAY])}us"}
        if measured is not None:
            users_note = str(texts.get("note", "")).partition(UNDETERMINED)[0].strip()
            note = f"{users_note} {UNDETERMINED} {caveats}".strip()
            keys["measured"] = {"setup": setup, **texts, "note": note, **measured}
        return head + "".join(_write_key(key, value) for key, value in keys.items())


def is_profile(path: Path) -> bool:
    """Whether a file is a Fabric cost profile, or empty."""
    try:
        keys = yaml_value(decode(path.read_bytes()))
    except (yaml.YAMLError, ValueError):
        return False
    if keys is None:
        return True
    return isinstance(keys, dict) and {"name", "library"} <= set(keys) and "operations" not in keys


def _write_key(key: str, value: Any) -> str:
    """Return a top-level key as YAML. A section has a line for each of its keys."""
    if isinstance(value, dict) and value:
        lines = [f"  {name}: {yaml_text(setting)}\n" for name, setting in value.items()]
        return f"{key}:\n" + "".join(lines)
    return f"{key}: {yaml_text(value)}\n"


def _scale(value: Any, factor: float) -> Any:
    """A time, or a time for each role, multiplied."""
    if isinstance(value, dict):
        return {role: _scale(time, factor) for role, time in value.items()}
    return f"{round(1e6 * _to_number(value) * factor)}us"


def _to_number(value: Any) -> float:
    return (parse_quantity(value) or (math.nan,))[0]
