# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Private data collections, held to a real Fabric 3.1.4 and to the rules of its source."""

import base64
import hashlib
import json
import shutil

import pytest

import iotledger as il
from iotledger.reproduce import private_data

BOTH = "OR('Org1MSP.member', 'Org2MSP.member')"
ORG1 = "OR('Org1MSP.member')"
BY_ORG1 = {"endorsementPolicy": {"signaturePolicy": "OR('Org1MSP.peer')"}}
UNPUSHED = {"name": "c", "policy": BOTH, "maxPeerCount": 0, **BY_ORG1}
UNAVAILABLE = "private data matching public hash version is not available"
ROUND = {
    "label": "r",
    "operation": "w",
    "txNumber": 2,
    "rateControl": {"type": "fixed-rate", "opts": {"tps": 5}},
}
WRITE = {"function": "PutPrivate", "arguments": ["c", "k${index}"], "transient": {"v": "x"}}


def scenario(collections, fabric=(), **sections):
    return {
        "network": private_data.NETWORK,
        **sections,
        "fabric": {
            "version": "3.1",
            "organizations": 2,
            "orderers": 1,
            "BatchTimeout": "200ms",
            "chaincode": "key-value",
            "collections": collections,
            **dict(fabric),
        },
    }


def run(program, collections, fabric=(), **sections):
    """Runs a device of Org1, and fails unless its program has come to its end."""
    ended = []

    async def whole(node):
        await program(node)
        ended.append(True)

    result = il.run(scenario(collections, fabric, devices={"d": {"program": whole}}, **sections))
    assert ended
    return result


def put(node, key, value="x", collection="c", **options):
    return node.submit("PutPrivate", collection, key, transient={"v": value}, **options)


async def read(node, key, organization=2, function="GetPrivate", collection="c"):
    """The value at one organization's peer, or UNAVAILABLE."""
    answer = await node.evaluate(function, collection, key, endorsers=[f"Org{organization}MSP"])
    assert answer or UNAVAILABLE in answer.error, answer.error
    return answer.value if answer else UNAVAILABLE


def events(result, kind):
    return result.events[result.events["event"] == f"private-data-{kind}"]


def test_measured_calls_have_the_measured_codes_texts_and_sizes():
    findings = private_data.compare_calls()

    assert [row for row in findings if not row.holds] == []
    assert {row.simulated.split()[0] for row in findings if row.condition == "outcome"} == {
        "VALID",
        "OK",
        "UNKNOWN",
        "ABORTED",
        "FAILED_PRECONDITION",
        "ENDORSEMENT_POLICY_FAILURE",
    }


def test_timers_are_as_measured():
    assert [row for row in private_data.compare_timers() if not row.holds] == []


@pytest.mark.long
def test_cpu_time_and_bytes_relative_to_public_writes_are_as_measured():
    throughput, cpu, sent = (
        row for row in private_data.compare_costs("alternating") if row.is_judged
    )

    assert throughput.holds and cpu.holds and sent.holds


def test_blocks_have_the_hashes_of_a_real_peer_and_no_private_value(tmp_path):
    """The bytes are the hashed_rwset and pvt_rwset_hash that Fabric made for the same calls."""

    async def program(node):
        await put(node, "p00100", "x" * 100, "both0")
        await node.submit("PurgePrivate", "both0", "p01000")

    il.run(
        scenario([{"name": "both0", "policy": BOTH}], devices={"d": {"program": program}}),
        out=tmp_path / "out",
        export_blocks=True,
    )
    blocks = b"".join(path.read_bytes() for path in tmp_path.rglob("blocks/**/*") if path.is_file())

    for real in (
        "EkQKIM/ZwPX3f85F9LEDS3YbWaCuIUwIghUHFlL1VlmpOmXk"
        "GiAJ7LbryLzvxzP28uxE95Gr7tapnt8MwxUZY3iYrr1S2A==",
        "50JW9NWEXJZeXhi/8d3fz33B40Bi//gfXbWwWdXH6jg=",
        "EiYKIKtem9KG0SUG2ZW+VbgnupaULGei8Gv4u6QmD7xKyMiAEAEgAQ==",
        "aZPCqZdA+lvSaLo3ZbG6rQ30q90/KAnhYiz9IItNg3s=",
    ):
        assert base64.b64decode(real) in blocks
    assert b"x" * 100 not in blocks


def test_a_conflict_names_collection_and_key():
    async def program(node):
        sent = [
            node.submit("GetPutPrivate", "c", "price", transient={"v": value}) for value in "ab"
        ]
        codes = [(await submission).code for submission in sent]
        assert sorted(codes) == ["MVCC_READ_CONFLICT", "VALID"]

    result = run(program, [{"name": "c", "policy": ORG1, **BY_ORG1}])

    assert result.conflicts[["collection", "key", "changed_in"]].values.tolist() == [
        ["c", "price", "same-block"]
    ]


def test_a_write_needs_the_policy_of_its_key_else_of_its_collection_else_of_the_chaincode():
    async def program(node):
        async def codes(collection):
            return [
                (await put(node, "k", "x", collection, endorsers=named)).code == "VALID"
                for named in (["Org1MSP"], ["Org2MSP"], ["Org1MSP", "Org2MSP"], [])
            ]

        assert await codes("plain") == [False, False, True, True]
        assert await codes("c") == [True, False, True, True]
        assert await codes("byPath") == [False, True, True, True]
        assert await node.submit("SetPrivateEP", "c", "k", "Org2MSP")
        # The value has a new version.
        assert [await read(node, "k", organization) for organization in (1, 2)] == ["x", "x"]
        assert "Org2MSP" in await read(node, "k", function="GetPrivateEP")
        assert await codes("c") == [False, True, True, True]

    by_path = {
        "endorsementPolicy": {"channelConfigPolicy": "/Channel/Application/Org2MSP/Endorsement"}
    }
    run(
        program,
        [
            {"name": "plain", "policy": BOTH},
            {"name": "c", "policy": BOTH, **BY_ORG1},
            {"name": "byPath", "policy": BOTH, **by_path},
        ],
    )


def test_a_rewritten_key_lives_on_and_what_expires_soon_is_not_pulled():
    async def program(node):
        await put(node, "k", "old", "pushed")
        await put(node, "k", "new", "pushed")
        seen = []
        for _ in range(3):
            await node.submit("Put", "filler", "f")
            seen.append(await read(node, "k", collection="pushed"))
        assert seen == ["new", "new", ""]
        await put(node, "k")
        await node.sleep(0.1)
        assert [await read(node, "k", organization) for organization in (1, 2)] == [
            "x",
            UNAVAILABLE,
        ]

    result = run(
        program,
        [{**UNPUSHED, "blockToLive": 5}, {"name": "pushed", "policy": BOTH, "blockToLive": 2}],
    )

    assert events(result, "missing")[["node", "count"]].values.tolist() == [["peer1.org2", 1]]
    assert events(result, "missing")["seconds"].max() < 0.1


def test_purging_needs_fabric_2_5():
    async def program(node):
        assert (
            "capability of V2_5 or later is required"
            in (await node.submit("PurgePrivate", "c", "k")).error
        )

    run(program, [UNPUSHED], {"version": "2.4"})


def test_required_peers_must_be_known_and_others_only_delay():
    async def program(node):
        await node.sleep(1)
        begin = node.now
        assert await put(node, "k", collection="optional")
        # The sum of pushAckTimeout and BatchTimeout.
        assert node.now - begin == pytest.approx(2 + 0.2, abs=0.1)
        assert (
            "Failed disseminating 1 out of 1 private dissemination plans"
            in (await put(node, "k")).error
        )
        await node.sleep(30)  # aliveExpirationTimeout
        assert (
            "to at least 1 peers, but know of only 0 eligible peers" in (await put(node, "k")).error
        )

    run(
        program,
        [
            {"name": "c", "policy": BOTH, "requiredPeerCount": 1, **BY_ORG1},
            {"name": "optional", "policy": BOTH, **BY_ORG1},
        ],
        {"gossip": {"pvtData": {"pushAckTimeout": "2s"}}},
        faults=[{"type": "link-down", "node": "peer1.org2", "at": "0.5s", "until": "37s"}],
        workload={"patience": "90s"},
    )


def test_without_gossip_an_implicit_collection_is_refused_if_another_peer_would_wait_for_it():
    async def program(node):
        assert await put(node, "k", collection="_implicit_org_Org1MSP")
        refused = await put(
            node, "k", collection="_implicit_org_Org2MSP", endorsers=["Org1MSP", "Org2MSP"]
        )
        assert "private data needs fabric.gossip.enabled" in refused.error

    run(program, "none", {"gossip": {"enabled": False}})


def test_writes_to_the_transient_store_share_a_sync(tmp_path):
    profile = tmp_path / "slow.yaml"
    profile.write_text(
        "{name: slow, description: a test, library: none, disk: {SyncLatency: 100ms}}"
    )

    async def program(node):
        assert all([await sent for sent in [put(node, key) for key in range(20)]])

    rows = run(
        program,
        [UNPUSHED],
        {"costs": str(profile), "BatchTimeout": "3s", "BatchSize": {"MaxMessageCount": 20}},
    ).transactions

    # One after the other, they would take 2 s.
    assert 0.2 < (rows["endorsed_s"] - rows["submit_s"]).max() < 0.5


def test_a_peer_that_was_down_pulls_what_it_missed_except_what_was_purged():
    async def program(node):
        await node.sleep(1)
        for key, value in (("kept", "1"), ("kept", "2"), ("gone", "3")):
            await put(node, key, value)
        await node.submit("PurgePrivate", "c", "gone")
        await node.sleep(25)
        assert [await read(node, key) for key in ("kept", "gone")] == ["2", ""]
        assert (
            await read(node, "kept", function="GetPrivateHash") == hashlib.sha256(b"2").hexdigest()
        )

    run(
        program,
        [UNPUSHED],
        faults=[{"type": "crash", "node": "peer1.org2", "at": "0s", "until": "10s"}],
    )


@pytest.mark.parametrize("reconciles", [True, False])
def test_missing_data_outlasts_a_restart_and_is_reconciled(reconciles):
    """The client's gateway is the peer of Org1, which misses a write while it is down."""

    async def writer(node):
        await node.sleep(1)
        assert await put(node, "k")

    async def reader(node):
        await node.sleep(25)
        seen.append(await read(node, "k", 1))
        await node.sleep(35)
        seen.append(await read(node, "k", 1))

    seen = []
    settings = {
        "pullRetryThreshold": "5s",
        "reconcileSleepInterval": "10s",
        "reconciliationEnabled": reconciles,
    }
    result = il.run(
        scenario(
            [{**UNPUSHED, "endorsementPolicy": {"signaturePolicy": "OR('Org2MSP.peer')"}}],
            {"gossip": {"pvtData": settings}},
            devices={"w": {"program": writer, "organization": "Org2"}, "r": {"program": reader}},
            faults=[
                {"type": "crash", "node": node, "at": at, "until": until}
                for node, at, until in (
                    ("peer1.org1", "0s", "5s"),
                    ("peer1.org2", "3s", "35s"),
                    ("peer1.org1", "15s", "16s"),
                )
            ],
        )
    )

    assert seen == [UNAVAILABLE, "x" if reconciles else UNAVAILABLE]
    assert events(result, "missing")["seconds"].tolist() == [pytest.approx(5, abs=0.1)]
    assert events(result, "reconciled")["count"].tolist() == ([1] if reconciles else [])


@pytest.mark.long
def test_the_shipped_scenario_and_its_trace_name_the_wait(tmp_path):
    result = il.run("fabric-private-data", out=tmp_path / "out")
    rows = result.transactions[result.transactions["latency_s"] > 60]
    rows = rows[rows["block"] == rows["block"].min()]  # later blocks wait behind this one
    spans = il.trace(result, f"transactions:{rows['latency_s'].idxmax()}").spans
    longest = spans.loc[spans["duration_s"].idxmax()]

    assert 60 <= longest["duration_s"] < 72 and "pullRetryThreshold" in longest.to_string()
    assert (
        events(result, "missing")["count"].sum() == events(result, "reconciled")["count"].sum() > 0
    )


@pytest.mark.parametrize("names, code", [([], "ENDORSEMENT_POLICY_FAILURE"), (["c"], "VALID")])
def test_the_older_sdk_plans_with_the_collections_that_it_names(names, code):
    collection = {
        "name": "c",
        "policy": BOTH,
        "endorsementPolicy": {"signaturePolicy": "OR('Org2MSP.peer')"},
    }
    result = il.run(
        scenario(
            [collection],
            {"policy": "OR('Org1MSP.peer')"},
            workload={
                "sdk": "fabric-network",
                "collectionNames": names,
                "operations": {"w": WRITE},
                "rounds": [ROUND],
            },
        )
    )

    assert set(result.transactions["code"]) == {code}


def test_each_chaincode_and_channel_has_its_own_collections():
    async def program(node):
        assert await put(node, "k", chaincode="other")
        assert (await node.evaluate("Call", "other", "GetPrivate", "c", "k")).value == "x"
        assert (await node.evaluate("Call", "other/mychannel2", "GetPrivate", "c", "k")).value == ""
        assert (
            "collection mychannel1/key-value/c could not be found" in (await put(node, "k")).error
        )

    other = {"chaincode": "key-value", "collections": [UNPUSHED]}
    run(program, "none", {"channels": 2, "chaincodes": {"other": other}})


def write_files(folder, text):
    (folder / "c.json").write_bytes(text.encode())
    (folder / "s.yaml").write_text(
        json.dumps(scenario("c.json", workload={"operations": {"w": WRITE}, "rounds": [ROUND]}))
    )
    return folder / "s.yaml"


def test_a_file_means_what_it_means_to_fabric_and_is_part_of_the_resolved_scenario(tmp_path):
    (folder := tmp_path / "own").mkdir()
    entry = {
        "Name": "c",
        "policy": BOTH,
        "blockToLive": None,
        "memberOnlyRead": True,
        "comment": "ours",
    }
    text = "\ufeff" + json.dumps([entry], indent="\t", separators=(",", ":")).replace("\n", "\r\n")
    loaded = il.Scenario.load(write_files(folder, text))
    resolved, warnings = loaded.to_yaml(), loaded.warnings
    shutil.rmtree(folder)

    assert "maxPeerCount: 1" in resolved and "c.json" not in resolved
    assert len(warnings) == 1 and "got 'comment' (ignored, as by Fabric)" in warnings[0]
    assert set(il.run(il.Scenario.parse(resolved)).transactions["code"]) == {"VALID"}


def test_a_file_that_fabric_could_not_parse_gets_a_warning(tmp_path):
    (warning,) = il.Scenario.load(write_files(tmp_path, f"[{json.dumps(UNPUSHED)},]")).warnings

    assert "c.json:1: fabric.collections: invalid JSON, a comma after the last item" in warning


@pytest.mark.parametrize(
    "change, message",
    [
        ({"name": "_c"}, r"c\.json:3: fabric.collections\[\].name: expected a name of letters"),
        ({"name": "first"}, "a name that no other collection has"),
        ({"policy": "AND('Org1MSP.member', 'Org2MSP.member')"}, "joined by OR alone"),
        ({"policy": "OR('Org9MSP.member')"}, "part of every channel.*got 'Org9MSP'"),
        ({"policy": None}, "expected a signature policy"),
        ({"requiredPeerCount": 2}, "maxPeerCount: expected at least requiredPeerCount, 2"),
        ({"blockToLive": -1}, "blockToLive: expected a whole number from 0"),
        ({"memberOnlyRead": "maybe"}, "true or false"),
        (
            {
                "endorsementPolicy": {
                    "signaturePolicy": ORG1,
                    "channelConfigPolicy": "/Channel/Readers",
                }
            },
            "got 'both'",
        ),
        (
            {"endorsementPolicy": {"channelConfigPolicy": "/Channel/Application/Nobody"}},
            "a policy of the channel",
        ),
    ],
)
def test_what_fabric_refuses_is_refused_with_its_line(tmp_path, change, message):
    entries = (
        json.dumps({"name": "first", "policy": BOTH}),
        json.dumps({"name": "c", "policy": BOTH, **change}),
    )

    with pytest.raises(il.ScenarioError, match=message):
        il.run(write_files(tmp_path, "[\n" + ",\n".join(entries) + "\n]"))
