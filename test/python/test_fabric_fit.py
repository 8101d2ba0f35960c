# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The arithmetic of `calibrate --fabric`, against networks that are formulas. Nothing is simulated.
"""

import math

import numpy as np
import pandas as pd
import pytest

from iotledger._calibrate import fabric_fit, fabric_round_figures
from iotledger._calibrate.fabric_costs import COSTS, DELAY
from iotledger._calibrate.fabric_loads import Figure, Use
from iotledger._calibrate.fabric_log_figures import LogFigures
from iotledger._measured.caliper_report import Round
from iotledger._measured.peer_log import read_peer_log

NAMES = [cost.name for cost in COSTS]
# Durations [ms] by the factors of the costs, and the added delay.
LOG = {
    "validation": lambda c: 20 * c["validation"],
    "commit": lambda c: 3 * c["commit"] + 2 * c["disk"],
    "chaincode": lambda c: c["chaincode"] + 0.5 * c["endorsement"],
    "ProcessProposal": lambda c: c["chaincode"] + 2 * c["endorsement"],
    "Endorse": lambda c: 2 * c["chaincode"] + 5 * c["endorsement"] + 4 * (1 + c["delay"]),
    "Submit": lambda c: c["ordering"] + 0.5 * c["endorsement"] + 4 * (1 + c["delay"]),
}
# A server with 200 arrivals per second for a minute: M/M/1 below saturation, and a growing queue
# above it.
REPORT = {
    "throughput": lambda c: min(200, 500 / c["validation"]),
    "latency": lambda c: min(1 / max(500 / c["validation"] - 200, 1e-9), 0.3)
    + 30 * max(200 * c["validation"] / 500 - 1, 0),
}

# Two equal rounds. A stall in the second grows faster than a peer's costs.
ROUNDS = {
    "first": lambda c: 80 + 25 * of_peer(c) + 13 * c["ordering"] + 12 * c["delay"],
    "second": lambda c: ROUNDS["first"](c) + 13 * of_peer(c) ** 2,
}


def of_peer(costs):
    return np.dot([0.4, 0.3, 0.25, 0.05], [costs[cost.name] for cost in COSTS if cost.is_of_peer])


class Formulas:
    repetitions = 4

    def __init__(self, formulas, noise=0.0, seed=1):
        self._formulas, self._noise, self._random = formulas, noise, np.random.default_rng(seed)

    def at(self, costs):
        costs = {**dict.fromkeys(NAMES, 1.0), "delay": 0.0, **costs}
        values = np.array([formula(costs) for formula in self._formulas.values()])
        return values * np.exp(self._random.normal(0, self._noise, len(values)))

    def simulate(self, changes):
        return self.at({**dict(zip(NAMES, np.exp(changes))), "delay": changes[DELAY]})

    def probe(self, changes):
        return [self.simulate(change) for change in changes]


def fit(formulas, real, noise=0.0, use=Use.FITTED):
    network = Formulas(formulas, noise)
    figures = [
        Figure(
            name, use if place else Use.FITTED, value, "1/s" if name == "throughput" else "s", 0.05
        )
        for place, (name, value) in enumerate(zip(formulas, network.at(real)))
    ]
    found = fabric_fit.fit(figures, network, -1.0, lambda _: None)
    return (
        {**dict(zip(NAMES, np.exp(found.changes))), "delay": found.changes[DELAY]},
        {name for name, is_determined in zip(NAMES, found.is_determined) if is_determined},
    )


@pytest.mark.long
@pytest.mark.newest
@pytest.mark.parametrize(
    "real",
    [
        {},
        dict.fromkeys(("validation", "commit", "endorsement", "chaincode"), 2.0),
        {"validation": 0.3},
        {"disk": 10},
        {"chaincode": 8},
        {"delay": -0.9},
        {"validation": 12, "delay": 3},
    ],
    ids=str,
)
def test_the_costs_that_differ_are_found_and_no_others(real):
    costs, _ = fit(LOG, real, noise=0.01)

    assert costs == pytest.approx({**dict.fromkeys(NAMES, 1.0), "delay": 0.0, **real}, rel=0.1)


@pytest.mark.long
@pytest.mark.newest
def test_costs_that_no_figure_depends_on_or_that_only_appear_as_a_sum_are_not_determined():
    _, determined = fit(LOG, {"validation": 2})

    assert "validation" in determined and not determined & {"client", "waking", "disk"}


@pytest.mark.long
@pytest.mark.newest
@pytest.mark.parametrize("factor", [4, 10])
def test_a_network_that_is_saturated_only_in_reality_is_found(factor):
    costs, _ = fit(REPORT, {"validation": factor})

    assert costs["validation"] == pytest.approx(factor, rel=0.05)


@pytest.mark.long
@pytest.mark.newest
@pytest.mark.parametrize("seed", range(4))
def test_rough_slopes_do_not_lead_to_costs_that_stall_one_of_two_equal_rounds(seed):
    measured = [230, 210]
    figures = [Figure(name, Use.FITTED, value, "s", 0.05) for name, value in zip(ROUNDS, measured)]

    found = fabric_fit.fit(figures, Formulas(ROUNDS, [0.005, 0.02], seed), 0, lambda _: None)

    assert Formulas(ROUNDS).simulate(found.changes) == pytest.approx(measured, rel=0.25)


def test_a_short_step_that_makes_the_fit_worse_is_taken_back(monkeypatch):
    monkeypatch.setattr(fabric_fit, "STEPS", 1)
    # The slopes show neither the step at 1.1 nor anything behind it.
    formulas = {"latency": lambda c: c["validation"] + (0.4 if c["validation"] > 1.1 else 0)}
    figures = [Figure("latency", Use.FITTED, 1.25, "s", 0.05)]

    assert not fabric_fit.fit(figures, Formulas(formulas), 0, lambda _: None).changes.any()


@pytest.mark.parametrize("loads", ["aaaa", "aabb", "abcd"])
@pytest.mark.parametrize("timeout", [0, 1])
def test_only_more_measurements_average_out_the_drift_of_the_networks_speed(loads, timeout):
    """The variance of a mean under one-way random effects. A timeout does not drift."""
    formulas = {place: lambda c: timeout + c["ordering"] for place in range(len(loads))}
    figures = [Figure("latency", Use.FITTED, timeout + 1, "s", 0.04, load) for load in loads]

    found = fabric_fit.fit(figures, Formulas(formulas), 0, lambda _: None)

    of_figure = (0.04 * (timeout + 1)) ** 2 * (1 + 1 / Formulas.repetitions)
    variance = of_figure / len(loads) + 0.1**2 / len(set(loads))
    assert found.deviations[NAMES.index("ordering")] == pytest.approx(variance**0.5, rel=0.01)


def test_a_fit_that_runs_out_of_steps_determines_nothing(monkeypatch):
    monkeypatch.setattr(fabric_fit, "STEPS", 1)

    assert fit(LOG, {"validation": 100})[1] == set()


def test_held_out_figures_do_not_move_the_fit():
    costs, _ = fit(LOG, {"chaincode": 8, "delay": 10}, use=Use.HELD_OUT)

    assert costs == {**dict.fromkeys(NAMES, 1.0), "delay": 0.0}


def write_log(path, blocks):
    """@param blocks the transactions, validation time and commit time [ms] of each"""
    path.parent.mkdir(exist_ok=True)
    lines = []
    for number, (size, validation, commit) in enumerate(blocks, 1):
        prefix = f"2026-01-01 00:00:00.{number:03} UTC INFO [a] b -> [c]"
        lines += [
            f"{prefix} Validated block [{number}] in {int(validation)}ms\n",
            f"{prefix} Committed block [{number}] with {size} transaction(s) in {int(commit)}ms\n",
        ]
    path.write_text("".join(lines))
    return path


def test_rounding_down_and_a_stall_do_not_bias_a_typical_duration(tmp_path):
    random = np.random.default_rng(1)
    blocks = [(10, 500 if number % 50 == 0 else 20, random.uniform(1, 4)) for number in range(900)]

    log = read_peer_log(write_log(tmp_path / "a.log", blocks))

    figures = {figure.key: figure.value for figure in LogFigures([log], []).figures}

    assert figures["commit per block, mean", Use.FITTED] == pytest.approx(2.5e-3, rel=0.03)
    assert figures["validation per block, typical", Use.FITTED] == pytest.approx(20.5e-3)
    assert figures["validation per block, mean", Use.FITTED] == pytest.approx(30.1e-3, rel=0.01)


@pytest.mark.parametrize(
    "line, seconds",
    [
        ("finished chaincode: basic duration: 1ms channel=c txID=1", 1.5e-3),
        ('[c][1234abcd] Exit chaincode: name:"basic"  (1ms)', 1e-3),
    ],
)
def test_only_a_duration_that_was_rounded_down_gets_half_a_millisecond(line, seconds, tmp_path):
    (tmp_path / "a.log").write_text(
        "".join(
            f"2026-01-01 00:00:00.{number:03} UTC [endorser] callChaincode -> INFO 020 {line}\n"
            for number in range(9)
        )
    )

    assert LogFigures([read_peer_log(tmp_path / "a.log")], []).figures[0].value == pytest.approx(
        seconds
    )


def test_simulated_blocks_are_compared_at_the_size_of_the_real_ones(tmp_path):
    real = LogFigures(
        [read_peer_log(write_log(tmp_path / "a.log", [(30, 2 + 30, 5)] * 30))], ["peer1"]
    )
    write_log(tmp_path / "peer-logs" / "peer1.log", [(size, 2 + size, 5) for size in range(10, 30)])

    simulated = real.measure(tmp_path)

    for figure in real.figures:
        assert simulated[figure.key] == pytest.approx(
            19.5 if figure.use == Use.LOAD else figure.value
        )


def make_transactions(sent, ended, blocks=math.nan):
    times = {"submit_s": sent, "end_s": ended, "latency_s": ended - sent}
    return pd.DataFrame({**times, "block": blocks, "code": "VALID"})


def test_the_last_block_of_a_shortened_round_waits_for_its_timeout_only_once():
    def cut(count):
        """500 arrivals per second in blocks of 200. The rest waits for a timeout of 2 s."""
        numbers = np.arange(count)
        blocks = numbers // 200
        is_full = blocks < count // 200
        ended = (blocks * 200 + np.where(is_full, 199, 1000)) / 500
        return make_transactions(numbers / 500, ended, blocks)

    short, whole = cut(1100), cut(50_100)

    found = fabric_round_figures._lengthen(
        short, 50_100, {"mean latency": short["latency_s"].mean(), "maximum latency": 2}
    )

    assert found["mean latency"] == pytest.approx(whole["latency_s"].mean(), rel=0.01)


@pytest.mark.parametrize("capacity", [1000, 50])
def test_a_shortened_round_is_extrapolated_as_a_queue_grows(capacity):
    def serve(count):
        """100 arrivals per second at a server, and then a delay of 0.5 s."""
        sent = np.arange(count) / 100
        ended = np.maximum(sent, np.arange(count) / capacity) + 0.5
        return make_transactions(sent, ended)

    short, whole = serve(600), serve(6000)

    found = fabric_round_figures._lengthen(
        short,
        6000,
        {"mean latency": short["latency_s"].mean(), "maximum latency": short["latency_s"].max()},
    )

    assert found == pytest.approx(
        {
            "mean latency": whole["latency_s"].mean(),
            "throughput": 6000 / whole["end_s"].max(),
            "maximum latency": whole["latency_s"].max(),
        },
        rel=0.01,
    )


@pytest.mark.parametrize(
    "count, asked, held_out",
    [
        (5, None, {"1: mean latency", "1: throughput", "4: mean latency"}),
        (5, ["0"], {"0: mean latency", "0: throughput"}),
        (1, None, {"0: minimum latency", "0: maximum latency"}),
    ],
)
def test_a_part_of_a_report_is_held_out(count, asked, held_out):
    rounds = {
        str(number): Round(str(number), 100, 0, 10, 0.9, 0.1, 0.5, 10, 0.01)
        for number in range(count)
    }

    figures = fabric_round_figures.RoundFigures(rounds, ["4"], asked, is_alone=True).figures

    assert {figure.name for figure in figures if figure.use == Use.HELD_OUT} == held_out
    assert all(
        math.isfinite(figure.uncertainty) and figure.name not in held_out
        for figure in figures
        if figure.use == Use.FITTED
    )


def test_an_extrapolated_throughput_is_the_send_rate_of_workers_that_send_together():
    sent = np.arange(80) // 4 * 0.4
    short = make_transactions(sent, sent + 1)

    found = fabric_round_figures._lengthen(short, 50_000, {"mean latency": 1, "maximum latency": 1})

    assert found["throughput"] == pytest.approx(10, rel=0.001)
