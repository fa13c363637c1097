"""Each robot takes the move whose cost terms add up to the least.

The robots choose one after the other, from the end of the chain to the base station, each with the moves of all others
as they stand. That finds no optimum, but the next plan goes on from this one.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from agents.foresight import cost_terms
from agents.foresight.constants import FORESIGHT_COSTS
from agents.foresight.cost_term import CostTerm
from agents.foresight.moves import SAME_M, RobotMoves
from agents.foresight.scene import MoveScene
from planning.arrays import Bools, Floats, Ints
from planning.readiness.moves import drive_apart


class ChosenMove(NamedTuple):
    """Where one robot goes."""

    goal: Floats
    """(2,) float, metres, map frame."""
    costs: dict[str, float]
    """Name of each cost term that applied → its cost of the move that the robot chose, before any exchange of goals."""


def choose_moves(scene: MoveScene) -> list[ChosenMove]:
    """The move of each robot, by its row in the lineup.

    Complexity: O(k e M) for k robots, e links among the stops, and M positions of the forecast.
    """
    terms = [term(scene) for term in sorted(cost_terms.COST_TERMS, key=lambda term: term.comes_last)]
    for robot in scene.turns:
        _choose(robot, terms)
        for term in terms:
            term.note_choice(robot)
    scene.ousts, following = False, [term for term in terms if term.follows_others]
    for robot in sorted(scene.turns, key=lambda one: -one.lengths_m[one.chosen]):
        if _was_ousted(scene, robot):
            _choose(robot, following)
    _keep_joined(scene, following)
    chosen = [
        ChosenMove(robot.goals[robot.chosen], {name: float(cost[robot.chosen]) for name, cost in robot.costs.items()})
        for robot in scene.moves
    ]
    return [own._replace(goal=chosen[row].goal) for own, row in zip(chosen, _uncross(scene), strict=True)]


def _choose(robot: RobotMoves, terms: Sequence[CostTerm]) -> None:
    """Ask these terms, and let the robot take its cheapest move. The costs of other terms stay as they were."""
    for term in terms:
        if (cost := term.cost(robot)) is not None:
            robot.costs[term.name] = cost
    robot.chosen = int(np.sum([*robot.costs.values()], axis=0).argmin())


def _was_ousted(scene: MoveScene, robot: RobotMoves) -> bool:
    goal, apart_m = robot.goals[robot.chosen].tolist(), scene.model.apart_m - SAME_M
    return any(math.dist(goal, other.goals[other.chosen].tolist()) < apart_m for other in scene.others(robot))


def _keep_joined(scene: MoveScene, terms: Sequence[CostTerm]) -> None:
    """A robot that would be left behind follows; where that takes longer, the others wait for it.

    If the others waited from the start, that robot would never have a reason to come.
    """
    cut_off = _find_cut_off(scene)
    if not cut_off.any():
        return
    scene.insists = True
    joined = scene.tracks(scene.turns)[np.append(True, ~cut_off), -1]
    linked = np.asarray(scene.network.links.linked(joined, scene.network.stops.positions).any(axis=0))
    for number in np.flatnonzero(cut_off).tolist():
        scene.left_behind[scene.turns[number].row] = linked
        _choose(scene.turns[number], terms)
    for robot in scene.turns:
        if _find_cut_off(scene).any():
            _choose(robot, terms)


def _find_cut_off(scene: MoveScene) -> Bools:
    """Which robots, in the order of their turns, are not joined to the base station at some moment."""
    return drive_apart(scene.tracks(scene.turns), scene.network.links.tables)[1:]


def _uncross(scene: MoveScene) -> Ints:
    """Whose goal each robot takes, (k,). Robots whose paths meet exchange goals if the sum of squared lengths falls.

    Then nobody overtakes. Otherwise the first robot in a door would have to wait there for one behind it that goes
    farther. A robot that stays is only sent on by one that would drive through it.
    """
    moves, apart_m, geodesics = scene.moves, scene.model.apart_m, scene.model.graph.geodesics
    goals, tracks = np.array([robot.goals[robot.chosen] for robot in moves]), scene.tracks(moves)[1:]
    through = np.linalg.norm(tracks[:, None] - tracks, axis=3).min(axis=2) < FORESIGHT_COSTS.through * apart_m
    paths, going = np.concatenate([tracks, goals[:, None]], axis=1), np.array([robot.chosen > 0 for robot in moves])
    meet = np.linalg.norm(paths[:, None, :, None] - paths[:, None], axis=4).min(axis=(2, 3)) < apart_m
    pairs, owners = np.argwhere(np.triu(through | (meet & going & going[:, None]), 1)), np.arange(len(moves))
    for pair in (*pairs, *pairs):  # one exchange can make another worthwhile
        lengths_m = [[geodesics.length(moves[row].goals[0], goal) for goal in goals[owners[pair]]] for row in pair]
        if math.hypot(lengths_m[0][1], lengths_m[1][0]) < math.hypot(lengths_m[0][0], lengths_m[1][1]) - SAME_M:
            owners[pair] = owners[pair[::-1]]
    return owners
