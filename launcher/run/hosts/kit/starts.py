"""How two members of the team stand to each other before the mission, by the scenario."""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final

from agents.mission import Mission
from planning.environment import Environment

RADIO_PLACED_M = 0.1
"""Assumed error of the stated position and height of an antenna on a robot or the base station."""

TAG_PLACED_M = 0.2
"""Assumed error of the stated position and height of an antenna on a person."""

UNSTATED: Final = "robots.starts is not given"


@dataclass(frozen=True, kw_only=True)
class Apart:
    """The way from one start to another, in metres."""

    level_m: float
    rise_m: float
    """Of the floor."""
    error_m: float
    """By how much the distance between the two antennas may differ from the stated one."""
    is_hidden: bool
    """Whether the plan shows no line of sight."""
    unknown: str
    """Why the scenario does not say where both are now; empty if it does."""


@dataclass(frozen=True)
class Starts:
    """The starts of a mission on its map."""

    mission: Mission
    environment: Environment
    has_robots: bool
    """Whether the scenario states the robots' starts. Nobody can have put a robot where Sightline has chosen."""

    def is_there(self, name: str) -> bool:
        """Whether a member is in the building before the mission."""
        return name not in self.mission.person_traits or not self.mission.person_traits[name].enters_s

    def apart(self, one: str, other: str) -> Apart:
        """The way from one member to another."""
        mission = self.mission
        space = self.environment.space
        ends = (one, other)
        here, there = (mission.entry(name).start for name in ends)
        is_hidden = not self.environment.line_of_sight(here, there)
        low_m, high_m = space.elevations_m([here, there]).tolist()
        here = space.in_frame(here)
        there = space.in_frame(there)
        rise_m = high_m - low_m
        unknown = [f"{mission.naming.call(name)} enters later" for name in ends if not self.is_there(name)]
        unknown += [UNSTATED for robot in mission.robots if robot.name in ends and not self.has_robots]
        unknown += [f"{name} may not be in its place yet" for name in ends if mission.entry(name).role == "router"]
        return Apart(
            level_m=math.dist(here, there),
            rise_m=rise_m,
            error_m=sum(TAG_PLACED_M if name in mission.person_traits else RADIO_PLACED_M for name in ends),
            is_hidden=is_hidden,
            unknown=next(iter(unknown), ""),
        )
