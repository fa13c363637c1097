"""The driver for a ROS 2 robot that is the tracked agent. It reads pose and plan, and never publishes a velocity."""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import replace
from typing import Any, Final, cast

from agents.core.advice_text import PACES
from agents.driver import AgentDriver, Pose, Scan
from agents.hardware.simulator_clock import SimulatorClock
from agents.ros2.agent.options import Ros2PoseOptions
from agents.ros2.agent.plan import PATH, Plan, read_plan
from agents.ros2.agent.pose_timing import PoseTiming
from agents.ros2.agent.speed_limit import SpeedLimiter
from agents.ros2.agent.way_back import WayBack
from agents.ros2.commands import path_message
from agents.ros2.graph import GraphNode
from agents.ros2.locating.locator import Locator
from agents.ros2.messages import message
from agents.ros2.scan_topic import ScanTopic
from agents.ros2.storey_topic import StoreyTopic
from agents.ros2.transport import open_node
from protocol.messages import Advice, Point

LOCK: Final = "std_msgs/Bool"


def pace_for(advice: Advice) -> float:
    """The share of its speed that a robot may use under this advice. The share is 0 only for waiting on the spot.

    A robot that has to go back, or to a place where it is to wait, must be able to drive there.
    """
    return PACES["slow" if advice.what == "back" or (advice.what == "wait" and advice.way) else advice.what]


class Ros2PoseDriver(AgentDriver):
    """Reads a ROS 2 robot, and passes advice on to it. It takes the arguments of :class:`Ros2PoseOptions`.

    The driver has no thread. So the lock's messages cease when the agent's peer hangs, and twist_mux can notice that.

    Raises:
        ValueError: an option is invalid.
        NoRosDomain: there is no such network interface, or no zenoh router answers.
    """

    check_options = staticmethod(Ros2PoseOptions)

    def __init__(self, name: str, *values: Any, **named: Any) -> None:
        self._options = options = Ros2PoseOptions(name, *values, **named)
        resolve = options.locating.resolve
        self._node = node = open_node(options.domain, options.interface, options.zenoh_router, f"sightline_{name}")
        self._locator = Locator(node, options.locating)
        self._plan = Plan()
        self._way_back = WayBack()

        self._scans = ScanTopic(node, options.locating, self._locator)
        self._plans = node.subscription(resolve(options.plan), PATH) if options.plan else None
        self._locks = node.publisher(resolve(options.lock), LOCK) if options.lock else None
        self._ways = node.publisher(resolve(options.way_back), PATH, latched=True) if options.way_back else None

        self._limiter: SpeedLimiter | None = None
        if options.speed_limit:
            self._limiter = SpeedLimiter(
                cast(GraphNode, node), resolve(options.speed_limit), time.monotonic(), options.own_limit_m_s
            )

        self._storeys = StoreyTopic(node, resolve("storey"))
        self._simulator: SimulatorClock | None = None
        self._position: Point | None = None
        """The position of the robot's last pose."""
        self._published: tuple[Point, ...] | None = None
        """The last path back that was published."""
        self._is_held = False
        self._timing = PoseTiming()
        self._plan_fault = ""

    def follow_simulator(self, clock: SimulatorClock) -> None:
        """Use the time of a team that follows the simulator. The simulator may then run at any pace, or pause."""
        self._simulator = clock
        self._locator.clock.trust_pace()

    def pose(self) -> Pose:
        """Return the robot's pose. Its age counts from the stamp if the clocks agree, else from its arrival.

        Raises:
            LookupError: there is no fresh pose.
            ValueError: poses are in another frame than the map, or cannot be read.
        """
        now_s = self._now_s()
        self._locator.listen(now_s)
        place = self._locator.place
        robot_s = 1e-9 * self._locator.header.stamp_ns(now_s) if self._options.use_sim_time else time.time()
        if place.has_pose:
            self._timing.note(place.newest_stamp_s, robot_s)

        pose = self._locator.pose(now_s)
        late_s = robot_s - place.newest_stamp_s
        silent_s = place.silent_s(self._locator.clock.now_s(now_s))
        self._position = pose.x_m, pose.y_m
        self._way_back.follow(self._position)
        return replace(pose, age_s=max(silent_s, late_s if self._timing.shares_clock else 0.0))

    def laser_scan(self) -> Scan | None:
        """The latest scan, if it is new. It serves only to bound the error of the pose. May raise ValueError."""
        return self._scans.take(self._locator.place.frame, self._now_s())

    def planned_path(self) -> Sequence[Point]:
        """The waypoints of the robot's plan; empty if it follows none."""
        try:
            if self._plans is not None and (received := self._plans.take()) is not None:
                topic = self._options.locating.resolve(self._options.plan)
                self._plan.replace(read_plan(received, topic, self._options.frame), self._now_s())
                self._plan_fault = ""
        except Exception as problem:  # a decoder may raise any exception for malformed bytes; the pose is still good
            self._plan.replace([], self._now_s())
            self._plan_fault = f"the robot's plan is ignored, because {problem}"
        if self._position is None:
            return ()
        return self._plan.waypoints(self._position, self._now_s(), is_held=self._is_held)

    def advise(self, advice: Advice) -> None:
        """Publish the advice as a lock, a speed limit and a path. Each needs its topic in the options."""
        pace = pace_for(advice)
        self._is_held = pace == 0.0
        self._restrict(pace)
        if self._position is not None:
            self._way_back.advise(advice, self._position)
        self._show(self._way_back.path)

    def caveat(self) -> str:
        """Return a problem with the clock or a topic; empty if there is none. The robot may still have a pose."""
        of_limit = "" if self._limiter is None else self._limiter.caveat
        return self._locator.caveat(self._now_s()) or self._plan_fault or of_limit or self._timing.fault

    def set_storey(self, name: str, stairs_to: str) -> None:
        """Publish the name of the storey on the latched topic ``storey``."""
        self._storeys.publish(name, stairs_to)

    def close(self) -> None:
        """Withdraw the lock, the limit and the path, and leave the ROS domain."""
        self._restrict(1.0)
        self._show(())
        self._node.close()

    def _restrict(self, pace: float) -> None:
        if self._locks is not None:  # published each time, because twist_mux takes silence for a lock
            self._locks.write(message(LOCK, data=pace == 0.0))
        if self._limiter is not None:
            self._limiter.limit(pace, time.monotonic())

    def _show(self, path: tuple[Point, ...]) -> None:
        if self._ways is not None and path != self._published:
            self._ways.write(path_message(path, self._options.frame))
            self._published = path

    def _now_s(self) -> float:
        """The time of a team that follows a simulator; else this machine's."""
        return time.monotonic() if self._simulator is None else self._simulator.now_s()
