"""Keeps the feasible set of a person whose tag answers through walls and through their body, and then reads too long.

The *bound* of a range is the most by which it can be too short.

A range z from a radio gives two constraints. First, distance <= z + bound. Second, if the radio sees the person,
distance >= z - bound - longer_m. Here :attr:`agents.core.briefing.Ranging.longer_m` is the tag's extra error in line of
sight. So the set is cut to an outer disc. Of an inner disc, the part that the radio surely sees is removed. Walls add
at most :data:`WALLS_M` to a range, so positions nearer than z - bound - longer_m - WALLS_M are removed even if they are
hidden. An answer proves no sight, and silence changes nothing. Obstacles that the floor plan lacks hide the person too,
so the inner disc ends at the nearest such obstacle (:mod:`agents.belief.locating.things_between`).

Most hidden positions agree with such ranges. They stay out of the set only because the person cannot have walked there.
So the set is one region of free space, which grows around walls at every step, and never through them.

These errors have no strict bound. A range that is too long for the whole set counts only as an upper bound. The set
begins again if that keeps happening, or if a range is too short for the whole set.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from functools import lru_cache, partial
from typing import Final, Protocol, cast

import numpy as np
import shapely
from numpy.typing import ArrayLike

from agents.belief.locating.target_set import TargetSet, describe
from agents.belief.locating.walkable_ground import WalkableGround, widened
from agents.belief.locating.walked_region import WalkedRegion
from estimation.measurements.learned_bounds import LearnedBounds
from estimation.measurements.range_log import TimedRange
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.environment.visible_region import visible_region
from planning.segments import measure_from
from protocol.messages import Point

CACHE_SIZE: Final = 1024
"""Size of the caches of updates and walks. The same ranges are processed several times: a peer replays them when it
compacts its log, and all peers of a simulation replay them one after another."""

WALLS_M: Final = 4.5
"""Greatest extra length that walls are assumed to add to a range. Among 6,473 published ranges without line of sight,
the greatest error is 5.1 m."""

STRIDE_M: Final = 0.5
"""A walk is computed in steps of this length, short enough not to lead through walls."""

LEAST_WALK_M: Final = 0.05
"""A walk shorter than this does not grow the region, but is added to the bound of the next range. This saves work,
because the ranges of one period arrive milliseconds apart."""

SIMPLER_M: Final = 0.01
"""Tolerance by which the outline is simplified before each step of a walk. The tolerance is added to the step."""

LONG_WALK_M = 60.0
"""A walk that is longer than this is computed without regard to walls, which then hardly matter any more."""

SHORT_WALK_M = 1.5
"""Replaces :data:`LONG_WALK_M` while the host is short of processor time."""

SLIVER_SHARE = 0.25
"""A range's lower bound is ignored if only a sliver of the set would remain. A *sliver* is smaller than this share of
the set, and smaller than :data:`SLIVER_M2`."""

SLIVER_M2 = 0.5
"""Greatest area of a sliver. A range that leaves only a sliver is probably an outlier. Trusting it is risky: once the
set has lost a person who walks at top speed, it takes long to reach the person again."""

MISFITS = 3
"""A *misfit* is a range that is too long for the whole set. The set begins again when this many of the last sixteen
ranges were misfits."""

MISFIT_MASK = 0xFFFF
"""Bit mask that keeps the last sixteen ranges in :attr:`RangedRegion.misfits`."""

_OUTWARDS: Final = np.array([-1.0, -1.0, 1.0, 1.0])
"""The directions in which the bounds of a box move when it grows."""

_SIDES: Final = 48
_CIRCLE: Final = np.array([(math.cos(n * math.tau / _SIDES), math.sin(n * math.tau / _SIDES)) for n in range(_SIDES)])
AROUND: Final = 1.0 / math.cos(math.pi / _SIDES)
"""Multiply a radius by this factor so that the polygon of :func:`disc` contains the whole circle."""


@dataclass(frozen=True, slots=True, eq=False)
class RangedRegion:
    """The positions that agree with the ranges. It is never changed, so its identity serves as a cache key."""

    shape: shapely.Geometry
    """Polygons in free space; metres, map frame."""
    misfits: int = 0
    """One bit for each of the last ranges: 1 if the range was too long for the whole region. Bit 0 is the newest."""
    restarts: int = 0
    """How often the set has begun again."""


class OneSidedSteps:
    """Computes the next region from the last, on one map. All sets on that map share one instance and its caches.

    Args:
        room: where the centre of the person can be.
        certain: where lines of sight hold although poses are uncertain.
        margin_m: by how much ``certain`` is smaller than the map.
        stated: has the bounds of a range, and the error of the poses.
    """

    def __init__(self, room: Environment, certain: Environment, margin_m: float, stated: LearnedBounds) -> None:
        self._room = room
        self._ground = WalkableGround(room)
        self._certain = certain
        self._margin_m = margin_m
        self._stated_m = stated.bound_m + stated.pose_error_m
        self._longer_m = stated.longer_m
        self.taken = lru_cache(CACHE_SIZE)(self._taken)
        """Cached :meth:`_taken`: takes one range into a region."""
        self._strides = lru_cache(CACHE_SIZE)(self._stride)
        self.walk = lru_cache(CACHE_SIZE)(self._walk)
        """A region and a length → where the person can be after a walk of at most this length from there."""
        self.sketch = lru_cache(CACHE_SIZE)(lambda held, walked_m: describe(self.walk(held, walked_m)))

    def _taken(
        self, held: RangedRegion | None, walked_m: float, anchor: Point, range_m: float, bound_m: float, clear_m: float
    ) -> tuple[RangedRegion | None, float]:
        """The region after a range, and the walked distance that is not yet included in that region.

        ``walked_m`` is how far the person may have walked since ``held``. The other arguments are those of
        :meth:`OneSidedSet.measure`.
        """
        if held is None:
            return self._begin(anchor, range_m, bound_m, clear_m, 0), 0.0

        # Grow the region by the walk. Then cut it by the range's upper bound, and by its lower bound.
        shape, left_m = (held.shape, walked_m) if walked_m < LEAST_WALK_M else (self.walk(held, walked_m), 0.0)
        misfits = held.misfits << 1 & MISFIT_MASK
        within = self._within(shape, anchor, range_m + bound_m, left_m)
        if not shapely.is_empty(within):
            rest = self._without_near(within, anchor, range_m, bound_m + left_m, clear_m)
            if not shapely.is_empty(rest):
                is_sliver = shapely.area(rest) < min(SLIVER_M2, SLIVER_SHARE * shapely.area(within))
                return RangedRegion(within if is_sliver else rest, misfits, held.restarts), left_m
            if (misfits | 1).bit_count() < MISFITS:
                return RangedRegion(within, misfits | 1, held.restarts), left_m

        # The range contradicts the region.
        begun = self._begin(anchor, range_m, bound_m, clear_m, held.restarts + 1)
        return (held, walked_m) if begun is None else (begun, 0.0)

    def _begin(
        self, anchor: Point, range_m: float, bound_m: float, clear_m: float, restarts: int
    ) -> RangedRegion | None:
        """The region that a single range allows; None if it contains no free space.

        After a contradiction (``restarts`` > 0), only the range's upper bound is used.
        """
        shape = self._floor_within(anchor, range_m + bound_m)
        if not restarts:
            rest = self._without_near(shape, anchor, range_m, bound_m, clear_m)
            shape = shape if shapely.is_empty(rest) else rest
        return None if shapely.is_empty(shape) else RangedRegion(shape, 0, restarts)

    def _floor_within(self, anchor: Point, most_m: float) -> shapely.Geometry:
        """All free positions within ``most_m`` of an anchor."""
        return areas(self._room.free_part(disc(anchor, AROUND * most_m)))

    def _within(self, shape: shapely.Geometry, anchor: Point, most_m: float, moved_m: float) -> shapely.Geometry:
        """The part of a region within ``most_m`` of an anchor, or within ``moved_m`` of such a position."""
        return within_disc(shape, anchor, most_m + moved_m)

    def as_met(self, shape: shapely.Geometry) -> shapely.Geometry:
        """The region in the form that robots keep clear of. On a single floor it is unchanged."""
        return shape

    def _without_near(
        self, shape: shapely.Geometry, anchor: Point, range_m: float, bound_m: float, clear_m: float
    ) -> shapely.Geometry:
        """Remove the positions from a region that are too near to the anchor to agree with a range."""
        least_m = range_m - bound_m - self._longer_m
        moved_m = max(bound_m - self._stated_m, 0.0)
        if least_m <= 0.0 or (nearest_m := shapely.distance(shape, shapely.points(anchor))) > least_m:
            return shape

        # The nearest positions are excluded even if they are hidden, because walls add at most WALLS_M.
        if nearest_m < least_m - WALLS_M:
            shape = areas(shapely.difference(shape, disc(anchor, least_m - WALLS_M)))
        if (least_m := min(least_m, clear_m - moved_m)) <= nearest_m or shapely.is_empty(shape):
            return shape

        # In the rest of the disc, only positions that the radio surely sees are excluded.
        x, y = pulled_inside(self._certain, [anchor])[0].tolist()
        if math.dist(anchor, (x, y)) > self._margin_m + SIMPLER_M:
            return shape  # the radio is in unexplored space, whose walls nobody knows
        seen = visible_region(self._certain, (x, y))
        if not shapely.intersects(seen, shape):
            return shape
        inner = disc(anchor, least_m)
        near = areas(shapely.intersection(shape, inner))
        if shapely.is_empty(near):
            return shape

        # The person may have answered from a hidden position, and have stepped into sight since.
        answered = self._room.free_part(shapely.box(*(shapely.bounds(near) + moved_m * _OUTWARDS)))
        hidden = shapely.difference(areas(answered), shapely.buffer(seen, self._margin_m + SIMPLER_M, quad_segs=2))
        return areas(shapely.difference(shape, shapely.difference(inner, widened(hidden, moved_m))))

    def _walk(self, held: RangedRegion, distance_m: float) -> shapely.Geometry:
        if distance_m > LONG_WALK_M:
            return self.leap(held, distance_m).shape
        strides = int(distance_m / STRIDE_M)
        return self._step(self._strides(held, strides), distance_m - strides * STRIDE_M)

    def leap(self, held: RangedRegion, distance_m: float) -> RangedRegion:
        """Grow a region by a distance without regard to walls, and keep the part in free space."""
        near = widened(shapely.convex_hull(held.shape), distance_m)
        return replace(held, shape=areas(self._room.free_part(near)))

    def _stride(self, held: RangedRegion, strides: int) -> shapely.Geometry:
        return self._step(self._strides(held, strides - 1), STRIDE_M) if strides else held.shape

    def _step(self, shape: shapely.Geometry, distance_m: float) -> shapely.Geometry:
        if distance_m <= 0.0:
            return shape
        return areas(self._ground.walked(shapely.simplify(shape, SIMPLER_M), distance_m + SIMPLER_M))


class _Sight(Protocol):
    """The attributes of :class:`agents.belief.locating.sighted_set.AgentSight` that a set reads."""

    since_s: float
    room: Environment
    stated: LearnedBounds
    one_sided: OneSidedSteps


class OneSidedSet:
    """The feasible set of one peer. The log of shared ranges calls its methods to replay ranges.

    Args:
        sight: has the map, and the cached steps on it.
        held: the region to start from; None before the first range.
        walked_m: how far the person may have walked since.
    """

    def __init__(self, sight: _Sight, held: RangedRegion | None = None, walked_m: float = 0.0) -> None:
        self._sight = sight
        self.held = held
        self.walked_m = walked_m

    def __deepcopy__(self, memo: object) -> OneSidedSet:
        return OneSidedSet(self._sight, self.held, self.walked_m)

    @property
    def radios(self) -> LearnedBounds:
        """The stated errors of the radios. Nothing is learned, because the errors depend on the person's position."""
        return self._sight.stated

    def doubt_walls(self, sight: _Sight) -> None:
        """Begin again if a newer map has dropped doubtful walls. A wrong wall may have made the set wrong."""
        if sight.since_s > self._sight.since_s:
            self._sight = sight
            self.held = None
            self.walked_m = 0.0

    def take(self, record: TimedRange, bound_m: float | tuple[float, float]) -> None:
        """Take a range into account."""
        self.measure(record.anchor, record.range_m, bound_m, record.clear_m)

    def measure(
        self, anchor_xy: ArrayLike, range_m: float, bound_m: float | tuple[float, float], /, clear_m: float = math.inf
    ) -> None:
        """Take a range into account. All lengths are metres.

        Args:
            anchor_xy: (2,), where it was measured; map frame.
            range_m: its length.
            bound_m: by how much it may be too short.
            clear_m: beyond this distance, an obstacle that the floor plan lacks may hide the person.
        """
        x, y = np.asarray(anchor_xy, dtype=np.float64).tolist()
        most_m = max(bound_m) if isinstance(bound_m, tuple) else bound_m
        taken = self._sight.one_sided.taken
        self.held, self.walked_m = taken(self.held, self.walked_m, (x, y), range_m, most_m, clear_m)

    def predict(self, distance_m: float, /) -> None:
        """Let the person move by up to this distance; without effect before the first range."""
        if self.held is not None:
            self.walked_m += distance_m

    def hurry(self) -> None:
        """Save processor time: grow the region through walls, unless the walk since the last range is short."""
        if self.held is not None and self.walked_m > SHORT_WALK_M:
            self.held = self._sight.one_sided.leap(self.held, self.walked_m)
            self.walked_m = 0.0

    @property
    def started(self) -> bool:
        """Whether the set has taken a range."""
        return self.held is not None

    @property
    def region(self) -> shapely.Geometry | None:
        """All feasible positions of the person's centre; None before the first range."""
        return None if self.held is None else self._sight.one_sided.walk(self.held, self.walked_m)

    @property
    def where(self) -> WalkedRegion | None:
        """The feasible region, worked out only as far as it is needed."""
        if (held := self.held) is None:
            return None
        x0, y0, x1, y1 = shapely.bounds(held.shape).tolist()
        # Each step of a walk adds its tolerance, and rounds outwards.
        reach_m = 1.1 * (self.walked_m + 2.0 * SIMPLER_M)
        circle = (0.5 * (x0 + x1), 0.5 * (y0 + y1)), 0.5 * math.hypot(x1 - x0, y1 - y0) + reach_m

        steps = self._sight.one_sided
        walked_m = self.walked_m
        if self._sight.room.building is not None:  # a walk may lead into another layer, which no circle holds
            return WalkedRegion(lambda: steps.as_met(steps.walk(held, walked_m)), circle=circle, may_jump=True)
        return WalkedRegion(partial(steps.walk, held, walked_m), lambda: held.shape, reach_m, circle=circle)

    @property
    def sketch(self) -> TargetSet | None:
        """Samples and outlines of the region, without times; None before the first range."""
        return None if self.held is None else self._sight.one_sided.sketch(self.held, self.walked_m)


def disc(centre: Point, radius_m: float) -> shapely.Geometry:
    """A polygon whose corners lie on a circle."""
    return cast(shapely.Polygon, shapely.polygons(radius_m * _CIRCLE + centre))


def within_disc(shape: shapely.Geometry, centre: Point, radius_m: float) -> shapely.Geometry:
    """The part of a region within a distance of a position, and a little more."""
    if measure_from(*centre, shapely.get_coordinates(shape)).max() <= radius_m:
        return shape
    return areas(shapely.intersection(shape, disc(centre, AROUND * radius_m)))


def areas(shape: shapely.Geometry) -> shapely.Geometry:
    """A geometry without the lines and points that are left where outlines touch."""
    if isinstance(shape, shapely.Polygon | shapely.MultiPolygon):
        return shape
    return shapely.MultiPolygon([part for part in shapely.get_parts(shape) if isinstance(part, shapely.Polygon)])
