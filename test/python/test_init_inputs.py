# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A copy made by `init --from` names the same files, folders, programs and plug-ins."""

import json
from pathlib import Path

import pytest

import iotledger as il
from iotledger import cli

RATE = "rateControl: { type: fixed-rate, opts: { tps: 5 } }"
ROUNDS = f"rounds: [{{ label: a, operation: CreateAsset, txNumber: 2, {RATE} }}]"
MODULE_ROUNDS = f"rounds: [{{ label: a, module: load/a.js, txNumber: 2, {RATE} }}]"
WORKLOAD = f"workload: {{ {ROUNDS} }}\n"
TRAFFIC = "traffic: { publishers: { count: 1 } }\n"
COLLECTION = {
    "name": "c",
    "policy": "OR('Org1MSP.member')",
    "requiredPeerCount": 0,
    "maxPeerCount": 1,
}
FILES = {
    "META-INF/statedb/couchdb/indexes/owner.json": '{"index": {"fields": ["owner"]}}',
    "contract/package.json": '{"scripts": {"start": "fabric-chaincode-node start"}}',
    "load/a.js": "",
    "bench.yaml": "test: { workers: { number: 1 }, rounds: "
    f"[{{ label: a, txNumber: 2, workload: {{ module: load/a.js }}, {RATE} }}] }}",
    "c.json": json.dumps([COLLECTION]),
    "link.yaml": (Path(il.__file__).parents[2] / "profiles/links/nb-iot.yaml").read_text(),
    "rates-0.txt": "100\n200\n",
    "mine.py": "",
    # These have the names of values that are no paths.
    "key-value/package.json": "{}",
    "owner/x": "",
    "a/b": "",
}


@pytest.mark.parametrize("target", ["copy.yaml", "study/below/copy.yaml"])
@pytest.mark.parametrize(
    "text",
    [
        "fabric: { stateDatabase: CouchDB, indexes: ./META-INF }\n" + WORKLOAD,
        "fabric.indexes: META-INF\nfabric.stateDatabase: CouchDB\n" + WORKLOAD,
        "fabric: { stateDatabase: CouchDB, indexes: [owner], chaincode: key-value }\n" + WORKLOAD,
        "fabric: { chaincodes: { more: { chaincode: contract, collections: c.json } } }\n"
        + WORKLOAD,
        "fabric: {}\nsweep: { fabric.chaincode: [./contract, 'mine:Contract'] }\n"
        "workload: { operations: { CreateAsset: { function: f } }, " + ROUNDS + " }",
        f"fabric: {{}}\nworkload: {{ {MODULE_ROUNDS} }}\n",
        f"fabric: {{}}\nworkload: {{ workspace: ., {MODULE_ROUNDS} }}\n",
        "{ fabric: {}, workload: { caliper: bench.yaml } }\n",
        "fabric: {}\nworkload: { caliper: bench.yaml, modules: { load/a.js: CreateAsset } }\n",
        "fabric: {}\n"
        + WORKLOAD.replace(
            RATE, "rateControl: { type: replay-rate, opts: { pathTemplate: rates-<C>.txt } }"
        ),
        "network: { link: link.yaml }\n" + TRAFFIC,
        "devices: { meter: { program: 'mine:meter', parameters: { program: a/b } } }\n",
    ],
)
def test_a_copy_means_the_same_as_its_source(tmp_path, monkeypatch, text, target):
    monkeypatch.chdir(tmp_path)
    for name, content in {**FILES, "scenario.yaml": text}.items():
        Path("study", name).parent.mkdir(parents=True, exist_ok=True)
        Path("study", name).write_text(content)
    source = il.Scenario.load("study/scenario.yaml").set("name", "copy")

    assert cli.main(["init", target, "--from", "study/scenario.yaml"]) == 0

    copy = il.Scenario.load(target)
    assert copy.to_yaml() == source.to_yaml()
    assert len(copy.warnings) == len(source.warnings)
