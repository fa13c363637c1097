"""A chain runs over routers on the map, words pass over them, and they are counted in what is measured."""

from __future__ import annotations

from functools import cache
from itertools import pairwise

import pytest

from agents.mission import Mission, Scripted
from agents.peer.composition import Casting
from agents.simulated import ground_truth
from launcher.review.judging.referee import judge
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team.simulation import simulate
from planning.radio.coverage import Coverage
from planning.radio.radio_model import RadioModel
from tests.further import further
from tests.launcher.simulate.virtual_team.floors import SNAKE
from tests.missions import make_mission

ROUTERS = ((4.1, 7.0), (9.1, 1.0), (14.0, 7.5))
"""Round both corners, and one that nobody needs."""


def mission(routers: tuple[tuple[float, float], ...], *, announces: bool) -> Mission:
    return make_mission(
        (1.0, 1.0),
        (1.0, 3.0),
        [(2.0, 1.0)],
        agent_speed_m_s=1.2,
        robot_speed_m_s=2.0,
        announces=announces,
        behaviour=Scripted(goals=((6.5, 4.0), (12.0, 2.0)), pause_s=0.0, start_after_s=1.0),
        radio=RadioModel(model="sight", routers=routers),
    )


@cache
def trace_of(routers: tuple[tuple[float, float], ...], *, announces: bool) -> MissionTrace:
    return simulate(mission(routers, announces=announces), SNAKE, duration_s=20.0)


@pytest.mark.long
@pytest.mark.parametrize("announces", [*further(True), False])
def test_one_robot_and_two_routers_hold_what_needs_two_relays(announces: bool) -> None:
    planner = Casting(mission((), announces=announces), SNAKE).planner()
    assert planner.relays_needed((12.0, 2.0)) == 2
    trace = trace_of(ROUTERS, announces=announces)
    figures = measure(trace, SNAKE)
    assert figures.whole_run.chain_connected is not None
    assert figures.whole_run.chain_connected > 0.97
    assert figures.leading_faults is None
    assert not figures.failures
    assert figures.errors == 0
    last = trace.decisions[-1][1].deployment
    assert last.serves
    names = ["base", "router1", "router2", *(() if announces else ["robot1"]), "agent"]
    assert last.edges == tuple(pairwise(names)), "a router ranges nobody"
    without = measure(trace_of((), announces=announces), SNAKE).whole_run.chain_connected
    assert without is not None
    assert without < 0.9


class WithoutTheFirst(Coverage):
    """The first router has no power."""

    def _count_with(self, routers: object) -> None:
        super()._count_with([router for router in routers if tuple(router) != ROUTERS[0]])


@pytest.mark.long
@pytest.mark.parametrize("announces", [True, *further(False)])
def test_a_router_that_passes_nothing_on_is_named_and_a_robot_takes_its_place(
    monkeypatch: pytest.MonkeyPatch, announces: bool
) -> None:
    monkeypatch.setattr(ground_truth, "Coverage", WithoutTheFirst)
    team = make_mission(
        (1.0, 1.0),
        (1.0, 3.0),
        [(2.0, 1.0), (1.0, 2.0)],
        agent_speed_m_s=1.2,
        robot_speed_m_s=2.0,
        announces=announces,
        behaviour=Scripted(goals=((6.5, 4.0),), pause_s=0.0, start_after_s=1.0),
        radio=RadioModel(model="sight", routers=ROUTERS[:1]),
    )
    trace = simulate(team, SNAKE, duration_s=25.0)
    assert any("router1" in edge for _, decision in trace.decisions for edge in decision.deployment.edges)
    last = trace.decisions[-1][1].deployment
    assert last.serves and last.relays and not any("router1" in edge for edge in last.edges)
    assert (
        sum("no messages arrive via router1" in line.text for _, _, line in trace.logs if line.level == "warning") == 1
    )


@pytest.mark.long
def test_peers_and_referee_agree_on_who_is_joined() -> None:
    trace = trace_of(ROUTERS, announces=True)
    joined = [verdict.chain_connected for _, verdict in judge(trace, SNAKE)]
    figures = measure(trace, SNAKE)
    assert sum(map(bool, joined)) / len(joined) == pytest.approx(figures.whole_run.chain_connected, abs=0.01)
    assert figures.whole_run.team_connected is not None
    assert figures.whole_run.team_connected > 0.9
