# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""No file of a result has a password, and its scenario still has the same logins."""

import gzip
import hashlib
import re
import socket
import subprocess
from pathlib import Path

import pytest
import yaml

import iotledger as il
from iotledger import cli
from test_cpp_results import PROGRAM

SECRET = "S3cr3t"
PLANT = """\
name: plant
network: { fidelity: message }
mqtt:
  users:
    - { name: plant, password: S3cr3t-Real-Pw, nodes: "*" }
  credentials:
    - { nodes: publisher2, password: S3cr3t-Fake-Pw }
traffic: { duration: 3s, publishers: { count: 2, interval: 1s } }
"""


@pytest.fixture(autouse=True)
def plant(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("plant.yaml").write_text(PLANT)


def find_leaks(folder):
    """Return the paths in a folder that have the secret in their names or contents."""
    paths = list(Path(folder).rglob("*"))
    assert paths
    leaks = []
    for path in paths:
        content = path.read_bytes() if path.is_file() else b""
        content = gzip.decompress(content) if path.suffix == ".gz" else content
        if SECRET.lower().encode() in (str(path).encode() + content).lower():
            leaks.append(path)
    return leaks


def list_refused(result):
    events = result.events
    details = " ".join(events[events["event"] == "denied"]["detail"])
    return sorted(set(re.findall(r"(\w+): wrong password", details)))


@pytest.mark.long
@pytest.mark.parametrize(
    "line",
    [
        "run plant.yaml",
        "run includes.yaml",
        "run plant.yaml --set mqtt.users[0].password=S3cr3t-set",
        "run plant.yaml --sweep mqtt.credentials[0].password=S3cr3t-Real-Pw,S3cr3t-b",
        "run lists.yaml",
        "run plant.yaml --precision 50%",
        "run bridge.yaml",
        "find plant.yaml traffic.publishers.count --while=loss<99% --tries 2 --no-advice",
        "sensitivity plant.yaml --vary network.link.delay",
        "explore plant.yaml --schedules 3 --require=loss<99%",
    ],
)
def test_no_file_of_a_command_has_a_password(line, capfd):
    Path("includes.yaml").write_text("include: plant.yaml\n")
    Path("lists.yaml").write_text(
        "include: plant.yaml\n"
        "sweep: { mqtt.credentials: [[], [{ nodes: publisher1, password: S3cr3t-x }]] }\n"
    )
    Path("mosquitto.conf").write_text(
        "listener 1883\nallow_anonymous true\nconnection up\naddress cloud:1883\ntopic # out\n"
        "remote_username edge\nremote_password S3cr3t-bridge\n"
    )
    Path("bridge.yaml").write_text(
        "mqtt: { config: mosquitto.conf }\ntraffic: { duration: 3s, publishers: { count: 2 } }\n"
    )

    assert cli.main([*line.split(), "--out", "out"]) in (0, 1)

    assert not find_leaks("out")
    assert SECRET not in "".join(capfd.readouterr())


@pytest.mark.long
def test_no_file_of_a_single_run_or_its_trace_has_a_password():
    result = il.run("plant.yaml", out="out")
    il.trace(result).write("out/traces")

    assert not find_leaks("out")


def test_no_file_of_the_cpp_program_has_a_password():
    swept = "sweep.mqtt.users[0].password=[S3cr3t-a, S3cr3t-b]"

    subprocess.run([PROGRAM, "plant.yaml", swept, "--out=out"], check=True, capture_output=True)

    assert not find_leaks("out")


@pytest.mark.long
def test_a_stored_scenario_has_the_same_logins_and_packets():
    first = il.sweep(il.Scenario.load("plant.yaml").set("network.fidelity", "packet"), out="out")
    again = il.sweep("out/scenario.yaml", out="again")

    assert list_refused(first) == ["publisher2"]
    assert Path("out/scenario.yaml").read_text() == Path("again/scenario.yaml").read_text()
    for table in ("events", "telemetry", "resources"):
        assert getattr(first, table).equals(getattr(again, table))


def test_a_connect_packet_has_the_length_of_the_password():
    scenario = il.Scenario.load("plant.yaml").set("network.fidelity", "packet")
    stored = il.Scenario.parse(scenario.set("mqtt.users[0].password", "é" * 150).to_yaml())

    il.run(stored, out="out", pcap="publisher1")

    (capture,) = Path("out").rglob("*.pcap*")
    # MQTT 3.1.1, 3.1.3: the user name and the password, each with a length of two bytes.
    assert b"\x00\x05plant" + (300).to_bytes(2) in capture.read_bytes()


@pytest.mark.long
def test_a_sweep_with_passwords_is_resumed(quick):
    il.sweep("plant.yaml", out="out")
    run = Path("out/0001/run1/events.csv")
    written = run.stat().st_mtime_ns

    il.sweep("plant.yaml", out="out", repetitions=2)

    assert run.stat().st_mtime_ns == written
    with pytest.raises(FileExistsError):
        il.sweep(il.Scenario.load("plant.yaml").set("mqtt.users[0].password", "x"), out="out")


@pytest.mark.parametrize(
    "password, refused", [("S3cr3t-Real-Pw", []), ("S3cr3t-Real-PW", ["publisher2"])]
)
def test_a_password_that_is_given_later_is_compared_with_the_stored_one(password, refused):
    stored = il.Scenario.parse(il.Scenario.load("plant.yaml").to_yaml()).set("name", "other")

    assert list_refused(il.run(stored.set("mqtt.credentials[0].password", password))) == refused


@pytest.mark.parametrize(
    "account, sent, refused",
    [
        ("S3cr3t-{node}", "S3cr3t-{node}", []),
        ("S3cr3t-{node}", "S3cr3t-publisher1", ["publisher2"]),
        ("S3cr3t-{node}", "S3cr3t_{node}", ["publisher1", "publisher2"]),
        ("S3cr3t-publisher2", "S3cr3t-{node}", ["publisher1"]),
        ("{node}", "S3cr3t-abc", ["publisher1", "publisher2"]),
        ("a", "b", ["publisher1", "publisher2"]),
    ],
)
def test_passwords_are_compared_with_the_names_of_the_nodes_in_place(account, sent, refused):
    users = [
        {"name": "{node}", "password": account, "nodes": "publisher*"},
        {"name": "reader", "nodes": "subscriber*"},
    ]
    mqtt = {"users": users, "credentials": [{"nodes": "publisher*", "password": sent}]}
    text = il.Scenario.of({**yaml.safe_load(PLANT), "mqtt": mqtt}).to_yaml()

    assert SECRET not in text
    assert list_refused(il.run(il.Scenario.parse(text))) == refused


def test_the_hash_is_pbkdf2_with_a_salt_of_its_scenario():
    texts = [il.Scenario.load("plant.yaml").set("name", name).to_yaml() for name in "ab"]

    (salt, digest), other = (re.findall(r"hidden-14B-(\w+)-(\w+)", text)[-1] for text in texts)

    assert digest == hashlib.pbkdf2_hmac("sha256", b"S3cr3t-Real-Pw", salt.encode(), 1000, 8).hex()
    assert salt != other[0]


def test_a_real_broker_needs_the_password_again(capfd):
    Path("stored.yaml").write_text(il.Scenario.load("plant.yaml").to_yaml())

    with socket.create_server(("127.0.0.1", 0)) as broker:
        address = f"127.0.0.1:{broker.getsockname()[1]}"
        assert cli.main(["serve", "stored.yaml", "--broker", address, "--out", "out"]) == 2

    assert re.search(r"stored.yaml:\d+: .*--set 'mqtt.\w+\[0\].password=", capfd.readouterr().err)
    assert not Path("out").exists()
