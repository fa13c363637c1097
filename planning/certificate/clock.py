"""Checks collisions and connection of a schedule without stages, at every instant of its clock.

Part of the certificate; independent of all planners.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import combinations

import numpy as np

from planning.arrays import Floats
from planning.certificate.clearance import find_collisions
from planning.certificate.motion import join_motions
from planning.certificate.network import find_breaks, find_gaps
from planning.certificate.sight import watch
from planning.certificate.violation import Violation, name_lack, name_parts
from planning.motion_plan import Schedule

Motions = dict[tuple[int, int], tuple[Floats, Floats, Floats]]


def check_clock(
    schedule: Schedule,
    walls: Floats,
    depth: float,
    required: Sequence[tuple[int, int]] | None,
    ends: Sequence[int] | None,
    *,
    touching: bool = False,
    reach: float = np.inf,
) -> Iterator[Violation]:
    """Find violations between members, at any time.

    Args:
        schedule: the schedule of k members.
        walls: (w, 2, 2) float, metres: the receded walls.
        depth: depth by which the walls recede and discs may overlap, metres.
        required: pairs of rows that must see each other; None: no such pair.
        ends: rows of members that must be in one network; None: all, unless there are required links.
        touching: whether discs may begin too near to each other if they move apart.
        reach: greatest length of a link, metres.
    """
    start = schedule.start_s
    end = schedule.end_s
    motions = {
        (i, j): join_motions(p.times_s, p.waypoints, q.times_s, q.waypoints, start, end)
        for (i, p), (j, q) in combinations(enumerate(schedule.paths), 2)
    }
    yield from _check_collisions(schedule, motions, depth, touching=touching)
    yield from _check_connection(schedule, motions, walls, depth, reach, required, ends)


def merge_intervals(intervals: Floats) -> list[tuple[float, float]]:
    """Merge intervals (n, 2 or more), in any order, that touch or overlap."""
    merged: list[tuple[float, float]] = []
    for start, end in sorted((float(row[0]), float(row[1])) for row in intervals):
        if merged and start <= merged[-1][1]:
            merged[-1] = (merged[-1][0], max(end, merged[-1][1]))
        else:
            merged.append((start, end))
    return merged


def _until(schedule: Schedule, end_s: float) -> float:
    """Extend an interval that reaches the schedule's end to infinity, as all stand from then on."""
    return end_s if end_s < schedule.end_s else np.inf


def _comes_clear(motion: tuple[Floats, Floats, Floats], until_s: float, depth: float) -> bool:
    """Whether two members that begin too near come no nearer until ``until_s``, and the motion ends after that."""
    times, p, q = motion
    nearest_m = float(np.hypot(*(p[0] - q[0])))
    nearer = find_collisions(times, p, q, nearest_m - depth)
    return until_s < times[-1] and not np.any(nearer[:, 0] <= until_s)


def _check_collisions(schedule: Schedule, motions: Motions, depth: float, *, touching: bool) -> Iterator[Violation]:
    for (i, j), motion in motions.items():
        if min(schedule.radii_m[i], schedule.radii_m[j]) == 0.0:
            continue
        separation = float(schedule.radii_m[i] + schedule.radii_m[j])
        for start, end in merge_intervals(find_collisions(*motion, separation - depth)):
            if touching and start == motion[0][0] and _comes_clear(motion, end, depth):
                continue
            one, other = schedule.members[i], schedule.members[j]
            text = f"{one} and {other} are closer than {separation:g} m to each other from {start:.6g} s on"
            yield Violation(start, _until(schedule, end), "collision", (one, other), text)


def _within(sight: Floats, motion: tuple[Floats, Floats, Floats], reach: float) -> Floats:
    """The parts of intervals of sight (n, 2), seconds, in which two members are no farther apart than ``reach``."""
    if reach == np.inf:
        return sight
    near = merge_intervals(find_collisions(*motion, reach))
    both = [(max(start, since), min(end, until)) for start, end in sight.tolist() for since, until in near]
    return np.array([(start, end) for start, end in both if start <= end]).reshape(-1, 2)


def _check_connection(
    schedule: Schedule,
    motions: Motions,
    walls: Floats,
    depth: float,
    reach: float,
    required: Sequence[tuple[int, int]] | None,
    ends: Sequence[int] | None,
) -> Iterator[Violation]:
    names = schedule.members
    network = required is None or ends is not None
    sight = {
        pair: _within(watch(*motion, walls, depth), motion, reach)
        for pair, motion in motions.items()
        if network or pair in (required or ())
    }
    for i, j in required or ():
        for start, end in find_gaps(sight[i, j], schedule.start_s, schedule.end_s):
            text = f"{names[i]} and {names[j]} {name_lack(reach)} from {start:.6g} s on"
            yield Violation(start, _until(schedule, end), "connection", (names[i], names[j]), text)
    if network:
        for gap in find_breaks(sight, len(schedule), schedule.start_s, schedule.end_s, ends):
            lost, parts = name_parts(names, gap.parts, gap.lost)
            why = f"as {lost} lose sight of each other, " if lost else ""
            i, j = gap.between
            text = f"{why}the team is disconnected from {gap.start_s:.6g} s on: {parts}"
            yield Violation(gap.start_s, _until(schedule, gap.end_s), "connection", (names[i], names[j]), text)
