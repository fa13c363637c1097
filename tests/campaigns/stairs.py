"""Campaign: tours over real buildings and their own stairs, by radio, with four robots that climb.

    SIGHTLINE_DATA=... python -m tests.campaigns.stairs --seeds 2 --picture storeys.png
    python -m tests.campaigns.stairs townhouse --no-barometer

The person walks to a random place on another storey, again and again. The command ends with status 1 if a mission has
failed, as by a fall or a touch.
"""

from __future__ import annotations

import argparse
import tempfile
from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import numpy as np

import launcher
from agents.simulated.person.drawing_places import draw_places
from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import Metrics, measure
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from planning.building import Building
from planning.environment import Environment
from planning.map_files.map_file import read_map
from planning.paths.geodesic import GeodesicMap
from tests.figures.staying import keep_staying
from tests.places import SHARED

REAL = SHARED / "maps" / "storeys" / "developed"


class Site(NamedTuple):
    """A building, and where base station and person are at first: metres, on the storey that is listed first."""

    file: Path
    base: tuple[float, float]
    start: tuple[float, float]


SITES = {
    "institute": Site(REAL / "AC11-Institute-Var-2-IFC.ifc", (21.0, 3.0), (21.0, 8.0)),
    "office": Site(REAL / "20160414office_model_CV2_fordesign.ifc", (16.0, 16.0), (18.0, 12.5)),
    "duplex": Site(REAL / "duplex.ifc", (2.8, -15.8), (7.3, -13.3)),
    "townhouse": Site(Path(launcher.__file__).parent / "scenarios" / "storeys.toml", (10.0, 5.5), (14.8, 5.5)),
}

MARKS = {"person": "red", "stairs": "blue", "ground": "black", "scan": "green", "walls": "gold", "lease": "magenta"}
"""The colour of the crosses on a track where a limit binds."""


class Outcome(NamedTuple):
    name: str
    building: Building
    trace: MissionTrace
    metrics: Metrics
    staying: float
    """The share of contact that robots would have had by staying where they started."""

    @property
    def contact(self) -> float:
        return counted_shares(self.metrics)[0].chain_connected

    @property
    def longest_hold_s(self) -> float:
        """The longest time for which the person stayed within 2 m of one place. They rest for 1 s at a goal."""
        (trail,) = (one for one in self.trace.trails if one.role == "tracked_agent")
        from_above = [self.building.in_frame(one) for one in trail.positions.tolist()]
        places = np.column_stack([from_above, self.building.elevations_m(trail.positions)])
        has_left = (np.linalg.norm(places[begin:] - place, axis=1) > 2.0 for begin, place in enumerate(places))
        steps = max(int(np.argmax(np.append(one, True))) for one in has_left)
        return steps * float(np.median(np.diff(trail.times_s)))

    def flights_taken(self, role: str) -> list[int]:
        """How often each body of a role has come onto a storey other than its last."""
        layers = (self.building.layers_of(one.positions) for one in self.trace.trails if one.role == role)
        return [int(np.count_nonzero(np.diff(own[own < len(self.building.storeys)]))) for own in layers]


def write_tour(folder: Path, name: str, seed: int, *, barometer: bool, robots: int = 4) -> Path:
    """The scenario of a tour. The building is read once into the folder."""
    site = SITES[name]
    plan = folder / f"{name}.json"
    if not plan.is_file():
        is_scenario = site.file.suffix == ".toml"
        (read_with_map(site.file)[1].environment if is_scenario else read_map(Path(f"{site.file}#all"))).save(plan)
    goals = _draw_goals(read_map(plan).inflated(0.36), site.start, np.random.default_rng(seed))
    file = folder / f"{name}_{seed}.toml"
    file.write_text(f"""map = "{plan.name}"
seed = {seed}
base.position = {[*site.base]}
radio = {{ model = "path-loss", links = "radio" }}
ranging = {{ tag = "helmet", simulated.model = "building" }}
[agent]
start = {[*site.start]}
behaviour = "script"
goals = {goals}
pause_s = 1.0
announces = false
speed_m_s = 1.3
radius_m = 0.17
barometer = {str(barometer).lower()}
[robots]
count = {robots}
climbs = true
speed_m_s = 1.5
radius_m = 0.17
body = "differential"
scanner = true
pose_noise_m = 0.02
""")
    return file


def _draw_goals(free: Environment, start: tuple[float, float], chance: np.random.Generator) -> list[list]:
    """Places on the storeys that can be reached, each on another storey than the one before."""
    building = free.building
    places = draw_places(free, chance, 500)
    paths = GeodesicMap(free)
    places = places[np.isfinite(paths.lengths(paths.nearest(start), places))]
    layers = building.layers_of(places)
    storey = 0
    goals = []
    for _ in range(12):
        storey = int(chance.choice([one for one in np.unique(layers) if storey != one < len(building.storeys)]))
        x, y = building.in_frame(chance.choice(places[layers == storey]).tolist())
        goals.append([round(x, 2), round(y, 2), building.storeys[storey].name])
    return goals


def play(file: Path, duration_s: float) -> Outcome:
    ready = prepare(file, lambda _: None)
    floor = ready.environment
    trace = simulate(ready.mission, floor, duration_s=duration_s, casting=ready.casting)
    return Outcome(file.stem, floor.building, trace, measure(trace, floor), keep_staying(trace, floor))


def tell(one: Outcome) -> str:
    limits = Counter(state.driving.limit for states in one.trace.steered.values() for _, state in states)
    bound = ", ".join(f"{name} {count / limits.total():.0%}" for name, count in limits.most_common() if name)
    breaks_s = [round(each.lasted_s, 1) for each in one.metrics.chain_breaks]
    estimate = one.metrics.estimate
    return (
        f"{one.name}: in contact {one.contact:.1%} ({one.staying:.0%} with robots that stay), breaks {breaks_s} s; "
        f"longest hold {one.longest_hold_s:.0f} s; "
        f"flights: person {one.flights_taken('tracked_agent')[0]}, robots {one.flights_taken('robot')}; right storey "
        f"{estimate.right_storey:.0%}, inside the set {estimate.contained:.1%}; limits: {bound}"
    ) + "".join(f"\n  FAILED: {text}" for text in (*one.metrics.failures, *one.metrics.first_errors))


def draw(outcomes: Sequence[Outcome], file: Path) -> None:
    """Draw everybody's height over time with the breaks of contact, and their tracks from above."""
    from matplotlib.figure import Figure

    figure = Figure(figsize=(20, 5 * len(outcomes)), layout="tight")
    rows = figure.subplots(len(outcomes), 2, width_ratios=(2, 1), squeeze=False)
    for one, (heights, above) in zip(outcomes, rows, strict=True):
        building = one.building
        for number, trail in enumerate(one.trace.trails):
            colour = "red" if trail.role == "tracked_agent" else None
            lift_m = 0.12 * number
            heights.plot(trail.times_s, building.elevations_m(trail.positions) + lift_m, color=colour, label=trail.peer)
            above.plot(*np.array([building.in_frame(place) for place in trail.positions]).T, color=colour)
            for time_s, state in one.trace.steered.get(trail.peer, ())[::3]:
                if (mark := MARKS.get(state.driving.limit)) is not None:
                    heights.plot(time_s, building.elevations_m([state.position]) + lift_m, "x", color=mark, ms=4)
        for each in one.metrics.chain_breaks:
            heights.axvspan(each.at_s, each.at_s + each.lasted_s, color="0.85")
        heights.set(title=one.name, xlabel="s", ylabel="m")
        heights.legend()
        above.set_aspect(1)
    figure.savefig(file, dpi=80)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("buildings", nargs="*", help=f"of {', '.join(SITES)}; default: the three real ones")
    parser.add_argument("--seeds", type=int, default=1, help="tours in each building")
    parser.add_argument("--first-seed", type=int, default=0)
    parser.add_argument("--duration", type=float, default=90.0, help="seconds")
    parser.add_argument("--no-barometer", action="store_true")
    parser.add_argument("--picture", type=Path, help="draw the tours into this file")
    parser.add_argument("--folder", type=Path, help="keep the buildings and the scenarios here, and use them again")
    options = parser.parse_args()
    outcomes = []
    names = options.buildings or [*SITES][:3]
    if missing := [name for name in names if name not in SITES or not SITES[name].file.is_file()]:
        parser.error(f"no such building: {', '.join(missing)}; set SIGHTLINE_DATA to the folder that has the real ones")
    with tempfile.TemporaryDirectory() as temporary:
        (folder := options.folder or Path(temporary)).mkdir(parents=True, exist_ok=True)
        for seed in range(options.first_seed, options.first_seed + options.seeds):
            for name in names:
                outcomes.append(
                    play(write_tour(folder, name, seed, barometer=not options.no_barometer), options.duration)
                )
                print(tell(outcomes[-1]), flush=True)
    shares = [one.contact for one in outcomes]
    print(f"in contact {np.mean(shares):.1%}, at worst {min(shares):.1%}")
    if options.picture is not None:
        draw(outcomes, options.picture)
    return int(any(one.metrics.failures or one.metrics.errors for one in outcomes))


if __name__ == "__main__":
    raise SystemExit(main())
