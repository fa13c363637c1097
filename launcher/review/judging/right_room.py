"""The *right room*: the share of the time in which the team's published position lay in the person's room.

That position is the one that an operator reads first: the ``track`` of an estimate if it has one, and else its
``center``. Doors divide the floor into rooms, whether these have names or not.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache

import numpy as np

from launcher.review.trace.mission_trace import MissionTrace, Trail
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.environment.room_outlines import RoomOutlines
from protocol.messages import EstimateReport, Point


def measure_right_room(trace: MissionTrace, floor: Environment) -> float | None:
    """The share from 0 to 1; None unless the team has published a position of a person whose true one is known.

    Rooms are divided on the true floor, or else on ``floor``, the team's map.
    """
    pairs = [(position, truth) for report, truth in list_published(trace) if (position := best_position(report))]
    return share_in_one_room(trace.true_floor or floor, pairs) if pairs else None


def best_position(report: EstimateReport) -> Point | None:
    """The position that the team finds likeliest; None if it knows none."""
    return report.track.position if report.track else report.center


def list_published(trace: MissionTrace) -> Iterator[tuple[EstimateReport, Point]]:
    """Each estimate that the team has published of a person in the building, with that person's true position."""
    trails = {trail.peer: trail for trail in trace.trails}
    for time_s, report in trace.told_estimates:
        person = trace.persons.get(report.agent)
        if person is None or not person.is_known or not person.inside_s[0] <= time_s < person.inside_s[1]:
            continue
        if truths := true_positions(trails[report.agent], time_s, trace.control_hz):
            yield report, truths[0]


def share_in_one_room(floor: Environment, placed: Sequence[tuple[Point, Point]]) -> float:
    """The share of pairs of positions that lie in one room."""
    number_at = cache(RoomOutlines(floor.polygon).number_at)
    ends = pulled_inside(floor, np.array(placed)).reshape(-1, 4).tolist()
    return float(np.mean([number_at((x, y)) == number_at((u, v)) for x, y, u, v in ends]))


def true_positions(trail: Trail, time_s: float, control_hz: float) -> tuple[Point, ...]:
    """The person's position, if it was recorded before and after that moment without a gap.

    If the person changed the level between these records, it is given on both levels, the likelier one first.
    """
    after = int(np.searchsorted(trail.times_s, time_s))
    if not 0 < after < len(trail.times_s) or trail.times_s[after] - trail.times_s[after - 1] > 2.0 / control_hz:
        return ()
    place = trail.position_at(time_s)
    return tuple(
        dict.fromkeys((place, *(trail.space.project(place, trail.position(row)) for row in (after - 1, after))))
    )
