# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Clients that choose their broker, and bridges with mosquitto's topic rules."""

import pytest

import iotledger as il
from iotledger import cli

pytestmark = pytest.mark.filterwarnings("ignore")

SITES = """
mqtt: { bridgedBrokers: 1, qos: 1 }
network:
  fidelity: message
  topology:
    type: sites
    delays: 25ms
    sites:
      - { name: factory, nodes: [broker1, "publisher*"] }
      - { name: cloud, nodes: [broker, "subscriber*"] }
traffic:
  duration: 2min
  patience: 1min
  publishers: { count: 3, interval: 1s, topic: "line/{node}" }
"""
AT_CLOUD = {"traffic.subscribers.broker": "broker"}
CLOUD_DIES = {"faults": [{"type": "crash", "node": "broker", "at": "30s"}]}
UPLINK_FAILS = {"faults": [{"type": "partition", "node": "factory", "at": "20s", "until": "100s"}]}


def make(settings, text=SITES):
    scenario = il.Scenario.parse(text)
    for key, value in settings.items():
        scenario = scenario.set(key, value)
    return scenario


def lost(result):
    return int((result.telemetry["outcome"] != "ok").sum())


def brokers(result):
    return dict(zip(result.nodes["names"], result.nodes["broker"].fillna("")))


@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_subscriber_at_the_cloud_misses_what_follows_its_brokers_death(fidelity):
    result = il.run(make({**AT_CLOUD, **CLOUD_DIES, "network.fidelity": fidelity}))
    assert lost(result) / len(result.telemetry) == pytest.approx(90 / 120, abs=0.01)
    assert brokers(result)["subscriber1"] == "broker"


@pytest.mark.parametrize(
    "choice, broker", [({}, "broker"), ({"mqtt.brokerChoice": "round-robin"}, "broker1")]
)
def test_without_the_key_a_client_takes_the_broker_of_its_site(choice, broker):
    scenario = make({**CLOUD_DIES, **choice})
    assert brokers(il.run(scenario))["subscriber1"] == broker
    assert not scenario.warnings
    assert not make({"traffic.subscribers.broker": "broker1"}).warnings


def test_groups_that_choose_take_no_turn_from_the_others():
    text = """
    mqtt: { bridgedBrokers: 2 }
    traffic: { duration: 2s, subscribers: { broker: broker }, publishers: { count: 2 } }
    """
    assigned = brokers(il.run(make({}, text)))
    assert (assigned["publisher1"], assigned["publisher2"]) == ("broker1", "broker2")


@pytest.mark.parametrize("name", ["broker2", "edge", "broker01", "broker1.x", "publisher1"])
def test_unknown_broker_is_refused(name):
    with pytest.raises(il.ScenarioError, match="broker or broker1"):
        make({"traffic.publishers.broker": name})


def test_check_and_report_show_who_connects_to_whom(tmp_path, capsys):
    file = tmp_path / "sites.yaml"
    file.write_text(make(AT_CLOUD).to_yaml())
    assert cli.main(["check", str(file)]) == 0
    lines = capsys.readouterr().out.replace("│", " ").splitlines()
    last_words = {line.split()[0]: line.split()[-1] for line in lines if line.split()}
    assert last_words["subscriber1"] == last_words["broker1"] == "broker"
    assert last_words["publisher1"] == "broker1"
    assert cli.main(["run", str(file), "--out", str(tmp_path / "out")]) == 0
    page = (tmp_path / "out" / "report.html").read_text()
    assert "3 publishers, connected to broker1" in page
    assert "1 subscriber, connected to broker:" in page


def test_devices_choose_their_broker():
    async def meter(node):
        await node.sleep(2)
        node.record(wait_s=(await node.publish("t", qos=1)).latency)

    text = """
    mqtt: { bridgedBrokers: 1 }
    network: { link: { delay: 1ms }, links: [{ nodes: [broker1], delay: 100ms }] }
    devices: { duration: 5s, near: { broker: broker }, far: { broker: broker1 } }
    """
    rows = il.run(il.Scenario.parse(text), devices={"near": meter, "far": meter}).devices
    waits = dict(zip(rows["group"], rows["wait_s"]))
    assert waits["far"] - waits["near"] == pytest.approx(0.2, abs=0.005)


@pytest.mark.parametrize(
    "rule, subscribed, arrives",
    [
        ("line/# out 1", "line/#", True),
        ("line/# both 1", "#", True),
        ('# out 1 "" plant7/', "plant7/line/+", True),
        ("# out 1 line/ cloud/", "cloud/+", True),
        ("# out 1 line/ cloud/", "line/#", False),
        ("line/# in 1", "#", False),
        ("alarm/# out 1", "#", False),
    ],
)
def test_subscriber_gets_what_the_rule_forwards_under_its_remote_name(rule, subscribed, arrives):
    settings = {**AT_CLOUD, **UPLINK_FAILS, "mqtt.bridge.topics": [rule]}
    scenario = make({**settings, "traffic.subscribers.topics": [subscribed]})
    result = il.run(scenario)
    counts = result.balance.groupby("outcome")["count"].sum().to_dict()
    assert counts == {"ok" if arrives else "lost": 360}
    assert list(result.telemetry["cause"].fillna("")) == ["" if arrives else "no route"] * 360
    if arrives:
        assert not scenario.warnings
        assert result.telemetry["to_subscriber_s"].notna().all()


def test_topic_that_no_rule_forwards_is_warned_of():
    (warning,) = make({**AT_CLOUD, "mqtt.bridge.topics": ["alarm/# out 1"]}).warnings
    assert "no rule forwards line/publisher1 from broker1 to broker" in warning


def test_rule_without_a_qos_loses_the_outage_as_in_mosquitto():
    scenario = make({**AT_CLOUD, **UPLINK_FAILS, "mqtt.bridge.topics": ["line/#"]})
    assert "at QoS 0" in scenario.warnings[0]
    assert lost(il.run(scenario.set("mqtt.bridge.keepAlive", "5s"))) >= 3 * 80


@pytest.mark.parametrize("rule", ["line/# out 1", "# out 1 line/ cloud/"])
def test_full_queue_and_clean_session_lose_messages_with_their_cause(rule):
    settings = {
        **AT_CLOUD,
        **UPLINK_FAILS,
        "mqtt.bridge": {
            "topics": [rule],
            "keepAlive": "5s",
            "reconnectDelay": "2s",
            "maxReconnectDelay": "2s",
        },
    }
    short = il.run(make({**settings, "mqtt.maxQueuedMessages": 100}))
    # 100 wait and 20 are in flight. A SYN is repeated at least every 32 s.
    assert 3 * 80 - 120 <= lost(short) <= 3 * 112 - 120
    assert set(short.telemetry["cause"].dropna()) == {"dropped by the broker"}
    clean = il.run(make({**settings, "mqtt.bridge.cleanSession": True}))
    assert 3 * 80 <= lost(clean) <= 3 * 112
    assert set(clean.telemetry["outcome"]) == {"ok", "lost"}


def test_commands_from_the_cloud_get_the_local_prefix():
    text = """
    mqtt: { bridgedBrokers: 2, qos: 1, bridge: { topics: ["# in 1 local/ plant7/"] } }
    traffic:
      duration: 5s
      publishers: { topic: plant7/valve, interval: 1s, broker: broker }
      subscribers: { count: 2, topics: [local/valve] }
    """
    assert list(il.run(make({}, text)).telemetry["outcome"]) == ["ok"] * 10


def test_settings_and_quotas_apply_to_their_brokers_only():
    settings = {
        **AT_CLOUD,
        "traffic.duration": "10s",
        "mqtt.users": [{"name": "machine", "nodes": "publisher*"}],
        "mqtt.configuredBrokers": "broker1",
        "mqtt.rateLimit": {"publishes": 2, "action": "delay", "brokers": "broker"},
    }
    result = il.run(make(settings))
    assert lost(result) == 0
    limited = result.events[result.events["event"].isin(["rate-limited", "denied"])]
    assert set(zip(limited["node"], limited["peer"])) == {("broker", "broker1")}


@pytest.mark.parametrize("sites", [True, False])
def test_several_cores_give_the_same_rows(sites, tmp_path):
    settings = {**AT_CLOUD, "traffic.duration": "5s", "mqtt.bridge.topics": ["# out 1 line/ c/"]}
    scenario = make(settings if sites else {**settings, "network.topology": {"type": "star"}})
    scenario.set("network.trunk.delay", "1ms")
    file = tmp_path / "divided.yaml"
    file.write_text(scenario.to_yaml())
    assert cli.main(["run", str(file), "--cores", "2", "--out", str(tmp_path / "out")]) == 0
    whole, divided = il.run(scenario), il.Result(tmp_path / "out")
    assert divided.balance[list(whole.balance)].equals(whole.balance)
    assert divided.telemetry["in_broker_s"].notna().sum() == 15


def test_shipped_factory_needs_the_queue_of_its_outage():
    # Without a backlog's random stream, the bridge draws a delay that overflows 3,000 messages.
    scenario = il.Scenario.load("scenarios/factory-uplink.yaml").set("mqtt.listenBacklog", 0)
    rows = il.sweep(scenario).telemetry
    losses = (rows["outcome"] != "ok").groupby(rows["mqtt.maxQueuedMessages"]).sum()
    assert losses[3600] == 0
    assert losses[2000] - losses[3000] == 1000
    assert 10 * 300 - 1020 <= losses[1000] <= 10 * 360 - 1020


@pytest.mark.long
def test_shipped_factory_loses_nothing_with_its_largest_queue_in_any_run():
    scenario = il.Scenario.load("scenarios/factory-uplink.yaml").set("mqtt.maxQueuedMessages", 3600)
    assert set(il.sweep(scenario, repetitions=10).telemetry["outcome"]) == {"ok"}


def bridged(rules, filters=("f/#",), **mqtt):
    return il.Scenario.of(
        {
            "network": {"fidelity": "message"},
            "mqtt": {"qos": 1, "bridgedBrokers": 1, "bridge": {"topics": rules}, **mqtt},
            "traffic": {
                "duration": "60s",
                "publishers": {"count": 1, "interval": "1s", "topic": "f/a", "broker": "broker1"},
                "subscribers": {"topics": list(filters), "broker": "broker"},
            },
        }
    )


@pytest.mark.parametrize("rules", [["# out 0", "f/# out 1"], ["f/# out 1", "# out 0"]])
def test_overlapping_rules_forward_at_the_highest_qos(rules):
    """mosquitto 2.0.11 keeps all messages of an outage, in either order of these rules."""
    scenario = bridged(rules).set(
        "faults",
        [
            {
                "type": "partition",
                "node": "broker1",
                "from": "broker",
                "at": "5s",
                "duration": "100s",
            }
        ],
    )
    scenario.update({"mqtt.bridge.keepAlive": "5s", "traffic.duration": "200s"})
    assert not scenario.warnings
    assert set(il.run(scenario).telemetry["outcome"]) == {"ok"}


def test_subscriber_without_the_bridges_prefix_is_warned_of():
    assert "f/a arrives at broker as p/f/a" in " ".join(bridged(['f/# out 1 "" p/']).warnings)
    assert not bridged(['f/# out 1 "" p/'], ["p/f/#"]).warnings


def test_what_the_cloud_refuses_from_a_bridge_is_warned_of():
    quotas = {"profile": "aws-iot-core", "brokers": "broker"}
    scenario = bridged(["f/# out 2"], qos=2, rateLimit=quotas).set(
        "traffic.publishers.payload", "200KB"
    )
    warnings = " ".join(scenario.warnings)
    assert "broker will refuse every message above" in warnings
    assert "broker does not accept QoS 2" in warnings
