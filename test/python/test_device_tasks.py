# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The tasks of a programmed device share queues, and wait for the first of several things."""

import asyncio
import gc

import pytest

import iotledger as il

pytestmark = pytest.mark.filterwarnings("ignore")


def run(program, **sections):
    """@return what the program returns at its last start"""
    returned = []

    async def main(node):
        returned.append(await program(node))

    il.run(
        {
            "network": {"fidelity": "message"},
            "devices": {"duration": "100s", "box": {"program": main}},
            **sections,
        }
    )
    return returned[-1]


@pytest.mark.parametrize("maxsize", [0, 1, 3])
def test_a_queue_orders_its_tasks_as_that_of_asyncio_does(maxsize):
    async def exchange(queue, spawn):
        steps = []

        async def produce():
            for number in range(7):
                await queue.put(number)
                steps.append(("put", number, queue.qsize(), queue.full()))

        producer = spawn(produce())
        for _ in range(7):
            steps.append(("got", await queue.get(), queue.qsize(), queue.empty()))
        await producer
        return [step[:2] for step in steps if step[0] == "got"], max(step[2] for step in steps)

    async def real():
        return await exchange(asyncio.Queue(maxsize), asyncio.create_task)

    assert run(lambda node: exchange(node.queue(maxsize), node.spawn)) == asyncio.run(real())


def test_a_full_queue_slows_its_producer_down():
    async def program(node):
        queue, start, times = node.queue(2), node.now, []

        async def consume():
            while True:
                await node.sleep(10)
                await queue.get()

        node.spawn(consume())
        for number in range(4):
            await queue.put(number)
            times.append(node.now - start)
        with pytest.raises(asyncio.QueueFull):
            queue.put_nowait(4)
        return times

    assert run(program) == pytest.approx([0, 0, 10, 20])


def test_a_get_that_has_timed_out_or_was_cancelled_takes_nothing():
    async def program(node):
        queue = node.queue()

        async def consume():
            await queue.get()

        task = node.spawn(consume())
        late = await queue.get("1s")
        task.cancel()
        queue.put_nowait("item")
        await node.sleep(1)
        item = queue.get_nowait()
        with pytest.raises(asyncio.QueueEmpty):
            queue.get_nowait()
        return late, item

    assert run(program) == (None, "item")


def test_first_returns_the_position_and_the_result_and_cancels_only_coroutines():
    async def program(node):
        ended, start = [], node.now

        async def wait(time):
            await node.sleep(time)
            ended.append(time)
            return time

        task = node.spawn(wait(4))
        answer = await node.first(task, wait(3), wait(2), node.sleep(5), node.receive())
        time = node.now - start
        await node.sleep(10)
        # The task is done; the dropped sleep lacks no await.
        await node.first(task, node.sleep(5), wait(1))
        await node.sleep(10)
        return answer, round(time, 6), ended

    assert run(program) == ((2, 2), 2, [2, 4])


def test_first_loses_nothing_when_several_are_ready():
    async def program(node):
        queue, got = node.queue(), []
        await node.subscribe("own")
        for number in range(2):
            node.publish("own", f"message {number}")
            queue.put(f"item {number}")
        await node.sleep(1)
        while (answer := await node.first(queue.get(), node.receive(), queue.get(), node.sleep(1)))[
            0
        ] != 3:
            got.append(answer[1] if answer[0] == 0 else answer[1].text)
        return got

    assert run(program) == ["item 0", "item 1", "message 0", "message 1"]


def test_first_loses_nothing_that_came_during_deep_sleep():
    async def program(node):
        one, other = node.queue(), node.queue()
        node.deep_sleep(10)
        waiting = node.first(one.get(), other.get())
        node._run.after(5, lambda: (one.put(1), other.put(2)))
        return await waiting, other.get_nowait(), node.now > 10

    assert run(program) == ((0, 1), 2, True)


def test_a_crash_ends_the_waits_and_a_queue_on_disk_keeps_its_items():
    async def program(node):
        queue = node.disk.setdefault("queue", node.queue())
        if node.restarts == 0:
            await node.first(queue.get(), node.lost())
        queue.put("item")
        return node.restarts, await queue.get(1)

    assert run(program, faults=[{"type": "crash", "node": "box1", "at": "5s", "until": "6s"}]) == (
        1,
        "item",
    )


@pytest.mark.parametrize(
    "mistake, error, text",
    [
        (lambda node: node.first(), ValueError, "at least one thing"),
        (lambda node: node.first(node.receive, 5), TypeError, "expected calls without 'await'"),
        (
            lambda node: [node.first(node.connected(), kept) for kept in [node.receive()] * 2],
            ValueError,
            "a new call",
        ),
        (lambda node: node.queue(-1), ValueError, "maxsize: expected a whole number"),
        (lambda node: node.deep_sleep(-1), ValueError, "expected a time"),
        (
            lambda node: (node.deep_sleep(1), node.deep_sleep(1)),
            ValueError,
            "one deep sleep at a time",
        ),
    ],
)
def test_a_mistake_is_explained(mistake, error, text):
    async def program(node):
        mistake(node)

    with pytest.raises(error, match=text):
        run(program)


def test_a_first_that_loses_within_another_takes_nothing():
    async def program(node):
        queue, ready = node.queue(), node.queue()
        ready.put("ready")
        ready.put("again")
        await node.first(node.first(queue.get(), node.sleep(50)), ready.get())
        queue.put("item")
        await node.sleep(1)
        await node.first(ready.get(), node.first(queue.get(), node.sleep(50)))
        return await queue.get(1)

    assert run(program) == "item"


def test_a_crash_reaches_the_coroutines_of_first():
    seen = []

    async def program(node):
        async def wait():
            try:
                await node.sleep(50)
            except BaseException as error:
                seen.append(type(error))
                raise

        if node.restarts == 0:
            await node.first(wait(), node.lost())

    run(program, faults=[{"type": "crash", "node": "box1", "at": "5s", "until": "6s"}])
    assert seen == [il.Crashed]


def test_waiting_again_and_again_for_one_thing_needs_no_more_memory():
    def count_tasks():
        gc.collect()
        return sum(type(tracked).__name__ == "Task" for tracked in gc.get_objects())

    async def program(node):
        of_earlier_tests = count_tasks()
        for _ in range(2000):
            await node.first(node.sleep(0.01), node.lost())
        return count_tasks() - of_earlier_tests

    assert run(program) < 50
