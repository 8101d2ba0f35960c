# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""mqtt.config: what a mosquitto.conf means as keys, by mosquitto.conf(5)."""

import pytest
import yaml

import iotledger as il

pytestmark = pytest.mark.filterwarnings("ignore")

TRAFFIC = "traffic: { duration: 3s, patience: 5s, publishers: { interval: 1s, topic: line/a } }\n"
LIMITS = """# Limits
listener 1883
allow_anonymous true
max_queued_messages 5000
max_inflight_messages 7
max_connections -1
persistence true
autosave_interval 60
persistent_client_expiration 2w
"""
BRIDGE = """connection cloud
address cloud.example.com:1883
topic line/# out 1 "" plant7/   # readings
topic # in # "" ignored/
cleansession false
keepalive_interval 2
restart_timeout 10
remote_password hunter2
"""
SECURED = """listener 1883
password_file /mosquitto/config/passwd
acl_file /mosquitto/config/acl
"""
ACCOUNTS = {
    "passwd": "machine:$7$101$c2FsdA==$aGFzaA==\n# a comment\nscada:$6$x$y\nmachine:again\n",
    "acl": "topic read status\n\nuser machine\ntopic write line/#\nuser scada\ntopic #\n"
    "pattern read %u/inbox\n",
}


@pytest.fixture
def load(tmp_path):
    def load(config, mqtt="", files=None):
        for name, text in {"mosquitto.conf": config, **(files or {})}.items():
            (tmp_path / name).parent.mkdir(exist_ok=True)
            (tmp_path / name).write_bytes(text if isinstance(text, bytes) else text.encode())
        file = tmp_path / "plant.yaml"
        file.write_text(f"mqtt: {{ config: mosquitto.conf, qos: 1, {mqtt} }}\n{TRAFFIC}")
        return il.Scenario.load(file)

    return load


def keys(scenario):
    return yaml.safe_load(scenario.to_yaml())["mqtt"]


def test_limits_become_keys_and_the_scenario_overrides_them(load):
    scenario = load(LIMITS, "maxInflightMessages: 9")
    expected = {
        "maxQueuedMessages": 5000,
        "maxInflightMessages": 9,
        "maxConnections": 0,
        "persistence": True,
        "autosaveInterval": "60s",
        "sessionExpiry": f"{14 * 86400}s",
        "config": "none",
    }
    assert expected.items() <= keys(scenario).items()
    assert not scenario.warnings


@pytest.mark.parametrize(
    "save",
    [
        lambda text: text.replace("\n", "\r\n").encode(),
        lambda text: text.replace("\n", "\r").encode(),
        lambda text: text.encode("utf-8-sig"),
        lambda text: text.encode("utf-16"),
        lambda text: text.replace(" ", "\t").encode(),
        lambda text: text.replace("\n", "   \n\n  ").encode(),
        lambda text: text.replace("\n", " # why\n").encode(),
        lambda text: text.replace("max_", "Max_").replace("true", "True").encode(),
        lambda text: text.replace("Limits", "Größen").encode("latin-1").rstrip(),
    ],
)
def test_file_as_people_save_it_means_the_same(load, save):
    assert keys(load(save(LIMITS))) == keys(load(LIMITS))


@pytest.mark.parametrize(
    "line, message",
    [
        ("max_queued_message 5", "did you mean 'max_queued_messages'"),
        ("max_queued_messages 10,000", "a whole number"),
        ("max_queued_messages 10 000", "a whole number"),
        ("max_queued_messages", "a value"),
        ("max_queued_messages=5", "an option, a space and a value"),
        ("persistence = true", "true or false"),
        ("max_qos 3", "mqtt.maxQos"),
        ("persistent_client_expiration 5", "h, d, w, m or y"),
        ("topic a out", "connection NAME"),
        ("connection c", "at least one line 'topic'"),
        ("scada:hunter2", "an option, a space and a value"),
    ],
)
def test_wrong_line_is_refused_with_its_place(load, line, message):
    with pytest.raises(il.ScenarioError, match=f"mosquitto.conf:2: .*{message}") as error:
        load(f"# first\n{line}\n")
    assert "hunter2" not in str(error.value)


def test_ignored_options_are_listed(load):
    more = "log_dest stdout\nmessage_size_limit 100\nlistener 9001\nprotocol websockets\n"
    matters, harmless = load(LIMITS + more).warnings
    assert matters.endswith("not simulated: message_size_limit, listener 9001")
    assert harmless.endswith("log_dest")


def test_clients_use_the_first_listener_that_they_can_reach(load):
    config = (
        "per_listener_settings true\nlistener 1883 localhost\nallow_anonymous true\nmax_qos 0\n"
        "listener 8883\ncertfile a.crt\nrequire_certificate true\nmax_connections 50\n"
        "password_file passwd\n"
    )
    resolved = yaml.safe_load(load(config, files=ACCOUNTS).to_yaml())
    assert (resolved["network"]["transport"], resolved["network"]["tls"]["mutual"]) == ("tls", True)
    assert resolved["mqtt"]["maxConnections"] == 50
    assert not {"maxQos", "allowAnonymous"} & set(resolved["mqtt"])


def test_included_files_are_read_in_order(load):
    files = {
        "conf.d/B.conf": "max_queued_messages 2\n",
        "conf.d/a.conf": "max_queued_messages 1\nmax_inflight_messages 3\n",
        "conf.d/README": "Any files placed in this directory are loaded.",
    }
    read = keys(load("include_dir /etc/mosquitto/conf.d\n", files=files))
    assert (read["maxQueuedMessages"], read["maxInflightMessages"]) == (2, 3)


def test_users_and_acl_decide_what_arrives(load):
    def delivered(publisher):
        logins = (
            f"{{ nodes: publisher*, user: {publisher} }}, {{ nodes: subscriber*, user: scada }}"
        )
        scenario = load(SECURED, f"credentials: [{logins}]", ACCOUNTS)
        assert "$7$" not in scenario.to_yaml()
        return (il.run(scenario).telemetry["outcome"] == "ok").sum()

    assert (delivered("machine"), delivered("stranger")) == (3, 0)
    assert "will refuse every client" in load(SECURED, files=ACCOUNTS).warnings[-1]
    rules = keys(load(SECURED))["acl"]
    assert [tuple(map(rule.get, ("topic", "access", "user", "anonymous"))) for rule in rules] == [
        ("status", "read", None, True),
        ("line/#", "write", "machine", False),
        ("#", "readwrite", "scada", False),
        ("%u/inbox", "read", None, False),
    ]


def test_missing_files_are_warned_of(load):
    acl, users = load(SECURED).warnings
    assert "mosquitto.conf:3: acl_file: '/mosquitto/config/acl' was not found" in acl
    assert "mosquitto.conf:2: password_file:" in users


def test_file_with_a_bridge_describes_the_edge_broker(load):
    logins = "credentials: [{ nodes: publisher*, user: machine }]"
    scenario = load(SECURED + BRIDGE, logins, ACCOUNTS)
    assert keys(scenario)["bridge"] == {
        "topics": ['line/# out 1 "" plant7/', "# in"],
        "cleanSession": False,
        "keepAlive": "5s",
        "reconnectDelay": "10s",
        "maxReconnectDelay": "10s",
    }
    scenario.set("traffic.subscribers", {"broker": "broker", "topics": ["plant7/line/a"]})
    assert "hunter2" not in scenario.to_yaml() + "".join(scenario.warnings)
    assert list(il.run(scenario).telemetry["outcome"]) == ["ok"] * 3


def test_stored_scenario_runs_without_the_files(load, tmp_path):
    scenario = load(SECURED + BRIDGE, "credentials: [{ nodes: '*', user: scada }]", ACCOUNTS)
    result = il.run(scenario)
    stored = scenario.to_yaml()
    for name in ("mosquitto.conf", *ACCOUNTS):
        (tmp_path / name).unlink()
    assert il.run(il.Scenario.parse(stored)).telemetry.equals(result.telemetry)


def test_sweep_overrides_the_file(load):
    scenario = load(LIMITS + "max_packet_size 1000\n")
    rows = il.sweep(scenario.set("sweep", {"mqtt.maxPacketSize": ["30B", "2KB"]})).telemetry
    assert list((rows["outcome"] == "ok").groupby(rows["point"]).sum()) == [0, 3]


@pytest.mark.parametrize(
    "config, warning",
    [
        ("listener 1883\n", "mosquitto 2.0 refuses anonymous clients"),
        (BRIDGE + "try_private false\n", "not simulated: try_private"),
        (BRIDGE + "bridge_protocol_version mqttv311\n", "not simulated: bridge_protocol_version"),
        ("max_inflight_messages 200\n" + BRIDGE, "At most 20 of them are in flight"),
    ],
)
def test_what_a_real_broker_does_differently_is_warned_of(load, config, warning):
    assert warning in " ".join(load(config).warnings)


def test_an_error_in_the_file_is_not_blamed_on_the_broker_that_it_would_add(tmp_path):
    (tmp_path / "m.conf").write_text("max_queued_mesages 5\n" + BRIDGE)
    (tmp_path / "s.yaml").write_text(
        "mqtt: { config: m.conf }\ntraffic: { publishers: { broker: broker1 } }"
    )
    with pytest.raises(il.ScenarioError) as raised:
        il.Scenario.load(tmp_path / "s.yaml")
    assert [error.value for error in raised.value.diagnostics] == ["max_queued_mesages"]
