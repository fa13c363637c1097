"""Grows and cuts the person's feasible set in a building: through gates and lifts, and by ranges in every layer.

:mod:`planning.building` has the layers, and the gates between them.

A range z gives an upper bound, whatever ceilings are between: 3D distance <= z + error bound. So each layer keeps a
disc, which is smaller the farther the layer is above or below the radio. A range bounds the distance from below only in
the radio's own layer, and on the straight run of a flight that the radio looks along.

If walls are known to block the signal, an answer also proves a line of sight.

Layers overlap at a gate. A region holds each position only once, in the layer on whose side of the gate it lies.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Final

import numpy as np
import shapely

from agents.belief.locating.one_sided_set import (
    AROUND,
    SIMPLER_M,
    OneSidedSteps,
    RangedRegion,
    areas,
    disc,
    within_disc,
)
from agents.belief.locating.walkable_ground import widened
from estimation.measurements.learned_bounds import LearnedBounds
from planning.building import CLEAR_M, OVERLAP_M, Gate
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.environment.sight_across import LANDING_M
from protocol.messages import Point

ANTENNAS_M: Final = 1.5
"""The heights of a radio and of a tag above their floors differ by at most this much, unless more is stated."""

SEAM_M: Final = 1e-3
"""In each layer, a region reaches this far beyond a gate. Otherwise rounding could exclude a person who stands exactly
on the gate."""


class StoreySteps(OneSidedSteps):
    """Computes the next region from the last, in a building.

    Args:
        room, certain, margin_m, stated: as for :class:`OneSidedSteps`.
        seen_from: returns all that a radio near a position may see in its layer; None if ranges pass walls.
        rise_m: as :attr:`agents.core.briefing.Ranging.rise_m`.
    """

    def __init__(
        self,
        room: Environment,
        certain: Environment,
        margin_m: float,
        stated: LearnedBounds,
        seen_from: Callable[[Point], shapely.Geometry] | None = None,
        rise_m: float = 0.0,
    ) -> None:
        super().__init__(room, certain, margin_m, stated)
        self._rise_m = rise_m
        self._antennas_m = max(rise_m, ANTENNAS_M)
        assert room.building is not None
        self._building = room.building
        self._seen_from = seen_from
        self._floors = {room.building.layer_of((float(one.outer[0, 0]), 0.0)): one.polygon for one in room.layers}
        self._cabins = [
            [areas(room.free_part(cabin)) for cabin in room.building.cabins(lift)] for lift in room.building.lifts
        ]

    def as_met(self, shape: shapely.Geometry) -> shapely.Geometry:
        """Copy the parts of a region near gates into the other layer, so that robots on both sides keep clear."""
        mirrored = self._building.across_gates([shape])
        return areas(shapely.union_all([shape, *mirrored])) if mirrored else shape

    def leap(self, held: RangedRegion, distance_m: float) -> RangedRegion:
        """Grow a region by a horizontal distance without regard to walls, in every layer that the person can reach."""
        parts = self._by_layer(held.shape)
        near = widened(
            shapely.convex_hull(shapely.union_all([self._moved(part, -index) for index, part in parts.items()])),
            distance_m,
        )

        # Search the layers that gates and lifts within that distance lead to.
        reached = set(parts)
        onward = list(parts)
        while onward:
            layer = onward.pop()
            nexts = [
                other
                for gate, other in self._gates_of(layer)
                if shapely.intersects(near, gate.strip(0, -SEAM_M, SEAM_M))
            ]
            for lift in self._building.lifts:
                nexts += (
                    lift.storeys
                    if layer in lift.storeys and shapely.intersects(near, shapely.Polygon(lift.outline))
                    else ()
                )
            onward += [other for other in dict.fromkeys(nexts) if other not in reached]
            reached.update(nexts)

        floors = [(self._moved(near, layer), self._floors[layer]) for layer in sorted(reached & self._floors.keys())]
        return replace(held, shape=self._settle(_joined([shapely.intersection(*pair) for pair in floors])))

    def _step(self, shape: shapely.Geometry, distance_m: float) -> shapely.Geometry:
        if distance_m <= 0.0:
            return shape
        step = super()._step
        grown = self._settle(_joined([step(part, distance_m) for part in self._by_layer(shape).values()]))
        ridden = [cabin for cabins in self._cabins if shapely.intersects(cabins, grown).any() for cabin in cabins]
        return areas(shapely.union_all([grown, *ridden])) if ridden else grown

    def _settle(self, shape: shapely.Geometry) -> shapely.Geometry:
        """Move the parts of a region that have grown across a gate into the layer on the other side."""
        crossed = []
        for layer, part in self._by_layer(shape).items():
            for gate, other in self._gates_of(layer):
                sign = 1.0 if layer == gate.storey else -1.0
                beyond = gate.strip(layer, -sign * SEAM_M, sign * (OVERLAP_M + SEAM_M), SEAM_M)
                if shapely.intersects(part, beyond):
                    shape = shapely.difference(
                        shape, gate.strip(layer, sign * SEAM_M, sign * (OVERLAP_M + SEAM_M), SEAM_M)
                    )
                    if other in self._floors:
                        moved = self._moved(areas(shapely.intersection(part, beyond)), other - layer)
                        crossed.append(areas(shapely.intersection(moved, self._floors[other])))
        return areas(shapely.union_all([shape, *crossed])) if crossed else shape

    def _floor_within(self, anchor: Point, most_m: float) -> shapely.Geometry:
        return self._settle(self._within(self._room.polygon, anchor, most_m, 0.0))

    def _within(self, shape: shapely.Geometry, anchor: Point, most_m: float, moved_m: float) -> shapely.Geometry:
        building = self._building
        kept = []
        elevation_m = float(building.elevations_m([anchor])[0])
        for layer, part in self._by_layer(shape).items():
            low_m, high_m = building.heights_m(layer)
            apart_m = max(max(low_m - elevation_m, elevation_m - high_m) - self._antennas_m, 0.0)
            if most_m <= apart_m:
                continue
            centre = building.move(anchor, layer)
            part = within_disc(part, centre, math.sqrt(most_m**2 - apart_m**2) + moved_m)
            kept.append(part if self._seen_from is None else self._in_sight(part, layer, anchor, moved_m))
        return _joined(kept)

    def _in_sight(self, part: shapely.Geometry, layer: int, anchor: Point, moved_m: float) -> shapely.Geometry:
        """The positions of ``part`` that the radio may see. ``part`` is the part of a region in ``layer``."""
        assert self._seen_from is not None
        own = self._building.layer_of(anchor)
        if layer == own:
            return areas(shapely.intersection(part, widened(self._seen_from(anchor), moved_m + self._stated_m)))
        if np.ptp([*self._building.heights_m(own), *self._building.heights_m(layer)]) < ANTENNAS_M:
            return part  # a few steps need not hide anybody

        gates = self._building.gates_of
        seen = []
        for near in gates[own]:
            looks_along = own == near.flight or math.dist(anchor, near.at(own)) <= LANDING_M + self._stated_m
            if layer == near.flight:
                if looks_along:
                    return part
                seen.append(widened(near.strip(layer, 0.0, OVERLAP_M), moved_m + SIMPLER_M))
            elif looks_along:
                seen += [self._beyond(far, anchor, moved_m) for far in gates[layer] if far.flight == near.flight]
        return areas(shapely.intersection(part, shapely.union_all(seen)))

    def _beyond(self, gate: Gate, anchor: Point, moved_m: float) -> shapely.Geometry:
        """The part of a storey that a radio may see through a gate. The radio is on the flight, or at its other end."""
        inside_m, left_m = gate.measure(anchor, self._building.layer_of(anchor))
        looks_m = LANDING_M + self._stated_m if inside_m > OVERLAP_M + self._stated_m else CLEAR_M
        half_m = 0.5 * gate.width_m

        corners = [(-2.0 * looks_m, 0.0)]
        for side in (1.0, -1.0):  # each end of the gate, and a point far along the outermost ray that passes it
            ray_rad = math.atan2(max(half_m + self._stated_m - side * left_m, 0.0), max(inside_m - self._stated_m, 0.0))
            far = -2.0 * looks_m * math.cos(ray_rad), side * (half_m + 2.0 * looks_m * math.sin(ray_rad))
            corners += [(0.0, side * half_m), far]

        wedge = shapely.convex_hull(shapely.multipoints([gate.at(gate.storey, *corner) for corner in corners]))
        return widened(shapely.intersection(wedge, disc(gate.at(gate.storey), AROUND * looks_m)), moved_m + SIMPLER_M)

    def _without_near(
        self, shape: shapely.Geometry, anchor: Point, range_m: float, bound_m: float, clear_m: float
    ) -> shapely.Geometry:
        own = self._building.layer_of(anchor)
        parts = self._by_layer(shape)
        slack_m = bound_m + self._longer_m
        if own in parts:
            level_m = self._level_m(own, range_m - slack_m, is_straight=False) + slack_m
            parts[own] = super()._without_near(parts[own], anchor, level_m, bound_m, clear_m)

        # The radio may also look along the first run of a flight.
        for gate, flight in self._gates_of(own):
            least_m = self._level_m(flight, range_m - slack_m, is_straight=True)
            if own == gate.storey and flight in parts and least_m > 0.0 and (view := self._look_along(gate, anchor)):
                near = shapely.intersection(view, disc(self._building.move(anchor, flight), least_m))
                parts[flight] = areas(shapely.difference(parts[flight], near))
        return _joined([*parts.values()])

    def _level_m(self, layer: int, range_m: float, *, is_straight: bool) -> float:
        """The least horizontal distance that agrees with a range along a layer.

        ``is_straight`` says that the line from the radio to the person passes no turn of the stairs.
        """
        if (flight := self._building.flight_of(layer)) is None or range_m <= 0.0:
            return range_m

        rise_m = float(np.diff(self._building.heights_m(layer))[0])
        # The height difference h of the antennas is already removed from the range.
        # Stairs that rise by r add r² + 2 r h to the square of the range.
        level_m = math.sqrt(max(range_m**2 - rise_m * (rise_m + 2.0 * self._rise_m), 0.0))

        # Over a horizontal distance d, r <= slope * d + saved_m. A straight line cuts across the turns of the stairs,
        # and saved_m is the rise of the steps that it skips.
        slope = self._building.slope_of(layer)
        saved_m = 0.0 if is_straight else slope * (len(flight.path) - 2) * flight.width_m
        lifted_m = slope * (saved_m + self._rise_m)
        stretch = math.hypot(1.0, slope)
        left_m2 = max(range_m**2 - saved_m * (saved_m + 2.0 * self._rise_m), 0.0)
        return max(level_m, (math.sqrt(left_m2 + (lifted_m / stretch) ** 2) - lifted_m / stretch) / stretch)

    def _look_along(self, gate: Gate, anchor: Point) -> shapely.Geometry | None:
        """What a radio on a storey surely sees of a flight before its first turn; None if not in front of the gate."""
        flight = self._building.flight_of(gate.flight)
        inside_m, left_m = gate.measure(anchor, gate.storey)
        assert flight is not None
        half_m = 0.5 * gate.width_m - self._margin_m - SIMPLER_M
        if half_m <= 0.0 or inside_m > 0.0 or math.hypot(inside_m, left_m) > LANDING_M - self._margin_m:
            return None

        eye = pulled_inside(self._certain, [anchor])[0]
        if not np.all(self._certain.line_of_sight(eye, [gate.at(gate.storey, 0.0, side * half_m) for side in (-1, 1)])):
            return None

        run_m = self._building.straight_m(gate) - 0.5 * gate.width_m * (len(flight.path) > 2)
        if abs(left_m) <= half_m:
            return gate.strip(gate.flight, -SEAM_M, run_m + SEAM_M)

        # From beside the flight, the radio sees a fan through the gate.
        spread = run_m / max(-inside_m, SEAM_M)
        corners = [(0.0, -half_m), (0.0, half_m)]
        corners += [(run_m, side_m + spread * (side_m - left_m)) for side_m in (half_m, -half_m)]
        fan = shapely.Polygon([gate.at(gate.flight, *corner) for corner in corners])
        return shapely.intersection(fan, gate.strip(gate.flight, -SEAM_M, run_m, SEAM_M))  # not the run beside it

    def _moved(self, shape: shapely.Geometry, layers: int) -> shapely.Geometry:
        """Shift a region by a number of layers. Rounding may let its outline touch itself, which is repaired."""
        moved = shapely.transform(shape, lambda points: points + self._building.place((0.0, 0.0), layers))
        return moved if shapely.is_valid(moved) else areas(shapely.make_valid(moved, method="structure"))

    def _gates_of(self, layer: int) -> Iterator[tuple[Gate, int]]:
        """Each gate of a layer, with the layer on its other side."""
        return ((gate, gate.flight if layer == gate.storey else gate.storey) for gate in self._building.gates_of[layer])

    def _by_layer(self, shape: shapely.Geometry) -> dict[int, shapely.Geometry]:
        """Layer → the part of a region in it, if there is any."""
        parts = shapely.get_parts(shape)
        parts = parts[~shapely.is_empty(parts)]
        layers = self._building.layers_of(shapely.bounds(parts)[:, :2])
        return {layer: _joined([*parts[layers == layer]]) for layer in np.unique(layers).tolist()}


def _joined(shapes: list[shapely.Geometry]) -> shapely.Geometry:
    """Join regions that do not overlap into one geometry."""
    parts = [part for shape in shapes for part in shapely.get_parts(areas(shape)) if not part.is_empty]
    return parts[0] if len(parts) == 1 else shapely.MultiPolygon(parts)
