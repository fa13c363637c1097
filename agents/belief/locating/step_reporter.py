"""The component of a person's peer that publishes their steps.

Steps may arrive late, but are never lost. A *mark* is a point of the dead-reckoned path, with its time. Each message
repeats the path since the last mark that an ``estimate`` message has confirmed.
"""

from __future__ import annotations

import math
from bisect import bisect_right
from collections.abc import Callable, Iterable, Sequence
from typing import Final

from agents.core.periodic import EARLY_S
from agents.core.role import Effect, Event, Heard, Publish, Woken
from estimation.steps.reckoning import DeadReckoning, Mark, thin_marks
from estimation.steps.step import Strides
from protocol.messages import MOST_MARKS, EstimateReport, Point, StepMark, Steps

WALKING_S: Final = 0.5
"""Time between two messages while the person walks."""

STANDING_S: Final = 1.0
"""Time between two messages while the person stands."""

DARK_S: Final = 2.0
"""A sensor counts as *dark* (it delivers nothing) if its last reading is older than this."""

HISTORY_S: Final = 120.0
"""The path is kept for this long. After a longer loss of contact, the team learns only the last part of the path."""

WITHIN_M: Final = 0.2
"""A message carries a simplified path, which stays within this distance of the full path. The distance is exceeded if
the message would otherwise need too many marks."""


class StepReporter:
    """Adds up one person's steps, and publishes the path. It needs no wake-ups: its peer is woken often anyway.

    Args:
        person: the name.
        read: given the body's position and the mission time, returns what the sensor has found since the last call. Its
            times are mission time.
        now_s: the present time.
        late_s: by how much the sensor's findings may be late. The sensor counts as dark only after this time.
        waits: if true, nothing is published until the sensor's first reading arrives. The team's track of the person
            then begins with that reading.
    """

    hears = frozenset({"estimate"})
    next_s = math.inf

    def __init__(
        self,
        person: str,
        read: Callable[[Point, float], Sequence[Strides]],
        now_s: float,
        late_s: float = DARK_S,
        *,
        waits: bool = False,
    ) -> None:
        self._person = person
        self._read = read
        self._reckoning = DeadReckoning(now_s)
        self._marks = [Mark(now_s, 0.0, 0.0)]
        """The marks of the path, from the last mark that the team has confirmed."""
        self._sent_s = -math.inf
        self._read_s = now_s
        self._late_s = late_s
        self._waits = waits

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note what the team has received; read the sensor, and publish when that is due."""
        if isinstance(event, Heard):
            said = event.envelope.body
            if isinstance(said, EstimateReport) and said.agent == self._person and said.track:
                self._forget_before(-math.inf if said.track.stepped_s is None else said.track.stepped_s)
            return ()
        if not isinstance(event, Woken):
            return ()

        found = self._read(event.position, now_s)
        if self._waits:
            if not found:
                return ()
            begun_s = found[0].since_s
            self._waits = False
            self._reckoning = DeadReckoning(begun_s)
            self._marks = [Mark(begun_s, 0.0, 0.0)]

        reckoning = self._reckoning
        for strides in found:
            self._marks += reckoning.add(strides)
            self._read_s = max(self._read_s, strides.until_s)
        if now_s < self._sent_s + (STANDING_S if reckoning.stands else WALKING_S) - EARLY_S:
            return ()

        if now_s > self._read_s + self._late_s:
            self._marks += reckoning.miss(now_s - DARK_S)
        self._forget_before(now_s - HISTORY_S)
        self._sent_s = now_s
        marks = tuple(map(_to_wire, thin_marks(self._marks, MOST_MARKS, WITHIN_M)))
        said = Steps(marks=marks, sent_s=round(now_s, 2), count=reckoning.count, has_north=reckoning.has_north)
        return (Publish(said),)

    def _forget_before(self, time_s: float) -> None:
        """Keep the marks after a time, and the last mark before that time."""
        del self._marks[: max(bisect_right(self._marks, time_s + 0.01, key=lambda mark: mark.time_s) - 1, 0)]


def _to_wire(mark: Mark) -> StepMark:
    return StepMark(round(mark.time_s, 2), round(mark.x_m, 2), round(mark.y_m, 2), mark.grips, round(mark.dark_s, 1))
