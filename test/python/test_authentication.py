# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Authentication schemes against formulas, and together with the other features."""

import numpy as np
import pytest

import iotledger as il
from iotledger import _core

long = pytest.mark.long
FIDELITIES = ["message", "packet"]
PPP, UDP, TCP = 2, 28, 52  # [B] headers of the link, and of the transports with IP
RATE, DELAY = 1e6, 0.02  # of a sensor's link
FREE_SOCKETS = {"socket-read": "0s", "socket-write": "0s"}  # see test_socket_costs.py
CHAIN = [
    {"from": "sensor", "time": "3ms", "to": "gateway", "size": "1056bit"},
    {"from": "gateway", "time": "1ms", "to": "server", "size": "80B"},
    {"from": "server", "compute": {"puf": 2}, "to": "gateway", "size": "80B"},
    {"from": "gateway", "compute": "1ms", "to": "sensor", "size": "92B"},
    {"from": "sensor", "compute": "puf"},
]


def exchange(service="1ms", size="80B"):
    return [
        {"from": "sensor", "to": "server", "size": size},
        {"from": "server", "time": service, "to": "sensor", "size": size},
    ]


def costs_of(steps):
    """The costs for these steps. One that no step computes would be refused."""
    has_puf = any("puf" in step.get("compute", "") for step in steps)
    return FREE_SOCKETS | ({"puf": "2ms"} if has_puf else {})


def scenario(steps, sensors=1, keys=None, **section):
    parties = {step["from"]: 1 for step in steps} | {"sensor": sensors}
    return {
        "network": {"fidelity": "message", "link": {"rate": "1Mbps", "delay": "20ms"}},
        "crypto.operations": costs_of(steps),
        "authentication": {
            "parties": parties,
            "interval": "1s",
            "duration": "5s",
            "schemes": {"ours": steps},
            **section,
        },
        **(keys or {}),
    }


def run(*arguments, **named):
    return il.run(scenario(*arguments, **named))


def transmit(*sizes, headers):
    return sum(8 * (size + headers + PPP) for size in sizes) / RATE


@pytest.mark.parametrize("fidelity", FIDELITIES)
@pytest.mark.parametrize(
    "section, headers, round_trips",
    [
        ({"transport": "udp"}, UDP, 1),
        ({"transport": "tcp", "connection": "open"}, TCP, 1),
        ({"transport": "tcp"}, TCP, 2),
    ],
)
def test_an_idle_latency_is_the_sum_of_steps_delays_and_transmissions(
    fidelity, section, headers, round_trips
):
    rows = run(CHAIN, keys={"network.fidelity": fidelity}, **section).authentications

    computed = 0.003 + 0.001 + 0.004 + 0.001 + 0.002
    network = 2 * DELAY * round_trips + transmit(132, 92, headers=headers)
    # TCP's SYN, SYN-ACK and ACKs have about 60 B each.
    tolerance = {UDP: 2e-6, TCP: transmit(8, headers=TCP) * (1 + 3 * (round_trips - 1))}[headers]
    assert list(rows["outcome"]) == ["ok"] * 5
    assert list(rows["compute_s"]) == pytest.approx([computed] * 5)
    assert list(rows["latency_s"]) == pytest.approx([computed + network] * 5, abs=tolerance)
    stages = rows[["compute_s", "core_wait_s", "network_s"]].sum(axis="columns")
    assert list(stages) == pytest.approx(list(rows["latency_s"]))


@pytest.mark.parametrize("fidelity", FIDELITIES)
@pytest.mark.parametrize("size, fragments", [(4, 1), (1472, 1), (1473, 2), (4000, 3)])
def test_a_datagram_has_exactly_its_size(fidelity, size, fragments):
    result = run(exchange(size=f"{size}B"), keys={"network.fidelity": fidelity})

    on_the_wire = size + 8 + 20 * fragments
    sensor = result.resources.set_index("node").loc["sensor1"]
    assert sensor["tx_bytes"] == 5 * (on_the_wire + PPP * fragments)
    assert list(result.scheme_steps["wire_bytes"]) == [on_the_wire] * 2
    assert set(result.authentications["outcome"]) == {"ok"}


@pytest.mark.parametrize("fidelity", FIDELITIES)
def test_through_a_broker_each_message_crosses_the_sensors_link_once(fidelity):
    result = run(CHAIN, keys={"network.fidelity": fidelity}, transport="mqtt")

    # MQTT 3.1.1, section 3.3: a fixed header, and the topic with its length.
    packets = [132 + 3 + 2 + len("auth/gateway1"), 92 + 2 + 2 + len("auth/sensor1")]
    expected = 0.011 + 2 * DELAY + transmit(*packets, headers=TCP)
    assert result.authentications["latency_s"].mean() == pytest.approx(expected, abs=0.001)
    assert result.scheme_steps["wire_bytes"][0] == pytest.approx(2 * (packets[0] + TCP), abs=2)


def test_an_authentication_ends_with_its_longest_branch():
    steps = [
        {"from": "sensor", "to": "server", "size": "4B"},
        {"from": "server", "time": "1ms", "to": "gateway", "size": "4B"},
        {"from": "server", "time": "2ms", "to": "sensor", "size": "4B"},
        {"from": "gateway", "time": "100ms"},
    ]

    rows = run(steps).authentications

    assert rows["compute_s"].mean() == pytest.approx(0.101)
    assert rows["network_s"].mean() == pytest.approx(DELAY + transmit(4, headers=UDP), abs=1e-6)


@pytest.mark.parametrize("load", [0.5, pytest.param(0.8, marks=long)])
def test_a_server_follows_pollaczek_and_khinchine(load):
    """M/D/1: the mean wait is ρ S / (2 (1 - ρ))."""
    service, sensors = 0.01, 50
    interval = f"{sensors * service / load}s"
    duration = {0.5: "2000s", 0.8: "10000s"}[load]

    rows = run(exchange("10ms"), sensors, arrivals="poisson", interval=interval, duration=duration)

    wait = rows.authentications["core_wait_s"].mean()
    assert wait == pytest.approx(load * service / (2 * (1 - load)), rel=0.05)


@long
def test_the_spread_of_an_operation_lengthens_the_wait_as_the_formula_says():
    """M/G/1: the mean wait is λ E[S²] / (2 (1 - ρ)). RSA's key generation varies widely."""
    steps = exchange("0s")
    steps[1]["compute"] = {"rsa-keygen(1024)": 1}
    median = run(steps).scheme_steps["time_s"][1]
    rate = 0.5 / median

    section = {"interval": f"{50 / rate:.6f}s", "duration": f"{200_000 / rate:.0f}s"}
    rows = run(steps, 50, arrivals="poisson", **section).authentications

    services = rows["compute_s"]
    expected = rate * (services**2).mean() / (2 * (1 - rate * services.mean()))
    assert services.std() > 0.2 * median and services.median() == pytest.approx(median, rel=0.02)
    assert rows["core_wait_s"].mean() == pytest.approx(expected, rel=0.05)


@pytest.mark.parametrize(
    "fidelity, steps, retransmissions",
    [
        ("message", exchange(), 0),
        ("message", CHAIN, 2),
        pytest.param("packet", CHAIN, 1, marks=long),
    ],
)
def test_the_loss_over_udp_follows_from_the_link_and_the_retransmissions(
    fidelity, steps, retransmissions
):
    """An attempt crosses the sensor's link twice."""
    keys = {"network.fidelity": fidelity, "network.link.loss": 0.3}

    result = run(steps, 100, keys, duration="60s", udp={"retransmissions": retransmissions})

    rows = result.authentications
    expected = (1 - 0.7**2) ** (retransmissions + 1)
    deviation = np.sqrt(expected * (1 - expected) / len(rows))
    assert (rows["outcome"] == "no answer").mean() == pytest.approx(expected, abs=3 * deviation)
    assert set(rows["outcome"]) == {"ok", "no answer"} and not result.answer.overloaded
    # The timer doubles from 1 s, and no step is computed twice.
    succeeded = rows[rows["outcome"] == "ok"]
    assert set(succeeded["latency_s"].round()) == {2**n - 1 for n in range(retransmissions + 1)}
    assert succeeded["compute_s"].round(9).nunique() == 1


def test_a_lost_last_message_is_asked_for_again():
    steps = [*exchange(), {"from": "sensor", "to": "server", "size": "20B"}]
    keys = {"network.link.loss": 0.1}

    rows = run(steps, 100, keys, duration="20s").authentications

    assert (rows["outcome"] == "ok").mean() > 0.995  # it would be below 0.9


@pytest.mark.parametrize("servers, shares", [(2, [10, 10]), (8, [3, 3, 3, 3, 2, 2, 2, 2])])
def test_servers_share_the_devices(servers, shares):
    result = run(exchange(), keys={"authentication.parties": {"sensor": 4, "server": servers}})

    received = result.resources.set_index("node")["rx_bytes"].filter(like="server")
    assert list(received / (80 + UDP + PPP)) == shares


def test_devices_that_start_at_once_queue_for_the_cores():
    keys = {"hosts.server.cores": 2}

    result = run(exchange("10ms"), 20, keys, startSpread="0s", duration="1s")

    rows = result.authentications
    assert set(rows["start_s"]) == {0}
    assert sorted(rows["core_wait_s"].round(3)) == pytest.approx(np.repeat(range(10), 2) / 100)
    assert not result.answer.overloaded


@pytest.mark.parametrize("transport", ["udp", "tcp", "mqtt"])
def test_a_server_beyond_its_capacity_is_overloaded_and_serves_at_it(transport):
    keys = {"authentication.udp.receiveBuffer": "4MB"} if transport == "udp" else {}

    result = run(exchange("10ms"), 200, keys, duration="10s", transport=transport)

    assert result.answer.overloaded
    assert result.answer.figures[1].values[1] == pytest.approx(100, rel=0.02)
    rows = result.authentications
    assert rows["core_wait_s"].mean() > 0.95 * rows["latency_s"].mean()


@pytest.mark.parametrize("transport, round_trips", [("udp", 1), ("tcp", 2)])
def test_each_tag_authenticates_if_the_reader_speaks_first(transport, round_trips):
    steps = [
        {"from": "reader", "to": "sensor", "size": "16B"},
        {"from": "sensor", "time": "1ms", "to": "reader", "size": "32B"},
    ]

    rows = run(steps, 4, device="sensor", transport=transport).authentications

    assert rows["node"].value_counts().to_dict() == {f"sensor{tag}": 5 for tag in range(1, 5)}
    assert list(rows["latency_s"]) == pytest.approx([2 * DELAY * round_trips] * 20, abs=0.005)


def test_schemes_that_start_with_different_parties_must_name_the_device():
    plant = scenario(exchange())
    plant["authentication"]["schemes"]["rival"] = [{"from": "server", "to": "sensor", "size": "8B"}]

    with pytest.raises(il.ScenarioError, match=r"authentication.device: .*\(sensor or server\)"):
        il.run(plant)


def test_tls_to_the_broker_adds_a_record_to_each_hop():
    """RFC 8446, section 5.2: a header of 5 B, the content type, and a tag of 16 B."""
    plain, secured = (
        run(exchange(), keys={"network.transport": name}, transport="mqtt")
        for name in ("tcp", "tls")
    )

    added = secured.scheme_steps["wire_bytes"] - plain.scheme_steps["wire_bytes"]
    assert list(added) == [2 * 22] * 2 and set(secured.authentications["outcome"]) == {"ok"}


@pytest.mark.parametrize("fidelity", ["message", pytest.param("packet", marks=long)])
@pytest.mark.parametrize("connection", ["new", "open"])
def test_handshakes_that_overtake_each_other_all_succeed(fidelity, connection):
    keys = {"network.fidelity": fidelity, "network.link.loss": 0.03}

    result = run(exchange(), keys=keys, scheme="tls", interval="50ms", connection=connection)

    rows = result.authentications
    assert list(rows["outcome"]) == ["ok"] * 100 and not rows["end_s"].is_monotonic_increasing


@long
def test_tls_with_an_open_connection_also_waits_for_a_radio_to_wake():
    steps = [{**step, "time": "0s"} for step in (*exchange(size="700B"), exchange()[0])]
    section = {"interval": "10min", "duration": "1h", "connection": "open", "transport": "tcp"}
    plant = scenario(steps, **section)
    plant["network"]["link"] = {"profile": "lte-m", "jitter": "0s"}

    rows = il.sweep(plant, {"scheme": ["ours", "tls"]}).authentications

    ours, tls = (of_scheme for _, of_scheme in rows.groupby("scheme"))
    assert tls["latency_s"].median() == pytest.approx(ours["latency_s"].median(), rel=0.1)


@long
@pytest.mark.filterwarnings("error::UserWarning")
def test_a_sweep_over_transports_warns_of_nothing():
    without_costs = scenario(exchange(), keys={"crypto.operations": {}})
    il.sweep(without_costs, {"authentication.transport": ["udp", "mqtt"]})


@pytest.mark.parametrize("fidelity", FIDELITIES)
@pytest.mark.parametrize(
    "tls, connection, half_trips",
    [
        ({}, "new", 5),
        ({}, "open", 3),
        ({"version": "1.2"}, "open", 4),
        ({"mutual": True}, "new", 5),
    ],
)
def test_tls_takes_its_flights_and_its_described_times(fidelity, tls, connection, half_trips):
    """RFC 8446, figure 1: three flights. RFC 5246, figure 1: four. TCP adds two."""
    keys = {"network.fidelity": fidelity, "network.link.rate": "1Gbps", "network.tls": tls}
    keys["crypto.profile"] = "x86-server"

    result = run(exchange(), keys=keys, scheme="tls", connection=connection)

    rows = result.authentications
    steps = result.scheme_steps.query("scheme == 'tls'")
    assert list(rows["outcome"]) == ["ok"] * 5
    assert rows["network_s"].mean() == pytest.approx(half_trips * DELAY, abs=2e-4)
    parts = ["server-full", "client-full"]
    if "mutual" in tls:
        parts += ["ticket-certificate", "ticket-certificate"]
    remainder = sum(_core.host_costs("x86-server", f"tls-{part}", 0, [0.5])[0] for part in parts)
    assert rows["compute_s"].median() == pytest.approx(steps["time_s"].sum() + remainder, rel=0.1)
    assert steps["bits"].count() == half_trips - {"new": 2, "open": 0}[connection]


def test_post_quantum_keys_add_their_sizes():
    """FIPS 203, table 3: ML-KEM-768 has a key of 1184 B and a ciphertext of 1088 B."""
    bits = []
    for group in ("x25519", "x25519-ml-kem-768"):
        result = run(exchange(), keys={"network.tls.group": group}, scheme="tls", duration="1s")
        bits.append(result.scheme_steps.query("scheme == 'tls'")["bits"].to_numpy()[:2])

    assert list((bits[1] - bits[0]) / 8) == pytest.approx([1184, 1088], abs=4)
    assert "ml-kem-768-decaps" in set(result.scheme_operations["operation"])
    assert set(result.authentications["outcome"]) == {"ok"}


def test_tls_resumes_its_sessions_if_asked_to():
    keys = {"network.tls.resumption": True, "hosts.sensor.profile": "esp32"}

    rows = run(exchange(), keys=keys, scheme="tls", interval="3s", duration="9s").authentications

    first, *others = rows["compute_s"]
    assert max(others) < first / 2  # it verifies no certificate and no signature


@long
@pytest.mark.parametrize("fidelity", FIDELITIES)
@pytest.mark.parametrize("transport", ["udp", "tcp", "mqtt", "tls"])
@pytest.mark.parametrize("fault", ["crash", "freeze", "link-down", "partition"])
@pytest.mark.parametrize("node", ["sensor1", "server1"])
def test_only_authentications_that_meet_a_fault_are_late_or_fail(fidelity, transport, fault, node):
    keys = {
        "network.fidelity": fidelity,
        "faults": [{"type": fault, "node": node, "at": "5s", "until": "8s"}],
    }
    section = {"scheme": "tls"} if transport == "tls" else {"transport": transport}

    result = run(CHAIN, 2, keys, duration="25s", timeout="10s", **section)

    rows = result.authentications
    is_fine = (rows["outcome"] == "ok") & (rows["latency_s"] < 0.2)
    assert is_fine[(rows["start_s"] < 4.8) | (rows["start_s"] > 20)].all()
    assert not is_fine[rows["start_s"].between(5, 7.5) & (rows["node"] == "sensor1")].any()
    assert len(rows) == 50 and "in-flight" not in set(rows["outcome"])


@long
@pytest.mark.parametrize("fidelity", FIDELITIES)
@pytest.mark.parametrize("transport", ["udp", "tcp", "mqtt", "tls"])
@pytest.mark.parametrize(
    "keys, fastest, slowest",
    [
        ({"wifi.hall": {"nodes": "sensor*", "delay": "1ms"}}, 0.002, 0.05),
        ({"network.link": "lte-m", "network.trunk.delay": "0s"}, 0.1, 3),
    ],
)
def test_each_transport_works_in_a_cell_and_over_a_radio(
    fidelity, transport, keys, fastest, slowest
):
    section = {"scheme": "tls"} if transport == "tls" else {"transport": transport}

    result = run(CHAIN, 40, {"network.fidelity": fidelity, **keys}, duration="2s", **section)

    rows = result.authentications
    assert list(rows["outcome"]) == ["ok"] * 80
    assert fastest < rows["latency_s"].min() and rows["latency_s"].quantile(0.9) < slowest


def test_the_energy_of_an_authentication_is_that_of_its_computation():
    steps = exchange()
    steps[0]["time"] = "100ms"
    power = {"idle": "0W", "busy": "1W"}

    result = run(steps, keys={"hosts.sensor.power": power})

    summary = result.summary.set_index("quantity")["mean"]
    assert summary["energy.sensor.authentication"] == pytest.approx(0.1, rel=0.01)


@long
def test_find_reaches_the_capacity_and_names_the_server():
    plant = scenario(exchange("10ms"), 20, duration="20s")

    limit = il.find(plant, "parties.sensor", "p95 latency < 1s", advice=True)

    assert 90 <= limit.value <= 100 and isinstance(limit.value, int)
    assert limit.kind == "core" and limit.advice.key == "hosts.server.speed"


@long
def test_precision_decides_a_condition_on_the_loss():
    keys = {"network.link.loss": 0.1, "require": "loss < 25%", "precision": "5%"}
    plant = scenario(exchange(), 20, keys, udp={"retransmissions": 0}, arrivals="poisson")

    result = il.sweep(plant)

    assert result.answer.is_met
    assert (result.authentications["outcome"] != "ok").mean() == pytest.approx(0.19, abs=0.03)


@long
def test_advice_against_losses_is_to_retransmit_more():
    keys = {"network.link.loss": 0.3, "require": "loss < 1%"}
    plant = scenario(exchange(), 100, keys, udp={"retransmissions": 2})

    advice = il.run(plant, advice=True).answer.advice

    assert all(experiment.helps for experiment in advice.experiments[:2])
    best = {experiment.key for experiment in advice.experiments[:2]}
    assert best == {"authentication.udp.retransmissions", "network.link.loss"}


@long
@pytest.mark.parametrize("fidelity", FIDELITIES)
@pytest.mark.parametrize("transport", ["udp", "tcp", "mqtt", "tls"])
def test_a_trace_has_the_rows_computation(tmp_path, fidelity, transport):
    section = {"scheme": "tls"} if transport == "tls" else {"transport": transport}
    if transport == "tcp":
        section["connection"] = "open"
    plant = scenario(CHAIN, 3, {"network.fidelity": fidelity}, **section)

    result = il.sweep(plant, out=tmp_path)
    trace = il.trace(result)

    slowest = result.authentications.nlargest(1, "latency_s").iloc[0]
    times = trace.spans.groupby("kind")["duration_s"].sum()
    assert times.sum() == pytest.approx(slowest["latency_s"])
    # A flight of TLS waits for its thread, which still computes for the records before it.
    computed = times["computation"] + (times["queue"] if transport == "tls" else 0)
    assert computed == pytest.approx(slowest["compute_s"], abs=0.001)
    assert times["propagation"] == pytest.approx(slowest["network_s"], abs=0.03)


@long
def test_authentications_share_the_broker_with_telemetry_and_programs():
    async def meter(node):
        await node.publish("reading", size=10, qos=1)

    keys = {"traffic": {"duration": "5s", "publishers": {"interval": "1s"}}}
    keys["devices"] = {"duration": "5s", "meter": {"program": meter}}

    result = run(CHAIN, 2, keys, transport="mqtt")

    assert list(result.authentications["outcome"]) == ["ok"] * 10
    assert list(result.telemetry["outcome"]) == ["ok"] * 5
