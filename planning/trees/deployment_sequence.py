"""Sequences of deployments D_0, D_1, …: the assignment of robots from each to the next, and the total cost.

Thesis §3.4. A step from one deployment to the next moves robots, and robots can exchange their places. The physical
cost of a step is the cost of the cheapest assignment of the previous robots to the next places (eq. 38). The cost of a
sequence is

    C = C_p + μ C_v = Σ C_p(D_i, D_{i+1}) + μ Σ C_v(D_i)                                       (eq. 39–41)

Base stations and agents keep their names. The planner does not move them, so their paths do not count. (Eq. 38 counts
and exchanges all nodes alike, while algorithm 4 gives terminals no physical cost.)
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise

import numpy as np

from planning.arrays import Floats
from planning.trees.deployment import IDLE, Deployment, InvalidDeployment, TooFewRobots, identify_robots


@dataclass(frozen=True, slots=True)
class DeploymentSequence:
    """A sequence of deployments of one team, with its costs. Each name denotes the same robot throughout."""

    deployments: tuple[Deployment, ...]
    virtual_costs: tuple[float, ...]
    """C_v(D_i) (eq. 37), one for each deployment."""
    physical_costs: tuple[float, ...]
    """C_p(D_i, D_{i+1}) (eq. 38), one for each step."""
    mu: float
    """μ ≥ 0: weight of the virtual costs relative to the physical costs."""

    @property
    def virtual_cost(self) -> float:
        """C_v of the sequence (eq. 39)."""
        return sum(self.virtual_costs)

    @property
    def physical_cost(self) -> float:
        """C_p of the sequence (eq. 40)."""
        return sum(self.physical_costs)

    @property
    def total_cost(self) -> float:
        """C of the sequence (eq. 41); inf if a deployment is not mutually visible, whatever μ."""
        return self.physical_cost + (self.mu * self.virtual_cost if np.isfinite(self.virtual_cost) else np.inf)


def physical_cost(before: Deployment, after: Deployment, W_p: Floats) -> float:
    """C_p(D_i, D_j): least cost of a step if every robot may take any robot's place (thesis eq. 38).

    Args:
        before: a deployment whose robots all have a cell.
        after: a deployment of the same base stations and agents; the names of its robots do not matter.
        W_p: (N, N) float: [u, v] is the cost for a robot in u to go to v; inf if it cannot.

    Returns:
        The cost; inf if ``before`` has too few robots, or its robots cannot reach the new places.

    Raises:
        InvalidDeployment: base stations and agents differ, or a robot of ``before`` is in no cell.

    Complexity: O(k³) for k robots.
    """
    _check_members(before, after)
    try:
        return identify_deployment(after, _robot_cells(before), W_p)[1]
    except TooFewRobots:
        return float("inf")


def identify_deployment(after: Deployment, standing: Mapping[str, int], W_p: Floats) -> tuple[Deployment, float]:
    """Assign the team's robots to the next deployment at the least total cost (thesis eq. 38).

    Args:
        after: the next deployment. The names of its robots do not matter, and neither does the number of idle robots.
        standing: present cell of each robot of the team.
        W_p: as for :func:`physical_cost`.

    Returns:
        ``after`` with the team's names for its robots, and the cost of the step. Robots that are not needed idle.

    Raises:
        TooFewRobots: too few robots can get to the places of ``after``.

    Complexity: O(k³) for k robots.
    """
    places = [node for node in after.robots if after.cell_of(node) != IDLE]
    team = list(standing)
    costs = W_p[np.ix_(list(standing.values()), [after.cell_of(node) for node in places])]
    chosen = identify_robots(costs)

    names = {node: node for node in after.nodes if node not in after.robots}
    names |= {node: team[robot] for node, robot in zip(places, chosen, strict=True)}
    idle = [robot for robot in team if robot not in names.values()]
    identified = Deployment(
        (*names.values(), *idle),
        tuple((names[a], names[b]) for a, b in after.edges),
        (*(after.cell_of(node) for node in names), *(IDLE for _ in idle)),
        tuple(team),
    )
    return identified, float(costs[chosen, np.arange(len(places))].sum())


def identify_sequence(deployments: Sequence[Deployment], W: Floats, W_p: Floats, mu: float = 1.0) -> DeploymentSequence:
    """Turn deployments into steps of one team, by assigning robots from each to the next (thesis eq. 37–41).

    If no robot ever idles, no other assignment makes the sequence cheaper. An idle robot stays at its last place.

    Args:
        deployments: deployments of the same base stations and agents. The first deployment defines the names of the
            robots, and must give each robot a cell. The robots' names in the other deployments do not matter.
        W: (N, N) float, virtual weights.
        W_p: as for :func:`physical_cost`.
        mu: μ, at least 0.

    Raises:
        InvalidDeployment: there is no deployment, base stations and agents differ, or a robot of the first deployment
            has no cell.
        TooFewRobots: a deployment needs more robots than the first deployment has, or robots cannot reach its places.
        ValueError: μ is negative or not finite.

    Complexity: O(n k³) for n deployments.
    """
    if not 0 <= mu < np.inf:
        raise ValueError(f"μ weighs virtual costs and is at least 0 and finite, not {mu}")
    if not deployments:
        raise InvalidDeployment("a sequence has at least one deployment; none was given")
    for before, after in pairwise(deployments):
        _check_members(before, after)

    standing = _robot_cells(deployments[0])
    identified = [deployments[0]]
    moved = []
    for deployment in deployments[1:]:
        named, cost = identify_deployment(deployment, standing, W_p)
        standing |= {robot: named.cell_of(robot) for robot in named.robots if named.cell_of(robot) != IDLE}
        identified.append(named)
        moved.append(cost)

    virtual = tuple(deployment.virtual_cost(W) for deployment in identified)
    return DeploymentSequence(tuple(identified), virtual, tuple(moved), mu)


def _robot_cells(deployment: Deployment) -> dict[str, int]:
    """The cell of each robot."""
    standing = {robot: deployment.cell_of(robot) for robot in deployment.robots}
    for robot, cell in standing.items():
        if cell == IDLE:
            raise InvalidDeployment(
                f"robot {robot!r} idles before the step, so its position is unknown: give it a cell and an edge"
            )
    return standing


def _check_members(before: Deployment, after: Deployment) -> None:
    fixed = [sorted(set(deployment.nodes) - set(deployment.robots)) for deployment in (before, after)]
    if fixed[0] != fixed[1]:
        raise InvalidDeployment(
            f"one deployment joins {', '.join(fixed[0])}, the next {', '.join(fixed[1])}: only robots are exchangeable"
        )
