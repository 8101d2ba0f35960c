# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`find` certifies nothing that the scenario as written refutes, names what is saturated, and says
what it does.
"""

import io
import random

import pytest

import iotledger as il
from iotledger._base import progress
from iotledger._evaluation import conditions
from iotledger._find import limit_cost, limit_scenario, limit_trial, limits
from iotledger._find.limit_key import Key
from test_limits import COUNT, WORK, ledger, plant

pytestmark = pytest.mark.usefixtures("quick")

SENSORS = {"count": 200, "topic": "plant/{node}", "payload": "500B", "interval": "1s"}
INTERVAL = "traffic.publishers.interval"


def variants(scenario, key, condition):
    scenario = il.Scenario.of(scenario)
    return limit_scenario.Variants(
        scenario, Key.of(scenario, key), (), conditions.demand(conditions.parse(condition))
    )


def site(*others, **more):
    return {"traffic": {"duration": "1h", "publishers": [SENSORS, *others]}, **more}


async def idle(node):
    await node.sleep(1)


@pytest.mark.parametrize(
    "scenario, condition, seconds",
    [
        (site(), "p95 latency < 1s", 12),
        (site(), "p99.9 latency < 1s", 20 / 0.001 / 200),
        (site(), "p95 latency < 1s and loss < 0.01%", 20 / 0.0001 / 200),
        (site(), "success > 99.95%", 20 / 0.0005 / 200),
        (site(), "max publisher.cpu_time < 1s", 3600),
        (site(), "broker memory < 1GB", 3600),
        (
            site({"topic": "camera", "payload": "20MB", "interval": "2min"}),
            "p95 latency < 1s",
            6 * 120,
        ),
        (site({"topic": "alive", "payload": "100B", "interval": "5min"}), "p95 latency < 1s", 12),
        (
            site({"topic": "alive", "payload": "100B", "interval": "5min"}),
            "max latency < 1s",
            6 * 300,
        ),
        (
            site(
                {"topic": "alarm/{node}", "count": 2, "interval": "1s"},
                **{"traffic.subscribers.topics": ["alarm/+"]},
            ),
            "p95 latency < 1s",
            2000 / 2,
        ),
        (site(**{"traffic.subscribers.topics": ["$share/pool/plant/#"]}), "p95 latency < 1s", 12),
        (
            site(faults=[{"type": "crash", "node": "broker", "at": "30min"}]),
            "p95 latency < 1s",
            3600,
        ),
        (site(devices={"meter": {"program": idle}}), "p95 latency < 1s", 3600),
    ],
)
def test_the_length_of_a_trial_follows_from_scenario_and_condition(scenario, condition, seconds):
    """20 messages lie beyond the percentile, and each group that matters sends six times."""
    trial = variants(scenario, "publishers[0].count", condition).quick(200)

    assert trial.changes.get("traffic.duration", "3600s") == f"{seconds:.0f}s"


@pytest.mark.parametrize(
    "condition, more, seconds",
    [
        ("p95 latency < 1s", {}, "25"),
        ("p99.9 latency < 1s", {}, "200"),
        (
            "p95 latency < 1s",
            {"faults": [{"type": "crash", "node": "orderer1", "at": "5min"}]},
            None,
        ),
    ],
)
def test_a_round_is_shortened_only_as_far_as_its_faults_and_the_condition_allow(
    condition, more, seconds
):
    scenario = ledger(**more)
    (round_,) = scenario["workload"]["rounds"]
    round_["txDuration"] = 30 * round_.pop("txNumber")

    trial = variants(scenario, "tps", condition).quick(100)
    assert trial.changes.get("workload.rounds[create].txDuration") == seconds


def test_a_trial_is_short_even_if_the_scenario_as_written_has_too_many_messages():
    made = variants(
        site(**{"traffic.duration": "100d", "traffic.publishers": [{**SENSORS, "count": 10}]}),
        "publishers[0].count",
        "p95 latency < 1s",
    )

    assert made.quick(1000).changes["traffic.duration"] == "12s"
    with pytest.raises(il.ScenarioError, match="messages in traffic.duration"):
        made.written(1000)


@pytest.mark.long
def test_a_camera_that_sends_seldom_breaks_the_condition():
    """Its picture takes 1.7 s of each 20 s on the broker's link, so more than 5 % of the readings
    wait behind it.
    """
    scenario = {
        "network": {"link": {"rate": "100Mbps"}, "trunk": {"rate": "1Mbps"}},
        "traffic": {
            "duration": "3min",
            "publishers": [
                {**SENSORS, "count": 20},
                {"topic": "camera", "payload": "200KB", "interval": "20s"},
            ],
        },
    }

    limit = il.find(scenario, "publishers[0].count", "p95 latency < 200ms", tries=1, advice=True)

    assert limit.value is None and limit.kind == "link"


def test_a_tail_of_two_in_a_thousand_breaks_a_condition_on_one_in_a_thousand():
    """With this seed, 2,000 messages have too few losses to show it."""
    scenario = {
        "seed": 3,
        "mixSeed": False,
        "network.fidelity": "message",
        "network": {"link": {"rate": "1Mbps", "delay": "20ms", "loss": 0.002}},
        "traffic": {"duration": "200s", "publishers": {**SENSORS, "count": 100, "payload": "200B"}},
    }

    assert il.find(scenario, COUNT, "p99.9 latency < 100ms", tries=1).value is None


@pytest.mark.long
def test_the_search_goes_on_where_packets_refute_the_message_level():
    """A radio that receives sends TCP's acknowledgements, which take none of its duty cycle at
    message level.
    """
    scenario = {
        "network.links": [{"nodes": ["subscriber1"], "rate": "1Mbps", "duty": 0.01}],
        "network.autoPackets": False,
        "traffic": {
            "duration": "15s",
            "publishers": {"count": 10, "payload": "1KB", "interval": "1s"},
        },
    }

    limit = il.find(scenario, COUNT, "p95 latency < 1s", start=125)

    def late(count):
        return il.run({**scenario, COUNT: count}).telemetry["latency_s"].fillna(99).quantile(0.95)

    assert limit.confirmed and late(limit.value) < 1 < late(
        round(1.15 * limit.value)
    ), limit.tries.to_string()
    assert limit.tries["as_written"].sum() > 2


@pytest.mark.long
def test_a_round_is_also_checked_as_short_as_it_is_written():
    """Of 12 transactions, the last two wait for the timeout. In a long round, less than 5 % do."""
    scenario = ledger(**{"fabric.BatchTimeout": "2s", "fabric.BatchSize.MaxMessageCount": 10})
    scenario["workload"]["rounds"][0]["txNumber"] = 12

    limit = il.find(scenario, "tps", "p95 latency < 700ms", start=20, tries=1)

    assert limit.value is None and limit.tries["p95_latency_s"][0] > 2


@pytest.mark.long
def test_a_slowly_growing_queue_fails_if_the_written_duration_would_break_the_condition(
    monkeypatch,
):
    """0.5 % too much adds 18 s in an hour, and only 60 ms in a trial. There is no time for a longer
    one here.
    """
    monkeypatch.setattr(limit_scenario, "WHOLE_CHECK", 0.0)
    monkeypatch.setattr(limit_scenario, "PARTIAL_CHECK", 0.0)
    scenario = plant(**{"traffic.duration": "1h", COUNT: 1})

    over, under = (
        il.find(scenario, INTERVAL, "p95 latency < 1s", start=WORK * factor, tries=1)
        for factor in (0.998, 1.01)
    )

    assert over.value is None and 0.002 < over.tries["growth"][0] < 0.01
    assert under.value and not under.confirmed
    assert (
        "not checked: 5.05ms was run only with network.fidelity message and traffic.duration 12s"
        in str(under)
    )


def sender(interval, qos=0, payload="100B", **more):
    return {
        "network.fidelity": "message",
        **more,
        "traffic": {
            "duration": "12s",
            "publishers": {"interval": interval, "qos": qos, "payload": payload},
            "subscribers": {"qos": qos},
        },
    }


@pytest.mark.long
@pytest.mark.parametrize(
    "scenario, capacity, key",
    [
        (
            sender(1, qos=1, **{"network.link.delay": "50ms"}),
            20 / 0.1,
            "mqtt.sendMaximum",
        ),
        (
            sender(
                1,
                qos=1,
                **{
                    "network.link.delay": "50ms",
                    "mqtt.protocolVersion": 5,
                    "mqtt.sendMaximum": 100,
                },
            ),
            20 / 0.1,
            "mqtt.maxInflightMessages",  # the broker's Receive Maximum
        ),
        (
            sender(
                1, payload="1KB", **{"network.link.delay": "50ms", "network.tcp.sendBuffer": "16KB"}
            ),
            16384 / 1045 / 0.1,
            "network.tcp.sendBuffer",
        ),
        (
            sender(
                1,
                payload="1KB",
                **{"network.link.delay": "50ms", "hosts.publisher.profile": "esp32"},
            ),
            5744 / 1045 / 0.1,
            "hosts.publisher.tcp.sendBuffer",
        ),
        (
            sender(
                1,
                mqtt={"keepAlive": "0s", "noDelay": True},
                **{"network.link.rate": "1Mbps", "network.link.duty": 0.01},
            ),
            0.01 * 1e6 / 8 / 175,
            "network.link.duty",
        ),
        (
            sender(
                1,
                qos=1,
                **{
                    "mqtt.bridgedBrokers": 2,
                    "mqtt.sendMaximum": 1000,
                    "network.links": [{"nodes": ["broker2"], "delay": "50ms"}],
                },
            ),
            20 / 0.1,
            "mqtt.maxInflightMessages",
        ),
        (
            sender(1, payload="4KB", **{"network.link.delay": "50ms", "network.link.loss": 0.05}),
            3 * 1448 / 0.1 / 0.05**0.5 / 4096,
            "network.link.delay",
        ),  # well above Mathis' 1.22 MSS / (RTT sqrt(loss))
        (
            sender(
                1,
                qos=1,
                **{
                    "network.links": [{"nodes": ["publisher1", "subscriber1"], "delay": "50ms"}],
                    "mqtt.mosquitto": "2.0.13",
                    "mqtt.noDelay": True,
                },
            ),
            20 / 0.1,
            "network.links[0].delay",
        ),
        (
            sender(
                1,
                **{
                    "mqtt.keepAlive": "0s",
                    "mqtt.noDelay": True,
                    "network.links": [
                        {"nodes": ["subscriber1"], "delay": "1ms"},
                        {"nodes": ["publisher1"], "rate": "1Mbps", "duty": 0.01},
                    ],
                },
            ),
            0.01 * 1e6 / 8 / 175,
            "network.links[1].duty",
        ),
    ],
    ids=[
        "window",
        "receive-maximum",
        "socket-buffer",
        "buffer-of-a-board",
        "duty-cycle",
        "bridge",
        "congestion",
        "two-windows",
        "duty-cycle-of-an-entry",
    ],
)
def test_what_holds_a_sender_back_is_named(scenario, capacity, key):
    """A window or a buffer lets its size pass in each round trip; a radio sends for its share of
    the time. A shorter round trip is what helps against two windows, and against packet loss.
    """
    rate = 1.3 * capacity
    scenario["traffic"]["publishers"]["interval"] = f"{1 / rate:.6f}s"

    limit = il.find(scenario, INTERVAL, "p95 latency < 1s", tries=1, advice=True)

    assert limit.cause.endswith(f"; see {key}"), limit.advice


@pytest.mark.parametrize("publishers", [{"count": 2}, [{"count": 2}]])
def test_the_only_group_is_also_the_first(publishers):
    scenario = il.Scenario.of({"traffic": {"duration": "3s", "publishers": publishers}})

    search = limits.Search(scenario, "traffic.publishers[0].count", "p95 latency < 1s")

    assert search.key == Key.of(scenario, COUNT)
    assert Key.of(scenario, "subscribers[0].count").value == 1
    assert (
        "publisher7"
        in variants(scenario, "publishers[0].count", "p95 < 1s").quick(7).scenario.core.nodes
    )
    with pytest.raises(
        ValueError, match=r"publishers\[1\].count: expected an entry that this scenario has"
    ):
        Key.of(scenario, "traffic.publishers[1].count")


def test_a_key_ends_only_in_the_direction_of_the_search():
    scenario = {
        "network.fidelity": "message",
        "traffic": {"duration": "3s", "publishers": {"interval": "1s"}},
    }

    assert "1; a higher --tries may find one" in str(
        il.find(scenario, COUNT, "p95 latency < 1s", tries=1)
    )
    assert "1; the key's range ends there" in str(
        il.find(scenario, COUNT, "p95 latency < 1s", least=True)
    )


def test_an_expensive_trial_is_announced_with_its_cost_before_it_runs(monkeypatch, capsys):
    def interrupt(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr(limit_trial.Runner, "_make", interrupt)
    scenario = site(**{"network.fidelity": "packet"})

    with pytest.raises(KeyboardInterrupt):
        il.find(scenario, COUNT, "p95 latency < 1s", start=50_000, progress=True)
    with pytest.raises(KeyboardInterrupt), pytest.warns(
        UserWarning, match="50000 .* min .* GB of memory"
    ):
        il.find(scenario, COUNT, "p95 latency < 1s", start=50_000)

    said = capsys.readouterr().out
    assert said.startswith("trying 50000: this takes about")
    assert " min " in said
    assert " GB of memory" in said


def test_progress_follows_the_simulated_time(monkeypatch, capsys):
    clock = iter([0.0, 1.0, 10.0])
    monkeypatch.setattr(limit_cost, "time", type("Clock", (), {"monotonic": lambda: next(clock)}))
    shown = limit_cost.TrialProgress(progress.PlainLines(io.StringIO()), "300", 60.0)

    shown.update(0, 0, None, 0.0, 2.0)
    shown.update(0, 0, None, 0.0, 15.0)

    assert capsys.readouterr().err == "still running 300, at 15.0 s of simulated time, 30 s left\n"


def draw_question(seed):
    """Draw a plant with one of five bottlenecks and a limit of about 20 to 60 messages a second."""
    draw = random.Random(seed)
    capacity, size = draw.uniform(20, 60), draw.choice([100, 400, 1000])
    group = {
        "count": 1,
        "payload": f"{size}B",
        "interval": "200ms",
        "arrivals": draw.choice(["periodic", "poisson"]),
    }
    scenario = {
        "seed": seed,
        "traffic": {"duration": f"{draw.randint(100, 160)}s", "publishers": [group]},
    }
    bits, key = capacity * 8 * (size + 75), "interval"
    kind = ("core", "link", "window", "duty", "camera")[seed % 5]
    if kind == "core":
        scenario["mqtt"] = {"packetCost": f"{1e6 / capacity:.0f}us"}
    elif kind == "window":
        group["qos"] = 1
        scenario["network"] = {"link": {"delay": f"{5 / capacity / 2:.4f}s"}}
        scenario["mqtt"] = {"sendMaximum": 5}
    elif kind == "duty":
        scenario["network"] = {"link": {"rate": f"{10 * bits:.0f}bps", "duty": 0.1}}
    else:
        scenario["network"] = {"links": [{"nodes": ["subscriber1"], "rate": f"{bits:.0f}bps"}]}
    if kind == "camera":
        scenario["traffic"]["publishers"].append(
            {"topic": "camera", "payload": f"{bits / 16:.0f}B", "interval": "15s"}
        )
    if kind in ("core", "link", "camera"):
        group.update(count=10, interval="2s")
        key = draw.choice(["count", "interval"])
    return scenario, key, draw.choice([0.9, 0.95, 0.99]), draw.choice([1.0, 2.0])


@pytest.mark.long
@pytest.mark.parametrize("seed", range(1, 6))
def test_a_full_run_meets_the_condition_at_nine_tenths_of_the_limit_and_breaks_it_beyond(seed):
    scenario, key, share, bound = draw_question(seed)

    limit = il.find(scenario, f"publishers[0].{key}", f"p{100 * share:.0f} latency < {bound}s")

    # A value this close to the limit passes the full run with its own seed, but not with every one.
    assert limit.tries.query("holds == 1")["as_written"].any(), limit
    for factor in (0.9, 1.15):
        scenario["traffic"]["publishers"][0][key] = (
            round(factor * limit.value) if key == "count" else f"{limit.value / factor:.6f}s"
        )
        latency = il.run(scenario).telemetry["latency_s"].fillna(1e9).quantile(share)
        assert (latency < bound) == (factor < 1), f"{scenario}\n{limit.tries.to_string()}"


@pytest.mark.parametrize("further", ["max latency < 1s", "loss = 0", "p95 latency < 1s"])
@pytest.mark.parametrize("condition", ["loss < 0.01%", "p99.99 latency < 1s"])
def test_a_further_clause_asks_no_less_of_a_trial(condition, further):
    alone = conditions.demand(conditions.parse(condition))
    both = conditions.demand(conditions.parse(f"{condition} and {further}"))

    assert alone.samples == both.samples == 20 / 0.0001
