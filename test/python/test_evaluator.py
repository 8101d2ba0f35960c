# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The same words give the same number everywhere, and a verdict says how far it holds."""

import math
from pathlib import Path

import numpy as np
import pytest
import yaml

import iotledger as il
from iotledger import cli
from iotledger._base import definitions
from iotledger._evaluation import conditions, evaluator, samples
from iotledger._judging import gate

MESSAGES = "network: { fidelity: message }\n"
TWELVE = MESSAGES + "traffic: { duration: 12min, patience: 5s, publishers: { interval: 1min } }\n"
OUTAGES = (
    MESSAGES
    + """traffic: { duration: 10min, publishers: { count: 5, interval: 5s } }
faults:
  - { type: crash, node: broker, at: 60s, until: 62s }
  - { type: crash, node: broker, at: 400s, until: 530s }
"""
)
QUIET = MESSAGES + "traffic: { duration: 20s, publishers: { count: 20, interval: 1s } }\n"


def run(text, **keys):
    scenario = il.Scenario.parse(text)
    for key, value in keys.items():
        scenario.set(key.replace("_", "."), value)
    return il.run(scenario)


def sweep(text, out, **keys):
    scenario = il.Scenario.parse(text)
    for key, value in keys.items():
        scenario.set(key.replace("_", "."), value)
    return il.sweep(scenario, out=out, jobs=1)


def checks(result, condition, point=1):
    return gate.judge(evaluator.of(result._tables()), conditions.parse(condition))[point]


def number(result, text, point=1):
    (metric,) = evaluator.of(result._tables()).find(conditions.parse_term(text))
    return metric.evaluate(point, None).number


def said(answer):
    return " ".join(str(answer).split())


def test_the_gate_has_the_percentile_of_the_answer_and_of_pandas():
    late = "faults: [{ type: link-down, node: publisher1, at: 5min, until: 350s }]\n"
    result = run(
        TWELVE + late,
        mqtt_qos=1,
        traffic_patience="5min",
        answer=["p95 latency"],
        require="p95 latency < 1s",
    )

    expected = result.telemetry["latency_s"].quantile(0.95)
    (check,) = result.answer.checks[1]
    assert expected > 1 and not check.passed
    assert check.value == result.answer.figures[0].values[1] == pytest.approx(expected)
    assert result.answer.sentences[0] == (
        f"No: the p95 latency is {expected:.3g} s, against the limit of 1 s "
        "(unreliable: it rests on only 1 phase, as a periodic sender draws one per run); "
        "try --precision 5%."
    )


def test_a_latency_does_not_pass_by_losing_its_slow_messages():
    result = run(TWELVE + "faults: [{ type: crash, node: publisher1, at: 5min, until: 6min }]")

    (plain,) = checks(result, "p95 latency < 1s")
    assert (result.telemetry["outcome"] != "ok").sum() == 1
    assert plain.value == number(result, "p95 latency") < 1 and not plain.passed
    assert plain.left_out == ("8.33 % of the messages failed", math.inf)
    assert number(result, "p95 overall latency") == math.inf
    assert number(result, "median overall latency") < 1
    for excused in ("p95 latency < 1s and loss < 10%", "p95 latency of delivered messages < 1s"):
        assert all(check.passed for check in checks(result, excused))


@pytest.mark.parametrize("batch", [1, 10, 30])
def test_the_throughput_of_batches_is_the_rate_of_their_readings(batch):
    result = run(
        MESSAGES
        + "traffic: { duration: 1h, publishers: { count: 6, interval: 1min, sleep: true } }",
        traffic_publishers_batch=batch,
    )

    assert number(result, "throughput") == pytest.approx(6 / 60, rel=0.001)


def test_a_count_of_nothing_is_zero(tmp_path, quick):
    quiet = run(QUIET, mqtt_rateLimit="aws-iot-core")
    condition = "broker.rate-limited = 0 and balance.lost.over-the-rate-limit = 0 and denied = 0"
    cut = sweep(
        MESSAGES
        + """mqtt: { keepAlive: 20s }
traffic: { duration: 20min, patience: 10s, publishers: { interval: 5min } }
faults: [{ type: partition, node: publisher1, at: 400s, until: 500s }]
sweep: { repetitions: 8 }""",
        tmp_path / "cut",
    )

    assert [(check.value, check.passed) for check in checks(quiet, condition)] == [(0, True)] * 3
    lost = cut.balance.query("outcome == 'lost'")
    assert 0 < lost["run"].nunique() < 8
    assert number(cut, "outage.lost") == lost["count"].sum() / 8
    assert checks(cut, "outage.lost < 5")[0].passed


def test_a_wait_that_never_ends_exceeds_every_limit():
    outages = run(OUTAGES, answer=["max outage.heard"], require="max outage.heard < 30s")
    absent = run(
        MESSAGES
        + """traffic: { duration: 2min, patience: 10s, publishers: { count: 5, interval: 5s } }
faults:
  - { type: crash, node: broker, at: 30s, until: 32s }
  - { type: link-down, node: publisher1, at: 31s }"""
    )
    for_good = run(OUTAGES.replace(", until: 530s", ""))

    assert outages.events.query("event == 'telemetry-heard'")["seconds"].isna().sum() == 1
    assert outages.answer.is_met is False and "never ended in 1 of 2" in said(outages.answer)
    assert outages.summary.set_index("quantity").loc["outage.heard", "max"] == math.inf
    for result in (absent, for_good):
        assert not checks(result, "max reconnect.wait < 1h")[0].passed
    assert not checks(for_good, "max outage.heard < 1h")[0].passed


def test_compare_does_not_prefer_the_outage_that_never_ends():
    shorter, longer = run(OUTAGES.replace("530s", "470s")), run(OUTAGES)

    (row,) = il.compare(shorter, longer).select("outage.heard").to_dict("records")

    assert math.isfinite(row["a"]) and row["b"] == row["ratio"] == math.inf
    assert "never ended in B" in " ".join(il.compare(shorter, longer).answer("heard").sentences)


def test_compare_has_the_throughput_of_telemetry():
    rows = il.compare(run(QUIET), run(QUIET, traffic_publishers_count=40)).select()

    (row,) = rows.query("quantity == 'telemetry.throughput'").to_dict("records")
    assert (row["a"], row["b"]) == pytest.approx((20, 40), rel=0.002)


def test_compare_begins_with_the_loss():
    text = """network: { fidelity: message, link: { profile: lte-m } }
mqtt: { qos: 1 }
traffic: { duration: 5min, publishers: { count: 20, interval: 5s } }
faults: [{ type: crash, node: broker, at: 100s, until: 120s }]"""
    patient, hasty = run(text), run(text, mqtt_maxReconnectDelay="2s")

    sentences = il.compare(patient, hasty).answer().sentences

    loss = (hasty.telemetry["outcome"] != "ok").mean()
    assert loss > 0.01 and sentences[0] == f"The loss is {100 * loss:.3g} % in B and 0 % in A."
    assert sentences[1] == "Latencies cover only what succeeded."


def test_the_loss_comes_before_any_latency_even_without_faults():
    result = run(
        """network: { fidelity: message, link: { profile: lte-m, natTimeout: 5min } }
mqtt: { keepAlive: 20min }
traffic: { duration: 3h, patience: 1h, publishers: { count: 2, interval: 15min } }""",
        answer=["mean latency"],
    )

    loss = (result.telemetry["outcome"] != "ok").mean()
    opening = f"The loss is {100 * loss:.3g} % ({round(24 * loss)} of 24). The mean latency of del"
    assert str(result.answer).startswith(opening)
    assert result.answer.figures[0].label == "mean latency"
    assert result.answer.to_dict()["points"][0]["figures"][0]["failed"] == pytest.approx(loss)


def test_a_round_of_which_nothing_succeeded_has_no_throughput():
    answer = run(
        MESSAGES
        + """fabric: { organizations: 1, orderers: 1 }
workload:
  operations: { init: { function: NoSuchFunction } }
  rounds:
    - { label: init, operation: init, txNumber: 1, rateControl: { type: fixed-rate } }
    - { label: load, operation: CreateAsset, txNumber: 5, rateControl: { type: fixed-rate } }"""
    ).answer

    assert "100 % (1 of 1) for init" in answer.sentences[0]
    assert [figure.subject for figure in answer.figures if figure.unit == "1/s"] == ["load"]


@pytest.mark.long
def test_a_verdict_that_the_cold_start_decides_says_so():
    result = run(
        """require: p95 latency < 2s
answer: [p95 latency]
network:
  fidelity: message
  topology:
    type: sites
    delays: 110ms
    sites: [{ name: west, nodes: [orderer1, "peer*.org1", client1] }, { name: east, nodes: "*" }]
fabric: { organizations: 2, BatchTimeout: 200ms }
workload:
  clients: 2
  rounds:
    - { label: create, operation: CreateAsset, txDuration: 6,
        rateControl: { type: fixed-rate, opts: { tps: 200 } } }""",
        results_warmUp="3s",
    )

    rows = result.transactions
    steady = rows.loc[rows["submit_s"] >= rows["submit_s"].min() + 3, "latency_s"].quantile(0.95)
    assert number(result, "steady p95 latency") == pytest.approx(steady)
    assert steady < 2 < number(result, "p95 latency")
    assert "(unreliable: " in result.answer.sentences[0]


def test_a_run_that_is_shorter_than_one_batch_is_unreliable():
    result = run(
        MESSAGES
        + "traffic: { publishers: { count: 10, interval: 10min, qos: 1, sleep: true, batch: 24 } }"
    )

    (check,) = checks(result, "max latency < 1h")
    assert check.passed and "shorter than one cycle" in check.caveat


@pytest.mark.long
def test_a_verdict_with_a_wide_margin_has_no_caveat():
    condition = "p99 latency < 1s and loss < 1% and throughput > 10"

    answer = il.run(il.Scenario.parse(QUIET).set("require", condition), advice=True).answer

    assert answer.sentences[0].startswith("Yes: ") and "unreliable" not in str(answer)


def test_the_core_is_the_busiest_thread_too():
    result = run(
        MESSAGES
        + """hosts: { broker: { cores: 4 } }
mqtt: { packetCost: 1ms }
traffic: { duration: 3s, publishers: { count: 120, interval: 100ms } }"""
    )

    cpu, core, latency = checks(result, "broker cpu < 70% and broker core < 70% and latency < 1h")
    assert (cpu.value, core.value) == pytest.approx((0.25, 1), abs=0.02)
    for check in (cpu, core, latency):  # at 120 % of one thread, the queue keeps growing
        assert not check.passed and "per second" in check.overload


def test_a_busy_thread_is_a_caveat_of_its_hosts_mean():
    result = run(
        MESSAGES
        + """hosts: { broker: { cores: 4 } }
mqtt: { packetCost: 1ms }
traffic: { duration: 3s, publishers: { count: 96, interval: 100ms } }"""
    )

    cpu, core = checks(result, "broker cpu < 70% and broker core < 70%")
    assert (cpu.value, core.value) == pytest.approx((0.96 / 4, 0.96), abs=0.02)
    assert cpu.passed and "thread" in cpu.caveat and not core.passed


@pytest.mark.parametrize(
    "text, bound, unit",
    [
        ("energy.publisher.reading < 500mJ", 0.5, "J"),
        ("battery.publisher.power < 100 µW", 1e-4, "W"),
        ("wifi.hall.airtime < 50 %", 0.5, "1"),
        ("wifi.hall.throughput > 100B", 100, "B/s"),
        ("wifi.hall.throughput > 100 B/s", 100, "B/s"),
        ("wifi.hall.throughput > 8 kbps", 1000, "B/s"),
        ("wifi.hall.throughput > 100", 100, "B/s"),
        ("throughput > 1,200 messages per second", 1200, "1/s"),
        ("shortest battery life > 2,056 days", 2056, "d"),
        ("max recovery time per outage < 2 min", 120, "s"),
    ],
)
def test_a_bound_has_any_unit_that_answers_print(text, bound, unit):
    (clause,) = conditions.parse(text)

    assert (clause.bound, clause.unit) == (pytest.approx(bound), unit)


def test_the_label_of_each_quantity_names_that_quantity():
    for _, definition in definitions.declared():
        name = definition.names[0].replace("<work>", "reading")
        name = name.replace("<role>", "peer").replace("<host>", "sensor")
        name = name.replace("<group>", "sensor").replace("<label>", "write")
        if label := definition.label_of(name):
            assert conditions.parse_term(f"max {label}")[1::3] == ("max", name)


@pytest.mark.parametrize(
    "condition, words",
    [
        ("foo < 1", "expected a quantity, got 'foo'"),
        ("outage.herd < 1s", "did you mean 'outage.heard'?"),
        ("failover.resume < 1s", "expected a scenario with the section fabric"),
        ("outage.heard < 5", "a unit that fits 's'"),
        ("balance.lost.no-such-cause = 0", "expected a quantity"),
    ],
)
def test_what_cannot_apply_is_an_error_before_the_run(condition, words):
    (error,) = conditions.check(il.Scenario.parse(f"{QUIET}require: {condition}"))

    assert words in error


def test_a_loss_of_1_without_percent_gets_a_warning(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    Path("a.yaml").write_text(QUIET + "require: loss < 1")

    assert cli.main(["check", "a.yaml"]) == 0
    assert "write 1% or 100%" in " ".join(capsys.readouterr().err.split())
    assert "write 1% or 100%" in said(il.run("a.yaml").answer)


@pytest.mark.parametrize("statistic, share", [("p50", 0.5), ("p95", 0.95)])
def test_the_interval_of_a_percentile_covers_the_true_one(statistic, share):
    """Five runs of 20 exponential values. Student's t over the runs alone covers 89 % of p95."""
    draw, runs = np.random.default_rng(1), np.repeat(np.arange(5), 20)
    values = [
        samples.Sample(draw.exponential(size=100), runs).evaluate(statistic) for _ in range(300)
    ]

    covered = [abs(value.number + math.log(1 - share)) <= value.ci95 for value in values]
    assert np.mean(covered) >= 0.95


def test_a_percentile_beyond_the_values_has_no_interval():
    sample = samples.Sample(np.arange(100.0), np.repeat(np.arange(5), 20))

    assert math.isnan(sample.evaluate("p99").ci95)


@pytest.mark.parametrize(
    "written, bound",
    [("0.237 per second", 0.237), ("274 per second", 274), ("1,200 messages per second", 1200)],
)
def test_a_rate_is_read_as_it_is_printed(written, bound):
    (clause,) = conditions.parse(f"throughput > {written}")

    assert clause.bound == bound


@pytest.mark.parametrize("text", ["mean broker.memory", "p95 telemetry.throughput"])
def test_a_label_names_its_statistic_unless_that_is_implied(text):
    result = run(QUIET, mqtt_qos=1)

    (metric,) = result._evaluator.find(conditions.parse_term(text))
    (again,) = result._evaluator.find(conditions.parse_term(metric.label))
    assert (again.row, again.statistic) == (metric.row, metric.statistic)


def test_a_utilization_is_unreliable_if_its_time_has_few_operations():
    results = run(QUIET, traffic_duration="2s"), run(QUIET)

    (short,), (longer,) = (
        checks(result, f"link < {1.5 * number(result, 'link'):.12f}") for result in results
    )
    assert short.passed and "confidence interval" in short.caveat
    assert longer.passed and not longer.caveat


@pytest.mark.long
def test_the_stages_of_queries_and_transactions_add_up_to_their_mean_latency():
    text = "platform: { duration: 6s, providers: { services: a }, applications: { service: a } }"
    result = run(MESSAGES + text, answer=["slowest stage of platform"])

    rows = result.transactions.query("code in ('VALID', 'OK')")
    assert set(rows["kind"]) == {"read", "write"}
    stages = result.answer.figures[0].parts[1]
    assert sum(stages.values()) == pytest.approx(rows["latency_s"].mean())
    assert number(result, "load-began events") == 1


def test_a_steady_throughput_of_few_random_arrivals_is_unreliable():
    text = "traffic: { duration: 5s, publishers: { count: 14, interval: 10s, arrivals: poisson } }"
    result = run(MESSAGES + text)

    (check,) = checks(result, f"steady throughput > {1.3 * number(result, 'steady throughput')}")
    assert not check.passed and "confidence interval" in check.caveat


def test_a_condition_can_name_the_preparation_of_a_round():
    only = "{ label: a, operation: ReadAsset, txNumber: 5, rateControl: { type: fixed-rate } }"
    text = f"fabric: {{}}\nworkload: {{ rounds: [{only}] }}\n"

    assert not conditions.check(il.Scenario.parse(text + "require: a-prepare latency < 5s"))
    assert conditions.check(il.Scenario.parse(text + "require: b-prepare latency < 5s"))


LEDGER = MESSAGES + "fabric: { organizations: 1, orderers: 1 }\n"


def rounds(*labels, count=5):
    rate = {"type": "fixed-rate", "opts": {"tps": 10}}
    return [
        {"label": label, "operation": "CreateAsset", "txNumber": count, "rateControl": rate}
        for label in labels
    ]


async def sensor(node):
    while True:
        await node.sleep(1)
        await node.publish("t", qos=1)


async def reader(node):
    await node.subscribe("t")
    while True:
        await node.receive()


def devices(fault, **programs):
    scenario = {"network": {"fidelity": "message"}, "devices": {"duration": "100s"}}
    return il.run({**scenario, "faults": [fault]}, devices=programs)


def test_an_outage_that_outlasts_the_traffic_has_no_recovery():
    result = run(OUTAGES.replace("530s", "700s"))

    assert number(result, "max outage.heard") == math.inf


def test_the_steady_throughput_of_few_blocks_is_not_above_the_load():
    workload = {"rounds": rounds("create", count=50)}
    result = il.run({**yaml.safe_load(LEDGER), "workload": workload})

    assert number(result, "steady throughput") <= 10.5


def test_a_round_may_be_labeled_like_a_statistic_or_like_another_subject():
    workload = {"rounds": rounds("peak", "telemetry")}
    result = il.run({**yaml.safe_load(LEDGER + QUIET), "workload": workload})

    of_rounds = result.transactions.groupby("round")["latency_s"].mean()
    assert number(result, "mean peak latency") == pytest.approx(of_rounds["peak"])
    means = result.summary.query("quantity == 'telemetry.latency'")["mean"]
    assert list(means) == pytest.approx(
        [result.telemetry["latency_s"].mean(), of_rounds["telemetry"]]
    )
    assert checks(result, "telemetry.latency < 1h")[0].value == pytest.approx(means.max())
    assert checks(result, "the memory < 1GB")[0].passed


def test_only_a_limit_on_all_of_its_losses_excuses_a_latency():
    in_warm_up = {"type": "crash", "node": "reader", "at": "2s", "until": "12s"}
    result = devices(in_warm_up, sensor=sensor, reader=reader)

    for other in ("sensor.publish.success > 99%", "steady loss < 1%"):
        latency, loss = checks(result, f"p95 latency < 1s and {other}")
        assert loss.passed and not latency.passed


def test_a_throughput_of_devices_that_stopped_early_is_unreliable():
    result = devices({"type": "crash", "node": "sensor", "at": "10s"}, sensor=sensor)

    (check,) = checks(result, "throughput > 0.5")
    assert "nothing was sent after" in check.caveat


def test_the_steady_loss_covers_each_entry_of_publishers_too():
    result = run(
        MESSAGES
        + """traffic:
  duration: 50s
  patience: 5s
  publishers: [{ count: 40, interval: 1s }, { count: 1, interval: 1s }]
faults: [{ type: crash, node: publisher41, at: 30s }]"""
    )

    (check,) = checks(result, "steady loss < 5%")
    assert check.value == pytest.approx(20 / 40, abs=0.03)


def test_compare_states_a_loss_that_only_one_result_can_have():
    lossy = devices({"type": "crash", "node": "reader", "at": "20s"}, sensor=sensor, reader=reader)

    sentence = il.compare(run(QUIET), lossy).answer().sentences[0]

    assert sentence.startswith("The loss of sensor is ") and sentence.endswith("not measured in A.")


def test_a_bound_that_is_met_exactly_passes():
    (clause,) = conditions.parse("success >= 99.9%")

    assert clause.holds(1998 / 2000)


def test_a_few_messages_on_a_lossy_link_do_not_show_a_small_loss():
    """They are of one periodic sender, and so one trial."""
    result = run(TWELVE, network_link_loss=0.001)

    small, none = checks(result, "loss < 0.1% and loss = 0")
    assert small.passed and "0 to 97.5 %" in small.caveat and not none.caveat


def test_the_steady_max_latency_covers_all_rows_of_a_long_table(monkeypatch):
    monkeypatch.setattr("iotledger._subjects.tables.MOST_ROWS", 50)
    result = run(QUIET, traffic_publishers_arrivals="poisson", network_link_jitter="4ms")

    rows = result.telemetry
    first, last = rows["sent_s"].min(), rows["sent_s"].max()
    slowest = rows.loc[rows["sent_s"] >= first + (last - first) / 5, "latency_s"].max()
    assert number(result, "steady max latency") == pytest.approx(slowest)
    tables = result._tables()
    assert len(tables.telemetry) < len(rows)
    assert tables.shares["telemetry"] < 0.2


def test_the_utilization_of_a_short_round_is_unreliable_with_long_samples():
    def control(tps):
        return {"type": "fixed-rate", "opts": {"tps": tps}}

    rounds = [
        {"label": label, "operation": "CreateAsset", "txDuration": length, "rateControl": rate}
        for label, length, rate in (("calm", 30, control(1)), ("burst", 2, control(100)))
    ]
    scenario = {"network.fidelity": "message", "fabric.orderers": 1, "workload.rounds": rounds}
    fine, coarse = (il.run({**scenario, "results.interval": step}) for step in ("100ms", "60s"))

    between = (number(fine, "peer cpu") + number(coarse, "peer cpu")) / 2
    condition = f"peer cpu < {between:.6f}"
    (sure,), (unsure,) = checks(fine, condition), checks(coarse, condition)
    assert sure.passed != unsure.passed
    assert "results.interval" in unsure.caveat


def test_legends_name_a_switch_as_sentences_do(tmp_path):
    result = sweep(QUIET + "sweep: { mqtt.persistence: [true, false] }", tmp_path)

    tables = result._tables()
    assert list(tables.labels(tables.telemetry).values()) == ["persistence", "no persistence"]
