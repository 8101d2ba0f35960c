# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`bench peers`, with programs that claim their costs."""

import json
import sys

import pytest

from iotledger import cli
from iotledger._bench import bench_peers, bench_scale

ROUND = """
devices = int(options["devices"])
messages = int(options["rounds"]) * (1 + 3 * devices)
us = {{"verification-round": 1.5 + devices * 1e-4 if options.get("packets") == "false" else 40,
      "simgrid-round": 2 + devices * 0.01, "bare-tcp-round": 200}}[name]
print(json.dumps(dict(messages=messages, cpu_s=messages * us * 1e-6, rss_bytes=1, compiler="GCC 1.2",
                      peer="SimGrid version 3.4" if name == "simgrid-round" else "")))
"""
SCENARIO = """
cpu = 90 if "million" in options["scenario"] else 0.8 if options["network.fidelity"] == '"message"' else 5
print(json.dumps(dict(cpu_s=cpu, wall_s=1, simulated_s=1, events=1, rss_bytes=7 * 1024 ** 3)))
"""
DRIVER = """
out = pathlib.Path(sys.argv[sys.argv.index("--out") + 1])
cores = int(sys.argv[-1]) if "--cores" in sys.argv else 0
out.mkdir()
(out / "telemetry.csv").write_text(str({table}))
(out / "manifest.json").write_text(json.dumps(dict(format=1, files=dict(), scenario=dict(),
                                                   wallSeconds=(8, 9, {two})[cores])))
"""
START = """#!{python} -S
import json, pathlib, sys
name = pathlib.Path(sys.argv[0]).name
options = dict(argument.lstrip("-").split("=", 1) for argument in sys.argv[1:] if "=" in argument)
"""


@pytest.fixture
def bench(tmp_path, monkeypatch):
    """Runs the command. Two cores claim `two` seconds, and a table holds `table`, a formula of `cores`."""
    def call(two=5, table="cores > 0", repetitions=1):
        for name, text in (("verification-round", ROUND), ("simgrid-round", ROUND), ("bare-tcp-round", ROUND),
                           ("scenario-cost", SCENARIO), ("iot-ledger", DRIVER)):
            (tmp_path / name).write_text((START + text).format(python=sys.executable, two=two, table=table),
                                         encoding="utf-8")
            (tmp_path / name).chmod(0o755)
        return cli.main(["bench", "peers", "--out", str(tmp_path), "--repetitions", str(repetitions)])

    monkeypatch.setattr(bench_peers, "PROGRAMS", tmp_path)
    monkeypatch.setattr(bench_scale, "DRIVER", tmp_path / "iot-ledger")
    return call


def test_peers_are_compared_and_every_goal_is_judged(bench, tmp_path, capfd):
    assert bench(repetitions=2) == 0

    found = json.loads((tmp_path / "peers.json").read_text(encoding="utf-8"))
    assert [goal["value"] for goal in found["goals"]] == pytest.approx([1.51 / 3, 2.5 / 1.51, 0.2, 0.4, 1.8, 90, 7])
    assert [goal["holds"] for goal in found["goals"]] == [True, False, True, True, True, True, False]
    cases = [said["case"] for said in found["measurements"]]
    assert (cases.count(bench_peers.TWO_CORES), cases.count(bench_peers.MILLION)) == (2, 1)
    page = (tmp_path / "peers.md").read_text(encoding="utf-8")
    assert "| a message, 10,000 devices, compared with SimGrid | 2.50 µs | 102.00 µs | 0.025 |" in page
    assert "| the same, compared with a run without --cores | 5.00 s | 8.00 s | 1.60 times as fast |" in page
    for text in (page, capfd.readouterr().out):
        assert "the median of 2" in text and "SimGrid version 3.4, GCC 1.2" in text


def test_two_cores_that_are_too_slow_miss_their_goal(bench, capfd):
    assert bench(two=6) == 0
    assert "missed     1.50  speedup of --cores 2" in capfd.readouterr().out


def test_two_cores_must_write_the_tables_of_one(bench, capfd):
    assert bench(table="cores") == 1
    assert "telemetry.csv is not the same on one core and on two" in capfd.readouterr().err
