# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The CPU time that authentications spend on sockets."""

import pytest

import iotledger as il

long = pytest.mark.long
READ, WRITE = 0.001, 0.01  # [s]
PAIR = READ + WRITE
GIVEN = {"socket-read": "1ms", "socket-write": "10ms"}
FREE = {"socket-read": "0s", "socket-write": "0s"}
STEPS = [
    {"from": "sensor", "to": "server", "size": "1000B"},
    {"from": "server", "time": "2ms", "to": "sensor", "size": "60B"},
]


def scenario(keys, **section):
    authentication = {
        "parties": {"sensor": 1, "server": 1},
        "interval": "1s",
        "duration": "4s",
        "startSpread": "0s",
        "schemes": {"ours": STEPS},
    }
    network = {"fidelity": "message", "link": {"delay": "100ms"}}
    return {"network": network, "authentication": authentication | section, **keys}


def run(keys, **section):
    return il.run(scenario(keys, **section))


def measure_cpu(result, node):
    """Return a node's CPU time for each authentication [s]."""
    tasks = result.waits[(result.waits["kind"] == "cpu") & (result.waits["node"] == node)]
    return tasks["served_s"].sum() / len(result.authentications)


@pytest.mark.parametrize("fidelity", ["message", "packet"])
@pytest.mark.parametrize(
    "section, reads, writes",
    [
        ({"transport": "udp"}, 2, 2),
        ({"transport": "udp", "udp": {"maxDatagramSize": "400B"}}, 4, 4),
        ({"transport": "tcp", "connection": "open"}, 2, 2),
        ({"transport": "tcp"}, 2 + 2 * 5, 2 + 2 * 5),
    ],
)
def test_each_message_and_each_connection_costs_both_ends(fidelity, section, reads, writes):
    free, paid = (
        run({"network.fidelity": fidelity, "crypto.operations": costs}, **section)
        for costs in (FREE, GIVEN)
    )

    added = reads * READ + writes * WRITE
    assert measure_cpu(paid, "sensor1") + measure_cpu(paid, "server1") == pytest.approx(
        0.002 + added
    )
    delays = paid.authentications["latency_s"] - free.authentications["latency_s"]
    assert list(delays) == pytest.approx([added] * 4, abs=1e-4)
    assert list(paid.authentications["network_s"]) == pytest.approx(
        list(free.authentications["network_s"]), abs=1e-4
    )
    assert list(paid.scheme_steps["time_s"]) == [0, 0.002]


def test_a_profile_gives_the_times_by_size_and_the_run_lists_them():
    """profiles/esp32.yaml: 125 us for a call, 200 ns to write a byte and 177.8 ns to read one."""
    result = run({"hosts.sensor.profile": "esp32"})

    expected = 2 * 125e-6 + 1000 * 200e-9 + 60 * 177.8e-9
    assert measure_cpu(result, "sensor1") == pytest.approx(expected, rel=1e-3)
    charged = result.charges.query("role == 'sensor'")["operation"]
    assert set(charged) == {"socket-read", "socket-write"}


def test_a_repeated_datagram_costs_a_read_and_the_write_of_its_answer():
    """The round trip outlasts the first timeout, so each request is sent twice."""
    result = run({"crypto.operations": GIVEN}, udp={"retransmissionTimeout": "150ms"})

    assert measure_cpu(result, "server1") == pytest.approx(0.002 + 2 * PAIR)
    assert measure_cpu(result, "sensor1") == pytest.approx(2 * PAIR)


def test_only_the_connections_of_the_device_are_opened_each_time():
    steps = [
        {"from": sender, "to": receiver, "size": "60B"}
        for sender, receiver in [("sensor", "gateway"), ("gateway", "server"), ("server", "sensor")]
    ]
    section = {"parties": dict.fromkeys(("sensor", "gateway", "server"), 1), "transport": "tcp"}

    result = run({"crypto.operations": GIVEN}, schemes={"ours": steps}, **section)

    pairs = [measure_cpu(result, f"{party}1") / PAIR for party in section["parties"]]
    assert pairs == pytest.approx([11, 6, 6])


@pytest.mark.parametrize("fidelity", ["message", "packet"])
@pytest.mark.parametrize("connection", ["new", "open"])
def test_a_flight_of_tls_costs_one_write_and_one_read(fidelity, connection):
    """The server reads two flights, and writes a flight, its tickets and an alert."""
    free, paid = (
        run(
            {"network.fidelity": fidelity, "hosts.server.operations": costs},
            scheme="tls",
            connection=connection,
        )
        for costs in (FREE, GIVEN)
    )

    added = measure_cpu(paid, "server1") - measure_cpu(free, "server1")
    assert added == pytest.approx(2 * READ + 3 * WRITE + 5 * PAIR)
    delays = paid.authentications["latency_s"] - free.authentications["latency_s"]
    expected = (2 + (5 if connection == "new" else 0)) * PAIR
    assert list(delays) == pytest.approx([expected] * 4, abs=0.001)


def test_over_mqtt_only_the_client_pays():
    free, paid = (
        run({"hosts.server.operations": costs}, transport="mqtt") for costs in (FREE, GIVEN)
    )

    delays = paid.authentications["latency_s"] - free.authentications["latency_s"]
    assert list(delays) == pytest.approx([PAIR] * 4, abs=0.001)


@long
@pytest.mark.parametrize("transport, is_overloaded", [("udp", False), ("tcp", True)])
def test_one_core_cannot_accept_25000_connections_per_second(transport, is_overloaded):
    """A server in C needed 39 to 58 us for a connection, and 10 to 12 us for a datagram."""
    steps = [STEPS[0], {**STEPS[1], "time": "2us"}]
    section = {"parties": {"sensor": 2000, "server": 1}, "schemes": {"ours": steps}}
    plant = scenario({}, interval="80ms", duration="1s", transport=transport, **section)
    del plant["authentication"]["startSpread"]

    assert bool(il.run(plant).answer.overloaded) == is_overloaded


@long
def test_a_trace_and_the_costs_that_sensitivity_varies_have_the_sockets(tmp_path):
    keys = {"hosts.sensor.profile": "esp32", "network.link.delay": "0.1ms"}
    plant = scenario({**keys, "hosts.server.operations": GIVEN, "answer": ["mean latency"]})

    result = il.sweep(plant, out=tmp_path / "run")

    spans = il.trace(result).spans
    computed = spans.query("kind == 'computation'")["duration_s"].sum()
    assert computed == pytest.approx(result.authentications["compute_s"].max())
    assert computed > 0.002 + PAIR
    assert "hosts.server.operations.socket-write" in set(result.parameters["key"])


@pytest.mark.parametrize(
    "scheme, seconds", [("ours", PAIR), ("tls", 2 * READ + 3 * WRITE + 5 * PAIR)]
)
def test_sockets_add_to_the_energy_of_an_authentication(scheme, seconds):
    energies = []
    for costs in (FREE, GIVEN):
        server = {"operations": costs, "power": {"idle": "1W", "busy": "3W"}}
        summary = run({"hosts.server": server}, scheme=scheme).summary.set_index("quantity")
        energies.append(summary["mean"]["energy.server.authentication.added"])

    assert energies[1] - energies[0] == pytest.approx(2 * seconds, rel=0.01)
