"""A person whose link has broken at a corner is not sent round it again before a robot covers it."""

import math

import pytest

from agents.peer.composition import Casting
from agents.situation.advice.breaks_ahead import AdviceRequest, BreaksAhead, MemberCourse
from agents.situation.advice.last_link import LastLink
from agents.tracking.target import Target
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from tests.missions import make_mission

CORNER = Environment([(0, 0), (24, 0), (24, 20), (21, 20), (21, 3), (0, 3)])
BASE, ROBOT, POST, PERSON = (1.0, 1.5), (3.0, 1.5), (22.5, 1.5), (21.5, 3.0)


@pytest.fixture(scope="module")
def roadmap():
    radio = RadioModel(model="path-loss", links="radio", wall_db=18.0)
    return Casting(make_mission(BASE, PERSON, [ROBOT], radio=radio), CORNER).roadmap


@pytest.fixture
def look(roadmap):
    link, breaks = LastLink(), BreaksAhead(roadmap, roadmap.team.first_person)

    def look(now_s, margin_db, *path, person=PERSON):
        request = AdviceRequest(
            person=Target(name="agent", announced_path=(person,)), walked_m=0.0, pace=0.0, reacts_s=0.9,
            robot_speed_m_s=0.3, members=[MemberCourse((BASE,)), MemberCourse(path, 0.3 * (len(path) > 1))],
            links=roadmap.briefing.radio.nominal_links(CORNER),
        )  # fmt: skip
        link.note(margin_db, request, breaks, now_s)
        return link.standing

    return look


def test_the_person_waits_once_for_the_robot_although_the_link_is_good_again(look):
    assert [look(0.0, 25.0, ROBOT), look(1.0, -math.inf, ROBOT)] == ["free", "back"]
    assert {look(3.0 * x_m, 25.0, (x_m, 1.5), POST) for x_m in range(3, 19)} == {"held"}
    assert look(70.0, 40.0, POST) == "free"


def test_without_a_robot_on_its_way_the_limit_stands_until_the_person_has_left(look):
    assert look(0.0, 5.0, ROBOT) == "held", "the warning comes before the break"
    assert look(0.5, 1.0, ROBOT) == "back"
    assert {look(now_s, 25.0, ROBOT) for now_s in range(5, 55, 5)} == {"limit"}
    assert look(52.0, 25.0, ROBOT, person=(14.0, 1.5)) == "limit", "only the track has jumped"
    assert look(55.0, 30.0, ROBOT, person=(12.0, 1.5)) == "free"


@pytest.mark.parametrize(("margin_db", "person"), [(6.0, PERSON), (-math.inf, (7.0, 1.5))])
def test_one_weak_reading_or_a_dropout_in_the_open_is_no_limit(look, margin_db, person):
    assert look(0.0, margin_db, ROBOT, person=person) != "free"
    assert [look(now_s, 40.0, ROBOT, person=person) for now_s in (1.0, 3.5)] == ["held", "free"]
