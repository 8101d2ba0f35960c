# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Blocks that stop a peer, as in Fabric's gossip/state/state.go (deliverPayloads)."""

import json

import pytest

import iotledger as il
from test_real_chaincode import MODULES, needs_node

PEERS = {"peer1.org1", "peer1.org2"}
MALFORMED = "malformed key-level endorsement policy"
CONTRACT = """
const { Contract } = require('fabric-contract-api');

class Notes extends Contract {
    async Protect(ctx, key, hex) {
        await ctx.stub.putState(key, Buffer.from('1'));
        await ctx.stub.setStateValidationParameter(key, Buffer.from(hex, 'hex'));
    }

    async Put(ctx, key) {
        await ctx.stub.putState(key, Buffer.from('2'));
    }
}

module.exports.contracts = [Notes];
"""
NAME = b"Org1MSP".hex()  # its first byte has the wire type 7, which does not exist
NO_RULE = "0800"  # a SignaturePolicyEnvelope with only a version
BOTH = ["Org1MSP", "Org2MSP"]


@pytest.fixture
def notes(tmp_path, monkeypatch):
    monkeypatch.setenv("IOT_LEDGER_CACHE", str(tmp_path / "cache"))
    folder = tmp_path / "notes"
    folder.mkdir()
    (folder / "index.js").write_text(CONTRACT)
    (folder / "package.json").write_text(
        json.dumps({"name": "notes", "version": "1.0.0", "main": "index.js"})
    )
    (folder / "node_modules").symlink_to(MODULES)
    return {"chaincode": str(folder), "chaincodeProcess": "shared"}


def run(program, fabric, faults=()):
    return il.run(
        {
            "network": {"fidelity": "message"},
            "fabric": {"organizations": 2, "orderers": 1, "BatchTimeout": "200ms", **fabric},
            "faults": list(faults),
        },
        devices={"device": program},
    )


def events(result, name):
    return result.events[result.events["event"] == name]


@needs_node
@pytest.mark.long
def test_endorsers_refuse_to_write_a_key_whose_policy_is_malformed(notes):
    """core/endorser/endorser.go, parseWritesetMetadata, in v2.4.3, v2.5.15 and v3.1.5."""
    ends = []

    async def program(node):
        await node.submit("Protect", "a", NAME)
        await node.submit("Protect", "b", NO_RULE)
        await node.sleep(1)
        for key in "abc":
            ends.append(await node.submit("Put", key, endorsers=BOTH))

    result = run(program, notes)

    assert [end.code for end in ends] == ["ABORTED", "ENDORSEMENT_POLICY_FAILURE", "VALID"]
    assert "error in simulation: error unmarshalling SignaturePolicyEnvelope" in ends[0].error
    assert events(result, "commits-aborted").empty
    assert any(MALFORMED in line for line in result.answer.failures)


@needs_node
@pytest.mark.long
def test_a_write_that_was_endorsed_before_the_malformed_policy_halts_the_channel(notes):
    """core/common/validation/statebased/validator_keylevel.go, checkSBAndCCEP."""
    ends = []

    async def program(node):
        await node.submit("Put", "warm")
        protect = node.submit("Protect", "a", NAME)
        await node.sleep("5ms")
        put = node.submit("Put", "a")
        ends.extend([await protect, await put, await node.submit("Put", "other")])
        ends.append(await node.evaluate("Put", "other"))

    restart = {"type": "restart", "node": "peer1.org2", "at": "10s"}
    result = run(program, {**notes, "BatchSize": {"MaxMessageCount": 1}}, [restart])

    assert [end.code for end in ends] == ["VALID", "DEADLINE_EXCEEDED", "DEADLINE_EXCEEDED", "OK"]
    halts = events(result, "commits-aborted")
    assert sorted(halts["node"]) == ["peer1.org1", "peer1.org2", "peer1.org2"]
    assert set(result.unconfirmed["outcome"]) == {"lost"}
    assert any(
        f"2 peers stopped committing: {MALFORMED}" in line for line in result.answer.failures
    )
    assert any(f"{MALFORMED}: the key 'a' of notes" in line for line in result.answer.warnings)


class Large:
    def put(self, state, key, size, form):
        state[key] = form % ("x" * (int(size) - len(form % "")))


@pytest.mark.long
@pytest.mark.parametrize(
    "database, size, form, panics",
    [
        ("CouchDB", 7_999_900, '{"a":"%s"}', False),
        ("CouchDB", 8_000_001, '{"a":"%s"}', True),
        ("CouchDB", 8_000_001, "%s", False),  # an attachment
        ("LevelDB", 8_000_001, '{"a":"%s"}', False),
    ],
)
def test_a_document_that_couchdb_refuses_panics_the_peer(database, size, form, panics):
    """CouchDB 3.4.2, couch_doc.erl (max_document_size); Fabric v3.1.4, kv_ledger.go (commit)."""
    ends = []

    async def program(node):
        ends.append(await node.submit("put", "large", size, form))
        await node.sleep(60)
        ends.append(await node.submit("put", "small", 20, form))

    fabric = {"chaincode": Large, "stateDatabase": database, "organizations": 1}
    result = run(program, fabric, [{"type": "restart", "node": "peer1.org1", "at": "20s"}])

    assert [end.code != "VALID" for end in ends] == [panics, panics]
    assert len(events(result, "peer-panicked")) == panics
    assert any("too large for CouchDB" in line for line in result.answer.warnings) == panics


@pytest.mark.long
@pytest.mark.parametrize("version, event", [("2.5", "peer-panicked"), ("3.1", "refused")])
def test_only_fabric_3_survives_a_block_that_does_not_link_to_its_last(version, event):
    """common/ledger/blkstorage/blockfile_mgr.go; common/deliverclient/block_verification.go."""

    async def program(node):
        node.submit("Put", "forged", 1)
        await node.sleep(3)
        await node.submit("Put", "next", 1)

    lie = {"type": "compromise", "node": "orderer1", "lie": "sign", "at": "0s", "until": "2s"}
    result = run(program, {"chaincode": "key-value", "version": version}, [lie])

    unlinked = result.events[result.events["cause"] == "unexpected previous block hash"]
    assert set(unlinked["event"]) == {event} and set(unlinked["node"]) == PEERS
    is_named = any("panicked: unexpected previous" in line for line in result.answer.failures)
    assert is_named == (event == "peer-panicked")
