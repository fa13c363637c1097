"""Sends the robots of a failed radio route back to where they were when that route was last good.

Both sides of a break go back by their own belief, so they restore the link without exchanging messages. Going back is
of no use if a relay has died, so robots go back only if their driving explains the failure. A robot's *last good
position* is where it was when the measured route of links was last good. The robots on a person's route wait at these
positions, while the person's device tells the person to go back.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import takewhile
from typing import Final

import numpy as np

from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB, MOVED_M
from agents.belief.tracking.target import Target
from agents.core.naming import PERSONS, Naming
from agents.leader.covering.memory import is_driving
from agents.leader.drives.ties import has_left, is_awaited
from agents.leader.drives.travel_time import drive_m
from agents.policies.assignment import Assignment, assign
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import RETURNS_S, Mode
from planning.paths.polyline import walk
from protocol.messages import Point

RETURNS_M: Final = 4.0
"""The robots of a failed route get the time to drive this distance, in addition to ``RETURNS_S``."""

BEYOND_M: Final = 1.0
"""Going back may lengthen a robot's path to the base station by at most this distance. If the path would grow more, the
robot does not go back. The limit does not apply if the robot has a link to a person who has lost contact, until mending
has failed."""

FADES_M: Final = 1.0
"""A robot may lose its radio route within this distance of its last good position. Returning there would change little.
So the robot's goal is moved from that position towards the base station, by this distance."""


def send_back(robot: str, goal: Point, lost: str, naming: Naming = PERSONS) -> Assignment:
    """The task of a robot that goes back to restore the route of the member ``lost``, which may be the robot itself."""
    whose = "its own link" if lost == robot else f"the link of {naming.call(lost)}"
    return assign(robot, Mode.RETURNING, goal, whose, insists=True)


def find_good_place(roadmap: Roadmap, request: PlanRequest, robot: str, *, has_mended: bool = False) -> Point:
    """The position to which a robot returns when its own route has failed; metres, map frame.

    ``has_mended`` says that the robot has tried in vain to close the gap.
    """
    position = request.onset.places[robot]
    base = roadmap.team.base_position
    kind = roadmap.fleet[robot]
    goal = request.margins.good_places.get(robot, position)
    paths = kind.graph.geodesics
    is_cut_off = request.links.radio is not None and roadmap.team.base in request.unheard

    # If this robot has a link to a person who has lost contact, the relays go back too, so its old position is good.
    # Once mending has failed as well, no relay has come back, and the one that served that position may be dead.
    has_person = any(request.margins.of(robot).get(name, -math.inf) >= FAILING_DB for name in _list_lost(request))
    trusts_relays = has_person and not (is_cut_off and has_mended)
    if not trusts_relays and drive_m(kind, goal, base, ()) > drive_m(kind, position, base, ()) + BEYOND_M:
        goal = position

    if is_cut_off and math.dist(goal, position) < FADES_M and paths.joins(goal, base):
        x, y = walk(paths.path(paths.nearest(goal), paths.nearest(base)), np.array([FADES_M]))[0].tolist()
        return x, y
    return goal


def has_driven_out(request: PlanRequest, member: str) -> bool:
    """Whether driving explains why a member's route has failed.

    Driving cannot have broken a link that had an ample margin, and whose ends are still in line of sight.
    """
    places = {**request.onset.places, **{name: one.position for name, one in request.unheard.items()}}
    if (route := request.margins.good_routes.get(member)) is None:  # nothing is known of its links
        return math.dist(places[member], request.margins.good_places.get(member, places[member])) > MOVED_M

    then = np.array([*route.stops.values()])
    now = np.array([places.get(name, at) for name, at in route.stops.items()])
    has_moved = np.hypot(*(now - then).T) > MOVED_M
    beyond = now + 0.5 * (now - then)  # a robot drives on after its last report

    in_sight = request.belief.drawn.in_sight
    is_safe = np.greater_equal(route.margins_db, AMPLE_DB) & np.isfinite(route.margins_db)
    is_safe &= in_sight.direct(now[:-1], now[1:]) & in_sight.direct(beyond[:-1], beyond[1:])
    return bool(((has_moved[:-1] | has_moved[1:]) & ~is_safe).any())


def go_back(roadmap: Roadmap, request: PlanRequest, tasks: Sequence[Assignment]) -> tuple[Assignment, ...]:
    """The tasks, changed so that the robots of a route that has just failed go back.

    This applies to a partition that hears the base station. Of several failed routes, the shortest is restored.
    """
    routes = request.margins.good_routes
    present = (one.name for one in request.targets if one.name in routes and not one.is_meeting_place)
    agents = [name for name in present if _needs_return(request, name)]
    awaited = [name for name in routes if name in roadmap.team.robots and _is_robot_awaited(roadmap, request, name)]
    awaited += [one.name for one in request.targets if agents[:1] == [one.name] and _is_left(roadmap, request, one)]
    if (lost := min(awaited, key=lambda name: len(routes[name].margins_db), default=None)) is None:
        return tuple(tasks)

    free = {one.robot for one in tasks} - request.sent.keys() - request.homeward.keys()
    if not _list_lost(request) and lost not in agents:  # the other robots serve a person
        free &= {lost}
    elif lost in agents:
        # The robots that serve a person with a higher priority stay.
        for agent in takewhile(lambda one: one.name != lost, request.targets):
            free -= {*request.margins.fewest_hops.get(agent.name, ())}

    back = {
        name: send_back(
            name,
            find_good_place(roadmap, request, name) if name == lost else roadmap.park(name, at),
            lost,
            roadmap.team.naming,
        )
        for name, at in routes[lost].robots.items()
        if name in free
    }

    # The first packet after a break makes every route look failed. A robot that is on its way back must not turn round.
    for task in request.in_mode(Mode.RETURNING):
        if task.robot in free and task.robot in awaited and task.robot not in back:
            back[task.robot] = task
    return (*back.values(), *(one for one in tasks if one.robot not in back))


def _list_lost(request: PlanRequest) -> list[str]:
    """The persons who have no working route to the base station."""
    return [one.name for one in request.targets if request.margins.routes_db.get(one.name, -math.inf) < FAILING_DB]


def _needs_return(request: PlanRequest, agent: str) -> bool:
    """Whether a person has lost contact.

    While robots drive back, only a good route counts as contact, so that they do not stop at the edge of the link.
    """
    route = request.margins.good_routes[agent]
    returns = (one for one in request.in_mode(Mode.RETURNING) if one.robot in route.robots)
    least_db = GOOD_DB if any(is_driving(one, request) for one in returns) else FAILING_DB
    return request.margins.routes_db.get(agent, -math.inf) < least_db


def _is_robot_awaited(roadmap: Roadmap, request: PlanRequest, robot: str) -> bool:
    """Whether robots go back now for a robot's route. An unheard robot counts only while a person lacks contact."""
    route = request.margins.good_routes[robot]
    speeds_m_s = [*map(roadmap.team.speed_of, route.robots)]
    passed_s = request.time_s - route.failed_s
    if not speeds_m_s or not 0.0 <= passed_s < RETURNS_S + RETURNS_M / min(speeds_m_s) or robot in request.sent:
        return False

    if robot in request.unheard:
        if not _list_lost(request):
            return False
    elif request.margins.routes_db.get(robot, -math.inf) >= GOOD_DB:
        return False
    return _is_returning(request, robot) or has_driven_out(request, robot)


def _is_left(roadmap: Roadmap, request: PlanRequest, agent: Target) -> bool:
    """Whether the robots go back for a person who has lost contact because a robot has driven away.

    A robot that has driven after the person, or forward along the chain, does not explain the break. Such a robot is of
    more use at its goal.
    """
    if not is_awaited(roadmap, request, agent):
        return False
    if _is_returning(request, agent.name):
        return True

    robots = request.margins.good_routes[agent.name].robots
    places = request.onset.places
    return any(has_left(roadmap, request, agent, then, places.get(name, then)) for name, then in robots.items())


def _is_returning(request: PlanRequest, member: str) -> bool:
    """Whether a robot of a member's route has been sent back.

    The robot's mode tells this. Its position does not, because a robot that is back seems never to have moved.
    """
    return any(one.robot in request.margins.good_routes[member].robots for one in request.in_mode(Mode.RETURNING))
