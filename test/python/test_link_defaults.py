# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which link a node gets, and which connections get packets, if a scenario does not say."""

from __future__ import annotations

from typing import Any

import pytest

import iotledger as il

Settings = dict[str, Any]

long = pytest.mark.long
both_levels = pytest.mark.parametrize("fidelity", ["message", "packet"])
MESSAGE = {"network.fidelity": "message"}


def make_round(label: str, operation: str, count: int, tps: int) -> Settings:
    rate = {"type": "fixed-rate", "opts": {"tps": tps}}
    return {"label": label, "operation": operation, "txNumber": count, "rateControl": rate}


def make_scheme(*parties: str, **section: Any) -> Settings:
    """Return a scheme whose message visits the parties in turn, and comes back the same way."""
    way = [*parties, *parties[-2::-1]]
    steps = [{"from": one, "to": other, "size": "64B"} for one, other in zip(way, way[1:])]
    section = {"parties": dict.fromkeys(parties, 1), "schemes": {"ours": steps}, **section}
    return {f"authentication.{key}": value for key, value in section.items()}


def get_column(settings: Settings, column: str) -> dict[str, Any]:
    """Return a column of nodes.csv by role."""
    nodes = il.Scenario.of(settings).nodes
    return dict(zip(nodes["role"], nodes[column]))


def get_latencies(settings: Settings) -> Any:
    return il.run(settings).telemetry["latency_s"]


LEDGER = {
    **MESSAGE,
    "fabric": {"BatchTimeout": "500ms"},
    "workload.rounds": [make_round("create", "CreateAsset", 100, 5)],
}


@long
def test_a_radio_goes_to_the_ledgers_clients_alone() -> None:
    radio = {**LEDGER, "network.link.profile": "lte-m"}
    wires = {"network.links": [{"nodes": ["peer*", "orderer*"], "profile": "none"}]}
    assert il.Scenario.of(radio).warnings == []
    latencies = il.run(radio).transactions["latency_s"]
    assert latencies.equals(il.run({**radio, **wires}).transactions["latency_s"])
    assert latencies.mean() == pytest.approx(1.15, rel=0.1)


@pytest.mark.parametrize("link", [{"profile": "nb-iot"}, {"duty": 0.1, "delay": "85.5ms"}])
def test_no_server_gets_the_radio_or_its_nat(link: Settings) -> None:
    settings = {
        **MESSAGE,
        "network.link": {**link, "natTimeout": "1h"},
        "platform": {
            "enroll": True,
            "providers": {"services": "map"},
            "applications": {"service": "map", "data": "queue"},
        },
        "storage": {"queue": {}, "objects": {"nodes": 1}},
    }
    servers = ["peer", "orderer", "ca", "queue", "store"]
    delays, nats = get_column(settings, "delay_s"), get_column(settings, "nat_timeout_s")
    assert [delays[role] for role in servers] == pytest.approx([0.005] * 5)
    behind_nat = {role for role, timeout in nats.items() if timeout > 0}
    assert behind_nat == {"client", "provider", "application"}
    former = get_column({**settings, "network.serverRadios": True}, "delay_s")
    assert [former[role] for role in servers] == pytest.approx([0.0855] * 5)


def test_servers_keep_a_wired_link_and_their_own_radio() -> None:
    assert get_column({**LEDGER, "network.link.delay": "20ms"}, "delay_s")["peer"] == 0.02
    radios = {"network.link": "wifi", "network.links": [{"nodes": "peer*", "profile": "lte-m"}]}
    assert get_column({**LEDGER, **radios}, "link_profile")["peer"] == "lte-m"


ONE_MACHINE = {
    **MESSAGE,
    "fabric": {},
    "hosts": {"machine": {"nodes": "*", "shared": True, "cores": 8}},
    "workload.rounds": [
        make_round("create", "CreateAsset", 20, 20),
        make_round("read", "ReadAsset", 20, 20),
    ],
}


@long
def test_a_read_on_one_machine_crosses_no_wire() -> None:
    def measure(settings: Settings) -> float:
        return float(il.run({**ONE_MACHINE, **settings}).transactions["latency_s"][-20:].mean())

    loopback = measure({})
    assert loopback == measure({"network.link": {"rate": "20Gbps", "delay": "25us"}})
    for wired in ({"network.link.delay": "5ms"}, {"network.loopback": "never"}):
        assert measure(wired) - loopback == pytest.approx(4 * 0.005, rel=0.05)


# One publisher shares the machine of the broker and the subscriber, and one does not.
EDGE = {
    "network.link": {"delay": "20ms", "rate": "1Mbps"},
    "network.trunk.delay": "3ms",
    "mqtt.noDelay": True,
    "traffic": {"duration": "6s", "publishers": {"count": 2, "interval": "1s"}},
    "hosts.box": {"nodes": ["broker", "subscriber1", "publisher1"], "shared": True, "cores": 4},
}
SITES = {
    "type": "sites",
    "delays": "0s",
    "sites": [{"name": "far", "nodes": "publisher2"}, {"name": "near", "nodes": "*"}],
}


def measure_publishers(settings: Settings) -> list[float]:
    rows = il.run({**EDGE, **settings}).telemetry
    return list(rows.groupby("publisher", observed=True)["latency_s"].median())


@both_levels
@pytest.mark.parametrize("topology, trunks", [("star", 1), ("tree", 2), (SITES, 2)])
def test_only_traffic_that_leaves_a_machine_crosses_a_link(
    fidelity: str, topology: Any, trunks: int
) -> None:
    inside, outside = measure_publishers(
        {"network.fidelity": fidelity, "network.topology": topology}
    )
    assert inside < 0.001
    assert outside == pytest.approx(0.020 + trunks * 0.003, abs=0.003)


@both_levels
def test_a_written_link_replaces_the_loopback(fidelity: str) -> None:
    written = {
        "network.fidelity": fidelity,
        "network.topology": "star",
        "network.links": [{"nodes": "publisher1", "delay": "50ms"}],
    }
    assert measure_publishers(written)[0] == pytest.approx(0.053, abs=0.003)
    assert measure_publishers({**written, "network.loopback": "always"})[0] < 0.001
    never = measure_publishers({**written, "network.loopback": "never"})
    assert never[0] == pytest.approx(0.050 + 3 * 0.003, abs=0.003)


def test_a_general_link_that_only_one_machine_takes_replaces_the_loopback() -> None:
    machine = {"nodes": ["broker", "publisher*"], "shared": True}
    result = il.run({**EDGE, "network.fidelity": "message", "hosts.box": machine})
    assert result.telemetry["latency_s"].min() > 0.020


@both_levels
def test_the_loopback_has_no_loss_radio_or_nat(fidelity: str) -> None:
    link = {"profile": "lte-m", "loss": 0.1, "natTimeout": "100ms", "natAction": "reset"}
    settings = {"network.fidelity": fidelity, "network.link": link}
    result = il.run({**EDGE, **settings})
    inside = result.telemetry.query("publisher == 'publisher1'")["latency_s"]
    assert inside.notna().all() and inside.max() < 0.001
    assert "publisher1" not in set(result.events.query("event == 'nat-timeout'")["node"])
    assert result.resources.query("node == 'publisher1'")["tx_bytes"].max() == 0


@both_levels
def test_a_fault_of_a_link_also_hits_the_nodes_loopback(fidelity: str) -> None:
    slow = {"type": "degrade", "node": "publisher1", "at": "0s", "delay": "70ms"}
    inside, _ = measure_publishers({"network.fidelity": fidelity, "faults": [slow]})
    assert inside == pytest.approx(0.070, abs=0.002)
    down = {"type": "link-down", "node": "publisher1", "at": "1s", "until": "4s"}
    rows = il.run({**EDGE, "network.fidelity": fidelity, "faults": [down]}).telemetry
    assert rows.query("publisher == 'publisher1'")["latency_s"].max() > 1


@both_levels
def test_datagrams_take_the_loopback_too(fidelity: str) -> None:
    settings = {
        **make_scheme("user", "gateway", "server", duration="20s"),
        "network": {"fidelity": fidelity, "topology": "star", "trunk": {"delay": "10ms"}},
        "hosts.box": {"nodes": ["gateway1", "server1"], "shared": True},
    }
    latency = il.run(settings).authentications["latency_s"].mean()
    assert latency == pytest.approx(2 * (0.005 + 0.010), abs=0.002)


@long
def test_a_stored_sweep_keeps_the_loopback(tmp_path: Any) -> None:
    sweep = {"sweep": {"hosts.machine.shared": [True, False]}}
    il.sweep({**ONE_MACHINE, **sweep}, out=tmp_path / "first")
    stored = il.Scenario.load(tmp_path / "first" / "scenario.yaml")
    for shared, delay in [(True, 25e-6), (False, 0.005)]:
        nodes = stored.at_point({"hosts.machine.shared": shared}).nodes
        assert list(nodes["delay_s"]) == pytest.approx([delay] * len(nodes))


@long
def test_the_tail_latency_on_a_lossy_link_is_that_of_packet_level() -> None:
    settings = {
        "network.link": {"rate": "10Mbps", "delay": "50ms", "loss": "5%"},
        "mqtt.noDelay": True,
        "results.interval": "1min",
        "traffic.duration": "90min",
        "traffic.publishers": {"count": 10, "interval": "10s", "payload": "5KB"},
    }
    packets = get_latencies(settings).quantile(0.95)
    assert get_latencies({**settings, **MESSAGE}).quantile(0.95) == pytest.approx(packets, rel=0.15)
    former = get_latencies({**settings, **MESSAGE, "network.autoPackets": False})
    assert former.quantile(0.95) < 0.7 * packets


def links(**losses: float) -> Settings:
    return {"network.links": [{"nodes": node, "loss": loss} for node, loss in losses.items()]}


def degrade(node: str, loss: float) -> Settings:
    return {"faults": [{"type": "degrade", "node": node, "at": "1s", "until": "3s", "loss": loss}]}


TWO_SITES = {
    "network.topology": {
        "type": "sites",
        "delays": "1ms",
        "sites": [{"name": "field", "nodes": "publisher1"}, {"name": "center", "nodes": "*"}],
    }
}
TRAFFIC = {
    **MESSAGE,
    "traffic": {"duration": "4s", "publishers": {"count": 2, "interval": "500ms"}},
}


@pytest.mark.parametrize(
    "needs, harmless",
    [
        ({"network.link.loss": 0.011}, {"network.link.loss": 0.01}),
        (links(publisher1=0.006, broker=0.006), links(publisher1=0.006, publisher2=0.006)),
        ({"network.trunk.loss": 0.006}, {"network.trunk.loss": 0.004}),
        (degrade("publisher1", 0.02), degrade("publisher1", 1)),
        ({**degrade("broker", 0.006), **links(publisher1=0.006)}, degrade("broker", 0.006)),
        ({**TWO_SITES, **degrade("field", 0.02)}, {**TWO_SITES, **degrade("field", 0.01)}),
        ({"network.link.duty": 0.5}, {"network.link.duty": 1}),
        ({"network.link.downRate": "100Mbps"}, {"network.link.downRate": "200Mbps"}),
        ({"network.link.natTimeout": "30s"}, {"network.link.natTimeout": "5min"}),
    ],
)
def test_which_connections_need_packets(needs: Settings, harmless: Settings) -> None:
    def is_unchanged(settings: Settings) -> bool:
        former = {**TRAFFIC, **settings, "network.autoPackets": False}
        return bool(il.run({**TRAFFIC, **settings}).resources.equals(il.run(former).resources))

    assert get_column({**TRAFFIC, **needs}, "fidelity")["broker"] == "packet"
    assert set(get_column({**TRAFFIC, **harmless}, "fidelity").values()) == {"message"}
    assert not is_unchanged(needs)
    assert is_unchanged(harmless)


def test_other_connections_stay_at_message_level() -> None:
    nodes = il.Scenario.of({**TRAFFIC, **links(publisher1=0.05)}).nodes
    assert set(nodes.query("fidelity == 'packet'")["names"]) == {"publisher1", "broker"}
    lossy = {**MESSAGE, "network.link.loss": 0.05, **make_scheme("sensor", "server")}
    assert set(get_column(lossy, "fidelity").values()) == {"message"}
    over_tcp = {**lossy, "authentication.transport": "tcp"}
    assert set(get_column(over_tcp, "fidelity").values()) == {"packet"}


def test_a_loss_that_a_program_adds_is_refused_at_message_level() -> None:
    with il.Simulation(TRAFFIC) as simulation:
        simulation.degrade("publisher1", "1s", loss="1%")
        with pytest.raises(ValueError, match="network.fidelity: packet"):
            simulation.degrade("publisher1", "1s", loss="5%")


THREE_PARTIES = {"network.link.profile": "802.15.4", **make_scheme("user", "gateway", "sensor")}


@pytest.mark.parametrize("more", [{}, {"network.links": [{"nodes": "user*", "delay": "9ms"}]}])
def test_three_parties_with_a_radio_need_the_other_links(more: Settings) -> None:
    with pytest.raises(il.ScenarioError, match="a link also for gateway and sensor.*network.trunk"):
        il.Scenario.of({**THREE_PARTIES, **more}).nodes


def test_four_radio_hops_take_twice_as_long_as_two() -> None:
    def measure(settings: Settings) -> float:
        return float(il.run({**THREE_PARTIES, **settings}).authentications["latency_s"].mean())

    wired = measure({"network.trunk.delay": "0s"})
    radios = measure({"network.links": [{"nodes": "sensor*", "profile": "802.15.4"}]})
    assert radios == pytest.approx(2 * wired, rel=0.15)
    two = {"network.link.profile": "802.15.4", **make_scheme("user", "gateway")}
    assert il.Scenario.of(two).warnings == []


def make_polls(timeout: str, *parties: str, **section: Any) -> Settings:
    nat = {"nodes": "meter*", "profile": "lte-m", "natTimeout": timeout}
    scheme = make_scheme(*parties, interval="10min", duration="1h", **section)
    return {"network.links": [nat], **scheme}


@both_levels
def test_a_nat_drops_datagrams_to_a_silent_node(fidelity: str) -> None:
    """RFC 4787, section 4.3: the mapping expires unless the node sends."""

    def count_failures(settings: Settings) -> tuple[int, int]:
        result = il.run({"network.fidelity": fidelity, **settings})
        assert len(result.authentications) == 6
        failures = result.authentications["latency_s"].isna().sum()
        return failures, (result.events["event"] == "nat-timeout").sum()

    polls = make_polls("1min", "server", "meter")
    assert count_failures(polls) == (6, 1)
    assert count_failures({**polls, "network.natFiltering": False}) == (0, 0)
    assert count_failures(make_polls("11min", "server", "meter")) == (0, 0)
    assert count_failures(make_polls("1min", "meter", "server")) == (0, 0)


def test_a_connection_to_a_node_behind_a_nat_is_refused_unless_waived() -> None:
    polls = make_polls("1min", "server", "meter", transport="tcp")
    with pytest.raises(il.ScenarioError, match="no NAT in front of meter.*natFiltering: false"):
        il.Scenario.of(polls).nodes
    assert len(il.Scenario.of({**polls, "network.natFiltering": False}).nodes) == 2
    assert len(il.Scenario.of(make_polls("1min", "meter", "server", transport="tcp")).nodes) == 2
