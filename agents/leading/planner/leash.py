"""Lets robots follow their tasks only as far as the team stays joined, and the persons covered."""

from __future__ import annotations

import math
from collections.abc import Collection, Sequence
from typing import Final

import numpy as np

from agents.leading.planner.tasks import locate
from agents.policies.assignment import Assignment, assign
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import Mode, Transition
from agents.team.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB
from planning.arrays import Floats
from planning.paths.polyline import walk
from protocol.messages import Point

AHEAD_S: Final = 2.0
"""A robot's path is judged as far as the robot drives in this time."""

AHEAD_M: Final = 0.6
"""The path is judged so much farther."""

STEPS: Final = 10
"""The path is judged in so many steps."""

SLACK_DB: Final = 1.0
"""A route that is weak already may get so much weaker."""

LOST_COVER: Final = 0.25
"""A step may lower the chance that the person is covered by so much."""


def hold_on_leash(
    roadmap: Roadmap, request: PlanRequest, tasks: Sequence[Assignment], relays: Collection[str], *persons: Floats
) -> tuple[Assignment, ...]:
    """The tasks, in which a robot that would lose a link has the place where it must wait.

    Args:
        roadmap: has the robots' paths.
        request: has the belief about links.
        tasks: by falling right of way. Those of robots that are sent somewhere, or go back, stay as they are.
        relays: the planned ones. They, the present ones and the first escorts keep the doubt as a reserve.
        persons: groups of positions (g, 2) that must stay covered; metres, map frame.
    """
    places = {**request.margins.places, **request.onset.places}
    heard = {name: at for name, at in places.items() if name not in request.unheard}
    names, belief, held = [*heard], request.belief, {}
    here = np.array([*heard.values(), *request.links.working_routers.values()])
    margins_db, base = belief.between(here, here).margins_db, names.index(roadmap.team.base)
    now_db = _find_routes_db(margins_db[None], base)[0]
    least_db = np.minimum(GOOD_DB, now_db[: len(names)] - SLACK_DB)
    covers, is_member = [belief.cover(here, one) for one in persons], np.arange(len(here)) < len(names)
    relays = {*relays, *(name for one in request.targets for name in request.margins.fewest_hops.get(one.name, ()))}
    located = {*names, *request.links.working_routers}
    for task in tasks:
        if task.robot not in heard or task.robot in request.sent or task.mode is Mode.RETURNING:
            continue
        row, ahead = names.index(task.robot), _look_ahead(roadmap, request, task)
        if now_db[row] < FAILING_DB and _regains_route(request, task, here[now_db >= GOOD_DB]):
            continue
        believed, carries = belief.between(ahead, here), task.robot in relays or task.is_first_escort
        trials_db = np.repeat(margins_db[None], len(ahead), axis=0)
        added_db = (believed.doubts_db - believed.doubts_db[0]).clip(0.0)
        trials_db[:, row] = trials_db[:, :, row] = believed.margins_db - carries * added_db
        routes_db = _find_routes_db(trials_db, base)
        is_weak = routes_db[:, : len(names)] < least_db
        # A robot that has just overrun the end of its link is not free to go on, while the reports lag behind.
        if (route := request.margins.fewest_hops.get(task.robot)) and located.issuperset(route):
            is_weak[:, row] |= routes_db[:, row] < FAILING_DB
        is_barred = np.asarray(is_weak.any(axis=1))
        for person, cover in () if task.escorts else zip(persons, covers, strict=True):
            others = (is_member | (routes_db >= FAILING_DB)) & (np.arange(len(here)) != row)  # a router needs a route
            kept = np.maximum((others[:, :, None] * cover).max(axis=1), belief.cover(ahead, person)).mean(axis=1)
            is_barred |= kept < kept[0] - LOST_COVER
        if request.margins.routes_db.get(task.robot, 0.0) >= AMPLE_DB:
            # The model is poor within a stairwell, and a robot that waits there bars it. So only measurements stop one.
            is_barred &= ~np.logical_or.accumulate(request.world.free.space.are_on_stairs(ahead))
        steps = 1 + int(np.append(is_barred[1:], True).argmax())
        if steps < len(ahead):
            weak = [name for name, one in zip(names, is_weak[steps], strict=True) if one]
            kept_link = (
                "its own link" if task.robot in weak else f"the link of {weak[0] if weak else roadmap.team.naming.the}"
            )
            goal = _find_wait(roadmap, task.robot, ahead[: max(steps - 1, 1)])  # it may overrun by a step
            held[task.robot] = assign(task.robot, Transition.LINK_AT_RISK, goal, kept_link)
        # The robots that follow must not count on a link that this one is about to give up.
        worse_db = np.minimum(margins_db, np.minimum.accumulate(trials_db[:steps]))
        is_joined = (_find_routes_db(worse_db, base)[:, : len(names)] >= least_db).all(axis=1)
        margins_db = worse_db[is_joined][-1] if is_joined.any() else margins_db
    return tuple(held.get(one.robot, one) for one in tasks)


def _regains_route(request: PlanRequest, task: Assignment, joined: Floats) -> bool:
    """Whether a robot with a weak route by radio has a goal that is linked to one of some positions (n, 2).

    A failing route is not worth keeping. Each step adds doubt, so the leash would hold that robot there for good.
    """
    is_weak = request.links.radio is not None and request.margins.routes_db.get(task.robot, 0.0) < GOOD_DB
    return is_weak and not task.escorts and bool(request.belief.between(np.array([task.goal]), joined).holds.any())


def _look_ahead(roadmap: Roadmap, request: PlanRequest, task: Assignment) -> Floats:
    """The steps (n, 2) of a robot's path that are judged, from its position on. A door is judged whole."""
    kind, start = roadmap.fleet[task.robot], request.onset.places[task.robot]
    goal = next((locate(one) for one in request.targets if one.name == task.escorts and one.position), task.goal)
    paths, along_m = kind.graph.geodesics, np.arange(1, 4 * STEPS) * (AHEAD_M + AHEAD_S * kind.speed_m_s) / STEPS
    if not paths.joins(start, goal):
        return np.array([start])
    ahead = np.vstack([start, walk(paths.path(paths.nearest(start), paths.nearest(goal)), along_m)])
    return ahead[: STEPS + 1 + int(roadmap.mouths.contain(ahead[STEPS:]).argmin())]


def _find_wait(roadmap: Roadmap, robot: str, permitted: Floats) -> Point:
    """The last of the permitted steps (n, 2) of a robot's path that bars no door, or else the nearest way out."""
    x, y = permitted[np.flatnonzero(~roadmap.mouths.contain(permitted)).max(initial=0)].tolist()
    return roadmap.park(robot, (x, y))


def _find_routes_db(margins_db: Floats, base: int) -> Floats:
    """The least margin (k, n) on the best route from one member to each, in k networks with these links (k, n, n)."""
    routes_db = margins_db[:, base].copy()
    routes_db[:, base] = math.inf
    while ((over_db := np.minimum(routes_db[:, :, None], margins_db).max(axis=1)) > routes_db).any():
        routes_db = np.maximum(routes_db, over_db)
    return routes_db
