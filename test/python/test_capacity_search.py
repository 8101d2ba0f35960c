# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The search for a capacity, against formulas and long runs."""

from dataclasses import replace

import numpy as np
import pytest

import iotledger as il
from in_process import call
from iotledger import _core
from iotledger._judging.overload import find_overload
from iotledger._runs import capacity_search, sweeps, variants
from iotledger._runs.capacity_reading import Reading, measure_throughput
from iotledger._runs.capacity_rule import MOST_OPERATIONS, Design, Search, Step, Trial
from iotledger._subjects.tables import Tables
from iotledger.reproduce import capacity, capacity_designs

pytestmark = pytest.mark.usefixtures("one_fork_server")

FAST = {"network.fidelity": "message"}
BROKER = {**FAST, "mqtt": {"packetCost": "10ms", "keepAlive": "0s"}}  # 100 messages per second
SHARED = {"is_alone": False}
LEDGER = {
    **FAST,
    "fabric": {"organizations": 1, "orderers": 1, "BatchSize": {"MaxMessageCount": 10}},
}


def make_round(label, operation, count, **more):
    control = {"type": "fixed-rate", "opts": {"tps": 20}}
    return {
        "label": label,
        "operation": operation,
        "txNumber": count,
        "rateControl": control,
    } | more


def flatten(answer):
    return " ".join(str(answer).split())


def list_loads(keys):
    return {load.name: load for load in il.Scenario.of(keys).core.outline.loads}


@pytest.fixture
def measure(tmp_path):
    """Runs a scenario as written, and returns the capacity of one of its loads."""

    def of_load(keys, load, name="out"):
        scenario = il.Scenario.of(keys)
        plan = variants.make_plan(scenario, tmp_path / name / "written", [1])
        variants.make_runs([plan], 1, None)
        written = plan.out / plan.points[0].folder / "run1"
        request = capacity_search.Request(scenario, load, 1, tmp_path / name / "trials", written)
        return capacity_search.measure([request])[0]

    return of_load


# The loads and their trials


def test_each_section_declares_its_loads():
    groups = [{"name": "meters"}, {"topic": "unheard"}, {"arrivals": "bursts"}]
    rounds = [
        make_round("stock", "CreateAsset", 10, report=False),
        make_round("once", "ReadAsset", 1),
        make_round("read", "ReadAsset", 10),
    ]
    traffic = {"publishers": groups, "subscribers": {"topics": ["telemetry/#"]}}

    loads = list_loads(
        {**LEDGER, "traffic": traffic, "keyVerification": {}, "workload.rounds": rounds}
    )

    assert set(loads) == {"meters", "telemetry2", "telemetry3", "datasend", "read"}
    assert [name for name, load in loads.items() if load.obstacle] == ["telemetry2"]
    assert not any(load.is_alone for load in loads.values())


def test_rounds_are_alone_but_messages_that_a_subscriber_records_are_not():
    rounds = [make_round("create", "CreateAsset", 10), make_round("read", "ReadAsset", 10)]
    traffic = {"publishers": {"count": 2}, "subscribers": {"anchorEvery": 1}}

    assert all(load.is_alone for load in list_loads({**LEDGER, "workload.rounds": rounds}).values())
    assert not list_loads({**LEDGER, "traffic": traffic})["telemetry"].is_alone


def test_a_trial_has_its_rate_and_keeps_the_other_loads_and_the_limits():
    groups = [{"count": 4, "arrivals": "bursts"}, {"interval": "3s", "arrivals": "poisson"}]
    scenario = il.Scenario.of(
        {
            "traffic.publishers": groups,
            "keyVerification": {"duration": "1h", "rate": 2, "queueLimit": 7},
            "faults": [{"type": "crash", "node": "broker", "at": "1s"}],
        }
    )

    trial = _core.make_trial(scenario.core, "telemetry1", 200, 5, start_s=2, longest_burst_s=1)

    assert [group.interval_s for group in trial.outline.publishers] == [4 / 200, 3]
    assert trial.outline.durations_s == {"traffic": 5, "keyVerification": 2 + 5}
    assert (trial.get("keyVerification.rate"), trial.get("keyVerification.queueLimit")) == (
        "2",
        "7",
    )
    assert not trial.outline.has_faults


@pytest.mark.parametrize("load, counts", [("read", [500, 500]), ("again", [20, 20, 500])])
def test_earlier_rounds_grow_only_if_a_trial_walks_through_their_state(load, counts):
    rounds = [
        make_round("create", "CreateAsset", 20),
        make_round("read", "ReadAsset", 20),
        make_round("again", "first", 20),
    ]
    first = {"function": "ReadAsset", "arguments": ["asset0"], "readOnly": True}
    scenario = il.Scenario.of({**LEDGER, "workload": {"rounds": rounds, "operations.first": first}})

    trial = _core.make_trial(scenario.core, load, 100, 5, start_s=0, longest_burst_s=1)

    assert [load.tx_number for load in trial.outline.rounds] == counts


@pytest.mark.parametrize("subscribers, is_ignored", [("[]", True), ("{}", False), ("", False)])
def test_an_empty_list_of_subscribers_is_refused(tmp_path, subscribers, is_ignored):
    text = f"traffic:\n  publishers: {{ count: 2 }}\n  subscribers: {subscribers}\n"
    (tmp_path / "s.yaml").write_text(text, encoding="utf-8")

    _, said, code = call("check", "s.yaml", cwd=tmp_path)

    assert code == (2 if is_ignored else 0)
    assert ("an empty list has no effect" in " ".join(said.split())) == is_ignored


def test_messages_without_a_subscriber_are_not_said_to_lack_a_rate(tmp_path):
    text = "traffic: { publishers: { count: 2 }, subscribers: { topics: [nothing] } }"
    (tmp_path / "s.yaml").write_text(text, encoding="utf-8")

    _, said, code = call("check", "s.yaml", "--set", "require=capacity > 5", cwd=tmp_path)

    said = " ".join(said.split())
    assert code == 2 and "rate to raise" not in said
    assert "only a delivered message is a success" in said


# Three ways in which a short trial misleads, for a server of 10 operations per second


def test_operations_that_finish_in_a_bunch_do_not_raise_the_throughput():
    """All 100 first phases of 90 ms are served before the second phases of 10 ms."""
    ends = 9 + 0.01 * np.arange(1, 101)

    assert measure_throughput(ends, 0.1)[0] == pytest.approx(10, rel=0.01)


def test_a_round_trip_and_a_late_last_block_do_not_lower_the_throughput():
    ends = 2 + 0.1 * np.arange(100)
    ends[-5:] += 5

    assert measure_throughput(ends, 2)[0] == pytest.approx(10, rel=0.01)


def search(serve, guess, describe=lambda rate: {}):
    """Returns the result and the trials of a search.

    Functions of a trial's rate give its throughput, and further fields of its reading.
    """
    found = Search(Design(1e-4, 0.0, True), Reading(10, 10, guess, 0.01, 10, busy=1.0))
    trials = []
    while isinstance(step := found.decide(), Step):
        count, rate = round(step.operations), serve(step.rate)
        reading = Reading(count, round(rate * step.seconds), rate, 0.01, step.seconds, busy=0.5)
        trials.append(Trial(step, replace(reading, **describe(step.rate))))
        found.record(trials[-1])
    return step, trials


@pytest.mark.parametrize("guess", [0.05, 7, 10, 30, 5000])
@pytest.mark.parametrize(
    "serve, peak",
    [
        pytest.param(lambda rate: min(rate, 10), 10, id="drops"),
        pytest.param(lambda rate: rate if rate <= 10 else 1, 10, id="collapse"),
        pytest.param(lambda rate: rate if rate <= 10 else 0, 10, id="total collapse"),
        pytest.param(lambda rate: min(rate, 1000 / rate**2), 10, id="decline"),
        pytest.param(lambda rate: 0.8 * min(rate, 10), 8, id="link errors"),
        pytest.param(lambda rate: 0.9 * rate if rate <= 10 else 1, 9, id="errors and collapse"),
    ],
)
def test_the_search_finds_the_peak_from_any_guess(serve, peak, guess):
    result, _ = search(serve, guess)

    assert 0.9 * peak <= result.rate <= 1.01 * peak
    assert not result.is_lower_bound


def test_a_design_without_a_limit_gets_a_lower_bound_from_trials_of_bounded_size():
    result, trials = search(lambda rate: rate, 10)

    assert result.is_lower_bound and result.rate > 100_000
    assert max(trial.step.operations for trial in trials) <= 1.01 * MOST_OPERATIONS


def test_a_design_in_which_nothing_succeeds_has_no_capacity():
    result, trials = search(lambda rate: 0, 10)

    assert result.rate == 0 and "no operation succeeds" in result.reason
    assert len(trials) == 2 and trials[1].step.seconds <= trials[0].step.seconds


def test_the_search_ends_early_if_the_other_loads_overload_the_point():
    result, trials = search(lambda rate: rate, 10, lambda rate: SHARED | {"is_overloaded": True})

    assert result.rate == 0 and "the other loads overload" in result.reason
    assert len(trials) == 2 and trials[1].step.seconds <= trials[0].step.seconds


@pytest.mark.parametrize("guess", [7, 30, 300])
def test_an_overload_by_the_load_itself_is_not_blamed_on_the_others(guess):
    result, _ = search(lambda rate: rate, guess, lambda rate: SHARED | {"is_overloaded": rate > 10})

    assert 9 <= result.rate <= 10 and not result.reason


@pytest.mark.parametrize("guess", [0.05, 7, 30])
@pytest.mark.parametrize("beyond", [1, 9.5, 10])
def test_what_was_full_is_from_the_trial_that_gives_the_rate(beyond, guess):
    result, _ = search(
        lambda rate: rate if rate <= 10 else beyond, guess, lambda rate: {"node": str(rate)}
    )

    assert result.trial.sustained == result.rate
    assert result.trial.reading.node == str(result.trial.step.rate)


@pytest.mark.parametrize("guess", [1, 10, 100])
@pytest.mark.parametrize(
    "serve, find_excess",
    [
        pytest.param(
            lambda rate: min(rate, 0.95 * rate + 0.5),
            lambda rate: rate / 10 - 1,
            id="one slow sender",
        ),
        pytest.param(
            lambda rate: min(rate, 5 + rate / 2),
            lambda rate: rate / (5 + rate / 2) - 1,
            id="batching",
        ),
        pytest.param(lambda rate: min(rate, 20), lambda rate: 100, id="collapse in the long run"),
    ],
)
def test_a_throughput_that_takes_an_overload_is_not_the_capacity(serve, find_excess, guess):
    def describe(rate):
        return {"is_overloaded": True, "excess": find_excess(rate)} if rate > 10 else {}

    result, _ = search(serve, guess, describe)

    assert 9 <= result.rate <= 11.2 and not result.is_lower_bound


def test_successes_that_cease_early_are_not_sustained():
    """Above 10 per second, the first operations are served at 15 per second, and then none."""
    result, _ = search(
        lambda rate: min(rate, 15),
        20,
        lambda rate: {"span": 0.2, "succeeded": 3} if rate > 10 else {},
    )

    assert 9 <= result.rate <= 10


# With real trials


@pytest.mark.long
def test_the_slowest_publisher_limits_its_group(measure):
    """A message of 1 KB takes about 1,090 B on the link."""
    links = [{"nodes": "publisher1", "rate": "100kbps"}]
    traffic = {"duration": "10s", "publishers": {"count": 20, "interval": "2s", "payload": "1KB"}}

    found = measure({**FAST, "network.links": links, "traffic": traffic}, "telemetry")

    assert found.rate == pytest.approx(20 * 100e3 / 8 / 1090, rel=0.1)
    assert (found.kind, found.node) == ("sending", "publisher1")


@pytest.mark.long
@pytest.mark.parametrize(
    "network, count, payload",
    [
        pytest.param(
            {"fidelity": "message", "links": [{"nodes": "subscriber*", "rate": "1Mbps"}]},
            10,
            "16B",
            id="queued messages share segments",
        ),
        pytest.param(
            {"link": {"rate": "10Mbps", "delay": "50ms", "loss": 0.02}},
            1,
            "1KB",
            id="slow start outruns the losses",
        ),
    ],
)
def test_long_runs_agree_where_a_short_overload_serves_more(
    measure, tmp_path, network, count, payload
):
    def make_keys(rate):
        publishers = {"count": count, "payload": payload, "interval": f"{count / rate:.9f}s"}
        seconds = min(round(20_000 / rate), 100)
        return {
            "network": network,
            "traffic": {"duration": f"{seconds}s", "publishers": publishers},
        }

    found = measure(make_keys(count), "telemetry")

    for share in (0.8, 1.3):
        il.run(make_keys(share * found.rate), out=tmp_path / str(share))
        assert (find_overload(Tables(tmp_path / str(share)), 1) is not None) == (share > 1)


@pytest.mark.long
def test_an_overloaded_earlier_round_does_not_lower_the_capacity(measure):
    flood = {"rateControl": {"type": "fixed-rate", "opts": {"tps": 900}}}
    rounds = [make_round("create", "CreateAsset", 900), make_round("read", "first", 20)]
    first = {"function": "ReadAsset", "arguments": ["asset0"], "readOnly": True}
    keys = {**LEDGER, "workload": {"operations.first": first}}

    calm = measure({**keys, "workload.rounds": rounds}, "read", "calm")
    flooded = measure({**keys, "workload.rounds": [rounds[0] | flood, rounds[1]]}, "read")

    assert flooded.rate >= 0.9 * calm.rate


@pytest.mark.long
@pytest.mark.parametrize("arrivals", ["periodic", "poisson"])
def test_the_answer_says_that_trials_replace_random_arrivals(arrivals):
    traffic = {"duration": "5s", "publishers": {"interval": "100ms", "arrivals": arrivals}}

    result = il.run({**BROKER, "traffic": traffic, "answer": "capacity"})

    assert ("for periodic arrivals" in flatten(result.answer)) == (arrivals == "poisson")


@pytest.mark.long
def test_the_written_rate_does_not_change_the_capacity_of_key_verification(tmp_path):
    """At 150 per second, most verifications among 2,000 devices time out. The README has 1.

    The expected rates are those of 750 operations without timeouts, over the time until the last.
    """
    settings = ["answer=[datasend throughput, capacity]", "duration=5s", "link.delay=10ms"]
    options = [word for setting in settings for word in ("--set", setting)]
    options += ["--set", "keyVerification.rate=150", "--sweep", "devices=300,2000"]

    _, _, code = call("run", "latency-and-capacity", *options, "--out", "out", cwd=tmp_path)

    found = il.Result(tmp_path / "out").capacities
    assert code == 0
    assert list(found["capacity"]) == pytest.approx([53.5, 6.66], rel=0.06)
    assert set(zip(found["kind"], found["node"])) == {("cpu", "broker")}


@pytest.mark.long
def test_a_message_counts_once_and_a_repeated_search_executes_nothing(measure, monkeypatch):
    """Each of three subscribers has a link for 20 messages per second."""
    traffic = {"duration": "30s", "publishers": {"payload": "10KB"}, "subscribers": {"count": 3}}
    links = [{"nodes": "subscriber*", "rate": f"{20 * 8 * 10_240 * 1.04:.0f}bps"}]
    keys = {**FAST, "traffic": traffic, "network.links": links}

    found = measure(keys, "telemetry")
    monkeypatch.setattr(sweeps, "_run_all", lambda *_: pytest.fail("a run was executed"))

    assert found.rate == pytest.approx(20, rel=0.05)
    assert found.kind == "receiving"
    assert measure(keys, "telemetry") == found


@pytest.mark.long
def test_another_load_keeps_its_share_of_the_broker(measure):
    groups = [{"name": "ours"}, {"count": 6, "interval": "100ms"}]

    found = measure({**BROKER, "traffic": {"duration": "10s", "publishers": groups}}, "ours")

    assert found.rate == pytest.approx(100 - 60, rel=0.1)


@pytest.mark.long
def test_the_answer_says_that_another_load_overloads_the_point():
    groups = [{"name": "ours"}, {"count": 15, "interval": "100ms"}]
    traffic = {"duration": "5s", "publishers": groups}

    result = il.run({**BROKER, "traffic": traffic, "answer": "capacity of ours"})

    assert result.capacities["capacity"].iloc[0] == 0
    assert "the other loads overload the point on their own" in flatten(result.answer)


@pytest.mark.long
@pytest.mark.parametrize(
    "count, limit",
    [
        (5, {"publishes": 10}),
        (5, {"publishes": 10, "action": "delay", "burst": "30s"}),
        (5, {"publishes": 10, "burst": "24h"}),
        (100, {"publishes": 0.5, "action": "delay", "burst": "0s"}),
        (5, {"deliveries": 50, "burst": "5s"}),
    ],
)
def test_the_first_tokens_of_a_rate_limit_are_no_sustained_throughput(measure, count, limit):
    traffic = {"duration": "20s", "publishers": {"count": count, "interval": "10s"}}

    found = measure({**FAST, "mqtt.rateLimit": limit, "traffic": traffic}, "telemetry")

    assert 46 <= found.rate <= 50.1
    assert found.kind == "throttle"


@pytest.mark.long
def test_the_answer_has_the_failures_of_the_deciding_trial():
    """A timeout of 30 ms allows for one wait of 10 ms, so the server is never saturated."""
    steps = [
        {"from": "tag", "to": "server", "size": "96B"},
        {"from": "server", "time": "10ms", "to": "tag", "size": "32B"},
    ]
    section = {"parties": {"tag": 50, "server": 1}, "schemes": {"ours": steps}, "timeout": "30ms"}
    section |= {"interval": "5s", "duration": "20s"}

    result = il.run(
        {**FAST, "hosts.server.cores": 1, "authentication": section, "answer": "capacity"}
    )

    (row,) = result.capacities.itertuples()
    assert row.failed > 0.1
    assert row.offered * (1 - row.failed) == pytest.approx(row.capacity, rel=0.05)
    said = f"{row.offered:#.3g} offered per second, of which {100 * row.failed:.3g} % failed"
    assert said in flatten(result.answer)
    assert (row.kind == "cpu") == (row.offered * 0.010 >= 0.9)


@pytest.mark.long
def test_the_answer_says_that_no_operation_succeeds():
    steps = [
        {"from": "tag", "to": "server", "size": "32B"},
        {"from": "server", "to": "tag", "size": "32B"},
    ]
    section = {"parties": {"tag": 5, "server": 1}, "schemes": {"ours": steps}, "timeout": "1ms"}

    result = il.run({**FAST, "authentication": section | {"interval": "1s"}, "answer": "capacity"})

    assert result.capacities["capacity"].item() == 0
    assert "no operation succeeds" in flatten(result.answer)


@pytest.mark.long
def test_a_run_as_written_needs_no_message(measure):
    traffic = {"duration": "1s", "publishers": [{"interval": "1000h"}, {"interval": "1000h"}]}

    assert measure({**BROKER, "traffic": traffic}, "telemetry2").rate == pytest.approx(100, rel=0.1)


@pytest.mark.long
def test_authentications_share_a_broker_with_telemetry_that_starts_later(measure):
    """The broker reads both messages of an authentication."""
    steps = [
        {"from": "tag", "to": "server", "size": "32B"},
        {"from": "server", "to": "tag", "size": "32B"},
    ]
    section = {"parties": {"tag": 5, "server": 1}, "schemes": {"ours": steps}, "transport": "mqtt"}
    traffic = {
        "startTime": "3s",
        "duration": "20s",
        "publishers": {"count": 4, "interval": "100ms"},
        "subscribers": {"topics": ["telemetry/#"]},
    }

    found = measure({**BROKER, "authentication": section, "traffic": traffic}, "authentication")

    assert found.rate == pytest.approx((100 - 40) / 2, rel=0.1)


@pytest.mark.long
def test_the_answer_says_that_trials_have_no_faults():
    faults = [{"type": "crash", "node": "broker", "at": "3s"}]
    traffic = {"duration": "5s", "patience": "1s", "publishers": {"interval": "100ms"}}

    result = il.run({**BROKER, "traffic": traffic, "faults": faults, "answer": "capacity"})

    assert result.capacities["capacity"].item() == pytest.approx(100, rel=0.02)
    assert "without the scenario's faults" in flatten(result.answer)


@pytest.mark.long
def test_a_short_round_has_the_capacity_of_a_long_closed_loop(measure):
    rounds = [make_round("create", "CreateAsset", 20), make_round("move", "TransferAsset", 20)]
    loop = {"rateControl": {"type": "closed-loop", "opts": {"slots": 100}}, "txNumber": 1000}
    long = il.run({**LEDGER, "workload.rounds": [written | loop for written in rounds]})

    found = measure({**LEDGER, "workload.rounds": rounds}, "move")

    ends = long.transactions.query("round == 'move' and code == 'VALID'")["end_s"].sort_values()
    assert found.rate == pytest.approx(700 / (ends.iloc[800] - ends.iloc[100]), rel=0.1)


@pytest.mark.long
def test_designs_of_each_kind_have_their_known_capacity(tmp_path):
    families = ("mqtt-rate-limit", "keys-queue", "authentication-udp", "fabric-disk")
    designs = [one for one in capacity_designs.draw(11) if one.family.name in families]

    found = capacity_search.measure(capacity.make_requests(designs, tmp_path, None))

    known = [design.written.capacity for design in designs]
    assert [measured.rate for measured in found] == pytest.approx(known, rel=0.1)


@pytest.mark.long
@pytest.mark.parametrize("seed", [303, 305])
def test_the_wait_of_a_short_checks_last_operations_does_not_lower_the_capacity(seed, tmp_path):
    (design,) = [one for one in capacity_designs.draw(seed) if one.family.name == "keys-link"]

    (found,) = capacity_search.measure(capacity.make_requests([design], tmp_path, None))

    assert found.rate == pytest.approx(design.written.capacity, rel=0.1)
