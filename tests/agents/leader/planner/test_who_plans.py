"""One planner plans and does not waver, the leash follows it, and robots go back in one way."""

import math
from dataclasses import replace

import numpy as np
import pytest
import shapely
from msgspec import structs

from agents.belief.links.link_margins import FAILING_DB
from agents.belief.links.silences import Unheard
from agents.belief.locating.target_set import describe
from agents.belief.tracking.target import Target
from agents.belief.tracking.track import ParticleTrack
from agents.leader.node_drops import is_left_behind
from agents.leader.planner.going_back import find_good_place, go_back, has_driven_out, send_back
from agents.leader.planner.leash import hold_on_leash
from agents.policies.assignment import assign, rebuild
from agents.policies.robot_modes import Mode
from tests.agents.belief.links.measured_team import MeasuredTeam
from tests.agents.leader.covering.corner_floor import BASE, CORNER, GOAL
from tests.agents.leader.planner.radio_requests import GONE_DB, WALK, ask, at_starts, cast
from tests.agents.thesis.stages.planned_motions import stand
from tests.plan_requests import make_request

ONWARD = assign("robot1", Mode.DEPLOYED, (22.0, 1.5))


@pytest.fixture(scope="module")
def team():
    return cast()


@pytest.mark.parametrize("feature", ["second chain", "nodes", "battery", "seventh robot"])
def test_no_feature_switches_posts_and_leash_off(feature):
    team = cast(7 if feature == "seventh robot" else 2, nodes=int(feature == "nodes"))
    request = at_starts(team, homeward={"robot1": (2.0, 2.0)} if feature == "battery" else {})
    request = replace(request, targets=(replace(request.target, chains=1 + (feature == "second chain")),))
    tasks = team.team_planner().plan(request).tasks
    assert {one.source for one in tasks} == ({"posts", "battery"} if feature == "battery" else {"posts"})
    assert all(one.ignores_links and one.reason for one in tasks) and any(CORNER.sees(one.goal, GOAL) for one in tasks)


def test_an_overdue_robot_drives_as_one_that_is_sent_and_names_its_battery(team):
    request = at_starts(team, sent={"robot1": (2.0, 2.0)})
    sent, recalled = (
        next(task for task in team.team_planner().plan(one).tasks if task.robot == "robot1")
        for one in (request, replace(request, recalled=frozenset({"robot1"})))
    )
    assert (sent.source, recalled.source) == ("operator", "battery")
    assert structs.replace(recalled, mode=sent.mode, source=sent.source, reason=sent.reason) == sent
    assert rebuild(recalled.message, 0.0).mode is Mode.RECALLED


def test_a_relay_that_has_to_charge_waits_for_its_relief(team):
    for relief, source in (((5.0, 1.5), "leash"), ((22.5, 1.5), "battery")):
        places = stand(BASE, robot1=(21.3, 1.5), robot2=relief)
        result = team.team_planner().plan(make_request(team, places, [GOAL], homeward={"robot1": (2.0, 2.0)}))
        assert {one.robot: one.source for one in result.tasks} == {"robot1": source, "robot2": "posts"}


@pytest.mark.parametrize("escorts", [None, "agent"])
@pytest.mark.parametrize(("measured_db", "goes"), [(50.0, True), (6.0, False)])
def test_a_robot_does_not_drive_on_from_a_link_that_is_weak_against_the_model(team, measured_db, goes, escorts):
    watch = MeasuredTeam(team.roadmap.team)
    task = structs.replace(ONWARD, escorts=escorts)
    request = ask(team, watch, watch.measure(3.0, {"base robot1": measured_db}, robot1=(4.0, 1.5)))
    (held,) = hold_on_leash(team.roadmap, request, [task], ["robot1"])
    assert held == task if goes else held.goal == pytest.approx((4.0, 1.5), abs=0.4) and not held.escorts


def test_a_robot_does_not_drive_to_where_its_link_broke_until_a_teammate_has_moved_up(team):
    watch = MeasuredTeam(team.roadmap.team)
    good = {"base robot2": 40.0, "robot2 robot1": 30.0, "base robot1": GONE_DB}
    watch.measure(3.0, good, robot1=(9.0, 1.5), robot2=(2.0, 1.5))
    watch.measure(1.0, good | {"robot2 robot1": GONE_DB}, robot1=(10.5, 1.5))
    for mate_m, goal_m in ((2.0, 9.7), (5.0, 22.0)):
        request = ask(team, watch, watch.measure(3.0, good, robot1=(9.0, 1.5), robot2=(mate_m, 1.5)))
        assert hold_on_leash(team.roadmap, request, [ONWARD], ())[0].goal[0] == pytest.approx(goal_m, abs=0.15)


def test_a_robot_that_is_cut_off_does_not_let_the_others_off_the_leash(team):
    watch = MeasuredTeam(team.roadmap.team)
    links_db = {"base robot1": 6.0, "base robot2": GONE_DB}
    request = ask(team, watch, watch.measure(3.0, links_db, robot1=(4.0, 1.5), robot2=GOAL))
    assert hold_on_leash(team.roadmap, request, [ONWARD], ["robot1"])[0].source == "leash"


@pytest.mark.parametrize(
    ("margin_db", "is_sent", "returns"), [(0.0, False, True), (9.0, False, False), (0.0, True, False)]
)
def test_a_robot_whose_link_fails_goes_back_unless_an_operator_has_sent_it(team, margin_db, is_sent, returns):
    watch = MeasuredTeam(team.roadmap.team)
    watch.measure(3.0, {"base robot1": 11.0}, robot1=(9.0, 1.5))
    margins = watch.measure(0.5, {"base robot1": margin_db}, robot1=(10.0, 1.5))
    (task,) = team.team_planner().plan(ask(team, watch, margins, sent={"robot1": GOAL} if is_sent else {})).tasks
    assert ((task.source, task.goal) == ("return", (9.0, 1.5))) == returns


def test_the_last_good_report_of_a_robot_does_not_hide_that_its_link_has_failed(team):
    watch = MeasuredTeam(team.roadmap.team)
    watch.measure(3.0, {"base robot1": 40.0, "robot1 base": 40.0}, robot1=(9.0, 1.5))
    margins = watch.measure(3.0, {"base robot1": -4.0, "robot1 base": 40.0}, robot1=(11.0, 1.5))
    assert margins.routes_db["robot1"] < FAILING_DB
    assert margins.good_places["robot1"] == (9.0, 1.5)


def test_a_robot_on_its_way_back_does_not_turn_round_when_the_first_packet_arrives(team):
    watch = MeasuredTeam(team.roadmap.team)
    good = {"base robot2": 30.0, "robot2 robot1": 11.0}
    watch.measure(3.0, good, robot2=(4.0, 1.5), robot1=(12.0, 1.5))
    watch.measure(1.0, {}, ["base", "robot2"], robot1=(15.0, 1.5))

    # The base station is heard again, but no report of links has arrived yet. So robot2's route seems failed too.
    margins = watch.measure(0.25, {"robot1 robot2": 0.0})
    returning = (send_back("robot1", (12.0, 1.5), "robot1"), send_back("robot2", (4.0, 1.5), "robot1"))
    onward = [ONWARD, assign("robot2", Mode.DEPLOYED, GOAL)]
    tasks = go_back(team.roadmap, ask(team, watch, margins, tasks=returning), onward)
    assert {one.robot: one.goal for one in tasks} == {"robot1": (12.0, 1.5), "robot2": (4.0, 1.5)}


@pytest.mark.parametrize(("position", "has"), [((23.0, 2.0), False), ((22.5, 5.0), True)], ids=["death", "corner"])
def test_nobody_goes_back_for_a_link_that_driving_has_not_broken(team, position, has):
    watch = MeasuredTeam(team.roadmap.team)
    watch.measure(3.0, {"base robot1": 40.0, "robot1 robot2": 26.0}, robot1=(5.0, 1.5), robot2=(22.0, 2.0))
    unheard = {"base": Unheard(BASE, 3.0, BASE), "robot1": Unheard((5.0, 1.5), 3.0, (5.0, 1.5))}
    margins = watch.measure(1.0, {"robot2 robot1": GONE_DB}, unheard, robot2=position)
    assert has_driven_out(ask(team, watch, margins, unheard=unheard), "robot2") == has
    assert {one.margin_db for one in margins.readings} == {40.0, 26.0}, "the silent robot may be dead at a good place"


@pytest.mark.parametrize(
    ("person_db", "has_mended", "goal"),
    [(30.0, False, (15.0, 1.5)), (GONE_DB, False, (10.0, 1.5)), (30.0, True, (10.0, 1.5))],
    ids=["its relay goes back for the person", "no person", "mending has failed, so the relay may be dead"],
)
def test_a_robot_that_is_cut_off_returns_away_from_the_base_station_only_if_its_relay_does(
    team, person_db, has_mended, goal
):
    watch = MeasuredTeam(team.roadmap.team)
    unheard = {"base": Unheard(BASE, 3.0, BASE)}
    watch.measure(3.0, {"base robot1": 30.0, "robot1 robot2": 30.0}, robot1=(5.0, 1.5), robot2=(15.0, 1.5))
    margins = watch.measure(1.0, {"robot2 agent": person_db}, ["base", "robot1"], robot2=(11.0, 1.5))
    request = ask(team, watch, margins, unheard=unheard)
    assert find_good_place(team.roadmap, request, "robot2", has_mended=has_mended) == pytest.approx(goal)


def test_a_robot_that_has_overrun_the_end_of_its_link_does_not_drive_on(team):
    watch = MeasuredTeam(team.roadmap.team)
    watch.measure(3.0, {"base robot1": 25.0}, robot1=(22.5, 2.5))
    request = ask(team, watch, watch.measure(0.25, {"base robot1": 25.0}, robot1=(22.5, 4.0)))
    assert hold_on_leash(team.roadmap, request, [structs.replace(ONWARD, goal=GOAL)], ())[0].source == "leash"


def test_a_link_whose_signal_has_just_vanished_is_not_taken_for_perfect(team):
    watch = MeasuredTeam(team.roadmap.team)
    steps = ((3.0, 20.0), (0.5, math.inf), (1.0, math.inf))
    found_db = [watch.measure(for_s, {"base agent": db}).routes_db["agent"] for for_s, db in steps]
    assert found_db == [20.0, FAILING_DB, math.inf]


def test_a_robot_that_takes_no_part_in_the_plan_still_relays_and_is_not_left_behind(team):
    watch = MeasuredTeam(team.roadmap.team)
    places = {"robot1": (21.3, 1.5), "robot2": GOAL}
    margins = watch.measure(3.0, {"base robot1": 25.0, "robot1 robot2": 25.0}, **places)
    for robot, source in (("robot1", "leash"), ("robot2", "policy")):
        request = make_request(team, stand(BASE, **{robot: places[robot]}), WALK, margins=margins)
        assert hold_on_leash(team.roadmap, request, [assign(robot, Mode.DEPLOYED, WALK[0])], ())[0].source == source


def test_the_weak_link_of_a_spare_does_not_call_back_the_relay_of_the_person(team):
    watch = MeasuredTeam(team.roadmap.team)
    links_db = {"base robot1": 30.0, "robot1 agent": 30.0}
    watch.measure(3.0, links_db | {"robot1 robot2": 11.0}, robot1=(9.0, 1.5), robot2=(18.0, 1.5))
    margins = watch.measure(0.5, links_db | {"robot1 robot2": 0.0}, robot2=(19.0, 1.5))
    tasks = team.team_planner().plan(ask(team, watch, margins)).tasks
    assert [one.robot for one in tasks if one.source == "return"] == ["robot2"]


def test_a_link_to_an_invented_name_is_ignored(team):
    assert not MeasuredTeam(team.roadmap.team).measure(1.0, {"base nobody": 30.0}).links_db


@pytest.mark.parametrize(("margin_db", "for_s", "goes_on"), [(1.0, 1.0, True), (20.0, 1.0, False), (1.0, 40.0, False)])
def test_a_robot_that_closes_a_gap_does_not_stop_at_the_first_packet(team, margin_db, for_s, goes_on):
    watch = MeasuredTeam(team.roadmap.team)
    task = assign("robot1", Mode.CLOSING_GAP, (9.0, 1.5))
    watch.measure(3.0, {"base robot1": 30.0}, robot1=(15.0, 1.5))
    watch.measure(2.0, {"base robot1": GONE_DB}, ["base"])
    request = ask(team, watch, watch.measure(for_s, {"base robot1": margin_db}), tasks=(task,))
    assert (team.team_planner().plan(request).tasks[0].mode is Mode.CLOSING_GAP) == goes_on


def test_a_person_with_a_tag_is_left_behind_although_their_set_is_centred_on_a_robot(team):
    around = describe(shapely.box(0.0, 0.0, 6.0, 3.0))
    track = ParticleTrack(0.0, np.full((9, 2), (12.0, 1.5)), np.zeros((9, 2)))
    assert not is_left_behind(at_starts(team), Target(name="agent", region=around))
    assert is_left_behind(at_starts(team), Target(name="agent", region=around, track=track))
