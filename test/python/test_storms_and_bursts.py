# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Storms, bursts and closed loops overload a design only if their long-run load exceeds it."""

import shutil

import pytest

import iotledger as il
from iotledger.reproduce import known_capacities

MESSAGES = {"network.fidelity": "message"}


def authentication(sensors, service, **keys):
    """The server has one core, and needs a given time for each sensor."""
    steps = [
        {"from": "sensor", "to": "server", "size": "100B"},
        {"from": "server", "time": service, "to": "sensor", "size": "100B"},
    ]
    section = {"parties": {"sensor": sensors, "server": 1}, "schemes": {"ours": steps}, **keys}
    return {**MESSAGES, "hosts.server.cores": 1, "authentication": section}


def storm(spread="1s", interval="1h", **keys):
    """The server needs 2 s for a storm."""
    udp = {"retransmissionTimeout": "10s"}
    return authentication(200, "10ms", interval=interval, startSpread=spread, udp=udp, **keys)


def judge(scenario):
    return il.run(scenario).answer.judgments[1]


@pytest.mark.parametrize("spread", ["0s", "100ms", "1s", "3s"])
def test_a_single_storm_is_no_overload(spread):
    assert not judge(storm(spread)).overload


def test_a_storm_that_outlasts_the_run_is_no_overload():
    assert not judge(storm(duration="1s")).overload


def test_storms_overload_a_server_only_if_the_next_comes_before_it_has_drained():
    assert not judge(storm("100ms", "3s", duration="12s")).overload

    found = judge(storm("100ms", "1s", duration="8s")).overload

    assert found.excess == pytest.approx(1, abs=0.1)


def test_bursts_that_overflow_a_queue_and_drain_are_no_overload():
    """A burst has 30 messages on average, of which the broker sends 2 and queues 5."""
    bursts = {"arrivals": "bursts", "interval": "1ms", "burstLength": "30ms", "pause": "3s"}
    scenario = {
        **MESSAGES,
        "traffic.duration": "2min",
        "traffic.publishers": {"count": 1, **bursts},
        "network.links": [{"nodes": "subscriber1", "delay": "25ms"}],
        "mqtt": {"qos": 1, "maxInflightMessages": 2, "maxQueuedMessages": 5},
        "mqtt.mosquitto": "2.0.13",
        "network.link.delay": "1ms",
    }

    judgment = judge(scenario)

    assert judgment.failures > judgment.ended / 4 and not judgment.overload


def test_a_sensor_whose_phase_always_meets_a_short_timeout_is_no_overload():
    """The server is 91 % busy, and a request that waits for two others times out."""
    judgment = judge(authentication(50, "10ms", interval="550ms", timeout="30ms", duration="10s"))

    assert judgment.failures > 100 and not judgment.overload


def test_retransmissions_that_outlast_the_run_are_no_overload():
    """A fifth of the operations take several seconds, whenever they begin."""
    scenario = authentication(100, "1ms", interval="1s", duration="5s")

    for seed in range(1, 6):
        assert not judge({**scenario, "network.link.loss": 0.3, "seed": seed}).overload


@pytest.mark.long
def test_precision_judges_a_storm_by_its_latency(quick):
    answer = il.sweep({**storm(), "require": "p95 latency < 3s"}, {}, precision="5%").answer

    assert answer.is_met and not answer.overloaded


@pytest.mark.long
def test_find_gives_the_storm_that_the_latency_allows():
    """The p95 latency is 0.95 × (n × 10 ms − 1 s), which is 3 s for 416 sensors."""
    scenario = {**storm(), "authentication.udp.receiveBuffer": "4MB"}

    limit = il.find(scenario, "authentication.parties.sensor", "p95 latency < 3s", jobs=1)

    assert limit.value == pytest.approx(416, rel=0.05)


def test_a_default_run_of_bursts_has_their_long_run_load():
    """650 sensors offer 650 × 60.5 / 600 per second to a server that serves 50."""
    result = il.run(authentication(650, "20ms", arrivals="bursts", interval="1s"))

    assert result.nodes["arrival_rate"].max() == pytest.approx(60.5 / 600, rel=1e-3)
    assert len(result.authentications) / 60 == pytest.approx(65.5, rel=0.2)
    assert result.answer.judgments[1].overload.excess == pytest.approx(65.5 / 50 - 1, abs=0.1)


def test_bursts_are_no_overload_if_only_this_run_exceeds_the_capacity():
    """In the long run, 20 sensors offer 20 per second to a server that serves 28.6."""
    scenario = authentication(20, "35ms", arrivals="bursts", interval="100ms", duration="10s")
    results = (il.run({**scenario, "seed": seed}) for seed in range(1, 20))

    result = next(result for result in results if len(result.authentications) > 370)

    assert not result.answer.judgments[1].overload


@pytest.mark.parametrize("transport", ["tls", "a slow link"])
def test_a_sensor_that_is_busy_with_its_one_handshake_is_not_saturated(transport):
    keys = {"startSpread": "0s", "interval": "1h", "duration": "10s"}
    scenario = authentication(3, "1ms", **keys)
    if transport == "tls":
        scenario["authentication"].update(scheme="tls")
        scenario["hosts.sensor.profile"] = "esp32"
    else:
        scenario["authentication"]["schemes"]["ours"][0]["size"] = "10KB"
        scenario["network.link.rate"] = "100kbps"

    result = il.run({**scenario, "require": "max core < 50%"})

    assert result.load.query("role == 'sensor'")["busy"].max() > 0.8
    assert not result.answer.judgments[1].is_saturated


def test_a_server_at_which_a_storm_waits_is_saturated():
    assert judge(storm()).is_saturated


async def reporter(node, pause):
    while True:
        await node.sleep(1)
        node.publish("request", "x")
        await node.sleep(pause)


@pytest.mark.parametrize("pause, is_overloaded", [(3600, False), (3, False), (0, True)])
def test_storms_of_programs_follow_the_same_rule(pause, is_overloaded):
    """The server needs 2 s for the requests of 100 programs."""
    parameters = {"service": 0.02, "work": "compute"}
    devices = {
        "duration": "12s",
        "sensor": {"program": reporter, "count": 100, "parameters": {"pause": pause}},
        "server": {"program": known_capacities.server, "parameters": parameters},
    }

    assert bool(judge({**MESSAGES, "devices": devices}).overload) == is_overloaded


async def caller(node):
    await node.subscribe(f"reply/{node.name}")
    while True:
        node.publish("request", node.name)
        await node.receive()


async def responder(node):
    await node.subscribe("request")
    while request := await node.receive():
        await node.compute(0.1)
        node.publish(f"reply/{request.text}", "y")


def test_a_closed_loop_of_programs_is_no_overload():
    """One turn of the 60 programs takes 6 s, which is longer than the warm-up."""
    devices = {"sensor": {"program": caller, "count": 60}, "server": {"program": responder}}

    judgment = judge({**MESSAGES, "devices": {**devices, "duration": "20s"}})

    assert judgment.is_saturated and not judgment.overload


WRITE_THEN_READ = """\
const { WorkloadModuleBase } = require('@hyperledger/caliper-core');
let count = 0;
module.exports.createWorkloadModule = () => new (class extends WorkloadModuleBase {
    async submitTransaction() {
        const key = `k${count++}`;
        const send = (request) => this.sutAdapter.sendRequests({ contractId: 'kv', ...request });
        await send({ contractFunction: 'Put', contractArguments: [key, 'v'] });
        await send({ contractFunction: 'Get', contractArguments: [key], readOnly: true });
    }
})();
"""


@pytest.mark.long
@pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")
@pytest.mark.parametrize("seconds", [5, 9])
def test_requests_that_follow_the_last_block_are_not_late(tmp_path, seconds):
    (tmp_path / "load.js").write_text(WRITE_THEN_READ)
    control = {"type": "fixed-rate", "opts": {"tps": 20}}
    store = {"label": "store", "module": "load.js", "txDuration": seconds, "rateControl": control}
    workload = {"workspace": str(tmp_path), "workers": 1, "rounds": [store]}

    result = il.run({**MESSAGES, "fabric.chaincode": "key-value", "workload": workload})

    assert result.caliper["Send Rate (TPS)"].max() < 19
    assert not result.answer.judgments[1].overload
