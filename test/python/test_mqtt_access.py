# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Users, passwords, ACLs and the keep-alive limit in a scenario. test/serve compares the rules with
mosquitto's.
"""


import pytest

import iotledger as il
from iotledger import cli

pytestmark = pytest.mark.filterwarnings("ignore")

EVERYONE = [{"name": "{node}", "password": "key-of-{node}", "nodes": "*"}]


def fleet(mqtt, count=3, network=None, faults=(), **publishers):
    """Each publisher sends five messages."""
    return {
        "network": {"fidelity": "message", **(network or {})},
        "mqtt": mqtt,
        "faults": list(faults),
        "traffic": {
            "duration": "5s",
            "startSpread": "0s",
            "patience": "20s",
            "publishers": {"count": count, "interval": "1s", "topic": "m/{node}", **publishers},
        },
    }


def fates(result):
    return result.telemetry["cause"].astype(object).fillna("").value_counts().to_dict()


def denied(result):
    return (
        result.events.query("event == 'denied'")
        .groupby(["peer", "cause"], observed=True)["count"]
        .sum()
        .to_dict()
    )


@pytest.mark.parametrize(
    "network, mqtt, publishers",
    [
        ({}, {}, {}),
        (
            {"fidelity": "packet", "transport": "tls"},
            {"qos": 1, "protocolVersion": 5, "webSocket": True},
            {},
        ),
        ({}, {"qos": 2, "bridgedBrokers": 2}, {}),
        ({}, {"qos": 1}, {"sleep": True}),
    ],
)
def test_only_clients_with_wrong_credentials_lose_their_messages(network, mqtt, publishers):
    wrong = [{"nodes": "publisher1", "password": "old"}, {"nodes": "publisher2", "user": "nobody"}]

    result = il.run(
        fleet({"users": EVERYONE, "credentials": wrong, **mqtt}, 3, network, **publishers)
    )

    assert set(denied(result)) == {("publisher1", "wrong password"), ("publisher2", "unknown user")}
    assert fates(result) == {"": 5, "connection refused": 10}


@pytest.mark.parametrize(
    "allowed, expected", [(False, {"": 10, "connection refused": 5}), (True, {"": 15})]
)
def test_a_client_without_a_user_needs_allow_anonymous(allowed, expected):
    users = [
        {"name": "plant", "password": "p", "nodes": ["publisher1", "publisher2", "subscriber1"]}
    ]

    assert (
        fates(il.run(fleet({"users": users, **({"allowAnonymous": True} if allowed else {})})))
        == expected
    )


@pytest.mark.parametrize("qos, version", [(0, 4), (1, 5), (2, 4), (2, 5)])
def test_the_acl_decides_who_writes_and_who_reads(qos, version):
    acl = [
        {"topic": "m/%u", "access": "write"},
        {"topic": "m/#", "access": "deny", "user": "publisher1"},
        {"topic": "m/#", "access": "read", "user": "sub*"},
        {"topic": "m/publisher2", "access": "deny", "user": "subscriber1"},
    ]

    result = il.run(fleet({"users": EVERYONE, "acl": acl, "qos": qos, "protocolVersion": version}))

    assert denied(result) == {
        ("publisher1", "no write access"): 5,
        ("subscriber1", "no read access"): 5,
    }
    assert fates(result) == {"": 5, "refused by the broker": 5, "denied by access control": 5}


def test_a_reconnect_storm_takes_one_password_hash_for_each_client():
    mqtt = {
        "users": EVERYONE,
        "passwordCost": "100ms",
        "credentials": [{"nodes": "publisher1", "user": "x"}],
    }
    scenario = fleet(mqtt, 30, faults=[{"type": "restart", "node": "broker", "at": "5s"}])
    scenario["traffic"]["duration"] = "10s"

    summary = il.run(scenario).summary.set_index("quantity")["mean"]

    # The count includes the subscriber, but not the client that is locked out.
    assert summary["reconnect.clients"] == 30
    # The clients begin after a reconnect delay of 1 s.
    assert summary["reconnect.last"] == pytest.approx(1 + 30 * 0.1, abs=0.05)


@pytest.mark.parametrize(
    "version, release, expected", [(4, "2.0.11", 90), (5, "2.0.11", 15), (5, "2.0.22", 15)]
)
def test_a_silent_client_is_noticed_after_one_and_a_half_keep_alive_intervals(
    version, release, expected
):
    scenario = fleet(
        {
            "maxKeepAlive": "10s",
            "keepAlive": "60s",
            "protocolVersion": version,
            "mosquitto": release,
        },
        1,
        faults=[{"type": "link-down", "node": "publisher1", "at": "2s"}],
    )
    scenario["traffic"]["duration"] = "100s"

    [noticed] = il.run(scenario).events.query("event == 'connection-lost' and node == 'broker'")[
        "time_s"
    ]

    assert expected + 1 <= noticed <= expected + 2 + (6 if release == "2.0.11" else 1)


@pytest.mark.parametrize("limit, wanted", [("10s", "60s"), ("65535s", "0s")])
def test_later_releases_refuse_a_long_keep_alive_before_mqtt_5(limit, wanted):
    result = il.run(fleet({"maxKeepAlive": limit, "keepAlive": wanted, "mosquitto": "2.0.12"}, 1))

    assert {cause for _, cause in denied(result)} == {"keep-alive above mqtt.maxKeepAlive"}
    assert "ok" not in set(result.telemetry["outcome"])


@pytest.mark.parametrize("limit", [{"mosquitto": "2.0.16"}, {"maxKeepAlive": "0s"}])
def test_without_a_limit_a_client_needs_no_keep_alive(limit):
    assert fates(il.run(fleet({"keepAlive": "0s", "mosquitto": "2.0.12", **limit}, 1))) == {"": 5}


def test_passwords_are_neither_printed_nor_stored(tmp_path, capsys):
    (tmp_path / "s.yaml").write_text(
        "mqtt: { users: [{ name: a, password: hunter2, nodes: '*' }], "
        "credentials: [{ nodes: publisher1, password: hunter3 }] }\n"
        "traffic: { duration: 2s, patience: 2s, publishers: { count: 2, interval: 1s } }\n"
    )

    assert cli.main(["run", str(tmp_path / "s.yaml"), "--out", str(tmp_path / "out"), "--all"]) == 0

    printed = "".join(capsys.readouterr())
    assert "wrong password" in printed and "hunter" not in printed
    stored = {
        path.name
        for path in (tmp_path / "out").rglob("*")
        if path.is_file() and b"hunter" in path.read_bytes()
    }
    assert not stored


@pytest.mark.parametrize(
    "mqtt, message",
    [
        ("users: [{ password: a }]", "name"),
        (
            "users: [{ name: a, password: hunter2 }, { name: a, password: b }]",
            "a name that no earlier user has",
        ),
        ('users: [{ name: a, password: "hunter2\\0" }]', "1 to 4096 bytes"),
        ("users: [{ name: a, password: 'hunter2{node}' }]", "{node} only if the name has it too"),
        ("users: [{ name: '{node}', password: hunter2 }]", "nodes"),
        ("credentials: [{ nodes: publisher1 }]", "a user, a password or both"),
        ("allowAnonymous: false", "true without mqtt.users"),
        ("acl: [{ topic: 'a/#/b' }]", "a topic filter"),
        ("acl: [{ topic: a/%u, user: a }]", "only in a rule for all clients"),
        ("maxKeepAlive: 1500ms", "whole seconds"),
    ],
)
def test_mistakes_are_refused_in_one_line_without_the_password(tmp_path, capsys, mqtt, message):
    (tmp_path / "s.yaml").write_text(
        f"traffic: {{ publishers: {{ count: 1 }} }}\nmqtt: {{ {mqtt} }}\n"
    )

    assert cli.main(["run", str(tmp_path / "s.yaml"), "--out", str(tmp_path / "out")]) == 2

    [line] = capsys.readouterr().err.splitlines()
    assert "s.yaml:2" in line and message in line and "hunter2" not in line
