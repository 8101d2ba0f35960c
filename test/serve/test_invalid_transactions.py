# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The result of `serve` has the invalid transactions that a real application was told of."""

import json
import subprocess

from served import EXAMPLES, NODE, Served, needs_node
from test_fabric_programs import CHAINCODE

# All are endorsed before any is submitted, so only the first that commits is valid.
APPLICATION = """
const { client, network } = require(process.argv[1])(process.argv[2]);
const endorse = (key, options) =>
    network.getContract('Counter')
        .newProposal('add', { arguments: [key, '1'], ...options })
        .endorse();
const alone = { endorsingOrganizations: ['Org1MSP'] };
Promise.all([endorse('door'), endorse('door'), endorse('door'), endorse('own', alone)])
    .then((all) => Promise.all(all.map(async (transaction) =>
        (await (await transaction.submit()).getStatus()).code)))
    .then((codes) => console.log(JSON.stringify(codes))).finally(() => client.close());
"""
ENROLLED = """
const { Gateway } = require('fabric-network-2');
const profile = require(
    `${process.argv[2]}/peerOrganizations/org1.example.com/connection-org1.json`);
const enroll = require(process.argv[1]);
enroll(profile, { enrollmentID: 'meter7', affiliation: 'org1' }).then(async ({ identity }) => {
    const gateway = new Gateway();
    await gateway.connect(profile, { identity, discovery: { enabled: false } });
    const network = await gateway.getNetwork('mychannel');
    const transaction = network.getContract('Counter').createTransaction('add');
    await transaction.setEndorsingPeers(network.getChannel().getEndorsers('Org1MSP'))
        .submit('own', '1')
        .catch((error) => console.log(JSON.stringify(error.transactionCode)));
    process.exit();
});
"""
SCENARIO = """
network: { fidelity: message, transport: tls }
fabric:
  chaincode: 'own:Counter'
  organizations: 2
  orderers: 1
  BatchTimeout: 100ms
  startDate: %s
"""
WORKLOAD = """
workload:
  operations: { add: { function: add, arguments: [gate, "1"] } }
  rounds:
    - { label: r, operation: add, txNumber: 5,
        rateControl: { type: fixed-rate, opts: { tps: 1000 } } }
"""


def call(application, module, served):
    return json.loads(
        subprocess.run(
            ["node", "-e", application, EXAMPLES / module, served.files],
            env=NODE,
            check=True,
            capture_output=True,
            text=True,
            timeout=200,
        ).stdout.splitlines()[-1]
    )


@needs_node
def test_conflicts_and_other_invalid_transactions_are_counted_and_their_keys_named(tmp_path):
    (tmp_path / "own.py").write_text(CHAINCODE)
    with Served(tmp_path, SCENARIO % "2025-06-01", "--fabric", 0) as served:
        # The numbers are values of TxValidationCode.
        assert sorted(call(APPLICATION, "connect.js", served)) == [0, 10, 11, 11]
        assert call(ENROLLED, "enroll.js", served) == "ENDORSEMENT_POLICY_FAILURE"
        served.stop()

    assert [
        [row[column] for column in ("round", "client", "operation", "code", "key")]
        for row in served.table("conflicts")
    ] == [["guests", "User1@org1.example.com", "add", "MVCC_READ_CONFLICT", "door"]] * 2
    assert "ENDORSEMENT_POLICY_FAILURE in add by meter7" in served.stderr
    for code in ("MVCC_READ_CONFLICT", "ENDORSEMENT_POLICY_FAILURE"):
        assert f"2 transactions of real programs: {code}" in served.stdout
    assert 'read conflicts of guests are on "door"' in served.stdout
    assert "By key" in (served.out / "report.html").read_text(encoding="utf-8")
    served.check_replay()


def test_conflicts_of_simulated_clients_are_not_those_of_real_programs(tmp_path):
    (tmp_path / "own.py").write_text(CHAINCODE)
    with Served(
        tmp_path,
        SCENARIO % "2026-01-01" + WORKLOAD,
        "--fabric",
        0,
        "--duration",
        "30s",
        "--speed",
        100,
    ) as served:
        served.wait()

    assert {row["round"] for row in served.table("conflicts")} == {"r"}
    assert "real programs:" not in served.stdout
