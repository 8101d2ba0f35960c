# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Users' code in runs and sweeps: how it is found, its errors, Ctrl-C, stale results, and memory.
"""

import gc
import json
import os
import signal
import subprocess
import sys
import textwrap
import threading
import time
import traceback
from pathlib import Path

import pytest

import iotledger as il
from in_process import call

PLANT = """\
import helpers

seen = []

async def meter(node, period="10s"):
    seen.append(node.name)
    for name in {"a", "b", "c", "d"}:
        await node.sleep(period)
        node.record(reading=helpers.READING, drawn=node.random.random(), seen=len(seen), name=name)
"""
SCENARIO = """\
network: { fidelity: message }
devices:
  meter: { program: "plant:meter", count: 2 }
"""
SMALL = {"network": {"fidelity": "message"}, "devices": {"startSpread": "0s"}}


@pytest.fixture
def folder(tmp_path):
    for name, text in (
        ("plant.py", PLANT),
        ("helpers.py", "READING = 1\n"),
        ("plant.yaml", SCENARIO),
    ):
        (tmp_path / name).write_text(text)
    return tmp_path


def python(*arguments, cwd, **options):
    environment = {**os.environ, "PYTHONPATH": str(Path(il.__file__).parents[1])}
    return subprocess.Popen(
        [sys.executable, *arguments],
        cwd=cwd,
        env=environment,
        text=True,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        **options,
    )


def command(*arguments, cwd):
    process = python("-m", "iotledger", *arguments, cwd=cwd)
    return (*process.communicate(), process.returncode)


def edit(path, old, new):
    """Changes a file so that Python's own cache cannot tell: its size and its time stay."""
    before = path.stat()
    path.write_text(path.read_text().replace(old, new))
    os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))
    assert path.stat().st_size == before.st_size


def made(out):
    """What tells a run that was kept from one that was made anew."""
    return {
        path.parent: json.loads(path.read_text())["wallSeconds"]
        for path in out.glob("*/run*/manifest.json")
    }


def test_each_run_reads_the_modules_anew_and_keeps_them(folder):
    first = il.run(folder / "plant.yaml")
    edit(folder / "helpers.py", "1", "2")
    second = il.run(folder / "plant.yaml")

    assert (set(first.devices["reading"]), set(second.devices["reading"])) == ({1}, {2})
    assert second.devices["seen"].max() == 2
    assert (first.folder / "code" / "helpers.py").read_text() == "READING = 1\n"
    assert (first.folder / "code" / "plant.py").read_text() == PLANT
    assert not {"plant", "helpers"} & sys.modules.keys() and str(folder) not in sys.path


@pytest.mark.long
def test_a_sweep_keeps_its_runs_until_a_module_changes(quick, folder, recwarn):
    def sweep():
        result = il.sweep(
            folder / "plant.yaml",
            {"devices.meter.parameters.period": ["1s", "2s"]},
            out=folder / "out",
        )
        return result.devices, made(folder / "out")

    rows, first = sweep()
    _, again = sweep()
    edit(folder / "helpers.py", "1", "2")
    changed, third = sweep()

    assert list(rows.groupby("point")["time_s"].max()) == pytest.approx([4.5, 8.5], abs=0.6)
    assert again == first and not set(third.values()) & set(first.values())
    assert set(changed["reading"]) == {2}
    assert not [warning for warning in recwarn if "another build" in str(warning.message)]


@pytest.mark.long
def test_keep_does_not_keep_runs_of_other_code(quick, folder):
    il.sweep(folder / "plant.yaml", out=folder / "out")
    edit(folder / "helpers.py", "1", "2")

    assert set(
        il.sweep(folder / "plant.yaml", out=folder / "out", keep=True).devices["reading"]
    ) == {2}


@pytest.mark.long
def test_the_same_seed_gives_the_same_files_in_other_processes(quick, folder):
    # A set of strings has the same order in each process, too.
    tables = [il.sweep(folder / "plant.yaml").devices for _ in range(3)]

    assert tables[0].equals(tables[1]) and tables[0].equals(tables[2])
    assert list(il.run(folder / "plant.yaml").devices["drawn"]) == list(tables[0]["drawn"])


SCRIPT = """\
import sys
import iotledger as il
from iotledger._wording import report
from iotledger._subjects.tables import Tables

report.load_libraries = lambda: None  # nobody reads the report
report.build = lambda out, points, *_: Tables(out, points)
FACTOR = int(sys.argv[1])

class Meter:
    def __init__(self, offset=0):
        self.offset = offset

    async def run(self, node):
        node.record(value=1 * FACTOR + self.offset)

async def other(node):
    node.record(value=100)

study = il.sweep({"devices": {"meter": {"program": Meter}}},
                 {"devices.meter.program": [Meter, other]}, out="out")
print(*study.devices["value"])
"""


@pytest.mark.long
def test_a_sweep_of_a_scripts_own_objects_is_made_anew_when_they_or_their_globals_change(tmp_path):
    def sweep(factor, repeats=False):
        said, complaint = python("script.py", str(factor), cwd=tmp_path).communicate()
        assert "1 finished run" in complaint if repeats else not complaint
        return said.split(), [seconds for _, seconds in sorted(made(tmp_path / "out").items())]

    (tmp_path / "script.py").write_text(SCRIPT)
    values, first = sweep(2)

    assert values == ["2", "100"]
    assert sweep(2) == (values, first)
    values, third = sweep(3, repeats=True)
    assert values == ["3", "100"] and third[0] != first[0] and third[1] == first[1]
    edit(tmp_path / "script.py", "1 * FACTOR", "5 * FACTOR")
    assert sweep(3, repeats=True)[0] == ["15", "100"]
    assert "5 * FACTOR" in next((tmp_path / "out").glob("0001*/run1/code/script.py")).read_text()


@pytest.mark.long
def test_a_script_may_run_the_scenario_that_names_it(folder):
    (folder / "plant.py").write_text(
        PLANT + "import iotledger as il\n"
        "print(len(il.run('plant.yaml').devices), len(il.sweep('plant.yaml').devices))\n"
    )

    assert python("plant.py", cwd=folder).communicate() == ("8 8\n", "")
    assert "starts a run when it is imported" in command("run", "plant.yaml", cwd=folder)[1]


def test_a_module_of_a_package_imports_its_neighbours(folder):
    (folder / "lib").mkdir()
    (folder / "lib" / "__init__.py").touch()
    (folder / "lib" / "plant.py").write_text(
        PLANT.replace("import helpers", "from . import helpers")
    )
    (folder / "lib" / "helpers.py").write_text("READING = 5\n")
    (folder / "plant.yaml").write_text(SCENARIO.replace("plant:", "lib.plant:"))
    result = il.run(folder / "plant.yaml")

    assert set(result.devices["reading"]) == {5}
    assert (result.folder / "code" / "lib" / "helpers.py").is_file()


@pytest.mark.parametrize(
    "old, new, words",
    [
        (
            "plant:meter",
            "plan:meter",
            "expected a module next to the scenario or on Python's path, got 'plan:meter'",
        ),
        (
            "plant:meter",
            "plant:metre",
            "expected a function or class of that module, got 'plant:metre' (it has meter)",
        ),
        (
            "count: 2",
            "parameters: { perod: 1s }",
            "expected something that takes (node, perod=…), got 'plant:meter'",
        ),
    ],
)
def test_a_part_that_is_not_there_is_bad_input(folder, old, new, words):
    (folder / "plant.yaml").write_text(SCENARIO.replace(old, new))
    _, complaint, code = call("run", "plant.yaml", cwd=folder)

    assert complaint.startswith(f"plant.yaml:3: devices.meter.program: {words}")
    assert (code, complaint.count("\n"), (folder / "results").exists()) == (2, 1, False)


def test_a_module_that_does_not_compile_shows_its_line(folder):
    (folder / "helpers.py").write_text("READING = = 1\n")
    _, complaint, code = call("run", "plant.yaml", cwd=folder)

    assert code == 2 and 'helpers.py", line 1' in complaint and "SyntaxError" in complaint


@pytest.mark.long
def test_the_command_shows_a_workers_traceback_once_and_what_was_printed(quick, folder):
    (folder / "plant.py").write_text(
        PLANT + "        print('so far')\n        raise ValueError('no reading')\n"
    )
    _, complaint, code = call("run", "plant.yaml", "--set", "sweep.repetitions=2", cwd=folder)
    lines = complaint.splitlines()
    first = lines.index("Traceback (most recent call last):")

    assert code == 1 and complaint.count("Traceback") == 1 and lines[first - 1] == "so far"
    assert lines[first + 1].endswith('plant.py", line 11, in meter')
    assert lines[first + 3] == "ValueError: no reading" and lines[first + 4].startswith("in meter")
    (folder / "plant.py").write_text(PLANT + "    print('done', node.name)\n")
    assert "  done meter1\n" in call("run", "plant.yaml", cwd=folder)[0]


def test_a_sweep_raises_with_the_traceback_of_a_scripts_function():
    async def meter(node):
        await node.sleep(1)
        return {}["missing"]

    with pytest.raises(il.SweepError) as raised:
        il.sweep(SMALL, devices={"meter": meter})

    assert 'return {}["missing"]' in raised.value.__notes__[0]
    assert "in meter1, at 1." in raised.value.__notes__[0]


def fail(*arguments):
    raise RuntimeError("mine")


async def fail_later(node):
    await node.sleep(5)
    fail()


async def submit(node):
    await node.submit("anything")


def gaps():
    yield 1
    fail()


LEDGER = {"label": "a", "operation": "CreateAsset", "txNumber": 2, "rateControl": {"type": fail}}


@pytest.fixture(scope="module")
def undisturbed():
    """A scenario, and its operations."""
    plain = {"keyVerification": {"devices": 3, "rounds": 2}}
    return plain, il.run(plain).operations


@pytest.mark.parametrize(
    "sections, place",
    [
        ({"devices": {"meter": {"program": fail_later}}}, "in meter1, at "),
        (
            {"devices": {"meter": {"program": submit}}, "fabric": {"chaincode": fail}},
            "in the chaincode of peer",
        ),
        ({"keyVerification": {"verification": fail}}, "in the strategy of device"),
        (
            {"traffic": {"publishers": {"arrivals": gaps}}},
            "in the source of arrivals of publisher1, at ",
        ),
        (
            {
                "platform": {
                    "providers": {"services": "a", "handler": fail},
                    "applications": {"service": "a"},
                }
            },
            "in the handler of provider1, at ",
        ),
        (
            {"fabric": {}, "workload": {"rounds": [LEDGER]}},
            "in the rate controller in round 1 of worker1, at ",
        ),
        (
            {"traffic": {"publishers": {"count": 1}}, "faultSchedule": fail_later},
            "in the fault schedule, at 5 s",
        ),
    ],
)
def test_an_exception_ends_the_run_with_its_traceback_and_the_next_run_is_right(
    sections, place, undisturbed, tmp_path
):
    plain, before = undisturbed

    with pytest.raises(RuntimeError, match="^mine") as raised:
        il.run({"network": {"fidelity": "message"}, **sections}, out=tmp_path)

    assert traceback.extract_tb(raised.value.__traceback__)[-1].line == 'raise RuntimeError("mine")'
    assert raised.value.__notes__[0].startswith(place)
    assert raised.value.__notes__[0].endswith("s of simulated time")
    assert not list(tmp_path.iterdir())
    assert il.run(plain).operations.equals(before)


@pytest.mark.parametrize(
    "line, error, words",
    [
        ("await node.publish('a/#')", ValueError, "without wildcards"),
        ("await node.publish('a', qos=3)", ValueError, "qos 0, 1 or 2"),
        ("await node.publish('a', object())", TypeError, "JSON-serializable value"),
        ("await node.publish('a', size='1GB')", ValueError, "at most 268,000,000 B"),
        ("await node.subscribe('a/#/b')", ValueError, "topic filter"),
        ("await node.sleep(-1)", ValueError, "a time from 0"),
        ("await node.sleep(float('nan'))", ValueError, "a time from 0"),
        ("await node.sleep('10 parsecs')", ValueError, "a time such as"),
        ("await node.submit('a')", ValueError, "a scenario with fabric"),
        ("await node.verify('device1')", ValueError, "a scenario with keyVerification"),
        ("await node.call('light')", ValueError, "a scenario with platform"),
        ("node.record(Node=1)", ValueError, "a column's name"),
        ("node.spawn(program)", TypeError, "expected a coroutine"),
        (
            "await __import__('asyncio').sleep(0)",
            TypeError,
            "asyncio does not run in simulated time",
        ),
        ("il.run(SMALL, devices={'a': program})", RuntimeError, "within another"),
        ("while True: await node.sleep(0)", RuntimeError, "expected simulated time to pass"),
        ("raise SystemExit(3)", SystemExit, "3"),
    ],
)
def test_a_mistake_of_a_program_is_an_exception_at_its_line(line, error, words):
    names = {"il": il, "SMALL": SMALL}
    exec(compile(f"async def program(node):\n    {line}", "mine.py", "exec"), names)

    with pytest.raises(error, match=words) as raised:
        il.run(SMALL, devices={"meter": names["program"]})

    assert ("mine.py", 2) in [
        frame[:2] for frame in map(tuple, traceback.extract_tb(raised.value.__traceback__))
    ]


@pytest.mark.filterwarnings("ignore::pytest.PytestUnraisableExceptionWarning")
def test_a_program_that_catches_everything_ends_and_a_node_may_outlive_its_run():
    kept = []

    async def stubborn(node):
        kept.append(node)
        while True:
            try:
                await node.sleep(1)
            except BaseException:
                pass

    il.run({"devices": {"duration": "5s"}}, devices={"meter": stubborn})
    kept[0].log("late")

    assert not kept[0].publish("a").done and not kept[0].is_connected
    kept.clear()
    gc.collect()


ENDLESS = {
    "all in C++": (
        "{'timeLimit': '1000h', 'traffic': {'duration': '900h', 'publishers': {'count': 20}}}"
    ),
    "a program that never awaits": "{'devices': {'a': {'program': spin}}}",
    "a program that catches everything": "{'devices': {'a': {'program': stubborn}}}",
}


@pytest.mark.long
@pytest.mark.parametrize("scenario", ENDLESS.values(), ids=ENDLESS)
def test_an_interrupt_ends_a_run_that_would_last(scenario, tmp_path):
    process = python(
        "-c",
        textwrap.dedent(
            f"""
        import _thread, sys, threading, warnings
        import iotledger as il

        async def spin(node):
            while True:
                pass

        async def stubborn(node):
            while node.restarts == 0:
                try:
                    sum(range(10**6))
                    await node.sleep("1ms")
                except KeyboardInterrupt:
                    pass

        def stop():  # as IDLE's and Spyder's buttons do it
            if sys.stdin.readline():
                _thread.interrupt_main()

        warnings.simplefilter("ignore", il.ScenarioWarning)  # that the run is so large
        threading.Thread(target=stop, daemon=True).start()
        for how in ("Ctrl-C", "an editor"):
            try:
                il.run({scenario},
                       on={{"MqttBroker.Connected": lambda _: print("runs", flush=True)}}
                       if "program" in {scenario!r} else print("runs", flush=True))
            except KeyboardInterrupt:
                print(how, "then", len(il.run({{"keyVerification": {{"rounds": 1}}}}).operations))
        """
        ),
        cwd=tmp_path,
        stdin=subprocess.PIPE,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    )
    limit = threading.Timer(120, process.kill)
    limit.start()
    try:
        assert process.stdout.readline() == "runs\n"
        time.sleep(0.5)
        process.send_signal(signal.SIGINT)
        assert (process.stdout.readline(), process.stdout.readline()) == (
            "Ctrl-C then 5\n",
            "runs\n",
        )
        time.sleep(0.5)
        assert process.communicate("stop\n") == ("an editor then 5\n", "")
    finally:
        limit.cancel()
        process.kill()


@pytest.mark.long
def test_memory_is_flat_over_hundreds_of_runs(folder):
    (folder / "plant.py").write_text(
        PLANT + "        await node.publish('a', 1, qos=1)\n"
        "async def ask(owner, key, node):\n    return await node.ask()\n"
    )
    (folder / "plant.yaml").write_text(
        SCENARIO + "keyVerification: { rounds: 1, verification: 'plant:ask' }\n"
    )
    said, complaint = python(
        "-c",
        textwrap.dedent(
            """
        import gc
        import iotledger as il

        for number in range(1, 551):
            il.run("plant.yaml", on={"MqttBroker.Received": lambda trace: None})
            if number in (50, 550):
                gc.collect()
                print(int(open("/proc/self/statm").read().split()[1]) * 4096)
        """
        ),
        cwd=folder,
    ).communicate()
    early, late = map(int, said.split())

    # The bound is 2 kB a run; each run takes a hundred times as much.
    assert not complaint
    assert late - early < 1_000_000


@pytest.mark.long
def test_a_named_module_in_the_current_folder_goes_before_an_installed_one_and_no_other_does(
    tmp_path,
):
    (tmp_path / "test.py").write_text(
        "import colorsys, helpers\n" "async def meter(node): node.record(reading=helpers.READING)\n"
    )
    (tmp_path / "helpers.py").write_text("READING = 7\n")
    for stray in ("platform", "colorsys"):
        (tmp_path / f"{stray}.py").write_text("raise SystemExit(9)\n")
    (tmp_path / "other").mkdir()
    (tmp_path / "other/plant.yaml").write_text(SCENARIO.replace("plant:", "test:"))

    _, complaint, code = command("run", "other/plant.yaml", "--out", "out", cwd=tmp_path)

    assert code == 0, complaint
    assert list(il.Result(tmp_path / "out").devices["reading"]) == [7, 7]
    assert {path.name for path in tmp_path.glob("out/inputs/code/*")} == {"test.py", "helpers.py"}
