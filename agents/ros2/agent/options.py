"""The options of the driver that reads a ROS 2 robot as the agent, checked before anything starts."""

from __future__ import annotations

import math
from dataclasses import dataclass
from functools import cached_property
from typing import Final

from agents.hardware.loading import ROS_2_POSE_DRIVER
from agents.ros2.options import Ros2Options, check_topic

ROS_2_POSE: Final = ("ros2", ROS_2_POSE_DRIVER)
"""The values of ``pose_driver`` that name the driver with these options."""

OWN_TOPICS: Final = ("plan", "speed_limit", "lock", "way_back")
"""The options that a robot of the team does not have."""


@dataclass(frozen=True)
class Ros2PoseOptions:
    """These are the ``pose_options`` of ``pose_driver = "ros2"`` (docs/reference/ros2.md#your-robot-as-the-agent).

    A topic without a leading slash is in the robot's namespace, and ``""`` means no topic. The other keys mean the same
    as for a robot of the team (docs/reference/scenario_keys.md#options-of-ros-2).

    Raises:
        ValueError: a value is invalid, or DDS is needed and not installed. The text has a remedy.
    """

    name: str
    """The agent's name."""
    plan: str = "plan"
    """The topic of ``nav_msgs/Path`` on which the robot's planner publishes."""
    speed_limit: str = ""
    """The topic of ``nav2_msgs/SpeedLimit`` that Nav2's controller reads, usually ``"speed_limit"``. Sightline then
    slows the robot."""
    lock: str = ""
    """The topic of ``std_msgs/Bool`` for a lock of twist_mux, such as ``"sightline/lock"``. Sightline then holds the
    robot while it has to wait."""
    way_back: str = "sightline/way_back"
    """The topic of ``nav_msgs/Path`` on which Sightline publishes the path back into contact."""
    scan: str = "scan"
    """The topic of ``sensor_msgs/LaserScan``. With scans, Sightline bounds the pose's error by the walls of the map. A
    robot with AMCL needs that."""
    namespace: str = ""
    """The namespace of the robot's topics."""
    odometry: str = ""
    """The topic of ``nav_msgs/Odometry``. It is needed only if the pose does not come from tf."""
    localisation: str = ""
    """The topic of ``geometry_msgs/PoseWithCovarianceStamped``. Default: ``amcl_pose`` or ``pose``."""
    tf: str = "auto"
    """The topic of the transforms."""
    frame: str = "map"
    """The frame of the map."""
    base_frame: str = ""
    """The frame of the robot's body. Default: ``base_footprint`` or ``base_link``."""
    domain: int | None = None
    """The robot's ROS domain. Default: ``ROS_DOMAIN_ID``, or 0."""
    interface: str = ""
    """For DDS: this machine's address on the robot's network. Default: as for a robot of the team."""
    zenoh_router: str = ""
    """For rmw_zenoh: the endpoint of the robot's router."""
    use_sim_time: bool = False
    """Whether stamps, timeouts and mission time follow the ``/clock`` of a simulator."""
    own_limit_m_s: float | None = None
    """The limit that your own nodes have set on ``speed_limit`` when a run begins; ``0`` means none. If this key is
    missing and another node publishes limits, Sightline sets no limit until it has received that node's limit."""

    def __post_init__(self) -> None:
        if self.own_limit_m_s is not None and not 0.0 <= self.own_limit_m_s < math.inf:
            raise ValueError(f"own_limit_m_s is {self.own_limit_m_s}; give a speed in m/s, or 0 for no limit")

        keys: dict[str, str] = {}
        for key in OWN_TOPICS:
            check_topic(key, topic := getattr(self, key))
            if (full := self.locating.resolve(topic)) and keys.setdefault(full, key) != key:
                raise ValueError(f"{keys[full]} and {key} both name the topic {full}; give each its own topic")

    @cached_property
    def locating(self) -> Ros2Options:
        """The options for locating this robot, in the form that a robot of the team has."""
        return Ros2Options(
            self.name,
            self.odometry,
            self.localisation,
            frame=self.frame,
            domain=self.domain,
            interface=self.interface,
            zenoh_router=self.zenoh_router,
            namespace=self.namespace,
            tf=self.tf,
            base_frame=self.base_frame,
            scan=self.scan,
            use_sim_time=self.use_sim_time,
            turn_to_localise=False,
        )
