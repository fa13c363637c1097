"""Chooses the peers that need every ``state`` of a voter. If peers relay, other peers get only some states.

Robots often drive in a crowd, where all are near each other. So, if the team has a leader and no gap, a robot gets
every state only from its nearest teammates and from teammates that it is about to meet. The number of these teammates
does not grow with the team.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.standing_orders import StandingOrders
from agents.core.briefing import Team
from agents.core.role import Effect, Event, Woken
from planning.space import Space
from protocol.messages import Point, RobotTask

if TYPE_CHECKING:
    from agents.belief.team.direction import Direction

NEAR_M: Final = 8.0
"""Two robots that are farther apart than this cannot meet within their planning horizon."""

NEAREST: Final = 2
"""Number of nearest teammates from which a robot gets every state. In single file, these are the robots ahead and
behind."""

MEETS_M = 1.5
"""Two robots are about to meet if their velocities bring their bodies within this distance of each other."""

MEETS_S = 2.0
"""Time ahead within which a meeting of two robots is predicted."""

UPDATE_PERIOD_S: Final = 0.29


class Disc(NamedTuple):
    """A robot as seen from above: metres and metres a second in the map frame."""

    position: Point
    velocity: Point
    radius_m: float


def needs_states(hearer: str, sender: str, robots: Mapping[str, Disc], tasks: Sequence[RobotTask]) -> bool:
    """Whether a robot needs every state of a nearby robot, in a team with a leader and no gap. O(n)."""
    escorts = {task.robot: task for task in tasks if task.escorts}
    if (task := escorts.get(hearer)) is not None:
        # The first escort uses everybody's sightings of the person. Every further escort follows the escort ahead.
        ahead = escorts.get(sender)
        if not task.behind or (ahead is not None and (ahead.escorts, ahead.behind) == (task.escorts, task.behind - 1)):
            return True
    here = robots[hearer].position
    apart_m = math.dist(here, robots[sender].position)
    nearer = sum(math.dist(here, one.position) < apart_m for name, one in robots.items() if name != hearer)
    return nearer < NEAREST or _least_gap_m(robots[hearer], robots[sender]) <= MEETS_M


def _least_gap_m(one: Disc, other: Disc) -> float:
    """The gap between two bodies at their closest approach within :data:`MEETS_S`."""
    x, y = other.position[0] - one.position[0], other.position[1] - one.position[1]
    u, v = other.velocity[0] - one.velocity[0], other.velocity[1] - one.velocity[1]
    time_s = min(max(-(x * u + y * v) / max(u * u + v * v, 1e-9), 0.0), MEETS_S)
    return math.hypot(x + time_s * u, y + time_s * v) - one.radius_m - other.radius_m


class ClosePeers:
    """Keeps the names of a voter's close peers: its leader, the peers near it, and those with a planned link to it.

    This component needs no wake-ups of its own, because a peer is woken often for its body anyway.

    Args:
        team: names the peers.
        name: this voter's name.
        direction: knows which leader grants this voter its reserved area.
        orders: gives the planned links.
        reports: gives the other peers' positions.
        is_near: each simulated person → a function that says whether the person may be within a distance of a position
            at a time. A simulated person sees robots only through their ``state`` messages.
        space: the space in which the positions lie.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self,
        team: Team,
        name: str,
        direction: Direction,
        orders: StandingOrders,
        reports: LatestReports,
        is_near: Mapping[str, Callable[[float, Point, float], bool]],
        space: Space,
    ) -> None:
        self._space = space
        self._traits = team.robots
        self.names: tuple[str, ...] = team.peers
        """The close peers. The tuple is replaced as a whole, so that other threads may read it."""
        self._name = name
        self._robots = [robot for robot in team.robots if robot != name]
        self._direction = direction
        self._orders = orders
        self._reports = reports
        self._is_near = is_near
        self._near: list[str] = []
        self._updated_s = -math.inf
        self._position = team.starts[name]
        """This voter's position at the last update."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Update the close peers."""
        if not isinstance(event, Woken):
            return ()

        if now_s >= self._updated_s + UPDATE_PERIOD_S:
            here = event.position
            order = self._orders.latest
            self._near = self._find_robots(here, now_s)
            self._updated_s = now_s
            self._position = here
            self._near += [person for person, is_near in self._is_near.items() if is_near(NEAR_M, here, now_s)]
            edges = () if order is None else order.edges
            self._near += [end for ends in edges if self._name in ends for end in ends]

        granter = self._direction.granter()
        self.names = (*self._near, *(() if granter is None else (granter.leader,)))
        return ()

    def _find_robots(self, here: Point, now_s: float) -> list[str]:
        """Return the robots that need every state because of their positions."""
        space = self._space
        order = self._orders.in_force(now_s)
        places = {robot: self._reports.heard_at(robot) for robot in self._robots}
        near = [robot for robot, place in places.items() if place is None or space.from_above_m(here, place) <= NEAR_M]
        if order is None or order.gap is not None:
            return near
        if self._name not in self._traits:  # the base station never moves
            return []

        x, y = space.project(self._position, here)
        since_s = now_s - self._updated_s
        velocity = (here[0] - x) / since_s, (here[1] - y) / since_s
        discs = {self._name: Disc(here, velocity, self._traits[self._name].radius_m)}
        for robot in near:  # a robot on another level is not counted among the nearest, and gets every state
            if (state := self._reports.state(robot)) is not None and space.share_level(here, state.position):
                x, y = state.position
                u, v = state.velocity
                age_s = now_s - self._reports.reported_s(robot)
                discs[robot] = Disc((x + age_s * u, y + age_s * v), (u, v), self._traits[robot].radius_m)
        return [robot for robot in near if robot not in discs or needs_states(robot, self._name, discs, order.tasks)]
