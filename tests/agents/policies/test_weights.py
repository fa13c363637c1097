"""The default policy takes a weight for each cost term, and a user's own terms, for short moves and for posts."""

import math

import numpy as np
import pytest

from agents.core.plug_ins import PolicyChoice
from agents.core.user_tracebacks import FailedPolicy
from agents.leader.covering.costs import POST_TERMS
from agents.leader.foresight.options import MOVE_TERMS, WEIGHT_NAMES
from docs.site import term_table
from tests.agents.leader.foresight.bends import BASE, BENDS
from tests.agents.leader.foresight.plan_series import drive
from tests.agents.policies.terms import HERE, PLANNERS, plan_in_hall

EACH_PLANNER = pytest.mark.parametrize("planner", PLANNERS)

ALL_OFF = dict.fromkeys(WEIGHT_NAMES, 0)


def goals_of(result):
    return {task.robot: task.goal for task in result.tasks}


@EACH_PLANNER
@pytest.mark.parametrize(
    ("driving", "gain", "moves"), [(1, 0.9, False), (1, 1.2, True), (2, 1.8, False), (2, 2.4, True)]
)
def test_a_robot_drives_a_metre_only_if_a_term_gains_more_than_that_metre_costs(planner, driving, gain, moves):
    result = plan_in_hall(planner, ALL_OFF | {"driving": driving, f"{HERE}:Eastward": gain})
    x_m, _ = goals_of(result)["robot1"]
    assert x_m > 7.0 if moves else x_m == 6.0


@EACH_PLANNER
def test_a_term_gets_the_site_the_situation_and_each_robots_name(planner):
    goals = goals_of(plan_in_hall(planner, {f"{HERE}:ApartByName": 1e3}, [(4.0, 4.0), (12.0, 4.0)]))
    assert goals["robot1"][1] > 6.0 and goals["robot2"][1] < 2.0


@EACH_PLANNER
@pytest.mark.parametrize("options", [{f"{HERE}:Scribbling": 1}, {f"{HERE}:Raising": 0}])
def test_neither_a_term_that_changes_its_input_nor_one_that_is_off_changes_the_goals(planner, options):
    assert goals_of(plan_in_hall(planner, options)) == goals_of(plan_in_hall(planner, {}))


@EACH_PLANNER
def test_the_heaviest_term_sends_no_two_robots_to_one_position(planner):
    goals = goals_of(plan_in_hall(planner, ALL_OFF | {f"{HERE}:Gathering": 1e6}, [(6.0, 4.0), (8.0, 4.0)]))
    assert all(math.dist(goal, (7.0, 4.0)) < 2.0 for goal in goals.values())
    assert math.dist(*goals.values()) >= 0.4


def test_a_robot_leaves_the_position_of_a_lost_robot_whatever_the_weights():
    choice = PolicyChoice(policy="foresight", options={"near_obstacle": 0, "driving": 1e6, "goal_change": 1e6})
    lost = {"lost": {"x": np.array([(2.6, 1.5)])}}
    positions = drive(BENDS, BASE, [(5.0, 1.5)], [(2.5, 1.5)], 3, lost, policy=choice)
    assert math.dist(positions[-1, 2], (2.6, 1.5)) >= 0.4


@pytest.mark.parametrize(("weight", "is_in_sight"), [(0, False), (1, False), (1000, True)])
def test_the_weight_of_broken_links_decides_whether_a_term_lures_a_relay_out_of_sight(weight, is_in_sight):
    """At the weight 1, the lure wins by far. So the sums of ``broken_links`` would stop too early for 1,000."""
    options = ALL_OFF | {"broken_links": weight, f"{HERE}:Northward": 3000}
    choice = PolicyChoice(policy="foresight", options=options)
    positions = drive(BENDS, BASE, [(8.5, 8.5)], [(8.5, 2.0)], 6, policy=choice)
    assert BENDS.line_of_sight(BASE, tuple(positions[-1, 2])) is is_in_sight
    assert positions[-1, 2, 1] > 2.0


@pytest.mark.parametrize(("planner", "terms"), [("policy", {*MOVE_TERMS, "taken_goal"}), ("posts", {*POST_TERMS})])
def test_each_weight_scales_the_cost_that_has_its_name(planner, terms):
    """Equal weights leave the goal as it is. The term makes the robot drive."""
    names = (*WEIGHT_NAMES, f"{HERE}:Gathering")
    costs, doubled = (plan_in_hall(planner, dict.fromkeys(names, weight)).costs["robot1"] for weight in (1, 2))
    assert costs.keys() - terms == {f"{HERE}:Gathering"} and costs["driving"] > 0.0 and costs["goal_change"] > 0.0
    assert doubled == pytest.approx({name: 2.0 * cost for name, cost in costs.items()})


def test_posts_name_no_cost_of_ranging_for_a_person_who_announces_their_position():
    assert "unranged" not in plan_in_hall("posts", {"unranged": 2}).costs["robot1"]


@pytest.mark.parametrize(
    ("term", "text"),
    [
        ("Raising", r"terms.py, line \d+: the term \S+:Raising raised KeyError: 'no such room'"),
        ("Unbuildable", r"terms.py, line \d+: the term \S+ raised OSError: no such file"),
        ("Exiting", r"terms.py, line \d+: the term \S+ called sys.exit\(3\)"),
        ("Silent", "returned None: return one number for each of the"),
        ("Scalar", r"returned the shape \(\): return one number"),
        ("Column", r"returned the shape \(\d+, 1\): return one number"),
        ("Undefined", r"returned the cost nan for \(6.0, 4.0\) m: return finite costs"),
        ("Forbidding", "returned the cost inf for .* by a zone"),
    ],
)
def test_a_term_that_fails_is_named(term, text):
    with pytest.raises(FailedPolicy, match=text):
        plan_in_hall("policy", {f"{HERE}:{term}": 1})


def test_the_manuals_table_of_terms_is_up_to_date():
    page = term_table.PAGE.read_text(encoding="utf-8")
    assert page == term_table.update(page), "run `make docs`"
