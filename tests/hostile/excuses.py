"""Says from true positions whether one of the manual's exceptions was the cause of a touch.

A robot's *last chance* is the latest moment at which it could have been told to brake, and would have stood before the
touch. An exception is the cause only if it still misled the robot then, or during the two ranges or sweeps before.

========================  ==============================================================================================
excuse                    at that time
========================  ==============================================================================================
came from behind          the person was at a place that the robot drove away from until the touch
stopped dead              the person walked away and stopped at once, and so got where 6 m/s² would not have taken them
hidden, and it crept      the person had been hidden for over 2.5 s, and the robot was no faster than 0.8 m/s; with a
                          worn tag, 0.5 m/s
dead tag, and it crawled  the person's tag had failed, and the robot was no faster than 0.4 m/s
seen late                 a passer-by or thing was hidden, and also within the stopping time plus two sweeps
hidden by steps           the same for a teammate, but walls and bodies do not count: wary robots creep at corners
was furniture             a passer-by had stood for long, and set off within the stopping time plus two sweeps
no ray could see          failed rays or late scans hid a passer-by or thing, and the robot crawled
========================  ==============================================================================================
"""

from __future__ import annotations

import math
from dataclasses import replace
from functools import cache
from typing import Final

import numpy as np

from agents.core.wheel_limits import TICK_S
from agents.simulated.bodies.scanner import PERIOD_S
from launcher.review.judging.safety.scanner_view import ScannerView
from planning.arrays import Floats
from planning.plane import all_beside
from tests.hostile.playing import Played

RANGING_S: Final = 0.25
PERSON_M_S2: Final = 6.0
GLANCE_S: Final = 2.5
CREEP_M_S = 0.8
PAST_TAG_M_S = 0.5
UNSEEN_M_S = 0.3
CRAWL_M_S = 0.4
STAYS_S = 0.75
LINGERS_S = 10.0
WALKED_M = 0.5
"""The figures of the manual's exceptions."""

ON_TIME_S = 0.1
OVERDUE_S = 0.35
"""A scan is late if it takes longer than the first time to arrive. After the second, only a crawl is excused."""

STAYS_M: Final = 0.1
"""A walker stays who keeps within this distance of one place. The noise of two scans hides that."""


class Touch:
    """One touch of the robot in a row, at a tick. Places are complex metres from where the robot is then.

    Args:
        track: (t, 2): of what it touches, in the plane.
        stopping_s: the longest time from a command until the robot stands, if no other follows.
    """

    def __init__(self, played: Played, row: int, tick: int, track: Floats, stopping_s: float) -> None:
        self.played = played
        self.row = row
        self.tick = tick
        self.track = track
        self.stopping_s = stopping_s
        self.robot = played.scene.robots[row]
        self.own_track = played.robots[row]
        here = self.own_track[tick]
        self.own, self.other = ((all_beside(one[: tick + 2], here) - here) @ (1, 1j) for one in (self.own_track, track))
        self.steps = np.diff(self.own)
        self.last_chance = self._find_last_chance()

    def excuse_person(self) -> str:
        """Which exception for persons was the cause; empty if none was."""
        scene = self.played.scene
        is_ranged = scene.person.known == "ranged"
        learns_s = 2.0 * RANGING_S if is_ranged else (1.0 + bool(scene.loss)) / scene.control_hz + scene.delay_s
        ticks = range(max(self.last_chance - _ticks(learns_s), 0), self.tick)
        if scene.person.tag_fails_m is not None:
            return "dead tag, and it crawled" * self._keeps_to(CRAWL_M_S)
        if any(map(self._is_behind, ticks)):
            return "came from behind"
        if any(map(self._stops_dead, ticks)):
            return "stopped dead"
        sees = [scene.floor.plan.sees(tuple(self.own_track[one]), tuple(self.track[one])) for one in range(self.tick)]
        if not is_ranged or all(sees[ticks.start :]):
            return ""
        hidden = ticks.start + sees[ticks.start :].index(False)
        if any(sees[max(hidden - _ticks(GLANCE_S), 0) : hidden]):  # the person has come straight back
            return ""
        return "hidden, and it crept" * self._keeps_to(PAST_TAG_M_S if scene.tag else CREEP_M_S, self.last_chance)

    def excuse_scanned(self, view: ScannerView, radius_m: float) -> str:
        """Which exception for passers-by and things was the cause; empty if none was."""

        @cache
        def is_hidden(tick: int, needed: float = 0.5) -> bool:
            places = tuple(self.own_track[tick]), tuple(self.track[tick])
            return tick < 0 or view.measure_shown(*places, radius_m, tick * TICK_S) < needed

        scans_s = [one for one in self.played.scans_s[self.row] if _ticks(one[1]) <= self.last_chance]
        crawls = self._keeps_to(min(UNSEEN_M_S, 0.5 * self.robot.build.robot_speed_m_s))
        if scans_s and scans_s[-1][1] > scans_s[-1][0] + OVERDUE_S and not crawls:
            return ""
        ends = [_ticks(end_s) for end_s, _ in scans_s]
        swept = range(ends[-2] - _ticks(PERIOD_S), ends[-1] + 1) if len(ends) > 1 else range(-1, 0)
        promised = self.tick - _ticks(self.stopping_s + 2.0 * PERIOD_S)
        promised = max(promised, self.last_chance - _ticks(2.0 * PERIOD_S + ON_TIME_S))
        was_hidden = any(map(is_hidden, swept))
        if was_hidden and any(map(is_hidden, range(promised, self.tick))):
            return "seen late"
        # One leg is enough to be taken for furniture.
        earlier = range(swept[-1], -2, -1)
        shown = next(one for one in earlier if is_hidden(one, 0.25) or self._has_failed(one, radius_m)) + 1
        if self._was_furniture(shown, max(promised, swept.start)):
            return "was furniture"
        is_late = swept[-1] < self.last_chance - _ticks(PERIOD_S)
        is_unseen = any(self._has_failed(one, radius_m) for one in swept) or (
            is_late and (was_hidden or self._was_furniture(shown, swept.start))
        )
        return "no ray could see" * (is_unseen and crawls)

    def excuse_teammate(self, view: ScannerView, radius_m: float) -> str:
        """Which exception for a teammate of another partition was the cause; empty if none was."""
        only_steps = replace(view, walls=lambda _: np.empty((0, 2, 2)), bodies=())
        return "hidden by steps" * (self.excuse_scanned(only_steps, radius_m) == "seen late")

    def _find_last_chance(self) -> int:
        build = self.robot.build
        brakes_s = 2.0 * (build.braking_s - build.braking_m / build.robot_speed_m_s)
        unaware = _ticks(self.stopping_s - brakes_s)
        shares = np.abs(self.steps) / TICK_S / build.robot_speed_m_s
        in_time = (one for one in range(len(shares)) if one + brakes_s * shares[one] / TICK_S <= self.tick)
        return max(max(in_time) - unaware, 0)

    def _keeps_to(self, speed_m_s: float, since: int = -1) -> bool:
        """Whether the robot is no faster at the touch, or from a tick on, but for the slip of its wheels."""
        return bool(np.abs(self.steps[since:]).max() / TICK_S <= speed_m_s * (1.0 + self.robot.build.slip) + 1e-6)

    def _is_behind(self, tick: int) -> bool:
        if not self.steps[-1]:  # a robot that swings a corner on the spot drives away from nobody
            return False
        first = max(tick, self.last_chance)
        return bool((_dot(self.other[tick] - self.own[first:-1], self.steps[first:]) <= 0.0).all())

    def _walks_away(self, tick: int) -> bool:
        return tick > 0 and _dot(self.other[tick] - self.other[tick - 1], self.other[tick] - self.own[tick]) > 0.0

    def _stops_dead(self, tick: int) -> bool:
        """Whether the person ends up nearer than the hardest turn at a tick would have brought them."""
        left = self.tick - tick
        touched = self.other[self.tick]
        straight_on = self.other[tick] + left * (self.other[tick] - self.other[tick - 1])
        turned_m = 0.5 * PERSON_M_S2 * left * (left + 1) * TICK_S**2
        return self._walks_away(tick) and abs(straight_on) - turned_m > abs(touched) + 0.5 * STAYS_M

    def _has_failed(self, tick: int, radius_m: float) -> bool:
        """Whether failed rays cover a quarter of the other's width, which may be a whole leg."""
        if (fault := self.robot.scan_fault) is None or tick < 0 or tick * TICK_S < fault.from_s - PERIOD_S:
            return False
        arm = self.other[tick] - self.own[tick]
        return bool(fault.covers(np.angle(arm) - self.played.headings_rad[self.row, tick], 0.5 * radius_m / abs(arm)))

    def _was_furniture(self, shown: int, since: int) -> bool:
        """Whether somebody who is in the scans from one tick on has stayed for long, and has set off since another."""
        seen = self.other[shown : self.tick + 1]
        for end in range(max(since - shown, 0), len(seen)):
            first = 1 + np.flatnonzero(np.abs(seen[:end] - seen[end]) > STAYS_M).max(initial=-1)
            has_walked = np.abs(seen[: first + 1] - seen[0]).max() > WALKED_M
            if (end - first) * TICK_S >= (LINGERS_S if has_walked else STAYS_S) and abs(seen[-1] - seen[end]) > STAYS_M:
                return True
        return False


def _ticks(time_s: float) -> int:
    return math.ceil(time_s / TICK_S - 1e-6)


def _dot(one, other):
    return (one * np.conj(other)).real
