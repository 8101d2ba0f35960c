# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`reproduce theory`: how often intervals and verdicts are wrong where the truth is known."""

from __future__ import annotations

import math
import random
import sys
import tempfile
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Iterator, Sequence

import pandas as pd

from .. import _core
from .._base.heading import read_heading
from .._base.text import digits, percent, print_table
from .._evaluation import conditions, evaluator
from .._evaluation.intervals import PRINTED
from .._find import limits
from .._judging.judgment import Judgment, Verdict, judge
from .._results import merge
from .._runs import counted_work, precision, sweeps
from .._runs.fork_server import SERVERS
from .._runs.inquiry import Budget, Inquiry
from .._runs.scenario import Scenario
from .._runs.stages import Stage, Study, find_need
from .._runs.sweeps import Plan
from .._store import manifest
from .._subjects.tables import Tables
from . import known_answers, known_families
from .known_answers import Known

FACTORS = (0.5, 0.8, 0.9, 1.1, 1.25, 2.0)  # of the truth, which give the bounds: hard on purpose
FAR_FACTORS = (1 / 3, 3.0)  # which give the bounds at which a verdict should need no mark
OVERLOAD_BOUNDS = (1.0, 2.0, 3.0, 5.0, 10.0, 20.0)  # [s] where the truth is infinite
PLAIN_RUNS = 10  # for each study with `precision`, which costs far more
RUNS_OF_DRAW = PLAIN_RUNS + _core.MOST_RUNS_OF_SWEEP  # the run numbers that each draw may use
LAST_DRAW = 2**31 // RUNS_OF_DRAW - 1
NEGLECTED = 1e-6  # share of a truth: the formulas omit the microseconds of a packet on its link
PRECISION = "5%"
PLAIN, SETTLED, PRECISE, FIND = "plain run", "with further runs", "--precision", "find --precision"


@dataclass(frozen=True)
class Observation:
    """A row of theory.csv: an interval, or the verdict on a bound."""

    method: str
    scenario: str
    load: float
    seed: int
    figure: str
    truth: float
    value: float
    low: float = math.nan
    high: float = math.nan
    bound: float = math.nan
    is_wrong: bool = False  # and neither marked nor undecided
    is_doubted: bool = False  # marked, or undecided
    is_contradicted: bool = False  # by further runs, which then decide


def run(out: Path, jobs: int | None, seeds: range, only: Sequence[str] = ()) -> pd.DataFrame:
    """Runs the scenarios, prints the error rates, and writes theory.csv. @return its rows

    @param seeds the draws. Each has run numbers of its own, and chooses the families' parameters
    @param only the names of some scenarios, and `find` for the searches; none: all
    @throws ValueError for another name
    """
    names = [*(known.name for known in _draw_scenarios(0)), "find"]
    for name in only:
        if name not in names:
            raise ValueError(f"--only: expected one of {', '.join(names)}, got '{name}'")
    if seeds[-1] > LAST_DRAW:
        raise ValueError(f"--seeds: expected at most {LAST_DRAW}, got '{seeds[-1]}'")
    out.mkdir(parents=True, exist_ok=True)
    observations: list[Observation] = []
    with SERVERS.kept():
        for seed in seeds:
            for known in _draw_scenarios(seed):
                if known.name in (only or names):
                    print(f"seed {seed}: {known.name}", file=sys.stderr, flush=True)
                    observations += observe_scenario(known, seed, jobs)
            if "find" in (only or names):
                print(f"seed {seed}: find", file=sys.stderr, flush=True)
                observations += observe_limits(seed, jobs)
            rows = pd.DataFrame(observations)
            rows.to_csv(out / "theory.csv", index=False, float_format="%.6g")
    print_rates(rows)
    print(f"table: {out / 'theory.csv'}")
    return rows


def _draw_scenarios(seed: int) -> list[Known]:
    return [*known_answers.all_known(), *known_families.draw(random.Random(seed))]


def _skip_runs(plan: Plan, count: int) -> Plan:
    """Return a plan whose runs have later numbers. ns-3 makes only these independent, not seeds."""
    (point,) = plan.points
    costs = {}
    for task, cost in plan.costs.items():
        digest = manifest.run_digest(point.yaml, count + task.run, "", False, point.components)
        costs[replace(task, run=count + task.run, digest=digest)] = cost
    return replace(plan, costs=costs)


class Stages:
    """The stages of one scenario and draw. Each is run once, for all figures and bounds."""

    def __init__(self, known: Known, seed: int, jobs: int | None, folder: Path):
        self.scenario = Scenario.of({**known.scenario, "precision": PRECISION}).core
        self.heading = read_heading(self.scenario.to_yaml())
        self._planner = partial(sweeps.make_plan, self.scenario)
        (self._point,) = self._planner(folder).points
        self._skipped = seed * RUNS_OF_DRAW + PLAIN_RUNS
        self._jobs, self._folder = jobs, folder
        self._made: dict[Stage, tuple[Tables, Path]] = {}

    def make(self, study: Study) -> tuple[Tables, Path]:
        """Return the tables of a study's present stage, and the folder of one of its runs."""
        stage = study.stage(1)
        if stage not in self._made:
            plan = precision.plan_stage(self._planner, self._folder, self._point, study)
            precision.make_runs([_skip_runs(plan, self._skipped)], self._jobs)
            tables = precision.merge_runs(plan, self._folder / str(len(self._made)))
            self._made[stage] = tables, Path(plan.tasks[0].folder)
        return self._made[stage]


def observe_scenario(known: Known, seed: int, jobs: int | None) -> Iterator[Observation]:
    """Yield all that one draw shows about a scenario."""
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        stages = Stages(known, seed, jobs, Path(folder))
        yield from observe_plain(known, seed, jobs, stages)
        yield from observe_precise(known, seed, stages)


def observe_plain(
    known: Known, seed: int, jobs: int | None, stages: Stages | None = None
) -> Iterator[Observation]:
    """Yield the intervals and verdicts of some single runs.

    @param stages for the verdicts after the further runs, which are left out without them
    """
    scenario = Scenario.of({**known.scenario, "sweep": {"repetitions": PLAIN_RUNS}})
    with tempfile.TemporaryDirectory(prefix="iot-ledger-") as folder:
        plan = _skip_runs(sweeps.make_plan(scenario.core, folder), seed * RUNS_OF_DRAW)
        precision.make_runs([plan], jobs)
        # Each run becomes a point, so that it is judged by itself.
        runs = [
            (replace(plan.points[0], number=number), Path(task.folder))
            for number, task in enumerate(plan.tasks, 1)
        ]
        merge.merge_tables(plan.out, runs)
        tables = Tables(plan.out, [point for point, _ in runs])
        seconds = counted_work.estimate_run(runs[0][1], scenario.at_point({}).core)
        for figure in known.truths:
            for point in tables.runs:
                yield _observe_interval(PLAIN, known, seed, figure, tables, point)
            for condition in _conditions(known, figure, (*FACTORS, *FAR_FACTORS)):
                for point, judgment in judge(tables, conditions.parse(condition)).items():
                    yield _observe_verdict(PLAIN, known, seed, figure, judgment)
                    if stages:
                        settled = _settle(judgment, condition, seconds, stages)
                        yield _observe_verdict(SETTLED, known, seed, figure, settled)


def _settle(judgment: Judgment, condition: str, seconds: float, stages: Stages) -> Judgment:
    """Return a single run's judgment after the further runs of `run`. @param seconds its cost"""
    if not judgment.doubt:
        return judgment
    inquiry = Inquiry(stages.scenario, judgment, 1, seconds)
    budget = Budget({1: judgment}, {1: seconds}, seconds)
    while budget.pay_round({1: inquiry}):
        tables, run = stages.make(inquiry.study)
        inquiry.read(tables, stages.heading._replace(requirement=condition), run)
    return inquiry.judgment


def observe_precise(known: Known, seed: int, stages: Stages) -> Iterator[Observation]:
    """Yield what `precision` gives for each figure and bound."""

    def answer(figure: str, condition: str = "") -> Tables:
        study = Study({1: stages.scenario}, 1, stages.heading.budget)
        question = stages.heading._replace(terms=(figure,), requirement=condition)
        while True:
            tables, _ = stages.make(study)
            if not study.advance({1: find_need(tables, question)}):
                return tables

    for figure in known.truths:
        yield _observe_interval(PRECISE, known, seed, figure, answer(figure), 1)
        for condition in _conditions(known, figure, FACTORS):
            judgment = judge(answer(figure, condition), conditions.parse(condition))[1]
            yield _observe_verdict(PRECISE, known, seed, figure, judgment)


def observe_limits(seed: int, jobs: int | None) -> Iterator[Observation]:
    """Yield the range that `find` gives for each known limit."""
    scenario, key, truths = known_answers.known_limit()
    for condition, truth in truths.items():
        # A small budget makes the range wider, and no more likely to be wrong.
        settings = {"seed": seed, "precision": PRECISION, "budget": "5s"}
        limit = limits.find({**scenario, **settings}, key, condition, jobs=jobs, advice=False)
        low, high = (math.nan if end is None else end for end in limit.range)
        yield Observation(FIND, "find", 0.0, seed, condition, truth, low, low, high)


def _conditions(known: Known, figure: str, factors: Sequence[float]) -> list[str]:
    truth = known.truths[figure]
    bounds = [*OVERLOAD_BOUNDS] if math.isinf(truth) else [factor * truth for factor in factors]
    if figure.endswith("loss"):
        bounds = [bound for bound in bounds if bound < 1]
    sign = ">" if figure.endswith("throughput") else "<"
    unit = "" if figure.endswith(("throughput", "loss")) else "s"
    return [f"{figure} {sign} {bound:.9f}{unit}" for bound in bounds]


def _observe_interval(
    method: str, known: Known, seed: int, figure: str, tables: Tables, point: int
) -> Observation:
    (metric,) = evaluator.of(tables).find(conditions.parse_term(figure))
    value = metric.evaluate(point, None)
    place = (method, known.name, known.load, seed, figure)
    return Observation(*place, known.truths[figure], value.number, *value.interval(PRINTED))


def _observe_verdict(
    method: str, known: Known, seed: int, figure: str, judgment: Judgment
) -> Observation:
    (check,) = judgment.checks
    is_doubted = bool(judgment.doubt) or judgment.verdict is Verdict.UNDECIDED
    truth = known.truths[figure]
    return Observation(
        *(method, known.name, known.load, seed, figure, truth, check.value),
        bound=check.clause.bound,
        is_wrong=not is_doubted and check.passed != check.clause.holds(truth),
        is_doubted=is_doubted,
        is_contradicted=judgment.is_contradicted,
    )


def print_rates(rows: pd.DataFrame) -> None:
    """Prints the figures and error rates of each scenario, and then the totals."""
    lows, highs = rows["low"] * (1 - NEGLECTED), rows["high"] * (1 + NEGLECTED)
    rows = rows.assign(covers=rows["truth"].between(lows, highs))
    for method, of_method in rows.groupby("method", sort=False):
        cells = []
        for names, of_figure in of_method.groupby(["scenario", "figure"], sort=False):
            intervals, verdicts = _split(of_figure)
            verdicts = verdicts[~is_far(verdicts)]
            shown = intervals if len(intervals) else verdicts
            figures = (shown["truth"].mean(), shown["value"].mean())
            cases = (intervals["covers"], verdicts["is_wrong"], verdicts["is_doubted"])
            numbers = [digits(number) if math.isfinite(number) else "∞" for number in figures]
            cells.append([*names, *numbers, *map(_count, cases)])
        doubted = "undecided" if method == PRECISE else "marked"
        head = ["scenario", "figure", "theory", "simulated", "covered", "wrong", doubted]
        print_table(f"{method} (times in seconds)", head, cells, head[:2])
    is_drawn = rows["scenario"].isin(known_families.NAMES)
    parts = {"fixed scenarios": rows[~is_drawn], "drawn scenarios": rows[is_drawn], "all": rows}
    for title, part in parts.items():
        totals = []
        for text, flags in find_totals(part).items():
            if len(flags):
                totals.append([text, _count(flags), percent(flags.mean())])
        if totals:
            print_table(f"in total: {title}", ["measure", "count", "share"], totals, ["measure"])


def find_totals(rows: pd.DataFrame) -> dict[str, pd.Series[bool]]:
    """Return the cases of each error rate, with whether each case counts toward it."""
    plain_intervals, plain = _split(rows[rows["method"] == PLAIN])
    intervals, precise = _split(rows[rows["method"] == PRECISE])
    _, settled = _split(rows[rows["method"] == SETTLED])
    plain_far, plain = plain[is_far(plain)], plain[~is_far(plain)]
    settled_far, settled = settled[is_far(settled)], settled[~is_far(settled)]
    is_off_by_2 = (plain["bound"] / plain["truth"]).round(3).isin([0.5, 2.0])
    clear = plain[is_off_by_2 & plain["scenario"].isin(["md1-30", "md1-70"])]
    coverage = "coverage of 95 % intervals, up to 90 % load"
    return {
        f"{PLAIN}: wrong and unmarked": plain["is_wrong"],
        f"{PLAIN}: marked": plain["is_doubted"],
        f"{PLAIN}: marked, of M/D/1 up to 70 % load with a bound off by 2": clear["is_doubted"],
        f"{PLAIN}: marked, with a bound off by 3": plain_far["is_doubted"],
        f"{PLAIN}: {coverage}": plain_intervals.query("load <= 0.9")["covers"],
        f"{SETTLED}: wrong and unmarked": settled["is_wrong"],
        f"{SETTLED}: marked": settled["is_doubted"],
        f"{SETTLED}: marked, with a bound off by 3": settled_far["is_doubted"],
        f"{SETTLED}: contradicted, with a bound off by 3": settled_far["is_contradicted"],
        f"{PRECISE}: wrong": precise["is_wrong"],
        f"{PRECISE}: undecided": precise["is_doubted"],
        f"{PRECISE}: {coverage}": intervals.query("load <= 0.9")["covers"],
        f"{FIND}: the range contains the limit": rows.loc[rows["method"] == FIND, "covers"],
    }


def is_far(verdicts: pd.DataFrame) -> pd.Series[bool]:
    """Return which bounds are those of FAR_FACTORS."""
    factors = (verdicts["bound"] / verdicts["truth"]).round(3)
    return factors.isin([round(factor, 3) for factor in FAR_FACTORS])


def _split(rows: pd.DataFrame) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Return the intervals and the verdicts."""
    return rows[rows["bound"].isna()], rows[rows["bound"].notna()]


def _count(flags: pd.Series[bool]) -> str:
    return f"{flags.sum():,} of {len(flags):,}" if len(flags) else ""
