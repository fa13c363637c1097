"""Listens to all ROS 2 robots for a few seconds, with the components of their driver. It publishes nothing."""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack, closing
from dataclasses import dataclass, field
from statistics import median
from typing import Any, Final, cast

from agents.driver import Pose, Scan
from agents.ros2.agent.options import Ros2PoseOptions
from agents.ros2.agent.plan import PATH, read_plan
from agents.ros2.agent.pose_timing import PoseTiming
from agents.ros2.battery_state import battery_of
from agents.ros2.commands import TICK_S
from agents.ros2.dds_settings import choose_interface
from agents.ros2.graph import Endpoint, GraphNode
from agents.ros2.laser import LaserReader
from agents.ros2.locating.locator import Locator
from agents.ros2.middleware import NoRosDomain, Receiver, domain_number
from agents.ros2.options import Ros2Options
from agents.ros2.ranging.readings import NewRanges
from agents.ros2.ranging.topics import RangeTopic, range_topics
from agents.ros2.transport import open_node
from agents.ros2.twists import TWIST, TWIST_STAMPED
from launcher.run.hosts.ros2.survey import BATTERY, GRID, ODOMETRY, SCAN, RobotSurvey, Traffic

LISTENS_S: Final = 6.0
"""Duration of the listening. Latched messages of Fast DDS take up to 3.5 s, and a simulator's pace is measured over 5
s."""

SETTLES_S: Final = 1.0
"""Time allowed for the discovery of a robot's other nodes after the first one has appeared."""

LOOKS_S: Final = 0.25
"""Time between two polls of the ROS graph."""

KEPT: Final = 200
"""Queue depth of each subscription. It is large, so that a slow machine does not make a robot seem slow."""


def survey_robots(
    robots: Sequence[Ros2Options | Ros2PoseOptions], wait_s: float, follows_clock: bool = False
) -> list[RobotSurvey | str]:
    """Return the survey of each robot, or the reason why its domain cannot be joined.

    Args:
        robots: the options of each robot's driver.
        wait_s: longest wait for the robots to appear, before the listening begins.
        follows_clock: whether the team will follow a simulator's ``/clock``. If so, the simulator may run at any pace.
    """
    with ExitStack() as stack:
        nodes: list[GraphNode | str] = []
        for options in robots:
            try:
                node = open_node(options.domain, options.interface, options.zenoh_router, "sightline_doctor")
                nodes.append(cast("GraphNode", stack.enter_context(closing(node))))
            except NoRosDomain as problem:
                nodes.append(str(problem))

        _await_robots([node for node in nodes if not isinstance(node, str)], wait_s)
        results = [
            node if isinstance(node, str) else _Listener(node, one, follows_clock)
            for node, one in zip(nodes, robots, strict=True)
        ]
        listeners = [one for one in results if not isinstance(one, str)]

        until_s = time.monotonic() + LISTENS_S
        while listeners and time.monotonic() < until_s:
            time.sleep(TICK_S)
            for listener in listeners:
                listener.listen()
        return [one if isinstance(one, str) else one.survey() for one in results]


def _await_robots(nodes: list[GraphNode], wait_s: float) -> None:
    """Wait until each node sees some odometry or transforms, under whatever name."""
    until_s = time.monotonic() + wait_s
    missing = nodes
    while missing and time.monotonic() < until_s:
        time.sleep(LOOKS_S)
        missing = [node for node in missing if not any(map(_is_of_a_robot, node.endpoints()))]
    time.sleep(SETTLES_S if nodes else 0.0)


def _is_of_a_robot(endpoint: Endpoint) -> bool:
    return endpoint.publishes and endpoint.kind in (ODOMETRY, "tf2_msgs/TFMessage")


@dataclass
class _Topic:
    """A subscription, and what it has received. ``use`` raises ValueError for a message that the driver rejects."""

    subscription: Receiver
    use: Callable[[Any], object]
    arrivals_s: list[float] = field(default_factory=list)
    stamps_s: list[float] = field(default_factory=list)
    lags_s: list[float] = field(default_factory=list)
    last: Any = None
    fault: str = ""

    def heard(self) -> Traffic:
        later = [at_s for at_s in self.arrivals_s if at_s > self.arrivals_s[0]]
        return Traffic(
            rate_hz=len(later) / (later[-1] - self.arrivals_s[0]) if later else None,
            last=self.last,
            lag_s=median(self.lags_s) if self.lags_s else None,
            stamps_advance=len(set(self.stamps_s)) != 1 or len(self.stamps_s) == 1,
            fault=self.fault,
        )


class _Listener:
    """Subscribes to the topics of one robot, and builds its survey."""

    def __init__(self, node: GraphNode, given: Ros2Options | Ros2PoseOptions, follows_clock: bool) -> None:
        options = given.locating if isinstance(given, Ros2PoseOptions) else given
        self._node = node
        self._options = options
        self._locator = Locator(node, options)
        self._follows_clock = follows_clock
        if follows_clock:
            self._locator.clock.trust_pace()

        self._topics: list[tuple[str, _Topic]] = []
        self._pose: Pose | str = ""
        self._scan: Scan | None = None
        self._laser = LaserReader(options.resolve(options.scan), options.no_echo, options.body_sectors_deg)
        self._ranges_m: dict[str, dict[str, float]] = {}
        self._commanded = False
        self._robot_s = self._before_s = 0.0
        """The robot's time at this poll and at the previous poll; zero while that time is unknown."""
        self._ahead_s: float | None = None
        self._caveat = ""
        self._timing = PoseTiming()

        resolve = options.resolve
        published = {(one.topic, one.kind) for one in node.endpoints() if one.publishes}
        self._subscribe(resolve(options.odometry), ODOMETRY, lambda _: None)
        self._subscribe(resolve(options.scan), SCAN, self._use_scan)
        battery = resolve(options.battery)
        self._subscribe(
            battery, BATTERY, lambda message: battery_of(message, battery, options.battery_full, options.battery_empty)
        )
        for topic in range_topics(options.ranges, resolve):
            self._subscribe(topic.topic, topic.kind, self._range_user(topic))
        if isinstance(given, Ros2PoseOptions):
            plan = resolve(given.plan)
            self._subscribe(plan, PATH, lambda message: read_plan(message, plan, options.frame))

        for kind in (TWIST, TWIST_STAMPED):  # other types would make a running driver publish them
            if (options.commands_to, kind) in published:
                self._subscribe(options.commands_to, kind, self._use_command)
        self._grid_topic = next((topic for topic in (resolve("map"), "/map") if (topic, GRID) in published), "")
        self._grids = node.subscription(self._grid_topic, GRID, latched=True) if self._grid_topic else None

    def listen(self) -> None:
        """Process the messages that have arrived."""
        now_s = time.monotonic()
        self._locator.listen(now_s)
        try:
            self._pose = self._locator.pose(now_s)
        except (LookupError, ValueError) as problem:
            self._pose = str(problem)
        self._caveat = self._locator.caveat(now_s)

        stamp = self._locator.header.at(now_s)["stamp"]
        self._before_s = self._robot_s
        self._robot_s = stamp["sec"] + 1e-9 * stamp["nanosec"]
        self._ahead_s = self._robot_s - time.time() if self._robot_s else None
        if (place := self._locator.place).has_pose:
            self._timing.note(place.newest_stamp_s, self._robot_s if self._options.use_sim_time else time.time())

        team_s = self._locator.clock.now_s(now_s) if self._follows_clock else now_s  # rates count in the team's time
        for name, topic in self._topics:
            self._drain(name, topic, team_s)

    def survey(self) -> RobotSurvey:
        """Return the survey of all messages so far. The map is read only now, since a large map takes seconds."""
        locator = self._locator
        heard = {name: topic.heard() for name, topic in sorted(self._topics, key=lambda one: len(one[1].arrivals_s))}
        if self._grids is not None:
            grid = _Topic(self._grids, lambda _: None)
            self._drain(self._grid_topic, grid, time.monotonic())
            heard[self._grid_topic] = grid.heard()

        tree = locator.trees.get(locator.source)
        return RobotSurvey(
            domain=domain_number(self._options.domain),
            interface=choose_interface(self._options.interface),
            endpoints=self._node.endpoints(),
            other_domains=self._node.other_domains(),
            heard=heard,
            pose=self._pose,
            pose_topic=locator.source,
            frames=tree.chain(locator.base_frame)[::-1] if tree and locator.base_frame else (),
            covariance_topic=locator.covariance_topic,
            clock_ahead_s=self._ahead_s,
            pose_timing=self._timing.fault,
            caveat=self._caveat,
            scan=self._scan,
            ranges_m=self._ranges_m,
            commanded=self._commanded,
            grid_topic=self._grid_topic,
        )

    def _subscribe(self, topic: str, kind: str, use: Callable[[Any], object]) -> None:
        if topic:
            self._topics.append((topic, _Topic(self._node.subscription(topic, kind, depth=KEPT), use)))

    def _drain(self, name: str, topic: _Topic, now_s: float) -> None:
        for _ in range(KEPT):
            try:
                message = topic.subscription.take()
            except Exception:  # Cyclone DDS may raise any exception for malformed bytes
                topic.fault = f"the messages on {name} cannot be read; check their type, and its version"
                continue
            if message is None:
                return
            topic.arrivals_s.append(now_s)
            topic.last = message
            topic.fault = ""
            if (stamp := getattr(getattr(message, "header", None), "stamp", None)) is not None:
                topic.stamps_s.append(stamp.sec + 1e-9 * stamp.nanosec)
                topic.lags_s += [self._robot_s - topic.stamps_s[-1]] if self._robot_s else []
            try:
                topic.use(message)
            except ValueError as problem:
                topic.fault = str(problem)

    def _use_scan(self, message: Any) -> None:
        if isinstance(self._pose, Pose):
            mount, is_upside_down = self._locator.scanner(message.header.frame_id)
            body = self._locator.place
            self._scan = self._laser.read(message, body, body.frame, mount, is_upside_down=is_upside_down)

    def _use_command(self, message: Any) -> None:
        twist = getattr(message, "twist", message)
        self._commanded = self._commanded or bool(twist.linear.x or twist.linear.y or twist.angular.z)

    def _range_user(self, topic: RangeTopic) -> Callable[[Any], None]:
        complaints: list[str] = []
        readings = NewRanges(topic, complaints.append)

        def use(message: Any) -> None:
            complaints.clear()
            if self._before_s:
                new = readings.read(message, self._before_s, self._robot_s)
                self._ranges_m.setdefault(topic.topic, {}).update((one.to, one.range_m) for one in new)
            if complaints:
                raise ValueError(complaints[0])

        return use
