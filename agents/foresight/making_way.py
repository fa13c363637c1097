"""What moves cost near a person who stands.

Nobody can tell whether that person rests, or waits for a robot to make way. So every robot nearby backs off. It can
only drive away from the person (:mod:`agents.driving.right_of_way`): on any other path it would wait, and the team
with it.
"""

from __future__ import annotations

import numpy as np

from agents.foresight.constants import FORESIGHT_COSTS
from agents.foresight.moves import SAME_M, RobotMoves
from agents.foresight.scene import MoveScene
from planning.arrays import Floats


def cost_of_standing_near(scene: MoveScene, robot: RobotMoves, person: Floats) -> Floats:
    """The cost (c,) of goals that leave a person at a position (2,), metres, map frame, no room to walk on or turn."""
    chosen = FORESIGHT_COSTS
    gaps_m = np.hypot(*(robot.goals - person).T) - scene.model.apart_m
    shares = np.maximum((chosen.leaves_m - gaps_m) / (chosen.leaves_m - chosen.beside_m), 0.0)
    behind_wall = shares > 0.0
    behind_wall[behind_wall] = ~scene.network.target_links.sight.line_of_sight(person, robot.goals[behind_wall])
    return np.asarray(chosen.barred * np.where(behind_wall, gaps_m < chosen.beside_m, shares))


def cost_of_approaching(scene: MoveScene, robot: RobotMoves, person: Floats) -> Floats:
    """The cost (c,) of paths on which the robot would have to wait for a person at about a position (2,), metres."""
    region, waits_m = scene.target.region, scene.model.waits_m
    possible = np.array([person, *(() if region is None else region.samples)])
    paths = np.concatenate([np.tile(robot.goals[0], (len(robot.goals), 1, 1)), robot.tracks, robot.goals[:, None]], 1)
    starts, steps = paths[:, :-1, None], np.diff(paths, axis=1)[:, :, None]
    along = ((possible - starts) * steps).sum(axis=3) / np.maximum(np.square(steps).sum(axis=3), SAME_M)
    nearest = starts + np.clip(along, 0.0, 1.0)[..., None] * steps
    # The robot itself knows only the middle of the set, and no likely position.
    middles = np.array([person, possible.mean(axis=0)])
    faces = (((middles - starts) * steps).sum(axis=3) > 0.0).any(axis=2, keepdims=True)
    waits = (along > 0.0) & (np.linalg.norm(possible - nearest, axis=3) < np.where(faces, waits_m, scene.model.apart_m))
    sight = scene.network.target_links.sight
    waits[waits] = sight.line_of_sight(nearest[waits], possible[np.nonzero(waits)[2]])
    # One possible position suffices to stop the robot. If every path has one, fewer are better.
    barring = waits.any(axis=1)
    return np.asarray(FORESIGHT_COSTS.barred * (barring.any(axis=1) + barring.mean(axis=1)))
