"""Robots that do not hear the base station climb down the ladder, whatever the model says."""

import math
from dataclasses import replace
from itertools import groupby, pairwise

import numpy as np
import pytest
from msgspec import structs

from agents.belief.links.link_margins import Margins
from agents.belief.links.silences import Unheard
from agents.belief.tracking.target import Target
from agents.core.gap_text import advise_at_gap
from agents.leader.drives.stop_graph import StopGraph
from agents.leader.planner.gap import doubt_closers
from agents.leader.planner.who_plans import choose_planner
from agents.peer.composition import Casting
from agents.policies.assignment import assign
from agents.policies.request import PlanMemory
from agents.policies.robot_modes import OUTAGE_S, Mode
from agents.policies.team_state import Progress, TeamState
from planning.environment import Environment
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack
from planning.paths.polyline import walk
from planning.radio.radio_model import RadioModel
from tests.agents.thesis.stages.planned_motions import stand
from tests.missions import make_mission
from tests.plan_requests import make_request

CORNER = Environment([(0, 0), (12, 0), (12, 3), (3, 3), (3, 12), (0, 12)])
BASE = (1.5, 11.0)
STARTS = [(1.5, 9.0), (2.3, 10.0), (0.7, 10.0)]
GOOD = (7.0, 1.5)
FAR = (10.0, 1.5)
RADIO = RadioModel(model="path-loss", links="radio")


def cast(**settings):
    return Casting(make_mission(BASE, (1.5, 7.0), STARTS, scanner=True, **settings), CORNER)


def climb(team, request):
    """The goals of the ladder or the mender, and the partition's next state."""
    robots = {name: at for name, at in request.onset.places.items() if name != "base"}
    _, progress, mending = choose_planner(StopGraph(team.roadmap, request), robots)
    return mending and mending._replace(gap=doubt_closers(mending.gap, request)), progress


def name_rung(rung):
    """The rung's name, whether it is tried first or second."""
    return rung.state.name.lower().removesuffix("_first").removesuffix("_second")


def drive_unheard(team, robots, until_s, stuck=(), targets=(), step_s=0.5):
    """Let robots follow the ladder at 1 m/s while nobody else answers. Yields each rung, the gap and the positions."""
    starts = team.roadmap.team.starts
    rung = Progress()
    unheard = {
        name: Unheard(at, 0.0, at) for name, at in starts.items() if name not in (*robots, *team.roadmap.team.persons)
    }
    for time_s in np.arange(1.0, until_s, step_s).tolist():
        request = make_request(
            team, stand(BASE, **robots), unheard=unheard, time_s=time_s, memory=PlanMemory(progress=rung)
        )
        request = replace(request, targets=targets, margins=Margins("base", good_places={"robot1": GOOD}))
        mending, rung = climb(team, replace(request, held_up=frozenset(stuck)))
        if mending is None:  # the policy plans again
            yield rung, None, robots
            return
        for name in mending.goals.keys() - {*stuck}:
            paths = team.roadmap.graph.geodesics
            path = paths.path(paths.nearest(robots[name]), paths.nearest(mending.goals[name].position))
            robots = robots | {name: tuple(walk(path, np.array([step_s]))[0].tolist())}
        yield rung, mending.gap, robots


def test_a_robot_returns_to_its_last_good_place_then_to_the_base_station_and_parks_in_the_end():
    steps = [*drive_unheard(cast(radio=RADIO), {"robot1": FAR}, OUTAGE_S + 5.0)]
    ends = [(name, [*run][-1][2]["robot1"]) for name, run in groupby(steps, lambda step: name_rung(step[0]))]
    assert [name for name, _ in ends] == ["returning", "mending", "going_home", "without_base"]
    returned, mended, *later = (at for _, at in ends)
    assert [returned, *later] == [pytest.approx(at) for at in (GOOD, BASE, STARTS[0])]
    assert 0.0 < math.dist(mended, GOOD) < 2.0, "the mender tries a surer link nearby"
    for (*_, before), (_, gap, after) in pairwise(steps):
        assert not gap.closers or before != after, "only a robot that drives is named"


def test_by_sight_the_mender_goes_first_and_seeks_a_link():
    *_, (rung, _, robots) = drive_unheard(cast(), {"robot1": FAR}, 10.0)
    assert name_rung(rung) == "mending" and CORNER.sees(robots["robot1"], BASE)


def test_the_next_robot_goes_home_in_place_of_one_that_is_stuck():
    steps = drive_unheard(cast(radio=RADIO), {"robot1": GOOD, "robot2": FAR}, 70.0, stuck=["robot1"])
    assert any(math.dist(robots["robot2"], BASE) < 0.5 for *_, robots in steps)


@pytest.mark.parametrize(("steady", "goes_on"), [(frozenset(), True), (frozenset({"robot1"}), False)])
def test_one_packet_does_not_end_the_ladder(steady, goes_on):
    team = cast(radio=RADIO)
    rung = Progress(TeamState.RETURNING_FIRST, "robot1", GOOD, until_s=9.0)
    request = make_request(
        team, stand(BASE, robot1=FAR), memory=PlanMemory(progress=rung), margins=Margins(steady=steady)
    )
    assert climb(team, request)[1] == (rung if goes_on else Progress(TeamState.SEARCHING))


@pytest.mark.parametrize(("mode", "then"), [(Mode.CLOSING_GAP, "mending"), (Mode.DEPLOYED, "returning")])
def test_a_robot_that_hears_the_base_station_for_a_moment_goes_on_closing_the_gap(mode, then):
    """Its last good place was good by a relay that has died. Once the gap is closed, a new break starts anew."""
    team = cast(radio=RADIO)
    rung = Progress(TeamState.MENDING_FIRST, until_s=9.0)
    heard = make_request(team, stand(BASE, robot1=GOOD), time_s=5.0, memory=PlanMemory(progress=rung))
    heard = replace(heard, tasks=(assign("robot1", mode, BASE),), margins=Margins(good_places={"robot1": FAR}))
    unheard = {"base": Unheard(BASE, 5.0, BASE)}
    again = replace(heard, time_s=6.0, unheard=unheard, memory=PlanMemory(progress=climb(team, heard)[1]))
    assert name_rung(climb(team, again)[1]) == then


def waiting(name, position):
    return Target(name=name, announced_path=(position,))


@pytest.mark.parametrize(
    ("known", "names_time"),
    [
        ({}, True),
        ({"blocked": ((5.0, 0.5, 5.0, 0.5, 0.3),)}, False),
        ({"held_up": frozenset({"robot1"})}, False),
        ({"held_up": frozenset({"robot1"}), "time_s": 1.0}, True),
    ],
    ids=["free", "dead robot sighted", "closer stands", "closer has just been sent"],
)
def test_the_phone_names_no_time_for_a_closer_behind_a_dead_robot_in_a_corridor(known, names_time):
    corridor = Environment([(0, 0), (12, 0), (12, 1), (1, 1), (1, 12), (0, 12)])
    base = (0.5, 11.0)
    closer = (6.0, 0.5)
    dead = (5.0, 0.5)
    person = (10.0, 0.5)
    team = Casting(make_mission(base, person, [closer, dead], scanner=True), corridor)
    unheard = {"base": Unheard(base, 0.0, base), "robot2": Unheard(dead, 0.0, dead, missed_from=(closer,))}
    request = make_request(team, stand(base, robot1=closer), [person], unheard=unheard, **{"time_s": 5.0} | known)
    mending, _ = climb(team, request)
    assert any(map(str.isdigit, advise_at_gap(mending.gap))) == names_time


def test_no_rung_names_a_robot_that_is_held_up():
    steps = [*drive_unheard(cast(radio=RADIO), {"robot1": FAR}, 30.0, stuck=["robot1"], step_s=3.0)][1:]
    assert {name_rung(rung) for rung, *_ in steps} == {"returning", "mending", "going_home"}
    assert not any(gap.closers for _, gap, _ in steps)


def assert_reaches_base(team, robots, targets=()):
    """Every rung is tried, and a robot is at the base station before that is taken for failed. Returns the last gap."""
    steps = [*drive_unheard(team, robots, 120.0, targets=targets, step_s=4.0)]
    assert {name_rung(rung) for rung, *_ in steps} == {"mending", "returning", "going_home", "without_base"}
    *_, last = (places for rung, _, places in steps if name_rung(rung) == "going_home")
    assert min(math.dist(at, BASE) for at in last.values()) < 0.5
    return steps[-1][1]


@pytest.mark.parametrize("settings", [{}, {"radio": RADIO}], ids=["sight", "radio"])
@pytest.mark.parametrize("count", [1, 40])
def test_the_ladder_leads_a_team_of_any_size_to_the_base_station(count, settings):
    robots = {f"robot{n + 1}": (5.0 + 0.7 * (n // 4), 0.45 + 0.7 * (n % 4)) for n in range(count)}
    mission = make_mission(BASE, (1.5, 7.0), [*robots.values()], scanner=True, **settings)
    assert_reaches_base(Casting(mission, CORNER), robots)


def test_the_ladder_serves_a_crew_and_tells_each_person():
    mission = make_mission(BASE, (1.5, 7.0), STARTS[:2], scanner=True)
    ben = structs.replace(mission.roster[1], name="ben", start=(1.5, 6.0))
    team = Casting(structs.replace(mission, roster=(*mission.roster, ben)), CORNER)
    robots = {"robot1": GOOD, "robot2": FAR}
    crew = (waiting("agent", (11.0, 0.6)), waiting("ben", (11.0, 2.4)))
    assert_reaches_base(team, robots, crew)
    gaps = [gap for _, gap, _ in drive_unheard(team, robots, 120.0, targets=crew, step_s=4.0) if gap]
    assert {gap.agents for gap in gaps} == {("agent", "ben")}


def test_a_majority_without_scanners_climbs_down_the_ladder_and_then_returns_to_its_policy():
    team = Casting(make_mission(BASE, (1.5, 7.0), STARTS), CORNER)
    assert not team.roadmap.briefing.drives_in_parts
    assert assert_reaches_base(team, {"robot1": GOOD, "robot2": FAR, "robot3": (11.0, 1.5)}) is None


@pytest.mark.parametrize("climb_m_s", [0.5, None])
def test_from_another_storey_only_a_robot_that_climbs_is_sent_home(climb_m_s):
    storeys = DrawnStorey("ground", 0.0, CORNER), DrawnStorey("first", 3.0, CORNER)
    house = stack(DrawnBuilding("house", storeys, (DrawnStairs(ends=((5.0, 0.8, "ground"), (9.0, 0.8, "first"))),)))
    upstairs = house.building.place((11.0, 2.0), 1)
    team = Casting(make_mission(BASE, (1.5, 7.0), [upstairs], scanner=True, climb_m_s=climb_m_s), house)
    if climb_m_s:
        assert_reaches_base(team, {"robot1": upstairs})
    else:
        assert {name_rung(rung) for rung, *_ in drive_unheard(team, {"robot1": upstairs}, 120.0, step_s=4.0)} == {
            "mending"
        }


def test_a_robot_that_goes_back_does_not_keep_the_links_that_the_model_gives_it():
    team = cast(radio=RADIO)
    unheard = {"base": Unheard(BASE, 0.0, BASE)}
    for rung in (
        Progress(TeamState.RETURNING_FIRST, "robot1", GOOD, 9.0),
        Progress(TeamState.GOING_HOME, "robot1", BASE, 9.0),
    ):
        request = make_request(
            team, stand(BASE, robot1=FAR), unheard=unheard, time_s=1.0, memory=PlanMemory(progress=rung)
        )
        (task,) = team.team_planner().plan(request).tasks
        assert (task.goal, task.insists, task.ignores_links) == (rung.goal, True, True)
