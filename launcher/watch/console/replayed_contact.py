"""Gives a replay the breaks of the mission's verdict.

A listener learns of a break late, and only from what it hears. The review has the records of all peers. So a replay
shows a break exactly when the review lists one, and keeps the listener's view only between the breaks.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from msgspec import structs

from launcher.review.judging.storage.told_breaks import ToldBreak
from launcher.run.live.observer import Contact
from launcher.watch.console.frames import ContactFrame

LAG_S: Final = 1.0
"""A listener learns of the end of a break within this time."""

NO_BREAK: Final = "The team reports no contact, but the review counts no break here."


class ReplayedContact:
    """Corrects a listener's frames of contact, in the order of their times, by a verdict's breaks."""

    def __init__(self, breaks: Sequence[ToldBreak]) -> None:
        self._breaks = breaks
        self._time_s = 0.0
        self._reached: set[str] = set()
        """The persons who have been in contact since they came in. Before that, they have no break."""

    def correct(self, heard: ContactFrame) -> list[ContactFrame]:
        """Return the corrected frame, after a frame for each start and end of a break since the previous call."""
        self._reached |= {name for name, contact in heard.persons.items() if contact.holds}
        self._reached -= {name for name, state in heard.states.items() if state == "outside"}

        edges_s = {edge_s for one in self._breaks for edge_s in (one.at_s, one.until_s) if edge_s is not None}
        passed_s = sorted(edge_s for edge_s in edges_s if self._time_s < edge_s < heard.time_s)
        self._time_s = heard.time_s
        return [self._at(time_s, heard) for time_s in (*passed_s, heard.time_s)]

    def _at(self, time_s: float, heard: ContactFrame) -> ContactFrame:
        begun = [one for one in self._breaks if one.at_s <= time_s]
        persons = {}
        for name, contact in heard.persons.items():
            own = [one for one in begun if one.agent == name]
            persons[name] = _correct(contact, own, time_s, is_reached=name in self._reached)

        is_anybody_unreached = any(one.holds is False for name, one in persons.items() if name not in self._reached)
        team = _correct(heard.team, begun, time_s, is_reached=not is_anybody_unreached)
        lasting = " ".join(one.text for one in begun if one.lasts_at(time_s))
        is_overruled = heard.team.holds is False and team.holds is None
        return structs.replace(
            heard, time_s=time_s, team=team, persons=persons, reviewed=NO_BREAK if is_overruled else lasting
        )


def _correct(heard: Contact, begun: Sequence[ToldBreak], time_s: float, *, is_reached: bool) -> Contact:
    """Return the contact at a time, given the breaks that have begun by then."""
    if lasting := [one for one in begun if one.lasts_at(time_s)]:
        return Contact(False, lasting[0].at_s)

    ended_s = max((one.until_s or 0.0 for one in begun), default=-math.inf)
    since_s = min(max(heard.since_s, ended_s), time_s)
    if heard.holds is False and is_reached:
        return Contact(True if time_s < ended_s + LAG_S else None, since_s)
    if heard.holds and heard.since_s < ended_s + LAG_S:
        return replace(heard, since_s=ended_s)
    return replace(heard, since_s=since_s)
