# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Endorsement policies that very many combinations of organisations can meet."""

import pytest

import iotledger as il


# A majority of 9 is 5, in 126 ways. Org1 has the client, and the last ones crash.
@pytest.mark.parametrize("sdk", ["fabric-gateway", "fabric-network"])
@pytest.mark.parametrize("crashed, is_valid", [("[6-9]", True), ("[5-9]", False)])
def test_endorsers_are_found_exactly_while_a_majority_lives(sdk, crashed, is_valid):
    result = il.run(
        {
            "network": {"fidelity": "message"},
            "fabric": {
                "policy": "MAJORITY",
                "organizations": [{"name": f"Org{n + 1}"} for n in range(9)],
            },
            "workload": {
                "sdk": sdk,
                "workers": 1,
                "clients": 1,
                "rounds": [
                    {
                        "label": "a",
                        "operation": "CreateAsset",
                        "txNumber": 20,
                        "rateControl": {"type": "fixed-rate", "opts": {"tps": 4}},
                    }
                ],
            },
            "faults": [{"type": "crash", "node": f"peer1.org{crashed}", "at": "2s"}],
        }
    )

    rows = result.transactions
    crash = result.events.loc[result.events["event"] == "crash", "time_s"].min()
    before, after = rows[rows["endorsed_s"] < crash], rows[rows["submit_s"] > crash]
    assert len(before) >= 5 and before["code"].eq("VALID").all()
    assert len(after) >= 10 and after["code"].eq("VALID").eq(is_valid).all()
    sizes = rows["envelope_bytes"][rows["code"] == "VALID"]
    # No transaction has a sixth endorsement, with its certificate of 800 B.
    assert sizes.max() - sizes.min() < 100
