# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A Wi-Fi cell shares its channel as IEEE 802.11 says, and works with the rest of a scenario."""

import json
import subprocess

import pytest

import bianchi
import iotledger as il
from iotledger import cli
from test_ledger_library import LIBRARIES, read
from test_limits import ledger
from test_nat import fates, idle, times

pytestmark = pytest.mark.filterwarnings("ignore")
levels = pytest.mark.parametrize("level", ["packet", "message"])
BEACON = 0.1024  # [s]


def scenario(cell=(), publishers=(), duration=2, **more):
    return {
        "wifi": {"hall": {"nodes": "publisher*", **dict(cell)}},
        **more,
        "traffic": {
            "duration": f"{duration}s",
            "startSpread": "0s",
            "patience": "5s",
            **more.get("traffic", {}),
            "publishers": {"count": 2, "interval": "500ms", **dict(publishers)},
        },
    }


def run(*arguments, **more):
    return il.run(scenario(*arguments, **more))


def kind(result, name):
    return result.wifi[result.wifi["kind"] == name]


def radio_energy(result, node):
    return result.resources.loc[result.resources["node"] == node, "radio_j"].sum()


@pytest.mark.long
@pytest.mark.parametrize(
    "case",
    [
        ("802.11a", 54, 1),
        ("802.11a", 54, 10),
        ("802.11b", 11, 5),
        ("802.11g", 6, 5),
        ("802.11g", 54, 5, True),
        ("802.11n", 65, 5),
    ],
    ids=str,
)
def test_the_saturation_throughput_and_the_collisions_are_those_of_bianchi(case):
    (throughput, collisions), expected = bianchi.simulate(*case), bianchi.model(*case)

    assert throughput == pytest.approx(expected[0], rel=0.05)
    assert collisions == pytest.approx(expected[1], abs=0.05)


@pytest.mark.parametrize("stations, lower", [(1, 0), (20, 0.013), (50, 0.05)])
def test_the_retry_limit_lowers_the_throughput_of_the_model(stations, lower):
    limited, generous, plain = (
        bianchi.model("802.11a", 54, stations, attempts=count)[0] for count in (7, 100, None)
    )

    assert generous == pytest.approx(plain)
    assert 1 - limited / plain == pytest.approx(lower, abs=0.001)


def test_background_stations_wait_until_all_have_scanned_and_are_named_if_they_never_associate():
    result = run({"background": {"stations": 60}}, {"count": 1}, 0.05)

    rows = kind(result, "background")
    missing = rows["associated_s"].isna().sum()
    assert 0 < missing < 58 and rows["packets"].sum() == 0
    assert any(
        f"{missing} background stations never associated" in warning
        for warning in result.answer.warnings
    )


@pytest.mark.long
@pytest.mark.parametrize("standard, step", [("802.11b", 0.003), ("802.11n", 0.005)])
def test_all_stations_associate_in_their_turn(standard, step):
    rows = kind(
        run({"standard": standard, "background": {"stations": 30}}, {"count": 1}, 0.3), "background"
    )

    assert (rows["associated_s"] < bianchi.FIRST_SCAN + 32 * step).all()


def test_a_background_station_out_of_range_is_named_and_holds_up_no_other():
    result = run(
        {
            "radius": 200,
            "positions": [{"nodes": "publisher1", "x": 1}],
            "background": {"stations": 9},
        },
        {"count": 1},
        0.5,
    )

    rows = kind(result, "background")
    assert rows["associated_s"].isna().any() and rows["packets"].sum() > 0
    assert any(
        "background stations never associated" in warning for warning in result.answer.warnings
    )


def test_the_air_time_is_that_of_the_frames():
    result = run(
        {"standard": "802.11a", "rate": "6Mbps", "background": {"stations": 1, "rate": "1Mbps"}}
    )

    sender, point = kind(result, "background").iloc[0], kind(result, "access-point").iloc[0]
    assert sender["packet_bytes"] * 8 == pytest.approx(
        1e6 * (sender["time_s"] - sender["associated_s"]), rel=0.2
    )
    assert sender["airtime_s"] == pytest.approx(
        (sender["packets"] + sender["retries"]) * bianchi.duration("802.11a", 6, 1536) / 1e6,
        rel=0.01,
    )
    assert point["cell_airtime_s"] == pytest.approx(result.wifi["airtime_s"].sum(), rel=0.02)
    assert point["cell_airtime_s"] < point["cell_busy_s"] * 1.05 < point["time_s"] / 2


def test_hidden_stations_collide_until_the_retry_limit_and_rts_cts_helps():
    hidden = {"rate": "6Mbps", "layout": "ring", "radius": 75, "background": {"stations": 3}}

    without, protected = (
        kind(run(hidden | {"rtsCts": flag}, {"count": 1}), "background") for flag in (False, True)
    )

    assert without["retries"].sum() > without["packets"].sum() and without["retry_drops"].sum() > 0
    assert protected["packets"].sum() > 1.5 * without["packets"].sum()


def test_what_a_full_queue_drops_is_the_rest_of_the_offered_load():
    sender = kind(
        run({"rate": "6Mbps", "queue": 5, "background": {"stations": 1, "rate": "12Mbps"}}),
        "background",
    ).iloc[0]

    assert sender["queue_drops"] > sender["packets"]
    assert sender["packets"] + sender["queue_drops"] == pytest.approx(
        1000 * (sender["time_s"] - sender["associated_s"]), rel=0.1
    )


def test_the_rate_falls_with_the_distance_and_a_station_out_of_range_is_named():
    places = [{"nodes": f"publisher{number}", "x": x} for number, x in ((1, 1), (2, 80), (3, 1000))]

    result = run({"positions": places}, {"count": 3, "payload": "10KB"})

    near, far, lost = (row for _, row in kind(result, "station").iterrows())
    assert (far["x_m"], lost["packets"]) == (80, 0) and far["airtime_s"] > 1.5 * near["airtime_s"]
    assert any("publisher3 never associated" in warning for warning in result.answer.warnings)


@pytest.mark.parametrize("channel, x, share", [(1, 5, 0.5), (6, 5, 1), (1, 5000, 1)])
def test_cells_share_only_the_same_channel_in_range(channel, x, share):
    cell = {"rate": "6Mbps", "radius": 1, "background": {"stations": 1}}

    rows = kind(
        run(
            wifi={
                "hall": {**cell, "nodes": "publisher1", "channel": 1},
                "yard": {**cell, "nodes": "publisher2", "channel": channel, "x": x},
            }
        ),
        "background",
    )

    throughput = 8 * rows["packet_bytes"] / (rows["time_s"] - rows["associated_s"]) / 1e6
    assert throughput.mean() == pytest.approx(share * bianchi.model("802.11g", 6, 1)[0], rel=0.1)


@levels
def test_only_stations_wait_for_a_busy_channel_and_for_the_wire_behind_it(level):
    result = run(
        {"nodes": "publisher1", "rate": "6Mbps", "delay": "20ms", "background": {"stations": 1}},
        network={"fidelity": level, "link": {"delay": "1ms"}},
    )

    latency = result.telemetry.groupby("publisher")["latency_s"].mean()
    assert fates(result).keys() == {"ok"}
    assert latency["publisher2"] < 0.003 and 0.0205 < latency["publisher1"] < 0.04


def test_a_disabled_cell_changes_nothing_and_a_cell_is_deterministic():
    plain = scenario()
    del plain["wifi"]
    busy = {"background": {"stations": 2, "rate": "2Mbps"}}

    assert run({"enabled": False}).telemetry.equals(il.run(plain).telemetry)
    first, second = run(busy), run(busy)
    assert first.wifi.equals(second.wifi) and first.telemetry.equals(second.telemetry)
    assert not first.wifi.equals(run(busy, seed=2).wifi)


@levels
@pytest.mark.parametrize(
    "fault",
    [
        {"type": "link-down"},
        {"type": "partition"},
        {"type": "freeze"},
        {"type": "crash"},
        {"type": "stop"},
        {"type": "degrade", "loss": 1},
    ],
    ids=lambda fault: fault["type"],
)
def test_a_fault_interrupts_its_station_and_no_other(fault, level):
    result = run(
        {},
        {"qos": 1, "interval": "200ms"},
        5,
        network={"fidelity": level},
        faults=[{**fault, "node": "publisher1", "at": "1s", "until": "2s"}],
    )

    rows = result.telemetry.dropna(subset="latency_s")
    hit, other = (rows[rows["publisher"] == name] for name in ("publisher1", "publisher2"))
    arrivals = hit["sent_s"] + hit["latency_s"]
    assert not arrivals.between(1.05, 2).any() and (arrivals > 4).any()
    assert len(other) == 25 and other["latency_s"].max() < 0.05


def test_a_station_draws_one_power_to_transmit_and_another_to_listen():
    result = run(
        {"rate": "6Mbps", "power": {"transmit": "3W", "listen": "100mW"}}, {"payload": "10KB"}
    )

    row = kind(result, "station").iloc[0]
    assert row["airtime_s"] > 0.05
    assert radio_energy(result, "publisher1") == pytest.approx(
        3 * row["airtime_s"] + 0.1 * (row["time_s"] - row["airtime_s"]), rel=0.01
    )


@levels
def test_a_sleeping_publisher_pays_for_each_join_and_not_for_listening(level):
    result = run(
        {"joinTime": "1s", "power": {"join": "500mW", "listen": "200mW", "transmit": "5W"}},
        {"count": 1, "interval": "10s", "sleep": True, "qos": 1},
        40,
        network={"fidelity": level},
    )

    assert fates(result) == {"ok": 4} and result.telemetry["latency_s"].between(1, 1.1).all()
    assert radio_energy(result, "publisher1") == pytest.approx(4 * 0.5, rel=0.08)


@pytest.mark.parametrize("dtim", [1, 3])
def test_with_power_save_a_packet_waits_for_a_beacon_and_dozing_is_free(dtim):
    cell = {
        "nodes": "subscriber1",
        "powerSave": True,
        "dtim": dtim,
        "sleepAfter": "10ms",
        "beaconTime": "20ms",
        "power": {"listen": "1W", "transmit": "1W"},
    }

    result = run(
        cell,
        {"count": 1, "interval": "1013ms"},
        30,
        traffic={"subscribers": {"count": 1}},
        network={"tcp": {"quickAck": False}},
    )

    latency, seconds = result.telemetry["latency_s"], result.wifi["time_s"].max()
    assert latency.mean() == pytest.approx(dtim * BEACON / 2, rel=0.2)
    assert latency.max() < dtim * BEACON + 0.01
    # The radio also wakes for TCP's delayed ACK.
    assert radio_energy(result, "subscriber1") == pytest.approx(
        seconds / (dtim * BEACON) * 0.02 + len(latency) * 2 * 0.01, rel=0.03
    )


@levels
def test_a_nat_drops_the_idle_connection_of_a_station(level):
    result = il.run(
        {
            "wifi": {"hall": {"nodes": "sensor*"}},
            "mqtt": {"keepAlive": "5s"},
            "network": {"fidelity": level, "link": {"natTimeout": "3s"}},
            "devices": {"duration": "12s", "startSpread": "0s", "sensor": {"program": idle}},
        }
    )

    assert times(result, "nat-timeout") == pytest.approx([3], abs=0.5)
    assert times(result, "connection-lost") == pytest.approx([10], abs=0.5)


@pytest.mark.parametrize(
    "link, keys",
    [
        ({"natTimeout": "3s"}, []),
        ({"natAction": "reset"}, []),
        ({"natTimeout": "3s", "delay": "5ms"}, ["network.links[].delay"]),
    ],
    ids=["timeout", "action", "delay"],
)
def test_the_nat_settings_of_a_station_get_no_warning(link, keys):
    network = {"link": {"natTimeout": "60s"}, "links": [{"nodes": "publisher1", **link}]}

    warnings = il.Scenario.of(scenario(network=network)).warnings

    assert len(warnings) == len(keys)
    assert all(key in warning for key, warning in zip(keys, warnings))


@pytest.mark.parametrize(
    "more",
    [
        {"network": {"transport": "tls"}, "mqtt": {"webSocket": True}},
        {
            "mqtt": {
                "users": [{"name": "{node}", "password": "secret", "nodes": "*"}],
                "rateLimit": {"publishes": 100},
            }
        },
        {
            "network": {
                "topology": {
                    "type": "sites",
                    "delays": "10ms",
                    "sites": [
                        {"name": "plant", "nodes": "publisher*"},
                        {"name": "cloud", "nodes": "*"},
                    ],
                }
            }
        },
        {"wifi": {"hall": {"nodes": "*"}}, "traffic": {"subscribers": {"count": 1}}},
    ],
    ids=["websocket", "users", "sites", "broker"],
)
def test_all_readings_arrive_through_a_cell(more):
    result = run(**more)

    assert fates(result) == {"ok": 8} and (kind(result, "station")["packets"] > 4).all()


def test_a_run_on_several_cores_is_refused(tmp_path, capsys):
    path = tmp_path / "cell.yaml"
    path.write_text(il.Scenario.of(scenario(network={"fidelity": "message"})).to_yaml())

    assert cli.main(["run", str(path), "--cores", "2", "--out", str(tmp_path / "out")]) == 2
    assert "wifi: expected no cell" in capsys.readouterr().err


def test_a_disabled_cell_runs_on_several_cores(tmp_path):
    path = tmp_path / "cell.yaml"
    network = {"fidelity": "message", "topology": {"type": "star"}, "trunk": {"delay": "5ms"}}
    path.write_text(
        il.Scenario.of(
            scenario({"enabled": False}, network=network, mqtt={"bridgedBrokers": 2})
        ).to_yaml()
    )

    assert cli.main(["run", str(path), "--cores", "2", "--out", str(tmp_path / "out")]) == 0


def test_devices_verify_keys_through_a_cell():
    result = il.run(
        {
            "wifi": {"hall": {"nodes": "device*", "rate": "6Mbps"}},
            "crypto": {"execution": "modelled"},
            "keyVerification": {"devices": 3, "rounds": 1, "payload": "30KB"},
        }
    )

    assert set(result.operations["outcome"]) == {"ok"}
    # Both directions share one channel.
    assert result.operations["latency_s"].max() > 2 * 30 * 1024 * 8 / 6e6


@pytest.mark.parametrize(
    "nodes, sections, table",
    [
        ("client*", ledger(), "transactions"),
        (
            ["application*", "provider*"],
            {
                "fabric": {"BatchTimeout": "100ms", "orderers": 1},
                "platform": {
                    "duration": "3s",
                    "providers": {"count": 1, "services": "echo"},
                    "applications": {"count": 1, "service": "echo", "interval": "1s"},
                },
            },
            "requests",
        ),
    ],
    ids=["workload", "platform"],
)
def test_the_clients_of_a_ledger_work_through_a_cell(nodes, sections, table):
    result = il.run(
        {
            "wifi": {"hall": {"nodes": nodes}},
            "crypto": {"execution": "modelled"},
            "network": {"fidelity": "message"},
            **sections,
        }
    )

    rows = getattr(result, table)
    assert len(rows) >= 3 and rows["latency_s"].notna().all()
    assert (kind(result, "station")["packet_bytes"] > 5000).all()


@pytest.mark.long
def test_find_names_the_channel(quick):
    """At 1 Mbit/s, a segment of 1,448 bytes takes 13 ms, and TCP's acknowledgments take a tenth
    more.
    """
    limit = il.find(
        scenario(
            {"standard": "802.11b", "rate": "1Mbps"}, {"payload": "10KB", "interval": "1s"}, 10
        ),
        "traffic.publishers.count",
        "p95 latency < 2s",
    )

    assert limit.kind == "link" and limit.cause.startswith("the Wi-Fi channel of hall")
    assert limit.value == pytest.approx(1448 / 0.013 / 1.1 / 10240, rel=0.25)


@pytest.mark.parametrize(
    "cell, more, said",
    [
        ({"rate": "11Mbps"}, {}, "wifi.hall.rate: expected a rate of 802.11g: 6Mbps"),
        ({"standard": "802.11ax"}, {}, "wifi.hall.standard: expected"),
        ({"txPower": 100}, {}, "wifi.hall.txPower: expected a number from -30 to 40"),
        ({"radius": -1}, {}, "wifi.hall.radius: expected"),
        ({"nodes": "nobody*"}, {}, "wifi.hall.nodes: expected names or globs"),
        ({"queue": 0}, {}, "wifi.hall.queue: expected"),
        ({"joinTime": "2h"}, {}, "wifi.hall.joinTime: expected at most"),
        ({"powerSave": True, "dtim": 0}, {}, "wifi.hall.dtim: expected"),
        ({"power": {"listen": "100mA"}}, {}, "set wifi.hall.power.voltage"),
        (
            {"background": {"stations": 1, "rate": "1Gbps"}},
            {},
            "wifi.hall.background.rate: expected at most 54Mbps",
        ),
        (
            {"background": {"stations": 1, "packet": "0B"}},
            {},
            "wifi.hall.background.packet: expected",
        ),
        ({"background": {"stations": 1000}}, {}, "wifi.hall.nodes: expected at most 1000 stations"),
        ({}, {"network": {"mtu": 9000}}, "network.mtu: expected at most 2296B"),
        ({}, {"wifi": {"hall": {}}}, "wifi.hall.nodes: expected"),
        ({}, {"wifi": {"a,b": {"nodes": "*"}}}, "expected a cell's name"),
        (
            {},
            {
                "wifi": {
                    "a": {"nodes": "publisher1", "channel": 1},
                    "b": {"nodes": "publisher2", "channel": 1, "standard": "802.11b"},
                }
            },
            "wifi.b.standard: expected",
        ),
    ],
)
def test_bad_input_is_refused_in_one_line(cell, more, said):
    with pytest.raises(il.ScenarioError) as refusal:
        run(cell, **more)

    assert said in str(refusal.value) and "\n" not in str(refusal.value)


@pytest.mark.parametrize(
    "cell, more, key",
    [
        ({"dtim": 3}, {}, "wifi.hall.dtim"),
        ({"nodes": "publisher9"}, {}, "wifi.hall.nodes"),
        ({"positions": [{"nodes": "broker", "x": 1}]}, {}, "wifi.hall.positions"),
        ({}, {"network": {"links": [{"nodes": "publisher1", "delay": "1s"}]}}, "network.links"),
    ],
)
def test_a_key_without_effect_is_warned_of(cell, more, key):
    assert [
        warning for warning in il.Scenario.of(scenario(cell, **more)).warnings if key in warning
    ]


def test_the_resolved_scenario_keeps_the_order_of_cells_that_share_a_node():
    cells = {"yard": {"nodes": "publisher1"}, "hall": {"nodes": "publisher*"}}
    text = il.Scenario.parse(json.dumps({**scenario(), "wifi": cells})).to_yaml()

    assert text.index("yard:") < text.index("hall:")


def test_the_library_is_built_and_loaded_only_for_a_cell(tmp_path):
    done = read(
        tmp_path,
        """
built = []
ledger_library.build = lambda name: built.append(name) or shutil.copy(sys.argv[1], sys.argv[2])
TRAFFIC = "network: { link: wifi }\\ntraffic: { duration: 1s, publishers: { count: 1 } }\\n"
il.run(il.Scenario.parse(TRAFFIC))
assert not built and "wifi" not in open("/proc/self/maps").read().replace(sys.argv[3], "")
il.Scenario.parse(TRAFFIC + "wifi: { hall: { nodes: publisher1 } }")
assert built == ["wifi"] and "-wifi.so" in open("/proc/self/maps").read() and not is_loaded()
""",
        LIBRARIES / "libiot-ledger-wifi.so",
        tmp_path,
        LIBRARIES.parent,
    )
    assert (done.returncode, done.stderr) == (0, "")


def test_without_the_library_a_cell_is_refused_with_its_name(tmp_path):
    done = read(
        tmp_path,
        """
ledger_library.build = lambda name: None
il.Scenario.parse("traffic: { publishers: { count: 1 } }\\nwifi: { hall: { nodes: publisher1 } }")
""",
    )
    error = done.stderr.splitlines()[-1]
    assert "Wi-Fi cells need ns-3's module wifi: libiot-ledger-wifi.so" in error


def test_the_runtime_does_not_depend_on_the_library():
    inputs = subprocess.run(
        ["ninja", "-C", LIBRARIES.parent, "-t", "commands", "runtime"],
        capture_output=True,
        text=True,
        check=True,
    ).stdout

    assert "libiot-ledger-base.so" in inputs
    assert "iot-ledger-wifi" not in inputs
    assert "libns3-wifi" not in inputs


@pytest.mark.parametrize("sensitivity, reached", [(-82, [80]), (-97, [80, 90, 200])])
def test_sensitivity_limits_the_range(sensitivity, reached):
    """The signal is 16 dBm - 40.05 dB - 30 log10(d): -81.1, -82.7, -93.1 and -98.4 dBm."""
    distances = [80, 90, 200, 300]
    cell = {
        "nodes": "publisher*",
        "standard": "802.11b",
        "rate": "1Mbps",
        "sensitivity": sensitivity,
        "positions": [{"nodes": f"publisher{n}", "x": x} for n, x in enumerate(distances, 1)],
    }
    traffic = {"duration": "2s", "patience": "3s", "publishers": {"count": 4, "interval": "1s"}}
    rows = il.run({"wifi": {"yard": cell}, "traffic": traffic}).telemetry
    heard = sorted(set(rows.loc[rows["outcome"] == "ok", "publisher"]))
    assert [distances[int(name[-1]) - 1] for name in heard] == reached
