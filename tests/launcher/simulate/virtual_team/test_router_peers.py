"""Routers that run Sightline carry the team's messages, and count only while they stand and run."""

from __future__ import annotations

from functools import cache

import pytest
import shapely
from msgspec import structs

from agents.belief.links.carried_routers import CarriedRouters, PutDown
from agents.core.records import AnyRecord, Told
from agents.mission import Mission, OnDemand, Remark, RosterEntry, Scripted
from agents.peer.composition import Casting
from launcher.describe.scenario_file.fault_timetable import Kill, Timetable
from launcher.review.judging.account import follow_team
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team.simulation import SimulatedTeam, simulate
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from planning.world.router_spots import ROUTER_RADIUS_M
from protocol.messages import AlarmReport, ChainReport, Point
from tests.launcher.simulate.virtual_team.floors import SNAKE
from tests.missions import make_mission

ROUTE = ("base", "near", "far", "agent")


def with_routers(mission: Mission, **placed: Point) -> Mission:
    """The mission with some placed routers, and with the router ``spare`` in the person's hands."""
    starts = placed | {"spare": mission.tracked_agent.start}
    routers = (RosterEntry(name=name, role="router", start=start) for name, start in starts.items())
    return structs.replace(
        mission, roster=(*mission.roster, *routers), carriers={"spare": "agent"}, radio=RadioModel(model="sight")
    )


@cache
def reboot(router: str, *robots: Point) -> tuple[MissionTrace, list[AlarmReport]]:
    """The person stands behind two corners, and one of the routers at these is dead from 6 s to 10 s."""
    says = Remark(at_s=2.0, text="Here."), Remark(at_s=7.0, text="Help!", mayday=True)
    team = make_mission((1.0, 1.0), (12.0, 2.0), robots, behaviour=OnDemand(), announces=False, says=says, talks=True)
    mission = with_routers(team, near=(4.1, 7.0), far=(9.1, 1.0))
    records: list[tuple[float, str, AnyRecord]] = []
    faults = Timetable(faults=(Kill(who=router, at_s=6.0, for_s=4.0),))
    SimulatedTeam(mission, Casting(mission, SNAKE), lambda *one: records.append(one), faults=faults).time.run_until(
        14.0
    )
    alarms = [one.body for _, _, one in records if isinstance(one, Told) and isinstance(one.body, AlarmReport)]
    return MissionTrace.of(records, mission, 14.0), alarms


def chains(trace: MissionTrace, from_s: float, until_s: float) -> list[ChainReport]:
    return [chain for at_s, chain in trace.chains if from_s <= at_s < until_s]


def test_texts_voice_and_a_mayday_cross_two_routers() -> None:
    trace, _ = reboot("far")
    assert [(peer, one.text) for _, peer, one in trace.carried if one.text] == [("base", "Here."), ("base", "Help!")]
    uses = [use for at_s, use in trace.channel_uses if 2.0 < at_s < 6.0]
    assert sum(use.voice_arrived for use in uses) >= 0.98 * sum(use.voice_sent for use in uses) > 0
    assert not [line.text for _, _, line in trace.logs if line.level == "error" or "roster" in line.text]


@pytest.mark.parametrize("router", ["near", "far"])
def test_the_reported_route_breaks_with_a_router_and_returns_with_it(router: str) -> None:
    trace, _ = reboot(router)
    for whole in chains(trace, 2.0, 6.0), chains(trace, 11.5, 14.0):
        assert {(one.holds, one.rests_on, one.route) for one in whole} == {(True, "measurements", ROUTE)}
        assert {frozenset(one.indispensable or ()) for one in whole} == {frozenset({"near", "far"})}
    assert {(one.holds, one.route) for one in chains(trace, 7.5, 10.0)} == {(False, ())}


@pytest.mark.parametrize("router", ["near", "far"])
def test_one_alarm_names_the_dead_router_and_none_behind_it(router: str) -> None:
    _, reports = reboot(router)
    shown = {(one.cause, one.who) for report in reports for one in report.alarms if not one.follows_from}
    assert {one for one in shown if one[0] not in ("mayday", "agent_unheard")} == {("router_silent", router)}
    assert all(one.cause != "router_silent" for one in reports[-1].alarms)


@pytest.mark.long
def test_a_robot_behind_a_dead_router_is_not_blamed() -> None:
    _, reports = reboot("near", (13.5, 1.0))
    silent = {one.who for report in reports for one in report.alarms if one.cause in ("robot_silent", "router_silent")}
    assert silent == {"near"}


def test_judges_count_no_dead_router() -> None:
    trace, _ = reboot("far")
    (broken,) = measure(trace, SNAKE).chain_breaks or ()
    assert broken.gone == ("far",)
    assert (broken.at_s, broken.lasted_s) == pytest.approx((6.0, 4.0), abs=0.2)
    conditions = next(conditions for time_s, conditions, _ in follow_team(trace, SNAKE) if time_s > 8.0)
    assert conditions == {"base": "linked", "near": "linked", "far": "down", "agent": "cut off"}


def test_a_carried_router_relays_from_where_it_is_put_down() -> None:
    walk = Scripted(goals=((4.1, 7.0), (6.5, 4.0)), pause_s=2.0, start_after_s=0.5)
    mission = with_routers(make_mission((1.0, 1.0), (2.5, 7.0), [], behaviour=walk, agent_speed_m_s=1.5))

    def conduct(team: SimulatedTeam, ends_s: float) -> float:
        team.time.run_until(3.0)
        person = team.peers["agent"]
        known = team.peers["base"].part(CarriedRouters)
        assert team.peers["spare"].place == pytest.approx((4.1, 7.0), abs=0.05)
        assert known is not None
        person.nodes["spare"], known.down["spare"] = person.place, PutDown(3.0)
        team.time.run_until(ends_s)
        return ends_s

    trace = simulate(mission, SNAKE, duration_s=8.0, conduct=conduct)
    (trail,) = trace.routers
    assert trail.times_s[0] == pytest.approx(3.0, abs=0.11)
    assert trail.position(-1) == pytest.approx((4.1, 7.0), abs=0.05)
    assert trace.chains[-1][1].route == ("base", "spare", "agent")
    assert not measure(trace, SNAKE).chain_breaks


@pytest.mark.long
def test_a_robot_drives_round_a_router_that_was_placed_on_its_path() -> None:
    corner = Environment([(0, 0), (14, 0), (14, 12), (11, 12), (11, 3), (0, 3)])
    router = (5.0, 1.1)
    team = make_mission((1.0, 1.5), (9.0, 1.5), [(2.5, 1.5)], behaviour=Scripted(goals=((12.5, 10.0),)))
    trace = simulate(with_routers(team, hall=router), corner, duration_s=10.0)
    (robot,) = (one for one in trace.trails if one.role == "robot")
    path = shapely.LineString(robot.positions_at(robot.times_s))
    assert robot.position(-1)[0] > router[0] + 2.0
    assert path.distance(shapely.Point(router)) > robot.radius_m + ROUTER_RADIUS_M
