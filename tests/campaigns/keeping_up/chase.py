"""Whether one robot keeps up with a walking person, and where it loses its time.

A scenario gives the floor, the walk and the kind of robot. Walls cost no signal, so the robot only has to follow.
A robot that lags *loses* the share of each second by which it drives more slowly than the person can walk. The cause is
the limit of the guard that the robot reports, or else its pilot.
"""

from __future__ import annotations

import argparse
from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import numpy as np
from matplotlib.collections import LineCollection
from matplotlib.figure import Figure
from msgspec import structs

from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from planning.paths.geodesic import GeodesicMap
from tests.figures.table import Table, conclude, judged, percent, seeded

FLOORS = ("large21_as_it_is", "large23", "jackals_floor12_as_it_is", "jackals_narrow31")
SCENARIOS = [Path(__file__).parents[2] / "yardstick" / "scenarios" / f"{name}.toml" for name in FLOORS]

NEAR_M = 6.0
LAGS_M = 4.0
"""A robot has kept up within the first distance along the shortest path, and should hurry beyond the second."""

LEAST_SHARE = 0.55
FARTHEST_M = 15.0
"""The campaign passes if the robot keeps up for this share of all time, and is never farther behind than this."""

BEGINS_S = 3.0
STEP_S = 0.1
"""The samples begin when the team has a leader, and have this spacing."""

TITLES = (
    "floor",
    f"time within {NEAR_M:g} m, %",
    "median distance, m",
    "greatest distance, m",
    "seconds lost, by cause",
)


class Chase(NamedTuple):
    """One run at t times. Positions are true metres in the map frame."""

    walls: np.ndarray
    times_s: np.ndarray
    person: np.ndarray
    robot: np.ndarray
    """(t, 2) each."""
    behind_m: np.ndarray
    causes: np.ndarray
    lost_s: np.ndarray
    """(t,) each."""
    failures: Sequence[str]


def run_chase(file: Path, duration_s: float, added_seed: int = 0) -> Chase:
    """Simulate a scenario with a single robot, whose radio reaches the whole floor."""
    scenario, ground = read_with_map(file)
    scenario = structs.replace(
        scenario,
        seed=scenario.seed + added_seed,
        robots=structs.replace(scenario.robots, count=1),
        radio=structs.replace(scenario.radio, wall_db=0.5, power_dbm=30.0),
        world=structs.replace(scenario.world, radio=structs.replace(scenario.world.radio, wall_db=0.5)),
    )
    ready = prepare(file, lambda _: None, (scenario, ground))
    floor = ready.environment
    paths = GeodesicMap(ready.environment)
    trace = simulate(ready.mission, floor, duration_s=duration_s, casting=ready.casting)
    times_s = np.arange(BEGINS_S, trace.duration_s, STEP_S)
    trails = {one.peer: one for one in trace.trails}
    person, robot = (trails[name].positions_at(times_s) for name in ("agent", "robot1"))
    behind_m = np.array([paths.length(*map(paths.nearest, pair)) for pair in zip(person, robot, strict=True)])
    reported_s, limits = zip(*((at_s, one.driving.limit) for at_s, one in trace.steered["robot1"]), strict=True)
    causes = np.array([limits[row - 1] or "pilot" for row in np.searchsorted(reported_s, times_s)])
    walked_s = np.hypot(*np.gradient(robot, axis=0).T) / scenario.agent.speed_m_s
    lost_s = np.maximum(STEP_S - walked_s, 0.0) * (behind_m > LAGS_M)
    return Chase(floor.walls, times_s, person, robot, behind_m, causes, lost_s, measure(trace, floor).failures)


def _sum_up(name: str, chases: Sequence[Chase]) -> tuple[str, ...]:
    behind_m = np.concatenate([one.behind_m for one in chases])
    lost_s = Counter()
    for one in chases:
        lost_s.update({cause: one.lost_s[one.causes == cause].sum() for cause in set(one.causes)})
    causes = ", ".join(f"{cause} {sum_s:.0f}" for cause, sum_s in lost_s.most_common() if sum_s > 0.5)
    near = percent(np.mean(behind_m < NEAR_M))
    return name, near, f"{np.median(behind_m):.1f}", f"{behind_m.max():.1f}", causes or "none"


def draw(chase: Chase, file: Path) -> None:
    """Draw both tracks and the distance, with a dot wherever the robot loses time. The person's track is black."""
    figure = Figure(figsize=(14, 12), layout="tight")
    plan, graph = figure.subplots(2, height_ratios=(4, 1))
    plan.set_aspect("equal")
    graph.set(xlabel="time, s", ylabel="distance, m")
    plan.add_collection(LineCollection(chase.walls, colors="0.6", linewidths=0.7), autolim=False)
    graph.plot(chase.times_s, chase.behind_m, color="tan")
    for track, colour in ((chase.person, "black"), (chase.robot, "tan")):
        plan.plot(*track.T, color=colour, linewidth=0.8)
        for row in range(0, len(track), round(5.0 / STEP_S)):
            plan.annotate(f"{chase.times_s[row]:.0f}", track[row], color=colour)
    for cause in sorted(set(chase.causes)):
        rows = (chase.causes == cause) & (chase.lost_s > 0.0)
        plan.plot(*chase.robot[rows].T, ".")
        graph.plot(chase.times_s[rows], chase.behind_m[rows], ".", label=cause)
    graph.legend()
    file.parent.mkdir(parents=True, exist_ok=True)
    figure.savefig(file, dpi=90)


def measure_chases(
    scenarios: Sequence[Path], duration_s: float, seeds: Sequence[int], pictures: Path | None = None
) -> Table:
    """A row for each scenario, and one for all. Each seed is added to the scenario's own."""
    rows = []
    failures = []
    chases = []
    for file in scenarios:
        for seed in seeds:
            chases.append(chase := run_chase(file, duration_s, seed))
            failures += seeded(file.stem, seed, chase.failures)
            print(*_sum_up(f"{file.stem} +{seed}", [chase]), *chase.failures, sep=" | ", flush=True)
            if pictures is not None:
                draw(chase, pictures / f"chase-{file.stem}-{seed}.png")
        rows.append(_sum_up(file.stem, chases[-len(seeds) :]))
    behind_m = np.concatenate([one.behind_m for one in chases])
    aims = [
        judged(f"Near for {LEAST_SHARE:.0%}", met=np.mean(behind_m < NEAR_M) >= LEAST_SHARE) + ".",
        judged(f"Never beyond {FARTHEST_M:g} m", met=behind_m.max() <= FARTHEST_M) + ".",
    ]
    note = f"Each floor has {len(seeds)} walk{'s' * (len(seeds) > 1)} of {duration_s:g} s."
    return Table(TITLES, [*rows, _sum_up("all", chases)], [note], failures, aims)


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("scenarios", nargs="*", type=Path, default=SCENARIOS, help="by default, four of the yardstick")
    parser.add_argument("--duration", type=float, default=80.0, help="of each run, in seconds")
    parser.add_argument("--seeds", nargs="+", type=int, default=[0], help="each is added to the scenario's seed")
    parser.add_argument("--pictures", type=Path, help="a folder for the tracks")
    options = parser.parse_args(arguments)
    return conclude(measure_chases(options.scenarios, options.duration, options.seeds, options.pictures))
