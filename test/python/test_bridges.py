# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Bridges on their broker's sessions, and what the results say of mosquitto's options."""

import pytest
import yaml

import iotledger as il
from random_scenarios import nodes

pytestmark = pytest.mark.filterwarnings("ignore")

OUT = ["t/# out 1"]
OUTAGE = [{"type": "partition", "node": "edge", "at": "3s", "until": "25s"}]
QUICK = {"keepAlive": "5s", "reconnectDelay": "2s", "maxReconnectDelay": "2s"}


def make(mqtt, source="broker1", sinks=("broker",), delay="10ms", **more):
    """Return a scenario of 300 messages in 30 s, from a publisher at the broker `source`."""
    edge = ["broker1"] + [f"subscriber{n}" for n, sink in enumerate(sinks, 1) if sink == "broker1"]
    if source == "broker1":
        edge.append("publisher*")
    sites = [{"name": "edge", "nodes": edge}, {"name": "cloud", "nodes": "*"}]
    publishers = {"topic": "t/a", "interval": "100ms", "payload": "100B", "broker": source}
    return il.Scenario.of(
        {
            "network.fidelity": "message",
            "network.topology": {"type": "sites", "delays": delay, "sites": sites},
            "mqtt": {"qos": 1, "bridgedBrokers": 1, **mqtt},
            "traffic": {
                "duration": "30s",
                "startSpread": "0s",
                "publishers": publishers,
                "subscribers": [{"topics": ["t/#"], "broker": sink} for sink in sinks],
            },
            **more,
        }
    )


def fates(scenario):
    rows = il.run(scenario).telemetry
    return rows["cause"].astype(object).fillna("ok").replace("", "ok").value_counts().to_dict()


@pytest.mark.parametrize("version", [3, 4, 5])
def test_window_of_one_passes_one_message_per_round_trip(version):
    mqtt = {"maxInflightMessages": 1, "bridge": {"protocolVersion": version}}
    result = il.run(make(mqtt, delay="100ms"))
    assert result.telemetry["latency_s"].max() == pytest.approx(300 * 0.2 - 30, abs=0.2)
    assert result.answer.overloaded == [1]
    assert "mqtt.maxInflightMessages" in set(result.waits.query("waited_s > 1")["key"])


def test_larger_window_of_the_broker_widens_that_of_its_bridge():
    def slowest(window):
        mqtt = {"maxInflightMessages": window, "mosquitto": "2.0.22", "noDelay": True}
        return il.run(make(mqtt, delay="1500ms")).telemetry["latency_s"].max()

    assert slowest(40) < 5 < 10 < slowest(20)


def test_byte_limit_of_the_broker_holds_for_its_bridge():
    crash = [{"type": "crash", "node": "broker", "at": "0s"}]
    mqtt = {"maxQueuedBytes": "5000B", "bridge": {"topics": OUT}}
    assert fates(make(mqtt, faults=crash))["dropped by the broker"] == 300 - 50


@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_local_session_keeps_the_queue_of_a_clean_bridge(fidelity):
    def delivered(**bridge):
        mqtt = {"bridge": {**QUICK, "cleanSession": True, **bridge}}
        return fates(make(mqtt, faults=OUTAGE).set("network.fidelity", fidelity))["ok"]

    assert delivered() <= 300 - 220
    assert delivered(localCleanSession=False) == 300


def test_bridge_that_is_not_private_gets_its_messages_back():
    mqtt = {"bridge": {"protocolVersion": 4, "tryPrivate": False}}
    assert il.run(make(mqtt, sinks=["broker1"])).telemetry["duplicates"].sum() == 300


def test_each_bridge_has_its_own_remote_broker_and_queue():
    mqtt = {"bridges": [{"topics": OUT}, {"topics": OUT, "remote": 1}], "maxQueuedMessages": 100}
    crash = [{"type": "crash", "node": "broker2", "at": "0s"}]
    rows = il.run(make(mqtt, sinks=["broker", "broker2"], faults=crash)).telemetry
    first, second = (rows[rows["receiver"] == name] for name in ("subscriber1", "subscriber2"))
    assert list(first["outcome"]) == ["ok"] * 300
    assert (second["cause"] == "dropped by the broker").sum() == 200


def test_message_passes_from_one_bridge_to_the_next():
    mqtt = {"bridges": [{"topics": ["t/# in 1"]}, {"topics": OUT, "remote": 1}]}
    assert fates(make(mqtt, source="broker", sinks=["broker2"])) == {"ok": 300}
    assert fates(make(mqtt, source="broker2", sinks=["broker"])) == {"no route": 300}


def test_sweep_of_the_common_key_overrides_every_bridge():
    mqtt = {"bridges": [{"topics": OUT, "maxPacketSize": "1KB"}, {"topics": OUT}]}
    rows = il.sweep(make(mqtt, sweep={"mqtt.bridge.maxPacketSize": ["50B", "500B"]})).telemetry
    assert list((rows["outcome"] == "ok").groupby(rows["point"]).sum()) == [0, 300]
    assert rows["duplicates"].sum() == 300


def test_loop_of_two_bridges_is_warned_of():
    mqtt = {"bridges": [{"topics": OUT}, {"topics": ["t/# in 1"]}]}
    assert not make(mqtt).warnings
    assert "without end" in make({**mqtt, "bridge": {"protocolVersion": 4}}).warnings[0]


def test_bridges_with_one_identifier_take_turns():
    bridge = {**QUICK, "clientId": "gateway", "cleanSession": True, "protocolVersion": 4}
    scenario = make({"bridgedBrokers": 2, "bridge": bridge})
    assert "disconnect each other" in scenario.warnings[0]
    counted = fates(scenario)
    assert counted["ok"] == pytest.approx(150, abs=20)
    assert counted["bridge not connected"] == pytest.approx(150, abs=20)


@pytest.mark.parametrize("clients", [{}, {"network.transport": "tls", "mqtt.webSocket": True}])
def test_transport_of_a_bridge_is_its_own(clients):
    def start(transport):
        mqtt = {"bridge": {"transport": transport}, "noDelay": True}
        rows = il.run(make(mqtt, delay="1s", **clients)).telemetry
        assert set(rows["outcome"]) == {"ok"}
        return rows["sent_s"].min()

    assert start("tls") - start("tcp") == pytest.approx(2, abs=0.1)  # TLS 1.3: one round trip


def test_bridge_logs_in_with_its_user():
    users = [{"name": "edge", "password": "x"}, {"name": "all", "nodes": ["pub*", "sub*"]}]
    assert fates(make({"users": users, "bridge": {"user": "edge"}})) == {"ok": 300}
    assert "ok" not in fates(make({"users": users, "bridge": {"user": "other"}}))


def test_lazy_bridge_connects_at_its_threshold_and_leaves_when_idle():
    bridge = {"startType": "lazy", "threshold": 3, "idleTimeout": "1s"}
    rows = il.run(make({"bridge": bridge}).set("traffic.publishers.interval", "3s")).telemetry
    assert list(rows["latency_s"].round()) == [0] + [6, 3, 0] * 3


@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_bridge_sees_the_mount_point(fidelity):
    def mounted(rule):
        mqtt = {"mountPoint": "m/", "configuredBrokers": "broker1", "bridge": {"topics": [rule]}}
        return fates(make(mqtt, sinks=["broker", "broker1"]).set("network.fidelity", fidelity))

    assert mounted('t/# out 1 m/ ""') == {"ok": 600}
    assert mounted("t/# out 1") == {"ok": 300, "no route": 300}


@pytest.mark.parametrize(
    "mqtt, cause",
    [
        ({"messageSizeLimit": "99B"}, "payload above"),
        ({"messageSizeLimit": "99B", "protocolVersion": 5}, "payload above"),
        ({"clientIdPrefix": "sub"}, "without the prefix"),
        ({"useUsernameAsClientId": True}, "no user name"),
    ],
)
def test_refusal_is_recorded_with_its_cause(mqtt, cause):
    result = il.run(make(mqtt, source="broker"))
    assert set(result.telemetry["outcome"]) == {"lost"}
    assert cause in " ".join(result.events["detail"])


def test_clients_keep_their_names_if_sessions_are_named_by_user():
    mqtt = {"useUsernameAsClientId": True, "users": [{"name": "u-{node}", "nodes": "*"}]}
    balance = il.run(make(mqtt, faults=OUTAGE)).balance
    assert balance[["subscriber", "outcome", "count"]].values.tolist() == [
        ["subscriber1", "ok", 300]
    ]


def test_state_of_a_bridge_is_no_message_of_the_scenario():
    balance = il.run(make({"bridge": {"notifications": "both"}}, faults=OUTAGE)).balance
    assert list(balance["count"]) == [300]


def test_rule_with_a_shared_subscription_is_a_route():
    scenario = make({"bridge": {"topics": ["$share/g/t/# in 1"]}}, "broker", ["broker1"])
    assert not scenario.warnings
    assert fates(scenario) == {"ok": 300}


def test_outgoing_rule_unsubscribes_an_earlier_incoming_one():
    bridge = {"topics": ["t/# in 1", "t/# out 1"], "attemptUnsubscribe": True}
    scenario = make({"bridge": bridge}, "broker", ["broker1"])
    assert "use the direction 'both'" in " ".join(scenario.warnings)
    assert fates(scenario) == {"no route": 300}


@pytest.fixture
def configured(tmp_path):
    def configured(lines, **more):
        start = "listener 1883;allow_anonymous true;connection c;address 127.0.0.1:1884;"
        file = tmp_path / "mosquitto.conf"
        file.write_text(
            f"{start}keepalive_interval 5;restart_timeout 2 2;{lines};".replace(";", "\n")
        )
        return make({"config": str(file)}, **more)

    return configured


def test_only_an_old_mosquitto_fills_a_slow_link_beyond_its_window(configured):
    scenario = configured("topic t/# out 1", delay="300ms").set("traffic.publishers.count", 10)

    assert fates(scenario).keys() == {"ok", "dropped by the broker"}
    assert fates(scenario.set("mqtt.mosquitto", "2.0.11")) == {"ok": 3000}


def test_remote_session_of_mosquittos_mqtt_5_bridge_ends_with_its_connection(configured):
    def delivered(version):
        lines = f"topic t/# in 1;bridge_protocol_version {version}"
        return fates(configured(lines, source="broker", sinks=["broker1"], faults=OUTAGE))["ok"]

    assert delivered("mqttv311") == 300
    assert delivered("mqttv50") <= 300 - 220


@pytest.mark.parametrize(
    "lines, qos, named",
    [
        ("topic t/# out 2", 2, "max_inflight_messages"),
        ("topic t/# out 1;max_queued_bytes 1000", 1, "(mqtt.maxQueuedBytes)"),
        ("topic t/# out 0;bridge_max_packet_size 90", 1, "maximum packet size"),
    ],
)
def test_answer_names_the_limit_that_loses_messages(configured, lines, qos, named):
    answer = il.run(configured(lines, faults=OUTAGE).set("mqtt.qos", qos)).answer
    assert named in " ".join(str(answer).split())


def test_bridge_with_a_password_but_no_user_never_connects(configured):
    scenario = configured("topic t/# out 1;remote_password example")
    assert "never connects" in scenario.warnings[0]
    assert "ok" not in fates(scenario)


@pytest.mark.parametrize("option", ["remote_username", "remote_clientid", "notification_topic"])
def test_password_on_a_joined_line_is_not_stored(configured, option):
    scenario = configured(f"topic t/# out 1;{option} name remote_password hunter2")
    assert "hunter2" not in scenario.to_yaml() + "".join(scenario.warnings)


def at_sites(sites, **mqtt):
    """Return a scenario of four publishers and a subscriber, none of which names its broker."""
    entries = [{"name": name, "nodes": nodes} for name, nodes in sites.items()]
    return il.Scenario.of(
        {
            "network.fidelity": "message",
            "network.topology": {"type": "sites", "delays": "200ms", "sites": entries},
            "mqtt": {"bridgedBrokers": 2, **mqtt},
            "traffic": {"duration": "10s", "publishers": {"count": 4, "interval": "5s"}},
        }
    )


def brokers_of(scenario):
    """Return the broker's number of the subscriber, then those of the publishers."""
    rows = il.run(scenario).nodes
    brokers = {node: row.broker for row in rows.itertuples() for node in nodes.expand(row.names)}
    clients = ["subscriber1", *(f"publisher{number}" for number in range(1, 5))]
    return [int(brokers[client].removeprefix("broker") or 0) for client in clients]


PLANTS = {
    "east": ["broker1", "publisher1", "publisher2"],
    "west": ["broker2", "publisher3", "publisher4"],
    "cloud": "*",
}


@pytest.mark.parametrize(
    "sites, expected",
    [
        (PLANTS, [0, 1, 1, 2, 2]),
        ({"plant": ["broker1", "broker2", "publisher*"], "cloud": "*"}, [0, 1, 2, 1, 2]),
        ({"field": "publisher*", "cloud": "*"}, [1, 1, 2, 1, 2]),
    ],
)
def test_a_client_connects_to_a_broker_of_its_own_site(sites, expected):
    assert brokers_of(at_sites(sites)) == expected


def test_a_reading_crosses_the_wide_area_once_on_its_way_to_the_cloud():
    latencies = il.run(at_sites(PLANTS)).telemetry["latency_s"]
    assert len(latencies) == 8 and latencies.between(0.2, 0.4, inclusive="left").all()


def test_round_robin_and_a_stored_scenario_deal_clients_to_all_sites():
    assert brokers_of(at_sites(PLANTS, brokerChoice="round-robin")) == [1, 2, 1, 2, 1]
    stored = yaml.safe_load(at_sites(PLANTS).to_yaml())
    del stored["mqtt"]["brokerChoice"]
    former = il.Scenario.parse(yaml.safe_dump({**stored, "format": 1}))
    assert brokers_of(former) == [1, 2, 1, 2, 1]
