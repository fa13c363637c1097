"""Tests whether the team keeps its links while a robot drives.

The leash (:mod:`agents.leader.planner.leash`) applies the test to the next metres of each robot, and holds back a
robot that fails it. Posts, search, mender, door check and default policy apply the test to whole drives, and so avoid
goals that the leash would forbid. The ladder does not use it.

A drive is tested in steps. A radio route from the base station has the margin of its weakest link. A step is permitted
if the best route to each member of the team satisfies

    route_db(step) >= min(GOOD_DB, route_db(now) - SLACK_DB)

A short dip below that limit is permitted too. If the driving robot is a relay, its links count as weaker by the
uncertainty that the drive adds to them.

Links to persons are the hardest to predict, so for them the rule is *make before break*, as in the thesis. A robot on a
person's only measured route is *tied* to that person (:mod:`agents.leader.drives.ties`). The robot may follow the
person or come nearer. It may drive away once another route is measured to be good. Until then, it may drive away only
while its link towards the person keeps an ample margin.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping
from typing import Final, NamedTuple

import numpy as np

from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB
from agents.leader.drives.detours import find_path
from agents.leader.drives.ties import find_ties
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from planning.arrays import Bools, Floats
from planning.paths.polyline import length, walk
from protocol.messages import Point

AHEAD_S: Final = 2.0
"""The leash tests the stretch of path that a robot drives in this time, plus ``AHEAD_M``."""

AHEAD_M: Final = 0.6
"""Length of path that is tested in addition to the distance that a robot drives in ``AHEAD_S``."""

STEPS: Final = 10
"""Number of steps into which the tested stretch of path is divided."""

SLACK_DB: Final = 1.0
"""A route that is weak already may still lose this much margin."""

DIP_STEPS: Final = 2
"""Number of steps for which a route may be weak, as in the shadow of a corner. The route must not fail there."""

TRIES: Final = 3
"""Greatest number of attempts in one plan. After each attempt, a planner excludes the goals beyond the :class:`Break`
that it has found."""


class Trial(NamedTuple):
    """The predicted links of n radios at k steps of one robot. The first m radios are members, the rest routers."""

    links_db: Floats
    """(k, n, n): the margins of all links."""
    routes_db: Floats
    """(k, n): the least margin on the best route from the base station to each radio."""
    is_weak: Bools
    """(k, m): whether the route to each member is too weak at each step."""
    is_exempt: Bools
    """(k,): the steps that are permitted whatever the prediction is."""

    def count_permitted(self, is_barred: Bools | bool = False) -> int:
        """Number of steps that the robot may take, counting its current position as the first.

        ``is_barred`` (k,) marks steps that are forbidden for other reasons.
        """
        is_barred = (self.is_weak.any(axis=1) | is_barred) & ~self.is_exempt
        return 1 + int(np.append(is_barred[1:], True).argmax())


class Break(NamedTuple):
    """The point at which a robot has to stop on the path to its goal, because it would break a link."""

    robot: str
    beyond: Point
    """The first forbidden step of the robot's path; metres, map frame."""
    left_m: float
    """The length of the path that remains from the last permitted step to the goal."""
    is_tied: bool = False
    """Whether a tie to a person stops the robot. Another robot may then still pass that point."""


class KeptLinks:
    """Predicts the links among the members that the leader hears, while robots drive.

    The leader must be in contact with the base station.

    Args:
        roadmap: provides the robots' paths.
        request: provides the positions, and the belief about links.
        relays: the planned relays. Their links count as weaker while they drive, as do those of the current relays.

    Attributes:
        names: the names of the m members.
        places: (n, 2), the positions of the members and then of the routers; metres, map frame.
    """

    def __init__(self, roadmap: Roadmap, request: PlanRequest, relays: Collection[str]) -> None:
        places = {**request.margins.places, **request.onset.places}
        heard = {name: at for name, at in places.items() if name not in request.unheard}
        self._roadmap = roadmap
        self._request = request
        self.names = [*heard]
        self.places = np.array([*heard.values(), *request.links.working_routers.values()], dtype=np.float64)

        self._links_db = request.belief.between(self.places, self.places).margins_db
        self._base = self.names.index(roadmap.team.base)
        self._routes_db = _find_routes_db(self._links_db[None], self._base)[0]
        self._least_db = np.minimum(GOOD_DB, self._routes_db[: len(heard)] - SLACK_DB)

        routes = (request.margins.fewest_hops.get(one.name, ()) for one in request.targets)
        self._relays = {*relays, *(name for route in routes for name in route)}
        self._ties = find_ties(roadmap, request)

    def regains_route(self, robot: str, goal: Point) -> bool:
        """Whether a robot's radio route to the base station is failing, and would be good at its goal.

        Such a robot is exempt from the test. Each step adds uncertainty, so the test would never let the robot move.
        """
        request = self._request
        if request.links.radio is None or self._routes_db[self.names.index(robot)] >= FAILING_DB:
            return False

        joined = self.places[self._routes_db >= GOOD_DB]
        is_weak = request.margins.routes_db.get(robot, 0.0) < GOOD_DB
        return is_weak and bool(request.belief.between(np.array([goal]), joined).holds.any())

    def try_steps(self, robot: str, steps: Floats, *, carries: bool = False) -> Trial:
        """Predict the links at some steps (k, 2) of a robot. The first step is its current position.

        With ``carries``, the robot counts as a relay in any case: its links are weakened by their added uncertainty.
        """
        request = self._request
        row = self.names.index(robot)

        believed = request.belief.between(steps, self.places)
        reserve_db = (carries or robot in self._relays) * (believed.doubts_db - believed.doubts_db[0]).clip(0.0)
        links_db = np.repeat(self._links_db[None], len(steps), axis=0)
        links_db[:, row] = links_db[:, :, row] = believed.margins_db - reserve_db

        routes_db = _find_routes_db(links_db, self._base)
        is_weak = routes_db[:, : len(self.names)] < self._least_db

        # Link reports lag behind. A robot that has just lost its link, but is still reported, must not drive on.
        route = request.margins.fewest_hops.get(robot)
        if route and {*self.names, *request.links.working_routers}.issuperset(route):
            is_weak[:, row] |= routes_db[:, row] < FAILING_DB

        # The model is poor within a stairwell, and a waiting robot blocks it. Only measurements stop a robot there.
        is_ample = request.margins.routes_db.get(robot, 0.0) >= AMPLE_DB
        is_exempt = is_ample & np.logical_or.accumulate(request.world.free.space.are_on_stairs(steps))

        fails = (is_weak & (routes_db[:, : len(self.names)] < FAILING_DB)).any(axis=1)
        return Trial(links_db, routes_db, is_weak, is_exempt | _find_dips(is_weak.any(axis=1), fails))

    def give_up(self, links_db: Floats) -> None:
        """Lower the stored link margins, so that later trials do not rely on a link that a robot is about to lose.

        ``links_db`` (k, n, n) has the margins at the robot's next steps.
        """
        worse_db = np.minimum(self._links_db, np.minimum.accumulate(links_db))
        is_joined = (_find_routes_db(worse_db, self._base)[:, : len(self.names)] >= self._least_db).all(axis=1)
        if is_joined.any():
            self._links_db = worse_db[is_joined][-1]

    def find_tie_end(self, robot: str, goal: Point, escorts: str | None = None) -> tuple[int, str] | None:
        """The number of steps towards a goal that a robot's ties permit, and the person whose tie sets that limit.

        The current position counts as the first step. Returns None if the ties permit the whole drive. A tie to the
        person whom the robot ``escorts`` is ignored.
        """
        if not (ties := [one for one in self._ties.get(robot, ()) if one.agent != escorts]):
            return None

        steps = self._list_steps(robot, goal)
        count, agent = min((tie.count_steps(self._roadmap, steps), tie.agent) for tie in ties)

        # A robot that waits on stairs blocks them. So it waits before the stairs, or climbs on if it is on them.
        level = np.flatnonzero(~self._request.world.free.space.are_on_steps(steps[:count]))
        if count == len(steps) or not len(level):
            return None
        return int(level[-1]) + 1, agent

    def drive(self, goals: Mapping[str, Point]) -> Break | None:
        """Simulate robots that drive towards their goals in turns, each as far as the test permits.

        Returns the first break that a tie causes. Without such a break, returns the break that is farthest from its
        goal. Returns None if all robots arrive. The simulation changes :attr:`places`.
        """
        heard_goals = {name: goal for name, goal in goals.items() if name in self.names}
        paths = {name: self._list_steps(name, goal) for name, goal in heard_goals.items()}
        exempt = {name for name, goal in heard_goals.items() if self.regains_route(name, goal)}

        for name, steps in paths.items():
            is_tested = len(steps) > 1 and name not in exempt
            if is_tested and (end := self.find_tie_end(name, heard_goals[name])) is not None:
                x, y = steps[end[0]].tolist()
                return Break(name, (x, y), length(steps[end[0] - 1 :]), is_tied=True)

        has_moved = True
        while has_moved:
            has_moved = False
            for name, steps in paths.items():
                if len(steps) > 1:
                    trial = self.try_steps(name, steps[: STEPS + 1])
                    permitted = len(trial.links_db) if name in exempt else trial.count_permitted()
                    if last := permitted - 1:
                        self.places[self.names.index(name)], self._links_db = steps[last], trial.links_db[last]
                        paths[name] = steps[last:]
                        has_moved = True

        breaks = (
            Break(name, (steps.item(1, 0), steps.item(1, 1)), length(steps))
            for name, steps in paths.items()
            if len(steps) > 1
        )
        return max(breaks, key=lambda one: one.left_m, default=None)

    def _list_steps(self, robot: str, goal: Point) -> Floats:
        """The steps (k, 2) on a robot's path to a goal, beginning with its position."""
        kind = self._roadmap.fleet[robot]
        x, y = self.places[self.names.index(robot)].tolist()
        path = find_path(kind, (x, y), goal, self._request.blocked)
        step_m = find_step_m(kind.speed_m_s)
        return np.vstack([(x, y), walk(path, np.arange(step_m, length(path) + 0.5 * step_m, step_m))])


def find_break(roadmap: Roadmap, request: PlanRequest, posts: Mapping[str, Point]) -> Break | None:
    """Where the leash would stop a relay on the path to its goal in ``posts``.

    Returns None if all relays arrive. Also returns None without contact to the base station, since no leash acts then.
    """
    return None if roadmap.team.base in request.unheard else KeptLinks(roadmap, request, posts).drive(posts)


def find_step_m(speed_m_s: float) -> float:
    """The distance between two tested steps on the path of a robot with this top speed."""
    return (AHEAD_M + AHEAD_S * speed_m_s) / STEPS


def _find_dips(is_weak: Bools, fails: Bools) -> Bools:
    """Which steps (k,) lie in a dip: a route is weak, but none fails, and all recover within ``DIP_STEPS``."""
    recovers = ~is_weak
    for _ in range(DIP_STEPS):
        recovers[:-1] |= recovers[1:] & ~fails[:-1]
    return recovers & is_weak


def _find_routes_db(margins_db: Floats, base: int) -> Floats:
    """The least margin (k, n) on the best route from ``base`` to each radio, for k sets of link margins (k, n, n)."""
    routes_db = margins_db[:, base].copy()
    routes_db[:, base] = math.inf
    while ((over_db := np.minimum(routes_db[:, :, None], margins_db).max(axis=1)) > routes_db).any():
        routes_db = np.maximum(routes_db, over_db)
    return routes_db
