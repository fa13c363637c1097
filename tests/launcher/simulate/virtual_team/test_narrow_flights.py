"""A person goes upstairs and turns back, while robots are following on a flight that is too narrow to pass them."""

from itertools import count

import numpy as np
import pytest

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from protocol.buses.bus import Received
from protocol.keys import Address
from protocol.messages import Envelope, Goal, OperatorOrder, decode, encode, kind_of
from tests.further import further
from tests.launcher.describe.scenario_file.house_scenario import write
from tests.launcher.simulate.virtual_team.house_missions import BY_RADIO, run

pytestmark = pytest.mark.long

HEAD = '[8.0, 6.0, "first"]]'
STRAIGHT = HEAD, f"{HEAD}\nwidth_m = 0.9"
DOG_LEG = HEAD, '[6.9, 2.0, "first"]]\nturns = [[8.0, 4.5], [6.9, 4.5]]\nwidth_m = 0.9\nlandings = true'
UNANNOUNCED = "[agent]", "[agent]\nannounces = false\nbarometer = true"
SCANNERS = "[robots]", '[robots]\nscanner = true\nbody = "differential"\npose_noise_m = 0.02'

TEAMS = {
    "worn tag": (*STRAIGHT, *UNANNOUNCED, *SCANNERS, *BY_RADIO),
    "no scanners": (*STRAIGHT, *UNANNOUNCED),
}


def turn_back(folder, team, seed, duration_s=52.0):
    return run(
        folder,
        duration_s,
        *TEAMS[team],
        "[storeys.ground]",
        f"seed = {seed}\n[storeys.ground]",
        "count = 4",
        "count = 3\nspeed_m_s = 1.5\nradius_m = 0.17",
        "start = [3.0, 1.0]",
        "start = [5.0, 1.0]\nspeed_m_s = 1.3\nradius_m = 0.25\npause_s = 5.0",
        '[[2.0, 7.0, "first"]]',
        '[[4.0, 7.0, "first"], [2.0, 5.0], [2.0, 7.0]]',
    )[:2]


@pytest.mark.parametrize("team", ["no scanners", *further("worn tag")])
def test_the_robots_back_down_the_flight_and_the_person_gets_out(tmp_path, team):
    trace, _ = turn_back(tmp_path, team, 0)
    heights_m = {one.peer: one.space.elevations_m(one.positions) for one in trace.trails}
    own_m = heights_m.pop("agent")
    assert own_m.max() == 3.5 and own_m[-1] == 0.0
    assert max(map(np.max, heights_m.values())) > 1.5, "a robot was in the way"


LANDING_M = 1.75
"""The height of the dog-leg's landing."""

PERSON_UPSTAIRS = (
    "start = [3.0, 1.0]",
    'start = [4.5, 4.0, "first"]\nspeed_m_s = 1.3\nradius_m = 0.25\nstart_after_s = 600.0',
)
ROBOT_AT_THE_FOOT = "count = 4", "starts = [[8.0, 1.0]]\nspeed_m_s = 1.5\nradius_m = 0.17"


class Director:
    """An operator who sends the person and the robot about, and knows where they truly are."""

    def __init__(self, team, ready):
        self._team = team
        self._team_name = ready.mission.team
        self._space = ready.environment.space
        self._bus = team.network.attach("ada", self._hear, operator=True, kinds={"state"})
        self._numbers = count()
        self.driving = None
        """What the robot has last reported of its driving."""

    def _hear(self, event):
        if isinstance(event, Received) and (envelope := decode(event.payload)).sender == "robot1":
            self.driving = envelope.body.driving

    def order(self, what, place=None):
        self._publish(OperatorOrder, what=what, robot="robot1", place=place)

    def send_person(self, goal):
        self._publish(Goal, goal=goal)

    def _publish(self, message, **fields):
        number = next(self._numbers)
        body = message(correlation=str(number), **fields)
        envelope = Envelope(sender="ada", incarnation=0, sequence=number, sent_at_s=self._team.time.now_s, body=body)
        self._bus.publish(Address(self._team_name, "ada", kind_of(body), operator=True).key, encode(envelope))
        self.wait(0.1)

    def height_m(self, name):
        return self._space.elevations_m(np.array([self._team.peers[name].place]))[0]

    def gap_m(self):
        return self._space.distance_m(self._team.peers["agent"].place, self._team.peers["robot1"].place)

    def wait(self, for_s):
        self._team.time.run_until(self._team.time.now_s + for_s)

    def wait_until(self, has_happened, within_s):
        """Whether it has happened within that time."""
        for _ in range(round(10 * within_s)):
            if has_happened():
                return True
            self.wait(0.1)
        return has_happened()


@pytest.mark.further
def test_a_person_who_catches_up_with_a_robot_above_the_landing_has_to_step_back_and_then_gets_down(tmp_path):
    """The robot cannot tell that the tag is not before it, so it stands. docs/reference/storeys.md states this."""
    file = write(tmp_path, *DOG_LEG, *UNANNOUNCED, *SCANNERS, *BY_RADIO, *PERSON_UPSTAIRS, *ROBOT_AT_THE_FOOT)
    ready = prepare(file, lambda _: None)
    head = ready.environment.building.place((6.5, 1.2), 1)
    downstairs = (5.0, 1.0)
    caught_up_m = 0.75  # the person walks in steps of 8 cm, so where they stop before the robot varies by that much

    def conduct(team, _ends_s):
        scene = Director(team, ready)
        scene.wait(1.0)
        scene.order("go", head)
        assert scene.wait_until(lambda: scene.height_m("robot1") > LANDING_M, 40.0)

        scene.order("hold")
        scene.send_person((2.0, 5.0))
        assert scene.wait_until(lambda: scene.gap_m() < caught_up_m, 15.0), "the person has caught up"

        scene.send_person(team.peers["agent"].place)
        scene.order("go_on")
        scene.order("go", downstairs)
        assert not scene.wait_until(lambda: scene.height_m("robot1") <= LANDING_M, 4.0), "the manual's limit is gone"
        assert scene.gap_m() < caught_up_m
        assert scene.driving.clears.direction == "down", "the robot wants to make room"

        scene.send_person(head)
        assert scene.wait_until(lambda: scene.height_m("robot1") == 0.0, 20.0)

        scene.send_person((2.0, 5.0))
        assert scene.wait_until(lambda: scene.height_m("agent") == 0.0, 15.0)
        return team.time.now_s

    trace = simulate(ready.mission, ready.environment, duration_s=90.0, casting=ready.casting, conduct=conduct)
    figures = measure(trace, ready.environment)
    assert (figures.failures, figures.errors) == ((), 0)
