"""Robots leave others behind only where that is safe, whatever becomes of their messages and whoever stands still."""

from __future__ import annotations

import math
from functools import cache
from random import Random

import networkx
import numpy as np
import pytest

from agents.belief.team.motion_message import end_stage, to_motion
from agents.mission import Mission
from agents.thesis.stages.stage_follower import StageFollower
from agents.thesis.stages.way_back import straight_back
from planning import Environment, PlacementGraph, plan_motion
from planning.scheduling.continuation import assemble
from planning.scheduling.short_stages import shorten
from protocol.messages import OrderedMotion
from tests.agents.thesis.stages.judges import judge_of, precedences_of
from tests.missions import make_mission

RADIUS_M = 0.2
WALLS = [(0.0, 0.0), (9.0, 0.0), (9.0, 6.0), (0.0, 6.0)], [[(2.0, 2.5), (2.0, 3.5), (7.0, 3.5), (7.0, 2.5)]]
"""A hall with a block in the middle: robots lose sight of each other, and meet."""

ROBOTS = ("robot1", "robot2", "robot3", "robot4")
BASE = (0.5, 3.0)


@cache
def team() -> tuple[Mission, Environment, PlacementGraph]:
    environment = Environment(*WALLS)
    mission = make_mission(BASE, (8.5, 3.0), [(1.0, 1.0)] * len(ROBOTS), robot_radius_m=RADIUS_M)
    return mission, environment, PlacementGraph.from_points(environment, radius_m=RADIUS_M)


def plan(chance: Random, connection: str) -> OrderedMotion | None:
    """A certified motion between random places, in short stages; None if there is none."""
    mission, environment, graph = team()

    def places() -> list[tuple[float, float]]:
        found = [BASE]
        while len(found) <= len(ROBOTS):
            place = chance.uniform(0.3, 8.7), chance.uniform(0.3, 5.7)
            apart_m = min(math.dist(place, other) for other in found)
            if apart_m > 0.5 and math.dist(graph.geodesics.nearest(place), place) < 1e-9:
                found.append(place)
        return found

    members = ["base", *ROBOTS]
    motion = plan_motion(
        environment,
        places(),
        places(),
        [0.0] + [RADIUS_M] * len(ROBOTS),
        members=members,
        may_part=False,
        joined=frozenset(members if connection == "team" else ()),
        geodesics=graph.geodesics,
        placements=graph,
    )
    schedule = shorten(motion.schedule, 0.4)
    ordered = to_motion(schedule, plan=0, revision=0, first_stage=0, released=99999, connection=connection)
    return None if judge_of(mission, environment)(ordered) else ordered


@pytest.mark.long
@pytest.mark.parametrize("connection", ["team", "none"])
def test_who_runs_ahead_meets_nobody_and_parts_no_network(connection: str) -> None:
    mission, environment, _ = team()
    farthest = done = 0
    for seed in range(12):
        chance = Random(seed)
        motion = plan(chance, connection)
        if motion is None:
            continue
        precedences = precedences_of(mission, environment)
        followers = {name: StageFollower(name, 1.0, precedences=precedences) for name in ROBOTS}
        places = {way.member: way.waypoints[0] for way in motion.ways}
        for follower in followers.values():
            follower.halt()
            follower.accept(1, motion)
        paces = {name: chance.choice([0.2, 1.0, 1.0]) for name in ROBOTS}
        for _ in range(900):
            for name, follower in followers.items():
                leg = follower.steer(places[name])
                for_s = min(0.1 * paces[name] * chance.choice([0.0, 1.0, 1.0]), leg.lasts_s)
                places[name] = tuple(np.add(places[name], np.multiply(leg.velocity, for_s)).tolist())
                for other, hears in followers.items():
                    if other != name and chance.random() < 0.5:
                        hears.hear(name, follower.progress)
            stages = [follower.progress.finished for follower in followers.values()]
            farthest = max(farthest, max(stages) - min(stages))
            where = np.array([places[member] for member in ("base", *ROBOTS)])
            apart_m = np.hypot(*(where[1:, None] - where[None, 1:]).T)[np.triu_indices(len(ROBOTS), 1)]
            assert apart_m.min() > 2 * RADIUS_M - 1e-6
            if connection == "team":
                assert networkx.is_connected(networkx.from_numpy_array(environment.visibility_matrix(where)))
            if min(stages) == end_stage(motion):
                done += 1
                break
    assert done >= 6
    assert farthest > 4


@pytest.mark.parametrize(
    ("other_x", "stage", "other_stage", "is_free"),
    [(2.0, 5, 0, False), (2.0, 5, 5, True), (-2.0, 0, 0, False), (2.0, 0, 0, True)],
)
def test_a_way_back_reckons_with_robots_that_are_far_behind_or_ahead(other_x, stage, other_stage, is_free):
    """Two robots drive side by side, and the first is pushed across the way of the second."""
    hall = Environment([(-9, -9), (9, -9), (9, 9), (-9, 9)])
    starts = {"base": (0.0, 5.0), "robot1": (0.0, 0.0), "robot2": (other_x, 0.6)}
    steps_m = {"base": 0.0, "robot1": 0.4, "robot2": 0.4}
    pieces = [[[(x + steps_m[name] * m, y) for m in (n, n + 1)] for n in range(7)] for name, (x, y) in starts.items()]
    schedule = assemble([*starts], pieces, RADIUS_M, 1.0)
    motion = to_motion(schedule, plan=0, revision=0, first_stage=0, released=6, connection="none")
    mission = make_mission(starts["base"], (8.0, 8.0), [*starts.values()][1:])
    judge = judge_of(mission, hall)
    finished = {"base": 0, "robot1": stage, "robot2": other_stage}
    x = 0.4 * stage
    assert not judge(motion)
    assert (not judge(straight_back(motion, finished, "robot1", (x, 1.2), (x, 0.0)))) == is_free
