"""Subscribes to all sources of a ROS 2 robot's pose, and chooses among them. It publishes nothing.

=================================================  =============================================================
the robot has                                      its pose comes from
=================================================  =============================================================
odometry in the map's frame                        that odometry
a ``localisation`` other than the usual two        that topic, carried forward by the odometry; until then, tf
a ``localisation`` that does not correct tf        likewise
transforms from the map to its base                tf, with the covariance of ``amcl_pose`` or ``pose``
no such transforms, and any ``localisation``       that topic, carried forward by the odometry
=================================================  =============================================================
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any, Final, cast

from agents.core.frames import Place
from agents.driver import Pose
from agents.ros2.body_place import BodyPlace, place_of
from agents.ros2.graph import GraphNode
from agents.ros2.locating import robot_clock
from agents.ros2.locating.robot_clock import RobotClock
from agents.ros2.locating.tf_place import TfPlace
from agents.ros2.middleware import Node, Receiver
from agents.ros2.options import ESTIMATES, Ros2Options
from agents.ros2.twists import CommandHeader

SILENT_S: Final = 0.5
"""Greatest age of a pose that still says where the body is."""

TF_DEPTH: Final = 100
"""Queue depth for a topic of transforms, as in tf2. It is large because many nodes publish on such a topic."""

ESTIMATE: Final = "geometry_msgs/PoseWithCovarianceStamped"
CENTRE: Final = (0.0, 0.0, 0.0)


class Locator:
    """The pose and the clock of one robot. Each ``real_s`` is a time on this machine's monotonic clock."""

    def __init__(self, node: Node, options: Ros2Options) -> None:
        self.clock = RobotClock(options.use_sim_time)
        self.header = CommandHeader()
        self.covariance_topic = ""
        """The topic on which a covariance has arrived. It is empty if no covariance has arrived. The scenario's
        ``pose_error_m`` is then assumed."""
        self._node = node
        self._options = options
        self._tf = TfPlace(options, self._keeps_estimate)
        self.trees = self._tf.trees
        """Topic of transforms → the tree that has been received on it."""

        self._odometry = options.resolve(options.odometry)
        self._localisation = options.resolve(options.localisation)
        self._topics = self._new_topics()
        self._last_odometry: Any = None
        self._real_s = 0.0
        self._wrong: dict[int, str] = {}
        """Number of an input → the problem with its last message. The number after the last input stands for the chain
        of transforms."""
        self._unreadable: dict[str, str] = {}
        """Topic → why its last message could not be decoded. That message counts as missed. The topic may never send
        another message."""

        self._inputs: list[tuple[str, Receiver, int, Callable[[Any], None]]] = []
        if options.use_sim_time:
            self._subscribe(robot_clock.TOPIC, "rosgraph_msgs/Clock", self._hear_clock)
        self._subscribe(self._odometry, "nav_msgs/Odometry", self._hear_odometry)
        self._subscribe(self._localisation, ESTIMATE, self._hear_localisation)

        self._first_of_tf = len(self._inputs)
        """Number of the first input that serves only the pose from tf."""
        for topic in self.trees:
            self._subscribe(topic, "tf2_msgs/TFMessage", partial(self._hear_tf, topic), depth=TF_DEPTH)
            hear_static = partial(self.trees[topic].hear, heard_s=None)
            self._subscribe(f"{topic}_static", "tf2_msgs/TFMessage", hear_static, latched=True, depth=TF_DEPTH)
        for topic in () if not self.trees else [self._localisation] if self._localisation else ESTIMATES:
            hear = partial(self._hear_estimate, options.resolve(topic))
            # A latched subscription matches only latched publishers, such as AMCL. slam_toolbox is not latched.
            self._subscribe(options.resolve(topic), ESTIMATE, hear, latched=True)
            self._subscribe(options.resolve(topic), ESTIMATE, hear)

    def listen(self, real_s: float) -> None:
        """Process the messages that have arrived. Call it about 20 times a second."""
        self._real_s = real_s
        for number, (topic, subscription, depth, hear) in enumerate(self._inputs):
            for _ in range(depth):
                try:
                    if (message := subscription.take()) is None:
                        break
                except Exception as problem:  # a decoder may raise any exception for malformed bytes
                    why = str(problem) or type(problem).__name__
                    self._unreadable[topic] = f"a message on {topic} cannot be read; check its publisher ({why})"
                    continue
                self._unreadable.pop(topic, None)
                try:
                    hear(message)
                    self._wrong.pop(number, None)
                except Exception as problem:  # no message of another node may stop the listening
                    self._wrong[number] = str(problem) or type(problem).__name__

        try:
            self._tf.update(self._now_s)
            self._wrong.pop(len(self._inputs), None)
        except ValueError as problem:
            self._wrong[len(self._inputs)] = str(problem)
        if self._uses_tf and self._last_odometry is None and (link := self._tf.odometry) is not None:
            self.header.follow_stamp(link.stamp_s, self.base_frame, real_s)

    def pose(self, real_s: float) -> Pose:
        """Return the robot's pose.

        Raises:
            LookupError: there is no fresh pose; the text says why.
            ValueError: a message is wrong; or there is no fresh pose, and a message could not be read.
        """
        try:
            return self._pose(real_s)
        except LookupError as missing:
            if self._unreadable:
                raise ValueError("; ".join([*self._unreadable.values(), str(missing)])) from missing
            raise

    def caveat(self, real_s: float) -> str:
        """Return a problem with the clock or a topic; empty if there is none. The robot may still have a pose."""
        return self.clock.caveat(real_s) or next(iter(self._unreadable.values()), "")

    def _pose(self, real_s: float) -> Pose:
        by_topics = not self._uses_tf and (self._topics.has_pose or self._localisation or not self.trees)
        if wrong := [why for number, why in self._wrong.items() if number < self._first_of_tf or not by_topics]:
            raise ValueError("; ".join(dict.fromkeys(wrong)))
        self.clock.check(real_s)
        now_s = self.clock.now_s(real_s)
        if by_topics:
            return self._topics.pose(now_s, SILENT_S)
        if self._odometry and self._last_odometry is None and not any(tree.links for tree in self.trees.values()):
            remedy = "start the robot, or check namespace and domain"
            raise LookupError(f"nothing arrives on {self._odometry} or {self._tf.topic}; {remedy}")
        return self._tf.pose(now_s, SILENT_S)

    @property
    def place(self) -> BodyPlace:
        """The poses of the last seconds."""
        return self._tf.place if self._uses_tf else self._topics

    @property
    def source(self) -> str:
        """The topic that gives the pose, or is expected to."""
        return self._tf.topic if self._uses_tf else self._localisation or self._odometry or self._tf.topic

    @property
    def base_frame(self) -> str:
        """The robot's frame in tf; empty if it has not been found."""
        return self._tf.base_frame

    @property
    def odometry(self) -> Place | None:
        """The robot's pose by its odometry alone; None if the only odometry is the pose in the map itself."""
        if self._uses_tf and (link := self._tf.odometry) is not None and link.transform is not None:
            return link.transform.on_floor()
        return place_of(self._last_odometry) if self._localisation and self._last_odometry is not None else None

    def scanner(self, frame: str) -> tuple[Place, bool]:
        """Return where the scanner with this frame is mounted on the robot, and whether it is upside down.

        Raises:
            ValueError: the scanner is tilted; or tf gives the robot's pose, but not the scanner's.
        """
        if self._options.scanner_at is not None:
            return self._options.scanner_at, False
        found = self._tf.scanner(frame)
        if found is None and self._uses_tf:
            remedy = "if none comes, start robot_state_publisher, or set scanner_at"
            raise ValueError(f"no transform leads from '{self.base_frame}' to the scans' frame '{frame}' yet; {remedy}")
        return found or (CENTRE, False)

    @property
    def _uses_tf(self) -> bool:
        is_usual = self._localisation.rpartition("/")[2] in ESTIMATES
        return self._tf.is_linked and ((is_usual and self._tf.is_corrected) or not self._topics.has_pose)

    @property
    def _now_s(self) -> float:
        return self.clock.now_s(self._real_s)

    def _new_topics(self) -> BodyPlace:
        options = self._options
        return BodyPlace(options.frame, self._odometry, self._localisation, is_spread=options.is_usual_localiser)

    def _subscribe(
        self, topic: str, kind: str, hear: Callable[[Any], None], *, latched: bool = False, depth: int = 1
    ) -> None:
        if topic:
            subscription = self._node.subscription(topic, kind, latched=latched, depth=depth)
            self._inputs.append((topic, subscription, depth, hear))

    def _keeps_estimate(self) -> bool:
        latched = {(self._options.resolve(topic), ESTIMATE) for topic in ESTIMATES}
        endpoints = cast(GraphNode, self._node).endpoints()
        return any(one.publishes and one.latched and (one.topic, one.kind) in latched for one in endpoints)

    def _is_in_map(self, message: Any) -> bool:
        return bool(message.header.frame_id.strip("/") == self._options.frame.strip("/"))

    def _hear_clock(self, message: Any) -> None:
        self.header.follow_clock(message)
        if self.clock.hear(message.clock.sec + 1e-9 * message.clock.nanosec, self._real_s):
            self._tf.reset()
            self._topics = self._new_topics()

    def _hear_odometry(self, message: Any) -> None:
        self.header.follow(message, self._real_s)
        if self._localisation or not self.trees or self._is_in_map(message):
            self._topics.hear_odometry(message, self._now_s)
        self._tf.odometry_child = message.child_frame_id.lstrip("/")
        self._last_odometry = message

    def _hear_localisation(self, message: Any) -> None:
        if not self._odometry and not self._uses_tf:
            self.header.follow(message, self._real_s)
        self._topics.hear_localisation(message, self._now_s)
        self.covariance_topic = self._localisation

    def _hear_estimate(self, topic: str, message: Any) -> None:
        if self._is_in_map(message):  # `pose` is a common name, also for poses in other frames
            self._tf.hear_estimate(message)
            self.covariance_topic = topic

    def _hear_tf(self, topic: str, message: Any) -> None:
        self.trees[topic].hear(message, self._now_s)
