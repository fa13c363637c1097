"""Cost terms of driving itself: metres, changes of mind, and positions that are taken."""

from __future__ import annotations

import math

import numpy as np

from agents.policies.foresight.constants import FORESIGHT_COSTS
from agents.policies.foresight.cost_term import FORBIDDEN, CostTerm
from agents.policies.foresight.moves import SAME_M, RobotMoves
from planning.arrays import Floats
from planning.readiness.moves import measure_crowding


class Driving(CostTerm):
    """The metres driven. They cost more for robots that are faster than the person, which can wait and see."""

    name = "driving"

    def cost(self, robot: RobotMoves) -> Floats:
        """In proportion to the length of the path."""
        return FORESIGHT_COSTS.metre * self.scene.advantage**2 * robot.lengths_m


class GoalChange(CostTerm):
    """Another goal than before. Without this term, robots would follow every whim of the forecast."""

    name = "goal_change"

    def cost(self, robot: RobotMoves) -> Floats:
        """Every goal other than the previous one has the same cost."""
        changes = np.hypot(*(robot.goals - self.scene.team.goals[robot.row]).T) > SAME_M
        return np.asarray(FORESIGHT_COSTS.change * changes)


class NearObstacle(CostTerm):
    """Coming near to a lost robot, or to a person who stands: neither makes way."""

    name = "near_obstacle"

    def cost(self, robot: RobotMoves) -> Floats | None:
        """For each moment near one. Staying at one is forbidden; other goals there are no moves."""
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
    """A goal too near to that of another robot."""

    name = "taken_goal"
    follows_others = True

    def cost(self, robot: RobotMoves) -> Floats:
        """Forbidden, unless the robot may oust the other one and is clearly there first."""
        taken = np.zeros(len(robot.goals), dtype=np.bool_)
        reach_m = robot.lengths_m.max()
        for other in self.scene.others(robot):
            x, y = goal = other.goals[other.chosen].tolist()
            apart_m = 0.5 * (robot.apart_m + other.apart_m)
            if math.dist(goal, robot.goals[0].tolist()) < reach_m + apart_m:
                meanwhile_m = other.lengths_m[other.chosen] * (robot.kind.speed_m_s / other.kind.speed_m_s)
                near = np.hypot(robot.goals[:, 0] - x, robot.goals[:, 1] - y) < apart_m - SAME_M
                later = robot.lengths_m + apart_m > meanwhile_m
                taken |= near & later if self.scene.ousts else near
        return np.where(taken, FORBIDDEN, 0.0)
