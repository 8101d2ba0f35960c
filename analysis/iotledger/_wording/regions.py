# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Words for a set of points of a sweep, such as `from 300 devices`. They name no other point."""

from __future__ import annotations

from typing import Collection, Sequence

from .._base.text import listed
from .._judging.axes import Axis, axes_of, group_by
from .._subjects.tables import Tables
from .answer_sentences import Places

MOST_DESIGNS = 4  # whose ranges one sentence names


class Regions:
    """Names sets of points of one sweep."""

    def __init__(self, tables: Tables, places: Places, flat: Sequence[Axis] = ()):
        """@param flat the keys that changed nothing, which the words then leave out"""
        self.places = places
        self.points = list(tables.runs)
        self.axes = axes_of(tables.points)
        self.is_flat = len(flat) == len(self.axes)  # whether no swept key changed anything
        if flat and not self.is_flat:
            self.axes = [axis for axis in self.axes if axis not in flat]
            self.places = places.with_axes([axis.place for axis in self.axes])

    def locate(self, clause: str, points: Collection[int]) -> str:
        """Return a clause with the points at which it holds, unless no swept key matters."""
        if self.is_flat and len(points) == len(self.points):
            return clause
        return f"{clause} {self.where(points)}"

    def where(self, points: Collection[int]) -> str:
        """Return words for exactly these points, or else for their number."""
        if len(points) == len(self.points):
            return "at every point"
        return self.name(points) or f"at {len(points)} of {len(self.points)} points"

    def name(self, points: Collection[int], with_empty_designs: bool = False) -> str:
        """Return words for some, but not all, of the points; nothing if they would be too many.

        @param with_empty_designs whether a list by design also names the designs without any
        """
        scales = [axis for axis in self.axes if axis.is_numeric]
        for axis in scales:
            if len({axis.texts[point] for point in points}) > 1:
                if side := self._find_side(points, self.points, axis):
                    return self._describe_end(points, side, axis)
        if name := self.places.some(points):
            return f"with {name}"
        # The key with most values gives the fewest designs.
        for axis in sorted(reversed(scales), key=lambda axis: -len(set(axis.texts.values()))):
            if text := self._describe_by_design(points, axis, with_empty_designs):
                return text
        if len(points) <= 2:
            return listed([f"with {self.places.one(point)}" for point in sorted(points)], "and")
        return ""

    @staticmethod
    def _find_side(points: Collection[int], among: Sequence[int], axis: Axis) -> str:
        """Return `up to` if the points have the lowest values, and `from` if the highest."""
        numbers = [axis.number(point) for point in among if point in points]
        rest = [axis.number(point) for point in among if point not in points]
        if numbers and rest and max(numbers) < min(rest):
            return "up to"
        if numbers and rest and min(numbers) > max(rest):
            return "from"
        return ""

    def _describe_end(self, points: Collection[int], side: str, axis: Axis) -> str:
        end = (min if side == "from" else max)(points, key=axis.number)
        return f"{side} {self.places.one(end, [axis.place])}"

    def _describe_by_design(self, points: Collection[int], axis: Axis, with_empty: bool) -> str:
        """Return how far the points reach along one key, for each value of the others."""
        others = [other for other in self.axes if other is not axis]
        every_design = group_by(self.points, others)
        sides = {self._find_side(points, design, axis) for design in every_design}
        designs: dict[str, list[list[int]]] = {}  # by the words for their reach
        empty = []
        for design in every_design:
            inside = [point for point in design if point in points]
            if not inside:
                empty.append(design)
                continue
            if side := self._find_side(points, design, axis):
                reach = self._describe_end(inside, side, axis)
            elif len(inside) < len(design) or sides == {""}:
                return ""
            elif "up to" in sides:
                reach = f"{self._describe_end(inside, 'up to', axis)} (the highest tried)"
            else:
                reach = f"{self._describe_end(inside, 'from', axis)} (the lowest tried)"
            designs.setdefault(reach, []).append(design)
        if with_empty and empty:
            designs["never"] = empty
        parts = []
        for reach, alike in designs.items():
            if name := self.places.some([point for design in alike for point in design]):
                parts.append(f"{reach} with {name}")
            else:
                keys = [other.place for other in others]
                parts += [f"{reach} with {self.places.one(design[0], keys)}" for design in alike]
        if len(parts) > MOST_DESIGNS:
            return ""
        return ", and ".join(filter(None, [", ".join(parts[:-1]), parts[-1]]))
