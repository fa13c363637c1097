"""Prevents one robot's wrong scans from enclosing the team in false walls.

A robot is *refuted* if it reports an obstacle again after other robots have seen through the obstacle. It is not
refuted if equally many other robots see the obstacle too. After two refutations in a tile, the robot is *muted* there:
its hits in that tile do not count for a while. If a robot is muted in several tiles, none of its hits count. The robot
still stops for what it sees itself.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np
from scipy import ndimage

from planning.arrays import Int8s
from planning.mapping.raster import FREE, OCCUPIED, UNKNOWN, Index
from planning.mapping.things import LEAST_CELLS

REMEMBERED_S: Final = 15.0
"""Greatest age of a report that can refute a robot."""

MUTED_S: Final = 60.0
"""Time for which a refuted robot's hits do not count."""

REFUTATIONS: Final = 2
"""Number of refutations in a tile after which a robot's hits there do not count."""

MOST_TILES: Final = 3
"""Number of muted tiles after which none of a robot's hits count."""


class _Report(NamedTuple):
    at_s: float
    cells: Int8s


class Disputes:
    """Keeps count of the robots whose hits other robots have seen through."""

    def __init__(self) -> None:
        self._reports: dict[Index, dict[str, _Report]] = {}
        self._refuted: dict[str, dict[Index, tuple[int, float]]] = {}
        """Robot → tile → the number of its refutations there, and the time of the last one."""
        self._tidied_s = -math.inf

    def is_distrusted(self, robot: str, now_s: float) -> bool:
        """Whether none of a robot's hits count."""
        return sum(self._is_muted(robot, index, now_s) for index in self._refuted.get(robot, ())) >= MOST_TILES

    def weigh(self, robot: str, index: Index, cells: Int8s, now_s: float) -> Int8s:
        """Note a robot's report of a tile, and return its cells without the hits that do not count."""
        self._tidy(now_s)
        reports = self._reports.setdefault(index, {})
        before = reports.pop(robot, None)
        if before is not None and self._is_refuted(cells, before, list(reports.values()), now_s):
            times, at_s = self._refuted.setdefault(robot, {}).get(index, (0, now_s))
            self._refuted[robot][index] = (times + 1 if now_s < at_s + MUTED_S else 1), now_s
        reports[robot] = _Report(now_s, cells)
        if self._is_muted(robot, index, now_s) or self.is_distrusted(robot, now_s):
            return np.where(cells == OCCUPIED, np.int8(UNKNOWN), cells)
        return cells

    def _is_muted(self, robot: str, index: Index, now_s: float) -> bool:
        times, at_s = self._refuted.get(robot, {}).get(index, (0, now_s))
        return times >= REFUTATIONS and now_s < at_s + MUTED_S

    def _is_refuted(self, cells: Int8s, before: _Report, others: list[_Report], now_s: float) -> bool:
        again = (cells == OCCUPIED) & (before.cells == OCCUPIED)
        if not again.any():
            return False
        through = [
            one
            for one in others
            if one.at_s > before.at_s and (again & ndimage.minimum_filter(one.cells == FREE, 5)).sum() >= LEAST_CELLS
        ]
        if not through:
            return False
        disputed = ndimage.maximum_filter(again & (through[0].cells == FREE), 3)
        agreeing = sum((disputed & (one.cells == OCCUPIED)).any() for one in others if now_s < one.at_s + REMEMBERED_S)
        return bool(len(through) > agreeing)

    def _tidy(self, now_s: float) -> None:
        if now_s >= self._tidied_s + REMEMBERED_S:
            self._tidied_s = now_s
            self._reports = {
                index: reports
                for index, reports in self._reports.items()
                if any(now_s < one.at_s + REMEMBERED_S for one in reports.values())
            }
