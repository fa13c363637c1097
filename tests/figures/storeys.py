"""Contact and the storey that is shown, on tours over three storeys."""

from __future__ import annotations

from pathlib import Path
from statistics import mean

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import Metrics
from launcher.review.judging.report import measure as measure_mission
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.simulate.virtual_team import simulate
from launcher.simulate.workers.mission_pool import run_seeds
from tests.figures.evaluated import FIRST_SEED
from tests.figures.staying import keep_staying
from tests.figures.table import MissingInput, Size, Table, judged
from tests.places import SHARED
from tests.storey_tours import BUILDINGS, write_tour

ROWS = {
    "climbing": ("by radio, six robots that climb", 0.98),
    "wheels": ("by radio, three robots on wheels on each storey", 0.98),
    "sight": ("by sight, twelve robots that climb, a person who heeds", 0.97),
}

TITLES = (
    "team", "missions", "in contact, %", "worst mission", "longest break, s", "with robots that stay, %",
    "pace, % of the own", "right storey, %", "sure of it, %", "sure and wrong", "inside the set, %", "aim",
)  # fmt: skip


def run_tour(file: Path, duration_s: float) -> tuple[Metrics, float]:
    ready = prepare(file, lambda _: None)
    mission = ready.mission
    floor = ready.environment
    trace = simulate(mission, floor, seed=mission.seed, duration_s=duration_s, casting=ready.casting)
    return measure_mission(trace, floor), keep_staying(trace, floor)


def measure(size: Size, folder: Path) -> Table:
    if not all((SHARED / name.partition("#")[0]).is_file() for one in BUILDINGS.values() for name in one.maps):
        raise MissingInput(f"{SHARED} lacks the floors or the hotel; set SIGHTLINE_DATA to the folder that has them")
    names = [*BUILDINGS]
    durations_s = {team: size.seconds(150.0 if team == "sight" else 120.0) for team in ROWS}
    work = [
        (team, write_tour(folder, SHARED, names[number % 2], team, FIRST_SEED + number, "\nbarometer = true"))
        for team in reversed(ROWS)  # the longest first
        for number in range(size.count(4))
    ]
    found = [*run_seeds(lambda at: run_tour(work[at][1], durations_s[work[at][0]]), range(len(work)))]
    rows = [_sum_up(team, [one for (its, _), one in zip(work, found, strict=True) if its == team]) for team in ROWS]
    failures = [
        f"{file.stem}: {failure}"
        for (_, file), (one, _) in zip(work, found, strict=True)
        for failure in (*one.failures, *one.first_errors)
    ]
    lasts = f"Tours last {durations_s['sight']:g} s by sight, and {durations_s['wheels']:g} s by radio"
    notes = [f"{lasts}. Half of them are in each building, and the person has a barometer."]
    return Table(TITLES, rows, notes, failures=failures)


def _sum_up(team: str, found: list[tuple[Metrics, float]]) -> tuple[str, ...]:
    name, least = ROWS[team]
    missions = [one for one, _ in found]
    contacts = [counted_shares(one)[0].chain_connected for one in missions]
    sets = [one.estimate for one in missions]
    paces = [one.waiting.pace for one in missions if one.waiting is not None]
    longest_s = max((one.lasted_s for mission in missions for one in mission.chain_breaks or ()), default=0.0)
    shares = (mean(getattr(one, key) for one in sets) for key in ("right_storey", "sure_storey"))
    return (
        name,
        str(len(missions)),
        f"{100.0 * mean(contacts):.1f}",
        f"{100.0 * min(contacts):.1f}",
        f"{longest_s:.1f}",
        f"{100.0 * mean(staying for _, staying in found):.0f}",
        f"{100.0 * mean(paces):.0f}" if paces else "100",
        *(f"{100.0 * share:.1f}" for share in shares),
        str(sum(one.sure_and_wrong for one in sets)),
        f"{100.0 * mean(one.contained for one in sets):.2f}",
        judged(f"{100.0 * least:.0f} %", met=mean(contacts) >= least and min(paces, default=1.0) >= 0.5),
    )
