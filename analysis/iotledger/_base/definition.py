# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`Definition` and `Family`: how a quantity is declared, and which names it stands for.

Conditions are checked before anything runs, so this module loads no large library.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import cache, cached_property
from typing import Sequence

from .described import CAUSES

HIGHER, LOWER = "higher", "lower"  # which values of a quantity are better
SHARE = "%"  # declares a share; its values are from 0 to 1, and have the unit "1"
PLACEHOLDER = re.compile(r"<(\w+)>")
OPTIONAL = re.compile(r"\[(.*?)\]")
# The placeholders that stand for a fixed set of words. The others stand for a scenario's names.
CHOICES = {
    "cause": tuple(cause["text"].replace(" ", "-") for cause in CAUSES.values() if cause["text"]),
    "work": ("reading", "operation", "message", "request", "transaction", "authentication"),
    "part": ("idle", "busy", "radio", "sleep", "wake"),
    "use": ("idle", "busy", "radio", "sleep", "wake", "self-discharge"),
}


@dataclass(frozen=True)
class Definition:
    """What a quantity is."""

    name: str
    """Such as `reconnect[.<role>].wait`: a placeholder stands for a name, and brackets enclose an
    optional part.
    """
    declared_unit: str
    """A base unit, or SHARE."""
    meaning: str
    better: str = LOWER
    """HIGHER, LOWER, or empty if neither is."""
    label: str = ""
    """What sentences call it, with the placeholders of the name; empty: by its name."""
    statistic: str = "mean"
    """The statistic that applies if none is named."""
    is_count: bool = False
    """Whether it is 0 in a run in which nothing of the kind happened."""
    needs: str = ""
    """What a run needs to record it, apart from the section of its family."""

    @property
    def unit(self) -> str:
        """The unit in summary.csv."""
        return "1" if self.is_share else self.declared_unit

    @property
    def is_share(self) -> bool:
        """Whether it is printed in percent."""
        return self.declared_unit == SHARE

    @cached_property
    def names(self) -> list[str]:
        """The name without and with its optional part."""
        return list(dict.fromkeys([OPTIONAL.sub("", self.name), OPTIONAL.sub(r"\1", self.name)]))

    def matches(self, name: str) -> bool:
        """Return whether a full name is one of this quantity's."""
        return any(_match(template, name) for template in self.names)

    def is_named(self, name: str) -> bool:
        """Return whether a full name is one of this quantity's, with declared words only."""
        return any(
            template.count(".") == name.count(".") and _may_end(template, name)
            for template in self.names
        )

    def complete(self, ending: str) -> str:
        """Return the name that ends with some steps, as far as its other steps are fixed words."""
        steps = self.names[0].split(".")
        return ".".join([*steps[: -len(ending.split("."))], ending])

    def may_end_with(self, ending: str) -> bool:
        """Return whether one of its names can end with some dotted steps in lower case."""
        is_whole = self.matches(ending) and "<cause>" not in self.name
        return is_whole or any(_may_end(name, ending) for name in self.names)

    def find_role(self, ending: str) -> str:
        """Return the role that the end of one of its names has; empty if it has none."""
        fixed = {*re.findall(r"[\w-]+", self.name), *sum(CHOICES.values(), ())}
        steps = ending.split(".") if "<role>" in self.name else []
        return next((step for step in steps if step.lower() not in fixed), "")

    def label_of(self, name: str) -> str:
        """Return what sentences call the quantity with this full name; empty: by that name."""
        match = _match(self.names[0], name)
        if not match:
            return ""
        return _fill(self.label, match)

    def name_of(self, label: str) -> str:
        """Return the full name of the quantity that has this label; empty if it is another's."""
        match = _match(self.label, label, re.IGNORECASE) if self.label else None
        if not match:
            return ""
        return _fill(self.names[0], match)


@dataclass(frozen=True)
class Family:
    """Quantities that one subject computes from the same rows."""

    title: str
    table: str  # of that subject
    context: str  # what they cover
    definitions: Sequence[Definition]
    sections: Sequence[str] = ()  # a scenario needs one of these to have them; empty: none
    # Whether only some runs have them, such as those in which a fault affected a client.
    is_occasional: bool = False
    # The table with which a result can have its counts, if that is not `table`.
    counted_with: str = ""


def _match(template: str, text: str, flags: int = 0) -> re.Match[str] | None:
    """Return the match of a text with a template, whose groups are the placeholders."""
    # Most texts lack one of the fixed words, and compiling a pattern takes far longer.
    lower_case = text.lower()
    if not all(word in lower_case for word in _fixed_words(template)):
        return None
    return re.fullmatch(_pattern(template), text, flags)


@cache
def _fixed_words(template: str) -> list[str]:
    """Return the words of a template apart from its placeholders, in lower case."""
    return PLACEHOLDER.sub(" ", template).lower().split()


@cache
def _pattern(template: str) -> str:
    """Return a regular expression with a named group for each placeholder."""

    def group(placeholder: re.Match[str]) -> str:
        # Stored results may have causes that are no longer declared.
        words = CHOICES.get(placeholder[1]) if placeholder[1] != "cause" else None
        return f"(?P<{placeholder[1]}>{'|'.join(words) if words else '.+'})"

    return PLACEHOLDER.sub(group, re.escape(template))


def _fill(template: str, match: re.Match[str]) -> str:
    """Return a template with each placeholder replaced by the group of that name."""
    return PLACEHOLDER.sub(lambda placeholder: match[placeholder[1]], template)


def _may_end(template: str, ending: str) -> bool:
    """Return whether the steps fit the end of a name, and at least one of them is a fixed word."""
    steps, written = template.split("."), ending.split(".")
    has_fixed_word = False
    for step, word in zip(reversed(steps), reversed(written)):
        placeholder = PLACEHOLDER.fullmatch(step)
        words = CHOICES.get(placeholder[1]) if placeholder else (step,)
        if words is not None and word not in (known.lower() for known in words):
            return False
        has_fixed_word = has_fixed_word or words is not None
    return has_fixed_word and len(written) <= len(steps)
