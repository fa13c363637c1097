"""A call for help reaches the terminal and programs at once, and stands until an operator ends it."""

import io

import pytest
from rich.console import Console

from agents.mission import Remark
from agents.peer.composition import Casting
from agents.reporting.open_calls import find_open_calls
from launcher.describe.scenario_file.fault_timetable import Kill, Timetable
from launcher.run.live.observer import HEARD_KINDS, TeamView
from launcher.run.live.status import shown
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from planning.environment import Environment
from protocol.buses.bus import Received
from protocol.carrying.notices import PastText
from protocol.messages import decode
from tests.missions import make_mission

HALL = Environment([(0, 0), (8, 0), (8, 6), (0, 6)], name="hall")
MISSION = make_mission(
    (1.0, 1.0), (5.0, 4.0), [(2.0, 1.0), (1.0, 2.0)], says=(Remark(at_s=2.0, text="Leg\ntrapped", mayday=True),)
)


class Watched:
    """A team, with a terminal in a pipe, and a program that follows ``alarm`` and ``mayday``."""

    def __init__(self, *faults):
        self.team = SimulatedTeam(MISSION, Casting(MISSION, HALL), lambda *_: None, faults=Timetable(faults=faults))
        self.view = TeamView(MISSION)
        self.latest = {}
        self.team.network.attach("program", self.hear, operator=True, kinds={"alarm", "mayday"})
        self.team.network.attach(
            "terminal", lambda event: self.view.handle(event, self.team.time.now_s), operator=True, kinds=HEARD_KINDS
        )

    def hear(self, event):
        if isinstance(event, Received):
            envelope = decode(event.payload)
            self.latest[envelope.kind] = envelope

    def at(self, now_s):
        """The texts of the program's mayday alarms, and what a terminal prints."""
        self.team.time.run_until(now_s)
        with shown(MISSION, Console(file=(pipe := io.StringIO()))) as show:
            show(self.view.status(now_s), now_s)
        printed = " ".join(pipe.getvalue().split())
        return [one.text for one in self.latest["alarm"].body.alarms if one.cause == "mayday"], printed


def test_a_single_persons_call_is_told_within_a_second():
    watched = Watched()
    alarms, printed = watched.at(1.9)
    assert not alarms and "MAYDAY" not in printed
    alarms, printed = watched.at(3.0)
    assert alarms == ['MAYDAY from the person at 2.0 s: "Leg trapped"'] and alarms[0] in printed
    assert watched.latest["mayday"].body.agents == ("agent",)


@pytest.mark.long
def test_a_call_outlasts_the_base_station_and_ends_by_the_operators_answer():
    watched = Watched(Kill(at_s=3.0, who="base", for_s=6.0))
    alarms, printed = watched.at(8.9)
    assert watched.latest["alarm"].sender != "base" and alarms[0] in printed
    assert watched.at(12.0)[0] == alarms
    base = watched.team.peers["base"]._data
    base.put("mayday", b"Acknowledged: mayday at 2.0 s")
    alarms, printed = watched.at(14.0)
    assert "acknowledged" in alarms[0] and alarms[0] in printed
    base.put("mayday", b"Ended: mayday at 2.0 s")
    alarms, printed = watched.at(16.0)
    assert not alarms and "MAYDAY" not in printed


def test_an_answer_counts_only_for_its_call_and_only_from_the_base_station():
    def text(words, at_s, agent, state="received"):
        return PastText(sender="phone", channel="mayday", text=words, at_s=at_s, agent=agent, state=state)

    texts = [text("Help", 5.0, "anna"), text("x" * 2000, 5.0, "ben"), text("Ended: mayday at 5.0 s", 6.0, "ben")]
    texts.append(text("Ended: mayday at 5.0 s", 7.0, "anna", "waiting"))
    assert [(call.caller, len(call.text)) for call in find_open_calls(texts, ())] == [("ben", 200)]
    assert [call.caller for call in find_open_calls([*texts, text("Again", 9.0, "anna")], ())] == ["anna", "ben"]
