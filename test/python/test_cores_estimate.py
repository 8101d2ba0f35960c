# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The warning that `--cores` will not pay, and the counts from which it is estimated."""

import warnings
from pathlib import Path

import pytest

import iotledger as il
from iotledger import _core, cli
from iotledger._runs import executors
from iotledger._runs.partition_estimate import advise, estimate

BENCH = Path(__file__).resolve().parents[2] / "bench" / "cores.yaml"
SMALL = {"traffic.publishers.count": 10, "traffic.duration": "4s", "traffic.startSpread": "0s"}
BRIDGED = {
    "network.topology": {"type": "star"},
    "network.trunk.delay": "10ms",
    "mqtt.bridgedBrokers": 4,
}


def bench(settings=None):
    scenario = il.Scenario.load(BENCH)
    for key, value in (settings or {}).items():
        scenario.set(key, value)
    return scenario


def delays(text):
    return {
        "network.topology.delays": [["0s" if a == b else text for a in range(4)] for b in range(4)]
    }


def column(scenario, name):
    return [work[name] for work in _core.partition_work(scenario.core)]


def test_the_work_of_sites_follows_their_share_of_the_nodes():
    scenario, messages = bench(), 20_000 * 15
    shares = [0, 0.3, 0.3, 0.4]  # by the last digit of a publisher's name
    assert column(scenario, "clients") == pytest.approx(
        [20_000 * share for share in shares], rel=0.03, abs=1
    )
    assert column(scenario, "accepted") == pytest.approx([20_001, 0, 0, 0])
    assert column(scenario, "publisher_packets") == pytest.approx(
        [messages * share for share in shares], rel=0.03
    )
    # The broker receives and sends each message, and the subscriber receives it.
    assert column(scenario, "other_packets") == pytest.approx([3 * messages, 0, 0, 0])
    assert column(scenario, "remote_packets")[0] == pytest.approx(messages)


@pytest.mark.parametrize("qos, packets", [(0, 1), (1, 2), (2, 4)])
def test_each_bridge_carries_every_message(qos, packets):
    scenario = bench({**BRIDGED, **SMALL, "traffic.publishers.count": 8, "mqtt.qos": qos})
    assert column(scenario, "remote_packets") == pytest.approx(
        [4 * 16 * packets] + 4 * [16 * packets]
    )


def test_publishers_that_are_mostly_idle_send_pings():
    scenario = bench({**SMALL, "traffic.duration": "1h", "traffic.publishers.interval": "1h"})
    assert sum(column(scenario, "publisher_packets")) == pytest.approx(10 * (1 + 2 * 59))


@pytest.mark.parametrize("runs, cores, machine", [(1, 2, 2), (1, 4, 4), (1, 8, 2), (2, 4, 8)])
def test_a_large_balanced_run_gets_no_warning(runs, cores, machine):
    assert advise([estimate(bench().core)] * runs, cores, machine) == ""


@pytest.mark.parametrize(
    "settings, runs, cores, machine, reason",
    [
        ({}, 1, 2, 1, "only one core is available"),
        ({}, 1, 1, 2, "one partition at a time"),
        ({}, 8, 2, 4, "the sweep's 8 runs already execute in parallel on the 4 cores"),
        (SMALL, 1, 2, 2, "less than a second"),
        (
            delays("50us"),
            1,
            2,
            2,
            "(0.05 ms), and the number of messages per lookahead is only about 1;",
        ),
        (
            {"traffic.subscribers.count": 50},
            1,
            2,
            2,
            "the partition cloud has about 90 % of the work",
        ),
        (
            {
                **BRIDGED,
                "mqtt.bridgedBrokers": 63,
                "traffic.duration": "1s",
                "traffic.publishers.interval": "60s",
            },
            1,
            2,
            2,
            "the 64 partitions spend too much time",
        ),
    ],
)
def test_a_warning_gives_its_reason_and_a_remedy(settings, runs, cores, machine, reason):
    said = advise([estimate(bench(settings).core)] * runs, cores, machine)
    assert reason in said and "; omit --cores" in said


def test_a_sweep_that_runs_one_at_a_time_leaves_cores_for_its_partitions():
    assert advise([estimate(bench().core)] * 8, cores=2, machine=2, jobs=1) == ""


@pytest.mark.long
def test_the_command_warns_before_it_starts_and_still_runs(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr(executors, "default_jobs", lambda: 2)
    settings = [part for key, value in SMALL.items() for part in ("--set", f"{key}={value}")]
    assert cli.main(["run", str(BENCH), "--cores", "2", "--out", str(tmp_path), *settings]) == 0
    assert capsys.readouterr().err.splitlines()[0] == (
        "warning: this will probably be about as fast as without --cores: "
        "the simulation takes less than a second on one core; omit --cores"
    )


@pytest.mark.long
def test_a_sweep_warns_unless_it_has_finished_runs(tmp_path):
    with pytest.warns(UserWarning, match="without --cores") as caught:
        il.sweep(bench(SMALL), cores=2, out=tmp_path)
    assert caught[0].filename == __file__
    with warnings.catch_warnings():
        warnings.filterwarnings("error", ".*--cores")
        il.sweep(bench({**SMALL, "sweep.repetitions": 2}), cores=2, out=tmp_path, replace=True)
