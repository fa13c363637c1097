"""Bodies that know their place inexactly stay in their tubes, whatever the errors, and get where they are sent."""

from __future__ import annotations

import math
from itertools import pairwise
from random import Random

import pytest

from agents.hardware.path_follower import STANDING, distance_off
from agents.thesis.stages.stage_follower import StageFollower
from agents.thesis.stages.tolerance import BodyTolerance
from protocol.messages import MemberWay, OrderedMotion, Point
from tests.agents.thesis.stages.staged_rows import EPOCH, follower, motion, said

TOLERANCE = BodyTolerance(pose_error_m=0.15, tracking_error_m=0.05)
MARGIN_M = 0.2


def way_of(chance: Random) -> tuple[Point, ...]:
    """Some sharp corners, some pieces shorter than the errors."""
    places = [(0.0, 0.0)]
    for _ in range(8):
        angle = chance.uniform(0.0, 2.0 * math.pi)
        length_m = chance.choice([0.03, 0.2, 1.0, 3.0])
        places.append((places[-1][0] + length_m * math.cos(angle), places[-1][1] + length_m * math.sin(angle)))
    return tuple(places)


def order(way: tuple[Point, ...], plan: int = 0) -> OrderedMotion:
    """A stage for every two waypoints, all released."""
    stages = tuple(range(0, len(way), 2))
    ways = (
        MemberWay(member="base", radius_m=0.2, speed_m_s=0.0, waypoints=((0.0, -9.0),), stages=(0,) * len(stages)),
        MemberWay(member="robot0", radius_m=0.4, speed_m_s=1.0, waypoints=way, stages=stages),
    )
    last = len(stages) - 2
    return OrderedMotion(plan=plan, revision=0, first_stage=0, released=last, ways=ways, connection="none")


class Body:
    """A disc that does as it is told, and a localisation that is noisy and jumps."""

    def __init__(self, chance: Random) -> None:
        self.chance = chance
        self.place = (0.0, 0.0)
        self.offset = (0.0, 0.0)

    def pose(self) -> Point:
        if self.chance.random() < 0.05:
            angle = self.chance.uniform(0.0, 2.0 * math.pi)
            self.offset = (0.1 * math.cos(angle), 0.1 * math.sin(angle))
        angle = self.chance.uniform(0.0, 2.0 * math.pi)
        noise_m = min(0.05, abs(self.chance.gauss(0.0, 0.02)))
        x, y = (self.place[i] + self.offset[i] for i in (0, 1))
        return x + noise_m * math.cos(angle), y + noise_m * math.sin(angle)

    def live(self, mine: StageFollower, *, stands: bool = False) -> None:
        """One control period."""
        pose = self.pose()
        leg = mine.settle(pose) if stands else mine.steer(pose)
        lasts_s = min(leg.lasts_s, 0.1)
        self.place = self.place[0] + lasts_s * leg.velocity[0], self.place[1] + lasts_s * leg.velocity[1]


@pytest.mark.parametrize("seed", range(20))
def test_a_body_stays_within_the_margin_of_its_way_and_arrives(seed: int) -> None:
    chance = Random(seed)
    way = way_of(chance)
    body = Body(chance)
    mine = StageFollower("robot0", 1.0, TOLERANCE, way[0])
    mine.halt()
    mine.accept(EPOCH, order(way))
    for _ in range(1000):
        body.live(mine)
        assert min(distance_off(a, b, body.place) for a, b in pairwise(way)) <= MARGIN_M + 1e-9
        if mine.arrived:
            break
    assert mine.arrived
    assert math.dist(body.place, way[-1]) <= MARGIN_M
    assert mine.locate(body.pose()) == way[-1], "its pose wavers, and the place that it claims does not"


@pytest.mark.parametrize("seed", range(20))
def test_after_a_halt_it_settles_where_the_next_plan_can_begin(seed: int) -> None:
    chance = Random(seed)
    way = way_of(chance)
    body = Body(chance)
    mine = StageFollower("robot0", 1.0, TOLERANCE, way[0])
    mine.halt()
    mine.accept(EPOCH, order(way))
    for _ in range(chance.randrange(60)):
        body.live(mine)
    claimed = mine.locate(body.pose())
    mine.halt()
    while mine.settle(body.pose()) != STANDING:
        body.live(mine, stands=True)
    assert mine.locate(body.pose()) == claimed
    assert min(distance_off(a, b, claimed) for a, b in pairwise(way)) < 1e-9
    assert math.dist(body.place, claimed) <= MARGIN_M
    x, y = claimed
    again = order((claimed, (x + 1.0, y), (x + 2.0, y)), plan=1)
    assert mine.object_to(EPOCH, again, claimed) == ""


def test_only_what_no_error_explains_is_off_its_way() -> None:
    mine = StageFollower("robot0", 1.0, TOLERANCE)
    mine.halt()
    mine.accept(EPOCH, motion([[5], [0]], released=0))
    mine.steer((0.0, 0.0))
    assert mine.steer((1.0, 0.34)) != STANDING
    assert mine.locate((1.0, 0.34)) == (1.0, 0.0)
    assert mine.steer((1.0, 0.36)) == STANDING
    assert mine.locate((1.0, 0.36)) == (1.0, 0.36)


def test_it_stays_where_it_claims_to_be_when_others_leave_the_plan() -> None:
    """It has begun its third stage because the other one had finished its first, which stays true."""
    mine = StageFollower("robot0", 1.0, TOLERANCE)
    mine.halt()
    mine.accept(EPOCH, motion([[1, 1, 1], [1, 1, 1]], released=2))
    mine.hear("robot1", said(1))
    for x in (0.0, 1.0, 2.0):
        mine.steer((x, 0.0))
    assert mine.locate((2.3, 0.0)) == (2.3, 0.0)
    mine.hear("robot1", said(0, plan=1))
    assert mine.locate((2.3, 0.0)) == (2.3, 0.0)


def test_an_exact_body_claims_to_be_where_it_is() -> None:
    mine = follower(motion([[5], [0]], released=0))
    assert mine.locate((1.0, 0.005)) == (1.0, 0.005)
    mine.halt()
    assert (mine.locate((1.0, 0.5)), mine.settle((1.0, 0.5))) == ((1.0, 0.5), STANDING)
