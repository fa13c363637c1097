"""Decides whether a person may be lying on the floor, so that robots keep a body's length from the tag.

A person may be lying if they have called mayday, or if ranges are too short for a tag at its stated height. The voter
(the base station or a robot) that detects this tells the others. Each voter ends this state by itself, when it sees the
person walk faster than anybody crawls.

From farther away, ranges cannot tell a low tag from a high one. So a robot without a scanner treats a person as lying
if the person is near and does not walk. Near means that a lying body could reach from the tag into the robot's path.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable
from typing import Final

from agents.core.briefing import Person, RobotTraits
from agents.core.records import LogLine
from agents.core.role import Called, Effect, Event, Heard, Publish, Record, Woken
from planning.space import ONE_FLOOR, Space
from protocol.messages import LyingReport, Point, Slant

BODY_M: Final = 1.6
"""Greatest distance that the body of a lying person reaches from the tag, in addition to their radius."""

LEAST_WALKING_M_S = 0.5
"""Least speed at which a person counts as walking."""

WALKED_S = 4.0
"""Length of the time window in which walking is detected. The person has to reach the walking speed in each part of the
window, so that a single jump of the estimate does not count as walking."""

SLOW_PACE: Final = 0.8
"""A slow person walks at this share of their top speed."""

CALLED_S: Final = 120.0
"""A person who walks on after a mayday may still collapse within this time."""

SETTLES_S: Final = 2.0
"""For this long after a mayday, the estimated position is ignored. It may still be catching up with a person who has
fallen, and may overshoot."""

SHORTER_M = 0.1
"""The shortest range to an upright person occurs when the person touches the robot. A range is too short if it is below
that range by more than this."""

SHORT_IN_A_ROW = 2
"""A tag counts as low after this many ranges in a row that are too short."""

WARY_M = 1.0
"""A robot without a scanner assumes that the person is lying if range < both radii + :data:`BODY_M` + this margin."""

WARY_S = 1.0
"""A robot without a scanner keeps assuming a lying person for this long after a near range."""

LOOK_S = 0.25
"""Time between two checks of whether the person walks."""

AGAIN_S = 1.0
"""Time between two reports that the person may be lying."""


class LyingWatch:
    """Watches one person for one voter. It needs no wake-ups of its own, because its peer is woken often anyway.

    Args:
        person: whom it watches.
        robot: the traits of this voter; None for the base station.
        position: returns where the person probably is at a mission time; None if there is no recent estimate.
        space: of the positions.
    """

    hears = frozenset({"lying"})
    next_s = math.inf

    def __init__(
        self,
        person: Person,
        robot: RobotTraits | None,
        position: Callable[[float], Point | None],
        space: Space = ONE_FLOOR,
    ) -> None:
        self._person = person.name
        self._position = position
        self._apart_m = space.from_above_m
        self._touch_m = 0.0 if robot is None else robot.radius_m + person.radius_m
        self._walks_m_s = min(LEAST_WALKING_M_S, SLOW_PACE * person.speed_m_s)
        self._is_blind = robot is not None and not robot.scanner
        self._until_s = -math.inf
        """The person counts as possibly lying. Only a walk later than this time ends that state."""
        self._called_until_s = -math.inf
        """A mayday stays in force until the person walks. Only a walk later than this time counts."""
        self._walked_s = self._looks_s = self._tells_s = self._near_s = self._slant_s = -math.inf
        self._own: LyingReport | None = None
        self._shorts = 0
        self._walks = False
        self._trail: deque[tuple[float, Point]] = deque()

    def may_lie(self, now_s: float) -> bool:
        """Whether the person may be lying."""
        return not self._walks and (self._walked_s < self._until_s or now_s < self._near_s + WARY_S)

    @property
    def has_called(self) -> bool:
        """Whether the person has called mayday, and does not walk."""
        return not self._walks and self._walked_s < self._called_until_s

    def note_slant(self, slant: Slant | None, now_s: float) -> None:
        """Take this voter's 3D distance to the tag. ``slant`` is None if only a horizontal range is known."""
        if slant is None:
            return
        if self._is_blind:
            self._slant_s = now_s
            self._near_s = now_s if slant.range_m < self._touch_m + BODY_M + WARY_M else self._near_s

        is_too_short = slant.range_m < math.hypot(self._touch_m, slant.rise_m) - SHORTER_M
        self._shorts = self._shorts + 1 if is_too_short else 0
        if self._shorts >= SHORT_IN_A_ROW:
            self._find(LyingReport(agent=self._person, why="low_tag", since_s=now_s))

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take maydays and reports, check whether the person walks, and repeat this voter's own report."""
        if isinstance(event, Heard):
            said = event.envelope.body
            if isinstance(said, LyingReport) and said.agent == self._person:
                self._until_s = max(self._until_s, _until_s(said, now_s))
                if said.why == "mayday":
                    self._note_call(_until_s(said, now_s))
        elif isinstance(event, Called) and event.person == self._person:
            self._find(LyingReport(agent=self._person, why="mayday", since_s=now_s))
            self._note_call(now_s + CALLED_S)
            return self._tell(now_s)
        elif isinstance(event, Woken) and now_s >= self._looks_s:
            self._looks_s = now_s + LOOK_S
            self._walks = False
            if self._walked_s < self._until_s or now_s < self._slant_s + WALKED_S:
                self._look(now_s)
                return self._tell(now_s)
        return ()

    def _note_call(self, until_s: float) -> None:
        """Note a mayday. Forget the walk before a new mayday, because people call while they fall."""
        if until_s > self._called_until_s:
            self._called_until_s = until_s
            self._walks = False
            self._trail.clear()

    def _find(self, found: LyingReport) -> None:
        if (until_s := _until_s(found, math.inf)) > self._until_s:
            self._own = found
            self._until_s = until_s

    def _tell(self, now_s: float) -> Iterable[Effect]:
        """Publish this voter's own report when it is due. Log the report too, unless it only repeats a recent one."""
        if self._own is None or now_s < self._tells_s:
            return ()
        is_news = now_s > self._tells_s + AGAIN_S
        self._tells_s = now_s + AGAIN_S
        text = describe_lying(self._person, self._own.why)
        return (Publish(self._own), *([Record(LogLine(level="info", text=text))] if is_news else []))

    def _look(self, now_s: float) -> None:
        """Add the person's position to the trail, and decide from the trail whether they walk."""
        trail = self._trail
        if now_s < self._called_until_s - CALLED_S + SETTLES_S or (position := self._position(now_s)) is None:
            return

        while trail and trail[0][0] < now_s - 1.25 * WALKED_S:
            trail.popleft()
        trail.append((now_s, position))
        if now_s < trail[0][0] + WALKED_S:
            return

        first, middle, lately, last = (trail[round(share * (len(trail) - 1))] for share in (0.0, 0.5, 0.8, 1.0))
        legs = (first, middle), (middle, last), (first, last), (lately, last)
        self._walks = all(
            self._apart_m(start[1], end[1]) >= self._walks_m_s * (end[0] - start[0]) for start, end in legs
        )
        if self._walks:
            self._walked_s = middle[0]  # a fall at the end of the walk shows only later
            self._own = self._own if self._walked_s < self._until_s else None


def describe_lying(person: str, why: str) -> str:
    """The log line for a person who may be lying. A review of the mission finds a low tag by this text."""
    reason = "has called mayday" if why == "mayday" else "has a low tag"
    return f"{person} {reason}, so robots keep a body's length until the person walks"


def _until_s(report: LyingReport, now_s: float) -> float:
    """The time from which walking cancels a report. A report that is dated in the future counts from now."""
    return min(report.since_s, now_s) + CALLED_S * (report.why == "mayday")
