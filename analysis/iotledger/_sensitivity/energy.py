# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The energy figures of a profile as factors.

No scenario key sets them, so a variant gets an edited copy of the profile.
"""

from __future__ import annotations

import copy
import warnings
from functools import partial
from pathlib import Path
from typing import Any, Mapping, Sequence

import yaml

from .._core import ProfilePlace
from .._store import accuracy
from .._store.mentions import json_text
from .factors import Change, Factor, Kind, Parameter, multiple


def of_figure(uses: Sequence[Parameter], place: ProfilePlace) -> Factor | None:
    """Return a figure of a profile as a factor, or None if the profile cannot be edited.

    @param uses the figure, once for each key that names the profile
    """
    top = accuracy.compose(Path(place.path).read_bytes(), place.path)
    if not top:
        warnings.warn(
            f"{place.path}: its energy figures are not varied, because it is not standard YAML",
            stacklevel=2,
        )
        return None
    # An edited copy was not measured, so it makes no claim about its accuracy.
    profile = {key: _plain(node) for key, node in top.items() if key != accuracy.KEY}
    first = uses[0]
    change = partial(_edit, profile, first.figure, [use.key for use in uses])
    return Factor(first.factor, Kind.COST, first.text, change, partial(multiple, first.text))


def _plain(node: yaml.Node) -> Any:
    if isinstance(node, yaml.MappingNode):
        return {key: _plain(child) for key, child in accuracy.entries(node).items()}
    return list(map(_plain, node.value)) if isinstance(node, yaml.SequenceNode) else node.value


def _edit(profile: Mapping[str, Any], figure: str, keys: Sequence[str], text: str) -> Change:
    section, _, name = figure.partition(".")
    edited = copy.deepcopy(dict(profile))
    edited[section][name] = {"value": text, "source": "varied by iot-ledger sensitivity"}
    return Change(
        dict.fromkeys(keys, ""),
        "".join(f"{key}: {json_text(value)}\n" for key, value in edited.items()),
    )
