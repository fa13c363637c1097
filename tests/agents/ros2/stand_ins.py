"""ROS 2 nodes without a middleware."""

from __future__ import annotations

import cmath
import math
import runpy
from collections import defaultdict, deque
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

from agents.ros2.graph import Endpoint
from agents.ros2.messages import message
from agents.ros2.twists import TWIST
from tests.places import ROOT

EXAMPLE = SimpleNamespace(**runpy.run_path(str(ROOT / "examples" / "ros2_robot.py")))
"""The example robot, with its ``Base`` and its ``Amcl``."""


class TruthfulAmcl(EXAMPLE.Amcl):
    """A localiser whose covariance is true: it is wrong by one standard deviation, which tends to ``converged_m``."""

    converged_m = 0.05

    def update(self, _towards_m: float) -> None:
        self.estimate(self.converged_m + 0.7 * (self.sigma_m - self.converged_m))

    def estimate(self, sigma_m: float) -> None:
        self.off = cmath.rect(sigma_m, 1.0)
        super().estimate(sigma_m)


class Domain:
    """Stands for all nodes of a domain. A latched subscription matches only latched publishers, as in DDS.

    Bytes stand for a message that cannot be decoded.
    """

    def __init__(self) -> None:
        self._queues: dict[tuple[str, str], list[tuple[bool, deque[Any]]]] = defaultdict(list)
        self._kept: dict[tuple[str, str], list[deque[Any]]] = defaultdict(list)

    def publisher(self, topic: str, kind: str, *, latched: bool = False) -> Any:
        kept: deque[Any] = deque(maxlen=int(latched))
        self._kept[topic, kind].append(kept)

        def write(message: Any) -> None:
            for queue in (kept, *(queue for wants, queue in self._queues[topic, kind] if latched or not wants)):
                queue.append(message)

        return SimpleNamespace(write=write)

    def subscription(self, topic: str, kind: str, *, latched: bool = False, depth: int = 1) -> Any:
        queue = deque((message for kept in self._kept[topic, kind] for message in kept if latched), maxlen=depth)
        self._queues[topic, kind].append((latched, queue))

        def take() -> Any:
            if isinstance(taken := queue.popleft() if queue else None, bytes):
                raise IndexError("too few bytes")
            return taken

        return SimpleNamespace(take=take)

    def subscribed_types(self, topic: str) -> set[str]:
        return {kind for (own, kind), queues in self._queues.items() if own == topic and queues}

    def forget_subscriptions(self, topic: str) -> None:
        for kind in self.subscribed_types(topic):
            self._queues[topic, kind].clear()

    def close(self) -> None:
        """The other nodes live on."""

    def endpoints(self) -> list[Endpoint]:
        return [Endpoint(*key, True, latched=bool(kept.maxlen)) for key, all_ in self._kept.items() for kept in all_]


class FakeNode:
    """Keeps what is published. ``types`` are those with which other nodes subscribe to every topic."""

    def __init__(self, *types: str) -> None:
        self.types = set(types)
        self.published: list[tuple[str, str, Any]] = []

    def publisher(self, topic: str, kind: str) -> Any:
        return SimpleNamespace(write=lambda message: self.receive(topic, kind, message))

    def receive(self, topic: str, kind: str, message: Any) -> None:
        self.published.append((topic, kind, message))

    def subscribed_types(self, _topic: str) -> set[str]:
        return set(self.types)

    def close(self) -> None:
        self.types.clear()


class Base(FakeNode):
    """A node, a base with odometry at 20 Hz, and the clock. ``meanwhile`` happens 0.3 s after the base starts.

    The odometry is late by ``delay_s``.
    """

    def __init__(self, timeout_s: float = math.inf, meanwhile: Callable[[Base], Any] = lambda _: None) -> None:
        super().__init__(TWIST)
        self.timeout_s = timeout_s
        self.meanwhile = meanwhile
        self.now_s = 100.0
        self.x_m = 0.0
        self.odometry_s = 0.0
        self.happens_s = math.inf
        self.share = 1.0
        self.drift_m_s = 0.0
        self.delay_s = 0.0
        self._track = deque([(self.now_s, self.x_m)])
        self.commands = [(0.0, 0.0)]

    def monotonic(self) -> float:
        return self.now_s

    def sleep(self, for_s: float) -> None:
        told_s, speed_m_s = self.commands[-1]
        self.x_m += for_s * (self.share * speed_m_s * (self.now_s < told_s + self.timeout_s) + self.drift_m_s)
        self.now_s += for_s
        self._track.append((self.now_s, self.x_m))
        while len(self._track) > 1 and self._track[1][0] <= self.now_s - self.delay_s:
            self._track.popleft()
        if self.now_s >= self.happens_s:
            self.happens_s = math.inf
            self.meanwhile(self)

    def receive(self, _topic: str, _kind: str, message: Any) -> None:
        assert message.angular.z == 0.0
        self.commands.append((self.now_s, message.linear.x))
        if message.linear.x:
            self.happens_s = self.now_s + 0.3

    def subscription(self, _topic: str, _kind: str) -> Base:
        return self

    def take(self) -> Any:
        if self.now_s < self.odometry_s + 0.05:
            return None
        self.odometry_s = self.now_s
        return message("nav_msgs/Odometry", pose={"pose": {"position": {"x": self._track[0][1]}}})

    def silence_s(self) -> float:
        """Time from the only command that moves until the next, after which all are zero."""
        ((index, (told_s, speed_m_s)),) = [entry for entry in enumerate(self.commands) if entry[1][1]]
        assert speed_m_s == 0.05
        assert len(self.commands) > index + 10, "zero is repeated"
        return self.commands[index + 1][0] - told_s
