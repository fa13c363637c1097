"""The floor as the team believes it to be, in one revision, with the tables that planning derives from it."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property, lru_cache
from typing import TYPE_CHECKING

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.environment.certain_sight import certain_sight
from planning.environment.inflation import NothingLeft
from planning.world.corrected_floor import CorrectedFloor, floor_like
from planning.world.door_radii import DoorRadii
from planning.world.zones import NO_ZONES, Zones

if TYPE_CHECKING:
    from planning.placements.compiled_map import CompiledMap

_certain_sight = lru_cache(maxsize=2)(certain_sight)
"""A command makes several worlds of one floor. They share the map for sight, and all that is derived from it."""


@dataclass(frozen=True, eq=False)
class World:
    """An immutable floor. A changed floor is a new ``World``, so no table that is derived from this one can go stale.

    Attributes:
        free: the floor that is known to be free for sight. Links are promised only here. If the plan has see-through
            areas, this is the plan's map for lines of sight, and the plan itself becomes ``passable``.
        anchor: metres, map frame. Where grown walls cut the floor into parts, the part with this position counts.
        revision: epoch and number; a later belief has a greater one. (0, 0) is the plan.
        passable: the part of ``free`` where wheels can go; None if that is all of it. It excludes obstacles that
            stop only wheels, and the cabins of lifts. It also excludes walls of the plan that scanners see through,
            unless an operator has opened them.
        frontier: (f, 2, 2) float: the borders of a revised floor beyond which nothing is known.
        guessed: ``free`` and some metres behind its frontier; None if it has none.
        found: the pieces of floor that scanners have added to the plan.
        corrected: the shapes that a revised floor is made of; None for the plan.
        zones: the mission's zones. They are the same in every revision.
    """

    free: Environment
    anchor: tuple[float, float]
    revision: tuple[int, int] = (0, 0)
    passable: Environment | None = None
    frontier: Floats = field(default_factory=lambda: np.empty((0, 2, 2)))
    guessed: Environment | None = None
    found: tuple[BaseGeometry, ...] = ()
    corrected: CorrectedFloor | None = None
    zones: Zones = NO_ZONES
    _sights: dict[tuple[float, bool], Environment] = field(default_factory=dict, init=False, repr=False)
    _spaces: list[CompiledMap] = field(default_factory=list, init=False, repr=False)

    def __post_init__(self) -> None:
        if self.free.see_through:
            object.__setattr__(self, "free", self.free.in_sight)
        if self.passable is None:
            object.__setattr__(self, "passable", self.free.walkable)
        floor = self.passable or self.free
        if isinstance(floor, BuildingFloor) and floor.building.lifts:
            object.__setattr__(self, "passable", floor.without_lifts())

    def with_zones(self, zones: Zones) -> World:
        """The same floor with a mission's zones."""
        return self if zones.polygons == self.zones.polygons else replace(self, zones=zones)

    @cached_property
    def barriers(self) -> Floats:
        """The segments (b, 2, 2) on which a robot could cross into a keep-out zone; metres, map frame."""
        return self.zones.find_barriers(self.passable or self.free)

    def _beside_barriers(self, within_m: float) -> BaseGeometry:
        """The area that may be within a distance of a barrier, given the error of a robot's pose."""
        lines = shapely.MultiLineString(list(self.barriers))
        return shapely.buffer(lines, within_m + self.zones.unsure_m, cap_style="square", join_style="mitre")

    @cached_property
    def drivable(self) -> Environment | None:
        """The part of ``free`` where robots may drive: ``passable`` without keep-out zones. None if that is all of it.

        Raises:
            InvalidEnvironment: a zone leaves no floor at the anchor.
        """
        if self.zones.keep_out.is_empty:
            return self.passable

        floor = self.passable or self.free
        barred = shapely.union(self.zones.keep_out, self._beside_barriers(0.0))
        return floor_like(floor, shapely.difference(floor.polygon, barred), self.anchor)

    @property
    def is_revised(self) -> bool:
        """Whether this floor differs from the plan."""
        return self.revision != (0, 0)

    @property
    def possible(self) -> Environment:
        """The area that is not known to be wall. Ranges and radio may pass here."""
        return self.free.unwalled or self.free

    @property
    def likely(self) -> Environment:
        """The floor on which the person is expected to walk. Forecasts and guesses use it, but no guarantee does."""
        return self.guessed or self.free

    def sight(self, margin_m: float, *, drivable: bool = False) -> Environment:
        """The map in which a line of sight still holds if each of its ends is off by up to ``margin_m``.

        With ``drivable``, the map also lacks the obstacles that block only wheels, and the keep-out zones.

        Raises:
            NothingLeft: the margin leaves no room at the anchor.
        """
        floor = (self.drivable or self.free) if drivable else self.free
        key = margin_m, floor is self.free
        if key not in self._sights:
            self._sights[key] = _certain_sight(floor, margin_m, tuple(self.anchor))
        return self._sights[key]

    @cached_property
    def on_wheels(self) -> Environment:
        """The part of ``passable`` for robots that do not climb stairs."""
        floor = self.passable or self.free
        return floor.without_flights() if isinstance(floor, BuildingFloor) else floor

    def lanes(self, radii: DoorRadii, clear_radius_m: float) -> BaseGeometry | None:
        """The lanes through narrow doors for a team's robots of one clear radius, metres; None if there are none."""
        if not radii.sizes:
            return None
        from planning.world.door_lanes import door_lanes  # imported late: it loads scipy, which a review does not need

        floor = self.drivable or self.free
        lanes = door_lanes(floor, radii.lanes(clear_radius_m))
        if self.found and radii.scanned and (tried := door_lanes(floor, radii.scanned.lanes(clear_radius_m))):
            near = shapely.union_all(self.found).buffer(2.0 * clear_radius_m, quad_segs=2)
            lanes = shapely.union_all([lanes, tried.intersection(near)])
        if lanes is None or self.zones.keep_out.is_empty:
            return lanes

        # A scanner cannot measure a passage beside a zone, so a robot needs its whole margin there.
        return shapely.difference(lanes, self._beside_barriers(clear_radius_m))

    def space(self, radius_m: float, start: tuple[float, float]) -> CompiledMap:
        """Where the centre of a disc of this radius can go from a start (metres, map frame), with its shortest paths.

        All starts in the same part of the floor share one result. If the floor is revised, or the start lies in
        unexplored space, the part with the anchor is taken. A disc may go anywhere in :attr:`likely`.
        """
        is_elsewhere = self.is_revised or (self.free.unwalled is not None and not self.free.contains([start])[0])
        for known in self._spaces:
            if known.radius_m == radius_m and (
                known.containing == self.anchor if is_elsewhere else known.free.contains([start])[0]
            ):
                return known

        # Imported late: it loads the planners, which a review does not need.
        from planning.placements.compiled_map import CompiledMap

        walkable = self.free.walkable
        space = CompiledMap(
            walkable or self.likely, radius_m=radius_m, containing=self.anchor, is_passing=self.is_revised
        )
        with suppress(NothingLeft):
            if is_elsewhere or space.free.contains([start])[0]:
                self._spaces.append(space)
                return space

        space = CompiledMap(walkable or self.free, radius_m=radius_m, containing=start)
        self._spaces.append(space)
        return space
