"""Compares the team's shared estimate of each person with where the person truly was."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Sequence
from itertools import pairwise
from statistics import fmean
from typing import Final

import msgspec
import numpy as np

from agents.belief.locating.target_set import MISSED_S, RECORD_S, SIMPLER_M
from agents.core.naming import PERSONS, Naming
from agents.core.records import Estimate
from launcher.review.judging.locating.right_room import measure_right_room, true_positions
from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.wording import counted
from planning.building import Building
from planning.environment import Environment
from protocol.keys import AGENT
from protocol.messages import Point

AT_THE_END_S: Final = 1.5
"""A peer that has recorded nothing for this long before the mission's end counts as gone. It is not expected to have
the latest ranges."""

WRONG_S: Final = 1.0
"""Longest time for which the team may be sure of a wrong storey. A barometer is read at 2 Hz, and its reading takes
time to arrive."""


class EstimateFigures(msgspec.Struct, frozen=True, kw_only=True):
    """Figures over all recorded estimates: two per second, peer and person."""

    records: int
    error_median_m: float | None
    """Median distance in space from the likeliest position in a set to the person. This, ``error_p95_m`` and
    ``contained`` are None for a real person, whose true position is unknown."""
    error_p95_m: float | None
    area_median_m2: float
    area_p95_m2: float
    age_p95_s: float
    """95th percentile of the age of the newest range."""
    contained: float | None
    """Share of sets that contained the person, from 0 to 1."""
    equal: float | None
    """Share of the moments whose ranges were the same at all peers two seconds later. None if there are no comparable
    records."""
    ranges: int
    """Number of ranges measured by all peers, up to the last estimate that each has recorded."""
    unshared: float
    """Mean share of ranges that a peer lacked at the end, including those under way."""
    late: int
    """Number of ranges, over all peers, that arrived too late to be used in the order of their times."""
    refused: int
    """Number of impossible measurements, summed over all peers that received them."""
    outside_until_s: float | None = None
    """Time of the last set that did not contain the person; None if all sets contained the person."""
    longest_miss_s: float | None = None
    """The longest time for which one peer's sets did not contain the person. None unless the person is simulated and
    wears a tag."""
    right_room: float | None = None
    """Share of the time in the right room (:mod:`launcher.review.judging.locating.right_room`). None for a real person,
    and on a floor of one room."""
    right_storey: float | None = None
    """Share of sets that named the person's storey first, from 0 to 1, while the person was not on stairs. None on a
    single floor, and for a real person."""
    sure_storey: float | None = None
    """Share of sets that named only one storey while the person was not on stairs. For a real person, all sets count.
    None on a single floor."""
    sure_and_wrong: int | None = None
    """Number of sets that named only one storey, although the person was on another. On stairs, the storeys at both
    ends count as right. None on a single floor, and for a real person."""
    longest_wrong_s: float | None = None
    """The longest time for which one peer's sets named only one storey, and the wrong one. None on a single floor, and
    for a real person."""


def measure_estimates(
    trace: MissionTrace, floor: Environment | None = None, building: Building | None = None
) -> EstimateFigures | None:
    """Compute the figures; None if nobody recorded an estimate while the person was present.

    The right room is judged if ``floor``, the team's map, is given. Storeys are judged if that map has storeys. Without
    ``floor``, they are judged if ``building`` is given.
    """
    building = building if floor is None else floor.building
    trails = {trail.peer: trail for trail in trace.trails if trail.role == "tracked_agent"}

    counts = []
    judged = []
    held = []
    for time_s, peer, whole in trace.estimates:
        trail = trails[whole.agent]
        estimate = msgspec.structs.replace(whole, rings=())  # outlines take much memory
        counts.append((time_s, peer, estimate))
        if truths := true_positions(trail, time_s, trace.control_hz):
            held.append((time_s, (peer, whole.agent), _holds_any(whole, truths, trail, trace.control_hz)))
        if truths or not trace.persons[whole.agent].is_known:
            judged.append((time_s, peer, estimate, truths))
    if not judged:
        return None

    placed = [(estimate.center, truths[0]) for *_, estimate, truths in judged if truths]
    errors_m = [trace.space.distance_m(*pair) for pair in placed]
    outside_s = [at_s for at_s, _, inside in held if not inside]
    is_tagged = trace.has_tags and bool(placed)
    error_m, worst_error_m = np.percentile(errors_m, (50, 95)).tolist() if errors_m else (None, None)
    area_m2, worst_area_m2 = np.percentile([estimate.area_m2 for *_, estimate, _ in judged], (50, 95)).tolist()

    last = {(peer, estimate.agent): (time_s, estimate) for time_s, peer, estimate in counts}
    ends_s = max(time_s for time_s, _ in last.values())
    made = _made(counts)
    at_end = [estimate for time_s, estimate in last.values() if time_s > ends_s - AT_THE_END_S]
    lacking = [max(made[estimate.agent] - estimate.heard, 0) / max(made[estimate.agent], 1) for estimate in at_end]

    figures = EstimateFigures(
        records=len(judged),
        error_median_m=error_m,
        error_p95_m=worst_error_m,
        area_median_m2=area_m2,
        area_p95_m2=worst_area_m2,
        age_p95_s=float(np.percentile([estimate.age_s for *_, estimate, _ in judged], 95)),
        contained=(len(errors_m) - len(outside_s)) / len(errors_m) if errors_m else None,
        outside_until_s=max(outside_s, default=None),
        equal=_equal(counts),
        ranges=made.total(),
        unshared=float(np.mean(lacking)),
        late=sum(estimate.late for _, estimate in last.values()),
        refused=sum(estimate.refused for _, estimate in last.values()),
        longest_miss_s=_longest_miss_s(held) if is_tagged else None,
        right_room=None if floor is None else measure_right_room(trace, floor),
    )
    return figures if building is None else _with_storeys(figures, judged, building)


def _with_storeys(
    figures: EstimateFigures, judged: Sequence[tuple[float, str, Estimate, tuple[Point, ...]]], building: Building
) -> EstimateFigures:
    """Add the figures on storeys, from (time, peer, estimate, :func:`true_positions`), sorted by time."""
    right = []
    sure = []
    held = []
    for time_s, peer, estimate, truths in judged:
        layers = [building.layer_of(truth) for truth in truths]
        flight = next(filter(None, map(building.flight_of, layers)), None)
        names = {building.storeys[one].name for one in (layers if flight is None else (flight.foot, flight.head))}
        is_right = not names.isdisjoint(estimate.storeys[:1])
        is_sure = len(estimate.storeys) == 1
        if flight is None:
            sure.append(is_sure)
            right += [is_right] if truths else []
        if truths:
            held.append((time_s, (peer, estimate.agent), is_right or not is_sure))

    return msgspec.structs.replace(
        figures,
        right_storey=fmean(right) if right else None,
        sure_storey=fmean(sure) if sure else None,
        sure_and_wrong=sum(not is_honest for *_, is_honest in held) if held else None,
        longest_wrong_s=_longest_miss_s(held) if held else None,
    )


def describe_storeys(missions: Sequence[EstimateFigures]) -> str:
    """Return in words how well the team knew the storey in some missions, on average; empty on a single floor."""
    if not (sure := [one.sure_storey for one in missions if one.sure_storey is not None]):
        return ""
    if not (right := [one.right_storey for one in missions if one.right_storey is not None]):
        return f"the team was sure {100.0 * fmean(sure):.1f} % of the time"
    wrong = "never sure and wrong"
    if records := sum(one.sure_and_wrong or 0 for one in missions):
        longest_s = max(one.longest_wrong_s or 0.0 for one in missions)
        wrong = f"sure and wrong in {counted(records, 'estimate')}, for up to {longest_s:.1f} s"
    shares = f"right {100.0 * fmean(right):.1f} % and sure {100.0 * fmean(sure):.1f} % of the time off the stairs"
    return f"{shares}; {wrong}"


def _longest_miss_s(held: Sequence[tuple[float, tuple[str, str], bool]]) -> float:
    """Return the longest time for which one peer's sets missed one person.

    ``held`` has (time, peer and person, whether the set contained the person), sorted by time. A set counts for one
    recording period.
    """
    since_s: dict[tuple[str, str], float] = {}
    longest_s = 0.0
    for time_s, whose, inside in held:
        if inside:
            since_s.pop(whose, None)
        else:
            longest_s = max(longest_s, time_s - since_s.setdefault(whose, time_s) + RECORD_S)
    return round(longest_s, 2)


def held_agent(estimate: Estimate, time_s: float, agent: Trail, control_hz: float) -> bool | None:
    """Whether the set that was recorded at that time contained the person; None if their position is unknown."""
    truths = true_positions(agent, time_s, control_hz)
    return _holds_any(estimate, truths, agent, control_hz) if truths else None


def _holds_any(estimate: Estimate, truths: Sequence[Point], agent: Trail, control_hz: float) -> bool:
    return any(_holds(estimate.rings, truth, _tolerance_m(agent, control_hz)) for truth in truths)


def _tolerance_m(agent: Trail, control_hz: float) -> float:
    """Return a tolerance in metres: the person may have turned between two samples, and outlines are simplified."""
    return SIMPLER_M + 0.5 * agent.speed_m_s / control_hz


def _holds(rings: Sequence[Sequence[Point]], place: Point, tolerance_m: float) -> bool:
    """Whether a position is inside some rings, or within the tolerance of a ring. A ring within another is a hole."""
    x, y = place
    edges = [edge for ring in rings for edge in pairwise((*ring, *ring[:1]))]
    crossings = sum(x0 + (y - y0) * (x1 - x0) / (y1 - y0) > x for (x0, y0), (x1, y1) in edges if (y0 <= y) != (y1 <= y))
    return crossings % 2 == 1 or any(_off_edge_m(place, *edge) <= tolerance_m for edge in edges)


def _off_edge_m(place: Point, start: Point, end: Point) -> float:
    """Return the distance of a position from a line segment."""
    x, y = place[0] - start[0], place[1] - start[1]
    along_x, along_y = end[0] - start[0], end[1] - start[1]
    share = min(max((x * along_x + y * along_y) / max(along_x**2 + along_y**2, 1e-18), 0.0), 1.0)
    return math.hypot(x - share * along_x, y - share * along_y)


def _equal(estimates: Sequence[tuple[float, str, Estimate]]) -> float | None:
    said: dict[tuple[str, float], dict[str, int | None]] = {}
    for _, peer, estimate in estimates:
        said.setdefault((estimate.agent, estimate.compared_s), {})[peer] = estimate.fingerprint
    several = [list(prints.values()) for prints in said.values() if len(prints) > 1]
    return float(np.mean([len(set(prints)) == 1 for prints in several])) if several else None


def _made(estimates: Sequence[tuple[float, str, Estimate]]) -> Counter[str]:
    """Count the ranges to each person that all processes measured.

    A count that falls shows that a process has restarted.
    """
    made: dict[tuple[str, str], int] = {}
    total: Counter[str] = Counter()
    for _, peer, estimate in estimates:
        before = made.get((peer, estimate.agent), 0)
        total[estimate.agent] += estimate.made - before if estimate.made >= before else estimate.made
        made[peer, estimate.agent] = estimate.made
    return total


def failures_of(figures: EstimateFigures | None, person: str = AGENT, naming: Naming = PERSONS) -> tuple[str, ...]:
    """Return a sentence for each rule that the estimate of a person has violated."""
    if figures is None:
        return ()
    wrong_s = figures.longest_wrong_s or 0.0
    wrong = f"the team was sure of a wrong storey of {naming.call(person)} for {wrong_s:.1f} s on end"
    return *_misses_of(figures, naming.call(person)), *([wrong] if wrong_s > WRONG_S else [])


def _misses_of(figures: EstimateFigures, called: str) -> tuple[str, ...]:
    if figures.contained in (None, 1.0):
        return ()
    if (longest_s := figures.longest_miss_s) is not None:
        text = f"{called} was outside the estimate for {longest_s:.1f} s on end"
        return (text,) if longest_s > MISSED_S else ()
    text = f"{called} was outside {100.0 * (1.0 - figures.contained):.2f} % of the estimates"
    return (text if figures.outside_until_s is None else f"{text}, last at {figures.outside_until_s:.1f} s",)
