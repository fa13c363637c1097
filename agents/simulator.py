"""The interface to an external simulator, as the world of a mission in virtual time (docs/reference/simulation.md).

The simulator moves the robots, and reports what they touch and what their rays hit. Sightline simulates the team, the
robots' controllers, the errors of their sensors, and the people. Positions are metres in the map frame, and angles are
counter-clockwise from its x axis.
"""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, Protocol

import numpy as np
from numpy.typing import ArrayLike, NDArray

from agents.core.plug_ins import Socket
from agents.driver import Pose
from agents.simulated.scenery import Thing
from planning.environment import Environment
from planning.footprint import Footprint
from protocol.messages import Point

WALL: Final = "wall"
THING: Final = "thing"
"""``WALL`` and ``THING`` name what a robot can touch besides another robot."""

SIMULATORS: Final = Socket(
    {"mujoco": "launcher.simulate.virtual_team.mujoco_simulator:MujocoSimulator"},
    "docs/reference/simulation.md says what a simulator does",
)

METHODS: Final = ("step", "pose", "scan", "sees", "contacts")


@dataclass(frozen=True)
class SimulatedDisc:
    """A robot or a person at the start."""

    start: Point
    radius_m: float
    footprint: Footprint = ()
    """A robot's corners within that radius, metres ahead of its centre and to the left; empty if it is round."""


@dataclass(frozen=True)
class SimulatorSetup:
    """The description of the world that a simulator gets before a mission."""

    seed: int
    floor: Environment
    """The true floor of the scenario. A simulator with a building of its own may ignore ``floor`` and ``things``."""
    things: tuple[Thing, ...]
    robots: Mapping[str, SimulatedDisc]
    people: Mapping[str, SimulatedDisc]
    """The person, and the bystanders."""


class Simulator(Protocol):
    """The interface to a simulator. It is built for each mission as ``YourClass(setup, **options)``.

    Subclass this class, or implement its methods. An exception or an impossible result ends the mission with an error
    message.
    """

    @abstractmethod
    def step(self, until_s: float, wheels: Mapping[str, tuple[float, float]], people: Mapping[str, Point]) -> None:
        """Simulate until a mission time, which is 20 ms after the time of the previous call.

        Args:
            until_s: the mission time; 0.02 in the first call.
            wheels: for each robot, the commanded speed along its heading (m/s) and turning rate (rad/s).
            people: the position of each person and bystander.
        """

    @abstractmethod
    def pose(self, robot: str) -> Pose:
        """The true position of a robot's centre, with its heading."""

    @abstractmethod
    def scan(self, robot: str, first_rad: float, count: int, reach_m: float) -> ArrayLike:
        """The true distances from a robot's centre along ``count`` evenly spaced rays all round. Infinity: no hit."""

    @abstractmethod
    def sees(self, one: Point, other: Point) -> bool:
        """Whether the line between two positions is free of obstacles that stop radio signals and ranges."""

    @abstractmethod
    def contacts(self) -> Sequence[tuple[str, str]]:
        """The robots that touched something in the last step, each with ``"wall"``, ``"thing"`` or another robot."""


@dataclass(frozen=True, slots=True)
class Touch:
    """A robot touched something during one tick."""

    at_s: float
    robot: str
    other: str
    """``"wall"``, ``"thing"``, or the name of a robot."""
    position: Point
    """The position of the robot's centre; metres, map frame."""


@dataclass(frozen=True, eq=False)
class Testimony:
    """The ground truth that a simulator has reported besides the robots' positions. It grows during the mission."""

    times_s: list[float] = field(default_factory=list)
    """Mission times, one in the middle of each control period."""
    sights: list[NDArray[np.bool_]] = field(default_factory=list)
    """For each time in ``times_s``, an (n, n) bool array of which peers saw each other, in roster order."""
    touches: list[Touch] = field(default_factory=list)
