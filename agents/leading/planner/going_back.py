"""The robots of a route that has failed return to where they were when it was good.

Both sides of a break do that from their own belief, so they restore the link without a word. It is of no use if a relay
has died, and so it is done only if driving explains the failure.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import numpy as np

from agents.leading.planner.tasks import drive_m
from agents.naming import PERSONS, Naming
from agents.policies.assignment import Assignment, assign
from agents.policies.covering.memory import is_driving
from agents.policies.fleet import KEEPS_UP
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import AWAITS_PERSON_S, MISSED_S, RETURNS_S, Mode, Transition
from agents.team.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB, MOVED_M
from planning.paths.polyline import walk
from protocol.messages import Point

RETURNS_M: Final = 4.0
"""The robots of a failed route get the time for so long a drive, beside a fixed time."""

BEYOND_M: Final = 1.0
"""A robot returns to a place that is so much farther from the base station only if its relay returns too."""

FADES_M: Final = 1.0
"""A robot that is cut off by radio so near to its last good place returns so much farther."""


def send_back(robot: str, why: Transition, goal: Point, lost: str, naming: Naming = PERSONS) -> Assignment:
    """The task of a robot that goes back for the route of some member, which may be itself."""
    whose = "its own link" if lost == robot else f"the link of {naming.call(lost)}"
    return assign(robot, why, goal, whose, insists=True)


def find_good_place(roadmap: Roadmap, request: PlanRequest, robot: str) -> Point:
    """Where a robot returns to whose own route has failed; metres, map frame."""
    position, base, kind = request.onset.places[robot], roadmap.team.base_position, roadmap.fleet[robot]
    goal, paths = request.margins.good_places.get(robot, position), kind.graph.geodesics
    is_cut_off = request.links.radio is not None and roadmap.team.base in request.unheard
    # Relays return for a person whom this robot has taken with it.
    has_person = any(request.margins.of(robot).get(name, -math.inf) >= FAILING_DB for name in _list_lost(request))
    if not has_person and drive_m(kind, goal, base, ()) > drive_m(kind, position, base, ()) + BEYOND_M:
        goal = position
    if is_cut_off and math.dist(goal, position) < FADES_M and paths.joins(goal, base):
        x, y = walk(paths.path(paths.nearest(goal), paths.nearest(base)), np.array([FADES_M]))[0].tolist()
        return x, y
    return goal


def has_driven_out(roadmap: Roadmap, request: PlanRequest, member: str) -> bool:
    """Whether driving explains why a member's route has failed. It does not on an ample link that stays in sight."""
    places = {**request.onset.places, **{name: one.position for name, one in request.unheard.items()}}
    if (route := request.margins.good_routes.get(member)) is None:  # nothing is known of its links
        return math.dist(places[member], request.margins.good_places.get(member, places[member])) > MOVED_M
    then = np.array([*route.stops.values()])
    now = np.array([places.get(name, at) for name, at in route.stops.items()])
    has_moved = np.hypot(*(now - then).T) > MOVED_M
    if member in roadmap.team.persons:
        return bool(has_moved.any()) and request.unheard.keys().isdisjoint(route.robots)
    beyond = now + 0.5 * (now - then)  # a robot drives on after its last report
    in_sight = request.belief.drawn.in_sight
    is_safe = np.greater_equal(route.margins_db, AMPLE_DB) & np.isfinite(route.margins_db)
    is_safe &= in_sight.direct(now[:-1], now[1:]) & in_sight.direct(beyond[:-1], beyond[1:])
    return bool(((has_moved[:-1] | has_moved[1:]) & ~is_safe).any())


def go_back(roadmap: Roadmap, request: PlanRequest, tasks: Sequence[Assignment]) -> tuple[Assignment, ...]:
    """Some tasks of a part that hears the base station, in which the robots of a route that has just failed go back."""
    routes = request.margins.good_routes
    awaited = (name for name in routes if _is_awaited(roadmap, request, name))
    if (lost := min(awaited, key=lambda name: len(routes[name].margins_db), default=None)) is None:
        return tuple(tasks)
    free = {one.robot for one in tasks} - request.sent.keys() - request.homeward.keys()
    if not _list_lost(request):  # the others serve a person
        free &= {lost}
    back = {
        name: send_back(
            name,
            Transition.ROUTE_FAILED,
            find_good_place(roadmap, request, name) if name == lost else roadmap.park(name, at),
            lost,
            roadmap.team.naming,
        )
        for name, at in routes[lost].robots.items()
        if name in free
    }
    return (*back.values(), *(one for one in tasks if one.robot not in back))


def _list_lost(request: PlanRequest) -> list[str]:
    return [one.name for one in request.targets if request.margins.routes_db.get(one.name, -math.inf) < FAILING_DB]


def _is_awaited(roadmap: Roadmap, request: PlanRequest, member: str) -> bool:
    """Whether the robots go back for a member now. A silent robot matters only if it has taken a person's contact."""
    team, margins, route = roadmap.team, request.margins, request.margins.good_routes[member]
    speeds_m_s, passed_s = [*map(team.speed_of, route.robots)], request.time_s - route.failed_s
    if not speeds_m_s or not 0.0 <= passed_s < RETURNS_S + RETURNS_M / min(speeds_m_s) or member in request.sent:
        return False
    lost = _list_lost(request)
    returns = [one for one in request.in_mode(Mode.RETURNING) if one.robot in route.robots]
    if member in team.persons:
        is_slow = max(speeds_m_s) < KEEPS_UP * team.person_speed_m_s
        if not (is_slow and passed_s > MISSED_S and member in lost and member == request.targets[0].name):
            return False
        if passed_s > AWAITS_PERSON_S:  # a robot that waits for a person who does not come bars the others' way
            return any(is_driving(one, request) for one in returns)
    elif member in request.unheard:
        if not lost:
            return False
    elif margins.routes_db.get(member, -math.inf) >= GOOD_DB:
        return False
    # A robot that has got back no longer shows that it had moved.
    return bool(returns) or has_driven_out(roadmap, request, member)
