"""The kinds of robots that a first scenario offers: the robot of field conditions, and each profile."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import Any, Final

import msgspec

from agents.hardware.profiles import PROFILES
from launcher.describe.scenario_file.person_tables import WALKING_M_S as WALKING_M_S
from launcher.describe.scenario_file.robot_tables import Robots, is_outpaced, own_acceleration_m_s2, with_profile
from launcher.describe.scenario_file.scenario import Agent, Base, Scenario
from planning.world.door_radii import DoorRadii

POSE_NOISE_M: Final = 0.02
"""The standard deviation of simulated poses under field conditions."""

FIELD_COUNT: Final = 6
"""The number of robots for which a first scenario seeks room, before the floor's rough number is known."""


@dataclass(frozen=True, eq=False)
class OfferedKind:
    """A kind of robot, as a scenario describes it."""

    name: str
    """The kind's name on the command line."""
    model: str
    """The kind's name in a sentence."""
    table: dict[str, Any]
    """The kind's keys in ``[robots]``."""

    @cached_property
    def _scenario(self) -> Scenario:
        robots = msgspec.convert(with_profile(self.table | {"count": 1}), Robots)
        return Scenario(base=Base(position=(0.0, 0.0)), agent=Agent(start=(0.0, 0.0)), robots=robots)

    @property
    def radius_m(self) -> float:
        """The radius of the robot's body."""
        return self._scenario.robots.radius_m

    @property
    def acceleration_m_s2(self) -> float | None:
        """The robot's acceleration; None if it accelerates as hard as it brakes."""
        return own_acceleration_m_s2(self._scenario.robots)

    @property
    def speed_m_s(self) -> float:
        """The robot's top speed."""
        return self._scenario.robots.speed_m_s

    @property
    def margin_m(self) -> float:
        """The distance that the robot keeps clear around its body, for the errors of pose and tracking."""
        return self._scenario.margin_m

    @property
    def clear_radius_m(self) -> float:
        """The robot's radius plus its margin."""
        return self._scenario.clear_radius_m

    @property
    def door_radii(self) -> DoorRadii:
        """How near to walls the paths of a team of this kind may lead."""
        return self._scenario.door_radii

    @property
    def door_width_m(self) -> float:
        """The robot passes doors that are wider than this."""
        return self._scenario.door_width_m

    @property
    def is_slow(self) -> bool:
        """Whether a walking person has to wait for the robot."""
        return is_outpaced(self.speed_m_s, WALKING_M_S)

    @cached_property
    def climbing(self) -> OfferedKind:
        """The same kind, able to take stairs."""
        model = f"{self.model.replace(' wheeled', '')} that climbs"
        return OfferedKind(self.name, model, self.table | {"climbs": True})

    @property
    def climbs(self) -> bool:
        """Whether the robot takes stairs."""
        return bool(self._scenario.robots.climbs)

    @property
    def label(self) -> str:
        """A line for a list of choices."""
        return f"{self.model}: {self.speed_m_s:.2g} m/s, needs doors wider than {self.door_width_m:.2f} m"


GENERIC: Final = OfferedKind(
    "generic",
    "Small wheeled robot",
    {"speed_m_s": 1.5, "radius_m": 0.17, "body": "differential", "scanner": True, "pose_noise_m": POSE_NOISE_M},
)
"""The robot of field conditions."""

KINDS: Final = {GENERIC.name: GENERIC} | {
    name: OfferedKind(name, profile.model, {"profile": name, "scanner": True, "pose_noise_m": POSE_NOISE_M})
    for name, profile in PROFILES.items()
}
"""All kinds by name, the default first. Each real model has a scanner, because its localisation needs one."""
