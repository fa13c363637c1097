"""Policies of one's own and built-in ones: what is made of their answers, and that none can do harm."""

from __future__ import annotations

import inspect
import math
from functools import cache
from itertools import pairwise, permutations

import numpy as np
import pytest
import shapely
from msgspec import structs

import maps
from agents.core.plug_ins import PolicyChoice, UnfitPlugIn
from agents.mission import brief
from agents.peer.composition import Casting
from agents.peer.planners import roadmap_for
from agents.policies import Posts, Site, Situation
from agents.policies.checked_posts import UnfitPosts, ask_policy
from agents.policies.convoy import Convoy
from agents.policies.loading import check_policy
from agents.policies.whereabouts import announce
from agents.thesis.deployments.deployment_planner import DeploymentPlanner
from agents.thesis.policy import ThesisPolicy
from launcher.describe.scenario_file.preparation import Preparation, prepare
from launcher.review.judging.report import Metrics, measure
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.world.world import World
from protocol.messages import Plan, Point
from tests.missions import make_mission
from tests.places import ROOT

BASE = (1.5, 11.0)
FAR = (3.0, 18.0)
ROBOTS = {f"robot{number}": (2.0 + 0.6 * number, 10.5) for number in range(1, 6)}


@cache
def site() -> Site:
    return site_on(Environment.load(maps.path("office")), BASE)


def site_on(floor: Environment, base: Point) -> Site:
    planner = DeploymentPlanner(floor, base, 0.2, "inflection")
    mission = make_mission(base, base, [base] * len(ROBOTS), robot_speed_m_s=1.0, agent_speed_m_s=1.0)
    return Site(roadmap_for(brief(mission), World(floor, base), planner))


class Dictated:
    """Answers what a test wants."""

    def __init__(self, posts: Posts) -> None:
        self.posts = posts

    def plan(self, _situation: Situation) -> Posts:
        return self.posts


def plan(policy: object, agent: Point, robots: dict[str, Point] = ROBOTS, before: Plan | None = None) -> Plan:
    return ask_policy(policy, site(), Situation(announce([agent]), robots, before)).plan


@pytest.mark.parametrize("policy", [Convoy, ThesisPolicy])
def test_a_built_in_policy_makes_a_chain_wherever_the_agent_is(policy: type) -> None:
    known = policy(site())
    probes = site().placements.positions
    for row in np.random.default_rng(1).choice(len(probes), 6, replace=False):
        agent = (float(probes[row][0]), float(probes[row][1]))
        answer = plan(known, agent)
        assert answer.serves
        row_of = [BASE, *(relay.position for relay in answer.relays), agent]
        assert all(site().sees(one, other) for one, other in pairwise(row_of))
        assert sorted(placement.robot for placement in answer.placements) == sorted(ROBOTS)
        places = [placement.position for placement in answer.placements]
        assert all(math.dist(a, b) >= 0.4 for index, a in enumerate(places) for b in places[:index])


def test_the_thesis_plans_once_for_each_goal_and_changes_one_link() -> None:
    policy = ThesisPolicy(site())
    notes = {}
    trees = []
    for goal in ((7.0, 8.0), (15.5, 18.5), (20.0, 7.5)):
        way = site().geodesics.path((4.5, 10.5), goal)
        first = policy.plan(Situation(announce(way), ROBOTS, notes=notes))
        assert policy.plan(Situation(announce(way[-1:]), ROBOTS, notes=notes)) is first
        last = [BASE, *first.relays.values()][-1]
        assert site().sees(last, goal)
        trees.append({frozenset(edge) for edge in notes["tree"].tolist()})
    assert all(len(new - old) <= 1 for old, new in pairwise(trees))


def test_whoever_is_not_named_stays_and_nobody_stands_in_another() -> None:
    before = plan(Dictated(Posts({}, {"robot5": FAR})), (4.5, 10.0))
    places = {placement.robot: placement.position for placement in before.placements}
    assert places == {**ROBOTS, "robot5": FAR}
    after = plan(Dictated(Posts({}, dict.fromkeys(list(ROBOTS)[:3], FAR))), (4.5, 10.0), before=before)
    places = {placement.robot: placement.position for placement in after.placements}
    assert places[min(list(ROBOTS)[:3], key=lambda name: site().geodesics.length(ROBOTS[name], FAR))] == FAR
    assert places["robot4"] == ROBOTS["robot4"]
    assert min(math.dist(a, b) for a in places.values() for b in places.values() if a != b) >= 0.5
    assert len(set(places.values())) == 5


def test_spares_with_one_goal_line_up_on_their_way_to_it_and_the_first_has_the_right_of_way() -> None:
    robots = {"robot1": (2.0, 10.5), "robot2": (4.0, 10.5), "robot3": (3.0, 10.5)}
    answer = plan(Dictated(Posts({}, dict.fromkeys(robots, (6.0, 10.5)))), FAR, robots)
    assert [one.robot for one in answer.placements] == ["robot1", "robot3", "robot2"]
    assert np.allclose([one.position for one in answer.placements], [(5.0, 10.5), (5.5, 10.5), (6.0, 10.5)])


@pytest.mark.parametrize("names", [*permutations(["robot1", "robot2", "robot3"])])
def test_no_relay_of_a_chain_has_to_overtake_another(names: tuple[str, ...]) -> None:
    """The robots stand in a row in a winding corridor, so every assignment has the same sum of distances."""
    floor = Environment(shapely.LineString([(0, 0), (9, 0), (9, 6), (0, 6)]).buffer(0.5, 1).exterior.coords[:-1])
    own = site_on(floor, (0.0, 0.0))
    robots = dict(zip(names, [(1.0, 0.0), (2.0, 0.0), (3.0, 0.0)], strict=True))
    chain = own.chain(Situation(announce([(0.0, 6.0)]), dict(sorted(robots.items()))), (0.0, 6.0))
    assert list(chain) == list(names[1:])


def test_a_goal_deep_in_a_wall_is_moved_to_the_nearest_floor() -> None:
    goal = shapely.Point(20.0, 11.0)
    radius_m = site().placements.radius_m
    depth_m = site().environment.polygon.distance(goal)
    assert depth_m > 5.0 * radius_m

    placements = plan(Dictated(Posts({}, {"robot1": (goal.x, goal.y)})), (4.5, 10.0)).placements
    moved = next(one.position for one in placements if one.robot == "robot1")
    assert site().environment.contains([moved])[0]
    assert goal.distance(shapely.Point(moved)) == pytest.approx(depth_m + radius_m, abs=0.1)


@pytest.mark.parametrize(
    ("posts", "said"),
    [
        (None, r"the policy \S+:Dictated returns None: return Posts\(relays, spares\)"),
        (Posts([FAR]), r"gives \[\(3.0, 18.0\)\] as relays: give a dict from the name of a robot to its position"),
        (Posts({}, None), "gives None as spares: give a dict"),
        (Posts({"robot1": 5.0}), r"sends robot1 to 5.0, which is not a position: give \(x, y\)"),
        (Posts({}, {"robot1": (1, 2, 3)}), "which is not a position"),
        (Posts({"robot9": FAR}), "sends robot9, which is not available: choose among robot1, robot2"),
        (Posts({}, {"robot9": FAR}), "sends robot9, which is not available"),
        (Posts({"robot1": (-50.0, 11.0)}), r"sends robot1 to \(-50.0, 11.0\) m, where no robot can stand: choose"),
        (Posts({"robot1": (math.nan, 11.0)}), "where no robot can stand"),
        (
            Posts({"robot1": (15.5, 18.5)}),
            "out of sight of the previous chain member at .*: choose positions that see each other",
        ),
    ],
)
def test_an_answer_that_cannot_be_ordered_is_one_sentence_with_a_remedy(posts: Posts, said: str) -> None:
    with pytest.raises(UnfitPosts, match=said):
        plan(Dictated(posts), (4.5, 10.0))


@pytest.mark.parametrize(
    ("named", "said"),
    [
        ("convy", "is not a known policy; did you mean 'convoy'"),
        ("mine", "names no class; write package.module:Class or 'foresight' or 'convoy' or 'thesis'"),
        ("no_such_policy:It", "put no_such_policy into "),
        ("agents.policies.site:Site", "has no method plan; docs/guides/compare.md says what a policy does"),
        ("tests.agents.policies.test_policies:Needy", "cannot be built from a site alone"),
    ],
)
def test_a_name_that_does_not_fit_is_said_with_a_remedy(named: str, said: str) -> None:
    with pytest.raises(UnfitPlugIn) as fault:
        check_policy(PolicyChoice(policy=named))
    assert said in str(fault.value)


def test_the_site_takes_arrays_as_positions() -> None:
    far = (35.0, 21.0)
    situation = Situation(announce([far]), ROBOTS)
    assert site().chain(situation, np.array(far)) == site().chain(situation, far) is not None
    assert site().sees(np.array(BASE), np.array((4.5, 10.0))) and not site().joins(np.array(BASE), np.array(far))


class Needy(Convoy):
    def __init__(self, site: Site, taste: float) -> None:
        super().__init__(site)
        self.taste = taste


# --- In missions


class Reckless:
    """Sends everybody to one place, and then all back, through each other and the agent."""

    def __init__(self, site: Site) -> None:
        self.places = site.placements.positions

    def plan(self, situation: Situation) -> Posts:
        turn = situation.notes["turn"] = situation.notes.get("turn", 0) + 1
        x, y = self.places[(37 * (turn // 4)) % len(self.places)].tolist()
        return Posts({}, dict.fromkeys(situation.robots, (x, y) if turn % 8 < 4 else situation.agent))


class Failing(Convoy):
    """Fails as soon as the team has set out."""

    def plan(self, situation: Situation) -> Posts:
        if situation.previous is not None:
            raise RuntimeError("no idea")
        return super().plan(situation)


@cache
def example() -> Preparation:
    return prepare(ROOT / "examples" / "corner_watch.toml", lambda _: None)


def run(policy: str, duration_s: float) -> Metrics:
    choice = PolicyChoice(policy=policy, folder=str(ROOT / "examples"))
    mission = structs.replace(example().mission, policy=choice)
    casting = Casting(mission, example().environment, example().casting.planner())
    return measure(
        simulate(mission, example().environment, duration_s=duration_s, casting=casting), example().environment
    )


def test_the_example_of_the_manual_keeps_the_chain() -> None:
    metrics = run("corner_watch:CornerWatch", 6.0)
    assert not metrics.failures
    assert metrics.errors == 0
    assert metrics.since_first_deployment is not None
    assert metrics.since_first_deployment.chain_connected > 0.99


@pytest.mark.long
def test_no_policy_makes_robots_collide() -> None:
    metrics = run("tests.agents.policies.test_policies:Reckless", 8.0)
    assert metrics.total_distance_m > 10.0
    assert not metrics.overlaps
    assert not metrics.robot_drove


def test_a_policy_that_fails_is_shown_like_a_failed_plan_and_the_last_one_stands() -> None:
    metrics = run("tests.agents.policies.test_policies:Failing", 2.0)
    line = inspect.getsourcelines(Failing.plan)[1] + 2
    said = f"{__file__}, line {line}: the policy {__name__}:Failing raised RuntimeError: no idea"
    assert any(said in failure for failure in metrics.failures)
    assert any(f"the last deployment stays in force: FailedPolicy: {said}" in it for it in metrics.first_errors)
    assert metrics.decisions >= 1


def test_a_convoy_that_has_lost_a_relay_keeps_only_those_before_the_gap() -> None:
    behind_three_corners = (35.0, 21.0)
    before = plan(Convoy(site()), behind_three_corners)
    assert len(before.relays) >= 2
    left = {relay.robot: relay.position for relay in before.relays[1:]}
    answer = plan(Convoy(site()), behind_three_corners, left, before)
    assert not answer.serves and not answer.relays
