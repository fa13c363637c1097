"""Robots as they are sold: what their makers publish about size, motion, scanner and topics.

============  ======================================================================================================
turtlebot3    The Burger. Speed and turning: the limits of its wheels, which are 0.16 m apart. Radius:
              ROBOTIS-GIT/turtlebot3, ``turtlebot3_navigation/param/costmap_common_params_burger.yaml``. Braking:
              ``decel_lim_x`` in ``turtlebot3_navigation2/param/jazzy/burger.yaml``. The battery reports percent, from
              0 to 100: ``turtlebot3_node/src/sensors/battery_state.cpp``. The robot switches its motors off at 11.0 V,
              which is 28 %: ROBOTIS-GIT/OpenCR, ``turtlebot3_diagnosis.cpp``. Scanner: the LDS-01 in
              ROBOTIS-GIT/turtlebot3_simulations, ``turtlebot3_gazebo/models/turtlebot3_burger/model.sdf``.
turtlebot4    Radius: turtlebot/turtlebot4, ``turtlebot4_navigation/config/nav2.yaml`` on the branch humble. Speed with
              the cliff sensors on, turning and braking: the values of its base, the Create 3, in
              iRobotEducation/create3_sim, ``irobot_create_common/irobot_create_control/config/control.yaml``. That base
              reverses 0.15 m at most, and then refuses the whole command. That rule, the base's timeout and its limit
              for each wheel are in ``irobot_create_nodes/src/motion_control_node.cpp`` of the same repository.
              Scanner: the reach and the field in ``turtlebot4_description/urdf/sensors/rplidar.urdf.xacro``, and the
              0.135 s between the scans of a real robot in ethanckim/MTE544_student, ``laser_content_spiral.csv``.
jackal        Footprint (0.508 m by 0.432 m), and topics of odometry and scan: clearpathrobotics/clearpath_nav2_demos,
              ``config/j100/nav2.yaml`` on the branch humble. The footprint on the branch jazzy is smaller than the
              robot. Speed and both accelerations: clearpath_common 2.9 (Jazzy),
              ``clearpath_control/config/j100/control/diff_4wd.yaml``. That file has no limit for a single wheel.
              Braking: three quarters of its 4 m/s². The file limits the wheels' commands, and a loaded robot on a
              smooth floor may brake less. Turning: half of its 4 rad/s. At the full rate, the robot would leave its
              path by more than 0.1 m in bends. Timeout: the default of ros2_control's ``diff_drive_controller``.
              Scanner: the Hokuyo UST in clearpath_sensors_description's ``urdf/hokuyo_ust.urdf.xacro``.
go2           Unitree's data sheet, as dealers quote it: 0.70 m by 0.31 m when standing, 2.5 m/s for the slowest
              model, and steps of 0.15 m. The robot keeps a command for 1 s: Unitree, Motion Services Interface V2.0.
              All else is from abizovnuralem/go2_ros2_sdk. Footprint and both accelerations:
              ``go2_robot_sdk/config/nav2_params.yaml``. Turning: our choice of 2 rad/s. That file has 1 rad/s for
              recoveries and 3 rad/s for the controller. The point cloud comes at 7 Hz. It is the robot's voxel map,
              which ends 3.2 m to each side. In that cloud, ``base_link`` is 0.4 m above the floor
              (``ros2_publisher.py``). We assume that the robot turns about ``base_link``, that its scans have the flaws
              of an RPLIDAR, and that it needs the watchdog. Its speed on stairs is the default of all robots.
============  ======================================================================================================

Only the Jackal brakes harder than it accelerates. The constants below name the sources of the other values.
No maker bounds the error of the pose. All these robots localise by AMCL, and Sightline bounds AMCL's error by scans.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final, Literal

from agents.core.scanner_limits import BUILT_IN_SCANNER, ScannerLimits
from planning.footprint import Footprint, rectangle

ProfileName = Literal["turtlebot3", "turtlebot4", "jackal", "go2"]

ROS_2_DRIVER: Final = "agents.ros2.ros2_driver:Ros2Driver"
"""The driver whose options the profiles give."""

TURNING_KEYS: Final = ("turning_rad_s", "turning_rad_s2", "wheel_m_s", "axle_m")
"""These limits have the same names in a profile, in a scenario, and among the options of the ROS 2 driver."""

AMCL_ERROR_M: Final = 0.3
"""Allowed pose error of a robot with AMCL. Scans bound the error to 0.07 m on an exact map. The remaining 0.23 m allow
for the drift of the odometry along 7.7 m of bare corridor."""

SHORT_SIGHTED_ERROR_M: Final = 0.5
"""Allowed pose error of a TurtleBot 3, whose scanner may reach only 3.5 m. With this bound, the robot can drive 14 m
without seeing a corner or an open door."""

BURGER_WHEEL_M_S: Final = 0.205
"""Greatest wheel speed of a Burger. The robot is sold with 0.22 m/s. But its servo rejects any speed above this value,
and keeps its previous speed (ROBOTIS-GIT/turtlebot3, issue 765)."""

CREATE_3_WHEEL_M_S: Final = 0.306
"""Greatest wheel speed of a Create 3 with its cliff sensors on. The base scales down both the speed and the turning
rate of a command, until both wheels are within this limit."""

ROS_LATENCY_S: Final = 0.3
"""Time until a ROS 2 robot obeys. No maker states this time. It is the sum of one period of the peer (0.1 s), one
period of the driver (0.05 s), and the 0.15 s that the driver assumes for link and base."""

ROS_USUAL_LATENCY_S: Final = 0.15
"""The usual time until a ROS 2 robot obeys: the part of :data:`ROS_LATENCY_S` for link and base."""

ROS_TIMEOUT_S: Final = 0.5
"""Time for which a ROS 2 base keeps its last velocity, as it is sold or with ``examples/ros2_watchdog.py``."""

SHORT_TIMEOUT_S: Final = 0.2
"""The timeout that the manual recommends for a fast robot. It is two control periods, so that one late command does not
stop the robot."""

GO2_TIMEOUT_S: Final = 1.0
"""Time for which a Go2 keeps its last velocity. The watchdog cannot reliably shorten this time, because the watchdog's
stop command passes through the Go2's ROS node and link, which may fail too."""

SHORT_SIGHTED_M_S: Final = 0.4
"""The guard's crawl speed. The guard allows no higher speed if a robot sees only 3 m far and keeps a command for a
second."""

NAV2_TURNING_RAD_S2: Final = 3.2
"""The default angular acceleration of Nav2's velocity smoother. A driver that assumes a higher value overshoots each
turn, and oscillates."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RobotProfile:
    """One model of robot. Each model moves along its heading and turns on the spot. Legs take no steps sideways."""

    model: str
    """The model's name, as its maker gives it."""
    radius_m: float
    """The radius of the circle that the robot sweeps when it turns on the spot."""
    footprint: Footprint = ()
    """The robot's outline; empty if its maker states a disc."""
    standing_footprint: Footprint = ()
    """For a robot with legs: its smaller outline at rest."""
    speed_m_s: float
    """The top speed, limited by the reach of the robot's standard scanner."""
    added_lidar_m_s: float | None = None
    """The top speed if the owner states a longer reach of the scanner; None if the scanner does not limit the speed."""
    deceleration_m_s2: float
    acceleration_m_s2: float | None = None
    """None: the robot accelerates as hard as it brakes."""
    turning_rad_s: float | None = None
    turning_rad_s2: float | None = None
    wheel_m_s: float | None = None
    """The greatest speed of each wheel; None: only the body's own speed is limited."""
    axle_m: float | None = None
    scanner: ScannerLimits = BUILT_IN_SCANNER
    pose_error_m: float = AMCL_ERROR_M
    scanned_error_m: float = AMCL_ERROR_M
    """Replaces ``pose_error_m`` for a ROS 2 robot. The robot's scans have to prove this bound."""
    reverses: bool = True
    """Whether the robot, as it is sold, obeys commands to drive backwards."""
    climbs: bool = False
    """Whether the robot is built for stairs. It takes them if the scenario says so."""
    unlocked_m_s: float | None = None
    """The wheels' limit after the owner has unlocked the robot. It applies if the scenario states more than
    ``speed_m_s``. None: there is no such limit."""
    timeout_s: float | None = None
    """Time without a command after which the robot's base stops; None: it needs the watchdog."""
    configured_timeout_s: float = ROS_TIMEOUT_S
    """The base's timeout after the setup that the manual describes. A simulated robot has this timeout."""
    bringup: str = ""
    """Package and launch file that start the base; empty if the base starts by itself at power-on."""
    prefixes_frames: bool = False
    """Whether a namespace prefixes the robot's frames, on the common topic ``/tf``. Otherwise the namespace prefixes
    the topic ``tf``."""
    ros2: Mapping[str, Any]
    """Options of the ROS 2 driver that differ from its defaults, with topics relative to the robot's namespace.
    The values of :data:`TURNING_KEYS` are added to them."""

    def __post_init__(self) -> None:
        limits = {key: value for key in TURNING_KEYS if (value := getattr(self, key)) is not None}
        object.__setattr__(self, "ros2", {**limits, **self.ros2})


PROFILES: Final[dict[ProfileName, RobotProfile]] = {
    "turtlebot3": RobotProfile(
        model="TurtleBot 3 Burger",
        radius_m=0.105,
        speed_m_s=BURGER_WHEEL_M_S,
        deceleration_m_s2=2.5,
        scanned_error_m=SHORT_SIGHTED_ERROR_M,
        bringup="turtlebot3_bringup robot.launch.py",
        prefixes_frames=True,
        turning_rad_s=2.56,
        turning_rad_s2=NAV2_TURNING_RAD_S2,
        wheel_m_s=BURGER_WHEEL_M_S,
        axle_m=0.16,
        scanner=ScannerLimits(rate_hz=5.0, reach_m=3.5, model="lds"),
        ros2={
            "scan": "scan",
            "no_echo": "zero",
            "battery": "battery_state",
            "battery_full": 100.0,
            "battery_empty": 28.0,
        },
    ),
    "turtlebot4": RobotProfile(
        model="TurtleBot 4",
        radius_m=0.175,
        speed_m_s=CREATE_3_WHEEL_M_S,
        deceleration_m_s2=0.9,
        reverses=False,
        unlocked_m_s=0.46,
        timeout_s=ROS_TIMEOUT_S,
        turning_rad_s=1.9,
        turning_rad_s2=NAV2_TURNING_RAD_S2,
        wheel_m_s=CREATE_3_WHEEL_M_S,
        axle_m=0.233,
        scanner=ScannerLimits(rate_hz=7.4, reach_m=12.0, model="rplidar"),
        ros2={
            "scan": "scan",
            "battery": "battery_state",
            "hazards": "hazard_detection",
        },
    ),
    "jackal": RobotProfile(
        model="Clearpath Jackal",
        radius_m=0.334,
        footprint=rectangle(0.508, 0.432),
        speed_m_s=2.0,
        deceleration_m_s2=3.0,
        acceleration_m_s2=2.0,
        timeout_s=ROS_TIMEOUT_S,
        configured_timeout_s=SHORT_TIMEOUT_S,
        turning_rad_s=2.0,
        turning_rad_s2=4.0,
        scanner=ScannerLimits(rate_hz=40.0, reach_m=30.0, field_deg=270.0, model="hokuyo"),
        ros2={
            "odometry": "platform/odom/filtered",
            "scan": "sensors/lidar2d_0/scan",
            "battery": "platform/bms/state",
        },
    ),
    "go2": RobotProfile(
        model="Unitree Go2",
        radius_m=0.493,
        footprint=((0.36, 0.2), (-0.45, 0.2), (-0.45, -0.2), (0.36, -0.2)),
        standing_footprint=rectangle(0.70, 0.31),
        speed_m_s=SHORT_SIGHTED_M_S,
        added_lidar_m_s=2.5,
        deceleration_m_s2=2.5,
        climbs=True,
        configured_timeout_s=GO2_TIMEOUT_S,
        turning_rad_s=2.0,
        turning_rad_s2=NAV2_TURNING_RAD_S2,
        scanner=ScannerLimits(rate_hz=7.0, reach_m=3.0, model="rplidar"),
        ros2={
            "cloud": "point_cloud2",
            "cloud_heights_m": (-0.25, 0.3),
            "scan": "obstacle_scan",  # its package publishes a scan without low obstacles on "scan"
            "command_timeout_s": GO2_TIMEOUT_S,
        },
    ),
}
