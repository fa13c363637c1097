"""Measures the right room: the share of the time in which the team's published position lay in the person's room.

The published position is the one that an operator reads first. It is the ``track`` of an estimate, or the ``center`` of
an estimate without a track. :mod:`launcher.review.judging.locating.floor_rooms` says what a room is.
"""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np

from launcher.review.judging.locating.floor_rooms import rooms_of
from launcher.review.trace.mission_trace import MissionTrace, Trail
from planning.environment import Environment
from protocol.messages import EstimateReport, Point


def measure_right_room(trace: MissionTrace, floor: Environment) -> float | None:
    """Return the share of the time in the right room, from 0 to 1. ``floor`` is the team's map.

    The result is None on a floor of one room. It is also None unless the team has published a position of a person
    whose true position is known.
    """
    pairs = [(position, truth) for _, report, truth in list_published(trace) if (position := best_position(report))]
    return rooms_of(floor, trace.true_floor).share_right(pairs)


def best_position(report: EstimateReport) -> Point | None:
    """Return the position that the team finds likeliest; None if it knows none."""
    return report.track.position if report.track else report.center


def list_published(trace: MissionTrace) -> Iterator[tuple[float, EstimateReport, Point]]:
    """Yield mission time, estimate and true position for each published estimate of a person in the building."""
    trails = {trail.peer: trail for trail in trace.trails}
    for time_s, report in trace.told_estimates:
        person = trace.persons.get(report.agent)
        if person is None or not person.is_known or not person.inside_s[0] <= time_s < person.inside_s[1]:
            continue
        if truths := true_positions(trails[report.agent], time_s, trace.control_hz):
            yield time_s, report, truths[0]


def true_positions(trail: Trail, time_s: float, control_hz: float) -> tuple[Point, ...]:
    """Return the person's position at a moment, if it was recorded before and after that moment without a gap.

    If the person changed the level between these records, the position is given on both levels, the likelier level
    first.
    """
    after = int(np.searchsorted(trail.times_s, time_s))
    if not 0 < after < len(trail.times_s) or trail.times_s[after] - trail.times_s[after - 1] > 2.0 / control_hz:
        return ()
    place = trail.position_at(time_s)
    return tuple(
        dict.fromkeys((place, *(trail.space.project(place, trail.position(row)) for row in (after - 1, after))))
    )
