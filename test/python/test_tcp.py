# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The simulated TCP beside what was recorded of a real one."""

import pytest
from iotledger.reproduce import tcp

RECORDED = tcp.read_recorded()
LOSSES = sorted(RECORDED.loc[RECORDED["pattern"] == "sparse", "loss_percent"].unique())


# doc/tcp.rst lists them.
MISSED = {("busy", 1.0): ["acknowledgement p50"], ("large", 0.1): ["delivery p95", "acknowledgement p95"]}


@pytest.mark.long
@pytest.mark.parametrize("loss", LOSSES)
@pytest.mark.parametrize("pattern", ["sparse", "busy", "large"])
def test_messages_take_as_long_as_over_a_real_machines_tcp(pattern, loss):
    """Median and 95th percentile, within 20 %."""
    missed = [row.item for row in tcp.compare(RECORDED, pattern, loss) if not row.holds]

    assert missed == MISSED.get((pattern, loss), [])


def test_what_is_recorded_has_every_share_of_lost_packets():
    """0, 0.1, 1, 5 and 10 %, and the two connections that are given up."""
    assert LOSSES == [0, 0.1, 1, 5, 10]
    assert set(RECORDED["pattern"]) == {"sparse", "busy", "large", "dead", "silent"}
