"""The agent walks round robots that it sees, and into none."""

from __future__ import annotations

import pytest
import shapely

from agents.core.records import Aimed
from agents.core.role import Heard
from agents.mission import OnDemand
from planning.environment import Environment
from protocol.keys import Address
from protocol.messages import Envelope, Goal, Point, State
from tests.agents.conftest import make_mission
from tests.agents.simulated.person.walks import APART_M, START, Walk, script
from tests.figures.furnishing import walled
from tests.missions import passing_of


@pytest.mark.parametrize(
    "robots",
    [
        {"robot1": (4.0, 1.0)},
        {"robot1": (4.0, 1.2), "robot2": (4.0, 0.5)},
        {"robot1": (2.5, 0.9), "robot2": (3.4, 1.3), "robot3": (5.0, 1.0)},
    ],
)
def test_walks_round_those_who_stand_in_its_way(corner: Environment, robots: dict[str, Point]) -> None:
    walk = Walk(corner, script((8.0, 1.0)))
    walk.go_on(robots, 20.0)
    assert walk.places[-1] == pytest.approx((8.0, 1.0))
    assert 7.0 < walk.length_m < 8.0


def test_does_not_mind_whom_it_does_not_meet(corner: Environment) -> None:
    walk = Walk(corner, script((8.0, 1.0)))
    walk.go_on({"robot1": (4.0, 1.45), "robot2": (8.0, 4.0)}, 15.0)
    assert walk.places[-1] == pytest.approx((8.0, 1.0))
    assert walk.length_m == pytest.approx(7.0)


def test_knows_nothing_of_robots_behind_a_wall() -> None:
    ground = Environment(
        [(0.0, 0.0), (10.0, 0.0), (10.0, 5.0), (0.0, 5.0)], [[(2.0, 1.3), (8.0, 1.3), (8.0, 1.35), (2.0, 1.35)]]
    )
    free = ground.inflated(0.2, containing=START)
    passing = passing_of(make_mission(), ground, free)
    for robot, place in (("robot1", (5.0, 1.6)), ("robot2", (5.0, 0.6)), ("robot3", (9.0, 1.0))):
        passing.hear(robot, State(position=place, velocity=(0.0, 0.0), mode="arrived"), 0.0)
    assert passing._seen((5.0, 1.0), 0.0) == [(5.0, 0.6)]


@pytest.mark.parametrize("ordered", [False, True])
def test_waits_steps_aside_and_goes_on_when_the_way_is_free(ordered: bool) -> None:
    corridor = Environment(
        [(0.0, 0.0), (12.0, 0.0), (12.0, 2.0), (8.0, 2.0), (8.0, 1.0), (4.0, 1.0), (4.0, 2.0), (0, 2)]
    )
    walk = Walk(corridor, OnDemand() if ordered else script((11.0, 1.0)))
    if ordered:
        goal = Goal(goal=(11.0, 1.0), correlation="a")
        envelope = Envelope(sender="anna", incarnation=0, sequence=0, sent_at_s=0.0, body=goal)
        walk.life.hear(Heard(Address("team", "anna", "goal", operator=True), envelope))
    walk.go_on({"robot1": (6.0, 0.5)}, 25.0)
    xs = [x for x, _ in walk.places]
    assert 5.4 < max(xs) < 6.0
    reached = xs.index(max(xs))
    assert min(xs[reached:]) < max(xs) - 0.7, "it has stepped back"
    walk.go_on({"robot1": (9.0, 1.7)}, 60.0)
    assert walk.places[-1] == pytest.approx((11.0, 1.0))
    goals = [one.goal for one in walk.life.records if isinstance(one, Aimed)]
    assert goals == [(11.0, 1.0), None], "a step aside is no goal"


def test_walks_through_a_base_station_that_stands_in_a_door() -> None:
    rooms = walled(shapely.box(0, 0, 4, 2) | shapely.box(4, 0.6, 4.2, 1.4) | shapely.box(4.2, 0, 9, 2))
    walk = Walk(rooms, script((8.0, 1.0)))
    walk.go_on({"base": (4.0, 1.0)}, 15.0)
    assert walk.places[-1] == pytest.approx((8.0, 1.0))
    assert walk.length_m == pytest.approx(7.0)


def test_records_a_goal_that_is_given_up_in_the_tick_that_chose_it(corner: Environment) -> None:
    walk = Walk(corner, script((-5.0, -5.0), (2.0, 1.0)))
    walk.go_on({}, 5.0)
    assert [one.goal for one in walk.life.records if isinstance(one, Aimed)] == [(-5.0, -5.0), None, (2.0, 1.0), None]


def test_steps_aside_away_from_a_robot_in_a_door_and_not_through_it() -> None:
    """The room behind the door is farthest from all robots."""
    rooms = Environment(
        [
            (0.0, 0.0),
            (8.0, 0.0),
            (8.0, 2.0),
            (4.4, 2.0),
            (4.4, 2.1),
            (8.0, 2.1),
            (8.0, 6.0),
            (0.0, 6.0),
            (0.0, 2.1),
            (3.6, 2.1),
            (3.6, 2.0),
            (0.0, 2.0),
        ]
    )
    robots = {"robot1": (4.0, 2.0), "robot2": (4.0, 0.4), "robot3": (2.6, 1.0), "robot4": (5.4, 1.0)}
    passing = passing_of(make_mission(), rooms, rooms.inflated(0.2))
    here = (4.0, 1.55)
    for robot, place in robots.items():
        passing.hear(robot, State(position=place, velocity=(0.0, 0.0), mode="arrived"), 0.0)
    passing._waits_since_s = 0.0
    way = shapely.LineString([here, passing.step_aside(here, 3.0)])
    assert way.distance(shapely.MultiPoint([*robots.values()])) >= APART_M
