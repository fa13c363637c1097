"""Campaign: one of two Jackals dies, and a person who heeds the advice has to get back into contact.

    python -m tests.campaigns.one_dies [SCENE ...]

Each scene begins with the chain deployed along the person's path from the base station. In every fifth scene, the
person is already on the way home. The inner robot dies in the even scenes, and the outer one in the odd scenes.

The *walk back* is the person's shortest walk to a place that the base station and one well placed robot reach with good
links, by the true radio. The command ends with status 1 if a break lasts more than 8 s longer than that walk.
"""

from __future__ import annotations

import argparse
from functools import cache
from typing import NamedTuple
from unittest.mock import patch

import numpy as np
from msgspec import structs

from agents.belief.links.link_margins import AMPLE_DB, GOOD_DB
from agents.simulated.person.way_come import WayCome
from launcher.describe.scenario_file.fault_timetable import Kill
from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.breaks.chain_breaks import ways_from
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from planning.paths.polyline import length, walk
from planning.radio.coverage import LIVE_SHARE
from tests.yardstick.rows import SCENARIOS

FLOORS = "jackals_floor12", "jackals_narrow31"
SCENES = 20
DIES_S = 3.0
HELD_S = 3.0
LONGEST_S = 35.0
SPARE_S = 8.0
STEP_S = 0.1
STEP_M = 0.5


class Outcome(NamedTuple):
    broken_s: float
    """The time without contact after the death."""
    walk_back_s: float
    trace: MissionTrace


class Floor:
    """One scenario of the yardstick, with its true radio."""

    def __init__(self, name: str):
        self.file = SCENARIOS / f"{name}.toml"
        self.scenario, self.ground = read_with_map(self.file)
        ready = prepare(self.file, lambda _: None, (self.scenario, self.ground))
        self.radio = ready.casting.truth.coverage(ready.mission)
        self.roadmap = ready.casting.roadmap
        self.base = np.array(self.roadmap.team.base_position)
        self.spots = self.roadmap.destinations
        posts = self.roadmap.graph.positions
        radios = [self.base, *posts[self.margins_db(self.base, posts) >= GOOD_DB]]
        self.is_in_reach = np.max([self.margins_db(one, self.spots.places) for one in radios], axis=0) >= GOOD_DB

    def margins_db(self, one, others):
        return self.radio.margins_db(np.broadcast_to(one, others.shape), others)

    def deploy(self, rng):
        """A path (n, 2) from the base station, and the steps of both robots and the person. Each robot is needed."""
        paths = self.roadmap.graph.geodesics
        while True:
            path = paths.path(paths.nearest(self.base), paths.nearest(rng.choice(self.spots.places)))
            path = walk(path, np.arange(0.0, length(path) + STEP_M, STEP_M))
            steps = [0, *np.sort(rng.integers(len(path), size=3))]
            chain = np.array([self.base, *path[steps[1:]]])
            if (
                np.diff(steps).min() * STEP_M >= 3.0
                and not self.roadmap.mouths.contain(chain[1:3]).any()
                and self.radio.margins_db(chain[:-1], chain[1:]).min() >= AMPLE_DB
                and self.radio.direct_shares(chain[[0, 0, 1]], chain[[2, 3, 3]]).max() < LIVE_SHARE
            ):
                return path, steps[1:]

    def walk_back_s(self, person):
        ways_m = self.spots.lengths(self.spots.geodesics.nearest(person))
        return float(ways_m[self.is_in_reach].min()) / self.roadmap.team.person_speed_m_s

    def has_contact(self, team):
        names = dict.fromkeys(("base", "agent", *(name for name, peer in team.peers.items() if peer.runs)))
        places = np.array([team.peers[name].place for name in names])
        shares = self.radio.direct_shares(np.repeat(places, len(places), axis=0), np.tile(places, (len(places), 1)))
        return 1 in ways_from(0, shares.reshape(len(places), -1) >= LIVE_SHARE)


load_floor = cache(Floor)


def simulate_scene(number: int) -> Outcome:
    """Run one scene, until contact has held for some seconds."""
    floor = load_floor(FLOORS[number // 2 % len(FLOORS)])
    path, (inner, outer, person) = floor.deploy(np.random.default_rng(number))
    path = [(x, y) for x, y in path.tolist()]
    scenario = floor.scenario
    come, goal = (path + path[:person:-1], path[3]) if number % 5 == 4 else (path[:person], path[-1])
    scenario = structs.replace(
        scenario,
        agent=structs.replace(scenario.agent, start=path[person], behaviour="script", goals=(goal,)),
        robots=structs.replace(scenario.robots, starts=(path[inner], path[outer])),
    )
    ready = prepare(floor.file, lambda _: None, (scenario, floor.ground))
    breaks_s = []
    walks_s = []

    def remember_way(*arguments):
        way = WayCome(*arguments)
        for place in come:
            way.forward(place)
        return way

    def conduct(team, ends_s):
        team.time.run_until(DIES_S)
        team.faults.cause(Kill(at_s=DIES_S, who=f"robot{1 + number % 2}"))
        walks_s.append(floor.walk_back_s(team.peers["agent"].place))
        while team.time.now_s < min(max(breaks_s, default=DIES_S) + HELD_S, ends_s):
            team.time.run_until(round(team.time.now_s + STEP_S, 6))
            if not floor.has_contact(team):
                breaks_s.append(team.time.now_s)
        return team.time.now_s

    with patch("agents.simulated.person.tracked_agent.WayCome", remember_way):
        trace = simulate(
            ready.mission, ready.environment, casting=ready.casting, duration_s=DIES_S + LONGEST_S, conduct=conduct
        )
    return Outcome(STEP_S * len(breaks_s), walks_s[0], trace)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("scenes", nargs="*", type=int, default=range(SCENES))
    has_failed = False
    for number in parser.parse_args().scenes:
        broken_s, walk_back_s, trace = simulate_scene(number)
        fails = broken_s > SPARE_S + walk_back_s or bool(trace.failed_jobs)
        print(f"scene {number:2}: {broken_s:4.1f} s, walk back {walk_back_s:4.1f} s{'  FAILED' * fails}", flush=True)
        has_failed |= fails
    return int(has_failed)


if __name__ == "__main__":
    raise SystemExit(main())
