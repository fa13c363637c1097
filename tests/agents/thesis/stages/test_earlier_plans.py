"""A robot that is cut off with its leader is where the next leader supposes, whatever that has heard and missed."""

from __future__ import annotations

import math
from itertools import groupby
from random import Random
from typing import Any

import numpy as np
import pytest
from msgspec import structs

from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.standing_orders import StandingOrders
from agents.core.role import Heard
from agents.mission import Mission, brief
from agents.thesis.stages.earlier_plans import EarlierPlans
from agents.thesis.stages.lost_robots import NOBODY
from planning.paths.polyline import distance, length, tail, walk
from protocol.keys import Address
from protocol.messages import Authority, DeploymentOrder, Envelope, MemberWay, OrderedMotion, Point, Progress, State

STAGES = 8


class Orders:
    """The last motion ordered, and when each order was given at the earliest."""

    def __init__(self, latest: DeploymentOrder | None, given_after_s: float) -> None:
        self.motions = {} if latest is None else {"robot1": (latest.authority.epoch, latest.motion)}
        self._given_after_s = given_after_s

    def given_after_s(self, _authority: Authority) -> float:
        return self._given_after_s


class Believing:
    """Takes every order, and says that it was given at 4 s."""

    name = "robot2"
    incarnation = 0
    instructed = None

    def take(self, *_order: Any) -> str:
        return ""

    def given_after_s(self, _warrant: Any) -> float:
        return 4.0


class Present:
    """Says that the witness is there, who has never turned back."""

    def is_there(self, peer: str, _incarnation: int) -> bool:
        return peer == "robot2"


def heard(**states: State) -> LatestReports:
    present: Any = Present()
    reports = LatestReports(present, "agent")
    for name, state in states.items():
        envelope = Envelope(sender=name, incarnation=0, sequence=0, sent_at_s=0.0, body=state)
        list(reports.handle(Heard(Address("team", name, "state"), envelope), 0.0))
    return reports


def order(way: list[Point], *, revision: int, first_stage: int) -> DeploymentOrder:
    """An order with a motion in which the robot drives a waypoint a stage."""
    rest = tuple(way[first_stage:])
    member = MemberWay(member="robot1", radius_m=0.2, speed_m_s=1.0, waypoints=rest, stages=tuple(range(len(rest))))
    motion = OrderedMotion(
        plan=3, revision=revision, first_stage=first_stage, released=first_stage - 1, ways=(member,), connection="none"
    )
    authority: Any = Authority(epoch=1, leader="base", sequence=7)
    missing: Any = None
    return DeploymentOrder(
        authority=authority,
        warrant=missing,
        decision=1,
        placements=(),
        edges=(),
        cost=0.0,
        relays_needed=0,
        reason="",
        motion=motion,
    )


@pytest.mark.parametrize("seed", range(300))
def test_it_is_on_the_way_that_is_kept_clear(seed: int, mission: Mission) -> None:
    """A body is driven along its true way, beside what was heard of it.

    The plan is revised from a released stage on; the last report is from before or after the robot has accepted that.
    The robot stands and drives as it likes, until the term of the next leader begins.
    """
    chance = Random(seed)
    places: list[Point] = [(chance.uniform(0.0, 9.0), chance.uniform(0.0, 9.0)) for _ in range(2 * STAGES)]
    released = chance.randint(1, STAGES - 1)
    before = places[:STAGES]
    after = [*places[:released], *places[STAGES:]]
    revised = chance.random() < 0.7
    true = after if revised else before
    speed_m_s = mission.robot_speed_m_s
    # Its last report, from before the end of what both revisions have in common if it does not know the later one.
    knows = chance.random() < 0.5
    said = true if knows else before
    whole_m = length(true if knows else before[:released])
    driven_m = chance.uniform(0.0, whole_m)
    marks = [length(said[: stage + 1]) for stage in range(len(said))]
    finished = max(stage for stage, mark_m in enumerate(marks) if mark_m <= driven_m)
    position = tuple(map(float, walk(said, np.array([driven_m]))[0]))
    progress = Progress(epoch=1, plan=3, revision=int(knows and revised), finished=finished)
    state = State(
        position=position,
        velocity=(0.0, 0.0),
        mode="moving",
        progress=progress,
        path=tuple((float(x), float(y)) for x, y in [position, *said[finished + 1 :]]),
    )
    witness = structs.replace(state, position=(50.0, 50.0), path=())
    said_s = chance.uniform(5.0, 6.0)
    began_s = 7.0
    given_s = said_s - chance.uniform(0.0, 0.8)
    latest = order(true, revision=int(revised), first_stage=chance.randint(0, finished))
    orders: Any = Orders(latest, given_s)
    kept = EarlierPlans(brief(mission).team, heard(robot1=state, robot2=witness), orders, began_s).way("robot1").ahead
    time_s = said_s
    while time_s < began_s:
        assert distance(kept, walk(true, np.array([driven_m]))) < 1e-6
        step_s = chance.uniform(0.0, 0.3)
        driven_m += speed_m_s * step_s * chance.choice((0.0, 1.0, 1.0))
        time_s += step_s
    assert length(kept) <= 1.06 * speed_m_s * (began_s - given_s) + 1e-6, "no more than needed is kept clear"


def test_a_plan_that_it_has_not_said_to_follow_may_have_begun(mission: Mission) -> None:
    way: list[Point] = [(1.0, 1.0), (2.0, 1.0), (3.0, 1.0)]
    state = State(position=(1.0, 1.0), velocity=(0.0, 0.0), mode="holding")
    orders: Any = Orders(order(way, revision=0, first_stage=0), 4.0)
    kept = EarlierPlans(brief(mission).team, heard(robot1=state), orders, 5.0).way("robot1").ahead
    reach_m = mission.robot_speed_m_s
    assert distance(kept, (1.0, 1.0)) == 0.0
    assert reach_m <= length(kept) <= 1.06 * reach_m


def test_a_later_order_to_hold_does_not_undo_that(mission: Mission) -> None:
    """It may not have heard that order, and drives on until its lease ends."""
    way: list[Point] = [(1.0, 1.0), (2.0, 1.0), (3.0, 1.0)]
    believing: Any = Believing()
    orders = StandingOrders(believing)
    motion = order(way, revision=0, first_stage=0)
    for given in (motion, structs.replace(motion, motion=None)):
        assert orders.give(given, 4.0) == ""
    state = State(position=(1.0, 1.0), velocity=(0.0, 0.0), mode="holding")
    kept = EarlierPlans(brief(mission).team, heard(robot1=state), orders, 5.0).way("robot1").ahead
    assert distance(kept, (1.0 + mission.robot_speed_m_s, 1.0)) < 1e-6


def test_without_any_mark_nothing_is_known_of_how_far_it_got(mission: Mission) -> None:
    way = ((1.0, 1.0), (9.0, 1.0))
    progress = Progress(epoch=1, plan=3, revision=0, finished=0)
    state = State(position=way[0], velocity=(1.0, 0.0), mode="moving", path=way, progress=progress)
    orders: Any = Orders(None, -math.inf)
    witness = structs.replace(state, position=(5.0, 5.0))
    kept = EarlierPlans(brief(mission).team, heard(robot1=state, robot2=witness), orders, 5.0).way("robot1").ahead
    assert length(kept) == pytest.approx(8.0)
    assert len(tail(kept, 8.0)) >= 1


def test_who_was_never_heard_is_where_it_started(mission: Mission) -> None:
    orders: Any = Orders(None, -math.inf)
    kept = EarlierPlans(brief(mission).team, heard(), orders, 0.0).way("robot1").ahead
    assert kept.tolist() == [list(mission.entry("robot1").start)]


def test_a_process_that_has_just_begun_stands_where_the_one_before_ended(mission: Mission) -> None:
    """The last motion that was ordered began elsewhere, so it does not follow that."""
    way: list[Point] = [(1.0, 1.0), (2.0, 1.0), (3.0, 1.0)]
    state = State(position=(2.5, 1.0), velocity=(0.0, 0.0), mode="waiting")
    for first_stage in (0, 1):
        orders: Any = Orders(order(way, revision=0, first_stage=first_stage), 4.0)
        kept = EarlierPlans(brief(mission).team, heard(robot1=state), orders, 5.0).way("robot1").ahead
        assert np.unique(kept, axis=0).tolist() == [[2.5, 1.0]]


@pytest.mark.parametrize("told", [False, True])
def test_who_went_back_may_have_met_a_leader_on_the_way(mission: Mission, told: bool) -> None:
    """That one sent it up from (3, 0), where it stood."""
    state = State(
        position=(5.0, 0.0),
        velocity=(0.0, 0.0),
        mode="moving",
        path=((5.0, 0.0), (4.0, 0.0), (1.0, 0.0)),
        progress=Progress(epoch=0, plan=3, revision=0, finished=4, retreat=2),
    )
    latest = order([(3.0, 0.0), (3.0, 2.0), (3.0, 4.0)], revision=0, first_stage=0) if told else None
    orders: Any = Orders(latest, 0.0)
    way = EarlierPlans(brief(mission).team, heard(robot1=state), orders, 60.0).way("robot1").among(NOBODY, 0.4)
    gaps_m = [float(distance(way, np.array([place]))) for place in [(4.0, 0.0), (3.0, 3.0), (2.0, 0.0)]]
    assert gaps_m == pytest.approx([0.0, 0.0 if told else 3.0, 0.0])


def test_it_drives_to_where_a_later_revision_turns_round(mission: Mission) -> None:
    """That one begins at (3, 0), since the leader has heard more of the robot, and leads back past where it was."""
    way: list[Point] = [(0.0, 0.0), (1.0, 0.0), (2.0, 0.0), (3.0, 0.0), (2.0, 0.0), (1.0, 0.0)]
    state = State(
        position=(1.5, 0.0),
        velocity=(1.0, 0.0),
        mode="moving",
        path=((1.5, 0.0), *way[2:4], (4.0, 0.0)),
        progress=Progress(epoch=1, plan=3, revision=0, finished=1),
    )
    orders: Any = Orders(order(way, revision=1, first_stage=3), 0.0)
    kept = EarlierPlans(brief(mission).team, heard(robot1=state), orders, 60.0).way("robot1").ahead
    assert [place for place, _ in groupby(map(tuple, kept.tolist()))] == [(1.5, 0.0), *way[2:]]


def test_what_it_has_not_driven_of_its_old_way_takes_nothing_from_the_new_one(mission: Mission) -> None:
    """It turned north at once, by revisions that nobody here has heard."""
    step_m = 0.25 * mission.robot_speed_m_s
    way = [(1.0, 1.0 + step_m * n) for n in range(9)]
    progress = Progress(epoch=1, plan=3, revision=0, finished=0)
    said = (way[0], (1.0 + 3.0 * step_m, 1.0))
    state = State(position=way[0], velocity=(0.0, 0.0), mode="moving", progress=progress, path=said)
    orders: Any = Orders(order(way, revision=4, first_stage=2), 4.0)
    assert (
        distance(EarlierPlans(brief(mission).team, heard(robot1=state), orders, 5.0).way("robot1").ahead, way[4]) < 1e-6
    )
