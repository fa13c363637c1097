"""Answers queries about the floor around one robot: what it sees, and round which corners somebody may come."""

from __future__ import annotations

from functools import cached_property
from typing import Protocol

import numpy as np

from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.paths.blind_corners import find_blind_corners, measure_walks
from planning.unfolding import Unfolding
from protocol.messages import Point


class WalledFloor(Protocol):
    """What a scene needs of one revision of the map."""

    @property
    def walls(self) -> Floats:
        """(w, 5): all that stops this robot's wheels, as capsules without a radius."""

    @property
    def possible(self) -> Environment:
        """All floor that is not known to be wall. Furniture and doors never shrink where a person may be."""

    @property
    def corners(self) -> Floats:
        """(r, 3, 2): the reflex vertices of :attr:`possible`, each between its neighbours."""


class Vicinity:
    """The floor around a position, metres in the map frame. It is *unfolded* in a building.

    Unfolding draws the adjoining stairs and storeys in the plane of the position's own storey or flight.
    """

    def __init__(self, floor: WalledFloor, position: Point) -> None:
        self.floor = floor
        self.position = position
        self.space = floor.possible.space

    @cached_property
    def unfolding(self) -> Unfolding | None:
        """The building unfolded onto the position's level; None on a single floor."""
        building = self.floor.possible.building
        return None if building is None else Unfolding(building, self.position)

    def is_level(self, reach_m: float) -> bool:
        """Whether no stairs are within a distance."""
        around = self.unfolding
        return around is None or not (self.space.is_on_stairs(self.position) or around.gates_within(reach_m))

    def sees(self, points: Floats) -> Bools:
        """Which points (n, 2) of the position's own level are in its sight."""
        return np.asarray(self.floor.possible.line_of_sight(np.array(self.position), points))

    def blind_corners(self, reach_m: float) -> Floats:
        """The corners (c, 2) within a distance that hide something from the position."""
        return find_blind_corners(*self.position, reach_m, self.floor.corners, self.floor.possible.triangles)

    def jambs_of_gates(self, reach_m: float) -> Floats:
        """Both ends (c, 2) of each gate within a distance.

        A *gate* is the line across the first or the last step of a flight. The map of a flight has no corners there.
        """
        if (around := self.unfolding) is None:
            return np.empty((0, 2))
        gates = around.gates_within(reach_m)
        return np.reshape(
            [one.at(around.layer, 0.0, side * one.width_m) for one in gates for side in (-0.5, 0.5)], (-1, 2)
        )

    def shadow_edges(self, reach_m: float) -> Floats:
        """Capsules (c, 5) without a radius that lead from each blind corner straight away, up to a distance."""
        arms = (corners := self.blind_corners(reach_m)) - self.position
        ends = self.position + arms * (reach_m / np.maximum(np.hypot(*arms.T), 1e-6))[:, None]
        return np.column_stack([corners, ends, np.zeros(len(corners))])

    def walks_m(self, corners: Floats, places: Floats, reach_m: float) -> Floats:
        """A lower bound (c,) on the walk from any of some positions (n, 2) to each corner, capped at ``reach_m``."""
        return np.asarray(self._measure_walks(corners, places[None], reach_m)[0])

    def walks_from_each_m(self, corners: Floats, places: Floats, reach_m: float) -> Floats:
        """As :meth:`walks_m`, but from each of the positions by itself: (n, c)."""
        return self._measure_walks(corners, places[:, None], reach_m)

    def beyond_gates(self, points: Floats, reach_m: float, *, is_straight: bool = False) -> Floats:
        """As :meth:`planning.unfolding.Unfolding.beyond`; none on a single floor."""
        return points[:0] if self.unfolding is None else self.unfolding.beyond(points, reach_m, is_straight=is_straight)

    def _measure_walks(self, corners: Floats, groups: Floats, reach_m: float) -> Floats:
        groups = np.ascontiguousarray(groups)
        return measure_walks(corners, groups, reach_m, self.floor.corners, self.floor.possible.triangles)
