"""Lowers the speed limit of Nav2's controller, and never raises the limit that another node has set.

In Nav2 (``nav2_controller/src/controller_server.cpp``, and each controller's ``setSpeedLimit``):

- the last message on the topic holds, whoever has sent it, and never expires;
- a limit of 0 means no limit;
- a limit in m/s can exceed the controller's configured speed, but a percentage up to 100 cannot;
- the speed filter publishes only changes, so a node that subscribes later does not learn the present limit.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

from agents.ros2.graph import GraphNode
from agents.ros2.messages import Field, OwnType, message

SPEED_LIMIT: Final = OwnType(
    "nav2_msgs/SpeedLimit",
    [
        Field("header", "std_msgs/Header", None),
        Field("percentage", "bool", None),
        Field("speed_limit", "float64", None),
    ],
)

MARK: Final = "sightline"
"""The frame in the header of Sightline's own limits. The controller ignores the frame."""

CREEPING: Final = 0.05
"""The least share of its speed to which a robot is limited. A limit of 0 would mean no limit."""

REPEATS_S: Final = 0.25
"""Time between two repetitions of a limit. In Humble, the MPPI controller forgets the limit at each reset."""

DISCOVERY_S: Final = 3.0
"""Real time allowed for discovery. A publisher that is found in this time may have published before Sightline
started."""

KEPT: Final = 20
"""Queue depth of the subscription. It is large enough that Sightline's own messages do not push out the others."""


class Limit(NamedTuple):
    """The fields of a ``nav2_msgs/SpeedLimit``. The default is no limit."""

    percentage: bool = False
    speed_limit: float = 0.0

    def lowered(self, share: float) -> Limit:
        """Return this limit times a share in (0, 1]. Without a limit, return that share of the configured speed."""
        if self.speed_limit == 0.0:
            return Limit(True, 100.0 * share)
        return Limit(self.percentage, share * self.speed_limit)


def describe_unknown_limit(topic: str) -> str:
    """Explain why Sightline sets no limit, with a remedy after a semicolon."""
    return (
        f"Sightline sets no speed limit, because another node may have set a lower one on {topic} before it started; "
        "state your limit as the option own_limit_m_s, or publish it again (0 means none)"
    )


class SpeedLimiter:
    """Shares a topic of speed limits with other nodes. Each ``real_s`` is a time on this machine's monotonic clock.

    ``own_m_s`` is the limit that holds at the start, as the user states it: 0 for none, and None if it is unknown.
    """

    def __init__(self, node: GraphNode, topic: str, real_s: float, own_m_s: float | None = None) -> None:
        self._node = node
        self._topic = topic
        self._limits = node.subscription(topic, SPEED_LIMIT, depth=KEPT)
        self._publisher = node.publisher(topic, SPEED_LIMIT)
        self._theirs = None if own_m_s is None else Limit(speed_limit=float(own_m_s))
        """The limit that would hold without Sightline; None while it is unknown."""
        self._written: Limit | None = None
        """The last limit that Sightline has published; None: it has never limited the robot."""
        self._discovered_s = real_s + DISCOVERY_S
        self._repeats_s = -math.inf

    @property
    def caveat(self) -> str:
        """The reason why no limit is set, with a remedy; empty if limits are set."""
        is_unknown = self._theirs is None and self._discovered_s == math.inf
        return describe_unknown_limit(self._topic) if is_unknown else ""

    def limit(self, share: float, real_s: float) -> None:
        """Limit the robot to a share of the speed that it may drive otherwise. With 1, restore that speed."""
        self._listen(real_s)
        if self._theirs is None or (share == 1.0 and self._written is None):
            return
        # Another node's new limit is repeated too, since Sightline may have just overwritten it with the old limit.
        wanted = self._theirs.lowered(max(share, CREEPING)) if share < 1.0 else self._theirs
        if wanted != self._written or (share < 1.0 and real_s >= self._repeats_s):
            self._written = wanted
            self._repeats_s = real_s + REPEATS_S
            self._publisher.write(message(SPEED_LIMIT, header={"frame_id": MARK}, **wanted._asdict()))

    def _listen(self, real_s: float) -> None:
        while (received := self._limits.take()) is not None:
            if received.header.frame_id != MARK:
                self._theirs = Limit(received.percentage, received.speed_limit)
                self._repeats_s = -math.inf
        if self._theirs is None and real_s >= self._discovered_s:
            self._discovered_s = math.inf
            if not any(one.publishes and one.topic == self._topic for one in self._node.endpoints()):
                self._theirs = Limit()
