# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Fabric's SDK writes private data, and receives it with the block."""

import json
import subprocess

from served import EXAMPLES, NODE, Served, needs_node

SCENARIO = """
fabric:
  chaincode: key-value
  organizations: 2
  orderers: 1
  BatchTimeout: 200ms
  collections:
    - { name: shared, policy: "OR('Org1MSP.member', 'Org2MSP.member')" }
    - { name: forPeers, policy: "OR('Org1MSP.peer', 'Org2MSP.peer')" }
"""
APPLICATION = """
const { client, network } = require(process.argv[1])(process.argv[2]);
(async () => {
    const events = await network.getBlockAndPrivateDataEvents({ startBlock: 2n });
    for (const name of ['shared', 'forPeers']) {
        await network.getContract('key-value')
            .submit('PutPrivate', { arguments: [name, 'price'], transientData: { v: 'secret' } });
    }
    const seen = [];
    for await (const event of events) {
        const set = event.getPrivateDataMapMap().get(0)
            ?.getNsPvtRwsetList()[0].getCollectionPvtRwsetList()[0];
        const hasValue = (bytes) => Buffer.from(bytes).includes('secret');
        const isInBlock = hasValue(event.getBlock().serializeBinary());
        seen.push([isInBlock, set?.getCollectionName(), set && hasValue(set.getRwset())]);
        if (seen.length === 2) break;
    }
    events.close();
    console.log(JSON.stringify(seen));
})().finally(() => client.close());
"""


@needs_node
def test_only_a_member_gets_private_data_with_the_block(tmp_path):
    with Served(tmp_path, SCENARIO, "--fabric", 0) as served:
        done = subprocess.run(
            ["node", "-e", APPLICATION, EXAMPLES / "connect.js", served.files],
            env=NODE,
            capture_output=True,
            text=True,
            timeout=200,
        )
        served.stop()

    assert done.returncode == 0, done.stderr
    assert json.loads(done.stdout) == [[False, "shared", True], [False, None, None]]
