# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`find` comes to the limits that formulas give, and names what sets them."""

import math
import random

import pytest

import iotledger as il
from in_process import call
from iotledger._evaluation import conditions
from iotledger._find import limit_search
from iotledger._find.limit_key import Key
from test_doc import ROOT
from test_own_code import command

pytestmark = pytest.mark.usefixtures("quick")

COUNT = "traffic.publishers.count"
WORK = (
    0.005  # [s] of the broker for a message: with a message a second it is full at 200 publishers
)


def plant(**more):
    return {
        "mqtt.packetCost": "3ms",
        "mqtt.deliveryCost": "2ms",
        "traffic": {"duration": "20s", "publishers": {"count": 10, "interval": "1s"}},
        **more,
    }


def short_plant(**more):
    """Its trials are the scenario as written, so no further runs check the limit."""
    return plant(**{"network.fidelity": "message", "traffic.duration": "12s", **more})


def ledger(**more):
    return {
        "fabric": {"BatchTimeout": "500ms", "orderers": 1},
        **more,
        "workload": {
            "clients": 2,
            "rounds": [
                {
                    "label": "create",
                    "operation": "CreateAsset",
                    "txNumber": 20,
                    "rateControl": {"type": "fixed-rate", "opts": {"tps": 5}},
                }
            ],
        },
    }


def assert_close(limit, expected):
    assert limit.value == pytest.approx(expected, rel=0.05), limit.tries.to_string()
    assert max(limit.beyond / limit.value, limit.value / limit.beyond) <= 1.05
    assert len(limit.tries) <= 10


@pytest.mark.parametrize(
    "pressure, decades",
    [
        (lambda share: share, 3.5),
        (math.sqrt, 2.5),
        (lambda share: 0.3 + 0.5 * share, 1.5),
        (None, 1.8),
    ],
)
def test_ten_tries_enclose_a_limit_also_if_guesses_are_wrong(pressure, decades):
    draw = random.Random(1)
    for _ in range(300):
        limit, tries, loads = 100 * 10 ** draw.uniform(-1.3, decades), [], [100.0]
        while loads:
            for load in loads:
                served = (
                    min(limit / load * draw.uniform(0.9, 1.1), 1)
                    if pressure and load > limit
                    else 1
                )
                pressures = {"core": pressure(load / limit)} if pressure else {}
                tries.append(limit_search.Try(load, load > limit, pressures, served))
            loads = limit_search.next_loads(
                tries, 10 - len(tries), lambda load: float(f"{load:.3g}")
            )

        under, over = limit_search.enclosing(tries)
        assert len(tries) <= 10 and under.load <= limit < over.load <= 1.05 * under.load, (
            limit,
            tries,
        )


@pytest.mark.long
def test_a_queue_that_grows_fails_although_the_run_is_too_short_to_break_the_condition():
    limit = il.find(plant(), COUNT, "p95 latency < 60s")

    assert_close(limit, 1 / WORK)
    assert limit.tries["p95_latency_s"].max() < 60
    assert (limit.kind, limit.cause.partition(",")[0]) == ("core", "the CPU of broker")
    assert limit.raised == pytest.approx(2 / WORK, rel=0.08)
    assert limit.result.telemetry["publisher"].nunique() == limit.value


@pytest.mark.long
def test_the_wait_at_a_broker_is_that_of_pollaczek_and_khinchine():
    """M/D/1: the mean wait is work * use / (2 * (1 - use)). It is as long as the work at a use of
    2/3.
    """
    scenario = plant(
        **{
            "traffic.publishers.arrivals": "poisson",
            "traffic.duration": "100s",
            "network": {"fidelity": "message", "link": {"delay": "0s"}},
        }
    )

    assert_close(
        il.find(scenario, COUNT, f"mean latency < {2 * WORK}s", as_written=True), 2 / 3 / WORK
    )


@pytest.mark.long
def test_the_first_clause_that_breaks_sets_the_limit():
    limit = il.find(
        short_plant(), "publishers.count", "P99 latency ≤ 1 s AND broker cpu < 40 % and loss = 0"
    )

    assert_close(limit, 0.4 / WORK)


@pytest.mark.long
def test_of_a_key_that_relieves_it_finds_the_least_value():
    limit = il.find(short_plant(**{COUNT: 100}), "interval", "p95 latency < 10s")

    assert_close(limit, 100 * WORK)
    assert limit.beyond < limit.value and "key: traffic.publishers.interval" in str(limit)


@pytest.mark.long
def test_a_link_limits_and_the_broker_would_be_next():
    """A message of 1,024 B has 21 B of MQTT and 54 B of TCP, IP and PPP."""
    scenario = plant(
        **{
            "traffic.publishers.payload": "1KB",
            "traffic.duration": "12s",
            "network.links": [{"nodes": ["subscriber1"], "rate": "1.2Mbps"}],
        }
    )

    limit = il.find(scenario, COUNT, "p95 latency < 10s")

    assert_close(limit, 1.2e6 / 8 / 1099)
    assert limit.kind == "link" and "to subscriber1" in limit.cause
    assert limit.raised == pytest.approx(1 / WORK, rel=0.08)
    assert "the next bottleneck is the CPU of broker" in str(limit)


@pytest.mark.long
def test_the_window_of_qos_1_limits_to_its_size_each_round_trip():
    scenario = short_plant(
        **{
            "mqtt.qos": 1,
            "mqtt.mosquitto": "2.0.13",
            "mqtt.maxInflightMessages": 5,
            "mqtt.noDelay": True,
            "network.links": [{"nodes": ["subscriber1"], "delay": "100ms"}],
        }
    )

    limit = il.find(scenario, COUNT, "p95 latency < 30s", start=30, advice=True)

    assert_close(limit, 5 / (0.2 + 0.002))
    assert limit.kind == "queue" and "mqtt.maxInflightMessages" in str(limit)


def test_what_is_lost_is_late():
    """The broker takes 50 connections, so the latency of what arrives stays small. One is the
    subscriber's.
    """
    limit = il.find(short_plant(**{"mqtt.maxConnections": 50}), COUNT, "p99 latency < 1s", start=60)

    assert_close(limit, 49)


@pytest.mark.long
def test_without_a_limit_it_says_what_would_be_full_first():
    scenario = short_plant(**{"mqtt.packetCost": "150us", "mqtt.deliveryCost": "100us"})

    limit = il.find(scenario, COUNT, "p95 latency < 1s", start=1, tries=2)

    assert limit.beyond is None and str(limit).startswith("no limit")
    assert "CPU of broker" in str(limit)
    assert int(str(limit).split()[-1]) == pytest.approx(1 / 250e-6, rel=0.1)


@pytest.mark.long
def test_too_little_throughput_asks_for_more_load():
    assert_close(il.find(short_plant(), COUNT, "throughput > 100 and p95 latency < 5s"), 1 / WORK)


@pytest.mark.long
def test_the_limit_of_a_ledger_is_that_of_longer_runs():
    scenario = ledger(
        hosts={"peer": {"speed": 0.1}},
        **{"fabric.organizations": 2, "network.fidelity": "message"},
    )

    limit = il.find(scenario, "create.tps", "p95 latency < 6s", advice=True)

    assert limit.kind == "core" and "peer" in limit.cause
    for factor in (0.93, 1.1):
        scenario["workload"]["rounds"] = [
            {
                "label": "long",
                "operation": "CreateAsset",
                "txDuration": 300,
                "rateControl": {"type": "fixed-rate", "opts": {"tps": factor * limit.value}},
            }
        ]
        rows = il.run(scenario).transactions
        assert (rows["latency_s"].quantile(0.95) < 6) == (factor < 1), limit.tries.to_string()


@pytest.mark.long
def test_a_round_that_reads_finds_as_many_assets_as_it_needs():
    scenario = ledger(hosts={"peer": {"speed": 0.1}})
    rounds = scenario["workload"]["rounds"]
    rounds.append({**rounds[0], "label": "read", "operation": "ReadAsset"})

    limit = il.find(scenario, "read.tps", "failures = 0", tries=1)

    assert limit.value == 5 and (limit.result.transactions["round"] == "read").sum() == 5 * 12


@pytest.mark.long
def test_a_gateways_limit_of_calls_is_named():
    """A call waits for its block, so 10 calls at each of two gateways are enough for 20
    transactions a block.
    """
    scenario = ledger(
        **{
            "fabric.BatchTimeout": "2s",
            "fabric.limits.gatewayService": 10,
            "fabric.costs": "none",  # CPU times and link delays would hold calls longer
            "network.link.delay": "100us",
            "network.fidelity": "message",
        }
    )

    limit = il.find(scenario, "tps", "failures < 1%", start=12, advice=True)

    assert limit.value == pytest.approx(20 / 2, rel=0.1)
    assert limit.kind == "queue" and "the gateway's limit of 10 calls" in limit.cause
    assert limit.cause.endswith("; see fabric.limits.gatewayService")


@pytest.mark.long
def test_a_time_out_is_named_where_nothing_is_full():
    limit = il.find(
        ledger(**{"network.fidelity": "message", "fabric.costs": "none"}),
        "fabric.BatchTimeout",
        "max latency < 2s",
        advice=True,
    )

    assert 2 / 1.05 - 0.12 < limit.value < 2
    assert limit.kind == "time-out"
    assert "BatchTimeout" in limit.cause


@pytest.mark.long
def test_it_searches_a_parameter_of_a_device_in_python():
    async def worker(node, work=1):
        while True:
            began = node.now
            await node.compute(work / 1000)
            node.record(took_s=node.now - began)

    limit = il.find(
        {"devices": {"duration": "3s", "worker": {"program": worker, "parameters": {"work": 10}}}},
        "work",
        "max worker.took < 300ms",
    )

    assert_close(limit, 300)


@pytest.mark.parametrize(
    "written, name",
    [
        ("workload.rounds.rateControl.opts.tps", "workload.rounds.rateControl.opts.tps"),
        ("workload.rounds[].rateControl.opts.tps", "workload.rounds.rateControl.opts.tps"),
        ("tps", "workload.rounds.rateControl.opts.tps"),
        ("workload.rounds[0].rateControl.opts.tps", "workload.rounds[create].rateControl.opts.tps"),
        ("read.TPS", "workload.rounds[read].rateControl.opts.tps"),
        ("hosts.peer.cores", "hosts.peer.cores"),
        ("Org2.peers", "fabric.organizations[Org2].peers"),
    ],
)
def test_a_key_may_be_named_in_short(written, name):
    assert (
        Key.of(il.Scenario.load(ROOT / "scenarios" / "fabric-quickstart.yaml"), written).name
        == name
    )


@pytest.mark.parametrize(
    "text, meant",
    [
        ("latency p99.9 <= 250ms", ("p99.9", "", "latency", 0.25)),
        ("p95(latency)<1s", ("p95", "", "latency", 1)),
        ("median create.latency < 2 s", ("p50", "create", "latency", 2)),
        ("failure rate < 1 %", ("", "", "loss", 0.01)),
        ("CPU of the broker < 0.7", ("", "broker", "cpu", 0.7)),
        ("throughput > 100 TPS", ("", "", "throughput", 100)),
        ("peer1.org1 cpu use < 80%", ("", "peer1.org1", "cpu", 0.8)),
        ("p95 < 1s", ("p95", "", "latency", 1)),
    ],
)
def test_a_clause_may_be_written_as_people_say_it(text, meant):
    (clause,) = conditions.parse(text)

    assert (clause.statistic, clause.subject, clause.quantity, clause.bound) == meant


@pytest.fixture
def folder(tmp_path):
    (tmp_path / "plant.yaml").write_text(
        il.Scenario.of({"name": "plant", **plant()})
        .to_yaml()
        .replace("fidelity: packet", "fidelity: message")
    )
    return tmp_path


@pytest.mark.long
def test_the_command_says_the_limit_writes_its_tries_and_keeps_them(folder):
    arguments = ("find", "plant.yaml", COUNT, "--while", "p95 latency < 1s")

    printed, _, code = command(*arguments, cwd=folder)
    out = folder / "results" / "plant-limit"
    table = (out / "limit.csv").read_text()
    made = {path: path.stat().st_mtime_ns for path in out.glob("**/run1/*.csv")}
    again, _, _ = call(*arguments, "--jobs", "1", cwd=folder)

    assert code == 0 and "\nbottleneck: the CPU of broker" in printed
    assert table.startswith(f"try,{COUNT},holds,p95_latency_s,growth,fullest_core,core_busy")
    assert table.count("\n") - 1 == printed.count("  passes  ") + printed.count("  fails   ")
    assert (folder / printed.partition("report:  ")[2].split()[0]).is_file()
    assert again.partition("took")[0] == printed.partition("took")[0]
    assert (out / "limit.csv").read_text() == table
    assert made == {path: path.stat().st_mtime_ns for path in made}


def test_a_condition_that_never_holds_is_a_failure(folder):
    printed, _, code = call("find", "plant.yaml", COUNT, "--while", "p95 latency < 1ms", cwd=folder)

    assert code == 1 and f"is not met by any {COUNT} from 1 to 10" in printed


@pytest.mark.parametrize(
    "key, condition, words",
    [
        ("traffic.publishers.cuont", "latency < 1s", "did you mean 'count'"),
        ("count", "latency < 1s", "found traffic.publishers.count, traffic.subscribers.count"),
        ("network.transport", "latency < 1s", "expected a key with a numeric value, got 'tcp'"),
        (COUNT, "latency", "expected a quantity, < or >, and a value"),
        (COUNT, "latency < 1", "expected a value such as 250ms"),
        (COUNT, "latency < 0,5s", "expected a value such as 250ms"),
        (COUNT, "cpu < 80", "expected a value such as 1%"),
        (COUNT, "latency < 1s or loss < 1%", "clauses joined by 'and'"),
        (COUNT, "peer cpu < 80%", "got 'peer'"),
        (COUNT, "p95 latncy < 1s", "latency, loss"),
    ],
)
def test_bad_input_is_one_line(folder, key, condition, words):
    _, said, code = call("find", "plant.yaml", key, "--while", condition, cwd=folder)

    assert code == 2 and said.count("\n") == 1 and words in said, said


@pytest.mark.long
def test_a_remedy_does_not_help_if_another_link_is_as_full():
    # The links to the broker and to the subscriber have the same rate and the same messages.
    scenario = {
        "network": {"fidelity": "message", "trunk": {"rate": "200kbps"}},
        "network.links": [{"nodes": "subscriber1", "rate": "200kbps"}],
        "traffic": {
            "duration": "20s",
            "publishers": {"count": 10, "interval": "1s", "payload": "1KB"},
        },
    }

    limit = il.find(scenario, COUNT, "p95 latency < 1s", jobs=1)

    assert limit.raised == limit.value and "would move" not in str(limit)
    assert "would not help: the link" in str(limit) and "saturates next" in str(limit)
    relieved, _, following = str(limit).splitlines()[-1].partition("would not help")
    assert ("network.trunk.rate" in relieved) == ("subscriber1" in following)
