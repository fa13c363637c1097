"""The cost term that spreads robots around a person with a worn tag, where that makes the feasible set small.

Robots that follow in single file all range from one side, and leave an arc. A radio behind a wall leaves a whole disc.
The term lays a grid around some likely positions of the person at the end of the move, and counts the points that the
ranges from the robots' goals would leave (:mod:`agents.sensing.one_sided_set`). A spare that it draws near to a
walking person becomes an escort, and then chooses its side by itself (:mod:`agents.steering.flank`).

After a mayday, rescuers need the room. So the grid reaches behind the walls, and what is left there costs most. The
robots close in until nothing is.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.policies.foresight.cost_term import CostTerm
from agents.policies.foresight.moves import RobotMoves
from agents.policies.foresight.scene import MoveScene
from agents.tracking.range_bias import chance_of_answer
from planning.arrays import Floats, Ints
from planning.environment.certain_sight import pulled_inside

SQUARE_METRE: Final = 0.3
"""Cost of each square metre of the set."""

CALLED = 3.0
ELSEWHERE = 15.0
"""After a mayday, a square metre in the person's sight and one behind a wall count so many times."""

GUESSES: Final = 4
"""Number of positions that represent where the person will be."""

PITCH_M = 0.4
REACH_M = 4.0
"""The grid's pitch, and how far it reaches from each of them."""

WALKED_M: Final = 0.15
"""What the set grows between two ranges, on average."""

WALL_M: Final = 0.7
"""A range through a wall reads about so much too long."""

_STEPS_M: Final[Floats] = np.arange(-REACH_M, REACH_M + 1e-9, PITCH_M)
_GRID: Final[Floats] = np.array([(x, y) for x in _STEPS_M for y in _STEPS_M if np.hypot(x, y) <= REACH_M])


class RangingSpread(CostTerm):
    """The area that the set would have after the move."""

    name = "ranging_spread"
    scope = "branch"

    def __init__(self, scene: MoveScene) -> None:
        super().__init__(scene)
        self._applies = scene.ranging.tag is not None and bool(scene.target.ranged_by) and scene.is_aim_person
        if not self._applies:
            return
        floor = scene.network.target_links.sight
        soon = scene.soon
        standing = scene.target.standing
        places, chances = (soon.places[:, -1], soon.chances) if standing is None else (standing, np.ones(len(standing)))
        shares = (np.arange(GUESSES) + 0.5) / GUESSES * chances.sum()
        self._person = pulled_inside(floor, places[np.searchsorted(np.cumsum(chances), shares)])
        points = (self._person[:, None] + _GRID).reshape(-1, 2)
        guesses = np.repeat(np.arange(GUESSES), len(_GRID))
        is_open = np.asarray(floor.line_of_sight(self._person[guesses], points))
        counts = np.asarray(floor.contains(points)) if scene.target.has_called else is_open
        self._points = points[counts]
        self._guesses = guesses[counts]
        self._is_open = is_open[counts]
        """(g, 2), (g,) and (g,): the points that count, the row of their position of the person, and its sight."""
        self._weights = np.where(self._is_open, CALLED if scene.target.has_called else 1.0, ELSEWHERE)

    def cost(self, robot: RobotMoves) -> Floats | None:
        """None for a robot without a radio."""
        scene = self.scene
        names = scene.team.names
        deaf = scene.target.without_radio
        if not self._applies or names[robot.row] in deaf:
            return None
        others = [one.goals[one.chosen] for one in scene.others(robot) if names[one.row] not in deaf]
        left = self._chances(np.vstack([scene.model.base, *others]), np.arange(len(self._points))).prod(axis=0)
        rows = np.flatnonzero(left > 0.02)
        areas_m2 = self._chances(robot.goals, rows) @ (left * self._weights)[rows] * PITCH_M**2 / GUESSES
        return np.asarray(SQUARE_METRE * (areas_m2 - areas_m2.min()))

    def _chances(self, radios: Floats, rows: Ints) -> Floats:
        """The chance (r, n) that the ranges from each of r positions leave each of n points."""
        ranging = self.scene.ranging
        guesses = self._guesses[rows]
        sees = self.scene.network.target_links.between(radios, self._person)
        lengths_m = self.scene.network.links.lengths_m
        distances_m = lengths_m(radios[:, None], self._person)
        answers = chance_of_answer(distances_m, sees)
        beyond_m = lengths_m(radios[:, None], self._points[rows]) - distances_m[:, guesses]
        slack_m = ranging.bound_m + WALKED_M
        sees = sees[:, guesses]
        is_too_near = sees & self._is_open[rows] & (-beyond_m > slack_m + ranging.longer_m)
        is_cut = (beyond_m > slack_m + WALL_M * ~sees) | is_too_near
        return np.asarray(1.0 - is_cut * answers[:, guesses])
