"""The agents that a first scenario offers besides a person: a simulated robot, and a real one."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Final, Literal

import msgspec

from launcher.describe.scenario_file.person_tables import PERSON_RADIUS_M, REAL_POSE_ERROR_M, Agent, with_implied_keys
from protocol.messages import Point

ROBOT_M_S: Final = 1.0
"""The top speed of an agent that is a robot."""


@dataclass(frozen=True)
class RobotAgent:
    """A tracked agent that is a robot."""

    pose_driver: Literal["zenoh", "ros2"] | None = None
    """The driver that reads the real robot's pose; None for a simulated robot."""

    @property
    def lines(self) -> list[tuple[str, Any, str]]:
        """The keys of the agent's table besides ``start``, each with its value and a comment."""
        body = [
            ("speed_m_s", ROBOT_M_S, "its top speed, on which the safety distance of the team's robots relies"),
            ("radius_m", PERSON_RADIUS_M, "of a disc that covers it"),
        ]
        if self.pose_driver is None:
            return [
                ("kind", "robot", "reports its own pose, so it needs no ranging kit"),
                ("behaviour", "tour", "visits far rooms at random"),
                *body,
                ("announces", False, "with true, it reports its planned path too"),
                ("heeds", True, "slows down and waits when the team says so"),
            ]
        return [
            ("pose_driver", self.pose_driver, 'reads its pose: "zenoh", "ros2" or "package.module:Class"'),
            ("pose_error_m", REAL_POSE_ERROR_M, "an upper bound on the error of that pose"),
            *body,
        ]

    def starting_at(self, start: Point) -> Agent:
        """The agent's table, as reading a scenario file would give it."""
        return msgspec.convert(with_implied_keys({"start": start} | {key: one for key, one, _ in self.lines}), Agent)

    def describe(self, toured: str) -> str:
        """Say what the robot does on a floor or in a building, as a sentence without its subject."""
        if self.pose_driver is None:
            return f"tours the {toured} at {ROBOT_M_S:g} m/s, reports its pose, and obeys the team's advice"
        return (
            f'and is a real robot, whose pose the driver "{self.pose_driver}" reads. The team\'s robots are simulated'
        )
