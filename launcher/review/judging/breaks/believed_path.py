"""The path that a team believed a person to walk, and the link margin that the team measured along that path."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import compress, groupby
from typing import Final, TypeVar

import numpy as np

from agents.core.records import Estimate
from agents.reporting.recording.margin_grades import MarginGrade, grade_margin
from launcher.review.judging.breaks.measured_links import MeasuredLinks
from launcher.review.trace.contact_spells import LASTS_S, is_in_contact, list_spells
from launcher.review.trace.mission_trace import MissionTrace
from launcher.review.trace.published_tracks import tracks_of
from planning.arrays import Bools, Floats
from protocol.messages import Point

JUMP_M: Final = 3.0
"""An estimate that moves this far in one step has been corrected. The person has not walked that step."""

_Value = TypeVar("_Value")


@dataclass(frozen=True, eq=False)
class BelievedPath:
    """The n ≥ 1 positions at which the team believed a person to be."""

    times_s: Floats
    """(n,) float, mission time, ascending."""
    positions: Floats
    """(n, 2) float, metres: positions of the trace's space."""
    radii_m: Floats
    """(n,) float: radius that contains the person with a probability of 95 %. NaN for a person without steps."""
    is_lost: Bools
    """(n,) bool: whether the team called its track too uncertain to be of use."""
    is_walked: Bools
    """(n - 1,) bool, one for each line from a position to the next: whether the line is based on fresh measurements,
    and is not a jump."""

    @classmethod
    def of(cls, trace: MissionTrace) -> BelievedPath | None:
        """Return the path of a trace's only person; None if the team never had a position for them.

        The path comes from the person's steps if possible, otherwise from ranges, otherwise from announced positions.
        """
        name = trace.first_person
        told = (one for one in trace.told_estimates if one[1].agent == name)
        # A track that rests on ranges needs no fresh steps.
        oldest_s = math.inf if trace.persons[name].is_ranged else LASTS_S
        rows = (
            [
                (at_s, *one.position, one.radius_m, one.is_lost, one.age_s > oldest_s)
                for at_s, one in tracks_of(trace, name)
            ]
            or [(at_s, *one.center, math.nan, False, False) for at_s, one in estimates_of_one(trace)]
            or [(at_s, *one.center, math.nan, False, False) for at_s, one in told if one.center is not None]
        )
        if not rows:
            return None

        table = np.array(rows, dtype=np.float64)
        positions = table[:, 1:3]
        is_fresh = np.asarray(~table[:, 4:].any(axis=1))
        is_walked = is_fresh[:-1] & is_fresh[1:] & (trace.space.step_lengths_m(positions) < JUMP_M)
        return cls(table[:, 0], positions, table[:, 3], table[:, 4] > 0.0, is_walked)

    def position_at(self, time_s: float) -> Point | None:
        """Return the latest position at a mission time; None before the first one, and while the track is lost."""
        if (row := self._row_at(time_s)) < 0 or self.is_lost[row]:
            return None
        x, y = self.positions[row].tolist()
        return x, y

    def radius_at(self, time_s: float) -> float | None:
        """The radius around :meth:`position_at`, metres; None for a person without steps."""
        radius_m = float(self.radii_m[self._row_at(time_s)])
        return None if math.isnan(radius_m) else radius_m

    def list_pieces(self) -> Iterator[Floats]:
        """Yield the positions (k ≥ 2, 2) of each stretch that the person has walked."""
        runs = _list_runs(self.is_walked.tolist())
        return (self.positions[first : after + 1] for is_walked, first, after in runs if is_walked)

    def list_graded(self, trace: MissionTrace, links: MeasuredLinks) -> Iterator[tuple[MarginGrade, Floats]]:
        """Yield the grade of the margin and the positions (k ≥ 2, 2) of each stretch that the person walked in contact.

        The trace must have only one person.
        """
        margins_db = np.append(np.nan, links.margins_of(trace.first_person))
        margins_db = margins_db[np.searchsorted(links.times_s, self.times_s[1:], side="right")]
        if trace.radio.links != "radio":  # a link by sight breaks at a corner, whatever its margin
            margins_db = np.full_like(margins_db, np.nan)
        holds = is_in_contact(list_spells(trace), self.times_s)
        steps = zip(margins_db.tolist(), self.is_walked & holds[:-1] & holds[1:], strict=True)
        runs = _list_runs(grade_margin(step_db) if is_shown else None for step_db, is_shown in steps)
        return ((grade, self.positions[first : after + 1]) for grade, first, after in runs if grade is not None)

    def _row_at(self, time_s: float) -> int:
        return int(np.searchsorted(self.times_s, time_s, side="right")) - 1


def estimates_of_one(trace: MissionTrace) -> list[tuple[float, Estimate]]:
    """Return the estimates of a trace's only person while that person was inside.

    All peers compute equal sets, so the estimates are taken from the peer that recorded the most.
    """
    number = Counter(peer for _, peer, _ in trace.estimates)
    if not number:
        return []
    ((recorder, _),) = number.most_common(1)
    inside = trace.persons[trace.first_person].is_inside(np.array([at_s for at_s, _, _ in trace.estimates]))
    return [(at_s, one) for at_s, peer, one in compress(trace.estimates, inside) if peer == recorder]


def _list_runs(values: Iterable[_Value]) -> Iterator[tuple[_Value, int, int]]:
    """Yield each run of equal values: the value, its first row, and the row after its last."""
    first = 0
    for value, same in groupby(values):
        after = first + sum(1 for _ in same)
        yield value, first, after
        first = after
