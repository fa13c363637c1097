"""A robot in a crowd gets every state of the few teammates that matter to it."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from agents.belief.team.close_peers import ClosePeers, Disc, needs_states
from agents.core.role import Woken
from agents.mission import brief
from planning.space import ONE_FLOOR
from protocol.messages import RobotTask, State
from tests.missions import make_mission


def file_of(count, radius_m=0.2):
    """Robots that drive behind each other, 1 m apart."""
    return {f"robot{x}": Disc((float(x), 0.0), (1.0, 0.0), radius_m) for x in range(1, count + 1)}


def senders(hearer, robots, tasks=()):
    return {int(name[5:]) for name in robots if name != hearer and needs_states(hearer, name, robots, tasks)}


@pytest.mark.parametrize("count", [3, 4, 8, 16])
def test_in_a_file_of_any_length_each_robot_needs_two_others(count):
    robots = file_of(count)
    assert {len(senders(name, robots)) for name in robots} == {2}
    assert senders("robot2", robots) == {1, 3}


def test_wide_bodies_are_near_each_other_sooner():
    assert senders("robot4", file_of(8, radius_m=0.4)) == {2, 3, 5, 6}


@pytest.mark.parametrize(("x", "y", "meets"), [(7.0, 0.5, True), (7.0, 3.0, False), (-1.0, 0.5, False)])
def test_an_oncoming_robot_counts_unless_it_passes_far_off_or_has_passed(x, y, meets):
    robots = file_of(4) | {"robot9": Disc((x, y), (-1.0, 0.0), 0.2)}
    assert (9 in senders("robot2", robots)) == meets


def test_the_first_escort_needs_all_and_the_second_needs_the_first():
    tasks = [RobotTask(robot=f"robot{x}", goal=(0, 0), escorts="agent", behind=n) for n, x in enumerate((6, 2))]
    assert senders("robot6", file_of(6), tasks) == {1, 2, 3, 4, 5}
    assert senders("robot2", file_of(6), tasks) == {1, 3, 6}


@pytest.mark.parametrize(
    ("is_led", "gap", "numbers"), [(True, None, "26"), (False, None, "23456"), (True, "some", "23456")]
)
def test_all_near_robots_get_every_state_while_the_team_has_a_gap_or_no_leader(is_led, gap, numbers):
    places = {name: one.position for name, one in file_of(6).items()} | {"robot7": (20.0, 0.0)}
    team = brief(make_mission((0, 0), (30, 0), [*places.values()], robot_radius_m=0.2)).team
    order = SimpleNamespace(tasks=(), gap=gap, edges=[("robot1", "robot6")])
    orders = SimpleNamespace(latest=order, in_force=lambda _: order if is_led else None)
    states = {name: State(position=place, velocity=(0.0, 0.0), mode="arrived") for name, place in places.items()}
    reports = SimpleNamespace(heard_at=places.get, state=states.get, reported_s=lambda _: 0.0)
    direction = SimpleNamespace(granter=lambda: SimpleNamespace(leader="base"))
    close = ClosePeers(team, "robot1", direction, orders, reports, {}, ONE_FLOOR)
    close.handle(Woken(position=places["robot1"]), 0.0)
    assert set(close.names) - {"robot1"} == {"base", *(f"robot{number}" for number in numbers)}
