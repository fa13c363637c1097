"""What a listener without the map hears of whole missions in virtual time, held against where the bodies truly are."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field
from itertools import groupby
from typing import TypeVar

import pytest
from msgspec import structs

from agents.mission import Mission, Scripted
from agents.peer.composition import Casting
from agents.reporting.concerns import blocked_concerns
from agents.reporting.situation_reports import LOOK_S, SPEAK_S
from launcher.describe.scenario_file.fault_timetable import LEADER, Kill, Pause, Stuck, Timetable
from launcher.run.live.observer import TeamView
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from planning.environment import Environment
from planning.environment.connectivity import component_labels
from protocol.buses.bus import BusEvent, Received
from protocol.keys import Address
from protocol.messages import (
    AlarmReport,
    AnyBody,
    ChainReport,
    DrivingReport,
    Envelope,
    EstimateReport,
    OperatorOrder,
    State,
    decode,
    encode,
)
from tests.agents.reporting.reported_cases import AROUND, BASE, TURNS
from tests.further import further
from tests.missions import make_mission

Kind = TypeVar("Kind", bound=AnyBody)


@dataclass
class Listener:
    """Hears all that the team says to outsiders, and looks at the truth meanwhile."""

    team: SimulatedTeam
    said: list[tuple[float, str, AnyBody, bool]] = field(default_factory=list)
    """Time, speaker, message, and whether the chain truly held then."""

    def hear(self, event: BusEvent) -> None:
        if isinstance(event, Received) and event.key.rsplit("/", 1)[-1] in ("estimate", "chain", "alarm"):
            envelope = decode(event.payload)
            places = [peer.place for peer in self.team.peers.values()]
            names = list(self.team.peers)
            labels = component_labels(TURNS.visibility_matrix(places))
            holds = bool(labels[names.index("base")] == labels[names.index("agent")])
            self.said.append((self.team.time.now_s, envelope.sender, envelope.body, holds))

    def all_said(self, kind: type[Kind]) -> list[tuple[float, str, Kind, bool]]:
        return [entry for entry in self.said if isinstance(entry[2], kind)]


def listen(mission: Mission, until_s: float, faults: Iterable[Kill | Pause | Stuck] = ()) -> Listener:
    team = SimulatedTeam(mission, Casting(mission, TURNS), lambda *_: None, faults=Timetable(faults=tuple(faults)))
    listener = Listener(team)
    team.network.attach("visitor", listener.hear, operator=True)
    team.time.run_until(until_s)
    return listener


def causes(report: AlarmReport) -> set[tuple[str, str | None]]:
    return {(alarm.cause, alarm.who) for alarm in report.alarms}


@pytest.mark.long
@pytest.mark.parametrize("announces", [*further(True), False])
def test_one_robot_cannot_follow_around_two_corners_and_all_is_told_as_it_is(announces: bool) -> None:
    mission = make_mission(
        BASE,
        (1.5, 9.0),
        [(0.7, 11.0)],
        agent_speed_m_s=2.0,
        seed=1,
        announces=announces,
        behaviour=Scripted(goals=(AROUND,), start_after_s=1.0),
        motion="steering",
    )
    listener = listen(mission, 10.6)
    reports = listener.all_said(ChainReport)
    truth = Counter((chain.holds is True, holds) for _, _, chain, holds in reports)
    assert truth[True, True] > 5 and truth[False, False] > 5
    assert truth[True, False] + truth[False, True] <= 3
    held_s = max(at_s for at_s, _, _, holds in reports if holds)
    last_s, _, chain, _ = reports[-1]
    late_s = SPEAK_S + LOOK_S + (0.0 if announces else 2.0 / mission.ranging.rate_hz)
    assert last_s - held_s - late_s <= chain.since_s <= last_s - held_s
    assert chain.text.startswith("broken ")
    raised = [causes(alarms) for _, _, alarms, _ in listener.all_said(AlarmReport)]
    for subject in (("chain_broken", None), ("out_of_reach" if announces else "agent_unheard", None)):
        there = [subject in now for now in raised]
        assert there[-1] and there == sorted(there), "it began once, and lasts"
    _, _, where, _ = listener.all_said(EstimateReport)[-1]
    assert where.center is not None
    if announces:
        assert where.center == pytest.approx(listener.team.peers["agent"].place, abs=0.5)
    else:
        assert where.age_s is not None and where.age_s > 5.0 and where.area_m2 > 1.0 and where.outline


def test_the_alarm_for_an_agent_that_nobody_has_heard_says_that_robots_search() -> None:
    listener = listen(make_mission(BASE, AROUND, [(0.7, 11.0)], announces=False, motion="steering"), 11.0)
    (alarm,) = (one for one in listener.all_said(AlarmReport)[-1][2].alarms if one.cause == "agent_unheard")
    assert alarm.remedy.endswith("robots are searching meanwhile")


@pytest.mark.long
def test_the_next_leader_tells_the_same_and_the_base_station_speaks_when_nobody_leads() -> None:
    mission = make_mission(BASE, (1.5, 9.0), [(0.7, 11.0), (2.3, 11.0), (1.5, 9.9)], seed=1, motion="steering")
    faults = [
        Kill(who="base", at_s=6.0, for_s=4.0),
        Kill(who=LEADER, at_s=14.0, for_s=4.0),
        Kill(who="robot1", at_s=22.0),
        Kill(who="robot2", at_s=22.0),
        Kill(who="robot3", at_s=22.0),
    ]
    listener = listen(mission, 28.0, faults)
    chains = listener.all_said(ChainReport)
    assert chains[0][1:2] == ("base",), "it was elected first"
    terms = [speaker for speaker, _ in groupby(speaker for _, speaker, _, _ in chains)]
    assert len(terms) > 2, "a robot led, and somebody after it"
    for at_s, speaker, chain, _ in chains:
        assert chain.leader == speaker or at_s > 22.0
        if 7.5 < at_s < 9.9:
            assert chain.holds is False and chain.since_s == pytest.approx(at_s - 6.0, abs=1.5), "nobody is in contact"
            assert "base is unreachable" in chain.text
        if 15.5 < at_s < 22.0:
            assert chain.holds and chain.since_s == pytest.approx(at_s - 10.0, abs=1.0), "since before its term"
    assert chains[-1][1] == "base" and chains[-1][2].leader is None
    alarms = listener.all_said(AlarmReport)
    broken = [at_s for at_s, _, report, _ in alarms if ("chain_broken", None) in causes(report)]
    assert 8.0 < min(broken) < 10.0 and max(broken) < 13.0
    silent = [at_s for at_s, _, report, _ in alarms if ("robot_silent", "robot1") in causes(report)]
    assert silent and min(silent) > 22.0
    assert ("nobody_leads", None) in causes(alarms[-1][2])
    assert all(alarm.remedy for _, _, report, _ in alarms for alarm in report.alarms)


@pytest.mark.long
def test_who_stands_in_the_way_of_a_team_that_is_to_meet_elsewhere_is_told() -> None:
    """The corridor is too narrow for robot and agent, and the relay is needed round the corner."""
    corner = Environment([(0, 0), (6.8, 0), (6.8, 4), (6, 4), (6, 0.8), (0, 0.8)], name="corner")
    mission = make_mission(
        (0.5, 0.4),
        (2.9, 0.4),
        [(1.3, 0.4), (2.0, 0.4)],
        seed=1,
        behaviour=Scripted(goals=((6.4, 0.4),), start_after_s=100.0),
        motion="steering",
    )
    team = SimulatedTeam(mission, Casting(mission, corner), lambda *_: None)
    told: list[AlarmReport] = []

    def hear(event: BusEvent) -> None:
        if isinstance(event, Received) and event.key.endswith("/alarm"):
            report = decode(event.payload).body
            assert isinstance(report, AlarmReport)
            told.append(report)

    bus = team.network.attach("visitor", hear, operator=True)
    team.time.run_until(7.5)
    assert told[-1].alarms == (), "nobody has ordered them past the agent"
    meet = OperatorOrder(correlation="a", what="meet", place=(6.4, 3.6))
    key = Address("team", "visitor", "order", operator=True).key
    bus.publish(key, encode(Envelope(sender="visitor", incarnation=0, sequence=0, sent_at_s=0.0, body=meet)))
    team.time.run_until(19.0)  # the robots close up first
    (alarm,) = told[-1].alarms
    assert alarm.cause == "agent_in_way"
    assert alarm.text.endswith("and cannot get past the person")
    assert alarm.remedy == "ask the person to make room"
    team.time.run_until(30.0)
    assert [one.cause for one in told[-1].alarms] == ["agent_in_way"], "the person has not moved"


@pytest.mark.long
def test_alarms_name_the_hold_that_keeps_robots_back_and_the_region_bounds_the_distance() -> None:
    mission = make_mission(
        BASE,
        (1.5, 9.0),
        [(0.7, 11.0)],
        agent_speed_m_s=2.0,
        seed=1,
        announces=False,
        behaviour=Scripted(goals=(AROUND,), start_after_s=2.0),
        motion="steering",
    )
    team = SimulatedTeam(mission, Casting(mission, TURNS), lambda *_: None)
    listener = Listener(team)
    view = TeamView(mission)
    bus = team.network.attach("visitor", listener.hear, operator=True)
    team.network.attach("terminal", lambda event: view.handle(event, team.time.now_s), operator=True)
    team.time.run_until(1.9)
    hold = OperatorOrder(correlation="a", what="hold")
    key = Address("team", "visitor", "order", operator=True).key
    bus.publish(key, encode(Envelope(sender="visitor", incarnation=0, sequence=0, sent_at_s=0.0, body=hold)))
    for tenth in range(20, 130):
        team.time.run_until(tenth / 10)
        status = view.status(tenth / 10)
        assert status.whereabouts is not None
        assert math.dist(status.whereabouts.center, team.peers["agent"].place) <= status.whereabouts.radius_m
    assert status.contact is not None and status.contact.holds is False
    alarms = listener.all_said(AlarmReport)[-1][2].alarms
    assert {alarm.cause for alarm in alarms} >= {"chain_broken", "agent_unheard"}
    for alarm in alarms:
        assert alarm.text.endswith("because an operator has ordered them to hold")
        assert alarm.remedy.startswith("order the team to go on")


def test_a_peer_that_hung_does_not_vouch_for_that_time() -> None:
    mission = make_mission(BASE, (1.5, 9.0), [(0.7, 11.0)], seed=1, motion="steering")
    listener = listen(mission, 9.0, [Pause(who="base", at_s=2.0, for_s=4.0), Pause(who="robot1", at_s=2.0, for_s=4.0)])
    at_s, _, chain, _ = listener.all_said(ChainReport)[-1]
    assert chain.holds and 1.0 < chain.since_s <= at_s - 6.0


@pytest.mark.long
def test_a_robot_whose_wheels_do_not_move_it_raises_an_alarm() -> None:
    mission = make_mission(BASE, (6.0, 1.5), [(0.7, 11.0)], seed=1, motion="steering")
    listener = listen(mission, 20.0, [Stuck(who="robot1", at_s=1.0)])
    there = [("robot_stuck", "robot1") in causes(report) for _, _, report, _ in listener.all_said(AlarmReport)]
    assert there[-1] and there == sorted(there), "it began once, and lasts"


@pytest.mark.long
def test_a_robot_whose_pilot_finds_no_way_on_raises_an_alarm(monkeypatch) -> None:
    monkeypatch.setattr("agents.robot.steering.terms.COST_PER_METRE", 1e6)
    listener = listen(make_mission(BASE, (6.0, 1.5), [(0.7, 11.0)], seed=1, motion="steering"), 14.0)
    (alarm,) = (one for one in listener.all_said(AlarmReport)[-1][2].alarms if one.cause == "robot_stuck")
    assert alarm.text.startswith("robot1 finds no path to drive")


def concerns_of(**reports):
    state = State(position=(1.0, 2.0), velocity=(0.0, 0.0), mode="yielding")
    return blocked_concerns({name: structs.replace(state, driving=one) for name, one in reports.items()})


def behind(robot, activity="blocked"):
    return DrivingReport(activity=activity, limit="ground", waits_for=robot, in_door=True)


@pytest.mark.parametrize("limit", ["", "walls", "unseen", "ground"])
def test_a_blocked_robot_is_a_concern_once_it_is_stalled(limit) -> None:
    blocked = DrivingReport(activity="blocked", limit=limit)
    (concern,) = concerns_of(robot1=blocked, robot2=structs.replace(blocked, stalled=True))
    assert (concern.cause, concern.who) == ("robot_stuck", "robot2")


def test_a_ring_is_a_concern_and_a_queue_that_waits_for_the_person_is_none() -> None:
    first = DrivingReport(activity="blocked", limit="person", waits_for="agent")
    assert not concerns_of(robot1=first, robot2=behind("robot1"), robot3=behind("robot2"))
    assert len(concerns_of(robot1=behind("robot2"), robot2=behind("robot1"))) == 2


def test_a_robot_that_is_blocked_by_a_teammate_is_a_concern() -> None:
    rests = DrivingReport(activity="resting")
    (concern,) = concerns_of(robot3=behind("robot5"), robot4=behind("robot5", "waiting"), robot5=rests)
    assert concern.text == "robot3 waits for robot5 in the door, and does not get on; position: (1.0, 2.0) m"
    assert (concern.cause, concern.remedy) == ("robot_stuck", "order robot3 or robot5 to go elsewhere")


@pytest.mark.long
@pytest.mark.parametrize("base_returns", [*further(False), True])
def test_the_acting_leader_of_the_base_stations_part_speaks_alone_and_raises_what_a_leader_does(
    base_returns: bool,
) -> None:
    """If the base station comes back to a robot that has led, it follows that robot."""
    starts = [(1.5, 5.0), (2.3, 11.0), (0.7, 9.9), (2.3, 9.9)]
    mission = make_mission(
        BASE,
        (1.5, 8.0),
        starts,
        seed=1,
        scanner=True,
        battery_s=5.0,
        agent_speed_m_s=2.0,
        behaviour=Scripted(goals=((6.0, 1.5),), start_after_s=6.0),
    )
    faults = [Stuck(who="robot1", at_s=0.0), *(Kill(who=f"robot{number}", at_s=5.0) for number in (2, 3, 4))]
    listener = listen(mission, 24.0, faults + [Kill(who="base", at_s=1.0, for_s=5.0)] * base_returns)
    acting = "robot1" if base_returns else "base"
    chains = listener.all_said(ChainReport)
    assert {(who, one.leader, one.acting) for at_s, who, one, _ in chains if at_s > 12.0} == {(acting, None, acting)}
    raised = {subject for _, _, report, _ in listener.all_said(AlarmReport) for subject in causes(report)}
    assert raised >= {("nobody_leads", None), ("robot_stuck", "robot1"), ("battery_empty", "robot1")}


@pytest.mark.long
def test_the_operator_learns_once_that_a_person_who_heeds_has_come_to_the_limit() -> None:
    mission = make_mission(
        BASE, (1.5, 9.0), [(0.7, 11.0)], heeds=True, behaviour=Scripted(goals=(AROUND,), start_after_s=1.0)
    )
    reports = listen(mission, 40.0).all_said(AlarmReport)
    stands = [("at_limit", None) in causes(report) for _, _, report, _ in reports]
    assert [there for there, _ in groupby(stands)].count(True) == 1
    assert reports[stands.index(True)][0] > 12.0, "the last corridor is more than 12 m away"
