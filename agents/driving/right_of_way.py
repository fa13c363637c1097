"""The agent has the right of way: no step of a robot leads into where the agent may be by then.

Before each step a robot looks *ahead*: at the places where it would touch an agent in front of it, up to where it could
stand again. The agent may be wherever it may have been when it was last known, and as far from there as it can walk
until the robot stands. If that is somewhere ahead, the robot takes a shorter and slower step, or none. Beside it and
behind it the agent may be: it is not the robot that goes there. Bodies that touch see each other, so an agent behind a
wall counts only if it can walk round its end in time.

A robot that sees the agent ranges it. So one that does not goes on where it overlooks the ground in front of it,
whatever others know. Nor could anybody move if the agent had not been found for long. So while it is *lost*, robots go
on before blind corners, too, but slowly, no farther between two of their ranges than :data:`CREEP_M`. The agent is lost
while it is out of everybody's sight, or while it may be anywhere on more than :data:`LOST_M2`. But a robot that has
just ranged it knows how near it is, and stands. So does one that may meet an agent whose radio fell silent in sight
of the team: silence proves nothing then.

The error of its pose keeps a robot away twice: it widens the set, and the robot. Its own ranges have neither. So a
step is free, too, if each of the last two leaves room for it in any direction.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from itertools import pairwise
from typing import Final, Protocol

import numpy as np
import shapely
from msgspec import structs

from agents.driving.braking import Braking
from agents.driving.path_follower import STANDING, Leg
from agents.mission import Mission
from planning.environment import Environment
from protocol.messages import Point

SLOWER: Final = (1.0, 0.75, 0.5, 0.25)
"""Shares of its speed that a robot tries before it stands."""

LOST_M2: Final = 4.0
"""An agent that may be anywhere on a larger area, m², is lost. One that was just ranged from within 1 m never is."""

CREEP_M: Final = 0.2
"""How far a robot goes between two of its ranges where it may meet a lost agent, metres."""

PATIENCE_S: Final = 1.5
"""Robot and agent may be in each other's way for so long before the leader is asked for another plan …"""

WAITS_S: Final = 3.0
"""… or so long, if the agent can pass, and the robot gets new ways from where it stands."""

WALKED_M: Final = 0.5
"""An agent that has got so far meanwhile is on its way. Its place is known to some decimetres."""

BESIDE_M: Final = 0.3
"""A robot and an agent with no more room than this between them may be in each other's way."""

SAME_PLACE_M: Final = 0.05
"""A robot that stands moves by no more, but for the errors of its pose."""

ROUNDING_M: Final = 1e-6
"""Two distances that differ by less may be equal."""

_QUARTER: Final = 4
"""Number of sides of a quarter circle."""

OUTWARDS: Final = 1.0 / math.cos(0.25 * np.pi / _QUARTER)
"""A polygon with so many sides lies around the unit circle if its corners are at this distance."""

_ANGLES = np.linspace(-0.5 * np.pi, 0.5 * np.pi, 2 * _QUARTER + 1)
_FRONT = np.column_stack([np.cos(_ANGLES), np.sin(_ANGLES)]) * OUTWARDS
"""Corners of a polygon around the front half of the unit disc; it is driving along x."""


class PossiblePlaces(Protocol):
    """Where the agent's centre may have been at some time."""

    @property
    def shape(self) -> shapely.Geometry:
        """The region, metres, map frame. Dear."""

    @property
    def circle(self) -> tuple[Point, float] | None:
        """Centre and radius, metres, of a circle around it; None: not known. Cheap."""

    def is_near(self, distance_m: float, place: Point) -> bool:
        """Whether any of its places is within a distance of another place. Mostly cheap."""

    def is_within(self, distance_m: float, other: shapely.Geometry) -> bool:
        """Whether any of its places is within a distance of another shape."""

    def shortest_line(self, other: shapely.Geometry) -> tuple[Point, Point]:
        """Ends of a short line from one of its places to another shape, often the shortest one. Cheap."""


class AgentSource(Protocol):
    """What a robot knows of the agent's place."""

    def where(self, now_s: float) -> tuple[PossiblePlaces, float] | None:
        """Where the agent's centre may have been at some time, as late as is known; None if it was never found."""

    def is_out_of_sight(self, now_s: float) -> bool:
        """Whether all robots have looked for it and none has seen it."""

    def sees(self, now_s: float) -> bool | None:
        """Whether this robot has just ranged the agent; None if it does not look for it."""

    def gaps(self, now_s: float) -> tuple[tuple[float, float, float], ...]:
        """What this robot's own last ranges say; one of them at least is true, if there are any.

        Each has the least distance, metres, between its body at one time or later and the agent at another time.
        """


class AgentRadio(Protocol):
    """Tells whether the agent's silence means anything."""

    def has_failed(self, position: Point, now_s: float) -> bool:
        """Whether it fell silent in sight of the team, so that silence proves nothing. To be asked at every step."""


def ahead(place: Point, velocity: Point, for_s: float, apart_m: float) -> shapely.Geometry:
    """Where the agent's centre would be in front of a robot and in touch with it, at any moment of a step.

    Args:
        place: where the robot is, metres, map frame.
        velocity: of the step, m/s; not zero.
        for_s: how long it lasts.
        apart_m: distance between the centres of two bodies in touch.

    Returns:
        A polygon that contains all such places, and reaches at most 2 % of ``apart_m`` farther.
    """
    speed_m_s = math.hypot(*velocity)
    u, v = velocity[0] / speed_m_s, velocity[1] / speed_m_s
    front = apart_m * _FRONT @ np.array([(u, v), (-v, u)])
    end = np.array((speed_m_s * for_s * u, speed_m_s * for_s * v))
    return shapely.LineString(np.concatenate([front, front + end]) + place).convex_hull


class RightOfWay:
    """Shortens a robot's steps as the module says.

    Args:
        mission: radii, speeds and rates.
        environment: the map as drawn.
        agent: what the robot knows of the agent's place.
        radio: the agent's; None if nobody ranges it.
    """

    def __init__(
        self, mission: Mission, environment: Environment, agent: AgentSource, radio: AgentRadio | None = None
    ) -> None:
        self._environment, self._agent = environment, agent
        self._radio, self._silence_counts = radio, True
        self._apart_m = mission.clear_radius_m + mission.agent_radius_m
        self._touch_m = mission.robot_radius_m + mission.agent_radius_m
        self._agent_radius_m, self._agent_speed_m_s = mission.agent_radius_m, mission.agent_speed_m_s
        self._step_s = 1.0 / mission.control_hz
        self._looks_every_s = 1.0 / mission.ranging.rate_hz
        self._creep_m_s = CREEP_M / self._looks_every_s
        self._braking, self._stands_at_once = Braking(mission), not mission.braking_s
        self._known: tuple[PossiblePlaces, float] | None = None
        self.waits = False
        """Whether it has just kept the robot from moving."""
        self._met_s = self._hindered_s = math.inf
        """Since when and until when robot and agent have been in each other's way."""
        self._met_at: Point = (math.nan, math.nan)
        """Where the agent was then, about."""
        self._stood: tuple[Point, bool] = ((math.nan, math.nan), False)
        """Where the robot stood when that was last asked, and whether the agent cannot pass it there."""

    def grant(self, leg: Leg, position: Point, longest_s: float, now_s: float) -> Leg:
        """The leg, or as much of it as leads nowhere where the agent may be; standing if nothing does.

        Args:
            leg: what the robot would do.
            position: where it is.
            longest_s: for how long its body obeys a command.
            now_s: the present time.

        Complexity: O(c) for c corners of the agent's region; O(w) for w walls only near the agent.
        """
        self.waits = False
        self._silence_counts = self._radio is None or not self._radio.has_failed(position, now_s)
        granted = leg if leg == STANDING else self._shorten(leg, position, longest_s, now_s)
        self._braking.tell(math.hypot(*granted.velocity), now_s)
        return granted

    def sees(self, now_s: float) -> bool:
        """Whether this robot has just ranged the agent."""
        return bool(self._agent.sees(now_s))

    def _shorten(self, leg: Leg, position: Point, longest_s: float, now_s: float) -> Leg:
        if self._is_free(leg, position, min(leg.lasts_s, longest_s) if self._stands_at_once else longest_s, now_s):
            return leg
        step_s = min(leg.lasts_s, self._step_s)
        for share in SLOWER:
            slower = _slowed(leg, position, share, step_s)
            if self._is_free(slower, position, step_s, now_s):
                return slower
        if self._silence_counts:
            sees = self._agent.sees(now_s)
            if sees is False and self._overlooks(leg, position, step_s, now_s):
                return _slowed(leg, position, 1.0, step_s)
            if not sees and self._is_lost(now_s):
                return _slowed(leg, position, min(1.0, self._creep_m_s / math.hypot(*leg.velocity)), step_s)
        self.waits = True
        return STANDING

    def _is_free(self, leg: Leg, position: Point, for_s: float, now_s: float) -> bool:
        """Whether the agent cannot be ahead within a step."""
        speed_m_s = math.hypot(*leg.velocity)
        brakes_s, brakes_m = self._braking.stands_after(speed_m_s, now_s)
        until_s = now_s + for_s + brakes_s
        for_s += brakes_m / speed_m_s
        reach_m = OUTWARDS * self._apart_m + speed_m_s * for_s
        if not self._look(position, until_s, now_s, reach_m):
            return self._known is not None
        if self._keeps_gap(for_s * speed_m_s, until_s, now_s):
            return True
        for start, velocity, lasts_s in _pieces(leg, position, for_s):
            if self._is_far_from_way(start, velocity, lasts_s, until_s):
                continue
            front = ahead(start, velocity, lasts_s, self._apart_m)
            if self._look(front, until_s, now_s) and (
                (start == position and self._comes_in_sight(front, until_s, position))
                or self._may_come(front, until_s, position)
            ):
                return False
        return True

    def _keeps_gap(self, drives_m: float, until_s: float, now_s: float) -> bool:
        """Whether each of its own last ranges says that it cannot touch the agent. No error of a pose is in that."""
        left_m = [
            least_m - self._braking.driven_m(body_s, now_s) - self._agent_speed_m_s * (until_s - agent_s)
            for least_m, body_s, agent_s in self._agent.gaps(now_s)
        ]
        return min(left_m, default=0.0) - drives_m > self._touch_m

    def is_stuck(self, position: Point, now_s: float, *, stands: bool, patient: bool = False) -> bool:
        """Whether robot and agent have been in each other's way for so long that others must plan.

        Either the robot waits for the agent, or it stands beside the agent in a passage that is too narrow for two. To
        be asked after each :meth:`grant`. The time begins anew after each yes.

        Args:
            position: where the robot is.
            now_s: the present time.
            stands: whether it stands.
            patient: whether it can hand back its way, and so gets another without everybody holding.
        """
        waits = self.waits and self._silence_counts  # no plan leads round somebody who may be anywhere
        if not (waits or (stands and self._bars(position) and self._is_beside(position, now_s))):
            if not (patient and stands and now_s <= self._hindered_s + PATIENCE_S):  # it may wait for its next way
                self._met_s = math.inf
            return False
        self._hindered_s = now_s
        if self._met_s == math.inf:
            self._met_s, self._met_at = now_s, self._agent_at(now_s)
        if now_s < self._met_s + (WAITS_S if patient and not self._bars(position) else PATIENCE_S):
            return False
        self._met_s = math.inf
        # One that walks on gets out of the way by itself.
        return math.dist(self._agent_at(now_s), self._met_at) < WALKED_M

    def _agent_at(self, now_s: float) -> Point:
        """The middle of where the agent may be; far away if it was never found."""
        known = self._agent.where(now_s)
        if known is None:
            return math.inf, math.inf
        x, y = shapely.get_coordinates(shapely.centroid(known[0].shape))[0].tolist()
        return x, y

    def _is_beside(self, position: Point, now_s: float) -> bool:
        near = self._look(position, now_s, now_s, self._apart_m + BESIDE_M)
        return near and not self._is_lost(now_s)

    def _bars(self, position: Point) -> bool:
        """Whether the agent cannot pass a robot that stands here."""
        if not math.dist(position, self._stood[0]) <= SAME_PLACE_M:
            self._stood = position, self._parts_ground(position)
        return self._stood[1]

    def _parts_ground(self, position: Point) -> bool:
        """Whether a robot parts the ground around it into pieces between which the agent cannot walk."""
        here = shapely.points(position)
        disc = shapely.buffer(here, 3.0 * self._apart_m)
        if self._environment.surrounds(disc):
            return False  # as in most places: all around it is free
        around = self._environment.free_part(disc)
        ground = shapely.buffer(around, -self._agent_radius_m)
        left = shapely.difference(ground, shapely.buffer(here, self._apart_m))
        return len(shapely.get_parts(left)) > len(shapely.get_parts(ground))

    def _look(self, shape: shapely.Geometry | Point, until_s: float, now_s: float, reach_m: float = 0.0) -> bool:
        """Whether the agent can get within reach of a shape or place by some time if there are no walls."""
        # What was known before is still true, and saves a look at what is known now.
        if self._known is None or (self._known[1] < now_s and self._may_be_near(shape, until_s, reach_m)):
            self._known = self._agent.where(now_s)
        return self._known is not None and self._may_be_near(shape, until_s, reach_m)

    def _may_be_near(self, shape: shapely.Geometry | Point, until_s: float, reach_m: float) -> bool:
        assert self._known is not None
        distance_m = self._walks_m(until_s) + reach_m
        if isinstance(shape, tuple):
            return self._known[0].is_near(distance_m, shape)
        return self._known[0].is_within(distance_m, shape)

    def _is_far_from_way(self, start: Point, velocity: Point, lasts_s: float, until_s: float) -> bool:
        """Whether the agent clearly cannot get :func:`ahead` by some time: a rectangle and a circle tell."""
        assert self._known is not None
        if (circle := self._known[0].circle) is None:
            return False
        (x, y), radius_m = circle
        speed_m_s, reach_m = math.hypot(*velocity), OUTWARDS * self._apart_m
        dx, dy = (x - start[0]) / speed_m_s, (y - start[1]) / speed_m_s
        along_m, aside_m = dx * velocity[0] + dy * velocity[1], abs(dy * velocity[0] - dx * velocity[1])
        beyond_m = max(0.0, -along_m, along_m - reach_m - speed_m_s * lasts_s)
        off_m = math.hypot(beyond_m, max(0.0, aside_m - reach_m))
        return off_m > self._walks_m(until_s) + radius_m + ROUNDING_M

    def _comes_in_sight(self, front: shapely.Geometry, until_s: float, position: Point) -> bool:
        """Whether the robot sees a place from where the agent can get in front of it. Then :meth:`_may_come` is sure.

        All within reach of the front is convex, and the robot is in it. So the line of sight lies there, too.
        """
        assert self._known is not None
        place, goal = self._known[0].shortest_line(front)
        near = math.dist(place, goal) <= self._walks_m(until_s)
        return near and self._environment.line_of_sight(position, place)

    def _may_come(self, front: shapely.Geometry, until_s: float, position: Point) -> bool:
        """Whether the agent can get in front of the robot by some time round the walls."""
        assert self._known is not None
        return self._known[0].is_within(0.0, self._ground(front, self._walks_m(until_s), position))

    def _overlooks(self, leg: Leg, position: Point, for_s: float, now_s: float) -> bool:
        """Whether an agent that the robot does not see cannot have got in front of it since it looked last."""
        speed_m_s = math.hypot(*leg.velocity)
        brakes_s, brakes_m = self._braking.stands_after(speed_m_s, now_s)
        walks_m = self._agent_speed_m_s * (self._looks_every_s + for_s + brakes_s)
        front = ahead(position, leg.velocity, for_s + brakes_m / speed_m_s, self._apart_m)
        ground = self._ground(front, walks_m + self._agent_radius_m, position)
        corners = shapely.get_coordinates(shapely.buffer(ground, -self._agent_radius_m))
        return bool(np.all(self._environment.line_of_sight(np.array(position), corners)))

    def _ground(self, shape: shapely.Geometry, reach_m: float, position: Point) -> shapely.Geometry:
        """The ground within reach of a shape that is not behind walls for somebody at a position."""
        around = shapely.buffer(shape, OUTWARDS * reach_m, quad_segs=_QUARTER)
        if self._environment.surrounds(around):
            return around
        parts = shapely.get_parts(self._environment.free_part(around))
        here: shapely.Geometry = parts[np.argmin(shapely.distance(parts, shapely.points(position)))]
        return here

    def _walks_m(self, until_s: float) -> float:
        """How far the agent can have walked by some time from where it was known to be."""
        assert self._known is not None
        return self._agent_speed_m_s * max(0.0, until_s - self._known[1])

    def _is_lost(self, now_s: float) -> bool:
        if self._known is None or self._agent.is_out_of_sight(now_s):
            return True
        region, walks_m = self._known[0].shape, self._walks_m(now_s)
        # Its area once it has grown by that; exact for a convex region.
        return float(shapely.area(region) + walks_m * shapely.length(region) + math.pi * walks_m**2) > LOST_M2


def _pieces(leg: Leg, position: Point, for_s: float) -> Iterator[tuple[Point, Point, float]]:
    """Start, velocity and duration of each straight piece that a body drives in some time."""
    if not leg.way:
        yield position, leg.velocity, for_s
        return
    speed_m_s = math.hypot(*leg.velocity)
    for a, b in pairwise((position, *leg.way)):
        length_m = math.dist(a, b)
        if length_m > 0.0:
            takes_s, scale = length_m / speed_m_s, speed_m_s / length_m
            yield a, ((b[0] - a[0]) * scale, (b[1] - a[1]) * scale), min(takes_s, for_s)
            for_s -= takes_s
            if for_s <= 0.0:
                return


def _slowed(leg: Leg, position: Point, share: float, for_s: float) -> Leg:
    """A part of a leg, driven at a share of its speed. A body with inertia still knows where the leg ends."""
    (x, y), (u, v) = position, leg.velocity
    way = leg.way or ((x + u * leg.lasts_s, y + v * leg.lasts_s),)
    lasts_s = min(for_s, leg.lasts_s / share)
    return structs.replace(leg, velocity=(share * u, share * v), lasts_s=lasts_s, way=way, at_most_s=for_s)
