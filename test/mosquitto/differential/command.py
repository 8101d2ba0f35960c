# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Compare the simulator with a real mosquitto, on generated configurations and clients.

Exit codes: 0 no unexplained difference; 1 a difference, or too few cases compared; 2 bad usage.
"""

from __future__ import annotations

import argparse
import asyncio
import gc
import itertools
import math
import resource
import secrets
import time
from collections import Counter
from dataclasses import replace
from pathlib import Path
from typing import Collection, Iterator, Mapping, Sequence
from xml.etree import ElementTree

from iotledger._calibrate.mosquitto import MosquittoError, find_program, package_version
from iotledger.cli import Parser

from . import known, recording
from .case import Case
from .generator import generate
from .outcome import Outcome
from .real import RealRun, RealSide
from .reduction import reduce
from .simulated import SimulatedSide
from .trial import Sides, Trial, Verdict, judge

CASES = 300  # unless a number or a time is given
JOBS = 64  # real runs at a time; they mostly sleep
REDUCED = 3  # cases of one invocation
REDUCTION_TIME = 150  # [s]
SHOWN = 2  # differences of a case
MOST_KNOWN = 0.02  # share of the cases that may differ for a known reason
SKIPPED = (Verdict.UNSTABLE, Verdict.LATE)
OUT = Path(__file__).resolve().parents[3] / "build" / "mosquitto-differences"


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the command, and return its exit code."""
    parser = _make_parser()
    options = parser.parse_args(arguments)
    if options.replay and (options.record or options.seconds or options.cases or options.seed):
        parser.error("--replay takes its cases from its file, and records nothing")
    try:
        recorded = _select(options.replay or options.rerun)
        names = [] if options.replay else ["mosquitto", *options.also]
        versions = {package_version(name): find_program(name) for name in names}
        if options.record:
            options.record.touch()
    except (OSError, ValueError, MosquittoError) as error:
        parser.error(str(error))
    if options.replay:
        trials = asyncio.run(_replay(recorded, options))
    else:
        programs = {version.split()[0]: path for version, path in versions.items()}
        cases = _assign(recorded, programs) if options.rerun else _generate(options, programs)
        trials = asyncio.run(_run_live(cases, programs, options))
    compared = [trial for trial in trials if trial.verdict not in SKIPPED]
    if options.record:
        texts = [recording.format_case(trial.case, trial.real.outcome) for trial in compared]
        heading = f"# Outcomes of mosquitto {' and '.join(versions)}\n"
        options.record.write_text("\n".join([heading, *texts]), encoding="utf-8")
    if options.report:
        _write_report(trials, options.report)
    releases = sorted({trial.case.release for trial in trials})
    codes = [_conclude(release, trials) for release in releases]
    return max(codes, default=1)


def _conclude(release: str, all_trials: list[Trial]) -> int:
    """Print the summary of one release's trials, and return their exit code."""
    trials = [trial for trial in all_trials if trial.case.release == release]
    compared = [trial for trial in trials if trial.verdict not in SKIPPED]
    _print_summary(release, trials)
    counts = Counter(trial.verdict for trial in compared)
    if 2 * len(compared) <= len(trials) or counts[Verdict.KNOWN] > MOST_KNOWN * len(compared):
        print("too few cases were compared, or too many have a known difference")
        return 1
    return int(counts[Verdict.DIFFERS] > 0)


def _make_parser() -> Parser:
    parser = Parser(prog="iot-ledger test mosquitto", description=__doc__.splitlines()[0])
    add = parser.add_argument
    add("--seconds", metavar="N", type=_positive, help="start new cases for so long")
    add("--cases", metavar="N", type=_positive, help=f"cases for each mosquitto (default: {CASES})")
    add("--seed", metavar="S", type=_positive, help="the first case's seed (default: a fresh one)")
    add("--jobs", metavar="N", type=_positive, default=JOBS, help="real runs at a time")
    add("--also", metavar="PROGRAM", action="append", default=[], help="a further mosquitto")
    add("--no-reduce", action="store_true", help="do not reduce cases that differ")
    add("--record", metavar="FILE", type=Path, help="store the cases with their real outcomes")
    add("--out", metavar="DIR", type=Path, default=OUT, help="where differences are saved")
    add("--report", metavar="FILE", type=Path, help="a JUnit report to write")
    add = parser.add_mutually_exclusive_group().add_argument
    add("--replay", metavar=("FILE", "SEED"), nargs="+", help="only simulate recorded cases")
    add("--rerun", metavar=("FILE", "SEED"), nargs="+", help="run a file's cases on both sides")
    return parser


def _positive(text: str) -> int:
    if not text.isdecimal() or int(text) == 0:
        raise argparse.ArgumentTypeError(f"expected a whole number above 0, got '{text}'")
    return int(text)


def _select(words: list[str] | None) -> list[tuple[Case, Outcome]]:
    if not words:
        return []
    path, *seeds = words
    recorded = recording.read(Path(path))
    if missing := set(seeds) - {str(case.seed) for case, _ in recorded}:
        raise ValueError(f"{path} has no case {min(missing)}")
    return [(case, real) for case, real in recorded if not seeds or str(case.seed) in seeds]


def _assign(recorded: list[tuple[Case, Outcome]], releases: Collection[str]) -> Iterator[Case]:
    """Yield each case with its own release or, if that is not installed, with the first one."""
    for case, _ in recorded:
        yield case if case.release in releases else replace(case, release=next(iter(releases)))


def _generate(options: argparse.Namespace, releases: Collection[str]) -> Iterator[Case]:
    first = options.seed or 1 + secrets.randbelow(10**9)
    print(f"cases from --seed {first}; - is mosquitto, + is the simulator", flush=True)
    count = options.cases or (None if options.seconds else CASES)
    seeds = itertools.islice(itertools.count(first), count)
    return (generate(seed, release) for seed in seeds for release in releases)


async def _replay(recorded: list[tuple[Case, Outcome]], options: argparse.Namespace) -> list[Trial]:
    simulator = SimulatedSide()
    trials = []
    for case, real in recorded:
        trial = judge(case, RealRun(real), await simulator.run(case))
        trials.append(trial)
        if len(options.replay) > 1:
            print(recording.format_case(case, real))
            _show(trial, options.out / f"{_name(case)}-replayed")
        elif trial.verdict is Verdict.DIFFERS:
            print(trial.describe(SHOWN), flush=True)
    return trials


async def _run_live(
    cases: Iterator[Case], programs: Mapping[str, str], options: argparse.Namespace
) -> list[Trial]:
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    gc.freeze()  # a full collection of the imported modules would delay all cases
    sides = Sides(RealSide(options.jobs, programs), SimulatedSide())
    deadline = time.monotonic() + (options.seconds or math.inf)
    trials = []

    async def work() -> None:
        while time.monotonic() < deadline and (case := next(cases, None)):
            trial = await sides.compare(case)
            if trial.verdict is Verdict.DIFFERS or options.record:
                trial = await sides.confirm(trial)
            trials.append(trial)
            if trial.verdict in (Verdict.DIFFERS, Verdict.UNSTABLE):
                # A slow disk or terminal must not delay the other cases.
                await asyncio.to_thread(_show, trial, options.out / _name(case), SHOWN)

    await asyncio.gather(*(work() for _ in range(options.jobs)))
    print(f"real runs discarded because they were late: {sides.real.late_runs}", flush=True)
    if not options.no_reduce:
        differing = [trial for trial in trials if trial.verdict is Verdict.DIFFERS]
        await asyncio.gather(*(_reduce(trial, sides, options.out) for trial in differing[:REDUCED]))
    return sorted(trials, key=lambda trial: (trial.case.release, trial.case.seed))


async def _reduce(trial: Trial, sides: Sides, out: Path) -> None:
    print(f"reducing case {_name(trial.case)} for up to {REDUCTION_TIME} s", flush=True)
    reduced = await sides.confirm(await reduce(trial, sides.compare, REDUCTION_TIME))
    if reduced.verdict is Verdict.DIFFERS and reduced.case != trial.case:
        _show(reduced, out / f"{_name(trial.case)}-reduced")
    else:
        print(f"case {_name(trial.case)} could not be reduced")


def _name(case: Case) -> str:
    return f"{case.seed}-{case.release}"


def _show(trial: Trial, folder: Path, limit: int | None = None) -> None:
    trial.save(folder)
    print(f"{trial.describe(limit)}\n  saved in {folder}\n", end="", flush=True)


def _print_summary(release: str, trials: list[Trial]) -> None:
    reasons = Counter(
        known.explain(trial.case, trial.real.outcome, trial.other)
        for trial in trials
        if trial.verdict is Verdict.KNOWN
    )
    for phrase, count in reasons.items():
        print(f"known difference ({count / len(trials):.1%} of the cases): {phrase}")
    counts = Counter(trial.verdict for trial in trials)
    words = ", ".join(f"{counts[verdict]} {verdict.value}" for verdict in Verdict)
    print(f"mosquitto {release}, {len(trials)} cases: {words}")


def _write_report(trials: list[Trial], path: Path) -> None:
    suite = ElementTree.Element("testsuite", name="mosquitto")
    for trial in trials:
        test = ElementTree.SubElement(suite, "testcase", name=f"case {_name(trial.case)}")
        if trial.verdict is Verdict.DIFFERS:
            ElementTree.SubElement(test, "failure").text = trial.describe()
        elif trial.verdict is not Verdict.AGREES:
            ElementTree.SubElement(test, "skipped", message=trial.verdict.value)
    ElementTree.ElementTree(suite).write(path, encoding="utf-8")
