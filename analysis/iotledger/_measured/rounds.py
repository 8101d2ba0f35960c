# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the simulated round that belongs to each round of a real Caliper report."""

from __future__ import annotations

import unicodedata
from collections import Counter
from typing import Sequence

from .._base.text import noun
from .caliper_report import CaliperReport, Round
from .text_file import list_some


def pair_rounds(report: CaliperReport, labels: Sequence[str]) -> tuple[dict[str, Round], list[str]]:
    """Return the measured rounds by their simulated labels, and notes on rounds that differ."""
    measured = _by_label(report.rounds)
    unmatched = {_normalize(label): label for label in labels if label not in measured}
    pairs = {}
    for label in measured:
        if label in labels:
            pairs[label] = label
        elif _normalize(label) in unmatched:
            pairs[label] = unmatched.pop(_normalize(label))
    notes = []
    if not pairs:
        pairs = dict(zip(measured, labels))
        matched = [f"{label} (measured) with {simulated}" for label, simulated in pairs.items()]
        notes.append(
            "No round has the same label on both sides, so rounds are matched by position: "
            f"{list_some(matched)}."
        )
    for side, others in (
        ("report", [label for label in measured if label not in pairs]),
        ("simulation", [label for label in labels if label not in pairs.values()]),
    ):
        if others:
            notes.append(
                f"Only the {side} has the {noun(len(others), 'rounds')} {list_some(others)}."
            )
    return {simulated: measured[label] for label, simulated in pairs.items()}, notes


def _normalize(label: str) -> str:
    """A label without what typing and saving may change: case, spaces and the form of accents."""
    return " ".join(unicodedata.normalize("NFKC", label).casefold().split())


def _by_label(rounds: Sequence[Round]) -> dict[str, Round]:
    """Later rounds with the same label are numbered as the simulator numbers them: get, get-2."""
    found: dict[str, Round] = {}
    written = {round_.name for round_ in rounds}
    numbers: Counter[str] = Counter()
    for round_ in rounds:
        label = round_.name
        while label in found or (label != round_.name and label in written):
            numbers[round_.name] += 1
            label = f"{round_.name}-{numbers[round_.name] + 1}"
        found[label] = round_
    return found
