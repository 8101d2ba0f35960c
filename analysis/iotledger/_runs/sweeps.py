# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Runs every point of a sweep, each repeated, and merges what they leave.

Points × repetitions become independent runs in processes of their own. Each leaves its folder
`NNNN-<values>/runR`, complete or not at all; the merged files at the top are written when all runs
are there. A run that is there already, from the same scenario, seed, program, profiles and code, is kept; one
that another build of the program made is named and made anew, unless it is to be kept, too.
"""

from __future__ import annotations

import contextlib
import errno
import fcntl
import os
import shutil
import sys
import threading
import warnings
from concurrent.futures import FIRST_COMPLETED, CancelledError, Future, wait
from dataclasses import replace as replace_fields
from functools import cache
from itertools import accumulate
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable, Iterator, Mapping, Sequence

from .. import _core
from .._base import interrupts
from .._base.caller import warn_caller
from .._base.points import Point, expand
from .._base.progress import Progress, Silent, TimeLeft
from .._base.text import noun
from .._base.traces import Traces
from .._evaluation import availability, conditions
from .._results import merge
from .._store import (chart_files, cpp_results, deletions, folders, former_defaults, growth, manifest, own_files,
                      profile_facts, trace_files)
from .._store.inputs import UP, Inputs, add_modules
from . import executors, losses, releases
from .fork_server import SERVERS
from .plan import Plan as Plan, is_done
from .workers import Outcome, Parcel, Task, UnderWay, run_in_process

if TYPE_CHECKING:
    from .._subjects.tables import Tables
    from .partition_estimate import Estimate

FIRST_SHARE = 0.1  # of a sweep's work, for its smallest points
REFRESH_SECONDS = 0.5
STOP_SECONDS = 5.0  # for runs to end when their sweep does
# Measures the capacities of some finished runs, given the jobs and the executor, as `CapacityStep` does.
Measurer = Callable[[Sequence[Task], int | None, Any], None]


class SweepError(RuntimeError):
    """Some runs of a sweep failed, so there is no merged result. `failures` has the Outcome of each failed run.

    If an exception in your code ended a run, the first such traceback is attached to this exception as a note.
    """

    def __init__(self, failures: Sequence[Outcome], total: int):
        self.failures = list(failures)
        self.total = total
        super().__init__(f"{len(self.failures)} of {total} {noun(total, 'runs')} failed")
        for outcome in [own for own in self.failures if own.traceback][:1]:
            self.add_note(f"In {'/'.join(Path(outcome.task.folder).parts[-2:])}:\n{outcome.traceback}")

    @property
    def machine_error(self) -> str:
        """The first error that is the machine's and not the scenario's, such as a full disk; empty if there is none."""
        return next((outcome.error for outcome in self.failures if outcome.is_of_machine), "")

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.failures, self.total), vars(self)


class SweepInterrupted(KeyboardInterrupt):
    """Ctrl-C: finished runs are kept. `finished` of `total` are there."""

    def __init__(self, finished: int, total: int, counted: str = ""):
        """@param counted the words after the total, if it is not one of runs"""
        self.finished = finished
        self.total = total
        self._counted = counted or noun(total, "runs")
        super().__init__(f"{finished} of {total} {self._counted} finished")

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.finished, self.total, self._counted)


def make_plan(scenario: Any, out: str | Path,
              run_point: str = "iotledger._runs.worker:run_point", traces: Traces = Traces(),
              keep: bool | None = None, objects: Mapping[str, Any] | None = None, cores: int = 0,
              points: list[Point] | None = None, diagnostics: tuple[Any, ...] | None = None) -> Plan:
    """Checks a sweep's every point and lays out its runs.

    @param scenario as `iotledger._core.Scenario`
    @param traces what the runs write beside their rows
    @param keep whether finished runs that another build of the program made are kept. A sweep that began with
           other defaults then goes on with those
    @param objects of a script, by the names that the scenario has for them
    @param cores for each run, which is then cut into partitions; 0: it is not
    @param points in place of those of the scenario
    @param diagnostics the scenario's warnings, if another of its plans has them already
    @throws ScenarioError if a value does not fit the scenario, ValueError if a trace does not, or
            if nothing here writes the format of the merged tables; what a module of the user's raises
    """
    traces.check(scenario)
    conditions.refuse_errors(scenario)
    profile_facts.refuse_errors(scenario.to_yaml())
    merge.wants_parquet(scenario.to_yaml())
    written = (*scenario.written, *(axis.key for axis in scenario.axes))
    if diagnostics is None:
        diagnostics = (*scenario.diagnostics, *availability.find_warnings(scenario))
    given = scenario
    if keep and not points:
        scenario, changed = former_defaults.apply(Path(out), scenario)
        if changed:
            warnings.warn(f"{out}: continues with its original defaults "
                          f"({folders.describe(changed)})", stacklevel=2)
    points = points or expand(scenario)
    estimates = [_estimate_cut(scenario.at_point(point.values)) for point in points] if cores else []
    if given is not scenario and [axis.key for axis in given.axes] == [axis.key for axis in scenario.axes]:
        points = [replace_fields(own, values=named.values, folder=named.folder)  # swept files, as they were written
                  for own, named in zip(points, expand(given))]
    plan = plan_points(points, given.repetitions, Path(out), scenario.to_yaml(), traces, objects, cores,
                       run_point=run_point, warnings=diagnostics, written=written)
    # A resolved scenario has its repetitions only together with axes.
    lacks_them = plan.repetitions > 1 and "\nsweep:" not in plan.scenario_yaml
    repetitions = f"sweep:\n  repetitions: {plan.repetitions}\n" if lacks_them else ""
    return replace_fields(plan, keep=keep, scenario_yaml=plan.scenario_yaml + repetitions, estimates=estimates)


def _estimate_cut(scenario: Any) -> Estimate:
    from .partition_estimate import estimate

    return estimate(scenario)


def _advise_on_cores(plan: Plan, cores: int, jobs: int | None, executor: Any) -> str:
    """A warning if cutting the runs of a plan into partitions does not make it faster. Arguments as in `execute`."""
    from .partition_estimate import advise

    if executor is None:
        return advise([*plan.estimates] * plan.repetitions, cores, executors.default_jobs(), jobs)
    # The cores of other machines are unknown, so the longest run is judged alone.
    cores *= executors.join_job()[1] + 1 if executor == executors.MPI else 1
    return advise([max(plan.estimates, key=lambda own: own.seconds(0))], cores, max(cores, 2))


def plan_points(points: list[Point], repetitions: int, out: Path, scenario_yaml: str = "",
                traces: Traces = Traces(), objects: Mapping[str, Any] | None = None, cores: int = 0,
                **options: Any) -> Plan:
    """Lays out the runs of some points. @param objects, cores as `make_plan` has them @param options of each Task"""
    costs = {}
    resolved = {point.number: point.yaml for point in points}
    inputs = Inputs(scenario_yaml, resolved.values())
    parcels = _pack(points, objects or {}, inputs, out) if any(point.own_parts for point in points) else {}
    points = [replace_fields(point, yaml=inputs.stored(point.yaml, UP)) for point in points]
    for point in _in_order(points):
        folder = out / point.folder
        parcel = parcels.get(point.number)
        origins = tuple(inputs.origins(resolved[point.number], out).items())
        for run in range(1, (point.runs or repetitions) + 1):
            digest = manifest.run_digest(point.yaml, run, parcel.digest if parcel else "", cores > 0, point.components)
            costs[Task(point.number, run, str(folder / "scenario.yaml"), str(folder / f"run{run}"), digest,
                       traces=traces.of_run(run), parcel=parcel, cores=cores, origins=origins,
                       components=point.components, **options)] = point.cost
    return Plan(out, points, repetitions, costs, inputs.stored(scenario_yaml), inputs=inputs, resolved=resolved)


def _pack(points: Sequence[Point], given: Mapping[str, Any], inputs: Inputs, out: Path) -> dict[int, Parcel]:
    """Checks the parts in Python of a sweep. @return what the runs need of this process, by point"""
    from .._parts import own_code, script_objects

    uses = [own_code.Use(*row) for point in points for row in point.own_parts]
    objects = own_code.with_script(uses, script_objects.Objects(given))
    inputs.modules = own_code.check(uses, objects)
    path = tuple(os.path.abspath(folder) for folder in sys.path)

    @cache
    def pack(names: tuple[str, ...]) -> Parcel:
        own = script_objects.Objects({name: objects[name] for name in names})
        sources = {file: text for part in own.values() for file, text in own_code.sources_of(part).items()}
        pickled, digest = own.pickle() if names else (b"", "")
        former = former_defaults.list_former_digests(out, own.digest) if names else ()
        return Parcel(path, names, pickled, digest, tuple(sources.items()), former)

    return {point.number: replace_fields(pack(objects.named_in(point.yaml, [row[1] for row in point.own_parts])),
                                         roots=inputs.roots(out, point.yaml), parts=inputs.parts(point.yaml, UP))
            for point in points if point.own_parts}


def _in_order(points: Sequence[Point]) -> list[Point]:
    """Small points first, so that there is soon something to see. The others go longest first: a long run that began
    last would leave cores without work."""
    rising = sorted(points, key=lambda point: point.cost)
    sums = list(accumulate(point.cost for point in rising))
    small = sum(cost <= FIRST_SHARE * sums[-1] for cost in sums)
    return rising[:small] + sorted(rising[small:], key=lambda point: -point.cost)


def execute(plan: Plan, jobs: int | None = None, executor: Any = None, progress: Progress | None = None,
            replace: bool = False, answer: Callable[..., None] | None = None, measure: Measurer | None = None) -> Tables:
    """Makes the runs of a plan that are not there yet, then writes the merged files.

    @param jobs processes at a time on this machine; without one, a process per core
    @param executor as `sweep` has it
    @param replace whether results of another scenario may go; those of its runs that fit are kept
    @param answer as `merge.publish` has it
    @param measure is called before the runs are merged
    @return the merged tables
    @throws OtherResults if there are such and they may not, SweepError, SweepInterrupted, OSError if
            the output folder cannot be written, or holds files of others in the place of results;
            ExecutorError before anything changes there
    """
    advice = ""
    if cores := max((task.cores for task in plan.tasks), default=0):
        advice = _advise_on_cores(plan, cores, jobs, executor) if plan.estimates else ""
        jobs = jobs or max(executors.default_jobs() // cores, 1)
        if executor == executors.MPI:  # all ranks share each run
            executors.join_job()
            plan = replace_fields(plan, costs={replace_fields(task, has_ranks=True): cost
                                               for task, cost in plan.costs.items()})
            executor, jobs = None, 1
    with executors.opened(executor, jobs) as (executor, jobs), locked(plan.out):
        changed = claim(plan, replace)
        waiting = begin(plan, replace, changed)
        if advice and len(waiting) == len(plan.tasks):  # without --cores, finished runs would be repeated
            warn_caller([advice], UserWarning)
        if plan.keep:
            releases.announce_mixture(plan.out, plan.tasks, waiting)
        make_runs(plan, waiting, jobs, executor, progress)
        if measure:
            measure(plan.tasks, jobs, executor)
        return publish(plan, answer)


def publish(plan: Plan, answer: Callable[..., None] | None) -> Tables:
    """Writes the merged files of a locked folder whose runs are all there. @return the merged tables"""
    try:
        if plan.keep and any(is_done(task, contents=False) for task in plan.tasks):  # `precision` has added runs
            merge.write_text(plan.out / "scenario.yaml", plan.scenario_yaml)
        for folder in (plan.out, *(plan.out / point.folder for point in plan.points)):
            own_files.mark(folder / "scenario.yaml")
        plan.inputs.mark(plan.out)
        tables = merge.publish(plan.out, plan.points, plan.repetitions, plan.scenario_yaml, answer)
        merge.withdraw_unfinished(plan.out)
        return tables
    except BaseException:  # a full disk, Ctrl-C
        _withdraw_broken(plan.out)
        raise


def claim(plan: Plan, replace: bool, is_study: bool = False) -> folders.Pairs:
    """Checks a plan's locked folder, says which finished runs it will lose, and removes the stages of other scenarios.

    @param is_study whether `precision` chooses the runs @return as `check_folder` does @throws as `execute` does
    """
    changed = check_folder(plan, replace)
    has_own_stages = not replace and not is_study and (plan.out / "scenario.yaml").exists()  # that file has been checked
    difference = folders.describe_difference(plan.out, plan.inputs) if replace else ""
    deletions.announce(plan.out, losses.find_merged(plan, difference))
    folders.remove_trials(plan.out)
    renumber(plan)
    stages = [] if has_own_stages else folders.find_other_stages(plan.out, plan.scenarios, plan.inputs, replace)
    lost = losses.find(plan, replace, changed, difference, is_study)
    deletions.announce(plan.out, [*lost, *losses.find_staged(stages, difference)])
    folders.remove_stages(plan.out, stages)
    return changed


def begin(plan: Plan, replace: bool, changed: folders.Pairs | None = None) -> list[Task]:
    """Makes the folder of a plan that of an unfinished sweep, unless it has the plan's finished result.

    Traces stay as long as their runs do. The caller has said which finished runs this costs.

    @param changed what `check_folder` has returned, if the caller has called it
    @return as `lay_out` does @throws as `execute` does
    """
    changed = check_folder(plan, replace) if changed is None else changed
    renumber(plan)  # before the scenario is stored, so that it names no point with the runs of another
    has_traces = (plan.out / trace_files.FOLDER).is_dir()
    earlier = folders.identify_runs(plan.out.glob(f"{folders.POINTS}/run*")) if has_traces else set()
    cpp_results.forget(plan.out)
    path = plan.out / "scenario.yaml"
    # A file that says the same in other words stays until a run is added, and so do the advice and the findings.
    is_same = merge.has_text(path, plan.scenario_yaml) or (plan.keep and folders.stores(plan.out, plan.scenario_yaml))
    if not is_same:
        _withdraw_merged(plan.out)
    plan.inputs.remove_older(plan.out)
    if not is_same:
        merge.write_text(path, plan.scenario_yaml)
    waiting = lay_out(plan, changed, replace)
    if waiting:
        _withdraw_merged(plan.out)
        merge.write_text(path, plan.scenario_yaml)
    if has_traces:
        kept = folders.identify_runs(Path(task.folder) for task in set(plan.tasks).difference(waiting))
        trace_files.remove(plan.out, kept, keep_unmarked=bool(earlier) and earlier <= kept)
    return waiting


def check_folder(plan: Plan, replace: bool) -> folders.Pairs:
    """Refuses a folder that a plan may not write to. @return the defaults that have changed since its results"""
    _check_place(plan.out, plan.inputs.scenario_yaml)
    try:
        changed = {} if replace else folders.check_same(plan.out, plan.inputs.scenario_yaml, inputs=plan.inputs)
    except folders.OtherResults as error:
        if not growth.is_extended_by(plan.out, plan.points, plan.repetitions, plan.scenarios, plan.inputs):
            if plan.keep is False and _fits_former_defaults(plan):
                error.strerror += "; with --keep (in Python keep=True), that sweep continues with its original defaults"
            raise
        changed = {}
    if not replace and any(warning.code == _core.Code.STORED_SWEEP for warning in plan.tasks[0].warnings):
        folders.check_points(plan.out, plan.scenarios, plan.inputs)  # the same text gave others then
    plan.inputs.check_place(plan.out)
    return changed


def _fits_former_defaults(plan: Plan) -> bool:
    """Whether a plan's folder has runs that belong to it but for defaults that have changed since."""
    with contextlib.suppress(_core.ScenarioError):
        return bool(former_defaults.apply(plan.out, _core.Scenario.parse(plan.inputs.scenario_yaml, str(plan.out)))[1])
    return False


def renumber(plan: Plan) -> None:
    """Gives the points that a plan's folder has already their folders in the plan."""
    as_written = [point for point in plan.points if point.stretch == 1]  # a longer one may equal another point
    if names := growth.find_moves(plan.out, as_written, plan.scenarios, plan.inputs):
        _withdraw_merged(plan.out)
        growth.rename(plan.out, names)


def is_finished(plan: Plan) -> bool:
    """Whether a plan's folder has all its runs, as this build makes them."""
    return all(map(is_done, plan.tasks))


def prepare(plan: Plan) -> list[Task]:
    """Does what `lay_out` does, after it has said which finished runs that costs."""
    renumber(plan)
    deletions.announce(plan.out, losses.find(plan, replace=True))
    return lay_out(plan)


def lay_out(plan: Plan, changed: folders.Pairs | None = None, replace: bool = True) -> list[Task]:
    """Writes the scenarios of a plan's points and the files that they name, and removes the runs of others.

    @param changed defaults that are others than when the sweep began, there and here
    @param replace whether runs beyond the plan's repetitions go, too
    @return the runs that are not there yet, or that another build made and that are not to be kept
    """
    planned = {point.folder: (point.runs or plan.repetitions) if replace else sys.maxsize for point in plan.points}
    with interrupts.held_back():  # a copy that is not yet listed would pass for a file of the user's
        plan.inputs.write(plan.out)
    renumber(plan)
    for point in plan.points:
        folder = plan.out / point.folder
        folder.mkdir(exist_ok=True)
        merge.write_text(folder / "scenario.yaml", point.yaml)
    folders.remove_points(plan.out, planned)
    missing = [task for task in plan.tasks if not is_done(task)]
    if plan.keep:
        others = {task for task in missing if plan.has_run(task, changed, is_cut=task.cores > 0)}
        missing = [task for task in missing if task not in others]
        if missing and any(_has_older_profile(plan, task) for task in others):
            warnings.warn(f"{plan.out}: a bundled profile has changed since the kept runs were made, so the new "
                          "runs have other costs; omit --keep to repeat all runs", stacklevel=3)
    for task in set(plan.tasks).difference(missing):
        add_modules(Path(task.folder), task.parcel.roots if task.parcel else ())
        manifest.update_warnings(Path(task.folder), task.warnings)
    return missing


def _has_older_profile(plan: Plan, task: Task) -> bool:
    """Return whether a shipped profile has changed since a task's run was finished."""
    digests = manifest.load(Path(task.folder)).get("profileDigests", {})
    return profile_facts.have_changed(plan.resolved[task.point], digests)


def make_runs(plan: Plan, waiting: Sequence[Task], jobs: int | None = None, executor: Any = None,
              progress: Progress | None = None) -> None:
    """Makes those runs of a plan that `prepare` found missing. @throws SweepError, SweepInterrupted"""
    if not waiting:
        return
    progress = progress or Silent()
    try:
        with SERVERS.kept(), executors.opened(executor, jobs) as (executor, jobs):
            progress.begin(len(plan.tasks), len(plan.tasks) - len(waiting), jobs,
                           max(sum(plan.costs[task] for task in waiting) / jobs, *(plan.costs[task] for task in waiting)))
            failures = _run_all(waiting, plan.costs, jobs, executor, progress)
    except KeyboardInterrupt:
        left = sum(not is_done(task, contents=False) for task in waiting)
        raise SweepInterrupted(len(plan.tasks) - left, len(plan.tasks)) from None
    finally:
        progress.end()
    if failures:
        raise SweepError(failures, len(plan.tasks))


def _run_all(tasks: Sequence[Task], costs: Mapping[Task, float], jobs: int, executor: Any,
             progress: Progress) -> list[Outcome]:
    """Makes runs, the first first. @return the outcomes of those that failed."""
    left = TimeLeft({task: costs[task] for task in tasks}, jobs)
    failures: list[Outcome] = []
    pending: dict[Future, Task] = {}
    try:
        with UnderWay(tasks) as under_way, interrupts.held_back() as let_through:
            for task in tasks:
                pending[executor.submit(run_in_process, task)] = task
            while pending:
                if len(pending) <= 2 * jobs:
                    _load_report()
                ended, _ = wait(pending, REFRESH_SECONDS, FIRST_COMPLETED)
                let_through()
                for future in ended:
                    outcome = _outcome_of(future, pending.pop(future))
                    left.finish(outcome.task, outcome.seconds)
                    if outcome.error:
                        failures.append(outcome)
                elapsed = under_way.elapsed()
                longest = next(iter(elapsed), None)
                simulated, activity = under_way.status(longest) if longest else (0.0, "")
                progress.update(len(tasks) - len(pending) - len(failures), len(failures),
                                left.seconds(elapsed), left.share_done(elapsed), simulated, activity)
    except BaseException:
        wait([future for future in pending if not future.cancel()], STOP_SECONDS)
        raise
    return sorted(failures, key=lambda outcome: (outcome.task.point, outcome.task.run))


@cache
def _load_report() -> None:
    """Has another thread load what sums the runs up, once: it takes half a second, which the last runs hide."""
    def load() -> None:
        from .._wording import report

        report.load_libraries()

    threading.Thread(target=load).start()


def _outcome_of(future: Future, task: Task) -> Outcome:
    """A future's outcome, also when its executor lost it."""
    try:
        return future.result()
    except CancelledError:
        return Outcome(task, 0.0, "lost, because the executor has stopped", is_lost=True)
    except Exception as error:  # whatever the executor could not do
        return Outcome(task, 0.0, f"{type(error).__name__}: {error}", is_lost=True)


def _check_place(out: Path, scenario_yaml: str) -> None:
    """Refuses a folder where files that are no results have the names of some."""
    with contextlib.suppress(manifest.ResultError):
        manifest.load(out)
        return
    if not any(out.glob(f"{folders.POINTS}/scenario.yaml")):  # the first that a sweep leaves
        charts = chart_files.find_taken(out, scenario_yaml)
        for name in (manifest.NAME, "scenario.yaml", *merge.DERIVED, *merge.TABLES, *charts):
            if (out / name).exists():
                raise FileExistsError(errno.EEXIST, "this file does not belong to a sweep", str(out / name))


def _withdraw_merged(out: Path) -> None:
    """Removes merged files, which must not outlive the runs they were made from."""
    merge.withdraw_unfinished(out)
    derived = merge.list_derived(out)  # while the tables are there
    folders.remove_listed(out, keep="scenario.yaml")
    for name in (manifest.NAME, *derived, *merge.TABLES):
        (out / name).unlink(missing_ok=True)
        (out / f"{name}.part").unlink(missing_ok=True)


def _withdraw_broken(out: Path) -> None:
    """Removes the merged files of an attempt that failed. Those of an earlier result stay if all are intact."""
    try:
        facts = manifest.load(out)
        manifest.check(out, facts)
    except manifest.ResultError:
        _withdraw_merged(out)
        return
    for name in {*merge.list_derived(out), *merge.TABLES}.difference(facts["files"]):
        (out / name).unlink(missing_ok=True)


def _remove_leftovers(out: Path) -> None:
    """Removes what processes left that were killed."""
    for part in (*out.glob(".running*"), *out.glob("*/.run*.part")):
        shutil.rmtree(part, ignore_errors=True)


@contextlib.contextmanager
def locked(out: Path) -> Iterator[None]:
    """Holds an output folder, made if need be, for one sweep at a time; leftovers of killed ones go."""
    out.mkdir(parents=True, exist_ok=True)
    handle = os.open(out, os.O_RDONLY)
    try:
        if not os.access(out, os.W_OK | os.X_OK):
            raise PermissionError(13, "Permission denied", str(out))
        try:
            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            raise BlockingIOError(error.errno, "another run is writing here", str(out)) from None
        _remove_leftovers(out)
        try:
            yield
        finally:
            _remove_leftovers(out)
    finally:
        os.close(handle)
