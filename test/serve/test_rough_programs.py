# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Programs that send nonsense, hang or flood get what mosquitto does, and the others go on."""

import contextlib
import random
import socket
import ssl
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from served import Client, Served, both_fidelities, connect, packet, publish, text


def serve(folder, fidelity, scenario="name: plain\n", *arguments):
    return Served(
        folder, scenario, "--mqtt", 0, "--set", f"network.fidelity={fidelity}", *arguments
    )


@both_fidelities
@pytest.mark.parametrize("transport", ["tcp", "tls"])
def test_nonsense_ends_its_connection_alone(tmp_path, fidelity, transport):
    draw = random.Random(27)
    with serve(tmp_path, fidelity, f"network: {{ transport: {transport} }}\n") as served:
        context = (
            ssl.create_default_context(cafile=served.files / "mqtt/ca.crt")
            if transport == "tls"
            else None
        )

        def wrap(plain):
            return context.wrap_socket(plain, server_hostname="localhost") if context else plain

        good = Client(served.port, "good", wrap)
        for nonsense in (
            b"GET / HTTP/1.1\r\n\r\n",
            b"\x10\xff\xff\xff\xff\xff",
            b"\x30\xff\xff\x7f\x00",
        ):
            client = Client(served.port)
            client.send(nonsense)
            client.socket.settimeout(5)
            with contextlib.suppress(ConnectionResetError):
                while client.socket.recv(100):  # an alert of TLS may come
                    pass
        for number in range(200):
            if number % 2:
                client = Client(served.port, f"bad{number}", wrap)
            else:
                client = Client(served.port)
            with contextlib.suppress(OSError):
                client.send(draw.randbytes(draw.choice([1, 10, 1000, 100_000])))
            client.close()

        good.ping()
        served.stop()
        served.check_replay()


@both_fidelities
def test_program_that_closes_its_half_gets_the_answers(tmp_path, fidelity):
    with serve(tmp_path, fidelity) as served:
        client = Client(served.port)
        client.send(connect("nc") + publish("t", b"x", 7))
        client.socket.shutdown(socket.SHUT_WR)

        assert [client.read() for _ in range(3)] == [(0x20, b"\0\0"), (0x40, b"\0\7"), None]


@both_fidelities
def test_program_that_leaves_over_a_lossy_link_is_heard_and_sees_the_end(tmp_path, fidelity):
    def leave(number):
        client = Client(served.port, f"client{number}")
        client.send(b"\xe0\0")
        client.socket.shutdown(socket.SHUT_WR)  # as Node.js does
        return client.read()

    with serve(
        tmp_path, fidelity, "network: { link: { delay: 100ms, loss: 0.1 } }\n", "--speed", 20
    ) as served:
        with ThreadPoolExecutor(100) as pool:
            assert list(pool.map(leave, range(200))) == [None] * 200
        served.stop()

        assert "connection-lost" not in [row["event"] for row in served.table("events")]


@both_fidelities
def test_silence_ends_after_90_seconds_or_the_keep_alive(tmp_path, fidelity):
    with serve(tmp_path, fidelity, "mqtt: { mosquitto: 2.0.22 }\n", "--speed", 50) as served:
        clients = [Client(served.port), Client(served.port, "silent", keep_alive=20)]

        assert [client.read() for client in clients] == [None, None]
        served.stop()
        lasted = [float(row["ended_s"]) - float(row["opened_s"]) for row in served.table("guests")]
        assert sorted(lasted) == pytest.approx([30, 90], abs=2)


def test_packet_over_the_limit_is_refused_by_its_header(tmp_path):
    with serve(tmp_path, "packet", "mqtt: { maxPacketSize: 1KB }\n") as served:
        client = Client(served.port, "large", version=5)
        client.send(packet(0x30, text("t") + bytes(1_000_000))[:10])

        assert [client.read(), client.read()] == [(0xE0, b"\x95"), None]  # MQTT 5.0, 3.2.2.3.6


@both_fidelities
def test_flood_is_held_back_and_others_get_their_turn(tmp_path, fidelity):
    with serve(tmp_path, fidelity) as served:
        good, flooder = Client(served.port, "good"), Client(served.port, "flooder")
        before = served.resident_megabytes()
        flooder.socket.settimeout(1)

        def flood():
            with contextlib.suppress(OSError):
                while True:
                    flooder.send(publish("t", b"") * 20_000)

        thread = threading.Thread(target=flood, daemon=True)
        thread.start()
        trips = []
        while time.monotonic() < served.opened + 3:
            trips.append(good.ping())
        grown = served.resident_megabytes() - before
        served.stop()

        taken = max(int(row["from_program_bytes"]) for row in served.table("guests"))
        assert 3e6 < taken < 12e6  # Linux's buffers take 7 MB, and the broker 5 B for each 15 µs
        # Without turns, it would be many seconds.
        assert grown < 100
        assert sorted(trips)[len(trips) // 2] < 0.5


@both_fidelities
@pytest.mark.parametrize("loss", [0, 0.001])
def test_subscriber_that_hangs_loses_what_does_not_fit_and_then_goes_on(tmp_path, fidelity, loss):
    scenario = (
        "mqtt: { maxQueuedMessages: 10 }\n"
        f"network: {{ link: {{ loss: {loss}, delay: 100us }} }}\n"
    )
    with serve(tmp_path, fidelity, scenario) as served:
        hanging = Client(served.port, "hanging").subscribe("t")
        publisher = Client(served.port, "publisher")
        for number in range(1, 301):
            publisher.send(
                publish(
                    "t",
                    number.to_bytes(2, "big") + random.Random(number).randbytes(100_000),
                    number,
                )
            )
            assert publisher.read()[0] == 0x40

        hanging.send(b"\xc0\0")
        numbers = []
        while (received := hanging.read())[0] != 0xD0:
            numbers.append(int.from_bytes(received[1][3:5], "big"))
            assert received[1][5:] == random.Random(numbers[-1]).randbytes(100_000)
        served.stop()

        # TCP's buffers hold the first messages.
        assert numbers == sorted(numbers)
        assert 30 < len(numbers) < 250
        assert "message-dropped" in [row["event"] for row in served.table("events")]
        served.check_replay()


def test_connections_beyond_the_limit_are_closed(tmp_path):
    with serve(tmp_path, "packet", "serve: { maxConnections: 3 }\n") as served:
        clients = [Client(served.port, f"client{number}") for number in range(3)]

        assert Client(served.port).read() is None
        clients.pop().close()
        time.sleep(0.5)
        Client(served.port, "next")
        assert "serve.maxConnections" in str(served.stop()["warnings"])


def test_memory_and_recording_stay_within_their_limits(tmp_path):
    with serve(tmp_path, "message", "serve: { maxMemory: 50MB, maxRecording: 1MB }\n") as served:
        before = served.resident_megabytes()
        hoarder = Client(served.port, "hoarder")
        with pytest.raises(OSError):
            for number in range(1000):
                hoarder.send(publish(f"kept/{number}", b"x" * 1_000_000, retain=True))
        grown = served.resident_megabytes() - before
        warnings = str(served.stop()["warnings"])

        assert grown < 75 and "serve.maxMemory" in warnings
        assert (served.out / "recording.bin").stat().st_size <= 2**20
        assert "serve.maxRecording" in warnings
