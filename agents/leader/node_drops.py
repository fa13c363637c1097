"""Keeps the leader's list of dropped routers (*nodes*), and decides when a robot drops one.

A router can replace a standing relay. This helps when the plan has no robot left to follow the person. Then the relay
next to the base station, or next to a router, drops a router. The next plan sends that robot on. A relay also drops a
router if it has a new goal, but would have to wait for another robot to take over its post.

Plans count on a router once its carrier has reported the drop. Each order lists all dropped routers, so the next leader
knows them.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from typing import Any, Final

import numpy as np

from agents.belief.links.link_margins import AMPLE_DB, GOOD_DB
from agents.belief.tracking.likely_place import state_radius_m
from agents.belief.tracking.target import Target
from agents.belief.tracking.track import ParticleTrack
from agents.core.briefing import Briefing
from agents.leader.request_maker import RequestMaker
from agents.policies.assignment import Assignment
from agents.policies.request import PlanRequest
from agents.policies.robot_modes import Mode
from planning.environment.certain_sight import pulled_inside
from planning.world.router_spots import ROUTER_RADIUS_M, WALKS_M, bars_path, choose_spots, list_wall_spots
from protocol.messages import DeploymentOrder, Plan, Point, Router

STANDING_RELAY_M: Final = 0.5
"""A relay within this distance of its goal counts as standing, so a router may replace it."""

APART_M: Final = 2.0
"""Least distance of a dropped router from the base station and from any other router."""

STRETCHED_DB: Final = AMPLE_DB + 8.0
"""Greatest link margin at which a relay drops a router, unless the drop is urgent. With more margin the relay can still
move on, so the router would be wasted."""

RELIEF_S: Final = 3.0
"""Longest time for which a relay waits for another robot to take over its post. If the wait would be longer, the relay
drops a router."""

DROP_TIMEOUT_S = 3.0
"""Time within which a robot has to report a drop. After that, the order to drop is withdrawn."""

RETRY_S = 30.0
"""Least time between two orders to drop the same router."""

CONFIRMATION_S: Final = 20.0
"""A person is asked to put a router down, and then confirms the drop. If the confirmation comes within this time of the
request, the person is assumed to have stayed where they were asked."""

LEAST_ERROR_M = 0.3
"""Least error that is assumed for the position of a router that a person has put down."""

GREATEST_ERROR_M = 10.0
"""Greatest useful error of a router's position. Plans ignore a router whose position is less certain."""

REACH_M: Final = 0.7
"""Greatest distance between a person and the router that they put down."""

LEFT_BEHIND_M: Final = 4.0
"""A person has left the team behind if all its members are farther from them than this distance."""


class NodeDrops:
    """Keeps the list of dropped routers, and decides on drops. Positions are metres in the map frame.

    Args:
        briefing: has the team, and the routers that were placed beforehand.
        requests: has this peer's belief about the floor, the persons and the routers.
        order: the last order of any leader.
    """

    def __init__(self, briefing: Briefing, requests: RequestMaker, order: DeploymentOrder) -> None:
        self._team = briefing.team
        self._fixed = briefing.radio.routers
        self._margin_m = briefing.radio.margin_m
        self._requests = requests
        self._carried = requests.carried
        self._nodes = order.nodes
        self._known = {node.name for node in order.nodes}
        self._drops: Router | None = None
        """The router that a robot is told to drop at present."""
        self._asked_s: dict[str, float] = {}
        """Router → when its robot was last told to drop it."""

    @property
    def news(self) -> dict[str, Any]:
        """The fields of the leader's order that describe routers."""
        return {"nodes": self._nodes, "drops": self._drops}

    @property
    def routers(self) -> dict[str, Point]:
        """All routers to plan with.

        Planners grow the walls by the pose error, and ignore a router inside a wall. So a router that lies against a
        wall, or in a corner, is moved out of that margin.
        """
        known = {**self._fixed} | {node.name: node.position for node in self._nodes}
        inside = pulled_inside(self._requests.world.sight(self._margin_m), [*known.values()]).tolist()
        return {
            name: (x, y) if math.dist((x, y), position) <= math.sqrt(2.0) * self._margin_m else position
            for (name, position), (x, y) in zip(known.items(), inside, strict=True)
        }

    def look(self, now_s: float) -> bool:
        """Add newly dropped routers to the list. Returns whether the routers in the leader's order have changed."""
        before = self._nodes, self._drops
        for name in sorted(self._carried.down.keys() - self._known):
            self._known.add(name)
            self._nodes += (node,) if (node := self._place(name, now_s)) else ()
        if self._drops and (
            self._drops.name in self._known or now_s > self._asked_s[self._drops.name] + DROP_TIMEOUT_S
        ):
            self._drops = None
        return before != (self._nodes, self._drops)

    def _place(self, name: str, now_s: float) -> Router | None:
        """A dropped router, at the position where its carrier put it down; None if that position is unknown."""
        down_s, position = self._carried.down[name]
        carrier = self._carried.carriers[name]
        if position is not None:
            return Router(name=name, position=position)

        # A person reports no position, so the estimate of their position is used.
        person = self._requests.tracker.latest(carrier, now_s) if carrier in self._team.persons else None
        if person is None or (guess := person.best_guess) is None:
            return None
        (x, y), error_m = guess
        walked_m = abs((person.track.time_s if person.track else now_s) - down_s) * self._team.person_speed_m_s
        if person.track is not None and person.track.is_stepped:
            return self._place_by_steps(name, person.track, walked_m)

        error_m += walked_m
        is_sure = bool(person.announced_path) or (len(person.ranged_by) >= 2 and error_m <= 2.0 * LEAST_ERROR_M)
        error_m = error_m if is_sure else math.hypot(error_m, WALKS_M)
        if not is_sure and (asked := self._carried.asked.get(name)) and down_s < asked.time_s + CONFIRMATION_S:
            # Without good ranges, the estimate moves on while the person stands. So use the estimate at the request.
            spots = choose_spots(self._requests.world.likely, np.array([asked.position]), asked.trail)
            x, y = spots.positions[0].tolist()
            error_m = math.hypot(asked.error_m, WALKS_M)

        if error_m > GREATEST_ERROR_M:
            return None
        return Router(name=name, position=(round(x, 2), round(y, 2)), error_m=round(max(error_m, LEAST_ERROR_M), 1))

    def _place_by_steps(self, name: str, track: ParticleTrack, walked_m: float) -> Router | None:
        """A router that a person has put down, located by the person's steps; None if its position is too uncertain.

        The steps show the person's path to the wall. The person may have walked ``walked_m`` since the drop.
        """
        floor = self._requests.world.likely
        position = track.middle
        error_m = math.hypot(state_radius_m(position, track.places, floor.space), REACH_M) + walked_m
        spots = list_wall_spots(floor, position, error_m).positions
        spots = spots[np.asarray(floor.line_of_sight(position, spots))] if len(spots) else spots
        x, y = spots[np.hypot(*(spots - position).T).argmin()].tolist() if len(spots) else position
        if error_m > GREATEST_ERROR_M:
            return None
        return Router(name=name, position=(round(x, 2), round(y, 2)), error_m=round(error_m, 1))

    def consider(self, request: PlanRequest, plan: Plan, tasks: Sequence[Assignment], now_s: float) -> None:
        """Tell a robot to drop a router if a new plan needs that robot elsewhere. ``plan`` answers ``request``."""
        if not self._carried.names or self._drops or dict(request.links.routers) != self.routers:
            return
        is_urgent = not plan.serves or any(one.mode is Mode.HELD for one in tasks) or _has_weak_link(request)
        if not is_urgent and not any(is_left_behind(request, one) for one in request.targets):
            return

        for robot in self._list_needed(request, plan, tasks):
            name = self._carried.next_of(robot)
            if name is None or now_s < self._asked_s.get(name, -math.inf) + RETRY_S:
                continue
            if self._is_replaceable(robot, request, is_urgent=is_urgent):
                self._drops = Router(name=name, position=request.onset.places[robot])
                self._asked_s[name] = now_s
                return

    def _list_needed(self, request: PlanRequest, plan: Plan, tasks: Sequence[Assignment]) -> Iterator[str]:
        """The robots that stand as relays, and are needed farther on."""
        places = request.onset.places
        goals = {one.robot: one.position for one in plan.relays} | {one.robot: one.goal for one in tasks}
        left_m = {robot: math.dist(goal, places[robot]) for robot, goal in goals.items() if robot in places}
        standing = {robot for robot, way_m in left_m.items() if way_m <= STANDING_RELAY_M}

        # Without a spare, the relay next to the base station or to a router is needed.
        if not any(one.spare for one in plan.placements):
            fixed = {self._team.base, *self.routers}
            yield from (far for near, far in plan.edges if near in fixed and far in standing)

        # A held relay is needed if the robot that is to take over its post would arrive late.
        late = [goals[robot] for robot, way_m in left_m.items() if way_m > RELIEF_S * self._team.speed_of(robot)]
        for task in (one for one in tasks if one.mode is Mode.HELD and one.robot in standing):
            if any(math.dist(task.goal, goal) < APART_M for goal in late):
                yield task.robot

    def _is_replaceable(self, robot: str, request: PlanRequest, *, is_urgent: bool) -> bool:
        """Whether a router at a relay's position could replace that relay, and would leave room for robots to pass."""
        team = self._team
        position = request.onset.places[robot]
        fixed = [team.base_position, *request.links.working_routers.values()]
        if any(math.dist(position, one) < APART_M for one in fixed):
            return False

        link_db = request.belief.between(np.array(fixed), np.array([position])).margins_db.max()
        if link_db < GOOD_DB or (request.links.radio and link_db > STRETCHED_DB and not is_urgent):
            return False

        clear_m = team.envelope.clear_radius_m
        free = request.world.space(clear_m, team.starts[robot]).free
        return not free.space.is_on_stairs(position) and not bars_path(free, position, ROUTER_RADIUS_M + clear_m)


def _has_weak_link(request: PlanRequest) -> bool:
    """Whether the measured link of any person to the chain has less than an ample margin."""
    links_db = (request.margins.joining_db(one.name) for one in request.targets)
    return any(link_db is not None and link_db < AMPLE_DB for link_db in links_db)


def is_left_behind(request: PlanRequest, person: Target) -> bool:
    """Whether a person is located, and no member of the team is near them."""
    position = person.likely_position
    space = request.world.free.space
    return position is not None and all(
        space.distance_m(position, at) > LEFT_BEHIND_M for at in request.onset.places.values()
    )
