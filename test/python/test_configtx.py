# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Errors for a configtx.yaml that has nothing to choose from."""

import pytest

import iotledger as il

NO_CHANNEL = "no profile of this file has an Application, so it describes no channel"


@pytest.mark.parametrize(
    "profiles, words",
    [
        ("{ Plant: { Orderer: { OrdererType: etcdraft } } }", NO_CHANNEL),
        ("{ Plant: { Application: }, Other: { Application: } }", NO_CHANNEL),
        (
            "{ Plant: { Application: }, Other: { Application: {} } }",
            "expected a profile with this section: Other, got",
        ),
        ("{}", "expected a profile, but this section has none"),
    ],
)
def test_an_error_lists_only_profiles_that_can_be_chosen(tmp_path, profiles, words):
    (tmp_path / "configtx.yaml").write_text(f"Profiles: {profiles}\n", encoding="utf-8")
    (tmp_path / "s.yaml").write_text(
        "fabric: { configtx: configtx.yaml, profile: Plant }\n"
        "workload: { rounds: [{ label: w, operation: CreateAsset, txNumber: 2 }] }\n",
        encoding="utf-8",
    )

    with pytest.raises(il.ScenarioError, match=f"configtx.yaml:1: Profiles.*{words}"):
        il.run(tmp_path / "s.yaml")
