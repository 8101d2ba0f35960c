# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""disagreements.csv names what endorsers disagreed on, and tells a faulty chaincode from peers that
lag.
"""

import itertools

import pytest

import iotledger as il
from iotledger import cli
from iotledger._figures import report_page
from iotledger._subjects.disagreements import Disagreements
from iotledger._subjects.tables import Tables
from random_scenarios import descriptions

ODD = "=<b>[red]\\\n\0é"
TICKS = {}


def tick(state):
    """Stands for a clock: the first endorser of a proposal gets 0, and the second gets 1."""
    return next(TICKS.setdefault(state.transaction, itertools.count()))


class Faulty:
    """Each function but the first uses the clock in another way."""

    def sound(self, state):
        state["sound"] = state.timestamp

    def value(self, state):
        state["a"], state["b"], state["c"] = 1, tick(state), 1

    def several(self, state):
        state["x"] = state["y"] = tick(state)

    def keys(self, state):
        state[f"id{tick(state)}"] = 1

    def reads(self, state):
        state.get(f"id{tick(state)}")

    def bounds(self, state):
        state.range("a", f"b{tick(state)}")

    def event(self, state):
        state.set_event("done", tick(state))

    def response(self, state):
        return tick(state)

    def status(self, state):
        if tick(state):
            raise il.Refused("too late")

    def policy(self, state):
        state.set_policy("p", [f"Org{1 + tick(state)}MSP"])

    def long(self, state):
        state["k" * 1000] = "é" * 5000 + str(tick(state)) + "z" * 5000

    def odd(self, state):
        state[ODD] = b"-1+\xff%d" % tick(state)


FOUND = {  # difference, key, value and the other value
    "value": ("written-value", "b", "0", "1"),
    "several": ("written-value", "x", "0", "1"),
    "keys": ("written-keys", "id0", "id0", "id1"),
    "reads": ("read-keys", "id0", "id0", "id1"),
    "bounds": ("range-bounds", "a", "keys read: 0, from a to b0", "keys read: 0, from a to b1"),
    "event": ("event", "done", "0", "1"),
    "response": ("response", "", "0", "1"),
    "status": ("status", "", "200", "500 too late"),
    "policy": ("key-policy", "p", "OR('Org1MSP.peer')", "OR('Org2MSP.peer')"),
    "long": (
        "written-value",
        "k" * 200 + "…",
        *(f"…{'é' * 10}{digit}{'z' * 59}…" for digit in (0, 1)),
    ),
    "odd": ("written-value", r"\x3d<b>[red]\x5c\x0a\x00é", r"\x2d1+\xff0", r"\x2d1+\xff1"),
}


def calling(functions, **workload):
    return {
        "network": {"fidelity": "message"},
        "fabric": {"organizations": 2, "orderers": 1, "BatchTimeout": "100ms", "chaincode": Faulty},
        "workload": {
            "clients": 1,
            **workload,
            "operations": {name: {"function": name} for name in functions},
            "rounds": [
                {
                    "label": name,
                    "operation": name,
                    "txNumber": 1,
                    "rateControl": {"type": "fixed-rate", "opts": {"tps": 1}},
                }
                for name in functions
            ],
        },
    }


def run(scenario):
    TICKS.clear()
    return il.run(scenario)


@pytest.fixture(scope="module")
def faulty():
    return run(calling([*FOUND, "sound"]))


def test_each_kind_of_difference_is_named_with_its_key_and_function(faulty):
    rows = Tables(faulty.folder).disagreements

    assert {
        row.function: (row.difference, row.key, row.value, row.other_value)
        for row in rows.itertuples()
    } == FOUND
    assert set(
        zip(rows["cause"], rows["code"], rows["client"], rows["peer"], rows["other_peer"])
    ) == {("chaincode", "ABORTED", "client1", "peer1.org1", "peer1.org2")}
    assert rows.set_index("round")["differences"][["value", "several"]].tolist() == [1, 2]
    assert list(descriptions.find_faults(faulty.folder)) == []


def test_result_terminal_and_report_keep_users_text_as_text(faulty, capsys):
    tables = Tables(faulty.folder)
    (section,) = Disagreements().show(tables, None)
    Disagreements().print_summary(tables, None)

    assert faulty.disagreements.set_index("function")["value"]["value"] == "0"
    assert "&lt;b&gt;[red]" in report_page.render(
        name="", swept="", cards=[], chapters=[("", [section])], scenario=""
    )
    assert "<b>[red]" in capsys.readouterr().out
    assert [
        "value",
        "not deterministic",
        "value written",
        '"b"',
        'peer1.org1 had "0", peer1.org2 had "1"',
        "1",
    ] in section.tables[0].rows


def test_direct_client_compares_only_read_write_sets_so_another_response_fails_at_validation():
    rows = run(calling(["value", "response", "sound"], sdk="fabric-network")).disagreements

    assert rows[["function", "cause", "code"]].values.tolist() == [
        ["value", "chaincode", "ABORTED"],
        ["response", "chaincode", "ENDORSEMENT_POLICY_FAILURE"],
    ]


def test_each_attempt_has_its_row():
    assert list(run(calling(["value"], conflictRetries=2)).disagreements["attempt"]) == [1, 2, 3]


class Secret:
    """No key is an argument, and every value looks like a number."""

    def value(self, state):
        state.collection("c")[state.composite_key("gift", "a")] = f"00{tick(state)}"

    def keys(self, state):
        state.collection("c")[f"1{tick(state)}"] = 1

    def reads(self, state):
        state.collection("c").get(f"2{tick(state)}")

    def hashes(self, state):
        state.collection("c").hash(f"3{tick(state)}")

    def policies(self, state):
        state.collection("c").set_policy(f"4{tick(state)}", ["Org1MSP"])


async def hider(node):
    for function in ("value", "keys", "reads", "hashes", "policies"):
        await node.submit(function)


def test_private_keys_and_values_are_shown_in_clear():
    collection = {
        "name": "c",
        "policy": "OR('Org1MSP.member', 'Org2MSP.member')",
        "requiredPeerCount": 0,
        "maxPeerCount": 1,
    }
    rows = run(
        {
            "network": {"fidelity": "message"},
            "devices": {"d": {"program": hider}},
            "fabric": {
                "organizations": 2,
                "orderers": 1,
                "chaincode": Secret,
                "collections": [collection],
            },
        }
    ).disagreements

    assert rows[["difference", "collection", "key", "value", "other_value"]].values.tolist() == [
        ["private-hash", "c", r"\x00gift\x00a\x00", "000", "001"],
        ["written-keys", "c", "10", "10", "11"],
        ["read-keys", "c", "20", "20", "21"],
        ["read-keys", "c", "30", "30", "31"],
        ["key-policy", "c", "40", "40", "41"],
    ]


class Sound:
    def put(self, state, key):
        state[key] = 1

    def copy(self, state):
        state["copy"] = state.get("k", "none")

    def count(self, state):
        state["count"] = len(state.range("j", "l"))

    def past(self, state):
        state["past"] = len(state.history("k"))

    def clock(self, state):
        state["clock"] = tick(state)


async def hasty(node):
    """Calls as soon as its own peer has a block, which the other peer has not committed yet."""
    await node.submit("put", "k")
    for call in [node.submit(function) for function in ("copy", "count", "past", "clock")]:
        await call


def test_peer_that_lags_is_no_fault_of_the_chaincode_and_hides_none():
    result = run(
        {
            "network": {"fidelity": "message"},
            "devices": {"d": {"program": hasty}},
            "fabric": {
                "organizations": 2,
                "orderers": 1,
                "BatchTimeout": "100ms",
                "chaincode": Sound,
            },
            "hosts": {"slow": {"nodes": ["peer1.org2"], "disk": {"syncLatency": "300ms"}}},
        }
    )
    rows = result.disagreements

    assert {row.function: (row.cause, row.difference, row.key) for row in rows.itertuples()} == {
        "copy": ("block-height", "read-version", "k"),
        "count": ("block-height", "range-results", "j"),
        "past": ("unknown", "written-value", "past"),
        "clock": ("chaincode", "written-value", "clock"),
    }
    assert set(rows["height"] - rows["other_height"]) == {1}
    block = result.transactions["block"].iloc[0]
    assert rows.set_index("function").loc["copy", ["value", "other_value"]].tolist() == [
        f"block {block:.0f}, transaction 0",
        "(absent)",
    ]
    assert ['"clock"' in line for line in Disagreements().warnings(Tables(result.folder))] == [True]


@pytest.mark.long
def test_sweep_warns_without_being_asked(tmp_path, capsys):
    (tmp_path / "dice.py").write_text(
        "import os\n\nclass Dice:\n    def roll(self, state):\n"
        "        state['[red]'] = os.urandom(8).hex()\n"
    )
    (tmp_path / "dice.yaml").write_text(
        """
network: { fidelity: message }
fabric: { orderers: 1, chaincode: "dice:Dice" }
workload:
  operations: { roll: { function: roll } }
  rounds:
    - { label: roll, operation: roll, txNumber: 3,
        rateControl: { type: fixed-rate, opts: { tps: 5 } } }
sweep: { fabric.BatchTimeout: [1s, 2s] }
"""
    )
    arguments = ["run", str(tmp_path / "dice.yaml"), "--out", str(tmp_path / "out"), "--jobs", "1"]
    assert cli.main(arguments) == 1

    said = " ".join("".join(capsys.readouterr()).split())
    assert '"roll" of Dice is not deterministic. In 6 proposals' in said and 'for "[red]"' in said
    assert "Endorsers that disagreed" in (tmp_path / "out" / "report.html").read_text(
        encoding="utf-8"
    )
