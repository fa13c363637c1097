"""The planners and passes run in the order of the manual, and a mission can switch off all but its policy."""

import re
from dataclasses import replace
from functools import cache

import pytest
from msgspec import structs

from agents.belief.links.silences import Unheard
from agents.belief.tracking.target import Target
from agents.core.optional_planners import OPTIONAL_PLANNERS
from agents.core.plug_ins import PolicyChoice
from agents.leader.planner.escorts import count_escorts
from agents.leader.planner.team_planner import GOAL_PASSES, LINK_PASSES
from agents.mapping.map_tables import Atlas
from agents.peer.composition import Casting
from agents.policies import Posts, robot_modes
from agents.policies.assignment import assign
from agents.policies.request import PlanMemory
from agents.policies.robot_modes import DOOR_WAITS_S, Mode
from agents.policies.team_state import Progress, TeamState
from planning.environment import Environment
from protocol.messages import MapCorrections
from tests.agents.belief.links.measured_team import MeasuredTeam
from tests.agents.leader.covering.corner_floor import BASE, CORNER, GOAL
from tests.agents.leader.planner import shut_door as doors
from tests.agents.leader.planner.plans import corridor
from tests.agents.leader.planner.radio_requests import GONE_DB, WALK, ask, at_starts, cast
from tests.agents.mapping.mapped_team import RING
from tests.agents.thesis.stages.planned_motions import stand
from tests.missions import make_mission
from tests.places import ROOT
from tests.plan_requests import make_request

CHARGER = (2.0, 2.0)
FAST_M_S = 2.0
MANUAL = (ROOT / "docs/reference/policies.md").read_text(encoding="utf-8")


class Onward:
    """Sends every robot round the corner, where it has no link."""

    def __init__(self, site):
        pass

    def plan(self, situation):
        return Posts({}, dict.fromkeys(situation.robots, GOAL))


class Overtake(Onward):
    """Sends the rear robot past the front one."""

    def plan(self, situation):
        goals = dict(zip(sorted(situation.robots), [(11.0, 0.75), (7.0, 0.75)], strict=True))
        return Posts({}, goals, attended=["agent"])


def choose(policy):
    return PolicyChoice(policy=f"{__name__}:{policy.__name__}")


@cache
def by_radio(without, **changes):
    return cast(without=without, **changes)


@cache
def by_sight(without, **changes):
    mission = make_mission(BASE, WALK[0], [(2.0, 0.7), (3.0, 0.7)], robot_speed_m_s=FAST_M_S, scanner=True)
    return Casting(structs.replace(mission, without=without, **changes), CORNER)


# Each scene returns a planner and a request in which one step overrules the policy.


def base_unheard(without):
    team = by_radio(without, speed_m_s=FAST_M_S)
    memory = PlanMemory(progress=Progress(TeamState.GOING_HOME, "robot1", BASE, 9.0))
    unheard = {"base": Unheard(BASE, 0.0, BASE)}
    return team.team_planner(), make_request(team, stand(BASE, robot1=GOAL), WALK, unheard=unheard, memory=memory)


def escort_unheard(without):
    team = by_sight(without)
    unheard = {"robot2": Unheard(GOAL, 0.0, GOAL, escorts="agent")}
    request = make_request(team, stand(BASE, robot1=(5.0, 1.5)), unheard=unheard, time_s=1.0)
    person = Target(name="agent", announced_path=(GOAL,), is_heard=False)
    return team.team_planner(), replace(request, targets=(person,))


def person_lost(without):
    team = by_sight(without, announces=False)
    return team.team_planner(), make_request(team, stand(BASE, robot1=(2.0, 0.7), robot2=(3.0, 0.7)))


def slow_robots(without):
    team = by_radio(without)
    return team.team_planner(), at_starts(team)


def person_walks(without):
    team = by_sight(without)
    return team.team_planner(), at_starts(team)


def door_shut(without):
    mission = make_mission(doors.BASE, doors.PERSON, [*doors.ROBOTS.values()], scanner=True, without=without)
    tables = Atlas(Casting(mission, RING).roadmap).tables(MapCorrections(revision=(1, 1), areas=(doors.SHUT,)))
    request = make_request(tables, stand(doors.BASE, **doors.ROBOTS), [doors.PERSON])
    first = tables.planner.plan(request)
    return tables.planner, replace(request, time_s=DOOR_WAITS_S, memory=first.memory, previous=first.plan)


def route_failed(without):
    team = by_radio(without, policy=choose(Onward))
    watch = MeasuredTeam(team.roadmap.team)
    watch.measure(3.0, {"base robot1": 11.0}, robot1=(22.5, 2.5))
    return team.team_planner(), ask(team, watch, watch.measure(0.5, {"base robot1": 0.0}, robot1=(22.5, 3.5)))


def link_weak(without):
    team = by_radio(without, policy=choose(Onward))
    watch = MeasuredTeam(team.roadmap.team)
    watch.measure(3.0, {"base robot1": 25.0}, robot1=(22.5, 2.5))
    return team.team_planner(), ask(team, watch, watch.measure(0.25, {"base robot1": 25.0}, robot1=(22.5, 4.0)))


def gap_unfinished(without):
    team = by_radio(without, policy=choose(Onward))
    watch = MeasuredTeam(team.roadmap.team)
    watch.measure(3.0, {"base robot1": 11.0}, robot1=(15.0, 1.5))
    watch.measure(2.0, {"base robot1": GONE_DB}, ["base"])
    margins = watch.measure(1.0, {"base robot1": 1.0}, robot1=(14.0, 1.5))
    return team.team_planner(), ask(team, watch, margins, tasks=(assign("robot1", Mode.CLOSING_GAP, (9.0, 1.5)),))


SCENES = {
    base_unheard: "ladder",
    escort_unheard: "mender",
    person_lost: "search",
    slow_robots: "posts",
    person_walks: "escort",
    door_shut: "door",
    route_failed: "return",
    link_weak: "leash",
    gap_unfinished: "mender",
}


def tasks_in(scene, without=(), **changes):
    planner, request = scene(without)
    return planner.plan(replace(request, **changes)).tasks


def deciders(scene, without=(), **changes):
    """The names of the planners and passes that have decided on the robots' tasks."""
    return {one.source for one in tasks_in(scene, without, **changes)}


def test_the_manual_lists_every_source_and_the_passes_in_their_order():
    rows = [line.split("|") for line in MANUAL.splitlines() if re.search(r"\| (planner:|pass \|)", line)]
    names = [name for row in rows for name in re.findall(r"`(\w+)`", row[1])]
    passes = [name for name in (*GOAL_PASSES, *LINK_PASSES) if name != "tasks"]

    assert {*names} == {"swap", *(one.source for one in Mode)}
    assert (
        tuple(dict.fromkeys(one for one in names if one not in ("policy", "operator", "battery"))) == OPTIONAL_PLANNERS
    )
    assert [one for one in names[names.index("swap") :] if one in passes] == passes


@pytest.mark.parametrize(
    "words",
    [
        "stalled for {STALLED_S:g} s ({STALLED_BY_SIGHT_S:g} s for",
        "lost for {SEARCH.pursued_s:g} s",
        "shut for {DOOR_WAITS_S:g} s",
        "to look, for up to {CHECKS_S:g} s",
        "go back for {RETURNS_S:g} s and a short drive; for an agent's route, up to {AWAITS_PERSON_S:g} s",
        "drive on, for up to {FINISHES_S:g} s",
    ],
)
def test_the_manual_has_the_timers_of_the_code(words):
    assert words.format_map(vars(robot_modes)) in MANUAL


@pytest.mark.parametrize(("scene", "name"), SCENES.items())
def test_a_step_that_is_off_gives_no_task_and_no_other_name_switches_it_off(scene, name):
    others = tuple(one for one in OPTIONAL_PLANNERS if one != name)

    assert name in deciders(scene)
    assert name not in deciders(scene, (name,))
    assert name in deciders(scene, others)


@pytest.mark.parametrize("scene", SCENES)
def test_with_all_off_the_policy_gives_every_task_and_no_pilot_keeps_links(scene):
    tasks = tasks_in(scene, OPTIONAL_PLANNERS)
    assert {(one.source, one.ignores_links, one.escorts) for one in tasks} == {("policy", True, None)}


@pytest.mark.parametrize(("without", "goals_m"), [((), [7.0, 11.0]), (("swap",), [11.0, 7.0])])
def test_robots_that_cannot_pass_each_other_swap_their_goals_unless_that_is_off(without, goals_m):
    places = {"robot1": (3.0, 0.75), "robot2": (5.0, 0.75)}
    mission = make_mission((1.0, 0.75), (23.0, 3.0), [*places.values()], robot_radius_m=0.45, without=without)
    team = Casting(structs.replace(mission, policy=choose(Overtake)), Environment(corridor(1.5)))

    tasks = team.team_planner().plan(make_request(team, stand((1.0, 0.75), **places), [(23.0, 3.0)])).tasks

    assert [one.goal[0] for one in sorted(tasks, key=lambda one: one.robot)] == goals_m


@pytest.mark.parametrize(("without", "stays"), [((), False), (("swap",), True)])
def test_a_robot_that_the_policy_leaves_out_keeps_its_goal_beside_the_person_if_swap_is_off(without, stays):
    team = by_sight(without, policy=PolicyChoice(policy="still"))
    (task,) = team.team_planner().plan(make_request(team, stand(BASE, robot1=(6.0, 1.3)), [(6.0, 1.5)])).tasks
    assert (task.goal == (6.0, 1.3)) == stays


@pytest.mark.parametrize(("policy", "escorts"), [(None, 1), (PolicyChoice(policy="convoy"), 3)])
def test_only_the_default_policy_keeps_its_spares_out_of_the_file(policy, escorts):
    starts = {"robot1": (6.5, 1.5), "robot2": (5.0, 1.5), "robot3": (3.5, 1.5)}
    mission = make_mission(BASE, (8.0, 1.5), list(starts.values()), policy=policy)
    team = Casting(mission, CORNER)
    tasks = team.team_planner().plan(make_request(team, stand(BASE, **starts), [(8.0, 1.5), (10.0, 1.5)])).tasks
    assert sum(one.escorts is not None for one in tasks) == escorts


@pytest.mark.parametrize(("policy", "most"), [(None, 2), (PolicyChoice(policy="convoy"), None)])
def test_the_default_policy_has_two_escorts_by_radio_and_for_a_worn_tag(policy, most):
    sighted = make_mission(BASE, WALK[0], [(2.0, 0.7)], policy=policy)
    tagged = Casting(structs.replace(sighted, ranging=structs.replace(sighted.ranging, tag="helmet")), CORNER)
    assert count_escorts(tagged.roadmap) == count_escorts(cast(policy=policy).roadmap) == most


def test_the_mender_lines_up_no_file_when_one_escort_after_the_other_is_held_up():
    starts = {f"robot{1 + row}": (22.5, y) for row, y in enumerate((23.0, 22.0, 21.0, 20.3, 2.0))}
    mission = make_mission(BASE, WALK[0], [(2.0 + row, 0.7) for row in range(5)], robot_speed_m_s=2.0, scanner=True)
    team = Casting(mission, CORNER)
    request = make_request(
        team, stand(BASE, **starts), [GOAL, (22.5, 24.5)], unheard={"base": Unheard(BASE, 0.0, BASE)}
    )

    for held_up in (), ("robot2",), ("robot3",), ("robot4",):
        tasks = team.team_planner().plan(replace(request, held_up=frozenset(held_up))).tasks
        assert sum(one.escorts is not None for one in tasks) == 1
        request = replace(request, tasks=tasks)


def test_the_mender_sends_no_escort_if_escorts_are_off():
    def escorts(without):
        team = by_sight(without)
        request = make_request(team, stand(BASE, robot1=(22.5, 5.0), robot2=(22.5, 7.0)), [GOAL, (22.5, 4.0)])
        result = team.team_planner().plan(replace(request, unheard={"base": Unheard(BASE, 0.0, BASE)}))
        assert result.gap is not None
        return any(one.escorts for one in result.tasks)

    assert escorts(()) and not escorts(("escort",))


@pytest.mark.parametrize(
    ("scene", "changes", "order"),
    [
        (base_unheard, {}, ["ladder", "mender", "policy"]),
        (person_lost, {"unheard": {"base": Unheard(BASE, 0.0, BASE)}}, ["mender", "search", "policy"]),
        (slow_robots, {}, ["posts", "policy"]),
    ],
)
def test_the_first_planner_that_has_goals_gives_them(scene, changes, order):
    """Each planner in turn is switched off, with all passes, and the next one takes over."""
    for row, name in enumerate(order):
        without = tuple(one for one in OPTIONAL_PLANNERS if one not in order[row:])
        assert deciders(scene, without, **changes) == {name}


@pytest.mark.parametrize(
    ("scene", "order"), [(gap_unfinished, ["policy", "return", "mender"]), (link_weak, ["policy", "leash"])]
)
def test_a_later_pass_overrules_an_earlier_step(scene, order):
    """The passes are switched on one by one, and the latest decides."""
    for row, name in enumerate(order, 1):
        assert deciders(scene, tuple(order[row:])) == {name}


@pytest.mark.parametrize("without", [(), OPTIONAL_PLANNERS], ids=["all on", "all off"])
@pytest.mark.parametrize(("recalled", "mode"), [((), Mode.SENT), (("robot1",), Mode.RECALLED)])
@pytest.mark.parametrize("scene", SCENES)
def test_no_step_takes_a_robot_that_an_operator_or_an_overdue_battery_has_sent(scene, recalled, mode, without):
    goal = (3.0, 1.0)
    tasks = tasks_in(scene, without, sent={"robot1": goal}, recalled=frozenset(recalled))
    assert [(one.mode, one.goal) for one in tasks if one.robot == "robot1"] == [(mode, goal)]


@pytest.mark.parametrize("without", [("leash",), OPTIONAL_PLANNERS], ids=["leash off", "all off"])
@pytest.mark.parametrize("scene", [door_shut, route_failed, gap_unfinished])
def test_no_later_pass_but_the_leash_takes_a_robot_with_a_low_battery(scene, without):
    tasks = tasks_in(scene, without, homeward={"robot1": CHARGER})
    assert [one.mode for one in tasks if one.robot == "robot1"] == [Mode.CHARGING]


@pytest.mark.parametrize(("without", "source"), [((), "leash"), (("leash",), "battery")])
def test_the_leash_holds_a_relay_with_a_low_battery(without, source):
    team = by_radio(without)
    places = stand(BASE, robot1=(21.3, 1.5), robot2=(5.0, 1.5))
    result = team.team_planner().plan(make_request(team, places, [GOAL], homeward={"robot1": CHARGER}))
    assert [one.source for one in result.tasks if one.robot == "robot1"] == [source]


def test_with_all_off_a_robot_that_claims_an_impossible_position_is_still_left_out():
    team = by_sight(OPTIONAL_PLANNERS)
    result = team.team_planner().plan(make_request(team, stand(BASE, robot1=(2.0, 0.7), robot2=(90.0, 90.0)), WALK))
    assert ([*result.left_out], [one.robot for one in result.tasks]) == (["robot2"], ["robot1"])
