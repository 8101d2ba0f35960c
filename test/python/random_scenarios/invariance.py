# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Changes to a steady scenario that must not change a verdict: `python3 -m` this with a NUMBER.

It prints what is wrong, and then has the exit code 1.
"""

from __future__ import annotations

import math
import random
import sys
from dataclasses import dataclass, replace
from typing import Any, Iterator

import iotledger as il
from iotledger._evaluation import conditions
from iotledger._evaluation.intervals import PRINTED
from iotledger._judging import gate

from .draw import Settings, to_yaml

# The bounds are a value multiplied and divided by a margin. One more node adds 10 % of load at
# most, and the caveats cover chance, so neither explains a factor of 2. Names and sampling do not
# change what happens, so their margin is narrow.
MARGIN, NARROW_MARGIN = 2.0, 1.1
LEAST_LOSS = 0.05  # the bound on a loss that is 0
SENSITIVE = 0.5  # utilization above which one more node really may double the waits
LONGER = 4
REFERENCE_RUN = 1_000_000  # a run number that `precision` never reaches
TERMS = (
    "mean latency",
    "median latency",
    "p95 latency",
    "steady p95 latency",
    "loss",
    "steady loss",
    "throughput",
    "steady throughput",
    "cpu",
    "core",
    "link",
)


@dataclass(frozen=True)
class Steady:
    """A scenario with a constant load, from sensors or from the clients of a ledger."""

    seed: int
    is_ledger: bool
    nodes: int
    duration: int  # [s]
    interval: float  # [s] between two operations of a node
    is_random: bool
    others: Settings
    name: str = "alpha"
    sampling: str = "1s"

    def settings(self) -> Settings:
        """Return the scenario's keys."""
        common = {
            "seed": self.seed,
            "network.fidelity": "message",
            "crypto.execution": "modelled",
            "results.interval": self.sampling,
            **self.others,
        }
        if self.is_ledger:
            control = {
                "type": "poisson" if self.is_random else "fixed-rate",
                "opts": {"tps": self.nodes / self.interval},
            }
            only_round = {
                "label": self.name,
                "operation": "CreateAsset",
                "txDuration": self.duration,
                "rateControl": control,
            }
            return {**common, "workload.clients": self.nodes, "workload.rounds": [only_round]}
        publishers = {
            "name": self.name,
            "count": self.nodes,
            "interval": f"{self.interval}s",
            "arrivals": "poisson" if self.is_random else "periodic",
        }
        duration = f"{self.duration}s"
        return {**common, "traffic.duration": duration, "traffic.publishers": [publishers]}


def draw(source: random.Random) -> Steady:
    """Return a random steady scenario. Some are too short to be reliable, or overloaded."""
    is_ledger = source.random() < 0.25
    others: dict[str, Any] = {"network.link.delay": source.choice(("1ms", "20ms", "200ms"))}
    if is_ledger:
        others["fabric.orderers"] = 1
        others["fabric.BatchTimeout"] = source.choice(("200ms", "2s"))
    else:
        others["network.transport"] = source.choice(("tcp", "tls"))
        others["network.link.rate"] = source.choice(("20kbps", "250kbps", "100Mbps"))
        others["mqtt.qos"] = source.randint(0, 2)
    if source.random() < 0.3:
        others["results.warmUp"] = source.choice(("0s", "2s"))
    return Steady(
        seed=source.randint(1, 10**6),
        is_ledger=is_ledger,
        nodes=source.randint(10, 14),
        duration=source.choice((5, 15) if is_ledger else (5, 20, 60)),
        interval=source.choice((2, 5) if is_ledger else (0.5, 2, 10)),
        is_random=source.random() < 0.5,
        others=others,
    )


def _run(settings: Settings, run: int = 1) -> il.Result:
    stored = il.Scenario.parse(to_yaml(settings)).to_yaml()  # which may have unused values
    return il.run(il.Scenario.parse(stored), run)


def _check(result: il.Result, condition: str) -> gate.Check:
    (check,) = gate.judge(result._evaluator, conditions.parse(condition))[1]
    return check


def _value(result: il.Result, term: str) -> float:
    return _check(result, f"{term} <= 0").value


def _conditions(result: il.Result, margin: float) -> Iterator[str]:
    """Yield a condition that is met by a margin, and one that is missed by it, for each term."""
    for term in TERMS:
        value = _value(result, term)
        unit = "s" if term.endswith("latency") else ""
        if term.endswith("loss") and value == 0:
            yield f"{term} < {LEAST_LOSS}"
        for bound in (value * margin, value / margin) if 0 < value < math.inf else ():
            if term.endswith("throughput"):
                yield f"{term} > {bound:.12f}"
            elif unit or bound < 1:
                yield f"{term} < {bound:.12f}{unit}"


def find_changed_verdicts(steady: Steady, sampling: str, run: int = 1) -> Iterator[str]:
    """Yield each verdict that is not called unreliable, and that an irrelevant change reverses."""
    first = _run(steady.settings(), run)
    changes = {
        "a longer run": (replace(steady, duration=LONGER * steady.duration), MARGIN),
        "another sampling interval": (replace(steady, sampling=sampling), NARROW_MARGIN),
        "another name": (replace(steady, name="omega"), NARROW_MARGIN),
    }
    if not any(_value(first, term) > SENSITIVE for term in ("core", "link")):
        changes["one more node"] = replace(steady, nodes=steady.nodes + 1), MARGIN
    for change, (changed, margin) in changes.items():
        second = _run(changed.settings(), run)
        for condition in _conditions(first, margin):
            before, after = _check(first, condition), _check(second, condition)
            if before.caveat or before.passed == after.passed:
                continue
            if after.caveat and changed.nodes != steady.nodes:  # a longer run has to settle it
                longer = replace(changed, duration=LONGER * changed.duration)
                after = _check(_run(longer.settings(), run), condition)
            if before.passed != after.passed:
                yield (
                    f"{change} changes a verdict: {condition}, with {before.judged} and then "
                    f"{after.error or after.judged}"
                )


def find_wrong_decisions(steady: Steady, term: str) -> Iterator[str]:
    """Yield each verdict of `precision` that one long, independent run clearly contradicts."""
    longer = replace(steady, duration=LONGER**2 * steady.duration)
    reference = _run(longer.settings(), REFERENCE_RUN)
    for condition in _conditions(reference, MARGIN):
        expected = _check(reference, condition)
        if condition.startswith(term) and not expected.caveat:
            asking = {"require": condition, "precision": "5%", "budget": "3s"}
            (check,) = _run({**steady.settings(), **asking}).answer.checks[1]
            if not (check.is_undecided or check.overload or check.passed == expected.passed):
                yield f"precision decides {condition} with {check.judged}, not {expected.judged}"


def find_added_certainty(steady: Steady) -> Iterator[str]:
    """Yield a fault if copies, or further periods, narrow the interval of a loss of zero."""

    def bound(settings: Settings) -> float:
        result = _run({**settings, "answer": "loss"})
        value = result.answer.figures[0].evaluated[1]
        return math.nan if value.number else value.chance(PRINTED).high

    first = bound(steady.settings())
    changes = {"further subscribers": {**steady.settings(), "traffic.subscribers": {"count": 5}}}
    if not steady.is_random and steady.duration >= steady.interval:
        changes["further periods"] = replace(steady, duration=LONGER * steady.duration).settings()
    for change, settings in changes.items():
        second = bound(settings)
        if second * MARGIN < first:
            yield f"{change} lower the bound of a loss of zero from {first} to {second}"


def find_wrong_winner(steady: Steady) -> Iterator[str]:
    """Yield a fault if a sweep's best points lack the one with the lowest latency in its rows."""
    scenario = il.Scenario.parse(to_yaml({**steady.settings(), "answer": "mean latency"}))
    scenario.set("best", "lowest mean latency")
    key = "hosts.peer.speed" if steady.is_ledger else "hosts.broker.speed"
    result = il.sweep(scenario, {key: [1, 4, 2]}, jobs=1)
    if steady.is_ledger:
        rows = result.transactions.query("code == 'VALID'")
    else:
        rows = result.telemetry.query("outcome == 'ok'")
    answer = result.answer
    means = rows[~rows["point"].isin(answer.overloaded)].groupby("point")["latency_s"].mean()
    is_stated = "without significantly more failures" in " ".join(answer.sentences)
    if len(means) and means.idxmin() not in answer.chosen and not is_stated:
        yield f"the sweep over {key} has the mean latencies {means.tolist()}, but says: {answer}"


def find_improvements(steady: Steady, fault: dict[str, str], length: int) -> Iterator[str]:
    """Yield what is better after a longer outage than after one of some seconds.

    Clients retry at intervals, so the wait after an outage may well be shorter. What must not be
    shorter is the time from its start until the recovery.
    """
    found = []
    for seconds in (length, LONGER * length):
        faults = [{**fault, "at": f"{steady.duration / 3:.3f}s", "duration": f"{seconds}s"}]
        result = _run({**steady.settings(), "faults": faults})
        recovery = seconds + _value(result, "max outage.heard")
        found.append({"loss": _check(result, "loss <= 0").judged, "recovery time": recovery})
    for name, shorter in found[0].items():
        if found[1][name] < shorter / NARROW_MARGIN:
            yield f"a longer outage improves the {name}: {fault}, {length} s: {found}"


def find_faults(number: int) -> list[str]:
    """Return what is wrong with the steady scenario of a number, followed by that scenario."""
    source = random.Random(number)
    steady = draw(source)
    sampling = source.choice(("100ms", "7s", "1000s"))
    faults = list(find_changed_verdicts(steady, sampling))
    if faults and steady.is_random:
        # A caveat covers chance with 95 % confidence, so an unlucky run alone is no fault.
        if not any(find_changed_verdicts(steady, sampling, run=2)):
            faults = []
    if not steady.is_ledger:
        fault = {
            "type": source.choice(("crash", "stop", "link-down")),
            "node": source.choice(("broker", "subscriber1", f"publisher1.{steady.name}")),
        }
        faults += find_improvements(steady, fault, source.choice((1, 5, 20)))
        faults += find_added_certainty(steady)
    if source.random() < 0.25:
        faults += find_wrong_decisions(steady, source.choice(TERMS))
    if number % 4 == 3:
        faults += find_wrong_winner(steady)
    return [*faults, to_yaml(steady.settings())] if faults else []


if __name__ == "__main__":
    lines = find_faults(int(sys.argv[1]))
    print(*lines, sep="\n")
    sys.exit(bool(lines))
