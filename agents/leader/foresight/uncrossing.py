"""Lets robots whose paths meet exchange their goals, so that no robot has to overtake another."""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.leader.drives.detours import Blocked, find_detours
from agents.leader.foresight.constants import FORESIGHT_COSTS
from agents.leader.foresight.moves import SAME_M, RobotMoves
from agents.leader.foresight.scene import MoveScene
from planning.arrays import Floats, Ints

PARKS_S: Final = 0.7
"""A robot that reaches its goal within this time stops there. A farther goal is replaced by the next plan before the
robot arrives."""


def uncross(scene: MoveScene) -> Ints:
    """For each robot (k,), the row of the robot whose goal it takes.

    Two robots whose paths meet exchange their goals if that lowers the sum of their squared driving times. Otherwise
    the first robot in a door would have to wait there for a robot behind it that goes farther. A robot that stays in
    place exchanges its goal only with a robot that would collide with it. No robot takes a goal where it does not fit.
    Nor does an exchange make a robot park in a narrow door.
    """
    moves = scene.moves
    own_m = np.array([robot.apart_m for robot in moves])
    apart_m = 0.5 * (own_m[:, None] + own_m)
    goals = np.array([robot.goals[robot.chosen] for robot in moves])
    tracks = scene.tracks(moves)[1:]

    # Find the pairs whose tracks cross at the same moment, or that both drive and whose paths meet at any time.
    through = np.linalg.norm(tracks[:, None] - tracks, axis=3).min(axis=2) < FORESIGHT_COSTS.through * apart_m
    paths = np.concatenate([tracks, goals[:, None]], axis=1)
    going = np.array([robot.chosen > 0 for robot in moves])
    meet = np.linalg.norm(paths[:, None, :, None] - paths[:, None], axis=4).min(axis=(2, 3)) < apart_m
    pairs = np.argwhere(np.triu(through | (meet & going & going[:, None]), 1))

    owners = np.arange(len(moves))
    has_exchanged = False
    for number, pair in enumerate((*pairs, *pairs)):  # one exchange can make another worthwhile
        if number == len(pairs) and not has_exchanged:
            break
        if going[pair].all() and scene.homeward.keys() & pair.tolist():
            continue  # a robot on its way to charge would be turned back

        # times_s[i][j] is the time of the pair's robot i to the goal of its robot j.
        times_s = [[_time_s(moves[row], goal, scene.team.blocked) for goal in goals[owners[pair]]] for row in pair]
        is_in_mouth = scene.model.mouths.contain(goals[owners[pair]])
        would_park = np.less((times_s[1][0], times_s[0][1]), PARKS_S)
        if (is_in_mouth & would_park).any():
            continue
        if math.hypot(times_s[0][1], times_s[1][0]) < math.hypot(times_s[0][0], times_s[1][1]) - SAME_M:
            owners[pair] = owners[pair[::-1]]
            has_exchanged = True
    return owners


def _time_s(robot: RobotMoves, goal: Floats, blocked: Blocked) -> float:
    """How long a robot drives to a goal (2,), metres; inf if it cannot get there."""
    graph = robot.kind.graph
    if not graph.free.contains([goal])[0]:
        return math.inf
    if (detours := find_detours(robot.kind, blocked)) is not None:
        x, y = robot.goals[0].tolist()
        return float(detours.lengths_m((x, y), goal[None])[0]) / robot.kind.speed_m_s
    return graph.geodesics.length(robot.goals[0], goal) / robot.kind.speed_m_s
