"""Notices poses that lag a robot's velocity commands by more than its stated latency, whatever their time stamps say.

Commanded travel is *unconfirmed* until a pose shows it. The robot stops when the unconfirmed travel exceeds its margin.
It may then be blocked, or its odometry may be late, so it waits for the motion:

=========================  ===========================================================================
the motion                 the robot
=========================  ===========================================================================
arrives in time after all  drives on
arrives late               knows the delay. After a pause it makes a trial step, and waits again
does not arrive            is blocked. It makes a trial step, and waits again
=========================  ===========================================================================

Wheels that slip also show less than was commanded. So each possible delay is fitted with a gain of its own, by least
squares. Travel and turn are fitted separately, after their means are subtracted::

    due(t) = told(t - delay)
    gain   = clip(Σ due · shown / Σ due², GAINS)
    error  = Σ (shown - gain · due)²

Here ``told`` is the commanded motion, and ``shown`` the motion of the poses. A delay is *permitted* if it is within the
robot's latency. Missing travel counts in two cases: if the poses show hardly any motion, or if a longer delay explains
the poses much better than any permitted delay.

A missing turn counts by how far it moves the end of the predicted braking path.

A robot that creeps through a door is told alternately to go and to stop. A *hesitant* mobile base gets each command to
go a little late, and so loses most of its speed. So unless the poses are frozen, travel counts as missing only if even
a hesitant base would have made it.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final, Literal, NamedTuple, TypeAlias

import numpy as np

from agents.robot.perception.command_log import CommandLog
from planning.arrays import Bools, Floats
from planning.guard.limits import UNSEEN_M_S

LONGEST_S: Final = 5.0
"""The longest delay that is looked for. A robot also pauses for this long before a trial step."""

DELAYS_S: Final = np.arange(0.0, LONGEST_S, 0.05)
"""The delays that are fitted."""

WATCHED_S: Final = 2.0
"""A driving robot is judged by its poses within this time."""

KEPT_S: Final = 3.0 * LONGEST_S
"""Time for which commands and poses are kept."""

GAINS: Final = (0.5, 1.2)
"""The least and the greatest share of its commanded motion that a body without a fault makes."""

LEAST_SHARE: Final = 0.3
"""Poses confirm a commanded motion only if they show at least this share of it."""

ERROR_RATIO: Final = 3.0
"""A long delay counts only if its squared error is smaller than that of every permitted delay by this factor."""

TOLERANCES: Final = (0.02, 0.05)
"""Errors of travel (m) and of turn (rad) up to these values are no evidence of a delay."""

UNEXPLAINED_SHARE: Final = 0.1
"""A delay is reported only if the error of its fit is at most this share of the poses' variance."""

LEAST_MARGIN_M: Final = 0.1
"""Even a robot without errors of pose or tracking may have this much unconfirmed travel."""

STILL_S: Final = 0.3
"""Time over which the poses have to stand still before a motion counts as over."""

STILL_M: Final = 0.03
"""Poses stand still if they move at most this far within :data:`STILL_S`."""

HESITATES_S: Final = 0.03
"""A command to go may reach the base this much later than a command to stop, since the peer takes longer to choose
it."""

HANGING_SHARE: Final = 0.02
"""Poses that show a smaller share of the commanded motion are frozen. Not even a hesitant base is this slow."""

UNANSWERED_S: Final = 1.4
"""A robot counts as stuck this long after it was stopped. That is about 2 s after it set off, as for jammed wheels."""


_Series: TypeAlias = deque[tuple[float, float, float]]
"""Times, each with the travel (m) and the turn (rad) since an arbitrary start."""


class _Fit(NamedTuple):
    """How some poses follow the commands. Each last axis has the travel (m) and the turn (rad)."""

    shown: Floats
    """(n, 2): the motion that the poses show."""
    due: Floats
    """(p, n, 2): the motion that the commands ask for, with each permitted delay."""
    errors: Floats
    """(d, 2): the squared error of the fit with each of :data:`DELAYS_S`. The permitted delays come first."""

    @property
    def until_now(self) -> tuple[Floats, Floats]:
        """The least commanded motion (n, 2) and the shown motion (n, 2), from each pose to the last pose."""
        return np.abs(self.due[:, -1:] - self.due).min(axis=0), np.abs(self.shown[-1] - self.shown)

    def missing_m(self, share: float) -> float:
        """The greatest missing travel from any pose to the last pose.

        An interval counts only if its poses show less than ``share`` of the commanded travel.
        """
        due, shown = self.until_now
        return float(((due - shown) * (shown < share * due))[:, 0].max())

    @property
    def is_late(self) -> Bools:
        """(2,): whether no permitted delay explains the poses."""
        permitted, longer = np.split(self.errors, [len(self.due)])
        return np.asarray(
            permitted.min(axis=0) > ERROR_RATIO * longer.min(axis=0, initial=math.inf) + np.square(TOLERANCES)
        )


class OdometryCheck:
    """Compares the poses of one robot with the velocity commands that it was given.

    Args:
        log: has the commands, and the body as it is believed now.
    """

    def __init__(self, log: CommandLog) -> None:
        self.delay_s: float | None = None
        """The measured time from a command until the poses show it; None if it is within the robot's latency."""
        self._log = log
        self._phase: Literal["drives", "waits", "pauses", "tries"] = "drives"
        self._since_s = -math.inf
        """When the phase began."""
        self._moved_s = -math.inf
        """When the commands last moved the body."""
        self._doubted_s = -math.inf
        """Since when the robot has been held back."""
        self._told: _Series = deque()
        """The commanded motion, without any delay."""
        self._shown: _Series = deque()
        """The motion that the poses show."""
        self._hesitant_log = CommandLog(log.body)
        self._hesitant = _Series()
        self._asked_s = -math.inf
        """The robot waits for the poses to show the commands that it has given since this time."""

    @property
    def trusted_m_s(self) -> float:
        """The greatest speed that the robot may be told; 0 if it may not even turn."""
        if self._phase == "tries":
            return min(UNSEEN_M_S, 0.5 * self._log.body.top_m_s)
        return math.inf if self._phase == "drives" else 0.0

    @property
    def awaits_motion(self) -> bool:
        """Whether the robot has been stopped, and may be ahead of its pose."""
        return self._phase == "waits"

    def is_unanswered(self, now_s: float) -> bool:
        """Whether the robot has long been kept from driving freely."""
        return self._phase != "drives" and now_s >= self._doubted_s + UNANSWERED_S

    def forget_poses(self) -> None:
        """Judge by later poses only, as when the driver says that the robot is blocked."""
        self._shown.clear()

    def miss(self, now_s: float) -> None:
        """Take a control period without a pose. That explains missing motion, so a trial step may follow at once."""
        self.forget_poses()
        if self._phase == "waits" and self.delay_s is None:
            self._phase = "tries"
        self._asked_s = self._doubted_s = now_s

    def see(self, forth_m: float, turn_rad: float, now_s: float) -> None:
        """Take the pose of a control period, as its step along the heading and its turn since the pose before."""
        from_s = self._told[-1][0] if self._told else now_s
        told_m, told_rad = self._log.undelayed(from_s, now_s)
        self._follow_hesitant(from_s, now_s)
        self._moved_s = now_s if told_m or told_rad else self._moved_s
        _extend(self._told, told_m, told_rad, now_s)
        _extend(self._shown, forth_m, turn_rad, now_s)

        if self._phase == "drives":
            has_moved = now_s < self._moved_s + self._log.body.late_s + WATCHED_S
            if has_moved and self._lacks_motion(now_s):
                self._phase = "waits"
                self._since_s = now_s
                self._doubted_s = now_s
                self._asked_s = now_s - self._log.body.late_s
        elif self._phase == "waits":
            self._wait(now_s)
        elif self._phase == "pauses":
            if now_s >= self._since_s + LONGEST_S:
                self._phase = "tries"
                self._asked_s = now_s
        elif now_s > self._moved_s + LONGEST_S:  # the robot has no reason to drive, so it is not stuck either
            self._asked_s = self._doubted_s = now_s
        elif self._extent_m(_since(self._told, self._asked_s)[:, 1:]) >= self._margin_m:
            self._phase = "waits"
            self._since_s = now_s

    @property
    def _margin_m(self) -> float:
        return max(self._log.body.wall_m - self._log.body.radius_m, LEAST_MARGIN_M)

    def _follow_hesitant(self, from_s: float, now_s: float) -> None:
        """Give the last period's command to the hesitant base, and note that base's motion."""
        log = self._hesitant_log
        speed_m_s, turning_rad_s, for_s = self._log.rest_of_command(from_s)
        log.body = self._log.body
        late_s = min(HESITATES_S, for_s, now_s - from_s) if speed_m_s and not log.rest_of_command(from_s)[0] else 0.0
        log.tell(speed_m_s, turning_rad_s, for_s - late_s, from_s + late_s)
        _extend(self._hesitant, *log.undelayed(from_s, now_s), now_s)

    def _lacks_motion(self, now_s: float) -> bool:
        """Whether the poses lack more motion than the margin, and a hesitant base does not explain that."""
        fit = self._fit(self._told, now_s - WATCHED_S)
        if self._unconfirmed_m(fit, now_s) <= self._margin_m:
            return False
        if fit.missing_m(HANGING_SHARE) - self._log.body.pose_error_m > self._margin_m:
            return True
        return self._unconfirmed_m(self._fit(self._hesitant, now_s - WATCHED_S), now_s) > self._margin_m

    def _unconfirmed_m(self, fit: _Fit, now_s: float) -> float:
        """How far from its predicted braking path the body may stop, if it has made the motion that its poses lack."""
        body = self._log.body
        due, shown = fit.until_now
        lacks_m, lacks_rad = ((due - shown).max(axis=0) * fit.is_late).tolist()
        # At a steady speed all delays fit alike, and only a pose that stands still is evidence.
        frozen_m = fit.missing_m(LEAST_SHARE) - body.pose_error_m
        speed_m_s = self._log.fastest_m_s(now_s, body.dynamics.brake_m_s2, body.late_s)
        return float(max(lacks_m, frozen_m) + lacks_rad * (body.radius_m + body.stopping_m(speed_m_s)))

    def _wait(self, now_s: float) -> None:
        """While the robot waits for its motion, decide whether it drives on, pauses, or makes a trial step."""
        due_s = self._moved_s + self._log.body.late_s + STILL_S
        if now_s > max(self._moved_s, self._since_s) + LONGEST_S + STILL_S:
            self._phase = "tries"
            self._asked_s = now_s
        elif now_s >= due_s and self._has_arrived(now_s):
            fit = self._fit(self._told, self._asked_s)
            weights = np.array([1.0, self._log.body.radius_m**2])
            errors = fit.errors @ weights
            variance = len(fit.shown) * fit.shown.var(axis=0) @ weights
            best = int(errors.argmin())
            is_explained = errors <= UNEXPLAINED_SHARE * variance

            if best >= len(fit.due) and fit.is_late.any():
                if is_explained[best] and now_s >= self._moved_s + DELAYS_S[best]:
                    self._phase = "pauses"
                    self._since_s = now_s
                    self.delay_s = float(DELAYS_S[best])
            elif now_s < due_s + STILL_S or is_explained[: len(fit.due)].any():
                self._phase = "drives"
                self.delay_s = None
                self._shown.clear()
            else:  # no single delay fits, as when it has grown meanwhile
                self._phase = "tries"
                self._asked_s = now_s

    def _has_arrived(self, now_s: float) -> bool:
        """Whether the poses have shown the motion that the robot waits for, and its end."""
        shown = _since(self._shown, self._asked_s)[:, 1:]
        told = _since(self._told, self._asked_s)[:, 1:]
        if len(shown) < 3 or self._extent_m(_since(self._shown, now_s - STILL_S - 1e-6)[[0, -1], 1:]) > STILL_M:
            return False
        smoothed = (shown[2:] + shown[1:-1] + shown[:-2]) / 3.0
        return self._extent_m(smoothed) >= max(LEAST_SHARE * self._extent_m(told), 0.6 * self._margin_m)

    def _extent_m(self, motion: Floats) -> float:
        """How far some travels and turns (n, 2) move the body's rim."""
        return float(np.ptp(motion, axis=0) @ (1.0, self._log.body.radius_m))

    def _fit(self, commanded: _Series, from_s: float) -> _Fit:
        """Fit the poses since ``from_s`` to the commanded motion, with each of :data:`DELAYS_S`."""
        poses = _since(self._shown, from_s)
        told = np.array(commanded)
        times_s = poses[:, 0] - DELAYS_S[:, None]
        shown = poses[:, 1:] - poses[:, 1:].mean(axis=0)
        due = np.stack([np.interp(times_s, told[:, 0], told[:, part]) for part in (1, 2)], axis=2)
        due -= due.mean(axis=1, keepdims=True)

        gains = ((due * shown).sum(axis=1) / np.maximum(np.square(due).sum(axis=1), 1e-12)).clip(*GAINS)
        errors = np.square(shown - gains[:, None] * due).sum(axis=1)
        return _Fit(shown, due[: np.searchsorted(DELAYS_S, self._log.body.late_s - 1e-6) + 1], errors)


def _extend(series: _Series, forth_m: float, turn_rad: float, now_s: float) -> None:
    _, travel_m, turned_rad = series[-1] if series else (now_s, 0.0, 0.0)
    series.append((now_s, travel_m + forth_m, turned_rad + turn_rad))
    while series[0][0] < now_s - KEPT_S:
        series.popleft()


def _since(series: _Series, from_s: float) -> Floats:
    """The rows (n, 3) of a series from a time on."""
    return np.array([row for row in series if row[0] >= from_s])
