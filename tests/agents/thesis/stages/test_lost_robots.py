"""Where a robot may be that is lost: nothing is ruled out before its lease has ended, and then only what is known."""

from __future__ import annotations

import math
from random import Random
from typing import Any

import numpy as np
import pytest
from msgspec import structs

from agents.thesis.stages.lost_robots import LostRobots, LostWay
from agents.thesis.stages.movement_authority import MovementAuthority
from agents.thesis.stages.unheard_members import APART
from planning.paths.polyline import distance, length, walk
from protocol.election import LEASE_S
from protocol.messages import MemberWay, OrderedMotion, Point, Progress, State
from tests.agents.leader.known_starts import KnownStarts

RADIUS_M = 0.2


def authority(**ways: tuple[Point, ...]) -> MovementAuthority:
    """Of a plan in which each robot drives a waypoint a stage; all of it is released."""
    stages = max(map(len, ways.values()))
    members = [
        MemberWay(
            member=name,
            radius_m=RADIUS_M,
            speed_m_s=1.0,
            waypoints=way,
            stages=tuple(min(stage, len(way) - 1) for stage in range(stages)),
        )
        for name, way in ways.items()
    ]
    motion = OrderedMotion(
        plan=0, revision=0, first_stage=0, released=stages - 2, ways=tuple(members), connection="none"
    )
    return MovementAuthority(1, motion, list(ways))


def lost(**starts: Point) -> LostRobots:
    return LostRobots(starts, KnownStarts(starts), RADIUS_M)


def at(*position: float) -> State:
    return State(position=position, velocity=(0.0, 0.0), mode="moving")


def test_a_way_on_which_somebody_stands_is_cut_only_when_the_lease_has_ended() -> None:
    robots = lost(robot1=(0.0, 0.0), robot2=(9.0, 9.0))
    robots.find("robot1")
    plan = authority(robot1=((0.0, 0.0), (4.0, 0.0)), robot2=((9.0, 9.0),))
    robots.lose("robot1", at(0.0, 0.0), plan, 10.0)
    whole = robots.places["robot1"]
    assert not robots.settle([(2.0, 0.1)], 10.0 + 0.99 * LEASE_S)
    assert robots.places["robot1"] is whole
    assert robots.settle([(2.0, 3.0)], 10.0), "nobody need wait if nobody stands there"
    assert robots.settle([(2.0, 0.1)], 10.0 + LEASE_S)
    pieces = [piece for name, piece in robots.places.items() if name.startswith("robot1")]
    gap_m = math.sqrt((APART * 2.0 * RADIUS_M) ** 2 - 0.1**2)
    ends = sorted(x for piece in pieces for x, _ in piece.tolist())
    assert ends[0] == 0.0 and ends[-1] == 4.0
    assert ends[1:-1] == pytest.approx([2.0 - gap_m, 2.0 + gap_m], abs=1e-4)


def test_who_was_never_heard_is_not_where_another_stands() -> None:
    robots = lost(robot1=(0.0, 0.0), robot2=(5.0, 0.0))
    assert robots.settle([(0.1, 0.0)], 0.0)
    assert robots.places.keys() == {"robot2"}


def test_it_may_go_back_the_way_it_came_but_past_nobody() -> None:
    known = KnownStarts({"robot1": (0.0, 0.0)})
    robots = LostRobots(known.starts, known, RADIUS_M)
    robots.find("robot1")
    plan = authority(robot1=((0.0, 0.0), (1.0, 0.0), (2.0, 0.0)))
    plan._finished["robot1"] = 2
    known.came["robot1"] = [(1.0, 0.0), (0.0, 0.0)]
    robots.lose("robot1", at(2.0, 0.0), plan, 0.0)
    assert robots.settle([(9.0, 9.0)], 5.0)
    assert distance(robots.places["robot1"], (0.0, 0.0)) == pytest.approx(0.0)
    assert robots.settle([(0.5, 0.0)], 5.0)
    assert distance(robots.places["robot1"], (0.0, 0.0)) == pytest.approx(0.5 + 2.0 * APART * RADIUS_M, abs=1e-3)
    assert distance(robots.places["robot1"], (2.0, 0.0)) == 0.0


def test_who_has_turned_is_on_the_way_back_that_it_says() -> None:
    robots = lost(robot1=(0.0, 0.0))
    robots.find("robot1")
    progress = Progress(epoch=1, plan=0, revision=0, finished=2, retreat=1)
    turned = structs.replace(at(1.5, 0.0), progress=progress, path=((1.5, 0.0), (1.0, 0.0)))
    robots.lose("robot1", turned, authority(robot1=((0.0, 0.0), (1.0, 0.0), (2.0, 0.0))), 0.0)
    assert length(robots.places["robot1"]) == 0.5


@pytest.mark.long
@pytest.mark.parametrize("seed", range(40))
def test_behind_it_all_is_kept_up_to_who_stands_in_its_way(seed: int) -> None:
    """Held against a walk along the way, millimetre by millimetre."""
    chance = Random(seed)
    behind, standing = (
        [(chance.uniform(0.0, 3.0), chance.uniform(0.0, 3.0)) for _ in range(count)] for count in (5, 3)
    )
    way = LostWay(np.array([(9.0, 9.0)]), np.array(behind))
    kept = way.among(np.array(standing), 2.0 * RADIUS_M)
    for place in walk([(9.0, 9.0), *behind], np.arange(0.0, length([(9.0, 9.0), *behind]), 1e-3)):
        if min(math.dist(place, other) for other in standing) < 0.99 * 2.0 * RADIUS_M:
            assert math.dist(kept[0], place) < 2e-3
            break
        assert distance(kept, place) < 1e-9
    else:
        assert kept[0].tolist() == list(behind[-1])


def test_pieces_have_names_that_no_robot_has() -> None:
    robots = lost(robot1=(0.0, 0.0), robot1_2=(9.0, 9.0))
    robots.find("robot1")
    robots.lose("robot1", at(0.0, 0.0), authority(robot1=((0.0, 0.0), (4.0, 0.0))), 0.0)
    assert robots.settle([(2.0, 0.0)], LEASE_S)
    places = robots.places
    assert len(places) == 3
    assert places["robot1_2"].tolist() == [[9.0, 9.0]]


@pytest.mark.long
@pytest.mark.parametrize("seed", range(40))
def test_cutting_leaves_exactly_what_is_far_enough_from_all_who_stand(seed: int) -> None:
    """Held against a walk along the way, millimetre by millimetre."""
    chance = Random(seed)

    def draw(count: int) -> list[Any]:
        return [(chance.uniform(0.0, 3.0), chance.uniform(0.0, 3.0)) for _ in range(count)]

    way = tuple(draw(chance.randint(2, 6)))
    standing = draw(chance.randint(1, 4))
    robots = lost(robot1=way[0])
    robots.find("robot1")
    robots.lose("robot1", at(*way[0]), authority(robot1=way), 0.0)
    assert robots.settle(standing, LEASE_S)
    pieces = robots.places.values()
    for place in walk(way, np.arange(0.0, length(way), 1e-3)):
        apart_m = min(math.dist(place, other) for other in standing) / (2.0 * RADIUS_M)
        kept = min((distance(piece, place) for piece in pieces), default=math.inf) < 1e-9
        assert kept or apart_m < APART, "where it may be is kept"
        assert not kept or apart_m > 1.0, "where another stands it is not"
