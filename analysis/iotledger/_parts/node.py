# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A device, as its program sees it."""

from __future__ import annotations

from collections import deque
from collections.abc import Coroutine
from dataclasses import replace
from functools import cached_property, partial
from numbers import Integral
from typing import Any, Awaitable, Callable, Iterable, Mapping, cast

from .. import _core
from . import mistakes
from .answers import ACKS, Ack, Message, Prepared, Reply, Transaction, Verdict, make_verdict
from .chaincode_events import ChaincodeEvents, Checkpointer
from .operation import Operation
from .tasks import Crashed, Future, Participant, Stage
from .unread import Unread
from .values import Duration, Size, is_name, seconds, size_of, to_bytes, to_cell, to_text
from .waiting import Claim, First, Queue

TIMEOUT = "30s"  # to connect and to disconnect, as traffic.publishers[].awakeTimeout
MOST_OPERATIONS = 10**9  # of one name in a call of `compute`
INBOX = 0  # its name for `Unread`, which names other queues by their `id`


class _Receiving(Claim[Message | None]):
    __slots__ = ("filter",)
    filter: str | None


class Node(Participant):
    """A device that runs your code. Its program is an `async def` that receives the node and the
    scenario's parameters:

        async def meter(node: il.Node, period: str = "10s") -> None:
            while True:
                await node.sleep(period)
                ack = await node.publish(f"meter/{node.number}", 42, qos=1)
                node.record(wait_s=ack.latency)

    An operation starts as soon as you call its method, so you only have to await it if you need the
    result. When the node crashes, `Crashed` is raised in its tasks. After a restart, the program
    runs from the beginning.
    """

    restarts: int
    """Number of times that the program has restarted."""
    disk: dict[str, Any]
    """Persistent storage: the contents of this dict survive a crash."""

    def __init__(self, stage: Stage, name: str, number: int, device: _core.Device, qos: int):
        """Only the simulation creates nodes."""
        super().__init__(stage, "device", name, number, device)
        self.restarts = 0
        self.disk = {}
        self._device = device
        self._publish = cast(Callable[..., bool], device.make_publish(to_bytes, Ack, ACKS))
        self._qos = qos
        self._inbox: deque[Message] | None = None  # an empty one takes 600 B
        self._receivers: list[_Receiving] = []
        self._connection: Future[None] | None = None
        self._loss: Future[str] | None = None
        self._attempts: tuple[Future[bool], ...] = ()  # of `connect`
        # It is set from the call of `deep_sleep` until the board has booted.
        self._waking: Future[None] | None = None

    @property
    def is_connected(self) -> bool:
        """Whether the device is connected to its broker. It stays true until the device detects a
        lost connection.
        """
        return self._device.is_connected()

    @property
    def session_present(self) -> bool:
        """Whether the broker still had the device's session when the device last connected."""
        return self._device.is_session_present()

    def compute(self, work: Duration | Mapping[str, int]) -> Future[None]:
        """Occupies one core of the node's host: `await node.compute("ecdh-p256-derive")`.

        `work` is an operation, a dict of operations and their counts such as
        `{"sha-256": 4, "puf": 2}`, or a CPU time such as `"20ms"`. An operation costs what the
        host's key `operations` or else its profile says, with the profile's spread. A size can
        follow its name: `sha-256(1KB)`, `modexp(3072)`. An unknown name raises ValueError.

        All times are for a core of speed 1, and a profile does not change a plain time. The work
        takes longer on a slow or busy host, and is counted in resources.csv and computations.csv.
        """
        if isinstance(work, str) and is_name(work):
            work = {work: 1}
        if not isinstance(work, Mapping):
            return super().compute(work)
        for name, count in work.items():
            if not isinstance(count, Integral) or not 0 <= int(count) <= MOST_OPERATIONS:
                raise ValueError(
                    f"{name}: expected a whole number from 0 to {MOST_OPERATIONS:,}, got {count!r}"
                )
        future: Future[None] = Future()
        self._count_instant(True)
        counts = {_text(name, "operation"): int(count) for name, count in work.items()}
        self._device.compute_operations(counts, future._finish)
        return future

    def operation(self, name: str, timeout: Duration | None = None) -> Operation:
        """Times a block as one operation of the flow `name`, with a row in device_operations.csv:

            with node.operation("login", timeout="5s") as login:
                node.publish("request", nonce)
                if (await node.receive(topic=f"reply/{nonce}")).text != "welcome":
                    raise il.Refused("wrong answer")
            if not login: ...

        Conditions name the flow, as in `p95 login latency < 100ms`. The operation fails if the
        block raises an exception, if its task is cancelled, or if the node crashes. It times out
        after `timeout`, which leaves the block, or if the block's last wait timed out: a `receive`,
        a queue's `get`, a `connect`, or a `publish` with a timeout.

        The program continues after the block if that timed out, or raised `Refused` or
        TimeoutError. Other exceptions propagate, and end the run unless you catch them.
        """
        time = None if timeout is None else seconds(timeout)
        if time is not None and not time > 0:
            raise ValueError(f"timeout: expected a time above 0, got {timeout!r}")
        return Operation(self, self._device, _text(name, "name"), time)

    def will_set(self, topic: str, payload: Any = b"", qos: int = 0, retain: bool = False) -> None:
        """Sets the message that the broker publishes if the connection ends without DISCONNECT:
        `node.will_set(f"status/{node.name}", "offline", qos=1, retain=True)`.

        If your program's function calls this before its first `await`, the will is part of the
        device's first CONNECT. Otherwise, a connected device reconnects once if its will changes.
        That connection takes the place of the earlier one: if `session_present` was false, it stays
        false. The will lasts through a crash.
        """
        if qos not in (0, 1, 2):
            raise ValueError(f"expected qos 0, 1 or 2, got {qos!r}")
        self._count_instant()
        self._device.set_will(_text(topic, "topic"), to_bytes(payload), qos, bool(retain))

    def will_clear(self) -> None:
        """Removes the will. A connected device that has one reconnects."""
        self._count_instant()
        self._device.clear_will()

    def manual_ack_set(self, on: bool) -> None:
        """With True, the program acknowledges each QoS 1 and 2 message itself, by calling `ack`.

        Call it before the program first awaits anything. A restart switches it off.
        """
        self._device.set_manual_ack(bool(on))

    def ack(self, mid: int, qos: int) -> None:
        """Acknowledges a message after `manual_ack_set`: `node.ack(message.mid, message.qos)`.

        It sends PUBACK at QoS 1 and PUBCOMP at QoS 2, and nothing while the device is disconnected.
        In a persistent session, the broker sends an unacknowledged QoS 1 message again after the
        next reconnect. It does not send a QoS 2 message again.
        """
        if qos not in (0, 1, 2) or not isinstance(mid, int) or not 0 <= mid < 2**16:
            raise ValueError(f"expected the mid and qos of a message, got {mid!r} and {qos!r}")
        self._count_instant()
        self._device.acknowledge(mid, qos)

    def publish(
        self,
        topic: str,
        payload: Any = b"",
        qos: int | None = None,
        *,
        size: Size = 0,
        retain: bool = False,
        timeout: Duration | None = None,
    ) -> Future[Ack]:
        """Publishes a message: `ack = await node.publish("plant/oven", 200, qos=1)`.

        `payload` is bytes, a string, a number or any JSON-serializable value. It is padded with
        zeros up to `size`. The padding takes no memory in the simulator while the message is in
        transit, and all receiving programs share one copy of it. `qos` defaults to the scenario's
        `mqtt.qos`. While the device is disconnected, QoS 0 messages are lost, and others are queued
        until it reconnects. After `disconnect` or `deep_sleep`, all messages are queued until
        `connect`. `timeout` limits how long you wait for the result; the message stays in flight
        afterward.
        """
        if qos is None:
            qos = self._qos
        elif qos not in (0, 1, 2):
            raise ValueError(f"expected qos 0, 1 or 2, got {qos!r}")
        if type(topic) is not str:
            topic = _text(topic, "topic")
        future: Future[Ack] = Future()
        if timeout is not None:
            time = seconds(timeout)
            self._limit_wait(future, time, Ack("timeout", time))
        if self._publish(topic, payload, size_of(size) if size else 0, qos, retain, future):
            self._count_instant(not self.is_connected)
        return future

    def subscribe(
        self, topic: str, qos: int | None = None, *, resubscribe: bool = True
    ) -> Future[bool]:
        """Subscribes to a topic or a filter such as `plant/#`. The result is True if the broker
        granted it.

        If the broker has lost the session at a reconnect, the device subscribes again. With
        `resubscribe=False` it does not, as in Paho; the program can check `session_present`.
        """
        if qos not in (None, 0, 1, 2):
            raise ValueError(f"expected qos 0, 1 or 2, got {qos!r}")
        future: Future[bool] = Future()
        self._count_instant()
        self._device.subscribe(
            _text(topic, "topic"),
            self._qos if qos is None else qos,
            bool(resubscribe),
            future._finish,
        )
        return future

    def unsubscribe(self, topic: str) -> None:
        """Unsubscribes from a topic or filter."""
        self._device.unsubscribe(_text(topic, "topic"))

    def receive(
        self, timeout: Duration | None = None, *, topic: str | None = None
    ) -> Future[Message | None]:
        """Waits for the next message, or returns None after `timeout`:
        `message = await node.receive("5s")`.

        Messages are queued in order until a task receives them. With `topic`, a topic name or
        filter, only matching messages are returned.
        """
        future = _Receiving()
        future.filter = None if topic is None else _text(topic, "topic")
        time = None if timeout is None else seconds(timeout)
        for place, message in enumerate(self._inbox or ()):
            if self._inbox and _fits(future.filter, message):
                del self._inbox[place]
                wait = self.now - message.time
                has_later = len(self._inbox) > place and self._inbox[-1].time > message.time
                self._unread.take(INBOX, wait, has_later)
                future._give_back = partial(self._give_back, message, place, wait)
                future._finish(message)
                self._limit_wait(future, time, None)
                return future
        if self._inbox:
            self._unread.rest(INBOX)
        # Clean up only at powers of two, so that many receivers do not take quadratic time.
        if len(self._receivers).bit_count() == 1:
            self._receivers = [other for other in self._receivers if not other.done]
        is_step = time is not None and time < 1e-9
        if is_step or self._receivers:
            self._count_instant(is_step)
        self._receivers.append(future)
        self._limit_wait(future, time, None)
        return future

    def connect(self, timeout: Duration = TIMEOUT) -> Future[bool]:
        """Connects to the broker after `disconnect` or `deep_sleep`:
        `if await node.connect(): ...`.

        The result is False if there is no connection after `timeout`. The device then keeps trying
        until you call `disconnect` or `deep_sleep`. A radio that was switched off first joins its
        network.
        """
        future: Future[bool] = Future()
        time = seconds(timeout)
        self._device.connect()
        if self.is_connected and self._waking is None:
            future._finish(True)
        else:
            self._attempts = (*(other for other in self._attempts if not other.done), future)
        self._limit_wait(future, time, False)
        self._count_instant(future.done or time < 1e-9)
        return future

    def disconnect(self, timeout: Duration = TIMEOUT) -> Future[None]:
        """Waits until all published messages are acknowledged, sends DISCONNECT and closes the
        connection.

        After `timeout`, the connection is aborted instead, and unacknowledged QoS 1 and 2 messages
        are kept for the next one. The device stays awake, and does not reconnect until you call
        `connect`.
        """
        future: Future[None] = Future()
        self._count_instant(True)
        self._device.disconnect(seconds(timeout), future._finish)
        return future

    def deep_sleep(self, duration: Duration, timeout: Duration = TIMEOUT) -> Future[None]:
        """Disconnects like `disconnect`, sleeps for `duration`, and boots:
        `await node.deep_sleep("10min")`.

        The board draws its host's sleep power, and all tasks of the device are paused. A Wi-Fi
        radio is switched off; a cellular modem stays registered. The device wakes up disconnected.
        Unlike with MicroPython's `deepsleep`, the program continues and keeps its variables.
        """
        future: Future[None] = Future()
        time = seconds(duration)
        self._count_instant(time < 1e-9)
        self._device.deep_sleep(time, seconds(timeout), self._pause, self._wake)
        self._waking = future
        return future

    def queue(self, maxsize: int = 0) -> Queue[Any]:
        """Creates a queue between this device's tasks, with room for `maxsize` items (0: no
        limit).
        """
        return Queue(self, maxsize, self._unread)

    def first(self, *things: Awaitable[Any]) -> Future[tuple[int, Any]]:
        """Waits for the first of several things: `which, value = await node.first(node.receive(),
        node.sleep(5))`.

        The result is the position of that argument, from 0, and its result. Of several that are
        ready, the earliest argument wins. Among the others, a `receive` or a queue's `get` takes
        nothing, a `put` that still waits is withdrawn, and a coroutine is cancelled. Tasks and
        other operations, such as `publish`, continue.
        """
        return First(self, things)

    def connected(self) -> Future[None]:
        """Waits until the device is connected to its broker. Completes immediately if it is already
        connected.
        """
        future = self._connection or Future()
        self._count_instant(self.is_connected)
        if self.is_connected:
            future._finish()
        else:
            self._connection = future
        return future

    def lost(self) -> Future[str]:
        """Waits until the device next loses its connection to the broker. The result is the
        reason.
        """
        self._count_instant()
        self._loss = self._loss or Future()
        return self._loss

    def verify(self, owner: str) -> Future[Verdict]:
        """Verifies a public key with the `keyVerification` strategy:
        `if await node.verify("device3"): ...`.

        `owner` names the key's owner: a device of the `keyVerification` section, a device that runs
        a program, or a topic of the protocol SSCP. A device verifies one key at a time, and starts
        only once all keys have been distributed.
        """
        return self._verify(owner, None, 0)

    def send(self, owner: str, payload: Any = b"", *, size: Size = 0) -> Future[Verdict]:
        """Verifies a key like `verify`. If verification succeeds, encrypts `payload` with that key
        and sends it.

        The recipient's program gets the payload from `receive`.
        """
        return self._verify(owner, to_bytes(payload), size_of(size))

    def submit(
        self,
        function: str | Transaction,
        *arguments: Any,
        transient: Mapping[str, Any] | None = None,
        endorsers: Iterable[str] = (),
        chaincode: str = "",
    ) -> Future[Transaction]:
        """Submits a transaction to be endorsed, ordered and committed:
        `await node.submit("report", node.name, 7)`.

        The chaincode receives each argument as a string. `transient` is data that the endorsers
        see, but that is not part of the transaction. `endorsers` are the MSP IDs of the
        organizations that endorse; by default, the gateway chooses them. `chaincode` is the name of
        one of `fabric.chaincodes`; the default is `fabric.chaincode`.

        `await node.submit(transaction)` submits the result of `endorse` or of an earlier `submit`,
        with the same transaction ID. The ledger applies it at most once, and the result is that of
        its first commit.
        """
        if not isinstance(function, Transaction):
            return self._invoke(function, arguments, transient, endorsers, chaincode)
        if function.prepared is None:
            raise ValueError(f"expected an endorsed transaction, got one with {function.code}")
        if arguments or transient or endorsers or chaincode:
            raise TypeError("expected an endorsed transaction without further arguments")
        return self._transact(function.prepared, transaction_id=function.id)

    def endorse(
        self,
        function: str,
        *arguments: Any,
        transient: Mapping[str, Any] | None = None,
        endorsers: Iterable[str] = (),
        chaincode: str = "",
    ) -> Future[Transaction]:
        """Has a transaction endorsed, but does not submit it:
        `transaction = await node.endorse("pay", 10)`.

        The options are those of `submit`, which takes the result. To submit it again after a crash,
        keep it in `disk`.
        """
        return self._invoke(
            function, arguments, transient, endorsers, chaincode, is_endorse_only=True
        )

    def get_chaincode_events(
        self,
        chaincode: str = "",
        *,
        start_block: int | None = None,
        checkpoint: Checkpointer | None = None,
    ) -> ChaincodeEvents:
        """Opens a stream of a chaincode's events, from the device's gateway:
        `async for event in node.get_chaincode_events(checkpoint=checkpoint): ...`.

        It starts after the event in `checkpoint`, if that has one; otherwise at `start_block`; and
        by default with the next block that the peer commits.
        """
        after = ""
        if checkpoint is not None and checkpoint.block_number is not None:
            start_block, after = checkpoint.block_number, checkpoint.transaction_id
        if start_block is not None and not (isinstance(start_block, int) and start_block >= 0):
            raise ValueError(f"start_block: expected a whole number from 0, got {start_block!r}")
        self._count_instant()
        listen = partial(self._device.listen, _text(chaincode, "chaincode"), start_block, after)
        return ChaincodeEvents(self.queue(), listen)

    def evaluate(
        self,
        function: str,
        *arguments: Any,
        transient: Mapping[str, Any] | None = None,
        endorsers: Iterable[str] = (),
        chaincode: str = "",
    ) -> Future[Transaction]:
        """Evaluates a chaincode function on one peer, as a query. Nothing is written to the ledger.

        The options are those of `submit`. If you give `endorsers`, a peer of one of these
        organizations is queried.
        """
        return self._invoke(function, arguments, transient, endorsers, chaincode, is_read_only=True)

    def call(self, service: str, *arguments: Any, method: str = "PUT") -> Future[Reply]:
        """Calls a service of the IoT platform: `reply = await node.call("light", "on")`. Arguments
        are sent as strings.
        """
        future: Future[Reply] = Future()
        self._count_instant()
        self._device.call(
            _text(service, "service"),
            _text(method, "method"),
            [to_bytes(argument).decode() for argument in arguments],
            lambda *values: future._finish(Reply(*values)),
        )
        return future

    def record(self, /, **cells: Any) -> None:
        """Adds a row to devices.csv, for the summary and the report:
        `node.record(reading=7, wait_s=0.2)`.

        The row also gets the time and the node. A keyword that ends in `_s` is reported in seconds,
        and one that ends in `_bytes` in bytes.
        """
        self._count_instant()
        self._device.record([(name, to_cell(value)) for name, value in cells.items()])

    def _verify(self, owner: str, data: bytes | None, size: int) -> Future[Verdict]:
        future: Future[Verdict] = Future()
        self._count_instant(True)
        self._device.verify(
            _text(owner, "owner"), data, size, lambda *values: future._finish(make_verdict(*values))
        )
        return future

    def _invoke(
        self,
        function: str,
        arguments: tuple[Any, ...],
        transient: Mapping[str, Any] | None,
        endorsers: Iterable[str],
        chaincode: str,
        is_read_only: bool = False,
        is_endorse_only: bool = False,
    ) -> Future[Transaction]:
        if type(endorsers) is str:
            endorsers = [endorsers]
        transient = transient or {}
        parts = tuple(to_bytes(part) for part in (_text(function, "function"), *arguments))
        return self._transact(
            Prepared(parts, _text(chaincode, "chaincode"), b""),
            {_text(name, "transient"): to_bytes(value) for name, value in transient.items()},
            [_text(endorser, "endorsers") for endorser in endorsers],
            is_read_only,
            is_endorse_only,
        )

    def _transact(
        self,
        call: Prepared,
        transient: dict[str, bytes] | None = None,
        endorsers: list[str] | None = None,
        is_read_only: bool = False,
        is_endorse_only: bool = False,
        transaction_id: str = "",
    ) -> Future[Transaction]:
        """Start a call. It has a payload and a transaction ID if it is endorsed already."""
        future: Future[Transaction] = Future()
        self._count_instant()

        def take(
            ok: bool,
            code: str,
            value: bytes,
            payload: bytes,
            error: str,
            id: str,
            block: int,
            latency: float,
        ) -> None:
            payload = payload or call.payload
            prepared = replace(call, payload=payload) if payload else None
            future._finish(
                Transaction(ok, code, to_text(value), error, id, block, latency, prepared)
            )

        self._device.invoke(
            list(call.arguments),
            is_read_only,
            is_endorse_only,
            transient or {},
            endorsers or [],
            call.chaincode,
            transaction_id,
            call.payload,
            take,
        )
        return future

    def _deliver(self, message: Message, place: int | None = None) -> None:
        """Pass a message to a task that waits for it, or keep it in the inbox.

        @param place in the inbox; None: last
        """
        for receiver in self._receivers:
            if not receiver.done and _fits(receiver.filter, message):
                self._receivers.remove(receiver)  # which would keep the message
                receiver._give_back = partial(self._deliver, message, 0)
                receiver._finish(message)
                return
        if self._inbox is None:
            self._inbox = deque()
        self._inbox.insert(len(self._inbox) if place is None else place, message)

    def _give_back(self, message: Message, place: int, wait: float) -> None:
        self._unread.give_back(wait)
        self._deliver(message, place)

    @cached_property
    def _unread(self) -> Unread:
        return Unread(self._device)

    def _pause(self) -> None:
        for task in self._tasks:
            task._pause()

    def _wake(self) -> None:
        """Resume the tasks whose waits ended during the sleep, then those that await its end."""
        future, self._waking = self._waking, None
        tasks = list(self._tasks)
        for task in tasks:
            task._unpause()
        for task in tasks:
            if task._awaited is None or task._awaited.done:
                task._step()
        if future is not None:
            future._finish()

    def _rest(self) -> None:
        super()._rest()
        if not self._is_stopping:
            self._device.finish()


def _text(value: Any, name: str) -> str:
    if not isinstance(value, str):
        raise TypeError(f"{name}: expected a string, got {value!r}")
    return value


def _fits(topic_filter: str | None, message: Message) -> bool:
    """Whether a receiver takes a message (MQTT 5.0, 4.7.1)."""
    if topic_filter is None or topic_filter == message.topic:
        return True
    wanted, levels = topic_filter.split("/"), message.topic.split("/")
    if wanted[-1] == "#":
        wanted.pop()
        levels = levels[: len(wanted)]
    if len(wanted) != len(levels):
        return False
    return all(want in ("+", level) for want, level in zip(wanted, levels))


class Firmware:
    """Runs a program on a node. The simulator calls it as a DeviceProgram."""

    def __init__(
        self,
        node: Node,
        make: Callable[[], Callable[[Node], Coroutine[Any, Any, Any]]],
        sets_will_first: bool,
    ):
        """@param make returns the program, anew for each start"""
        self.sets_will_first = sets_will_first
        self.node = node
        self.make = make
        self.starts = 0

    def start(self) -> None:
        """Start the program."""
        node = self.node
        node.restarts = self.starts
        self.starts += 1
        try:
            program = self.make()
            coroutine = program(node)
            if not isinstance(coroutine, Coroutine):
                raise mistakes.not_async(program, coroutine)
            task = node._add(coroutine)
        except BaseException as error:
            node._fail(error)
        else:
            task._step()

    def stop(self, has_crashed: bool) -> None:
        """Stop the program's tasks, and discard what they were waiting for."""
        node = self.node
        node._stop(Crashed if has_crashed else GeneratorExit)
        if has_crashed:
            node._unread.clear()
        node._inbox = None
        node._receivers = []
        node._connection = None
        node._loss = None
        node._attempts = ()
        node._waking = None

    def take_message(
        self, topic: str, payload: bytes, qos: int, retain: bool, mid: int, dup: bool
    ) -> None:
        """Deliver an MQTT message to the program."""
        self.node._deliver(Message(topic, payload, self.node.now, qos, retain, "", mid, dup))

    def take_data(self, sender: str, payload: bytes) -> None:
        """Deliver data that was encrypted for the node to the program."""
        self.node._deliver(Message("", payload, self.node.now, sender=sender))

    def take_connection(self) -> None:
        """Resume the tasks that wait for a connection."""
        node = self.node
        future, node._connection = node._connection, None
        attempts, node._attempts = node._attempts, ()
        if future:
            future._finish()
        for attempt in attempts:
            attempt._finish(True)

    def take_loss(self, why: str) -> None:
        """Resume the tasks that wait for the loss of the connection."""
        future, self.node._loss = self.node._loss, None
        if future:
            future._finish(why)
