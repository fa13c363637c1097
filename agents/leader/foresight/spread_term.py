"""The cost term that spreads robots around a person with a worn tag, so that the feasible set becomes small.

Robots that follow in single file all range from one side, so the feasible set is an arc. With only a radio behind a
wall, the set is a whole disc. The term lays a grid around some likely positions of the person at the end of the move.
It counts the grid points that the ranges from the robots' goals would not exclude
(:mod:`agents.belief.locating.one_sided_set`). A spare that the term brings near to a walking person becomes an escort,
and then chooses its side by itself (:mod:`agents.robot.steering.flank`).

After a *mayday* (a call for help), rescuers need to know the person's room. So the grid then reaches behind the walls,
and the points that remain there cost most. The robots close in until no such point remains.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.belief.tracking.range_bias import chance_of_answer
from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.moves import RobotMoves
from agents.leader.foresight.scene import MoveScene
from planning.arrays import Floats, Ints
from planning.environment.certain_sight import pulled_inside

COST_PER_M2: Final = 0.3
"""Cost of each square metre of the feasible set."""

MAYDAY_WEIGHT = 3.0
"""Weight of an area in the person's sight after a mayday. Without a mayday, the weight is 1."""
BEHIND_WALL_WEIGHT = 15.0
"""Weight of an area behind a wall after a mayday. Without a mayday, such an area does not count."""

GUESSES: Final = 4
"""Number of positions that represent where the person will be."""

GRID_SPACING_M = 0.4
"""Distance between neighbouring grid points."""
GRID_RADIUS_M = 4.0
"""Radius of the grid around each likely position of the person."""

WALKED_M: Final = 0.15
"""Mean distance by which the feasible set grows between two ranges."""

WALL_BIAS_M: Final = 0.7
"""Typical length by which a range through a wall reads too long."""

_STEPS_M: Final[Floats] = np.arange(-GRID_RADIUS_M, GRID_RADIUS_M + 1e-9, GRID_SPACING_M)
"""The coordinates of the grid along one axis, relative to the person."""
_GRID: Final[Floats] = np.array([(x, y) for x in _STEPS_M for y in _STEPS_M if np.hypot(x, y) <= GRID_RADIUS_M])
"""The offsets (g, 2) of the grid points from the person, in metres."""


class RangingSpread(CostTerm):
    """The cost of the area in which a person with a tag could be, by the ranges after the move.

        area_m2 = GRID_SPACING_M² / GUESSES · Σ_points weight · Π_radios P(the radio does not exclude the point)
        cost = COST_PER_M2 · (area_m2 - least area_m2 of all moves)

    The radios are those of the base station, of this robot at the goal of the move, and of the others at their goals.
    """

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
        """(g, 2): the grid points that count."""
        self._guesses = guesses[counts]
        """(g,): for each point, the index of the person's position around which it lies."""
        self._is_open = is_open[counts]
        """(g,): whether each point is in sight of its position of the person."""
        self._weights = np.where(self._is_open, MAYDAY_WEIGHT if scene.target.has_called else 1.0, BEHIND_WALL_WEIGHT)

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move; None for a robot without a ranging radio, or if the term does not apply."""
        scene = self.scene
        names = scene.team.names
        deaf = scene.target.without_radio
        if not self._applies or names[robot.row] in deaf:
            return None

        others = [one.goals[one.chosen] for one in scene.others(robot) if names[one.row] not in deaf]
        left = self._chances(np.vstack([scene.model.base, *others]), np.arange(len(self._points))).prod(axis=0)
        rows = np.flatnonzero(left > 0.02)
        areas_m2 = self._chances(robot.goals, rows) @ (left * self._weights)[rows] * GRID_SPACING_M**2 / GUESSES
        return np.asarray(COST_PER_M2 * (areas_m2 - areas_m2.min()))

    def _chances(self, radios: Floats, rows: Ints) -> Floats:
        """The chance (r, n) that a range from each of r positions does not exclude each of n grid points."""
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
        is_cut = (beyond_m > slack_m + WALL_BIAS_M * ~sees) | is_too_near
        return np.asarray(1.0 - is_cut * answers[:, guesses])
