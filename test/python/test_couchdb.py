# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What CouchDB costs, held to the measured runs and to its attributes, and how a scenario names it
and its indexes.
"""

import json
from pathlib import Path

import pytest

import in_process
import iotledger as il
from iotledger import cli
from iotledger.reproduce import couchdb

ROOT = Path(__file__).resolve().parents[2]
BY_OWNER = '{"selector": {"Owner": "o1"}}'
OWN = "_implicit_org_Org1MSP"


def scenario(**fabric):
    return {
        "network": {"fidelity": "message"},
        "fabric": {
            "chaincode": "key-value",
            "stateDatabase": "couchdb",
            "organizations": 1,
            "orderers": 1,
            "BatchTimeout": "100ms",
            **fabric,
        },
    }


def workload(function, *arguments, count=1, rate=20):
    return {
        "operations": {
            "call": {
                "function": function,
                "arguments": list(arguments),
                "readOnly": function != "Put",
            }
        },
        "rounds": [
            {
                "label": "calls",
                "operation": "call",
                "txNumber": count,
                "rateControl": {"type": "fixed-rate", "opts": {"tps": rate}},
            }
        ],
    }


def profile(folder, **costs):
    path = folder / "costs.yaml"
    path.write_text(
        json.dumps({"name": "own", "description": "a test", "library": "none", "couchdb": costs})
    )
    return str(path)


@pytest.mark.long
def test_the_measured_runs_are_met(tmp_path):
    rows = couchdb.compare(tmp_path / "others", 1, ("1000 keys", "saturated"), repetitions=1)
    rows += couchdb.compare(tmp_path / "commit", 1, ("commit",))  # a difference of few blocks

    # Where LevelDB was measured too, only the difference or the ratio tells of CouchDB: the rest is
    # Fabric 2.4.3's.
    of_leveldb = {(row.source, row.item) for row in rows if row.condition == "LevelDB"}
    of_couchdb = [row for row in rows if (row.source, row.item) not in of_leveldb]
    assert len(of_couchdb) == 12 and {row.role for row in of_couchdb} == {"fit", "check"}
    for row in of_couchdb:  # a single repetition of a few dozen reads varies more
        assert abs(row.error_percent) <= (55 if row.source.startswith("1000 keys") else 30), row


def test_a_long_range_has_the_measured_time_if_the_chaincode_only_counts_its_results(tmp_path):
    shipped = (ROOT / "profiles/fabric/epyc-2-core.yaml").read_text(encoding="utf-8")
    (tmp_path / "counting.yaml").write_text(
        shipped.replace("RangeResult: 54us", "RangeResult: 0us"), encoding="utf-8"
    )
    counting = couchdb.make_scenario("1000 keys", "LevelDB").set(
        "fabric.costs", str(tmp_path / "counting.yaml")
    )

    latencies = il.run(counting).transactions.groupby("round")["latency_s"].mean()

    assert latencies["range of 1000"] == pytest.approx(0.00876, rel=0.25)


@pytest.mark.parametrize("size, expected", [(64, [1, 0, 1, 1, 0, 1, 0]), (0, [1] * 7)])
def test_the_cache_fills_by_reading_holds_no_absent_key_and_is_lost_in_a_crash(
    tmp_path, size, expected
):
    reads = []

    async def caller(node):
        async def read(*keys):
            for key in keys:
                reads.append(round((await node.evaluate("Get", key)).latency))

        await node.submit("Put", "a", "1")
        await read("a", "a", "absent", "absent")
        await node.submit("Put", "a", "2")
        await read("a")
        await node.sleep(60)
        await read("a", "a")

    il.run(
        {
            **scenario(costs=profile(tmp_path, Read="1s"), couchDBConfig={"cacheSize": size}),
            "faults": [{"type": "crash", "node": "peer1.org1", "at": "20s", "until": "21s"}],
        },
        devices={"caller": caller},
    )

    assert reads == expected


def seconds_of(calls, tmp_path, cores=1, **costs):
    """Submits calls one after the other. Returns the latency of each, in whole seconds."""
    seconds = []

    async def caller(node):
        for call in calls:
            outcome = await (node.evaluate if call[0].startswith("Get") else node.submit)(
                *call, transient={"v": "1"}
            )
            assert outcome, outcome.error
            seconds.append(round(outcome.latency))

    il.run(
        {**scenario(costs=profile(tmp_path, **costs)), "hosts": {"peer": {"cores": cores}}},
        devices={"caller": caller},
    )
    return seconds


def test_once_a_key_has_had_a_policy_written_keys_are_read_at_endorsement_validation_and_commit(
    tmp_path,
):
    calls = [
        (("Put", "a", 1), 0),
        (("PutEP", "b", 1, "Org1MSP"), 0),
        (("Put", "new", 1), 3),
        (("Put", "a", 2), 1),
        (("Put", "a", 3), 0),
        (("Del", "b"), 1),
        (("Del", "b"), 2),
        (("PutPrivate", OWN, "k"), 3),
    ]

    assert seconds_of([call for call, _ in calls], tmp_path, Read="1s") == [
        reads for _, reads in calls
    ]


def test_peers_that_validated_a_key_s_policy_return_the_same_bytes_as_its_endorser():
    value, outcomes = '{"b": 1, "a": 2}', []

    async def caller(node):
        await node.submit("PutEP", "k", "{}", "Org1MSP")
        await node.submit("GetPut", "k", "k", "{}", endorsers=["Org1MSP"])
        await node.submit("Put", "k", value)
        await node.sleep(1)
        outcomes.extend(
            [
                (await node.evaluate("Get", "k", endorsers=[msp])).value
                for msp in ("Org1MSP", "Org2MSP")
            ]
        )

    il.run(scenario(organizations=2), devices={"caller": caller})

    assert outcomes == [value, value]


def test_a_private_read_takes_two_requests(tmp_path):
    assert seconds_of(
        [("GetPrivate", OWN, "absent"), ("GetPrivateHash", OWN, "absent")], tmp_path, Read="1s"
    ) == [2, 1]


@pytest.mark.parametrize("cores, seconds", [(1, 4), (4, 2)])
def test_a_commit_writes_its_databases_in_parallel(tmp_path, cores, seconds):
    """A collection has one database for values and one for hashes. Each gets a lookup and then an
    update.
    """
    assert seconds_of([("PutPrivate", OWN, "k")], tmp_path, cores, Lookup="1s", Update="1s") == [
        seconds
    ]


def test_a_query_waits_for_its_index_unless_couchdb_has_had_time_to_update_it(tmp_path):
    async def caller(node):
        for first, pause in ((0, 0), (200, 10)):
            await node.submit("Fill", first, 200)
            await node.sleep(pause)
            for _ in range(2):
                await node.evaluate("Query", BY_OWNER)

    costs = profile(tmp_path, IndexDocument="10ms")
    result = il.run(scenario(costs=costs, indexes="Owner"), devices={"caller": caller})

    # The queries run on one core.
    assert list(result.queries["duration_s"]) == pytest.approx([2.01, 0.01, 0.01, 0.01], abs=0.005)
    databases = result.resources[result.resources["role"] == "couchdb"]
    assert databases["process_cpu_s"].sum() == pytest.approx(4, abs=0.4)


def test_a_range_is_fetched_in_batches(tmp_path):
    requests = []

    async def caller(node):
        await node.submit("Fill", 0, 25)
        for call in (
            ("Range", "", ""),
            ("Range", "k000000", "k000010"),
            ("Range", "x", "y"),
            ("RangePage", "", "", 12, ""),
        ):
            requests.append(round((await node.evaluate(*call)).latency))

    il.run(
        scenario(costs=profile(tmp_path, Range="1s"), couchDBConfig={"internalQueryLimit": 10}),
        devices={"caller": caller},
    )

    assert requests == [3, 1, 1, 2]


@pytest.mark.long
def test_the_shipped_scenario_names_the_query_without_an_index(tmp_path, capsys):
    path = ROOT / "scenarios/fabric-couchdb.yaml"
    assert cli.main(["run", str(path), "--out", str(tmp_path), "--jobs", "1"]) == 0

    printed = " ".join("".join(capsys.readouterr()).split())
    assert printed.count("no index serves") == 1
    assert "examined up to 2,100 documents, and returned 10" in printed
    assert "Rich queries" in (tmp_path / "report.html").read_text(encoding="utf-8")
    rows = il.Result(tmp_path).queries.fillna("")
    assert {*rows[["index", "examined", "returned"]].itertuples(index=False, name=None)} == {
        ("Owner", 10, 10),
        ("", 2100, 10),
    }


@pytest.mark.long
@pytest.mark.parametrize(
    "costs, call, cores, words",
    [
        ({"Read": "50ms"}, ("Get", "absent"), 1, "of its load is CouchDB"),
        (
            {"Savepoint": "500ms"},
            ("Put", "k${index}", "v"),
            8,
            "the commit of blocks to CouchDB at peer1.org1",
        ),
    ],
)
def test_couchdb_is_named_as_the_bottleneck(tmp_path, capsys, costs, call, cores, words):
    path = tmp_path / "full.yaml"
    path.write_text(
        json.dumps(
            {
                **scenario(costs=profile(tmp_path, **costs)),
                "hosts": {"peer": {"cores": cores}},
                "workload": workload(*call, count=120, rate=25),
            }
        )
    )

    assert cli.main(["run", str(path), "--out", str(tmp_path / "out")]) == 0

    printed = " ".join(capsys.readouterr().out.split())
    assert words in printed.partition("bottleneck: ")[2].partition("trust: ")[0]


@pytest.mark.parametrize(
    "written, resolved", [("couchdb", "CouchDB"), ("goleveldb", "LevelDB"), ("leveldb", "LevelDB")]
)
def test_spellings(written, resolved):
    parsed = il.Scenario.of({**scenario(stateDatabase=written), "workload": workload("Get", "a")})

    assert parsed.get("fabric.stateDatabase") == resolved


@pytest.mark.parametrize(
    "index, expected",
    [
        ({"field": "a"}, "index, ddoc, name or type, not field"),
        ({"fields": []}, "at least one entry in fields"),
        ({"fields": [{"a": "up"}]}, "Invalid sort direction"),
        ({"fields": "a", "type": "text"}, "the type json"),
        ({"fields": "a", "partial_filter_selector": {"a": {"$like": 1}}}, "Invalid operator"),
        ({"fields": "a", "collection": "secret"}, f"a collection of the chaincode .*{OWN}.*secret"),
    ],
)
def test_a_wrong_index_is_refused_before_the_run(index, expected):
    with pytest.raises(ValueError, match=f"fabric.indexes: expected .*{expected}"):
        il.Scenario.of({**scenario(indexes=[index]), "workload": workload("Get", "a")})


@pytest.mark.parametrize("folder", ["indexes", "collections/secrets/indexes"])
def test_the_indexes_in_a_chaincode_s_folder_are_read(tmp_path, folder):
    (tmp_path / "package.json").write_text(
        '{"name": "own", "scripts": {"start": "fabric-chaincode-node start"}}'
    )
    path = tmp_path / "META-INF/statedb/couchdb" / folder / "owner.json"
    path.parent.mkdir(parents=True)
    written = {**scenario(chaincode=str(tmp_path)), "workload": workload("Get", "a")}
    path.write_text('{"index": {"fields": ["owner"]},\r\n"type": "json"}\r\n', encoding="utf-8-sig")
    il.Scenario.of(written)

    path.write_text('{"index": {"field": ["owner"]}}')

    with pytest.raises(
        ValueError, match="owner.json: fabric.indexes: expected fields or partial_filter_selector"
    ):
        il.Scenario.of(written)


# Fabric v3.1.4, internal/ccmetadata/validators.go and statecouchdb.go
# (ProcessIndexesForChaincodeDeploy)
@pytest.mark.parametrize(
    "name, fields, said",
    [
        (
            "indexes/a.json",
            [{"a": "asc"}, {"b": "desc"}],
            "ignored, as on a real peer: expected a value of fields",
        ),
        ("indexes/a.json", [{"a": "DESC"}], "ignored, as on a real peer"),
        ("a.json", ["a"], "Fabric does not package a chaincode with this file"),
        ("index/a.json", ["a"], "Fabric does not package a chaincode with this file"),
    ],
)
def test_an_index_file_that_has_no_effect_gets_a_warning(tmp_path, name, fields, said):
    (tmp_path / "package.json").write_text("{}")
    path = tmp_path / "META-INF/statedb/couchdb" / name
    path.parent.mkdir(parents=True)
    path.write_text(json.dumps({"index": {"fields": fields}}))
    (tmp_path / "s.yaml").write_text(
        json.dumps({**scenario(chaincode="."), "workload": workload("Get", "a")})
    )

    printed, warned, code = in_process.call("check", tmp_path / "s.yaml", cwd=tmp_path)

    assert code == 0 and said in " ".join((printed + warned).split())
