"""Finds the robots on a person's only measured radio route, and the moves that would take them away from that person.

A robot on the only route of links from the base station to a person is *tied* to that person, whom the code calls
``agent``. The robot has driven away in either of two cases:

- Its path to the person has grown by more than a tolerance.
- A new wall lies between the robot and the next member of the route, and the path has not shrunk by ``ASIDE_M`` or
  more. This second test is needed because a path hardly grows in the first metres behind a corner.

:mod:`agents.leader.drives.kept_links` forbids such moves, and :mod:`agents.leader.planner.going_back` undoes them.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise
from typing import Final

import numpy as np

from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB
from agents.belief.tracking.demand import guess_positions
from agents.belief.tracking.target import Target
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import AWAITS_PERSON_S
from planning.arrays import Bools, Floats
from planning.links.link_model import LinkModel
from planning.paths.geodesic import NO_WAY_M
from protocol.messages import Point

ASIDE_M: Final = 2.0
"""A move that changes the path length to the person by at most this much is a step aside, such as out of a door."""

WALL_LOSS_DB: Final = 4.0
"""A link is assumed to cross another wall if a step aside lowers its modelled margin by more than this amount."""

DRIVEN_AWAY_M: Final = 0.5
"""A robot has driven away if its path to the person has grown by this length. This limit applies after a route has
failed."""

DRIVEN_AWAY_CHANCE: Final = 0.9
"""Least probability with which a robot must have driven away before it counts as having left.

The value is high, because the estimate of the person's position may split into several groups. A wrong group must not
turn back a robot that drives in the right direction.
"""

WALKED_ON_M: Final = 4.0
"""A person is assumed not to come back once they are this far beyond the position where their link failed."""


@dataclass(frozen=True, eq=False)
class Tie:
    """The tie of a robot that is a relay on a person's only measured route. Positions are metres in the map frame."""

    agent: str
    """The person's name."""
    place: Point
    """The free point nearest to the person. If the person's position is unknown, the position of the next member is
    used, or failing that the position of the robot."""
    away_m: float
    """The length of the path from ``place`` to the robot."""
    served: Floats
    """(g, 2): the possible positions of the next member of the route, on the person's side."""
    links: LinkModel
    model_db: float
    """The margin of the link from the robot to the next member, by the link model."""
    measured_db: float
    """The measured margin of the link from the robot to the next member."""

    def find_leaving(self, places: Floats, away_m: Floats) -> Bools:
        """At which ``places`` (n, 2) the robot would have left the person.

        ``away_m`` (n,) has the path length from the person to each of these positions.
        """
        is_leaving = np.zeros(len(places), dtype=np.bool_)
        rows = np.flatnonzero(away_m > self.away_m - ASIDE_M)
        model_db = _predict_db(self.links, places[rows], self.served)
        is_away = (away_m[rows] > self.away_m + ASIDE_M) | (model_db < self.model_db - WALL_LOSS_DB)
        is_leaving[rows] = is_away & ~self._stays_ample(model_db)
        return is_leaving

    def count_steps(self, roadmap: Roadmap, steps: Floats) -> int:
        """How many of the steps (k, 2) of a drive the robot may take, counting its position as the first.

        A drive that leaves the person may first lead more than ``ASIDE_M`` nearer to them. The robot may then drive to
        the nearest point. Any further step is permitted only while its link to the next member keeps an ample margin.
        """
        away_m = measure_away_m(roadmap, self.place, steps)
        is_leaving = self.find_leaving(steps, away_m)
        if not is_leaving[-1] and not (is_leaving & (away_m > self.away_m + ASIDE_M)).any():
            return len(steps)

        nearest = int(away_m[: is_leaving.argmax() + 1].argmin())
        moved_up = nearest if away_m[nearest] < self.away_m - ASIDE_M else 0
        is_barred = ~self._stays_ample(_predict_db(self.links, steps[moved_up + 1 :], self.served))
        return moved_up + 1 + int(np.append(is_barred, True).argmax())

    def _stays_ample(self, model_db: Floats) -> Bools:
        """Whether the link has an ample margin now, and keeps it at positions with these modelled margins (n,).

        A measurement below the model lowers the prediction by the difference. A measurement above the model does not
        raise the prediction.
        """
        if self.measured_db < AMPLE_DB:
            return np.zeros(len(model_db), dtype=np.bool_)
        return np.asarray(model_db + min(self.measured_db - self.model_db, 0.0) >= AMPLE_DB)


def find_ties(roadmap: Roadmap, request: PlanRequest) -> dict[str, list[Tie]]:
    """Robot → its ties. No robot is tied to a person while a person of higher priority has lost contact."""
    ties: dict[str, list[Tie]] = {}
    for agent in (one for one in request.targets if not one.is_meeting_place):
        for robot, served, measured_db in _list_carriers(roadmap, request, agent):
            # If the person's position is unknown, nothing predicts how far their link reaches. So the robot is not tied
            # while that link has an ample margin and no failure of it is on record.
            may_test_range = measured_db >= AMPLE_DB and agent.name not in request.margins.failures
            if not len(served) and may_test_range:
                continue
            tie = _tie(roadmap, request, agent, robot, served, measured_db if len(served) else -math.inf)
            ties.setdefault(robot, []).append(tie)

        had_route = agent.name in request.margins.good_routes
        if had_route and request.margins.routes_db.get(agent.name, -math.inf) < FAILING_DB:
            break
    return ties


def is_awaited(roadmap: Roadmap, request: PlanRequest, agent: Target) -> bool:
    """Whether the robots should wait for a person who may be coming back.

    That is so if the person's route has lately failed, and the leader still hears all robots of that route.
    """
    route = request.margins.good_routes.get(agent.name)
    if route is None or not request.unheard.keys().isdisjoint(route.robots):
        return False
    if not 0.0 <= request.time_s - route.failed_s < AWAITS_PERSON_S:
        return False

    failure = request.margins.failures.get(agent.name)
    if not agent.is_located or agent.likely_position is None or failure is None or failure.place is None:
        return True
    last_stop = [*route.stops.values()][-1]
    then_m, now_m = measure_away_m(roadmap, last_stop, np.array([failure.place, agent.likely_position]))
    return bool(now_m <= then_m + WALKED_ON_M + failure.error_m)


def has_left(roadmap: Roadmap, request: PlanRequest, agent: Target, then: Point, now: Point) -> bool:
    """Whether a robot has driven away from a person by moving from ``then`` to ``now``.

    If the person's position is unknown, any move longer than ``DRIVEN_AWAY_M`` counts.
    """
    if not len(places := _locate(agent)):
        return math.dist(then, now) > DRIVEN_AWAY_M

    grown_m = measure_away_m(roadmap, now, places) - measure_away_m(roadmap, then, places)
    then_db, now_db = request.belief.drawn.expected_margins_db(np.array([then, now])[:, None], places)
    is_behind_wall = (grown_m > -ASIDE_M) & (now_db < then_db - WALL_LOSS_DB)
    is_away = (grown_m > DRIVEN_AWAY_M) | is_behind_wall
    return bool(is_away.mean() >= DRIVEN_AWAY_CHANCE)


def measure_away_m(roadmap: Roadmap, position: Point, places: Floats) -> Floats:
    """The path lengths (n,) from a position to ``places`` (n, 2), in metres. Blocked passages count as open."""
    paths = roadmap.graph.geodesics
    lengths_m = paths.lengths(paths.nearest(position), np.array([paths.nearest(one) for one in places]))
    # The length to a storey that no robot can reach is infinite. Cap it, so that lengths can be subtracted.
    return np.minimum(lengths_m, NO_WAY_M)


def _list_carriers(roadmap: Roadmap, request: PlanRequest, agent: Target) -> Iterator[tuple[str, Floats, float]]:
    """Yield each robot that a person's route depends on, with the next member's positions (g, 2) and link margin."""
    margins = request.margins
    places = {**margins.places, **request.onset.places, **request.links.working_routers}
    robots = request.onset.places.keys() - {roadmap.team.base}

    route_db = margins.routes_db.get(agent.name, -math.inf)
    if route_db >= FAILING_DB:
        for robot, after in pairwise(margins.find_routes(min(route_db, GOOD_DB))[agent.name]):
            if robot in robots and agent.name not in margins.find_routes(GOOD_DB, without=robot):
                served = np.array([places[after]]) if after in places else _locate(agent)
                yield robot, served, margins.of(robot)[after]
    elif is_awaited(roadmap, request, agent):
        for robot in robots & margins.good_routes[agent.name].robots.keys():
            yield robot, _locate(agent), -math.inf


def _tie(roadmap: Roadmap, request: PlanRequest, agent: Target, robot: str, served: Floats, measured_db: float) -> Tie:
    here = np.array([request.onset.places[robot]])
    served = served if len(served) else here
    x, y = roadmap.graph.geodesics.nearest(agent.likely_position or served[0]).tolist()
    away_m = measure_away_m(roadmap, (x, y), here).item()
    links = request.belief.drawn
    return Tie(agent.name, (x, y), away_m, served, links, _predict_db(links, here, served).item(), measured_db)


def _locate(agent: Target) -> Floats:
    """Equally likely positions (g, 2) of a person; an empty array if their position is unknown."""
    if agent.track is not None or agent.announced_path:
        return guess_positions(agent)
    return np.reshape(() if agent.position is None else agent.position, (-1, 2))


def _predict_db(links: LinkModel, places: Floats, served: Floats) -> Floats:
    """The modelled margin (n,) from each of ``places`` (n, 2) to a member: the median over ``served`` (g, 2)."""
    return np.asarray(np.median(links.expected_margins_db(places[:, None], served), axis=1))
