"""The leash holds a robot back before its drive cuts off a teammate, or leaves a person without coverage.

The next metres of each robot's path are sampled in *steps*, which :mod:`agents.leader.drives.kept_links` judges.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Final

import numpy as np

from agents.belief.links.link_margins import FAILING_DB
from agents.leader.drives.detours import find_path
from agents.leader.drives.kept_links import STEPS, KeptLinks, find_step_m
from agents.policies.assignment import Assignment, assign
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import Mode
from planning.arrays import Floats
from planning.paths.polyline import walk
from protocol.messages import Point

LOST_COVER: Final = 0.25
"""Greatest amount by which a robot's drive may lower the probability that a person is covered."""


def hold_on_leash(
    roadmap: Roadmap, request: PlanRequest, tasks: Sequence[Assignment], relays: Collection[str], *persons: Floats
) -> tuple[Assignment, ...]:
    """The tasks with new goals: a robot that would lose a link drives only to the position where it must wait.

    Args:
        roadmap: has the robots' paths.
        request: has the belief about links.
        tasks: sorted by falling right of way. The tasks of robots that are sent somewhere, or go back, stay as they
            are.
        relays: the planned relays. They keep an extra link margin, because the belief is uncertain. So do the present
            relays, and each person's first escort.
        persons: groups of positions (g, 2) that must stay covered; metres, map frame.
    """
    links = KeptLinks(roadmap, request, relays)
    belief = request.belief
    held = {}
    names = links.names
    rows = np.arange(len(links.places))
    covers = [belief.cover(links.places, one) for one in persons]

    for task in tasks:
        if task.robot not in names or task.robot in request.sent or task.mode is Mode.RETURNING:
            continue
        if not task.escorts and links.regains_route(task.robot, task.goal):
            continue

        ahead = _look_ahead(roadmap, request, task)
        trial = links.try_steps(task.robot, ahead, carries=task.is_first_escort)
        uncovers = np.zeros(len(ahead), bool)
        # A router serves a person only while it has a radio route to the base station.
        others = ((rows < len(names)) | (trial.routes_db >= FAILING_DB)) & (rows != names.index(task.robot))
        for person, cover in () if task.escorts else zip(persons, covers, strict=True):
            kept = np.maximum((others[:, :, None] * cover).max(axis=1), belief.cover(ahead, person)).mean(axis=1)
            uncovers |= kept < kept[0] - LOST_COVER

        # The robot waits before the first step that is not permitted, or where a person's only radio route would end.
        steps = trial.count_permitted(uncovers)
        tie_end = links.find_tie_end(task.robot, _find_goal(request, task), task.escorts)
        if tie_end is not None and tie_end[0] < steps:
            steps, agent = tie_end
            goal = _find_wait(roadmap, task.robot, ahead[:steps])
            kept_link = f"the only measured route to {roadmap.team.naming.call(agent)}"
            held[task.robot] = assign(task.robot, Mode.HELD, goal, kept_link)
        elif steps < len(ahead):
            weak = [name for name, one in zip(names, trial.is_weak[steps], strict=True) if one]
            kept_link = (
                "its own link" if task.robot in weak else f"the link of {weak[0] if weak else roadmap.team.naming.the}"
            )
            goal = _find_wait(roadmap, task.robot, ahead[: max(steps - 1, 1)])  # it may overrun by a step
            held[task.robot] = assign(task.robot, Mode.HELD, goal, kept_link)
        links.give_up(trial.links_db[:steps])
    return tuple(held.get(one.robot, one) for one in tasks)


def _find_goal(request: PlanRequest, task: Assignment) -> Point:
    """Where a robot is heading. An escort heads for its person."""
    return next((one.next_position for one in request.targets if one.name == task.escorts and one.position), task.goal)


def _look_ahead(roadmap: Roadmap, request: PlanRequest, task: Assignment) -> Floats:
    """The steps (n, 2) of a robot's path that are judged, from its position on. They do not end inside a door."""
    kind = roadmap.fleet[task.robot]
    start = request.onset.places[task.robot]
    path = find_path(kind, start, _find_goal(request, task), request.blocked)
    if len(path) == 1:
        return path

    along_m = np.arange(1, 4 * STEPS) * find_step_m(kind.speed_m_s)
    ahead = np.vstack([start, walk(path, along_m)])
    return ahead[: STEPS + 1 + int(roadmap.mouths.contain(ahead[STEPS:]).argmin())]


def _find_wait(roadmap: Roadmap, robot: str, permitted: Floats) -> Point:
    """The last of the steps ``permitted`` (n, 2) that blocks no door. If all do, the nearest position outside."""
    x, y = permitted[np.flatnonzero(~roadmap.mouths.contain(permitted)).max(initial=0)].tolist()
    return roadmap.park(robot, (x, y))
