"""A robot that has the controller of the built-in differential drive. An external simulator moves its body."""

from __future__ import annotations

from agents.simulated.bodies.differential import DifferentialDriver
from protocol.messages import Point


class SimulatorBody(DifferentialDriver):
    """A body without walls or slip of its own. Each tick calls :meth:`command`, and then :meth:`moved`."""

    def advance(self, now_s: float) -> None:
        """Note the time. All bodies of a simulator move together."""
        self._now_s = max(now_s, self._now_s)

    def command(self, now_s: float) -> tuple[float, float]:
        """The speed (m/s) and the turning rate (rad/s) that the wheels are to have in the tick that begins now."""
        wheels = self._turn_wheels(now_s)
        return self.pace * wheels.speed_m_s, self.pace * wheels.turning_rad_s

    def moved(self, place: Point, heading_rad: float, now_s: float, *, is_touching: bool) -> None:
        """Take the true pose at the end of the tick that began at ``now_s``; metres and radians, map frame."""
        step = place[0] - self._place[0], place[1] - self._place[1]
        self._place = place
        self._heading_rad = heading_rad
        if is_touching:
            self._bumped_s = now_s
        self._reckon(step, now_s)
