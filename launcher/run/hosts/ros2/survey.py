"""The scenario's description of a ROS 2 robot, and the result of listening to that robot for a few seconds."""

from __future__ import annotations

from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass, field
from typing import Any, Final

from agents.core.scanned import Scanned
from agents.driver import Pose, Scan
from agents.hardware.checked_scans import checked_scan
from agents.ros2.agent.options import Ros2PoseOptions
from agents.ros2.graph import Endpoint
from agents.ros2.middleware import LOOPBACK
from agents.ros2.options import Ros2Options
from launcher.run.hosts.finding import Finding
from planning.environment import Environment
from protocol.messages import Point

ODOMETRY: Final = "nav_msgs/Odometry"
SCAN: Final = "sensor_msgs/LaserScan"
BATTERY: Final = "sensor_msgs/BatteryState"
GRID: Final = "nav_msgs/OccupancyGrid"

MOST_NAMED: Final = 4
"""Greatest number of topics that a finding names."""


@dataclass(frozen=True, kw_only=True)
class RobotSetup:
    """The scenario's description of one robot. Lengths are in metres, and positions in the frame of the map."""

    options: Ros2Options
    start: Point
    radius_m: float
    margin_m: float
    door_width_m: float
    """Width that a door must exceed for the robot to pass."""
    pose_error_m: float
    floor: Environment | None
    """The floor plan. In a building, this is the plan of the storey on which the robot starts. None: the team has no
    plan."""
    storey: str = ""
    """The name of that storey; empty on a single floor."""
    scanner: bool = False
    must_range: bool = False
    """Whether a topic must give the robot's ranges. This is so if a real person announces nothing, and no sensor of the
    robot measures ranges."""
    teammates: Sequence[Ros2Options] = ()
    """The other robots in this robot's ROS domain."""
    as_agent: Ros2PoseOptions | None = None
    """The options of the pose driver if this robot is the tracked agent, which Sightline only reads."""


@dataclass(frozen=True, kw_only=True)
class Traffic:
    """The messages of one topic."""

    rate_hz: float | None = None
    """Rate of the messages; None if at most one has arrived."""
    last: Any = None
    """The last message; None if none has arrived, or none could be read."""
    lag_s: float | None = None
    """Median delay from a message's stamp to its arrival, by the robot's clock; None if one of these times is
    unknown."""
    stamps_advance: bool = True
    fault: str = ""
    """The reason why the driver cannot use the messages. A remedy follows after a semicolon."""


@dataclass(frozen=True, kw_only=True)
class RobotSurvey:
    """The topics and messages that were found for one robot."""

    domain: int
    interface: str = LOOPBACK
    """The network interface for DDS, as :func:`agents.ros2.dds_settings.choose_interface` has chosen it."""
    endpoints: Sequence[Endpoint] = ()
    other_domains: Set[int] = frozenset()
    heard: Mapping[str, Traffic] = field(default_factory=dict)
    pose: Pose | str = ""
    """The pose as the driver would report it. If there is no pose, this is the reason, with a remedy after a
    semicolon."""
    pose_topic: str = ""
    frames: Sequence[str] = ()
    """The frames of tf from the map down to the robot's base; empty if the pose is not from tf."""
    covariance_topic: str = ""
    clock_ahead_s: float | None = None
    """The robot's time minus this machine's time."""
    pose_timing: str = ""
    """The problem if an agent's poses come too late or too seldom. A remedy follows after a semicolon."""
    caveat: str = ""
    """The problem with a simulator's pace or with a topic of the pose. A remedy follows after a semicolon."""
    scan: Scan | None = None
    ranges_m: Mapping[str, Mapping[str, float]] = field(default_factory=dict)
    """Topic → target → the last range that the driver would use."""
    commanded: bool = False
    """Whether another node has commanded a motion."""
    grid_topic: str = ""
    """The topic of the robot's own map; empty if there is none."""

    @property
    def scanned(self) -> Scanned | None:
        """The last scan in the map frame; None if there is no valid scan, or no pose."""
        scan = checked_scan(self.scan, (self.pose.x_m, self.pose.y_m)) if isinstance(self.pose, Pose) else None
        return scan if isinstance(scan, Scanned) else None

    def publishers(self, topic: str) -> list[Endpoint]:
        """Return the endpoints that publish on a topic."""
        return [one for one in self.endpoints if one.publishes and one.topic == topic]

    def subscriptions(self, topic: str) -> list[Endpoint]:
        """Return the endpoints that subscribe to a topic."""
        return [one for one in self.endpoints if not one.publishes and one.topic == topic]


def wrong(robot: str, sentence: str) -> Finding:
    """Make a finding from a driver's error message, in which the remedy follows a semicolon."""
    fault, _, remedy = sentence.partition("; ")
    return Finding(robot, fault, remedy or "check the node that publishes it")


def listed(names: Set[str]) -> str:
    """The first few names in alphabetical order, and how many more there are."""
    more = f" and {len(names) - MOST_NAMED} more" if len(names) > MOST_NAMED else ""
    return ", ".join(sorted(names)[:MOST_NAMED]) + more
