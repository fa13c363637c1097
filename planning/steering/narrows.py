"""Says where a robot bars a person's way, and where it can keep to one wall so that the person gets past.

A robot *bars* the way if a person cannot walk round it on either side. In that case, walls cut the circle on which the
person would walk in two places or more. This one test serves for doors, corridors and stairs.

A corridor has a lane if a person can pass a robot that is at a wall, but not a robot in the middle. All robots take the
same wall, whichever way they drive, so the person never has to weave between them. A corridor is measured as the widest
empty strip through a position. So rough walls and furniture make a corridor narrower, and a side door does not
interrupt it.

Walls are capsules (w, 5), as in :mod:`planning.segments`. Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final, NamedTuple

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats
from planning.guard.body import Body
from planning.guard.outlines import HEADING_ERROR_RAD
from planning.kernel import borrowing, callee, kernel
from planning.segments import distance_to_segment

GAP_M: Final = 0.05
"""The least gap that a person leaves to a robot's disc."""

LANE_SPARE_M: Final = 0.1
"""A lane leaves the person this much more room than they need, if the corridor is wide enough."""

WALL_SPARE_M: Final = 0.025
"""A lane keeps at least this much more distance from its wall than the guard requires."""

STRIP_M: Final = 1.2
"""Half the length of the strip that measures a corridor. So a lane ends this far before a wall ahead."""

GOES_ON_M: Final = (0.2, 2.0)
"""A place is in a corridor only if the floor is also narrow somewhere between these two distances, both ahead and
behind. A door fails this test, so it has no lane."""

SIDE_RAD: Final = 1.0
"""Lanes run along the walls that face this direction of the map frame. It is oblique, so that no usual corridor is
parallel to it."""

RING_POINTS: Final = 48
"""Number of the points at which the circle round a robot is tested."""

DIRECTIONS: Final = 24
"""Number of the directions in which a strip is tried, before the best one is refined."""

_RING: Final = np.array(
    [(math.cos(math.tau * k / RING_POINTS), math.sin(math.tau * k / RING_POINTS)) for k in range(RING_POINTS)]
)
"""(RING_POINTS, 2): the tested points of a circle with the radius 1."""


class Lanes(NamedTuple):
    """The lanes beside n positions."""

    places: Floats
    """(n, 2): the nearest point of each lane; the position itself if it has no lane."""
    inwards: Floats
    """(n, 2): the unit vector from each lane's wall to the middle of the corridor; zero without a lane."""
    widths_m: Floats
    """(n,): the width of the corridor, with or without a lane. It is inf unless the position is in a corridor that the
    robot can bar."""
    exist: Bools
    """(n,): which positions have a lane."""


@dataclass(frozen=True, eq=False)
class Narrows:
    """The places of one floor that are narrow for one kind of robot."""

    walls: Floats
    radius_m: float
    """Radius of the robot's disc, which a person walks round."""
    flank_m: float
    """Least distance between a lane and its wall."""
    person_m: float
    """Radius of the person."""

    @classmethod
    def of(cls, walls: Floats, body: Body, person_m: float) -> Narrows:
        """The narrows for a robot with this body. A robot with a footprint gets nearer to a wall than its disc does."""
        return cls(walls, float(body.radius_m), body.wall_m - measure_slimmer_m(body) + WALL_SPARE_M, float(person_m))

    @property
    def beside_m(self) -> float:
        """The least distance from the robot's centre to a wall at which a person gets through between them."""
        return self.radius_m + 2.0 * self.person_m + GAP_M

    @property
    def least_width_m(self) -> float:
        """The width of the narrowest corridor that has a lane."""
        return self.flank_m + self.beside_m

    def bars(self, places: ArrayLike, spare_m: float = 0.0) -> Bools:
        """At which places (n, 2) the robot leaves a person less room than they need plus ``spare_m``."""
        ring_m = self.beside_m - self.person_m + spare_m
        return find_barring(_read(places), self.walls, ring_m, self.person_m)

    def bars_for_good(self, places: ArrayLike) -> Bools:
        """At which places (n, 2) the robot bars the way, and has no lane to pull over to."""
        points = _read(places)
        bars = self.bars(points)
        bars[bars] = ~self.find_lanes(points[bars]).exist
        return bars

    def find_lanes(self, places: ArrayLike) -> Lanes:
        """The lanes beside some places (n, 2)."""
        return Lanes(*place_lanes(_read(places), self.walls, self.beside_m, self.flank_m, self.least_width_m))


def measure_slimmer_m(body: Body) -> float:
    """How much nearer a robot with a footprint can drive along a wall than its disc could."""
    return max((1.0 - HEADING_ERROR_RAD) * body.radius_m - body.box.side_m, 0.0)


def _read(places: ArrayLike) -> Floats:
    return np.array(places, dtype=np.float64, order="C").reshape(-1, 2)


@callee
def _select_walls(places: Floats, walls: Floats, within_m: float) -> Floats:
    """The walls that may come within a distance of the box around some places (n, 2)."""
    west = south = math.inf
    east = north = -math.inf
    for p in range(len(places)):
        west, east = min(west, places[p, 0]), max(east, places[p, 0])
        south, north = min(south, places[p, 1]), max(north, places[p, 1])

    near = np.empty((len(walls), 5))
    count = 0
    for w in range(len(walls)):
        beside_m = max(min(walls[w, 0], walls[w, 2]) - east, west - max(walls[w, 0], walls[w, 2]))
        above_m = max(min(walls[w, 1], walls[w, 3]) - north, south - max(walls[w, 1], walls[w, 3]))
        if max(beside_m, above_m) < within_m + walls[w, 4]:
            for k in range(5):
                near[count, k] = walls[w, k]
            count += 1
    return near[:count]


@kernel
def find_barring(places: Floats, walls: Floats, ring_m: float, person_m: float) -> Bools:
    """At which places (n, 2) walls cut a circle more than once, or all of it.

    A point of the circle is cut if a person of the radius ``person_m`` does not fit there, or if it lies behind a wall.
    """
    near = _select_walls(places, walls, ring_m + person_m)
    bars = np.zeros(len(places), np.bool_)
    for p in range(len(places)):
        is_cut = np.zeros(RING_POINTS, np.bool_)
        for w in range(len(near)):
            ax, ay = near[w, 0] - places[p, 0], near[w, 1] - places[p, 1]
            bx, by = near[w, 2] - places[p, 0], near[w, 3] - places[p, 1]
            least_m = person_m + near[w, 4]
            if distance_to_segment(0.0, 0.0, ax, ay, bx, by) < ring_m + least_m:
                for k in range(RING_POINTS):
                    x, y = ring_m * _RING[k, 0], ring_m * _RING[k, 1]
                    is_beyond = (ax * by - ay * bx) * ((ax - x) * (by - y) - (ay - y) * (bx - x)) < 0.0
                    is_hidden = is_beyond and (x * ay - y * ax) * (x * by - y * bx) <= 0.0
                    is_cut[k] = is_cut[k] or is_hidden or distance_to_segment(x, y, ax, ay, bx, by) < least_m

        cuts = 0
        for k in range(RING_POINTS):
            cuts += is_cut[k] and not is_cut[k - 1 if k else RING_POINTS - 1]
        bars[p] = cuts > 1 or (cuts == 0 and is_cut[0])
    return bars


@borrowing
@callee
def _measure_strip(
    x: float, y: float, across_rad: float, from_m: float, to_m: float, walls: Floats
) -> tuple[float, float]:
    """Return the free distances on both sides of a line through (x, y): against ``across_rad``, and along it.

    The line is at right angles to ``across_rad``. Only its part between ``from_m`` and ``to_m`` counts. Both distances
    are 0 if a wall crosses that part.
    """
    u = math.cos(across_rad)
    v = math.sin(across_rad)
    against_m = towards_m = 100.0
    for w in range(len(walls)):
        a_along = (walls[w, 1] - y) * u - (walls[w, 0] - x) * v
        b_along = (walls[w, 3] - y) * u - (walls[w, 2] - x) * v
        if max(a_along, b_along) < from_m or min(a_along, b_along) > to_m:
            continue

        # Clip the wall to the strip.
        a_across = (walls[w, 0] - x) * u + (walls[w, 1] - y) * v
        b_across = (walls[w, 2] - x) * u + (walls[w, 3] - y) * v
        slope = (b_across - a_across) / (b_along - a_along) if abs(b_along - a_along) > 1e-9 else 0.0
        a_across += slope * (min(max(a_along, from_m), to_m) - a_along)
        b_across += slope * (min(max(b_along, from_m), to_m) - b_along)

        if a_across * b_across <= 0.0:
            return 0.0, 0.0
        off_m = min(abs(a_across), abs(b_across)) - walls[w, 4]
        if a_across > 0.0:
            towards_m = min(towards_m, off_m)
        else:
            against_m = min(against_m, off_m)
    return against_m, towards_m


@callee
def _measure_strips(places: Floats, walls: Floats, widest_m: float) -> Floats:
    """The corridor through each of some places (n, 2), if it is at most ``widest_m`` wide: (n, 4).

    The columns are the unit vector from the lane's wall to the middle, the distance from that wall, and the width.
    Outside such corridors, the width is inf and all else is 0.
    """
    reach_m = math.hypot(GOES_ON_M[1], widest_m)
    nearby = _select_walls(places, walls, reach_m)
    strips = np.zeros((len(places), 4))
    for p in range(len(places)):
        x, y = places[p, 0], places[p, 1]
        near = _select_walls(places[p : p + 1], nearby, reach_m)
        strips[p, 3] = math.inf

        # Find the direction of the widest strip. Each halving of the step tries both neighbours of the best.
        best_rad = best_m = 0.0
        step_rad = math.pi / DIRECTIONS
        for trial in range(DIRECTIONS + 14):
            step_rad *= 0.5 if trial >= DIRECTIONS and trial % 2 == 0 else 1.0
            across_rad = trial * step_rad if trial < DIRECTIONS else best_rad + (step_rad if trial % 2 else -step_rad)
            against_m, towards_m = _measure_strip(x, y, across_rad, -STRIP_M, STRIP_M, near)
            if against_m + towards_m > best_m:
                best_rad, best_m = across_rad, against_m + towards_m
            if best_m > widest_m:
                break

        if not 0.0 < best_m <= widest_m:
            continue

        is_corridor = True
        for from_m, to_m in ((GOES_ON_M[0], GOES_ON_M[1]), (-GOES_ON_M[1], -GOES_ON_M[0])):
            against_m, towards_m = _measure_strip(x, y, best_rad, from_m, to_m, near)
            is_corridor = is_corridor and against_m + towards_m <= widest_m
        if is_corridor:
            best_rad += 0.0 if math.cos(best_rad - SIDE_RAD) > 0.0 else math.pi
            strips[p, 0], strips[p, 1] = math.cos(best_rad), math.sin(best_rad)
            strips[p, 2] = _measure_strip(x, y, best_rad, -STRIP_M, STRIP_M, near)[0]
            strips[p, 3] = best_m
    return strips


@kernel
def place_lanes(
    places: Floats, walls: Floats, beside_m: float, flank_m: float, least_width_m: float
) -> tuple[Floats, Floats, Floats, Bools]:
    """The fields of :class:`Lanes` for some places (n, 2). The distances are those of :class:`Narrows`."""
    strips = _measure_strips(places, walls, 2.0 * beside_m + LANE_SPARE_M)
    on_lanes = places.copy()
    inwards = np.zeros((len(places), 2))
    widths_m = np.empty(len(places))
    exist = np.zeros(len(places), np.bool_)
    for p in range(len(places)):
        widths_m[p] = strips[p, 3]
        exist[p] = least_width_m <= widths_m[p] < math.inf
        if exist[p]:
            from_wall_m = max(widths_m[p] - beside_m - LANE_SPARE_M, flank_m)
            for axis in range(2):
                inwards[p, axis] = strips[p, axis]
                on_lanes[p, axis] += (from_wall_m - strips[p, 2]) * strips[p, axis]
    return on_lanes, inwards, widths_m, exist
