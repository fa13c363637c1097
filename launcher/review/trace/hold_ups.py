"""Measures for how long robots have kept the simulated person from walking on."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final, NamedTuple

from planning.space import Space
from protocol.messages import Point

if TYPE_CHECKING:
    from launcher.review.trace.mission_trace import MissionTrace
    from launcher.review.trace.person_trace import PersonTrace

HEADWAY_M: Final = 1.0
"""Two waits of a person belong to one hold-up if they are within this distance, and within :data:`AGAIN_S`."""

AGAIN_S: Final = 10.0
"""Longest pause between two waits of one hold-up. This time is enough for a person to step aside, rest, and come
back."""


class HoldUp(NamedTuple):
    """A time in which robots kept the person from getting past one position."""

    at_s: float
    """Mission time at which the hold-up began."""
    lasted_s: float
    position: Point
    """The person's position at ``at_s``; metres, map frame."""


def find_hold_ups(trace: MissionTrace) -> list[HoldUp]:
    """Return the hold-ups of all persons, by time.

    Waits at about one position count as one hold-up, which includes the time between them.

    A hold-up that has not ended lasts until the end of the trace. A person who replays a track is never held up.
    """
    return sorted(
        one for person in trace.persons.values() for one in _hold_ups_of(person, trace.duration_s, trace.space)
    )


def _hold_ups_of(person: PersonTrace, end_s: float, space: Space) -> list[HoldUp]:
    found: list[HoldUp] = []
    times_s = [*(time_s for time_s, _ in person.hindered), end_s]
    for (from_s, record), until_s in zip(person.hindered, times_s[1:], strict=True):
        if not record.waits:
            continue
        at_s = from_s
        position = record.position
        if found:
            last = found[-1]
            if space.from_above_m(position, last.position) < HEADWAY_M and from_s < last.at_s + last.lasted_s + AGAIN_S:
                at_s, _, position = found.pop()
        found.append(HoldUp(at_s, max(until_s, from_s) - at_s, position))
    return found


def longest_hold_up_s(trace: MissionTrace) -> float:
    """Return the longest time for which robots held the person up, in seconds; 0 if they never did."""
    return max((hold_up.lasted_s for hold_up in find_hold_ups(trace)), default=0.0)
