"""What a cost term is. The planner adds up the terms of :data:`agents.policies.foresight.cost_terms.COST_TERMS`."""

from __future__ import annotations

from abc import ABC, abstractmethod
from typing import ClassVar, Final, Literal

from agents.policies.foresight.moves import RobotMoves
from agents.policies.foresight.scene import MoveScene
from planning.arrays import Floats

FORBIDDEN: Final = 1e6
"""The cost of a goal where somebody else stands."""


class CostTerm(ABC):
    """One concern of the planner. A term is built anew for each plan, before any robot chooses.

    Costs have no unit; only their ratios count.
    """

    name: ClassVar[str]
    """Under which the recording shows it."""
    scope: ClassVar[Literal["team", "person", "branch"]] = "team"
    """``team``: one term for the plan, with the scene of the first person. ``person``: one for each person.
    ``branch``: one for each person, which only the robots of that person's branch pay."""
    follows_others: ClassVar[bool] = False
    """Whether it is asked again when a robot reconsiders its move, because others have changed theirs."""
    comes_last: ClassVar[bool] = False
    """Whether it saves time by skipping moves that all other terms have made too dear. Only one term can."""

    def __init__(self, scene: MoveScene) -> None:
        self.scene = scene

    @abstractmethod
    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move of a robot, if the others make the moves chosen so far; None: there is none."""

    def note_choice(self, robot: RobotMoves) -> None:  # noqa: B027 - most terms keep nothing
        """Take note of the move that a robot has chosen at its turn."""
