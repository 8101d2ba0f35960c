# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a chaincode can ask of its peer.

The rules are those of Fabric's core/chaincode/handler.go.
"""

import base64
import hashlib
import itertools
import json
import subprocess

import pytest

import iotledger as il

ONE_PEER_EACH = {"organizations": 2, "orderers": 1, "BatchTimeout": "200ms"}
RATE = {"type": "fixed-rate", "opts": {"tps": 50}}


class Probe:
    def put(self, state, key, value):
        state[key] = value

    def get(self, state, key):
        return state.get_bytes(key)

    def drop(self, state, key):
        del state[key]

    def fill(self, state):
        for number in range(250):
            state[f"k{number:03}"] = number
        for number in range(5):
            state[state.composite_key("part", number)] = number

    def page(self, state, size, bookmark, prefix):
        return state.page(size, bookmark, prefix=prefix)

    def page_and_write(self, state, first):
        for step in (first, "page" if first == "write" else "write"):
            if step == "page":
                state.page(1)
            else:
                self.put(state, "a", "b")

    def first_of_range(self, state):
        state["first"] = list(itertools.islice(state.scan(prefix="k"), 3))

    def history(self, state, key):
        return state.modifications(key)

    def answer(self, state, status):
        if status == "404":
            raise il.Refused("no such meter", status=404)
        return il.ChaincodeResponse(int(status), "made", "a note")

    def secret(self, state, key):
        state[key] = hashlib.sha256(state.transient["secret"]).hexdigest()
        return [
            sorted(state.transient),
            state.transient["secret"] in state.signed_proposal,
            state.creator in state.signed_proposal,
        ]

    def client(self, state):
        return state.client._asdict()

    def call(self, state, chaincode, channel, *call):
        response = state.invoke(chaincode, *call, channel=channel)
        return [response.status, response.text if response else response.message]


def run(program, fabric=None, group=None, **more):
    scenario = {
        "network": {"fidelity": "message"},
        "fabric": {**ONE_PEER_EACH, "chaincode": Probe, **(fabric or {})},
        "devices": {"caller": {"program": program, **(group or {})}},
        **more,
    }
    return il.run(scenario)


async def ask(node, *call, **options):
    transaction = await node.evaluate(*call, **options)
    assert transaction, transaction.error
    return json.loads(transaction.value)


def workload(operations, *names, number=2, **more):
    rounds = [
        {"label": name, "operation": name, "txNumber": number, "rateControl": RATE}
        for name in names
    ]
    return {"clients": 2, "operations": operations, "rounds": rounds, **more}


def test_the_pages_of_a_prefix_that_ends_within_an_attribute_begin_at_it():
    async def caller(node):
        await node.submit("fill")
        items, bookmark = await ask(node, "page", 1, "", "\0part\0" + "3")
        assert [key for key, _ in items] == ["\0part\0" + "3\0"]
        assert (await ask(node, "page", 1, bookmark, "\0part\0" + "3"))[0] == []

    assert len(run(caller).transactions) == 3


def test_pages_cover_a_range_once_and_exclude_writes():
    async def caller(node):
        await node.submit("fill")
        for prefix, size, keys in (
            ("k", 120, [f"k{number:03}" for number in range(250)]),
            ("\0part\0", 1, [f"\0part\0{number}\0" for number in range(5)]),
        ):
            bookmark = ""
            for start in range(0, len(keys), size):
                items, bookmark = await ask(node, "page", size, bookmark, prefix)
                assert [key for key, _ in items] == keys[start : start + size]
                assert bookmark == (keys[start + size] if start + size < len(keys) else "")
        for first, request, reason in (
            (
                "page",
                "PUT_STATE",
                "Transaction has already performed a paginated query. Writes are not allowed",
            ),
            (
                "write",
                "GET_STATE_BY_RANGE",
                "Paginated queries are supported only in a read-only transaction",
            ),
        ):
            refused = await node.evaluate("page_and_write", first)
            assert refused.error.endswith(
                f"{request} failed: transaction ID: {refused.id}: txid [{refused.id}]: "
                f"unsuppored transaction. {reason}"
            )

    assert len(run(caller).transactions) == 1 + 3 + 5 + 2


def test_a_query_reads_only_what_the_peer_has_fetched():
    """The peer reads one result beyond a message of 100, but none beyond a page."""
    codes = []

    async def caller(node):
        await node.submit("fill")
        for key, call in (
            ("k100", ["first_of_range"]),
            ("k101", ["first_of_range"]),
            ("k009", ["page", 10, "", "k"]),
            ("k010", ["page", 10, "", "k"]),
        ):
            writing = node.submit("put", key, "new")
            await node.sleep(0.1)  # within one block
            codes.append((await node.submit(*call)).code)
            await writing
            await node.sleep(1)

    run(caller)

    assert codes == ["PHANTOM_READ_CONFLICT", "VALID"] * 2


def test_history_bytes_and_statuses():
    async def caller(node):
        sent = []
        for call in (("put", "a", b"\xff\0\xfe"), ("drop", "a"), ("put", "a", b"\x80")):
            sent.append((node.now, await node.submit(*call)))
            await node.sleep(1)
        history = (await ask(node, "history", "a"))[::-1]
        assert [change[0] for change in history] == [transaction.id for _, transaction in sent]
        assert history[2][1] - history[0][1] == pytest.approx(sent[2][0] - sent[0][0], abs=0.005)
        assert [change[2] for change in history] == ["\udcff\0\udcfe", None, "\udc80"]
        assert (await node.evaluate("get", "a")).value == "\udc80"
        made = await node.submit("answer", 399)
        assert (made.ok, made.code, made.value) == (True, "VALID", "made")
        assert (await node.evaluate("answer", 400)).error.endswith("chaincode response 400, a note")
        assert (await node.evaluate("answer", 404)).error.endswith(
            "chaincode response 404, no such meter"
        )

    assert len(run(caller).transactions) == 8


def test_a_device_sends_transient_data_to_the_endorsers_that_it_names():
    async def caller(node):
        transient = {"secret": b"\xffhush", "other": 1}
        assert json.loads((await node.submit("secret", "a", transient=transient)).value) == [
            ["other", "secret"],
            True,
            True,
        ]
        assert (await node.evaluate("get", "a")).value == hashlib.sha256(b"\xffhush").hexdigest()
        assert (
            await node.submit("put", "b", 1, endorsers=["Org2MSP"])
        ).code == "ENDORSEMENT_POLICY_FAILURE"
        await node.sleep(5)
        assert await node.evaluate("get", "a", endorsers="Org2MSP")
        assert not await node.evaluate("get", "a", endorsers=["Org3MSP"])

    assert len(run(caller).transactions) == 5


@pytest.mark.parametrize("sdk", ["fabric-gateway", "fabric-network"])
def test_transient_data_of_a_workload_is_not_in_the_envelope(sdk):
    """A real Fabric 3.1.4 had envelopes of 23,889 B for a value of 10,000 B as an argument, and of
    13,883 B for one in the transient data: the write set still has it.
    """
    operations = {
        "argument": {"function": "Put", "arguments": ["a1000${index}", "${bytes:10000}"]},
        "transient": {
            "function": "PutT",
            "arguments": ["b1000${index}"],
            "transient": {"v": "${bytes:10000}"},
        },
        "one": {"function": "Put", "arguments": ["c", "1"], "endorsers": "Org2MSP"},
        "both": {"function": "Put", "arguments": ["c", "1"], "endorsers": ["Org1MSP", "Org2MSP"]},
    }
    fabric = {**ONE_PEER_EACH, "chaincode": "key-value", "chaincodeName": "basic"}

    result = il.run(
        {
            "network": {"fidelity": "message"},
            "fabric": fabric,
            "workload": workload(operations, *operations, sdk=sdk),
        }
    )

    rounds = result.transactions.groupby("round")
    assert rounds["code"].agg(set).to_dict() == {
        "argument": {"VALID"},
        "transient": {"VALID"},
        "one": {"ENDORSEMENT_POLICY_FAILURE"},
        "both": {"VALID"},
    }
    sizes = rounds["envelope_bytes"].mean()
    assert (sizes["argument"], sizes["transient"]) == pytest.approx((23_889, 13_883), rel=0.003)


def test_key_value_stores_and_counts():
    async def caller(node):
        async def value(*call):
            transaction = await node.evaluate(*call)
            return transaction.value or transaction.error

        for call in (
            ("Fill", 0, 30),
            ("Put2", "a", "b", "x"),
            ("Del", "a"),
            ("CreateAsset", "z", "red", 1, "Tom", 2),
        ):
            assert await node.submit(*call)
        # As for the 30 documents of the measured chaincode.
        assert await value("Range", "k", "l") == "30 2160"
        assert await value("RangePage", "k", "l", 10, "k000005") == "10 720 k000015"
        assert [await value("Get", key) for key in "ab"] == ["", "x"]
        assert json.loads(await value("Get", "z"))["Owner"] == "Tom"
        assert (await value("Put", "a")).endswith("Expected 2, received 1")
        assert (await value("PutT", "a")).endswith("PutT expects its value as transient data")

    assert len(run(caller, {"chaincode": "key-value"}).transactions) == 11


@pytest.mark.parametrize("execution", ["modelled", "real"])
def test_certificates_carry_the_attributes_of_the_scenario(execution):
    seen = {}

    class Recorder:
        def see(self, state, *ids):
            seen[state.client.name] = (state.client, ids)

    async def caller(node):
        await node.submit("see")

    organizations = [
        {
            "name": "Org1",
            "attributes": [{"role": "maker", "abac.creator": "true"}, {"role": "Prüfer"}],
        },
        {"name": "Org2"},
    ]
    see = {
        "function": "see",
        "arguments": ["${identity}", "${goId}", "${nodeId}", "${nodeId:client2}"],
    }
    run(
        caller,
        {"chaincode": Recorder, "organizations": organizations},
        {"attributes": {"role": "meter"}},
        crypto={"execution": execution},
        faults=[{"type": "expire", "node": "client3", "at": "100s"}],
        workload=workload({"see": see}, "see", number=3, clients=3),
    )

    assert {name: (client.msp, client.attributes) for name, (client, _) in seen.items()} == {
        "User1@org1.example.com": ("Org1MSP", {"role": "maker", "abac.creator": "true"}),
        "User2@org1.example.com": ("Org1MSP", {"role": "Prüfer"}),
        "User1@org2.example.com": ("Org2MSP", {}),
        "caller1@org1.example.com": ("Org1MSP", {"role": "meter", "abac.creator": "true"}),
    }
    client, (identity, go, node, other) = seen["User1@org1.example.com"]

    def openssl(*options):
        return subprocess.run(
            ["openssl", "x509", "-noout", *options],
            input=client.certificate,
            text=True,
            capture_output=True,
            check=True,
        ).stdout

    def joined(form):
        names = openssl("-subject", "-issuer", "-nameopt", form).splitlines()
        return "::".join(["x509", *(line.partition("=")[2] for line in names)])

    assert (
        '{"attrs":{"abac.creator":"true","role":"maker"}}'
        in openssl("-text").partition("1.2.3.4.5.6.7.8.1")[2]
    )
    assert (identity, base64.b64decode(go).decode(), node) == (
        client.id,
        joined("RFC2253"),
        joined("compat"),
    )
    assert other == seen["User1@org2.example.com"][1][2]


def test_a_further_chaincode_has_its_own_keys_and_policy():
    async def caller(node):
        await node.sleep(5)
        assert await node.submit("Put", "a", "token's", chaincode="token", endorsers=["Org2MSP"])
        lone = await node.submit("Put", "a", "", chaincode="token", endorsers=["Org1MSP"])
        assert lone.code == "ENDORSEMENT_POLICY_FAILURE"
        assert (await node.evaluate("get", "a")).value == ""
        assert await ask(node, "call", "token", "", "Get", "a") == [200, "token's"]
        # The policies of all chaincodes that a transaction writes to apply, and the gateway finds
        # their endorsers.
        nested = ("Call", "token", "Put", "b", "nested")
        assert (
            await node.submit(*nested, chaincode="any", endorsers=["Org1MSP"])
        ).code == lone.code
        assert await node.submit(*nested, chaincode="any")
        assert (await node.evaluate("Get", "b", chaincode="token")).value == "nested"
        status, message = await ask(node, "call", "absent", "", "Get", "a")
        assert status == 500 and message.endswith("chaincode absent not found")

    further = {
        "token": {"chaincode": "key-value", "policy": "OR('Org2MSP.peer')"},
        "any": {"chaincode": "key-value", "policy": "ANY"},
    }
    result = run(caller, {"chaincodes": further}, workload=workload({}, "token/Put", "any/Put"))

    sizes = result.transactions.groupby("round")["envelope_bytes"].max()
    assert len(result.transactions) == 8 + 4
    # One endorsement; two take 4,000 B.
    assert sizes["token/Put"] < 3500
    assert sizes["any/Put"] < 3500


def test_a_further_chaincode_has_its_own_collections_and_indexes():
    class Vault(Probe):
        def hide(self, state):
            state.collection("secrets")["a"] = state.transient["value"]
            for size in range(3):
                state[f"box{size}"] = {"size": size}
            state.set_policy("box0", ["Org2MSP", "Org1MSP"])

        def show(self, state):
            secrets = state.collection("secrets")
            return [
                secrets.items(),
                secrets.hash("a").hex(),
                state.policy("box0"),
                state.policy("box1"),
            ]

        def largest(self, state):
            first = state.page(2, query={"size": {"$gte": 0}})
            second = state.page(2, first.bookmark, query='{"size": {"$gte": 0}}')
            return [
                state.query({"size": {"$gt": 0}}, sort=[{"size": "desc"}])[0][0],
                [key for key, _ in first.items + second.items],
            ]

        def guard_after_page(self, state):
            state.page(1)
            state.set_policy("box1", "Org1MSP")

    async def caller(node):
        assert await node.submit("hide", transient={"value": "hush"}, chaincode="vault")
        assert await ask(node, "show", chaincode="vault") == [
            [["a", "hush"]],
            hashlib.sha256(b"hush").hexdigest(),
            "AND('Org1MSP.peer', 'Org2MSP.peer')",
            None,
        ]
        assert await ask(node, "largest", chaincode="vault") == ["box2", ["box0", "box1", "box2"]]
        assert (
            "Writes are not allowed"
            in (await node.evaluate("guard_after_page", chaincode="vault")).error
        )
        assert "secrets could not be found" in (await node.evaluate("show")).error
        assert "no_usable_index" in (await node.evaluate("largest")).error

    secrets = {
        "name": "secrets",
        "policy": "OR('Org1MSP.member', 'Org2MSP.member')",
        "requiredPeerCount": 0,
        "maxPeerCount": 1,
    }
    further = {"vault": {"chaincode": Vault, "collections": [secrets], "indexes": ["size"]}}
    result = run(caller, {"chaincode": Vault, "stateDatabase": "CouchDB", "chaincodes": further})

    assert len(result.transactions) == 6


def test_a_call_into_another_channel_reads_but_does_not_write():
    async def caller(node):
        await node.sleep(5)
        assert await ask(node, "call", "Probe", "mychannel2", "get", "where") == [200, "mychannel2"]
        assert await node.submit("call", "Probe", "mychannel2", "put", "where", "lost")
        assert await ask(node, "call", "Probe", "mychannel2", "get", "where") == [200, "mychannel2"]
        assert (await node.evaluate("get", "where")).value == "mychannel1"
        assert (await ask(node, "call", "Probe", "other", "get", "a"))[1].endswith(
            "find ledger for channel: other"
        )
        _, inner = await ask(
            node, "call", "Probe", "mychannel2", "call", "Probe", "mychannel1", "get", "a"
        )
        assert json.loads(inner)[1].endswith("(mychannel1) exists")

    class Channels(Probe):
        def mark(self, state):
            state["where"] = state.channel

    result = run(
        caller,
        {"chaincode": Channels, "chaincodeName": "Probe", "channels": 2},
        workload=workload({"mark": {"function": "mark"}}, "mark"),
    )

    assert len(result.transactions) == 6 + 2


@pytest.mark.parametrize(
    "text, message",
    [
        (
            "fabric: { chaincodes: { a.b: { chaincode: key-value } } }",
            "fabric.chaincodes: expected letters and digits",
        ),
        (
            "fabric: { chaincodes: { asset-transfer-basic: { chaincode: key-value } } }",
            "a name that differs",
        ),
        (
            "fabric: { chaincodes: { a: { policy: ANY } } }",
            "fabric.chaincodes.a.chaincode: expected",
        ),
        (
            "fabric: { chaincodes: { a: { chaincode: key-value, policy: \"OR('X.peer')\" } } }",
            "a.policy: expected princ",
        ),
        (
            "fabric: { chaincodes: { a: { chaincode: key-value, policy: ANY Readers } } }",
            "or a signature policy",
        ),
        (
            "fabric: { organizations: [{ name: A, attributes: [admin] }] }",
            "attributes: expected a map",
        ),
        (
            "workload: { operations: { a: { function: f, chaincode: b } } }",
            "a.chaincode: expected the name of a chain",
        ),
        (
            "workload: { operations: { a: { function: f, endorsers: [Org1] } } }",
            "a.endorsers: expected MSP IDs",
        ),
        (
            "workload: { operations: { a: { function: f, transient: { b: { c: 1 } } } } }",
            "a.transient.b: expected a str",
        ),
        (
            "workload: { operations: { a: { function: f, transient: { b: '${c}' } } } }",
            "a.transient.b: expected index",
        ),
    ],
)
def test_mistakes_are_refused_with_their_key(text, message, tmp_path):
    file = tmp_path / "wrong.yaml"
    file.write_text(
        f"devices: {{ a: {{ program: 'a:b' }} }}\n{text}\n"
        + ("" if "fabric" in text else "fabric: {}\n")
    )

    with pytest.raises(il.ScenarioError, match=f"wrong.yaml:2: .*{message}"):
        il.Scenario.load(file)
