"""Distances, directions and storeys of positions, for all code outside ``planning``.

A position is a pair of floats. On a single floor, that is (x, y) in the map frame, and plain geometry applies.
In a building, the pair also encodes the *level* of the position: a storey, or a flight between two storeys.
Subtracting two pairs from different levels then gives nothing useful, and a pair should not be shown to people.
:class:`Space` hides this encoding, so that the same code serves single floors and buildings. :mod:`planning.plane`
describes the encoding.
"""

# ruff: noqa: ARG002 - on a single floor, many methods do not need their positions

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

import numpy as np
from numpy.typing import ArrayLike

from planning import plane
from planning.arrays import Bools, Floats
from planning.building_limits import MOST_LAYERS

if TYPE_CHECKING:
    from planning.building import Building, Gate, Position


@dataclass(frozen=True)
class Location:
    """A position in the frame of the map, which all storeys share, with its storey."""

    x_m: float
    """The x coordinate in the map frame."""
    y_m: float
    """The y coordinate in the map frame."""
    elevation_m: float = 0.0
    """The elevation of the floor or the step."""
    storey: str = ""
    """The name of the storey; empty on a single floor. On stairs, this is the storey at the nearer end."""
    stairs: str = ""
    """The name of the flight or the ramp, such as ``stairs from ground to first``; empty on a storey."""


class Space:
    """Distances and storeys on a single floor or in a building. Every map has one, as ``space``.

    Positions and lengths are metres. Arrays of positions have the shape (..., 2), and broadcast against each other.
    """

    building: Building | None = None

    @staticmethod
    def of(building: Building | None) -> Space:
        """The space of a building, or of a single floor if there is none."""
        return ONE_FLOOR if building is None else _Storeys(building)

    # Distances and directions

    def distance_m(self, one: Position, other: Position) -> float:
        """The straight distance between two positions, through any walls and ceilings."""
        return math.dist(one, other)

    def from_above_m(self, one: Position, other: Position) -> float:
        """The distance between two positions as seen from above."""
        return math.dist(one, other)

    def offsets(self, starts: ArrayLike, ends: ArrayLike) -> Floats:
        """The vectors (..., 2) from some positions to others, as seen from above."""
        return np.asarray(self.project_all(ends, starts) - np.asarray(starts, dtype=np.float64))

    def step_lengths_m(self, track: Floats) -> Floats:
        """The lengths (n - 1,) of the steps of a track (n, 2), as seen from above."""
        return np.asarray(np.hypot(*self.offsets(track[:-1], track[1:]).T))

    def elevations_m(self, positions: ArrayLike) -> Floats:
        """The elevation (n,) of the floor or the step at positions (n, 2)."""
        return np.zeros(np.size(positions) // 2)

    def project(self, position: Position, onto: Position) -> Position:
        """Return a position moved straight up or down onto the level of another position."""
        return position

    def project_all(self, positions: ArrayLike, onto: ArrayLike) -> Floats:
        """:meth:`project` for arrays of positions: a new array."""
        return np.asarray(np.asarray(positions, dtype=np.float64) + np.zeros(np.shape(onto)))

    def project_capsules(self, capsules: Floats, onto: Position) -> Floats:
        """:meth:`project` for capsules (n, 5), each with both ends and a radius. It may return the same array."""
        return capsules

    def mirror(self, positions: Floats, observer: Position) -> Floats:
        """Return positions (..., 2). Those just beyond an end of the observer's level are moved onto that level."""
        return positions

    def as_seen_from(self, anchor: Position, positions: Floats) -> Floats:
        """Move positions (n, 2) onto an anchor's level, keeping their direction and :meth:`distance_m` from it."""
        return positions

    # Tracks and clouds of positions

    def between(self, starts: ArrayLike, ends: ArrayLike, shares: ArrayLike) -> Floats:
        """Return the positions at the fractions ``shares`` (...) of short steps. The level changes half way."""
        first = np.asarray(starts, dtype=np.float64)
        last = np.asarray(ends, dtype=np.float64)
        return np.asarray(first + np.asarray(shares, dtype=np.float64)[..., None] * (last - first))

    def mean(self, positions: Floats, weights: Floats | None = None) -> Floats:
        """Return the mean (2,) of those positions (n, 2) that are on the level with the greatest total weight.

        The weights (n,) add up to 1.
        """
        return np.asarray(positions.mean(axis=0) if weights is None else weights @ positions)

    def median(self, positions: Floats) -> Floats:
        """Return the median (2,), along each axis, of those positions (n, 2) that are on the most frequent level."""
        return np.asarray(np.median(positions, axis=0))

    def settle(self, position: Position) -> Position:
        """Return a position that a body has just reached, moved to the next level if it is beyond a flight's end."""
        return position

    def settle_all(self, positions: Floats) -> Floats:
        """:meth:`settle` for positions (n, 2): a new array."""
        return positions.copy()

    def find_transitions(self, path: ArrayLike) -> list[int]:
        """Return the indices i at which a planned path (m, 2) changes the level. Points i and i + 1 coincide there."""
        return []

    def split(self, track: ArrayLike) -> list[Floats]:
        """Split a path, or a track of short steps, (m, 2), into pieces (k, 2) that each stay on one level."""
        return [np.asarray(track, dtype=np.float64).reshape(-1, 2)]

    # Levels and their names

    def missing_layer(self, position: Position) -> int | None:
        """Return the layer number of a position from a message if the building lacks that layer; otherwise None."""
        return None

    def share_level(self, one: Position, other: Position) -> bool:
        """Whether two positions are on the same storey, or on the same flight."""
        return True

    def spans_levels(self, positions: Floats) -> bool:
        """Whether some positions (n, 2) are not all on one level."""
        return False

    def are_on_stairs(self, positions: ArrayLike) -> Bools:
        """Return a mask (...) of the positions (..., 2) that are on a flight or a ramp."""
        return np.zeros(np.shape(positions)[:-1], dtype=np.bool_)

    def are_on_steps(self, positions: ArrayLike) -> Bools:
        """Return a mask (...) of the positions (..., 2) that are on a flight with steps."""
        return np.zeros(np.shape(positions)[:-1], dtype=np.bool_)

    def is_on_stairs(self, position: Position) -> bool:
        """Whether a position is on a flight or a ramp."""
        return False

    def are_on_storey(self, positions: ArrayLike, storey: int, *, with_stairs: bool = False) -> Bools:
        """Return a mask of the positions (..., 2) on a storey. ``with_stairs`` adds the flights that end there."""
        return np.ones(np.shape(positions)[:-1], dtype=np.bool_)

    def gates_between(self, one: Position, other: Position) -> list[Gate]:
        """Return the gates that lead from the level of one position directly to the level of another."""
        return []

    def name_storey(self, position: Position) -> str:
        """Return the name of a position's storey; on stairs, the storey at the nearer end; empty on a single floor."""
        return ""

    def name_level(self, position: Position) -> str:
        """Return the name of a position's level: ``first``, ``stairs from ground to first``, or empty on one floor."""
        return ""

    # Conversion to and from the coordinates that users read and write

    def describe_level(self, position: Position) -> str:
        """Return the text after a position: `` on storey first``, `` on the stairs from ground to first``, or none."""
        name = self.name_level(position)
        return name and f" on {'the' if self.is_on_stairs(position) else 'storey'} {name}"

    def in_frame(self, position: Position) -> Position:
        """The x and y of a position in the frame of the map."""
        return position

    def all_in_frame(self, positions: ArrayLike) -> Floats:
        """Convert positions (..., 2) on any storeys to x and y in the map frame, metres: a new array (..., 2)."""
        return np.array(positions, dtype=np.float64)

    def locate(self, position: Sequence[float] | Floats) -> Location:
        """The storey and the coordinates of a position, which may also be the (x, y, layer) of a message."""
        return Location(float(position[0]), float(position[1]))

    def position(self, x_m: float, y_m: float, storey: str = "") -> Position:
        """Convert x, y and a storey's name to a position for the planners. The default is the first storey listed.

        If x and y lie on a flight of stairs, the result is a position on those stairs.

        Raises:
            ValueError: no storey has this name.
        """
        if storey:
            raise ValueError(f"the map is one floor, and has no storey '{storey}'; give x and y alone")
        return float(x_m), float(y_m)


ONE_FLOOR: Final = Space()


class _Storeys(Space):
    """The space of a building, whose levels are the layers of the plane."""

    building: Building

    def __init__(self, building: Building) -> None:
        self.building = building

    def distance_m(self, one: Position, other: Position) -> float:
        return self.building.distance_m(one, other)

    def from_above_m(self, one: Position, other: Position) -> float:
        return plane.step_m(one, other)

    def elevations_m(self, positions: ArrayLike) -> Floats:
        return self.building.elevations_m(positions)

    def project(self, position: Position, onto: Position) -> Position:
        return plane.beside(position, onto)

    def project_all(self, positions: ArrayLike, onto: ArrayLike) -> Floats:
        return plane.all_beside(positions, onto)

    def project_capsules(self, capsules: Floats, onto: Position) -> Floats:
        return plane.into_layer_of(capsules, onto[0])

    def mirror(self, positions: Floats, observer: Position) -> Floats:
        return self.building.mirror(positions, self.building.layer_of(observer))

    def as_seen_from(self, anchor: Position, positions: Floats) -> Floats:
        return self.building.as_seen_from(anchor, positions)

    def between(self, starts: ArrayLike, ends: ArrayLike, shares: ArrayLike) -> Floats:
        return plane.between(starts, ends, shares)

    def mean(self, positions: Floats, weights: Floats | None = None) -> Floats:
        return plane.mean_place(positions, weights)

    def median(self, positions: Floats) -> Floats:
        layers = self.building.layers_of(positions)
        return super().median(positions[layers == np.bincount(layers).argmax()])

    def settle(self, position: Position) -> Position:
        return self.building.settle(position)

    def settle_all(self, positions: Floats) -> Floats:
        return self.building.settle_all(positions)

    def find_transitions(self, path: ArrayLike) -> list[int]:
        return plane.find_jumps(path)

    def split(self, track: ArrayLike) -> list[Floats]:
        return plane.split_at_layers(track)

    def missing_layer(self, position: Position) -> int | None:
        layer = round((position[0] - self.building.middle_x_m) / plane.PITCH_M)
        return layer if self.building.layers <= layer < MOST_LAYERS else None

    def share_level(self, one: Position, other: Position) -> bool:
        return self.building.layer_of(one) == self.building.layer_of(other)

    def spans_levels(self, positions: Floats) -> bool:
        return len(positions) > 1 and bool(np.ptp(positions[:, 0]) > plane.APART_M)

    def are_on_stairs(self, positions: ArrayLike) -> Bools:
        return self.building.layers_of(positions) >= len(self.building.storeys)

    def are_on_steps(self, positions: ArrayLike) -> Bools:
        return np.asarray(self.building.has_steps[self.building.layers_of(positions)])

    def is_on_stairs(self, position: Position) -> bool:
        return self.building.layer_of(position) >= len(self.building.storeys)

    def are_on_storey(self, positions: ArrayLike, storey: int, *, with_stairs: bool = False) -> Bools:
        flights = [gate.flight for gate in self.building.gates_of[storey] if with_stairs]
        return np.isin(self.building.layers_of(positions), [storey, *flights])

    def gates_between(self, one: Position, other: Position) -> list[Gate]:
        own = self.building.layer_of(one)
        onward = self.building.layer_of(other)
        return [gate for gate in self.building.gates_of[own] if gate.other(own) == onward]

    def name_storey(self, position: Position) -> str:
        return self.building.storeys[self.building.storey_of(position)].name

    def name_level(self, position: Position) -> str:
        return self.building.name_layer(self.building.layer_of(position))

    def in_frame(self, position: Position) -> Position:
        if (layer := self.missing_layer(position)) is not None:
            return position[0] - layer * plane.PITCH_M, position[1]
        return self.building.in_frame(position)

    def all_in_frame(self, positions: ArrayLike) -> Floats:
        points = np.array(positions, dtype=np.float64)
        points[..., 0] -= plane.PITCH_M * self.building.layers_of(points)
        return points

    def locate(self, position: Sequence[float] | Floats) -> Location:
        point = float(position[0]), float(position[1])
        if len(position) > 2:
            point = self.building.place(point, int(position[2]))
        x, y = self.in_frame(point)
        stairs = self.name_level(point) if self.is_on_stairs(point) else ""
        x = round(x, 9)  # 1017.3 - 1009 is 8.299999999999955
        return Location(x, y, float(self.elevations_m([point])[0]), self.name_storey(point), stairs)

    def position(self, x_m: float, y_m: float, storey: str = "") -> Position:
        names = [one.name for one in self.building.storeys]
        if storey and storey not in names:
            raise ValueError(f"the building has no storey '{storey}'; choose one of {', '.join(names)}")
        return self.building.step_on(self.building.place((float(x_m), float(y_m)), names.index(storey or names[0])))
