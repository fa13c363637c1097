"""What the scenario expects of a ROS 2 robot, and what a few seconds of listening have shown."""

from __future__ import annotations

from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass, field
from typing import Any, Final

from agents.driver import Pose, Scan
from agents.hardware.checked_scans import checked_scan
from agents.hardware.scanned import Scanned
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
    """What the scenario says of one robot. Lengths are in metres, and positions in the frame of the map."""

    options: Ros2Options
    start: Point
    radius_m: float
    margin_m: float
    door_width_m: float
    """It passes doors that are wider."""
    pose_error_m: float
    floor: Environment | None
    """In a building, that of the storey on which the robot starts. None: the team has no plan."""
    storey: str = ""
    """The name of that storey; empty on a single floor."""
    scanner: bool = False
    must_range: bool = False
    """Whether a topic has to give its ranges: a real person announces nothing, and no sensor of the robot ranges."""
    teammates: Sequence[Ros2Options] = ()
    """The other robots in its ROS domain."""
    as_agent: Ros2PoseOptions | None = None
    """The options of its pose driver if it is the tracked agent, which Sightline only reads."""


@dataclass(frozen=True, kw_only=True)
class Traffic:
    """The messages of one topic."""

    rate_hz: float | None = None
    """None: at most one has arrived."""
    last: Any = None
    """None: none has arrived, or none could be read."""
    lag_s: float | None = None
    """Median of the robot's time at arrival minus the stamp; None without one of the two."""
    stamps_advance: bool = True
    fault: str = ""
    """Why the driver cannot use them, and after a semicolon what to do."""


@dataclass(frozen=True, kw_only=True)
class RobotSurvey:
    """What one robot has published."""

    domain: int
    interface: str = LOOPBACK
    """For DDS: what :func:`agents.ros2.dds_settings.choose_interface` has chosen."""
    endpoints: Sequence[Endpoint] = ()
    other_domains: Set[int] = frozenset()
    heard: Mapping[str, Traffic] = field(default_factory=dict)
    pose: Pose | str = ""
    """As the driver would report it; or why there is none, and after a semicolon what to do."""
    pose_topic: str = ""
    frames: Sequence[str] = ()
    """The frames of tf from the map down to the robot's base; empty if the pose is not from tf."""
    covariance_topic: str = ""
    clock_ahead_s: float | None = None
    """The robot's time minus that of this machine."""
    pose_timing: str = ""
    """Whether poses come too late or too seldom for a robot that is the agent, and after a semicolon what to do."""
    caveat: str = ""
    """What is wrong with the pace of a simulator or a topic of the pose, and after a semicolon what to do."""
    scan: Scan | None = None
    ranges_m: Mapping[str, Mapping[str, float]] = field(default_factory=dict)
    """Topic → target → the last range that the driver would use."""
    commanded: bool = False
    """Whether another node has commanded a motion."""
    grid_topic: str = ""
    """Where the robot's own map is published; empty: nowhere."""

    @property
    def scanned(self) -> Scanned | None:
        """The last scan in the map frame; None if there is no valid one, or no pose."""
        scan = checked_scan(self.scan, (self.pose.x_m, self.pose.y_m)) if isinstance(self.pose, Pose) else None
        return scan if isinstance(scan, Scanned) else None

    def publishers(self, topic: str) -> list[Endpoint]:
        """Those of a topic."""
        return [one for one in self.endpoints if one.publishes and one.topic == topic]

    def subscriptions(self, topic: str) -> list[Endpoint]:
        """Those of a topic."""
        return [one for one in self.endpoints if not one.publishes and one.topic == topic]


def wrong(robot: str, sentence: str) -> Finding:
    """A finding from a sentence of the driver, which has its remedy after a semicolon."""
    fault, _, remedy = sentence.partition("; ")
    return Finding(robot, fault, remedy or "check the node that publishes it")


def listed(names: Set[str]) -> str:
    """The first few names in alphabetical order, and how many more there are."""
    more = f" and {len(names) - MOST_NAMED} more" if len(names) > MOST_NAMED else ""
    return ", ".join(sorted(names)[:MOST_NAMED]) + more
