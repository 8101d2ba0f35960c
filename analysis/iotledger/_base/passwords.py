# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Hides a scenario's passwords in pages and in the terminal."""

from __future__ import annotations

from typing import Iterator

import yaml

KEY, HIDDEN = "password", "(hidden)"


def is_password(key: str) -> bool:
    """Whether a key, which may be dotted, holds one."""
    return key.rpartition(".")[2] == KEY


def hide(text: str, key: str = "") -> str:
    """YAML with HIDDEN in place of each password, and otherwise as it is.

    @param key whose value it is, if any
    """
    if is_password(key):
        return HIDDEN
    if KEY not in text:
        return text
    try:
        root = yaml.BaseLoader(text).get_single_node()
    except yaml.YAMLError:  # a plain text
        return text
    for begin, end in sorted(
        {(own.start_mark.index, own.end_mark.index) for own in _find(root)}, reverse=True
    ):
        text = text[:begin] + HIDDEN + text[begin + len(text[begin:end].rstrip()) :]
    return text


def _find(node: yaml.Node | None) -> Iterator[yaml.Node]:
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            if not is_password(str(key.value)):
                yield from _find(value)
            else:  # a sweep has a list of them
                yield from value.value if isinstance(value, yaml.SequenceNode) else [value]
    elif isinstance(node, yaml.SequenceNode):
        for item in node.value:
            yield from _find(item)
