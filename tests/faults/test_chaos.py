"""Missions in which much goes wrong break no rule; a rule left out on purpose is found out; failures are made small.

The campaign (``make chaos``) runs thousands of them.
"""

from __future__ import annotations

import math
from functools import partial
from types import SimpleNamespace

import pytest
from msgspec import structs

from agents.core.records import TermChange
from agents.core.role import Publish
from agents.peer.composition import Casting
from agents.robot.steering.steered_robot import SteeredRobot
from agents.simulated.scenery import Scenery, Thing
from launcher.describe.scenario_file.fault_timetable import Clock, Kill, Loss, Partition
from launcher.review.trace.leader_terms import find_leader_terms
from launcher.simulate.virtual_team import SimulatedTeam
from planning.environment import Environment
from tests.faults.chaos import run_chaos
from tests.faults.chaos_mission import (
    LONGEST_FAULT_S,
    ChaosCase,
    draw_case,
    draw_ranged_case,
    draw_walled_case,
    read_case,
    write_case,
)
from tests.faults.conduct import judge_conduct
from tests.faults.crew_team import crew_mission, draw_crew_case, draw_full_case, draw_steered_case, draw_storeyed_case
from tests.faults.invariants.person_rules import PersonRules
from tests.faults.invariants.thing_rules import ThingRules
from tests.faults.invariants.violation import BrokenRule
from tests.faults.mutant_cases import CASES, FURTHER
from tests.faults.mutants import MUTANTS
from tests.faults.real_team import draw_changing_case, draw_inexact_case, load_environment, start_places
from tests.faults.shrinking import shrink
from tests.faults.storey_team import HOUSE
from tests.further import further, further_but
from tests.hostile.floors import Floor
from tests.hostile.mutants import mutated
from tests.hostile.pilot import HostilePilot
from tests.launcher.review.judging.safety.ramming import HALL as RAMMING_HALL
from tests.launcher.review.judging.safety.ramming import ramming_trace
from tests.launcher.review.trace.waiting_robots import HALL, behind, trace_of
from tests.missions import make_mission

MISSIONS = 10
"""Of each test of them, so that several processes can share these."""

RETREATING = 33

WALLED = (2,)
"""Here some are cut off when the last fault is over, and go back until they are heard."""

HEARS_NO_BASE_STATION = 214
"""Here three of four voters are cut off from base station and agent when the last fault is over."""

CHANGING = (2, 6, 10)
"""Here things come and go, and bystanders walk about."""

INEXACT = (9, 42, 172)
"""These are on the same map, whose planner is made once."""


def is_told_by_records(seed: int) -> bool:
    """Whether a recording can be judged: clocks are alike, and no epoch begins again."""
    faults = draw_case(seed, (2, 3), (12, 16)).faults
    return not any(isinstance(fault, Clock) or (isinstance(fault, Kill) and fault.disk == "lost") for fault in faults)


RECORDED = [seed for seed in range(1000, 1022) if is_told_by_records(seed)]


@pytest.mark.parametrize("first", [1000, *further(*range(1000 + MISSIONS, 1060, MISSIONS))])
def test_no_rule_is_broken(first: int) -> None:
    """Small teams, whose missions cost little."""
    for seed in range(first, first + MISSIONS):
        case = draw_case(seed, (2, 4), (12, 16))
        broken = run_chaos(case, keep=False).broken
        assert broken is None, f"mission {seed}: {broken}\n{write_case(case)}\n{run_chaos(case).trace()}"


@pytest.mark.long
@pytest.mark.parametrize("seed", further_but([0, 1, 2], range(6)))
def test_no_rule_is_broken_where_ranges_alone_tell_where_the_agent_is(seed: int) -> None:
    case = draw_ranged_case(seed, (2, 3), (12, 14))
    broken = run_chaos(case, keep=False).broken
    assert broken is None, f"mission {seed}: {broken}\n{write_case(case)}\n{run_chaos(case).trace()}"


@pytest.mark.long
@pytest.mark.parametrize("seed", [CHANGING[0], *further(*CHANGING[1:])])
def test_no_rule_is_broken_while_things_come_and_go(seed: int) -> None:
    case = draw_changing_case(seed)
    assert read_case(write_case(case)) == case
    verdict = run_chaos(case)
    assert verdict.broken is None, f"mission {seed}: {verdict.broken}\n{write_case(case)}\n{verdict.trace()}"


@pytest.mark.long
def test_no_rule_is_broken_with_a_crew_and_robots_that_differ_and_have_batteries() -> None:
    case = draw_crew_case(5)
    assert (case.persons, case.mixed, case.batteries) == (2, True, True)
    assert read_case(write_case(case)) == case
    verdict = run_chaos(case)
    assert verdict.broken is None, f"{verdict.broken}\n{write_case(case)}\n{verdict.trace()}"


@pytest.mark.long
@pytest.mark.further
def test_a_team_in_a_house_with_stairs_breaks_no_rule() -> None:
    verdict = run_chaos(draw_storeyed_case(0))
    assert verdict.broken is None, verdict.trace()


@pytest.mark.parametrize(
    ("seed", "ends_s"), [(48, 4.0), pytest.param(11, None, marks=[pytest.mark.long, pytest.mark.further])]
)
def test_robots_that_steer_themselves_retreat_and_break_no_rule(seed: int, ends_s: float | None) -> None:
    case = structs.replace(draw_steered_case(seed), ends_s=ends_s)
    assert read_case(write_case(case)) == case
    verdict = run_chaos(case)
    assert verdict.broken is None, verdict.trace()
    assert verdict.went_back


def test_a_robot_reports_each_step_although_its_heartbeats_fall_between_them(monkeypatch):
    """Otherwise a robot that leads grants ground which it has let go of in secret."""
    steps = []
    steer = SteeredRobot.steer

    def note(robot, woken, now_s):
        steps.append(steer(robot, woken, now_s))
        return steps[-1]

    monkeypatch.setattr(SteeredRobot, "steer", note)
    assert run_chaos(structs.replace(draw_steered_case(16), ends_s=13.0)).broken is None
    assert steps and all(any(isinstance(effect, Publish) for effect in step) for step in steps)


def test_some_missions_have_all_features_at_once() -> None:
    cases = [draw_full_case(seed) for seed in range(200)]
    full = [
        one
        for one in cases
        if one.map == HOUSE and one.persons > 1 and all((one.things, one.bystanders, one.tag, one.batteries, one.mixed))
    ]
    assert full and all(read_case(write_case(one)) == one for one in cases[:20])
    mission = crew_mission(full[0])
    assert all(
        (mission.scanner, mission.ranging.tag, mission.battery_s, mission.climb_m_s, mission.crew, mission.fleet)
    )


def test_a_steered_mission_fails_on_a_touch_of_a_wall(monkeypatch: pytest.MonkeyPatch) -> None:
    case = ChaosCase(seed=1, robots=1, duration_s=8.0, map="room3", steers=True)
    floor = Floor(
        load_environment(case.map), ((0, *load_environment(case.map).bounds),), anchor=start_places(case.map, 0.2)[0]
    )
    pilot = partial(HostilePilot, floor=floor, bodies=list, goal=floor.anchor, insists_s=0.0)
    monkeypatch.setattr("agents.robot.steering.control_step.Pilot", pilot)
    assert run_chaos(case, keep=False).broken is None
    with mutated("walls"):
        assert run_chaos(case, keep=False).broken.rule == "no robot touches a wall"


def test_a_ring_and_a_passer_by_who_is_driven_into_break_rules() -> None:
    (ring,) = judge_conduct(trace_of(behind(2), behind(1)), HALL)
    (touch,) = judge_conduct(ramming_trace(), RAMMING_HALL)
    assert (ring.rule, touch.rule) == (
        "robots do not wait for each other in a ring",
        "no robot drives into a passer-by",
    )


def test_the_rule_on_persons_blames_a_robot_only_if_it_drives() -> None:
    def meet(mover: str) -> None:
        looks = []
        mission = make_mission((5.0, 5.0), (0.0, 0.0), [(0.45, 0.0)])
        peers = {entry.name: SimpleNamespace(place=entry.start, heading_rad=0.0) for entry in mission.roster}
        time = SimpleNamespace(now_s=0.0, call_at=lambda _, look: looks.append(look))
        PersonRules(mission, SimpleNamespace(peers=peers, time=time))
        looks.pop()()
        peers[mover].place = (0.2, 0.0)
        looks.pop()()

    meet("agent")
    with pytest.raises(BrokenRule, match="robot1 hit agent"):
        meet("robot1")


def test_the_rule_on_things_finds_a_robot_without_a_scanner_out() -> None:
    corner = Environment([(0, 0), (10, 0), (10, 12), (7, 12), (7, 3), (0, 3)])
    mission = make_mission((0.5, 1.5), (8.5, 10.0), [(2.0, 1.5)])
    casting = Casting(mission, corner, scenery=Scenery(things=(Thing(outline=((4, 0), (5, 0), (5, 3), (4, 3))),)))
    team = SimulatedTeam(mission, casting, lambda *_: None)
    ThingRules(mission, team, casting.truth.changing)
    with pytest.raises(BrokenRule, match=r"robot1 hit obstacle 0 at \(3\.80"):
        team.time.run_until(5.0)


@pytest.mark.long
def test_no_rule_is_broken_by_robots_that_are_not_exact() -> None:
    """On a map with walls: robots are cut off while they drive, and once they go back when nobody leads."""
    for seed in INEXACT:
        case = draw_inexact_case(seed)
        broken = run_chaos(case, keep=False).broken
        assert broken is None, f"mission {seed}: {broken}\n{write_case(case)}\n{run_chaos(case).trace()}"


@pytest.mark.long
def test_where_radio_ends_at_walls_no_rule_is_broken_and_lost_parts_come_back() -> None:
    """That they come back is a rule, too (:mod:`tests.faults.invariants.recovery_rules`)."""
    for seed in WALLED:
        case = draw_walled_case(seed, (3, 3))
        verdict = run_chaos(case, keep=False)
        assert verdict.broken is None, (
            f"mission {seed}: {verdict.broken}\n{write_case(case)}\n{run_chaos(case).trace()}"
        )
        assert verdict.went_back > 0
        assert verdict.led_after_s > case.retreat_after_s


@pytest.mark.long
def test_no_leader_is_due_while_half_of_the_voters_have_restarted_behind_walls():
    """They do not know the way back, so an operator has to restore the link. Three of the four voters live."""
    faults = Kill(at_s=20.0, who="robot1"), *(Kill(at_s=20.0, for_s=1.0, who=name) for name in ("robot2", "robot3"))
    verdict = run_chaos(structs.replace(draw_walled_case(27), faults=faults), keep=False)
    assert verdict.broken is None, verdict.broken
    assert verdict.led_after_s == math.inf


@pytest.mark.long
def test_a_majority_that_hears_neither_base_station_nor_agent_finds_both_again() -> None:
    case = draw_walled_case(HEARS_NO_BASE_STATION)
    verdict = run_chaos(case, keep=False)
    assert verdict.broken is None, write_case(case)
    assert verdict.led_after_s < case.retreat_after_s


@pytest.mark.parametrize("seed", RECORDED)
def test_what_is_recorded_breaks_no_rule(seed: int) -> None:
    """By recordings, of which less is known, the missions are judged as in the simulation."""
    verdict = run_chaos(draw_case(seed, (2, 3), (12, 16)))
    assert verdict.broken is None, f"mission {seed}: {verdict.broken}"
    assert find_leader_terms(verdict.history, 0.0).broken == (), "what was recorded breaks no rule, either"


def test_the_missions_are_hard() -> None:
    """Several things go wrong in each; leaders are replaced, and the last one is obeyed after the last fault."""
    faults = sorted(len(draw_case(seed).faults) for seed in range(100))
    assert faults[0] >= 5
    assert faults[50] >= 20
    verdict = run_chaos(draw_case(1001, (2, 3), (14, 20)))
    terms = {record.leads for _, _, record in verdict.history if isinstance(record, TermChange)} - {None}
    assert len(terms) > 1
    assert verdict.planned_after_s < 10.0


@pytest.mark.long
def test_in_some_missions_robots_go_back() -> None:
    """Where so many voters are dead that there is no majority; none of the rules is broken by that."""
    case = draw_case(RETREATING)
    assert case.retreat_after_s < LONGEST_FAULT_S
    verdict = run_chaos(case, keep=False)
    assert verdict.broken is None, write_case(case)
    assert verdict.went_back > 0


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "rule", "case"),
    [pytest.param(name, *found, id=name) for name, found in (*CASES.items(), *FURTHER.items())],
)
def test_a_rule_left_out_is_found_out(name: str, rule: str, case: ChaosCase, monkeypatch: pytest.MonkeyPatch) -> None:
    healthy = run_chaos(case)
    assert healthy.broken is None, healthy.trace()
    MUTANTS[name](monkeypatch)
    broken = run_chaos(case).broken
    assert broken is not None, f"{name} is not found out"
    assert broken.rule == rule


def test_there_is_a_mission_for_each_rule_left_out() -> None:
    assert CASES.keys() == MUTANTS.keys() >= FURTHER.keys()


def test_the_same_case_has_the_same_history_to_the_last_bit() -> None:
    case = draw_case(7, (2, 2), (10, 12))
    assert run_chaos(case).digest() == run_chaos(case).digest()
    other = ChaosCase(seed=8, robots=case.robots, duration_s=case.duration_s, faults=case.faults)
    assert run_chaos(case).digest() != run_chaos(other).digest()


def test_cases_read_back_as_they_were_written() -> None:
    for seed in range(50):
        for case in (draw_case(seed), draw_inexact_case(seed), draw_walled_case(seed)):
            assert read_case(write_case(case)) == case


@pytest.mark.long
def test_a_failing_case_is_made_small(monkeypatch: pytest.MonkeyPatch) -> None:
    """Of many faults only the one is left that leads to harm, and only the robots that it takes."""
    MUTANTS["is_elected_by_a_minority"](monkeypatch)
    case = ChaosCase(
        seed=1,
        robots=4,
        duration_s=30.0,
        faults=(
            Loss(at_s=1.0, for_s=2.0, share=0.2),
            Kill(at_s=1.5, for_s=1.0, who="robot4"),
            Partition(at_s=4.0, for_s=5.0, group=("base", "robot1")),
            Kill(at_s=9.5, for_s=1.0, who="agent"),
        ),
    )
    before = run_chaos(case).broken
    assert before is not None
    small = shrink(case, lambda smaller: run_chaos(smaller, keep=False), most_runs=40)
    verdict = run_chaos(small)
    assert verdict.broken is not None
    assert verdict.broken.rule == before.rule
    assert len(small.faults) <= 1
    assert small.robots < case.robots
    assert "BROKEN" in verdict.trace(last=5)


def test_what_breaks_no_rule_cannot_be_made_small() -> None:
    with pytest.raises(ValueError, match="breaks no rule"):
        shrink(ChaosCase(seed=1, robots=1, duration_s=2.0), run_chaos)
