"""Detects robots that do not progress as released: they are stuck, or several times slower than they should be.

A robot reports its position and its speed. A robot that waits for others reports speed zero, so it is never taken for
stuck. If a robot reports that it drives but hardly advances, its body does not follow its commands. By the rule of
stages, all other robots would wait for that robot for ever. So the leader sets the robot aside: the robot holds, and
the others drive around it. The robot is tried again after a rest. The rest gets longer with each failure.

Time counts against a robot only between two reports that both say that it drives. Its progress always counts in its
favour, for two reasons. First, a robot reports the end of a stage as soon as it is within its tracking error of that
end. So a slow robot reports most of its advance when it stops. Second, a robot that obeys with a delay still drives
after it has reported a stop.

A robot on wheels turns before it drives. If it obeys with a delay, it also overshoots and turns back. So a robot whose
heading changes is judged only over a longer time, the *long run*.
"""

from __future__ import annotations

import math
from collections import deque
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from protocol.messages import Point, State

WINDOW_S: Final = 2.0
"""Duration of the most recent driving by which a robot is judged."""

LEAST_SHARE: Final = 0.2
"""Least share of the commanded distance that a robot must advance within ``WINDOW_S``."""

LONG_RUN_SHARE: Final = 0.3
"""Least share of the commanded distance that a robot must advance in the long run. A slower robot holds up the team
more than it helps. Working robots on wheels reach about 0.5."""

BRAKINGS: Final = 8.0
"""The long run lasts ``WINDOW_S`` plus this many braking times, so that stops and starts average out."""

TURNS_S: Final = 0.5
"""Time per radian that a body may need to turn to a new direction before it drives. This time does not count against
the robot. It is granted only once until the robot advances, because the direction to a nearby position changes with
every error of the pose."""

TURNED_S: Final = 1.0
"""Time of driving that is credited for each radian by which a robot's heading has turned towards its path. This sets a
nominal rate of turning, and a robot is too slow below :data:`LONG_RUN_SHARE` of that rate. Swinging to and fro, or
spinning, earns no credit in total."""

BENDS_RAD: Final = 0.5
"""Greatest change of direction that is driven as a bend, without turning first."""

STILL_M_S: Final = 1e-6
"""Speed below which a robot counts as standing."""

REMEMBERED: Final = 500
"""Greatest number of reports that are kept of each robot."""

LONGEST_GAP_S: Final = 1.0
"""Two reports that are farther apart than this say nothing about the driving between them."""

REST_S: Final = 5.0
"""Rest after the first time that a robot is set aside. It doubles each further time."""

LONGEST_REST_S: Final = 60.0
"""Longest rest of a robot. The rest is long because all robots have to stop before a robot can be tried again."""


class _Piece(NamedTuple):
    """The time between two reports of driving, and the robot's progress since the previous piece; all in seconds."""

    took_s: float = 0.0
    advanced_s: float = 0.0
    """The time that the robot's advance takes at the commanded speed."""
    turned_s: float = 0.0
    """The time that is credited for the robot's turning towards its path."""
    heading_rad: float | None = None
    """The robot's heading at the end of the piece."""


@dataclass(slots=True)
class _Driving:
    """The recent driving of one robot."""

    velocity: Point
    """The last reported velocity that was not zero."""
    pieces: deque[_Piece] = field(default_factory=lambda: deque(maxlen=REMEMBERED))
    advanced_s: float = 0.0
    """The credit for advancing since the last piece."""
    turned_s: float = 0.0
    """The credit for turning since the last piece."""
    stood_s: float = 0.0
    """The time for which the robot has reported that it stands."""

    def credit(self, before: State, state: State, forgiven_s: float) -> None:
        """Credit the robot's progress between two reports, in the direction of ``velocity``.

        ``forgiven_s`` is time that was granted for turning, and does not count against the robot. So only the advance
        in excess of that time is credited.
        """
        u, v = self.velocity
        speed_m_s = math.hypot(*self.velocity)
        dx, dy = state.position[0] - before.position[0], state.position[1] - before.position[1]
        advanced_s = (dx * (u / speed_m_s) + dy * (v / speed_m_s)) / speed_m_s
        self.advanced_s += max(advanced_s - forgiven_s, 0.0) if forgiven_s else advanced_s
        if before.heading_rad is not None and state.heading_rad is not None:
            was, now = (_apart_rad(one, math.atan2(v, u)) for one in (before.heading_rad, state.heading_rad))
            self.turned_s += TURNED_S * (was - now)

    def end_piece(self, took_s: float, heading_rad: float | None) -> None:
        """End a piece: store a time of driving with the credits that the robot has earned since the last piece."""
        self.pieces.append(_Piece(took_s, self.advanced_s, self.turned_s, heading_rad))
        self.advanced_s = self.turned_s = 0.0

    def latest(self, least_s: float) -> tuple[float, float, float]:
        """Sum the driving, advancing and turning times of the latest pieces, until the driving reaches ``least_s``."""
        took_s = advanced_s = turned_s = 0.0
        for piece in reversed(self.pieces):
            took_s = took_s + piece.took_s
            advanced_s = advanced_s + piece.advanced_s
            turned_s = turned_s + piece.turned_s
            if took_s >= least_s:
                break
        return took_s, advanced_s, turned_s

    def has_turned(self, within_s: float) -> bool:
        """Whether the robot's heading has changed by more than ``BENDS_RAD`` in its last ``within_s`` of driving."""
        now_rad = self.pieces[-1].heading_rad
        for took_s, _, _, heading_rad in reversed(self.pieces):
            if within_s <= 0.0 or now_rad is None or heading_rad is None:
                break
            if _apart_rad(heading_rad, now_rad) > BENDS_RAD:
                return True
            within_s -= took_s
        return False


class Stragglers:
    """Finds the robots that are stuck or very slow, and says how long they rest.

    Args:
        braking_s: longest time that a robot needs to stand. If it is positive, robots are expected to turn before they
            drive, and to stop between stages.
    """

    def __init__(self, braking_s: float = 0.0) -> None:
        self._window_s = WINDOW_S + braking_s
        self._least = LEAST_SHARE / (1.0 + 2.0 * braking_s)
        self._long_s = WINDOW_S + BRAKINGS * braking_s
        self._braking_s = braking_s
        self._driven: dict[str, _Driving] = {}
        self._turns: dict[str, tuple[float, float]] = {}
        """The direction in which each robot drives, and the remaining time that it is granted to turn to that
        direction. The time is negative if no further turn is granted until the robot advances."""
        self._rests: dict[str, tuple[int, float]] = {}
        """The number of consecutive times that each robot has been set aside, and the end of its rest."""

    def watch(self, robot: str, before: State, state: State, passed_s: float) -> str:
        """Judge a robot by two successive reports.

        Args:
            robot: the robot's name.
            before: the earlier report.
            state: the later report.
            passed_s: the time between the reports.

        Returns:
            A sentence on the fault if the robot makes too little progress; otherwise empty.

        Complexity: O(n) for n reports in the window.
        """
        drives = [one.velocity for one in (before, state) if math.hypot(*one.velocity) >= STILL_M_S]
        if passed_s > LONGEST_GAP_S or not (drives or robot in self._driven):
            return ""

        driven = self._driven.get(robot) or self._driven.setdefault(robot, _Driving(drives[0]))
        if drives:
            driven.velocity = drives[0]
            driven.stood_s = 0.0
        elif driven.stood_s < self._braking_s:
            driven.stood_s += passed_s
        else:
            return ""

        u, v = driven.velocity
        turns = len(drives) == 2 and self._may_turn(robot, math.atan2(v, u), passed_s)
        driven.credit(before, state, passed_s if turns else 0.0)
        if turns or len(drives) < 2:
            return ""

        driven.end_piece(passed_s, state.heading_rad)
        for judged_s, least in ((self._window_s, self._least), (self._long_s, LONG_RUN_SHARE)):
            took_s, advanced_s, turned_s = driven.latest(judged_s)
            if took_s < judged_s:
                return ""
            if advanced_s + max(turned_s, 0.0) >= least * took_s:
                self._turns[robot] = self._turns[robot][0], 0.0
            elif least == LONG_RUN_SHARE or not driven.has_turned(judged_s):
                speed_m_s = math.hypot(u, v)
                metres = f"{max(advanced_s, 0.0) * speed_m_s:.2f} m instead of {took_s * speed_m_s:.2f} m"
                return f"{robot} is stuck or very slow: it advanced {metres} in {took_s:.1f} s"

        self._rests.pop(robot, None)
        return ""

    def _may_turn(self, robot: str, heading: float, passed_s: float) -> bool:
        """Whether a robot may have been turning in the time that has passed."""
        before, left_s = self._turns.get(robot, (heading, 0.0))
        turn = _apart_rad(heading, before)
        if left_s == 0.0 and turn > BENDS_RAD:
            left_s = TURNS_S * turn
        turns = left_s > 0.0
        self._turns[robot] = heading, left_s - passed_s if turns else left_s
        return turns

    def set_aside(self, robot: str, now_s: float) -> None:
        """Let a robot rest from now on."""
        times, _ = self._rests.get(robot, (0, now_s))
        self._rests[robot] = times + 1, now_s + min(REST_S * 2.0 ** min(times, 16), LONGEST_REST_S)
        self._driven.pop(robot, None)

    def __contains__(self, robot: str) -> bool:
        """Whether a robot was set aside and has made no progress since."""
        return robot in self._rests

    def rests(self, robot: str, now_s: float) -> bool:
        """Whether a robot is not to be tried yet."""
        return robot in self._rests and now_s < self._rests[robot][1]

    def forget(self, robot: str) -> None:
        """Judge a robot afresh, because it has restarted or somebody has moved it."""
        self._driven.pop(robot, None)
        self._turns.pop(robot, None)
        self._rests.pop(robot, None)


def _apart_rad(one_rad: float, other_rad: float) -> float:
    return abs(math.remainder(one_rad - other_rad, math.tau))
