# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The result of `serve` names what endorsers disagreed on in a real application's transaction."""

import subprocess

from served import EXAMPLES, NODE, Served, needs_node

CHAINCODE = """
import time

class Clock:
    def stamp(self, state, key):
        state[key] = time.time_ns()
"""
APPLICATION = """
const { client, network } = require(process.argv[1])(process.argv[2]);
network.getContract('Clock').submitTransaction('stamp', 'door')
    .catch((error) => console.log(error.transactionId)).finally(() => client.close());
"""


@needs_node
def test_function_and_key_of_a_real_applications_transaction_are_named(tmp_path):
    (tmp_path / "own.py").write_text(CHAINCODE)
    scenario = "fabric: { chaincode: 'own:Clock', organizations: 2, orderers: 1 }\n"
    with Served(tmp_path, scenario, "--fabric", 0) as served:
        done = subprocess.run(
            ["node", "-e", APPLICATION, EXAMPLES / "connect.js", served.files],
            env=NODE,
            capture_output=True,
            text=True,
            timeout=200,
            check=True,
        )
        served.stop()

    (row,) = served.table("disagreements")
    assert [row[column] for column in ("transaction", "function", "key", "cause", "client")] == [
        done.stdout.strip(),
        "stamp",
        "door",
        "chaincode",
        "",
    ]
    assert '"stamp" of Clock is not deterministic' in served.stdout
    assert "1 proposal of real programs: endorsers disagreed" in served.stdout
