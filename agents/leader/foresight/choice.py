"""Lets each robot take the move with the least weighted sum of cost terms.

The robots choose one after the other, from the end of the chain to the base station. Each robot assumes the moves that
the other robots have chosen until then. This greedy search finds no optimum, but the next plan improves on its result.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from typing import NamedTuple

import numpy as np

from agents.leader.drives.kept_links import TRIES, KeptLinks
from agents.leader.foresight import cost_terms
from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.moves import SAME_M, RobotMoves
from agents.leader.foresight.scene import MoveScene
from agents.leader.foresight.uncrossing import uncross
from agents.policies.weights import FORBIDDEN
from planning.arrays import Bools, Floats
from planning.readiness.moves import drive_apart


class ChosenMove(NamedTuple):
    """Where one robot goes."""

    goal: Floats
    """(2,) float, metres, map frame."""
    costs: dict[str, float]
    """Name of each cost term that applied → its cost of the move that the robot chose, before any exchange of goals."""
    chosen_by: int | None = None
    """The row of the robot that chose this goal. After an exchange of goals, that is another robot. None means this
    robot."""


class _ForEachPerson(CostTerm):
    """The sum of one kind of cost term over all persons. A ``branch`` term is multiplied by the person's weight."""

    def __init__(self, scene: MoveScene, kind: type[CostTerm]) -> None:
        super().__init__(scene)
        self._is_branch = kind.scope == "branch"
        self._terms = [kind(one) for one in scene.crew if one.rows or not self._is_branch]

    def cost(self, robot: RobotMoves) -> Floats | None:
        costs = [
            cost * term.scene.weight if self._is_branch else cost
            for term in self._terms
            if (robot.row in term.scene.rows or not self._is_branch) and (cost := term.cost(robot)) is not None
        ]
        return np.sum(costs, axis=0) if costs else None

    def note_choice(self, robot: RobotMoves) -> None:
        for term in self._terms:
            term.note_choice(robot)


def choose_moves(scene: MoveScene, leash: Callable[[], KeptLinks] | None = None) -> list[ChosenMove]:
    """The move of each robot, by its row in the lineup, given the scene of the first person.

    The caller enters the costs of a user's terms into each robot's ``costs`` beforehand. If the leash will check this
    plan, pass ``leash``: a function that returns the team's present links.

    Complexity: O(k e M) for k robots, e links among the stops, and M positions of the forecast.
    """
    kinds = sorted(cost_terms.COST_TERMS, key=lambda kind: kind.comes_last)
    terms = {kind.name: kind(scene) if kind.scope == "team" else _ForEachPerson(scene, kind) for kind in kinds}

    for robot in scene.turns:
        _choose(robot, terms)
        for term in terms.values():
            term.note_choice(robot)

    # A robot whose goal another robot has taken chooses again.
    scene.ousts = False
    following = {kind.name: terms[kind.name] for kind in kinds if kind.follows_others}
    for robot in sorted(scene.turns, key=lambda one: -one.lengths_m[one.chosen]):
        if _was_ousted(scene, robot):
            _choose(robot, following)

    _keep_joined(scene, following)
    if leash is not None:
        _keep_links(scene, following, leash)

    chosen = [
        ChosenMove(robot.goals[robot.chosen], {name: float(cost[robot.chosen]) for name, cost in robot.costs.items()})
        for robot in scene.moves
    ]
    owners = uncross(scene).tolist()
    return [own._replace(goal=chosen[row].goal, chosen_by=row) for own, row in zip(chosen, owners, strict=True)]


def _choose(robot: RobotMoves, terms: Mapping[str, CostTerm]) -> None:
    """Evaluate these terms, and let the robot take its cheapest move. Other terms keep their last costs."""
    for name, term in terms.items():
        if (cost := term.cost(robot)) is not None:
            robot.costs[name] = term.scene.term_weights.weigh(name, cost)
    robot.chosen = int(np.sum([*robot.costs.values()], axis=0).argmin())


def _was_ousted(scene: MoveScene, robot: RobotMoves) -> bool:
    """Whether another robot has chosen a goal too near to this robot's goal."""
    goal = robot.goals[robot.chosen].tolist()
    apart_m = scene.model.apart_m - SAME_M
    return any(math.dist(goal, other.goals[other.chosen].tolist()) < apart_m for other in scene.others(robot))


def _keep_joined(scene: MoveScene, terms: Mapping[str, CostTerm]) -> None:
    """Make each robot that would be cut off follow the other robots. If it cannot keep up, they wait for it.

    The order matters. If the other robots waited from the start, that robot would never have a reason to come.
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


def _keep_links(scene: MoveScene, terms: Mapping[str, CostTerm], leash: Callable[[], KeptLinks]) -> None:
    """Let a robot choose again if the leash would forbid its move. The cost terms know only modelled links."""
    names = [*scene.team.names]
    for _ in range(TRIES):
        links = leash()
        goals = [robot.goals[robot.chosen].tolist() for robot in scene.moves]
        if (found := links.drive({name: (x, y) for name, (x, y) in zip(names, goals, strict=True)})) is None:
            break

        robot = scene.moves[names.index(found.robot)]
        steps = np.concatenate([robot.tracks, robot.goals[:, None]], axis=1)
        is_weak = links.try_steps(found.robot, steps.reshape(-1, 2)).is_weak
        is_barred = np.asarray(is_weak.reshape(len(steps), -1).any(axis=1))
        is_barred[robot.chosen] = True
        is_barred[0] = False  # it can always stay
        is_barred |= robot.costs.get("leash", 0.0) > 0.0
        robot.costs["leash"] = scene.term_weights.weigh("leash", np.where(is_barred, FORBIDDEN, 0.0))
        _choose(robot, terms)

    for robot in scene.moves:
        robot.costs.pop("leash", None)


def _find_cut_off(scene: MoveScene) -> Bools:
    """Which robots, in the order of their turns, are not joined to the base station at some moment."""
    return drive_apart(scene.tracks(scene.turns), scene.network.links.tables)[1:]
