# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What `serve` writes of its guests, and what it says when it cannot write."""

import collections
import resource
import shutil
import signal

from iotledger._serve.serving import Serving
from served import Client, Served, connect, packet, publish, rows_of, text

SCENARIO = (
    "network: { fidelity: message }\n"
    "traffic: { duration: 10min, publishers: { count: 2, interval: 100ms } }\n"
)


def test_no_cell_begins_with_the_identifier_of_a_guest(tmp_path):
    with Served(tmp_path, SCENARIO + "mqtt: { maxPacketSize: 1KB }\n", "--mqtt", 0) as served:
        client = Client(served.port, "=1+1")
        client.send(packet(0x30, text("t") + bytes(2000)))
        assert client.read() is None
        twins = [Client(served.port, "=1+1") for _ in range(2)]
        assert twins[0].read() is None  # the second has taken its session over
        served.stop()

        cells = [cell for row in served.table("events") for cell in row.values() if "=1+1" in cell]
        assert any(cell.startswith("client =1+1: a packet larger") for cell in cells)
        assert "client =1+1: connected anew" in cells
        assert not any(cell.startswith("=") for cell in cells)


def formulas_in(served):
    """Return the cells of all tables that begin with a sign that the guests use."""
    return [
        (path.name, cell)
        for path in served.out.rglob("*.csv")
        for row in rows_of(path)
        for cell in row.values()
        if cell.startswith(("=", "+1+", "-1+", "@"))
    ]


def test_no_table_has_a_formula_of_an_mqtt_guest(tmp_path):
    (tmp_path / "own.py").write_text(
        "async def listen(node):\n    await node.subscribe('#')\n    await node.sleep('9min')\n"
    )
    scenario = SCENARIO + (
        "devices: { duration: 10min, ear: { program: 'own:listen' } }\n"
        "mqtt: { acl: [{ topic: '#', anonymous: true },\n"
        "              { topic: closed, anonymous: true, access: deny }] }\n"
    )
    with Served(tmp_path, scenario, "--mqtt", 0, "--set", "serve.warmUp=1s") as served:
        for name in ("=1+1", "+1+1", "-1+1", "@1"):
            client = Client(served.port, name)
            for number, topic in enumerate(("=2", "@2", "closed"), 1):
                client.send(publish(topic, b"x", number))
                assert client.read()[0] == 0x40
            client.subscribe("=2").send(publish("=2", b"x"))
            assert client.read()[0] == 0x30
        impostor = Client(served.port)  # until the simulated client of this name reconnects
        impostor.send(connect("publisher1") + publish("=3", b"x", 1))
        assert [impostor.read()[0], impostor.read()[0]] == [0x20, 0x40]
        served.stop()

    assert formulas_in(served) == []
    for column in ("subscriber", "node"):
        assert "client =1+1" in {row[column] for row in served.table("balance")}
    assert {("client @1", "topic =2"), ("publisher1", "topic =3")} <= {
        (row["publisher"], row["topic"]) for row in served.table("deliveries")
    }


def test_no_key_is_a_formula_if_guests_can_write_to_the_ledger(tmp_path):
    scenario = """
network: { fidelity: message }
fabric: { orderers: 1, BatchTimeout: 100ms }
workload:
  operations: { make: { function: CreateAsset, arguments: ["=1", red, "1", ann, "1"] } }
  rounds:
    - { label: r, operation: make, txNumber: 3,
        rateControl: { type: fixed-rate, opts: { tps: 1000 } } }
"""
    with Served(tmp_path, scenario, "--fabric", 0, "--duration", "20s", "--speed", 100) as served:
        served.wait()

    assert formulas_in(served) == []
    assert {row["key"] for row in served.table("conflicts")} == {"key =1"}


def test_files_that_cannot_grow_are_told_at_once_and_end_the_run_in_one_line(tmp_path):
    with Served(tmp_path, SCENARIO, "--mqtt", 0) as served:
        resource.prlimit(served.process.pid, resource.RLIMIT_FSIZE, (10, 10))
        Client(served.port, "guest").send(packet(0x30, text("t") + bytes(100)))
        assert "warning: the recording ends here, because its file cannot be written" in next(
            line for line in served.process.stderr if "warning" in line
        )

        served.process.send_signal(signal.SIGINT)
        (last,) = served.process.stderr.read().splitlines()
        assert served.process.wait() == 1
        assert last.startswith("iot-ledger: ")
        assert ".csv: cannot write: " in last


def test_a_full_disk_is_told_before_any_guest_sends(tmp_path, monkeypatch):
    serving = Serving.__new__(Serving)
    serving._out = tmp_path
    assert serving._find_trouble("") == ""

    monkeypatch.setattr(
        shutil, "disk_usage", lambda _: collections.namedtuple("Usage", "total free")(4096, 0)
    )
    assert serving._find_trouble("").startswith(f"the disk of {tmp_path} is full")
