"""Compares an estimator's answers with where each person truly was.

All estimators are judged by the answers that the team published, and each answer is compared with the truth at the time
to which it refers. The built-in estimator's answer is the published ``track`` with its radius, or else ``center`` with
``outline``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from statistics import fmean
from typing import Final

import msgspec
import numpy as np
import shapely

from agents.core.plug_ins import TRACK
from agents.estimators.checked_estimator import region_of
from launcher.review.judging.locating.floor_rooms import FloorRooms, rooms_of
from launcher.review.judging.locating.right_room import list_published, true_positions
from launcher.review.trace.mission_trace import MissionTrace
from launcher.wording import printable
from planning.environment import Environment
from protocol.messages import EstimateReport, EstimatorReport, Point

SAMPLED_M: Final = 0.05
"""A region counts as containing a person within this distance of it. True positions are interpolated, and outlines are
simplified."""


class LocatingFigures(msgspec.Struct, frozen=True, kw_only=True):
    """How well an estimator has located the persons. Shares are from 0 to 1."""

    estimator: str
    """The estimator's name in the scenario."""
    answered: float
    """The share of the time with an answer. All other figures cover only that time, and are None without an answer."""
    error_median_m: float | None = None
    """Median distance in space from the answer's position to the person."""
    error_p95_m: float | None = None
    right_room: float | None = None
    """The share of the answers whose position lay in the person's room. None on a floor of one room."""
    contained: float | None = None
    """The share of the stated regions and radii that contained the person; None if the estimator stated none."""
    area_median_m2: float | None = None
    """Median area of the stated regions and discs; None if the estimator stated none."""


def measure_locating(trace: MissionTrace, floor: Environment, estimator: str) -> LocatingFigures | None:
    """Judge the published answers; None unless the team has ranges to a person whose true position is known.

    Args:
        trace: the mission's trace.
        floor: the team's map.
        estimator: the name of the mission's estimator, or that of the built-in track, which always runs.
    """
    answers = [*_list_answers(trace, estimator)]
    return judge_answers(estimator, answers, rooms_of(floor, trace.true_floor)) if answers else None


def list_moments(trace: MissionTrace) -> Iterator[tuple[float, EstimateReport, Point]]:
    """Yield the moments at which estimators are judged: mission time, published estimate and true position."""
    for time_s, report, truth in list_published(trace):
        if report.outline or report.track:
            yield time_s, report, truth


def _list_answers(trace: MissionTrace, estimator: str) -> Iterator[tuple[EstimatorReport | None, Point]]:
    trails = {trail.peer: trail for trail in trace.trails}
    for time_s, report, truth in list_moments(trace):
        if estimator == TRACK:
            yield answer_of(report), truth
        elif not report.estimator:
            yield None, truth
        elif truths := true_positions(trails[report.agent], time_s - report.estimator.age_s, trace.control_hz):
            yield report.estimator, truths[0]


def answer_of(report: EstimateReport) -> EstimatorReport | None:
    """Return the built-in estimator's answer in a published estimate; None if the estimate has no position."""
    if report.track:
        return EstimatorReport(name=TRACK, position=report.track.position, radius_m=report.track.radius_m)
    return (
        None if report.center is None else EstimatorReport(name=TRACK, position=report.center, outline=report.outline)
    )


def judge_answers(
    estimator: str, answers: Sequence[tuple[EstimatorReport | None, Point]], rooms: FloorRooms
) -> LocatingFigures:
    """Return the figures of an estimator's answers at one or more moments.

    Args:
        estimator: the estimator's name.
        answers: for each moment, the answer or None, and the person's true position in metres in the map frame.
        rooms: the rooms of the mission's floor.
    """
    given = [(answer, truth) for answer, truth in answers if answer is not None]
    if not given:
        return LocatingFigures(estimator=estimator, answered=0.0)

    pairs = [(answer.position, truth) for answer, truth in given]
    median_m, p95_m = np.percentile([rooms.space.distance_m(*pair) for pair in pairs], (50, 95)).tolist()

    stated = [(region, truth) for answer, truth in given if (region := region_of(answer)) is not None]
    held = [bool(shapely.dwithin(region, shapely.Point(truth), SAMPLED_M)) for region, truth in stated]

    return LocatingFigures(
        estimator=estimator,
        answered=len(given) / len(answers),
        error_median_m=median_m,
        error_p95_m=p95_m,
        right_room=rooms.share_right(pairs),
        contained=fmean(held) if stated else None,
        area_median_m2=float(np.median([region.area for region, _ in stated])) if stated else None,
    )


def describe_locating(figures: LocatingFigures) -> str:
    """Return the figures in words, with the estimator's name."""
    name = printable(figures.estimator)
    if not figures.answered:
        return f"{name} never answered, so the built-in track stood in"

    parts = [] if figures.right_room is None else [f"right room {100.0 * figures.right_room:.0f} % of the time"]
    parts.append(f"median error {figures.error_median_m:.2f} m")
    parts.append(f"95 % within {figures.error_p95_m:.2f} m")
    if figures.contained is not None:
        parts.append(f"the person inside its region {100.0 * figures.contained:.0f} % of the time")
    return f"{name} answered {100.0 * figures.answered:.0f} % of the time: {', '.join(parts)}"
