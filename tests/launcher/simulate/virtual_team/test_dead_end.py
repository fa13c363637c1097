"""A person gets out of a dead end, although their link breaks on the only way out.

The floor is a U. Both of its ends are near the base station, and its bend is beyond the reach of that radio. A router
lets the person in, and then fails.
"""

from __future__ import annotations

import pytest

from agents.core.advice_text import LEAVE_ALONE
from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment

U = Environment([(0, 0), (13, 0), (13, 6.2), (0, 6.2), (0, 3.2), (10.5, 3.2), (10.5, 3), (0, 3)], name="u")
ENTRANCE = [3.0, 1.5]
DEAD_END = [4.0, 4.7]

SCENARIO = """\
map = "u.json"
[base]
position = [0.6, 1.5]
[radio]
model = "path-loss"
links = "radio"
max_link_m = 8.0
shadowing_db = 0.0
[routers.relay]
position = [7.5, 0.4]
[[faults]]
kind = "kill"
who = "relay"
at_s = 12.0
for_s = 1000.0
[agent]
start = {entrance}
speed_m_s = 2.0
start_after_s = 1.0
behaviour = "script"
heeds = true
{more}
"""

NO_ROBOTS = "[robots]\ncount = 0"
ROBOTS = "announces = false\n[robots]\nstarts = [[1.5, 0.6], [1.5, 2.4]]\nspeed_m_s = 2.0"

pytestmark = pytest.mark.long


@pytest.fixture
def visit(tmp_path):
    def run(more, duration_s):
        U.save(tmp_path / "u.json")
        (tmp_path / "u.toml").write_text(SCENARIO.format(entrance=ENTRANCE, more=more))
        ready = prepare(tmp_path / "u.toml", lambda _: None)
        faults = Timetable(faults=ready.scenario.faults)
        trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=duration_s, faults=faults)
        return trace, measure(trace, ready.environment)

    return run


def says(**at_s):
    """The scenario's line for the texts "I am leaving" and "I am staying"."""
    return "says = [" + ", ".join(f'{{ at_s = {one}, text = "I am {what}" }}' for what, one in at_s.items()) + "]"


def end_of(trace, peer="agent"):
    return next(one for one in trace.trails if one.peer == peer).positions[-1]


def advised(trace, from_s):
    return [one for at_s, one in trace.persons["agent"].advised if at_s > from_s]


def test_a_person_who_says_nothing_is_sent_back_and_then_let_out(visit):
    trace, _ = visit(f"goals = {[DEAD_END] + [ENTRANCE] * 20}\npause_s = 3.0\n{NO_ROBOTS}", 50.0)
    told = [(one.what, one.source) for one in advised(trace, 12.0)]
    assert told.index(("back", "device")) < told.index(("slow", "way_out"))
    assert end_of(trace) == pytest.approx(ENTRANCE, abs=0.3)


def test_the_device_lets_a_person_leave_whose_tap_does_not_reach_the_team(visit):
    cut = '[[faults]]\nkind = "partition"\ngroup = ["agent"]\nat_s = 12.5\nfor_s = 6.0'
    trace, figures = visit(f"goals = {[DEAD_END]}\n{says(leaving=13.0)}\n{NO_ROBOTS}\n{cut}", 23.0)
    told = advised(trace, 13.0)
    assert (told[0].is_own, told[0].text) == (True, LEAVE_ALONE)
    assert {one.what for one in told} <= {"go", "slow"} and told[-1].source == "leaving"
    assert end_of(trace) == pytest.approx(ENTRANCE, abs=0.3)
    assert [(one.to, one.text) for one in figures.messages] == [("base", "I am leaving")]


def test_the_robots_keep_a_person_in_contact_who_leaves(visit):
    trace, figures = visit(f"goals = {[DEAD_END]}\n{says(leaving=13.0)}\n{ROBOTS}", 23.0)
    assert {(one.source, one.is_own) for one in advised(trace, 13.0)} == {("leaving", False)}
    assert end_of(trace) == pytest.approx(ENTRANCE, abs=0.3)
    assert not figures.chain_breaks and not figures.failures + figures.first_errors


def test_a_new_leader_knows_of_the_tap_and_the_person_can_take_it_back(visit):
    kill = '[[faults]]\nkind = "kill"\nwho = "base"\nat_s = 1.5\nfor_s = 2.0'
    trace, _ = visit(f"goals = {[DEAD_END]}\n{says(leaving=0.5, staying=7.0)}\n{ROBOTS}\n{kill}", 9.0)
    leaders = [one for at_s, one in trace.persons["agent"].advised if 1.5 < at_s < 7.0 and not one.is_own]
    assert {one.source for one in leaders} == {"leaving"}
    assert advised(trace, 7.0)[-1].source != "leaving" and end_of(trace)[0] > ENTRANCE[0] + 1.0
