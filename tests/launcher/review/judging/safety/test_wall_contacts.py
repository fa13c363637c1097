"""Built-in bodies that are driven into the walls of a plan are found, although no scenario names a true floor."""

import math

import pytest

from agents.core.plug_ins import DriverChoice
from agents.core.role import Drive
from agents.driver import CLEARANCE_M
from agents.mission import FIRST_RULES, SECOND_RULES
from agents.peer.bump_watch import BumpWatch
from agents.simulated.bodies.differential import DifferentialDriver
from agents.simulated.ground_truth import GroundTruth
from launcher.review.judging.report import measure
from launcher.review.judging.safety.wall_contacts import find_wall_contacts
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.world.world import World
from tests.agents.hardware.bad_drivers import BadDriver
from tests.launcher.review.judging.two_storeys import FLIGHT, at, house, walks
from tests.missions import make_mission

ROOM = Environment([(0, 0), (6, 0), (6, 6), (0, 6)], [[(4, 4), (5, 4), (5, 5), (4, 5)]])
CORNER = Environment([(0, 0), (10, 0), (10, 12), (7, 12), (7, 3), (0, 3)])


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
    (failure,) = metrics.failures
    assert failure.startswith("robot1 hit a wall 1 time, first at ")
    assert dict(tell_verdict({0: metrics}))["Failures"] == "1"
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


def test_a_hit_is_only_noted_in_a_run_of_the_second_rules():
    earlier = measure(driven(0.0, rules=SECOND_RULES), ROOM)
    assert not earlier.failures and earlier.noted_failures == measure(driven(0.0), ROOM).failures != ()


def test_a_robot_that_starts_against_a_wall_has_not_hit_it():
    metrics = measure(driven(0.0, 1.0, start=(0.2 - 0.9 * CLEARANCE_M, 3.0)), ROOM)
    assert metrics.wall_contacts and not metrics.failures


@pytest.mark.parametrize(
    ("settings", "said"),
    [
        ({"body": "differential"}, "hit something"),
        (
            {"drivers": {"robot1": DriverChoice(driver="tests.agents.hardware.bad_drivers:BadDriver")}},
            "was stopped by its bumper or a cliff sensor",
        ),
    ],
)
def test_a_bump_that_no_track_shows_fails_the_run(settings, said, monkeypatch):
    monkeypatch.setattr(DifferentialDriver, "is_blocked", property(lambda body: body.place[0] > 2.3))
    monkeypatch.setattr(BadDriver, "bumped", lambda driver: driver.pose().x_m > 2.3, raising=False)
    mission = make_mission(
        (0.5, 1.5), (8.5, 10.0), [(2.0, 1.5)], tracking_error_m=0.1, braking_s=0.5, braking_m=0.3, **settings
    )
    metrics = measure(simulate(mission, CORNER, duration_s=2.5), CORNER)
    (failure,) = metrics.failures
    assert failure.startswith(f"robot1 {said} 1 time") and not metrics.wall_contacts


def test_a_touch_is_a_bump_only_until_the_body_has_rolled_out():
    watch = BumpWatch()
    assert not watch.touch(0.0)
    watch.tell(Drive((1.0, 0.0), 9.0), 1.0)
    watch.tell(Drive((0.0, 0.0), 9.0), 2.0)
    assert [watch.touch(time_s) for time_s in (2.0, 2.1, 2.8, 4.0)] == [True, False, True, False]
