# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A profile describes one real thing, and a scenario that uses it for another gets a warning."""

import re
from pathlib import Path

import pytest
import yaml

import iotledger as il
from iotledger import cli

ROOT = Path(__file__).resolve().parents[2]
PROFILES = ROOT / "profiles"
OWN_COSTS = str(PROFILES / "fabric" / "epyc-2-core.yaml")
TRAFFIC = {"traffic": {"duration": "1s", "publishers": {"interval": "100ms"}}}
LEDGER = {
    "fabric": {},
    "workload": {
        "rounds": [
            {
                "label": "a",
                "operation": "CreateAsset",
                "txNumber": 5,
                "rateControl": {"type": "fixed-rate"},
            }
        ]
    },
}
PLATFORM = {
    "storage": {"objects": {}, "queue": {}, "streaming": {"cameras": {"count": 1}}},
    "platform": {
        "providers": [{"services": "light"}, {"services": "video", "storage": "streaming"}],
        "applications": [
            {"service": "light", "data": "objects"},
            {"service": "light", "data": "queue"},
            {"service": "video"},
        ],
    },
}
GATEWAY = {
    "platform": {
        "gateways": {"count": 1},
        "providers": {"services": "a"},
        "applications": {"service": "a"},
    }
}


def warnings_of(scenario, **more):
    """Without those of test_omissions.py."""
    return [
        line
        for line in il.Scenario.of({**scenario, **more}).warnings
        if ": not simulated: " not in line
    ]


def read(name):
    return yaml.safe_load((PROFILES / f"{name}.yaml").read_text(encoding="utf-8"))


def test_an_esp32_has_the_public_key_times_of_one_benchmark():
    """github.com/ankushachwani/esp32-pqc-bench, results/summary.csv [ms]."""
    published = {
        "ecdsa-p256-keygen": 83.2688,
        "ecdsa-p256-sign": 95.7254,
        "ecdsa-p256-verify": 309.6651,
        "x509-verify": 309.6651,
        "x25519-keygen": 211.4318,
        "x25519-derive": 216.1167,
        "ecdh-p256-derive": 208.2805,
        "rsa-keygen": 4256.5996,
        "rsa-oaep-encrypt": 1.4399,
        "rsa-oaep-decrypt": 249.575,
        "ml-kem-768-keygen": 9.9886,
        "ml-dsa-44-verify": 22.1957,
    }
    rows = read("esp32")["operations"]
    found = {
        name: float(rows[name].get(2048, rows[name])["cost"].removesuffix("ms"))
        for name in published
    }
    assert found == pytest.approx(published, rel=0.003)


@pytest.mark.parametrize(
    "board, source",
    [("esp32", r"\[bench\]"), ("raspberry-pi-4", r"lelegard/.*OpenSSL 3\.[4-6]|\[speed\]")],
)
def test_measured_public_key_times_of_a_board_name_their_source_and_library(board, source):
    rows = [
        row.get(2048, row)
        for name, row in read(board)["operations"].items()
        if not name.startswith(("aes", "sha", "hmac", "socket"))
    ]
    assert all(re.search(source, row["source"]) for row in rows if not row.get("estimated"))
    assert all("library" in row for row in rows)


@pytest.mark.parametrize(
    "hosts",
    [
        {"hosts": {"broker": {"profile": "raspberry-pi-4"}}},
        {"crypto": {"profile": "raspberry-pi-4"}},
        {"hosts": {"edge": {"nodes": "broker2", "profile": "raspberry-pi-4"}}},
    ],
)
def test_a_broker_on_a_board_is_warned_of_the_costs_of_a_server(hosts):
    file = str(PROFILES / "brokers" / "mosquitto.yaml")
    (warning,) = warnings_of(TRAFFIC, mqtt={"profile": file, "bridgedBrokers": 2}, **hosts)
    assert re.search(
        r"mqtt.profile apply to the machine on which they were measured \(Intel.*\).*"
        r"set hosts.(broker|edge).speed",
        warning,
    )
    # The board's sockets set these costs.
    assert not warnings_of(TRAFFIC, mqtt={"bridgedBrokers": 2}, **hosts)


def test_costs_that_fit_their_host_get_no_warning(tmp_path):
    mosquitto = {**TRAFFIC, "mqtt": {"profile": str(PROFILES / "brokers" / "mosquitto.yaml")}}
    assert not warnings_of(
        mosquitto, hosts={"publisher": {"profile": "esp32"}, "broker": {"profile": "epyc-go-1.19"}}
    )
    assert not warnings_of(mosquitto, hosts={"broker": {"profile": "raspberry-pi-4", "speed": 0.2}})
    profile = tmp_path / "pi.yaml"
    profile.write_text(
        yaml.safe_dump(
            {**read("brokers/mosquitto"), "machine": "Raspberry Pi 4 Model B, 4 processors"}
        )
    )
    for board, count in (("raspberry-pi-4", 0), ("esp32", 1)):
        found = warnings_of(
            TRAFFIC, mqtt={"profile": str(profile)}, hosts={"broker": {"profile": board}}
        )
        assert len(found) == count


def test_speed_scales_the_costs_of_a_broker_profile():
    def busy(speed):
        rows = il.run(
            {
                **TRAFFIC,
                "mqtt": {"profile": "mosquitto"},
                "hosts": {"broker": {"profile": "raspberry-pi-4", "speed": speed}},
            }
        ).resources
        return rows.eval("cpu_util * measured_s")[rows["role"] == "broker"].sum()

    assert busy(0.2) == pytest.approx(5 * busy(1), rel=0.01)


@pytest.mark.long
def test_a_sweep_over_boards_is_warned_before_it_runs(tmp_path, capsys):
    path = tmp_path / "s.yaml"
    path.write_text(
        yaml.safe_dump(
            {
                **TRAFFIC,
                "sweep": {
                    "mqtt.profile": [str(PROFILES / "brokers" / "mosquitto.yaml")],
                    "hosts.broker.profile": ["x86-server", "raspberry-pi-4", "esp32"],
                },
            }
        )
    )
    assert cli.main(["run", str(path), "--out", str(tmp_path / "out"), "--jobs", "1"]) == 0
    assert re.findall(r"not slower on (\S+);", capsys.readouterr().err) == [
        "raspberry-pi-4",
        "esp32",
    ]


@pytest.mark.parametrize(
    "scenario, role, told",
    [
        (LEDGER, "peer", ["disk"]),
        (LEDGER, "orderer", ["disk"]),
        (LEDGER, "client", []),
        ({**LEDGER, "fabric": {"costs": OWN_COSTS}}, "peer", ["speed", "disk"]),
        ({**LEDGER, "fabric": {"costs": OWN_COSTS}}, "client", []),
        (GATEWAY, "gateway", []),
        (PLATFORM, "store", ["disk"]),
        (PLATFORM, "queue", []),
    ],
)
def test_disks_and_own_costs_of_a_ledger_on_a_board_are_warned_of(scenario, role, told):
    found = warnings_of(scenario, hosts={role: {"profile": "raspberry-pi-4"}})
    assert re.findall(rf"(?:set|in) hosts\.{role}\.(\w+)", "\n".join(found)) == told


def test_a_camera_does_not_run_on_the_host_of_the_certificate_authorities():
    scenario = il.Scenario.of(
        {
            **PLATFORM,
            "network": {"fidelity": "message"},
            "hosts": {"camera": {"power": {"idle": "2W", "busy": "3W"}}},
        }
    )
    rows = il.run(
        scenario.set("platform.duration", "1s").set("storage.streaming.watchTime", "1s")
    ).resources
    assert set(rows.dropna(subset="idle_j")["node"]) == {"camera1"}


@pytest.mark.parametrize("path", sorted((PROFILES / "links").iterdir()), ids=lambda path: path.stem)
def test_a_shipped_link_has_the_delay_and_the_energy_of_one_mode(path):
    assert not warnings_of(TRAFFIC, network={"link": {"profile": path.stem}})


def test_a_link_that_mixes_listening_and_sleeping_is_warned_of(tmp_path):
    (warning,) = warnings_of(TRAFFIC, network={"link": {"profile": "wifi", "sleepAfter": "50ms"}})
    assert "the energy of a sleeping radio but the delay of a listening one" in warning
    profile = read("links/802.15.4")
    del profile["energy"]["awake"]
    (tmp_path / "own.yaml").write_text(yaml.safe_dump(profile))
    (warning,) = warnings_of(
        TRAFFIC, network={"links": [{"nodes": "broker", "profile": str(tmp_path / "own.yaml")}]}
    )
    assert "its energy omits listening" in warning


@pytest.mark.parametrize(
    "name", ["parrot", "platform-gateway", "platform-secured", "verification-strategies"]
)
def test_shipped_scenarios_with_boards_on_a_ledger_say_what_they_assume(name):
    assert not [
        line
        for line in il.Scenario.load(ROOT / "scenarios" / f"{name}.yaml").warnings
        if "not slower" in line
    ]


@pytest.mark.parametrize(
    "key, shipped",
    [
        ("crypto.profile", "x86-server.yaml"),
        ("mqtt.profile", "brokers/mosquitto.yaml"),
        ("fabric.costs", "fabric/epyc-2-core.yaml"),
        ("network.link.profile", "links/lte-m.yaml"),
    ],
)
def test_a_profile_of_a_newer_format_is_refused_in_one_line(key, shipped, tmp_path, capfd):
    scenario, profile = tmp_path / "plant.yaml", tmp_path / "mine.yaml"
    scenario.write_text(yaml.safe_dump({**TRAFFIC, **LEDGER}))
    arguments = [str(scenario), "--set", f"{key}={profile}"]
    profile.write_text("format: 1\n" + (PROFILES / shipped).read_text())
    assert cli.main(["check", *arguments]) == 0
    capfd.readouterr()

    profile.write_text("laterKey: 1\nformat: 2\n")

    assert cli.main(["run", *arguments, "--out", str(tmp_path / "out")]) == 2
    (line,) = capfd.readouterr().err.splitlines()
    assert "mine.yaml:2: format: expected 1 (a higher format needs a newer iot-ledger)" in line
