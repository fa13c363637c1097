"""Finds out whether a robot's base stops by itself when commands cease. The test moves the robot a few centimetres.

The base gets one command to creep forwards. A second without commands follows, which is called the *silence*. After
that, the base gets zero velocities ("zeros"). The odometry shows whether the base stood still before the zeros came,
and for how long it kept the command. Odometry may be late, so the silence is timed from the first motion that the
odometry shows.
"""

from __future__ import annotations

import math
import signal
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import Final, NamedTuple

from agents.ros2.commands import TICK_S
from agents.ros2.middleware import Node
from agents.ros2.options import Ros2Options
from agents.ros2.twists import CommandHeader, TwistPublisher

SPEED_M_S: Final = 0.05

SILENCE_S: Final = 1.0
"""Time from the command until the first zero. The silence is longer if the robot's stated timeout needs that."""

ZEROS_S: Final = 1.0
"""Time for which zeros are published. This happens twice: before the command, so that the base can discover the
publisher, and after the silence."""

MOVED_M: Final = 0.003
"""A base has obeyed the command if it moves at least this far within :data:`WINDOW_S`."""

STANDS_M_S: Final = 0.01
"""Mean speed below which a base counts as standing."""

WINDOW_S: Final = 0.2
"""Time over which the speed is averaged."""

ANSWERS_S: Final = 5.0
"""Longest time that the test waits for the odometry to show the command."""

SAMPLE_S: Final = 0.1
"""Longest delay with which odometry at 10 Hz shows a standstill."""

LOOKS_S: Final = 0.01
"""Time between two polls of the odometry."""

SIGNALS: Final = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT, signal.SIGTSTP)
"""The signals that would end or suspend the process while the base moves."""


class Inconclusive(RuntimeError):
    """The test cannot tell whether the base stops by itself. The text says why, and after a semicolon what to do."""


class Stopping(NamedTuple):
    """The result of the test."""

    moved_m: float
    """Distance between the robot's positions before the command and at the end of the silence."""
    after_s: float | None
    """Time from the command until the odometry showed a standstill; None if the base moved throughout the silence."""
    stands_now: bool
    """Whether the odometry shows a standstill after the zeros."""
    delay_s: float = 0.0
    """Time from the command until the odometry showed its motion."""

    def kept_s(self, latency_s: float) -> float:
        """Return the time for which a base with this latency has kept the command; infinite if it did not stop.

        The distance driven is the best measure. Delays do not change that distance, and braking adds as much as the
        acceleration has lost. The measured time counts instead if the base drove more slowly than commanded.
        """
        if self.after_s is None:
            return math.inf
        return max(self.moved_m / SPEED_M_S, self.after_s - max(latency_s, self.delay_s + SAMPLE_S))


class _Sample(NamedTuple):
    arrived_s: float
    stamp_s: float
    position: tuple[float, float]


def silence_s(options: Ros2Options) -> float:
    """Return the time for which the test leaves a robot's base without commands."""
    return max(SILENCE_S, options.command_timeout_s + 0.5 * SILENCE_S)


def try_stopping(node: Node, options: Ros2Options, wait_s: float) -> Stopping:
    """Run the test, in the main thread. A signal ends the silence at once, but is handled only after the zeros.

    Args:
        node: a node in the robot's ROS domain.
        options: the options of a robot that has odometry, and is commanded by velocities.
        wait_s: longest wait for its odometry, and for a subscriber of the commands.

    Raises:
        Inconclusive: the robot is not there, moves already, or does not obey; or its odometry fails.
    """
    base = _Base(node, options)
    base.wait_until_there(wait_s)
    before = base.watch(ZEROS_S, zeros=True)
    if (speed_m_s := _last_speed_m_s(before)) is None:
        raise Inconclusive(f"{base.odometry} is too slow for the test; publish it at 10 Hz or more")
    if not speed_m_s < STANDS_M_S:
        remedy = "end all other programs that command it. A robot on legs may sway too much for this test"
        raise Inconclusive(f"{base.odometry} reports that the robot is moving; {remedy}")

    with _deferred_signals() as received:
        try:
            began_s = time.monotonic()
            base.twists.publish(SPEED_M_S, 0.0)
            samples = [before[-1], *base.watch(silence_s(options), zeros=False, unless=received)]
        finally:
            stopped = base.stop()
    if received:
        raise Inconclusive("the test was interrupted; run it again")

    samples += stopped
    while (delay_s := _find_delay_s(samples, began_s)) is None and time.monotonic() < began_s + ANSWERS_S:
        samples += base.watch(WINDOW_S, zeros=True)
    ends_s = began_s + (delay_s or 0.0) + silence_s(options)
    samples += base.watch(ends_s + ZEROS_S - time.monotonic(), zeros=True)

    silence = [sample for sample in samples if sample.arrived_s <= ends_s]
    speed_m_s = _last_speed_m_s(silence)
    final_m_s = _last_speed_m_s(base.watch(3.0 * WINDOW_S, zeros=True))
    if speed_m_s is None or silence[-1].arrived_s < ends_s - WINDOW_S:
        raise Inconclusive(
            f"{base.odometry} failed during the test; make sure that the robot stands still, and run the test again"
        )

    end = silence[-1].position
    moved_m = math.dist(before[-1].position, end)
    if delay_s is None:
        remedy = (
            "switch its motors on, release its emergency stop, and end all other programs that command it. "
            f"A robot on legs may not step at {SPEED_M_S} m/s"
        )
        raise Inconclusive(f"the robot did not move when commanded on {options.commands_to}; {remedy}")

    stood = next(sample for sample in silence if math.dist(sample.position, end) <= STANDS_M_S * WINDOW_S)
    after_s = stood.arrived_s - began_s if speed_m_s < STANDS_M_S else None
    return Stopping(moved_m, after_s, final_m_s is not None and final_m_s < STANDS_M_S, delay_s)


class _Base:
    """The odometry and the commands of a robot."""

    def __init__(self, node: Node, options: Ros2Options) -> None:
        self.odometry = options.resolve(options.odometry)
        self._header = CommandHeader()
        self.twists = TwistPublisher(node, options.commands_to, options.stamped, self._header)
        self._subscription = node.subscription(self.odometry, "nav_msgs/Odometry")

    def wait_until_there(self, wait_s: float) -> None:
        until_s = time.monotonic() + wait_s
        while not (heard := self.watch(WINDOW_S, zeros=False)) or self.twists.unheard():
            if time.monotonic() < until_s:
                continue
            if not heard:
                remedy = "start the robot, and check the options odometry, domain, and interface or zenoh_router"
                raise Inconclusive(f"nothing arrives on {self.odometry}; {remedy}")
            if unheard := self.twists.unheard():
                raise Inconclusive(unheard)

    def watch(self, for_s: float, *, zeros: bool, unless: Sequence[int] = ()) -> list[_Sample]:
        """Collect the odometry for ``for_s`` seconds. Stop early as soon as the list ``unless`` is not empty."""
        samples = []
        zero_s = -math.inf
        until_s = time.monotonic() + for_s
        while (now_s := time.monotonic()) < until_s and not unless:
            if (sample := self._take(now_s)) is not None:
                samples.append(sample)
            if zeros and now_s >= zero_s + TICK_S:
                self.twists.publish(0.0, 0.0)
                zero_s = now_s
            time.sleep(LOOKS_S)
        return samples

    def stop(self) -> list[_Sample]:
        """Publish zeros, and return the odometry of that time."""
        samples = []
        for _ in range(round(ZEROS_S / TICK_S)):
            self.twists.publish(0.0, 0.0)
            time.sleep(TICK_S)
            with suppress(Exception):  # bad odometry must not end the zeros
                if (sample := self._take(time.monotonic())) is not None:
                    samples.append(sample)
        return samples

    def _take(self, now_s: float) -> _Sample | None:
        try:
            odometry = self._subscription.take()
        except ValueError as problem:
            raise Inconclusive(f"on {self.odometry}, {problem}; fix the node that publishes it") from problem
        if odometry is None:
            return None
        stamp = odometry.header.stamp
        position = odometry.pose.pose.position
        if not math.isfinite(position.x + position.y):
            raise Inconclusive(f"a position on {self.odometry} is not a number; fix the node that publishes it")
        self._header.follow(odometry, now_s)
        return _Sample(now_s, stamp.sec + 1e-9 * stamp.nanosec, (position.x, position.y))


def _find_delay_s(samples: Sequence[_Sample], began_s: float) -> float | None:
    """Time from the command until the samples show a motion faster than drift; None if they never do."""
    first = 0
    for last, sample in enumerate(samples):
        while first + 1 < last and samples[first + 1].arrived_s <= sample.arrived_s - WINDOW_S:
            first += 1
        if (moved_m := math.dist(samples[first].position, sample.position)) >= MOVED_M:
            return max(sample.arrived_s - moved_m / SPEED_M_S - began_s, 0.0)
    return None


def _last_speed_m_s(samples: Sequence[_Sample]) -> float | None:
    """Mean speed over the last :data:`WINDOW_S`; None if the samples do not tell."""
    earlier = [sample for sample in samples if sample.arrived_s <= samples[-1].arrived_s - WINDOW_S]
    if not earlier:
        return None
    first = earlier[-1]
    last = samples[-1]
    # By the robot's clock, if it gives one: a simulator may be slow, and a network may deliver in bursts.
    passed_s = last.stamp_s - first.stamp_s if last.stamp_s else last.arrived_s - first.arrived_s
    return math.dist(first.position, last.position) / passed_s if passed_s > 0.0 else None


@contextmanager
def _deferred_signals() -> Iterator[list[int]]:
    """Collect :data:`SIGNALS` while the block runs, and raise them afterwards."""
    received: list[int] = []
    handlers = {number: signal.signal(number, lambda came, _: received.append(came)) for number in SIGNALS}
    try:
        yield received
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)
        for came in received:
            signal.raise_signal(came)
