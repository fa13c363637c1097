"""Built-in bodies that are driven into the walls of a plan are found, although no scenario names a true floor."""

import math

import pytest

from agents.mission import FIRST_RULES
from agents.plug_ins import DriverChoice
from agents.simulated.ground_truth import GroundTruth
from launcher.review.judging.report import measure
from launcher.review.judging.verdict import tell_verdict
from launcher.review.judging.wall_contacts import find_wall_contacts
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from planning.world.world import World
from tests.launcher.review.judging.two_storeys import FLIGHT, at, house, walks
from tests.missions import make_mission

ROOM = Environment([(0, 0), (6, 0), (6, 6), (0, 6)], [[(4, 4), (5, 4), (5, 5), (4, 5)]])


def driven(heading_rad, for_s=4.0, floor=ROOM, start=(3.0, 3.0), **settings):
    """The trace of a built-in body that is told to go straight on at 1 m/s."""
    mission = make_mission((1.0, 1.0), (1.0, 5.0), [start], **settings)
    body = GroundTruth(World(floor, (1.0, 1.0))).body(mission, "robot1", 0)

    def place(time_s):
        body.advance(time_s)
        body.drive((math.cos(heading_rad), math.sin(heading_rad)), 1.0)
        return body.place

    return MissionTrace.of(walks(for_s, base=(1.0, 1.0), robot1=place), mission, space=floor.space)


@pytest.mark.parametrize("body", ["disc", "differential"])
@pytest.mark.parametrize("heading_rad", [0.0, -2.0, 0.25 * math.pi])
def test_a_body_that_runs_into_a_wall_or_a_corner_is_counted(body, heading_rad):
    metrics = measure(driven(heading_rad, 5.0, body=body), ROOM)
    (contact,) = metrics.wall_contacts
    assert (contact.robot, contact.episodes) == ("robot1", 1)
    assert dict(tell_verdict({0: metrics}))["Note"] == "robots hit a wall 1 time"
    assert find_wall_contacts(driven(heading_rad, 1.0, body=body), ROOM) == ()


def test_the_side_of_a_flight_is_a_wall_and_its_first_step_is_none():
    (contact,) = find_wall_contacts(driven(0.2, 4.0, house(), (3.0, 2.0), climb_m_s=0.5), house())
    assert contact.storey == "stairs from ground to first" and contact.first_position[1] == pytest.approx(2.4, abs=0.01)
    assert find_wall_contacts(driven(0.0, 4.0, house(), at(6.0, 2.0, FLIGHT), climb_m_s=0.5), house()) == ()


@pytest.mark.parametrize(
    "settings",
    [{"rules": FIRST_RULES}, {"motion": "stages"}, {"drivers": {"robot1": DriverChoice(driver="some:Driver")}}],
)
def test_the_plan_says_nothing_of_earlier_runs_stages_and_drivers(settings):
    assert find_wall_contacts(driven(0.0, **settings), ROOM) is None
