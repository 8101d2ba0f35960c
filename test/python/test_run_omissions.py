# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A run warns of the omissions that its own traffic shows to matter, whichever section sent it."""

import pytest

import iotledger as il

long = pytest.mark.long
MESSAGE = {"network.fidelity": "message"}
RADIO = {**MESSAGE, "network.link.profile": "802.15.4"}
STEPS = [
    {"from": "sensor", "to": "server", "size": "100B"},
    {"from": "server", "to": "sensor", "size": "100B"},
]


def omissions(result):
    return [str(found) for found in result.diagnostics if found.code is il.Code.NOT_SIMULATED]


def warned_only_by_the_run(settings):
    assert omissions(il.Scenario.of(settings)) == []
    return omissions(il.run(settings))


def sensors(count, size=100, period="1s"):
    async def sensor(node):
        while True:
            await node.sleep(period)
            node.publish("data", b"", size=size)

    return {"devices": {"duration": "4s", "sensor": {"program": sensor, "count": count}}}


def authentication(count, **section):
    parties = {"sensor": count, "server": 1}
    section = {"interval": "1s", "duration": "3s", **section}
    return {"authentication": {"parties": parties, "schemes": {"ours": STEPS}, **section}}


@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_device_programs_that_would_crowd_one_channel_are_warned(fidelity):
    # Each sends 1,000 B per second, and the channel carries 10,625 B.
    radio = {**RADIO, "network.fidelity": fidelity}
    (line,) = warned_only_by_the_run({**radio, **sensors(15, 1000)})
    assert line.startswith("network.link.profile: not simulated: a shared radio channel")
    assert warned_only_by_the_run({**radio, **sensors(2, 1000)}) == []


def test_a_single_node_or_separate_sites_share_no_channel():
    busy = {"size": 1000, "period": "100ms"}
    assert warned_only_by_the_run({**RADIO, **sensors(1, **busy)}) == []
    assert warned_only_by_the_run({**RADIO, **sensors(2, **busy)})
    sites = [{"name": "North", "nodes": "sensor1"}, {"name": "South", "nodes": "*"}]
    topology = {"network.topology": {"type": "sites", "delays": "1ms", "sites": sites}}
    assert warned_only_by_the_run({**RADIO, **sensors(2, **busy), **topology}) == []


def test_modems_at_a_site_may_be_in_different_cells():
    fleet = {**MESSAGE, "network.link.profile": "nb-iot", **sensors(20, 500)}
    assert warned_only_by_the_run(fleet)
    sites = {"type": "sites", "sites": [{"name": "France", "nodes": "*"}]}
    assert warned_only_by_the_run({**fleet, "network.topology": sites}) == []


def test_joining_a_network_after_deep_sleep_takes_no_air_time():
    async def sleeper(node):
        while True:
            await node.deep_sleep("1min")
            await node.connect()
            await node.publish("data", b"", size=100, qos=1)

    devices = {"duration": "5min", "sensor": {"program": sleeper, "count": 10}}
    settings = {**MESSAGE, "network.link.profile": "wifi", "hosts.sensor.profile": "esp32"}
    assert warned_only_by_the_run({**settings, "devices": devices}) == []


def test_a_burst_is_warned_although_its_mean_load_is_low():
    rare = {"interval": "10min", "duration": "20min"}
    (line,) = warned_only_by_the_run({**RADIO, **authentication(50, startSpread="0s", **rare)})
    assert "shared radio channel" in line
    assert warned_only_by_the_run({**RADIO, **authentication(50, **rare)}) == []


def test_connecting_together_and_pinging_together_do_not_count():
    traffic = {"duration": "10min", "startSpread": "0s", "publishers": {"count": 20}}
    settings = {**RADIO, "traffic": traffic, "traffic.publishers.interval": "10min"}
    assert warned_only_by_the_run({**settings, "network.transport": "tls"}) == []


def test_key_verification_in_rounds_is_warned():
    (line,) = warned_only_by_the_run({**RADIO, "keyVerification": {"devices": 20, "rounds": 2}})
    assert "shared radio channel" in line


def test_what_the_scenario_and_the_run_both_show_is_said_once():
    settings = {**RADIO, **authentication(100)}
    (line,) = omissions(il.Scenario.of(settings))
    with pytest.warns(il.ScenarioWarning) as issued:
        assert omissions(il.run(settings)) == [line]
    assert sum("shared radio channel" in str(warning.message) for warning in issued) == 1


@long
def test_a_sweep_says_it_once(tmp_path):
    settings = {**RADIO, **authentication(3, startSpread="0s", interval="1min", duration="2min")}
    for name, counts in {"bursts": [2, 20, 30], "overload": [20, 3000]}.items():
        sweep = {"sweep": {"authentication.parties.sensor": counts, "repetitions": 2}}
        (line,) = omissions(il.sweep({**settings, **sweep}, out=tmp_path / name))
        assert "shared radio channel" in line


@long
def test_find_warns_of_an_omission_at_the_limit(tmp_path):
    settings = {**RADIO, **authentication(3), "network.trunk.rate": "200kbps"}
    with pytest.warns(il.ScenarioWarning, match="shared radio channel"):
        il.find(settings, "authentication.parties.sensor", "p95 latency < 200ms", out=tmp_path)


@pytest.mark.parametrize("modem, count", [("listener1", 1), ("talker1", 0)])
def test_a_program_whose_modem_a_message_wakes_is_warned(modem, count):
    async def listener(node):
        await node.subscribe("command")
        await node.sleep("1h")

    async def talker(node):
        await node.sleep("30s")
        await node.publish("command", "on", qos=1)
        await node.sleep("1h")

    groups = {"listener": {"program": listener}, "talker": {"program": talker}}
    links = {"network.links": [{"nodes": modem, "profile": "lte-m"}]}
    found = warned_only_by_the_run({**MESSAGE, **links, "devices": {"duration": "100s", **groups}})
    assert len(found) == count and all("paging" in line for line in found)


def test_a_program_that_asks_for_load_averages_is_warned():
    async def monitor(node):
        await node.subscribe("$SYS/broker/load/#")

    (line,) = warned_only_by_the_run(
        {"devices": {"duration": "2s", "monitor": {"program": monitor}}}
    )
    assert "load averages" in line
