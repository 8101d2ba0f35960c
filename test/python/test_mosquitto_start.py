# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""mqtt.config against a real mosquitto on loopback: which files start it, and whom it admits."""

import contextlib
import itertools
import socket
import subprocess
import time
from pathlib import Path

import pytest

import iotledger as il
from iotledger._calibrate import mosquitto

pytestmark = [pytest.mark.long, pytest.mark.filterwarnings("ignore")]

NUMBERS = """autosave_interval bridge_max_packet_size idle_timeout keepalive_interval log_facility
max_connections max_inflight_bytes max_inflight_messages max_keepalive max_packet_size max_qos
max_queued_bytes max_queued_messages max_topic_alias maximum_qos message_size_limit restart_timeout
retry_interval sys_interval threshold websockets_headers_size websockets_log_level"""
FLAGS = """allow_anonymous allow_duplicate_messages allow_zero_length_clientid autosave_on_changes
bridge_attempt_unsubscribe bridge_insecure bridge_outgoing_retain bridge_require_ocsp
check_retain_source cleansession connection_messages local_cleansession log_timestamp notifications
notifications_local_only per_listener_settings persistence queue_qos0_messages require_certificate
retain_available retained_persistence round_robin set_tcp_nodelay try_private upgrade_outgoing_qos
use_identity_as_username use_subject_as_username use_username_as_clientid"""
TEXTS = """auto_id_prefix bridge_alpn bridge_identity clientid clientid_prefixes local_clientid
local_password local_username mount_point notification_topic password persistence_file
remote_clientid remote_password remote_username username"""
VALUES = {  # separated by |
    NUMBERS: "|0|-1|2|+30|30,000|30 # x|x|65535|65536|2147483647|4294967326|99999999999999999999",
    FLAGS: "|true|0|True|yes|false x|true\t# x",
    TEXTS: '|a|a b|a # b|ä+|"a"|{a}|null',
    "persistent_client_expiration": "|1h|2y|30m|1.5d|0d|-1d|5|1D|1d x|999999999y",
    "restart_timeout": "5 4|5 5|0 1|5 30 7|5 30 # x",
    "bridge_protocol_version": "|mqttv31|mqttv50|mqttv5|mqttv311 # x",
    "start_type protocol log_type socket_domain": "|lazy|once x|manual|mqtt|all|ipv4",
    "topic": "|#|# IN|a # x|a up|a in 3|a in x|a in 257|a in # x|a in 1 b/|a in 1 b/ c/ d|a in 1 +/"
    '|"" in 1|"" in 1 b c|a/#/b|a/#/b in 1 c/|# in 1 b|"a" in|a in 1 "b/" ""',
    "include_dir": ".d|mosquitto.conf",
}
CASES = [(name, values) for names, values in VALUES.items() for name in names.split()]
OF_LATER_RELEASES = {"max_keepalive 0", "max_keepalive 2", "max_keepalive x"}


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    with contextlib.suppress(mosquitto.MosquittoError):
        if mosquitto.package_version().startswith("2.0.11"):
            monkeypatch.chdir(tmp_path)
            return
    pytest.skip("needs mosquitto 2.0.11")


@contextlib.contextmanager
def start(config, *arguments):
    """Yield whether mosquitto runs with a configuration."""
    Path("mosquitto.conf").write_text(f"user root\nlog_type all\n{config}\n")
    command = [mosquitto.find_program(), "-c", "mosquitto.conf", *arguments]
    with open("log", "wb") as log, subprocess.Popen(command, stderr=log) as process:
        try:
            deadline = time.monotonic() + 30
            while b" running" not in Path("log").read_bytes() and process.poll() is None:
                assert time.monotonic() < deadline
                time.sleep(0.002)
            yield b" running" in Path("log").read_bytes()
        finally:
            process.kill()


def load(keys=""):
    traffic = "traffic: { duration: 1s, patience: 2s, publishers: { interval: 500ms } }"
    mqtt = f"mqtt: {{ config: mosquitto.conf, mosquitto: 2.0.11, notSimulated: [], {keys} }}"
    Path("a.yaml").write_text(f"{mqtt}\n{traffic}")
    return il.Scenario.load("a.yaml")


def is_accepted():
    try:
        return not any("would not start" in warning for warning in load().warnings)
    except il.ScenarioError:
        return False


@pytest.mark.parametrize("name, values", CASES, ids=[name for name, _ in CASES])
def test_file_is_accepted_if_mosquitto_starts(name, values):
    Path(".d").mkdir()
    differences = {}
    with socket.socket() as remote:  # it holds a port, and refuses connections
        remote.bind(("127.0.0.1", 0))
        bridge = f"connection c\naddress 127.0.0.1:{remote.getsockname()[1]}\ntopic t"
        for line in (f"{name} {value}".strip() for value in values.split("|")):
            (port,) = mosquitto.free_ports(1)
            with start(f"listener {port} 127.0.0.1\n{bridge}\nstart_type lazy\n{line}") as runs:
                if is_accepted() != (runs or line in OF_LATER_RELEASES):
                    differences[line] = runs
    assert not differences


def is_admitted(port, user):
    fields = [b"id", user.encode(), b"secret"] if user else [b"id"]
    body = b"\0\4MQTT\4" + (b"\xc2" if user else b"\2") + b"\0\x3c"
    body += b"".join(bytes([0, len(field)]) + field for field in fields)
    with socket.create_connection(("127.0.0.1", port), timeout=30) as client:
        client.sendall(bytes([0x10, len(body)]) + body)
        return client.recv(4, socket.MSG_WAITALL) == b"\x20\2\0\0"


@pytest.mark.parametrize(
    "opening",
    [
        "",
        "listener {} 127.0.0.1",
        "port {}\nbind_address 127.0.0.1",
        "per_listener_settings true\nlistener {} 127.0.0.1",
        "per_listener_settings true\nport {}\nbind_address 127.0.0.1",
    ],
)
def test_same_clients_are_admitted(opening):
    Path("empty").touch()
    Path("plain").write_text("ann:secret\n")
    program = mosquitto.find_program("mosquitto_passwd")
    subprocess.run([program, "-c", "-b", "hashed", "ann", "secret"], check=True)
    for lines in itertools.product(
        ["", "allow_anonymous true", "allow_anonymous false"],
        ["", "password_file empty", "password_file plain", "password_file hashed"],
    ):
        (port,) = mosquitto.free_ports(1)
        arguments = [] if opening else ["-p", str(port)]  # which listens only on loopback
        with start("\n".join([opening.format(port), *lines]), *arguments) as runs:
            assert runs
            for user in ("", "ann", "bob"):
                keys = f"credentials: [{{ nodes: '*', user: {user} }}]" if user else ""
                delivers = (il.run(load(keys)).telemetry["outcome"] == "ok").any()
                assert delivers == is_admitted(port, user), (lines, user)
