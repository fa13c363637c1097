"""A building: its storeys, and the stairs and lifts that join them.

Storeys, flights and lifts are given in the *building's frame*, which all storeys share. A *position* is a point of the
plane in which the layers lie side by side (:mod:`planning.plane`). The storeys are the first layers, in the order in
which they are listed, and the flights follow. A *gate* is the line across the first or the last step of a flight.
A body that crosses a gate changes its layer.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise
from typing import Final, NamedTuple, TypeAlias

import numpy as np
import shapely
from numpy.typing import ArrayLike
from shapely.affinity import translate
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools, Floats, Ints
from planning.building_limits import FLIGHT_WIDTH_M, LiftKind
from planning.plane import APART_M, PITCH_M, all_beside, step_m

Position: TypeAlias = tuple[float, float]

OVERLAP_M: Final = 1.0
"""The floors of two layers reach this far beyond their gate, so that a body can drive across it."""

CLEAR_M: Final = 0.5 * APART_M
"""A shape that reaches this far beyond a layer's floor stays clear of all other layers."""

FIRST_STEPS_M: Final = 2.0
"""Length of the first part of a flight. No robot enters the flight while a person may be on this part. If the flight
turns earlier, the part ends at the turn."""

ASTRAY_M = 0.5
"""Greatest distance by which the pose of a body on a flight may lie beside the flight."""

JUMPS_M = 4.0
"""Greatest distance in front of a flight from which a pose may jump onto the flight."""


@dataclass(frozen=True)
class Storey:
    """A storey's name, and the height of its floor in metres. All storeys of a building use the same zero height."""

    name: str
    elevation_m: float


@dataclass(frozen=True)
class Flight:
    """Stairs or a ramp from one storey up to another.

    Attributes:
        path: the centre line from the first step over any turns to the last step; metres, building's frame.
        foot, head: the numbers of the lower and the upper storey.
        width_m: the width between the walls or the rails.
        landings_m: the distances along the path at which each landing begins and ends, in rising order. The rest of
            the flight rises evenly.
        is_ramp: whether the flight has no steps, so that wheeled robots can use it too.
    """

    path: tuple[Position, ...]
    foot: int
    head: int
    width_m: float = FLIGHT_WIDTH_M
    landings_m: tuple[tuple[float, float], ...] = ()
    is_ramp: bool = False

    @cached_property
    def length_m(self) -> float:
        """The length of the flight, as seen from above."""
        return sum(math.dist(one, other) for one, other in pairwise(self.path))

    @cached_property
    def run_m(self) -> float:
        """The length of the flight without its landings, as seen from above."""
        return self.length_m - sum(end_m - start_m for start_m, end_m in self.landings_m)

    def along_m(self, points: Floats) -> Floats:
        """Return the distance along the path (n,), metres, of each point (n, 2) in the building's frame."""
        if len(self.path) > 2:
            return np.asarray(shapely.line_locate_point(shapely.LineString(self.path), shapely.points(points)))
        heading = np.subtract(self.path[1], self.path[0]) / self.length_m
        return np.asarray(np.minimum(np.maximum((points - self.path[0]) @ heading, 0.0), self.length_m))

    def risen(self, along_m: Floats) -> Floats:
        """Return the share of the flight's height, from 0 to 1, that is reached at distances (n,) along the path."""
        level_m = sum(np.clip(along_m - start_m, 0.0, end_m - start_m) for start_m, end_m in self.landings_m)
        return (along_m - level_m) / self.run_m

    def reaches_m(self, share: float) -> float:
        """Return the distance along the path at which the flight reaches a share of its height."""
        along_m = share * self.run_m
        for start_m, end_m in self.landings_m:
            along_m += (end_m - start_m) * (start_m < along_m)
        return along_m

    def course_at(self, along_m: float) -> tuple[Position, Position]:
        """The point ``along_m`` along the path, and the unit vector that points up the path there."""
        for (x, y), end in pairwise(self.path):
            leg_m = math.dist((x, y), end)
            if along_m <= leg_m or end == self.path[-1]:
                break
            along_m -= leg_m
        u, v = (end[0] - x) / leg_m, (end[1] - y) / leg_m
        return (x + along_m * u, y + along_m * v), (u, v)

    def outline(self, wider_m: float = 0.0) -> shapely.Geometry:
        """Return the area that the flight covers, with ``wider_m`` more on either side; building's frame."""
        line = shapely.LineString(self.path)
        return shapely.buffer(line, 0.5 * self.width_m + wider_m, cap_style="flat", join_style="mitre")


@dataclass(frozen=True)
class Lift:
    """A connection between storeys that only persons use: a lift, or stairs that are not a :class:`Flight`.

    Attributes:
        outline: the outline of the *cabin*, which includes the doorway; metres, building's frame.
        storeys: the numbers of the storeys that the lift joins.
        kind: the word that messages use for this connection.
    """

    outline: tuple[Position, ...]
    storeys: tuple[int, ...]
    kind: LiftKind = "lift"

    @property
    def middle(self) -> Position:
        """The point at which a person stands during the ride."""
        inside = shapely.maximum_inscribed_circle(shapely.Polygon(self.outline), 0.01)
        x, y = shapely.get_coordinates(inside)[0].round(2).tolist()
        return x, y


class Gate(NamedTuple):
    """One end of a flight."""

    storey: int
    """The layer of the storey in front of the gate."""
    flight: int
    """The layer of the flight behind the gate."""
    middle: Position
    """The centre of the gate; metres, building's frame."""
    inward: Position
    """The unit vector from the storey onto the flight."""
    width_m: float

    def at(self, layer: int, inside_m: float = 0.0, left_m: float = 0.0) -> Position:
        """Return the position in a layer that is ``inside_m`` past the gate and ``left_m`` left of the centre line."""
        x, y = self.middle
        u, v = self.inward
        return x + inside_m * u - left_m * v + layer * PITCH_M, y + inside_m * v + left_m * u

    def strip(self, layer: int, from_m: float, to_m: float, wider_m: float = 0.0) -> shapely.Polygon:
        """Return a rectangle in a layer, as wide as the flight, that runs from ``from_m`` to ``to_m`` past the gate."""
        half_m = 0.5 * self.width_m + wider_m
        corners = (from_m, -half_m), (to_m, -half_m), (to_m, half_m), (from_m, half_m)
        return shapely.Polygon([self.at(layer, *corner) for corner in corners])

    def measure(self, position: Position, layer: int) -> tuple[float, float]:
        """Return how far a position in a layer lies past the gate, and how far left of the centre line; metres."""
        x = position[0] - layer * PITCH_M - self.middle[0]
        y = position[1] - self.middle[1]
        return x * self.inward[0] + y * self.inward[1], y * self.inward[0] - x * self.inward[1]

    def other(self, layer: int) -> int:
        """Return the layer on the other side of the gate."""
        return self.flight if layer == self.storey else self.storey

    def leaving_m(self, layer: int, starts: Floats, angles_rad: Floats) -> Floats:
        """Return the distance at which each of n rays leaves a layer over this gate: (n,), infinite if it does not.

        The rays start at the points ``starts``, (n, 2) or (2,), metres, in that layer. A start just beyond the gate
        counts as being on the gate.
        """
        u, v = self.inward
        sign = 1.0 if layer == self.storey else -1.0
        arms = starts - self.at(layer)
        turns_rad = angles_rad - math.atan2(v, u)
        before_m = -sign * (arms @ (u, v))
        outward = sign * np.cos(turns_rad)
        after_m = np.maximum(before_m, 0.0) / np.maximum(outward, 1e-9)
        is_through = np.abs(arms @ (-v, u) + after_m * np.sin(turns_rad)) <= 0.5 * self.width_m
        return np.where((before_m >= -ASTRAY_M) & (outward > 1e-9) & is_through, after_m, math.inf)


@dataclass(frozen=True)
class Building:
    """The storeys, flights and lifts of a building, and where each lies in the plane.

    Attributes:
        middle_x_m: the middle of the building along x, in its own frame.
    """

    storeys: tuple[Storey, ...]
    flights: tuple[Flight, ...] = ()
    lifts: tuple[Lift, ...] = ()
    middle_x_m: float = 0.0

    @cached_property
    def layers(self) -> int:
        """The number of storeys and flights."""
        return len(self.storeys) + len(self.flights)

    def layer_of(self, position: Position) -> int:
        """The layer that a position is in, or nearest to."""
        return min(max(math.floor((position[0] - self.middle_x_m) / PITCH_M + 0.5), 0), self.layers - 1)

    def layers_of(self, positions: ArrayLike) -> Ints:
        """:meth:`layer_of` for positions (..., 2), metres: (...) int."""
        x = np.asarray(positions, dtype=np.float64)[..., 0]
        return np.asarray(self._borders_m.searchsorted(x, side="right"))

    @cached_property
    def _borders_m(self) -> Floats:
        return np.asarray(self.middle_x_m + PITCH_M * (np.arange(1, self.layers) - 0.5), dtype=np.float64)

    def place(self, point: Position, layer: int) -> Position:
        """The position of a point of the building's frame in a layer."""
        return point[0] + layer * PITCH_M, point[1]

    def move(self, position: Position, layer: int) -> Position:
        """A position moved straight up or down into a layer."""
        return self.place(position, layer - self.layer_of(position))

    def move_all(self, positions: Floats, layers: Ints) -> Floats:
        """Positions (n, 2) moved straight up or down into some layers (n,): a new array."""
        return np.asarray(positions + np.outer(layers - self.layers_of(positions), (PITCH_M, 0.0)))

    def in_frame(self, position: Position) -> Position:
        """A position in the building's frame."""
        return position[0] - self.layer_of(position) * PITCH_M, position[1]

    def flight_of(self, layer: int) -> Flight | None:
        """Return the flight that forms a layer; None for a storey."""
        return self.flights[layer - len(self.storeys)] if layer >= len(self.storeys) else None

    @cached_property
    def has_steps(self) -> Bools:
        """For each layer, whether it has steps. Wheeled robots can use all other layers."""
        return np.array([False] * len(self.storeys) + [not flight.is_ramp for flight in self.flights])

    def slope_of(self, layer: int) -> float:
        """Return the slope of a layer's flight between its landings, in metres of rise per metre."""
        low_m, high_m = self.heights_m(layer)
        return (high_m - low_m) / self.flights[layer - len(self.storeys)].run_m

    def straight_m(self, gate: Gate) -> float:
        """Return how far the centre line of a flight runs straight behind one of its gates."""
        path = self.flights[gate.flight - len(self.storeys)].path
        return math.dist(*(path[:2] if gate == self.gates_of[gate.flight][0] else path[-2:]))

    def first_steps_m(self, gate: Gate) -> float:
        """Return how far the *first steps* reach behind a gate. A robot in line with the flight sees all of them."""
        return min(self.straight_m(gate), FIRST_STEPS_M)

    def heights_m(self, layer: int) -> tuple[float, float]:
        """The lowest and the highest elevation of a layer."""
        flight = self.flight_of(layer)
        low, high = (layer, layer) if flight is None else (flight.foot, flight.head)
        return self.storeys[low].elevation_m, self.storeys[high].elevation_m

    def turning_ends_m(self, position: Position, others: Sequence[Position]) -> tuple[float, float] | None:
        """Return the elevations of both ends of the flight that a position is on.

        The end at which ``others`` are comes first. The result is None if the flight does not turn, or if ``others``
        are not all at the same end.
        """
        layer = self.layer_of(position)
        if (flight := self.flight_of(layer)) is None or len(flight.path) == 2:
            return None
        foot_m, head_m = self.heights_m(layer)
        storeys = {*map(self.storey_of, others)}
        if storeys == {flight.foot}:
            return foot_m, head_m
        return (head_m, foot_m) if storeys == {flight.head} else None

    def elevations_m(self, positions: ArrayLike) -> Floats:
        """The elevation of the floor or the step at positions (n, 2), metres: (n,) float."""
        points = np.asarray(positions, dtype=np.float64).reshape(-1, 2)
        layers = self.layers_of(points)
        found: Floats = self._lowest_m[layers]
        for layer in {*layers[layers >= len(self.storeys)].tolist()}:
            rows = layers == layer
            low_m, high_m = self.heights_m(layer)
            risen = self.flights[layer - len(self.storeys)].risen(self.along_m(layer, points[rows]))
            found[rows] += risen * (high_m - low_m)
        return found

    def along_m(self, layer: int, positions: Floats) -> Floats:
        """Return the distance of positions (n, 2) from the foot of a layer's flight, along its path: (n,), metres."""
        return self.flights[layer - len(self.storeys)].along_m(positions - (layer * PITCH_M, 0.0))

    @cached_property
    def _lowest_m(self) -> Floats:
        return np.array([self.heights_m(layer)[0] for layer in range(self.layers)])

    @cached_property
    def run_per_rise(self) -> float:
        """The length of all flights as seen from above, for each metre that they rise."""
        rises_m = (np.diff(self.heights_m(layer))[0] for layer in range(len(self.storeys), self.layers))
        return sum(flight.length_m for flight in self.flights) / float(sum(rises_m) or 1.0)

    def storey_of(self, position: Position) -> int:
        """The storey that a position is on. For a position on a flight, this is the storey at the nearer end."""
        layer = self.layer_of(position)
        if (flight := self.flight_of(layer)) is None:
            return layer
        return flight.foot if self.elevations_m([position])[0] < 0.5 * sum(self.heights_m(layer)) else flight.head

    def name_layer(self, layer: int) -> str:
        """Return a layer's name: ``first`` for a storey of that name, ``stairs from ground to first`` for a flight."""
        if (flight := self.flight_of(layer)) is None:
            return self.storeys[layer].name
        kind = "ramp" if flight.is_ramp else "stairs"
        return f"{kind} from {self.storeys[flight.foot].name} to {self.storeys[flight.head].name}"

    @cached_property
    def layer_names(self) -> tuple[str, ...]:
        """The name of each layer, as :meth:`name_layer` gives it."""
        return tuple(map(self.name_layer, range(self.layers)))

    @cached_property
    def gates(self) -> tuple[Gate, ...]:
        """The foot and then the head of each flight."""
        gates = []
        for layer, flight in enumerate(self.flights, len(self.storeys)):
            for storey, (end, onward) in ((flight.foot, flight.path[:2]), (flight.head, flight.path[:-3:-1])):
                length_m = math.dist(end, onward)
                inward = (onward[0] - end[0]) / length_m, (onward[1] - end[1]) / length_m
                gates.append(Gate(storey, layer, end, inward, flight.width_m))
        return tuple(gates)

    @cached_property
    def gates_of(self) -> tuple[tuple[Gate, ...], ...]:
        """The gates of each layer."""
        layers = range(self.layers)
        return tuple(tuple(gate for gate in self.gates if layer in (gate.storey, gate.flight)) for layer in layers)

    def settle(self, position: Position) -> Position:
        """Return a position that a body has just reached, moved into the next layer if it lies beyond a gate."""
        layer = self.layer_of(position)
        for gate in self.gates_of[layer]:
            inside_m, left_m = gate.measure(position, layer)
            beyond_m, other = (inside_m, gate.flight) if layer == gate.storey else (-inside_m, gate.storey)
            if 0.0 < beyond_m <= OVERLAP_M and abs(left_m) <= 0.5 * gate.width_m:
                return position[0] + (other - layer) * PITCH_M, position[1]
        return position

    def follow(self, before: Position, position: Position) -> Position:
        """Return a body's new position in its true layer, even if the pose has jumped.

        ``position`` is given in the layer of ``before``. A body that has left its flight is put on the storey at the
        nearer end of the flight. A body that was in front of a flight, and is now within the area of the steps, is put
        on that flight.
        """
        if (settled := self.settle(position)) != position:
            return settled

        layer = self.layer_of(position)
        if self.flight_of(layer) is not None:
            if shapely.dwithin(self.steps_of(layer), shapely.Point(position), ASTRAY_M):
                return position
            line = shapely.LineString([before, position])
            passed = [one for one in self.gates_of[layer] if line.intersects(one.strip(layer, -0.01, 0.0, ASTRAY_M))]
            return self.place(self.in_frame(position), passed[0].storey if passed else self.storey_of(before))

        for gate in sorted(self.gates_of[layer], key=lambda one: math.dist(one.at(layer), before)):
            there = self.place(self.in_frame(position), gate.flight)
            is_in_front = gate.measure(before, layer)[0] <= 0.0 and math.dist(gate.at(layer), before) <= JUMPS_M
            if is_in_front and shapely.contains_xy(self.steps_of(gate.flight), *there):
                return there
        return position

    def step_on(self, position: Position) -> Position:
        """Return a position on a storey, moved onto a flight of that storey if it lies in the flight's stairwell."""
        layer = self.layer_of(position)
        for gate in sorted(self.gates_of[layer], key=lambda one: math.dist(one.at(layer), position)):
            there = position[0] + (gate.flight - layer) * PITCH_M, position[1]
            if layer == gate.storey and shapely.contains_xy(self.steps_of(gate.flight), *there):
                return there
        return position

    def settle_all(self, positions: Floats) -> Floats:
        """:meth:`settle` for positions (n, 2): a new array."""
        settled = positions.copy()
        layers = self.layers_of(positions)
        for layer in np.unique(layers).tolist():
            for gate in self.gates_of[layer]:
                other, sign = (gate.flight, 1.0) if layer == gate.storey else (gate.storey, -1.0)
                arms = positions - gate.at(layer)
                u, v = gate.inward
                beyond_m = sign * (arms @ (u, v))
                has_crossed = (
                    (beyond_m > 0.0) & (beyond_m <= OVERLAP_M) & (np.abs(arms @ (-v, u)) <= 0.5 * gate.width_m)
                )
                settled[has_crossed, 0] += (other - layer) * PITCH_M
        return settled

    def mirror(self, points: Floats, layer: int) -> Floats:
        """Return points (..., 2), with those just beyond a gate of ``layer`` moved into that layer.

        A body in the layer meets the points there. Returns the same array if no point lies in a neighbouring layer.
        """
        mirrored = points
        layers = self.layers_of(points)
        for gate in self.gates_of[layer]:
            other = gate.flight if layer == gate.storey else gate.storey
            if (is_there := layers == other).any():
                arms = points - gate.at(other)
                u, v = gate.inward
                is_there &= (np.abs(arms @ (u, v)) <= OVERLAP_M) & (np.abs(arms @ (-v, u)) <= 0.5 * gate.width_m)
                mirrored = np.where(is_there[..., None], points + np.array([(layer - other) * PITCH_M, 0.0]), mirrored)
        return mirrored

    def across_gates(self, shapes: Sequence[shapely.Geometry]) -> list[BaseGeometry]:
        """The parts of some shapes that lie where two layers overlap, each moved into the other of these layers."""
        moved = []
        for gate in self.gates if len(shapes) else ():
            for layer, other in ((gate.storey, gate.flight), (gate.flight, gate.storey)):
                parts = shapely.get_parts(shapely.intersection(shapes, gate.strip(layer, -OVERLAP_M, OVERLAP_M)))
                moved += [translate(part, (other - layer) * PITCH_M) for part in parts if part.area > 0.0]
        return moved

    def as_seen_from(self, anchor: Position, positions: Floats) -> Floats:
        """Return positions (n, 2) moved into the layer of an anchor; metres.

        Each position keeps its direction from the anchor. It is shifted outwards until its distance in the plane equals
        its true distance in space.
        """
        arms = all_beside(positions, anchor) - anchor
        level_m = np.maximum(np.hypot(*arms.T), 1e-9)
        rises_m = self.elevations_m(positions) - self.elevations_m([anchor])
        arms[level_m <= 1e-9] = 1e-9, 0.0
        return np.asarray(anchor + arms * (np.hypot(level_m, rises_m) / level_m)[:, None])

    def distance_m(self, one: Position, other: Position) -> float:
        """The distance in space between two positions."""
        if self.layer_of(one) == self.layer_of(other) < len(self.storeys):
            return math.dist(one, other)
        return math.hypot(step_m(one, other), *np.diff(self.elevations_m([one, other])).tolist())

    def steps_of(self, layer: int) -> shapely.Geometry:
        """Return the area that a layer's flight covers between its gates, in the plane."""
        return self._steps[layer - len(self.storeys)]

    @cached_property
    def _steps(self) -> list[shapely.Geometry]:
        return [translate(one.outline(), layer * PITCH_M) for layer, one in enumerate(self.flights, len(self.storeys))]

    def cabins(self, lift: Lift) -> list[shapely.Polygon]:
        """The cabin of a lift on each of its storeys, in the plane."""
        return [shapely.Polygon([self.place(corner, storey) for corner in lift.outline]) for storey in lift.storeys]
