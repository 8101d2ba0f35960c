# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Composite keys in a chaincode in Python. The rules are those of fabric-chaincode-go,
shim/stub.go.
"""

import json

import pytest

import iotledger as il


class Index:
    def add(self, state, colour, name):
        state[state.composite_key("colour", colour, name)] = "1"
        state[name] = colour

    def find(self, state, prefix):
        return [state.split_key(key) for key, _ in state.items(prefix)]

    def plain(self, state):
        return [key for key, _ in state.items()]

    def count(self, state, colour):
        state[f"count-{colour}"] = len(state.items(state.composite_key("colour", colour)))

    def between(self, state, start):
        return state.range(start)

    def split(self, state, key):
        return state.split_key(key)


def run(program):
    return il.run(
        {"network": {"fidelity": "message"}, "fabric": {"chaincode": Index}},
        devices={"caller": program},
    )


def test_a_prefix_finds_composite_keys_and_a_plain_range_does_not():
    found = {}

    async def caller(node):
        for colour, name in (("red", "a"), ("red", "b"), ("reddish", "c"), ("blue", "d")):
            await node.submit("add", colour, name)
        await node.sleep(5)
        for prefix in (
            "\0colour\0red\0",
            "\0colour\0red",
            "\0colour\0",
            "\0colour\0red\0b\0",
            "\0size\0",
        ):
            found[prefix] = "".join(
                name for _, _, name in json.loads((await node.evaluate("find", prefix)).value)
            )
        found[""] = "".join(json.loads((await node.evaluate("plain")).value))

    run(caller)

    assert list(found.values()) == ["ab", "abc", "dabc", "b", "", "abcd"]


@pytest.mark.parametrize("added, code", [("red", "PHANTOM_READ_CONFLICT"), ("blue", "VALID")])
def test_a_search_conflicts_with_a_new_key_in_its_range_only(added, code):
    async def caller(node):
        adding = node.submit("add", added, "a")
        await node.sleep(0.5)  # within one block
        await node.submit("count", "red")
        await adding

    assert list(run(caller).transactions.sort_values("submit_s")["code"]) == ["VALID", code]


def test_a_refusal_has_its_whole_reason():
    errors = []

    async def caller(node):
        for call in (
            ("between", "\0colour\0red\0"),
            ("find", "\0col"),
            ("add", "r\0d", "a"),
            ("split", "plain"),
        ):
            errors.append((await node.evaluate(*call)).error)

    result = run(caller)

    assert errors[0].endswith(
        "key [\0colour\0red\0] contains a null character which is not allowed"
    )
    assert errors[1].endswith("key [\0col] contains a null character which is not allowed")
    assert errors[2].endswith(
        "U+0000 and U+10FFFF are not allowed in the input attribute of a composite key"
    )
    assert errors[3].endswith("not a composite key: 'plain'")
    failed = result.events.loc[result.events["event"] == "failed", "detail"]
    assert failed.str.endswith("contains a null character which is not allowed").sum() == 2
