# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A served peer treats HTTP/2 and gRPC as Fabric 2.5.15 does with grpc-go 1.70. The client here
writes each frame.
"""

import hashlib
import socket
import ssl
import subprocess
import time

import pytest

from served import Served

DATA, HEADERS, SETTINGS, PING, GOAWAY = 0, 1, 4, 6, 7  # RFC 9113, section 6
END_HEADERS = 4
BAD_REQUEST, FORBIDDEN = 400, 403  # common.Status
INVALID_ARGUMENT, PERMISSION_DENIED = 3, 7  # gRPC, doc/statuscodes.md
GRPC_STATUS = bytes.fromhex("9acac8b21234da8f")  # this name in the Huffman code of RFC 7541
ORDER = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551  # of P-256
SCENARIO = """
network: { transport: tls, fidelity: message, tls: { mutual: true } }
fabric: { organizations: [{ name: Org1, peers: 2 }, { name: Org2 }] }
"""


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def field(number, value):
    """Of a protobuf message."""
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    return varint(number << 3 | 2) + varint(len(value)) + value


def sign(key, message):
    """Fabric takes only signatures whose second number is in the lower half."""
    while True:
        signature = subprocess.run(
            ["openssl", "dgst", "-sha256", "-sign", key],
            input=message,
            capture_output=True,
            check=True,
        ).stdout
        if int.from_bytes(signature[6 + signature[3] :], "big") <= ORDER // 2:
            return signature


class Client:
    def __init__(self, served, port=0, host="peer0.org1.example.com"):
        home = served.files / "peerOrganizations" / host.partition(".")[2]
        self.keys = home / f"users/User1@{home.name}/tls"
        context = ssl.create_default_context(cafile=home / f"peers/{host}/tls/ca.crt")
        context.load_cert_chain(self.keys / "client.crt", self.keys / "client.key")
        context.set_alpn_protocols(["h2"])
        self.socket = context.wrap_socket(
            socket.create_connection(("127.0.0.1", served.ports[port]), 20), server_hostname=host
        )
        self.file = self.socket.makefile("rb")
        self.socket.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
        self.send(SETTINGS)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.file.close()
        self.socket.close()

    def send(self, kind, payload=b"", flags=0, stream=0):
        self.socket.sendall(
            len(payload).to_bytes(3, "big")
            + bytes([kind, flags])
            + stream.to_bytes(4, "big")
            + payload
        )

    def frames(self):
        """Type and payload of each frame, until the peer closes the connection."""
        while head := self.file.read(9):
            yield head[3], self.file.read(int.from_bytes(head[:3], "big"))

    def next(self, kind):
        return next(payload for found, payload in self.frames() if found == kind)

    def open(self, path):
        headers = {
            ":method": "POST",
            ":scheme": "https",
            ":authority": "peer",
            ":path": path,
            "content-type": "application/grpc",
        }
        # RFC 7541, section 6.2.2.
        block = b"".join(
            bytes([0, len(name)]) + name.encode() + bytes([len(value)]) + value.encode()
            for name, value in headers.items()
        )
        self.send(HEADERS, block, END_HEADERS, 1)

    def request(self, message):
        self.send(DATA, b"\0" + len(message).to_bytes(4, "big") + message, stream=1)

    def seek(self, age=0, certificate="client.crt"):
        """Sends a Deliver request that is not signed. @return the status of the answer"""
        header = field(1, 5) + field(4, b"mychannel")
        if age is not None:
            header += field(3, field(1, int(time.time()) - age))
        if certificate:
            der = ssl.PEM_cert_to_DER_cert((self.keys / certificate).read_text())
            header += field(8, hashlib.sha256(der).digest())
        self.request(field(1, field(1, field(1, header))))
        _, low, high = self.next(DATA)[5:]
        return low & 127 | high << 7


@pytest.fixture(name="served", scope="module")
def served_ledger(tmp_path_factory):
    with Served(tmp_path_factory.mktemp("grpc"), SCENARIO, "--fabric", 0) as served:
        yield served
        served.stop()
        served.check_replay()


@pytest.mark.parametrize(
    "port, host", [(0, "peer0.org1"), (0, "peer1.org1"), (1, "peer2.org1"), (2, "peer0.org2")]
)
def test_the_first_peer_of_each_organisation_is_also_peer0(served, port, host):
    with Client(served, port, f"{host}.example.com") as client:
        assert next(client.frames())[0] == SETTINGS


# common/deliver/deliver.go: the header is checked first. So FORBIDDEN, for the missing signature,
# says that it passed.
@pytest.mark.parametrize(
    "header, status",
    [
        ({}, FORBIDDEN),
        ({"certificate": None}, BAD_REQUEST),
        ({"certificate": "../../Admin@org1.example.com/tls/client.crt"}, BAD_REQUEST),
        ({"age": None}, BAD_REQUEST),
        ({"age": 14 * 60}, FORBIDDEN),
        ({"age": 16 * 60}, BAD_REQUEST),
        ({"age": -16 * 60}, BAD_REQUEST),
    ],
)
def test_a_request_for_blocks_needs_the_real_time_and_the_hash_of_its_tls_certificate(
    served, header, status
):
    with Client(served) as client:
        client.open("/protos.Deliver/Deliver")
        assert client.seek(**header) == status


# internal/pkg/gateway/chaincodeevents.go. Fields 1 and 2 of a SeekPosition are newest and oldest.
@pytest.mark.parametrize(
    "channel, position, code",
    [
        (b"other", 3, PERMISSION_DENIED),
        (b"mychannel", 1, INVALID_ARGUMENT),
        (b"mychannel", 2, INVALID_ARGUMENT),
    ],
)
def test_chaincode_events_are_refused_with_fabrics_codes(served, channel, position, code):
    with Client(served) as client:
        msp = client.keys.with_name("msp")
        identity = field(1, b"Org1MSP") + field(2, (msp / "signcerts/cert.pem").read_bytes())
        request = field(1, channel) + field(3, identity) + field(4, field(position, b""))
        client.open("/gateway.Gateway/ChaincodeEvents")
        client.request(field(1, request) + field(2, sign(msp / "keystore/priv_sk", request)))

        assert GRPC_STATUS + b"\1%d" % code in client.next(HEADERS)


def test_discovery_needs_the_hash_of_the_tls_certificate(served):
    with Client(served) as client:
        client.open("/discovery.Discovery/Discover")
        client.request(field(1, field(1, field(1, b"somebody"))))

        assert GRPC_STATUS + b"\x012" in client.next(HEADERS)  # UNKNOWN


def test_an_open_call_is_answered_after_the_clients_goaway(served):
    with Client(served) as client:
        client.open("/protos.Deliver/DeliverFiltered")
        client.send(GOAWAY, bytes(8))

        assert client.seek() == FORBIDDEN
        # The trailers, and then the end of the connection.
        assert HEADERS in [kind for kind, _ in client.frames()]


def test_the_fourth_ping_within_a_minute_ends_the_connection(served):
    with Client(served) as client:
        for _ in range(4):
            client.send(PING, b"12345678")
            assert client.next(PING) == b"12345678"

        # The error code 0x0b is ENHANCE_YOUR_CALM.
        assert list(client.frames()) == [(GOAWAY, bytes(7) + b"\x0btoo_many_pings")]
