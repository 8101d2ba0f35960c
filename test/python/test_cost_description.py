# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The tables that describe a scenario's costs, and what `sensitivity` makes of them."""

import hashlib
import re
import shutil
from pathlib import Path

import pytest
import yaml

import iotledger as il
from iotledger import _core
from iotledger._sensitivity import variants
from iotledger._sensitivity.catalog import Catalog
from iotledger._store import description

ROOT = Path(__file__).resolve().parents[2]
PROFILES = ROOT / "profiles"
TABLES = ("parameters", "profiles", "properties", "charges")

NAPPER = {
    "answer": ["mean latency"],
    "network": {"fidelity": "message", "link": "wifi"},
    "hosts": {"publisher": {"profile": "esp32"}},
    "traffic": {
        "duration": "100s",
        "publishers": {"count": 1, "interval": "30s", "qos": 1, "sleep": True},
    },
}
RADIO = {
    "downRate": "2Mbps",
    "jitter": "1ms",
    "duty": 0.5,
    "wakeTime": "30ms",
    "sleepAfter": "2s",
    "listenInterval": "1s",
    "joinTime": "3s",
    "releaseAssistance": True,
    "psm": True,
    "activeTimer": "4s",
    "rate": "1Mbps",
    "delay": "7ms",
    "loss": 0.01,
    "natTimeout": "90s",
}
# Together they give every declared key a value and a node that it matters to.
EVERYTHING = [
    {
        "network": {
            "transport": "tls",
            "link": RADIO,
            "links": [{"nodes": "publisher2", **RADIO}],
            "trunk": {"rate": "2Gbps", "delay": "1ms", "loss": 0.001},
        },
        "wifi": {
            "hall": {
                "nodes": "publisher3",
                "delay": "2ms",
                "powerSave": True,
                "background": {"stations": 2, "rate": "1Mbps"},
            }
        },
        "hosts": {
            "publisher": {
                "power": {"idle": "9mW", "busy": "90mW", "sleep": "20uW"},
                "wakeTime": "200ms",
                "battery": {"capacity": "1Ah", "selfDischarge": "1%"},
            }
        },
        "mqtt": {
            **dict.fromkeys(("packetCost", "deliveryCost", "connectCost", "subscribeCost"), "3us"),
            "listenBacklog": 10,
            "acceptCost": "4us",
            "bridgedBrokers": 2,
            "users": [{"name": "plant", "password": "word", "nodes": "*"}],
            "rateLimit": "aws-iot-core",
        },
        "traffic": {"publishers": {"count": 3, "sleep": True}},
    },
    {
        "hosts": {"sensor": {"operations": {"puf": "1ms"}}},
        "crypto": {"operations": {"puf": "2ms"}},
        "authentication": {
            "parties": {"sensor": 1, "server": 1},
            "schemes": {
                "ours": [
                    {"from": "sensor", "compute": {"puf": 1}, "to": "server", "size": "8B"},
                    {"from": "server", "compute": {"puf": 1}},
                ]
            },
        },
    },
    {
        "network": {"link": {"delayCost": "5us"}},
        "keyVerification": {
            "scheduling": {"delayProbability": 0.2, "handlingDelay": "1ms", "answerDelay": "2ms"},
            "verification": {"type": "cached", "underlying": "quorum"},
        },
    },
    {
        "network": {
            "topology": {
                "type": "sites",
                "sites": [{"name": "a", "nodes": "orderer*"}, {"name": "b", "nodes": "*"}],
                "delays": "20ms",
            }
        },
        "hosts": {
            "peer": {
                "disk": {
                    "syncLatency": "1ms",
                    "syncCost": "9us",
                    "writeBandwidth": "1Gbps",
                    "readBandwidth": "2Gbps",
                }
            }
        },
        "fabric": {"OrdererType": "BFT", "orderers": 4, "version": "3.1"},
        "platform": {
            "gateways": {"count": 1, "batchSize": 2},
            "providers": {"services": "lock", "computeTime": "3ms", "actTime": "5ms"},
            "applications": {"service": "lock"},
        },
        "storage": {"objects": {"enableGc": True, "pinTime": "9s"}},
    },
]


def parameters_of(scenario):
    rows = description.of_scenario(il.Scenario.of(scenario).at_point({}).core, "parameters")
    return rows[rows["figure"] == ""].set_index("key")


def defaults_of(scenario, with_energy=False):
    ranges = variants.choose(Catalog(il.Scenario.of(scenario)), {}, False, with_energy)
    return {factor_range.factor.name: list(factor_range.values.values()) for factor_range in ranges}


def charged(result, role):
    rows = result.charges[result.charges["role"] == role]
    bits = rows["key_bits"].map(lambda size: f" {size:.0f}" if size > 0 else "")
    return set(rows["operation"] + bits)


@pytest.mark.long
def test_every_declared_cost_is_offered_and_its_variants_are_accepted(tmp_path):
    offered = set()
    for tree in EVERYTHING:
        scenario = il.Scenario.of(tree)
        rows = parameters_of(scenario)
        wishes = dict.fromkeys(
            rows.index[(rows["varied"] == "on-request") & (rows["value"] > 0)], ()
        )
        ranges = variants.choose(Catalog(scenario), wishes, True, True)
        for variant in variants.make(scenario, ranges, tmp_path):
            if variant.scenario and variant.scenario.to_yaml() != scenario.to_yaml():
                name = re.sub(r"^(hosts|wifi)\.[^.]+", r"\1.*", variant.factor.name)
                name = name.removesuffix(".puf")  # an entry of a map of the user's names
                offered.add((re.sub(r"\[.*?\]", "[]", name), variant.factor.kind.value))

    offered_costs = {name for name, kind in offered if kind == "cost"}
    for row in _core.schema():
        if row["factor"] == "cost":
            assert {row["key"], row["key"].replace("[]", "")} & offered_costs, row["key"]


def test_sensitivity_and_trust_name_no_declared_cost_in_their_code():
    declared = [row["key"] for row in _core.schema() if row["factor"] == "cost"]
    package = ROOT / "analysis" / "iotledger"
    for path in [*package.glob("_sensitivity/*.py"), *package.glob("_trust/*.py")]:
        code = re.sub(r'(?s)""".*?"""|#[^\n]*', "", path.read_text(encoding="utf-8"))
        for key in declared:
            field = key.rpartition(".")[2]
            is_named = key in code or (not field.islower() and field in code)
            assert not is_named or field == "downRate", (path, key)  # which follows the rate


def test_a_value_says_where_it_comes_from_and_whose_it_is():
    rows = parameters_of(
        {
            **NAPPER,
            "traffic.publishers.count": 3,
            "network.links": [
                {"nodes": "publisher*", "delay": "9ms"},
                {"nodes": "publisher3", "profile": "none", "rate": "5Mbps"},
                {"nodes": "publisher7", "delay": "1s"},
            ],
            "mqtt.rateLimit": {"profile": "aws-iot-core", "connects": 4},
        }
    )

    def row(key):
        return tuple(rows.loc[key, ["value", "unit", "source", "profile", "roles"]])

    assert row("network.link.joinTime") == (1.556, "s", "profile", "wifi", "publisher")
    assert row("network.links[0].delay") == (0.009, "s", "written", "", "publisher")
    assert row("network.links[1].rate") == (5e6, "bit/s", "written", "", "publisher")
    assert row("mqtt.rateLimit.bytesIn") == (512 * 1024, "B", "profile", "aws-iot-core", "")
    assert row("mqtt.rateLimit.connects") == (4, "", "written", "", "")
    assert row("hosts.broker.speed") == (1, "", "built-in", "", "broker")
    assert "network.link.delay" not in rows.index  # every publisher overrides it
    assert "network.links[2].delay" not in rows.index  # there is no such node


def test_the_times_of_waking_are_factors_only_of_a_board_that_sleeps():
    asleep = defaults_of(NAPPER)
    awake = defaults_of({**NAPPER, "traffic.publishers.sleep": False})

    assert asleep["network.link.joinTime"] == ["778ms", "3.112s"]
    assert asleep["traffic.publishers.batch"] == ["2"]
    assert set(asleep) - set(awake) == {
        "network.link.joinTime",
        "traffic.publishers.batch",
        "esp32.energy.wakeTime",
    }


def test_a_nat_the_limits_of_a_profile_and_resumption_are_factors():
    found = defaults_of(
        {
            **NAPPER,
            "network.transport": "tls",
            "network.link": {"profile": "wifi", "natTimeout": "40s"},
            "mqtt.rateLimit": "aws-iot-core",
        }
    )

    assert found["network.link.natTimeout"] == ["20s", "80s"]
    assert found["mqtt.rateLimit.deliveries"] == ["50", "200"]
    assert found["mqtt.rateLimit.bytesOut"] == ["256KB", "1MB"]
    assert found["network.tls.resumption"] == ["true"]


@pytest.mark.parametrize(
    "name, values",
    [
        ("rateLimit.publishes", ["50", "200"]),
        ("resumption", ["true"]),
        ("energy.join", ["75mJ", "300mJ"]),
    ],
)
def test_a_preset_a_flag_and_a_figure_can_be_named_without_values(name, values):
    scenario = {**NAPPER, "network.transport": "tls", "mqtt.rateLimit": "aws-iot-core"}

    [named] = variants.choose(Catalog(il.Scenario.of(scenario)), {name: ()}, False, False)

    assert list(named.values.values()) == values


@pytest.mark.parametrize("given", [{}, {"profile": "x86-server"}])
def test_hosts_that_differ_only_in_a_number_are_varied_together(given):
    hosts = {f"box{number}": {"nodes": f"publisher{number}", **given} for number in (1, 2, 10)}
    boards = {} if given else {f"hosts.{host}.profile": "raspberry-pi-4" for host in hosts}
    scenario = il.Scenario.of({**NAPPER, "hosts": hosts, "traffic.publishers.count": 10})

    [speed] = [factor for factor in Catalog(scenario).defaults(False) if "box" in factor.name]

    assert speed.name == "hosts.box1..box10.speed"
    assert speed.change("2").settings == boards | {f"hosts.{host}.speed": "2" for host in hosts}


@pytest.mark.long
def test_the_join_time_is_the_cost_to_measure_and_adds_to_the_latency(quick):
    study = il.sensitivity(NAPPER, repetitions=2)

    rows = study.table[study.table["figure"] == study.figure]
    change = rows[rows["factor"] == "network.link.joinTime"].set_index("to")["change"]
    assert study.measure[0] == "network.link.joinTime"
    assert list(change[["778ms", "3.112s"]]) == pytest.approx([-0.778, 1.556], abs=0.005)


def test_each_role_is_charged_its_own_side_of_a_handshake_also_on_a_shared_host():
    """RFC 8446, section 4.4.3: the server signs, and the client verifies."""
    result = il.run(
        {
            "network": {"fidelity": "message", "transport": "tls"},
            "network.tls.certificate": "rsa-2048",
            "hosts": {"box": {"nodes": "*", "shared": True}},
            "traffic": {"duration": "2s", "publishers": {"interval": "1s"}},
        }
    )

    assert "rsa-oaep-decrypt 2048" in charged(result, "broker") - charged(result, "publisher")
    assert "x509-verify" in charged(result, "publisher") - charged(result, "broker")
    assert set(result.charges["host"]) == {"box"}


def test_a_ledger_client_over_tcp_only_signs():
    round_ = {"label": "a", "operation": "CreateAsset", "txNumber": 1}
    result = il.run(
        {
            "network": {"fidelity": "message", "transport": "tcp"},
            "fabric": {"organizations": 1, "orderers": 1, "BatchTimeout": "10ms"},
            "workload": {
                "clients": 1,
                "rounds": [{**round_, "rateControl": {"type": "fixed-rate"}}],
            },
        }
    )

    assert charged(result, "client") == {"ecdsa-p256-sign", "sha-256"}
    assert {"ecdsa-p256-verify", "x509-verify"} <= charged(result, "peer")


@pytest.mark.long
def test_partitions_together_charge_what_one_process_does(tmp_path):
    scenario = {
        "network": {"fidelity": "message", "transport": "tls", "link": {"delay": "5ms"}},
        "network.topology.type": "star",
        "network.trunk.delay": "5ms",
        "mqtt": {"bridgedBrokers": 2},
        "traffic": {"duration": "2s", "publishers": {"count": 8, "interval": "1s"}},
    }

    whole = il.sweep(scenario, out=tmp_path / "whole", jobs=1)
    cut = il.sweep(scenario, out=tmp_path / "cut", jobs=1, cores=2)

    for name in TABLES:
        lines = [
            (result.folder / f"{name}.csv").read_text().splitlines() for result in (whole, cut)
        ]
        assert sorted(lines[0]) == sorted(lines[1]), name


def test_the_folder_of_the_user_comes_first_and_tables_have_no_paths(tmp_path, monkeypatch):
    mine = tmp_path / "mine" / "links" / "wifi.yaml"
    mine.parent.mkdir(parents=True)
    mine.write_text((PROFILES / "links" / "wifi.yaml").read_text().replace("1556ms", "700ms"))
    board = shutil.copy(PROFILES / "esp32.yaml", tmp_path / "board.yaml")
    monkeypatch.setenv("IOT_LEDGER_PROFILES", str(tmp_path / "mine"))
    scenario = il.Scenario.of({**NAPPER, "hosts": {"publisher": {"profile": str(board)}}})

    places = _core.profiles(scenario.core)
    result = il.sweep(scenario, out=tmp_path / "first", jobs=1)
    monkeypatch.delenv("IOT_LEDGER_PROFILES")
    moved = shutil.move(result.folder, tmp_path / "moved")
    again = il.sweep(moved / "scenario.yaml", out=tmp_path / "again", jobs=1)

    link = places["network.link.profile"]
    assert (link.kind, link.name, link.path, link.is_shipped) == ("link", "wifi", str(mine), False)
    assert link.digest == hashlib.sha256(mine.read_bytes()).hexdigest()
    assert places["hosts.broker.profile"].is_shipped
    assert yaml.safe_load(Path(places["hosts.broker.profile"].path).read_text())["operations"]
    for name in TABLES:
        text = (moved / f"{name}.csv").read_text()
        assert text == (again.folder / f"{name}.csv").read_text() and str(tmp_path) not in text
    assert il.Result(moved).answer.trust == again.answer.trust


def test_the_catalog_does_not_search_the_scenario_for_each_link(monkeypatch):
    def count_searches(links):
        entries = [{"nodes": f"publisher{n}", "profile": "lte-m"} for n in range(1, links + 1)]
        scenario = il.Scenario.of({"traffic.publishers.count": links + 1, "network.links": entries})
        searches.clear()
        names = {factor.name for factor in Catalog(scenario).defaults(with_energy=True)}
        assert f"network.links[{links - 1}].delay" in names
        return len(searches)

    searches = []
    places = _core.Places
    monkeypatch.setattr(_core, "Places", lambda core: searches.append(core) or places(core))

    assert count_searches(20) == count_searches(2)
