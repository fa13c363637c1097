"""The relative positions of the team's members before the mission, as the scenario states them."""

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
    """The separation of two start positions, in metres."""

    level_m: float
    rise_m: float
    """Difference in height between the two floors."""
    error_m: float
    """Greatest difference between the true and the stated distance of the two antennas."""
    is_hidden: bool
    """Whether the plan shows no line of sight."""
    unknown: str
    """The reason why the present positions are not known from the scenario; empty if they are."""


@dataclass(frozen=True)
class Starts:
    """The starts of a mission on its map."""

    mission: Mission
    environment: Environment
    has_robots: bool
    """Whether the scenario states the robots' starts. If not, Sightline chooses them, and the real robots stand
    elsewhere."""

    def is_there(self, name: str) -> bool:
        """Whether a member is in the building before the mission."""
        return name not in self.mission.person_traits or not self.mission.person_traits[name].enters_s

    def apart(self, one: str, other: str) -> Apart:
        """Return the separation of two members' start positions."""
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
