"""Posts go to the robots that can reach them, when dead robots block both doors between two rooms."""

import math
from itertools import permutations
from random import Random
from types import SimpleNamespace

import pytest

from agents.leader.planner.unblocking import hand_over_posts
from protocol.messages import Branch
from tests.agents.leader.drives.blocked_doors import EAST, NORTH_DOOR, SOUTH_DOOR, WEST, kind
from tests.agents.leader.planner.plans import plan_of

SHUT = (SOUTH_DOOR, NORTH_DOOR)


def hand_over(plan, places, blocked=SHUT):
    request = SimpleNamespace(onset=SimpleNamespace(places=places), blocked=blocked)
    return hand_over_posts(plan, request, dict.fromkeys(places, kind()))


def is_west(position):
    return position[0] < 6.2


@pytest.mark.parametrize("blocked", [(), (SOUTH_DOOR,)])
def test_a_plan_stays_as_it_is_while_every_robot_has_some_path(blocked):
    plan = plan_of({"robot1": EAST, "robot2": WEST})
    assert hand_over(plan, {"robot1": WEST, "robot2": EAST}, blocked) is plan


def test_the_heir_of_a_post_takes_its_links_and_its_place_in_chains_and_branches():
    def chain(first, last):
        return plan_of(
            {first: WEST, last: EAST},
            edges=(("base", first), (first, last), (last, "anna")),
            second=(last,),
            branches=(Branch(agent="anna", state="kept", robots=(first, last)),),
        )

    places = {"robot1": (9.0, 4.0), "robot2": (3.0, 4.0)}
    assert hand_over(chain("robot1", "robot2"), places) == chain("robot2", "robot1")


def test_nobody_is_sent_through_a_shut_door_and_no_other_choice_fills_more_posts_or_drives_less():
    chance = Random(0)
    names = ["robot1", "robot2", "robot3", "robot4"]
    changed = 0

    def anywhere():
        return chance.uniform(1.0, 5.0) + chance.choice([0.0, 6.4]), chance.uniform(1.0, 7.0)

    def badness(plan, robots):
        """Relays' posts that stay empty, spares' goals that do, and the squared drives."""
        pairs = [(one, places[robot]) for one, robot in zip(plan.placements, robots, strict=True)]
        empty = [one.spare for one, place in pairs if is_west(place) != is_west(one.position)]
        drives = [(one, place) for one, place in pairs if is_west(place) == is_west(one.position)]
        squares = sum(math.dist(one.position, place) ** 2 * (0.01 if one.spare else 1.0) for one, place in drives)
        return empty.count(False), empty.count(True), round(squares, 6)

    for _ in range(60):
        places = {name: anywhere() for name in names}
        plan = plan_of({name: anywhere() for name in names}, chance.sample(names, chance.randrange(3)))
        handed = hand_over(plan, places)
        heirs = [one.robot for one in handed.placements]
        assert sorted(heirs) == names
        for before, after in zip(plan.placements, handed.placements, strict=True):
            place = places[after.robot]
            assert after.position == (before.position if is_west(place) == is_west(before.position) else place)
        if badness(plan, names)[:2] == (0, 0):
            assert handed is plan
        else:
            assert badness(plan, heirs) == min(badness(plan, robots) for robots in permutations(names))
            changed += 1
    assert 30 < changed < 60
