# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Without `precision`, a verdict that may be wrong is marked, by textbook intervals."""

import numpy as np
import pytest

import iotledger as il
from iotledger._compare import ratios
from iotledger._evaluation.intervals import Ranks, Spread
from iotledger.reproduce import known_answers

KNOWN = {known.name: known.scenario for known in known_answers.all_known()}
# An M/D/1 queue at 86 % load on a link, whose mean latency is 179 ms.
KNOWN["link"] = {
    "network": {"fidelity": "message", "link": {"rate": "200kbps", "delay": "1ms"}},
    "traffic.duration": "60s",
    "traffic.publishers": {"arrivals": "poisson", "interval": "50ms", "payload": "1000B"},
}
SPECK = {"type": "degrade", "node": "subscriber1", "at": "1s", "until": "1.001s", "delay": "1us"}
KNOWN["link with a fault"] = {**KNOWN["link"], "faults": [SPECK]}
long = pytest.mark.long


def with_draws(name, seed):
    """Return a known scenario with a seed that was chosen for its unmixed numbers."""
    return {**KNOWN[name], "seed": seed, "mixSeed": False}


def test_rare_events_have_the_exact_bounds():
    assert tuple(Spread(0.0, trials=100).interval(0.95)) == pytest.approx(
        (0, 1 - 0.025 ** (1 / 100))
    )
    assert tuple(Spread(1.0, trials=5).interval(0.95)) == pytest.approx((0.025 ** (1 / 5), 1))
    assert tuple(Spread(0.0, exposure=2).interval(0.95)) == pytest.approx((0, -np.log(0.025) / 2))
    assert Spread(1.0, exposure=1).interval(0.95).low == pytest.approx(-np.log(0.975))


def test_a_percentile_is_bounded_by_the_ranks_of_the_binomial_distribution():
    assert tuple(Ranks(np.arange(1, 101), 0.5).interval(0.95)) == (40, 61)
    assert 0.99**368 < 0.025 < 0.99**367
    assert Ranks(np.arange(1, 369), 0.99).interval(0.95).high == 368
    assert Ranks(np.arange(1, 368), 0.99).interval(0.95).high == np.inf


def test_the_interval_of_skewed_batches_covers_their_mean_and_stays_above_zero():
    draws = np.random.default_rng(1).gamma(4, 1 / 4, (1000, 5))
    lows, highs = np.transpose(
        [tuple(Spread.of(row.mean(), "mean", row, [1] * 5).interval(0.95)) for row in draws]
    )

    assert ((lows < 1) & (1 < highs)).mean() == pytest.approx(0.95, abs=0.02)
    assert lows.min() >= 0


def test_holm_finds_a_difference_among_equal_rows_in_5_percent_of_the_cases():
    draws = np.random.default_rng(1).normal(10, 1, (1000, 7, 2, 5)).tolist()
    found = 0
    for rows in draws:
        p_values = [ratios.of_pairs(a, b).p_value for a, b in rows]
        found += min(p_values) < ratios.holm_limit(p_values)

    assert 30 < found < 65
    assert ratios.holm_limit([0.01, 0.04, 0.03, 0.005]) == 0.03


def test_the_formulas_agree_with_the_recursion_of_lindley():
    steps = np.cumsum(1 - np.random.default_rng(1).exponential(1 / 0.7, 1_000_000))
    waits = steps - np.minimum.accumulate(steps)

    assert known_answers.mean_wait(0.7) == pytest.approx(waits.mean(), rel=0.02)
    assert known_answers.wait_quantile(0.7, 0.95) == pytest.approx(np.quantile(waits, 0.95), 0.02)


@long
@pytest.mark.parametrize(
    "name, condition, truth",
    [
        ("link", "mean latency < 160ms", False),
        ("link with a fault", "mean latency < 160ms", False),
        ("batcher", "mean latency < 950s", False),
        ("bursts", "throughput > 0.4", True),
        ("outage", "loss < 6%", False),
        ("periodic-80", "mean latency < 42ms", False),
        ("rare-loss", "loss < 0.001%", False),
    ],
)
def test_few_seeds_get_a_wrong_verdict_without_a_mark(quick, name, condition, truth):
    answer = il.sweep({**KNOWN[name], "require": condition}, {"seed": range(1051, 1081)}).answer

    wrong = [check for check, in answer.checks.values() if check.passed != truth]
    assert wrong
    assert sum(not check.caveat for check in wrong) <= 3


@long
def test_the_worst_run_is_marked_if_the_pooled_loss_may_pass(quick):
    asked = {**with_draws("rare-loss", 1214), "require": "loss < 0.23%"}

    answer = il.sweep(asked, repetitions=5).answer

    assert answer.is_met is False and "--precision" in answer.sentences[0]
    assert "±" not in answer.table.rows[0][0]


@long
def test_repetitions_of_a_short_round_say_that_it_is_short(quick):
    answer = il.sweep(with_draws("fabric-size", 1227), repetitions=5).answer

    assert "too short" in " ".join(answer.warnings)


@long
def test_overload_is_shown_by_run_compare_and_sensitivity():
    asked = {**KNOWN["md1-105"], "answer": ["throughput"]}
    result = il.run(asked)
    study = il.sensitivity(KNOWN["md1-70"], vary={"hosts.broker.speed": [0.5]}, repetitions=2)

    assert result.answer.sentences[0].startswith("It is overloaded: ")
    assert "is overloaded" in il.compare(il.run(KNOWN["md1-70"]), result).answer().sentences[-1]
    assert "A queue" in str(study)


@long
def test_one_lucky_row_makes_no_significant_difference(quick):
    a, b = (il.sweep(with_draws("outage", seed), repetitions=5) for seed in (1219, 1222))
    comparison = il.compare(a, b)

    assert comparison.select()["p_value"].min() < 0.05
    assert comparison.answer().verdict != "significant difference"


@long
def test_the_shortest_life_of_identical_nodes_approaches_the_mean(quick):
    link = {"profile": "nb-iot", "psm": True, "releaseAssistance": True}
    meters = {"count": 100, "interval": "15min", "payload": "50B", "qos": 1, "sleep": True}
    asked = {
        "answer": ["battery life", "mean battery life"],
        "network": {"fidelity": "message", "transport": "tls", "link": link},
        "hosts.publisher": {"profile": "nrf9160", "battery": "19Ah"},
        "traffic": {"duration": "90min", "publishers": meters},
    }

    plain, precise = il.run(asked).answer, il.run(asked, precision="5%").answer

    assert "uncertain" in plain.warnings[0] and "days" not in plain.trust.text
    shortest, mean = (figure.values[1] for figure in precise.figures)
    assert plain.figures[0].values[1] < 0.95 * mean < shortest


def test_a_few_values_bound_no_high_percentile_and_an_observed_maximum_is_certain():
    asked = {"traffic": {"duration": "20s", "publishers": {"interval": "1s"}}}

    (check,) = il.run({**asked, "require": "p99.9 latency < 50ms"}).answer.checks[1]

    assert check.passed and "only 1 phase," in check.caveat
    assert Spread.of(9.0, "max", [1, 9, 4], [1] * 3).interval(0.95).low == 9


def test_a_scheduled_outage_is_not_taken_for_chance():
    (check,) = il.run({**KNOWN["outage"], "require": "loss < 2%"}).answer.checks[1]

    assert not check.passed and not check.caveat
