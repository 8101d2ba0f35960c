# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Finds the simulated round that belongs to each round of a real Caliper report."""

from __future__ import annotations

from collections import Counter
from typing import Sequence

from .._base.text import clipped, listed, noun
from .caliper_report import CaliperReport, Round

MOST_NAMES = 8  # in a note


def pair_rounds(report: CaliperReport, labels: Sequence[str]) -> tuple[dict[str, Round], list[str]]:
    """The measured rounds by the labels of the simulated ones, and sentences on those that do not
    match.
    """
    measured = _by_label(report.rounds)
    pairs = {label: label for label in measured if label in labels}
    notes = []
    if not pairs:
        pairs = dict(zip(measured, labels))
        notes.append(
            "No round has the same label on both sides, so rounds are matched by position: "
            f"{list_some([f'{label} (measured) with {own}' for label, own in pairs.items()])}."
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


def list_some(names: Sequence[str]) -> str:
    """The first few of some names from a user's file, without control characters."""
    shown = [clipped("".join(filter(str.isprintable, name))) for name in names[:MOST_NAMES]]
    return listed([*shown, *[f"{len(names) - MOST_NAMES} more"] * (len(names) > MOST_NAMES)])


def _by_label(rounds: Sequence[Round]) -> dict[str, Round]:
    """Later rounds with the same label are numbered as the simulator numbers them: get, get-2."""
    found: dict[str, Round] = {}
    written, numbers = {own.name for own in rounds}, Counter[str]()
    for own in rounds:
        label = own.name
        while label in found or label != own.name and label in written:
            numbers[own.name] += 1
            label = f"{own.name}-{numbers[own.name] + 1}"
        found[label] = own
    return found
