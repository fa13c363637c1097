"""A robot that is the agent is read and advised, and its peer announces only poses that it can trust."""

from __future__ import annotations

import math
from types import SimpleNamespace

import pytest

from agents.belief.team.pose_reporter import PoseReporter
from agents.core.records import Mishap, Track
from agents.core.role import Publish, Record, Woken
from agents.driver import Pose
from agents.hardware.checked_agent import CheckedAgent
from agents.mission import brief
from planning.environment import Environment
from protocol.messages import Advice, Heartbeat
from tests.agents.hardware.played_agents import Rover
from tests.missions import make_mission
from tests.small_building import house_floor

HALL = Environment([(0, 0), (20, 0), (20, 8), (0, 8)], [[(12, 1), (13, 1), (13, 7), (12, 7)]])


def briefing_of(start=(1.0, 4.0)):
    real = {"agent_simulated": False, "agent_device": True, "agent_is_robot": True, "agent_pose_error_m": 0.1}
    return brief(make_mission((1.0, 1.0), start, [], **real))


def build(driver, start=(1.0, 4.0), plan=HALL):
    checked = CheckedAgent(briefing_of(start), "agent", lambda: driver, plan, 0.1)
    checked.live_virtually()
    return checked


def watch(checked, until_s):
    """Time → what the peer announces, and time → its alarms; ten times a second."""
    intents = {}
    alarms = {}
    for step in range(round(10 * until_s)):
        checked.advance(step / 10)
        intents[step / 10], alarms[step / 10] = checked.intent(), checked.failed_sensors()
    return intents, alarms


def test_position_velocity_and_the_rest_of_the_route_are_announced() -> None:
    checked = build(Rover("agent", [(4.0, 4.0), (4.0, 6.0)]))
    intents, _ = watch(checked, 6.0)
    assert intents[2.0].path == (pytest.approx((3.0, 4.0)), (4.0, 4.0), (4.0, 6.0))
    assert intents[4.0].velocity == pytest.approx((0.0, 1.0))
    assert (intents[4.0].goal, intents[4.0].mode) == ((4.0, 6.0), "moving")
    assert (intents[5.9].path, intents[5.9].goal, intents[5.9].velocity) == ((), None, (0.0, 0.0))
    checked.follow([(9.0, 9.0)], 1.0, 1.0)
    checked.close()
    checked.advance(6.0)
    assert not checked.mishaps(), "the driver raises if it gets a command"


def test_a_route_ends_before_a_wall() -> None:
    intents, _ = watch(build(Rover("agent", [(5.0, 2.0), (16.0, 4.0), (16.0, 7.0)])), 0.1)
    assert intents[0.0].path == ((1.0, 4.0), (5.0, 2.0))


@pytest.mark.parametrize(
    ("fault", "said", "until_s"),
    [
        ("stops", "the robot is not localised", 6.0),
        ("late", "the newest pose is 0.60 s old, and none counts after 0.25 s", 6.0),
        ("unsure", "the pose error of 2.00 m exceeds agent.pose_error_m = 0.1", 6.0),
        ("jumps", "the pose jumped 3.10 m in 0.10 s", 4.0),
    ],
)
def test_a_bad_pose_is_not_announced_and_becomes_an_event(fault: str, said: str, until_s: float) -> None:
    faulty_s = 3.0, math.inf if fault == "jumps" else 6.0
    checked = build(Rover("agent", [(8.0, 4.0)], fault=fault, faulty_s=faulty_s))
    intents, alarms = watch(checked, 9.0)
    first = 32 if fault == "late" else 30  # the last fresh pose counts until it is too old itself
    assert [at_s for at_s, one in intents.items() if one is None] == [n / 10 for n in range(first, round(10 * until_s))]
    mishaps = [one for one in checked.mishaps() if isinstance(one, Mishap)]
    assert mishaps[0].text == f"driver of agent: {said}"
    assert mishaps[-1].over
    assert (alarms[(first + 4) / 10], list(alarms[(first + 6) / 10]), alarms[8.9]) == ({}, ["pose"], {})


@pytest.mark.parametrize("age_s", [0.0, 0.1, 0.24, 0.26, 3.0, -1.0, math.nan, "old"])
def test_an_announced_position_is_within_the_teams_bound_whatever_its_age(age_s) -> None:
    class Lagging:
        def pose(self):
            lag_s = age_s if isinstance(age_s, float) and age_s > 0.0 else 0.0
            return Pose(true_x_m - lag_s - 0.1, 4.0, age_s=age_s)

    checked = build(Lagging())
    bound_m = briefing_of().team.persons["agent"].pose_error_m
    for step in range(10):
        true_x_m = 1.0 + step / 10
        checked.advance(step / 10)
        assert ((intent := checked.intent()) is not None) == (age_s in (0.0, 0.1, 0.24))
        assert intent is None or true_x_m - intent.position[0] <= bound_m


def test_the_last_pose_of_a_driver_that_hangs_expires() -> None:
    checked = build(Rover("agent"))
    checked.advance(0.0)
    checked._look = type("Hanging", (), {"done": lambda _: False})()
    checked.advance(0.3)
    assert checked.intent() is None


def test_a_robot_that_is_faster_than_stated_is_named_and_still_announced() -> None:
    checked = build(Rover("agent", [(11.0, 4.0)], speed_m_s=1.6))
    intents, _ = watch(checked, 2.0)
    assert intents[1.9].velocity == pytest.approx((1.0, 0.0))
    assert "drives at 1.6 m/s" in checked.mishaps()[0].text


def test_a_bad_path_costs_only_the_route() -> None:
    rover = Rover("agent", [(8.0, 4.0)])
    rover.planned_path = lambda: [(1.0, 4.0), (math.inf, 0.0)]
    checked = build(rover)
    intents, _ = watch(checked, 1.0)
    assert (intents[0.9].position, intents[0.9].path) == (pytest.approx((1.9, 4.0)), ())
    assert [one.text.split("; ")[1] for one in checked.mishaps()] == ["the team follows the robot without a route"]


def test_in_a_building_the_robot_climbs_and_gets_advice_in_its_own_frame() -> None:
    rover = Rover("agent", [(8.0, 1.0), (8.0, 7.5), (4.0, 7.5)])
    told = []
    storeys = []
    rover.advise, rover.set_storey = told.append, lambda *names: storeys.append(names)
    checked = build(rover, (6.0, 1.0), house_floor())
    checked.advised = lambda: Advice(epoch=1, what="back", way=((1017.0, 7.5), (1013.0, 7.5)), valid_for_s=1.0, text="")
    intents, _ = watch(checked, 10.0)
    assert intents[0.0].path == ((6.0, 1.0), (8.0, 1.0)), "the route ends before the stairs"
    assert intents[5.0].position == pytest.approx((2026.0, 4.0))
    assert intents[9.5].path == (pytest.approx((1016.0, 7.5)), (1013.0, 7.5))
    assert all(math.hypot(*one.velocity) <= 1.0 + 1e-9 for one in intents.values())
    assert storeys == [("ground", ""), ("ground", "first"), ("first", "")]
    assert told[-1].way == ((8.0, 7.5), (4.0, 7.5))
    assert not checked.mishaps()


def test_without_a_pose_the_peer_only_shows_that_it_is_alive() -> None:
    briefing = briefing_of()
    checked = build(Rover("agent", fault="stops", faulty_s=(1.0, 9.0)))
    reporter = PoseReporter(briefing.team.persons["agent"], briefing.rates, checked.intent, 0.0)
    kinds = {}
    for step in range(30):
        checked.advance(step / 10)
        for one in reporter.handle(Woken(checked.place), step / 10):
            kind = type(one.body if isinstance(one, Publish) else one.record if isinstance(one, Record) else one)
            kinds.setdefault(step >= 10, set()).add(kind)
    assert Track in kinds[False]
    assert kinds[True] == {Heartbeat}


def test_an_older_pose_does_not_replace_one_that_still_counts() -> None:
    answers = iter([Pose(1.0, 4.0), Pose(0.9, 4.0, age_s=0.2), Pose(0.5, 4.0, age_s=1.0), Pose(0.5, 4.0, age_s=1.0)])
    intents, _ = watch(build(SimpleNamespace(pose=lambda: next(answers))), 0.4)
    assert [one and one.position for one in intents.values()] == [(1.0, 4.0)] * 3 + [None]
