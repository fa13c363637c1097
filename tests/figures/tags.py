"""The set and the position of a person with a worn tag, on the tours with four robots and links by radio."""

from __future__ import annotations

from pathlib import Path
from statistics import mean, median

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import Metrics
from launcher.review.judging.report import measure as measure_mission
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.simulate.virtual_team import simulate
from launcher.simulate.workers.mission_pool import run_seeds
from tests.figures.evaluated import FIRST_SEED
from tests.figures.scenarios import TOURS, by_radio
from tests.figures.table import Size, Table, judged, percent

ROWS = {"helmet": 5.0, "body": 15.0}
"""Where the tag is worn → the median area that it aims at, m²."""

TITLES = (
    "tag worn on the", "missions", "person inside the estimated region, % of the time",
    "longest time outside the region, s", "median area of the region, m²", "median area in the worst mission, m²",
    "median position error, m", "right room, % of the time", "time in contact, %",
    "times that a robot drove into the person", "aim",
)  # fmt: skip


def run_tour(tour: Path, tag: str, duration_s: float, folder: Path) -> Metrics:
    """A tour with four robots, links by radio, and the building's ranges."""
    (file := folder / f"{tour.stem}_{tag}.toml").write_text(by_radio(tour, tag), encoding="utf-8")
    ready = prepare(file, lambda _: None)
    seed = FIRST_SEED + ready.mission.seed
    floor = ready.environment
    trace = simulate(ready.mission, floor, seed=seed, duration_s=duration_s, casting=ready.casting)
    return measure_mission(trace, floor)


def measure(size: Size, folder: Path) -> Table:
    duration_s = size.seconds(90.0)
    tours = (TOURS[::2] + TOURS[1::2])[: size.count(5)]  # one on each floor first
    work = [(tag, tour) for tag in ROWS for tour in tours]
    found = [*run_seeds(lambda at: run_tour(work[at][1], work[at][0], duration_s, folder), range(len(work)))]
    rows = [_sum_up(row, [one for (its, _), one in zip(work, found, strict=True) if its == row]) for row in ROWS]
    failures = [
        f"{row}, {tour.stem}: {failure}"
        for (row, tour), one in zip(work, found, strict=True)
        for failure in (*one.failures, *one.first_errors)
    ]
    notes = [f"Each mission lasts {duration_s:g} s. Medians are taken within each mission, and then over the missions."]
    return Table(TITLES, rows, notes, failures=failures)


def _sum_up(row: str, missions: list[Metrics]) -> tuple[str, ...]:
    sets = [one.estimate for one in missions]
    most_m2 = ROWS[row]
    inside = mean(one.contained for one in sets)
    room = mean(one.right_room for one in sets)
    areas_m2 = [one.area_median_m2 for one in sets]
    error_m = median(one.error_median_m for one in sets)
    aims = [judged(f"99.5 % on {most_m2:g} m²", met=inside >= 0.995 and median(areas_m2) <= most_m2)]
    aims += [judged("1 m; 90 %", met=error_m <= 1.0 and room >= 0.9)] if row == "helmet" else []
    return (
        row,
        str(len(missions)),
        f"{100.0 * inside:.2f}",
        f"{max(one.longest_miss_s for one in sets):.1f}",
        f"{median(areas_m2):.1f}",
        f"{max(areas_m2):.1f}",
        f"{error_m:.2f}",
        percent(room),
        percent(mean(counted_shares(one)[0].chain_connected for one in missions)),
        str(sum(len(one.robot_drove) for one in missions)),
        "; ".join(aims),
    )
