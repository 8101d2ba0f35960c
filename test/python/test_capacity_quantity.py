# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`capacity` as a quantity: in answers, conditions, choices, comparisons and stored results.

The limit is a broker with 2 ms of CPU time per packet, or a link, so that a formula gives the rate.
Lower bounds, failures and exact statistics come from a search that is replaced by a table.
"""

import json
import math
import statistics
import warnings

import pytest
import yaml
from matplotlib.legend import Legend
from scipy import stats

import iotledger as il
from in_process import call
from iotledger._figures.marks import Symbol
from iotledger._runs import capacity_search, sweeps, variants
from iotledger._runs.capacity_search import Capacity
from iotledger._runs.workers import Outcome, Task
from random_scenarios import capacities, descriptions

pytestmark = pytest.mark.usefixtures("one_fork_server")

# A server with one core takes 20 ms for each authentication, so it serves 50 per second.
SERVER = """
answer: [mean latency, capacity]
network: { fidelity: message }
hosts: { server: { cores: 1 } }
crypto: { operations: { work: 20ms } }
authentication:
  parties: { tag: 40, server: 1 }
  duration: 10s
  interval: 4s
  schemes:
    ours:
      - { from: tag, to: server, size: 32B }
      - { from: server, compute: { work: 1 }, to: tag, size: 32B }
"""
SERVED = 50.0  # [1/s] for each core
OVERLOADING = ("--set", "authentication.interval=400ms")  # 100 per second
SENSORS = """
answer: [mean latency, capacity]
network: { fidelity: message }
traffic: { duration: 5s, publishers: { count: 2, interval: 500ms } }
"""
METERS = """
network: { fidelity: message }
devices: { duration: 3s, meter: { program: "meters:PROGRAM", count: 2 } }
"""
PROGRAMS = """
async def silent(node):
    await node.publish("t", b"x", qos=1)


async def recording(node):
    await node.publish("t", b"x", qos=1)
    node.record(capacity=42)
"""
CORES = ("--sweep", "hosts.server.cores=1,2")
FULL = ("cpu", "server1")


@pytest.fixture
def run(tmp_path):
    """Runs a command on a scenario's text, by default `run` into the folder `out`."""
    (tmp_path / "meters.py").write_text(PROGRAMS, encoding="utf-8")

    def execute(text, *options, command="run", out="out"):
        (tmp_path / "s.yaml").write_text(text, encoding="utf-8")
        place = () if command == "check" else ("--out", out)
        printed, said, code = call(command, "s.yaml", *options, *place, cwd=tmp_path)
        return printed, " ".join(said.split()), code

    return execute


@pytest.fixture
def searched(monkeypatch):
    """Has a function of each request stand for the search. It may return the error of a trial."""

    def replace_search(find):
        def measure(requests, *_):
            found = [find(request) for request in requests]
            failures = [
                Outcome(Task(1, request.run, "", str(request.folder / "x"), ""), 0.0, error)
                for request, error in zip(requests, found)
                if isinstance(error, str)
            ]
            if failures:
                raise sweeps.SweepError(failures, len(requests))
            return found

        monkeypatch.setattr(capacity_search, "measure", measure)

    return replace_search


@pytest.fixture
def executed(monkeypatch):
    """The folders of the runs that are executed, as written or as trials."""
    folders = []
    run_all = sweeps._run_all

    def record(tasks, *others):
        folders.extend(task.folder for task in tasks)
        return run_all(tasks, *others)

    monkeypatch.setattr(sweeps, "_run_all", record)
    return folders


def by_cores(*found):
    return lambda request: found[request.scenario.get("hosts.server.cores") - 1]


def exact(rate):
    return Capacity(rate, False, *FULL)


def over(rate):
    return Capacity(rate, True, "", "")


def flat(text):
    return " ".join(text.split())


def trials(folders):
    return [folder for folder in folders if "capacity-trials" in folder]


def figures_of(printed):
    points = json.loads(printed)["points"]
    return [
        next(figure for figure in point["figures"] if figure["label"] == "capacity")
        for point in points
    ]


# With real trials


@pytest.mark.long
def test_a_sweep_has_the_capacity_of_the_formula_everywhere(run, tmp_path, executed):
    printed, said, code = run(SERVER, *CORES, "--json", "--no-advice")

    result = il.Result(tmp_path / "out")
    expected = pytest.approx([SERVED, 2 * SERVED], rel=0.1)
    assert code == 0 and "measuring the capacity" in said
    assert [figure["value"] for figure in figures_of(printed)] == expected
    assert {figure["full"] for figure in figures_of(printed)} == {"the CPU of server1"}
    assert "capacity: the CPU of server1 was full at every point" in said
    assert list(result.capacities["capacity"]) == expected
    assert list(result.summary.query("quantity == 'authentication.capacity'")["mean"]) == expected
    assert list(result.plot("capacity").axes[0].lines[0].get_ydata()) == expected
    assert "CPU of server1 was full" in (tmp_path / "out" / "report.html").read_text("utf-8")
    assert "capacities.csv" in result.manifest["files"]
    assert list(descriptions.find_faults(next(tmp_path.glob("out/0001*/run1")))) == []

    executed.clear()
    assert flat(call("report", "out", cwd=tmp_path)[0]).startswith(flat(str(result.answer)))
    assert run(SERVER, *CORES, "--all")[2] == 0
    assert executed == []


@pytest.mark.long
def test_a_finished_sweep_is_asked_then_grows_and_then_is_replaced(run, tmp_path, executed):
    run(SERVER, "--sweep", "hosts.server.cores=2", "--set", "answer=[mean latency]")
    latency = il.Result(tmp_path / "out").answer.figures[0].values[1]
    executed.clear()

    _, said, code = run(SERVER, "--sweep", "hosts.server.cores=2")
    assert code == 0 and "finished run" not in said
    assert executed and executed == trials(executed)
    assert il.Result(tmp_path / "out").answer.figures[0].values[1] == latency

    executed.clear()
    run(SERVER, *CORES)
    assert trials(executed) and all("cores=1" in folder for folder in executed)

    executed.clear()
    run(SERVER, *CORES, "--set", "answer=[mean latency]")
    with pytest.raises(FileNotFoundError):
        il.Result(tmp_path / "out").capacities
    run(SERVER, *CORES)
    assert executed == []

    with warnings.catch_warnings():
        warnings.simplefilter("always")
        _, said, _ = run(SERVER, "--set", "seed=2", "--set", "answer=[mean latency]", "--replace")
    assert "runs of capacity trials are deleted" in said
    assert list(tmp_path.glob("out/**/capacit*")) == []


@pytest.mark.long
def test_ctrl_c_loses_no_trial(run, tmp_path, executed, monkeypatch):
    make_runs = variants.make_runs

    def interrupt(*arguments):
        make_runs(*arguments)
        raise sweeps.SweepInterrupted(1, 1)

    with monkeypatch.context() as patch:
        patch.setattr(variants, "make_runs", interrupt)
        _, said, code = run(SERVER)
    assert code == 1 and "repeat the command to resume" in said and trials(executed)
    assert "its trials have not finished" in flat(call("report", "out", cwd=tmp_path)[0])

    printed, _, code = run(SERVER, "--json")

    assert code == 0 and len(executed) == len(set(executed))
    assert figures_of(printed)[0]["value"] == pytest.approx(SERVED, rel=0.1)


@pytest.mark.parametrize("was_finished", [False, True])
def test_an_interruption_among_the_trials_is_not_one_among_the_runs(
    run, searched, tmp_path, was_finished
):
    def interrupt(request):
        raise sweeps.SweepInterrupted(3, 4)

    searched(interrupt)
    if was_finished:
        run(SERVER, "--set", "answer=[mean latency]")

    _, said, _ = run(SERVER, "--require", "capacity > 5")

    reported = flat(call("report", "out", cwd=tmp_path)[0])
    assert "interrupted: 3 of 4 capacity trials of this round finished" in said
    assert "its trials have not finished; repeat the command" in reported
    assert "ask iot-ledger run" not in reported and "require: undecided" in reported


@pytest.mark.long
def test_progress_tells_trials_from_runs(run, capsys):
    _, command, _ = run(SERVER)
    il.sweep(yaml.safe_load(SERVER), progress=True)

    for said in (command, capsys.readouterr().err):
        assert said.count("1 of 1 run finished") == 1
        assert "1 of 1 capacity trial finished" in said


@pytest.mark.long
def test_a_single_run_in_python_measures_reuses_and_removes_its_trials(tmp_path, executed):
    scenario = il.Scenario.parse(SERVER).set("require", "capacity > 40")

    result = il.run(scenario, run=2, out=tmp_path)

    assert result.answer.figures[1].values[1] == pytest.approx(SERVED, rel=0.1)
    assert result.answer.is_met and list(result.capacities["run"]) == [2]
    executed.clear()
    assert il.run(scenario, run=2, out=tmp_path).capacities.equals(result.capacities)
    assert executed == []
    with pytest.warns(UserWarning) as caught:
        il.run(il.Scenario.parse(SERVER).set("answer", ["loss"]), out=tmp_path, replace=True)
    assert any("capacity trials" in str(warning.message) for warning in caught)
    assert list(tmp_path.glob("capacit*")) == []


@pytest.mark.long
def test_trials_run_with_a_plug_in_an_executor_and_a_fault_but_without_the_check():
    from concurrent.futures import ThreadPoolExecutor

    async def meter(node):
        await node.publish("t", b"x")

    def check(result):
        if len(result.authentications) > 200:
            raise RuntimeError("only a trial has so many")

    keys = {
        **yaml.safe_load(SERVER),
        "check": check,
        "devices": {"duration": "2s", "meter": {"program": meter}},
        "faults": [{"type": "crash", "node": "meter1", "at": "1s"}],
    }
    with ThreadPoolExecutor(1) as executor:
        result = il.sweep(keys, executor=executor)

    assert dict(zip(result.capacities["load"], result.capacities["outcome"])) == {
        "authentication": "measured",
        "meter": "no-rate",
    }
    assert result.capacities["capacity"].max() == pytest.approx(SERVED, rel=0.1)


@pytest.mark.long
def test_an_exception_in_a_trial_loses_only_the_capacity():
    async def meter(node):
        await node.sleep("1s")
        raise RuntimeError("a trial lasts longer than the program is meant to")

    keys = {**yaml.safe_load(SERVER), "devices": {"duration": "500ms", "meter": {"program": meter}}}

    with pytest.warns(il.ScenarioWarning) as caught:
        result = il.run({**keys, "require": "capacity > 1"})

    assert any("a trial lasts longer" in str(warning.message) for warning in caught)
    assert result.answer.failed == [1] and result.answer.figures[0].label == "mean latency"


@pytest.mark.long
def test_trials_are_cut_into_partitions_as_the_runs_are(run, tmp_path):
    bridged = ("--set", "mqtt.bridgedBrokers=2", "--set", "network.link.rate=1Mbps")
    bridged += ("--set", "network.topology.type=star", "--set", "network.trunk.delay=5ms")

    printed, said, code = run(SENSORS, *bridged, "--cores", "2", "--json")

    plain, _, _ = run(SENSORS, *bridged, "--json", out="plain")
    assert code == 0, said
    assert figures_of(printed)[0]["value"] == pytest.approx(figures_of(plain)[0]["value"], rel=0.1)


@pytest.mark.long
def test_the_check_of_random_scenarios_passes(run, tmp_path):
    run(SERVER.replace("answer: [mean latency, capacity]", "name: s"), out="results")
    (tmp_path / "s.yaml").rename(tmp_path / "scenario.yaml")

    assert capacities.find_fault(tmp_path) == ""
    assert list(tmp_path.glob("results/0001/run1/capacity-trials/*"))


# With known capacities


def test_repetitions_give_students_interval(run, searched):
    rates = [48.0, 50.0, 55.0]
    searched(lambda request: exact(rates[request.run - 1]))

    printed, _, code = run(
        SERVER, "--set", "sweep.repetitions=3", "--require", "capacity > 49", "--json"
    )

    (figure,) = figures_of(printed)
    (check,) = json.loads(printed)["points"][0]["checks"]
    assert figure["value"] == pytest.approx(statistics.mean(rates))
    assert figure["ci95"] == pytest.approx(stats.t.ppf(0.975, 2) * stats.sem(rates))
    assert (code, check["value"], check["run"]) == (1, 48.0, 1)


@pytest.mark.parametrize(
    "condition, code, opening",
    [
        ("capacity > 400", 0, "Yes"),
        ("capacity > 600", 3, "Undecided"),
        ("capacity < 600", 3, "Undecided"),
        ("capacity < 400", 1, "No"),
    ],
)
def test_a_lower_bound_decides_only_what_it_can(run, searched, condition, code, opening):
    searched(lambda request: over(500.0))

    printed, _, found = run(SERVER, "--require", condition)

    assert found == code
    assert flat(printed).startswith(f"{opening}: the capacity is over 500 per second")
    assert "no resource or queue was full" in printed


def test_a_run_that_fails_outweighs_one_with_a_lower_bound(run, searched):
    searched(lambda request: [over(500.0), exact(700.0)][request.run - 1])

    _, _, code = run(SERVER, "--set", "sweep.repetitions=2", "--require", "capacity > 800")

    assert code == 1


def test_a_lower_bound_is_over_n_everywhere_and_ties_with_higher_values(run, searched, tmp_path):
    searched(by_cores(exact(700.0), over(500.0)))

    printed, said, _ = run(SERVER, *CORES, "--best", "highest capacity", "--json", "--all")

    result = il.Result(tmp_path / "out")
    assert [figure["is_lower_bound"] for figure in figures_of(printed)] == [False, True]
    assert figures_of(printed)[1]["interval"] == [500.0, None]
    assert list(result.answer.chosen) == [1, 2]
    assert "do not separate 700 per second with 1 core from over 500 per second" in flat(said)
    assert [row[-2] for row in result.answer.table.rows] == ["700", "over 500"]
    names = result.summary["quantity"]
    assert list(names[names.str.contains("capacity")]) == [
        "authentication.capacity",
        "authentication.capacity-over",
    ]
    assert "over 500" in (tmp_path / "out" / "report.html").read_text("utf-8")
    legend = result.plot("capacity").findobj(Legend)[0]
    assert Symbol.LOWER_BOUND.words in [text.get_text() for text in legend.get_texts()]


def test_a_point_that_is_overloaded_as_written_keeps_its_capacity_and_can_win(
    run, searched, tmp_path
):
    searched(by_cores(exact(300.0), None, None, exact(200.0)))
    cores = ("--sweep", "hosts.server.cores=1,4")

    printed, _, code = run(
        SERVER, *cores, *OVERLOADING, "--best", "highest capacity", "--require", "capacity > 100"
    )

    result = il.Result(tmp_path / "out")
    assert code == 0 and result.answer.overloaded == [1] and list(result.answer.chosen) == [1]
    assert "Highest capacity: 300 per second, with 1 core" in flat(printed)
    assert not any(judgment.doubt for judgment in result.answer.judgments.values())
    assert result._marks.at(1, "authentication.capacity", "1/s").symbols == ()
    assert result._marks.at(1, "authentication.latency", "s").is_withheld


@pytest.mark.long
def test_a_grid_of_18_points_has_both_tables(run, searched, tmp_path):
    searched(lambda request: exact(10.0 * request.scenario.get("authentication.parties.tag")))
    swept = ("--sweep", "link.delay=1ms,10ms,50ms", "--sweep", "parties.tag=1,2,3,4,5,6")

    printed, _, _ = run(SERVER, *swept)

    lines = [line.split() for line in printed.splitlines()]
    assert "mean latency [ms]:" in printed and "capacity [1/s]:" in printed
    assert ["50ms", "10.0", "20.0", "30.0", "40.0", "50.0", "60.0"] in lines
    assert len(str(il.Result(tmp_path / "out").answer).splitlines()) <= 22


def test_a_trial_that_fails_loses_only_its_own_capacity(run, searched, tmp_path):
    searched(by_cores("out of memory", exact(100.0)))

    printed, said, code = run(SERVER, *CORES, "--require", "capacity < 1000")

    answer = il.Result(tmp_path / "out").answer
    assert code == 1 and "a trial failed: out of memory" in said
    assert answer.passed == {1: False, 2: True} and len(answer.figures[0].values) == 2
    assert "repeat the command" in flat(printed)

    searched(by_cores(exact(50.0), exact(100.0)))
    assert run(SERVER, *CORES, "--require", "capacity < 1000")[2] == 0


def test_python_warns_of_a_trial_that_fails(searched):
    searched(lambda request: "out of memory")

    with pytest.warns(il.ScenarioWarning, match="out of memory"):
        result = il.run(il.Scenario.parse(SERVER))

    assert list(result.capacities["outcome"]) == ["failed"]


def test_a_name_selects_one_load(searched):
    asked = []
    searched(lambda request: asked.append(request.load) or exact(7.0))
    both = {**yaml.safe_load(SENSORS), **yaml.safe_load(SERVER)}

    named = il.run({**both, "answer": ["capacity of telemetry"]}).answer
    assert asked == ["telemetry"]
    assert [figure.label for figure in named.figures] == ["capacity of telemetry"]

    every = il.run({**both, "answer": ["capacity"]}).answer
    assert {figure.subject for figure in every.figures} == {"telemetry", "authentication"}


@pytest.mark.parametrize(
    "keys, load",
    [
        ("protocol: mtp", "datasend"),
        ("protocol: sscp, topics: [{ name: A, subscribers: [1] }]", "topic-send"),
    ],
)
def test_only_the_names_of_what_is_counted_select_key_verification(run, keys, load):
    sending = {"datasend": "sending data", "topic-send": "sending to a topic"}
    text = f"keyVerification: {{ {keys} }}"
    for name in ("key verification", load, sending.pop(load)):
        assert run(text, "--set", f"require=capacity of {name} > 5", command="check")[2] == 0

    for name in ("pubcheck", *sending.values()):
        _, said, code = run(text, "--set", f"require=capacity of {name} > 5", command="check")
        assert code == 2 and f"expected the capacity of {load}, got '{name}'" in said


def test_a_capacity_that_two_entries_name_is_shown_once(searched):
    searched(lambda request: exact(7.0))
    entries = ["capacity of telemetry", "capacity", "mean latency"]

    answer = il.run({**yaml.safe_load(SENSORS), "answer": entries}).answer

    assert [figure.label for figure in answer.figures] == ["capacity", "mean latency"]
    assert len(answer.table.head) == 2 and not answer.warnings


@pytest.mark.parametrize("answer", ["capacity", "mean latency"])
def test_the_bottleneck_beside_a_capacity_names_its_load(run, searched, answer):
    searched(lambda request: exact(7.0))

    busy = ("--set", "authentication.interval=1s")  # 40 per second
    printed, _, _ = run(SERVER, *busy, "--set", f"answer=[{answer}]")

    line = flat(printed).partition("bottleneck: ")[2]
    assert "busiest resource" in line
    assert line.startswith("at the written load (not at capacity), ") == (answer == "capacity")


@pytest.mark.long
@pytest.mark.parametrize("step, has_intervals", [(0.001, False), (1.0, True)])
def test_only_intervals_that_are_shown_are_explained(run, searched, tmp_path, step, has_intervals):
    searched(lambda request: exact(229.0 + step * request.run))
    asked = ("--set", "answer=[capacity]", "--require", "capacity > 200", "--precision", "5%")

    printed, _, _ = run(SERVER, *asked)

    report = (tmp_path / "out" / "report.html").read_text("utf-8")
    assert ("(232 to 237 per second; " in printed) == has_intervals
    assert "in parentheses" not in printed  # the sentence leaves no table to explain
    assert ("In parentheses: the 99 %" in report) == has_intervals
    assert ("Parentheses have the 95 %" in report) == has_intervals


def test_list_says_which_times_leave_out_trials(tmp_path):
    printed, _, _ = call("list", "capacity", cwd=tmp_path)

    marked = [line.split()[1] for line in printed.splitlines() if "s + trials" in line]
    assert marked == ["latency-and-capacity", "fabric-capacity"] and "mtp-capacity" in printed


@pytest.mark.long
def test_precision_repeats_until_the_capacity_decides_in_spite_of_overload(run, searched, tmp_path):
    asked = []
    searched(lambda request: asked.append(request.run) or exact(50.0 + 4 * (-1) ** request.run))

    _, _, code = run(SERVER, *OVERLOADING, "--require", "capacity > 46.5", "--precision", "5%")

    # The 99 % interval of 10 runs reaches 4.3 below the mean, and that of 20 runs 2.6.
    answer = il.Result(tmp_path / "out").answer
    assert code == 0 and answer.overloaded == [1]
    assert sorted(asked) == list(range(1, 21)) and answer.runs == {1: 20}


@pytest.mark.long
def test_compare_has_a_ratio_only_of_exact_capacities(run, searched, tmp_path):
    repeated = ("--set", "sweep.repetitions=3")
    for out, make, rate in (("a", exact, 50), ("b", exact, 100), ("c", over, 80)):
        searched(lambda request: make(rate + request.run - 2.0))
        run(SERVER, *repeated, out=out)

    def compare(a, b):
        rows = il.compare(tmp_path / a, tmp_path / b).select()
        (row,) = rows[rows["quantity"] == "authentication.capacity"].itertuples()
        return row

    doubled, above, below = compare("a", "b"), compare("a", "c"), compare("b", "c")
    assert doubled.low < doubled.ratio == 2 < doubled.high and doubled.verdict == "higher"
    assert (above.verdict, below.verdict, above.lower_bound) == ("higher", "unclear", "B")
    assert math.isnan(above.ratio) and compare("c", "c").verdict == "unclear"
    printed, _, code = call("compare", "a", "c", "--quantity", "capacity", cwd=tmp_path)
    assert code == 0 and "over 80" in printed


def test_keep_keeps_the_capacities_of_another_build(run, searched, monkeypatch, tmp_path):
    from iotledger._store import manifest

    searched(lambda request: exact(50.0))
    run(SERVER)
    monkeypatch.setattr(manifest, "program_digest", lambda *_: "another build")
    searched(lambda request: pytest.fail("a trial was made"))

    printed, _, code = run(SERVER, "--keep", "--json")

    assert code == 0 and figures_of(printed)[0]["value"] == 50.0


@pytest.mark.long
def test_the_table_can_be_parquet(run, searched, tmp_path):
    from iotledger._store import parquet

    try:
        parquet.find_engine()
    except ValueError:
        pytest.skip("nothing here writes Parquet")
    searched(lambda request: over(500.0))

    run(SERVER, "--set", "results.format=parquet")

    assert "over 500" in call("report", "out", cwd=tmp_path)[0]
    assert (tmp_path / "out" / "capacities.parquet").is_file()
    assert list(il.Result(tmp_path / "out").capacities["capacity"]) == [500.0]


@pytest.mark.long
def test_advice_is_about_the_other_clauses(run, searched, tmp_path):
    searched(lambda request: exact(50.0))

    _, said, _ = run(SERVER, "--require", "capacity > 60 and mean latency < 15ms", "--advice")

    advice = il.Result(tmp_path / "out").answer.advice
    assert advice.figure == "mean latency" and advice.baseline.passed is False
    assert all(experiment.measured.value for experiment in advice.experiments)
    assert "the advice leaves out the capacity" in said


# Where there is none


@pytest.mark.parametrize("command", ["check", "run"])
def test_device_programs_have_no_rate(run, executed, command):
    printed, said, code = run(
        METERS.replace("PROGRAM", "silent"), "--set", "answer=[capacity]", command=command
    )

    assert code == 0 and "expected a load that trials can measure, got 'meter'" in said
    assert "iot-ledger find" in said and trials(executed) == []


def test_recorded_arrivals_are_refused_in_a_condition_before_any_run(run, tmp_path, executed):
    (tmp_path / "times.csv").write_text("0.5\n1\n1.5\n", encoding="utf-8")
    text = "traffic: { publishers: { arrivals: recorded, times: times.csv } }"

    _, said, code = run(text, "--require", "capacity > 5")

    assert code == 2 and "its arrivals are recorded" in said and "iot-ledger find" in said
    assert executed == []


def test_an_unknown_name_lists_the_loads(run):
    _, said, code = run(SERVER, "--set", "require=capacity of login > 5", command="check")

    assert code == 2 and "expected the capacity of authentication, got 'login'" in said


def test_a_recorded_value_keeps_its_meaning_and_starts_no_trials(run, executed):
    with_traffic = METERS.replace("PROGRAM", "recording") + SENSORS.splitlines()[-1]

    printed, _, code = run(with_traffic, "--require", "capacity > 41")

    assert code == 0 and trials(executed) == []
    assert "the mean meter.capacity is 42, against 41 required" in flat(printed)


@pytest.mark.parametrize(
    "command, options",
    [
        ("find", ["parties.tag", "--while", "capacity > 5"]),
        ("sensitivity", ["--figure", "capacity"]),
        ("explore", ["--require", "capacity > 5"]),
        ("explore", ["--worst", "capacity"]),
    ],
)
def test_other_commands_refuse_it_before_any_run(run, executed, command, options):
    _, said, code = run(SERVER, *options, command=command)

    assert code == 2 and "expected a quantity that needs no further runs, got 'capacity';" in said
    assert executed == []


def test_serve_refuses_a_required_capacity_before_it_opens_a_port(run):
    _, said, code = run(f"{SENSORS}require: capacity > 5", "--mqtt", "0", command="serve")

    assert code == 2 and "serve measures no capacity" in said


@pytest.mark.long
def test_sensitivity_says_that_it_leaves_out_the_capacity(run, executed):
    with warnings.catch_warnings():
        warnings.simplefilter("always")
        printed, said, code = run(SERVER, "--vary", "hosts.server.speed", command="sensitivity")

    assert code == 0 and "the study leaves out the capacity" in said
    assert "mean latency" in printed and trials(executed) == []


def test_a_load_without_a_rate_at_one_point_is_noted_and_fails_there(run, searched, tmp_path):
    searched(lambda request: exact(50.0))
    (tmp_path / "times.csv").write_text("0.5\n1\n1.5\n", encoding="utf-8")
    groups = "[{ interval: 1s }], [{ arrivals: recorded, times: times.csv }]"

    printed, _, code = run(
        f"{SENSORS}sweep: {{ traffic.publishers: [{groups}] }}", "--require", "capacity > 5"
    )

    assert code == 1 and il.Result(tmp_path / "out").answer.passed == {1: True, 2: False}
    assert "The capacity of telemetry is missing" in flat(printed)
    assert "use iot-ledger find" in flat(printed)


def test_a_result_without_trials_says_what_to_do(tmp_path):
    with il.Simulation(il.Scenario.parse(SERVER).set("require", "capacity > 1")) as simulation:
        result = simulation.finish()

    assert result.answer.failed == [1]
    assert sum("ask iot-ledger run for it" in line for line in result.answer.warnings) == 2
    with pytest.raises(ValueError, match=r"answer=\[capacity\]"):
        il.compare(result, result).select("capacity")
    with pytest.raises(ValueError, match="ask iot-ledger run for it"):
        result.plot("capacity")
    with pytest.raises(FileNotFoundError, match="ask for the capacity"):
        result.capacities
