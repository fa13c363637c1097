"""A person who heeds the advice stays in contact with robots that are far too slow for them, and is heard."""

from __future__ import annotations

from functools import cache

import numpy as np
import pytest

from agents.mission import Remark, Replay, Scripted
from launcher.describe.scenario_file.fault_timetable import timetable_of
from launcher.review.judging.report import measure
from launcher.review.judging.text.verdict import tell_verdict
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from tests.further import FURTHER, further_but
from tests.missions import make_mission

BEND = Environment([(0, 0), (9, 0), (9, 9), (6, 9), (6, 3), (0, 3)], name="bend")
START = (3.0, 1.5)
CORNER = (7.5, 1.5)
GOAL = (7.5, 8.0)
BEHAVIOURS = {
    "script": Scripted(goals=(GOAL,), start_after_s=1.0),
    "replay": Replay(track=((0.0, *START), (1.0, *START), (5.0, *CORNER), (10.5, *GOAL))),
}


@cache
def run(behaviour, *, heeds, announces=False, radio="sight", speed_m_s=0.4, says=(), faults=(), duration_s=22.0):
    mission = make_mission(
        (0.5, 1.5),
        START,
        [(1.5, 0.7), (0.7, 2.4)],
        behaviour=BEHAVIOURS[behaviour],
        heeds=heeds,
        announces=announces,
        robot_speed_m_s=speed_m_s,
        agent_speed_m_s=1.3,
        radio=RadioModel(model=radio),
        says=says,
    )
    timetable = timetable_of({"faults": [dict(fault) for fault in faults]})
    trace = simulate(mission, BEND, duration_s=duration_s, faults=timetable)
    return trace, measure(trace, BEND)


def walked(trace):
    return next(trail for trail in trace.trails if trail.peer == "agent")


def test_who_ignores_the_advice_loses_contact_and_has_been_warned():
    trace, metrics = run("script", heeds=False, duration_s=12.0)
    (lost,) = metrics.chain_breaks
    assert lost.lasted_s > 2.5
    assert any(
        at_s < lost.at_s - 0.7 and one.what in ("slow", "wait") and not one.is_own
        for at_s, one in trace.persons["agent"].advised[1:]
    )
    at_s, alone = next((at_s, one) for at_s, one in trace.persons["agent"].advised if one.what == "back")
    assert (alone.is_own, alone.text) == (True, "Out of contact. Go back the way you came.")
    assert at_s - lost.at_s == pytest.approx(0.7, abs=0.3)  # robots this slow would not find them in time
    assert metrics.waiting is None


@pytest.mark.long
@pytest.mark.parametrize(
    ("behaviour", "announces"),
    [("script", False), pytest.param("script", True, marks=FURTHER), pytest.param("replay", False, marks=FURTHER)],
)
def test_who_heeds_arrives_later_and_in_contact(behaviour, announces):
    trace, metrics = run(behaviour, heeds=True, announces=announces)
    # Without an announced route, the team may let the person go round the corner a moment too early.
    assert sum(one.lasted_s for one in metrics.chain_breaks) < (0.4 if announces else 2.5)
    assert not metrics.failures
    trail = walked(trace)
    there = np.hypot(*(trail.positions - GOAL).T) < 0.01
    assert there[-1]
    route_m = run("script", heeds=False, duration_s=12.0)[1].agent_distance_m  # without any steps back
    unhindered_s = 10.5 if behaviour == "replay" else 1.0 + route_m / 1.3
    assert metrics.waiting.lost_s == pytest.approx(trail.times_s[there.argmax()] - unhindered_s, abs=1.3)
    assert metrics.waiting.waits
    assert "advice cost" in dict(tell_verdict({0: metrics}, None))["Advice"]


@pytest.mark.long
def test_the_person_reacts_late():
    trace, _ = run("script", heeds=True, announces=False)
    told_s = next(at_s for at_s, one in trace.persons["agent"].advised if at_s > 2.0 and one.what != "go")
    trail = walked(trace)
    speeds_m_s = np.hypot(*np.diff(trail.positions, axis=0).T) / np.diff(trail.times_s)
    assert trail.times_s[1:][(trail.times_s[1:] > told_s) & (speeds_m_s < 1.0)][0] - told_s == pytest.approx(
        0.8, abs=0.15
    )


@pytest.mark.long
@pytest.mark.parametrize("behaviour", further_but(["script"], sorted(BEHAVIOURS)))
def test_a_person_whose_device_hears_nobody_goes_back_the_way_they_came(behaviour):
    # The person first waits for contact, and both kinds of person have set out before the cut.
    cut = (("kind", "partition"), ("at_s", 3.5), ("for_s", 20.0), ("group", ("agent",)))
    trace, metrics = run(behaviour, heeds=True, speed_m_s=1.5, faults=(cut,), duration_s=12.0)
    positions = walked(trace).positions
    assert np.hypot(*(positions - START).T).max() > 1.5
    assert positions[-1] == pytest.approx(START, abs=0.5)
    assert metrics.waiting.went_back_s > 1.0


@pytest.mark.long
def test_texts_arrive_once_and_in_order_across_a_break_and_the_loss_of_the_leader():
    says = tuple(Remark(at_s=float(second), text=f"<b>{second}</b>") for second in range(6, 20))
    cut = (("kind", "partition"), ("at_s", 8.5), ("for_s", 6.0), ("group", ("agent",)))
    kill = (("kind", "kill"), ("at_s", 13.0), ("for_s", 3.0), ("who", "leader"))
    _, metrics = run("script", heeds=False, speed_m_s=2.0, says=says, faults=(cut, kill), duration_s=21.0)
    assert [(one.sender, one.to, one.text) for one in metrics.messages] == [("agent", "base", one.text) for one in says]
    assert max(one.took_s for one in metrics.messages) > 6.0
    assert metrics.messages[-1].links >= 2


def test_a_person_who_hears_robots_but_no_base_station_is_told_so():
    cut = (("kind", "partition"), ("at_s", 2.0), ("for_s", 9.0), ("group", ("base",)))
    trace, _ = run("script", heeds=True, faults=(cut,), duration_s=5.5)
    assert trace.persons["agent"].advised[-1][1].text == "Wait here. The robots have no contact with the base station."


def test_with_the_ideal_radio_a_text_goes_round_a_link_that_is_cut():
    cut = (
        ("kind", "cut"),
        ("at_s", 0.0),
        ("for_s", 9.0),
        ("speakers", ("base", "agent")),
        ("hearers", ("base", "agent")),
    )
    says = (Remark(at_s=1.0, text="hello"),)
    _, metrics = run("script", heeds=False, radio="ideal", says=says, faults=(cut,), duration_s=2.0)
    assert [(one.text, one.links) for one in metrics.messages] == [("hello", 2)]
