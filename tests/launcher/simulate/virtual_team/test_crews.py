"""Whole missions with several persons, judged by the true tracks."""

from __future__ import annotations

import math

import numpy as np
import pytest
import shapely
from msgspec import structs

from agents.core.advice_text import GIVEN_UP, NEEDED_ELSEWHERE
from agents.mission import Accompanying, OnDemand, PersonTraits, Remark, RosterEntry, Scripted
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from tests.contact import ends_in_contact
from tests.further import further
from tests.missions import make_mission

FORK = Environment(
    [(0, 0), (13, 0), (13, 8), (10, 8), (10, 3), (8, 3), (8, 12), (5, 12), (5, 3), (3, 3), (3, 8), (0, 8)], name="fork"
)
"""Three dead ends off one corridor. From the middle one, where the base station stands, each other takes two relays;
one of these can serve both."""

BASE = (6.5, 11.0)
WEST = (1.5, 7.0)
EAST = (11.5, 7.0)
ROBOTS = [(5.7, 9.0), (7.3, 9.0), (5.7, 10.0), (7.3, 10.0)]


def walker(*goals, **traits):
    behaviour = Scripted(goals=goals, pause_s=0.0, start_after_s=2.0) if goals else OnDemand()
    usual = {"behaviour": behaviour, "radius_m": 0.2, "speed_m_s": 0.8, "announces": False}
    return PersonTraits(**usual | traits)


def run(crew, robots, duration_s, starts=((6.0, 5.0), (7.0, 5.0))) -> MissionTrace:
    mission = make_mission(BASE, (6.5, 5.0), robots, seed=1, robot_speed_m_s=1.5)
    persons = (RosterEntry(name=name, role="tracked_agent", start=at) for name, at in zip(crew, starts, strict=True))
    mission = structs.replace(mission, roster=(mission.base_station, *persons, *mission.robots)).with_crew(crew)
    trace = simulate(mission, FORK, duration_s=duration_s)
    assert not trace.failed_jobs
    assert not [line.text for _, _, line in trace.logs if line.level == "error"]
    return trace


def states(trace, person):
    """The states of a person in the team's reports after the first ranges, without repetitions."""
    told = [
        one.state for time_s, chain in trace.chains for one in chain.persons if one.agent == person and time_s > 1.0
    ]
    return [state for before, state in zip([None, *told], told, strict=False) if state != before]


def find_last_reached(trace):
    """The last plan whose relays have reached their posts, and where everybody was when that plan ended.

    A spare may take over as a relay at any time, so the very last plan may be too young for that.
    """
    ends_s = [*(time_s for time_s, _ in trace.decisions[1:]), trace.duration_s]
    for end_s, (_, made) in zip(ends_s[::-1], trace.decisions[::-1], strict=True):
        places = {trail.peer: tuple(trail.positions_at(np.array([end_s]))[0]) for trail in trace.trails}
        if all(math.dist(places[one.robot], one.position) < 0.3 for one in made.deployment.relays):
            return made.deployment, places
    pytest.fail("the relays have reached the posts of no plan")


@pytest.mark.long
def test_two_who_part_stay_in_contact_over_a_tree_with_a_trunk():
    trace = run({"anna": walker(WEST), "ben": walker(EAST, announces=True)}, ROBOTS, 22.0)
    metrics = measure(trace, FORK)
    assert not metrics.failures
    assert ends_in_contact(metrics)
    plan, ends = find_last_reached(trace)
    assert plan.serves
    assert (ends["anna"], ends["ben"]) == (pytest.approx(WEST), pytest.approx(EAST))
    posts = ends | {one.robot: one.position for one in plan.relays}
    assert all(FORK.polygon.covers(shapely.LineString([posts[one], posts[other]])) for one, other in plan.edges)
    assert not {one for one, _ in plan.edges} & {"anna", "ben"}
    assert [one.holds for one in trace.chains[-1][1].persons] == [True, True]

    assert {estimate.agent for _, _, estimate in trace.estimates} == {"anna"}, "only the silent person is estimated"
    *_, last = trace.estimates[-1]
    assert any(shapely.Polygon(ring).buffer(0.01).contains(shapely.Point(WEST)) for ring in last.rings)


@pytest.mark.long
@pytest.mark.parametrize(
    ("anna", "ben", "kept", "left"),
    [
        ({}, {"priority": 1}, "ben", "anna"),
        ({"says": (Remark(at_s=1.0, text="Help", mayday=True),)}, {"priority": 1}, "anna", "ben"),
    ],
    ids=["by priority", "a mayday comes first"],
)
@pytest.mark.parametrize("announces", [True, *further(False)])
def test_too_few_robots_keep_the_first_person_and_warn_the_other_before_they_leave(anna, ben, kept, left, announces):
    """Both start at their corners, in sight of the two robots. Only an announced route makes the warning certain."""
    crew = {"anna": walker(WEST, announces=announces, **anna), "ben": walker(EAST, announces=announces, **ben)}
    trace = run(crew, [(6.5, 0.7), (6.5, 2.3)], 13.0, starts=[(1.5, 1.0), (11.5, 1.0)])
    figures = measure(trace, FORK)
    assert ends_in_contact(figures, kept) and not ends_in_contact(figures, left)
    assert states(trace, kept) == ["kept"]
    told = [advice.text for _, advice in trace.persons[left].advised if "too few" in advice.text]
    assert (states(trace, left)[-1], told[-1]) == ("given_up", GIVEN_UP)
    if announces:
        assert (states(trace, left)[-2], told[0]) == ("at_risk", NEEDED_ELSEWHERE)
    assert any(f"too few for {left}" in line.text for _, _, line in trace.logs)


@pytest.mark.long
def test_a_person_comes_in_stays_with_another_and_leaves_without_an_alarm():
    ben = walker(behaviour=Accompanying(person="anna"), enters_s=3.0, leaves_s=11.0)
    trace = run({"anna": walker((4.0, 1.5)), "ben": ben}, ROBOTS[:3], 22.0)  # two in line cannot locate ben
    came_s, left_s = trace.persons["ben"].inside_s
    assert 3.0 <= came_s < 4.0  # he waits until anna has passed the door
    assert 11.0 < left_s < 19.0
    trail = next(trail for trail in trace.trails if trail.peer == "ben")
    assert came_s <= trail.times_s[0] and trail.times_s[-1] <= left_s
    assert math.dist(trail.positions[trail.times_s.searchsorted(10.9)], (4.0, 1.5)) < 1.3
    assert states(trace, "ben") == ["outside", "kept", "outside"]
    assert trace.chains[-1][1].holds
    assert not [line.text for _, _, line in trace.logs if "no signal" in line.text]


@pytest.mark.long
def test_robots_search_for_one_person_while_they_hold_the_other():
    mission = make_mission(BASE, (6.5, 5.0), ROBOTS[:3], seed=1, robot_speed_m_s=1.5)
    persons = [
        RosterEntry(name=name, role="tracked_agent", start=at) for name, at in (("anna", (3.0, 1.5)), ("ben", EAST))
    ]
    mission = structs.replace(mission, roster=(mission.base_station, *persons, *mission.robots))
    trace = simulate(mission.with_crew({"anna": walker(announces=True), "ben": walker()}), FORK, duration_s=25.0)
    assert states(trace, "ben")[-2:] == ["sought", "kept"]
    figures = measure(trace, FORK).persons
    assert not figures["anna"].chain_breaks
    assert trace.chains[-1][1].holds
