# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`sensitivity`: varies each uncertain cost and main setting, and tells which move the answer."""

from __future__ import annotations

import math
import os
import re
import tempfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Callable, Iterable, Mapping, Sequence

import pandas as pd

from .._base.caller import brief_errors, warn_caller
from .._base.heading import read_heading
from .._base.points import yaml_text
from .._base.progress import Progress, for_caller
from .._base.refusals import without_place
from .._base.text import listed, noun, percent
from .._evaluation import availability, conditions
from .._evaluation.answer_figures import Figure
from .._find.limit_scenario import CRYPTO
from .._results.result import Result
from .._runs import run_warnings, sweeps
from .._runs.fork_server import SERVERS
from .._runs.scenario import Scenario, ScenarioLike
from .._runs.variants import find_errors, make_plan, make_runs, suggest_retry
from .._subjects import failures
from .._trust.trust import Trust
from .._wording import answer_marks, terminal, trust_focus
from . import effects, files, readings, tornado_plot, variants, wording
from .catalog import Catalog
from .effects import Effect, Verdict
from .factors import Kind
from .variants import Variant, Wishes
from .wording import Findings

THRESHOLD = 0.05  # our choice: `find` resolves a limit to the same share
# Repetitions. The baseline has FEW first. If its figures then vary by less than the threshold, as
# many usually tell an effect of that size from chance, because the variants share its random
# numbers.
FEW = 3
MANY = 5
SWEEP_INSTEAD = "to see how the capacity depends on a key, sweep that key with iot-ledger run"
OF_ENERGY = re.compile(r"(?i)energy|battery|power")  # in the name of a figure


@dataclass(frozen=True)
class Sensitivity:
    """What `sensitivity` returns. `print(study)` shows it as the command does."""

    figure: str
    """The main figure, such as `mean latency of create`."""
    value: float
    """Its value in the baseline, in seconds, bytes, 1/s, joules, watts or days, or as a
    fraction."""
    measure: Sequence[str]
    """The uncertain costs that move the main figure, the strongest first, and then those that move
    only others."""
    need_not_measure: Sequence[str]
    """The costs whose effect on the main figure is below the threshold, and that are not shown to
    move another."""
    tune: Sequence[str]
    """The settings that move a figure, in the same order as `measure`."""
    unclear: Sequence[str]
    """The factors whose effect on the main figure could not be told from chance, or could not be
    run."""
    repetitions: int
    """The number of runs of each variant."""
    table: pd.DataFrame = field(repr=False)
    """The rows of sensitivity.csv: one for each figure and variant."""
    baseline: Result = field(repr=False)
    """The results of the unmodified scenario, including its report."""
    trust: Trust = field(repr=False)
    """How far to trust the baseline: what its costs were measured on, and their error."""
    text: str = field(repr=False)
    """The output of the command `sensitivity`."""
    _findings: Findings = field(repr=False)

    def plot(self, figure: str | None = None) -> Any:
        """Returns the tornado plot as a matplotlib figure.

        Args:
            figure: A value of the table's column `figure`. Default: the main figure.

        Raises:
            ValueError: The study has no such figure.
        """
        known = {tornado.figure.label: tornado for tornado in self._findings.tornadoes}
        label = figure or self.figure
        if label not in known:
            expected = listed([repr(name) for name in known], "or")
            raise ValueError(f"figure: expected {expected}, got '{figure}'")
        return tornado_plot.draw(known[label])

    def to_dict(self) -> dict[str, Any]:
        """Returns what `sensitivity --json` prints of the study.

        A number that is missing is NaN.
        """
        found = self._findings
        return {
            "question": found.question,
            "answer": found.sentences,
            "figure": self.figure,
            "unit": found.main.figure.unit,
            "value": self.value,
            "threshold": found.threshold,
            "repetitions": self.repetitions,
            "point": dict(found.point),
            "modelled": found.is_modelled,
            "measure": list(self.measure),
            "need_not_measure": list(self.need_not_measure),
            "tune": list(self.tune),
            "unclear": list(self.unclear),
            "rows": self.table.to_dict("records"),
            "trust": self.trust.to_dict(),
        }

    def _repr_pretty_(self, printer: Any, is_cycle: bool) -> None:
        printer.text(str(self))

    def __str__(self) -> str:
        return self.text


class Study:
    """Runs the baseline, and then its variants."""

    def __init__(
        self,
        scenario: Scenario,
        entries: Sequence[str],
        wishes: Wishes,
        with_defaults: bool = False,
        repetitions: int | None = None,
        threshold: float = THRESHOLD,
        as_written: bool = False,
    ):
        """Checks what is asked.

        @param entries the figures, as the key `answer` names them
        @throws ValueError
        """
        if not 0 < threshold < 1:
            raise ValueError(
                f"threshold: expected a share between 0 and 1, such as 0.05, got '{threshold}'"
            )
        if repetitions is not None and repetitions < 1:
            raise ValueError(f"repetitions: expected a whole number from 1, got '{repetitions}'")
        scenario.core.refuse_unhonored()
        conditions.refuse_errors(scenario)
        self._point = {axis.key: axis.values[0] for axis in scenario.core.axes}
        self._baseline = Scenario(scenario.core.at_point(self._point), scenario.objects)
        self._entries = [_check_entry(text, self._baseline) for text in entries]
        terms = map(conditions.parse_term, read_heading(self._baseline.to_yaml()).terms)
        if not entries and any(
            conditions.needs_trials(term, self._baseline.core) for term in terms
        ):
            warn_caller([f"the study leaves out the capacity; {SWEEP_INSTEAD}"], UserWarning)
        self._is_modelled = not as_written and self._baseline.core.outline.has_real_crypto
        if self._is_modelled:
            # As in `find`: it takes the same simulated time, and half of the CPU time.
            self._baseline.set(CRYPTO, "modelled")
        self._threshold = threshold
        self._few = repetitions or max(FEW, scenario.repetitions)
        self._many = repetitions or max(MANY, scenario.repetitions)
        with_energy = _depends_on_energy(self._baseline, self._entries)
        catalog = Catalog(self._baseline)
        try:
            self._ranges = variants.choose(catalog, wishes, with_defaults, with_energy)
        except ValueError as error:
            raise ValueError(f"vary: {without_place(error, 'Scenario.set')}") from None
        self._lossless: list[str] = []
        if with_defaults or not wishes:
            varied = {factor_range.factor.name for factor_range in self._ranges}
            self._lossless = [key for key in catalog.lossless() if key not in varied]

    def run(
        self,
        out: Path,
        jobs: int | None,
        progress: Callable[[], Progress | None],
        say: Callable[[str], None],
    ) -> Sensitivity:
        """Makes the runs that are not in a folder yet, and writes the study's files there.

        @throws FileExistsError if the folder has other results
        @throws ValueError if the scenario has no such figure
        @throws SweepError if a run of the baseline fails; SweepInterrupted
        """
        with sweeps.locked(out), SERVERS.kept():
            if (out / "scenario.yaml").exists() or (out / "manifest.json").exists():
                raise FileExistsError(
                    f"{out}: expected a folder for a study, found the results of a scenario"
                )
            made = variants.make(self._baseline, self._ranges, out / "profiles")
            self._announce(made, say)
            pilot = make_plan(self._baseline, out / files.BASELINE, range(1, self._few + 1))
            make_runs([pilot], jobs, progress())
            figures = readings.choose(pilot, self._entries)
            repetitions = self._repetitions(pilot, figures, say)
            runs = range(1, repetitions + 1)
            baseline = make_plan(self._baseline, pilot.out, runs)
            plans = {}
            for variant in made:
                if variant.scenario:
                    folder = out / files.RUNS / variant.name
                    plans[variant.name] = make_plan(variant.scenario, folder, runs)
            failed = {}
            try:
                make_runs([baseline, *plans.values()], jobs, progress())
            except sweeps.SweepError as error:
                failed = find_errors(error)
                if baseline.out in failed:
                    raise
                if error.machine_error:
                    warn_caller([f"the study is incomplete: {suggest_retry(error)}"], UserWarning)
            tables = sweeps.execute(baseline)  # its runs are there: this makes the report
            ran = [
                (variant, plans.get(variant.name), failed.get(out / files.RUNS / variant.name, ""))
                for variant in made
            ]
            tornadoes = self._judge(figures, baseline, ran)
            findings = Findings(
                tornadoes,
                self._threshold,
                repetitions,
                self._point,
                self._lossless,
                self._is_modelled,
                failures.find_with_errors(tables).get(1, ""),
                answer_marks.tell_overload(tables, 1),
            )
            return self._conclude(findings, trust_focus.of_answer(tables, figures), out)

    def _announce(self, made: Sequence[Variant], say: Callable[[str], None]) -> None:
        lines = terminal.labeled("sweep:", wording.tell_point(self._point)) if self._point else []
        factors = [factor_range.factor for factor_range in self._ranges]
        for kind in Kind:
            if names := [factor.name for factor in factors if factor.kind is kind]:
                lines += terminal.labeled(f"{kind.value}s:", ", ".join(names))

        count = sum(variant.scenario is not None for variant in made)
        choices = sorted({self._few, self._many})
        totals = " or ".join(str((count + 1) * repetitions) for repetitions in choices)
        runs = (
            f"{totals}: the baseline and {count} {noun(count, 'variants')}, with "
            f"{' or '.join(map(str, choices))} {noun(choices[-1], 'repetitions')} each"
        )
        if len(choices) > 1:
            runs += f". The baseline's first {self._few} runs decide which."
        lines += terminal.labeled("runs:", runs)
        say("\n".join(lines))

    def _repetitions(
        self, pilot: sweeps.Plan, figures: Sequence[Figure], say: Callable[[str], None]
    ) -> int:
        """Return the number of runs per variant, from how much the baseline's first runs vary.

        A main figure that is a count or a share is never steady: a few runs say little about rare
        events.
        """
        if self._few == self._many:
            return self._few
        pilot_readings = readings.of_plans([pilot], figures)[0]
        spreads = {
            figure.label: _spread(reading) for figure, reading in zip(figures, pilot_readings)
        }
        label = max(spreads, key=spreads.__getitem__)
        if math.isinf(spreads[label]):
            count, why = self._many, f"some runs have no {label}"
        elif spreads[label] > self._threshold:
            count, why = self._many, f"the {label} varies by {percent(spreads[label])} between runs"
        elif figures[0].unit == "1":
            count, why = self._many, f"the {figures[0].label} can depend on rare events"
        else:
            count, why = self._few, f"the runs agree to within {percent(self._threshold)}"
        say("\n".join(terminal.labeled(" ", f"Using {count} repetitions, because {why}.")))
        return count

    def _judge(
        self,
        figures: Sequence[Figure],
        baseline: sweeps.Plan,
        ran: Sequence[tuple[Variant, sweeps.Plan | None, str]],
    ) -> list[effects.Tornado]:
        """Return a tornado for each figure that the baseline has.

        @param ran each variant with its plan, unless it is refused, and the error of a run that
            failed
        """
        finished = {variant.name: plan for variant, plan, error in ran if plan and not error}
        bases, *others = readings.of_plans([baseline, *finished.values()], figures)
        read = dict(zip(finished, others))
        tornadoes = []
        for place, (figure, base) in enumerate(zip(figures, bases)):
            if math.isnan(base.value):
                continue
            least = effects.smallest_change(figure, base.value, self._threshold)
            is_amount = figure.unit != "1"
            judged = []
            for variant, plan, error in ran:
                if variant.name in read:
                    reading = read[variant.name][place]
                    effect = effects.judge(variant, base, reading, least, is_amount)
                    effect = effect._replace(mark=reading.mark, is_overloaded=reading.is_overloaded)
                    judged.append(effect)
                else:
                    verdict = Verdict.FAILED if plan else Verdict.REFUSED
                    judged.append(Effect(variant, verdict, note=error or variant.refusal))
            tornadoes.append(effects.rank(figure, base, least, judged))
        if not tornadoes or tornadoes[0].figure is not figures[0]:
            raise ValueError(
                "figure: expected a figure that the baseline has in its runs, "
                f"got '{figures[0].label}'"
            )
        return tornadoes

    def _conclude(self, findings: Findings, trust: Trust, out: Path) -> Sensitivity:
        baseline = Result(out / files.BASELINE)
        stated = {warning.reason for warning in self._baseline.diagnostics}
        warn_caller(run_warnings.of_study(baseline.manifest, stated))
        main = findings.main
        files.write(out, findings, self._baseline.name, self._baseline.to_yaml(), trust)

        def mattering(kind: Kind) -> list[str]:
            return [*findings.names(kind, Verdict.MATTERS), *findings.elsewhere(kind)]

        unclear = [finding for finding in main.findings if finding.verdict is Verdict.UNCLEAR]
        return Sensitivity(
            figure=main.figure.label,
            value=main.value,
            measure=mattering(Kind.COST),
            need_not_measure=findings.names(Kind.COST, Verdict.NEGLIGIBLE),
            tune=mattering(Kind.SETTING),
            unclear=[finding.range.factor.name for finding in unclear],
            repetitions=findings.repetitions,
            table=files.table_of(findings),
            baseline=baseline,
            trust=trust,
            text="\n".join([*findings.lines(), *terminal.trust_lines(trust)]),
            _findings=findings,
        )


def _depends_on_energy(scenario: Scenario, entries: Sequence[str]) -> bool:
    """Return whether a figure depends on energy. @param entries none: the scenario's answer"""
    if any(map(OF_ENERGY.search, entries or read_heading(scenario.to_yaml()).terms)):
        return True
    return not entries and bool(scenario.core.outline.battery_hosts)


def _spread(reading: readings.Reading) -> float:
    """Return the range of the runs as a share of the value; infinite if a run has no value."""
    if math.isnan(sum(reading.runs)):
        return math.inf
    return (max(reading.runs) - min(reading.runs)) / abs(reading.value or 1.0)


def _check_entry(text: str, scenario: Scenario) -> str:
    """Refuses what can be known to be wrong before a run."""
    try:
        term = conditions.parse_term(text)
    except ValueError as error:
        raise ValueError(f"figure: {error}") from None
    if term.quantity in readings.NAMING:
        raise ValueError(
            f"figure: expected a figure with a numeric value, got '{text}', which is a name"
        )
    conditions.refuse_trials([term], scenario.core, "figure", SWEEP_INSTEAD)
    asked = scenario.copy().set("answer", [text])
    lacks = [lack for lack in availability.find_warnings(asked.core) if lack.key == "answer"]
    for mistake in conditions.find_errors(asked) or lacks:
        raise ValueError(f"figure: {mistake.message}")
    return term.text


@brief_errors
def sensitivity(
    scenario: ScenarioLike,
    figure: str | Iterable[str] | None = None,
    *,
    vary: str | Iterable[str] | Mapping[str, Iterable[Any] | None] | None = None,
    with_defaults: bool = False,
    repetitions: int | None = None,
    threshold: float = THRESHOLD,
    as_written: bool = False,
    jobs: int | None = None,
    out: str | os.PathLike[str] | None = None,
    devices: Mapping[str, Any] | None = None,
    progress: bool = False,
) -> Sensitivity:
    """Varies each uncertain cost and each main setting in turn, and tells which of them move the
    scenario's answer.

        study = il.sensitivity("fabric-quickstart", "p95 create latency")
        print(study.measure, study.need_not_measure)
        study.plot().savefig("tornado.pdf")

    Each factor is halved and doubled, or switched on or off, while all others keep their values, so
    interactions between factors are missed. A variant that is refused, fails or lacks the figure is
    reported as such, and does not end the study.

    Args:
        scenario: A `Scenario`, a file, or a dict with the structure of a scenario file. Of a sweep,
            the first point is used.
        figure: One or more figures, as in the key `answer`, such as `p95 latency` or `loss`. The
            first is the main one. Default: the figures of the scenario's answer.
        vary: The keys to vary instead of the default factors, abbreviated as in `find`. A dict
            gives each key one or two values, or None for half and double:
            `{"link.delay": ("1ms", "20ms"), "BatchTimeout": None}`.
        with_defaults: Whether to vary the default factors in addition to those of `vary`.
        repetitions: Number of runs per variant. Default: 3 if the baseline's runs agree closely,
            and otherwise 5, but at least the scenario's `sweep.repetitions`.
        threshold: The smallest relative change of a figure that matters.
        as_written: Whether to keep `crypto.execution: real`. By default it becomes `modelled`,
            which is faster and takes the same simulated time.
        jobs: Number of parallel processes. Default: one per core.
        out: Folder for sensitivity.csv, .png and .html, and the runs. A repeated call reuses the
            finished runs in it.
        devices: As in `run`.
        progress: Whether to print the factors and the number of runs, and to show the progress.

    Raises:
        ValueError: A figure, a key or a value does not fit the scenario.
        FileExistsError: `out` contains the results of a scenario.
        SweepError: A run of the unmodified scenario failed.
    """
    study = Study(
        Scenario._to_run(scenario, devices),
        [figure] if isinstance(figure, str) else list(figure or ()),
        _wishes(vary),
        with_defaults,
        repetitions,
        threshold,
        as_written,
    )
    temporary = tempfile.TemporaryDirectory(prefix="iot-ledger-") if out is None else None
    found = study.run(
        Path(temporary.name if temporary else out or ""),
        jobs,
        lambda: for_caller() if progress else None,
        (lambda line: print(line, flush=True)) if progress else (lambda line: None),
    )
    found.baseline.temporary_folder = temporary
    return found


def _wishes(vary: str | Iterable[str] | Mapping[str, Any] | None) -> Wishes:
    if not isinstance(vary, Mapping):
        return variants.read_wishes([vary] if isinstance(vary, str) else vary or ())
    return {key: _texts_of(values) for key, values in vary.items()}


def _texts_of(values: Any) -> list[str]:
    """Return None, one value or several values as a list of YAML texts."""
    if values is None:
        return []
    if isinstance(values, (str, Mapping)) or not isinstance(values, Iterable):
        values = [values]
    return [value if isinstance(value, str) else yaml_text(value) for value in values]
