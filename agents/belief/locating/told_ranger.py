"""Takes the ranges that a person's tag has measured to this peer's radio, and shares them as this peer's own.

The person's peer reports the time of each range, by its own clock. This peer adds where it was then. The error bound of
the range grows by the distance that the person can have walked since. The two clocks may differ, so the bound also
grows by the distance that both can move in that difference. After that, users of the range need not know on which side
it was measured.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable

import numpy as np

from agents.belief.locating.ranging import LATE_S, Ranger
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.core.briefing import Person, Ranging, RobotTraits
from agents.core.role import Effect, Event, Heard, Woken
from protocol.messages import TagRange, TagRanges


class ToldRanger(Ranger):
    """A ranger that sends no requests. It takes a :class:`Ranger`'s arguments, and this peer's greatest speed."""

    hears = frozenset({"tag_ranges"})

    def __init__(
        self,
        robot: RobotTraits,
        person: Person,
        ranging: Ranging,
        name: str,
        estimate: SharedEstimate,
        speed_m_s: float,
    ) -> None:
        super().__init__(robot, person, ranging, name, estimate)
        self._is_answered = False
        self._speed_m_s = speed_m_s
        self._trail: deque[tuple[float, float, float]] = deque()
        """Time, x and y of this peer's last poses, oldest first; empty while this peer has no pose."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note where this peer is, and share the range to it that the person's peer reports."""
        if isinstance(event, Heard) and isinstance(said := event.envelope.body, TagRanges):
            own = next((one for one in said.ranges if one.radio == self._name), None)
            is_person = event.address.speaker == self._person.name and not event.address.operator
            return self._place(own, said.time_s, now_s) if own is not None and is_person else ()
        if isinstance(event, Woken):
            if event.lost:
                self._trail.clear()
            else:
                self._trail.append((now_s, *event.position))
            while len(self._trail) > 1 and self._trail[1][0] < now_s - LATE_S:
                self._trail.popleft()
        return super().handle(event, now_s)

    def _place(self, told: TagRange, time_s: float, now_s: float) -> Iterable[Effect]:
        """Share a range that the tag measured at ``time_s``, with this peer's position at that time as its anchor."""
        clocks_s = self._ranging.clock_bound_s
        if not self._trail or not self._robot.ranges or not -clocks_s <= now_s - time_s <= LATE_S:
            return ()

        times_s, xs, ys = zip(*self._trail, strict=True)
        anchor = float(np.interp(time_s, times_s, xs)), float(np.interp(time_s, times_s, ys))

        unplaced_s = clocks_s + max(times_s[0] - time_s, time_s - times_s[-1], 0.0)
        age_s = now_s - time_s + clocks_s
        bound_m = max(told.bound_m, self._robot.range_bound_m)
        bound_m += self._person.speed_m_s * age_s + self._speed_m_s * unplaced_s

        self.note_slant(told.slant, now_s)
        return self._share(anchor, told.range_m, bound_m, self._real, now_s)
