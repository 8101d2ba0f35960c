# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Every kind of node of the shipped scenarios can crash and restart, and the run still comes to its
end.
"""

import pytest
import yaml

import iotledger as il
from iotledger.reproduce.fidelity import make_small

SCENARIOS = (
    "sscp-topics",
    "attacks",
    "platform-secured",
    "one-network",
    "verification-strategies",
    "platform-data",
    "crystal-ball",
    "fabric-quickstart",
)


def crash_each_role(name, out):
    """Crash the last node of each role for a while, in turn; yield the node and the result."""
    scenario = make_small(name).set("network.fidelity", "message")
    if name == "sscp-topics":
        # Real keys take most of this scenario's time.
        scenario.set("crypto.topicRsaBits", 1024).set("crypto.rsaBits", 1024)
    if name == "platform-data":
        scenario.set("approximate", True)  # the outage of its queue broker is a short one
    plain = il.run(scenario, out=out / "plain")
    shipped_faults = yaml.safe_load(scenario.to_yaml())["faults"]
    start = plain.events.loc[plain.events["event"] == "load-began", "time_s"].sum()
    at = round((plain.resources["time_s"].max() - start) / 3, 3)
    nodes = (
        plain.resources[~plain.resources["role"].isin(("system", "chaincode"))]
        .groupby("role")["node"]
        .last()
    )
    for node in nodes.unique():
        crash = {"type": "crash", "node": node, "at": f"{at}s", "until": f"{at * 1.5:.4f}s"}
        yield node, il.run(scenario.copy().set("faults", [*shipped_faults, crash]), out=out / node)


@pytest.mark.long
@pytest.mark.filterwarnings("ignore")
@pytest.mark.parametrize("name", SCENARIOS)
def test_a_node_of_each_role_crashes_and_restarts(name, tmp_path):
    for node, result in crash_each_role(name, tmp_path):
        events = result.events

        assert {"crash", "restart"} <= set(events.loc[events["node"] == node, "event"]), node
        assert not events["detail"].astype(str).str.contains("timeLimit").any(), node
