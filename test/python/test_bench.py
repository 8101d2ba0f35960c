# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench`, with programs that claim their costs."""

import json
import sys

import pytest

from benchmarks import bench, bench_answer, bench_ledger, bench_many_peers, bench_scale, command


def call(*arguments):
    return command.main([str(argument) for argument in arguments])


BENCH = """#!{python}
import json, sys
options = dict(argument.lstrip("-").split("=") for argument in sys.argv[1:])
devices, rounds = int(options["devices"]), int(options["rounds"])
messages = devices * rounds * 3
print("noise")
print(json.dumps({{"program": "{name}", "devices": devices, "messages": messages,
                  "cpu_s": messages * 1e-6 * ({cost}), "rss_bytes": {memory} * devices,
                  "setup_cpu_s": 0.1}}))
"""


def programs(folder, ours, bare, memory=50 * 1024):
    """Benchmark programs that claim a cost per message [us], a formula of `devices`."""
    for name, cost in (("verification-round", ours), ("bare-tcp-round", bare)):
        path = folder / name
        path.write_text(
            BENCH.format(python=sys.executable, name=name, cost=cost, memory=memory),
            encoding="utf-8",
        )
        path.chmod(0o755)
    return folder


def test_bench_compares_medians_and_judges_its_goals(tmp_path, monkeypatch, capfd):
    folder = programs(tmp_path, "20 + devices * 0.005", "18 + devices * 0.02")
    monkeypatch.setattr(bench, "PROGRAMS", folder)
    assert call("verification", "--out", tmp_path / "out", "--repetitions", 1) == 0
    said = capfd.readouterr()
    assert said.out.count("\nmet ") == 4 and "missed" not in said.out
    found = json.loads((tmp_path / "out" / "bench.json").read_text(encoding="utf-8"))
    at = {row["devices"]: row for row in found["rows"]}
    assert at[2000]["ours_us"] == pytest.approx(30)
    assert at[2000]["ratio"] == pytest.approx(30 / 58)
    assert at[2000]["ours_growth"] == pytest.approx(30 / 20.5)
    assert at[2000]["ours_bytes_per_device"] == 50 * 1024
    assert len(found["measurements"]) == 8
    assert [entry["program"] for entry in found["measurements"][:2]] == [
        "verification-round",
        "bare-tcp-round",
    ]
    assert "| 2000 | 30.00 | 58.00 | 0.52 | 1.46 |" in (tmp_path / "out" / "bench.md").read_text(
        encoding="utf-8"
    )


def test_bench_says_which_goals_are_missed(tmp_path, monkeypatch, capfd):
    folder = programs(tmp_path, "20 + devices * 0.1", "10 + devices * 0.001", 101 * 1024)
    monkeypatch.setattr(bench, "PROGRAMS", folder)
    assert call("verification", "--out", tmp_path / "out", "--repetitions", 1) == 0
    assert capfd.readouterr().out.count("missed") == 4


LEDGER = """#!{python}
import json, sys
arguments = dict(argument.lstrip("-").split("=", 1) for argument in sys.argv[1:])
rounds = json.loads(arguments.get("workload.rounds", "[]"))
n = rounds[0]["txNumber"] if rounds else 2000
with open(arguments["folder"] + "/blocks.csv", "w") as blocks:
    blocks.write(f"number,bytes\\n0,{{n * 1000}}\\n1,{{n * 3000}}\\n")
print(json.dumps(dict(cpu_s=0.5 + n * ({cost}), wall_s={wall}, simulated_s=80, events=9 * n,
                      rss_bytes=28000 * n * {memory})))
"""


def ledger_program(folder, cost, wall, memory):
    """A program that claims a cost per transaction [s], a formula of `n`."""
    path = folder / "scenario-cost"
    path.write_text(
        LEDGER.format(python=sys.executable, cost=cost, wall=wall, memory=memory), encoding="utf-8"
    )
    path.chmod(0o755)
    return folder


def test_bench_of_a_ledger_takes_the_set_up_off(tmp_path, monkeypatch, capfd):
    monkeypatch.setattr(bench_many_peers, "run", lambda *arguments: None)
    monkeypatch.setattr(bench_ledger, "PROGRAMS", ledger_program(tmp_path, "0.001", 4, 0.9))
    assert call("ledger", "--out", tmp_path / "out", "--repetitions", 2) == 0
    said = capfd.readouterr()
    assert said.out.count("\nmet ") == 4 and "missed" not in said.out
    assert "CPU of the paper's run [s], at most 10" in said.out
    found = json.loads((tmp_path / "out" / "ledger.json").read_text(encoding="utf-8"))
    assert [row["us"] for row in found["rows"]] == pytest.approx([1000] * 3)
    assert found["rows"][2]["memory"] == pytest.approx(0.9)  # of 7 ledgers
    assert [entry["size"] for entry in found["measurements"]] == [
        0,
        10,
        1000,
        10000,
        100000,
        0,
        10,
        1000,
        10000,
    ]
    assert "| 100000 | 1000 | 1.00 |" in (tmp_path / "out" / "ledger.md").read_text(
        encoding="utf-8"
    )


def test_bench_of_a_ledger_says_which_goals_are_missed(tmp_path, monkeypatch, capfd):
    monkeypatch.setattr(bench_many_peers, "run", lambda *arguments: None)
    monkeypatch.setattr(
        bench_ledger, "PROGRAMS", ledger_program(tmp_path, "0.005 + n * 1e-7", 8.1, 1.1)
    )
    assert call("ledger", "--out", tmp_path / "out", "--repetitions", 1) == 0
    assert capfd.readouterr().out.count("missed") == 4


SCALE = """#!{python}
import json, sys
arguments = dict(argument.lstrip("-").split("=", 1) for argument in sys.argv[1:])
default = 1000000 if "million" in arguments["scenario"] else 0
devices = int(arguments.get("keyVerification.devices", default))
packets = {factor} if arguments.get("network.fidelity") == '"packet"' else 1
cost = 1e-4 * devices + 2e-5 * devices * int(arguments.get("keyVerification.rounds", 1)) * packets
print(json.dumps(dict(cpu_s=cost or 1, wall_s=1, simulated_s=80,
                      events=100 + devices * int(arguments.get("keyVerification.rounds", 1)),
                      rss_bytes=9000 * devices)))
"""


@pytest.mark.long
def test_bench_of_an_answer_counts_children_and_what_comes_after_the_table(tmp_path, monkeypatch):
    driver = tmp_path / "iot-ledger"
    driver.write_text(
        f"""#!{sys.executable}
import json, os, sys, time
if not os.fork():
    while time.process_time() < 0.3: pass
    os._exit(0)
os.wait()
with open(sys.argv[-1] + "/manifest.json", "w") as file:
    json.dump(dict(format=1, files=dict(), scenario=dict(), cpuSeconds=0.25), file)
print("failed:     nothing", flush=True)
time.sleep(0.2)
while time.process_time() < 0.3: pass
""",
        encoding="utf-8",
    )
    driver.chmod(0o755)
    monkeypatch.setattr(bench_answer, "DRIVER", driver)

    assert call("answer", "--out", tmp_path, "--repetitions", 1) == 0

    (found,) = json.loads((tmp_path / "answer.json").read_text(encoding="utf-8"))["rows"]
    assert found == pytest.approx({"simulation_s": 0.25, "answer_s": 0.35, "all_s": 0.6}, abs=0.15)


@pytest.mark.long
def test_bench_of_scale_takes_the_set_up_off_a_round(tmp_path, monkeypatch, capfd):
    program = tmp_path / "scenario-cost"
    program.write_text(SCALE.format(python=sys.executable, factor=10), encoding="utf-8")
    program.chmod(0o755)
    monkeypatch.setattr(bench_scale, "PROGRAMS", tmp_path)
    driver = tmp_path / "iot-ledger"  # uses one of the cores
    driver.write_text(
        f"#!{sys.executable}\nimport time\nwhile time.process_time() < 0.5: pass\n",
        encoding="utf-8",
    )
    driver.chmod(0o755)
    monkeypatch.setattr(bench_scale, "DRIVER", driver)
    assert call("scale", "--out", tmp_path / "out", "--repetitions", 2) == 0
    found = json.loads((tmp_path / "out" / "scale.json").read_text(encoding="utf-8"))
    rows = {row["case"]: row for row in found["rows"]}
    assert rows["a million devices verify"]["cpu_s"] == pytest.approx(120)
    assert rows["a round of 100,000 devices"]["cpu_s"] == pytest.approx(2)
    held = {goal["goal"]: (goal["value"], goal["holds"]) for goal in found["goals"]}
    assert held["CPU of a round at message level relative to packet level, at most"] == (
        pytest.approx(0.1),
        True,
    )
    assert held["CPU of a ledger at message level relative to packet level, at most"] == (1, False)
    value, holds = held["time of a sweep on 2 cores relative to its CPU time per core, at most"]
    assert value > 1.9 and not holds
    assert len(found["measurements"]) == 22  # the longest once
    assert "missed     1.00  CPU of a ledger" in capfd.readouterr().out


@pytest.mark.parametrize(
    "text, said",
    [
        (None, "is not built; run ./iot-ledger bench"),
        ("#!/bin/sh\necho broken >&2\nexit 3\n", "verification-round: exit code 3: broken"),
        ("#!/bin/sh\necho no figures\n", "did not print its measurements"),
    ],
)
def test_bench_programs_that_fail_are_named(tmp_path, monkeypatch, capfd, text, said):
    if text:
        path = tmp_path / "verification-round"
        path.write_text(text, encoding="utf-8")
        path.chmod(0o755)
    monkeypatch.setattr(bench, "PROGRAMS", tmp_path)
    assert call("verification", "--out", tmp_path / "out") == 1
    assert said in capfd.readouterr().err.splitlines()[-1]


@pytest.mark.parametrize("what", ["growth", "explore"])
def test_an_unknown_name_is_bad_input(what, tmp_path, capfd):
    assert call(what, "--only", "nonsense", "--out", tmp_path) == 2
    (line,) = capfd.readouterr().err.splitlines()
    assert line.startswith("--only: expected one of ") and line.endswith("got 'nonsense'")
