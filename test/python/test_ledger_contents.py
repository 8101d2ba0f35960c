# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`results.ledgerContents` shows exactly what contracts wrote, answered and announced."""

import csv
import json
import pickle
import re
import runpy
import shutil
import textwrap
from pathlib import Path

import pytest
from pandas.testing import assert_frame_equal

import iotledger as il
import test_caliper_modules
from iotledger._store import parquet
from iotledger._store.manifest import ResultError
from random_scenarios import descriptions
from test_real_chaincode import examples, needs_node  # noqa: F401

ROOT = Path(__file__).resolve().parents[2]
TABLES = ("state", "responses", "chaincode_events")
TEXTS = [
    *("NA", "nan", "null", "007", "1.50", "1e5", "true", "-5", "=1+1", "@a", "-a", "+a"),
    *(" ", " a ", "a,b", '"', 'a"b', "a\nb", "\r\n", "\t", "\\", "\\x41", "é…\u2028\ufeff", "#"),
]
BINARIES = [b"\0", b"\0\1", b"\0\2", b"\xff\xfe", b"\xed\xa0\x80", bytes(range(256))]
VALUES = [*TEXTS, *BINARIES]
OF_ORG1 = {
    "name": "own",
    "policy": "OR('Org1MSP.member')",
    "requiredPeerCount": 0,
    "endorsementPolicy": {"signaturePolicy": "OR('Org1MSP.member')"},
}


class Store:
    def put(self, state, index):
        """Uses one of VALUES in every place that takes one."""
        value = VALUES[int(index)]
        state[state.composite_key("item", index)] = value
        if isinstance(value, str):
            state[value] = index
        state.set_event(value if isinstance(value, str) else "binary", value)
        return value

    def ignore(self, state, *arguments):
        pass

    def write(self, state, key, value):
        state[key] = value

    def fill(self, state, size):
        state["large"] = b"\1" * int(size)

    def remove(self, state, key):
        del state[key]

    def hide(self, state, key):
        key = state.composite_key("price", key)
        state.collection("own")[key] = state.transient["value"]
        state.collection("own").set_policy(key, ["Org1MSP"])

    def guard(self, state, key):
        state.set_policy(key, ["Org2MSP"])

    def count(self, state):
        state["count"] = count = int(state.get("count", 0)) + 1
        state.set_event("counted", count)
        return count

    def refuse(self, state):
        raise il.Refused('no,\n"never"')


def scenario_of(program, **fabric):
    return {
        "network": {"fidelity": "message"},
        "results": {"ledgerContents": True},
        "fabric": {
            "organizations": 2,
            "orderers": 1,
            "BatchTimeout": "100ms",
            "chaincode": Store,
            **fabric,
        },
        "devices": {"d": {"program": program}},
    }


def creating(count=6, **fabric):
    """A workload for the built-in chaincode."""
    rate = {"type": "fixed-rate", "opts": {"tps": 5}}
    rounds = [
        {"label": name, "operation": name, "txNumber": count, "rateControl": rate}
        for name in ("CreateAsset", "ReadAsset")
    ]
    return il.Scenario.parse(
        json.dumps(
            {
                "network": {"fidelity": "message"},
                "results": {"ledgerContents": True},
                "fabric": {"organizations": 2, "orderers": 1, "BatchTimeout": "100ms", **fabric},
                "workload": {"clients": 1, "rounds": rounds},
            }
        )
    )


async def put_all(node):
    for call in [node.submit("put", index) for index in range(len(VALUES))]:
        await call
    await node.evaluate("ignore", *VALUES, "")


def assert_exact(state, responses, events):
    expected = {f"\0item\0{index}\0": value for index, value in enumerate(VALUES)}
    expected |= {text: str(index) for index, text in enumerate(TEXTS)}
    for peer in ("peer1.org1", "peer1.org2"):
        rows = state[state["peer"] == peer]
        assert list(zip(rows["key"], rows["value"])) == sorted(expected.items())
    *puts, ignored = responses.itertuples()
    assert {int(call.arguments[0]): call.payload for call in puts} == dict(enumerate(VALUES))
    assert (ignored.arguments, ignored.payload, ignored.error) == ((*VALUES, ""), "", "")
    assert dict(zip(events["transaction"], events["payload"])) == {
        call.transaction: call.payload for call in puts
    }
    assert set(events["event"]) == {*TEXTS, "binary"}


@pytest.fixture(scope="module")
def odd():
    return il.run(scenario_of(put_all))


def test_keys_values_arguments_and_payloads_come_back_exactly(odd):
    for result in (odd, pickle.loads(pickle.dumps(odd))):
        assert_exact(result.state, result.responses, result.chaincode_events)
    assert list(descriptions.find_faults(odd.folder)) == []


def test_pandas_tells_composite_keys_and_binary_values_apart(odd):
    state = odd.state
    count = len(VALUES) + len(TEXTS)
    items = state[state["object_type"] == "item"]

    assert state["key"].nunique() == len(state.drop_duplicates(["chaincode", "key"])) == count
    assert state.groupby("key").size().tolist() == [2] * count
    assert state.pivot(index="key", columns="peer", values="value").shape == (count, 2)
    assert items["value"].nunique() == len(VALUES)
    assert set(items["attributes"]) == {(str(index),) for index in range(len(VALUES))}
    assert state.to_string().encode()


def test_the_files_have_a_line_for_each_row_and_no_formula(odd):
    for name in TABLES:
        lines = (odd.folder / f"{name}.csv").read_bytes().decode().split("\n")[:-1]
        cells = {cell for row in csv.reader(lines) for cell in row}

        assert len(lines) == len(getattr(odd, name)) + 1
        assert {cell for cell in cells if cell.startswith(tuple("=@+-"))} <= {"-5"}


async def write_numbers(node):
    await node.submit("write", "007", "1.50")


def test_a_column_of_numbers_stays_text_and_a_table_may_be_empty():
    result = il.run(scenario_of(write_numbers))

    assert result.state[["key", "value"]].values.tolist() == [["007", "1.50"]] * 2
    assert result.chaincode_events.empty and "payload" in result.chaincode_events


async def trade(node):
    for key in ("kept", "removed"):
        await node.submit("write", key, "1")
    await node.submit("remove", "removed")
    await node.submit("guard", "kept")
    await node.submit("hide", "a", transient={"value": "110"})
    for call in [node.submit("count") for _ in range(3)]:
        await call
    await node.submit("refuse")


@pytest.fixture(scope="module", params=["goleveldb", "CouchDB"])
def traded(request):
    return il.run(scenario_of(trade, stateDatabase=request.param, collections=[OF_ORG1]))


def test_only_members_have_private_data_and_each_key_names_its_policy_and_writer(traded):
    rows = traded.state.merge(traded.responses[["transaction", "function"]])
    found = rows[["peer", "collection", "key", "value", "policy", "function"]].values.tolist()
    public = [["", "count", "1", "", "count"], ["", "kept", "1", "OR('Org2MSP.peer')", "guard"]]

    assert sorted(found) == [
        *(["peer1.org1", *row] for row in public),
        ["peer1.org1", "own", "\0price\0a\0", "110", "OR('Org1MSP.peer')", "hide"],
        *(["peer1.org2", *row] for row in public),
    ]


def test_an_invalid_transaction_has_a_response_but_no_event_and_a_refusal_has_its_message(traded):
    calls = traded.responses.merge(traded.transactions[["round", "id", "block"]])
    counts = calls[calls["function"] == "count"].sort_values("code")
    valid = counts.iloc[-1]

    assert counts["code"].tolist() == ["MVCC_READ_CONFLICT", "MVCC_READ_CONFLICT", "VALID"]
    assert counts["payload"].tolist() == ["1"] * 3
    assert traded.chaincode_events[["event", "block", "transaction"]].values.tolist() == [
        ["counted", valid["block"], valid["transaction"]]
    ]
    assert 'no,\n"never"' in calls["error"].iloc[-1]


async def write_json(node):
    await node.submit("write", "k", '{"b": 1, "a": 2}')


def test_couchdb_has_json_in_its_own_form():
    state = il.run(scenario_of(write_json, stateDatabase="CouchDB")).state

    assert set(state["value"]) == {'{"a":2,"b":1}'}


@pytest.mark.parametrize("sdk", ["fabric-gateway", "fabric-network"])
def test_each_channel_has_the_assets_that_its_queries_return(sdk):
    result = il.run(creating(channels=2).set("workload.sdk", sdk))
    reads = result.responses.query("function == 'ReadAsset'")
    read = {(row.channel, row.arguments[0], row.payload) for row in reads.itertuples()}

    assert len(read) == 6 and reads["channel"].nunique() == 2
    for _, rows in result.state.groupby("peer"):
        assert set(zip(rows["channel"], rows["key"], rows["value"])) == read
    same = ["run", "round", "id", "client", "channel", "code"]
    assert_frame_equal(result.responses[same], result.transactions[same])


def with_fault(kind):
    organizations = [{"name": "Org1", "peers": 2}]
    scenario = creating(organizations=organizations).set("workload.patience", "2s")
    return scenario.set("faults", [{"type": kind, "node": "peer2.org1", "at": "700ms"}])


@pytest.mark.parametrize("kind", ["crash", "freeze"])
def test_a_peer_that_is_down_has_the_state_of_its_last_block(kind):
    result = il.run(with_fault(kind))
    state = result.state.set_index("peer")
    up, down = state.loc["peer1.org1"], state.loc["peer2.org1"]
    (behind,) = set(down["blocks_behind"])

    assert len(up) == 6 and set(up["blocks_behind"]) == {0} and behind > 0
    last = result.blocks["number"].max() - behind
    assert down["key"].tolist() == up.loc[up["block"] <= last, "key"].tolist()


def test_no_other_table_changes():
    scenario = with_fault("crash").set("fabric.stateDatabase", "CouchDB")
    with_contents = il.run(scenario).manifest["files"]
    without = il.run(scenario.set("results.ledgerContents", False))

    assert {f"{name}.csv" for name in TABLES} <= set(with_contents)
    assert without.manifest["files"] == {
        name: file for name, file in with_contents.items() if Path(name).stem not in TABLES
    }
    for name in TABLES:
        with pytest.raises(FileNotFoundError, match="with results.ledgerContents: true"):
            getattr(without, name)


def test_a_table_may_reach_the_limit_and_is_not_written_beyond_it():
    size = il.run(creating()).manifest["files"]["state.csv"]["bytes"]
    fitting, beyond = (
        il.run(creating().set("results.ledgerContentsLimit", f"{limit}B"))
        for limit in (size, size - 1)
    )

    assert len(fitting.state) == 12 and fitting.diagnostics == []
    assert [warning.key for warning in beyond.diagnostics] == ["results.ledgerContentsLimit"]
    assert not (beyond.folder / "state.csv").exists() and len(beyond.responses) == 12
    with pytest.raises(FileNotFoundError, match=f"Limit: state.csv was not .* exceed {size - 1}B"):
        beyond.state


@pytest.mark.long
def test_a_sweep_gives_no_table_that_lacks_a_run(tmp_path):
    scenario = creating().set("results.ledgerContentsLimit", "5KB")
    result = il.sweep(scenario, {"fabric.organizations": [1, 6]}, out=tmp_path, jobs=1)

    with pytest.raises(FileNotFoundError, match="in at least one run, state.csv was not written"):
        result.state
    assert len(result.responses) == 24
    assert len(il.Result(next(tmp_path.glob("0001*/run1"))).state) == 6


def skip_without_parquet():
    try:
        parquet.find_engine()
    except ResultError as error:
        pytest.skip(str(error))


@pytest.mark.long
@pytest.mark.parametrize("form", ["csv", "parquet"])
def test_a_resumed_sweep_has_the_exact_contents_of_each_point(tmp_path, form):
    if form == "parquet":
        skip_without_parquet()
    scenario = scenario_of(put_all)
    scenario["results"]["format"] = form
    axes = {"fabric.BatchSize.MaxMessageCount": [5, 50]}
    il.sweep(scenario, axes, out=tmp_path, jobs=1)
    shutil.rmtree(next(tmp_path.glob("0002*/run1")))

    result = il.sweep(scenario, axes, out=tmp_path, jobs=1)

    assert (tmp_path / f"state.{form}").is_file()
    for point in (1, 2):
        assert_exact(*(getattr(result, name).query(f"point == {point}") for name in TABLES))


async def fill(node):
    await node.submit("fill", 600_000)


@pytest.mark.long
def test_parquet_takes_a_row_of_megabytes_and_a_table_without_rows(tmp_path):
    skip_without_parquet()
    scenario = scenario_of(fill, organizations=1)
    scenario["results"]["format"] = "parquet"

    result = il.sweep(scenario, {"seed": [1]}, out=tmp_path, jobs=1)

    assert result.state["value"].tolist() == ["\1" * 600_000]
    assert result.chaincode_events.empty


@pytest.mark.long
@pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")
def test_a_caliper_module_gets_the_responses_of_the_table(tmp_path):
    submit = """const id = `a${count++}`;
        await this.send(create(id));
        const read = await this.send({ ...call('ReadAsset', id), readOnly: true });
        say([id, read.GetResult().toString()]);"""
    scenario = test_caliper_modules.scenario(tmp_path, submit, workers=1)
    scenario["results"] = {"ledgerContents": True}

    result, said = test_caliper_modules.run(tmp_path, scenario)

    read = dict(value for _, _, value in said)
    reads = result.responses.query("function == 'ReadAsset'")
    assert read and {row.arguments[0]: row.payload for row in reads.itertuples()} == read
    assert read.items() <= dict(zip(result.state["key"], result.state["value"])).items()


@pytest.mark.long
@needs_node
def test_the_program_of_the_page_checks_a_real_chaincode(
    examples, tmp_path, monkeypatch  # noqa: F811
):
    page = (ROOT / "doc" / "chaincode.rst").read_text(encoding="utf-8")
    scenario, program = (
        textwrap.dedent(re.findall(rf"code-block:: {language}\n\n((?:   .*\n|\n)+)", page)[0])
        for language in ("yaml", "python")
    )
    scenario = scenario.replace("examples/chaincode/", "examples/")
    (tmp_path / "contract.yaml").write_text(scenario.replace("txDuration: 10", "txDuration: 1"))
    (tmp_path / "page.py").write_text(program)
    monkeypatch.chdir(tmp_path)

    result = runpy.run_path("page.py")["result"]

    rows = result.state.merge(result.chaincode_events, on="transaction")
    assert len(rows) == 4 * len(result.responses) > 0
    assert rows["value"].tolist() == rows["payload"].tolist()
    # The contract puts the transaction's ID into the key.
    assert [attributes[1] for attributes in rows["attributes"]] == rows["transaction"].tolist()
