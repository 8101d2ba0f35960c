# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Hides a scenario's passwords in pages and in the terminal."""

from __future__ import annotations

import re
from typing import Iterator

import yaml

from .described import SECRET_KEYS

WORDS = {key.rpartition(".")[2] for key in SECRET_KEYS}  # such as password
HIDDEN = "(hidden)"  # shown in place of a password


def is_password(key: str) -> bool:
    """Return whether a key, which may be dotted, holds a password."""
    return key.rpartition(".")[2] in WORDS


def hide(text: str, key: str = "") -> str:
    """Return YAML text with HIDDEN in place of each password, and otherwise unchanged.

    @param key the key whose value the text is, if any
    """
    if is_password(key):
        return HIDDEN
    if not any(re.search(rf"{word}\b", text) for word in WORDS):  # not passwordCost
        return text
    try:
        root = yaml.BaseLoader(text).get_single_node()
    except yaml.YAMLError:  # a plain text
        return text
    spans = {(node.start_mark.index, node.end_mark.index) for node in _find(root)}
    for begin, end in sorted(spans, reverse=True):
        length = len(text[begin:end].rstrip())
        text = text[:begin] + HIDDEN + text[begin + length :]
    return text


def _find(node: yaml.Node | None) -> Iterator[yaml.Node]:
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            if not is_password(str(key.value)):
                yield from _find(value)
            elif isinstance(value, yaml.SequenceNode):  # a sweep has a list of passwords
                yield from value.value
            else:
                yield value
    elif isinstance(node, yaml.SequenceNode):
        for child in node.value:
            yield from _find(child)
