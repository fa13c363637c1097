"""Staged cases of the campaign of ordinary moves, in which a robot could take one person for another."""

import pytest

from launcher.review.judging.report import measure
from tests.campaigns.ordinary_moves.judge import PASSER_BY, STEP_S, find_vanishings, judge, play
from tests.campaigns.ordinary_moves.scenes import Layout, Scene, Walk

pytestmark = pytest.mark.long

DOOR = Layout("door", 1.7, 1.26).floor
JUNCTION = Layout("junction", 1.57, 1.61).floor
BASE = (0.73, 0.85)

GLANCE = (8.77, 2.58), (9.43, 0.3)
ONWARD = ((20.0, 0.85),)


@pytest.mark.parametrize(
    ("persons", "passer_by", "who"),
    [
        pytest.param(
            (Walk((6.13, 1.15), GLANCE), Walk((6.13, 0.55), ONWARD)), None, "anna", id="one of two persons glances"
        ),
        pytest.param(
            (Walk((7.2, 0.55), ONWARD),), Walk((5.6, 1.3), GLANCE, pause_s=1.0), PASSER_BY, id="a passer-by glances"
        ),
    ],
)
def test_a_robot_can_stop_for_whoever_glances_into_a_room(persons, passer_by, who):
    played = play(Scene("", DOOR, BASE, ((3.63, 0.85),), persons, passer_by, duration_s=8.0, seed=2))
    robot = next(trail for trail in played.trace.trails if trail.role == "robot")

    hidden = find_vanishings(played, robot, who)[0]
    assert 0.5 < STEP_S * len(hidden) < 3.0, "they have glanced"
    assert robot.positions[-1, 0] > 6.5, "the robot has followed"
    assert not judge(played).failures


def part(seed):
    """Anna turns off at a junction, and Ben walks back past the robots."""
    anna = Walk((5.0, 1.09), ((9.81, 7.78),), pause_s=1.0)
    ben = Walk((5.0, 0.49), ((9.0, 0.49), (1.3, 0.79)), pause_s=1.0)
    return play(Scene("", JUNCTION, BASE, ((2.7, 0.79), (1.5, 0.79)), (anna, ben), duration_s=17.0, seed=seed))


def find_return_s(played):
    """When Anna's only break ends."""
    (broken,) = measure(played.trace, played.floor).persons["anna"].chain_breaks
    return broken.at_s + broken.lasted_s


def test_a_robot_goes_to_the_corner_at_which_a_person_has_parted_from_the_other():
    parting = part(0)
    assert not judge(parting).failures

    last_s = STEP_S * (len(parting.tracks["anna"]) - 1)
    assert find_return_s(parting) < last_s, "Anna is back in contact"


@pytest.mark.further
@pytest.mark.xfail(reason="the robots' ranges fit both branches, and the escort may head for the wrong one")
def test_the_person_who_has_parted_is_back_in_contact_promptly():
    for seed in range(5):
        assert find_return_s(part(seed)) < 16.0
