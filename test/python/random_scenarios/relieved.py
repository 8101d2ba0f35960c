# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Relieves some keys of a scenario, and checks that the scenario then has the new values."""

import random

from iotledger import _core
from iotledger._base.key_traits import find_traits

KEYS = 8  # of each scenario
TIMER_FACTORS = (0.1, 0.5, 2, 10)


def find_fault(scenario):
    """Return what is wrong with the relief of a few keys; empty: nothing."""
    keys = [row["key"] for row in _core.schema() if row["relief"]]
    draw = random.Random(scenario.to_yaml())
    for key in draw.sample(keys, KEYS):
        factor = draw.choice(TIMER_FACTORS) if find_traits(key).is_tried_both_ways else 2
        relief = _core.relieve(scenario.core, key, "", factor)
        if not relief:
            continue
        relieved = scenario.copy()
        relieved.core.set_all([_core.Override(item.key, item.after) for item in relief.changes])
        if relieved.to_yaml() == scenario.to_yaml():
            return f"a relief changes nothing: {key}"
        first = relief.changes[0]
        again = _core.relieve(relieved.core, first.key)
        if again and again.changes[0].before != first.after:
            return f"a relieved value is lost: {first.key} is {again.changes[0].before}"
    return ""
