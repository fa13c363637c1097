"""What a team could have kept that knew the way: against known answers, and all ways on a small map."""

from __future__ import annotations

from dataclasses import replace
from itertools import product

import numpy as np
import pytest

from launcher.review.trace.leader_terms import LeaderTerms
from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.review.trace.person_trace import PersonTrace
from launcher.simulate.evaluation.head_start import PITCH_M, share_at_most
from launcher.simulate.evaluation.hindsight import STEP_S, Hindsight
from planning.arrays import Floats
from planning.environment import Environment
from planning.placements.placement_graph import PlacementGraph

BASE = (1.0, 1.0)


@pytest.fixture(scope="module")
def corridor() -> PlacementGraph:
    """An L of 10 m and 10 m, 2 m wide: whoever is round the corner needs a robot there."""
    outline = Environment([(0, 0), (10, 0), (10, 10), (8, 10), (8, 2), (0, 2)])
    return PlacementGraph.from_points(outline, 0.2, 2.0)


def trace(agent: Floats, robots: list[tuple[float, float]], duration_s: float) -> MissionTrace:
    """The agent on a way, a place for each second; the robots stand."""
    times_s = np.arange(0.0, duration_s + 0.05, 0.1)
    way = np.column_stack([np.interp(times_s, np.arange(len(agent)), axis) for axis in np.transpose(agent)])
    roles = [("base", "base_station", BASE), *((f"robot{n}", "robot", at) for n, at in enumerate(robots, 1))]
    trails = [Trail(peer, role, 0.2, 1.0, times_s, np.tile(at, (len(times_s), 1))) for peer, role, at in roles]
    trails.insert(1, Trail("agent", "tracked_agent", 0.2, 1.0, times_s, way))
    nothing: LeaderTerms = None  # type: ignore[assignment]
    person = PersonTrace(is_known=True, inside_s=(0.0, np.inf), advised=(), heeded=(), hindered=())
    return MissionTrace(
        tuple(trails),
        (),
        (),
        (),
        (),
        (),
        (),
        (),
        (),
        persons={"agent": person},
        control_hz=10.0,
        planning_period_s=0.5,
        duration_s=duration_s,
        leader_terms=nothing,
    )


def test_a_robot_that_knows_the_way_is_at_the_corner_in_time(corridor: PlacementGraph) -> None:
    way = np.array([(2.0 + t, 1.0) for t in range(8)] + [(9.0, 1.0 + t) for t in range(1, 8)])
    seen = Hindsight(corridor, 1.0)
    assert seen.share(trace(way, [(1.5, 0.5)], 14.0), 0.0) == 1.0
    assert Hindsight(corridor, 0.1).share(trace(way, [(1.5, 0.5)], 14.0), 0.0) < 0.8, "it cannot get there"


def test_without_need_of_a_robot_it_is_everything_and_never_less_than_what_was(corridor: PlacementGraph) -> None:
    beside = np.tile((4.0, 1.0), (9, 1))
    assert Hindsight(corridor, 1.0).share(trace(beside, [(1.5, 0.5)], 8.0), 0.0) == 1.0
    hidden = np.tile((9.0, 9.0), (9, 1))
    assert Hindsight(corridor, 1e-3).share(trace(hidden, [(9.0, 1.0)], 8.0), 0.0) == 1.0, "it stands right"


def test_a_single_robot_does_as_well_as_the_best_of_all_its_ways() -> None:
    """The agent is in one shaft, and then in another: the robot has to change from corner to corner."""
    outline = [(0, 0), (20, 0), (20, 2), (16, 2), (16, 8), (15, 8), (15, 2), (6, 2), (6, 8), (5, 8), (5, 2), (0, 2)]
    floor = Environment(outline)
    graph = PlacementGraph.from_points(floor, 0.2, 3.0)
    way = np.array([(5.5, 7.0)] * 6 + [(15.5, 7.0)] * 7)
    speed_m_s = 2.0
    start = (1.5, 0.5)
    found = Hindsight(graph, speed_m_s).share(trace(way, [start], 12.0), 0.0)
    steps = np.arange(round(12.0 / STEP_S))
    agent = np.column_stack([np.interp(steps * STEP_S, np.arange(13), axis) for axis in way.T])
    base = np.tile(BASE, (len(steps), 1))
    sees = floor.line_of_sight
    arrives = np.ceil(graph.distances_from(start) / speed_m_s / STEP_S)
    best = 0.0
    for first, second, leaves in product(range(len(graph)), range(len(graph)), steps):
        again = max(leaves, arrives[first]) + np.ceil(graph.distances[first, second] / speed_m_s / STEP_S)
        at = np.where(steps >= again, second, first)
        stands = (steps >= again) | ((steps >= arrives[first]) & (steps < leaves))
        places = graph.positions[at]
        best = max(best, float(np.mean(stands & sees(base, places) & sees(places, agent))))
    assert 0.4 < best < 0.9
    assert found >= best - 1e-9


@pytest.mark.parametrize("speed_m_s", [0.5, 1.0, 2.0])
def test_no_team_has_a_chain_before_a_robot_can_see_the_agent(corridor: PlacementGraph, speed_m_s: float) -> None:
    """The edge of what is seen from (9, 9) grazes the corner (8, 2)."""
    mission = trace(np.tile((9.0, 9.0), (31, 1)), [(0.5, 0.5)], 30.0)
    nearest = np.array((8.0 - 1.8 / 7.0, 0.2))  # where that line leaves the robot's free space
    most = share_at_most(mission, 0.0, corridor.environment, corridor.geodesics, speed_m_s)
    late_s = float(np.hypot(*(nearest - 0.5))) / speed_m_s
    assert 30.0 * (1.0 - most) == pytest.approx(late_s, abs=0.5 * STEP_S + 0.5 * PITCH_M / speed_m_s)
    assert Hindsight(corridor, speed_m_s).share(mission, 0.0) <= most


def test_an_agent_whom_the_base_station_sees_has_no_head_start(corridor: PlacementGraph) -> None:
    beside = trace(np.tile((4.0, 1.0), (9, 1)), [(9.0, 9.0)], 8.0)
    assert share_at_most(beside, 0.0, corridor.environment, corridor.geodesics, 1e-3) == 1.0


def test_nor_has_one_whom_a_router_sees(corridor: PlacementGraph) -> None:
    hidden = trace(np.tile((9.0, 9.0), (9, 1)), [(0.5, 0.5)], 8.0)
    router = Trail("router1", "router", 0.0, 0.0, np.zeros(1), np.array([(9.0, 1.0)]))
    for routers, most in (((), 0.0), ((router,), 1.0)):
        assert (
            share_at_most(replace(hidden, routers=routers), 0.0, corridor.environment, corridor.geodesics, 0.1) == most
        )
