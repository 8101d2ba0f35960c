# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Real MQTT clients at the simulated broker, and simulated clients at a real one."""

import ssl
import statistics
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

import served as raw
from served import (
    EXAMPLES,
    NODE,
    Client,
    Served,
    both_fidelities,
    command,
    free_port,
    needs_node,
    rows_of,
)

paho = pytest.importorskip("paho.mqtt.client")

LOSSY = "network: { link: { delay: 100ms, loss: 0.05 } }\n"
SPEED = 4  # simulated seconds per real second
CLIENTS = 40
MESSAGES = 25  # per client
PAUSE = 0.5  # [simulated s]
DEVICES = f"""
async def publisher(node):
    await node.sleep(10)
    for _ in range({MESSAGES}):
        await node.publish("simulated", size=100, qos=1)
        await node.sleep({PAUSE})
"""


@pytest.fixture(scope="module")
def simulated_waits(tmp_path_factory):
    """How long simulated clients wait for PUBACK over the same link [s]."""
    folder = tmp_path_factory.mktemp("simulated")
    (folder / "own.py").write_text(DEVICES)
    (folder / "s.yaml").write_text(
        LOSSY + "devices: { client: { program: 'own:publisher', count: 400 } }\n"
    )
    assert command("run", folder / "s.yaml", "--out", folder / "out").returncode == 0
    return [
        float(row["latency_s"])
        for row in rows_of(folder / "out/publishes.csv")
        if row["outcome"] == "ok"
    ]


def waits_of_paho(port):
    def publish(number):
        protocol = paho.MQTTv5 if number % 2 else paho.MQTTv311
        client = paho.Client(f"paho{number}", protocol=protocol)
        connected, acknowledged = threading.Event(), threading.Semaphore(0)
        client.on_connect = lambda *_: connected.set()
        client.on_publish = lambda *_: acknowledged.release()
        client.connect("127.0.0.1", port)
        client.loop_start()
        assert connected.wait(30)
        waits = []
        for _ in range(MESSAGES):
            began = time.monotonic()
            client.publish("paho", bytes(100), qos=1)
            assert acknowledged.acquire(timeout=30)
            waits.append(time.monotonic() - began)
            time.sleep(PAUSE / SPEED)
        client.disconnect()
        client.loop_stop()
        return waits

    with ThreadPoolExecutor(CLIENTS) as pool:
        return sum(pool.map(publish, range(CLIENTS)), [])


def waits_of_mqtt_js(port):
    arguments = map(str, (port, CLIENTS, MESSAGES, 1000 * PAUSE / SPEED))
    return list(
        map(
            float,
            subprocess.check_output(
                ["node", Path(__file__).with_name("publisher.js"), *arguments],
                env=NODE,
                timeout=120,
            ).split(),
        )
    )


@pytest.mark.parametrize(
    "waits_of", [waits_of_paho, pytest.param(waits_of_mqtt_js, marks=needs_node)]
)
def test_puback_over_a_lossy_link_takes_what_it_takes_simulated_clients(
    tmp_path, simulated_waits, waits_of
):
    def describe(waits):
        return statistics.mean(waits), statistics.mean(wait < 0.3 for wait in waits)

    with Served(
        tmp_path, LOSSY, "--mqtt", 0, "--speed", SPEED, "--set", "serve.maxLag=10s"
    ) as served:
        waits = [wait * SPEED for wait in waits_of(served.port)]

    (mean, at_once), (simulated_mean, simulated_at_once) = describe(waits), describe(
        simulated_waits
    )
    print(
        f"{waits_of.__name__}: {mean * 1e3:.0f} ms, {at_once:.1%} at once; "
        f"simulated: {simulated_mean * 1e3:.0f} ms, {simulated_at_once:.1%}"
    )
    assert len(waits) == CLIENTS * MESSAGES and min(waits) >= 0.2
    assert at_once == pytest.approx(0.95**2, abs=0.05)  # neither PUBLISH nor PUBACK is lost
    assert mean == pytest.approx(simulated_mean, rel=0.15)


@pytest.mark.parametrize(
    "version, tls, fidelity",
    [
        ("31", "", "packet"),
        ("311", "", "message"),
        ("5", "", "packet"),
        ("311", "{ version: 1.2 }", "packet"),
        ("5", "{ mutual: true, certificate: rsa-2048 }", "message"),
        ("5", "{ group: x25519-ml-kem-768 }", "packet"),
    ],
)
def test_mosquitto_s_clients_lose_nothing_over_a_lossy_link(tmp_path, version, tls, fidelity):
    settings = ["--set", "network.transport=tls", "--set", f"network.tls={tls}"] if tls else []
    with Served(
        tmp_path,
        LOSSY + "traffic: { publishers: { count: 2, interval: 1s } }\n",
        "--mqtt",
        0,
        "--speed",
        SPEED,
        "--set",
        f"network.fidelity={fidelity}",
        *settings,
    ) as served:
        files = served.files / "mqtt"
        common = [
            "-h",
            "127.0.0.1",
            "-p",
            str(served.port),
            "-V",
            version,
            "-q",
            "2",
            *(["--cafile", files / "ca.crt"] if tls else []),
            *(
                ["--cert", files / "client.crt", "--key", files / "client.key"]
                if "mutual" in tls
                else []
            ),
        ]
        lines = [f"reading {number}" for number in range(15)]
        with subprocess.Popen(
            ["stdbuf", "-oL", "mosquitto_sub", *common, "-d", "-t", "real", "-C", "15", "-W", "60"],
            stdout=subprocess.PIPE,
            text=True,
        ) as subscriber:
            assert any("Subscribed" in line for line in subscriber.stdout)
            began = time.monotonic()
            subprocess.run(
                ["mosquitto_pub", *common, "-t", "real", "-l"],
                input="\n".join(lines) + "\n",
                text=True,
                check=True,
                timeout=60,
            )
            heard = [line.strip() for line in subscriber.stdout if line.startswith("reading")]
        took = (time.monotonic() - began) * SPEED
        # The simulated publishers may have begun only now.
        subprocess.run(
            ["mosquitto_sub", *common, "-t", "#", "-T", "real", "-C", "6", "-W", "60"],
            check=True,
            stdout=subprocess.DEVNULL,
        )
        served.stop()

        # Round trips: TCP, CONNECT, and two for each of the QoS 2 ways.
        assert heard == lines
        assert took >= 6 * 0.2
        assert "ok" in [row["outcome"] for row in served.table("telemetry")]
        served.check_replay()


def test_broker_that_asks_for_certificates_refuses_a_program_without(tmp_path):
    with Served(
        tmp_path, "network: { transport: tls, tls: { mutual: true } }\n", "--mqtt", 0
    ) as served:
        context = ssl.create_default_context(cafile=served.files / "mqtt/ca.crt")
        with pytest.raises(ssl.SSLError, match="CERTIFICATE_REQUIRED"):
            Client(
                served.port,
                "nobody",
                lambda plain: context.wrap_socket(plain, server_hostname="127.0.0.1"),
            )


def test_example_sensor_gets_its_readings_through_the_outage(tmp_path):
    with Served(
        tmp_path,
        EXAMPLES / "failing-network.yaml",
        "--mqtt",
        "0,0",
        "--set",
        "faults=[{type: link-down, node: guest1, at: 3s, until: 13s}]",
    ) as served:
        office = Client(served.ports[1], "office").subscribe("field/#")
        with subprocess.Popen(
            [sys.executable, EXAMPLES / "sensor.py", str(served.port)],
            stdout=subprocess.PIPE,
            text=True,
        ) as sensor:
            try:
                office.socket.settimeout(60)
                heard = set()
                while not heard >= set(range(1, 14)):
                    heard.add(int(office.read()[1].removeprefix(b"\0\x0cfield/sensor")))
            finally:
                sensor.terminate()  # a job in the background ignores Ctrl-C
            said = sensor.stdout.read()

    assert "connection lost" in said and "reading 1 acknowledged after" in said


@pytest.mark.parametrize("fault", ["type: freeze", "type: partition", "type: degrade, loss: 1"])
def test_a_real_client_is_answered_only_after_the_fault(tmp_path, fault):
    with Served(
        tmp_path, f"faults: [{{ {fault}, node: broker, at: 1us, until: 2s }}]\n", "--mqtt", 0
    ) as served:
        Client(served.port, "patient")
        served.stop()

        # The CONNACK came later.
        assert [float(row["time_s"]) for row in served.table("events")[:2]] == [1e-6, 2]
        served.check_replay()


@pytest.mark.parametrize("version", ["mqttv31", "mqttv311", "mqttv50"])
def test_real_mosquitto_bridges_to_the_simulated_broker(tmp_path, version):
    port = free_port()
    with Served(tmp_path, "name: middle\n", "--mqtt", 0) as served:
        middle = Client(served.port, "middle").subscribe("b/#")
        (tmp_path / "edge.conf").write_text(
            f"listener {port} 127.0.0.1\nallow_anonymous true\nlog_type all\nconnection edge\n"
            f"address 127.0.0.1:{served.port}\nbridge_protocol_version {version}\n"
            "topic b/# both 0\n"
        )
        with subprocess.Popen(
            ["mosquitto", "-c", tmp_path / "edge.conf"], stderr=subprocess.PIPE, text=True
        ) as broker:
            try:
                assert any("Received SUBACK" in line for line in broker.stderr)
                edge = Client(port, "local").subscribe("b/#")
                edge.send(raw.publish("b/up", b"u"))
                assert middle.read()[1] == b"\0\4b/upu"
                middle.send(raw.publish("b/down", b"d", retain=True))
                # There is no echo between them.
                assert [edge.read()[1], edge.read()[1]] == [b"\0\4b/upu", b"\0\6b/downd"]
                assert Client(port, "late").subscribe("b/down").read() == (0x31, b"\0\6b/downd")
            finally:
                broker.kill()
        served.stop()

    assert "refused" not in [row["event"] for row in served.table("events")]


@both_fidelities
def test_simulated_devices_load_a_real_broker(tmp_path, fidelity):
    port = free_port()
    scenario = (
        f"network: {{ fidelity: {fidelity}, transport: tls, "
        f"link: {{ delay: 50ms, loss: 0.05 }} }}\n"
        "traffic: { duration: 8s, publishers: { count: 50, interval: 1s, qos: 1, payload: 2KB }, "
        "subscribers: { qos: 1 } }\n"
    )
    with subprocess.Popen(
        ["mosquitto", "-p", str(port)], stderr=subprocess.PIPE, text=True
    ) as broker:
        try:
            assert any(line.endswith(" running\n") for line in broker.stderr)
            witness = Client(port, "witness").subscribe("telemetry/#")
            with Served(
                tmp_path, scenario, "--broker", f"127.0.0.1:{port}", "--speed", SPEED
            ) as served:
                served.wait()
            assert len({witness.read()[1] for _ in range(400)}) == 400
        finally:
            broker.kill()

    rows = served.table("telemetry")
    latencies = sorted(float(row["latency_s"]) for row in rows)
    assert [row["outcome"] for row in rows] == ["ok"] * 400
    # The minimum is the link's delay; the maximum is that of a segment that was sent again.
    assert 0.05 < latencies[0]
    assert latencies[-1] > 0.15
    served.check_replay()  # without the broker
