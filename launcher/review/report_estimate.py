"""Compares the team's shared estimate of each person with where the person truly was."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Sequence
from functools import cache
from typing import Final

import msgspec
import numpy as np

from agents.records import Estimate
from agents.sensing.target_set import MISSED_S, RECORD_S, SIMPLER_M
from launcher.trace.mission_trace import MissionTrace, Trail
from launcher.wording import in_prose
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.environment.room_outlines import RoomOutlines
from protocol.keys import AGENT
from protocol.messages import Point

AT_THE_END_S: Final = 1.5
"""A peer without records for this long at the end is gone, and is not expected to have the latest ranges."""


class EstimateFigures(msgspec.Struct, frozen=True, kw_only=True):
    """Figures over all recorded estimates: two per second, peer and person."""

    records: int
    error_median_m: float | None
    """Distance from the centre of a set to the person. None, like the next one and ``contained``: the person is real,
    so the true position is unknown."""
    error_p95_m: float | None
    area_median_m2: float
    area_p95_m2: float
    age_p95_s: float
    """Age of the newest range."""
    contained: float | None
    """Share of sets that contained the person, from 0 to 1."""
    equal: float | None
    """Share of moments for which all peers had the same ranges two seconds later; None without comparable records."""
    ranges: int
    """Ranges measured by all peers."""
    unshared: float | None
    """Mean share of ranges that a peer lacked at the end, including those under way. None, like ``equal`` and the next
    one, in a quick tour, whose peers share no ranges."""
    late: int | None
    """Ranges that arrived after their place had been given up, over all peers."""
    refused: int
    """Impossible measurements that peers reported, over all peers that heard them."""
    outside_until_s: float | None = None
    """Time of the last set that did not contain the person; None if all did."""
    longest_miss_s: float | None = None
    """The longest time for which one peer's sets did not contain the person. None, like the next one, unless the person
    is simulated and wears a tag."""
    right_room: float | None = None
    """Share of sets whose centre was in the person's room, from 0 to 1. Doors divide the floor into rooms."""


def measure_estimates(trace: MissionTrace, floor: Environment | None = None) -> EstimateFigures | None:
    """Compute the figures; None if nobody recorded an estimate while the person was present.

    The right room is judged on the true floor, or else on ``floor``, the team's map.
    """
    trails = {trail.peer: trail for trail in trace.trails if trail.role == "tracked_agent"}
    judged = [
        (time_s, peer, estimate, truth)
        for time_s, peer, estimate in trace.estimates
        if (truth := _place(trails[estimate.agent], time_s, trace.control_hz)) is not None
        or not trace.persons[estimate.agent].is_known
    ]
    if not judged:
        return None
    placed = [(estimate.center, truth) for *_, estimate, truth in judged if truth is not None]
    errors_m = [math.dist(*pair) for pair in placed]
    held = [
        (at_s, (peer, one.agent), _holds(one.rings, truth, _tolerance_m(trails[one.agent], trace.control_hz)))
        for at_s, peer, one, truth in judged
        if truth is not None
    ]
    outside_s = [at_s for at_s, _, inside in held if not inside]
    is_tagged, floor = trace.has_tags and bool(placed), trace.true_floor or floor
    error_m, worst_error_m = np.percentile(errors_m, (50, 95)).tolist() if errors_m else (None, None)
    area_m2, worst_area_m2 = np.percentile([estimate.area_m2 for *_, estimate, _ in judged], (50, 95)).tolist()
    last = {(peer, estimate.agent): (time_s, estimate) for time_s, peer, estimate in trace.estimates}
    ends_s = max(time_s for time_s, _ in last.values())
    made = _made(trace.estimates)
    at_end = [estimate for time_s, estimate in last.values() if time_s > ends_s - AT_THE_END_S]
    lacking = [max(made[estimate.agent] - estimate.heard, 0) / max(made[estimate.agent], 1) for estimate in at_end]
    return EstimateFigures(
        records=len(judged),
        error_median_m=error_m,
        error_p95_m=worst_error_m,
        area_median_m2=area_m2,
        area_p95_m2=worst_area_m2,
        age_p95_s=float(np.percentile([estimate.age_s for *_, estimate, _ in judged], 95)),
        contained=(len(errors_m) - len(outside_s)) / len(errors_m) if errors_m else None,
        outside_until_s=max(outside_s, default=None),
        equal=None if trace.is_quick else _equal(trace.estimates),
        ranges=made.total(),
        unshared=None if trace.is_quick else float(np.mean(lacking)),
        late=None if trace.is_quick else sum(estimate.late for _, estimate in last.values()),
        refused=sum(estimate.refused for _, estimate in last.values()),
        longest_miss_s=_longest_miss_s(held) if is_tagged else None,
        right_room=_right_room(floor, placed) if is_tagged and floor is not None else None,
    )


def _longest_miss_s(held: Sequence[tuple[float, tuple[str, str], bool]]) -> float:
    """The longest run of misses among (time, peer and person, inside), sorted by time. Each set stands for a period."""
    since_s: dict[tuple[str, str], float] = {}
    longest_s = 0.0
    for time_s, whose, inside in held:
        if inside:
            since_s.pop(whose, None)
        else:
            longest_s = max(longest_s, time_s - since_s.setdefault(whose, time_s) + RECORD_S)
    return round(longest_s, 2)


def _right_room(floor: Environment, placed: Sequence[tuple[Point, Point]]) -> float:
    """The share of pairs of positions that lie in one room."""
    number_at = cache(RoomOutlines(floor.polygon).number_at)
    ends = pulled_inside(floor, np.array(placed)).reshape(-1, 4).tolist()
    return float(np.mean([number_at((x, y)) == number_at((u, v)) for x, y, u, v in ends]))


def held_agent(estimate: Estimate, time_s: float, agent: Trail, control_hz: float) -> bool | None:
    """Whether the set that was recorded at that time contained the person; None if their position is unknown."""
    truth = _place(agent, time_s, control_hz)
    return None if truth is None else _holds(estimate.rings, truth, _tolerance_m(agent, control_hz))


def _tolerance_m(agent: Trail, control_hz: float) -> float:
    """The person may have turned between two samples, and outlines of sets are simplified."""
    return SIMPLER_M + 0.5 * agent.speed_m_s / control_hz


def _place(trail: Trail, time_s: float, control_hz: float) -> Point | None:
    """The person's position, if it was recorded before and after that moment without a gap."""
    after = int(np.searchsorted(trail.times_s, time_s))
    if not 0 < after < len(trail.times_s) or trail.times_s[after] - trail.times_s[after - 1] > 2.0 / control_hz:
        return None
    x, y = (float(np.interp(time_s, trail.times_s, trail.positions[:, axis])) for axis in (0, 1))
    return x, y


def _holds(rings: Sequence[Sequence[Point]], place: Point, tolerance_m: float) -> bool:
    """Whether a place is inside rings, or within the tolerance of one. A ring within another is a hole."""
    if not rings:
        return False
    begins = np.concatenate([np.asarray(ring) for ring in rings]) - place
    ends = np.concatenate([np.roll(np.asarray(ring), -1, axis=0) for ring in rings]) - place
    along = ends - begins
    share = np.clip(-(begins * along).sum(axis=1) / np.maximum((along**2).sum(axis=1), 1e-18), 0.0, 1.0)
    nearest = begins + share[:, None] * along
    if float(np.hypot(*nearest.T).min()) <= tolerance_m:
        return True
    (x0, y0), (x1, y1) = begins.T, ends.T
    crossing = (y0 <= 0.0) != (y1 <= 0.0)
    right = x0[crossing] - y0[crossing] * (x1 - x0)[crossing] / (y1 - y0)[crossing] > 0.0
    return bool(right.sum() % 2)


def _equal(estimates: Sequence[tuple[float, str, Estimate]]) -> float | None:
    said: dict[tuple[str, float], dict[str, int | None]] = {}
    for _, peer, estimate in estimates:
        said.setdefault((estimate.agent, estimate.compared_s), {})[peer] = estimate.fingerprint
    several = [list(prints.values()) for prints in said.values() if len(prints) > 1]
    return float(np.mean([len(set(prints)) == 1 for prints in several])) if several else None


def _made(estimates: Sequence[tuple[float, str, Estimate]]) -> Counter[str]:
    """Count the ranges to each person that all processes measured. A falling count belongs to a new process."""
    made: dict[tuple[str, str], int] = {}
    total: Counter[str] = Counter()
    for _, peer, estimate in estimates:
        before = made.get((peer, estimate.agent), 0)
        total[estimate.agent] += estimate.made - before if estimate.made >= before else estimate.made
        made[peer, estimate.agent] = estimate.made
    return total


def failures_of(figures: EstimateFigures | None, person: str = AGENT) -> tuple[str, ...]:
    """What must not happen to the estimate of a person and did, a sentence each."""
    if figures is None or figures.contained in (None, 1.0):
        return ()
    if (longest_s := figures.longest_miss_s) is not None:
        text = f"{in_prose(person)} was outside the estimate for {longest_s:.1f} s on end"
        return (text,) if longest_s > MISSED_S else ()
    text = f"{in_prose(person)} was outside {100.0 * (1.0 - figures.contained):.2f} % of the estimates"
    return (text if figures.outside_until_s is None else f"{text}, last at {figures.outside_until_s:.1f} s",)
