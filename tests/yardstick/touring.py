"""Runs one tour, and judges it by the true world."""

from __future__ import annotations

import time
from dataclasses import replace
from pathlib import Path

import numpy as np
from msgspec import structs

from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.judging.figures.holding import HoldingFigures
from launcher.review.judging.locating.report_track import measure_tracks
from launcher.review.judging.report import Metrics, measure
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.simulate.evaluation.progress import WalkRecorder
from planning.paths.geodesic import GeodesicMap
from protocol.messages import TrackReport
from tests.yardstick.deaths import BranchingTour
from tests.yardstick.decisions import count_coverable, count_goal_jumps
from tests.yardstick.kept import Result
from tests.yardstick.picture import draw_tour
from tests.yardstick.rows import ROWS, SHORT_ROWS, Tour
from tests.yardstick.without_robots import STEP_S, contact_without_robots, progress_alone_m_min, true_radio, walk_alone


class _FirstWalk(WalkRecorder):
    """Keeps the goals of the first person of a crew, or of the only person."""

    def __init__(self, person: str) -> None:
        super().__init__()
        self._person = person

    def record(self, time_s, peer, record) -> None:
        if peer == self._person:
            super().record(time_s, peer, record)


def run_tour(tour: Tour, duration_s: float | None = None, pictures: Path | None = None) -> Result:
    """The result of a tour. Its tracks are drawn into the folder ``pictures``, if that is given."""
    scenario, ground = tour.read()
    scenario = structs.replace(scenario, duration_s=duration_s or scenario.duration_s)
    floor = ground.environment
    devices = scenario.robot_count + len(scenario.routers)

    def baselines(walk: np.ndarray) -> list[float]:
        return [contact_without_robots(scenario, floor, walk, radios) for radios in (0, devices)]

    try:
        ready = prepare(tour.file, lambda _: None, (scenario, ground))
    except ScenarioFault as refusal:
        alone, dropped = baselines(walk_alone(scenario, floor))
        why = str(refusal).removeprefix(f"{tour.file}: ")
        return Result(duration_s=scenario.duration_s, contact=alone, no_relays=alone, breadcrumbs=dropped, refusal=why)
    branching = BranchingTour(ready, [share * scenario.duration_s for share in ROWS[tour.row].deaths_at])
    began_s = time.process_time()
    trace = branching.run(walk := _FirstWalk(ready.mission.tracked_agent.name))
    simulation_s = round(time.process_time() - began_s, 1)
    metrics = measure(trace, floor)
    alone = None
    dropped = None
    coverable = None
    is_short = tour.row in SHORT_ROWS
    if trace.radio.links == "radio" and not is_short:
        (person,) = (one for one in trace.trails if one.role == "tracked_agent")
        alone, dropped = baselines(person.positions_at(np.arange(0.0, trace.duration_s, STEP_S)))
    if trace.radio.links == "radio" and scenario.robot_count and not is_short:
        robot = next(one for one in trace.trails if one.role == "robot")
        half_width_m = max((abs(y) for _, y in robot.footprint), default=robot.radius_m)
        driven = floor.inflated(half_width_m, containing=robot.position(0))
        air = true_radio(scenario, floor, trace.seed)
        coverable = count_coverable(air.margins_db, driven, scenario.base.position, walk.given_up, scenario.robot_count)
    if pictures is not None:
        draw_tour(trace, metrics, floor, pictures / f"{tour.name.replace('/', '-')}.png")
    return Result(
        duration_s=scenario.duration_s,
        contact=round(counted_shares(metrics)[0].chain_connected, 4),
        longest_break_s=round(max((one.lasted_s for one in metrics.chain_breaks), default=0.0), 1),
        progress_m_min=round(60.0 * walk.gained_m(GeodesicMap(floor)) / trace.duration_s, 1),
        free_m_min=None if is_short else round(progress_alone_m_min(tour.file, scenario, ground), 1),
        goals_reached=walk.goals[0],
        goals_given_up=walk.goals[1],
        goals_at_limit=walk.goals[2],
        goals_coverable=coverable,
        **judge_advice(metrics, heeds=scenario.agent.heeds),
        goal_jumps=count_goal_jumps(trace.obeyed),
        hold_up_s=round(float(metrics.longest_hold_up.lasted_s), 1) if metrics.longest_hold_up else 0.0,
        **_judge_positions(tour, trace, metrics, floor),
        no_relays=alone,
        breadcrumbs=dropped,
        deaths=tuple(branching.deaths),
        failures=(*metrics.failures, *metrics.first_errors),
        simulation_s=simulation_s,
    )


def judge_advice(metrics: Metrics, *, heeds: bool) -> dict[str, float]:
    """The fields of a result that say what the advice has asked of the first person."""
    unadvised = HoldingFigures(held_s=0.0, at_limit_s=0.0, most_changes=0, stalls=())
    figures = next(iter(metrics.holding.values()), unadvised)
    fields = {"at_limit": round(figures.at_limit_s / metrics.duration_s, 4), "most_changes": figures.most_changes}

    # Advice holds nobody who ignores it, and a stall is a part of the time held.
    if heeds:
        fields["held"] = round(figures.held_s / metrics.duration_s, 4)
        fields["longest_stall_s"] = max((one.lasted_s for one in figures.stalls), default=0.0)
    return fields


def _judge_positions(tour: Tour, trace, metrics, floor) -> dict[str, float]:
    """The fields of a result that say how well the team has located the person; none if it has named no position."""
    decimals = {"right_room": 4, "error_median_m": 2, "error_p95_m": 2}
    if tour.drops_steps:
        centers = [
            (time_s, structs.replace(one, track=TrackReport(position=one.center, radius_m=0.0)))
            for time_s, one in trace.told_estimates
            if one.center is not None
        ]
        figures = measure_tracks(replace(trace, told_estimates=centers), floor)
    elif ROWS[tour.row].has_steps:
        figures = metrics.track
        decimals = decimals | {"within_radius": 4, "radius_median_m": 2, "lost": 4}
    else:
        figures = metrics.estimate
    return {name: round(getattr(figures, name), digits) for name, digits in decimals.items()} if figures else {}
