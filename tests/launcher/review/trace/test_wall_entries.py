"""A robot inside a wall or a thing of the true world fails the mission, whatever moves it."""

from dataclasses import replace

import pytest
import shapely

from agents.driver import Pose
from agents.simulated.scenery import Scenery, Thing
from launcher.api import simulate_scenario
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from protocol.messages import MapCorrections
from tests.agents.conftest import make_mission
from tests.corrected_maps import box
from tests.launcher.review.judging.made_traces import tracks

HALL = Environment([(0, 0), (10, 0), (10, 6), (0, 6)])
PANE = Environment(HALL.outer, [shapely.box(5.02, 1, 5.03, 5).exterior.coords])
"""Its wall lies between two records of the robot."""
VOID = (5.05, 2), (7, 2), (7, 4), (5.05, 4)


def across(time_s):
    return 1.0 + time_s, 3.0


def failures(plan, where=across, **truth):
    records = [*tracks("base", (0.5, 0.5), end_s=8.0), *tracks("robot1", where, end_s=8.0)]
    return measure(replace(MissionTrace.of(records, make_mission(), 8.0), **truth), plan).failures


def test_the_walls_are_those_of_the_true_floor_or_else_of_the_plan():
    assert failures(PANE) == ("robot1 was inside a wall of the plan, first at 4.1 s, at (5.1, 3.0) m",)
    assert failures(HALL, true_floor=PANE)[0].startswith("robot1 was inside a wall of the true floor, first at 4.1 s")
    assert not failures(PANE, true_floor=HALL)
    assert failures(HALL, (11.0, 3.0))[0].startswith("robot1 was inside a wall of the plan, first at 0.0 s")


def test_an_operators_word_goes_before_the_plan_and_not_before_the_truth():
    opened, seen = (((1.0, MapCorrections(areas=(box(kind, 4.9, 2, 5.1, 4),))),) for kind in ("opened", "floor"))
    assert not failures(PANE, corrections=opened)
    assert failures(PANE, corrections=seen) and failures(PANE, corrections=opened, true_floor=PANE)


def test_unexplored_space_a_touch_and_a_jump_of_the_pose_are_no_entries():
    assert not failures(Environment([(0, 0), (3, 0), (3, 6), (0, 6)], unwalled=HALL))
    assert not failures(PANE, (4.9, 3.0))
    assert not failures(PANE, lambda time_s: (4.0 if time_s < 3.0 else 6.0, 3.0))


@pytest.mark.parametrize(
    ("span", "fails"),
    [({}, True), ({"from_s": 2.0}, True), ({"until_s": 3.0}, False), ({"from_s": 4.0}, False)],
    ids=["always there", "comes before", "goes before", "appears on the robot"],
)
def test_a_thing_counts_if_the_robot_drove_into_it(span, fails):
    thing = Thing(outline=VOID, stops_sight=False, stops_scans=False, **span)
    said = (
        "robot1 was inside world.things[0], first at 4.1 s, at (5.1, 3.0) m",
        "robot1 hit an obstacle 1 time, first at 3.9 s, at (4.9, 3.0) m",
    )
    assert failures(HALL, true_floor=HALL, scenery=Scenery(things=(thing,))) == said * fails


class Runaway:
    """A driver whose robot rolls along the x axis, whatever it is told."""

    def __init__(self, name):
        self.name = name
        self.now_s = 0.0

    def begin(self, x_m, y_m):
        self.start = x_m, y_m

    def advance(self, now_s):
        self.now_s = now_s

    def pose(self):
        return Pose(self.start[0] + 0.5 * self.now_s, self.start[1], 0.0, 0.0)

    def drive(self, way, speed_m_s, valid_for_s):
        """Ignore the command."""

    def stop(self):
        """Roll on."""


def test_a_robot_with_a_driver_of_its_own_fails_a_simulated_mission(tmp_path):
    PANE.save(tmp_path / "pane.json")
    (tmp_path / "pane.toml").write_text(
        'map = "pane.json"\nbase.position = [1, 1]\nagent = { start = [2, 1], behaviour = "goals" }\n'
        f'robots = {{ starts = [[4, 3]], driver = "{__name__}:Runaway" }}\n'
    )
    failures = simulate_scenario(tmp_path / "pane.toml", duration_s=3.0).failures
    assert any(one.startswith("robot1 was inside a wall of the plan, first at 2.1 s") for one in failures)
