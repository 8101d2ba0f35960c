# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Logins of device programs: `node.operation` as a flow, and the times that programs record."""

import math

import pytest

import iotledger as il
from in_process import call

ROUND_TRIP = 0.020  # [s] over the default links of two devices


def run(program, duration="60s", **keys):
    devices = {"duration": duration, "startSpread": "0s", "sensor": {"program": program}}
    return il.run({"network.fidelity": "message", "devices": devices, **keys})


def ends(result):
    rows = result.device_operations
    return list(zip(rows["outcome"], (rows["end_s"] - rows["start_s"]).round(6)))


async def log_in(node, interval=1.0, timeout=None):
    await node.subscribe(f"reply/{node.number}")
    while True:
        await node.sleep(node.random.exponential(interval))
        with node.operation("login", timeout):
            node.publish("request", node.number)
            await node.receive()


async def grant(node, work="10ms"):
    await node.subscribe("request")
    while request := await node.receive():
        await node.compute(work)
        node.publish(f"reply/{request.text}")


def logins(count=3, duration="20s", timeout=None, **keys):
    sensors = {"count": count, "startDelay": "2s", "parameters": {"timeout": timeout}}
    devices = {"sensor": {"program": log_in, **sensors}, "server": {"program": grant}}
    return {"network.fidelity": "message", "devices": {"duration": duration, **devices}, **keys}


@pytest.mark.parametrize("fidelity", ["message", "packet"])
def test_a_login_takes_its_messages_and_the_work_of_the_server_and_leads_the_answer(fidelity):
    result = il.run(logins(1, **{"network.fidelity": fidelity}))

    summary = result.summary.set_index("quantity")["mean"]
    assert summary["login.latency"] == pytest.approx(ROUND_TRIP + 0.010, rel=0.03)
    assert summary["login.success"] == 1
    rows = result.device_operations.query("outcome == 'ok'")
    period = rows["end_s"].max() - rows["start_s"].min()
    assert summary["login.throughput"] == pytest.approx(len(rows) / period)
    assert result.answer.main.label == "mean latency of login"


def test_each_way_out_of_a_block_has_its_outcome():
    async def wait(node):
        with node.operation("login"):
            await node.sleep(9)

    async def sensor(node):
        with node.operation("login") as good:
            await node.sleep(1)
        with node.operation("login") as refused:
            await node.sleep(2)
            raise il.Refused("wrong proof")
        with pytest.raises(KeyError), node.operation("login"):
            raise KeyError
        with node.operation("login"):
            raise TimeoutError
        await node.first(wait(node), node.sleep(3))
        node.log((bool(good), bool(refused), refused.outcome))
        with node.operation("login"):
            await node.receive()

    result = run(sensor, "10s")

    outcomes = ["ok", "failed", "failed", "timeout", "cancelled", "in-flight"]
    assert [outcome for outcome, _ in ends(result)] == outcomes
    assert [time for _, time in ends(result)] == pytest.approx([1, 2, 0, 0, 3, 4], abs=0.05)
    assert list(result.device_operations["cause"].fillna(""))[1:3] == ["wrong proof", "KeyError"]
    assert "(True, False, 'failed')" in list(result.events["detail"])
    assert result.summary.set_index("quantity")["mean"]["login.success"] == pytest.approx(1 / 5)


def test_a_bug_in_a_block_ends_the_run():
    async def sensor(node):
        with node.operation("login"):
            await node.compute("pairing")

    with pytest.raises(ValueError, match="pairing"):
        run(sensor)


def test_a_timeout_leaves_the_block_and_its_wait_takes_nothing():
    async def sensor(node):
        await node.subscribe("late")
        with node.operation("login", "2s"):
            try:
                await node.receive()
            except Exception:
                node.log("caught")
        with node.operation("login", 1):
            await node.sleep(2)
        with node.operation("login", 9):
            node.publish("late")
            await node.sleep(3)  # during which the sleep above ends
            await node.receive()
        with node.operation("outer", 1):
            with node.operation("inner", 5):
                await node.sleep(9)
        with node.operation("outer", 5):
            with node.operation("inner", 1):
                await node.sleep(9)
            await node.sleep(1)

    result = run(sensor)

    assert ends(result)[:3] == [("timeout", 2), ("timeout", 1), ("ok", 3)]
    assert ends(result)[3:] == [("timeout", 1), ("timeout", 1), ("timeout", 1), ("ok", 2)]
    assert "caught" not in list(result.events["detail"])


def test_a_block_times_out_with_its_last_wait():
    async def idle(node):
        await node.receive(1, topic="other")

    async def sensor(node):
        await node.subscribe("reply")
        with node.operation("login"):
            await node.receive(2)
        with node.operation("login"):
            await node.queue().get(2)
        with node.operation("login"):  # the second attempt succeeds
            if not await node.receive(2):
                node.publish("reply")
                await node.receive(2)
        with node.operation("login"):  # the wait of another task is not the block's
            await node.spawn(idle(node))

    assert [outcome for outcome, _ in ends(run(sensor))] == ["timeout", "timeout", "ok", "ok"]


def test_a_timeout_in_deep_sleep_leaves_the_block_after_the_boot():
    async def sensor(node):
        with node.operation("login", 2):
            await node.deep_sleep(5)
            node.log("not reached")
        node.record(awake=node.now)

    result = run(sensor)

    assert ends(result) == [("timeout", 2)]
    assert result.devices["awake"].item() > 5 and "log" not in list(result.events["event"])


def test_a_crash_fails_the_open_operations():
    async def sensor(node):
        with node.operation("login", 20):
            await node.sleep(10)

    crash = {"type": "crash", "node": "sensor1", "at": "4s", "until": "5s"}

    assert [outcome for outcome, _ in ends(run(sensor, faults=[crash]))] == ["crashed", "ok"]


@pytest.mark.parametrize("name", ["sensor", "log in", "a.b", ""])
def test_a_name_that_a_condition_could_not_use_is_an_error(name):
    async def sensor(node):
        with node.operation(name):
            pass

    with pytest.raises(ValueError, match="expected an operation's name"):
        run(sensor)


@pytest.mark.parametrize("timeout", [None, "1s"])
@pytest.mark.parametrize("is_down", [False, True])
def test_logins_without_an_answer_break_a_limit_on_latency(timeout, is_down):
    faults = [{"type": "crash", "node": "server1", "at": "6s"}] if is_down else []

    result = il.run(logins(timeout=timeout, faults=faults, require="p95 login latency < 100ms"))

    assert result.answer.passed == {1: not is_down}


def test_an_unknown_operation_in_a_condition_fails_and_names_the_flows():
    answer = il.run(logins(duration="5s", require="p95 logon latency < 1s")).answer

    assert answer.passed == {1: False} and "(login, " in str(answer)


async def open_loop(node, rate):
    async def attempt(number):
        with node.operation("login"):
            node.publish("request", number)
            await node.receive(topic=f"reply/{number}")

    await node.subscribe("reply/#")
    for number in range(10**9):
        await node.sleep(node.random.exponential(1 / rate))
        node.spawn(attempt(number))


def at_rate(rate, duration="20s", **keys):
    scenario = logins(duration=duration, mqtt={"noDelay": True}, **keys)  # as the formulas assume
    sensor = {"program": open_loop, "startDelay": "2s", "parameters": {"rate": rate}}
    scenario["devices"]["sensor"] = sensor
    return scenario


@pytest.mark.long
def test_a_sweep_marks_the_rate_above_the_capacity_as_overloaded():
    study = il.sweep(at_rate(1), {"devices.sensor.parameters.rate": [30, 130]})

    light, heavy = (
        line for line in str(study.answer).splitlines() if line.strip()[:3].strip() in ("30", "130")
    )
    assert "overloaded" in heavy and "overloaded" not in light
    rates = study.summary.query("quantity == 'login.throughput'")["mean"]
    assert list(rates) == pytest.approx([30, 100], rel=0.1)
    assert "Operation login" in (study.folder / "report.html").read_text(encoding="utf-8")


@pytest.mark.long
def test_find_agrees_with_the_m_d_1_queue():
    limit = il.find(
        at_rate(40),
        "devices.sensor.parameters.rate",
        "mean login latency < 35ms",
        as_written=True,
        advice=False,
    )

    # Pollaczek and Khinchine: at half of the capacity, the wait is half of the 10 ms of work.
    assert limit.value == pytest.approx(50, rel=0.2)


@pytest.mark.long
def test_precision_narrows_the_interval_of_a_login():
    study = il.sweep(at_rate(50, answer=["login latency"], precision="5%"))

    figure = study.answer.main
    assert figure.relative_error(1) <= 0.05
    assert figure.values[1] == pytest.approx(ROUND_TRIP + 0.015, rel=0.05)


@pytest.mark.long
def test_the_trace_of_a_login_has_the_links_and_the_work_of_the_server(tmp_path):
    scenario = at_rate(70, "5s")
    result = il.run(scenario, out=tmp_path)
    slowest = result.device_operations["latency_s"].idxmax()

    spans = il.trace(result, f"device_operations:{slowest}", scenario=scenario).spans

    times = spans.groupby("kind")["duration_s"].sum()
    assert times.sum() == pytest.approx(result.device_operations["latency_s"].max())
    assert times["propagation"] == pytest.approx(ROUND_TRIP)
    at_server = spans.loc[spans["node"] == "server1"].groupby("kind")["duration_s"].sum()
    assert at_server["computation"] >= 0.010  # with that for the requests before it


@pytest.mark.parametrize(
    "every, condition, passes",
    [
        (2, "p95 sensor.login < 100ms", False),
        (50, "p95 sensor.login < 100ms", True),
        (50, "mean sensor.login < 100ms", False),
        (2, "min sensor.login > 10ms", True),
    ],
)
def test_a_condition_counts_infinite_records(every, condition, passes):
    async def sensor(node):
        for attempt in range(1, 101):
            await node.sleep(0.1)
            node.record(login_s=0.04 if attempt % every else math.inf)

    answer = run(sensor, require=condition).answer

    assert answer.passed == {1: passes}
    assert f"sensor.login is infinite in {100 // every} of 100 records" in " ".join(
        str(answer).split()
    )


def test_a_recorded_time_leads_the_answer():
    async def sensor(node):
        await node.subscribe("echo")
        for _ in range(5):
            await node.publish("echo")
            await node.sleep(1)
            node.record(a=1, b=2, c=3, d=4, login_s=0.6)

    answer = run(sensor).answer

    assert answer.main.label == "mean sensor.login"


async def ask_once(node):
    await node.subscribe(f"reply/{node.number}")
    node.publish("request", node.number, qos=1)
    node.record(answered=bool(await node.receive(5)))


@pytest.mark.parametrize("delay", [{}, {"startDelay": "2s"}])
def test_requests_before_the_server_has_subscribed_are_noted_and_a_delay_avoids_them(delay):
    sensors = {"program": ask_once, "count": 100, **delay}
    devices = {"duration": "10s", "sensor": sensors, "server": {"program": grant}}

    result = il.run({"network.fidelity": "message", "devices": devices})

    missed = (result.devices["answered"] == 0).sum()
    note = f"{missed} messages from group sensor reached the broker while nobody had subscribed"
    assert (missed == 0) == bool(delay)
    assert (note in " ".join(str(result.answer).split())) == (not delay)


async def echo(node):
    await node.subscribe("echo")
    node.publish("echo", 1, qos=1)
    await node.receive()


@pytest.mark.parametrize("links, delay", [([], 0), ([{"nodes": "server1", "delay": "5ms"}], 0.005)])
def test_a_program_on_the_brokers_machine_crosses_only_a_written_link(links, delay):
    hosts = {"hub": {"nodes": ["broker", "server1"], "shared": True}}
    devices = {"duration": "2s", "server": {"program": echo}}

    keys = {"network.links": links, "mqtt.noDelay": True}  # or the PUBACK waits behind the echo

    result = il.run({**keys, "hosts": hosts, "devices": devices})

    assert result.publishes["latency_s"].item() == pytest.approx(2 * delay, abs=5e-4)


@pytest.mark.parametrize(
    "text, reason, page",
    [
        ("network: { transport: udp }", "only over TCP", "authentication.rst"),
        ("wifi: { yard: { nodes: publisher*, speed: 3 } }", "not simulated", "ns-3.rst"),
        ("network: { transport: tls, tls: { psk: true } }", "not simulated", "authentication.rst"),
    ],
)
def test_what_is_not_simulated_is_refused_with_an_alternative(tmp_path, text, reason, page):
    (tmp_path / "a.yaml").write_text(f"{text}\ntraffic: {{ publishers: {{ count: 3 }} }}")

    _, said, code = call("check", "a.yaml", cwd=tmp_path)

    assert code == 2 and "a.yaml:1" in said and reason in said and f"doc/{page}" in said
