"""Two Jackals cannot pass each other in a corridor of 1.5 m, so they swap their posts."""

import json
from functools import cache
from types import SimpleNamespace

import pytest

from agents.leader.planner.unblocking import find_task_swaps, hand_over_posts, swap_posts
from agents.policies.fleet import RobotKind
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.placements.compiled_map import CompiledMap
from protocol.messages import RobotTask
from tests.agents.leader.planner.plans import corridor, plan_of

CLEAR_M = 0.494

POLICY = """
from agents.policies import Posts

class Overtake:
    def __init__(self, site):
        pass

    def plan(self, situation):
        posts = {"robot1": (6.0, 0.75), "robot3": (8.5, 0.75), "robot2": (11.0, 0.75)}
        return Posts(relays={name: post for name, post in posts.items() if name in situation.robots})
"""


@cache
def kind(width_m):
    compiled = CompiledMap(Environment(corridor(width_m)), "inflection", CLEAR_M, containing=(1.0, 0.75))
    return RobotKind(2.0, CLEAR_M, 0.0, compiled.point_placements(None))


def goals_of(*drives, width_m=1.5, blocked=(), homeward=()):
    """The x of each robot's goal, given the x of its position and of the goal that a policy has for it."""
    places, goals = ({f"robot{n}": (one[end], 0.6) for n, one in enumerate(drives, 1)} for end in (0, 1))
    request = SimpleNamespace(onset=SimpleNamespace(places=places), blocked=blocked, homeward=homeward)
    fleet = dict.fromkeys(places, kind(width_m))
    plan = swap_posts(hand_over_posts(plan_of(goals), request, fleet), request, fleet)
    return [one.position[0] for one in sorted(plan.placements, key=lambda one: one.robot)]


def test_parked_relays_move_on_and_keep_their_order():
    assert goals_of((2, 12), (6, 6)) == [6, 12]
    assert goals_of((10, 10), (6, 6), (2, 15)) == [15, 10, 6]


def test_a_swap_lasts_when_the_first_robot_has_left_the_corridor():
    assert goals_of((15, 24), (24, 15)) == [15, 24]


def test_robots_keep_their_posts_if_they_can_pass_need_not_pass_or_go_to_charge():
    assert goals_of((2, 12), (6, 6), width_m=2.2) == [12, 6]
    assert goals_of((2, 10), (4, 14)) == [10, 14]
    assert goals_of((12, 2), (6, 6), homeward={"robot1"}) == [2, 6]


def test_nobody_is_sent_past_a_dead_relay():
    dead = ((8.0, 0.6, 8.0, 0.6, CLEAR_M),)
    assert goals_of((2, 15), (11, 5), blocked=dead) == [5, 15]
    assert goals_of((2, 15), blocked=dead) == [2]


def test_a_closer_and_an_escort_swap_if_they_would_meet_on_the_way_round_a_dead_relay():
    ring = Environment([(0, 0), (20, 0), (20, 10), (0, 10)], [[(1.5, 1.5), (1.5, 8.5), (18.5, 8.5), (18.5, 1.5)]])
    graph = CompiledMap(ring, "inflection", CLEAR_M, containing=(1.0, 0.75)).point_placements(None)
    places = {"robot1": (3.0, 9.25), "robot2": (9.0, 9.25)}
    fleet = dict.fromkeys(places, RobotKind(2.0, CLEAR_M, 0.0, graph))
    person = SimpleNamespace(name="agent", position=(5.5, 9.25), next_position=(5.5, 9.25))
    tasks = [RobotTask(robot="robot1", goal=(2.0, 0.75)), RobotTask(robot="robot2", goal=(9.0, 9.25), escorts="agent")]

    def swaps(*blocked):
        request = SimpleNamespace(onset=SimpleNamespace(places=places), blocked=blocked, homeward=(), targets=[person])
        return find_task_swaps(tasks, request, fleet)

    assert not swaps()
    assert swaps(dead := (0.75, 5.0, 0.75, 5.0, CLEAR_M)) == {"robot1": "robot2", "robot2": "robot1"}
    fleet["robot1"] = RobotKind(0.3, CLEAR_M, 0.0, graph)
    assert not swaps(dead), "a slow robot is no escort"


def play(tmp_path, starts_x, duration_s, faults=""):
    """The x at which each Jackal ends, when the policy sends robot1 to 6 m and robot2 to 11 m."""
    (tmp_path / "floor.json").write_text(json.dumps({"outer": corridor(1.5), "holes": []}))
    (tmp_path / "overtake.py").write_text(POLICY)
    (file := tmp_path / "corridor.toml").write_text(f"""
map = "floor.json"
duration_s = {duration_s}
base = {{ position = [0.6, 0.75] }}
agent = {{ start = [16.0, 0.75], behaviour = "script", goals = [[16.0, 0.75]], start_after_s = 60 }}
planning = {{ policy = "overtake:Overtake" }}
robots = {{ profile = "jackal", scanner = true, starts = {[[x, 0.75] for x in starts_x]} }}
{faults}""")
    ready = prepare(file, lambda _: None)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting)
    assert not measure(trace, ready.environment).failures
    ends = {one.peer: one.positions[-1, 0] for one in trace.trails}
    return [ends[f"robot{number}"] for number in range(1, 1 + len(starts_x))]


@pytest.mark.long
def test_both_posts_are_taken_although_a_policy_keeps_sending_one_jackal_past_the_other(tmp_path):
    assert play(tmp_path, (6.0, 2.0), 10) == pytest.approx([11.0, 6.0], abs=0.3)


@pytest.mark.long
def test_each_jackal_takes_the_post_on_its_own_side_of_a_dead_relay(tmp_path):
    dies = 'faults = [{ kind = "kill", who = "robot3", at_s = 1.0 }]'
    assert play(tmp_path, (13.0, 2.0, 8.5), 10, dies) == pytest.approx([11.0, 6.0, 8.5], abs=0.3)
