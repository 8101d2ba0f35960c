# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The recording of `serve` has no passwords, and its replay has the same logins."""

import base64
import contextlib
import http.client
import json
import sys
import time

import pytest

from iotledger._calibrate.mosquitto import Mosquitto
from served import ROOT, Client, Served

sys.path.insert(0, str(ROOT / "test" / "mosquitto"))

import packets  # noqa: E402

RIGHT, WRONG = "S3cr3t-Real-Pw", "S3cr3t-Fake-Pw"
USERS = f"mqtt: {{ users: [{{ name: ann, password: {RIGHT} }}] }}\n"
UPGRADE = (
    "GET / HTTP/1.1\r\nHost: a\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
    "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n"
    f"Sec-WebSocket-Protocol: mqtt\r\nAuthorization: Bearer {RIGHT}\r\n\r\n"
)
MASK = 0x55  # each byte of a frame's key


def read_sent(served):
    """Return the bytes of all entries of the kind DATA in a recording."""
    rest = (served.out / "recording.bin").read_bytes().partition(b"\n")[2]
    sent = b""
    while rest:
        end = 21 + int.from_bytes(rest[17:21])
        sent += rest[21:end] if rest[0] == 2 else b""
        rest = rest[end:]
    return sent


def check_result(served):
    files = [path for path in served.out.rglob("*") if path.is_file()]
    assert [path for path in files if b"S3cr3t" in path.read_bytes()] == []
    assert b"S3cr3t" not in read_sent(served)
    served.check_replay()


@pytest.mark.parametrize("version", [4, 5])
def test_a_connect_loses_its_password_however_it_is_cut(tmp_path, version):
    accepted = []
    with Served(tmp_path, USERS, "--mqtt", 0) as served:
        for password, piece in ((RIGHT, 1000), (WRONG, 1000), (RIGHT, 3), ("*" * len(RIGHT), 1000)):
            client = Client(served.port)
            will = ("gone", "bye", 0, False)
            connect = packets.connect(version, "c", will=will, user="ann", password=password)
            for begin in range(0, len(connect), piece):
                client.send(connect[begin : begin + piece])
                time.sleep(0.005)
            accepted.append(client.read()[1][1] == 0)
        served.stop()

    assert accepted == [True, False, True, False]
    check_result(served)


def test_a_connect_inside_websocket_loses_its_password(tmp_path):
    connect = packets.connect(4, "c", user="ann", password=RIGHT)
    frame = bytes([0x82, 0x80 | len(connect), *[MASK] * 4, *(byte ^ MASK for byte in connect)])
    with Served(tmp_path, USERS, "--mqtt", 0) as served:
        client = Client(served.port)
        client.send(UPGRADE.encode())
        assert b"101" in list(iter(client.file.readline, b"\r\n"))[0]
        client.send(frame)
        assert client.file.read(6) == b"\x82\x04\x20\x02\x00\x00"
        served.stop()

    unmasked = bytes(byte ^ MASK for byte in read_sent(served))
    assert b"\x00\x03ann" in unmasked and b"S3cr3t" not in unmasked
    check_result(served)


def test_an_enrollment_loses_its_secret(tmp_path):
    scenario = "network: { transport: tcp, fidelity: message }\nfabric: {}\n"
    logins = [base64.b64encode(f"admin:{secret}".encode()) for secret in ("adminpw", WRONG)]
    statuses = []
    with Served(tmp_path, scenario, "--fabric", 0) as served:
        ports = json.loads((served.files / "ports.json").read_text())
        address = next(port["address"] for port in ports if port["protocol"] == "ca")
        with contextlib.closing(http.client.HTTPConnection(address, timeout=20)) as connection:
            for login in logins:
                headers = {"Authorization": b"Basic " + login}
                connection.request("POST", "/enroll", json.dumps({"secret": RIGHT}), headers)
                response = connection.getresponse()
                response.read()
                statuses.append(response.status)
        served.stop()

    assert statuses[0] != 401 and statuses[1] == 401  # the first lacks only its certificate request
    assert not any(login[8:16] in read_sent(served) for login in logins)
    check_result(served)


def test_a_real_broker_gets_the_password_and_the_result_does_not(tmp_path):
    scenario = (
        f"mqtt: {{ credentials: [{{ nodes: '*', user: ann, password: {RIGHT} }}] }}\n"
        "traffic: { duration: 1s, publishers: { count: 1, interval: 250ms } }\n"
    )
    with Mosquitto(["allow_anonymous false"], {"ann": RIGHT}) as real:
        with Served(tmp_path, scenario, "--broker", f"127.0.0.1:{real.port}") as served:
            served.wait()
        (tmp_path / "again").mkdir()
        arguments = ("--broker", f"127.0.0.1:{real.port}")
        password = ("--set", f"mqtt.credentials[0].password={RIGHT}")
        stored = served.out / "scenario.yaml"
        with Served(tmp_path / "again", stored, *arguments, *password) as again:
            again.wait()

    for result in (served, again):
        assert {row["outcome"] for row in result.table("telemetry")} == {"ok"}
        check_result(result)
