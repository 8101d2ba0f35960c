# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The state of a ledger, as a chaincode in Python sees it, and the call of such a chaincode."""

from __future__ import annotations

import inspect
import json
from typing import Any, Callable, Generator, Iterable, Mapping, NamedTuple, TypeVar, overload

from .. import _core
from .answers import Refused
from .values import to_bytes, to_line, to_text

T = TypeVar("T")
LAST = "\U0010ffff"  # sorts after all other characters
SEPARATOR = "\0"  # begins a composite key, and ends each of its parts

# The statuses of a chaincode's response.
OK = 200
ERROR_THRESHOLD = 400
ERROR = 500

Query = str | Mapping[str, Any]
Items = Generator[tuple[str, str], None, None]


class ChaincodeResponse(NamedTuple):
    """The response of a chaincode. It is truthy if the status is below 400.

    `State.invoke` returns one. A chaincode function can return one to choose its own status.
    """

    status: int = OK
    """Peers endorse a response with a status below 400."""
    payload: Any = b""
    """The return value. `State.invoke` returns it as bytes."""
    message: str = ""
    """The reason for an error."""

    @property
    def ok(self) -> bool:
        """Whether the status is below 400."""
        return self.status < ERROR_THRESHOLD

    @property
    def text(self) -> str:
        """The payload as a string."""
        return to_text(to_bytes(self.payload))

    def __bool__(self) -> bool:
        return self.ok


class ClientIdentity(NamedTuple):
    """The client that signed the proposal, as `State.client` returns it."""

    msp: str
    """The MSP ID of its organization, such as Org1MSP."""
    id: str
    """An ID that is unique within the MSP. A workload's `${identity}` has the same value."""
    name: str
    """The common name in its certificate, such as User1@org1.example.com."""
    attributes: dict[str, str]
    """The attributes in its certificate."""
    certificate: str
    """Its X.509 certificate in PEM format."""


class KeyModification(NamedTuple):
    """One write of a key, as `State.modifications` returns it."""

    transaction: str
    """The ID of the transaction."""
    timestamp: float
    """When its client created the proposal, as Unix time [s]."""
    value: str | None
    """The value that it wrote, or None if it deleted the key."""


class Page(NamedTuple):
    """One page of a query's results, as `State.page` returns it."""

    items: list[tuple[str, str]]
    """The keys and their values."""
    bookmark: str
    """Pass this to `State.page` to get the next page. Stop when it is empty, or when a page is not
    full.
    """


class _Keys:
    """What the public state and a private data collection have in common."""

    def __init__(self, stub: _core.Stub, collection: str):
        self._stub = stub
        self._collection = collection  # empty: the public state

    @overload
    def get(self, key: str) -> str | None:
        ...

    @overload
    def get(self, key: str, default: T) -> str | T:
        ...

    def get(self, key: str, default: Any = None) -> Any:
        """Returns the value of a key, or `default` if the key does not exist."""
        value = self.get_bytes(key)
        return default if value is None else to_text(value)

    def get_bytes(self, key: str) -> bytes | None:
        """Returns the value of a key as bytes, or None if the key does not exist."""
        return self._stub.get(self._collection, _key(key))

    def __getitem__(self, key: str) -> str:
        value = self.get(key)
        if value is None:
            raise KeyError(key)
        return value

    def __contains__(self, key: str) -> bool:
        return self.get(key) is not None

    def __setitem__(self, key: str, value: Any) -> None:
        """Writes bytes, a string, a number or any JSON-serializable value. `get` returns it as a
        string.
        """
        self._stub.put(self._collection, _key(key), to_bytes(value))

    def __delitem__(self, key: str) -> None:
        self._stub.delete(self._collection, _key(key))

    __iter__ = None  # else Python would ask for the keys 0, 1, 2 …

    def range(self, start: str = "", end: str = "") -> list[tuple[str, str]]:
        """Returns the keys and values from `start` up to but excluding `end`; by default, all
        except composite keys.

        The transaction is invalid if another transaction changes this range before it is committed.
        """
        return list(self.scan(start, end))

    def items(self, prefix: str = "") -> list[tuple[str, str]]:
        """Returns the keys that start with `prefix`, and their values. A `composite_key` also works
        as a prefix:

            state[state.composite_key("colour", "red", name)] = "1"
            red = state.items(state.composite_key("colour", "red"))
            names = [state.split_key(key)[-1] for key, _ in red]

        This is Fabric's GetStateByPartialCompositeKey. If the prefix ends in the middle of a
        composite key's attribute, the transaction's read set covers all keys that match the
        complete attributes before it.
        """
        return list(self.scan(prefix=prefix))

    def scan(self, start: str = "", end: str = "", *, prefix: str = "") -> Items:
        """Iterates over a key range (like `range`), or over the keys with a `prefix` (like
        `items`).

        The peer sends 100 results at a time. If you leave the loop early, the transaction reads
        only the results that the peer has fetched, so a change further on in the range does not
        invalidate it.
        """
        index, _ = self._open(start, end, prefix)
        return self._fetch(index, _key(prefix))

    def query(self, query: Query, **options: Any) -> list[tuple[str, str]]:
        """Returns the keys and JSON values that match a rich query. It needs
        `fabric.stateDatabase: CouchDB`.

            state.query({"owner": "Tom", "size": {"$gt": 5}}, sort=[{"size": "desc"}])

        `query` is a selector or a whole CouchDB query, as a dict or as JSON. `options` are added to
        the query. The query is not repeated at validation, so a change of its results does not
        invalidate the transaction.
        """
        index, _ = self._stub.query(self._collection, _rich(query, options), 0, "")
        return list(self._fetch(index))

    def policy(self, key: str) -> str | None:
        """Returns the endorsement policy of a key, such as `AND('Org1MSP.peer')`, or None if it has
        none.
        """
        return self._stub.policy(self._collection, _key(key)) or None

    def set_policy(self, key: str, policy: str | Iterable[str] | None) -> None:
        """Sets the endorsement policy that later writes of a key must meet, in place of the
        chaincode's policy.

        `policy` is a signature policy such as `OR('Org1MSP.peer', 'Org2MSP.peer')`, or a list of
        MSP IDs whose peers must all endorse. None removes the key's policy.
        """
        if not isinstance(policy, str) or (policy and "(" not in policy):
            names = [policy] if isinstance(policy, str) else sorted(set(policy or ()))
            peers = ", ".join(f"'{name}.peer'" for name in names)
            policy = f"AND({peers})" if names else ""
        self._stub.set_policy(self._collection, _key(key), policy)

    def _open(
        self, start: str, end: str, prefix: str, size: int = 0, bookmark: str = ""
    ) -> tuple[int, str]:
        """Starts a range query. Returns the index of its results and the next bookmark."""
        start, end, prefix = _key(start), _key(end), _key(prefix)
        if prefix and (start or end):
            raise ValueError("expected either a prefix, or a start and an end")
        parts = prefix.split(SEPARATOR)
        if not parts[0] and len(parts) >= 3:
            # The range is that of the complete attributes, but a page begins at its bookmark.
            if size and parts[-1]:
                bookmark = bookmark or prefix
            return self._stub.composite_range(
                self._collection, parts[1], parts[2:-1], size, bookmark
            )
        if prefix:
            start, end = prefix, prefix + LAST
        return self._stub.range(self._collection, start, end, size, bookmark)

    def _fetch(self, index: int, prefix: str = "") -> Items:
        try:
            while entry := self._stub.next(index):
                key = to_text(entry[0])
                if key.startswith(prefix):
                    yield key, to_text(entry[1])
        finally:
            self._stub.close(index)


class Collection(_Keys):
    """A private data collection, as `State.collection` returns it. You read and write it like the
    state.

        state.collection("prices")[asset] = state.transient["price"]

    Only the peers of its members store the values. Blocks contain hashes of the keys and values.
    """

    def hash(self, key: str) -> bytes | None:
        """Returns the SHA-256 hash of a key's value, or None if the key does not exist. Non-members
        can read it.
        """
        return self._stub.hash(self._collection, _key(key))

    def purge(self, key: str) -> None:
        """Deletes a key, and removes its earlier values from the peers."""
        self._stub.purge(self._collection, _key(key))


class State(_Keys):
    """The world state during one chaincode invocation. It maps keys to strings, much like a dict.

        class Meters:
            def report(self, state: il.State, meter: str, reading: str) -> None:
                if int(state.get(meter, 0)) > int(reading):
                    raise il.Refused("a meter never falls")
                state[meter] = reading

    Each access is added to the transaction's read or write set. As in Fabric, a read returns the
    committed value, so an invocation does not see its own writes.
    """

    def __init__(self, stub: _core.Stub):
        """Only the simulation creates a State."""
        super().__init__(stub, "")

    def page(
        self,
        size: int,
        bookmark: str = "",
        *,
        start: str = "",
        end: str = "",
        prefix: str = "",
        query: Query | None = None,
    ) -> Page:
        """Returns one page of at most `size` results of a key range, a key `prefix` or a rich
        `query`.

            first = state.page(20, prefix="meter")
            second = state.page(20, first.bookmark, prefix="meter")

        As in Fabric, an invocation is refused if it both runs a paginated query and writes to the
        state.
        """
        if not 0 < int(size) < 2**31:
            raise Refused(f"expected a page size from 1 to {2**31 - 1}, got {size}")
        if query is None:
            index, bookmark = self._open(start, end, prefix, int(size), bookmark)
        elif start or end or prefix:
            raise ValueError("expected either a query, or a range or a prefix")
        else:
            index, bookmark = self._stub.query("", _rich(query, {}), int(size), bookmark)
        return Page(list(self._fetch(index, _key(prefix))), bookmark)

    def collection(self, name: str) -> Collection:
        """Returns a private data collection of the chaincode, or an implicit one such as
        `_implicit_org_Org1MSP`.
        """
        if not name:
            raise Refused("collection must not be an empty string")
        return Collection(self._stub, name)

    def invoke(
        self, chaincode: str, function: str, *arguments: Any, channel: str = ""
    ) -> ChaincodeResponse:
        """Calls another chaincode of `fabric.chaincodes`:
        `if state.invoke("token", "pay", owner, 5): ...`.

        The called chaincode's reads and writes become part of this transaction, which must then
        also meet that chaincode's endorsement policy. A call to another `channel` of the peer is
        only a query: its reads are not validated, and its writes are discarded.
        """
        status, message, payload = self._stub.invoke(
            f"{chaincode}/{channel}" if channel else chaincode,
            [to_bytes(part) for part in (function, *arguments)],
        )
        if not message and status >= ERROR_THRESHOLD:
            message = payload  # the peer's own errors come as the payload
        return ChaincodeResponse(status, payload, to_text(message))

    def start_write_batch(self) -> None:
        """Buffers subsequent writes, to send them to the peer in one batch instead of one by one
        (Fabric 3.1 on).
        """
        self._stub.start_write_batch()

    def finish_write_batch(self) -> None:
        """Sends the writes of the batch now instead of at the end of the invocation."""
        self._stub.finish_write_batch()

    def composite_key(self, object_type: str, *attributes: str | int) -> str:
        """Creates a composite key from a type and its attributes, like Fabric's CreateCompositeKey.

        The invocation is refused if the type or an attribute contains the character U+0000 or
        U+10FFFF.
        """
        return self._stub.composite_key(
            _key(object_type), [_key(attribute) for attribute in attributes]
        )

    @staticmethod
    def split_key(key: str) -> list[str]:
        """Returns the type and the attributes of a `composite_key`. For any other key, the
        invocation is refused.
        """
        first, *parts = key.split(SEPARATOR)
        if first or len(parts) < 2 or parts[-1]:
            raise Refused(f"not a composite key: {key!r}")
        return parts[:-1]

    def history(self, key: str) -> list[str | None]:
        """Returns all values that a key has had, newest first. A deletion appears as None."""
        return [modification.value for modification in self.modifications(key)]

    def modifications(self, key: str) -> list[KeyModification]:
        """Returns the `history` of a key with the ID and the time of each transaction."""
        return [
            KeyModification(transaction, time, None if value is None else to_text(value))
            for transaction, time, value in self._stub.history(_key(key))
        ]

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
        """The caller's identity: Fabric's SerializedIdentity, which contains the MSP ID and the
        certificate.
        """
        return self._stub.proposal()[3]

    @property
    def client(self) -> ClientIdentity:
        """The caller's MSP ID, ID and attributes:
        `state.client.attributes.get("role") == "auditor"`.
        """
        return ClientIdentity(*self._stub.caller())

    @property
    def transient(self) -> dict[str, bytes]:
        """The proposal's transient data, by name. The endorsers see it, but it is not part of the
        transaction.
        """
        return self._stub.transient()

    @property
    def signed_proposal(self) -> bytes:
        """Fabric's SignedProposal, as the peer received it."""
        return self._stub.signed_proposal()


def _rich(query: Query, options: Mapping[str, Any]) -> str:
    """Return the JSON of a CouchDB query.

    A string that is not a JSON object is left for the peer to refuse.
    """
    try:
        parsed = json.loads(query) if isinstance(query, str) else dict(query)
    except ValueError:
        parsed = None
    if not isinstance(parsed, dict):
        return str(query)
    if "selector" not in parsed:
        parsed = {"selector": parsed}
    elif isinstance(query, str) and not options:
        return str(query)
    return to_text(to_bytes({**parsed, **options}))


def _key(key: Any) -> str:
    if isinstance(key, (str, int)) or hasattr(key, "__index__"):
        return str(key)
    raise TypeError(f"expected a string or a whole number as key, got {key!r}")


def invoke(
    find: Callable[[str], Callable[..., Any] | None], stub: _core.Stub, arguments: list[str]
) -> tuple[int, str, bytes]:
    """Call a function of a chaincode.

    A caller's mistake gives an error response, as with Fabric's contract API.

    @param find returns the function of a name
    @param arguments the name first
    @return the status, the message and the payload of its response
    """
    name, *values = arguments or [""]
    function = find(name)
    if function is None:
        return ERROR, f"Function {to_line(name)} not found in contract", b""
    try:
        result = function(State(stub), *values)
    except Refused as refusal:
        status = refusal.status if refusal.status >= ERROR_THRESHOLD else ERROR
        return status, to_line(refusal), b""
    except _core.ChaincodeError as refusal:
        return ERROR, to_line(refusal), b""
    except TypeError as error:
        if error.__traceback__ and error.__traceback__.tb_next:  # the function has begun
            raise
        return ERROR, to_line(f"Incorrect number of params: {error}"), b""
    if inspect.iscoroutine(result):
        result.close()
        raise TypeError(f"expected a plain 'def {name}': a chaincode cannot await")
    if not isinstance(result, ChaincodeResponse):
        return OK, "", to_bytes(result)
    if not isinstance(result.status, int) or not OK <= result.status < 2**31:
        raise ValueError(f"status: expected a whole number from {OK}, got {result.status!r}")
    return result.status, to_line(result.message), to_bytes(result.payload)
