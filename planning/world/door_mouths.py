"""Keeps posts out of the mouths of doors, where a standing robot would leave a person no way through."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

import numpy as np
from scipy.spatial.distance import cdist

from planning.arrays import Bools, Floats
from planning.environment.connectivity import component_labels
from planning.environment.environment import Environment
from planning.segments import find_clear
from planning.world.doorways import PASSES_M, find_doors

if TYPE_CHECKING:
    from planning.placements.compiled_map import CompiledMap
    from planning.placements.placement_graph import PlacementGraph

OUTSIDE_M: Final = 0.1
"""A post that is moved lies this far outside the mouth, because a robot does not stop exactly at its post."""

_TURNS: Final = np.exp(1.0j * np.radians(sorted(range(-90, 91, 10), key=abs)))


class DoorMouths:
    """The mouths of the doors that have no room for a person beside a robot. Positions are metres in the map frame.

    Args:
        floor: the map with the doors.
        radius_m: the radius of the robot.
        margin_m: the distance that the robot keeps from walls.
    """

    def __init__(self, floor: Environment, radius_m: float, margin_m: float) -> None:
        doors = find_doors(floor)
        is_narrow = doors.widths_m < margin_m + 2.0 * radius_m + PASSES_M
        self._discs = doors.mouths(radius_m)[is_narrow]
        self._axes = doors.across[is_narrow, ::-1] * (-1.0, 1.0)

    def contain(self, positions: Floats) -> Bools:
        """Which of some positions (n, 2) are in a mouth: (n,)."""
        return ~find_clear(np.array(positions, dtype=np.float64), self._discs, 0.0)

    def move_out(self, positions: Floats, free: Environment, sight: Environment) -> Floats:
        """Return the positions (n, 2), with each one in a mouth moved to the mouth's rim, if ``free`` has room there.

        A position moves straight away from the door's middle if it can. From its new place, it must still see that
        middle in the map ``sight``.
        """
        moved = np.array(positions, dtype=np.float64)
        for row in np.flatnonzero(self.contain(positions)).tolist():
            disc = self._discs[np.argmin(cdist(moved[[row]], self._discs[:, :2])[0] - self._discs[:, 4])]
            arms = (disc[4] + OUTSIDE_M) * np.exp(1.0j * np.angle((moved[row] - disc[:2]) @ (1.0, 1.0j))) * _TURNS
            rim = disc[:2] + np.column_stack([arms.real, arms.imag])
            fits = free.contains(rim) & ~self.contain(rim) & sight.line_of_sight(disc[:2], rim)
            if fits.any():
                moved[row] = rim[fits.argmax()]
        return moved

    def clear_placements(self, compiled: CompiledMap, spacing_m: float | None) -> PlacementGraph:
        """The placements on points of a map, moved out of the mouths. If all of them lie in mouths, none is moved."""
        graph = compiled.point_placements(spacing_m)
        is_in_mouth = self.contain(graph.positions)
        if not is_in_mouth.any() or is_in_mouth.all():
            return graph
        return compiled.placements_at(self.place_outside(graph.positions, graph.free, graph.environment))

    def place_outside(self, placements: Floats, free: Environment, sight: Environment) -> Floats:
        """Return placements (m, 2) outside all mouths, which replace the given ones (n, 2).

        If the moved placements no longer see each other through a door, a placement is added on each side of that door.
        """
        moved = self.move_out(placements, free, sight)
        moved = moved[~self.contain(moved)]
        groups = np.array(component_labels(sight.visibility_matrix(moved)))

        added = []
        for middle, axis in zip(self._discs[:, :2], self._axes, strict=True) if np.unique(groups).size > 1 else ():
            ends = self.move_out(middle + OUTSIDE_M * np.array([axis, -axis]), free, sight)
            seen = np.unique(groups[sight.line_of_sight(ends[0], moved) | sight.line_of_sight(ends[1], moved)])
            if len(seen) > 1 and not self.contain(ends).any():
                groups[np.isin(groups, seen)] = seen[0]
                added.append(ends)
        return np.vstack([moved, *added])
