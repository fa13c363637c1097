"""Finds whatever may move in a robot's scans, and follows it from scan to scan.

1. *Hits*, the points of a scan, are *fresh* until the local grid has a fixed obstacle at their position.
2. A *run* is a group of neighbouring hits. A run of fresh hits may be somebody if it stands alone and is slim, or if it
   lies on floor that was empty.
3. Such runs form one body if together they are no wider than a stride. That body is a *mover*.
4. A mover that has travelled is a *walker*, and leaves no trace in the grid. Any other mover is dropped when its hits
   have become fixed.

Positions are metres in the map frame.

Other modules decide how the robot reacts to movers. :mod:`agents.robot.perception.scan_view` lists those that have the
right of way. :mod:`agents.robot.perception.scan_memory` remembers walkers who have left the field of view and may stand
behind the robot.
"""

from __future__ import annotations

import math
from collections import deque
from dataclasses import dataclass, field
from typing import Final, NamedTuple

import numpy as np

from agents.robot.perception.body import WALKS_M_S
from planning.arrays import Bools, Floats, Ints
from planning.local_grid.cells import GONE_S, STAYS_S
from planning.local_grid.grid import Cells
from planning.local_grid.obstacle_discs import find_leg_runs
from planning.mapping.hit_bodies import DEPTH_M, JOINED_M, SMEAR_M, centre_of, width_m
from planning.mapping.moved_hits import find_near, group
from planning.segments import find_clear, measure_from
from protocol.messages import Point

GAP_M = 0.2
"""Greatest gap between neighbouring hits of one run."""

STRIDE_M = 1.0
"""Both legs of a walker fit into this width."""

FEWEST_HITS: Final = 2
"""Least number of hits that make a new mover."""

GATE_M: Final = 0.65
"""A run belongs to a mover if it is within this distance of the mover's predicted position."""

VELOCITY_WINDOW_S: Final = 0.55
"""Time over which a mover's velocity is measured: about one step."""

STEP_M = 0.15
"""A body counts as having moved once it has travelled this far."""

WALKED_M = 0.5
"""A body counts as a walker once it has travelled this far."""

MISSED_S = 0.5
"""A walker who is missing from the scans is kept for this long."""

COASTS_S = 1.0
"""A walker who is missing beside a teammate is kept for this long. A walker's path is also predicted this far ahead."""

LINGERS_S: Final = 10.0
"""A passer-by who has stopped may set off again at any moment. After this time they are an obstacle like any other."""


class TeamBodies(NamedTuple):
    """Where the other t robots may be in a scan."""

    discs: Floats
    """(t, 5): for each robot, a disc that contains the robot. The columns are x, y, x, y, radius: a disc is stored as a
    capsule whose two ends coincide (:mod:`planning.segments`)."""
    radii_m: Floats
    """(t,): the radii of the robots' bodies."""


@dataclass(eq=False)
class Mover:
    """One body that has moved, or may be moving."""

    hits: Floats
    """(h, 2): the mover's hits in the last scan that showed it."""
    first: Point
    """Where the mover was found."""
    stepped: Point
    """Where the mover was last seen to move."""
    found_s: float = -math.inf
    moved_s: float = -math.inf
    centres: deque[tuple[float, Point]] = field(default_factory=deque)
    """Time and centre of the mover in each of the latest scans."""
    has_walked: bool = False
    is_new: bool = False
    """Whether the mover's hits are still fresh, and it is no walker yet."""
    has_set_off: bool = False
    """Whether the mover has really left the position where it was found. For that, it must have been more than twice
    :data:`STEP_M` away, with no other hit remaining at that position. Furniture can seem to move when successive scans
    hit different parts of it, but then hits do remain."""
    fitted_s: dict[str, float] = field(default_factory=dict)
    """Person → the time of the last scan in which the mover agreed with that person's ranges."""
    is_person: bool = False
    """Whether the mover has been identified as a person whom the team follows."""

    @property
    def seen_s(self) -> float:
        """The time of the last scan that showed the mover."""
        return self.centres[-1][0]

    @property
    def centre(self) -> Point:
        """The mover's centre in the last scan that showed it."""
        return self.centres[-1][1]

    @property
    def stands(self) -> bool:
        """Whether the mover had stopped when it was last seen, or has never been seen to move."""
        return self.seen_s > self.moved_s + STAYS_S

    @property
    def velocity(self) -> Point:
        """The mover's mean velocity during the latest scans, m/s; zero if it stands."""
        from_s, (x, y) = self.centres[0]
        until_s, (u, v) = self.centres[-1]
        if self.stands or until_s == from_s:
            return 0.0, 0.0
        return (u - x) / (until_s - from_s), (v - y) / (until_s - from_s)

    def expected(self, time_s: float) -> Point:
        """The mover's position at a later time if it keeps its velocity."""
        x, y = self.centre
        u, v = self.velocity
        passed_s = time_s - self.seen_s
        return x + u * passed_s, y + v * passed_s

    def foresee(self) -> Floats:
        """Positions (p, 2) along the mover's next steps, at any of which it may stop."""
        return np.asarray(self.centre + np.outer(np.linspace(0.0, COASTS_S, 11), self.velocity))

    def may_return(self, time_s: float) -> bool:
        """Whether the mover may step back to where it stood, and be mistaken for a fixed obstacle there.

        This applies to a mover that has set off but is no walker yet. It lasts for ``GONE_S`` after the last motion,
        because the grid keeps the old hits for that long.
        """
        return self.has_set_off and not self.has_walked and time_s < self.moved_s + GONE_S

    def is_one_person(self, radius_m: float) -> bool:
        """Whether the mover's hits can all lie on one body of this radius, or on two legs."""
        if width_m(self.hits) <= 2.0 * radius_m + SMEAR_M:
            return True
        runs = split(self.hits, GAP_M)
        return len(runs) == 2 and all(width_m(self.hits[rows]) <= SMEAR_M for rows in runs)

    def note(self, hits: Floats, centre: Point, time_s: float, *, is_fresh: bool, has_left: bool) -> None:
        """Take the mover's hits (h, 2) in a new scan. ``has_left`` says that no other hit lies where it was found."""
        if (is_fresh or self.is_new or not self.stands) and math.dist(centre, self.stepped) > STEP_M:
            self.stepped = centre
            self.moved_s = time_s
            self.has_walked |= has_left and len(self.centres) > 1 and math.dist(self.first, centre) > WALKED_M
        # A very small number of hits proves no motion, because they may come from rays that graze a shelf.
        if has_left and len(self.centres) > 1 and len(hits) >= 2 * FEWEST_HITS:
            self.has_set_off |= math.dist(self.first, centre) > 2.0 * STEP_M

        self.hits, self.is_new = hits, is_fresh and not self.has_walked
        self.centres.append((time_s, centre))
        while len(self.centres) > 2 and self.centres[1][0] <= time_s - VELOCITY_WINDOW_S:
            self.centres.popleft()

    def shift(self, by: Floats) -> None:
        """Shift the mover by a vector (2,), because the robot's frame has jumped."""
        dx, dy = by.tolist()
        self.hits, self.centres = self.hits + by, deque((at_s, (x + dx, y + dy)) for at_s, (x, y) in self.centres)
        self.first, self.stepped = ((x + dx, y + dy) for x, y in (self.first, self.stepped))


def follow(
    movers: list[Mover], origin: Point, hits: Floats, cells: Cells, mapped: Bools, team: TeamBodies, time_s: float
) -> list[Mover]:
    """The movers after a new scan from ``origin``. The given ``movers`` are updated in place.

    ``hits`` (h, 2) are the scan's hits, without those on walls and teammates. ``cells`` has the state of the local grid
    at each hit. ``mapped`` (h,) is true for each hit on an obstacle that the map shows.
    """
    is_fresh = cells.was_empty | ~(cells.is_fixed | mapped)
    if ahead_of := [one.expected(time_s) for one in movers if not one.stands or one.may_return(time_s)]:
        # A walker may cross a place where somebody has stood.
        is_fresh |= (cells.hit_s < time_s - STAYS_S) & ~mapped & find_near(hits, np.array(ahead_of), WALKED_M)
    runs = _find_fresh_runs(hits, is_fresh, cells.was_empty)
    bodies = _share_out(runs, hits, movers, origin, time_s)

    # Update the movers that have fresh runs.
    is_left = np.ones(len(hits), np.bool_)
    kept = []
    for mover, rows in bodies.items():
        is_left[rows] = False
        remains = measure_from(*mover.first, hits) < 2.0 * DEPTH_M
        remains[rows] = False
        own = hits[rows]
        mover.note(own, centre_of(own, *origin), time_s, is_fresh=True, has_left=not remains.any())
        kept.append(mover)

    # The other movers may still be among the remaining hits. A missing mover is kept for a short time.
    for mover in (one for one in movers if one not in bodies):
        ahead = mover.hits + np.subtract(mover.expected(time_s), mover.centre)
        if (is_same := is_left & find_near(hits, np.concatenate([mover.hits, ahead]), STEP_M)).any():
            is_same &= measure_from(*mover.stepped, hits) < GATE_M
            if not mover.stands:  # otherwise the mover would stick to furniture that it has passed closely
                is_same &= ~(mapped & cells.is_fixed)
        if is_same.any():
            is_left &= ~is_same
            mover.note(hits[is_same], centre_of(hits[is_same], *origin), time_s, is_fresh=False, has_left=False)

        is_at_team = not find_clear(np.array([mover.expected(time_s)]), team.discs, DEPTH_M)[0]
        is_somebody = mover.has_walked or (is_at_team and mover.is_new) or not mover.stands or mover.may_return(time_s)
        if is_somebody and time_s <= mover.seen_s + (COASTS_S if is_at_team else MISSED_S):
            kept.append(mover)
    return kept


def find_emerged(movers: list[Mover], origin: Point, hits: Floats, hidden: Floats, time_s: float) -> list[Mover]:
    """Make a new walker for each person who reappears after being too near for the scanner to see.

    ``hidden`` (p, 2) has the possible positions of such people. The new walkers are made of those ``hits`` (h, 2) that
    lie near one of these positions and belong to no mover.
    """
    if not len(hidden):
        return []
    hits = hits[find_near(hits, hidden, WALKED_M)]
    for one in movers:
        hits = hits[~find_near(hits, one.hits, GAP_M) | (one.seen_s < time_s)]
    runs = [(hits[rows], centre_of(hits[rows], *origin)) for rows in split(hits, GAP_M) if len(rows) >= FEWEST_HITS]
    return [Mover(run, at, at, time_s, time_s, deque([(time_s, at)]), has_walked=True) for run, at in runs]


def _find_fresh_runs(hits: Floats, is_fresh: Bools, was_empty: Bools) -> list[Ints]:
    """The rows of each run of hits that may be somebody, or one of their legs."""
    runs = []
    for rows in split(hits, GAP_M, is_fresh):
        come = rows[was_empty[rows]]
        if width_m(hits[rows]) <= STRIDE_M and 2 * np.count_nonzero(is_fresh[rows]) > len(rows):
            runs.append(rows)
        elif len(come) >= FEWEST_HITS:  # somebody who sets off, or is beside an obstacle; or a cart
            runs.append(rows[find_near(hits[rows], hits[come], 2.0 * GAP_M)])
    return runs


def _share_out(runs: list[Ints], hits: Floats, movers: list[Mover], origin: Point, time_s: float) -> dict[Mover, Ints]:
    """Assign runs to movers: mover → the rows of its hits. Walkers choose first. Runs left over begin new movers."""
    left = {row: centre_of(hits[rows], *origin) for row, rows in enumerate(runs)}
    bodies: dict[Mover, Ints] = {}

    def take(mover: Mover, row: int) -> None:
        if row not in left:
            return
        rows = np.concatenate([bodies[mover], runs[row]]) if mover in bodies else runs[row]
        if mover not in bodies or width_m(hits[rows]) <= STRIDE_M:
            bodies[mover] = rows
            del left[row]

    pairs = ((one, row, math.dist(one.expected(time_s), at)) for one in movers for row, at in left.items())
    for mover, row, apart_m in sorted(pairs, key=lambda pair: (not pair[0].has_walked, pair[2])):
        if apart_m < max(GATE_M, WALKS_M_S * (time_s - mover.seen_s) * (len(mover.centres) == 1)):
            take(mover, row)

    for row, centre in [*left.items()]:
        for mover in [*bodies, Mover(hits[runs[row]], centre, centre, time_s)]:
            take(mover, row)
    return {mover: rows for mover, rows in bodies.items() if len(rows) >= FEWEST_HITS or mover.has_walked}


def find_legs(hits: Floats, others: Floats, origin: Point) -> Bools:
    """Which hits (h, 2) may lie on the legs of somebody who stands still, judging by the width of their run.

    ``others`` (o, 2) are further hits of the same scan. They count towards the width of a run, but get no result.
    """
    if not len(hits):
        return np.zeros(0, np.bool_)
    points = np.concatenate([hits, others])
    return find_leg_runs(points, group(points, JOINED_M), len(hits), *origin)


def split(hits: Floats, gap_m: float, wanted: Bools | slice = slice(None)) -> list[Ints]:
    """Group hits (h, 2) into runs without a gap above ``gap_m``. Returns the rows of each run that has a wanted hit."""
    groups = group(hits, gap_m)
    return [(groups == first).nonzero()[0] for first in sorted({*groups[wanted].tolist()})]
