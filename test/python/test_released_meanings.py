# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""No new key or quantity changes what users' words meant in a release: see test/released."""

import json
import re
import sys
from pathlib import Path

import pytest

import iotledger as il
from iotledger._base.definition import CHOICES

RELEASED = Path(__file__).resolve().parents[1] / "released"
sys.path.insert(0, str(RELEASED))

import meanings  # noqa: E402

pytestmark = pytest.mark.parametrize(
    "release",
    sorted(path.parent for path in RELEASED.glob(f"*/{meanings.FILE}")),
    ids=lambda path: path.name,
)
RENAME_KEY = "end the new key with another word, or give it no default and put it into a section"
RENAME_QUANTITY = "give the new quantity another name, or let a recorded value take precedence"


def last_word(key):
    return re.findall(r"\w+", key.lower())[-1]


def find_changed_abbreviations(release, is_chosen):
    """Return the abbreviations that no longer set their key, with what they do today."""
    scenarios = meanings.read_scenarios(release)
    outcomes = {
        (name, key, full): meanings.resolve(scenarios[name], key, text)
        for name, abbreviations in meanings.read(release)["abbreviations"].items()
        for key, (text, full) in abbreviations.items()
        if is_chosen(key)
    }
    assert outcomes
    return {place: today for place, today in outcomes.items() if today != place[2]}


@pytest.mark.long
def test_every_abbreviation_sets_the_same_key(release):
    assert find_changed_abbreviations(release, lambda key: True) == {}, RENAME_KEY


def test_no_new_key_takes_an_abbreviation(release):
    """Only a key with the same last word can, so this is the quick part of the test above."""
    released = set(json.loads((release / "names.json").read_text(encoding="utf-8"))["scenario"])
    new_keys = {row["key"] for row in il.schema()} - released
    words = {"capacity", *(word for key in new_keys for word in re.findall(r"\w+", key.lower()))}

    changed = find_changed_abbreviations(release, lambda key: last_word(key) in words)

    assert changed == {}, RENAME_KEY


@pytest.mark.long
def test_every_name_selects_the_same_values_of_a_stored_result(release, tmp_path):
    meanings.unpack(release, tmp_path)
    result = il.Result(tmp_path / "result")
    then = meanings.read(release)["stored"]

    today = {name: meanings.select(result, name) for name in then}

    assert then["capacity"] == {"mean meter.capacity [1] recorded": 42}
    changed = [name for name in then if today[name] != pytest.approx(then[name], rel=1e-6)]
    assert {name: today[name] for name in changed} == {name: then[name] for name in changed}


@pytest.mark.long
def test_a_word_of_the_release_selects_the_same_quantities_if_a_device_records_it(
    release, tmp_path
):
    """The values of a new run may differ."""
    meanings.unpack(release, tmp_path)
    then = meanings.read(release)["recorded"]

    today = meanings.select_recorded(tmp_path, then)

    assert {word: set(today[word]) for word in then} == {word: set(then[word]) for word in then}


@pytest.mark.long
def test_any_other_word_still_selects_only_what_a_device_records(release, tmp_path):
    meanings.unpack(release, tmp_path)
    words = {"capacity", *meanings.list_words()}.difference(meanings.read(release)["recorded"])
    # No program can record a name with a hyphen. The parts of an energy, such as idle, are no new
    # words, although the release had them in no label; the test of stored results covers them.
    words = {word for word in words if "-" not in word}.difference(CHOICES["part"])

    today = meanings.select_recorded(tmp_path, words)

    recorded = {word: {f"mean meter.{word} [1] recorded": meanings.RECORDED} for word in words}
    assert today == recorded, RENAME_QUANTITY
