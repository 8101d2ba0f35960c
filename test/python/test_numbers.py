# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The simulator reads a decimal number as Python does."""

import random

import pytest

from iotledger import _core


def test_a_number_is_the_nearest_double_and_leaves_its_unit():
    draw = random.Random(1)
    texts = [f"{draw.uniform(-9, 9):.20f}e{draw.randint(-300, 300):+}" for _ in range(200)]
    for text in [*texts, ".5", "5.", "+1E3", "007", "0e-999", "5e-324"]:
        for symbol in ("", "ms", "e", "B"):
            quantity = _core.quantity(text + symbol)

            assert (quantity.number, quantity.symbol) == (float(text), symbol)


@pytest.mark.parametrize("text", ["", ".", "inf", "nan", "0x10", "1e999", "1e-999", "1,5", "--1"])
def test_other_spellings_are_no_numbers(text):
    assert _core.quantity(text) is None
