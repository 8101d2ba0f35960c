# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Real MQTT clients that connect through WebSocket, and the answers that RFC 6455 demands."""

import queue
import subprocess

import pytest

import served as raw
from served import NODE, Client, Served, command, needs_node

paho = pytest.importorskip("paho.mqtt.client")

NETWORK = "network: { link: { delay: 1ms } }\n"
MQTT_JS = """
(async () => {
    const versions = [{ protocolId: 'MQIsdp', protocolVersion: 3 }, {}, { protocolVersion: 5 }];
    for (const options of versions) {
        const client = await require('mqtt').connectAsync(process.argv[1], options, false);
        await client.publishAsync('js', 'x'.repeat(200), { qos: 2 });
        await client.endAsync();
    }
})();
"""


@pytest.fixture(scope="module")
def served(tmp_path_factory):
    with Served(
        tmp_path_factory.mktemp("websocket"),
        NETWORK + "serve: { origins: ['https://ours.example'] }\n",
        "--mqtt",
        0,
    ) as running:
        yield running


def upgrade(port, **changes):
    """Sends the request of RFC 6455, section 1.3.

    @return the client, the status code and the response's fields
    """
    fields = {
        "Host": f"127.0.0.1:{port}",
        "Upgrade": "websocket",
        "Connection": "keep-alive, Upgrade",
        "Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ==",
        "Sec-WebSocket-Version": "13",
        "Sec-WebSocket-Protocol": "chat, mqtt",
        **changes,
    }
    client = Client(port)
    client.send(
        "".join(
            [
                "GET /any HTTP/1.1\r\n",
                *(f"{name}: {value}\r\n" for name, value in fields.items()),
                "\r\n",
            ]
        ).encode()
    )
    status, *lines = (line.decode().strip() for line in iter(client.file.readline, b"\r\n"))
    return client, int(status.split()[1]), lines


def frame(first, payload):
    """A client's frame of at most 125 B."""
    key = b"\x37\xfa\x21\x3d"
    return (
        bytes([first, 128 | len(payload)])
        + key
        + bytes(byte ^ key[at % 4] for at, byte in enumerate(payload))
    )


@pytest.mark.parametrize(
    "fidelity, transport, version",
    [("packet", "tcp", paho.MQTTv311), ("message", "tls", paho.MQTTv5)],
)
def test_paho_exchanges_messages_with_simulated_clients_and_the_run_is_replayed(
    tmp_path, fidelity, transport, version
):
    # The sizes need a frame's three forms of length.
    payloads = [(bytes(range(256)) * 300)[:size] for size in (10, 200, 70_000)]
    scenario = (
        NETWORK
        + "mqtt: { webSocket: true }\ntraffic: { publishers: { topic: sim, interval: 200ms } }\n"
    )
    with Served(
        tmp_path,
        scenario,
        "--mqtt",
        0,
        "--set",
        f"network.fidelity={fidelity}",
        "--set",
        f"network.transport={transport}",
    ) as served:
        heard = {"real": queue.Queue(), "sim": queue.Queue()}
        client = paho.Client("paho", transport="websockets", protocol=version)
        client.on_message = lambda _, __, message: heard[message.topic].put(message.payload)
        if transport == "tls":
            client.tls_set(served.files / "mqtt/ca.crt")
        client.connect("127.0.0.1", served.port)
        client.subscribe([("real", 1), ("sim", 0)])
        for payload in payloads:
            client.publish("real", payload, qos=1)
        client.loop_start()
        assert [heard["real"].get(timeout=20) for _ in payloads] == payloads
        assert heard["sim"].get(timeout=20)
        client.disconnect()
        client.loop_stop()
        served.stop()

        assert (
            f"{'wss' if transport == 'tls' else 'ws'}://127.0.0.1:{served.port}\n" in served.stderr
        )
        assert not {"malformed", "refused"} & {row["event"] for row in served.table("events")}
        served.check_replay()


@needs_node
def test_mqtt_js_reaches_a_plain_client_of_the_same_port_in_each_version(served):
    plain = Client(served.port, "plain").subscribe("js")

    subprocess.run(
        ["node", "-e", MQTT_JS, f"ws://127.0.0.1:{served.port}"], env=NODE, check=True, timeout=60
    )

    assert [plain.read() for _ in range(3)] == [(0x30, raw.text("js") + b"x" * 200)] * 3


def test_packets_need_not_be_aligned_with_frames_and_control_frames_are_answered(served):
    client, status, fields = upgrade(served.port)
    assert status == 101 and "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=" in fields
    stream = raw.connect("split") + b"\xc0\0"

    client.send(frame(0x02, stream[:5]) + frame(0x89, b"there?") + frame(0x80, stream[5:]))
    assert client.file.read(18) == b"\x8a\x06there?" + b"\x82\x04\x20\2\0\0" + b"\x82\x02\xd0\0"
    client.send(frame(0x88, b"\x03\xe9bye"))
    assert client.file.read() == b"\x88\x02\x03\xe9"


@pytest.mark.parametrize("sent, code", [(b"\x82\x02\xc0\0", 1002), (frame(0x81, b"text"), 1003)])
def test_an_invalid_frame_closes_the_connection_with_its_status_code(served, sent, code):
    client, *_ = upgrade(served.port)

    client.send(sent)

    answer = client.file.read()
    assert (answer[0], answer[1], int.from_bytes(answer[2:4], "big")) == (
        0x88,
        len(answer) - 2,
        code,
    )


@pytest.mark.parametrize(
    "field, value, status",
    [
        ("Upgrade", "h2c", 400),
        ("Sec-WebSocket-Key", "short", 400),
        ("Sec-WebSocket-Protocol", "chat", 400),
        ("Sec-WebSocket-Version", "8", 426),
        ("Cookie", "x" * 66_000, 431),
        ("Origin", "http://localhost:3000", 101),
        ("Origin", "http://[::1]", 101),
        ("Origin", "https://ours.example", 101),
        ("Origin", "https://other.example", 403),
        ("Origin", "http://localhost.other.example", 403),
        ("Origin", "null", 403),
    ],
    ids=lambda value: str(value)[:30],
)
def test_the_upgrade_is_answered_with_a_status_code(served, field, value, status):
    assert upgrade(served.port, **{field: value})[1] == status


def test_an_origin_with_a_path_is_refused(tmp_path):
    (tmp_path / "s.yaml").write_text(NETWORK + "serve: { origins: ['https://ours.example/app'] }\n")

    done = command(
        "serve", tmp_path / "s.yaml", "--mqtt", 0, "--duration", "1s", "--out", tmp_path / "out"
    )

    assert done.returncode == 2
    assert "s.yaml:2: serve.origins: expected origins without a path" in done.stderr
