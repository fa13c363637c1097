"""Campaign: a person on a tour falls and calls mayday, three times. Does the team name the right room?

    python -m tests.campaigns.maydays --tours 10

The tours are by radio, with the tag on the helmet, on the packaged office floor and in the packaged building. The first
room is judged at the call and 15 s later. The chances are judged twice a second while the person walks, since they
might call at any of these moments.
"""

from __future__ import annotations

import argparse
import random
import tempfile
from bisect import bisect_right
from concurrent.futures import ProcessPoolExecutor
from itertools import product
from pathlib import Path
from statistics import fmean
from typing import NamedTuple

import shapely

import launcher
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.simulate.virtual_team import simulate

LATER_S = 15.0
WALKS_S = (10.0, 18.0)
SURE = 0.8
DOOR_M = 0.15
TOWNHOUSE = Path(launcher.__file__).parent / "scenarios" / "townhouse"
PLACES = {
    "floor": ('map = "office"\nbase.position = [1.5, 14.6]', "start = [5.5, 14.6]", ""),
    "building": (
        f"""storeys.ground.map = "{TOWNHOUSE}/ground.json"
storeys.first = {{ map = "{TOWNHOUSE}/first.json", elevation_m = 3.5 }}
storeys.second = {{ map = "{TOWNHOUSE}/second.json", elevation_m = 7.0 }}
stairs = [{{ ends = [[19, 3, "ground"], [19, 8, "first"]] }}, {{ ends = [[16.5, 8, "first"], [16.5, 3, "second"]] }}]
base.position = [10.0, 5.5]""",
        "start = [13.0, 5.5]\nbarometer = true",
        "climbs = true",
    ),
}


class Answer(NamedTuple):
    """What the team has said at one moment."""

    is_right: bool
    chance: float


class Outcome(NamedTuple):
    """The answers of one tour."""

    at_once: list[Answer]
    later: list[Answer]
    walking: list[Answer]
    contact: float
    failures: tuple[str, ...]


def play(place: str, seed: int, calls: int = 3) -> Outcome:
    """One tour."""
    chance = random.Random(seed)
    times_s = []
    for _ in range(calls):
        times_s.append(round((times_s[-1] + LATER_S if times_s else 3.0) + chance.uniform(*WALKS_S), 1))
    ground, person, robots = PLACES[place]
    with tempfile.TemporaryDirectory() as folder:
        (file := Path(folder, "tour.toml")).write_text(f"""seed = {seed}
{ground}
radio = {{ model = "path-loss", links = "radio" }}
ranging = {{ tag = "helmet", simulated.model = "building" }}
[agent]
{person}
behaviour = "tour"
announces = false
speed_m_s = 1.3
pause_s = 1.0
says = [{", ".join(f'{{ at_s = {at_s}, text = "Help", mayday = true }}' for at_s in times_s)}]
manners.postures = [{", ".join(f'{{ at_s = {at_s}, posture = "lie", for_s = {LATER_S} }}' for at_s in times_s)}]
[robots]
count = 3
speed_m_s = 1.5
{robots}""")
        ready = prepare(file, lambda _: None)
    floor = ready.environment
    trace = simulate(ready.mission, floor, casting=ready.casting, duration_s=times_s[-1] + LATER_S)
    trail = next(one for one in trace.trails if one.role == "tracked_agent")
    told = [(time_s, one) for time_s, one in trace.told_estimates if one.center is not None]

    def answer(at_s: float) -> Answer:
        """By the last report. Somebody in a doorway is in both rooms, and on stairs also in the halls around them."""
        time_s, report = told[bisect_right(told, at_s, key=lambda one: one[0]) - 1]
        truth = trail.position_at(time_s)
        spots = [truth]
        building = floor.building
        if building and (flight := building.flight_of(building.layer_of(truth))):
            spots += [building.place(building.in_frame(truth), storey) for storey in (flight.foot, flight.head)]
        places = {
            (building.name_layer(building.layer_of(spot)) if building else "", name)
            for spot in spots
            for name in [one.name for one in floor.rooms if one.polygon.dwithin(shapely.Point(spot), DOOR_M)] or [""]
        }
        if not report.likely:
            return Answer(("", "") in places, 1.0)
        first = report.likely[0]
        is_right = ((first.name, "") if first.is_flight else (first.storey, first.name)) in places
        return Answer(is_right, first.chance)

    metrics = measure(trace, floor)
    walking = [at_s for at_s, _ in told if at_s > 3.0 and not any(0.0 < at_s - one <= LATER_S for one in times_s)]
    return Outcome(
        [answer(at_s) for at_s in times_s],
        [answer(at_s + LATER_S) for at_s in times_s],
        [answer(at_s) for at_s in walking],
        counted_shares(metrics)[0].chain_connected,
        metrics.failures,
    )


def describe(answers: list[Answer]) -> str:
    """How often the first room was right, and how often among those with a high chance."""
    sure = [one.is_right for one in answers if one.chance >= SURE]
    right = f"{sum(one.is_right for one in answers)} of {len(answers)} right"
    return f"{right}; {len(sure)} with {SURE:.0%} or more, and {sum(sure)} of those right"


def main() -> None:
    """Play the tours, and print the figures."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tours", type=int, default=10, help="on the floor, and as many in the building")
    parser.add_argument("--seed", type=int, default=0, help="of the first tour")
    options = parser.parse_args()
    tours = [*product(PLACES, range(options.seed, options.seed + options.tours))]
    with ProcessPoolExecutor() as pool:
        outcomes = dict(zip(tours, pool.map(play, *zip(*tours, strict=True)), strict=True))
    for place in PLACES:
        own = [one for (where, _), one in outcomes.items() if where == place]
        print(f"{place}: {fmean(one.contact for one in own):.1%} in contact")
        for moment in ("at_once", "later", "walking"):
            print(f"  {moment.replace('_', ' ')}: {describe([told for one in own for told in getattr(one, moment)])}")
    failures = [f"{place}, seed {seed}: {text}" for (place, seed), one in outcomes.items() for text in one.failures]
    raise SystemExit("\n".join(failures) or None)


if __name__ == "__main__":
    main()
