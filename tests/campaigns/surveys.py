"""Campaign: how well does one walk of five minutes survey a building?

    python -m tests.campaigns.surveys                 # ten walks under the formula, and four under the traced radio
    python -m tests.campaigns.surveys --whole-team    # simulates the peers too, which takes several times as long

The team is that of three laptops: a base station, one router that `place` has put down for the default walls, and a
person with steps who tours the rooms. Every second walk knows north. The true walls take 5 to 20 dB, and the true
radios hear up to 8 dB better than the team believes. The records are staged (tests/launcher/review/survey).

Under the formula, the survey's loss of a wall is compared with the true one. A traced signal also passes round walls,
so it has no such true value. There, `place` proposes routers for the default walls and for the surveyed ones, and the
floor that they truly cover is compared. The command ends with status 1 if it misses an aim.
"""

from __future__ import annotations

import argparse
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import numpy as np

from launcher.commands.size import USUAL_AIM
from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.learned_radio import save_learned
from launcher.describe.scenario_file.preparation import make_mission, prepare
from launcher.describe.scenario_file.radio_table import MOST_ROUTERS
from launcher.describe.starter.chain_reach import ChainReach
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.review.survey.building_survey import Survey, survey_building
from launcher.simulate.sizing.router_plan import RouterPlan, RouterPlanner
from launcher.simulate.virtual_team.simulation import simulate
from tests.campaigns.placed_routers import contact_with_routers
from tests.figures.table import Table, conclude, judged, percent
from tests.launcher.review.survey.staged_walk import stage_walk
from tests.places import ROOT
from tests.yardstick.without_robots import true_radio, walk_alone

SHADOWS = 5
"""The true coverage is the mean over this many draws of the shadowing."""

DURATION_S = 300.0

FLOORS = {
    "office": ((2.0, 3.0), (4.0, 7.4)),
    "floor11": ((13.176, 4.221), (13.459, 5.775)),
    "floor12": ((6.626, 4.523), (8.048, 3.614)),
    "narrow33": ((2.0, 2.0), (3.6, 3.8)),
    "large23": ((2.0, 38.0), (3.8, 35.8)),
}
"""Name → the positions of the base station and of the person's start."""


class Case(NamedTuple):
    floor: str
    wall_db: float
    sensitivity_dbm: float
    seed: int
    model: str = "path-loss"
    duration_s: float = DURATION_S


def list_cases(model: str, number: int) -> list[Case]:
    """Walks with evenly spaced losses of the walls, on the floors in turn."""
    walls_db = np.linspace(5.0, 20.0, number).round(1).tolist()
    # Under the traced radio, the radios are as stated, so that only the walls differ.
    better_db = 4.0 * (model != "traced")
    floors = [*FLOORS] * number
    return [Case(floors[row], one, -82.0 - better_db * (row % 3), row, model) for row, one in enumerate(walls_db)]


def open_case(case: Case, folder: Path, radio: str = "", routers: str = "") -> OpenedScenario:
    """The scenario of a case as a user writes it, with further lines for `[radio]` and `[routers]`."""
    base, start = FLOORS[case.floor]
    plan = case.floor if case.floor == "office" else ROOT / "tests/figures/floors" / f"{case.floor}.json"
    (file := folder / "survey.toml").write_text(
        f'map = "{plan}"\nduration_s = {case.duration_s}\nseed = {case.seed}\n{"north_deg = 90" * (case.seed % 2)}\n'
        f"[base]\nposition = {list(base)}\n[robots]\ncount = 0\n[ranging]\nkit = false\n"
        f'[agent]\nstart = {list(start)}\nbehaviour = "tour"\npause_s = 3.0\nspeed_m_s = 1.3\nradius_m = 0.17\n'
        "steps = true\nmanners = { stops_every_m = 20.0, strays_m = 0.4 }\n"
        f'[radio]\nmodel = "path-loss"\nlinks = "radio"\n{radio}\n[routers]\n{routers}\n'
        f"[world.radio]\nwall_db = {case.wall_db}\nsensitivity_dbm = {case.sensitivity_dbm}\n"
        + 'model = "traced"\n'
        * (case.model == "traced")
    )
    return OpenedScenario(file, *read_with_map(file))


def survey_case(case: Case, folder: Path, *, is_whole: bool = False) -> Survey:
    """Walk a case, and survey it."""
    router = RouterPlanner(ChainReach(open_case(case, folder))).place(0, 1).members[-1].tolist()
    opened = open_case(case, folder, routers=f"hall.position = {router}")
    scenario = opened.scenario
    floor = opened.ground.environment
    if is_whole:
        ready = prepare(opened.file, lambda _: None, opened.read)
        return survey_building(ready.mission, floor, simulate(ready.mission, floor, casting=ready.casting))
    mission = make_mission(scenario, (), None, {}, None)
    trace = stage_walk(mission, walk_alone(scenario, floor), true_radio(scenario, floor, case.seed))
    return survey_building(mission, floor, trace)


def measure_walls(cases: list[Case], folder: Path, *, is_whole: bool) -> Table:
    """A row for each walk under the formula. A survey that cannot tell misses both aims."""
    rows = []
    near = 0
    honest = 0
    for case in cases:
        survey = survey_case(case, folder, is_whole=is_whole)
        found = f"cannot tell ({survey.lack})"
        if (known := survey.known) is not None:
            found = f"{known.wall_db:.1f} ± {known.wall_doubt_db:.1f}"
            error_db = abs(known.wall_db - case.wall_db)
            near = near + (error_db <= 3.0)
            honest = honest + (error_db <= 2.0 * known.wall_doubt_db)
        heard = survey.sensitivity and f"{'≤ ' * (not survey.sensitivity.breaks)}{survey.sensitivity.dbm:g}"
        north = "yes" if case.seed % 2 else "no"
        rows.append((case.floor, north, f"{case.wall_db:g}", found, f"{case.sensitivity_dbm:g}", heard or "–"))
        print(*rows[-1], sep=" | ", flush=True)
    aims = [
        judged(f"Within 3 dB in {near} of {len(cases)}, for seven in ten", met=near >= 0.7 * len(cases)) + ".",
        judged(f"Within twice the doubt in {honest}, for nine in ten", met=honest >= 0.9 * len(cases)) + ".",
    ]
    return Table(("floor", "north", "wall, dB", "surveyed", "sensitivity, dBm", "surveyed"), rows, aims=aims)


def compare_placing(case: Case, survey: Survey, folder: Path) -> list[tuple[int, float]]:
    """The number of routers and their true coverage: with the default walls, and after the survey."""
    radio = ""
    opened = open_case(case, folder)
    floor = opened.ground.environment
    if survey.learned is not None:
        save_learned(folder / "building.toml", survey.learned, 2.4, floor.space)
        radio = 'learned = "building.toml"'
    airs = [true_radio(opened.scenario, floor, case.seed + more) for more in range(SHADOWS)]
    plans = _place(opened), _place(open_case(case, folder, radio))
    return [
        (one.routers, float(np.mean([contact_with_routers(air, one.members, one.spots) for air in airs])))
        for one in plans
    ]


def _place(opened: OpenedScenario) -> RouterPlan:
    planner = RouterPlanner(ChainReach(opened))
    return planner.reach_aim(0, USUAL_AIM / 100.0) or planner.place(0, MOST_ROUTERS)


def measure_coverage(cases: list[Case], folder: Path, *, is_whole: bool) -> Table:
    """A row for each walk under the traced radio."""
    rows = []
    gains = []
    for case in cases:
        survey = survey_case(case, folder, is_whole=is_whole)
        (few, before), (many, after) = compare_placing(case, survey, folder)
        found = f"cannot tell ({survey.lack})" if survey.known is None else f"{survey.known.wall_db:.1f}"
        rows.append((case.floor, f"{case.wall_db:g}", found, str(few), percent(before), str(many), percent(after)))
        gains.append(after - before)
        print(*rows[-1], sep=" | ", flush=True)
    aim = judged(f"A mean gain of {percent(np.mean(gains))} points, for more than none", met=np.mean(gains) > 0.0)
    titles = "floor", "wall, dB", "surveyed", "routers by default", "coverage, %", "routers after it", "coverage, %"
    return Table(titles, rows, aims=[aim + "."])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--whole-team", action="store_true", help="simulate the peers, and use their own records")
    is_whole = parser.parse_args().whole_team
    with TemporaryDirectory() as place:
        status = conclude(measure_walls(list_cases("path-loss", 10), Path(place), is_whole=is_whole))
        return status | conclude(measure_coverage(list_cases("traced", 4), Path(place), is_whole=is_whole))


if __name__ == "__main__":
    raise SystemExit(main())
