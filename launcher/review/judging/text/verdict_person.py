"""The entries of a verdict on the person: how they got on, and how well the team located them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from statistics import fmean
from typing import Final

from agents.core.plug_ins import TRACK
from launcher.review.judging.locating.report_estimate import EstimateFigures
from launcher.review.judging.locating.report_locating import LocatingFigures, describe_locating
from launcher.review.judging.locating.report_track import describe_tracks
from launcher.review.judging.report import Metrics
from launcher.review.judging.text.measured_missions import Entry, MeasuredMissions, first_of, naming_of, with_seed

NOTABLE_S: Final = 0.5
"""Shortest time of waiting that is mentioned."""

BLOCKED_S: Final = 3.0
"""Shortest hold-up by a robot that is mentioned."""


def tell_progress(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield how far the person got, and what the advice cost them. Missions are averaged, and a crew is summed."""
    every = missions.values()
    naming = naming_of(missions)
    duration_s = fmean(metrics.duration_s for metrics in every)
    held_s = fmean(sum(own.held_s for own in metrics.holding.values()) for metrics in every)
    at_limit_s = fmean(sum(own.at_limit_s for own in metrics.holding.values()) for metrics in every)
    distance_m = _mean(metrics.agent_distance_m for metrics in every)
    pace = _mean(metrics.waiting.pace for metrics in every if metrics.waiting)

    is_real = distance_m is None or bool(first_of(missions).real_robot_agents)
    noun = "robot" if not naming.has_persons else naming.noun
    plural = "s" if len(first_of(missions).persons) > 1 else ""
    who = f"the {'' if is_real else 'simulated '}{noun}{plural}"
    if distance_m is None:
        clauses = [f"the distance that {who} {naming.walked} in {duration_s:.0f} s is unknown"]
    else:
        clauses = [f"{who} {naming.walked} {distance_m:.0f} m in {duration_s:.0f} s"]

    if pace is not None:
        clauses[0] += f", at {100.0 * pace:.0f} % of full pace"
    if held_s < NOTABLE_S:
        if any(metrics.holding for metrics in every):
            clauses.append("no advice to wait")
    else:
        is_unheeded = pace is None and not is_real
        suffix = " (heeds = false)" if is_unheeded else ""
        clauses.append(f"advised to wait for {held_s:.0f} s{suffix}")

    if at_limit_s >= NOTABLE_S:
        clauses.append(f"the team was at the limit of its reach for {at_limit_s:.0f} s")
    blocked_s = max((metrics.longest_hold_up.lasted_s for metrics in every if metrics.longest_hold_up), default=0.0)
    if blocked_s >= BLOCKED_S:
        clauses.append(f"a robot was in the way for up to {blocked_s:.0f} s")
    yield "Progress", "; ".join(clauses)


def tell_located(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield how near the team's published positions were to the truth.

    If the truth is unknown, yield how sure the team was.
    """
    every = missions.values()
    first = first_of(missions)
    estimates = [metrics.estimate for metrics in every if metrics.estimate is not None]
    judged = [one for one in map(built_in_answers, every) if one and one.error_median_m is not None]

    if tracks := [metrics.track for metrics in every if metrics.track is not None]:
        text = describe_tracks(tracks, is_brief=True)
    elif first.announces:
        text = f"by the {'pose' if first.naming.robots else 'position'} that {first.naming.the} reported"
    elif judged:
        right_room = _mean(one.right_room for one in judged)
        text = "" if right_room is None else f"right room {100.0 * right_room:.0f} % of the time, "
        if (right_storey := _mean(one.right_storey for one in estimates)) is not None:
            text += f"right storey {100.0 * right_storey:.0f} %, "
        decimals = 2 if first.built_in_locating else 1  # as in the estimator's entry
        text += f"median error {_mean(one.error_median_m for one in judged):.{decimals}f} m"
    elif estimates:
        area_m2 = fmean(one.area_median_m2 for one in estimates)
        text = f"to a region of {area_m2:.0f} m² in the median; the true position is unknown"
    else:
        text = "never, because the team received neither ranges nor steps"
    yield "Located", f"by the built-in track: {text}" if first.built_in_locating else text


def built_in_answers(metrics: Metrics) -> LocatingFigures | EstimateFigures | None:
    """Return the figures of the positions that the team published from ranges.

    If there are no such figures, return the figures of the peers' estimates.
    """
    return metrics.built_in_locating or metrics.locating or metrics.estimate


def tell_estimator(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield how well the estimator answered, for each mission whose scenario names an estimator of its own."""
    for seed, metrics in missions.items():
        if metrics.locating is not None and metrics.locating.estimator != TRACK:
            yield "Estimator", with_seed(missions, seed) + describe_locating(metrics.locating)


def _mean(values: Iterable[float | None]) -> float | None:
    known = [value for value in values if value is not None]
    return fmean(known) if known else None
