# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Intervals count independent trials: not the copies of a message, nor the periods of a sender."""

import random

import numpy as np
import pytest
from scipy import stats

import iotledger as il
from iotledger._evaluation.clusters import Clusters, PercentileBounds, ShareBounds
from iotledger._evaluation.intervals import Ranks
from iotledger._subjects import tables
from iotledger.reproduce import known_answers, known_families, theory

MESSAGE_LEVEL = {"network": {"fidelity": "message"}}
UNMIXED = {"mixSeed": False}  # for a seed that was chosen for what it draws
# An M/D/1/10 queue at 83 % load, which loses 0.63 %. With this seed, the run loses nothing.
LIMITED = {
    **MESSAGE_LEVEL,
    **UNMIXED,
    "seed": 5,
    "mqtt": {"rateLimit": {"publishes": 10}},
    "traffic": {"duration": "30s", "publishers": {"arrivals": "poisson", "interval": "120ms"}},
}
# Two messages collide in 4 % of the runs, so the p99 latency is 35 ms. Otherwise it is 25 ms.
TWO_SENSORS = {
    **MESSAGE_LEVEL,
    **known_answers.SLOW_BROKER,
    **UNMIXED,
    "seed": 48271,
    "traffic": {"duration": "1min", "publishers": {"count": 2, "interval": "1s"}},
}


def copies(trials, count):
    return Clusters(np.repeat(np.arange(trials), count))


def first_check(scenario, condition, **options):
    answer = il.run({**scenario, "require": condition}, **options).answer
    return answer, answer.checks[1][0]


@pytest.mark.parametrize("trials, lost", [(1, 0), (250, 0), (250, 3), (40, 39), (7, 7)])
def test_a_share_of_copies_has_the_exact_bounds_of_its_messages(trials, lost):
    hits = np.where(np.arange(trials) < lost, 20.0, 0.0)

    interval = ShareBounds(copies(trials, 20), hits).interval(0.95)

    assert tuple(interval) == pytest.approx(stats.binomtest(lost, trials).proportion_ci(0.95))


@pytest.mark.parametrize("trials, share", [(20, 0.5), (100, 0.95), (100, 0.99), (700, 0.99)])
def test_a_percentile_of_copies_has_the_interval_of_the_ranks_of_its_messages(trials, share):
    values = np.random.default_rng(trials).exponential(size=trials)

    interval = PercentileBounds(copies(trials, 5), np.repeat(values, 5), share).interval(0.95)

    assert interval == Ranks(np.sort(values), share).interval(0.95)


@pytest.mark.parametrize("usual, rare", [(0.0, 0.05), (0.05, 0.02), (0.3, 0.1)])
def test_the_bounds_cover_a_share_that_some_rare_trials_raise(usual, rare):
    """Most senders lose a share of their messages, and some lose all."""
    generator, clusters = np.random.default_rng(1), copies(30, 50)
    truth = rare + (1 - rare) * usual

    covered = 0
    for _ in range(400):
        hits = generator.binomial(50, np.where(generator.random(30) < rare, 1.0, usual))
        low, high = ShareBounds(clusters, hits.astype(float)).interval(0.95)
        covered += low <= truth <= high

    assert covered >= 0.95 * 400


def test_the_formula_of_periodic_waits_is_that_of_a_queue_with_random_phases():
    sources, period = 5, 12
    phases = np.sort(np.random.default_rng(1).uniform(0, period, (20_000, sources)))
    wait, waits = np.zeros(len(phases)), []
    gaps = np.diff(phases, append=phases[:, :1] + period)
    for gap in [*gaps.T, *gaps.T]:  # Lindley's recursion, of which the first period is a warm-up
        wait = np.maximum(wait + 1 - gap, 0)
        waits.append(wait)

    for time in (0.3, 0.9, 1.5):
        share = np.mean(np.array(waits[sources:]) > time)
        assert known_families.periodic_tail(sources, period, time) == pytest.approx(share, rel=0.08)


@pytest.mark.parametrize("most_rows, widest", [(tables.MOST_ROWS, 1.001), (2000, 2.5)])
def test_copies_do_not_make_a_loss_of_zero_more_certain(monkeypatch, most_rows, widest):
    """In a sample of the rows, the messages differ in their numbers of copies."""
    monkeypatch.setattr(tables, "MOST_ROWS", most_rows)
    scenario = {**LIMITED, "traffic.subscribers.count": 20, "require": "loss < 0.1%"}

    result = il.run({**scenario, "answer": ["loss", "delivery rate"]})

    bound = stats.binomtest(0, result.telemetry["sent_s"].nunique()).proportion_ci().high
    loss, delivery = (figure.evaluated[1].interval() for figure in result.answer.figures)
    assert known_answers.blocking(10 / 12, 10) < 0.999 * bound < loss.high < widest * bound
    assert delivery.low == pytest.approx(1 - loss.high)
    assert "(unreliable: " in result.answer.sentences[0]


@pytest.mark.parametrize(
    "condition",
    ["p99 latency < 30ms", "p99 telemetry.in-broker < 25ms", "loss < 5%"],
)
def test_one_run_of_two_periodic_senders_is_two_trials(condition):
    _, check = first_check(TWO_SENSORS, condition)

    assert check.passed and "only 2 phases" in check.caveat


def test_each_group_of_publishers_has_its_own_trials():
    groups = [{"count": 2, "interval": "100ms"}, {"arrivals": "poisson", "interval": "100ms"}]
    scenario = {**MESSAGE_LEVEL, "traffic": {"duration": "20s", "publishers": groups}}
    condition = "traffic.publishers[0] loss < 5% and traffic.publishers[1] loss < 5%"

    periodic, poisson = il.run({**scenario, "require": condition}).answer.checks[1]

    assert "phases" in periodic.caveat and not poisson.caveat


@pytest.mark.parametrize("condition", ["mean latency < 100ms", "p95 latency < 350ms"])
def test_a_single_sender_keeps_its_phase_against_a_beacon(condition):
    """The wait for the subscriber's beacon is uniform up to 500 ms, but the same in a whole run."""
    dozing = {"profile": "wifi", "listenInterval": "500ms", "sleepAfter": "50ms"}
    network = {"fidelity": "message", "links": [{"nodes": "subscriber*", **dozing}]}
    traffic = {"duration": "200s", "publishers": {"interval": "1s"}}

    _, check = first_check(
        {**UNMIXED, "seed": 4, "network": network, "traffic": traffic}, condition
    )

    assert check.passed and "only 1 phase," in check.caveat


def test_repetitions_that_lack_every_collision_give_a_percentile_no_narrow_interval(quick):
    scenario = {
        **TWO_SENSORS,
        "traffic.duration": "5s",
        "answer": ["median latency", "p99 latency"],
    }

    median, tail = il.sweep(scenario, repetitions=4, jobs=1).answer.figures

    assert 1 in median.ci95 and 1 not in tail.ci95
    assert tail.values[1] < 0.035 < tail.interval(1).high


def test_the_interval_of_a_mean_allows_for_collisions_that_the_run_lacks():
    busy = {**TWO_SENSORS, "traffic.publishers.interval": "50ms", "traffic.duration": "5s"}
    busy |= {"answer": ["mean latency"], "sweep": {"repetitions": 1}, **UNMIXED, "seed": 3}
    truth = known_answers.PATH + 0.02 * (1 + known_answers.periodic_wait(2, 2.5))

    value = il.run(busy).answer.figures[0].evaluated[1]

    assert value.number == pytest.approx(0.025, rel=0.01)  # no collision
    assert value.number < truth < value.interval().high


@pytest.mark.parametrize("is_periodic", [True, False])
def test_a_program_keeps_its_phase_if_its_gaps_are_equal(is_periodic):
    async def meter(node):
        while True:
            await node.sleep(0.1 if is_periodic else node.random.exponential(0.1))
            await node.publish("meter", "1", qos=1)

    devices = {"duration": "10s", "meter": {"program": meter, "count": 2}}

    _, check = first_check({**MESSAGE_LEVEL, "devices": devices}, "loss < 10%")

    assert check.passed and ("phases" in check.caveat) is is_periodic


@pytest.mark.long
@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_precision_repeats_periodic_senders_until_their_rare_collisions_show(fidelity):
    """One message in ten waits for over 10 ms."""
    publishers = {"count": 2, "interval": "100ms"}
    scenario = {**TWO_SENSORS, "traffic": {"duration": "1s", "publishers": publishers}}

    answer, check = first_check(
        {**scenario, "network.fidelity": fidelity}, "p95 latency < 28ms", precision=0.05
    )

    assert not check.passed and answer.runs[1] > 10
    assert answer.stage == f"{answer.runs[1]} runs of 1 s"


@pytest.mark.long
def test_runs_that_lack_every_collision_are_undecided():
    answer, check = first_check(
        {**TWO_SENSORS, "budget": "1s"}, "p99 latency < 30ms", precision=0.05
    )

    assert check.value == pytest.approx(0.025, rel=0.01) and check.is_undecided
    assert answer.sentences[0].startswith("Undecided")


@pytest.mark.long
def test_few_verdicts_about_the_drawn_families_are_wrong(tmp_path):
    rows = theory.run(tmp_path, None, range(7, 8), known_families.NAMES)

    verdicts = rows.dropna(subset="bound")
    wrong = verdicts[~theory.is_far(verdicts)].groupby("method")["is_wrong"].mean()
    far = verdicts[theory.is_far(verdicts) & (verdicts["method"] == theory.SETTLED)]
    assert wrong[theory.PLAIN] <= 0.03 and wrong[theory.PRECISE] <= 0.01
    assert wrong[theory.SETTLED] <= 0.03 and far["is_doubted"].mean() <= 0.05


def test_the_recursion_gives_the_mean_wait_of_an_md1_queue():
    gaps = np.random.default_rng(1).exponential(known_answers.SERVICE / 0.5, 200_000)

    waits = known_families.find_waits(np.cumsum(gaps)) / known_answers.SERVICE

    assert waits.mean() == pytest.approx(known_answers.mean_wait(0.5), rel=0.03)


def test_each_draw_of_the_families_has_other_parameters():
    first, second = (known_families.draw(random.Random(seed)) for seed in (1, 2))

    assert all(one.truths != other.truths for one, other in zip(first, second))


def bursts_of_readers(**keys):
    """A burst loads the server to 80 %, and two that overlap overload it."""
    steps = [
        {"from": "reader", "to": "server", "size": "60B"},
        {"from": "server", "time": "40ms", "to": "reader", "size": "60B"},
    ]
    arrivals = {"arrivals": "bursts", "interval": "50ms", "burstLength": "3s", "pause": "120s"}
    authentication = {
        "parties": {"reader": 2, "server": 1},
        **arrivals,
        "duration": "5min",
        "udp": {"retransmissionTimeout": "20s"},
        "schemes": {"ours": steps},
        **keys,
    }
    return {**MESSAGE_LEVEL, **UNMIXED, "seed": 2, "authentication": authentication}


def count_trials(scenario, term, **options):
    result = il.run({**MESSAGE_LEVEL, **scenario, "answer": [term]}, **options)
    return result, result.answer.figures[0].evaluated[1]


BURSTS = {"arrivals": "bursts", "interval": "100ms", "burstLength": "1s", "pause": "1000s"}


@pytest.mark.parametrize("has_draws", [True, False])
@pytest.mark.parametrize(
    "scenario, term, table, sender, begin",
    [
        (
            {"traffic": {"duration": "1h", "publishers": {"count": 3, **BURSTS}}},
            "p99 latency",
            *("telemetry", "publisher", "sent_s"),
        ),
        (
            bursts_of_readers(**BURSTS, duration="1h"),
            "p99 latency",
            *("authentications", "node", "start_s"),
        ),
    ],
)
def test_a_burst_is_one_trial(scenario, term, table, sender, begin, has_draws, monkeypatch):
    """A result of an earlier release has no draws."""
    if not has_draws:
        monkeypatch.setattr("iotledger._subjects.trials.DRAWS", "absent")

    result, value = count_trials(scenario, term)

    gaps = getattr(result, table).groupby(sender)[begin].diff()
    bursts = (~np.isclose(gaps, 0.1)).sum()
    assert value.trials == bursts < value.count / 4 and not value.has_phases


@pytest.mark.long
def test_a_run_in_partitions_has_the_draws_of_all_of_them(quick):
    """The partition of the first broker has no publisher."""
    traffic = {"duration": "1h", "publishers": {"count": 4, **BURSTS}}
    scenario = {**MESSAGE_LEVEL, "mqtt.bridgedBrokers": 2, "traffic": traffic}
    scenario |= {"network.topology.type": "star", "network.trunk.delay": "10ms"}

    whole, cut = (il.sweep(scenario, cores=cores).draws for cores in (None, 1))

    assert len(whole) > 4 and sorted(cut["node"]) == sorted(whole["node"])


@pytest.mark.long
def test_the_bursts_of_key_verification_are_trials():
    keys = {"devices": 3, "registration": "provisioned", "payload": "100B", "duration": "1h"}

    result, value = count_trials({"keyVerification": {**keys, **BURSTS}}, "p99 pubcheck latency")

    assert set(result.draws["kind"]) == {"burst"}
    assert value.trials == (len(result.draws) - 3) < value.count / 4  # the last lie beyond the end


def test_the_mean_of_bursts_allows_for_an_overlap_that_the_run_lacks():
    """By Lindley's recursion, the mean latency is 88 ms. Without an overlap, it is 50 ms."""
    _, value = count_trials(bursts_of_readers(), "mean latency")
    _, alone = count_trials(bursts_of_readers(parties={"reader": 1, "server": 1}), "mean latency")

    assert value.number < 0.051 and 0.088 < value.interval().high < 0.5
    assert alone.interval().high < 0.051


@pytest.mark.long
@pytest.mark.parametrize("seed", [3, 5])
def test_precision_gives_no_yes_for_the_mean_of_lucky_bursts(seed):
    scenario = {**bursts_of_readers(), "seed": seed}

    _, check = first_check(scenario, "mean latency < 65ms", precision=0.05)

    assert not check.passed


@pytest.mark.long
def test_precision_does_not_take_fifty_lucky_bursts_for_thousands_of_trials():
    """By Lindley's recursion, the p99 latency is 1.28 s. The first ten runs have no overlap."""
    answer, check = first_check(bursts_of_readers(), "p99 latency < 100ms", precision=0.05)

    assert not check.passed and not answer.sentences[0].startswith("Yes")


@pytest.mark.long
def test_precision_only_repeats_a_storm():
    """The 100 first authentications take up to 2 s, and are a quarter of all: the p95 is 1.7 s."""
    storm = bursts_of_readers(arrivals="poisson", interval="10s", duration="30s", startSpread="0s")
    keys = storm["authentication"]
    del keys["burstLength"], keys["pause"]
    keys["parties"]["reader"], keys["schemes"]["ours"][1]["time"] = 100, "20ms"

    answer = il.run({**storm, "answer": ["p95 latency"]}, precision=0.05).answer

    assert answer.stage.endswith("runs of 30 s")
    assert answer.figures[0].values[1] == pytest.approx(1.7, rel=0.1)


def test_each_random_sleep_of_a_program_is_a_trial_and_so_is_each_reply():
    async def thermostat(node):
        await node.subscribe(f"set/{node.number}", qos=1)
        while True:
            await node.sleep(node.random.exponential(2))
            with node.operation("ask", timeout="1s"):
                node.publish("ask", node.number, qos=1)
                await node.receive()

    async def controller(node):
        await node.subscribe("ask", qos=1)
        while request := await node.receive():
            await node.compute("10ms")
            node.publish(f"set/{request.text}", "21.5", qos=1)

    devices = {
        "duration": "14s",
        "thermostat": {"program": thermostat, "count": 100, "startDelay": "2s"},
        "controller": {"program": controller},
    }
    condition = "ask loss < 1% and controller loss < 5%"

    result = il.run({**MESSAGE_LEVEL, "devices": devices, "require": condition})

    assert [(check.passed, check.caveat) for check in result.answer.checks[1]] == [(True, "")] * 2
    assert set(result.draws["kind"]) == {"sleep", "message"}


@pytest.mark.parametrize("jitter, expected", [(0.0, 2), (0.001, 2), (0.025, 2 * 200 / 12)])
def test_sleeps_that_vary_little_give_a_trial_once_they_have_moved_the_phase(jitter, expected):
    """Sleeps of 100 ± 25 ms have a deviation of 14.4 ms, so 12 of them have one of 50 ms."""

    async def meter(node):
        while True:
            node.publish("meter", node.random.random(), qos=1)
            await node.sleep(0.1 + node.random.uniform(-jitter, jitter))

    devices = {"duration": "20s", "startSpread": "0s", "meter": {"program": meter, "count": 2}}

    _, value = count_trials({"devices": devices}, "p99 meter.publish latency")

    assert value.trials == pytest.approx(expected, rel=0.15) and value.has_phases is (expected == 2)


@pytest.mark.long
@pytest.mark.parametrize("is_random", [True, False])
def test_the_gaps_of_a_plug_in_and_deep_sleeps_are_draws_if_they_are_random(is_random):
    def gaps(node):
        while True:
            yield node.random.exponential(10) if is_random else 10

    async def meter(node):
        while True:
            await node.deep_sleep(node.random.exponential(10) if is_random else 10)
            await node.connect()
            await node.publish("meter", "1", qos=1)

    traffic = {"duration": "10min", "publishers": {"arrivals": gaps}}
    devices = {"duration": "10min", "meter": {"program": meter}}

    for scenario, term in (
        ({"traffic": traffic}, "p99 latency"),
        ({"devices": devices}, "p99 meter.publish latency"),
    ):
        _, value = count_trials(scenario, term)

        assert value.count > 30 and value.trials == (value.count if is_random else 1)
