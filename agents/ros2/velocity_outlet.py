"""Decides whether and where a velocity is published, so that the robot's own safeguards can overrule the driver.

- Once a collision monitor has been seen, all velocities go to that monitor. Zeros also go straight to the base, in case
  the monitor dies.
- While another node drives the robot, the outlet publishes nothing. It first ends its own last command with one zero.
- While the robot is told to stand still, the outlet publishes zeros. The zeros end once the robot has stood for
  :data:`RESTS_S`.
"""

from __future__ import annotations

import math
from typing import Final

from agents.core.frames import Place
from agents.hardware.path_control import REST, Wheels
from agents.ros2.middleware import Node, Receiver
from agents.ros2.takeover import TakeoverWatch
from agents.ros2.twists import TWIST, TWIST_STAMPED, CommandHeader, TwistPublisher

RESTS_S: Final = 1.0
"""Time for which a robot must have stood still before the zeros end."""

STILL_M = 0.01
STILL_RAD = 0.02
"""Greatest changes of position and heading for which a robot counts as standing."""

MOST_KEPT: Final = 32
"""Greatest number of commands that are kept from one poll to the next."""


class VelocityOutlet:
    """Publishes the velocities of one robot. Call :meth:`listen` in each tick.

    Args:
        node: a node in the robot's ROS domain.
        topic: the topic on which the base receives velocities.
        stamped: True for ``TwistStamped``, False for ``Twist``, None for the type that is subscribed.
        header: gives stamp and frame.
        monitored_at: the topic on which a collision monitor would subscribe; empty: do not look for a monitor.
        timeout_s: the command timeout of the base or its watchdog; 0 if it is not known.
    """

    def __init__(
        self, node: Node, topic: str, stamped: bool | None, header: CommandHeader, monitored_at: str, timeout_s: float
    ) -> None:
        self._node = node
        self._topic = topic
        self._header = header
        self._monitored_at = monitored_at
        self._base = TwistPublisher(node, topic, stamped, header)
        self._monitor: TwistPublisher | None = None
        self._heard: dict[str, Receiver] = {}
        self._watch = TakeoverWatch(timeout_s)
        self._last = REST
        self._now_s = self._stirred_s = 0.0
        """The time of the last poll, and the last time at which the robot may have been moving."""
        self._rests_at: Place | None = None

    @property
    def is_taken(self) -> bool:
        """Whether another node drives the robot."""
        return self._watch.is_taken(self._now_s)

    def listen(self, place: Place | None, now_s: float) -> None:
        """Poll the graph and the base's commands. ``place`` is the robot's pose; None if it is not known."""
        before_s = self._now_s
        self._now_s = now_s
        kinds = self._node.subscribed_types(self._topic) & {TWIST, TWIST_STAMPED}
        self._heard = {  # the watchdog would mistake a subscription of another type for the base's
            kind: self._heard.get(kind) or self._node.subscription(self._topic, kind, depth=MOST_KEPT) for kind in kinds
        }
        for receiver in self._heard.values():
            for received in iter(receiver.take, None):
                twist = getattr(received, "twist", received)
                self._watch.hear(Wheels(twist.linear.x, twist.angular.z), before_s, now_s)

        if self._monitor is None and self._monitored_at and self._node.subscribed_types(self._monitored_at):
            self._end_command()
            self._monitor = TwistPublisher(self._node, self._monitored_at, None, self._header)
        if not (kinds and _is_still(self._rests_at, place)) or self.is_taken:
            self._rests_at = place
            self._stirred_s = now_s

    def publish(self, wheels: Wheels) -> None:
        """Publish a velocity, unless the outlet is to be silent."""
        if self.is_taken:
            self._end_command()
            return
        if wheels != REST:
            self._stirred_s = self._now_s
        elif self._now_s > self._stirred_s + RESTS_S and self._last == REST:
            return
        self._last = wheels
        if self._monitor is not None:
            self._send(self._monitor, wheels)
        if self._monitor is None or wheels == REST:
            self._send(self._base, wheels)

    def unheard(self) -> str:
        """Return the reason why no node receives the velocities, with a remedy; empty if a node does."""
        if self._monitor is not None and self._monitor.unheard():
            remedy = 'start it again, or set command_topic = "cmd_vel" to do without'
            return f"no collision monitor takes velocities on {self._monitored_at}; {remedy}"
        return self._base.unheard()

    def _end_command(self) -> None:
        """End the last command by a zero. A base without a timeout would obey that command for ever."""
        if self._last != REST:
            self._last = REST
            self._send(self._base, REST)

    def _send(self, publisher: TwistPublisher, wheels: Wheels) -> None:
        self._watch.note_sent(wheels, self._now_s, is_monitored=publisher is self._monitor)
        publisher.publish(wheels.speed_m_s, wheels.turning_rad_s)


def _is_still(before: Place | None, now: Place | None) -> bool:
    if before is None or now is None:
        return False
    return math.dist(before[:2], now[:2]) <= STILL_M and abs(math.remainder(now[2] - before[2], math.tau)) <= STILL_RAD
