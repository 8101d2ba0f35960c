# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Beginners' mistakes with coroutines end the run with an error that names the line and the fix."""

import time
import traceback
import warnings
from time import sleep

import pytest

import in_process
import iotledger as il
from iotledger._parts import tasks
from test_own_code import SMALL

HEAD = """\
import asyncio, time
from time import sleep
async def pause(node): await node.sleep(5)
"""
BROKER = {"traffic": {"publishers": {"count": 1}}}


def load(source):
    """The function `part` of a source, and the number of the line that ends in `# here`."""
    names = {}
    exec(compile(HEAD + source, "mine.py", "exec"), names)
    lines = (HEAD + source).splitlines()
    return names["part"], next(
        (number for number, line in enumerate(lines, 1) if line.endswith("# here")), None
    )


def last_line(error):
    return tuple(traceback.extract_tb(error.__traceback__)[-1])[:2]


AWAIT = "'await' is missing, so the call does nothing: write 'await node.sleep(…)'"
LOOP = "a loop has to await something that takes time"
ASYNCIO = "asyncio does not run in simulated time: use node.sleep"
TIME = "time.sleep lets no simulated time pass: write 'await node.sleep(…)'"


@pytest.mark.parametrize(
    "body, words",
    [
        ("while True:\n  node.publish('a', 1)\n  node.sleep('5s')  # here", AWAIT),
        (
            "for _ in range(3):\n  await node.sleep(1)\n  node.sleep(5)  # here\n"
            "  await node.publish('a')",
            AWAIT,
        ),
        ("while True:\n  try: node.sleep(5)  # here\n  except Exception: pass", AWAIT),
        ("while True:\n  node.publish('a', 1)\n  pause(node)  # here", "write 'await pause(…)'"),
        ("while True: node.publish('a', qos=1)  # here", LOOP),
        ("while True: timer = node.sleep(5)  # here", LOOP),
        ("while True: message = node.receive()  # here", LOOP),
        ("while True:\n  try: node.compute('1ms')  # here\n  except Exception: pass", LOOP),
        ("node.receive().topic  # here", "'await' is missing: a Future has no attribute 'topic'"),
        ("await asyncio.sleep(5)  # here", ASYNCIO),
        ("await asyncio.Queue().get()  # here", ASYNCIO),
        ("await asyncio.Event().wait()  # here", ASYNCIO),
        ("await asyncio.wait_for(node.receive(), 5)  # here", ASYNCIO),
        ("asyncio.create_task(pause(node))  # here", ASYNCIO),
        ("asyncio.get_running_loop()  # here", ASYNCIO),
        ("async with asyncio.TaskGroup(): pass  # here", ASYNCIO),
        ("time.sleep(500)  # here", TIME),
        ("await sleep(500)  # here", TIME),
        ("while True:\n  try: time.sleep(500)  # here\n  except Exception: pass", TIME),
    ],
)
@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
def test_a_mistake_of_a_device(body, words, monkeypatch):
    monkeypatch.setattr(tasks, "MOST_CALLS_AT_ONCE", 5_000)
    part, line = load(f"async def part(node):\n {body}")

    with pytest.raises(Exception) as raised:
        il.run(SMALL, devices={"meter": part})

    assert words in str(raised.value) and last_line(raised.value) == ("mine.py", line)
    assert time.sleep is sleep


@pytest.mark.parametrize(
    "source, sections, words",
    [
        (
            "def part(node):\n while True: node.sleep(5)  # here",
            lambda part: {"devices": {"a": {"program": part}}},
            f"{AWAIT}, and 'async def part'",
        ),
        (
            "async def part(world):\n world.sleep(5)  # here",
            lambda part: {**BROKER, "faultSchedule": part},
            "write 'await world.sleep(…)'",
        ),
        (
            "def part(owner, key):\n time.sleep(500)  # here",
            lambda part: {"keyVerification": {"verification": part}},
            TIME,
        ),
    ],
)
def test_a_mistake_of_another_kind_of_function(source, sections, words):
    part, line = load(source)

    with pytest.raises(RuntimeError) as raised:
        il.run({"network": {"fidelity": "message"}, **sections(part)})

    assert words in str(raised.value) and last_line(raised.value) == ("mine.py", line)


@pytest.mark.parametrize(
    "source, sections, words",
    [
        (
            "def part(node): node.publish('a')",
            lambda part: {"devices": {"a": {"program": part}}},
            "expected 'async def part', got a plain function",
        ),
        (
            "def part(node): yield node.sleep(5)",
            lambda part: {"devices": {"a": {"program": part}}},
            "expected 'async def' with 'await' (no 'yield')",
        ),
        (
            "async def part(world): yield world.sleep(5)",
            lambda part: {**BROKER, "faultSchedule": part},
            "expected 'async def' with 'await' (no 'yield')",
        ),
        (
            "async def part(): yield 5",
            lambda part: {"traffic": {"publishers": {"arrivals": part}}},
            "expected a plain 'def'",
        ),
    ],
)
def test_a_function_of_the_wrong_form_is_named_with_its_line(source, sections, words):
    with pytest.raises((TypeError, il.ScenarioError)) as raised:
        il.run(sections(load(source)[0]))

    assert words in str(raised.value) and "mine.py:4: " in str(raised.value)


def test_what_only_looks_like_a_mistake_runs():
    async def meter(node, period):
        timer = node.sleep(10)
        node.compute("1ms")
        unused = [node.sleep(50)]
        for _ in range(2000):
            node.publish("a")
        await node.sleep(period)
        unused.pop()
        await timer
        node.record(at=node.now)
        timer = node.sleep(5)

    with warnings.catch_warnings():
        warnings.simplefilter("error", RuntimeWarning)
        result = il.run(
            SMALL,
            devices={"meter": lambda node: meter(node, 1)},
            on={"MqttBroker.Connected": lambda _: time.sleep(0.001)},
        )

    assert list(result.devices["at"]) == [pytest.approx(10, abs=0.1)]
    assert len(result.publishes) == 2000


def test_a_program_may_record_many_rows_at_one_time():
    part, _ = load("async def part(node):\n for i in range(100_500): node.record(v=i)")

    assert len(il.run(SMALL, devices={"meter": part}).devices) == 100_500


@pytest.mark.parametrize(
    "call",
    [
        "node.log('a')",
        "node.compute('1us')",
        "node.publish('a')",
        "node.subscribe('a')",
        "kept.append(node.sleep(1))",
        "node.receive()",
        "node.lost()",
    ],
)
@pytest.mark.filterwarnings("ignore:.*calls so far")
def test_calls_that_wait_for_nothing_have_not_the_limit_of_steps(call, monkeypatch):
    monkeypatch.setattr(tasks, "MOST_AT_ONCE", 100)
    part, _ = load(
        "async def part(node):\n kept = []\n await node.connected()\n"
        f" for _ in range(1200): {call}\n node.record(done=1)"
    )

    assert list(
        il.run({**SMALL, "devices": {"duration": "5s"}}, devices={"meter": part}).devices["done"]
    ) == [1]


@pytest.mark.parametrize("call, words", [("node.sleep('5s')", AWAIT), ("sleep(500)", TIME)])
def test_the_command_shows_the_line(call, words, tmp_path):
    (tmp_path / "meter.py").write_text(
        f"{HEAD}async def meter(node):\n    while True:\n        {call}\n"
    )
    (tmp_path / "plant.yaml").write_text('devices: { meter: { program: "meter:meter" } }\n')

    _, complaint, code = in_process.call("run", "plant.yaml", cwd=tmp_path)

    assert code == 1
    assert f'meter.py", line 6, in meter\n    {call}\n' in complaint
    assert words in complaint


@pytest.mark.parametrize(
    "body", ["if node.receive(1): node.record(got=1)", "while not node.publish('a'): pass"]
)
def test_a_call_is_no_condition_without_await(body):
    part, line = load(f"async def part(node):\n {body}  # here")

    with pytest.raises(TypeError, match="'await' is missing: a Future is always true") as raised:
        il.run(SMALL, devices={"meter": part})

    assert ("mine.py", line) in [tuple(frame)[:2] for frame in traceback.extract_tb(raised.tb)]


def test_a_future_in_a_variable_may_be_tested_with_a_warning():
    async def part(node):
        pending, task = node.receive(1), node.spawn(pause(node))
        node.record(both=int(bool(task and pending)))

    async def pause(node):
        await node.sleep(1)

    with pytest.warns(RuntimeWarning, match="'await' may be missing") as warned:
        result = il.run(SMALL, devices={"meter": part})

    files = [warning.filename for warning in warned if warning.category is RuntimeWarning]
    assert files == [__file__]
    assert result.devices["both"].tolist() == [1]


def test_a_future_that_another_call_hands_out_gets_only_a_warning():
    async def part(node):
        pending = {"a": node.receive(1)}
        node.record(kept=1 if pending.get("a") else 0)

    with pytest.warns(RuntimeWarning, match="'await' may be missing"):
        assert il.run(SMALL, devices={"meter": part}).devices["kept"].tolist() == [1]


def test_a_loop_of_calls_is_named_long_before_it_is_stopped(monkeypatch):
    monkeypatch.setattr(tasks, "MOST_AT_ONCE", 100)
    part, line = load(
        "async def part(node):\n await node.connected()\n"
        " for _ in range(1200): node.publish('a')  # here"
    )

    with pytest.warns(RuntimeWarning, match="an endless loop needs 'await'") as warned:
        il.run({**SMALL, "devices": {"duration": "5s"}}, devices={"meter": part})

    warnings = [warning for warning in warned if warning.category is RuntimeWarning]
    assert [(warning.filename, warning.lineno) for warning in warnings] == [("mine.py", line)]
