# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Lets a public named tuple gain fields without breaking the programs that unpack it."""

from __future__ import annotations

from typing import Any, ClassVar, Iterable, Self


class ExtraFields:
    """The first base of a named tuple that has fields outside the tuple, as `os.stat_result` does.

    The subclass lists all fields in `__match_args__`, and its `__new__` stores the extra ones in
    `__dict__`. Unpacking, comparison, `_fields` and `_asdict` cover only the tuple.
    """

    __match_args__: ClassVar[tuple[str, ...]]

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
