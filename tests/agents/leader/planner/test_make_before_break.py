"""A robot leaves an agent's only measured route for no predicted link, and returns if it has broken that route."""

from dataclasses import replace

import pytest

from agents.belief.links.link_margins import GoodRoute, LinkFailure
from agents.belief.links.silences import Unheard
from agents.belief.tracking.target import Target
from agents.leader.drives.kept_links import find_break
from agents.leader.drives.ties import find_ties
from agents.leader.planner.going_back import go_back
from agents.leader.planner.leash import hold_on_leash
from agents.peer.composition import Casting
from agents.policies.assignment import assign
from agents.policies.robot_modes import Mode
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from tests.agents.belief.links.measured_team import MeasuredTeam
from tests.agents.thesis.stages.planned_motions import stand
from tests.missions import make_mission
from tests.plan_requests import make_request

RING = Environment([(0, 0), (24, 0), (24, 14), (0, 14)], [[(3, 3), (3, 11), (21, 11), (21, 3)]])
BASE = (12.0, 1.5)
CORNER = (22.5, 12.5)
AGENT = (6.0, 12.5)

ONLY_ROUTE = {"base robot1": 25.0, "base robot2": 40.0, "robot1 agent": 10.0}
GONE_DB = -20.0

LEAVES = assign("robot1", Mode.AT_POST, (16.0, 1.5))
MOVES_UP = assign("robot1", Mode.AT_POST, (15.0, 12.5))


def cast(speed_m_s):
    """The model takes the ring's core for a thin wall, so it predicts links through it."""
    radio = RadioModel(model="path-loss", links="radio", wall_db=5.0)
    mission = make_mission(BASE, AGENT, [CORNER, (10.0, 1.5)], radio=radio, robot_speed_m_s=speed_m_s)
    return Casting(mission, RING)


@pytest.fixture(scope="module", params=[0.3, 2.0], ids=["slow", "fast"])
def team(request):
    return cast(request.param)


@pytest.fixture
def ask(team):
    watch = MeasuredTeam(team.roadmap.team)
    watch.places |= {"robot1": CORNER, "robot2": (10.0, 1.5)}

    def ask(for_s, links_db, robot1=CORNER, agent=AGENT, **known):
        margins = watch.measure(for_s, links_db, robot1=robot1)
        return make_request(team, stand(BASE, **watch.places), [agent], margins=margins, time_s=watch.now_s, **known)

    return ask


def leash(team, request, task):
    return hold_on_leash(team.roadmap, request, [task], ())[0]


@pytest.mark.parametrize(
    ("links_db", "stays"),
    [
        (ONLY_ROUTE, True),
        (ONLY_ROUTE | {"robot2 agent": 6.0}, True),
        (ONLY_ROUTE | {"robot2 agent": 9.0}, False),
        ({}, False),
    ],
    ids=["only route", "other is weak", "other is good", "nothing is measured"],
)
def test_a_robot_drives_away_only_for_a_measured_route(team, ask, links_db, stays):
    request = ask(3.0, links_db)
    held = leash(team, request, LEAVES)

    assert (held.reason == "keeps the only measured route to the person") == stays
    assert held.goal == pytest.approx(CORNER if stays else LEAVES.goal, abs=0.01)
    assert (find_break(team.roadmap, request, {"robot1": LEAVES.goal}) is not None) == stays


@pytest.mark.parametrize(("margin_db", "stays"), [(10.0, True), (40.0, False)])
def test_a_tied_robot_rounds_a_corner_only_on_an_ample_link(team, ask, margin_db, stays):
    """Its path to the agent hardly grows there."""
    request = ask(3.0, ONLY_ROUTE | {"robot1 agent": margin_db})
    assert (find_break(team.roadmap, request, {"robot1": (22.5, 9.5)}) is not None) == stays


def test_a_tied_robot_may_move_up_and_an_order_overrules_its_tie(team, ask):
    request = ask(3.0, ONLY_ROUTE)
    assert leash(team, request, MOVES_UP) == MOVES_UP
    assert leash(team, replace(request, sent={"robot1": LEAVES.goal}), LEAVES) == LEAVES


@pytest.mark.parametrize(("margin_db", "stays"), [(10.0, True), (20.0, False)])
def test_a_robot_does_not_search_for_an_agent_at_the_price_of_their_link(team, ask, margin_db, stays):
    request = replace(ask(3.0, ONLY_ROUTE | {"robot1 agent": margin_db}), targets=(Target(name="agent"),))
    assert (leash(team, request, LEAVES).mode is Mode.HELD) == stays


def test_a_robot_does_not_search_again_as_soon_as_a_link_that_has_failed_is_ample(team, ask):
    for margin_db in (20.0, 1.0, 20.0):
        request = replace(ask(3.0, ONLY_ROUTE | {"robot1 agent": margin_db}), targets=(Target(name="agent"),))
    assert leash(team, request, LEAVES).mode is Mode.HELD


def test_each_relay_of_the_only_route_is_tied_and_no_spare(team, ask):
    chain = {"base robot2": 30.0, "robot2 robot1": 10.0, "robot1 agent": 10.0}
    assert find_ties(team.roadmap, ask(3.0, chain)).keys() == {"robot1", "robot2"}
    assert find_ties(team.roadmap, ask(3.0, ONLY_ROUTE)).keys() == {"robot1"}


@pytest.mark.parametrize(("first_db", "tied_to"), [(20.0, ["agent"]), (GONE_DB, [])])
def test_in_a_crew_a_robot_stays_for_the_second_agent_unless_the_first_has_lost_contact(team, ask, first_db, tied_to):
    request = ask(3.0, ONLY_ROUTE)
    links_db = {**request.margins.links_db, frozenset(("base", "anna")): first_db}
    routes = {**request.margins.good_routes, "anna": GoodRoute({}, {"base": BASE}, (20.0,))}
    margins = replace(request.margins, links_db=links_db, good_routes=routes, persons=frozenset(("anna", "agent")))
    crew = Target(name="anna", announced_path=((8.0, 1.5),)), request.target

    ties = find_ties(team.roadmap, replace(request, margins=margins, targets=crew))
    assert [one.agent for one in ties.get("robot1", ())] == tied_to


def test_a_robot_does_not_leave_one_agent_to_escort_another_whose_link_was_never_measured(team, ask):
    request = ask(3.0, ONLY_ROUTE)
    request = replace(request, targets=(Target(name="anna", announced_path=(LEAVES.goal,)), request.target))
    escorts = [assign("robot1", Mode.ESCORTING, CORNER, escorts=name) for name in ("anna", "agent")]
    assert [leash(team, request, one).mode for one in escorts] == [Mode.HELD, Mode.ESCORTING]


@pytest.mark.parametrize(("position", "returns"), [((22.5, 10.0), True), ((20.0, 12.5), False)], ids=["left", "came"])
def test_a_robot_returns_after_a_break_only_if_it_has_driven_away(team, ask, position, returns):
    ask(3.0, ONLY_ROUTE)
    request = ask(1.0, ONLY_ROUTE | {"robot1 agent": GONE_DB}, position)
    (task,) = go_back(team.roadmap, request, [LEAVES])
    assert (task.mode, task.goal) == ((Mode.RETURNING, CORNER) if returns else (LEAVES.mode, LEAVES.goal))


@pytest.mark.parametrize(("margin_db", "returns"), [(5.0, True), (9.0, False)])
def test_a_robot_on_its_way_back_goes_on_until_the_route_is_good(team, ask, margin_db, returns):
    ask(3.0, ONLY_ROUTE)
    ask(1.0, ONLY_ROUTE | {"robot1 agent": GONE_DB}, (22.5, 9.0))
    back = (assign("robot1", Mode.RETURNING, CORNER),)
    request = ask(1.0, ONLY_ROUTE | {"robot1 agent": margin_db}, (22.5, 10.0), tasks=back)
    assert (go_back(team.roadmap, request, [LEAVES])[0].mode is Mode.RETURNING) == returns


@pytest.mark.parametrize(
    ("lost_s", "agent", "has_died", "waits"),
    [
        (25.0, AGENT, False, True),
        (31.0, AGENT, False, False),
        (5.0, (1.5, 6.0), False, False),
        (5.0, AGENT, True, False),
    ],
    ids=["waits", "has waited", "the agent walks on", "a relay has died"],
)
def test_a_robot_that_is_back_waits_for_the_agent_for_a_while(team, ask, lost_s, agent, has_died, waits):
    chain = {"base robot2": 30.0, "robot2 robot1": 20.0, "robot1 agent": 10.0}
    ask(3.0, chain)
    unheard = {"robot2": Unheard((10.0, 1.5), 3.0, (10.0, 1.5))} if has_died else {}
    back = (assign("robot1", Mode.RETURNING, CORNER),)
    request = ask(lost_s, chain | {"robot1 agent": GONE_DB}, agent=agent, tasks=back, unheard=unheard)
    failures = {"agent": LinkFailure(AGENT, (), 3.0, 3.0)}
    request = replace(request, margins=replace(request.margins, failures=failures))

    assert (go_back(team.roadmap, request, [LEAVES])[0].mode is Mode.RETURNING) == waits
    assert ("robot1" in find_ties(team.roadmap, request)) == waits
