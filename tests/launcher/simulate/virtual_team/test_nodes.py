"""A relay that is needed farther on leaves a node behind, and the team reaches farther than its robots do."""

from __future__ import annotations

from itertools import pairwise

import pytest
from msgspec import structs

from agents.mission import Scripted
from agents.peer.composition import Casting
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team.simulation import SimulatedTeam, simulate
from planning.radio.radio_model import RadioModel
from tests.further import further
from tests.launcher.simulate.virtual_team.floors import SNAKE
from tests.missions import make_mission

MISSION = make_mission(
    (1.0, 1.0),
    (1.0, 3.0),
    [(2.0, 1.0)],
    nodes=1,
    agent_speed_m_s=1.2,
    robot_speed_m_s=2.0,
    behaviour=Scripted(goals=((6.5, 4.0), (12.0, 2.0)), pause_s=9.0, start_after_s=1.0),
    radio=RadioModel(model="sight"),
)


@pytest.mark.long
@pytest.mark.parametrize("motion", ["steering", *further("stages")])
def test_one_robot_with_a_node_does_for_two(motion: str) -> None:
    trace = simulate(structs.replace(MISSION, motion=motion), SNAKE, duration_s=24.0)
    assert Casting(MISSION, SNAKE).planner().relays_needed((12.0, 2.0)) == 2
    last = trace.decisions[-1][1].deployment
    assert last.edges == tuple(pairwise(["base", "robot1_node1", "robot1", "agent"]))
    figures = measure(trace, SNAKE)
    assert not figures.failures
    assert figures.whole_run.chain_connected is not None
    assert figures.whole_run.chain_connected > 0.95
    (node,) = trace.routers
    assert [one.name for one in last.nodes] == [node.peer], "the next leader knows"


@pytest.mark.long
def test_a_node_stands_where_the_robot_was() -> None:
    team = SimulatedTeam(MISSION, Casting(MISSION, SNAKE), lambda *_: None)
    team.time.run_until(18.0)
    (place,) = team.peers["robot1"].nodes.values()
    assert SNAKE.line_of_sight(place, (1.0, 1.0))
    assert SNAKE.line_of_sight(place, (6.5, 4.0))
