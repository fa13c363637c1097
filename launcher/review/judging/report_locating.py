"""Compares the answers of the estimator by which a team plans with where each person truly was.

The built-in estimator's answer is the published ``track`` with its radius, or else ``center`` with ``outline``.
"""

from __future__ import annotations

from collections.abc import Sequence
from statistics import fmean
from typing import Final

import msgspec
import numpy as np
import shapely

from agents.estimators.checked_estimator import region_of
from agents.plug_ins import TRACK
from launcher.review.judging.right_room import list_published, share_in_one_room
from launcher.review.trace.mission_trace import MissionTrace
from launcher.wording import printable
from planning.environment import Environment
from protocol.messages import EstimateReport, EstimatorReport, Point

SAMPLED_M: Final = 0.05
"""A region holds a person who is this near to it. True positions are interpolated, and outlines are simplified."""


class LocatingFigures(msgspec.Struct, frozen=True, kw_only=True):
    """How well an estimator has located the persons. Shares are from 0 to 1."""

    estimator: str
    """As the scenario names it."""
    answered: float
    """The share of the time with an answer. All other figures are of that time, and None if there was none."""
    error_median_m: float | None = None
    """The distance in space from the answer's position to the person."""
    error_p95_m: float | None = None
    right_room: float | None = None
    """The share of the answers whose position lay in the person's room."""
    contained: float | None = None
    """The share of the stated regions and radii that held the person. None, like the next: none was stated."""
    area_median_m2: float | None = None
    """The area of those regions and discs."""


def measure_locating(trace: MissionTrace, floor: Environment) -> LocatingFigures | None:
    """The figures of the published answers; None unless the team has ranged a person whose true position is known.

    Rooms are divided on the true floor, or else on ``floor``, the team's map.
    """
    published = [(report, truth) for report, truth in list_published(trace) if report.outline or report.track]
    if not published:
        return None

    if trace.estimator == TRACK:
        answers: list[tuple[EstimatorReport | None, Point]] = [(answer_of(one), truth) for one, truth in published]
    else:
        answers = [(report.estimator or None, truth) for report, truth in published]
    return judge_answers(trace.estimator, answers, trace.true_floor or floor)


def answer_of(report: EstimateReport) -> EstimatorReport | None:
    """The built-in estimator's answer in a published estimate; None if that has no position."""
    if report.track:
        return EstimatorReport(name=TRACK, position=report.track.position, radius_m=report.track.radius_m)
    return (
        None if report.center is None else EstimatorReport(name=TRACK, position=report.center, outline=report.outline)
    )


def judge_answers(
    estimator: str, answers: Sequence[tuple[EstimatorReport | None, Point]], floor: Environment
) -> LocatingFigures:
    """The figures of at least one moment.

    Args:
        estimator: its name.
        answers: for each moment, the answer or None, and the person's true position in metres in the map frame.
        floor: has the rooms and the storeys.
    """
    given = [(answer, truth) for answer, truth in answers if answer is not None]
    if not given:
        return LocatingFigures(estimator=estimator, answered=0.0)

    pairs = [(answer.position, truth) for answer, truth in given]
    median_m, p95_m = np.percentile([floor.space.distance_m(*pair) for pair in pairs], (50, 95)).tolist()

    stated = [(region, truth) for answer, truth in given if (region := region_of(answer)) is not None]
    held = [bool(shapely.dwithin(region, shapely.Point(truth), SAMPLED_M)) for region, truth in stated]

    return LocatingFigures(
        estimator=estimator,
        answered=len(given) / len(answers),
        error_median_m=median_m,
        error_p95_m=p95_m,
        right_room=share_in_one_room(floor, pairs),
        contained=fmean(held) if stated else None,
        area_median_m2=float(np.median([region.area for region, _ in stated])) if stated else None,
    )


def describe_locating(figures: LocatingFigures) -> str:
    """The figures in words, with the estimator's name."""
    name = printable(figures.estimator)
    if figures.right_room is None:
        return f"{name} never answered, so the built-in track stood in"

    parts = [
        f"right room {100.0 * figures.right_room:.0f} % of the time",
        f"median error {figures.error_median_m:.2f} m",
        f"95 % within {figures.error_p95_m:.2f} m",
    ]
    if figures.contained is not None:
        parts.append(f"the person inside its region {100.0 * figures.contained:.0f} % of the time")
    return f"{name} answered {100.0 * figures.answered:.0f} % of the time: {', '.join(parts)}"
