"""Remembers the corners behind which a robot's scans have lost a walker, because that walker may come straight back.

The rule asks nobody's name. It holds for a followed person and for a passer-by alike, and no range lifts it. Another
body that comes into sight does not lift it either, because two people can swap places. The memory of a corner ends when
the robot has seen round that corner, or when the walker can have left (:mod:`agents.robot.perception.hidden_person`).

Furniture can seem to walk in real scans. So a body counts only if it has moved as people do, and vanishes at the edge
of a corner's *shadow*: the floor that the corner hides. Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from collections import deque
from dataclasses import dataclass, field
from typing import Final, NamedTuple

import numpy as np

from agents.core.briefing import RobotTraits
from agents.robot.perception.body import WALKS_M_S
from agents.robot.perception.hazards import measure_crawl_m_s
from agents.robot.perception.hidden_person import may_have_left
from agents.robot.perception.passers_by import WALKED_M, Mover
from agents.robot.perception.scan_memory import SWEEP_S
from agents.robot.perception.scan_view import ScanView
from agents.robot.perception.vicinity import Vicinity
from planning.arrays import Bools, Floats
from planning.guard.body import Body
from planning.guard.scene import Hazard, ScanScene
from planning.mapping.moved_hits import find_near
from planning.segments import gaps_to_capsules

RADIUS_M: Final = 0.2
"""The radius of a walker's body."""

JUMPS_M_S: Final = 1.5 * WALKS_M_S
"""A mover that is faster than this is no walker: it jumps from one piece of furniture to the next."""

NEXT_STEPS_S: Final = 0.5
"""A walker has gone behind a corner if their body reaches the edge of its shadow within this time."""

LOST_EARLY_S: Final = 0.3
"""The scans can lose a walker this long before the corner hides their centre, because too few rays still hit them."""

SWEPT_M: Final = 0.5
"""The robot's own motion may have moved that edge this far beyond the walker since the last scan."""

DOOR_M: Final = 1.5
"""The corners within this distance of that corner count too, such as the other jambs of a door."""

TURNS_S: Final = 1.2
"""Time over which a mover's directions are compared."""

TURNED_COS: Final = -0.3
"""A mover has turned back if the cosine between these directions is below this value."""

SLOW_M_S: Final = 0.5
"""Below this speed, the direction of a mover is noisy."""

SAME_M: Final = 1e-6


class _Step(NamedTuple):
    """One sighting of a walker."""

    time_s: float
    position: Floats
    velocity: Floats


@dataclass(eq=False)
class _Vanishing:
    """The last sighting of one walker, and the c corners that may still hide them."""

    step: _Step
    corners: Floats
    """(c, 2)"""
    is_blind: Bools
    """(c,): which corners hide something from the robot now."""


@dataclass(eq=False)
class _Walker:
    """What is kept of a mover that walks."""

    steps: deque[_Step] = field(default_factory=deque)
    """The sightings of the last :data:`TURNS_S`, the oldest first."""
    vanished_s: float = -math.inf
    """The time of the last sighting after which somebody may have gone."""


class VanishedWalkers:
    """The walkers who have lately gone out of one robot's scans behind a corner.

    Args:
        robot: the robot's traits.
        scans: has the robot's movers.
    """

    def __init__(self, robot: RobotTraits, scans: ScanView) -> None:
        self._scans = scans
        self._touch_m = robot.radius_m + RADIUS_M + robot.wall_error_m
        self._walkers: dict[Mover, _Walker] = {}
        self._vanishings: list[_Vanishing] = []

    def follow(self, near: Vicinity, body: Body, now_s: float) -> None:
        """Note the walkers that the last scan misses, and forget what is over. Call this in every control period."""
        if (sweep := self._scans.latest) is None:
            return

        self._walkers = {
            mover: self._walkers.get(mover) or _Walker()
            for mover in self._scans.movers
            if mover in self._walkers or self._walks(mover)
        }
        for mover, walker in self._walkers.items():
            step = _Step(mover.seen_s, np.array(mover.centre), np.array(mover.velocity))
            is_seen = mover.seen_s == sweep.time_s
            if is_seen:
                self._note_sighting(walker, step, near)

            # A mover that is too wide for one person can stay in sight, although somebody in it goes behind a corner.
            may_have_gone = not (is_seen and mover.is_one_person(RADIUS_M))
            if may_have_gone and walker.vanished_s < step.time_s:
                walker.vanished_s = step.time_s
                self._note_vanishing(step, near, unseen_s=LOST_EARLY_S)

        reach_m = self._touch_m + body.stopping_m(body.top_m_s) + WALKS_M_S * (body.stands_after_s + SWEEP_S)
        self._vanishings = [
            vanishing
            for vanishing in self._vanishings
            if len(vanishing.corners) and not may_have_left(now_s - vanishing.step.time_s, reach_m, WALKS_M_S)
        ]
        if self._vanishings:
            blind = near.blind_corners(reach_m)
            for vanishing in self._vanishings:
                _look_round(vanishing, blind)

    def add_to(self, scan: ScanScene | None, body: Body, now_s: float) -> ScanScene | None:
        """The scene of a scan with one more hazard for each walker who may come back. The robot may always crawl."""
        remembered = [vanishing for vanishing in self._vanishings if vanishing.is_blind.any()]
        if scan is None or not remembered:
            return scan
        hazards = [self._coming_back(vanishing, scan.age_s, body, now_s) for vanishing in remembered]
        return scan._replace(passers_by=[*scan.passers_by, *hazards])

    def _walks(self, mover: Mover) -> bool:
        """Whether a mover is a walker. One step is enough beside another walker, or beside a remembered corner.

        Two people side by side are one mover until they part, and whoever peeks round a corner takes only a step.
        """
        if mover.has_walked or mover.stands:
            return mover.has_walked
        beside = [walker.hits for walker in self._walkers if walker.has_walked]
        beside += [vanishing.corners[vanishing.is_blind] for vanishing in self._vanishings]
        return any(find_near(mover.hits, points, WALKED_M).any() for points in beside)

    def _note_sighting(self, walker: _Walker, step: _Step, near: Vicinity) -> None:
        """Take a sighting. A mover that turns back counts as vanished, as two people may have swapped places."""
        steps = walker.steps
        steps.append(step)
        while steps[0].time_s < step.time_s - TURNS_S:
            steps.popleft()

        before = steps[0].velocity
        if _measure_cos(steps[0], step) < TURNED_COS:
            farthest = max(steps, key=lambda earlier: earlier.position @ before)
            self._note_vanishing(farthest._replace(velocity=before), near, unseen_s=0.0)
            steps.clear()

    def _note_vanishing(self, step: _Step, near: Vicinity, *, unseen_s: float) -> None:
        """Remember a walker's last step. The vanishing has no corners unless that step has led behind one.

        The velocity lags behind a walker who turns aside. So the shadow nearest to their next steps counts too, if a
        detour of ``unseen_s`` leads there.
        """
        speed_m_s = float(np.hypot(*step.velocity))
        x, y = step.position.tolist()
        u, v = (step.position + (NEXT_STEPS_S + unseen_s) * step.velocity).tolist()
        edges = near.shadow_edges(math.dist((x, y), near.position) + DOOR_M)
        gaps_m = gaps_to_capsules(x, y, u, v, edges)

        is_passed = gaps_m < (RADIUS_M if near.sees(step.position[None])[0] else SWEPT_M)
        is_passed |= gaps_m <= gaps_m.min(initial=RADIUS_M + speed_m_s * unseen_s)
        is_passed &= speed_m_s < JUMPS_M_S

        corners = np.ascontiguousarray(near.floor.corners[:, 1])
        corners = corners[find_near(corners, edges[is_passed, :2].copy(), DOOR_M)]
        self._vanishings.append(_Vanishing(step, corners, np.zeros(len(corners), np.bool_)))

    def _coming_back(self, vanishing: _Vanishing, scan_age_s: float, body: Body, now_s: float) -> Hazard:
        """The hazard of a walker who has turned round where they vanished, and may be right behind a corner by now."""
        corners = vanishing.corners[vanishing.is_blind]
        walked_m = WALKS_M_S * (now_s - vanishing.step.time_s)
        behind_m = np.maximum(np.hypot(*(corners - vanishing.step.position).T) - walked_m, 0.0)

        unnoticed_s = max(self._scans.age_s(now_s - scan_age_s, now_s), SWEEP_S)
        away_m_s = np.full(len(corners), -WALKS_M_S)
        crawl_m_s = measure_crawl_m_s(body, SWEEP_S)
        return Hazard(None, corners, self._touch_m - behind_m, away_m_s, unnoticed_s, WALKS_M_S, crawl_m_s)


def _measure_cos(first: _Step, second: _Step) -> float:
    """The cosine between the velocities of two steps. It is nearer to 0 for a slow walker, whose direction is noisy."""
    speeds = float(np.hypot(*first.velocity) * np.hypot(*second.velocity))
    return float(first.velocity @ second.velocity) / max(speeds, SLOW_M_S**2)


def _look_round(vanishing: _Vanishing, blind: Floats) -> None:
    """Drop each corner that was blind, and is not among the present ``blind`` corners (b, 2)."""
    is_blind = find_near(vanishing.corners, blind, SAME_M)
    is_kept = is_blind | ~vanishing.is_blind
    vanishing.corners = vanishing.corners[is_kept]
    vanishing.is_blind = is_blind[is_kept]
