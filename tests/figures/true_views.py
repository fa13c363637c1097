"""What the robots' scanners could see during a mission. It follows from the true tracks, without the team's mapping."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np
import shapely
from shapely.geometry.polygon import orient

from agents.simulated.bodies.scanner import RAYS, REACH_M
from agents.simulated.scenery import BYSTANDER_RADIUS_M
from launcher.review.judging.report import sample
from launcher.review.trace.mission_trace import MissionTrace
from planning.arrays import Bools, Floats
from planning.environment.ray_cast import cast_rays

STEP_S = 0.2
"""Between two scans."""

ANGLES_RAD = np.arange(RAYS) * math.tau / RAYS

ON_SHAPE_M = 1e-3


@dataclass(frozen=True)
class TrueThing:
    shape: shapely.Geometry
    from_s: float = -math.inf
    until_s: float = math.inf

    def is_there(self, time_s: float | Floats) -> bool | Bools:
        return (self.from_s <= time_s) & (time_s < self.until_s)


@dataclass(frozen=True)
class Truth:
    """The true world at t times that are `STEP_S` apart; metres, map frame."""

    floor: shapely.Polygon
    things: Sequence[TrueThing]
    """Those that are not part of the floor's walls."""
    times_s: Floats
    robots: Floats
    """(t, r, 2)."""
    robot_radius_m: float
    people: Floats
    """(t, p, 3): position and radius of the person, and then of each bystander."""

    @classmethod
    def of(cls, trace: MissionTrace, floor: shapely.Polygon, bystanders: Sequence) -> Truth:
        """The truth of a mission in which no robot was absent."""
        times_s = np.arange(STEP_S, trace.duration_s, STEP_S)
        _, positions = sample(trace, times_s)
        roles = [trail.role for trail in trace.trails]
        person = roles.index("tracked_agent")
        people = [
            [(*at, trace.trails[person].radius_m), *((*one.place(time_s), BYSTANDER_RADIUS_M) for one in bystanders)]
            for time_s, at in zip(times_s.tolist(), positions[:, person], strict=True)
        ]
        things = [TrueThing(shapely.Polygon(thing.outline), *thing.span_s) for thing in trace.scenery.things]
        robots = positions[:, np.array(roles) == "robot"]
        radius_m = trace.trails[roles.index("robot")].radius_m
        return cls(floor, things, times_s, robots, radius_m, np.array(people))

    def standing_bystanders(self, step: int) -> Floats:
        """Positions and radii (b, 3) of the bystanders who have not moved since the step before."""
        now = self.people[step, 1:]
        before = self.people[max(step - 1, 0), 1:]
        return now[(now == before).all(axis=1)]


class TrueViews:
    """Exact scans of all robots at all times of a truth. Walls, things and bodies stop the rays."""

    def __init__(self, truth: Truth) -> None:
        self.truth = truth
        self._ranges_m = np.empty((*truth.robots.shape[:2], RAYS))
        fixed = _edges(truth.floor)
        movable = [(thing, _edges(thing.shape)[:, ::-1]) for thing in truth.things]
        for step, (time_s, robots) in enumerate(zip(truth.times_s, truth.robots.tolist(), strict=True)):
            walls = np.concatenate([fixed, *(edges for thing, edges in movable if thing.is_there(time_s))])
            discs = [(x, y, truth.robot_radius_m) for x, y in robots] + list(map(tuple, truth.people[step]))
            for robot, (x, y) in enumerate(robots):
                others = discs[:robot] + discs[robot + 1 :]
                self._ranges_m[step, robot] = cast_rays((x, y), 0.0, RAYS, REACH_M, walls, others)
        ends_m = np.where(self._ranges_m <= REACH_M, self._ranges_m, np.nan)
        self._x = truth.robots[..., :1] + ends_m * np.cos(ANGLES_RAD)
        self._y = truth.robots[..., 1:] + ends_m * np.sin(ANGLES_RAD)

    def rays_on(self, shape: shapely.Geometry) -> Floats:
        """How many rays of one robot end on a shape at most, (t,)."""
        grown = shape.buffer(ON_SHAPE_M)
        x0, y0, x1, y1 = grown.bounds
        hits = (x0 < self._x) & (self._x < x1) & (y0 < self._y) & (self._y < y1)
        hits[hits.copy()] = shapely.contains_xy(grown, self._x[hits], self._y[hits])
        return hits.sum(axis=2).max(axis=1)

    def is_in_view(self, step: int, position: shapely.Point) -> bool:
        """Whether some robot's nearest ray passes a position within its reach."""
        dx, dy = ((position.x, position.y) - self.truth.robots[step]).T
        rays = np.rint(np.arctan2(dy, dx) * RAYS / math.tau).astype(int) % RAYS
        ranges_m = self._ranges_m[step, np.arange(len(rays)), rays]
        return bool(np.any(np.hypot(dx, dy) < np.minimum(ranges_m, REACH_M)))


def _edges(polygon: shapely.Polygon) -> Floats:
    """The edges (e, 2, 2), with the polygon on their left. Rays meet a wall only from that side."""
    rings = map(shapely.get_coordinates, shapely.get_rings(orient(polygon)))
    return np.concatenate([np.stack([ring[:-1], ring[1:]], axis=1) for ring in rings])
