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
    """The world state during one chaincode invocation. It maps keys to strings, much like a dict.

        class Meters:
            def report(self, state: il.State, meter: str, reading: str) -> None:
                if int(state.get(meter, 0)) > int(reading):
                    raise il.Refused("a meter never falls")
                state[meter] = reading

    Each access is added to the transaction's read or write set. As in Fabric, a read returns the committed value, so
    an invocation does not see its own writes.
    """

    def __init__(self, stub: _core.Stub):
        """Only the simulation creates a State."""
        self._stub = stub

    @overload
    def get(self, key: str) -> str | None: ...

    @overload
    def get(self, key: str, default: T) -> str | T: ...

    def get(self, key: str, default: Any = None) -> Any:
        """Returns the value of a key, or `default` if the key does not exist."""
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
        """Writes bytes, a string, a number or any JSON-serializable value. Reads return it as a string."""
        self._stub.put(_key(key), to_bytes(value))

    def __delitem__(self, key: str) -> None:
        self._stub.delete(_key(key))

    __iter__ = None  # else Python would ask for the keys 0, 1, 2 …

    def range(self, start: str = "", end: str = "") -> list[tuple[str, str]]:
        """Returns the keys and values from `start` up to but excluding `end`; by default, all except composite keys.

        The transaction is invalid if another transaction changes this range before it is committed.
        """
        return [(to_text(key), to_text(value)) for key, value in self._stub.range(_key(start), _key(end))]

    def items(self, prefix: str = "") -> list[tuple[str, str]]:
        """Returns the keys that start with `prefix`, and their values. A `composite_key` also works as a prefix:

            state[state.composite_key("colour", "red", name)] = "1"
            names = [state.split_key(key)[-1] for key, _ in state.items(state.composite_key("colour", "red"))]

        This is Fabric's GetStateByPartialCompositeKey. If the prefix ends in the middle of an attribute, the
        transaction reads all keys that match the preceding attributes.
        """
        parts = _key(prefix).split(SEPARATOR)
        if parts[0] or len(parts) < 3:
            return self.range(prefix, prefix and _key(prefix) + LAST)
        found = ((to_text(key), to_text(value)) for key, value in self._stub.composite_range(parts[1], parts[2:-1]))
        return [(key, value) for key, value in found if key.startswith(prefix)]

    def composite_key(self, object_type: str, *attributes: str | int) -> str:
        """Creates a composite key from a type and its attributes, like Fabric's CreateCompositeKey.

        The invocation is refused if the type or an attribute contains the character U+0000 or U+10FFFF.
        """
        return self._stub.composite_key(_key(object_type), [_key(attribute) for attribute in attributes])

    @staticmethod
    def split_key(key: str) -> list[str]:
        """Returns the type and the attributes of a `composite_key`. For any other key, the invocation is refused."""
        first, *parts = key.split(SEPARATOR)
        if first or len(parts) < 2 or parts[-1]:
            raise Refused(f"not a composite key: {key!r}")
        return parts[:-1]

    def history(self, key: str) -> list[str | None]:
        """Returns all values that a key has had, newest first. A deletion appears as None."""
        return [None if value is None else to_text(value) for value in self._stub.history(_key(key))]

    def set_event(self, name: str, payload: Any = b"") -> None:
        """Sets the transaction's chaincode event. A transaction has at most one event."""
        self._stub.set_event(name, to_bytes(payload))

    @property
    def transaction(self) -> str:
        """The transaction ID."""
        return self._stub.proposal()[0]

    @property
    def channel(self) -> str:
        """Name of the channel."""
        return self._stub.proposal()[1]

    @property
    def timestamp(self) -> float:
        """When the client created the proposal, as Unix time [s]. It is the same at all peers."""
        return self._stub.proposal()[2]

    @property
    def creator(self) -> bytes:
        """The caller's identity: Fabric's SerializedIdentity, which contains the MSP ID and the certificate."""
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
