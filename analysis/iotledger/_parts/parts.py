# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Passes the simulator's calls on to the functions and classes of each kind of plug-in."""

from __future__ import annotations

import dis
import inspect
import re
from functools import cached_property, partial
from typing import Any, Callable, Iterator, Mapping, NamedTuple

from .. import _core
from . import chaincode, mistakes
from .answers import Refused
from .cut_rule import CutRule
from .node import Firmware, Node
from .tasks import MOST_AT_ONCE, Crashed, Participant, Stage
from .values import seconds, to_bytes
from .verifier import Strategy, Verifier
from .world import World

Parameters = Mapping[str, Any]
NODE = "node"  # the parameter by which a part asks for its Participant
LONGEST = 1e9  # [s] the simulator takes no longer times


class Request(NamedTuple):
    """A service request, as passed to the plug-in that handles it."""

    service: str
    method: str
    arguments: list[str]


class Load(NamedTuple):
    """A worker's progress in a workload round, as passed to its rate controller. Each worker has a
    controller.
    """

    elapsed: float
    """Time since the start of the round [s]."""
    submitted: int
    unfinished: int
    succeeded: int
    failed: int
    mean_latency: float
    """Mean latency of the finished transactions [s], or 0 if none has finished."""
    workers: int
    """Number of workers in the round."""


class Kind(NamedTuple):
    """How a kind of parts is called."""

    method: str  # of a class; empty: each public one
    arguments: tuple[str, ...]  # that the simulator gives first
    may_await: bool = True


KINDS = {  # by the names of the simulator's OwnKind
    "device": Kind("run", ("node",)),
    "chaincode": Kind("", ("state", "function"), may_await=False),
    "strategy": Kind("verify", ("owner", "key")),
    "handler": Kind("handle", ("request",)),
    "source of arrivals": Kind("__iter__", (), may_await=False),
    "rate controller": Kind("decide", ("load",), may_await=False),
    "cutting rule": Kind("decide", ("batch",), may_await=False),
    "fault schedule": Kind("run", ("world",)),
    "check": Kind("check", ("result",), may_await=False),
}


class Recipe:
    """A part of the user's: a function, a class of which each participant gets an object, or one
    object for all.
    """

    def __init__(self, kind: str, part: Any):
        self.kind = KINDS[kind]
        self.part = part
        self.is_function = (
            not inspect.isclass(part) and callable(part) and not hasattr(part, self.kind.method)
        )
        # Whether a method has the parameter NODE, by its name; "" stands for the part itself.
        self._wants: dict[str, bool] = {}

    def check(self, parameters: Parameters) -> None:
        """Raise TypeError if the plug-in cannot be called with these parameters.

        The message is worded to follow "expected".
        """
        method, arguments, may_await = self.kind
        if not self.is_function:
            if method and not hasattr(self.part, method):
                raise TypeError(f"a function, or a class with the method {method}")
            if not method and not _functions(self.part):
                raise TypeError("a function, or a class with public methods")
        if self.is_function or method:
            function = self.part if self.is_function else getattr(self.part, method)
            mistakes.check_form(function, may_await, may_yield=method == "__iter__")
        if self.is_function or inspect.isclass(self.part):
            given = arguments if self.is_function else ()
            _bind(self.part, given, {**parameters, **self._offer("", self.part, given, None)})
        elif parameters:
            raise TypeError("no parameters for an object that is already constructed")
        if not self.is_function and method:
            function = getattr(self.part, method)
            given = ("self", *arguments) if _needs_self(self.part, method) else arguments
            _bind(function, given, self._offer(method, function, given, None, remember=False))

    @cached_property
    def sets_will_first(self) -> bool:
        """Whether a device program has a call of `will_set` before its first `await`.

        Such a program starts before its device connects, and any other after it. That has to be
        decided before the program runs, so its code is read.
        """
        function = self.part if self.is_function else getattr(self.part, self.kind.method)
        function = inspect.unwrap(function.func if isinstance(function, partial) else function)
        for instruction in dis.get_instructions(function) if hasattr(function, "__code__") else ():
            if instruction.opname == "GET_AWAITABLE":
                break
            if instruction.argval == "will_set":
                return True
        return False

    def make(self, parameters: Parameters, node: Participant) -> Callable[..., Any]:
        """The function that does a participant's work."""
        return self.find(self.build(parameters, node), self.kind.method, node)

    def build(self, parameters: Parameters, node: Participant) -> Any:
        """A participant's object, or its function with the parameters."""
        if self.is_function:
            offered = self._offer("", self.part, self.kind.arguments, node)
            return partial(self.part, **parameters, **offered)
        if inspect.isclass(self.part):
            return self.part(**parameters, **self._offer("", self.part, (), node))
        return self.part

    def find(self, built: Any, method: str, node: Participant) -> Callable[..., Any]:
        """A method of what `build` has returned."""
        function: Callable[..., Any] = built if self.is_function else getattr(built, method)
        # All parameters of a chaincode's method are the caller's.
        if self.is_function or not self.kind.method:
            return function
        return partial(function, **self._offer(method, function, self.kind.arguments, node))

    def _offer(
        self,
        name: str,
        function: Any,
        given: tuple[str, ...],
        node: Participant | None,
        remember: bool = True,
    ) -> dict[str, Any]:
        wants = self._wants.get(name)
        if wants is None:
            wants = NODE in _parameter_names(function)[len(given) :]
            if remember:
                self._wants[name] = wants
        return {NODE: node} if wants else {}


def _signature(function: Any) -> inspect.Signature | None:
    try:
        return inspect.signature(function)
    except ValueError:  # it is not written in Python
        return None


def _parameter_names(function: Any) -> list[str]:
    """Return the names of a function's parameters, without that of its `**keywords`."""
    signature = _signature(function)
    if not signature:
        return []
    return [
        parameter.name
        for parameter in signature.parameters.values()
        if parameter.kind != parameter.VAR_KEYWORD
    ]


def _bind(function: Any, given: tuple[str, ...], named: Parameters) -> None:
    signature = _signature(function)
    try:
        if signature:
            signature.bind(*given, **named)
    except TypeError as error:
        call = ", ".join((*given, *(f"{name}=…" for name in named)))
        raise TypeError(f"something that takes ({call}): {error}") from None


def _needs_self(part: Any, method: str) -> bool:
    return inspect.isclass(part) and inspect.isfunction(inspect.getattr_static(part, method))


def _functions(contract: Any) -> list[str]:
    return [
        name
        for name in dir(contract)
        if not name.startswith("_") and inspect.isroutine(inspect.getattr_static(contract, name))
    ]


class Handler:
    """Runs the handler of a provider's services. The simulator calls it as a ServiceHandler."""

    def __init__(self, node: Participant, make: Callable[[], Callable[[Request], Any]]):
        """@param make returns the function that handles, anew after each crash"""
        self.node = node
        self.make = make
        self.function: Callable[[Request], Any] | None = None

    def handle(
        self, service: str, method: str, arguments: list[str], response: _core.Response
    ) -> None:
        """Begins to answer a request."""

        async def answer() -> tuple[int, str]:
            self.function = self.function or self.make()
            try:
                result = self.function(Request(service, method, arguments))
                if inspect.isawaitable(result):
                    result = await result
                return 0, to_bytes(result).decode()
            except Refused as refusal:
                return refusal.status, str(refusal)

        self.node._perform(answer, then=lambda result: response.send(*result))

    def forget(self) -> None:
        """Stop the handler and discard its state, because the provider has crashed."""
        self.node._stop(Crashed)
        self.function = None


class Cast:
    """Makes the parts of one run, when the simulator asks for them."""

    def __init__(self, stage: Stage, scenario: _core.Scenario, restore: Callable[[Any], Any]):
        """@param restore puts the script's objects in the place of their names in parameters"""
        self.stage = stage
        self.scenario = scenario
        self.devices: dict[str, Node] = {}
        self.check: Callable[[Any], Any] | None = None  # of the run's result
        self._restore = restore
        mqtt = scenario.outline.mqtt
        self._qos = mqtt.qos if mqtt else 0

    def add(self, kind: str, name: str, recipe: Recipe) -> None:
        """Has the simulator make the part that scenarios call @p name by a recipe."""
        makers: dict[str, Callable[..., Any]] = {
            "device": self._device,
            "chaincode": self._chaincode,
            "strategy": self._strategy,
            "handler": self._handler,
            "source of arrivals": self._arrivals,
            "rate controller": self._controller,
            "cutting rule": self._cut_rule,
            "fault schedule": self._schedule,
        }
        if kind == "check":  # the simulator only has to know that there is one
            judge = self._lazily(recipe, {}, self._participant(kind, "run"))
            self.check = lambda result: judge()(result)
        _core.load_component("python")
        self.stage.run.register(
            kind, name, lambda parameters, *others: makers[kind](recipe, parameters or {}, *others)
        )

    def _lazily(
        self, recipe: Recipe, parameters: Parameters, node: Participant
    ) -> Callable[[], Callable[..., Any]]:
        return lambda: recipe.make(self._restore(parameters), node)

    def _participant(
        self, kind: str, name: str, processor: _core.Processor | None = None
    ) -> Participant:
        digits = re.search("[0-9]+", name)
        return Participant(self.stage, kind, name, int(digits[0]) if digits else 1, processor)

    def _device(
        self, recipe: Recipe, parameters: Parameters, name: str, number: int, device: _core.Device
    ) -> Firmware:
        node = self.devices[name] = Node(self.stage, name, number, device, self._qos)
        return Firmware(node, self._lazily(recipe, parameters, node), recipe.sets_will_first)

    def _strategy(
        self, recipe: Recipe, parameters: Parameters, name: str, number: int, device: _core.Verifier
    ) -> Strategy:
        node = Verifier(self.stage, name, number, device)
        return Strategy(node, self._lazily(recipe, parameters, node))

    def _handler(
        self, recipe: Recipe, parameters: Parameters, name: str, processor: _core.Processor
    ) -> Handler:
        node = self._participant("handler", name, processor)
        return Handler(node, self._lazily(recipe, parameters, node))

    def _chaincode(self, recipe: Recipe, parameters: Parameters, peer: str) -> Callable[..., Any]:
        node = self._participant("chaincode", peer)
        built = _guarded(node, lambda: recipe.build(self._restore(parameters), node))()
        known = set(_functions(built))

        def find(name: str) -> Callable[..., Any] | None:
            if recipe.is_function:
                return lambda state, *values: built(state, name, *values)
            return recipe.find(built, name, node) if name in known else None

        return _guarded(node, partial(chaincode.invoke, find))

    def _arrivals(self, recipe: Recipe, parameters: Parameters, name: str) -> Callable[..., Any]:
        node = self._participant("source of arrivals", name)

        def gaps() -> Iterator[float]:
            at_once = 0
            source = self._lazily(recipe, parameters, node)()
            for gap in source():
                time = _checked(gap)
                at_once = at_once + 1 if time < 1e-9 else 0
                if at_once > MOST_AT_ONCE:
                    raise RuntimeError(
                        f"expected simulated time to pass, got {MOST_AT_ONCE:,} gaps of 0 in a row"
                    )
                yield time

        return _guarded(node, partial(next, gaps(), None))

    def _controller(
        self, recipe: Recipe, parameters: Parameters, worker: int, workers: int, round_number: int
    ) -> Callable[..., Any]:
        node = self._participant(
            f"rate controller in round {round_number + 1}", f"worker{worker + 1}"
        )
        function = _guarded(node, self._lazily(recipe, parameters, node))()

        def decide(*counts: Any) -> float | None:
            load = Load._make((*counts, workers))
            wait = function(load)
            if wait is None and load.unfinished <= 0:
                raise ValueError(
                    "expected a time to wait, because there is no pending transaction to wait for"
                )
            return None if wait is None else _checked(max(seconds(wait), 0.0))

        return _guarded(node, decide)

    def _cut_rule(self, recipe: Recipe, parameters: Parameters, orderer: str) -> Callable[..., Any]:
        node = self._participant("cutting rule", orderer)
        function = _guarded(node, self._lazily(recipe, parameters, node))()
        return _guarded(node, CutRule(function).decide)

    def _schedule(self, recipe: Recipe, parameters: Parameters) -> None:
        world = World(self.stage, self.scenario, self.devices)
        make = self._lazily(recipe, parameters, world)
        world._perform(lambda: make()(world), then=lambda _: None)


def _checked(duration: Any) -> float:
    time = seconds(duration)
    if not 0 <= time <= LONGEST:
        raise ValueError(f"expected a time from 0 to 1e9 s, got {duration!r}")
    return time


def _guarded(node: Participant, function: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a function so that an exception ends the run as this participant's failure.

    The wrapper then returns None.
    """

    def call(*arguments: Any) -> Any:
        try:
            if node._stage.make_step:
                return node._stage.make_step(node, function, *arguments)
            return function(*arguments)
        except BaseException as error:
            node._fail(error)
            return None

    return call
