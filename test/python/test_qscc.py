# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Simulated clients read blocks through qscc. The rules and messages are those of Fabric's
core/scc/qscc/query.go.
"""

from pathlib import Path

import pytest

import iotledger as il

FABRIC = {"organizations": 2, "orderers": 1, "BatchTimeout": "200ms"}


def test_each_function_has_its_own_acl_and_names_what_is_missing():
    answers = {}

    async def reader(node):
        made = await node.submit("CreateAsset", "a", "blue", 5, "Tomoko", 300)
        for name, *call in (
            ("info", "GetChainInfo", "mychannel"),
            ("block", "GetBlockByNumber", "mychannel", made.block),
            ("last", "GetBlockByNumber", "mychannel", 2**64 - 1),
            ("of id", "GetBlockByTxID", "mychannel", made.id),
            ("denied", "GetTransactionByID", "mychannel", made.id),
            ("number", "GetBlockByNumber", "mychannel", "two"),
            ("hash", "GetBlockByHash", "mychannel", b"\xff"),
            ("channel", "GetChainInfo", "other"),
            ("argument", "GetBlockByTxID", "mychannel"),
        ):
            answers[name] = await node.evaluate(*call, chaincode="qscc")
        answers["made"] = made

    il.run(
        {
            "network": {"fidelity": "message"},
            "devices": {"reader": {"program": reader}},
            "fabric": {
                **FABRIC,
                "acls": {"qscc/GetTransactionByID": "/Channel/Application/Admins"},
            },
        }
    )

    made = answers["made"]
    # Field 1 of BlockchainInfo is the height.
    assert answers["info"].value[:2] == f"\x08{made.block + 1:c}"
    assert made.id in answers["block"].value
    assert answers["block"].value == answers["last"].value == answers["of id"].value
    for name, said in (
        ("denied", "access denied for [GetTransactionByID][mychannel]"),
        ("number", 'strconv.ParseUint: parsing "two": invalid syntax'),
        ("hash", "no such block hash [ff] in index"),
        ("channel", "Invalid chain ID, other"),
        ("argument", "missing 3rd argument for GetBlockByTxID"),
    ):
        assert not answers[name] and said in answers[name].error


def test_a_query_waits_for_no_commit(tmp_path):
    costs = (Path(__file__).parents[2] / "profiles" / "fabric" / "epyc-2-core.yaml").read_text()
    (tmp_path / "slow.yaml").write_text(costs.replace("WriteState: 100us", "WriteState: 500ms"))
    longest = {}

    async def reader(node):
        await node.submit("CreateAsset", "a", "blue", 5, "Tomoko", 300)
        for chaincode, *call in (("qscc", "GetChainInfo", "mychannel"), ("", "ReadAsset", "a")):
            node.submit("TransferAsset", "a", "Max")
            for _ in range(30):
                began = node.now
                assert await node.evaluate(*call, chaincode=chaincode)
                longest[chaincode] = max(longest.get(chaincode, 0), node.now - began)
                await node.sleep(0.05)

    il.run(
        {
            "network": {"fidelity": "message"},
            "devices": {"reader": {"program": reader}},
            "fabric": {**FABRIC, "costs": str(tmp_path / "slow.yaml")},
        }
    )

    assert longest["qscc"] < 0.1 and longest[""] > 0.4


@pytest.mark.parametrize("sdk", ["fabric-gateway", "fabric-network"])
def test_workload_reads_blocks(sdk):
    operation = {
        "chaincode": "qscc",
        "function": "GetBlockByNumber",
        "arguments": ["mychannel", "0"],
        "readOnly": True,
    }
    rounds = [
        {
            "label": "read",
            "operation": "read",
            "txNumber": 4,
            "rateControl": {"type": "fixed-rate", "opts": {"tps": 50}},
        }
    ]

    result = il.run(
        {
            "network": {"fidelity": "message"},
            "fabric": FABRIC,
            "workload": {"sdk": sdk, "operations": {"read": operation}, "rounds": rounds},
        }
    )

    assert list(result.transactions["code"]) == ["OK"] * 4
