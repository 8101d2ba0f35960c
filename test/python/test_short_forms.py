# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The short forms that people write first give the results of the long ones, and `find` searches
over them.
"""

import re

import pytest
import yaml

import iotledger as il
from in_process import call
from iotledger._find.limit_key import Key, apportion
from test_doc import ROOT

ROUND = {
    "label": "create",
    "operation": "CreateAsset",
    "txNumber": 6,
    "rateControl": {"type": "fixed-rate", "opts": {"tps": 2}},
}
LEDGER = {
    "network.fidelity": "message",
    "crypto.execution": "modelled",
    "fabric.BatchTimeout": "200ms",
    "workload": {"clients": 3, "rounds": [ROUND]},
}
TRAFFIC = {
    "network.fidelity": "message",
    "traffic": {"duration": "5s", "publishers": {"count": 3, "interval": "1s"}},
}
COLD_CHAIN = ROOT / "scenarios" / "cold-chain.yaml"


def resolved(scenario):
    return yaml.safe_load(il.Scenario.of(scenario).to_yaml())


def tables(scenario):
    result = il.run(scenario)
    return {path.name: path.read_bytes() for path in result.folder.glob("*.csv")}


def test_a_number_of_organizations_gives_the_results_of_their_list():
    written = [{"name": f"Org{number}"} for number in (1, 2, 3)]

    assert tables({**LEDGER, "fabric.organizations": 3}) == tables(
        {**LEDGER, "fabric.organizations": written}
    )


@pytest.mark.parametrize(
    "short, long",
    [
        (
            {"fabric.organizations": ["Farm", {"name": "Mill", "peers": 2}]},
            {"fabric.organizations": [{"name": "Farm", "peers": 1}, {"name": "Mill", "peers": 2}]},
        ),
        ({"network.link": "wifi"}, {"network.link": {"profile": "wifi"}}),
        (
            {"network.links": [{"nodes": ["peer", "client1"], "delay": "9ms"}]},
            {"network.links": [{"nodes": ["peer*", "client1"], "delay": "9ms"}]},
        ),
        (
            {"faults": [{"type": "crash", "node": ["orderer1"]}]},
            {"faults": [{"type": "crash", "node": "orderer1"}]},
        ),
        (
            {"faults": [{"type": "crash", "node": "peer"}]},
            {"faults": [{"type": "crash", "node": "peer*"}]},
        ),
        tuple(
            {
                "network.topology": {
                    "type": "sites",
                    "delays": delays,
                    "sites": [{"name": "A", "nodes": "peer*"}, {"name": "B", "nodes": "*"}],
                }
            }
            for delays in ("7ms", [["0s", "7ms"], ["7ms", "0s"]])
        ),
    ],
)
def test_a_short_form_is_resolved_to_the_long_one(short, long):
    assert resolved({**LEDGER, **short}) == resolved({**LEDGER, **long})


@pytest.mark.parametrize(
    "line, error",
    [
        (
            "fabric: { organizations: 0 }",
            "fabric.organizations: expected a list of .* from 1 to 1000, got '0'",
        ),
        (
            "fabric: { organizations: 1001 }",
            "fabric.organizations: expected a list of .*, got '1001'",
        ),
        (
            "fabric: { organizations: Farm }",
            "fabric.organizations: expected a list of .*, got 'Farm'",
        ),
        (
            "fabric: { organizations: [Farm, farm] }",
            r"fabric.organizations\[\].name: expected a name that no other",
        ),
        (
            "fabric: { organizations: 1, configtx: a.yaml }",
            "fabric.organizations: expected a list, because the profile",
        ),
        (
            "faults: [{ type: crash, node: [] }]",
            r"faults\[\].node: expected a name or a list of names",
        ),
        (
            "faults: [{ type: crash, node: [[broker]] }]",
            r"faults\[\].node: expected a name or a list of names",
        ),
        (
            "network: { topology: { delays: far } }",
            "network.topology.delays: expected a time .* or a symmetric matrix",
        ),
    ],
)
def test_a_wrong_short_form_is_refused_with_its_line(line, error):
    with pytest.raises(il.ScenarioError, match=f":2: {error}"):
        il.Scenario.parse(f"devices: {{ meter: {{ count: 2 }} }}\n{line}\n")


@pytest.mark.long
def test_a_sweep_over_the_number_of_organizations_has_a_numeric_axis():
    result = il.sweep(
        {**LEDGER, "fabric.policy": "ALL", "sweep": {"fabric.organizations": [1, 2, 10]}}, jobs=1
    )

    sizes = result.transactions.groupby("fabric.organizations")["envelope_bytes"].mean()
    assert list(sizes.index) == [1, 2, 10]
    # Each organization adds an endorsement.
    assert sizes[10] - sizes[2] == pytest.approx(8 * (sizes[2] - sizes[1]), rel=0.02)
    assert list(result.plot("create.latency").axes[0].lines[0].get_xdata()) == [1, 2, 10]


def test_short_forms_can_be_set_and_then_changed_in_part():
    scenario = (
        il.Scenario.of(LEDGER).set("organizations", 3).set("fabric.organizations[Org3].peers", 2)
    )
    organizations = resolved(scenario)["fabric"]["organizations"]
    assert [organization["peers"] for organization in organizations] == [1, 1, 2]

    scenario = il.Scenario.of({**TRAFFIC, "network.link": "wifi"}).set("network.link.loss", 0.5)
    link = resolved(scenario)["network"]["link"]
    assert (link["profile"], link["loss"]) == ("wifi", 0.5)

    devices = resolved(il.Scenario.load(COLD_CHAIN).set("devices.*.count", 4))["devices"]
    assert [devices[name]["count"] for name in ("de", "fr", "pl", "monitor")] == [4] * 4


@pytest.mark.long
def test_find_searches_the_number_of_organizations(quick):
    scenario = {**LEDGER, "fabric.organizations": 2, "fabric.policy": "ALL", "fabric.costs": "none"}
    bound = il.run({**scenario, "fabric.organizations": 3}).transactions["latency_s"].max() + 1e-6

    limit = il.find(scenario, "organizations", f"max latency < {bound}s", jobs=1)

    assert (limit.key, limit.value, limit.beyond) == ("fabric.organizations", 3, 4)
    assert limit.tries["fabric.organizations"].max() == 4  # no costly leap
    # It would drop each organization's second peer.
    with pytest.raises(ValueError, match="--set fabric.organizations=2"):
        il.find(LEDGER, "organizations", "max latency < 1s")


@pytest.mark.parametrize(
    "base, faults",
    [
        (
            TRAFFIC,
            [
                {
                    "type": "link-down",
                    "node": ["publisher3", "publisher1"],
                    "at": "1s",
                    "until": "2s",
                },
                {"type": "restart", "node": ["broker", "sub*"], "at": "3s"},
            ],
        ),
        (
            LEDGER,
            [
                {"type": "crash", "node": ["leader", "peer2.*"], "at": "1s", "until": "2s"},
                {
                    "type": "forge-endorsement",
                    "node": ["client1", "client3"],
                    "forgery": "signature",
                },
            ],
        ),
    ],
)
def test_a_list_of_nodes_gives_the_results_of_a_fault_for_each(base, faults):
    single_faults = [{**fault, "node": node} for fault in faults for node in fault["node"]]
    listed = tables({**base, "faults": faults})

    assert listed == tables({**base, "faults": single_faults})
    assert all(f",{fault['type']},".encode() in listed["events.csv"] for fault in faults)
    scenario = il.Scenario.of({**base, "faults": faults}).set("faults[1].at", "4s")
    changed = resolved(scenario)["faults"]
    assert changed[1]["node"] == faults[1]["node"] and changed[1]["at"] == "4s" != changed[0]["at"]


@pytest.mark.parametrize(
    "kind, nodes",
    [
        *(
            (kind, ("orderer1", "orderer2"))
            for kind in ("add-consenter", "remove-consenter", "compromise", "restart")
        ),
        *((kind, ("client1", "client2")) for kind in ("expire", "revoke", "replay", "link-down")),
    ],
)
def test_an_error_names_the_entry_of_a_list_of_nodes(kind, nodes):
    text = yaml.safe_dump(LEDGER, default_flow_style=None, width=999)
    text += f"faults:\n- type: {kind}\n  node:\n  - {nodes[0]}\n  - {nodes[1]}\n"
    il.Scenario.parse(text)

    with pytest.raises(
        il.ScenarioError,
        match=rf":{text.count(chr(10)) + 1}: faults\[\].node: expected .*'orderer9'",
    ):
        il.Scenario.parse(text + "  - orderer9\n")


async def caller(node):
    await node.sleep(1)
    done = await node.submit("who")
    node.record(msp=done.value if done.ok else "none")


def who(state, function):
    return re.search(rb"Org\dMSP", state.creator)[0]


def callers(**more):
    return {
        "network.fidelity": "message",
        "crypto.execution": "modelled",
        **more,
        "fabric": {"organizations": 3, "policy": "ANY", "chaincode": who},
        "devices": {
            "duration": "60s",
            "any": {"program": caller, "count": 3},
            "own": {"program": caller, "count": 3, "organization": "Org2"},
        },
    }


def test_the_devices_of_a_group_have_the_identities_of_its_organization():
    rows = il.run(callers()).devices.set_index("node")["msp"].sort_index()

    assert list(rows) == ["Org1MSP", "Org2MSP", "Org3MSP", *["Org2MSP"] * 3]


def test_the_devices_of_a_group_use_the_peer_of_its_organization():
    rows = il.run(callers(faults=[{"type": "crash", "node": "peer1.org2"}])).transactions

    assert sorted(rows.loc[rows["code"] == "VALID", "client"]) == ["any1", "any3"]


def test_the_organization_of_a_group_is_checked_at_each_point():
    scenario = {**LEDGER, "devices.meter": {"organization": "Org3"}}
    il.Scenario.of({**scenario, "sweep": {"fabric.organizations": [3, 4]}})

    with pytest.raises(
        il.ScenarioError, match="devices.meter.organization: expected .*: Org1, Org2, got 'Org3'"
    ):
        il.Scenario.of({**scenario, "sweep": {"fabric.organizations": [3, 2, 4]}})
    assert (
        "organization: no effect without fabric"
        in il.Scenario.of({"devices.meter": {"organization": "Org3"}}).core.warnings[0]
    )


@pytest.mark.long
def test_the_cold_chain_anchors_every_tenth_reading_and_failures_name_the_organization(tmp_path):
    small = [
        word for group in ("de", "fr", "pl") for word in ("--set", f"devices.{group}.count=10")
    ]

    printed, said, code = call(
        "run",
        "cold-chain",
        *small,
        "--set",
        "devices.duration=3min",
        "--set",
        "faults=[{ type: crash, node: [peer1.retailer] }]",
        cwd=tmp_path,
    )

    result = il.Result(tmp_path / "results" / "cold-chain")
    assert code == 0, said
    assert (len(result.publishes), len(result.transactions)) == (90, 9)
    assert all(
        (row.code == "VALID") != row.client.startswith("pl")
        for row in result.transactions.itertuples()
    )
    assert "pl8, 9, 10 of Retailer" in (result.folder / "report.html").read_text(encoding="utf-8")


@pytest.mark.parametrize("weights", [(800, 700, 500), (1, 1000), (5, 0, 5, 1), (1,) * 7])
def test_a_total_is_divided_in_proportion_and_no_group_shrinks_as_it_grows(weights):
    before = [0] * len(weights)
    for total in range(sum(map(bool, weights)), 2100):
        parts = apportion(total, weights)

        assert sum(parts) == total and all(part >= earlier for part, earlier in zip(parts, before))
        assert all(
            abs(part - total * weight / sum(weights)) <= 1.5 and bool(part) == bool(weight)
            for part, weight in zip(parts, weights)
        )
        before = parts
    assert apportion(sum(weights), weights) == list(weights)


@pytest.mark.parametrize("written", ["devices.*.count", "count", "devices.count"])
def test_the_counts_of_groups_of_devices_are_one_key(written):
    key = Key.of(il.Scenario.load(COLD_CHAIN), written)

    assert (key.name, key.value) == ("devices.*.count", 2000)
    assert key.tell(4000) == "4000 in total (de 1600, fr 1400, pl 1000)"


def plant(*groups):
    """The broker takes 5 ms for a message, so it is saturated at 200 messages per second."""
    return {
        "mqtt.packetCost": "3ms",
        "mqtt.deliveryCost": "2ms",
        "traffic": {
            "duration": "12s",
            "publishers": [{"count": count, "interval": interval} for count, interval in groups],
        },
        "network.fidelity": "message",
    }


def test_other_keys_of_several_groups_keep_their_proportions_or_their_common_value():
    scenario = il.Scenario.of(plant((5, "1s"), (5, "4s")))

    assert (
        Key.of(scenario, "publishers[*].interval").tell(2)
        == "2s (publishers[0] 500ms, publishers[1] 2s)"
    )
    assert (
        Key.of(scenario, "publishers.count").tell(7)
        == "7 (publishers[0] 7, publishers[1] 7; 14 in total)"
    )
    with pytest.raises(ValueError, match="expected one key"):
        Key.of(scenario, "publishers.interval")


@pytest.mark.long
def test_find_scales_several_groups_in_proportion(quick):
    limit = il.find(
        plant((30, "1s"), (10, "500ms")), "traffic.publishers[*].count", "p95 latency < 1s", jobs=1
    )

    first, second = (limit.groups[f"traffic.publishers[{number}].count"] for number in (0, 1))
    assert limit.value == first + second == pytest.approx(200 / (0.75 * 1 + 0.25 * 2), rel=0.06)
    assert first == pytest.approx(3 * second, abs=2)
    assert (
        f"{first + second} in total (publishers[0] {first}, publishers[1] {second})" in limit.text
    )
    assert limit.result.telemetry["publisher"].nunique() == limit.value
    assert first in list(limit.tries["traffic.publishers[0].count"])
