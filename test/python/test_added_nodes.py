# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Nodes that a scenario has without asking for them, and the sites that they need."""

import pytest

import iotledger as il


def with_sites(*sites, **sections):
    delays = [["0ms" if site is other else "50ms" for other in sites] for site in sites]
    return {
        "network": {
            "fidelity": "message",
            "topology": {
                "type": "sites",
                "delays": delays,
                "sites": [
                    {"name": f"site{number}", "nodes": nodes} for number, nodes in enumerate(sites)
                ],
            },
        },
        **sections,
    }


def test_the_client_that_administers_a_ledger_is_at_the_site_of_its_peer():
    async def meter(node):
        await node.sleep(1)

    sections = {
        "fabric": {"orderers": 1},
        "devices": {"duration": "1s", "meter": {"program": meter}},
    }
    first = ["orderer*", "broker", "meter*"]
    hidden, beside, apart = (
        il.run(with_sites(*sites, **sections)).blocks["cut_s"].tolist()
        for sites in (
            (first, ["peer*"]),
            (first, ["peer*", "client1"]),
            ([*first, "client1"], ["peer*"]),
        )
    )

    assert hidden == beside != apart


@pytest.mark.parametrize(
    "nodes, sections, purpose",
    [
        (
            ["publisher*", "broker"],
            {"traffic": {"publishers": {"count": 1}}},
            "subscriber1 is a subscriber of traffic",
        ),
        (
            ["publisher*", "subscriber*"],
            {"traffic": {"publishers": {"count": 1}}},
            "broker is an MQTT broker",
        ),
        (
            ["device*", "broker"],
            {"keyVerification": {}, "faults": [{"type": "sybil", "devices": 1}]},
            "attacker1 is the node from which",
        ),
        (
            ["peer*", "orderer*", "provider*", "application*"],
            {"platform": {"providers": {"services": "a"}, "applications": {"service": "a"}}},
            "ca1 is an organization",
        ),
    ],
)
def test_another_node_without_a_site_is_explained(nodes, sections, purpose):
    with pytest.raises(
        ValueError, match=f"a site for every node.*{purpose}.*add it to the nodes of a site"
    ):
        il.run(with_sites(nodes, **sections))
