# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""mqtt.config: what a mosquitto.conf means as keys, by mosquitto.conf(5)."""

import json

import pytest
import yaml

import iotledger as il
from in_process import call

pytestmark = pytest.mark.filterwarnings("ignore")

TRAFFIC = "traffic: { duration: 3s, patience: 5s, publishers: { interval: 1s, topic: line/a } }\n"
OPEN = "listener 1883\nallow_anonymous true\n"
TLS = "listener 8883\ncertfile a.crt\nkeyfile a.key\n"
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
keepalive_interval 5
restart_timeout 10 10
remote_username plant7
remote_password hunter2
"""
SECURED = """listener 1883
password_file /mosquitto/config/passwd
acl_file /mosquitto/config/acl
"""
ACCOUNTS = {
    "passwd": "machine:$7$101$c2FsdA==$aGFzaA==\n# a comment\nscada:$6$x$y\nmachine:$6$a$b\n",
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


def said(scenario):
    return "\n".join(scenario.warnings)


def count_delivered(scenario):
    return (il.run(scenario).telemetry["outcome"] == "ok").sum()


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
    assert not said(scenario)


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
        ("include_dir plant.yaml", "a folder"),
        ("max_queued_messages", "a value"),
        ("max_queued_messages=5", "an option, a space and a value"),
        ("persistence = true", "true or false"),
        ("max_qos 3", "at most 2"),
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


def test_omitted_options_have_mosquittos_defaults(load):
    read = keys(load(OPEN + "connection c\naddress a\ntopic #\n"))
    expected = {"noDelay": False, "listenBacklog": 100, "sysInterval": "10s", "deviations": True}
    assert expected.items() <= read.items()
    bridge = {"protocolVersion": 4, "notifications": "both", "clientId": "{node}.c"}
    assert bridge.items() <= read["bridge"].items()


@pytest.mark.parametrize(
    "lines, key, value, warning",
    [
        ("max_queued_messages 10,000", "maxQueuedMessages", 10, "reads the number as 10;"),
        ("max_queued_messages 10 000", "maxQueuedMessages", 10, "reads the number as 10;"),
        ("max_queued_messages many", "maxQueuedMessages", 0, "reads the number as 0;"),
        ("max_queued_messages 4294967301", "maxQueuedMessages", 5, "reads the number as 5;"),
        ("max_queued_messages\t5", "maxQueuedMessages", 5, "would not start"),
        (BRIDGE + "max_inflight_messages 65535", "maxInflightMessages", 0, ""),
        ("queue_qos0_messages true please", "queueQos0Messages", True, ""),
        ("persistent_client_expiration 90s", "sessionExpiry", "90s", ""),
        ("persistent_client_expiration 2y", "sessionExpiry", None, ""),
        ("persistent_client_expiration 30m", "sessionExpiry", None, "months"),
        ("persistence 1\nautosave_on_changes 1\nautosave_interval 7", "autosaveChanges", 7, ""),
        ("max_connections 9\nglobal_max_connections 5", "maxConnections", 5, "mosquitto 2.1"),
        ("auto_id_prefix a # b", "autoIdPrefix", "a # b", "remark"),
        (BRIDGE + "bridge_cafile ca.pem # ours", "bridgedBrokers", 1, "remark"),
        ("log_dest stdout\nmemory_limit 0\nlistener 9001\nmax_qos 0", "maxQos", None, ""),
    ],
)
def test_line_means_what_it_means_to_mosquitto(load, lines, key, value, warning):
    scenario = load(OPEN + lines)
    assert keys(scenario).get(key) == value
    assert warning in said(scenario) and bool(warning) == bool(said(scenario))


@pytest.mark.parametrize("file", ["mosquitto.conf", "conf.d/a.conf", "acl", "passwd"])
def test_no_message_quotes_a_password(load, file):
    lines = (
        "hunter2|hunter2 x|hunter2!|ann:hunter2|ann hunter2|remote_password\nhunter2"
        "|remote_passwordhunter|remote_pasword hunter2|remote_password=hunter2|password hunter2"
        "|user ann hunter2|topic a password hunter2|cleansession hunter2|max_qos 9 hunter2"
        "|address ann:hunter2@host|password_file hunter2|auth_opt_hunter2|connection c hunter2"
        "|remote_username ann # hunter2|bridge_psk hunter2 # key"
    )
    for line in lines.split("|"):
        files = {"mosquitto.conf": SECURED + "include_dir conf.d\n" + BRIDGE, **ACCOUNTS}
        files[file] = files.get(file, "") + line
        try:
            scenario = load("", files=files)
            output = said(scenario) + scenario.to_yaml()
        except il.ScenarioError as error:
            output = f"{error} {[diagnostic.value for diagnostic in error.diagnostics]}"
        assert "hunter" not in output, line


@pytest.mark.parametrize(
    "config, files, delivered, warning",
    [
        ("listener 1883", {}, 0, "conf:1: listener: the broker will refuse every client"),
        ("listener 1883\nacl_file acl", {}, 0, "no password_file"),
        (SECURED, {"passwd": ""}, 0, "conf:2: password_file: the broker will refuse"),
        (SECURED, {"passwd": "scada:plain"}, 0, "passwd:1: password_file: mosquitto skips"),
        (SECURED, {"acl": "user scada # hall\ntopic #"}, 0, "acl:1: user: the rules"),
        (SECURED, {"acl": "user *\ntopic #"}, 0, "apply to nobody"),
        (OPEN + "password_file passwd", {"passwd": ""}, 0, "only anonymous clients"),
        (TLS + "use_identity_as_username true", {}, 0, "require_certificate"),
        ("persistence true", {}, 3, "without a listener"),
        ("listener 1883 ::1\nallow_anonymous true", {}, 3, "own host"),
    ],
)
def test_admission_has_mosquittos_outcome(load, config, files, delivered, warning):
    scenario = load(config, "credentials: [{ nodes: '*', user: scada }]", ACCOUNTS | files)
    assert warning in said(scenario)
    assert count_delivered(il.Scenario.parse(scenario.to_yaml())) == delivered


def test_certificate_names_the_node_and_replaces_the_password(load):
    config = TLS + "require_certificate true\nuse_identity_as_username true\n"
    files = {"passwd": "", "acl": "user publisher1\ntopic write #\nuser subscriber1\ntopic read #"}
    assert count_delivered(load(config + "password_file passwd\nacl_file acl", files=files)) == 3


def test_key_chooses_the_listener(load):
    config = OPEN + "listener 9001 127.0.0.1\nprotocol websockets\n"
    scenario = load(config, "listener: 9001")
    assert keys(scenario)["webSocket"] and not said(scenario)
    with pytest.raises(il.ScenarioError, match=r"mqtt.listener: .*\(1883, 9001\)"):
        load(config, "listener: 80")


def test_included_file_does_not_continue_a_listener(load):
    scenario = load(OPEN + "include_dir d", files={"d/a.conf": "max_qos 0"})
    assert "maxQos" not in keys(scenario) and "default listener" in said(scenario)


def test_clients_use_the_first_listener_that_they_can_reach(load):
    config = (
        "per_listener_settings true\nlistener 1883 localhost\nallow_anonymous true\nmax_qos 0\n"
        "listener 8883\ncertfile a\nkeyfile b\nrequire_certificate true\nmax_connections 50\n"
        "password_file passwd\n"
    )
    resolved = yaml.safe_load(load(config, files=ACCOUNTS).to_yaml())
    assert (resolved["network"]["transport"], resolved["network"]["tls"]["mutual"]) == ("tls", True)
    assert resolved["mqtt"]["maxConnections"] == 50
    assert "maxQos" not in resolved["mqtt"] and not resolved["mqtt"]["allowAnonymous"]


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
    assert "will refuse every client" in said(load(SECURED, files=ACCOUNTS))
    rules = keys(load(SECURED))["acl"]
    assert [tuple(map(rule.get, ("topic", "access", "user", "anonymous"))) for rule in rules] == [
        ("status", "read", None, True),
        ("line/#", "write", "machine", False),
        ("#", "readwrite", "scada", False),
        ("%u/inbox", "read", None, False),
    ]


def test_missing_files_are_refused(load):
    with pytest.raises(il.ScenarioError) as raised:
        load(SECURED)
    users, acl = map(str, raised.value.diagnostics)
    assert "mosquitto.conf:3: acl_file: not simulated: '/mosquitto/config/acl' was not found" in acl
    assert "mosquitto.conf:2: password_file:" in users


def test_file_with_a_bridge_describes_the_edge_broker(load):
    logins = "credentials: [{ nodes: publisher*, user: machine }]"
    scenario = load(SECURED + BRIDGE, logins, ACCOUNTS)
    expected = {
        "topics": ['line/# out 1 "" plant7/', "# in"],
        "cleanSession": False,
        "keepAlive": "5s",
        "reconnectDelay": "10s",
        "maxReconnectDelay": "10s",
    }
    assert expected.items() <= keys(scenario)["bridge"].items()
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
    "lines, field, value",
    [
        ('topic "my room/#" OUT 1x a/ b/ c', "topics", ["a", '"my room/#" out 1 a/ b/']),
        ("restart_timeout 10 60 30", "maxReconnectDelay", "60s"),
        ("keepalive_interval 2", "keepAlive", "5s"),
        ("bridge_protocol_version mqttv50", "sessionExpiry", "0s"),
        ("bridge_capath a\nbridge_certfile b", "transport", "mutual-tls"),
        ("bridge_certfile b", "transport", "tcp"),
        ("notifications_local_only true", "notifications", "local"),
        ("start_type lazy\nthreshold 0", "threshold", 1),
        ("clientid gateway", "clientId", "gateway"),
    ],
)
def test_option_of_a_bridge_becomes_its_field(load, lines, field, value):
    read = keys(load(f"{OPEN}connection c\naddress a\ntopic a\n{lines}"))
    assert read["bridge"][field] == value and "notSimulated" not in read


def test_constant_restart_timeout_needs_release_2_0_15(load):
    config = OPEN + BRIDGE.replace("10 10", "2")
    assert "reconnectDelay" not in keys(load(config, "mosquitto: 2.0.14"))["bridge"]
    assert keys(load(config, "mosquitto: 2.0.15"))["bridge"]["maxReconnectDelay"] == "2s"


def test_each_address_is_a_remote_broker_with_default_settings(load):
    config = SECURED
    for name, address in enumerate(["a", "b:1883", "A:1883"]):
        config += f"connection {name}\naddress {address}\ntopic line/# out 1\n"
    scenario = load(config, "credentials: [{ nodes: publisher*, user: machine }]", ACCOUNTS)
    assert [bridge.get("remote", 0) for bridge in keys(scenario)["bridges"]] == [0, 1, 0]
    assert count_delivered(scenario.set("traffic.subscribers", {"broker": "broker2"})) == 3


def test_failover_matters_only_with_faults(load):
    scenario = load(OPEN + BRIDGE.replace("address", "addresses other"))
    assert not said(scenario)
    with pytest.raises(il.ScenarioError, match="address: not simulated: failover"):
        scenario.set("faults", [{"type": "link-down", "node": "broker", "at": "1s"}]).to_yaml()


@pytest.mark.long
def test_exploration_refuses_what_its_faults_make_matter(load):
    config = OPEN + BRIDGE.replace("address", "addresses other")
    with pytest.raises(il.ScenarioError, match="address: not simulated: failover"):
        il.explore(load(config).set("require", "loss <= 100%"), schedules=2)

    waived = load(config, "notSimulated: [failover addresses]")
    found = il.explore(waived.set("require", "loss <= 100%"), schedules=2)
    assert "not simulated: failover addresses" in found.notes[0]


def test_plug_in_is_refused_before_any_run(load, tmp_path):
    with pytest.raises(il.ScenarioError) as raised:
        load("listener 1883\nplugin /usr/lib/mosquitto_dynamic_security.so\nplugin_opt_a b\n")
    _, error, code = call("run", "plant.yaml", "--out", "out", cwd=tmp_path)

    assert code == 2 and not (tmp_path / "out").exists()
    for text in (error, str(raised.value)):
        assert "mosquitto.conf:2: plugin: not simulated" in text
        assert "mqtt.notSimulated: []" in text


@pytest.mark.parametrize(
    "lines",
    [
        "memory_limit 1000",
        "global_max_clients 5",
        "enable_proxy_protocol 2",
        "accept_protocol_versions 5",
        "psk_hint plant",
        "include_dir /no/such/folder",
        BRIDGE + "bridge_tcp_keepalive 10 10 3",
        "log_dest topic\n" + BRIDGE + "topic $SYS/# out",
    ],
)
def test_option_that_is_not_simulated_is_refused_unless_it_is_waived(load, lines):
    with pytest.raises(il.ScenarioError, match="not simulated"):
        load(OPEN + lines)
    with pytest.raises(il.ScenarioError, match="not simulated"):
        load(OPEN + lines, "notSimulated: [plugin]")
    assert count_delivered(load(OPEN + lines, "notSimulated: []")) == 3


@pytest.mark.parametrize(
    "lines",
    [
        "memory_limit 0",
        "log_dest topic",  # the filter # does not match $SYS
        "enable_control_api true",
        "max_topic_alias_broker 10",
        "accept_protocol_versions 4",
        "certfile a\nkeyfile b\nrequire_certificate true\ncrlfile c",
    ],
)
def test_option_that_cannot_change_the_run_is_accepted(load, lines):
    assert count_delivered(load(OPEN + lines)) == 3


def test_verdict_names_what_is_not_simulated(load, tmp_path):
    load(OPEN + "memory_limit 1000\nplugin auth.so", "notSimulated: [plugin, memory_limit]")
    note = "(not simulated: plugin and memory_limit)"
    arguments = ("run", "plant.yaml", "--out", "out", "--require", "loss = 0")
    printed, _, code = call(*arguments, cwd=tmp_path)
    assert code == 0 and f"passed {note}" in printed
    assert note in (tmp_path / "out" / "report.html").read_text()

    (tmp_path / "mosquitto.conf").unlink()
    stored = json.loads(call("run", "out/scenario.yaml", "--json", cwd=tmp_path)[0])
    assert stored["not_simulated"] == ["plugin", "memory_limit"] and note in stored["answer"][0]
    assert note in il.Result(tmp_path / "out").answer.sentences[0]


def test_scenario_can_accept_what_is_not_simulated(load):
    assert not il.run(load(OPEN + "memory_limit 1000", "notSimulated: []")).answer.not_simulated


@pytest.mark.long
def test_limit_names_what_is_not_simulated(load, tmp_path):
    load(OPEN + "memory_limit 1000\nmax_connections 3", "notSimulated: [memory_limit]")
    search = ("find", "plant.yaml", "traffic.publishers.count", "--while", "loss = 0")
    found = json.loads(call(*search, "--out", "out", "--json", cwd=tmp_path)[0])
    assert found["not_simulated"] == ["memory_limit"]
    for text in (found["answer"][0], (tmp_path / "out" / "report.html").read_text()):
        assert "(not simulated: memory_limit)" in text


def test_an_error_in_the_file_is_not_blamed_on_the_broker_that_it_would_add(tmp_path):
    (tmp_path / "m.conf").write_text("max_queued_mesages 5\n" + BRIDGE)
    (tmp_path / "s.yaml").write_text(
        "mqtt: { config: m.conf }\ntraffic: { publishers: { broker: broker1 } }"
    )
    with pytest.raises(il.ScenarioError) as raised:
        il.Scenario.load(tmp_path / "s.yaml")
    assert [error.value for error in raised.value.diagnostics] == ["max_queued_mesages"]


@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_stream_without_answers_does_not_wait_for_delayed_acknowledgments(load, fidelity):
    # Linux leaves its pingpong mode at the first delayed acknowledgment (net/ipv4/tcp_timer.c).
    scenario = load("listener 1883\nallow_anonymous true\n").set("network.fidelity", fidelity)
    scenario = scenario.set("mqtt.qos", 0).set("traffic.publishers.interval", "10ms")
    scenario = scenario.set("network.link.delay", "25us")
    quick = il.run(scenario).telemetry["latency_s"].median()
    delayed = il.run(scenario.set("network.tcp.quickAck", False)).telemetry["latency_s"].median()
    assert quick < 0.005 < 0.02 < delayed


# Measured with mosquitto 2.0.11 and Paho: 0.6 ms if both publish in on_message, and 44 to 90 ms if
# another thread publishes, after the PUBACK.
@pytest.mark.parametrize("acks_first, least, most", [(False, 0, 0.001), (True, 0.044, 0.090)])
@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_plain_file_delays_a_reply_as_nagles_algorithm_does_in_mosquitto(
    tmp_path, fidelity, acks_first, least, most
):
    round_trips = []

    async def lamp(node):
        node.subscribe("set")
        while message := await node.receive():
            node.publish("state", message.payload)

    async def panel(node):
        node.subscribe("state")
        await node.sleep(2)
        for _ in range(9):
            start = node.now
            node.publish("set", "x")
            await node.receive()
            round_trips.append(node.now - start)

    (tmp_path / "m.conf").write_text("listener 1883\nallow_anonymous true\n")
    scenario = {
        "network": {"fidelity": fidelity, "link": {"delay": "25us"}},
        "mqtt": {"config": str(tmp_path / "m.conf"), "qos": 1, "ackFirst": acks_first},
        "devices": {"duration": "5s"},
    }
    il.run(scenario, devices={"lamp": lamp, "panel": panel})
    assert least <= sorted(round_trips)[4] <= most
