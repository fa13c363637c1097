"""What moves cost near a person who stands, or who has turned round.

A person who stands may rest, or may wait for a robot to make way. Nobody can tell, so every robot nearby backs off. It
can only drive away from the person (:mod:`agents.driving.making_way`): on any other path it would wait, and the team
with it.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.foresight.constants import FORESIGHT_COSTS
from agents.foresight.moves import SAME_M, RobotMoves
from agents.foresight.scene import MoveScene
from agents.targets.habit import walks_back
from planning.arrays import Floats
from planning.readiness.moves import measure_crowding

AWAY: Final = 0.25
"""Least cosine between a step that backs off and the direction away from the person. The robot itself asks for less,
because it estimates the person's position by itself."""


def cost_of_standing_near(scene: MoveScene, robot: RobotMoves, person: Floats) -> Floats:
    """The cost (c,) of goals that leave a person at a position (2,), metres, map frame, no room to walk on or turn."""
    chosen = FORESIGHT_COSTS
    gaps_m = np.hypot(*(robot.goals - person).T) - robot.apart_m
    shares = np.maximum((chosen.leaves_m - gaps_m) / (chosen.leaves_m - chosen.beside_m), 0.0)
    behind_wall = shares > 0.0
    behind_wall[behind_wall] = ~scene.network.target_links.sight.line_of_sight(person, robot.goals[behind_wall])
    return np.asarray(chosen.barred * np.where(behind_wall, gaps_m < chosen.beside_m, shares))


def cost_of_approaching(scene: MoveScene, robot: RobotMoves, person: Floats) -> Floats:
    """The cost (c,) of paths on which the robot would have to wait for a person at about a position (2,), metres."""
    region, waits_m = scene.target.region, robot.waits_m
    possible = np.array([person, *(() if region is None else region.samples)])
    possible = possible[np.hypot(*(possible - person).T) < waits_m]  # the rest is ruled out as the robot comes near
    paths = np.concatenate([np.tile(robot.goals[0], (len(robot.goals), 1, 1)), robot.tracks, robot.goals[:, None]], 1)
    starts, steps = paths[:, :-1, None], np.diff(paths, axis=1)[:, :, None]
    along = ((possible - starts) * steps).sum(axis=3) / np.maximum(np.square(steps).sum(axis=3), SAME_M)
    nearest = starts + np.clip(along, 0.0, 1.0)[..., None] * steps
    offsets = person - starts
    faces = (offsets * steps).sum(axis=3) > -AWAY * np.linalg.norm(offsets, axis=3) * np.linalg.norm(steps, axis=3)
    waits = faces & (along > 0.0) & (np.linalg.norm(possible - nearest, axis=3) < waits_m)
    sight = scene.network.target_links.sight
    waits[waits] = sight.line_of_sight(nearest[waits], possible[np.nonzero(waits)[2]])
    # One possible position suffices to stop the robot. If every path has one, fewer are better.
    barring = waits.any(axis=1)
    return np.asarray(FORESIGHT_COSTS.barred * (barring.any(axis=1) + barring.mean(axis=1)))


def cost_of_meeting(scene: MoveScene, robot: RobotMoves) -> Floats:
    """The cost (c,) of being near the paths of a person who comes back towards the robot, and announces none.

    A robot that has followed the person stands in their way. People keep to no shortest path, and a robot cannot dodge
    at the last moment: by then it has to stand.
    """
    track, person, chosen = scene.target.track, scene.person, FORESIGHT_COSTS
    if track is None or not walks_back(track):
        return np.zeros(len(robot.goals))
    towards = robot.goals[0] - track.places.mean(axis=0)
    closing = track.velocities.mean(axis=0) @ towards / max(float(np.hypot(*towards)), SAME_M) / scene.target_speed_m_s
    if closing <= 0.0:
        return np.zeros(len(robot.goals))
    clear_m, walls = robot.apart_m + chosen.clear_m, scene.network.target_links.sight.triangles
    crowding = measure_crowding(robot.tracks, person.places, person.chances, clear_m, walls)
    return np.asarray(scene.model.step_s * chosen.oncoming * min(closing, 1.0) * crowding)
