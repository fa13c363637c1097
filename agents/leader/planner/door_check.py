"""Sends a spare to see whether a shut door has opened, if the door would shorten a person's chain or path.

The spare only drives to a position from which its scanner faces the door. If the door is open, the spare's scans revise
the map as any other scans do. Each plan checks again whether the robot can be spared, and the robot is still held back
before it would lose a link (:mod:`agents.leader.planner.leash`).
:mod:`agents.policies.robot_modes` has the timers. Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from typing import Final

import numpy as np
from scipy.spatial.distance import cdist

from agents.belief.tracking.target import Target
from agents.leader.covering.memory import is_linked
from agents.leader.drives.kept_links import find_break
from agents.leader.drives.travel_time import drive_m
from agents.leader.planner.escorts import close_files
from agents.leader.planner.result import PlanResult
from agents.policies.assignment import Assignment, assign
from agents.policies.request import DoorTimer, PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import CHECKS_S, DOOR_WAITS_S, LOOKS_S, SPARED_S, Mode
from planning.arrays import Floats
from planning.environment.certain_sight import pulled_inside
from planning.environment.inflation import NothingLeft
from planning.environment.polygon_validation import InvalidEnvironment
from planning.paths.polyline import length, walk
from planning.trees.relays import count_links
from planning.world.shut_doors import ShutDoor, find_shut_doors
from planning.world.world import World
from protocol.messages import Plan, Point

SHORTER_M: Final = 5.0
"""A door is worth a check if opening it would shorten a person's path by more than this distance."""

SAME_DOOR_M: Final = 1.0
"""A revision of the map may move the middle of a door. Within this distance, it still counts as the same door."""

PASSES_PERSON_M: Final = 1.5
"""Least distance between a spare's path and a person. Nearer than that, the spare would wait, and obstruct the
person."""

STEP_M: Final = 0.5
"""Spacing of the points at which a path is sampled."""


class DoorCheck:
    """Plans the checks of the shut doors of one world. One robot at a time checks a door.

    Args:
        roadmap: the tables of that world.
    """

    def __init__(self, roadmap: Roadmap) -> None:
        self._roadmap = roadmap
        self._team = roadmap.team

    @cached_property
    def _doors(self) -> list[ShutDoor]:
        return find_shut_doors(self._roadmap.world, self._team.envelope.radius_m)

    def send_spare(self, request: PlanRequest, result: PlanResult) -> PlanResult:
        """The result of a plan, with the doors' timers, and with the task of the spare that checks a door, if any."""
        if not self._roadmap.has_default_policy or not (self._doors or result.memory.doors):
            return result

        timers = {door: _recall(door, request) for door in self._doors}
        task = None
        checks = request.in_mode(Mode.CHECKING_DOOR)
        if timers and checks:
            door = min(timers, key=lambda one: math.dist(one.middle, checks[0].goal))
            with suppress(InvalidEnvironment, NothingLeft):
                task, timers[door] = self._go_on(checks[0], door, timers[door], request, result)
        elif due := [door for door, timer in timers.items() if timer.due_s <= request.time_s]:
            door = min(due, key=lambda one: timers[one].due_s)  # one door per plan, as each needs a new map's tables
            with suppress(InvalidEnvironment, NothingLeft):
                task = self._begin(door, request, result)
            timer = timers[door]
            timers[door] = _wait(replace(timer, checks=timer.checks + (task is not None), seen_s=math.inf), request)

        tasks = result.tasks
        if task is not None:  # the spare comes last, so it has the least right of way
            tasks = close_files([*(one for one in tasks if one.robot != task.robot), task], self._team.naming)
        return replace(result, tasks=tasks, memory=replace(result.memory, doors=tuple(timers.values())))

    def _begin(self, door: ShutDoor, request: PlanRequest, result: PlanResult) -> Assignment | None:
        """The task of the spare with the shortest drive to a view of a door; None if no robot is to go."""
        places = request.onset.places
        spares = [name for name in self._list_spares(request, result) if name not in _find_forwarders(request)]
        scanners = [at for name, at in places.items() if name in request.robots and request.robots[name].scanner]
        if not spares or door.is_seen_from(np.array(scanners)).any():
            return None
        drives = [one for name in spares for one in self._list_drives(name, door, request, result)]
        if not drives or not any(self._would_shorten(door, one, request) for one in request.targets):
            return None
        _, robot, goal = min(drives)
        return assign(robot, Mode.CHECKING_DOOR, goal)

    def _go_on(
        self, check: Assignment, door: ShutDoor, timer: DoorTimer, request: PlanRequest, result: PlanResult
    ) -> tuple[Assignment | None, DoorTimer]:
        """The task of a robot that has been checking a door, or None if the check is over; and the door's timer."""
        now_s = request.time_s
        goal = np.array([check.goal])
        if not door.is_seen_from(goal)[0]:  # the checked door has left the map, and this is another door
            return None, timer

        timer = _wait(timer, request)
        is_spare = check.robot in self._list_spares(request, result)
        if not (is_spare and self._has_link(check.goal, request, result.plan)):
            return None, timer

        if door.is_seen_from(np.array([request.onset.places[check.robot]]))[0]:
            timer = replace(timer, seen_s=min(timer.seen_s, now_s))
        is_over = now_s >= min(timer.seen_s + LOOKS_S, check.since_s + CHECKS_S)
        return None if is_over else assign(check.robot, Mode.CHECKING_DOOR, check.goal), timer

    def _list_spares(self, request: PlanRequest, result: PlanResult) -> list[str]:
        """The robots with scanners that can be spared. The chain and the persons can do without any one of them."""
        plan = result.plan
        targets = request.targets
        is_served = all(one.is_located and not one.has_called and is_linked(one, request) for one in targets)
        if not (plan.serves and is_served) or self._team.base in request.unheard:
            return []

        able = [one for one in result.tasks if one.mode in (Mode.DEPLOYED, Mode.AT_POST, Mode.ESCORTING)]
        needed = {*plan.second, *(one.robot for one in plan.relays)}
        spares = [
            task.robot
            for task in able
            if task.robot not in needed
            and not task.is_first_escort
            and request.robots[task.robot].scanner
            and all(target.ranged_by != {task.robot} for target in targets)
        ]
        return spares if spares and sum(map(self._count_relays_soon, targets)) < len(able) else []

    def _count_relays_soon(self, target: Target) -> int:
        """The most relays that a person needs on their announced walking path, or else anywhere they can soon be."""
        if target.is_foretold:
            spots = _sample(np.array(target.announced_path))
        else:
            graph = self._roadmap.graph
            reach_m = SPARED_S * self._team.persons[target.name].speed_m_s
            spots = graph.positions[graph.distances_from(graph.geodesics.nearest(target.next_position)) <= reach_m]
        return int(self._roadmap.relays_needed(np.vstack([spots, target.next_position])).max(initial=0))

    def _list_drives(
        self, robot: str, door: ShutDoor, request: PlanRequest, result: PlanResult
    ) -> Iterator[tuple[float, str, Point]]:
        """Yield a robot's shortest drive to a view of a door, if any drive keeps the links and avoids the persons.

        The drive is given as its length in metres, the robot's name, and the goal.
        """
        roadmap = self._roadmap
        start = request.onset.places[robot]
        kind = roadmap.fleet[robot]
        spots = door.list_viewpoints(request.robots[robot].clear_radius_m)
        taken = np.array([self._team.base_position, *(one.goal for one in result.tasks if one.robot != robot)])
        is_free = kind.graph.free.contains(spots) & (cdist(spots, taken) > roadmap.apart_m).all(axis=1)
        goals = [(x, y) for x, y in spots[is_free & ~roadmap.mouths.contain(spots)].tolist()]

        persons = np.array([one.next_position for one in request.targets])
        least_m = np.minimum(PASSES_PERSON_M, cdist([start], persons) - STEP_M)
        for way_m, goal in sorted((drive_m(kind, start, goal, request.blocked), goal) for goal in goals):
            if way_m > 0.5 * CHECKS_S * kind.speed_m_s:
                return
            path = _sample(kind.graph.geodesics.path(kind.graph.geodesics.nearest(start), goal))
            is_fit = (cdist(path, persons) >= least_m).all() and self._has_link(goal, request, result.plan)
            if is_fit and find_break(roadmap, request, {robot: goal}) is None:
                yield way_m, robot, goal
                return

    def _has_link(self, spot: Point, request: PlanRequest, plan: Plan) -> bool:
        """Whether a position has a reliable link to a member of the planned chain or of a measured radio route."""
        names = {self._team.base, *(one.robot for one in plan.relays), *_find_forwarders(request)}
        names -= {one.robot for one in request.in_mode(Mode.CHECKING_DOOR)}
        members = (at for name, at in request.onset.places.items() if name in names)
        chain = np.array([*members, *(one.position for one in plan.routers)])
        return bool(request.belief.between(np.array([spot]), chain).holds.any())

    def _would_shorten(self, door: ShutDoor, target: Target, request: PlanRequest) -> bool:
        """Whether the open door would shorten a person's chain, or their path to the base station or to their goal."""
        shut = door.world
        opened = door.opened
        person = target.next_position
        ends = (self._team.base_position, *target.announced_path[1:][-1:])
        if any(self._walk_m(opened, person, end) < self._walk_m(shut, person, end) - SHORTER_M for end in ends):
            return True
        return self._count_relays(opened, person, request) < self._count_relays(shut, person, request)

    def _walk_m(self, world: World, start: Point, end: Point) -> float:
        """How far a person walks between two positions; inf if one of them is cut off from the base station."""
        if not world.likely.contains([start, end]).all():
            return math.inf
        paths = world.space(self._team.person_radius_m, self._team.base_position).geodesics
        return paths.length(paths.nearest(start), paths.nearest(end))

    def _count_relays(self, world: World, person: Point, request: PlanRequest) -> float:
        """The fewest relays of a chain to a person in some world, over the placements; inf if there is no chain."""
        links = replace(request.links, sight=world.sight(self._roadmap.briefing.radio.margin_m))
        ends = pulled_inside(links.sight, [self._team.base_position, person])
        stops = np.vstack([ends, self._roadmap.graph.positions])
        linked = links.add_routers(links.matrix(stops), stops, stops)
        _, relays, *_ = count_links(linked, linked[0]).tolist()
        return relays if relays >= 0 else math.inf


def _find_forwarders(request: PlanRequest) -> set[str]:
    """The peers that forward messages on a measured radio route to another peer."""
    return {name for route in request.margins.fewest_hops.values() for name in route[:-1]}


def _recall(door: ShutDoor, request: PlanRequest) -> DoorTimer:
    """The timer of a door. A new timer starts now if this leader has not known that door."""
    known = (one for one in request.memory.doors if math.dist(one.middle, door.middle) < SAME_DOOR_M)
    return next(known, DoorTimer(door.middle, request.time_s + DOOR_WAITS_S))


def _wait(timer: DoorTimer, request: PlanRequest) -> DoorTimer:
    """The timer with the time of the next check. The wait doubles with each check."""
    return replace(timer, due_s=request.time_s + DOOR_WAITS_S * 2.0**timer.checks)


def _sample(path: Floats) -> Floats:
    """Evenly spaced points (n, 2) of a path (m, 2), with both of its ends."""
    return np.vstack([walk(path, np.arange(0.0, length(path), STEP_M)), path[-1]]) if len(path) > 1 else path
