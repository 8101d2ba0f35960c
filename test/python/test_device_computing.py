# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What device programs compute: named operations, and their turns with the program's messages."""

import re
from pathlib import Path

import pytest
import yaml

import iotledger as il
from in_process import call

ROOT = Path(__file__).resolve().parents[2]
SERVICE = 0.020  # [s] of a request


async def ask(node, rate):
    await node.subscribe(f"reply/{node.number}")
    node.spawn(listen(node))
    await node.sleep(1)
    while True:
        await node.sleep(node.random.exponential(1 / rate))
        node.publish("request", [node.number, node.now])


async def listen(node):
    while reply := await node.receive():
        node.record(login_s=node.now - reply.json()[1])


async def serve(node, has_tasks):
    async def answer(request):
        await node.compute(SERVICE)
        node.publish(f"reply/{request.json()[0]}", request.payload)

    await node.subscribe("request")
    while request := await node.receive():
        if has_tasks:
            node.spawn(answer(request))
        else:
            await answer(request)


def load_server(rate, duration, has_tasks=False, **keys):
    devices = {
        "duration": f"{duration}s",
        "sensor": {"program": ask, "count": 10, "parameters": {"rate": rate / 10}},
        "server": {"program": serve, "parameters": {"has_tasks": has_tasks}},
    }
    return il.run({"network.fidelity": "message", "devices": devices, **keys})


@pytest.mark.parametrize(
    "rate, has_tasks, keys, capacity",
    [
        (160, False, {}, 50),
        (160, True, {}, 50),
        (600, False, {"network.transport": "tls", "mqtt.qos": 1}, 50),
        (300, True, {"hosts.server.cores": 2}, 100),
        (160, False, {"network.fidelity": "packet"}, 50),
        (
            160,
            False,
            {"hosts.hub": {"nodes": ["broker", "server1"], "shared": True, "scheduling": "fair"}},
            50,
        ),
    ],
)
def test_an_overloaded_server_delivers_all_that_it_computes(rate, has_tasks, keys, capacity):
    replies = load_server(rate, 6, has_tasks, **keys).devices["time_s"]

    assert replies.between(3, 6).sum() / 3 == pytest.approx(capacity, rel=0.05)


@pytest.mark.long
@pytest.mark.parametrize("has_tasks", [False, True])
@pytest.mark.parametrize("transport", ["tcp", "tls"])
def test_a_server_with_one_core_is_an_m_d_1_queue(has_tasks, transport):
    keys = {"network.transport": transport, "mqtt.noDelay": True}

    result = load_server(30, 200, has_tasks, **keys)

    load = 30 * SERVICE
    wait = load * SERVICE / (2 * (1 - load))  # Pollaczek and Khinchine
    links = 4 * 0.005
    assert result.devices["login_s"].mean() == pytest.approx(links + wait + SERVICE, rel=0.05)


@pytest.mark.long
def test_computations_that_pile_up_are_an_overload():
    assert "overloaded" in str(load_server(100, 30, has_tasks=True).answer)


def time_work(work, times=1, **host):
    async def sensor(node):
        for _ in range(times):
            start = node.now
            await node.compute(work)
            node.record(work_s=node.now - start)

    return il.run({"network.fidelity": "message", "hosts.sensor": host}, devices={"sensor": sensor})


def read_cost(profile, operation):
    """Return the median and the extremes of a fixed cost [s], from the profile's file."""
    file = yaml.safe_load((ROOT / "profiles" / f"{profile}.yaml").read_text(encoding="utf-8"))
    row = file["operations"][operation]
    number, unit = re.fullmatch(r"([\d.]+) ?(\w+)", row["cost"]).groups()
    cost = float(number) * {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1}[unit]
    return cost, cost * row["factors"][0], cost * row["factors"][-1]


@pytest.mark.parametrize("profile", ["x86-server", "raspberry-pi-4", "esp32"])
def test_an_operation_costs_what_the_profile_of_its_host_says(profile):
    result = time_work("ecdh-p256-derive", 200, profile=profile)

    median, least, most = read_cost(profile, "ecdh-p256-derive")
    times = result.devices["work_s"]
    assert times.median() == pytest.approx(median, rel=0.05)
    assert least * 0.999 <= times.min() and times.max() <= most * 1.001
    assert (times.max() > 1.001 * times.min()) == (most > least)
    (row,) = result.computations.to_dict("records")
    assert (row["profile"], row["operation"], row["count"]) == (profile, "ecdh-p256-derive", 200)
    assert row["mean_s"] == pytest.approx(times.mean(), rel=1e-3)


@pytest.mark.parametrize(
    "work, seconds",
    [
        ({"sha-256": 4, "puf": 2}, 4 * 0.001 + 2 * 0.00012),
        ({"puf": 1_000_000, "sha-256": 0}, 120),
        ("puf", 0.00012),
        ("5ms", 0.005),
        (0.005, 0.005),
    ],
)
def test_given_costs_and_times_add_up_on_a_slow_host(work, seconds):
    costs = {"puf": "0.12ms", "sha-256": "1ms"}
    charged = {name: cost for name, cost in costs.items() if name in str(work)}

    result = time_work(work, speed=0.5, operations=charged)

    assert result.devices["work_s"].item() == pytest.approx(2 * seconds)
    assert set(result.computations["origin"]) == {"given"}


@pytest.mark.parametrize(
    "work, text",
    [
        ("pairing", r"got 'pairing' \(known: puf, .*sha-256"),
        ({"sha256": 1}, "did you mean 'sha-256'"),
        ({"pairing": 0}, "got 'pairing'"),
        ("sha-256(much)", "a size"),
        ({"puf": -1}, "puf: expected a whole number"),
        ({"puf": 1.5}, "puf: expected a whole number"),
        ("5 parsecs", "expected a time"),
    ],
)
def test_a_wrong_operation_is_an_error(work, text):
    with pytest.raises(ValueError, match=text):
        time_work(work, operations={"puf": "0.12ms"})


def describe_methods(folder, work, scenario=""):
    (folder / "sign.py").write_text(f"async def sensor(node):\n    await node.compute({work!r})\n")
    (folder / "sign.yaml").write_text(
        f"devices: {{ sensor: {{ program: sign:sensor }} }}\n{scenario}"
    )
    assert call("run", "sign.yaml", cwd=folder)[2] == 0
    return " ".join(call("report", "results/sign", "--methods", cwd=folder)[0].split())


@pytest.mark.long
@pytest.mark.parametrize("transport", ["tcp", "tls"])
def test_the_methods_mention_cryptography_only_if_a_profile_was_charged(tmp_path, transport):
    text = describe_methods(tmp_path, "5ms", f"network: {{ transport: {transport} }}")

    assert ("Cryptographic operations were not executed" in text) == (transport == "tls")
    assert "Device programs set computation times of their own." in text


@pytest.mark.long
def test_the_methods_say_where_the_cost_of_each_operation_comes_from(tmp_path):
    work = {"puf": 1, "sha-256": 2, "rsa-oaep-decrypt(1500)": 1}

    crypto = "crypto: { profile: x86-server, operations: { puf: 1ms } }"

    text = describe_methods(tmp_path, work, crypto)

    assert "The costs of puf were given in the scenario." in text
    assert "For the profile x86-server, the costs of sha-256 were measured." in text
    assert "x86-server, the costs of rsa-oaep-decrypt(1500) were estimated" in text
    assert "of their own" not in text
