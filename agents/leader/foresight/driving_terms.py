"""Cost terms of driving itself: the distance, changes of goal, and occupied positions.

The constants in the equations are fields of ``FORESIGHT_COSTS``.
"""

from __future__ import annotations

import math

import numpy as np

from agents.leader.foresight.constants import FORESIGHT_COSTS
from agents.leader.foresight.cost_term import CostTerm
from agents.leader.foresight.moves import SAME_M, RobotMoves
from agents.policies.weights import FORBIDDEN
from planning.arrays import Floats
from planning.readiness.moves import measure_crowding


class Driving(CostTerm):
    """The cost of the distance driven. It is higher for robots that are faster than the person: they can wait and see.

        cost = metre · advantage² · length of the move

    ``advantage`` is the ratio of the robots' speed to the person's, limited to the range from 1 to ``at_leisure``.
    """

    name = "driving"

    def cost(self, robot: RobotMoves) -> Floats:
        """The cost (c,) of each move, in proportion to its length."""
        return self.scene.cost_per_m * robot.lengths_m


class GoalChange(CostTerm):
    """The cost of a new goal. Without this term, robots would follow every small change of the forecast.

    cost = change if the goal differs from the robot's previous goal, else 0
    """

    name = "goal_change"

    def cost(self, robot: RobotMoves) -> Floats:
        """Every goal other than the previous goal has the same cost."""
        changes = np.hypot(*(robot.goals - self.scene.team.goals[robot.row]).T) > SAME_M
        return np.asarray(FORESIGHT_COSTS.change * changes)


class NearObstacle(CostTerm):
    """The cost of coming near to a lost robot or to a standing person. Neither of them makes way.

    cost = barred · step_s · Σ max(1 - distance / apart_m, 0), over the move's moments and the obstacles in sight
    """

    name = "near_obstacle"

    def cost(self, robot: RobotMoves) -> Floats | None:
        """The cost (c,) of each move. Staying at an obstacle is forbidden; no other move ends at an obstacle."""
        model = self.scene.model
        obstacles = self.scene.team.obstacles
        if not len(obstacles):
            return None

        standing = np.repeat(obstacles[:, None], FORESIGHT_COSTS.moments, axis=1)
        walls = self.scene.network.target_links.sight.triangles
        apart_m = 0.5 * (robot.apart_m + model.apart_m)
        crowding = measure_crowding(robot.tracks, standing, np.ones(len(standing)), apart_m, walls)
        cost: Floats = model.step_s * FORESIGHT_COSTS.barred * crowding
        cost[:1] += FORBIDDEN * model.are_taken(robot.goals[:1], obstacles, robot.apart_m)
        return cost


class TakenGoal(CostTerm):
    """Forbids a goal that is too near to the goal of another robot.

    cost = FORBIDDEN if the two goals are less than apart_m apart, else 0
    """

    name = "taken_goal"
    follows_others = True

    def cost(self, robot: RobotMoves) -> Floats:
        """The cost (c,) of each move.

        While ``scene.ousts`` is true, a robot may take another robot's goal if it clearly gets there first.
        """
        taken = np.zeros(len(robot.goals), dtype=np.bool_)
        reach_m = robot.lengths_m.max()
        for other in self.scene.others(robot):
            x, y = goal = other.goals[other.chosen].tolist()
            apart_m = 0.5 * (robot.apart_m + other.apart_m)
            if math.dist(goal, robot.goals[0].tolist()) < reach_m + apart_m:
                meanwhile_m = other.lengths_m[other.chosen] * (robot.kind.speed_m_s / other.kind.speed_m_s)
                is_near = np.hypot(robot.goals[:, 0] - x, robot.goals[:, 1] - y) < apart_m - SAME_M
                is_later = robot.lengths_m + apart_m > meanwhile_m
                taken |= (is_near & is_later) if self.scene.ousts else is_near
        return np.where(taken, FORBIDDEN, 0.0)
