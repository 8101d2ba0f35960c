# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What applications for the fabric-samples test network need: its ports, certificate authorities
and orderers.
"""

import base64
import contextlib
import csv
import http.client
import json
import socket
import ssl
import subprocess
from pathlib import Path

import pytest

from served import NODE, PROGRAM, Served, needs_node
from test_fabric_programs import CHAINCODE, node

LEDGER = (
    "fabric: { chaincode: 'own:Counter', chaincodeName: counter, "
    "BatchTimeout: 100ms, orderers: 2,\n"
    "          organizations: [{ name: Org1, peers: 2 }, { name: Org2, peers: 2 }] }\n"
    "serve: { warmUp: 10s, fabric: [{ peer: '*.org1' }, { peer: peer2.org2 }] }\n"
)


def ports_of(folder):
    """@return the port numbers by protocol and server"""
    return {
        (port["protocol"], port["server"]): int(port["address"].rpartition(":")[2])
        for port in json.loads((folder / "ports.json").read_text(encoding="utf-8"))
    }


@needs_node
@pytest.mark.parametrize("network", ["{ transport: tls }", "{ transport: tcp, fidelity: message }"])
def test_older_sdk_enrolls_discovers_submits_and_reads_blocks(tmp_path, network):
    (tmp_path / "own.py").write_text(CHAINCODE)
    with Served(tmp_path, f"network: {network}\n{LEDGER}", "--fabric", 0) as served:
        seen = json.loads(
            node(Path(__file__).with_name("network.js"), served.files).splitlines()[-1]
        )
        served.stop()

        ports = ports_of(served.files)
        assert seen.pop("discovered") == [  # peer1.org2 has no port
            f"orderer.example.com:{ports['orderer', 'orderer1']}",
            f"orderer2.example.com:{ports['orderer', 'orderer2']}",
            f"peer0.org1.example.com:{ports['fabric', 'peer1.org1']}",
            f"peer0.org2.example.com:{ports['fabric', 'peer2.org2']}",
            f"peer2.org1.example.com:{ports['fabric', 'peer2.org1']}",
        ]
        assert seen.pop("height") == 1 + max(int(row["number"]) for row in served.table("blocks"))
        assert (
            "Failed to get block number 99, error no such block number [99] in index"
            in seen.pop("missing")
        )
        assert seen == {
            "subject": ["OU=client", "OU=org1", "OU=department1", "CN=meter7"],
            "attributes": {
                "hf.Affiliation": "org1.department1",
                "hf.EnrollmentID": "meter7",
                "hf.Type": "client",
                "site": "north",
            },
            "asked": {"floor": "2"},
            "refusals": [20, 74, 71],
            "withoutChannel": [
                [200, None],
                "error validating proposal: access denied: channel [] creator org unknown, "
                "creator is malformed",
            ],
            "result": "5",
            "event": ["added", "5"],
            "withoutDiscovery": "2",
            "qscc": [True] * 4,
            "delivered": 1,
        }
        served.check_replay()


@needs_node
def test_older_sdk_finds_and_uses_the_orderers_of_a_bft_channel(tmp_path):
    (tmp_path / "own.py").write_text(CHAINCODE)
    ledger = LEDGER.replace("BatchTimeout: 100ms, orderers: 2", "OrdererType: BFT")
    with Served(tmp_path, f"network: {{ transport: tls }}\n{ledger}", "--fabric", 0) as served:
        seen = json.loads(
            node(Path(__file__).with_name("network.js"), served.files).splitlines()[-1]
        )
        served.stop()

        assert sum(name.startswith("orderer") for name in seen["discovered"]) == 4
        assert [seen[name] for name in ("result", "withoutDiscovery", "qscc", "delivered")] == [
            "5",
            "2",
            [True] * 4,
            1,
        ]
        served.check_replay()


def test_authority_refuses_bad_requests_and_goes_on(tmp_path):
    admin = {"Authorization": "Basic " + base64.b64encode(b"admin:adminpw").decode()}
    with Served(
        tmp_path, "network: { transport: tcp, fidelity: message }\nfabric: {}\n", "--fabric", 0
    ) as served:
        port = ports_of(served.files)["ca", "peer1.org2"]
        for request in (
            b"POST /enroll HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nxyz\r\n",
            b"POST /enroll HTTP/1.1\r\nContent-Length: many\r\n\r\n",
            bytes(100_000),
        ):
            with socket.create_connection(("127.0.0.1", port), 20) as bad, contextlib.suppress(
                ConnectionError
            ):
                bad.sendall(request)
                assert bad.recv(1) == b""
        with contextlib.closing(
            http.client.HTTPConnection("127.0.0.1", port, timeout=20)
        ) as connection:

            def ask(operation, body, headers):
                connection.request("POST", f"/api/v1/{operation}", body, headers)
                response = connection.getresponse()
                answer = json.load(response)
                return (
                    response.status,
                    answer["errors"][0]["code"] if answer["errors"] else answer["result"]["CAName"],
                )

            assert ask("enroll", "[" * 20_000 + "]" * 20_000, admin) == (400, 31)
            assert ask("enroll", '{"caname": "ca-org1"}', admin) == (404, 19)
            assert ask("register", '{"id": "a"}', {}) == (401, 2)
            # It takes a signature, not a password.
            assert ask("register", '{"id": "a"}', admin) == (401, 20)
            assert ask("idemix/credential", "", admin) == (404, 0)
            # The body is sent in chunks.
            assert ask("cainfo", iter([b'{"caname": ', b'"ca-org2"}']), {}) == (200, "ca-org2")
        served.stop()


@pytest.mark.parametrize("fault", ["crash", "freeze"])
def test_authority_answers_while_its_peer_is_down(tmp_path, fault):
    scenario = (
        "network: { transport: tls }\nfabric: { organizations: 1, orderers: 1 }\n"
        f"faults: [{{ type: {fault}, node: peer1.org1, at: 0s }}]\n"
    )
    with Served(tmp_path, scenario, "--fabric", 0) as served:
        port = ports_of(served.files)["ca", "peer1.org1"]
        trust = ssl.create_default_context(cafile=served.files / "fabric-ca/org1/tls-cert.pem")
        connection = http.client.HTTPSConnection("127.0.0.1", port, timeout=20, context=trust)
        with contextlib.closing(connection):
            connection.request("GET", "/cainfo")
            assert connection.getresponse().status == 200
        served.stop()

        assert fault in [row["event"] for row in served.table("events")]
        served.check_replay()


def serve_test_network(folder, scenario, *arguments, application=""):
    """Serves into `out`, in a network namespace, where the test network's ports are free.

    @param application JavaScript, after which the run ends @return what that has printed
    """
    alone = [
        "unshare",
        "--net",
        "--map-root-user",
        "sh",
        "-c",
        'ip link set lo up && exec "$@"',
        "sh",
    ]
    if subprocess.run([*alone, "true"], capture_output=True).returncode != 0:
        pytest.skip("no network namespace can be made here")
    (folder / "s.yaml").write_text("network: { transport: tcp, fidelity: message }\n" + scenario)
    (folder / "app.js").write_text(application)
    beside = (
        [
            "sh",
            "-c",
            '"$@" | { read -r line; node app.js >app.txt; kill -TERM "$(cat pid)"; cat; }',
            "sh",
            "sh",
            "-c",
            'echo $$ >pid; exec "$@"',
            "sh",
        ]
        if application
        else []
    )
    subprocess.run(
        [
            *alone,
            *beside,
            *PROGRAM,
            "serve",
            "s.yaml",
            "--test-network",
            "--out",
            "out",
            *arguments,
        ],
        cwd=folder,
        capture_output=True,
        check=True,
        env=NODE,
        timeout=200,
    )
    return (folder / "app.txt").read_text() if application else ""


@needs_node
def test_older_sdk_finds_the_nodes_by_their_names_in_the_test_network(tmp_path):
    scenario = "fabric: { organizations: 2, orderers: 1, BatchTimeout: 100ms }\n"
    seen = serve_test_network(
        tmp_path,
        scenario,
        application="""
const { Gateway, Wallets } = require('fabric-network-2');
(async () => {
    const wallet = await Wallets.newFileSystemWallet('out/connect/wallet/org1');
    for (const enabled of [true, false]) {
        const gateway = new Gateway();
        await gateway.connect(
            require('./out/connect/peerOrganizations/org1.example.com/connection-org1.json'),
            { wallet, identity: 'User1', discovery: { enabled, asLocalhost: true } });
        const network = await gateway.getNetwork('mychannel');
        await network.getContract('asset-transfer-basic')
            .submitTransaction('CreateAsset', `a${enabled}`, 'red', 1, 'Ada', 1);
        const channel = network.getChannel();
        const nodes = [...channel.getEndorsers('Org1MSP'), ...channel.getEndorsers('Org2MSP'),
                       ...channel.getCommitters()];
        console.log(nodes.map((node) => node.name).join(' '));
    }
})().catch(console.log).finally(process.exit);
""",
    )

    assert (
        seen.splitlines()
        == ["peer0.org1.example.com:7051 peer0.org2.example.com:9051 orderer.example.com:7050"] * 2
    )


def test_option_opens_the_ports_of_the_test_network_with_its_files(tmp_path):
    serve_test_network(tmp_path, "fabric: {}\n", "--duration", "1ms")

    expected = {
        ("fabric", "peer1.org1"): 7051,
        ("fabric", "peer1.org2"): 9051,
        ("orderer", "orderer1"): 7050,
        ("ca", "peer1.org1"): 7054,
        ("ca", "peer1.org2"): 8054,
    }
    assert ports_of(tmp_path / "out/connect").items() >= expected.items()
    folder = tmp_path / "out/connect/peerOrganizations/org2.example.com"
    profile = json.loads((folder / "connection-org2.json").read_text())
    peer = profile["peers"]["peer0.org2.example.com"]
    authority = profile["certificateAuthorities"]["ca.org2.example.com"]
    assert (peer["url"], authority["url"]) == ("grpcs://localhost:9051", "https://127.0.0.1:8054")
    assert (
        peer["tlsCACerts"]["pem"]
        in (tmp_path / "out/connect/fabric-ca/org2/tls-cert.pem").read_text()
    )
    node_ous = json.loads((folder / "msp/config.yaml").read_text())["NodeOUs"]
    root = node_ous["ClientOUIdentifier"]["Certificate"]
    assert root == "cacerts/localhost-8054-ca-org2.pem" and (folder / "msp" / root).is_file()
    assert (
        peer["tlsCACerts"]["pem"]
        == (folder / "peers/peer0.org2.example.com/tls/ca.crt").read_text()
    )


@pytest.mark.parametrize("key, code", [("", "VALID"), ("version: 2.4,", "ABORTED")])
def test_option_allows_purging_unless_an_older_version_is_chosen(tmp_path, key, code):
    """The test network's configtx.yaml has the application capability V2_5."""
    scenario = (
        f"fabric: {{ {key} organizations: 1, chaincode: key-value }}\n"
        "workload:\n"
        "  operations: { purge: { function: PurgePrivate, "
        "arguments: [_implicit_org_Org1MSP, k] } }\n"
        "  rounds: [{ label: r, operation: purge, txNumber: 1,\n"
        "             rateControl: { type: fixed-rate, opts: { tps: 1 } } }]\n"
    )

    serve_test_network(tmp_path, scenario, "--duration", "30s", "--speed", "100")

    with open(tmp_path / "out/0001/run1/transactions.csv", encoding="utf-8") as table:
        assert [row["code"] for row in csv.DictReader(table)] == [code]
