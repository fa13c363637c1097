"""Campaign: tours of some scenarios, to compare two versions of the steering on paired seeds.

    python -m tests.campaigns.tours my_tours/*.toml
    python -m tests.campaigns.tours office --seeds 8 --picture breaks.png

The command ends with status 1 if a robot has driven into somebody.
"""

from __future__ import annotations

import argparse
import time
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

import numpy as np
from msgspec import structs

from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
from planning.environment import Environment
from tests.campaigns.tour_tracks import Tour, run_tour

Toured = tuple[str, Environment, Tour]

MARKS = {"person": "red", "ground": "black", "walls": "gold", "lease": "magenta"}
"""The colour of the crosses on a track where a limit binds."""


def run_one(what: tuple[Path, int, float | None]) -> Toured:
    """The tour of a scenario whose seed is raised by the given number, for a duration."""
    file, more, duration_s = what
    begun_s = time.process_time()
    scenario, ground = read_with_map(file)
    scenario = structs.replace(scenario, planning=structs.replace(scenario.planning, motion="steering"))
    ready = prepare(file, lambda _: None, (scenario, ground))
    tour = run_tour(structs.replace(ready.mission, seed=ready.mission.seed + more), ready.casting, duration_s)
    name = f"{file.stem}+{more}" if more else file.stem
    lengths_s = [lasted_s for _, lasted_s in tour.breaks]
    print(f"{name:26} {tour.share:6.1%} {time.process_time() - begun_s:4.0f} s", lengths_s, *tour.touches, flush=True)
    return name, ready.environment, tour


def sum_up(tours: Sequence[Tour]) -> str:
    """The figures of some tours in one line."""
    shares = [one.share for one in tours]
    lengths_s = [lasted_s for one in tours for _, lasted_s in one.breaks]
    walked_m, driven_m = (sum(one.metres(getattr(one.mission, who)) for one in tours) for who in ("persons", "robots"))
    limits = sum((one.limits for one in tours), Counter())
    bound = ", ".join(f"{name} {count / limits.total():.0%}" for name, count in limits.most_common() if name)
    return (
        f"in contact {np.mean(shares):.1%}, at worst {min(shares):.1%}; {sum(one > 2.0 for one in lengths_s)} of "
        f"{len(lengths_s)} breaks above 2 s, the longest {max(lengths_s, default=0.0)} s; "
        f"{walked_m / len(tours):.0f} m walked, {driven_m / max(walked_m, 1e-9):.1f} m driven for each; limits: {bound}"
    )


def draw_breaks(toured: Sequence[Toured], file: Path, count: int = 12, reach_m: float = 7.0) -> None:
    """Draw the longest breaks. A large dot marks the beginning, and the 4 s before it are dotted."""
    from matplotlib.figure import Figure

    breaks = sorted(((one, *at) for at in toured for one in at[2].breaks), key=lambda found: -found[0][1])
    figure = Figure(figsize=(20, 5 * -(-count // 4)), layout="tight")
    for axes, ((at_s, lasted_s), name, floor, tour) in zip(
        figure.subplots(-(-count // 4), 4).flat, breaks, strict=False
    ):
        rate_hz = tour.mission.control_hz
        person = tour.mission.tracked_agent.name
        first, row, last = (max(round(rate_hz * s), 0) for s in (at_s - 4.0, at_s, at_s + min(lasted_s, 6.0)))
        for number, ring in enumerate(floor.rings):
            axes.fill(*ring.T, "0.6" if number else "white")
        for body, track in tour.places.items():
            (line,) = axes.plot(*track[row : last + 1].T, color="red" if body == person else None)
            axes.plot(*track[first : row + 1].T, ":", *track[row], "o", color=line.get_color(), markersize=11)
            axes.text(*track[row], body.removeprefix("robot"), clip_on=True, size=13)
            for state in tour.reports.get(body, [])[first:last:2]:
                if state.driving.limit in MARKS:
                    axes.plot(*state.position, "x", color=MARKS[state.driving.limit], markersize=4)
        x, y = tour.places[person][row]
        axes.set(xlim=(x - reach_m, x + reach_m), ylim=(y - reach_m, y + reach_m), aspect=1, facecolor="0.6")
        axes.set_title(f"{name} at {at_s:.1f} s for {lasted_s} s")
    figure.savefig(file, dpi=80)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("scenarios", nargs="+", help="TOML files, or names of packaged scenarios")
    parser.add_argument("--seeds", type=int, default=1, help="tours of each scenario")
    parser.add_argument("--duration", type=float, help="seconds, instead of the scenario's")
    parser.add_argument("--picture", type=Path, help="draw the longest breaks into this file")
    parser.add_argument("--processes", type=int, default=2)
    options = parser.parse_args()
    try:
        files = [find_scenario(name) for name in options.scenarios]
        work = [(file, more, options.duration) for more in range(options.seeds) for file in files]
        with ProcessPoolExecutor(options.processes) as pool:
            toured = list(pool.map(run_one, work))
    except ScenarioFault as fault:
        parser.error(str(fault))
    print(sum_up([tour for *_, tour in toured]))
    if options.picture is not None:
        draw_breaks(toured, options.picture)
    return int(any(tour.touches for *_, tour in toured))


if __name__ == "__main__":
    raise SystemExit(main())
