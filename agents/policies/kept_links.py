"""The one test of whether a drive keeps the team's links.

The leash applies it to the next metres of each robot (:mod:`agents.leading.planner.leash`). The posts, the mender and
the default policy apply it to whole drives, and avoid goals that the leash would bar.

A step is permitted if each member's best route to the base station stays good by the team's belief, or about as good
as it is, but for a short dip. A robot that carries others keeps the doubt that its drive adds as a reserve.

Links to agents are the hardest to predict, so for them the rule is *make before break*, as in the thesis. A robot on an
agent's only measured route is *tied* to that agent (:mod:`agents.policies.ties`). It may follow or move up. It drives
away only when another route is measured to be good, or as far as its link towards the agent stays ample.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping
from typing import Final, NamedTuple

import numpy as np

from agents.policies.detours import find_path
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.ties import find_ties
from agents.team.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB
from planning.arrays import Bools, Floats
from planning.paths.polyline import length, walk
from protocol.messages import Point

AHEAD_S: Final = 2.0
"""A robot's path is judged as far as the robot drives in this time."""

AHEAD_M: Final = 0.6
"""The path is judged so much farther."""

STEPS: Final = 10
"""That stretch is judged in so many steps."""

SLACK_DB: Final = 1.0
"""A route that is weak already may get so much weaker."""

DIP_STEPS: Final = 2
"""A route may be weak for so many steps, as in the shadow of a corner, if it does not fail there."""

TRIES: Final = 3
"""A planner rules out the goals beyond a break so often in one plan."""


class Trial(NamedTuple):
    """What k steps of one robot would do to n radios, of which the first m are members and the others routers."""

    links_db: Floats
    """(k, n, n): the margins of all links."""
    routes_db: Floats
    """(k, n): the least margin on the best route from the base station to each radio."""
    is_weak: Bools
    """(k, m): whose route gets too weak."""
    is_exempt: Bools
    """(k,): the steps that no prediction bars."""

    def count_permitted(self, is_barred: Bools | bool = False) -> int:
        """How many steps the robot may take, its position included, if some (k,) are barred for other reasons too."""
        is_barred = (self.is_weak.any(axis=1) | is_barred) & ~self.is_exempt
        return 1 + int(np.append(is_barred[1:], True).argmax())


class Break(NamedTuple):
    """Where a robot cannot drive on."""

    robot: str
    beyond: Point
    """The first step of its path that is barred; metres, map frame."""
    left_m: float
    """How far it is then from its goal."""
    is_tied: bool = False
    """Whether a tie stops the robot, so that another robot may pass there."""


class KeptLinks:
    """The links of the members that a leader hears, while their robots drive. It has to hear the base station.

    Args:
        roadmap: has the robots' paths.
        request: has the positions, and the belief about links.
        relays: the planned ones. They and the present ones carry others.

    Attributes:
        names: of the m members.
        places: (n, 2), of the members and then of the routers; metres, map frame.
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
        """Whether a robot's route by radio is failing, and its goal has a good one.

        A failing route is not worth keeping. Each step adds doubt, so the test would hold that robot there for good.
        """
        request = self._request
        if request.links.radio is None or self._routes_db[self.names.index(robot)] >= FAILING_DB:
            return False
        joined = self.places[self._routes_db >= GOOD_DB]
        is_weak = request.margins.routes_db.get(robot, 0.0) < GOOD_DB
        return is_weak and bool(request.belief.between(np.array([goal]), joined).holds.any())

    def try_steps(self, robot: str, steps: Floats, *, carries: bool = False) -> Trial:
        """Judge some steps (k, 2) of a robot, from its position on. ``carries``: it does so although it is no relay."""
        request = self._request
        row = self.names.index(robot)
        believed = request.belief.between(steps, self.places)
        reserve_db = (carries or robot in self._relays) * (believed.doubts_db - believed.doubts_db[0]).clip(0.0)
        links_db = np.repeat(self._links_db[None], len(steps), axis=0)
        links_db[:, row] = links_db[:, :, row] = believed.margins_db - reserve_db
        routes_db = _find_routes_db(links_db, self._base)
        is_weak = routes_db[:, : len(self.names)] < self._least_db
        # A robot that has just overrun the end of its link is not free to go on, while the reports lag behind.
        route = request.margins.fewest_hops.get(robot)
        if route and {*self.names, *request.links.working_routers}.issuperset(route):
            is_weak[:, row] |= routes_db[:, row] < FAILING_DB
        # The model is poor within a stairwell, and a robot that waits there bars it. So only measurements stop one.
        is_ample = request.margins.routes_db.get(robot, 0.0) >= AMPLE_DB
        is_exempt = is_ample & np.logical_or.accumulate(request.world.free.space.are_on_stairs(steps))
        fails = (is_weak & (routes_db[:, : len(self.names)] < FAILING_DB)).any(axis=1)
        return Trial(links_db, routes_db, is_weak, is_exempt | _find_dips(is_weak.any(axis=1), fails))

    def give_up(self, links_db: Floats) -> None:
        """Let no later trial count on a link that a robot is about to lose on steps with these margins (k, n, n)."""
        worse_db = np.minimum(self._links_db, np.minimum.accumulate(links_db))
        is_joined = (_find_routes_db(worse_db, self._base)[:, : len(self.names)] >= self._least_db).all(axis=1)
        if is_joined.any():
            self._links_db = worse_db[is_joined][-1]

    def find_tie_end(self, robot: str, goal: Point, escorts: str | None = None) -> tuple[int, str] | None:
        """How many steps towards a goal a robot's ties permit, its position included, and whose tie ends them.

        Returns None if they permit the whole drive. A tie to the agent whom the robot ``escorts`` does not count.
        """
        if not (ties := [one for one in self._ties.get(robot, ()) if one.agent != escorts]):
            return None

        steps = self._list_steps(robot, goal)
        count, agent = min((tie.count_steps(self._roadmap, steps), tie.agent) for tie in ties)

        # A robot that waits on a flight bars it. So it waits before the flight, and one that is on it climbs on.
        level = np.flatnonzero(~self._request.world.free.space.are_on_steps(steps[:count]))
        if count == len(steps) or not len(level):
            return None
        return int(level[-1]) + 1, agent

    def drive(self, goals: Mapping[str, Point]) -> Break | None:
        """Move some robots towards their goals in turns, each as far as it may. Returns the worst break, if any."""
        free = {name: goal for name, goal in goals.items() if name in self.names}
        paths = {name: self._list_steps(name, goal) for name, goal in free.items()}
        exempt = {name for name, goal in free.items() if self.regains_route(name, goal)}
        for name, steps in paths.items():
            if len(steps) > 1 and name not in exempt and (end := self.find_tie_end(name, free[name])) is not None:
                x, y = steps[end[0]].tolist()
                return Break(name, (x, y), length(steps[end[0] - 1 :]), is_tied=True)

        has_moved = True
        while has_moved:
            has_moved = False
            for name, steps in paths.items():
                if len(steps) > 1:
                    trial = self.try_steps(name, steps[: STEPS + 1])
                    if last := (len(trial.links_db) if name in exempt else trial.count_permitted()) - 1:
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
        kind = self._roadmap.fleet[robot]
        x, y = self.places[self.names.index(robot)].tolist()
        path = find_path(kind, (x, y), goal, self._request.blocked)
        step_m = find_step_m(kind.speed_m_s)
        return np.vstack([(x, y), walk(path, np.arange(step_m, length(path) + 0.5 * step_m, step_m))])


def find_break(roadmap: Roadmap, request: PlanRequest, posts: Mapping[str, Point]) -> Break | None:
    """Where the leash would stop a relay for good on its way to its post; None if nowhere, or there is no leash."""
    return None if roadmap.team.base in request.unheard else KeptLinks(roadmap, request, posts).drive(posts)


def find_step_m(speed_m_s: float) -> float:
    """The spacing at which the path of a robot with some top speed is judged."""
    return (AHEAD_M + AHEAD_S * speed_m_s) / STEPS


def _find_dips(is_weak: Bools, fails: Bools) -> Bools:
    """At which weak steps (k,) no route fails, and all recover within ``DIP_STEPS``."""
    recovers = ~is_weak
    for _ in range(DIP_STEPS):
        recovers[:-1] |= recovers[1:] & ~fails[:-1]
    return recovers & is_weak


def _find_routes_db(margins_db: Floats, base: int) -> Floats:
    """The least margin (k, n) on the best route from one member to each, in k networks with these links (k, n, n)."""
    routes_db = margins_db[:, base].copy()
    routes_db[:, base] = math.inf
    while ((over_db := np.minimum(routes_db[:, :, None], margins_db).max(axis=1)) > routes_db).any():
        routes_db = np.maximum(routes_db, over_db)
    return routes_db
