"""The moves of a schedule in order: who goes how far, when, in which stages, and who waits for whom."""

from __future__ import annotations

from dataclasses import dataclass, replace

import numpy as np

from planning.arrays import Floats
from planning.motion_plan import Schedule

SHORT_S = 0.1
"""Shortest wait that splits a drive into two moves."""

_AT_ONCE_S = 1e-6
"""Times that differ by less than this count as equal."""


@dataclass(frozen=True, slots=True)
class Move:
    """A drive of one member, with no stop of :data:`SHORT_S` or longer.

    Attributes:
        member: the member's row in the schedule.
        stages: the first and the last stage of the move, counted from 1.
        length_m: the length of the move.
        from_m: the length of the path that was driven before the move.
        begin_s: the time of departure, if nobody is late.
        end_s: the time of arrival, if nobody is late.
        waits_s: the wait since the previous move, or since the schedule's start.
        waits_for: the rows of the members for which this member waits, as they arrive last; empty without a wait.
    """

    member: int
    stages: tuple[int, int]
    length_m: float
    from_m: float
    begin_s: float
    end_s: float
    waits_s: float
    waits_for: tuple[int, ...]


def cover_path(waypoints: Floats) -> Floats:
    """Metres of path up to each waypoint: (m,), for waypoints (m, 2) in metres."""
    return np.concatenate([[0.0], np.cumsum(np.hypot(*np.diff(waypoints, axis=0).T))])


def leave_out_stops(waypoints: Floats) -> Floats:
    """Waypoints (m, 2), metres, without repetitions."""
    kept: Floats = waypoints[np.append(True, np.hypot(*np.diff(waypoints, axis=0).T) > 0.0)]
    return kept


def order_moves(schedule: Schedule) -> list[Move]:
    """Find all moves of a schedule, sorted by their start times. A schedule without stages counts as one stage.

    Complexity: O(k n + m) for k members, n stages and m waypoints.
    """
    count = max(schedule.stage_count, 1)
    begins, ends, lengths = _measure_stages(schedule, count)
    # The time by which each member has finished each stage. A member that never moves has finished at the start.
    finished = np.maximum.accumulate(np.where(lengths > 0.0, ends, schedule.start_s), axis=1)

    moves: list[Move] = []
    for member in range(len(schedule)):
        last: Move | None = None
        for stage in np.flatnonzero(lengths[member] > 0.0).tolist():
            begin, end, length = (float(of[member, stage]) for of in (begins, ends, lengths))
            waits = begin - (schedule.start_s if last is None else last.end_s)
            if last is not None and waits < SHORT_S:
                moves.pop()
                last = replace(last, stages=(last.stages[0], stage + 1), length_m=last.length_m + length, end_s=end)
            else:
                others: tuple[int, ...] = ()
                if waits >= SHORT_S and stage >= 2:
                    before = finished[:, stage - 2]
                    others = tuple(np.flatnonzero(before >= before.max() - _AT_ONCE_S).tolist())
                driven = 0.0 if last is None else last.from_m + last.length_m
                last = Move(
                    member=member,
                    stages=(stage + 1, stage + 1),
                    length_m=length,
                    from_m=driven,
                    begin_s=begin,
                    end_s=end,
                    waits_s=max(waits, 0.0),
                    waits_for=others,
                )
            moves.append(last)
    return sorted(moves, key=lambda move: (move.begin_s, move.member))


def _measure_stages(schedule: Schedule, count: int) -> tuple[Floats, Floats, Floats]:
    """Return three arrays (k, n) by member and stage: start time [s], arrival time [s] and distance [m]."""
    begins = np.full((len(schedule), count), np.nan)
    ends = begins.copy()
    lengths = np.zeros(begins.shape)
    for i, path in enumerate(schedule.paths):
        steps = np.hypot(*np.diff(path.waypoints, axis=0).T)
        rows = [0, len(steps)] if schedule.stages is None else schedule.stages[i].tolist()
        for stage in range(count):
            moving = rows[stage] + np.flatnonzero(steps[rows[stage] : rows[stage + 1]] > 0.0)
            if len(moving):
                begins[i, stage], ends[i, stage] = path.times_s[moving[0]], path.times_s[moving[-1] + 1]
                lengths[i, stage] = steps[moving].sum()
    return begins, ends, lengths
