"""The bodies that a live run moves in a simulator of ROS 2: persons, bystanders, and things that come and go.

Such a body is a *puppet*, and hangs on sliding joints. A joint's position is its offset from the puppet's start. So a
lost message does no lasting harm, and the simulator needs no plug-in from Sightline.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable
from typing import Final

from agents.mission import Mission, brief
from agents.simulated.ground_truth import GroundTruth
from agents.simulated.legs import Legs
from agents.simulated.scenery import BYSTANDER_RADIUS_M
from agents.simulated.visit import is_there
from agents.simulator import SimulatedDisc
from protocol.messages import Point

ABSENT_M: Final = 3.0
"""Height at which an absent puppet hangs, above all robots and walls."""


def joint_topic(puppet: str, joint: str) -> str:
    """The topic of a joint's position, ``std_msgs/Float64``."""
    return f"/sightline/bodies/{puppet}/{joint}"


class Puppets:
    """The puppets of a mission on one floor."""

    def __init__(self, mission: Mission, truth: GroundTruth) -> None:
        self._persons = {name: one for name, one in brief(mission).team.persons.items() if one.simulated}
        self._truth = truth
        self._seed = mission.seed
        self._legs: dict[str, Legs] = defaultdict(Legs)
        self.people = {name: SimulatedDisc(one.start, one.radius_m) for name, one in self._persons.items()}
        """Simulated agents and bystanders at their starts. Joints: ``x``, ``y``, ``z``, ``leg_x`` and ``leg_y``."""
        self.robots = {name for name, one in self._persons.items() if one.is_robot}
        """The simulated agents that are robots, and so have no legs."""
        for name, start in truth.bystanders_at(mission.seed, 0.0).items():
            self.people[name] = SimulatedDisc(start, BYSTANDER_RADIUS_M)
        numbered = enumerate(truth.scenery.things, 1)
        self.things = {f"thing{number}": one for number, one in numbered if one.from_s or one.until_s is not None}
        """The things that come or go. Their only joint is ``z``."""

    def joints(self, now_s: float, place_of: Callable[[str], Point | None] = lambda _: None) -> dict[str, float]:
        """Topic → the position of its joint at a mission time, metres along the map's axes.

        ``place_of`` returns a person's true position, or None for a person at their start. The right leg mirrors the
        left leg.
        """
        bystanders = self._truth.bystanders_at(self._seed, now_s)
        joints: dict[str, float] = {}
        for name, disc in self.people.items():
            x, y = bystanders.get(name) or place_of(name) or disc.start
            own = {"x": x - disc.start[0], "y": y - disc.start[1]}
            if name not in self.robots:
                (leg_x, leg_y, _), _ = self._legs[name].follow((x, y), disc.radius_m, now_s)
                own |= {"leg_x": leg_x - x, "leg_y": leg_y - y}
            own["z"] = 0.0 if name in bystanders or is_there(self._persons[name], (x, y), now_s) else ABSENT_M
            joints |= {joint_topic(name, joint): value for joint, value in own.items()}
        for name, thing in self.things.items():
            joints[joint_topic(name, "z")] = 0.0 if thing.span_s[0] <= now_s < thing.span_s[1] else ABSENT_M
        return joints
