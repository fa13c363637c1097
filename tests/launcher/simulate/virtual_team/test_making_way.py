"""Robots clear a door for a person who does not push past; and how hold-ups are counted."""

from __future__ import annotations

import math
from types import SimpleNamespace

import pytest

from agents.core.manners import Manners
from agents.core.records import Hindered
from agents.mission import Scripted
from launcher.review.judging.report import measure
from launcher.review.trace.hold_ups import find_hold_ups, longest_hold_up_s
from launcher.simulate.virtual_team import simulate
from planning.space import ONE_FLOOR
from tests.further import further
from tests.launcher.simulate.virtual_team.floors import ROOMS
from tests.missions import make_mission


@pytest.mark.long
@pytest.mark.parametrize("announces", [False, *further(True)])
def test_the_relay_in_the_door_lets_the_person_out_of_the_room(announces: bool) -> None:
    goal = (2.0, 1.0)
    mission = make_mission(
        (0.5, 1.0),
        (8.3, 3.0),
        [(5.0, 1.9), (1.0, 0.4)],
        announces=announces,
        agent_speed_m_s=1.3,
        behaviour=Scripted(goals=(goal,), start_after_s=2.0),
        robot_speed_m_s=0.6,
        manners=Manners(personal_distance_m=0.3, steps_aside=False),
    )
    trace = simulate(mission, ROOMS, duration_s=20.0)
    person = next(trail for trail in trace.trails if trail.role == "tracked_agent")
    assert math.dist(person.positions[-1], goal) < 0.01
    assert longest_hold_up_s(trace) < 10.0
    relay = next(trail for trail in trace.trails if trail.role == "robot")
    assert announces or math.dist(relay.positions_at([2.0])[0], (5.0, 2.1)) < 0.6, "it is in the door as they set off"
    figures = measure(trace, ROOMS)
    assert not figures.failures and not figures.agent_walked


def test_waits_at_one_position_are_one_hold_up_which_may_last_to_the_end() -> None:
    changes = [(1.0, 0.0), (3.0, 0.0), (5.0, 0.4), (6.0, 0.4), (8.0, 3.0), (9.0, 3.0), (30.0, 3.0)]
    hindered = [(at_s, Hindered(waits=row % 2 == 0, position=(x, 0.0))) for row, (at_s, x) in enumerate(changes)]
    trace = SimpleNamespace(persons={"agent": SimpleNamespace(hindered=hindered)}, duration_s=42.0, space=ONE_FLOOR)
    assert [(one.at_s, one.lasted_s) for one in find_hold_ups(trace)] == [(1.0, 5.0), (8.0, 1.0), (30.0, 12.0)]
    trace.persons["agent"].hindered = ()
    assert longest_hold_up_s(trace) == 0.0
