# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The state of a ledger, as a chaincode in Python sees it, and the call of such a chaincode."""

from __future__ import annotations

import inspect
from typing import Any, Callable, TypeVar, overload

from .. import _core
from .answers import Refused
from .values import to_bytes, to_line, to_text

T = TypeVar("T")
LAST = "\U0010ffff"  # sorts after all other characters
SEPARATOR = "\0"  # begins a composite key, and ends each of its parts


class State:
    """The world state during one call of a chaincode: texts by key, much like a dict.

        class Meters:
            def report(self, state: il.State, meter: str, reading: str) -> None:
                if int(state.get(meter, 0)) > int(reading):
                    raise il.Refused("a meter never falls")
                state[meter] = reading

    Each access goes into the transaction's read or write set. As in Fabric, a read returns what is committed, and
    never what this call has written.
    """

    def __init__(self, stub: _core.Stub):
        """The simulation makes it; a chaincode does not."""
        self._stub = stub

    @overload
    def get(self, key: str) -> str | None: ...

    @overload
    def get(self, key: str, default: T) -> str | T: ...

    def get(self, key: str, default: Any = None) -> Any:
        """The value of a key, or `default` if the state has none."""
        value = self._stub.get(_key(key))
        return default if value is None else to_text(value)

    def __getitem__(self, key: str) -> str:
        value = self.get(key)
        if value is None:
            raise KeyError(key)
        return value

    def __contains__(self, key: str) -> bool:
        return self.get(key) is not None

    def __setitem__(self, key: str, value: Any) -> None:
        """Writes bytes, a text, a number, or what JSON can say. It reads back as a text."""
        self._stub.put(_key(key), to_bytes(value))

    def __delitem__(self, key: str) -> None:
        self._stub.delete(_key(key))

    __iter__ = None  # else Python would ask for the keys 0, 1, 2 …

    def range(self, start: str = "", end: str = "") -> list[tuple[str, str]]:
        """Keys and values from `start` up to `end`, without `end`; by default all but the composite keys.

        The transaction is invalid if another one changes this range before it is committed.
        """
        return [(to_text(key), to_text(value)) for key, value in self._stub.range(_key(start), _key(end))]

    def items(self, prefix: str = "") -> list[tuple[str, str]]:
        """The keys that begin with `prefix`, and their values. A `composite_key` is a prefix, too:

            state[state.composite_key("colour", "red", name)] = "1"
            names = [state.split_key(key)[-1] for key, _ in state.items(state.composite_key("colour", "red"))]

        That is Fabric's GetStateByPartialCompositeKey. If the prefix ends within an attribute, the transaction reads
        all keys that have the attributes before it.
        """
        parts = _key(prefix).split(SEPARATOR)
        if parts[0] or len(parts) < 3:
            return self.range(prefix, prefix and _key(prefix) + LAST)
        found = ((to_text(key), to_text(value)) for key, value in self._stub.composite_range(parts[1], parts[2:-1]))
        return [(key, value) for key, value in found if key.startswith(prefix)]

    def composite_key(self, object_type: str, *attributes: str | int) -> str:
        """The key of a type and its attributes, as Fabric's CreateCompositeKey makes it.

        The call is refused if a part has the character U+0000 or U+10FFFF.
        """
        return self._stub.composite_key(_key(object_type), [_key(attribute) for attribute in attributes])

    @staticmethod
    def split_key(key: str) -> list[str]:
        """The type and the attributes of a `composite_key`. The call is refused if it is another key."""
        first, *parts = key.split(SEPARATOR)
        if first or len(parts) < 2 or parts[-1]:
            raise Refused(f"not a composite key: {key!r}")
        return parts[:-1]

    def history(self, key: str) -> list[str | None]:
        """All values that a key has had, the latest first; None where it was deleted."""
        return [None if value is None else to_text(value) for value in self._stub.history(_key(key))]

    def set_event(self, name: str, payload: Any = b"") -> None:
        """Gives the transaction its one event."""
        self._stub.set_event(name, to_bytes(payload))

    @property
    def transaction(self) -> str:
        """The transaction's id."""
        return self._stub.proposal()[0]

    @property
    def channel(self) -> str:
        """Name of the channel."""
        return self._stub.proposal()[1]

    @property
    def timestamp(self) -> float:
        """When the client made the proposal, since 1970 [s]. All peers see the same."""
        return self._stub.proposal()[2]

    @property
    def creator(self) -> bytes:
        """Who calls: Fabric's SerializedIdentity, with the id of the MSP and the certificate."""
        return self._stub.proposal()[3]


def _key(key: Any) -> str:
    if isinstance(key, (str, int)) or hasattr(key, "__index__"):
        return str(key)
    raise TypeError(f"expected a text or a whole number as key, got {key!r}")


def invoke(find: Callable[[str], Callable[..., Any] | None], stub: _core.Stub,
           arguments: list[str]) -> tuple[bool, bytes]:
    """Calls a function of a chaincode. A caller's mistake is an answer, as with Fabric's contract API.

    @param find returns the function of a name @param arguments the name first
    @return whether it has succeeded, and its result or its error
    """
    name, *values = arguments or [""]
    function = find(name)
    if function is None:
        return False, f"Function {to_line(name)} not found in contract".encode()
    try:
        result = function(State(stub), *values)
    except (Refused, _core.ChaincodeError) as refusal:
        return False, to_line(refusal).encode()
    except TypeError as error:
        if error.__traceback__ and error.__traceback__.tb_next:  # the function has begun
            raise
        return False, to_line(f"Incorrect number of params: {error}").encode()
    if inspect.iscoroutine(result):
        result.close()
        raise TypeError(f"expected a plain 'def {name}': a chaincode does not wait")
    return True, to_bytes(result)
