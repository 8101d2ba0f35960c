# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The contracts of examples/chaincode, on Fabric's own shims. tools/test.sh installs those for
Node.js.
"""

import contextlib
import datetime
import hashlib
import json
import os
import re
import shutil
import socket
import subprocess
import textwrap
from pathlib import Path

import pytest

import iotledger as il
from iotledger import cli
from iotledger._subjects import chaincode_times
from test_doc_commands import commands_in

pytestmark = pytest.mark.long

ROOT = Path(__file__).resolve().parents[2]
MODULES = ROOT / "build" / "chaincode" / "node_modules"
needs_node = pytest.mark.skipif(
    not (MODULES.is_dir() and shutil.which("node")), reason="needs Node.js and fabric-shim"
)


@pytest.fixture
def examples(tmp_path, monkeypatch):
    monkeypatch.setenv("IOT_LEDGER_CACHE", str(tmp_path / "cache"))
    folder = shutil.copytree(
        ROOT / "examples" / "chaincode",
        tmp_path / "examples",
        ignore=shutil.ignore_patterns("node_modules", "results"),
    )
    (folder / "node_modules").symlink_to(MODULES)
    return folder


def run(chaincode, calls, **fabric):
    """Makes each call; one that begins with ! is submitted.

    @return what they ended with, and the result
    """
    ends = []

    async def device(node):
        for function, *arguments in calls:
            invoke = node.submit if function[0] == "!" else node.evaluate
            ends.append(
                await invoke(function.lstrip("!"), *arguments, transient={"value": "secret"})
            )
            await node.sleep(0.2)

    fabric = {
        "chaincode": str(chaincode),
        "chaincodeName": "cc",
        "organizations": 2,
        "orderers": 1,
        "BatchTimeout": "100ms",
        **fabric,
    }
    return ends, il.run(
        {"network": {"fidelity": "message"}, "fabric": fabric}, devices={"device": device}
    )


def tables(result):
    return [
        (result.folder / f"{name}.csv").read_text()
        for name in ("transactions", "blocks", "resources")
    ]


@needs_node
def test_the_contract_in_javascript_gives_the_same_tables_as_its_twin_in_cpp(examples):
    calls = [
        ("!Fill", 0, 205),
        ("!Put", "a", "é" * 300_000),
        ("Get", "a"),
        ("!PutT", "b"),
        ("Get", "b"),
        ("!GetPut", "b", "c", "1"),
        ("!Del", "c"),
        ("Get", "c"),
        ("Noop",),
        ("!RangePut", "k", "l", "sum"),
        *(("Range", "k", f"k{count:06}") for count in (0, 99, 100, 101, 200)),
        ("RangePage", "k", "l", 150, ""),
        ("RangePage", "k", "l", 150, "k000150"),
        ("!Call", "other", "Put", "x", "1"),
        ("Call", "other", "Get", "x"),
    ]
    (real, first), (built_in, second) = (
        run(chaincode, calls, chaincodes={"other": {"chaincode": "key-value"}})
        for chaincode in (examples / "key-value", "key-value")
    )

    assert all(real), [end.error for end in real]
    assert real == built_in and tables(first) == tables(second)
    counts = [end.value.split()[0] for end in real[10:17]]
    assert counts == ["0", "99", "100", "101", "200", "150", "55"]


def compare_with_twin(examples, calls, **fabric):
    """@return what the contract in JavaScript answers to the calls, which must be what the built-in
    chaincode does
    """
    real, built_in = (
        [(end.code, end.value) for end in run(chaincode, calls, organizations=1, **fabric)[0]]
        for chaincode in (examples / "key-value", "key-value")
    )
    assert real == built_in and {code for code, _ in real} <= {"OK", "VALID"}
    return [value for _, value in real]


@needs_node
def test_the_contract_sets_and_reads_the_policy_of_a_key(examples):
    calls = [
        ("!Put", "a", "1"),
        ("Endorsers", "a", ""),
        ("!SetEP", "a", "Org2MSP"),
        ("Endorsers", "a", ""),
        ("!Put", "a", "2"),
    ]
    ends, _ = run(examples / "key-value", calls, chaincodeProcess="shared")

    assert all(ends) and (ends[1].value, ends[3].value) == ("", "Org2MSP")


@needs_node
def test_the_contract_keeps_private_data_as_its_twin_does(examples):
    collection = "_implicit_org_Org1MSP"
    values = compare_with_twin(
        examples,
        [
            ("!PutPrivate", collection, "a"),
            ("!PutPrivate", collection, "b"),
            ("GetPrivate", collection, "a"),
            ("GetPrivateHash", collection, "a"),
            ("RangePrivate", collection, "a", "z"),
            ("!SetPrivateEP", collection, "a", "Org1MSP"),
            ("!DelPrivate", collection, "a"),
            ("!PurgePrivate", collection, "b"),
            ("RangePrivate", collection, "a", "z"),
        ],
        version="2.5",
    )

    assert values[2:5] == ["secret", hashlib.sha256(b"secret").hexdigest(), "2 12"]
    assert values[-1] == "0 0"


@needs_node
def test_the_contract_runs_on_a_bft_channel_with_public_and_private_data(examples):
    collection = "_implicit_org_Org1MSP"
    calls = [
        ("!Put", "a", "1"),
        ("Get", "a"),
        ("!PutPrivate", collection, "b"),
        ("GetPrivate", collection, "b"),
    ]
    values = compare_with_twin(examples, calls, OrdererType="BFT", orderers=4)

    assert (values[1], values[3]) == ("1", "secret")


@needs_node
def test_the_contract_queries_couchdb_as_its_twin_does(examples):
    query = json.dumps({"selector": {"Size": 3}})
    values = compare_with_twin(
        examples,
        [("!Fill", 0, 30), ("Query", query), ("QueryPage", query, 2, "")],
        stateDatabase="CouchDB",
    )

    assert [value.split()[0] for value in values[1:]] == ["3", "2"]


@needs_node
def test_the_contract_sees_its_history_its_proposal_its_client_and_its_peer(examples):
    organizations = [{"name": "Org1", "peers": 1, "attributes": {"role": "auditor"}}]
    ends, _ = run(
        examples / "key-value",
        [
            ("!Put", "a", "1"),
            ("!Del", "a"),
            ("History", "a"),
            ("Proposal",),
            ("Call", "absent", "Get", "a"),
        ],
        organizations=organizations,
    )
    history, proposal = (json.loads(end.value) for end in ends[2:4])

    assert [(change["txId"], change["value"], change["isDelete"]) for change in history] == [
        (ends[1].id, "", True),
        (ends[0].id, "1", False),
    ]
    assert history[0]["seconds"] >= history[1]["seconds"] > 1e9
    assert (proposal["txId"], proposal["role"], proposal["peer"]) == (
        ends[3].id,
        "auditor",
        "Org1MSP",
    )
    assert len(proposal["nonce"]) == 48
    assert proposal["signatureBytes"] >= 70
    assert "CN=" in proposal["client"]
    assert f"INVOKE_CHAINCODE failed: transaction ID: {ends[4].id}: " in ends[4].error


@needs_node
def test_a_range_that_is_left_early_is_read_to_the_end_of_its_latest_page_only(examples):
    """A peer sends 100 results and reads one more (query_response_generator.go), so only these can
    conflict.
    """
    last_read = {1: 100, 100: 100, 101: 200, 200: 200}  # by the results that the contract takes
    ends = []

    async def device(node):
        await node.submit("Fill", 0, 250)
        for taken, last in last_read.items():
            for changed in (last, last + 1):
                await node.sleep(1)
                write = node.submit("Put", f"k{changed:06}", "new")
                await node.sleep(0.2)
                ends.append((await node.submit("FirstPut", "k", "l", taken, "first")).code)
                await write

    il.run(
        {
            "network": {"fidelity": "message"},
            "fabric": {"chaincode": str(examples / "key-value"), "organizations": 1},
        },
        devices={"device": device},
    )

    assert ends == ["PHANTOM_READ_CONFLICT", "VALID"] * len(last_read)


@needs_node
def test_writes_that_are_not_awaited_do_not_reach_the_next_endorser_of_a_shared_process(examples):
    calls = [
        *(("!Forget", f"a{number}", "b", "c", "d") for number in range(10)),
        ("Get", "a9"),
        ("Range", "b", "e"),
    ]
    ends, result = run(examples / "key-value", calls, chaincodeProcess="shared")

    assert all(ends) and [end.value for end in ends[-2:]] == ["written", "0 0"]
    # There is one warning, not one for each key.
    (late,) = (line for line in result.manifest["warnings"] if "is an await missing?" in line)
    assert 'for the key "b" after its function Forget had' in late


@needs_node
def test_an_unhandled_rejection_is_warned_of_with_its_reason_and_its_log(examples):
    source = examples / "meters" / "index.js"
    source.write_text(
        source.read_text().replace(
            "async Total(ctx) {", "async Total(ctx) { Promise.reject('lost');"
        )
    )
    ends, result = run(examples / "meters", [("Total",), ("Total",)], organizations=1)

    (warning,) = result.manifest["warnings"]
    assert all(ends) and "unhandled promise rejection (lost); see logs/cc.peer1.org1.log" in warning
    assert "lost" in (result.folder / "logs/cc.peer1.org1.log").read_text()
    assert next(chaincode_times.show(result.folder)).tables[0].rows == [[warning]]  # of the report


@needs_node
def test_only_couchdb_refuses_the_empty_key_that_the_shim_for_node_lets_pass(examples):
    """ValidateKeyValue of stateleveldb.go and of statecouchdb.go."""
    level, couch = (
        run(
            examples / "key-value",
            [("!Put", "", "1"), ("Get", "")],
            organizations=1,
            stateDatabase=database,
        )[0]
        for database in ("goleveldb", "CouchDB")
    )

    assert level[1].value == "1"
    assert "Empty string is not supported as a key by couchdb" in couch[0].error


@contextlib.contextmanager
def service_of(folder):
    """Runs a contract as a service, and yields its port."""
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    arguments = [
        MODULES / ".bin" / "fabric-chaincode-node",
        "server",
        f"--chaincode-address=127.0.0.1:{port}",
        "--chaincode-id=cc",
    ]
    with subprocess.Popen(arguments, cwd=folder, stdout=subprocess.PIPE, text=True) as service:
        try:
            next(line for line in service.stdout if "Bootstrap process completed" in line)
            yield port
        finally:
            service.kill()


@needs_node
def test_a_contract_that_runs_as_a_service_is_reached_at_its_address(examples):
    with service_of(examples / "key-value") as port:
        counts = [
            run(f"{host}:{port}", [("Count",)])[0][0].value for host in ("127.0.0.1", "localhost")
        ]

    assert counts == ["1", "2"]


@needs_node
def test_a_program_that_listens_instead_of_dialing_is_recognized(examples):
    program = examples / "key-value" / "service.sh"
    program.write_text(
        f'#!/bin/sh\nexec "{MODULES}/.bin/fabric-chaincode-node" server '
        "--chaincode-address=$CHAINCODE_SERVER_ADDRESS --chaincode-id=$CHAINCODE_ID\n"
    )
    program.chmod(0o755)

    assert run(program, [("!Put", "a", "1"), ("Get", "a")], organizations=1)[0][1].value == "1"


MACHINE_CONTRACT = """
const { Contract } = require('fabric-contract-api');
const { X509Certificate } = require('crypto');
class Machine extends Contract {
    Seconds() { return Math.floor(Date.now() / 1000); }
    Day() { return new Date().toDateString(); }
    Text() { return Date(); }
    Host() { return require('os').hostname(); }
    Timestamp(ctx) { return ctx.stub.getDateTimestamp().toISOString(); }
    IsValid(ctx) {
        const { validFrom, validTo } = new X509Certificate(ctx.clientIdentity.getIDBytes());
        return new Date(validFrom) < new Date() && new Date() < new Date(validTo);
    }
    IsDate() {
        class Own extends Date {}
        return new Own() instanceof Own && new Date(0).constructor === Date && +new Date(0) === 0;
    }
}
module.exports.contracts = [Machine];
"""


@needs_node
def test_endorsers_disagree_on_their_machines_but_not_on_the_transaction(examples):
    (examples / "meters" / "index.js").write_text(MACHINE_CONTRACT)
    functions = ["Seconds", "Day", "Text", "Host", "Timestamp", "IsValid", "IsDate"]
    ends, result = run(
        examples / "meters",
        [(f"!{function}",) for function in functions],
        startDate=datetime.date.today().isoformat(),
    )

    assert [end.code for end in ends] == ["ABORTED"] * 4 + ["VALID"] * 3
    assert [end.value for end in ends[5:]] == ["true", "true"]
    assert set(result.disagreements["function"]) == set(functions[:4])


@needs_node
def test_a_service_that_ends_fails_its_calls_but_not_the_run(examples):
    source = examples / "meters" / "index.js"
    source.write_text(MACHINE_CONTRACT.replace("Text() {", "Text() { process.exit(1);"))
    with service_of(examples / "meters") as port:
        ends, _ = run(f"127.0.0.1:{port}", [("Text",), ("Day",)], organizations=1)

    assert ends[0].error.endswith("chaincode stream terminated")
    assert "could not launch chaincode" in ends[1].error


@needs_node
def test_the_meters_show_their_hot_key_and_their_clock(examples):
    result = il.run(
        il.Scenario.load(examples / "meters.yaml").set("fabric.chaincodeProcess", "shared")
    )
    rows = result.transactions
    succeeded = rows[rows["code"] == "VALID"].groupby("round", observed=True).size()

    assert succeeded["own-key"] == 100
    # One transaction succeeds in each block.
    assert succeeded["hot-key"] == len(set(rows[rows["round"] == "hot-key"]["block"].dropna()))
    assert set(result.conflicts["key"]) == {"total"}
    assert succeeded.get("clock", 0) < 100  # two calls may fall into the same millisecond


@needs_node
def test_the_commands_of_the_page_work_in_turn_with_its_one_scenario(
    examples, tmp_path, monkeypatch, capsys
):
    page = (ROOT / "doc" / "chaincode.rst").read_text(encoding="utf-8")
    (scenario,) = re.findall(r"code-block:: yaml\n\n((?:   .*\n)+)", page)
    (tmp_path / "contract.yaml").write_text(
        textwrap.dedent(scenario).replace("examples/chaincode/", "examples/")
    )
    monkeypatch.chdir(tmp_path)
    first, second, search, crash = commands_in(page.partition("\nSources\n")[0])
    said = []
    # A whole search takes minutes.
    for arguments in (first, second, [*search, "--as-written", "--tries", "1"], crash):
        assert cli.main(arguments) == 0, capsys.readouterr()
        said.append(" ".join(capsys.readouterr().out.split()))

    assert "failed:" not in said[0] and 'are on "total"' in said[1] and "tps" in said[2]
    codes = il.Result(tmp_path / "results" / "second").transactions["code"]
    assert (codes != "VALID").mean() == pytest.approx(0.9, abs=0.02)
    assert re.search(r"failed: \d+ transactions of load: UNAVAILABLE", said[3])


@pytest.mark.skipif(not shutil.which("go"), reason="needs Go")
def test_the_counter_in_go(examples):
    """Go's shim is in no package of Debian or conda-forge, so this runs only where its modules are
    on the machine.
    """
    if subprocess.run(
        ["go", "mod", "tidy"],
        cwd=examples / "counter",
        capture_output=True,
        env={**os.environ, "GOPROXY": "off", "GOTOOLCHAIN": "local"},
    ).returncode:
        pytest.skip("needs fabric-chaincode-go in Go's module cache")
    ends, _ = run(
        examples / "counter",
        [("!Add", "a", "b"), ("!Add", "a"), ("Get", "a"), ("Get", "b")],
        version="3.1",
    )

    assert [end.value for end in ends[2:]] == ["2", "1"]
