# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The judge of random scenarios: it draws what the program takes, and sees what is wrong."""

import functools
import shutil

import iotledger as il
import pytest

from random_scenarios import counting, results, scenarios, trial, varied, worker
from random_scenarios.draw import to_yaml
from random_scenarios.shrink import shrink

VERIFICATION = "keyVerification: {devices: 3, rounds: 2, payload: 1KB}"
FLOOD = VERIFICATION + "\nfaults: [{type: flood, message: data, rate: 5}]"
LEDGER = """
fabric: {orderers: 1}
workload:
  clients: 2
  rounds: [{label: a, operation: CreateAsset, txNumber: 5, rateControl: {type: fixed-rate}}]
"""

PLATFORM = "platform: {duration: 20s, providers: {services: lock}, applications: {service: lock}}"
SECURED = """
keyVerification: {protocol: sscp, devices: 3, rounds: 3, payload: 1KB,
                  topics: {count: 2, subscribersPerTopic: 2}}
platform:
  duration: 20s
  providers: {services: lock}
  applications: {service: lock, count: 3}
  gateways: {count: 2, protocol: sscp, topics: {topic: sscp/data/T1, service: lock}}
"""


@pytest.mark.parametrize("number", range(10))
def test_a_number_stands_for_one_valid_scenario(number):
    text = to_yaml(scenarios.draw(number).settings)

    assert to_yaml(scenarios.draw(number).settings) == text
    il.Scenario.parse(text)


# SECURED has the sections and tables of PLATFORM.
@pytest.mark.long
@pytest.mark.parametrize("text, thorough", [(FLOOD, True), (PLATFORM, False), (LEDGER, True), (SECURED, True)],
                         ids=["flood", "platform", "ledger", "secured"])
def test_nothing_is_wrong_with_an_ordinary_run(text, thorough, monkeypatch):
    if text == FLOOD:
        monkeypatch.setattr(varied, "SHARE", 1)  # so that at least one gets a sensitivity analysis

    assert trial.find_fault(text, thorough) == ""


@pytest.mark.long
@pytest.mark.parametrize("number", range(len(counting.SEARCHES)))
def test_no_subscriber_cut_or_retry_makes_a_condition_pass(number):
    assert counting.find_faults(number) == []


@pytest.fixture(scope="module")
def run_once(tmp_path_factory):
    """Gives the result of a scenario's text; to be read only."""
    return functools.cache(lambda text: il.run(il.Scenario.parse(text), out=tmp_path_factory.mktemp("run")))


@pytest.mark.parametrize("text, table, line, column, value, fault", [
    (VERIFICATION, "operations", 2, "id", "99", "has no row"),
    (VERIFICATION, "operations", 2, "latency_s", "0.5", "latency is not end - start"),
    (VERIFICATION, "operations", 2, "crypto_s", "-1", "crypto_s is -1"),
    (VERIFICATION, "operations", -1, "outcome", "lost", "no such outcome"),
    (VERIFICATION, "resources", 1, "cpu_util", "nan", "not a number"),
    (VERIFICATION, "resources", 1, "cpu_util", "1.5", "busy more than all the time"),
    (LEDGER, "transactions", 2, "code", "", "no outcome"),
    (LEDGER, "transactions", 2, "ordered_s", "0", "not in order"),
    (LEDGER, "blocks", 1, "number", "7", "a block is missing"),
    (LEDGER, "blocks", 2, "cut_s", "1e9", "cut_s is 1E+9"),
    (PLATFORM, "requests", 1, "acted_s", "0", "steps are not in order"),
    (PLATFORM, "requests", 1, "latency_s", "0", "latency is not delivered - start"),
    (LEDGER, "caliper", 1, "Succ", "4", "4 transactions, 5 rows"),
])
def test_a_table_that_does_not_hold_together_is_seen(text, table, line, column, value, fault,
                                                     run_once, tmp_path):
    scenario = il.Scenario.parse(text)
    end = run_once(text).manifest["simulatedSeconds"]
    shutil.copytree(run_once(text).folder, tmp_path, dirs_exist_ok=True)
    path = tmp_path / f"{table}.csv"
    rows = [row.split(",") for row in path.read_text(encoding="utf-8").splitlines()]
    rows[line][rows[0].index(column)] = value
    path.write_text("\n".join(map(",".join, rows)), encoding="utf-8")

    assert fault in "\n".join(results.find_faults(tmp_path, scenario, end))


@pytest.mark.long
def test_a_commit_event_may_overtake_the_acknowledgement_and_the_stages_still_add_up():
    text = """
    fabric: {orderers: 1, gossip: {aliveExpirationTimeout: 250s}}
    network: {fidelity: message, autoPackets: false, link: {loss: 0.3}}
    workload:
      patience: 10min
      sdk: fabric-network
      rounds: [{label: a, operation: CreateAsset, txNumber: 60, rateControl: {type: poisson, opts: {tps: 5}}}]
    """
    result = il.run(il.Scenario.parse(text))
    rows, found = result.transactions, result.summary.set_index("quantity")

    assert (rows["committed_s"] < rows["ordered_s"]).any()
    assert trial.find_fault(text, thorough=False) == ""
    assert found.loc["a.commit", "min"] == 0
    assert found.loc[["a.endorse", "a.submit", "a.commit"], "mean"].sum() == pytest.approx(found.loc["a.latency", "mean"])


@pytest.mark.long
def test_a_run_whose_time_stands_still_does_not_end(tmp_path):
    (tmp_path / "stuck.py").write_text("async def spin(node):\n    await node.sleep(1)\n    while True:\n        pass\n")
    (tmp_path / "stuck.yaml").write_text("devices: {meter: {program: 'stuck:spin'}}", encoding="utf-8")

    ending = trial.run(tmp_path / "stuck.yaml", tmp_path / "out", seconds=2)

    assert ending.fault.startswith("does not end: in 4 s of CPU time")


@pytest.mark.long
def test_a_run_that_advances_for_too_long_is_given_up_without_a_fault(tmp_path):
    path = tmp_path / "long.yaml"
    path.write_text("{network: {fidelity: message}, traffic: {duration: 30d, publishers: {interval: 10ms}}}")

    ending = trial.run(path, tmp_path / "out", seconds=1)

    assert (ending.code, ending.fault) == (worker.TOO_LARGE, "")


def test_a_crash_is_a_fault_and_a_clear_message_is_none():
    assert trial.Ending(-11, "").fault == "ended by SIGSEGV: "
    assert trial.Ending(worker.NO_RESULT, "no leader after 30 s\n").fault == ""
    assert trial.Ending(worker.NO_RESULT, "Traceback\n  in\n").fault


def test_what_a_fault_does_not_need_is_taken_away():
    settings = {"a": 1, "b": [1, {"c": 2, "d": 3}, 4], "e": {"f": 5}, "g": 6}

    least = shrink(settings, lambda it: any("d" in item for item in it.get("b", ())
                                            if isinstance(item, dict)))

    assert least == {"b": [{"d": 3}]}


@pytest.mark.long
def test_the_key_of_a_topic_whose_registration_timed_out_is_not_on_the_ledger():
    result = il.run({"keyVerification": {"protocol": "sscp", "topics": {"count": 3, "subscribersPerTopic": "all"},
                                         "operationTimeout": "1ms", "announceInterval": "100000s",
                                         "verification": {"type": "ledger"}},
                     "network": {"links": [{"nodes": "device2", "rate": "10kbps"},
                                           {"nodes": "device1", "profile": "lorawan-backhaul", "delay": "22ms"}]},
                     "mqtt": {"qos": 2}})

    outcomes = result.operations.groupby("operation")["outcome"].agg(set)
    assert outcomes["topic-register"] == {"timeout"} and "ok" not in outcomes["pubcheck"]
