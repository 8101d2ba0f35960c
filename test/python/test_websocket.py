# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""MQTT over WebSocket in scenarios, compared with RFC 6455, paho, mosquitto and tshark."""

import re
import socket
from concurrent.futures import ThreadPoolExecutor

import pytest

import iotledger as il
from iotledger._calibrate.mosquitto import Mosquitto
from test_pcap import judge, tshark
from test_trace import HEADERS, check_whole

FIDELITIES = pytest.mark.parametrize("fidelity", ["packet", "message"])
# The publisher's link. All other links take almost no time.
RATE = 1e6  # [bit/s]
DELAY = 0.05  # [s]
SENSOR = """
network: { link: { rate: 100Gbps, delay: 0s }, trunk: { rate: 100Gbps, delay: 0s },
           links: [{ nodes: publisher, rate: 1Mbps, delay: 50ms }] }
mqtt: { webSocket: true, qos: 1 }
traffic: { duration: 6s, publishers: { count: 1, topic: t, payload: 100B, interval: 2s } }
"""
REQUEST = 209  # [B] of the upgrade, as paho sends it to broker:80
RESPONSE = 159  # [B] of mosquitto's answer


def sensor(settings=()):
    scenario = il.Scenario.parse(SENSOR)
    for key, value in dict(settings).items():
        scenario.set(key, value)
    return scenario


def added(column, settings):
    """What WebSocket adds to the last message [s]."""
    plain, framed = (
        il.run(sensor({**settings, "mqtt.webSocket": flag})).telemetry for flag in (False, True)
    )
    assert set(framed["outcome"]) == {"ok"}
    return framed[column].iloc[-1] - plain[column].iloc[-1]


@pytest.fixture(scope="module")
def capture(tmp_path_factory):
    """Of a publisher that wakes up, connects, publishes and disconnects."""
    scenario = sensor({"traffic.publishers.sleep": True, "traffic.publishers.payload": "200B"})
    return il.run(scenario, out=tmp_path_factory.mktemp("websocket"), pcap="publisher1").pcap[0]


@pytest.fixture(scope="module")
def conversation(capture):
    """The writes of the publisher's first connection, and those of the broker."""
    rows = tshark(capture, "tcp.dstport", "tcp.payload", filter="tcp.stream == 0 && tcp.len > 0")
    return [
        [bytes.fromhex(data) for (port,), (data,) in rows if (port == "80") == is_client]
        for is_client in (True, False)
    ]


def test_tshark_finds_mqtt_in_the_frames_and_nothing_wrong(capture):
    rows = tshark(capture, "websocket.opcode", "data.data", filter="tcp.stream == 0 && websocket")

    assert not judge(capture)[0]
    expected = ["2"] * 5 + ["8"] * 2  # binary, and Close
    assert [opcode for opcodes, _ in rows for opcode in opcodes] == expected
    # CONNECT, CONNACK, PUBLISH, PUBACK and DISCONNECT, which tshark has unmasked
    assert [payload[:2] for _, payloads in rows for payload in payloads] == [
        "10",
        "20",
        "32",
        "40",
        "e0",
    ]


def test_mosquitto_answers_a_simulated_client_with_the_bytes_of_the_simulated_broker(conversation):
    requests, answers = conversation
    listener = ["protocol websockets", "socket_domain ipv4"]
    with Mosquitto(["allow_anonymous true"], listeners=2, first_listener=listener) as real:
        connection = socket.create_connection(("127.0.0.1", real.port), timeout=20)
        with connection, connection.makefile("rb") as file:
            # The upgrade, CONNECT and PUBLISH.
            for request, answer in zip(requests[:3], answers[:3], strict=True):
                connection.sendall(request)
                assert (
                    file.read(len(answer)).replace(b"Upgrade: WebSocket", b"Upgrade: websocket")
                    == answer
                )

    assert len(answers[0]) == RESPONSE


def test_the_request_has_the_fields_that_paho_sends(conversation):
    paho = pytest.importorskip("paho.mqtt.client")

    def fields(request):
        return sorted(re.sub(rb"(key: ).{22}==", rb"\1", request.lower()).split(b"\r\n"))

    with socket.create_server(("127.0.0.1", 0)) as server, ThreadPoolExecutor() as pool:
        port = server.getsockname()[1]
        pool.submit(paho.Client(transport="websockets").connect, "127.0.0.1", port)
        server.settimeout(20)
        with server.accept()[0] as accepted:
            real = accepted.recv(1000).replace(b"127.0.0.1:%d" % port, b"broker:80")

    assert fields(conversation[0][0]) == fields(real) and len(real) == REQUEST


# RFC 6455, section 5.2: 2 B, the masking key, and 2 B more for a payload of more than 125 B.
@pytest.mark.parametrize(
    "fidelity, transport, payload, header",
    [
        ("packet", "tcp", 118, 6),
        ("message", "tcp", 119, 8),
        ("packet", "tls", 119, 8),
        ("message", "tls", 118, 6),
    ],
)
def test_a_packet_takes_longer_by_its_frame_header(fidelity, transport, payload, header):
    # The PUBLISH has 7 B more than its payload.
    settings = {
        "network.fidelity": fidelity,
        "network.transport": transport,
        "traffic.publishers.payload": f"{payload}B",
        "hosts.broker.speed": 1000,  # the time to decrypt a record is random
    }

    assert added("to_broker_s", settings) == pytest.approx(8 * header / RATE, abs=1e-6)


@FIDELITIES
def test_a_connection_takes_longer_by_the_round_trip_of_the_upgrade(fidelity):
    # The last three terms are the frame headers of CONNECT, CONNACK and PUBLISH.
    sent = REQUEST + RESPONSE + 2 * HEADERS + 6 + 2 + 6

    assert added(
        "to_broker_s", {"network.fidelity": fidelity, "traffic.publishers.sleep": True}
    ) == pytest.approx(2 * DELAY + 8 * sent / RATE, abs=2e-4)


@pytest.mark.parametrize(
    "fidelity, transport, fault", [("packet", "tls", "crash"), ("message", "tcp", "stop")]
)
def test_large_messages_cross_bridges_and_lossy_links_after_an_outage(fidelity, transport, fault):
    result = il.run(
        sensor(
            {
                "network.fidelity": fidelity,
                "network.transport": transport,
                "network.link.loss": 0.01,
                "mqtt.bridgedBrokers": 2,
                "traffic.publishers.payload": "70KB",
                "traffic.duration": "14s",
                "faults": [{"type": fault, "node": "broker*", "at": "3s", "until": "3.5s"}],
            }
        )
    )

    # The publisher and the subscriber.
    assert (result.events["event"] == "connection-restored").sum() == 2
    assert list(result.telemetry["outcome"].iloc[-2:]) == ["ok", "ok"]


def test_a_client_gives_up_an_upgrade_that_has_no_answer_for_its_keep_alive():
    freeze = {"type": "freeze", "node": "broker", "at": "1s", "until": "5s"}

    events = il.run(
        sensor(
            {
                "mqtt.keepAlive": "2s",
                "mqtt.connectTimeout": "1s",
                "traffic.publishers.sleep": True,
                "faults": [freeze],
            }
        )
    ).events.query("node == 'publisher1'")

    assert set(events.query("event == 'connection-lost'")["detail"]) == {
        "broker: no answer in the WebSocket handshake"
    }


@FIDELITIES
def test_a_trace_follows_a_message_through_its_frames(fidelity):
    result = il.run(sensor({"network.fidelity": fidelity}))

    path = il.trace(result, "telemetry:2")

    check_whole(path, *result.telemetry.loc[2, ["sent_s", "latency_s"]])
    packet = HEADERS + 7 + 100
    assert set(path.spans.query("kind == 'transmission'")["bytes"]) == {packet + 6, packet + 2}


def test_the_number_of_cores_changes_no_row(quick):
    scenario = il.Scenario.parse(
        """
        network:
          fidelity: message
          transport: tls
          topology: { type: star }
          trunk: { delay: 5ms }
        mqtt: { webSocket: true, bridgedBrokers: 2 }
        traffic: { duration: 3s, publishers: { count: 20, interval: 1s } }"""
    )

    one, two = (il.sweep(scenario, cores=cores).telemetry for cores in (1, 2))

    assert one.equals(two) and set(two["outcome"]) == {"ok"}
