"""Clock, disk and body of a simulated peer."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from random import Random
from typing import TYPE_CHECKING, Final

from agents.core.role import Persist, Written
from agents.driver import Battery, RidingBody, VelocityDriver, WayDriver
from agents.hardware.checked_driver import CheckedDriver

if TYPE_CHECKING:
    from agents.core.records import LogLine, Mishap
    from agents.core.scanned import Scanned
    from agents.core.wheel_limits import WheelLimits
    from agents.driver import Ranged
    from agents.peer.composition import PeerBody
    from protocol.buses.simulated_bus import VirtualTime
    from protocol.messages import Point

WRITING_S: Final = 0.003
"""Time that a healthy disk takes for a write."""


class SimulatedClock:
    """A peer's clock, with its own zero and rate. It never steps back while in use."""

    def __init__(self) -> None:
        self.rate = 1.0
        """Seconds of this clock per true second."""
        self._true_s = self._shown_s = 0.0

    def read(self, true_s: float) -> float:
        """Return the time that the clock shows at a true time."""
        return self._shown_s + self.rate * (true_s - self._true_s)

    def when(self, shown_s: float) -> float:
        """Return the true time at which the clock will show at least ``shown_s``."""
        true_s = self._true_s + (shown_s - self._shown_s) / self.rate
        while self.read(true_s) < shown_s:  # rounding
            true_s = math.nextafter(true_s, math.inf)
        return true_s

    def change(self, rate: float, true_s: float, ahead_s: float | None = None) -> None:
        """Change the rate from now on. If ``ahead_s`` is given, also set the clock to true time plus ``ahead_s``."""
        self._shown_s = self.read(true_s) if ahead_s is None else true_s + ahead_s
        self._true_s = true_s
        self.rate = rate


class SimulatedDisk:
    """A disk that keeps the last content written.

    A write succeeds completely or not at all. Acknowledged writes survive a power failure.

    Args:
        time: schedules the ends of writes.
        seed: decides which unfinished writes survive a power failure.
    """

    def __init__(self, time: VirtualTime, seed: str) -> None:
        self.content: bytes | None = None
        self.takes_s = WRITING_S
        self.full = False
        self._time = time
        self._rng = Random(seed)
        self._under_way: dict[int, bytes] = {}
        self._writes = 0

    def write(self, what: Persist, done: Callable[[Written], None]) -> None:
        """Write content, and call ``done`` when that is finished."""
        self._writes += 1
        if not self.full:
            self._under_way[self._writes] = what.content
        self._time.call_at(self._time.now_s + self.takes_s, self._finish, self._writes, what.token, self.full, done)

    def fail(self) -> None:
        """Simulate a power failure: each unfinished write may or may not have succeeded."""
        for content in self._under_way.values():
            if self._rng.random() < 0.5:
                self.content = content
        self._under_way.clear()

    def _finish(self, write: int, token: int, full: bool, done: Callable[[Written], None]) -> None:
        content = self._under_way.pop(write, None)
        if content is not None:
            self.content = content
            done(Written(token))
        elif full:
            done(Written(token, "no space left on device"))


class TrueBody:
    """A body that moves by true time.

    A command ends as soon as it has expired, either in true time or on the peer's clock.
    """

    def __init__(self, body: PeerBody, time: VirtualTime, clock: SimulatedClock) -> None:
        self.until_s = -math.inf
        """True time at which the body stops without further commands."""
        self._body = body
        self._time = time
        self._clock = clock

    def advance(self, _now_s: float) -> None:
        """Move the body up to true time, whatever the peer's clock shows."""
        self._body.advance(self._time.now_s)

    def pose(self) -> Point:
        """Return the body's position."""
        return self._body.pose()

    def ranges(self) -> Sequence[Ranged]:
        """Return the ranges that the body's radio has measured."""
        return self._body.ranges()

    @property
    def is_blocked(self) -> bool:
        """Whether an obstacle has just stopped the body."""
        return self._body.is_blocked

    def scan(self) -> Scanned | None:
        """Return a new scan; None if there is none."""
        return self._body.scan()

    def drive(self, velocity: Point, for_s: float) -> None:
        """Drive at a velocity for some seconds of the peer's clock."""
        for_s = min(for_s, for_s / self._clock.rate)
        self.until_s = self._time.now_s + for_s if velocity != (0.0, 0.0) else -math.inf
        self._body.drive(velocity, for_s)

    def ride(self, to: Point) -> None:
        """Move with a lift to a position on another storey, in metres. Only persons ride, and they are discs."""
        assert isinstance(self._body, RidingBody)
        self._body.ride(to)


class TrueWayBody(TrueBody):
    """A :class:`TrueBody` whose driver follows a path."""

    def __init__(self, body: PeerBody, time: VirtualTime, clock: SimulatedClock) -> None:
        super().__init__(body, time, clock)
        assert isinstance(body, WayDriver)  # checked only once, because a check against a protocol is slow
        self._follows: WayDriver = body
        self._wheeled = body if isinstance(body, VelocityDriver) else None

    @property
    def wheel_limits(self) -> WheelLimits | None:
        """The limits of the body's wheels; None if it takes no velocities."""
        return None if self._wheeled is None else self._wheeled.wheel_limits

    @property
    def heading_rad(self) -> float | None:
        """The heading of the last pose; None if it is unknown."""
        return None if self._wheeled is None else self._wheeled.heading_rad

    def turn_wheels(self, speed_m_s: float, turning_rad_s: float, for_s: float) -> None:
        """Apply a speed and a turn rate for some seconds of the peer's clock."""
        assert self._wheeled is not None
        for_s = min(for_s, for_s / self._clock.rate)
        self.until_s = self._time.now_s + for_s if speed_m_s else -math.inf
        self._wheeled.turn_wheels(speed_m_s, turning_rad_s, for_s)

    def follow(self, way: Sequence[Point], speed_m_s: float, for_s: float) -> None:
        """Follow a path for some seconds of the peer's clock."""
        for_s = min(for_s, for_s / self._clock.rate)
        self.until_s = self._time.now_s + for_s if way else -math.inf
        self._follows.follow(way, speed_m_s, for_s)


class TrueCheckedBody(TrueWayBody):
    """A :class:`TrueWayBody` whose driver may fail."""

    def __init__(self, body: CheckedDriver, time: VirtualTime, clock: SimulatedClock) -> None:
        super().__init__(body, time, clock)
        self._checked = body
        body.live_virtually()

    @property
    def lost(self) -> bool:
        """Whether the body's position is unknown now."""
        return self._checked.lost

    @property
    def heading_rad(self) -> float | None:
        """The heading of the last pose; None if it is unknown."""
        return self._checked.heading_rad

    @property
    def link_qualities(self) -> dict[str, float]:
        """The link qualities that the driver has last reported."""
        return self._checked.link_qualities

    @property
    def signal_strengths(self) -> dict[str, float]:
        """The signal strengths that the driver has last reported, in dBm."""
        return self._checked.signal_strengths

    @property
    def battery(self) -> Battery | None:
        """The state of the battery that the driver has last reported."""
        return self._checked.battery

    @property
    def has_bumped(self) -> bool:
        """Whether a bumper or a cliff sensor has just stopped the body."""
        return self._checked.has_bumped

    def drop_router(self, name: str) -> None:
        """Have the driver release a router."""
        self._checked.drop_router(name)

    def take_dropped(self) -> Sequence[str]:
        """The routers that the driver has released since the last call."""
        return self._checked.take_dropped()

    def mishaps(self) -> Sequence[Mishap | LogLine]:
        """Return the errors that have begun or ended since the last call, and the driver's log lines."""
        return self._checked.mishaps()

    def may_turn(self, for_s: float) -> None:
        """Stand, or turn on the spot for some seconds of the peer's clock."""
        self.until_s = -math.inf
        self._checked.may_turn(min(for_s, for_s / self._clock.rate))


def true_body(body: PeerBody, time: VirtualTime, clock: SimulatedClock) -> TrueBody:
    """Wrap a body, so that it moves by true time."""
    if isinstance(body, CheckedDriver):
        return TrueCheckedBody(body, time, clock)
    return (TrueWayBody if isinstance(body, WayDriver) else TrueBody)(body, time, clock)
