"""The rules of advice, fed with the record of a link that fails at a corner."""

import math
from dataclasses import replace

import numpy as np
import pytest
import shapely

from agents.belief.links.link_failure import follow_failure, locate_particles
from agents.belief.tracking.demand import find_demand
from agents.belief.tracking.target import Target
from agents.belief.tracking.track import ParticleTrack
from agents.core.advice_text import AT_THE_END, LATE, LEAVE_ALONE, RISKY, STEP_ASIDE
from agents.leader.advice.breaks_ahead import AdviceRequest, BreaksAhead, MemberCourse
from agents.leader.advice.rule_names import RuleName
from agents.leader.advice.rules import CUT_OFF_RULES, RELIEFS, RULES, choose_advice, make_advice, steadiness
from agents.leader.advice.snapshot import AdviceSnapshot
from agents.peer.composition import Casting
from planning.environment import Environment
from planning.paths.polyline import walk
from planning.radio.radio_model import RadioModel
from protocol.messages import Gap
from tests.figures.furnishing import walled
from tests.missions import make_mission
from tests.planning.buildings.houses import house

CORNER = Environment([(0, 0), (24, 0), (24, 20), (21, 20), (21, 3), (0, 3)])
BASE = (1.0, 1.5)
ROBOT = (3.0, 1.5)
POST = (22.5, 1.5)
PERSON = (21.5, 3.0)


@pytest.fixture(scope="module")
def roadmap():
    radio = RadioModel(model="path-loss", links="radio", wall_db=18.0)
    return Casting(make_mission(BASE, PERSON, [ROBOT], radio=radio), CORNER).roadmap


@pytest.fixture
def advise(roadmap):
    now = AdviceSnapshot(now_s=0.0, breaks=BreaksAhead(roadmap, roadmap.team.first_person))
    links = roadmap.briefing.radio.nominal_links(CORNER)

    def advise(now_s, margin_db, *path, person=PERSON, drives=False, **more):
        """A robot is at the first position of the path, and has been sent to the second."""
        nonlocal now
        radios = (BASE, *path[:1])
        late = ["robot1"] * len(path[1:])
        request = person and AdviceRequest(
            person=Target(name="agent", announced_path=(person,)),
            walked_m=0.0,
            pace=0.0,
            reacts_s=0.9,
            robot_speed_m_s=0.3,
            members=[MemberCourse((one,)) for one in radios],
            links=links,
        )
        now = replace(
            now,
            now_s=now_s,
            request=request,
            margin_db=margin_db,
            late=late,
            goals=path[-1:],
            drives=drives,
            **more,
            failure=follow_failure(now.failure, margin_db, person, radios, CORNER.space, now_s),
            late_s=now_s if late else now.late_s,
            drove_s=now_s if drives else now.drove_s,
        )
        return choose_advice(now)

    return advise


@pytest.fixture
def look(advise):
    return lambda *facts, **more: "limit" if (advice := advise(*facts, **more)).is_at_limit else advice.what


def test_the_person_waits_once_for_the_robot_although_the_link_is_good_again(look):
    assert [look(0.0, 25.0, ROBOT), look(1.0, -math.inf, ROBOT)] == ["go", "back"]
    assert {look(3.0 * x_m, 25.0, (x_m, 1.5), POST, drives=True) for x_m in range(3, 19)} == {"wait"}
    assert look(60.0, 40.0, POST) == "go"


def test_each_rule_is_listed_under_its_own_name():
    listed = [*CUT_OFF_RULES.items(), *RULES.items(), *RELIEFS.items()]
    assert all(name.value == rule.__name__ for name, rule in listed)
    assert {name for name, _ in listed} == {*RuleName} - {RuleName.DEVICE}


def test_an_advice_names_its_rule_or_relief_by_a_plain_string(advise):
    sources = [advise(0.0, 25.0, ROBOT).source, advise(1.0, 25.0, ROBOT, is_leaving=True).source]
    assert sources == ["margin", "leaving"] and {type(source) for source in sources} == {str}


def test_a_link_is_called_good_only_if_its_margin_is_measured(advise):
    assert advise(0.0, 25.0, ROBOT).reason == "the person's link is good"
    unmeasured = advise(1.0, math.inf, ROBOT)
    assert (unmeasured.what, unmeasured.reason) == ("go", "the strength of the person's link is not measured")


def test_the_person_does_not_wait_for_more_than_an_ample_gain(look):
    look(0.0, -math.inf, ROBOT)
    assert look(60.0, 40.0, POST, (22.5, 8.0), drives=True) == "go"


def test_a_limit_ends_when_a_robot_sets_off_and_only_a_person_who_has_turned_walks_on(advise):
    advise(0.0, -math.inf, ROBOT)
    assert not advise(5.0, 25.0, ROBOT, drives=True).is_at_limit, "the robot still creeps on at the end of its leash"
    limit = advise(9.0, 25.0, ROBOT)
    assert limit.is_at_limit
    told = [advise(9.5, 25.0, ROBOT, POST, before=limit, velocity=(x_m_s, 0.0)) for x_m_s in (0.0, -1.3)]
    assert [(one.text, one.is_at_limit) for one in told] == [("Wait here.", False), (LATE, False)]


def test_a_robot_promises_a_gain_on_its_way_and_a_router_that_stays_is_no_loss(roadmap):
    breaks = BreaksAhead(roadmap, roadmap.team.first_person)
    links = roadmap.briefing.radio.nominal_links(CORNER)

    def expect_db(course, **routers):
        request = AdviceRequest(
            person=Target(name="agent", announced_path=(PERSON,)),
            walked_m=0.0,
            pace=0.0,
            reacts_s=0.9,
            robot_speed_m_s=0.3,
            members=[MemberCourse((BASE,)), course],
            links=replace(links, routers=tuple(routers.items())),
        )
        failure = follow_failure(None, 0.0, PERSON, (BASE, ROBOT, *routers.values()), CORNER.space, 0.0)
        return breaks.expect_gains(request, failure, course.path[-1:])[:2]

    assert expect_db(MemberCourse((ROBOT, POST, ROBOT), 0.3))[1] > 18.0, "the post has a wall less"
    assert expect_db(MemberCourse(((5.0, 1.5),)), router=POST) == (0.0, 0.0)


def test_after_a_second_break_the_person_goes_on_when_a_robot_has_arrived(advise, look):
    before = (19.5, 1.5)  # as near to the person as the post, but without a view round the corner
    for now_s, margin_db in ((0.0, -math.inf), (2.0, -math.inf), (3.0, 25.0), (6.0, -math.inf), (8.0, -math.inf)):
        look(now_s, margin_db, before, POST)
    assert {advise(now_s, 25.0, POST, drives=True).text for now_s in (10.0, 30.0)} == {"Wait here."}
    assert look(33.0, 25.0, POST) == "go"


def test_after_a_break_a_link_with_little_margin_lets_the_person_go_only_when_the_robot_has_arrived(look):
    look(0.0, -math.inf, ROBOT)
    assert [look(30.0, 10.0, POST, drives=True), look(33.0, 10.0, POST)] == ["wait", "slow"]


@pytest.mark.parametrize(("again_s", "is_twice"), [(1.5, False), (8.0, True)])
def test_a_link_that_flickers_while_the_person_goes_back_has_broken_once(advise, again_s, is_twice):
    for now_s, margin_db in ((0.0, 1.0), (1.0, 25.0), (again_s, 1.0)):
        advise(now_s, margin_db, ROBOT, POST)
    assert ("broken twice" in advise(again_s + 1.0, 25.0, ROBOT, POST).reason) == is_twice


def test_a_link_that_is_weak_again_on_the_way_back_still_counts_as_broken(look):
    for now_s, margin_db in ((0.0, 1.0), (1.0, 25.0), (1.5, 6.0), (2.0, 25.0)):
        look(now_s, margin_db, ROBOT)
    assert look(10.0, 25.0, ROBOT) == "limit"


@pytest.mark.parametrize(
    ("is_restless", "told"), [(False, ["slow", "go", "go"]), (True, ["slow", "slow", "go"])], ids=["calm", "restless"]
)
def test_a_person_who_was_slowed_down_takes_full_pace_only_after_a_while_without_a_cause(
    advise, look, is_restless, told
):
    slow = advise(20.0, 10.0, ROBOT, changed_s=0.0, slowed_s=20.0, is_restless=is_restless)
    assert [look(now_s, 25.0, ROBOT, before=slow) for now_s in (21.0, 23.0, 27.0)] == told


@pytest.mark.parametrize(("what", "stands_s"), [("wait", 1.2), ("slow", 2.0)])
def test_by_sight_an_advice_outlasts_its_cause(roadmap, what, stands_s):
    breaks = BreaksAhead(roadmap, roadmap.team.first_person)
    now = AdviceSnapshot(now_s=0.0, breaks=breaks, before=make_advice(what, "a corner"), stopped_s=10.0, slowed_s=10.0)
    told = [[one.what for one in steadiness(replace(now, now_s=10.0 + stands_s + off_s))] for off_s in (-0.1, 0.1)]
    assert told == [[what], []]


def test_no_earlier_advice_delays_a_wait(advise, look):
    slow = advise(20.0, 10.0, ROBOT, changed_s=0.0, slowed_s=20.0)
    assert (slow.what, look(20.2, 5.0, ROBOT, before=slow)) == ("slow", "wait")


def test_with_all_robots_at_their_posts_the_limit_stands_until_the_person_has_left(look):
    assert look(0.0, 5.0, ROBOT) == "wait", "the warning comes before the break"
    assert [look(0.5, 1.0, ROBOT), look(2.0, 25.0, ROBOT)] == ["back", "wait"]
    assert {look(now_s, 25.0, ROBOT) for now_s in range(5, 55, 5)} == {"limit"}
    assert look(52.0, 25.0, ROBOT, person=(14.0, 1.5)) == "limit", "only the track has jumped"
    assert look(55.0, 30.0, ROBOT, person=(12.0, 1.5)) == "go"


def test_a_link_that_has_only_been_weak_is_no_limit(advise, look):
    assert [look(0.0, 5.0, ROBOT), look(2.0, 6.0, ROBOT)] == ["wait", "wait"], "the robots get their time to move up"
    assert advise(5.0, 6.0, ROBOT).text == RISKY
    assert look(6.0, 1.0, ROBOT, freed_s=5.5) == "back"


def test_a_link_that_dips_again_and_again_does_not_hold_the_person_for_ever(advise):
    told = advise(0.0, 6.0, ROBOT, changed_s=0.0)
    for now_s, margin_db in ((1.0, 9.0), (2.0, 6.0), (3.0, 9.0), (4.5, 6.0)):
        assert told.what == "wait"
        told = advise(now_s, margin_db, ROBOT, before=told)
    assert told.text == RISKY


@pytest.mark.parametrize(("fails_until_s", "then"), [(1.0, "slow"), (2.0, "limit")])
def test_a_person_who_does_not_turn_back_may_try_a_place_without_a_long_break(advise, look, fails_until_s, then):
    for now_s in (0.0, fails_until_s):
        look(now_s, 1.0, ROBOT)
    limit = advise(8.0, 25.0, ROBOT)
    assert limit.is_at_limit and look(18.0, 25.0, ROBOT, before=limit) == then
    tried = [look(now_s, 1.0, ROBOT, before=None, risked_s=18.0) for now_s in (20.0, 21.5)]
    assert tried == ["slow" if then == "slow" else "back", "back"]


def test_robots_that_arrive_after_a_long_drive_are_not_called_late(advise):
    useless = (5.0, 1.5)
    advise(0.0, -math.inf, ROBOT, POST)
    assert advise(20.0, 25.0, ROBOT, useless, drives=True, promised_s=19.0).text == "Wait here."
    assert advise(30.0, 25.0, ROBOT, useless, drives=True).text == LATE
    assert advise(31.0, 25.0, useless, drives=True).text == "Wait here."


def test_a_person_in_a_robots_way_steps_aside_and_waits_there(advise, look):
    person = (21.3, 2.7)
    behind = (19.5, 2.5)
    goal = (21.4, 9.0)
    look(0.0, -math.inf, behind, person=person)
    told = advise(1.0, 25.0, behind, goal, person=person, drives=True)
    assert (told.what, told.text, told.way[0]) == ("wait", STEP_ASIDE, person)
    aside = told.way[-1]
    assert shapely.LineString([behind, (21.0, 3.0), goal]).distance(shapely.Point(aside)) > 1.5
    assert CORNER.sees(aside, behind)
    there = advise(4.0, 25.0, behind, goal, person=aside, drives=True, before=told)
    assert (there.what, there.way) == ("wait", ())
    assert look(12.0, 40.0, goal, person=aside, before=there) == "go"


def test_a_person_who_cannot_step_aside_walks_on_ahead_of_a_robot_that_they_hold_up(advise):
    person = (12.0, 1.5)
    behind = (10.0, 1.5)
    advise(0.0, -math.inf, behind, (20.0, 1.5), person=person)
    told = [advise(now_s, 9.0, behind, (20.0, 1.5), person=person) for now_s in (2.0, 5.0)]
    assert [one.text for one in told] == ["Wait here.", RISKY] and "has to pass the person" in told[1].reason


def test_a_person_lets_a_robot_through_a_door_first():
    rooms = Environment(
        [(0, 0), (9, 0), (9, 4), (9.2, 4), (9.2, 0), (20, 0), (20, 9), (9.2, 9), (9.2, 5), (9, 5), (9, 9), (0, 9)]
    )
    base = (1.0, 4.5)
    door = (9.3, 4.5)
    goal = (11.0, 4.5)
    radio = RadioModel(model="path-loss", links="radio", wall_db=18.0)
    roadmap = Casting(make_mission(base, (7.5, 7.0), [(2.0, 1.0)], radio=radio), rooms).roadmap
    failure = follow_failure(None, 0.0, door, (base, (2.0, 1.0)), rooms.space, 0.0)._replace(state="holds")

    def advise(robot):
        request = AdviceRequest(
            person=Target(name="agent", announced_path=((7.5, 7.0),)),
            walked_m=0.0,
            pace=0.0,
            reacts_s=0.9,
            robot_speed_m_s=0.3,
            members=[MemberCourse((base,)), MemberCourse((robot,))],
            links=roadmap.briefing.radio.nominal_links(rooms),
        )
        now = AdviceSnapshot(
            now_s=30.0,
            breaks=BreaksAhead(roadmap, roadmap.team.first_person),
            request=request,
            margin_db=40.0,
            failure=failure,
            late=["robot1"],
            goals=[goal],
            late_s=30.0,
            drove_s=28.0,
        )
        return choose_advice(now).what

    assert [advise((8.5, 4.5)), advise((9.9, 4.5))] == ["wait", "go"]


def test_a_person_keeps_the_choice_to_turn_back_while_robots_promise_nothing(advise):
    advise(0.0, -math.inf, ROBOT)
    limit = advise(9.0, 25.0, ROBOT)
    assert limit.is_at_limit and advise(9.5, 25.0, ROBOT, (5.0, 1.5), before=limit).text == LATE


def test_particles_on_two_storeys_are_as_far_apart_as_they_are_from_above():
    floor = house()
    places = np.array([floor.building.place((x_m, 6.0), layer) for x_m, layer in [(2.0, 0)] * 6 + [(5.0, 1)] * 4])
    assert locate_particles(places, floor.space) == ((2.0, 6.0), pytest.approx(3.0))


def test_a_robot_that_is_held_up_is_no_limit_and_nobody_waits_for_it_for_ever(advise):
    advise(0.0, -math.inf, ROBOT, POST)
    told = [advise(now_s, 25.0, ROBOT, POST) for now_s in (6.0, 30.0)]
    assert [(one.text, one.is_at_limit) for one in told] == [("Wait here.", False), (LATE, False)]
    assert told[1].source == "failed_link" and "robot1 has yet to arrive" in told[1].reason


@pytest.mark.parametrize(("margin_db", "person"), [(6.0, PERSON), (-math.inf, (7.0, 1.5))])
def test_one_weak_reading_or_a_dropout_in_the_open_is_no_limit(look, margin_db, person):
    assert look(0.0, margin_db, ROBOT, person=person) != "go"
    assert [look(now_s, 40.0, ROBOT, person=person) for now_s in (1.0, 3.5)] == ["wait", "go"]


def test_margins_alone_advise_without_robots_and_without_a_position(look):
    told = [look(5.0 * step, db, person=None) for step, db in enumerate((20.0, 10.0, 6.0, 2.0, 7.0, 20.0))]
    assert told == ["go", "slow", "wait", "back", "limit", "go"]


@pytest.mark.parametrize(
    ("facts", "text"),
    [
        ({}, "Wait here. A robot will try to reach the base station."),
        ({"drives": True}, "Wait here. A robot is closing the gap, about 8 s."),
        ({"is_held": True}, AT_THE_END),
    ],
)
def test_at_a_gap_the_person_is_promised_a_robot_only_while_one_may_drive(advise, facts, text):
    gap = Gap(position=BASE, closers=("robot1",), closes_in_s=8.2, agents=("agent",))
    advice = advise(0.0, 20.0, POST, gap=gap, is_cut_off=True, **facts)
    assert (advice.what, advice.text, advice.source) == ("wait", text, "gap")


def test_a_person_sets_off_at_once_if_the_closer_will_lose_them(advise):
    gap = Gap(position=BASE, closers=("robot1",), closes_in_s=8.2, agents=("agent",))
    advice = advise(0.0, 30.0, POST, ROBOT, person=(22.5, 19.0), gap=gap, is_cut_off=True)
    assert (advice.what, advice.way[-1]) == ("back", BASE)


@pytest.mark.parametrize(("margin_db", "router"), [(20.0, None), (9.0, "spare"), (5.0, "spare"), (1.0, None)])
def test_without_a_position_the_margin_asks_for_a_router_and_the_advice_stays(advise, margin_db, router):
    plain = advise(0.0, margin_db, person=None)
    carrying = advise(0.0, margin_db, person=None, router="spare")
    assert (plain.put_down, carrying.put_down) == (None, router)
    assert (carrying.what, carrying.text) == (plain.what, plain.text)


def test_a_weak_reading_spends_no_router_while_a_spare_robot_follows(advise):
    asked = [advise(0.0, 9.0, ROBOT, router="first", is_followed=True, spares=spares).put_down for spares in (0, 1)]
    assert asked == ["first", None]


def test_a_router_frees_a_person_who_waits_and_the_next_one_is_kept(advise):
    assert advise(0.0, 5.0, ROBOT, router="first").what == "wait"
    assert advise(3.0, 5.0, ROBOT, router="second", put_down_s=2.9).put_down is None, "its link is not measured yet"
    assert advise(3.5, 50.0, ROBOT).what == "go"


@pytest.mark.parametrize(("speed_m_s", "router"), [(0.0, None), (0.5, "spare")])
def test_the_map_spends_no_router_before_steps_tell_where_the_person_is_going(roadmap, speed_m_s, router):
    """The corner is 2 m ahead, and the link ends behind it."""
    track = ParticleTrack(0.0, np.tile((20.5, 1.5), (40, 1)), np.tile((speed_m_s, 0.0), (40, 1)), is_stepped=True)
    request = AdviceRequest(
        person=Target(name="agent", track=track),
        walked_m=0.0,
        pace=1.0,
        reacts_s=0.9,
        robot_speed_m_s=0.3,
        members=[MemberCourse((BASE,))],
        links=roadmap.briefing.radio.nominal_links(CORNER),
    )
    breaks = BreaksAhead(roadmap, roadmap.team.first_person)
    breaks.forecast_paths = lambda _, along_m: (
        walk(np.array([(20.5, 1.5), POST, (22.5, 19.0)]), along_m)[None],
        np.ones(1),
    )
    now = AdviceSnapshot(now_s=0.0, breaks=breaks, request=request, margin_db=30.0, router="spare")
    assert choose_advice(now).put_down == router


@pytest.mark.parametrize(
    ("y_m", "turns_back", "router"),
    [
        pytest.param(2.6, False, "spare", id="the link would end at once"),
        pytest.param(0.5, False, None, id="there is time to ask when they set off"),
        pytest.param(2.6, True, None, id="they may as well turn back"),
    ],
)
def test_a_person_who_may_rest_is_asked_only_if_a_later_request_comes_too_late(roadmap, y_m, turns_back, router):
    """They rest before the corner with a chance of three in four, and their link ends behind it."""
    here = (22.5, y_m)
    request = AdviceRequest(
        person=Target(name="agent", announced_path=(here,)),
        walked_m=0.0,
        pace=1.0,
        reacts_s=0.9,
        robot_speed_m_s=0.3,
        members=[MemberCourse((BASE,))],
        links=roadmap.briefing.radio.nominal_links(CORNER),
    )
    ends = [here, (22.5, 19.0), BASE if turns_back else (22.5, 19.0)]
    breaks = BreaksAhead(roadmap, roadmap.team.first_person)
    breaks.forecast_paths = lambda _, along_m: (
        np.array([walk(np.array([here, end]), along_m) for end in ends]),
        np.array([0.75, 0.125, 0.125]),
    )
    now = AdviceSnapshot(now_s=0.0, breaks=breaks, request=request, margin_db=30.0, router="spare")
    assert choose_advice(now).put_down == router


@pytest.mark.parametrize(
    ("x_m", "facts", "router"),
    [
        (16.0, {}, None),
        (20.5, {}, "spare"),
        (20.5, {"is_followed": True}, "spare"),
        (20.5, {"is_followed": True, "spares": 1}, None),
    ],
)
def test_a_router_is_kept_for_a_corner_that_no_robot_will_take_whatever_rooms_it_would_cover_before(x_m, facts, router):
    """A hall lies behind the corridor's wall. Its door is where the person has come from."""
    hall = shapely.box(4, -12, 19, -0.2) | shapely.box(12, -1, 13, 1)
    floor = walled(CORNER.polygon | hall)
    radio = RadioModel(model="path-loss", links="radio", wall_db=18.0)
    roadmap = Casting(make_mission(BASE, PERSON, [ROBOT], radio=radio), floor).roadmap
    request = AdviceRequest(
        person=Target(name="agent", announced_path=((x_m, 1.5), POST, (22.5, 19.0))),
        walked_m=0.0,
        pace=1.0,
        reacts_s=0.9,
        robot_speed_m_s=0.3,
        members=[MemberCourse((BASE,))],
        links=roadmap.briefing.radio.nominal_links(floor),
    )
    breaks = BreaksAhead(roadmap, roadmap.team.first_person)
    now = AdviceSnapshot(now_s=0.0, breaks=breaks, request=request, margin_db=30.0, router="spare", velocity=(1.3, 0.0))
    assert choose_advice(replace(now, **facts)).put_down == router


@pytest.mark.parametrize(
    ("margin_db", "facts", "then"),
    [
        (5.0, {}, "slow"),
        (5.0, {"released_s": 4.9}, "wait"),
        (5.0, {"by_radio": False}, "wait"),
        (5.0, {"branch": "at_risk"}, "wait"),
        (5.0, {"in_contact": False}, "wait"),
        (1.0, {}, "back"),
        (25.0, {"cornered": (21.5, 4.0)}, "back"),
    ],
)
def test_a_person_who_has_just_set_off_is_stopped_only_for_a_pressing_cause(advise, look, margin_db, facts, then):
    go = advise(5.1, 25.0, ROBOT)
    assert look(10.0, margin_db, ROBOT, **{"before": go, "by_radio": True, "released_s": 5.1} | facts) == then


@pytest.mark.parametrize(
    "facts",
    [{}, {"in_contact": False}, {"branch": "given_up"}, {"is_cut_off": True, "gap": Gap(position=BASE)}],
)
def test_a_person_who_is_leaving_is_shown_the_way_and_never_held(advise, facts):
    for now_s, margin_db in enumerate((25.0, 5.0, -math.inf, -math.inf, 25.0, 25.0)):
        told = advise(4.0 * now_s, margin_db, ROBOT, person=(22.5, 15.0), is_leaving=True, **facts)
        assert told.what in ("go", "slow") and (told.source, told.way[-1]) == ("leaving", PERSON)
        assert (told.text == LEAVE_ALONE) == ("in_contact" in facts or "gap" in facts)


@pytest.mark.parametrize(("broke_at_m", "then"), [(10.0, "slow"), (14.0, "limit")])
def test_a_person_who_is_held_for_long_may_pass_a_break_only_on_the_way_out(advise, look, broke_at_m, then):
    """The person came in at the corner, and stands 9 m from it."""
    for now_s in (0.0, 2.0):
        advise(now_s, -math.inf, ROBOT, person=(22.5, broke_at_m), freed_s=0.0)
    limit = advise(8.0, 9.0, ROBOT, person=(22.5, 12.0))
    assert look(14.0, 9.0, ROBOT, person=(22.5, 12.0), before=limit) == "limit"
    assert look(16.0, 9.0, ROBOT, person=(22.5, 12.0)) == then
    told = advise(16.5, 9.0, ROBOT, person=(22.5, 12.0))
    assert look(18.0, 1.0, ROBOT, person=(22.5, 10.0), before=told) == ("slow" if then == "slow" else "back")
    assert look(24.0, 1.0, ROBOT, person=(22.5, 17.0)) == "back", "they have walked farther in"


def test_the_planners_expect_a_person_who_is_leaving_on_the_way_out(roadmap):
    """The person still walks north, away from the entrance in the west."""
    track = ParticleTrack(0.0, np.tile((22.5, 8.0), (40, 1)), np.tile((0.0, 1.0), (40, 1)))
    breaks = BreaksAhead(roadmap, roadmap.team.first_person)
    spots = roadmap.destinations
    outward = []
    for person in (Target(name="agent", track=track, leaves_at=one) for one in (None, BASE)):
        paths, chances = breaks.forecast_paths(person, np.array([0.0, 12.0]))
        weights = find_demand(spots, person, None, 0.0, is_linked=True).weights
        outward.append((chances @ (paths[:, 1, 0] < 18.0), weights @ (spots.places[:, 1] < 8.0)))
    (forecast, demand), (told_forecast, told_demand) = outward
    assert told_forecast > max(0.8, 2.0 * forecast) and told_demand > max(0.8, demand)


@pytest.mark.parametrize(("spares", "router"), [(0, "spare"), (1, None)])
def test_the_map_spends_no_router_while_a_spare_robot_drives_close_by(roadmap, spares, router):
    """The person is at the corner, and the robot's present post does not reach far round it."""
    track = ParticleTrack(0.0, np.tile((22.0, 1.5), (40, 1)), np.tile((0.5, 0.0), (40, 1)), is_stepped=True)
    request = AdviceRequest(
        person=Target(name="agent", track=track),
        walked_m=0.0,
        pace=1.0,
        reacts_s=0.9,
        robot_speed_m_s=2.0,
        members=[MemberCourse((BASE,)), MemberCourse(((14.5, 1.5), (6.5, 1.5)), 2.0, "robot1")],
        links=roadmap.briefing.radio.nominal_links(CORNER),
    )
    breaks = BreaksAhead(roadmap, roadmap.team.first_person)
    breaks.forecast_paths = lambda _, along_m: (
        walk(np.array([(22.0, 1.5), POST, (22.5, 19.0)]), along_m)[None],
        np.ones(1),
    )
    now = AdviceSnapshot(now_s=0.0, breaks=breaks, request=request, margin_db=30.0, router="spare", spares=spares)
    assert choose_advice(now).put_down == router
