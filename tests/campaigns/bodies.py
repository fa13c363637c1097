"""Campaign: how well teams with inexact, slow bodies hold the chain, beside the same teams with exact discs.

    python -m tests.campaigns.bodies office room3 maze --seeds 20 --seconds 120
    python -m tests.campaigns.bodies ../shared/maps/grids/nav2_depot.yaml --places 2,2,4,2

The agent wanders as fast as the robots drive, and tells nothing. There is one robot more than the map can need. The
robots of the second kind have two driven wheels, 2 cm of noise, jumps of 10 cm and a bound of 15 cm. Bodies are judged
by where they truly are. It ends with status 1 if robots overlapped or drove into the agent.
"""

from __future__ import annotations

import argparse
import json
import sys
from collections.abc import Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass
from functools import cache
from itertools import pairwise
from multiprocessing import get_context
from pathlib import Path
from statistics import fmean
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

import networkx
import numpy as np
from numpy.typing import NDArray

from launcher.describe.scenario_file.preparation import Preparation, prepare
from launcher.review.judging.report import Metrics, measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from protocol.messages import Point

PLACES: Final[dict[str, tuple[Point, Point]]] = {
    "office": ((1.5, 11.0), (4.5, 10.5)),
    "room3": ((10.0, 36.0), (14.0, 36.0)),
    "maze": ((1.5, 2.0), (6.0, 2.0)),
}
"""Where base station and agent start on maps that come with Sightline."""

BODIES: Final = {
    "exact": {"body": "disc"},
    "wheeled": {"body": "differential", "pose_error_m": 0.15, "pose_noise_m": 0.02, "pose_jump_m": 0.1},
}
"""What the scenario says of each kind."""

SAMPLE_S: Final = 0.5
"""Time between two looks at who sees whom and who moves."""

STILL_M: Final = 0.01
"""A robot that gets on by less in that time stands."""


class Team(NamedTuple):
    """What decides on a mission besides its seed."""

    map_name: str
    places: tuple[Point, Point]
    """Of base station and agent."""
    bodies: str
    robots: int
    behaviour: str = "wander"
    radio: str = "ideal"


def keys(table: Mapping[str, object]) -> str:
    """Lines of TOML: it writes such values as JSON does."""
    return "".join(f"{key} = {json.dumps(value)}\n" for key, value in table.items())


@cache
def ready(team: Team) -> Preparation:
    """The mission of a team, checked; one for each process."""
    base, agent = team.places
    scenario = {
        "": {"name": "bodies", "map": team.map_name},
        "base": {"position": base},
        "agent": {"start": agent, "behaviour": team.behaviour, "speed_m_s": 1.0, "announces": False},
        "robots": {"count": team.robots, "speed_m_s": 1.0, **BODIES[team.bodies]},
        "radio": {"model": team.radio},
    }
    with TemporaryDirectory() as folder:
        file = Path(folder) / "bodies.toml"
        file.write_text("".join((f"[{name}]\n" if name else "") + keys(table) for name, table in scenario.items()))
        return prepare(file, lambda _: None)


def with_one_more(team: Team) -> Team:
    """The team with one robot more than its map can need."""
    return team._replace(robots=1 + ready(team).casting.planner().most_relays_needed())


@dataclass(frozen=True)
class Result:
    """What came of a mission."""

    metrics: Metrics
    idle_s: float
    """Longest time in which the chain was broken and no robot moved."""


def run_one(what: tuple[Team, int, float]) -> Result:
    """Run the mission of a team and a seed."""
    team, seed, seconds = what
    prepared = ready(team)
    trace = simulate(prepared.mission, prepared.environment, duration_s=seconds, seed=seed, casting=prepared.casting)
    return Result(measure(trace, prepared.environment), longest_idle_s(trace, prepared.environment))


def longest_idle_s(trace: MissionTrace, environment: Environment) -> float:
    """The longest time in which base station and agent were not joined and no robot moved, after the first plan."""
    begins_s = trace.decisions[0][0] if trace.decisions else trace.duration_s
    times_s = np.arange(begins_s, trace.duration_s, SAMPLE_S)
    tracks = np.stack(
        [
            np.stack([np.interp(times_s, trail.times_s, trail.positions[:, axis]) for axis in (0, 1)], axis=1)
            for trail in sorted(trace.trails, key=lambda trail: ROLES.index(trail.role))
        ],
        axis=1,
    )
    longest_s = idle_s = 0.0
    for before, now in pairwise(tracks):
        moved_m = np.hypot(*(now - before)[1:-1].T).max(initial=0.0)
        idle_s = idle_s + SAMPLE_S if moved_m < STILL_M and not is_joined(environment, now) else 0.0
        longest_s = max(longest_s, idle_s)
    return longest_s


def is_joined(environment: Environment, places: NDArray[np.float64]) -> bool:
    """Whether lines of sight join the first place to the last, over any others."""
    network = networkx.from_numpy_array(environment.visibility_matrix(places))
    return bool(networkx.has_path(network, 0, len(places) - 1))


def row(team: Team, results: Sequence[Result]) -> str:
    """A line of the table."""
    runs = [result.metrics for result in results]
    chains = [100.0 * run.since_first_deployment.chain_connected for run in runs if run.since_first_deployment]
    contacts = [
        sum(contact.episodes for run in runs for contact in kind(run))
        for kind in (lambda run: run.overlaps, lambda run: run.robot_drove, lambda run: run.agent_walked)
    ]
    driven_m, walked_m = (sum(getattr(run, key) for run in runs) for key in ("total_distance_m", "agent_distance_m"))
    return HEAD.format(
        Path(team.map_name).stem,
        team.bodies,
        team.robots,
        f"{fmean(chains):.1f}",
        f"{min(chains):.1f}",
        *contacts,
        f"{driven_m / walked_m:.1f}",
        f"{max(result.idle_s for result in results):.1f}",
    )


ROLES: Final = ("base_station", "robot", "tracked_agent")

HEAD: Final = "{:<14} {:<6} {:>6} {:>7} {:>7} {:>8} {:>6} {:>7} {:>9} {:>6}"


def main() -> None:
    """Entry of the command."""
    parser = argparse.ArgumentParser(prog="python -m tests.campaigns.bodies", description="Discs and wheels.")
    parser.add_argument("maps", nargs="*", default=list(PLACES), help="names or files of maps; default: %(default)s")
    parser.add_argument("--places", help="of base station and agent on maps given as files: X,Y,X,Y")
    parser.add_argument("--seeds", type=int, default=20, help="missions of each kind on each map")
    parser.add_argument("--first", type=int, default=0, help="the first seed")
    parser.add_argument("--seconds", type=float, default=120.0, help="duration of a mission")
    parser.add_argument("--processes", type=int, default=2)
    parser.add_argument("--bodies", nargs="+", choices=list(BODIES), default=list(BODIES))
    options = parser.parse_args()
    print(
        HEAD.format(
            "map", "bodies", "robots", "chain %", "worst %", "overlaps", "drove", "walked", "driven/m", "idle s"
        ),
        flush=True,
    )
    failed = False
    with ProcessPoolExecutor(options.processes, get_context("spawn")) as pool:
        for map_name in options.maps:
            if map_name in PLACES:
                few = Team(map_name, PLACES[map_name], "exact", 1)
            else:
                x, y, u, v = map(float, options.places.split(","))
                few = Team(str(Path(map_name).resolve()), ((x, y), (u, v)), "exact", 1)
            enough = with_one_more(few)
            for bodies in options.bodies:
                team = enough._replace(bodies=bodies)
                seeds = range(options.first, options.first + options.seeds)
                results = list(pool.map(run_one, [(team, seed, options.seconds) for seed in seeds]))
                print(row(team, results), flush=True)
                failed = failed or any(result.metrics.overlaps or result.metrics.robot_drove for result in results)
    sys.exit(int(failed))


if __name__ == "__main__":
    main()
