# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""No key of the schema is ignored in silence, and no value that matters is called unused."""

import pytest

import iotledger as il
from key_effects import scenarios
from key_effects.trials import Bench, Effect, list_changes, resolve


def test_every_key_has_a_place_and_a_value_in_some_scenario():
    resolved = [resolve(scenarios.make(name)) for name in scenarios.SCENARIOS]

    untried = [
        row["key"]
        for row in il.schema()
        if not any(list_changes(row, scenario) for scenario in resolved)
    ]

    assert not untried, "add an entry to key_effects/scenarios.py, or a value to its trials.py"


@pytest.mark.long
@pytest.mark.parametrize("name", scenarios.SCENARIOS)
def test_a_changed_value_changes_a_result_or_is_refused_warned_of_or_declared(name):
    bench = Bench(scenarios.make(name), scenarios.IDLE.get(name, ()))

    trials = [trial for row in il.schema() for trial in bench.try_key(row)]

    wrong = [trial for trial in trials if trial.effect in (Effect.SILENT, Effect.FALSE_WARNING)]
    assert not wrong, "see 'key without a taker' in doc/architecture.rst"
    assert sum(trial.effect is Effect.CHANGED for trial in trials) > 20
