"""The base class of cost terms. The planner adds up those in :data:`agents.leader.foresight.cost_terms.COST_TERMS`.

Each robot has c candidate *moves*, which are drives of a few metres. A term gives each of them a cost.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from typing import ClassVar, Literal

from agents.leader.foresight.moves import RobotMoves
from agents.leader.foresight.scene import MoveScene
from planning.arrays import Floats


class CostTerm(ABC):
    """One concern of the planner. A term is built anew for each plan, before any robot chooses.

    Costs have no unit; only their ratios count. A move that the robot must not make costs
    :data:`agents.policies.weights.FORBIDDEN`. The manual's table of terms shows the first line of a term's docstring.
    """

    name: ClassVar[str]
    """The name of the term in the recording, and of the option that gives its weight."""
    scope: ClassVar[Literal["team", "person", "branch"]] = "team"
    """How many terms are built. ``team``: one term for the plan, with the data of the first person. ``person``: one
    term for each person. ``branch``: one term for each person, and only the robots that serve this person pay it."""
    follows_others: ClassVar[bool] = False
    """Whether the term is evaluated again when a robot reconsiders its move, because other robots have changed
    theirs."""
    comes_last: ClassVar[bool] = False
    """Whether the term saves time by skipping moves that the other terms have made too costly. Only one term can do
    so."""

    def __init__(self, scene: MoveScene) -> None:
        self.scene = scene

    @abstractmethod
    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move of a robot, given the other robots' choices; None if the term does not apply."""

    def note_choice(self, robot: RobotMoves) -> None:  # noqa: B027 - most terms keep nothing
        """Take note of the move that a robot has chosen at its turn."""
