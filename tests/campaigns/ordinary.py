"""Campaign: missions as users write them, in which nothing fails and the person heeds the advice.

    python -m tests.campaigns.ordinary [--missions 15] [--first 0] [--pictures FOLDER] [MAP ...]

A seed draws the floor, the base station's position, a profile or none, one to four robots, the kind of link, the loss
of a wall, whether the plan lacks furniture, and whether the robots have scanners. Every seventh mission is in a
building, where the seed also draws whether the robots climb, and whether the person has a barometer. In two missions
of five, the person has steps. The command ends with status 1 if a mission fails, or breaks a rule of
:mod:`tests.campaigns.ordinary_rules`.
"""

from __future__ import annotations

import argparse
import json
import math
import tempfile
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from random import Random
from statistics import mean
from typing import NamedTuple

import shapely

import maps
from agents.hardware.profiles import PROFILES
from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.judging.report import measure
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.simulate.virtual_team import simulate
from launcher.simulate.workers.mission_pool import run_seeds
from planning.environment import Environment
from tests.campaigns.ordinary_rules import MissionRecorder, count_goals, find_broken_rules
from tests.campaigns.stairs import SITES
from tests.figures.furnishing import furnish
from tests.figures.scenarios import FLOOR12
from tests.planning.buildings.houses import house
from tests.tower import tower
from tests.yardstick.picture import draw_tour

MAPS = (
    *(str(maps.path(name)) for name in ("office", "l457", "room3")),
    *(str(FLOOR12.with_stem(name)) for name in ("floor11", "floor14", "floor15")),
)

BUILDINGS = {
    "townhouse": lambda: read_with_map(SITES["townhouse"].file)[1].environment,
    "house": house,
    "tower": tower,
}

DURATION_S = 90.0

DRAWS = 30
"""A scenario that is refused, as for want of room around the base station, is drawn up to this many times."""


class Outcome(NamedTuple):
    what: str
    contact: float
    goals: int
    given_up: int
    """The goals that the team could have covered and that the person has done with, and those that they gave up."""
    problems: list[str]


def draw_scenario(chance: Random, floors: Sequence[str], folder: Path) -> tuple[str, str]:
    """The text of a scenario, and some words on it."""
    name = chance.choice(floors)
    profile = chance.choice([None, *PROFILES])
    count = chance.randint(1, 4)
    if name in BUILDINGS:
        BUILDINGS[name]().save(file := folder / f"{name}.json")
        name = str(file)
    links = chance.choice(["radio", "radio", "sight"])
    wall_db = chance.randint(5, 25)
    floor = Environment.load(name)
    ground = floor if floor.building is None else floor.layers[0]
    room = ground.polygon.buffer(-0.9)
    x0, y0, x1, y1 = ground.bounds
    climbs, has_barometer = (floor.building is not None and chance.random() < 0.5 for _ in range(2))
    profile = None if climbs else profile  # all profiles have wheels
    for _ in range(10_000):
        base = (round(chance.uniform(x0, x1), 2), round(chance.uniform(y0, y1), 2))
        angle = chance.uniform(0, math.tau)
        start = round(base[0] + 2.0 * math.cos(angle), 2), round(base[1] + 2.0 * math.sin(angle), 2)
        if room.contains(shapely.LineString([base, start])):
            break
    text = f"""map = {json.dumps(name)}
base.position = {list(base)}
agent.start = {list(start)}
agent.behaviour = "tour"
agent.announces = false
agent.speed_m_s = 1.3
agent.heeds = true
robots.count = {count}
robots.{f'profile = "{profile}"' if profile else 'body = "differential"'}
"""
    what = f"{count} × {profile or 'no profile'} on {Path(name).stem} by {links}"
    if links == "radio":
        has_signals = chance.random() < 0.7
        text += 'radio = { model = "path-loss", links = "radio" }\n'
        text += 'ranging = { tag = "helmet", simulated.model = "building" }\n'
        text += f"world.radio = {{ wall_db = {wall_db}, gives_signal = {json.dumps(has_signals)} }}\n"
        what += f", {wall_db} dB" + ", no signal strengths" * (not has_signals)
    else:
        text += 'radio.model = "sight"\n'
    if climbs:
        text = f"{text}robots.climbs = true\n"
        what = f"{what}, climbing"
    if has_barometer:
        text = f"{text}agent.barometer = true\n"
        what = f"{what}, barometer"
    if floor.building is None and chance.random() < 0.3:
        with suppress(ValueError):  # a small floor has no room for it
            furnished = furnish(floor, [base, start], chance.randrange(1000), closes=False, on_legs=8)
            furnished.save(folder / "furnished.json")
            text, what = f'{text}world.map = "furnished.json"\n', f"{what}, unknown furniture"
    elif profile is None and chance.random() < 0.5:
        return text, f"{what}, no scanners"
    return f"{text}robots.scanner = true\n", what


def run_mission(
    seed: int, floors: Sequence[str] = (), duration_s: float = DURATION_S, pictures: Path | None = None
) -> Outcome:
    chance = Random(seed)
    floors = floors or ([*BUILDINGS] if seed % 7 == 6 else MAPS)
    with tempfile.TemporaryDirectory() as folder:
        for left in reversed(range(DRAWS)):
            text, what = draw_scenario(chance, floors, Path(folder))
            if seed % 5 >= 3:
                text = f"{text}agent.steps = true\n"
                what = f"{what}, steps"
            (file := Path(folder, "ordinary.toml")).write_text(text, encoding="utf-8")
            try:
                ready = prepare(file, lambda _: None)
                break
            except ScenarioFault:
                if not left:
                    raise
    return judge_mission(ready, seed, duration_s, what, pictures)


def judge_mission(ready, seed: int, duration_s: float, what: str = "", pictures: Path | None = None) -> Outcome:
    seen = MissionRecorder()
    plan = ready.environment
    trace = simulate(ready.mission, plan, recorder=seen, seed=seed, duration_s=duration_s, casting=ready.casting)
    metrics = measure(trace, plan)
    if pictures is not None:
        draw_tour(trace, metrics, trace.true_floor or plan, pictures / f"{seed}.png")
    problems = [*metrics.failures, *metrics.first_errors, *find_broken_rules(trace, metrics, seen)]
    return Outcome(what, counted_shares(metrics)[0].chain_connected, *count_goals(trace, ready, seen), problems)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("floors", nargs="*", type=Path, help="files of floors or buildings; default: nine of our own")
    parser.add_argument("--missions", type=int, default=15)
    parser.add_argument("--first", type=int, default=0, help="the first seed")
    parser.add_argument("--pictures", type=Path, help="a folder for the tracks of each mission")
    options = parser.parse_args()
    floors = [str(one.resolve()) for one in options.floors]
    found = []
    seeds = range(options.first, options.first + options.missions)
    outcomes = run_seeds(lambda seed: run_mission(seed, floors, pictures=options.pictures), seeds)
    for seed, one in zip(seeds, outcomes, strict=True):
        print(f"{seed}: {one.what}: {100 * one.contact:.1f} %", *one.problems, sep="\n    ", flush=True)
        found.append(one)
    goals = sum(one.goals for one in found)
    given_up = sum(one.given_up for one in found)
    broken = sum(bool(one.problems) for one in found)
    print(
        f"{100 * mean(one.contact for one in found):.1f} % in contact. {broken} of {len(found)} missions broke a rule."
    )
    print(f"The person gave up {given_up} of the {goals} goals that the team could have covered.")
    return int(broken > 0 or 5 * given_up > goals)


if __name__ == "__main__":
    raise SystemExit(main())
