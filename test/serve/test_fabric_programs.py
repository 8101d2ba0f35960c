# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Fabric's own SDK and Caliper, unmodified, at simulated peers."""

import contextlib
import json
import random
import re
import shutil
import socket
import ssl
import subprocess
from pathlib import Path

import pytest

from served import EXAMPLES, MODULES, NODE, Served, command, needs_node, rows_of

CHAINCODE = """
class Counter:
    def add(self, state, key: str, amount: str):
        value = str(int(state.get(key) or 0) + int(amount))
        state[key] = value
        state.set_event("added", value)
        return value

    def get(self, state, key: str):
        return state.get(key)
"""
ROUNDED = 0.005  # Caliper prints two decimals
PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"  # RFC 9113, section 3.4


def node(*arguments, **options):
    done = subprocess.run(
        ["node", *map(str, arguments)],
        env=NODE,
        capture_output=True,
        text=True,
        timeout=200,
        **options,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@needs_node
@pytest.mark.parametrize(
    "network, execution, ordering",
    [
        ("{ transport: tcp }", "real", "BatchTimeout: 200ms"),
        ("{ transport: tls }", "modelled", "BatchTimeout: 200ms"),
        ("{ transport: tls, fidelity: message }", "real", "BatchTimeout: 200ms"),
        ("{ transport: tls }", "real", "OrdererType: BFT"),
    ],
)
def test_sdk_submits_evaluates_and_hears_events(tmp_path, network, execution, ordering):
    (tmp_path / "own.py").write_text(CHAINCODE)
    scenario = (
        f"network: {network}\ncrypto: {{ execution: {execution} }}\n"
        f"fabric: {{ chaincode: 'own:Counter', chaincodeName: counter, {ordering} }}\n"
    )
    with Served(tmp_path, scenario, "--fabric", 0) as served:
        seen = json.loads(node(Path(__file__).with_name("gateway.js"), served.files))
        served.stop()

        assert re.match("GatewayError .*no peers available", seen.pop("ofNobody"))
        assert re.fullmatch(
            "EndorseError 10 ABORTED: failed to endorse transaction, "
            "see attached details for more info"
            rf"(; Org1MSP peer[02].org1.example.com:({served.ports[0]}|{served.ports[1]}) "
            "chaincode response 500, [^;]*nothing.*)+",
            seen.pop("unknown"),
        )
        assert re.match("GatewayError .*access denied", seen.pop("forged"))
        assert seen == {
            "result": "5",
            "event": ["added", "5"],
            "transactionsInBlock": 1,
            "value": "5",
            "ofOrg2": "5",
            "codes": [0, 11],  # VALID, MVCC_READ_CONFLICT
        }
        served.check_replay()


def test_peer_speaks_h2_by_alpn_and_outlasts_nonsense(tmp_path):
    draw = random.Random(27)
    with Served(tmp_path, "network: { transport: tls }\nfabric: {}\n", "--fabric", 0) as served:
        context = ssl.create_default_context(
            cafile=served.files
            / "peerOrganizations/org1.example.com/peers/peer1.org1.example.com/tls/ca.crt"
        )

        def connect(host, protocol):
            context.set_alpn_protocols(["spdy/1", protocol])
            return context.wrap_socket(
                socket.create_connection(("127.0.0.1", served.port), 20), server_hostname=host
            )

        with pytest.raises(ssl.SSLError, match="NO_APPLICATION_PROTOCOL|no application protocol"):
            connect("localhost", "http/1.1")
        for number in range(50):
            with connect("127.0.0.1", "h2") as rough, contextlib.suppress(OSError):
                preface = PREFACE if number % 2 else b""
                rough.sendall(preface + draw.randbytes(20_000))
        with connect("peer1.org1.example.com", "h2") as good:
            good.sendall(PREFACE)

            assert good.selected_alpn_protocol() == "h2" and good.recv(9)[3] == 4  # SETTINGS
        served.stop()
        served.check_replay()


@needs_node
def test_caliper_reports_what_the_simulated_caliper_does(tmp_path):
    workspace = shutil.copytree(
        EXAMPLES, tmp_path / "workspace", ignore=shutil.ignore_patterns("node_modules")
    )
    with Served(tmp_path, EXAMPLES / "ledger.yaml", "--fabric", 0) as served:
        assert len(served.ports) == 20 + 3 + 4  # peers, orderers, certificate authorities
        assert '"Color":"blue"' in node(EXAMPLES / "application.js", served.files)
        said = node(
            MODULES / "@hyperledger/caliper-cli/caliper.js",
            "launch",
            "manager",
            "--caliper-workspace",
            ".",
            "--caliper-benchconfig",
            "caliper/benchmark.yaml",
            "--caliper-flow-only-test",
            "--caliper-networkconfig",
            served.files / "caliper-network.json",
            cwd=workspace,
        )
        lag = served.stop()["lagSeconds"]
    finished = command("run", EXAMPLES / "simulated-caliper.yaml", "--out", tmp_path / "simulated")
    assert finished.returncode == 0

    head, *rounds = (
        [cell.strip() for cell in line.split("|")[1:-1]]
        for line in said.rpartition("All test results")[2].splitlines()
        if line.startswith("| ")
    )
    print(
        f"20 peers: ports open after {served.start_seconds:.1f} s; lag [ms]:",
        *(f"{name} {value * 1e3:.1f}" for name, value in lag.items()),
    )
    for real, simulated in zip(
        (dict(zip(head, cells)) for cells in rounds),
        rows_of(tmp_path / "simulated/caliper.csv"),
        strict=True,
    ):
        print(*(f"{name} {real[name]} / {simulated[name]}" for name in head), sep=", ")
        assert [real[name] for name in ("Name", "Succ", "Fail")] == [
            simulated["Name"],
            simulated["Succ"],
            "0",
        ]
        if real["Name"] == "warm-up":
            continue
        for name in ("Send Rate (TPS)", "Avg Latency (s)", "Throughput (TPS)"):
            assert (
                abs(float(real[name]) - float(simulated[name]))
                <= 0.1 * float(simulated[name]) + ROUNDED
            ), name
