"""With a second way the chain outlives any one of its relays, and it shares none with the first."""

from __future__ import annotations

from itertools import combinations

import networkx as nx
import pytest

from agents.mission import Scripted
from launcher.describe.scenario_file.fault_timetable import Kill, Timetable
from launcher.review.judging.report import Metrics, measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team.simulation import simulate
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from tests.further import further
from tests.missions import WHOLE_DEPLOYMENTS, make_mission

CORNER = Environment([(0, 0), (12, 0), (12, 4), (4, 4), (4, 12), (0, 12)], name="corner")
STARTS = [(2.0, 9.0), (3.0, 9.0)]


def run(
    redundancy: int, lost: str = "", routers: tuple[tuple[float, float], ...] = (), motion: str = "steering"
) -> tuple[MissionTrace, Metrics]:
    """Somebody walks round a corner, and stays there. Then a robot fails for good."""
    mission = make_mission(
        (1.0, 11.0),
        (3.0, 7.0),
        STARTS,
        redundancy=redundancy,
        robot_speed_m_s=1.5,
        behaviour=Scripted(goals=((8.0, 1.5),), start_after_s=1.0),
        radio=RadioModel(routers=routers),
        motion=motion,
        **(WHOLE_DEPLOYMENTS if redundancy == 1 else {}),
    )
    faults = Timetable(faults=(Kill(at_s=9.5, who=lost),)) if lost else None
    trace = simulate(mission, CORNER, duration_s=11.5, faults=faults)
    return trace, measure(trace, CORNER)


def ways_in_the_end(trace: MissionTrace) -> int:
    """How many ways lead from base station to agent, none with a relay of another, by true lines of sight."""
    places = {trail.peer: trail.positions[-1] for trail in (*trace.trails, *trace.routers)}
    sees = ((a, b) for a, b in combinations(places, 2) if CORNER.line_of_sight(places[a], places[b]))
    return int(nx.node_connectivity(nx.Graph(sees), "base", "agent"))


@pytest.mark.long
@pytest.mark.parametrize("motion", ["steering", *further("stages")])
def test_the_chain_outlives_its_relay(motion: str) -> None:
    trace, figures = run(2, motion=motion)
    last = trace.decisions[-1][1].deployment
    (relay,) = last.relays
    assert {relay.robot, *last.second} == {"robot1", "robot2"}
    assert ways_in_the_end(trace) == 2
    assert figures.two_ways is not None
    assert figures.whole_run.chain_connected is not None
    assert 0.9 < figures.two_ways <= figures.whole_run.chain_connected
    _, bereft = run(2, relay.robot, motion=motion)
    assert not bereft.chain_breaks
    trace, figures = run(1, motion=motion)
    assert ways_in_the_end(trace) == 1
    assert figures.two_ways is None


@pytest.mark.long
def test_a_router_can_be_either_way() -> None:
    trace, _ = run(2, routers=((3.5, 3.5),))
    last = trace.decisions[-1][1].deployment
    assert [router.name for router in last.routers] == ["router1"]
    assert not last.relays
    assert len(last.second) == 1
    assert ways_in_the_end(trace) == 2
