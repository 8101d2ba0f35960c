# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A note names all the points for which it holds, and nothing that the user has set is assumed."""

import pytest

import iotledger as il
from fake_results import published, write_sweep

pytestmark = pytest.mark.usefixtures("quick")
DELAY = "network.link.delay"
VERIFYING = {
    "crypto.profile": "x86-server",  # or the board is assumed too
    "network.fidelity": "message",
    "keyVerification": {"devices": 3, "registration": "provisioned", "rate": 5, "duration": "2s"},
}


@pytest.mark.parametrize(
    "wide, where",
    [
        ("1a", "With n 1 and design a"),
        ("1a 1b 3a 3b", "With n 1 or 3"),
        ("1a 3a", "With n 1 or 3 and design a"),
        ("1a 2b 3a", "With n/design 1/a, 2/b or 3/a"),
        ("1a 1b 2a 2b 3a 3b", "At every point"),
    ],
)
def test_a_note_names_every_point_with_a_wide_interval(tmp_path, wide, where):
    def of_run(n, design, run):
        return {"publishes": published([0.1 * run if n + design in wide else 0.1] * 20)}

    result, _ = write_sweep(tmp_path, {"n": ["1", "2", "3"], "design": ["a", "b"]}, 2, of_run)

    assert result.answer.warnings == [f"{where}: 2 runs give a wide interval; try --precision 5%."]


@pytest.mark.long
def test_the_note_on_a_slow_start_covers_both_sizes():
    """The first verifications of all devices coincide, so that later ones are faster."""
    scenario = {
        "answer": ["mean pubcheck latency"],
        "network": {"fidelity": "message", "link": {"delay": "10ms"}},
        "mqtt": {"noDelay": True},
        "hosts": {"device": {"profile": "raspberry-pi-4", "cores": 4}, "broker": {"cores": 4}},
        "keyVerification": {
            "registration": "provisioned",
            "payload": "1KB",
            "pairs": [[1, 2]],
            "rate": 10,
            "duration": "2.5s",
        },
    }

    result = il.sweep(scenario, {"keyVerification.devices": [300, 1000]}, repetitions=3)

    rows = result.operations.query("operation == 'pubcheck'").sort_values("start_s")
    place = rows.groupby(["point", "run"]).cumcount()
    middles = 1000 * rows[place.between(5, 19)].groupby("point")["latency_s"].mean()
    (note,) = result.answer.warnings
    assert note.startswith("At every point: The runs are too short")
    assert f"{middles[1]:.1f} ms and {middles[2]:.1f} ms, respectively" in note


def test_only_a_delay_that_nobody_wrote_is_assumed():
    assumed, written = (il.run({**VERIFYING, **keys}).answer for keys in ({}, {DELAY: "5ms"}))

    assert "The link delay of 5 ms is assumed" in assumed.trust.text
    assert "assumed" not in written.trust.text


@pytest.mark.long
@pytest.mark.parametrize(
    "sweep, is_assumed",
    [
        ({DELAY: ["5ms", "10ms"]}, False),
        ({"network.link": [{"delay": "5ms"}, {"delay": "10ms"}]}, False),
        ({"network.link": [{"rate": "10Mbps"}, {"delay": "10ms"}]}, True),
    ],
)
def test_a_swept_delay_is_not_assumed(tmp_path, sweep, is_assumed):
    result = il.sweep(VERIFYING, sweep, out=tmp_path)

    assert ("assumed" in result.answer.trust.text) == is_assumed
