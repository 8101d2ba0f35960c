# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Lets a public named tuple gain fields without breaking the programs that unpack it."""

from __future__ import annotations

import operator
from typing import TYPE_CHECKING, Any, ClassVar, Iterable, Self

from yaml.representer import Representer, SafeRepresenter


class FieldDict(dict[str, Any]):
    """The fields of a tuple. Its extra fields are no keys, but a lookup finds them."""

    extras: dict[str, Any] = {}

    def __missing__(self, name: str) -> Any:
        return self.extras[name]

    def get(self, name: str, default: Any = None, /) -> Any:
        """Return the value of a key or of an extra field, or else the default."""
        return super().get(name, self.extras.get(name, default))


# PyYAML chooses by the exact type, and would refuse a subclass of dict.
SafeRepresenter.add_representer(FieldDict, SafeRepresenter.represent_dict)
Representer.add_representer(FieldDict, SafeRepresenter.represent_dict)


class ExtraFields:
    """The first base of a named tuple that has fields outside the tuple, as `os.stat_result` does.

    The subclass lists all fields in `__match_args__`, and its `__new__` stores the extra ones in
    `__dict__`. Length, iteration, slices, negative indexes, comparison and the keys of `_asdict`
    cover only the tuple. Release 1.0.0-3 had extra fields in the tuple, so their indexes and their
    names in `_asdict` still find them.
    """

    __match_args__: ClassVar[tuple[str, ...]]

    if not TYPE_CHECKING:  # a type checker keeps what it knows of each item of the tuple

        def __getitem__(self, index: Any) -> Any:
            try:
                return super().__getitem__(index)
            except IndexError:
                if not 0 <= operator.index(index) < len(self.__match_args__):
                    raise
            return getattr(self, self.__match_args__[index])

        def _asdict(self) -> dict[str, Any]:
            fields = FieldDict(super()._asdict())
            fields.extras = {name: getattr(self, name) for name in self.__match_args__[len(self) :]}
            return fields

    @classmethod
    def _make(cls, iterable: Iterable[Any]) -> Self:
        return cls(*iterable)

    def _replace(self, **changes: Any) -> Self:
        values = [changes.pop(name, getattr(self, name)) for name in self.__match_args__]
        if changes:
            raise ValueError(f"Got unexpected field names: {list(changes)}")
        return self._make(values)

    __replace__ = _replace  # for copy.replace

    def __repr__(self) -> str:
        fields = ", ".join(f"{name}={getattr(self, name)!r}" for name in self.__match_args__)
        return f"{type(self).__name__}({fields})"

    def __setattr__(self, name: str, value: object) -> None:
        raise AttributeError(f"cannot set the attribute {name!r}")

    def __delattr__(self, name: str) -> None:
        raise AttributeError(f"cannot delete the attribute {name!r}")
