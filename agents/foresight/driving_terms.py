"""Cost terms of driving itself: metres, turns, changes of mind, and being in somebody's way."""

from __future__ import annotations

import math

import numpy as np

from agents.foresight.constants import FORESIGHT_COSTS
from agents.foresight.cost_term import FORBIDDEN, CostTerm
from agents.foresight.making_way import cost_of_approaching, cost_of_meeting, cost_of_standing_near
from agents.foresight.moves import SAME_M, RobotMoves
from agents.foresight.scene import MoveScene
from planning.arrays import Floats
from planning.readiness.moves import measure_crowding


class Driving(CostTerm):
    """The metres driven. They cost more for robots that are faster than the person, which can wait and see."""

    name = "driving"

    def cost(self, robot: RobotMoves) -> Floats:
        """In proportion to the length of the path."""
        return FORESIGHT_COSTS.metre * self.scene.advantage**2 * robot.lengths_m


class Turning(CostTerm):
    """The turn by which a move begins, and the time that a robot on wheels loses in it."""

    name = "turning"

    def cost(self, robot: RobotMoves) -> Floats:
        """By the angle, and by the slowdown."""
        slowed = FORESIGHT_COSTS.slowed * _inertia_s(self.scene, robot) * robot.slowdowns
        return FORESIGHT_COSTS.turn * robot.turns_rad + slowed


class GoalChange(CostTerm):
    """Another goal than before. Without this term, robots would follow every whim of the forecast."""

    name = "goal_change"

    def cost(self, robot: RobotMoves) -> Floats:
        """The same for every other goal; more for a robot that is driving."""
        team = self.scene.team
        moving = FORESIGHT_COSTS.inert * _inertia_s(self.scene, robot) * team.headings[robot.row].any()
        changes = np.hypot(*(robot.goals - team.goals[robot.row]).T) > SAME_M
        return np.asarray((FORESIGHT_COSTS.change + moving) * changes)


class NearPerson(CostTerm):
    """Coming near to the person, who has the right of way. A robot that has to brake holds up the others."""

    name = "near_person"
    scope = "person"

    def cost(self, robot: RobotMoves) -> Floats:
        """For each moment near a forecast path, and for not making way for a person who stands."""
        scene, chosen = self.scene, FORESIGHT_COSTS
        model, person, walls = scene.model, scene.person, scene.network.target_links.sight.triangles
        clear_m = robot.apart_m + chosen.clear_m * scene.advantage**0.5
        crowding = measure_crowding(robot.tracks, person.places, person.chances, clear_m, walls)
        cost: Floats = model.step_s * chosen.in_way * scene.advantage**2 * crowding + cost_of_meeting(scene, robot)
        for position in scene.team.standing_person:
            cost += cost_of_standing_near(scene, robot, position) + cost_of_approaching(scene, robot, position)
        return cost


class NearObstacle(CostTerm):
    """Coming near to a lost robot, or to a person who stands: neither makes way."""

    name = "near_obstacle"

    def cost(self, robot: RobotMoves) -> Floats | None:
        """For each moment near one. Staying at one is forbidden; other goals there are no moves."""
        model, obstacles = self.scene.model, self.scene.team.obstacles
        if not len(obstacles):
            return None
        standing = np.repeat(obstacles[:, None], FORESIGHT_COSTS.moments, axis=1)
        walls = self.scene.network.target_links.sight.triangles
        apart_m = 0.5 * (robot.apart_m + model.apart_m)
        crowding = measure_crowding(robot.tracks, standing, np.ones(len(standing)), apart_m, walls)
        cost: Floats = model.step_s * FORESIGHT_COSTS.barred * crowding
        cost[:1] += FORBIDDEN * model.are_taken(robot.goals[:1], obstacles, robot.apart_m)
        return cost


class Crowding(CostTerm):
    """Coming near to another robot, so that one of the two would have to wait."""

    name = "crowding"
    follows_others = True

    def cost(self, robot: RobotMoves) -> Floats:
        """For each moment near the track of another robot."""
        scene, others = self.scene, self.scene.others(robot)
        crowding, walls = np.zeros(len(robot.goals)), scene.network.target_links.sight.triangles
        for apart_m in sorted({other.apart_m for other in others}):
            tracks = scene.tracks([other for other in others if other.apart_m == apart_m])[1:]
            near_m = 0.5 * (robot.apart_m + apart_m) + FORESIGHT_COSTS.room_m
            crowding += measure_crowding(robot.tracks, tracks, np.ones(len(tracks)), near_m, walls)
        return scene.model.step_s * FORESIGHT_COSTS.crowded * crowding


class TakenGoal(CostTerm):
    """A goal too near to that of another robot."""

    name = "taken_goal"
    follows_others = True

    def cost(self, robot: RobotMoves) -> Floats:
        """Forbidden, unless the robot may oust the other one and is clearly there first."""
        taken, reach_m = np.zeros(len(robot.goals), dtype=np.bool_), robot.lengths_m.max()
        for other in self.scene.others(robot):
            x, y = goal = other.goals[other.chosen].tolist()
            apart_m = 0.5 * (robot.apart_m + other.apart_m)
            if math.dist(goal, robot.goals[0].tolist()) < reach_m + apart_m:
                meanwhile_m = other.lengths_m[other.chosen] * (robot.kind.speed_m_s / other.kind.speed_m_s)
                near = np.hypot(robot.goals[:, 0] - x, robot.goals[:, 1] - y) < apart_m - SAME_M
                later = robot.lengths_m + apart_m > meanwhile_m
                taken |= near & later if self.scene.ousts else near
        return np.where(taken, FORBIDDEN, 0.0)


def _inertia_s(scene: MoveScene, robot: RobotMoves) -> float:
    """How long a body is taken to need to stand."""
    return max(robot.kind.braking_s, FORESIGHT_COSTS.least_inertia_s * (scene.target.track is not None))
