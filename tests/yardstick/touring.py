"""Runs one tour, and judges it by the true world."""

from __future__ import annotations

import tempfile
from pathlib import Path

from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.judging.verdict import counted_shares
from launcher.simulate.virtual_team import simulate
from planning.paths.geodesic import GeodesicMap
from planning.radio.coverage import Coverage
from tests.yardstick.breadcrumbs import contact_with_breadcrumbs
from tests.yardstick.kept import Result
from tests.yardstick.picture import draw_tour
from tests.yardstick.progress import WalkRecorder, gained_m
from tests.yardstick.rows import Tour


def run_tour(tour: Tour, duration_s: float | None = None, pictures: Path | None = None) -> Result:
    """The result of a tour. Its tracks are drawn into the folder ``pictures``, if that is given."""
    with tempfile.TemporaryDirectory() as folder:
        (file := Path(folder, "tour.toml")).write_text(tour.scenario, encoding="utf-8")
        ready = prepare(file, lambda _: None)
    mission, floor, walk = ready.mission, ready.environment, WalkRecorder()
    trace = simulate(
        mission, floor, recorder=walk, seed=mission.seed + tour.added_seed, duration_s=duration_s,
        casting=ready.casting, faults=Timetable(faults=ready.scenario.faults),
    )  # fmt: skip
    metrics, baselines = measure(trace, floor), [None, None]
    if trace.radio.links == "radio":
        air = Coverage(trace.scenery.true_radio(trace.radio), floor, trace.seed)
        (person,) = (one for one in trace.trails if one.role == "tracked_agent")
        baselines = [
            round(contact_with_breadcrumbs(air.direct_shares, mission.base_station.start, person.positions, radios), 4)
            for radios in (0, len(mission.robots))
        ]
    if pictures is not None:
        draw_tour(trace, metrics, floor, pictures / f"{tour.name.replace('/', '-')}.png")
    return Result(
        contact=round(counted_shares(metrics)[0].chain_connected, 4),
        longest_break_s=round(max((one.lasted_s for one in metrics.chain_breaks), default=0.0), 1),
        progress_m_min=round(60.0 * gained_m(walk.legs, GeodesicMap(floor)) / trace.duration_s, 1),
        pace=1.0 if metrics.waiting is None else round(metrics.waiting.pace, 3),
        no_relays=baselines[0],
        breadcrumbs=baselines[1],
        goals=(sum(leg.is_reached for leg in walk.legs), sum(not leg.is_reached for leg in walk.legs[:-1])),
        deaths=len(metrics.role_faults),
        failures=(*metrics.failures, *metrics.first_errors),
    )
