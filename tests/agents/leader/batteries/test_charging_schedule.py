"""The rota, judged by what happens to posts and charges in a model of its own."""

from __future__ import annotations

import math

import pytest

from agents.leader.batteries.charging_schedule import Rota
from tests.agents.leader.batteries.corridor import Corridor

POSTS_M = [7.0, 14.0, 21.0, 28.0]


@pytest.mark.parametrize("posts", [1, 2, 4])
def test_twice_as_many_robots_as_posts_and_one_more_hold_them_for_good(posts: int) -> None:
    team = Corridor(POSTS_M[-posts:], 2 * posts + 1)
    assert team.rota.lasts_s(team.run(1).roll()) == math.inf
    team.run(1500)
    assert (team.vacant_s, team.alarms_s) == ([], [])
    assert team.least_charge > 0.05


def test_robots_that_start_full_together_take_turns() -> None:
    """One spare cannot relieve three posts in the same minute, so the first has to go long before it is due."""
    team = Corridor(POSTS_M[:3], 4, battery_s=1500.0, charge_s=120.0).run(3000)
    assert (team.vacant_s, team.most_away) == ([], 1)


def test_without_relief_a_robot_goes_home_all_the_same_and_the_operator_knows_beforehand() -> None:
    team = Corridor(POSTS_M, 4)
    foreseen_s = team.rota.lasts_s(team.run(1).roll())
    team.run(650)
    assert team.vacant_s[0] == pytest.approx(foreseen_s, abs=3.0)
    assert team.alarms_s[0] <= team.vacant_s[0] - 30
    assert team.least_charge > 0.0
    assert len(team.vacant_s) < 650 - team.vacant_s[0], "the robots return to the posts"


def test_too_few_spares_are_foreseen() -> None:
    team = Corridor(POSTS_M, 5)
    foreseen_s = team.rota.lasts_s(team.run(1).roll())
    assert 0.8 * team.run(1000).vacant_s[0] <= foreseen_s <= team.vacant_s[0] + 3.0
    assert team.least_charge > 0.0


def test_new_leaders_go_on_with_the_duties() -> None:
    team = Corridor(POSTS_M, 9)
    for _ in range(30):
        team.run(37).rota = Rota(team.rota.duties)
    assert team.vacant_s == []
    assert team.least_charge > 0.05
