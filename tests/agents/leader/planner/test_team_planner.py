"""The planning job: whichever policy chooses the goals, these hold."""

from dataclasses import replace

import numpy as np
import pytest
from msgspec import structs

from agents.belief.locating.target_set import TargetSet
from agents.core.plug_ins import PolicyChoice
from agents.peer.planners import planner_for
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.world.world import World
from protocol.messages import Placement, Plan
from tests.agents.leader.planner.plans import cast, plan
from tests.agents.thesis.stages.planned_motions import BASE, HALL, check_certified, stand
from tests.missions import WHOLE_DEPLOYMENTS
from tests.plan_requests import make_request

ROOM = ((10.0, 11.0),)


@pytest.fixture(params=[{}, WHOLE_DEPLOYMENTS], ids=["foresight", "deployments"])
def team(request):
    return cast(**request.param)


def test_what_leads_to_the_goals_is_not_planned_again(team):
    onset = stand(BASE, robot1=(7.0, 1.0))
    result = plan(team, onset, ROOM)
    assert result.failure == "" and result.plan.serves
    goals = {place.robot: place.position for place in result.plan.placements}
    assert result.motion.option.goals == goals
    result = plan(team, onset, ROOM, previous=result.plan)  # the second plan knows who the relay is
    goals = {place.robot: place.position for place in result.plan.placements}
    again = plan(team, onset, ROOM, previous=result.plan, heading=goals)
    assert again.motion is None
    assert again.plan.edges == result.plan.edges


def test_a_chain_does_without_dead_links_as_long_as_there_is_another(team):
    onset = stand(BASE, robot1=(9.0, 2.0), robot2=(5.0, 2.0), robot3=(4.0, 3.0))
    usual = plan(team, onset, ROOM).plan
    assert len(usual.relays) == 1
    dead = ((BASE, usual.relays[0].position),)
    for previous in (None, usual):
        found = plan(team, onset, ROOM, previous=previous, links={"dead": dead}).plan
        stops = np.array([BASE, *(relay.position for relay in found.relays), *ROOM])
        assert found.serves and LinkModel(HALL, dead=dead).direct(stops[:-1], stops[1:]).all()
    around = [(BASE[0] + 0.05 * np.cos(angle), BASE[1] + 0.05 * np.sin(angle)) for angle in np.arange(0.0, 6.3, 0.3)]
    assert plan(team, onset, ROOM, links={"dead": tuple((BASE, place) for place in around)}).plan == usual


def test_how_long_the_agent_is_certain_to_be_seen(team):
    """In the corridor everything is in sight of the base but the room above; its door is 7 m and 14 s from here."""
    for lead_s in (0.0, 2.0):
        result = plan(team, stand(BASE, robot1=(2.0, 1.0)), [(1.0, 3.5)], lead_s=lead_s)
        assert result.in_sight_s == pytest.approx(np.hypot(8.0 - 1.0, 4.0 - 3.5) / 0.5 - lead_s, abs=0.2)
    result = plan(team, stand(BASE), [(1.0, 3.5)], links={"max_length_m": 4.5})
    assert result.in_sight_s == pytest.approx((4.5 - 2.5) / 0.5), "sooner than that it is out of reach"


@pytest.mark.parametrize("settings", [{}, WHOLE_DEPLOYMENTS])
def test_of_an_agent_that_is_only_measured_no_sight_is_promised_but_how_long_it_lasts(settings):
    team = cast(announces=False, **settings)
    onset = stand(BASE, robot1=(2.0, 1.0), robot2=(2.0, 2.0))
    samples = ((1.0, 3.5), (1.5, 3.5), (1.5, 3.0), (1.0, 3.0))
    near = TargetSet(0.0, samples[0], samples, (), 0.25, 0.0)
    door = float(np.hypot(8.0 - 1.5, 4.0 - 3.5))
    assert plan(team, onset, region=near, lead_s=1.0).in_sight_s == pytest.approx(door / 0.5 - 1.0, abs=0.2)
    result = plan(team, onset, region=TargetSet(0.0, (10.0, 11.0), ((10.0, 11.0), (10.5, 11.0)), (), 0.25, 0.0))
    assert result.failure == "" and result.motion.motion.connection == "team"
    assert "agent" not in {way.member for way in result.motion.motion.ways}
    check_certified(result.motion.motion, HALL, None)
    assert plan(team, onset).in_sight_s == 0.0


def test_who_says_that_it_is_where_none_can_be_is_left_out_and_keeps_nobody(team):
    """Off the map, or deep in a wall; so near to a wall that its disc reaches into it, it leaves the wall first."""
    places = {"robot1": (2.0, 0.1), "robot2": (1e7, -1e7)}
    spare = Placement(robot="robot1", position=(-9.0, -9.0), spare=True)
    before = Plan(placements=(spare,), edges=(("base", "agent"),), cost=1.0, relays_needed=0)
    relay = structs.replace(before, placements=(structs.replace(spare, spare=False),))
    for previous, others in ((None, ()), (before, ((4.0, 3.0),)), (relay, ((4.0, 3.0), (4.5, 3.0)))):
        lost = {"robot3": np.array([(-50.0, 1.0), *others])}
        result = plan(team, stand(BASE, **places), ROOM, previous=previous, lost=lost)
        assert result.failure == "" and result.motion is not None
        assert [place.robot for place in result.plan.placements] == ["robot1"]
        assert HALL.inflated(0.2).contains([place.position for place in result.plan.placements]).all()
        ways = {way.member: way for way in result.motion.motion.ways}
        assert "robot2" not in ways and ("robot3" in ways) == bool(others)
        assert ways["robot1"].waypoints[0] == places["robot1"]
        assert ways["robot1"].waypoints[1] == pytest.approx((2.0, 0.2))
        assert not others or set(ways["robot3"].waypoints) == set(others)
        assert result.left_out == {"robot2": (1e7, -1e7)}
    nobody = plan(team, stand(BASE, robot2=(1e7, -1e7)), ROOM)
    assert nobody.motion is None and nobody.left_out == {"robot2": (1e7, -1e7)}


def test_goals_keep_apart_from_each_other_and_from_the_lost(team):
    lost = {"robot3": np.array([(9.5, 4.5), (9.8, 4.2)])}
    result = plan(team, stand(BASE, robot1=(7.0, 1.0), robot2=(7.0, 2.0)), ROOM, lost=lost)
    assert result.failure == ""
    places = [*(place.position for place in result.plan.placements), *map(tuple, lost["robot3"].tolist())]
    for index, one in enumerate(places[:2]):
        for other in places[index + 1 :]:
            assert np.hypot(one[0] - other[0], one[1] - other[1]) > 0.4


def test_the_planner_of_a_revised_world_plans_on_that_one(team):
    """The room above has got a wall with a door at its right, so that only positions there see into it."""
    outline = [(0, 0), (20, 0), (20, 4), (12, 4), (12, 12), (8, 12), (8, 4.2), (11, 4.2), (11, 4), (0, 4)]
    world = World(Environment(outline), BASE, revision=(1, 1))
    request = make_request(team, stand(BASE, robot1=(10.0, 1.0)), ROOM, links={"sight": world.free})
    result = planner_for(team.roadmap.on(world)).plan(replace(request, world=world))
    (relay,) = result.plan.relays
    assert result.plan.serves and world.free.line_of_sight(relay.position, ROOM[0])
    assert not world.free.line_of_sight((10.0, 1.0), ROOM[0])


def test_the_own_planner_stands_behind_the_same_seam_as_any_policy():
    onset = stand(BASE, robot1=(7.0, 1.0), robot2=(2.0, 2.0))
    named = cast(policy=PolicyChoice(policy="foresight"))
    assert plan(named, onset, ROOM).plan == plan(cast(), onset, ROOM).plan
