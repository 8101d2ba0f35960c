# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What results, `find`, `check` and `compare` say of access control, rate limits, batteries and
Wi-Fi cells.
"""

import pytest
import yaml

import iotledger as il
from iotledger import cli
from iotledger._find.limit_key import Key
from test_rate_limits import load
from test_wifi import scenario as in_cell

pytestmark = pytest.mark.filterwarnings("ignore")


async def meter(node):
    while True:
        await node.sleep(0.05)
        await node.publish(f"meter/{node.number}", "1.5", qos=1)


def meters(**mqtt):
    answer = il.run(
        {"mqtt": mqtt, "devices": {"duration": "10s", "meter": {"program": meter, "count": 2}}}
    ).answer
    rate = next(figure.values[1] for figure in answer.figures if figure.unit == "1/s")
    return rate, " ".join(answer.warnings)


def test_the_throughput_of_devices_excludes_what_the_acl_discards():
    throughput, warnings = meters(acl=[{"topic": "meter/1"}])

    assert throughput == pytest.approx(1 / 0.06, rel=0.1) and "discarded" in warnings


def test_devices_that_wait_for_a_dropped_publish_are_reported_as_stuck():
    throughput, warnings = meters(rateLimit={"publishes": 5})

    # The burst of five, and what the limit allows until both are stuck, over the whole 10 s.
    assert 0.5 <= throughput < 1.5 and "never returned" in warnings


@pytest.mark.parametrize(
    "name, is_capacity",
    [
        ("mqtt.rateLimit.publishes", True),
        ("mqtt.rateLimit.bytesIn", True),
        ("network.link.natTimeout", True),
        ("hosts.publisher.battery.capacity", True),
        ("wifi.hall.txPower", True),
        ("wifi.hall.background.rate", False),
        ("wifi.hall.radius", False),
    ],
)
def test_find_searches_for_the_least_capacity(name, is_capacity):
    scenario = in_cell(
        {"background": {"stations": 1, "rate": "1Mbps"}},
        network={"link": {"natTimeout": "60s"}},
        mqtt={"rateLimit": {"publishes": 10, "bytesIn": "1KB"}},
        hosts={"publisher": {"battery": "2400mAh", "power": {"idle": "1mW", "busy": "1mW"}}},
    )

    key = Key.of(il.Scenario.of(scenario), name)

    assert key.is_relieving == is_capacity
    assert "battery" not in name or key.write(key.read("1200mAh")) == "1200mAh"


def test_find_refuses_the_rate_of_a_cell():
    with pytest.raises(ValueError, match="sweep"):
        il.find(in_cell({"rate": "6Mbps"}), "wifi.hall.rate", "p95 latency < 5ms")


@pytest.mark.long
def test_find_warns_of_the_burst_allowance(quick):
    limit = il.find(
        load({"deliveries": 10}, 2, "200ms", "10s"), "traffic.publishers.count", "loss < 20%"
    )

    assert "only the burst allowance keeps a client" in limit.text


def test_find_names_stations_out_of_range():
    assert (
        "never associated"
        in il.find(in_cell({"radius": 1000}), "wifi.hall.radius", "loss < 1%", tries=1).cause
    )


@pytest.mark.long
@pytest.mark.parametrize(
    "scenario, words",
    [
        (load({"publishes": 10, "action": "delay"}), "mqtt.rateLimit.publishes"),
        (
            in_cell(
                {"rate": "6Mbps", "layout": "ring", "radius": 80},
                {"count": 4, "payload": "1000B", "interval": "10ms"},
            ),
            "doubling wifi.hall.rate",
        ),
    ],
    ids=["rate limit", "hidden stations"],
)
def test_the_bottleneck_need_not_be_saturated(scenario, words):
    bottleneck = il.run(scenario, advice=True).answer.bottleneck

    assert words in bottleneck and not bottleneck.startswith("none")


@pytest.mark.long
def test_reports_and_comparisons_hide_passwords(tmp_path, capsys):
    for name in "ab":
        users = [{"name": "u", "password": f"MADEUP: '{name}", "nodes": "*"}]
        (tmp_path / "s.yaml").write_text(
            yaml.safe_dump(load({"publishes": 100}, duration="1s", users=users))
        )
        assert cli.main(["run", str(tmp_path / "s.yaml"), "--out", str(tmp_path / name)]) == 0

    arguments = ["compare", str(tmp_path / "a"), str(tmp_path / "b"), "--out", str(tmp_path / "c")]
    assert cli.main(arguments) == 0

    texts = [
        capsys.readouterr().out,
        *((tmp_path / page).read_text() for page in ("a/report.html", "c/comparison.html")),
    ]
    assert all("MADEUP" not in text and "(hidden)" in text for text in texts)


@pytest.mark.parametrize(
    "text, words",
    [
        ("wifi: { hall: { nodes: publisher* } }", "cell hall"),
        ("wifi: { hall: { nodes: publisher* } }\nnetwork: { link: nb-iot }", "replaces the link"),
        ("wifi: { nodes: publisher* }", "wifi.NAME.nodes"),
        ("network: { transport: wss }", "mqtt.webSocket"),
        ("mqtt: { users: [{ name: a, password: b }] }", "refuse every client"),
    ],
)
def test_check_explains(tmp_path, capsys, text, words):
    (tmp_path / "s.yaml").write_text(f"traffic: {{ publishers: {{ count: 2 }} }}\n{text}\n")

    cli.main(["check", str(tmp_path / "s.yaml")])

    assert words in "".join(capsys.readouterr())


@pytest.mark.parametrize(
    "name, value, is_least",
    [
        ("period", "5s", True),
        ("interval", 5, True),
        ("uplink", "1Mbps", True),
        ("work", "5ms", False),
        ("readings", 3, False),
    ],
)
def test_find_seeks_the_least_interval_or_bit_rate_of_a_program(name, value, is_least):
    async def meter(node):
        await node.sleep(1)

    meters = {"program": meter, "parameters": {name: value}}

    key = Key.of(il.Scenario.of({"devices": {"meter": meters}}), f"devices.meter.parameters.{name}")

    assert key.is_relieving == is_least
