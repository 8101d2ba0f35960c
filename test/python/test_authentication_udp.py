# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Authentication over UDP: the receive buffer, retransmissions and large messages."""

import math
import random

import numpy as np
import pytest

import iotledger as il

long = pytest.mark.long
FIDELITIES = ["message", "packet"]
BUFFER = "authentication.udp.receiveBuffer"
SPLIT = "authentication.udp.maxDatagramSize"
FREE_SOCKETS = {"socket-read": "0s", "socket-write": "0s"}
ONCE = {"interval": "10min", "duration": "1s", "startSpread": "0s"}
NO_REPEATS = {"retransmissions": 0}


def send(sender, receiver, size="60B", **fields):
    return {"from": sender, "to": receiver, "size": size, **fields}


def exchange(service="1ms", request="100B", answer="60B"):
    return [send("sensor", "server", request), send("server", "sensor", answer, time=service)]


def scenario(steps, sensors, keys=None, **section):
    parties = {step[end]: 1 for step in steps for end in ("from", "to") if end in step}
    authentication = {"parties": parties | {"sensor": sensors}, "schemes": {"ours": steps}}
    return {
        "network.fidelity": "message",
        "crypto.operations": FREE_SOCKETS,
        "authentication": authentication | section,
        **(keys or {}),
    }


def run(*arguments, **named):
    return il.run(scenario(*arguments, **named))


def count_successes(result):
    return (result.authentications["outcome"] == "ok").sum()


def share_failures(result):
    return (result.authentications["outcome"] != "ok").mean()


def count_drops(result):
    return result.waits.query("kind == 'receive-buffer'")["drops"].sum()


def find_warnings(result, code):
    return [str(warning) for warning in result.diagnostics if warning.code is code]


def assert_binomial(share, expected, count):
    assert share == pytest.approx(expected, abs=3 * math.sqrt(expected * (1 - expected) / count))


# The receive buffer


@pytest.mark.parametrize(
    "fidelity, size, fit",
    [
        *[("message", 197, 256), ("message", 198, 166), ("message", 645, 166)],
        *[("message", 646, 92), ("message", 2 * 1480 - 8, 46)],
        pytest.param("packet", 197, 256, marks=long),
        pytest.param("packet", 2 * 1480 - 8, 46, marks=long),
    ],
)
def test_a_burst_fills_the_buffer_with_as_many_datagrams_as_on_linux(fidelity, size, fit):
    """Measured with SO_MEMINFO. The core has taken one more, and is busy until all have come."""
    keys = {"network.fidelity": fidelity}

    result = run(exchange("50ms", f"{size}B"), 300, keys, udp=NO_REPEATS, **ONCE)

    assert count_successes(result) == fit + 1 and count_drops(result) == 300 - fit - 1
    assert set(result.authentications["outcome"]) == {"ok", "no answer"}


@pytest.mark.parametrize("fidelity", FIDELITIES)
@pytest.mark.parametrize("cores", [1, 3])
@pytest.mark.parametrize("size, fit", [("8320B", 10), ("1B", 1)])
def test_each_core_takes_a_datagram_and_an_empty_buffer_holds_one(fidelity, cores, size, fit):
    keys = {"network.fidelity": fidelity, "hosts.server.cores": cores}

    result = run(exchange("50ms"), 20, keys, udp={**NO_REPEATS, "receiveBuffer": size}, **ONCE)

    assert count_successes(result) == fit + cores


@pytest.mark.parametrize("reads, freed", [(9, 0), (10, 10), (19, 10), (20, 20)])
def test_memory_is_freed_a_quarter_of_the_buffer_at_a_time(reads, freed):
    """Linux, udp_rmem_release. The buffer holds 40, and a second burst comes after some reads."""
    pause = 10 * reads + 5
    section = {"interval": f"{pause}ms", "duration": f"{pause + 1}ms", "startSpread": "0s"}
    udp = {**NO_REPEATS, "receiveBuffer": f"{40 * 832}B"}

    result = run(exchange("10ms"), 41, udp=udp, **section)

    assert count_successes(result) == 41 + freed


@pytest.mark.parametrize("fidelity", FIDELITIES)
@pytest.mark.parametrize("fault, kept", [("freeze", 10), ("crash", 0)])
def test_a_frozen_server_keeps_what_fits_and_a_crashed_one_nothing(fidelity, fault, kept):
    faults = [{"type": fault, "node": "server1", "at": "0.5s", "until": "1.5s"}]
    section = {"interval": "1s", "duration": "3s", "startSpread": "0s"}
    udp = {**NO_REPEATS, "receiveBuffer": "8320B"}

    result = run(
        exchange("10ms"), 30, {"network.fidelity": fidelity, "faults": faults}, udp=udp, **section
    )

    good = result.authentications.query("outcome == 'ok'")["start_s"].round()
    assert [(good == second).sum() for second in range(3)] == [11, kept, 11]
    assert count_drops(result) == 2 * 19 + (20 if fault == "freeze" else 0)


def test_a_crash_empties_a_full_buffer():
    faults = [{"type": "crash", "node": "server1", "at": "0.25s", "until": "0.5s"}]
    section = {"interval": "1s", "duration": "2s", "startSpread": "0s"}
    udp = {**NO_REPEATS, "receiveBuffer": "8320B"}

    result = run(exchange("100ms"), 30, {"faults": faults}, udp=udp, **section)

    assert count_successes(result) == 2 + 11


def test_the_buffer_of_a_gateway_overflows_too():
    steps = [
        send("sensor", "gateway"),
        send("gateway", "server", time="10ms"),
        send("server", "sensor"),
    ]

    result = run(steps, 300, udp=NO_REPEATS, **ONCE)

    (row,) = result.waits.query("kind == 'receive-buffer'").itertuples()
    assert (row.node, row.arrivals, row.drops, row.key) == ("gateway1", 257, 43, BUFFER)


def test_each_wave_of_a_storm_gets_one_buffer_through_and_the_answer_says_so():
    """The five waves come after 0, 1, 3, 7 and 15 s. A real server failed 33 %, in 5.4 s."""
    result = run(exchange("0.5ms"), 2000, {"network.link.delay": "50ms"}, **ONCE)

    assert share_failures(result) == pytest.approx(1 - 5 * 257 / 2000, abs=0.01)
    assert result.authentications["latency_s"].mean() == pytest.approx(5.4, rel=0.05)
    assert not result.answer.overloaded
    said = " ".join(str(result.answer).split())
    assert f"buffer of server1 ({count_drops(result):,} datagrams dropped; see {BUFFER})" in said


def test_a_storm_over_100_ms_fails_as_on_a_real_server():
    """Linux 7.3 on loopback: 27 % failed, with a mean of 4.9 s and a p95 of 15.2 s."""
    section = {**ONCE, "startSpread": "100ms"}

    result = run(exchange("0.95ms", "116B"), 2000, {"network.link.delay": "0.1ms"}, **section)

    latencies = result.authentications["latency_s"]
    assert share_failures(result) == pytest.approx(0.27, abs=0.1)
    assert [latencies.mean(), latencies.quantile(0.95)] == pytest.approx([4.9, 15.2], rel=0.1)


@pytest.mark.parametrize("udp", [{"receiveBuffer": "4MB"}, {"retransmissionJitter": "1s"}])
def test_a_larger_buffer_or_jitter_gets_a_storm_through(udp):
    assert share_failures(run(exchange("0.4ms"), 2000, udp=udp, **ONCE)) == 0


@long
def test_a_sweep_names_the_point_whose_buffer_overflows():
    plant = scenario(exchange("0.5ms"), 600, udp=NO_REPEATS, **ONCE)

    result = il.sweep(plant, {BUFFER: ["4MB", "83200B"]})

    good = result.authentications.query("outcome == 'ok'")
    assert list(good.groupby("point").size()) == [600, 101]
    assert "499 datagrams dropped" in " ".join(str(result.answer).split())


@long
def test_advice_and_find_name_the_buffer():
    plant = scenario(exchange("1ms"), 400, {"require": "loss < 1%"}, udp=NO_REPEATS, **ONCE)

    advice = il.run(plant, advice=True).answer.advice
    limit = il.find(plant, "parties.sensor", "loss < 0.1%", advice=False)

    assert advice.key == BUFFER
    assert limit.value == pytest.approx(257, rel=0.05) and BUFFER in str(limit)


@pytest.mark.parametrize("retransmissions", [0, pytest.param(4, marks=long)])
def test_storms_that_overflow_the_buffer_of_an_idle_server_are_no_overload(retransmissions):
    section = {"interval": "5s", "duration": "30s", "startSpread": "0s"}

    result = run(exchange("50us"), 2000, udp={"retransmissions": retransmissions}, **section)

    assert share_failures(result) > 0.25 and not result.answer.overloaded


@long
@pytest.mark.parametrize("retransmissions", [0, 4])
@pytest.mark.parametrize("faults", [[], [{"type": "freeze", "node": "sensor1", "at": "14s"}]])
@pytest.mark.parametrize("rate, is_overloaded", [(140, False), (300, True)])
def test_a_server_that_keeps_dropping_is_overloaded(rate, is_overloaded, faults, retransmissions):
    section = {"interval": "1s", "duration": "15s", "arrivals": "poisson"}
    udp = {"retransmissions": retransmissions}

    result = run(exchange("5ms"), rate, {"faults": faults}, udp=udp, **section)

    assert bool(result.answer.overloaded) == is_overloaded == (count_drops(result) > 0)


# Retransmissions


def test_jitter_lengthens_the_first_timeout_uniformly_and_doubles_with_it():
    """RFC 7252, section 4.2. The server is back for the second retransmission."""
    faults = [{"type": "crash", "node": "server1", "at": "0s", "until": "2s"}]

    result = run(
        exchange("0s"), 400, {"faults": faults}, udp={"retransmissionJitter": "0.5s"}, **ONCE
    )

    timeouts = result.authentications["latency_s"] / 3
    quantiles = timeouts.quantile([0, 0.25, 0.5, 0.75, 1])
    assert list(quantiles) == pytest.approx([1, 1.125, 1.25, 1.375, 1.5], abs=0.04)


@pytest.mark.parametrize("receivers", [("gateway", "sensor"), ("sensor", "gateway")])
def test_a_gateway_repeats_its_message_whichever_answer_is_typed_first(receivers):
    steps = [send("sensor", "gateway"), send("gateway", "server")]
    steps += [send("server", receiver) for receiver in receivers]
    keys = {"network.links": [{"nodes": "gateway*", "loss": 0.02}]}

    result = run(steps, 50, keys, interval="1s", duration="20s")

    assert share_failures(result) == 0 < result.authentications["retransmissions"].sum()


def draw_calls(source, caller, others):
    """Return steps in which a party asks some others, which may ask further ones, and answer."""
    source.shuffle(others)
    count = source.randint(1, min(len(others), 2))
    helpers = others[count:]
    branches = []
    for place, called in enumerate(others[:count]):
        its_helpers = helpers[place::count]
        inner = draw_calls(source, called, its_helpers) if its_helpers else []
        answers = [send(called, caller) for _ in range(source.randint(1, 2))]
        branches.append(inner + answers)
    source.shuffle(branches)
    return [send(caller, called) for called in others[:count]] + sum(branches, [])


def draw_scheme(source):
    """Return steps in which each message is a request that gets an answer, or such an answer."""
    others = [f"party{letter}" for letter in "abcd"[: source.randint(2, 4)]]
    steps = draw_calls(source, "sensor", others)
    if source.random() < 0.5:
        steps += draw_calls(source, "sensor", others)
    # The last party of a chain answers both the sensor and the party before it, in either order.
    first, second = source.sample(others, 2)
    ends = source.sample([send(second, "sensor"), send(second, first)], 2)
    return [*steps, send("sensor", first), send(first, second), *ends]


@pytest.mark.parametrize("seed", [0, 1, *(pytest.param(n, marks=long) for n in range(2, 20))])
def test_no_answered_message_of_a_random_scheme_stays_lost(seed):
    """A message that nobody repeated would fail 4 % of the authentications."""
    steps = draw_scheme(random.Random(seed))
    keys = {"network.links": [{"nodes": "*", "loss": 0.02}]}
    udp = {"retransmissionTimeout": "100ms", "retransmissions": 12}

    result = run(steps, 300, keys, udp=udp, interval="10s", duration="10s", timeout="1h")

    assert share_failures(result) == 0 < result.authentications["retransmissions"].sum()


def test_a_party_repeats_an_earlier_message_whose_answer_it_needs_later():
    """The answer of the server reaches the sensor by way of the gateway's second step."""
    steps = [
        send("sensor", "server"),
        send("server", "sensor"),
        send("server", "gateway"),
        send("sensor", "gateway"),
        send("gateway", "sensor"),
    ]
    keys = {"network.links": [{"nodes": "gateway*", "loss": 0.03}]}

    assert share_failures(run(steps, 300, keys, interval="10s", duration="10s")) == 0


# Large messages


@pytest.mark.parametrize("fidelity", FIDELITIES)
@pytest.mark.parametrize(
    "size, largest, datagrams, packets",
    [(1200, 1200, 1, 1), (1201, 1200, 2, 2), (6000, 3000, 2, 6), (70_000, 1472, 48, 48)],
)
def test_each_part_of_a_message_has_its_headers(fidelity, size, largest, datagrams, packets):
    keys = {"network.fidelity": fidelity, SPLIT: f"{largest}B"}

    result = run(exchange(request=f"{size}B"), 1, keys, **ONCE)

    on_the_wire = size + 8 * datagrams + 20 * packets
    assert result.scheme_steps["wire_bytes"][0] == on_the_wire
    assert result.resources.set_index("node")["tx_bytes"]["sensor1"] == on_the_wire + 2 * packets
    assert count_successes(result) == 1


@pytest.mark.parametrize("fidelity", ["message", pytest.param("packet", marks=long)])
@pytest.mark.parametrize("is_split", [False, True])
def test_a_split_message_needs_each_part_once_and_a_fragmented_one_all_at_once(fidelity, is_split):
    """The server's answer of 8 packets is the only loss, and it has up to three attempts."""
    links = [{"nodes": "sensor*", "loss": 0.2}]
    keys = {"network.fidelity": fidelity, "network.links": links}
    udp = {"retransmissions": 2} | ({"maxDatagramSize": "1472B"} if is_split else {})

    result = run(exchange(answer="11500B"), 100, keys, udp=udp, interval="1s", duration="15s")

    # Of the three requests, a binomial number arrives, and each is answered once.
    answers = np.arange(4)
    weights = [math.comb(3, count) * 0.8**count * 0.2 ** (3 - count) for count in answers]
    successes = (1 - 0.2**answers) ** 8 if is_split else 1 - (1 - 0.8**8) ** answers
    assert_binomial(share_failures(result), 1 - np.dot(weights, successes), 1500)
    warnings = find_warnings(result, il.Code.LOST_FRAGMENTS)
    assert len(warnings) == (not is_split) and all(SPLIT in line for line in warnings)


def test_dtls_with_large_certificates_takes_as_long_as_openssl():
    """DTLS 1.2 of OpenSSL 3.0.19: none of 100 failed, with a mean of 2.7 s and a p95 of 6.4 s."""
    sizes = [175, 48, 195, 11517, 11400, 75]
    ends = [("sensor", "server"), ("server", "sensor")] * 3
    steps = [send(*pair, f"{size}B") for pair, size in zip(ends, sizes)]
    keys = {"network.link": {"delay": "15ms", "loss": 0.1}, SPLIT: "1472B"}

    result = run(steps, 100, keys, interval="40s", duration="200s")

    latencies = result.authentications["latency_s"]
    assert share_failures(result) < 0.01
    assert [latencies.mean(), latencies.quantile(0.95)] == pytest.approx([2.7, 6.4], rel=0.25)


@pytest.mark.parametrize("fidelity", FIDELITIES)
def test_fragments_that_all_arrive_get_no_warning(fidelity):
    keys = {"network.fidelity": fidelity}

    assert not find_warnings(run(exchange(request="4KB"), 3, keys, **ONCE), il.Code.LOST_FRAGMENTS)


@long
@pytest.mark.parametrize("fidelity", ["message", "packet"])
@pytest.mark.parametrize("memory", [2**19, 0])
def test_incomplete_datagrams_fill_the_receivers_memory_for_30_s(fidelity, memory):
    """Linux, ip-sysctl.rst: ipfrag_high_thresh and ipfrag_time. A fragment takes 2,346 B."""
    keys = {"network.fidelity": fidelity, "network.link.loss": 0.05}
    udp = {"retransmissions": 0, "fragmentMemory": f"{memory}B"}

    result = run(exchange("0s", "4096B"), 70, keys, interval="1s", duration="60s", udp=udp)

    arrives = 0.95  # a packet; only the sensor's link loses any
    held = 3 * arrives - 3 * arrives**3  # fragments that a request of three leaves behind
    admitted = 2 * memory / 2346 / held if memory else 70 * 60
    assert count_successes(result) == pytest.approx(admitted * arrives**4, rel=0.15)


@pytest.mark.parametrize("fidelity", FIDELITIES)
@pytest.mark.parametrize("fragments, arrives", [(21, True), (22, False), (41, False)])
def test_a_datagram_with_more_fragments_than_a_port_holds_is_lost(fidelity, fragments, arrives):
    """The port sends one fragment, and has room for 20 more."""
    keys = {"network.fidelity": fidelity, "network.link": {"rate": "10Mbps", "queue": 20}}

    result = run(exchange(answer=f"{fragments * 1480 - 8}B"), 2, keys, udp=NO_REPEATS, **ONCE)

    assert share_failures(result) == (0 if arrives else 1)
    assert bool(find_warnings(result, il.Code.LOST_FRAGMENTS)) != arrives


@pytest.mark.parametrize(
    "key, value", [(BUFFER, "0B"), (SPLIT, "63B"), (SPLIT, "64KB"), (BUFFER, "2GB")]
)
def test_a_size_out_of_range_is_refused(key, value):
    with pytest.raises(il.ScenarioError, match=f"{key}: expected"):
        run(exchange(), 1, {key: value})


@pytest.mark.parametrize("timeout, in_time", [("30s", 4), ("100s", 6), ("10min", None)])
def test_retransmissions_that_would_follow_the_timeout_get_a_warning(timeout, in_time):
    """They are due after 1, 3, 7, 15, 31, 63, 127 and 255 s."""
    result = run(exchange(), 1, udp={"retransmissions": 8}, timeout=timeout, **ONCE)

    said = find_warnings(result, il.Code.OVERRIDDEN)
    assert [f"only {in_time} of them" in line for line in said] == ([True] if in_time else [])
