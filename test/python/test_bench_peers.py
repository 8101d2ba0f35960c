# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench peers`, with programs that claim their costs."""

import json
import os
import re
import subprocess
import sys

import pytest

from benchmarks import bench_build, bench_commands, bench_peers, bench_scale, command, stopwatch

ROUND = """
devices = int(options["devices"])
messages = int(options["rounds"]) * (1 + 3 * devices)
us = {{"verification-round": 1.5 + devices * 2e-4 if options.get("packets") == "false" else 40,
      "simgrid-round": 2 + devices * 0.01, "bare-tcp-round": 200}}[name]
print(json.dumps(dict(messages=messages, cpu_s=messages * us * 1e-6,
                      rss_bytes=1, compiler="GCC 1.2",
                      peer="SimGrid version 3.4" if name == "simgrid-round" else "")))
"""
SCENARIO = """
if "million" in options["scenario"]:
    cpu = 90
elif options["network.fidelity"] == '"message"':
    cpu = 0.8
else:
    cpu = 5
print(json.dumps(dict(cpu_s=cpu, wall_s=1, simulated_s=1, events=1, rss_bytes=11 * 1024 ** 3)))
"""
DRIVER = """
if sys.argv[1] == "report":
    sys.exit()
out = pathlib.Path(sys.argv[sys.argv.index("--out") + 1])
cores = int(sys.argv[-1]) if "--cores" in sys.argv else 0
if out.exists():
    sys.exit()
out.mkdir()
(out / "telemetry.csv").write_text(str({table}))
(out / "rows").write_bytes(b"x" * 2**20)
if "older" in sys.argv[0]:
    (out / "again").write_bytes(b"x" * 2**20)
else:
    os.link(out / "rows", out / "again")
manifest = dict(format=1, files=dict(), scenario=dict(), cpuSeconds=-1,
                wallSeconds=(8, 9, {two})[cores])
(out / "manifest.json").write_text(json.dumps(manifest))
"""
GROUPS = """
import os, sys
with open(sys.argv[1], "w") as file:
    file.write("16" if os.environ["PYTHONPATH"].endswith("older/analysis") else "2")
"""
START = """#!{python} -S
import json, os, pathlib, sys
name = pathlib.Path(sys.argv[0]).name
options = dict(argument.lstrip("-").split("=", 1) for argument in sys.argv[1:] if "=" in argument)
"""


@pytest.fixture
def bench(tmp_path, monkeypatch):
    """Runs the command. Two cores claim `two` seconds, and a table holds `table`, a formula of
    `cores`.
    """

    def call(two=5, table="cores > 0", repetitions=1, what=("peers",)):
        (tmp_path / "older").mkdir(exist_ok=True)
        for name, text in (
            ("verification-round", ROUND),
            ("simgrid-round", ROUND),
            ("bare-tcp-round", ROUND),
            ("scenario-cost", SCENARIO),
            ("iot-ledger", DRIVER),
            ("older/iot-ledger", DRIVER),
        ):
            (tmp_path / name).write_text(
                (START + text).format(python=sys.executable, two=two, table=table), encoding="utf-8"
            )
            (tmp_path / name).chmod(0o755)
        return command.main([*what, "--out", str(tmp_path), "--repetitions", str(repetitions)])

    monkeypatch.setattr(bench_peers, "PROGRAMS", tmp_path)
    monkeypatch.setattr(bench_scale, "DRIVER", tmp_path / "iot-ledger")
    monkeypatch.setattr(bench_commands, "DRIVER", tmp_path / "iot-ledger")
    monkeypatch.setattr(bench_commands, "SIMPY_MODEL", ("-S", "-c", "sum(range(100_000))"))
    monkeypatch.setattr(bench_commands, "GROUPS_PROGRAM", ("-S", "-c", GROUPS))
    monkeypatch.setattr(bench_peers, "SIMPY_LEDGER", bench_commands.SIMPY_MODEL)
    return call


@pytest.mark.long
def test_peers_are_compared_and_every_goal_is_judged(bench, tmp_path, capfd):
    assert bench(repetitions=2) == 0

    found = json.loads((tmp_path / "peers.json").read_text(encoding="utf-8"))
    *goals, simpy, cores, stages = found["goals"]
    assert [goal["value"] for goal in goals] == pytest.approx(
        [1.52 / 3, 3.5 / 1.52, 0.2, 0.4, 1.8, 90, 11]
    )
    assert [goal["holds"] for goal in goals] == [True, False, True, True, True, True, False]
    assert "SimPy" in simpy["goal"] and "--cores 2" in cores["goal"]
    assert "precision" in stages["goal"]
    cases = [said["case"] for said in found["measurements"]]
    assert (cases.count(bench_peers.TWO_CORES), cases.count(bench_peers.MILLION)) == (2, 1)
    page = (tmp_path / "peers.md").read_text(encoding="utf-8")
    assert (
        "| a message, 10,000 devices, compared with SimGrid | 3.50 µs | 102.00 µs | 0.034 |" in page
    )
    assert (
        "| the same, compared with a run without --cores | 5.00 s | 8.00 s | 1.60 times as fast |"
        in page
    )
    assert f"| {bench_peers.WHOLE_LEDGER} |" in page
    for text in (page, capfd.readouterr().out):
        assert "the median of 2" in text and "SimGrid version 3.4, GCC 1.2" in text


def test_two_cores_that_are_too_slow_miss_their_goal(bench, capfd):
    assert bench(two=9) == 0
    assert "missed     1.00  speedup of --cores 2" in capfd.readouterr().out


@pytest.mark.parametrize("factor, holds", [(1, True), (1.05, True), (2.1, False)])
def test_the_guards_hold_for_the_figures_of_the_manual_but_not_for_a_regression(factor, holds):
    manual = (bench_commands.ROOT / "doc" / "scale.rst").read_text(encoding="utf-8")

    def read(pattern):
        return factor * float(re.search(pattern, manual)[1])

    commands = {"bench/plant.yaml": {"ratio": read(r"plant.* SimPy +([\d.]+)")}}
    commands["bench/cores.yaml"] = {"ratio": read(r"no ``--cores`` +([\d.]+)")}
    commands["bench/precision.yaml"] = {"ratio": read(r"simulating them +([\d.]+)")}
    figures = {
        "pairs_us": [{"ratio": 0}, {}, {}, {"ratio": read(r"plain ns-3 +([\d.]+)")}],
        "growth_us": {"ratio": read(r"  100 devices +([\d.]+)")},
        "transaction_ms": read(r"2,000 writes .* message level +([\d.]+)") / 2,
        "cores_s": {"ratio": read(r"``--cores 1`` .* to ([\d.]+)")},
        "million_s": read(r"takes (\d+) s of CPU time and"),
        "million_gb": read(r"([\d.]+) GB of memory"),
        "commands": [commands.get(row.scenario, {}) for row in bench_commands.ROWS],
    }

    guards = [goal for goal in bench_peers.goals(figures) if goal.value]

    assert [goal.holds for goal in guards] == [holds] * 9


def test_two_cores_must_write_the_tables_of_one(bench, capfd):
    assert bench(table="cores") == 1
    assert "telemetry.csv is not the same on one core and on two" in capfd.readouterr().err


def test_whole_commands_are_compared_with_a_baseline(bench, tmp_path):
    assert bench(what=("commands", "--baseline", str(tmp_path / "older"))) == 0

    found = json.loads((tmp_path / "commands.json").read_text(encoding="utf-8"))
    assert len(found["goals"]) == len(bench_commands.ROWS)
    disk, outside, answer = (
        found["rows"][[row.cost for row in bench_commands.ROWS].index(cost)]
        for cost in ("disk_mb", "outside_s", "answer_s")
    )
    # A file with two names counts once.
    assert (disk["here"], disk["ratio"]) == pytest.approx((1.05, 0.5), rel=0.03)
    assert outside["here"] > 1  # the manifest claims -1 s
    assert answer["ratio"] == 2 / 16


@pytest.mark.parametrize(
    "what, folder, said",
    [
        ("commands", "nowhere", "expected a folder with the script"),
        ("scale", "older", "expected with the benchmark ledger"),
    ],
)
def test_a_baseline_that_cannot_be_used_is_refused(bench, tmp_path, capfd, what, folder, said):
    assert bench(what=(what, "--baseline", str(tmp_path / folder))) == 2
    assert said in capfd.readouterr().err


def test_the_cpu_time_of_a_command_includes_its_children():
    spin = "import time\nwhile time.process_time() < 0.1: pass"
    assert (
        stopwatch.time_command(["sh", "-c", '"$0" -S -c "$1"; true', sys.executable, spin])["cpu_s"]
        >= 0.09
    )


def test_the_first_build_is_measured_in_a_clone_with_an_empty_cache(tmp_path):
    (tmp_path / "iot-ledger").write_text(
        f"""#!{sys.executable} -S
import os, time
if not os.path.exists(os.environ["CCACHE_DIR"]):
    os.mkdir(os.environ["CCACHE_DIR"])
    while time.process_time() < 0.3: pass
""",
        encoding="utf-8",
    )
    (tmp_path / "iot-ledger").chmod(0o755)
    units = {"CMakeFiles/base-hot.dir/a.o": 1000, "CMakeFiles/ledger-cold.dir/b.o": 2000}
    (tmp_path / "build").mkdir()
    (tmp_path / "build/build.ninja").write_text("".join(f"build {unit}: cc\n" for unit in units))
    lines = [f"0\t{time}\t0\t{unit}\t0\n" for unit, time in units.items()]
    (tmp_path / "build/.ninja_log").write_text("# ninja log v5\n" + "".join(lines))
    for step in ("init", "add .", "-c user.name=a -c user.email=a@example.org commit -m first"):
        subprocess.run(
            ["git", *step.split()],
            cwd=tmp_path,
            check=True,
            capture_output=True,
            env={"PATH": os.environ["PATH"]},
        )

    costs = bench_build.measure(tmp_path)

    assert costs["cpu_s"] > 0.1
    assert costs["fabric_s"] == 2


def test_a_build_is_scheduled_by_the_dependencies_and_times_of_its_steps(tmp_path):
    (tmp_path / "build.ninja").write_text(
        "build h h2: cc h.in\nbuild order: phony || h2\nbuild a: cc a.in | h\n"
        "build b: cc b.in || order\nbuild lib: link a b\nbuild unused: cc h\n"
    )
    times_ms = {"h": 1000, "h2": 1000, "a": 4000, "b": 8000, "lib": 2000}
    lines = [f"0\t{time}\t0\t{output}\t0\n" for output, time in times_ms.items()]
    (tmp_path / ".ninja_log").write_text("# ninja log v5\n" + "".join(lines))

    steps = bench_build.read_steps(tmp_path)

    assert bench_build.schedule(steps, 1) == 1 + 4 + 8 + 2
    assert bench_build.schedule(steps, 8) == 1 + 8 + 2


def test_the_simpy_model_delivers_every_reading_after_its_three_stages():
    pytest.importorskip("simpy")
    count, p95 = subprocess.run(
        [sys.executable, bench_commands.SIMPY_MODEL[0], "10", "7"],
        check=True,
        capture_output=True,
        text=True,
    ).stdout.split()
    assert (int(count), float(p95)) == (70, pytest.approx(5e-3 + 40e-6 + 10e-6))


@pytest.mark.long
@pytest.mark.parametrize("tps, batching", [(1, 0.5), (20, 4.5 / 20)])
def test_the_simpy_ledger_cuts_blocks_by_timeout_and_by_count(tps, batching):
    pytest.importorskip("simpy")
    command = [sys.executable, bench_peers.SIMPY_LEDGER[0], "500", str(tps)]

    count, mean = subprocess.check_output(command, text=True).split()

    # Eight hops take 16 ms, and the work takes 16 to 20 ms, by the size of the block.
    assert (int(count), float(mean)) == (500, pytest.approx(batching + 0.034, abs=0.005))
